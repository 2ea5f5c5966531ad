//! Each payer has their own lines, payments and invoices.

use contracts::payments::{HotelMethod, NotPayable, Payable};
use contracts::reservations::{
    Buyer, CheckIn, CheckOut, CompanyDetails, CreateCompany, DeskAction, FolioItem, GetInvoice, GetPayable,
    InvalidField, InvoiceStatus, IssueCreditNote, IssueInvoice, MoveLines, NewLine, NoShow, PaidBy, Payer,
    PaymentSucceeded, PostLine, PostalAddress, Refusal, RequestPayment, Reservation, ReverseLine, Routing,
    SetRouting, Undo,
};
use contracts::scope;
use domain::{CompanyId, Hotel, Money, PaymentId, Percent};
use protocol::Principal;

use crate::collection::{DAY, DEPOSIT, booked_with, charges, go_to};
use crate::common::*;
use crate::rooms::clerk;

const FIRST: Payer = Payer::Guest(1);
const SECOND: Payer = Payer::Guest(2);

/// Two doubles for two nights at 105.00, which the booker has paid, on the afternoon of their arrival.
fn party() -> (ReservationBench, Reservation) {
    let bench = open_with(Hotel { vat_id: Some("DE123456789".into()), ..hotel() });
    let held = hold(&bench, &user("ann"), quote(&bench, nights(DAY, 2), 2)).unwrap();
    pay(&bench, &held, 1);
    bench.set_now(at("2026-12-24T16:00:00Z"));
    let booked = read(&bench, &clerk(), held.id).unwrap();
    (bench, booked)
}

fn route(of: &Reservation, rooms: PaidBy, others: PaidBy) -> SetRouting {
    SetRouting { reservation: of.id, routing: Routing { rooms, others }, moves_lines: true, expect: None }
}

fn move_to(of: &Reservation, lines: &[u32], payer: Payer) -> MoveLines {
    MoveLines { reservation: of.id, lines: lines.to_vec(), payer, expect: None }
}

fn minibar(of: &Reservation, stay: u16, amount: i64) -> PostLine {
    let line = NewLine::Charge { description: "Minibar".into(), amount, tax: Percent::default() };
    PostLine { stay: Some(stay), ..PostLine::new(of.id, line) }
}

fn payable(
    bench: &ReservationBench,
    of: &Reservation,
    amount: Option<i64>,
    payer: Payer,
) -> Result<Payable, Refusal> {
    let amount = amount.map(|amount| Money::new(amount, of.currency));
    bench.call(&clerk(), GetPayable { reservation: of.id, amount, at_hotel: true, payer: Some(payer) })
}

fn pay_cash(bench: &ReservationBench, of: &Reservation, payment: u128, amount: i64, payer: Option<Payer>) {
    let (payment, amount, method) =
        (PaymentId(payment), Money::new(amount, of.currency), Some(HotelMethod::Cash));
    let paid = PaymentSucceeded {
        reservation: of.id,
        payment,
        amount,
        method,
        by: None,
        invoice: None,
        payer,
        value_date: None,
    };
    bench.call(&payments(), paid).unwrap();
}

fn invoice(
    bench: &ReservationBench,
    of: &Reservation,
    payer: Option<Payer>,
    lines: Option<Vec<u32>>,
) -> Result<InvoiceStatus, Refusal> {
    let address = PostalAddress {
        street: "Kai 1".into(),
        city: "Hamburg".into(),
        country: "DE".into(),
        ..PostalAddress::default()
    };
    let request = IssueInvoice {
        reservation: of.id,
        buyer: Buyer { name: "Bo".into(), address, vat_id: None, reference: None },
        payer,
        lines,
        paid: None,
        payment_days: None,
        language: None,
        is_test: false,
        letterhead: "{}".into(),
        expect: None,
        as_bill: false,
    };
    bench.call(&clerk(), request)
}

/// The balances of the booker and of the guests of both rooms.
#[track_caller]
fn balances(bench: &ReservationBench, of: &Reservation) -> [i64; 3] {
    assert_eq!(bench.violations(), [] as [String; 0]);
    let found = read(bench, &clerk(), of.id).unwrap();
    [Payer::Booker, FIRST, SECOND].map(|payer| found.totals_of(payer).balance)
}

