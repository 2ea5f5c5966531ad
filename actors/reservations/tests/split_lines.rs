//! A charge is split into two lines.

use contracts::reservations::{
    GetReport, InvalidField, NewLine, Nights, Payer, PostLine, Refusal, Reservation, ReverseLine, SplitLine,
};

use crate::common::*;
use crate::invoices::{open_inn, to_company, unpaid};
use crate::rooms::clerk;

/// The line of the minibar, for 11.90 with 1.90 of VAT.
const MINIBAR: u32 = 5;

const GUEST: Payer = Payer::Guest(1);

fn split(bench: &ReservationBench, of: &Reservation, line: u32, amount: i64) -> Result<Reservation, Refusal> {
    let reply = bench
        .call(&clerk(), SplitLine { reservation: of.id, line, amount, payer: Some(GUEST), expect: None });
    assert_eq!(bench.violations(), [] as [String; 0]);
    reply
}

#[test]
fn the_parts_share_the_taxes_and_the_discount_and_no_report_changes() {
    // The part, the discount, the part's VAT, and the balance of its payer.
    for (amount, discount, vat, owed) in
        [(400, 500, 64, 232), (400, 1_190, 64, 0), (1, 1_189, 0, 0), (1_189, 1, 190, 1_188)]
    {
        let bench = open_inn();
        let lower = PostLine::new(unpaid(&bench).id, NewLine::discount(discount, &[MINIBAR]));
        let before = bench.call(&clerk(), lower).unwrap().reservation;
        let nights = Nights { from: date("2026-11-23"), to: date("2026-12-26") };
        let sums = |of: &Reservation| {
            let report = bench.call(&clerk(), GetReport { hotel: of.hotel, nights }).unwrap();
            (of.folio.balance(), of.folio.discount(), of.folio.taxes(|_| true), report)
        };
        let expected = sums(&before);
        let after = split(&bench, &before, MINIBAR, amount).unwrap();
        assert_eq!(sums(&after), expected);
        let parts = after.folio.standing().filter(|(_, line)| line.split_from == Some(MINIBAR));
        assert_eq!(
            parts.map(|(_, line)| (line.payer, line.amount, line.taxes[0].amount)).collect::<Vec<_>>(),
            [(GUEST, amount, vat), (Payer::Booker, 1_190 - amount, 190 - vat)]
        );
        assert_eq!(after.totals_of(GUEST).balance, owed);
    }
}

#[test]
fn only_a_standing_charge_without_an_invoice_is_split_and_no_tax() {
    let bench = open_inn();
    let booked = unpaid(&bench);
    let refused = |is_invoiced| Err(Refusal::NotSplittable { is_invoiced });
    assert_eq!(split(&bench, &booked, 2, 400), refused(false));
    assert_eq!(split(&bench, &booked, 99, 400), Err(Refusal::NoSuchLine));
    for amount in [0, 1_190] {
        let range = InvalidField::Amount { min: 1, max: 1_189, increment: 1 };
        assert_eq!(split(&bench, &booked, MINIBAR, amount), Err(Refusal::Invalid(range)));
    }
    // Its reversal is line 6, and its parts are 7 and 8.
    split(&bench, &booked, MINIBAR, 400).unwrap();
    assert_eq!(split(&bench, &booked, MINIBAR, 400), refused(false));
    let reverse = |line| {
        let request = ReverseLine { reservation: booked.id, line, reason: None, expect: None };
        bench.call(&clerk(), request).map(|posted| posted.reservation.folio.balance())
    };
    assert_eq!([reverse(MINIBAR), reverse(7)], [Err(Refusal::NotReversible), Ok(21_790)]);
    bench.call(&clerk(), to_company(&booked, Some(&[8]))).unwrap();
    assert_eq!(split(&bench, &booked, 8, 100), refused(true));
}
