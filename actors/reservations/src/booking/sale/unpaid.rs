//! Limits on bookings for which visitors pay nothing in advance, so that nobody can fill a hotel for free.
//!
//! Each guest may have a limited number of unpaid rooms and room nights at a hotel. Email addresses are easy
//! to create, so all bookings without a card together are also limited to a share of its rooms that the hotel sets. One network gets half of
//! it, so that it cannot lock the others out, and a limited number of room nights. Of 12 rooms, 6 can be booked without a card on a
//! night, and 3 of them from one network, for 120 room nights in all. Bookings by partners and staff are exempt.

use std::collections::BTreeMap;

use contracts::payments::BankMode;
use contracts::reservations::{Quote, Refusal, Reservation, Status, Stay, StayChange, UnpaidLimit};
use domain::email::mailbox;
use domain::{Date, Hotel, HotelId, PaymentDue, ReservationId, StayDates};
use group::View;
use protocol::Timestamp;

use super::deposit;
use super::hold_limits::NETWORK_NIGHTS_FACTOR;
use crate::booking::indexes::UNPAID;
use crate::booking::trees::UnpaidRow;
use crate::folio::Posting;
use crate::frame::access;
use crate::records::{BANK, HOTELS, SETTINGS, short_hash};
use crate::{Turn, frame};

/// At a large hotel, one network may book as many room nights without a card as the whole hotel has in so many nights.
pub(super) const HOTEL_NIGHTS_MAX: u64 = 4;

/// A key of [`UNPAID`], and its row.
type Entry = ((HotelId, Date, ReservationId), UnpaidRow);

/// Proof that [`check`] has passed. Confirming a hold requires it.
pub(in crate::booking) struct WithinLimits(());

impl WithinLimits {
    /// Staff has taken money for the hold, which exempts it.
    pub(in crate::booking) const BY_STAFF: Self = Self(());
}

/// Checks a hold that is about to be confirmed with a payment of `paid` minor units.
pub(in crate::booking) fn check(
    turn: &Turn<'_>,
    hold: &Reservation,
    paid: i64,
    now: Timestamp,
) -> Result<WithinLimits, UnpaidLimit> {
    if !is_unpaid(hold) || is_by_staff(turn, hold) {
        return Ok(WithinLimits(()));
    }
    let today = Posting::at(turn, hold, now).today;
    exceeded(turn, hold, paid, today).map_or(Ok(WithinLimits(())), Err)
}

/// Refuses a hold that neither a card nor a payment can bring within the limits: its rooms are free, or there is no bank.
pub(super) fn require_possible(turn: &Turn<'_>, hold: &Reservation, now: Timestamp) -> Result<(), Refusal> {
    if !is_unpaid(hold) {
        return Ok(());
    }
    let payable = if turn.get(&BANK, &0) == Some(BankMode::None) { 0 } else { hold.booked_total() };
    check(turn, hold, payable, now).map(drop).map_err(|_| Refusal::UnpaidLimitReached)
}

/// Sets the limit on a new or changed hold that its terms would not confirm, and withdraws a transfer that would exceed one, so that the
/// checkout's preview can ask for the card or the payment. Confirmation checks again, and only then counts the other bookings of the
/// verified address.
pub(in crate::booking) fn limit_hold(turn: &Turn<'_>, hold: &mut Reservation, now: Timestamp) {
    hold.terms.unpaid_limit = None;
    let can_transfer = hold.terms.deposit.is_some() || hold.transfer_terms().is_some();
    if !(can_transfer || is_unpaid(hold)) || turn.get(&BANK, &0) == Some(BankMode::None) {
        return;
    }
    if can_transfer {
        let mut by_transfer = hold.clone();
        deposit::defer(turn, &mut by_transfer, now);
        if check(turn, &by_transfer, 0, now).is_err() {
            deposit::withdraw_transfer(hold);
        }
    }
    // A guarantee has the card that the hotel's limit would ask for.
    let is_guarantee = hold.due_now() == 0 && hold.needs_card();
    let limit = check(turn, hold, hold.due_now(), now).err();
    hold.terms.unpaid_limit = limit.filter(|limit| !(is_guarantee && *limit == UnpaidLimit::OfHotel));
}

