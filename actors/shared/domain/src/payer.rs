//! Who pays a line of a folio.

use std::fmt::{self, Display, Formatter};

use input::{Code, Shape, text_form};
use serde::{Deserialize, Serialize};

use crate::CompanyId;

/// The payer of a line. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Payer {
    /// The person who has booked.
    #[default]
    Booker,
    /// The guest of the stay with this number.
    Guest(u16),
    /// Its lines go to the company's account. They are no part of the reservation's balance.
    Company(CompanyId),
}

impl Payer {
    pub const fn company(self) -> Option<CompanyId> {
        if let Self::Company(company) = self { Some(company) } else { None }
    }

    /// The number of a guest's stay.
    pub const fn stay(self) -> Option<u16> {
        if let Self::Guest(stay) = self { Some(stay) } else { None }
    }
}

// The texts are the values of forms and of the addresses of pages.
impl Display for Payer {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Self::Booker => f.write_str("booker"),
            Self::Guest(stay) => write!(f, "guest-{stay}"),
            Self::Company(company) => write!(f, "{company}"),
        }
    }
}

text_form!(Payer, Self, Shape::line(1, 64), Code::new("not-listed"), Self::Booker, |text| {
    match text.strip_prefix("guest-") {
        Some(stay) => stay.parse().ok().map(Self::Guest),
        None if text == "booker" => Some(Self::Booker),
        None => text.parse().ok().map(Self::Company),
    }
});
