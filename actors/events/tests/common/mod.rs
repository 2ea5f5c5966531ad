//! Callers and changes for the tests.

use contracts::events::{
    AvailabilityChange, Change, EventObject, EventType, Filter, ListEvents, PaymentChange, Publish,
    ReservationChange,
};
use contracts::payments::PaymentStatus;
use contracts::reservations::Status;
use contracts::scope;
use domain::{
    Currency, Date, EventId, HotelId, Money, PaymentId, RatePlanId, ReservationId, RoomTypeId, StayDates,
    UserId,
};
use events::Events;
use group::testing::Bench;
use protocol::{Principal, Timestamp};

pub const PARTNER: &str = "cli_partner";

/// An OAuth client in its own name.
pub fn client(id: &str, scopes: &[&str], resources: &[&str]) -> Principal {
    let list = |items: &[&str]| items.iter().map(|item| (*item).to_owned()).collect();
    Principal {
        subject: id.to_owned(),
        client_id: id.to_owned(),
        scopes: list(scopes),
        resources: list(resources),
        ..Principal::default()
    }
}

pub fn partner() -> Principal {
    client(PARTNER, &[scope::RESERVATIONS_READ], &[])
}

pub fn hotel(number: u128) -> HotelId {
    HotelId(number)
}

/// A reservation of [`PARTNER`].
pub fn reservation(kind: EventType, id: u128) -> Change {
    owned(kind, id, PARTNER, hotel(1))
}

pub fn owned(kind: EventType, id: u128, owner: &str, hotel: HotelId) -> Change {
    let reservation = ReservationChange {
        id: ReservationId(id),
        version: 1,
        status: Status::Held,
        hotel,
        room_type: RoomTypeId(2),
        rate_plan: RatePlanId(3),
        stay: StayDates::new(Date(20_800), Date(20_802)).unwrap(),
        rooms: 1,
        guests: 2,
        total: Money::new(20_000, Currency::EUR),
        paid: 0,
        payment: None,
        owner: owner.to_owned(),
        reference: Some("A-1".to_owned()),
        hold_expires_at: Some(Timestamp(1)),
        created_at: Timestamp(0),
        updated_at: Timestamp(0),
        balance: 20_000,
        payment_requested: None,
        room_types: Vec::new(),
        stays: Vec::new(),
        is_test: false,
    };
    Change { kind, object: EventObject::Reservation(Box::new(reservation)) }
}

pub fn payment(owners: &[&str], hotel: HotelId) -> Change {
    let payment = PaymentChange {
        id: PaymentId(50),
        version: 1,
        status: PaymentStatus::Succeeded,
        reservation: ReservationId(10),
        hotel: Some(hotel),
        amount: Some(Money::new(20_000, Currency::EUR)),
        refunded: 0,
        failure: None,
        owners: owners.iter().map(|owner| (*owner).to_owned()).collect(),
        created_at: Timestamp(0),
        hotel_method: None,
        invoice: None,
        bank_reference: None,
    };
    Change { kind: EventType::PaymentSucceeded, object: EventObject::Payment(Box::new(payment)) }
}

pub fn availability(hotel: HotelId) -> Change {
    let change =
        AvailabilityChange { hotel, room_type: RoomTypeId(2), from: Date(20_800), rooms_left: vec![4, 3] };
    Change { kind: EventType::AvailabilityUpdated, object: EventObject::Availability(change) }
}

pub fn user(id: u128) -> Change {
    Change { kind: EventType::UserUpdated, object: EventObject::User(UserId(id)) }
}

/// Publishes changes, as reservations does.
pub fn publish(bench: &Bench<Events>, changes: Vec<Change>) {
    let at = bench.now();
    bench.call(&Principal::service("reservations"), Publish { changes, at, is_test: false }).unwrap();
}

/// The events that a caller sees after a position.
pub fn seen(bench: &Bench<Events>, caller: &Principal, after: Option<EventId>) -> Vec<EventType> {
    let list = ListEvents { after, limit: 100, filter: Filter::default() };
    bench.call(caller, list).unwrap().events.into_iter().map(|event| event.change.kind).collect()
}
