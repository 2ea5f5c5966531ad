//! The price of each room and night of an offer.
//!
//! In a change, a room that keeps its room type and rate plan keeps its agreed price. If its guests change,
//! or it earns or loses a discount, the agreed price changes in the same proportion as the current price. For
//! example, a night was agreed at 80, and now sells at 100 for one guest and 125 for two. Adding a second
//! guest makes it 100.

use contracts::reservations::{Block, Night, RoomPrices, Stay};
use domain::party::RoomParty;
use domain::pricing::round;
use domain::{Currency, Date, RatePlan, RatePlanId, Rates, RoomUse, StayDates};

use super::discounts::{Discount, Discounts};

/// The stay to price.
pub(super) struct StayToPrice<'a> {
    pub stay: StayDates,
    /// The guests of each room.
    pub parties: Vec<RoomParty>,
    /// For rooms and nights without an agreed price.
    pub discounts: Discounts<'a>,
    /// The hotel's date. New rooms and nights get no promotion that has expired by then.
    pub today: Date,
    /// The booked stays that correspond to the first entries of `parties`.
    pub continued: Vec<&'a Stay>,
    /// The discounts on agreed prices, before and after the change.
    pub agreed: [Discounts<'a>; 2],
    /// The block whose prices, where it has any, replace the rate plan's.
    pub block: Option<&'a Block>,
}

/// The prices for a [`Quote`](contracts::reservations::Quote).
pub(super) struct Priced {
    pub nightly: Vec<i64>,
    pub room_prices: Vec<RoomPrices>,
    pub savings: i64,
    /// The amount of the discounts in `nightly` that the stay does not qualify for.
    pub unearned: i64,
    /// Whether some night has an agreed price or a promotion.
    pub can_have_code: bool,
}

impl StayToPrice<'_> {
    /// `None` if the rate plan has no price for some night.
    pub fn price<C>(&self, rates: &Rates<'_, C>, plan: &RatePlan) -> Option<Priced>
    where
        C: Fn(RatePlanId, Date) -> Option<i64>,
    {
        let dates = self.stay.check_in()..self.stay.check_out();
        let booked = self.continued.iter().flat_map(|stay| &stay.nights);
        let mut given_up: i64 =
            booked.filter(|night: &&Night| !dates.contains(&night.date)).map(|night| night.price).sum();
        let mut rooms = vec![Vec::new(); self.parties.len()];
        let mut savings = 0i64;
        let mut can_have_code = false;
        let mut unearned = 0i64;
        for night in self.stay.nights() {
            let agreed = |stay: &Stay| stay.agreed_price(night, (rates.room_type.id, plan.id));
            let is_free = self.continued.iter().all(|stay| agreed(stay).is_none_or(|price| price == 0));
            let fixed = self.block.and_then(|block| block.price(plan.id, night));
            for (index, (party, prices)) in self.parties.iter().zip(&mut rooms).enumerate() {
                let price = |party, (nights, promotion): Discount<'_>| {
                    fixed.or_else(|| rates.price(plan, night, RoomUse { party, nights, promotion }))
                };
                let discount = self.bookable(self.discounts.on(night));
                let current = price(party, discount)?;
                let (charged, earned) =
                    match self.continued.get(index).and_then(|stay| Some((stay, agreed(stay)?))) {
                        Some((stay, agreed)) => {
                            let [old, new] = self.agreed;
                            let after = price(party, new.on(night))?;
                            let earned = price(party, new.earned_on(night))?;
                            let (nights, promotion) = old.on(night);
                            let booked = RoomUse { party: &stay.party(), nights, promotion };
                            let before = fixed.or_else(|| rates.price(plan, night, booked)).unwrap_or(after);
                            can_have_code = true;
                            // Complimentary nights added by staff take over the price of dropped nights.
                            // Otherwise a guest could keep only the free ones.
                            let taken_over = if is_free { given_up.min(before) } else { 0 };
                            given_up -= taken_over;
                            let changed = |to| in_proportion(agreed + taken_over, before, to, rates.currency);
                            (changed(after), changed(earned))
                        }
                        None => {
                            let earned = self.bookable(self.discounts.earned_on(night));
                            (current, if earned == discount { current } else { price(party, earned)? })
                        }
                    };
                prices.push(charged);
                unearned = unearned.saturating_add((earned - charged).max(0));
                can_have_code |= discount.1.is_some();
                if self.continued.is_empty()
                    && (discount.1.is_some() || !plan.rules.stay_discounts.is_empty())
                {
                    savings = savings.saturating_add(price(party, (0, None))? - current);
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
        Some(Priced { nightly, room_prices, savings, unearned, can_have_code })
    }

    fn bookable<'a>(&self, (nights, promotion): Discount<'a>) -> Discount<'a> {
        (nights, promotion.filter(|one| one.book_until.is_none_or(|last| self.today <= last)))
    }
}

/// The agreed price after a change that takes the current price from `before` to `after`. It scales in
/// proportion, because subtracting the difference would make the room free once the hotel's prices had risen
/// enough.
fn in_proportion(agreed: i64, before: i64, after: i64, currency: Currency) -> i64 {
    if before == after {
        agreed
    } else if agreed == 0 || before == 0 {
        agreed.saturating_add(after - before).max(0)
    } else {
        round(i128::from(agreed) * i128::from(after), before.into(), currency)
    }
}
