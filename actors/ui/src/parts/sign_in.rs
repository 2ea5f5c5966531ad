//! The steps that signing in and the set-up's first account share.

use contracts::auth::{EndSession, StartBrowserSession, StartSession, refresh_hash};
use contracts::users::Grants;

use crate::kit::session::SignedIn;
use crate::kit::{PageContext, PageError};

/// Starts a session with these grants in this browser. One that it has ends.
pub(crate) async fn start(
    context: &mut PageContext,
    grants: Grants,
    with_factor: bool,
) -> Result<(), PageError> {
    let ours = context.as_ui().await?;
    let (client, browser) = (context.client().clone(), context.browser.clone());
    if let Some(earlier) = context.session.user.take() {
        client.call(&ours, EndSession { refresh_hash: refresh_hash(&earlier.refresh) }).await?;
    }
    let refresh = token::random_secret("rt_");
    let user = grants.user.to_string();
    let operates = grants.scopes.iter().any(|scope| scope == contracts::scope::CLUSTER_READ);
    let session = StartSession { grants, scopes: None, refresh_hash: refresh_hash(&refresh) };
    let session = client.call(&ours, StartBrowserSession { session, browser }).await?.session;
    let (made, factor_at) = (context.now, with_factor.then_some(context.now));
    context.session.user = Some(SignedIn { user, session, refresh, made, operates, factor_at });
    context.save_session();
    Ok(())
}
