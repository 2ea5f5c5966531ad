//! The recovery file, and the take-over that follows a restore.

use std::time::Duration;

use poem::{Response, handler};

use crate::kit::download::named;
use crate::kit::{Fields, PageContext, PageError, text};
use crate::parts::operator::{Operator, unavailable};

/// How often, and after what pause, the problems are read until they show the take-over.
const PROBLEM_READS: (u32, Duration) = (50, Duration::from_millis(100));

#[handler]
pub(super) async fn download(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let operator = Operator::signed_in(&mut context).await?;
    operator.require_recent_sign_in()?;
    let file = operator.installation.recovery_file(&operator.principal).await.map_err(unavailable)?;
    Ok(context.with_session(named("application/json", "attachment", "auberge-recovery.json", file)))
}

#[handler]
pub(super) async fn take_over(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let operator = Operator::signed_in(&mut context).await?;
    operator.require_recent_sign_in()?;
    // A second click must not begin another series of numbers.
    if operator.installation.is_paused() {
        operator.installation.take_over(&operator.principal).await.map_err(unavailable)?;
    }
    // Today must not say both that emails have resumed and that none are sent.
    let (reads, pause) = PROBLEM_READS;
    for _ in 0..reads {
        let is_held =
            operator.installation.problems().iter().any(|one| matches!(one.kind, "gone_back" | "held"));
        if !is_held {
            let done = text!(context.locale, "desk-take-over-done");
            return Ok(context.redirect_with("/desk", "", done));
        }
        tokio::time::sleep(pause).await;
    }
    Ok(context.redirect("/desk"))
}
