//! Matches the lines of a bank statement with bookings and companies.
//!
//! No line is stored. One that is recorded leaves a [`LineFingerprint`], by which a later statement of any format finds its payments.

use std::collections::BTreeSet;

use domain::{CompanyId, Date, HotelId, InvoiceId, Payer, PaymentId, ReservationId};
use protocol::Request;
use serde::{Deserialize, Serialize};

/// The most lines of a statement.
pub const BANK_LINES_MAX: usize = 10_000;
/// Longer names and texts are cut, in characters.
pub const BANK_TEXT_CHARS_MAX: usize = 500;
/// The most bookings or companies that one transfer pays for.
pub const TRANSFER_SHARES_MAX: usize = 50;

/// A booked movement on the hotel's account.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, derive_more::Debug)]
// Personal data is never logged.
#[debug("BankLine({number})")]
pub struct BankLine {
    /// Its line in a table, or its place in CAMT, from 1.
    pub number: u32,
    /// The day on which the bank has booked it.
    pub date: Date,
    /// In the hotel's currency. Negative if the money has left the account.
    pub amount: i64,
    /// Of the payer or the payee.
    pub name: String,
    /// The payment reference.
    pub text: String,
    /// Whether it reverses an earlier transfer.
    pub is_return: bool,
    /// The numbers that staff has entered in place of the reference.
    pub correction: Option<String>,
}

/// Tells a line from the others of its day. Its hashes have only 16 bits, so that nobody can get a name or a text from them.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct LineFingerprint {
    pub amount: i64,
    pub date: Date,
    /// Of each word of the name.
    pub payer: BTreeSet<u16>,
    /// Of the reference, if there is one.
    pub text: Option<u16>,
}

/// The facts that a [`RecordTransfer`] stores about its credit, and the state that its match has seen.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LineNote {
    pub fingerprint: LineFingerprint,
    /// The number of notes with this fingerprint so far.
    pub equal_notes: u32,
    /// The credit's earlier note, whose payments are void, by its number among those of the amount and date.
    pub replaces: Option<u32>,
    /// The date of the debit that has returned the credit.
    pub returned_on: Option<Date>,
    /// The debtor that the credit names, if it came back before it had a payment to show that.
    pub debtor: Option<Debtor>,
}

/// Finds a match for each line, and changes nothing. Equal lines of a day are counted, so the lines must be those of whole days.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<BankMatch>, at = self.hotel, access = crate::any_of!(BILLING_WRITE), heavy)]
pub struct MatchBankLines {
    pub hotel: HotelId,
    /// Further ones than [`BANK_LINES_MAX`] get no match.
    pub lines: Vec<BankLine>,
}

/// The result for a [`BankLine`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BankMatch {
    pub status: MatchStatus,
    /// The evidence for the suggestions.
    pub reason: Option<MatchReason>,
    /// The payments to record, which add up to the line.
    pub suggestions: Vec<SuggestedShare>,
    /// The payments that the line is, may be, or returns.
    pub transfers: Vec<RecordedTransfer>,
    /// For a return, that of its credit.
    pub note: LineNote,
    /// Whether the note has a return that is not stored yet. A [`RecordTransfer`] without shares stores it, so that an older statement
    /// does not record the credit, and the return takes back no other.
    pub has_new_return: bool,
}

/// Sent between nodes: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, input::Input)]
pub enum MatchStatus {
    Unmatched,
    Certain,
    Likely,
    PossibleDuplicate,
    Returned,
    Recorded,
    Undone,
}

/// From the strongest to the weakest. Sent between nodes: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, input::Input)]
pub enum MatchReason {
    BookingNumber,
    InvoiceNumber,
    SimilarNumber,
    Name,
    Amount,
}

/// The booking or the company for which a transfer is recorded.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Debtor {
    Booking(ReservationId),
    Company(CompanyId),
}

/// A [`TransferShare`] with the details that staff checks.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, derive_more::Debug)]
#[debug("{share:?}")]
pub struct SuggestedShare {
    pub share: TransferShare,
    pub name: String,
    /// The open amount that is the nearest to the share's.
    pub open: i64,
    pub invoice_numbers: Vec<String>,
}

/// The part of a transfer that is for one debtor.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TransferShare {
    pub debtor: Debtor,
    pub amount: i64,
    /// The invoices that it settles; at most one of a booking. If empty, the oldest debts are settled first.
    pub invoices: Vec<InvoiceId>,
    /// The payer of a booking's invoice.
    pub payer: Option<Payer>,
    /// The bookings that a portal pays out.
    pub bookings: Vec<ReservationId>,
    /// The number of the debtor's transfers with this amount and date that belong to other lines, or are void.
    pub others: u32,
}

/// A payment that staff has entered, or that a statement has brought.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, derive_more::Debug)]
#[debug("{record:?}")]
pub struct RecordedTransfer {
    pub record: TransferRecord,
    pub name: String,
    pub amount: i64,
    /// Its value date, or else the day of its posting.
    pub date: Date,
}

/// The place of a [`RecordedTransfer`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum TransferRecord {
    Payment {
        reservation: ReservationId,
        payment: PaymentId,
    },
    Entry {
        company: CompanyId,
        number: u32,
        /// The entry of the bookings that were settled together with it.
        settlement: Option<u32>,
    },
}

impl TransferRecord {
    pub const fn debtor(self) -> Debtor {
        match self {
            Self::Payment { reservation, .. } => Debtor::Booking(reservation),
            Self::Entry { company, .. } => Debtor::Company(company),
        }
    }
}

/// Records all shares of a line with its note, or nothing. The reply has the payments that were opened for bookings.
///
/// Refused as [changed](super::Refusal::Changed) if somebody else has recorded the line since its match: see [`TransferShare::others`] and
/// [`LineNote`].
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, Request, derive_more::Debug)]
#[request(reply = Vec<(ReservationId, PaymentId)>, at = self.hotel, access = crate::any_of!(BILLING_WRITE))]
#[debug("RecordTransfer({shares:?})")]
pub struct RecordTransfer {
    pub hotel: HotelId,
    pub note: LineNote,
    /// Only a company's account keeps it: see [`RecordCompanyPayment::reference`](super::RecordCompanyPayment::reference).
    pub reference: Option<String>,
    /// At most [`TRANSFER_SHARES_MAX`].
    pub shares: Vec<TransferShare>,
}
