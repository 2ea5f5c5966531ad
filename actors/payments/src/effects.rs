//! The effects: requests to the bank and mails to guests. All of them are idempotent.

use std::sync::Arc;
use std::time::Duration;

use contracts::payments::Command;
use group::{EffectContext, EffectDescription, Effects, Outcome, View};
use protocol::Timestamp;

use crate::bank::Bank;
use crate::mails::Mails;
use crate::{BankEffects, Effect, Payments, attempt, description};

/// Performs the effects.
#[derive(Clone, derive_more::Debug)]
#[debug("PaymentEffects {{ bank: {:?}, .. }}", at_bank.bank)]
pub struct PaymentEffects {
    at_bank: BankEffects,
    mails: Arc<Mails>,
}

impl PaymentEffects {
    /// Uses the system clock.
    pub fn new(bank: Bank, mails: Mails) -> Self {
        Self { at_bank: BankEffects::new(bank), mails: Arc::new(mails) }
    }

    /// See [`BankEffects::reconcile_every`].
    #[must_use]
    pub fn reconcile_every(self, pause: Duration) -> Self {
        Self { at_bank: self.at_bank.reconcile_every(pause), ..self }
    }

    /// Uses another clock, for tests.
    #[must_use]
    pub fn with_clock(mut self, clock: Arc<dyn Fn() -> Timestamp + Send + Sync>) -> Self {
        self.at_bank.clock = clock;
        self
    }
}

impl Effects<Payments> for PaymentEffects {
    async fn perform(&self, context: &EffectContext, effect: Effect) -> Outcome<Command> {
        let mailed = match effect {
            Effect::MailReceipt { payment } => self.mails.receipt(context, payment, false).await,
            Effect::MailVoid { payment } => self.mails.receipt(context, payment, true).await,
            Effect::MailRefund { payment, refund } => self.mails.refund(context, payment, refund).await,
            Effect::MailLoss { payment, refund } => {
                self.mails.loss(context, &self.at_bank.bank.within(&context.trace), payment, refund).await
            }
            effect => return self.at_bank.perform(context, effect).await,
        };
        attempt::outcome(mailed.map(|()| None))
    }

    fn is_background(&self, effect: &Effect) -> bool {
        // Bank calls for payments run in the foreground, because guests are waiting for them.
        effect.is_mail() || matches!(effect, Effect::Reconcile { .. } | Effect::ReconcileAccount { .. })
    }

    fn is_harmless(&self, effect: &Effect) -> bool {
        matches!(effect, Effect::Reconcile { .. } | Effect::ReconcileAccount { .. })
    }

    fn describe(&self, view: &View<'_>, effect: &Effect) -> EffectDescription {
        description::describe(view, effect)
    }
}
