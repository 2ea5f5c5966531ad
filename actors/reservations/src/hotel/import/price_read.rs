//! Reads the price rules, extras and promotion codes of an import line.

use api_types::ExtraTax;

use super::price_input::{
    ChildAmount, Derivation, ExtraCreate, PriceRules, Promotion, SeasonalAmount, StayDiscount,
    StayRestriction,
};
use super::read::{Fields, date};

/// Takes the rules out of the fields of a rate plan.
pub(super) fn price_rules(fields: &mut Fields<'_>) -> PriceRules {
    PriceRules {
        adult_amounts: fields.optional("adult_amounts"),
        child_amounts: fields.optional_list("child_amounts", |fields| ChildAmount {
            below_age: fields.required("below_age"),
            amount: fields.required("amount"),
        }),
        seasonal_amounts: fields.optional_list("seasonal_amounts", |fields| SeasonalAmount {
            valid_from: date(fields, "valid_from"),
            valid_until: date(fields, "valid_until"),
            weekdays: fields.optional("weekdays"),
            amount: fields.required("amount"),
        }),
        derived_from: fields.object("derived_from", |fields| {
            fields.whole(|fields| Derivation {
                rate_plan: fields.required("rate_plan"),
                percent: fields.optional("percent"),
                amount: fields.optional("amount"),
                amount_per_person: fields.optional("amount_per_person"),
            })
        }),
        stay_discounts: fields.optional_list("stay_discounts", |fields| StayDiscount {
            min_stay: fields.required("min_stay"),
            percent: fields.required("percent"),
        }),
        restrictions: fields.optional_list("restrictions", |fields| StayRestriction {
            valid_from: date(fields, "valid_from"),
            valid_until: date(fields, "valid_until"),
            weekdays: fields.optional("weekdays"),
            min_stay: fields.optional("min_stay"),
            max_stay: fields.optional("max_stay"),
            closed_to_arrival: fields.or_default("closed_to_arrival"),
            closed_to_departure: fields.or_default("closed_to_departure"),
        }),
        min_advance_days: fields.optional("min_advance_days"),
        max_advance_days: fields.optional("max_advance_days"),
        excludes_promotions: fields.optional("excludes_promotions"),
    }
}

pub(super) fn extra(fields: &mut Fields<'_>) -> ExtraCreate {
    ExtraCreate {
        name: fields.required("name"),
        amount: fields.required("amount"),
        per: fields.required("per"),
        max_quantity: fields.optional("max_quantity"),
        tax: fields.object("tax", |fields| {
            fields.whole(|fields| ExtraTax {
                name: fields.required("name"),
                percent: fields.required("percent"),
                included: fields.or_default("included"),
            })
        }),
    }
}

pub(super) fn promotion(fields: &mut Fields<'_>) -> Promotion {
    Promotion {
        code: fields.required("code"),
        percent: fields.optional("percent"),
        amount: fields.optional("amount"),
        valid_from: date(fields, "valid_from"),
        valid_until: date(fields, "valid_until"),
        weekdays: fields.optional("weekdays"),
        min_stay: fields.optional("min_stay"),
        book_until: date(fields, "book_until"),
        max_uses: fields.optional("max_uses"),
    }
}
