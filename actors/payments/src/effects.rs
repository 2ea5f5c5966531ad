//! The effects: requests to the bank and mails to guests. All of them are idempotent.

use std::sync::Arc;
use std::time::Duration;

use contracts::payments::{BankReport, BankReported, Command, IntentState, RefundReason, RefundStatus};
use domain::{Money, PaymentId, RefundId};
use group::{EffectContext, EffectDescription, Effects, Outcome, View};
use protocol::Timestamp;

use crate::bank::{Bank, BankError, Booking, CardUse, Confirmation, Intent, NewIntent};
use crate::mails::Mails;
use crate::reconcile::Reconciliation;
use crate::state::PAYMENTS;
use crate::{Effect, Payments, description};

/// The number of attempts under one idempotency key. The bank repeats its response for a key, including its own errors, so a
/// new key is used after that. Retrieving first has shown by then that nothing was done under the old key.
const ATTEMPTS_PER_KEY: u32 = 5;

/// The default of [`PaymentEffects::reconcile_every`].
const RECONCILE_EVERY: Duration = Duration::from_secs(60);

/// Performs the effects.
#[derive(Clone)]
pub struct PaymentEffects {
    bank: Bank,
    mails: Arc<Mails>,
    clock: Arc<dyn Fn() -> Timestamp + Send + Sync>,
    reconcile_every: Duration,
}

impl std::fmt::Debug for PaymentEffects {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("PaymentEffects").field("bank", &self.bank).finish_non_exhaustive()
    }
}

impl PaymentEffects {
    /// Uses the system clock.
    pub fn new(bank: Bank, mails: Mails) -> Self {
        let (mails, clock) = (Arc::new(mails), Arc::new(Timestamp::wall_clock));
        Self { bank, mails, clock, reconcile_every: RECONCILE_EVERY }
    }

    /// Sets the pause between two pages of the bank's lists while there is no work. Changes in the last such period are
    /// not compared yet, because they may be in progress.
    #[must_use]
    pub fn reconcile_every(mut self, pause: Duration) -> Self {
        self.reconcile_every = pause;
        self
    }

    /// Uses another clock, for simulations.
    #[must_use]
    pub fn with_clock(mut self, clock: Arc<dyn Fn() -> Timestamp + Send + Sync>) -> Self {
        self.clock = clock;
        self
    }
}

impl Effects<Payments> for PaymentEffects {
    async fn perform(&self, context: &EffectContext, effect: Effect) -> Outcome<Command> {
        let within_trace = Self { bank: self.bank.within(&context.trace), ..self.clone() };
        within_trace.attempt(context, effect).await
    }

    fn is_background(&self, effect: &Effect) -> bool {
        // Guests wait for the bank.
        matches!(
            effect,
            Effect::MailReceipt { .. }
                | Effect::MailRefund { .. }
                | Effect::MailLoss { .. }
                | Effect::Reconcile { .. }
        )
    }

    fn describe(&self, view: &View<'_>, effect: &Effect) -> EffectDescription {
        description::describe(view, effect)
    }
}

