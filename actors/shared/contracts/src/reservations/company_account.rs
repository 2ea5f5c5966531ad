//! A company's account: its invoices, the payments that settle them, and its commission. Amounts are in minor
//! units.

use std::collections::BTreeSet;

use domain::{CompanyId, Currency, Date, HotelId, Percent, ReservationId};
use protocol::{Personal, Request, Timestamp};
use serde::{Deserialize, Serialize};

use super::{BookingItem, FolioLine, InvoiceReference, InvoiceStatus, Nights, WriteOffKind};
use crate::payments::{BankMode, HotelMethod};

/// The maximum number of reservations on one invoice.
pub const INVOICED_BOOKINGS_MAX: usize = 1_000;
/// The maximum number of lines on a company's invoice. It covers fewer reservations if necessary to stay
/// within this.
pub const COMPANY_INVOICE_LINES_MAX: usize = 6_000;
/// The maximum number of invoices that one request settles, and of payments whose credit a new invoice or a
/// refund uses.
pub const ALLOCATIONS_MAX: usize = 200;
/// The maximum number of entries in a statement, and of reservations in a commission report.
pub const STATEMENT_ROWS_MAX: usize = 5_000;
/// The longest reference of a payment, in characters.
pub const PAYMENT_REFERENCE_CHARS_MAX: usize = 100;

/// An entry of an account. Entries are only appended: a correction is an entry that cancels another.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AccountEntry {
    pub company: CompanyId,
    /// From 1.
    pub number: u32,
    /// The local posting date. It is never earlier than the previous entry's.
    pub date: Date,
    pub item: AccountItem,
    /// Positive if it raises the company's debt.
    pub amount: i64,
    pub currency: Currency,
    /// For an invoice or a refund, the payments and write-offs allocated to it. For a payment or a write-off, the
    /// entries that it settles. Empty for a cancelled entry.
    pub allocations: Vec<Allocation>,
    /// The number of the entry that this one cancels.
    pub cancels: Option<u32>,
    pub cancelled_by: Option<u32>,
    /// The user or client that posted it.
    pub by: String,
    pub updated_at: Timestamp,
    /// The test bank in use when it was posted, if any. The entry stops counting once that bank is replaced.
    pub test_bank: Option<BankMode>,
    /// Why staff has posted a write-off or a reversal.
    pub reason: Option<String>,
}

/// The subject of an entry. Stored: variants are only appended.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum AccountItem {
    /// An invoice or a credit note, with the fields of its [content](super::InvoiceContent) that lists and events need.
    Document {
        document: InvoiceReference,
        sequence: u64,
        due_on: Date,
        paid: i64,
        /// For an invoice, its credit note. For a credit note, its invoice.
        counterpart: Option<InvoiceReference>,
    },
    /// A payment, a refund of credit, or the reversal of either. The sign of the amount tells them apart.
    Payment { method: HotelMethod, reference: Option<String>, value_date: Option<Date> },
    /// A write-off, which is allocated in full to one other entry, or its reversal.
    WriteOff {
        kind: WriteOffKind,
        /// The amount without its sign, divided among the VAT rates of the invoice.
        parts: Vec<(Option<Percent>, i64)>,
    },
    /// The net amounts of [some bookings](super::SettleBookings), or the reversal of such an entry. The journal has them already.
    Settlement { bookings: Vec<BookingItem> },
}

// Omits the transfer reference, which can contain a person's name.
impl std::fmt::Debug for AccountItem {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Document { document, .. } => f.write_str(&document.number),
            Self::Payment { method, .. } => f.write_str(method.as_str()),
            Self::WriteOff { kind, .. } => f.write_str(kind.as_str()),
            Self::Settlement { .. } => f.write_str("settlement"),
        }
    }
}

/// The part of a payment or a write-off that settles another entry.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Allocation {
    /// The number of the other entry.
    pub entry: u32,
    /// `None` if neither entry is an invoice.
    pub invoice: Option<InvoiceReference>,
    /// Positive.
    pub amount: i64,
}

