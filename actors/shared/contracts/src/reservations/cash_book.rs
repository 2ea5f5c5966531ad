//! The cash book: every movement of cash in a hotel's drawer. Amounts are in minor units.

use domain::{Currency, Date, HotelId};
use protocol::{Request, Timestamp};
use serde::{Deserialize, Serialize};

use super::{Origin, PaymentFigures};
use crate::Explain;

/// The greatest amount that staff can enter.
pub const CASH_AMOUNT_MAX: i64 = 1_000_000_000_000;
/// The longest reason of an entry, in characters.
pub const CASH_REASON_CHARS_MAX: usize = 200;
/// The most entries of a [`CashDay`].
pub const CASH_PAGE_MAX: usize = 2_000;

/// The kind of an entry: `cash_in` is the opening float or other cash from the safe, `cash_out` goes to the safe or the bank, a
/// `payout` is an expense, and a `tip_payout` gives tips to staff. A `payment` or a `refund` follows that of a reservation, a company or a sale.
///
/// Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, input::Input)]
#[input(name = "CashEntryKind")]
pub enum CashKind {
    /// The opening float, or other cash from the safe or the bank.
    CashIn,
    /// Cash for the safe or the bank.
    CashOut,
    /// An expense.
    Payout,
    /// A cash count. The entry's amount is the overage or shortage, and its balance is the cash counted.
    Count,
    Reversal,
    /// From a guest, a company or a sale. It is negative if it corrects a mistake.
    Payment,
    Refund,
    /// Tips that are paid out to staff.
    TipPayout,
}

impl CashKind {
    /// The kinds of [`RecordCash`].
    pub const BY_HAND: [Self; 5] = [Self::CashIn, Self::CashOut, Self::Payout, Self::TipPayout, Self::Count];
}

/// An entry. Entries are only appended: a correction is an entry that reverses another.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CashEntry {
    pub hotel: HotelId,
    /// From 1.
    pub number: u32,
    pub at: Timestamp,
    /// The business date. It is never before that of the previous entry.
    pub date: Date,
    pub kind: CashKind,
    /// Positive if cash came into the drawer.
    pub amount: i64,
    /// The cash in the drawer after it.
    pub balance: i64,
    pub currency: Currency,
    /// The user or client that has handled the cash, if that is known.
    pub by: Option<String>,
    /// Free text, which an erasure does not remove, so it must not name a guest.
    pub reason: Option<String>,
    /// For a payment or refund, the record that it came from.
    pub origin: Option<Origin>,
    pub reverses: Option<u32>,
    /// The only field that can change after posting.
    pub reversed_by: Option<u32>,
}

impl CashEntry {
    /// For a count, the cash that should have been in the drawer.
    pub fn expected(&self) -> Option<i64> {
        (self.kind == CashKind::Count).then(|| self.balance.wrapping_sub(self.amount))
    }

    /// Whether [`ReverseCashEntry`] applies to it.
    pub fn is_reversible(&self) -> bool {
        CashKind::BY_HAND.contains(&self.kind) && self.reversed_by.is_none()
    }
}

/// Why the cash book refuses a request. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Explain)]
pub enum CashRefusal {
    /// See [`domain::Hotel::cash_payments`].
    #[refusal("refused-cash-turned-off")]
    TurnedOff,
    /// Only kinds that are [entered by hand](CashKind::BY_HAND) can be recorded or reversed.
    #[refusal("refused-cash-not-by-hand")]
    NotByHand,
    #[refusal("invalid-cash-amount", field = "amount")]
    Amount,
    /// A payout has no reason, or the reason is not a single line.
    #[refusal("invalid-cash-reason", max = CASH_REASON_CHARS_MAX, field = "reason")]
    Reason,
    /// The drawer has only `balance`.
    #[refusal("refused-not-enough-cash", amount = balance)]
    NotEnough { balance: domain::Money },
    #[refusal("refused-no-such-cash-entry", problem = NOT_FOUND)]
    NoSuchEntry,
    /// A payout exceeds the `balance` of the drawer or of the tips, and staff has not confirmed that.
    #[refusal("refused-overdraft", amount = balance)]
    Overdraft { balance: domain::Money },
}

/// Adds an entry to the current business day.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = CashEntry, at = self.hotel, access = crate::any_of!(BILLING_WRITE))]
pub struct RecordCash {
    pub hotel: HotelId,
    /// One of [`CashKind::BY_HAND`].
    pub kind: CashKind,
    /// Positive. For a count it is all cash in the drawer, and can be 0.
    pub amount: i64,
    /// A payout needs one.
    pub reason: Option<String>,
    /// Staff has confirmed a payout of more tips than are owed.
    pub allows_overdraft: bool,
}

/// Reverses a manual entry. The reversal is posted on the current business day. Repeating it returns the same
/// reversal.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = CashEntry, at = self.hotel, access = crate::any_of!(BILLING_WRITE))]
pub struct ReverseCashEntry {
    pub hotel: HotelId,
    pub entry: u32,
}

/// Reads the sums of a business day, and one page of its entries.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = CashDay, at = self.hotel, access = crate::any_of!(BILLING_WRITE, BOOKS_READ), heavy)]
pub struct GetCashDay {
    pub hotel: HotelId,
    /// `None` means the day of the entry `after`, or else the current business day.
    pub date: Option<Date>,
    /// Only the entries after this number.
    pub after: u32,
    /// At most [`CASH_PAGE_MAX`].
    pub limit: u32,
}

/// The reply to [`GetCashDay`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CashDay {
    pub currency: Currency,
    pub date: Date,
    /// The business day on which new entries are posted.
    pub open_day: Date,
    /// The cash in the drawer before the day's first entry, and after its last.
    pub opening: i64,
    pub closing: i64,
    /// The day's payments and refunds by each method that has any.
    pub takings: Vec<PaymentFigures>,
    pub people: Vec<CashOfPerson>,
    /// By number.
    pub entries: Vec<CashEntry>,
}

/// The cash that one person handled on a day. A reversal is counted under the person and kind of the original
/// entry.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CashOfPerson {
    pub by: Option<String>,
    pub received: i64,
    pub refunded: i64,
    pub paid_out: i64,
    /// The net overage or shortage from counts; negative if cash was short.
    pub difference: i64,
}

/// An entry in an export.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TransferredCashEntry {
    pub entry: CashEntry,
    /// Whether it is the last entry of the cash book.
    pub is_last: bool,
}
