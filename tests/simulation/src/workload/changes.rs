//! Guests and hotels change stays, and the invariants of what was paid for them.

use contracts::payments::ListCaptured;
use contracts::reservations::{
    Admission, AdmissionEnd, AdmissionId, AdmitHold, ChangeStay, CompareCaptured, EndAdmission, FolioLine,
    GetOffers, Night, Refusal, Reservation, Status, TimelineEvent, VisitorAddress, WithdrawChange,
};
use domain::{Money, StayDates};
use payments::Payments;
use protocol::{Principal, Timestamp};
use reservations::{Reservations, zone};

use crate::Violation;
use crate::workload::fixtures::administrator;
use crate::world::World;

impl World {
    /// A guest or the hotel changes the dates, rooms, guests or rate of a stay, or a guest gives up a change.
    pub fn change_stay(&mut self) -> Result<(), Violation> {
        let Some((reservation, guest)) = self.some_reservation() else { return Ok(()) };
        if self.rng.chance(10) {
            return self
                .call::<Reservations, _>(&guest, WithdrawChange { reservation, expect: None })
                .map(|_| ());
        }
        let by_hotel = self.rng.chance(30);
        let who = if by_hotel { administrator() } else { guest };
        let found = self.reservation(reservation)?;
        let old = found.dates();
        let moved = if self.rng.chance(50) { self.rng.between(-2, 5) as i32 } else { 0 };
        let check_in = old.check_in().plus_days(moved);
        let Ok(stay) = StayDates::new(check_in, check_in.plus_days(self.rng.between(1, 4) as i32)) else {
            return Ok(());
        };
        let rooms = if self.rng.chance(30) { self.rng.between(2, 3) as u32 } else { 1 };
        let one_room = self.rng.pick(&found.stays).filter(|_| found.rooms() > 1).map(|stay| stay.number);
        let changed_room = one_room.filter(|_| self.rng.chance(50));
        let (guests, rooms) = match changed_room {
            Some(_) => (1, 1),
            None if found.parts.len() > 1 => (found.guests(), found.rooms()),
            None => (rooms, rooms),
        };
        let request = GetOffers {
            change_of: Some(reservation),
            changed_room,
            extras: crate::workload::fixtures::choose_extras(found.hotel, &mut self.rng),
            ..GetOffers::new(found.hotel, stay, guests, rooms)
        };
        let Ok(offers) = self.call::<Reservations, _>(&who, request)? else { return Ok(()) };
        let Some(offer) = self.rng.pick(&offers.offers) else { return Ok(()) };
        let quote = offer.quote.clone();
        let (hotel, admission) =
            (quote.hotel, AdmissionId::new(self.rng.wide(), who.effective_subject(), quote.hotel, rooms));
        let address = VisitorAddress { address: 1, network: None };
        let admit = AdmitHold { admission, hotel, rooms, address };
        let admission = match self.admit(&who, admit)? {
            Ok(Admission::Counted) => Some(admission),
            Ok(Admission::Exempt) => None,
            Ok(_) | Err(_) => return Ok(()),
        };
        let penalty = (by_hotel && self.rng.chance(30)).then(|| Money::new(100, quote.currency));
        let keep_price = by_hotel && penalty.is_none() && self.rng.chance(20);
        let request =
            ChangeStay { reservation, expect: Some(found.version), quote, penalty, admission, keep_price };
        let changed = self.call::<Reservations, _>(&who, request)?;
        // A room that leaves its part divides the lines of all nights.
        if let Some(changed) =
            changed.as_ref().ok().filter(|changed| changed.reservation.parts.len() == found.parts.len())
        {
            nights_that_are_over_stay(&found, &changed.reservation)?;
        }
        if changed.is_err()
            && let Some(admission) = admission
        {
            let request = EndAdmission { owner: None, admission, end: AdmissionEnd::Refused };
            self.call::<Reservations, _>(&who, request)?
                .map_err(|refused: Refusal| format!("{refused:?}"))?;
        }
        Ok(())
    }
}

/// A change in the house reverses no night before the business date, which is at most a day before the date of the change.
fn nights_that_are_over_stay(before: &Reservation, after: &Reservation) -> Result<(), Violation> {
    let today = zone::today(&zone::named(&after.time_zone), after.updated_at);
    let is_over = |line: &&FolioLine| {
        line.reverses.is_some() && line.date < today.plus_days(-1).min(after.dates().check_out())
    };
    let over = |found: &Reservation| -> Vec<Night> {
        let until = today.plus_days(-1).min(before.dates().check_out()).min(after.dates().check_out());
        found.nights().filter(|night| night.date < until).copied().collect()
    };
    if before.status() == Status::CheckedIn && over(before) != over(after) {
        return Err(format!("{}: a change has altered {:?}", after.id, over(before)));
    }
    match after.folio.lines[before.folio.lines.len()..].iter().find(is_over) {
        Some(line) if before.status() == Status::CheckedIn => {
            Err(format!("{}: a change has reversed {line:?}", after.id))
        }
        Some(_) | None => Ok(()),
    }
}

/// Whether the stay was ever changed.
pub fn was_changed(reservation: &Reservation) -> bool {
    let changed = |event| {
        matches!(event, TimelineEvent::ChangeHeld | TimelineEvent::StayChanged | TimelineEvent::RoomCancelled)
    };
    reservation.events().any(changed)
}

/// Each captured payment has refunded what its reservation has promised of it, also after changes of the stay.
///
/// # Errors
/// The first payment that its reservation does not agree with.
pub fn payments_agree_with_changed_stays(world: &mut World) -> Result<(), Violation> {
    let (from, until) = (Timestamp(0), Timestamp(i64::MAX));
    let pages = world.every_shard::<Payments, _>(
        &Principal::service("payments"),
        ListCaptured { from, until, after: None },
    )?;
    for payment in pages.into_iter().flatten() {
        let id = payment.payment;
        let request = CompareCaptured { payments: vec![payment], until };
        let compared = world.call::<Reservations, _>(&Principal::service("payments"), request)?;
        if !compared.map_err(|refused| format!("{refused:?}"))?.differing.is_empty() {
            return Err(format!("{id} and its reservation do not agree"));
        }
    }
    Ok(())
}
