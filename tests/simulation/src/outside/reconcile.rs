//! The reconciliation of the bank, payments and reservations, as `payments::reconcile` makes it: change both together. A list is one
//! page here.

use contracts::payments::{
    AreRecorded, BankReport, BankReported, BeginPass, EnterIntent, GetReconciledUntil, IntentState,
    ListCaptured, MarkReconciled, Pass, PassAdvanced, PassStep, PaymentDiffers, PaymentMissing, Recorded,
    StartReconciliation, reconcile_from,
};
use contracts::reservations::{self as bookings, CompareCaptured, GetReceiptDetails, ListPaid};
use payments::Payments;
use protocol::{Principal, Slot, Timestamp, Variant};
use reservations::Reservations;

use crate::Violation;
use crate::cluster::SHARDS;
use crate::world::{Sabotage, World};

/// The pause between two steps, and once everything heals, in seconds.
const PAUSE_SECS: u32 = 60;
const HEALED_PAUSE_SECS: u32 = 24 * 3600;
/// As in `payments`.
const BANK_OVERLAP_SECS: i64 = 3600;
const OVERLAP_SECS: i64 = 300;

fn own() -> Principal {
    Principal::service("payments")
}

impl World {
    /// Begins the first pass, as each server does.
    ///
    /// # Errors
    /// A violation.
    pub fn start_reconciliation(&mut self) -> Result<(), Violation> {
        self.must::<Payments, _>(StartReconciliation)
    }

    /// Compares the next page. If the bank does not answer, it is compared at the next time.
    ///
    /// # Errors
    /// A violation.
    pub fn reconcile(&mut self, pass: Option<Pass>) -> Result<PassAdvanced, Violation> {
        let pause_secs = if self.is_healed { HEALED_PAUSE_SECS } else { PAUSE_SECS };
        if self.sabotage == Some(Sabotage::NothingIsReconciled) {
            return Ok(PassAdvanced { pass: None, pause_secs });
        }
        let mut pass = match pass {
            Some(pass) => pass,
            None => self.begin_pass()?,
        };
        if !self.bank.healed && self.rng.chance(12) {
            return Ok(PassAdvanced { pass: Some(pass), pause_secs });
        }
        let bank_from = pass.from.plus_secs(-BANK_OVERLAP_SECS);
        let step = match pass.step {
            PassStep::Intents { .. } => {
                pass.again |= self.compare_intents(bank_from, pass.until)?;
                PassStep::Refunds { after: None }
            }
            PassStep::Refunds { .. } | PassStep::Payments { .. } | PassStep::Reservations { .. } => {
                self.compare_refunds(bank_from)?;
                let since = pass.from.plus_secs(-OVERLAP_SECS);
                let again = pass.again | self.compare_payments(since, pass.until)?;
                self.compare_reservations(since, pass.until)?;
                for shard in 0..if again { 0 } else { SHARDS } {
                    let (slot, until) = (slot_of(shard), pass.until);
                    self.must::<Payments, _>(MarkReconciled { slot, until })?;
                    self.must::<Reservations, _>(bookings::MarkReconciled { slot, until })?;
                }
                return Ok(PassAdvanced { pass: None, pause_secs });
            }
        };
        Ok(PassAdvanced { pass: Some(Pass { step, ..pass }), pause_secs })
    }

    fn begin_pass(&mut self) -> Result<Pass, Violation> {
        let until = crate::machine::now().plus_secs(-i64::from(PAUSE_SECS));
        let mut marks =
            self.every_shard::<Payments, _>(&Principal::service("payments"), GetReconciledUntil)?;
        marks.extend(
            self.every_shard::<Reservations, _>(
                &Principal::service("payments"),
                bookings::GetReconciledUntil,
            )?,
        );
        let first = crate::machine::now().plus_secs(-BANK_OVERLAP_SECS);
        let from = marks.into_iter().map(|mark| reconcile_from(mark, first)).fold(until, Timestamp::min);
        for shard in 0..SHARDS {
            let slot = slot_of(shard);
            self.must::<Payments, _>(BeginPass { slot, from, until })?;
            self.must::<Reservations, _>(bookings::BeginPass { slot, from, until })?;
        }
        Ok(Pass { from, until, step: PassStep::Intents { after: None }, again: false })
    }

