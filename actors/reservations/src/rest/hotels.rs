//! Operations on hotels and their room types, for staff. The API calls hotels properties.

use contracts::reservations::{
    AddRoomType, GetManagedHotel, ListManagedHotels, ManagedHotel, Precondition, PutHotel,
};
use domain::{Hotel, HotelId, RoomTypeId};
use edge::{
    ApiError, Created, Cursor, IdempotencyKey, IfMatch, Json, Limit, MergePatch, Page, SignedIn, WithETag,
};
use group::Call;
use poem_openapi::OpenApi;
use poem_openapi::param::{Header, Path, Query as Parameter};
use protocol::Timestamp;

use super::hotel::{HotelResponse, PropertyRoomTypeUpdate, PropertyUpdate, invalid};
use super::import::{ImportResults, import};
use super::import_items::ImportItems;
use super::{Shared, Tag, expected_version};
use crate::hotel::import::{PropertyCreate, PropertyRoomTypeCreate, validate, validate_room_type};

pub(super) struct Api(pub Shared);

#[OpenApi(prefix_path = "/v1", tag = "Tag::Properties")]
impl Api {
    /// Create a property
    ///
    /// With its room types and rate plans. The id follows from the `reference`, which must be new: 409 `reference-taken`
    /// otherwise.
    #[oai(path = "/properties", method = "post", operation_id = "createProperty")]
    async fn create(
        &self,
        #[oai(scope = "api_types::scope::HOTEL_MANAGE")] caller: SignedIn,
        #[oai(name = "Idempotency-Key")] key: Header<Option<IdempotencyKey>>,
        new: Json<PropertyCreate>,
    ) -> Result<Created<HotelResponse>, ApiError> {
        let hotel = validate(&new.0).map_err(invalid)?;
        let call = caller.call_with(key.0.as_ref(), "createProperty", &hotel.id.to_string());
        let created = self.put(&call, hotel, Precondition::Absent).await?;
        Ok(Created::new(
            format!("/v1/properties/{}", created.hotel.id),
            created.version.into(),
            created.into(),
        ))
    }

