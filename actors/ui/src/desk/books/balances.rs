//! The trial balance and the ledgers at the end of a day.

use contracts::reservations::{
    Balances, BookingNumber, GetBalances, GetReservation, JournalPosting, LedgerAccount,
};
use contracts::scope;
use domain::Date;
use futures::future::join_all;
use input::Input;
use poem::{Response, handler};
use serde::Serialize;

use super::parts::{self, AmountRow, Rows};
use crate::desk::frame::{Desk, Section};
use crate::kit::{Fields, Form, FormView, PageContext, PageError, template, text};

/// The bookings on a page of a ledger. Each is read for the name of its guest.
const LISTED_MAX: u32 = 50;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Sheet {
    TrialBalance,
    Deposits,
    Guests,
    Companies,
}

impl Sheet {
    /// The sheet of a path, and the message that explains it.
    fn named(name: &str) -> Option<(Self, &'static str)> {
        Some(match name {
            "trial-balance" => (Self::TrialBalance, "desk-books-trial-balance-hint"),
            "deposits" => (Self::Deposits, "desk-books-deposits-hint"),
            "guests" => (Self::Guests, "desk-books-guests-hint"),
            "companies" => (Self::Companies, "desk-books-companies-hint"),
            _ => return None,
        })
    }

    const fn includes(self, account: &LedgerAccount) -> bool {
        matches!(
            (self, account),
            (Self::TrialBalance, _)
                | (Self::Deposits, LedgerAccount::Deposits)
                | (Self::Guests, LedgerAccount::Guests)
                | (Self::Companies, LedgerAccount::Company { .. })
        )
    }
}

#[derive(Clone, Input)]
struct Day {
    date: Date,
}

#[derive(Serialize)]
struct BalancesPage {
    tab: String,
    /// `?date=…`; empty if the date is invalid.
    tab_query: String,
    is_test: bool,
    form: FormView,
    /// The key of a message.
    hint: &'static str,
    /// `None` if the date is invalid.
    sheet: Option<ShownSheet>,
}

template!(BalancesPage, "desk/books/balances.html");

#[derive(Serialize)]
struct ShownSheet {
    date: Date,
    is_open: bool,
    first_day: Date,
    rows: Vec<AmountRow>,
    /// Those of all pages.
    totals: Vec<AmountRow>,
    /// The query of the next page.
    next: Option<String>,
}

/// Without a date, today.
#[handler]
pub(in crate::desk) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let name: String = context.param("sheet")?;
    let (sheet, hint) = Sheet::named(&name).ok_or(PageError::NotFound)?;
    let desk = Desk::of(&mut context, scope::BOOKS_READ).await?;
    let locale = context.locale;
    let today = Day { date: desk.today };
    let mut form = Form::showing(&context, today.clone());
    let day = if fields.has("date") { form.read(&fields) } else { Some(today) };
    let mut shown = None;
    let mut is_test = false;
    let mut query = String::new();
    if let Some(Day { date }) = day {
        let ledger = [LedgerAccount::Deposits, LedgerAccount::Guests]
            .into_iter()
            .find(|account| sheet != Sheet::TrialBalance && sheet.includes(account));
        let after = context.unseal(&fields, "after");
        let request = GetBalances { hotel: desk.hotel.id, date, ledger, after, limit: LISTED_MAX };
        let mut balances = context.find(&desk.call, request).await?;
        if sheet == Sheet::TrialBalance {
            let start = desk.hotel.accounting.fiscal_year_start(date.min(balances.books.open_day));
            use_cases::books::open_year(context.client(), &desk.call, desk.hotel.id, start, &mut balances)
                .await?;
        }
        balances.accounts.retain(|balance| sheet.includes(&balance.account));
        let words = Rows { locale, hotel: &desk.hotel, books: balances.books };
        let rows = match sheet {
            Sheet::TrialBalance => {
                by_account(&balances.accounts).iter().map(|one| words.of_account(one)).collect()
            }
            Sheet::Deposits | Sheet::Guests => booking_rows(&context, &desk, words, &balances).await?,
            Sheet::Companies => company_rows(&desk, words, &balances),
        };
        (is_test, query) = (balances.books.is_test, format!("?date={date}"));
        let sealed = balances.next.map(|next| context.site.dependencies.sessions.seal(&next, None));
        shown = Some(ShownSheet {
            date: date.min(balances.books.open_day),
            is_open: date >= balances.books.open_day,
            first_day: balances.books.first_day,
            rows,
            totals: totals(sheet, words, &balances.accounts),
            next: sealed.map(|sealed| format!("{query}&after={sealed}")),
        });
    }
    let title = text!(locale, &format!("desk-books-{name}"));
    let page = BalancesPage {
        tab: format!("/{name}"),
        tab_query: query,
        is_test,
        form: form.view(),
        hint,
        sheet: shown,
    };
    desk.show(&mut context, Section::Books, &title, &page)
}

