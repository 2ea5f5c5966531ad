//! Discounts and refunds name their charges, take back exactly their taxes, and follow them.

use contracts::payments::{CapturedPayment, RefundStatus};
use contracts::reservations::{
    CheckIn, CheckOut, DeskAction, FolioItem, InvalidField, MoveLines, NewLine, NoShow, Payer, PostLine,
    PostedLine, ReconcilePayment, RefundChanged, Refusal, Reservation, ReverseLine, Undo, WaiveFees,
};
use domain::{Hotel, Money, PaymentId, Percent, RefundId, TaxDue, TaxKind, TaxRule, TouristTax};
use proptest::prelude::*;
use protocol::Personal;

use crate::change_stay::{change, check};
use crate::common::*;
use crate::rooms::clerk;

const DAY: &str = "2026-12-24";

/// Doubles for 107 with 7 % included.
fn plain() -> Hotel {
    let mut hotel = Hotel { taxes: hotel().taxes[..1].to_vec(), ..hotel() };
    hotel.room_types[0].rate_plans[0].amount = 10_700;
    hotel
}

/// The same with 3 for each guest and night.
fn taxed(due: TaxDue) -> Hotel {
    let (id, name) = (String::new(), "Kurtaxe".into());
    let tax = TouristTax { id, name, amount: 300, exempt_below_age: None, nights_max: None, due };
    Hotel { tourist_taxes: vec![tax], ..plain() }
}

/// A paid double for two guests.
fn booked(hotel: Hotel, length: i32) -> (ReservationBench, Reservation) {
    let bench = open_with(hotel);
    let paid = confirmed(&bench, &user("ann"), nights(DAY, length));
    (bench, paid)
}

#[track_caller]
fn now(bench: &ReservationBench, of: &Reservation) -> Reservation {
    check(bench);
    read(bench, &clerk(), of.id).unwrap()
}

fn post(bench: &ReservationBench, of: &Reservation, line: NewLine) -> Result<PostedLine, Refusal> {
    bench.call(&clerk(), PostLine::new(of.id, line))
}

fn spa(amount: i64) -> NewLine {
    NewLine::Charge { description: "Spa".into(), amount, tax: Percent::from_basis_points(1_900) }
}

fn discount(amount: i64, lines: &[u32]) -> NewLine {
    NewLine::Discount { amount, lines: lines.to_vec() }
}

fn waiver(persons: u32) -> NewLine {
    NewLine::TaxWaiver { persons, reason: "Business trip".into() }
}

fn reverse(bench: &ReservationBench, of: &Reservation, line: u32) -> Result<PostedLine, Refusal> {
    bench.call(&clerk(), ReverseLine { reservation: of.id, line, expect: None })
}

/// Payments reports a refund by staff of the first payment, after `earlier` ones.
fn refund(bench: &ReservationBench, of: &Reservation, earlier: i64, amount: i64, lines: &[u32]) {
    let changed = RefundChanged {
        reservation: of.id,
        payment: PaymentId(of.id.0),
        refund: RefundId(1),
        amount: Money::new(amount, of.currency),
        status: RefundStatus::Succeeded,
        sums: refunded(earlier + amount),
        lines: lines.to_vec(),
        by: None,
        is_at_bank: false,
    };
    bench.call(&payments(), changed).unwrap();
}

/// The amount and the base of each tax that is owed.
fn taxes(of: &Reservation) -> Vec<(i64, i64)> {
    of.folio.taxes(|_| true).iter().map(|tax| (tax.amount, tax.base)).collect()
}

/// The rest of each standing night.
fn nightly(of: &Reservation) -> Vec<i64> {
    let is_night = |number: u32| matches!(of.folio.line(number).unwrap().item, FolioItem::RoomNight { .. });
    of.folio.remainders().into_iter().filter(|(number, _)| is_night(*number)).map(|(_, rest)| rest).collect()
}

