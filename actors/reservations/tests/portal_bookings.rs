//! A booking that a portal has sold is recorded, whatever its values.

use contracts::channels::{
    ChannelBooking, ChannelPayment, ChannelStay, ChannelTouristTax, Decisions, ExchangeRate, Problem,
};
use contracts::reservations::{
    ExternalStatus, FolioItem, Guest, RecordOutcome, Source, Status, cleaned_requests,
};
use domain::{Currency, Hotel, Money, TaxDue, TouristTax};

use crate::common::portal::*;
use crate::common::*;
use crate::external::{external, record};

const DAY: &str = "2026-12-24";

#[test]
fn odd_values_are_corrected_or_left_out() {
    let first = ChannelStay { nights: vec![10_000, 30_000], adults: 0, ..room(nights(DAY, 2), 40_000) };
    let rate_plan = Some(domain::RatePlanId(7));
    let later = ChannelStay {
        nights: vec![1, 2],
        children: vec![30, 4],
        rate_plan,
        ..room(nights("2026-12-29", 1), -5)
    };
    let odd = ChannelBooking {
        guest: Guest { name: " ".into(), email: Some("none".into()), phone: Some("N/A".into()) },
        country: Some("gb".into()),
        requests: Some("A cot\r\nplease".into()),
        ..booking(1, [first, later])
    };
    let found = applied(&open_with(Hotel { taxes: Vec::new(), ..hotel() }), odd);
    assert_eq!(found.booker.guest, Guest { name: "4001".into(), email: None, phone: None });
    assert_eq!(
        (found.booker.details.country.as_deref(), found.booker.requests.as_deref()),
        (Some("GB"), Some("A cot\nplease"))
    );
    assert_eq!(found.nights().map(|night| night.price).collect::<Vec<_>>(), [10_000, 30_000, 0]);
    assert_eq!((found.stays[0].adults, found.stays[1].adults, found.guests()), (1, 2, 4));
}

#[test]
fn card_numbers_are_masked() {
    for (text, masked) in [
        ("Room 2 4242 4242 4242 4242 12/29 CVC 123", "Room 2 **** **** **** **** 12/29 CVC ***"),
        ("Amex:3782-822463-10005.", "Amex:****-******-*****."),
        (
            "Call +49 151 1234 5678 on 2026-12-24, no. 4001234567",
            "Call +49 151 1234 5678 on 2026-12-24, no. 4001234567",
        ),
    ] {
        assert_eq!(cleaned_requests(text).unwrap(), masked);
    }
}

#[test]
fn a_waiting_booking_takes_its_known_rooms() {
    let (bench, yen) = (open(), "JPY".parse().unwrap());
    let known = ChannelStay { total: Money::new(30_000, yen), ..room(nights(DAY, 2), 0) };
    let message = booking(1, [ChannelStay { room_type: None, ..room(nights(DAY, 1), 9_000) }, known]);
    let problems =
        [Problem::UnmappedRoom { room: "DBL".into() }, Problem::Currency { from: yen, to: Currency::EUR }];
    let mut decisions = Decisions::default();
    let state = |decisions: &Decisions| {
        let outcome = decide(&bench, message.clone(), decisions.clone());
        (
            reservation(&bench, &outcome).booked_total(),
            doubles(&bench, DAY),
            audit(&bench).waiting_messages,
            outcome.problems,
        )
    };
    assert_eq!(state(&decisions), (0, 1, 1, problems.to_vec()));
    decisions.rates.extend(ExchangeRate::parse("0,0061", (yen, 0), (Currency::EUR, 2)));
    assert_eq!(state(&decisions), (18_300, 1, 1, problems[..1].to_vec()));
    decisions.rooms.push(("DBL".into(), hotel().room_types[0].id));
    assert_eq!(state(&decisions), (27_300, 2, 0, Vec::new()));
}

#[test]
fn a_cancellation_ends_the_task_of_a_booking_that_cannot_be_applied() {
    let bench = open();
    let message = booking(1, [ChannelStay { check_out: date(DAY), ..room(nights(DAY, 1), 9_000) }]);
    assert_eq!((send(&bench, message).problems, audit(&bench).waiting_messages), (vec![Problem::Stays], 1));
    assert_eq!((send(&bench, cancellation(2, None)).problems, audit(&bench).waiting_messages), (vec![], 0));
}

