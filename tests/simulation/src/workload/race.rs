//! Clients at all nodes compete for the last rooms of a night, during faults. Their history has to be linearizable.

use std::sync::Arc;

use contracts::reservations::{
    CalendarChange, Cancel, GetCalendar, GetManagedHotel, GetOffers, Guest, Hold, Nights, Quote, Refusal,
    SetCalendar,
};
use domain::{ReservationId, StayDates};
use group::{Call, Failure};
use replica::Node;
use reservations::Reservations;

use super::fixtures::{administrator, hotel_id};
use crate::cluster::{Fault, NODES, SHARDS, Spawned};
use crate::linearizability::{Completed, Operation, is_linearizable};
use crate::world::{PATIENCE_MILLIS, World};
use crate::{Violation, machine, trace};

/// With the allowance for overbooking.
const ROOMS: u32 = 2;
/// Each client's operations begin over this time, in milliseconds: longer than a failover takes.
const DURATION_MILLIS: i64 = 2_500;
const OPERATIONS_OF_CLIENT: i64 = 12;

#[derive(Debug, Clone, Copy)]
enum Intent {
    Hold,
    Cancel(ReservationId),
    Read,
}

/// `None` if the cluster was not available.
type Attempt = Result<Option<(Operation, Option<ReservationId>)>, Violation>;

#[derive(Default)]
struct Client {
    held: Vec<ReservationId>,
    next_at: i64,
    /// Its request, with its key and its start, and the attempt in progress.
    asking: Option<(Intent, u128, i64, Spawned<Attempt>)>,
}

impl World {
    pub fn race(&mut self) -> Result<(), Violation> {
        let Some(quote) = self.last_rooms()? else { return Ok(()) };
        let (begun, mut history) = (machine::elapsed(), Vec::new());
        let leader = self.cluster.leader(&format!("reservations/{}", quote.hotel.slot().shard(SHARDS)));
        if let Some(leader) = leader.filter(|_| !self.is_calm) {
            self.cluster.schedule(Fault::episode(leader, begun + self.rng.between(0, 300), &mut self.rng));
        }
        let mut clients: [Client; NODES] = Default::default();
        while machine::elapsed() < begun + DURATION_MILLIS
            || clients.iter().any(|client| client.asking.is_some())
        {
            for (node, client) in clients.iter_mut().enumerate() {
                history.extend(self.advance(node, client, &quote, begun + DURATION_MILLIS)?);
            }
            if machine::elapsed() > begun + PATIENCE_MILLIS {
                return Err("a hold is not answered for a minute".to_owned());
            }
            self.cluster.tick()?;
        }
        trace::note(format_args!("a race of {} operations has ended", history.len()));
        if is_linearizable(&history, ROOMS) {
            Ok(())
        } else {
            Err(format!("holds are not linearizable: {history:?}"))
        }
    }

    /// Lets a client take its reply, repeat its request, or begin another one.
    fn advance(
        &mut self,
        node: usize,
        client: &mut Client,
        quote: &Quote,
        until: i64,
    ) -> Result<Option<Completed>, Violation> {
        let now = machine::elapsed();
        if now < client.next_at || client.asking.as_mut().is_some_and(|(.., attempt)| !attempt.has_ended()) {
            return Ok(None);
        }
        let (intent, key, invoked_at) = match client.asking.take() {
            Some((intent, key, invoked_at, attempt)) => match attempt.result().transpose()?.flatten() {
                Some((operation, held)) => {
                    client.held.extend(held);
                    client.next_at =
                        now + DURATION_MILLIS / OPERATIONS_OF_CLIENT / 2 * self.rng.between(1, 3);
                    return Ok(Some(Completed { operation, during: invoked_at..=now }));
                }
                None => (intent, key, invoked_at),
            },
            None if now >= until => return Ok(None),
            None if self.rng.chance(45) => (Intent::Read, 0, now),
            None => (client.held.pop().map_or(Intent::Hold, Intent::Cancel), self.rng.wide(), now),
        };
        let (call, quote) = (self.call_by(&administrator(), Some(key)), quote.clone());
        // Its node may be cut off for good.
        let node = (node + ((now - invoked_at) / 10_000) as usize) % NODES;
        let attempt = self.cluster.spawn(node, move |node| attempt(node, call(), intent, quote));
        client.asking = Some((intent, key, invoked_at, attempt));
        Ok(None)
    }

    /// A quote for a night that nothing else in the run uses.
    fn last_rooms(&mut self) -> Result<Option<Quote>, Violation> {
        let Some(place) = self.some_place() else { return Ok(None) };
        self.known.races += 1;
        let (hotel, night) = (hotel_id(place), self.today(place).plus_days(100 + self.known.races));
        let stay = StayDates::new(night, night.plus_days(1)).map_err(|error| error.to_string())?;
        let offers = self.call::<Reservations, _>(&administrator(), GetOffers::new(hotel, stay, 1, 1))?;
        let Some(offer) =
            offers.ok().and_then(|found| found.offers.into_iter().find(|offer| offer.quote.total > 0))
        else {
            return Ok(None);
        };
        let Ok(managed) = self.call::<Reservations, _>(&administrator(), GetManagedHotel { hotel })? else {
            return Ok(None);
        };
        let room_type = managed.hotel.room_types.iter().find(|one| one.id == offer.quote.room_type);
        let rooms = ROOMS - room_type.map_or(0, |one| one.overbooking_max);
        let change = CalendarChange { rooms: Some(Some(rooms)), ..CalendarChange::default() };
        let request =
            SetCalendar::one(hotel, offer.quote.room_type, Nights { from: night, to: night }, change);
        Ok(self.call::<Reservations, _>(&administrator(), request)?.ok().map(|_| offer.quote))
    }
}

async fn attempt(node: Arc<Node>, call: Call, intent: Intent, quote: Quote) -> Attempt {
    let client = node.client();
    let result = match intent {
        Intent::Hold => {
            let guest =
                Guest { name: "A racer".into(), email: Some("racer@example.org".into()), phone: None };
            let (requests, reference, address, details, guest_names) = Default::default();
            let hold = Hold {
                quote,
                guest,
                requests,
                reference,
                address,
                details,
                guest_names,
                has_verified_account: false,
                return_url: None,
            };
            client.call(&call, hold).await.map(|held| (Operation::Held, Some(held.id)))
        }
        Intent::Cancel(reservation) => client
            .call(&call, Cancel { reservation, expect: None, penalty: None, refunds_at_day_end: false })
            .await
            .map(|_| (Operation::Cancelled, None)),
        Intent::Read => {
            let (hotel, room_type, night) = (quote.hotel, quote.room_type, quote.stay.check_in());
            let calendar = client
                .call(&call, GetCalendar { hotel, room_type, nights: Nights { from: night, to: night } })
                .await;
            calendar.map(|nights| (Operation::Read { taken: nights[0].1.taken }, None))
        }
    };
    match result {
        Ok(completed) => Ok(Some(completed)),
        Err(Failure::Refused(Refusal::SoldOut { .. })) => Ok(Some((Operation::SoldOut, None))),
        Err(Failure::Unavailable(_)) => Ok(None),
        Err(failure) => Err(format!("{intent:?} in a race: {failure:?}")),
    }
}
