//! Offers: quoted prices of a stay, valid for half an hour.

use domain::{
    BookedExtra, Currency, Date, HotelId, MealPlan, RatePlanId, ReservationId, RoomTypeId, StayDates,
    TaxAmount, TimeOfDay,
};
use protocol::{Access, Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use super::{ExtraChoice, PaymentSchedule, Policy, Reservation, RoomChoice};
use crate::Explain;

/// How long a quote is valid, in seconds.
pub const OFFER_SECS: i64 = 30 * 60;

/// A local time at the hotel.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, derive_more::Display)]
#[display("{} {}", self.date, self.time)]
pub struct LocalTime {
    pub date: Date,
    pub time: TimeOfDay,
}

/// A restriction of the calendar that a stay does not meet.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Explain)]
#[rustfmt::skip] // One line for each variant.
pub enum Restriction {
    #[refusal("refused-arrival", date = day)]
    ClosedToArrival { day: Date },
    #[refusal("refused-departure", date = day)]
    ClosedToDeparture { day: Date },
    /// The minimum stay of guests who arrive on `day`.
    #[refusal("refused-min-stay", date = day, nights, pub min_stay = nights)]
    MinStay { day: Date, nights: u8 },
    /// The maximum stay of guests who arrive on `day`.
    #[refusal("refused-max-stay", date = day, nights, pub max_stay = nights)]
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

/// The content of a sealed offer: everything that the guest is promised, to the cent. The APIs seal it for
/// clients (`ClusterKey::seal("offers")`) and open it again before they send [`super::Hold`].
///
/// A quote either is for identical rooms or [combines](Self::combine) several such quotes. In a combined
/// quote, the numbers are sums, and the room type, rate plan, meals and terms are only a summary: see
/// [`Self::parts`].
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
    /// The number of guests, including children.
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
    /// Only in an offer for a change: the number of past nights since check-in, which do not change. Rooms,
    /// guests and rate plan describe the remaining nights, while prices and taxes always cover all nights.
    pub nights_over: u8,
    /// Only in an offer for a change: the remaining nights that it does not affect. They keep their taxes,
    /// even if the hotel's taxes have changed.
    pub untouched_nights: Vec<Date>,
    /// `nightly` broken down by room. Empty for a single room, and for new rooms that all cost the same.
    pub room_prices: Vec<RoomPrices>,
    pub extras: Vec<BookedExtra>,
    /// The promotion code applied to the prices.
    pub promo_code: Option<String>,
    /// Only in an offer for a new reservation: the length-of-stay and promotion discounts already deducted
    /// from `nightly`, in minor units.
    pub savings: i64,
    pub payment: PaymentSchedule,
    /// The quotes that it combines, without extras; empty if all rooms are identical. Read them with
    /// [`Self::parts`].
    pub combined: Vec<Self>,
    /// The number of the [`BookedPart`](super::BookedPart) that these rooms belong to, or will once booked.
    pub part_number: u16,
    /// Only in an offer for a change: whether these rooms are left unchanged.
    pub is_kept: bool,
    /// Only in an offer for a change of one room: the number of its stay.
    pub changed_room: Option<u16>,
    /// The company that a new booking is for.
    pub company: Option<domain::CompanyId>,
    /// The payers as shown to the guest. See [`Self::company_total`].
    pub routing: super::Routing,
    /// The block that its rooms and prices come from.
    pub block: Option<domain::BlockId>,
    /// Only in the reply to [`PreviewPrice`](super::PreviewPrice): the total without the agreed price.
    pub list_total: Option<i64>,
}

/// The prices of consecutive rooms of a quote that cost the same.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoomPrices {
    pub rooms: u32,
    /// For one room, in minor units, in the order of the nights.
    pub nightly: Vec<i64>,
}

impl Quote {
    /// The first night that is not in the past, or the check-out date if there is none.
    pub fn first_open_night(&self) -> Date {
        self.stay.check_in().plus_days(self.nights_over.into())
    }

