//! Runs in which groups of payments and reservations lose their majority and are recovered from a follower that lagged: their last
//! entries are lost, and the other services and the bank know of them.

use contracts::payments::{FindingKind, ListFindings, PAGE_MAX, RequestRefund};
use payments::Payments;
use protocol::{ReplyMessage, Variant};

use crate::fixtures::administrator;
use crate::invariants;
use crate::member::Violation;
use crate::run::{Failed, Tally, finish, run_play, take_steps};
use crate::world::{MEMBERS, Resident, SHARDS, Sabotage, World};

/// Runs a seed: some steps, a recovery, more steps, and then without faults until the cluster is idle. Everything that the bank has
/// captured must then be a booking, refunded, or listed for staff.
///
/// # Errors
/// The violation.
pub fn run_with_recovery(
    seed: u64,
    steps: usize,
    lines_max: usize,
    sabotage: Sabotage,
) -> Result<Tally, Box<Failed>> {
    run_play(seed, lines_max, sabotage, |world| play(world, steps))
}

fn play(world: &mut World, steps: usize) -> Result<(), Violation> {
    world.known.only_bank = true;
    world.import()?;
    world.start_reconciliation()?;
    let lost_at = steps * 2 / 3;
    take_steps(world, 0..lost_at)?;
    world.lose_entries()?;
    take_steps(world, lost_at..steps)?;
    // Each server repeats it, because the recovered group may lack the timer.
    world.start_reconciliation()?;
    finish(world, steps)?;
    world.refund_lost_bookings()?;
    finish(world, steps)?;
    invariants::check_money_after_recovery(world)
}

impl World {
    /// Staff refunds the charges that are listed for it. Any other charge that is not on a folio then violates an invariant.
    fn refund_lost_bookings(&mut self) -> Result<(), Violation> {
        let (now, mut findings) = (self.now, Vec::new());
        for shard in 0..SHARDS {
            let request = ListFindings { open: true, after: None, limit: PAGE_MAX };
            let answer = Payments::group(self, shard).query(&administrator(), now, request.into())?;
            let answer = answer.map_err(|refused| refused.to_string())?;
            findings.extend(
                ListFindings::reply(ReplyMessage::Answer(answer)).ok_or("an answer of another type")?,
            );
        }
        for finding in findings.into_iter().filter(|finding| finding.kind == FindingKind::BookingLost) {
            let payment = finding.payment;
            self.trace.note(format_args!("staff refunds {payment}, whose booking was lost"));
            let request =
                RequestRefund { payment, amount: None, reason: String::new(), is_correction: false };
            let refunded = self.call::<Payments, _>(&administrator(), request)?;
            refunded.map_err(|refused| {
                format!("{payment} is listed for staff, who cannot refund it: {refused}")
            })?;
        }
        Ok(())
    }

    /// Recovers one or more groups of payments and reservations.
    fn lose_entries(&mut self) -> Result<(), Violation> {
        let candidates = MEMBERS - 2 * usize::from(SHARDS)..MEMBERS;
        let certain = candidates.start + self.rng.below(candidates.len());
        for at in candidates {
            if at == certain || self.rng.chance(25) {
                let name = self.name_of(at);
                self.trace.note(format_args!("{name} is recovered from its follower"));
                self.with_dice(|world, rng| world.member(at).recover(rng))?;
            }
        }
        self.recovered = true;
        self.forget_what_is_lost()
    }

    /// Clients do not repeat commands, and do not use ids, of which the recovered groups know nothing.
    fn forget_what_is_lost(&mut self) -> Result<(), Violation> {
        self.repeats.clear();
        self.known.before_actions.clear();
        let mut reservations = std::mem::take(&mut self.known.reservations);
        let mut kept = Vec::new();
        for (id, owner) in reservations.drain(..) {
            if self.exists(id)? {
                kept.push((id, owner));
            }
        }
        self.known.reservations = kept;
        let mut kept = Vec::new();
        for (id, reservation, owner) in std::mem::take(&mut self.known.payments) {
            if self.payment(id).is_ok() {
                kept.push((id, reservation, owner));
            }
        }
        self.known.payments = kept;
        Ok(())
    }
}
