//! The night audit: tasks that staff must resolve at the end of a business day.

use std::collections::BTreeSet;

use contracts::reservations::{
    AuditTask, CALENDAR_NIGHTS_MAX, Day, DayList, GetDay, GetNightAudit, ListedStay, Measure, NightAudit,
    Nights, Overbooking, Refusal, Room, Stay, StayStatus, TASKS_LISTED_MAX,
};
use domain::{Date, Hotel, ReservationId, RoomType, StayMail};
use group::View;

use crate::booking::indexes::PAYMENT_REQUESTED;
use crate::booking::keys;
use crate::booking::lists::day_list::Reader;
use crate::booking::lists::{day_list, deadlines, missing_invoices};
use crate::chart::segments;
use crate::hotel::queries::{business_date, hotel};
use crate::inventory::calendar::Calendar;
use crate::invoices::trees::{OUTDATED_INVOICES, STAYS_IN_DOUBT};
use crate::reports::trees::{
    CANCELLED_AT_PORTAL, DISPUTED, EXPOSED_KEYS, OPEN_BALANCES, OWED_TO_GUESTS, PORTAL_QUESTIONS,
    UNDELIVERABLE_MAILS, UNEXPLAINED_REFUNDS, UNSENT_MAILS, VIRTUAL_CARDS,
};
use crate::rooms::stay_index::with_status;
use crate::rooms::trees::{ROOM_COUNTS, numbered_types};

#[group::handler]
fn get_night_audit(view: &View<'_>, request: &GetNightAudit) -> Result<NightAudit, Refusal> {
    let hotel = hotel(view, request.hotel)?.hotel;
    Ok(audit(view, &hotel, &mut Reader::new(view, &hotel)))
}

#[group::handler]
fn get_day(view: &View<'_>, request: &GetDay) -> Result<Day, Refusal> {
    let hotel = hotel(view, request.hotel)?.hotel;
    let mut reader = Reader::new(view, &hotel);
    let mut lists: Vec<(DayList, Vec<ListedStay>)> = Vec::new();
    for &list in &request.lists {
        if lists.iter().all(|(known, _)| *known != list) {
            lists.push((list, reader.list(request.date, list)));
        }
    }
    let audit = audit(view, &hotel, &mut reader);
    let mut task_stays = Vec::new();
    let kinds =
        audit.tasks.chunk_by(|one, next| one.0 == next.0).filter(|tasks| request.tasks.contains(&tasks[0].0));
    for &(task, id, stay) in kinds.flat_map(|tasks| tasks.iter().take(TASKS_LISTED_MAX)) {
        let Some(reservation) = reader.reservation(id) else { continue };
        let card = reservation.due_from_virtual_card();
        let keys_obstacle = (task == AuditTask::KeysWithheld).then(|| keys::obstacle(reservation));
        let invoice_gap =
            if task == AuditTask::MissingInvoice { reservation.invoice_gap(&hotel) } else { None };
        let stays = reservation.stays.iter();
        let numbers: Vec<_> =
            stays.map(|own| own.number).filter(|number| stay.is_none_or(|stay| stay == *number)).collect();
        for number in numbers {
            let Some(mut listed) = reader.stay((id, number), audit.today) else { continue };
            if task == AuditTask::VirtualCard {
                (listed.due, listed.booking.due, listed.booking.due_from_booker) = (0, card, card);
            } else if task == AuditTask::OpenBalance {
                listed.booking.due += card;
                listed.booking.due_from_booker += card;
            } else if task == AuditTask::KeysWithheld {
                listed.booking.keys_obstacle = keys_obstacle;
            }
            listed.booking.invoice_gap = invoice_gap;
            task_stays.push((task, listed));
        }
    }
    let yesterday = audit.today.plus_days(-1);
    let days = crate::books::days::of_period(view, &hotel, Nights { from: yesterday, to: yesterday });
    let mut measures = days.iter().flat_map(|(_, figures)| figures.0.keys());
    let had_business =
        measures.any(|one| !matches!(one, Measure::RoomsAvailable { .. } | Measure::RoomsClosed { .. }));
    Ok(Day { lists, audit, task_stays, had_business })
}

