//! Reads the accounts of all companies, for the debtors of a DATEV batch.

use contracts::reservations::{ACCOUNT_ENTRY_PAGE_MAX, AccountEntryPage, ListAccountEntries, Refusal};
use group::View;

use super::Books;
use crate::books::trees::ENTRIES_BY_DATE;
use crate::records::{ACCOUNT_ENTRIES, COMPANIES, HOTELS};

#[group::handler]
fn list_entries(view: &View<'_>, request: &ListAccountEntries) -> Result<AccountEntryPage, Refusal> {
    let ListAccountEntries { hotel, days, after } = *request;
    let books = Books::in_view(view, &view.get(&HOTELS, &hotel).ok_or(Refusal::NoSuchHotel)?.hotel);
    let mut keys = Vec::new();
    for ((_, company), _) in view.scan(&COMPANIES, &(hotel,)) {
        if keys.len() < ACCOUNT_ENTRY_PAGE_MAX && after.is_none_or(|(last, ..)| last <= company) {
            let start = after.filter(|(last, ..)| *last == company).unwrap_or((company, days.from, 0));
            let rows = view.scan_after(&ENTRIES_BY_DATE, &(company,), &start, false);
            let room = ACCOUNT_ENTRY_PAGE_MAX - keys.len();
            keys.extend(rows.through(&(company, days.to)).take(room).map(|(key, ())| key));
        }
    }
    let entries =
        keys.iter().filter_map(|&(company, _, number)| view.get(&ACCOUNT_ENTRIES, &(company, number)));
    Ok(AccountEntryPage {
        items: entries.filter(|entry| books.includes(entry.currency, entry.test_bank)).collect(),
        next: keys.last().copied().filter(|_| keys.len() == ACCOUNT_ENTRY_PAGE_MAX),
    })
}
