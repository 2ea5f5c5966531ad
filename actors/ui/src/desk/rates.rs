//! The calendar of rates: room types and nights, changes of a range with a preview, and undoing them.

mod edit;
mod log;

use contracts::reservations::{
    CalendarEdit, CalendarNight, GetBlockedRooms, GetCalendar, GetCalendarVersion, ListCalendarChanges,
    Nights, SetCalendar, UndoCalendarChange,
};
use contracts::scope;
use contracts::search::Night;
use domain::{Date, DayRestrictions, RoomType, RoomTypeId};
use futures::future::join_all;
use input::{Input, Int};
use poem::{Response, handler};
use serde::Serialize;

use self::edit::{Edit, RangeChange};
use self::log::LoggedChange;
use super::frame::period::{self, NightColumn};
use super::frame::{Desk, Section};
use crate::kit::{Fields, Form, FormView, Locale, PageContext, PageError, Reviewed, format, template, text};

/// The nights on the page.
const NIGHTS: i32 = 14;
/// The changes on the page.
const CHANGES: u32 = 8;

/// The first night on the page, and the room type that its form changes.
#[derive(Clone, Default, Input)]
struct Selection {
    from: Option<Date>,
    room: Option<RoomTypeId>,
}

#[derive(Clone, Input)]
struct Undo {
    from: Date,
    room: Option<RoomTypeId>,
    #[input(Int<0, { u32::MAX as i64 }>)]
    number: u32,
}

