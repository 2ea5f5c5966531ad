//! The fees of a portal's cancelled rooms, and the money that the portal owes for them.

use contracts::channels::{ChannelBooking, ChannelPayment, ChannelStay, Origin};
use contracts::reservations::{
    ApplyChannelBooking, AuditTask, Cancel, CancelRoom, ExternalAmount, NewLine, PostLine, Refusal,
    Reservation, Status,
};
use domain::Money;

use crate::common::portal::*;
use crate::common::*;
use crate::portal_revisions::pay_all;

/// Rooms with these totals that are not refundable, and are paid at the portal.
fn prepaid(revision: u64, totals: &[i64]) -> ChannelBooking {
    let rate_plan = Some(hotel().room_types[0].rate_plans[1].id);
    let one = |total: &i64| ChannelStay { rate_plan, ..room(nights("2026-12-24", 2), *total) };
    ChannelBooking {
        payment: ChannelPayment::AtChannel,
        status: cancelled_if(totals.is_empty()),
        ..booking(revision, totals.iter().map(one))
    }
}

fn at_hotel(message: ChannelBooking) -> ChannelBooking {
    ChannelBooking { payment: ChannelPayment::AtHotel, ..message }
}

fn stating(fee: i64, message: ChannelBooking) -> ChannelBooking {
    ChannelBooking { cancellation_fee: Some(Money::new(fee, hotel().currency)), ..message }
}

/// The fee, the amount that the portal owes, and the balance.
fn money(found: &Reservation) -> [i64; 3] {
    [found.portal_fee(), found.folio.paid_elsewhere(), found.folio.balance()]
}

fn correct(bench: &ReservationBench, found: &Reservation, amount: i64) -> Result<Reservation, Refusal> {
    let line = NewLine::External { kind: ExternalAmount::Fee, amount };
    let posted = bench.call(&staff(hotel().id), PostLine::new(found.id, line))?;
    assert_eq!((bench.violations(), refunds_ordered(bench)), (vec![], vec![]));
    Ok(posted.reservation)
}

/// Whether staff is asked what the portal will pay.
pub fn is_asked(bench: &ReservationBench) -> bool {
    audit(bench).tasks.iter().any(|(task, ..)| *task == AuditTask::PortalAmount)
}

#[test]
fn the_policy_makes_no_fee_from_a_portal_s_money_but_a_task() {
    let bench = open();
    for (message, expected, asks) in [
        (prepaid(1, &[20_000, 18_000]), [0, 38_000, 0], false),
        (prepaid(2, &[18_000]), [0, 18_000, 0], true),
        (prepaid(3, &[18_000]), [0, 18_000, 0], true),
        (stating(9_000, prepaid(4, &[18_000])), [9_000, 27_000, 0], false),
        (cancellation(5, None), [9_000, 9_000, 0], true),
        (prepaid(6, &[20_000, 18_000]), [0, 38_000, 0], false),
        (stating(0, prepaid(7, &[])), [0, 0, 0], false),
    ] {
        let revision = message.revision;
        assert_eq!((money(&applied(&bench, message)), is_asked(&bench)), (expected, asks), "{revision}");
    }
}

#[test]
fn a_dropped_room_has_the_stated_fee() {
    let bench = open();
    for (message, expected) in [
        (stating(9_000, prepaid(1, &[20_000, 20_000])), [0, 0, 40_000]),
        (stating(5_000, prepaid(2, &[20_000])), [5_000, 0, 25_000]),
        (prepaid(3, &[20_000]), [5_000, 0, 25_000]),
        (stating(3_000, prepaid(4, &[20_000])), [3_000, 0, 23_000]),
        (stating(8_000, prepaid(5, &[])), [8_000, 0, 8_000]),
    ] {
        assert_eq!(money(&applied(&bench, at_hotel(message))), expected);
    }
}

