//! Payments in requests and responses.

use std::fmt::{self, Display, Formatter};
use std::str::FromStr;

use api_types::{Money, PaymentMethodCode, TimelineEntry};
use contracts::payments::{self, RefundReason};
use contracts::reservations::BeyondCredit;
use poem_openapi::registry::{MetaSchema, MetaSchemaRef, Registry};
use poem_openapi::types::{ParseError, ParseFromJSON, ParseResult, ToJSON, Type};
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
#[derive(Debug, Clone, PartialEq, Eq, Object)]
pub struct PaymentFailure {
    /// A stable code: `card_declined`, `insufficient_funds`, `expired_card`, `authentication_expired`, `cancelled`, …
    pub code: String,
}

/// The action that the guest has to take.
#[derive(Debug, Clone, PartialEq, Eq, Object)]
pub struct NextAction {
    /// The page of the guest's bank (3-D Secure). It leads back to the payment's `return_url`.
    pub redirect_url: String,
}

/// A refund.
#[derive(Debug, Clone, PartialEq, Eq, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct Refund {
    /// `ref_…`
    pub id: String,
    /// The payment.
    pub payment_id: String,
    /// The amount.
    pub amount: Money,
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
    /// The `method` with which it was settled.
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

/// How a guest was paid in another way.
#[derive(Debug, Clone, Object)]
pub struct RefundSettle {
    /// For example `Bank transfer of 24 November`.
    #[oai(validator(min_length = 1, max_length = 200))]
    pub note: String,
    /// The way in which the money went out, for the books: not `card`. By default that of a payment at the hotel, or else
    /// `bank_transfer`.
    pub method: Option<PaymentMethodCode>,
}

/// A refund receipt. It confirms a refund and states no tax, unlike the credit note that cancels an invoice.
#[derive(Debug, Clone, PartialEq, Eq, Object)]
pub struct CreditNote {
    /// `CN-000123`, consecutive for each hotel. After a restore or recovery a new series begins: `CN-20270601093000-000001`.
    pub number: String,
    /// The refund that it documents.
    pub refund_id: String,
    /// The amount of the refund.
    pub amount: Money,
    /// When it was issued.
    pub issued_at: edge::Instant,
    /// The refund receipt that this one reverses, because the bank returned the money of the refund.
    #[oai(skip_serializing_if_is_none)]
    pub reverses: Option<String>,
}

impl From<payments::CreditNote> for CreditNote {
    fn from(note: payments::CreditNote) -> Self {
        Self {
            number: note.number,
            refund_id: note.refund.to_string(),
            amount: note.amount.into(),
            issued_at: note.issued_at.into(),
            reverses: note.reverses,
        }
    }
}

/// A payment.
#[derive(Debug, Clone, PartialEq, Eq, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct Payment {
    /// `pay_…`
    pub id: String,
    /// The reservation.
    pub reservation_id: String,
    /// The hotel; absent until the amount is known.
    pub hotel_id: Option<String>,
    /// The status.
    pub status: PaymentStatus,
    /// The amount; 0 for a payment that only saves a card. Absent until it is known.
    pub amount: Option<Money>,
    /// The refunded amount; absent if nothing was refunded.
    pub refunded: Option<Money>,
    /// Why it failed.
    pub failure: Option<PaymentFailure>,
    /// The action that the guest has to take, while `requires_action`.
    pub next_action: Option<NextAction>,
    /// How it is paid: `card`, `cash`, `card_terminal`, `bank_transfer`, `moved_credit`, or the id of one of the hotel's
    /// `payment_methods`.
    pub method: PaymentMethodCode,
    /// The method for display, in English: `Visa •••• 4242`, `Cash`. Absent until the card is known, and after an erasure.
    pub method_name: Option<String>,
    /// The invoice that it was recorded for.
    pub invoice_id: Option<String>,
    /// The payer that it was made for, if it names one.
    pub payer: Option<api_types::Payer>,
    /// The id by which the bank's dashboard and payout reports list it, `pi_…`. Absent for payments at the hotel.
    pub bank_reference: Option<String>,
    /// The hotel's own Stripe account that has it, `acct_…`. Absent for the server's account, and for payments at the hotel.
    pub stripe_account_id: Option<String>,
    /// `R-000123`, consecutive for each hotel; present once succeeded, unless the booking was lost. After a restore or recovery a
    /// new series begins: `R-20270601093000-000001`.
    pub receipt_number: Option<String>,
    /// In the order of their creation.
    pub refunds: Vec<Refund>,
    /// The chargebacks and inquiries of the cardholder, the oldest first.
    pub disputes: Vec<super::Dispute>,
    /// The receipts of the refunds, in the order of their numbers.
    pub credit_notes: Vec<CreditNote>,
    /// Whether no real money moves; absent until the bank has an intent.
    pub test: Option<bool>,
    /// When it was created.
    pub created_at: edge::Instant,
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

