//! The hotel's own Stripe account: its keys, its webhook, and the accounts before it.

use contracts::payments::{BankAccount, ListBankAccounts, RemoveBankAccount};
use contracts::scope;
use poem::{Response, handler};
use serde::Serialize;
use use_cases::stripe_account::{self, StripeAccountUpdate};

use super::frame::{Desk, Section};
use crate::kit::{Fields, Form, FormView, PageContext, PageError, format, template, text};

#[derive(Serialize)]
struct StripePage {
    form: FormView,
    /// That of the server's bank.
    mode: &'static str,
    current: Option<ShownAccount>,
    earlier: Vec<ShownAccount>,
    events: &'static [&'static str],
}

template!(StripePage, "desk/stripe.html");

#[derive(Serialize)]
struct ShownAccount {
    id: String,
    webhook_url: String,
    has_webhook_secret: bool,
    /// When it was last compared with the bank.
    reconciled: Option<String>,
    is_failing: bool,
}

#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::BANK_DETAILS_WRITE).await?;
    let hotel = desk.hotel.id;
    let locale = context.locale;
    let mut form = Form::<StripeAccountUpdate>::new(&context);
    if let Some(update) = form.submitted(&context, &fields)? {
        let vault = &*context.site.dependencies.key_vault;
        let set = stripe_account::set(context.client(), &desk.call, vault, hotel, update).await;
        if form.outcome(set)?.is_some() {
            return Ok(context.redirect_with(&desk.href("/stripe"), "", text!(locale, "settings-saved")));
        }
    }
    let call = stripe_account::after_trial(&desk.call);
    let accounts = context.find(&call, ListBankAccounts { hotel }).await?;
    let dependencies = &context.site.dependencies;
    let shown = |account: &BankAccount| ShownAccount {
        id: account.id.1.clone(),
        webhook_url: format!("{}{}", dependencies.public_url, account.webhook_path()),
        has_webhook_secret: account.has_webhook_secret,
        reconciled: account.reconciled_at.map(|at| format::instant(locale, at, &desk.hotel.time_zone)),
        is_failing: account.problem.is_some(),
    };
    let page = StripePage {
        form: form.view(),
        mode: dependencies.bank.mode.into_str(),
        current: accounts.iter().find(|account| account.ended_at.is_none()).map(shown),
        earlier: accounts.iter().filter(|account| account.ended_at.is_some()).map(shown).collect(),
        events: dependencies.key_vault.webhook_events(),
    };
    desk.show(&mut context, Section::Hotel, &text!(locale, "settings-stripe"), &page)
}

/// New payments go to the server's account again.
#[handler]
pub(super) async fn remove(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let mut desk = Desk::of(&mut context, scope::BANK_DETAILS_WRITE).await?;
    desk.call = context.keyed(&desk.call, &fields);
    let command = RemoveBankAccount { hotel: desk.hotel.id };
    desk.act(&mut context, command, "desk-stripe-removed", &desk.href("/stripe")).await
}
