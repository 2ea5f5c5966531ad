//! The rooms of an offer or a booking, one by one.

use contracts::reservations::{Quote, Stay, StayStatus};
use domain::Money;
use domain::pricing::allocate;
use protocol::Timestamp;
use serde::Serialize;

use crate::kit::{format, text};
use crate::parts::view::HotelView;
use crate::parts::{party, terms};

/// The number of a room within its booking.
pub(crate) type StayNumber = input::Int<0, { u16::MAX as i64 }>;

/// An entry of the macro `room_line`.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct RoomLine {
    pub number: u16,
    pub name: String,
    /// The language of `name`, if it is known.
    pub lang: String,
    /// The rate plan and its meals.
    pub rate: String,
    pub people: String,
    pub guest: Option<String>,
    /// Only if they are not those of the whole booking. For a no-show, the word for that.
    pub dates: Option<String>,
    /// With its taxes, and without extras. `None` for a room that was cancelled.
    pub price: Option<Money>,
    /// Its cancellation terms, if the rooms have different ones.
    pub terms: Option<String>,
}

impl RoomLine {
    /// Without dates, price and terms.
    pub fn new(stay: &Stay, hotel: &HotelView) -> Self {
        let locale = hotel.locale;
        let meals = stay.meal_plan.map(|meals| guest_texts::meals(locale, meals));
        let rate = std::iter::once(hotel.text(&stay.plan_name)).chain(meals.as_deref());
        Self {
            number: stay.number,
            name: hotel.text(&stay.room_name).to_owned(),
            lang: hotel.language_of(&stay.room_name).to_owned(),
            rate: rate.collect::<Vec<_>>().join(" · "),
            people: party::of_room(locale, &stay.party()),
            guest: stay.guest_name.clone(),
            dates: None,
            price: None,
            terms: None,
        }
    }

    /// A line for each of the stays of a quote.
    pub fn all(quote: &Quote, stays: &[Stay], hotel: &HotelView, now: Timestamp) -> Vec<Self> {
        let parts = quote.parts();
        let locale = hotel.locale;
        let terms_differ = parts.iter().any(|part| part.policy != parts[0].policy);
        let day = |date| format::near_day(locale, date, now);
        let mut lines = Vec::new();
        for part in parts {
            let own: Vec<_> = stays.iter().filter(|stay| stay.part_number == part.part_number).collect();
            let weight = |stay: &&Stay| stay.nights.iter().map(|night| night.price).sum::<i64>().max(1);
            let weights: Vec<_> = own.iter().map(weight).collect();
            let prices =
                allocate(part.total - part.extras_total(), &weights, quote.currency.rounding_increment());
            lines.extend(own.iter().zip(prices).map(|(stay, price)| {
                let from = stay.check_in();
                let to = stay.leaves_on();
                let has_own_dates = (from, to) != (quote.stay.check_in(), quote.stay.check_out());
                Self {
                    dates: match stay.state.status() {
                        StayStatus::NoShow => Some(text!(locale, "event-no-show")),
                        _ => has_own_dates.then(|| format!("{} – {}", day(from), day(to))),
                    },
                    price: Some(Money::new(price, quote.currency)),
                    terms: (terms_differ && own.len() == 1).then(|| terms::of_offer(part, locale, now)),
                    ..Self::new(stay, hotel)
                }
            }));
        }
        lines.sort_by_key(|line| line.number);
        lines
    }
}
