//! The limits of bookings for which visitors pay nothing in advance, so that nobody can book a hotel full for free.
//!
//! A guest has a limited number of unpaid rooms at a hotel. Addresses cost nothing, so all bookings without a card also share a part
//! of the hotel's rooms. Partners and staff answer for their own bookings.

use contracts::reservations::{Reservation, Status, Stay, UnpaidLimit};
use domain::{Date, HotelId, PaymentDue, ReservationId, StayDates};
use group::Turn;
use protocol::Timestamp;

use crate::Reservations;
use crate::folio::Posting;
use crate::state::{BANK, HOTELS, SETTINGS, UNPAID, UnpaidRow, short_hash};

/// The rooms whose terms ask for no payment in advance.
fn unpaid_stays(reservation: &Reservation) -> impl Iterator<Item = &Stay> {
    let is_unpaid = |due| matches!(due, PaymentDue::Guarantee | PaymentDue::AtHotel);
    reservation
        .stays
        .iter()
        .filter(move |stay| reservation.group(stay.group).is_some_and(|group| is_unpaid(group.payment.due)))
}

/// Whether the limits count some of its rooms.
pub(super) fn is_unpaid(reservation: &Reservation) -> bool {
    reservation.owner.is_guest()
        && unpaid_stays(reservation).next().is_some()
        && reservation.totals().due_for_stay > 0
}

/// Its key and row in [`UNPAID`], if it [is unpaid](is_unpaid).
fn row(reservation: &Reservation) -> Option<((HotelId, Date, ReservationId), UnpaidRow)> {
    let stays = || unpaid_stays(reservation).filter(|_| is_unpaid(reservation));
    let (check_in, check_out) = (stays().map(Stay::check_in).min()?, stays().map(Stay::check_out).max()?);
    // The address that was confirmed.
    let email = reservation.former_emails.first().unwrap_or(&reservation.guest.email);
    let mailbox = (!email.is_empty()).then(|| short_hash(&mailbox(email)));
    let card = reservation.card.as_ref();
    let guest =
        [mailbox, Some(short_hash(&reservation.owner.subject())), card.and_then(|card| card.fingerprint)];
    let row = UnpaidRow {
        check_in,
        rooms: stays().count() as u32,
        has_card: card.is_some(),
        guest: guest.into_iter().flatten().collect(),
    };
    Some(((reservation.hotel, check_out, reservation.id), row))
}

/// The address without its subaddress (RFC 5233): `ann+2@example.com` reaches `ann@example.com`.
fn mailbox(email: &str) -> String {
    let key = domain::email::key(email);
    match (key.split_once('+'), key.rsplit_once('@')) {
        (Some((user, _)), Some((_, domain))) => format!("{user}@{domain}"),
        _ => key,
    }
}

/// Keeps [`UNPAID`] in step with a reservation that is written.
pub(super) fn update(turn: &mut Turn<'_, Reservations>, before: Option<&Reservation>, after: &Reservation) {
    let counted =
        |reservation: &Reservation| (reservation.status() == Status::Confirmed).then(|| row(reservation))?;
    if let Some((key, _)) = before.and_then(counted) {
        turn.remove(&UNPAID, &key);
    }
    if let Some((key, row)) = counted(after) {
        turn.put(&UNPAID, &key, &row);
    }
}

/// Sets the limit of a new or changed hold whose payment would also confirm unpaid rooms. Other holds are checked when they are confirmed.
pub(super) fn limit_hold(turn: &Turn<'_, Reservations>, hold: &mut Reservation, now: Timestamp) {
    hold.unpaid_limit = None;
    if is_unpaid(hold) && hold.due_now() > 0 {
        hold.unpaid_limit = exceeded(turn, hold, Posting::at(turn, hold, now).today);
    }
}

/// The limit that a reservation exceeds together with the others that are not over on the business date `today`.
pub(super) fn exceeded(
    turn: &Turn<'_, Reservations>,
    reservation: &Reservation,
    today: Date,
) -> Option<UnpaidLimit> {
    let ((hotel, check_out, id), mut own) = row(reservation)?;
    // A limit must not tell a stranger that an address has other bookings.
    if !reservation.email_check.is_confirmed {
        let address =
            short_hash(&mailbox(reservation.former_emails.first().unwrap_or(&reservation.guest.email)));
        own.guest.retain(|hash| *hash != address);
    }
    let settings = turn.get(&SETTINGS, &0).unwrap_or_default();
    let mut others =
        turn.scan_after(&UNPAID, &(hotel,), &(hotel, today, ReservationId(u128::MAX)), usize::MAX);
    others.retain(|((.., other), _)| *other != id);
    let rooms = |counts: &dyn Fn(Date, &UnpaidRow) -> bool| {
        others
            .iter()
            .filter(|((_, end, _), row)| counts(*end, row))
            .map(|(_, row)| row.rooms)
            .fold(own.rooms, u32::saturating_add)
    };
    if rooms(&|_, other| other.guest.iter().any(|hash| own.guest.contains(hash)))
        > settings.guest_unpaid_rooms_max
    {
        return Some(UnpaidLimit::OfGuest);
    }
    let room_types = turn.get(&HOTELS, &hotel)?.hotel.room_types;
    let all: u64 = room_types
        .iter()
        .filter(|room_type| room_type.active)
        .map(|room_type| u64::from(room_type.rooms))
        .sum();
    let percent = u64::from(settings.unguaranteed_rooms_percent);
    let most = (all * percent / 100).max(percent.min(1));
    let is_full = |night| {
        u64::from(rooms(&|end, other| !other.has_card && (other.check_in..end).contains(&night))) > most
    };
    // Without a bank, no guest can give a card.
    let is_limited =
        !own.has_card && percent < 100 && turn.get(&BANK, &0) != Some(contracts::payments::BankMode::None);
    (is_limited && StayDates::new(own.check_in, check_out).ok()?.nights().any(is_full))
        .then_some(UnpaidLimit::OfHotel)
}
