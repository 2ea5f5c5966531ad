//! The method of a payment.

use contracts::payments::HotelMethod;
use poem_openapi::Enum;

/// How a payment is made: by `card` through the bank, or to the hotel directly.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "snake_case")]
pub enum PaymentMethodCode {
    Card,
    Cash,
    CardTerminal,
    BankTransfer,
}

impl From<Option<HotelMethod>> for PaymentMethodCode {
    fn from(method: Option<HotelMethod>) -> Self {
        match method {
            None => Self::Card,
            Some(HotelMethod::Cash) => Self::Cash,
            Some(HotelMethod::CardTerminal) => Self::CardTerminal,
            Some(HotelMethod::BankTransfer) => Self::BankTransfer,
        }
    }
}
