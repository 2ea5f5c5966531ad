//! The numbering and hash chain of a hotel's invoices and credit notes. Each contains the hash of the
//! previous one, so none can be changed or removed unnoticed.

use contracts::reservations::{Invoice, InvoiceContent, IssuedInvoice, Recipient, Refusal};
use domain::{DocumentNumber, Hotel, Invoicing};
use protocol::codec;

use super::issued;
use crate::Turn;
use crate::books::{Entering, losses};
use crate::invoices::trees::{LAST_INVOICE, LastInvoice, LastNumber};
use crate::records::{INVOICES, ISSUED_INVOICES};

/// The prefix of test documents' numbers.
const TEST_PREFIX: &str = "TEST-";
/// Takes the place of the hotel's prefix in the numbers of plain bills.
const BILL_PREFIX: &str = "BILL-";

/// Refuses while the hotel's next number may have been issued already.
pub(super) fn require_numbers(turn: &Turn<'_>, hotel: &Hotel) -> Result<(), Refusal> {
    if losses::numbers_wait(turn, hotel.id) { Err(Refusal::NumbersInDoubt) } else { Ok(()) }
}

/// Numbers a document, links it to the hotel's last one, and stores it.
pub(super) fn append(
    turn: &mut Turn<'_>,
    hotel: &Hotel,
    mut content: InvoiceContent,
    recipient: Recipient,
) -> Invoice {
    let Invoicing { prefix, first_number, .. } = &hotel.invoicing;
    let mut last = turn.get(&LAST_INVOICE, &hotel.id).unwrap_or_default();
    let mark = if content.is_test { TEST_PREFIX } else { "" };
    let first = first_number.filter(|_| !content.is_test && !content.is_bill).unwrap_or(1);
    let prefix = prefix.as_deref().unwrap_or(Invoicing::PREFIX);
    // A hotel may have chosen that prefix for its invoices.
    let of_bills = if prefix == BILL_PREFIX { "B-" } else { BILL_PREFIX };
    let number = last_number(&mut last, &content).unwrap_or(LastNumber {
        position: DocumentNumber { series: 0, position: first.saturating_sub(1).into() },
        series: 0,
    });
    content.sequence = last.sequence + 1;
    content.position = number.position.next(number.series != losses::series(turn, hotel.id), turn.now());
    content.number = format!("{mark}{}{}", if content.is_bill { of_bills } else { prefix }, content.position);
    content.previous_hash = last.hash;
    let (invoice, issued) = issued::compose(content, recipient, turn.fresh_random());
    store(turn, &invoice, &issued, Entering::Posted);
    invoice
}

/// Stores a hotel's next document, and posts its rounding difference to the journal.
pub(super) fn store(turn: &mut Turn<'_>, invoice: &Invoice, issued: &IssuedInvoice, entering: Entering) {
    let InvoiceContent { id, hotel, .. } = invoice.content;
    let last =
        after(turn.get(&LAST_INVOICE, &hotel).unwrap_or_default(), invoice, losses::series(turn, hotel));
    turn.put(&INVOICES, &id, invoice);
    turn.put(&ISSUED_INVOICES, &id, issued);
    turn.put(&LAST_INVOICE, &hotel, &last);
    super::rounding::enter(turn, &invoice.content, entering);
}

/// The end of the chain after appending a document.
pub(super) fn after(mut last: LastInvoice, invoice: &Invoice, series: u32) -> LastInvoice {
    *last_number(&mut last, &invoice.content) =
        Some(LastNumber { position: invoice.content.position, series });
    LastInvoice { sequence: invoice.content.sequence, hash: invoice.hash, ..last }
}

/// Whether a document comes next in the chain and in its series.
pub(super) fn is_next_after(content: &InvoiceContent, last: &LastInvoice) -> bool {
    content.sequence == last.sequence + 1
        && content.previous_hash == last.hash
        && last_number(&mut { *last }, content).is_none_or(|number| content.position.follows(number.position))
}

const fn last_number<'a>(last: &'a mut LastInvoice, next: &InvoiceContent) -> &'a mut Option<LastNumber> {
    match (next.is_test, next.is_bill) {
        (false, false) => &mut last.real,
        (true, false) => &mut last.test,
        (false, true) => &mut last.real_bill,
        (true, true) => &mut last.test_bill,
    }
}

/// The key of a letterhead in [`crate::invoices::trees::LETTERHEADS`].
pub(super) fn letterhead_hash(letterhead: &str) -> u128 {
    codec::hash128(&[letterhead.as_bytes()])
}
