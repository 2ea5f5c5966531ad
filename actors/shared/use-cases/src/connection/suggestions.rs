//! Suggests a mapping by names. A wrong mapping sells the wrong room, so an ambiguous name gets no suggestion.

use std::collections::BTreeSet;

use contracts::channels::{Mapping, RateMapping, RemoteProperty, RemoteRoom, RoomMapping};
use domain::{Hotel, RoomType};

/// Words that turn a name into its opposite, as in "Non-refundable".
const NEGATIONS: [&str; 9] = ["non", "no", "not", "without", "nicht", "ohne", "sans", "sin", "nao"];

/// The property with the hotel's name, or else the first.
pub fn property<'a>(hotel: &Hotel, properties: &'a [RemoteProperty]) -> Option<&'a RemoteProperty> {
    let names: Vec<_> = properties.iter().map(|property| property.name.as_str()).collect();
    properties.get(closest(&hotel.name, &names).unwrap_or(0))
}

/// Pairs a room and a room type if each has the other's closest name, or if there is only one of each.
pub fn mapping(hotel: &Hotel, property: &RemoteProperty) -> Mapping {
    let on_sale: Vec<_> = hotel.room_types.iter().filter(|room_type| room_type.active).collect();
    let ours: Vec<_> = on_sale.iter().map(|room_type| room_type.name.as_str()).collect();
    let theirs: Vec<_> = property.rooms.iter().map(|room| room.name.as_str()).collect();
    let rooms = property.rooms.iter().enumerate().filter_map(|(at, room)| {
        let named = closest(&room.name, &ours).filter(|own| closest(ours[*own], &theirs) == Some(at));
        let room_type = on_sale[named.or((ours.len() == 1 && theirs.len() == 1).then_some(0))?];
        Some(RoomMapping { room: room.id.clone(), room_type: room_type.id, rates: rates(room_type, room) })
    });
    Mapping { property: property.id.clone(), rooms: rooms.collect() }
}

/// Gives each price the public rate plan with the closest name. If no name fits, the first price gets the most expensive rate plan.
pub fn rates(room_type: &RoomType, room: &RemoteRoom) -> Vec<RateMapping> {
    let plans: Vec<_> = room_type.rate_plans.iter().filter(|plan| plan.active && !plan.is_private).collect();
    let names: Vec<_> = plans.iter().map(|plan| plan.name.as_str()).collect();
    let prices = || room.prices.iter().filter(|price| !price.is_linked);
    let mut pairs: Vec<_> =
        prices().filter_map(|price| Some((price, plans[closest(&price.name, &names)?]))).collect();
    if pairs.is_empty() {
        pairs.extend(prices().next().zip(plans.iter().copied().rev().max_by_key(|plan| plan.amount)));
    }
    pairs
        .into_iter()
        .map(|(price, plan)| RateMapping { price: price.id.clone(), rate_plan: plan.id })
        .collect()
}

/// The position of the only name that differs from `name` by the fewest words. One of the two must have all words of the other.
fn closest(name: &str, others: &[&str]) -> Option<usize> {
    let own = words(name);
    let distance = |other: &str| {
        let other = words(other);
        let is_part = !own.is_disjoint(&other) && (own.is_subset(&other) || other.is_subset(&own));
        let extra: Vec<_> = own.symmetric_difference(&other).collect();
        (is_part && !extra.iter().any(|word| NEGATIONS.contains(&word.as_str()))).then_some(extra.len())
    };
    let mut ranked: Vec<_> =
        others.iter().enumerate().filter_map(|(at, other)| Some((distance(other)?, at))).collect();
    ranked.sort_unstable();
    let (least, at) = *ranked.first()?;
    ranked.get(1).is_none_or(|(next, _)| *next > least).then_some(at)
}

fn words(name: &str) -> BTreeSet<String> {
    let folded = language::folded(name);
    folded
        .split(|letter: char| !letter.is_alphanumeric())
        .filter(|word| !word.is_empty())
        .map(str::to_owned)
        .collect()
}

#[cfg(test)]
mod tests {
    use super::closest;

    #[test]
    fn only_a_clear_name_is_suggested() {
        for (name, others, expected) in [
            ("Double Room", ["Single", "double"], Some(1)),
            ("Superior Double Room", ["Double", "Double, superior"], Some(1)),
            ("Chambre supérieure", ["Superieure", "Suite"], Some(0)),
            ("Non refundable (2 guests)", ["Refundable", "Non-refundable"], Some(1)),
            ("Refundable", ["Flexible", "Non-refundable"], None),
            ("Double", ["Double Lake", "Double Garden"], None),
            ("Double Room", ["Single Room", "Suite"], None),
            ("", ["Single", "Double room"], None),
        ] {
            assert_eq!(closest(name, &others), expected, "{name}");
        }
    }
}
