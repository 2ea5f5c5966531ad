//! Operations of the front desk's pages: bookings that staff make, the history and notes of a reservation, and the changes of a
//! calendar.

use api_types::scope;
use contracts::reservations::{
    AddNote, BookForGuest, DeskPayment, GetReservation, Guest, GuestDetails, ListCalendarChanges, ListNotes,
    Note, RecordedChange, Reservation, TimelineEntry, UndoCalendarChange,
};
use domain::HotelId;
use edge::{ApiError, Created, IfMatch, Json, NoContent, OptionalLimit, Page, Paging, SignedIn};
use poem_openapi::param::{Header, Path, Query as Parameter};
use poem_openapi::{Enum, Object, OpenApi};

use crate::rest::reservation::operations::{line, prose};
use crate::rest::reservation::response::ReservationResponse;
use crate::rest::reservation::stays::StayCreate;
use crate::rest::{Shared, Tag, expected_version};

pub(in crate::rest) struct Api(pub Shared);

/// A guest for whom staff books.
#[derive(Object)]
pub(in crate::rest) struct DeskGuest {
    /// The full name.
    #[oai(validator(min_length = 1, max_length = 120))]
    name: String,
    /// The email address; without one, no mails are sent.
    #[oai(validator(min_length = 3, max_length = 254))]
    email: Option<String>,
    /// The phone number, with country code.
    #[oai(validator(max_length = 32))]
    phone: Option<String>,
    /// The language of mails and documents, a tag of BCP 47 such as `ja`. English without one.
    #[oai(validator(min_length = 2, max_length = 35, pattern = "^[A-Za-z]{2,8}(-[A-Za-z0-9]{1,8})*$"))]
    language: Option<String>,
    /// The country of residence (ISO 3166-1 alpha-2), for statistics.
    #[oai(validator(min_length = 2, max_length = 2, pattern = "^[A-Z]{2}$"))]
    pub country: Option<String>,
}

/// How a guest for whom staff books pays.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "snake_case")]
enum DeskPaymentPlace {
    /// By card: the rooms are held until `POST /v1/payments` has succeeded.
    Card,
    /// At the hotel, now or later: the reservation is confirmed at once.
    AtHotel,
    /// As `at_hotel`, and the guest is mailed a link to pay the stay. It needs `guest.email`.
    Link,
}

/// A reservation that staff makes for a guest.
#[derive(Object)]
struct DeskReservationCreate {
    /// The sealed offer. Required without `stays`.
    #[oai(validator(min_length = 10, max_length = 20000))]
    offer: Option<String>,
    /// In place of `offer`: several offers of one hotel, whose dates leave no night out. All are held, or none.
    #[oai(validator(min_items = 1, max_items = 10))]
    stays: Option<Vec<StayCreate>>,
    /// Extras to book, in place of those in the offer. They are added to its total at the hotel's current prices.
    #[oai(validator(max_items = 20))]
    extras: Option<Vec<api_types::ExtraChoice>>,
    /// The guest.
    guest: DeskGuest,
    /// Special requests of the guest.
    #[oai(validator(max_length = 1000))]
    requests: Option<String>,
    /// The hotel's own reference.
    #[oai(validator(min_length = 1, max_length = 100))]
    reference: Option<String>,
    /// How the guest pays.
    payment: DeskPaymentPlace,
    /// The price of the rooms with all taxes, in place of that of the offer. Extras are added to it.
    agreed_price: Option<api_types::Money>,
    /// Why restrictions and closed nights do not apply. Such offers are listed with `override_restrictions`.
    #[oai(validator(min_length = 1, max_length = 200))]
    override_reason: Option<String>,
    /// Whether the guests leave on the day of their arrival. The offer is for that night, and `payment` is `at_hotel`. The price is an
    /// incidental on the folio. The rooms are taken until the guests are checked out, and reports count no night.
    #[oai(default)]
    day_use: bool,
    /// The numbered room for the first stay of its type, or else for the first stay. If it is not free, nothing is booked: 409
    /// `room-taken`. A reservation that is held gets it when it is paid, if it is still free.
    #[oai(validator(max_length = 64))]
    room_id: Option<String>,
}

/// A note for colleagues.
#[derive(Object)]
struct NoteCreate {
    /// The note. The guest does not see it.
    #[oai(validator(min_length = 1, max_length = 1000))]
    text: String,
    /// Whether it is about the guest, and not about this stay. The guest's profile lists such notes.
    #[oai(default)]
    about_guest: bool,
}

/// A note for colleagues.
#[derive(Object)]
struct ReservationNote {
    /// Identifies it within the reservation.
    id: String,
    /// The reservation.
    reservation_id: String,
    /// When it was written.
    at: edge::Instant,
    /// The user or client that wrote it.
    by: String,
    /// The note.
    text: String,
    /// Whether it is about the guest. Only such notes can be removed.
    about_guest: bool,
}

