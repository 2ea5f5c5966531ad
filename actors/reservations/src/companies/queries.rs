//! Reads companies, and the present state of their accounts.

use std::collections::BTreeMap;

use contracts::reservations::{
    Account, AccountEntry, Ages, Company, CompanyRefusal, GetAccount, GetAccountEntry, GetCompany,
    GetReceivables, INVOICED_BOOKINGS_MAX, ListCompanies, Receivables, Refusal, STATEMENT_ROWS_MAX,
    Uninvoiced,
};
use contracts::{scope, staff_may};
use domain::{CompanyId, Date, Hotel, HotelId};
use group::View;
use protocol::Principal;

use super::counts;
use crate::companies::trees::UNSETTLED;
use crate::frame::{access, clock, zone};
use crate::hotel;
use crate::records::indexes::UNINVOICED;
use crate::records::{ACCOUNT_ENTRIES, BANK, COMPANIES, OPEN_ITEMS};

/// Refuses callers who may read neither the hotel's reservations nor its invoices.
pub(crate) fn require_reader(caller: &Principal, hotel: HotelId) -> Result<(), Refusal> {
    if staff_may(caller, hotel, scope::RESERVATIONS_READ) {
        return Ok(());
    }
    access::require(caller, hotel, scope::INVOICES_READ)
}

#[group::handler]
fn get(view: &View<'_>, caller: &Principal, request: &GetCompany) -> Result<Company, Refusal> {
    require_reader(caller, request.hotel)?;
    view.get(&COMPANIES, &(request.hotel, request.company)).ok_or(Refusal::Company(CompanyRefusal::NotFound))
}

#[group::handler]
fn list(view: &View<'_>, caller: &Principal, request: &ListCompanies) -> Result<Vec<Company>, Refusal> {
    require_reader(caller, request.hotel)?;
    let mut companies: Vec<_> =
        view.scan(&COMPANIES, &(request.hotel,)).map(|(_, company)| company).collect();
    companies.sort_by_cached_key(|company| gazetteer::normalize(&company.details.name));
    Ok(companies)
}

/// The hotel of a company that exists.
pub(super) fn hotel_of(view: &View<'_>, id: HotelId, company: CompanyId) -> Result<Hotel, Refusal> {
    if !view.has(&COMPANIES, &(id, company)) {
        return Err(CompanyRefusal::NotFound.into());
    }
    Ok(hotel::queries::hotel(view, id)?.hotel)
}

#[group::handler]
fn get_entry(view: &View<'_>, request: &GetAccountEntry) -> Result<AccountEntry, Refusal> {
    hotel_of(view, request.hotel, request.company)?;
    let entry = view.get(&ACCOUNT_ENTRIES, &(request.company, request.entry));
    entry.ok_or(Refusal::Company(CompanyRefusal::NoSuchEntry))
}

#[group::handler]
fn get_account(view: &View<'_>, request: &GetAccount) -> Result<Account, Refusal> {
    let hotel = hotel_of(view, request.hotel, request.company)?;
    let today = today(view, &hotel);
    let bank = view.get(&BANK, &0);
    let mut ages = Ages::default();
    let mut open_items = open_items(view, hotel.id, request.company);
    for entry in &open_items {
        add_to_ages(&mut ages, entry, today);
    }
    open_items.truncate(STATEMENT_ROWS_MAX);
    let mut uninvoiced = Vec::new();
    let mut uninvoiced_total = 0;
    for ((_, first, reservation), row) in view.scan(&UNINVOICED, &(request.company,)) {
        if row.currency == hotel.currency && counts(row.test_bank, bank) {
            uninvoiced_total += row.amount;
            let one = Uninvoiced { reservation, dates: (first, row.last), amount: row.amount };
            uninvoiced.extend((uninvoiced.len() < INVOICED_BOOKINGS_MAX).then_some(one));
        }
    }
    let mut unsettled = Vec::new();
    let mut unsettled_total = 0;
    for ((_, last_day, _), (item, currency, test_bank)) in view.scan(&UNSETTLED, &(request.company,)) {
        if currency == hotel.currency && counts(test_bank, bank) {
            unsettled_total += item.net();
            unsettled.extend((unsettled.len() < INVOICED_BOOKINGS_MAX).then_some((last_day, item)));
        }
    }
    let currency = hotel.currency;
    Ok(Account {
        today,
        currency,
        ages,
        open_items,
        uninvoiced,
        uninvoiced_total,
        unsettled,
        unsettled_total,
    })
}

#[group::handler]
fn get_receivables(view: &View<'_>, request: &GetReceivables) -> Result<Receivables, Refusal> {
    let hotel = hotel::queries::hotel(view, request.hotel)?.hotel;
    let today = today(view, &hotel);
    let bank = view.get(&BANK, &0);
    let mut total = Ages::default();
    let mut ages = BTreeMap::<CompanyId, Ages>::new();
    for ((_, company, number), test_bank) in view.scan(&OPEN_ITEMS, &(hotel.id,)) {
        if let Some(entry) =
            view.get(&ACCOUNT_ENTRIES, &(company, number)).filter(|_| counts(test_bank, bank))
        {
            add_to_ages(&mut total, &entry, today);
            add_to_ages(ages.entry(company).or_default(), &entry, today);
        }
    }
    let with_company = |(id, ages): (CompanyId, Ages)| Some((view.get(&COMPANIES, &(hotel.id, id))?, ages));
    let mut companies: Vec<_> = ages.into_iter().filter_map(with_company).collect();
    companies.sort_by_key(|(_, ages)| std::cmp::Reverse(ages.balance()));
    Ok(Receivables { today, currency: hotel.currency, total, companies })
}

/// The open items of an account, the oldest first.
pub(super) fn open_items(view: &View<'_>, hotel: HotelId, company: CompanyId) -> Vec<AccountEntry> {
    let prefix = (hotel, company);
    let bank = view.get(&BANK, &0);
    let rows = view.scan(&OPEN_ITEMS, &prefix).filter(|(_, test_bank)| counts(*test_bank, bank));
    rows.filter_map(|((.., number), _)| view.get(&ACCOUNT_ENTRIES, &(company, number))).collect()
}

fn today(view: &View<'_>, hotel: &Hotel) -> Date {
    zone::today(&zone::named(&hotel.time_zone), clock::now_in(view, hotel.id))
}

/// Adds an entry's open amount, aged as of the local date `today`.
fn add_to_ages(ages: &mut Ages, entry: &AccountEntry, today: Date) {
    // An open refund is due at once.
    match entry.due_on().or((entry.amount > 0).then_some(entry.date)) {
        Some(due_on) => {
            let age = [0, 30, 60, 90].into_iter().filter(|days| today.0 - due_on.0 > *days).count();
            ages.open[age] += entry.open();
        }
        None => ages.credit -= entry.open(),
    }
}