    /// The nights with their prices.
    pub fn priced_nights(&self) -> impl Iterator<Item = (Date, i64)> {
        self.stay.nights().zip(self.nightly.iter().copied())
    }

    /// The part of a night's price that is for the meals of all guests, in minor units.
    pub fn meals(&self) -> i64 {
        self.meal_amount.saturating_mul(domain::party::diners(self.guests, &self.children))
    }
}

/// A room type at a rate plan that is available for the whole stay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Offer {
    pub quote: Quote,
    /// The maximum number of guests per room; for mixed rooms, that of the first.
    pub sleeps: u8,
    /// The lowest availability on any night of the stay; for mixed rooms, over all their types.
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
    /// The number of guests, including children.
    pub guests: u32,
    pub rooms: u32,
    /// The age of each child. `None` means no children or, for a change, the same children as before if the
    /// party is still large enough.
    pub children: Option<Vec<u8>>,
    /// The reservation to change. Its own rooms count as available. Booked rooms keep their price on nights
    /// whose room type and rate plan stay the same, and past nights do not change.
    pub change_of: Option<ReservationId>,
    /// As typed by the guest. `None` means no code or, for a change, the existing one.
    pub promo_code: Option<String>,
    /// `None` means no extras or, for a change, the existing ones.
    pub extras: Option<Vec<ExtraChoice>>,
    /// For a new booking: requests a single offer for exactly these rooms. It overrides `stay`, `guests`,
    /// `rooms` and `children`.
    pub chosen_rooms: Vec<RoomChoice>,
    /// For a change: the number of the only stay to change. `stay`, `guests` and `children` then describe
    /// that room.
    ///
    /// If `None`, a reservation with mixed rooms gets a single offer: the same rooms and guests, with these
    /// dates and extras. A room that arrives later or leaves earlier than the others keeps that date, unless
    /// the whole stay moves.
    pub changed_room: Option<u16>,
    /// For a new booking by staff: restrictions and closed nights do not apply. The limit of rooms still does.
    pub overrides_restrictions: bool,
    /// For staff who enter a [portal's booking](super::DeskTerms::portal) or a lost one: neither restrictions nor the limit of rooms apply.
    pub includes_sold_out: bool,
    /// For a new booking by staff: includes the company's private rate plans. Guests enter the company's code
    /// as `promo_code` instead.
    pub company: Option<domain::CompanyId>,
    /// For a new booking by staff: offers only this block's rooms. Guests enter the block's code as
    /// `promo_code` instead.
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
            includes_sold_out: false,
            company: None,
            block: None,
        }
    }

    /// A change request filled in with the current values of the reservation, or of its room `changed_room`.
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

    /// Overrides the values that the caller has given. Changing only the children keeps the number of adults.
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

    /// A request for a new booking with the same dates, party, code and extras as `quote`, and the same rooms
    /// if they are mixed.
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

/// The children in a party that changes from `before` to `after` guests, if the caller does not list them.
/// The difference is taken to be adults as long as one adult remains; otherwise the children are dropped. For
/// example, two adults and a child become one adult and a child for 2 guests, and one adult for 1.
pub fn kept_children(children: Vec<u8>, before: u32, after: u32) -> Vec<u8> {
    if before == after || after as usize > children.len() { children } else { Vec::new() }
}

/// A hotel's offers for a stay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default)]
pub struct Offers {
    /// The hotel's time zone.
    pub time_zone: String,
    /// In the hotel's order of room types and rate plans; empty if nothing fits or is available. If a mix of
    /// rooms is cheaper than every offer of identical rooms, it comes last: see [`domain::combination`].
    pub offers: Vec<Offer>,
    /// Why there are none.
    pub unavailable: Option<super::Unavailable>,
    /// For a new booking: each room type on sale that has no offer of identical rooms, with its reason.
    pub unsold: Vec<(RoomTypeId, super::Unavailable)>,
    /// Whether a visitor's new booking would exceed the hotel's share of rooms without a card, with an offer that asks for none. It then
    /// needs one as a guarantee, and is refused if there is no bank.
    pub needs_card: bool,
}
