//! Bookings that staff make for a guest. The hotel owns them, not the member of staff who made them. They are
//! confirmed at once, unless they are options or await a card.

use contracts::payments::{NotPayable, Tender};
use contracts::reservations::{
    BookForGuest, DeskPayment, Guest, Hold, InvalidField, Note, Owner, PortalEntry, Quote, Refusal,
    RequestReason, Reservation, Room, Stay, TimelineEvent,
};
use contracts::scope;
use domain::{Date, Hotel, Money, ReservationId, RoomId};
use protocol::Timestamp;

use super::hold::Restrictions;
use super::{desk_terms, hold};
use crate::booking::dues::{collect, open};
use crate::booking::external::entered;
use crate::booking::stay::assign_room;
use crate::booking::{agreed_price, author, lost_booking, record, save};
use crate::folio::Posting;
use crate::frame::{access, clock, zone};
use crate::inventory::room_nights;
use crate::inventory::room_nights::Rooms;
use crate::records::{HOTELS, RESERVATIONS, ROOM_TYPES, ROOMS};
use crate::rooms::outages::check_reason;
use crate::{Turn, frame, guests};

#[group::handler]
pub(crate) fn book_for_guest(turn: &mut Turn<'_>, request: BookForGuest) -> Result<Reservation, Refusal> {
    let BookForGuest {
        mut quote,
        guest,
        guest_id,
        requests,
        reference,
        mut payment,
        mut terms,
        company,
        mut details,
        guest_names,
        agreed_price,
        override_reason,
        is_day_use,
        room,
    } = request;
    access::require(turn.caller(), quote.hotel, scope::DESK_WRITE)?;
    if agreed_price.is_some() {
        access::require(turn.caller(), quote.hotel, scope::REFUNDS_WRITE)?;
    }
    override_reason.as_deref().map_or(Ok(()), check_reason)?;
    if let DeskPayment::Taken { method, .. } = payment
        && let Some(row) = turn.get(&HOTELS, &quote.hotel)
    {
        NotPayable::check_method(&row.hotel, method).map_err(Refusal::NotPayable)?;
    }
    let picked =
        guest_id.map(|id| guests::find(turn, quote.hotel, id).ok_or(Refusal::NoSuchGuest)).transpose()?;
    details.country = details.country.take().or_else(|| picked.as_ref()?.details.country.clone());
    if details.language.is_empty() {
        let own = picked.as_ref().and_then(|record| record.details.language.clone());
        details.language =
            own.or_else(|| turn.get(&HOTELS, &quote.hotel)?.hotel.language).unwrap_or_default();
    }
    if terms.portal.is_some() {
        let pays_later = matches!(payment, DeskPayment::AtHotel | DeskPayment::Deposit);
        if !pays_later || is_day_use || terms.option_until.is_some() || quote.block.is_some() {
            return Err(Refusal::Invalid(InvalidField::PortalTerms));
        }
        (quote, payment) = (quote.without_compulsory_charges(), DeskPayment::AtHotel);
    }
    // The guest may have paid the deposit for the lost booking.
    if terms.replaces.is_some() && payment == DeskPayment::Deposit {
        payment = DeskPayment::AtHotel;
    }
    super::company::choose(turn, &mut quote, company, &mut payment, &mut terms)?;
    let is_held = payment == DeskPayment::Card || terms.option_until.is_some();
    if is_day_use && (quote.stay.length() > 1 || !quote.current_extras().is_empty() || is_held) {
        return Err(Refusal::Invalid(InvalidField::DayUse));
    }
    quote = desk_terms::choose(turn, quote, if is_day_use { DeskPayment::AtHotel } else { payment }, &terms)?;
    let list_total = quote.total;
    let mut day_charge = None;
    if let Some(price) = agreed_price.or(is_day_use.then_some(quote.total)) {
        let hotel = frame::hotel(turn, quote.hotel)?;
        if is_day_use {
            // As for a night, compulsory charges come on top of an agreed price.
            let price = price.saturating_add(agreed_price.map_or(0, |_| quote.extras_total()));
            day_charge =
                Some(agreed_price::day_use_charge(&mut quote, price, &hotel).map_err(Refusal::Invalid)?);
        } else {
            quote = agreed_price::with_room_total(quote, price, &hotel).map_err(Refusal::Invalid)?;
        }
    }
    let total = day_charge.as_ref().map_or(quote.total, |charge| charge.amount);
    let portal = terms.portal.as_ref().map(|entry| check_portal(turn, &quote, entry)).transpose()?;
    if payment == DeskPayment::Link {
        check_link(&quote, &guest)?;
    }
    let times = turn.get(&ROOM_TYPES, &quote.room_type).ok_or(Refusal::NoSuchRoomType)?.times;
    let time_zone = zone::in_turn(turn, &quote.time_zone);
    let today = times.business_date(&time_zone, clock::now(turn, quote.hotel));
    let is_late = quote.stay.check_in() < today;
    if is_late && terms.option_until.is_some() {
        return Err(Refusal::Invalid(InvalidField::OptionDate));
    }
    // If the booking is refused after this, the turn is rolled back.
    let of_lost = terms.replaces.map(|lost| take_lost_rooms(turn, &quote, lost, today)).transpose()?;
    terms.enquiry.map_or(Ok(()), |id| super::enquiries::close(turn, quote.hotel, id))?;
    let restrictions = match (&portal, &override_reason) {
        (Some(_), _) => Restrictions::SoldElsewhere,
        (None, Some(_)) => of_lost.unwrap_or(Restrictions::Overridden),
        (None, None) => of_lost.unwrap_or(Restrictions::Apply),
    };
    let room = room.map(|room| free_room(turn, &quote, room, today, restrictions)).transpose()?;
    let owner = Owner::Hotel(quote.hotel);
    let request = Hold {
        quote,
        guest,
        requests,
        reference,
        address: None,
        details,
        guest_names,
        has_verified_account: false,
        return_url: None,
    };
    let mut reservation = hold::hold_for(turn, request, owner, restrictions)?;
    // No writes above the hold, no refusals below it.
    let now = clock::now(turn, reservation.hotel);
    if let Some(text) = override_reason {
        let by = turn.caller().effective_subject().to_owned();
        reservation.correspondence.notes.push(Note { at: now, by, text, is_override: true });
        turn.put(&RESERVATIONS, &reservation.id, &reservation);
    }
    let held = reservation.clone();
    if terms.guests_pay_incidentals {
        super::company::route_rest_to_guests(&mut reservation);
    }
    if agreed_price.is_some() && reservation.terms.agreed_prices.is_empty() {
        agreed_price::sign(turn, &mut reservation, list_total, total, 0);
    }
    reservation.booker.guest_id = picked.map(|record| record.id).or(held.booker.guest_id);
    if let Some(room) = &room {
        put_into(&mut reservation.stays, room);
        room_nights::update(turn, &reservation, &room_nights::of_reservation(&held), now);
        record(&mut reservation, now, TimelineEvent::RoomAssigned);
    }
    if is_late {
        // A hotel with a test clock can return to the server's date.
        let server_date = times.business_date(&time_zone, turn.now());
        room_nights::mark_overbooked(turn, &room_nights::of_reservation(&reservation).taken, server_date);
    }
    if let Some(charge) = day_charge {
        reservation.terms.is_day_use = true;
        Posting::at(turn, &reservation, now).charge(&mut reservation.folio, charge, author(turn));
        super::company::bill_day_use(&mut reservation.folio);
    }
    if let Some(entry) = &terms.portal {
        // The confirmation depends on the source, and the portal's money on the confirmed folio.
        reservation.origin.source = entered::source(entry);
    }
    desk_terms::conclude(turn, &mut reservation, payment, &terms, now);
    if let Some(lost) = terms.replaces {
        lost_booking::replace(turn, lost, &reservation);
    }
    if let Some((entry, hotel)) = portal {
        return Ok(entered::save_new(turn, &hotel, reservation, entry));
    }
    begin_payment(turn, &mut reservation, payment, now);
    Ok(if reservation == held { held } else { save(turn, reservation, now) })
}

