//! Export and erasure of personal data.

use api_types::scope;
use edge::{ApiError, Json, NoStore, Problem, SignedIn};
use personal_data::{Erased, Export, PersonalData};
use poem_openapi::{Object, OpenApi};
use use_cases::accounts;

use super::{STILL_NEEDED, Tag, failed};

/// The operations.
pub struct PrivacyApi {
    pub(super) client: group::Client,
    pub(super) personal_data: PersonalData,
}

/// The person whose data is meant.
#[derive(Object)]
struct PrivacyRequest {
    /// The email address, regardless of case
    #[oai(validator(min_length = 3, max_length = 254))]
    email: String,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Users")]
impl PrivacyApi {
    /// Export your data
    ///
    /// Your account, the reservations that you have made, and their payments and reviews. Once your address is verified, also all other
    /// reservations with that address. Needs the scopes `reservations:read` and `payments:read` as well, and a recent sign-in.
    #[oai(path = "/users/me/export", method = "get", operation_id = "exportMe")]
    async fn export_own(
        &self,
        #[oai(scope = "scope::PROFILE")] caller: SignedIn,
    ) -> Result<NoStore<Export>, ApiError> {
        self.export_of(&caller, None).await
    }

    /// Export a person's data
    ///
    /// Managers get the reservations of their properties with this address, and their payments and reviews. Administrators get those of
    /// all properties, and the account. People need a recent sign-in. An unknown address has an empty export.
    #[oai(path = "/privacy/exports", method = "post", operation_id = "exportPersonalData")]
    async fn export(
        &self,
        #[oai(scope = "scope::EXPORTS_READ", scope = "scope::CLUSTER_MANAGE")] caller: SignedIn,
        request: Json<PrivacyRequest>,
    ) -> Result<NoStore<Export>, ApiError> {
        self.export_of(&caller, Some(request.0.email)).await
    }

    /// Erase a person's data
    ///
    /// Anonymises everything that the caller's export of this address has, receipts included, and removes the reviews. This cannot be
    /// undone. Amounts, dates and documents with a buyer's address stay. Refused while a stay is still to come. The old bytes leave the
    /// disks within 24 hours, or with `vacuumCluster`. Safe to retry.
    #[oai(path = "/privacy/erasures", method = "post", operation_id = "erasePersonalData")]
    async fn erase(
        &self,
        #[oai(scope = "scope::PRIVACY_WRITE", scope = "scope::CLUSTER_MANAGE")] caller: SignedIn,
        request: Json<PrivacyRequest>,
    ) -> Result<Json<Erased>, ApiError> {
        let call = caller.call();
        let erased = accounts::erase(&self.personal_data, &call, &call, Some(request.0.email))
            .await
            .map_err(failed)?;
        let erased = erased.map_err(|obstacles| {
            let reasons: Vec<_> = obstacles.iter().take(10).map(ToString::to_string).collect();
            Problem::new(&STILL_NEEDED).detail(reasons.join(" "))
        })?;
        // A retry finds nothing to erase.
        api_types::first_value(&self.client, &call, protocol::Slot::default(), erased).await.map(Json)
    }
}

impl PrivacyApi {
    async fn export_of(&self, caller: &SignedIn, email: Option<String>) -> Result<NoStore<Export>, ApiError> {
        accounts::export(&self.personal_data, &caller.call(), email).await.map(NoStore).map_err(failed)
    }
}
