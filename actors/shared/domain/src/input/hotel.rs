//! The one input type for a hotel, which imports, REST and the desk share.

use std::collections::BTreeSet;

use input::{Code, Faults, Input, List};

use super::rate_plan::{self, RatePlanInput};
use crate::identity::{self, Ids};
use crate::{Extra, ExtraId, Hotel, RoomType};

/// A hotel, with the members of an import line.
///
/// [`Self::resolve`] makes the hotel of it.
#[derive(Debug, Clone, PartialEq, Input)]
#[input(name = "Hotel", check = Self::check_names)]
pub struct HotelInput {
    /// Without its room types.
    #[input(flatten)]
    pub hotel: Hotel,
    /// The room types.
    #[input(List<RoomTypeInput, 1, { Hotel::ROOM_TYPES_MAX }>, fixed)]
    pub room_types: Vec<RoomTypeInput>,
}

/// A room type. In an import, it updates the one with its reference, else with its name.
#[derive(Debug, Clone, PartialEq, Input)]
#[input(name = "HotelRoomType", check = Self::check_names)]
pub struct RoomTypeInput {
    /// Without its rate plans.
    #[input(flatten)]
    pub room_type: RoomType,
    /// The rate plans. Stored ones that a request lacks go off sale.
    #[input(List<RatePlanInput, 0, { RoomType::RATE_PLANS_MAX }>)]
    pub rate_plans: Vec<RatePlanInput>,
}

impl HotelInput {
    /// A stored hotel, to be changed. Its room types and rate plans keep their ids under new names.
    pub fn of(hotel: &Hotel) -> Self {
        let room_type = |stored: &RoomType| RoomTypeInput {
            room_type: RoomType { rate_plans: Vec::new(), ..stored.clone() },
            rate_plans: stored
                .rate_plans
                .iter()
                .map(|plan| RatePlanInput::from_stored(plan, stored))
                .collect(),
        };
        let room_types = hotel.room_types.iter().map(room_type).collect();
        Self { hotel: Hotel { room_types: Vec::new(), ..hotel.clone() }.with_listed_taxes(), room_types }
    }

    /// A stored hotel, to be read: named terms are spelled out too.
    pub fn shown(hotel: &Hotel) -> Self {
        let mut shown = Self::of(hotel);
        for input in shown.rate_plans() {
            input.cancellation = Some(input.plan.cancellation.clone());
            input.payment = Some(input.plan.payment);
        }
        shown
    }

    /// A stored hotel, to be imported elsewhere: its prices of 0 are meant.
    pub fn exported(hotel: &Hotel) -> Self {
        let mut exported = Self::shown(hotel);
        for input in exported.rate_plans() {
            input.allow_zero_price = rate_plan::gets_zero_price(&input.plan, None);
        }
        exported
    }

    /// The rate plans of all room types.
    pub fn rate_plans(&mut self) -> impl Iterator<Item = &mut RatePlanInput> {
        self.room_types.iter_mut().flat_map(|room_type| &mut room_type.rate_plans)
    }

    /// The hotel that replaces `stored`. Its room types and rate plans are in the order of the input.
    ///
    /// # Errors
    /// The `faults` of reading the input, with those between its parts.
    pub fn resolve(mut self, stored: Option<&Hotel>, mut faults: Faults) -> Result<Hotel, Faults> {
        self.identify(stored);
        self.rename_room_types_of_charges(stored, &mut faults);
        super::taxes::resolve(&mut self.hotel, stored, &mut faults);
        self.hotel.check_acknowledgements(stored, &mut faults);
        let mut room_types = Vec::new();
        for (index, RoomTypeInput { mut room_type, rate_plans }) in self.room_types.into_iter().enumerate() {
            faults.at(&format!("room_types/{index}"), |faults| {
                for (index, input) in rate_plans.iter().enumerate() {
                    let path = format!("rate_plans/{index}");
                    let is_sold = room_type.active && input.plan.active;
                    let plan = faults.at(&path, |faults| input.resolve(&self.hotel, is_sold, faults));
                    room_type.rate_plans.push(plan);
                }
                rate_plan::derive(&mut room_type, &rate_plans, faults);
                // Prices cannot be calculated from rules that are invalid.
                if faults.is_empty() {
                    rate_plan::refuse_negative_prices(&room_type, faults);
                }
                if faults.is_empty() {
                    rate_plan::refuse_zero_prices(&room_type, &rate_plans, stored, faults);
                }
            });
            room_types.push(room_type);
        }
        faults.or(Hotel { room_types, ..self.hotel })
    }

