//! Texts, dates, numbers and amounts in the reader's language. The only crate that uses Fluent and ICU4X.
//!
//! - [`Locale`] is a supported language with the conventions of a region;
//! - [`Catalogue`] holds the messages of a service, from Fluent files, one set for each language;
//! - [`month`] and [`weekdays`] name the parts of a calendar;
//! - [`date`], [`date_time`], [`time`], [`number`], [`money`] and [`country`] format values as Unicode CLDR describes.
//!
//! Invariants:
//! - text that is inserted into a message of a language written from right to left is isolated from it (Unicode TR 9), so that
//!   names and amounts keep their order;
//! - a message that a language lacks is shown in English; [`Catalogue::differences`] lists such messages for tests.
//!
//! Deliberately absent: the messages themselves, which belong to the services; escaping, which belongs to the templates.

mod catalogue;
mod completeness;
mod dates;
mod fold;
mod italian;
mod locale;
mod months;
mod numbers;
mod pseudo;

pub use catalogue::{Catalogue, Value};
pub use dates::{DateStyle, date, date_time, time};
pub use fold::folded;
pub use locale::{Language, Locale};
pub use months::{first_weekday, month, weekday, weekdays};
pub use numbers::{country, decimal_separator, money, number, percentage};
pub use pseudo::use_pseudo_language;
