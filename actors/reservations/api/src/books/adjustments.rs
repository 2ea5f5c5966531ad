//! The report of adjustments by person.

use api_types::{Balance, Id, Scoped, id, scope};
use contracts::reservations::{ListAdjustments, ListedAdjustment, Origin};
use domain::{CompanyId, HotelId, ReservationId};
use edge::{ApiError, Csv, Cursor, Json, Limit, Page, SignedIn};
use poem_openapi::param::{Header, Query as Parameter};
use poem_openapi::{Object, OpenApi};
use use_cases::books::{self, Wanted};

use super::journal::wanted;
use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

/// A posting by which staff has lowered a price, taken something back or paid money out.
#[derive(Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct Adjustment {
    /// The business date of the posting.
    date: edge::Date,
    /// A `refund` goes to a guest or a company, a `payout` is an expense in the cash book, and a `tip_payout` goes to staff. A waiver is
    /// a `discount`. `moved_credit` goes to another booking, and taking it back is a `reversal`.
    kind: String,
    /// The user or client that has posted it.
    by: String,
    /// The name that the hotel keeps for that user.
    by_name: Option<String>,
    /// In minor units. For an agreed price it is the reduction of `list_total`, and only then can it be negative.
    amount: i64,
    /// The currency of `amount` (ISO 4217).
    currency: String,
    /// For an agreed price: the total that the reservation would have had without it.
    list_total: Option<Balance>,
    /// The reason that staff has given.
    reason: Option<String>,
    /// Its reservation.
    reservation_id: Option<Id<ReservationId>>,
    /// The company whose account has it.
    company_id: Option<Id<CompanyId>>,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Books")]
impl Api {
    /// List the adjustments by staff
    ///
    /// Discounts, agreed prices, voids, write-offs, reversals, refunds, moved credit and payouts with their authors, by date, for at most 732 days.
    #[oai(path = "/hotels/:hotel_id/adjustments", method = "get", operation_id = "listAdjustments")]
    #[allow(clippy::too_many_arguments)] // One argument for each parameter.
    async fn list(
        &self,
        #[oai(scope = "ListAdjustments::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The first day
        from: Parameter<edge::Date>,
        /// The last day, included
        to: Parameter<edge::Date>,
        /// Only those of this user or client
        #[oai(validator(max_length = 255))]
        by: Parameter<Option<String>>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<Adjustment>>, ApiError> {
        let Wanted { hotel, days, .. } = wanted(hotel, from.0, to.0, None)?;
        let call = caller.call();
        let list = self.0.cursors.list_for(&caller, &("listAdjustments", hotel, days, &by.0));
        let after = list.decode(cursor.0)?;
        let limit = limit.0.count();
        let request = ListAdjustments { hotel, days, by: by.0, after, limit, with_totals: false };
        let page = self.0.call(&call, request).await?;
        let authors = self.0.authors(&call, hotel, page.authors()).await;
        let currency = page.currency;
        let item = |ListedAdjustment { position, origin, adjustment }| Adjustment {
            date: api_types::date(position.date),
            kind: adjustment.kind.into_str().to_owned(),
            by_name: authors.name(&adjustment.by),
            by: adjustment.by,
            amount: adjustment.amount,
            currency: currency.to_string(),
            list_total: adjustment.list_total.map(|total| Balance::new(total, currency)),
            reason: adjustment.reason,
            reservation_id: origin.reservation().map(Id),
            company_id: match origin {
                Origin::CompanyPayment(company, _) => Some(Id(company)),
                _ => None,
            },
        };
        Ok(Json(list.page_until(page.items, page.next).map(item)))
    }

    /// Get the adjustments by staff as a table
    ///
    /// One CSV file with all items of `listAdjustments`.
    #[oai(path = "/hotels/:hotel_id/adjustments.csv", method = "get", operation_id = "getAdjustmentsCsv")]
    async fn file(
        &self,
        #[oai(scope = "scope::BOOKS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The first day
        from: Parameter<edge::Date>,
        /// The last day, included
        to: Parameter<edge::Date>,
        /// Only those of this user or client
        #[oai(validator(max_length = 255))]
        by: Parameter<Option<String>>,
        /// The language of the file: `en`, `de`, `fr`, `es`, `it` or `pt`
        #[oai(name = "Accept-Language", validator(max_length = 8192))]
        accept_language: Header<Option<String>>,
    ) -> Result<Csv, ApiError> {
        let wanted = wanted(hotel, from.0, to.0, accept_language.0.as_deref())?;
        let file = books::adjustments(&self.0.client, &caller.call(), wanted, by.0).await;
        let (name, bytes) = file.map_err(api_types::failed)?;
        Ok(Csv { name, bytes })
    }
}
