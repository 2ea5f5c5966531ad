//! Reservations of portals and imports, and the reports that count them.

use contracts::channels::{BookingOutcome, ChannelBooking, ChannelPayment, ChannelStay};
use contracts::payments::HotelMethod;
use contracts::reservations::{
    AddStays, AuditTask, CheckIn, ExternalReservation, ExternalStatus, ExternalStay, GetNightAudit,
    GetReport, Nights, PaymentKind, PaymentSucceeded, Performance, RecordReservations, Recorded, Source,
    Status,
};
use domain::{Money, PaymentId, StayDates};
use proptest::prelude::*;
use reservations::{Effect, Occasion, Recipient};

use crate::common::portal::{booking, room, send};
use crate::common::*;

pub fn external(
    source: Source,
    status: ExternalStatus,
    dates: StayDates,
    total: i64,
    paid: i64,
) -> ExternalReservation {
    let stay = ExternalStay {
        room_type: hotel().room_types[1].id,
        rate_plan: None,
        dates,
        adults: 1,
        children: Vec::new(),
        total,
        room: None,
        nightly: Vec::new(),
        guest_name: None,
    };
    ExternalReservation {
        source,
        status,
        guest: guest(),
        country: Some("PL".into()),
        stays: vec![stay],
        paid,
        details: Default::default(),
    }
}

fn portal(id: &str, revision: u64) -> Source {
    Source::Channel { name: "portal".into(), id: id.into(), revision, commission: 1_500 }
}

pub fn record(bench: &ReservationBench, one: ExternalReservation) -> Recorded {
    let recorded = bench
        .call(&staff(hotel().id), RecordReservations { hotel: hotel().id, reservations: vec![one] })
        .unwrap()
        .remove(0);
    assert_eq!(bench.violations(), [] as [String; 0]);
    recorded
}

/// Sends a portal's reservation through the inbox.
pub fn revise(bench: &ReservationBench, one: ExternalReservation) -> BookingOutcome {
    let Source::Channel { name: channel, id, revision, .. } = one.source else { panic!("not a portal's") };
    let stay =
        |stay: &ExternalStay| ChannelStay { room_type: Some(stay.room_type), ..room(stay.dates, stay.total) };
    let payment = if one.paid > 0 { ChannelPayment::AtChannel } else { ChannelPayment::AtHotel };
    let is_cancelled = one.status == ExternalStatus::Cancelled;
    send(
        bench,
        ChannelBooking {
            channel,
            id,
            payment,
            status: crate::common::portal::cancelled_if(is_cancelled),
            ..booking(revision, one.stays.iter().map(stay))
        },
    )
}

#[test]
fn only_a_higher_revision_changes_a_portal_s_reservation() {
    use ExternalStatus::{Cancelled, Confirmed};
    let bench = open();
    for (revision, status, length, expected) in [
        (2, Cancelled, 1, (false, Status::Cancelled, 0)),
        (1, Confirmed, 1, (true, Status::Cancelled, 0)),
        (3, Confirmed, 2, (false, Status::Confirmed, 20_002)),
        (3, Confirmed, 3, (true, Status::Confirmed, 20_002)),
        (4, Confirmed, 3, (false, Status::Confirmed, 30_003)),
        (5, Cancelled, 3, (false, Status::Cancelled, 0)),
    ] {
        let total = 10_001 * i64::from(length);
        let paid = if status == Confirmed { total } else { 0 };
        let recorded = revise(
            &bench,
            external(portal("A", revision), status, nights("2026-12-24", length), total, paid),
        );
        let found = read(&bench, &staff(hotel().id), recorded.reservation.unwrap()).unwrap();
        assert_eq!(
            ((recorded.is_old, found.status(), found.totals().charges), found.folio.balance()),
            (expected, 0),
            "{revision}"
        );
    }
    assert_eq!((bench.effects(), refunds_ordered(&bench)), (Vec::new(), Vec::new()));
}

