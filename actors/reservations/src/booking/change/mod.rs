//! Changes a stay: releases the rooms of the old one and takes those of the new one, or does neither.

pub(crate) mod add_stays;
pub(crate) mod cancel_room;
pub(crate) mod dates;
mod discounted;
mod fees;
pub(crate) mod kept_nights;
pub(crate) mod pending;
pub(crate) mod price;
pub(crate) mod terms;

use contracts::reservations::{
    ChangeStatus, ChangeStay, ChangedReservation, Collection, OFFER_SECS, PartyError, PaymentRequest, Quote,
    ROOMS_MAX, Refusal, RequestReason, Reservation, RoomNights, Status, StayChange, TimelineEvent,
    WithdrawChange,
};
use protocol::Timestamp;

use super::dues::collect;
use super::sale::hold_limits::End;
use super::sale::{hold_limits, unpaid};
use super::stay::{assign_room, invite_to_review};
use super::{cancel_open_payment, mail, record, save};
use crate::blocks::pick_up;
use crate::booking::dues::credit::within_rights;
use crate::booking::portal_pause;
use crate::folio::{Posting, split};
use crate::frame::{access, zone};
use crate::inventory::booking_window::BookingWindow;
use crate::inventory::calendar::Calendar;
use crate::inventory::room_nights;
use crate::records::ROOM_TYPES;
use crate::{Occasion, Turn, folio, frame};

/// The maximum number of changes to a confirmed reservation.
const CHANGES_MAX: u8 = 63;

pub(crate) fn change_stay(turn: &mut Turn<'_>, request: ChangeStay) -> Result<ChangedReservation, Refusal> {
    let ChangeStay { reservation: id, ref quote, address, keep_price, .. } = request;
    let (stored, now) = frame::open_any_version(turn, &request)?;
    if let Some(change) = made(&stored, quote, keep_price) {
        return Ok(ChangedReservation { reservation: stored, change });
    }
    let hotel = frame::hotel(turn, stored.hotel)?;
    access::require_version(stored.version, request.expect)?;
    let mut reservation = split::for_change(stored, quote.changed_room).map_err(|_| Refusal::OfferExpired)?;
    let by_staff = access::is_desk(turn.caller(), reservation.hotel);
    let list_total = if keep_price { Some(quote.total) } else { quote.list_total };
    let change = terms::terms(turn.caller(), &reservation, &hotel, request, now)?;
    if let Some(list_total) = list_total {
        access::require(turn.caller(), reservation.hotel, contracts::scope::REFUNDS_WRITE)?;
        // If no night is left, a kept price is a fee.
        let total = change.quote.total + change.penalty;
        let discounts = reservation.folio.discount_on_stay() - change.discount_used;
        super::agreed_price::sign(turn, &mut reservation, list_total, total, discounts);
    }
    let waits = change.payable > 0;
    let is_held = reservation.status() == Status::Held;
    let new = room_nights::after_change(&reservation, &change.quote);
    let booked = room_nights::booked(&reservation);
    let counts = if is_held {
        hold_limits::check(turn, &change.quote, new.taken.values().sum(), address, Some((id, End::Changed)))?
    } else if waits {
        let added = room_nights::without(new.taken.clone(), &booked.taken).values().sum();
        hold_limits::check(turn, &change.quote, added, address, Some((id, End::Unpaid)))?
    } else {
        Vec::new()
    };
    check_change_count(&reservation)?;
    let before = room_nights::of_reservation(&reservation);
    let offered_at = change.quote.expires_at.plus_secs(-OFFER_SECS);
    let has_former_taxes = reservation.terms.retaxed_at.is_some_and(|at| offered_at < at);
    if has_former_taxes || now > change.quote.expires_at || change.quote.currency != reservation.currency {
        return Err(Refusal::OfferExpired);
    }
    for part in change.quote.changed_parts() {
        let booked = reservation.part(part.part_number).map(|booked_part| reservation.only(booked_part));
        check_sold(turn, booked.as_deref(), &before.taken, part, now)?;
    }
    let after = if waits { room_nights::of_both(&booked, &new) } else { new };
    let today = Posting::at(turn, &reservation, now).today;
    // The business date has changed since the offer was made.
    if change.quote.nights_over != kept_nights::count_over(&reservation, change.quote.stay, today) {
        return Err(Refusal::OfferExpired);
    }
    if !room_nights::without(after.taken.clone(), &before.taken).is_empty() {
        portal_pause::require_sales(turn, reservation.hotel, by_staff)?;
    }
    pick_up::check_change(turn, &reservation, &change.quote, (&before, &after), today)?;
    check_stay_count(&reservation, &change.quote)?;
    unpaid::check_change(turn, &reservation, &change, Posting::on(now, today))?;
    super::dues::company::check_change(turn, &reservation, &change, Posting::on(now, today))?;
    super::sale::promotions::require_uses(turn, &change.quote, Some(&reservation))?;
    // No writes above this line, no refusals below it.
    room_nights::exchange(turn, &reservation, &before, &after, now);
    if is_held {
        // A hold changed by staff still counts against the guest's limits.
        if !by_staff {
            hold_limits::end(turn, id, End::Changed);
            hold_limits::begin(turn, id, counts);
        }
        return Ok(change_hold(turn, reservation, change, now));
    }
    pending::give_up(turn, &mut reservation, now);
    let total = reservation.booked_total();
    let changes = &mut reservation.changes;
    changes.number += 1;
    // The total that the hotel agreed to is the baseline for later changes by the guest.
    changes.agreed_total = if by_staff { None } else { changes.agreed_total.or(Some(total)) };
    if waits {
        hold_limits::begin(turn, id, counts);
        pending::begin(turn, &mut reservation, change);
    } else {
        take_effect(turn, &mut reservation, change, now, false);
        assign_room::continue_upgrades(turn, &mut reservation, Posting::on(now, today));
    }
    let change = reservation.change().expect("a change was just made").clone();
    Ok(ChangedReservation { reservation: save(turn, reservation, now), change })
}

