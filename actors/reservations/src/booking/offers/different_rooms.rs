//! Offers that combine different rooms: the cheapest combination for a party, a guest's own selection, and
//! changes to such a booking.

use contracts::reservations::{
    BookedPart, GetOffers, InvalidField, Offer, PARTS_MAX, PartyError, Quote, Refusal, Reservation,
    RoomChoice, Stay, Unavailable, check_children, check_party,
};
use domain::party::{CHILD_AGE_MAX, RoomParty};
use domain::{StayDates, combination};

use super::Found;
use super::sale::{Own, Sale, Shop};
use crate::booking::change::kept_nights;
use crate::booking::sale::hold::rooms_needed;
use crate::inventory::room_nights;

/// The offer for one choice of rooms, or the reason why it has none.
type OfRoom = Result<Offer, Unavailable>;

/// The cheapest combination of rooms. `None` unless it is cheaper than `equal`, the best total for identical
/// rooms.
pub(super) fn cheapest(
    sale: &Sale<'_>,
    guests: u32,
    children: &[u8],
    rooms: u32,
    equal: Option<i64>,
) -> Option<Offer> {
    let offer = |index: usize, party: &RoomParty| {
        let guests = party.adults + party.children.len() as u32;
        let offers = sale.offers_of(&sale.stock[index], None, guests, &party.children, 1).ok()?;
        offers.into_iter().min_by_key(|offer| offer.quote.total)
    };
    let room_types: Vec<_> = sale
        .stock
        .iter()
        .map(|stock| combination::FreeRooms {
            count: stock.rooms_left,
            sleeps: stock.room_type.sleeps.into(),
            cots: stock.room_type.cots,
            rate_plans: &stock.room_type.rate_plans,
        })
        .collect();
    let cheapest = combination::cheapest(
        (guests, children),
        rooms,
        &room_types,
        &sale.shop.hotel.tourist_taxes,
        |index, party| Some(offer(index, party)?.quote.total),
    )?;
    let hotel = sale.shop.hotel;
    let added_taxes = hotel.night_taxes().filter(|tax| !tax.included).count();
    if !combination::is_offered(&cheapest, equal, added_taxes, hotel.currency) {
        return None;
    }
    let offers = cheapest.rooms.iter().map(|(index, party)| offer(*index, party).ok_or(Unavailable::NoPrice));
    together(sale.shop, offers.collect(), Quote::combine).ok()?.ok()?.pop()
}

/// The single offer for exactly these rooms.
pub(super) fn chosen(shop: &Shop<'_>, choices: &[RoomChoice]) -> Result<Found, Refusal> {
    if choices.len() > PARTS_MAX {
        return Err(Refusal::Invalid(InvalidField::TooManyParts { max: PARTS_MAX as u32 }));
    }
    let offers = choices.iter().map(|choice| offer_of(shop, choice, None)).collect::<Result<_, _>>()?;
    together(shop, offers, Quote::combine)
}

/// The offers for changing one room of a reservation, or the single offer for changing all its rooms.
pub(super) fn for_change(
    shop: &Shop<'_>,
    request: &GetOffers,
    reservation: &Reservation,
) -> Result<Found, Refusal> {
    let stay = request.changed_room.and_then(|number| reservation.stay(number));
    let mut found = match stay.and_then(|stay| reservation.part(stay.part_number)) {
        Some(booked_part) => for_one_room(shop, request, reservation, booked_part)?,
        None => for_all_rooms(shop, request, reservation)?,
    };
    for Offer { quote, .. } in found.iter_mut().flatten() {
        quote.nights_over = kept_nights::count_over(reservation, quote.stay, shop.today);
        quote.expires_at = shop.now.plus_secs(contracts::reservations::OFFER_SECS);
    }
    Ok(found)
}

fn for_one_room(
    shop: &Shop<'_>,
    request: &GetOffers,
    reservation: &Reservation,
    changed: &BookedPart,
) -> Result<Found, Refusal> {
    let children = super::children(request, Some(&reservation.quote_of(changed)));
    check_room(request.guests, &children, 1)?;
    let mut own = Own::new(shop, reservation, changed);
    let others = reservation
        .stays
        .iter()
        .filter(|stay| stay.part_number != changed.number)
        .flat_map(Stay::kept_nights);
    for (place, rooms) in room_nights::of_nights(others).taken {
        own.taken.entry(place).and_modify(|taken| *taken = taken.saturating_sub(rooms));
    }
    let mut found = Sale::new(shop, request.stay, Some(&own))?.offers(request.guests, &children, 1).0;
    for offer in found.iter_mut().flatten() {
        let part = |booked_part: &BookedPart| {
            if booked_part == changed {
                offer.quote.clone()
            } else {
                kept_nights::kept(reservation, booked_part)
            }
        };
        let quote =
            Quote::of_parts(reservation.parts.iter().map(part).collect()).map_err(Refusal::Invalid)?;
        check_children(quote.guests, &quote.children).map_err(|error| Refusal::Invalid(error.into()))?;
        offer.quote = quote;
    }
    Ok(found)
}

