//! Bounds checks for imported books. Anyone can compute a hash, so hashes prove only that the books are
//! consistent.

use contracts::reservations::{
    BooksHeader, Breakdown, Figures, JournalRow, LedgerAccount, Measure, Origin, RevenueKind, Subject,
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
        && header.rooms_before.iter().all(|(name, rooms)| is_line(name) && *rooms <= ROOMS_MAX)
}

/// `slot` is the hotel's.
pub(super) fn is_row(row: &JournalRow, slot: Slot) -> bool {
    // Origins of different kinds must not share a key.
    let is_own = match row.origin {
        Origin::Reservation(id) => id.0 != 0 && id.slot() == slot,
        Origin::CompanyPayment(id, number) => {
            id.0 != 0 && id.slot() == slot && (1..u32::MAX).contains(&number)
        }
        Origin::Invoice(id) => id.0 != 0 && id.slot() == slot,
        Origin::CashBook(_) => true,
    };
    let is_of_row = |measure: &Measure| !measure.is_of_night() && !matches!(measure, Measure::Account(..));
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
    is_valid(figures, slot) && !figures.0.keys().any(|measure| matches!(measure, Measure::Posting(..)))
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
        Measure::Posting(subject, account, rate) => {
            is_subject(*subject, slot) && is_account(account, *rate, slot)
        }
        Measure::Account(account, rate) => is_account(account, *rate, slot),
        Measure::Ledger(..) => false,
        Measure::RoomRevenue(group)
        | Measure::RoomsSold(group)
        | Measure::RoomsWithoutPrice(group)
        | Measure::Guests(group)
        | Measure::Arrivals(group) => match group {
            Breakdown::RoomType(name) | Breakdown::Source(name) => is_line(name),
            Breakdown::Country(code) => code.as_deref().is_none_or(|code| code.len() == 2 && is_line(code)),
        },
        Measure::Commission(name) | Measure::RoomsAvailable(name) | Measure::RoomsClosed(name) => {
            is_line(name)
        }
        Measure::TaxBase(tax, rate, name) => is_tax(tax) && rate.is_none_or(is_percent) && is_line(name),
        Measure::TaxableNights(tax) => is_tax(tax),
        Measure::WaivedNights(tax, name) => is_tax(tax) && is_line(name),
        Measure::PickUp(date) => is_date(*date),
        Measure::PersonNights | Measure::Received(_) | Measure::Refunded(_) => true,
    }
}

fn is_subject(subject: Subject, slot: Slot) -> bool {
    match subject {
        Subject::Payment(id) | Subject::Refund(id) | Subject::Dispute(id) => id.slot() == slot,
        _ => true,
    }
}

fn is_account(account: &LedgerAccount, rate: Option<Percent>, slot: Slot) -> bool {
    rate.is_none_or(is_percent)
        && match account {
            LedgerAccount::Revenue(RevenueKind::Extra(name)) | LedgerAccount::Portal(name) => is_line(name),
            LedgerAccount::Tax(tax) => is_tax(tax),
            LedgerAccount::Company(id) | LedgerAccount::Agent(id) => id.slot() == slot,
            _ => true,
        }
}

/// A tax id becomes part of an account name.
fn is_tax(tax: &TaxKey) -> bool {
    tax.id.is_empty() || (is_line(&tax.id) && domain::slug(&tax.id) == tax.id)
}
