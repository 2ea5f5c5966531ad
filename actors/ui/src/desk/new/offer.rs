//! An offer in the list of a new booking.

use contracts::reservations::{GetOffers, Offer, Quote};
use domain::Money;
use protocol::Timestamp;
use serde::Serialize;

use crate::desk::words;
use crate::kit::format::amount;
use crate::kit::{PageContext, text};

/// An offer and its request.
pub(super) const SEALED: token::Packed<(Quote, GetOffers)> = token::Packed::named("desk-offer");

#[derive(Serialize)]
pub(super) struct OfferRow<'a> {
    id: String,
    sealed: String,
    is_chosen: bool,
    room: String,
    /// The rooms and the number of guests of each part.
    parts: Vec<(String, u32)>,
    plan: &'a str,
    meals: Option<String>,
    free_until: Option<Timestamp>,
    zone: &'a str,
    payment: String,
    left: u32,
    total: Money,
    per_night: Option<Money>,
}

/// Identifies an offer among those for a stay.
pub(super) fn plans(quote: &Quote) -> String {
    quote.parts().iter().map(|part| part.rate_plan.to_string()).collect::<Vec<_>>().join("-")
}

pub(super) fn row<'a>(
    context: &PageContext,
    request: &GetOffers,
    offer: &'a Offer,
    chosen: Option<&Quote>,
) -> OfferRow<'a> {
    let locale = context.locale;
    let quote = &offer.quote;
    let nights = i64::from(offer.quote.stay.length());
    OfferRow {
        id: plans(quote),
        sealed: context.site.dependencies.offers.pack(&SEALED, &(quote.clone(), request.clone())),
        is_chosen: chosen == Some(quote),
        room: quote.rooms_text(),
        parts: quote.combined.iter().map(|part| (part.rooms_text(), part.guests)).collect(),
        plan: &quote.plan_name,
        meals: quote.meal_plan.map(|meals| guest_texts::meals(locale, meals)),
        free_until: quote.policy.free_until.filter(|until| *until > context.hotel_now),
        zone: &quote.time_zone,
        payment: match quote.company_total() {
            0 => words::payment_terms(locale, quote.payment),
            billed => text!(locale, "desk-company-billed", amount = amount(locale, billed, quote.currency)),
        },
        left: offer.rooms_left,
        total: Money::new(quote.total, quote.currency),
        per_night: (nights > 1).then(|| Money::new(quote.total / nights, quote.currency)),
    }
}
