//! The steps that signing in, invitations and the set-up's first account share.

use contracts::ALL_HOTELS;
use contracts::auth::{EndSession, StartBrowserSession, StartSession, refresh_hash};
use contracts::users::Grants;
use poem::Response;
use serde::{Deserialize, Serialize};

use crate::kit::kept::KeptForm;
use crate::kit::session::SignedIn;
use crate::kit::{PageContext, PageError, local_path, template, text};

/// The address that the sign-in suggests, sealed in its parameter `as`.
#[derive(Serialize, Deserialize)]
pub(crate) struct Invited {
    pub invited: String,
}

#[derive(Serialize)]
struct ResumePage {
    action: String,
    back: String,
    fields: Vec<(String, String)>,
}
template!(ResumePage, "site/resume.html");

/// Starts a session with these grants in this browser. One that it has ends.
pub(crate) async fn start(
    context: &mut PageContext,
    grants: Grants,
    with_factor: bool,
) -> Result<(), PageError> {
    let ours = context.as_ui().await?;
    let client = context.client().clone();
    let browser = context.browser.clone();
    if let Some(earlier) = context.session.user.take() {
        client.call(&ours, EndSession { refresh_hash: refresh_hash(&earlier.refresh) }).await?;
    }
    let refresh = token::random_secret("rt_");
    let user = grants.user.to_string();
    let operates = grants.scopes.iter().any(|scope| scope == contracts::scope::CLUSTER_READ);
    let session = StartSession { grants, scopes: None, refresh_hash: refresh_hash(&refresh) };
    let session = client.call(&ours, StartBrowserSession { session, browser }).await?.session;
    let made = context.now;
    let factor_at = with_factor.then_some(context.now);
    context.session.user = Some(SignedIn { user, session, refresh, made, operates, factor_at });
    context.save_session();
    Ok(())
}

/// Starts the session of a completed sign-in, and leads to `next` or to the user's first page.
pub(crate) async fn finish(
    context: &mut PageContext,
    signed_in: visitor::sign_in::SignedIn,
    next: &str,
) -> Result<Response, PageError> {
    // Staff of single hotels begin the day at the front desk; administrators have other work too.
    let works_at_hotel = signed_in.grants.hotels.iter().any(|hotel| hotel != ALL_HOTELS);
    let home = if works_at_hotel { "/desk" } else { "/bookings" };
    start(context, signed_in.grants, signed_in.with_factor).await?;
    if signed_in.limited {
        context.flash("heed", text!(context.locale, "sign-in-second-step-needed"));
        return Ok(context.redirect("/account/two-step"));
    }
    if let Some(KeptForm { action, back, fields, .. }) = KeptForm::open(context, next) {
        let title = text!(context.locale, "sign-in-resume");
        return context.show_form(&title, &ResumePage { action, back, fields });
    }
    Ok(context.redirect(local_path(next).unwrap_or(home)))
}
