//! The REST API of `reservations`: offers and reservations for guests and partners, hotels for staff.
//!
//! It is a crate of its own because most of its code describes schemas, and need not be optimised like the state machine.

mod blocks;
mod books;
mod cash_book;
mod companies;
mod front_desk;
mod hotels;
mod money;
mod offers;
mod reports;
mod reservation;
mod rooms;
mod sales;
mod test_clocks;
mod transfer;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use api_types::expected_version;
use contracts::payments::NotPayable;
use contracts::reservations::{EnquiryRefusal, GetManagedHotel, Refusal, Reservation, Restriction, Status};
use domain::{Hotel, HotelId};
use edge::{ApiError, Cursors, Problem, problem_types};
use futures::future::join_all;
use group::{Call, Client, Credentials};
use poem_openapi::{OpenApi, Tags};
use protocol::{Timestamp, Variant};
use token::Seal;
use visitor::attempts::AttemptLimits;
use visitor::limits::VisitorLimits;

use self::reservation::response::ReservationResponse;
use reservations::documents::booking_links::BookingLinks;
use reservations::documents::hotel_time;
use use_cases::authors::Authors;

pub use books::InvoiceWriter;
pub use problems::ALL as PROBLEMS;
pub use transfer::export::{IMPORT_BYTES_MAX, IMPORT_PATHS};

mod problems {
    edge::problems! {
        /// Not enough rooms are left on a night.
        SOLD_OUT = "sold-out", "No rooms are left for this stay", 409;
        /// A night is closed for sale.
        STOP_SELL = "stop-sell", "The hotel does not sell these rooms for this stay", 409;
        /// The hotel does not accept this arrival, departure or length of stay.
        RESTRICTED = "stay-restricted", "The hotel does not accept this arrival, departure or length of stay", 409;
        /// The hotel, room type or rate plan is off sale.
        INACTIVE = "inactive", "This is no longer on sale", 409;
        /// The quote has expired.
        OFFER_EXPIRED = "offer-expired", "The offer has expired", 410;
        /// The limit of unpaid reservations is reached.
        TOO_MANY_HOLDS = "too-many-holds", "Too many unpaid reservations", 409;
        /// The limit of enquiries that wait at a hotel is reached.
        TOO_MANY_ENQUIRIES = "too-many-enquiries", "Too many enquiries wait for an answer", 409;
        /// The status does not allow the action.
        WRONG_STATUS = "wrong-status", "The reservation's status does not allow this", 409;
        /// The date does not allow the action.
        WRONG_DAY = "wrong-day", "Not possible on this day", 409;
        /// The guest has stayed for nights that are not on the folio.
        OVERSTAYED = "overstayed", "The guest has stayed past the departure", 409;
        /// The reservation is not held, or a payment is open.
        NOT_PAYABLE = "not-payable", "The reservation cannot be paid now", 409;
        /// The reference is in use.
        REFERENCE_TAKEN = "reference-taken", "A hotel with this reference already exists", 409;
        /// The inventory would be less than the rooms held and sold.
        INVENTORY_BELOW_TAKEN = "inventory-below-taken", "The inventory would be below the rooms held and sold", 409;
        /// The check-in day is over or, for the hotel, the stay.
        CANCELLATION_CLOSED = "cancellation-closed", "The reservation can no longer be cancelled", 409;
        /// The rate plan or the date does not allow the change of the stay.
        CHANGE_CLOSED = "change-closed", "The stay can no longer be changed in this way", 409;
        /// The currency of a hotel changes only while it has no prices and no reservations in the old one.
        CURRENCY_IN_USE = "currency-in-use", "The hotel has prices or reservations in its currency", 409;
        /// The secret link was replaced or turned off.
        LINK_REPLACED = "link-replaced", "The link is no longer valid", 410;
        /// Test clocks need the sandbox bank.
        SANDBOX_ONLY = "sandbox-only", "Only available with the sandbox bank", 409;
        /// A hotel has at most one test clock.
        TEST_CLOCK_EXISTS = "test-clock-exists", "The hotel already has a test clock", 409;
        /// A later change of the calendar concerns the same nights.
        CHANGED_LATER = "changed-later", "A later change affects the same nights", 409;
        /// After an outage, documents wait until staff has said whether data is missing.
        LOST_PERIOD_OPEN = "lost-period-open", "The lost period has to be answered first", 409;
        /// A stay has one review, which cannot be changed.
        ALREADY_REVIEWED = "already-reviewed", "The stay already has a different review", 409;
        /// A hold is confirmed by a payment or a saved card only.
        PAYMENT_REQUIRED = "payment-required", "The reservation needs a payment or a card", 409;
        /// A guest who pays nothing in advance proves an email address.
        EMAIL_CODE_REQUIRED = "email-code-required", "The guest's email address has to be confirmed", 409;
        /// An anonymised reservation takes no new personal data.
        GUEST_ERASED = "guest-erased", "The guest's data has been erased", 409;
        /// Another stay has the room, or it is out of order.
        ROOM_TAKEN = "room-taken", "The room is not free", 409;
        /// A reference names one line of a folio.
        LINE_REFERENCE_TAKEN = "line-reference-taken", "Another folio line has this reference", 409;
        /// Only lines that staff has posted can be reversed.
        NOT_REVERSIBLE = "not-reversible", "This folio line cannot be reversed", 409;
        /// Only standing nights, extras, incidentals and fees that are on no invoice can be split.
        NOT_SPLITTABLE = "not-splittable", "This folio line cannot be split", 409;
        /// The reservation was never confirmed, was cancelled elsewhere, or its stay is over.
        NOT_REINSTATABLE = "not-reinstatable", "This reservation cannot be reinstated", 409;
        /// The charges, the hotel or the document do not allow it.
        NOT_INVOICEABLE = "not-invoiceable", "This invoice or credit note cannot be issued", 409;
    }
}

