//! A cancellation is taken back.

use contracts::channels::{ChannelBooking, ChannelPayment};
use contracts::reservations::{
    Cancel, ListNotes, MoveLines, NewLine, NotReinstatable, Payer, PostLine, REINSTATEMENTS_MAX, Refusal,
    Reinstate, Reservation, SplitLine, Status, WaiveFees, WriteOff, WriteOffKind,
};
use domain::Money;
use reservations::{Effect, Occasion, Recipient};

use crate::collection::{DAY, DEPOSIT, agency, booked_with, charged, charges, go_to, now};
use crate::common::*;
use crate::invoices::{open_inn, unpaid};
use crate::rooms::clerk;

pub fn reinstate(bench: &ReservationBench, of: &Reservation) -> Result<Reservation, Refusal> {
    let reply = bench.call(&clerk(), Reinstate { reservation: of.id, reason: None, expect: None });
    assert_eq!(bench.violations(), [] as [String; 0]);
    reply
}

fn cancel_for(bench: &ReservationBench, of: &Reservation, fee: i64) -> Reservation {
    let penalty = Some(Money::new(fee, of.currency));
    bench
        .call(&clerk(), Cancel { reservation: of.id, expect: None, penalty, refunds_at_day_end: false })
        .unwrap()
}

#[test]
fn charges_and_discounts_return_to_their_payers_whatever_became_of_the_fee() {
    let bench = open_inn();
    let booked = unpaid(&bench);
    let reservation = booked.id;
    bench.call(&clerk(), PostLine::new(reservation, NewLine::discount(3_000, &[]))).unwrap();
    let first_night = MoveLines { reservation, lines: vec![1], payer: Payer::Guest(1), expect: None };
    let before = bench.call(&clerk(), first_night).unwrap();
    let state = |of: &Reservation| {
        (of.status(), of.folio.balances(), of.folio.taxes(|_| true), of.folio.discount(), of.penalty())
    };
    for fate in ["kept", "waived", "written off", "split"] {
        let cancelled = cancel_for(&bench, &booked, 5_000);
        assert_eq!((cancelled.folio.discount(), taken(&bench, booked.room_type(), date(DAY))), (0, 0));
        let (line, fee) = cancelled.folio.standing().find(|(_, line)| line.item.is_fee()).unwrap();
        let (amount, kind) = (Money::new(1_000, booked.currency), WriteOffKind::BadDebt);
        let (payer, expect) = (Some(fee.payer), None);
        match fate {
            "waived" => bench.call(&clerk(), WaiveFees { reservation, expect }).map(drop),
            "written off" => bench
                .call(&clerk(), WriteOff { reservation, amount, kind, reason: None, payer, expect })
                .map(drop),
            "split" => {
                bench.call(&clerk(), SplitLine { reservation, line, amount: 1_000, payer, expect }).map(drop)
            }
            _ => Ok(()),
        }
        .unwrap();
        let after = reinstate(&bench, &booked).unwrap();
        assert_eq!(state(&after), state(&before), "{fate}");
        assert_eq!((after.cancelled_at(), taken(&bench, booked.room_type(), date(DAY))), (None, 1));
    }
}

#[test]
fn the_guest_is_mailed_once_and_the_reason_is_a_note() {
    let bench = open();
    let booked = confirmed(&bench, &user("ann"), nights(DAY, 2));
    cancel(&bench, &user("ann"), booked.id).unwrap();
    bench.effects();
    let request = Reinstate { reservation: booked.id, reason: Some("Wrong booking".into()), expect: None };
    let neighbour = staff(domain::HotelId::of_reference("other"));
    assert_eq!(bench.call(&neighbour, request.clone()), Err(Refusal::NoSuchReservation));
    let first = bench.call(&clerk(), request.clone()).unwrap();
    assert_eq!(bench.call(&clerk(), request).unwrap().version, first.version);
    let occasion = Occasion::Reinstated { number: 1 };
    assert_eq!(bench.effects(), [Effect::Mail { reservation: booked.id, occasion, to: Recipient::Guest }]);
    let notes = bench.call(&clerk(), ListNotes { reservation: booked.id }).unwrap();
    assert_eq!(notes.iter().map(|note| note.text.as_str()).collect::<Vec<_>>(), ["Wrong booking"]);
    assert_eq!((first.totals().due, first.automatic_at(bench.now()).collectable), (21_000, 0));
}

