//! The calendar of a room type over a range of nights: reads and writes the stored rows that contain them.

use contracts::events::{AvailabilityChange, Change, EventObject, EventType};
use contracts::reservations::{CALENDAR_NIGHTS_MAX, InvalidField, Nights, Refusal, Restriction};
use contracts::search::{Night, Search, TakenRooms, UpdateTakenRooms};
use domain::{
    Currency, Date, DayRestrictions, HotelId, Inventory, Obstacle, RatePlanId, Rates, RoomType, RoomTypeId,
    StayDates,
};
use group::{Outgoing, View};

use super::ari_watch;
use super::chunk::{Chunk, night_at, place};
use crate::Turn;
use crate::inventory::trees::CALENDAR;

/// The last day that a calendar can contain: 2100-01-01, in days since 1970-01-01.
const LAST_DAY: i32 = 47_482;

/// The stored rows of a room type, from the one that contains `night` on.
pub(crate) fn rows_from(
    turn: &Turn<'_>,
    room_type: RoomTypeId,
    night: Date,
) -> Vec<((RoomTypeId, i32), Chunk)> {
    turn.scan_after(&CALENDAR, &(room_type,), &(room_type, place(night).0 - 1), usize::MAX)
}

/// The maximum number of changes in one event to `search`.
const CHANGES_MAX: usize = 256;

/// Consecutive rows of one room type.
pub(crate) struct Calendar {
    room_type: RoomTypeId,
    /// The number of the first row.
    first: i32,
    /// Each row, and whether it was changed.
    chunks: Vec<(Chunk, bool)>,
}

impl Calendar {
    /// Reads the rows of `from` to `to`, both included, in a turn.
    pub fn in_turn(turn: &Turn<'_>, room_type: RoomTypeId, from: Date, to: Date) -> Self {
        Self::read(room_type, from, to, |key| turn.get(&CALENDAR, key))
    }

    /// Reads the rows of `from` to `to`, both included, in a query.
    pub fn in_view(view: &View<'_>, room_type: RoomTypeId, from: Date, to: Date) -> Self {
        Self::read(room_type, from, to, |key| view.get(&CALENDAR, key))
    }

    fn read(
        room_type: RoomTypeId,
        from: Date,
        to: Date,
        get: impl Fn(&(RoomTypeId, i32)) -> Option<Chunk>,
    ) -> Self {
        let first = place(from).0;
        let last = place(to).0;
        let chunks =
            (first..=last).map(|chunk| (get(&(room_type, chunk)).unwrap_or_default(), false)).collect();
        Self { room_type, first, chunks }
    }

    pub const fn room_type(&self) -> RoomTypeId {
        self.room_type
    }

    /// The row that contains a night, and the night's index in it.
    pub fn at(&self, night: Date) -> (&Chunk, u8) {
        let (chunk, index) = place(night);
        (&self.chunks[(chunk - self.first).unsigned_abs() as usize].0, index)
    }

    /// Like [`Self::at`], mutable. The row is written by [`Self::write`].
    pub fn at_mut(&mut self, night: Date) -> (&mut Chunk, u8) {
        let (chunk, index) = place(night);
        let (row, changed) = &mut self.chunks[(chunk - self.first).unsigned_abs() as usize];
        *changed = true;
        (row, index)
    }

    /// The available rooms of a night. `own` is the room type's inventory, whose number of rooms the calendar can override.
    pub fn free(&self, night: Date, own: Inventory) -> u32 {
        let (chunk, index) = self.at(night);
        own.limit(chunk.rooms(index)).saturating_sub(chunk.taken(index))
    }

    /// The number of rooms taken above the physical count on a night, whether or not the overbooking
    /// allowance covers them. `own` is the room type's room count.
    pub fn excess(&self, night: Date, own: u32) -> u32 {
        let (chunk, index) = self.at(night);
        chunk.taken(index).saturating_sub(chunk.rooms(index).unwrap_or(own))
    }

    /// The first of these nights for which the calendar has a count above `rooms`.
    pub fn first_above(&self, nights: Nights, rooms: u32) -> Option<Date> {
        nights.each().find(|night| {
            let (chunk, index) = self.at(*night);
            chunk.rooms(index) > Some(rooms)
        })
    }

