//! Records the payments of companies and the refunds of their credit, allocates payments to invoices, and reverses entries.

use contracts::events::SecurityKind;
use contracts::payments::NotPayable;
use contracts::reservations::{
    ALLOCATIONS_MAX, AccountEntry, AccountItem, AllocateCompanyPayment, CashRefusal, CompanyRefusal,
    EntryKind, InvalidField, PAYMENT_REFERENCE_CHARS_MAX, REASON_CHARS_MAX, RecordCompanyPayment, Refusal,
    ReverseCompanyPayment,
};
use contracts::scope;
use domain::text::is_line;
use domain::{CompanyId, Hotel, HotelId, InvoiceId, Money};

use super::ledger::{Ledger, entry_of};
use super::write_offs;
use crate::Turn;
use crate::frame::access;
use crate::frame::money_log::audit;
use crate::hotel::limits::{AMOUNT_MAX, VALUE_DATE_YEARS_MAX, is_value_date};
use crate::records::HOTELS;

const TOO_MANY: Refusal =
    Refusal::Company(CompanyRefusal::TooManyAllocations { max: ALLOCATIONS_MAX as u32 });

/// The entries that a payment or a refund can settle.
struct Settled {
    items: Vec<AccountEntry>,
    /// The write-offs that an excess reverses.
    write_offs: Vec<AccountEntry>,
}

impl Settled {
    fn open(&self) -> i64 {
        self.items.iter().map(|item| item.open().abs()).sum()
    }

    /// The open and the written-off amounts.
    fn total(&self) -> i64 {
        self.open() + self.write_offs.iter().map(|one| one.amount.abs()).sum::<i64>()
    }

    /// Reverses the write-offs that a payment of `amount` covers, and returns the items to settle with it.
    fn reopen(self, turn: &mut Turn<'_>, ledger: Ledger, amount: i64) -> Vec<AccountEntry> {
        let excess = amount - self.open();
        let mut numbers: Vec<u32> = self.items.iter().map(|item| item.number).collect();
        for number in write_offs::recover(turn, ledger, self.write_offs, excess) {
            if !numbers.contains(&number) {
                numbers.push(number);
            }
        }
        numbers.into_iter().filter_map(|number| ledger.entry(turn, number).ok()).collect()
    }
}

