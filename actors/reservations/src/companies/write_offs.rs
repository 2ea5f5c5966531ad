//! Writes off open items, and reverses write-offs when the money arrives after all.

use contracts::events::SecurityKind;
use contracts::reservations::{
    ALLOCATIONS_MAX, AccountEntry, AccountItem, CompanyRefusal, InvalidField, Refusal, WriteOffCompanyItem,
    WriteOffKind,
};
use domain::pricing::allocate;
use domain::{CompanyId, Percent};

use super::ledger::Ledger;
use super::payments::{checked_reason, open};
use crate::Turn;
use crate::companies::trees::BAD_DEBTS;
use crate::records::INVOICES;

#[group::handler]
fn write_off(turn: &mut Turn<'_>, request: &WriteOffCompanyItem) -> Result<AccountEntry, Refusal> {
    let (hotel, ledger) = open(turn, request.hotel, request.company)?;
    let item = ledger.entry(turn, request.entry)?;
    let reason = request.reason.as_deref().map(checked_reason).transpose()?;
    if request.amount.currency != hotel.currency {
        return Err(Refusal::Invalid(InvalidField::AmountCurrency { currency: hotel.currency }));
    }
    if !(1..=item.open().abs()).contains(&request.amount.amount) {
        return Err(CompanyRefusal::WriteOffAmount.into());
    }
    if item.open() < 0 && request.kind != WriteOffKind::Rounding {
        return Err(CompanyRefusal::WriteOffOfCredit.into());
    }
    // No writes above this line, no refusals below it.
    crate::frame::money_log::audit(turn, SecurityKind::WrittenOff, hotel.id, None, request.amount);
    Ok(post(turn, ledger, item, request.kind, request.amount.amount, reason))
}

/// Whether an entry writes off a bad debt, and has not been reversed.
pub(crate) fn is_bad_debt(entry: &AccountEntry) -> bool {
    matches!(entry.item, AccountItem::WriteOff { kind: WriteOffKind::BadDebt, .. })
        && entry.cancels.or(entry.cancelled_by).is_none()
}

/// A company's oldest bad debts.
pub(super) fn bad_debts(turn: &Turn<'_>, ledger: Ledger, company: CompanyId) -> Vec<AccountEntry> {
    let rows = turn.scan(&BAD_DEBTS, &(company,), ALLOCATIONS_MAX);
    rows.into_iter().filter_map(|((_, number), ())| ledger.entry(turn, number).ok()).collect()
}

/// Reverses the `write_offs` of debts, in order, as far as a payment's `excess` covers them. Returns the numbers of the items that are
/// open again. If 100 was written off and 40 arrives, the write-off is reversed and one of 60 is posted, which leaves 40 to settle.
pub(super) fn recover(
    turn: &mut Turn<'_>,
    ledger: Ledger,
    write_offs: Vec<AccountEntry>,
    mut excess: i64,
) -> Vec<u32> {
    let mut reopened = Vec::new();
    for old in write_offs {
        if excess <= 0 {
            break;
        }
        let AccountItem::WriteOff { kind, .. } = old.item else { continue };
        let Some(number) = old.allocations.first().map(|one| one.entry) else { continue };
        let reason = old.reason.clone();
        let item = old.item.clone();
        excess -= old.amount.abs();
        ledger.cancel(turn, old, item, None);
        if excess < 0
            && let Ok(debt) = ledger.entry(turn, number)
        {
            post(turn, ledger, debt, kind, -excess, reason);
        }
        reopened.push(number);
    }
    reopened
}

/// Writes off a positive `amount` of an open item.
fn post(
    turn: &mut Turn<'_>,
    ledger: Ledger,
    item: AccountEntry,
    kind: WriteOffKind,
    amount: i64,
    reason: Option<String>,
) -> AccountEntry {
    let parts = parts(turn, &item, amount);
    let next = ledger.next(turn, AccountItem::WriteOff { kind, parts }, -item.amount.signum() * amount);
    let mut entry = AccountEntry { reason, test_bank: item.test_bank, ..next };
    ledger.settle(turn, &mut entry, vec![item]);
    entry
}

/// Divides an amount among the VAT rates of an invoice, in proportion to their gross amounts. Other items have no rate.
fn parts(turn: &Turn<'_>, item: &AccountEntry, amount: i64) -> Vec<(Option<Percent>, i64)> {
    let invoice = item.document().and_then(|document| turn.get(&INVOICES, &document.id));
    let vat = invoice.into_iter().flat_map(|invoice| invoice.content.vat);
    let (rates, gross): (Vec<_>, Vec<_>) =
        vat.map(|one| (one.rate, one.net + one.amount)).filter(|(_, gross)| *gross > 0).unzip();
    if rates.is_empty() {
        return vec![(None, amount)];
    }
    rates.into_iter().zip(allocate(amount, &gross, 1)).filter(|(_, part)| *part > 0).collect()
}
