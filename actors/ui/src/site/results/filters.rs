//! The filters and the order of the results.

use contracts::search::Sort;
use domain::Currency;
use domain::input::Amenity;
use input::{Input, Int, List, Text};
use serde::Serialize;

use crate::kit::format::{self, parse_amount};
use crate::kit::{Locale, parameter, text};

#[derive(Input, Serialize)]
pub(super) struct Filters {
    #[input(List<Int<0, 5>, 0, 6>, default)]
    pub stars: Vec<u8>,
    #[input(List<Amenity, 0, 20>, default)]
    pub amenities: Vec<String>,
    /// Prices as typed, in the form of the browser's language. Their currency may not be known yet.
    #[input(Text<0, 20>, default)]
    min_price: String,
    #[input(Text<0, 20>, default)]
    max_price: String,
    pub currency: Option<Currency>,
    pub free_cancellation: bool,
    #[input(default)]
    pub sort: Sort,
}

impl Filters {
    pub fn has_prices(&self) -> bool {
        !self.min_price.is_empty() || !self.max_price.is_empty()
    }

    /// The lowest and the highest price in minor units.
    ///
    /// # Errors
    /// The text for the guest, if a price is not a number.
    pub fn prices(&self, locale: Locale) -> Result<(Option<i64>, Option<i64>), String> {
        let digits = self.currency.map_or(2, format::minor_digits);
        let parse = |text: &str| match text {
            "" => Ok(None),
            text => parse_amount(locale, text, self.currency).map(Some).map_err(|_| {
                let example = format::amount_example(locale, digits);
                text!(locale, "results-price-wrong", example = example)
            }),
        };
        let min = parse(&self.min_price)?;
        let max = parse(&self.max_price)?;
        Ok((min.map(|min| min.ceiling), max.map(|max| max.floor)))
    }

    /// The number of active filters.
    pub fn active(&self) -> usize {
        let prices = [&self.min_price, &self.max_price];
        let prices = prices.into_iter().filter(|price| !price.is_empty()).count();
        self.stars.len() + self.amenities.len() + prices + usize::from(self.free_cancellation)
    }

    /// The filters as URL parameters, with the given sort order.
    pub fn query(&self, sort: Sort) -> String {
        let stars = self.stars.iter().map(|stars| ("stars", stars.to_string()));
        let amenities = self.amenities.iter().map(|word| ("amenities", word.clone()));
        let currency = self.currency.filter(|_| self.has_prices()).map(|currency| currency.to_string());
        let others = [
            ("min_price", self.min_price.clone()),
            ("max_price", self.max_price.clone()),
            ("free_cancellation", if self.free_cancellation { "true" } else { "" }.to_owned()),
            ("currency", currency.unwrap_or_default()),
            ("sort", if sort == Sort::default() { String::new() } else { sort_name(sort) }),
        ];
        stars.chain(amenities).chain(others).map(|(name, value)| parameter(name, &value)).collect()
    }
}

/// The name of an order in URLs. Its label is the message `sort-NAME`.
pub(super) fn sort_name(sort: Sort) -> String {
    <Sort as Input>::write(&sort).as_str().unwrap_or_default().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kit::Fields;

    fn read(query: &str) -> Filters {
        let pairs = query.split('&').filter_map(|pair| pair.split_once('='));
        Fields(pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect()).read().0
    }

    #[test]
    fn valid_filters_are_kept_in_the_url() {
        let kept = "&stars=3&stars=4&amenities=pool&min_price=100&free_cancellation=true&currency=EUR";
        let filters = read(&format!("{kept}&sort=price"));
        assert_eq!(filters.query(filters.sort), format!("{kept}&sort=price"));
        assert_eq!(filters.query(Sort::Recommended), kept);
        assert_eq!((filters.prices(Locale::DEFAULT), filters.active()), (Ok((Some(10_000), None)), 5));
        let wrong = read("stars=9&amenities=pool&max_price=5&currency=?&free_cancellation=false&sort=x");
        assert_eq!(wrong.query(wrong.sort), "&amenities=pool&max_price=5");
    }
}