    /// List the properties that you manage
    ///
    /// Sorted by id, including those that cannot be booked.
    #[oai(path = "/properties", method = "get", operation_id = "listProperties")]
    async fn list(
        &self,
        #[oai(scope = "api_types::scope::HOTEL_MANAGE")] caller: SignedIn,
        /// Only if changed at or after this instant. A page may then have few items, or none, and still have a next page.
        updated_since: Parameter<Option<edge::Instant>>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<HotelResponse>>, ApiError> {
        let updated_since = updated_since.0.map(Timestamp::from);
        let operation = ("listProperties", updated_since);
        let cursors = self.0.cursors.of(&caller);
        let after = cursors.decode::<HotelId>(&operation, cursor.0)?;
        // With a filter, larger pages need fewer calls. One more hotel shows whether there is a next page.
        let size = 1 + if updated_since.is_some() { usize::from(Limit::MAX) } else { limit.0.get() };
        let (call, missing) = (&caller.call(), &group::Missing::default());
        let read = |after: Option<HotelId>| async move {
            let request = ListManagedHotels { after, limit: u32::try_from(size).unwrap_or(101) };
            let pages = self.0.call_available_shards(call, request).await?;
            // Each hotel is in one shard, so there are no duplicates.
            let mut found: Vec<_> = missing.note(pages).into_iter().flatten().collect();
            found.sort_by_key(|managed| managed.hotel.id);
            found.truncate(size);
            let more = found.len() == size;
            Ok::<_, ApiError>((found, more))
        };
        let matches = |managed: &ManagedHotel| updated_since.is_none_or(|since| managed.updated_at >= since);
        let found = edge::read_matching(limit.0.get(), after, |managed| managed.hotel.id, matches, read);
        let (found, next) = found.await?;
        let next_cursor = next.map(|next| cursors.encode(&operation, &next));
        Ok(Json(Page {
            items: found.into_iter().map(Into::into).collect(),
            next_cursor,
            unreachable: missing.groups(),
        }))
    }

    /// Import properties
    ///
    /// Creates or updates the property with the `reference` of each item, at most 200 or 1 MiB. The response has one result for
    /// each; an item that fails does not affect the others and can be retried. Instead of an array, the body may have one JSON
    /// object on each line (NDJSON, `application/x-ndjson`).
    #[oai(path = "/properties/import", method = "post", operation_id = "importProperties")]
    async fn import(
        &self,
        #[oai(scope = "api_types::scope::HOTEL_MANAGE")] caller: SignedIn,
        items: ImportItems,
    ) -> Result<Json<ImportResults>, ApiError> {
        let call = caller.call();
        // Lines are refused one by one. This call refuses callers who may not import at all, even with an empty file.
        self.0.call_available_shards(&call, ListManagedHotels { after: None, limit: 1 }).await?;
        import(&self.0, &call, items.0).await.map(Json)
    }

    /// Get a property
    ///
    /// With all of its room types and rate plans, including those that are off sale.
    #[oai(path = "/properties/:property_id", method = "get", operation_id = "getProperty")]
    async fn get(
        &self,
        #[oai(scope = "api_types::scope::HOTEL_MANAGE")] caller: SignedIn,
        /// The property
        property_id: Path<String>,
    ) -> Result<WithETag<HotelResponse>, ApiError> {
        self.read(&caller.call(), &property_id).await.map(with_etag)
    }

    /// Change a property
    ///
    /// Its location and its reference cannot be changed.
    #[oai(path = "/properties/:property_id", method = "patch", operation_id = "updateProperty")]
    async fn update(
        &self,
        #[oai(scope = "api_types::scope::HOTEL_MANAGE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The property
        property_id: Path<String>,
        change: MergePatch<PropertyUpdate>,
    ) -> Result<WithETag<HotelResponse>, ApiError> {
        let expected = expected_version(if_match.0.as_ref())?;
        let call = caller.call();
        let found = self.read(&call, &property_id).await?;
        let hotel = change.0.apply(&found.hotel)?;
        let stored = self.put(&call, hotel, Precondition::Version(expected.unwrap_or(found.version))).await?;
        Ok(with_etag(stored))
    }

    /// Add a room type
    ///
    /// Returns the property. `Location` has the path of the room type.
    #[oai(path = "/properties/:property_id/room-types", method = "post", operation_id = "createRoomType")]
    async fn add_room_type(
        &self,
        #[oai(scope = "api_types::scope::HOTEL_MANAGE")] caller: SignedIn,
        #[oai(name = "Idempotency-Key")] key: Header<Option<IdempotencyKey>>,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The property
        property_id: Path<String>,
        new: Json<PropertyRoomTypeCreate>,
    ) -> Result<Created<HotelResponse>, ApiError> {
        let expect = expected_version(if_match.0.as_ref())?;
        let hotel = api_types::id_in_path::<HotelId>(&property_id)?;
        let room_type = validate_room_type(hotel, &new.0).map_err(invalid)?;
        let (name, active) = (room_type.name.clone(), room_type.active);
        let call = caller.call_with(key.0.as_ref(), "createRoomType", &property_id);
        let stored = self.0.call(&call, AddRoomType { hotel, room_type, expect }).await?;
        // The state decides on the id. The latest of this name is the first one.
        let added = stored.hotel.room_types.iter().find(|known| known.name == name && known.active == active);
        let location = match added {
            Some(added) => format!("/v1/properties/{hotel}/room-types/{}", added.id),
            None => format!("/v1/properties/{hotel}"),
        };
        Ok(Created::new(location, stored.version.into(), stored.into()))
    }

    /// Change a room type
    ///
    /// A number of rooms below the rooms held or sold on a night is refused; the problem names the night.
    #[oai(
        path = "/properties/:property_id/room-types/:room_type_id",
        method = "patch",
        operation_id = "updateRoomType"
    )]
    async fn update_room_type(
        &self,
        #[oai(scope = "api_types::scope::HOTEL_MANAGE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The property
        property_id: Path<String>,
        /// The room type
        room_type_id: Path<String>,
        change: MergePatch<PropertyRoomTypeUpdate>,
    ) -> Result<WithETag<HotelResponse>, ApiError> {
        let expected = expected_version(if_match.0.as_ref())?;
        let id = api_types::id_in_path::<RoomTypeId>(&room_type_id)?;
        let call = caller.call();
        let found = self.read(&call, &property_id).await?;
        let mut hotel = found.hotel;
        let missing = || ApiError::not_found("There is no such room type.");
        let at = hotel.room_types.iter().position(|room_type| room_type.id == id).ok_or_else(missing)?;
        hotel.room_types[at] = change.0.apply(&hotel, &hotel.room_types[at])?;
        let stored = self.put(&call, hotel, Precondition::Version(expected.unwrap_or(found.version))).await?;
        Ok(with_etag(stored))
    }
}

impl Api {
    async fn read(&self, call: &Call, id: &str) -> Result<ManagedHotel, ApiError> {
        self.0.call(call, GetManagedHotel { hotel: api_types::id_in_path(id)? }).await
    }

    async fn put(&self, call: &Call, hotel: Hotel, expect: Precondition) -> Result<ManagedHotel, ApiError> {
        self.0.call(call, PutHotel { hotel, expect }).await
    }
}

fn with_etag(hotel: ManagedHotel) -> WithETag<HotelResponse> {
    WithETag::new(hotel.version.into(), hotel.into())
}
