//! A manager confirms the server's clock while its time is uncertain.

use contracts::scope;
use input::Int;
use poem::{Response, handler};
use protocol::Timestamp;
use serde::Serialize;

use super::frame::{Desk, principal};
use crate::kit::{Fields, PageContext, PageError, format, text};

/// A confirmation counts while the clock is within this many seconds of the time that the page has shown.
const SHOWN_SECS_MAX: u64 = 15 * 60;

/// The variable `clock` of `desk/clock.html`.
#[derive(Serialize)]
pub(super) struct DoubtfulClock {
    /// The clock's time, in the hotel's time zone.
    time: String,
    /// The same in seconds since 1970.
    shown: i64,
    may_confirm: bool,
}

/// `None` while the time is certain.
pub(super) fn view(context: &PageContext, desk: &Desk) -> Option<DoubtfulClock> {
    let time = doubtful_time(context)?;
    Some(DoubtfulClock {
        time: format::instant(context.locale, time, &desk.hotel.time_zone),
        shown: time.seconds(),
        may_confirm: desk.role.may(scope::HOTEL_WRITE),
    })
}

fn doubtful_time(context: &PageContext) -> Option<Timestamp> {
    context.site.installation.as_ref()?.doubtful_time()
}

#[handler]
pub(super) async fn confirm(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::HOTEL_WRITE).await?;
    context.check_form(&fields)?;
    let today = desk.href("");
    let Some((installation, time)) = context.site.installation.clone().zip(doubtful_time(&context)) else {
        return Ok(context.redirect(&today));
    };
    let shown = fields.one::<Int<0, 1_000_000_000_000>, i64>("shown").ok_or(PageError::BadRequest)?;
    let (tone, message) = if shown.abs_diff(time.seconds()) > SHOWN_SECS_MAX {
        ("failed", text!(context.locale, "desk-clock-changed"))
    } else {
        let by = principal(&desk.call).ok_or(PageError::NotFound)?;
        installation.confirm_clock(&by).await.map_err(PageError::Internal)?;
        ("", text!(context.locale, "desk-clock-confirmed"))
    };
    Ok(context.redirect_with(&today, tone, message))
}
