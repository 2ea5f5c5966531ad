//! The quote of a portal's reservation after a revision. The rooms that the desk has added stay as they are.

use contracts::reservations::{BookedPart, Quote, ROOMS_MAX, Reservation, Stay, StayState};
use domain::{BookedExtra, Date, Hotel};

use crate::booking::change::kept_nights;
use crate::folio::split;

/// Whether the desk has added a room that takes place, so that the reservation outlasts the portal's cancellation.
pub(super) fn has_added_rooms(reservation: &Reservation) -> bool {
    let takes_place = |stay: &Stay| !stay.is_external && !matches!(stay.state, StayState::NoShow { .. });
    reservation.status().takes_rooms() && reservation.stays.iter().any(takes_place)
}

/// The `delivered` rooms and the added ones, with the extras that lie within their dates. `None` if they do not fit one reservation.
pub(super) fn changed(reservation: &mut Reservation, delivered: &Quote) -> Option<Quote> {
    let quote = with_added_rooms(reservation, delivered.parts())?;
    let stays = quote.stays(&reservation.stays, reservation.last_stay_number());
    let remaining = |one: BookedExtra| {
        let (from, until) = match one.stays.first() {
            Some((number, _)) => {
                let stay = stays.iter().find(|stay| stay.number == *number)?;
                (stay.check_in(), stay.check_out())
            }
            None => (quote.stay.check_in(), quote.stay.check_out()),
        };
        one.before(until).filter(|left| left.from >= from)
    };
    let extras = reservation.extras.iter().flat_map(BookedExtra::each_stay).filter_map(remaining).collect();
    (stays.len() <= ROOMS_MAX as usize).then(|| quote.with_extras(extras))
}

/// The added rooms alone. The extras follow as they do when the desk cancels a room.
pub(super) fn cancelled(reservation: &mut Reservation, hotel: &Hotel, today: Date) -> Option<Quote> {
    let mut quote = with_added_rooms(reservation, &[])?;
    quote.nights_over = kept_nights::count_over(reservation, quote.stay, today);
    let mut quote = quote.with_charges_of(reservation, hotel);
    quote.change_extras(&reservation.as_quote(), &hotel.extras, None).ok()?;
    Some(quote)
}

/// Gives the added rooms parts of their own. A room that the desk has cancelled, alone or with the reservation, does not come back.
fn with_added_rooms(reservation: &mut Reservation, delivered: &[Quote]) -> Option<Quote> {
    let takes_rooms = reservation.status().takes_rooms();
    let added = reservation.stays.iter().filter(|stay| takes_rooms && !stay.is_external);
    let added: Vec<u16> = added.map(|stay| stay.number).collect();
    split::off(reservation, &added);
    let found = &*reservation;
    let is_added = |part: &&BookedPart| found.stays_of(part).any(|stay| added.contains(&stay.number));
    let mut parts: Vec<Quote> =
        found.parts.iter().filter(is_added).map(|part| kept_nights::kept(found, part)).collect();
    // In each revision the portal's rooms get the same numbers, and so continue their stays.
    let is_free =
        |number: &u16| found.all_stays().all(|(stay, _)| stay.is_external || stay.part_number != *number);
    let numbered = (0..=u16::MAX).filter(is_free).zip(delivered);
    parts.extend(numbered.map(|(part_number, part)| Quote { part_number, ..part.clone() }));
    parts.sort_by_key(|part| part.part_number);
    Quote::of_parts(parts).ok()
}
