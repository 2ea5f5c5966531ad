//! Random steps with the cash book, discounts, waivers of tourist tax, and refunds that name lines.

use contracts::reservations::{
    CashKind, DiscountSize, FolioItem, NewLine, NewSaleLine, PostLine, RecordCash, RecordSale, Reservation,
    ReverseCashEntry, ReverseLine, ReverseSale,
};
use domain::{HotelId, HotelMethod, Percent};
use reservations::Reservations;

use crate::Violation;
use crate::workload::fixtures::{administrator, hotel_id};
use crate::world::World;

impl World {
    /// Staff sells something, or moves or counts cash, and now and then reverses this entry or an earlier one.
    pub fn keep_cash_book(&mut self) -> Result<(), Violation> {
        let Some(hotel) = self.some_place().map(hotel_id) else { return Ok(()) };
        if self.rng.chance(40) {
            return self.sell(hotel);
        }
        let kind = CashKind::BY_HAND[self.rng.below(CashKind::BY_HAND.len())];
        let amount = self.rng.between(1, 200) * 100;
        let request =
            RecordCash { hotel, kind, amount, reason: Some("Flowers".to_owned()), allows_overdraft: false };
        let recorded = self.call::<Reservations, _>(&administrator(), request)?;
        let Some(last) = recorded.ok().filter(|_| self.rng.chance(40)) else { return Ok(()) };
        let entry = self.rng.between(1, i64::from(last.number)) as u32;
        self.call::<Reservations, _>(&administrator(), ReverseCashEntry { hotel, entry }).map(|_| ())
    }

    /// Staff sells something without a booking, and now and then reverses this sale or an earlier one.
    fn sell(&mut self, hotel: HotelId) -> Result<(), Violation> {
        let line = NewSaleLine {
            description: Some("Coffee".to_owned()),
            unit_amount: Some(self.rng.between(1, 20) * 100),
            tax: Some(Percent::default()),
            ..NewSaleLine::default()
        };
        let method = HotelMethod::BUILT_IN[self.rng.below(HotelMethod::BUILT_IN.len())];
        let sold =
            self.call::<Reservations, _>(&administrator(), RecordSale { hotel, lines: vec![line], method })?;
        let Some(last) = sold.ok().filter(|_| self.rng.chance(40)) else { return Ok(()) };
        let number = self.rng.between(1, i64::from(last.number)) as u32;
        let request = ReverseSale { hotel, number, reason: "Entered twice".to_owned() };
        self.call::<Reservations, _>(&administrator(), request).map(|_| ())
    }

    /// Staff lowers a bill: by a discount, by a waiver, or by the refund of a part of one night.
    pub fn lower_bill(&mut self) -> Result<(), Violation> {
        let Some(found) = self.some_confirmed()? else { return Ok(()) };
        let amount = self.rng.between(1, 20) * 100;
        let stay = found.stays[self.rng.below(found.stays.len())].number;
        let (line, stay) = match self.rng.below(3) {
            0 => return self.refund_night(&found, amount),
            1 => (NewLine::TaxWaiver { persons: 1, reason: "On business".to_owned() }, Some(stay)),
            _ => {
                let lines = found.folio.remainders().into_keys().filter(|_| self.rng.chance(30)).collect();
                let size = if self.rng.chance(30) {
                    DiscountSize::Percent { percent: Percent::from_basis_points(1_250) }
                } else {
                    DiscountSize::Amount { amount }
                };
                (NewLine::Discount { size, lines, reason: Some("The noise".to_owned()) }, None)
            }
        };
        let request = PostLine { stay, ..PostLine::new(found.id, line) };
        let Ok(posted) = self.call::<Reservations, _>(&administrator(), request)? else { return Ok(()) };
        if self.rng.chance(25) { self.take_back(&found, &posted.reservation) } else { Ok(()) }
    }

    /// Reverses a posting that was the only change, with a single line. Every balance and tax is then as `before`.
    fn take_back(&mut self, before: &Reservation, after: &Reservation) -> Result<(), Violation> {
        let line = before.folio.lines.len() + 1;
        if (after.version, after.folio.lines.len()) != (before.version + 1, line) {
            return Ok(());
        }
        let request = ReverseLine {
            reservation: after.id,
            line: line as u32,
            reason: None,
            expect: Some(after.version),
        };
        let Ok(reversed) = self.call::<Reservations, _>(&administrator(), request)? else { return Ok(()) };
        let figures = |of: &Reservation| (of.folio.balances(), of.folio.taxes(|_| true));
        let (old, new) = (figures(before), figures(&reversed.reservation));
        if old == new { Ok(()) } else { Err(format!("{}: a reversal has left {new:?} of {old:?}", after.id)) }
    }

    fn refund_night(&mut self, found: &Reservation, amount: i64) -> Result<(), Violation> {
        let Some(paid) = found.accepted_payments().next() else { return Ok(()) };
        let nights =
            found.folio.standing().filter(|(_, line)| matches!(line.item, FolioItem::RoomNight { .. }));
        let nights: Vec<u32> = nights.map(|(number, _)| number).collect();
        let lines = Vec::from_iter(self.rng.pick(&nights).copied());
        self.refund(paid.id, Some(amount), lines)
    }
}

/// The sum of the discounts and waivers that staff has posted. Money that was paid for them is not refunded by itself.
pub fn posted_discounts(reservation: &Reservation) -> i64 {
    let lines = reservation.folio.lines.iter().filter(|line| line.item.is_discount() && line.by.is_some());
    lines.filter(|line| line.reverses.is_none() && line.replaces.is_none()).map(|line| -line.amount).sum()
}
