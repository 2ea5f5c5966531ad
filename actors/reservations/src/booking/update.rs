//! Updates guest details or special requests, until check-out. A new email address gets a new secret link.
//! The old link stops working, and the old address is notified.

use contracts::reservations::{
    BookingLink, DetailsChange, InvalidField, Refusal, Reservation, Status, TimelineEvent, UpdateReservation,
};

use super::check_guest_name;
use super::links::replace_link;
use super::{mail_guest, record, require_guest, save};
use crate::{Occasion, Turn, frame};

/// How often a confirmed reservation's email address can change: enough for typos, too few for sending spam.
const EMAIL_CHANGES_MAX: u32 = 3;

#[group::handler]
fn update(turn: &mut Turn<'_>, mut request: UpdateReservation) -> Result<Reservation, Refusal> {
    let (mut reservation, now) = frame::open(turn, &request)?;
    require_guest(&reservation)?;
    if let Some(guest) = &mut request.guest {
        super::partner::keep_withheld(turn.caller(), &reservation, guest);
    }
    let adds_address =
        reservation.booker.details.invoice.is_none() && matches!(request.details.invoice, Some(Some(_)));
    let details = DetailsChange { invoice: request.details.invoice.clone(), ..DetailsChange::default() };
    let only_address =
        UpdateReservation { details, expect: request.expect, ..UpdateReservation::new(request.reservation) };
    let details = DetailsChange { language: request.details.language.clone(), ..DetailsChange::default() };
    let only_language = UpdateReservation { details, ..only_address.clone() };
    match reservation.status() {
        // Invoices and mails are still sent after the stay, so their language can change.
        _ if request.details.language.is_some()
            && reservation.was_confirmed()
            && request == only_language => {}
        // Adding a billing address turns a simplified invoice into a full one.
        _ if adds_address && reservation.was_confirmed() && request == only_address => {}
        Status::Held | Status::Confirmed | Status::CheckedIn => {}
        status @ (Status::CheckedOut | Status::Expired | Status::Cancelled | Status::NoShow) => {
            return Err(Refusal::WrongStatus { status });
        }
    }
    let moves = request.guest.as_ref().is_some_and(|guest| guest.email != reservation.booker.guest.email);
    // Otherwise anyone with the link could lock the guest out.
    if moves && BookingLink::of_caller(turn.caller()).is_some() {
        return Err(Refusal::Invalid(InvalidField::EmailByLink));
    }
    if moves && reservation.booker.former_emails.len() >= EMAIL_CHANGES_MAX as usize {
        return Err(Refusal::Invalid(InvalidField::TooManyEmails { max: EMAIL_CHANGES_MAX }));
    }
    let details = request.details.apply(reservation.booker.details.clone());
    details.check().map_err(Refusal::Invalid)?;
    let has_receipt = reservation.dues.open_payment.is_some() || reservation.was_paid();
    if details.invoice != reservation.booker.details.invoice && has_receipt && !adds_address {
        return Err(Refusal::Invalid(InvalidField::InvoiceFixed));
    }
    for (number, name) in &request.guest_names {
        // A client that sends back the reservation it has read includes the cancelled rooms.
        let is_as_cancelled =
            reservation.cancelled_stays.iter().any(|stay| stay.number == *number && stay.guest_name == *name);
        check_guest_name(name.as_deref(), reservation.stay(*number).is_some() || is_as_cancelled)
            .map_err(Refusal::Invalid)?;
    }
    // Otherwise one mailbox could confirm holds that were made with invented addresses.
    if let Some(guest) = request.guest.as_ref().filter(|_| moves && reservation.status() == Status::Held) {
        let mut moved = reservation.clone();
        moved.booker.guest = guest.clone();
        crate::blocks::guest_limit::check_hold(turn, &moved)?;
    }
    // No writes above this line, no refusals below it.
    let before = reservation.clone();
    reservation.booker.guest = request.guest.unwrap_or(reservation.booker.guest);
    reservation.booker.requests = request.requests.unwrap_or(reservation.booker.requests);
    reservation.booker.details = details;
    for (number, name) in request.guest_names {
        reservation
            .stays
            .iter_mut()
            .filter(|stay| stay.number == number)
            .for_each(|stay| stay.guest_name.clone_from(&name));
    }
    if reservation != before {
        record(&mut reservation, now, TimelineEvent::Changed);
        if moves {
            super::dues::credit::audit_new_address(turn, &reservation);
            replace_link(&mut reservation, now);
            super::dues::mandate::address_changed(turn, &mut reservation);
            (reservation.booker.email_check.is_confirmed, reservation.booker.email_check.code) =
                (false, None);
            // An unconfirmed hold needs no notice: its confirmation, or an option's offer, goes to the new
            // address.
            if reservation.was_confirmed() {
                let number = reservation.correspondence.link;
                mail_guest(turn, Occasion::LinkReplaced { number }, &mut reservation);
                let index = reservation.booker.former_emails.len() as u8;
                mail_guest(turn, Occasion::EmailReplaced { index }, &mut reservation);
                reservation.booker.former_emails.push(before.booker.guest.email);
            }
            super::sale::option::mail_offer(turn, &mut reservation, now);
        }
        reservation = save(turn, reservation, now);
    }
    Ok(reservation)
}