#[group::handler]
fn withdraw_change(turn: &mut Turn<'_>, request: WithdrawChange) -> Result<Reservation, Refusal> {
    let (mut reservation, now) = frame::open(turn, &request)?;
    // The change was already withdrawn, or has ended.
    if reservation.changes.pending.is_none() {
        return Ok(reservation);
    }
    // No writes above this line, no refusals below it.
    pending::end(turn, &mut reservation, now);
    Ok(save(turn, reservation, now))
}

/// The applied or pending change that was made with this exact quote.
fn made(reservation: &Reservation, quote: &Quote, keep_price: bool) -> Option<StayChange> {
    let made = reservation.change()?;
    let quote = &Quote { total: if keep_price { made.quote.total } else { quote.total }, ..quote.clone() };
    (made.quote.expires_at == quote.expires_at && terms::is_same(&made.quote, quote)).then(|| made.clone())
}

fn check_change_count(reservation: &Reservation) -> Result<(), Refusal> {
    let is_allowed = reservation.changes.number < CHANGES_MAX && !folio::is_full(reservation);
    is_allowed.ok_or(Refusal::TooManyChanges { limit: CHANGES_MAX })
}

/// Limits the number of stays. Dropped rooms count too: each can end up in a separate part, and all parts
/// must fit into one quote.
fn check_stay_count(reservation: &Reservation, quote: &Quote) -> Result<(), Refusal> {
    let stays = quote.stays(&reservation.stays, reservation.last_stay_number()).len();
    if stays > ROOMS_MAX as usize { Err(Refusal::Invalid(PartyError::Rooms.into())) } else { Ok(()) }
}

