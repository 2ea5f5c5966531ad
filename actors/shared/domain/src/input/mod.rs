//! The types that check what people enter. REST's schemas and the fields of forms have their limits from them.
//!
//! Turns call nothing here, so that it can use the tables of Unicode and the gazetteer.

mod values;

pub use values::{Amount, Country, Email, Hours, Language, Phone, TimeZone};
