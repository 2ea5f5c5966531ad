//! The kinds of taxes, and their identity. Names are only labels.

use input::Input;
use serde::{Deserialize, Serialize};

use crate::text::lower_case;

/// The kind of a tax.
///
/// Stored: variants are only appended.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, Input)]
pub enum TaxKind {
    /// A value-added tax, or a tax on goods and services. A charge has at most one.
    #[default]
    Vat,
    /// A sales or occupancy tax.
    Sales,
    /// It is the hotel's revenue.
    ServiceCharge,
    /// It is owed only for nights stayed, and so is never part of a fee.
    Tourist,
}

/// The identity of a tax, without its rate.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct TaxKey {
    pub kind: TaxKind,
    /// Empty for VAT: a country has only one.
    pub id: String,
}

impl TaxKey {
    /// Without an `id`, it follows from the name.
    pub fn new(kind: TaxKind, id: &str, name: &str) -> Self {
        let id = match (kind, id) {
            (TaxKind::Vat, _) => String::new(),
            (_, "") => slug(name),
            (_, id) => id.to_owned(),
        };
        Self { kind, id }
    }
}

/// The words of a name in lower case, with hyphens between them: `city-tax`. Turns use it, so it depends on no version of Unicode.
pub fn slug(name: &str) -> String {
    let is_separator = |letter: char| {
        crate::text::is_space(letter) || (letter.is_ascii() && !letter.is_ascii_alphanumeric())
    };
    let name = lower_case(name);
    let words: Vec<_> = name.split(is_separator).filter(|word| !word.is_empty()).collect();
    if words.is_empty() { "other".to_owned() } else { words.join("-") }
}
