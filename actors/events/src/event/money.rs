//! Folios, invoices, payments, companies and the books in the JSON of events.

use api_types::{Balance, Money, Payer, PaymentMethodCode, Schema, date};
use contracts::events::{
    CompanyPaymentChange, FolioChange, InvoiceChange, PaymentChange, PostedLine, RefundChange,
};
use contracts::payments::{PaymentStatus, RefundStatus};
use domain::StayId;
use edge::{Date, Instant};
use poem_openapi::Object;

use super::{Head, derived, text};

/// The folio of a reservation, with its new lines.
#[derive(Object)]
pub(super) struct EventFolio {
    #[oai(flatten)]
    head: Head,
    /// The hotel.
    hotel_id: String,
    /// The reservation.
    reservation_id: String,
    /// The sum of all lines that no company pays.
    balance: Balance,
    /// The new lines, in the currency of `balance`.
    lines: Vec<EventFolioLine>,
}

/// A line of a folio, without its description.
#[derive(Object)]
#[oai(skip_serializing_if_is_none)]
struct EventFolioLine {
    /// Counts the lines of the folio, from 1.
    line_number: u32,
    /// As on the folio, such as `room_night` or `payment`.
    kind: String,
    /// The night that it is for, or else the hotel's business date when it was posted.
    date: Date,
    /// In minor units, with all taxes. Charges and refunds are positive; payments and discounts are negative.
    amount: i64,
    /// `amount` without its taxes.
    net_amount: i64,
    /// The payment, of a payment or a refund.
    payment_id: Option<String>,
    /// The line that this one reverses.
    reverses_line_number: Option<u32>,
    /// The stay that it is for; absent if it is for the whole booking.
    stay_id: Option<String>,
    /// Who pays the charge, or for whom the payment or refund is.
    payer: Schema<Payer>,
    /// Of the reversal and the copy by which a charge has moved to another payer: the charge's first line.
    moved_from_line_number: Option<u32>,
}

/// An invoice or a credit note, without its buyer and its lines.
#[derive(Object)]
#[oai(skip_serializing_if_is_none)]
pub(super) struct EventInvoice {
    #[oai(flatten)]
    head: Head,
    /// The hotel.
    hotel_id: String,
    /// The reservation, unless it is for a company's account.
    reservation_id: Option<String>,
    /// The company whose account it is for.
    company_id: Option<String>,
    /// Its number.
    number: String,
    /// An invoice, or the credit note that cancels one.
    kind: String,
    /// Its date.
    issued_on: Date,
    /// The date by which it is to be paid.
    due_on: Date,
    /// The total.
    total: Money,
    /// The part that was paid when it was issued.
    paid: Money,
    /// The part that is still to be paid.
    open: Money,
    /// The numbers of its charges on the folio.
    folio_line_numbers: Vec<u32>,
    /// Of a credit note: the invoice that it cancels.
    cancels_id: Option<String>,
    /// Of an invoice: the credit note that has cancelled it.
    credit_note_id: Option<String>,
    /// When it was last changed.
    updated_at: Instant,
}

/// A payment.
#[derive(Object)]
#[oai(skip_serializing_if_is_none)]
pub(super) struct EventPayment {
    #[oai(flatten)]
    head: Head,
    /// The version, as in its `ETag`.
    version: u64,
    /// The status.
    status: String,
    /// The hotel; absent until the amount is known.
    hotel_id: Option<String>,
    /// The reservation.
    reservation_id: String,
    /// In minor units; absent until it is known.
    amount: Option<i64>,
    /// The currency of `amount`.
    currency: Option<String>,
    /// The refunded amount; absent if nothing was refunded.
    refunded: Option<Money>,
    /// Why it failed: the `code` of its `failure`.
    failure_code: Option<String>,
    /// How it is made.
    payment_method: PaymentMethodCode,
    /// The invoice that it was recorded for.
    invoice_id: Option<String>,
    /// The bank's id of a payment by card.
    bank_reference: Option<String>,
    /// When it was created.
    created_at: Instant,
}

/// A refund.
#[derive(Object)]
#[oai(skip_serializing_if_is_none)]
pub(super) struct EventRefund {
    #[oai(flatten)]
    head: Head,
    /// The status.
    status: String,
    /// The hotel.
    hotel_id: Option<String>,
    /// The reservation.
    reservation_id: String,
    /// The payment.
    payment_id: String,
    /// In minor units.
    amount: i64,
    /// The currency of `amount`.
    currency: String,
    /// When it was created.
    created_at: Instant,
}

/// A company, without its details.
#[derive(Object)]
pub(super) struct EventCompany {
    #[oai(flatten)]
    pub head: Head,
    /// The version, as in its `ETag`.
    pub version: u32,
    /// The hotel.
    pub hotel_id: String,
    /// Whether it can get new reservations.
    pub active: bool,
}

/// A company's payment, refund or write-off, or the reversal of one.
#[derive(Object)]
#[oai(skip_serializing_if_is_none)]
pub(super) struct EventCompanyPayment {
    #[oai(flatten)]
    head: Head,
    /// The hotel.
    hotel_id: String,
    /// The company.
    company_id: String,
    /// Its number in the company's account.
    entry_number: u32,
    /// The kind of entry.
    kind: String,
    /// How it was paid; absent if no money has moved.
    payment_method: Option<PaymentMethodCode>,
    /// In minor units, and positive.
    amount: i64,
    /// The currency of `amount`.
    currency: String,
    /// The part that settles no invoice.
    credit: Money,
    /// The invoices that it settles.
    invoice_ids: Vec<String>,
    /// When it was last changed.
    updated_at: Instant,
}

