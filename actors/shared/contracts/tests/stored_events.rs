//! The commands of `events` keep the bytes that logs and outboxes hold, and those of the events that the feed holds.

use contracts::events::{
    Attempt, AttemptError, AvailabilityChange, Change, Command, CreateEndpoint, DeleteEndpoint, Delivered,
    DeliveredEvent, EndAccess, EndpointChange, EventObject, EventType, Filter, PaymentChange, Progress,
    Publish, RatesChange, RatesNight, Redeliver, RefundChange, ReservationChange, RotateSecret, SendTest,
    UpdateEndpoint,
};
use contracts::payments::{PaymentStatus, RefundStatus};
use contracts::reservations::Status;
use domain::{
    Currency, Date, EndpointId, EventId, HotelId, Money, PaymentId, RatePlanId, RefundId, ReservationId,
    RoomTypeId, StayDates, UserId,
};
use protocol::{Timestamp, codec};

const ENDPOINT: EndpointId = EndpointId(1);

/// One change of each kind, with something in every field.
fn changes() -> Vec<Change> {
    let money = |amount| Money::new(amount, Currency::EUR);
    let (hotel, room_type, payment, reservation) =
        (HotelId(2), RoomTypeId(3), PaymentId(5), ReservationId(6));
    let objects = [
        EventObject::Reservation(Box::new(ReservationChange {
            id: reservation,
            version: 7,
            status: Status::Confirmed,
            hotel,
            room_type,
            rate_plan: RatePlanId(4),
            stay: StayDates::new(Date(20_000), Date(20_002)).unwrap(),
            rooms: 1,
            guests: 2,
            total: money(300),
            paid: 300,
            payment: Some(payment),
            owner: "cli_1".into(),
            reference: Some("A-1".into()),
            hold_expires_at: Some(Timestamp(8)),
            created_at: Timestamp(9),
            updated_at: Timestamp(10),
            balance: 0,
            payment_requested: None,
            room_types: Vec::new(),
            stays: Vec::new(),
            is_test: true,
        })),
        EventObject::Payment(Box::new(PaymentChange {
            id: payment,
            version: 7,
            status: PaymentStatus::Failed,
            reservation,
            hotel: Some(hotel),
            amount: Some(money(300)),
            refunded: 1,
            failure: Some("card_declined".into()),
            owners: vec!["gst_1".into(), "cli_1".into()],
            created_at: Timestamp(9),
            hotel_method: None,
            invoice: None,
            bank_reference: None,
        })),
        EventObject::Refund(Box::new(RefundChange {
            id: RefundId(11),
            status: RefundStatus::Succeeded,
            amount: money(100),
            payment,
            reservation,
            hotel: Some(hotel),
            owners: vec!["cli_1".into()],
            created_at: Timestamp(9),
        })),
        EventObject::Availability(AvailabilityChange {
            hotel,
            room_type,
            from: Date(20_000),
            rooms_left: vec![3, 4],
        }),
        EventObject::Rates(Box::new(RatesChange {
            hotel,
            room_type,
            currency: Currency::EUR,
            from: Date(20_000),
            prices: vec![(RatePlanId(4), vec![100])],
            nights: vec![RatesNight {
                min_stay: 2,
                closed_to_arrival: true,
                closed_to_departure: false,
                restrictions: Vec::new(),
            }],
        })),
        EventObject::Hotel { hotel, version: 7, reference: "inn".into(), active: true },
        EventObject::User(UserId(12)),
        EventObject::Endpoint(ENDPOINT),
    ];
    let kinds = EventType::ALL.iter().rev().skip_while(|kind| **kind != EventType::EndpointTest);
    objects.into_iter().zip(kinds).map(|(object, kind)| Change { kind: *kind, object }).collect()
}

fn commands() -> Vec<Command> {
    let filter = Filter { types: vec![EventType::ReservationCreated], hotel: Some(HotelId(2)) };
    let attempt = Attempt {
        at: Timestamp(13),
        duration_ms: 14,
        status: Some(500),
        error: Some(AttemptError::Connection),
    };
    let delivered = DeliveredEvent {
        event: EventId(15),
        kind: EventType::EndpointTest,
        object: 16,
        attempt: Some(attempt),
    };
    let change = EndpointChange {
        url: Some("https://a.example".into()),
        email: Some("a@b.example".into()),
        description: Some(Some("A".into())),
        types: Some(vec![EventType::UserDeleted]),
        hotel: Some(None),
        enabled: Some(false),
    };
    vec![
        Publish { changes: changes(), at: Timestamp(17), is_test: true }.into(),
        CreateEndpoint {
            url: "https://a.example".into(),
            email: "a@b.example".into(),
            description: Some("A".into()),
            filter,
            key_generation: 0,
        }
        .into(),
        UpdateEndpoint { endpoint: ENDPOINT, expect: Some(18), change }.into(),
        DeleteEndpoint { endpoint: ENDPOINT, expect: Some(18) }.into(),
        RotateSecret { endpoint: ENDPOINT, key_generation: 0, expect: None }.into(),
        SendTest { endpoint: ENDPOINT }.into(),
        Redeliver { endpoint: ENDPOINT, event: EventId(15) }.into(),
        Delivered {
            endpoint: ENDPOINT,
            until: EventId(15),
            progress: Progress::Full,
            events: vec![delivered],
        }
        .into(),
        EndAccess { client_id: "cli_1".into(), left: None }.into(),
    ]
}

/// `REWRITE_GOLDENS` renews the file, which breaks every existing store.
#[test]
fn stored_commands_are_still_read() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/golden/events.hex");
    if std::env::var_os("REWRITE_GOLDENS").is_some() {
        let line = |command: &Command| data_encoding::HEXLOWER.encode(&codec::encode(command)) + "\n";
        std::fs::create_dir_all(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/golden")).unwrap();
        std::fs::write(path, commands().iter().map(line).collect::<String>()).unwrap();
    }
    let golden = std::fs::read_to_string(path).unwrap();
    let stored: Vec<Command> = golden
        .lines()
        .map(|line| codec::decode(&data_encoding::HEXLOWER.decode(line.as_bytes()).unwrap()).unwrap())
        .collect();
    assert_eq!(stored, commands());
}

#[test]
fn names_of_event_types_are_parsed_and_unique() {
    for kind in EventType::ALL {
        assert_eq!(kind.as_str().parse(), Ok(*kind));
    }
    assert!("reservation".parse::<EventType>().is_err());
}
