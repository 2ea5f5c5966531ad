//! The night audit: the decisions that the past business days have left.

use contracts::reservations::{
    AuditTask, GetNightAudit, GetReservation, NightAudit, Overbooking, Reservation,
};
use contracts::scope;
use futures::future::try_join_all;
use poem::{Response, handler};
use serde::Serialize;

use super::frame::{Desk, Section};
use super::today;
use crate::kit::{PageContext, PageError, format, template, text};

/// The most reservations that are shown of one kind.
const SHOWN_MAX: usize = 50;

/// The kinds of tasks, with their titles and the decisions to take.
const KINDS: [(AuditTask, &str, &str); 7] = [
    (AuditTask::CancelledAtPortal, "desk-cancelled-at-portal", "desk-cancelled-at-portal-hint"),
    (AuditTask::OverdueArrival, "desk-overdue-arrivals", "desk-audit-arrivals-hint"),
    (AuditTask::OverdueDeparture, "desk-overdue-departures", "desk-audit-departures-hint"),
    (AuditTask::NoRoom, "desk-without-room", "desk-without-room-hint"),
    (AuditTask::PaymentRequested, "desk-waiting-for-payment", "desk-payment-requests-hint"),
    (AuditTask::OpenBalance, "desk-open-balances", "desk-open-balances-hint"),
    (AuditTask::OwedToGuest, "desk-owed-to-guests", "desk-owed-to-guests-hint"),
];

#[derive(Serialize)]
struct AuditPage<'a> {
    /// The last business day that has ended, in words and for an address.
    closed: String,
    yesterday: String,
    day_end: String,
    overbookings: Vec<OverbookedNight<'a>>,
    stale_feeds: Vec<StaleFeed<'a>>,
    lists: Vec<Tasks>,
}

template!(AuditPage<'_>, "desk/audit.html");

#[derive(Serialize)]
struct OverbookedNight<'a> {
    night: String,
    room_type: &'a str,
    rooms: u32,
    /// The first night of the tape chart that shows it.
    from: String,
}

#[derive(Serialize)]
struct StaleFeed<'a> {
    id: String,
    number: Option<&'a str>,
    channel: &'a str,
}

#[derive(Serialize)]
struct Tasks {
    title: String,
    hint: String,
    count: usize,
    rows: Vec<today::Row>,
}

#[handler]
pub(super) async fn show(mut context: PageContext) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::DESK_WRITE).await?;
    let locale = context.locale;
    let audit = context.client().call(&desk.call, GetNightAudit { hotel: desk.hotel.id }).await?;
    let mut lists = Vec::new();
    for (kind, title, hint) in KINDS {
        let (found, count) = reservations(&context, &desk, &audit, kind).await?;
        if count == 0 {
            continue;
        }
        let rows = found.iter().map(|one| today::Row::of(&context, &desk, one)).collect();
        lists.push(Tasks { title: text!(locale, title), hint: text!(locale, hint), count, rows });
    }
    let overbooking = |&Overbooking { night, room_type, rooms }: &Overbooking| OverbookedNight {
        night: format::day(locale, night),
        room_type: desk.room_type_name(room_type),
        rooms,
        from: night.plus_days(-3).to_string(),
    };
    let rooms = if audit.stale_feeds.is_empty() { Vec::new() } else { desk.rooms(&context).await? };
    let stale = audit.stale_feeds.iter().map(|(room, channel)| {
        let number = rooms.iter().find(|status| status.room.id == *room).map(|status| &*status.room.number);
        StaleFeed { id: room.to_string(), number, channel }
    });
    let page = AuditPage {
        closed: format::day(locale, audit.today.plus_days(-1)),
        yesterday: audit.today.plus_days(-1).to_string(),
        day_end: desk.hotel.times.day_end.to_string(),
        overbookings: audit.overbookings.iter().map(overbooking).collect(),
        stale_feeds: stale.collect(),
        lists,
    };
    desk.show(&mut context, Section::Today, &text!(locale, "desk-night-audit"), &page)
}

/// The first reservations with a task of this kind, and the number of all.
pub(super) async fn reservations(
    context: &PageContext,
    desk: &Desk,
    audit: &NightAudit,
    kind: AuditTask,
) -> Result<(Vec<Reservation>, usize), PageError> {
    let ids: Vec<_> = audit.tasks.iter().filter(|(task, _)| *task == kind).map(|(_, id)| *id).collect();
    let client = context.client();
    let read =
        ids.iter().take(SHOWN_MAX).map(|id| client.call(&desk.call, GetReservation { reservation: *id }));
    Ok((try_join_all(read).await?, ids.len()))
}
