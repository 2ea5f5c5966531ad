//! The price rules whose input differs from how they are stored.

use input::{Code, Decimal, Faults, Input, Int, List, Money, Shape, Value};

use super::{Amount, Nights, PromotionCode, Reference, Sleeps};
use crate::{Date, Days, Percent, PriceChange, Promotion, RatePlan, RatePlanId};

type Difference = Money<-1_000_000_000_000, 1_000_000_000_000>;

/// A day of the week.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Input)]
pub enum Weekday {
    Monday,
    Tuesday,
    Wednesday,
    Thursday,
    Friday,
    Saturday,
    Sunday,
}

/// Some days of the week, as the bits of [`Days::weekdays`].
pub struct Weekdays;

impl Input<u8> for Weekdays {
    fn shape() -> Shape {
        List::<Weekday, 1, 7>::shape()
    }
    fn read(value: &Value, faults: &mut Faults) -> u8 {
        List::<Weekday, 1, 7>::read(value, faults).into_iter().fold(0, |bits, day| bits | 1 << day as u8)
    }
    fn write(bits: &u8) -> Value {
        let Shape::Choice { values, .. } = Weekday::shape() else { return Value::Null };
        values.iter().enumerate().filter(|(day, _)| bits >> day & 1 == 1).map(|(_, name)| *name).collect()
    }
    fn blank() -> u8 {
        Days::ALL.weekdays
    }
}

/// Prices by the number of adults, as an object.
pub struct AdultAmounts;

impl Input<Vec<(u8, i64)>> for AdultAmounts {
    fn shape() -> Shape {
        Shape::Map(Box::new(<Amount as Input<i64>>::shape()))
    }
    fn read(value: &Value, faults: &mut Faults) -> Vec<(u8, i64)> {
        faults.require("", value.is_object(), Code::new("not-an-object"));
        let mut amounts = Vec::new();
        for (name, amount) in value.as_object().into_iter().flatten() {
            // An invalid number is read as 0.
            let adults: u8 = Sleeps::read(&name.parse::<u8>().ok().into(), &mut Faults::default());
            if adults > 0 && adults.to_string() == *name {
                amounts.push((adults, faults.at(name, |faults| Amount::read(amount, faults))));
            } else {
                faults.add(Code::new("not-a-number-of-adults"));
            }
        }
        amounts.sort_unstable();
        amounts
    }
    fn write(amounts: &Vec<(u8, i64)>) -> Value {
        amounts.iter().map(|(adults, amount)| (adults.to_string(), *amount)).collect()
    }
    fn blank() -> Vec<(u8, i64)> {
        Vec::new()
    }
}

/// A discount on all nights of a long stay.
#[derive(Input)]
pub struct StayDiscount {
    /// The fewest nights.
    #[input(Int<2, 60>)]
    min_stay: u8,
    /// The discount.
    percent: Percent,
}

impl From<StayDiscount> for (u8, Percent) {
    fn from(discount: StayDiscount) -> Self {
        (discount.min_stay, discount.percent)
    }
}

impl From<(u8, Percent)> for StayDiscount {
    fn from((min_stay, percent): (u8, Percent)) -> Self {
        Self { min_stay, percent }
    }
}

/// The difference of a rate plan's prices from those of another one. It has exactly one of `percent`, `amount` and
/// `amount_per_person`.
#[derive(Debug, Clone, PartialEq, Input)]
#[input(name = "Derivation", check = Self::check_change)]
pub struct DerivationRule {
    /// The name of a rate plan of the same room type, or its reference. It may be off sale.
    #[input(Reference, name = "rate_plan_name")]
    pub(super) rate_plan: String,
    /// The stored base, which stays when it is renamed.
    #[input(skip)]
    pub(super) base: Option<RatePlanId>,
    /// `-10` for 10 % less.
    #[input(Option<Decimal<-100, 100>>)]
    percent: Option<f64>,
    /// Signed minor units for each room and night.
    #[input(Option<Difference>)]
    amount: Option<i64>,
    /// Signed minor units for each night and each guest aged 2 and over.
    #[input(Option<Difference>)]
    amount_per_person: Option<i64>,
}

impl DerivationRule {
    pub(super) fn new(base: &RatePlan, change: PriceChange) -> Self {
        let none = Self { rate_plan: base.name.clone(), base: Some(base.id), ..Self::blank() };
        match change {
            PriceChange::PercentOff(percent) => Self { percent: Some(-percent.to_f64()), ..none },
            PriceChange::PercentMore(percent) => Self { percent: Some(percent.to_f64()), ..none },
            PriceChange::PerRoom(amount) => Self { amount: Some(amount), ..none },
            PriceChange::PerPerson(amount) => Self { amount_per_person: Some(amount), ..none },
        }
    }

    pub(super) fn change(&self) -> Option<PriceChange> {
        match (self.percent, self.amount, self.amount_per_person) {
            (Some(less), None, None) if less < 0.0 => Percent::from_f64(-less).map(PriceChange::PercentOff),
            (Some(more), None, None) => Percent::from_f64(more).map(PriceChange::PercentMore),
            (None, Some(amount), None) => Some(PriceChange::PerRoom(amount)),
            (None, None, Some(amount)) => Some(PriceChange::PerPerson(amount)),
            _ => None,
        }
    }

    fn check_change(&self, faults: &mut Faults) {
        let size = self.percent.unwrap_or_default().abs();
        faults.at("percent", |faults| Percent::read(&size.into(), faults));
        faults.require("", self.change().is_some(), Code::new("not-one-difference"));
    }
}

/// A discount on rooms for guests who know its code. It has either `percent` or `amount`.
#[derive(Input)]
#[input(name = "Promotion", check = Self::check_discount)]
pub struct PromotionRule {
    /// Letters, digits, `-` and `_`. Case does not matter.
    #[input(PromotionCode)]
    code: String,
    /// The discount in percent.
    percent: Option<Percent>,
    /// The discount for each room and night, in minor units.
    #[input(Option<Amount>)]
    amount: Option<i64>,
    /// The fewest nights of the stay.
    #[input(Option<Nights>)]
    min_stay: Option<u8>,
    /// The most reservations that can have the code. Holds count, and those that are cancelled or expire give their use back.
    #[input(Option<Int<1, 1_000_000>>, name = "max_uses")]
    uses_max: Option<u32>,
    /// The last day on which the code can be used, local to the hotel.
    book_until: Option<Date>,
    #[input(flatten)]
    nights: Days,
}

impl PromotionRule {
    fn check_discount(&self, faults: &mut Faults) {
        faults.require("", self.percent.is_some() != self.amount.is_some(), Code::new("not-one-discount"));
    }
}

impl From<PromotionRule> for Promotion {
    fn from(rule: PromotionRule) -> Self {
        let PromotionRule { code, percent, amount, min_stay, uses_max, book_until, nights } = rule;
        let change = amount.map_or(PriceChange::PercentOff(percent.unwrap_or_default()), |amount| {
            PriceChange::PerRoom(-amount)
        });
        Self { code, change, nights, min_stay, book_until, uses_max }
    }
}

impl From<Promotion> for PromotionRule {
    fn from(Promotion { code, change, nights, min_stay, book_until, uses_max }: Promotion) -> Self {
        let (percent, amount) = match change {
            PriceChange::PercentOff(percent) => (Some(percent), None),
            PriceChange::PerRoom(amount) => (None, Some(amount.saturating_neg())),
            PriceChange::PercentMore(_) | PriceChange::PerPerson(_) => (None, None),
        };
        Self { code, percent, amount, min_stay, uses_max, book_until, nights }
    }
}