/// Refuses a change to a confirmed reservation that adds unpaid rooms on any night and exceeds a limit.
pub(in crate::booking) fn check_change(
    turn: &Turn<'_>,
    reservation: &Reservation,
    change: &StayChange,
    posting: Posting,
) -> Result<(), Refusal> {
    if !reservation.booker.owner.is_guest() || !reservation.was_confirmed() || is_by_staff(turn, reservation)
    {
        return Ok(());
    }
    let mut changed = reservation.clone();
    posting.change(&mut changed, change);
    let before = rooms_by_night(reservation, 0);
    let grows =
        rooms_by_night(&changed, change.payable).iter().any(|(night, rooms)| before.get(night) < Some(rooms));
    if grows && exceeded(turn, &changed, change.payable, posting.today).is_some() {
        return Err(Refusal::TooManyUnpaidRooms);
    }
    Ok(())
}

/// Whether any of the reservation's rooms count towards the limits.
pub(in crate::booking) fn is_unpaid(reservation: &Reservation) -> bool {
    unpaid_stays(reservation, 0).next().is_some()
}

fn is_by_staff(turn: &Turn<'_>, reservation: &Reservation) -> bool {
    access::is_desk(turn.caller(), reservation.hotel)
}

/// Whether a room costs less than the minimum card charge, for example with a 100% discount code.
fn is_free(reservation: &Reservation, stay: &Stay) -> bool {
    stay.nights.iter().map(|night| night.price).sum::<i64>() < *reservation.currency.charge_limits().start()
}

/// The stays of a visitor that count as unpaid after a further payment of `paid`:
/// - all stays, while a deposit with a due date is outstanding;
/// - free stays;
/// - stays that require no prepayment, while anything is still due.
fn unpaid_stays(reservation: &Reservation, paid: i64) -> impl Iterator<Item = &Stay> {
    let due = || {
        if reservation.was_confirmed() {
            reservation.totals().due_for_stay
        } else {
            reservation.booked_total()
        }
    };
    let pays_later = |stay: &Stay| {
        let terms = reservation.part(stay.part_number).map(|part| part.payment.due);
        matches!(terms, Some(PaymentDue::Guarantee | PaymentDue::AtHotel))
    };
    // A company that is billed is liable for its rooms, like a partner.
    let is_limited = reservation.booker.owner.is_guest() && !reservation.is_billed_to_company();
    let stays = if is_limited { reservation.stays.as_slice() } else { &[] };
    let is_due = stays.iter().any(pays_later) && due() > paid;
    let awaits_deposit = reservation.deposit_due() > paid;
    let stays = stays.iter().filter(|stay| !stay.state.has_ended());
    stays.filter(move |stay| awaits_deposit || is_free(reservation, stay) || (is_due && pays_later(stay)))
}

fn rooms_by_night(reservation: &Reservation, paid: i64) -> BTreeMap<Date, u32> {
    let mut rooms = BTreeMap::new();
    for night in unpaid_stays(reservation, paid).flat_map(|stay| &stay.nights) {
        *rooms.entry(night.date).or_default() += 1;
    }
    rooms
}

/// The reservation's key and row in [`UNPAID`], if it has [`unpaid_stays`].
pub(crate) fn row(reservation: &Reservation, paid: i64) -> Option<Entry> {
    let stays = || unpaid_stays(reservation, paid);
    let check_in = stays().map(Stay::check_in).min()?;
    let check_out = stays().map(Stay::check_out).max()?;
    // Use the original address, which is the verified one.
    let mailbox = reservation.booker.first_email().map(|email| short_hash(&mailbox(email)));
    let card = reservation.dues.card.as_ref();
    let guest = [
        mailbox,
        Some(short_hash(&reservation.booker.owner.subject())),
        card.and_then(|card| card.fingerprint),
    ];
    let row = UnpaidRow {
        check_in,
        rooms: stays().count() as u32,
        // A card does not guarantee a free room, because nothing can be charged for it.
        unguaranteed_rooms: stays().filter(|stay| card.is_none() || is_free(reservation, stay)).count()
            as u32,
        guest: guest.into_iter().flatten().collect(),
        room_nights: stays().map(|stay| stay.nights.len() as u32).sum(),
        network: reservation.booker.network,
        created_at: reservation.created_at(),
    };
    Some(((reservation.hotel, check_out, reservation.id), row))
}

/// Removes the visitor's network unless a limit still needs it. An erasure removes it too, because the owner is then no visitor.
pub(in crate::booking) fn forget_network(reservation: &mut Reservation) {
    if reservation.booker.network.is_none() {
        return;
    }
    let is_needed = if reservation.status() == Status::Held {
        reservation.booker.owner.is_guest()
    } else {
        reservation.status() == Status::Confirmed
            && !reservation.was_paid()
            && row(reservation, 0).is_some_and(|(_, row)| row.unguaranteed_rooms > 0)
    };
    if !is_needed {
        reservation.booker.network = None;
    }
}

