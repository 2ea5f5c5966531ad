//! The bytes of a closed day, which the night audit writes once, and their verification.
//!
//! ```text
//! hash = SHA-256(link)
//! link = {"date": …, "entries": 2, "entries_hash": h2, "figures": […], "previous_hash": …}
//! h0 = 32 zero bytes, h1 = SHA-256(h0 + first line), h2 = SHA-256(h1 + second line)
//! ```
//!
//! Each entry is a line of JSON, with its line break. The lines are hashed one by one, because a large day is sealed over several turns.
//!
//! The accountant's archive has these bytes, and `openapi/guides/books.md` has a script that verifies them. Stored links and lines
//! are read for ever: a member that is added must be optional.

use contracts::reservations::{
    ClosedDay, DaySeal, Figures, JournalEntry, JournalPosting, JournalRow, LedgerAccount, Measure, Origin,
};
use domain::{Date, HotelId};
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use super::state::Sealing;
use crate::books::hashes::{hexadecimal, json_line, sha256};

/// `M` is the name of a figure. Names are written for people and never read, so a release may change them.
#[derive(Serialize, Deserialize)]
struct Link<M> {
    date: String,
    entries: u32,
    entries_hash: String,
    figures: Vec<(M, i64)>,
    previous_hash: String,
}

#[derive(Serialize, Deserialize)]
struct Line {
    date: String,
    /// As in the API and the other files.
    id: String,
    kind: String,
    /// The id of the reservation, company or invoice, or `sale NUMBER`; `None` for the cash book.
    origin: Option<String>,
    postings: Vec<Posting>,
}

#[derive(Serialize, Deserialize)]
struct Posting {
    account: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    percent: Option<String>,
    /// The id of the company or portal.
    #[serde(skip_serializing_if = "Option::is_none")]
    party: Option<String>,
    amount: i64,
}

/// The [`JournalRow::lines`] of a row that is being sealed.
pub(super) fn lines(hotel: HotelId, date: Date, row: &JournalRow) -> String {
    let posting = |posting: &JournalPosting| Posting {
        account: posting.account_name(),
        percent: posting.rate.map(|rate| rate.to_f64().to_string()),
        party: match &posting.account {
            LedgerAccount::Company { company: id } => Some(id.to_string()),
            _ => None,
        },
        amount: posting.amount,
    };
    let line = |entry: &JournalEntry| Line {
        date: date.to_string(),
        id: entry.id(hotel),
        kind: entry.kind().to_owned(),
        origin: origin(row),
        postings: entry.postings.iter().map(posting).collect(),
    };
    row.entries(date).iter().map(|entry| json_line(&line(entry)) + "\n").collect()
}

/// Whether the stored lines of a row have its origin and the amounts of its postings.
pub(crate) fn has_its_lines(row: &JournalRow) -> bool {
    let Ok(lines) = row.lines.lines().map(serde_json::from_str).collect::<Result<Vec<Line>, _>>() else {
        return false;
    };
    let sealed = lines.iter().flat_map(|line| &line.postings).map(|posting| posting.amount);
    let posted = row.posted().0.into_iter().filter(|(measure, _)| matches!(measure, Measure::Posting { .. }));
    let origin = origin(row);
    lines.iter().all(|line| line.origin == origin)
        && sorted(sealed) == sorted(posted.map(|(_, amount)| amount))
}

impl Sealing {
    /// Adds the stored lines of the day's next row.
    pub fn add(&mut self, row: &JournalRow) {
        self.last = Some(row.origin.key());
        for line in row.lines.split_inclusive('\n') {
            self.entries = self.entries.saturating_add(1);
            self.entries_hash =
                Sha256::new().chain_update(self.entries_hash).chain_update(line).finalize().into();
        }
    }

    /// Writes the link of its day, after the last row.
    pub(super) fn closed_day(&self, figures: Figures) -> ClosedDay {
        let link = json_line(&Link {
            date: self.date.to_string(),
            entries: self.entries,
            entries_hash: hexadecimal(self.entries_hash),
            figures: figures.0.iter().map(|(measure, amount)| (measure, *amount)).collect(),
            previous_hash: hexadecimal(self.previous_hash),
        });
        ClosedDay {
            seal: DaySeal { date: self.date, entries: self.entries, hash: sha256(&link) },
            figures,
            link,
        }
    }

    /// Whether a stored link matches its hash, follows the previous day, and covers these rows and the day's figures.
    pub fn ends_with(&self, day: &ClosedDay) -> bool {
        let Ok(link) = serde_json::from_str::<Link<IgnoredAny>>(&day.link) else { return false };
        day.seal == DaySeal { date: self.date, entries: self.entries, hash: sha256(&day.link) }
            && (link.date, link.entries) == (self.date.to_string(), self.entries)
            && link.entries_hash == hexadecimal(self.entries_hash)
            && link.previous_hash == hexadecimal(self.previous_hash)
            && sorted(link.figures.iter().map(|(_, amount)| *amount))
                == sorted(day.figures.0.values().copied())
    }
}

fn origin(row: &JournalRow) -> Option<String> {
    match row.origin {
        Origin::Reservation(id) => Some(id.to_string()),
        Origin::CompanyPayment(id, _) => Some(id.to_string()),
        Origin::Invoice(id) => Some(id.to_string()),
        Origin::Sale(number) => Some(format!("sale {number}")),
        Origin::CashBook(_) => None,
    }
}

fn sorted(amounts: impl Iterator<Item = i64>) -> Vec<i64> {
    let mut amounts: Vec<_> = amounts.collect();
    amounts.sort_unstable();
    amounts
}
