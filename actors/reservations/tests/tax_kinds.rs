//! The taxes of posted charges and of fees.

use contracts::reservations::{
    CheckIn, CheckOut, ExternalStatus, FolioItem, NewLine, PostLine, Refusal, Reservation, Source,
};
use domain::{Hotel, Percent, PricePart, TaxBase, TaxKind, TaxRule};

use crate::common::*;
use crate::external::{external, record};

#[test]
fn a_posted_charge_has_a_vat_or_a_sales_tax_and_never_a_tourist_tax() {
    let rule = |name: &str, kind, points| {
        TaxRule::new(name, Percent::from_basis_points(points), false).of_kind(kind)
    };
    let taxes = vec![
        rule("Bed tax", TaxKind::Tourist, 500),
        rule("Service", TaxKind::ServiceCharge, 1_000),
        rule("Levy", TaxKind::Sales, 300),
        rule("State tax", TaxKind::Sales, 700),
        rule("USt.", TaxKind::Vat, 700),
        TaxRule { applies_to: PricePart::Other, ..rule("USt. 19", TaxKind::Vat, 1_900) },
    ];
    let (bench, clerk) = (open_with(Hotel { taxes, ..hotel() }), staff(hotel().id));
    let booked = confirmed(&bench, &user("ann"), nights("2026-12-24", 2));
    assert_eq!(booked.parts[0].taxes.len(), 5);
    for (points, name, kind) in
        [(1_900, "USt. 19", TaxKind::Vat), (700, "USt.", TaxKind::Vat), (300, "Levy", TaxKind::Sales)]
    {
        let tax = Percent::from_basis_points(points);
        let line = NewLine::Charge { description: "Flowers".into(), amount: 1_190, tax };
        let folio = bench.call(&clerk, PostLine::new(booked.id, line)).unwrap().reservation.folio;
        let line = folio.lines.last().unwrap();
        let own = &line.taxes[0];
        assert_eq!((line.amount, own.name.as_str(), own.kind, own.rate), (1_190, name, kind, Some(tax)));
    }
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn a_posted_charge_has_no_tax_or_one_of_the_rates_of_the_hotel() {
    let bed_tax = TaxRule::new("Bed tax", Percent::from_basis_points(300), false).of_kind(TaxKind::Tourist);
    let mut taxed = hotel();
    taxed.taxes.push(bed_tax);
    for (inn, listed) in [(taxed, vec![500, 700]), (Hotel { taxes: Vec::new(), ..hotel() }, Vec::new())] {
        let bench = open_with(inn);
        let booked = confirmed(&bench, &user("ann"), nights("2026-12-24", 2));
        let post = |points| {
            let tax = Percent::from_basis_points(points);
            let line = NewLine::Charge { description: "Flowers".into(), amount: 1_190, tax };
            bench.call(&staff(booked.hotel), PostLine::new(booked.id, line))
        };
        let rates: Vec<_> = listed.into_iter().map(Percent::from_basis_points).collect();
        for points in [7, 300, 9_100] {
            assert_eq!(post(points), Err(Refusal::UnlistedTaxRate { rates: rates.clone() }));
        }
        assert!(post(0).unwrap().reservation.folio.lines.last().unwrap().taxes.is_empty());
    }
}

#[test]
fn a_fee_has_vat_if_the_hotel_says_so_when_it_is_posted() {
    let is_fee = |item: &FolioItem| matches!(item, FolioItem::Fee { .. });
    for (vat_on_fees, taxes) in [(true, vec![1_046, 800]), (false, vec![800])] {
        let (bench, ann) = (open(), user("ann"));
        let paid = confirmed(&bench, &ann, nights("2026-12-24", 2));
        change_hotel(&bench, |hotel| hotel.vat_on_fees = vat_on_fees).unwrap();
        bench.set_now(at("2026-12-23T20:00:00Z"));
        let folio = cancel(&bench, &ann, paid.id).unwrap().folio;
        let kept: Vec<_> = folio.taxes(is_fee).iter().map(|tax| tax.amount).collect();
        assert_eq!((folio.sum(is_fee), kept), (16_800, taxes));
        change_hotel(&bench, |hotel| hotel.vat_on_fees = !vat_on_fees).unwrap();
        assert_eq!(read(&bench, &ann, paid.id).unwrap().folio.lines, folio.lines);
        assert_eq!(bench.violations(), [] as [String; 0]);
    }
}

/// A hotel with a tax of this kind, and a VAT that is due on it too.
fn with_vat_on(kind: TaxKind, [own, vat]: [u16; 2], included: bool, vat_on_fees: bool) -> ReservationBench {
    let rule = |name, points| TaxRule::new(name, Percent::from_basis_points(points), included);
    let taxes =
        vec![rule("Levy", own).of_kind(kind), TaxRule { base: TaxBase::Compound, ..rule("VAT", vat) }];
    open_with(Hotel { taxes, vat_on_fees, ..hotel() })
}

/// The sum of the fees, and their taxes.
fn fees(of: &Reservation) -> (i64, Vec<i64>) {
    let is_fee = |item: &FolioItem| matches!(item, FolioItem::Fee { .. });
    (of.folio.sum(is_fee), of.folio.taxes(is_fee).iter().map(|tax| tax.amount).collect())
}

#[test]
fn a_fee_keeps_its_service_charge_and_never_the_vat_on_a_tourist_tax() {
    for (kind, rates, included, vat_on_fees, expected) in [
        (TaxKind::ServiceCharge, [1_000, 900], false, true, (19_184, vec![1_600, 1_584])),
        (TaxKind::ServiceCharge, [1_000, 900], false, false, (19_184, vec![1_600])),
        (TaxKind::Tourist, [500, 700], false, true, (17_120, vec![1_120])),
        (TaxKind::Tourist, [500, 700], true, true, (15_238, vec![997])),
        (TaxKind::Tourist, [500, 700], true, false, (15_238, vec![])),
    ] {
        let (bench, ann) = (with_vat_on(kind, rates, included, vat_on_fees), user("ann"));
        let paid = confirmed(&bench, &ann, nights("2026-12-24", 2));
        bench.set_now(at("2026-12-23T20:00:00Z"));
        assert_eq!(fees(&cancel(&bench, &ann, paid.id).unwrap()), expected);
        assert_eq!(bench.violations(), [] as [String; 0]);
    }
}

#[test]
fn the_fee_of_an_early_departure_leaves_out_a_tourist_tax_like_that_of_a_cancellation() {
    for (included, expected) in [(false, (17_120, vec![1_120])), (true, (15_238, vec![997]))] {
        let (bench, clerk) = (with_vat_on(TaxKind::Tourist, [500, 700], included, true), staff(hotel().id));
        let paid = confirmed(&bench, &user("ann"), nights("2026-12-24", 2));
        bench.set_now(at("2026-12-24T17:00:00Z"));
        bench.call(&clerk, CheckIn::all(paid.id)).unwrap();
        assert_eq!(fees(&bench.call(&clerk, CheckOut::all(paid.id)).unwrap()), expected);
        assert_eq!(bench.violations(), [] as [String; 0]);
    }
}

#[test]
fn the_fee_of_an_imported_cancellation_has_vat_if_the_hotel_says_so() {
    for (vat_on_fees, taxes) in [(true, vec![1_000, 990]), (false, vec![1_000])] {
        let bench = with_vat_on(TaxKind::ServiceCharge, [1_000, 900], false, vat_on_fees);
        let source = Source::Import { id: "old".into(), name: None };
        let cancelled = external(source, ExternalStatus::Cancelled, nights("2026-12-24", 2), 23_980, 11_990);
        let id = record(&bench, cancelled).reservation;
        assert_eq!(fees(&read(&bench, &staff(hotel().id), id).unwrap()), (11_990, taxes));
    }
}
