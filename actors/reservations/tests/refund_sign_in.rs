//! Staff needs a recent sign-in for whatever gives money back, and it is logged.

use contracts::events::{self, SecurityKind};
use contracts::reservations::{
    AgreedPrice, BookForGuest, Cancel, ChangeStay, CheckIn, CheckOut, CompanyPays, NewLine, PostLine,
    PreviewPrice, SetCompany, WriteOff, WriteOffKind,
};
use domain::Money;

use crate::common::*;
use crate::companies::{DAY, booking, with_company};

/// The security log's entries with an amount since the last call.
pub fn amounts_logged(bench: &ReservationBench) -> Vec<(SecurityKind, i64)> {
    let logged = bench.sent::<events::Events>().into_iter().filter_map(|command| match command {
        events::Command::RecordSecurityEntry(entry) => Some((entry.kind, entry.money()?.amount)),
        _ => None,
    });
    logged.collect()
}

#[test]
fn whatever_gives_money_back_needs_a_recent_sign_in() {
    let bench = open();
    let (clerk, ann) = (staff(hotel().id), user("ann"));
    let booked = confirmed(&bench, &ann, nights("2026-11-24", 3));
    let reservation = booked.id;
    let cancel = |penalty| Cancel { reservation, expect: None, penalty, refunds_at_day_end: false };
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
    assert!(!bench.needs_recent_sign_in(
        &ann,
        Cancel { reservation, expect: None, penalty: None, refunds_at_day_end: false }
    ));
}

#[test]
fn the_desk_gives_no_money_back_without_the_scope_for_refunds() {
    let (bench, ann) = (open(), user("ann"));
    let booked = confirmed(&bench, &ann, nights("2026-11-24", 3));
    let desk = protocol::Principal { scopes: vec![contracts::scope::DESK_WRITE.into()], ..staff(hotel().id) };
    let cancel =
        |penalty| Cancel { reservation: booked.id, expect: None, penalty, refunds_at_day_end: false };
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

#[test]
fn giving_away_more_than_half_of_an_unpaid_stay_needs_a_recent_sign_in() {
    for (percent, is_sensitive) in [(10, false), (60, true)] {
        let (bench, clerk) = (open(), staff(hotel().id));
        let booked = crate::folio::unpaid(&bench, 1);
        let discount = NewLine::discount(booked.total().amount * percent / 100, &[]);
        assert_eq!(bench.needs_recent_sign_in(&clerk, PostLine::new(booked.id, discount)), is_sensitive);

        let bench = open();
        let request = booking(&bench, None, DAY, 1);
        let agreed_price = Some(request.quote.total * (100 - percent) / 100);
        let request = BookForGuest { agreed_price, ..request };
        assert_eq!(bench.needs_recent_sign_in(&clerk, request), is_sensitive);
    }
    let (bench, clerk) = (open(), staff(hotel().id));
    let booked = crate::folio::unpaid(&bench, 1);
    let step = PostLine::new(booked.id, NewLine::discount(booked.total().amount * 30 / 100, &[]));
    bench.call(&clerk, step.clone()).unwrap();
    assert!(bench.needs_recent_sign_in(&clerk, step), "discounts add up");
}

#[test]
fn price_cuts_add_up_in_any_order() {
    // The rate's price is 107.00.
    let ((bench, _), clerk) = (with_company(), staff(hotel().id));
    let book = |agreed_price| {
        bench.call(&clerk, BookForGuest { agreed_price, ..booking(&bench, None, DAY, 1) }).unwrap().id
    };
    let discount = |id, amount| PostLine::new(id, NewLine::discount(amount, &[]));
    let reprice = |reservation, price| {
        let preview = PreviewPrice { reservation, stay: None, quote: None, price: AgreedPrice::Night(price) };
        let quote = bench.call(&clerk, preview).unwrap().quote;
        ChangeStay { reservation, expect: None, quote, penalty: None, address: None, keep_price: false }
    };
    let agreed = book(Some(6_000));
    assert!(bench.needs_recent_sign_in(&clerk, discount(agreed, 1_000)));
    assert!(bench.needs_recent_sign_in(&clerk, reprice(agreed, 5_000)));
    assert!(!bench.needs_recent_sign_in(&clerk, discount(agreed, 500)));

    let discounted = book(None);
    assert!(!bench.needs_recent_sign_in(&clerk, discount(discounted, 5_000)));
    assert!(bench.needs_recent_sign_in(&clerk, reprice(discounted, 8_000)));
}

#[test]
fn a_debt_that_goes_without_money_is_logged() {
    let ((bench, company), clerk) = (with_company(), staff(hotel().id));
    let book = || bench.call(&clerk, booking(&bench, None, DAY, 1)).unwrap();
    let (first, second) = (book(), book());
    let bill = SetCompany {
        reservation: first.id,
        company: Some(company.id),
        pays: Some(CompanyPays::All),
        expect: None,
    };
    assert!(!bench.needs_recent_sign_in(&clerk, bill));
    let penalty = Some(Money::zero(second.currency));
    assert!(!bench.needs_recent_sign_in(
        &clerk,
        Cancel { reservation: second.id, expect: None, penalty, refunds_at_day_end: false }
    ));
    let expected = [(SecurityKind::ChargesBilled, 10_700), (SecurityKind::ChargesRemoved, 10_700)];
    assert!(amounts_logged(&bench).ends_with(&expected));
}
