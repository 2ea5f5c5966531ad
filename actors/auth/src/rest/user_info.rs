//! `/oauth/userinfo`: the user's claims that an app may read (OpenID Connect Core §5.3).

use api_types::scope;
use contracts::users::{GetUserInfo, Refusal, UserInfo};
use edge::{ApiError, NoStore, Problem, SignedIn, problem_types};
use group::Client;
use poem_openapi::{Object, OpenApi};

use super::Tag;

pub(super) struct UserInfoEndpoint {
    pub client: Client,
}

/// Claims about the user, as the scopes of the access token permit.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(rename = "UserInfo", skip_serializing_if_is_none)]
pub struct UserInfoBody {
    /// The user's id, `usr_…`: the same as `sub` of the ID token.
    pub sub: String,
    /// The user's name, with the scope `profile`.
    pub name: Option<String>,
    /// The email address, with the scope `email` or `profile`.
    pub email: Option<String>,
    /// Whether the email address is verified.
    pub email_verified: Option<bool>,
}

#[OpenApi(prefix_path = "/oauth", tag = "Tag::OAuth")]
impl UserInfoEndpoint {
    /// Get claims about the user
    ///
    /// OpenID Connect Core §5.3.
    #[oai(path = "/userinfo", method = "get", operation_id = "getUserInfo")]
    async fn get(
        &self,
        #[oai(scope = "scope::OPENID")] caller: SignedIn,
    ) -> Result<NoStore<UserInfoBody>, ApiError> {
        self.read(&caller).await
    }

    /// Get claims about the user with `POST`
    ///
    /// The same as the `GET` operation: OpenID Connect requires both.
    #[oai(path = "/userinfo", method = "post", operation_id = "postUserInfo")]
    async fn post(
        &self,
        #[oai(scope = "scope::OPENID")] caller: SignedIn,
    ) -> Result<NoStore<UserInfoBody>, ApiError> {
        self.read(&caller).await
    }
}

impl UserInfoEndpoint {
    async fn read(&self, caller: &SignedIn) -> Result<NoStore<UserInfoBody>, ApiError> {
        let claims = self.client.call(&caller.call(), GetUserInfo).await;
        let UserInfo { user, name, email } = claims.map_err(|failure| edge::api_error(failure, problem))?;
        let (email, email_verified) = email.unzip();
        Ok(NoStore(UserInfoBody { sub: user.to_string(), name, email, email_verified }))
    }
}

fn problem(refusal: Refusal) -> Problem {
    match refusal {
        Refusal::NotAUser => {
            Problem::new(&problem_types::FORBIDDEN).detail("The access token does not belong to a user.")
        }
        // The account was closed: its tokens become invalid within seconds.
        _ => Problem::new(&problem_types::UNAUTHENTICATED).detail("The account does not exist."),
    }
}
