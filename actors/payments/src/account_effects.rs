//! Chooses the account at the bank on which an effect acts.

use contracts::payments::BankAccountId;
use group::{EffectContext, View};

use crate::Effect;
use crate::attempt::EffectError;
use crate::bank::Bank;
use crate::state::{ACCOUNTS, PAYMENTS};

/// The bank client for an effect; `None` if it would create an intent in an account that is gone. `server` is the
/// client for the server's account.
pub(crate) fn bank_of(
    server: Bank,
    context: &EffectContext,
    effect: &Effect,
) -> Result<Option<Bank>, EffectError> {
    let mut account = None;
    // No read barrier is needed: this replica has applied the turn that queued the effect, and the payment's
    // account was set by then.
    context.state.read(&mut |view| {
        account = account_of(view, effect).map(|id| (id.0, view.get(&ACCOUNTS, &id)));
    })?;
    match account {
        Some((hotel, Some(account))) => {
            server.of_account(hotel, &account.secrets.keys).map(Some).map_err(EffectError::Transient)
        }
        Some((_, None)) if matches!(effect, Effect::CreateIntent { .. }) => Ok(None),
        // Accounts are deleted when the bank mode changes. Their objects are then unknown to the new bank,
        // like all other objects of the old one.
        Some((_, None)) | None => Ok(Some(server)),
    }
}

fn account_of(view: &View<'_>, effect: &Effect) -> Option<BankAccountId> {
    match effect {
        Effect::ReconcileAccount { account, .. } => Some(account.clone()),
        Effect::FindCharge { account, .. } => account.clone(),
        // A recovery record goes to the same account as the charges it concerns, so that one pass restores
        // both in order.
        _ => view.get(&PAYMENTS, &effect.payment().filter(|_| !effect.is_mail())?)?.account,
    }
}
