//! Who pays a line of a folio.

use domain::CompanyId;
use serde::{Deserialize, Serialize};

use super::{FolioItem, FolioLine};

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
}

/// The payer of new charges of one kind. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum PaidBy {
    #[default]
    Booker,
    /// The guest of each room. The booker pays the charges that belong to no room.
    Guests,
    Company(CompanyId),
}

/// The payers of new charges. Lines that are posted keep theirs.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Routing {
    /// Nights with the taxes in their price, fees and discounts.
    pub rooms: PaidBy,
    /// Extras, incidentals, and taxes that are paid at the hotel.
    pub others: PaidBy,
}

impl Routing {
    /// The payer of a new charge.
    pub fn payer_of(self, line: &FolioLine) -> Payer {
        let is_other = line.item.is_due_at_hotel() || matches!(line.item, FolioItem::Extra { .. });
        match if is_other { self.others } else { self.rooms } {
            PaidBy::Booker => Payer::Booker,
            PaidBy::Guests => line.stay.map_or(Payer::Booker, Payer::Guest),
            PaidBy::Company(company) => Payer::Company(company),
        }
    }
}
