//! The queries. Each reads one consistent state.

mod calendar;
mod change;
mod day_list;
mod find;
mod list;
mod offers;
mod past_nights;
mod reconciliation;
mod test_clock;

use contracts::payments::{NotPayable, Payable};
use contracts::reservations::{
    Answer, AwaitPaymentApplied, BookingLink, FindBooking, GetGuestContact, GetHotel, GetManagedHotel,
    GetPayable, GetReservation, GetReservationByLink, GuestContact, ListManagedHotels, ListNotes,
    ManagedHotel, Note, PaymentState, Query, Refusal, Reservation, Status,
};
use contracts::{HotelTask, hotels_of, manages_all_hotels};
use domain::{HotelId, HotelProfile, ReservationId};
use group::View;
use protocol::Principal;

use crate::booking_links;
use crate::payable::payable;
use crate::state::{BY_NUMBER, HOTELS, HotelRow, NOTES, RECONCILED, RESERVATIONS};
use crate::{Reservations, access, clock};

/// How many bookings with one number are compared. Two with the same number are rare.
const NUMBERS_CHECKED: usize = 20;

/// How many earlier links are recognized as replaced, so that a request costs little.
const EARLIER_LINKS_CHECKED: u32 = 32;

pub(crate) fn dispatch(
    service: &Reservations,
    view: &View<'_>,
    caller: &Principal,
    query: Query,
) -> Result<Answer, Refusal> {
    Ok(match query {
        Query::GetHotel(request) => get_hotel(view, &request)?.into(),
        Query::GetManagedHotel(request) => get_managed_hotel(view, caller, &request)?.into(),
        Query::ListManagedHotels(request) => list_managed_hotels(view, caller, &request).into(),
        Query::GetOffers(request) => offers::get_offers(view, caller, &request)?.into(),
        Query::GetReservation(request) => get_reservation(view, caller, &request)?.into(),
        Query::GetReservationByLink(request) => get_reservation_by_link(service, view, &request)?.into(),
        Query::ListReservations(request) => list::list_reservations(view, caller, &request)?.into(),
        Query::GetPayable(request) => get_payable(view, caller, &request)?.into(),
        Query::GetCalendar(request) => calendar::get_calendar(view, caller, &request)?.into(),
        Query::GetDayList(request) => day_list::get_day_list(view, caller, &request)?.into(),
        Query::GetGuestContact(request) => get_guest_contact(view, caller, &request)?.into(),
        Query::GetReconciledUntil(_) => view.get(&RECONCILED, &0).and_then(|compared| compared.until).into(),
        Query::CompareCaptured(request) => reconciliation::compare_captured(view, &request).into(),
        Query::ListPaid(request) => reconciliation::list_paid(view, &request).into(),
        Query::GetReceiptDetails(request) => reconciliation::get_receipt_details(view, &request)?.into(),
        Query::GetTestClock(request) => test_clock::get_test_clock(view, caller, &request)?.into(),
        Query::ListTestClocks(request) => test_clock::list_test_clocks(view, caller, &request).into(),
        Query::GetHotelTime(request) => clock::now_in(view, request.hotel).into(),
        Query::PreviewChange(request) => change::preview_change(view, caller, &request)?.into(),
        Query::GetChange(request) => change::get_change(view, caller, request)?.into(),
        Query::GetChangeDue(request) => change::get_change_due(view, caller, request)?.into(),
        Query::AwaitPaymentApplied(request) => is_applied(view, request).into(),
        Query::FindBooking(request) => find_booking(view, &request).into(),
        Query::FindReservations(request) => find::find_reservations(view, caller, &request)?.into(),
        Query::ListCalendarChanges(request) => calendar::list_changes(view, caller, &request)?.into(),
        Query::ListNotes(request) => list_notes(view, caller, &request)?.into(),
    })
}

/// A payment is open here from when its amount is quoted, which is before it can succeed, until its outcome is applied.
fn is_applied(view: &View<'_>, request: AwaitPaymentApplied) -> bool {
    let AwaitPaymentApplied { reservation, payment } = request;
    let changes = change::changes(view, reservation);
    let is_open = view
        .get(&RESERVATIONS, &reservation)
        .is_some_and(|found| found.payment == PaymentState::Open(payment))
        || changes.pending.is_some_and(|pending| pending.change.payment == Some(payment))
        || changes.payment_at_hotel == Some(payment);
    !is_open
}

fn get_hotel(view: &View<'_>, request: &GetHotel) -> Result<HotelProfile, Refusal> {
    Ok(HotelProfile { email: None, ..hotel(view, request.hotel)?.hotel })
}

fn get_managed_hotel(
    view: &View<'_>,
    caller: &Principal,
    request: &GetManagedHotel,
) -> Result<ManagedHotel, Refusal> {
    let row = hotel(view, request.hotel)?;
    if caller.as_service() != Some("reservations") {
        access::require(caller, request.hotel, HotelTask::Read)?;
    }
    Ok(row.into())
}