/// Records a payment or a refund. A payment settles the entry `first` before older ones.
pub(crate) fn record(
    turn: &mut Turn<'_>,
    request: RecordCompanyPayment,
    first: Option<u32>,
) -> Result<AccountEntry, Refusal> {
    let RecordCompanyPayment { company, amount, method, reference, value_date, invoices, .. } = request;
    let (hotel, ledger) = open(turn, request.hotel, company)?;
    if !hotel.has_method(method) {
        return Err(Refusal::NotPayable(NotPayable::NoSuchMethod));
    }
    if method.is_cash() && !hotel.takes_cash() {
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
    if value_date.is_some_and(|date| !is_value_date(date, ledger.today)) {
        return Err(CompanyRefusal::ValueDate { years_max: VALUE_DATE_YEARS_MAX.into() }.into());
    }
    if reference.as_ref().is_some_and(|text| !is_line(text, PAYMENT_REFERENCE_CHARS_MAX)) {
        return Err(CompanyRefusal::PaymentReference { chars_max: PAYMENT_REFERENCE_CHARS_MAX as u32 }.into());
    }
    if is_refund && !invoices.is_empty() {
        return Err(CompanyRefusal::RefundNamesInvoices.into());
    }
    let settled = if is_refund {
        Settled { items: credits(turn, ledger, -amount)?, write_offs: Vec::new() }
    } else {
        debts(turn, ledger, company, &invoices)?
    };
    if is_refund && method.is_cash() {
        crate::books::cash_book::by_hand::require_cash(turn, hotel.id, -amount)?;
    }
    if request.refuses_excess && amount > settled.total() {
        return Err(CompanyRefusal::Excess.into());
    }
    // No writes above this line, no refusals below it.
    if is_refund {
        audit(turn, SecurityKind::RefundCreated, hotel.id, None, Money::new(-amount, hotel.currency));
    }
    let mut items = settled.reopen(turn, ledger, amount);
    items.sort_by_key(|item| Some(item.number) != first);
    let mut payment = ledger.next(turn, AccountItem::Payment { method, reference, value_date }, -amount);
    ledger.settle(turn, &mut payment, items);
    Ok(payment)
}

#[group::handler]
fn allocate(turn: &mut Turn<'_>, request: &AllocateCompanyPayment) -> Result<AccountEntry, Refusal> {
    let (_, ledger) = open(turn, request.hotel, request.company)?;
    let mut payment = ledger.entry(turn, request.entry)?;
    if !matches!(payment.kind(), EntryKind::Payment | EntryKind::Refund | EntryKind::Settlement) {
        return Err(CompanyRefusal::NotAPayment.into());
    }
    let settled = debts(turn, ledger, request.company, &request.invoices)?;
    if payment.open() >= 0 || settled.total() == 0 {
        return Err(CompanyRefusal::NothingToAllocate.into());
    }
    // No writes above this line, no refusals below it.
    let items = settled.reopen(turn, ledger, -payment.open());
    ledger.settle(turn, &mut payment, items);
    Ok(payment)
}

pub(crate) fn reverse(turn: &mut Turn<'_>, request: &ReverseCompanyPayment) -> Result<AccountEntry, Refusal> {
    let (hotel, ledger) = open(turn, request.hotel, request.company)?;
    let entry = ledger.entry(turn, request.entry)?;
    if entry.document().is_some() || entry.cancels.is_some() {
        return Err(CompanyRefusal::NotAPayment.into());
    }
    let reason = checked_reason(&request.reason)?;
    // A retry, because the first reply was lost.
    if let Some(reversal) = entry.cancelled_by {
        return ledger.entry(turn, reversal);
    }
    // No writes above this line, no refusals below it.
    if matches!(entry.item, AccountItem::Payment { .. }) {
        let amount = Money::new(entry.amount.saturating_abs(), entry.currency);
        audit(turn, SecurityKind::PaymentVoided, hotel.id, None, amount);
    }
    let item = entry.item.clone();
    Ok(ledger.cancel(turn, entry, item, Some(reason)))
}

/// The hotel and the company's account.
pub(crate) fn open(turn: &Turn<'_>, hotel: HotelId, company: CompanyId) -> Result<(Hotel, Ledger), Refusal> {
    super::find(turn, hotel, company)?;
    let hotel = turn.get(&HOTELS, &hotel).ok_or(Refusal::NoSuchHotel)?.hotel;
    let ledger = Ledger::new(turn, &hotel, company);
    Ok((hotel, ledger))
}

pub(super) fn checked_reason(reason: &str) -> Result<String, Refusal> {
    if is_line(reason, REASON_CHARS_MAX) {
        Ok(reason.trim_ascii().to_owned())
    } else {
        Err(Refusal::Invalid(InvalidField::Reason { chars_max: REASON_CHARS_MAX as u32 }))
    }
}

/// The oldest payments with unallocated credit, if they cover a refund of `amount`.
fn credits(turn: &Turn<'_>, ledger: Ledger, amount: i64) -> Result<Vec<AccountEntry>, Refusal> {
    let payments = ledger.open_items(turn, -1);
    if payments.iter().map(|payment| -payment.open()).sum::<i64>() >= amount {
        Ok(payments)
    } else if payments.len() == ALLOCATIONS_MAX {
        Err(TOO_MANY)
    } else {
        Err(CompanyRefusal::RefundExceedsCredit.into())
    }
}

/// The `named` invoices without duplicates, and their write-offs. If none are named, the oldest open items and bad debts.
fn debts(
    turn: &Turn<'_>,
    ledger: Ledger,
    company: CompanyId,
    named: &[InvoiceId],
) -> Result<Settled, Refusal> {
    if named.is_empty() {
        let items = ledger.open_items(turn, 1);
        let mut write_offs = write_offs::bad_debts(turn, ledger, company);
        write_offs.truncate(ALLOCATIONS_MAX - items.len());
        return Ok(Settled { items, write_offs });
    }
    if named.len() > ALLOCATIONS_MAX {
        return Err(TOO_MANY);
    }
    let mut settled = Settled { items: Vec::new(), write_offs: Vec::new() };
    for invoice in named {
        let is_own = |entry: &AccountEntry| {
            entry.company == company && ledger.includes(entry.currency, entry.test_bank)
        };
        let entry = entry_of(turn, *invoice).filter(is_own).ok_or(CompanyRefusal::InvoiceNotOpen)?;
        let write_offs = ledger.write_offs(turn, &entry);
        if entry.open() <= 0 && write_offs.is_empty() {
            return Err(CompanyRefusal::InvoiceNotOpen.into());
        }
        if !settled.items.contains(&entry) {
            settled.items.push(entry);
            settled.write_offs.extend(write_offs);
        }
    }
    settled.write_offs.truncate(ALLOCATIONS_MAX);
    Ok(settled)
}
