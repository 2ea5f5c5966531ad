//! Where a user is signed in, and which apps have access: a part of the account page.

use contracts::auth::{
    AuthorizedApp, BearerToken, EndOwnSessions, ListOwnSessions, OwnSession, OwnSessions, Refusal, UI_CLIENT,
};
use group::{Call, Failure};
use input::{Input, Text};
use poem::{Response, handler};
use protocol::Timestamp;
use serde::Serialize;

use super::account::signed_in;
use crate::kit::{Fields, Form, Locale, PageContext, PageError, text, user_agent};

/// A session or an app; neither for all other sessions.
#[derive(Clone, Input)]
struct Ending {
    #[input(Text<0, 2_000>, default)]
    session: String,
    #[input(Text<0, 2_000>, default)]
    app: String,
}

/// The sessions section of the account page.
#[derive(Debug, Serialize)]
pub(super) struct SessionsView {
    browsers: Vec<BrowserView>,
    apps: Vec<AppView>,
}

#[derive(Debug, Serialize)]
struct BrowserView {
    id: String,
    name: String,
    used: String,
    current: bool,
}

#[derive(Debug, Serialize)]
struct AppView {
    id: String,
    name: String,
    used: String,
    permissions: Vec<String>,
}

impl SessionsView {
    /// The sessions of the signed-in user.
    pub async fn read(context: &PageContext, call: &Call) -> Result<Self, PageError> {
        let token = call.token.as_ref().map(|token| BearerToken(token.to_string()));
        let sessions = context.client().call(call, ListOwnSessions { token }).await?;
        let browser = |session: &OwnSession| BrowserView {
            id: session.id.clone(),
            name: user_agent::localized(context.locale, &session.browser, "sessions-browser"),
            used: ago(context.locale, session.refreshed_at, context.now),
            current: session.current,
        };
        let app = |app: AuthorizedApp| AppView {
            id: app.client_id,
            name: app.name,
            used: ago(context.locale, app.refreshed_at, context.now),
            permissions: app.scopes.iter().map(|scope| wording::permission(context.locale, scope)).collect(),
        };
        Ok(Self {
            browsers: sessions.iter().filter(|one| one.client_id == UI_CLIENT).map(browser).collect(),
            apps: AuthorizedApp::of_sessions(&sessions).into_iter().map(app).collect(),
        })
    }
}

/// Ends one session, all others, or the access of an app.
#[handler]
pub(super) async fn end(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let ending = Form::<Ending>::of_button(&context, &fields)?;
    let call = signed_in(&mut context).await?;
    let own = context.session.user.as_ref().map(|user| user.session.clone());
    let (which, done) = match (&*ending.session, &*ending.app) {
        ("", "") => (OwnSessions::Except(own), "sessions-others-ended"),
        ("", app) => (OwnSessions::OfClient(app.to_owned()), "sessions-app-ended"),
        (session, _) => (OwnSessions::One(session.to_owned()), "sessions-one-ended"),
    };
    match context.client().call(&call, EndOwnSessions { which }).await {
        // It has ended already.
        Ok(()) | Err(Failure::Refused(Refusal::NoSuchSession)) => {
            Ok(context.redirect_with("/account", "", text!(context.locale, done)))
        }
        Err(failure) => Err(failure.into()),
    }
}

/// How long ago a session was used. Browsers renew their session once a day, so days are as exact as it can be.
fn ago(locale: Locale, at: Timestamp, now: Timestamp) -> String {
    match (now.seconds() - at.seconds()).div_euclid(86_400) {
        ..=0 => text!(locale, "sessions-used-today"),
        days => text!(locale, "sessions-used", days = days),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_use_is_shown_in_days() {
        let now = Timestamp(1_795_435_200_000);
        for (secs, expected) in [
            (0, "Used in the last 24 hours"),
            (-5, "Used in the last 24 hours"),
            (86_399, "Used in the last 24 hours"),
            (86_400, "Used 1 day ago"),
            (3 * 86_400, "Used 3 days ago"),
        ] {
            assert_eq!(ago(Locale::DEFAULT, now.plus_secs(-secs), now), expected);
        }
    }
}