    fn compare_intents(&mut self, from: Timestamp, until: Timestamp) -> Result<bool, Violation> {
        let mut in_progress = false;
        for (payment, reservation, intent, created_at) in self.bank.list_intents(from) {
            let charged = intent.state == IntentState::Succeeded;
            in_progress |= intent.state == IntentState::Processing && created_at <= until;
            if matches!(intent.state, IntentState::Failed { .. } | IntentState::Canceled) {
                continue;
            }
            let object = Recorded::Intent { payment, intent: intent.intent.clone(), charged };
            if self.is_recorded(object)? {
                continue;
            }
            let details = self.call::<Reservations, _>(
                &own(),
                GetReceiptDetails { reservation, payment, amount: intent.amount },
            )?;
            let mode = contracts::payments::BankMode::Sandbox;
            let payable = details.ok();
            crate::trace::note(format_args!("{payment} of {reservation} is entered again"));
            let request = EnterIntent {
                payment,
                reservation,
                intent,
                mode,
                payable,
                created_at,
                hotel: None,
                address: None,
            };
            self.must::<Payments, _>(request)?;
        }
        Ok(in_progress)
    }

    fn compare_refunds(&mut self, from: Timestamp) -> Result<(), Violation> {
        for (payment, found) in self.bank.list_refunds(from) {
            if !self.is_recorded(Recorded::Refund { payment, refund: found.refund })? {
                crate::trace::note(format_args!("{} of {payment} is entered again", found.refund));
                let report = BankReport::RefundsFound { refunds: vec![found], instead_of: None };
                self.must::<Payments, _>(BankReported { payment, report })?;
            }
        }
        Ok(())
    }

    /// Returns whether something in progress has to be compared again.
    fn compare_payments(&mut self, from: Timestamp, until: Timestamp) -> Result<bool, Violation> {
        let mut again = false;
        let captured = self.every_shard::<Payments, _>(
            &Principal::service("payments"),
            ListCaptured { from, until, after: None },
        )?;
        for payment in captured.into_iter().flatten() {
            let (id, version) = (payment.payment, payment.version);
            let compared =
                self.call::<Reservations, _>(&own(), CompareCaptured { payments: vec![payment], until })?;
            let compared = compared.map_err(|refused| format!("{refused:?}"))?;
            again |= compared.in_progress;
            if !compared.differing.is_empty() {
                self.must::<Payments, _>(PaymentDiffers { payment: id, version })?;
            }
        }
        Ok(again)
    }

    fn compare_reservations(&mut self, from: Timestamp, until: Timestamp) -> Result<(), Violation> {
        let paid = self.every_shard::<Reservations, _>(
            &Principal::service("payments"),
            ListPaid { from, until, after: None },
        )?;
        for paid in paid.into_iter().flatten() {
            let (reservation, hotel) = (paid.reservation, paid.hotel);
            for payment in paid.payments {
                if !self.is_recorded(Recorded::Payment(payment))? {
                    self.must::<Payments, _>(PaymentMissing { pass: until, payment, reservation, hotel })?;
                }
            }
        }
        Ok(())
    }

    fn is_recorded(&mut self, object: Recorded) -> Result<bool, Violation> {
        let found = self.call::<Payments, _>(&own(), AreRecorded { objects: vec![object] })?;
        found.map(|found| found == [true]).map_err(|refused| format!("{refused:?}"))
    }

    fn must<S: group::Service, M: Variant<Contract = S::Contract, Reply = ()>>(
        &mut self,
        request: M,
    ) -> Result<(), Violation> {
        self.call::<S, M>(&own(), request)?.map_err(|refused| format!("refused: {refused:?}"))
    }
}

/// The first slot of a shard.
fn slot_of(shard: u16) -> Slot {
    Slot::of_each_shard(SHARDS).nth(shard.into()).expect("each shard has slots")
}
