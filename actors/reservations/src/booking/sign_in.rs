//! Staff needs a recent sign-in for an action that refunds money, as for a refund itself.

use contracts::reservations::{
    CancelledBy, CheckOut, CheckSignIn, RefundingAction, Refusal, SignInStatus, Status,
};
use group::View;
use protocol::Principal;

use super::cancel::{Caller, cancelled_by};
use super::queries;
use super::stay::departure;

pub(crate) fn check_sign_in(view: &View<'_>, caller: &Principal, request: CheckSignIn) -> SignInStatus {
    // The command reports any refusal.
    if caller.is_stale && hotel_refunds(view, caller, request).unwrap_or(false) {
        SignInStatus::Stale
    } else {
        SignInStatus::Sufficient
    }
}

fn hotel_refunds(view: &View<'_>, caller: &Principal, request: CheckSignIn) -> Result<bool, Refusal> {
    let found = queries::visible(view, caller, request.reservation)?;
    let is_hotel =
        |penalty| cancelled_by(Caller::of(caller, &found), &found, penalty) == Ok(CancelledBy::Hotel);
    Ok(match request.action {
        RefundingAction::Cancel { penalty } => {
            let fee = penalty.map_or(0, |fee| fee.amount.max(0));
            is_hotel(penalty) && found.status() == Status::Confirmed && found.refund_with(fee) > 0
        }
        RefundingAction::ChangeStay(change) => {
            (change.keep_price || is_hotel(change.penalty))
                && queries::preview_change(view, caller, *change)?.refund > 0
        }
        RefundingAction::CancelRoom(cancel) => {
            is_hotel(cancel.penalty) && queries::preview_cancel_room(view, caller, &cancel)?.refund > 0
        }
        // A departure at the policy's fee is routine work, and can be undone until its refund is sent.
        RefundingAction::CheckOut(departure) => {
            let refund = |departure: &CheckOut| {
                departure::preview(view, caller, found.clone(), departure)
                    .map(|left| left.totals().refundable)
            };
            refund(&departure)? > refund(&CheckOut { penalty: None, keep_price: false, ..departure })?
        }
    })
}
