//! Operations of the front desk's pages: bookings that staff make, the history of a reservation, and the changes of a
//! calendar.

use api_types::scope;
use contracts::reservations::{
    BookForGuest, BookingFilter, DeskPayment, DeskTerms, GetReservation, Guest, GuestDetails,
    ListCalendarChanges, ListNotes, RecordedChange, UndoCalendarChange,
};
use domain::HotelId;
use edge::{
    ApiError, Created, Cursor, Json, JsonOrCsv, Limit, NoContent, OptionalLimit, Page, Paging, SignedIn,
};
use poem_openapi::param::{Path, Query as Parameter};
use poem_openapi::{Enum, Object, OpenApi};

use super::booking_list::{self, BookingDateType};
use super::history::{HistoryEntry, entries};
use super::portal::ReservationPortalCreate;
use crate::reservation::operations::{line, prose};
use crate::reservation::response::ReservationResponse;
use crate::reservation::stays::StayCreate;
use crate::{ReservationStatus, Shared, Tag};

pub(crate) struct Api(pub Shared);

/// A guest for whom staff books.
#[derive(Object)]
pub(crate) struct DeskGuest {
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
    country: Option<String>,
}

/// How a guest for whom staff books pays.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "snake_case")]
enum DeskPaymentPlace {
    /// By card: the rooms are held until `POST /v1/payments` has succeeded.
    Card,
    /// Nothing before the arrival, in place of the payment terms: the reservation is confirmed at once.
    AtHotel,
    /// As `deposit`, and the guest is mailed a link to pay the deposit, or the stay if there is none. It needs `guest.email`.
    Link,
    /// By the payment terms: the reservation is confirmed at once, and its deposit is due by a date.
    Deposit,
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
    /// The record of a returning guest. By default the one with the email address, else with the name and the phone number, else a
    /// new one.
    #[oai(validator(max_length = 64))]
    guest_id: Option<String>,
    /// Special requests of the guest.
    #[oai(validator(max_length = 1000))]
    requests: Option<String>,
    /// The hotel's own reference.
    #[oai(validator(min_length = 1, max_length = 100))]
    reference: Option<String>,
    /// How the guest pays. By default `deposit`, and for an option `card`. `deposit`: confirmed at once, and the amount that the terms
    /// ask for in advance is due by a date, by transfer if the hotel has an IBAN. `link`: the same, with a payment link by mail.
    /// `at_hotel`: confirmed at once, with nothing due before the arrival. `card`: held until it is paid.
    payment: Option<DeskPaymentPlace>,
    /// The name of one of the hotel's `cancellation_policies`, in place of the rate plan's.
    #[oai(validator(min_length = 1, max_length = 200))]
    cancellation_policy: Option<String>,
    /// The name of one of the hotel's `payment_terms`, in place of the rate plan's. Not with `at_hotel`.
    #[oai(validator(min_length = 1, max_length = 200))]
    payment_terms: Option<String>,
    /// The last day to pay the deposit, from today to the check-in date. By default after the hotel's `transfer_days`.
    deposit_due_on: Option<edge::Date>,
    /// Makes it an option: the rooms are held until the end of this day, from today to the check-in date. The guest is mailed an
    /// offer, and accepts it as `payment` says. A reservation for 0 is confirmed all the same.
    option_until: Option<edge::Date>,
    /// The price of the rooms with all taxes, in place of that of the offer. Extras are added to it. It needs `refunds:write`.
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
    /// The company that it is for; by default that of the offer. If the company pays the room, the reservation is confirmed without
    /// a payment or a deposit.
    #[oai(validator(max_length = 64))]
    company_id: Option<String>,
    /// The portal that has sold the stay, whose price is the `agreed_price`. The reservation then has no compulsory charges and no
    /// deposit, and the guest gets no confirmation. Not with `card`, `link`, an option, a day use or a block. It can
    /// overbook the hotel: list its offers with `include_sold_out`.
    portal: Option<ReservationPortalCreate>,
    /// The `reservation_id` of a `booking_lost` finding with `held_rooms`. The new reservation gets these rooms, and shortly afterwards
    /// the payments, which ends the finding. List its offers with `include_sold_out`. If it costs less than was paid, the payment stays
    /// a finding.
    #[oai(validator(max_length = 64))]
    lost_reservation_id: Option<String>,
    /// The enquiry that it answers, usually with `option_until`. The enquiry is deleted; 404 if it is gone already.
    #[oai(validator(max_length = 64))]
    enquiry_id: Option<String>,
}

