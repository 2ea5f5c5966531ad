//! Operations on hotels and their room types, for staff. The API calls hotels properties.

use api_types::{Creation, Members, Update, scope};
use contracts::reservations::{GetManagedHotel, ListManagedHotels, ManagedHotel};
use domain::input::{HotelInput, RoomTypeInput};
use domain::{HotelId, RoomTypeId};
use edge::{ApiError, Created, Cursor, IfMatch, Json, Limit, Page, SignedIn, Unchecked, WithETag};
use group::Call;
use input::{Code, Faults, Input};
use poem_openapi::param::{Header, Path, Query as Parameter};
use poem_openapi::{Object, OpenApi};
use protocol::Timestamp;
use use_cases::hotels::{self, Edit, Rejected};

use super::import::{ImportResults, import};
use super::import_items::ImportItems;
use super::warnings::{self, PropertyWarning};
use crate::rest::{Shared, Tag, expected_version, problem};

/// A property.
#[derive(Debug, Clone, Object)]
#[oai(rename = "Property")]
struct HotelResponse {
    #[oai(flatten)]
    hotel: Members<HotelInput>,
    /// When it was last changed.
    updated_at: edge::Instant,
    /// Values of the location that do not fit the coordinates. Omitted if there are none.
    #[oai(skip_serializing_if_is_none)]
    warnings: Option<Vec<PropertyWarning>>,
}

impl From<ManagedHotel> for HotelResponse {
    fn from(ManagedHotel { hotel, updated_at, .. }: ManagedHotel) -> Self {
        Self {
            hotel: HotelInput::shown(&hotel).into(),
            updated_at: updated_at.into(),
            warnings: warnings::of(&hotel),
        }
    }
}

/// `body` is the path of the request's body within the hotel.
pub(super) fn rejection(rejected: Rejected, body: &str) -> ApiError {
    match rejected {
        Rejected::Invalid(faults) => api_types::invalid(faults.below(body)),
        Rejected::Failed(failure) => edge::api_error(failure, problem),
    }
}

pub(in crate::rest) struct Api(pub Shared);

