//! An operator upgrades the counter, or calls that off, while faults go on and tickets arrive.

use std::time::Duration;

use group::ReplicaStatus;
use group::engine::Upgrade;
use replica::Task;

use crate::cluster::{Fault, NAMES, NODES, Operation, Scheduled, counter};
use crate::world::{PATIENCE_MILLIS, World};
use crate::{Violation, machine, trace};

/// How long an upgrade may take once its faults have ended. A move that has failed is tried again after a minute.
const UPGRADE_MAX_MILLIS: i64 = 180_000;

impl World {
    /// Afterwards all nodes run the same release, and the counter serves again. Once it is upgraded, this step balances instead.
    pub fn upgrade(&mut self) -> Result<(), Violation> {
        if self.cluster.machines.iter().all(|machine| machine.is_upgraded) {
            return self.await_balancing();
        }
        trace::note("an upgrade begins");
        self.meanwhile(40)?;
        self.order(set_barrier())?;
        if self.rng.chance(30) {
            self.operate()?;
        }
        if self.rng.chance(25) {
            self.call_off()?;
        } else {
            self.complete_upgrade()?;
        }
        self.calm_down()?;
        self.count();
        self.check_count()?;
        self.set_balancing(true)
    }

    /// Whether a replica has seen the activation of the second release.
    pub(super) fn is_upgraded(&self) -> bool {
        self.counters().iter().any(|(_, status)| status.version == counter::rules(true))
    }

    /// The replicas of the counter, with their nodes.
    pub(super) fn counters(&self) -> Vec<(usize, ReplicaStatus)> {
        self.cluster.replicas().remove(counter::GROUP).unwrap_or_default()
    }

    /// One node has had the new program, which is no majority.
    fn call_off(&mut self) -> Result<(), Violation> {
        let node = self.rng.below(NODES);
        self.restart(node, true)?;
        self.meanwhile(40)?;
        trace::note("the upgrade is called off");
        self.restart(node, false)?;
        // A barrier that is still on its way must not arrive afterwards.
        self.calm_down()?;
        self.cluster.wait(1_000)?;
        let until = machine::elapsed() + PATIENCE_MILLIS;
        self.meanwhile(40)?;
        while !self.order(Task::LiftBarrier { group: counter::GROUP.to_owned() })? {
            if machine::elapsed() > until {
                return Err(format!("the upgrade cannot be called off: {:?}", self.counters()));
            }
            self.cluster.wait(100)?;
        }
        Ok(())
    }

    /// Restarts the nodes without waiting for the barrier, so that some may miss it.
    fn complete_upgrade(&mut self) -> Result<(), Violation> {
        if let Some(stores) = self.cluster.real_stores.clone() {
            stores.interrupt(if self.rng.chance(70) { Operation::Install } else { Operation::Stage });
        }
        let first = self.rng.below(NODES);
        for node in (first..NODES).chain(0..first) {
            self.meanwhile(15)?;
            self.restart(node, true)?;
        }
        self.meanwhile(30)?;
        let until = machine::elapsed() + UPGRADE_MAX_MILLIS;
        while !self.await_activation()? {
            if machine::elapsed() > until {
                return Err(format!("the upgrade does not end: {:?}", self.counters()));
            }
            self.cluster.end_faults()?;
            self.cluster.wait(1_000)?;
            // As their error advises.
            for (node, _) in self.counters().into_iter().filter(|(_, status)| status.quarantined.is_some()) {
                self.restart(node, false)?;
            }
            let retry_until = machine::elapsed() + 15_000;
            while !self.order(set_barrier())? && machine::elapsed() < retry_until {
                self.cluster.wait(100)?;
            }
            self.cluster.wait(2_000)?;
            (0..NODES).try_for_each(|node| self.restart(node, true))?;
        }
        Ok(())
    }

    fn await_activation(&mut self) -> Result<bool, Violation> {
        let until = machine::elapsed() + 6_000;
        while !self.is_upgraded() {
            if machine::elapsed() > until {
                return Ok(false);
            }
            self.meanwhile(0)?;
        }
        Ok(true)
    }

    /// Lets a moment pass, in which tickets are sent, and with a chance of `percent` faults begin.
    fn meanwhile(&mut self, percent: u64) -> Result<(), Violation> {
        if self.rng.chance(percent) {
            self.begin_faults();
        }
        self.count();
        self.cluster.wait(self.rng.between(0, 400))?;
        self.count();
        Ok(())
    }

    /// Has the counter's leader run a task. Returns whether it is known to be done.
    fn order(&mut self, task: Task) -> Result<bool, Violation> {
        let node = self.rng.pick(&self.cluster.running()).copied().unwrap_or_default();
        let run = async move |node: std::sync::Arc<replica::Node>| {
            node.task_at_leader(task, Duration::from_secs(2)).await.is_ok()
        };
        Ok(self.cluster.run(node, 3_000, run)? == Some(true))
    }

    /// Gives a node the other program. Mostly it stops in good order.
    fn restart(&mut self, node: usize, is_upgraded: bool) -> Result<(), Violation> {
        if self.cluster.machines[node].is_upgraded == is_upgraded {
            return Ok(());
        }
        trace::note(format_args!("{} gets the rules {}", NAMES[node], counter::rules(is_upgraded)));
        if self.rng.chance(70) {
            self.cluster.run(node, 5_000, async |node| node.shutdown().await)?;
        }
        let now = machine::elapsed();
        let during = now..now + self.rng.between(50, 1_000);
        self.cluster.schedule([Scheduled { fault: Fault::Kill(node), during }]);
        self.cluster.machines[node].is_upgraded = is_upgraded;
        self.cluster.tick()
    }
}

fn set_barrier() -> Task {
    let rules = [("adder".to_owned(), counter::rules(true))].into();
    Task::SetBarrier { group: counter::GROUP.to_owned(), upgrade: Upgrade { release: "2".to_owned(), rules } }
}
