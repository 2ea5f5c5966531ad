//! The form for taxes and service charges that are a percentage of the price.

use domain::{Date, Hotel, PricePart, TaxBase, TaxRule};
use serde_json::{Value, json};

use super::fields::{decimal, value};
use crate::kit::Fields;

const TAXES_MAX: usize = 10;

/// The fields of each tax, and empty ones for another.
pub(super) fn lines(hotel: &Hotel, typed: Option<&Fields>) -> Vec<Value> {
    let line = |index: usize| {
        let tax = hotel.taxes.get(index).cloned();
        let percent = tax.as_ref().map(|tax| tax.rate.to_f64().to_string()).unwrap_or_default();
        let TaxRule { name, included, base, applies_to, valid_from, valid_until, is_tourist_tax, .. } =
            tax.unwrap_or_default();
        let field = |name: &str, stored: &str| value(typed, &format!("{name}-{index}"), stored.to_owned());
        let checked = |name: &str, stored: bool| {
            typed.map_or(stored, |typed| typed.get(&format!("{name}-{index}")) == "1")
        };
        let date = |date: Option<Date>| date.map(|date| date.to_string()).unwrap_or_default();
        let base = match base {
            TaxBase::Price => "price",
            TaxBase::Net => "net",
            TaxBase::Compound => "compound",
        };
        let applies_to = match applies_to {
            PricePart::All => "all",
            PricePart::Room => "room",
            PricePart::Meals => "meals",
        };
        json!({
            "name": field("name", &name), "percent": field("percent", &percent), "included": checked("included", included),
            "base": field("base", base), "applies_to": field("applies_to", applies_to),
            "valid_from": field("valid_from", &date(valid_from)), "valid_until": field("valid_until", &date(valid_until)),
            "tourist_tax": checked("tourist_tax", is_tourist_tax),
        })
    };
    (0..(hotel.taxes.len() + 2).min(TAXES_MAX)).map(line).collect()
}

/// The body that changes the taxes.
pub(super) fn body(fields: &Fields) -> Value {
    let line = |index: usize| {
        let field = |name: &str| fields.get(&format!("{name}-{index}"));
        if field("name").is_empty() && field("percent").is_empty() {
            return None;
        }
        let mut tax = json!({
            "name": field("name"), "percent": decimal(field("percent")), "included": field("included") == "1",
            "tourist_tax": field("tourist_tax") == "1",
        });
        for name in ["base", "applies_to", "valid_from", "valid_until"] {
            if !field(name).is_empty() {
                tax[name] = json!(field(name));
            }
        }
        Some(tax)
    };
    json!({ "taxes": (0..TAXES_MAX).filter_map(line).collect::<Vec<_>>() })
}
