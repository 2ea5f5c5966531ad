//! Describes a queued or failed email or bank call for operators.

use group::{EffectDescription, EffectKind, View};

use crate::Effect;
use crate::state::PAYMENTS;

pub(crate) fn describe(view: &View<'_>, effect: &Effect) -> EffectDescription {
    let description = if effect.is_mail() {
        let payable = effect.payment().and_then(|payment| view.get(&PAYMENTS, &payment)?.payable);
        EffectDescription::mail(effect, payable.and_then(|payable| payable.guest_email).as_deref())
    } else {
        EffectDescription::named(EffectKind::Bank, effect)
    };
    match (effect, effect.payment()) {
        (
            Effect::Refund { refund, .. }
            | Effect::RefundAll { refund, .. }
            | Effect::MailRefund { refund, .. },
            _,
        ) => description.about(refund),
        (Effect::WriteRecoveryRecord { record }, _) => description.about(record.reservation),
        (Effect::ReconcileAccount { account, .. }, _) => description.about(account.0),
        (_, Some(payment)) => description.about(payment),
        (_, None) => description,
    }
}
