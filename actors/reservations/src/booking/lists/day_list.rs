//! A hotel's stays on a date. The index alone selects them, so only the listed reservations are read.

use std::collections::BTreeMap;

use contracts::reservations::{
    DayList, FoundStays, GetDayList, ListPaymentRequests, ListStays, ListedStay, Refusal, Reservation,
    ReservationPage, StayStatus,
};
use contracts::{scope, staff_may};
use domain::text::lower_case;
use domain::{Date, Hotel, ReservationId, StayDates};
use group::View;
use protocol::Principal;

use super::pages::position_by_check_in;
use crate::booking::indexes::{NO_SHOWS, PAYMENT_REQUESTED};
use crate::frame::{access, clock, zone};
use crate::hotel::queries::{business_date, hotel};
use crate::records::{RESERVATIONS, ROOMS};
use crate::rooms::stay_index::{ANY_DATE, Row, with_status};
use crate::rooms::trees::{OCCUPIED_ROOMS, ROOM_NUMBERS, StayRow};

/// A reservation, and the number of one of its stays.
pub(crate) type StayId = (ReservationId, u16);

#[group::handler]
fn get_day_list(view: &View<'_>, request: &GetDayList) -> Result<Vec<ListedStay>, Refusal> {
    let hotel = hotel(view, request.hotel)?.hotel;
    Ok(Reader::new(view, &hotel).list(request.date, request.list))
}

#[group::handler]
fn list_stays(view: &View<'_>, caller: &Principal, request: &ListStays) -> Result<FoundStays, Refusal> {
    let ListStays { status, date, .. } = *request;
    let is_desk = staff_may(caller, request.hotel, scope::RESERVATIONS_READ);
    let is_in_house = status == StayStatus::InHouse;
    // A till may not read dates, so it may not filter by them either.
    let is_for_till = !is_desk && is_in_house && date.is_none();
    let scope = if is_for_till { scope::FOLIO_WRITE } else { scope::RESERVATIONS_READ };
    access::require(caller, request.hotel, scope)?;
    let hotel = hotel(view, request.hotel)?.hotel;
    let today = business_date(view, &hotel);
    let day = date.unwrap_or(today);
    let is_wanted = |number: &str| {
        request.room_number.as_deref().is_some_and(|wanted| wanted.trim().eq_ignore_ascii_case(number))
    };
    let mut ids = Vec::new();
    if !is_in_house || date.is_some() {
        ids.extend(with_status(view, hotel.id, status, day..=day).iter().map(id_of));
    } else if let Some(number) = &request.room_number {
        if let Some(room) = view.get(&ROOM_NUMBERS, &(hotel.id, lower_case(number.trim()))) {
            ids.extend(view.scan(&OCCUPIED_ROOMS, &(room,)).map(|((_, id, stay, _), ())| (id, stay)));
        }
    } else {
        ids.extend(with_status(view, hotel.id, status, ANY_DATE).iter().map(id_of));
    }
    let mut stays = Reader::new(view, &hotel).stays(ids, if is_in_house { today } else { day });
    // A stay with a room move is also indexed under the rooms of its other nights.
    stays.retain(|stay| {
        request.room_number.is_none() || stay.occupant.room_number.as_deref().is_some_and(is_wanted)
    });
    Ok(if is_desk {
        FoundStays::ForDesk(stays)
    } else {
        FoundStays::ForTill(stays.into_iter().map(|stay| stay.occupant).collect())
    })
}

#[group::handler]
fn list_payment_requests(view: &View<'_>, request: &ListPaymentRequests) -> Result<ReservationPage, Refusal> {
    let prefix = (hotel(view, request.hotel)?.hotel.id,);
    let reservation =
        view.scan(&PAYMENT_REQUESTED, &prefix).filter_map(|((_, id), ())| view.get(&RESERVATIONS, &id));
    let positioned = |reservation: Reservation| {
        (position_by_check_in(reservation.dates().check_in(), reservation.id), reservation)
    };
    let mut items: Vec<_> = reservation.map(positioned).collect();
    items.sort_by_key(|(position, _)| *position);
    Ok(ReservationPage { items, scanned_to: None })
}

/// Reads a hotel's stays, loading each reservation only once.
pub(crate) struct Reader<'a> {
    view: &'a View<'a>,
    hotel: &'a Hotel,
    known: BTreeMap<ReservationId, Option<Reservation>>,
}

