//! Settles the open items of bookings with a portal or an agent.

use contracts::reservations::{
    AccountEntry, AccountItem, BookingItem, CompanyRefusal, INVOICED_BOOKINGS_MAX, Payout,
    RecordCompanyPayment, Refusal, SettleBookings,
};

use super::payments;
use crate::Turn;
use crate::records::RESERVATIONS;

const NOTHING: Refusal =
    Refusal::Company(CompanyRefusal::NothingToSettle { max: INVOICED_BOOKINGS_MAX as u32 });

/// A refusal of the payout discards the turn's writes.
pub(crate) fn settle(turn: &mut Turn<'_>, request: SettleBookings) -> Result<AccountEntry, Refusal> {
    let SettleBookings { hotel, company, mut reservations, payout } = request;
    let (_, ledger) = payments::open(turn, hotel, company)?;
    reservations.sort_unstable();
    reservations.dedup();
    if !(1..=INVOICED_BOOKINGS_MAX).contains(&reservations.len()) {
        return Err(NOTHING);
    }
    let mut bookings = Vec::new();
    for id in reservations {
        let reservation = (id.slot() == hotel.slot()).then(|| turn.get(&RESERVATIONS, &id)).flatten();
        let reservation = reservation
            .filter(|one| one.hotel == hotel && ledger.includes(one.currency, one.origin.test_bank));
        let items = reservation.map(|one| one.open_booking_items()).unwrap_or_default();
        bookings.push(items.into_iter().find(|item| item.company == company).ok_or(NOTHING)?);
    }
    let amount: i64 = bookings.iter().map(BookingItem::net).sum();
    let mut entry = ledger.next(turn, AccountItem::Settlement { bookings }, amount);
    let is_paid_by_hotel = payout.as_ref().is_some_and(|payout| payout.amount < 0);
    let others =
        if is_paid_by_hotel || amount == 0 { Vec::new() } else { ledger.open_items(turn, -amount.signum()) };
    ledger.settle(turn, &mut entry, others);
    if let Some(Payout { amount, method, reference, value_date }) = payout {
        let payment = RecordCompanyPayment {
            hotel,
            company,
            amount,
            method,
            reference,
            value_date,
            invoices: Vec::new(),
            refuses_excess: false,
        };
        payments::record(turn, payment, Some(entry.number))?;
    }
    ledger.entry(turn, entry.number)
}

/// Whether a settlement has the sum of its bookings, which belong to its company.
pub(crate) fn adds_up(entry: &AccountEntry) -> bool {
    let AccountItem::Settlement { bookings } = &entry.item else { return true };
    let sum: i128 =
        bookings.iter().map(|item| i128::from(item.collected) - i128::from(item.commission)).sum();
    bookings.iter().all(|item| item.company == entry.company)
        && i128::from(entry.amount) == if entry.cancels.is_some() { -sum } else { sum }
}
