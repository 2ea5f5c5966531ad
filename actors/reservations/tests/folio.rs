//! The folio: its lines, part payments, discounts, early departures, and the refunds that follow from them.

use contracts::payments::{self, NotPayable, Payable, Payments, RefundReason, RefundSums};
use contracts::reservations::{
    BookForGuest, ChangeStatus, ChangeStay, CheckIn, CheckOut, DeskAction, DeskPayment, FeeKind, FolioItem,
    GetPayable, InvalidField, NoShow, Refusal, Reservation, Undo,
};
use domain::{Hotel, Money, Percent, TaxDue, TaxKind, TaxRule, TouristTax};
use proptest::prelude::*;

use crate::change_stay::{change, change_to, check, offer, pay_change};
use crate::common::*;
use crate::postings::goodwill;

const DAY: &str = "2026-12-24";
const SINGLE_FLEXIBLE: usize = 2;

fn money(amount: i64) -> Money {
    Money::new(amount, hotel().currency)
}

/// Doubles for 100 with 7 % included, and 3 for each guest and night at the hotel.
fn spa() -> Hotel {
    let tax = TouristTax {
        id: String::new(),
        name: "Spa tax".into(),
        amount: 300,
        exempt_below_age: None,
        nights_max: None,
        due: TaxDue::AtHotel,
        valid_from: None,
        valid_until: None,
    };
    Hotel { taxes: hotel().taxes[..1].to_vec(), tourist_taxes: vec![tax], ..hotel() }
}

fn now(bench: &ReservationBench, of: &Reservation) -> Reservation {
    read(bench, &payments(), of.id).unwrap()
}

/// The day of the month and the amount of each line after the first `skip`.
fn lines(of: &Reservation, skip: usize) -> Vec<(i32, i64)> {
    let day = |line: &contracts::reservations::FolioLine| line.date.0 - date(DAY).0 + 24;
    of.folio.lines.iter().skip(skip).map(|line| (day(line), line.amount)).collect()
}

fn payable(
    bench: &ReservationBench,
    of: &Reservation,
    amount: Option<i64>,
    at_hotel: bool,
) -> Result<Payable, Refusal> {
    bench.call(
        &payments(),
        GetPayable { reservation: of.id, amount: amount.map(money), at_hotel, payer: None },
    )
}

pub fn unpaid(bench: &ReservationBench, length: i32) -> Reservation {
    let (quote, payment) = (quote(bench, nights(DAY, length), 1), DeskPayment::AtHotel);
    let request = BookForGuest {
        quote,
        guest: guest(),
        requests: None,
        reference: None,
        payment,
        details: Default::default(),
        terms: Default::default(),
        guest_names: Vec::new(),
        agreed_price: None,
        override_reason: None,
        is_day_use: false,
        guest_id: None,
        room: None,
        company: None,
    };
    bench.call(&staff(hotel().id), request).unwrap()
}

fn check_in(bench: &ReservationBench, of: &Reservation) -> Reservation {
    bench.set_now(at("2026-12-24T16:00:00Z"));
    bench.sent::<Payments>();
    bench.call(&staff(hotel().id), CheckIn::all(of.id)).unwrap()
}

#[test]
fn the_folio_opens_at_confirmation_with_a_line_for_each_night() {
    let (bench, ann) = (open_with(spa()), user("ann"));
    let held = hold(&bench, &ann, quote(&bench, nights(DAY, 3), 1)).unwrap();
    assert_eq!((held.folio.lines.len(), held.totals().due), (0, 30_000));
    let in_full = NotPayable::WrongAmount { due: money(30_000), in_full: true };
    assert_eq!(payable(&bench, &held, Some(10_000), false), Err(Refusal::NotPayable(in_full)));
    pay(&bench, &held, 1);
    let paid = now(&bench, &held);
    assert_eq!(
        lines(&paid, 0)[..6],
        [(24, 10_000), (24, 600), (25, 10_000), (25, 600), (26, 10_000), (26, 600)]
    );
    // 19.63 is rounded once for the stay, where three times 6.54 would be a cent less.
    let vat = paid.folio.lines.iter().flat_map(|line| &line.taxes).filter(|tax| tax.name == "VAT");
    assert_eq!(vat.map(|tax| tax.amount).collect::<Vec<_>>(), [655, 654, 654]);
    let totals = paid.totals();
    assert_eq!((totals.paid, totals.balance, totals.due, totals.due_for_stay), (30_000, 1_800, 1_800, 0));
    check(&bench);
}

