//! New taxes reach the open nights and extras of existing reservations.

use contracts::channels::{ChannelBooking, IncludedCharge};
use contracts::reservations::{
    CheckIn, ExtraChoice, FolioItem, GetOffers, GetTaxProgress, NewLine, PostLine, PreviewTaxes, Refusal,
    Reservation, TaxProgress,
};
use domain::{
    Extra, ExtraId, ExtraUnit, Hotel, Money, Percent, PricePart, TaxDue, TaxKind, TaxRule, TouristTax,
};
use protocol::Principal;

use crate::change_stay::{change, change_to, check, offer, pay_change};
use crate::common::*;
use crate::companies::booking;
use crate::reinstate::reinstate;
use crate::several_rooms::{for_change, one_room};
use crate::tourist_tax::tax;
use crate::transfer::{import, successor};

const DAY: &str = "2026-12-24";

fn desk() -> Principal {
    staff(hotel().id)
}

fn vat(percent: u16, included: bool) -> TaxRule {
    TaxRule::new("VAT", Percent::from_basis_points(percent * 100), included)
}

/// The rate `old` on the first night, and then `new`.
fn rates(old: TaxRule, new: TaxRule) -> Vec<TaxRule> {
    vec![
        TaxRule { valid_until: Some(date(DAY)), ..old },
        TaxRule { valid_from: Some(date(DAY).plus_days(1)), ..new },
    ]
}

/// Doubles at 100, with 10 % VAT.
fn inn(included: bool) -> Hotel {
    Hotel { taxes: vec![vat(10, included)], ..hotel() }
}

fn progress(bench: &ReservationBench) -> TaxProgress {
    bench.call(&desk(), GetTaxProgress { hotel: hotel().id }).unwrap()
}

/// Changes the hotel, and runs one batch.
fn save(bench: &ReservationBench, edit: impl FnOnce(&mut Hotel)) {
    change_hotel(bench, edit).unwrap();
    bench.advance_secs(1);
    check(bench);
}

fn stored(bench: &ReservationBench, of: &Reservation) -> Reservation {
    read(bench, &desk(), of.id).unwrap()
}

/// The percentage and the amount of each tax in the charges.
fn percentages(found: &Reservation) -> Vec<(i128, i64)> {
    let taxes = found.folio.taxes(FolioItem::is_charge);
    let mut sums: Vec<_> =
        taxes.iter().filter_map(|tax| Some((tax.rate?.millionths() / 10_000, tax.amount))).collect();
    sums.sort_unstable();
    sums
}

#[test]
fn an_included_tax_keeps_the_price_and_discounts_follow() {
    let bench = open_with(inn(true));
    let paid = confirmed(&bench, &user("ann"), nights(DAY, 2));
    confirmed(&bench, &user("bob"), nights("2026-12-20", 1));
    bench.call(&desk(), PostLine::new(paid.id, NewLine::discount(2_000, &[2]))).unwrap();
    let taxes = rates(vat(10, true), vat(25, true));
    let request = PreviewTaxes { hotel: Box::new(Hotel { taxes: taxes.clone(), ..hotel() }) };
    let preview = bench.call(&desk(), request).unwrap();
    assert_eq!((preview.count, preview.difference, preview.shown[0].reservation), (1, 0, paid.id));
    assert_eq!(preview.tax_difference, 909 + 1_600 - percentages(&stored(&bench, &paid))[0].1);
    save(&bench, |hotel| hotel.taxes = taxes);
    let found = stored(&bench, &paid);
    assert_eq!(percentages(&found), [(10, 909), (25, 1_600)]);
    assert_eq!((found.booked_total(), found.folio.discount()), (20_000, 2_000));
    assert_eq!(progress(&bench), TaxProgress { changed: 1, remaining: 0 });
    // A new name is no new tax.
    save(&bench, |hotel| hotel.taxes[1].name = "MwSt.".into());
    assert_eq!(stored(&bench, &paid).version, found.version);
}

