//! Stays: the rooms of a reservation, one by one and night by night.

use domain::party::{RoomParty, distribute};
use domain::pricing::allocate;
use domain::{Date, MealPlan, RatePlanId, RoomId, RoomTypeId};
use protocol::Personal;
use serde::{Deserialize, Serialize};

use super::{Quote, RoomPrices, StayState};

/// One room of a reservation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct Stay {
    /// From 1, and unique within the reservation.
    pub number: u16,
    pub adults: u32,
    /// The age of each child.
    pub children: Vec<u8>,
    /// The name of the last night's room type, as it was quoted. The folio has those of earlier nights.
    #[impersonal]
    pub room_name: String,
    /// The name of the last night's rate plan, as it was quoted.
    #[impersonal]
    pub plan_name: String,
    /// The meals in the price, if the hotel stated them.
    pub meal_plan: Option<MealPlan>,
    /// [`Quote::meal_amount`].
    pub meal_amount: i64,
    /// Consecutive, and at least one. After an early departure, these are still the nights that were booked.
    pub nights: Vec<Night>,
    /// The number of its [`BookedPart`](super::BookedPart).
    pub part_number: u16,
    /// The guest in this room, if different from the booker.
    pub guest_name: Option<String>,
    /// The record of `guest_name`, like [`Booker::guest_id`](super::Booker::guest_id).
    pub guest_id: Option<domain::GuestId>,
    /// Whether staff chose its room. If so, automatic assignment does not move it.
    pub is_room_locked: bool,
    /// The last move that staff entered on its own day: the first night in the new room, and when the guests got that room.
    pub moved: Option<(Date, protocol::Timestamp)>,
    pub state: StayState,
    /// The number of people entered in the guest register for it. It is kept after the register entry is
    /// deleted.
    pub registered_people: u32,
    /// Whether it came from a portal or an import. A portal's revision changes only such stays.
    pub is_external: bool,
}

/// A night in one room. Its taxes are on the folio.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Night {
    /// The date on which it begins.
    pub date: Date,
    pub room_type: RoomTypeId,
    pub rate_plan: RatePlanId,
    /// In minor units, without the taxes that are added.
    pub price: i64,
    /// The numbered room. It can change until the guest arrives, unless [`Stay::is_room_locked`].
    pub room: Option<RoomId>,
    /// The room type that the guest gets in place of `room_type`, at the same price.
    pub upgrade: Option<RoomTypeId>,
    /// The room type picked up from the block. It is kept if the stay changes to a type that is not in the
    /// block.
    pub block_type: Option<RoomTypeId>,
}

impl Night {
    /// The room type whose inventory it takes.
    pub fn occupied_type(&self) -> RoomTypeId {
        self.upgrade.unwrap_or(self.room_type)
    }

    /// The room type under which it counts towards its block's pick-up.
    pub fn picked_up_type(&self) -> RoomTypeId {
        self.block_type.unwrap_or(self.room_type)
    }
}

impl Stay {
    /// The date of its first night.
    pub fn check_in(&self) -> Date {
        self.nights[0].date
    }

    /// The day after its last night.
    pub fn check_out(&self) -> Date {
        self.last_night().date.plus_days(1)
    }

    /// The actual departure date: earlier than booked after an early departure, and the check-in date for a
    /// no-show.
    pub fn departure(&self) -> Date {
        match self.state {
            StayState::Expected | StayState::InHouse => self.check_out(),
            StayState::Departed { on, .. } => on.clamp(self.check_in(), self.check_out()),
            StayState::NoShow { .. } => self.check_in(),
        }
    }

    /// The nights before [`Self::departure`].
    pub fn kept_nights(&self) -> &[Night] {
        &self.nights[..self.departure().0.abs_diff(self.check_in().0) as usize]
    }

    /// Whether a no-show or an early departure has released nights.
    pub fn is_shortened(&self) -> bool {
        self.departure() < self.check_out()
    }

    /// The check-out date that lists and documents show: as booked, unless the guests have left early.
    pub fn leaves_on(&self) -> Date {
        if matches!(self.state, StayState::Departed { .. }) { self.departure() } else { self.check_out() }
    }

