//! Compares the records of the bank, this service and `reservations`, page by page. Each service is read at
//! its leader. A discrepancy is sent as a command to the payment's shard, which decides what to do in a turn.
//!
//! Repairs reach a reservation through this service's outbox, in the order of the steps. The request for the
//! amount of a later charge takes the same path, so it never overtakes them.

mod account;
mod at_bank;
mod refunds_and_disputes;
pub(crate) mod schedule;
mod stores;

use std::collections::BTreeMap;
use std::time::Duration;

use contracts::payments::{
    AreRecorded, BeginPass, GetReconciledUntil, MarkReconciled, PAGE_MAX, Pass, PassAdvanced, PassEnd,
    PassStep, Payments, ReconciledUntil, ReconciliationHealth, Recorded, ResumeCharges, reconcile_from,
};
use contracts::reservations::{self, Reservations};
use group::EffectContext;
use protocol::{Contract, LostPeriod, Slot, Timestamp, Variant};

use crate::attempt::Attempt;
use crate::bank::Bank;
use crate::state::RECONCILIATION;

/// The deadline of a call to another shard.
const TIMEOUT: Duration = Duration::from_secs(10);
/// The delay between two pages of a list at the bank, and before retrying a page, in seconds.
const PAGE_PAUSE_SECS: u32 = 2;
/// The number of attempts at a page before the pass skips to the next step.
const ATTEMPTS_MAX: u8 = 3;
/// The maximum number of pages compared in one run of the effect.
const PAGES_MAX: usize = 24;
/// How far the bank's lists overlap the previous pass, in seconds. Intents are listed by creation time but
/// succeed later: one created at 11:55 may succeed after the pass that ended at 12:00, so the next pass reads
/// from 11:00.
const BANK_OVERLAP_SECS: i64 = 3600;
/// The overlap for payments and reservations, in seconds: one side may have changed while the other was being
/// read.
const OVERLAP_SECS: i64 = 300;

/// One attempt at [`crate::Effect::Reconcile`].
pub(crate) struct Reconciliation<'a> {
    pub bank: Bank,
    pub context: &'a EffectContext,
    pub now: Timestamp,
    /// See [`crate::BankEffects::reconcile_every`].
    pub every: Duration,
}

/// Why a page could not be compared now.
pub(crate) type Why = String;

