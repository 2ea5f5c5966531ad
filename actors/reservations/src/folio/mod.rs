//! Postings to folios. [`Reservation::totals`] reads them.

pub(crate) mod agreement;
pub(crate) mod nights;
pub(crate) mod receipt;
pub(crate) mod refund;

use contracts::payments::RefundSums;
use contracts::reservations::{
    DiscountKind, FeeKind, Folio, FolioItem, FolioLine, ReceivedPayment, Reservation, StayChange,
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

    /// Charges a fee for the nights that were reversed after the first `since` lines. It keeps its share of their taxes, so that
    /// credit notes reverse those of the refund only.
    pub fn fee(self, folio: &mut Folio, kind: FeeKind, amount: i64, since: usize) {
        let is_given_up =
            |line: &&FolioLine| line.reverses.is_some() && matches!(line.item, FolioItem::RoomNight { .. });
        let given_up = Folio { lines: folio.lines[since..].iter().filter(is_given_up).cloned().collect() };
        let (tourist, taxes): (Vec<_>, Vec<_>) =
            given_up.taxes(|_| true).into_iter().partition(|tax| tax.is_tourist_tax);
        let whole = tourist.iter().map(|tax| tax.amount).sum::<i64>() - given_up.balance();
        let mut kept = Vec::new();
        for tax in taxes {
            // Rounded like the credit note for the rest.
            tax.share(amount - whole, whole).add_to(&mut kept, -1);
            tax.add_to(&mut kept, -1);
        }
        self.line(folio, FolioItem::Fee(kind), amount, kept);
    }

    /// Grants a discount, or a surcharge if `amount` is negative. As far as it takes back earlier ones, it has their taxes, and beyond
    /// that a share of those of the nights and fees.
    pub fn discount(self, folio: &mut Folio, kind: DiscountKind, amount: i64) {
        let earlier = folio.discount(kind);
        let taken_back = amount.clamp((-earlier).min(0), (-earlier).max(0));
        let is_base = |item: &FolioItem| matches!(item, FolioItem::RoomNight { .. } | FolioItem::Fee(_));
        let base = folio.sum(is_base);
        let mut taxes = Vec::new();
        for tax in folio.taxes(|item| *item == FolioItem::Discount(kind)) {
            tax.share(taken_back.abs(), earlier.abs()).add_to(&mut taxes, -1);
        }
        for tax in folio.taxes(is_base) {
            tax.share((amount - taken_back).min(base), base).add_to(&mut taxes, -1);
        }
        taxes.retain(|tax| (tax.amount, tax.base) != (0, 0));
        self.line(folio, FolioItem::Discount(kind), -amount, taxes);
    }

    /// Sets refunds by staff off against the amount that a cheaper stay has `saved`.
    pub fn use_up_goodwill(self, folio: &mut Folio, saved: i64) {
        let part = saved.min(folio.discount(DiscountKind::Goodwill)).max(0);
        self.discount(folio, DiscountKind::Goodwill, -part);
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

    /// Gives a reservation the new stay, and its folio the difference.
    pub fn change(self, reservation: &mut Reservation, change: &StayChange) {
        let quote = &change.quote;
        // The stay may have changed since the offer.
        let before = reservation.as_quote();
        let is_as_before = |night: &(Date, i64)| {
            before.rooms == quote.rooms && before.priced_nights().any(|old| old == *night)
        };
        let untouched = quote
            .priced_nights()
            .filter(|night| quote.untouched_nights.contains(&night.0) && is_as_before(night));
        let kept: Vec<Date> = quote
            .stay
            .nights()
            .take(quote.nights_over.into())
            .chain(untouched.map(|(date, _)| date))
            .collect();
        let (since, adjustment) = (reservation.folio.lines.len(), quote.discount - before.discount);
        reservation.accept(quote);
        self.nights(reservation, &kept);
        self.fee(&mut reservation.folio, FeeKind::Change, change.penalty, since);
        self.discount(&mut reservation.folio, DiscountKind::Price, adjustment);
        self.use_up_goodwill(&mut reservation.folio, adjustment - change.discount);
    }

    /// The stay does not take place: a fee replaces its nights and its discounts.
    pub fn void_stay(self, reservation: &mut Reservation, kind: FeeKind, fee: i64) {
        let (goodwill, since) =
            (reservation.folio.discount(DiscountKind::Goodwill), reservation.folio.lines.len());
        self.reverse(&mut reservation.folio, |_, line| line.item.is_of_night() || line.item.is_discount());
        self.fee(&mut reservation.folio, kind, fee, since);
        // Staff may have refunded the fee of an earlier change.
        let waived = reservation.totals().due.min(goodwill);
        self.discount(&mut reservation.folio, DiscountKind::Goodwill, waived);
    }

    /// The guest leaves on `departure`: a fee replaces the nights that are left, and their tourist taxes lapse.
    pub fn early_departure(self, reservation: &mut Reservation, departure: Date, fee: i64) {
        let price = reservation.price_from(departure);
        let folio = &mut reservation.folio;
        let (lapsed, since) = (folio.nights_from(departure) - price, folio.lines.len());
        self.reverse(folio, |_, line| line.item.is_of_night() && line.date >= departure);
        self.fee(folio, FeeKind::EarlyDeparture, fee, since);
        self.discount(folio, DiscountKind::Price, -lapsed);
        self.use_up_goodwill(folio, price - fee);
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
