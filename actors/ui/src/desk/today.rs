//! The day at the hotel: arrivals, departures, in-house guests and available rooms.

use contracts::reservations::{
    AuditTask, CalendarNight, DayList, GetCalendar, GetDayList, GetNightAudit, GetReservation, Nights,
    Reservation, ReservationPage, Status, TimelineEvent,
};
use contracts::scope;
use domain::{Date, ReservationId, RoomType};
use futures::future::{join_all, try_join_all};
use poem::{Response, handler};
use serde_json::{Value, json};

use super::frame::{Desk, Section};
use super::{actions, words};
use crate::kit::format::{self, business_date};
use crate::kit::{Fields, PageContext, PageError, text};

/// The nights for which free rooms are shown.
const NIGHTS: i32 = 7;

#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::DESK_WRITE).await?;
    let date = fields.get("date").parse().unwrap_or(desk.today);
    let is_today = date == desk.today;
    let (rooms, audit, lists, free, done) = futures::join!(
        desk.rooms(&context),
        context.client().call(&desk.call, GetNightAudit { hotel: desk.hotel.id }),
        Lists::read(&context, &desk, date),
        free_rooms(&context, &desk, date),
        done(&context, &desk, fields.get("done")),
    );
    let (rooms, audit, lists) = (rooms?, audit?, lists?);
    let (owed, owed_count) = if is_today {
        super::audit::reservations(&context, &desk, &audit, AuditTask::OwedToGuest).await?
    } else {
        (Vec::new(), 0)
    };
    let row = |one: &Reservation| {
        let mut row = row(&context, &desk, one);
        row["numbers"] = words::room_numbers(&one.stays, &rooms).into();
        let is_arriving = is_today && one.status() == Status::Confirmed && one.dates().check_in() <= date;
        row["warnings"] =
            if is_arriving { words::warnings(&context, one, &rooms) } else { Vec::new() }.into();
        row
    };
    let rows = |list: &[Reservation]| list.iter().map(row).collect::<Vec<_>>();
    let waits = |list: &[Reservation], status| list.iter().filter(|one| one.status() == status).count();
    let day = |date: Date| json!({ "text": format::day(context.locale, date), "iso": date.to_string() });
    let (arriving, departing) =
        (waits(&lists.arrivals, Status::Confirmed), waits(&lists.departures, Status::CheckedIn));
    let view = json!({
        "date": day(date), "is_today": is_today, "before": day(date.plus_days(-1)), "after": day(date.plus_days(1)),
        "done": done, "free": free, "decisions": audit.tasks.len() + audit.overbookings.len() + audit.stale_feeds.len(),
        "has_stale_feed": !audit.stale_feeds.is_empty(),
        "overbooked": audit.overbookings.first().map(|first| format::day(context.locale, first.night)),
        "sums": [
            { "label": text!(context.locale, "desk-still-to-arrive"), "number": arriving, "of": lists.arrivals.len(), "href": "#arrivals" },
            { "label": text!(context.locale, "desk-still-to-depart"), "number": departing + lists.overstayed.len(), "of": lists.departures.len() + lists.overstayed.len(), "href": "#departures" },
            { "label": text!(context.locale, "desk-guests-tonight"), "number": lists.guests, "of": null, "href": "#in-house" },
        ],
        "lists": [
            { "id": "payment-requested", "title": text!(context.locale, "desk-waiting-for-payment"), "rows": rows(&lists.payment_requested), "empty": null,
              "hint": text!(context.locale, "desk-payment-requests-hint") },
            { "id": "overdue", "title": text!(context.locale, "desk-overdue-arrivals"), "rows": rows(&lists.overdue), "empty": null,
              "hint": text!(context.locale, "desk-overdue-arrivals-hint") },
            { "id": "arrivals", "title": text!(context.locale, "desk-arrivals"), "rows": rows(&lists.arrivals), "empty": text!(context.locale, "desk-no-arrivals-on-day"), "hint": null },
            { "id": "overstayed", "title": text!(context.locale, "desk-overdue-departures"), "rows": rows(&lists.overstayed), "empty": null, "hint": text!(context.locale, "desk-overdue-departures-hint") },
            { "id": "departures", "title": text!(context.locale, "desk-departures"), "rows": rows(&lists.departures), "empty": text!(context.locale, "desk-no-departures-on-day"), "hint": null },
            { "id": "in-house", "title": text!(context.locale, "desk-staying-on"), "rows": rows(&lists.in_house), "empty": text!(context.locale, "desk-no-stayovers"), "hint": null },
            { "id": "owed", "title": text!(context.locale, "desk-owed-to-guests"), "rows": rows(&owed), "count": owed_count, "empty": null,
              "hint": text!(context.locale, "desk-owed-to-guests-hint") },
            { "id": "no-shows", "title": text!(context.locale, "desk-no-shows-recorded-today"), "rows": rows(&lists.no_shows), "empty": null, "hint": null },
        ],
    });
    let title =
        if is_today { text!(context.locale, "desk-today") } else { format::day(context.locale, date) };
    desk.titled_page(&mut context, "desk/today.html", Section::Today, &title, view)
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
        let client = context.client();
        let of_day = |list| client.call(&desk.call, GetDayList { hotel: desk.hotel.id, date, list });
        let days = [DayList::Arrivals, DayList::Departures, DayList::Overnight].map(of_day);
        // Tasks left over from earlier days appear on today's page only.
        let is_today = date == desk.today;
        let (days, requested, overdue, overstayed, no_shows) = futures::join!(
            try_join_all(days),
            of_day(DayList::PaymentRequested),
            of_day(DayList::Overdue),
            of_day(DayList::OverdueDepartures),
            of_day(DayList::NoShows),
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
        let (overdue, overstayed, no_shows) =
            (today_only(overdue?), today_only(overstayed?), today_only(no_shows?));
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
    let path = desk.href(&format!("/bookings/{}", one.id));
    let action = |name: &str, label: &str, kind: &str| json!({ "href": format!("{path}/{name}"), "label": text!(context.locale, label), "kind": kind });
    let (stay, today) = (one.dates(), desk.today);
    let actions = match one.status() {
        Status::Confirmed if today > stay.check_out() => {
            vec![action("no-show", "desk-no-show", "quiet"), action("check-out", "desk-check-out", "")]
        }
        Status::Confirmed if today > stay.check_in() => {
            vec![action("no-show", "desk-no-show", "quiet"), action("check-in", "desk-check-in", "")]
        }
        Status::Confirmed if today == stay.check_in() => vec![action("check-in", "desk-check-in", "")],
        Status::CheckedIn if today >= one.last_day() => vec![action("check-out", "desk-check-out", "")],
        _ => Vec::new(),
    };
    let mut row = json!(Row::of(context, desk, one));
    (row["actions"], row["undo"]) = (actions.into(), undo(desk, one).into());
    row
}