impl Reconciliation<'_> {
    /// Compares the next pages of the pass, or begins a pass if one is due. A failure is recorded in the
    /// result, so the effect itself is not retried.
    pub async fn advance(&self, pass: Option<Pass>) -> Attempt {
        let read = self.context.read(|view| (view.get(&RECONCILIATION, &0), view.effects_are_held()));
        let (progress, is_held) = read.await?;
        let health = progress.map(|progress| progress.health).unwrap_or_default();
        let pass = if pass.is_some() { Ok(pass) } else { self.begin_if_due(&health, is_held).await };
        let advanced = match pass {
            Ok(Some(pass)) => self.compare(pass).await,
            // After a restore, `reservations` may have asked for a pass while this effect ran.
            Ok(None) if is_held => PassAdvanced { pass: None, pause_secs: schedule::RETRY_SECS, end: None },
            Ok(None) => PassAdvanced { pass: None, pause_secs: schedule::tick_secs(self.every), end: None },
            Err(why) => self.ended(Err(format!("beginning a pass: {why}")), false),
        };
        Ok(Some(advanced.into()))
    }

    /// Begins a pass if one is due. Checking for a rollback only queries the shards, not the bank.
    async fn begin_if_due(
        &self,
        health: &ReconciliationHealth,
        is_before_take_over: bool,
    ) -> Result<Option<Pass>, Why> {
        let is_due = |is_set_back| schedule::is_due(health, self.now, self.every, is_set_back);
        let shards = match self.progress_of_shards().await {
            Err(_) if !is_due(false) => return Ok(None),
            shards => shards?,
        };
        let catches_up = shards.iter().any(|shard| shard.is_set_back || shard.lacks_lost_bookings);
        // Before a take-over the shards stay set back, and only online sales wait for a pass.
        let sales_wait = shards.iter().any(|shard| shard.lacks_lost_bookings);
        if !is_due(sales_wait || (catches_up && !is_before_take_over)) {
            return Ok(None);
        }
        // Normally the latest changes are skipped, because they may be in progress. After a rollback they may
        // be the lost ones.
        let margin_secs = if catches_up { 0 } else { schedule::tick_secs(self.every) };
        let until = self.now.plus_secs(-i64::from(margin_secs));
        // Start a first pass earlier than the shards expect, in case their clocks are slow.
        let first = self.now.plus_secs(-BANK_OVERLAP_SECS);
        // Start where the shard that is furthest behind left off.
        let from = shards.iter().map(|shard| reconcile_from(shard.until, first)).fold(until, Timestamp::min);
        for slot in self.slot_of_each_shard::<Payments>() {
            self.call(BeginPass { slot, from, until, catches_up }).await?;
        }
        let lost = shards.iter().filter_map(|shard| shard.lost).reduce(LostPeriod::extended);
        for slot in self.slot_of_each_shard::<Reservations>() {
            self.call(reservations::BeginPass { slot, from, until }).await?;
            if let Some(period) = lost {
                self.call(reservations::ReportLoss { slot, period }).await?;
            }
        }
        Ok(Some(Pass { is_before_take_over, ..Pass::new(from, until, catches_up) }))
    }

    async fn progress_of_shards(&self) -> Result<Vec<ReconciledUntil>, Why> {
        let mut shards = self.call_every_shard(GetReconciledUntil).await?;
        shards.extend(self.call_every_shard(reservations::GetReconciledUntil).await?);
        Ok(shards)
    }

    async fn compare(&self, mut pass: Pass) -> PassAdvanced {
        let pause = |pass, pause_secs| PassAdvanced { pass: Some(pass), pause_secs, end: None };
        for _ in 0..PAGES_MAX {
            // An account's pass stops here. The server's pass compares the two services for all accounts.
            if self.bank.account().is_some() && matches!(pass.step, PassStep::Payments { .. }) {
                return pause(pass, 0);
            }
            let compared = self.compare_page(&mut pass).await;
            pass.attempts = if compared.is_err() { pass.attempts.saturating_add(1) } else { 0 };
            match compared {
                Ok(Some(page @ (PassStep::Payments { .. } | PassStep::Reservations { .. }))) => {
                    pass.step = page;
                    continue;
                }
                // The bank limits the rate of requests.
                Ok(Some(page)) => return pause(Pass { step: page, ..pass }, PAGE_PAUSE_SECS),
                Ok(None) => {}
                Err(_) if pass.attempts < ATTEMPTS_MAX => return pause(pass, PAGE_PAUSE_SECS),
                Err(why) => {
                    pass.failed.push((pass.step.clone(), why));
                    pass.attempts = 0;
                }
            }
            match next_step(&pass) {
                Some(step) => pass.step = step,
                None => return self.ended(self.complete(&pass).await, pass.catches_up),
            }
        }
        pause(pass, 1)
    }

    /// Returns the next page of the same step, if there is one.
    async fn compare_page(&self, pass: &mut Pass) -> Result<Option<PassStep>, Why> {
        let bank_from = pass.from.plus_secs(-BANK_OVERLAP_SECS);
        let period = (pass.from.plus_secs(-OVERLAP_SECS), pass.until);
        Ok(match pass.step.clone() {
            PassStep::Intents { after } => {
                let page = self.bank.list_charges(bank_from, None, after.as_deref()).await?;
                pass.again |= at_bank::is_any_processing(&page.items, pass.until);
                self.compare_intents(page.items).await?;
                page.next.map(|last| PassStep::Intents { after: Some(last) })
            }
            PassStep::SavedCards { after } => {
                let page = self.bank.list_saved_cards(bank_from, after.as_deref()).await?;
                pass.again |= at_bank::is_any_processing(&page.items, pass.until);
                self.compare_saved_cards(page.items, pass).await?;
                page.next.map(|last| PassStep::SavedCards { after: Some(last) })
            }
            PassStep::Refunds { after } => {
                let page = self.bank.list_refunds(bank_from, after.as_deref()).await?;
                self.compare_refunds(self.with_payments(page.items).await?).await?;
                page.next.map(|last| PassStep::Refunds { after: Some(last) })
            }
            PassStep::Disputes { after } => {
                let next = self.compare_disputes(pass.from, after.as_deref()).await?;
                next.map(|last| PassStep::Disputes { after: Some(last) })
            }
            PassStep::RecoveryRecords { after } => {
                let page = self.bank.list_recovery_records(bank_from, after.as_deref()).await?;
                self.compare_recovery_records(page.items).await?;
                page.next.map(|last| PassStep::RecoveryRecords { after: Some(last) })
            }
            PassStep::Payments { after } => {
                let (last, in_progress) = self.compare_payments(period, after).await?;
                pass.again |= in_progress;
                // A reservation may still lack a payment, so another pass has to catch up.
                pass.catches_up &= !in_progress;
                last.map(|last| PassStep::Payments { after: Some(last) })
            }
            PassStep::Reservations { after } => {
                let last = self.compare_reservations(period, after).await?;
                last.map(|last| PassStep::Reservations { after: Some(last) })
            }
            PassStep::LostBookings => {
                let is_done = self.hold_lost_rooms(pass.until).await?;
                (!is_done).then_some(PassStep::LostBookings)
            }
        })
    }

    /// Records the completed pass in every shard, unless a step failed.
    async fn complete(&self, pass: &Pass) -> Result<(), Why> {
        if !pass.failed.is_empty() {
            let failed: Vec<_> =
                pass.failed.iter().map(|(step, why)| format!("{}: {why}", name(step))).collect();
            return Err(failed.join("; "));
        }
        let until = pass.until;
        let resumes_charges = pass.catches_up && !pass.is_before_take_over;
        // `payments` goes first, so that it accepts the charges that `reservations` then requests.
        for slot in self.slot_of_each_shard::<Payments>() {
            if resumes_charges {
                self.call(ResumeCharges { slot, until }).await?;
            }
            if !pass.again {
                self.call(MarkReconciled { slot, until }).await?;
            }
        }
        for slot in self.slot_of_each_shard::<Reservations>() {
            if resumes_charges {
                self.call(reservations::ResumeCharges { slot, until }).await?;
            }
            if !pass.again {
                self.call(reservations::MarkReconciled { slot, until }).await?;
            }
        }
        Ok(())
    }

    /// Ends a pass. After catching up, the shards are checked again soon, because a takeover reaches them one
    /// at a time.
    fn ended(&self, result: Result<(), Why>, has_caught_up: bool) -> PassAdvanced {
        let tick_secs = schedule::tick_secs(self.every);
        let pause_secs =
            if has_caught_up || result.is_err() { tick_secs.min(schedule::RETRY_SECS) } else { tick_secs };
        let end = result.map_or_else(
            |why| {
                tracing::warn!(why, "payments could not be compared with the bank and with reservations");
                PassEnd::Failed(why)
            },
            |()| PassEnd::Succeeded,
        );
        PassAdvanced { pass: None, pause_secs, end: Some(end) }
    }

    /// The objects that their shards have not recorded.
    async fn not_recorded<T: Sync>(&self, objects: Vec<(Recorded, T)>) -> Result<Vec<(Recorded, T)>, Why> {
        let mut missing = Vec::new();
        for objects in self.by_shard::<Payments, _>(objects, |(object, _)| object.payment().slot())? {
            let mut recorded = Vec::new();
            for page in objects.chunks(PAGE_MAX as usize) {
                let objects = page.iter().map(|(object, _)| object.clone()).collect();
                recorded.extend(self.call(AreRecorded { objects }).await?);
            }
            let paired = objects.into_iter().zip(recorded);
            missing.extend(paired.filter(|(_, recorded)| !recorded).map(|(object, _)| object));
        }
        Ok(missing)
    }

    async fn call<M: Variant>(&self, request: M) -> Result<M::Reply, Why> {
        let call = self.context.call(TIMEOUT).await.map_err(|why| why.to_string())?;
        self.context.client.call(&call, request).await.map_err(|failure| failure.to_string())
    }

    async fn call_every_shard<M: Variant>(&self, request: M) -> Result<Vec<M::Reply>, Why> {
        let call = self.context.call(TIMEOUT).await.map_err(|why| why.to_string())?;
        self.context.client.call_every_shard(&call, request).await.map_err(|failure| failure.to_string())
    }

    /// Groups the items by shard, keeping their order.
    fn by_shard<C: Contract, T>(&self, items: Vec<T>, slot: impl Fn(&T) -> Slot) -> Result<Vec<Vec<T>>, Why> {
        let mut shards: BTreeMap<u16, Vec<T>> = BTreeMap::new();
        for item in items {
            let shard = self.context.client.shard_of::<C>(slot(&item)).map_err(|why| why.to_string())?;
            shards.entry(shard).or_default().push(item);
        }
        Ok(shards.into_values().collect())
    }

    fn slot_of_each_shard<C: Contract>(&self) -> Vec<Slot> {
        let shards = self.context.client.shards_of(C::SERVICE).unwrap_or(1);
        Slot::of_each_shard(shards).collect()
    }
}