#[derive(Serialize)]
struct RatesPage<'a> {
    from: Date,
    /// The room type that the form changes.
    selected: Option<String>,
    before: Date,
    after: Date,
    currency: String,
    days: Vec<NightColumn>,
    rooms: Vec<RoomRates<'a>>,
    form: FormView,
    preview: Option<RatePreview>,
    reviewed: Reviewed,
    changes: Vec<LoggedChange>,
}
template!(RatesPage<'_>, "desk/rates.html");

#[derive(Serialize)]
struct RoomRates<'a> {
    id: String,
    name: &'a str,
    has_rules: bool,
    nights: Vec<RateNight>,
    /// The rooms that blocks keep on each night; empty if they keep none.
    blocked: Vec<u32>,
    plans: Vec<(&'a str, Vec<PlanPrice>)>,
}

#[derive(Serialize)]
struct RateNight {
    left: u32,
    oversold: u32,
    rooms: u32,
    entry: Night,
    new_rooms: bool,
    new_rules: bool,
}

#[derive(Serialize)]
struct PlanPrice {
    amount: String,
    new: bool,
    #[serde(flatten)]
    restrictions: DayRestrictions,
}

/// How many nights of how many room types change.
#[derive(Default, Serialize)]
struct RatePreview {
    nights: usize,
    rooms: usize,
    warnings: Vec<String>,
}

/// A GET previews the change in the form, and a POST of the same values saves it.
#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::RATES_WRITE).await?;
    let hotel = desk.hotel.id;
    let client = context.client().clone();
    let locale = context.locale;
    let Selection { from, room } = Form::new(&context).read(&fields).unwrap_or_default();
    let from = from.unwrap_or(desk.today);
    let on_sale: Vec<_> = desk.hotel.room_types.iter().filter(|room| room.active).collect();
    let room = on_sale.iter().find(|one| Some(one.id) == room).or(on_sale.first()).copied();
    let keyed = context.keyed(&desk.call, &fields);
    let (mut form, mut edit) = edit::read(&context, &desk, (from, room), fields.clone())?;
    // Read before the calendars, so that the turn refuses the edits if anything is saved after the checks below.
    let mut expect = None;
    if context.is_posted() {
        expect = Some(client.call(&desk.call, GetCalendarVersion { hotel }).await?);
    }
    let planned = plan(&context, &desk, &mut form, edit.as_ref()).await?;
    edit = edit.filter(|_| planned.is_some());
    let reviewed = fields.reviewed(&edit);
    // The calendar moves to a change that it would not show.
    let is_hidden = |nights: &Nights| nights.to < from || nights.from >= from.plus_days(NIGHTS);
    let from = edit.as_ref().map(|edit| edit.nights).filter(is_hidden).map_or(from, |nights| nights.from);
    let (preview, edits) = planned.unzip();
    let changes = client.call(&desk.call, ListCalendarChanges { hotel, limit: CHANGES }).await?;
    if let (true, Some(edit), Some(edits)) = (context.is_posted() && reviewed.is_same, &edit, edits) {
        // A percentage must not be applied to prices that were set since the preview.
        let mut unseen =
            changes.iter().filter(|change| form.value.seen.is_some_and(|seen| change.number > seen));
        // The list has only the latest changes. One that has dropped out of it may be of these nights.
        let has_gap =
            form.value.seen.zip(changes.last()).is_some_and(|(seen, oldest)| oldest.number - 1 > seen);
        let is_outdated = has_gap
            || unseen
                .any(|change| change.nights.from <= edit.nights.to && edit.nights.from <= change.nights.to);
        // An outdated form is sent too, with a version that has passed: only its key tells whether the change was its own.
        let expect = if is_outdated { Some(0) } else { expect };
        let allows_zero_price = form.value.allow_zero_price;
        let request = SetCalendar { expect, allows_zero_price, ..SetCalendar::new(hotel, edits) };
        match client.call(&keyed, request).await {
            Ok(_) => {
                let rates = address(&desk, from, room.map(|room| room.id));
                return Ok(context.redirect_with(&rates, "", text!(locale, "desk-calendar-updated")));
            }
            Err(group::Failure::Refused(_)) if is_outdated => {
                context.flash("heed", text!(locale, "desk-calendar-conflict"));
            }
            refused => drop(form.outcome(refused)?),
        }
    }
    form.fill("/seen", changes.first().map_or(0, |latest| latest.number).to_string());
    let nights = Nights { from, to: from.plus_days(NIGHTS - 1) };
    let read =
        on_sale.iter().map(|room| client.call(&desk.call, GetCalendar { hotel, room_type: room.id, nights }));
    let mut rooms = Vec::new();
    let in_blocks = client.call(&desk.call, GetBlockedRooms { hotel, nights }).await?;
    for (one, calendar) in on_sale.iter().zip(join_all(read).await) {
        let has_blocks = in_blocks.keys().any(|(room_type, _)| *room_type == one.id);
        let blocked = nights.each().map(|night| in_blocks.get(&(one.id, night)).copied().unwrap_or(0));
        let blocked = blocked.filter(|_| has_blocks).collect();
        rooms.push(RoomRates { blocked, ..room_rates(&context, &desk, one, &calendar?, edit.as_ref()) });
    }
    let page = RatesPage {
        from,
        selected: room.map(|room| room.id.to_string()),
        before: from.plus_days(-NIGHTS),
        after: from.plus_days(NIGHTS),
        currency: desk.hotel.currency.to_string(),
        days: period::columns(locale, nights, desk.today),
        rooms,
        form: form.view(),
        preview,
        reviewed,
        changes: changes.iter().map(|change| log::view(&context, &desk, change)).collect(),
    };
    desk.show(&mut context, Section::Rates, &text!(locale, "desk-rates"), &page)
}

/// The effect of an edit, and the calendar's edits that have it. `None` without an edit, and if the service refuses its nights.
async fn plan(
    context: &PageContext,
    desk: &Desk,
    form: &mut Form<RangeChange>,
    edit: Option<&Edit>,
) -> Result<Option<(RatePreview, Vec<CalendarEdit>)>, PageError> {
    let Some(edit) = edit else { return Ok(None) };
    let mut preview = RatePreview::default();
    let mut edits = Vec::new();
    for room in desk.hotel.room_types.iter().filter(|room| edit.concerns(room)) {
        let request = GetCalendar { hotel: desk.hotel.id, room_type: room.id, nights: edit.nights };
        let calendar = context.client().call(&desk.call, request).await;
        let Some(calendar) = form.outcome_beside("/last", calendar)? else { return Ok(None) };
        let changed = |old: &CalendarNight| Some(edit.applied(desk, room, old)).filter(|new| new != old);
        let changed: Vec<_> = calendar.iter().filter_map(changed).collect();
        preview.nights += changed.len();
        preview.rooms += usize::from(!changed.is_empty());
        preview.warnings.extend(slips(context.locale, room, &changed));
        edits.extend(edit.edits(desk, room, &calendar));
    }
    Ok(Some((preview, edits)))
}

