//! The discounts, voids and other adjustments of a period, by person.

use std::collections::{BTreeMap, BTreeSet};

use contracts::auth::GetClient;
use contracts::reservations::{
    Adjustment, AdjustmentTotal, ListAdjustments, ListedAdjustment, Nights, Origin,
};
use contracts::scope;
use domain::{Currency, Date};
use input::{Input, Text};
use poem::{Response, handler};
use serde::Serialize;
use spreadsheets::journal::kind_title;
use use_cases::authors::Authors;
use use_cases::books::{self, Wanted};

use crate::desk::frame::links::Link;
use crate::desk::frame::{Desk, Section, period};
use crate::kit::{Fields, FormView, Locale, PageContext, PageError, download, template, text};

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
    tab: &'static str,
    is_test: bool,
    form: FormView,
    /// `None` if the period is refused.
    report: Option<ShownAdjustments>,
}

template!(AdjustmentsPage, "desk/books/adjustments.html");

#[derive(Serialize)]
struct ShownAdjustments {
    days: Nights,
    currency: Currency,
    /// The id and the name of the only person whose adjustments are listed.
    person: Option<(String, String)>,
    /// Each with the names of its person and its kind.
    totals: Vec<(AdjustmentTotal, String, String)>,
    rows: Vec<AdjustmentRow>,
    /// The sealed position of the next page.
    next: Option<String>,
}

#[derive(Serialize)]
struct AdjustmentRow {
    date: Date,
    adjustment: Adjustment,
    person: String,
    kind: String,
    link: Link,
    /// The price that was agreed in place of the list price.
    agreed: Option<i64>,
}

/// Without a period, the last 30 days.
#[handler]
pub(in crate::desk) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::BOOKS_READ).await?;
    let hotel = desk.hotel.id;
    let locale = context.locale;
    let month = Period { from: desk.today.plus_days(-29), to: desk.today, by: None };
    let (mut form, period) = period::read(&context, &fields, month);
    let mut report = None;
    if let Some(Period { from, to, by }) = period {
        let days = Nights { from, to };
        let by = by.filter(|by| !by.is_empty());
        let after = context.unseal(&fields, "after");
        let request =
            ListAdjustments { hotel, days, by: by.clone(), after, limit: LISTED_MAX, with_totals: true };
        if let Some(page) = form.outcome(context.client().call(&desk.call, request).await)? {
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
            let total = |total: &AdjustmentTotal| {
                (total.clone(), person(&total.by), kind_title(locale, total.kind.into_str()))
            };
            let row = |listed @ ListedAdjustment { adjustment, .. }: &ListedAdjustment| AdjustmentRow {
                date: listed.position.date,
                adjustment: adjustment.clone(),
                person: person(&adjustment.by),
                kind: kind_title(locale, adjustment.kind.into_str()),
                link: link(locale, &desk, listed),
                agreed: adjustment.list_total.map(|list| list - adjustment.amount),
            };
            report = Some(ShownAdjustments {
                days,
                currency: page.currency,
                person: by.map(|by| (by.clone(), person(&by))),
                totals: page.totals.iter().map(total).collect(),
                rows: page.items.iter().map(row).collect(),
                next: page.next.map(|next| context.site.dependencies.sessions.seal(&next, None)),
            });
        }
    }
    let page = AdjustmentsPage { tab: "/adjustments", is_test: false, form: form.view(), report };
    desk.show(&mut context, Section::Books, &text!(locale, "desk-books-adjustments"), &page)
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
        let client = context.attempt(&context.as_ui().await?, GetClient { client_id: id.to_owned() }).await?;
        let name = client.map_or_else(|_| id.to_owned(), |client| client.name);
        names.insert(id.to_owned(), text!(context.locale, "desk-books-api-client", name = name));
    }
    Ok(names)
}

fn link(locale: Locale, desk: &Desk, listed: &ListedAdjustment) -> Link {
    match (Link::to_origin(locale, desk, listed.origin), listed.origin) {
        (Some(link), Origin::Sale(number)) => Link { text: number.to_string(), ..link },
        (Some(link), _) => link,
        (None, _) => Link {
            href: desk.href(&format!("/cash?date={}", listed.position.date)),
            text: text!(locale, "desk-cash-book"),
        },
    }
}