impl PaymentEffects {
    async fn attempt(&self, context: &EffectContext, effect: Effect) -> Outcome<Command> {
        let key_number = context.attempt / ATTEMPTS_PER_KEY;
        match effect {
            Effect::CreateIntent { payment, reservation, amount, payment_method } => {
                let (card_use, booking) = (CardUse::Once, None);
                self.create(
                    context,
                    NewIntent { payment, reservation, amount, payment_method, card_use, booking },
                )
                .await
            }
            Effect::Confirm { payment, intent, return_url, not_after } => {
                // Abandoned since this effect was stored, for example while the bank was unavailable: nothing is charged.
                let record = match context.read(|view| view.get(&PAYMENTS, &payment)).await {
                    Ok(record) => record,
                    Err(unavailable) => return Outcome::Retry(unavailable.to_string()),
                };
                let not_after = record.iter().all(|record| record.cancelling.is_none()).then_some(not_after);
                let confirmation = Confirmation {
                    return_url: record.iter().all(|record| !record.is_off_session).then_some(return_url),
                    card_to_set_up: record
                        .filter(|record| record.amount().is_some_and(|amount| amount.amount == 0))
                        .map(|record| record.payment_method),
                };
                let found = self.confirm(payment, &intent, &confirmation, not_after, key_number).await;
                reported(payment, found)
            }
            Effect::Check { payment, intent } => reported(payment, self.bank.retrieve(&intent).await),
            Effect::Cancel { payment, intent } => reported(payment, self.cancel(&intent).await),
            Effect::Refund { payment, refund, intent, amount } => {
                self.refund(context, payment, refund, &intent, Some(amount), key_number).await
            }
            Effect::RefundAll { payment, refund, intent } => {
                if context.attempt == 0 {
                    tracing::error!(
                        %payment, %refund,
                        "the bank captured another amount, currency or in another mode than was requested: refunding all of it"
                    );
                    edge::count("auberge_bank_mismatches_total");
                }
                self.refund(context, payment, refund, &intent, None, key_number).await
            }
            Effect::Reconcile { pass } => {
                let (bank, now) = (&self.bank, (self.clock)());
                Reconciliation { bank, context, now, every: self.reconcile_every }.advance(pass).await
            }
            Effect::MailReceipt { payment } => self.mails.receipt(context, payment).await,
            Effect::MailRefund { payment, refund } => self.mails.refund(context, payment, refund).await,
            Effect::MailLoss { payment, refund } => {
                self.mails.loss(context, &self.bank, payment, refund).await
            }
        }
    }

    /// Creating a second intent charges nothing, because an intent that is not recorded is never confirmed.
    async fn create(&self, context: &EffectContext, mut new: NewIntent) -> Outcome<Command> {
        let payment = new.payment;
        match context.read(|view| view.get(&PAYMENTS, &payment)).await {
            Ok(Some(record)) => {
                new.card_use = match &record.card {
                    Some(card) if record.is_off_session => CardUse::Saved { customer: card.customer.clone() },
                    _ if record.saves_card() => CardUse::Save,
                    _ => CardUse::Once,
                };
                new.booking = record.payable.map(Booking::from);
            }
            Ok(None) => {}
            Err(unavailable) => return Outcome::Retry(unavailable.to_string()),
        }
        let report = match self.bank.create(new).await {
            Ok(intent) => BankReport::IntentCreated { intent: intent.id, mode: self.bank.mode() },
            Err(BankError::Unavailable(why)) => return Outcome::Retry(why),
            Err(BankError::Declined { code, .. }) => BankReport::NoIntent { code },
            Err(BankError::Refused { status, code, message: _ }) => {
                tracing::warn!(%payment, status, %code, "the bank refused to create an intent");
                // The bank does not know the payment method.
                let unknown = code == "resource_missing" || status == 404;
                let code = if unknown { "invalid_payment_method" } else { "bank_refused" };
                BankReport::NoIntent { code: code.to_owned() }
            }
        };
        Outcome::Report(BankReported { payment, report }.into())
    }

    /// Confirms an intent that an earlier attempt, perhaps of another leader, may have confirmed already: the bank repeats its
    /// response for a key then. Only with a new key the intent is retrieved first. Without `not_after`, or after it, the intent
    /// is cancelled.
    async fn confirm(
        &self,
        payment: PaymentId,
        intent: &str,
        confirmation: &Confirmation,
        not_after: Option<Timestamp>,
        key_number: u32,
    ) -> Result<Intent, BankError> {
        if key_number > 0 {
            let found = self.bank.retrieve(intent).await?;
            if !found.is_unconfirmed() {
                return Ok(found);
            }
        }
        // The hold has ended: a payment would only be refunded.
        if not_after.is_none_or(|not_after| (self.clock)() > not_after) {
            return self.cancel(intent).await;
        }
        match self.bank.confirm(intent, confirmation, &format!("{payment}-confirm-{key_number}")).await {
            Err(BankError::Refused { status, code, .. }) => {
                tracing::warn!(%payment, status, %code, "the bank refused to confirm an intent");
                let now = self.bank.retrieve(intent).await?;
                // Either it was confirmed between the two requests, or it never will be.
                if now.is_unconfirmed() {
                    Err(BankError::Declined { code: "bank_refused".into(), intent: Some(Box::new(now)) })
                } else {
                    Ok(now)
                }
            }
            Err(BankError::Declined { code, intent: None }) => {
                let now = self.bank.retrieve(intent).await?;
                Err(BankError::Declined { code, intent: Some(Box::new(now)) })
            }
            result => result,
        }
    }

