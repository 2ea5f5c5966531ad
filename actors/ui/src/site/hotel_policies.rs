//! A hotel's times, payment, taxes and extras in words.

use domain::{Currency, Date, Hotel, PaymentDue, PricePart, TaxDue, TaxRule, TouristTax, WayToPay};
use serde::Serialize;

use crate::kit::{Locale, format, text};
use crate::parts::extras;
use crate::parts::view::HotelView;

#[derive(Serialize)]
pub(super) struct Policy {
    /// The key of a message.
    name: &'static str,
    text: String,
    dial: Option<String>,
}

/// A percentage tax in words: `VAT 19 %, included in all prices, on meals only`.
fn tax_policy(locale: Locale, tax: &TaxRule, today: Date) -> String {
    let key = if tax.included { "policy-tax-in-prices" } else { "policy-tax-in-totals" };
    let rate = text!(locale, key, tax = &tax.name, percent = language::percentage(locale, tax.rate.to_f64()));
    let part = match tax.applies_to {
        PricePart::All | PricePart::Other => None,
        PricePart::Room => Some(text!(locale, "policy-tax-room")),
        PricePart::Meals => Some(text!(locale, "policy-tax-meals")),
    };
    with_validity(locale, &[Some(rate), part], (tax.valid_from, tax.valid_until), today)
}

/// A tax per person in words: its amount, when it is paid, and who is exempt.
fn tourist_tax_policy(locale: Locale, tax: &TouristTax, currency: Currency, today: Date) -> String {
    let key = match tax.due {
        TaxDue::Online => "policy-person-tax-in-totals",
        TaxDue::AtHotel => "policy-person-tax-at-hotel",
    };
    let parts = [
        Some(text!(locale, key, tax = &tax.name, amount = format::amount(locale, tax.amount, currency))),
        tax.nights_max.map(|nights| text!(locale, "policy-person-tax-nights", nights = nights)),
        tax.exempt_below_age.map(|age| text!(locale, "policy-person-tax-age", age = age)),
    ];
    with_validity(locale, &parts, (tax.valid_from, tax.valid_until), today)
}

/// Joins the parts of a tax's description with its last day, and with its first day if that is still to come.
fn with_validity(
    locale: Locale,
    parts: &[Option<String>],
    (first, last): (Option<Date>, Option<Date>),
    today: Date,
) -> String {
    let day = |date| format::day(locale, date);
    let from =
        first.filter(|first| *first > today).map(|first| text!(locale, "policy-tax-from", date = day(first)));
    let until = last.map(|last| text!(locale, "policy-tax-until", date = day(last)));
    locale.language.join(parts.iter().chain([&from, &until]).flatten().map(String::as_str))
}

/// The key of the message that is true of all rates.
fn payment_policy(hotel: &Hotel, has_bank: bool) -> &'static str {
    let has_local_taxes = hotel.tourist_taxes.iter().any(|tax| tax.due == TaxDue::AtHotel);
    let plans = hotel.room_types.iter().filter(|room| room.active).flat_map(|room| &room.rate_plans);
    let mut keys = plans.filter(|plan| plan.active).map(|plan| {
        match (plan.payment.way_to_pay(&hotel.invoicing, has_bank), plan.payment.due) {
            (WayToPay::Card, PaymentDue::Now) if has_local_taxes => "policy-payment-taxes",
            (WayToPay::Card, PaymentDue::Now) => "policy-payment-text",
            (WayToPay::Transfer, PaymentDue::Now) => "policy-payment-transfer",
            (WayToPay::AtHotel, _) => "policy-payment-at-hotel",
            _ => "policy-payment-by-rate",
        }
    });
    let first = keys.next();
    first.filter(|first| keys.all(|key| key == *first)).unwrap_or("policy-payment-by-rate")
}

pub(super) fn policies(
    locale: Locale,
    hotel: &HotelView,
    has_bank: bool,
    now: protocol::Timestamp,
) -> Vec<Policy> {
    let profile = &hotel.profile;
    let today = format::today_in(now, &profile.time_zone);
    let current = profile.night_taxes().filter(|tax| tax.valid_until.is_none_or(|last| last >= today));
    let taxes = current.map(|tax| tax_policy(locale, tax, today));
    let per_person =
        profile.tourist_taxes.iter().filter(|tax| tax.valid_until.is_none_or(|last| last >= today));
    let per_person = per_person.map(|tax| tourist_tax_policy(locale, tax, profile.currency, today));
    let taxes: Vec<_> = taxes.chain(per_person).collect();
    let [from, until] =
        [profile.times.check_in, profile.times.check_out].map(|time| format::time(locale, time));
    let policy = |name, text| Policy { name, text, dial: None };
    let payment = payment_policy(profile, has_bank);
    let mut policies = vec![
        policy("check-in", text!(locale, "policy-check-in", time = from)),
        policy("check-out", text!(locale, "policy-check-out", time = until)),
        policy("policy-cancellation", text!(locale, "policy-cancellation-text")),
        policy("policy-payment", text!(locale, payment, currency = profile.currency.to_string())),
    ];
    if !taxes.is_empty() {
        policies.push(policy("policy-taxes", taxes.join(" · ")));
    }
    let extra = |extra: &domain::Extra| {
        let name = hotel.text(&extra.name);
        let price = extras::price(locale, extra, profile.currency);
        let rooms = locale.language.join(extra.room_type_names.iter().map(|room| hotel.text(room)));
        if rooms.is_empty() { format!("{name}: {price}") } else { format!("{name} ({rooms}): {price}") }
    };
    for (title, is_compulsory) in [("extras-compulsory", true), ("extras-title", false)] {
        let own = profile.extras.iter().filter(|extra| extra.is_compulsory == is_compulsory);
        let texts: Vec<_> = own.map(extra).collect();
        policies.extend((!texts.is_empty()).then(|| policy(title, texts.join(" · "))));
    }
    if let Some(phone) = &hotel.profile.phone {
        policies.push(Policy { dial: Some(format::dialled(phone)), ..policy("policy-phone", phone.clone()) });
    }
    if let Some(vat_id) = &hotel.profile.vat_id {
        let name = if guest_texts::is_vat_id(vat_id) { "policy-vat-id" } else { "policy-tax-number" };
        policies.push(policy(name, vat_id.clone()));
    }
    policies
}
