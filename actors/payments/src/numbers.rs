//! Issues the numbers of a hotel's receipts and refund receipts.

use std::collections::BTreeMap;

use domain::{DocumentNumber, HotelId, PaymentId};
use group::{Index, Service, Tree, Turn, View};
use serde::{Deserialize, Serialize};

/// The number of a receipt or a refund receipt. See [`DocumentNumber`].
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Number {
    pub series: i64,
    pub position: u64,
    /// Test documents are counted apart.
    pub is_test: bool,
}

protocol::without_text!(Number);

impl Number {
    const fn in_series(self) -> DocumentNumber {
        DocumentNumber { series: self.series, position: self.position }
    }

    pub fn printed(self, prefix: &str) -> String {
        format!("{}{prefix}-{}", if self.is_test { "TEST-" } else { "" }, self.in_series())
    }

    pub const fn key(self, hotel: HotelId) -> DocumentKey {
        (hotel, self.is_test, self.series, self.position)
    }
}

/// A hotel's last real and test numbers, each with the series of the state that issued it.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LastNumber {
    number: Number,
    series: u32,
    test: (Number, u32),
}

impl LastNumber {
    /// The last real number, or else the last test number.
    pub fn shown(self) -> Option<Number> {
        [self.number, self.test.0].into_iter().find(|number| number.position > 0)
    }
}

pub(crate) type DocumentKey = (HotelId, bool, i64, u64);
/// The number of a document → its payment.
pub(crate) type Documents = Index<DocumentKey, PaymentId>;

/// Issues a hotel's next number. The caller stores it in the payment. `gap_series` counts the series that gaps have begun there.
pub(crate) fn issue<S: Service>(
    turn: &mut Turn<'_, S>,
    last_numbers: &Tree<HotelId, LastNumber>,
    hotel: HotelId,
    is_test: bool,
    gap_series: u32,
) -> Number {
    let mut last = turn.get(last_numbers, &hotel).unwrap_or_default();
    let (number, series) =
        if is_test { (&mut last.test.0, &mut last.test.1) } else { (&mut last.number, &mut last.series) };
    let present = turn.series() + gap_series;
    let next = number.in_series().next(*series != present, turn.now());
    let next = Number { series: next.series, position: next.position, is_test };
    (*number, *series) = (next, present);
    turn.put(last_numbers, &hotel, &last);
    next
}

/// Checks that no series has a gap, and returns the violations.
pub(crate) fn have_no_gap(
    view: &View<'_>,
    documents: &Documents,
    last_numbers: &Tree<HotelId, LastNumber>,
    name: &str,
) -> Vec<String> {
    let mut violations = Vec::new();
    let mut last: BTreeMap<(HotelId, bool), DocumentNumber> = BTreeMap::new();
    for ((hotel, is_test, series, position), _) in view.all(documents) {
        let number = DocumentNumber { series, position };
        let before = last.insert((hotel, is_test), number).unwrap_or_default();
        if !number.follows(before) {
            violations.push(format!("{hotel}: {name} {number} follows {name} {before}"));
        }
    }
    for (hotel, LastNumber { number, test, .. }) in view.all(last_numbers) {
        for (is_test, number) in [(false, number.in_series()), (true, test.0.in_series())] {
            if last.get(&(hotel, is_test)).copied().unwrap_or_default() != number {
                violations.push(format!("{hotel}: the last {name} should be {number}"));
            }
        }
    }
    violations
}
