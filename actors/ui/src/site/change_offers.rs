//! The offers on the page that changes a booking.

use contracts::reservations::{ChangeOffer, ChangeStay, ChangedReservation, Quote, Refusal, Status};
use domain::{Money, StayDates};
use serde::Serialize;

use super::lookup::{OpenedBooking, Visitor};
use crate::kit::{PageContext, PageError, format, text};
use crate::parts::party::taxes_at_hotel;
use crate::parts::schedule::Schedule;
use crate::parts::terms;
use crate::parts::view::HotelView;

/// An offer, and the difference in price that the guest was shown, in minor units.
pub(super) const SEALED: token::Packed<(ChangeOffer, i64)> = token::Packed::named("guest-change");

#[derive(Serialize)]
pub(super) struct OfferCard {
    room: String,
    rate: String,
    meals: Option<String>,
    dates: StayDates,
    extras: Vec<String>,
    total: Money,
    difference: String,
    at_hotel: Vec<String>,
    payments: Vec<String>,
    terms: String,
    /// The offer and its difference. `None` for the stay that is booked.
    sealed: Option<String>,
    #[serde(skip)]
    pub can_keep_price: bool,
}

/// An offer with its difference, or why it cannot be chosen.
pub(super) async fn view(
    context: &PageContext,
    OpenedBooking { reservation, call, visitor, .. }: &OpenedBooking,
    hotel: &HotelView,
    quote: Quote,
) -> Result<Result<OfferCard, Refusal>, PageError> {
    let command = ChangeStay::new(reservation.id, quote.clone());
    let locale = context.locale;
    let now = context.hotel_now;
    let mut agreed = quote.clone();
    let mut payments = Vec::new();
    let price = |amount| format::amount(locale, amount, quote.currency);
    let (note, expected) = match context.preview(call, command).await? {
        Ok(ChangedReservation { change, .. }) => {
            let difference = change.difference();
            let schedule = match reservation.status() {
                Status::Held => Schedule::of_offer(&change.quote),
                _ => Schedule::after(&change, reservation, now),
            };
            let has_terms = reservation.is_on_credit() || change.quote.saves_card();
            if has_terms || change.payable > 0 && !schedule.is_all_now() {
                payments = schedule.texts(locale, now);
            }
            // A no-show or an early departure has caused this part, and not the change.
            let deferred = reservation.deferred_refund().min(change.refund);
            let note = match difference {
                0 => text!(locale, "change-same"),
                more if more > 0 && change.due_at_hotel > 0 && !has_terms => {
                    text!(locale, "change-more-at-hotel", amount = price(more))
                }
                more if more > 0 => text!(locale, "change-more", amount = price(more)),
                less if change.refund == 0 => {
                    text!(locale, "change-less", amount = price(-less))
                }
                _ if deferred > 0 => {
                    let amount = price(change.refund);
                    let deferred = price(deferred);
                    text!(locale, "change-refund-with-deferred", amount = amount, deferred = deferred)
                }
                _ => text!(locale, "change-refund", amount = price(change.refund)),
            };
            let note = match change.penalty {
                0 => note,
                fee => text!(locale, "change-after-fee", difference = note, fee = price(fee)),
            };
            // After free cancellation has ended, they are stricter than those of the offer.
            agreed = change.quote;
            (note, Some(difference))
        }
        Err(Refusal::NothingChanges) => (text!(locale, "change-current"), None),
        Err(refusal) => return Ok(Err(refusal)),
    };
    let can_keep_price = *visitor == Visitor::Staff
        && reservation.status() != Status::Held
        && quote.fee_base() != reservation.as_quote().fee_base();
    let offer = ChangeOffer { change_of: reservation.id, new_stay: quote.clone() };
    let offers = &context.site.dependencies.offers;
    let sealed = expected.map(|difference| offers.pack(&SEALED, &(offer, difference)));
    let quote = hotel.translated(&agreed);
    let room = quote.changed_parts().next().filter(|_| quote.changed_room.is_some()).unwrap_or(&quote);
    let name = if room.combined.is_empty() { room.room_name.clone() } else { room.rooms_text() };
    Ok(Ok(OfferCard {
        room: name,
        rate: room.plan_name.clone(),
        meals: room.meal_plan.map(|meals| guest_texts::meals(locale, meals)),
        dates: room.stay,
        extras: quote.extras.iter().map(|booked| guest_texts::extra_text(locale, booked)).collect(),
        total: Money::new(quote.total, quote.currency),
        difference: note,
        at_hotel: taxes_at_hotel(locale, &quote.taxes_at_hotel, quote.currency),
        payments,
        terms: terms::of_offer(room, locale, now),
        sealed,
        can_keep_price,
    }))
}
