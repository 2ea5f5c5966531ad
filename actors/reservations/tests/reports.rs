//! Reports: the definitions of their figures, their files, and that closed days keep them.

use std::collections::BTreeMap;

use contracts::payments::HotelMethod;
use contracts::reservations::{
    AddOutage, BookForGuest, CheckIn, CheckOut, Comparison, ExternalStatus, GetCommission, GetOffers,
    GetReport, ListClosedDays, NewLine, Nights, NoShow, PaymentKind, PaymentSucceeded, Performance, PostLine,
    Source,
};
use domain::{Date, Money, PaymentId, Percent, ReservationId, StayDates, TaxDue, TaxRule, TouristTax};
use proptest::prelude::*;
use serde_json::json;

use crate::change_stay::check;
use crate::common::*;
use crate::companies::{DAY, book, booking, with_company};
use crate::external::{external, record};
use crate::price_rules::line;
use crate::rooms::{clerk, with_rooms};
use crate::services::test_api;
use crate::transfer::{import, successor};

fn report_of(bench: &ReservationBench, from: Date, to: Date) -> Comparison {
    bench.call(&clerk(), GetReport { hotel: hotel().id, nights: Nights { from, to } }).unwrap()
}

fn report(bench: &ReservationBench, from: &str, to: &str) -> Comparison {
    report_of(bench, date(from), date(to))
}

/// Lets the time pass day by day, with its timers.
fn wait_until(bench: &ReservationBench, time: &str) {
    while bench.now() < at(time) {
        bench.advance_secs((at(time).seconds() - bench.now().seconds()).clamp(1, 86_400));
    }
}

fn discount(reservation: ReservationId, amount: i64, lines: &[u32]) -> PostLine {
    PostLine::new(reservation, NewLine::discount(amount, lines))
}

fn pay_cash(bench: &ReservationBench, reservation: ReservationId, payment: u128, amount: i64) {
    let paid = PaymentSucceeded {
        reservation,
        payment: PaymentId(payment),
        amount: Money::new(amount, hotel().currency),
        method: Some(HotelMethod::Cash),
        by: None,
        invoice: None,
        payer: None,
        value_date: None,
    };
    bench.call(&payments(), paid).unwrap();
}

/// A night for two costs 214.00, half of it for meals.
fn offer_half_board(bench: &ReservationBench) {
    change_hotel(bench, |hotel| {
        let plan = &mut hotel.room_types[0].rate_plans[0];
        (plan.amount, plan.meal_amount) = (21_400, 5_350);
    })
    .unwrap();
}

#[test]
fn february_s_cash_discount_and_rooms_leave_december_as_it_was() {
    let (bench, _) = with_company();
    let id = bench.call(&clerk(), booking(&bench, None, "2026-12-30", 1)).unwrap().id;
    wait_until(&bench, "2026-12-30T16:00:00Z");
    bench.call(&clerk(), CheckIn::all(id)).unwrap();
    wait_until(&bench, "2026-12-31T09:00:00Z");
    bench.call(&clerk(), CheckOut::all(id)).unwrap();
    let december = || report(&bench, "2026-12-01", "2026-12-31");
    assert_eq!(["2026-12-30", "2026-12-31"].map(|day| december().is_closed(date(day))), [true, false]);
    wait_until(&bench, "2027-01-01T12:00:00Z");
    let closed = december().period;
    let vat = &closed.taxes[0];
    assert_eq!((&*vat.name, vat.base, vat.amount, closed.payments.len()), ("VAT", 10_000, 700, 0));

    wait_until(&bench, "2027-02-07T12:00:00Z");
    bench.call(&clerk(), discount(id, 5_350, &[])).unwrap();
    pay_cash(&bench, id, 1, 5_350);
    change_hotel(&bench, |hotel| hotel.room_types[0].rooms = 450).unwrap();
    assert_eq!(december().period, closed);
    let today = report(&bench, "2027-02-07", "2027-02-07").period;
    let (day, cash) = (today.days[0].1, today.payments[0]);
    assert_eq!((day.rooms_available, day.rooms_sold, day.room_revenue), (451, 0, -5_000));
    assert_eq!((today.taxes[0].base, today.taxes[0].amount), (-5_000, -350));
    assert_eq!((cash.method, cash.received), (PaymentKind::AtHotel(HotelMethod::Cash), 5_350));
    check(&bench);
}

