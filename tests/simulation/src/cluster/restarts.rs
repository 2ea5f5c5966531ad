//! Restarts of all nodes at once: on older disks, or with a wrong clock.

use protocol::Timestamp;
use replica::Node;

use super::{Cluster, Disk, Fault, NODES, process};
use crate::{Violation, machine};

/// Copies of all disks at one moment, as a hosting provider takes them.
pub struct Image {
    disks: [Disk; NODES],
    pub taken_at: Timestamp,
}

impl Cluster {
    pub fn take_image(&self) -> Image {
        let disks = std::array::from_fn(|node| self.machines[node].disk.after_kill());
        Image { disks, taken_at: machine::now() }
    }

    /// Starts all nodes on an image. If they wait for a witness, they do so until [`Self::end_wait`].
    pub fn start_on(&mut self, image: Image, awaits_witness: bool) -> Result<(), Violation> {
        self.stop_all()?;
        for (node, disk) in image.disks.into_iter().enumerate() {
            self.replace_disk(node, disk);
            self.machines[node].last_run = Some(image.taken_at);
            self.machines[node].awaits_witness = awaits_witness;
        }
        self.converge()
    }

    /// Starts all nodes on an image after they have been off for some time.
    pub fn start_later_on(&mut self, image: Image, secs: i64) -> Result<(), Violation> {
        self.stop_all()?;
        self.jump(secs)?;
        self.start_on(image, false)
    }

    pub fn end_wait(&mut self) {
        self.machines.iter_mut().for_each(|machine| machine.awaits_witness = false);
        self.on_each_node(|node| process::set_waiting(node, false));
    }

    /// Starts all nodes as processes of one machine, whose wall clock is `millis` ahead.
    pub fn start_with_skew(&mut self, millis: i64) -> Result<(), Violation> {
        self.stop_all()?;
        self.machines.iter_mut().for_each(|machine| machine.shares_clock = true);
        self.common_skew_millis = millis;
        self.converge()
    }

    pub fn correct_clocks(&mut self) -> Result<(), Violation> {
        self.common_skew_millis = 0;
        self.apply_conditions()
    }

    /// Runs `run` in each process that is not paused, with its clock.
    pub fn on_each_node(&self, run: impl Fn(&Node)) {
        for process in (0..NODES).filter_map(|node| self.running_process(node)) {
            process.enter(|| run(&process.node));
        }
    }

    fn stop_all(&mut self) -> Result<(), Violation> {
        (0..NODES).try_for_each(|node| self.begin_fault(Fault::Kill(node)))?;
        self.wait(2_000)
    }
}
