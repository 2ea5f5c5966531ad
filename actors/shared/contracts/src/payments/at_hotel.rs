//! Payments that a hotel takes itself, in cash, with its card terminal or by bank transfer.

use serde::{Deserialize, Serialize};

/// How a guest paid at the hotel. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum HotelMethod {
    Cash,
    CardTerminal,
    BankTransfer,
}

impl HotelMethod {
    pub const ALL: [Self; 3] = [Self::Cash, Self::CardTerminal, Self::BankTransfer];

    /// The payment method in REST requests and stored payments. The bank's payment methods begin with `pm_`.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Cash => "cash",
            Self::CardTerminal => "card_terminal",
            Self::BankTransfer => "bank_transfer",
        }
    }

    /// The method with this [`Self::as_str`].
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|method| method.as_str() == name)
    }

    /// The name on receipts.
    pub const fn label(self) -> &'static str {
        match self {
            Self::Cash => "Cash",
            Self::CardTerminal => "Card, at the hotel",
            Self::BankTransfer => "Bank transfer",
        }
    }
}
