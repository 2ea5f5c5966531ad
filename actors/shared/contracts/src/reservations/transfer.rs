//! Moves a hotel's records to another server in their stored form, so that agreed prices and postings are not
//! recalculated.

use domain::{Currency, Date, HotelId, RoomTypeId};
use protocol::Request;
use serde::{Deserialize, Serialize};

use super::{AccountEntry, Block, Company, GuestRecord, Imported, Registration, Reservation};
use super::{ClosedDay, Figures, JournalRow};
use crate::search::ReviewText;

/// The version of the archive that holds a hotel's records and invoices. A server imports only its own version. Raise it when a stored
/// field is removed, moved or given another meaning; a field or a variant that is appended needs no new version.
pub const ARCHIVE_VERSION: u32 = 1;

/// The most records of one request.
pub const MOVED_RECORDS_MAX: usize = 100;

/// A record of an export. Each refers only to records before it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum TransferredRecord {
    Company(Box<Company>),
    Guest(Box<GuestRecord>),
    Block(Box<Block>),
    /// A reservation that has been confirmed, or an open option.
    Reservation(Box<TransferredReservation>),
    /// It also needs its [invoice](super::ImportInvoices), and the earlier entries of its account.
    AccountEntry(Box<TransferredEntry>),
    /// These come before all others.
    Books(Box<TransferredBooks>),
    /// These come after the reservations and account entries, in the order of the cash book.
    CashEntry(Box<super::TransferredCashEntry>),
    /// These come before the entries of the cash book, by their numbers.
    Sale(Box<super::Sale>),
}

/// A part of the books. Open days are not exported, because their entries are derived from the other records.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum TransferredBooks {
    /// It comes first.
    Header(BooksHeader),
    /// Imported statistics for a past day.
    PastDay(Date, Figures),
    /// The next rows of a closed day, by the keys of their origins.
    Rows(Date, Vec<JournalRow>),
    /// It comes after its rows.
    Day(ClosedDay),
}

/// The extent of the books in an export.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BooksHeader {
    pub currency: Currency,
    pub first_day: Date,
    /// The first day that is not closed.
    pub open_day: Date,
    /// The number of rooms of each type before the first day.
    pub rooms_before: Vec<(RoomTypeId, u32)>,
}

/// A reservation without its owner, its card and the bank's records. Its payments are [imported](crate::payments::ImportPayment) with it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct TransferredReservation {
    pub reservation: Reservation,
    /// Its entries in the guest register, by the numbers of their stays.
    pub register: Vec<(u16, Registration)>,
    /// The guest's review, and when it was written. Like a new one, it waits for an operator's decision.
    pub review: Option<(ReviewText, protocol::Timestamp)>,
}

/// An entry of a company's account.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TransferredEntry {
    pub entry: AccountEntry,
    /// The day on which reports count a payment.
    pub business_date: Date,
    /// For each reservation of an invoice, its [lines](super::CompanyInvoiced::lines).
    pub folio_lines: Vec<Vec<u32>>,
}

/// A record with the names of its room types, rate plans and rooms, whose ids can differ between servers.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct RecordOriginal {
    pub record: TransferredRecord,
    pub names: Vec<(u128, String)>,
}

/// A record's position in an export: its list, its date in that list, its id, and an entry number.
pub type RecordPosition = (u8, Date, u128, u32);

/// Reads one page of a hotel's records, in an order in which they can be imported. The caller adds the reviews.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = RecordPage, at = self.hotel, access = crate::any_of!(EXPORTS_READ), heavy)]
pub struct ExportRecords {
    pub hotel: HotelId,
    pub after: Option<RecordPosition>,
    /// 1 to [`MOVED_RECORDS_MAX`]. A page of large records has fewer.
    pub limit: u32,
}

/// The reply to [`ExportRecords`].
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct RecordPage {
    pub items: Vec<RecordOriginal>,
    pub next: Option<RecordPosition>,
}

/// Imports exported records with their ids, all or none. Existing records are skipped. Availability is not
/// enforced, and no emails are sent.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = Imported, at = self.hotel, access = crate::any_of!(IMPORTS_WRITE))]
pub struct ImportRecords {
    pub hotel: HotelId,
    /// At most [`MOVED_RECORDS_MAX`].
    pub originals: Vec<RecordOriginal>,
}
