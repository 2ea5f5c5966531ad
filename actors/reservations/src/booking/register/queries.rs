//! Reads the guest register, for a reservation and for a period.

use contracts::reservations::{
    GetRegistrationForms, GetRegistrations, ListRegister, REGISTER_PAGE_MAX, Refusal, RegisterEntry,
    RegistrationForms, Reservation,
};
use contracts::scope;
use domain::{HotelId, ReservationId};
use group::View;
use protocol::Principal;

use super::entries::key;
use crate::booking::partner;
use crate::booking::trees::{REGISTER, RegisterKey, RegisterRow};
use crate::booking::visible::visible;
use crate::frame::access;
use crate::inventory::calendar::check_bounds;
use crate::records::{RESERVATIONS, ROOMS};

#[group::handler]
fn get_registrations(
    view: &View<'_>,
    caller: &Principal,
    request: &GetRegistrations,
) -> Result<Vec<RegisterEntry>, Refusal> {
    let reservation = visible(view, caller, request.reservation)?;
    let has_documents = require_documents(caller, reservation.hotel).is_ok();
    let mut entries = if has_documents { whole(view, &reservation) } else { masked(view, &reservation) };
    entries.retain(|entry| partner::may_read_entry(caller, &reservation, entry.stay));
    Ok(entries)
}

#[group::handler]
fn get_forms(
    view: &View<'_>,
    caller: &Principal,
    request: &GetRegistrationForms,
) -> Result<RegistrationForms, Refusal> {
    let reservation = visible(view, caller, request.reservation)?;
    let mut entries = masked(view, &reservation);
    entries.retain(|entry| partner::may_read_entry(caller, &reservation, entry.stay));
    let home = entries.iter().find_map(|entry| entry.registration.home_of(0)).cloned();
    Ok(RegistrationForms { home, entries })
}

#[group::handler]
fn list_register(
    view: &View<'_>,
    caller: &Principal,
    request: &ListRegister,
) -> Result<Vec<RegisterEntry>, Refusal> {
    let ListRegister { hotel, arrivals, after, limit } = *request;
    require_documents(caller, hotel)?;
    check_bounds(arrivals)?;
    // No stay has the number 0.
    let first = (arrivals.from, ReservationId(0), 0);
    let (date, reservation, stay) = after.map_or(first, |after| after.max(first));
    let after = (hotel, date, reservation, stay);
    let rows = view.scan_after(&REGISTER, &(hotel,), &after, false);
    let rows = rows.through(&(hotel, arrivals.to));
    // Automatic assignment moves stays between rooms, so an entry does not store the room number.
    let room_number = |entry: &RegisterEntry| {
        let room = view.get(&RESERVATIONS, &entry.reservation)?.stay(entry.stay)?.room_on(entry.check_in)?;
        Some(view.get(&ROOMS, &(hotel, room))?.number)
    };
    let entries = rows.take(limit.min(REGISTER_PAGE_MAX) as usize).map(entry);
    Ok(entries.map(|entry| RegisterEntry { room_number: room_number(&entry), ..entry }).collect())
}

/// A reservation's entries, with document numbers masked.
fn masked(view: &View<'_>, reservation: &Reservation) -> Vec<RegisterEntry> {
    let mut entries = whole(view, reservation);
    entries.iter_mut().for_each(|entry| entry.registration.mask());
    entries
}

pub(in crate::booking) fn whole(view: &View<'_>, reservation: &Reservation) -> Vec<RegisterEntry> {
    let registered = reservation.stays.iter().filter(|stay| stay.registered_people > 0);
    let keys = registered.map(|stay| key(reservation, stay));
    keys.filter_map(|key| Some(entry((key, view.get(&REGISTER, &key)?)))).collect()
}

fn entry(((hotel, check_in, reservation, stay), row): (RegisterKey, RegisterRow)) -> RegisterEntry {
    let RegisterRow { check_out, registration } = row;
    RegisterEntry { reservation, stay, check_in, check_out, room_number: None, registration, hotel }
}

/// Refuses callers who may not see the numbers of identity documents.
fn require_documents(caller: &Principal, hotel: HotelId) -> Result<(), Refusal> {
    access::require(caller, hotel, scope::EXPORTS_READ)
        .or_else(|_| access::require(caller, hotel, scope::DESK_WRITE))
}
