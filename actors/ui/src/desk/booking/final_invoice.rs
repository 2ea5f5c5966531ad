//! The invoices that a check-out or a task issues without a form: to the address that is known, or else simplified. One that would be
//! invalid leads to the form instead.

use std::collections::BTreeMap;

use contracts::reservations::{Buyer, DeskAction, InvoiceGap, IssueInvoice, Payer, Status, Stay};
use poem::{Response, handler};
use serde::Serialize;

use super::{Opened, invoice};
use crate::desk::{actions, words};
use crate::kit::{PageError, text};

/// The warnings for staff before a check-out issues invoices.
#[derive(Serialize)]
pub(super) struct InvoiceNotes {
    lacks_tax_number: bool,
    /// For each payer whose invoice needs an address: the warning, and the link to the form.
    addresses: Vec<(String, String)>,
    /// The charges of the booking's company, which a check-out does not invoice.
    of_company: Option<i64>,
}

pub(super) async fn notes(opened: &Opened) -> Result<InvoiceNotes, PageError> {
    let Opened { context, desk, reservation, .. } = opened;
    let locale = context.locale;
    let leaving = actions::due(opened, DeskAction::CheckOut, None);
    let sums = if leaving.is_empty() { BTreeMap::new() } else { payers(opened, &leaving) };
    let mut addresses = Vec::new();
    for (&payer, &sum) in &sums {
        if let Some(InvoiceGap::Address { limit }) =
            InvoiceGap::without_buyer(&desk.hotel, sum, reservation.currency)
            && invoice::usual_buyer(opened, payer).await?.address.street.is_empty()
        {
            let name = reservation.name_of_payer(payer);
            let warning =
                text!(locale, "desk-invoice-needs-address", limit = opened.price(limit.amount), name = name);
            addresses.push((warning, invoice::href(opened, payer)));
        }
    }
    let open =
        reservation.lines_on_account().into_iter().filter(|one| Some(one.0) == reservation.billing.company);
    let open: i64 = open.map(|(.., line)| line.amount).sum();
    let is_ending = !leaving.is_empty() || reservation.status() == Status::CheckedOut;
    Ok(InvoiceNotes {
        lacks_tax_number: !sums.is_empty() && InvoiceGap::of_seller(&desk.hotel).is_some(),
        addresses,
        of_company: (open > 0 && is_ending).then_some(open),
    })
}

/// The guests of these stays, and the booker if they are the last to leave, with the sums of their charges that have no invoice.
pub(in crate::desk) fn payers(opened: &Opened, leaving: &[&Stay]) -> BTreeMap<Payer, i64> {
    let Opened { desk, reservation, .. } = opened;
    if desk.hotel.invoicing.disabled || opened.is_erased() || reservation.has_outdated_invoice() {
        return BTreeMap::new();
    }
    let mut sums = reservation.uninvoiced_totals();
    let is_last = reservation.stays.iter().all(|stay| stay.state.has_ended() || leaving.contains(&stay));
    let leaves = |payer: Payer| leaving.iter().any(|stay| payer == Payer::Guest(stay.number));
    sums.retain(|payer, sum| *sum > 0 && (leaves(*payer) || (*payer == Payer::Booker && is_last)));
    sums
}

/// Issues the invoices of the [`payers`] after the check-out of one stay or of all, and leads to `done`, an address of the booking with a
/// query. After a refusal, it leads to the form for that invoice.
pub(in crate::desk) async fn issue(
    opened: &Opened,
    payers: &[Payer],
    stay: Option<u16>,
    done: &str,
) -> Result<Response, PageError> {
    let own = payers.iter().find(|payer| payer.stay() == stay);
    let Some(first) = own.or(payers.first()) else { return Ok(opened.redirect(done)) };
    let done = format!("{done}&payer={first}");
    let failure = text!(opened.locale(), "desk-checked-out-without-invoice");
    issue_to(opened, payers, &done, Some(failure), false).await
}

/// The action of the task for a missing invoice, or of the button on the tab of one payer who has left. With `anyway`, staff has chosen
/// to do without that payer's address.
#[handler]
pub(super) async fn issue_missing(opened: Opened) -> Result<Response, PageError> {
    opened.context.check_form(&opened.fields)?;
    let waives_address = opened.fields.has("anyway");
    if waives_address || opened.context.query().has("payer") {
        let payer = opened.tab()?.payer;
        let done = opened.tab_href(payer);
        return issue_to(&opened.keyed(), &[payer], &done, None, waives_address).await;
    }
    // Not keyed: the payers may differ in a later post, and one would then get the reply of another.
    let missing = opened.reservation.missing_invoices().into_iter();
    let payers: Vec<_> = missing.filter(|one| one.date < opened.desk.today).map(|one| one.payer).collect();
    let Some(&first) = payers.first() else { return Ok(opened.redirect(&opened.href())) };
    issue_to(&opened, &payers, &opened.tab_href(first), None, false).await
}

/// `failure` is shown before the reason for a refusal.
async fn issue_to(
    opened: &Opened,
    payers: &[Payer],
    done: &str,
    failure: Option<String>,
    waives_address: bool,
) -> Result<Response, PageError> {
    let Opened { context, desk, reservation, .. } = opened;
    let is_erased = opened.is_erased();
    let mut notices = Vec::new();
    let letterhead = guest_texts::brand(context.client(), &desk.call, desk.hotel.id).await.to_string();
    let totals = reservation.uninvoiced_totals();
    let mut refused = None;
    for &payer in payers {
        let buyer = if is_erased { Buyer::default() } else { invoice::usual_buyer(opened, payer).await? };
        let total = totals.get(&payer).copied().unwrap_or(0);
        let lacks_address = buyer.address.street.is_empty();
        let of_buyer =
            InvoiceGap::without_buyer(&desk.hotel, total, reservation.currency).filter(|_| lacks_address);
        // An erased guest can be given no address.
        let as_bill = of_buyer.is_some() && (is_erased || waives_address);
        if let Some(gap) = reservation.gap_of_hotel(&desk.hotel).or(of_buyer).filter(|_| !as_bill) {
            refused.get_or_insert((payer, words::invoice_gap(context.locale, gap)));
            continue;
        }
        let request = IssueInvoice {
            reservation: reservation.id,
            buyer: if lacks_address { Buyer::default() } else { buyer },
            payer: Some(payer),
            lines: None,
            paid: None,
            payment_days: Some(0),
            language: None,
            is_test: context.site.dependencies.bank.test,
            letterhead: letterhead.clone(),
            expect: None,
            as_bill,
        };
        let whose =
            if payers.len() > 1 { format!("{}: ", reservation.name_of_payer(payer)) } else { String::new() };
        match context.attempt(&desk.call, request).await? {
            Ok(status) => notices.push(whose + &words::issued(context.locale, &status.invoice.content)),
            Err(refusal) => _ = refused.get_or_insert((payer, words::refusal(context, &refusal))),
        }
    }
    let Some((payer, reason)) = refused else {
        return Ok(opened.redirect_with(done, "", notices.join(" ")));
    };
    notices.extend(failure);
    notices.push(reason);
    Ok(opened.redirect_with(&invoice::href(opened, payer), "heed", notices.join(" ")))
}