#[OpenApi(prefix_path = "/v1", tag = "Tag::Properties")]
impl Api {
    /// Create a property
    ///
    /// With its room types and rate plans. The id follows from the `reference`, which must be new: 409 `reference-taken`
    /// otherwise.
    #[oai(path = "/properties", method = "post", operation_id = "createProperty")]
    async fn create(
        &self,
        #[oai(scope = "scope::HOTEL_WRITE")] caller: SignedIn,
        new: Unchecked<Creation<HotelInput>>,
    ) -> Result<Created<HotelResponse>, ApiError> {
        let mut edit = Edit::from(HotelInput::blank());
        edit.input = HotelInput::read(&new.0, &mut edit.faults);
        let call = caller.call().part(&edit.input.hotel.id.to_string());
        let created =
            hotels::save(&self.0.client, &call, None, edit).await.map_err(|why| rejection(why, ""))?;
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
        #[oai(scope = "scope::HOTEL_READ")] caller: SignedIn,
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
        #[oai(scope = "scope::HOTEL_WRITE")] caller: SignedIn,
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
    #[oai(path = "/properties/:hotel_id", method = "get", operation_id = "getProperty")]
    async fn get(
        &self,
        #[oai(scope = "scope::HOTEL_READ")] caller: SignedIn,
        /// The property
        hotel_id: Path<String>,
    ) -> Result<WithETag<HotelResponse>, ApiError> {
        self.read(&caller.call(), &hotel_id).await.map(with_etag)
    }

    /// Change a property
    ///
    /// Its reference and its currency cannot be changed. Rate plans follow the seasons and terms that they name.
    #[oai(path = "/properties/:hotel_id", method = "patch", operation_id = "updateProperty")]
    async fn update(
        &self,
        #[oai(scope = "scope::HOTEL_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The property
        hotel_id: Path<String>,
        change: Unchecked<Update<HotelInput>, true>,
    ) -> Result<WithETag<HotelResponse>, ApiError> {
        let expected = expected_version(if_match.0.as_ref())?;
        let call = caller.call();
        let found = self.read(&call, &hotel_id).await?;
        let mut edit = Edit::from(HotelInput::of(&found.hotel));
        input::patch(&mut edit.input, &change.0, &mut edit.faults);
        self.save(&call, found, expected, edit, "").await
    }

    /// Add a room type
    ///
    /// Returns the property. `Location` has the path of the room type.
    #[oai(path = "/properties/:hotel_id/room-types", method = "post", operation_id = "createRoomType")]
    async fn add_room_type(
        &self,
        #[oai(scope = "scope::HOTEL_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The property
        hotel_id: Path<String>,
        new: Unchecked<Creation<RoomTypeInput>>,
    ) -> Result<Created<HotelResponse>, ApiError> {
        let expect = expected_version(if_match.0.as_ref())?;
        let (found, mut faults) = (self.read(&caller.call(), &hotel_id).await?, Faults::default());
        let new = faults.at("room_types/0", |faults| RoomTypeInput::read(&new.0, faults));
        let call = caller.call();
        let added = hotels::add_room_type(&self.0.client, &call, &found, (new, faults), expect).await;
        let (stored, id) = added.map_err(|why| rejection(why, "/room_types/0"))?;
        let room_type = id.map(|id| format!("/room-types/{id}")).unwrap_or_default();
        let location = format!("/v1/properties/{}{room_type}", stored.hotel.id);
        Ok(Created::new(location, stored.version.into(), stored.into()))
    }

    /// Change a room type
    ///
    /// A number of rooms below the rooms held or sold on a night is refused; the problem names the night.
    #[oai(
        path = "/properties/:hotel_id/room-types/:room_type_id",
        method = "patch",
        operation_id = "updateRoomType"
    )]
    async fn update_room_type(
        &self,
        #[oai(scope = "scope::HOTEL_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The property
        hotel_id: Path<String>,
        /// The room type
        room_type_id: Path<String>,
        change: Unchecked<Update<RoomTypeInput>, true>,
    ) -> Result<WithETag<HotelResponse>, ApiError> {
        let expected = expected_version(if_match.0.as_ref())?;
        let id = api_types::id_in_path::<RoomTypeId>(&room_type_id)?;
        let call = caller.call();
        let found = self.read(&call, &hotel_id).await?;
        let missing = || ApiError::not_found("There is no such room type.");
        let at =
            found.hotel.room_types.iter().position(|room_type| room_type.id == id).ok_or_else(missing)?;
        let (mut edit, path) = (Edit::from(HotelInput::of(&found.hotel)), format!("/room_types/{at}"));
        edit.faults.at(&path[1..], |faults| {
            input::patch(&mut edit.input.room_types[at], &change.0, faults);
            // A repetition is reported at this room type, also if the other one comes later.
            let own = &edit.input.room_types[at].room_type;
            for other in found.hotel.room_types.iter().filter(|other| other.id != id) {
                let is_namesake = own.active && other.active && own.name == other.name;
                faults.require("name", !is_namesake, Code::new("repeated"));
                let is_taken = own.reference.is_some() && own.reference == other.reference;
                faults.require("reference", !is_taken, Code::new("repeated"));
            }
        });
        self.save(&call, found, expected, edit, &path).await
    }
}

impl Api {
    async fn read(&self, call: &Call, id: &str) -> Result<ManagedHotel, ApiError> {
        self.0.call(call, GetManagedHotel { hotel: api_types::id_in_path(id)? }).await
    }

    async fn save(
        &self,
        call: &Call,
        found: ManagedHotel,
        expected: Option<u32>,
        edit: Edit,
        body: &str,
    ) -> Result<WithETag<HotelResponse>, ApiError> {
        let stored = ManagedHotel { version: expected.unwrap_or(found.version), ..found };
        hotels::save(&self.0.client, call, Some(&stored), edit)
            .await
            .map(with_etag)
            .map_err(|why| rejection(why, body))
    }
}

fn with_etag(hotel: ManagedHotel) -> WithETag<HotelResponse> {
    WithETag::new(hotel.version.into(), hotel.into())
}