#[test]
fn a_refund_of_the_spa_takes_back_its_vat_and_not_that_of_the_room() {
    for is_lost in [false, true] {
        let (bench, paid) = booked(plain(), 1);
        let line = post(&bench, &paid, spa(5_950)).unwrap().number;
        pay_sum(&bench, &paid, 2, Money::new(5_950, paid.currency));
        if is_lost {
            let payment = CapturedPayment {
                payment: PaymentId(paid.id.0),
                reservation: paid.id,
                captured: paid.total(),
                refunds: refunded(5_950),
                cancelled: false,
                named: vec![(5_950, vec![line])],
                changed_at: bench.now(),
                version: 2,
            };
            bench.call(&payments(), ReconcilePayment { payment }).unwrap();
        } else {
            refund(&bench, &paid, 0, 5_950, &[line]);
        }
        let found = now(&bench, &paid);
        assert_eq!((taxes(&found), found.totals().balance), (vec![(700, 10_000)], 0));
        assert_eq!(found.refund_at(bench.now()).amount, 10_700);
        let totals = post(&bench, &paid, spa(900)).unwrap().reservation.totals();
        assert_eq!((totals.due, totals.due_for_stay), (900, 0));
    }
}

#[test]
fn a_refund_names_only_standing_charges_and_does_not_exceed_them() {
    let (_, paid) = booked(plain(), 2);
    let too_much = InvalidField::Amount { min: 1, max: 10_700, increment: 1 };
    for (payer, lines, amount, expected) in [
        (Payer::Booker, vec![1, 2, 2], None, Ok(21_400)),
        (Payer::Booker, vec![1], Some(500), Ok(500)),
        (Payer::Booker, vec![1], Some(10_701), Err(too_much)),
        (Payer::Booker, vec![1, 3], None, Err(InvalidField::DiscountLine { number: 3 })),
        (Payer::Booker, vec![99], None, Err(InvalidField::DiscountLine { number: 99 })),
        (Payer::Guest(1), vec![1], None, Err(InvalidField::DiscountLine { number: 1 })),
    ] {
        assert_eq!(paid.refund_for(payer, &lines, amount), expected);
    }
}

#[test]
fn a_refunded_tourist_tax_is_not_owed_to_the_city() {
    let (bench, paid) = booked(taxed(TaxDue::Online), 1);
    refund(&bench, &paid, 0, 600, &[2]);
    let found = now(&bench, &paid);
    assert_eq!(taxes(&found), [(700, 10_000)]);
    assert_eq!(
        found.folio.lines.iter().flat_map(|line| &line.reduces).map(|one| one.persons).sum::<i64>(),
        -2
    );
}

#[test]
fn a_discount_and_a_cancellation_leave_an_unrelated_charge() {
    let bench = open_with(plain());
    let unpaid = crate::folio::unpaid(&bench, 1);
    post(&bench, &unpaid, spa(4_760)).unwrap();
    post(&bench, &unpaid, discount(5_000, &[])).unwrap();
    cancel(&bench, &clerk(), unpaid.id).unwrap();
    let found = now(&bench, &unpaid);
    assert_eq!((found.totals().due, taxes(&found)), (4_760, vec![(760, 4_000)]));
}

#[test]
fn a_charge_that_is_reduced_in_steps_has_no_tax_left() {
    let (bench, paid) = booked(plain(), 1);
    let line = post(&bench, &paid, spa(1_000)).unwrap().number;
    for amount in [3, 3, 3, 333, 658] {
        post(&bench, &paid, discount(amount, &[line])).unwrap();
    }
    assert_eq!(taxes(&now(&bench, &paid)), [(700, 10_000)]);
    let refused = post(&bench, &paid, discount(1, &[line]));
    assert!(matches!(refused, Err(Refusal::Invalid(InvalidField::Amount { max: 0, .. }))));
    reverse(&bench, &paid, line).unwrap();
    assert_eq!(now(&bench, &paid).totals(), paid.totals());
}

