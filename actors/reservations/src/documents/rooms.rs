//! A reservation's rooms listed individually, for bookings whose rooms differ or have named guests.

use contracts::reservations::{Reservation, Stay, StayStatus};
use domain::pricing::allocate;
use domain::{Date, Money};
use guest_texts::{Locale, text};
use serde::Serialize;

/// A room, in the reader's language.
#[derive(Serialize)]
pub(crate) struct Room {
    /// `Room 2`
    pub label: String,
    pub room_type: String,
    pub rate_plan: String,
    /// Its dates if they differ from the booking's, its party and its meals.
    pub details: Vec<String>,
    /// Empty if the booker occupies the room.
    pub guest_name: String,
    /// Including added taxes, excluding extras. Empty if the room is cancelled, or after an early departure.
    pub price: String,
}

/// The reader of a mail or document.
#[derive(Clone, Copy)]
pub(crate) struct Reader<'a> {
    pub locale: Locale,
    /// The hotel whose translations apply. With `None`, names appear as the hotel entered them.
    pub translations: Option<&'a domain::Hotel>,
}

impl<'a> Reader<'a> {
    pub fn guest(reservation: &Reservation, hotel: &'a domain::Hotel) -> Self {
        Self { locale: guest_texts::locale(&reservation.booker.details.language), translations: Some(hotel) }
    }
}

/// Empty if the rooms are identical and have no guest names, because the booking's summary then describes
/// them.
pub(crate) fn list(reader: Reader<'_>, reservation: &Reservation) -> Vec<Room> {
    if reservation.parts.len() == 1 && reservation.stays.iter().all(|stay| stay.guest_name.is_none()) {
        return Vec::new();
    }
    let left_early = reservation.is_shortened();
    let priced = |stay| {
        let price = price(reservation, stay).filter(|_| !left_early);
        let price = price.map(|price| guest_texts::amount(reader.locale, price)).unwrap_or_default();
        Room { price, ..room(reader, reservation, stay) }
    };
    reservation.stays.iter().map(priced).collect()
}

/// A room without its price.
pub(crate) fn room(reader: Reader<'_>, reservation: &Reservation, stay: &Stay) -> Room {
    let locale = reader.locale;
    let dates = reservation.dates();
    let name = |name: &str| {
        reader.translations.map_or(name, |hotel| hotel.translate(locale.language.code(), name)).to_owned()
    };
    let day = |date: Date| language::date(locale, date.civil(), language::DateStyle::Short);
    let mut details = Vec::new();
    if stay.state.status() == StayStatus::NoShow {
        details.push(text!(locale, "room-no-show"));
    } else if (stay.check_in(), stay.leaves_on()) != (dates.check_in(), dates.check_out()) {
        details.push(format!("{} – {}", day(stay.check_in()), day(stay.leaves_on())));
    }
    details.push(text!(locale, "guests", guests = stay.guests()));
    if !stay.children.is_empty() {
        let ages: Vec<_> = stay.children.iter().map(u8::to_string).collect();
        details.push(text!(locale, "line", label = text!(locale, "children-ages"), value = ages.join(", ")));
    }
    details.extend(stay.meal_plan.map(|meals| guest_texts::meals(locale, meals)));
    Room {
        label: text!(locale, "room-number", number = u32::from(stay.number)),
        room_type: name(&stay.room_name),
        rate_plan: name(&stay.plan_name),
        details,
        guest_name: stay.guest_name.clone().unwrap_or_default(),
        price: String::new(),
    }
}

/// The stay's share of the total of its part, whose taxes are rounded once.
fn price(reservation: &Reservation, stay: &Stay) -> Option<Money> {
    let total = reservation.quote_of(reservation.part(stay.part_number)?).total;
    let stays = || reservation.stays.iter().filter(|other| other.part_number == stay.part_number);
    let mut weights: Vec<i64> =
        stays().map(|stay| stay.nights.iter().map(|night| night.price).sum()).collect();
    if weights.iter().all(|weight| *weight == 0) {
        weights.fill(1);
    }
    let shares = allocate(total, &weights, reservation.currency.rounding_increment());
    let (_, share) = stays().zip(shares).find(|(other, _)| other.number == stay.number)?;
    Some(Money::new(share, reservation.currency))
}
