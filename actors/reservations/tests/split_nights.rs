//! Another payer takes over a part of a night.

use contracts::payments::HotelMethod;
use contracts::reservations::{
    Cancel, CompanyDetails, CreateCompany, FolioItem, GetReport, InvalidField, IssueInvoice, MoveLines,
    NewLine, Nights, Payer, Refusal, Reservation, SplitLine,
};
use domain::{Hotel, Money, Percent, TaxKind, TaxRule};

use crate::change_stay::change;
use crate::common::*;
use crate::companies::details;
use crate::discounts::{now, plain, post, reverse, waiver};
use crate::invoices::{receive, to_company, unpaid};
use crate::reinstate::reinstate;
use crate::rooms::clerk;

const DAY: &str = "2026-12-24";
const GUEST: Payer = Payer::Guest(1);

/// Two unpaid nights as lines 1 and 2, and a minibar as line 3.
fn booked(hotel: Hotel) -> (ReservationBench, Reservation) {
    let bench = open_with(with_other_vat(Hotel { vat_id: Some("DE123456789".into()), ..hotel }));
    let found = unpaid(&bench);
    (bench, found)
}

fn company(bench: &ReservationBench) -> Payer {
    let details = CompanyDetails { rate_plans: Vec::new(), code: None, ..details() };
    Payer::Company(bench.call(&clerk(), CreateCompany { hotel: hotel().id, details }).unwrap().id)
}

fn split(
    bench: &ReservationBench,
    of: &Reservation,
    (line, amount): (u32, i64),
    payer: Payer,
) -> Result<Reservation, Refusal> {
    bench.call(&clerk(), SplitLine { reservation: of.id, line, amount, payer: Some(payer), expect: None })?;
    Ok(now(bench, of))
}

/// The payer, the amount and the VAT of each standing line of a share.
fn shares(bench: &ReservationBench, of: &Reservation) -> Vec<(Payer, i64, i64)> {
    let found = now(bench, of);
    let lines = found.folio.standing().filter(|(_, line)| line.item.is_share());
    lines.map(|(_, line)| (line.payer, line.amount, line.taxes[0].amount)).collect()
}

#[test]
fn two_guests_get_their_own_invoices_and_no_report_changes() {
    let (bench, found) = booked(plain());
    let nights = Nights { from: date("2026-11-23"), to: date("2026-12-26") };
    let report = || bench.call(&clerk(), GetReport { hotel: found.hotel, nights }).unwrap();
    let expected = report();
    split(&bench, &found, (1, 8_000), GUEST).unwrap();
    // 27.00 of 107.00 keep 1.77 of the 7.00.
    assert_eq!(shares(&bench, &found), [(Payer::Booker, -8_000, -523), (GUEST, 8_000, 523)]);
    assert_eq!(report(), expected);
    for (payer, lines, sums) in
        [(Payer::Booker, vec![1, 2, 4], (13_400, 877)), (GUEST, vec![5], (8_000, 523))]
    {
        let request = IssueInvoice { payer: Some(payer), ..to_company(&found, Some(lines.as_slice())) };
        let content = bench.call(&clerk(), request).unwrap().invoice.content;
        assert_eq!((content.total, content.vat[0].amount), sums);
        assert!(content.lines.iter().all(|line| !line.is_discount));
    }
    assert!(!now(&bench, &found).has_outdated_invoice());
    assert_eq!(split(&bench, &found, (1, 100), GUEST), Err(Refusal::NotSplittable { is_invoiced: true }));
}

#[test]
fn shares_and_discounts_together_do_not_exceed_the_night() {
    let (bench, found) = booked(plain());
    let refused = Err(Refusal::NotSplittable { is_invoiced: false });
    assert_eq!(split(&bench, &found, (1, 8_000), Payer::Booker), refused);
    split(&bench, &found, (1, 8_000), GUEST).unwrap();
    assert_eq!(split(&bench, &found, (5, 100), Payer::Booker), refused);
    let at_most = |max| Some(Refusal::Invalid(InvalidField::Amount { min: 1, max, increment: 1 }));
    assert_eq!(post(&bench, &found, NewLine::discount(2_701, &[1])).err(), at_most(2_700));
    post(&bench, &found, NewLine::discount(700, &[1])).unwrap();
    assert_eq!(split(&bench, &found, (1, 2_001), GUEST).err(), at_most(2_000));
    let after = split(&bench, &found, (1, 2_000), GUEST).unwrap();
    assert_eq!([Payer::Booker, GUEST].map(|payer| after.totals_of(payer).balance), [11_890, 10_000]);
}

