//! Payments in responses.

use api_types::{Id, Money, Payer, PaymentMethodCode, Schema, TimelineEntry};
use contracts::payments::{self, RefundReason};
use domain::{HotelId, InvoiceId, PaymentId, RefundId, ReservationId};
use poem_openapi::{Enum, Object};

/// The status of a payment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "snake_case", remote = "payments::PaymentStatus")]
pub enum PaymentStatus {
    /// Waiting for the bank: read the payment again later.
    Processing,
    /// The guest has to open `next_action.redirect_url`.
    RequiresAction,
    Succeeded,
    /// See `failure.code`. Another attempt is allowed.
    Failed,
    PartiallyRefunded,
    Refunded,
    /// Staff had entered it by mistake. No money has moved.
    Voided,
}

/// The status of a refund.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "snake_case", remote = "payments::RefundStatus")]
pub enum RefundStatus {
    Pending,
    Succeeded,
    /// The bank could not refund the money, possibly days after the refund had succeeded. Staff retries it, or pays the
    /// guest in another way.
    Failed,
}

/// Why a payment failed.
#[derive(Debug, Clone, PartialEq, Eq, Object, edge::WriteJson)]
pub struct PaymentFailure {
    /// A stable code: `card_declined`, `insufficient_funds`, `expired_card`, `authentication_expired`, `cancelled`, …
    /// After `account_refused`, no other card helps: the cause is the Stripe account.
    pub code: String,
}

/// The action that the guest has to take.
#[derive(Debug, Clone, PartialEq, Eq, Object, edge::WriteJson)]
pub struct NextAction {
    /// The page of the guest's bank (3-D Secure). It leads back to the payment's `return_url`.
    pub redirect_url: String,
}

/// A refund.
#[derive(Debug, Clone, PartialEq, Eq, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub struct Refund {
    /// `ref_…`
    pub id: Id<RefundId>,
    /// The payment.
    pub payment_id: Id<PaymentId>,
    /// In minor units.
    pub amount: i64,
    /// The currency code (ISO 4217), such as `EUR`.
    pub currency: String,
    /// The status.
    pub status: RefundStatus,
    /// `cancelled`, `too_late`, `bank_mismatch`, `booking_lost`, `at_bank` for one made in the bank's dashboard, or the text entered by staff.
    pub reason: String,
    /// When it was requested.
    pub created_at: edge::Instant,
    /// When it succeeded or failed.
    pub settled_at: Option<edge::Instant>,
    /// The refund that replaces this one, which failed.
    pub retry_id: Option<String>,
    /// How staff paid the guest, because the bank could not.
    pub settled_otherwise: Option<String>,
    /// The payment method with which it was settled.
    pub settled_with: Option<PaymentMethodCode>,
    /// Whether it failed and is not owed any more, because the payer's credit is used up.
    pub withdrawn: bool,
}

/// Why staff has to act on a payment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "snake_case", rename = "PaymentAttention", remote = "payments::Attention")]
pub enum Attention {
    /// A refund failed: retry it, or pay the guest in another way and settle it.
    RefundFailed,
    /// The bank captured something else than was requested, and the refund of all of it has not succeeded yet.
    BankMismatch,
    /// A dispute needs a response in the bank's dashboard.
    Disputed,
}

/// A refund receipt. It confirms a refund and states no tax, unlike the credit note that cancels an invoice.
#[derive(Debug, Clone, PartialEq, Eq, Object, edge::WriteJson)]
pub struct RefundReceipt {
    /// `RF-000123`, consecutive for each hotel. After a restore or recovery a new series begins: `RF-20270601093000-000001`.
    pub number: String,
    /// The refund that it documents.
    pub refund_id: Id<RefundId>,
    /// The amount of the refund, in minor units.
    pub amount: i64,
    /// The currency code (ISO 4217), such as `EUR`.
    pub currency: String,
    /// When it was issued.
    pub issued_at: edge::Instant,
    /// The refund receipt that this one reverses, because the bank returned the money of the refund.
    #[oai(skip_serializing_if_is_none)]
    pub reverses_receipt_number: Option<String>,
}

impl From<payments::RefundReceipt> for RefundReceipt {
    fn from(note: payments::RefundReceipt) -> Self {
        Self {
            number: note.number,
            refund_id: Id(note.refund),
            amount: note.amount.amount,
            currency: note.amount.currency.to_string(),
            issued_at: note.issued_at.into(),
            reverses_receipt_number: note.reverses,
        }
    }
}

