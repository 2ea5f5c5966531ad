//! The shard data that payment reconciliation reads.

use contracts::payments::{PAGE_MAX, Payable};
use contracts::reservations::{
    CompareCaptured, Compared, GetReceiptDetails, ListPaid, PaidReservation, PaymentState, Refusal,
    Reservation,
};
use domain::ReservationId;
use group::View;

use super::change::changes;
use super::{hotel, reservation};
use crate::agreement::difference;
use crate::payable::{payable, payable_change};
use crate::state::PAID;

pub(super) fn compare_captured(view: &View<'_>, request: &CompareCaptured) -> Compared {
    let mut compared = Compared::default();
    for payment in request.payments.iter().take(PAGE_MAX as usize) {
        let found = reservation(view, payment.reservation.reservation());
        let changes = changes(view, payment.reservation.reservation());
        if difference(found.as_ref(), &changes, payment).is_none() {
            continue;
        }
        // A reservation of a hotel whose test clock is ahead may have changed in the future.
        let just_now =
            |found: Reservation| found.updated_at > request.until && found.updated_at <= view.now();
        if found.is_some_and(just_now) {
            compared.in_progress = true;
        } else {
            compared.differing.push(payment.payment);
        }
    }
    compared
}

/// One page of the paid reservations that changed in a period.
pub(super) fn list_paid(view: &View<'_>, request: &ListPaid) -> Vec<PaidReservation> {
    let after = request.after.unwrap_or((request.from, ReservationId(0)));
    let rows = view.scan_after(&PAID, &(), &after, false).take_while(|((at, _), ())| *at <= request.until);
    let paid = rows.filter_map(|((changed_at, id), ())| {
        let found = reservation(view, id)?;
        let PaymentState::Paid { payment, .. } = found.payment else { return None };
        Some(PaidReservation { reservation: id, hotel: found.hotel(), payment, changed_at })
    });
    paid.take(PAGE_MAX as usize).collect()
}

pub(super) fn get_receipt_details(view: &View<'_>, request: &GetReceiptDetails) -> Result<Payable, Refusal> {
    let found = reservation(view, request.reservation.reservation()).ok_or(Refusal::NoSuchReservation)?;
    let changes = changes(view, found.id);
    let made = changes.pending.map(|pending| pending.change).or(changes.latest);
    if let Some(change) = made.filter(|change| change.paid_as == Some(request.reservation)) {
        return Ok(payable_change(&found, &change, &hotel(view, found.hotel())?.hotel));
    }
    Ok(payable(&found, &hotel(view, found.hotel())?.hotel))
}
