//! Taxes and service charges that are a percentage of the price.
//!
//! A stay is divided into periods in which the same rules are valid, and each period into its room and its meals. Most stays are
//! one such part. The included taxes are taken out of each part, which leaves its net price. An added tax is rounded once, on
//! the sum of its bases in all parts, so a confirmation's base times its rate is its amount.

use input::Input;
use serde::{Deserialize, Serialize};

use crate::input::{TaxId, TaxName};
use crate::pricing::{half_up, round};
use crate::{Currency, Date, TaxKey, TaxKind};

/// A percentage from 0 to 100 with up to four decimals.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Percent(u32);

impl Percent {
    /// 100 % in [`Percent::millionths`].
    pub const WHOLE: i128 = 1_000_000;

    /// From hundredths of a percent: 750 is 7.5 %.
    pub const fn from_basis_points(basis_points: u16) -> Self {
        Self(basis_points as u32 * 100)
    }

    /// `None` unless it is from 0 to 100 and has at most four decimals.
    pub fn from_f64(percent: f64) -> Option<Self> {
        let millionths = (percent * 10_000.0).round();
        let exact = (percent * 10_000.0 - millionths).abs() < 1e-6;
        ((0.0..=100.0).contains(&percent) && exact).then_some(Self(millionths as u32))
    }

    /// 9.975 for 9.975 %.
    pub fn to_f64(self) -> f64 {
        f64::from(self.0) / 10_000.0
    }

    /// 99,750 for 9.975 %.
    pub const fn millionths(self) -> i128 {
        self.0 as i128
    }
}

/// A tax or service charge that is a percentage of the price.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, Input)]
pub struct TaxRule {
    /// Unique among the hotel's taxes, and part of the name of its account in the journal. Send it again with a new name or rate.
    /// Absent: that of the stored tax with the same name or rate, or else one that is made of the name.
    #[input(TaxId, sparse)]
    pub id: String,
    /// The name that guests see. Taxes of the same name must be for different nights, or for different parts of the price.
    #[input(TaxName)]
    pub name: String,
    /// Its kind. Absent: `vat`. Each part of a night has at most one VAT.
    #[input(default)]
    pub kind: TaxKind,
    /// Percent, with at most four decimals.
    #[input(name = "percent")]
    pub rate: Percent,
    /// Whether prices already include it.
    #[input(default)]
    pub included: bool,
    /// The amount on which it is due. Absent: `price`.
    #[input(sparse)]
    pub base: TaxBase,
    /// The part of the price on which it is due. Absent: `all`. With `other` it is due on no night: it is for extras and posted charges.
    #[input(sparse)]
    pub applies_to: PricePart,
    /// The first night or day for which it is due.
    pub valid_from: Option<Date>,
    /// The last night or day for which it is due. Extras and articles then have the tax of the same name that begins on the next day.
    pub valid_until: Option<Date>,
}

/// The amount on which a tax is due.
///
/// Stored: variants are only appended.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, Input)]
pub enum TaxBase {
    /// The nightly prices as they are. An included tax is due on the net price.
    #[default]
    Price,
    /// The prices without the included taxes.
    Net,
    /// The price with the other charges: all that are not compound, and the compound ones that are listed before this one. For
    /// an included tax, only included charges count.
    Compound,
}

/// A part of the price of a night.
///
/// Stored: variants are only appended.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, Input)]
pub enum PricePart {
    #[default]
    All,
    /// The price without the meals.
    Room,
    /// See [`RatePlan::meal_amount`](crate::RatePlan::meal_amount).
    Meals,
    /// No part of a night: extras and posted charges.
    Other,
}

/// The amount of a tax for a stay.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TaxAmount {
    pub name: String,
    /// In minor units.
    pub amount: i64,
    /// Whether the nightly prices include it.
    pub included: bool,
    /// `None` for a tax with an amount for each person.
    pub rate: Option<Percent>,
    /// The amount on which `rate` is due, in minor units. Without a rate: the nights of all persons who owe it.
    pub base: i64,
    pub kind: TaxKind,
    pub nights: TaxedNights,
    /// [`TaxRule::base`].
    pub due_on: TaxBase,
    pub applies_to: PricePart,
    /// Children below this age owe no tax that has an amount for each person.
    #[serde(default)]
    pub exempt_below_age: u8,
    /// It tells the hotel's taxes of one kind apart, and outlasts a new name. Empty: it follows from the name.
    pub id: String,
}

/// The nights of a stay for which a tax is due. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum TaxedNights {
    #[default]
    All,
    /// From the first to the last night, both included.
    Between(Option<Date>, Option<Date>),
    /// So many nights from check-in on.
    First(u16),
}

impl TaxedNights {
    /// Whether the tax is due for a night of a stay that begins on `check_in`.
    pub fn contains(self, night: Date, check_in: Date) -> bool {
        match self {
            Self::All => true,
            Self::Between(first, last) => {
                first.is_none_or(|first| first <= night) && last.is_none_or(|last| night <= last)
            }
            Self::First(nights) => night < check_in.plus_days(nights.into()),
        }
    }
}