/// A payment to start.
#[derive(Debug, Clone, Object)]
pub struct PaymentCreate {
    /// The reservation.
    #[oai(validator(min_length = 1, max_length = 64))]
    pub reservation_id: String,
    /// The bank's id of a card, `pm_…`. Card numbers are sent to the bank only. For staff also `cash`, `card_terminal` and
    /// `bank_transfer`: the guest paid the hotel directly. With `pm_saved`, a guest who is present pays a pending change with the
    /// reservation's saved card.
    pub payment_method: PaymentMethod,
    /// Where the guest returns to after 3-D Secure.
    #[oai(validator(min_length = 8, max_length = 2048, pattern = "^https?://[!-~]+$"))]
    pub return_url: Option<String>,
    /// A part of the balance of a confirmed reservation. By default all that is due; taxes that are paid at the hotel are part of
    /// that only for the methods of staff. By card, a hold and a change that waits for its payment are paid in full. Staff can enter
    /// any amount above 0.
    pub amount: Option<PartAmount>,
    /// For the methods of staff: the invoice that it settles. `amount` is then by default the amount due on that document. Without it,
    /// a payment settles the invoices without days to pay and then the rest of the guest's part, unless it is a bank transfer of exactly
    /// an invoice's open amount.
    #[oai(validator(max_length = 40))]
    pub invoice_id: Option<String>,
    /// The booker or a guest, for whose lines alone it is. `amount` is then by default that payer's balance. Without it and without
    /// `invoice_id`, it is the booker's, and pays for the other guests as far as it exceeds the booker's balance.
    pub payer: Option<api_types::Payer>,
    /// For the methods of staff: the day on which the money arrived, today at the latest. The journal has it on the open day all the same.
    pub value_date: Option<edge::Date>,
}

/// The bank's id of a card, or a method of the hotel. A type of its own, because poem-openapi compiles the expression of `pattern` for
/// each request; the edge has validated the body against the schema before.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PaymentMethod(pub String);

impl FromStr for PaymentMethod {
    type Err = std::convert::Infallible;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        Ok(Self(text.to_owned()))
    }
}

impl Display for PaymentMethod {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

edge::__string_type!(
    PaymentMethod,
    "string",
    MetaSchema {
        min_length: Some(2),
        max_length: Some(255),
        pattern: Some("^(pm_[A-Za-z0-9_]+|[a-z][a-z0-9_]{1,19})$".to_owned()),
        ..MetaSchema::new("string")
    }
);

/// A refund to create.
#[derive(Debug, Clone, Object)]
pub struct RefundCreate {
    /// The amount; by default all that is left.
    pub amount: Option<PartAmount>,
    /// The reason, which the guest reads.
    #[oai(validator(max_length = 200))]
    pub reason: Option<String>,
    /// The meaning of the part that exceeds the payer's credit. It is required if there is such a part, unless there are `lines`.
    pub beyond_credit: Option<api_types::Schema<BeyondCredit>>,
    /// How staff pays out a payment that the hotel has taken itself or has imported: not `card`. By default the payment's own method.
    pub payment_method: Option<PaymentMethodCode>,
    /// The numbers of the folio's charges that the discount lowers. It then takes back exactly their taxes, and `amount` is by default all
    /// that is left of them. Without them, it lowers the payer's nights first.
    #[oai(validator(min_items = 1, max_items = 4000))]
    pub lines: Option<Vec<u32>>,
}

/// A number of minor units of the payment's currency, or money.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PartAmount {
    /// Minor units.
    pub amount: i64,
    /// ISO 4217, where it was said.
    pub currency: Option<String>,
}

