//! The types that check what people enter. REST's schemas and the fields of forms have their limits from them.
//!
//! Turns call nothing here, so that it can use the tables of Unicode and the gazetteer.

pub(crate) mod checks;
mod hotel;
mod import;
mod prices;
mod rate_plan;
mod taxes;
mod terms;
mod values;

pub use hotel::{HotelInput, RoomTypeInput};
pub use import::ImportLine;
pub use prices::{AdultAmounts, DerivationRule, PromotionRule, StayDiscount, Weekday, Weekdays};
pub use rate_plan::RatePlanInput;
pub use taxes::ExtraTaxRule;
pub use terms::{CancellationRule, PaymentRule};
pub use values::*;
