//! Operations that `auberge export` and `auberge import folder` need besides the usual lists.

use api_types::{Creation, Schema, Scoped, id, read_body, scope};
use contracts::reservations::{
    BeginExport, BooksFilter, ExportRecords, GetManagedHotel, GetRegistrations, ImportInvoices,
    ImportRecords, ListBy, ListCompanies, ListInvoiceOriginals, ListInvoices, ListReservations, ListRooms,
    TransferredRecord, merge_pages,
};
use contracts::search::ReviewStatus;
use domain::HotelId;
use edge::{ApiError, Cursor, Json, JsonLines, Limit, NoContent, Page, SignedIn, Unread};
use input::{Input, List, Text};
use poem_openapi::param::Query as Parameter;
use poem_openapi::types::ToJSON;
use poem_openapi::{Object, OpenApi};

use super::archive;
use super::record::ReservationRecord;
use crate::{Shared, Tag};

/// The paths that take bodies of [`IMPORT_BYTES_MAX`].
pub const IMPORT_PATHS: [&str; 2] =
    ["/v1/hotels/:hotel_id/export/records", "/v1/hotels/:hotel_id/export/invoices"];
/// An invoice for 1,000 stays, or the folio of 50 rooms, exceeds the usual limit.
pub const IMPORT_BYTES_MAX: usize = 16 << 20;

pub(crate) struct Api(pub Shared);

/// The kind of a record in an export. A `reservation` can be an open option.
#[derive(Debug, Clone, Copy, Input)]
enum OriginalRecordKind {
    Books,
    Company,
    Guest,
    Block,
    Reservation,
    AccountEntry,
    CashEntry,
    Sale,
}

/// A record of a hotel, in the form that an import takes over.
#[derive(Input)]
struct OriginalRecord {
    /// Its kind.
    kind: OriginalRecordKind,
    /// Opaque: pass it on unchanged. Its content is no part of the API, and can change with any release.
    #[input(Text<0, 16_000_000>)]
    original: String,
}

/// Records of an export.
#[derive(Input)]
struct OriginalRecords {
    /// In the order of the export. They are imported all or none.
    #[input(List<OriginalRecord, 1, 100>)]
    items: Vec<OriginalRecord>,
}

/// The result of importing records of an export.
#[derive(Debug, Object, edge::WriteJson)]
struct OriginalRecordsResult {
    /// The number of records that are new.
    created: u32,
    /// The number of records that were here already.
    unchanged: u32,
}

/// An invoice or a credit note in an export.
#[derive(Input)]
struct InvoiceRecord {
    /// Its number.
    #[input(Text<0, 100>)]
    number: String,
    /// Opaque: pass it on unchanged. Its content is no part of the API, and can change with any release.
    #[input(Text<0, 16_000_000>)]
    original: String,
}

/// Invoices and credit notes of an export.
#[derive(Input)]
struct InvoiceRecords {
    /// The oldest first. They are imported all or none.
    #[input(List<InvoiceRecord, 1, 100>)]
    items: Vec<InvoiceRecord>,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Exports")]
impl Api {
    /// Export a hotel
    ///
    /// One line for `auberge import hotels`. Its invoices continue after the last number here. It needs a recent sign-in, and is in the security log.
    #[oai(path = "/hotels/:hotel_id/export/hotel.jsonl", method = "get", operation_id = "exportHotel")]
    async fn hotel(
        &self,
        #[oai(scope = "scope::EXPORTS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
    ) -> Result<JsonLines, ApiError> {
        let mut hotel = self.0.hotel(&caller.call(), hotel).await?;
        self.0.call(&caller.call(), BeginExport { hotel: hotel.id, is_books: false }).await?;
        let last = self.0.call(&caller.call().masked(), newest_invoices(hotel.id, None, 101)).await?;
        // Tests have numbers of their own.
        let last = last.iter().find(|status| !status.invoice.content.is_test);
        let next = last.and_then(|last| u32::try_from(last.invoice.content.position.position + 1).ok());
        hotel.invoicing.first_number = next.or(hotel.invoicing.first_number);
        let line = Creation::from(domain::input::HotelInput::exported(&hotel)).to_json_string() + "\n";
        Ok(JsonLines { name: "hotel.jsonl".to_owned(), bytes: line.into_bytes() })
    }

