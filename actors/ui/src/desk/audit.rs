//! The night audit: the decisions that the past business days have left.

use contracts::reservations::{AuditTask, GetDay, Overbooking};
use contracts::scope;
use poem::{Response, handler};
use serde::Serialize;

use super::closures::{self, FeedTasks};
use super::day_rows::{Lists, StayList};
use super::frame::{Desk, Section};
use crate::kit::{PageContext, PageError, format, template, text};

/// The kinds of tasks, with their titles and the decisions to take.
const KINDS: [(AuditTask, &str, &str); 10] = [
    (AuditTask::Dispute, "desk-disputes", "desk-disputes-hint"),
    (AuditTask::CancelledAtPortal, "desk-cancelled-at-portal", "desk-cancelled-at-portal-hint"),
    (AuditTask::OverdueArrival, "desk-overdue-arrivals", "desk-audit-arrivals-hint"),
    (AuditTask::OverdueDeparture, "desk-overdue-departures", "desk-audit-departures-hint"),
    (AuditTask::NoRoom, "desk-without-room", "desk-without-room-hint"),
    (AuditTask::PaymentRequested, "desk-waiting-for-payment", "desk-payment-requests-hint"),
    (AuditTask::OverdueDeposit, "desk-overdue-deposits", "desk-overdue-deposits-hint"),
    (AuditTask::OpenBalance, "desk-open-balances", "desk-open-balances-hint"),
    (AuditTask::OwedToGuest, "desk-owed-to-guests", "desk-owed-to-guests-hint"),
    (AuditTask::OutdatedInvoice, "desk-outdated-invoices", "desk-outdated-invoices-hint"),
];

#[derive(Serialize)]
struct AuditPage<'a> {
    /// The last business day that has ended, in words and for an address.
    closed: String,
    yesterday: String,
    day_end: String,
    waiting_messages: u32,
    overbookings: Vec<OverbookedNight<'a>>,
    feed_tasks: Vec<FeedTasks>,
    lists: Vec<StayList>,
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

#[handler]
pub(super) async fn show(mut context: PageContext) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::DESK_WRITE).await?;
    let locale = context.locale;
    let tasks = KINDS.iter().map(|(kind, ..)| *kind).collect();
    let request = GetDay { hotel: desk.hotel.id, date: desk.today, lists: Vec::new(), tasks };
    let day = context.client().call(&desk.call, request).await?;
    let (audit, rows) = (&day.audit, Lists { context: &context, desk: &desk, doors: None });
    let lists = KINDS.into_iter().map(|(kind, title, hint)| rows.of_tasks(title, &day, kind, title, hint));
    let lists: Vec<_> = lists.filter(|list| list.count > 0).collect();
    let overbooking = |&Overbooking { night, room_type, rooms }: &Overbooking| OverbookedNight {
        night: format::day(locale, night),
        room_type: desk.room_type_name(room_type),
        rooms,
        from: night.plus_days(-3).to_string(),
    };
    let feed_tasks = closures::tasks(&context, &desk, &audit.feed_tasks).await?;
    let page = AuditPage {
        closed: format::day(locale, audit.today.plus_days(-1)),
        yesterday: audit.today.plus_days(-1).to_string(),
        waiting_messages: audit.waiting_messages,
        day_end: desk.hotel.times.day_end.to_string(),
        overbookings: audit.overbookings.iter().map(overbooking).collect(),
        feed_tasks,
        lists,
    };
    desk.show(&mut context, Section::Today, &text!(locale, "desk-night-audit"), &page)
}