impl TaxAmount {
    /// Whether both are amounts of the same tax at the same rate.
    pub fn is_same_tax(&self, other: &Self) -> bool {
        (self.kind, self.included, self.rate) == (other.kind, other.included, other.rate)
            && ((&self.id, &self.name) == (&other.id, &other.name) || self.key() == other.key())
    }

    /// Its identity in the books.
    pub fn key(&self) -> TaxKey {
        TaxKey::new(self.kind, &self.id, &self.name)
    }

    /// Whether it is owed only for nights stayed. Such a tax is never part of a fee.
    pub fn is_tourist_tax(&self) -> bool {
        self.kind == TaxKind::Tourist
    }

    /// Its amount and base times `part` / `whole`, rounded half up to a minor unit. `whole` is positive.
    #[must_use]
    pub fn share(&self, part: i64, whole: i64) -> Self {
        let of = |amount: i64| half_up(i128::from(amount) * i128::from(part), whole.max(1).into()) as i64;
        Self { amount: of(self.amount), base: of(self.base), ..self.clone() }
    }

    /// The amount on which it is due for one night, in minor units. `all` has the taxes of the stay in their order, and `meals` is
    /// the part of the night's price that is for meals.
    pub fn base_of_night(&self, all: &[Self], night: (Date, i64), meals: i64, currency: Currency) -> i64 {
        let rules: Vec<_> = all.iter().filter_map(Self::rule).collect();
        if rules.iter().all(TaxRule::is_flat) {
            return night.1;
        }
        let is_own = |tax: &TaxAmount| tax.is_same_tax(self) && tax.applies_to == self.applies_to;
        taxes(&rules, &[night], meals, currency).into_iter().find(is_own).map_or(0, |tax| tax.base)
    }

    /// The rule that it was calculated with; `None` for a tax with an amount for each person.
    pub fn rule(&self) -> Option<TaxRule> {
        let (valid_from, valid_until) = match self.nights {
            TaxedNights::Between(first, last) => (first, last),
            TaxedNights::All | TaxedNights::First(_) => (None, None),
        };
        let rule = TaxRule {
            kind: self.kind,
            id: self.id.clone(),
            ..TaxRule::new(&self.name, self.rate?, self.included)
        };
        Some(TaxRule { base: self.due_on, applies_to: self.applies_to, valid_from, valid_until, ..rule })
    }

    /// Adds it, times `factor`, to the sum of the same tax and rate.
    pub fn add_to(self, sums: &mut Vec<Self>, factor: i64) {
        let amount = self.amount * factor;
        let base = self.base * factor;
        match sums.iter_mut().find(|sum| sum.is_same_tax(&self)) {
            Some(sum) => (sum.amount, sum.base) = (sum.amount + amount, sum.base + base),
            None => sums.push(Self { amount, base, ..self }),
        }
    }
}

impl TaxRule {
    /// A VAT on the whole price of every night.
    pub fn new(name: &str, rate: Percent, included: bool) -> Self {
        Self { name: name.to_owned(), rate, included, ..Self::default() }
    }

    /// The same as a tax of another kind.
    #[must_use]
    pub fn of_kind(self, kind: TaxKind) -> Self {
        Self { kind, ..self }
    }

    /// Whether it is due for this night.
    pub fn is_valid(&self, night: Date) -> bool {
        self.valid_from.is_none_or(|first| first <= night)
            && self.valid_until.is_none_or(|last| night <= last)
    }

    /// Whether it is due on nights, and not only on the extras and charges that choose it.
    pub fn is_for_nights(&self) -> bool {
        self.applies_to != PricePart::Other
    }

    /// Whether some part of some night has both taxes.
    pub fn overlaps(&self, other: &Self) -> bool {
        let first = self.valid_from.max(other.valid_from).unwrap_or(Date(i32::MIN));
        let same_part = other.applies_to == PricePart::All || self.covers(other.applies_to);
        same_part && [self, other].iter().all(|tax| tax.is_for_nights() && tax.is_valid(first))
    }

    /// Whether it is due on all of the sum of the nightly prices, whatever the dates, the meals and the other taxes are.
    pub fn is_flat(&self) -> bool {
        (self.base, self.applies_to, self.valid_from, self.valid_until)
            == (TaxBase::Price, PricePart::All, None, None)
    }

    /// Whether `next` is the same tax from the day after this rate ends. A night has only one VAT, whatever its name is.
    pub(crate) fn is_followed_by(&self, next: &Self) -> bool {
        self.valid_until.is_some_and(|last| next.valid_from == Some(last.plus_days(1))) && self.is_like(next)
    }

    /// Whether the two can be rates of one tax.
    pub(crate) fn is_like(&self, other: &Self) -> bool {
        (self.kind, self.applies_to, self.included) == (other.kind, other.applies_to, other.included)
            && (self.name == other.name || (self.kind == TaxKind::Vat && self.is_for_nights()))
    }

    pub(crate) fn covers(&self, part: PricePart) -> bool {
        self.applies_to == PricePart::All || self.applies_to == part
    }