impl Type for PartAmount {
    const IS_REQUIRED: bool = true;
    edge::own_raw_value!();

    fn name() -> std::borrow::Cow<'static, str> {
        "PartAmount".into()
    }

    fn schema_ref() -> MetaSchemaRef {
        MetaSchemaRef::Inline(Box::new(MetaSchema {
            description: Some("Minor units of the payment's currency, or money in that currency."),
            any_of: vec![i64::schema_ref(), Money::schema_ref()],
            ..MetaSchema::ANY
        }))
    }

    fn register(registry: &mut Registry) {
        Money::register(registry);
    }
}

impl ParseFromJSON for PartAmount {
    fn parse_from_json(value: Option<serde_json::Value>) -> ParseResult<Self> {
        if let Some(amount) = value.as_ref().and_then(serde_json::Value::as_i64) {
            return Ok(Self { amount, currency: None });
        }
        let money = Money::parse_from_json(value).map_err(ParseError::propagate)?;
        Ok(Self { amount: money.amount, currency: Some(money.currency) })
    }
}

impl ToJSON for PartAmount {
    fn to_json(&self) -> Option<serde_json::Value> {
        Some(match &self.currency {
            None => self.amount.into(),
            Some(currency) => serde_json::json!({"amount": self.amount, "currency": currency}),
        })
    }
}

impl Refund {
    /// A refund of `payment`.
    pub fn new(payment: domain::PaymentId, refund: payments::Refund) -> Self {
        Self {
            id: refund.id.to_string(),
            payment_id: payment.to_string(),
            amount: refund.amount.into(),
            status: refund.status.into(),
            reason: match refund.reason {
                RefundReason::Cancelled => "cancelled".to_owned(),
                RefundReason::TooLate => "too_late".to_owned(),
                RefundReason::BankMismatch => "bank_mismatch".to_owned(),
                RefundReason::BookingLost => "booking_lost".to_owned(),
                RefundReason::Changed => "changed".to_owned(),
                RefundReason::AtBank => "at_bank".to_owned(),
                RefundReason::Requested(text) => text,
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
            id: id.to_string(),
            reservation_id: payment.reservation.to_string(),
            hotel_id: payment.hotel.map(|hotel| hotel.to_string()),
            status: payment.status.into(),
            amount: payment.amount.map(Into::into),
            refunded: refunded.map(|paid| Money::new(payment.refunded, paid.currency)),
            failure: payment.failure.map(|failure| PaymentFailure { code: failure.code }),
            next_action: payment.redirect_url.map(|redirect_url| NextAction { redirect_url }),
            method: payment.hotel_method.into(),
            method_name: payment.method,
            invoice_id: payment.invoice.map(|invoice| invoice.to_string()),
            payer: payment.payer.map(Into::into),
            bank_reference: payment.bank_reference,
            stripe_account_id: payment.account,
            receipt_number: payment.receipt_number,
            refunds: payment.refunds.into_iter().map(|refund| Refund::new(id, refund)).collect(),
            credit_notes: payment.credit_notes.into_iter().map(CreditNote::from).collect(),
            disputes: payment.disputes.into_iter().map(Into::into).collect(),
            test: payment.test,
            attention: payment.attention.into_iter().map(Attention::from).collect(),
            created_at: payment.created_at.into(),
            succeeded_at: payment.succeeded_at.map(Into::into),
            value_date: payment.value_date.map(api_types::date),
            void_reason: payment.void_reason.filter(|reason| !reason.is_empty()),
            timeline: payment.timeline.into_iter().map(|(at, event)| TimelineEntry::new(at, event)).collect(),
        }
    }
}
