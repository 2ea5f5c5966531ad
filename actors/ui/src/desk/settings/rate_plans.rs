//! The rate plans, each with the nights on which a price in the calendar overrides its own.

use contracts::reservations::{
    CALENDAR_NIGHTS_MAX, CalendarChange, CalendarEdit, ListPricedPeriods, NightSet, Nights, PricedPeriod,
    SetCalendar,
};
use contracts::scope;
use domain::{Date, Days, RatePlanId, RoomTypeId};
use input::Input;
use poem::{Response, handler};
use serde::Serialize;

use super::Settings;
use crate::desk::frame::{Desk, Section};
use crate::kit::{Fields, Form, Locale, PageContext, PageError, format, template, text};
use crate::parts::hotel::{Outcome, Sheet, rate_plans};

/// The most periods that are listed for a rate plan.
const PERIODS_SHOWN_MAX: usize = 8;

#[derive(Serialize)]
struct RatePlansPage {
    has_room_types: bool,
    rate_plans: Vec<(rate_plans::Listed, Option<Overrides>)>,
}
template!(RatePlansPage, "desk/rate-plans.html");

#[derive(Serialize)]
struct RatePlanPage {
    sheet: Sheet,
    overrides: Option<Overrides>,
}
template!(RatePlanPage, "desk/rate-plan.html");

/// The variable `overrides` of `desk/overrides.html`.
#[derive(Serialize)]
struct Overrides {
    plan: String,
    summary: String,
    periods: Vec<OverriddenPeriod>,
    has_more: bool,
    span: Nights,
}

#[derive(Serialize)]
struct OverriddenPeriod {
    span: Nights,
    nights: String,
    /// Each room type with its range of prices.
    prices: Vec<(String, String)>,
}

/// A rate plan's ids in its room types.
type Plans = [(RoomTypeId, RatePlanId)];

pub(super) async fn list(Settings { mut context, desk, .. }: Settings) -> Result<Response, PageError> {
    let locale = context.locale;
    let listed = rate_plans::list(&desk.hotel, locale);
    let all: Vec<_> = listed.iter().flat_map(|one| one.plans.clone()).collect();
    let prices = calendar_prices(&context, &desk, &all).await?;
    let shown = listed.into_iter().map(|one| {
        let overrides = overrides(locale, &desk, &one.plans, &prices);
        (one, overrides)
    });
    let has_room_types = desk.hotel.room_types.iter().any(|one| one.active);
    let page = RatePlansPage { has_room_types, rate_plans: shown.collect() };
    desk.show(&mut context, Section::Hotel, &text!(locale, "settings-rate-plans"), &page)
}

pub(super) async fn edit(mut settings: Settings) -> Result<Response, PageError> {
    let locale = settings.context.locale;
    let id: RatePlanId = settings.context.param("entry")?;
    let plans = plans_with(locale, &settings.desk, id)?;
    let prices = calendar_prices(&settings.context, &settings.desk, &plans).await?;
    let overrides = overrides(locale, &settings.desk, &plans, &prices);
    let outcome = rate_plans::edit(settings.editor(), Some(id)).await?;
    if let Some(overrides) = overrides.as_ref().filter(|_| !matches!(outcome, Outcome::Shown(_))) {
        let notice = format!("{} {}", text!(locale, "desk-saved"), overrides.summary);
        return Ok(settings.context.redirect_with(&settings.desk.href("/hotel/rate-plans"), "heed", notice));
    }
    settings.finish(outcome, "/rate-plans", None, |sheet| RatePlanPage { sheet, overrides })
}

#[derive(Clone, Input)]
struct PricesToClear {
    plan: RatePlanId,
    from: Date,
    to: Date,
}

/// Clears prices as one change of the calendar, which its history can undo.
#[handler]
pub(in crate::desk) async fn clear(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let PricesToClear { plan, from, to } = Form::of_button(&context, &fields)?;
    let desk = Desk::of(&mut context, scope::HOTEL_WRITE).await?;
    let edits = plans_with(context.locale, &desk, plan)?.into_iter().map(|(room_type, plan)| CalendarEdit {
        room_type,
        nights: Nights { from, to },
        weekdays: Days::ALL.weekdays,
        change: CalendarChange { prices: vec![(plan, None)], ..CalendarChange::default() },
    });
    let request = SetCalendar::new(desk.hotel.id, edits.collect());
    desk.act(&mut context, request, "desk-overrides-cleared", &desk.href("/hotel/rate-plans")).await
}

fn plans_with(
    locale: Locale,
    desk: &Desk,
    id: RatePlanId,
) -> Result<Vec<(RoomTypeId, RatePlanId)>, PageError> {
    let mut all = rate_plans::list(&desk.hotel, locale).into_iter().map(|one| one.plans);
    all.find(|plans| plans.iter().any(|(_, plan)| *plan == id)).ok_or(PageError::NotFound)
}

/// The prices that the calendar sets from today on, in the room types of these rate plans.
async fn calendar_prices(
    context: &PageContext,
    desk: &Desk,
    plans: &Plans,
) -> Result<Vec<PricedPeriod>, PageError> {
    let nights = Nights { from: desk.today, to: desk.today.plus_days(CALENDAR_NIGHTS_MAX - 1) };
    let room_types: std::collections::BTreeSet<_> = plans.iter().map(|(room_type, _)| *room_type).collect();
    let request = ListPricedPeriods { hotel: desk.hotel.id, room_types: Vec::from_iter(room_types), nights };
    Ok(context.client().call(&desk.call, request).await?)
}

fn overrides(locale: Locale, desk: &Desk, plans: &Plans, prices: &[PricedPeriod]) -> Option<Overrides> {
    let own: Vec<_> =
        prices.iter().filter(|price| plans.iter().any(|(_, plan)| *plan == price.plan)).collect();
    let all: NightSet = own.iter().map(|price| price.nights).collect();
    let span = all.span()?;
    let range = |from: String, to: String| if from == to { from } else { format!("{from} – {to}") };
    let dates = |nights: Nights| range(format::day(locale, nights.from), format::day(locale, nights.to));
    let money = |amount| format::amount(locale, amount, desk.hotel.currency);
    let period = |&nights: &Nights| {
        let of_type = |&(room_type, plan): &(RoomTypeId, RatePlanId)| {
            let set = own.iter().filter(|price| price.plan == plan && nights.contains(price.nights.from));
            let amounts = set.flat_map(|price| [price.lowest, price.highest]);
            let prices = range(money(amounts.clone().min()?), money(amounts.max()?));
            Some((desk.room_type_name(room_type).to_owned(), prices))
        };
        OverriddenPeriod {
            span: nights,
            nights: dates(nights),
            prices: plans.iter().filter_map(of_type).collect(),
        }
    };
    Some(Overrides {
        plan: plans.first()?.1.to_string(),
        summary: text!(locale, "desk-overrides", nights = all.each().count() as i64, dates = dates(span)),
        periods: all.periods().iter().take(PERIODS_SHOWN_MAX).map(period).collect(),
        has_more: all.periods().len() > PERIODS_SHOWN_MAX,
        span,
    })
}
