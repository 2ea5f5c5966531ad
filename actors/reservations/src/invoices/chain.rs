//! The numbers and the hashes of a hotel's documents. Each document contains the hash of the one before, so none can be changed or
//! removed unnoticed.

use contracts::reservations::{Invoice, InvoiceContent, Recipient};
use domain::{DocumentNumber, Hotel, Invoicing};
use group::Turn;
use protocol::{Personal, codec};
use sha2::{Digest, Sha256};

use crate::Reservations;
use crate::state::{INVOICE_SEQUENCE, INVOICES, INVOICES_BY_DATE, LAST_INVOICE, LastInvoice};

/// Numbers a document, links it to the hotel's last one, and stores it.
pub(super) fn append(
    turn: &mut Turn<'_, Reservations>,
    hotel: &Hotel,
    mut content: InvoiceContent,
    recipient: Recipient,
) -> Invoice {
    let Invoicing { prefix, first_number, .. } = &hotel.invoicing;
    let last = turn.get(&LAST_INVOICE, &hotel.id).unwrap_or_else(|| LastInvoice {
        position: DocumentNumber { series: 0, position: first_number.unwrap_or(1).saturating_sub(1).into() },
        ..LastInvoice::default()
    });
    let generation = turn.generation();
    content.sequence = last.sequence + 1;
    content.position = last.position.next(last.generation != generation, turn.now());
    content.number = format!("{}{}", prefix.as_deref().unwrap_or(Invoicing::PREFIX), content.position);
    (content.previous_hash, content.recipient_hash) = (last.hash, personal_hash(&content, &recipient));
    let invoice = Invoice { hash: hash(&erased(&content)), content, recipient: Some(recipient) };
    store(turn, &invoice);
    invoice
}

/// Stores the next document of its hotel.
pub(super) fn store(turn: &mut Turn<'_, Reservations>, invoice: &Invoice) {
    let InvoiceContent { id, hotel, sequence, position, .. } = invoice.content;
    let last = LastInvoice { sequence, position, generation: turn.generation(), hash: invoice.hash };
    turn.put(&INVOICES, &id, invoice);
    turn.put(&INVOICE_SEQUENCE, &(hotel, sequence), &id);
    turn.put(&INVOICES_BY_DATE, &(hotel, invoice.content.issued_on, sequence), &id);
    turn.put(&LAST_INVOICE, &hotel, &last);
}

/// The sequence, the position and the hash of a document.
pub(super) type Link = (u64, DocumentNumber, [u8; 32]);

/// Whether a document comes next after `last`, or first.
pub(super) fn follows(content: &InvoiceContent, last: Option<Link>) -> bool {
    match last {
        Some((sequence, position, hash)) => {
            content.sequence == sequence + 1
                && content.position.follows(position)
                && content.previous_hash == hash
        }
        None => content.sequence == 1 && content.previous_hash == [0; 32],
    }
}

/// Whether a document has the content and the recipient of its hashes.
pub(super) fn is_unchanged(Invoice { content, recipient, hash: stored }: &Invoice) -> bool {
    let lasting = erased(content);
    hash(&lasting) == *stored
        && match recipient {
            Some(recipient) => personal_hash(content, recipient) == content.recipient_hash,
            None => lasting == *content,
        }
}

/// The content as an erasure leaves it. The chain has the hashes of these, so that it outlasts the retention period.
fn erased(content: &InvoiceContent) -> InvoiceContent {
    let mut content = content.clone();
    content.erase();
    content
}

/// The hash of all that an erasure removes.
fn personal_hash(content: &InvoiceContent, recipient: &Recipient) -> [u8; 32] {
    hash(&(recipient, content.clone().texts()))
}

/// The stored encoding leaves out fields that have their default, so a field that is added later changes no hash.
fn hash(value: &impl serde::Serialize) -> [u8; 32] {
    Sha256::digest(codec::encode(value)).into()
}

/// The key of a letterhead in [`crate::state::LETTERHEADS`].
pub(super) fn letterhead_hash(letterhead: &str) -> u128 {
    codec::hash128(&[letterhead.as_bytes()])
}
