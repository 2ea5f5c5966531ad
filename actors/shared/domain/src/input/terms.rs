//! Cancellation and payment terms, as staff enter and read them.

use input::{Code, Faults, Input, Int, List};

use super::Hours;
use crate::{Cancellation, CancellationStep, PaymentDue, PaymentTerms, Penalty};

/// The cancellation terms of a rate plan. A fee is in percent or in nights, and excludes tourist taxes and extras.
#[derive(Debug, Clone, PartialEq, Eq, Input)]
#[input(check = Self::check_steps)]
pub struct CancellationRule {
    /// Cancellation is free until this many hours before check-in begins on the day of arrival; absent: never free.
    #[input(Option<Hours>)]
    free_until_hours: Option<u32>,
    #[input(flatten)]
    fee: Fee,
    /// Higher fees that begin later, the earliest first. The highest fee that has begun applies.
    #[input(List<Step, 0, { Cancellation::STEPS_MAX }>, sparse)]
    steps: Vec<Step>,
}

/// A later cancellation fee of a rate plan.
#[derive(Debug, Clone, PartialEq, Eq, Input)]
#[input(name = "CancellationRuleStep")]
struct Step {
    /// The fee begins this many hours before check-in.
    #[input(Hours)]
    hours_before: u32,
    #[input(flatten)]
    fee: Fee,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Input)]
#[input(check = Self::check_one)]
struct Fee {
    /// The fee in percent of the price. Required without `fee_nights`, and 0 or absent with it.
    #[input(Option<Int<0, 100>>)]
    fee_percent: Option<u8>,
    /// The fee as the price of so many first nights.
    #[input(Option<Int<0, 60>>)]
    fee_nights: Option<u8>,
}

/// The payment terms of a rate plan.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Input)]
#[input(check = Self::check_due)]
pub struct PaymentRule {
    /// The payment that is due when booking.
    due: PaymentDue,
    /// The deposit, in whole percent of the total. Only for `deposit`, which requires it. 100 means `now`.
    #[input(Option<WholePercent>)]
    percent: Option<u8>,
    /// The saved card is charged the rest so many days before arrival. Only for `deposit` and `guarantee`. If absent, the rest
    /// of a deposit is charged on the day of arrival, and a guaranteed stay is paid at the hotel.
    #[input(Option<Int<0, 365>>)]
    charge_days_before: Option<u16>,
}

/// From 1 to 100. Like every `percent` it is a number, but it has no decimals.
struct WholePercent;

impl Input<u8> for WholePercent {
    fn shape() -> input::Shape {
        input::Decimal::<1, 100>::shape()
    }
    fn read(value: &input::Value, faults: &mut Faults) -> u8 {
        let percent = input::Decimal::<1, 100>::read(value, faults);
        faults.require("", percent.fract() == 0.0, Code::new("not-a-whole-number"));
        percent as u8
    }
    fn write(percent: &u8) -> input::Value {
        (*percent).into()
    }
    fn blank() -> u8 {
        0
    }
}

impl Fee {
    fn check_one(&self, faults: &mut Faults) {
        let Self { fee_percent: percent, fee_nights: nights } = *self;
        faults.require("fee_percent", percent.or(nights).is_some(), Code::new("fee-missing"));
        faults.require("fee_nights", percent.min(nights) <= Some(0), Code::new("fee-twice"));
    }

    fn new(penalty: Penalty) -> Self {
        match penalty {
            Penalty::Percent(percent) => Self { fee_percent: Some(percent), fee_nights: None },
            Penalty::Nights(nights) => Self { fee_percent: None, fee_nights: Some(nights) },
        }
    }

    fn penalty(self) -> Penalty {
        let percent = Penalty::Percent(self.fee_percent.unwrap_or_default());
        self.fee_nights.filter(|nights| *nights > 0).map_or(percent, Penalty::Nights)
    }

    /// Whether it is higher than another for some stay. Percent and nights compare differently for each length of stay.
    fn can_exceed(self, earlier: Self) -> bool {
        match (self.penalty(), earlier.penalty()) {
            (Penalty::Percent(fee), Penalty::Percent(earlier))
            | (Penalty::Nights(fee), Penalty::Nights(earlier)) => fee > earlier,
            (Penalty::Nights(_), Penalty::Percent(earlier)) => earlier < 100,
            (Penalty::Percent(fee), Penalty::Nights(_)) => fee > 0,
        }
    }
}

impl CancellationRule {
    fn check_steps(&self, faults: &mut Faults) {
        for (index, step) in self.steps.iter().enumerate() {
            let earlier = &self.steps[..index];
            let previous = earlier.last().map(|step| step.hours_before).or(self.free_until_hours);
            let is_later = previous.is_none_or(|previous| step.hours_before < previous);
            faults.require(&format!("steps/{index}/hours_before"), is_later, Code::new("step-not-later"));
            let member = if step.fee.fee_nights > Some(0) { "fee_nights" } else { "fee_percent" };
            let rises =
                earlier.iter().map(|step| step.fee).chain([self.fee]).all(|fee| step.fee.can_exceed(fee));
            faults.require(&format!("steps/{index}/{member}"), rises, Code::new("step-not-higher"));
        }
    }
}

impl From<CancellationRule> for Cancellation {
    fn from(CancellationRule { free_until_hours, fee, steps }: CancellationRule) -> Self {
        let step = |Step { hours_before, fee }| CancellationStep { hours_before, penalty: fee.penalty() };
        Self { free_until_hours, penalty: fee.penalty(), steps: steps.into_iter().map(step).collect() }
    }
}

impl From<Cancellation> for CancellationRule {
    fn from(Cancellation { free_until_hours, penalty, steps }: Cancellation) -> Self {
        let step = |CancellationStep { hours_before, penalty }| Step { hours_before, fee: Fee::new(penalty) };
        Self { free_until_hours, fee: Fee::new(penalty), steps: steps.into_iter().map(step).collect() }
    }
}

impl PaymentRule {
    fn check_due(&self, faults: &mut Faults) {
        let is_deposit = self.due == PaymentDue::Deposit;
        faults.require("percent", !is_deposit || self.percent.is_some(), Code::new("missing"));
        faults.require("percent", is_deposit || self.percent.is_none(), Code::new("only-with-deposit"));
        let has_card = self.charge_days_before.is_none() || self.due.saves_card();
        faults.require("charge_days_before", has_card, Code::new("only-with-card"));
    }
}

impl From<PaymentRule> for PaymentTerms {
    fn from(PaymentRule { due, percent, charge_days_before }: PaymentRule) -> Self {
        match percent.unwrap_or_default() {
            100 => Self::default(),
            percent => Self { due, percent, charge_days_before },
        }
    }
}

impl From<PaymentTerms> for PaymentRule {
    fn from(PaymentTerms { due, percent, charge_days_before }: PaymentTerms) -> Self {
        Self { due, percent: (percent > 0).then_some(percent), charge_days_before }
    }
}