/// The same rooms and guests on new dates. Each room gets its [`shifted_dates`].
fn for_all_rooms(shop: &Shop<'_>, request: &GetOffers, reservation: &Reservation) -> Result<Found, Refusal> {
    let booked = reservation.as_quote();
    if (request.guests, request.rooms, super::children(request, Some(&booked)))
        != (booked.guests, booked.rooms, booked.children)
    {
        return Err(Refusal::Invalid(InvalidField::ChooseRoom));
    }
    let has_new_code = shop
        .promo_code
        .is_some_and(|code| !code.trim().eq_ignore_ascii_case(reservation.promo_code().unwrap_or_default()));
    let offer = |booked_part| {
        let kept = kept_nights::kept(reservation, booked_part);
        let has_ended = reservation.has_ended(booked_part);
        let stay = if has_ended { kept.stay } else { shifted_dates(kept.stay, booked.stay, request.stay)? };
        if has_ended || (stay == kept.stay && !has_new_code) {
            let room_type = shop.hotel.room_types.iter().find(|room_type| room_type.id == kept.room_type);
            let sleeps = room_type.map(|room_type| room_type.sleeps).ok_or(Unavailable::NoPrice);
            return Ok(sleeps.map(|sleeps| Offer { sleeps, rooms_left: kept.rooms, quote: kept }));
        }
        let own = Own::new(shop, reservation, booked_part);
        offer_of(shop, &RoomChoice { stay, ..RoomChoice::from(&kept) }, Some(&own))
    };
    together(shop, reservation.parts.iter().map(offer).collect::<Result<_, _>>()?, Quote::of_parts)
}

/// A room's dates when its reservation's dates change from `old` to `new`. A date that the room shares with
/// the reservation changes with it. A later arrival or earlier departure is kept, unless both of the
/// reservation's dates change: then it shifts by as many days as the check-in.
///
/// For example, a reservation runs from the 1st to the 5th, and one room from the 2nd to the 5th. Extending
/// to the 6th gives that room the 2nd to the 6th. Moving the reservation by a week gives it the 9th to the
/// 12th.
fn shifted_dates(room: StayDates, old: StayDates, new: StayDates) -> Result<StayDates, Refusal> {
    let days = if new.check_out() == old.check_out() { 0 } else { new.check_in().0 - old.check_in().0 };
    let moved = |own: domain::Date, old, new| if own == old { new } else { own.plus_days(days) };
    let check_in = moved(room.check_in(), old.check_in(), new.check_in()).max(new.check_in());
    let check_out = moved(room.check_out(), old.check_out(), new.check_out()).min(new.check_out());
    // No night of this room would be left.
    StayDates::new(check_in, check_out).map_err(|_| Refusal::Invalid(InvalidField::ChooseRoom))
}

fn offer_of(shop: &Shop<'_>, choice: &RoomChoice, own: Option<&Own<'_>>) -> Result<OfRoom, Refusal> {
    check_room(choice.guests, &choice.children, choice.rooms)?;
    let mut children = choice.children.clone();
    children.sort_unstable();
    let sale = Sale::new(shop, choice.stay, own)?;
    let stock = sale.stock.iter().find(|stock| stock.room_type.id == choice.room_type);
    let Some(stock) = stock else { return Ok(Err(Unavailable::NoPrice)) };
    // The reasons of a search are about all rooms of the hotel, and others may be larger or free.
    Ok(match sale.offers_of(stock, Some(choice.rate_plan), choice.guests, &children, choice.rooms) {
        Err(Unavailable::TooManyGuests { sleeps }) => Err(Unavailable::RoomTooSmall { sleeps }),
        Err(Unavailable::SoldOut) => Err(Unavailable::TooFewRooms),
        offers => offers.map(|mut offers| offers.remove(0)),
    })
}

/// Validates a room's party. Unlike a whole booking, a single room may contain only children.
fn check_room(guests: u32, children: &[u8], rooms: u32) -> Result<(), Refusal> {
    let are_children = children.len() <= guests as usize && children.iter().all(|age| *age <= CHILD_AGE_MAX);
    let checked =
        check_party(guests, rooms).and(if are_children { Ok(()) } else { Err(PartyError::Children) });
    checked.map_err(|error| Refusal::Invalid(error.into()))
}

/// Combines the offers of rooms into one, if there are enough rooms for all of them or sold-out rooms are wanted. Of several reasons, the
/// hardest to overcome counts.
fn together(
    shop: &Shop<'_>,
    rooms: Vec<OfRoom>,
    combine: fn(Vec<Quote>) -> Result<Quote, InvalidField>,
) -> Result<Found, Refusal> {
    let reasons = rooms.iter().filter_map(|room| room.as_ref().err().copied());
    if let Some(reason) = reasons.min_by_key(|reason| reason.nearness()) {
        return Ok(Err(reason));
    }
    let offers: Vec<_> = rooms.into_iter().flatten().collect();
    let (sleeps, left): (Vec<_>, Vec<_>) =
        offers.iter().map(|offer| (offer.sleeps, offer.rooms_left)).unzip();
    let quote = combine(offers.into_iter().map(|offer| offer.quote).collect()).map_err(Refusal::Invalid)?;
    check_children(quote.guests, &quote.children).map_err(|error| Refusal::Invalid(error.into()))?;
    let has_rooms = |(part, left): (&Quote, &u32)| {
        part.is_kept
            || part
                .stay
                .nights()
                .skip(part.nights_over.into())
                .all(|night| rooms_needed(&quote, part.room_type, night) <= *left)
    };
    let is_available = shop.includes_sold_out || quote.parts().iter().zip(&left).all(has_rooms);
    let offer = Offer { quote, sleeps: sleeps[0], rooms_left: left.into_iter().min().unwrap_or(0) };
    Ok(if is_available { Ok(vec![offer]) } else { Err(Unavailable::TooFewRooms) })
}
