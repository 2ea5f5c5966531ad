//! Commands without an idempotency key, whose outcome may stay unknown. Each is run once at most, by the rules that are active.

use std::collections::{BTreeMap, BTreeSet};

use group::testing::{Adder, AdderQuery, Zero};
use group::{Failure, Unavailable, Why};
use protocol::Principal;

use crate::Violation;
use crate::cluster::{Spawned, counter};
use crate::world::World;

/// A ticket, and the response to it.
type Response = (u64, Result<u64, Failure<Zero>>);

/// The tickets that were sent to the counter: 1, 2, 3 and so on.
#[derive(Default)]
pub struct Counted {
    sent: u64,
    /// The acknowledged tickets, by their replies.
    replies: BTreeMap<u64, u64>,
    /// The tickets that were refused behind a barrier.
    refused: BTreeSet<u64>,
    /// The first ticket that was sent after a replica had activated the second release.
    first_upgraded: Option<u64>,
    waiting: Vec<Spawned<Response>>,
}

impl World {
    /// Sends some tickets, and does not wait for them.
    pub fn count(&mut self) {
        if self.counted.first_upgraded.is_none() && self.is_upgraded() {
            self.counted.first_upgraded = Some(self.counted.sent + 1);
        }
        for _ in 0..self.rng.between(1, 4) {
            let Some(node) = self.rng.pick(&self.cluster.running()).copied() else { return };
            let call = self.call_by(&Principal::service("till"), None);
            self.counted.sent += 1;
            let ticket = self.counted.sent;
            let add = async move |node: std::sync::Arc<replica::Node>| {
                (ticket, node.client().command::<Adder>(&call(), ticket).await)
            };
            self.counted.waiting.push(self.cluster.spawn(node, add));
        }
    }

    /// The counter has every ticket that was acknowledged, and none twice.
    pub fn check_count(&mut self) -> Result<(), Violation> {
        let counted = &mut self.counted;
        for (ticket, result) in counted.waiting.extract_if(.., Spawned::has_ended).filter_map(Spawned::result)
        {
            match result {
                Ok(reply) => {
                    if let Some(other) = counted.replies.insert(reply, ticket) {
                        return Err(format!("the tickets {other} and {ticket} have the same reply {reply}"));
                    }
                }
                Err(Failure::Unavailable(Unavailable { why: Why::Upgrading, .. })) => {
                    counted.refused.insert(ticket);
                }
                Err(_) => {}
            }
        }
        let least = counted.replies.last_key_value().map_or(0, |(reply, _)| reply / 10);
        let most = counted.sent;
        match self.query::<counter::first::Counter>(&Principal::anonymous(), AdderQuery::Total)? {
            Ok(total) if (least..=most).contains(&total) => {}
            total => {
                return Err(format!(
                    "the counter is {total:?} after it was {least}, with {most} tickets sent"
                ));
            }
        }
        for (node, status) in self.counters().into_iter().filter(|(_, status)| status.applied > 0) {
            let Some(state) = self.cluster.state(node, counter::GROUP) else { continue };
            self.counted.check(&counter::tickets(&*state, status.version))?;
        }
        Ok(())
    }
}

impl Counted {
    /// Compares a replica's tickets with the responses. It may lack the latest ones.
    fn check(&self, stored: &BTreeMap<u64, u64>) -> Result<(), Violation> {
        let mut seen = BTreeSet::new();
        for (reply, ticket) in stored {
            let is_late = self.first_upgraded.is_some_and(|first| *ticket >= first);
            if !seen.insert(ticket) {
                return Err(format!("the ticket {ticket} is counted twice"));
            }
            if self.refused.contains(ticket) {
                return Err(format!("the ticket {ticket} was refused behind a barrier, and is counted"));
            }
            if is_late && reply % 10 == 1 {
                return Err(format!("the ticket {ticket} was run by rules that had ended"));
            }
        }
        let count = stored.len() as u64;
        let is_wrong =
            |(reply, ticket): &(&u64, &u64)| **reply / 10 <= count && stored.get(*reply) != Some(*ticket);
        match self.replies.iter().find(is_wrong) {
            Some((reply, ticket)) => {
                Err(format!("the ticket {ticket} got the reply {reply}, but a replica has {stored:?}"))
            }
            None => Ok(()),
        }
    }
}
