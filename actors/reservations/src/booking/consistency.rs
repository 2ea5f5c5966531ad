//! The invariants of a single reservation. Imports are checked against them too.

use std::collections::BTreeMap;

use contracts::reservations::{
    BookedPart, ExternalAmount, FolioItem, FolioLine, Payer, ReceivedPayment, Reduction, Reservation, State,
    Status, Stay, StayState, TimelineEvent,
};

use crate::folio::Posting;
use crate::folio::portal::missing_transfers;

/// The name of the first invariant that does not hold. Each can rely on those before it.
pub(crate) fn violated(reservation: &Reservation) -> Option<&'static str> {
    macro_rules! first {
        ($($holds:ident),*) => { None$(.or_else(|| (!$holds(reservation)).then_some(stringify!($holds))))* };
    }
    first!(
        stays_have_consecutive_nights,
        the_folio_has_the_nights_of_the_stays,
        the_folio_has_the_accepted_payments,
        a_change_waits_for_a_limited_time,
        the_timeline_is_ordered,
        links_are_numbered_from_one,
        discounts_take_back_the_taxes_of_their_charges,
        a_discount_has_the_payer_of_its_charges,
        no_payer_has_negative_charges,
        moves_change_only_the_payer,
        shares_are_pairs_of_opposite_lines,
        the_transfer_to_a_portal_follows_the_charges,
        a_cancellation_names_lines_of_the_folio
    )
}

/// Each stay has a unique number and consecutive nights. Only a confirmed reservation has stays that have
/// begun.
fn stays_have_consecutive_nights(reservation: &Reservation) -> bool {
    let is_whole = |stay: &Stay| {
        !stay.nights.is_empty() && stay.nights.is_sorted_by(|one, next| one.date.plus_days(1) == next.date)
    };
    reservation.stays.iter().all(is_whole)
        && reservation.stays.iter().all(|stay| reservation.part(stay.part_number).is_some())
        && reservation.stays.is_sorted_by(|one, next| one.number < next.number)
        && (reservation.state == State::Confirmed
            || reservation
                .stays
                .iter()
                .all(|stay| matches!(stay.state, StayState::Expected | StayState::NoShow { .. })))
        && reservation.departure() >= reservation.dates().check_in()
}

/// A hold has no folio. Otherwise the folio has exactly one line for each night that occupies a room, at that
/// night's price. Its extras and taxes match the quote.
fn the_folio_has_the_nights_of_the_stays(reservation: &Reservation) -> bool {
    let stays = reservation.stays.iter().filter(|_| reservation.status().takes_rooms());
    let nights = stays
        .flat_map(|stay| stay.kept_nights().iter().map(|night| (Some(stay.number), night.date, night.price)));
    let lines =
        reservation.folio.standing().filter(|(_, line)| matches!(line.item, FolioItem::RoomNight { .. }));
    let mut lines: Vec<_> =
        lines.map(|(_, line)| (line.stay, line.date, crate::folio::nights::price(line))).collect();
    lines.sort_unstable();
    let extras = Posting::on(reservation.updated_at, reservation.departure()).owed_extra_lines(reservation);
    let has_extras =
        extras.iter().map(|line| line.amount).sum::<i64>() == reservation.folio.sum(FolioItem::is_extra);
    let has_nights = has_extras && nights.eq(lines);
    let totals =
        (reservation.folio.sum(FolioItem::is_in_total), reservation.folio.sum(FolioItem::is_tax_at_hotel));
    let quoted_at_hotel =
        reservation.parts.iter().flat_map(|part| &part.taxes_at_hotel).map(|tax| tax.amount).sum();
    match reservation.status() {
        Status::Held => reservation.folio.lines.is_empty(),
        _ if reservation.is_shortened() => has_nights,
        Status::Confirmed | Status::CheckedIn | Status::CheckedOut => {
            let is_posted = |part: &BookedPart| {
                reservation.folio_of(part).sum(FolioItem::is_in_room_price)
                    == reservation.quote_of(part).total
            };
            has_nights
                && totals == (reservation.booked_total(), quoted_at_hotel)
                && reservation.parts.iter().all(is_posted)
        }
        Status::Expired | Status::Cancelled | Status::NoShow => has_nights && totals == (0, 0),
    }
}