#[test]
fn a_room_that_was_cancelled_before_the_connection_saw_its_group_has_its_fee() {
    let bench = open();
    for (message, expected) in [
        (stating(9_000, prepaid(1, &[20_000])), [9_000, 29_000, 0]),
        (stating(9_000, prepaid(2, &[20_000])), [9_000, 29_000, 0]),
        (stating(4_000, prepaid(3, &[20_000])), [4_000, 24_000, 0]),
        (prepaid(4, &[20_000, 18_000]), [0, 38_000, 0]),
    ] {
        let outcome = deliver(&bench, ApplyChannelBooking { origin: Origin::Connection, ..request(message) });
        assert_eq!((money(&reservation(&bench, &outcome)), outcome.problems), (expected, vec![]));
    }
}

#[test]
fn a_room_that_comes_back_is_owed_once() {
    let bench = open();
    pay_all(&bench, &applied(&bench, at_hotel(prepaid(1, &[20_000, 18_000]))));
    assert_eq!(money(&applied(&bench, at_hotel(stating(20_000, prepaid(2, &[18_000]))))), [20_000, 0, 0]);
    assert_eq!(money(&applied(&bench, at_hotel(prepaid(3, &[20_000, 18_000])))), [0, 0, 0]);
}

#[test]
fn staff_corrects_the_fee_until_the_portal_states_another() {
    for left in [&[][..], &[18_000]] {
        let (bench, rest) = (open(), left.iter().sum::<i64>());
        let found = applied(&bench, prepaid(1, &[20_000, 18_000]));
        assert_eq!(correct(&bench, &found, 100), Err(Refusal::WrongStatus { status: Status::Confirmed }));
        let stated = applied(&bench, stating(9_000, prepaid(2, left)));
        for fee in [0, 9_000, 12_000] {
            let corrected = correct(&bench, &found, fee).unwrap();
            assert_eq!(money(&corrected), [fee, rest + fee, 0]);
            assert_eq!(corrected.folio.taxes(|_| true) == stated.folio.taxes(|_| true), fee == 9_000);
        }
        for (revision, stated, fee) in [(3, 9_000, 12_000), (4, 4_000, 4_000)] {
            let found = applied(&bench, stating(stated, prepaid(revision, left)));
            assert_eq!(money(&found), [fee, rest + fee, 0]);
        }
    }
}

#[test]
fn a_correction_refunds_nothing_and_needs_no_earlier_nights() {
    let bench = open();
    pay_all(&bench, &applied(&bench, at_hotel(prepaid(1, &[20_000]))));
    let found = correct(&bench, &applied(&bench, cancellation(2, None)), 5_000).unwrap();
    assert_eq!((money(&found), found.totals().refundable), ([5_000, 0, -15_000], 0));

    let late = ChannelBooking { id: "4002".into(), status: cancelled_if(true), ..prepaid(1, &[20_000]) };
    assert_eq!(money(&correct(&bench, &applied(&bench, late), 5_000).unwrap()), [5_000, 5_000, 0]);
}

#[test]
fn the_hotel_does_not_owe_the_portal_s_money_when_it_cancels() {
    for fee in [0, 5_000] {
        let (bench, clerk, both) = (open(), staff(hotel().id), [20_000, 18_000]);
        let reservation = applied(&bench, prepaid(1, &both)).id;
        let penalty = Some(Money::new(fee, hotel().currency));
        let changed = bench
            .call(
                &clerk,
                CancelRoom { reservation, stay: 1, expect: None, penalty, refunds_at_day_end: false },
            )
            .unwrap();
        assert_eq!(money(&changed.reservation), [fee, 18_000 + fee, 0]);
        assert_eq!(applied(&bench, prepaid(2, &both)).folio, changed.reservation.folio);
        let found = bench
            .call(&clerk, Cancel { reservation, expect: None, penalty, refunds_at_day_end: false })
            .unwrap();
        assert_eq!(money(&found), [2 * fee, 2 * fee, 0]);
        for (message, asks) in [(prepaid(3, &both), true), (prepaid(4, &[]), false)] {
            assert_eq!((&applied(&bench, message).folio, is_asked(&bench)), (&found.folio, asks));
        }
        assert_eq!(money(&applied(&bench, stating(7_000, prepaid(5, &[])))), [7_000, 7_000, 0]);
    }
}
