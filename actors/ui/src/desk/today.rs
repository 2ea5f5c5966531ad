//! The day at the hotel: arrivals, departures, in-house guests and available rooms.

use contracts::HotelTask;
use contracts::reservations::{
    CalendarNight, DayList, GetCalendar, GetDayList, GetReservation, ListBy, ListReservations, Nights,
    Reservation, ReservationPage, Status, TimelineEvent,
};
use domain::{Date, ReservationId, RoomType, StayDates};
use futures::future::{join_all, try_join_all};
use poem::web::Path;
use poem::{Response, handler};
use serde_json::{Value, json};

use super::frame::{Desk, Section};
use super::{actions, words};
use crate::context::{Fields, PageContext};
use crate::desk::words::count;
use crate::error::PageError;
use crate::format::{self, business_date};

/// The nights for which free rooms are shown.
const NIGHTS: i32 = 7;

/// The most reservations of a list by status.
const LISTED_MAX: u32 = 100;

#[handler]
pub(super) async fn show(
    mut context: PageContext,
    Path(hotel): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    let desk = Desk::open(&mut context, &hotel, HotelTask::Bookings).await?;
    let date = fields.get("date").parse().unwrap_or(desk.today);
    let is_today = date == desk.today;
    let (lists, free, done) = futures::join!(
        Lists::read(&context, &desk, date),
        free_rooms(&context, &desk, date),
        done(&context, &desk, fields.get("done")),
    );
    let lists = lists?;
    let row = |one: &Reservation| row(&context, &desk, one);
    let rows = |list: &[Reservation]| list.iter().map(row).collect::<Vec<_>>();
    let waits = |list: &[Reservation], status| list.iter().filter(|one| one.status() == status).count();
    let day = |date: Date| json!({ "text": format::day(context.locale, date), "iso": date.to_string() });
    let (arriving, departing) =
        (waits(&lists.arrivals, Status::Confirmed), waits(&lists.departures, Status::CheckedIn));
    let view = json!({
        "date": day(date), "is_today": is_today, "before": day(date.plus_days(-1)), "after": day(date.plus_days(1)),
        "done": done, "free": free,
        "sums": [
            { "label": "Still to arrive", "number": arriving, "of": lists.arrivals.len(), "href": "#arrivals" },
            { "label": "Still to depart", "number": departing + lists.overstayed.len(), "of": lists.departures.len() + lists.overstayed.len(), "href": "#departures" },
            { "label": "Guests tonight", "number": lists.guests, "of": null, "href": "#in-house" },
        ],
        "lists": [
            { "id": "payment-requested", "title": "Waiting for payment", "rows": rows(&lists.payment_requested), "empty": null,
              "hint": "These guests were asked to pay, or their card could not be charged." },
            { "id": "overdue", "title": "Overdue arrivals", "rows": rows(&lists.overdue), "empty": null,
              "hint": "Check these guests in, or record a no-show, so that their rooms are free again." },
            { "id": "arrivals", "title": "Arrivals", "rows": rows(&lists.arrivals), "empty": "No arrivals on this day.", "hint": null },
            { "id": "overstayed", "title": "Overdue departures", "rows": rows(&lists.overstayed), "empty": null, "hint": "These guests have not been checked out." },
            { "id": "departures", "title": "Departures", "rows": rows(&lists.departures), "empty": "No departures on this day.", "hint": null },
            { "id": "in-house", "title": "Staying on", "rows": rows(&lists.in_house), "empty": "No other guests are staying tonight.", "hint": null },
            { "id": "no-shows", "title": "No-shows recorded today", "rows": rows(&lists.no_shows), "empty": null, "hint": null },
        ],
    });
    let title = if is_today { "Today".to_owned() } else { format::day(context.locale, date) };
    desk.page(&mut context, "desk/today.html", Section::Today, &title, view)
}

