//! Chooses the account at the bank on which an effect acts.

use contracts::payments::{BankAccountId, BankReport, BankReported, Command};
use group::{EffectContext, Outcome, View};

use crate::Effect;
use crate::bank::Bank;
use crate::state::{ACCOUNTS, PAYMENTS};

/// The bank client for an effect, or the effect's outcome if there is no usable client. `server` is the
/// client for the server's account.
pub(crate) fn bank_of(
    server: Bank,
    context: &EffectContext,
    effect: &Effect,
) -> Result<Bank, Box<Outcome<Command>>> {
    let mut found = None;
    // No read barrier is needed: this replica has applied the turn that queued the effect, and the payment's
    // account was set by then.
    let read = context.state.read(&mut |view| {
        found = account_of(view, effect).map(|id| (id.0, view.get(&ACCOUNTS, &id)));
    });
    read.map_err(|unavailable| Box::new(Outcome::Retry(unavailable.to_string())))?;
    match (found, effect) {
        (Some((hotel, Some(account))), _) => {
            server.of_account(hotel, &account.secrets.keys).map_err(|why| Box::new(Outcome::Retry(why)))
        }
        (Some((_, None)), &Effect::CreateIntent { payment, .. }) => {
            let report = BankReport::NoIntent { code: "bank_refused".to_owned() };
            Err(Box::new(Outcome::Report(BankReported { payment, report }.into())))
        }
        // Accounts are deleted when the bank mode changes. Their objects are then unknown to the new bank,
        // like all other objects of the old one.
        (Some((_, None)) | None, _) => Ok(server),
    }
}

fn account_of(view: &View<'_>, effect: &Effect) -> Option<BankAccountId> {
    let payment = match effect {
        Effect::CreateIntent { payment, .. }
        | Effect::Confirm { payment, .. }
        | Effect::Check { payment, .. }
        | Effect::Cancel { payment, .. }
        | Effect::FindRefunds { payment, .. }
        | Effect::FindDisputes { payment, .. }
        | Effect::Refund { payment, .. }
        | Effect::RefundAll { payment, .. } => payment,
        // A recovery record goes to the same account as the charges it concerns, so that one pass restores
        // both in order.
        Effect::WriteRecoveryRecord { record } => &record.payment,
        Effect::ReconcileAccount { account, .. } => return Some(account.clone()),
        Effect::FindCharge { account, .. } => return account.clone(),
        Effect::Reconcile { .. }
        | Effect::MailReceipt { .. }
        | Effect::MailVoid { .. }
        | Effect::MailRefund { .. }
        | Effect::MailLoss { .. } => return None,
    };
    view.get(&PAYMENTS, payment)?.account
}