/// A reservation in a list, without its actions.
#[derive(serde::Serialize)]
pub(super) struct Row {
    href: String,
    name: String,
    room: String,
    people: String,
    until: String,
    due: Option<String>,
    owed: Option<String>,
    overstay: Option<String>,
    requests: Option<String>,
    word: String,
    pill: &'static str,
}

impl Row {
    pub fn of(context: &PageContext, desk: &Desk, one: &Reservation) -> Self {
        let (word, pill) = words::status(context.locale, one.status());
        let (stay, last_day) = (one.dates(), format::day_month(context.locale, one.last_day()));
        let until = if one.is_day_use {
            text!(context.locale, "desk-day-use-date", arrive = &last_day)
        } else {
            text!(
                context.locale,
                "desk-nights-until",
                nights = text!(context.locale, "nights", nights = stay.length()),
                last_day = &last_day
            )
        };
        Self {
            href: desk.href(&format!("/bookings/{}", one.id)),
            name: one.guest.name.clone(),
            room: words::rooms(one),
            people: text!(context.locale, "guests", guests = one.guests()),
            until,
            due: words::due(context, one),
            owed: words::owed(context, one),
            overstay: words::overstay(context.locale, one, desk.today),
            requests: one.requests.clone(),
            word,
            pill,
        }
    }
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
    let client = context.client();
    let one = client.call(&desk.call, GetReservation { reservation }).await.ok()?;
    let name = &one.guest.name;
    let latest = one.events().rfind(|event| *event != TimelineEvent::DepartedEarly)?;
    let text = match latest {
        TimelineEvent::CheckedIn => text!(context.locale, "desk-check-in-done", name = name),
        TimelineEvent::CheckedOut if !one.is_day_use && one.departure() < one.dates().check_out() => {
            text!(context.locale, "desk-early-check-out-done", name = name)
        }
        TimelineEvent::CheckedOut => text!(context.locale, "desk-check-out-done", name = name),
        TimelineEvent::NoShow => text!(context.locale, "desk-no-show-done", name = name),
        TimelineEvent::CheckInUndone | TimelineEvent::CheckOutUndone | TimelineEvent::NoShowUndone => {
            text!(
                context.locale,
                "desk-status-restored",
                name = name,
                status = words::status(context.locale, one.status()).0
            )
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
        let found = context.client().call(&desk.call, request).await.ok()?;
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
        json!({ "weekday": format::weekday(context.locale, day), "day": day.civil().day(), "weekend": day.weekday0() >= 5 })
    });
    json!({ "days": days.collect::<Vec<_>>(), "rows": rows.collect::<Vec<_>>() })
}
