//! Operations of the front desk's pages: bookings that staff make, the history of a reservation, and the changes of a
//! calendar.

use api_types::{Id, Scoped, id};
use contracts::reservations::{
    BookForGuest, DeskPayment, DeskTerms, ExtraChoice, GetReservation, Guest, GuestDetails,
    ListCalendarChanges, ListNotes, PortalEntry, Reason, RecordedChange, Requests, Reservation,
    UndoCalendarChange,
};
use contracts::users::LanguageTag;
use domain::input::{Country, Name, Reference};
use domain::{CompanyId, Date, EnquiryId, GuestId, HotelId, Money, ReservationId, RoomId, RoomTypeId};
use edge::{ApiError, Json, NoContent, OptionalLimit, Page, Paging, SignedIn};
use input::Input;
use poem_openapi::param::{Path, Query as Parameter};
use poem_openapi::{Object, OpenApi};

use super::history::{HistoryEntry, entries};
use crate::reservation::stays::{ChosenOffers, Extras};
use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

/// A guest for whom staff books.
#[derive(Input)]
struct DeskGuest {
    #[input(flatten)]
    contact: Guest,
    /// The language of mails and documents, a tag of BCP 47 such as `ja`. English without one.
    #[input(Option<LanguageTag>)]
    language: Option<String>,
    /// The country of residence (ISO 3166-1 alpha-2), for statistics.
    #[input(Option<Country>)]
    country: Option<String>,
}

/// How a guest for whom staff books pays.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Input)]
enum PaymentMode {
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
#[derive(Input)]
pub(super) struct DeskReservationCreate {
    #[input(flatten)]
    offers: ChosenOffers,
    /// Extras to book, in place of those in the offer. They are added to its total at the hotel's current prices.
    #[input(Option<Extras>)]
    extras: Option<Vec<ExtraChoice>>,
    /// The guest.
    guest: DeskGuest,
    /// The record of a returning guest. By default the one with the email address, else with the name and the phone number, else a
    /// new one.
    guest_id: Option<GuestId>,
    /// Special requests of the guest.
    #[input(Option<Requests>)]
    requests: Option<String>,
    /// The hotel's own reference.
    #[input(Option<Reference>)]
    reference: Option<String>,
    /// How the guest pays. By default `deposit`, and for an option `card`. `deposit`: confirmed at once, and the amount that the terms
    /// ask for in advance is due by a date, by transfer if the hotel has an IBAN. `link`: the same, with a payment link by mail.
    /// `at_hotel`: confirmed at once, with nothing due before the arrival. `card`: held until it is paid.
    payment_mode: Option<PaymentMode>,
    /// The name of one of the hotel's `cancellation_policies`, in place of the rate plan's.
    #[input(Option<Name>)]
    cancellation_policy: Option<String>,
    /// The name of one of the hotel's `payment_terms`, in place of the rate plan's. Not with `at_hotel`.
    #[input(Option<Name>)]
    payment_terms_name: Option<String>,
    /// The last day to pay the deposit, from today to the check-in date. By default after the hotel's `transfer_days`.
    deposit_due_on: Option<Date>,
    /// Makes it an option: the rooms are held until the end of this day, from today to the check-in date. The guest is mailed an
    /// offer, and accepts it as `payment_mode` says. A reservation for 0 is confirmed all the same.
    option_until: Option<Date>,
    /// The price of the rooms with all taxes, in place of that of the offer. Extras are added to it. It needs `refunds:write`.
    agreed_price: Option<Money>,
    /// Why restrictions and closed nights do not apply. Such offers are listed with `override_restrictions`.
    #[input(Option<Reason>)]
    override_reason: Option<String>,
    /// Whether the guests leave on the day of their arrival. The offer is for that night, and `payment_mode` is `at_hotel`. The price is an
    /// incidental on the folio. The rooms are taken until the guests are checked out, and reports count no night.
    #[input(default)]
    day_use: bool,
    /// The numbered room for the first stay of its type, or else for the first stay. If it is not free, nothing is booked: 409
    /// `room-taken`. A reservation that is held gets it when it is paid, if it is still free.
    room_id: Option<RoomId>,
    /// The company that it is for; by default that of the offer. If the company pays the room, the reservation is confirmed without
    /// a payment or a deposit.
    company_id: Option<CompanyId>,
    /// The portal that has sold the stay, whose price is the `agreed_price`. The reservation then has no compulsory charges and no
    /// deposit, and the guest gets no confirmation. Not with `card`, `link`, an option, a day use or a block. It can
    /// overbook the hotel: list its offers with `include_sold_out`.
    portal: Option<PortalEntry>,
    /// The `reservation_id` of a `booking_lost` finding with `held_rooms`. The new reservation gets these rooms, and shortly afterwards
    /// the payments, which ends the finding. List its offers with `include_sold_out`. If it costs less than was paid, the payment stays
    /// a finding.
    lost_reservation_id: Option<ReservationId>,
    /// The enquiry that it answers, usually with `option_until`. The enquiry is deleted; 404 if it is gone already.
    enquiry_id: Option<EnquiryId>,
}

/// A change of a calendar that was made.
#[derive(Debug, Clone, Object, edge::WriteJson)]
struct CalendarChange {
    /// Counts the changes of the hotel.
    change_number: u32,
    /// When it was made.
    at: edge::Instant,
    /// The user or client that made it.
    by: String,
    /// The room types.
    room_type_ids: Vec<Id<RoomTypeId>>,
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
            change_number: change.number,
            at: change.at.into(),
            by: change.by,
            room_type_ids: change.room_types.into_iter().map(Id).collect(),
            from: api_types::date(change.nights.from),
            to: api_types::date(change.nights.to),
            undone: change.undone,
        }
    }
}

