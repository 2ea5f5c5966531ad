//! Taxes on pages and in documents.

use domain::{Currency, Money, Percent, TaxAmount};
use language::Locale;
use serde_json::{Value, json};

use crate::{amount, text};

/// The name of a tax with its rate and the amount on which it is due: `VAT (7 % of €100.00)`.
pub fn tax_label(locale: Locale, tax: &TaxAmount, currency: Currency) -> String {
    let Some(rate) = tax.rate else { return tax.name.clone() };
    let percent = language::percentage(locale, rate.to_f64());
    let base = amount(locale, Money::new(tax.base, currency));
    text!(locale, "tax-on", tax = &tax.name, percent = percent, base = base)
}

/// The name of a tax with its rate, unless the name has that already: `VAT 7 %`.
pub fn tax_name(locale: Locale, name: &str, rate: Option<Percent>) -> String {
    let Some(rate) = rate.filter(|_| !name.contains(['%', '％'])) else { return name.to_owned() };
    let percent = language::percentage(locale, rate.to_f64());
    if name.ends_with(|letter: char| letter.is_ascii_digit()) {
        format!("{name} ({percent} %)")
    } else {
        format!("{name} {percent} %")
    }
}

/// A tax in the data of a template.
pub fn tax_data(tax: &TaxAmount) -> Value {
    json!({
        "name": tax.name, "amount": tax.amount, "included": tax.included,
        "percent": tax.rate.map(Percent::to_f64), "taxable_amount": tax.base,
    })
}

/// Whether a tax number is labelled as a VAT ID, which begins with the two letters of its country.
pub fn is_vat_id(number: &str) -> bool {
    number.bytes().take_while(u8::is_ascii_alphabetic).count() >= 2
}
