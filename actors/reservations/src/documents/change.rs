//! The latest change of a stay, for the mails about it.

use contracts::reservations::{FolioItem, Reservation, StayChange};
use domain::Money;
use guest_texts::{Dues, Locale, local_dues, text};
use serde_json::{Value, json};

use super::rooms::{self, Reader};

/// The cost of a change, and the room if it cancels one. The amount due at the hotel includes the taxes that are paid there.
pub(crate) fn data(reader: Reader<'_>, reservation: &Reservation, change: &StayChange) -> Value {
    let at_hotel = Dues::at(reservation, reservation.updated_at).at_hotel + local_dues(reservation);
    let money = |amount: i64| super::money(amount, reservation.currency);
    let room = reservation.cancelled_stays.iter().find(|stay| Some(stay.number) == change.cancelled_room);
    json!({
        "paid": money(change.payable), "refund": money(change.refund), "penalty": money(change.penalty),
        "due_at_hotel": money(at_hotel), "text": sentences(reader.locale, reservation, change, at_hotel),
        "cancelled_room": room.map(|stay| rooms::room(reader, reservation, stay)),
    })
}

fn sentences(locale: Locale, reservation: &Reservation, change: &StayChange, at_hotel: i64) -> String {
    let amount = |minor| guest_texts::amount(locale, Money::new(minor, change.quote.currency));
    let mut sentences = Vec::new();
    if change.cancelled_room.is_some() && reservation.folio.sum(FolioItem::is_fee) == 0 {
        sentences.push(text!(locale, "fee-none"));
    }
    if change.payable > 0 {
        sentences.push(text!(locale, "change-paid", amount = amount(change.payable)));
    }
    if change.refund > 0 || change.penalty > 0 {
        sentences.push(guest_texts::settlement(locale, reservation, reservation.updated_at));
    }
    if change.payable == 0 && change.refund == 0 && at_hotel == 0 && reservation.booker_totals().due == 0 {
        sentences.push(text!(locale, "change-nothing"));
    }
    // After a room cancellation, this sentence would seem to refer to the fee.
    if at_hotel > 0 && change.cancelled_room.is_none() {
        sentences.push(text!(locale, "change-due", amount = amount(at_hotel)));
    }
    locale.language.join_sentences(&sentences)
}