#[test]
fn a_late_no_show_corrects_its_night_whose_day_keeps_its_hash() {
    let (bench, _) = with_company();
    let id = bench.call(&clerk(), booking(&bench, None, "2026-11-24", 1)).unwrap().id;
    wait_until(&bench, "2026-11-25T12:00:00Z");
    let days = Nights { from: date("2026-11-24"), to: date("2026-11-24") };
    let seals = || bench.call(&clerk(), ListClosedDays { hotel: hotel().id, days }).unwrap().items;
    let figures = |bench: &ReservationBench| {
        let days = report(bench, "2026-11-24", "2026-11-25").period.days;
        days.iter().map(|(_, day)| (day.rooms_sold, day.guest_nights, day.room_revenue)).collect::<Vec<_>>()
    };
    let sealed = seals();
    assert_eq!((sealed.len(), figures(&bench)), (1, vec![(1, 2, 10_000), (0, 0, 0)]));
    bench.call(&clerk(), NoShow::all(id)).unwrap();
    // The day of the correction is first open, and then closed.
    for time in ["2026-11-25T13:00:00Z", "2026-11-26T12:00:00Z"] {
        wait_until(&bench, time);
        let new = successor(&bench);
        import(&bench, &new);
        for bench in [&bench, &new] {
            assert_eq!(figures(bench), [(0, 0, 0); 2], "{time}");
            check(bench);
        }
    }
    let night = report(&bench, "2026-11-24", "2026-11-24").period;
    assert_eq!((seals(), night.sources.len(), night.taxes[0].amount), (sealed, 0, 700));
}

#[test]
fn a_renamed_room_type_keeps_its_row() {
    let (bench, _) = with_company();
    bench.call(&clerk(), booking(&bench, None, "2026-11-24", 2)).unwrap();
    wait_until(&bench, "2026-11-25T12:00:00Z");
    change_hotel(&bench, |hotel| hotel.room_types[0].name = "Classic".into()).unwrap();
    let types = report(&bench, "2026-11-24", "2026-11-25").period.room_types;
    let types: Vec<_> = types.iter().map(|one| (&*one.name, one.sums.rooms_sold)).collect();
    assert_eq!(types, [("Classic", 2), ("Single", 0)]);
    check(&bench);
}

#[test]
fn the_average_rate_is_without_meals_discounts_and_unknown_prices() {
    let (bench, _) = with_company();
    offer_half_board(&bench);
    let id = bench.call(&clerk(), booking(&bench, None, DAY, 1)).unwrap().id;
    let figures = || {
        let day = report(&bench, DAY, DAY).period.days[0].1;
        (day.rooms_sold, day.unpriced_rooms, day.guest_nights, day.room_revenue, day.meal_revenue, day.adr())
    };
    assert_eq!(figures(), (1, 0, 2, 10_000, 10_000, 10_000));
    bench.call(&clerk(), discount(id, 2_140, &[])).unwrap();
    assert_eq!(figures(), (1, 0, 2, 9_000, 9_000, 9_000));
    let source = Source::Import { id: "1".into(), name: None };
    record(&bench, external(source, ExternalStatus::Confirmed, nights(DAY, 1), 0, 0));
    assert_eq!(figures(), (2, 1, 3, 9_000, 9_000, 9_000));
    let types = report(&bench, DAY, DAY).period.room_types;
    let types: Vec<_> =
        types.iter().map(|one| (&*one.name, one.sums.occupancy_permille(), one.sums.adr())).collect();
    assert_eq!(types, [("Double", 3, 9_000), ("Single", 1_000, 0)]);
}

#[test]
fn a_room_that_is_out_of_order_is_not_available() {
    let (bench, rooms) = with_rooms();
    let nights = Nights { from: date(DAY), to: date(DAY) };
    let outage = AddOutage { hotel: hotel().id, room: rooms[0], nights, reason: "Leak".into(), expect: None };
    bench.call(&clerk(), outage).unwrap();
    let sums = Performance::sum(&report(&bench, DAY, "2026-12-25").period.days);
    assert_eq!((sums.rooms_available, sums.rooms_closed), (5, 1));
}