/// The folio has exactly the accepted payments and their refunds, the lines of a voided one add up to 0, and no refund exceeds its payment. A
/// confirmed reservation has a payment, unless nothing was due, it was on credit, or its deposit has a due
/// date.
fn the_folio_has_the_accepted_payments(reservation: &Reservation) -> bool {
    let is_posted = |payment: &ReceivedPayment| {
        let sum = |item: FolioItem| reservation.folio.sum(|posted| *posted == item);
        let posted = (
            -sum(FolioItem::Payment { payment: payment.id }),
            reservation.folio.sum(|item| item.is_refund_of(payment.id)),
        );
        let expected =
            if payment.is_accepted() { (payment.captured, payment.refunds.sent()) } else { (0, 0) };
        let lost = if payment.is_accepted() { payment.refunds.disputes.lost } else { 0 };
        posted == expected
            && sum(FolioItem::Chargeback { payment: payment.id }) == lost
            && payment.promised <= payment.captured
    };
    let was_free = reservation.as_quote().due_now() == 0 || reservation.changes.number > 0;
    let may_be_unpaid = !reservation.was_confirmed()
        || was_free
        || reservation.terms.was_on_credit
        || reservation.terms.deposit.is_some();
    let was_paid =
        reservation.was_paid() || reservation.folio.lines.iter().any(|line| line.item.is_paid_elsewhere());
    reservation.billing.payments.iter().all(is_posted) && (was_paid || may_be_unpaid)
}

fn the_transfer_to_a_portal_follows_the_charges(reservation: &Reservation) -> bool {
    let is_delivered = reservation.external_amount(ExternalAmount::Collected).is_some();
    missing_transfers(reservation).is_empty() && (is_delivered || reservation.folio.collected() == 0)
}

/// A reinstatement reads the lines that the cancellation has posted.
fn a_cancellation_names_lines_of_the_folio(reservation: &Reservation) -> bool {
    let State::Cancelled { charges: Some(charges), .. } = reservation.state else { return true };
    let posted = charges.settlement.lines_before as usize..charges.settlement.lines_after as usize;
    reservation.folio.lines.get(posted).is_some() && charges.collectable >= 0
}

/// A change that is awaiting payment has an expiry time, and its reservation is confirmed.
fn a_change_waits_for_a_limited_time(reservation: &Reservation) -> bool {
    reservation.pending_change().is_none_or(|change| {
        reservation.status() == Status::Confirmed && change.payable > 0 && change.expires_at.is_some()
    })
}

/// The timeline is in chronological order, from creation to the last change.
fn the_timeline_is_ordered(reservation: &Reservation) -> bool {
    let times: Vec<_> = reservation.timeline.iter().map(|entry| entry.at).collect();
    times.is_sorted()
        && times.first() == Some(&reservation.created_at())
        && times.last() <= Some(&reservation.updated_at)
}

/// A reservation's first link has the number 1, and each replacement increases the number.
fn links_are_numbered_from_one(reservation: &Reservation) -> bool {
    let replaced = reservation.events().filter(|event| *event == TimelineEvent::LinkReplaced).count();
    // Long timelines do not contain all events.
    reservation.correspondence.link as usize > replaced
}

fn a_discount_has_the_payer_of_its_charges(reservation: &Reservation) -> bool {
    let folio = &reservation.folio;
    folio.lines.iter().filter(|line| !line.is_taken_over()).all(|line| {
        line.reduces
            .iter()
            .all(|share| folio.line(share.line).is_some_and(|charge| charge.payer == line.payer))
    })
}

/// Two kinds of negative lines reduce no charge, and do not count: those of another system, and the rounding differences of nights.
fn no_payer_has_negative_charges(reservation: &Reservation) -> bool {
    let is_external = reservation.origin.source.external_id().is_some();
    let mut sums = BTreeMap::<Payer, i64>::new();
    for (_, line) in reservation.folio.standing().filter(|(_, line)| line.item.is_charge()) {
        let may_be_alone = line.amount < 0 && (is_external || line.item.is_of_night());
        let shares: i64 = line.reduces.iter().map(|share| share.amount).sum();
        *sums.entry(line.payer).or_default() += if may_be_alone { shares } else { line.amount };
    }
    sums.values().all(|sum| *sum >= 0)
}

