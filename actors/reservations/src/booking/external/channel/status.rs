//! Requests, no-shows, and the decisions of staff about a message that was not understood.

use std::collections::BTreeMap;

use contracts::channels::{ChannelStatus, Origin, Problem};
use contracts::reservations::{ApplyChannelBooking, PortalRecord, Reservation, Status, Stay, StayState};
use domain::{HotelId, Money};
use group::Turn;

use super::Revision;
use super::conversion::Part;
use crate::booking::find;
use crate::booking::stay::arrival::mark_no_show;
use crate::folio::Posting;
use crate::indexes::BY_EXTERNAL_ID;
use crate::state::Claim;
use crate::{Reservations, clock};

/// The message as it is applied. `key` is that of its reservation in [`BY_EXTERNAL_ID`].
pub(super) fn decided(
    turn: &Turn<'_, Reservations>,
    request: &ApplyChannelBooking,
    key: (HotelId, u128),
) -> ApplyChannelBooking {
    let mut request = request.clone();
    // The connection infers a fee from the price that remains, whereas a client states it.
    if request.origin == Origin::Connection
        && let Some(fee) = request.booking.cancellation_fee
        && let Some(found) = turn.get(&BY_EXTERNAL_ID, &key).and_then(|id| find(turn, id))
        && exceeds_price(fee, &found)
    {
        request.booking.doubt_fee(request.decisions.acceptance.as_deref_mut());
    }
    if let Some(acceptance) = &request.decisions.acceptance {
        request.booking.accept(acceptance);
    }
    if request.booking.status == ChannelStatus::NoShow {
        let found = turn.get(&BY_EXTERNAL_ID, &key).and_then(|id| find(turn, id));
        let was_due = found.is_some_and(|found| {
            let today = Posting::at(turn, &found, clock::now(turn, found.hotel)).today;
            found.status() != Status::Cancelled && found.dates().check_in() <= today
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
    /// Claims the open nights of a request that its `existing` reservations do not have. Without any, a request does not wait.
    pub(super) fn hold(&mut self, parts: Vec<Part>, existing: &[&Reservation]) {
        let booking = &self.request.booking;
        let today = self.recorder.posting.today;
        if booking.is_request() && booking.stays.iter().all(|stay| stay.check_out <= today) {
            return self.outcome.problems.clear();
        }
        let mut taken = BTreeMap::<_, u32>::new();
        let active = existing.iter().filter(|found| found.status().takes_rooms());
        for night in active.flat_map(|found| &found.stays).flat_map(Stay::kept_nights) {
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

    /// Records the portal's no-show, without a fee. Returns false if a guest has arrived.
    pub(super) fn no_show(
        &self,
        turn: &mut Turn<'_, Reservations>,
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
            let final_at = self.recorder.hotel.times.end_of_day(&self.zone, now);
            record.money.lacks_fee |= mark_no_show(turn, reservation, &stays, (now, final_at), false) > 0;
        }
        true
    }
}
