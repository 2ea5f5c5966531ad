//! The payments that a reservation has received, and the state of their refunds.

use domain::{Date, FeeKind, InvoiceId, PaymentId};
use serde::{Deserialize, Serialize};

use super::{CreditReturn, FolioItem, Payer, Reservation};
use crate::payments::{DisputeState, HotelMethod, RefundSums};

/// A payment that has succeeded, with its refunds. Amounts are in minor units.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReceivedPayment {
    pub id: PaymentId,
    pub outcome: PaymentOutcome,
    pub captured: i64,
    /// The part that paid charges which [are due at the hotel](FolioItem::is_due_at_hotel).
    pub for_due_at_hotel: i64,
    /// The total of its refunds at the bank that the reservation has ordered or seen. Disputes that were lost count towards it.
    pub promised: i64,
    /// The amount that will be [given back](Self::given_back) after a refund that staff has [prepared](super::PrepareRefund). It is 0 once
    /// that is reported.
    pub prepared: i64,
    pub refunds: RefundSums,
    /// The part of the refunds in the bank's dashboard that exceeded the payer's credit, until staff
    /// [explains](super::ExplainRefund) it or the balance is settled.
    pub unexplained: i64,
    /// `None`: by card, at the bank.
    pub method: Option<HotelMethod>,
    /// Whether another server has taken it.
    pub is_imported: bool,
    /// The day on which the money arrived, if staff has entered one.
    pub value_date: Option<Date>,
    /// The invoice that it settles, if staff has named one.
    pub invoice: Option<InvoiceId>,
    /// Its refunds have this payer, and so have its lines, except the shares for other guests.
    pub payer: Payer,
    /// How much less the saved card can be charged because of it. A void gives that back.
    pub of_mandate: i64,
}

/// The effect of a payment on the folio. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum PaymentOutcome {
    Accepted,
    /// A card payment that came too late or was not due. It is refunded in full, and has no lines.
    Rejected,
    /// It was entered by mistake, and its lines are reversed. No money has moved.
    Voided,
}

/// The status of a reservation's refunds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, strum::IntoStaticStr)]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum RefundStatus {
    Pending,
    Succeeded,
    /// The bank could not refund the money, possibly after the refund had succeeded. Staff has to resolve it.
    Failed,
    /// Credit from a payment that the hotel has taken itself or has imported. Staff has to pay it out.
    DueAtHotel,
}

/// The refunds of a reservation that have one status.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refund {
    /// In minor units.
    pub amount: i64,
    pub status: RefundStatus,
}

impl ReceivedPayment {
    /// An accepted card payment of the booker, without refunds.
    pub fn new(id: PaymentId, captured: i64) -> Self {
        Self {
            id,
            outcome: PaymentOutcome::Accepted,
            captured,
            for_due_at_hotel: 0,
            promised: 0,
            prepared: 0,
            refunds: RefundSums::default(),
            unexplained: 0,
            method: None,
            is_imported: false,
            value_date: None,
            invoice: None,
            payer: Payer::Booker,
            of_mandate: 0,
        }
    }

    pub fn is_accepted(&self) -> bool {
        self.outcome == PaymentOutcome::Accepted
    }

    pub fn is_rejected(&self) -> bool {
        self.outcome == PaymentOutcome::Rejected
    }

    /// Whether the bank can refund it. Staff pays out the credit of all others.
    pub const fn is_at_bank(&self) -> bool {
        self.method.is_none() && !self.is_imported
    }

    /// The amount that is refunded, charged back or on its way. A refund that has failed is credit again, and does not count. With
    /// chargebacks it can exceed the payment.
    pub fn given_back(&self) -> i64 {
        (self.promised - self.refunds.failed).max(self.refunds.returned() - self.refunds.failed)
    }

    /// The part that the hotel keeps.
    pub fn left(&self) -> i64 {
        if self.outcome == PaymentOutcome::Voided { 0 } else { (self.captured - self.given_back()).max(0) }
    }
}

