//! A hotel's currency can change only while it has no prices or reservations in the old one. Otherwise
//! calendar prices would silently become amounts in the new currency, and staff would see a mix of both.

use contracts::payments::BankMode;
use contracts::reservations::{COMPANIES_MAX, CurrencyUse, Refusal, STATEMENT_ROWS_MAX};
use domain::{Date, Hotel};

use super::discontinue::first_taken;
use crate::Turn;
use crate::frame::zone;
use crate::inventory::calendar::rows_from;
use crate::inventory::chunk::night_at;
use crate::records::indexes::UNINVOICED;
use crate::records::{BANK, COMPANIES, OPEN_ITEMS};

pub(crate) fn check_change(turn: &Turn<'_>, before: &Hotel, hotel: &Hotel) -> Result<(), Refusal> {
    if before.currency == hotel.currency {
        return Ok(());
    }
    let currency = before.currency;
    let room_types = || before.room_types.iter();
    let refuse = |used| Err(Refusal::CurrencyInUse { currency, used });
    if let Some(night) = room_types().filter_map(|room| first_taken(turn, before, room.id)).min() {
        return refuse(CurrencyUse::Reserved { night });
    }
    let sells = room_types().any(|room| room.active && room.rate_plans.iter().any(|plan| plan.active));
    if before.active && sells {
        return refuse(CurrencyUse::OnSale);
    }
    if let Some(night) = room_types().filter_map(|room| first_priced(turn, before, room.id)).min() {
        return refuse(CurrencyUse::Calendar { night });
    }
    if has_open_accounts(turn, before) {
        return refuse(CurrencyUse::Accounts);
    }
    crate::books::restart::check_currency(turn, before.id)
}

/// Whether any company has open items or uninvoiced charges. Test records from before going live do not
/// count.
fn has_open_accounts(turn: &Turn<'_>, hotel: &Hotel) -> bool {
    let bank = turn.get(&BANK, &0);
    let counts = |test_bank: Option<BankMode>| test_bank.is_none() || test_bank == bank;
    turn.scan(&COMPANIES, &(hotel.id,), COMPANIES_MAX).into_iter().any(|((_, company), _)| {
        let items = turn.scan(&OPEN_ITEMS, &(hotel.id, company), STATEMENT_ROWS_MAX);
        let charges = turn.scan(&UNINVOICED, &(company,), STATEMENT_ROWS_MAX);
        items.iter().any(|(_, test_bank)| counts(*test_bank))
            || charges.iter().any(|(_, row)| row.currency == hotel.currency && counts(row.test_bank))
    })
}

/// The first night from today on with a price in the calendar.
fn first_priced(turn: &Turn<'_>, hotel: &Hotel, room_type: domain::RoomTypeId) -> Option<Date> {
    let today = zone::today(&zone::in_turn(turn, &hotel.time_zone), turn.now());
    let rows = rows_from(turn, room_type, today);
    let nights = rows.iter().flat_map(|((_, chunk), row)| {
        (0..32).filter(|index| !row.night(*index).prices.is_empty()).map(|index| night_at(*chunk, index))
    });
    nights.filter(|night| *night >= today).min()
}
