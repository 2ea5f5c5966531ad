//! Keeps the rooms of a lost booking held, and moves its payments to the booking that replaces it.

use contracts::payments::{BookedAgain, FindingKind, FindingOutcome, HoldLostRooms, Payable};
use domain::ReservationId;

use super::{finding, refund_receipt, save, succeed};
use crate::Turn;
use crate::lost_bookings::{WithFindings, is_lost, rooms_to_hold};
use crate::state::{FINDINGS, OF_RESERVATION, PAYMENTS, TimelineEvent};

#[group::handler]
fn booked_again(turn: &mut Turn<'_>, request: BookedAgain) {
    let BookedAgain { lost, reservation, mut payable } = request;
    let hotel = payable.hotel;
    let mut payments = payments_of(turn, lost);
    payments.retain(|(record, finding)| record.hotel() == Some(hotel) && is_lost(record, finding.as_ref()));
    payments.sort_by_key(|(record, _)| record.created_at);
    for (mut record, _) in payments {
        let Some(amount) = record.captured_amount() else {
            // The guest has agreed to charges for the lost booking only, so a saved card does not move.
            finding::end(turn, record.id, FindingOutcome::Resolved, None);
            continue;
        };
        if amount.currency != payable.amount.currency {
            continue;
        }
        payable.remaining = (payable.remaining - record.left()).max(0);
        record.reservation = reservation;
        record.unmatched = false;
        record.mismatch = None;
        record.rooms_at_bank.clear();
        record.record(turn.now(), TimelineEvent::EnteredAgain);
        if !record.has_receipt() {
            record.payable = Some(Payable { amount, ..payable.clone() });
            succeed::issue_receipt(turn, &mut record, amount);
            let refunds: Vec<_> = record.refunds.iter().map(|refund| refund.id).collect();
            for refund in refunds {
                refund_receipt::issue_if_due(turn, &mut record, refund);
            }
        } else if let Some(own) = &mut record.payable {
            own.booked.clone_from(&payable.booked);
        }
        save(turn, &record);
        // If the new booking costs less than was paid, the payment returns to staff as unmatched.
        finding::raise(turn, &record, FindingKind::ReservationDiffers);
        finding::send(turn, &record);
    }
    // An earlier request to hold the rooms may have arrived after the new booking took them.
    turn.emit(lost.0, HoldLostRooms { hotel, reservation: lost, booked: Vec::new(), is_suspected: false });
}

/// Sends the rooms to hold. Called after a change of the reservation's stored payments or findings.
pub(super) fn hold_rooms(turn: &mut Turn<'_>, reservation: ReservationId) {
    if let Some(request) = rooms_to_hold(&payments_of(turn, reservation)) {
        turn.emit(reservation.0, request);
    }
}

fn payments_of(turn: &Turn<'_>, reservation: ReservationId) -> WithFindings {
    let ids = turn.scan(&OF_RESERVATION, &reservation, usize::MAX);
    ids.iter().filter_map(|((_, id), ())| Some((turn.get(&PAYMENTS, id)?, turn.get(&FINDINGS, id)))).collect()
}