/// Releases the rooms of a lost booking. A booking that needs no others gets them even if they are overbooked.
fn take_lost_rooms(
    turn: &mut Turn<'_>,
    quote: &Quote,
    lost: ReservationId,
    today: Date,
) -> Result<Restrictions, Refusal> {
    hold::check_quote(quote, 0)?;
    let held = lost_booking::taken(turn, quote.hotel, lost).ok_or(Refusal::NoSuchReservation)?;
    lost_booking::release(turn, quote.hotel, lost);
    let stays = quote.stays(&[], 0);
    let nights = stays.iter().flat_map(|stay| &stay.nights).filter(|night| night.date >= today);
    let needs_more = !room_nights::without(room_nights::of_nights(nights).taken, &held).is_empty();
    Ok(if needs_more { Restrictions::Overridden } else { Restrictions::SoldElsewhere })
}

/// The entry and its hotel, if the entry is valid for a new booking.
fn check_portal<'a>(
    turn: &Turn<'_>,
    quote: &Quote,
    entry: &'a PortalEntry,
) -> Result<(&'a PortalEntry, Hotel), Refusal> {
    let hotel = frame::hotel(turn, quote.hotel)?;
    let covered = if quote.routing.bills_rooms() { 0 } else { quote.total - quote.extras_total() };
    entered::check(turn, &hotel, entry, None, covered, quote.total)?;
    Ok((entry, hotel))
}

