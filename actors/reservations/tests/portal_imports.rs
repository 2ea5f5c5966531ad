//! Imports and portals' bookings that are one booking under two numbers.

use contracts::channels::{BookingOutcome, ChannelBooking, Decisions, Origin, Problem};
use contracts::reservations::{
    ApplyChannelBooking, ExternalReservation, ExternalStatus, IMPORTED_NAME, PreviewChannelBookings,
    PreviewRecording, RecordOutcome, RecordReservations, Source,
};
use domain::{Money, ReservationId};
use protocol::Principal;

use crate::common::portal::{applied, booking, deliver, doubles, request, room, send};
use crate::common::*;
use crate::external::{external, record};

const DAY: &str = "2026-12-24";

fn row(id: &str, name: &str, total: i64) -> ExternalReservation {
    let source = Source::Import { id: id.into(), name: None };
    let mut row = external(source, ExternalStatus::Confirmed, nights(DAY, 2), total, 0);
    row.stays[0].room_type = hotel().room_types[0].id;
    row.guest.name = name.into();
    row
}

fn message() -> ChannelBooking {
    let mut message = booking(1, [room(nights(DAY, 2), 20_000)]);
    message.guest.name = "Jo Roe".into();
    message
}

fn connect(bench: &ReservationBench, pairs: Vec<(ReservationId, bool)>) -> BookingOutcome {
    let decisions = Decisions { pairs, ..Decisions::default() };
    deliver(bench, ApplyChannelBooking { origin: Origin::Connection, decisions, ..request(message()) })
}

#[test]
fn both_orders_judge_a_pair_alike() {
    // The row, and whether it is new, certain or doubtful.
    let cases = [
        (row("4001", "Al Poe", 100), [0, 1, 0]),
        (row("R-1", "roe, jo", 20_000), [0, 1, 0]),
        (row("R-1", "Jo Roe", 19_000), [0, 0, 1]),
        (row("R-1", "Josephine Roe", 20_000), [0, 0, 1]),
        (row("R-1", IMPORTED_NAME, 20_000), [0, 0, 1]),
        // It may be the portal's number of another booking.
        (row("4002", "Jo Roe", 20_000), [0, 0, 1]),
        (row("R-1", "Jo Poe", 20_000), [1, 0, 0]),
    ];
    for (row, expected) in cases {
        let (file_first, portal_first) = (open(), open());
        record(&file_first, row.clone());
        let ask = PreviewChannelBookings { hotel: hotel().id, bookings: vec![message()] };
        let found = file_first.call(&Principal::service("channels"), ask).unwrap();
        assert_eq!([found.new, found.known, found.doubtful], expected, "{row:?}");

        connect(&portal_first, Vec::new());
        let record = RecordReservations { hotel: hotel().id, reservations: vec![row.clone()] };
        let outcome = portal_first
            .call(&staff(hotel().id), PreviewRecording { record, numbers: Vec::new() })
            .unwrap()
            .remove(0);
        let found = match outcome.unwrap() {
            RecordOutcome::Created => [1, 0, 0],
            RecordOutcome::Resembles { is_certain: false, .. } => [0, 0, 1],
            _ => [0, 1, 0],
        };
        assert_eq!(found, expected, "{row:?}");
    }
}

#[test]
fn a_row_may_be_a_portals_booking_without_a_name() {
    let bench = open();
    let mut nameless = message();
    nameless.guest.name = nameless.id.clone();
    let reservation = send(&bench, nameless).reservation.unwrap();
    let record = RecordReservations { hotel: hotel().id, reservations: vec![row("R-1", "Jo Roe", 20_000)] };
    let outcomes = bench.call(&staff(hotel().id), PreviewRecording { record, numbers: Vec::new() }).unwrap();
    assert_eq!(outcomes, [Ok(RecordOutcome::Resembles { reservation, is_certain: false })]);
}

#[test]
fn a_row_is_not_called_new_if_it_has_more_namesakes_than_are_compared() {
    let bench = open();
    let request = |reservations| RecordReservations { hotel: hotel().id, reservations };
    let cancelled = |nth: u32| ExternalReservation {
        status: ExternalStatus::Cancelled,
        ..row(&format!("C-{nth}"), "Al Roe", 100)
    };
    let preview = || {
        let record = request(vec![row("R-1", "Jo Roe", 100)]);
        bench.call(&staff(hotel().id), PreviewRecording { record, numbers: Vec::new() }).unwrap()
    };
    for first in (0..5_000).step_by(200) {
        bench.call(&staff(hotel().id), request((first..first + 200).map(cancelled).collect())).unwrap();
    }
    assert_eq!(preview(), [Ok(RecordOutcome::Created)]);
    bench.call(&staff(hotel().id), request(vec![cancelled(5_000)])).unwrap();
    assert_eq!(preview(), [Ok(RecordOutcome::Unsearched)]);
}

