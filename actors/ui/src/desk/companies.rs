//! The companies of a hotel: their list, their form, and the open items of all.

pub(super) mod account;
pub(super) mod billing;
pub(super) mod settlement;
pub(super) mod statement;
pub(super) mod write_off;

use contracts::reservations::{
    Ages, Company, CompanyDetails, CompanyKind, CreateCompany, GetCompany, GetReceivables, ListCompanies,
    UpdateCompany,
};
use contracts::scope;
use domain::{CompanyId, Currency, Date, Money, ReservationId};
use input::{Input, Int, Text};
use language::Language;
use poem::{Response, handler};
use serde::Serialize;

use super::frame::{Desk, Section};
use super::words;
use crate::kit::form::Choice;
use crate::kit::{Fields, Form, FormView, Locale, PageContext, PageError, escape, template, text};
use crate::parts::registration::countries;

/// The companies on one page.
const PAGE: usize = 50;

#[derive(Clone, Input)]
struct Search {
    #[input(Text<0, 120>, default)]
    name: String,
    /// The number of companies on the pages before.
    #[input(Int<0, 65_535>, default)]
    skip: u16,
}

#[derive(Serialize)]
struct CompaniesPage<'a> {
    form: FormView,
    rows: Vec<CompanyRow<'a>>,
    /// The query of the next page.
    next: Option<String>,
    is_empty: bool,
}

template!(CompaniesPage<'_>, "desk/companies/list.html");

#[derive(Serialize)]
struct CompanyRow<'a> {
    href: String,
    details: &'a CompanyDetails,
    kind: String,
    balance: Option<Money>,
    is_overdue: bool,
}

#[handler]
pub(super) async fn list(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::INVOICES_READ).await?;
    let hotel = desk.hotel.id;
    let locale = context.locale;
    let mut form = Form::<Search>::new(&context);
    let search = form.read(&fields).ok_or(PageError::BadRequest)?;
    let (all, open) = futures::join!(
        context.find(&desk.call, ListCompanies { hotel }),
        context.find(&desk.call, GetReceivables { hotel }),
    );
    let all = all?;
    let open = open?;
    let wanted = gazetteer::normalize(&search.name);
    let matching = all.iter().filter(|company| gazetteer::normalize(&company.details.name).contains(&wanted));
    let rows = matching.skip(search.skip.into()).take(PAGE + 1).map(|Company { id, details, .. }| {
        let ages = open.companies.iter().find(|(company, _)| company.id == *id).map(|(_, ages)| *ages);
        CompanyRow {
            href: href(&desk, *id),
            details,
            kind: kind(locale, details.kind),
            balance: ages.map(|ages| Money::new(ages.balance(), open.currency)),
            is_overdue: ages.is_some_and(|ages| ages.open[1..].iter().any(|amount| *amount > 0)),
        }
    });
    let mut rows: Vec<_> = rows.collect();
    let next = (rows.len() > PAGE)
        .then(|| format!("?name={}&skip={}", escape(&search.name), usize::from(search.skip) + PAGE));
    rows.truncate(PAGE);
    let page = CompaniesPage { form: form.view(), rows, next, is_empty: all.is_empty() };
    desk.show(&mut context, Section::Companies, &text!(locale, "desk-companies"), &page)
}

#[derive(Serialize)]
struct ReceivablesPage {
    /// The address, the name and the [`ages`] of each company.
    rows: Vec<(String, String, Vec<Money>)>,
    total: Vec<Money>,
    headings: Vec<String>,
    today: Date,
}

template!(ReceivablesPage, "desk/companies/receivables.html");

#[handler]
pub(super) async fn receivables(mut context: PageContext) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::INVOICES_READ).await?;
    let open = context.find(&desk.call, GetReceivables { hotel: desk.hotel.id }).await?;
    let locale = context.locale;
    let row = |(company, own): &(Company, Ages)| {
        (href(&desk, company.id), company.details.name.clone(), ages(*own, open.currency))
    };
    let page = ReceivablesPage {
        rows: open.companies.iter().map(row).collect(),
        total: ages(open.total, open.currency),
        headings: age_headings(locale),
        today: open.today,
    };
    desk.show(&mut context, Section::Companies, &text!(locale, "desk-company-open-items"), &page)
}

#[derive(Serialize)]
struct CompanyFormPage {
    form: FormView,
    way_back: String,
}

template!(CompanyFormPage, "desk/companies/form.html");