    fn is_compound(&self) -> bool {
        self.base == TaxBase::Compound
    }

    /// The amount that it adds to `base`.
    pub(crate) fn added_to(&self, base: i128, currency: Currency) -> i64 {
        round(base * self.rate.millionths(), Percent::WHOLE, currency)
    }
}

/// The taxes of a stay, in the order of `rules`. Rules that apply to none of its nights are left out. `nightly` has the price of
/// each night for all rooms, and `meals` is the part of each that is for meals; both in minor units.
pub fn taxes(rules: &[TaxRule], nightly: &[(Date, i64)], meals: i64, currency: Currency) -> Vec<TaxAmount> {
    let mut lines: Vec<Line<'_>> = rules
        .iter()
        .map(|rule| Line { rule, applies: false, was_applied: false, base: 0, amount: 0 })
        .collect();
    // Taxes that do not tell the parts apart are not rounded for each.
    let is_of_part = |rule: &TaxRule| matches!(rule.applies_to, PricePart::Room | PricePart::Meals);
    let meals = if rules.iter().any(is_of_part) { meals } else { 0 };
    let same_rules = |one: &(Date, i64), other: &(Date, i64)| {
        rules.iter().all(|rule| rule.is_valid(one.0) == rule.is_valid(other.0))
    };
    for period in nightly.chunk_by(same_rules) {
        let price: i128 = period.iter().map(|(_, price)| i128::from(*price)).sum();
        let meals: i128 = period.iter().map(|(_, price)| i128::from(meals.min(*price))).sum();
        let parts = [(PricePart::Room, price - meals), (PricePart::Meals, meals)];
        for (part, price) in parts.into_iter().take(if meals > 0 { 2 } else { 1 }) {
            for line in &mut lines {
                line.applies = line.rule.is_valid(period[0].0) && line.rule.covers(part);
                line.was_applied |= line.applies;
            }
            let net = take_out_included(&mut lines, price);
            add_to(&mut lines, price, net, currency);
        }
    }
    lines.iter().filter(|line| line.was_applied).map(Line::to_amount).collect()
}

/// The sums of a rule over the parts so far.
struct Line<'a> {
    rule: &'a TaxRule,
    /// To the current part.
    applies: bool,
    was_applied: bool,
    base: i128,
    amount: i128,
}

impl Line<'_> {
    fn is(&self, included: bool, compound: bool) -> bool {
        self.applies && self.rule.included == included && self.rule.is_compound() == compound
    }

    fn to_amount(&self) -> TaxAmount {
        let narrow = |amount| i64::try_from(amount).unwrap_or(i64::MAX);
        TaxAmount {
            name: self.rule.name.clone(),
            amount: narrow(self.amount),
            included: self.rule.included,
            rate: Some(self.rule.rate),
            base: narrow(self.base),
            kind: self.rule.kind,
            id: self.rule.id.clone(),
            nights: match (self.rule.valid_from, self.rule.valid_until) {
                (None, None) => TaxedNights::All,
                (first, last) => TaxedNights::Between(first, last),
            },
            due_on: self.rule.base,
            exempt_below_age: 0,
            applies_to: self.rule.applies_to,
        }
    }
}

/// Enters the taxes that `price` includes, and returns the net price.
fn take_out_included(lines: &mut [Line<'_>], price: i128) -> i128 {
    let mut rest = price;
    // The last compound tax is due on everything else, so it comes off first.
    for line in lines.iter_mut().rev().filter(|line| line.is(true, true)) {
        let rate = line.rule.rate.millionths();
        let tax = half_up(rest * rate, Percent::WHOLE + rate);
        rest -= tax;
        line.amount += tax;
        line.base += rest;
    }
    // The others are due on one net price: 115.00 with 10 % and 5 % contains 10.00 and 5.00.
    let simple = |line: &Line<'_>| line.is(true, false);
    let rates: i128 = lines.iter().filter(|line| simple(line)).map(|line| line.rule.rate.millionths()).sum();
    let mut net = rest;
    for line in lines.iter_mut().filter(|line| simple(line)) {
        let tax = half_up(rest * line.rule.rate.millionths(), Percent::WHOLE + rates);
        net -= tax;
        line.amount += tax;
    }
    // Many taxes on a few cents can each be rounded up.
    let net = net.max(0);
    for line in lines.iter_mut().filter(|line| simple(line)) {
        line.base += net;
    }
    net
}

/// Enters the taxes that are added to `price`.
fn add_to(lines: &mut [Line<'_>], price: i128, net: i128, currency: Currency) {
    let mut with_charges = price;
    for compound in [false, true] {
        for line in lines.iter_mut().filter(|line| line.is(false, compound)) {
            line.base += match line.rule.base {
                TaxBase::Price => price,
                TaxBase::Net => net,
                TaxBase::Compound => with_charges,
            };
            let amount = i128::from(line.rule.added_to(line.base, currency));
            with_charges += amount - line.amount;
            line.amount = amount;
        }
    }
}
