//! The payment terms of offers and reservations.

use poem_openapi::Enum;
use serde::{Deserialize, Serialize};

/// The payment that is due when booking: the total, a deposit, a saved card as guarantee, or nothing.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Enum, Serialize, Deserialize)]
#[oai(rename_all = "snake_case", remote = "domain::PaymentDue")]
#[serde(rename_all = "snake_case")]
pub enum PaymentDue {
    #[default]
    Now,
    Deposit,
    Guarantee,
    AtHotel,
}
