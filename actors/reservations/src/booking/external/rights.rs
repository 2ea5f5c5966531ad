//! Who reads and revises a portal's reservation. Several channel managers can work for one hotel, and each has its own bookings.

use contracts::reservations::{GetChannelReservation, RecordReservations, Refusal, Reservation, Source};
use contracts::{scope, staff_may};
use domain::HotelId;
use group::View;
use protocol::Principal;

use super::{key, revision};
use crate::access;
use crate::state::{BY_EXTERNAL_ID, RESERVATIONS};

pub(crate) fn get(
    view: &View<'_>,
    caller: &Principal,
    request: GetChannelReservation,
) -> Result<Reservation, Refusal> {
    let GetChannelReservation { hotel, channel: name, id } = request;
    let reads_all = staff_may(caller, hotel, scope::RESERVATIONS_READ);
    if !reads_all {
        access::require(caller, hotel, scope::CHANNEL_WRITE)?;
    }
    view.get(&BY_EXTERNAL_ID, &key(hotel, &Source::Channel { name, id, revision: 0, commission: 0 }))
        .and_then(|id| view.get(&RESERVATIONS, &id))
        .filter(|found| matches!(found.source, Source::Channel { .. }))
        .filter(|found| reads_all || has_delivered(caller, found))
        .ok_or(Refusal::NoSuchReservation)
}

/// Refuses a request for a reservation that somebody else has delivered, or that has another version than the expected one. `find`
/// takes a key of [`BY_EXTERNAL_ID`].
pub(super) fn check_known(
    caller: &Principal,
    request: &RecordReservations,
    find: impl Fn(&(HotelId, u128)) -> Option<Reservation>,
) -> Result<(), Refusal> {
    let known = |source: &Source| find(&key(request.hotel, source));
    let mut sources = request.reservations.iter().map(|external| &external.source);
    let first = sources.clone().next();
    let may_import = staff_may(caller, request.hotel, scope::IMPORTS_WRITE);
    let is_refused = |source: &Source| {
        known(source).is_some_and(|known| {
            // An import may repeat what is here already.
            let is_repeated = may_import && revision(source) <= revision(&known.source);
            !is_repeated && !has_delivered(caller, &known)
        })
    };
    if !access::is_desk(caller, request.hotel) && sources.any(is_refused) {
        return Err(Refusal::MissingScope { scope: scope::DESK_WRITE.to_owned() });
    }
    if request.expect.is_some() && first.and_then(known).map(|known| known.version) != request.expect {
        return Err(Refusal::Changed);
    }
    Ok(())
}

/// The first entry of the timeline has the author of the first delivery. Those of calendar feeds have none.
fn has_delivered(caller: &Principal, reservation: &Reservation) -> bool {
    reservation.timeline.first().and_then(|first| first.by.as_deref()) == Some(caller.effective_subject())
}
