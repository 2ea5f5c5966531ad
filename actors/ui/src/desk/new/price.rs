//! The total of a new booking, at the price of its offer or at one that staff has agreed.

use contracts::reservations::Quote;
use input::Input;
use serde::Serialize;

use crate::kit::format::{self, amount};
use crate::kit::{Locale, text};
use crate::parts::party::taxes_at_hotel;

/// The unit of an agreed price.
#[derive(Clone, Copy, PartialEq, Input)]
pub(super) enum Per {
    /// One room for one night.
    Night,
    /// All rooms for all nights.
    Stay,
}

#[derive(Clone, Copy)]
pub(super) struct Agreed {
    pub amount: i64,
    pub per: Per,
}

impl Agreed {
    /// The price of all rooms of a quote.
    pub fn of_rooms(self, quote: &Quote) -> i64 {
        match self.per {
            Per::Night => self.amount.saturating_mul(room_nights(quote).into()),
            Per::Stay => self.amount,
        }
    }

    fn explain(self, locale: Locale, quote: &Quote) -> String {
        let money = |minor| amount(locale, minor, quote.currency);
        let (sum, usual) = (money(self.of_rooms(quote)), money(quote.total - quote.extras_total()));
        let sum = match (self.per, room_nights(quote)) {
            (Per::Night, nights @ 2..) => format!("{nights} × {} = {sum}", money(self.amount)),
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

/// The total of the chosen offer.
#[derive(Serialize)]
pub(super) struct Total {
    amount: String,
    room: String,
    from: String,
    to: String,
    nights: u32,
    taxes_at_hotel: Vec<String>,
    /// The calculation of an agreed price.
    agreed: Option<String>,
}

impl Total {
    pub fn new(locale: Locale, quote: &Quote, agreed: Option<Agreed>) -> Self {
        Self {
            amount: amount(locale, price(quote, agreed), quote.currency),
            room: quote.rooms_text(),
            from: format::day(locale, quote.stay.check_in()),
            to: format::day(locale, quote.stay.check_out()),
            nights: quote.stay.length(),
            taxes_at_hotel: taxes_at_hotel(locale, &quote.taxes_at_hotel, quote.currency),
            agreed: agreed.map(|agreed| agreed.explain(locale, quote)),
        }
    }
}