#[test]
fn a_tax_is_on_the_nights_for_which_it_is_due() {
    let rule = |points, valid_from, valid_until| TaxRule {
        valid_from,
        valid_until,
        ..TaxRule::new("VAT", Percent::from_basis_points(points), false)
    };
    let mut hotel = spa();
    hotel.taxes = vec![rule(700, None, Some(date(DAY))), rule(1_900, Some(date("2026-12-25")), None)];
    hotel.tourist_taxes[0].nights_max = Some(2);
    let booked = unpaid(&open_with(hotel), 3);
    assert_eq!(lines(&booked, 0), [(24, 10_700), (24, 600), (25, 11_900), (25, 600), (26, 11_900)]);
}

#[test]
fn the_tax_at_the_hotel_is_paid_there_and_has_a_receipt() {
    let bench = open_with(spa());
    let paid = confirmed(&bench, &user("ann"), nights(DAY, 3));
    assert_eq!(
        payable(&bench, &paid, None, false),
        Err(Refusal::NotPayable(NotPayable::Paid)),
        "a repeated card payment"
    );
    let receipt = payable(&bench, &paid, None, true).unwrap();
    assert_eq!((receipt.amount, receipt.remaining), (money(1_800), 0));
    pay_sum(&bench, &paid, 2, money(1_800));
    assert_eq!(now(&bench, &paid).totals().balance, 0);
    // Each part of a refund goes back the way it came.
    bench.sent::<Payments>();
    let shorter = offer(&bench, &user("ann"), &paid, nights(DAY, 2), 1, 0).unwrap();
    assert_eq!(shorter.taxes_at_hotel[0].amount, 600, "one guest");
    assert_eq!(change_to(&bench, &user("ann"), &paid, shorter, None).unwrap().change.refund, 11_200);
    let changed = RefundReason::Changed;
    assert_eq!(refunds_ordered(&bench), [(2, 1_200, changed.clone()), (paid.id.0, 10_000, changed)]);
    check(&bench);
}

#[test]
fn part_payments_by_card_never_exceed_the_balance() {
    let bench = open_with(spa());
    let booked = unpaid(&bench, 3);
    let first = payable(&bench, &booked, Some(15_000), true).unwrap();
    assert_eq!((first.amount, first.remaining), (money(15_000), 16_800), "with the tax at the hotel");
    pay_sum(&bench, &booked, 1, money(15_000));
    let invalid = NotPayable::InvalidAmount { currency: booked.currency };
    let too_much = NotPayable::WrongAmount { due: money(16_800), in_full: false };
    for (wrong, why) in [(0, invalid.clone()), (-1, invalid), (16_801, too_much)] {
        assert_eq!(payable(&bench, &booked, Some(wrong), false), Err(Refusal::NotPayable(why)));
    }
    let rest = payable(&bench, &booked, None, true).unwrap();
    assert_eq!((rest.amount, rest.remaining), (money(16_800), 0));
    bench.sent::<Payments>();
    pay_sum(&bench, &booked, 2, money(16_801));
    assert_eq!(refunds_ordered(&bench), [(2, 16_801, RefundReason::TooLate)]);
    pay_sum(&bench, &booked, 3, money(16_800));
    assert_eq!((now(&bench, &booked).paid(), now(&bench, &booked).totals().balance), (31_800, 0));
    check(&bench);
}

#[test]
fn a_change_reverses_only_the_nights_that_it_touches() {
    let (bench, desk) = (open(), staff(hotel().id));
    let stays = check_in(&bench, &confirmed(&bench, &user("ann"), nights(DAY, 4)));
    bench.set_now(at("2026-12-27T09:00:00Z"));
    let single = offer(&bench, &desk, &stays, nights(DAY, 4), 1, SINGLE_FLEXIBLE).unwrap();
    let moved = change_to(&bench, &desk, &stays, single, None).unwrap().reservation;
    assert_eq!(lines(&moved, 5), [(27, -10_500), (27, 7_350)]);
    assert_eq!(moved.folio.lines[5].reverses, Some(4));
    let [payments::Command::RefundPayment(order)] = &bench.sent::<Payments>()[..] else {
        panic!("one refund")
    };
    assert_eq!(order.amount.amount, 3_150);
    assert_eq!(moved.totals().balance, -3_150, "owed until the money is on its way");
    report_refunds(&bench, &stays, stays.id.0, RefundSums { pending: 3_150, ..RefundSums::default() });
    assert_eq!(now(&bench, &stays).totals().balance, 0);
    report_refunds(&bench, &stays, stays.id.0, RefundSums { failed: 3_150, ..RefundSums::default() });
    assert_eq!(now(&bench, &stays).totals().balance, -3_150);
    check(&bench);
}

