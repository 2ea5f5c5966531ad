//! The numbers of a hotel's receipts and credit notes. They are consecutive within a series.
//!
//! A state that was restored, recovered or copied may lack documents that guests have, so it begins a new series. That is named
//! after the time of its first document: a count of series would be lost in the same way as the documents.

use std::collections::BTreeMap;

use domain::{HotelId, PaymentId};
use group::{Service, Tree, Turn, View};
use serde::{Deserialize, Serialize};

/// The number of a document, ordered by issue.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Number {
    /// When the series began, in seconds since 1970; 0 for the first one.
    pub series: i64,
    /// From 1.
    pub position: u64,
}

impl std::fmt::Display for Number {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        if self.series != 0 {
            let begun = jiff::Timestamp::from_second(self.series).unwrap_or_default();
            write!(f, "{}-", begun.strftime("%Y%m%d%H%M%S"))?;
        }
        write!(f, "{:06}", self.position)
    }
}

/// A hotel's last number, with the [generation](Turn::generation) that issued it.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LastNumber {
    number: Number,
    generation: u32,
}

/// Hotel, series and position → the payment of the document.
pub(crate) type Documents = Tree<(HotelId, i64, u64), PaymentId>;

/// Issues the next number for a document of `payment`.
pub(crate) fn issue<S: Service>(
    turn: &mut Turn<'_, S>,
    (documents, last_numbers): (&Documents, &Tree<HotelId, LastNumber>),
    hotel: HotelId,
    payment: PaymentId,
) -> Number {
    let (last, generation) = (turn.get(last_numbers, &hotel).unwrap_or_default(), turn.generation());
    let number = if last.generation == generation {
        Number { position: last.number.position + 1, ..last.number }
    } else {
        Number { series: turn.now().seconds().max(last.number.series + 1), position: 1 }
    };
    turn.put(last_numbers, &hotel, &LastNumber { number, generation });
    turn.put(documents, &(hotel, number.series, number.position), &payment);
    number
}

/// The violations of the invariant that no series has a gap, and that each number `belongs` to its payment.
pub(crate) fn have_no_gap(
    view: &View<'_>,
    (documents, last_numbers): (&Documents, &Tree<HotelId, LastNumber>),
    name: &str,
    belongs: impl Fn(PaymentId, Number) -> bool,
) -> Vec<String> {
    let mut found = Vec::new();
    let mut last: BTreeMap<HotelId, Number> = BTreeMap::new();
    for ((hotel, series, position), payment) in view.all(documents) {
        let number = Number { series, position };
        let before = last.insert(hotel, number).unwrap_or_default();
        if position != if before.series == series { before.position + 1 } else { 1 } {
            found.push(format!("{hotel}: {name} {number} follows {name} {before}"));
        }
        if !belongs(payment, number) {
            found.push(format!("{hotel}: {name} {number} is not one of {payment}"));
        }
    }
    for (hotel, LastNumber { number, .. }) in view.all(last_numbers) {
        if last.get(&hotel) != Some(&number) {
            found.push(format!("{hotel}: the last {name} should be {number}"));
        }
    }
    found
}
