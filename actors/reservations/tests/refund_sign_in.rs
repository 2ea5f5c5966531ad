//! The actions for which staff needs a recent sign-in.

use contracts::reservations::{CheckIn, CheckOut, CheckSignIn, PreviewChange, RefundingAction, SignInStatus};
use domain::Money;
use protocol::Principal;

use crate::change_stay::offer;
use crate::common::*;

#[test]
fn only_refunds_that_the_hotel_decides_need_a_recent_sign_in() {
    let bench = open();
    let stale = |caller| Principal { is_stale: true, ..caller };
    let (clerk, ann) = (stale(staff(hotel().id)), stale(user("ann")));
    let booked = confirmed(&bench, &ann, nights("2026-11-24", 3));
    let reservation = booked.id;
    let is_needed = |caller: &Principal, action| {
        bench.call(caller, CheckSignIn { reservation, action }) == Ok(SignInStatus::Stale)
    };
    let cancel = |penalty| RefundingAction::Cancel { penalty };
    assert!(is_needed(&clerk, cancel(None)));
    assert!(!is_needed(&clerk, cancel(Some(booked.total()))), "nothing is refunded");
    assert!(!is_needed(&staff(hotel().id), cancel(None)) && !is_needed(&ann, cancel(None)));

    let change = |count| {
        let quote = offer(&bench, &clerk, &booked, nights("2026-11-24", count), 1, 0).unwrap();
        RefundingAction::ChangeStay(Box::new(PreviewChange {
            reservation,
            quote,
            penalty: None,
            keep_price: false,
        }))
    };
    assert!(is_needed(&clerk, change(2)));
    assert!(!is_needed(&clerk, change(4)) && !is_needed(&ann, change(2)));

    bench.set_now(at("2026-11-24T18:00:00Z"));
    bench.call(&clerk, CheckIn { reservation }).unwrap();
    bench.set_now(at("2026-11-25T09:00:00Z"));
    let depart = |penalty| RefundingAction::CheckOut(CheckOut { reservation, penalty, keep_price: false });
    assert!(is_needed(&clerk, depart(Some(Money::zero(booked.currency)))));
    assert!(!is_needed(&clerk, depart(None)));
}
