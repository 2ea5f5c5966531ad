//! Validation of per-person, per-night taxes.

use domain::TouristTax;
use domain::tourist_tax::TOURIST_TAXES_MAX;

use super::Fault;

/// The longest name, in characters.
const NAME_CHARS_MAX: usize = 60;
/// The greatest amount for one person and night, in minor units.
const AMOUNT_MAX: i64 = 1_000_000_000;
/// The greatest age from which nobody is exempt.
const AGE_MAX: u8 = 18;
/// The greatest number of nights.
const NIGHTS_MAX: u16 = 365;

pub(super) fn check(taxes: Vec<api_types::TouristTax>, faults: &mut Vec<Fault>) -> Vec<TouristTax> {
    let mut fault = |pointer: String, valid: bool, why: &str| {
        if !valid {
            faults.push(Fault { pointer, why: why.to_owned() });
        }
    };
    fault("/tourist_taxes".into(), taxes.len() <= TOURIST_TAXES_MAX, "at most 5");
    for (index, tax) in taxes.iter().enumerate() {
        let at = |field: &str| format!("/tourist_taxes/{index}/{field}");
        let name = tax.name.trim();
        let is_text =
            (1..=NAME_CHARS_MAX).contains(&name.chars().count()) && !name.contains(char::is_control);
        let is_new = taxes[..index].iter().all(|other| other.name.trim() != name);
        fault(at("name"), is_text, "1 to 60 characters");
        fault(at("name"), is_new, "another tourist tax has this name");
        let has_amount = (1..=AMOUNT_MAX).contains(&tax.amount);
        fault(
            at("amount"),
            has_amount,
            "an amount for one person and night, in minor units: 520 for 5.20 EUR",
        );
        let is_age = tax.exempt_below_age.is_none_or(|age| (1..=AGE_MAX).contains(&age));
        fault(at("exempt_below_age"), is_age, "an age from 1 to 18");
        let is_limit = tax.max_nights.is_none_or(|nights| (1..=NIGHTS_MAX).contains(&nights));
        fault(at("max_nights"), is_limit, "1 to 365 nights");
    }
    taxes.into_iter().map(TouristTax::from).collect()
}
