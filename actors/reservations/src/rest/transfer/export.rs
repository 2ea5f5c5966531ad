//! Operations that `auberge export` and `auberge import folder` need besides the usual lists.

use api_types::scope;
use contracts::reservations::{
    BeginExport, GetInvoice, GetRegistrations, ImportInvoices, InvoiceOriginal, InvoiceStatus, ListBy,
    ListInvoices, ListReservations, ListRooms, PreviewRecording, RecordOutcome, RecordReservations,
    merge_pages,
};
use data_encoding::BASE64;
use edge::{ApiError, Cursor, Json, JsonLines, Limit, NoContent, Page, SignedIn};
use poem_openapi::param::{Path, Query as Parameter};
use poem_openapi::types::ToJSON;
use poem_openapi::{Object, OpenApi};
use protocol::codec;

use super::record::ReservationRecord;
use crate::rest::{Shared, Tag};

pub(in crate::rest) struct Api(pub Shared);

/// Reservations of an export.
#[derive(Object)]
struct ReservationRecords {
    /// They are recorded all or none.
    #[oai(validator(min_items = 1, max_items = 200))]
    items: Vec<ReservationRecord>,
}

/// The result of importing reservations of an export.
#[derive(Debug, Object)]
struct ReservationRecordsResult {
    /// The number of reservations that are new, or have a higher revision.
    created: u32,
    /// The number of reservations that are known.
    unchanged: u32,
}

/// An invoice or a credit note in an export.
#[derive(Object)]
struct InvoiceRecord {
    /// Its number.
    #[oai(validator(max_length = 100))]
    number: String,
    /// The bytes from which its hash, PDF and XML are made, in Base64.
    #[oai(validator(max_length = 1000000))]
    original: String,
}

/// Invoices and credit notes of an export.
#[derive(Object)]
struct InvoiceRecords {
    /// The oldest first. They are imported all or none.
    #[oai(validator(min_items = 1, max_items = 100))]
    items: Vec<InvoiceRecord>,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Properties")]
impl Api {
    /// Export a property
    ///
    /// One line for `auberge import hotels`. Its invoices continue after the last number here. It needs a recent sign-in, and is in the security log.
    #[oai(path = "/properties/:hotel_id/export/hotel.jsonl", method = "get", operation_id = "exportProperty")]
    async fn hotel(
        &self,
        #[oai(scope = "scope::EXPORTS_READ")] caller: SignedIn,
        /// The property
        hotel_id: Path<String>,
    ) -> Result<JsonLines, ApiError> {
        let mut hotel = self.0.hotel(&caller.call(), api_types::id_in_path(&hotel_id)?).await?;
        self.0.call(&caller.call(), BeginExport { hotel: hotel.id }).await?;
        let last = self
            .0
            .call(
                &caller.call(),
                ListInvoices {
                    hotel: hotel.id,
                    before: None,
                    only_open: false,
                    limit: 1,
                    filter: Default::default(),
                    before_updated_at: None,
                },
            )
            .await?;
        let next =
            last.first().and_then(|last| u32::try_from(last.invoice.content.position.position + 1).ok());
        hotel.invoicing.first_number = next.or(hotel.invoicing.first_number);
        let line =
            api_types::Creation::from(domain::input::HotelInput::shown(&hotel)).to_json_string() + "\n";
        Ok(JsonLines { name: "hotel.jsonl".to_owned(), bytes: line.into_bytes() })
    }

