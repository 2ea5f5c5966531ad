//! Requests, no-shows, and the decisions of staff about a message that was not understood.

use std::collections::BTreeMap;

use contracts::channels::{ChannelStatus, Origin, Problem};
use contracts::reservations::{ApplyChannelBooking, PortalRecord, Reservation, Status, Stay, StayState};
use domain::{HotelId, Money};

use super::Revision;
use super::conversion::Part;
use super::revise::is_missed;
use crate::booking::external::find_by_key;
use crate::booking::save;
use crate::booking::stay::arrival::mark_no_show;
use crate::booking::stay::undo::undo_no_show;
use crate::booking::trees::Claim;
use crate::folio::Posting;
use crate::frame::clock;
use crate::inventory::room_nights;
use crate::{Turn, folio};

/// The message as it is applied. `key` is that of its reservation in [`BY_EXTERNAL_ID`](crate::booking::indexes::BY_EXTERNAL_ID).
pub(super) fn decided(
    turn: &Turn<'_>,
    request: &ApplyChannelBooking,
    key: (HotelId, u128),
) -> ApplyChannelBooking {
    let mut request = request.clone();
    // The connection infers a fee from the price that remains, whereas a client states it.
    if request.origin == Origin::Connection
        && let Some(fee) = request.booking.cancellation_fee
        && let Some(reservation) = find_by_key(turn, key)
        && exceeds_price(fee, &reservation)
    {
        request.booking.doubt_fee(request.decisions.acceptance.as_deref_mut());
    }
    if let Some(acceptance) = &request.decisions.acceptance {
        request.booking.accept(acceptance);
    }
    if request.booking.status == ChannelStatus::NoShow {
        let was_due = find_by_key(turn, key).is_some_and(|reservation| {
            let today = Posting::at(turn, &reservation, clock::now(turn, reservation.hotel)).today;
            reservation.status() != Status::Cancelled && reservation.dates().check_in() <= today
        });
        if !was_due {
            request.booking.status = ChannelStatus::Cancelled;
        }
    }
    request
}

/// Whether a fee is more than all rooms have cost, if they have a price. A tenth allows for the taxes of rooms that were cancelled.
fn exceeds_price(fee: Money, reservation: &Reservation) -> bool {
    let cancelled = reservation.cancelled_stays.iter().flat_map(|stay| &stay.nights);
    let price = reservation.booked_total() + cancelled.map(|night| night.price).sum::<i64>();
    fee.currency == reservation.currency && price > 0 && fee.amount > price + price / 10
}

impl Revision<'_> {
    /// Whether the message ends a request that only staff or a file had taken for a booking, or repeats that. Its price is then no fee.
    pub(super) fn declines(&self, reservation: &Reservation) -> bool {
        let decisions = &self.request.decisions;
        let is_unconfirmed = reservation.origin.portal.as_ref().is_none_or(|record| {
            record.owner.is_none() || (record.stays.is_empty() && record.cancellation_fee.is_none())
        });
        self.request.booking.is_cancelled()
            && decisions.was_only_requested
            && decisions.acceptance.is_none()
            && is_unconfirmed
    }

    /// Claims the open nights of a request that its `existing` reservations do not have. Without any, a request does not wait.
    pub(super) fn hold(&mut self, parts: Vec<Part>, existing: &[&Reservation]) {
        let booking = &self.request.booking;
        let today = self.recorder.posting.today;
        if booking.is_request() && booking.stays.iter().all(|stay| stay.check_out <= today) {
            return self.outcome.problems.clear();
        }
        let mut taken = BTreeMap::<_, u32>::new();
        let active = existing.iter().filter(|reservation| reservation.status().takes_rooms());
        for night in active.flat_map(|reservation| &reservation.stays).flat_map(Stay::kept_nights) {
            *taken.entry((night.room_type, night.date)).or_default() += 1;
        }
        for mut wanted in parts.into_iter().flat_map(|part| part.stays).filter(|wanted| wanted.is_mapped) {
            if let Err(why) = self.price(&mut wanted.stay) {
                self.report(Problem::Invalid(why));
                continue;
            }
            let mut claim = Claim::new();
            for night in wanted.stay.dates.nights().filter(|night| *night >= today) {
                let place = (wanted.stay.room_type, night);
                match taken.get_mut(&place) {
                    Some(rooms) if *rooms > 0 => *rooms -= 1,
                    _ => claim.push(place),
                }
            }
            if !claim.is_empty() {
                self.claims.push(claim);
            }
        }
        if booking.is_request() && !(self.claims.is_empty() && self.outcome.problems.is_empty()) {
            self.report(Problem::Requested);
        }
    }

    /// Undoes the portal's no-show if this message confirms the booking again before its departure. The rooms are taken even if they have
    /// been sold since, and the fee gives way to the nights. The reservation is saved, because the rest of the message can still fail.
    pub(super) fn take_back_no_show(&self, turn: &mut Turn<'_>, mut reservation: Reservation) -> Reservation {
        let posting = self.recorder.posting;
        let is_taken_back = self.request.booking.status == ChannelStatus::Confirmed
            && reservation.origin.portal.as_ref().is_some_and(|record| record.is_no_show);
        let is_editable = reservation.booker.erased_at.is_none()
            && reservation.currency == self.recorder.hotel.currency
            && !folio::is_full(&reservation);
        let missed = reservation.stays.iter().filter(|stay| is_missed(stay));
        if !(is_taken_back && is_editable && missed.clone().any(|stay| stay.check_out() > posting.today)) {
            return reservation;
        }
        let stays: Vec<_> = missed.map(|stay| stay.number).collect();
        undo_no_show(turn, &mut reservation, &stays, posting);
        if let Some(record) = &mut reservation.origin.portal {
            (record.is_no_show, record.cancellation_fee, record.money.lacks_fee) = (false, None, false);
        }
        let saved = save(turn, reservation, posting.now);
        let taken = room_nights::of_reservation(&saved).taken;
        room_nights::mark_overbooked(turn, &taken, self.recorder.server_date);
        saved
    }

    /// Records the portal's no-show, without a fee. Returns false if a guest has arrived.
    pub(super) fn no_show(
        &self,
        turn: &mut Turn<'_>,
        reservation: &mut Reservation,
        record: &mut PortalRecord,
    ) -> bool {
        let own = || reservation.stays.iter().filter(|stay| stay.is_external);
        if own().any(|stay| matches!(stay.state, StayState::InHouse | StayState::Departed { .. })) {
            return false;
        }
        let stays: Vec<_> =
            own().filter(|stay| stay.state == StayState::Expected).map(|stay| stay.number).collect();
        if !stays.is_empty() && reservation.status() != Status::Cancelled {
            let now = self.recorder.posting.now;
            let final_at = self.recorder.hotel.times.end_of_day(&self.recorder.zone, now);
            record.money.lacks_fee |= mark_no_show(turn, reservation, &stays, (now, final_at), false) > 0;
        }
        true
    }
}
