//! The journal: a hotel's double-entry books. Amounts are in minor units, and debits are positive.

use domain::{
    CompanyId, Currency, Date, HotelId, InvoiceId, MethodKind, PaymentId, Percent, ReservationId, TaxKey,
    TaxKind,
};
use protocol::Request;
use serde::{Deserialize, Serialize};

use super::{Nights, RevenueKind, WriteOffKind};
use crate::payments::HotelMethod;

/// The most entries of a [`JournalPage`].
pub const JOURNAL_PAGE_MAX: usize = 5_000;
/// The most rows of a ledger in [`Balances`].
pub const LEDGER_PAGE_MAX: usize = 5_000;

/// An account of the journal. Stored: variants are only appended.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum LedgerAccount {
    Revenue {
        kind: RevenueKind,
    },
    /// A tax that the hotel owes.
    Tax {
        tax: TaxKey,
    },
    /// Prepayments, until the nights that they pay for are posted.
    Deposits,
    /// The amount that guests owe.
    Guests,
    /// The amount that a company or a portal owes, invoiced or not, less its commission.
    Company {
        company: CompanyId,
    },
    /// An accrual. The accountant clears it with the invoices of portals and agents, which have the expense.
    Commission,
    Cash,
    Terminal,
    /// Transfers, until the accountant finds them on the bank's statement.
    Bank,
    /// Card payments at the bank, less their refunds and disputes.
    CardClearing,
    /// The money that the bank keeps during a dispute.
    Disputes,
    /// Rounding differences between invoices, where VAT is rounded once per rate, and their individual
    /// charges.
    Rounding,
    /// The contra account for opening balances from another system or from earlier books.
    Opening,
    /// Expenses that were paid in cash.
    PaidOuts,
    /// Cash on its way between the drawer and the safe or the bank.
    CashInTransit,
    /// Cash that was over or short at a count.
    CashDifferences,
    /// An expense, with the VAT that it includes. The accountant decides whether that can be reclaimed.
    WriteOff {
        kind: WriteOffKind,
    },
    /// Gift vouchers until they are redeemed, or tips until they are paid out.
    Liability {
        kind: domain::Liability,
    },
    /// The money of a method that the hotel has named, by its id.
    Clearing {
        method: String,
    },
    /// Credit on its way between two bookings. It is 0 once both have their lines.
    MovedCredit,
    /// The revenue and expenses of earlier fiscal years. Only [balances](Balances::carry_forward) have it, and no entry.
    RetainedEarnings,
    /// Payments at the channel manager, until the accountant finds them on a statement.
    ChannelClearing,
}

impl LedgerAccount {
    /// The account of the money that the hotel takes in this way; `None` is a card at the bank.
    pub fn of_method(method: Option<HotelMethod>) -> Self {
        match method {
            Some(HotelMethod::Cash | HotelMethod::Named { kind: MethodKind::Cash, .. }) => Self::Cash,
            Some(HotelMethod::Named { kind: MethodKind::Voucher, .. }) => {
                Self::Liability { kind: domain::Liability::Vouchers }
            }
            Some(HotelMethod::Named { id, .. }) => Self::Clearing { method: id.into() },
            Some(HotelMethod::MovedCredit) => Self::MovedCredit,
            Some(HotelMethod::CardTerminal) => Self::Terminal,
            Some(HotelMethod::BankTransfer) => Self::Bank,
            None => Self::CardClearing,
        }
    }

    /// The account of the net amount of a charge.
    pub fn of_charge(kind: RevenueKind, liability: Option<domain::Liability>) -> Self {
        liability.map_or(Self::Revenue { kind }, |kind| Self::Liability { kind })
    }

    /// Whether it is revenue or an expense, and so begins each fiscal year at 0.
    pub const fn is_of_year(&self) -> bool {
        matches!(
            self,
            Self::Revenue { .. }
                | Self::Rounding
                | Self::PaidOuts
                | Self::CashDifferences
                | Self::WriteOff { .. }
        )
    }

    /// Whether it holds the balance of a payer.
    pub const fn is_of_payer(&self) -> bool {
        matches!(self, Self::Deposits | Self::Guests | Self::Company { .. })
    }
}

/// One side of an entry, or the balance of an account.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct JournalPosting {
    pub account: LedgerAccount,
    /// The rate of a tax. For revenue, deposits and write-offs, that of their VAT.
    pub rate: Option<Percent>,
    pub amount: i64,
}