/// The rows of a hotel's unpaid reservations that end after the business date `today`.
pub(super) fn upcoming(turn: &Turn<'_>, hotel: HotelId, today: Date) -> Vec<Entry> {
    turn.scan_after(&UNPAID, &(hotel,), &(hotel, today, ReservationId(u128::MAX)), usize::MAX)
}

/// The limit that a reservation exceeds after a further payment of `paid` minor units, counted together with the others that end after
/// the business date `today`.
pub(in crate::booking) fn exceeded(
    turn: &Turn<'_>,
    reservation: &Reservation,
    paid: i64,
    today: Date,
) -> Option<UnpaidLimit> {
    let ((hotel, check_out, id), mut own) = row(reservation, paid)?;
    // Ignore an unverified address, so that a limit does not reveal its other bookings to a stranger.
    if !reservation.booker.email_check.is_confirmed
        && let Some(email) = reservation.booker.first_email()
    {
        let address = short_hash(&mailbox(email));
        own.guest.retain(|hash| *hash != address);
    }
    let settings = frame::settings(turn);
    let mut others = upcoming(turn, hotel, today);
    others.retain(|((.., other), _)| *other != id);
    let of_guest = |count: fn(&UnpaidRow) -> u32| {
        let rows = others.iter().map(|(_, row)| row);
        let rows = rows.filter(|other| other.guest.iter().any(|hash| own.guest.contains(hash)));
        rows.map(count).fold(count(&own), u32::saturating_add)
    };
    if of_guest(|row| row.rooms) > settings.guest_unpaid_rooms_max
        || of_guest(|row| row.room_nights) > settings.guest_unpaid_room_nights_max
    {
        return Some(UnpaidLimit::OfGuest);
    }
    if own.unguaranteed_rooms == 0 {
        return None;
    }
    let hotel = turn.get(&HOTELS, &hotel)?.hotel;
    let (all, most) = (hotel.rooms_on_sale(), settings.unguaranteed_rooms_max(&hotel));
    let stay = StayDates::new(own.check_in, check_out).ok()?;
    if exceeds(&others, stay, own.unguaranteed_rooms, most) {
        return Some(UnpaidLimit::OfHotel);
    }
    // A booking with a payment is no longer counted by its network.
    let network = own.network.filter(|_| paid == 0)?;
    others.retain(|(_, other)| other.network == Some(network));
    let room_nights: u64 =
        others.iter().map(|(_, row)| row).chain([&own]).map(|row| u64::from(row.room_nights)).sum();
    let of_guests = u64::from(settings.guest_unpaid_room_nights_max) * u64::from(NETWORK_NIGHTS_FACTOR);
    let is_over = room_nights > of_guests.max(all * HOTEL_NIGHTS_MAX)
        || exceeds(&others, stay, own.unguaranteed_rooms, most.map(|most| most.div_ceil(2)));
    is_over.then_some(UnpaidLimit::OfHotel)
}

/// Whether the rooms of a quote exceed the hotel's share of rooms without a card. The other limits depend on the visitor.
pub(in crate::booking) fn exceeds_share(view: &View<'_>, hotel: &Hotel, quote: &Quote) -> bool {
    let most = view.get(&SETTINGS, &0).unwrap_or_default().unguaranteed_rooms_max(hotel);
    let after = (hotel.id, quote.stay.check_in(), ReservationId(u128::MAX));
    let last = quote.stay.check_out().plus_days(StayDates::NIGHTS_MAX);
    let rows =
        view.scan_after(&UNPAID, &(hotel.id,), &after, false).take_while(|((_, end, _), _)| *end < last);
    most.is_some() && exceeds(&rows.collect::<Vec<_>>(), quote.stay, quote.rooms, most)
}

/// Whether so many rooms without a card and those of `rows` are more than `most` on any night.
fn exceeds(rows: &[Entry], stay: StayDates, rooms: u32, most: Option<u64>) -> bool {
    let rooms_on = |night: Date| {
        let rows = rows.iter().filter(|((_, end, _), other)| (other.check_in..*end).contains(&night));
        rows.map(|(_, other)| other.unguaranteed_rooms).chain([rooms]).map(u64::from).sum::<u64>()
    };
    most.is_some_and(|most| stay.nights().any(|night| rooms_on(night) > most))
}
