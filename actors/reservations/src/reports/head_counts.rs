//! Head counts: the guests, meals and extras in each room.

use contracts::reservations::{
    DayList, HeadCount, ListHeadCounts, Nights, Occupant, Refusal, Reservation, Stay,
};
use contracts::{scope, staff_may};
use domain::party::persons;
use domain::{BookedExtra, Date, Hotel};
use group::View;
use protocol::Principal;

use crate::booking::lists::day_list;
use crate::hotel::queries::hotel;
use crate::inventory::calendar::check_bounds;
use crate::records::RESERVATIONS;

#[group::handler]
fn list(view: &View<'_>, caller: &Principal, request: &ListHeadCounts) -> Result<Vec<HeadCount>, Refusal> {
    let night = request.night;
    check_bounds(Nights { from: night, to: night })?;
    let hotel = hotel(view, request.hotel)?.hotel;
    let reads_names = staff_may(caller, hotel.id, scope::RESERVATIONS_READ);
    let mut ids = day_list::ids(view, &hotel, night, DayList::Overnight);
    ids.sort_unstable();
    let mut counts = Vec::new();
    for own in ids.chunk_by(|one, next| one.0 == next.0) {
        let Some(reservation) = view.get(&RESERVATIONS, &own[0].0) else { continue };
        let numbers: Vec<_> = own.iter().map(|(_, number)| *number).collect();
        counts.extend(of_reservation(&hotel, &reservation, &numbers, night, reads_names));
    }
    Ok(counts)
}

fn of_reservation(
    hotel: &Hotel,
    reservation: &Reservation,
    numbers: &[u16],
    date: Date,
    reads_names: bool,
) -> Vec<HeadCount> {
    let mut stays = Vec::new();
    let mut counts = Vec::new();
    for (stay, status) in reservation.all_stays().filter(|(stay, _)| numbers.contains(&stay.number)) {
        let night = stay.night_around(date);
        let room_type = hotel.room_types.iter().find(|one| one.id == night.occupied_type());
        let infants = stay.guests() - persons(stay.guests(), &stay.children);
        stays.push(stay);
        counts.push(HeadCount {
            room: night.room,
            room_name: stay.room_name.clone(),
            status,
            is_last_night: stay.leaves_on() == date.plus_days(1),
            adults: stay.adults,
            children: stay.children.len() as u32,
            cots: infants.min(room_type.map_or(0, |one| one.cots.into())),
            meal_plan: stay.meal_plan,
            extras: Vec::new(),
            occupant: reads_names.then(|| Occupant {
                reservation: reservation.id,
                stay: stay.number,
                status,
                room_number: None,
                guest_name: stay.guest_name.as_ref().unwrap_or(&reservation.booker.guest.name).clone(),
            }),
            requests: reservation.booker.requests.clone().filter(|_| reads_names),
        });
    }
    // Extras are not marked as meals, so all nightly ones are listed. Parking on the kitchen's list does less
    // harm than a missing breakfast.
    let is_chosen = |one: &&BookedExtra| {
        one.extra.per.is_nightly() && !one.is_compulsory() && (one.from..one.end()).contains(&date)
    };
    for booked in reservation.extras.iter().filter(is_chosen) {
        let name = &booked.extra.name;
        let mut left = booked.quantity;
        for (index, (stay, count)) in stays.iter().zip(&mut counts).enumerate() {
            // Items added later are a separate entry with the same name.
            let known = count.extras.iter().position(|(other, _)| other == name);
            let had = known.map_or(0, |at| count.extras[at].1);
            let share = share(booked, stay, had, index + 1 == stays.len()).min(left);
            left -= share;
            match known {
                Some(at) => count.extras[at].1 += share,
                None => count.extras.extend((share > 0).then(|| (name.clone(), share))),
            }
        }
    }
    counts
}

/// The maximum quantity of an extra for one stay. An extra on the whole booking fills the rooms in order, and
/// the last room gets the remainder.
fn share(booked: &BookedExtra, stay: &Stay, had: u32, is_last: bool) -> u32 {
    if booked.is_of_stays() {
        booked.stays.iter().find(|(number, _)| *number == stay.number).map_or(0, |own| own.1)
    } else if is_last {
        booked.quantity
    } else {
        booked.extra.quantity_in_room(persons(stay.guests(), &stay.children)).saturating_sub(had)
    }
}