    /// The night of `date`, or the nearest night of the stay if `date` is outside it.
    pub fn night_around(&self, date: Date) -> &Night {
        let last = self.departure().plus_days(-1).max(self.check_in());
        self.night(date.clamp(self.check_in(), last)).unwrap_or(&self.nights[0])
    }

    /// The numbered room of [`Self::night_around`] a date.
    pub fn room_on(&self, date: Date) -> Option<RoomId> {
        self.night_around(date).room
    }

    pub fn last_night(&self) -> &Night {
        self.nights.last().expect("a stay has a night")
    }

    /// The number of people, with the children.
    pub fn guests(&self) -> u32 {
        self.adults + self.children.len() as u32
    }

    pub fn party(&self) -> RoomParty {
        RoomParty { adults: self.adults, children: self.children.clone() }
    }

    /// The night that begins on `date`.
    pub fn night(&self, date: Date) -> Option<&Night> {
        self.nights.get(usize::try_from(date.0 - self.check_in().0).ok()?)
    }

    /// The price that was agreed for this night, if it is in this room type at this rate plan.
    pub fn agreed_price(&self, date: Date, rate: (RoomTypeId, RatePlanId)) -> Option<i64> {
        self.night(date).filter(|night| (night.room_type, night.rate_plan) == rate).map(|night| night.price)
    }
}

/// The stays that continue from `from`, the first remaining night, after a change to `rooms` rooms. The most
/// recently booked are given up first, so adding a room and then removing one restores the original price.
pub fn continued_stays(stays: &[Stay], from: Date, rooms: u32) -> Vec<&Stay> {
    let check_out = stays.iter().map(Stay::check_out).max();
    // A room that was given up today can be taken again. It then comes after those that are still booked.
    let booked = stays.iter().filter(|stay| Some(stay.check_out()) == check_out);
    let given_up =
        stays.iter().filter(|stay| Some(stay.check_out()) != check_out && stay.check_out() == from);
    booked.chain(given_up).take(rooms as usize).collect()
}

impl Quote {
    /// The stays that result from applying this quote to the stays `before`, which is empty for a new
    /// reservation. New stays are numbered after [`last`](super::Reservation::last_stay_number).
    pub fn stays(&self, before: &[Stay], last: u16) -> Vec<Stay> {
        let mut new_numbers = (last..=u16::MAX).skip(1);
        let mut stays = Vec::new();
        for part in self.parts() {
            let own: Vec<_> =
                before.iter().filter(|stay| stay.part_number == part.part_number).cloned().collect();
            stays.extend(if part.is_kept { own } else { part.equal_stays(&own, &mut new_numbers) });
        }
        stays.sort_by_key(|stay| stay.number);
        stays
    }

