//! `GET /v1/users/{user_id}`.

use api_types::{id, scope};
use contracts::users::GetAccount;
use domain::UserId;
use edge::{ApiError, SignedIn, WithETag};
use group::Client;
use poem_openapi::OpenApi;

use super::{Tag, User, failed};

/// The operation.
pub struct LookupApi {
    pub(super) client: Client,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Users")]
impl LookupApi {
    /// Get an account
    ///
    /// For operators, who find its id in the security log. A closed account is not found.
    #[oai(path = "/users/:user_id", method = "get", operation_id = "getUser")]
    async fn get(
        &self,
        #[oai(scope = "scope::CLUSTER_READ")] caller: SignedIn,
        /// The account's id
        #[oai(name = "user_id")]
        id::Path(user): id::Path<UserId>,
    ) -> Result<WithETag<User>, ApiError> {
        let account = self.client.call(&caller.call(), GetAccount { user }).await.map_err(failed)?;
        Ok(WithETag::new(account.version, account.into()))
    }
}
