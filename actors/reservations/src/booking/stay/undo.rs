//! Undoes a check-in, a check-out or a no-show on the same business day.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use contracts::reservations::{
    DeskAction, Refusal, Reservation, Settlement, Stay, StayState, StayStatus, TimelineEvent, Undo,
};

use super::choice::{Hours, choose, each, open_with_hours, record_each};
use crate::Turn;
use crate::booking::dues::collect;
use crate::booking::save;
use crate::booking::{end_pending_change, require_guest};
use crate::folio::Posting;
use crate::inventory::room_nights::{self, Rooms};
use crate::rooms::assignment;

/// The timeline length beyond which undo is refused, so that repeated undoing cannot grow a row without
/// bound. Each additional room raises the limit by the entries of an ordinary stay.
const TIMELINE_MAX: usize = 200;

#[group::handler]
fn undo(turn: &mut Turn<'_>, request: &Undo) -> Result<Reservation, Refusal> {
    let (mut reservation, Hours { now, zone, times, .. }) = open_with_hours(turn, request)?;
    require_guest(&reservation)?;
    let (done, undone, required, before) = match request.action {
        DeskAction::CheckIn => {
            (TimelineEvent::CheckedIn, TimelineEvent::CheckInUndone, StayStatus::InHouse, StayState::Expected)
        }
        DeskAction::CheckOut => (
            TimelineEvent::CheckedOut,
            TimelineEvent::CheckOutUndone,
            StayStatus::Departed,
            StayState::InHouse,
        ),
        DeskAction::NoShow => {
            (TimelineEvent::NoShow, TimelineEvent::NoShowUndone, StayStatus::NoShow, StayState::Expected)
        }
    };
    let today = times.business_date(&zone, now);
    let is_full = reservation.timeline.len() >= TIMELINE_MAX + 4 * (reservation.stays.len() - 1);
    let chosen = choose(&reservation, request.stay, |stay| {
        let final_at = match stay.state {
            // The refund is sent at this time, even if the hotel has since changed its end of day.
            StayState::NoShow { final_at, .. } => Some(final_at),
            _ => reservation.time_for(stay.number, done).map(|at| times.end_of_day(&zone, at)),
        };
        let is_open = final_at.is_some_and(|at| now < at) && !is_full;
        (stay.state.status() == required).then(|| is_open.ok_or(Refusal::WrongDay { today }))
    });
    let is_retry = reservation.timeline.last().is_some_and(|last| {
        last.event == undone && (last.stay.is_none() || request.stay.is_none() || last.stay == request.stay)
    });
    let stays = match chosen {
        // A retry, because the first reply was lost.
        Err(_) if is_retry => return Ok(reservation),
        chosen => with_companions(&reservation, chosen?),
    };
    let returning = reservation.stays.iter().filter(|stay| stays.contains(&stay.number));
    let released: Vec<_> =
        returning.flat_map(|stay| &stay.nights[stay.kept_nights().len()..]).copied().collect();
    let wanted = room_nights::of_nights(released.iter());
    // By the server's clock, because a hotel with a test clock can return to it.
    let server_date = times.business_date(&zone, turn.now());
    // A night that a closure has taken in the meantime counts as available to this stay.
    let is_closed = |night: &&contracts::reservations::Night| {
        let room = night.room.and_then(|room| turn.get(&crate::records::ROOMS, &(reservation.hotel, room)));
        room.is_some_and(|room| room.room_type == night.occupied_type() && room.closed.contains(night.date))
    };
    let closed =
        Rooms { taken: room_nights::of_nights(released.iter().filter(is_closed)).taken, ..Rooms::default() };
    room_nights::check_exchange(turn, reservation.origin.block, &closed, &wanted, server_date)?;
    // Guests who return to their room must find it free.
    let is_return = request.action == DeskAction::CheckOut;
    let successors =
        if is_return { assignment::successors(turn, &reservation, &released)? } else { Vec::new() };
    // No writes above this line, no refusals below it.
    let settlements = settlements(&reservation, &stays);
    end_pending_change(turn, &mut reservation, now);
    successors.into_iter().for_each(|row| assignment::move_to(turn, row, None));
    room_nights::exchange(turn, &reservation, &Rooms::default(), &wanted, now);
    room_nights::mark_overbooked(turn, &closed.taken, server_date);
    let unrecorded: Vec<_> =
        stays.iter().copied().filter(|stay| is_return && !was_checked_in(&reservation, *stay)).collect();
    each(&mut reservation, &stays).for_each(|stay| stay.state = before);
    each(&mut reservation, &unrecorded).for_each(|stay| stay.state = StayState::Expected);
    for (settlement, stays) in settlements {
        Posting::on(now, today).restore(&mut reservation, &stays, settlement);
    }
    record_each(&mut reservation, &stays, now, undone);
    if request.action == DeskAction::NoShow {
        collect::collect(turn, &mut reservation, now);
    }
    Ok(save(turn, reservation, now))
}

