//! Issues the numbers of a hotel's receipts and refund receipts.

use std::collections::BTreeMap;

pub(crate) use domain::DocumentNumber as Number;
use domain::{HotelId, PaymentId};
use group::{Index, Service, Tree, Turn, View};
use serde::{Deserialize, Serialize};

/// A hotel's last number, with the [series](Turn::series) of the group that issued it.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LastNumber {
    number: Number,
    series: u32,
}

/// Hotel, series and position → the payment of the document.
pub(crate) type Documents = Index<(HotelId, i64, u64), PaymentId>;

/// Issues a hotel's next number. The caller stores it in the payment.
pub(crate) fn issue<S: Service>(
    turn: &mut Turn<'_, S>,
    last_numbers: &Tree<HotelId, LastNumber>,
    hotel: HotelId,
) -> Number {
    let last = turn.get(last_numbers, &hotel).unwrap_or_default();
    let series = turn.series();
    let number = last.number.next(last.series != series, turn.now());
    turn.put(last_numbers, &hotel, &LastNumber { number, series });
    number
}

/// Checks that no series has a gap, and returns the violations.
pub(crate) fn have_no_gap(
    view: &View<'_>,
    documents: &Documents,
    last_numbers: &Tree<HotelId, LastNumber>,
    name: &str,
) -> Vec<String> {
    let mut found = Vec::new();
    let mut last: BTreeMap<HotelId, Number> = BTreeMap::new();
    for ((hotel, series, position), _) in view.all(documents) {
        let number = Number { series, position };
        let before = last.insert(hotel, number).unwrap_or_default();
        if !number.follows(before) {
            found.push(format!("{hotel}: {name} {number} follows {name} {before}"));
        }
    }
    for (hotel, LastNumber { number, .. }) in view.all(last_numbers) {
        if last.get(&hotel) != Some(&number) {
            found.push(format!("{hotel}: the last {name} should be {number}"));
        }
    }
    found
}
