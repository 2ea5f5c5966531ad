//! Finds and anonymises the guest's data in reservations. Dates, rooms and amounts stay.

use contracts::payments::ErasePayer;
use contracts::privacy::{AddressHash, ERASED_NAME, Retention, Scanned};
use contracts::reservations::{
    Collection, EraseGuest, ErasureCause, ErasureObstacle, FindGuestReservations, Guest, GuestDetails,
    GuestReservation, Invoice, ListPastRetention, Owner, RefundStatus, Refusal, Reply, Reservation, Status,
};
use contracts::search::EraseReview;
use domain::{Date, ReservationId, UserId};
use group::{Turn, View};
use protocol::Timestamp;

use super::links::replace_link;
use super::register;
use crate::booking::{find, save};
use crate::state::{BY_OWNER, BY_REFERENCE, HOTELS, INVOICES, RESERVATIONS, rank, short_hash};
use crate::{Reservations, clock, guests, zone};

/// How much of a reservation is erased.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Extent {
    FormerAddress(AddressHash),
    /// All personal data but the buyer on its invoices.
    Guest,
    Everything,
}

pub(crate) fn find_reservations(
    view: &View<'_>,
    request: &FindGuestReservations,
) -> Scanned<GuestReservation> {
    Scanned::of(rows(view, &ReservationId(request.after.unwrap_or_default())), |reservation| {
        let is_former = requested(&reservation, request.address, request.account)? != Extent::Guest;
        let today = zone::today(&zone::named(&reservation.time_zone), clock::now_in(view, reservation.hotel));
        let obstacle = obstacle(&reservation, today).filter(|_| !is_former);
        let hotel_name = view.get(&HOTELS, &reservation.hotel).map(|row| row.hotel.name).unwrap_or_default();
        let invoices =
            reservation.invoices.iter().filter_map(|one| view.get(&INVOICES, &one.invoice.id)).collect();
        let register = register::queries::masked(view, &reservation);
        Some(GuestReservation { reservation, hotel_name, is_former, obstacle, invoices, register })
    })
}

pub(crate) fn list_past_retention(view: &View<'_>, request: &ListPastRetention) -> Scanned<ReservationId> {
    Scanned::of(rows(view, &ReservationId(request.after.unwrap_or_default())), |reservation| {
        past_retention(&reservation, request.retention, clock::now_in(view, reservation.hotel))
            .map(|_| reservation.id)
    })
}

fn rows<'a>(view: &'a View<'_>, after: &'a ReservationId) -> impl Iterator<Item = (u128, Reservation)> {
    view.all_after(&RESERVATIONS, after).map(|(id, reservation)| (id.0, reservation))
}

/// The extent of a request by the guest with this address or account. `None` if the reservation has nothing of theirs.
fn requested(
    reservation: &Reservation,
    address: Option<AddressHash>,
    account: Option<UserId>,
) -> Option<Extent> {
    let owns = account.is_some_and(|user| reservation.owner.is(&user.to_string()));
    if owns || address?.matches(&reservation.guest.email) {
        return Some(Extent::Guest);
    }
    address
        .filter(|address| reservation.former_emails.iter().any(|email| address.matches(email)))
        .map(Extent::FormerAddress)
}

fn obstacle(reservation: &Reservation, today: Date) -> Option<ErasureObstacle> {
    let check_out = reservation.departure();
    let has_stay = match reservation.status() {
        Status::Held => true,
        // Not every hotel records the check-out.
        Status::Confirmed | Status::CheckedIn => today <= check_out,
        Status::CheckedOut | Status::Expired | Status::Cancelled | Status::NoShow => false,
    };
    let is_owed = |status| matches!(status, RefundStatus::Failed | RefundStatus::DueAtHotel);
    // The fee of a no-show is charged when the hotel's day ends.
    let will_be_charged = reservation.card.is_some()
        && reservation.payment_request().is_none()
        && reservation.status() == Status::NoShow
        && reservation.currency.charge_limits().contains(&reservation.unpaid_fees());
    let is_charging = matches!(reservation.collection, Some(Collection::Charging { .. }));
    if has_stay {
        Some(ErasureObstacle::Stay { check_out })
    } else if reservation.open_payment.is_some() || will_be_charged || is_charging {
        Some(ErasureObstacle::PaymentInProgress)
    } else {
        reservation.refunds().any(|refund| is_owed(refund.status)).then_some(ErasureObstacle::RefundOwed)
    }
}