#[derive(Tags)]
enum Tag {
    /// Offers and reservations
    Reservations,
    /// Hotels, rates and inventory, for staff
    Hotels,
    /// Arrivals, departures, bookings and bills, for staff
    #[oai(rename = "Front desk")]
    FrontDesk,
    /// Numbered rooms, the tape chart and housekeeping, for staff
    Rooms,
    /// Rooms that are set aside for groups, for staff
    Blocks,
    /// The guests of a hotel, for staff
    Guests,
    /// Invoices and credit notes
    Invoices,
    /// Firms, travel agents and tour operators with their accounts, for staff
    Companies,
    /// The cash in the drawer, the takings of a day, and sales without a booking, for staff
    #[oai(rename = "Cash book")]
    CashBook,
    /// Reports and the night audit, for staff
    Reports,
    /// The journal, its balances, and the files for the accountant
    Books,
    /// All data of a hotel, to keep or to move to another server
    Exports,
    /// Test clocks, for simulating the passage of time
    #[oai(rename = "Test clocks")]
    TestClocks,
}

/// The dependencies of all operations.
#[derive(Clone)]
struct Shared {
    client: Client,
    credentials: Arc<dyn Credentials>,
    offers: Seal,
    links: BookingLinks,
    cursors: Cursors,
    visitor_limits: VisitorLimits,
    attempts: AttemptLimits,
}

