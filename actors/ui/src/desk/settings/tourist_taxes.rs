//! The form for per-person, per-night taxes.

use domain::tourist_tax::TOURIST_TAXES_MAX;
use domain::{Hotel, TaxDue, TouristTax};
use serde_json::{Value, json};

use super::fields::{number, value};
use crate::kit::format::{self, parse_amount};
use crate::kit::{Fields, PageContext};

/// A line for each tax, and an empty one for another.
pub(super) fn lines(context: &PageContext, hotel: &Hotel, typed: Option<&Fields>) -> Vec<Value> {
    let line = |index: usize| {
        let tax = hotel.tourist_taxes.get(index);
        let field = |name: &str, stored: Option<String>| {
            value(typed, &format!("{name}-{index}"), stored.unwrap_or_default())
        };
        let amount = |tax: &TouristTax| format::amount_field(context.locale, tax.amount, hotel.currency);
        let due = |tax: &TouristTax| match tax.due {
            TaxDue::Online => "online".to_owned(),
            TaxDue::AtHotel => "at_hotel".to_owned(),
        };
        json!({
            "name": field("name", tax.map(|tax| tax.name.clone())), "amount": field("amount", tax.map(amount)),
            "age": field("age", tax.and_then(|tax| tax.exempt_below_age).map(|age| age.to_string())),
            "nights": field("nights", tax.and_then(|tax| tax.nights_max).map(|nights| nights.to_string())),
            "due": field("due", tax.map(due)),
        })
    };
    (0..(hotel.tourist_taxes.len() + 1).min(TOURIST_TAXES_MAX)).map(line).collect()
}

pub(super) fn body(context: &PageContext, hotel: &Hotel, fields: &Fields) -> Value {
    let digits = format::minor_digits(hotel.currency);
    let line = |index: usize| {
        let field = |name: &str| fields.get(&format!("{name}-{index}"));
        if field("name").is_empty() && field("amount").is_empty() {
            return None;
        }
        let amount = parse_amount(context.locale, field("amount"), digits);
        let amount = amount.filter(|amount| amount.at_least == amount.at_most).map(|amount| amount.at_most);
        let mut tax = json!({
            "name": field("name"), "amount": amount.map_or_else(|| json!(field("amount")), |amount| json!(amount)),
            "due": field("due"),
        });
        for (name, member) in [("age", "exempt_below_age"), ("nights", "max_nights")] {
            if !field(name).is_empty() {
                tax[member] = number(field(name));
            }
        }
        Some(tax)
    };
    json!({ "tourist_taxes": (0..TOURIST_TAXES_MAX).filter_map(line).collect::<Vec<_>>() })
}