/// Makes no-shows expected again, on any day and even without a free room. The caller saves the reservation, and marks an overbooking.
pub(in crate::booking) fn undo_no_show(
    turn: &mut Turn<'_>,
    reservation: &mut Reservation,
    stays: &[u16],
    posting: Posting,
) {
    end_pending_change(turn, reservation, posting.now);
    let before = room_nights::of_reservation(reservation);
    let settlements = settlements(reservation, stays);
    each(reservation, stays).for_each(|stay| stay.state = StayState::Expected);
    room_nights::update(turn, reservation, &before, posting.now);
    for (settlement, stays) in settlements {
        posting.restore(reservation, &stays, settlement);
    }
    record_each(reservation, stays, posting.now, TimelineEvent::NoShowUndone);
}

/// The settlements of these stays, each with those that share it, the latest first.
fn settlements(reservation: &Reservation, stays: &[u16]) -> Vec<(Settlement, Vec<u16>)> {
    let returning = reservation.stays.iter().filter(|stay| stays.contains(&stay.number));
    let mut latest_first: BTreeMap<_, (Settlement, Vec<u16>)> = BTreeMap::new();
    for (stay, settlement) in returning.filter_map(|stay| Some((stay.number, stay.state.settlement()?))) {
        latest_first.entry(Reverse(settlement.lines_before)).or_insert((settlement, Vec::new())).1.push(stay);
    }
    latest_first.into_values().collect()
}

/// Whether a stay was in house before its check-out. An import brings such stays without the event.
fn was_checked_in(reservation: &Reservation, stay: u16) -> bool {
    let own = reservation.timeline.iter().filter(|entry| entry.stay.is_none_or(|own| own == stay));
    let last = own
        .map(|entry| entry.event)
        .rfind(|event| matches!(event, TimelineEvent::CheckedIn | TimelineEvent::CheckInUndone));
    last.map_or_else(|| reservation.was_imported(), |event| event == TimelineEvent::CheckedIn)
}

/// These stays, plus any that must be undone with them because their shared settlement changed charges on the
/// whole booking.
fn with_companions(reservation: &Reservation, stays: Vec<u16>) -> Vec<u16> {
    let lines = |stay: &Stay| {
        stay.state.settlement().map(|settled| settled.lines_before as usize..settled.lines_after as usize)
    };
    let is_shared = |range: &std::ops::Range<usize>| {
        let posted = reservation.folio.lines.get(range.clone()).unwrap_or_default();
        posted.iter().any(|line| line.stay.is_none() && !line.item.is_extra() && !line.item.is_share())
    };
    let shared: Vec<_> =
        stays.iter().filter_map(|stay| lines(reservation.stay(*stay)?)).filter(is_shared).collect();
    let returns =
        |stay: &&Stay| stays.contains(&stay.number) || lines(stay).is_some_and(|own| shared.contains(&own));
    reservation.stays.iter().filter(returns).map(|stay| stay.number).collect()
}