/// The form of a new company, or of the one in the route.
#[handler]
pub(super) async fn edit(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = &Desk::of(&mut context, scope::BILLING_WRITE).await?;
    let stored = if context.path().ends_with("/edit") { Some(of_route(&context, desk).await?) } else { None };
    let hotel = desk.hotel.id;
    let locale = context.locale;
    // The form of the booking that a new company is for.
    let booking = context.query().one::<ReservationId, ReservationId>("booking");
    let booking = booking.map(|id| desk.href(&format!("/bookings/{id}/company")));
    let new = || CompanyDetails { country: desk.hotel.country.clone(), ..CompanyDetails::default() };
    let details = stored.as_ref().map_or_else(new, |company| company.details.clone());
    let rates = desk.rate_choices(|room, plan| {
        (plan.is_private && plan.active && room.active) || details.rate_plans.contains(&plan.id)
    });
    let mut form = Form::<CompanyDetails>::showing(&context, details);
    form.set_scope("settings-company");
    form.offer("/rate_plan_ids", rates);
    form.offer("/country", countries(locale).into_iter().map(|(code, name)| Choice::new(code, name)));
    form.offer("/language", Language::ALL.map(|one| Choice::new(one.code(), words::language(locale, one))));
    if let Some(company) = &stored {
        form.set_version(company.version);
    }
    if let Some(details) = form.submitted(&context, &fields)? {
        let saved = match &stored {
            Some(company) => {
                let command =
                    UpdateCompany { hotel, company: company.id, details, expect: form.opened_with() };
                form.send(&context, &desk.call, command).await?
            }
            None => form.send(&context, &desk.call, CreateCompany { hotel, details }).await?,
        };
        if let Some(saved) = saved {
            let (next, message) = match booking {
                Some(booking) => (format!("{booking}?new={}", saved.id), "desk-company-chosen"),
                None => (href(desk, saved.id), "desk-company-saved"),
            };
            return Ok(context.redirect_with(&next, "", text!(locale, message)));
        }
    }
    let (title, way_back) = match stored {
        Some(company) => (company.details.name, href(desk, company.id)),
        None => (text!(locale, "desk-company-new"), booking.unwrap_or_else(|| desk.href("/companies"))),
    };
    desk.show(&mut context, Section::Companies, &title, &CompanyFormPage { form: form.view(), way_back })
}

/// The hotel and the company of the route.
async fn open(context: &mut PageContext, scope: &str) -> Result<(Desk, Company), PageError> {
    let desk = Desk::of(context, scope).await?;
    let company = of_route(context, &desk).await?;
    Ok((desk, company))
}

async fn of_route(context: &PageContext, desk: &Desk) -> Result<Company, PageError> {
    context.find(&desk.call, GetCompany { hotel: desk.hotel.id, company: context.param("company")? }).await
}

/// The address of a company's account.
pub(super) fn href(desk: &Desk, company: CompanyId) -> String {
    desk.href(&format!("/companies/{company}"))
}

/// The companies that a booking can have: none, the active ones, and its `own`.
pub(super) async fn choices(
    context: &PageContext,
    desk: &Desk,
    own: Option<CompanyId>,
) -> Result<Vec<Choice>, PageError> {
    let mut all = context.find(&desk.call, ListCompanies { hotel: desk.hotel.id }).await?;
    let is_bookable = |details: &CompanyDetails| details.active && details.kind != CompanyKind::Portal;
    all.retain(|company| is_bookable(&company.details) || Some(company.id) == own);
    let named = all.into_iter().map(|company| Choice::new(company.id, company.details.name));
    Ok(std::iter::once(Choice::new("", text!(context.locale, "desk-none"))).chain(named).collect())
}

fn kind(locale: Locale, kind: CompanyKind) -> String {
    let key = format!("settings-company-choice-kind-{}", kind.as_str().replace('_', "-"));
    text!(locale, &key)
}

/// The amounts under the [`age_headings`].
fn ages(ages: Ages, currency: Currency) -> Vec<Money> {
    let amounts = ages.open.into_iter().chain([-ages.credit, ages.balance()]);
    amounts.map(|amount| Money::new(amount, currency)).collect()
}

fn age_headings(locale: Locale) -> Vec<String> {
    let overdue = |from: u32| text!(locale, "desk-company-overdue-days", from = from, to = from + 29);
    vec![
        text!(locale, "desk-company-not-due"),
        overdue(1),
        overdue(31),
        overdue(61),
        text!(locale, "desk-company-overdue-longer"),
        text!(locale, "desk-company-credit"),
        text!(locale, "desk-company-balance"),
    ]
}
