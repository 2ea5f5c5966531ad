//! The latest change of a stay, for the mails about it.

use contracts::reservations::{Reservation, StayChange};
use domain::Money;
use guest_texts::{Dues, Locale, text};
use serde_json::{Value, json};

use super::rooms::{self, Reader};

/// The cost of a change, and the room if it cancels one. The amount due at the hotel includes the taxes that are paid there.
pub(crate) fn data(reader: Reader<'_>, reservation: &Reservation, change: &StayChange) -> Value {
    let totals = reservation.booker_totals();
    let at_hotel = Dues::at(reservation, reservation.updated_at).at_hotel + totals.due - totals.due_for_stay;
    let money = |amount: i64| super::money(amount, reservation.currency);
    let room = reservation.cancelled_stays.iter().find(|stay| Some(stay.number) == change.cancelled_room);
    json!({
        "paid": money(change.payable), "refund": money(change.refund), "penalty": money(change.penalty),
        "due_at_hotel": money(at_hotel), "text": sentences(reader.locale, reservation, change, totals.due, at_hotel),
        "cancelled_room": room.map(|stay| rooms::room(reader, reservation, stay)),
    })
}

fn sentences(
    locale: Locale,
    reservation: &Reservation,
    change: &StayChange,
    due: i64,
    at_hotel: i64,
) -> String {
    let amount = |minor| guest_texts::amount(locale, Money::new(minor, change.quote.currency));
    let mut sentences = Vec::new();
    match (change.cancelled_room, change.penalty) {
        (Some(_), 0) => sentences.push(text!(locale, "fee-none")),
        (Some(_), fee) => sentences.push(text!(locale, "fee-kept", amount = amount(fee))),
        (None, _) => {}
    }
    if change.payable > 0 {
        sentences.push(text!(locale, "change-paid", amount = amount(change.payable)));
    } else if change.refund > 0 {
        sentences.push(guest_texts::settlement(locale, reservation, reservation.updated_at));
    } else if due == 0 {
        sentences.push(text!(locale, "change-nothing"));
    }
    if change.penalty > 0 && change.cancelled_room.is_none() {
        sentences.push(text!(locale, "change-fee", amount = amount(change.penalty)));
    }
    // After a room cancellation, this sentence would seem to refer to the fee.
    if at_hotel > 0 && change.cancelled_room.is_none() {
        sentences.push(text!(locale, "change-due", amount = amount(at_hotel)));
    }
    locale.language.join_sentences(&sentences)
}