/// The kind of an entry. Stored in events: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, strum::IntoStaticStr)]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum EntryKind {
    Invoice,
    CreditNote,
    Payment,
    Reversal,
    Refund,
    RefundReversal,
    WriteOff,
    WriteOffReversal,
    Settlement,
    SettlementReversal,
}

impl AccountEntry {
    pub const fn kind(&self) -> EntryKind {
        match (&self.item, self.cancels) {
            (AccountItem::Document { .. }, None) => EntryKind::Invoice,
            (AccountItem::Document { .. }, Some(_)) => EntryKind::CreditNote,
            (AccountItem::Payment { .. }, None) if self.amount > 0 => EntryKind::Refund,
            (AccountItem::Payment { .. }, None) => EntryKind::Payment,
            (AccountItem::Payment { .. }, Some(_)) if self.amount < 0 => EntryKind::RefundReversal,
            (AccountItem::Payment { .. }, Some(_)) => EntryKind::Reversal,
            (AccountItem::WriteOff { .. }, None) => EntryKind::WriteOff,
            (AccountItem::WriteOff { .. }, Some(_)) => EntryKind::WriteOffReversal,
            (AccountItem::Settlement { .. }, None) => EntryKind::Settlement,
            (AccountItem::Settlement { .. }, Some(_)) => EntryKind::SettlementReversal,
        }
    }

    /// The outstanding amount: positive for an unpaid invoice, and negative for a payment's unallocated
    /// credit. A refund is outstanding only if the payment that covered it was reversed.
    pub fn open(&self) -> i64 {
        if self.cancels.or(self.cancelled_by).is_some() {
            return 0;
        }
        self.amount - self.amount.signum() * self.allocations.iter().map(|one| one.amount).sum::<i64>()
    }

    /// The invoice or the credit note.
    pub const fn document(&self) -> Option<&InvoiceReference> {
        if let AccountItem::Document { document, .. } = &self.item { Some(document) } else { None }
    }

    /// The credit note that has cancelled an invoice.
    pub fn credit_note(&self) -> Option<&InvoiceReference> {
        match (&self.item, self.cancels) {
            (AccountItem::Document { counterpart, .. }, None) => counterpart.as_ref(),
            _ => None,
        }
    }

    /// The due date of an invoice.
    pub const fn due_on(&self) -> Option<Date> {
        match (&self.item, self.cancels) {
            (AccountItem::Document { due_on, .. }, None) => Some(*due_on),
            _ => None,
        }
    }
}

/// A reservation's record of a company invoice that includes its charges.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct CompanyInvoiced {
    pub company: CompanyId,
    pub invoice: InvoiceReference,
    /// The numbers of its lines on the folio, ascending.
    pub lines: Vec<u32>,
    pub credit_note: Option<InvoiceReference>,
    /// Whether its recipient and the names of all its guests have been erased.
    pub is_anonymised: bool,
    /// When it was issued or cancelled.
    pub updated_at: Timestamp,
}

impl super::Reservation {
    /// The invoices of companies that no credit note has cancelled.
    pub fn valid_company_invoices(&self) -> impl Iterator<Item = &CompanyInvoiced> {
        self.billing.company_invoices.iter().filter(|invoiced| invoiced.credit_note.is_none())
    }

    /// The companies' charges that are not on a valid invoice, each with its company and line number. A
    /// charge that was reversed before being invoiced is omitted, along with its reversal.
    pub fn lines_on_account(&self) -> Vec<(CompanyId, u32, &FolioLine)> {
        let mut lines: Vec<_> = (1..)
            .zip(&self.folio.lines)
            .filter_map(|(number, line)| Some((line.payer.company()?, number, line)))
            .filter(|(_, number, line)| {
                line.item.is_charge() && line.amount != 0 && self.invoice_of_line(*number).is_none()
            })
            .collect();
        let pairs = lines.iter().filter_map(|(_, number, line)| Some([*number, line.reverses?]));
        let void: BTreeSet<u32> =
            pairs.filter(|[_, reversed]| self.invoice_of_line(*reversed).is_none()).flatten().collect();
        lines.retain(|(_, number, _)| !void.contains(number));
        lines
    }
}