/// An entry in the history of a reservation.
#[derive(Debug, Clone, Object)]
struct HistoryEntry {
    /// When it happened.
    at: edge::Instant,
    /// The event, as in `timeline` of the reservation; `note` for a note; `restrictions_overridden` and `line_posted`.
    what: String,
    /// Who did it: a user, a client, a guest's session or the bearer of the secret link. Absent if a service or a timer did it.
    #[oai(skip_serializing_if_is_none)]
    by: Option<String>,
    /// The text of a note, the reason for an override, or the description of a line.
    #[oai(skip_serializing_if_is_none)]
    text: Option<String>,
}

/// A change of a calendar that was made.
#[derive(Debug, Clone, Object)]
struct CalendarChange {
    /// Counts the changes of the property.
    number: u32,
    /// When it was made.
    at: edge::Instant,
    /// The user or client that made it.
    by: String,
    /// The room types.
    room_type_ids: Vec<String>,
    /// The first night.
    from: edge::Date,
    /// The last night, included.
    to: edge::Date,
    /// Whether it was undone.
    undone: bool,
}

impl From<RecordedChange> for CalendarChange {
    fn from(change: RecordedChange) -> Self {
        Self {
            number: change.number,
            at: change.at.into(),
            by: change.by,
            room_type_ids: change.room_types.iter().map(ToString::to_string).collect(),
            from: api_types::date(change.nights.from),
            to: api_types::date(change.nights.to),
            undone: change.undone,
        }
    }
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Properties")]
impl Api {
    /// Book for a guest
    ///
    /// For staff, by phone or at the desk. The reservation belongs to the hotel. A guest who pays at the hotel is booked at once;
    /// record the payment with `POST /v1/payments` and the payment method `cash`, `card_terminal` or `bank_transfer`. Refused like other
    /// reservations: 409 `sold-out`, `stop-sell`, `stay-restricted` or `inactive`, 410 `offer-expired`.
    #[oai(path = "/properties/:hotel_id/reservations", method = "post", operation_id = "bookForGuest")]
    async fn book(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        /// The property
        hotel_id: Path<String>,
        new: Json<DeskReservationCreate>,
    ) -> Result<Created<ReservationResponse>, ApiError> {
        let hotel = api_types::id_in_path::<HotelId>(&hotel_id)?;
        let new = new.0;
        let (offer, guest_names) = self.0.open_offers(new.offer, new.stays)?;
        if offer.hotel != hotel {
            return Err(ApiError::invalid("/offer", "not a valid offer of this property"));
        }
        let language = new.guest.language.clone().unwrap_or_default();
        let details =
            GuestDetails { language, country: new.guest.country.clone(), ..GuestDetails::default() };
        let room = new.room_id.map(|id| id.parse()).transpose();
        let agreed_price =
            new.agreed_price.map(|price| price.amount_in(offer.currency, "/agreed_price")).transpose()?;
        let request = BookForGuest {
            quote: self.0.with_extras(&caller.call(), offer, new.extras).await?,
            guest: checked(new.guest)?,
            requests: prose(new.requests, "/requests")?,
            reference: line(new.reference, "/reference")?,
            payment: match new.payment {
                DeskPaymentPlace::Card => DeskPayment::Card,
                DeskPaymentPlace::AtHotel => DeskPayment::AtHotel,
                DeskPaymentPlace::Link => DeskPayment::Link,
            },
            details,
            guest_names,
            agreed_price,
            override_reason: line(new.override_reason, "/override_reason")?,
            is_day_use: new.day_use,
            room: room.map_err(|_| ApiError::invalid("/room_id", "not the id of a room"))?,
        };
        let call = caller.call();
        let booked = self.0.call(&call, request).await?;
        let (location, version) = (format!("/v1/reservations/{}", booked.id), booked.version.into());
        Ok(Created::new(location, version, self.0.response(&caller.call(), booked).await))
    }

