//! Postings to folios. [`Reservation::totals`] reads them.

pub(crate) mod agreement;
mod extras;
pub(crate) mod nights;
pub(crate) mod receipt;
pub(crate) mod refund;
pub(crate) mod split;

use contracts::payments::RefundSums;
use contracts::reservations::{
    ExternalCharge, FeeKind, Folio, FolioItem, FolioLine, LineReference, PaymentKind, ReceivedPayment,
    Reservation, StayChange,
};
use domain::{Date, PaymentId, TaxAmount};
use group::Turn;
use protocol::Timestamp;

use crate::state::ROOM_TYPES;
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
        let facts = turn
            .get(&ROOM_TYPES, &reservation.room_type())
            .expect("a reservation's room type is never removed");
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
                part_number: 0,
                by: None,
                reference: None,
            });
        }
    }

    /// Appends a charge or a payment with a date of its own, unless its amount is 0.
    pub fn charge(self, folio: &mut Folio, charge: ExternalCharge, by: Option<String>) {
        let since = folio.lines.len();
        Self { today: charge.date, ..self }.line(folio, charge.item, charge.amount, charge.taxes);
        if let Some(line) = folio.lines.get_mut(since) {
            line.by = by;
            line.reference = charge.reference.map(|text| Box::new(LineReference { text, is_imported: true }));
        }
    }

    /// Reverses the standing lines that are `wanted`, by their number and content.
    pub fn reverse(self, folio: &mut Folio, wanted: impl Fn(u32, &FolioLine) -> bool) {
        let reversal = |(number, line): (u32, &FolioLine)| FolioLine {
            posted_at: self.now,
            amount: -line.amount,
            taxes: line
                .taxes
                .iter()
                .map(|tax| TaxAmount { amount: -tax.amount, base: -tax.base, ..tax.clone() })
                .collect(),
            reverses: Some(number),
            by: None,
            reference: None,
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

    /// Grants a discount. It lowers the taxes of the nights, extras and fees in proportion.
    pub fn discount(self, folio: &mut Folio, amount: i64) {
        self.discount_line(folio, amount, |item| {
            matches!(item, FolioItem::RoomNight { .. } | FolioItem::Extra { .. } | FolioItem::Fee(_))
        });
    }

    /// Takes `amount` off the fees, with its share of their taxes.
    pub fn waive(self, folio: &mut Folio, amount: i64) {
        let fees = folio.sum(|item| matches!(item, FolioItem::Fee(_)));
        let Some(kind) = folio
            .lines
            .iter()
            .rev()
            .find_map(|line| if let FolioItem::Fee(kind) = line.item { Some(kind) } else { None })
        else {
            return;
        };
        let taxes = folio
            .taxes(|item| matches!(item, FolioItem::Fee(_)))
            .iter()
            .map(|tax| tax.share(-amount, fees))
            .collect();
        self.line(folio, FolioItem::Fee(kind), -amount, taxes);
    }

    /// Sets the discounts off against the amount that a cheaper stay has `saved`. Tourist taxes are no part of that amount, but a
    /// discount may have refunded them too: it never exceeds the charges.
    fn use_up_discount(self, folio: &mut Folio, saved: i64) {
        let excess = -folio.sum(|item| item.is_charge() && !item.is_due_at_hotel());
        self.discount_line(folio, -saved.max(excess).min(folio.discount()).max(0), FolioItem::is_discount);
    }

    /// A line that takes `amount` off the lines of which it is a part, with its share of their taxes.
    fn discount_line(self, folio: &mut Folio, amount: i64, is_base: fn(&FolioItem) -> bool) {
        let whole = folio.sum(is_base).abs();
        let taxes =
            folio.taxes(is_base).iter().map(|tax| tax.share(-amount.abs().min(whole), whole)).collect();
        self.line(folio, FolioItem::Discount, -amount, taxes);
    }

    /// Enters a payment that is due. It pays for the stay first, and then for the charges that are due at the hotel.
    pub fn payment(self, reservation: &mut Reservation, id: PaymentId, captured: i64) {
        let for_due_at_hotel = (captured - reservation.totals().due_for_stay).max(0);
        let refunds = RefundSums::default();
        reservation.payments.push(ReceivedPayment {
            id,
            is_accepted: true,
            captured,
            for_due_at_hotel,
            promised: 0,
            refunds,
            method: None,
            invoice: None,
        });
        self.line(&mut reservation.folio, FolioItem::Payment(id), -captured, Vec::new());
    }

    /// Makes the money that a portal has collected this amount.
    pub fn paid_elsewhere(self, folio: &mut Folio, amount: i64) {
        let item = FolioItem::PaidElsewhere(PaymentKind::Elsewhere);
        if -folio.sum(|other| *other == item) != amount {
            self.reverse(folio, |_, line| line.item == item);
            self.line(folio, item, -amount, Vec::new());
        }
    }

    /// Opens the folio with the nights and extras of the reservation.
    pub fn open(self, reservation: &mut Reservation) {
        for booked_part in &reservation.parts {
            self.nights(&reservation.quote_of(booked_part), &mut reservation.folio, &[]);
        }
        self.extras(reservation);
    }

    /// Gives a reservation the new stay, and its folio the difference.
    pub fn change(self, reservation: &mut Reservation, change: &StayChange) {
        let (before, since) = (reservation.as_quote(), reservation.folio.lines.len());
        reservation.accept(&change.quote);
        let parts = change.quote.parts();
        self.reverse(&mut reservation.folio, |_, line| {
            line.item.is_of_night() && parts.iter().all(|part| part.part_number != line.part_number)
        });
        for (part, booked_part) in
            parts.iter().zip(reservation.parts.clone()).filter(|(part, _)| !part.is_kept)
        {
            // The stay may have changed since the offer.
            let is_as_before = |night: &(Date, i64)| {
                let mut booked = before
                    .parts()
                    .iter()
                    .filter(|old| (old.part_number, old.rooms) == (part.part_number, part.rooms));
                booked.any(|old| old.priced_nights().any(|old| old == *night))
            };
            let untouched = part
                .priced_nights()
                .filter(|night| part.untouched_nights.contains(&night.0) && is_as_before(night));
            let kept: Vec<Date> = part
                .stay
                .nights()
                .take(part.nights_over.into())
                .chain(untouched.map(|(date, _)| date))
                .collect();
            self.nights(&reservation.quote_of(&booked_part), &mut reservation.folio, &kept);
        }
        self.extras(reservation);
        self.fee(&mut reservation.folio, change.fee_kind(), change.penalty, since);
        self.use_up_discount(&mut reservation.folio, change.discount_used);
    }

    /// The stay does not take place: a fee replaces its nights, extras and discounts.
    pub fn void_stay(self, reservation: &mut Reservation, kind: FeeKind, fee: i64) {
        let (goodwill, since) = (reservation.folio.discount(), reservation.folio.lines.len());
        let is_day_cancelled = reservation.is_day_use && kind == FeeKind::Cancellation;
        self.reverse(&mut reservation.folio, |_, line| {
            line.item.is_of_stay()
                || line.item.is_discount()
                || (is_day_cancelled && line.item.is_incidental())
        });
        self.fee(&mut reservation.folio, kind, fee, since);
        // Staff may have refunded the fee of an earlier change.
        let waived = reservation.totals().due.min(goodwill);
        self.discount(&mut reservation.folio, waived);
    }

    /// The guest leaves on `departure`: a fee replaces the nights that are left, and their tourist taxes and extras lapse.
    pub fn early_departure(self, reservation: &mut Reservation, departure: Date, fee: i64) {
        let (folio, increment) = (&mut reservation.folio, reservation.currency.rounding_increment());
        let (whole, since) = (folio.nights_from(Date(i32::MIN)), folio.lines.len());
        let lapsing = folio.discount_lapsing(folio.nights_from(departure) - fee, whole, increment);
        self.reverse(folio, |_, line| line.item.is_of_stay() && line.date >= departure);
        self.fee(folio, FeeKind::EarlyDeparture, fee, since);
        self.use_up_discount(folio, lapsing);
    }

    /// Returns to the charges that the first `length` lines had. Payments, refunds and incidentals stay.
    pub fn restore(self, folio: &mut Folio, length: u32) {
        let before = Folio { lines: folio.lines[..length as usize].to_vec() };
        let is_undone = |line: &FolioLine| line.item.is_charge() && !line.item.is_incidental();
        let is_reversed = |number| folio.lines.iter().any(|line| line.reverses == Some(number));
        let again = before.standing().filter(|(number, line)| is_undone(line) && is_reversed(*number));
        let again: Vec<_> =
            again.map(|(_, line)| FolioLine { posted_at: self.now, ..line.clone() }).collect();
        self.reverse(folio, |number, line| number > length && is_undone(line));
        folio.lines.extend(again);
    }
}