    /// Export reservations
    ///
    /// All that were confirmed, by check-in date, with their guests, charges, payments and notes. The first page needs a recent sign-in, and
    /// is in the security log.
    #[oai(
        path = "/properties/:hotel_id/export/reservations",
        method = "get",
        operation_id = "exportReservations"
    )]
    async fn reservations(
        &self,
        #[oai(scope = "scope::EXPORTS_READ")] caller: SignedIn,
        /// The property
        hotel_id: Path<String>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<ReservationRecord>>, ApiError> {
        let (call, cursors) = (caller.call(), self.0.cursors.of(&caller));
        let hotel = self.0.hotel(&call, api_types::id_in_path(&hotel_id)?).await?;
        if cursor.0.is_none() {
            self.0.call(&call, BeginExport { hotel: hotel.id }).await?;
        }
        let list = ("exportReservations", hotel.id);
        let request = ListReservations {
            by: ListBy::Hotel(hotel.id),
            status: None,
            check_in_from: None,
            check_in_to: None,
            reference: None,
            updated_since: None,
            after: cursors.decode(&list, cursor.0)?,
            limit: limit.0.get() as u32,
        };
        let (found, next) = merge_pages(vec![self.0.call(&call, request).await?], limit.0.get());
        let rooms = self.0.call(&call, ListRooms { hotel: hotel.id }).await?;
        let mut items = Vec::new();
        for found in &found {
            let review = if found.review.is_some() { self.0.review_of(found.id).await? } else { None };
            let mut register = Vec::new();
            if found.stays.iter().any(|stay| stay.registered_people > 0) {
                register = self.0.call(&call, GetRegistrations { reservation: found.id }).await?;
            }
            items.extend(ReservationRecord::of(found, &hotel, &rooms, review, &register));
        }
        Ok(Json(Page::new(items, next.map(|next| cursors.encode(&list, &next)))))
    }

    /// Import the reservations of an export
    ///
    /// For managers. No mail is sent and nothing is charged. Repeating it changes nothing.
    #[oai(
        path = "/properties/:hotel_id/export/reservations",
        method = "post",
        operation_id = "importReservationRecords"
    )]
    async fn import(
        &self,
        #[oai(scope = "scope::IMPORTS_WRITE")] caller: SignedIn,
        /// The property
        hotel_id: Path<String>,
        /// If true, they are only checked
        #[oai(default)]
        dry_run: Parameter<bool>,
        records: Json<ReservationRecords>,
    ) -> Result<Json<ReservationRecordsResult>, ApiError> {
        let (call, ReservationRecords { items }) = (caller.call(), records.0);
        let hotel = self.0.hotel(&call, api_types::id_in_path(&hotel_id)?).await?;
        let reservations = items
            .into_iter()
            .enumerate()
            .map(|(nth, item)| item.into_contract(&format!("/items/{nth}"), &hotel));
        let record = RecordReservations {
            hotel: hotel.id,
            reservations: reservations.collect::<Result<_, _>>()?,
            expect: None,
        };
        let mut result = ReservationRecordsResult { created: 0, unchanged: 0 };
        for (nth, outcome) in
            self.0.call(&call, PreviewRecording { record: record.clone() }).await?.into_iter().enumerate()
        {
            match outcome.map_err(|why| {
                let field = api_types::refused_field(format!("/items/{nth}"), &why);
                edge::Problem::new(&edge::problem_types::UNPROCESSABLE).fields([field])
            })? {
                RecordOutcome::Created | RecordOutcome::Updated => result.created += 1,
                RecordOutcome::Unchanged => result.unchanged += 1,
            }
        }
        if !dry_run.0 {
            result = api_types::first_value(&self.0.client, &call, hotel.id.slot(), result).await?;
        }
        if !dry_run.0 && result.created > 0 {
            self.0.call(&call, record).await?;
        }
        Ok(Json(result))
    }

    /// Export invoices
    ///
    /// With their credit notes, the newest first, in the form that an import takes over unchanged. The first page needs a recent
    /// sign-in, and is in the security log.
    #[oai(path = "/properties/:hotel_id/export/invoices", method = "get", operation_id = "exportInvoices")]
    async fn invoices(
        &self,
        #[oai(scope = "scope::EXPORTS_READ")] caller: SignedIn,
        /// The property
        hotel_id: Path<String>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<InvoiceRecord>>, ApiError> {
        let (hotel, cursors) = (api_types::id_in_path(&hotel_id)?, self.0.cursors.of(&caller));
        if cursor.0.is_none() {
            self.0.call(&caller.call(), BeginExport { hotel }).await?;
        }
        let (list, wanted) = (("exportInvoices", hotel), limit.0.get() as u32 + 1);
        let request = ListInvoices {
            hotel,
            before: cursors.decode(&list, cursor.0)?,
            only_open: false,
            limit: wanted,
            filter: Default::default(),
            before_updated_at: None,
        };
        let found = self.0.call(&caller.call(), request).await?;
        let Page { items: found, next_cursor, .. } =
            cursors.page(found, limit.0, &list, |status| status.invoice.content.sequence);
        let (mut items, mut before) = (Vec::new(), None);
        for InvoiceStatus { invoice, .. } in found.into_iter().rev() {
            let mut letterhead = None;
            if before.replace(invoice.content.letterhead) != before {
                letterhead = Some(
                    self.0.call(&caller.call(), GetInvoice { invoice: invoice.content.id }).await?.letterhead,
                );
            }
            let number = invoice.content.number.clone();
            items.push(InvoiceRecord {
                number,
                original: BASE64.encode(&codec::encode(&InvoiceOriginal { invoice, letterhead })),
            });
        }
        items.reverse();
        Ok(Json(Page::new(items, next_cursor)))
    }

    /// Import the invoices of an export
    ///
    /// For managers, after the reservations. Each must be unchanged, and follow the property's last one. Repeating it changes nothing.
    #[oai(
        path = "/properties/:hotel_id/export/invoices",
        method = "post",
        operation_id = "importInvoiceRecords"
    )]
    async fn import_invoices(
        &self,
        #[oai(scope = "scope::IMPORTS_WRITE")] caller: SignedIn,
        /// The property
        hotel_id: Path<String>,
        records: Json<InvoiceRecords>,
    ) -> Result<NoContent, ApiError> {
        let hotel = api_types::id_in_path(&hotel_id)?;
        // Only bytes from the hotel's staff are decoded.
        self.0.call(&caller.call(), contracts::reservations::GetManagedHotel { hotel }).await?;
        let read = |(nth, record): (usize, &InvoiceRecord)| {
            let original =
                BASE64.decode(record.original.as_bytes()).ok().and_then(|bytes| codec::decode(&bytes).ok());
            original.ok_or_else(|| {
                ApiError::unprocessable(format!("/items/{nth}/original"), "not a document of an export")
            })
        };
        let originals = records.0.items.iter().enumerate().map(read).collect::<Result<_, _>>()?;
        self.0.call(&caller.call(), ImportInvoices { hotel, originals }).await?;
        Ok(NoContent)
    }
}
