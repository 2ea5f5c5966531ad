//! The invariants of invoices.

use std::collections::{BTreeMap, BTreeSet};

use contracts::reservations::Reservation;
use domain::HotelId;
use group::View;

use super::chain::{Link, follows, is_unchanged, letterhead_hash};
use crate::state::{INVOICE_SEQUENCE, INVOICES, LAST_INVOICE, LETTERHEADS};

/// Each hotel's documents are unchanged, and form one chain without a gap in a series.
pub(crate) fn documents_form_a_chain(view: &View<'_>) -> Vec<String> {
    let (mut violations, mut ends) = (Vec::new(), BTreeMap::<HotelId, Link>::new());
    for ((hotel, sequence), id) in view.all(&INVOICE_SEQUENCE) {
        let Some(invoice) = view.get(&INVOICES, &id) else {
            violations.push(format!("{hotel}: invoice {id} is missing"));
            continue;
        };
        let content = &invoice.content;
        let letterhead = view.get(&LETTERHEADS, &(hotel, content.letterhead));
        if !is_unchanged(&invoice)
            || letterhead.is_none_or(|text| letterhead_hash(&text) != content.letterhead)
        {
            violations.push(format!("{hotel}: invoice {} was changed after its issue", content.number));
        }
        let last = ends.insert(hotel, (sequence, content.position, invoice.hash));
        if sequence != content.sequence || !follows(content, last) {
            violations.push(format!("{hotel}: invoice {} does not follow the one before it", content.number));
        }
    }
    for (hotel, last) in view.all(&LAST_INVOICE) {
        if ends.remove(&hotel) != Some((last.sequence, last.position, last.hash)) {
            violations.push(format!("{hotel}: the last invoice should be number {}", last.position));
        }
    }
    violations.extend(ends.keys().map(|hotel| format!("{hotel}: the number of its last invoice is missing")));
    violations
}

/// The invoices of a reservation exist and have the sum of their charges, and no charge is on two valid ones.
pub(crate) fn a_charge_is_invoiced_once(view: &View<'_>, reservation: &Reservation) -> Option<String> {
    let mut seen = BTreeSet::new();
    let is_once =
        reservation.valid_invoices().flat_map(|invoiced| &invoiced.lines).all(|line| seen.insert(line));
    let are_stored = reservation.invoices.iter().filter(|invoiced| !invoiced.is_imported).all(|invoiced| {
        let charges =
            (1..).zip(&reservation.folio.lines).filter(|(number, _)| invoiced.lines.contains(number));
        let sum: i64 = charges.map(|(_, line)| line.amount).sum();
        let has_sum = |id| view.get(&INVOICES, id).is_some_and(|invoice| invoice.content.total == sum);
        has_sum(&invoiced.invoice.id) && invoiced.credit_note.as_ref().is_none_or(|note| has_sum(&note.id))
    });
    (!is_once || !are_stored).then(|| format!("{}: its invoices do not match its folio", reservation.id))
}
