//! Imports an entry from another server into a company's account. An invoice is linked to its charges in the
//! same turn, and an entry restores only its allocations to earlier entries, so the account balances after
//! each one.

use contracts::reservations::InvalidField::{RecordChanged, RecordOutOfOrder};
use contracts::reservations::{
    AccountEntry, AccountItem, Allocation, CompanyInvoiced, InvalidField, Invoice, InvoiceContent,
    TransferredEntry,
};
use domain::{CompanyId, Hotel};

use super::account::{item, mark_cancelled};
use crate::Turn;
use crate::booking::{find, save, settlements};
use crate::companies::ledger::{Ledger, last_entry};
use crate::companies::trees::ENTRIES_BY_INVOICE;
use crate::records::{ACCOUNT_ENTRIES, INVOICES, INVOICES_BY_CHANGE};

/// Adds the next entry to a company's account. A refusal discards the turn's writes.
pub(crate) fn insert(
    turn: &mut Turn<'_>,
    hotel: &Hotel,
    moved: TransferredEntry,
) -> Result<(), InvalidField> {
    let TransferredEntry { mut entry, business_date, folio_lines } = moved;
    let company = entry.company;
    let number = entry.number;
    let (last, date) = last_entry(turn, company).unwrap_or((0, entry.date));
    if number != last + 1 || entry.date < date {
        return Err(RecordOutOfOrder);
    }
    let ledger = Ledger::new(turn, hotel, company).on(business_date);
    let invoice = entry.document().map(|document| turn.get(&INVOICES, &document.id).ok_or(RecordOutOfOrder));
    let invoice = invoice.transpose()?;
    if let Some(Invoice { content, .. }) = &invoice {
        require(content.hotel == hotel.id && is_entry_of(&entry, content))?;
        require(!turn.has(&ENTRIES_BY_INVOICE, &content.id))?;
        entry.item = item(content);
        // From now on, it is indexed through its entry.
        turn.remove(&INVOICES_BY_CHANGE, &(hotel.id, content.issued_at, content.sequence));
    }
    settlements::record_entry(turn, &entry);
    let allocations = std::mem::take(&mut entry.allocations);
    entry.cancelled_by = None;
    if let Some(cancelled) = entry.cancels {
        let other = turn.get(&ACCOUNT_ENTRIES, &(company, cancelled)).ok_or(RecordChanged)?;
        let named = invoice.as_ref().and_then(|note| note.content.cancels.as_ref());
        require(other.cancels.or(other.cancelled_by).is_none() && other.document() == named)?;
        require((-other.amount, other.currency) == (entry.amount, entry.currency))?;
        require(invoice.is_some() || other.item == entry.item)?;
        if let Some((note, named)) = invoice.as_ref().zip(named) {
            let issued = turn.get(&INVOICES, &named.id).ok_or(RecordOutOfOrder)?;
            require(issued.content.bookings == note.content.bookings)?;
            mark_cancelled(turn, ledger, &note.content, named.id);
        }
        ledger.cancel_by(turn, other, entry);
        return Ok(());
    }
    match &invoice {
        Some(invoice) => take_charges(turn, ledger, company, invoice, folio_lines)?,
        None => match &entry.item {
            AccountItem::Settlement { bookings } => {
                let is_known = |id| find(turn, id).is_some_and(|reservation| reservation.hotel == hotel.id);
                if !bookings.iter().all(|item| is_known(item.reservation)) {
                    return Err(RecordOutOfOrder);
                }
            }
            _ => require(entry.amount != 0)?,
        },
    }
    for Allocation { entry: earlier, amount, .. } in allocations.into_iter().filter(|one| one.entry < number)
    {
        let mut other = turn.get(&ACCOUNT_ENTRIES, &(company, earlier)).ok_or(RecordChanged)?;
        let own_open = entry.open();
        let other_open = other.open();
        require(own_open.signum() == -other_open.signum() && other.currency == entry.currency)?;
        require((1..=own_open.abs().min(other_open.abs())).contains(&amount))?;
        let invoice = entry.document().or(other.document()).cloned();
        entry.allocations.push(Allocation { entry: earlier, invoice: invoice.clone(), amount });
        other.allocations.push(Allocation { entry: number, invoice, amount });
        ledger.store(turn, &mut other);
    }
    ledger.store(turn, &mut entry);
    Ok(())
}

fn is_entry_of(entry: &AccountEntry, content: &InvoiceContent) -> bool {
    let amount = if content.cancels.is_some() { -content.total } else { content.total };
    content.subject.company() == Some(entry.company)
        && content.total >= 0
        && content.cancels.is_some() == entry.cancels.is_some()
        && (amount, content.currency) == (entry.amount, entry.currency)
}

/// Records an invoice on its reservations. Its lines must be the company's charges, be on no other invoice,
/// and add up to its total.
fn take_charges(
    turn: &mut Turn<'_>,
    ledger: Ledger,
    company: CompanyId,
    Invoice { content, recipient, .. }: &Invoice,
    folio_lines: Vec<Vec<u32>>,
) -> Result<(), InvalidField> {
    require(!folio_lines.is_empty() && folio_lines.len() == content.bookings.len())?;
    let mut total = 0i128;
    for (booking, lines) in content.bookings.iter().zip(folio_lines) {
        let own = find(turn, booking.reservation).filter(|reservation| reservation.hotel == content.hotel);
        let mut reservation = own.ok_or(RecordOutOfOrder)?;
        require(!lines.is_empty() && lines.is_sorted_by(|one, next| one < next))?;
        for number in &lines {
            let line = reservation.folio.line(*number).ok_or(RecordChanged)?;
            require(line.payer.company() == Some(company) && reservation.invoice_of_line(*number).is_none())?;
            total += i128::from(line.amount);
        }
        reservation.billing.company_invoices.push(CompanyInvoiced {
            company,
            invoice: content.reference(),
            lines,
            credit_note: None,
            is_anonymised: recipient.is_none(),
            updated_at: ledger.now,
        });
        save(turn, reservation, ledger.now);
    }
    require(total == i128::from(content.total))
}

fn require(is_valid: bool) -> Result<(), InvalidField> {
    is_valid.ok_or(RecordChanged)
}
