//! The entries that staff makes: cash put in and taken out, payouts, counts, and their reversals.

use contracts::reservations::{
    CASH_AMOUNT_MAX, CASH_REASON_CHARS_MAX, CashEntry, CashKind, CashRefusal, LedgerAccount, Measure,
    RecordCash, Refusal, ReverseCashEntry,
};
use domain::text::is_line;
use domain::{HotelId, Liability, Money};

use super::{CASH_ENTRIES, Drawer, post, transferred};
use crate::Turn;
use crate::books::{Books, Entering};
use crate::records::HOTELS;

#[group::handler]
fn record(turn: &mut Turn<'_>, request: RecordCash) -> Result<CashEntry, Refusal> {
    let RecordCash { hotel, kind, amount, reason, allows_overdraft } = request;
    let hotel = turn.get(&HOTELS, &hotel).ok_or(Refusal::NoSuchHotel)?.hotel;
    if !CashKind::BY_HAND.contains(&kind) {
        return Err(CashRefusal::NotByHand.into());
    }
    // A hotel that has turned cash off can still count and empty its drawer.
    if kind == CashKind::CashIn && !hotel.takes_cash() {
        return Err(CashRefusal::TurnedOff.into());
    }
    if !(i64::from(kind != CashKind::Count)..=CASH_AMOUNT_MAX).contains(&amount) {
        return Err(CashRefusal::Amount.into());
    }
    if !reason.as_deref().map_or(kind != CashKind::Payout, is_reason) {
        return Err(CashRefusal::Reason.into());
    }
    let mut books = Books::current(turn, hotel.id);
    if kind == CashKind::TipPayout && !allows_overdraft {
        let tips =
            Measure::Account { account: LedgerAccount::Liability { kind: Liability::Tips }, rate: None };
        let owed = transferred::journal_balance(turn, &books, &tips).wrapping_neg();
        if amount > owed {
            return Err(CashRefusal::Overdraft { balance: Money::new(owed, books.currency) }.into());
        }
    }
    let drawer = Drawer::current(turn, &books);
    let amount = match kind {
        CashKind::CashIn => amount,
        CashKind::Count => amount.wrapping_sub(drawer.balance),
        _ => -amount,
    };
    let entry = CashEntry { reason, ..drawer.next(turn, &books, kind, amount) };
    sign(turn, &mut books, drawer, entry)
}

#[group::handler]
fn reverse(turn: &mut Turn<'_>, request: &ReverseCashEntry) -> Result<CashEntry, Refusal> {
    let hotel = turn.get(&HOTELS, &request.hotel).ok_or(Refusal::NoSuchHotel)?.hotel;
    let mut books = Books::current(turn, hotel.id);
    let entry = turn.get(&CASH_ENTRIES, &books.cash_key(request.entry)).ok_or(CashRefusal::NoSuchEntry)?;
    // A retry, because the first reply was lost.
    if let Some(reversal) = entry.reversed_by.and_then(|by| turn.get(&CASH_ENTRIES, &books.cash_key(by))) {
        return Ok(reversal);
    }
    if !entry.is_reversible() {
        return Err(CashRefusal::NotByHand.into());
    }
    let drawer = Drawer::current(turn, &books);
    let next = drawer.next(turn, &books, CashKind::Reversal, entry.amount.wrapping_neg());
    sign(turn, &mut books, drawer, CashEntry { reverses: Some(entry.number), ..next })
}

/// The cash that is in the drawer by the cash book.
pub(crate) fn cash(turn: &mut Turn<'_>, hotel: HotelId) -> Money {
    let books = Books::current(turn, hotel);
    Money::new(Drawer::current(turn, &books).balance, books.currency)
}

/// Refuses a payout that the drawer cannot cover. Staff records the cash that it has put in first.
pub(crate) fn require_cash(turn: &mut Turn<'_>, hotel: HotelId, amount: i64) -> Result<(), Refusal> {
    let balance = cash(turn, hotel);
    if amount > balance.amount.max(0) { Err(CashRefusal::NotEnough { balance }.into()) } else { Ok(()) }
}

pub(super) fn is_reason(text: &str) -> bool {
    is_line(text, CASH_REASON_CHARS_MAX)
}

/// Posts an entry in the caller's name, if the drawer has the cash.
fn sign(
    turn: &mut Turn<'_>,
    books: &mut Books,
    drawer: Drawer,
    mut entry: CashEntry,
) -> Result<CashEntry, Refusal> {
    if entry.amount < 0 && entry.balance < 0 {
        return Err(CashRefusal::NotEnough { balance: Money::new(drawer.balance, books.currency) }.into());
    }
    // No refusals below this line.
    entry.by = Some(turn.caller().effective_subject().to_owned());
    post(turn, books, drawer, &entry, Entering::Posted);
    Ok(entry)
}
