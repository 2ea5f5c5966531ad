//! Operations on the journal and its closed days.

use std::sync::Arc;

use api_types::{Id, Scoped, id, scope};
use contracts::reservations::{DaySeal, GetJournal, ListClosedDays, Nights};
use data_encoding::HEXLOWER;
use domain::{Date, HotelId, ReservationId};
use edge::{ApiError, Cursor, Json, Page, SignedIn};
use language::Locale;
use poem_openapi::param::{Header, Query as Parameter};
use poem_openapi::{Object, OpenApi};
use use_cases::books::{self, Download, Format, Wanted};

use super::files::{Archive, Table, TextFile, api_error};
use super::{InvoiceWriter, JournalPosting};
use crate::{Shared, Tag};

/// The entries of a page without a `limit`.
const PAGE_ENTRIES: u32 = 1_000;
/// The closed days that are listed without a `from`.
const RECENT_DAYS: i32 = 31;

pub(crate) struct Api(pub Shared);

/// An entry of the journal. Its postings add up to zero.
#[derive(Debug, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct JournalEntry {
    /// It is the same in each response and file.
    id: String,
    /// The business day.
    date: edge::Date,
    /// The reason for it. The guide Books explains each.
    kind: String,
    /// The reservation that it comes from.
    reservation_id: Option<Id<ReservationId>>,
    /// The sale without a booking that it comes from.
    sale_number: Option<u32>,
    /// The currency of its amounts (ISO 4217).
    currency: String,
    /// The debits, and then the credits.
    postings: Vec<JournalPosting>,
    /// Present and true if its day is still open. It can then change or vanish.
    preview: Option<bool>,
}

/// The state of a hotel's books.
#[derive(Debug, Object, edge::WriteJson)]
struct Books {
    /// The currency of all their amounts (ISO 4217).
    currency: String,
    /// The day on which they begin.
    first_day: edge::Date,
    /// The first day that is not closed.
    open_day: edge::Date,
    /// Whether the server's bank is one for tests. Going live then starts new books.
    test: bool,
    /// Those of the requested period, by date.
    closed_days: Vec<ClosedDay>,
}

