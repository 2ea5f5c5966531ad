//! Queries for a reservation, its amount payable and previews of changes.

use contracts::payments::{NotPayable, Payable};
use contracts::reservations::{
    AwaitPaymentApplied, BookingLink, ChangeStay, FindBooking, GetGuestContact, GetPayable,
    GetReceiptDetails, GetReservation, GetReservationByLink, GetReservations, GuestContact, ListNotes, Note,
    PaymentOutcome, PreviewPrice, Refusal, Reservation, StayChange,
};
use contracts::scope;
use domain::ReservationId;
use group::View;
use protocol::Principal;

use super::change::terms::terms;
use super::visible::{find_in_view, visible};
use crate::Reservations;
use crate::booking::indexes::BY_NUMBER;
use crate::documents::booking_links;
use crate::folio::{receipt, split};
use crate::frame::{access, clock};
use crate::hotel::queries::hotel;

/// How many earlier links are recognised as replaced. This limits the cost of a request.
const EARLIER_LINKS_CHECKED: u32 = 32;

#[group::handler]
fn get_reservations(view: &View<'_>, caller: &Principal, request: &GetReservations) -> Vec<Reservation> {
    let ids = request.ids.iter().take(GetReservations::IDS_MAX);
    ids.filter_map(|id| visible(view, caller, *id).ok())
        .filter(|reservation| reservation.hotel == request.hotel)
        .collect()
}

#[group::handler]
fn get_reservation_by_link(
    service: &Reservations,
    view: &View<'_>,
    request: &GetReservationByLink,
) -> Result<Reservation, Refusal> {
    let reservation = find_in_view(view, request.reservation).ok_or(Refusal::NoSuchReservation)?;
    let is_tag_of = |number| {
        let link = BookingLink { reservation: reservation.id, number };
        booking_links::verify(&service.links, link, &request.tag)
    };
    if is_tag_of(reservation.correspondence.link) {
        return Ok(reservation);
    }
    // Only the holder of a previously valid link is told that it was replaced.
    let earlier = reservation.correspondence.link.saturating_sub(EARLIER_LINKS_CHECKED)
        ..reservation.correspondence.link;
    if earlier.rev().any(is_tag_of) { Err(Refusal::LinkReplaced) } else { Err(Refusal::NoSuchReservation) }
}

/// The guest's contact details and secret link. Staff do not get the link: they act in their own name.
#[group::handler]
fn get_guest_contact(
    view: &View<'_>,
    caller: &Principal,
    request: &GetGuestContact,
) -> Result<GuestContact, Refusal> {
    let reservation = visible(view, caller, request.reservation)?;
    if !access::has_guest_rights(caller, &reservation) && !access::mails_guests(caller) {
        return Err(Refusal::NotTheGuest);
    }
    let link = reservation.link();
    let contracts::reservations::Booker { guest, details, .. } = reservation.booker;
    Ok(GuestContact { name: guest.name, email: guest.email, link, details })
}

#[group::handler]
fn list_notes(view: &View<'_>, caller: &Principal, request: &ListNotes) -> Result<Vec<Note>, Refusal> {
    let reservation = visible(view, caller, request.reservation)?;
    access::require(caller, reservation.hotel, scope::RESERVATIONS_READ)?;
    Ok(reservation.correspondence.notes)
}

/// The booking with this number and email address.
#[group::handler]
fn find_booking(view: &View<'_>, request: &FindBooking) -> Option<ReservationId> {
    let number = (request.number.0,);
    let mut ids = view.scan_back(&BY_NUMBER, &number).map(|((_, id), ())| id);
    let email = domain::email::key(&request.email);
    let has_address = |id: &ReservationId| {
        find_in_view(view, *id)
            .and_then(|reservation| reservation.booker.guest.email)
            .is_some_and(|own| domain::email::key(&own) == email)
    };
    ids.find(has_address)
}

#[group::handler]
fn get_reservation(
    view: &View<'_>,
    caller: &Principal,
    request: GetReservation,
) -> Result<Reservation, Refusal> {
    visible(view, caller, request.reservation)
}

#[group::handler]
fn preview_price(view: &View<'_>, caller: &Principal, request: PreviewPrice) -> Result<StayChange, Refusal> {
    let reservation = visible(view, caller, request.reservation)?;
    access::require(caller, reservation.hotel, scope::DESK_WRITE)?;
    if let Some(quote) = &request.quote {
        super::sale::hold::check_quote(quote, quote.stay.length())?;
    }
    let hotel = hotel(view, reservation.hotel)?.hotel;
    let now = clock::now_in(view, reservation.hotel);
    let today = hotel.times.business_date(&crate::frame::zone::named(&hotel.time_zone), now);
    let reservation = split::for_change(reservation, request.stay)?;
    let list_total = request.quote.as_ref().map_or_else(|| reservation.as_quote().total, |quote| quote.total);
    let quote = super::change::price::quote(&reservation, &hotel, request, (now, today))?;
    let change = ChangeStay::new(reservation.id, quote);
    let mut change = terms(caller, &reservation, &hotel, change, now)?;
    change.quote.list_total = Some(list_total);
    Ok(change)
}

#[group::handler]
fn get_payable(view: &View<'_>, caller: &Principal, request: &GetPayable) -> Result<Payable, Refusal> {
    let reservation = visible(view, caller, request.reservation)?;
    let hotel = hotel(view, reservation.hotel)?.hotel;
    let payable = receipt::payable(&reservation, &hotel, request.amount, request.at_hotel, request.payer);
    let is_busy = reservation.dues.open_payment.is_some();
    payable
        .and_then(|payable| if is_busy { Err(NotPayable::PaymentOpen) } else { Ok(payable) })
        .map_err(Refusal::NotPayable)
}

#[group::handler]
fn get_receipt_details(view: &View<'_>, request: &GetReceiptDetails) -> Result<Payable, Refusal> {
    let reservation = find_in_view(view, request.reservation).ok_or(Refusal::NoSuchReservation)?;
    let hotel = hotel(view, reservation.hotel)?.hotel;
    Ok(receipt::of_lost_payment(reservation, request.payment, request.amount, &hotel))
}

/// Whether the payment's outcome has been applied. A payment is marked as open here before `payments`
/// receives it, and stays open until then.
#[group::handler]
fn is_applied(view: &View<'_>, caller: &Principal, request: AwaitPaymentApplied) -> bool {
    let Ok(reservation) = visible(view, caller, request.reservation) else { return true };
    let open = reservation.dues.open_payment;
    let Some(left) = request.left else { return open != Some(request.payment) };
    let known = reservation.billing.payments.iter().find(|known| known.id == request.payment);
    // The replacement of a voided payment is open until it has arrived.
    known.is_none_or(|known| {
        known.left() <= left && (known.outcome != PaymentOutcome::Voided || open.is_none())
    })
}