#[test]
fn a_long_stay_is_divided_and_shortened_as_one() {
    let bench = open();
    let until = |revision, day| {
        booking(revision, [ChannelStay { check_out: date(day), ..room(nights(DAY, 1), 900_000) }])
    };
    for (message, rooms) in [
        (until(1, "2027-03-24"), 1),
        (until(2, "2027-01-24"), 0),
        (until(3, "2027-03-24"), 1),
        (cancellation(4, None), 0),
    ] {
        applied(&bench, message);
        assert_eq!(doubles(&bench, "2027-03-23"), rooms);
    }
}

#[test]
fn the_folio_follows_who_collects_the_price_and_the_tourist_tax() {
    let tax = TouristTax {
        id: "bed".into(),
        name: "Bed tax".into(),
        amount: 200,
        exempt_below_age: None,
        nights_max: None,
        due: TaxDue::AtHotel,
        valid_from: None,
        valid_until: None,
    };
    let bench = open_with(Hotel { tourist_taxes: vec![tax], ..hotel() });
    let cases = [
        (ChannelPayment::AtChannel, ChannelTouristTax::AsConfigured, (400, 400)),
        (ChannelPayment::AtChannel, ChannelTouristTax::InTotal, (400, 0)),
        (ChannelPayment::AtChannel, ChannelTouristTax::RemittedByChannel, (0, 0)),
        (ChannelPayment::VirtualCard, ChannelTouristTax::AtHotel, (400, 20_400)),
    ];
    for (revision, (payment, tourist_tax, expected)) in (1..).zip(cases) {
        let found = applied(
            &bench,
            ChannelBooking { payment, tourist_tax, ..booking(revision, [room(nights(DAY, 2), 20_000)]) },
        );
        let tax = found.folio.sum(|item| matches!(item, FolioItem::Tax { .. }));
        assert_eq!((tax, found.totals().due), expected, "{tourist_tax:?}");
        assert_eq!(found.origin.portal.unwrap().payment, payment);
    }
}

#[test]
fn a_file_and_a_channel_have_the_same_booking() {
    let bench = open();
    let import = |id: &str| {
        let source = Source::Import { id: id.into(), name: Some("Booking.com".into()) };
        record(&bench, external(source, ExternalStatus::Confirmed, nights(DAY, 2), 20_000, 5_000))
    };
    let imported = import("4001").reservation;
    let found = applied(&bench, ChannelBooking { channel: "booking".into(), ..cancellation(0, Some(5_000)) });
    assert_eq!(
        (found.id, found.status(), found.totals().paid, found.folio.balance()),
        (imported, Status::Cancelled, 5_000, 0)
    );
    applied(&bench, ChannelBooking { id: "4002".into(), ..booking(1, [room(nights(DAY, 2), 20_000)]) });
    // One is cancelled here, and the other lacks the row's payment.
    assert_eq!(["4001", "4002"].map(|id| import(id).outcome), [RecordOutcome::Differs; 2]);
    let source = Source::Import { id: "4002".into(), name: Some("Booking.com".into()) };
    let unpaid = external(source, ExternalStatus::Confirmed, nights(DAY, 2), 20_000, 0);
    assert_eq!(record(&bench, unpaid).outcome, RecordOutcome::Unchanged);
}

#[test]
fn a_room_that_a_file_has_put_into_a_further_reservation_is_not_booked_again() {
    let (bench, dates, single) = (open(), nights("2026-11-23", 2), hotel().room_types[1].id);
    for (id, status) in [("4001", ExternalStatus::Confirmed), ("4001/part-2", ExternalStatus::CheckedIn)] {
        record(
            &bench,
            external(
                Source::Import { id: id.into(), name: Some("Booking.com".into()) },
                status,
                dates,
                20_000,
                0,
            ),
        );
    }
    let outcome =
        send(&bench, booking(1, vec![ChannelStay { room_type: Some(single), ..room(dates, 20_000) }; 2]));
    assert_eq!((outcome.is_too_late, taken(&bench, single, dates.check_in())), (false, 2));
}
