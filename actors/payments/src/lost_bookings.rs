//! The rooms that `reservations` holds for a lost booking. They follow from its payments and their findings.

use std::collections::BTreeSet;

use contracts::payments::{BookedRooms, Finding, FindingKind, HoldLostRooms, ListLostBookings, LostBookings};
use domain::ReservationId;
use group::View;

use crate::state::{ACCOUNTS, FINDINGS, OF_RESERVATION, PAYMENTS, Record};

/// The payments of one reservation, each with its finding.
pub(crate) type WithFindings = Vec<(Record, Option<Finding>)>;

/// Whether staff has yet to decide about this payment, or saved card, of a lost booking.
pub(crate) fn is_lost(record: &Record, finding: Option<&Finding>) -> bool {
    finding.is_some_and(|finding| {
        finding.outcome.is_none() && (finding.kind == FindingKind::BookingLost || record.unmatched)
    })
}

/// The rooms of the latest payment that is still in question. `None` if no payment has any rooms, so that none can be held.
pub(crate) fn rooms_to_hold(payments: &[(Record, Option<Finding>)]) -> Option<HoldLostRooms> {
    let with_rooms = || payments.iter().filter(|(record, _)| !record.booked().is_empty());
    let (any, _) = with_rooms().next()?;
    let is_cancelled = payments.iter().any(|(record, _)| record.is_booking_cancelled);
    let is_compared = |finding: &Finding| finding.outcome.is_none() && !finding.kind.needs_staff();
    let in_question = with_rooms().filter(|(record, finding)| {
        !is_cancelled && (is_lost(record, finding.as_ref()) || finding.as_ref().is_some_and(is_compared))
    });
    let latest = in_question.map(|(record, _)| record).max_by_key(|record| record.created_at);
    Some(HoldLostRooms {
        hotel: any.hotel()?,
        reservation: any.reservation,
        booked: latest.map(|record| record.booked().to_vec()).unwrap_or_default(),
        is_suspected: !payments.iter().any(|(record, finding)| is_lost(record, finding.as_ref())),
    })
}

fn of_reservation(view: &View<'_>, reservation: ReservationId) -> Option<HoldLostRooms> {
    let ids = view.scan(&OF_RESERVATION, &reservation);
    let payments: WithFindings =
        ids.filter_map(|((_, id), ())| Some((view.get(&PAYMENTS, &id)?, view.get(&FINDINGS, &id)))).collect();
    rooms_to_hold(&payments)
}

pub(crate) fn held_rooms(view: &View<'_>, finding: &Finding) -> Vec<BookedRooms> {
    if finding.kind != FindingKind::BookingLost || finding.outcome.is_some() {
        return Vec::new();
    }
    of_reservation(view, finding.reservation).map(|held| held.booked).unwrap_or_default()
}

/// Includes the settled ones, whose rooms `reservations` may hold again after its own loss of data.
#[group::handler]
fn list(view: &View<'_>, _: ListLostBookings) -> LostBookings {
    let matters = |finding: &Finding| finding.kind == FindingKind::BookingLost || finding.outcome.is_none();
    let findings = view.all(&FINDINGS).map(|(_, finding)| finding).filter(matters);
    let reservations: BTreeSet<_> = findings.map(|finding| finding.reservation).collect();
    LostBookings {
        bookings: reservations.into_iter().filter_map(|id| of_reservation(view, id)).collect(),
        // An account that fails must not keep the other hotels from selling.
        is_reading: view.all(&ACCOUNTS).any(|(_, account)| account.is_set_back && account.failures == 0),
    }
}
