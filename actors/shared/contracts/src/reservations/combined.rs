//! Bookings with different rooms. Their quote combines several parts, each a quote for identical rooms.

use domain::{RatePlanId, RoomTypeId, StayDates, TaxAmount};
use serde::{Deserialize, Serialize};

use super::{InvalidField, PartyError, Quote, ROOMS_MAX};
use crate::payments::rooms_text;

/// The maximum number of different offers in a new booking. Later, each room can become a separate part.
pub const PARTS_MAX: usize = 10;

/// Identical rooms that a guest has chosen as one part of a booking.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoomChoice {
    pub room_type: RoomTypeId,
    pub rate_plan: RatePlanId,
    pub stay: StayDates,
    pub rooms: u32,
    /// The number of guests, including children.
    pub guests: u32,
    /// The age of each child.
    pub children: Vec<u8>,
}

impl From<&Quote> for RoomChoice {
    fn from(quote: &Quote) -> Self {
        let Quote { room_type, rate_plan, stay, rooms, guests, .. } = *quote;
        Self { room_type, rate_plan, stay, rooms, guests, children: quote.children.clone() }
    }
}

impl Quote {
    /// Combines quotes into one for a new booking. The totals are added up, and the rooms keep their order.
    ///
    /// # Errors
    /// If there are too many quotes, they are for different hotels or blocks, or their dates span too many
    /// nights.
    pub fn combine(quotes: Vec<Self>) -> Result<Self, InvalidField> {
        let mut parts = Vec::new();
        let mut extras = Vec::new();
        let mut rooms = 0u16;
        for mut quote in quotes {
            extras.extend(quote.extras_after(rooms));
            rooms = rooms.saturating_add(quote.rooms as u16);
            quote = quote.with_extras(Vec::new());
            parts.extend_from_slice(quote.parts());
        }
        if parts.len() > PARTS_MAX {
            return Err(InvalidField::TooManyParts { max: PARTS_MAX as u32 });
        }
        if parts.iter().any(|part| part.block != parts[0].block) {
            return Err(InvalidField::OfferOfOtherBlock);
        }
        (0..).zip(&mut parts).for_each(|(number, part)| part.part_number = number);
        Ok(Self::of_parts(parts)?.with_extras(extras))
    }

    /// Combines parts, each a quote for identical rooms without extras.
    ///
    /// # Errors
    /// See [`Self::combine`].
    pub fn of_parts(mut parts: Vec<Self>) -> Result<Self, InvalidField> {
        if parts.len() == 1 {
            return Ok(parts.remove(0));
        }
        let lead = parts.iter().min_by_key(|part| part.is_kept);
        let lead = lead.ok_or(InvalidField::TooManyParts { max: PARTS_MAX as u32 })?;
        if parts.iter().any(|part| (part.hotel, part.currency) != (lead.hotel, lead.currency)) {
            return Err(InvalidField::OffersOfSeveralHotels);
        }
        let count = |of: fn(&Self) -> u32| parts.iter().map(of).fold(0, u32::saturating_add);
        let sum = |of: &dyn Fn(&Self) -> i64| parts.iter().map(of).fold(0, i64::saturating_add);
        if count(|part| part.rooms) > ROOMS_MAX {
            return Err(PartyError::Rooms.into());
        }
        let stay = span(&parts).ok_or(InvalidField::RoomsApart)?;
        let price = |part: &Self, night| {
            part.priced_nights().find(|(own, _)| *own == night).map_or(0, |(_, price)| price)
        };
        let mut children: Vec<_> = parts.iter().flat_map(|part| part.children.iter().copied()).collect();
        children.sort_unstable();
        let strictest =
            parts.iter().min_by_key(|part| (part.policy.penalty.is_zero(), part.policy.free_until));
        let mut policy = strictest.unwrap_or(lead).policy.clone();
        policy.guest_until =
            parts.iter().map(|part| part.policy.guest_until).fold(policy.guest_until, Ord::min);
        let whole = Self {
            room_name: distinct(&parts, |part| &part.room_name).join(", "),
            plan_name: distinct(&parts, |part| &part.plan_name).join(", "),
            stay,
            rooms: count(|part| part.rooms),
            guests: count(|part| part.guests),
            nightly: stay.nights().map(|night| sum(&|part| price(part, night))).collect(),
            taxes: added_up(parts.iter().flat_map(|part| &part.taxes)),
            total: sum(&|part| part.total),
            policy,
            expires_at: parts
                .iter()
                .filter(|part| !part.is_kept)
                .map(|part| part.expires_at)
                .fold(lead.expires_at, Ord::min),
            meal_plan: lead.meal_plan.filter(|_| parts.iter().all(|part| part.meal_plan == lead.meal_plan)),
            meal_amount: 0,
            taxes_at_hotel: added_up(parts.iter().flat_map(|part| &part.taxes_at_hotel)),
            children,
            nights_over: 0,
            untouched_nights: Vec::new(),
            room_prices: Vec::new(),
            promo_code: parts.iter().find_map(|part| part.promo_code.clone()),
            savings: sum(&|part| part.savings),
            payment: parts
                .iter()
                .map(|part| part.payment)
                .min_by_key(|payment| payment.due)
                .unwrap_or_default(),
            part_number: 0,
            is_kept: false,
            ..lead.clone()
        };
        Ok(Self { combined: parts, ..whole })
    }

