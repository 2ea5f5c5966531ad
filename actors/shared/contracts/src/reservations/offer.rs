//! Offers: quoted prices of a stay, valid for half an hour.

use domain::{
    BookedExtra, Currency, Date, HotelId, MealPlan, RatePlanId, ReservationId, RoomTypeId, StayDates,
    TaxAmount, TimeOfDay,
};
use protocol::{Access, Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use super::{ExtraChoice, PaymentSchedule, Policy, Reservation, RoomChoice};

/// How long a quote is valid, in seconds.
pub const OFFER_SECS: i64 = 30 * 60;

/// A local time at the hotel.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct LocalTime {
    pub date: Date,
    pub time: TimeOfDay,
}

impl std::fmt::Display for LocalTime {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} {}", self.date, self.time)
    }
}

/// A restriction of the calendar that a stay does not meet.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[rustfmt::skip] // One line for each variant.
pub enum Restriction {
    ClosedToArrival { day: Date },
    ClosedToDeparture { day: Date },
    /// The minimum stay of guests who arrive on `day`.
    MinStay { day: Date, nights: u8 },
    /// The maximum stay of guests who arrive on `day`.
    MaxStay { day: Date, nights: u8 },
}

impl Restriction {
    /// The name in REST responses.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::ClosedToArrival { .. } => "closed_to_arrival",
            Self::ClosedToDeparture { .. } => "closed_to_departure",
            Self::MinStay { .. } => "min_stay",
            Self::MaxStay { .. } => "max_stay",
        }
    }

    /// The day in the calendar that has the restriction.
    pub const fn day(self) -> Date {
        match self {
            Self::ClosedToArrival { day }
            | Self::ClosedToDeparture { day }
            | Self::MinStay { day, .. }
            | Self::MaxStay { day, .. } => day,
        }
    }
}

/// The content of a sealed offer: everything that the guest is promised, to the cent. The APIs seal it for clients
/// (`ClusterKey::seal("offers")`) and open it again before they send [`super::Hold`].
///
/// It is for equal rooms, or it [combines](Self::combine) several such quotes. Then its numbers are their sums, and its room type,
/// rate plan, meals and terms only summarise theirs: see [`Self::parts`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quote {
    pub hotel: HotelId,
    pub room_type: RoomTypeId,
    pub rate_plan: RatePlanId,
    /// The room type's name at the time of the quote.
    pub room_name: String,
    /// The rate plan's name at the time of the quote.
    pub plan_name: String,
    /// The hotel's time zone. All dates and deadlines are in it.
    pub time_zone: String,
    pub stay: StayDates,
    /// 1 to [`super::ROOMS_MAX`].
    pub rooms: u32,
    /// All people, with the children.
    pub guests: u32,
    /// The currency of all amounts.
    pub currency: Currency,
    /// Each night's price for all rooms together in minor units, in the order of the nights.
    pub nightly: Vec<i64>,
    /// Each tax on the nights, rounded once. See [`Self::all_taxes`].
    pub taxes: Vec<TaxAmount>,
    /// Σ nightly + taxes that are not included + [`Self::extras_total`], in minor units.
    pub total: i64,
    pub policy: Policy,
    /// The quote is valid until this instant.
    pub expires_at: Timestamp,
    /// The meals in the price, if the hotel states them.
    pub meal_plan: Option<MealPlan>,
    /// The part of a night's price that is for the meals of one guest, in minor units.
    pub meal_amount: i64,
    /// Taxes that are paid at the hotel. They are not part of the total.
    pub taxes_at_hotel: Vec<TaxAmount>,
    /// The age of each child at the time of the stay.
    pub children: Vec<u8>,
    /// Only in an offer for a change: the number of nights from check-in on that are over, and stay as they were. Rooms, guests and
    /// rate plan describe the nights after these; prices and taxes are always those of all nights.
    pub nights_over: u8,
    /// Only in an offer for a change: the later nights that it does not touch. They keep their taxes, even if the hotel has changed these.
    pub untouched_nights: Vec<Date>,
    /// The parts of `nightly`, in the order of the rooms. Empty for one room, and for new rooms that all cost the same.
    pub room_prices: Vec<RoomPrices>,
    pub extras: Vec<BookedExtra>,
    /// The promotion code whose discount the prices have.
    pub promo_code: Option<String>,
    /// Only in an offer for a new reservation: the discounts for the length of the stay and the code, which `nightly` is without,
    /// in minor units.
    pub savings: i64,
    pub payment: PaymentSchedule,
    /// The quotes that it combines, without extras; empty for equal rooms. Read them with [`Self::parts`].
    pub combined: Vec<Self>,
    /// The number of the [`BookedPart`](super::BookedPart) that equal rooms are, or become.
    pub part_number: u16,
    /// Only in an offer for a change: it leaves these rooms as they are.
    pub is_kept: bool,
    /// Only in an offer for a change of one room: the number of its stay.
    pub changed_room: Option<u16>,
    /// The company that a new booking is for.
    pub company: Option<domain::CompanyId>,
    /// The payers that the guest is told. See [`Self::company_total`].
    pub routing: super::Routing,
    /// The block whose rooms and prices it has.
    pub block: Option<domain::BlockId>,
}

