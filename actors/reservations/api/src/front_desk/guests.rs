//! Operations on the records of guests.

use api_types::{Body, Id, Schema, Scoped, Update, id};
use contracts::reservations::{
    ChangedGuest, ContactDetails, CreateGuest, FindRegistered, FoundPerson, GetGuest, GuestPosition,
    GuestRecord, ListChangedGuests, ListGuestReservations, ListGuests, MergeGuests, Position, UpdateGuest,
};
use domain::{GuestId, HotelId, ReservationId};
use edge::{ApiError, Created, Cursor, Expected, Json, Limit, Page, SignedIn, Unchecked, WithETag};
use input::Input;
use poem_openapi::param::Query as Parameter;
use poem_openapi::{Object, OpenApi};
use protocol::Timestamp;

use crate::reservation::response::ReservationResponse;
use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

/// A guest of a hotel. Reservations refer to it, and keep the contact details with which they were made.
#[derive(Input)]
#[input(name = "GuestRecord")]
struct GuestBody {
    /// `gue_…`
    #[input(read_only)]
    id: GuestId,
    #[input(flatten)]
    details: ContactDetails,
    /// When it was last changed.
    #[input(domain::input::Instant, read_only)]
    updated_at: Timestamp,
}

/// A guest in a list.
#[derive(Default, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct GuestItem {
    /// `gue_…`
    id: String,
    /// The full name. Absent only if the record is `deleted`.
    name: Option<String>,
    /// The email address.
    email: Option<String>,
    /// The phone number.
    phone: Option<String>,
    /// Street and number.
    address: Option<String>,
    /// The postcode.
    postcode: Option<String>,
    /// The city, town or village.
    city: Option<String>,
    /// The country of residence (ISO 3166-1 alpha-2).
    country: Option<String>,
    /// The guest's language (such as `de` or `pt-PT`).
    language: Option<String>,
    /// When the record was last changed, or deleted. Absent with `in_register`.
    updated_at: Option<edge::Instant>,
    /// With `updated_since`: true if the record was erased, merged, or removed with its last reservation. Delete your copy.
    deleted: Option<bool>,
    /// With `deleted`: the record that it was merged into.
    merged_into_id: Option<Id<GuestId>>,
    /// With `in_register`: the date of birth, if the register has it.
    born_on: Option<edge::Date>,
    /// With `in_register`: the reservation of the person's latest stay.
    reservation_id: Option<Id<ReservationId>>,
}

/// The second record of a guest.
#[derive(Input)]
struct GuestMerge {
    /// The record that ends.
    duplicate_id: GuestId,
}

fn body(record: GuestRecord) -> Schema<GuestBody> {
    Schema(GuestBody { id: record.id, details: record.details, updated_at: record.updated_at })
}

fn with_etag(record: GuestRecord) -> WithETag<Schema<GuestBody>> {
    WithETag::new(record.version.into(), body(record))
}

fn item(record: GuestRecord) -> GuestItem {
    let ContactDetails { name, email, phone, address, postcode, city, country, language } = record.details;
    GuestItem {
        id: record.id.to_string(),
        name: Some(name),
        email,
        phone,
        address,
        postcode,
        city,
        country,
        language,
        updated_at: Some(record.updated_at.into()),
        ..GuestItem::default()
    }
}

fn changed_item(ChangedGuest { at, id, record, merged_into }: ChangedGuest) -> GuestItem {
    let deleted = || GuestItem {
        id: id.to_string(),
        updated_at: Some(at.into()),
        deleted: Some(true),
        merged_into_id: merged_into.map(Id),
        ..GuestItem::default()
    };
    record.map_or_else(deleted, item)
}

