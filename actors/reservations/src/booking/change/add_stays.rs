//! Adds rooms to a reservation. This is a change that keeps all existing parts and appends those of an offer
//! for a new booking.

use contracts::reservations::{AddStays, InvalidField, PaymentSchedule, Quote, Refusal, Reservation};

use super::{check_change_count, check_sold, check_stay_count, kept_nights, pending, take_effect, terms};
use crate::blocks::pick_up;
use crate::booking::sale::hold::check_quote;
use crate::booking::sale::promotions;
use crate::booking::{check_guest_name, is_active, require_guest, require_status, save};
use crate::folio::Posting;
use crate::frame::access::require_version;
use crate::inventory::room_nights;
use crate::{Turn, frame};

#[group::handler]
fn add_stays(turn: &mut Turn<'_>, request: AddStays) -> Result<Reservation, Refusal> {
    let (mut reservation, now) = frame::open_any_version(turn, &request)?;
    let AddStays { quote: added, guest_names, expect, .. } = request;
    // A retry, because the first reply was lost. A caller who sends the current version is adding the same
    // rooms again on purpose.
    if expect != Some(reservation.version) && was_added(&reservation, &added) {
        return Ok(reservation);
    }
    require_version(reservation.version, expect)?;
    check(&reservation, &added)?;
    for (room, name) in (0..).zip(&guest_names) {
        check_guest_name(name.as_deref(), room < added.rooms).map_err(Refusal::Invalid)?;
    }
    if now > added.expires_at || added.currency != reservation.currency {
        return Err(Refusal::OfferExpired);
    }
    let before = room_nights::of_reservation(&reservation);
    for part in added.parts() {
        check_sold(turn, None, &before.taken, part, now)?;
    }
    promotions::require_uses(turn, &added, Some(&reservation))?;
    let last = reservation.last_stay_number();
    let quote = together(&reservation, added, last).map_err(Refusal::Invalid)?;
    check_stay_count(&reservation, &quote)?;
    let after = room_nights::after_change(&reservation, &quote);
    let today = Posting::at(turn, &reservation, now).today;
    pick_up::check_change(turn, &reservation, &quote, (&before, &after), today)?;
    // No writes above this line, no refusals below it.
    room_nights::exchange(turn, &reservation, &before, &after, now);
    pending::give_up(turn, &mut reservation, now);
    reservation.changes.number += 1;
    // The total with the new rooms is the baseline for later changes by the guest.
    reservation.changes.agreed_total = None;
    let change = terms::settle(&reservation, quote, 0, false, now);
    take_effect(turn, &mut reservation, change, now, false);
    let new = reservation.stays.iter_mut().filter(|stay| stay.number > last);
    new.zip(guest_names).for_each(|(stay, name)| stay.guest_name = name);
    Ok(save(turn, reservation, now))
}

fn check(reservation: &Reservation, added: &Quote) -> Result<(), Refusal> {
    require_status(reservation, is_active)?;
    require_guest(reservation)?;
    check_quote(added, 0)?;
    if added.parts().iter().any(|part| part.is_kept) {
        return Err(Refusal::Invalid(InvalidField::OfferPrices));
    }
    terms::check_offer(reservation, added)?;
    check_change_count(reservation)
}

/// The quote of the whole reservation with the added rooms, whose stays are numbered after `last`. Each keeps its extras.
fn together(reservation: &Reservation, added: Quote, last: u16) -> Result<Quote, InvalidField> {
    let extras = [own_extras(reservation), added.extras_after(last)].concat();
    let added = added.with_extras(Vec::new());
    let mut parts: Vec<_> =
        reservation.parts.iter().map(|part| kept_nights::kept(reservation, part)).collect();
    let numbered = (reservation.next_part_number()..).zip(added.parts());
    // A guest who pays at the hotel does so for the new rooms too.
    let is_at_hotel = reservation.parts.iter().all(|part| part.payment.due == domain::PaymentDue::AtHotel);
    let payment = |part: &Quote| match reservation.terms.deposit {
        _ if is_at_hotel => PaymentSchedule::AT_HOTEL,
        Some(_) => part.payment.without_card(&part.policy),
        None => part.payment,
    };
    parts.extend(numbered.map(|(part_number, part)| Quote {
        part_number,
        changed_room: None,
        payment: payment(part),
        ..part.clone()
    }));
    Ok(Quote::of_parts(parts)?.with_extras(extras))
}

/// The reservation's extras, split by stay. Multiple items shared by several rooms stay on the booking,
/// because splitting them would replace folio lines that may have been moved or invoiced.
fn own_extras(reservation: &Reservation) -> Vec<domain::BookedExtra> {
    let (shared, extras): (Vec<_>, Vec<_>) =
        reservation.extras.iter().cloned().partition(|one| {
            reservation.stays.len() > 1 && one.quantity > 1 && !one.extra.per.is_per_person()
        });
    [shared, Reservation { extras, ..reservation.clone() }.extras_of_stays()].concat()
}

/// Whether the latest change added the rooms of this exact offer.
fn was_added(reservation: &Reservation, added: &Quote) -> bool {
    let offered = |part: &Quote| (part.expires_at, part.rate_plan, part.stay, part.rooms, part.guests);
    let latest = reservation.changes.latest.as_ref().filter(|latest| !latest.quote.combined.is_empty());
    latest
        .is_some_and(|latest| latest.quote.changed_parts().map(offered).eq(added.parts().iter().map(offered)))
}
