//! The entries that staff makes: cash put in and taken out, payouts, counts, and their reversals.

use contracts::reservations::{
    CASH_AMOUNT_MAX, CASH_REASON_CHARS_MAX, CashEntry, CashKind, CashRefusal, RecordCash, Refusal,
    ReverseCashEntry,
};
use contracts::scope;
use domain::text::is_line;
use domain::{Hotel, HotelId, Money};
use group::Turn;

use super::{CASH_ENTRIES, Drawer, post};
use crate::books::{Books, Entering};
use crate::state::HOTELS;
use crate::{Reservations, access};

pub(crate) fn record(turn: &mut Turn<'_, Reservations>, request: RecordCash) -> Result<CashEntry, Refusal> {
    let RecordCash { hotel, kind, amount, reason } = request;
    let hotel = open(turn, hotel)?;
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
    let drawer = Drawer::of(turn, &books);
    let amount = match kind {
        CashKind::CashIn => amount,
        CashKind::Count => amount.wrapping_sub(drawer.balance),
        _ => -amount,
    };
    let entry = CashEntry { reason, ..drawer.next(turn, &books, kind, amount) };
    sign(turn, &mut books, drawer, entry)
}

pub(crate) fn reverse(
    turn: &mut Turn<'_, Reservations>,
    request: &ReverseCashEntry,
) -> Result<CashEntry, Refusal> {
    let hotel = open(turn, request.hotel)?;
    let mut books = Books::current(turn, hotel.id);
    let found = turn.get(&CASH_ENTRIES, &books.cash_key(request.entry)).ok_or(CashRefusal::NoSuchEntry)?;
    // A retry, because the first reply was lost.
    if let Some(reversal) = found.reversed_by.and_then(|by| turn.get(&CASH_ENTRIES, &books.cash_key(by))) {
        return Ok(reversal);
    }
    if !found.is_reversible() {
        return Err(CashRefusal::NotByHand.into());
    }
    let drawer = Drawer::of(turn, &books);
    let next = drawer.next(turn, &books, CashKind::Reversal, found.amount.wrapping_neg());
    sign(turn, &mut books, drawer, CashEntry { reverses: Some(found.number), ..next })
}

pub(super) fn is_reason(text: &str) -> bool {
    is_line(text, CASH_REASON_CHARS_MAX)
}

fn open(turn: &Turn<'_, Reservations>, hotel: HotelId) -> Result<Hotel, Refusal> {
    access::require(turn.caller(), hotel, scope::BILLING_WRITE)?;
    Ok(turn.get(&HOTELS, &hotel).ok_or(Refusal::NoSuchHotel)?.hotel)
}

/// Posts an entry in the caller's name, if the drawer has the cash.
fn sign(
    turn: &mut Turn<'_, Reservations>,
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