#[test]
fn a_share_lapses_with_its_night_follows_a_new_tax_and_is_reversed_by_either_line() {
    for line in [4, 5] {
        let (bench, found) = booked(plain());
        split(&bench, &found, (1, 8_000), GUEST).unwrap();
        let both = split(&bench, &found, (2, 5_000), GUEST).unwrap();
        change(&bench, &clerk(), &both, nights(DAY, 1), 1).unwrap();
        assert_eq!(shares(&bench, &found), [(Payer::Booker, -8_000, -523), (GUEST, 8_000, 523)]);
        change_hotel(&bench, |hotel| hotel.taxes[0].rate = Percent::from_basis_points(1_000)).unwrap();
        bench.advance_secs(1);
        // 27.00 of 107.00 keep 2.46 of the 9.73.
        assert_eq!(shares(&bench, &found), [(Payer::Booker, -8_000, -727), (GUEST, 8_000, 727)]);
        reverse(&bench, &found, line).unwrap();
        assert!(shares(&bench, &found).is_empty());
    }
}

#[test]
fn a_share_stays_when_the_rest_moves_and_ends_when_its_payer_gets_the_night() {
    let (bench, found) = booked(plain());
    let firm = company(&bench);
    split(&bench, &found, (1, 8_000), firm).unwrap();
    for (payer, expected, billed) in
        [(GUEST, vec![(GUEST, -8_000, -523), (firm, 8_000, 523)], 8_000), (firm, Vec::new(), 10_700)]
    {
        let request = MoveLines { reservation: found.id, lines: vec![1], payer, expect: None };
        assert_eq!(bench.call(&clerk(), request).unwrap().company_total(), billed);
        assert_eq!(shares(&bench, &found), expected);
    }
}

#[test]
fn a_company_pays_its_part_of_the_fee_and_gets_its_share_back_with_the_stay() {
    let (bench, found) = booked(plain());
    let firm = company(&bench);
    split(&bench, &found, (1, 8_000), firm).unwrap();
    // A quarter of 214.00, and so of 134.00 and 80.00.
    let penalty = Some(Money::new(5_350, found.currency));
    let cancelled = bench
        .call(&clerk(), Cancel { reservation: found.id, expect: None, penalty, refunds_at_day_end: false })
        .unwrap();
    assert_eq!(
        [Payer::Booker, firm].map(|payer| cancelled.folio.sum_of(payer, FolioItem::is_fee)),
        [3_350, 2_000]
    );
    assert!(shares(&bench, &found).is_empty());
    reinstate(&bench, &found).unwrap();
    assert_eq!(shares(&bench, &found), [(Payer::Booker, -8_000, -523), (firm, 8_000, 523)]);
    assert_eq!(receive(&bench, &found, 1, HotelMethod::Cash, 13_400).refund_with(5_350), 10_050);
}

#[test]
fn a_tourist_tax_in_the_price_of_a_split_night_is_waived_in_full() {
    // 112.00 are 100.00, 7.00 of VAT and 5.00 of tourist tax.
    let mut inn = plain();
    inn.room_types[0].rate_plans[0].amount = 11_200;
    let tax = TaxRule::new("City tax", Percent::from_basis_points(500), true);
    inn.taxes.push(TaxRule { kind: TaxKind::Tourist, ..tax });
    let (bench, found) = booked(inn);
    split(&bench, &found, (1, 8_000), GUEST).unwrap();
    let waived = post(&bench, &found, waiver(found.stays[0].guests())).unwrap().reservation;
    assert_eq!(waived.folio.discount(), 1_000);
    assert_eq!(shares(&bench, &found), [(Payer::Booker, -8_000, -523), (GUEST, 8_000, 523)]);
}
