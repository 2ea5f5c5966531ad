//! Random steps of bookings that are not paid at once, and of bookings of several rooms.

use contracts::reservations::{
    CancelRoom, Confirm, Deadline, ExtendDeadline, GetOffers, Night, RequestPayment, RetryCharge, Status,
    WaiveFees,
};
use domain::{HotelId, Money, StayDates};
use protocol::Principal;
use reservations::Reservations;

use crate::Violation;
use crate::workload::fixtures::administrator;
use crate::world::World;

impl World {
    /// A guest holds an offer of the company or the block that has this code, and mostly confirms it.
    pub fn book_by_code(&mut self, hotel: HotelId, stay: StayDates, code: String) -> Result<(), Violation> {
        let (rooms, before) = (self.rng.between(1, 2) as u32, self.known.reservations.len());
        let request = GetOffers { promo_code: Some(code), ..GetOffers::new(hotel, stay, rooms, rooms) };
        let found = self.call::<Reservations, _>(&Principal::anonymous(), request)?;
        let offers = found.map(|found| found.offers).unwrap_or_default();
        let Some(offer) = self.rng.pick(&offers) else { return Ok(()) };
        self.hold_quote(offer.quote.clone())?;
        let held = self.known.reservations.get(before).cloned();
        let Some((reservation, guest)) = held.filter(|_| self.rng.chance(70)) else { return Ok(()) };
        let by_transfer = self.rng.chance(50);
        let request =
            Confirm { reservation, code: None, has_verified_account: true, by_transfer, expect: None };
        self.call::<Reservations, _>(&guest, request).map(|_| ())
    }

    /// A guest confirms a hold, with the code if one was mailed, and some choose a transfer. Staff extends an option, or collects or
    /// waives the dues of a confirmed booking.
    pub fn confirm_or_collect(&mut self) -> Result<(), Violation> {
        let Some((reservation, guest)) = self.some_reservation() else { return Ok(()) };
        let found = self.reservation(reservation)?;
        let deadline = if found.status() == Status::Held { Deadline::OfOption } else { Deadline::OfDeposit };
        if let Some(until) = found.deadline(deadline).filter(|_| self.rng.chance(40)) {
            let until = until.plus_days(self.rng.between(-1, 2) as i32);
            let request = ExtendDeadline { reservation, deadline, until, expect: None };
            return self.call::<Reservations, _>(&administrator(), request).map(|_| ());
        }
        if found.status() == Status::Held {
            let request = Confirm {
                reservation,
                code: found.booker.email_check.code,
                has_verified_account: self.rng.chance(60),
                by_transfer: found.transfer_terms().is_some() && self.rng.chance(40),
                expect: None,
            };
            return self.call::<Reservations, _>(&guest, request).map(|_| ());
        }
        let command = match self.rng.below(3) {
            0 => RetryCharge { reservation, amount: None, expect: None }.into(),
            1 => WaiveFees { reservation, expect: None }.into(),
            _ => RequestPayment {
                reservation,
                amount: self.some_amount(Money::new(found.totals().due, found.currency), 50),
                expect: None,
            }
            .into(),
        };
        self.send::<Reservations>(&administrator(), command).map(|_| ())
    }

    /// A guest or the hotel cancels one room. The others stay as they are.
    pub fn cancel_room(&mut self) -> Result<(), Violation> {
        let Some((reservation, guest)) = self.some_reservation() else { return Ok(()) };
        let contracts::reservations::Reservation { mut stays, version, .. } =
            self.reservation(reservation)?;
        let stay = stays.remove(self.rng.below(stays.len())).number;
        let who = if self.rng.chance(30) { administrator() } else { guest };
        // Any change may assign rooms.
        let terms = |night: &Night| (night.date, night.room_type, night.rate_plan, night.price);
        match self.call::<Reservations, _>(
            &who,
            CancelRoom { reservation, expect: Some(version), stay, penalty: None, refunds_at_day_end: false },
        )? {
            Ok(changed)
                if !changed
                    .reservation
                    .nights()
                    .map(terms)
                    .eq(stays.iter().flat_map(|stay| &stay.nights).map(terms)) =>
            {
                Err(format!("{reservation}: cancelling room {stay} has changed {stays:?}"))
            }
            Ok(_) | Err(_) => Ok(()),
        }
    }
}
