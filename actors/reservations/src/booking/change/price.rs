//! A price that staff agree for rooms that are already booked. It applies to their remaining nights.

use contracts::reservations::{
    AgreedPrice, FolioItem, InvalidField, OFFER_SECS, PreviewPrice, Quote, Refusal, Reservation, RoomPrices,
};
use domain::pricing::allocate;
use domain::{Date, Hotel};
use protocol::Timestamp;

use super::kept_nights;
use crate::booking::quotes;
use crate::hotel::limits::AMOUNT_MAX;

/// The quote for the change. If the request names a stay, that stay must be a separate part of `reservation`.
pub(crate) fn quote(
    reservation: &Reservation,
    hotel: &Hotel,
    request: PreviewPrice,
    (now, today): (Timestamp, Date),
) -> Result<Quote, Refusal> {
    let PreviewPrice { stay, quote, price, .. } = request;
    let quote = quote.unwrap_or_else(|| unchanged(reservation, stay, (now, today)));
    if quote.changed_room != stay || quote.currency != hotel.currency {
        return Err(Refusal::OfferExpired);
    }
    let extras = quote.extras.clone();
    let increment = quote.currency.rounding_increment();
    let mut quote = quote.with_extras(Vec::new());
    let only = stay.and_then(|number| reservation.stay(number)).map(|stay| stay.part_number);
    let mut open = Vec::new();
    let mut charged = 0;
    for part in quote.parts_mut() {
        let booked = reservation.part(part.part_number).ok_or(Refusal::OfferExpired)?;
        if reservation.has_ended(booked) || only.is_some_and(|only| only != booked.number) {
            continue;
        }
        let booked = reservation.only(booked);
        let over = kept_nights::count_over(&booked, part.stay, today);
        let past = price_of_first(&booked, over);
        charged += past;
        if u32::from(over) < part.stay.length() {
            // Rooms that are only repriced pick up nothing more from their block.
            part.block = part.block.filter(|_| !part.is_kept);
            (part.is_kept, part.nights_over) = (false, over);
            open.push((part, booked, past));
        }
    }
    let parts: Vec<&Quote> = open.iter().map(|(part, ..)| &**part).collect();
    let shares = shares(&parts, price, charged, increment).ok_or(Refusal::Invalid(InvalidField::Total))?;
    for ((part, booked, past), share) in open.into_iter().zip(shares) {
        *part = priced(part, &booked, hotel, (past, share)).ok_or(Refusal::Invalid(InvalidField::Total))?;
    }
    Ok(quote.added_up().map_err(Refusal::Invalid)?.with_extras(extras))
}

fn unchanged(reservation: &Reservation, changed_room: Option<u16>, (now, today): (Timestamp, Date)) -> Quote {
    let mut quote = reservation.as_quote();
    for part in quote.parts_mut() {
        part.is_kept = true;
    }
    let nights_over = kept_nights::count_over(reservation, quote.stay, today);
    Quote { nights_over, changed_room, expires_at: now.plus_secs(OFFER_SECS), ..quote }
}

/// The price of the first `nights` nights, including taxes added on top.
fn price_of_first(booked: &Reservation, nights: u8) -> i64 {
    let end = booked.dates().check_in().plus_days(nights.into());
    let taxes = booked.folio.taxes_on(|night| night < end, FolioItem::is_in_room_price);
    let added = taxes.iter().filter(|tax| !tax.included).map(|tax| tax.amount);
    booked.as_quote().nightly.into_iter().take(nights.into()).chain(added).sum()
}

/// The price of each part's remaining nights. `charged` is the price of the past nights.
fn shares(parts: &[&Quote], price: AgreedPrice, charged: i64, increment: i64) -> Option<Vec<i64>> {
    let mut nights = Vec::<i64>::new();
    let mut prices = Vec::<i64>::new();
    for part in parts {
        let open = &part.nightly[usize::from(part.nights_over)..];
        nights.push(open.len() as i64 * i64::from(part.rooms));
        prices.push(open.iter().sum());
    }
    let (sum, weights) = match price {
        AgreedPrice::Night(each) => (each.saturating_mul(nights.iter().sum()), nights),
        // Split by room nights, because a split by price would leave a free room free.
        AgreedPrice::Stay(all) if prices.contains(&0) => (all.saturating_sub(charged), nights),
        AgreedPrice::Stay(all) => (all.saturating_sub(charged), prices),
    };
    (!parts.is_empty() && (0..=AMOUNT_MAX).contains(&sum) && sum % increment == 0)
        .then(|| allocate(sum, &weights, increment))
}

/// Prices identical rooms so that their remaining nights cost `share`, including taxes. `None` if `share`
/// does not cover the per-person taxes.
fn priced(part: &Quote, booked: &Reservation, hotel: &Hotel, (past, share): (i64, i64)) -> Option<Quote> {
    let increment = part.currency.rounding_increment();
    let total = past + share;
    let equal = vec![1; part.nightly.len() - usize::from(part.nights_over)];
    let at = |steps: i64| {
        kept_nights::with_prices(part, &allocate(steps * increment, &equal, increment), booked, hotel)
    };
    let max = share / increment;
    let fits = |steps| at(steps).total <= total;
    let mut quote = at(if fits(max) { max } else { quotes::highest_price(max, fits) });
    // Tax rounding makes some totals unreachable. The difference goes into the last added percentage tax.
    if share > 0 && quote.total != total {
        let missing = Some(total - quote.total).filter(|missing| *missing > 0)?;
        quote.taxes.iter_mut().rfind(|tax| !tax.included && tax.rate.is_some())?.amount += missing;
        quote.total = total;
    }
    // Split the price evenly. Otherwise the booked rooms would keep their prices, and the new rooms would get
    // only the remainder.
    if quote.rooms > booked.rooms() {
        let rooms = vec![1; quote.rooms as usize];
        let nights: Vec<_> = quote.nightly.iter().map(|price| allocate(*price, &rooms, increment)).collect();
        let of_room =
            |room: usize| RoomPrices { rooms: 1, nightly: nights.iter().map(|night| night[room]).collect() };
        quote.room_prices = (0..rooms.len()).map(of_room).collect();
    }
    Some(quote)
}
