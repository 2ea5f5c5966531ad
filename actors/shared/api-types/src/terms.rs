//! The cancellation and payment terms of a rate plan, in requests and responses.

use domain::Penalty;
use poem_openapi::{Enum, Object};
use serde::{Deserialize, Serialize};

/// The cancellation terms of a rate plan. A fee is in percent or in nights, and excludes tourist taxes and extras.
#[derive(Debug, Clone, Default, PartialEq, Eq, Object)]
pub struct CancellationRule {
    /// Cancellation is free until this many hours before check-in begins on the day of arrival; absent: never free.
    #[oai(skip_serializing_if_is_none, validator(maximum(value = "8760")))]
    pub free_until_hours: Option<u32>,
    /// The fee after that, in percent of the price. Required without `penalty_nights`, and 0 or absent with it.
    #[oai(skip_serializing_if_is_none, validator(maximum(value = "100")))]
    pub penalty_percent: Option<u8>,
    /// The fee after that, as the price of so many first nights.
    #[oai(skip_serializing_if_is_none, validator(maximum(value = "60")))]
    pub penalty_nights: Option<u8>,
    /// Higher fees that begin later, the earliest first. The highest fee that has begun applies.
    #[oai(skip_serializing_if_is_none, validator(max_items = 5))]
    pub steps: Option<Vec<CancellationRuleStep>>,
}

/// A later cancellation fee of a rate plan.
#[derive(Debug, Clone, PartialEq, Eq, Object)]
pub struct CancellationRuleStep {
    /// The fee begins this many hours before check-in.
    #[oai(validator(maximum(value = "8760")))]
    pub hours_before: u32,
    /// The fee in percent of the price. Required without `penalty_nights`.
    #[oai(skip_serializing_if_is_none, validator(maximum(value = "100")))]
    pub penalty_percent: Option<u8>,
    /// The fee as the price of so many first nights.
    #[oai(skip_serializing_if_is_none, validator(maximum(value = "60")))]
    pub penalty_nights: Option<u8>,
}

/// The payment that is due when booking: the total, a deposit, a saved card as guarantee, or nothing.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Enum, Serialize, Deserialize)]
#[oai(rename_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum PaymentDue {
    #[default]
    Now,
    Deposit,
    Guarantee,
    AtHotel,
}

/// The payment terms of a rate plan.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Object)]
pub struct PaymentRule {
    /// The payment that is due when booking.
    pub due: PaymentDue,
    /// The deposit, in percent of the total. Only for `deposit`, which requires it. 100 means `now`.
    #[oai(skip_serializing_if_is_none, validator(minimum(value = "1"), maximum(value = "100")))]
    pub percent: Option<u8>,
    /// The saved card is charged the rest so many days before arrival. Only for `deposit` and `guarantee`. If absent, the rest
    /// of a deposit is charged on the day of arrival, and a guaranteed stay is paid at the hotel.
    #[oai(skip_serializing_if_is_none, validator(maximum(value = "365")))]
    pub charge_days_before: Option<u16>,
}

impl From<&domain::Cancellation> for CancellationRule {
    fn from(terms: &domain::Cancellation) -> Self {
        let step = |step: &domain::CancellationStep| {
            let (penalty_percent, penalty_nights) = members(step.penalty);
            CancellationRuleStep { hours_before: step.hours_before, penalty_percent, penalty_nights }
        };
        let (penalty_percent, penalty_nights) = members(terms.penalty);
        let steps = (!terms.steps.is_empty()).then(|| terms.steps.iter().map(step).collect());
        Self { free_until_hours: terms.free_until_hours, penalty_percent, penalty_nights, steps }
    }
}

impl From<&domain::PaymentTerms> for PaymentRule {
    fn from(terms: &domain::PaymentTerms) -> Self {
        Self {
            due: terms.due.into(),
            percent: Some(terms.percent).filter(|percent| *percent > 0),
            charge_days_before: terms.charge_days_before,
        }
    }
}

impl From<domain::PaymentDue> for PaymentDue {
    fn from(due: domain::PaymentDue) -> Self {
        match due {
            domain::PaymentDue::Now => Self::Now,
            domain::PaymentDue::Deposit => Self::Deposit,
            domain::PaymentDue::Guarantee => Self::Guarantee,
            domain::PaymentDue::AtHotel => Self::AtHotel,
        }
    }
}

impl From<PaymentDue> for domain::PaymentDue {
    fn from(due: PaymentDue) -> Self {
        match due {
            PaymentDue::Now => Self::Now,
            PaymentDue::Deposit => Self::Deposit,
            PaymentDue::Guarantee => Self::Guarantee,
            PaymentDue::AtHotel => Self::AtHotel,
        }
    }
}

/// `penalty_percent` and `penalty_nights`.
const fn members(penalty: Penalty) -> (Option<u8>, Option<u8>) {
    match penalty {
        Penalty::Percent(percent) => (Some(percent), None),
        Penalty::Nights(nights) => (None, Some(nights)),
    }
}
