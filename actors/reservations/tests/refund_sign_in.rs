//! Staff needs a recent sign-in for whatever gives money back, and it is logged.

use contracts::events::{self, SecurityKind};
use contracts::reservations::{Cancel, CheckIn, CheckOut, NewLine, PostLine};
use domain::Money;

use crate::common::*;

#[test]
fn whatever_gives_money_back_needs_a_recent_sign_in() {
    let bench = open();
    let (clerk, ann) = (staff(hotel().id), user("ann"));
    let booked = confirmed(&bench, &ann, nights("2026-11-24", 3));
    let reservation = booked.id;
    let cancel = |penalty| Cancel { reservation, expect: None, penalty };
    let discount = PostLine::new(reservation, NewLine::Discount { amount: 1000 });
    assert!(bench.needs_recent_sign_in(&clerk, cancel(None)));
    assert!(bench.needs_recent_sign_in(&clerk, discount.clone()));

    bench.set_now(at("2026-11-24T18:00:00Z"));
    assert!(!bench.needs_recent_sign_in(&clerk, CheckIn { reservation, expect: None }));
    bench.set_now(at("2026-11-25T09:00:00Z"));
    let penalty = Some(Money::zero(booked.currency));
    assert!(
        bench
            .needs_recent_sign_in(&clerk, CheckOut { reservation, penalty, keep_price: false, expect: None })
    );

    bench.call(&clerk, discount).unwrap();
    let logged = bench.sent::<events::Events>().into_iter().filter_map(|command| match command {
        events::Command::RecordSecurityEntry(entry) => Some((entry.kind, entry.credit)),
        _ => None,
    });
    let credit = Some((reservation, Money::new(1000, booked.currency)));
    assert_eq!(logged.collect::<Vec<_>>(), [(SecurityKind::CreditGranted, credit)]);
}

#[test]
fn a_guest_cancels_with_any_sign_in() {
    let (bench, ann) = (open(), user("ann"));
    let reservation = confirmed(&bench, &ann, nights("2026-11-24", 3)).id;
    assert!(!bench.needs_recent_sign_in(&ann, Cancel { reservation, expect: None, penalty: None }));
}
