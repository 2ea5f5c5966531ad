//! The payment terms of offers and reservations.

use poem_openapi::Enum;

/// The payment that is due when booking: the total, a deposit, a saved card as guarantee, or nothing.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Enum)]
#[oai(rename_all = "snake_case", remote = "domain::PaymentDue")]
pub enum PaymentDue {
    #[default]
    Now,
    Deposit,
    Guarantee,
    AtHotel,
}