/// The API. `offers` is `cluster_key.seal("offers")`, `addresses` is `cluster_key.mac("client-address")`; `credentials` issue the tokens with which documents are rendered.
pub fn api(
    client: Client,
    credentials: Arc<dyn Credentials>,
    offers: Seal,
    links: BookingLinks,
    visitor_limits: VisitorLimits,
    cursors: Cursors,
    attempts: AttemptLimits,
) -> impl OpenApi + 'static {
    let shared = Shared { client, credentials, offers, links, cursors, visitor_limits, attempts };
    (
        offers::operations::Api(shared.clone()),
        reservation::operations::Api(shared.clone()),
        (reservation::change::Api(shared.clone()), reservation::price::Api(shared.clone())),
        reservation::confirm::Api(shared.clone()),
        reservation::find::Api(shared.clone()),
        (reservation::review::Api(shared.clone()), reservation::enquiries::Api(shared.clone())),
        hotels::operations::Api(shared.clone()),
        (
            hotels::calendar::Api(shared.clone()),
            hotels::ari::Api(shared.clone()),
            hotels::price_list::Api(shared.clone()),
        ),
        (front_desk::check_in_out::Api(shared.clone()), front_desk::stay_lists::Api(shared.clone())),
        (front_desk::staff_bookings::Api(shared.clone()), front_desk::portal::Api(shared.clone())),
        (money::collection::Api(shared.clone()), front_desk::deadlines::Api(shared.clone())),
        (
            (money::postings::Api(shared.clone()), money::payers::Api(shared.clone())),
            money::corrections::Api(shared.clone()),
            (
                money::invoices::Api(shared.clone()),
                money::missing_invoices::Api(shared.clone()),
                money::bill::Api(shared.clone()),
            ),
            money::folio_lines::Api(shared.clone()),
            companies::operations::Api(shared.clone()),
            companies::accounts::Api(shared.clone()),
            front_desk::guests::Api(shared.clone()),
            front_desk::notes::Api(shared.clone()),
            front_desk::messages::Api(shared.clone()),
            cash_book::Api(shared.clone()),
            sales::Api(shared.clone()),
        ),
        (
            transfer::spreadsheet::Api(shared.clone()),
            rooms::feeds::Api(shared.clone()),
            transfer::channel_bookings::Api(shared.clone()),
            transfer::export::Api(shared.clone()),
            front_desk::register::Api(shared.clone()),
        ),
        (
            rooms::operations::Api(shared.clone()),
            rooms::tape_chart::Api(shared.clone()),
            rooms::swap::Api(shared.clone()),
            rooms::housekeeping::Api(shared.clone()),
            front_desk::booking_list::Api(shared.clone()),
            blocks::Api(shared.clone()),
            books::journal::Api(shared.clone()),
            books::balances::Api(shared.clone()),
            books::adjustments::Api(shared.clone()),
            reports::Api(shared.clone()),
        ),
        test_clocks::Api(shared),
    )
}

impl Shared {
    async fn call<M>(&self, call: &Call, request: M) -> Result<M::Reply, ApiError>
    where
        M: Variant<Contract = contracts::reservations::Reservations>,
    {
        self.client.call(call, request).await.map_err(|failure| edge::api_error(failure, problem))
    }

    async fn preview<M>(&self, call: &Call, command: M) -> Result<M::Reply, ApiError>
    where
        M: Variant<Contract = contracts::reservations::Reservations>,
    {
        Ok(self
            .client
            .preview(call, command)
            .await
            .map_err(|failure| edge::api_error(failure, problem))?
            .reply)
    }

    async fn list_for_staff<M>(&self, call: &Call, request: M) -> Result<group::Partial<M::Reply>, ApiError>
    where
        M: Variant<Contract = contracts::reservations::Reservations>,
    {
        use_cases::hotels::list_for_staff(&self.client, call, request)
            .await
            .map_err(|failure| edge::api_error(failure, problem))
    }

    /// The names of the authors of postings. A response goes without them while `users` is unavailable.
    async fn authors(&self, call: &Call, hotel: domain::HotelId, subjects: Vec<&str>) -> Authors {
        Authors::read(&self.client, call, hotel, subjects).await.unwrap_or_default()
    }

    /// A call in the name of this service, for data that a guest's token cannot access: documents, and a hotel's mail address.
    async fn service_call(&self) -> Result<Call, ApiError> {
        let token = self.credentials.service_token("reservations", None).await;
        let token = token.map_err(|unavailable| ApiError::unavailable(unavailable.retry_after_secs))?;
        Ok(Call::bearer(token, Duration::from_secs(15)))
    }

    /// A reservation in a response.
    async fn response(&self, call: &Call, reservation: Reservation) -> ReservationResponse {
        self.responses(call, vec![reservation]).await.remove(0)
    }

