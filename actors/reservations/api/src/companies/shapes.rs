//! The account of a company in responses.

use api_types::{Balance, Id, Money, PaymentMethodCode, Schema, date};
use contracts::reservations::{
    Account, AccountEntry, AccountItem, Ages, Allocation, BookingCommission, BookingItem, Commission,
    Company, EntryKind, Nights, Receivables, Statement, Uninvoiced, WriteOffKind,
};
use domain::{CompanyId, Currency, InvoiceId, ReservationId};
use poem_openapi::{Enum, Object};

/// The kind of an entry. A `refund` pays out credit. A `credit_note` cancels an invoice, a `reversal` a payment, a `refund_reversal`
/// a refund, a `write_off_reversal` a write-off, and a `settlement_reversal` a settlement.
#[derive(Debug, Clone, Copy, Enum)]
#[oai(rename_all = "snake_case", remote = "EntryKind")]
enum CompanyEntryKind {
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

/// An entry of a company's account.
#[derive(Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub(super) struct CompanyEntry {
    /// Counts the entries of the account, from 1.
    entry_number: u32,
    /// The kind of the entry.
    kind: CompanyEntryKind,
    /// The local date of its posting.
    date: edge::Date,
    /// In minor units; positive if it raises the company's debt.
    amount: i64,
    /// The currency code (ISO 4217), such as `EUR`.
    currency: String,
    /// The part that is not settled: positive for an invoice, and negative for the credit of a payment.
    open: Balance,
    /// The invoice or the credit note.
    invoice_id: Option<Id<InvoiceId>>,
    /// The number of that document.
    invoice_number: Option<String>,
    /// The date by which an invoice is to be paid.
    due_on: Option<edge::Date>,
    /// How a payment was made.
    payment_method: Option<PaymentMethodCode>,
    /// The text of a transfer.
    reference: Option<String>,
    /// The day on which the money moved, if one was entered.
    value_date: Option<edge::Date>,
    /// The expense of a write-off.
    write_off_kind: Option<Schema<WriteOffKind>>,
    /// The reservations of a settlement.
    reservations: Option<Vec<CompanyReservationItem>>,
    /// Why it was written off or reversed.
    reason: Option<String>,
    /// The entries that it settles, or that settle it.
    allocations: Vec<CompanyAllocation>,
    /// The entry that this one cancels.
    cancels_entry_number: Option<u32>,
    /// The entry that has cancelled this one.
    cancelled_by_entry_number: Option<u32>,
    /// The user or client that posted it.
    by: String,
}

/// The part of a payment or a write-off that settles another entry.
#[derive(Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct CompanyAllocation {
    /// The other entry.
    entry_number: u32,
    /// The invoice; absent if neither entry is one.
    invoice_id: Option<Id<InvoiceId>>,
    /// The part, in minor units of the entry's currency.
    amount: i64,
}

/// The open amounts of invoices by the days since they were due.
#[derive(Object, edge::WriteJson)]
struct OpenAmounts {
    /// Due today or later.
    not_due: Money,
    /// Overdue by 1 to 30 days.
    overdue_up_to_30_days: Money,
    /// Overdue by 31 to 60 days.
    overdue_up_to_60_days: Money,
    /// Overdue by 61 to 90 days.
    overdue_up_to_90_days: Money,
    /// Overdue by more than 90 days.
    overdue_over_90_days: Money,
    /// The payments that settle no invoice.
    credit: Money,
    /// All open amounts, less the credit.
    balance: Balance,
}

/// The present state of a company's account.
#[derive(Object, edge::WriteJson)]
pub(super) struct CompanyAccount {
    /// The local date today.
    date: edge::Date,
    /// Its open items by age.
    ages: OpenAmounts,
    /// The invoices that are not paid and the payments with credit, the oldest first; at most 5,000.
    open_items: Vec<CompanyEntry>,
    /// The reservations with charges that are on no invoice; the earliest 1,000.
    uninvoiced_reservations: Vec<UninvoicedReservation>,
    /// The sum of all charges that are on no invoice, also of nights to come.
    uninvoiced_total: Balance,
    /// The reservations with a collected amount or commission that no settlement has; the 1,000 that end first.
    unsettled_reservations: Vec<CompanyReservationItem>,
    /// The collected amounts less the commission of all such reservations, also of stays to come.
    unsettled_total: Balance,
}