/// Each move is a reversal and a copy for another payer. A company's payments, refunds and write-offs are on its account, and on no
/// folio.
fn moves_change_only_the_payer(reservation: &Reservation) -> bool {
    let lines = &reservation.folio.lines;
    let is_right = |(index, line): (usize, &FolioLine)| {
        let is_copy = |copy: &FolioLine| {
            (&copy.item, copy.date, copy.stay, -copy.amount, copy.moved_from)
                == (&line.item, line.date, line.stay, line.amount, line.moved_from)
                && copy.payer != line.payer
        };
        let settles = !line.item.is_charge();
        (!line.is_moved_away() || lines.get(index + 1).is_some_and(is_copy))
            && !(settles && line.payer.company().is_some())
    };
    lines.iter().enumerate().all(is_right)
}

/// One payer gets exactly the amount and the taxes that another is relieved of, and both lines are reversed together.
fn shares_are_pairs_of_opposite_lines(reservation: &Reservation) -> bool {
    let lines = &reservation.folio.lines;
    let is_paired = |(index, given): (usize, &FolioLine)| {
        let is_opposite = |taken: &FolioLine| {
            taken.is_taken_over()
                && (&taken.item, taken.date, -taken.amount) == (&given.item, given.date, given.amount)
                && taken.reverses == given.reverses.map(|number| number + 1)
                && given.reduces.iter().map(Reduction::reversed).eq(taken.reduces.iter().cloned())
        };
        !given.item.is_share() || given.is_taken_over() || lines.get(index + 1).is_some_and(is_opposite)
    };
    let count = lines.iter().filter(|line| line.item.is_share()).count();
    lines.iter().enumerate().all(is_paired)
        && count == 2 * lines.iter().filter(|line| line.is_taken_over()).count()
}

/// A discount carries the taxes of its reductions, and its reversal carries the opposite amounts. A charge
/// cannot be reversed while a discount on it is in force. No charge is reduced below 0, and a fully
/// discounted charge has no tax left.
fn discounts_take_back_the_taxes_of_their_charges(reservation: &Reservation) -> bool {
    let folio = &reservation.folio;
    if folio.lines.iter().all(|line| line.reduces.is_empty()) {
        return true;
    }
    let adds_up = |line: &FolioLine| match line.reverses.and_then(|number| folio.line(number)) {
        Some(reversed) => reversed.reduces.iter().map(Reduction::reversed).eq(line.reduces.iter().cloned()),
        None if line.reduces.is_empty() => true,
        None => {
            // Any remainder that is not allocated to a charge has no taxes.
            let mut rest = folio.parts_of(line).into_iter().filter(|(_, reduction)| reduction.is_none());
            line.item.is_charge()
                && line.reduces.iter().all(|reduction| reduction.amount < 0 || line.is_taken_over())
                && rest.all(|(part, _)| part.amount < 0 && part.taxes.is_empty())
        }
    };
    let remainders = folio.remainders();
    let mut taxes = BTreeMap::<(u32, usize), (i64, i64)>::new();
    let reducing = folio.standing().filter(|(_, line)| !line.is_taken_over());
    for reduction in reducing.flat_map(|(_, line)| &line.reduces) {
        let Some(reduced) = folio.line(reduction.line).filter(|_| remainders.contains_key(&reduction.line))
        else {
            return false;
        };
        for (index, (tax, (amount, base))) in reduced.taxes.iter().zip(&reduction.taxes).enumerate() {
            let left = taxes.entry((reduction.line, index)).or_insert((tax.amount, tax.base));
            *left = (left.0 + amount, left.1 + base);
        }
    }
    folio.lines.iter().all(adds_up)
        && remainders.values().all(|rest| *rest >= 0)
        && taxes.iter().all(|((number, _), left)| remainders[number] > 0 || *left == (0, 0))
}
