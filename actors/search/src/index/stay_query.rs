//! A query for a stay, and seasonal prices of its nights, grouped by month and weekday.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use domain::party::{RoomParty, distribute};
use domain::tourist_tax::Occupancy;
use domain::{Currency, Date, SeasonFactors, StayDates, pricing};
use jiff::tz::TimeZone;
use protocol::Timestamp;

use super::local_date;

type RoomKey = (u32, Vec<u8>);

/// A query for rooms for a stay.
#[derive(Debug)]
pub(crate) struct StayQuery {
    pub stay: StayDates,
    pub check_in: i32,
    pub check_out: i32,
    pub nights: u32,
    pub guests: u32,
    pub rooms: u32,
    /// The age of each child among the guests.
    pub children: Vec<u8>,
    /// The guests of a room, and the number of such rooms.
    pub parties: Vec<(RoomParty, i64)>,
    /// The time of the query, for advance-purchase windows.
    now: Timestamp,
    /// The number of nights by month and weekday: at most 21 combinations.
    pub kinds: Vec<(u8, u8, i64)>,
    /// The last result of [`Self::today`]: most hotels of a search are in one zone.
    today: RefCell<Option<(TimeZone, Date)>>,
    /// The results of [`Self::of_room`], by adults and children: each hotel asks for the same few.
    of_rooms: RefCell<BTreeMap<RoomKey, Rc<Self>>>,
}

impl StayQuery {
    /// A query for rooms for a stay.
    pub fn new(stay: StayDates, guests: u32, children: &[u8], rooms: u32, now: Timestamp) -> Self {
        let mut kinds: Vec<(u8, u8, i64)> = Vec::new();
        for night in stay.nights() {
            let month = night.month0() as u8;
            let weekday = night.weekday0() as u8;
            match kinds.iter_mut().find(|kind| (kind.0, kind.1) == (month, weekday)) {
                Some(kind) => kind.2 += 1,
                None => kinds.push((month, weekday, 1)),
            }
        }
        let check_in = stay.check_in().0;
        let check_out = stay.check_out().0;
        let parties = distribute(guests, children, rooms);
        let parties =
            parties.chunk_by(|one, next| one == next).map(|run| (run[0].clone(), run.len() as i64)).collect();
        let nights = stay.length();
        let children = children.to_vec();
        Self {
            stay,
            check_in,
            check_out,
            nights,
            guests,
            rooms,
            children,
            parties,
            now,
            kinds,
            today: RefCell::default(),
            of_rooms: RefCell::default(),
        }
    }

    /// The same stay for one room with these guests.
    pub fn of_room(&self, party: &RoomParty) -> Rc<Self> {
        let mut known = self.of_rooms.borrow_mut();
        let query = known.entry((party.adults, party.children.clone()));
        Rc::clone(query.or_insert_with(|| Rc::new(self.for_party(party))))
    }

    fn for_party(&self, party: &RoomParty) -> Self {
        let guests = party.adults + party.children.len() as u32;
        let parties = distribute(guests, &party.children, 1).into_iter().map(|party| (party, 1)).collect();
        Self {
            guests,
            rooms: 1,
            children: party.children.clone(),
            parties,
            kinds: self.kinds.clone(),
            today: RefCell::default(),
            of_rooms: RefCell::default(),
            ..*self
        }
    }

    /// The date in a zone at the time of the query.
    pub fn today(&self, zone: &TimeZone) -> Date {
        let mut last = self.today.borrow_mut();
        match &*last {
            Some((known, date)) if known == zone => *date,
            _ => last.insert((zone.clone(), local_date(zone, self.now))).1,
        }
    }

    /// Who stays for how long.
    pub fn occupancy(&self) -> Occupancy<'_> {
        Occupancy {
            check_in: self.stay.check_in(),
            nights: self.nights,
            guests: self.guests,
            children: &self.children,
        }
    }

    /// The price of a room for all nights by the season, without calendar prices.
    pub fn by_season(&self, amount: i64, season: &SeasonFactors, currency: Currency) -> i64 {
        self.kinds.iter().fold(0i64, |sum, (month, weekday, count)| {
            let price = night_price(
                amount,
                season.months[usize::from(*month)],
                season.weekdays[usize::from(*weekday)],
                currency,
            );
            sum.saturating_add(price.saturating_mul(*count))
        })
    }

    /// The number of nights in each month.
    pub fn nights_by_month(&self) -> [i64; 12] {
        let mut nights = [0; 12];
        for (month, _, count) in &self.kinds {
            nights[usize::from(*month)] += count;
        }
        nights
    }
}

/// An amount times the season factors of a month and a weekday.
pub(crate) fn night_price(amount: i64, month: u16, weekday: u16, currency: Currency) -> i64 {
    pricing::seasonal(amount, u64::from(month) * u64::from(weekday), currency)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn each_zone_has_its_own_date() {
        let stay = StayDates::new(Date(10), Date(11)).unwrap();
        let query = StayQuery::new(stay, 1, &[], 1, Timestamp(0));
        let zones = ["Europe/Berlin", "Europe/Berlin", "America/Lima", "Europe/Berlin"];
        assert_eq!(zones.map(|zone| query.today(&TimeZone::get(zone).unwrap()).0), [0, 0, -1, 0]);
    }

    proptest! {
        #[test]
        fn the_price_by_season_is_the_sum_of_the_exact_prices_of_the_nights(
            amount in prop_oneof![0..100_000i64, 0..i64::MAX], months: [u16; 12], weekdays: [u16; 7], day in 10_000..30_000i32,
            length in 1..=60i32, code in prop_oneof!["EUR", "KWD", "MGA"],
        ) {
            let currency: Currency = code.parse().unwrap();
            let season = SeasonFactors { months, weekdays };
            let stay = StayDates::new(Date(day), Date(day + length)).unwrap();
            let exact = |night| pricing::round(i128::from(amount) * i128::from(season.factor(night)), 1_000_000, currency);
            let query = StayQuery::new(stay, 1, &[], 1, Timestamp(0));
            prop_assert_eq!(query.by_season(amount, &season, currency), stay.nights().map(exact).fold(0i64, i64::saturating_add));
        }
    }
}
