//! Extras: services that a hotel sells with a stay, such as breakfast, parking or a dog, and compulsory charges such as final cleaning.

use input::{Input, Int, List, Via};
use serde::{Deserialize, Serialize};

use crate::input::{Amount, ExtraTaxRule, Name};
use crate::pricing::round;
use crate::{Currency, Date, ExtraId, Hotel, Percent, TaxAmount, TaxKind, TaxRule, tax};

/// A service that guests can add to a stay, such as breakfast or parking, or a compulsory charge, such as final cleaning.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Input)]
pub struct Extra {
    /// Its id. Send it again with a new name. Absent: that of the stored item with the same name, or else a new one.
    #[input(sparse, fixed, shown)]
    pub id: ExtraId,
    /// The name that guests see; unique within the hotel.
    #[input(Name)]
    pub name: String,
    /// The price of one, in minor units.
    #[input(Amount)]
    pub amount: i64,
    /// The unit.
    pub per: ExtraUnit,
    /// The most items or persons in one reservation. Absent: 9 items, or all guests.
    #[input(Option<Int<1, 1_000>>, name = "max_quantity")]
    pub quantity_max: Option<u32>,
    /// Its only tax: one of the hotel's `taxes`, whose changes it follows.
    #[input(Option<Via<ExtraTaxRule>>)]
    pub tax: Option<ExtraTax>,
    /// Whether each room that is booked has it: once, or for each of its guests aged 2 and over. It is then in every total, and cannot
    /// be chosen or removed.
    #[input(name = "compulsory", default)]
    pub is_compulsory: bool,
    /// The room types that have a compulsory charge, by name. It follows one that is renamed. Absent: all of them.
    #[input(List<Name, 0, { 2 * Hotel::ROOM_TYPES_MAX }>, sparse)]
    pub room_type_names: Vec<String>,
}

/// An item that staff posts to bills, such as a drink from the minibar. Guests cannot book it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Input)]
pub struct Article {
    /// Its id, by which it is posted to a folio like an extra. Send it again with a new name. Absent: that of the stored item with the
    /// same name, or else a new one.
    #[input(sparse, fixed, shown)]
    pub id: ExtraId,
    /// The name on bills; unique among the hotel's articles and extras.
    #[input(Name)]
    pub name: String,
    /// The price of one, in minor units.
    #[input(Amount)]
    pub amount: i64,
    /// Its only tax: one of the hotel's `taxes`, whose changes it follows.
    #[input(Option<Via<ExtraTaxRule>>)]
    pub tax: Option<ExtraTax>,
    /// Set if the hotel owes its price to somebody else. It is then no revenue, has no tax, cannot be discounted, and can be posted
    /// with any amount.
    pub liability: Option<Liability>,
}

/// Money that the hotel takes, and owes to somebody else.
///
/// Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, Input)]
pub enum Liability {
    /// Gift vouchers that are sold and not yet redeemed.
    Vouchers,
    /// Tips that are not yet paid out to staff.
    Tips,
}

impl From<Article> for Extra {
    fn from(Article { id, name, amount, tax, .. }: Article) -> Self {
        let per = ExtraUnit::Stay;
        let room_type_names = Vec::new();
        Self { id, name, amount, per, quantity_max: None, tax, is_compulsory: false, room_type_names }
    }
}

/// The unit that the price of an extra is for.
///
/// Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Input)]
pub enum ExtraUnit {
    Stay,
    Night,
    Person,
    PersonNight,
}

impl ExtraUnit {
    pub const fn is_nightly(self) -> bool {
        matches!(self, Self::Night | Self::PersonNight)
    }

    pub const fn is_per_person(self) -> bool {
        matches!(self, Self::Person | Self::PersonNight)
    }
}

/// The tax on an extra: a copy of one of the hotel's taxes, so that a booking keeps it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExtraTax {
    /// [`TaxRule::id`].
    pub id: String,
    /// Empty in an input that has only the id.
    pub name: String,
    pub kind: TaxKind,
    pub rate: Percent,
    /// Whether the price includes it.
    pub included: bool,
    /// If the rate changes: each one with its first day, in order. They replace `rate`. The first has no beginning and the last no end,
    /// so that an extra never loses its tax by a missing date.
    pub rates: Vec<(Option<Date>, Percent)>,
}

impl ExtraTax {
    /// A VAT without an id.
    pub fn new(name: &str, rate: Percent, included: bool) -> Self {
        Self { name: name.to_owned(), rate, included, ..Self::default() }
    }

    /// The rate for a charge on this date.
    pub fn rate_on(&self, date: Date) -> Percent {
        let begun = self.rates.iter().rfind(|(first, _)| *first <= Some(date));
        begun.or(self.rates.first()).map_or(self.rate, |(_, rate)| *rate)
    }

