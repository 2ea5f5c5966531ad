//! The arrivals, departures and in-house guests of a hotel on a date.

use std::collections::BTreeSet;

use contracts::reservations::{
    DayList, GetDayList, Refusal, Reservation, ReservationPage, Status, StayStatus, TimelineEvent,
};
use contracts::scope;
use domain::{Date, Hotel, HotelId, ReservationId, StayDates};
use group::{Tree, Turn, View};
use protocol::{Principal, Timestamp};

use super::pages::position_by_check_in;
use crate::booking::queries::reservation;
use crate::state::{BY_HOTEL, CHECKED_IN, NO_SHOWS, OPEN_BALANCES, PAYMENT_REQUESTED, Segment};
use crate::{Reservations, access, clock, rooms, zone};

pub(crate) fn get_day_list(
    view: &View<'_>,
    caller: &Principal,
    request: &GetDayList,
) -> Result<ReservationPage, Refusal> {
    let GetDayList { hotel, date, list } = *request;
    access::require(caller, hotel, scope::RESERVATIONS_READ)?;
    let hotel = crate::hotel::queries::hotel(view, hotel)?.hotel;
    let list =
        if list == DayList::InHouse && !is_today(view, &hotel, date) { DayList::Overnight } else { list };
    let ids = candidates(view, &hotel, date, list);
    let found = ids.into_iter().filter_map(|id| reservation(view, id));
    let positioned = |found: Reservation| (position_by_check_in(found.dates().check_in(), found.id), found);
    let mut items: Vec<_> = found.filter(|found| is_listed(found, date, list)).map(positioned).collect();
    items.sort_by_key(|(position, _)| *position);
    Ok(ReservationPage { items, scanned_to: None })
}

/// Between midnight and the end of the business day, both dates are today.
fn is_today(view: &View<'_>, hotel: &Hotel, date: Date) -> bool {
    let (zone, now) = (zone::named(&hotel.time_zone), clock::now_in(view, hotel.id));
    date == hotel.times.business_date(&zone, now) || date == zone::today(&zone, now)
}

/// The reservations that the indexes have for a list. Few of them are not [listed](is_listed), so that a list costs as much as it is long.
fn candidates(view: &View<'_>, hotel: &Hotel, date: Date, list: DayList) -> BTreeSet<ReservationId> {
    let prefix = (hotel.id,);
    let arrivals =
        || view.scan(&BY_HOTEL, &(hotel.id, date)).map(|((.., id), ())| id).collect::<BTreeSet<_>>();
    let stays = |from: Date, until: Date, is_wanted: &dyn Fn(Date, Segment) -> bool| {
        let rows = rooms::queries::rows(view, hotel, from, until);
        let rows = rows.filter(|((_, end, ..), segment)| is_wanted(*end, *segment));
        rows.map(|((.., id, _), _)| id).collect::<BTreeSet<_>>()
    };
    let all = |index: &'static Tree<(HotelId, ReservationId), ()>| {
        view.scan(index, &prefix).map(|((_, id), ())| id).collect()
    };
    let earliest = date.plus_days(-StayDates::NIGHTS_MAX);
    match list {
        DayList::Arrivals => arrivals(),
        // Guests who have left on the day of their arrival have no night.
        DayList::Departures => &stays(date.plus_days(-1), date, &|end, _| end == date) | &arrivals(),
        DayList::InHouse => view.scan(&CHECKED_IN, &prefix).map(|((.., id), ())| id).collect(),
        DayList::Overnight => stays(date, date.plus_days(1), &|_, _| true),
        DayList::Overdue => stays(earliest, date, &|_, segment| segment.status == StayStatus::Expected),
        DayList::OverdueDepartures => {
            let rows = view.scan(&CHECKED_IN, &prefix).take_while(|((_, last_day, _), ())| *last_day < date);
            rows.map(|((.., id), ())| id).collect()
        }
        DayList::PaymentRequested => all(&PAYMENT_REQUESTED),
        DayList::OpenBalance => all(&OPEN_BALANCES),
        DayList::NoShows => {
            let zone = zone::named(&hotel.time_zone);
            let [from, until] = [date, date.plus_days(1)].map(|day| hotel.times.day_end.on(day, &zone));
            let first = (hotel.id, from, ReservationId(0));
            let rows = view.scan_after(&NO_SHOWS, &prefix, &first, false);
            rows.take_while(|((_, at, _), ())| *at < until).map(|((.., id), ())| id).collect()
        }
    }
}

fn is_listed(reservation: &Reservation, date: Date, list: DayList) -> bool {
    let (check_in, departure) = (reservation.dates().check_in(), reservation.departure());
    let status = reservation.status();
    match list {
        DayList::Arrivals => status.takes_rooms() && check_in == date,
        DayList::Departures => status.takes_rooms() && departure == date,
        DayList::InHouse => status == Status::CheckedIn,
        DayList::Overnight => check_in <= date && date < departure,
        DayList::Overdue => check_in < date && status == Status::Confirmed,
        DayList::OverdueDepartures => departure < date && status == Status::CheckedIn,
        DayList::NoShows => status == Status::NoShow,
        DayList::PaymentRequested => reservation.payment_request().is_some(),
        DayList::OpenBalance => crate::booking::dues::collect::has_open_balance(reservation),
    }
}

/// The key in [`NO_SHOWS`]. An imported no-show has none.
pub(crate) fn no_show_key(reservation: &Reservation) -> Option<(HotelId, Timestamp, ReservationId)> {
    let at =
        (reservation.status() == Status::NoShow).then(|| reservation.time_of(TimelineEvent::NoShow))??;
    Some((reservation.hotel, at, reservation.id))
}

/// Keeps [`NO_SHOWS`] in step with a reservation that is written.
pub(in crate::booking) fn update_index(
    turn: &mut Turn<'_, Reservations>,
    before: Option<&Reservation>,
    after: &Reservation,
) {
    let (old, new) = (before.and_then(no_show_key), no_show_key(after));
    if old != new {
        old.inspect(|key| turn.remove(&NO_SHOWS, key));
        new.inspect(|key| turn.put(&NO_SHOWS, key, &()));
    }
}