/// A day whose entries never change.
#[derive(Debug, Object, edge::WriteJson)]
struct ClosedDay {
    /// The business day.
    date: edge::Date,
    /// The number of its entries.
    entry_count: u32,
    /// SHA-256 of its entries, its statistics and the hash of the day before, in hexadecimal.
    hash: String,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Books")]
impl Api {
    /// List the entries of the journal
    ///
    /// Those of the closed days of a period, by date. They never change.
    #[oai(path = "/hotels/:hotel_id/journal", method = "get", operation_id = "listJournalEntries")]
    #[allow(clippy::too_many_arguments)] // One argument for each parameter.
    async fn list(
        &self,
        #[oai(scope = "GetJournal::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The first day
        from: Parameter<edge::Date>,
        /// The last day, included
        to: Parameter<edge::Date>,
        /// Also the entries that the open day has so far
        #[oai(default)]
        preview: Parameter<bool>,
        /// The maximum number of items of the page; 1,000 by default
        #[oai(validator(minimum(value = "1"), maximum(value = "5000")))]
        limit: Parameter<Option<u32>>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<JournalEntry>>, ApiError> {
        let Wanted { hotel, days, .. } = wanted(hotel, from.0, to.0, None)?;
        let call = caller.call();
        let list = self.0.cursors.list_for(&caller, &("listJournalEntries", hotel, days, preview.0));
        let after = list.decode(cursor.0)?;
        let limit = limit.0.unwrap_or(PAGE_ENTRIES);
        let page =
            self.0.call(&call, GetJournal { hotel, days, with_open_day: preview.0, after, limit }).await?;
        let settings = self.0.hotel(&call, hotel).await?.accounting;
        let items = page.items.iter().map(|entry| JournalEntry {
            id: entry.id(hotel),
            date: api_types::date(entry.date),
            kind: entry.kind().to_owned(),
            reservation_id: entry.origin.reservation().map(Id),
            sale_number: entry.origin.sale(),
            currency: page.books.currency.to_string(),
            postings: JournalPosting::all(&entry.postings, &settings),
            preview: (entry.date >= page.books.open_day).then_some(true),
        });
        Ok(Json(list.page_until(items.collect(), page.next)))
    }

    /// Get the journal as CSV
    ///
    /// One file with the entries of the closed days of a period.
    #[oai(path = "/hotels/:hotel_id/journal.csv", method = "get", operation_id = "getJournalCsv")]
    async fn csv(
        &self,
        #[oai(scope = "scope::BOOKS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The first day
        from: Parameter<edge::Date>,
        /// The last day, included
        to: Parameter<edge::Date>,
        /// The language of the file: `en`, `de`, `fr`, `es`, `it` or `pt`. It also decides on the decimal separator
        #[oai(name = "Accept-Language", validator(max_length = 8192))]
        accept_language: Header<Option<String>>,
    ) -> Result<Table, ApiError> {
        let wanted = wanted(hotel, from.0, to.0, accept_language.0.as_deref())?;
        self.file(&caller, wanted, Format::Csv).await.map(Table)
    }

    /// Get the journal for beancount
    ///
    /// One file with the entries of the closed days of a period.
    #[oai(path = "/hotels/:hotel_id/journal.beancount", method = "get", operation_id = "getJournalBeancount")]
    async fn beancount(
        &self,
        #[oai(scope = "scope::BOOKS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The first day
        from: Parameter<edge::Date>,
        /// The last day, included
        to: Parameter<edge::Date>,
    ) -> Result<TextFile, ApiError> {
        self.file(&caller, wanted(hotel, from.0, to.0, None)?, Format::Beancount).await.map(TextFile)
    }

    /// Get the journal as a DATEV batch
    ///
    /// One file in Windows-1252 with the entries of the closed days of a period. A batch has one fiscal year and 99,999 rows at most.
    #[oai(path = "/hotels/:hotel_id/journal.datev.csv", method = "get", operation_id = "getJournalDatev")]
    async fn datev(
        &self,
        #[oai(scope = "scope::BOOKS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The first day
        from: Parameter<edge::Date>,
        /// The last day, included
        to: Parameter<edge::Date>,
    ) -> Result<Table, ApiError> {
        self.file(&caller, wanted(hotel, from.0, to.0, None)?, Format::Datev).await.map(Table)
    }

    /// Get the state of the books
    ///
    /// The open day, and the closed days of a period of at most 732 days with their hashes. `auberge check` verifies these.
    #[oai(path = "/hotels/:hotel_id/books", method = "get", operation_id = "getBooks")]
    async fn books(
        &self,
        #[oai(scope = "ListClosedDays::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The first of the closed days; by default 30 days before `to`
        from: Parameter<Option<edge::Date>>,
        /// The last of the closed days; by default the last that is closed
        to: Parameter<Option<edge::Date>>,
    ) -> Result<Json<Books>, ApiError> {
        let call = caller.call();
        let from = from.0.map(api_types::contract_date);
        let to = match to.0 {
            Some(to) => api_types::contract_date(to),
            None => {
                let any = ListClosedDays { hotel, days: Nights { from: Date(0), to: Date(0) } };
                let last = self.0.call(&call, any).await?.books.open_day.plus_days(-1);
                last.max(from.unwrap_or(last))
            }
        };
        let days = Nights { from: from.unwrap_or(to.plus_days(1 - RECENT_DAYS)), to };
        let closed = self.0.call(&call, ListClosedDays { hotel, days }).await?;
        let day = |seal: &DaySeal| ClosedDay {
            date: api_types::date(seal.date),
            entry_count: seal.entries,
            hash: HEXLOWER.encode(&seal.hash),
        };
        Ok(Json(Books {
            currency: closed.books.currency.to_string(),
            first_day: api_types::date(closed.books.first_day),
            open_day: api_types::date(closed.books.open_day),
            test: closed.books.is_test,
            closed_days: closed.items.iter().map(day).collect(),
        }))
    }

    /// Get the books of a period as an archive
    ///
    /// A ZIP file for the accountant: the journal of the closed days as CSV, for beancount and as DATEV batches, the trial balance, the
    /// cash book, and the invoices and credit notes that were issued in the period, at most 20,000, with their list. The folder
    /// `chains` has the hash chains of both days and invoices, which the script in the guide to the books verifies. The file is sent
    /// while it is written; after a failure, the connection ends early. It needs a recent sign-in, and is in the security log.
    #[oai(path = "/hotels/:hotel_id/books.zip", method = "get", operation_id = "getBooksArchive")]
    async fn archive(
        &self,
        #[oai(scope = "scope::BOOKS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The first day
        from: Parameter<edge::Date>,
        /// The last day, included
        to: Parameter<edge::Date>,
        /// Leaves out the PDFs of invoices, which take most of the time
        #[oai(default)]
        without_pdfs: Parameter<bool>,
        /// The language of the CSV files: `en`, `de`, `fr`, `es`, `it` or `pt`
        #[oai(name = "Accept-Language", validator(max_length = 8192))]
        accept_language: Header<Option<String>>,
    ) -> Result<Archive, ApiError> {
        let wanted = wanted(hotel, from.0, to.0, accept_language.0.as_deref())?;
        let client = &self.0.client;
        let call = caller.call();
        let invoices = InvoiceWriter { client: client.clone(), credentials: Arc::clone(&self.0.credentials) };
        let archive = books::archive(client, &call, wanted, Arc::new(invoices), !without_pdfs.0).await;
        archive.map(Archive).map_err(api_error)
    }
}

impl Api {
    async fn file(&self, caller: &SignedIn, wanted: Wanted, format: Format) -> Result<Download, ApiError> {
        books::journal(&self.0.client, &caller.call(), wanted, format).await.map_err(api_error)
    }
}

pub(super) fn wanted(
    hotel: HotelId,
    from: edge::Date,
    to: edge::Date,
    languages: Option<&str>,
) -> Result<Wanted, ApiError> {
    let days = crate::nights(from, to);
    api_types::check_period(Some(from), Some(to))?;
    Ok(Wanted { hotel, days, locale: Locale::accepted(languages.unwrap_or_default()) })
}
