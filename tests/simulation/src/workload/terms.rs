//! Random steps of bookings that are not paid at once, and of bookings of several rooms.

use contracts::reservations::{CancelRoom, Confirm, Night, RequestPayment, RetryCharge, Status, WaiveFees};
use domain::Money;
use reservations::Reservations;

use crate::Violation;
use crate::workload::fixtures::administrator;
use crate::world::World;

impl World {
    /// A guest confirms a hold, with the code if one was mailed. Staff collects or waives what a confirmed booking owes.
    pub fn confirm_or_collect(&mut self) -> Result<(), Violation> {
        let Some((reservation, guest)) = self.some_reservation() else { return Ok(()) };
        let found = self.reservation(reservation)?;
        if found.status() == Status::Held {
            let request = Confirm {
                reservation,
                code: found.email_check.code,
                has_verified_account: self.rng.chance(60),
                by_transfer: false,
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
            CancelRoom { reservation, expect: Some(version), stay, penalty: None },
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
