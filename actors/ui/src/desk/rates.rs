//! The calendar of rates: room types and nights, changes of a range with a preview, and undoing them.

mod edit;
mod log;

use contracts::HotelTask;
use contracts::reservations::{
    CalendarNight, GetCalendar, ListCalendarChanges, Nights, RecordedChange, SetCalendar, UndoCalendarChange,
};
use domain::{Date, RoomType};
use futures::future::join_all;
use group::Failure;
use poem::web::Path;
use poem::{Response, handler};
use serde_json::{Value, json};

use self::edit::Edit;
use super::frame::{Desk, Section};
use super::words;
use crate::kit::{Fields, PageContext, PageError, format, text};

/// The nights on the page.
const NIGHTS: i32 = 14;
/// The changes on the page.
const CHANGES: u32 = 8;

#[handler]
pub(super) async fn show(
    mut context: PageContext,
    Path(hotel): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    let desk = Desk::open(&mut context, &hotel, HotelTask::Rates).await?;
    let edit = Edit::read(&context, &desk, &fields);
    page(&mut context, &desk, &fields, edit).await
}

async fn page(
    context: &mut PageContext,
    desk: &Desk,
    fields: &Fields,
    edit: Edit,
) -> Result<Response, PageError> {
    let from: Date = fields.get("from").parse().unwrap_or(desk.today);
    let nights = Nights { from, to: from.plus_days(NIGHTS - 1) };
    let client = &context.site.dependencies.client;
    let on_sale: Vec<_> = desk.hotel.room_types.iter().filter(|room| room.active).collect();
    let read = on_sale.iter().map(|room| {
        client.call(&desk.call, GetCalendar { hotel: desk.hotel.id, room_type: room.id, nights })
    });
    let request = ListCalendarChanges { hotel: desk.hotel.id, limit: CHANGES };
    let (calendars, changes) = futures::join!(join_all(read), client.call(&desk.call, request));
    let mut rooms = Vec::new();
    for (room, calendar) in on_sale.iter().zip(calendars) {
        rooms.push(room_view(context, desk, room, &calendar?, &edit));
    }
    let preview = match edit.is_complete() {
        true => Some(preview(context, desk, &edit).await?),
        false => None,
    };
    let days = (0..NIGHTS).map(|day| {
        let day = from.plus_days(day);
        let month = (day == from || day.civil().day() == 1).then(|| format::month(context.locale, day));
        json!({ "iso": day.to_string(), "weekday": format::weekday(context.locale, day), "day": day.civil().day(),
            "month": month, "weekend": day.weekday0() >= 5, "today": day == desk.today })
    });
    let changes = changes.unwrap_or_default();
    let link = |from: Date| desk.href(&format!("/rates?from={from}"));
    let view = json!({
        "from": from.to_string(), "days": days.collect::<Vec<_>>(), "rooms": rooms, "edit": edit.view(context, desk),
        "preview": preview, "before": link(from.plus_days(-NIGHTS)), "after": link(from.plus_days(NIGHTS)),
        "currency": desk.hotel.currency.to_string(),
        "seen": changes.first().map_or(0, |latest| latest.number),
        "changes": changes.iter().map(|change| log::view(context, desk, change)).collect::<Vec<_>>(),
    });
    desk.page(context, "desk/rates.html", Section::Rates, "desk-rates", view)
}

/// A cell: its text, a longer text for it, and CSS classes.
fn cell(text: String, title: &str, classes: &[(&str, bool)]) -> Value {
    let classes: Vec<_> = classes.iter().filter(|(_, on)| *on).map(|(class, _)| *class).collect();
    json!({ "text": text, "title": title, "class": classes.join(" ") })
}

/// The rows of a room type. Nights that the edit changes show the new values.
fn room_view(
    context: &PageContext,
    desk: &Desk,
    room: &RoomType,
    calendar: &[CalendarNight],
    edit: &Edit,
) -> Value {
    let changed: Vec<_> = calendar.iter().map(|night| edit.applied(desk, room, night)).collect();
    let pairs = || calendar.iter().zip(&changed);
    let free = pairs().map(|((_, old, _), (_, new, _))| {
        let rooms = new.rooms.unwrap_or(room.rooms);
        let left = rooms.saturating_sub(new.taken);
        let is_new = old.rooms != new.rooms || old.stop_sell != new.stop_sell;
        let text =
            if new.stop_sell { text!(context.locale, "desk-closed") } else { format!("{left}/{rooms}") };
        let title = if new.stop_sell { "desk-closed-for-sale" } else { "desk-available-total-rooms" };
        cell(
            text,
            &text!(context.locale, title),
            &[("new", is_new), ("closed", new.stop_sell), ("none", left == 0 && !new.stop_sell)],
        )
    });
    let plans = room.rate_plans.iter().enumerate().filter(|(_, plan)| plan.active).map(|(index, plan)| {
        let prices = pairs().map(|((.., old), (.., new))| {
            let (old, new) = (old[index].1, new[index].1);
            cell(format::amount_short(context.locale, new, desk.hotel.currency), "", &[("new", old != new)])
        });
        json!({ "name": plan.name, "cells": prices.collect::<Vec<_>>() })
    });
    let rules = pairs().map(|((_, old, _), (_, new, _))| {
        let mut rules = Vec::new();
        if new.min_stay > 1 {
            rules.push((
                format!("{}+", new.min_stay),
                text!(
                    context.locale,
                    "desk-at-least-nights",
                    nights = text!(context.locale, "nights", nights = new.min_stay)
                ),
            ));
        }
        if new.closed_to_arrival {
            rules.push((text!(context.locale, "desk-no-arr"), text!(context.locale, "desk-no-arrivals")));
        }
        if new.closed_to_departure {
            rules.push((text!(context.locale, "desk-no-dep"), text!(context.locale, "desk-no-departures")));
        }
        let is_new = (old.min_stay, old.closed_to_arrival, old.closed_to_departure)
            != (new.min_stay, new.closed_to_arrival, new.closed_to_departure);
        let (short, long): (Vec<_>, Vec<_>) = rules.into_iter().unzip();
        cell(short.join(" "), &long.join(", "), &[("new", is_new)])
    });
    let rules: Vec<_> = rules.collect();
    let has_rules = rules.iter().any(|cell| cell["text"] != "" || cell["class"] != "");
    json!({
        "id": room.id.to_string(), "name": room.name, "free": free.collect::<Vec<_>>(), "plans": plans.collect::<Vec<_>>(),
        "rules": has_rules.then_some(rules), "edited": edit.is_for(room.id),
    })
}

