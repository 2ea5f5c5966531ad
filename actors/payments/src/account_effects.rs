//! Chooses the account at the bank on which an effect acts.

use contracts::payments::{BankAccountId, BankReport, BankReported, Command};
use group::{EffectContext, Outcome, View};

use crate::Effect;
use crate::bank::Bank;
use crate::state::{ACCOUNTS, PAYMENTS};

/// The client for an effect, or else the outcome of the attempt. `server` is the client of the server's account.
pub(crate) fn bank_of(
    server: Bank,
    context: &EffectContext,
    effect: &Effect,
) -> Result<Bank, Box<Outcome<Command>>> {
    let mut found = None;
    // Without a barrier: this replica has applied the turn of the effect, and a payment has its account by then.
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
        // An account ends with its mode. The new bank does not know its objects, just as it does not know those of the old one.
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
        // With the charges that it is about, so that one pass enters both in their order.
        Effect::WriteRecoveryRecord { record } => &record.payment,
        Effect::ReconcileAccount { account, .. } => return Some(account.clone()),
        Effect::Reconcile { .. }
        | Effect::MailReceipt { .. }
        | Effect::MailRefund { .. }
        | Effect::MailLoss { .. } => return None,
    };
    view.get(&PAYMENTS, payment)?.account
}
