//! The party, in words: the ages of children, and the taxes that are paid at the hotel.

use contracts::reservations::Reservation;
use domain::party::RoomParty;
use domain::{Currency, TaxAmount};

use crate::kit::{Locale, format, text};
use crate::parts::view::StaySummary;

/// `Children’s ages: 4, 9`; `None` without children.
pub(crate) fn ages(locale: Locale, children: &[u8]) -> Option<String> {
    let ages = listed(locale, children);
    (!children.is_empty()).then(|| text!(locale, "children-ages", children = children.len(), ages = ages))
}

/// `2 adults, 1 child (age 4)`.
pub(crate) fn of_room(locale: Locale, party: &RoomParty) -> String {
    let (children, ages) = (party.children.len(), listed(locale, &party.children));
    let parts = [
        (party.adults > 0).then(|| text!(locale, "room-adults", adults = party.adults)),
        (children > 0).then(|| text!(locale, "room-children", children = children, ages = ages)),
    ];
    locale.language.join(parts.iter().flatten().map(String::as_str))
}

fn listed(locale: Locale, ages: &[u8]) -> String {
    let ages: Vec<_> = ages.iter().map(u8::to_string).collect();
    locale.language.join(ages.iter().map(String::as_str))
}

/// `City tax, to pay at the hotel: €12.40`, for each tax.
pub(crate) fn taxes_at_hotel(locale: Locale, taxes: &[TaxAmount], currency: Currency) -> Vec<String> {
    let text = |tax: &TaxAmount| {
        let amount = format::amount(locale, tax.amount, currency);
        text!(locale, "tax-at-hotel", tax = &tax.name, amount = amount)
    };
    taxes.iter().map(text).collect()
}

/// Ages of children as a URL parameter; empty without children.
pub(crate) fn parameter(children: &[u8]) -> String {
    let ages: Vec<_> = children.iter().map(u8::to_string).collect();
    if ages.is_empty() { String::new() } else { format!("&children={}", ages.join(",")) }
}

impl StaySummary {
    /// Leaves out the taxes that are due at the hotel once they are paid. The folio still has them.
    pub fn without_paid_taxes(mut self, reservation: &Reservation) -> Self {
        if reservation.was_confirmed() && guest_texts::local_dues(reservation) == 0 {
            self.price.at_hotel.clear();
        }
        self
    }
}