/// The numbers of the standing nights of a stay.
fn nights_of(of: &Reservation, stay: u16) -> Vec<u32> {
    let lines = of.folio.standing().filter(|(_, line)| line.item.is_of_night() && line.stay == Some(stay));
    lines.map(|(number, _)| number).collect()
}

#[test]
fn the_couple_pays_the_rooms_and_each_guest_their_minibar() {
    let (bench, booked) = party();
    bench.call(&clerk(), minibar(&booked, 1, 900)).unwrap();
    bench.call(&clerk(), route(&booked, PaidBy::Booker, PaidBy::Guests)).unwrap();
    bench.call(&clerk(), CheckIn::all(booked.id)).unwrap();
    let second = bench.call(&clerk(), minibar(&booked, 2, 500)).unwrap().number;
    assert_eq!(balances(&bench, &booked), [0, 900, 500]);

    let receipt = payable(&bench, &booked, None, FIRST).unwrap();
    assert_eq!((receipt.amount.amount, receipt.rooms), (900, 1));
    assert_eq!(payable(&bench, &booked, None, Payer::Booker), Err(Refusal::NotPayable(NotPayable::Paid)));
    let link = RequestPayment { reservation: booked.id, amount: Some(receipt.amount), expect: None };
    assert_eq!(bench.call(&clerk(), link).map(drop), Err(Refusal::NotPayable(NotPayable::Paid)));

    let own = invoice(&bench, &booked, Some(FIRST), None).unwrap();
    assert_eq!((own.invoice.content.total, own.open, own.payer), (900, 900, FIRST));
    let foreign = invoice(&bench, &booked, Some(Payer::Booker), Some(vec![second]));
    assert_eq!(foreign, Err(Refusal::Invalid(InvalidField::InvoiceLine { number: second })));
    let rooms = invoice(&bench, &booked, None, None).unwrap();
    assert_eq!((rooms.invoice.content.total, rooms.open), (42_000, 0));
    pay_cash(&bench, &booked, 2, 900, Some(FIRST));
    let open = |caller: Principal| {
        bench.call(&caller, GetInvoice { invoice: own.invoice.content.id }).map(|found| found.status.open)
    };
    assert_eq!([clerk(), user("ann")].map(open), [Ok(0), Err(Refusal::NoSuchInvoice)]);

    // The booker pays for the other guest, whose charge was a mistake, and gets the money back.
    pay_cash(&bench, &booked, 3, 500, None);
    assert_eq!(balances(&bench, &booked), [0, 0, 0]);
    assert_eq!(read(&bench, &clerk(), booked.id).unwrap().totals().overpaid, 0);
    bench
        .call(&clerk(), ReverseLine { reservation: booked.id, line: second, reason: None, expect: None })
        .unwrap();
    report_refunds(&bench, &booked, 3, refunded(500));
    assert_eq!(balances(&bench, &booked), [0, 0, 0]);
    assert_eq!(read(&bench, &clerk(), booked.id).unwrap().folio.discount(), 0);
}

#[test]
fn the_saved_card_pays_the_bookers_nights_and_a_guests_cash_does_not() {
    let (bench, booked) = booked_with(DEPOSIT);
    bench.call(&clerk(), move_to(&booked, &nights_of(&booked, 1)[1..], FIRST)).unwrap();
    pay_cash(&bench, &booked, 2, 5_000, Some(FIRST));
    assert_eq!(balances(&bench, &booked), [4_200, 5_500, 0]);
    go_to(&bench, "2026-12-18T00:00:00Z");
    assert_eq!(charges(&bench).iter().map(|charge| charge.amount.amount).collect::<Vec<_>>(), [4_200]);
}