    /// The stays for a quote of identical rooms, with the guests spread evenly over them. Past nights do not
    /// change, nor does the price of a room that keeps its type and rate plan.
    fn equal_stays(&self, before: &[Stay], new_numbers: &mut impl Iterator<Item = u16>) -> Vec<Stay> {
        let from = self.first_open_night();
        let slept = |stay: &Stay| -> Vec<Night> {
            let is_over = |night: &&Night| (self.stay.check_in()..from).contains(&night.date);
            stay.nights.iter().filter(is_over).copied().collect()
        };
        let rooms = if from < self.stay.check_out() { self.rooms } else { 0 };
        let continued = continued_stays(before, from, rooms);
        let mut stays = self.empty_stays(rooms);
        for (index, stay) in stays.iter_mut().enumerate() {
            let Some(old) = continued.get(index) else {
                stay.number = new_numbers.next().unwrap_or_default();
                continue;
            };
            let Stay { adults, children, room_name, plan_name, meal_plan, meal_amount, part_number, .. } =
                stay.clone();
            // A room that was given up today is taken again.
            let state = if old.state.has_ended() { StayState::InHouse } else { old.state };
            let nights = slept(old);
            *stay = Stay {
                adults,
                children,
                room_name,
                plan_name,
                meal_plan,
                meal_amount,
                nights,
                part_number,
                state,
                ..(*old).clone()
            };
        }
        for (date, price) in self.priced_nights().skip(self.nights_over.into()) {
            for (index, (stay, price)) in
                stays.iter_mut().zip(self.divide(date, price, &continued)).enumerate()
            {
                let Self { room_type, rate_plan, .. } = *self;
                // A night keeps its numbered room, even if its upgrade becomes the booked room type.
                let kept = continued.get(index).and_then(|old| old.night(date));
                let kept = kept.filter(|old| old.room_type == room_type || old.upgrade == Some(room_type));
                let upgrade = kept.and_then(|old| old.upgrade).filter(|upgrade| *upgrade != room_type);
                // The picked-up room returns to the block only on a change to another of the block's room
                // types.
                let nearest = continued.get(index).map(|old| old.night_around(date));
                let nearest = nearest.filter(|old| self.block.is_none() || old.room_type == room_type);
                stay.nights.push(Night {
                    date,
                    room_type,
                    rate_plan,
                    price,
                    room: kept.and_then(|old| old.room),
                    upgrade,
                    block_type: nearest.and_then(|old| old.block_type).or(self.block.map(|_| room_type)),
                });
            }
        }
        let ended = before.iter().filter(|old| continued.iter().all(|kept| kept.number != old.number));
        stays.extend(ended.map(|old| {
            let nights = slept(old);
            // The guests of a dropped room depart with the change. If no rooms remain, the front desk checks
            // them out.
            let leaves = old.state == StayState::InHouse && rooms > 0;
            let state = if leaves { StayState::Departed { on: from, settlement: None } } else { old.state };
            // An earlier room move may have applied only to the nights now given up, so take the names from
            // the quote.
            if nights.last().is_some_and(|night| night.rate_plan == self.rate_plan) {
                let room_name = self.room_name.clone();
                let plan_name = self.plan_name.clone();
                let Self { meal_plan, meal_amount, .. } = *self;
                return Stay { room_name, plan_name, meal_plan, meal_amount, nights, state, ..old.clone() };
            }
            Stay { nights, state, ..old.clone() }
        }));
        stays.retain(|stay| !stay.nights.is_empty());
        stays
    }

    /// A stay for each room, with its guests.
    fn empty_stays(&self, rooms: u32) -> Vec<Stay> {
        let stay = |RoomParty { adults, children }| Stay {
            number: 0,
            adults,
            children,
            room_name: self.room_name.clone(),
            plan_name: self.plan_name.clone(),
            meal_plan: self.meal_plan,
            meal_amount: self.meal_amount,
            nights: Vec::new(),
            part_number: self.part_number,
            guest_name: None,
            guest_id: None,
            is_room_locked: false,
            moved: None,
            state: StayState::Expected,
            registered_people: 0,
            is_external: false,
        };
        distribute(self.guests, &self.children, rooms).into_iter().map(stay).collect()
    }

    /// Divides a night's price among the rooms as quoted.
    ///
    /// If staff have set a different price, rooms with an agreed price keep it, and the others share the rest
    /// equally. For example, 280 for three rooms, one of them agreed at 100, gives 100, 90 and 90.
    fn divide(&self, date: Date, price: i64, continued: &[&Stay]) -> Vec<i64> {
        let night = date.0.abs_diff(self.stay.check_in().0) as usize;
        let of_rooms =
            |prices: &RoomPrices| std::iter::repeat_n(prices.nightly[night], prices.rooms as usize);
        let quoted: Vec<i64> = self.room_prices.iter().flat_map(of_rooms).collect();
        if !quoted.is_empty() && quoted.iter().copied().map(i128::from).sum::<i128>() == i128::from(price) {
            return quoted;
        }
        let agreed = |room: usize| continued.get(room)?.agreed_price(date, (self.room_type, self.rate_plan));
        let mut agreed: Vec<_> = (0..self.rooms as usize).map(agreed).collect();
        let mut rest = price - agreed.iter().flatten().sum::<i64>();
        // The agreed prices do not fit the quote, so split the whole price equally.
        if rest < 0 || (rest > 0 && agreed.iter().all(Option::is_some)) {
            agreed.fill(None);
            rest = price;
        }
        let weights: Vec<i64> = agreed.iter().map(|agreed| agreed.is_none().into()).collect();
        let parts = allocate(rest, &weights, self.currency.rounding_increment());
        agreed.into_iter().zip(parts).map(|(agreed, part)| agreed.unwrap_or(part)).collect()
    }
}