/// A payment.
#[derive(Debug, Clone, PartialEq, Eq, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub struct Payment {
    /// `pay_…`
    pub id: Id<PaymentId>,
    /// The reservation.
    pub reservation_id: Id<ReservationId>,
    /// The hotel; absent until the amount is known.
    pub hotel_id: Option<Id<HotelId>>,
    /// The status.
    pub status: PaymentStatus,
    /// In minor units; 0 for a payment that only saves a card. Absent until it is known.
    pub amount: Option<i64>,
    /// The currency of `amount` (ISO 4217), such as `EUR`.
    pub currency: Option<String>,
    /// The refunded amount; absent if nothing was refunded.
    pub refunded: Option<Money>,
    /// Why it failed.
    pub failure: Option<PaymentFailure>,
    /// The action that the guest has to take, while `requires_action`.
    pub next_action: Option<NextAction>,
    /// How it is paid: `card`, `cash`, `card_terminal`, `bank_transfer`, `moved_credit`, or the id of one of the hotel's
    /// `payment_methods`.
    pub payment_method: PaymentMethodCode,
    /// The method for display, in English: `Visa •••• 4242`, `Cash`. Absent until the card is known, and after an erasure.
    pub payment_method_name: Option<String>,
    /// The invoice that it was recorded for.
    pub invoice_id: Option<Id<InvoiceId>>,
    /// The payer that it was made for, if it names one.
    pub payer: Option<Schema<Payer>>,
    /// The id by which the bank's dashboard and payout reports list it, `pi_…`. Absent for payments at the hotel.
    pub bank_reference: Option<String>,
    /// The hotel's own Stripe account that has it, `acct_…`. Absent for the server's account, and for payments at the hotel.
    pub stripe_account_id: Option<String>,
    /// `R-000123`, consecutive for each hotel; present once succeeded, unless the booking was lost. After a restore or recovery a
    /// new series begins: `R-20270601093000-000001`. Test receipts begin with `TEST-`. After an outage, the number can come later.
    pub receipt_number: Option<String>,
    /// In the order of their creation.
    pub refunds: Vec<Refund>,
    /// The chargebacks and inquiries of the cardholder, the oldest first.
    pub disputes: Vec<super::Dispute>,
    /// The receipts of the refunds, in the order of their numbers.
    pub refund_receipts: Vec<RefundReceipt>,
    /// Whether no real money moves; absent until the bank has an intent.
    pub test: Option<bool>,
    /// When it was created.
    pub created_at: edge::Instant,
    /// When it or one of its refunds was last changed.
    pub updated_at: edge::Instant,
    /// When it succeeded.
    pub succeeded_at: Option<edge::Instant>,
    /// The day on which the money arrived, if staff has entered one.
    pub value_date: Option<edge::Date>,
    /// Why it was voided, for staff. Absent after an erasure.
    pub void_reason: Option<String>,
    /// Why staff has to act; empty if nothing is to be done.
    pub attention: Vec<Attention>,
    /// The history.
    pub timeline: Vec<TimelineEntry>,
}

impl Refund {
    /// A refund of `payment`.
    pub fn new(payment: domain::PaymentId, refund: payments::Refund) -> Self {
        Self {
            id: Id(refund.id),
            payment_id: Id(payment),
            amount: refund.amount.amount,
            currency: refund.amount.currency.to_string(),
            status: refund.status.into(),
            reason: match refund.reason {
                RefundReason::Requested(text) => text,
                reason => reason.into_str().to_owned(),
            },
            created_at: refund.created_at.into(),
            settled_at: refund.settled_at.map(Into::into),
            retry_id: refund.retried_as.map(|refund| refund.to_string()),
            settled_otherwise: refund.settled_otherwise,
            settled_with: refund.settled_with.map(|method| Some(method).into()),
            withdrawn: refund.is_withdrawn,
        }
    }
}

impl From<payments::Payment> for Payment {
    fn from(payment: payments::Payment) -> Self {
        let id = payment.id;
        let refunded = payment.amount.filter(|_| payment.refunded > 0);
        Self {
            id: Id(id),
            reservation_id: Id(payment.reservation),
            hotel_id: payment.hotel.map(Id),
            status: payment.status.into(),
            amount: payment.amount.map(|money| money.amount),
            currency: payment.amount.map(|money| money.currency.to_string()),
            refunded: refunded.map(|paid| Money::new(payment.refunded, paid.currency)),
            failure: payment.failure.map(|failure| PaymentFailure { code: failure.code }),
            next_action: payment.redirect_url.map(|redirect_url| NextAction { redirect_url }),
            payment_method: payment.hotel_method.into(),
            payment_method_name: payment.method,
            invoice_id: payment.invoice.map(Id),
            payer: payment.payer.map(|payer| Payer::shown(payment.reservation, payer)),
            bank_reference: payment.bank_reference,
            stripe_account_id: payment.account,
            receipt_number: payment.receipt_number,
            refunds: payment.refunds.into_iter().map(|refund| Refund::new(id, refund)).collect(),
            refund_receipts: payment.refund_receipts.into_iter().map(RefundReceipt::from).collect(),
            disputes: payment.disputes.into_iter().map(Into::into).collect(),
            test: payment.test,
            attention: payment.attention.into_iter().map(Attention::from).collect(),
            created_at: payment.created_at.into(),
            updated_at: payment.changed_at.into(),
            succeeded_at: payment.succeeded_at.map(Into::into),
            value_date: payment.value_date.map(api_types::date),
            void_reason: payment.void_reason.filter(|reason| !reason.is_empty()),
            timeline: payment.timeline.into_iter().map(|(at, event)| TimelineEntry::new(at, event)).collect(),
        }
    }
}
