//! The terms of a rate plan: what a cancellation costs, and when the guest pays.

use input::{Input, Via};
use serde::{Deserialize, Serialize};

use crate::input::{CancellationRule, Name, PaymentRule};

/// A cancellation policy that rate plans choose by its name.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Input)]
#[input(name = "NamedCancellationRule")]
pub struct CancellationPolicy {
    /// Unique within the hotel. Guests do not see it.
    #[input(Name)]
    pub name: String,
    /// The terms.
    #[input(Via<CancellationRule>)]
    pub cancellation: Cancellation,
}

/// Payment terms that rate plans choose by their name.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Input)]
#[input(name = "NamedPaymentRule")]
pub struct NamedPaymentTerms {
    /// Unique within the hotel. Guests do not see it.
    #[input(Name)]
    pub name: String,
    /// The terms.
    #[input(Via<PaymentRule>)]
    pub payment: PaymentTerms,
}

/// A cancellation policy: free until some hours before [`HotelTimes::check_in`](crate::HotelTimes::check_in), then a fee that can
/// rise in steps.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cancellation {
    /// Hours before check-in begins on the day of arrival; none if cancellation is never free.
    pub free_until_hours: Option<u32>,
    /// The fee afterwards.
    pub penalty: Penalty,
    /// Later fees, the earliest first. The highest fee that has begun applies.
    pub steps: Vec<CancellationStep>,
}

impl Cancellation {
    /// The most steps after the first fee.
    pub const STEPS_MAX: usize = 5;

    /// With one fee, in percent.
    pub const fn new(free_until_hours: Option<u32>, fee_percent: u8) -> Self {
        Self { free_until_hours, penalty: Penalty::Percent(fee_percent), steps: Vec::new() }
    }
}

/// A fee that begins so many hours before check-in.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct CancellationStep {
    pub hours_before: u32,
    pub penalty: Penalty,
}

/// A cancellation or no-show fee. It never includes tourist taxes or extras. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Penalty {
    /// A share of the price, 0 to 100.
    Percent(u8),
    /// The price of the first nights, with their share of the taxes.
    Nights(u8),
}

impl Penalty {
    pub const fn is_zero(self) -> bool {
        matches!(self, Self::Percent(0) | Self::Nights(0))
    }
}

/// When the guests of a rate plan pay.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PaymentTerms {
    pub due: PaymentDue,
    /// The deposit, 1 to 99 percent of the total; 0 for other terms.
    pub percent: u8,
    /// The saved card is charged the rest so many days before arrival, at the time of check-in. `None`: on the day of arrival
    /// after a deposit, and never after a guarantee.
    pub charge_days_before: Option<u16>,
}

impl PaymentTerms {
    /// The number of days before arrival on which the saved card is charged, if it is.
    pub fn charge_days(self) -> Option<u16> {
        match self.due {
            PaymentDue::Deposit => self.charge_days_before.or(Some(0)),
            PaymentDue::Guarantee => self.charge_days_before,
            PaymentDue::Now | PaymentDue::AtHotel => None,
        }
    }

    /// How a guest pays on these terms. Offers are made from it, and so is all that pages and mails say about paying.
    ///
    /// `has_bank`: the server takes cards. Without one, a guarantee is dropped, and so is full prepayment unless the hotel has an
    /// IBAN. A deposit is never dropped: unlike prepayment, it is not the default, so the hotel has asked for it.
    pub const fn way_to_pay(self, invoicing: &crate::Invoicing, has_bank: bool) -> WayToPay {
        match self.due {
            PaymentDue::AtHotel => WayToPay::AtHotel,
            _ if has_bank => WayToPay::Card,
            PaymentDue::Now | PaymentDue::Deposit if invoicing.iban.is_some() => WayToPay::Transfer,
            PaymentDue::Deposit => WayToPay::ByArrangement,
            PaymentDue::Now | PaymentDue::Guarantee => WayToPay::AtHotel,
        }
    }
}

/// See [`PaymentTerms::way_to_pay`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum WayToPay {
    /// A card is charged or saved when booking.
    Card,
    /// In advance, to the hotel's account.
    Transfer,
    AtHotel,
    /// In advance, but there is neither a bank for cards nor an account. Staff must tell the guest how.
    ByArrangement,
}

/// The payment that is due when booking: the total, a deposit, a saved card as guarantee, or nothing.
///
/// Stored: variants are only appended.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, Input)]
pub enum PaymentDue {
    /// The total.
    #[default]
    Now,
    /// A part of the total. The card is saved for the rest and for fees.
    Deposit,
    /// A card that is saved for fees.
    Guarantee,
    /// Nothing: the guest pays at the hotel.
    AtHotel,
}

impl PaymentDue {
    pub const fn saves_card(self) -> bool {
        matches!(self, Self::Deposit | Self::Guarantee)
    }
}
