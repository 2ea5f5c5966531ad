//! Guests' profiles: the index of a hotel's reservations by guest.

use contracts::privacy::AddressHash;
use contracts::reservations::{GetGuestProfile, GuestProfile, PROFILE_STAYS_MAX, Refusal, Reservation};
use contracts::scope;
use domain::text::lower_case;
use domain::{Date, HotelId, ReservationId};
use group::{Turn, View};
use protocol::{Principal, codec};

use crate::booking::queries::{reservation, visible};
use crate::state::BY_GUEST;
use crate::{Reservations, access};

/// The key in [`BY_GUEST`]; `None` for a hold, and for a guest of whom only the name is known.
fn key(reservation: &Reservation) -> Option<(HotelId, u128, Date, ReservationId)> {
    let guest = Some(&reservation.guest).filter(|_| reservation.was_confirmed())?;
    let hash = if guest.email.is_empty() {
        let phone = domain::phone::dialled(guest.phone.as_ref()?);
        codec::hash128(&[phone.as_bytes(), b" ", lower_case(&guest.name).as_bytes()])
    } else {
        AddressHash::of(&guest.email).0
    };
    Some((reservation.hotel, hash, reservation.dates().check_in(), reservation.id))
}

/// Keeps [`BY_GUEST`] in step with a reservation that is written.
pub(in crate::booking) fn update_index(
    turn: &mut Turn<'_, Reservations>,
    before: Option<&Reservation>,
    after: &Reservation,
) {
    let (old, new) = (before.and_then(key), key(after));
    if old != new {
        old.inspect(|key| turn.remove(&BY_GUEST, key));
        new.inspect(|key| turn.put(&BY_GUEST, key, &()));
    }
}

pub(crate) fn get_guest_profile(
    view: &View<'_>,
    caller: &Principal,
    request: &GetGuestProfile,
) -> Result<GuestProfile, Refusal> {
    let found = visible(view, caller, request.reservation)?;
    access::require(caller, found.hotel, scope::RESERVATIONS_READ)?;
    let Some((hotel, guest, ..)) = key(&found) else {
        return Ok(GuestProfile { reservations: vec![found], has_more: false });
    };
    let prefix = (hotel, guest);
    let mut rows = view.scan_back(&BY_GUEST, &prefix);
    let latest = rows.by_ref().take(PROFILE_STAYS_MAX);
    let reservations = latest.filter_map(|((.., id), ())| reservation(view, id)).collect();
    Ok(GuestProfile { reservations, has_more: rows.next().is_some() })
}