fn check_link(quote: &Quote, guest: &Guest) -> Result<(), Refusal> {
    if guest.email.is_none() {
        return Err(Refusal::Invalid(InvalidField::NoEmail));
    }
    if quote.total != 0 && !quote.currency.charge_limits().contains(&quote.total) {
        let amount = Money::new(quote.total, quote.currency);
        return Err(Refusal::NotPayable(NotPayable::BeyondBankLimits { amount }));
    }
    Ok(())
}

/// The room, if it is available for the quote's stay. A room of another type also needs availability in that
/// type.
fn free_room(
    turn: &Turn<'_>,
    quote: &Quote,
    id: RoomId,
    today: Date,
    restrictions: Restrictions,
) -> Result<Room, Refusal> {
    let room = turn.get(&ROOMS, &(quote.hotel, id)).ok_or(Refusal::NoSuchRoom)?;
    let mut stays = quote.stays(&[], 0);
    let stay = put_into(&mut stays, &room).ok_or(Refusal::NoSuchStay)?;
    assign_room::require_free(turn, &room, (stay.check_in(), stay.check_out()), None, None)?;
    if restrictions != Restrictions::SoldElsewhere {
        let wanted = room_nights::of_nights(stays.iter().flat_map(|stay| &stay.nights));
        room_nights::check_exchange(turn, quote.block, &Rooms::default(), &wanted, today)?;
    }
    Ok(room)
}

/// Assigns the room to the first stay of its type, or else to the first stay, and returns that stay.
fn put_into<'a>(stays: &'a mut [Stay], room: &Room) -> Option<&'a Stay> {
    let of_type =
        stays.iter().position(|stay| stay.nights.iter().all(|night| night.room_type == room.room_type));
    let stay = stays.get_mut(of_type.unwrap_or(0))?;
    assign_room::put_into(stay, Some(room), stay.check_in());
    Some(stay)
}

/// Emails the payment link, or sends `payments` the payment that staff have taken.
fn begin_payment(turn: &mut Turn<'_>, reservation: &mut Reservation, payment: DeskPayment, now: Timestamp) {
    let totals = reservation.totals();
    match payment {
        DeskPayment::Link if reservation.was_confirmed() && totals.due_for_stay > 0 => {
            let amount = collect::deposit_by_card(reservation).unwrap_or(totals.due_for_stay);
            collect::request(turn, reservation, amount, RequestReason::Staff, now);
        }
        DeskPayment::Taken { method, mode } if totals.due > 0 => {
            let amount = Some(Money::new(totals.due, reservation.currency));
            let by = turn.caller().effective_subject().to_owned();
            let tender =
                Tender::AtHotel { method, mode, invoice: None, by, value_date: None, is_erased: false };
            // If it is not payable, the amount stays due on the folio, where staff see it.
            if let Ok(payable) = open::payable(turn, reservation, amount, None, &tender) {
                open::open(turn, reservation, payable, None, tender, now);
            }
        }
        DeskPayment::Card
        | DeskPayment::AtHotel
        | DeskPayment::Link
        | DeskPayment::Taken { .. }
        | DeskPayment::Deposit => {}
    }
}