/// Issues one invoice for a company's uninvoiced charges, and applies the company's credit to it. If there
/// are more than [`INVOICED_BOOKINGS_MAX`] reservations, it covers the earliest: see
/// [`InvoiceContent::has_more`](super::InvoiceContent::has_more).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = InvoiceStatus, at = self.hotel, access = crate::any_of!(BILLING_WRITE), preview)]
pub struct InvoiceCompany {
    pub hotel: HotelId,
    pub company: CompanyId,
    /// Includes charges up to this date. A night is dated by the day on which it begins.
    pub until: Date,
    /// Only the charges of this reservation.
    pub reservation: Option<ReservationId>,
    pub is_test: bool,
    /// [`IssueInvoice::letterhead`](super::IssueInvoice::letterhead).
    pub letterhead: String,
}

/// Records a payment from a company. An excess first reverses [write-offs](super::WriteOffCompanyItem), and the rest remains as credit.
///
/// A negative amount records a refund of credit, which also needs `refunds:write` and a recent sign-in.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = AccountEntry, at = self.hotel, access = crate::any_of!(BILLING_WRITE))]
pub struct RecordCompanyPayment {
    pub hotel: HotelId,
    pub company: CompanyId,
    /// In the hotel's currency, and not 0.
    pub amount: i64,
    pub method: HotelMethod,
    /// The payment reference of the transfer.
    pub reference: Option<String>,
    /// The day on which the money moved, today at the latest. It is journalled on the open day all the same.
    pub value_date: Option<Date>,
    /// The open or written-off invoices to settle, in order; at most [`ALLOCATIONS_MAX`], and none for a refund.
    /// If empty, the oldest are settled first.
    pub invoices: Vec<domain::InvoiceId>,
    /// Refuses a payment that would leave credit, so that staff can check the amount.
    pub refuses_excess: bool,
}

/// Reverses a payment, a refund, a write-off or a settlement that was recorded by mistake, and reopens the items that it settled.
/// No money moves. Repeating it returns the same reversal. For a payment or a refund it needs a recent sign-in.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = AccountEntry, at = self.hotel, access = crate::any_of!(REFUNDS_WRITE))]
pub struct ReverseCompanyPayment {
    pub hotel: HotelId,
    pub company: CompanyId,
    /// The number of its entry.
    pub entry: u32,
    /// One line of at most [`REASON_CHARS_MAX`](super::REASON_CHARS_MAX) characters.
    pub reason: String,
}

/// Allocates a payment's credit to open invoices, and returns the payment's entry.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = AccountEntry, at = self.hotel, access = crate::any_of!(BILLING_WRITE))]
pub struct AllocateCompanyPayment {
    pub hotel: HotelId,
    pub company: CompanyId,
    /// The number of its entry.
    pub entry: u32,
    /// See [`RecordCompanyPayment::invoices`].
    pub invoices: Vec<domain::InvoiceId>,
}

/// Reads one entry of an account.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = AccountEntry, at = self.hotel, access = crate::any_of!(INVOICES_READ))]
pub struct GetAccountEntry {
    pub hotel: HotelId,
    pub company: CompanyId,
    pub entry: u32,
}

/// Reads the present state of a company's account.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Account, at = self.hotel, access = crate::any_of!(INVOICES_READ), heavy)]
pub struct GetAccount {
    pub hotel: HotelId,
    pub company: CompanyId,
}