/// The data whose retention period is over. Periods are whole days or more, so they count in UTC.
fn past_retention(reservation: &Reservation, retention: Retention, now: Timestamp) -> Option<Extent> {
    let today = Date(i32::try_from(now.seconds() / 86_400).ok()?);
    let is_over = if reservation.was_confirmed() {
        retention.stay_days > 0
            && today > reservation.dates().check_out().plus_days(retention.stay_days.into())
    } else {
        Retention::is_over(retention.hold_days, reservation.updated_at, now)
    };
    if reservation.erased_at.is_none() {
        return (is_over && obstacle(reservation, today).is_none()).then_some(Extent::Guest);
    }
    let kept_until = retention.invoice_kept_until(reservation.last_document_date());
    (reservation.has_invoice() && kept_until.is_some_and(|until| today > until)).then_some(Extent::Everything)
}

pub(crate) fn erase_guest(turn: &mut Turn<'_, Reservations>, request: &EraseGuest) {
    let Some(mut reservation) = find(turn, request.reservation) else { return };
    let (id, hotel) = (reservation.id, reservation.hotel);
    let now = clock::now(turn, hotel);
    let extent = match request.cause {
        ErasureCause::Request { hotel: of, .. } if of != hotel => None,
        ErasureCause::Request { address, account, .. } => requested(&reservation, address, account),
        ErasureCause::Retention(retention) => past_retention(&reservation, retention, now),
    };
    match extent {
        None => return,
        Some(Extent::FormerAddress(address)) => {
            // The entry stays: mails that are on their way name it by its index.
            reservation
                .former_emails
                .iter_mut()
                .filter(|email| address.matches(email))
                .for_each(String::clear);
        }
        Some(extent) => {
            let keeps_documents = extent == Extent::Guest && reservation.has_buyer_on_receipts();
            if extent == Extent::Everything {
                anonymise_invoices(turn, &mut reservation);
            }
            // The retention of reservations does not shorten that of the register.
            if matches!(request.cause, ErasureCause::Request { .. }) {
                register::entries::erase(turn, &reservation);
            }
            disown(turn, &mut reservation);
            anonymise(&mut reservation, keeps_documents, now);
            turn.emit(id.0, ErasePayer { reservation: id, hotel, address: None, keeps_documents });
            if reservation.review.is_some() {
                turn.emit(id.0, EraseReview { reservation: id });
            }
        }
    }
    save(turn, reservation, now);
    if let ErasureCause::Request { address: Some(address), .. } = request.cause {
        guests::erase::forget_address(turn, hotel, address, now);
    }
    turn.request_vacuum();
}

/// Refuses a transition that stores personal data or resumes the stay. An erased reservation has no address by which another erasure
/// could find it.
pub(crate) fn require_guest(reservation: &Reservation) -> Result<(), Refusal> {
    if reservation.erased_at.is_some() { Err(Refusal::GuestErased) } else { Ok(()) }
}

