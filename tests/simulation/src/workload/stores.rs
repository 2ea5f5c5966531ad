//! Causes and interrupts the rarer operations of the real store.

use contracts::reservations::RequestVacuum;
use directory::{CreateMove, Directory};
use protocol::Principal;
use reservations::Reservations;

use super::fixtures::{PLACES, administrator, hotel_id};
use crate::Violation;
use crate::cluster::{NAMES, NODES, Operation, SHARDS};
use crate::world::World;

impl World {
    /// Has no effect in a run whose states are in memory.
    pub fn disturb_stores(&mut self) -> Result<(), Violation> {
        let Some(stores) = self.cluster.real_stores.clone() else { return Ok(()) };
        let slot = hotel_id(self.rng.below(PLACES.len())).slot();
        match self.rng.below(100) {
            0..4 => stores.interrupt(Operation::Flush),
            4 => stores.interrupt(Operation::Open),
            5..8 => {
                if self.rng.chance(50) {
                    stores.interrupt(Operation::Vacuum);
                }
                self.call::<Reservations, _>(&Principal::service("users"), RequestVacuum { slot })?
                    .map_err(|refused| format!("a vacuum is refused: {refused:?}"))?;
                for node in self.cluster.running() {
                    self.cluster.spawn(node, async |node| node.vacuum_now());
                }
            }
            8..11 => {
                if self.rng.chance(70) {
                    stores.interrupt(if self.rng.chance(70) { Operation::Install } else { Operation::Stage });
                }
                // A new replica begins with a snapshot once the log was purged.
                let group = format!("reservations/{}", slot.shard(SHARDS));
                if let Some(free) = (0..NODES).find(|node| self.cluster.state(*node, &group).is_none()) {
                    let request =
                        CreateMove { group, from: None, leader_only: false, to: NAMES[free].to_owned() };
                    self.send::<Directory>(&administrator(), request.into()).map(drop)?;
                }
            }
            _ => {}
        }
        Ok(())
    }
}
