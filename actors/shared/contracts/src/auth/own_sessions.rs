//! The sessions of a user, as the user sees them: browsers that are signed in, and apps that have access.

use std::collections::BTreeMap;

use protocol::{Access, Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use super::{BearerToken, SessionGrant, StartSession, UI_CLIENT};
use crate::scope;
use crate::users::Grants;

/// The longest description of a browser, in characters.
pub const BROWSER_CHARS_MAX: usize = 60;

/// Starts a session of a user who has signed in at the Booking UI, with a description by which the user recognises it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = SessionGrant, route = Route::SINGLE, access = Access::services(&["ui"]))]
pub struct StartBrowserSession {
    pub session: StartSession,
    /// `Firefox on Linux`; empty if it is unknown.
    pub browser: String,
}

/// Lists the active sessions of the calling user, the latest first.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(
    reply = Vec<OwnSession>,
    route = Route::SINGLE,
    access = Access::scopes(&[scope::PROFILE]).or_services(&["auth"]),
)]
pub struct ListOwnSessions {
    /// The caller's access token, which tells which session is the caller's own.
    pub token: Option<BearerToken>,
}

/// Reads who is signed in with a session of the Booking UI, so that the consent page need not ask for the password. The reply
/// is `None` if the session has ended.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = Option<BrowserSession>, route = Route::SINGLE, access = Access::services(&["auth"]))]
pub struct GetBrowserSession {
    /// `ses_…`.
    pub session: String,
}

/// A session of the Booking UI.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BrowserSession {
    /// Those of the session: an app cannot get more through it.
    pub grants: Grants,
    pub signed_in_at: Timestamp,
}

/// A session, as its user sees it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OwnSession {
    /// `ses_…`.
    pub id: String,
    /// [`UI_CLIENT`](super::UI_CLIENT) for a browser.
    pub client_id: String,
    /// The client's name. Empty for a browser.
    pub client_name: String,
    /// See [`StartBrowserSession::browser`].
    pub browser: String,
    /// Sorted.
    pub scopes: Vec<String>,
    pub started_at: Timestamp,
    /// When the last refresh token was issued.
    pub refreshed_at: Timestamp,
    /// When the session ends unless it is refreshed.
    pub expires_at: Timestamp,
    /// Whether the access token of the request belongs to it.
    pub current: bool,
}

/// An app to which a user has granted access: a client with active sessions of the user.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AuthorizedApp {
    pub client_id: String,
    pub name: String,
    /// All granted scopes, sorted.
    pub scopes: Vec<String>,
    pub sessions: u32,
    /// When the oldest session started.
    pub granted_at: Timestamp,
    /// When a session was last refreshed.
    pub refreshed_at: Timestamp,
}

impl AuthorizedApp {
    /// The apps that a user's sessions belong to, by client id. Browsers are left out.
    pub fn of_sessions(sessions: &[OwnSession]) -> Vec<Self> {
        let mut apps: BTreeMap<&str, Self> = BTreeMap::new();
        for session in sessions.iter().filter(|session| session.client_id != UI_CLIENT) {
            let app = apps.entry(&session.client_id).or_insert_with(|| Self {
                client_id: session.client_id.clone(),
                name: session.client_name.clone(),
                scopes: Vec::new(),
                sessions: 0,
                granted_at: session.started_at,
                refreshed_at: session.refreshed_at,
            });
            app.scopes.extend(session.scopes.iter().cloned());
            app.sessions += 1;
            app.granted_at = app.granted_at.min(session.started_at);
            app.refreshed_at = app.refreshed_at.max(session.refreshed_at);
        }
        apps.into_values()
            .map(|mut app| {
                app.scopes.sort_unstable();
                app.scopes.dedup();
                app
            })
            .collect()
    }
}

/// Which sessions of a user to end.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum OwnSessions {
    /// The session with this id.
    One(String),
    /// All sessions of the client with this id: the user withdraws the access that was granted to it.
    OfClient(String),
    /// All sessions except the one with this id.
    Except(Option<String>),
}

/// Ends sessions of the calling user. Their access tokens become invalid within seconds.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::scopes(&[scope::PROFILE]))]
pub struct EndOwnSessions {
    pub which: OwnSessions,
}