    /// Recalculates the combined quote after its parts have changed.
    ///
    /// # Errors
    /// See [`Self::combine`].
    pub fn added_up(self) -> Result<Self, InvalidField> {
        if self.combined.is_empty() {
            return Ok(self);
        }
        let Self { combined, extras, nights_over, changed_room, expires_at, list_total, .. } = self;
        let sum = Self { nights_over, changed_room, expires_at, list_total, ..Self::of_parts(combined)? };
        Ok(sum.with_extras(extras))
    }

    /// The parts of a combined quote. A simple quote is its own only part.
    pub fn parts(&self) -> &[Self] {
        if self.combined.is_empty() { std::slice::from_ref(self) } else { &self.combined }
    }

    /// See [`Self::parts`] and [`Self::added_up`].
    pub fn parts_mut(&mut self) -> &mut [Self] {
        if self.combined.is_empty() { std::slice::from_mut(self) } else { &mut self.combined }
    }

    /// [`Self::priced_nights`] without the gap nights, on which no room is booked.
    pub fn nights_with_rooms(&self) -> impl Iterator<Item = (domain::Date, i64)> {
        let has = |part: &Self, night| (part.stay.check_in()..part.stay.check_out()).contains(&night);
        self.priced_nights().filter(move |(night, _)| self.parts().iter().any(|part| has(part, *night)))
    }

    /// The parts that are new or changed.
    pub fn changed_parts(&self) -> impl Iterator<Item = &Self> {
        self.parts().iter().filter(|part| !part.is_kept)
    }

    /// `Double`, `2 × Double`, or `Double, 2 × Twin`.
    pub fn rooms_text(&self) -> String {
        let text = |name| {
            rooms_text(
                self.parts().iter().filter(|part| part.room_name == name).map(|part| part.rooms).sum(),
                name,
            )
        };
        distinct(self.parts(), |part| &part.room_name).into_iter().map(text).collect::<Vec<_>>().join(", ")
    }
}

/// From the first check-in to the last check-out; `None` if that is too long. There may be gaps between the
/// parts.
fn span(parts: &[Quote]) -> Option<StayDates> {
    let check_in = parts.iter().map(|part| part.stay.check_in()).min()?;
    StayDates::new(check_in, parts.iter().map(|part| part.stay.check_out()).max()?).ok()
}

fn distinct(parts: &[Quote], name: fn(&Quote) -> &String) -> Vec<&str> {
    let mut names = Vec::new();
    for name in parts.iter().map(|part| name(part).as_str()) {
        if !names.contains(&name) {
            names.push(name);
        }
    }
    names
}

fn added_up<'a>(taxes: impl Iterator<Item = &'a TaxAmount>) -> Vec<TaxAmount> {
    let mut sums = Vec::new();
    taxes.for_each(|tax| tax.clone().add_to(&mut sums, 1));
    sums
}