    /// Reservations in a response.
    async fn responses(&self, call: &Call, reservations: Vec<Reservation>) -> Vec<ReservationResponse> {
        // Only the refund and the charges of confirmed ones depend on the time at the hotel.
        let confirmed = reservations
            .iter()
            .filter(|found| matches!(found.status(), Status::Confirmed | Status::CheckedIn));
        let hotels: BTreeSet<_> = confirmed.map(|reservation| reservation.hotel).collect();
        let read = |hotel| async move { (hotel, hotel_time(&self.client, call, &self.links, hotel).await) };
        let times: BTreeMap<_, _> = join_all(hotels.into_iter().map(read)).await.into_iter().collect();
        let time_at = |hotel| times.get(&hotel).copied().unwrap_or_else(now);
        // The call that returned the reservations has verified the token. A hold has no record, and is the hot path.
        let is_linked = reservations.iter().any(Reservation::was_confirmed);
        let caller = call.token.as_deref().filter(|_| is_linked).and_then(token::unverified_principal);
        let response = |mut found: Reservation| {
            // The id would tell a booker whether an address is that of an earlier guest.
            let may_read =
                |caller| contracts::staff_may(caller, found.hotel, contracts::scope::RESERVATIONS_READ);
            let is_staff = caller.as_ref().is_some_and(may_read);
            if !is_staff {
                found.detach_guests();
            }
            let now = time_at(found.hotel);
            let url = self.payment_url(call, &found);
            let mut response = ReservationResponse::new(found, now, is_staff);
            response.payment.url = url;
            response
        };
        reservations.into_iter().map(response).collect()
    }

    /// The payment page of a hold, for an owner who could also pay or get the guest's link. The call that returned the hold has
    /// verified the token.
    fn payment_url(&self, call: &Call, hold: &Reservation) -> Option<String> {
        use contracts::scope::{PAYMENTS_WRITE, RESERVATIONS_WRITE};
        let caller = token::unverified_principal(call.token.as_deref().filter(|_| hold.awaits_card())?)?;
        let may_pay = caller.has_scope(RESERVATIONS_WRITE) || caller.has_scope(PAYMENTS_WRITE);
        (may_pay && hold.booker.owner.is(caller.effective_subject()))
            .then(|| self.links.payment_page(hold.link()))
    }

    /// Minor units in the currency of a reservation.
    async fn money(
        &self,
        call: &Call,
        reservation: domain::ReservationId,
        amount: i64,
    ) -> Result<domain::Money, ApiError> {
        let found =
            self.call(&call.masked(), contracts::reservations::GetReservation { reservation }).await?;
        Ok(domain::Money::new(amount, found.currency))
    }

    async fn hotel(&self, call: &Call, hotel: HotelId) -> Result<Hotel, ApiError> {
        Ok(self.call(call, GetManagedHotel { hotel }).await?.hotel)
    }
}

/// Refuses before a file is parsed. The service checks again, with the verified token.
fn require_staff(caller: &edge::SignedIn, hotel: HotelId, scope: &str) -> Result<(), ApiError> {
    let refusal = match caller.unverified_principal() {
        Some(caller) if contracts::staff_may(&caller, hotel, scope) => return Ok(()),
        Some(caller) if contracts::role_at(&caller, hotel).is_some() => {
            Refusal::MissingScope { scope: scope.to_owned() }
        }
        _ => Refusal::NotYourHotel,
    };
    Err(edge::api_error(group::Failure::Refused(refusal), problem))
}

fn now() -> Timestamp {
    Timestamp::wall_clock()
}

