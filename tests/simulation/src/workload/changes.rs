//! Guests and hotels change stays, and the invariants of what was paid for them.

use contracts::payments::ListCaptured;
use contracts::reservations::{
    AddStays, ChangeStay, CompareCaptured, FolioLine, GetOffers, Night, Reservation, StayState,
    TimelineEvent, VisitorAddress, WithdrawChange,
};
use domain::{Money, StayDates};
use payments::Payments;
use protocol::{Principal, Timestamp};
use reservations::{Reservations, zone};

use crate::Violation;
use crate::workload::fixtures::{administrator, receptionist};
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
        let address = Some(VisitorAddress { address: 1, network: None });
        let penalty = (by_hotel && self.rng.chance(30)).then(|| Money::new(100, quote.currency));
        let keep_price = by_hotel && penalty.is_none() && self.rng.chance(20);
        let request =
            ChangeStay { reservation, expect: Some(found.version), quote, penalty, address, keep_price };
        let changed = self.call::<Reservations, _>(&who, request)?;
        // A room that leaves its part divides the lines of all nights.
        if let Some(changed) =
            changed.as_ref().ok().filter(|changed| changed.reservation.parts.len() == found.parts.len())
        {
            nights_that_are_over_stay(&found, &changed.reservation)?;
        }
        Ok(())
    }

    /// Staff adds a room. The booking then costs as much more as its offer.
    pub fn add_stays(&mut self) -> Result<(), Violation> {
        let Some(found) = self.some_confirmed()? else { return Ok(()) };
        let (staff, check_in) =
            (receptionist(found.hotel), found.dates().check_in().plus_days(self.rng.between(0, 2) as i32));
        let Ok(stay) = StayDates::new(check_in, check_in.plus_days(self.rng.between(1, 3) as i32)) else {
            return Ok(());
        };
        let request = GetOffers {
            block: found.origin.block.filter(|_| self.rng.chance(70)),
            ..GetOffers::new(found.hotel, stay, 1, 1)
        };
        let Ok(offers) = self.call::<Reservations, _>(&staff, request)? else { return Ok(()) };
        let Some(offer) = self.rng.pick(&offers.offers) else { return Ok(()) };
        let request = AddStays {
            reservation: found.id,
            quote: offer.quote.clone(),
            guest_names: vec![Some("Byron".to_owned())],
            expect: Some(found.version),
        };
        let Ok(added) = self.call::<Reservations, _>(&staff, request)? else { return Ok(()) };
        // An offer of the same second counts as a retry.
        let is_added = added.changes.number > found.changes.number && added.stays.len() > found.stays.len();
        if is_added && added.booked_total() != found.booked_total() + offer.quote.total {
            return Err(format!("{}: a room for {} has made it {added:?}", found.id, offer.quote.total));
        }
        Ok(())
    }
}

/// A change alters no night that a room in the house has spent before the business date, which is at most a day before the date of the
/// change.
fn nights_that_are_over_stay(before: &Reservation, after: &Reservation) -> Result<(), Violation> {
    let until = zone::today(&zone::named(&after.time_zone), after.updated_at).plus_days(-1);
    for stay in before.stays.iter().filter(|stay| stay.state == StayState::InHouse) {
        let over: Vec<Night> = stay.nights.iter().filter(|night| night.date < until).copied().collect();
        if !after.stay(stay.number).map_or(over.is_empty(), |now| now.nights.starts_with(&over)) {
            return Err(format!("{}: a change has altered {over:?}", after.id));
        }
        let is_over = |line: &&FolioLine| {
            line.reverses.is_some()
                && line.item.is_of_night()
                && line.stay == Some(stay.number)
                && over.iter().any(|night| night.date == line.date)
        };
        if let Some(line) = after.folio.lines[before.folio.lines.len()..].iter().find(is_over) {
            return Err(format!("{}: a change has reversed {line:?}", after.id));
        }
    }
    Ok(())
}

/// Whether the stay was ever changed.
pub fn was_changed(reservation: &Reservation) -> bool {
    let changed = |event| {
        matches!(event, TimelineEvent::ChangeHeld | TimelineEvent::StayChanged | TimelineEvent::RoomCancelled)
    };
    reservation.changes.number > 0 || reservation.events().any(changed)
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