impl JournalPosting {
    /// The name of its account: `revenue:rooms`, `tax:vat:7`, `tax:tourist:city-tax`, `deposits`. All companies and portals
    /// share one.
    pub fn account_name(&self) -> String {
        let name = match &self.account {
            LedgerAccount::Revenue { kind: RevenueKind::Extra { extra } } => {
                return format!("revenue:extras:{extra}");
            }
            LedgerAccount::Tax { tax: TaxKey { kind: TaxKind::Vat, .. } } => {
                return format!("tax:vat:{}", self.rate.unwrap_or_default().to_f64());
            }
            LedgerAccount::Tax { tax: TaxKey { kind, id } } => return format!("tax:{}:{id}", kind.as_str()),
            LedgerAccount::Liability { kind } => return format!("liabilities:{}", kind.as_str()),
            LedgerAccount::WriteOff { kind } => return format!("write_offs:{}", kind.as_str()),
            LedgerAccount::Revenue { kind: RevenueKind::Rooms } => "revenue:rooms",
            LedgerAccount::Revenue { kind: RevenueKind::Meals } => "revenue:meals",
            LedgerAccount::Revenue { kind: RevenueKind::Other } => "revenue:other",
            LedgerAccount::Revenue { kind: RevenueKind::Fees } => "revenue:fees",
            LedgerAccount::Revenue { kind: RevenueKind::ServiceCharges } => "revenue:service_charges",
            LedgerAccount::Deposits => "deposits",
            LedgerAccount::Guests => "guests",
            LedgerAccount::Company { .. } => "companies",
            LedgerAccount::Commission => "commission",
            LedgerAccount::Clearing { method } => return format!("clearing:method:{method}"),
            LedgerAccount::MovedCredit => "moved_credit",
            LedgerAccount::ChannelClearing => "clearing:channel_manager",
            LedgerAccount::Cash => "cash",
            LedgerAccount::Terminal => "terminal",
            LedgerAccount::Bank => "transfers",
            LedgerAccount::RetainedEarnings => "retained_earnings",
            LedgerAccount::CardClearing => "card_clearing",
            LedgerAccount::Disputes => "disputes",
            LedgerAccount::Rounding => "rounding",
            LedgerAccount::Opening => "opening",
            LedgerAccount::PaidOuts => "paid_outs",
            LedgerAccount::CashInTransit => "cash_in_transit",
            LedgerAccount::CashDifferences => "cash_differences",
        };
        name.to_owned()
    }
}

/// The record that an entry comes from. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Origin {
    Reservation(ReservationId),
    /// The number of an entry of the company's account.
    CompanyPayment(CompanyId, u32),
    Invoice(InvoiceId),
    /// The number of an entry of the cash book.
    CashBook(u32),
    /// The number of a sale without a booking.
    Sale(u32),
}

impl Origin {
    /// The sort key within a day.
    pub const fn key(self) -> (u128, u32) {
        match self {
            Self::Reservation(id) => (id.0, 0),
            Self::CompanyPayment(company, number) => (company.0, number),
            Self::Invoice(id) => (id.0, u32::MAX),
            Self::CashBook(number) => (0, number),
            Self::Sale(number) => (1, number),
        }
    }

    pub const fn reservation(self) -> Option<ReservationId> {
        if let Self::Reservation(id) = self { Some(id) } else { None }
    }

    pub const fn sale(self) -> Option<u32> {
        if let Self::Sale(number) = self { Some(number) } else { None }
    }
}

/// The subject of an entry. An origin has at most one entry per subject and day. Stored: variants are only
/// appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Subject {
    /// The balance from before the origin was entered in these books.
    Opening,
    /// Charges, discounts and their reversals.
    Charges,
    Payment {
        payment: PaymentId,
    },
    Refund {
        payment: PaymentId,
    },
    /// Money that was paid in a former system or at a channel manager, or that staff has paid back of it.
    PaidElsewhere,
    /// The amount that a portal collects.
    Collected,
    Dispute {
        payment: PaymentId,
    },
    Commission,
    CompanyPayment,
    Rounding,
    CashBook,
    WriteOff,
    /// The charges of a sale without a booking, with their payment.
    Sale,
    SaleReversal,
}

/// An entry. Its postings add up to zero, and it has no personal text.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct JournalEntry {
    pub date: Date,
    pub origin: Origin,
    pub subject: Subject,
    pub postings: Vec<JournalPosting>,
}

impl JournalEntry {
    /// It follows from the entry's place in the journal, so it is the same in each response and file.
    pub fn id(&self, hotel: HotelId) -> String {
        format!("{:032x}", protocol::codec::hash128(&[&protocol::codec::encode(&(hotel, self.position()))]))
    }

    /// The name of its kind in REST responses and on pages.
    pub fn kind(&self) -> &'static str {
        let moves_no_money = self.postings.iter().all(|posting| posting.account.is_of_payer());
        match self.subject {
            Subject::Opening => "opening",
            Subject::Charges => "charges",
            Subject::Collected => "portal_transfer",
            _ if moves_no_money => "deposit_transfer",
            Subject::Payment { .. } | Subject::PaidElsewhere => "payment",
            Subject::Refund { .. } => "refund",
            Subject::Dispute { .. } => "dispute",
            Subject::Commission => "commission",
            Subject::CompanyPayment => "company_payment",
            Subject::Rounding => "rounding",
            Subject::CashBook => "cash_book",
            Subject::Sale => "sale",
            Subject::SaleReversal => "sale_reversal",
            Subject::WriteOff => "write_off",
        }
    }

    pub const fn position(&self) -> JournalPosition {
        JournalPosition { date: self.date, origin: self.origin.key(), subject: self.subject }
    }
}

