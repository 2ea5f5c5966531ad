//! A line of an import. Settings that staff usually enter at the desk stay as they are unless the line has them.

use input::{Faults, Input, Value, keep};

use super::{HotelInput, RatePlanInput};
use crate::Hotel;

/// A hotel as an import describes it.
#[derive(Debug, Clone)]
pub struct ImportLine {
    pub input: HotelInput,
    json: Value,
}

impl ImportLine {
    /// # Errors
    /// The faults that do not depend on the stored hotel.
    pub fn read(json: Value) -> Result<Self, Faults> {
        let mut faults = Faults::default();
        let input = HotelInput::read(&json, &mut faults);
        if !faults.is_empty() {
            report_unknown_names(&input, &json, &mut faults);
        }
        faults.or(Self { input, json })
    }

    /// The hotel after the import.
    ///
    /// # Errors
    /// The faults between its parts.
    pub fn applied_to(&self, stored: Option<&Hotel>) -> Result<Hotel, Faults> {
        let mut new = self.input.clone();
        if let Some(stored) = stored {
            new.identify(Some(stored));
            self.keep_settings(&mut new, HotelInput::of(stored));
        }
        new.hotel.follow_country(stored, &self.json);
        new.resolve(stored, Faults::default())
    }

    fn keep_settings(&self, new: &mut HotelInput, HotelInput { mut hotel, mut room_types }: HotelInput) {
        if new.hotel.city != hotel.city {
            (hotel.postcode, hotel.region) = (None, None);
        }
        if (new.hotel.latitude, new.hotel.longitude) != (hotel.latitude, hotel.longitude) {
            hotel.approximate_position = false;
        }
        // Amounts mean nothing in another currency.
        if new.hotel.currency != hotel.currency {
            (hotel.tourist_taxes, hotel.extras, hotel.promotions, hotel.card_incidentals_max) =
                Default::default();
            hotel.articles.clear();
            hotel.cash_step_amount = None;
            room_types.iter_mut().for_each(|room_type| room_type.rate_plans.clear());
        }
        keep(&mut new.hotel, &hotel, &self.json);
        for (index, new) in new.room_types.iter_mut().enumerate() {
            let Some(old) = room_types.iter().find(|old| old.room_type.id == new.room_type.id) else {
                continue;
            };
            let json = &self.json["room_types"][index];
            keep(&mut new.room_type, &old.room_type, json);
            for (index, new) in new.rate_plans.iter_mut().enumerate() {
                if let Some(old) = old.rate_plans.iter().find(|old| old.plan.id == new.plan.id) {
                    keep_rules(new, old.clone(), &json["rate_plans"][index]);
                }
            }
        }
    }
}

/// Adds the names that rate plans use and the line's own lists lack. A list that the line leaves out may be stored, and have the name.
fn report_unknown_names(input: &HotelInput, json: &Value, faults: &mut Faults) {
    let lists = [
        ("/cancellation_policy", "cancellation_policies"),
        ("/payment_terms_name", "payment_terms"),
        ("/season_name", "seasons"),
    ];
    let all = input.clone().resolve(None, faults.clone()).err().unwrap_or_default();
    for fault in all.iter().filter(|fault| fault.code.name == "unknown-name") {
        let may_be_stored =
            lists.iter().any(|(member, list)| fault.path.ends_with(member) && json[list].is_null());
        faults.require(&fault.path[1..], may_be_stored, fault.code.clone());
    }
}

/// A derivation is never kept: a line without one states the rate plan's own `amount`.
fn keep_rules(new: &mut RatePlanInput, mut old: RatePlanInput, json: &Value) {
    let has = |members: [&str; 2]| members.iter().any(|member| !json[member].is_null());
    let rules = &mut old.plan.rules;
    if new.derived_from.is_some() {
        (rules.adult_amounts, rules.child_amounts, rules.seasonal_amounts) = Default::default();
    }
    if has(["min_advance_days", "max_advance_days"]) {
        (rules.advance_days_min, rules.advance_days_max) = (0, None);
    }
    if has(["payment", "payment_terms_name"]) {
        (old.payment, old.plan.payment_terms) = (None, None);
    }
    keep(new, &old, json);
}