pub(super) async fn book(
    shared: &Shared,
    caller: &SignedIn,
    hotel: HotelId,
    new: DeskReservationCreate,
) -> Result<Reservation, ApiError> {
    let (offer, guest_names) = shared.open_offers(new.offers)?;
    if offer.hotel != hotel {
        return Err(ApiError::invalid(
            "/offer",
            "invalid-offer-of-other-hotel",
            "not a valid offer of this hotel",
        ));
    }
    let DeskGuest { contact, language, country } = new.guest;
    let details = GuestDetails { language: language.unwrap_or_default(), country, ..GuestDetails::default() };
    let agreed_price = new
        .agreed_price
        .map(|price| api_types::amount_in(price, offer.currency, "/agreed_price"))
        .transpose()?;
    let request = BookForGuest {
        quote: shared.with_extras(&caller.call(), offer, new.extras).await?,
        guest: contact,
        guest_id: new.guest_id,
        requests: new.requests,
        reference: new.reference,
        payment: match new.payment_mode {
            Some(PaymentMode::Card) => DeskPayment::Card,
            None if new.option_until.is_some() => DeskPayment::Card,
            Some(PaymentMode::AtHotel) => DeskPayment::AtHotel,
            Some(PaymentMode::Link) => DeskPayment::Link,
            Some(PaymentMode::Deposit) | None => DeskPayment::Deposit,
        },
        terms: DeskTerms {
            cancellation_policy: new.cancellation_policy,
            payment_terms: new.payment_terms_name,
            deposit_due_on: new.deposit_due_on,
            option_until: new.option_until,
            portal: new.portal,
            enquiry: new.enquiry_id,
            replaces: new.lost_reservation_id,
            // Clients of `/v1` rely on the booker being the payer until they set the routing.
            guests_pay_incidentals: false,
        },
        details,
        guest_names,
        agreed_price,
        override_reason: new.override_reason,
        is_day_use: new.day_use,
        company: new.company_id,
        room: new.room_id,
    };
    shared.call(&caller.call(), request).await
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::FrontDesk")]
impl Api {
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
        #[oai(scope = "ListNotes::SCOPE")] caller: SignedIn,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<HistoryEntry>>, ApiError> {
        let call = caller.call();
        let notes = self.0.call(&call, ListNotes { reservation }).await?;
        let reservation = self.0.call(&call, GetReservation { reservation }).await?;
        let hotel = reservation.hotel;
        let mut entries = entries(reservation, notes);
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
        #[oai(scope = "ListCalendarChanges::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<CalendarChange>>, ApiError> {
        let request = ListCalendarChanges { hotel, limit: contracts::reservations::CALENDAR_CHANGES_KEPT };
        let changes = self.0.call(&caller.call(), request).await?;
        let page = paging.page(&self.0.cursors, limit.0, changes, |change| change.number)?;
        Ok(Json(page.map(CalendarChange::from)))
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
        #[oai(scope = "UndoCalendarChange::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The number of the change
        change_number: Path<u32>,
    ) -> Result<NoContent, ApiError> {
        self.0.call(&caller.call(), UndoCalendarChange { hotel, number: change_number.0 }).await?;
        Ok(NoContent)
    }
}
