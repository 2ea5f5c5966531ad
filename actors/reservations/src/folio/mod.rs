//! Postings to folios. [`Reservation::totals`] reads them.

pub(crate) mod agreement;
pub(crate) mod nights;
pub(crate) mod receipt;
pub(crate) mod refund;

use contracts::payments::RefundSums;
use contracts::reservations::{
    DiscountKind, FeeKind, Folio, FolioItem, FolioLine, ReceivedPayment, Reservation,
};
use domain::{Date, PaymentId, TaxAmount};
use group::Turn;
use protocol::Timestamp;

use crate::state::ROOMS;
use crate::{Reservations, zone};

/// The length of a folio after which its stay cannot be changed, so that a row does not grow without bound.
pub(crate) const LINES_MAX: usize = 2000;

/// The time of postings, at the hotel.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Posting {
    pub now: Timestamp,
    /// The business date.
    pub today: Date,
}

impl Posting {
    pub fn at(turn: &Turn<'_, Reservations>, reservation: &Reservation, now: Timestamp) -> Self {
        let facts =
            turn.get(&ROOMS, &reservation.room_type()).expect("a reservation's room type is never removed");
        Self { now, today: facts.times.business_date(&zone::in_turn(turn, &facts.time_zone), now) }
    }

    /// Appends a line of today, unless the amount is 0.
    fn line(self, folio: &mut Folio, item: FolioItem, amount: i64, taxes: Vec<TaxAmount>) {
        if amount != 0 {
            folio.lines.push(FolioLine {
                posted_at: self.now,
                date: self.today,
                item,
                amount,
                taxes,
                reverses: None,
            });
        }
    }

    /// Reverses the standing lines that are `wanted`, by their number and content.
    fn reverse(self, folio: &mut Folio, wanted: impl Fn(u32, &FolioLine) -> bool) {
        let reversal = |(number, line): (u32, &FolioLine)| FolioLine {
            posted_at: self.now,
            amount: -line.amount,
            taxes: line
                .taxes
                .iter()
                .map(|tax| TaxAmount { amount: -tax.amount, base: -tax.base, ..tax.clone() })
                .collect(),
            reverses: Some(number),
            ..line.clone()
        };
        let reversals: Vec<_> =
            folio.standing().filter(|(number, line)| wanted(*number, line)).map(reversal).collect();
        folio.lines.extend(reversals);
    }

    pub fn fee(self, folio: &mut Folio, kind: FeeKind, amount: i64) {
        self.line(folio, FolioItem::Fee(kind), amount, Vec::new());
    }

    /// Grants a discount, or takes back a part of earlier ones if `amount` is negative. It lowers the taxes of the nights in
    /// proportion.
    pub fn discount(self, folio: &mut Folio, kind: DiscountKind, amount: i64) {
        let is_base = |item: &FolioItem| match item {
            FolioItem::RoomNight { .. } => amount > 0,
            FolioItem::Discount(own) => amount < 0 && *own == kind,
            _ => false,
        };
        let whole = folio.sum(is_base).abs();
        let part = -amount.abs().min(whole);
        let taxes = folio.taxes(is_base).iter().map(|tax| tax.share(part, whole)).collect();
        self.line(folio, FolioItem::Discount(kind), -amount, taxes);
    }

    /// Sets the discounts off against the amount that a cheaper stay has `saved`.
    pub fn use_up_discounts(self, folio: &mut Folio, mut saved: i64) {
        for kind in [DiscountKind::Price, DiscountKind::Goodwill] {
            let part = saved.min(folio.discount(kind)).max(0);
            self.discount(folio, kind, -part);
            saved -= part;
        }
    }

    /// Enters a payment that is due. It pays for the stay first, and then for the taxes that are due at the hotel.
    pub fn payment(self, reservation: &mut Reservation, id: PaymentId, captured: i64) {
        let tax_at_hotel = (captured - reservation.totals().due_for_stay).max(0);
        let refunds = RefundSums::default();
        reservation.payments.push(ReceivedPayment {
            id,
            is_accepted: true,
            captured,
            tax_at_hotel,
            promised: 0,
            refunds,
        });
        self.line(&mut reservation.folio, FolioItem::Payment(id), -captured, Vec::new());
    }

    /// The stay does not take place: a fee replaces its nights and its discounts.
    pub fn void_stay(self, reservation: &mut Reservation, kind: FeeKind, fee: i64) {
        let goodwill = reservation.folio.discount(DiscountKind::Goodwill);
        self.reverse(&mut reservation.folio, |_, line| line.item.is_of_night() || line.item.is_discount());
        self.fee(&mut reservation.folio, kind, fee);
        // Staff may have refunded the fee of an earlier change.
        let waived = reservation.totals().due.min(goodwill);
        self.discount(&mut reservation.folio, DiscountKind::Goodwill, waived);
    }

    /// The guest leaves on `departure`: a fee replaces the nights that are left, and their tourist taxes lapse.
    pub fn early_departure(self, reservation: &mut Reservation, departure: Date, fee: i64) {
        let folio = &mut reservation.folio;
        let saved = folio.nights_from(departure) - fee;
        self.reverse(folio, |_, line| line.item.is_of_night() && line.date >= departure);
        self.fee(folio, FeeKind::EarlyDeparture, fee);
        self.use_up_discounts(folio, saved);
    }

    /// Returns to the charges that the first `length` lines had. Payments and refunds stay.
    pub fn restore(self, folio: &mut Folio, length: u32) {
        let before = Folio { lines: folio.lines[..length as usize].to_vec() };
        let is_reversed = |number| folio.lines.iter().any(|line| line.reverses == Some(number));
        let again = before.standing().filter(|(number, _)| is_reversed(*number));
        let again: Vec<_> =
            again.map(|(_, line)| FolioLine { posted_at: self.now, ..line.clone() }).collect();
        self.reverse(folio, |number, line| number > length && line.item.is_charge());
        folio.lines.extend(again);
    }
}
