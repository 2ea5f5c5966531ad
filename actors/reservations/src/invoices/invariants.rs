//! The invariants of invoices.

use std::collections::{BTreeMap, BTreeSet};

use contracts::reservations::{FolioItem, InvoicedBy, Payer, Reservation};
use domain::{HotelId, ReservationId};
use group::View;

use super::chain::{after, is_next_after, letterhead_hash};
use super::issued::is_unchanged;
use crate::invoices::trees::{
    INVOICE_SEQUENCE, LAST_INVOICE, LETTERHEADS, LastInvoice, OUTDATED_INVOICES, STAYS_IN_DOUBT,
};
use crate::records::indexes::MISSING_INVOICES;
use crate::records::{INVOICES, INVOICES_DUE, ISSUED_INVOICES};

/// Each hotel's documents are unchanged, and form one chain without a gap in a series.
pub(crate) fn documents_form_a_chain(view: &View<'_>) -> Vec<String> {
    let mut violations = Vec::new();
    let mut ends = BTreeMap::<HotelId, LastInvoice>::new();
    for ((hotel, _), id) in view.all(&INVOICE_SEQUENCE) {
        let Some(invoice) = view.get(&INVOICES, &id) else {
            violations.push(format!("{hotel}: invoice {id} is missing"));
            continue;
        };
        let content = &invoice.content;
        let letterhead = view.get(&LETTERHEADS, &(hotel, content.letterhead));
        let issued = view.get(&ISSUED_INVOICES, &id).unwrap_or_default();
        if issued.files.as_ref().is_some_and(|files| files.text.is_empty()) {
            violations.push(format!("{hotel}: invoice {} has no text", content.number));
        }
        if !is_unchanged(&invoice, &issued)
            || letterhead.is_none_or(|text| letterhead_hash(&text) != content.letterhead)
        {
            violations.push(format!("{hotel}: invoice {} was changed after its issue", content.number));
        }
        let last = ends.get(&hotel).copied().unwrap_or_default();
        ends.insert(hotel, after(last, &invoice, 0));
        if !is_next_after(content, &last) {
            violations.push(format!("{hotel}: invoice {} does not follow the one before it", content.number));
        }
    }
    let end = |last: LastInvoice| {
        let numbers = [last.real, last.test, last.real_bill, last.test_bill];
        (last.sequence, last.hash, numbers.map(|number| number.map(|number| number.position)))
    };
    for (hotel, last) in view.all(&LAST_INVOICE) {
        if ends.remove(&hotel).map(end) != Some(end(last)) {
            violations.push(format!("{hotel}: the last of its documents should be number {}", last.sequence));
        }
    }
    violations.extend(ends.keys().map(|hotel| format!("{hotel}: the number of its last invoice is missing")));
    violations
}

/// A reservation's invoices exist and total their charges, and no charge is on two valid invoices. Their VAT
/// equals that of the charges plus the rounding difference in the journal.
pub(crate) fn a_charge_is_invoiced_once(view: &View<'_>, reservation: &Reservation) -> Option<String> {
    let mut seen = BTreeSet::new();
    let is_once =
        reservation.valid_invoices().flat_map(|invoiced| &invoiced.lines).all(|line| seen.insert(line));
    let are_stored =
        reservation.billing.invoices.iter().filter(|invoiced| !invoiced.is_imported).all(|invoiced| {
            let charges =
                (1..).zip(&reservation.folio.lines).filter(|(number, _)| invoiced.lines.contains(number));
            let sum: i64 = charges.clone().map(|(_, line)| line.amount).sum();
            let taxes = charges.flat_map(|(_, line)| &line.taxes).filter(|tax| super::lines::is_vat(tax));
            let vat: i64 = taxes.map(|tax| tax.amount).sum();
            let has_sum = |id| {
                view.get(&INVOICES, id).is_some_and(|invoice| {
                    let charged: i64 =
                        invoice.content.vat.iter().map(|one| one.amount - one.difference).sum();
                    (invoice.content.total, charged) == (sum, vat)
                })
            };
            has_sum(&invoiced.invoice.id)
                && invoiced.credit_note.as_ref().is_none_or(|note| has_sum(&note.id))
        });
    (!is_once || !are_stored).then(|| format!("{}: its invoices do not match its folio", reservation.id))
}

/// The reservations that are due an automatic document at the end of a day.
pub(crate) fn due_reservations(view: &View<'_>) -> BTreeSet<ReservationId> {
    view.all(&INVOICES_DUE).map(|((.., id), ())| id).collect()
}

/// The reservations that have a task about an invoice or a stay in doubt, or will have one.
pub(crate) fn listed_reservations(view: &View<'_>) -> BTreeSet<ReservationId> {
    let missing = view.all(&MISSING_INVOICES).map(|((.., id), ())| id);
    let outdated = view.all(&OUTDATED_INVOICES).map(|((_, id), ())| id);
    let in_doubt = view.all(&STAYS_IN_DOUBT).map(|((_, _, id, _), ())| id);
    missing.chain(outdated).chain(in_doubt).collect()
}

/// Unless another system invoices it, as while invoices are off, a guest's charges are on an invoice, or the reservation is `due` one
/// or `listed` for staff. Those of a company are listed on its account.
pub(crate) fn revenue_is_invoiced_or_listed(
    reservation: &Reservation,
    due: &BTreeSet<ReservationId>,
    listed: &BTreeSet<ReservationId>,
) -> Option<String> {
    let is_exempt =
        reservation.origin.is_discarded || reservation.billing.invoiced_by == InvoicedBy::OtherSystem;
    let is_known = listed.contains(&reservation.id)
        || (due.contains(&reservation.id) && reservation.next_invoice_day().is_some());
    let is_uninvoiced = !reservation.uninvoiced_revenue().is_empty();
    (is_uninvoiced && !is_exempt && !is_known)
        .then(|| format!("{}: its charges are neither invoiced nor listed", reservation.id))
}

/// A reservation that needs an automatic document is in `due`, and a payer's valid invoices exceed their
/// charges only if the night audit has a task for it.
pub(crate) fn missing_documents_are_listed(
    reservation: &Reservation,
    due: &BTreeSet<ReservationId>,
) -> Option<String> {
    let sum = |lines: &[u32]| -> i64 {
        lines.iter().filter_map(|number| reservation.folio.line(*number)).map(|line| line.amount).sum()
    };
    let of_guests =
        reservation.valid_invoices().map(|one| (reservation.payer_of_invoice(one), sum(&one.lines)));
    let of_companies =
        reservation.valid_company_invoices().map(|one| (Payer::Company(one.company), sum(&one.lines)));
    let mut invoiced = BTreeMap::<Payer, i64>::new();
    for (payer, total) in of_guests.chain(of_companies) {
        *invoiced.entry(payer).or_default() += total;
    }
    let exceeds = invoiced
        .into_iter()
        .any(|(payer, total)| total > reservation.folio.sum_of(payer, FolioItem::is_charge));
    let is_wrong = (exceeds && !reservation.has_outdated_invoice() && !reservation.origin.is_discarded)
        || (reservation.next_invoice_day().is_some() && !due.contains(&reservation.id));
    is_wrong.then(|| format!("{}: a missing invoice or credit note is not listed", reservation.id))
}
