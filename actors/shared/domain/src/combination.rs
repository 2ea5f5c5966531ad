//! The cheapest way to put a party into rooms of different types. Search and offers both find it here.
//!
//! Children whom the hotel's prices and taxes do not tell apart form a class, so a group of guests is one number for each class. Each free
//! room is then an item of a knapsack whose capacity is the party.

use crate::party::{INFANT_BELOW_AGE, RoomParty, beds_needed};
use crate::{Currency, RatePlan, TouristTax};

/// The most rooms for which a combination is searched.
pub const ROOMS_MAX: u32 = 4;

/// The most guests for whom a combination is searched.
pub const GUESTS_MAX: u32 = 10;

/// The free rooms of a type.
#[derive(Debug, Clone, Copy)]
pub struct FreeRooms<'a> {
    pub count: u32,
    pub sleeps: u32,
    pub cots: u8,
    /// Its rate plans, as far as they have prices for children.
    pub rate_plans: &'a [RatePlan],
}

/// Rooms for a party.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Combination {
    /// The sum of the rooms' totals, in minor units.
    pub total: i64,
    /// For each room, the index of its type in the list that was given, and its guests. The fullest room is first.
    pub rooms: Vec<(usize, RoomParty)>,
}

/// Whether a combination is searched for so many guests and rooms.
pub const fn is_searched(guests: u32, rooms: u32) -> bool {
    rooms >= 2 && rooms <= ROOMS_MAX && guests >= rooms && guests <= GUESTS_MAX
}

/// Whether a combination is offered beside equal rooms, of which the cheapest cost `equal`. Each of its rooms has the added `taxes`
/// rounded separately, so the same rooms can seem a little cheaper.
pub fn is_offered(combination: &Combination, equal: Option<i64>, taxes: usize, currency: Currency) -> bool {
    let rounding = (combination.rooms.len() * taxes) as i64 * currency.rounding_increment();
    equal.is_none_or(|equal| combination.total.saturating_add(rounding) < equal)
}

