//! Staff needs a recent sign-in for whatever gives money back, and it is logged.

use contracts::events::{self, SecurityKind};
use contracts::reservations::{Cancel, CheckIn, CheckOut, NewLine, PostLine, WriteOff, WriteOffKind};
use domain::Money;

use crate::common::*;

#[test]
fn whatever_gives_money_back_needs_a_recent_sign_in() {
    let bench = open();
    let (clerk, ann) = (staff(hotel().id), user("ann"));
    let booked = confirmed(&bench, &ann, nights("2026-11-24", 3));
    let reservation = booked.id;
    let cancel = |penalty| Cancel { reservation, expect: None, penalty };
    let discount = PostLine::new(reservation, NewLine::discount(1000, &[]));
    assert!(bench.needs_recent_sign_in(&clerk, cancel(None)));
    assert!(bench.needs_recent_sign_in(&clerk, discount.clone()));

    bench.set_now(at("2026-11-24T18:00:00Z"));
    assert!(!bench.needs_recent_sign_in(&clerk, CheckIn::all(reservation)));
    bench.set_now(at("2026-11-25T09:00:00Z"));
    let penalty = Some(Money::zero(booked.currency));
    assert!(bench.needs_recent_sign_in(
        &clerk,
        CheckOut { reservation, stay: None, penalty, keep_price: false, expect: None }
    ));

    bench.call(&clerk, discount).unwrap();
    let logged = bench.sent::<events::Events>().into_iter().filter_map(|command| match command {
        events::Command::RecordSecurityEntry(entry) => Some((entry.kind, entry.credit)),
        _ => None,
    });
    let credit = Some((reservation, Money::new(1000, booked.currency)));
    assert_eq!(logged.collect::<Vec<_>>(), [(SecurityKind::CreditGranted, credit)]);
}

#[test]
fn a_write_off_needs_a_recent_sign_in_and_is_logged() {
    let (bench, clerk) = (open(), staff(hotel().id));
    let booked = crate::folio::unpaid(&bench, 1);
    let (reservation, amount) = (booked.id, Money::new(200, booked.currency));
    let request = WriteOff {
        reservation,
        amount,
        kind: WriteOffKind::BankFee,
        reason: None,
        payer: None,
        expect: None,
    };
    assert!(bench.needs_recent_sign_in(&clerk, request.clone()));
    bench.call(&clerk, request).unwrap();
    let logged = bench.sent::<events::Events>().into_iter().filter_map(|command| match command {
        events::Command::RecordSecurityEntry(entry) => Some((entry.kind, entry.credit)),
        _ => None,
    });
    assert_eq!(logged.collect::<Vec<_>>(), [(SecurityKind::WrittenOff, Some((reservation, amount)))]);
}

#[test]
fn a_guest_cancels_with_any_sign_in() {
    let (bench, ann) = (open(), user("ann"));
    let reservation = confirmed(&bench, &ann, nights("2026-11-24", 3)).id;
    assert!(!bench.needs_recent_sign_in(&ann, Cancel { reservation, expect: None, penalty: None }));
}

#[test]
fn the_desk_gives_no_money_back_without_the_scope_for_refunds() {
    let (bench, ann) = (open(), user("ann"));
    let booked = confirmed(&bench, &ann, nights("2026-11-24", 3));
    let desk = protocol::Principal { scopes: vec![contracts::scope::DESK_WRITE.into()], ..staff(hotel().id) };
    let cancel = |penalty| Cancel { reservation: booked.id, expect: None, penalty };
    let lacking =
        contracts::reservations::Refusal::MissingScope { scope: contracts::scope::REFUNDS_WRITE.into() };
    assert_eq!(bench.call(&desk, cancel(None)), Err(lacking));
    bench.call(&desk, cancel(Some(booked.total()))).expect("nothing is refunded");
}

#[test]
fn an_old_session_cannot_have_the_link_of_a_paid_booking_mailed_to_itself() {
    let bench = open();
    let booked = confirmed(&bench, &user("ann"), nights("2026-11-24", 3));
    let guest = Some(contracts::reservations::Guest {
        email: Some("thief@example.org".into()),
        ..booked.booker.guest
    });
    let update = contracts::reservations::UpdateReservation {
        reservation: booked.id,
        expect: None,
        guest,
        requests: None,
        details: Default::default(),
        guest_names: Vec::new(),
    };
    assert!(bench.needs_recent_sign_in(&staff(hotel().id), update));
}
