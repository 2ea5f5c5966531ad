//! No list stops at a number of rows without a cursor.

use contracts::reservations::{
    AuditTask, CheckIn, DayList, ExternalStatus, GetDayList, GetNightAudit, ListGuestReservations,
    ListGuests, MERGED_MAX, MergeGuests, NoShow, RecordReservations, Refusal, Source,
};
use domain::{GuestId, HotelId, ReservationId, StayDates};
use group::Tree;
use store::{Batch, State as _};

use crate::common::*;
use crate::external::external;

/// The bench's date.
const TODAY: &str = "2026-11-23";

fn large_hotel() -> ReservationBench {
    let mut hotel = hotel();
    hotel.room_types[1].rooms = 2_000;
    open_with(hotel)
}

/// Imports equal bookings, of which nothing is paid.
fn import(
    bench: &ReservationBench,
    count: usize,
    status: ExternalStatus,
    stay: StayDates,
) -> Vec<ReservationId> {
    let booking = |number| {
        let source = Source::Import { id: format!("{}-{number}", stay.check_in()), name: None };
        external(source, status, stay, 7_000, 0)
    };
    let record = |some: &[_]| {
        let request = RecordReservations { hotel: hotel().id, reservations: some.to_vec() };
        bench.call(&staff(hotel().id), request).unwrap().into_iter().map(|recorded| recorded.reservation)
    };
    (0..count).map(booking).collect::<Vec<_>>().chunks(200).flat_map(record).collect()
}

fn listed(bench: &ReservationBench, day: &str, list: DayList) -> Vec<ReservationId> {
    let page =
        bench.call(&staff(hotel().id), GetDayList { hotel: hotel().id, date: date(day), list }).unwrap();
    page.into_iter().map(|stay| stay.occupant.reservation).collect()
}

#[test]
fn the_lists_of_a_day_and_the_night_audit_are_complete_in_a_busy_hotel() {
    let (bench, clerk) = (large_hotel(), staff(hotel().id));
    let past = import(&bench, 1_001, ExternalStatus::CheckedOut, nights("2026-11-01", 2));
    let recent = import(&bench, 3, ExternalStatus::Confirmed, nights(TODAY, 1));
    bench.call(&clerk, CheckIn::all(recent[0])).unwrap();
    bench.advance_secs(2 * 86_400);
    bench.call(&clerk, NoShow::all(recent[1])).unwrap();
    let audit = bench.call(&clerk, GetNightAudit { hotel: hotel().id }).unwrap();
    let tasks = |kind| {
        audit.tasks.iter().filter(|(task, ..)| *task == kind).map(|(_, id, _)| *id).collect::<Vec<_>>()
    };
    let counts = [
        listed(&bench, "2026-11-01", DayList::Arrivals).len(),
        listed(&bench, "2026-11-02", DayList::InHouse).len(),
        listed(&bench, "2026-11-03", DayList::Departures).len(),
        tasks(AuditTask::OpenBalance).len(),
    ];
    assert_eq!(counts, [past.len(); 4]);
    assert_eq!(
        (listed(&bench, "2026-11-25", DayList::Overdue), tasks(AuditTask::OverdueArrival)),
        (vec![recent[2]], vec![recent[2]])
    );
    assert_eq!(
        (listed(&bench, "2026-11-25", DayList::OverdueDepartures), tasks(AuditTask::OverdueDeparture)),
        (vec![recent[0]], vec![recent[0]])
    );
    let no_shows =
        ["2026-11-24", "2026-11-25", "2026-11-26"].map(|day| listed(&bench, day, DayList::NoShows));
    assert_eq!(no_shows, [vec![], vec![recent[1]], vec![]]);
}

#[test]
fn a_search_that_stops_early_says_so_and_can_be_continued() {
    const GUEST_TERMS: Tree<(HotelId, u8, String, GuestId), ()> = Tree::new(126, "guests by term");
    let (bench, clerk) = (large_hotel(), staff(hotel().id));
    let old = import(&bench, 1, ExternalStatus::CheckedOut, nights("2026-05-01", 2))[0];
    let guest = read(&bench, &clerk, old).unwrap().booker.guest_id.unwrap();
    // Rows without a record stand for guests who lack another word of the search.
    let key = |guest| GUEST_TERMS.key(&(hotel().id, 1, "zolc".to_owned(), guest));
    let (_, value) = bench.rows().into_iter().find(|(other, _)| *other == key(guest)).unwrap();
    let mut batch = Batch::default();
    for other in 1..300 {
        batch.put(key(GuestId(other)), value.clone());
    }
    bench.memory().commit(batch).unwrap();
    let request = ListGuests {
        hotel: hotel().id,
        text: "zolc".into(),
        after: None,
        limit: 10,
        with_reservations: false,
    };
    let first = bench.call(&clerk, request.clone()).unwrap();
    assert!(first.items.is_empty() && first.next.is_some());
    let next = bench.call(&clerk, ListGuests { after: first.next, ..request }).unwrap();
    assert_eq!((next.items.iter().map(|found| found.id).collect::<Vec<_>>(), next.next), (vec![guest], None));
}

#[test]
fn the_stays_of_a_regular_guest_are_paged_and_too_many_to_be_moved() {
    let (bench, hotel) = (large_hotel(), hotel().id);
    let reservation = import(&bench, MERGED_MAX + 1, ExternalStatus::CheckedOut, nights("2026-11-01", 1))[0];
    let guest = read(&bench, &staff(hotel), reservation).unwrap().booker.guest_id.unwrap();
    let mut after = None;
    for expected in [100, 100, 1] {
        let page =
            bench.call(&staff(hotel), ListGuestReservations { hotel, guest, after, limit: 100 }).unwrap();
        assert_eq!((page.items.len(), page.scanned_to.is_some()), (expected, expected == 100));
        after = page.scanned_to;
    }
    let other = crate::guest_records::create(&bench, "Lukas Zolc", "").id;
    let merge =
        |guest, duplicate| bench.call(&staff(hotel), MergeGuests { hotel, guest, duplicate, expect: None });
    assert_eq!(merge(other, guest), Err(Refusal::TooManyToMerge { max: 200 }));
    assert_eq!(merge(guest, other).unwrap().id, guest);
}
