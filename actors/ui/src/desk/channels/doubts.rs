//! The values of a portal's booking that were not understood, and its amounts as they were read.

use contracts::channels::{ChannelBooking, Doubt, DoubtKind};
use serde::Serialize;

use crate::kit::{Locale, format, text};

#[derive(Serialize)]
pub(super) struct DoubtsView {
    /// The kind, the field and the value of each.
    rows: Vec<[String; 3]>,
    /// The hints of the form's amounts, in their order.
    read: [String; 6],
}

pub(super) fn view(locale: Locale, booking: &ChannelBooking) -> DoubtsView {
    let row = |doubt: &Doubt| {
        let kind = match doubt.kind {
            DoubtKind::Status => "desk-inbox-doubt-status",
            DoubtKind::Item => "desk-inbox-doubt-item",
            DoubtKind::Figure => "desk-inbox-doubt-figure",
            DoubtKind::Sum => "desk-inbox-doubt-sum",
        };
        [text!(locale, kind), doubt.field.clone(), doubt.value.clone()]
    };
    let all = booking.amounts();
    let read = [all.total, all.tourist_tax, all.collected, all.paid, all.cancellation_fee, all.commission];
    // Without a doubt of its own, the message has a fee above the reservation's price.
    let fee = all
        .cancellation_fee
        .filter(|_| booking.doubts.is_empty())
        .map(|fee| [text!(locale, "desk-inbox-doubt-fee"), "price".to_owned(), format::money(locale, fee)]);
    DoubtsView {
        rows: booking.doubts.iter().map(row).chain(fee).collect(),
        read: read.map(|money| match money {
            Some(money) => text!(locale, "desk-inbox-read-as", amount = format::money(locale, money)),
            None => text!(locale, "desk-inbox-not-stated"),
        }),
    }
}