/// The reservations of a day. One that is in an earlier list is not repeated in a later one.
struct Lists {
    overdue: Vec<Reservation>,
    arrivals: Vec<Reservation>,
    overstayed: Vec<Reservation>,
    departures: Vec<Reservation>,
    in_house: Vec<Reservation>,
    no_shows: Vec<Reservation>,
    /// Of any date. They can be in another list too.
    payment_requested: Vec<Reservation>,
    /// The guests of all reservations that include the night.
    guests: u32,
}

impl Lists {
    async fn read(context: &PageContext, desk: &Desk, date: Date) -> Result<Self, PageError> {
        let client = &context.site.dependencies.client;
        let of_day = |list| client.call(&desk.call, GetDayList { hotel: desk.hotel.id, date, list });
        let with_status = |status| {
            let request = ListReservations {
                by: ListBy::Hotel(desk.hotel.id),
                status: Some(status),
                check_in_from: Some(date.plus_days(-StayDates::NIGHTS_MAX)),
                check_in_to: Some(date),
                reference: None,
                updated_since: None,
                after: None,
                limit: LISTED_MAX,
            };
            client.call(&desk.call, request)
        };
        let days = [DayList::Arrivals, DayList::Departures, DayList::InHouse].map(of_day);
        // Tasks left over from earlier days appear on today's page only.
        let is_today = date == desk.today;
        let (days, requested, overdue, checked_in, no_shows) = futures::join!(
            try_join_all(days),
            of_day(DayList::PaymentRequested),
            of_day(DayList::Overdue),
            with_status(Status::CheckedIn),
            with_status(Status::NoShow),
        );
        let sorted = |page: ReservationPage| {
            let mut found: Vec<_> = page.items.into_iter().map(|(_, one)| one).collect();
            found.sort_by_key(|one| (language::folded(&one.guest.name), one.id));
            found
        };
        let mut days = days?.into_iter().map(sorted);
        let mut next = || days.next().unwrap_or_default();
        let (arrivals, departures, in_house) = (next(), next(), next());
        let guests = in_house.iter().map(|one| one.guests()).sum();
        let today_only = |page: ReservationPage| if is_today { sorted(page) } else { Vec::new() };
        let (mut overdue, mut overstayed, mut no_shows) =
            (today_only(overdue?), today_only(checked_in?), today_only(no_shows?));
        overstayed.retain(|one| one.departure() < date);
        no_shows.retain(|one| was_done_today(desk, one, TimelineEvent::NoShow));
        overdue.retain(|one| one.dates().check_in() < date);
        let listed: Vec<_> = overdue.iter().chain(&arrivals).map(|one| one.id).collect();
        let others =
            |list: Vec<Reservation>| list.into_iter().filter(|one| !listed.contains(&one.id)).collect();
        Ok(Self {
            departures: others(departures),
            in_house: others(in_house),
            payment_requested: today_only(requested?),
            overdue,
            arrivals,
            overstayed,
            guests,
            no_shows,
        })
    }
}

/// Whether the event was last recorded on the present business date.
fn was_done_today(desk: &Desk, reservation: &Reservation, event: TimelineEvent) -> bool {
    reservation.time_of(event).is_some_and(|at| business_date(&desk.hotel, at) == desk.today)
}