impl Reservation {
    /// The money that is owed to guests and not on its way, in minor units: negative balances, and failed refunds of payments
    /// that are not on the folio.
    pub fn owed_to_guest(&self) -> i64 {
        let rejected = self.billing.payments.iter().filter(|payment| payment.is_rejected());
        let of_guests = self.folio.balances().into_iter().filter(|(payer, _)| payer.company().is_none());
        of_guests
            .map(|(_, balance)| (-balance).max(0))
            .chain(rejected.map(|payment| payment.refunds.failed))
            .sum()
    }

    /// [`Self::owed_to_guest`] without the part that goes to cards when the day ends.
    pub fn owed_by_staff(&self) -> i64 {
        (self.owed_to_guest() - self.refund_due_at().map_or(0, |_| self.credit_returns().to_cards)).max(0)
    }

    /// The sum of [`ReceivedPayment::for_due_at_hotel`].
    pub fn paid_for_due_at_hotel(&self) -> i64 {
        self.accepted_payments().map(|payment| payment.for_due_at_hotel).sum()
    }

    /// The payments on the folio, the oldest first.
    pub fn accepted_payments(&self) -> impl DoubleEndedIterator<Item = &ReceivedPayment> {
        self.billing.payments.iter().filter(|payment| payment.is_accepted())
    }

    /// Whether a payment was ever accepted, even if it is refunded by now.
    pub fn was_paid(&self) -> bool {
        self.accepted_payments().next().is_some()
    }

    /// The accepted payments. A reservation that has ended without one shows those that came too late.
    fn shown_payments(&self) -> impl Iterator<Item = &ReceivedPayment> {
        let shows_all = !self.was_paid() && !self.status().takes_rooms();
        self.billing
            .payments
            .iter()
            .filter(move |payment| payment.is_accepted() || (shows_all && payment.is_rejected()))
    }

    /// The most urgent dispute of its payments that is open.
    pub fn open_dispute(&self) -> Option<DisputeState> {
        let disputes = self.billing.payments.iter().filter_map(|payment| payment.refunds.disputes.current);
        disputes.filter(|dispute| dispute.status.is_open()).min_by_key(DisputeState::urgency)
    }

    /// The money that the booker has got back by disputes, in minor units. A saved card is never charged for it.
    pub fn charged_back(&self) -> i64 {
        self.folio.sum_of(Payer::Booker, |item| matches!(item, FolioItem::Chargeback { .. }))
    }

    /// The first payment that has succeeded.
    pub fn first_payment(&self) -> Option<PaymentId> {
        self.shown_payments().next().map(|payment| payment.id)
    }

    /// The fee of its cancellation, no-show or early departure, in minor units.
    pub fn penalty(&self) -> i64 {
        self.folio.sum(|item| {
            matches!(
                item,
                FolioItem::Fee { kind: FeeKind::Cancellation | FeeKind::NoShow | FeeKind::EarlyDeparture }
            )
        })
    }

    /// The sum of the refunds that have succeeded, in minor units. A refund that fails later lowers it.
    pub fn refunded(&self) -> i64 {
        self.shown_payments().map(|payment| payment.refunds.refunded).sum()
    }

    /// The sum of [`ReceivedPayment::unexplained`].
    pub fn unexplained_refunds(&self) -> i64 {
        self.accepted_payments().map(|payment| payment.unexplained).sum()
    }

    /// The refunds by status, the most urgent first. A refund that waits for the end of the hotel's day, or of a dispute, is pending.
    pub fn refunds(&self) -> impl Iterator<Item = Refund> {
        let mut failed = 0;
        let CreditReturn { to_cards: mut pending, by_staff } = self.credit_returns();
        for payment in self.shown_payments() {
            let sums = payment.refunds;
            let unpaid = if sums.disputes.blocks_refunds { 0 } else { sums.failed };
            failed += unpaid;
            pending += payment.given_back() + sums.failed - sums.disputes.lost - sums.refunded - unpaid;
        }
        let states = [
            (failed, RefundStatus::Failed),
            (by_staff, RefundStatus::DueAtHotel),
            (pending, RefundStatus::Pending),
            (self.refunded(), RefundStatus::Succeeded),
        ];
        states.into_iter().filter(|(amount, _)| *amount > 0).map(|(amount, status)| Refund { amount, status })
    }

    /// The first of [`Self::refunds`].
    pub fn refund(&self) -> Option<Refund> {
        self.refunds().next()
    }
}
