//! The form for a rate plan in several room types at once. Rate plans are stored for each room type; those that differ only in their
//! prices are one rate plan here.

use std::collections::BTreeSet;

use domain::input::{Amount, HotelInput, Name, RatePlanInput, RoomTypeInput, Sleeps};
use domain::{Days, Hotel, RatePlanId, RoomTypeId, SeasonalAmount};
use input::{Faults, Input, List, Value};
use serde::Serialize;

use super::subjects::name_terms;
use super::{Editor, Outcome};
use crate::kit::form::{Choice, FormState};
use crate::kit::{Fields, Form, Locale, PageError, format, text};

/// The members that all its room types share.
const SHARED: [&str; 14] = [
    "name",
    "cancellation_policy",
    "payment_terms_name",
    "meal_plan",
    "meal_amount",
    "child_amounts",
    "derived_from",
    "stay_discounts",
    "restrictions",
    "min_advance_days",
    "max_advance_days",
    "excludes_promotions",
    "negotiated",
    "allow_zero_price",
];

#[derive(Clone, Input)]
struct RatePlanForm {
    #[input(flatten)]
    shared: RatePlanInput,
    #[input(List<Prices, 0, { Hotel::ROOM_TYPES_MAX }>, default)]
    prices: Vec<Prices>,
}

/// The prices in one room type.
#[derive(Clone, Input)]
struct Prices {
    room_type: RoomTypeId,
    #[input(Name)]
    name: String,
    #[input(default)]
    is_sold: bool,
    #[input(Option<Amount>)]
    amount: Option<i64>,
    #[input(List<SeasonPrice, 0, 40>, default)]
    seasons: Vec<SeasonPrice>,
    #[input(List<AdultPrice, 0, 20>, default)]
    adults: Vec<AdultPrice>,
    /// From an import: prices with dates of their own.
    #[input(List<DatedPrice, 0, 40>, default)]
    dated: Vec<DatedPrice>,
}

#[derive(Clone, Input)]
struct SeasonPrice {
    #[input(Name)]
    season: String,
    #[input(Option<Amount>)]
    amount: Option<i64>,
}

#[derive(Clone, Input)]
struct AdultPrice {
    #[input(Sleeps)]
    adults: u8,
    #[input(Option<Amount>)]
    amount: Option<i64>,
}

#[derive(Clone, Input)]
struct DatedPrice {
    #[input(Amount)]
    amount: i64,
    #[input(flatten)]
    nights: Days,
}

/// A rate plan in the list of them.
#[derive(Serialize)]
pub(crate) struct Listed {
    pub id: String,
    name: String,
    cancellation: Option<String>,
    payment: Option<String>,
    is_private: bool,
    /// Each room type with its standard price.
    prices: Vec<(String, String)>,
    /// Its id in each room type.
    #[serde(skip)]
    pub plans: Vec<(RoomTypeId, RatePlanId)>,
}

fn shared(input: &RatePlanInput) -> Vec<Value> {
    let written = RatePlanInput::write(input);
    SHARED.iter().map(|member| written[member].clone()).collect()
}

fn on_sale(input: &HotelInput) -> impl Iterator<Item = (&RoomTypeInput, &RatePlanInput)> {
    let room_types = input.room_types.iter().filter(|one| one.room_type.active);
    room_types
        .flat_map(|room| room.rate_plans.iter().filter(|one| one.plan.active).map(move |plan| (room, plan)))
}

/// The rate plans on sale.
pub(crate) fn list(hotel: &Hotel, locale: Locale) -> Vec<Listed> {
    let mut input = HotelInput::of(hotel);
    let mut listed = Vec::<(_, Listed)>::new();
    name_terms(&mut input, locale);
    for (room, one) in on_sale(&input) {
        let key = shared(one);
        let plan = one.plan.clone();
        let price = (room.room_type.name.clone(), format::amount(locale, plan.amount, hotel.currency));
        let ids = (room.room_type.id, plan.id);
        match listed.iter_mut().find(|(known, _)| *known == key) {
            Some((_, known)) => {
                known.prices.push(price);
                known.plans.push(ids);
            }
            None => {
                let new = Listed {
                    id: plan.id.to_string(),
                    name: plan.name,
                    cancellation: plan.cancellation_policy,
                    payment: plan.payment_terms,
                    is_private: plan.is_private,
                    prices: vec![price],
                    plans: vec![ids],
                };
                listed.push((key, new));
            }
        }
    }
    listed.into_iter().map(|(_, listed)| listed).collect()
}