fn anonymise(reservation: &mut Reservation, keeps_invoice: bool, now: Timestamp) {
    reservation.guest = Guest { name: ERASED_NAME.to_owned(), email: String::new(), phone: None };
    // Saving it removes the records that have no other reservation.
    reservation.detach_guests();
    reservation.former_emails.clear();
    reservation.requests = None;
    reservation.notes.clear();
    reservation.return_url = None;
    reservation
        .stays
        .iter_mut()
        .chain(&mut reservation.cancelled_stays)
        .for_each(|stay| stay.guest_name = None);
    (reservation.card, reservation.collection, reservation.email_check.code) = (None, None, None);
    let details = std::mem::take(&mut reservation.details);
    if keeps_invoice {
        // Its documents are drawn in this language.
        reservation.details = GuestDetails { arrival: None, country: None, ..details };
    }
    // The hash of the text.
    reservation.review = reservation.review.and(Some(0));
    if reservation.erased_at.is_none() {
        reservation.erased_at = Some(now);
        replace_link(reservation, now);
    }
}

/// Removes the recipients of a reservation's documents.
fn anonymise_invoices(turn: &mut Turn<'_, Reservations>, reservation: &mut Reservation) {
    // The retention period of a company's invoice is over with that of its first reservation, which counts from the invoice's date.
    for invoiced in &mut reservation.company_invoices {
        invoiced.is_anonymised = true;
        for document in std::iter::once(&invoiced.invoice).chain(&invoiced.credit_note) {
            crate::companies::ledger::anonymise(turn, document.id);
        }
    }
    for invoiced in &mut reservation.invoices {
        invoiced.is_anonymised = true;
        for document in std::iter::once(&invoiced.invoice).chain(&invoiced.credit_note) {
            if let Some(invoice) = turn.get(&INVOICES, &document.id) {
                turn.put(&INVOICES, &document.id, &Invoice { recipient: None, ..invoice });
            }
        }
    }
}

/// Gives the reservation of an account or a browser to its hotel: the owner's id would identify the guest.
fn disown(turn: &mut Turn<'_, Reservations>, reservation: &mut Reservation) {
    if !reservation.owner.is_guest() {
        return;
    }
    let guest = std::mem::replace(&mut reservation.owner, Owner::Hotel(reservation.hotel));
    for entry in &mut reservation.timeline {
        entry.by.take_if(|by| guest.is(by));
    }
    let (old, new) = (short_hash(&guest.subject()), short_hash(&reservation.owner.subject()));
    let (rank, id) = (rank(reservation.created_at), reservation.id);
    turn.remove(&BY_OWNER, &(old, rank, id));
    turn.put(&BY_OWNER, &(new, rank, id), &());
    if let Some(reference) = reservation.reference.take() {
        turn.remove(&BY_REFERENCE, &(old, short_hash(&reference), rank, id));
    }
}

/// Replaces the reservation in a stored reply by the present one, if data of it has been erased.
pub(crate) fn redact(turn: &Turn<'_, Reservations>, reply: &mut Reply) {
    let stored = match reply {
        Reply::Reservation(reservation) => reservation,
        Reply::Posted(posted) => &mut posted.reservation,
        Reply::Changed(changed) => &mut changed.reservation,
        Reply::Invoice(status) => {
            status.invoice.recipient =
                turn.get(&INVOICES, &status.invoice.content.id).and_then(|present| present.recipient);
            return;
        }
        Reply::Guest(record) => {
            guests::erase::redact(turn, record);
            return;
        }
        Reply::Done(())
        | Reply::Feed(_)
        | Reply::Block(_)
        | Reply::RoomingList(_)
        | Reply::Company(_)
        | Reply::AccountEntry(_)
        | Reply::Kept(_)
        | Reply::Imported(_)
        | Reply::ManagedHotel(_)
        | Reply::Admission(_)
        | Reply::TestClock(_)
        | Reply::Room(_)
        | Reply::Rooms(_)
        | Reply::Recorded(_)
        | Reply::Deleted(_) => return,
    };
    let was_erased = |present: &Reservation| {
        present.erased_at.is_some() || present.former_emails.iter().any(String::is_empty)
    };
    if let Some(present) = find(turn, stored.id).filter(was_erased) {
        *stored = present;
    }
}
