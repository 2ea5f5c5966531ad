//! Describes a queued or failed email or bank call for operators.

use domain::PaymentId;
use group::{EffectDescription, EffectKind, View};

use crate::Effect;
use crate::state::PAYMENTS;

pub(crate) fn describe(view: &View<'_>, effect: &Effect) -> EffectDescription {
    let mail = |payment: &PaymentId| {
        let payable = view.get(&PAYMENTS, payment).and_then(|record| record.payable);
        EffectDescription::mail(effect, payable.and_then(|payable| payable.guest_email).as_deref())
    };
    let bank = || EffectDescription::named(EffectKind::Bank, effect);
    match effect {
        Effect::CreateIntent { payment, .. }
        | Effect::Confirm { payment, .. }
        | Effect::Check { payment, .. }
        | Effect::FindRefunds { payment, .. }
        | Effect::FindDisputes { payment, .. }
        | Effect::FindCharge { payment, .. }
        | Effect::Cancel { payment, .. } => bank().about(payment),
        Effect::Refund { refund, .. } | Effect::RefundAll { refund, .. } => bank().about(refund),
        Effect::WriteRecoveryRecord { record } => bank().about(record.reservation),
        Effect::Reconcile { .. } => bank(),
        Effect::ReconcileAccount { account, .. } => bank().about(account.0),
        Effect::MailReceipt { payment } | Effect::MailVoid { payment } | Effect::MailLoss { payment, .. } => {
            mail(payment).about(payment)
        }
        Effect::MailRefund { payment, refund } => mail(payment).about(refund),
    }
}