#[test]
fn a_named_discount_lapses_only_with_its_night_and_moves_with_it() {
    for (night, expected) in [(1, [5_700, 10_700]), (3, [10_700, 10_700])] {
        let (bench, paid) = booked(plain(), 3);
        post(&bench, &paid, discount(5_000, &[night])).unwrap();
        change(&bench, &clerk(), &paid, nights(DAY, 2), 1).unwrap();
        assert_eq!(nightly(&now(&bench, &paid)), expected);
    }
    let (bench, paid) = booked(plain(), 2);
    let PostedLine { reservation: before, number } = post(&bench, &paid, discount(1_000, &[])).unwrap();
    let move_line = |line| {
        bench.call(
            &clerk(),
            MoveLines { reservation: paid.id, lines: vec![line], payer: Payer::Guest(1), expect: None },
        )
    };
    assert_eq!(move_line(number), Err(Refusal::Invalid(InvalidField::LineNotMovable { number })));
    move_line(2).unwrap();
    let found = now(&bench, &paid);
    assert_eq!((found.totals_of(Payer::Guest(1)).charges, taxes(&found)), (10_200, taxes(&before)));
}

#[test]
fn an_early_departure_that_is_undone_gives_the_discounts_back() {
    let (bench, paid) = booked(taxed(TaxDue::AtHotel), 3);
    for line in [discount(9_000, &[]), discount(1_000, &[5]), waiver(1)] {
        post(&bench, &paid, line).unwrap();
    }
    bench.set_now(at("2026-12-24T16:00:00Z"));
    let before = bench.call(&clerk(), CheckIn::all(paid.id)).unwrap();
    bench.set_now(at("2026-12-25T09:00:00Z"));
    bench.call(&clerk(), CheckOut::all(paid.id)).unwrap();
    assert!(now(&bench, &paid).folio.discount() < before.folio.discount());
    let undo = Undo { reservation: paid.id, stay: None, expect: None, action: DeskAction::CheckOut };
    bench.call(&clerk(), undo).unwrap();
    assert_eq!(now(&bench, &paid).totals(), before.totals());
}

#[test]
fn a_waiver_exempts_some_guests_for_the_nights_that_are_booked() {
    let (bench, paid) = booked(taxed(TaxDue::AtHotel), 2);
    let blank = NewLine::TaxWaiver { persons: 1, reason: " ".into() };
    for (line, why) in [
        (waiver(0), InvalidField::NothingToWaive),
        (waiver(3), InvalidField::NothingToWaive),
        (blank, InvalidField::WaiverReason { chars_max: 200 }),
    ] {
        assert_eq!(post(&bench, &paid, line), Err(Refusal::Invalid(why)));
    }
    let PostedLine { mut reservation, number } = post(&bench, &paid, waiver(1)).unwrap();
    let totals = reservation.totals();
    assert_eq!((taxes(&reservation)[1], totals.due, totals.overpaid), ((600, 2), 600, 0));
    assert_eq!(reservation.folio.texts(), ["Business trip"]);
    assert_eq!(post(&bench, &paid, waiver(1)), Err(Refusal::Invalid(InvalidField::NothingToWaive)));
    reverse(&bench, &paid, number).unwrap();
    assert_eq!(taxes(&now(&bench, &paid)), taxes(&paid));

    // The change is for one guest, who is the exempt one.
    post(&bench, &paid, waiver(1)).unwrap();
    change(&bench, &clerk(), &paid, nights(DAY, 3), 1).unwrap();
    assert_eq!(taxes(&now(&bench, &paid))[1], (300, 1));
    post(&bench, &paid, waiver(1)).unwrap();
    assert_eq!(taxes(&now(&bench, &paid)).len(), 1);
}

#[test]
fn a_waived_tax_that_staff_has_refunded_pays_for_no_later_incidental() {
    for (refunded, due) in [(200, 600), (600, 1_000), (900, 1_000)] {
        let (bench, paid) = booked(taxed(TaxDue::AtHotel), 2);
        pay_sum(&bench, &paid, 2, Money::new(1_200, paid.currency));
        post(&bench, &paid, waiver(1)).unwrap();
        refund(&bench, &paid, 0, refunded, &[]);
        post(&bench, &paid, spa(1_000)).unwrap();
        let totals = now(&bench, &paid).totals();
        assert_eq!((totals.due, totals.due_for_stay), (due, 0), "{refunded}");
    }
}

