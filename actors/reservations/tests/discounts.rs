//! Discounts and refunds name their charges, take back exactly their taxes, and follow them.

use contracts::reservations::{
    CheckIn, CheckOut, DeskAction, FolioItem, InvalidField, MoveLines, NewLine, Payer, PostLine, PostedLine,
    PrepareRefund, Refusal, Reservation, ReverseLine, Undo,
};
use domain::{Hotel, Money, Percent, TaxDue, TaxKind, TaxRule, TouristTax};
use protocol::Personal;

use crate::change_stay::{change, check};
use crate::common::*;
use crate::postings::{goodwill, refund_of};
use crate::rooms::clerk;

const DAY: &str = "2026-12-24";

/// Doubles for 107 with 7 % included.
pub fn plain() -> Hotel {
    let mut hotel = Hotel { taxes: hotel().taxes[..1].to_vec(), ..hotel() };
    hotel.room_types[0].rate_plans[0].amount = 10_700;
    hotel
}

/// The same with 3 for each guest and night.
pub fn taxed(due: TaxDue) -> Hotel {
    let (id, name) = (String::new(), "Kurtaxe".into());
    let (exempt_below_age, nights_max, valid_from, valid_until) = (None, None, None, None);
    let tax =
        TouristTax { id, name, amount: 300, exempt_below_age, nights_max, due, valid_from, valid_until };
    Hotel { tourist_taxes: vec![tax], ..plain() }
}

/// A paid double for two guests.
fn booked(hotel: Hotel, length: i32) -> (ReservationBench, Reservation) {
    let bench = open_with(with_other_vat(hotel));
    let paid = confirmed(&bench, &user("ann"), nights(DAY, length));
    (bench, paid)
}

#[track_caller]
pub fn now(bench: &ReservationBench, of: &Reservation) -> Reservation {
    check(bench);
    read(bench, &clerk(), of.id).unwrap()
}

pub fn post(bench: &ReservationBench, of: &Reservation, line: NewLine) -> Result<PostedLine, Refusal> {
    bench.call(&clerk(), PostLine::new(of.id, line))
}

pub fn spa(amount: i64) -> NewLine {
    NewLine::Charge { description: "Spa".into(), amount, tax: Percent::from_basis_points(1_900) }
}

pub fn waiver(persons: u32) -> NewLine {
    NewLine::TaxWaiver { persons, reason: "Business trip".into() }
}

pub fn reverse(bench: &ReservationBench, of: &Reservation, line: u32) -> Result<PostedLine, Refusal> {
    bench.call(&clerk(), ReverseLine { reservation: of.id, line, reason: None, expect: None })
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
    let (bench, paid) = booked(plain(), 1);
    let line = post(&bench, &paid, spa(5_950)).unwrap().number;
    pay_sum(&bench, &paid, 2, Money::new(5_950, paid.currency));
    goodwill(&bench, &paid, 5_950, &[line]);
    let found = now(&bench, &paid);
    assert_eq!((taxes(&found), found.totals().balance), (vec![(700, 10_000)], 0));
    assert_eq!(found.refund_at(bench.now()).amount, 10_700);
    let totals = post(&bench, &paid, spa(900)).unwrap().reservation.totals();
    assert_eq!((totals.due, totals.due_for_stay), (900, 0));
}

#[test]
fn a_refund_names_only_standing_charges_and_does_not_exceed_them() {
    let too_much = InvalidField::Amount { min: 1, max: 10_700, increment: 1 };
    for (lines, amount, expected) in [
        (vec![1, 2, 2], None, Ok(21_400)),
        (vec![1], Some(500), Ok(500)),
        (vec![1], Some(10_701), Err(too_much)),
        (vec![1, 3], None, Err(InvalidField::DiscountLine { number: 3 })),
        (vec![99], None, Err(InvalidField::DiscountLine { number: 99 })),
    ] {
        let (bench, paid) = booked(plain(), 2);
        let request = PrepareRefund { amount, lines, ..refund_of(&paid, 0, 0, None) };
        assert_eq!(
            bench.call(&clerk(), request).map(|prepared| prepared.amount),
            expected.map_err(Refusal::Invalid)
        );
    }
}

