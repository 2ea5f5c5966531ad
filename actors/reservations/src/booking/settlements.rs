//! Records on reservations what has been settled with their portals and agents.

use contracts::reservations::{AccountEntry, AccountItem, Refusal, ReverseCompanyPayment, SettleBookings};

use super::save;
use crate::companies::ledger::last_entry;
use crate::{Turn, companies, frame};

#[group::handler]
pub(crate) fn settle(turn: &mut Turn<'_>, request: SettleBookings) -> Result<AccountEntry, Refusal> {
    let entry = companies::settlements::settle(turn, request)?;
    record_entry(turn, &entry);
    Ok(entry)
}

/// Reverses an entry of an account, which may be a settlement.
#[group::handler]
fn reverse(turn: &mut Turn<'_>, request: &ReverseCompanyPayment) -> Result<AccountEntry, Refusal> {
    let last = last_entry(turn, request.company).map_or(0, |(number, _)| number);
    let reversal = companies::payments::reverse(turn, request)?;
    if reversal.number > last {
        record_entry(turn, &reversal);
    }
    Ok(reversal)
}

/// Called once for each new entry that can be a settlement, or the reversal of one.
pub(crate) fn record_entry(turn: &mut Turn<'_>, entry: &AccountEntry) {
    let AccountItem::Settlement { bookings } = &entry.item else { return };
    let sign = if entry.cancels.is_some() { -1 } else { 1 };
    for item in bookings {
        if let Some((mut reservation, now)) = frame::load(turn, item.reservation) {
            item.add_to(&mut reservation.billing.settled, sign);
            save(turn, reservation, now);
        }
    }
}
