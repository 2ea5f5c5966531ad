//! Per-person, per-night taxes, such as a city tax or a Kurtaxe. `search` and `reservations` use this one
//! calculation, as they do for [`pricing`](crate::pricing).

use input::{Input, Int, Money};
use serde::{Deserialize, Serialize};

use crate::input::{TaxId, TaxName};
use crate::pricing::round;
use crate::{Currency, Date, TaxAmount, TaxKind, TaxedNights};

/// The most such taxes of a hotel. Each season and each new amount is one.
pub const TOURIST_TAXES_MAX: usize = 20;

/// A tax with an amount for each person and night.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Input)]
pub struct TouristTax {
    /// Unique among the hotel's taxes, and part of the name of its account in the journal. Send it again with a new name.
    /// Absent: that of the stored tax with the same name or amount, or else one that is made of the name.
    #[input(TaxId, sparse)]
    pub id: String,
    /// The name, as shown to guests. Taxes of the same name must be for different nights.
    #[input(TaxName)]
    pub name: String,
    /// For one person and night, in minor units of the hotel's currency.
    #[input(Money<1, 1_000_000_000>)]
    pub amount: i64,
    /// Children below this age are exempt.
    #[input(Option<Int<1, 18>>)]
    pub exempt_below_age: Option<u8>,
    /// The tax is due for this number of nights of a stay at most.
    #[input(Option<Int<1, 365>>, name = "max_nights")]
    pub nights_max: Option<u16>,
    /// When it is paid.
    pub due: TaxDue,
    /// The first night for which it is due.
    pub valid_from: Option<Date>,
    /// The last night for which it is due.
    pub valid_until: Option<Date>,
}

/// When a tax is paid.
///
/// Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Input)]
#[input(name = "TouristTaxDue")]
pub enum TaxDue {
    /// With the stay: it is part of the total.
    Online,
    /// At the hotel: it is shown beside the total.
    AtHotel,
}

/// Who stays for how long, as far as these taxes depend on it.
#[derive(Debug, Clone, Copy)]
pub struct Occupancy<'a> {
    /// [`Self::UNDATED`] for a price without dates.
    pub check_in: Date,
    pub nights: u32,
    /// All people, with the children.
    pub guests: u32,
    /// The age of each child.
    pub children: &'a [u8],
}

impl Occupancy<'_> {
    /// A check-in after all dates, on which only the taxes without an end are due.
    pub const UNDATED: Date = Date(i32::MAX);
}

impl TouristTax {
    /// Whether some night has both taxes.
    pub fn overlaps(&self, other: &Self) -> bool {
        let first = self.valid_from.max(other.valid_from).unwrap_or(Date(i32::MIN));
        [self, other].iter().all(|tax| tax.valid_until.is_none_or(|last| first <= last))
    }

    /// The amount due for a stay, in minor units.
    pub fn amount_for(&self, stay: Occupancy<'_>, currency: Currency) -> i64 {
        round(i128::from(self.amount) * i128::from(self.taxable_nights(stay)), 1, currency)
    }

    /// The nights of all persons who owe it.
    fn taxable_nights(&self, stay: Occupancy<'_>) -> i64 {
        let is_exempt = |age: &&u8| self.exempt_below_age.is_some_and(|limit| **age < limit);
        let exempt = stay.children.iter().filter(is_exempt).count() as u32;
        let people = stay.guests.saturating_sub(exempt);
        let nights = self.nights_max.map_or(stay.nights, |max| stay.nights.min(max.into()));
        // In nights since check-in.
        let position = |night: Date| i64::from(night.0) - i64::from(stay.check_in.0);
        let first = self.valid_from.map_or(0, |first| position(first).max(0));
        let end = self.valid_until.map_or(i64::MAX, |last| position(last) + 1).min(nights.into());
        i64::from(people).saturating_mul((end - first).max(0))
    }

    /// The limit of nights counts from check-in, also if that is before the tax begins.
    fn nights(&self, check_in: Date) -> TaxedNights {
        if self.valid_from.or(self.valid_until).is_none() {
            return self.nights_max.map_or(TaxedNights::All, TaxedNights::First);
        }
        let limit = self.nights_max.map(|max| Date(check_in.0.saturating_add(i32::from(max) - 1)));
        TaxedNights::Between(self.valid_from, self.valid_until.into_iter().chain(limit).min())
    }
}

