//! The invoices that a check-out issues without a form: to the address that is known, or else simplified.

use std::collections::BTreeMap;

use contracts::reservations::{Buyer, DeskAction, IssueInvoice, Payer, Status, Stay};
use poem::Response;
use serde::Serialize;

use super::{Opened, bill, invoice};
use crate::desk::{actions, words};
use crate::kit::{PageContext, PageError, format, text};

/// The highest total of a hotel's invoice without a recipient: the country, its currency, and the amount in minor units.
const SIMPLIFIED_LIMITS: [(&str, &str, i64); 10] = [
    ("AT", "EUR", 40_000),
    ("CH", "CHF", 40_000),
    ("DE", "EUR", 25_000),
    ("ES", "EUR", 300_000),
    ("GB", "GBP", 25_000),
    ("IE", "EUR", 10_000),
    ("IT", "EUR", 40_000),
    ("NL", "EUR", 10_000),
    ("PL", "PLN", 45_000),
    ("PT", "EUR", 10_000),
];

/// The warnings for staff before a check-out issues invoices.
#[derive(Serialize)]
pub(super) struct InvoiceNotes {
    lacks_tax_number: bool,
    /// For each payer whose invoice needs an address: the warning, and the link to the form.
    addresses: Vec<(String, String)>,
    /// The charges of the booking's company, which a check-out does not invoice.
    of_company: Option<String>,
}

pub(super) async fn notes(context: &PageContext, opened: &Opened) -> Result<InvoiceNotes, PageError> {
    let Opened { desk, reservation } = opened;
    let locale = context.locale;
    let price = |minor: i64| format::amount(locale, minor, reservation.currency);
    let leaving = actions::due(context, opened, DeskAction::CheckOut, None);
    let sums = if leaving.is_empty() { BTreeMap::new() } else { payers(opened, &leaving) };
    let place = (desk.hotel.country.as_str(), reservation.currency.code());
    let limit = SIMPLIFIED_LIMITS.iter().find(|one| (one.0, one.1) == place).map_or(i64::MAX, |one| one.2);
    let mut addresses = Vec::new();
    for (&payer, &sum) in &sums {
        if sum > limit && invoice::usual_buyer(context, opened, payer).await?.address.street.is_empty() {
            let name = reservation.name_of_payer(payer);
            let warning = text!(locale, "desk-invoice-needs-address", limit = price(limit), name = name);
            addresses.push((warning, format!("{}/invoice{}", opened.href(), bill::query(payer))));
        }
    }
    let open =
        reservation.lines_on_account().into_iter().filter(|one| Some(one.0) == reservation.billing.company);
    let open: i64 = open.map(|(.., line)| line.amount).sum();
    let is_ending = !leaving.is_empty() || reservation.status() == Status::CheckedOut;
    Ok(InvoiceNotes {
        lacks_tax_number: !sums.is_empty() && desk.hotel.vat_id.is_none(),
        addresses,
        of_company: (open > 0 && is_ending && !desk.hotel.invoicing.disabled).then(|| price(open)),
    })
}

/// The guests who have charges without an invoice, and no room once these stays have left, with the sums of these charges.
pub(super) fn payers(Opened { desk, reservation }: &Opened, leaving: &[&Stay]) -> BTreeMap<Payer, i64> {
    if desk.hotel.invoicing.disabled
        || reservation.booker.erased_at.is_some()
        || reservation.has_outdated_invoice()
    {
        return BTreeMap::new();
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
    sums
}

/// Issues the invoices of the guests who have left, and leads to `done`, an address of the booking with a query. After a refusal, it
/// leads to the form for that invoice.
pub(in crate::desk) async fn issue(
    context: &mut PageContext,
    opened: &Opened,
    done: &str,
) -> Result<Response, PageError> {
    let Opened { desk, reservation } = opened;
    let payers = payers(opened, &[]);
    let mut notices = Vec::new();
    let Some(&first) = payers.keys().next() else { return Ok(context.redirect(done)) };
    let letterhead = guest_texts::brand(context.client(), &desk.call, desk.hotel.id).await.to_string();
    for payer in payers.into_keys() {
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
