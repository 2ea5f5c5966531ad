//! The invariant that invoices and the journal have the same VAT. It has two parts: the VAT of the charges, and the differences from
//! rounding each rate once on an invoice, which have entries of their own.

use std::collections::BTreeMap;

use contracts::reservations::{JournalRow, LedgerAccount, Measure, Reservation, Subject};
use domain::{InvoiceId, Percent, TaxKind};
use group::View;

use super::Dated;
use crate::records::INVOICES;

/// Once all charges are invoiced, the valid invoices have the VAT of the reservation's figures at each rate, before their rounding.
pub(super) fn is_that_of_the_invoices(view: &View<'_>, reservation: &Reservation, figures: &Dated) -> bool {
    let is_invoiced = reservation.lines_to_invoice().iter().all(|(_, line)| line.liability.is_some())
        && reservation.lines_on_account().is_empty();
    if !is_invoiced || reservation.billing.invoices.iter().any(|one| one.is_imported) {
        return true;
    }
    let mut rest = BTreeMap::<Percent, i64>::new();
    let mut add = |rate: Option<Percent>, amount: i64| {
        if let Some(rate) = rate {
            let sum = rest.entry(rate).or_default();
            *sum = sum.wrapping_add(amount);
        }
    };
    for invoice in reservation.valid_invoices().filter_map(|one| view.get(&INVOICES, &one.invoice.id)) {
        invoice.content.vat.iter().for_each(|vat| add(vat.rate, vat.amount - vat.difference));
    }
    // A company's invoice sums up many reservations, and a line of 0 is on no invoice.
    let of_companies = reservation.valid_company_invoices().flat_map(|one| &one.lines);
    let of_companies = of_companies.filter_map(|number| reservation.folio.line(*number));
    let free = reservation.folio.lines.iter().filter(|line| line.amount == 0);
    for tax in of_companies.chain(free).flat_map(|line| &line.taxes).filter(|tax| tax.kind == TaxKind::Vat) {
        add(tax.rate, tax.amount);
    }
    for (measure, amount) in figures.values().flat_map(|of_date| &of_date.0) {
        if let Measure::Posting { account: LedgerAccount::Tax { tax }, rate, .. } = measure
            && tax.kind == TaxKind::Vat
        {
            add(*rate, *amount);
        }
    }
    rest.values().all(|sum| *sum == 0)
}

/// The rounding of each document that this server has issued to a guest of the reservation. That of a credit note is the opposite.
pub(super) fn roundings(view: &View<'_>, reservation: &Reservation) -> Vec<(InvoiceId, i64)> {
    let documents =
        reservation.billing.invoices.iter().filter(|one| !one.is_imported).flat_map(|one| one.documents());
    let contents = documents.filter_map(|document| view.get(&INVOICES, &document.id)).map(|one| one.content);
    contents
        .map(|content| {
            let sum: i64 = content.vat.iter().map(|vat| vat.difference).sum();
            (content.id, if content.cancels.is_some() { -sum } else { sum })
        })
        .collect()
}

/// The rounding in the row of a document.
pub(super) fn rounding_in(row: &JournalRow) -> i64 {
    let measure =
        Measure::Posting { subject: Subject::Rounding, account: LedgerAccount::Rounding, rate: None };
    row.figures.get(&measure).wrapping_add(row.opening.get(&measure))
}
