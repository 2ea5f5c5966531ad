//! A hotel in the list of results.

use contracts::search::{City, FoundHotel};
use domain::Money;
use serde::Serialize;

use crate::kit::{PageContext, format};
use crate::parts::party::taxes_at_hotel;
use crate::parts::picture::{self, Picture, PictureSource};
use crate::site::destinations;
use crate::site::facts::{Fact, Rating, amenities, per_night, rating};
use crate::site::search::SearchForm;

#[derive(Serialize)]
pub(super) struct Card {
    href: String,
    name: String,
    stars: u8,
    rating: Option<Rating>,
    distance: String,
    facts: Vec<Fact>,
    total: Money,
    nights: u32,
    per_night: Money,
    at_hotel: Vec<String>,
    free_until: Option<String>,
    picture: Picture,
}

pub(super) fn card(context: &PageContext, search: &SearchForm, city: &City, hotel: &FoundHotel) -> Card {
    let at_hotel = hotel.offer.as_ref().map(|offer| offer.taxes_at_hotel.as_slice());
    let source = PictureSource {
        hotel: hotel.id,
        name: &hotel.name,
        stars: hotel.stars,
        latitude: hotel.latitude,
        // As on the hotel's own page, wherever it is listed.
        population: destinations::population(city, hotel),
        time_zone: &hotel.time_zone,
        photos: &hotel.photos,
    };
    let locale = context.locale;
    let now = context.now;
    let nights = search.stay.map_or(1, |stay| stay.length());
    let total = hotel.offer.as_ref().map_or(hotel.from, |offer| offer.total);
    let price = |amount: i64| Money::new(amount, hotel.currency);
    let name =
        |original: &str| domain::translate(&hotel.translations, locale.language.code(), original).to_owned();
    let mut facts = Vec::new();
    if let Some(offer) = &hotel.offer {
        let rooms: Vec<_> =
            [&offer.room_type_name].into_iter().chain(&offer.other_rooms).map(|room| name(room)).collect();
        let label = match &rooms[..] {
            [room] => format!("{room}, {}", name(&offer.rate_plan_name)),
            _ => rooms.join(" + "),
        };
        facts.push(Fact { icon: "key", label });
        facts.extend(
            offer.meal_plan.map(|meals| Fact { icon: "breakfast", label: guest_texts::meals(locale, meals) }),
        );
    }
    // Beside a rate, the hotel's breakfast would read as a part of the price.
    let amenities = amenities(locale, &hotel.amenities);
    facts.extend(amenities.filter(|fact| hotel.offer.is_none() || fact.icon != "breakfast").take(4));
    let free_until = hotel.offer.as_ref().and_then(|offer| offer.free_cancellation_until);
    Card {
        href: destinations::hotel_href(hotel.id, search),
        name: hotel.name.to_string(),
        stars: hotel.stars,
        rating: rating(locale, hotel.rating_tenths),
        distance: destinations::whereabouts(locale, city, hotel),
        facts,
        total: price(total),
        nights,
        per_night: price(per_night(total, nights)),
        at_hotel: taxes_at_hotel(locale, at_hotel.unwrap_or_default(), hotel.currency),
        free_until: free_until.map(|until| format::deadline(locale, until, &hotel.time_zone, now)),
        picture: picture::of_hotel(&source, now, false),
    }
}
