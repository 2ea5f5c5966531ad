//! Commands without an idempotency key, whose outcome may stay unknown. Each is applied once at most.

use group::testing::{Adder, AdderQuery};
use protocol::Principal;

use crate::Violation;
use crate::cluster::{Counter, Spawned};
use crate::world::World;

/// The additions of 1 to the counter.
#[derive(Default)]
pub struct Counted {
    sent: u64,
    /// The totals in the replies.
    totals: std::collections::BTreeSet<u64>,
    waiting: Vec<Spawned<Option<u64>>>,
}

impl World {
    /// Sends some additions, and does not wait for them.
    pub fn count(&mut self) {
        for _ in 0..self.rng.between(1, 4) {
            let Some(node) = self.rng.pick(&self.cluster.running()).copied() else { return };
            let call = self.call_by(&Principal::service("till"), None);
            let add = async move |node: std::sync::Arc<replica::Node>| {
                node.client().command::<Adder>(&call(), 1).await.ok()
            };
            self.counted.waiting.push(self.cluster.spawn(node, add));
            self.counted.sent += 1;
        }
    }

    /// The counter has every addition that was acknowledged, and none twice.
    pub fn check_count(&mut self) -> Result<(), Violation> {
        let counted = &mut self.counted;
        for total in counted.waiting.extract_if(.., Spawned::has_ended).filter_map(|added| added.result()?) {
            if !counted.totals.insert(total) {
                return Err(format!("two additions have made the total {total}"));
            }
        }
        let (least, most) = (counted.totals.last().copied().unwrap_or_default(), counted.sent);
        match self.query::<Counter<1>>(&Principal::anonymous(), AdderQuery::Total)? {
            Ok(total) if (least..=most).contains(&total) => Ok(()),
            total => {
                Err(format!("the counter is {total:?} after it was {least}, with {most} additions sent"))
            }
        }
    }
}
