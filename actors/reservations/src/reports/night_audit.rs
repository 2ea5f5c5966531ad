//! The decisions that the end of a business day leaves to staff.

use std::collections::BTreeSet;

use contracts::reservations::{
    AuditTask, CALENDAR_NIGHTS_MAX, GetNightAudit, NightAudit, Nights, Overbooking, Refusal, StayStatus,
    TimelineEvent,
};
use contracts::scope;
use domain::{ReservationId, StayDates};
use group::View;
use protocol::Principal;

use crate::hotel::queries::{business_date, hotel};
use crate::inventory::calendar::Calendar;
use crate::state::{
    CHECKED_IN, FEEDS, OPEN_BALANCES, OWED_TO_GUESTS, PAYMENT_REQUESTED, RESERVATIONS, ROOMS,
};
use crate::{access, rooms};

pub(crate) fn get_night_audit(
    view: &View<'_>,
    caller: &Principal,
    request: &GetNightAudit,
) -> Result<NightAudit, Refusal> {
    access::require(caller, request.hotel, scope::RESERVATIONS_READ)?;
    let hotel = hotel(view, request.hotel)?.hotel;
    let (today, prefix) = (business_date(view, &hotel), (hotel.id,));
    let numbered: BTreeSet<_> = view.scan(&ROOMS, &prefix).map(|(_, room)| room.room_type).collect();
    let mut tasks = BTreeSet::new();
    for ((room_type, until, id, _), segment) in
        rooms::queries::rows(view, &hotel, today.plus_days(-StayDates::NIGHTS_MAX), today.plus_days(2))
    {
        let task = match segment.status {
            StayStatus::Expected if segment.from < today => AuditTask::OverdueArrival,
            StayStatus::Expected | StayStatus::InHouse
                if segment.room.is_none() && until > today && numbered.contains(&room_type) =>
            {
                AuditTask::NoRoom
            }
            StayStatus::InHouse if is_cancelled_at_portal(view, id) => AuditTask::CancelledAtPortal,
            _ => continue,
        };
        tasks.insert((task, id));
    }
    for (task, index) in
        [(AuditTask::PaymentRequested, &PAYMENT_REQUESTED), (AuditTask::OpenBalance, &OPEN_BALANCES)]
    {
        tasks.extend(view.scan_back(index, &prefix).map(|((_, id), ())| (task, id)));
    }
    let overstayed = view.scan(&CHECKED_IN, &prefix).take_while(|((_, last_day, _), ())| *last_day < today);
    tasks.extend(overstayed.map(|((_, _, id), ())| (AuditTask::OverdueDeparture, id)));
    tasks.extend(view.scan(&OWED_TO_GUESTS, &prefix).map(|((_, id), ())| (AuditTask::OwedToGuest, id)));
    let nights = Nights { from: today, to: today.plus_days(CALENDAR_NIGHTS_MAX) };
    let mut overbookings = Vec::new();
    for room_type in &hotel.room_types {
        let calendar = Calendar::of_view(view, room_type.id, nights.from, nights.to);
        let of_night = |night| Overbooking {
            night,
            room_type: room_type.id,
            rooms: calendar.excess(night, room_type.rooms),
        };
        overbookings.extend(nights.each().map(of_night).filter(|overbooking| overbooking.rooms > 0));
    }
    overbookings.sort_by_key(|overbooking| overbooking.night);
    let stale = view.scan(&FEEDS, &prefix).map(|(_, feed)| feed).filter(|feed| feed.is_stale(view.now()));
    let stale_feeds = stale.map(|feed| (feed.room, feed.channel)).collect();
    Ok(NightAudit { today, tasks: tasks.into_iter().collect(), overbookings, stale_feeds })
}

/// Until a later revision, or a change by staff, shows that the stay goes on.
fn is_cancelled_at_portal(view: &View<'_>, id: ReservationId) -> bool {
    use TimelineEvent::{Changed, RevisionNotApplied, StayChanged};
    let is_decisive = |event: &TimelineEvent| matches!(event, Changed | RevisionNotApplied | StayChanged);
    view.get(&RESERVATIONS, &id)
        .is_some_and(|found| found.events().rfind(is_decisive) == Some(RevisionNotApplied))
}