#[test]
fn an_upgrade_at_the_old_price_cannot_be_cashed_in() {
    let (bench, ann, desk) = (open(), user("ann"), staff(hotel().id));
    let held =
        hold(&bench, &ann, offers(&bench, nights(DAY, 2), 1, 1).unwrap().remove(SINGLE_FLEXIBLE).quote)
            .unwrap();
    pay(&bench, &held, 1);
    let quote = offer(&bench, &desk, &held, nights(DAY, 2), 1, 0).unwrap();
    let upgrade = ChangeStay {
        reservation: held.id,
        expect: None,
        quote,
        penalty: None,
        address: None,
        keep_price: true,
    };
    assert_eq!(bench.call(&ann, upgrade.clone()), Err(Refusal::Invalid(InvalidField::KeepPrice)));
    let upgraded = bench.call(&desk, upgrade).unwrap();
    assert_eq!((upgraded.reservation.total().amount, upgraded.reservation.totals().balance), (14_700, 0));
    let single = offer(&bench, &ann, &held, nights(DAY, 2), 1, SINGLE_FLEXIBLE).unwrap();
    let back = change_to(&bench, &ann, &held, single, None).unwrap();
    assert_eq!(
        (back.change.refund, back.reservation.paid(), back.reservation.totals().balance),
        (0, 14_700, 0)
    );
    check(&bench);
}

/// Four paid nights in a double for 105, which staff has changed to a single for 73.50 at the old price.
fn in_a_single_at_the_old_price() -> (ReservationBench, Reservation) {
    let (bench, desk) = (open(), staff(hotel().id));
    let paid = confirmed(&bench, &user("ann"), nights(DAY, 4));
    let quote = offer(&bench, &desk, &paid, nights(DAY, 4), 1, SINGLE_FLEXIBLE).unwrap();
    let request = ChangeStay {
        reservation: paid.id,
        expect: None,
        quote,
        penalty: None,
        address: None,
        keep_price: true,
    };
    let changed = bench.call(&desk, request).unwrap();
    assert_eq!((changed.change.penalty, changed.reservation.total().amount), (0, 42_000));
    (bench, changed.reservation)
}

#[test]
fn a_cheaper_room_at_the_old_price_is_refunded_like_the_old_room() {
    let ann = user("ann");
    let (bench, booked) = in_a_single_at_the_old_price();
    assert_eq!(cancel(&bench, &ann, booked.id).unwrap().paid(), 0);

    let (bench, booked) = in_a_single_at_the_old_price();
    let shorter = offer(&bench, &ann, &booked, nights(DAY, 3), 1, SINGLE_FLEXIBLE).unwrap();
    assert_eq!(change_to(&bench, &ann, &booked, shorter, None).unwrap().change.refund, 10_500);
    let double = offer(&bench, &ann, &booked, nights(DAY, 4), 1, 0).unwrap();
    let back = change_to(&bench, &ann, &booked, double, None).unwrap().change;
    assert_eq!(back.payable, 10_500);
    let receipt = payable(&bench, &booked, None, false).unwrap();
    assert_eq!(receipt.amount, money(10_500));
    check(&bench);

    let (bench, booked) = in_a_single_at_the_old_price();
    check_in(&bench, &booked);
    bench.set_now(at("2026-12-27T09:00:00Z"));
    let check_out = CheckOut::all(booked.id);
    let left = bench.call(&staff(hotel().id), check_out).unwrap();
    assert_eq!((left.penalty(), left.totals().charges), (8_400, 31_500 + 8_400));
    check(&bench);
}