    /// The same as a tax on a whole price.
    pub(crate) fn rule(&self) -> TaxRule {
        TaxRule { id: self.id.clone(), kind: self.kind, ..TaxRule::new(&self.name, self.rate, self.included) }
    }
}

impl From<&TaxRule> for ExtraTax {
    fn from(rule: &TaxRule) -> Self {
        Self { id: rule.id.clone(), kind: rule.kind, ..Self::new(&rule.name, rule.rate, rule.included) }
    }
}

impl Extra {
    /// The limit of an extra that is not per person and has none of its own.
    pub const USUAL_QUANTITY_MAX: u32 = 9;

    /// The most that a reservation for so many guests can have.
    pub fn most_for(&self, guests: u32) -> u32 {
        match (self.per.is_per_person(), self.quantity_max) {
            (true, most) => most.map_or(guests, |most| most.min(guests)),
            (false, most) => most.unwrap_or(Self::USUAL_QUANTITY_MAX),
        }
    }

    /// Whether it is for all room types, or for the one with this name.
    pub fn is_for(&self, room_type: &str) -> bool {
        self.room_type_names.is_empty() || self.room_type_names.iter().any(|name| name == room_type)
    }

    /// The quantity of a compulsory charge in a room with so many guests who are not infants.
    pub const fn quantity_in_room(&self, persons: u32) -> u32 {
        if self.per.is_per_person() { persons } else { 1 }
    }

    /// The total of a compulsory charge for one room, in minor units. `search` calls it for every room type, so unlike
    /// [`BookedExtra::total`] it does not allocate.
    pub fn total_in_room(&self, persons: u32, check_in: Date, nights: u32, currency: Currency) -> i64 {
        let quantity = self.quantity_in_room(persons);
        let charges = if self.per.is_nightly() { nights } else { 1 };
        let Some(tax) = self.tax.as_ref().filter(|tax| !tax.included) else {
            return self.price(quantity, charges, currency);
        };
        let with_tax = |(from, charges): (Date, u32)| {
            let price = self.price(quantity, charges, currency);
            price.saturating_add(TaxRule::new("", tax.rate_on(from), false).added_to(price.into(), currency))
        };
        self.periods(check_in, charges).map(with_tax).fold(0, i64::saturating_add)
    }

    /// Divides daily charges where the rate of tax changes. Returns the first date and the number of charges of each period.
    fn periods(&self, from: Date, charges: u32) -> impl Iterator<Item = (Date, u32)> {
        let changes =
            self.tax.iter().flat_map(|tax| tax.rates.iter().skip(1)).filter_map(|(first, _)| *first);
        let ends = changes.filter(move |first| *first > from).map(move |first| first.0.abs_diff(from.0));
        ends.filter(move |end| *end < charges).chain([charges]).scan(0, move |done: &mut u32, end| {
            let start = std::mem::replace(done, end);
            Some((from.plus_days(start as i32), end - start))
        })
    }

    fn price(&self, quantity: u32, charges: u32, currency: Currency) -> i64 {
        round(self.amount.into(), 1, currency).saturating_mul(quantity.into()).saturating_mul(charges.into())
    }
}

impl Hotel {
    /// The articles and then the extras: everything that staff can post at a listed price.
    pub fn postable_items(&self) -> impl Iterator<Item = Extra> {
        self.articles.iter().cloned().map(Extra::from).chain(self.extras.iter().cloned())
    }

    /// The articles that housekeeping can post: no vouchers or tips, and nothing that is free.
    pub fn minibar_articles(&self) -> impl Iterator<Item = &Article> {
        self.articles.iter().filter(|article| article.liability.is_none() && article.amount > 0)
    }

    /// The liability of the article with this id, if it is one.
    pub fn liability_of(&self, id: ExtraId) -> Option<Liability> {
        self.articles.iter().find(|article| article.id == id)?.liability
    }

    /// The tax of each extra, and then of each article.
    pub fn item_taxes_mut(&mut self) -> impl Iterator<Item = &mut Option<ExtraTax>> {
        let of_articles = self.articles.iter_mut().map(|article| &mut article.tax);
        self.extras.iter_mut().map(|extra| &mut extra.tax).chain(of_articles)
    }

    /// The extras that guests can choose.
    pub fn optional_extras(&self) -> impl Iterator<Item = &Extra> {
        self.extras.iter().filter(|extra| !extra.is_compulsory)
    }

    /// The compulsory charges of the room type with this name.
    pub fn compulsory_charges<'a>(&'a self, room_type: &'a str) -> impl Iterator<Item = &'a Extra> {
        self.extras.iter().filter(move |extra| extra.is_compulsory && extra.is_for(room_type))
    }
}