/// Tasks for stays that are overdue to arrive or depart, or lack a room or the text on keys.
fn tasks_of_stays(
    view: &View<'_>,
    hotel: &Hotel,
    today: Date,
    reader: &mut Reader<'_>,
) -> BTreeSet<(AuditTask, ReservationId, Option<u16>)> {
    let mut tasks = BTreeSet::new();
    for (task, list) in [
        (AuditTask::OverdueArrival, DayList::Overdue),
        (AuditTask::OverdueDeparture, DayList::OverdueDepartures),
    ] {
        tasks.extend(
            day_list::ids(view, hotel, today, list).into_iter().map(|(id, stay)| (task, id, Some(stay))),
        );
    }
    let prefix = (hotel.id,);
    // The list of overdue arrivals leaves out old stays, but these have no invoice until staff decides.
    let in_doubt = view.scan(&STAYS_IN_DOUBT, &prefix).until(&(hotel.id, today));
    tasks.extend(in_doubt.map(|((.., id, stay), ())| (AuditTask::OverdueArrival, id, Some(stay))));
    let soon = today..=today.plus_days(1);
    let lacks_room = |stay: &Stay| match stay.state.status() {
        StayStatus::Expected => soon.contains(&stay.check_in()),
        status => status == StayStatus::InHouse,
    };
    for room_type in numbered_types(view, hotel.id) {
        for ((.., id, number), _) in segments::without_rooms(view, room_type, today, today.plus_days(2)) {
            if reader.reservation(id).and_then(|reservation| reservation.stay(number)).is_some_and(lacks_room)
            {
                tasks.insert((AuditTask::NoRoom, id, Some(number)));
            }
        }
    }
    if hotel.mail_texts.iter().any(|texts| texts.of(StayMail::Keys).is_some()) {
        for ((.., id, _), _) in with_status(view, hotel.id, StayStatus::Expected, today..=today) {
            if reader.reservation(id).is_some_and(|reservation| keys::is_withheld(reservation, hotel)) {
                tasks.insert((AuditTask::KeysWithheld, id, None));
            }
        }
    }
    tasks
}

