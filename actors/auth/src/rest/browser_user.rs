//! The user who is signed in at the Booking UI in the browser that sends a request.

use contracts::auth::{AuthorizedApp, BrowserSession, GetBrowserSession, ListOwnSessions};
use contracts::users::{GetOwnAccount, Grants};
use domain::UserId;
use group::{Call, Failure, Unavailable};
use protocol::Timestamp;
use visitor::browser_session::session_of;

use super::sign_in::Visit;

/// A signed-in user.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct BrowserUser {
    /// Those of the browser's session.
    pub grants: Grants,
    pub email: String,
    pub signed_in_at: Timestamp,
}

impl Visit<'_> {
    /// The signed-in user, if there is one.
    ///
    /// # Errors
    /// When a service is unavailable.
    pub(super) async fn browser_user(&self, call: &Call) -> Result<Option<BrowserUser>, Unavailable> {
        let now = Timestamp::wall_clock();
        let Some(session) = session_of(self.request, &self.context.sessions, now, self.is_secure()) else {
            return Ok(None);
        };
        let session = available(self.context.client.call(call, GetBrowserSession { session }).await)?;
        let Some(BrowserSession { grants, signed_in_at }) = session.flatten() else { return Ok(None) };
        // The session of an app counts as a new sign-in, so staff must not get one from a screen that was left unlocked.
        let is_staff = grants.scopes.iter().any(|scope| contracts::scope::is_of_staff(scope));
        if is_staff && signed_in_at.plus_secs(token::RECENT_SIGN_IN_SECS) < now {
            return Ok(None);
        }
        let own_call = self.on_behalf_of(call, grants.user).await?;
        let account = available(self.context.client.call(&own_call, GetOwnAccount).await)?;
        Ok(account.map(|account| BrowserUser { grants, email: account.email, signed_in_at }))
    }

    /// Whether the user has granted these scopes to the client before, and has not withdrawn them.
    ///
    /// # Errors
    /// When a service is unavailable.
    pub(super) async fn has_consented(
        &self,
        call: &Call,
        user: UserId,
        client_id: &str,
        scopes: &[String],
    ) -> Result<bool, Unavailable> {
        let call = self.on_behalf_of(call, user).await?;
        let sessions = available(self.context.client.call(&call, ListOwnSessions { token: None }).await)?;
        let apps = AuthorizedApp::of_sessions(&sessions.unwrap_or_default());
        let app = apps.into_iter().find(|app| app.client_id == client_id);
        Ok(app.is_some_and(|app| scopes.iter().all(|scope| contracts::scope::grants(&app.scopes, scope))))
    }

    async fn on_behalf_of(&self, call: &Call, user: UserId) -> Result<Call, Unavailable> {
        let token = self.context.credentials.service_token("auth", Some(&user.to_string())).await?;
        Ok(Call { token: Some(token), ..call.clone() })
    }
}

/// A refusal means that there is no such session or account any more.
fn available<T, R>(reply: Result<T, Failure<R>>) -> Result<Option<T>, Unavailable> {
    match reply {
        Ok(value) => Ok(Some(value)),
        Err(Failure::Unavailable(unavailable)) => Err(unavailable),
        Err(_) => Ok(None),
    }
}
