//! Taxes on pages and in documents.

use domain::{Currency, Money, Percent, TaxAmount};
use language::Locale;
use serde_json::{Value, json};

use crate::{amount, text};

/// The name of a tax with its rate and the amount on which it is due: `VAT (7 % of €100.00)`.
pub fn tax_label(locale: Locale, tax: &TaxAmount, currency: Currency) -> String {
    let Some(rate) = tax.rate else { return tax.name.clone() };
    let (percent, base) =
        (language::percentage(locale, rate.to_f64()), amount(locale, Money::new(tax.base, currency)));
    text!(locale, "tax-on", tax = &tax.name, percent = percent, base = base)
}

/// A tax in the data of a template.
pub fn tax_data(tax: &TaxAmount) -> Value {
    json!({
        "name": tax.name, "amount": tax.amount, "included": tax.included,
        "percent": tax.rate.map(Percent::to_f64), "taxable_amount": tax.base,
    })
}
