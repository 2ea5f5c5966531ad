//! The pages for operators, in English: the console at `/operate`, the settings, the inbox, and the guided set-up at `/setup`.

mod account;
mod console;
mod first_hotel;
mod inbox;
mod recovery;
mod settings;

use std::sync::Arc;

use contracts::scope::CLUSTER_MANAGE;
use edge::{get, post};
use group::Call;
use language::Language;
use poem::Route;
use protocol::Principal;
use serde_json::{Value, json};

use crate::installation::Installation;
use crate::kit::{PageContext, PageError};

/// The steps of the set-up: their paths below `/setup`, and their names.
const STEPS: [(&str, &str); 8] = [
    ("account", "Account"),
    ("hotel", "Hotel"),
    ("rooms", "Rooms"),
    ("prices", "Prices"),
    ("payments", "Payments"),
    ("mail", "Email"),
    ("backups", "Backups"),
    ("done", "Done"),
];

/// Adds the pages to the routes of the site.
pub(crate) fn add_to(routes: Route) -> Route {
    routes
        .at("/operate", get(console::show))
        .at("/operate/nodes/:node", get(console::show))
        .at("/operate/groups/:service/:shard", get(console::show))
        .at("/operate/token", post(console::token))
        .at("/operate/settings/:table", get(settings::show).post(settings::submit))
        .at("/operate/recovery-file", post(recovery::download))
        .at("/operate/inbox", get(inbox::list))
        .at("/operate/inbox/:mail", get(inbox::show))
        .at("/setup", get(account::show).post(account::create))
        .at("/setup/hotel", get(first_hotel::step).post(first_hotel::step))
        .at("/setup/rooms", get(first_hotel::step).post(first_hotel::step))
        .at("/setup/prices", get(first_hotel::step).post(first_hotel::step))
        .at("/setup/done", get(recovery::done))
        .at("/setup/:table", get(settings::show).post(settings::submit))
}

/// The header of a page.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Frame {
    Console,
    /// The steps of the set-up.
    SetUp,
}

impl Frame {
    fn of(context: &PageContext) -> Self {
        if context.path().starts_with("/setup") { Self::SetUp } else { Self::Console }
    }

    /// `here` is the last part of the page's path.
    fn view(self, here: &str) -> Value {
        let steps: Vec<_> = STEPS
            .iter()
            .filter(|_| self == Self::SetUp)
            .map(|(path, name)| json!({ "name": name, "is_current": *path == here }))
            .collect();
        json!({ "here": here, "steps": steps, "next": Self::step_after(here) })
    }

    fn step_after(step: &str) -> String {
        let next = STEPS.iter().skip_while(|(path, _)| *path != step).nth(1);
        format!("/setup/{}", next.map_or("done", |(path, _)| path))
    }
}

/// A signed-in user who may change the installation.
struct Operator {
    call: Call,
    principal: Arc<Principal>,
    installation: Arc<dyn Installation>,
}

impl Operator {
    async fn of(context: &mut PageContext) -> Result<Self, PageError> {
        let installation = installation(context)?;
        let call = context
            .as_user()
            .await?
            .ok_or_else(|| PageError::SignInRequired(context.way_back().to_owned()))?;
        let principal = call.token.as_deref().and_then(|token| installation.principal(token));
        let principal = principal.ok_or(PageError::SignInRequired(String::new()))?;
        if !principal.has_scope(CLUSTER_MANAGE) {
            return Err(PageError::NotFound);
        }
        Ok(Self { call, principal, installation })
    }

    /// For changes and for secrets.
    fn recently_signed_in(self) -> Result<Self, PageError> {
        if self.principal.is_stale { Err(PageError::SignInAgain { with_factor: false }) } else { Ok(self) }
    }
}

/// Also switches the page to English.
fn installation(context: &mut PageContext) -> Result<Arc<dyn Installation>, PageError> {
    context.locale = context.locale.among(&[Language::ALL[0]]);
    context.site.installation.clone().ok_or(PageError::NotFound)
}

fn unavailable(why: String) -> PageError {
    tracing::warn!(why, "a page for operators is not available");
    PageError::Unavailable(group::Unavailable::new(group::Why::NoLeader))
}