/// A change of a calendar that was made.
#[derive(Debug, Clone, Object)]
struct CalendarChange {
    /// Counts the changes of the hotel.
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

#[OpenApi(prefix_path = "/v1", tag = "Tag::FrontDesk")]
impl Api {
    /// Book for a guest
    ///
    /// For staff, by phone or at the desk. The reservation belongs to the hotel, and has the deposit and the fees of its rate plan
    /// unless the request names others. Record a payment with `POST /v1/payments` and the payment method `cash`, `card_terminal` or `bank_transfer`. Refused like other
    /// reservations: 409 `sold-out`, `stop-sell`, `stay-restricted` or `inactive`, 410 `offer-expired`.
    ///
    /// Staff also gets offers for a stay that began up to seven days ago, and may be over. Its past nights need no free room, and the
    /// calendar's restrictions do not apply. It can be cancelled for at least seven days, unless it is checked in or out.
    #[oai(path = "/hotels/:hotel_id/reservations", method = "post", operation_id = "bookForGuest")]
    async fn book(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        /// The hotel
        hotel_id: Path<String>,
        new: Json<DeskReservationCreate>,
    ) -> Result<Created<ReservationResponse>, ApiError> {
        let hotel = api_types::id_in_path::<HotelId>(&hotel_id)?;
        let new = new.0;
        let (offer, guest_names) = self.0.open_offers(new.offer, new.stays)?;
        if offer.hotel != hotel {
            return Err(ApiError::invalid("/offer", "not a valid offer of this hotel"));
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
            guest_id: new.guest_id.map(|id| api_types::id_in_body(&id, "/guest_id")).transpose()?,
            requests: prose(new.requests, "/requests")?,
            reference: line(new.reference, "/reference")?,
            payment: match new.payment {
                Some(DeskPaymentPlace::Card) => DeskPayment::Card,
                None if new.option_until.is_some() => DeskPayment::Card,
                Some(DeskPaymentPlace::AtHotel) => DeskPayment::AtHotel,
                Some(DeskPaymentPlace::Link) => DeskPayment::Link,
                Some(DeskPaymentPlace::Deposit) | None => DeskPayment::Deposit,
            },
            terms: DeskTerms {
                cancellation_policy: new.cancellation_policy,
                payment_terms: new.payment_terms,
                deposit_due_on: new.deposit_due_on.map(api_types::contract_date),
                option_until: new.option_until.map(api_types::contract_date),
                portal: new.portal.map(|portal| portal.into_contract("/portal")).transpose()?,
                enquiry: new.enquiry_id.map(|id| api_types::id_in_body(&id, "/enquiry_id")).transpose()?,
                replaces: new
                    .lost_reservation_id
                    .map(|id| api_types::id_in_body(&id, "/lost_reservation_id"))
                    .transpose()?,
            },
            details,
            guest_names,
            agreed_price,
            override_reason: line(new.override_reason, "/override_reason")?,
            is_day_use: new.day_use,
            company: new.company_id.map(|id| api_types::id_in_body(&id, "/company_id")).transpose()?,
            room: room.map_err(|_| ApiError::invalid("/room_id", "not the id of a room"))?,
        };
        let call = caller.call();
        let booked = self.0.call(&call, request).await?;
        let location = format!("/v1/reservations/{}", booked.id);
        let version = booked.version.into();
        Ok(Created::new(location, version, self.0.response(&caller.call(), booked).await))
    }