#[test]
fn a_tax_that_has_not_changed_is_not_rounded_again() {
    let city = TaxRule::new("City tax", Percent::from_basis_points(500), false).of_kind(TaxKind::Sales);
    for (price, absorbs_tax_changes) in (10_005..10_015).flat_map(|price| [(price, false), (price, true)]) {
        let mut inn = Hotel { taxes: vec![vat(10, true), city.clone()], absorbs_tax_changes, ..hotel() };
        inn.room_types[0].rate_plans[0].amount = price;
        let bench = open_with(inn);
        let paid = confirmed(&bench, &user("ann"), nights(DAY, 3));
        save(&bench, |hotel| hotel.taxes.splice(..1, rates(vat(10, true), vat(25, true))).for_each(drop));
        let found = stored(&bench, &paid);
        assert_eq!(percentages(&found)[2].0, 25);
        assert_eq!((found.as_quote().nightly, found.balance()), (vec![price; 3], 0));
    }
}

#[test]
fn a_line_that_rounds_a_tax_is_kept_when_another_tax_changes() {
    let city = TaxRule::new("City tax", Percent::from_basis_points(500), false).of_kind(TaxKind::Sales);
    let mut rounded = 0;
    for (price, absorbs_tax_changes) in (10_005..10_015).flat_map(|price| [(price, false), (price, true)]) {
        let mut inn = Hotel { taxes: vec![vat(10, true), city.clone()], absorbs_tax_changes, ..hotel() };
        inn.room_types[0].rate_plans[0].amount = price;
        let bench = open_with(inn);
        let held = hold(&bench, &user("ann"), quote(&bench, nights(DAY, 4), 2)).unwrap();
        pay(&bench, &held, 1);
        let shorter = for_change(&bench, &desk(), &held, one_room(1, nights(DAY, 3), 2)).unwrap().remove(0);
        change_to(&bench, &desk(), &held, shorter, None).unwrap();
        let before = stored(&bench, &held);
        rounded +=
            before.folio.standing().filter(|(_, line)| matches!(line.item, FolioItem::Tax { .. })).count();
        save(&bench, |hotel| hotel.taxes.splice(..1, rates(vat(10, true), vat(25, true))).for_each(drop));
        let found = stored(&bench, &held);
        assert_eq!(percentages(&found)[2].0, 25);
        assert_eq!(
            (found.as_quote().nightly, found.balance()),
            (before.as_quote().nightly, before.balance())
        );
    }
    assert!(rounded > 0);
}

#[test]
fn an_added_tax_changes_the_balance_and_moves_no_money() {
    let bench = open_with(inn(false));
    let paid = confirmed(&bench, &user("ann"), nights(DAY, 2));
    // The balance, and the parts of it that are left to staff and that would be refunded automatically.
    for (percent, expected) in [(25, (3_000, 3_000, 0)), (5, (-1_000, 0, 0)), (10, (0, 0, 0))] {
        save(&bench, |hotel| hotel.taxes = vec![vat(percent, false)]);
        let found = stored(&bench, &paid);
        assert_eq!((found.balance(), found.folio.left_to_staff, found.totals().refundable), expected);
        assert_eq!(refunds_ordered(&bench), []);
    }
}

#[test]
fn a_total_that_is_kept_lowers_the_price() {
    for is_of_portal in [false, true] {
        let bench = open_with(Hotel { absorbs_tax_changes: !is_of_portal, ..inn(false) });
        let booked = if is_of_portal {
            portal::applied(&bench, portal::booking(1, [portal::room(nights(DAY, 2), 22_000)]))
        } else {
            confirmed(&bench, &user("ann"), nights(DAY, 2))
        };
        save(&bench, |hotel| hotel.taxes = rates(vat(10, false), vat(25, false)));
        let found = stored(&bench, &booked);
        assert_eq!((found.booked_total(), percentages(&found)), (22_000, vec![(10, 1_000), (25, 2_200)]));
        if is_of_portal {
            // The lower price is no change by the desk, with which this one would clash.
            let dearer = portal::applied(&bench, portal::booking(2, [portal::room(nights(DAY, 2), 23_500)]));
            assert_eq!(dearer.booked_total(), 23_500);
        }
    }
}