#[test]
fn adding_a_night_and_giving_it_up_leaves_a_kept_price_as_it_was() {
    let ann = user("ann");
    for (booked_rate, new_rate) in [(0, SINGLE_FLEXIBLE), (SINGLE_FLEXIBLE, 0)] {
        let (bench, desk) = (open(), staff(hotel().id));
        let held =
            hold(&bench, &ann, offers(&bench, nights(DAY, 2), 1, 1).unwrap().remove(booked_rate).quote)
                .unwrap();
        pay(&bench, &held, 1);
        let quote = offer(&bench, &desk, &held, nights(DAY, 2), 1, new_rate).unwrap();
        let request = ChangeStay {
            reservation: held.id,
            expect: None,
            quote,
            penalty: None,
            address: None,
            keep_price: true,
        };
        let kept = bench.call(&desk, request.clone()).unwrap();
        assert_eq!(bench.call(&desk, request), Ok(kept), "a retry");
        let longer = offer(&bench, &ann, &held, nights(DAY, 3), 1, new_rate).unwrap();
        let longer = change_to(&bench, &ann, &held, longer, None).unwrap().change;
        pay_change(&bench, held.id, &longer, 2);
        let back = offer(&bench, &ann, &held, nights(DAY, 2), 1, new_rate).unwrap();
        let back = change_to(&bench, &ann, &held, back, None).unwrap();
        assert_eq!((back.change.refund, back.reservation.total()), (longer.payable, held.total()));
        check(&bench);
    }
}

#[test]
fn an_unpaid_tourist_tax_is_kept_from_a_refund() {
    let (bench, desk) = (open_with(spa()), staff(hotel().id));
    let stays = check_in(&bench, &confirmed(&bench, &user("ann"), nights(DAY, 4)));
    bench.set_now(at("2026-12-26T09:00:00Z"));
    bench
        .call(
            &desk,
            CheckOut {
                reservation: stays.id,
                stay: None,
                penalty: Some(money(10_000)),
                keep_price: false,
                expect: None,
            },
        )
        .unwrap();
    bench.advance_secs(24 * 3600);
    let [payments::Command::RefundPayment(order)] = &bench.sent::<Payments>()[..] else {
        panic!("one refund")
    };
    assert_eq!(order.amount.amount, 8_800);
}

#[test]
fn a_tax_on_another_charge_follows_that_charge_night_by_night() {
    let rule = |name, points| TaxRule::new(name, Percent::from_basis_points(points), false);
    let taxes = vec![
        TaxRule { valid_until: Some(date(DAY)), ..rule("Service", 1_000).of_kind(TaxKind::ServiceCharge) },
        TaxRule { base: domain::TaxBase::Compound, ..rule("GST", 900) },
    ];
    let booked = unpaid(&open_with(Hotel { taxes, ..hotel() }), 2);
    assert_eq!(lines(&booked, 0), [(24, 11_990), (25, 10_900)]);
}

#[test]
fn a_fee_keeps_its_share_of_the_taxes() {
    let (bench, ann) = (open(), user("ann"));
    let paid = confirmed(&bench, &ann, nights(DAY, 2));
    bench.set_now(at("2026-12-23T20:00:00Z"));
    let folio = cancel(&bench, &ann, paid.id).unwrap().folio;
    let kept: Vec<_> = folio.taxes(FolioItem::is_charge).iter().map(|tax| tax.amount).collect();
    assert_eq!(kept, [1_046, 800], "80 % of 13.08 and 10.00");
}

/// Four paid nights of 100, which staff has extended to six at the old price. The deadline has passed.
fn with_two_free_nights() -> (ReservationBench, Reservation) {
    let (bench, desk) = (open_with(spa()), staff(hotel().id));
    let paid = confirmed(&bench, &user("ann"), nights(DAY, 4));
    let quote = offer(&bench, &desk, &paid, nights(DAY, 6), 1, 0).unwrap();
    let longer = ChangeStay {
        reservation: paid.id,
        expect: None,
        quote,
        penalty: None,
        address: None,
        keep_price: true,
    };
    let longer = bench.call(&desk, longer).unwrap();
    assert_eq!((longer.change.quote.penalty(), longer.reservation.as_quote().penalty()), (32_000, 32_000));
    bench.set_now(at("2026-12-23T20:00:00Z"));
    (bench, longer.reservation)
}

#[test]
fn a_guest_cannot_keep_only_the_free_nights() {
    let (bench, booked) = with_two_free_nights();
    let last = offer(&bench, &user("ann"), &booked, nights("2026-12-28", 2), 1, 0).unwrap();
    assert_eq!(last.nightly, [10_000, 10_000]);
}

