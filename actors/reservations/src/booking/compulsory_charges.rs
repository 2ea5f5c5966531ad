//! The compulsory charges of a quote, such as final cleaning, and the other extras that are tied to its stays.

use contracts::reservations::{Quote, Reservation, Stay};
use domain::{BookedExtra, Date, Extra, Hotel};

/// Adds its room type's compulsory charges to each room in a quote for a new booking, and updates the
/// total.
pub(crate) fn add_to_new(quote: Quote, hotel: &Hotel) -> Quote {
    with_charges_after(quote, &[], 0, &[], hotel)
}

/// [`add_to_new`] for a change to `booked`. Existing rooms keep their extras at the agreed prices, and get new
/// compulsory charges only if they move to a room type that has others. Added rooms get the current
/// charges.
pub(crate) fn add_to_change(quote: Quote, booked: &Reservation, hotel: &Hotel) -> Quote {
    with_charges_after(quote, &booked.stays, booked.last_stay_number(), &booked.extras, hotel)
}

/// Whether a quote's extras refer only to stays that `booked` will have after the change. An offer for a new
/// booking numbers its rooms from 1, so its extras may refer to the wrong stays.
pub(crate) fn fit_stays(quote: &Quote, booked: &Reservation) -> bool {
    if !quote.extras.iter().any(BookedExtra::is_of_stays) {
        return true;
    }
    let stays = quote.stays(&booked.stays, booked.last_stay_number());
    let is_known = |(number, _): &(u16, u32)| stays.iter().any(|stay| stay.number == *number);
    quote.extras.iter().flat_map(|one| &one.stays).all(is_known)
}

fn with_charges_after(
    quote: Quote,
    before: &[Stay],
    last: u16,
    booked: &[BookedExtra],
    hotel: &Hotel,
) -> Quote {
    if !hotel.extras.iter().any(|extra| extra.is_compulsory) && !booked.iter().any(BookedExtra::is_of_stays) {
        return quote;
    }
    let booked: Vec<_> = booked.iter().flat_map(BookedExtra::each_stay).collect();
    let open_from = if quote.nights_over > 0 { quote.first_open_night() } else { Date(i32::MIN) };
    let mut extras: Vec<_> = quote.extras.iter().filter(|one| !one.is_of_stays()).cloned().collect();
    for stay in quote.stays(before, last) {
        let is_own = |one: &&BookedExtra| one.stays.iter().any(|(number, _)| *number == stay.number);
        let own: Vec<_> = booked.iter().filter(is_own).collect();
        let old = before.iter().find(|old| old.number == stay.number);
        extras.extend(charges_of(&stay, old, &own, open_from, hotel));
    }
    quote.with_extras(extras)
}

/// The extras of `stay` after a change, given its `old` version and the extras `booked` for it. Charges
/// before `open_from` are in the past, and do not change.
fn charges_of(
    stay: &Stay,
    old: Option<&Stay>,
    booked: &[&BookedExtra],
    open_from: Date,
    hotel: &Hotel,
) -> Vec<BookedExtra> {
    let basis = |stay: &Stay| {
        (stay.check_in(), stay.check_out(), stay.party().persons(), stay.last_night().room_type)
    };
    if old.is_some_and(|old| basis(old) == basis(stay)) {
        return booked.iter().copied().cloned().collect();
    }
    let mut charges: Vec<_> = booked.iter().filter_map(|one| one.before(open_from)).collect();
    let from = stay.check_in().max(open_from);
    let Ok(nights @ 1..) = u8::try_from(stay.check_out().0 - from.0) else { return charges };
    for extra in terms(stay, old, booked, hotel) {
        let mut quantity = match old {
            Some(old) if !extra.is_compulsory => chosen_quantity(extra, stay, old, booked),
            _ => extra.quantity_in_room(stay.party().persons()),
        };
        let is_nightly = extra.per.is_nightly();
        if !is_nightly {
            let charged = charges.iter().filter(|one| one.extra.id == extra.id).map(|one| one.quantity);
            quantity = quantity.saturating_sub(charged.sum());
        }
        let continues = |one: &&mut BookedExtra| {
            is_nightly && (&one.extra, one.quantity, one.end()) == (extra, quantity, from)
        };
        match charges.iter_mut().find(continues) {
            Some(one) => one.charges = one.charges.saturating_add(nights),
            None if quantity > 0 => charges.push(BookedExtra {
                extra: extra.clone(),
                quantity,
                from,
                charges: if is_nightly { nights } else { 1 },
                stays: vec![(stay.number, quantity)],
            }),
            None => {}
        }
    }
    charges
}

/// The new quantity of an extra bought for a stay. If it was bought for every person, it follows the size of
/// the party.
fn chosen_quantity(extra: &Extra, stay: &Stay, old: &Stay, booked: &[&BookedExtra]) -> u32 {
    let own = booked.iter().filter(|one| one.extra.id == extra.id && lasts(one, old));
    let agreed: u32 = own.map(|one| one.quantity).sum();
    match extra.per.is_per_person() {
        true if agreed == old.party().persons() => stay.party().persons(),
        true => agreed.min(stay.guests()),
        false => agreed,
    }
}

/// Whether the extra runs until the stay's check-out.
fn lasts(booked: &BookedExtra, stay: &Stay) -> bool {
    !booked.extra.per.is_nightly() || booked.end() == stay.check_out()
}

/// The extras that apply to a stay from now on, each at its agreed or current price.
fn terms<'a>(
    stay: &'a Stay,
    old: Option<&'a Stay>,
    booked: &[&'a BookedExtra],
    hotel: &'a Hotel,
) -> Vec<&'a Extra> {
    // A stay keeps the room type's name from when it was booked, so look up the current one.
    let type_name = |stay: &'a Stay| {
        let known = hotel.room_types.iter().find(|known| known.id == stay.last_night().room_type);
        known.map_or(stay.room_name.as_str(), |known| known.name.as_str())
    };
    let name = type_name(stay);
    let Some(old) = old else { return hotel.compulsory_charges(name).collect() };
    let has_moved = old.last_night().room_type != stay.last_night().room_type;
    let applies = |agreed: &&Extra| {
        let listed = hotel.extras.iter().find(|listed| listed.id == agreed.id);
        !has_moved
            || !agreed.is_compulsory
            || listed.map_or_else(|| agreed.is_for(name), |listed| listed.is_for(name))
    };
    let agreed = booked.iter().copied().filter(|one| lasts(one, old)).map(|one| &one.extra).filter(applies);
    let of_new_type = hotel.compulsory_charges(name).filter(|listed| !listed.is_for(type_name(old)));
    let mut terms: Vec<&Extra> = Vec::new();
    for extra in agreed.chain(of_new_type) {
        if terms.iter().all(|known| known.id != extra.id) {
            terms.push(extra);
        }
    }
    terms
}
