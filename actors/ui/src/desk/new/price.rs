//! The total of a new booking, at the price of its offer or at one that staff has agreed.

use contracts::reservations::{AgreedPriceUnit, Quote};
use domain::{Date, Money, TaxAmount};
use serde::Serialize;

use crate::kit::format::amount;
use crate::kit::{Locale, text};
use crate::parts::party::taxes_at_hotel;

#[derive(Clone, Copy)]
pub(super) struct Agreed {
    pub amount: i64,
    pub per: AgreedPriceUnit,
}

impl Agreed {
    /// The price of all rooms of a quote.
    pub fn of_rooms(self, quote: &Quote) -> i64 {
        match self.per {
            AgreedPriceUnit::Night => self.amount.saturating_mul(room_nights(quote).into()),
            AgreedPriceUnit::Stay => self.amount,
        }
    }

    fn explain(self, locale: Locale, quote: &Quote) -> String {
        let money = |minor| amount(locale, minor, quote.currency);
        let sum = money(self.of_rooms(quote));
        let usual = money(quote.total - quote.extras_total());
        let sum = match (self.per, room_nights(quote)) {
            (AgreedPriceUnit::Night, nights @ 2..) => format!("{nights} × {} = {sum}", money(self.amount)),
            _ => sum,
        };
        text!(locale, "desk-agreed-sum", sum = sum, usual = usual)
    }
}

fn room_nights(quote: &Quote) -> u32 {
    quote.parts().iter().map(|part| part.rooms * part.stay.length()).sum()
}

pub(super) fn price(quote: &Quote, agreed: Option<Agreed>) -> i64 {
    agreed.map_or(quote.total, |agreed| agreed.of_rooms(quote).saturating_add(quote.extras_total()))
}

/// Nobody sleeps in a room for day use, so no tourist tax is due.
fn due_at_hotel(quote: &Quote, is_day_use: bool) -> &[TaxAmount] {
    if is_day_use { &[] } else { &quote.taxes_at_hotel }
}

/// The amount that is recorded if the guest pays at once: with the taxes that are due at the hotel, and without a company's share.
pub(super) fn owed_by_guest(quote: &Quote, agreed: Option<Agreed>, is_day_use: bool) -> i64 {
    let priced = Quote { total: price(quote, agreed), ..quote.clone() };
    let taxes = due_at_hotel(quote, is_day_use).iter().filter(|_| quote.routing.others.company().is_none());
    taxes.map(|tax| tax.amount).fold(priced.total - priced.company_total(), i64::saturating_add)
}

/// The total of the chosen offer.
#[derive(Serialize)]
pub(super) struct Total {
    amount: Money,
    /// [`owed_by_guest`], as an amount and as the value of a field.
    taken: (Money, String),
    room: String,
    from: Date,
    to: Date,
    nights: u32,
    taxes_at_hotel: Vec<String>,
    /// The calculation of an agreed price.
    agreed: Option<String>,
}

impl Total {
    pub fn new(locale: Locale, quote: &Quote, agreed: Option<Agreed>, is_day_use: bool) -> Self {
        let taken = owed_by_guest(quote, agreed, is_day_use);
        Self {
            amount: Money::new(price(quote, agreed), quote.currency),
            taken: (Money::new(taken, quote.currency), taken.to_string()),
            room: quote.rooms_text(),
            from: quote.stay.check_in(),
            to: quote.stay.check_out(),
            nights: quote.stay.length(),
            taxes_at_hotel: taxes_at_hotel(locale, due_at_hotel(quote, is_day_use), quote.currency),
            agreed: agreed.map(|agreed| agreed.explain(locale, quote)),
        }
    }
}