fn sum<'a>(postings: impl Iterator<Item = &'a JournalPosting>) -> i64 {
    postings.fold(0, |sum, posting| sum.wrapping_add(posting.amount))
}

/// All companies share one account, and so do all portals and all agents.
fn by_account(balances: &[JournalPosting]) -> Vec<JournalPosting> {
    let mut accounts: Vec<JournalPosting> = Vec::new();
    for balance in balances {
        let name = balance.account_name();
        match accounts.last_mut().filter(|last| last.rate == balance.rate && last.account_name() == name) {
            Some(last) => last.amount = last.amount.wrapping_add(balance.amount),
            None => accounts.push(balance.clone()),
        }
    }
    accounts.retain(|account| account.amount != 0);
    accounts
}

async fn booking_rows(
    context: &PageContext,
    desk: &Desk,
    words: Rows<'_>,
    balances: &Balances,
) -> Result<Vec<AmountRow>, PageError> {
    let masked = desk.call.masked();
    let mut reads = Vec::new();
    for (id, _) in &balances.ledger {
        reads.push(context.attempt(&masked, GetReservation { reservation: *id }));
    }
    let bookings = join_all(reads).await;
    let mut rows = Vec::new();
    for ((id, postings), booking) in balances.ledger.iter().zip(bookings) {
        // A restored journal can have bookings that were not imported.
        let guest =
            booking?.ok().map(|booking| guest_texts::guest_name(context.locale, &booking.booker.guest.name));
        let href = guest.is_some().then(|| desk.href(&format!("/bookings/{id}")));
        let name = format!("{} {}", BookingNumber::from(*id), guest.unwrap_or_default());
        rows.push(words.named(name, href, sum(postings.iter())));
    }
    Ok(rows)
}

fn company_rows(desk: &Desk, words: Rows<'_>, balances: &Balances) -> Vec<AmountRow> {
    let row = |balance: &JournalPosting| {
        let href = match balance.account {
            LedgerAccount::Company { company: id } => Some(desk.href(&format!("/companies/{id}"))),
            _ => None,
        };
        let name = parts::party(&balance.account, &balances.companies).unwrap_or_default();
        words.named(name, href, balance.amount)
    };
    let mut rows: Vec<_> = balances.accounts.iter().map(row).collect();
    rows.sort_by_key(|row| row.name.to_lowercase());
    rows
}

/// The sums of both columns of the trial balance. A ledger has the balances of its accounts, such as the deposits at each rate of VAT.
fn totals(sheet: Sheet, words: Rows<'_>, balances: &[JournalPosting]) -> Vec<AmountRow> {
    let accounts = by_account(balances);
    let name = text!(words.locale, "desk-total");
    if sheet == Sheet::TrialBalance {
        let credits = sum(accounts.iter().filter(|account| account.amount < 0));
        let debits = words.named(name, None, sum(accounts.iter().filter(|account| account.amount > 0)));
        return vec![AmountRow { credit: Some(words.money(credits.saturating_neg())), ..debits }];
    }
    let mut rows: Vec<_> = accounts.iter().map(|account| words.of_account(account)).collect();
    if rows.len() != 1 {
        rows.push(words.named(name, None, sum(accounts.iter())));
    }
    rows
}
