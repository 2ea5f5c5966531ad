//! Compares the records of the bank, this service and reservations, page by page. Each is read at its leader; a difference is
//! sent as a command to the shard that owns the payment, which decides in a turn.
//!
//! `tests/simulation` mirrors these steps: change both together.

use std::collections::BTreeMap;
use std::time::Duration;

use contracts::payments::{
    AreRecorded, BankReport, BankReported, BeginPass, Command, EnterIntent, FoundRefund, GetReconciledUntil,
    IntentState, ListCaptured, MarkReconciled, PAGE_MAX, Pass, PassAdvanced, PassStep, Payable,
    PaymentCursor, PaymentDiffers, PaymentMissing, Payments, Recorded, reconcile_from,
};
use contracts::reservations::{self, CompareCaptured, GetReceiptDetails, ListPaid, Reservations};
use domain::{PaymentId, ReservationId};
use group::{EffectContext, Failure, Outcome};
use protocol::{Contract, Slot, Timestamp, Variant};

use crate::bank::{Bank, BankError, BankRefund, Intent};

/// The deadline of a call to another shard.
const TIMEOUT: Duration = Duration::from_secs(10);
/// The pause between two pages of one of the bank's lists, in seconds.
const PAGE_PAUSE_SECS: u32 = 2;
/// The most pages of payments and reservations that one attempt compares.
const PAGES_MAX: usize = 20;
/// The bank's lists are read again from so long before the last pass, in seconds: an intent succeeds some time after its
/// creation.
const BANK_OVERLAP_SECS: i64 = 3600;
/// The same for the payments and reservations: one side may have changed while the other was compared.
const OVERLAP_SECS: i64 = 300;

/// One attempt at [`crate::Effect::Reconcile`].
pub(crate) struct Reconciliation<'a> {
    pub bank: &'a Bank,
    pub context: &'a EffectContext,
    pub now: Timestamp,
    /// See [`crate::PaymentEffects::reconcile_every`].
    pub every: Duration,
}

/// Why a page could not be compared now.
type Why = String;