impl<'a> Reader<'a> {
    pub fn new(view: &'a View<'a>, hotel: &'a Hotel) -> Self {
        Self { view, hotel, known: BTreeMap::new() }
    }

    pub fn reservation(&mut self, id: ReservationId) -> Option<&Reservation> {
        let view = self.view;
        self.known.entry(id).or_insert_with(|| view.get(&RESERVATIONS, &id)).as_ref()
    }

    pub fn list(&mut self, date: Date, list: DayList) -> Vec<ListedStay> {
        let ids = ids(self.view, self.hotel, date, list);
        self.stays(ids, date)
    }

    /// A stay with its room on a date.
    pub fn stay(&mut self, (id, number): StayId, date: Date) -> Option<ListedStay> {
        let reservation = self.reservation(id)?;
        let (stay, status) = reservation.all_stays().find(|(stay, _)| stay.number == number)?;
        let mut listed = ListedStay::new(reservation, stay, status, date);
        let room = listed.room.and_then(|room| self.view.get(&ROOMS, &(self.hotel.id, room)));
        listed.occupant.room_number = room.map(|room| room.number);
        Some(listed)
    }

    /// The stays without duplicates, sorted by check-in date and reservation.
    fn stays(&mut self, ids: Vec<StayId>, date: Date) -> Vec<ListedStay> {
        let mut stays: Vec<_> = ids.into_iter().filter_map(|id| self.stay(id, date)).collect();
        stays.sort_by_key(|stay| (stay.check_in, stay.occupant.reservation, stay.occupant.stay));
        stays.dedup_by_key(|stay| (stay.occupant.reservation, stay.occupant.stay));
        stays
    }
}

/// The stays on a list. Today's lists scan few extra rows. For other dates, the scan is bounded by the
/// maximum length of a stay.
pub(crate) fn ids(view: &View<'_>, hotel: &Hotel, date: Date, list: DayList) -> Vec<StayId> {
    use StayStatus::{Departed, Expected, InHouse};
    let earliest = date.plus_days(-StayDates::NIGHTS_MAX);
    let latest = date.plus_days(StayDates::NIGHTS_MAX);
    let before = date.plus_days(-1);
    let after = date.plus_days(1);
    let read = |ranges: Vec<(StayStatus, std::ops::RangeInclusive<Date>)>,
                is_listed: &dyn Fn(StayRow) -> bool| {
        let rows = ranges.into_iter().flat_map(|(status, dates)| with_status(view, hotel.id, status, dates));
        rows.filter(|(_, row)| is_listed(*row)).map(|row| id_of(&row)).collect::<Vec<_>>()
    };
    match list {
        DayList::Arrivals => {
            read(vec![(Expected, date..=date), (InHouse, date..=latest), (Departed, date..=latest)], &|row| {
                row.check_in == date
            })
        }
        DayList::Departures => {
            read(vec![(Expected, earliest..=date), (InHouse, date..=date), (Departed, date..=date)], &|row| {
                row.last_day == date
            })
        }
        DayList::InHouse if is_today(view, hotel, date) => read(vec![(InHouse, ANY_DATE)], &|_| true),
        DayList::InHouse | DayList::Overnight => read(
            vec![(Expected, earliest..=date), (InHouse, after..=latest), (Departed, after..=latest)],
            &|row| row.check_in <= date && date < row.last_day,
        ),
        DayList::Overdue => read(vec![(Expected, earliest..=before)], &|_| true),
        DayList::OverdueDepartures => read(vec![(InHouse, Date(i32::MIN)..=before)], &|_| true),
        DayList::NoShows => {
            let zone = zone::named(&hotel.time_zone);
            let [from, until] = [date, after].map(|day| hotel.times.day_end.on(day, &zone));
            let first = (hotel.id, from, ReservationId(0), 0);
            let rows = view.scan_after(&NO_SHOWS, &(hotel.id,), &first, false);
            rows.until(&(hotel.id, until)).map(|((.., id, stay), ())| (id, stay)).collect()
        }
    }
}

const fn id_of(&((.., id, stay), _): &Row) -> StayId {
    (id, stay)
}

/// Between midnight and the end of the business day, both the business date and the calendar date count as
/// today.
fn is_today(view: &View<'_>, hotel: &Hotel, date: Date) -> bool {
    let zone = zone::named(&hotel.time_zone);
    let now = clock::now_in(view, hotel.id);
    date == hotel.times.business_date(&zone, now) || date == zone::today(&zone, now)
}
