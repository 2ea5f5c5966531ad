//! Bounds checks for imported books. Anyone can compute a hash, so hashes prove only that the books are
//! consistent.

use contracts::reservations::{
    BooksHeader, Breakdown, Figures, JournalRow, LedgerAccount, Measure, Origin, Subject,
};
use domain::{Percent, TaxKey};
use protocol::{Slot, codec};

use crate::books::invariants::is_balanced;
use crate::hotel::limits::AMOUNT_MAX;
use crate::transfer::check::{is_date, is_line, is_percent};

/// The maximum number of closed days. The sum of this many days, each within its [bounds](is_bounded), cannot
/// overflow.
const DAYS_MAX: i32 = 9_000;
const ROOM_TYPES_MAX: usize = 1_000;
const ROOMS_MAX: u32 = 1_000_000;
/// The maximum encoded size of the figures of a row, a day or an origin.
const FIGURES_BYTES_MAX: usize = 1 << 20;
/// The maximum encoded size of a month's balances. They list every reservation with a deposit or a debt.
const BALANCES_BYTES_MAX: usize = 8 << 20;

pub(super) fn is_header(header: &BooksHeader) -> bool {
    is_date(header.first_day)
        && is_date(header.open_day)
        && (0..=DAYS_MAX).contains(&(header.open_day.0 - header.first_day.0))
        && header.rooms_before.len() <= ROOM_TYPES_MAX
        && header.rooms_before.iter().all(|(_, rooms)| *rooms <= ROOMS_MAX)
}

/// `slot` is the hotel's.
pub(super) fn is_row(row: &JournalRow, slot: Slot) -> bool {
    // Origins of different kinds must not share a key.
    let is_own = match row.origin {
        Origin::Reservation(id) => id.0 > 1 && id.slot() == slot,
        Origin::CompanyPayment(id, number) => {
            id.0 > 1 && id.slot() == slot && (1..u32::MAX).contains(&number)
        }
        Origin::Invoice(id) => id.0 > 1 && id.slot() == slot,
        Origin::CashBook(_) => true,
        Origin::Sale(number) => number > 0,
    };
    let is_of_row = |measure: &Measure| !measure.is_of_night() && !matches!(measure, Measure::Account { .. });
    // Both parts are offset against the origin's figures, so each must balance by itself.
    let is_part = |figures: &Figures| {
        figures.0.keys().all(is_of_row)
            && is_valid(figures, slot)
            && is_balanced(&JournalRow { figures: figures.clone(), ..JournalRow::new(row.origin) })
    };
    is_own
        && !(row.figures.is_empty() && row.opening.is_empty())
        && is_part(&row.figures)
        && is_part(&row.opening)
        && crate::books::issued::has_its_lines(row)
}

/// Validates a day's figures.
pub(super) fn is_day(figures: &Figures, slot: Slot) -> bool {
    is_valid(figures, slot) && !figures.0.keys().any(|measure| matches!(measure, Measure::Posting { .. }))
}

pub(super) fn is_bounded(figures: &Figures) -> bool {
    let size: i128 = figures.0.values().map(|amount| i128::from(*amount).abs()).sum();
    size <= 1_000 * i128::from(AMOUNT_MAX) && codec::encode(figures).len() <= FIGURES_BYTES_MAX
}

pub(super) fn are_balances(balances: &Figures) -> bool {
    codec::encode(balances).len() <= BALANCES_BYTES_MAX
}

fn is_valid(figures: &Figures, slot: Slot) -> bool {
    is_bounded(figures) && figures.0.iter().all(|(measure, amount)| *amount != 0 && is_measure(measure, slot))
}

fn is_measure(measure: &Measure, slot: Slot) -> bool {
    match measure {
        Measure::Posting { subject, account, rate } => {
            is_subject(*subject, slot) && is_account(account, *rate, slot)
        }
        Measure::Account { account, rate } => is_account(account, *rate, slot),
        Measure::Ledger { .. } => false,
        Measure::RoomRevenue { group }
        | Measure::RoomsSold { group }
        | Measure::RoomsWithoutPrice { group }
        | Measure::Guests { group }
        | Measure::Arrivals { group } => is_group(group),
        Measure::Correction { night, group, .. } => is_date(*night) && is_group(group),
        Measure::Commission { source } => is_line(source),
        Measure::TaxBase { tax, rate } => is_tax(tax) && rate.is_none_or(is_percent),
        Measure::TaxableNights { tax } | Measure::WaivedNights { tax } => is_tax(tax),
        Measure::PickUp { day: date } => is_date(*date),
        Measure::RoomsAvailable { .. }
        | Measure::RoomsClosed { .. }
        | Measure::PersonNights
        | Measure::Received { .. }
        | Measure::Refunded { .. } => true,
    }
}

fn is_group(group: &Breakdown) -> bool {
    match group {
        Breakdown::RoomType { .. } => true,
        Breakdown::Source { source } => is_line(source),
        Breakdown::Country { country } => {
            country.as_deref().is_none_or(|code| code.len() == 2 && is_line(code))
        }
    }
}

fn is_subject(subject: Subject, slot: Slot) -> bool {
    match subject {
        Subject::Payment { payment: id }
        | Subject::Refund { payment: id }
        | Subject::Dispute { payment: id } => id.slot() == slot,
        _ => true,
    }
}

fn is_account(account: &LedgerAccount, rate: Option<Percent>, slot: Slot) -> bool {
    rate.is_none_or(is_percent)
        && match account {
            LedgerAccount::Tax { tax } => is_tax(tax),
            LedgerAccount::Company { company: id } => id.slot() == slot,
            LedgerAccount::Clearing { method } => is_line(method),
            _ => true,
        }
}

/// A tax id becomes part of an account name.
fn is_tax(tax: &TaxKey) -> bool {
    tax.id.is_empty() || (is_line(&tax.id) && domain::slug(&tax.id) == tax.id)
}