/// A reservation in a list, with its available actions.
pub(super) fn row(context: &PageContext, desk: &Desk, one: &Reservation) -> Value {
    let (word, pill) = words::status(one.status());
    let path = desk.href(&format!("/bookings/{}", one.id));
    let action = |name: &str, label: &str, kind: &str| json!({ "href": format!("{path}/{name}"), "label": label, "kind": kind });
    let (stay, today) = (one.dates(), desk.today);
    let actions = match one.status() {
        Status::Confirmed if today > stay.check_out() => {
            vec![action("no-show", "No-show", "quiet"), action("check-out", "Check out", "")]
        }
        Status::Confirmed if today > stay.check_in() => {
            vec![action("no-show", "No-show", "quiet"), action("check-in", "Check in", "")]
        }
        Status::Confirmed if today == stay.check_in() => vec![action("check-in", "Check in", "")],
        Status::CheckedIn if today >= one.departure() => vec![action("check-out", "Check out", "")],
        _ => Vec::new(),
    };
    let undo = undo(desk, one);
    json!({
        "href": path, "name": one.guest.name, "room": words::rooms(one), "people": count(one.guests(), "guest"),
        "until": format!("{}, until {}", count(stay.length(), "night"), format::day_month(context.locale, one.departure())),
        "word": word, "pill": pill, "due": words::due(context, one), "requests": one.requests, "actions": actions, "undo": undo,
    })
}

/// The form that undoes today's action.
fn undo(desk: &Desk, one: &Reservation) -> Option<Value> {
    let action = actions::undoable(one.status())?;
    let event = match one.status() {
        Status::CheckedIn => TimelineEvent::CheckedIn,
        Status::CheckedOut => TimelineEvent::CheckedOut,
        _ => TimelineEvent::NoShow,
    };
    let href = desk.href(&format!("/bookings/{}/undo", one.id));
    was_done_today(desk, one, event).then(|| json!({ "href": href, "action": action }))
}

/// The action just taken on a reservation.
pub(super) async fn done(context: &PageContext, desk: &Desk, id: &str) -> Option<Value> {
    let reservation: ReservationId = id.parse().ok()?;
    let client = &context.site.dependencies.client;
    let one = client.call(&desk.call, GetReservation { reservation }).await.ok()?;
    let name = &one.guest.name;
    let latest = one.events().rfind(|event| *event != TimelineEvent::DepartedEarly)?;
    let text = match latest {
        TimelineEvent::CheckedIn => format!("{name} is checked in."),
        TimelineEvent::CheckedOut if one.departure() < one.dates().check_out() => {
            format!("{name} is checked out early. The remaining nights are on sale again.")
        }
        TimelineEvent::CheckedOut => format!("{name} is checked out."),
        TimelineEvent::NoShow => format!("{name} is recorded as a no-show. The rooms are on sale again."),
        TimelineEvent::CheckInUndone | TimelineEvent::CheckOutUndone | TimelineEvent::NoShowUndone => {
            format!("Undone. {name} has the status “{}” again.", words::status(one.status()).0)
        }
        _ => return None,
    };
    Some(json!({ "text": text, "undo": undo(desk, &one) }))
}

/// The free rooms of each room type on sale, from a date on.
async fn free_rooms(context: &PageContext, desk: &Desk, date: Date) -> Value {
    let nights = Nights { from: date, to: date.plus_days(NIGHTS - 1) };
    let read = desk.hotel.room_types.iter().filter(|room| room.active).map(async |room| {
        let request = GetCalendar { hotel: desk.hotel.id, room_type: room.id, nights };
        let found = context.site.dependencies.client.call(&desk.call, request).await.ok()?;
        Some((room, found))
    });
    let found: Vec<_> = join_all(read).await.into_iter().flatten().collect();
    let cell = |room: &RoomType, (_, night, _): &CalendarNight| {
        let rooms = night.rooms.unwrap_or(room.rooms);
        let free = rooms.saturating_sub(night.taken);
        json!({ "free": free, "closed": night.stop_sell, "rooms": rooms })
    };
    let rows = found.iter().map(|(room, nights)| {
        json!({ "name": room.name, "nights": nights.iter().map(|night| cell(room, night)).collect::<Vec<_>>() })
    });
    let days = (0..NIGHTS).map(|day| {
        let day = date.plus_days(day);
        json!({ "weekday": format::weekday(day), "day": day.civil().day(), "weekend": day.weekday0() >= 5 })
    });
    json!({ "days": days.collect::<Vec<_>>(), "rows": rows.collect::<Vec<_>>() })
}