#[test]
fn a_waiver_of_a_percentage_leaves_the_net_price() {
    for (included, waived) in [(true, 239), (false, 268)] {
        let mut hotel = plain();
        hotel
            .taxes
            .push(TaxRule::new("Levy", Percent::from_basis_points(500), included).of_kind(TaxKind::Tourist));
        let (bench, paid) = booked(hotel, 1);
        let line = post(&bench, &paid, waiver(1)).unwrap().reservation.folio.lines.pop().unwrap();
        assert_eq!((line.amount, line.net(), line.reduces[0].persons), (-waived, 0, -1));
        check(&bench);
    }
}

#[test]
fn a_discount_that_names_no_lines_lowers_a_percentage_tourist_tax_and_exempts_nobody() {
    let mut hotel = plain();
    hotel.taxes.push(TaxRule::new("Levy", Percent::from_basis_points(500), false).of_kind(TaxKind::Tourist));
    let (bench, paid) = booked(hotel, 2);
    post(&bench, &paid, discount(2_247, &[])).unwrap();
    assert_eq!(taxes(&now(&bench, &paid)), [(1_260, 18_000), (963, 19_260)]);
    post(&bench, &paid, discount(20_223, &[])).unwrap();
    let found = now(&bench, &paid);
    assert!(taxes(&found).is_empty());
    assert!(found.folio.lines.iter().flat_map(|line| &line.reduces).all(|one| one.persons == 0));
}

#[test]
fn the_base_and_the_included_tax_of_each_night_add_up_to_its_price() {
    let mut hotel = plain();
    hotel.room_types[0].rate_plans[0].amount = 10_000;
    let (_, paid) = booked(hotel, 8);
    assert_eq!(taxes(&paid), [(5_234, 74_766)]);
    assert!(paid.folio.lines.iter().all(|line| line.taxes.iter().all(|tax| tax.base == line.net())));
}

#[test]
fn a_rate_that_a_hotel_with_only_sales_taxes_does_not_list_is_a_sales_tax() {
    let sales = TaxRule::new("State tax", Percent::from_basis_points(400), false).of_kind(TaxKind::Sales);
    let (bench, paid) = booked(Hotel { taxes: vec![sales], ..hotel() }, 1);
    let line = post(&bench, &paid, spa(1_190)).unwrap().reservation.folio.lines.pop().unwrap();
    assert_eq!((line.taxes[0].kind, line.taxes[0].amount), (TaxKind::Sales, 190));
}

#[test]
fn the_vat_on_an_added_tourist_tax_is_waived_refunded_and_invoiced_with_it() {
    let open = || {
        let added = |name, points| TaxRule::new(name, Percent::from_basis_points(points), false);
        let vat = TaxRule { base: domain::TaxBase::Compound, ..added("VAT", 700) };
        booked(Hotel { taxes: vec![added("Levy", 500).of_kind(TaxKind::Tourist), vat], ..hotel() }, 1)
    };
    let (bench, paid) = open();
    post(&bench, &paid, waiver(1)).unwrap();
    assert_eq!(taxes(&now(&bench, &paid)), [(717, 10_250), (250, 5_000)]);
    post(&bench, &paid, waiver(2)).unwrap();
    assert_eq!(taxes(&now(&bench, &paid)), [(700, 10_000)]);

    let (bench, paid) = open();
    refund(&bench, &paid, 0, 535, &[2]);
    assert_eq!(taxes(&now(&bench, &paid)), [(700, 10_000)]);

    let (bench, paid) = open();
    for (line, expected) in [(1, (10_000, 700, 0)), (2, (500, 35, 0))] {
        let issued = bench.call(&clerk(), crate::invoices::to_company(&paid, Some(&[line]))).unwrap();
        let vat = issued.invoice.content.vat.iter().map(|vat| (vat.net, vat.amount, vat.difference));
        assert_eq!(vat.collect::<Vec<_>>(), [expected]);
    }
    check(&bench);
}

