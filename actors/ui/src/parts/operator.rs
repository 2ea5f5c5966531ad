//! Access to the installation, for the console and the set-up.

use std::sync::Arc;

use contracts::scope::CLUSTER_MANAGE;
use group::Call;
use protocol::Principal;

use crate::installation::Installation;
use crate::kit::{PageContext, PageError};

/// A signed-in user who may change the installation.
pub(crate) struct Operator {
    pub call: Call,
    pub principal: Arc<Principal>,
    pub installation: Arc<dyn Installation>,
}

impl Operator {
    /// Also limits the page to the languages of the desk.
    pub async fn signed_in(context: &mut PageContext) -> Result<Self, PageError> {
        context.locale = context.locale.among(&language::Language::STAFF);
        let installation = context.site.installation.clone().ok_or(PageError::NotFound)?;
        let call = context.as_user().await?;
        let call = call.ok_or_else(|| PageError::SignInRequired(context.way_back().to_owned()))?;
        let principal = call.token.as_deref().and_then(|token| installation.principal(token));
        let principal = principal.ok_or(PageError::SignInRequired(String::new()))?;
        if !principal.has_scope(CLUSTER_MANAGE) {
            return Err(PageError::NotFound);
        }
        Ok(Self { call, principal, installation })
    }

    /// For changes, tests of connections, secrets and other people's mail.
    pub fn require_recent_sign_in(&self) -> Result<(), PageError> {
        if self.principal.is_stale { Err(PageError::SignInAgain { with_factor: false }) } else { Ok(()) }
    }
}

pub(crate) fn unavailable(why: String) -> PageError {
    tracing::warn!(why, "a page for operators is not available");
    PageError::Unavailable(group::Unavailable::new(group::Why::NoLeader))
}