/// Converts a refusal.
pub(crate) fn problem(refusal: Refusal) -> Problem {
    let of = |kind| api_types::refused(kind, &refusal);
    match refusal {
        Refusal::NoSuchReservation
        | Refusal::NoSuchHotel
        | Refusal::NoSuchRoomType
        | Refusal::NoSuchTestClock
        | Refusal::NoSuchStay
        | Refusal::NoSuchRoom
        | Refusal::NoSuchLine
        | Refusal::NoSuchInvoice
        | Refusal::NoSuchFeed
        | Refusal::NoSuchGuest
        | Refusal::NoSuchBlock
        | Refusal::Enquiry(EnquiryRefusal::NoSuchEnquiry)
        | Refusal::Cash(contracts::reservations::CashRefusal::NoSuchEntry)
        | Refusal::Sale(contracts::reservations::SaleRefusal::NoSuchSale)
        | Refusal::NoSuchChange => of(&problem_types::NOT_FOUND),
        Refusal::Invalid(_)
        | Refusal::InvalidItem { .. }
        | Refusal::InvalidReview(_)
        | Refusal::NoSuchRatePlan
        | Refusal::InThePast { .. }
        | Refusal::BeyondHorizon { .. }
        | Refusal::NothingChanges
        | Refusal::UnlistedTaxRate { .. }
        | Refusal::NoSuchPayment
        | Refusal::BeyondCredit { .. }
        | Refusal::SameGuest
        | Refusal::Enquiry(EnquiryRefusal::Stay(_))
        | Refusal::Cash(_)
        | Refusal::Sale(_)
        | Refusal::Message(_)
        | Refusal::TooManyToMerge { .. }
        | Refusal::NotPayable(
            NotPayable::InvalidAmount { .. }
            | NotPayable::WrongAmount { .. }
            | NotPayable::BeyondBankLimits { .. },
        ) => of(&problem_types::UNPROCESSABLE),
        Refusal::SoldOut { night } => of(&problems::SOLD_OUT).with("night", &night.to_string()),
        Refusal::StopSell { night } => of(&problems::STOP_SELL).with("night", &night.to_string()),
        Refusal::RoomTaken { night } => of(&problems::ROOM_TAKEN).with("night", &night.to_string()),
        Refusal::NothingToInvoice
        | Refusal::InvoicesDisabled
        | Refusal::NeedsBuyer { .. }
        | Refusal::IsCreditNote => of(&problems::NOT_INVOICEABLE),
        Refusal::LineReferenceTaken { .. } => of(&problems::LINE_REFERENCE_TAKEN),
        Refusal::NotReversible => of(&problems::NOT_REVERSIBLE),
        Refusal::NotSplittable { .. } => of(&problems::NOT_SPLITTABLE),
        Refusal::NotReinstatable(_) => of(&problems::NOT_REINSTATABLE),
        Refusal::Company(why) => of(companies::problem_type(why)),
        Refusal::Inactive => of(&problems::INACTIVE),
        Refusal::OfferExpired => of(&problems::OFFER_EXPIRED),
        Refusal::TooManyHolds { limit } | Refusal::UnusuallyLarge { rooms_max: limit, .. } => {
            of(&problems::TOO_MANY_HOLDS).with("limit", &limit)
        }
        Refusal::UnpaidLimitReached => of(&problems::TOO_MANY_HOLDS),
        Refusal::AddressLimitReached { retry_after_secs } => {
            of(&problem_types::RATE_LIMITED).retry_after(retry_after_secs)
        }
        Refusal::Enquiry(EnquiryRefusal::TooMany) => of(&problems::TOO_MANY_ENQUIRIES),
        Refusal::SalesPaused => of(&problem_types::UNAVAILABLE).retry_after(5),
        Refusal::Changed => of(&problem_types::PRECONDITION_FAILED),
        Refusal::WrongStayStatus { status } => {
            of(&problems::WRONG_STATUS).with("stay_status", &status.as_str())
        }
        Refusal::WrongStatus { status } => {
            of(&problems::WRONG_STATUS).with("reservation_status", &status.as_str())
        }
        Refusal::WrongDay { today } => of(&problems::WRONG_DAY).with("today", &today.to_string()),
        Refusal::OutsideHours { from, until } => of(&problems::WRONG_DAY)
            .with("from", &from.to_string())
            .with("until", &until.map(|until| until.to_string())),
        Refusal::Restricted { restriction } => {
            let problem = of(&problems::RESTRICTED)
                .with("restriction", &restriction.as_str())
                .with("date", &restriction.day().to_string());
            match restriction {
                Restriction::MinStay { nights, .. } => problem.with("min_stay", &nights),
                Restriction::MaxStay { nights, .. } => problem.with("max_stay", &nights),
                Restriction::ClosedToArrival { .. } | Restriction::ClosedToDeparture { .. } => problem,
            }
        }
        Refusal::NotPayable(NotPayable::NoSuchReservation) => of(&problem_types::NOT_FOUND),
        Refusal::NotPayable(_) | Refusal::ChargesPaused | Refusal::NoSavedCard => of(&problems::NOT_PAYABLE),
        Refusal::NumbersInDoubt => of(&problems::LOST_PERIOD_OPEN),
        Refusal::NotAgreed { chargeable } => of(&problems::NOT_PAYABLE)
            .with("chargeable", &api_types::Money::new(chargeable.amount, chargeable.currency)),
        Refusal::NotYourHotel | Refusal::NotTheGuest => of(&problem_types::FORBIDDEN),
        Refusal::MissingScope { ref scope } => {
            of(&problem_types::INSUFFICIENT_SCOPE).with("scopes", &vec![scope.clone()])
        }
        Refusal::LinkReplaced => of(&problems::LINK_REPLACED),
        Refusal::MailLimitReached { retry_after_secs } => {
            of(&problem_types::RATE_LIMITED).retry_after(retry_after_secs)
        }
        Refusal::LinkJustSent { wait_secs } => of(&problem_types::RATE_LIMITED).retry_after(wait_secs),
        Refusal::TooLateToChange { .. }
        | Refusal::DatesAreFixed
        | Refusal::UnpaidGrowsTooMuch
        | Refusal::TooManyUnpaidRooms
        | Refusal::TooManyChanges { .. } => of(&problems::CHANGE_CLOSED),
        Refusal::InHouse { .. } => of(&problems::WRONG_DAY),
        Refusal::Overstayed { today, .. } => of(&problems::OVERSTAYED).with("today", &today.to_string()),
        Refusal::TestClockExists => of(&problems::TEST_CLOCK_EXISTS),
        Refusal::TestClockIsLater { now } => {
            of(&problem_types::UNPROCESSABLE).with("now", &edge::Instant::from(now))
        }
        Refusal::ChangedLater { number } => of(&problems::CHANGED_LATER).with("change", &number),
        Refusal::StayNotOver { from } => of(&problems::WRONG_DAY).with("from", &from.to_string()),
        Refusal::AlreadyReviewed => of(&problems::ALREADY_REVIEWED),
        Refusal::GuestErased => of(&problems::GUEST_ERASED),
        Refusal::ReferenceTaken => of(&problems::REFERENCE_TAKEN),
        Refusal::CurrencyInUse { .. } => of(&problems::CURRENCY_IN_USE),
        Refusal::InventoryBelowTaken { night, taken, .. } => {
            of(&problems::INVENTORY_BELOW_TAKEN).with("night", &night.to_string()).with("taken", &taken)
        }
        Refusal::BlockDoesNotFit { room_type, night, .. } => of(&problems::SOLD_OUT)
            .with("night", &night.to_string())
            .with("room_type_id", &room_type.to_string()),
        Refusal::BelowPickUp { room_type, night, picked_up, .. } => of(&problems::INVENTORY_BELOW_TAKEN)
            .with("night", &night.to_string())
            .with("room_type_id", &room_type.to_string())
            .with("taken", &picked_up),
        Refusal::InLine { ref why, .. } => problem((**why).clone()),
        Refusal::TooLateToCancel { until, .. } => {
            of(&problems::CANCELLATION_CLOSED).with("cancellable_until", &edge::Instant::from(until))
        }
    }
}

/// The status of a reservation in requests and responses.
#[derive(Debug, Clone, Copy, PartialEq, Eq, poem_openapi::Enum)]
#[oai(rename_all = "snake_case", remote = "Status")]
pub enum ReservationStatus {
    Held,
    Confirmed,
    CheckedIn,
    CheckedOut,
    Expired,
    Cancelled,
    NoShow,
}