    /// Gives each room type, rate plan, extra and article the id of the stored one that it is about, or a new one.
    pub fn identify(&mut self, stored: Option<&Hotel>) {
        identify_items(&mut self.hotel, stored);
        let whole = |input: &RoomTypeInput| RoomType {
            rate_plans: input.rate_plans.iter().map(|input| input.plan.clone()).collect(),
            ..input.room_type.clone()
        };
        let mut room_types: Vec<_> = self.room_types.iter().map(whole).collect();
        let stored = stored.map_or(&[][..], |hotel| &hotel.room_types);
        identity::adopt_room_types(self.hotel.id, &mut room_types, stored, Ids::Stored);
        for (input, mut room_type) in self.room_types.iter_mut().zip(room_types) {
            let plans = input.rate_plans.iter_mut().zip(room_type.rate_plans.drain(..));
            plans.for_each(|(input, plan)| input.plan = plan);
            input.room_type = room_type;
        }
    }

    /// Compulsory charges keep their room types under new names. A list that is new or has changed must name known ones.
    fn rename_room_types_of_charges(&mut self, stored: Option<&Hotel>, faults: &mut Faults) {
        let (old_types, old_extras) =
            stored.map_or((&[][..], &[][..]), |hotel| (&hotel.room_types[..], &hotel.extras[..]));
        let new_types = || self.room_types.iter().map(|input| &input.room_type);
        for (index, extra) in self.hotel.extras.iter_mut().enumerate() {
            let is_same = |old: &Extra| old.id == extra.id && old.room_type_names == extra.room_type_names;
            let is_unchanged = old_extras.iter().any(is_same);
            for name in &mut extra.room_type_names {
                let old = old_types.iter().find(|old| old.name == *name);
                if !is_unchanged {
                    let is_known = old.is_some() || new_types().any(|new| new.name == *name);
                    let unknown = Code::new("unknown-name").with("name", name.clone());
                    faults.require(&format!("extras/{index}/room_type_names"), is_known, unknown);
                }
                let is_taken = !is_unchanged && new_types().any(|new| new.name == *name);
                let renamed = old.and_then(|old| new_types().find(|new| new.id == old.id));
                if let Some(renamed) = renamed.filter(|_| !is_taken) {
                    name.clone_from(&renamed.name);
                }
            }
        }
    }

    /// Stored entries that are off sale can repeat a name.
    fn check_names(&self, faults: &mut Faults) {
        let all = || self.room_types.iter().map(|input| &input.room_type);
        let names = all().map(|one| (one.active || one.id.0 == 0).then_some(&one.name));
        faults.require_unique("room_types", "name", names);
        faults.require_unique("room_types", "reference", all().map(|one| one.reference.as_ref()));
    }
}

/// Gives each extra and article without an id that of the stored one with its name, or else a new one.
fn identify_items(hotel: &mut Hotel, stored: Option<&Hotel>) {
    let hotel_id = hotel.id;
    let articles = hotel.articles.iter_mut().map(|one| (&mut one.id, &one.name));
    let mut items: Vec<_> =
        hotel.extras.iter_mut().map(|one| (&mut one.id, &one.name)).chain(articles).collect();
    let mut taken: BTreeSet<ExtraId> = items.iter().map(|(id, _)| **id).collect();
    for old in stored.into_iter().flat_map(Hotel::postable_items) {
        if let Some((id, _)) = items.iter_mut().find(|(id, name)| id.0 == 0 && **name == old.name)
            && taken.insert(old.id)
        {
            **id = old.id;
        }
    }
    // An item that was renamed may have the id that follows from this name.
    for (id, name) in items.into_iter().filter(|(id, _)| id.0 == 0) {
        *id = ExtraId::of_name(hotel_id, name);
        while !taken.insert(*id) {
            *id = ExtraId::of_name(hotel_id, &id.to_string());
        }
    }
}

impl RoomTypeInput {
    fn check_names(&self, faults: &mut Faults) {
        let all = || self.rate_plans.iter().map(|input| &input.plan);
        let names = all().map(|one| (one.active || one.id.0 == 0).then_some(&one.name));
        faults.require_unique("rate_plans", "name", names);
        faults.require_unique("rate_plans", "reference", all().map(|one| one.reference.as_ref()));
    }
}
