//! The checklist on Today after a restore or a recovery, and the question after a gap.

use contracts::payments::GetLastReceipt;
use contracts::reservations::{CloseLostPeriod, GetNightAudit, HeldCharge, HotelLoss, ReportMissingData};
use contracts::scope;
use poem::{Response, handler};
use serde::Serialize;

use super::frame::Desk;
use super::outcome;
use crate::kit::{Fields, PageContext, PageError, format, text};

/// The variable `tasks.loss` of `desk/lost-period.html`.
#[derive(Serialize)]
pub(super) struct Checklist {
    since: String,
    until: String,
    days_open_until: Option<String>,
    is_reading_bank: bool,
    portals: Option<Portals>,
    /// Whether the bank and the portals are not asked, because the store has not taken over.
    is_held: bool,
    warnings: Vec<String>,
    is_gap: bool,
    numbers_wait: bool,
    may_answer: bool,
    last_invoice: Option<String>,
    last_receipt: Option<String>,
    charges: Vec<Charge>,
}

#[derive(Serialize)]
struct Charge {
    id: String,
    guest_name: String,
    amount: String,
}

#[derive(Serialize)]
struct Portals {
    is_done: bool,
    is_paused: bool,
    /// The names of those that have not answered.
    unread: String,
}

pub(super) async fn view(context: &PageContext, desk: &Desk, loss: &HotelLoss) -> Checklist {
    let charge = |held: &HeldCharge| Charge {
        id: held.reservation.to_string(),
        guest_name: held.guest_name.clone(),
        amount: format::money(context.locale, held.amount),
    };
    let last_receipt = match loss.numbers_wait {
        true => {
            context.client().call(&desk.call, GetLastReceipt { hotel: desk.hotel.id }).await.ok().flatten()
        }
        false => None,
    };
    let time = |at| format::instant(context.locale, at, &desk.hotel.time_zone);
    Checklist {
        since: time(loss.period.since),
        until: time(loss.period.until),
        days_open_until: loss.days_open_until.map(time),
        is_reading_bank: loss.is_reading_bank,
        portals: loss.portals.as_ref().map(|portals| Portals {
            is_done: portals.is_done,
            is_paused: portals.is_paused,
            unread: portals.unread.join(", "),
        }),
        is_held: context.site.installation.as_ref().is_some_and(|installation| installation.is_paused()),
        warnings: warnings(context, loss),
        is_gap: loss.is_gap,
        numbers_wait: loss.numbers_wait,
        may_answer: desk.role.may(scope::BILLING_WRITE),
        last_invoice: loss.last_invoice.clone(),
        last_receipt,
        charges: loss.held_charges.iter().map(charge).collect(),
    }
}

/// Why rooms that look free may be sold.
fn warnings(context: &PageContext, loss: &HotelLoss) -> Vec<String> {
    let mut warnings = Vec::new();
    if loss.portals.as_ref().is_some_and(|portals| !portals.is_done) {
        warnings.push(text!(context.locale, "desk-loss-portals-warning"));
    }
    if loss.is_reading_bank && !loss.is_gap {
        warnings.push(text!(context.locale, "desk-loss-bank-warning"));
    }
    warnings
}

/// The [`warnings`] for a page that sells rooms. The night audit is costly, so it is read only while the installation has a problem:
/// otherwise the bank and the portals answer within moments.
pub(super) async fn read_warnings(context: &PageContext, desk: &Desk) -> Vec<String> {
    if context.site.installation.as_ref().is_none_or(|installation| installation.problems().is_empty()) {
        return Vec::new();
    }
    let audit = context.client().call(&desk.call, GetNightAudit { hotel: desk.hotel.id }).await;
    audit.ok().and_then(|audit| audit.loss).map(|loss| warnings(context, &loss)).unwrap_or_default()
}

#[handler]
pub(super) async fn close(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let desk = Desk::of(&mut context, scope::BILLING_WRITE).await?;
    let hotel = desk.hotel.id;
    let result = match fields.has("missing") {
        true => context.client().call(&desk.call, ReportMissingData { hotel }).await,
        false => context.client().call(&desk.call, CloseLostPeriod { hotel }).await,
    };
    let done = result.map(|()| text!(context.locale, "desk-saved"));
    outcome::redirect(&mut context, done, &desk.href(""))
}
