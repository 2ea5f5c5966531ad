//! Operations on hotels and their room types, for staff.

use api_types::{Creation, Members, Schema, Scoped, Update, id, scope};
use contracts::reservations::{
    GetManagedHotel, GetTaxProgress, ListHotelSummaries, ListManagedHotels, ManagedHotel, Refusal,
};
use domain::input::{HotelInput, RoomTypeInput};
use domain::{HotelId, RoomTypeId};
use edge::{
    ApiError, Created, Cursor, Expected, Json, Limit, OptionalLimit, Page, Paging, SignedIn, Unchecked,
    WithETag, WrittenBack,
};

use input::{Faults, Input};
use poem_openapi::param::Query as Parameter;
use poem_openapi::{Object, OpenApi};
use protocol::Timestamp;
use use_cases::hotels::{self, Edit, Rejected};

use super::entries::Entry;
use super::import::{ImportResults, import};
use super::import_items::ImportItems;
use super::summary::HotelSummaryResponse;
use super::tax_change::{TaxChange, TaxChangePreview};
use super::warnings::{HotelWarning, location_warnings};
use crate::{Shared, Tag};

/// A hotel.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(rename = "Hotel", skip_serializing_if_is_none)]
struct HotelResponse {
    #[oai(flatten)]
    hotel: Members<HotelInput>,
    /// When it was last changed.
    updated_at: edge::Instant,
    /// Values of the location that do not fit the coordinates. Omitted if there are none.
    warnings: Option<Vec<HotelWarning>>,
    /// Only in the response to a change with `dry_run`.
    tax_change: Option<TaxChangePreview>,
}

impl From<ManagedHotel> for HotelResponse {
    fn from(ManagedHotel { hotel, updated_at, .. }: ManagedHotel) -> Self {
        Self {
            hotel: HotelInput::shown(&hotel).into(),
            updated_at: updated_at.into(),
            warnings: location_warnings(&hotel),
            tax_change: None,
        }
    }
}

/// `body` is the path of the request's body within the hotel.
pub(super) fn rejection(rejected: Rejected, body: &str) -> ApiError {
    match rejected {
        Rejected::Invalid(faults) => api_types::invalid(faults.below(body)),
        Rejected::Failed(failure) => api_types::failed(failure),
    }
}

pub(crate) struct Api(pub Shared);

#[OpenApi(prefix_path = "/v1", tag = "Tag::Hotels")]
impl Api {
    /// Create a hotel
    ///
    /// With its room types and rate plans. The id follows from the `reference`, which must be new: 409 `reference-taken`
    /// otherwise.
    #[oai(path = "/hotels", method = "post", operation_id = "createHotel")]
    async fn create(
        &self,
        #[oai(scope = "scope::HOTEL_WRITE")] caller: SignedIn,
        new: Unchecked<Creation<HotelInput>>,
    ) -> Result<Created<HotelResponse>, ApiError> {
        let mut edit = Edit::from(HotelInput::blank());
        edit.input = HotelInput::read(&new.0, &mut edit.faults);
        edit.input.hotel.follow_country(None, &new.0);
        let call = caller.call().part(&edit.input.hotel.id.to_string());
        let created =
            hotels::save(&self.0.client, &call, None, edit).await.map_err(|why| rejection(why, ""))?;
        Ok(Created::new(format!("/v1/hotels/{}", created.hotel.id), created.version.into(), created.into()))
    }

