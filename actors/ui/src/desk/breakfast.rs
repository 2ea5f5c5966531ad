//! The breakfast list of a morning: the people who have spent the night in each room, with their meals and extras.

use std::collections::BTreeMap;

use contracts::reservations::{HeadCount, ListHeadCounts, StayStatus};
use contracts::scope;
use domain::{Date, MealPlan};
use poem::{Response, handler};
use serde::Serialize;

use super::frame::{Desk, Section};
use super::today::DayChoice;
use crate::kit::{Fields, PageContext, PageError, template, text};

#[derive(Serialize)]
struct BreakfastPage<'a> {
    day: DayChoice,
    rows: Vec<BreakfastRow<'a>>,
    adults: u32,
    children: u32,
    cots: u32,
    /// The people whose rate includes breakfast.
    included: u32,
    /// The name and the sum of each.
    extras: Vec<(&'a str, u32)>,
}

template!(BreakfastPage<'_>, "desk/breakfast.html");

#[derive(Serialize)]
struct BreakfastRow<'a> {
    door: Option<&'a str>,
    /// The guest's, or for housekeepers that of the room type.
    name: &'a str,
    count: &'a HeadCount,
    meals: Option<String>,
    extras: Vec<String>,
    is_missing: bool,
}

#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::ROOMS_WRITE).await?;
    let date = fields.one::<Date, Date>("date").unwrap_or(desk.today);
    let locale = context.locale;
    let request = ListHeadCounts { hotel: desk.hotel.id, night: date.plus_days(-1) };
    let (rooms, counts) = futures::join!(desk.rooms(&context), context.find(&desk.call, request));
    let rooms = rooms?;
    let mut counts = counts?;
    let places: BTreeMap<_, _> = rooms.iter().enumerate().map(|(at, status)| (status.room.id, at)).collect();
    let place = |count: &HeadCount| count.room.and_then(|room| places.get(&room).copied());
    counts.sort_by_key(|count| place(count).unwrap_or(usize::MAX));
    let meals = |count: &HeadCount| count.meal_plan.filter(|plan| *plan != MealPlan::RoomOnly);
    let mut extras = BTreeMap::new();
    for (name, quantity) in counts.iter().flat_map(|count| &count.extras) {
        *extras.entry(name.as_str()).or_insert(0) += *quantity;
    }
    let rows = counts.iter().map(|count| BreakfastRow {
        door: place(count).map(|at| rooms[at].room.number.as_str()),
        name: count.occupant.as_ref().map_or(count.room_name.as_str(), |one| one.guest_name.as_str()),
        count,
        meals: meals(count).map(|plan| guest_texts::meals(locale, plan)),
        extras: count.extras.iter().map(|(name, quantity)| format!("{quantity}\u{a0}× {name}")).collect(),
        is_missing: count.status == StayStatus::Expected && date <= desk.today,
    });
    let with_meals = counts.iter().filter(|count| meals(count).is_some());
    let page = BreakfastPage {
        day: DayChoice::new(&context, &desk, date),
        rows: rows.collect(),
        adults: counts.iter().map(|count| count.adults).sum(),
        children: counts.iter().map(|count| count.children).sum(),
        cots: counts.iter().map(|count| count.cots).sum(),
        included: with_meals.map(|count| count.adults + count.children).sum(),
        extras: extras.into_iter().collect(),
    };
    desk.show(&mut context, Section::Breakfast, &text!(locale, "desk-breakfast-list"), &page)
}