    /// Export reservations
    ///
    /// All that were confirmed, by check-in date, with their guests, charges, payments and notes. The first page needs a recent sign-in, and
    /// is in the security log.
    #[oai(
        path = "/hotels/:hotel_id/export/reservations",
        method = "get",
        operation_id = "exportReservations"
    )]
    async fn reservations(
        &self,
        #[oai(scope = "scope::EXPORTS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<ReservationRecord>>, ApiError> {
        let call = caller.call();
        let hotel = self.0.hotel(&call, hotel).await?;
        if cursor.0.is_none() {
            self.0.call(&call, BeginExport { hotel: hotel.id, is_books: false }).await?;
        }
        let list = self.0.cursors.list_for(&caller, &("exportReservations", hotel.id));
        let request = ListReservations {
            by: ListBy::Hotel(hotel.id),
            status: None,
            check_in_from: None,
            check_in_to: None,
            reference: None,
            updated_since: None,
            after: list.decode(cursor.0)?,
            limit: limit.0.count(),
        };
        let (reservations, next) = merge_pages(vec![self.0.call(&call, request).await?], limit.0.get());
        let rooms = self.0.call(&call, ListRooms { hotel: hotel.id }).await?;
        let mut items = Vec::new();
        let mut companies = Vec::new();
        if reservations.iter().any(|reservation| reservation.billing.company.is_some()) {
            companies = self.0.call(&call, ListCompanies { hotel: hotel.id }).await?;
        }
        for reservation in &reservations {
            let review = if reservation.correspondence.review.is_some() {
                self.0.review_of(&call, reservation.id).await?
            } else {
                None
            };
            let mut register = Vec::new();
            if reservation.stays.iter().any(|stay| stay.registered_people > 0) {
                register = self.0.call(&call, GetRegistrations { reservation: reservation.id }).await?;
            }
            items.push(ReservationRecord::new(reservation, &hotel, &rooms, &companies, review, &register));
        }
        Ok(Json(list.page_until(items, next)))
    }

    /// Export records
    ///
    /// The books, companies, guests, blocks, reservations with open options, the entries of companies' accounts and of the cash book, in this
    /// order and in the form that an import takes over. A page can be short and still have a next one. The first page needs a recent
    /// sign-in, and is in the security log.
    #[oai(path = "/hotels/:hotel_id/export/records", method = "get", operation_id = "exportRecords")]
    async fn records(
        &self,
        #[oai(scope = "ExportRecords::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<Schema<OriginalRecord>>>, ApiError> {
        let call = caller.call();
        let list = self.0.cursors.list_for(&caller, &("exportRecords", hotel));
        if cursor.0.is_none() {
            self.0.call(&call, BeginExport { hotel, is_books: false }).await?;
        }
        let after = list.decode(cursor.0)?;
        let page = self.0.call(&call, ExportRecords { hotel, after, limit: limit.0.count() }).await?;
        let mut items = Vec::new();
        for mut original in page.items {
            if let TransferredRecord::Reservation(moved) = &mut original.record
                && moved.reservation.correspondence.review.is_some()
            {
                let review = self.0.review_of(&call, moved.reservation.id).await?;
                let review = review.filter(|review| !matches!(review.status, ReviewStatus::Rejected { .. }));
                moved.review = review.map(|review| (review.content, review.written_at));
            }
            let kind = match original.record {
                TransferredRecord::Books(_) => OriginalRecordKind::Books,
                TransferredRecord::Company(_) => OriginalRecordKind::Company,
                TransferredRecord::Guest(_) => OriginalRecordKind::Guest,
                TransferredRecord::Block(_) => OriginalRecordKind::Block,
                TransferredRecord::Reservation(_) => OriginalRecordKind::Reservation,
                TransferredRecord::AccountEntry(_) => OriginalRecordKind::AccountEntry,
                TransferredRecord::CashEntry(_) => OriginalRecordKind::CashEntry,
                TransferredRecord::Sale(_) => OriginalRecordKind::Sale,
            };
            items.push(Schema::from(OriginalRecord { kind, original: archive::encode(&original) }));
        }
        Ok(Json(list.page_until(items, page.next)))
    }

    /// Import the records of an export
    ///
    /// For managers of the same hotel on another server, after its rooms. The entries of accounts come after the invoices. Records
    /// keep their ids. No mail is sent and nothing is charged. Repeating it changes nothing. The body can have 16 MiB.
    ///
    /// A hotel that has postings refuses the records of the kind `books`. Without them, the past of each record is an opening entry.
    /// Records from a release with another archive version are refused: upgrade the older server first.
    #[oai(path = "/hotels/:hotel_id/export/records", method = "post", operation_id = "importRecords")]
    async fn import(
        &self,
        #[oai(scope = "ImportRecords::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        records: Unread<Creation<OriginalRecords>>,
    ) -> Result<Json<OriginalRecordsResult>, ApiError> {
        // Only bytes from the hotel's staff are read.
        self.0.call(&caller.call(), GetManagedHotel { hotel }).await?;
        let originals =
            archive::decode_all(read_body(records).await?.items.into_iter().map(|item| item.original))?;
        let imported = self.0.call(&caller.call(), ImportRecords { hotel, originals }).await?;
        Ok(Json(OriginalRecordsResult { created: imported.created, unchanged: imported.unchanged }))
    }

    /// Export invoices
    ///
    /// With their credit notes, the newest first, in the form that an import takes over unchanged. The first page needs a recent
    /// sign-in, and is in the security log.
    #[oai(path = "/hotels/:hotel_id/export/invoices", method = "get", operation_id = "exportInvoices")]
    async fn invoices(
        &self,
        #[oai(scope = "scope::EXPORTS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<Schema<InvoiceRecord>>>, ApiError> {
        if cursor.0.is_none() {
            self.0.call(&caller.call(), BeginExport { hotel, is_books: false }).await?;
        }
        let list = self.0.cursors.list_for(&caller, &("exportInvoices", hotel));
        let request = newest_invoices(hotel, list.decode(cursor.0)?, limit.0.with_next());
        let invoices = self.0.call(&caller.call(), request).await?;
        let page = list.page(invoices, limit.0, |status| status.invoice.content.sequence);
        let mut items = Vec::new();
        let sequences = page.items.iter().map(|status| status.invoice.content.sequence);
        let (mut first, last) = (sequences.clone().min().unwrap_or(1), sequences.max().unwrap_or(0));
        while first <= last {
            for original in self.0.call(&caller.call(), ListInvoiceOriginals { hotel, first, last }).await? {
                first = original.invoice.content.sequence + 1;
                let number = original.invoice.content.number.clone();
                items.push(Schema::from(InvoiceRecord { number, original: archive::encode(&original) }));
            }
        }
        items.reverse();
        Ok(Json(Page::new(items, page.next_cursor)))
    }

    /// Import the invoices of an export
    ///
    /// For managers, after the reservations. Each must be unchanged, and follow the hotel's last one. Repeating it changes nothing.
    /// The body can have 16 MiB.
    #[oai(path = "/hotels/:hotel_id/export/invoices", method = "post", operation_id = "importInvoiceRecords")]
    async fn import_invoices(
        &self,
        #[oai(scope = "ImportInvoices::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        records: Unread<Creation<InvoiceRecords>>,
    ) -> Result<NoContent, ApiError> {
        // Only bytes from the hotel's staff are read.
        self.0.call(&caller.call(), GetManagedHotel { hotel }).await?;
        let originals =
            archive::decode_all(read_body(records).await?.items.into_iter().map(|item| item.original))?;
        self.0.call(&caller.call(), ImportInvoices { hotel, originals }).await?;
        Ok(NoContent)
    }
}

/// All invoices and credit notes before a position in their sequence.
fn newest_invoices(hotel: HotelId, before: Option<u64>, limit: u32) -> ListInvoices {
    let filter = BooksFilter::default();
    ListInvoices { hotel, before, only_open: false, limit, filter, before_updated_at: None }
}