    /// List your hotels
    ///
    /// Those that your token names, with any scope of a hotel. Sorted by id, including those that cannot be booked. Their settings are
    /// in `getHotel`.
    #[oai(path = "/hotels", method = "get", operation_id = "listHotels")]
    async fn list(
        &self,
        #[oai(
            scope = "scope::HOTEL_READ",
            scope = "scope::RATES_READ",
            scope = "scope::PROMOTIONS_READ",
            scope = "scope::ROOMS_READ",
            scope = "scope::STAYS_READ",
            scope = "scope::RESERVATIONS_READ",
            scope = "scope::PAYMENTS_READ",
            scope = "scope::FOLIO_WRITE",
            scope = "scope::INVOICES_READ",
            scope = "scope::REPORTS_READ",
            scope = "scope::FEEDS_READ",
            scope = "scope::IMPORTS_WRITE",
            scope = "scope::PRIVACY_WRITE",
            scope = "scope::STAFF_READ",
            scope = "scope::BANK_DETAILS_WRITE"
        )]
        caller: SignedIn,
        /// Only if changed at or after this instant.
        updated_since: Parameter<Option<edge::Instant>>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<HotelSummaryResponse>>, ApiError> {
        let updated_since = updated_since.0.map(Timestamp::from);
        let list = self.0.cursors.list_for(&caller, &("listHotels", updated_since));
        let after = list.decode::<HotelId>(cursor.0)?;
        let request = ListHotelSummaries { after, updated_since, limit: limit.0.with_next() };
        let missing = group::Missing::default();
        let pages = self.0.list_for_staff(&caller.call(), request).await?;
        // Each hotel is in one shard, so there are no duplicates.
        let mut summaries: Vec<_> = missing.note(pages).into_iter().flatten().collect();
        summaries.sort_by_key(|hotel| hotel.id);
        let page = list.page(summaries, limit.0, |hotel| hotel.id).map(HotelSummaryResponse::from);
        Ok(Json(Page { unreachable: missing.groups(), ..page }))
    }

    /// Import hotels
    ///
    /// Creates or updates the hotel with the `reference` of each item, at most 200 or 1 MiB. The response has one result for
    /// each; an item that fails does not affect the others and can be retried. Instead of an array, the body may have one JSON
    /// object on each line (NDJSON, `application/x-ndjson`).
    #[oai(path = "/hotels/import", method = "post", operation_id = "importHotels")]
    async fn import(
        &self,
        #[oai(scope = "scope::HOTEL_WRITE")] caller: SignedIn,
        items: ImportItems,
    ) -> Result<Json<ImportResults>, ApiError> {
        let call = caller.call();
        // Lines are refused one by one. This call refuses callers who may not import at all, even with an empty file.
        self.0.list_for_staff(&call, ListManagedHotels { after: None, limit: 1 }).await?;
        import(&self.0, &call, items.0).await.map(Json)
    }

    /// Get a hotel
    ///
    /// With all of its room types and rate plans, including those that are off sale.
    #[oai(path = "/hotels/:hotel_id", method = "get", operation_id = "getHotel")]
    async fn get(
        &self,
        #[oai(scope = "scope::HOTEL_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
    ) -> Result<WithETag<HotelResponse>, ApiError> {
        self.0.call(&caller.call(), GetManagedHotel { hotel }).await.map(with_etag)
    }

    /// Change a hotel
    ///
    /// Its reference and its currency cannot be changed. Rate plans follow the seasons and terms that they name. New taxes also apply to the
    /// open nights and extras of existing reservations, within about a minute: see `getTaxChange`.
    #[oai(path = "/hotels/:hotel_id", method = "patch", operation_id = "updateHotel")]
    async fn update(
        &self,
        #[oai(scope = "scope::HOTEL_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// If true, nothing changes: the response shows the hotel as it would be, and the reservations that would get other taxes
        #[oai(default)]
        dry_run: Parameter<bool>,
        change: Unchecked<Update<HotelInput>, true>,
    ) -> Result<WithETag<HotelResponse>, ApiError> {
        let call = caller.call();
        let edit = |stored: &ManagedHotel| {
            let mut edit = Edit::from(HotelInput::of(&stored.hotel));
            input::patch(&mut edit.input, &change.0, &mut edit.faults);
            edit.input.hotel.follow_country(Some(&stored.hotel), &change.0);
            edit
        };
        if dry_run.0 {
            let stored = self.0.call(&call, GetManagedHotel { hotel }).await?;
            if expect.is_some_and(|version| version != stored.version) {
                return Err(crate::problem(Refusal::Changed).into());
            }
            let preview = hotels::preview(&self.0.client, &call, &stored.hotel, &edit(&stored)).await;
            let (hotel, preview) = preview.map_err(|why| rejection(why, ""))?;
            let tax_change = Some(TaxChangePreview::new(preview, hotel.currency));
            let mut response = with_etag(ManagedHotel { hotel, ..stored });
            response.value.tax_change = tax_change;
            return Ok(response);
        }
        let changed =
            hotels::change(&self.0.client, &call, (hotel, expect), |stored| Ok::<_, ApiError>(edit(stored)));
        changed.await?.map(with_etag).map_err(|why| rejection(why, ""))
    }

    /// Get the progress of a change of taxes
    ///
    /// After a hotel's taxes have changed, its reservations get the new rates in batches. Each one that changes has its usual events.
    #[oai(path = "/hotels/:hotel_id/tax-change", method = "get", operation_id = "getTaxChange")]
    async fn get_tax_change(
        &self,
        #[oai(scope = "GetTaxProgress::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
    ) -> Result<Json<TaxChange>, ApiError> {
        Ok(Json(self.0.call(&caller.call(), GetTaxProgress { hotel }).await?.into()))
    }

    /// List the room types
    ///
    /// Including those that are off sale.
    #[oai(path = "/hotels/:hotel_id/room-types", method = "get", operation_id = "listRoomTypes")]
    async fn list_room_types(
        &self,
        #[oai(scope = "scope::HOTEL_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<Schema<RoomTypeInput>>>, ApiError> {
        self.0.entries(&caller, hotel).list::<RoomTypeInput>(limit.0, paging).await
    }

    /// Add a room type
    ///
    /// With its rate plans. The `ETag` is the version of the hotel.
    #[oai(path = "/hotels/:hotel_id/room-types", method = "post", operation_id = "createRoomType")]
    async fn add_room_type(
        &self,
        #[oai(scope = "scope::HOTEL_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        new: Unchecked<Creation<RoomTypeInput>>,
    ) -> Result<Created<Schema<RoomTypeInput>>, ApiError> {
        let before = self.0.call(&caller.call(), GetManagedHotel { hotel }).await?;
        let mut faults = Faults::default();
        let new = faults.at("room_types/0", |faults| RoomTypeInput::read(&new.0, faults));
        let call = caller.call();
        let added = hotels::add_room_type(&self.0.client, &call, &before, (new, faults), expect).await;
        let (stored, id) = added.map_err(|why| rejection(why, "/room_types/0"))?;
        let id = id.map(|id| id.to_string()).unwrap_or_default();
        let WithETag { etag, value } =
            self.0.entries(&caller, hotel).entry_of::<RoomTypeInput>(&stored, &id)?;
        Ok(Created { location: format!("/v1/hotels/{}/room-types/{id}", stored.hotel.id), etag, value })
    }

    /// Get a room type
    ///
    /// With its rate plans. The `ETag` is the version of the hotel.
    #[oai(path = "/hotels/:hotel_id/room-types/:room_type_id", method = "get", operation_id = "getRoomType")]
    async fn get_room_type(
        &self,
        #[oai(scope = "scope::HOTEL_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "room_type_id")] id::Path(room_type): id::Path<RoomTypeId>,
    ) -> Result<WithETag<Schema<RoomTypeInput>>, ApiError> {
        self.0.entries(&caller, hotel).get::<RoomTypeInput>(&room_type.to_string()).await
    }

    /// Change a room type
    ///
    /// A number of rooms below the rooms held or sold on a night is refused; the problem names the night.
    #[oai(
        path = "/hotels/:hotel_id/room-types/:room_type_id",
        method = "patch",
        operation_id = "updateRoomType"
    )]
    async fn update_room_type(
        &self,
        #[oai(scope = "scope::HOTEL_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "room_type_id")] id::Path(room_type): id::Path<RoomTypeId>,
        request: &poem::Request,
        change: Unchecked<Update<RoomTypeInput>, true>,
    ) -> Result<WithETag<Schema<RoomTypeInput>>, ApiError> {
        let sent = request.data::<WrittenBack>().and_then(|sent| sent.0["rate_plans"].as_array());
        let patch = |room_type: &mut RoomTypeInput, faults: &mut Faults| {
            let stored: Vec<_> = room_type.rate_plans.iter().map(|input| input.plan.id).collect();
            room_type.patch(&change.0, faults);
            // Rate plans that are written back keep their ids under new names.
            let sent = sent.filter(|_| change.0.get("rate_plans").is_some()).into_iter().flatten();
            for (input, sent) in room_type.rate_plans.iter_mut().zip(sent) {
                let id = sent["id"].as_str().and_then(|id| id.parse().ok());
                input.plan.id = id.filter(|id| stored.contains(id)).unwrap_or(input.plan.id);
            }
        };
        let entries = self.0.entries(&caller, hotel).if_match(expect);
        entries.update::<RoomTypeInput>(&room_type.to_string(), patch).await
    }
}

fn with_etag(hotel: ManagedHotel) -> WithETag<HotelResponse> {
    WithETag::new(hotel.version.into(), hotel.into())
}
