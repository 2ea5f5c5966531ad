//! The lists by which an accountant's program follows a hotel.

use domain::{CompanyId, Currency, Date, HotelId, InvoiceId, ReservationId};
use protocol::{Request, Timestamp};
use serde::{Deserialize, Serialize};

use super::{AccountEntry, FolioLine, Nights};

/// The most entries of an [`AccountEntryPage`].
pub const ACCOUNT_ENTRY_PAGE_MAX: usize = 500;

/// Selects folio lines or invoices. The default selects all.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct BooksFilter {
    /// The first date.
    pub from: Option<Date>,
    /// The last date, included.
    pub to: Option<Date>,
    /// Only if changed at or after this instant, by the hotel's clock.
    pub updated_since: Option<Timestamp>,
}

impl BooksFilter {
    /// Whether a date is within `from` and `to`.
    pub fn has_date(&self, date: Date) -> bool {
        self.from.is_none_or(|from| from <= date) && self.to.is_none_or(|to| date <= to)
    }
}

/// Reads one page of the lines of all folios of a hotel: by date, or with `updated_since` in the order in which their reservations
/// last changed. A line changes with the invoice that it is on.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = FolioLinePage, at = self.hotel, access = crate::any_of!(INVOICES_READ), heavy)]
pub struct ListFolioLines {
    pub hotel: HotelId,
    pub filter: BooksFilter,
    /// Only those after this position.
    pub after: Option<LinePosition>,
    /// 1 to 100.
    pub limit: u32,
}

/// A position in [`ListFolioLines`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct LinePosition {
    /// The day of the line, or the millisecond of the reservation's last change.
    pub rank: i64,
    pub reservation: ReservationId,
    pub number: u32,
}

/// The reply to [`ListFolioLines`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FolioLinePage {
    pub items: Vec<ListedLine>,
    pub next: Option<LinePosition>,
}

/// A line with its folio.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListedLine {
    pub reservation: ReservationId,
    pub number: u32,
    pub line: FolioLine,
    pub currency: Currency,
    /// The valid invoice that it is on.
    pub invoice: Option<InvoiceId>,
}

/// Reads one page of the entries that the accounts of all companies have in a period, by company and number.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = AccountEntryPage, at = self.hotel, access = crate::any_of!(BOOKS_READ), heavy)]
pub struct ListAccountEntries {
    pub hotel: HotelId,
    pub days: Nights,
    pub after: Option<(CompanyId, Date, u32)>,
}

/// The reply to [`ListAccountEntries`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AccountEntryPage {
    pub items: Vec<AccountEntry>,
    pub next: Option<(CompanyId, Date, u32)>,
}