#[test]
fn the_card_pays_the_agreed_rest_but_not_the_refunded_deposit() {
    const DUE: &str = "2026-12-17T14:00:00Z";
    for (by_hotel, is_overdue) in [(true, false), (true, true), (false, true)] {
        let (bench, booked) = booked_with(DEPOSIT);
        cancel(&bench, &if by_hotel { clerk() } else { agency() }, booked.id).unwrap();
        if is_overdue {
            go_to(&bench, DUE);
        }
        assert_eq!(reinstate(&bench, &booked).unwrap().folio.left_to_staff, 6_300);
        go_to(&bench, DUE);
        if by_hotel {
            charged(&bench, 14_700);
        } else {
            let requested = now(&bench, &booked).payment_request().map(|request| request.amount);
            assert_eq!((charges(&bench), requested), (vec![], Some(14_700)));
        }
    }
}

#[test]
fn a_reinstatement_needs_its_rooms_and_a_stay_that_is_not_over() {
    let (bench, ann) = (open(), user("ann"));
    let refused = |why| Err(Refusal::NotReinstatable(why));
    let held = hold(&bench, &ann, quote(&bench, nights(DAY, 1), 1)).unwrap();
    assert_eq!(reinstate(&bench, &held), Err(Refusal::WrongStatus { status: Status::Held }));
    cancel(&bench, &ann, held.id).unwrap();
    assert_eq!(reinstate(&bench, &held), refused(NotReinstatable::NotConfirmed));

    let booked = confirmed(&bench, &ann, nights(DAY, 2));
    cancel(&bench, &ann, booked.id).unwrap();
    let others = ["bob", "eve"].map(|name| confirmed(&bench, &user(name), nights("2026-12-25", 1)));
    assert_eq!(reinstate(&bench, &booked), Err(Refusal::SoldOut { night: date("2026-12-25") }));
    cancel(&bench, &user("bob"), others[0].id).unwrap();
    for _ in 0..REINSTATEMENTS_MAX {
        reinstate(&bench, &booked).unwrap();
        cancel(&bench, &ann, booked.id).unwrap();
    }
    assert_eq!(reinstate(&bench, &booked), refused(NotReinstatable::TooOften));
    bench.set_now(at("2026-12-26T12:00:00Z"));
    let late = Reinstate { reservation: others[0].id, reason: None, expect: None };
    assert_eq!(bench.call(&clerk(), late), refused(NotReinstatable::StayOver));
}

#[test]
fn a_portal_owes_the_price_again_unless_it_has_cancelled_the_booking() {
    for is_cancelled_here_first in [false, true] {
        let bench = open();
        let message = portal::booking(1, [portal::room(nights(DAY, 2), 20_000)]);
        let booked =
            portal::applied(&bench, ChannelBooking { payment: ChannelPayment::AtChannel, ..message });
        assert_eq!(cancel_for(&bench, &booked, 5_000).folio.paid_elsewhere(), 5_000);
        let folio = reinstate(&bench, &booked).unwrap().folio;
        assert_eq!((folio.paid_elsewhere(), folio.balance()), (20_000, 0));
        if is_cancelled_here_first {
            cancel_for(&bench, &booked, 0);
        }
        portal::send(&bench, portal::cancellation(2, None));
        assert_eq!(
            reinstate(&bench, &booked),
            Err(Refusal::NotReinstatable(NotReinstatable::CancelledElsewhere))
        );
    }
}
