//! Imports invoices and credit notes from another server unchanged, so that their hashes stay valid and the
//! chain continues here.

use std::collections::{BTreeMap, BTreeSet};

use contracts::reservations::{
    ALLOCATIONS_MAX, COMPANY_INVOICE_LINES_MAX, INVOICE_LINES_MAX, INVOICES_MAX, ImportInvoices,
    InvalidField, Invoice, InvoiceContent, InvoiceOriginal, Invoiced, Refusal, Reservation,
};

use super::chain;
use super::issued::is_unchanged;
use crate::Turn;
use crate::booking::{find, save};
use crate::books::Entering;
use crate::frame::clock;
use crate::hotel::limits::AMOUNT_MAX;
use crate::invoices::trees::{LAST_INVOICE, LETTERHEADS};
use crate::records::{INVOICES, INVOICES_BY_CHANGE};

#[group::handler]
fn import_invoices(turn: &mut Turn<'_>, request: ImportInvoices) -> Result<(), Refusal> {
    let ImportInvoices { hotel, originals } = request;
    let mut last = turn.get(&LAST_INVOICE, &hotel).unwrap_or_default();
    let (mut new, mut letterheads, mut reservations) = (Vec::new(), BTreeMap::new(), BTreeMap::new());
    let mut ids = BTreeSet::new();
    for (index, InvoiceOriginal { invoice, issued, letterhead }) in (0..).zip(originals) {
        let content = &invoice.content;
        let refuse = |why| Err(Refusal::InvalidItem { index, why });
        letterheads.extend(letterhead.map(|text| (chain::letterhead_hash(&text), text)));
        let known = turn.get(&INVOICES, &content.id);
        if known.as_ref().is_some_and(|known| known.hash == invoice.hash) {
            continue;
        }
        let has_letterhead = letterheads.contains_key(&content.letterhead)
            || turn.has(&LETTERHEADS, &(hotel, content.letterhead));
        if !is_unchanged(&invoice, &issued) || !has_letterhead || !is_within_limits(content) {
            return refuse(InvalidField::InvoiceChanged);
        }
        let is_of_hotel = content.hotel == hotel && content.id.slot() == hotel.slot();
        if known.is_some() || !ids.insert(content.id) || !is_of_hotel || !chain::is_next_after(content, &last)
        {
            return refuse(InvalidField::InvoiceOutOfOrder);
        }
        if let Some(id) = content.subject.reservation() {
            let known = reservations.remove(&id).or_else(|| find(turn, id));
            let Some(mut reservation) = known.filter(|known| known.hotel == hotel) else {
                return refuse(InvalidField::InvoiceWithoutReservation);
            };
            if let Err(why) = mark(&mut reservation, &invoice) {
                return refuse(why);
            }
            reservations.insert(reservation.id, reservation);
        }
        last = chain::after(last, &invoice, 0);
        new.push((invoice, issued));
    }
    // No writes above this line, no refusals below it.
    for (invoice, issued) in &new {
        let hash = invoice.content.letterhead;
        if let Some(text) = letterheads.remove(&hash) {
            turn.put(&LETTERHEADS, &(hotel, hash), &text);
        }
        chain::store(turn, invoice, issued, Entering::Transferred);
        // Other documents are indexed when their reservation is saved.
        let InvoiceContent { id, subject, issued_at, sequence, .. } = invoice.content;
        if subject.company().is_some() {
            turn.put(&INVOICES_BY_CHANGE, &(hotel, issued_at, sequence), &id);
        }
    }
    let now = clock::now(turn, hotel);
    for reservation in reservations.into_values() {
        save(turn, reservation, now);
    }
    Ok(())
}

/// Bounds the amounts, so that sums cannot overflow. A valid hash does not prove that, because anyone can
/// compute one.
fn is_within_limits(content: &InvoiceContent) -> bool {
    let vat = content.vat.iter().flat_map(|vat| [vat.net, vat.amount, vat.difference]);
    let paid = content.payments.iter().map(|payment| payment.amount).chain([
        content.total,
        content.paid,
        content.written_off,
    ]);
    let mut amounts = content.lines.iter().map(|line| line.net).chain(vat).chain(paid);
    // A company's invoice always includes its first reservation whole, so it can exceed the usual limit.
    let lines_max =
        if content.subject.company().is_some() { 2 * COMPANY_INVOICE_LINES_MAX } else { INVOICE_LINES_MAX };
    content.lines.len().max(content.vat.len()).max(content.bookings.len()) <= lines_max
        && content.payments.len() <= ALLOCATIONS_MAX
        && content.lines.iter().all(|line| line.quantity > 0)
        && amounts.all(|amount| (-AMOUNT_MAX..=AMOUNT_MAX).contains(&amount))
}

/// Links a document to its reservation. The imported reservation already lists its invoices by number.
fn mark(reservation: &mut Reservation, invoice: &Invoice) -> Result<(), InvalidField> {
    let content = &invoice.content;
    let count = reservation.billing.invoices.len();
    let number = content.cancels.as_ref().map_or(&content.number, |cancelled| &cancelled.number);
    let marked =
        reservation.billing.invoices.iter_mut().find(|one| one.is_imported && one.invoice.number == *number);
    match (marked, &content.cancels) {
        (Some(marked), Some(_)) => marked.credit_note = Some(content.reference()),
        (Some(marked), None) => {
            (marked.invoice, marked.is_anonymised) = (content.reference(), invoice.recipient.is_none());
        }
        (None, Some(_)) => return Err(InvalidField::InvoiceOutOfOrder),
        (None, None) if count >= INVOICES_MAX => {
            return Err(InvalidField::TooManyInvoices { max: INVOICES_MAX as u32 });
        }
        (None, None) => reservation.billing.invoices.push(Invoiced {
            is_anonymised: invoice.recipient.is_none(),
            is_imported: true,
            ..super::invoiced(content)
        }),
    }
    Ok(())
}
