//! The discounts, voids and other adjustments of a period, by person.

use std::collections::{BTreeMap, BTreeSet};

use contracts::auth::GetClient;
use contracts::reservations::{
    Adjustment, AdjustmentTotal, BookingNumber, ListAdjustments, ListedAdjustment, Nights, Origin,
};
use contracts::scope;
use domain::Date;
use input::{Input, Text};
use poem::{Response, handler};
use serde::Serialize;
use spreadsheets::journal::kind_title;
use use_cases::authors::Authors;
use use_cases::books::{self, Wanted};

use super::parts::{self, BooksTab};
use crate::desk::frame::{Desk, Section};
use crate::kit::{Fields, Form, FormView, PageContext, PageError, download, format, template, text};

/// The adjustments on a page.
const LISTED_MAX: u32 = 100;

#[derive(Clone, Input)]
struct Period {
    from: Date,
    to: Date,
    #[input(Option<Text<0, 255>>)]
    by: Option<String>,
}

#[derive(Serialize)]
struct AdjustmentsPage {
    tabs: Vec<BooksTab>,
    is_test: bool,
    form: FormView,
    /// `None` if the period is refused.
    report: Option<ShownAdjustments>,
}

template!(AdjustmentsPage, "desk/books/adjustments.html");

#[derive(Serialize)]
struct ShownAdjustments {
    from: String,
    to: String,
    /// The id and the name of the only person whose adjustments are listed.
    person: Option<(String, String)>,
    totals: Vec<PersonTotal>,
    rows: Vec<AdjustmentRow>,
    /// The sealed position of the next page.
    next: Option<String>,
}

#[derive(Serialize)]
struct PersonTotal {
    by: String,
    person: String,
    kind: String,
    count: u32,
    amount: String,
}

#[derive(Serialize)]
struct AdjustmentRow {
    date: String,
    person: String,
    kind: String,
    /// The text and the address of its record.
    link: (String, String),
    note: Option<String>,
    amount: String,
}

/// Without a period, the last 30 days.
#[handler]
pub(in crate::desk) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::BOOKS_READ).await?;
    let hotel = desk.hotel.id;
    let locale = context.locale;
    let month = Period { from: desk.today.plus_days(-29), to: desk.today, by: None };
    let mut form = Form::showing(&context, month.clone());
    let period = if fields.has("from") { form.read(&fields) } else { Some(month) };
    let mut report = None;
    if let Some(Period { from, to, by }) = period {
        let days = Nights { from, to };
        let by = by.filter(|by| !by.is_empty());
        let after = context.unseal(&fields, "after");
        let request =
            ListAdjustments { hotel, days, by: by.clone(), after, limit: LISTED_MAX, with_totals: true };
        let found = context.client().call(&desk.call, request).await;
        if let Some(page) = form.outcome(found)? {
            if fields.has("csv") {
                let wanted = Wanted { hotel, days, locale };
                let (name, bytes) = books::adjustments(context.client(), &desk.call, wanted, by).await?;
                let file = download::named("text/csv; charset=utf-8", "attachment", &name, bytes);
                return Ok(context.with_session(file));
            }
            let authors = Authors::read(context.client(), &desk.call, hotel, page.authors()).await?;
            let clients = client_names(&context, page.authors()).await?;
            let person = |by: &str| {
                authors.name(by).or_else(|| clients.get(by).cloned()).unwrap_or_else(|| by.to_owned())
            };
            let money = |amount: i64| format::amount(locale, amount, page.currency);
            let total = |total: &AdjustmentTotal| PersonTotal {
                by: total.by.clone(),
                person: person(&total.by),
                kind: kind_title(locale, total.kind.into_str()),
                count: total.count,
                amount: money(total.amount),
            };
            let row = |listed: &ListedAdjustment| {
                let Adjustment { kind, by, amount, list_total, reason } = &listed.adjustment;
                let price = list_total.map(|list| {
                    text!(locale, "desk-price-agreed", total = money(list - amount), list = money(list))
                });
                AdjustmentRow {
                    date: format::day(locale, listed.position.date),
                    person: person(by),
                    kind: kind_title(locale, kind.into_str()),
                    link: link(&context, &desk, listed),
                    note: price.or_else(|| reason.clone()),
                    amount: money(*amount),
                }
            };
            report = Some(ShownAdjustments {
                from: from.to_string(),
                to: to.to_string(),
                person: by.map(|by| (by.clone(), person(&by))),
                totals: page.totals.iter().map(total).collect(),
                rows: page.items.iter().map(row).collect(),
                next: page.next.map(|next| context.site.dependencies.sessions.seal(&next, None)),
            });
        }
    }
    let (title, tabs) = parts::tabs(locale, &desk, "/adjustments", "");
    let page = AdjustmentsPage { tabs, is_test: false, form: form.view(), report };
    desk.show(&mut context, Section::Books, &title, &page)
}

/// The API clients among the authors, by id. They are labelled as such, because a client can have the name of a colleague.
pub(in crate::desk) async fn client_names(
    context: &PageContext,
    authors: Vec<&str>,
) -> Result<BTreeMap<String, String>, PageError> {
    let mut names = BTreeMap::new();
    let ids: BTreeSet<&str> = authors.into_iter().collect();
    // The client in `admin.json`. After a restore, its id has a suffix.
    for id in ids.iter().copied().filter(|id| id.split('-').next() == Some("admin")) {
        names.insert(id.to_owned(), text!(context.locale, "desk-books-operator", name = id.to_owned()));
    }
    for id in ids.into_iter().filter(|id| id.starts_with("cli_")) {
        let found = context.attempt(&context.as_ui().await?, GetClient { client_id: id.to_owned() }).await?;
        let name = found.map_or_else(|_| id.to_owned(), |client| client.name);
        names.insert(id.to_owned(), text!(context.locale, "desk-books-api-client", name = name));
    }
    Ok(names)
}

fn link(context: &PageContext, desk: &Desk, listed: &ListedAdjustment) -> (String, String) {
    let (name, path) = match listed.origin {
        Origin::Reservation(id) => (BookingNumber::from(id).to_string(), format!("/bookings/{id}")),
        Origin::CompanyPayment(id, _) => (text!(context.locale, "desk-company"), format!("/companies/{id}")),
        Origin::Sale(number) => (number.to_string(), format!("/sales/{number}")),
        _ => (text!(context.locale, "desk-cash-book"), format!("/cash?date={}", listed.position.date)),
    };
    (name, desk.href(&path))
}