/// A sale without a booking.
#[derive(Object)]
pub(super) struct EventSale {
    #[oai(flatten)]
    pub head: Head,
    /// The hotel.
    pub hotel_id: String,
    /// Its number.
    pub sale_number: u32,
    /// The business date of the sale, or of its reversal.
    pub date: Date,
    /// The amount paid, in minor units.
    pub amount: i64,
    /// The currency of `amount`.
    pub currency: String,
    /// How it was paid.
    pub payment_method: PaymentMethodCode,
}

/// A closed day of the books.
#[derive(Object)]
pub(super) struct EventBusinessDay {
    #[oai(flatten)]
    pub head: Head,
    /// The hotel.
    pub hotel_id: String,
    /// Its date.
    pub date: Date,
    /// The number of its entries in the journal.
    pub entry_count: u32,
    /// SHA-256 of its entries, its statistics and the hash of the day before, in hexadecimal.
    pub hash: String,
}

impl From<&FolioChange> for EventFolio {
    fn from(folio: &FolioChange) -> Self {
        let line = |line: &PostedLine| EventFolioLine {
            line_number: line.number,
            kind: line.kind.into_str().to_owned(),
            date: date(line.date),
            amount: line.amount,
            net_amount: line.amount - line.tax,
            payment_id: text(line.payment),
            reverses_line_number: line.reverses,
            stay_id: text(line.stay.map(|stay| StayId::new(folio.reservation, stay))),
            payer: Payer::shown(folio.reservation, line.payer),
            moved_from_line_number: line.moved_from,
        };
        Self {
            head: Head::new("folio", derived("fol", folio.reservation), folio.is_test),
            hotel_id: folio.hotel.to_string(),
            reservation_id: folio.reservation.to_string(),
            balance: Balance::new(folio.balance.amount, folio.balance.currency),
            lines: folio.lines.iter().map(line).collect(),
        }
    }
}

impl From<&InvoiceChange> for EventInvoice {
    fn from(invoice: &InvoiceChange) -> Self {
        let money = |amount| Money::new(amount, invoice.currency);
        Self {
            head: Head::new("invoice", invoice.id, invoice.is_test),
            hotel_id: invoice.hotel.to_string(),
            reservation_id: text(invoice.subject.reservation()),
            company_id: text(invoice.subject.company()),
            number: invoice.number.clone(),
            kind: if invoice.cancels.is_some() { "credit_note" } else { "invoice" }.to_owned(),
            issued_on: date(invoice.issued_on),
            due_on: date(invoice.due_on),
            total: money(invoice.total),
            paid: money(invoice.paid),
            open: money(invoice.open),
            folio_line_numbers: invoice.folio_lines.clone(),
            cancels_id: text(invoice.cancels),
            credit_note_id: text(invoice.credit_note),
            updated_at: invoice.updated_at.into(),
        }
    }
}

impl EventPayment {
    pub fn new(payment: &PaymentChange, test: bool) -> Self {
        let status = match payment.status {
            PaymentStatus::Processing => "processing",
            PaymentStatus::RequiresAction => "requires_action",
            PaymentStatus::Succeeded => "succeeded",
            PaymentStatus::Failed => "failed",
            PaymentStatus::PartiallyRefunded => "partially_refunded",
            PaymentStatus::Refunded => "refunded",
            PaymentStatus::Voided => "voided",
        };
        let refunded = payment.amount.filter(|_| payment.refunded > 0);
        Self {
            head: Head::new("payment", payment.id, test),
            version: payment.version,
            status: status.to_owned(),
            hotel_id: text(payment.hotel),
            reservation_id: payment.reservation.to_string(),
            amount: payment.amount.map(|money| money.amount),
            currency: text(payment.amount.map(|money| money.currency)),
            refunded: refunded.map(|money| Money::new(payment.refunded, money.currency)),
            failure_code: payment.failure.clone(),
            payment_method: payment.hotel_method.into(),
            invoice_id: text(payment.invoice),
            bank_reference: payment.bank_reference.clone(),
            created_at: payment.created_at.into(),
        }
    }
}

impl EventRefund {
    pub fn new(refund: &RefundChange, test: bool) -> Self {
        let status = match refund.status {
            RefundStatus::Pending => "pending",
            RefundStatus::Succeeded => "succeeded",
            RefundStatus::Failed => "failed",
        };
        Self {
            head: Head::new("refund", refund.id, test),
            status: status.to_owned(),
            hotel_id: text(refund.hotel),
            reservation_id: refund.reservation.to_string(),
            payment_id: refund.payment.to_string(),
            amount: refund.amount.amount,
            currency: refund.amount.currency.to_string(),
            created_at: refund.created_at.into(),
        }
    }
}

impl From<&CompanyPaymentChange> for EventCompanyPayment {
    fn from(payment: &CompanyPaymentChange) -> Self {
        let id = format!("{}_{}", derived("cpy", payment.company), payment.entry);
        Self {
            head: Head::new("company_payment", id, payment.is_test),
            hotel_id: payment.hotel.to_string(),
            company_id: payment.company.to_string(),
            entry_number: payment.entry,
            kind: payment.kind.into_str().to_owned(),
            payment_method: payment.method.map(|method| Some(method).into()),
            amount: payment.amount,
            currency: payment.currency.to_string(),
            credit: Money::new(payment.credit, payment.currency),
            invoice_ids: payment.invoices.iter().map(ToString::to_string).collect(),
            updated_at: payment.updated_at.into(),
        }
    }
}
