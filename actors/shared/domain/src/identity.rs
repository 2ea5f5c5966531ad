//! Matches the entries of a new description to stored room types and rate plans, so that neither a new name nor a second
//! import adds rooms.
//!
//! An entry matches, in this order:
//! 1. the stored one with its id, if [`Ids::Stored`];
//! 2. the stored one with its reference;
//! 3. the stored one with its name, unless both have a reference;
//! 4. the stored one that was created under its name and was renamed since, unless it has a reference.
//!
//! All others are new. Unless it matches by its id, an entry without a reference or a meal plan leaves the stored one as it is.

use std::collections::BTreeSet;

use crate::{HotelId, RatePlan, RatePlanId, RoomType, RoomTypeId};

/// The meaning of the ids that new entries come with.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Ids {
    /// They were derived from names and references, which may have changed.
    Derived,
    /// Entries that were copied from stored ones have their ids.
    Stored,
}

/// The key by which room types and rate plans are matched.
struct Key<'a, Id> {
    id: Id,
    reference: Option<&'a str>,
    name: &'a str,
    active: bool,
}

fn room_type_key(RoomType { id, reference, name, active, .. }: &RoomType) -> Key<'_, RoomTypeId> {
    Key { id: *id, reference: reference.as_deref(), name, active: *active }
}

fn rate_plan_key(RatePlan { id, reference, name, active, .. }: &RatePlan) -> Key<'_, RatePlanId> {
    Key { id: *id, reference: reference.as_deref(), name, active: *active }
}

/// Gives the entries the ids of the stored room types and rate plans that they are about, and all others ids of their own.
pub fn adopt_room_types(hotel: HotelId, new: &mut [RoomType], stored: &[RoomType], ids: Ids) {
    let partners = matches(new, stored, ids, room_type_key, |name| RoomTypeId::of_name(hotel, name));
    let mut used: BTreeSet<_> = stored.iter().map(|room_type| room_type.id).collect();
    for (room_type, partner) in new.iter_mut().zip(partners) {
        let plans = match partner {
            Some(stored) => {
                if ids == Ids::Derived || room_type.id != stored.id {
                    room_type.reference = room_type.reference.take().or_else(|| stored.reference.clone());
                }
                room_type.id = stored.id;
                stored.rate_plans.as_slice()
            }
            None => {
                room_type.id = new_room_type_id(hotel, room_type, &used);
                used.insert(room_type.id);
                &[]
            }
        };
        adopt_rate_plans(room_type, plans, ids);
    }
}

/// Gives the rate plans of a room type the ids of the stored ones that they are about, and all others ids of their own.
pub fn adopt_rate_plans(room_type: &mut RoomType, stored: &[RatePlan], ids: Ids) {
    let id = room_type.id;
    let partners =
        matches(&room_type.rate_plans, stored, ids, rate_plan_key, |name| RatePlanId::of_name(id, name));
    let mut used: BTreeSet<_> = stored.iter().map(|plan| plan.id).collect();
    let position = |id| room_type.rate_plans.iter().position(|plan| plan.id == id);
    let bases: Vec<_> =
        room_type.rate_plans.iter().map(|plan| position(plan.rules.derived_from?.base)).collect();
    for (plan, partner) in room_type.rate_plans.iter_mut().zip(partners) {
        if let Some(stored) = partner {
            if ids == Ids::Derived || plan.id != stored.id {
                plan.meal_plan = plan.meal_plan.or(stored.meal_plan);
                plan.reference = plan.reference.take().or_else(|| stored.reference.clone());
            }
            plan.id = stored.id;
        } else {
            let derived = match &plan.reference {
                Some(reference) => RatePlanId::of_reference(id, reference),
                None => RatePlanId::of_name(id, &plan.name),
            };
            plan.id = unused(derived, &used, RatePlanId::another);
            used.insert(plan.id);
        }
    }
    let ids: Vec<_> = room_type.rate_plans.iter().map(|plan| plan.id).collect();
    for (plan, base) in room_type.rate_plans.iter_mut().zip(bases) {
        if let Some((derivation, base)) = plan.rules.derived_from.as_mut().zip(base) {
            derivation.base = ids[base];
        }
    }
}

/// The id of a new room type. `used` has the ids of the hotel's room types.
pub fn new_room_type_id(hotel: HotelId, room_type: &RoomType, used: &BTreeSet<RoomTypeId>) -> RoomTypeId {
    let derived = match &room_type.reference {
        Some(reference) => RoomTypeId::of_reference(hotel, reference),
        None => RoomTypeId::of_name(hotel, &room_type.name),
    };
    unused(derived, used, RoomTypeId::another)
}

/// An id that was derived from an earlier name or reference can be in use.
fn unused<T: Copy + Ord>(derived: T, used: &BTreeSet<T>, another: impl Fn(T) -> T) -> T {
    let mut id = derived;
    while used.contains(&id) {
        id = another(id);
    }
    id
}

/// Whether a new entry is the same as a stored one.
type Rule<'a, Id> = &'a dyn Fn(&Key<'_, Id>, &Key<'_, Id>) -> bool;

/// For each entry, the stored one that it is about. No stored one is matched twice.
fn matches<'a, T, Id: Copy + Ord>(
    new: &[T],
    stored: &'a [T],
    ids: Ids,
    key: fn(&T) -> Key<'_, Id>,
    id_of_name: impl Fn(&str) -> Id,
) -> Vec<Option<&'a T>> {
    // Names are unique on sale only, so those on sale come first.
    let (on_sale, off_sale): (Vec<&T>, Vec<&T>) = stored.iter().partition(|stored| key(stored).active);
    let stored: Vec<&T> = on_sale.into_iter().chain(off_sale).collect();
    let rules: [Rule<'_, Id>; 4] = [
        &|new, stored| ids == Ids::Stored && new.id == stored.id,
        &|new, stored| new.reference.is_some() && new.reference == stored.reference,
        &|new, stored| new.name == stored.name && (new.reference.is_none() || stored.reference.is_none()),
        // The name that the stored one had at its creation.
        &|new, stored| stored.reference.is_none() && stored.id == id_of_name(new.name),
    ];
    let mut partners: Vec<Option<&T>> = vec![None; new.len()];
    let mut matched = BTreeSet::new();
    for rule in rules {
        for (new, partner) in new.iter().zip(&mut partners).filter(|(_, partner)| partner.is_none()) {
            let is_same = |stored: &&T| !matched.contains(&key(stored).id) && rule(&key(new), &key(stored));
            *partner = stored.iter().copied().find(is_same);
            matched.extend(partner.map(|stored| key(stored).id));
        }
    }
    partners
}