/// The amounts between the hotel and a portal or an agent for one reservation.
#[derive(Object, edge::WriteJson)]
struct CompanyReservationItem {
    /// The reservation.
    reservation_id: Id<ReservationId>,
    /// The amount that the portal collects. It is negative if that has fallen since a settlement.
    collected: Balance,
    /// The commission that the hotel owes.
    commission: Balance,
}

impl CompanyReservationItem {
    fn new(item: &BookingItem, currency: Currency) -> Self {
        Self {
            reservation_id: Id(item.reservation),
            collected: Balance::new(item.collected, currency),
            commission: Balance::new(item.commission, currency),
        }
    }
}

/// The charges of a reservation that are on no invoice.
#[derive(Object, edge::WriteJson)]
struct UninvoicedReservation {
    /// The reservation.
    reservation_id: Id<ReservationId>,
    /// The date of the first charge.
    from: edge::Date,
    /// The date of the last charge.
    to: edge::Date,
    /// Their sum.
    total: Balance,
}

/// The open items of all companies of a hotel.
#[derive(Object, edge::WriteJson)]
pub(super) struct ReceivablesReport {
    /// The local date today.
    date: edge::Date,
    /// The sums of all companies.
    ages: OpenAmounts,
    /// Those with open items, the highest balance first.
    companies: Vec<CompanyReceivables>,
}

/// The open items of one company.
#[derive(Object, edge::WriteJson)]
struct CompanyReceivables {
    /// The company.
    company_id: Id<CompanyId>,
    /// Its name.
    name: String,
    /// Its open items by age.
    ages: OpenAmounts,
}

/// The entries of an account in a period.
#[derive(Object, edge::WriteJson)]
pub(super) struct CompanyStatement {
    /// The first date.
    from: edge::Date,
    /// The last date, included.
    to: edge::Date,
    /// The company's debt before the period.
    opening_balance: Balance,
    /// In the order of their posting.
    account_entries: Vec<CompanyEntry>,
    /// The company's debt at the end of the period.
    closing_balance: Balance,
}

/// The room nights of a period that a company's guests have stayed.
#[derive(Object, edge::WriteJson)]
pub(super) struct CompanyCommission {
    /// The first night.
    from: edge::Date,
    /// The last night, included.
    to: edge::Date,
    /// The number of room nights.
    room_night_count: u32,
    /// Their price without meals and taxes, and after discounts.
    room_revenue: Balance,
    /// The sum of the commission of all reservations.
    commission: Balance,
    /// By check-out.
    reservations: Vec<ReservationCommission>,
}

/// The room nights of one reservation in a period.
#[derive(Object, edge::WriteJson)]
struct ReservationCommission {
    /// The reservation.
    reservation_id: Id<ReservationId>,
    /// The number of room nights.
    room_night_count: u32,
    /// Their price without meals and taxes, and after discounts.
    room_revenue: Balance,
    /// The rate that the reservation has stored.
    commission_percent: f64,
    /// Rounded so that the periods of a reservation add up to its commission in the journal.
    commission: Balance,
}