/// The prices of consecutive rooms of a quote that cost the same.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoomPrices {
    pub rooms: u32,
    /// For one room, in minor units, in the order of the nights.
    pub nightly: Vec<i64>,
}

impl Quote {
    /// The first night that is not over. It is the check-out date if all are.
    pub fn first_open_night(&self) -> Date {
        self.stay.check_in().plus_days(self.nights_over.into())
    }

    /// The nights with their prices.
    pub fn priced_nights(&self) -> impl Iterator<Item = (Date, i64)> {
        self.stay.nights().zip(self.nightly.iter().copied())
    }

    /// The part of a night's price that is for the meals of all guests, in minor units.
    pub fn meals(&self) -> i64 {
        self.meal_amount.saturating_mul(self.guests.into())
    }
}

/// A room type at a rate plan that is available for the whole stay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Offer {
    pub quote: Quote,
    /// The most guests in one room; for different rooms, in the first.
    pub sleeps: u8,
    /// The least number of available rooms on any night of the stay; for different rooms, of any of their types.
    pub rooms_left: u32,
}

/// Reads a hotel's offers for a stay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Offers,
    route = Route::Slot(self.hotel.slot()),
    access = if self.change_of.is_some() { super::hold::READERS_AND_OWNERS } else { Access::ANYONE },
)]
pub struct GetOffers {
    pub hotel: HotelId,
    pub stay: StayDates,
    /// All people, with the children.
    pub guests: u32,
    pub rooms: u32,
    /// The age of each child. `None`: there are none, or for a change, the children stay, unless too few guests are left for that.
    pub children: Option<Vec<u8>>,
    /// The reservation whose stay is to change. Its own rooms count as free, and nights that it keeps in the same room type and
    /// rate plan keep their price, for the rooms that were booked. Nights that are over stay as they were.
    pub change_of: Option<ReservationId>,
    /// As the guest has typed it. `None`: there is none, or for a change, the reservation keeps its code.
    pub promo_code: Option<String>,
    /// `None`: there are none, or for a change, the reservation keeps its extras.
    pub extras: Option<Vec<ExtraChoice>>,
    /// For a new booking: asks for the one offer of exactly these rooms, in place of `stay`, `guests`, `rooms` and `children`.
    pub chosen_rooms: Vec<RoomChoice>,
    /// For a change: the number of the one stay that changes. `stay`, `guests` and `children` are then those of this room. Without
    /// it, a reservation of different rooms has one offer: the same rooms and guests, with these dates and extras. A room
    /// that arrives later or leaves earlier than the others keeps that date, or moves with the whole stay.
    pub changed_room: Option<u16>,
    /// For a new booking by staff: restrictions and closed nights do not apply. The limit of rooms still does.
    pub overrides_restrictions: bool,
    /// For a new booking by staff: adds the company's private rate plans. Guests name it by its code, as `promo_code`.
    pub company: Option<domain::CompanyId>,
    /// For a new booking by staff: asks for the rooms of a block only. Guests name it by its code, as `promo_code`.
    pub block: Option<domain::BlockId>,
}