#[test]
fn a_tourist_tax_has_taxable_and_exempt_nights() {
    let (bench, _) = with_company();
    let tax = TouristTax {
        id: String::new(),
        name: "Kurtaxe".into(),
        amount: 300,
        exempt_below_age: Some(18),
        nights_max: Some(2),
        due: TaxDue::AtHotel,
        valid_from: None,
        valid_until: None,
    };
    change_hotel(&bench, |hotel| hotel.tourist_taxes = vec![tax]).unwrap();
    let family = GetOffers { children: Some(vec![5]), ..GetOffers::new(hotel().id, nights(DAY, 3), 2, 1) };
    let quote = bench.call(&clerk(), family).unwrap().offers.remove(0).quote;
    bench.call(&clerk(), BookForGuest { quote, ..booking(&bench, None, DAY, 3) }).unwrap();
    let tax = report(&bench, "2026-12-01", "2026-12-31").period.tourist_taxes.remove(0);
    assert_eq!((&*tax.name, tax.taxable_nights, tax.exempt_nights, tax.amount), ("Kurtaxe", 2, 4, 600));
}

#[test]
fn an_agent_s_commission_is_that_of_the_journal() {
    let (bench, agent) = with_company();
    offer_half_board(&bench);
    let id = book(&bench, &agent, "2026-11-24", 2).id;
    wait_until(&bench, "2026-11-24T16:00:00Z");
    bench.call(&clerk(), CheckIn::all(id)).unwrap();
    wait_until(&bench, "2026-11-26T09:00:00Z");
    bench.call(&clerk(), CheckOut::all(id)).unwrap();
    wait_until(&bench, "2026-11-28T12:00:00Z");
    bench.call(&clerk(), discount(id, 2_140, &[1])).unwrap();
    let of_night = |night: &str| {
        let period = Nights { from: date(night), to: date(night) };
        let found = bench.call(&clerk(), GetCommission { hotel: agent.hotel, company: agent.id, period });
        found.unwrap().sum(|one| one.amount)
    };
    assert_eq!(["2026-11-24", "2026-11-25", "2026-11-28"].map(of_night), [900, 1_000, 0]);
    assert_eq!(Performance::sum(&report(&bench, "2026-11-01", "2026-11-30").period.days).commission, 1_900);
}

#[tokio::test]
async fn a_file_is_one_table_in_the_language_of_its_reader() {
    let (api, admin) = (test_api(false), administrator());
    api.post(&admin, "/v1/hotels", line(json!([{}]))).await;
    let day = reservations::zone::today(&reservations::zone::named("UTC"), api.services.now()).plus_days(9);
    let offers = format!("/v1/hotels/{}/offers?check_in={day}&check_out={}", hotel().id, day.plus_days(1));
    let offer = api.get(&admin, &offers).await.json["items"][0]["offer"].clone();
    let base = format!("/v1/hotels/{}", hotel().id);
    let booking = json!({"offer": offer, "guest": {"name": "Ann"}, "payment_mode": "at_hotel"});
    api.post(&admin, &format!("{base}/reservations"), booking).await;
    let days = format!("{base}/reports/performance?from={day}&to={day}");
    assert_eq!(api.get(&admin, &days).await.json["items"][0]["closed"], false);
    let days = days.replace('?', ".csv?");
    let types = format!("{base}/reports/summary.csv?from={day}&to={day}&table=room_types");
    for (path, language, heading, row) in [
        (&days, "*", "date,rooms_available,rooms_sold,room_revenue,", ",9,1,100.00,11.1,100.00,11.11,"),
        (&days, "de", "\u{feff}Datum;Verfügbare Zimmer;", ";9;1;100,00;11,1;100,00;11,11;"),
        (&types, "en", "\u{feff}Room type,Room revenue,", "Double,100.00,9,1,11.1,100.00,0.00,EUR"),
        (&types, "fr", "\u{feff}Type de chambre;CA hébergement;", "Double;100,00;9;1;11,1;100,00;0,00;EUR"),
        (&types, "nl", "\u{feff}Room type;Room revenue;", "Double;100,00;9;1;11,1;100,00;0,00;EUR"),
    ] {
        let headers = [("accept-language", language)];
        let file = api.send(&admin, "GET", path, None, &headers).await.text;
        let lines: Vec<_> = file.lines().collect();
        assert!(lines.len() == 2 && lines[0].starts_with(heading) && lines[1].contains(row), "{file}");
    }
}