fn audit(view: &View<'_>, hotel: &Hotel, reader: &mut Reader<'_>) -> NightAudit {
    let today = business_date(view, hotel);
    let prefix = (hotel.id,);
    let mut tasks = tasks_of_stays(view, hotel, today, reader);
    for (task, index) in [
        (AuditTask::PaymentRequested, &PAYMENT_REQUESTED),
        (AuditTask::OpenBalance, &OPEN_BALANCES),
        (AuditTask::UnexplainedRefund, &UNEXPLAINED_REFUNDS),
        (AuditTask::PortalAmount, &PORTAL_QUESTIONS),
        (AuditTask::OwedToGuest, &OWED_TO_GUESTS),
        (AuditTask::OutdatedInvoice, &OUTDATED_INVOICES),
        (AuditTask::CancelledAtPortal, &CANCELLED_AT_PORTAL),
        (AuditTask::Dispute, &DISPUTED),
        (AuditTask::UnsentMail, &UNSENT_MAILS),
    ] {
        tasks.extend(view.scan_back(index, &prefix).map(|((_, id), ())| (task, id, None)));
    }
    let keys_changed_at = view.get(&crate::records::HOTELS, &hotel.id).map(|row| row.keys_changed_at);
    let exposed = view.scan_back(&EXPOSED_KEYS, &prefix).take_while(|((_, until, _), _)| *until >= today);
    let exposed = exposed.filter(|(_, sent_at)| Some(*sent_at) >= keys_changed_at);
    tasks.extend(exposed.map(|((.., id), _)| (AuditTask::KeysExposed, id, None)));
    let refused =
        view.scan_back(&UNDELIVERABLE_MAILS, &prefix).take_while(|((_, until, _), ())| *until >= today);
    tasks.extend(refused.map(|((.., id), ())| (AuditTask::UndeliverableMail, id, None)));
    let uninvoiced = missing_invoices::overdue(view, hotel, None, usize::MAX);
    tasks.extend(uninvoiced.into_iter().map(|at| (AuditTask::MissingInvoice, at.reservation, None)));
    let cards = view.scan(&VIRTUAL_CARDS, &prefix).take_while(|((_, from, _), ())| *from <= today);
    tasks.extend(cards.map(|((.., id), ())| (AuditTask::VirtualCard, id, None)));
    let unpaid = deadlines::overdue_deposits(view, hotel.id, today);
    tasks.extend(unpaid.into_iter().map(|id| (AuditTask::OverdueDeposit, id, None)));
    let nights = Nights { from: today, to: today.plus_days(CALENDAR_NIGHTS_MAX) };
    let (mut overbookings, mut missing_doors) = (Vec::new(), Vec::new());
    let closed = std::cell::LazyCell::new(|| crate::records::closed_from_in_view(view, hotel.id, today));
    let fed = crate::feeds::rooms_with_feeds(view, hotel.id);
    // Online sales begin with the calendar date, which can be the day after the business date.
    let calendar =
        |room_type: &RoomType| Calendar::in_view(view, room_type.id, today, nights.to.plus_days(1));
    let calendars: Vec<_> = hotel.room_types.iter().map(calendar).collect();
    for (room_type, calendar) in hotel.room_types.iter().zip(&calendars) {
        let doors = view.get(&ROOM_COUNTS, &(hotel.id, room_type.id)).unwrap_or(0) as u32;
        let night = calendar.first_above(nights, doors).filter(|_| room_type.rooms <= doors);
        if room_type.active && doors > 0 && (room_type.rooms > doors || night.is_some()) {
            missing_doors.push((room_type.id, doors, night));
        }
        for night in nights.each() {
            // A closure may not be a booking, so it is reported as a feed task instead.
            let closures = crate::feeds::closed_rooms(&fed, room_type.id, night);
            let excess = calendar.excess(night, room_type.rooms).saturating_sub(closures);
            if excess == 0 {
                continue;
            }
            // Outages alone can exceed the inventory, as in a closed season, but then no guest lacks a room.
            let is_out = |room: &&Room| room.room_type == room_type.id && room.outage_on(night).is_some();
            let outages = closed.iter().filter(is_out).count() as u32;
            let (chunk, index) = calendar.at(night);
            let rooms = excess.min(chunk.taken(index).saturating_sub(outages));
            overbookings.extend((rooms > 0).then_some(Overbooking { night, room_type: room_type.id, rooms }));
        }
    }
    overbookings.sort_by_key(|overbooking| overbooking.night);
    let feed_tasks = crate::feeds::tasks::list(view, hotel, &fed, today);
    let enquiries = crate::booking::sale::enquiries::waiting(view, hotel.id).len() as u32;
    let waiting_messages = view.scan(&crate::booking::trees::WAITING_MESSAGES, &prefix).count() as u32;
    let loss = crate::lifecycle::lost_period::hotel_loss(view, hotel.id);
    let surge = crate::booking::sale::surge::bookings(view, hotel.id, today);
    NightAudit {
        today,
        enquiries,
        faults: view.scan(&crate::rooms::trees::FAULTY_ROOMS, &prefix).map(|(_, faults)| faults).sum(),
        surge,
        waiting_messages,
        tasks: tasks.into_iter().collect(),
        overbookings,
        feed_tasks,
        loss,
        untaxed_from: hotel.untaxed_from(today).filter(|_| hotel.active),
        missing_doors,
        online_sales: super::online_sales::of_hotel(view, hotel, &calendars),
    }
}