#[test]
fn closed_nights_keep_their_taxes_when_a_portal_extends_the_stay() {
    for tourist_tax in [0, 200] {
        let message = |revision: u64, length: i32, price: i64| {
            let amount = Money::new(tourist_tax * i64::from(length), hotel().currency);
            ChannelBooking {
                included: vec![IncludedCharge { is_tourist_tax: true, name: "Tax".into(), amount }],
                ..portal::booking(revision, [portal::room(nights(DAY, length), price + amount.amount)])
            }
        };
        let bench = open_with(inn(true));
        let booked = portal::applied(&bench, message(1, 2, 22_000));
        bench.set_now(at("2026-12-24T16:00:00Z"));
        bench.call(&desk(), CheckIn::all(booked.id)).unwrap();
        bench.set_now(at("2026-12-25T09:00:00Z"));
        save(&bench, |hotel| hotel.taxes = vec![vat(25, true)]);
        assert_eq!(percentages(&stored(&bench, &booked)), [(10, 1_000), (25, 2_200)]);
        let longer = portal::applied(&bench, message(2, 3, 36_000));
        assert_eq!(longer.booked_total(), 36_000 + 3 * tourist_tax);
        assert_eq!(percentages(&longer), [(10, 1_000), (25, 5_000)]);
    }
}

#[test]
fn a_portal_s_new_total_is_kept_to_the_cent_beside_an_added_tax() {
    let city = TaxRule::new("City tax", Percent::from_basis_points(500), false).of_kind(TaxKind::Sales);
    let message = |revision, total| portal::booking(revision, [portal::room(nights(DAY, 3), total)]);
    for total in 31_525..31_540 {
        let bench = open_with(Hotel { taxes: vec![vat(10, true), city.clone()], ..hotel() });
        let booked = portal::applied(&bench, message(1, 31_532));
        bench.set_now(at("2026-12-24T16:00:00Z"));
        bench.call(&desk(), CheckIn::all(booked.id)).unwrap();
        bench.set_now(at("2026-12-25T09:00:00Z"));
        save(&bench, |hotel| hotel.taxes[0] = vat(25, true));
        let changed = portal::applied(&bench, message(2, total));
        assert_eq!((changed.booked_total(), changed.totals().charges), (total, total));
        assert_eq!(changed.as_quote().nightly[0], booked.as_quote().nightly[0]);
        check(&bench);
    }
}

#[test]
fn holds_and_pending_changes_get_the_new_rate_when_they_are_paid() {
    let (bench, ann) = (open_with(inn(false)), user("ann"));
    let held = hold(&bench, &user("bob"), quote(&bench, nights(DAY, 1), 1)).unwrap();
    let paid = confirmed(&bench, &ann, nights(DAY, 1));
    let pending = change(&bench, &ann, &paid, nights(DAY, 2), 1).unwrap().change;
    save(&bench, |hotel| hotel.taxes = vec![vat(25, false)]);
    open_payment(&bench, held.id, 1);
    pay(&bench, &held, 1);
    pay_change(&bench, paid.id, &pending, 2);
    assert_eq!([&held, &paid].map(|one| stored(&bench, one).balance()), [1_500, 3_000]);
    check(&bench);
}

#[test]
fn a_reinstated_booking_gets_the_new_rate_also_on_another_server() {
    let bench = open_with(inn(true));
    let booked = bench.call(&desk(), booking(&bench, None, DAY, 1)).unwrap();
    cancel(&bench, &desk(), booked.id).unwrap();
    save(&bench, |hotel| hotel.taxes = vec![vat(25, true)]);
    let next = successor(&bench);
    import(&bench, &next);
    for server in [&bench, &next] {
        assert_eq!(percentages(&reinstate(server, &booked).unwrap()), [(25, 2_000)]);
    }
}

