//! The price of each room and night of an offer.
//!
//! In a change, a room that keeps its room type and rate plan keeps its agreed price. If the change gives it other guests, or earns or
//! loses a discount, that price changes in the same proportion as the current one.

use contracts::reservations::{Night, RoomPrices, Stay};
use domain::party::RoomParty;
use domain::pricing::round;
use domain::{Currency, Date, Promotion, RatePlan, RatePlanId, Rates, RoomUse, StayDates};

/// The stay to price.
pub(super) struct Wanted<'a> {
    pub stay: StayDates,
    /// The guests of each room.
    pub parties: Vec<RoomParty>,
    /// For rooms and nights without an agreed price.
    pub promotion: Option<&'a Promotion>,
    /// The booked rooms that the first of `parties` continue.
    pub continued: Vec<&'a Stay>,
    /// The discounts of agreed prices before the change and after it.
    pub agreed: [Discounts<'a>; 2],
}

/// The length of a stay, and the promotion that applies to it.
pub(super) type Discounts<'a> = (u32, Option<&'a Promotion>);

/// The prices for a [`Quote`](contracts::reservations::Quote).
pub(super) struct Priced {
    pub nightly: Vec<i64>,
    pub room_prices: Vec<RoomPrices>,
    pub savings: i64,
    /// Whether some night has an agreed price.
    pub has_agreed: bool,
}

impl Wanted<'_> {
    /// `None` if the rate plan has no price for some night.
    pub fn price<C>(&self, rates: &Rates<'_, C>, plan: &RatePlan) -> Option<Priced>
    where
        C: Fn(RatePlanId, Date) -> Option<i64>,
    {
        let dates = self.stay.check_in()..self.stay.check_out();
        let booked = self.continued.iter().flat_map(|stay| &stay.nights);
        let mut given_up: i64 =
            booked.filter(|night: &&Night| !dates.contains(&night.date)).map(|night| night.price).sum();
        let (mut rooms, mut savings) = (vec![Vec::new(); self.parties.len()], 0i64);
        let mut has_agreed = false;
        for night in self.stay.nights() {
            let agreed = |stay: &Stay| stay.agreed_price(night, (rates.room_type.id, plan.id));
            let is_free = self.continued.iter().all(|stay| agreed(stay).is_none_or(|price| price == 0));
            for (index, (party, prices)) in self.parties.iter().zip(&mut rooms).enumerate() {
                let wanted = RoomUse { party, nights: self.stay.length(), promotion: self.promotion };
                let current = rates.price(plan, night, wanted)?;
                prices.push(match self.continued.get(index).and_then(|stay| Some((stay, agreed(stay)?))) {
                    Some((stay, agreed)) => {
                        let price = |party, (nights, promotion)| {
                            rates.price(plan, night, RoomUse { party, nights, promotion })
                        };
                        let booked_party = stay.party();
                        let after = price(party, self.agreed[1])?;
                        let before = price(&booked_party, self.agreed[0]).unwrap_or(after);
                        has_agreed = true;
                        // Nights that staff has added for free take over the price of those that are given up, or a guest could
                        // keep only the free ones.
                        let taken_over = if is_free { given_up.min(before) } else { 0 };
                        given_up -= taken_over;
                        in_proportion(agreed + taken_over, before, after, rates.currency)
                    }
                    None => current,
                });
                if self.continued.is_empty()
                    && (self.promotion.is_some() || !plan.rules.stay_discounts.is_empty())
                {
                    let full = rates.price(plan, night, RoomUse { party, nights: 0, promotion: None })?;
                    savings = savings.saturating_add(full - current);
                }
            }
        }
        let of_night =
            |night| rooms.iter().map(|prices: &Vec<i64>| prices[night]).fold(0, i64::saturating_add);
        let nightly = (0..self.stay.length() as usize).map(of_night).collect();
        let are_equal_parts =
            rooms.len() == 1 || (self.continued.is_empty() && rooms.iter().all(|room| *room == rooms[0]));
        let runs = rooms.chunk_by(|one, next| one == next).filter(|_| !are_equal_parts);
        let room_prices =
            runs.map(|run| RoomPrices { rooms: run.len() as u32, nightly: run[0].clone() }).collect();
        Some(Priced { nightly, room_prices, savings, has_agreed })
    }
}

/// The agreed price after a change that takes the current price from `before` to `after`. A difference in place of the proportion
/// would make a room free once the hotel has raised its prices enough.
fn in_proportion(agreed: i64, before: i64, after: i64, currency: Currency) -> i64 {
    if before == after {
        agreed
    } else if agreed == 0 || before == 0 {
        agreed.saturating_add(after - before).max(0)
    } else {
        round(i128::from(agreed) * i128::from(after), before.into(), currency)
    }
}