/// The place of an entry in the journal. It is unique within a hotel's books.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct JournalPosition {
    pub date: Date,
    pub origin: (u128, u32),
    pub subject: Subject,
}

/// The state of a hotel's books.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct BooksStatus {
    pub currency: Currency,
    /// The day on which the books begin; today if the hotel has no bookings.
    pub first_day: Date,
    /// The first day that is not closed.
    pub open_day: Date,
    /// Whether a test bank is in use. Going live may then start new books.
    pub is_test: bool,
}

/// Reads one page of the entries of closed days, in the order of their [positions](JournalPosition).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = JournalPage, at = self.hotel, access = crate::any_of!(BOOKS_READ), heavy)]
pub struct GetJournal {
    pub hotel: HotelId,
    pub days: Nights,
    /// Whether to include the open day's entries so far, which can still change.
    pub with_open_day: bool,
    pub after: Option<JournalPosition>,
    /// 1 to [`JOURNAL_PAGE_MAX`].
    pub limit: u32,
}

/// The reply to [`GetJournal`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct JournalPage {
    pub books: BooksStatus,
    pub items: Vec<JournalEntry>,
    pub next: Option<JournalPosition>,
}

/// Reads the closed days of a period.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = ClosedDays, at = self.hotel, access = crate::any_of!(BOOKS_READ), heavy)]
pub struct ListClosedDays {
    pub hotel: HotelId,
    /// At most [`CALENDAR_NIGHTS_MAX`](super::CALENDAR_NIGHTS_MAX).
    pub days: Nights,
}

/// The reply to [`ListClosedDays`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClosedDays {
    pub books: BooksStatus,
    /// By date.
    pub items: Vec<DaySeal>,
}

/// The proof that a closed day is unchanged.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct DaySeal {
    pub date: Date,
    /// The number of its entries.
    pub entries: u32,
    /// SHA-256 of its [link](super::ClosedDay::link).
    pub hash: [u8; 32],
}

/// Reads the next part of the bytes that the hashes of closed days cover. Only a closed day has any.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = DayChainPage, at = self.hotel, access = crate::any_of!(BOOKS_READ), heavy)]
pub struct GetDayChain {
    pub hotel: HotelId,
    pub days: Nights,
    /// Only the rows of the first day after this [key](Origin::key).
    pub after: Option<(u128, u32)>,
}

/// The reply to [`GetDayChain`].
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DayChainPage {
    /// The [lines](super::JournalRow::lines) of entries.
    pub lines: String,
    /// The hash and the [link](super::ClosedDay::link) of each day whose last line is in this page.
    pub links: Vec<([u8; 32], String)>,
    /// The first day and `after` of the next request.
    pub next: Option<(Date, Option<(u128, u32)>)>,
}

/// Reads the balances at the end of a day. For the open day or a later one, they are those of the open day so far.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Balances, at = self.hotel, access = crate::any_of!(BOOKS_READ), heavy)]
pub struct GetBalances {
    pub hotel: HotelId,
    pub date: Date,
    /// [`LedgerAccount::Deposits`] or [`LedgerAccount::Guests`], to get its balance for each reservation too.
    pub ledger: Option<LedgerAccount>,
    /// Only the reservations after this one.
    pub after: Option<ReservationId>,
    /// The most reservations: 1 to [`LEDGER_PAGE_MAX`].
    pub limit: u32,
}

/// The reply to [`GetBalances`]. Balances of 0 are left out.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Balances {
    pub books: BooksStatus,
    /// The trial balance, with a separate row for each company, portal and agent, and for each rate of an
    /// account.
    pub accounts: Vec<JournalPosting>,
    /// The names of the companies and agents among them.
    pub companies: Vec<(CompanyId, String)>,
    /// By id. A deposit has a balance for each rate of VAT.
    pub ledger: Vec<(ReservationId, Vec<JournalPosting>)>,
    pub next: Option<ReservationId>,
}

impl Balances {
    /// Moves the revenue and expenses of earlier fiscal years to retained earnings. `earlier` has the balances at the end of the last one.
    pub fn carry_forward(&mut self, earlier: Vec<JournalPosting>) {
        let mut sums = std::collections::BTreeMap::<_, i64>::new();
        let mut add = |account: LedgerAccount, rate: Option<Percent>, amount: i64| {
            let sum = sums.entry((account, rate)).or_default();
            *sum = sum.wrapping_add(amount);
        };
        for JournalPosting { account, rate, amount } in self.accounts.drain(..) {
            add(account, rate, amount);
        }
        for JournalPosting { account, rate, amount } in earlier {
            if account.is_of_year() {
                add(account, rate, amount.wrapping_neg());
                add(LedgerAccount::RetainedEarnings, None, amount);
            }
        }
        sums.retain(|_, amount| *amount != 0);
        self.accounts = sums
            .into_iter()
            .map(|((account, rate), amount)| JournalPosting { account, rate, amount })
            .collect();
    }
}