/// The cheapest combination of exactly `rooms` rooms; of equal ones, that which spreads the guests most evenly. Each room has an
/// adult as far as there are adults, and no infant sleeps without one.
///
/// `total` returns the lowest total of one room, by the index of its type, for guests who fit into it. It is called
/// once for each type and kind of party.
pub fn cheapest(
    (guests, children): (u32, &[u8]),
    rooms: u32,
    room_types: &[FreeRooms<'_>],
    tourist_taxes: &[TouristTax],
    mut total: impl FnMut(usize, &RoomParty) -> Option<i64>,
) -> Option<Combination> {
    if !is_searched(guests, rooms) {
        return None;
    }
    let party = Classes::new(guests, children, room_types, tourist_taxes);
    let rooms = rooms as usize;
    let parties: Vec<_> = (1..party.groups.len())
        .map(|group| (group, party.clone().take(group)))
        .filter(|(_, room)| party.may_share(room, rooms))
        .collect();
    // By the number of rooms and the guests in them.
    let mut best = vec![vec![None::<Partial>; party.groups.len()]; rooms + 1];
    best[0][0] = Some(Partial::default());
    for (index, free) in room_types.iter().enumerate().filter(|(_, free)| free.count > 0) {
        let priced = |(group, room): &(usize, RoomParty)| {
            let size = room.adults + room.children.len() as u32;
            let fits = free.sleeps >= beds_needed(size, &room.children, free.cots, 1);
            let price = fits.then(|| total(index, room))??;
            Some((*group, price, size * size))
        };
        let options: Vec<_> = parties.iter().filter_map(priced).collect();
        for _ in 0..rooms.min(free.count as usize) {
            // Downwards, so that this free room is used once.
            for taken in (0..rooms).rev() {
                for placed in 0..party.groups.len() {
                    let Some(before) = best[taken][placed] else { continue };
                    for (group, price, crowding) in
                        options.iter().filter(|(group, ..)| party.has_both(placed, *group))
                    {
                        let mut after = before;
                        after.cost = (before.cost.0.saturating_add(*price), before.cost.1 + crowding);
                        after.rooms[taken] = (index, *group);
                        let known = &mut best[taken + 1][placed + group];
                        if known.is_none_or(|known| after.cost < known.cost) {
                            *known = Some(after);
                        }
                    }
                }
            }
        }
    }
    let cheapest = (*best[rooms].last()?)?;
    let mut left = party;
    let mut rooms: Vec<_> =
        cheapest.rooms[..rooms].iter().map(|(index, group)| (*index, left.take(*group))).collect();
    rooms.sort_by_key(|(_, room)| std::cmp::Reverse(room.adults + room.children.len() as u32));
    Some(Combination { total: cheapest.cost.0, rooms })
}

/// Some of the rooms of a combination.
#[derive(Clone, Copy, Default)]
struct Partial {
    /// The total, and the sum of the squares of the numbers of guests.
    cost: (i64, u32),
    /// The index of the room type, and the group.
    rooms: [(usize, usize); ROOMS_MAX as usize],
}

/// A party by classes. The index of a group has its counts as digits, so the index of two groups together is their sum.
#[derive(Clone)]
struct Classes {
    adults: u32,
    /// The ages in each class of children, ascending.
    children: Vec<Vec<u8>>,
    /// Every part of the party, as its number of adults and of each class of children. The last is the whole party.
    groups: std::rc::Rc<[Vec<u32>]>,
}

impl Classes {
    fn new(guests: u32, children: &[u8], room_types: &[FreeRooms<'_>], taxes: &[TouristTax]) -> Self {
        let plans = || room_types.iter().flat_map(|free| free.rate_plans);
        let limits = || plans().flat_map(|plan| &plan.rules.child_amounts).map(|band| band.below_age);
        let is_same_class = |younger: &u8, older: &u8| {
            let exempt = taxes.iter().filter_map(|tax| tax.exempt_below_age);
            limits()
                .chain(exempt)
                .chain([INFANT_BELOW_AGE])
                .all(|limit| (*younger < limit) == (*older < limit))
        };
        let mut ages = children.to_vec();
        ages.sort_unstable();
        let adults = guests.saturating_sub(ages.len() as u32);
        let children: Vec<_> = ages.chunk_by(is_same_class).map(<[u8]>::to_vec).collect();
        let mut groups = vec![Vec::new()];
        for size in [adults].into_iter().chain(children.iter().map(|class| class.len() as u32)) {
            let with = |count| groups.iter().map(move |group| [group.as_slice(), &[count]].concat());
            groups = (0..=size).flat_map(with).collect();
        }
        Self { adults, children, groups: groups.into() }
    }

    /// Removes the children of a group, and returns its guests.
    fn take(&mut self, group: usize) -> RoomParty {
        let counts = &self.groups[group];
        let taken = self
            .children
            .iter_mut()
            .zip(&counts[1..])
            .flat_map(|(class, count)| class.drain(..*count as usize));
        RoomParty { adults: counts[0], children: taken.collect() }
    }

    fn may_share(&self, room: &RoomParty, rooms: usize) -> bool {
        if self.adults as usize >= rooms {
            return room.adults > 0;
        }
        room.adults == 1 || (room.adults == 0 && room.children.iter().all(|age| *age >= INFANT_BELOW_AGE))
    }

    /// Whether the party has enough guests for both groups.
    fn has_both(&self, one: usize, other: usize) -> bool {
        let all = &self.groups[self.groups.len() - 1];
        all.iter()
            .zip(&self.groups[one])
            .zip(&self.groups[other])
            .all(|((all, one), other)| one + other <= *all)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    /// A price that depends on the type, the adults, and the children who are no infants.
    fn price(amounts: &[(u32, u32, i64)], index: usize, room: &RoomParty) -> i64 {
        let older = room.children.iter().filter(|age| **age >= INFANT_BELOW_AGE).count() as i64;
        amounts[index].2 + 7 * i64::from(room.adults.pow(2)) + (index as i64 + 1) * older
    }

    proptest! {
        #[test]
        fn no_assignment_of_guests_to_rooms_is_cheaper(
            types in prop::collection::vec((0..3u32, 1..4u32, 10..60i64), 1..4),
            adults in 1..4u32, children in prop::collection::vec(0..5u8, 0..3), rooms in 2..4u32,
        ) {
            let guests = adults + children.len() as u32;
            let free: Vec<_> =
                types.iter().map(|(count, sleeps, _)| FreeRooms { count: *count, sleeps: *sleeps, cots: 1, rate_plans: &[] }).collect();
            let digits = |number: u32, base: u32, count: u32| (0..count).map(move |place| (number / base.pow(place) % base) as usize);
            let total = |chosen: u32, placed: u32| {
                let chosen: Vec<_> = digits(chosen, types.len() as u32, rooms).collect();
                let mut parties = vec![RoomParty { adults: 0, children: Vec::new() }; rooms as usize];
                for (guest, room) in digits(placed, rooms, guests).enumerate() {
                    match children.get(guest) {
                        Some(age) => parties[room].children.push(*age),
                        None => parties[room].adults += 1,
                    }
                }
                let with_adults = parties.iter().filter(|room| room.adults > 0).count() as u32;
                let is_allowed = |(index, room): (&usize, &RoomParty)| {
                    let size = room.adults + room.children.len() as u32;
                    size > 0
                        && beds_needed(size, &room.children, 1, 1) <= free[*index].sleeps
                        && chosen.iter().filter(|other| *other == index).count() as u32 <= free[*index].count
                        && (room.adults > 0 || room.children.iter().all(|age| *age >= INFANT_BELOW_AGE))
                };
                (with_adults == adults.min(rooms) && chosen.iter().zip(&parties).all(is_allowed))
                    .then(|| chosen.iter().zip(&parties).map(|(index, room)| price(&types, *index, room)).sum::<i64>())
            };
            let all = (0..(types.len() as u32).pow(rooms)).flat_map(|chosen| (0..rooms.pow(guests)).map(move |placed| (chosen, placed)));
            let found = cheapest((guests, &children), rooms, &free, &[], |index, room| Some(price(&types, index, room)));
            prop_assert_eq!(found.as_ref().map(|found| found.total), all.filter_map(|(chosen, placed)| total(chosen, placed)).min());
            if let Some(found) = found {
                prop_assert_eq!(found.rooms.iter().map(|(index, room)| price(&types, *index, room)).sum::<i64>(), found.total);
            }
        }
    }
}
