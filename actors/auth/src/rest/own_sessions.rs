//! The sessions of the signed-in user, and the apps that have access to the account.

use api_types::scope;
use contracts::auth::{
    AuthorizedApp, BearerToken, EndOwnSessions, ListOwnSessions, OwnSession, OwnSessions, Refusal,
};
use edge::{
    ApiError, Cursors, Instant, Json, NoContent, OptionalLimit, Page, Paging, Problem, SignedIn,
    problem_types,
};
use group::{Client, Failure};
use poem_openapi::{Object, OpenApi, param};

use super::{Tag, clients};

pub(super) struct Sessions {
    pub client: Client,
    pub cursors: Cursors,
}

/// A session: a browser that is signed in, or an app that has access.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(rename = "Session", skip_serializing_if_is_none)]
pub struct SessionBody {
    /// `ses_…`
    pub id: String,
    /// Whether the access token of the request belongs to this session.
    pub current: bool,
    /// The client to which the session belongs; `ui` for the website.
    pub client_id: String,
    /// The name of the client. Absent for the website.
    pub client_name: Option<String>,
    /// The browser, as it describes itself: `Firefox on Linux`.
    pub browser: Option<String>,
    /// The scopes of its access tokens, separated by spaces.
    pub scope: String,
    /// When the user signed in.
    pub started_at: Instant,
    /// When the session was last renewed. Clients that are in use renew it at least once a day.
    pub refreshed_at: Instant,
    /// When the session ends unless it is renewed.
    pub expires_at: Instant,
}

/// An app to which the user has granted access.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(rename = "AuthorizedApp")]
pub struct AppBody {
    /// The client's id.
    pub client_id: String,
    /// The client's name.
    pub name: String,
    /// All scopes that the user granted, separated by spaces.
    pub scope: String,
    /// The number of its sessions.
    pub sessions: u32,
    /// When the user first granted access that is still valid.
    pub granted_at: Instant,
    /// When the app last renewed a session.
    pub refreshed_at: Instant,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Sessions")]
impl Sessions {
    /// List your sessions
    ///
    /// Browsers that are signed in, and apps that have access, the latest first. A user has at most 50.
    #[oai(path = "/sessions", method = "get", operation_id = "listSessions")]
    async fn list(
        &self,
        #[oai(scope = "scope::PROFILE")] caller: SignedIn,
        limit: param::Query<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<SessionBody>>, ApiError> {
        let sessions = self.sessions(&caller).await?;
        let page = paging.page(&self.cursors, limit.0, sessions, |session| session.id.clone())?;
        Ok(Json(page.map(SessionBody::from)))
    }

    /// Sign out everywhere
    ///
    /// Ends all your sessions, also those of apps. Their tokens become invalid within seconds.
    #[oai(path = "/sessions", method = "delete", operation_id = "endSessions")]
    async fn end_all(
        &self,
        #[oai(scope = "scope::PROFILE")] caller: SignedIn,
        /// Whether the session of the request's access token stays
        keep_current: param::Query<Option<bool>>,
    ) -> Result<NoContent, ApiError> {
        let kept = match keep_current.0 {
            Some(true) => self.sessions(&caller).await?.into_iter().find(|session| session.current),
            Some(false) | None => None,
        };
        self.end(&caller, OwnSessions::Except(kept.map(|session| session.id))).await
    }

    /// Sign out of one session
    ///
    /// Its tokens become invalid within seconds.
    #[oai(path = "/sessions/:session_id", method = "delete", operation_id = "endSession")]
    async fn end_one(
        &self,
        #[oai(scope = "scope::PROFILE")] caller: SignedIn,
        /// The session's id
        session_id: param::Path<String>,
    ) -> Result<NoContent, ApiError> {
        self.end(&caller, OwnSessions::One(session_id.0)).await
    }

    /// List authorized apps
    ///
    /// Apps to which you have granted access to your account, by client id.
    #[oai(path = "/authorized-apps", method = "get", operation_id = "listAuthorizedApps")]
    async fn apps(
        &self,
        #[oai(scope = "scope::PROFILE")] caller: SignedIn,
        limit: param::Query<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<AppBody>>, ApiError> {
        let apps = AuthorizedApp::of_sessions(&self.sessions(&caller).await?);
        Ok(Json(paging.page(&self.cursors, limit.0, apps, |app| app.client_id.clone())?.map(AppBody::from)))
    }

    /// Revoke an app's access
    ///
    /// Ends all its sessions with your account. Its tokens become invalid within seconds.
    #[oai(path = "/authorized-apps/:client_id", method = "delete", operation_id = "revokeAuthorizedApp")]
    async fn revoke_app(
        &self,
        #[oai(scope = "scope::PROFILE")] caller: SignedIn,
        /// The client's id
        client_id: param::Path<String>,
    ) -> Result<NoContent, ApiError> {
        self.end(&caller, OwnSessions::OfClient(client_id.0)).await
    }
}

impl Sessions {
    async fn sessions(&self, caller: &SignedIn) -> Result<Vec<OwnSession>, ApiError> {
        let token = caller.token().map(|token| BearerToken(token.to_string()));
        self.client.call(&caller.call(), ListOwnSessions { token }).await.map_err(failed)
    }

    async fn end(&self, caller: &SignedIn, which: OwnSessions) -> Result<NoContent, ApiError> {
        self.client.call(&caller.call(), EndOwnSessions { which }).await.map_err(failed)?;
        Ok(NoContent)
    }
}

fn failed(failure: Failure<Refusal>) -> ApiError {
    edge::api_error(failure, |refusal| match refusal {
        Refusal::NoSuchSession => {
            Problem::new(&problem_types::NOT_FOUND).detail("You have no such session, or it has ended.")
        }
        refusal => clients::problem(refusal),
    })
}

impl From<AuthorizedApp> for AppBody {
    fn from(app: AuthorizedApp) -> Self {
        Self {
            client_id: app.client_id,
            name: app.name,
            scope: app.scopes.join(" "),
            sessions: app.sessions,
            granted_at: app.granted_at.into(),
            refreshed_at: app.refreshed_at.into(),
        }
    }
}

impl From<OwnSession> for SessionBody {
    fn from(session: OwnSession) -> Self {
        let known = |text: String| Some(text).filter(|text| !text.is_empty());
        Self {
            id: session.id,
            current: session.current,
            client_id: session.client_id,
            client_name: known(session.client_name),
            browser: known(session.browser),
            scope: session.scopes.join(" "),
            started_at: session.started_at.into(),
            refreshed_at: session.refreshed_at.into(),
            expires_at: session.expires_at.into(),
        }
    }
}