    /// Get the history of a reservation
    ///
    /// For staff: events, who caused them, and colleagues' notes, in chronological order.
    #[oai(
        path = "/reservations/:reservation_id/history",
        method = "get",
        operation_id = "listReservationHistory"
    )]
    async fn history(
        &self,
        #[oai(scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        /// The reservation
        reservation_id: Path<String>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<HistoryEntry>>, ApiError> {
        let (reservation, call) = (api_types::id_in_path(&reservation_id)?, caller.call());
        let notes = self.0.call(&call, ListNotes { reservation }).await?;
        let found = self.0.call(&call, GetReservation { reservation }).await?;
        let key = |entry: &HistoryEntry| (entry.at.0, entry.what.clone());
        paging.page(&self.0.cursors, limit.0, entries(found, notes), key).map(Json)
    }

    /// Add a note to a reservation
    ///
    /// For colleagues: guests do not see it. A reservation has at most 100 notes.
    #[oai(
        path = "/reservations/:reservation_id/notes",
        method = "post",
        operation_id = "createReservationNote"
    )]
    async fn add_note(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The reservation
        reservation_id: Path<String>,
        new: Json<NoteCreate>,
    ) -> Result<edge::CreatedUnversioned<ReservationNote>, ApiError> {
        let expect = expected_version(if_match.0.as_ref())?;
        let reservation = api_types::id_in_path(&reservation_id)?;
        let (is_about_guest, text) =
            (new.0.about_guest, prose(Some(new.0.text), "/text")?.unwrap_or_default());
        self.0
            .call(&caller.call(), AddNote { reservation, text: text.clone(), is_about_guest, expect })
            .await?;
        let notes = self.0.call(&caller.call(), ListNotes { reservation }).await?;
        let added =
            notes.into_iter().rfind(|note| note.text == text && note.is_about_guest == is_about_guest);
        let Note { at, by, .. } =
            added.ok_or_else(|| ApiError::not_found("The note has been removed since."))?;
        let (id, reservation_id) = (at.millis().to_string(), reservation.to_string());
        let location = format!("/v1/reservations/{reservation_id}/notes/{id}");
        let note =
            ReservationNote { id, reservation_id, at: at.into(), by, text, about_guest: is_about_guest };
        Ok(edge::CreatedUnversioned { location, value: note })
    }

    /// List the latest changes of the calendars
    ///
    /// The latest 200 changes of rates, inventory and restrictions of all room types, the newest first. Older ones are not kept.
    #[oai(
        path = "/properties/:hotel_id/calendar-changes",
        method = "get",
        operation_id = "listCalendarChanges"
    )]
    async fn changes(
        &self,
        #[oai(scope = "scope::RATES_READ")] caller: SignedIn,
        /// The property
        hotel_id: Path<String>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<CalendarChange>>, ApiError> {
        let hotel = api_types::id_in_path::<HotelId>(&hotel_id)?;
        let request = ListCalendarChanges { hotel, limit: contracts::reservations::CALENDAR_CHANGES_KEPT };
        let found = self.0.call(&caller.call(), request).await?;
        Ok(Json(
            paging.page(&self.0.cursors, limit.0, found, |change| change.number)?.map(CalendarChange::from),
        ))
    }

    /// Undo a change of a calendar
    ///
    /// Its nights get the values that they had before. 409 `changed-later` if a later change concerns the same nights: undo that
    /// one first. Repeating it changes nothing.
    #[oai(
        path = "/properties/:hotel_id/calendar-changes/:change_number",
        method = "delete",
        operation_id = "undoCalendarChange"
    )]
    async fn undo_change(
        &self,
        #[oai(scope = "scope::RATES_WRITE")] caller: SignedIn,
        /// The property
        hotel_id: Path<String>,
        /// The number of the change
        change_number: Path<u32>,
    ) -> Result<NoContent, ApiError> {
        let hotel = api_types::id_in_path::<HotelId>(&hotel_id)?;
        self.0.call(&caller.call(), UndoCalendarChange { hotel, number: change_number.0 }).await?;
        Ok(NoContent)
    }
}

/// The guest, validated like other guests; the address may be missing.
pub(in crate::rest) fn checked(guest: DeskGuest) -> Result<Guest, ApiError> {
    checked_guest(guest.name, guest.email, guest.phone, "/guest")
}

/// [`checked`], of the object at a JSON pointer.
pub(in crate::rest) fn checked_guest(
    name: String,
    email: Option<String>,
    phone: Option<String>,
    at: &str,
) -> Result<Guest, ApiError> {
    let has_email = email.is_some();
    let email = email.unwrap_or_else(|| "none@none.invalid".to_owned());
    let guest = api_types::Guest { name, email, phone, language: None }.checked(at)?;
    let email = if has_email { guest.email } else { String::new() };
    Ok(Guest { name: guest.name, email, phone: guest.phone })
}

fn entries(reservation: Reservation, notes: Vec<Note>) -> Vec<HistoryEntry> {
    let events = reservation.timeline.into_iter().map(|TimelineEntry { at, event, by, .. }| HistoryEntry {
        at: at.into(),
        what: event.as_str().to_owned(),
        by,
        text: None,
    });
    let notes = notes.into_iter().map(|Note { at, by, text, is_override, .. }| HistoryEntry {
        at: at.into(),
        what: if is_override { "restrictions_overridden" } else { "note" }.to_owned(),
        by: Some(by),
        text: Some(text),
    });
    let lines =
        reservation.folio.lines.into_iter().filter(|line| line.by.is_some()).map(|line| HistoryEntry {
            at: line.posted_at.into(),
            what: "line_posted".to_owned(),
            text: Some(guest_texts::folio_text(guest_texts::Locale::DEFAULT, &line.item, line.amount)),
            by: line.by,
        });
    let mut entries: Vec<_> = events.chain(notes).chain(lines).collect();
    // Stable: events of one instant keep their order.
    entries.sort_by_key(|entry| entry.at);
    entries
}
