//! The form for the settings that follow from a hotel's country. It explains why cash or invoices start turned off.

use domain::country::{Certification, Country, FiscalFeature};
use domain::{Hotel, MethodKind, NamedMethod};
use input::{Faults, Input, Value};
use language::Language;

use super::{Editor, Outcome};
use crate::kit::form::Choice;
use crate::kit::{Form, Locale, PageError, text};

/// The id of the payment method for money that the hotel's certified till has taken.
const OWN_TILL: &str = "own_till";

#[derive(Clone, Input)]
struct Rules {
    #[input(flatten)]
    hotel: Hotel,
    #[input(default)]
    issues_invoices: bool,
    #[input(default)]
    asks_reported_details: bool,
}

/// Applies the rules of a hotel's new country. With `is_set_up`, also its customs.
pub(super) fn adopt(hotel: &mut Hotel, before: &Hotel, is_set_up: bool, locale: Locale) {
    if is_set_up {
        let own = locale.language.code();
        hotel.language =
            Some(Country::of_code(&hotel.country).map_or(own, |one| one.language(own)).to_owned());
        hotel.cash_step_amount =
            Country::with_currency(&hotel.country, hotel.currency).and_then(|one| one.cash_step.value);
    }
    hotel.follow_country(Some(before), &Value::Null);
    offer_own_till(hotel, locale);
}

/// A guest who has paid at a certified till still has a balance here. This method settles it without a second cash book.
fn offer_own_till(hotel: &mut Hotel, locale: Locale) {
    let name = text!(locale, "settings-own-till");
    let has_room = hotel.payment_methods.len() < Hotel::PAYMENT_METHODS_MAX;
    let is_listed = hotel.payment_methods.iter().any(|one| one.id == OWN_TILL || one.name == name);
    if !hotel.takes_cash() && has_room && !is_listed {
        let id = OWN_TILL.to_owned();
        hotel.payment_methods.push(NamedMethod { id, name, kind: MethodKind::Clearing, active: true });
    }
}

/// REST can set any language, which saving a form must keep.
pub(super) fn languages(hotel: &Hotel) -> Vec<Choice> {
    let known = Language::ALL.map(|one| Choice::new(one.code(), one.name()));
    let other = hotel.language.iter().filter(|code| Language::of_tag(code).is_none());
    known.into_iter().chain(other.map(|code| Choice::new(code, code))).collect()
}

pub(super) async fn edit(editor: Editor<'_>) -> Result<Outcome, PageError> {
    let locale = editor.context.locale;
    let mut hotel = editor.input.hotel.clone();
    drop_unused_acknowledgements(&mut hotel);
    let mut warnings = Vec::new();
    let mut acknowledgements = Vec::new();
    if let Certification::Required(rule) = hotel.certification(FiscalFeature::Cash) {
        warnings.push(text!(locale, "settings-country-cash", rule = rule));
        acknowledgements.push(Choice::new("cash", text!(locale, "settings-acknowledge-cash")));
    }
    match hotel.certification(FiscalFeature::Invoices) {
        Certification::Required(rule) => {
            warnings.push(text!(locale, "settings-country-invoices", rule = rule));
            acknowledgements.push(Choice::new("invoices", text!(locale, "settings-acknowledge-invoices")));
        }
        Certification::NotExamined => warnings.push(text!(locale, "settings-country-not-examined")),
        Certification::NoneKnown => {}
    }
    let report = Country::of_code(&hotel.country).and_then(|one| one.guest_report).map(|fact| fact.value);
    warnings.extend(report.map(|report| text!(locale, "settings-country-report", portal = report.portal)));
    let for_report = report.map_or(hotel.guest_register, |report| (report.details)(hotel.guest_register));

    let mut members = vec!["language", "cash_payments", "issues_invoices"];
    members.extend((!acknowledgements.is_empty()).then_some("acknowledged_uncertified"));
    members.extend((for_report != hotel.guest_register).then_some("asks_reported_details"));
    let rules = Rules { issues_invoices: !hotel.invoicing.disabled, asks_reported_details: false, hotel };
    let mut form = Form::showing_only(editor.context, rules, &members);
    form.offer("/language", languages(&editor.input.hotel));
    form.offer("/acknowledged_uncertified", acknowledgements);
    let saved = editor.submit("country", form, |rules, form, edit| {
        let mut hotel = rules.hotel;
        // Without a language, the mails to the hotel would turn English.
        hotel.language = hotel.language.take().or_else(|| edit.input.hotel.language.clone());
        hotel.invoicing.disabled = !rules.issues_invoices;
        if rules.asks_reported_details {
            hotel.guest_register = for_report;
        }
        drop_unused_acknowledgements(&mut hotel);
        offer_own_till(&mut hotel, locale);
        let mut faults = Faults::default();
        hotel.check_acknowledgements(Some(&edit.input.hotel), &mut faults);
        form.report(&faults);
        edit.input.hotel = hotel;
    });
    Ok(saved.await?.with_warnings(warnings))
}

/// Whoever turns a feature on again has to acknowledge it again.
fn drop_unused_acknowledgements(hotel: &mut Hotel) {
    let used = hotel.acknowledged_uncertified.iter().copied().filter(|one| hotel.uses_uncertified(*one));
    hotel.acknowledged_uncertified = used.collect();
}