#[test]
fn only_staff_refunds_a_paid_line_that_has_moved_to_a_company() {
    let (bench, ann) = (open(), user("ann"));
    let booked = confirmed(&bench, &ann, nights(DAY, 2));
    let (name, address, city, country) =
        ("Nordwind AG".into(), "Kai 1".into(), "Hamburg".into(), "DE".into());
    let details = CompanyDetails { name, address, city, country, ..CompanyDetails::default() };
    let company =
        Payer::Company(bench.call(&clerk(), CreateCompany { hotel: booked.hotel, details }).unwrap().id);
    assert!(!bench.needs_recent_sign_in(&clerk(), move_to(&booked, &nights_of(&booked, 1), company)));
    let moved = bench.call(&clerk(), move_to(&booked, &nights_of(&booked, 1), company)).unwrap();
    assert_eq!(
        (moved.owed_to_guest(), moved.refund(), moved.refund_at(bench.now()).amount),
        (21_000, None, 0)
    );
    assert_eq!(moved.folio.taxes(|_| true), booked.folio.taxes(|_| true));
    let refused = invoice(&bench, &moved, None, Some(nights_of(&moved, 1)));
    assert_eq!(refused, Err(Refusal::Invalid(InvalidField::PayerIsCompany)));

    cancel(&bench, &ann, booked.id).unwrap();
    assert!(refunds_ordered(&bench).is_empty());
    report_refunds(&bench, &booked, booked.id.0, refunded(21_000));
    assert_eq!(balances(&bench, &booked), [0, 0, 0]);
    assert_eq!(read(&bench, &clerk(), booked.id).unwrap().folio.discount(), 0);
}

#[test]
fn only_charges_without_an_invoice_move_and_only_to_known_payers() {
    let (bench, booked) = party();
    let (night, payment) = (nights_of(&booked, 1)[0], booked.folio.lines.len() as u32);
    let issued = invoice(&bench, &booked, None, Some(vec![night])).unwrap();
    let other = nights_of(&booked, 2)[0];
    for (line, payer, why) in [
        (night, FIRST, InvalidField::LineInvoiced { number: night }),
        (payment, FIRST, InvalidField::LineNotMovable { number: payment }),
        (0, FIRST, InvalidField::LineNotMovable { number: 0 }),
        (other, Payer::Guest(3), InvalidField::UnknownPayer),
        (other, Payer::Company(CompanyId(7)), InvalidField::UnknownPayer),
    ] {
        assert_eq!(bench.call(&clerk(), move_to(&booked, &[other, line], payer)), Err(Refusal::Invalid(why)));
    }
    let unknown = bench.call(&clerk(), route(&booked, PaidBy::Company(CompanyId(7)), PaidBy::Booker));
    assert_eq!(unknown, Err(Refusal::Invalid(InvalidField::UnknownPayer)));
    let stale = MoveLines { expect: Some(booked.version), ..move_to(&booked, &[other], FIRST) };
    assert_eq!(bench.call(&clerk(), stale), Err(Refusal::Changed));

    bench.call(&clerk(), route(&booked, PaidBy::Guests, PaidBy::Guests)).unwrap();
    assert_eq!(balances(&bench, &booked), [-31_500, 10_500, 21_000]);
    bench.call(&clerk(), IssueCreditNote { invoice: issued.invoice.content.id, expect: None }).unwrap();
    let back = || bench.call(&clerk(), move_to(&booked, &[night, other], FIRST)).unwrap().version;
    assert_eq!(back(), back(), "a repeat changes nothing");
    assert_eq!(balances(&bench, &booked), [-42_000, 31_500, 10_500]);
}

