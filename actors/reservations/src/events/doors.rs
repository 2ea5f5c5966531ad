//! The doors that open for a stay, and when. A stay has doors while its guests are in the house, and before that if staff
//! has chosen its room. A room that automatic assignment can still change is no door.

use contracts::events::{Door, StayProgress};
use contracts::reservations::{Nights, Reservation, Room, State, Stay, StayState, StayStatus, TimelineEvent};
use domain::{Date, HotelTimes, RoomId};
use jiff::tz::TimeZone;
use protocol::Timestamp;

/// The rooms of a stay's doors, with the nights in each.
pub(super) fn periods(
    reservation: &Reservation,
    (stay, status): (&Stay, StayStatus),
) -> Vec<(RoomId, Nights)> {
    let has_doors = status == StayStatus::InHouse || (status == StayStatus::Expected && stay.is_room_locked);
    if !has_doors || reservation.state != State::Confirmed {
        return Vec::new();
    }
    let runs = stay.nights.chunk_by(|one, next| one.room == next.room);
    runs.filter_map(|run| Some((run[0].room?, Nights { from: run[0].date, to: run.last()?.date }))).collect()
}

/// The clock of a hotel.
pub(crate) struct LocalTime {
    pub times: HotelTimes,
    pub zone: TimeZone,
    pub now: Timestamp,
}

impl LocalTime {
    pub fn today(&self) -> Date {
        self.times.business_date(&self.zone, self.now)
    }

    /// A stay as it is now. Without `shows_room`, it names a room only if it has doors.
    pub fn progress(
        &self,
        reservation: &Reservation,
        (stay, status): (&Stay, StayStatus),
        shows_room: bool,
        find_room: impl Fn(RoomId) -> Option<Room>,
    ) -> StayProgress {
        let door = |(room, nights)| Some(self.door(reservation, stay, find_room(room)?, nights));
        let doors: Vec<_> = periods(reservation, (stay, status)).into_iter().filter_map(door).collect();
        let night = stay.night_around(self.today());
        let room = night.room.filter(|_| shows_room || !doors.is_empty()).and_then(&find_room);
        // Before arrival the room can still change, so it is not shown to the booking's owner.
        let is_for_owner = shows_room || doors.is_empty();
        StayProgress {
            reservation: reservation.id,
            version: reservation.version,
            hotel: reservation.hotel,
            owner: if is_for_owner { reservation.booker.owner.subject().into_owned() } else { String::new() },
            stay: (stay, status).into(),
            room_type: room.as_ref().map_or(night.room_type, |room| room.room_type),
            room: room.map(|room| (room.id, room.number)),
            doors,
            is_test: reservation.origin.is_test(),
        }
    }

    /// When a stay changes its room on this date: at check-out time, when the new room's last guests lose their door. Whatever staff
    /// does on the day itself takes effect at once.
    pub fn moves_at(&self, reservation: &Reservation, stay: &Stay, date: Date) -> Timestamp {
        let moved = stay.moved.filter(|(day, _)| *day == date).map(|(_, at)| at);
        let arrived =
            arrived_at(reservation, stay).filter(|at| self.times.business_date(&self.zone, *at) == date);
        moved.or(arrived).unwrap_or_else(|| self.times.check_out.on(date, &self.zone))
    }

    /// A stay has one door at a time.
    fn door(&self, reservation: &Reservation, stay: &Stay, room: Room, nights: Nights) -> Door {
        let (first, last) = (nights.from, nights.to.plus_days(1));
        let opens_at = if first == stay.check_in() {
            let check_in = self.times.check_in.on(first, &self.zone);
            arrived_at(reservation, stay).map_or(check_in, |at| at.min(check_in))
        } else {
            self.moves_at(reservation, stay, first)
        };
        let closes_at = if last == stay.check_out() {
            self.times.check_out.on(last, &self.zone)
        } else {
            self.moves_at(reservation, stay, last)
        };
        Door { room: room.id, number: room.number, nights, opens_at, closes_at }
    }
}

/// The timeline also has the check-ins that were undone.
fn arrived_at(reservation: &Reservation, stay: &Stay) -> Option<Timestamp> {
    reservation.time_for(stay.number, TimelineEvent::CheckedIn).filter(|_| stay.state == StayState::InHouse)
}