/// An extra of a reservation, which is charged on consecutive dates: on each night, or once. All charges have the rate of tax of the
/// first: see [`Self::by_rate`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BookedExtra {
    /// As it was on the price list.
    pub extra: Extra,
    /// The number of items or persons.
    pub quantity: u32,
    /// The date of the first charge.
    pub from: Date,
    /// The number of charges; at least 1.
    pub charges: u8,
    /// The number of each stay that has it, with its part of `quantity`. The tax is rounded for each of them, so that a room costs the
    /// same whichever others are booked. Empty for an extra that was chosen for the whole booking.
    pub stays: Vec<(u16, u32)>,
}

impl BookedExtra {
    /// Whether it was booked as a compulsory charge.
    pub const fn is_compulsory(&self) -> bool {
        self.extra.is_compulsory && self.is_of_stays()
    }

    /// Whether it belongs to some stays and follows them: it is compulsory, or was bought with their offer.
    pub const fn is_of_stays(&self) -> bool {
        !self.stays.is_empty()
    }

    /// Its part for each of its stays alone; an extra of the whole booking as it is.
    pub fn each_stay(&self) -> impl Iterator<Item = Self> {
        let alone = |share: &(u16, u32)| Self { quantity: share.1, stays: vec![*share], ..self.clone() };
        self.stays.iter().map(alone).chain((!self.is_of_stays()).then(|| self.clone()))
    }

    /// One for each rate of tax that its dates have.
    pub fn by_rate(&self) -> impl Iterator<Item = Self> {
        let periods = self.extra.periods(self.from, self.charges.into());
        periods.map(|(from, charges)| Self { from, charges: charges as u8, ..self.clone() })
    }

    /// The day after the last charge.
    pub const fn end(&self) -> Date {
        self.from.plus_days(self.charges as i32)
    }

    /// The charges before a date; `None` if there are none.
    pub fn before(&self, date: Date) -> Option<Self> {
        let charges = date.0.saturating_sub(self.from.0).min(self.charges.into());
        (charges > 0).then(|| Self { charges: charges as u8, ..self.clone() })
    }

    /// The price of all charges without a tax that is added, in minor units.
    pub fn price(&self, currency: Currency) -> i64 {
        self.price_of(self.charges, currency)
    }

    /// The tax of all charges, rounded once for the reservation or for each of [`Self::stays`].
    pub fn tax(&self, currency: Currency) -> Option<TaxAmount> {
        self.tax_of(self.charges, currency)
    }

    /// The price of all charges with their tax, in minor units.
    pub fn total(&self, currency: Currency) -> i64 {
        self.total_of(self.charges, currency)
    }

    /// The date of each charge, its amount with the tax, and the tax. They add up to [`Self::total`] and [`Self::tax`], and none
    /// depends on those after it, so a shorter stay leaves the earlier ones as they are.
    pub fn each_charge(&self, currency: Currency) -> impl Iterator<Item = (Date, i64, Option<TaxAmount>)> {
        (0..self.charges).map(move |before| {
            let amount = self.total_of(before + 1, currency) - self.total_of(before, currency);
            let taxes = self.tax_of(before + 1, currency).zip(self.tax_of(before, currency));
            let tax = taxes.map(|(with, without)| TaxAmount {
                amount: with.amount - without.amount,
                base: with.base - without.base,
                ..with
            });
            (self.from.plus_days(before.into()), amount, tax)
        })
    }

    fn price_of(&self, charges: u8, currency: Currency) -> i64 {
        self.extra.price(self.quantity, charges.into(), currency)
    }

    fn tax_of(&self, charges: u8, currency: Currency) -> Option<TaxAmount> {
        let own = self.extra.tax.as_ref()?;
        let rule = [TaxRule { rate: own.rate_on(self.from), ..own.rule() }];
        let of_quantity = |quantity| {
            let price = [(self.from, self.extra.price(quantity, charges.into(), currency))];
            tax::taxes(&rule, &price, 0, currency).pop()
        };
        let shares = self.stays.iter().filter_map(|(_, quantity)| of_quantity(*quantity));
        let sum = shares.reduce(|sum, tax| TaxAmount {
            amount: sum.amount.saturating_add(tax.amount),
            base: sum.base.saturating_add(tax.base),
            ..sum
        });
        sum.or_else(|| of_quantity(self.quantity))
    }

    fn total_of(&self, charges: u8, currency: Currency) -> i64 {
        let added = self.tax_of(charges, currency).filter(|tax| !tax.included);
        self.price_of(charges, currency).saturating_add(added.map_or(0, |tax| tax.amount))
    }
}