    /// The prices of its nights.
    pub fn rates<'a>(
        &'a self,
        room_type: &'a RoomType,
        currency: Currency,
    ) -> Rates<'a, impl Fn(RatePlanId, Date) -> Option<i64>> {
        let calendar = move |plan, night| {
            let (chunk, index) = self.at(night);
            chunk.price(plan, index)
        };
        Rates { room_type, currency, calendar }
    }

    /// The prices that its rows set for a rate plan, by night.
    pub fn prices(&self, plan: RatePlanId) -> impl Iterator<Item = (Date, i64)> {
        self.chunks.iter().zip(self.first..).flat_map(move |((chunk, _), number)| {
            chunk.prices(plan).iter().map(move |&(index, price)| (night_at(number, index), price))
        })
    }

    /// A night in the form that search uses.
    pub fn night(&self, night: Date) -> Night {
        let (chunk, index) = self.at(night);
        chunk.night(index)
    }

    /// The calendar's restrictions on a day for a rate plan or, with `None`, only those common to all rate
    /// plans.
    pub fn restrictions(&self, plan: Option<RatePlanId>, day: Date) -> DayRestrictions {
        let (chunk, index) = self.at(day);
        let of_room = chunk.room_restrictions(index);
        plan.map_or(of_room, |plan| of_room.and(chunk.plan_restrictions(plan, index)))
    }

    /// Refuses a stay that [`Self::restrictions`] forbid. The calendar must contain the check-out date, which is not a night of the
    /// stay but can be closed to departure.
    pub fn check_restrictions(&self, plan: Option<RatePlanId>, stay: StayDates) -> Result<(), Refusal> {
        if let Some(night) = stay.nights().find(|night| self.restrictions(plan, *night).closed) {
            return Err(Refusal::StopSell { night });
        }
        let arrival = self.restrictions(plan, stay.check_in());
        let departure = self.restrictions(plan, stay.check_out());
        match DayRestrictions::obstacles(stay, arrival, departure).next() {
            None => Ok(()),
            Some(obstacle) => Err(Refusal::Restricted { restriction: restriction(obstacle, stay, arrival) }),
        }
    }

    /// Takes rooms for all nights of a stay, or releases them if `rooms` is negative.
    pub fn take(&mut self, stay: StayDates, rooms: i64) {
        for night in stay.nights() {
            let (chunk, index) = self.at_mut(night);
            let taken = i64::from(chunk.taken(index)) + rooms;
            // A negative count means that the calendar and the reservations disagree. Stop this replica
            // rather than sell from wrong figures.
            chunk.set_taken(index, u32::try_from(taken).expect("rooms are released once"));
            if rooms < 0 {
                chunk.set_overbooked(
                    index,
                    chunk.overbooked(index).saturating_sub(rooms.unsigned_abs() as u32),
                );
            }
        }
    }

    /// Writes the changed rows; rows without content are removed.
    pub fn write(&self, turn: &mut Turn<'_>) {
        for ((chunk, changed), index) in self.chunks.iter().zip(self.first..) {
            if !changed {
                continue;
            }
            if chunk.is_empty() {
                turn.remove(&CALENDAR, &(self.room_type, index));
            } else {
                turn.put(&CALENDAR, &(self.room_type, index), chunk);
            }
        }
    }

    /// The availability event for consecutive nights. `own` is as in [`Self::free`].
    pub fn availability(&self, hotel: HotelId, nights: impl Iterator<Item = Date>, own: Inventory) -> Change {
        let mut nights = nights.peekable();
        let from = nights.peek().copied().unwrap_or(Date(0));
        let left = |night| {
            let (chunk, index) = self.at(night);
            if chunk.stop_sell(index) { 0 } else { self.free(night, own) }
        };
        let rooms_left = nights.map(left).collect();
        let change = AvailabilityChange { hotel, room_type: self.room_type, from, rooms_left };
        Change { kind: EventType::AvailabilityUpdated, object: EventObject::Availability(change) }
    }

    /// Sends search the number of rooms that are taken on these nights, and notifies the channels.
    pub fn notify_search(&self, turn: &mut Turn<'_>, hotel: HotelId, stay: StayDates) {
        let taken = |night| {
            let (chunk, index) = self.at(night);
            chunk.taken(index)
        };
        let update = TakenRooms {
            hotel,
            room_type: self.room_type,
            from: stay.check_in(),
            taken: stay.nights().map(taken).collect(),
            at: turn.now(),
        };
        turn.note(update);
        let nights = Nights { from: stay.check_in(), to: stay.check_out().plus_days(-1) };
        ari_watch::nights_changed(turn, hotel, self.room_type, nights);
    }
}

/// The restriction behind an obstacle. `arrival` has the restrictions of the check-in date.
pub(crate) fn restriction(obstacle: Obstacle, stay: StayDates, arrival: DayRestrictions) -> Restriction {
    let day = stay.check_in();
    match obstacle {
        Obstacle::Arrival | Obstacle::Window => Restriction::ClosedToArrival { day },
        Obstacle::Departure => Restriction::ClosedToDeparture { day: stay.check_out() },
        Obstacle::TooShort => Restriction::MinStay { day, nights: arrival.min_stay },
        Obstacle::TooLong => Restriction::MaxStay { day, nights: arrival.max_stay.unwrap_or(0) },
    }
}

/// Batches all [`Calendar::notify_search`] calls of one log entry into events, across hotels. Each change
/// carries its time and absolute counts, so it need not be ordered with its hotel's other events.
pub(crate) fn events_to_search(changes: &[TakenRooms]) -> Vec<Outgoing> {
    let event = |changes: &[TakenRooms]| {
        Outgoing::event::<Search>(changes[0].hotel.0, &UpdateTakenRooms { changes: changes.to_vec() }.into())
    };
    changes.chunks(CHANGES_MAX).map(event).collect()
}

/// Refuses ranges without a night, with more than [`CALENDAR_NIGHTS_MAX`], or outside 1970-01-01 to 2100-01-01.
pub(crate) fn check_bounds(nights: Nights) -> Result<(), Refusal> {
    let invalid = |why| Err(Refusal::Invalid(why));
    if nights.from > nights.to {
        return invalid(InvalidField::NightsBackwards);
    }
    if nights.to.0.saturating_sub(nights.from.0) >= CALENDAR_NIGHTS_MAX {
        return invalid(InvalidField::TooManyNights { max: CALENDAR_NIGHTS_MAX.unsigned_abs() });
    }
    if nights.from.0 < 0 || nights.to.0 > LAST_DAY {
        return invalid(InvalidField::NightOutOfRange);
    }
    Ok(())
}
