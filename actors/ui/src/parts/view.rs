//! Data of templates that several pages share.

use contracts::payments::rooms_text;
use contracts::reservations::{ExtraChoice, Quote, Reservation};
use domain::{Date, Hotel, HotelTimes, Money, TaxAmount};
use protocol::Timestamp;
use serde::Serialize;

use crate::kit::format::{self, amount};
use crate::kit::{Locale, text};
use crate::parts::extras::{self, ExtraField};
use crate::parts::picture::{Picture, PictureSource, of_hotel};
use crate::parts::rooms::RoomLine;
use crate::parts::{party, terms};

/// A hotel with data of its city.
#[derive(Debug, Clone)]
pub(crate) struct HotelView {
    pub profile: Hotel,
    pub population: u32,
    pub locale: Locale,
    /// The names of city and country in the visitor's language.
    pub city: String,
    pub country: String,
    /// Selects the city in a search.
    pub city_search: String,
    pub distance_metres: Option<u32>,
    pub logo: Option<contracts::search::Photo>,
}

impl HotelView {
    /// The hotel's picture.
    pub fn picture(&self, now: Timestamp, wide: bool) -> Picture {
        let source = PictureSource {
            hotel: self.profile.id,
            name: &self.profile.name,
            stars: self.profile.stars,
            latitude: self.profile.latitude,
            population: self.population,
            time_zone: &self.profile.time_zone,
            photos: &self.profile.photos,
        };
        of_hotel(&source, now, wide)
    }

    /// One of the hotel's texts in the visitor's language, if it has a translation.
    pub fn text<'a>(&'a self, original: &'a str) -> &'a str {
        self.profile.translate(self.locale.language.code(), original)
    }

    /// The language of [`Self::text`]; empty if it is not known.
    pub fn language_of(&self, original: &str) -> &str {
        let own = self.profile.language.as_deref().unwrap_or_default();
        if self.text(original) == original { own } else { self.locale.language.code() }
    }

    /// A quote to display in the visitor's language.
    pub fn translated(&self, quote: &Quote) -> Quote {
        // Only the names: after an early departure, the amounts are not the sums of the parts.
        let Quote { room_name, plan_name, extras, combined, .. } =
            quote.translated(&self.profile, self.locale.language.code());
        Quote { room_name, plan_name, extras, combined, ..quote.clone() }
    }

    /// The [fields](extras::fields) for the extras of a quote, with translated labels.
    pub fn extra_fields(
        &self,
        quote: &Quote,
        chosen: Option<&[ExtraChoice]>,
        guests: u32,
    ) -> Vec<ExtraField> {
        let price_list = (&self.profile.extras[..], quote.currency);
        let mut fields = extras::fields(self.locale, price_list, &quote.current_extras(), chosen, guests);
        for field in &mut fields {
            field.label = self.text(&field.label).to_owned();
        }
        fields
    }

    /// Street, city, region and country.
    pub fn place(&self) -> String {
        let town = self.profile.with_postcode(&self.city);
        let region = self.profile.region.as_deref().filter(|region| *region != self.city).unwrap_or_default();
        let parts = [self.profile.address.as_str(), &town, region, &self.country];
        self.locale.language.join(parts.into_iter().filter(|part| !part.is_empty()))
    }
}

/// A stay with its price, for the checkout and for bookings.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct StaySummary {
    pub hotel: String,
    pub stars: u8,
    #[serde(rename = "where")]
    pub place: String,
    pub picture: Picture,
    pub room: String,
    /// The language of `room`, if it is known.
    pub lang: String,
    /// Each room, if there are several.
    pub rooms: Vec<RoomLine>,
    pub people: String,
    /// The meals in the price, if the hotel states them.
    pub meals: Option<String>,
    pub arrival: Date,
    pub departure: Date,
    pub times: HotelTimes,
    pub nights: usize,
    pub price: Price,
    pub terms: String,
}

/// A price breakdown.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct Price {
    pub lines: Vec<PriceLine>,
    pub taxes: Vec<PriceLine>,
    pub total: Money,
    /// The key of a message.
    pub total_label: &'static str,
    /// The charges payable at the hotel in addition to the total.
    pub at_hotel: Vec<PriceLine>,
}

/// A line of a price breakdown.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct PriceLine {
    pub text: String,
    pub amount: Money,
    pub included: bool,
}

impl PriceLine {
    pub const fn new(text: String, amount: Money) -> Self {
        Self { text, amount, included: false }
    }
}

impl StaySummary {
    /// The stay of a quote, without the list of its rooms.
    pub fn new(quote: &Quote, hotel: &HotelView, locale: Locale, now: Timestamp) -> Self {
        let lang = hotel.language_of(&quote.room_name).to_owned();
        let quote = &hotel.translated(quote);
        let people = text!(locale, "party", guests = quote.guests, rooms = quote.rooms);
        Self {
            hotel: hotel.profile.name.clone(),
            stars: hotel.profile.stars,
            place: hotel.place(),
            picture: hotel.picture(now, false),
            room: format!("{}, {}", quote.rooms_text(), quote.plan_name),
            lang,
            rooms: Vec::new(),
            people: party::ages(locale, &quote.children)
                .map_or_else(|| people.clone(), |ages| format!("{people} · {ages}")),
            meals: quote.meal_plan.map(|meals| guest_texts::meals(locale, meals)),
            arrival: quote.stay.check_in(),
            departure: quote.stay.check_out(),
            times: hotel.profile.times,
            nights: quote.nights_with_rooms().count(),
            price: Price::new(quote, |_| None, locale),
            terms: terms::of_offer(quote, locale, now),
        }
    }