#[test]
fn a_doubtful_pair_takes_both_rooms_until_staff_decides() {
    for (is_same, rooms) in [(true, 1), (false, 2)] {
        let bench = open();
        let import = record(&bench, row("R-1", "J. Roe", 19_000)).reservation;
        let asked = connect(&bench, Vec::new());
        assert!(
            matches!(asked.problems[..], [Problem::Resembles { reservation, .. }] if reservation == import)
        );
        assert_eq!((asked.reservation, doubles(&bench, DAY)), (None, 2));

        let decided = connect(&bench, vec![(import, is_same)]);
        assert_eq!(decided.problems, []);
        assert_eq!((decided.reservation == Some(import), doubles(&bench, DAY)), (is_same, rooms));
        assert_eq!(record(&bench, row("R-1", "J. Roe", 19_000)).outcome, RecordOutcome::Unchanged);
    }
}

#[test]
fn a_name_is_recognised_in_its_usual_spellings() {
    for name in ["MUELLER, Ida", "Ida Muller"] {
        let bench = open();
        let import = record(&bench, row("R-1", name, 20_000)).reservation;
        let mut message = message();
        message.guest.name = "Ida Müller".into();
        let outcome = deliver(&bench, ApplyChannelBooking { origin: Origin::Connection, ..request(message) });
        assert_eq!((outcome.reservation, doubles(&bench, DAY)), (Some(import), 1), "{name}");
    }
}

#[test]
fn a_client_does_not_get_an_import_by_its_details() {
    let bench = open();
    let import = record(&bench, row("R-1", "Jo Roe", 20_000)).reservation;
    assert_ne!(send(&bench, message()).reservation.unwrap(), import);
}

#[test]
fn a_message_does_not_take_what_an_import_has_paid_to_the_hotel_for_the_portals_money() {
    let bench = open();
    let source = Source::Import { id: "4001".into(), name: Some("Booking.com".into()) };
    let mut row = ExternalReservation { source, paid: 5_000, ..row("4001", "Jo Roe", 20_000) };
    row.details.collected = 3_000;
    record(&bench, row);
    let euros = |amount| Money::new(amount, hotel().currency);
    // The second message repeats the payment to the hotel.
    for (revision, paid) in [(1, None), (2, Some(euros(2_000)))] {
        let found =
            applied(&bench, ChannelBooking { revision, collected: Some(euros(3_000)), paid, ..message() });
        assert_eq!(
            (found.folio.collected(), found.folio.paid_before(), found.balance()),
            (3_000, 2_000, 15_000)
        );
    }
}

#[test]
fn messages_that_do_not_say_who_collects_leave_an_imports_prepayment_and_virtual_card() {
    for (collected, card) in [(20_000, 0), (5_000, 0), (0, 20_000)] {
        let bench = open();
        let source = Source::Import { id: "4001".into(), name: Some("Booking.com".into()) };
        let mut row = ExternalReservation { source, paid: collected, ..row("4001", "Jo Roe", 20_000) };
        (row.details.collected, row.details.has_virtual_card) = (collected, card > 0);
        record(&bench, row);
        for revision in [1, 2] {
            let found = applied(&bench, ChannelBooking { revision, ..message() });
            assert_eq!((found.folio.collected(), found.due_from_virtual_card()), (collected, card));
        }
    }
}

#[test]
fn a_pair_is_found_behind_hundreds_of_imports_with_its_arrival() {
    let bench = open();
    for batch in 0..3 {
        let cancelled = |nth| ExternalReservation {
            status: ExternalStatus::Cancelled,
            ..row(&format!("C-{batch}-{nth}"), IMPORTED_NAME, 0)
        };
        let request =
            RecordReservations { hotel: hotel().id, reservations: (0..170).map(cancelled).collect() };
        bench.call(&staff(hotel().id), request).unwrap();
    }
    // Ids are in the order of time.
    bench.advance_secs(1);
    let import = record(&bench, row("R-1", "Jo Roe", 20_000)).reservation;
    assert_eq!((connect(&bench, Vec::new()).reservation, doubles(&bench, DAY)), (Some(import), 1));
}