/// Does one of ten things. Many are refused.
fn act(bench: &ReservationBench, booked: &mut Vec<ReservationId>, step: usize, (action, number): (u8, u8)) {
    let id = booked.get(usize::from(number) % booked.len().max(1)).copied();
    match (action, id) {
        (0, _) => drop(change_hotel(bench, |hotel| {
            hotel.room_types[0].rooms = 300 + u32::from(number);
            hotel.room_types[1].name = format!("Single {number}");
            let rate = Percent::from_basis_points(if number < 128 { 700 } else { 1_900 });
            hotel.taxes = vec![TaxRule::new(format!("VAT {number}").as_str(), rate, true)];
        })),
        (1, _) | (_, None) => {
            let from = Date((bench.now().seconds() / 86_400) as i32 + i32::from(number % 2));
            let stay = StayDates::new(from, from.plus_days(1 + i32::from(number % 3))).unwrap();
            if let Some(offer) = offers(bench, stay, 2, 1).unwrap_or_default().into_iter().next() {
                let request = BookForGuest { quote: offer.quote, ..booking(bench, None, "2027-06-01", 1) };
                booked.extend(bench.call(&clerk(), request).ok().map(|found| found.id));
            }
        }
        (2, Some(id)) => drop(bench.call(&clerk(), CheckIn::all(id))),
        (3, Some(id)) => drop(bench.call(&clerk(), CheckOut::all(id))),
        (4, Some(id)) => drop(bench.call(&clerk(), NoShow::all(id))),
        (5, Some(id)) => drop(cancel(bench, &clerk(), id)),
        (6, Some(id)) => drop(bench.call(&clerk(), discount(id, 1 + i64::from(number), &[]))),
        (7, Some(id)) => pay_cash(bench, id, step as u128 + 1, 1_000),
        (8, Some(id)) => {
            let (description, tax) = ("Bar".to_owned(), Percent::from_basis_points(700));
            drop(bench.call(&clerk(), PostLine::new(id, NewLine::Charge { description, amount: 950, tax })));
        }
        _ => bench.advance_secs(i64::from(number) * 900),
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]

    #[test]
    fn no_closed_day_changes(steps in prop::collection::vec((0..13_u8, any::<u8>()), 20..40)) {
        let ((bench, _), mut booked, mut closed) = (with_company(), Vec::new(), BTreeMap::new());
        for (step, action) in steps.into_iter().enumerate() {
            act(&bench, &mut booked, step, action);
            let books = report(&bench, DAY, DAY).books;
            for day in (books.first_day.0..books.open_day.0).map(Date) {
                // Corrections change the rooms, guests and room revenue of a night, and names follow the settings.
                let report = report_of(&bench, day, day).period;
                let rest = Performance {
                    rooms_sold: 0,
                    unpriced_rooms: 0,
                    guest_nights: 0,
                    room_revenue: 0,
                    ..report.days[0].1
                };
                let taxes: Vec<_> = report.taxes.iter().map(|tax| (tax.rate, tax.base, tax.amount)).collect();
                let days = Nights { from: day, to: day };
                let seal = bench.call(&clerk(), ListClosedDays { hotel: hotel().id, days }).unwrap().items;
                let found = (seal, rest, taxes, report.untaxed_revenue, report.payments);
                let first = closed.entry(day).or_insert_with(|| found.clone());
                prop_assert_eq!(&*first, &found, "step {}", step);
            }
            prop_assert!(closed.keys().all(|day| *day < books.open_day), "a day is open again");
        }
        prop_assert_eq!(bench.violations(), Vec::<String>::new());
    }
}