#[test]
fn a_refunded_tourist_tax_is_not_owed_to_the_city() {
    let (bench, paid) = booked(taxed(TaxDue::Online), 1);
    goodwill(&bench, &paid, 600, &[2]);
    let found = now(&bench, &paid);
    assert_eq!(taxes(&found), [(700, 10_000)]);
    assert_eq!(
        found.folio.lines.iter().flat_map(|line| &line.reduces).map(|one| one.persons).sum::<i64>(),
        -2
    );
}

#[test]
fn a_discount_and_a_cancellation_leave_an_unrelated_charge() {
    let bench = open_with(with_other_vat(plain()));
    let unpaid = crate::folio::unpaid(&bench, 1);
    post(&bench, &unpaid, spa(4_760)).unwrap();
    post(&bench, &unpaid, NewLine::discount(5_000, &[])).unwrap();
    cancel(&bench, &clerk(), unpaid.id).unwrap();
    let found = now(&bench, &unpaid);
    assert_eq!((found.totals().due, taxes(&found)), (4_760, vec![(760, 4_000)]));
}

#[test]
fn a_charge_that_is_reduced_in_steps_has_no_tax_left() {
    let (bench, paid) = booked(plain(), 1);
    let line = post(&bench, &paid, spa(1_000)).unwrap().number;
    for amount in [3, 3, 3, 333, 658] {
        post(&bench, &paid, NewLine::discount(amount, &[line])).unwrap();
    }
    assert_eq!(taxes(&now(&bench, &paid)), [(700, 10_000)]);
    let refused = post(&bench, &paid, NewLine::discount(1, &[line]));
    assert!(matches!(refused, Err(Refusal::Invalid(InvalidField::Amount { max: 0, .. }))));
    reverse(&bench, &paid, line).unwrap();
    assert_eq!(now(&bench, &paid).totals(), paid.totals());
}

#[test]
fn a_named_discount_lapses_only_with_its_night_and_moves_with_it() {
    for (night, expected) in [(1, [5_700, 10_700]), (3, [10_700, 10_700])] {
        let (bench, paid) = booked(plain(), 3);
        post(&bench, &paid, NewLine::discount(5_000, &[night])).unwrap();
        change(&bench, &clerk(), &paid, nights(DAY, 2), 1).unwrap();
        assert_eq!(nightly(&now(&bench, &paid)), expected);
    }
    let (bench, paid) = booked(plain(), 2);
    let PostedLine { reservation: before, number } =
        post(&bench, &paid, NewLine::discount(1_000, &[])).unwrap();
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
    for line in [NewLine::discount(9_000, &[]), NewLine::discount(1_000, &[5]), waiver(1)] {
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
        (blank, InvalidField::Reason { chars_max: 200 }),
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
        goodwill(&bench, &paid, refunded, &[]);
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
    post(&bench, &paid, NewLine::discount(2_247, &[])).unwrap();
    assert_eq!(taxes(&now(&bench, &paid)), [(1_260, 18_000), (963, 19_260)]);
    post(&bench, &paid, NewLine::discount(20_223, &[])).unwrap();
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
    goodwill(&bench, &paid, 535, &[2]);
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
    let number = post(&bench, &paid, NewLine::discount(1_000, &[1])).unwrap().number;
    reverse(&bench, &paid, number).unwrap();
    post(&bench, &paid, NewLine::discount(2_000, &[])).unwrap();
    assert_eq!(sold(), 2);
    change(&bench, &clerk(), &paid, nights(DAY, 1), 1).unwrap();
    assert!(now(&bench, &paid).folio.lines.iter().any(|line| line.replaces.is_some()));
    assert_eq!(sold(), 1);
}
