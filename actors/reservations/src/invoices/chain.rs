//! The numbers and the hashes of a hotel's documents. Each document contains the hash of the one before, so none can be changed or
//! removed unnoticed.

use contracts::reservations::{Invoice, InvoiceContent, Recipient};
use domain::{DocumentNumber, Hotel, Invoicing};
use group::Turn;
use protocol::codec;
use sha2::{Digest, Sha256};

use crate::Reservations;
use crate::state::{INVOICE_SEQUENCE, INVOICES, LAST_INVOICE, LastInvoice};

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
    (content.previous_hash, content.recipient_hash) = (last.hash, hash(&recipient));
    let invoice = Invoice { hash: hash(&content), content, recipient: Some(recipient) };
    let InvoiceContent { id, sequence, position, .. } = invoice.content;
    turn.put(&INVOICES, &id, &invoice);
    turn.put(&INVOICE_SEQUENCE, &(hotel.id, sequence), &id);
    turn.put(&LAST_INVOICE, &hotel.id, &LastInvoice { sequence, position, generation, hash: invoice.hash });
    invoice
}

/// The stored encoding leaves out fields that have their default, so a field that is added later changes no hash.
pub(super) fn hash(value: &impl serde::Serialize) -> [u8; 32] {
    Sha256::digest(codec::encode(value)).into()
}

/// The key of a letterhead in [`crate::state::LETTERHEADS`].
pub(super) fn letterhead_hash(letterhead: &str) -> u128 {
    codec::hash128(&[letterhead.as_bytes()])
}
