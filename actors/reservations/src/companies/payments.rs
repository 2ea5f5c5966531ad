//! Records the payments of companies and the refunds of their credit, allocates payments to invoices, and reverses both.

use contracts::events::{RecordSecurityEntry, SecurityKind};
use contracts::payments::HotelMethod;
use contracts::reservations::{
    ALLOCATIONS_MAX, AccountEntry, AccountItem, AllocateCompanyPayment, CashRefusal, CompanyRefusal,
    EntryKind, InvalidField, PAYMENT_REFERENCE_CHARS_MAX, RecordCompanyPayment, Refusal,
    ReverseCompanyPayment,
};
use contracts::scope;
use domain::text::is_blank;
use domain::{CompanyId, Hotel, HotelId, InvoiceId};
use group::Turn;

use super::ledger::{Ledger, entry_of};
use crate::hotel::limits::AMOUNT_MAX;
use crate::state::HOTELS;
use crate::{Reservations, access};

const TOO_MANY: Refusal =
    Refusal::Company(CompanyRefusal::TooManyAllocations { max: ALLOCATIONS_MAX as u32 });

pub(crate) fn record(
    turn: &mut Turn<'_, Reservations>,
    request: RecordCompanyPayment,
) -> Result<AccountEntry, Refusal> {
    let RecordCompanyPayment { hotel, company, amount, method, reference, invoices } = request;
    let (hotel, ledger) = open(turn, hotel, company)?;
    if method == HotelMethod::Cash && !hotel.takes_cash() {
        return Err(CashRefusal::TurnedOff.into());
    }
    let is_refund = amount < 0;
    if is_refund {
        access::require(turn.caller(), hotel.id, scope::REFUNDS_WRITE)?;
    }
    let increment = hotel.currency.rounding_increment();
    if !(1..=AMOUNT_MAX).contains(&amount.saturating_abs()) || amount % increment != 0 {
        return Err(Refusal::Invalid(InvalidField::Amount { min: increment, max: AMOUNT_MAX, increment }));
    }
    let is_invalid = |text: &String| {
        is_blank(text)
            || text.chars().count() > PAYMENT_REFERENCE_CHARS_MAX
            || text.contains(char::is_control)
    };
    if reference.as_ref().is_some_and(is_invalid) {
        return Err(CompanyRefusal::PaymentReference { chars_max: PAYMENT_REFERENCE_CHARS_MAX as u32 }.into());
    }
    if is_refund && !invoices.is_empty() {
        return Err(CompanyRefusal::RefundNamesInvoices.into());
    }
    let settled = if is_refund {
        credits(turn, ledger, -amount)?
    } else {
        open_invoices(turn, ledger, company, &invoices)?
    };
    // No writes above this line, no refusals below it.
    if is_refund {
        let entry = RecordSecurityEntry::new(SecurityKind::RefundCreated, turn.caller(), turn.now());
        turn.audit(hotel.id.0, RecordSecurityEntry { hotel: Some(hotel.id), ..entry });
    }
    let mut payment = ledger.next(turn, AccountItem::Payment { method, reference }, -amount);
    ledger.settle(turn, &mut payment, settled);
    Ok(payment)
}

pub(crate) fn allocate(
    turn: &mut Turn<'_, Reservations>,
    request: &AllocateCompanyPayment,
) -> Result<AccountEntry, Refusal> {
    let (_, ledger) = open(turn, request.hotel, request.company)?;
    let mut payment = find_payment(turn, ledger, request.entry)?;
    let invoices = open_invoices(turn, ledger, request.company, &request.invoices)?;
    if payment.open() >= 0 || invoices.is_empty() {
        return Err(CompanyRefusal::NothingToAllocate.into());
    }
    // No writes above this line, no refusals below it.
    ledger.settle(turn, &mut payment, invoices);
    Ok(payment)
}

pub(crate) fn reverse(
    turn: &mut Turn<'_, Reservations>,
    request: &ReverseCompanyPayment,
) -> Result<AccountEntry, Refusal> {
    let (_, ledger) = open(turn, request.hotel, request.company)?;
    let payment = find_payment(turn, ledger, request.entry)?;
    // A retry, because the first reply was lost.
    if let Some(reversal) = payment.cancelled_by {
        return ledger.entry(turn, reversal);
    }
    // No writes above this line, no refusals below it.
    let item = payment.item.clone();
    Ok(ledger.cancel(turn, payment, item))
}

/// The hotel and the company's account, for a caller with billing rights.
pub(crate) fn open(
    turn: &Turn<'_, Reservations>,
    hotel: HotelId,
    company: CompanyId,
) -> Result<(Hotel, Ledger), Refusal> {
    access::require(turn.caller(), hotel, scope::BILLING_WRITE)?;
    super::find(turn, hotel, company)?;
    let hotel = turn.get(&HOTELS, &hotel).ok_or(Refusal::NoSuchHotel)?.hotel;
    let ledger = Ledger::of(turn, &hotel, company);
    Ok((hotel, ledger))
}

fn find_payment(turn: &Turn<'_, Reservations>, ledger: Ledger, number: u32) -> Result<AccountEntry, Refusal> {
    let entry = ledger.entry(turn, number)?;
    let is_payment = matches!(entry.kind(), EntryKind::Payment | EntryKind::Refund);
    if is_payment { Ok(entry) } else { Err(CompanyRefusal::NotAPayment.into()) }
}

/// The oldest payments with unallocated credit, if they cover a refund of `amount`.
fn credits(turn: &Turn<'_, Reservations>, ledger: Ledger, amount: i64) -> Result<Vec<AccountEntry>, Refusal> {
    let payments = ledger.open_items(turn, -1);
    if payments.iter().map(|payment| -payment.open()).sum::<i64>() >= amount {
        Ok(payments)
    } else if payments.len() == ALLOCATIONS_MAX {
        Err(TOO_MANY)
    } else {
        Err(CompanyRefusal::RefundExceedsCredit.into())
    }
}

/// The entries of the `named` invoices without duplicates or, if none are named, of the oldest open invoices.
fn open_invoices(
    turn: &Turn<'_, Reservations>,
    ledger: Ledger,
    company: CompanyId,
    named: &[InvoiceId],
) -> Result<Vec<AccountEntry>, Refusal> {
    if named.is_empty() {
        return Ok(ledger.open_items(turn, 1));
    }
    if named.len() > ALLOCATIONS_MAX {
        return Err(TOO_MANY);
    }
    let mut entries: Vec<AccountEntry> = Vec::new();
    for invoice in named {
        let is_open = |entry: &AccountEntry| {
            entry.company == company && entry.open() > 0 && ledger.includes(entry.currency, entry.test_bank)
        };
        let entry = entry_of(turn, *invoice).filter(is_open).ok_or(CompanyRefusal::InvoiceNotOpen)?;
        if !entries.contains(&entry) {
            entries.push(entry);
        }
    }
    Ok(entries)
}