    /// List the reservations of a hotel
    ///
    /// All that were confirmed: by check-in date, or with `date_type=booking` in the order of their creation. With
    /// `Accept: text/csv` it is one file with all that match, and a row for each.
    #[oai(path = "/hotels/:hotel_id/reservations", method = "get", operation_id = "listHotelReservations")]
    #[allow(clippy::too_many_arguments, reason = "each is a parameter of the operation")]
    async fn list(
        &self,
        #[oai(scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        request: &poem::Request,
        /// The hotel
        hotel_id: Path<String>,
        /// The dates that `from` and `to` apply to: the arrival (the default), any night of the stay, or the day of the booking
        date_type: Parameter<Option<BookingDateType>>,
        /// The first date
        from: Parameter<Option<edge::Date>>,
        /// The last date, included
        to: Parameter<Option<edge::Date>>,
        /// Only with this status
        status: Parameter<Option<ReservationStatus>>,
        /// Only from `website`, `front_desk`, `partner`, `channel` or `import`, or from the channel with this name
        #[oai(validator(min_length = 1, max_length = 100))]
        source: Parameter<Option<String>>,
        /// Only of this company
        #[oai(validator(max_length = 64))]
        company_id: Parameter<Option<String>>,
        /// Only pick-ups of this block
        #[oai(validator(max_length = 64))]
        block_id: Parameter<Option<String>>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<JsonOrCsv<Page<ReservationResponse>>, ApiError> {
        let hotel = api_types::id_in_path(&hotel_id)?;
        let filter = BookingFilter {
            date_type: date_type.0.map(Into::into).unwrap_or_default(),
            from: from.0.map(api_types::contract_date),
            to: to.0.map(api_types::contract_date),
            status: status.0.map(Into::into),
            source: source.0,
            company: company_id.0.map(|id| api_types::id_in_body(&id, "/company_id")).transpose()?,
            block: block_id.0.map(|id| api_types::id_in_body(&id, "/block_id")).transpose()?,
        };
        booking_list::list(&self.0, &caller, request, hotel, filter, (limit.0, cursor.0)).await
    }

    /// Get the history of a reservation
    ///
    /// For staff: events, who caused them, and colleagues' notes and emails, in chronological order.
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
        let reservation = api_types::id_in_path(&reservation_id)?;
        let call = caller.call();
        let notes = self.0.call(&call, ListNotes { reservation }).await?;
        let found = self.0.call(&call, GetReservation { reservation }).await?;
        let hotel = found.hotel;
        let mut entries = entries(found, notes);
        let subjects: Vec<&str> = entries.iter().filter_map(|entry| entry.by.as_deref()).collect();
        let authors = self.0.authors(&call, hotel, subjects).await;
        for entry in &mut entries {
            entry.by_name = entry.by.as_ref().and_then(|by| authors.name(by));
        }
        let key = |entry: &HistoryEntry| (entry.at.0, entry.what.clone());
        paging.page(&self.0.cursors, limit.0, entries, key).map(Json)
    }

    /// List the latest changes of the calendars
    ///
    /// The latest 200 changes of rates, inventory and restrictions of all room types, the newest first. Older ones are not kept.
    #[oai(path = "/hotels/:hotel_id/calendar-changes", method = "get", operation_id = "listCalendarChanges")]
    async fn changes(
        &self,
        #[oai(scope = "scope::RATES_READ")] caller: SignedIn,
        /// The hotel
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
        path = "/hotels/:hotel_id/calendar-changes/:change_number",
        method = "delete",
        operation_id = "undoCalendarChange"
    )]
    async fn undo_change(
        &self,
        #[oai(scope = "scope::RATES_WRITE")] caller: SignedIn,
        /// The hotel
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
pub(crate) fn checked(guest: DeskGuest) -> Result<Guest, ApiError> {
    checked_guest(guest.name, guest.email, guest.phone, "/guest")
}

/// [`checked`], of the object at a JSON pointer.
fn checked_guest(
    name: String,
    email: Option<String>,
    phone: Option<String>,
    at: &str,
) -> Result<Guest, ApiError> {
    let has_email = email.is_some();
    let email = email.unwrap_or_else(|| "none@none.invalid".to_owned());
    let guest = api_types::Guest { name, email, phone, language: None }.checked(at)?;
    Ok(Guest { name: guest.name, email: has_email.then_some(guest.email), phone: guest.phone })
}