#[test]
fn a_revision_leaves_the_room_that_the_desk_has_added() {
    use ExternalStatus::{Cancelled, Confirmed};
    let (bench, clerk, stay) = (open(), staff(hotel().id), nights("2026-12-24", 2));
    let reservation = record(&bench, external(portal("A", 1), Confirmed, stay, 9_000, 0)).reservation;
    let add = AddStays { reservation, quote: quote(&bench, stay, 1), guest_names: Vec::new(), expect: None };
    let added = bench.call(&clerk, add).unwrap();
    for (revision, status, rooms, numbers) in [
        (2, Confirmed, 1, vec![1, 2]),
        (3, Confirmed, 2, vec![1, 2, 3]),
        (4, Confirmed, 2, vec![1, 2, 3]),
        (5, Cancelled, 0, vec![2]),
        (6, Cancelled, 0, vec![2]),
        (7, Confirmed, 1, vec![2, 4]),
    ] {
        let mut delivered = external(portal("A", revision), status, nights("2026-12-24", 3), 12_000, 0);
        delivered.stays = vec![delivered.stays[0].clone(); usize::max(rooms, 1)];
        revise(&bench, delivered);
        let found = read(&bench, &clerk, reservation).unwrap();
        assert_eq!(found.stays.iter().map(|own| own.number).collect::<Vec<_>>(), numbers, "{revision}");
        assert_eq!((found.status(), found.stay(2)), (Status::Confirmed, added.stay(2)), "{revision}");
        assert_eq!(found.totals().charges, added.totals().charges - 9_000 + 12_000 * rooms as i64);
    }
}

#[test]
fn an_overbooking_is_recorded_and_reported() {
    let (bench, clerk) = (open(), staff(hotel().id));
    let deliver =
        |id, stay| record(&bench, external(portal(id, 1), ExternalStatus::Confirmed, stay, 9_000, 0));
    let (first, second) = (deliver("A", nights("2026-12-24", 2)), deliver("B", nights("2026-12-25", 2)));
    assert_eq!((first.overbooked, second.overbooked), (vec![], vec![date("2026-12-25")]));
    assert_eq!(mail_keys(&bench, Recipient::Hotel), [second.reservation.0 ^ 1], "not the guest's key");
    let occasion = Occasion::Overbooked { version: 1 };
    assert_eq!(
        bench.effects(),
        [Effect::Mail { reservation: second.reservation, occasion, to: Recipient::Hotel }]
    );
    let overbookings = || bench.call(&clerk, GetNightAudit { hotel: hotel().id }).unwrap().overbookings.len();
    assert_eq!(overbookings(), 1);
    cancel(&bench, &clerk, first.reservation).unwrap();
    assert_eq!((overbookings(), bench.violations()), (0, Vec::new()));
}

#[test]
fn the_night_audit_lists_a_guest_in_the_house_whom_the_portal_has_cancelled() {
    let (bench, clerk) = (open(), staff(hotel().id));
    let deliver = |revision, status| {
        revise(&bench, external(portal("A", revision), status, nights("2026-11-24", 2), 9_000, 0))
    };
    let reservation = deliver(1, ExternalStatus::Confirmed).reservation.unwrap();
    bench.set_now(at("2026-11-24T15:00:00Z"));
    bench.call(&clerk, CheckIn::all(reservation)).unwrap();
    let tasks = || bench.call(&clerk, GetNightAudit { hotel: hotel().id }).unwrap().tasks;
    deliver(2, ExternalStatus::Cancelled);
    assert_eq!(tasks(), [(AuditTask::CancelledAtPortal, reservation, None)]);
    deliver(3, ExternalStatus::Confirmed);
    assert_eq!(tasks(), []);
}

