//! The checklist on Today after a restore or a recovery, and the question after a gap.

use contracts::payments::GetLastReceipt;
use contracts::reservations::{CloseLostPeriod, GetNightAudit, HotelLoss, ReportMissingData};
use contracts::scope;
use poem::{Response, handler};
use serde::Serialize;

use super::frame::Desk;
use crate::kit::{Fields, PageContext, PageError, text};

/// The variable `tasks.loss` of `desk/lost-period.html`.
#[derive(Serialize)]
pub(super) struct Checklist {
    #[serde(flatten)]
    loss: HotelLoss,
    /// Whether the bank and the portals are not asked, because the store has not taken over.
    is_held: bool,
    warnings: Vec<String>,
    may_answer: bool,
    last_receipt: Option<String>,
    /// The id of the booking of each held charge.
    charged: Vec<String>,
}

pub(super) async fn view(context: &PageContext, desk: &Desk, loss: &HotelLoss) -> Checklist {
    let last_receipt = match loss.numbers_wait {
        true => {
            context.client().call(&desk.call, GetLastReceipt { hotel: desk.hotel.id }).await.ok().flatten()
        }
        false => None,
    };
    Checklist {
        loss: loss.clone(),
        is_held: context.site.installation.as_ref().is_some_and(|installation| installation.is_paused()),
        warnings: warnings(context, loss),
        may_answer: desk.role.may(scope::BILLING_WRITE),
        last_receipt,
        charged: loss.held_charges.iter().map(|held| held.reservation.to_string()).collect(),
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
    if fields.has("missing") {
        return desk.act(&mut context, ReportMissingData { hotel }, "desk-saved", &desk.href("")).await;
    }
    desk.act(&mut context, CloseLostPeriod { hotel }, "desk-saved", &desk.href("")).await
}
