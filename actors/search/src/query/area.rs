//! Hotels of several cities: those of a region, and those around a point. They are sorted for each request.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use contracts::search::{Circle, FindHotels, Position, Sort};
use domain::Currency;

use super::rounds::Priced;
use crate::index::{Index, ListedHotel, currency_group};

/// The radii in which the nearest hotels of a place without hotels are sought, one after the other, in metres.
const NEARBY_METRES: [f64; 3] = [30_000.0, 120_000.0, Circle::KM_MAX * 1_000.0];

/// The price of a hotel and its cheapest offer; none if it does not match.
pub(super) type Pass<'a> = &'a dyn Fn(u32) -> Priced;

/// The first `count` of some hotels after the requested position. Around a `point`, the nearest ones are recommended.
pub(super) fn page(
    index: &Index,
    numbers: &[u32],
    point: Option<(f64, f64)>,
    request: &FindHotels,
    count: usize,
    pass: Pass<'_>,
) -> Vec<ListedHotel> {
    let is_after = |position: &Position| request.after.is_none_or(|after| *position > after);
    if request.sort == Sort::Price {
        let mut listed = by_price(index, numbers, pass);
        listed.retain(|listed| is_after(&listed.position));
        listed.sort_unstable_by_key(|listed| listed.position);
        listed.truncate(count);
        return listed;
    }
    let positioned = numbers.iter().filter_map(|number| {
        let hotel = index.numbered(*number);
        let position = match point.filter(|_| request.sort != Sort::Rating) {
            Some(point) => Position { group: 0, key: hotel.metres_from(point).into(), hotel: hotel.id },
            None => hotel.position(request.sort)?,
        };
        is_after(&position).then_some((position, *number))
    });
    let mut order: Vec<_> = positioned.collect();
    order.sort_unstable();
    let passing = order
        .into_iter()
        .filter_map(|(position, number)| Some(ListedHotel { position, number, offer: pass(number)?.1 }));
    passing.take(count).collect()
}

/// All of some hotels that match, in the given order.
pub(super) fn matching(index: &Index, numbers: &[u32], pass: Pass<'_>) -> impl Iterator<Item = ListedHotel> {
    numbers.iter().filter_map(move |&number| {
        let position = index.numbered(number).position(Sort::Recommended)?;
        Some(ListedHotel { position, number, offer: pass(number)?.1 })
    })
}

/// At most `count` hotels that match, the nearest to a point first.
pub(super) fn nearest(index: &Index, point: (f64, f64), count: usize, pass: Pass<'_>) -> Vec<ListedHotel> {
    let within = |metres| -> Vec<ListedHotel> {
        let (numbers, _) = index.places.positions.within(point, metres);
        matching(index, &numbers, pass).take(count).collect()
    };
    NEARBY_METRES.into_iter().map(within).find(|hotels| !hotels.is_empty()).unwrap_or_default()
}

/// Prices are compared within a currency. Hotels in the most common one come first.
fn by_price(index: &Index, numbers: &[u32], pass: Pass<'_>) -> Vec<ListedHotel> {
    let mut currencies: BTreeMap<Currency, u32> = BTreeMap::new();
    numbers.iter().for_each(|number| *currencies.entry(index.numbered(*number).currency).or_default() += 1);
    let usual =
        currencies.into_iter().max_by_key(|&(code, count)| (count, Reverse(code))).map(|(code, _)| code);
    let priced = numbers.iter().filter_map(|&number| {
        let (key, offer) = pass(number)?;
        let hotel = index.numbered(number);
        let group = currency_group(hotel.currency, usual);
        Some(ListedHotel { position: Position { group, key, hotel: hotel.id }, number, offer })
    });
    priced.collect()
}