/// Shows or saves the rate plan that has this id in one of its room types, or a new one.
pub(crate) async fn edit(mut editor: Editor<'_>, id: Option<RatePlanId>) -> Result<Outcome, PageError> {
    let locale = editor.context.locale;
    name_terms(&mut editor.input, locale);
    let input = &editor.input;
    let hotel = &editor.input.hotel;
    let first = match id {
        Some(id) => on_sale(input).find(|(_, one)| one.plan.id == id).ok_or(PageError::NotFound)?.1.clone(),
        None => {
            let mut new = RatePlanInput::blank();
            if on_sale(input).count() == 0 {
                new.plan.name = text!(locale, "settings-first-rate-plan");
            }
            new.plan.cancellation_policy = hotel.cancellation_policies.first().map(|one| one.name.clone());
            new.plan.payment_terms = hotel.payment_terms.first().map(|one| one.name.clone());
            new
        }
    };
    let key = shared(&first);
    let own: Vec<_> = on_sale(input)
        .filter(|(_, one)| id.is_some() && shared(one) == key)
        .map(|(_, one)| one.plan.id)
        .collect();
    let prices = input.room_types.iter().filter(|room| room.room_type.active).filter_map(|room| {
        let namesake = room
            .rate_plans
            .iter()
            .find(|one| id.is_some() && one.plan.active && one.plan.name == first.plan.name);
        // With other terms, it has a form of its own.
        namesake
            .is_none_or(|one| own.contains(&one.plan.id))
            .then(|| Prices::new(hotel, room, namesake, id.is_none()))
    });
    let value = RatePlanForm { prices: prices.collect(), shared: first.clone() };
    let mut form = Form::showing_only(editor.context, value, &[&SHARED[..], &["prices"]].concat());
    let same = |name: &String| Choice::new(name, name);
    form.offer("/cancellation_policy", hotel.cancellation_policies.iter().map(|one| same(&one.name)));
    form.offer("/payment_terms_name", hotel.payment_terms.iter().map(|one| same(&one.name)));
    let bases: BTreeSet<_> = on_sale(input).map(|(_, one)| &one.plan.name).collect();
    let bases = bases.into_iter().filter(|name| **name != first.plan.name);
    form.offer("/derived_from/rate_plan_name", bases.map(same));
    let fields = &with_present_seasons(editor.fields, hotel);
    let editor = Editor { fields, ..editor };
    let saved = editor.submit("rate-plan", form, |RatePlanForm { shared, prices }, form, edit| {
        let missing = text!(locale, "form-missing");
        if shared.plan.cancellation_policy.is_none() {
            form.reject("/cancellation_policy", &missing);
        }
        for (index, prices) in prices.into_iter().enumerate() {
            let Some(room) =
                edit.input.room_types.iter_mut().find(|room| room.room_type.id == prices.room_type)
            else {
                continue;
            };
            if prices.is_sold && prices.amount.is_none() && shared.derived_from.is_none() {
                form.reject(&format!("/prices/{index}/amount"), &missing);
            }
            match (room.rate_plans.iter_mut().find(|one| own.contains(&one.plan.id)), prices.is_sold) {
                (Some(stored), true) => *stored = prices.plan(&shared, stored),
                (Some(stored), false) => stored.plan.active = false,
                (None, true) => room.rate_plans.push(prices.plan(&shared, &RatePlanInput::blank())),
                (None, false) => {}
            }
        }
    });
    saved.await
}

/// The posted fields, in which a season that was renamed since the form was opened has its new name. The form then shows a conflict
/// once, as for any change by others.
fn with_present_seasons(fields: &Fields, hotel: &Hotel) -> Fields {
    let present = season_names(hotel);
    let mut fields = fields.clone();
    let row = |name: &str| name.strip_suffix(".season")?.rsplit('.').next()?.parse::<usize>().ok();
    let posted: Vec<_> =
        fields.0.iter().filter(|(name, _)| row(name).is_some()).map(|(_, season)| season.clone()).collect();
    for (name, season) in fields.0.iter_mut().filter(|(_, season)| !present.contains(season)) {
        // After a removal, the season in this row is one that the form has already.
        if let Some(new) = row(name).and_then(|row| present.get(row)).filter(|new| !posted.contains(new)) {
            season.clone_from(new);
        }
    }
    fields
}

