//! The invoices that a check-out issues without a form: to the address that is known, or else simplified.

use std::collections::BTreeMap;

use contracts::reservations::{Buyer, IssueInvoice, Payer, Stay};
use poem::Response;

use super::{Opened, bill, invoice};
use crate::desk::words;
use crate::kit::{PageContext, PageError, text};

/// The guests who have charges without an invoice, and no room once these stays have left.
pub(super) fn payers(Opened { desk, reservation }: &Opened, leaving: &[&Stay]) -> Vec<Payer> {
    if desk.hotel.invoicing.disabled || reservation.erased_at.is_some() || reservation.has_outdated_invoice()
    {
        return Vec::new();
    }
    let mut sums = BTreeMap::<Payer, i64>::new();
    for (_, line) in reservation.lines_to_invoice() {
        *sums.entry(line.payer).or_default() += line.amount;
    }
    sums.retain(|payer, sum| {
        let mut own =
            reservation.stays.iter().filter(|stay| payer.stay().is_none_or(|own| own == stay.number));
        *sum > 0
            && payer.company().is_none()
            && own.all(|stay| stay.state.has_ended() || leaving.contains(&stay))
    });
    sums.into_keys().collect()
}

/// Issues the invoices of the guests who have left, and leads to `done`, an address of the booking with a query. After a refusal, it
/// leads to the form for that invoice.
pub(in crate::desk) async fn issue(
    context: &mut PageContext,
    opened: &Opened,
    done: &str,
) -> Result<Response, PageError> {
    let Opened { desk, reservation } = opened;
    let (payers, mut notices) = (payers(opened, &[]), Vec::new());
    let Some(&first) = payers.first() else { return Ok(context.redirect(done)) };
    let letterhead = guest_texts::brand(context.client(), &desk.call, desk.hotel.id).await.to_string();
    for payer in payers {
        let buyer = invoice::usual_buyer(context, opened, payer).await?;
        let request = IssueInvoice {
            reservation: reservation.id,
            buyer: if buyer.address.street.is_empty() { Buyer::default() } else { buyer },
            payer: Some(payer),
            lines: None,
            paid: None,
            payment_days: Some(0),
            language: None,
            is_test: context.site.dependencies.bank.test,
            letterhead: letterhead.clone(),
            expect: None,
        };
        match context.attempt(&desk.call, request).await? {
            Ok(status) => {
                let number = &status.invoice.content.number;
                notices.push(text!(context.locale, "desk-invoice-issued", number = number));
            }
            Err(refusal) => {
                notices.push(text!(context.locale, "desk-checked-out-without-invoice"));
                notices.push(words::refusal(context, &refusal));
                let form = format!("{}/invoice{}", opened.href(), bill::query(payer));
                return Ok(context.redirect_with(&form, "heed", notices.join(" ")));
            }
        }
    }
    Ok(context.redirect_with(&format!("{done}&payer={first}"), "", notices.join(" ")))
}