#[test]
fn an_offer_for_a_change_expires_with_the_taxes_of_its_reservation() {
    let bench = open_with(inn(false));
    let paid = confirmed(&bench, &user("ann"), nights(DAY, 2));
    let shorter = offer(&bench, &desk(), &paid, nights(DAY, 1), 1, 0).unwrap();
    save(&bench, |hotel| hotel.taxes = vec![vat(25, false)]);
    assert_eq!(change_to(&bench, &desk(), &paid, shorter, None).unwrap_err(), Refusal::OfferExpired);
    assert_eq!(change(&bench, &desk(), &paid, nights(DAY, 1), 1).unwrap().reservation.booked_total(), 12_500);
}

#[test]
fn a_tourist_tax_gets_a_season_and_its_waiver_follows() {
    let low = TouristTax { id: "low".into(), ..tax("Kurtaxe", TaxDue::AtHotel) };
    let bench = open_with(Hotel { tourist_taxes: vec![low.clone()], ..inn(true) });
    let paid = confirmed(&bench, &user("ann"), nights(DAY, 3));
    let waiver = NewLine::TaxWaiver { persons: 1, reason: "On business".into() };
    assert_eq!(bench.call(&desk(), PostLine::new(paid.id, waiver)).unwrap().reservation.balance(), 900);
    let high =
        TouristTax { id: "high".into(), amount: 500, valid_from: Some(date("2026-12-25")), ..low.clone() };
    save(&bench, |hotel| {
        hotel.tourist_taxes = vec![TouristTax { valid_until: Some(date(DAY)), ..low }, high];
    });
    assert_eq!(stored(&bench, &paid).balance(), 300 + 2 * 500);
}

#[test]
fn an_extra_has_the_rate_of_each_night() {
    let other =
        |id: &str, percent| TaxRule { id: id.into(), applies_to: PricePart::Other, ..vat(percent, false) };
    let mut inn = Hotel { taxes: vec![other("old", 10)], ..hotel() };
    let id = ExtraId::of_name(inn.id, "Parking");
    inn.extras = vec![Extra {
        id,
        name: "Parking".into(),
        amount: 1_000,
        per: ExtraUnit::Night,
        quantity_max: None,
        tax: Some(inn.item_tax(&inn.taxes[0])),
        is_compulsory: false,
        room_type_names: Vec::new(),
    }];
    let bench = open_with(inn);
    let offered = || {
        let extras = Some(vec![ExtraChoice { extra: id, quantity: None }]);
        let request = GetOffers { extras, ..GetOffers::new(hotel().id, nights(DAY, 3), 2, 1) };
        bench.call(&desk(), request).unwrap().offers.remove(0).quote
    };
    let held = hold(&bench, &user("ann"), offered()).unwrap();
    open_payment(&bench, held.id, 1);
    pay(&bench, &held, 1);
    save(&bench, |hotel| {
        hotel.taxes = rates(other("old", 10), other("new", 25));
        hotel.extras[0].tax = Some(hotel.item_tax(&hotel.taxes[0]));
    });
    let found = stored(&bench, &held);
    assert_eq!((found.booked_total(), percentages(&found)), (33_600, vec![(10, 100), (25, 500)]));
    assert_eq!(offered().total, 33_600);
}

#[test]
fn many_reservations_take_several_turns_and_a_later_change_begins_again() {
    let mut large = inn(false);
    large.room_types[0].rooms = 40;
    let bench = open_with(large);
    let book = |number| confirmed(&bench, &user(&format!("guest{number}")), nights(DAY, 1));
    let all: Vec<_> = (0..30).map(book).collect();
    save(&bench, |hotel| hotel.taxes = vec![vat(52, false)]);
    assert_eq!(progress(&bench), TaxProgress { changed: 25, remaining: 5 });
    save(&bench, |hotel| hotel.taxes = vec![vat(25, false)]);
    bench.advance_secs(1);
    assert_eq!(progress(&bench), TaxProgress { changed: 30, remaining: 0 });
    assert!(all.iter().all(|one| stored(&bench, one).balance() == 1_500));
}
