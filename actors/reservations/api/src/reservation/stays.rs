//! The rooms of a reservation or an offer, one by one.

use api_types::{Id, Money};
use contracts::reservations::{
    self as contract, ExtraChoice, GuestName, Night, PARTS_MAX, Quote, Reservation, Stay, StayState,
};
use domain::{GuestId, RatePlanId, RoomId, RoomTypeId, StayId};
use edge::ApiError;
use input::{Faults, Input, List, Text};
use poem_openapi::{Enum, Object};

use crate::Shared;

/// The status of a stay. It is `expected` from the hold on, and `cancelled` if it was cancelled alone or with its reservation, or its
/// hold has expired.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "snake_case", remote = "contract::StayStatus")]
pub enum StayStatus {
    Expected,
    InHouse,
    Departed,
    Cancelled,
    NoShow,
}

/// One room of a reservation.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub struct ReservationStay {
    /// `sty_…`. A change keeps the ids of the rooms that it keeps.
    pub id: Id<StayId>,
    /// Its own status. That of the reservation follows from those of its stays.
    pub status: StayStatus,
    /// The date of its first night.
    pub check_in: edge::Date,
    /// The day after its last night.
    pub check_out: edge::Date,
    /// The number of adults. The guests of an offer are spread evenly over its rooms.
    pub adults: u32,
    /// The age of each child.
    pub children: Vec<u8>,
    /// The name of the room type at the time of booking.
    pub room_type_name: String,
    /// The name of the rate plan at the time of booking.
    pub rate_plan_name: String,
    /// Who sleeps there, if that is not the guest who has booked.
    pub guest_name: Option<String>,
    /// The record of `guest_name` at the hotel, like `guest_id` of the reservation.
    pub guest_id: Option<Id<GuestId>>,
    /// Its nights; after an early departure, the nights stayed. A room that was cancelled alone has none.
    pub nights: Vec<StayNight>,
}

/// A night in one room.
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub struct StayNight {
    /// The date on which it begins.
    pub date: edge::Date,
    /// The room type.
    pub room_type_id: Id<RoomTypeId>,
    /// The rate plan.
    pub rate_plan_id: Id<RatePlanId>,
    /// The price of the room, in minor units, without the taxes that are added.
    pub amount: i64,
    /// The numbered room, once staff has chosen it or the guest has arrived. Partners do not get it.
    #[oai(skip_serializing_if_is_none)]
    pub room_id: Option<Id<RoomId>>,
}

pub(crate) fn stays(reservation: &Reservation) -> Vec<ReservationStay> {
    let night = |stay: &Stay, night: &Night| StayNight {
        date: api_types::date(night.date),
        room_type_id: Id(night.room_type),
        rate_plan_id: Id(night.rate_plan),
        amount: night.price,
        room_id: night
            .room
            .filter(|_| {
                matches!(stay.state, StayState::InHouse | StayState::Departed { .. }) || stay.is_room_locked
            })
            .map(Id),
    };
    let stay = |(stay, status): (&Stay, contract::StayStatus)| {
        // A guest who leaves on the day of arrival has a room, and no night.
        let check_out = stay.leaves_on();
        let nights = stay
            .nights
            .iter()
            .filter(|night| night.date < check_out && reservation.stay(stay.number).is_some());
        ReservationStay {
            id: Id(StayId::new(reservation.id, stay.number)),
            status: status.into(),
            check_in: api_types::date(stay.check_in()),
            check_out: api_types::date(check_out),
            adults: stay.adults,
            children: stay.children.clone(),
            room_type_name: stay.room_name.clone(),
            rate_plan_name: stay.plan_name.clone(),
            guest_name: stay.guest_name.clone(),
            guest_id: stay.guest_id.map(Id),
            nights: nights.map(|one| night(stay, one)).collect(),
        }
    };
    reservation.all_stays().map(stay).collect()
}

/// Equal rooms in a combination.
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub struct OfferPart {
    /// The room type.
    pub room_type_id: Id<RoomTypeId>,
    /// The rate plan.
    pub rate_plan_id: Id<RatePlanId>,
    /// The name of the room type.
    pub room_type_name: String,
    /// The name of the rate plan.
    pub rate_plan_name: String,
    /// The number of rooms.
    pub rooms: u32,
    /// The number of guests, with the children.
    pub guests: u32,
    /// The age of each child.
    pub children: Vec<u8>,
    /// The price of these rooms with their taxes, without extras.
    pub total: Money,
}

impl From<&Quote> for OfferPart {
    fn from(part: &Quote) -> Self {
        Self {
            room_type_id: Id(part.room_type),
            rate_plan_id: Id(part.rate_plan),
            room_type_name: part.room_name.clone(),
            rate_plan_name: part.plan_name.clone(),
            rooms: part.rooms,
            guests: part.guests,
            children: part.children.clone(),
            total: Money::new(part.total, part.currency),
        }
    }
}

/// The extras of a new reservation.
pub(crate) type Extras = List<ExtraChoice, 0, 20>;
type SealedOffer = Text<10, 20_000>;

/// The rooms to book.
#[derive(Input)]
#[input(name = "ReservationStaysCreate", check = Self::check_one)]
pub(crate) struct ChosenOffers {
    /// A sealed offer, from `GET /v1/hotels/{hotel_id}/offers` without `reservation_id`. Required without `stays`.
    #[input(Option<SealedOffer>)]
    offer: Option<String>,
    /// In place of `offer`: several offers of one hotel, whose dates leave no night out. All are booked, or none.
    #[input(Option<List<StayCreate, 1, PARTS_MAX>>)]
    stays: Option<Vec<StayCreate>>,
}

impl ChosenOffers {
    fn check_one(&self, faults: &mut Faults) {
        faults.require_one_of(&[("offer", self.offer.is_some()), ("stays", self.stays.is_some())]);
    }
}

/// An offer to book together with others.
#[derive(Input)]
struct StayCreate {
    /// The sealed offer.
    #[input(SealedOffer)]
    offer: String,
    /// Who sleeps in its room, or in the first of its rooms.
    #[input(Option<GuestName>)]
    guest_name: Option<String>,
}

impl Shared {
    /// Returns one quote, and the name for each of its rooms.
    pub(crate) fn open_offers(&self, chosen: ChosenOffers) -> Result<(Quote, Vec<Option<String>>), ApiError> {
        let open = |offer: &str, pointer: &str| {
            self.offers
                .unpack(&use_cases::offers::NEW, offer)
                .ok_or_else(|| ApiError::invalid(pointer, "not-an-offer", "not a valid offer"))
        };
        if let Some(offer) = chosen.offer {
            return Ok((open(&offer, "/offer")?, Vec::new()));
        }
        let mut quotes = Vec::new();
        let mut names = Vec::new();
        for (nth, stay) in chosen.stays.into_iter().flatten().enumerate() {
            let quote = open(&stay.offer, &format!("/stays/{nth}/offer"))?;
            names.push(stay.guest_name);
            names.extend((1..quote.rooms).map(|_| None));
            quotes.push(quote);
        }
        let refused = |why: contracts::reservations::InvalidField| {
            edge::Problem::new(&edge::problem_types::UNPROCESSABLE)
                .fields([api_types::refused_field("/stays", &why)])
        };
        Ok((Quote::combine(quotes).map_err(refused)?, names))
    }
}