fn registered_item(person: FoundPerson) -> GuestItem {
    GuestItem {
        id: person.id.to_string(),
        name: Some(person.name),
        born_on: person.born_on.map(api_types::date),
        reservation_id: Some(Id(person.reservation)),
        ..GuestItem::default()
    }
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Guests")]
impl Api {
    /// List or find guests
    ///
    /// Without `q`, all guests by name. A page of a search can be short and still have a next page.
    #[oai(path = "/hotels/:hotel_id/guests", method = "get", operation_id = "listGuests")]
    #[allow(clippy::too_many_arguments, reason = "each is a parameter of the operation")]
    async fn list(
        &self,
        #[oai(scope = "ListGuests::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The beginnings of words of the name or the postal address (`muller` and `mueller` find Müller), the phone number in national
        /// or international form, the email address, a booking number, or the room of a guest in house
        #[oai(validator(max_length = 254))]
        q: Parameter<Option<String>>,
        /// Finds people in the guest register by the name in `q` instead, companions included. Their ids are not those of records:
        /// only `exportPersonalData` and `erasePersonalData` take them
        in_register: Parameter<Option<bool>>,
        /// Only if changed or deleted at or after this instant, in the order of the changes. Not with `q` or `in_register`
        updated_since: Parameter<Option<edge::Instant>>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<GuestItem>>, ApiError> {
        let text = q.0.unwrap_or_default();
        if let Some(since) = updated_since.0.map(Timestamp::from) {
            if !text.is_empty() || in_register.0 == Some(true) {
                return Err(ApiError::invalid(
                    "/updated_since",
                    "not-with",
                    "cannot be combined with a search",
                ));
            }
            let list = self.0.cursors.list_for(&caller, &("listGuests by change", hotel, since));
            let after = list.decode(cursor.0)?.unwrap_or((since, GuestId(0)));
            let request = ListChangedGuests { hotel, after, limit: limit.0.with_next() };
            let guests = self.0.call(&caller.call(), request).await?;
            return Ok(Json(list.page(guests, limit.0, |one| (one.at, one.id)).map(changed_item)));
        }
        if in_register.0 == Some(true) {
            let list = self.0.cursors.list_for(&caller, &("listGuests in the register", hotel, &text));
            let after = list.decode::<GuestId>(cursor.0)?;
            let request = FindRegistered { hotel, text, after, limit: limit.0.count() };
            let page = self.0.call(&caller.call(), request).await?;
            return Ok(Json(list.page_until(page.items, page.next).map(registered_item)));
        }
        let list = self.0.cursors.list_for(&caller, &("listGuests", hotel, &text));
        let after = list.decode::<GuestPosition>(cursor.0)?;
        let request = ListGuests { hotel, text, after, limit: limit.0.count(), with_reservations: false };
        let page = self.0.call(&caller.call(), request).await?;
        Ok(Json(list.page_until(page.items, page.next).map(item)))
    }

    /// Add a guest
    ///
    /// For a guest who has no reservation yet. A reservation gets its record by itself when it is confirmed.
    #[oai(path = "/hotels/:hotel_id/guests", method = "post", operation_id = "createGuest")]
    async fn create(
        &self,
        #[oai(scope = "CreateGuest::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        new: Body<GuestBody>,
    ) -> Result<Created<Schema<GuestBody>>, ApiError> {
        let details = new.0.details;
        let record = self.0.call(&caller.call(), CreateGuest { hotel, details }).await?;
        let location = format!("/v1/hotels/{}/guests/{}", record.hotel, record.id);
        Ok(Created::new(location, record.version.into(), body(record)))
    }

    /// Get a guest
    ///
    /// The id of a record that was merged into another one returns that one, with its own `id`.
    #[oai(path = "/hotels/:hotel_id/guests/:guest_id", method = "get", operation_id = "getGuest")]
    async fn get(
        &self,
        #[oai(scope = "GetGuest::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "guest_id")] id::Path(guest): id::Path<GuestId>,
    ) -> Result<WithETag<Schema<GuestBody>>, ApiError> {
        let request = GetGuest { hotel, guest };
        self.0.call(&caller.call(), request).await.map(with_etag)
    }

    /// Change a guest
    ///
    /// The guest's reservations keep their own contact details, to which their mails are sent.
    #[oai(path = "/hotels/:hotel_id/guests/:guest_id", method = "patch", operation_id = "updateGuest")]
    async fn update(
        &self,
        #[oai(scope = "UpdateGuest::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "guest_id")] id::Path(guest): id::Path<GuestId>,
        change: Unchecked<Update<GuestBody>, true>,
    ) -> Result<WithETag<Schema<GuestBody>>, ApiError> {
        let call = caller.call();
        let stored = self.0.call(&call, GetGuest { hotel, guest }).await?;
        let details = api_types::patched_part(stored.details, &change)?;
        let request = UpdateGuest { hotel, guest, details, expect: expect.or(Some(stored.version)) };
        self.0.call(&call, request).await.map(with_etag)
    }

    /// List the reservations of a guest
    ///
    /// Those that the guest has made or has a room in, the latest check-out first.
    #[oai(
        path = "/hotels/:hotel_id/guests/:guest_id/reservations",
        method = "get",
        operation_id = "listGuestReservations"
    )]
    async fn reservations(
        &self,
        #[oai(scope = "ListGuestReservations::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "guest_id")] id::Path(guest): id::Path<GuestId>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<ReservationResponse>>, ApiError> {
        let call = caller.call();
        let list = self.0.cursors.list_for(&caller, &("listGuestReservations", guest));
        let after = list.decode::<Position>(cursor.0)?;
        let request = ListGuestReservations { hotel, guest, after, limit: limit.0.count() };
        let page = self.0.call(&call, request).await?;
        Ok(Json(self.0.page(&call, &list, page).await))
    }

    /// Merge a duplicate into a guest
    ///
    /// The reservations and notes of the duplicate move to the guest, whose details keep their values and get those that they lack.
    /// The id of the duplicate then stands for the guest. It cannot be undone, and repeating it changes nothing. 422 if the duplicate
    /// has more than 200 reservations: merge the other way round.
    #[oai(path = "/hotels/:hotel_id/guests/:guest_id/merge", method = "post", operation_id = "mergeGuests")]
    async fn merge(
        &self,
        #[oai(scope = "MergeGuests::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The guest whose record stays
        #[oai(name = "guest_id")]
        id::Path(guest): id::Path<GuestId>,
        merge: Body<GuestMerge>,
    ) -> Result<WithETag<Schema<GuestBody>>, ApiError> {
        let request = MergeGuests { hotel, guest, duplicate: merge.0.duplicate_id, expect };
        self.0.call(&caller.call(), request).await.map(with_etag)
    }
}