/// How many nights of how many room types change, and how many are as wanted already.
async fn preview(context: &PageContext, desk: &Desk, edit: &Edit) -> Result<Value, PageError> {
    let client = &context.site.dependencies.client;
    let (mut nights, mut rooms) = (0u32, 0u32);
    for room in desk.hotel.room_types.iter().filter(|room| edit.concerns(room)) {
        let request = GetCalendar { hotel: desk.hotel.id, room_type: room.id, nights: edit.nights };
        let calendar = match client.call(&desk.call, request).await {
            Ok(calendar) => calendar,
            Err(Failure::Refused(refusal)) => {
                return Ok(json!({ "problem": words::refusal(context, &refusal) }));
            }
            Err(failure) => return Err(failure.into()),
        };
        let changed = calendar.iter().filter(|night| edit.applied(desk, room, night) != **night).count();
        nights += changed as u32;
        rooms += u32::from(changed > 0);
    }
    let text = match (nights, rooms) {
        (0, _) => text!(context.locale, "desk-nights-already-values"),
        (_, 1) => text!(
            context.locale,
            "desk-nights-would-change",
            nights = text!(context.locale, "nights", nights = nights)
        ),
        (_, _) => text!(
            context.locale,
            "desk-nights-of-rooms-room",
            nights = text!(context.locale, "nights", nights = nights),
            rooms = rooms
        ),
    };
    Ok(json!({ "problem": null, "text": text, "any": nights > 0 }))
}

#[handler]
pub(super) async fn save(
    mut context: PageContext,
    Path(hotel): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let desk = Desk::open(&mut context, &hotel, HotelTask::Rates).await?;
    let edit = Edit::read(&context, &desk, &fields);
    if !edit.is_complete() {
        return page(&mut context, &desk, &fields, edit).await;
    }
    let client = context.client().clone();
    let (hotel, mut edits) = (desk.hotel.id, Vec::new());
    for room in desk.hotel.room_types.iter().filter(|room| edit.concerns(room)) {
        let calendar =
            client.call(&desk.call, GetCalendar { hotel, room_type: room.id, nights: edit.nights }).await;
        edits.extend(edit.edits(&desk, room, &calendar.map_err(|_| PageError::BadRequest)?));
    }
    // A percentage would be applied again if the form is sent twice, and to prices that a colleague has set since the preview.
    let latest = client.call(&desk.call, ListCalendarChanges { hotel, limit: 1 }).await?.pop();
    let is_unseen =
        |latest: &RecordedChange| fields.get("seen").parse().is_ok_and(|seen: u32| latest.number > seen);
    if latest
        .filter(is_unseen)
        .is_some_and(|latest| latest.nights.from <= edit.nights.to && edit.nights.from <= latest.nights.to)
    {
        context.flash("heed", text!(context.locale, "desk-nothing-saved-because-nights"));
        return page(&mut context, &desk, &fields, edit).await;
    }
    match client.call(&desk.call, SetCalendar { hotel, edits }).await {
        Ok(()) => context.flash("", text!(context.locale, "desk-calendar-updated-you-can")),
        Err(Failure::Refused(refusal)) => {
            let why = words::refusal(&context, &refusal);
            context.flash("failed", text!(context.locale, "desk-why-nothing-changed", why = &why));
        }
        Err(failure) => return Err(failure.into()),
    }
    Ok(context.redirect(&back(&desk, &fields)))
}

#[handler]
pub(super) async fn undo(
    mut context: PageContext,
    Path(hotel): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let desk = Desk::open(&mut context, &hotel, HotelTask::Rates).await?;
    let number = fields.get("number").parse().map_err(|_| PageError::BadRequest)?;
    let request = UndoCalendarChange { hotel: desk.hotel.id, number };
    match context.client().call(&desk.call, request).await {
        Ok(()) => context.flash("", text!(context.locale, "desk-undone-previous-values-restored")),
        Err(Failure::Refused(refusal)) => {
            let why = words::refusal(&context, &refusal);
            context.flash("failed", why);
        }
        Err(failure) => return Err(failure.into()),
    }
    Ok(context.redirect(&back(&desk, &fields)))
}

fn back(desk: &Desk, fields: &Fields) -> String {
    let from: Date = fields.get("from").parse().unwrap_or(desk.today);
    desk.href(&format!("/rates?from={from}"))
}