#[test]
fn a_full_timeline_still_records_that_the_portal_has_cancelled_or_reinstated_a_stay() {
    let (bench, clerk) = (open(), staff(hotel().id));
    let deliver = |revision, status| {
        revise(&bench, external(portal("A", revision), status, nights("2026-11-24", 2), 9_000, 0))
    };
    let reservation = deliver(1, ExternalStatus::Confirmed).reservation.unwrap();
    bench.set_now(at("2026-11-24T15:00:00Z"));
    bench.call(&clerk, CheckIn::all(reservation)).unwrap();
    let tasks = || bench.call(&clerk, GetNightAudit { hotel: hotel().id }).unwrap().tasks;
    for (revisions, status, entries, expected) in [
        (2..62, ExternalStatus::Confirmed, 60, vec![]),
        (62..64, ExternalStatus::Cancelled, 61, vec![(AuditTask::CancelledAtPortal, reservation, None)]),
        (64..66, ExternalStatus::Confirmed, 62, vec![]),
    ] {
        for revision in revisions {
            deliver(revision, status);
        }
        assert_eq!((read(&bench, &clerk, reservation).unwrap().timeline.len(), tasks()), (entries, expected));
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]

    #[test]
    fn a_report_equals_a_recount(rows in prop::collection::vec((0..50, 1..5, 1..20_000_i64, any::<bool>(), any::<bool>()), 1..15)) {
        let (bench, clerk) = (open(), staff(hotel().id));
        let nights = Nights { from: date("2026-10-01"), to: date("2026-10-31") };
        let (mut sold, mut gross, mut cash, mut arrivals) = (0, 0, 0, 0);
        for (id, (day, length, price, has_stayed, pays_cash)) in rows.into_iter().enumerate() {
            let from = date("2026-09-20").plus_days(day);
            let (dates, total) = (StayDates::new(from, from.plus_days(length)).unwrap(), price * i64::from(length));
            let status = if has_stayed { ExternalStatus::CheckedOut } else { ExternalStatus::Cancelled };
            let reservation = record(&bench, external(Source::Import { id: id.to_string(), name: None }, status, dates, total, 0)).reservation;
            if !has_stayed {
                continue;
            }
            if pays_cash {
                let (payment, amount) = (PaymentId(id as u128 + 1), Money::new(total, hotel().currency));
                bench.call(&payments(), PaymentSucceeded { reservation, payment, amount, method: Some(HotelMethod::Cash), by: None,  invoice: None, payer: None, value_date: None }).unwrap();
                cash += total;
            }
            let within = dates.nights().filter(|night| nights.contains(*night)).count() as i64;
            (sold, gross, arrivals) = (sold + within, gross + within * price, arrivals + i64::from(nights.contains(from)));
        }
        let report = bench.call(&clerk, GetReport { hotel: hotel().id, nights }).unwrap().period;
        let sum = Performance::sum(&report.days);
        prop_assert_eq!((sum.rooms_available, sum.rooms_sold, report.payments.len()), (93, sold, 0));
        // The stays at the period's two ends round their nights differently.
        let taxes: i64 = report.taxes.iter().map(|tax| tax.amount).chain(report.tourist_taxes.iter().map(|tax| tax.amount)).sum();
        prop_assert!((sum.room_revenue + taxes - gross).abs() <= sold, "{} + {taxes} of {gross}", sum.room_revenue);
        prop_assert_eq!(report.sources.iter().map(|source| source.sums.room_revenue).sum::<i64>(), sum.room_revenue);
        // Money counts on the day on which it is taken.
        let nights = Nights { from: date("2026-11-23"), to: date("2026-11-23") };
        let today = bench.call(&clerk, GetReport { hotel: hotel().id, nights }).unwrap().period;
        let received = today.payments.iter().filter(|sums| sums.method == PaymentKind::AtHotel(HotelMethod::Cash));
        prop_assert_eq!(received.map(|sums| sums.received).sum::<i64>(), cash);
        prop_assert_eq!(report.countries.first().map_or((0, 0), |poland| (poland.guest_nights, poland.arrivals)), (sold, arrivals));
    }
}