/// What is probably not meant in the new nights of a room type.
fn slips(locale: Locale, room: &RoomType, nights: &[CalendarNight]) -> impl Iterator<Item = String> + use<> {
    let most = nights.iter().filter_map(|(_, new, _)| new.rooms).max().filter(|most| *most > room.rooms);
    let too_many = most.map(|most| {
        text!(locale, "desk-more-rooms-than-exist", name = &room.name, rooms = most, own = room.rooms)
    });
    let no_stay = nights.iter().find_map(|(day, new, _)| {
        let plan = room.rate_plans.iter().filter(|plan| plan.active).find(|plan| {
            let own = plan.rules.on(*day).and(new.restrictions_of(plan.id));
            own.max_stay.is_some_and(|most| most < own.min_stay.max(new.min_stay))
        })?;
        let date = format::day(locale, *day);
        Some(text!(locale, "desk-minimum-above-maximum", name = &room.name, plan = &plan.name, date = date))
    });
    too_many.into_iter().chain(no_stay)
}

/// The rows of a room type. Nights that the edit changes show the new values.
fn room_rates<'a>(
    context: &PageContext,
    desk: &Desk,
    room: &'a RoomType,
    calendar: &[CalendarNight],
    edit: Option<&Edit>,
) -> RoomRates<'a> {
    let applied =
        |night: &CalendarNight| edit.map_or_else(|| night.clone(), |edit| edit.applied(desk, room, night));
    let pairs: Vec<_> = calendar.iter().map(|night| (night, applied(night))).collect();
    let nights = pairs.iter().map(|((_, old, _), (_, new, _))| RateNight {
        left: new.rooms.unwrap_or(room.rooms).saturating_sub(new.taken),
        oversold: new.taken.saturating_sub(new.rooms.unwrap_or(room.rooms)),
        rooms: new.rooms.unwrap_or(room.rooms),
        entry: new.clone(),
        new_rooms: old.rooms != new.rooms || old.stop_sell != new.stop_sell,
        new_rules: (old.min_stay, old.closed_to_arrival, old.closed_to_departure)
            != (new.min_stay, new.closed_to_arrival, new.closed_to_departure),
    });
    let plans = room.rate_plans.iter().enumerate().filter(|(_, plan)| plan.active).map(|(index, plan)| {
        let prices = pairs.iter().map(|((_, old, old_prices), (_, new, new_prices))| {
            let own = new.restrictions_of(plan.id);
            PlanPrice {
                amount: format::amount_short(context.locale, new_prices[index].1, desk.hotel.currency),
                new: old_prices[index] != new_prices[index] || old.restrictions_of(plan.id) != own,
                restrictions: own,
            }
        });
        (plan.name.as_str(), prices.collect())
    });
    let nights: Vec<_> = nights.collect();
    let has_rules = nights.iter().any(|RateNight { entry, new_rules, .. }| {
        entry.min_stay > 1 || entry.closed_to_arrival || entry.closed_to_departure || *new_rules
    });
    RoomRates {
        id: room.id.to_string(),
        name: &room.name,
        has_rules,
        nights,
        blocked: Vec::new(),
        plans: plans.collect(),
    }
}

#[handler]
pub(super) async fn undo(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let Undo { from, room, number } = Form::of_button(&context, &fields)?;
    let desk = Desk::of(&mut context, scope::RATES_WRITE).await?;
    let command = UndoCalendarChange { hotel: desk.hotel.id, number };
    desk.act(&mut context, command, "desk-calendar-change-undone", &address(&desk, from, room)).await
}

/// The page with the same nights and room type.
fn address(desk: &Desk, from: Date, room: Option<RoomTypeId>) -> String {
    desk.href(&format!("/rates?from={from}{}", room.map(|room| format!("&room={room}")).unwrap_or_default()))
}