#[test]
fn nights_that_staff_gave_for_free_incur_no_fee() {
    for shortened_to in [6, 5, 4, 3] {
        let (bench, booked) = with_two_free_nights();
        if shortened_to < 6 {
            let shorter = change(&bench, &user("ann"), &booked, nights(DAY, shortened_to), 1).unwrap().change;
            let expected = if shortened_to == 3 { (8_000, 2_000) } else { (0, 0) };
            assert_eq!((shorter.penalty, shorter.refund), expected, "{shortened_to}");
        }
        assert_eq!(cancel(&bench, &user("ann"), booked.id).unwrap().paid(), 32_000, "{shortened_to}");
        check(&bench);
    }

    let (bench, booked) = with_two_free_nights();
    check_in(&bench, &booked);
    bench.set_now(at("2026-12-27T09:00:00Z"));
    let check_out = CheckOut::all(booked.id);
    let left = bench.call(&staff(hotel().id), check_out).unwrap();
    assert_eq!((left.penalty(), left.totals().charges), (8_000, 30_000 + 8_000 + 3 * 300));
    check(&bench);
}

#[test]
fn a_tourist_tax_that_staff_has_refunded_is_not_owed_again_after_a_change() {
    let mut prepaid = spa();
    prepaid.tourist_taxes[0].due = TaxDue::Online;
    let (bench, ann) = (open_with(prepaid), user("ann"));
    let paid = confirmed(&bench, &ann, nights(DAY, 3));
    goodwill(&bench, &paid, paid.paid(), &[]);
    let shorter = offer(&bench, &ann, &paid, nights(DAY, 2), 1, 0).unwrap();
    let totals = change_to(&bench, &ann, &now(&bench, &paid), shorter, None).unwrap().reservation.totals();
    assert_eq!((totals.charges, totals.balance, totals.refundable), (0, 0, 0));
    check(&bench);
}

#[test]
fn a_no_show_that_is_refunded_and_undone_has_to_be_paid_again() {
    let (bench, desk) = (open(), staff(hotel().id));
    let paid = confirmed(&bench, &user("ann"), nights(DAY, 2));
    bench.set_now(at("2026-12-24T20:00:00Z"));
    bench.call(&desk, NoShow::all(paid.id)).unwrap();
    goodwill(&bench, &paid, 21_000, &[]);
    assert_eq!(now(&bench, &paid).totals().balance, 0);
    let undone = bench
        .call(&desk, Undo { reservation: paid.id, stay: None, expect: None, action: DeskAction::NoShow })
        .unwrap();
    assert_eq!((undone.paid(), undone.totals().balance, undone.penalty()), (0, 21_000, 0));
    assert_eq!(payable(&bench, &paid, None, false).unwrap().amount, money(21_000));
    pay_sum(&bench, &paid, 2, money(21_000));
    assert_eq!(now(&bench, &paid).totals().balance, 0);
    check(&bench);
}

#[test]
fn an_early_departure_costs_a_fee_and_tourist_tax_for_the_nights_slept() {
    // The fee, and the refund after the tax of one night, which is unpaid.
    for (penalty, keep_price, fee) in
        [(None, false, 16_000), (Some(money(0)), false, 0), (None, true, 20_000)]
    {
        let (bench, desk) = (open_with(spa()), staff(hotel().id));
        let stays = check_in(&bench, &confirmed(&bench, &user("ann"), nights(DAY, 3)));
        bench.set_now(at("2026-12-25T09:00:00Z"));
        let check_out = CheckOut { reservation: stays.id, stay: None, penalty, keep_price, expect: None };
        let left = call_previewed(&bench, &desk, check_out.clone()).unwrap();
        assert_eq!((left.penalty(), left.totals().balance), (fee, fee + 600 - 20_000));
        let price = left.price();
        assert_eq!((price.total, price.nightly.len(), price.taxes_at_hotel[0].amount), (10_000, 1, 600));
        check(&bench);

        let undone = bench
            .call(
                &desk,
                Undo { reservation: stays.id, stay: None, expect: None, action: DeskAction::CheckOut },
            )
            .unwrap();
        assert_eq!((undone.totals(), undone.refund()), (stays.totals(), None));
        bench.call(&desk, check_out).unwrap();
        assert_eq!(refunds_ordered(&bench), [], "not while it can be undone");
        bench.advance_secs(24 * 3600);
        let refund = (fee < 19_400).then_some((stays.id.0, 19_400 - fee, RefundReason::Changed));
        assert_eq!(refunds_ordered(&bench), Vec::from_iter(refund));
        check(&bench);
    }
}

