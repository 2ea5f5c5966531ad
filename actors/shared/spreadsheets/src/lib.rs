//! Spreadsheets that hotels bring and take: the import and export of reservations, rooming lists, bank statements, reports and the journal. The REST API,
//! the front desk and the command line share them.
//!
//! Invariants: a file with an error imports nothing. A value with two meanings is asked for, and each guess and unread column is reported.
//!
//! Deliberately absent: business rules. `reservations` checks each row again, and counts the reports.

pub mod bank_statement;
pub mod bookings;
mod columns;
mod dialect;
pub mod export;
pub mod file;
mod formula;
pub mod import;
pub mod journal;
pub mod register;
pub mod report;
pub mod rooming_list;
mod sheet;
mod upload;
mod values;
mod vocabulary;
mod words;
mod worksheets;

pub use columns::{COLUMNS, Column};
pub use language::Locale;
pub use sheet::{LineError, Question, Row, Sheet};
pub use upload::Upload;
pub use values::{DateOrder, DecimalMark};

/// Whether ISO 4217 has this code.
pub fn is_currency(currency: domain::Currency) -> bool {
    render::minor_digits(currency.code()).is_some()
}

/// The number of decimals of a currency.
pub fn minor_digits(currency: domain::Currency) -> u32 {
    render::minor_digits(currency.code()).unwrap_or(2)
}

/// A part of a file's name in the reader's language, by its English form.
pub fn file_word(locale: Locale, english: &str) -> String {
    report::word(locale, &format!("file-{english}"))
}