impl Reconciliation<'_> {
    /// Compares the next page of the pass, or begins one. A failure is no reason to keep the effect in the outbox: the page is
    /// compared at the next time.
    pub async fn advance(&self, pass: Option<Pass>) -> Outcome<Command> {
        let advanced = self.compare(pass.clone()).await.unwrap_or_else(|why| {
            tracing::warn!(why, "payments could not be compared with the bank and with reservations");
            PassAdvanced { pass, pause_secs: self.every_secs() }
        });
        Outcome::Report(advanced.into())
    }

    fn every_secs(&self) -> u32 {
        u32::try_from(self.every.as_secs()).unwrap_or(u32::MAX).max(1)
    }

    async fn compare(&self, pass: Option<Pass>) -> Result<PassAdvanced, Why> {
        let mut pass = match pass {
            Some(pass) => pass,
            None => self.begin().await?,
        };
        let bank_from = pass.from.plus_secs(-BANK_OVERLAP_SECS);
        let mut step = match pass.step {
            PassStep::Intents { after } => {
                let page = match self.bank.list_intents(bank_from, after.as_deref()).await {
                    // The bank does not know the last intent any more.
                    Err(BankError::Refused { .. }) if after.is_some() => return Ok(self.start_over()),
                    page => page.map_err(away)?,
                };
                pass.again |= self.compare_intents(page.items, pass.until).await?;
                let (step, pause_secs) = match page.next {
                    Some(last) => (PassStep::Intents { after: Some(last) }, PAGE_PAUSE_SECS),
                    None => (PassStep::Refunds { after: None }, self.every_secs()),
                };
                return Ok(PassAdvanced { pass: Some(Pass { step, ..pass }), pause_secs });
            }
            PassStep::Refunds { after } => {
                let page = match self.bank.list_refunds(bank_from, after.as_deref()).await {
                    Err(BankError::Refused { .. }) if after.is_some() => return Ok(self.start_over()),
                    page => page.map_err(away)?,
                };
                self.compare_refunds(page.items).await?;
                if let Some(last) = page.next {
                    let step = PassStep::Refunds { after: Some(last) };
                    let pass = Some(Pass { step, ..pass });
                    return Ok(PassAdvanced { pass, pause_secs: PAGE_PAUSE_SECS });
                }
                PassStep::Payments { after: None }
            }
            step => step,
        };
        let period = (pass.from.plus_secs(-OVERLAP_SECS), pass.until);
        for _ in 0..PAGES_MAX {
            step = match step {
                PassStep::Payments { after } => {
                    let (last, in_progress) = self.compare_payments(period, after).await?;
                    pass.again |= in_progress;
                    match last {
                        Some(last) => PassStep::Payments { after: Some(last) },
                        None => PassStep::Reservations { after: None },
                    }
                }
                PassStep::Reservations { after } => match self.compare_reservations(period, after).await? {
                    Some(last) => PassStep::Reservations { after: Some(last) },
                    None => {
                        if !pass.again {
                            self.mark(pass.until).await?;
                        }
                        return Ok(PassAdvanced { pass: None, pause_secs: self.every_secs() });
                    }
                },
                PassStep::Intents { .. } | PassStep::Refunds { .. } => break,
            };
        }
        Ok(PassAdvanced { pass: Some(Pass { step, ..pass }), pause_secs: 1 })
    }

    /// Another pass begins where this one has begun.
    fn start_over(&self) -> PassAdvanced {
        PassAdvanced { pass: None, pause_secs: self.every_secs() }
    }

    /// Begins where the shard that was compared least recently has left off.
    async fn begin(&self) -> Result<Pass, Why> {
        let until = self.now.plus_secs(-i64::from(self.every_secs()));
        let mut marks = self.call_every_shard(GetReconciledUntil).await?;
        marks.extend(self.call_every_shard(reservations::GetReconciledUntil).await?);
        // Earlier than the shards expect of a first pass, whose clocks may be slow.
        let first = self.now.plus_secs(-BANK_OVERLAP_SECS);
        let from = marks.into_iter().map(|mark| reconcile_from(mark, first)).fold(until, Timestamp::min);
        for slot in self.slot_of_each_shard::<Payments>() {
            self.call(BeginPass { slot, from, until }).await?;
        }
        for slot in self.slot_of_each_shard::<Reservations>() {
            self.call(reservations::BeginPass { slot, from, until }).await?;
        }
        Ok(Pass { from, until, step: PassStep::Intents { after: None }, again: false })
    }

    /// Stores in every shard that it was compared.
    async fn mark(&self, until: Timestamp) -> Result<(), Why> {
        for slot in self.slot_of_each_shard::<Payments>() {
            self.call(MarkReconciled { slot, until }).await?;
        }
        for slot in self.slot_of_each_shard::<Reservations>() {
            self.call(reservations::MarkReconciled { slot, until }).await?;
        }
        Ok(())
    }

    /// Returns whether the bank still processes an intent of the period. Its payment may lack it, so that it has to be compared again
    /// when it has ended.
    async fn compare_intents(&self, intents: Vec<Intent>, until: Timestamp) -> Result<bool, Why> {
        let in_progress = intents.iter().any(|intent| {
            intent.created.saturating_mul(1000) <= until.millis()
                && intent.snapshot().state == IntentState::Processing
                && intent.names(self.bank.installation()).is_some()
        });
        // Oldest first, so that receipts get their numbers in the order of the payments.
        let own = intents.into_iter().rev().filter_map(|intent| {
            let snapshot = intent.snapshot();
            let (payment, reservation) = intent.names(self.bank.installation())?;
            let charged = snapshot.state == IntentState::Succeeded;
            let ended = matches!(snapshot.state, IntentState::Failed { .. } | IntentState::Canceled);
            let object = Recorded::Intent { payment, intent: intent.id, charged };
            (!ended).then_some((object, (reservation, intent.created)))
        });
        for (object, (reservation, created)) in self.not_recorded(own.collect()).await? {
            let Recorded::Intent { payment, intent, .. } = object else { continue };
            // As it is now, not as it was in the list.
            let intent = self.bank.retrieve(&intent).await.map_err(away)?;
            let (booking, intent) = (self.bank.booking_of(&intent), intent.snapshot());
            let hotel = booking.as_ref().map(|booking| booking.hotel);
            let address = booking.map(|booking| contracts::privacy::AddressHash::of(&booking.guest_email));
            let details = GetReceiptDetails { reservation, payment, amount: intent.amount };
            let payable = self.receipt_details(details).await?;
            tracing::warn!(%payment, %reservation, "the bank has a payment that is missing here: it is entered again");
            let created_at = Timestamp(created.saturating_mul(1000));
            let mode = self.bank.mode();
            self.call(EnterIntent {
                payment,
                reservation,
                intent,
                mode,
                payable,
                created_at,
                hotel,
                address,
            })
            .await?;
        }
        Ok(in_progress)
    }

    async fn receipt_details(&self, request: GetReceiptDetails) -> Result<Option<Payable>, Why> {
        let call = self.context.call(TIMEOUT).await.map_err(|why| why.to_string())?;
        match self.context.client.call(&call, request).await {
            Ok(payable) => Ok(Some(payable)),
            Err(Failure::Refused(reservations::Refusal::NoSuchReservation)) => Ok(None),
            Err(failure) => Err(failure.to_string()),
        }
    }

    async fn compare_refunds(&self, refunds: Vec<BankRefund>) -> Result<(), Why> {
        let own = refunds.iter().rev().filter_map(|refund| {
            let (payment, found) = refund.found()?;
            Some((Recorded::Refund { payment, refund: found.refund }, found))
        });
        let mut lost: BTreeMap<PaymentId, Vec<FoundRefund>> = BTreeMap::new();
        for (object, refund) in self.not_recorded(own.collect()).await? {
            lost.entry(object.payment()).or_default().push(refund);
        }
        for (payment, refunds) in lost {
            tracing::warn!(%payment, "the bank has refunds that are missing here: they are entered again");
            let report = BankReport::RefundsFound { refunds, instead_of: None };
            self.call(BankReported { payment, report }).await?;
        }
        Ok(())
    }

    /// Returns the last payment of the page, unless it is the last page, and whether something in progress has to be compared again.
    async fn compare_payments(
        &self,
        (from, until): (Timestamp, Timestamp),
        after: Option<PaymentCursor>,
    ) -> Result<(Option<PaymentCursor>, bool), Why> {
        let pages = self.call_every_shard(ListCaptured { from, until, after }).await?;
        let mut page: Vec<_> = pages.into_iter().flatten().collect();
        page.sort_by_key(|payment| (payment.changed_at, payment.payment));
        page.truncate(PAGE_MAX as usize);
        let last = page.last().filter(|_| page.len() == PAGE_MAX as usize);
        let last = last.map(|last| PaymentCursor { created_at: last.changed_at, payment: last.payment });
        let versions: BTreeMap<_, _> =
            page.iter().map(|payment| (payment.payment, payment.version)).collect();
        let mut in_progress = false;
        for payments in self.by_shard::<Reservations, _>(page, |payment| payment.reservation.slot())? {
            let compared = self.call(CompareCaptured { payments, until }).await?;
            in_progress |= compared.in_progress;
            for payment in compared.differing {
                let Some(&version) = versions.get(&payment) else { continue };
                tracing::warn!(%payment, "a payment succeeded and its reservation does not agree");
                self.call(PaymentDiffers { payment, version }).await?;
            }
        }
        Ok((last, in_progress))
    }

    /// Returns the last reservation of the page, unless it is the last page.
    async fn compare_reservations(
        &self,
        (from, until): (Timestamp, Timestamp),
        after: Option<(Timestamp, ReservationId)>,
    ) -> Result<Option<(Timestamp, ReservationId)>, Why> {
        let pages = self.call_every_shard(ListPaid { from, until, after }).await?;
        let mut page: Vec<_> = pages.into_iter().flatten().collect();
        page.sort_by_key(|paid| (paid.changed_at, paid.reservation));
        page.truncate(PAGE_MAX as usize);
        let last = page.last().filter(|_| page.len() == PAGE_MAX as usize);
        let last = last.map(|last| (last.changed_at, last.reservation));
        let objects = page.iter().flat_map(|paid| {
            paid.payments.iter().map(|payment| (Recorded::Payment(*payment), (paid.reservation, paid.hotel)))
        });
        for (object, (reservation, hotel)) in self.not_recorded(objects.collect()).await? {
            let payment = object.payment();
            tracing::error!(%payment, %reservation, "a reservation is paid by a payment that does not exist: staff has to resolve it");
            self.call(PaymentMissing { pass: until, payment, reservation, hotel }).await?;
        }
        Ok(last)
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

    /// The items of each shard, in their order.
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

fn away(error: BankError) -> Why {
    error.to_string()
}