#[test]
fn a_guest_who_has_not_paid_and_leaves_early_owes_the_nights_slept_and_the_fee() {
    let (bench, desk) = (open_with(spa()), staff(hotel().id));
    let stays = check_in(&bench, &unpaid(&bench, 3));
    bench.set_now(at("2026-12-25T09:00:00Z"));
    let check_out = |penalty| {
        bench.call(
            &desk,
            CheckOut { reservation: stays.id, stay: None, penalty, keep_price: false, expect: None },
        )
    };
    let too_high = InvalidField::FeeAboveDifference { difference: 20_000 };
    assert_eq!(check_out(Some(money(20_001))), Err(Refusal::Invalid(too_high)));
    assert_eq!(check_out(None).unwrap().totals().due, 26_600);
    assert_eq!(payable(&bench, &stays, None, true).unwrap().amount, money(26_600));
}

#[test]
fn the_fee_of_an_early_departure_does_not_depend_on_part_payments() {
    // Of 300, one night is stayed. The fee for the others is 160.
    for paid in [5_000, 15_000, 28_000] {
        let (bench, desk) = (open_with(spa()), staff(hotel().id));
        let stays = check_in(&bench, &unpaid(&bench, 3));
        pay_sum(&bench, &stays, 1, money(paid));
        bench.set_now(at("2026-12-25T09:00:00Z"));
        let left = bench.call(&desk, CheckOut::all(stays.id));
        assert_eq!(left.unwrap().penalty(), 16_000, "{paid}");
    }
}

#[test]
fn after_a_part_payment_shortening_first_gains_nothing_over_cancelling() {
    let bench = open_with(spa());
    let booked = unpaid(&bench, 4);
    pay_sum(&bench, &booked, 1, money(35_000));
    bench.set_now(at("2026-12-23T20:00:00Z"));
    let guest = guest_session(&booked.link().subject());
    assert_eq!(now(&bench, &booked).penalty_at(bench.now()), 32_000);
    change(&bench, &guest, &booked, nights(DAY, 2), 1).unwrap();
    assert_eq!(cancel(&bench, &guest, booked.id).unwrap().paid(), 32_000);
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]

    /// After the deadline, with prices and a tax rate that do not divide evenly.
    #[test]
    fn changes_keep_the_folio_exact_and_never_lower_the_fee_of_a_cancellation(
        price in 1_001..30_000_i64,
        rate in 1..2_500_u16,
        steps in proptest::collection::vec((1..6_i32, 1..3_u32), 1..6),
    ) {
        let mut hotel = spa();
        hotel.taxes.push(TaxRule::new("Service", Percent::from_basis_points(rate), false).of_kind(TaxKind::ServiceCharge));
        hotel.room_types[0].rate_plans[0].amount = price;
        let (bench, ann) = (open_with(hotel), user("ann"));
        let paid = confirmed(&bench, &ann, nights(DAY, 3));
        bench.set_now(at("2026-12-23T20:00:00Z"));
        for (number, (length, rooms)) in (1..).zip(&steps) {
            let before = now(&bench, &paid).folio.lines;
            let Ok(made) = change(&bench, &ann, &paid, nights(DAY, *length), *rooms) else { continue };
            // A repeated step is a retry: it returns the change that has been paid already.
            if made.change.status == ChangeStatus::AwaitingPayment {
                pay_change(&bench, paid.id, &made.change, number);
            }
            let found = now(&bench, &paid);
            prop_assert_eq!(&found.folio.lines[..before.len()], &before[..], "lines are only appended");
            // The exact price with its tax, rounded half up.
            let exact = (price * i64::from(*length) * i64::from(*rooms) * (10_000 + i64::from(rate)) + 5_000) / 10_000;
            let fees = found.folio.sum(|item| *item == FolioItem::Fee { kind: FeeKind::Change });
            prop_assert_eq!((found.paid(), found.totals().due_for_stay), (exact + fees, 0));
            check(&bench);
        }
        // Each fee is rounded by itself.
        let kept = cancel(&bench, &ann, paid.id).unwrap().paid();
        prop_assert!(kept + steps.len() as i64 >= paid.as_quote().penalty(), "{kept} of {}", paid.as_quote().penalty());
    }
}