    /// The stay of an offer for a new booking.
    pub fn offered(quote: &Quote, hotel: &HotelView, locale: Locale, now: Timestamp) -> Self {
        let mut summary = Self::new(quote, hotel, locale, now);
        if quote.rooms > 1 {
            summary.rooms = RoomLine::all(quote, &quote.stays(&[], 0), hotel, now);
        }
        summary
    }

    /// The stay of a reservation, with the price of the nights stayed. After a move, each line names its rooms.
    pub fn booked(reservation: &Reservation, hotel: &HotelView, locale: Locale, now: Timestamp) -> Self {
        let quote = reservation.price();
        let mut summary = Self::new(&quote, hotel, locale, now);
        if quote.stay.nights().any(|night| reservation.other_rooms_on(night).is_some()) {
            let rooms_on = |night| {
                let (rooms, name) =
                    reservation.other_rooms_on(night).unwrap_or((quote.rooms, &quote.room_name));
                Some(rooms_text(rooms, hotel.text(name)))
            };
            summary.price.lines = Price::new(&hotel.translated(&quote), rooms_on, locale).lines;
        }
        let stays = &reservation.stays;
        if stays.len() + reservation.cancelled_stays.len() > 1 || stays[0].guest_name.is_some() {
            summary.rooms = RoomLine::all(&reservation.as_quote(), stays, hotel, now);
        }
        if reservation.is_shortened() {
            // They would be those of nights that were not stayed.
            summary.rooms.iter_mut().for_each(|room| room.price = None);
        }
        summary.terms = terms::of_booking(reservation, locale, now);
        summary.departure = reservation.departure();
        summary
    }
}

impl Price {
    fn new(quote: &Quote, rooms_on: impl Fn(Date) -> Option<String>, locale: Locale) -> Self {
        let line = |text, sum| PriceLine::new(text, Money::new(sum, quote.currency));
        let nights: Vec<_> =
            quote.nights_with_rooms().map(|(night, price)| (night, (price, rooms_on(night)))).collect();
        let lines = group_nights(&nights).into_iter().map(|(first, last, (price, rooms))| {
            let length = last.0 - first.0 + 1;
            let date = format::day_month(locale, first);
            let text = if length == 1 {
                text!(locale, "price-night", date = date)
            } else {
                let price = amount(locale, price, quote.currency);
                text!(locale, "price-nights", nights = length, date = date, price = price)
            };
            let text = rooms.map_or_else(|| text.clone(), |rooms| format!("{text} · {rooms}"));
            line(text, price.saturating_mul(i64::from(length)))
        });
        let extra = |booked| line(guest_texts::extra_text(locale, booked), booked.price(quote.currency));
        let mut taxes = quote.all_taxes();
        // Included taxes are part of the nights, so they stand under these.
        taxes.sort_by_key(|tax| !tax.included);
        let tax = |tax: &TaxAmount| {
            let label = guest_texts::tax_label(locale, tax, quote.currency);
            let text = if tax.included { text!(locale, "price-of-which", tax = label) } else { label };
            PriceLine { included: tax.included, ..line(text, tax.amount) }
        };
        let at_hotel = |tax: &TaxAmount| line(text!(locale, "price-at-hotel", tax = &tax.name), tax.amount);
        Self {
            lines: lines.chain(quote.extras.iter().map(extra)).collect(),
            taxes: taxes.iter().map(tax).collect(),
            total: Money::new(quote.total, quote.currency),
            total_label: "price-total",
            at_hotel: quote.taxes_at_hotel.iter().map(at_hotel).collect(),
        }
    }
}

/// `You save €21.00 · Promotion code SPRING`; `None` if the quote has no discount.
pub(crate) fn savings(locale: Locale, quote: &Quote) -> Option<String> {
    let saved = text!(locale, "rate-savings", amount = amount(locale, quote.savings, quote.currency));
    let code =
        quote.promo_code.as_ref().map(|code| format!(" · {}", text!(locale, "promo-code-used", code = code)));
    (quote.savings > 0).then(|| saved + &code.unwrap_or_default())
}

/// Groups consecutive nights with the same price: first night, last night, price.
fn group_nights<P: Clone + PartialEq>(nights: &[(Date, P)]) -> Vec<(Date, Date, P)> {
    let runs = nights.chunk_by(|(night, price), (next, same)| price == same && night.plus_days(1) == *next);
    runs.map(|run| (run[0].0, run[run.len() - 1].0, run[0].1.clone())).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn consecutive_nights_with_one_price_are_one_line() {
        let nights = [(Date(1), 5), (Date(2), 5), (Date(3), 7), (Date(4), 5)];
        let grouped = group_nights(&nights);
        assert_eq!(grouped, [(Date(1), Date(2), 5), (Date(3), Date(3), 7), (Date(4), Date(4), 5)]);
    }
}