impl GetOffers {
    /// For a new booking of adults.
    pub const fn new(hotel: HotelId, stay: StayDates, guests: u32, rooms: u32) -> Self {
        Self {
            hotel,
            stay,
            guests,
            rooms,
            children: None,
            change_of: None,
            promo_code: None,
            extras: None,
            chosen_rooms: Vec::new(),
            changed_room: None,
            overrides_restrictions: false,
            company: None,
            block: None,
        }
    }

    /// For a change of a reservation, or of its room with this number, that changes nothing yet.
    pub fn as_booked(reservation: &Reservation, changed_room: Option<u16>) -> Self {
        let Quote { stay, guests, rooms, children, .. } = reservation.as_quote();
        let (stay, guests, rooms, children) =
            match reservation.stays.iter().find(|room| Some(room.number) == changed_room) {
                Some(room) => {
                    let own = StayDates::new(room.check_in(), room.check_out()).unwrap_or(stay);
                    (own, room.guests(), 1, room.children.clone())
                }
                None => (stay, guests, rooms, children),
            };
        Self {
            children: Some(children),
            change_of: Some(reservation.id),
            changed_room,
            ..Self::new(reservation.hotel, stay, guests, rooms)
        }
    }

    /// With the values that a caller has named. Other children alone leave the number of adults as it is.
    #[must_use]
    pub fn with_party(self, guests: Option<u32>, rooms: Option<u32>, children: Option<Vec<u8>>) -> Self {
        let before = self.children.unwrap_or_default();
        let adults = self.guests.saturating_sub(before.len() as u32);
        let children =
            children.unwrap_or_else(|| kept_children(before, self.guests, guests.unwrap_or(self.guests)));
        Self {
            guests: guests.unwrap_or(adults + children.len() as u32),
            rooms: rooms.unwrap_or(self.rooms),
            children: Some(children),
            ..self
        }
    }

    /// For a new booking with the stay, the party, the code and the extras of a quote, and its rooms if they differ.
    pub fn like(quote: &Quote) -> Self {
        let choice = |(extra, quantity): (&domain::Extra, u32)| ExtraChoice {
            extra: extra.id,
            quantity: Some(quantity),
        };
        Self {
            children: Some(quote.children.clone()),
            promo_code: quote.promo_code.clone(),
            extras: Some(quote.current_extras().into_iter().map(choice).collect()),
            chosen_rooms: quote.combined.iter().map(RoomChoice::from).collect(),
            block: quote.block.filter(|_| quote.promo_code.is_none()),
            company: quote.company.filter(|_| quote.promo_code.is_none() && quote.block.is_none()),
            ..Self::new(quote.hotel, quote.stay, quote.guests, quote.rooms)
        }
    }
}

/// The children of a party that changes from `before` to `after` guests without naming any: adults join or leave, while one is left.
pub fn kept_children(children: Vec<u8>, before: u32, after: u32) -> Vec<u8> {
    if before == after || after as usize > children.len() { children } else { Vec::new() }
}

/// A hotel's offers for a stay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Offers {
    /// The hotel's time zone.
    pub time_zone: String,
    /// By room type and rate plan in the hotel's own order; empty if nothing fits or is available. The last is a combination of
    /// different rooms, if one is cheaper than all equal rooms: see [`domain::combination`].
    pub offers: Vec<Offer>,
}