impl From<AccountEntry> for CompanyEntry {
    fn from(entry: AccountEntry) -> Self {
        let currency = entry.currency;
        let allocation = |one: &Allocation| CompanyAllocation {
            entry_number: one.entry,
            invoice_id: one.invoice.as_ref().map(|invoice| Id(invoice.id)),
            amount: one.amount,
        };
        let mut shown = Self {
            entry_number: entry.number,
            kind: entry.kind().into(),
            date: date(entry.date),
            amount: entry.amount,
            currency: currency.to_string(),
            open: Balance::new(entry.open(), currency),
            invoice_id: entry.document().map(|document| Id(document.id)),
            invoice_number: entry.document().map(|document| document.number.clone()),
            due_on: entry.due_on().map(date),
            payment_method: None,
            reference: None,
            value_date: None,
            write_off_kind: None,
            reservations: None,
            reason: entry.reason,
            allocations: entry.allocations.iter().map(allocation).collect(),
            cancels_entry_number: entry.cancels,
            cancelled_by_entry_number: entry.cancelled_by,
            by: entry.by,
        };
        match entry.item {
            AccountItem::Document { .. } => {}
            AccountItem::Payment { method, reference, value_date } => {
                shown.payment_method = Some(Some(method).into());
                shown.reference = reference;
                shown.value_date = value_date.map(date);
            }
            AccountItem::WriteOff { kind, .. } => shown.write_off_kind = Some(kind.into()),
            AccountItem::Settlement { bookings } => {
                let items = bookings.iter().map(|item| CompanyReservationItem::new(item, currency));
                shown.reservations = Some(items.collect());
            }
        }
        shown
    }
}

impl OpenAmounts {
    fn new(ages: Ages, currency: Currency) -> Self {
        let [
            not_due,
            overdue_up_to_30_days,
            overdue_up_to_60_days,
            overdue_up_to_90_days,
            overdue_over_90_days,
        ] = ages.open.map(|amount| Money::new(amount, currency));
        Self {
            not_due,
            overdue_up_to_30_days,
            overdue_up_to_60_days,
            overdue_up_to_90_days,
            overdue_over_90_days,
            credit: Money::new(ages.credit, currency),
            balance: Balance::new(ages.balance(), currency),
        }
    }
}

impl From<Account> for CompanyAccount {
    fn from(account: Account) -> Self {
        let currency = account.currency;
        let reservation = |one: Uninvoiced| UninvoicedReservation {
            reservation_id: Id(one.reservation),
            from: date(one.dates.0),
            to: date(one.dates.1),
            total: Balance::new(one.amount, currency),
        };
        let unsettled = account.unsettled.iter().map(|(_, item)| CompanyReservationItem::new(item, currency));
        Self {
            date: date(account.today),
            ages: OpenAmounts::new(account.ages, currency),
            open_items: account.open_items.into_iter().map(CompanyEntry::from).collect(),
            uninvoiced_reservations: account.uninvoiced.into_iter().map(reservation).collect(),
            uninvoiced_total: Balance::new(account.uninvoiced_total, currency),
            unsettled_reservations: unsettled.collect(),
            unsettled_total: Balance::new(account.unsettled_total, currency),
        }
    }
}

impl From<Receivables> for ReceivablesReport {
    fn from(Receivables { today, currency, total, companies }: Receivables) -> Self {
        let one = |(company, ages): (Company, Ages)| CompanyReceivables {
            company_id: Id(company.id),
            name: company.details.name,
            ages: OpenAmounts::new(ages, currency),
        };
        Self {
            date: date(today),
            ages: OpenAmounts::new(total, currency),
            companies: companies.into_iter().map(one).collect(),
        }
    }
}

impl CompanyStatement {
    pub fn new(period: Nights, statement: Statement) -> Self {
        Self {
            from: date(period.from),
            to: date(period.to),
            opening_balance: Balance::new(statement.opening_balance, statement.currency),
            closing_balance: Balance::new(statement.closing_balance(), statement.currency),
            account_entries: statement.entries.into_iter().map(CompanyEntry::from).collect(),
        }
    }
}

impl CompanyCommission {
    pub fn new(period: Nights, commission: &Commission) -> Self {
        let balance = |amount| Balance::new(amount, commission.currency);
        let reservation = |one: &BookingCommission| ReservationCommission {
            reservation_id: Id(one.reservation),
            room_night_count: one.room_nights,
            room_revenue: balance(one.room_revenue),
            commission_percent: one.percent.to_f64(),
            commission: balance(one.amount),
        };
        Self {
            from: date(period.from),
            to: date(period.to),
            room_night_count: commission.bookings.iter().map(|one| one.room_nights).sum(),
            room_revenue: balance(commission.sum(|one| one.room_revenue)),
            commission: balance(commission.sum(|one| one.amount)),
            reservations: commission.bookings.iter().map(reservation).collect(),
        }
    }
}