/// The step after the current one. Charges come before their refunds and disputes, and all of these before
/// the cancellations that depend on them.
fn next_step(pass: &Pass) -> Option<PassStep> {
    let lacks_charges = pass.failed.iter().any(|(step, _)| matches!(step, PassStep::Intents { .. }));
    Some(match pass.step {
        PassStep::Intents { .. } => PassStep::SavedCards { after: None },
        PassStep::SavedCards { .. } => PassStep::Refunds { after: None },
        PassStep::Refunds { .. } => PassStep::Disputes { after: None },
        PassStep::Disputes { .. } => PassStep::RecoveryRecords { after: None },
        PassStep::RecoveryRecords { .. } => PassStep::Payments { after: None },
        // If the bank's charges could not be read, the last step would wrongly report payments as missing.
        PassStep::Payments { .. } if lacks_charges => return None,
        PassStep::Payments { .. } => PassStep::Reservations { after: None },
        PassStep::Reservations { .. } if pass.failed.is_empty() => PassStep::LostBookings,
        PassStep::Reservations { .. } | PassStep::LostBookings => return None,
    })
}

const fn name(step: &PassStep) -> &'static str {
    match step {
        PassStep::Intents { .. } => "the bank's charges",
        PassStep::SavedCards { .. } => "the bank's saved cards",
        PassStep::Refunds { .. } => "the bank's refunds",
        PassStep::Disputes { .. } => "the bank's disputes",
        PassStep::RecoveryRecords { .. } => "the recovery records of cancellations at the bank",
        PassStep::Payments { .. } => "captured payments",
        PassStep::Reservations { .. } => "paid reservations",
        PassStep::LostBookings => "the rooms of lost bookings",
    }
}
