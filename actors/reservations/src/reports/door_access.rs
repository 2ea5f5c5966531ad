//! The stays that have [doors](crate::events::doors).

use std::collections::{BTreeMap, BTreeSet};

use contracts::reservations::{ListDoorAccess, Refusal, StayProgress, StayStatus};
use domain::{Date, StayDates};
use group::View;

use crate::chart::segments;
use crate::events::doors::LocalTime;
use crate::frame::{clock, zone};
use crate::hotel::queries::hotel;
use crate::records::{RESERVATIONS, ROOMS};
use crate::rooms::stay_index::{ANY_DATE, with_status};

#[group::handler]
fn list(view: &View<'_>, request: &ListDoorAccess) -> Result<Vec<StayProgress>, Refusal> {
    let hotel = hotel(view, request.hotel)?.hotel;
    let now = clock::now_in(view, hotel.id);
    let local = LocalTime { times: hotel.times, zone: zone::named(&hotel.time_zone), now };
    let in_house = with_status(view, hotel.id, StayStatus::InHouse, ANY_DATE);
    let mut ids: Vec<_> = in_house.into_iter().map(|((.., id, stay), _)| (id, stay)).collect();
    // The door of last night is open until check-out time.
    let (from, until) = (local.today().plus_days(-1), Date(i32::MAX - StayDates::NIGHTS_MAX));
    for room_type in &hotel.room_types {
        let mut rows = segments::in_view(view, room_type.id, from, until);
        rows.retain(|(_, segment)| segment.status == StayStatus::Expected && segment.is_locked);
        ids.extend(rows.into_iter().map(|((.., id, stay), _)| (id, stay)));
    }
    let mut by_reservation = BTreeMap::<_, BTreeSet<u16>>::new();
    for (id, stay) in ids {
        by_reservation.entry(id).or_default().insert(stay);
    }
    let mut stays = Vec::new();
    for (id, numbers) in by_reservation {
        let Some(reservation) = view.get(&RESERVATIONS, &id) else { continue };
        let listed = reservation.all_stays().filter(|(stay, _)| numbers.contains(&stay.number));
        let find_room = |room| view.get(&ROOMS, &(hotel.id, room));
        stays.extend(listed.map(|stay| local.progress(&reservation, stay, true, find_room)));
    }
    Ok(stays)
}
