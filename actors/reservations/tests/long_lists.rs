//! No list stops at a number of rows without a cursor.

use contracts::reservations::{
    AuditTask, CheckIn, DayList, ExternalStatus, FindReservations, GetDayList, GetGuestProfile,
    GetNightAudit, NoShow, RecordReservations, Source,
};
use domain::{Date, HotelId, ReservationId, StayDates};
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
        let request = RecordReservations { hotel: hotel().id, reservations: some.to_vec(), expect: None };
        bench.call(&staff(hotel().id), request).unwrap().into_iter().map(|recorded| recorded.reservation)
    };
    (0..count).map(booking).collect::<Vec<_>>().chunks(200).flat_map(record).collect()
}

fn listed(bench: &ReservationBench, day: &str, list: DayList) -> Vec<ReservationId> {
    let page =
        bench.call(&staff(hotel().id), GetDayList { hotel: hotel().id, date: date(day), list }).unwrap();
    page.items.into_iter().map(|(_, found)| found.id).collect()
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
    let tasks =
        |kind| audit.tasks.iter().filter(|(task, _)| *task == kind).map(|(_, id)| *id).collect::<Vec<_>>();
    let counts = [
        listed(&bench, "2026-11-01", DayList::Arrivals).len(),
        listed(&bench, "2026-11-02", DayList::InHouse).len(),
        listed(&bench, "2026-11-03", DayList::Departures).len(),
        listed(&bench, TODAY, DayList::OpenBalance).len(),
        tasks(AuditTask::OpenBalance).len(),
    ];
    assert_eq!(counts, [past.len(); 5]);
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
    const BY_HOTEL: Tree<(HotelId, Date, ReservationId), ()> = Tree::new(38, "reservations by hotel");
    let bench = large_hotel();
    let old = import(&bench, 1, ExternalStatus::CheckedOut, nights("2026-05-01", 2))[0];
    // Rows of the index stand for later bookings of other guests, which would take minutes to make.
    let own = BY_HOTEL.key(&(hotel().id, date("2026-05-01"), old));
    let (_, value) = bench.rows().into_iter().find(|(key, _)| *key == own).unwrap();
    let mut batch = Batch::default();
    for other in 0..50_000 {
        batch.put(BY_HOTEL.key(&(hotel().id, date(TODAY), ReservationId(other))), value.clone());
    }
    bench.memory().commit(batch).unwrap();
    let request = FindReservations { hotel: hotel().id, text: guest().email, limit: 10, after: None };
    let first = bench.call(&staff(hotel().id), request.clone()).unwrap();
    assert!(first.items.is_empty() && first.scanned_to.is_some());
    let next =
        bench.call(&staff(hotel().id), FindReservations { after: first.scanned_to, ..request }).unwrap();
    assert_eq!(
        (next.items.iter().map(|(_, found)| found.id).collect::<Vec<_>>(), next.scanned_to),
        (vec![old], None)
    );
}

#[test]
fn a_profile_says_that_it_lacks_earlier_stays() {
    let bench = large_hotel();
    let reservation = import(&bench, 100, ExternalStatus::CheckedOut, nights("2026-11-01", 1))[0];
    let has_more = || bench.call(&staff(hotel().id), GetGuestProfile { reservation }).unwrap().has_more;
    assert!(!has_more());
    import(&bench, 1, ExternalStatus::CheckedOut, nights("2026-10-01", 1));
    assert!(has_more());
}
