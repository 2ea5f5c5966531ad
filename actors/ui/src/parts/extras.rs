//! The fields in which guests and staff choose extras.

use contracts::reservations::ExtraChoice;
use domain::{Currency, Extra, ExtraUnit};
use serde::Serialize;

use crate::kit::{Fields, Locale, format, text};

/// An entry of the macro `extra_fields`.
#[derive(Serialize)]
pub(crate) struct ExtraField {
    pub name: String,
    pub label: String,
    price: String,
    /// A larger quantity is priced as this one, so a page that is updated in place then replaces the field too.
    most: u32,
    pub quantity: u32,
}

/// A field for each extra that is `booked` or on the price list, for a stay of so many guests.
/// It has the quantity that is `chosen`, else the booked one.
pub(crate) fn fields(
    locale: Locale,
    (price_list, currency): (&[Extra], Currency),
    booked: &[(&Extra, u32)],
    chosen: Option<&[ExtraChoice]>,
    guests: u32,
) -> Vec<ExtraField> {
    let field = |extra: &Extra| {
        let quantity = match chosen {
            Some(chosen) => {
                chosen.iter().find(|choice| choice.extra == extra.id).and_then(|choice| choice.quantity)
            }
            None => Some(quantity_of(extra, booked)),
        };
        ExtraField {
            name: extra.id.to_string(),
            label: extra.name.clone(),
            price: price(locale, extra, currency),
            most: most(extra, price_list, booked, guests),
            quantity: quantity.unwrap_or(0),
        }
    };
    offered(price_list, booked).map(field).collect()
}

/// The extras in the fields of a form; `None` if it has no such fields. Quantities are limited to what so many guests can have.
pub(crate) fn chosen(
    fields: &Fields,
    price_list: &[Extra],
    booked: &[(&Extra, u32)],
    guests: u32,
) -> Option<Vec<ExtraChoice>> {
    let choice = |extra: &Extra| {
        let quantity = typed(fields, extra)?;
        Some(ExtraChoice {
            extra: extra.id,
            quantity: Some(quantity.min(most(extra, price_list, booked, guests))),
        })
    };
    Some(offered(price_list, booked).filter_map(choice).collect::<Vec<_>>())
        .filter(|chosen| !chosen.is_empty())
}

/// Whether the form has the quantities that are booked.
pub(crate) fn are_as_booked(fields: &Fields, price_list: &[Extra], booked: &[(&Extra, u32)]) -> bool {
    let is_kept = |extra: &Extra| typed(fields, extra).is_none_or(|new| new == quantity_of(extra, booked));
    offered(price_list, booked).all(is_kept)
}

/// The quantity in the field of an extra, which is named by its id.
fn typed(fields: &Fields, extra: &Extra) -> Option<u32> {
    fields.one::<input::Int<0, { u32::MAX as i64 }>, u32>(&extra.id.to_string())
}

/// `€14.00 per person and night`, with the latest rate of a tax that is added.
pub(crate) fn price(locale: Locale, extra: &Extra, currency: Currency) -> String {
    let total = extra.total_in_room(1, domain::tourist_tax::Occupancy::UNDATED, 1, currency);
    let price = format::amount(locale, total, currency);
    match extra.per {
        ExtraUnit::Stay => text!(locale, "extra-per-stay", price = price),
        ExtraUnit::Night => text!(locale, "extra-per-night", price = price),
        ExtraUnit::Person => text!(locale, "extra-per-person", price = price),
        ExtraUnit::PersonNight => text!(locale, "extra-per-person-night", price = price),
    }
}

/// The extras of the price list that can be chosen, and then the booked ones that no longer can.
fn offered<'a>(price_list: &'a [Extra], booked: &'a [(&'a Extra, u32)]) -> impl Iterator<Item = &'a Extra> {
    let withdrawn = booked
        .iter()
        .map(|(extra, _)| *extra)
        .filter(|extra| price_list.iter().all(|listed| listed.id != extra.id || listed.is_compulsory));
    price_list.iter().filter(|listed| !listed.is_compulsory).chain(withdrawn)
}

fn quantity_of(extra: &Extra, booked: &[(&Extra, u32)]) -> u32 {
    booked.iter().find(|(one, _)| one.id == extra.id).map_or(0, |(_, quantity)| *quantity)
}

/// The largest quantity to offer. Guests can keep what they have booked.
fn most(extra: &Extra, price_list: &[Extra], booked: &[(&Extra, u32)], guests: u32) -> u32 {
    let kept = quantity_of(extra, booked).min(if extra.per.is_per_person() { guests } else { u32::MAX });
    if price_list.contains(extra) { extra.most_for(guests).max(kept) } else { kept }
}
