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

use api_types::problem;
use contracts::reservations::{
    GetManagedHotel, GetReservation, Nights, Refusal, Reservation, ReservationPage, Reservations, Status,
    problems,
};
use domain::{Hotel, HotelId, Money, ReservationId};
use edge::{ApiError, Created, Cursors, ListCursors, Page, Problem, WithETag, problem_types};
use futures::future::join_all;
use group::{Call, Client, Credentials};
use language::Locale;
use poem_openapi::{OpenApi, Tags};
use protocol::{Principal, Timestamp, Variant};
use token::Seal;
use visitor::attempts::AttemptLimits;
use visitor::limits::VisitorLimits;

use self::reservation::response::ReservationResponse;
use reservations::documents::booking_links::BookingLinks;
use reservations::documents::hotel_time;
use use_cases::authors::Authors;

pub use books::InvoiceWriter;
pub use money::bank_statement::STATEMENT_BODY;
pub use transfer::export::{IMPORT_BYTES_MAX, IMPORT_PATHS};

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
                money::bank_statement::Api(shared.clone()),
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
        M: Variant<Contract = Reservations>,
    {
        self.client.call(call, request).await.map_err(api_types::failed)
    }

    async fn preview<M>(&self, call: &Call, command: M) -> Result<M::Reply, ApiError>
    where
        M: Variant<Contract = Reservations>,
    {
        Ok(self.client.preview(call, command).await.map_err(api_types::failed)?.reply)
    }

    async fn list_for_staff<M>(&self, call: &Call, request: M) -> Result<group::Partial<M::Reply>, ApiError>
    where
        M: Variant<Contract = Reservations>,
    {
        use_cases::hotels::list_for_staff(&self.client, call, request).await.map_err(api_types::failed)
    }

    /// The names of the authors of postings. A response goes without them while `users` is unavailable.
    async fn authors(&self, call: &Call, hotel: HotelId, subjects: Vec<&str>) -> Authors {
        Authors::read(&self.client, call, hotel, subjects).await.unwrap_or_default()
    }

    /// A call in the name of this service, for data that a guest's token cannot access: documents, and a hotel's mail address.
    /// It belongs to the trace and the log line of `parent`.
    async fn service_call(&self, parent: &Call) -> Result<Call, ApiError> {
        let token = self.credentials.service_token("reservations", None).await;
        let token = token.map_err(|unavailable| ApiError::unavailable(unavailable.retry_after_secs))?;
        let own = Call::bearer(token, Duration::from_secs(15));
        Ok(Call { trace: parent.trace.clone(), trail: parent.trail.clone(), ..own })
    }

    /// A reservation in a response.
    async fn response(&self, call: &Call, reservation: Reservation) -> ReservationResponse {
        self.responses(call, vec![reservation]).await.remove(0)
    }

    /// A reservation in a response, with its version.
    async fn with_etag(&self, call: &Call, reservation: Reservation) -> WithETag<ReservationResponse> {
        WithETag::new(reservation.version.into(), self.response(call, reservation).await)
    }

    /// A reservation in a response, with its path and its version.
    async fn created(&self, call: &Call, reservation: Reservation) -> Created<ReservationResponse> {
        let location = format!("/v1/reservations/{}", reservation.id);
        Created::new(location, reservation.version.into(), self.response(call, reservation).await)
    }

    /// Runs a command on a reservation, and responds with the reservation.
    async fn change<M>(&self, call: &Call, command: M) -> Result<WithETag<ReservationResponse>, ApiError>
    where
        M: Variant<Contract = Reservations, Reply = Reservation>,
    {
        let reservation = self.call(call, command).await?;
        Ok(self.with_etag(call, reservation).await)
    }

    /// A page of reservations in a response.
    async fn page(
        &self,
        call: &Call,
        list: &ListCursors<'_>,
        page: ReservationPage,
    ) -> Page<ReservationResponse> {
        let reservations = page.items.into_iter().map(|(_, reservation)| reservation).collect();
        list.page_until(self.responses(call, reservations).await, page.scanned_to)
    }

    /// Reservations in a response.
    async fn responses(&self, call: &Call, reservations: Vec<Reservation>) -> Vec<ReservationResponse> {
        // Only the refund and the charges of confirmed ones depend on the time at the hotel.
        let confirmed = reservations
            .iter()
            .filter(|reservation| matches!(reservation.status(), Status::Confirmed | Status::CheckedIn));
        let hotels: BTreeSet<_> = confirmed.map(|reservation| reservation.hotel).collect();
        let read = |hotel| async move { (hotel, hotel_time(&self.client, call, &self.links, hotel).await) };
        let times: BTreeMap<_, _> = join_all(hotels.into_iter().map(read)).await.into_iter().collect();
        let time_at = |hotel| times.get(&hotel).copied().unwrap_or_else(now);
        // The call that returned the reservations has verified the token. A hold has no record, and is the hot path.
        let is_linked = reservations.iter().any(Reservation::was_confirmed);
        let caller = call.token.as_deref().filter(|_| is_linked).and_then(token::unverified_principal);
        let response = |mut reservation: Reservation| {
            // The id would tell a booker whether an address is that of an earlier guest.
            let is_staff = is_staff(caller.as_deref(), reservation.hotel);
            if !is_staff {
                reservation.detach_guests();
            }
            let now = time_at(reservation.hotel);
            let url = self.payment_url(call, &reservation);
            let mut response = ReservationResponse::new(reservation, now, is_staff);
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
    async fn money(&self, call: &Call, reservation: ReservationId, amount: i64) -> Result<Money, ApiError> {
        let currency = self.call(&call.masked(), GetReservation { reservation }).await?.currency;
        Ok(Money::new(amount, currency))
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
    Err(api_types::failed(group::Failure::Refused(refusal)))
}

/// Whether a caller reads the reservations of a hotel as its staff. A call must have verified the token before.
fn is_staff(caller: Option<&Principal>, hotel: HotelId) -> bool {
    caller.is_some_and(|caller| contracts::staff_may(caller, hotel, contracts::scope::RESERVATIONS_READ))
}

/// The error of a document that was not rendered. A refusal is the server's fault.
fn rendering_error<R>(failure: group::Failure<R>) -> ApiError {
    edge::api_error(failure, |_| Problem::new(&problem_types::INTERNAL))
}

/// `None` unless `Accept-Language` names a language: many clients send `*` by themselves.
fn accepted_locale(accepted: Option<&str>) -> Option<Locale> {
    accepted.filter(|header| !edge::accepted_languages(header).is_empty()).map(Locale::accepted)
}

/// The nights between the parameters `from` and `to`.
fn nights(from: edge::Date, to: edge::Date) -> Nights {
    Nights { from: api_types::contract_date(from), to: api_types::contract_date(to) }
}

/// A list for a member that is omitted if it is empty.
fn non_empty<T>(items: impl IntoIterator<Item = T>) -> Option<Vec<T>> {
    Some(Vec::from_iter(items)).filter(|items| !items.is_empty())
}

fn now() -> Timestamp {
    Timestamp::wall_clock()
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