/// The reply to [`GetAccount`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Account {
    /// The local date.
    pub today: Date,
    pub currency: Currency,
    /// The aged balance of all open items.
    pub ages: Ages,
    /// Unpaid invoices and payments with unallocated credit, oldest first; at most [`STATEMENT_ROWS_MAX`].
    pub open_items: Vec<AccountEntry>,
    /// The reservations with uninvoiced charges, ordered by their first such charge; at most
    /// [`INVOICED_BOOKINGS_MAX`].
    pub uninvoiced: Vec<Uninvoiced>,
    /// The sum of all uninvoiced charges, including future nights.
    pub uninvoiced_total: i64,
    /// The open items of bookings, each with the booking's last day, the earliest first; at most [`INVOICED_BOOKINGS_MAX`].
    pub unsettled: Vec<(Date, BookingItem)>,
    /// The net amount of all of them, including future stays.
    pub unsettled_total: i64,
}

/// A reservation's charges that have not been invoiced to the company.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Uninvoiced {
    pub reservation: ReservationId,
    /// The dates of the first and the last charge.
    pub dates: (Date, Date),
    pub amount: i64,
}

/// An aged balance: open invoice amounts by days overdue, and unallocated credit.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ages {
    /// Not overdue; overdue by 1 to 30 days; 31 to 60; 61 to 90; and more than 90.
    pub open: [i64; 5],
    /// Unallocated payments, as a positive amount.
    pub credit: i64,
}

impl Ages {
    /// The company's debt; negative if it has paid more than it was invoiced.
    pub fn balance(&self) -> i64 {
        self.open.iter().sum::<i64>() - self.credit
    }
}

/// Reads the aged receivables of all of a hotel's companies.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Receivables, at = self.hotel, access = crate::any_of!(INVOICES_READ), heavy)]
pub struct GetReceivables {
    pub hotel: HotelId,
}

/// The reply to [`GetReceivables`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Receivables {
    /// The local date.
    pub today: Date,
    pub currency: Currency,
    pub total: Ages,
    /// The companies with open items, highest balance first.
    pub companies: Vec<(super::Company, Ages)>,
}

/// Reads a company's statement.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Statement, at = self.hotel, access = crate::any_of!(INVOICES_READ), heavy)]
pub struct GetStatement {
    pub hotel: HotelId,
    pub company: CompanyId,
    /// Refused if it has more than [`STATEMENT_ROWS_MAX`] entries.
    pub period: Nights,
}

/// The reply to [`GetStatement`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Statement {
    pub currency: Currency,
    /// The company's debt before the period.
    pub opening_balance: i64,
    /// In posting order.
    pub entries: Vec<AccountEntry>,
}

impl Statement {
    /// The company's debt at the end of the period.
    pub fn closing_balance(&self) -> i64 {
        self.opening_balance + self.entries.iter().map(|entry| entry.amount).sum::<i64>()
    }
}

/// Reads the room nights that a company's guests stayed in a period, and the commission on them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Commission, at = self.hotel, access = crate::any_of!(INVOICES_READ), heavy)]
pub struct GetCommission {
    pub hotel: HotelId,
    pub company: CompanyId,
    /// Refused if it has more than [`STATEMENT_ROWS_MAX`] reservations.
    pub period: Nights,
}

/// The reply to [`GetCommission`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Commission {
    pub currency: Currency,
    /// By check-out.
    pub bookings: Vec<BookingCommission>,
}

/// The commission on one reservation. It counts the period's past nights in rooms that were checked in.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct BookingCommission {
    pub reservation: ReservationId,
    /// The days of arrival and departure.
    pub stay: (Date, Date),
    pub room_nights: u32,
    /// Without meals and taxes, and after the discounts on these nights.
    pub room_revenue: i64,
    pub percent: Percent,
    /// Rounded so that the amounts for all periods add up to the reservation's commission in the journal.
    pub amount: i64,
}

impl Commission {
    /// Sums one figure over all reservations.
    pub fn sum(&self, of: fn(&BookingCommission) -> i64) -> i64 {
        self.bookings.iter().map(of).sum()
    }
}
