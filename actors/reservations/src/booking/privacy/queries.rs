//! Finds one person's data, and data whose retention period has ended. All reads go through indexes.

use std::collections::BTreeSet;

use contracts::privacy::{AddressHash, Retention, Scanned};
use contracts::reservations::{
    ErasureCause, FindGuestRecords, FindGuestReservations, FoundGuest, GuestRecord, GuestReservation,
    ListPastRetention, PastRetention, RecordPart, Reservation, RetentionPosition,
};
use domain::{Date, GuestId, HotelId, ReservationId};
use group::View;

use super::erase::{Extent, obstacle, obstacle_of_rooms, open_stay, past_retention, requested, rooms_of};
use crate::booking::indexes::{BY_OWNER, BY_PERSON, RETENTION};
use crate::booking::register;
use crate::booking::trees::REGISTERED_STAYS;
use crate::frame::{clock, zone};
use crate::guests::trees::{GUEST_RESERVATIONS, GUEST_RETENTION, GUESTS, GUESTS_BY_PERSON};
use crate::records::{HOTELS, INVOICES, RESERVATIONS, TEST_CLOCKS, guest_key, period, short_hash};

/// The number of rows of [`RETENTION`] and [`GUEST_RETENTION`] read per page.
const PAGE: usize = 200;

#[group::handler]
fn find_reservations(view: &View<'_>, request: &FindGuestReservations) -> Scanned<GuestReservation> {
    let FindGuestReservations { address, account, guest, after, .. } = *request;
    let record = guest.and_then(|guest| with_id(view, guest));
    let address = record.as_ref().map_or(address, own_address);
    let mut ids: BTreeSet<ReservationId> = BTreeSet::new();
    let mut keys: Vec<u64> = address.map(AddressHash::key).into_iter().collect();
    if let Some(record) = &record {
        ids.extend(view.scan(&GUEST_RESERVATIONS, &(record.id,)).map(|((.., id), ())| id));
        keys.extend(record.merged.iter().copied().chain([record.id]).map(guest_key));
    }
    // An id without a record may be that of a person in the register.
    let registered = guest.filter(|_| record.is_none());
    if let Some(person) = registered {
        ids.extend(view.scan(&REGISTERED_STAYS, &(person,)).map(|((_, _, id, _), _)| id));
    }
    for key in keys {
        ids.extend(view.scan(&BY_PERSON, &(key,)).map(|((_, id), ())| id));
    }
    if let Some(user) = account {
        ids.extend(view.scan(&BY_OWNER, &(short_hash(&user.to_string()),)).map(|((.., id), _)| id));
    }
    let ids = ids.into_iter().filter(|id| after.is_none_or(|after| id.0 > after));
    let rows = ids.filter_map(|id| Some((id.0, view.get(&RESERVATIONS, &id)?)));
    Scanned::of(rows, |reservation: Reservation| {
        let cause = match (&record, registered) {
            // A merge does not update holds, so they may still have the duplicate's id.
            (Some(record), _) => {
                let guest =
                    reservation.booker.guest_id.filter(|id| record.merged.contains(id)).unwrap_or(record.id);
                // A hold with another name at this address is another guest's.
                let address = address.filter(|_| record.has_name(&reservation.booker.guest.name));
                ErasureCause::Record { hotel: record.hotel, guest, address }
            }
            (None, Some(person)) => ErasureCause::Registered { hotel: reservation.hotel, person },
            (None, None) => ErasureCause::Request { hotel: reservation.hotel, address, account },
        };
        with_details(view, reservation, cause)
    })
}

fn with_details(view: &View<'_>, reservation: Reservation, cause: ErasureCause) -> Option<GuestReservation> {
    let extent = requested(&reservation, cause)?;
    let today = zone::today(&zone::named(&reservation.time_zone), clock::now_in(view, reservation.hotel));
    let rooms = if let Extent::Rooms(guest) = extent { rooms_of(&reservation, guest) } else { Vec::new() };
    let is_own = extent == Extent::Guest;
    let mut obstacle =
        if is_own { obstacle(&reservation, today) } else { obstacle_of_rooms(&reservation, &rooms, today) };
    let is_theirs = |stay: Option<u16>| is_own || stay.is_some_and(|stay| rooms.contains(&stay));
    let invoiced =
        reservation.billing.invoices.iter().filter(|one| is_theirs(reservation.payer_of_invoice(one).stay()));
    let invoices = invoiced.filter_map(|one| view.get(&INVOICES, &one.invoice.id)).collect();
    let mut register = register::queries::whole(view, &reservation);
    if let Extent::Registered(person) = extent {
        for entry in &mut register {
            entry.registration.retain(|one| one.id(reservation.hotel, reservation.id) == person);
        }
        register.retain(|entry| !entry.registration.people.is_empty());
        let stays: Vec<u16> = register.iter().map(|entry| entry.stay).collect();
        obstacle = open_stay(&reservation, &stays, today);
    } else {
        register.retain(|entry| is_theirs(Some(entry.stay)));
    }
    let hotel = view.get(&HOTELS, &reservation.hotel)?.hotel;
    let last = register.iter().map(|entry| entry.check_out).max();
    let settings = hotel.guest_register;
    Some(GuestReservation {
        reservation,
        hotel_name: hotel.name,
        is_former: matches!(extent, Extent::FormerAddress(_)),
        obstacle,
        invoices,
        register,
        register_kept_until: last.filter(|_| settings.outlives_erasure).map(|last| settings.kept_until(last)),
        rooms,
        cause,
    })
}