#[test]
fn a_discount_that_is_reversed_or_replaced_counts_no_rooms() {
    use contracts::reservations::{GetReport, Nights, Performance};
    let (bench, paid) = booked(plain(), 2);
    let sold = || {
        let nights = Nights { from: date(DAY), to: date(DAY).plus_days(2) };
        let report = bench.call(&staff(paid.hotel), GetReport { hotel: paid.hotel, nights }).unwrap();
        Performance::sum(&report.period.days).rooms_sold
    };
    let number = post(&bench, &paid, discount(1_000, &[1])).unwrap().number;
    reverse(&bench, &paid, number).unwrap();
    post(&bench, &paid, discount(2_000, &[])).unwrap();
    assert_eq!(sold(), 2);
    change(&bench, &clerk(), &paid, nights(DAY, 1), 1).unwrap();
    assert!(now(&bench, &paid).folio.lines.iter().any(|line| line.replaces.is_some()));
    assert_eq!(sold(), 1);
}

/// Does one thing to a booking. Most are refused in some states.
fn act(bench: &ReservationBench, of: &Reservation, (kind, amount, pick): (u8, i64, u32)) {
    let (reservation, number) = (of.id, 1 + pick % of.folio.lines.len() as u32);
    let undo = |action| drop(bench.call(&clerk(), Undo { reservation, stay: None, expect: None, action }));
    match kind {
        0 => drop(post(bench, of, spa(amount))),
        1 | 2 => drop(post(bench, of, discount(amount, &[]))),
        3 | 4 => {
            let rest = of.folio.remainders().get(&number).copied().unwrap_or(1);
            drop(post(bench, of, discount(amount.min(rest), &[number])));
        }
        5 => drop(post(bench, of, waiver(1 + pick % 2))),
        6 => drop(reverse(bench, of, number)),
        7 => {
            let payment = &of.payments[0];
            refund(
                bench,
                of,
                payment.given_back(),
                amount.min(payment.captured - payment.given_back()),
                &[number],
            );
        }
        8 => {
            let payer = if amount % 2 == 0 { Payer::Booker } else { Payer::Guest(1) };
            drop(bench.call(&clerk(), MoveLines { reservation, lines: vec![number], payer, expect: None }));
        }
        9 | 10 => {
            drop(change(bench, &clerk(), of, nights(DAY, 1 + (pick % 4) as i32), 1 + (amount % 2) as u32));
        }
        11 => drop(bench.call(&clerk(), NoShow::all(reservation))),
        12 => undo(DeskAction::NoShow),
        13 => drop(bench.call(&clerk(), WaiveFees { reservation, expect: None })),
        _ => drop(cancel(bench, &clerk(), reservation)),
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]

    #[test]
    fn the_folio_has_the_taxes_of_the_charges_that_remain(
        price in 1_001..30_000_i64,
        steps in prop::collection::vec((0..15_u8, 1..12_000_i64, 0..1_000_u32), 1..14),
    ) {
        let mut hotel = taxed(if price % 2 == 0 { TaxDue::Online } else { TaxDue::AtHotel });
        hotel.room_types[0].rate_plans[0].amount = price;
        let (bench, mut found) = booked(hotel, 3);
        bench.set_now(at("2026-12-24T16:00:00Z"));
        for step in steps {
            act(&bench, &found, step);
            found = now(&bench, &found);
            // Each tax of each charge, in proportion to its rest. Each reduction is rounded.
            let mut remaining = Vec::new();
            for (number, rest) in found.folio.remainders() {
                let line = found.folio.line(number).unwrap();
                line.taxes.iter().for_each(|tax| tax.share(rest, line.amount).add_to(&mut remaining, 1));
            }
            let reductions = found.folio.standing().map(|(_, line)| line.reduces.len() as i64).sum::<i64>();
            found.folio.taxes(|_| true).into_iter().for_each(|tax| tax.add_to(&mut remaining, -1));
            prop_assert!(remaining.iter().all(|tax| tax.amount.abs() <= reductions), "{:?}", remaining);
            prop_assert!(found.folio.sum(FolioItem::is_charge) <= found.folio.remainders().values().sum::<i64>());
        }
    }
}