/// Refuses stays that are not on sale. An offer guarantees the price, not that the hotel still sells these nights. Rooms that are
/// added have no `booked` stay, so no restriction is waived for them.
fn check_sold(
    turn: &Turn<'_>,
    booked: Option<&Reservation>,
    own: &RoomNights,
    quote: &Quote,
    now: Timestamp,
) -> Result<(), Refusal> {
    let facts = turn.get(&ROOM_TYPES, &quote.room_type).filter(|facts| facts.hotel == quote.hotel);
    let facts = facts.ok_or(Refusal::NoSuchRoomType)?;
    if quote.currency != facts.currency {
        return Err(Refusal::OfferExpired);
    }
    let is_staff = access::is_desk(turn.caller(), quote.hotel);
    let waived_for = booked.filter(|booked| !dates::adds_rooms(booked, quote.rooms, !is_staff));
    // The guest keeps a rate that has gone off sale since.
    let same_rate = waived_for
        .is_some_and(|booked| (quote.room_type, quote.rate_plan) == (booked.room_type(), booked.rate_plan()));
    let is_of_block = pick_up::has_rooms(turn, quote);
    if !same_rate && !is_of_block && !facts.sells(quote.rate_plan) {
        return Err(Refusal::Inactive);
    }
    let horizon_days = frame::settings(turn).horizon_days;
    let stay = quote.stay;
    let time_zone = zone::in_turn(turn, &facts.time_zone);
    let today = facts.times.business_date(&time_zone, now);
    let window = BookingWindow::new(&time_zone, facts.times, now, horizon_days, is_staff);
    let mut calendar = Calendar::in_turn(turn, quote.room_type, stay.check_in(), stay.check_out());
    booked.map_or_else(|| window.check(stay), |booked| dates::check(booked, stay, window))?;
    if let Some(booked) = waived_for {
        dates::open_for(&mut calendar, own, booked, stay, today, !is_staff);
    }
    if is_of_block { Ok(()) } else { calendar.check_restrictions(Some(quote.rate_plan), stay) }
}

/// Saves a hold with its new stay and total. If the payment that is cancelled here succeeds anyway, it is for the
/// old total and is refunded.
fn change_hold(
    turn: &mut Turn<'_>,
    mut hold: Reservation,
    change: StayChange,
    now: Timestamp,
) -> ChangedReservation {
    cancel_open_payment(turn, &hold);
    hold.dues.open_payment = None;
    hold.accept(&change.quote);
    super::dues::mandate::stay_changed(turn, &mut hold);
    super::sale::deposit::defer_if_required(turn, &mut hold, now);
    unpaid::limit_hold(turn, &mut hold, now);
    record(&mut hold, now, TimelineEvent::StayChanged);
    super::sale::option::mail_offer(turn, &mut hold, now);
    super::sale::confirm_unpaid::confirm_if_free(turn, &mut hold, now);
    let change = StayChange { status: ChangeStatus::Done, ..change };
    ChangedReservation { reservation: save(turn, hold, now), change }
}

/// Applies a change to a confirmed reservation, and posts the change's payment if there is one. The caller
/// updates the inventory.
fn take_effect(
    turn: &mut Turn<'_>,
    reservation: &mut Reservation,
    change: StayChange,
    now: Timestamp,
    refunds_at_day_end: bool,
) {
    let ends_earlier = change.quote.stay.check_out() < reservation.dates().check_out();
    let posting = Posting::at(turn, reservation, now);
    posting.change(reservation, &change);
    if let Some(payment) = change.payment {
        posting.payment(reservation, payment, change.payable, None);
    }
    let refund = super::cancel::refund(turn, reservation, now, refunds_at_day_end);
    super::dues::mandate::stay_changed(turn, reservation);
    super::register::schedule(turn, reservation);
    if ends_earlier {
        invite_to_review::schedule(turn, reservation);
    }
    let event = if change.cancelled_room.is_some() {
        TimelineEvent::RoomCancelled
    } else {
        TimelineEvent::StayChanged
    };
    let has_fee = change.penalty > 0;
    let stay = change.cancelled_room.or(change.quote.changed_room);
    let status = ChangeStatus::Done;
    let due_at_hotel = reservation.totals().due_for_stay;
    reservation.changes.latest =
        Some(Box::new(StayChange { status, expires_at: None, refund, due_at_hotel, ..change }));
    super::record_for(reservation, stay, now, event);
    mail(turn, Occasion::StayChanged { number: reservation.changes.number }, reservation);
    collect::schedule(turn, reservation, now);
    if let Some(Collection::Requested(request)) =
        reservation.dues.collection.filter(|_| reservation.is_on_credit())
        && request.reason != RequestReason::Staff
    {
        let amount = request.amount.min(reservation.overdue_at(now));
        reservation.dues.collection = Some(Collection::Requested(PaymentRequest { amount, ..request }));
    }
    if has_fee {
        collect::collect(turn, reservation, now);
    }
}

#[group::handler]
fn change_stay_within_rights(
    turn: &mut Turn<'_>,
    request: ChangeStay,
) -> Result<ChangedReservation, Refusal> {
    within_rights(turn, request.reservation, |turn| change_stay(turn, request))
}