/// A season can have several periods.
fn season_names(hotel: &Hotel) -> Vec<String> {
    let mut seen = BTreeSet::new();
    hotel.seasons.iter().map(|season| season.name.clone()).filter(|name| seen.insert(name.clone())).collect()
}

impl Prices {
    fn new(
        hotel: &Hotel,
        RoomTypeInput { room_type, .. }: &RoomTypeInput,
        stored: Option<&RatePlanInput>,
        is_new: bool,
    ) -> Self {
        let rules = stored.map(|one| one.plan.rules.clone()).unwrap_or_default();
        let season = |season: String| {
            let price = rules.seasonal_amounts.iter().find(|price| price.season.as_ref() == Some(&season));
            SeasonPrice { amount: price.map(|price| price.amount), season }
        };
        let adult = |adults| AdultPrice {
            adults,
            amount: rules.adult_amounts.iter().find(|one| one.0 == adults).map(|one| one.1),
        };
        let most = rules.adult_amounts.iter().map(|one| one.0).fold(room_type.sleeps, u8::max);
        let dated = rules.seasonal_amounts.iter().filter(|price| price.season.is_none());
        Self {
            room_type: room_type.id,
            name: room_type.name.clone(),
            is_sold: is_new || stored.is_some(),
            amount: stored.and_then(|one| one.amount),
            seasons: season_names(hotel).into_iter().map(season).collect(),
            adults: (1..=most).map(adult).collect(),
            dated: dated.map(|price| DatedPrice { amount: price.amount, nights: price.nights }).collect(),
        }
    }

    /// The rate plan in this room type. A derived one has no prices of its own.
    fn plan(self, shared: &RatePlanInput, stored: &RatePlanInput) -> RatePlanInput {
        let mut new = RatePlanInput { amount: self.amount, ..shared.clone() };
        (new.plan.id, new.plan.reference) = (stored.plan.id, stored.plan.reference.clone());
        new.payment = shared.plan.payment_terms.is_none().then(Default::default);
        let dated = self.dated.into_iter().map(|DatedPrice { amount, nights }| SeasonalAmount {
            nights,
            amount,
            season: None,
        });
        let named = |one: SeasonPrice| {
            Some(SeasonalAmount { nights: Days::ALL, amount: one.amount?, season: Some(one.season) })
        };
        let rules = &mut new.plan.rules;
        rules.seasonal_amounts = dated.chain(self.seasons.into_iter().filter_map(named)).collect();
        rules.adult_amounts = self.adults.iter().filter_map(|one| Some((one.adults, one.amount?))).collect();
        if shared.derived_from.is_some() {
            (rules.seasonal_amounts, rules.adult_amounts, rules.child_amounts) = Default::default();
        }
        new
    }
}

/// The names of a room type's rate plans, each with that of the room type.
pub(super) fn names(room: &RoomTypeInput) -> Vec<String> {
    room.rate_plans.iter().map(|one| format!("{} · {}", room.room_type.name, one.plan.name)).collect()
}

/// Shows the faults of a whole hotel. They concern its rate plans, which may not be in the form.
pub(super) fn report(form: &mut FormState, locale: Locale, faults: &Faults, names: &[Vec<String>]) {
    let sentence = |fault: &input::Fault| {
        let mut numbers = fault.path.split('/').filter_map(|step| step.parse::<usize>().ok());
        let name = numbers.next().zip(numbers.next()).and_then(|(room, plan)| names.get(room)?.get(plan));
        format!("{}: {}.", name.map_or("", String::as_str), wording::words(locale, &fault.code))
    };
    form.fail(text!(locale, "desk-nothing-saved"), faults.iter().map(sentence).collect::<Vec<_>>().join(" "));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_renamed_season_is_followed_and_a_removed_one_is_not() {
        for (stored, expected) in [
            (["Summer", "Winter"].as_slice(), ["Summer", "Winter"]),
            (["Winter"].as_slice(), ["High", "Winter"]),
        ] {
            let season = |name: &&str| domain::Season { name: (*name).into(), nights: Days::ALL };
            let hotel = Hotel { seasons: stored.iter().map(season).collect(), ..Hotel::default() };
            let posted = ["High", "Winter"].iter().enumerate();
            let posted =
                posted.map(|(row, name)| (format!("prices.0.seasons.{row}.season"), (*name).to_owned()));
            let fields = with_present_seasons(&Fields(posted.collect()), &hotel);
            assert_eq!(fields.0.iter().map(|(_, name)| name.as_str()).collect::<Vec<_>>(), expected);
        }
    }
}
