//! Reservations, stays, guests and blocks in the JSON of events.

use api_types::{Balance, Money, date};
use contracts::events::{BlockChange, Door, ReservationChange, StayOutline, StayProgress};
use domain::StayId;
use edge::{Date, Instant};
use poem_openapi::Object;

use super::{Head, text};

/// A reservation, without its guests.
#[derive(Object)]
#[oai(skip_serializing_if_is_none)]
pub(super) struct EventReservation {
    #[oai(flatten)]
    head: Head,
    /// The version, as in its `ETag`.
    version: u32,
    /// The status.
    status: String,
    /// The hotel.
    hotel_id: String,
    /// The room type; for different rooms, of the first.
    room_type_id: String,
    /// The type of each room; absent if all are of `room_type_id`.
    room_type_ids: Option<Vec<String>>,
    /// The rate plan.
    rate_plan_id: String,
    /// The open payment, or the one that succeeded.
    payment_id: Option<String>,
    /// The date of its first night.
    check_in: Date,
    /// The day after its last night.
    check_out: Date,
    /// The number of rooms.
    rooms: u32,
    /// The number of guests.
    guests: u32,
    /// The total price.
    total: Money,
    /// Payments less refunds.
    paid: Money,
    /// The balance of its folio.
    balance: Balance,
    /// The amount that the guest was mailed a payment link for, while it is unpaid.
    payment_requested: Option<Money>,
    /// The booker's own reference.
    reference: Option<String>,
    /// When its hold ends; only while held.
    hold_expires_at: Option<Instant>,
    /// One for each room.
    stays: Vec<EventStayOutline>,
    /// When it was created.
    created_at: Instant,
    /// When it was last changed.
    updated_at: Instant,
}

/// One room of a reservation.
#[derive(Object)]
struct EventStayOutline {
    /// The id of the stay.
    id: String,
    /// Its own status.
    status: String,
    /// The date of its first night.
    check_in: Date,
    /// The day after its last night; after an early departure, the day of that.
    check_out: Date,
}

/// One room of a reservation, with its doors, and without its guests and amounts.
#[derive(Clone, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub(crate) struct EventStay {
    #[oai(flatten)]
    pub head: Head,
    /// The version of its reservation. The event on the day of a planned move repeats it.
    version: u32,
    /// Its own status.
    status: String,
    /// The hotel.
    hotel_id: String,
    /// The reservation.
    reservation_id: String,
    /// The room type.
    room_type_id: String,
    /// The date of its first night.
    check_in: Date,
    /// The day after its last night; after an early departure, the day of that.
    check_out: Date,
    /// The room that its guests are in on the hotel's business date, will arrive in, or have just left.
    room_id: Option<String>,
    /// The number of that room.
    room_number: Option<String>,
    /// Its rooms in the order of time. Empty once it has ended, and before the check-in unless staff has chosen its room.
    doors: Vec<EventDoor>,
}

/// Consecutive nights of a stay in one room.
#[derive(Clone, Object)]
struct EventDoor {
    /// The room.
    room_id: String,
    /// The number on the door.
    room_number: String,
    /// The first night.
    from: Date,
    /// The last night, included.
    to: Date,
    /// From when the door should open for the stay.
    opens_at: Instant,
    /// From when it should no longer open.
    closes_at: Instant,
}

/// The record of a guest, without its details.
#[derive(Object)]
#[oai(skip_serializing_if_is_none)]
pub(super) struct EventGuest {
    #[oai(flatten)]
    pub head: Head,
    /// The version, as in its `ETag`.
    pub version: u32,
    /// The hotel.
    pub hotel_id: String,
    /// Of a guest who was a duplicate: the guest who stays.
    pub merged_into_id: Option<String>,
}

/// A block, without its name, its code and its rooms.
#[derive(Object)]
pub(super) struct EventBlock {
    #[oai(flatten)]
    head: Head,
    /// The version, as in its `ETag`.
    version: u32,
    /// The status.
    status: String,
    /// The hotel.
    hotel_id: String,
    /// The first check-in date.
    check_in: Date,
    /// The last check-out date.
    check_out: Date,
    /// The last day on which it keeps its rooms.
    cut_off: Date,
    /// When it was last changed.
    updated_at: Instant,
}

impl From<&ReservationChange> for EventReservation {
    fn from(reservation: &ReservationChange) -> Self {
        let currency = reservation.total.currency;
        let stay = |stay: &StayOutline| EventStayOutline {
            id: StayId::new(reservation.id, stay.number).to_string(),
            status: stay.status.into_str().to_owned(),
            check_in: date(stay.check_in),
            check_out: date(stay.check_out),
        };
        Self {
            head: Head::new("reservation", reservation.id, reservation.is_test),
            version: reservation.version,
            status: reservation.status.as_str().to_owned(),
            hotel_id: reservation.hotel.to_string(),
            room_type_id: reservation.room_type.to_string(),
            room_type_ids: (!reservation.room_types.is_empty())
                .then(|| reservation.room_types.iter().map(ToString::to_string).collect()),
            rate_plan_id: reservation.rate_plan.to_string(),
            payment_id: text(reservation.payment),
            check_in: date(reservation.stay.check_in()),
            check_out: date(reservation.stay.check_out()),
            rooms: reservation.rooms,
            guests: reservation.guests,
            total: reservation.total.into(),
            paid: Money::new(reservation.paid, currency),
            balance: Balance::new(reservation.balance, currency),
            payment_requested: reservation.payment_requested.map(|amount| Money::new(amount, currency)),
            reference: reservation.reference.clone(),
            hold_expires_at: reservation.hold_expires_at.map(Into::into),
            stays: reservation.stays.iter().map(stay).collect(),
            created_at: reservation.created_at.into(),
            updated_at: reservation.updated_at.into(),
        }
    }
}

impl From<&StayProgress> for EventStay {
    fn from(progress: &StayProgress) -> Self {
        let StayOutline { number, status, check_in, check_out } = progress.stay;
        let door = |door: &Door| EventDoor {
            room_id: door.room.to_string(),
            room_number: door.number.clone(),
            from: date(door.nights.from),
            to: date(door.nights.to),
            opens_at: door.opens_at.into(),
            closes_at: door.closes_at.into(),
        };
        Self {
            head: Head::new("stay", StayId::new(progress.reservation, number), progress.is_test),
            version: progress.version,
            status: status.into_str().to_owned(),
            hotel_id: progress.hotel.to_string(),
            reservation_id: progress.reservation.to_string(),
            room_type_id: progress.room_type.to_string(),
            check_in: date(check_in),
            check_out: date(check_out),
            room_id: progress.room.as_ref().map(|(id, _)| id.to_string()),
            room_number: progress.room.as_ref().map(|(_, number)| number.clone()),
            doors: progress.doors.iter().map(door).collect(),
        }
    }
}

impl EventBlock {
    pub fn new(block: &BlockChange, test: bool) -> Self {
        Self {
            head: Head::new("block", block.id, test),
            version: block.version,
            status: block.status.as_str().to_owned(),
            hotel_id: block.hotel.to_string(),
            check_in: date(block.dates.check_in()),
            check_out: date(block.dates.check_out()),
            cut_off: date(block.cut_off),
            updated_at: block.updated_at.into(),
        }
    }
}
