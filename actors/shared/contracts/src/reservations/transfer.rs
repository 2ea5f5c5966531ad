//! Moves a hotel's records to another server in their stored form, so that nothing that was agreed or posted is computed again.

use domain::{Currency, Date, HotelId};
use protocol::{Request, Route};
use serde::{Deserialize, Serialize};

use super::{AccountEntry, Block, Company, GuestRecord, Imported, Registration, Reservation};
use super::{ClosedDay, Figures, JournalRow};
use crate::search::ReviewText;

/// The most records of one request.
pub const MOVED_RECORDS_MAX: usize = 100;

/// A record of an export. Each refers only to records before it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum TransferredRecord {
    Company(Box<Company>),
    Guest(Box<GuestRecord>),
    Block(Box<Block>),
    /// One that was confirmed, or an open option.
    Reservation(Box<TransferredReservation>),
    /// It also needs its [invoice](super::ImportInvoices), and the earlier entries of its account.
    AccountEntry(Box<TransferredEntry>),
    /// These come before all others.
    Books(Box<TransferredBooks>),
    /// It follows the reservations and the entries of accounts, and the earlier entries of the cash book.
    CashEntry(Box<super::TransferredCashEntry>),
}

/// A part of the books. The days that are open are not exported: their entries follow from the other records.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum TransferredBooks {
    /// It comes first.
    Header(BooksHeader),
    /// The statistics that an import has brought for a day.
    PastDay(Date, Figures),
    /// The next rows of a closed day, by the keys of their origins.
    Rows(Date, Vec<JournalRow>),
    /// It follows its rows.
    Day(ClosedDay),
}

/// The extent of the books in an export.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BooksHeader {
    pub currency: Currency,
    pub first_day: Date,
    /// The first day that is not closed.
    pub open_day: Date,
    /// The rooms of each type on the days before the first.
    pub rooms_before: Vec<(String, u32)>,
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

/// The place of a record in an export: its list, its date there, its id, and the number of an entry.
pub type RecordPosition = (u8, Date, u128, u32);

/// Reads one page of a hotel's records, in an order in which they can be imported. The caller adds the reviews.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = RecordPage, route = Route::Slot(self.hotel.slot()), access = crate::any_of!(EXPORTS_READ))]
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

/// Adds records of an export with their ids, all or none. Those that are here already are skipped. The inventory cannot refuse them, and
/// nobody is mailed.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = Imported, route = Route::Slot(self.hotel.slot()), access = crate::any_of!(IMPORTS_WRITE))]
pub struct ImportRecords {
    pub hotel: HotelId,
    /// At most [`MOVED_RECORDS_MAX`].
    pub originals: Vec<RecordOriginal>,
}
