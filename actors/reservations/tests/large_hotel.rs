//! For an answer of the same size, a hotel with 25 times the bookings reads at most twice the rows.

use std::collections::BTreeSet;

use contracts::reservations::{
    ExternalReservation, ExternalStatus, GetBalances, GetNightAudit, Guest, LedgerAccount, ListGuests,
    PreviewRecording, Query, RecordOutcome, RecordReservations, Source,
};

use crate::common::*;
use crate::external::external;
use crate::guest_records::create;
use crate::guest_search::found;
use crate::rooms::clerk;

/// The bench's date.
const TODAY: &str = "2026-11-23";
const GIVEN: [&str; 4] = ["Maria", "Anna", "Sofia", "Michael"];
const FAMILY: [&str; 5] = ["Silva", "Martin", "Almeida", "Jones", "Santos"];

fn name(number: usize) -> String {
    format!("{} {}", GIVEN[number % GIVEN.len()], FAMILY[number % FAMILY.len()])
}

/// A paid stay. Every other guest is in house, and the others have a deposit for next month.
fn row(number: usize, name: &str) -> ExternalReservation {
    let (status, day) =
        [(ExternalStatus::CheckedIn, TODAY), (ExternalStatus::Confirmed, "2026-12-24")][number % 2];
    let source = Source::Import { id: number.to_string(), name: None };
    let guest = Guest { name: name.into(), email: Some(format!("{number}@example.org")), phone: None };
    ExternalReservation { guest, ..external(source, status, nights(day, 5), 7_000, 7_000) }
}

fn request(reservations: Vec<ExternalReservation>) -> RecordReservations {
    RecordReservations { hotel: hotel().id, reservations }
}

fn with_bookings(count: usize) -> ReservationBench {
    let mut hotel = hotel();
    hotel.room_types[1].rooms = 2_000;
    let bench = open_with(hotel);
    for rows in (0..count).map(|number| row(number, &name(number))).collect::<Vec<_>>().chunks(200) {
        bench.call(&clerk(), request(rows.to_vec())).unwrap();
    }
    bench
}

fn search(text: &str) -> ListGuests {
    ListGuests { hotel: hotel().id, text: text.into(), after: None, limit: 1, with_reservations: true }
}

#[test]
fn balances_searches_imports_and_the_night_audit_read_no_more() {
    let [inn, large] = [40, 1_000].map(with_bookings);
    let balances =
        |ledger| GetBalances { hotel: hotel().id, date: date("2027-01-01"), ledger, after: None, limit: 2 };
    let record = request(vec![row(5_000, "Maria Roe")]);
    let queries: [Query; 7] = [
        balances(None).into(),
        balances(Some(LedgerAccount::Deposits)).into(),
        balances(Some(LedgerAccount::Guests)).into(),
        search("silva").into(),
        search("maria silva").into(),
        PreviewRecording { record, numbers: Vec::new() }.into(),
        GetNightAudit { hotel: hotel().id }.into(),
    ];
    // The day is open, and then closed.
    for seconds in [0, 86_400] {
        for bench in [&inn, &large] {
            [seconds, 1, 1, 1, 1].into_iter().for_each(|seconds| bench.advance_secs(seconds));
        }
        for query in &queries {
            let [few, many] = [&inn, &large].map(|bench| bench.rows_read(&clerk(), query.clone()));
            assert!(many <= 2 * few, "{many} rows instead of {few}: {query:?}");
        }
    }
    assert_eq!(large.violations(), [] as [String; 0]);
}

#[test]
fn a_search_for_beginnings_finds_all_guests_who_have_them() {
    let bench = with_bookings(100);
    for text in ["m s", "s a", "mar s", "mart mi", "m s a", "anna silvb"] {
        let has = |name: &String, start| name.to_lowercase().split(' ').any(|word| word.starts_with(start));
        let expected = (0..100).map(name).filter(|name| text.split(' ').all(|start| has(name, start)));
        let [mut expected, mut names] = [expected.collect(), found(&bench, text)];
        expected.sort();
        names.sort();
        assert_eq!(names, expected, "{text}");
    }
}

#[test]
fn a_search_for_common_initials_reads_the_index_of_the_rarest_and_no_records() {
    let bench = open();
    let words = |initial: char, count| {
        (0..count).map(|nth| format!("{initial}{nth:02}")).collect::<Vec<_>>().join(" ")
    };
    for _ in 0..110 {
        for (one, other) in [('m', 's'), ('m', 's'), ('m', 's'), ('m', 'a'), ('s', 'a')] {
            create(&bench, &format!("{} {}", words(one, 10), words(other, 10)), "");
        }
    }
    // `a` has 2,200 rows, and the others 4,400 each. Comparing them takes some 2,200 of each.
    let rows = bench.rows_read(&clerk(), search("m s a"));
    assert!(rows < 9_000, "{rows}");
}

#[test]
fn a_ledger_of_many_parts_is_paged_whole() {
    let bench = with_bookings(300);
    let deposits = |day| {
        let (mut ids, mut after) = (Vec::new(), None);
        loop {
            let ledger = Some(LedgerAccount::Deposits);
            let page = bench
                .call(&clerk(), GetBalances { hotel: hotel().id, date: date(day), ledger, after, limit: 50 });
            let page = page.unwrap();
            ids.extend(page.ledger.iter().map(|(id, _)| *id));
            after = page.next;
            if after.is_none() {
                return ids;
            }
        }
    };
    let open = deposits(TODAY);
    assert_eq!((open.len(), open.iter().collect::<BTreeSet<_>>().len()), (300, 300));
    [86_400, 1, 1].into_iter().for_each(|seconds| bench.advance_secs(seconds));
    assert_eq!(deposits(TODAY), open);
}

#[test]
fn a_row_resembles_a_booking_whose_name_has_more_or_fewer_words() {
    let bench = open();
    let stay = |number, name: &str, from, length| {
        let mut row = row(number, name);
        row.stays[0].dates = nights(from, length);
        row
    };
    let known = vec![stay(1, "Ana Maria Silva", "2026-12-24", 2), stay(3, "Jo Roe", "2026-12-01", 50)];
    bench.call(&clerk(), request(known)).unwrap();
    for (name, from, expected) in [
        ("Silva, Ana Maria", "2026-12-25", true),
        ("Ana", "2026-12-24", true),
        ("Silva Maria", "2026-12-24", true),
        ("Ana Maria Silva Costa", "2026-12-24", true),
        ("Ana Costa", "2026-12-24", false),
        ("Ana Maria Silva", "2026-12-26", false),
        ("Roe Jo", "2027-01-19", true),
        ("Roe Jo", "2027-01-20", false),
    ] {
        let record = request(vec![stay(5, name, from, 2)]);
        let outcomes = bench.call(&clerk(), PreviewRecording { record, numbers: Vec::new() }).unwrap();
        assert_eq!(
            matches!(outcomes[..], [Ok(RecordOutcome::Resembles { .. })]),
            expected,
            "{name} on {from}"
        );
    }
}
