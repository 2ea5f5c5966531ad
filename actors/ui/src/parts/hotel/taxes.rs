//! The forms of a hotel's taxes, and of its extras, which choose one of them.

use contracts::reservations::{BookingNumber, GetTaxProgress, ManagedHotel, RetaxedReservation};
use domain::country::Country;
use domain::{Date, ExtraTax, Hotel, Money, TaxKind, TaxRule};
use group::Call;
use protocol::codec;
use serde::Serialize;
use use_cases::hotels::{self, Edit, Rejected};

use super::{Editor, Outcome};
use crate::kit::form::Choice;
use crate::kit::{Form, Locale, PageContext, PageError, text};

/// The bookings that a form would give other taxes.
#[derive(Serialize)]
pub(crate) struct TaxChange {
    /// The new taxes, encoded.
    #[serde(skip)]
    pub(super) taxes: Vec<u8>,
    count: u32,
    difference: Money,
    tax_difference: Money,
    /// The address, the number, the check-in and the difference of the first ones.
    bookings: Vec<(String, String, Date, Money)>,
}

/// The bookings that staff has to see before `edit` is saved, if there are any.
pub(super) async fn to_review(
    context: &PageContext,
    call: &Call,
    stored: Option<&ManagedHotel>,
    edit: &Edit,
) -> Result<Option<TaxChange>, Rejected> {
    let Some(stored) = stored else { return Ok(None) };
    let (hotel, preview) = hotels::preview(context.client(), call, &stored.hotel, edit).await?;
    let money = |amount| Money::new(amount, hotel.currency);
    let booking = |one: &RetaxedReservation| {
        let href = format!("/desk/{}/bookings/{}", hotel.id, one.reservation);
        (href, BookingNumber::from(one.reservation).to_string(), one.check_in, money(one.difference))
    };
    Ok((preview.count > 0).then(|| TaxChange {
        taxes: codec::encode(&(&hotel.taxes, &hotel.tourist_taxes, &hotel.extras, hotel.absorbs_tax_changes)),
        count: preview.count,
        difference: money(preview.difference),
        tax_difference: money(preview.tax_difference),
        bookings: preview.shown.iter().map(booking).collect(),
    }))
}

/// A tax in a list to choose from: `VAT 19 %`.
pub(crate) fn label(locale: Locale, tax: &TaxRule) -> String {
    let percent = language::percentage(locale, tax.rate.to_f64());
    text!(locale, "settings-tax-rate", name = &tax.name, percent = percent)
}

/// Without taxes, the form begins with the usual ones of the hotel's country.
pub(super) async fn edit(editor: Editor<'_>) -> Result<Outcome, PageError> {
    let locale = editor.context.locale;
    let mut hotel = editor.input.hotel.clone();
    let is_suggested = hotel.taxes.is_empty() && !hotel.without_vat;
    let is_german = hotel.country == "DE";
    if is_suggested {
        let language = hotel.language.as_deref().unwrap_or(locale.language.code());
        let unknown = || vec![TaxRule::new(&text!(locale, "settings-vat"), Default::default(), true)];
        hotel.taxes =
            Country::of_code(&hotel.country).map_or_else(unknown, |country| country.usual_taxes(language));
    }
    let lacks_rate = is_suggested && hotel.taxes.first().is_some_and(|tax| tax.rate.millionths() == 0);
    let includes_vat = hotel.night_taxes().any(|tax| tax.kind == TaxKind::Vat && tax.included);
    let progress = match editor.stored {
        Some(_) => editor.context.client().call(editor.call, GetTaxProgress { hotel: hotel.id }).await.ok(),
        None => None,
    };
    let names = ["taxes", "without_vat", "tourist_taxes", "absorbs_tax_changes", "vat_on_fees"];
    let mut form = Form::showing_only(editor.context, hotel, &names);
    form.hide(&["/taxes/id", "/tourist_taxes/id"]);
    if includes_vat {
        form.fill_new_rows("taxes", "/included", "1");
    }
    if lacks_rate {
        form.fill("/taxes/0/percent", "");
    }
    let saved = editor.submit("taxes", form, |hotel, form, edit| {
        // Saving would add the tax to the list again.
        if let Some(extra) = extra_without_its_tax(&hotel) {
            let why = text!(locale, "settings-tax-in-use", extra = extra);
            form.fail(text!(locale, "desk-nothing-saved"), why);
        }
        edit.input.hotel = hotel;
    });
    let progress = progress.filter(|progress| progress.remaining > 0).map(|progress| {
        text!(locale, "settings-tax-progress", changed = progress.changed, remaining = progress.remaining)
    });
    let suggested = is_suggested.then(|| text!(locale, "settings-taxes-suggested"));
    let drinks = (is_suggested && is_german).then(|| text!(locale, "settings-taxes-german-drinks"));
    Ok(saved.await?.with_warnings([progress, suggested, drinks].into_iter().flatten()))
}

/// `list` is `extras` or `articles`.
pub(super) async fn edit_items(editor: Editor<'_>, list: &'static str) -> Result<Outcome, PageError> {
    let locale = editor.context.locale;
    let mut hotel = editor.input.hotel.clone();
    // The form has only the id of each tax.
    for tax in hotel.item_taxes_mut().flatten() {
        *tax = ExtraTax { id: tax.id.clone(), ..ExtraTax::default() };
    }
    let mut form = Form::showing_only(editor.context, hotel, &[list]);
    form.hide(&[
        "/extras/id",
        "/extras/tax/name",
        "/extras/tax/kind",
        "/extras/tax/percent",
        "/extras/tax/included",
        "/articles/id",
        "/articles/tax/name",
        "/articles/tax/kind",
        "/articles/tax/percent",
        "/articles/tax/included",
    ]);
    let choice = |tax: &TaxRule| {
        let key = if tax.included { "settings-tax-included" } else { "settings-tax-added" };
        Choice::new(&tax.id, text!(locale, key, tax = label(locale, tax)))
    };
    let taxes = editor.input.hotel.taxes.iter().filter(|tax| tax.kind != TaxKind::Tourist).map(choice);
    let none = Choice::new("", text!(locale, "settings-no-tax"));
    form.offer(&format!("/{list}/tax/id"), std::iter::once(none).chain(taxes));
    if let Some(tax) = usual_for_items(&editor.input.hotel) {
        form.fill_new_rows(list, "/tax/id", &tax.id);
    }
    let on_sale = editor.input.room_types.iter().map(|input| &input.room_type).filter(|one| one.active);
    form.offer("/extras/room_type_names", on_sale.map(|one| Choice::new(&one.name, &one.name)));
    editor.submit(list, form, |hotel, _, edit| edit.input.hotel = hotel).await
}

/// The highest rate for other charges, or else the highest VAT that does not end.
fn usual_for_items(hotel: &Hotel) -> Option<&TaxRule> {
    let lasting = hotel.taxes.iter().filter(|tax| tax.valid_until.is_none());
    let fitting = lasting.filter(|tax| tax.kind == TaxKind::Vat || !tax.is_for_nights());
    fitting.min_by_key(|tax| (tax.is_for_nights(), tax.kind, std::cmp::Reverse(tax.rate)))
}

/// The name of an extra or an article whose tax has left the list, or has become a tourist tax.
fn extra_without_its_tax(hotel: &Hotel) -> Option<String> {
    let is_listed =
        |own: &ExtraTax| hotel.taxes.iter().any(|tax| tax.id == own.id && tax.kind != TaxKind::Tourist);
    hotel.postable_items().find(|extra| !extra.tax.as_ref().is_none_or(is_listed)).map(|extra| extra.name)
}
