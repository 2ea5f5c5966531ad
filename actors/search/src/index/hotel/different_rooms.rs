//! The cheapest combination of different rooms, as `reservations` offers it: each room is priced as a stay of its own.

use domain::combination::{self, FreeRooms};
use domain::party::RoomParty;

use super::{CheapestOffer, IndexedHotel, Plan, Room};
use crate::index::StayQuery;

impl IndexedHotel {
    /// The cheapest combination with rate plans that suit, unless `equal` is as cheap.
    pub(super) fn different_rooms(
        &self,
        query: &StayQuery,
        suits: &dyn Fn(&Plan) -> bool,
        equal: Option<CheapestOffer>,
    ) -> Option<CheapestOffer> {
        if !combination::is_searched(query.guests, query.rooms) {
            return None;
        }
        let offer = |place: usize, party: &RoomParty| {
            self.equal_rooms(&query.of_room(party), place..place + 1, suits)
        };
        let free: Vec<_> = self.rooms.iter().map(|room| room.free(query)).collect();
        let total = |place, party: &RoomParty| Some(offer(place, party)?.total);
        let cheapest = combination::cheapest(
            (query.guests, &query.children),
            query.rooms,
            &free,
            &self.tourist_taxes,
            total,
        )?;
        if !combination::is_offered(
            &cheapest,
            equal.map(|equal| equal.total),
            self.added_taxes(),
            self.currency,
        ) {
            return None;
        }
        let mut offers = cheapest.rooms.iter().filter_map(|(place, party)| offer(*place, party));
        let mut all = CheapestOffer { total: cheapest.total, ..offers.next()? };
        for (nth, offer) in offers.enumerate() {
            all.nightly = all.nightly.saturating_add(offer.nightly);
            all.left = all.left.min(offer.left);
            all.others[nth] = Some((offer.room as u16, offer.plan as u16));
        }
        Some(all)
    }

    fn added_taxes(&self) -> usize {
        self.taxes.iter().filter(|tax| !tax.included).count()
    }

    /// The room type and the rate plan of an offer; for different rooms, of the first.
    pub fn offered(&self, offer: &CheapestOffer) -> (&Room, &Plan) {
        let room = &self.rooms[offer.room];
        (room, &room.plans[offer.plan])
    }

    /// The different rooms of an offer after the first.
    pub fn others(&self, offer: &CheapestOffer) -> impl Iterator<Item = (&Room, &Plan)> + use<'_> {
        offer.others.into_iter().flatten().map(|(room, plan)| {
            let room = &self.rooms[usize::from(room)];
            (room, &room.plans[usize::from(plan)])
        })
    }
}

impl Room {
    fn free(&self, query: &StayQuery) -> FreeRooms<'_> {
        FreeRooms {
            count: self.calendar.available(query.check_in, query.check_out),
            sleeps: self.sleeps,
            cots: self.cots,
            rate_plans: self.rules.as_ref().map_or(&[], |rules| rules.rate_plans()),
        }
    }
}
