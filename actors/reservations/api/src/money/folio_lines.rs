//! The lines of all folios of a hotel.

use api_types::{Scoped, id};
use contracts::reservations::{BooksFilter, ListFolioLines};
use domain::HotelId;
use edge::{ApiError, Cursor, Json, Limit, Page, SignedIn};
use poem_openapi::OpenApi;
use poem_openapi::param::Query as Parameter;

use crate::reservation::folio::FolioLine;
use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

#[OpenApi(prefix_path = "/v1", tag = "Tag::Invoices")]
impl Api {
    /// List the folio lines of a hotel
    ///
    /// Charges, payments and refunds of all reservations, by `date`; with `updated_since`, in the order in which their reservations last
    /// changed. `reservation_id` and `line_number` identify a line. Only its `invoice_id` ever changes.
    #[oai(path = "/hotels/:hotel_id/folio-lines", method = "get", operation_id = "listFolioLines")]
    #[allow(clippy::too_many_arguments)] // One argument for each parameter.
    async fn list(
        &self,
        #[oai(scope = "ListFolioLines::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// Only with this `date` or a later one
        from: Parameter<Option<edge::Date>>,
        /// Only with this `date` or an earlier one
        to: Parameter<Option<edge::Date>>,
        /// Only if posted at or after this instant, or if its invoice has changed since
        updated_since: Parameter<Option<edge::Instant>>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<FolioLine>>, ApiError> {
        let filter = books_filter(from.0, to.0, updated_since.0)?;
        let list = self.0.cursors.list_for(&caller, &("listFolioLines", hotel, filter));
        let after = list.decode(cursor.0)?;
        let request = ListFolioLines { hotel, filter, after, limit: limit.0.count() };
        let page = self.0.call(&caller.call(), request).await?;
        Ok(Json(list.page_until(page.items, page.next).map(FolioLine::from)))
    }
}

/// Reads the parameters that the lists of lines and of invoices share.
pub(super) fn books_filter(
    from: Option<edge::Date>,
    to: Option<edge::Date>,
    updated_since: Option<edge::Instant>,
) -> Result<BooksFilter, ApiError> {
    api_types::check_period(from, to)?;
    let from = from.map(api_types::contract_date);
    let to = to.map(api_types::contract_date);
    Ok(BooksFilter { from, to, updated_since: updated_since.map(Into::into) })
}
