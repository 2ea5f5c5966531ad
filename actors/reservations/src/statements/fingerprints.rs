//! The fingerprints of the lines that were recorded.

use contracts::reservations::{BankLine, LineFingerprint, LineNote, TransferRecord};
use domain::{Date, HotelId};
use group::Tree;
use serde::{Deserialize, Serialize};

use super::clues::{Clues, name_words};
use crate::records::short_hash;

group::trees!(
    /// The recorded lines by their amount and date, numbered from 0. An export leaves them out: on the other server, their payments
    /// count as entered by hand. Not an index, because one line can have payments of several records, or none.
    pub(crate) const RECORDED_LINES: Tree<(HotelId, i64, Date, u32), RecordedLine> =
        Tree::new(252, "recorded lines of statements").by_slot(|(hotel, ..)| hotel.slot()).finished();
);

/// See [`RECORDED_LINES`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct RecordedLine {
    /// The last part of its key.
    pub number: u32,
    pub note: LineNote,
    /// Empty if the bank had returned the transfer before it was recorded.
    pub records: Vec<TransferRecord>,
}

pub(super) fn of_line(line: &BankLine) -> LineFingerprint {
    let hash = |text: &str| short_hash(text) as u16;
    let text = Clues::compact(&line.text);
    LineFingerprint {
        amount: line.amount,
        date: line.date,
        payer: name_words(&line.name).iter().map(|word| hash(word)).collect(),
        text: (!text.is_empty()).then(|| hash(&text)),
    }
}

/// Whether two lines have one payer or one reference. Formats shorten names, and some have none.
pub(super) fn are_alike(one: &LineFingerprint, other: &LineFingerprint) -> bool {
    if one.payer.is_empty() || other.payer.is_empty() {
        return one.text.is_some() && one.text == other.text;
    }
    one.payer.is_subset(&other.payer) || other.payer.is_subset(&one.payer)
}