    async fn cancel(&self, intent: &str) -> Result<Intent, BankError> {
        match self.bank.cancel(intent).await {
            // It succeeded, is processing, or was cancelled before.
            Err(BankError::Refused { .. }) => self.bank.retrieve(intent).await,
            result => result,
        }
    }

    /// Looks for an existing refund first, by its metadata. Without an amount, all that was captured is refunded.
    async fn refund(
        &self,
        context: &EffectContext,
        payment: PaymentId,
        refund: RefundId,
        intent: &str,
        amount: Option<Money>,
        key_number: u32,
    ) -> Outcome<Command> {
        let report = |status| {
            Outcome::Report(BankReported { payment, report: BankReport::Refund { refund, status } }.into())
        };
        let id = refund.to_string();
        let record = match context.read(|view| view.get(&PAYMENTS, &payment)).await {
            Ok(record) => record,
            Err(unavailable) => return Outcome::Retry(unavailable.to_string()),
        };
        let known = record.map(|record| record.refunds).unwrap_or_default();
        let refunds = match self.bank.refunds(intent).await {
            Ok(refunds) => refunds,
            Err(BankError::Unavailable(why)) => return Outcome::Retry(why),
            Err(refused) => return Outcome::Poison(refused.to_string()),
        };
        if let Some(found) = refunds.iter().find(|refund| refund.is(&id)) {
            if found.status() == RefundStatus::Failed {
                tracing::error!(%payment, %refund, "a refund failed at the bank: staff has to resolve it");
            }
            return report(found.status());
        }
        // This group has lost refunds: the requested one may have been made already.
        let lost = refunds.iter().filter_map(|refund| refund.found().filter(|(of, _)| *of == payment));
        let lost = lost.map(|(_, refund)| refund);
        let lost: Vec<_> = lost.filter(|lost| known.iter().all(|row| row.id != lost.refund)).collect();
        if !lost.is_empty() {
            let report = BankReport::RefundsFound { refunds: lost, instead_of: Some(refund) };
            return Outcome::Report(BankReported { payment, report }.into());
        }
        let reason = known.into_iter().find(|row| row.id == refund).map(|row| row.reason);
        let reason = reason.unwrap_or(RefundReason::TooLate);
        let key = format!("{refund}-{key_number}");
        match self.bank.refund(payment, refund, intent, amount, &reason, &key).await {
            Ok(made) => report(made.status()),
            Err(BankError::Unavailable(why)) => Outcome::Retry(why),
            Err(BankError::Declined { code, .. } | BankError::Refused { code, .. }) => {
                tracing::error!(%payment, %refund, %code, attempt = context.attempt, "the bank refused a refund: staff has to resolve it");
                report(RefundStatus::Failed)
            }
        }
    }
}

/// The result of a request about an intent, as a command.
fn reported(payment: PaymentId, found: Result<Intent, BankError>) -> Outcome<Command> {
    let found = match found {
        Ok(intent) => intent.snapshot(),
        Err(BankError::Unavailable(why)) => return Outcome::Retry(why),
        Err(BankError::Declined { code, intent: Some(intent) }) => {
            let mut found = intent.snapshot();
            found.state = IntentState::Failed { code };
            found
        }
        // Another bank, or the bank lost its data.
        Err(BankError::Refused { status: 404, .. }) => {
            tracing::error!(%payment, "the bank does not know the intent of a payment");
            let report = BankReport::NoIntent { code: "bank_refused".to_owned() };
            return Outcome::Report(BankReported { payment, report }.into());
        }
        Err(refused @ (BankError::Declined { intent: None, .. } | BankError::Refused { .. })) => {
            return Outcome::Poison(refused.to_string());
        }
    };
    Outcome::Report(BankReported { payment, report: BankReport::Intent(found) }.into())
}