#[test]
fn a_discount_names_nights_of_one_payer() {
    let (bench, booked) = party();
    let moved = bench.call(&clerk(), move_to(&booked, &nights_of(&booked, 2), SECOND)).unwrap();
    let (night, of_booker, reversed) =
        (nights_of(&moved, 2)[0], nights_of(&moved, 1)[0], nights_of(&booked, 2)[0]);
    bench.call(&clerk(), minibar(&booked, 2, 900)).unwrap();
    let paid = booked.folio.lines.len() as u32;
    let discount = |amount, lines: &[u32]| {
        bench.call(&clerk(), PostLine::new(booked.id, NewLine::discount(amount, lines)))
    };
    for (lines, number) in
        [(vec![of_booker, night], night), (vec![reversed], reversed), (vec![paid], paid), (vec![0], 0)]
    {
        assert_eq!(discount(500, &lines), Err(Refusal::Invalid(InvalidField::DiscountLine { number })));
    }
    let too_much = discount(10_501, &[night, night]);
    assert!(matches!(too_much, Err(Refusal::Invalid(InvalidField::Amount { max: 10_500, .. }))));
    let folio = discount(10_500, &[night]).unwrap().reservation.folio;
    let (line, named) = (folio.lines.last().unwrap(), folio.line(night).unwrap());
    assert_eq!((line.payer, line.stay), (SECOND, Some(2)));
    assert!(line.taxes.iter().map(|tax| -tax.amount).eq(named.taxes.iter().map(|tax| tax.amount)));
    assert_eq!(balances(&bench, &booked), [-20_100, 0, 10_500]);
}

#[test]
fn the_booker_gets_no_event_with_the_lines_of_another_guest() {
    use contracts::events::{Command, EventObject, Events};
    let (bench, booked) = party();
    let line = bench.call(&clerk(), minibar(&booked, 2, 900)).unwrap().number;
    bench.sent::<Events>();
    bench.call(&clerk(), move_to(&booked, &[line], SECOND)).unwrap();
    let mut posted = Vec::new();
    for command in bench.sent::<Events>() {
        let Command::Publish(publish) = command else { continue };
        for change in publish.changes {
            if let EventObject::Folio(folio) = change.object {
                posted.extend(
                    folio.lines.iter().map(|line| (line.payer, booked.booker.owner.is(&folio.owner))),
                );
            }
        }
    }
    assert_eq!(posted, [(Payer::Booker, true), (SECOND, false)]);
}

#[test]
fn a_till_repeats_and_reverses_its_line_after_a_move() {
    let (bench, booked) = party();
    bench.call(&clerk(), CheckIn::all(booked.id)).unwrap();
    let till =
        Principal { resources: vec![hotel().id.to_string()], ..principal("bar", &[scope::FOLIO_WRITE]) };
    let check = PostLine { reference: Some("7".into()), ..minibar(&booked, 1, 900) };
    let line = bench.call(&till, check.clone()).unwrap().number;
    for payer in [FIRST, SECOND] {
        bench.call(&clerk(), move_to(&booked, &[line], payer)).unwrap();
    }
    assert_eq!(bench.call(&till, check).unwrap().number, line);
    assert!(bench.call(&till, PostLine { payer: Some(SECOND), ..minibar(&booked, 1, 100) }).is_err());
    assert_eq!(balances(&bench, &booked), [0, 0, 900]);
    let reverse = || {
        bench
            .call(&till, ReverseLine { reservation: booked.id, line, reason: None, expect: None })
            .unwrap()
            .number
    };
    assert_eq!(reverse(), reverse());
    assert_eq!(balances(&bench, &booked), [0, 0, 0]);
}

#[test]
fn a_fee_follows_its_nights_and_undoing_keeps_a_later_move() {
    let (bench, booked) = party();
    bench.call(&clerk(), move_to(&booked, &nights_of(&booked, 2), SECOND)).unwrap();
    let absent = bench.call(&clerk(), NoShow { stay: Some(2), ..NoShow::all(booked.id) }).unwrap();
    let fee = absent.folio.sum_of(SECOND, FolioItem::is_fee);
    assert_eq!((fee, absent.refund()), (16_800, None));

    bench.call(&clerk(), CheckIn::all(booked.id)).unwrap();
    bench.set_now(at("2026-12-25T10:00:00Z"));
    let left = bench.call(&clerk(), CheckOut::all(booked.id)).unwrap();
    bench.call(&clerk(), move_to(&booked, &nights_of(&left, 1), FIRST)).unwrap();
    let undo = Undo { reservation: booked.id, stay: Some(1), expect: None, action: DeskAction::CheckOut };
    bench.call(&clerk(), undo).unwrap();
    assert_eq!(balances(&bench, &booked), [-31_500, 10_500, 16_800]);
}
