//! The state of a booker's money in words, from the folio. The booking's page, its confirmation and its mails all show this text.

use contracts::reservations::{FeeKind, FolioItem, Payer, RefundStatus, Reservation, Status};
use domain::Money;
use language::Locale;
use protocol::Timestamp;

use crate::{Dues, message, text};

/// The fees, payments, refunds and dues of a cancellation or a no-show. Other bookings show their dues in a table, and have a text only if
/// there is a fee or a refund. The wording fits both the guest and the hotel.
pub fn settlement(locale: Locale, reservation: &Reservation, now: Timestamp) -> String {
    let booking = &reservation.without_paying_guests();
    let mut text = Sentences { locale, booking, sentences: Vec::new() };
    let fees = net(booking, FolioItem::is_fee);
    if booking.is_called_off() {
        text.add_charges(fees);
        text.add_payments();
    } else if fees > 0 || booking.refund().is_some() {
        text.add("change-fee", fees);
        text.add_payments();
    }
    text.add_refunds();
    if booking.is_called_off() {
        text.add_dues(&Dues::at(reservation, now));
    }
    locale.language.join_sentences(&text.sentences)
}

struct Sentences<'a> {
    locale: Locale,
    booking: &'a Reservation,
    sentences: Vec<String>,
}

impl Sentences<'_> {
    fn add_charges(&mut self, all_fees: i64) {
        let booking = self.booking;
        let is_final = |item: &FolioItem| {
            matches!(item, FolioItem::Fee { kind: FeeKind::Cancellation | FeeKind::NoShow })
        };
        let fee = net(booking, is_final);
        let charges = booking.folio.sum(FolioItem::is_charge);
        if fee == 0 && booking.was_confirmed() {
            self.sentences.push(text!(self.locale, "fee-none"));
        }
        self.add(if booking.status() == Status::NoShow { "fee-no-show" } else { "fee-kept" }, fee);
        self.add("change-fee", all_fees - fee);
        self.add_labelled("other-charges", charges - all_fees);
        self.add_labelled("billed-to-company", charges - booking.booker_totals().charges);
        if charges == 0 && booking.first_payment().is_none() && booking.folio.paid_elsewhere() == 0 {
            self.sentences.push(text!(self.locale, "nothing-charged"));
        }
    }

    fn add_payments(&mut self) {
        let booking = self.booking;
        let is_paid =
            |item: &FolioItem| matches!(item, FolioItem::Payment { .. }) || item.is_paid_elsewhere();
        self.add("fee-paid", -booking.folio.sum_of(Payer::Booker, is_paid));
        self.add_labelled("folio-chargeback", booking.charged_back());
        self.add_labelled("folio-write-off", booking.booker_totals().written_off());
    }

    fn add_refunds(&mut self) {
        let booking = self.booking;
        let sum = |status| booking.refunds().find(|one| one.status == status).map_or(0, |one| one.amount);
        let payments = || booking.billing.payments.iter();
        // A payment that was not due has no lines, so only its own record has a refund that has failed.
        let rejected = payments().filter(|one| one.is_rejected()).map(|one| one.refunds.failed).sum();
        let pending = sum(RefundStatus::Pending);
        self.add("refund-done", sum(RefundStatus::Succeeded));
        self.add("refund-pending", pending);
        if let Some(at) = booking.refund_due_at().filter(|_| pending > 0 && booking.deferred_refund() > 0) {
            let at = crate::instant(self.locale, at.millis(), &booking.time_zone);
            self.sentences.push(text!(self.locale, "refund-sent-at", at = at));
        }
        // Later charges use up a refund that has failed.
        let overpaid = booking.booker_totals().overpaid;
        self.add("refund-failed", sum(RefundStatus::Failed).min(overpaid).max(rejected));
        // Credit for which no refund is ordered, as after a discount on the fee, is owed too.
        let failed: i64 = booking.accepted_payments().map(|one| one.refunds.failed).sum();
        let credit = overpaid - failed - booking.deferred_refund();
        let owed = sum(RefundStatus::DueAtHotel);
        self.add("refund-owed", if booking.is_called_off() { owed.max(credit) } else { owed });
    }

    fn add_dues(&mut self, dues: &Dues) {
        if let Some(card) = self.booking.dues.card.as_ref().filter(|_| dues.charging > 0) {
            let amount = self.amount(dues.charging);
            self.sentences.push(text!(self.locale, "fee-charging", amount = amount, card = &card.label));
        }
        self.add("fee-owed", self.booking.booker_totals().due - dues.charging);
    }

    /// Adds the message about an amount, if there is any.
    fn add(&mut self, key: &str, minor: i64) {
        if minor > 0 {
            self.sentences.push(message(self.locale, key, &[("amount", self.amount(minor).into())]));
        }
    }

    /// [`Self::add`], for a message that is only a label.
    fn add_labelled(&mut self, key: &str, minor: i64) {
        if minor > 0 {
            let label = message(self.locale, key, &[]);
            self.sentences.push(text!(
                self.locale,
                "labelled-sum",
                label = label,
                amount = self.amount(minor)
            ));
        }
    }

    fn amount(&self, minor: i64) -> String {
        crate::amount(self.locale, Money::new(minor, self.booking.currency))
    }
}

/// The sum of these charges, less their discounts.
fn net(booking: &Reservation, wanted: fn(&FolioItem) -> bool) -> i64 {
    booking.folio.lines.iter().map(|line| booking.folio.amount_for(line, wanted)).sum()
}
