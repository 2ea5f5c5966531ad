//! Revenue without an invoice.

use api_types::scope;
use contracts::reservations::{ListMissingInvoices, Position};
use edge::{ApiError, Cursor, Json, Limit, Page, SignedIn};
use poem_openapi::OpenApi;
use poem_openapi::param::{Path, Query as Parameter};

use crate::reservation::response::ReservationResponse;
use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

#[OpenApi(prefix_path = "/v1", tag = "Tag::Invoices")]
impl Api {
    /// List reservations without an invoice
    ///
    /// Reservations that are over, and whose guests have charges that are not invoiced automatically: imported ones, those that ended
    /// before the hotel was moved to this server, those of erased guests, and those whose invoice would have lacked the
    /// hotel's `vat_id` or a required address. The oldest come first. Call `createInvoice` for each
    /// payer; after an erasure, without a `buyer`. The list is empty while invoices are turned off.
    #[oai(
        path = "/hotels/:hotel_id/uninvoiced-reservations",
        method = "get",
        operation_id = "listUninvoicedReservations"
    )]
    async fn uninvoiced_reservations(
        &self,
        #[oai(scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        /// The hotel
        hotel_id: Path<String>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<ReservationResponse>>, ApiError> {
        let hotel = api_types::id_in_path::<domain::HotelId>(&hotel_id)?;
        let filters = ("listUninvoicedReservations", hotel);
        let cursors = self.0.cursors.of(&caller);
        let after = cursors.decode::<Position>(&filters, cursor.0)?;
        let limit = u32::try_from(limit.0.get()).unwrap_or(20);
        let page = self.0.call(&caller.call(), ListMissingInvoices { hotel, after, limit }).await?;
        let next_cursor = page.scanned_to.map(|next| cursors.encode(&filters, &next));
        let found = page.items.into_iter().map(|(_, one)| one).collect();
        Ok(Json(Page::new(self.0.responses(&caller.call(), found).await, next_cursor)))
    }
}
