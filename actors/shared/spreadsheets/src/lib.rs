//! Spreadsheets that hotels bring and take: the import and export of reservations, rooming lists, reports and the journal. The REST API, the front desk and the command
//! line share them.
//!
//! Invariant: a file with an error imports nothing.
//!
//! Deliberately absent: business rules. `reservations` checks each row again, and counts the reports.

pub mod bookings;
pub mod export;
mod formula;
pub mod import;
pub mod journal;
pub mod register;
pub mod report;
pub mod rooming_list;
mod row;
mod sheet;

pub use row::{COLUMNS, Column};
pub use sheet::{LineError, Mapping, Sheet};

/// The number of decimals of a currency.
pub fn minor_digits(currency: domain::Currency) -> u32 {
    render::minor_digits(currency.code()).unwrap_or(2)
}