/// The taxes that are due at this time, each with its amount. Those of 0 are left out.
pub fn due(taxes: &[TouristTax], due: TaxDue, stay: Occupancy<'_>, currency: Currency) -> Vec<TaxAmount> {
    let amount = |tax: &TouristTax| TaxAmount {
        id: tax.id.clone(),
        name: tax.name.clone(),
        amount: tax.amount_for(stay, currency),
        base: tax.taxable_nights(stay),
        kind: TaxKind::Tourist,
        nights: tax.nights(stay.check_in),
        exempt_below_age: tax.exempt_below_age.unwrap_or(0),
        ..TaxAmount::default()
    };
    taxes.iter().filter(|tax| tax.due == due).map(amount).filter(|tax| tax.amount > 0).collect()
}

/// The amount that these taxes add to the total of a stay.
pub fn added(taxes: &[TouristTax], stay: Occupancy<'_>, currency: Currency) -> i64 {
    let online = taxes.iter().filter(|tax| tax.due == TaxDue::Online);
    online.fold(0, |sum, tax| sum.saturating_add(tax.amount_for(stay, currency)))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn tax(exempt_below_age: Option<u8>, nights_max: Option<u16>, due: TaxDue) -> TouristTax {
        TouristTax {
            id: String::new(),
            name: "City tax".into(),
            amount: 310,
            exempt_below_age,
            nights_max,
            due,
            valid_from: None,
            valid_until: None,
        }
    }

    #[test]
    fn the_amount_depends_on_people_ages_and_nights() {
        let table = [
            (tax(None, None, TaxDue::Online), 2, 2, &[][..], 1_240),
            (tax(None, None, TaxDue::Online), 2, 4, &[0, 17][..], 2_480),
            (tax(Some(10), None, TaxDue::Online), 2, 4, &[9, 10][..], 1_860),
            (tax(Some(18), None, TaxDue::AtHotel), 3, 3, &[0, 17][..], 930),
            (tax(None, Some(7), TaxDue::AtHotel), 10, 1, &[][..], 2_170),
            (tax(None, Some(7), TaxDue::AtHotel), 7, 1, &[][..], 2_170),
            (tax(None, Some(7), TaxDue::AtHotel), 6, 1, &[][..], 1_860),
        ];
        for (tax, nights, guests, children, expected) in table {
            let stay = Occupancy { check_in: Date(0), nights, guests, children };
            assert_eq!(tax.amount_for(stay, Currency::EUR), expected, "{tax:?} {stay:?}");
        }
    }

    #[test]
    fn a_season_has_its_nights_within_the_limit() {
        let (valid_from, valid_until) = (Some(Date(10)), Some(Date(19)));
        let season = TouristTax { valid_from, valid_until, ..tax(None, Some(3), TaxDue::Online) };
        for (check_in, nights) in [(7, 0), (8, 1), (10, 3), (18, 2), (20, 0), (i32::MAX, 0)] {
            let stay = Occupancy { check_in: Date(check_in), nights: 5, guests: 1, children: &[] };
            assert_eq!(season.amount_for(stay, Currency::EUR), nights * 310, "{check_in}");
        }
        assert_eq!(season.nights(Date(9)), TaxedNights::Between(valid_from, Some(Date(11))));
    }

    #[test]
    fn only_what_is_due_online_is_added_to_the_total() {
        let taxes = [tax(None, None, TaxDue::Online), tax(Some(18), None, TaxDue::AtHotel)];
        let stay = Occupancy { check_in: Date(0), nights: 1, guests: 2, children: &[5] };
        assert_eq!(added(&taxes, stay, Currency::EUR), 620);
        let amounts = |when| -> Vec<_> {
            due(&taxes, when, stay, Currency::EUR).into_iter().map(|tax| tax.amount).collect()
        };
        assert_eq!((amounts(TaxDue::Online), amounts(TaxDue::AtHotel)), (vec![620], vec![310]));
    }

    #[test]
    fn amounts_can_be_charged_in_the_currency() {
        let tax = TouristTax { amount: 1_234, ..tax(None, None, TaxDue::Online) };
        let currency: Currency = "KWD".parse().unwrap();
        let stay = Occupancy { check_in: Date(0), nights: 1, guests: 1, children: &[] };
        assert_eq!(tax.amount_for(stay, currency), 1_230);
    }
}
