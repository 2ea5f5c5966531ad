//! The journal of a period, day by day.

use std::collections::BTreeMap;

use contracts::reservations::{
    DaySeal, GetJournal, JournalEntry, JournalPage, JournalPosition, JournalPosting, ListClosedDays,
    ListCompanies, Nights, Origin,
};
use contracts::scope;
use domain::{CompanyId, Date};
use poem::{Response, handler};
use serde::Serialize;
use spreadsheets::journal::kind_title;

use super::parts::{self, AmountRow, Rows};
use crate::desk::frame::links::Link;
use crate::desk::frame::period::{self, Period};
use crate::desk::frame::{Desk, Section};
use crate::kit::{Fields, FormView, PageContext, PageError, template, text};

/// The entries on a page.
const LISTED_MAX: u32 = 100;

#[derive(Serialize)]
struct BooksJournalPage {
    tab: &'static str,
    is_test: bool,
    form: FormView,
    days: Vec<JournalDay>,
    /// The first day of the books, if there are no `days`.
    first_day: Option<Date>,
    /// The query of the next page.
    next: Option<String>,
}

template!(BooksJournalPage, "desk/books/journal.html");

#[derive(Serialize)]
struct JournalDay {
    date: Date,
    /// `None` while it is open.
    hash: Option<String>,
    entries: Vec<ShownEntry>,
}

#[derive(Serialize)]
struct ShownEntry {
    kind: String,
    link: Option<Link>,
    rows: Vec<AmountRow>,
}

/// Without a period, the last week.
#[handler]
pub(in crate::desk) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::BOOKS_READ).await?;
    let hotel = desk.hotel.id;
    let locale = context.locale;
    let week = Period { from: desk.today.plus_days(-6), to: desk.today };
    let (mut form, period) = period::read(&context, &fields, week);
    let mut shown = Vec::new();
    let mut is_test = false;
    let mut first_day = None;
    let mut next = None;
    if let Some(Period { from, to }) = period {
        let days = Nights { from, to };
        let closed = context.client().call(&desk.call, ListClosedDays { hotel, days }).await;
        if let Some(closed) = form.outcome(closed)? {
            let after: Option<JournalPosition> = context.unseal(&fields, "after");
            let request = GetJournal { hotel, days, with_open_day: true, after, limit: LISTED_MAX };
            let (page, companies) = futures::join!(
                context.find(&desk.call, request),
                context.find(&desk.call, ListCompanies { hotel }),
            );
            let page = page?;
            let companies = companies?;
            let names: Vec<_> = companies.into_iter().map(|one| (one.id, one.details.name)).collect();
            let rows = Rows { locale, hotel: &desk.hotel, books: page.books };
            // A day belongs on the page on which it begins, and on those that have its entries.
            let begun = Nights {
                from: after.map_or(from, |after| after.date.plus_days(1)),
                to: page.next.map_or(to, |next| next.date),
            };
            for (date, entries) in by_day(&page, &closed.items, begun) {
                let seal = closed.items.iter().find(|seal| seal.date == date);
                shown.push(JournalDay {
                    date,
                    hash: seal.map(|seal| data_encoding::HEXLOWER.encode(&seal.hash)),
                    entries: entries.into_iter().map(|one| entry(&desk, rows, &names, one)).collect(),
                });
            }
            first_day = shown.is_empty().then_some(page.books.first_day);
            let sealed = page.next.map(|next| context.site.dependencies.sessions.seal(&next, None));
            next = sealed.map(|sealed| format!("?from={from}&to={to}&after={sealed}"));
            is_test = page.books.is_test;
        }
    }
    let page = BooksJournalPage { tab: "", is_test, form: form.view(), days: shown, first_day, next };
    desk.show(&mut context, Section::Books, &text!(locale, "desk-books-journal"), &page)
}

/// The entries by their date. A closed day and the open one are listed without any too, if they are in `begun`.
fn by_day<'a>(
    page: &'a JournalPage,
    closed: &[DaySeal],
    begun: Nights,
) -> BTreeMap<Date, Vec<&'a JournalEntry>> {
    let dates = closed.iter().map(|seal| seal.date).chain([page.books.open_day]);
    let mut days: BTreeMap<Date, Vec<&JournalEntry>> =
        dates.filter(|date| (begun.from..=begun.to).contains(date)).map(|date| (date, Vec::new())).collect();
    for entry in &page.items {
        days.entry(entry.date).or_default().push(entry);
    }
    days
}

fn entry(desk: &Desk, rows: Rows<'_>, companies: &[(CompanyId, String)], entry: &JournalEntry) -> ShownEntry {
    let locale = rows.locale;
    let link = match entry.origin {
        Origin::Reservation(id) => {
            let Link { href, text: number } = Link::to_booking(desk, id);
            Some(Link { href, text: text!(locale, "desk-booking-with-number", booking_number = number) })
        }
        Origin::Invoice(id) => Some(Link {
            href: desk.href(&format!("/invoices/{id}.pdf")),
            text: text!(locale, "desk-books-invoice"),
        }),
        origin => Link::to_origin(locale, desk, origin),
    };
    let row = |posting: &JournalPosting| {
        let mut row = rows.of_account(posting);
        if let Some(party) = parts::party(&posting.account, companies) {
            row.name = format!("{}: {party}", row.name);
        }
        row
    };
    ShownEntry {
        kind: kind_title(locale, entry.kind()),
        link,
        rows: entry.postings.iter().map(row).collect(),
    }
}