/// All hotels for callers who manage all of them; for others the hotels that their token names.
fn list_managed_hotels(
    view: &View<'_>,
    caller: &Principal,
    request: &ListManagedHotels,
) -> Vec<ManagedHotel> {
    let limit = request.limit.clamp(1, 101) as usize;
    if manages_all_hotels(caller) {
        let after = request.after.unwrap_or(HotelId(0));
        // The empty tuple is a prefix of every key.
        let rows = view.scan_after(&HOTELS, &(), &after, false).take(limit);
        return rows.map(|(_, row)| row.into()).collect();
    }
    let own = hotels_of(caller, HotelTask::Read).into_iter();
    let rest = own.filter(|hotel| request.after.is_none_or(|after| *hotel > after));
    rest.filter_map(|hotel| view.get(&HOTELS, &hotel)).take(limit).map(HotelRow::into).collect()
}

fn get_reservation(
    view: &View<'_>,
    caller: &Principal,
    request: &GetReservation,
) -> Result<Reservation, Refusal> {
    visible(view, caller, request.reservation)
}

fn get_reservation_by_link(
    service: &Reservations,
    view: &View<'_>,
    request: &GetReservationByLink,
) -> Result<Reservation, Refusal> {
    let found = reservation(view, request.reservation).ok_or(Refusal::NoSuchReservation)?;
    let is_tag_of = |number| {
        let link = BookingLink { reservation: found.id, number };
        booking_links::verify(&service.links, link, &request.tag)
    };
    if is_tag_of(found.link) {
        return Ok(found);
    }
    // Only whoever has had a valid link learns that there is a newer one.
    let earlier = found.link.saturating_sub(EARLIER_LINKS_CHECKED)..found.link;
    if earlier.rev().any(is_tag_of) { Err(Refusal::LinkReplaced) } else { Err(Refusal::NoSuchReservation) }
}

/// How to reach the guest. Staff do not get the link: they act in their own name.
fn get_guest_contact(
    view: &View<'_>,
    caller: &Principal,
    request: &GetGuestContact,
) -> Result<GuestContact, Refusal> {
    let found = visible(view, caller, request.reservation)?;
    if !access::has_guest_rights(caller, &found) && !access::mails_guests(caller) {
        return Err(Refusal::NotTheGuest);
    }
    let link = found.link();
    Ok(GuestContact { name: found.guest.name, email: found.guest.email, link, details: found.details })
}

fn list_notes(view: &View<'_>, caller: &Principal, request: &ListNotes) -> Result<Vec<Note>, Refusal> {
    let found = visible(view, caller, request.reservation)?;
    access::require(caller, found.hotel(), HotelTask::Bookings)?;
    Ok(view.scan(&NOTES, &(found.id,)).map(|(_, note)| note).collect())
}

/// The booking with this number and this mail address.
fn find_booking(view: &View<'_>, request: &FindBooking) -> Option<ReservationId> {
    let number = (request.number.0,);
    let ids = view.scan_back(&BY_NUMBER, &number).map(|((_, id), ())| id);
    let email = request.email.trim();
    let has_address = |id: &ReservationId| {
        reservation(view, *id).is_some_and(|found| found.guest.email.eq_ignore_ascii_case(email))
    };
    ids.take(NUMBERS_CHECKED).find(has_address)
}

fn get_payable(view: &View<'_>, caller: &Principal, request: &GetPayable) -> Result<Payable, Refusal> {
    let reservation = visible(view, caller, request.reservation)?;
    if request.reservation != reservation.id {
        return change::get_payable(view, &reservation, request.reservation);
    }
    if reservation.quote.total == 0 {
        return Err(Refusal::NotPayable(NotPayable::NothingDue));
    }
    match (reservation.status, &reservation.payment) {
        (Status::Held, PaymentState::Open(_)) => Err(Refusal::NotPayable(NotPayable::PaymentOpen)),
        (Status::Held, _) => Ok(payable(&reservation, &hotel(view, reservation.hotel())?.hotel)),
        (_, open) if reservation.due_at_hotel() > 0 => match open {
            PaymentState::Open(_) => Err(Refusal::NotPayable(NotPayable::PaymentOpen)),
            _ => Ok(payable(&reservation, &hotel(view, reservation.hotel())?.hotel)),
        },
        (
            Status::Confirmed
            | Status::CheckedIn
            | Status::CheckedOut
            | Status::Expired
            | Status::Cancelled
            | Status::NoShow,
            _,
        ) => Err(Refusal::NotPayable(NotPayable::NotHeld)),
    }
}

fn hotel(view: &View<'_>, id: HotelId) -> Result<HotelRow, Refusal> {
    view.get(&HOTELS, &id).ok_or(Refusal::NoSuchHotel)
}

fn reservation(view: &View<'_>, id: ReservationId) -> Option<Reservation> {
    view.get(&RESERVATIONS, &id)
}

/// The reservation, if the caller may see it.
fn visible(view: &View<'_>, caller: &Principal, id: ReservationId) -> Result<Reservation, Refusal> {
    // A change is paid under an id of its own, by which payments asks for the reservation.
    let found = reservation(view, id.reservation()).filter(|found| access::may_see(caller, found));
    found.ok_or(Refusal::NoSuchReservation)
}