#[group::handler]
fn find_records(view: &View<'_>, request: &FindGuestRecords) -> Vec<FoundGuest> {
    if let Some(guest) = request.guest {
        let Some(record) = with_id(view, guest) else { return Vec::new() };
        let cause = ErasureCause::Record { hotel: record.hotel, guest: record.id, address: None };
        return vec![FoundGuest { record, part: RecordPart::Whole, cause }];
    }
    let (Some(address), account) = (request.address, request.account) else { return Vec::new() };
    let mut guests = Vec::new();
    for record in with_key(view, address.key()) {
        let cause = ErasureCause::Request { hotel: record.hotel, address: Some(address), account };
        let is_erased = |id: ReservationId| {
            view.get(&RESERVATIONS, &id).is_none_or(|one| requested(&one, cause) == Some(Extent::Guest))
        };
        let part = if own_address(&record) == Some(address) {
            let is_whole = view.scan(&GUEST_RESERVATIONS, &(record.id,)).all(|((.., id), ())| is_erased(id));
            if is_whole { RecordPart::Whole } else { RecordPart::Address }
        } else if record.aliases.iter().any(|alias| alias.guest.address() == Some(address)) {
            RecordPart::Alias
        } else {
            continue;
        };
        guests.push(FoundGuest { record, part, cause });
    }
    guests
}

fn with_key(view: &View<'_>, key: u64) -> Vec<GuestRecord> {
    let rows = view.scan(&GUESTS_BY_PERSON, &(key,));
    rows.filter_map(|((_, hotel, id), ())| view.get(&GUESTS, &(hotel, id))).collect()
}

fn with_id(view: &View<'_>, id: GuestId) -> Option<GuestRecord> {
    with_key(view, guest_key(id)).into_iter().find(|record| record.id == id || record.merged.contains(&id))
}

fn own_address(record: &GuestRecord) -> Option<AddressHash> {
    record.details.email.as_deref().map(AddressHash::of)
}

#[group::handler]
fn list_past_retention(view: &View<'_>, request: &ListPastRetention) -> PastRetention {
    let retention = request.retention;
    // Hotels with a test clock measure retention by that clock, so scan up to the latest one.
    let ahead = view.all(&TEST_CLOCKS).map(|(_, row)| row.ahead_millis).max().unwrap_or(0);
    let today = period::day(clock::plus_millis(view.now(), ahead));
    let mut rows: Vec<(RetentionPosition, HotelId)> = Vec::new();
    for kind in request.after.map_or(period::STAY, |after| after.0)..=period::GUEST {
        let first = (kind, Date(i32::MIN), 0);
        let after = request.after.map_or(first, |after| after.max(first));
        let room = PAGE - rows.len();
        let index = if kind == period::GUEST { *GUEST_RETENTION } else { *RETENTION };
        let all = view.scan_after(&index, &(kind,), &after, false);
        rows.extend(all.take_while(|(key, _)| may_be_over(*key, retention, today)).take(room));
    }
    let mut past =
        PastRetention { next: rows.get(PAGE - 1).map(|(key, _)| *key), ..PastRetention::default() };
    for ((kind, _, id), hotel) in rows {
        let now = clock::now_in(view, hotel);
        let guest = GuestId(id);
        if kind != period::GUEST {
            let reservation = view.get(&RESERVATIONS, &ReservationId(id));
            let reservation =
                reservation.filter(|reservation| past_retention(reservation, retention, now).is_some());
            past.reservations.extend(reservation.map(|reservation| reservation.id));
        } else if let Some(record) = view.get(&GUESTS, &(hotel, guest))
            && Retention::is_over(retention.stay_days, record.updated_at, now)
            && view.scan(&GUEST_RESERVATIONS, &(guest,)).next().is_none()
        {
            past.guests.push((hotel, guest));
        }
    }
    past
}

/// Whether this row's retention period may have ended. If not, the same is true of all later rows of its
/// kind.
fn may_be_over((kind, since, _): RetentionPosition, retention: Retention, today: Date) -> bool {
    let days = match kind {
        period::DOCUMENTS => return retention.invoice_kept_until(since).is_some_and(|until| today > until),
        period::HOLD => retention.hold_days,
        _ => retention.stay_days,
    };
    days > 0 && today >= since.plus_days(days.into())
}
