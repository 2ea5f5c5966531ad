//! The prices of a room type whose rate plans have rules. They are calculated night by night, as `reservations` does.

use contracts::search::Night;
use domain::{Currency, Date, PriceRules, RatePlan, RatePlanId, Rates, RoomType, RoomUse};
use jiff::tz::TimeZone;

use crate::index::StayQuery;
use crate::index::calendar::Column;

/// A room type with all its rate plans, because one that is off sale can be the base of another.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct RuledRoom {
    room_type: RoomType,
    currency: Currency,
    zone: TimeZone,
    /// The prices of the calendar.
    prices: Vec<(RatePlanId, Column<i64>)>,
    /// [`Self::lowest`] of one room for one and for two adults: most lists show one of them for each hotel.
    usual_lowest: [Option<i64>; 2],
}

impl RuledRoom {
    /// `None` if no rate plan on sale has rules.
    pub fn new(room_type: &RoomType, currency: Currency, time_zone: &str) -> Option<Box<Self>> {
        let has_rules =
            room_type.rate_plans.iter().any(|plan| plan.active && plan.rules != PriceRules::default());
        has_rules.then(|| {
            let zone = TimeZone::get(time_zone).unwrap_or(TimeZone::UTC);
            let prices = room_type.rate_plans.iter().map(|plan| (plan.id, Column::default())).collect();
            let mut room =
                Self { room_type: room_type.clone(), currency, zone, prices, usual_lowest: [None; 2] };
            room.usual_lowest = [1, 2].map(|adults| room.calculate_lowest(adults, &[], 1));
            Box::new(room)
        })
    }

    /// The rules of the rate plan with this position in the room type.
    pub fn of_plan(&self, plan: usize) -> &PriceRules {
        &self.room_type.rate_plans[plan].rules
    }

    pub fn rate_plans(&self) -> &[RatePlan] {
        &self.room_type.rate_plans
    }

    /// The date at the hotel.
    pub fn today(&self, query: &StayQuery) -> Date {
        query.today(&self.zone)
    }

    /// The price of a night for all rooms; `None` if it is not sold.
    pub fn night_price(&self, query: &StayQuery, plan: usize, night: Date) -> Option<i64> {
        let rates = self.rates();
        let plan = &self.room_type.rate_plans[plan];
        query.parties.iter().try_fold(0i64, |sum, (party, rooms)| {
            let price = rates.price(plan, night, RoomUse { party, nights: query.nights, promotion: None })?;
            Some(sum.saturating_add(price.saturating_mul(*rooms)))
        })
    }

    /// The lowest seasonal price of a night for all rooms.
    pub fn lowest(&self, guests: u32, children: &[u8], rooms: u32) -> Option<i64> {
        match (guests, children, rooms) {
            (1 | 2, [], 1) => self.usual_lowest[guests as usize - 1],
            _ => self.calculate_lowest(guests, children, rooms),
        }
    }

    fn calculate_lowest(&self, guests: u32, children: &[u8], rooms: u32) -> Option<i64> {
        let rates = self.rates();
        let parties = domain::party::distribute(guests, children, rooms);
        let price = |plan| {
            parties.iter().map(|party| rates.lowest(plan, Some(party)).max(0)).fold(0, i64::saturating_add)
        };
        self.on_sale().map(price).min()
    }

    /// Lowers the floor of each month to a price that no room is below.
    pub fn lower(&self, floors: &mut [i64; 12]) {
        let by_month = |(id, prices): &(RatePlanId, Column<i64>)| {
            let mut lowest = [None::<i64>; 12];
            for (day, price) in prices.all() {
                let month = &mut lowest[Date(*day).month0()];
                *month = Some(month.map_or(*price, |known| known.min(*price)));
            }
            (*id, lowest)
        };
        let lowest: Vec<_> = self.prices.iter().map(by_month).collect();
        for (month, floor) in floors.iter_mut().enumerate() {
            let lowest_set = |plan| lowest.iter().find(|(id, _)| *id == plan)?.1[month];
            *floor = self
                .on_sale()
                .map(|plan| self.rates().floor(plan, month, &lowest_set))
                .fold(*floor, i64::min);
        }
    }

    /// Sets a night. Returns whether its prices have changed.
    pub fn set_night(&mut self, date: Date, night: &Night) -> bool {
        let currency = self.currency;
        self.prices.iter_mut().fold(false, |changed, (plan, prices)| {
            let price = night.prices.iter().find(|(id, _)| id == plan);
            prices.set(date.0, price.map(|(_, price)| domain::pricing::round((*price).into(), 1, currency)))
                || changed
        })
    }

    /// Removes past nights. Returns whether prices have changed.
    pub fn forget(&mut self, before: Date) -> bool {
        self.prices.iter_mut().fold(false, |changed, (_, prices)| prices.forget(before.0) || changed)
    }

    fn on_sale(&self) -> impl Iterator<Item = &RatePlan> {
        self.room_type.rate_plans.iter().filter(|plan| plan.active)
    }

    fn rates(&self) -> Rates<'_, impl Fn(RatePlanId, Date) -> Option<i64>> {
        let calendar = |plan, night: Date| {
            let (_, prices) = self.prices.iter().find(|(id, _)| *id == plan)?;
            prices.between(night.0, night.0).first().map(|(_, price)| *price)
        };
        Rates { room_type: &self.room_type, currency: self.currency, calendar }
    }
}
