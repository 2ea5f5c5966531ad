//! A company's statement and its commission for a period, to read and to print.

use contracts::reservations::{
    BookingCommission, BookingNumber, Company, GetCommission, GetStatement, Nights,
};
use contracts::scope;
use domain::Date;
use input::Input;
use poem::{Response, handler};
use serde::Serialize;

use super::account::{EntryRow, percent};
use super::{href, open};
use crate::desk::frame::{Desk, Section};
use crate::kit::{Fields, Form, FormView, PageContext, PageError, format, template, text};

#[derive(Clone, Input)]
struct Period {
    from: Date,
    to: Date,
}

#[derive(Serialize)]
struct PeriodPage {
    href: String,
    form: FormView,
    /// The lines of the company's address.
    address: Vec<String>,
    /// `None` if the period is refused.
    period: Option<String>,
    statement: Option<StatementView>,
    commission: Option<CommissionView>,
}

template!(PeriodPage, "desk/companies/statement.html");

#[derive(Serialize)]
struct StatementView {
    opening: String,
    entries: Vec<EntryRow>,
    closing: String,
}

#[derive(Serialize)]
struct CommissionView {
    rows: Vec<CommissionRow>,
    nights: i64,
    revenue: String,
    amount: String,
}

#[derive(Serialize)]
struct CommissionRow {
    href: String,
    number: String,
    from: String,
    to: String,
    nights: u32,
    revenue: String,
    percent: String,
    amount: String,
}

#[handler]
pub(in crate::desk) async fn statement(
    mut context: PageContext,
    fields: Fields,
) -> Result<Response, PageError> {
    let (desk, company) = open(&mut context, scope::INVOICES_READ).await?;
    // Entries have the local date, which is ahead of the business date after midnight.
    let locale = context.locale;
    let today = format::today_in(context.hotel_now, &desk.hotel.time_zone);
    let (mut form, period) = read(&context, &fields, today);
    let mut view = None;
    if let Some(period) = period {
        let request = GetStatement { hotel: company.hotel, company: company.id, period };
        view = form.outcome(context.client().call(&desk.call, request).await)?.map(|found| StatementView {
            opening: format::amount(locale, found.opening_balance, found.currency),
            entries: found.entries.iter().map(|entry| EntryRow::new(locale, entry, today, false)).collect(),
            closing: format::amount(locale, found.closing_balance(), found.currency),
        });
    }
    let page = PeriodPage { statement: view, ..page(&context, &desk, &company, &form) };
    desk.show(&mut context, Section::Companies, &text!(locale, "desk-company-statement"), &page)
}

#[handler]
pub(in crate::desk) async fn commission(
    mut context: PageContext,
    fields: Fields,
) -> Result<Response, PageError> {
    let (desk, company) = open(&mut context, scope::INVOICES_READ).await?;
    let locale = context.locale;
    let (mut form, period) = read(&context, &fields, desk.today);
    let mut view = None;
    if let Some(period) = period {
        let request = GetCommission { hotel: company.hotel, company: company.id, period };
        view = form.outcome(context.client().call(&desk.call, request).await)?.map(|found| {
            let amount = |minor| format::amount(locale, minor, found.currency);
            let row = |one: &BookingCommission| CommissionRow {
                href: desk.href(&format!("/bookings/{}", one.reservation)),
                number: BookingNumber::from(one.reservation).to_string(),
                from: format::day(locale, one.stay.0),
                to: format::day(locale, one.stay.1),
                nights: one.room_nights,
                revenue: amount(one.room_revenue),
                percent: percent(locale, one.percent),
                amount: amount(one.amount),
            };
            CommissionView {
                rows: found.bookings.iter().map(row).collect(),
                nights: found.sum(|one| one.room_nights.into()),
                revenue: amount(found.sum(|one| one.room_revenue)),
                amount: amount(found.sum(|one| one.amount)),
            }
        });
    }
    let page = PeriodPage { commission: view, ..page(&context, &desk, &company, &form) };
    desk.show(&mut context, Section::Companies, &text!(locale, "desk-company-commission"), &page)
}

/// The period in the address; by default from the start of last month until today.
fn read(context: &PageContext, fields: &Fields, today: Date) -> (Form<Period>, Option<Nights>) {
    let first_of_month = |date: Date| Date::from(date.civil().first_of_month());
    let usual = Period { from: first_of_month(first_of_month(today).plus_days(-1)), to: today };
    let mut form = Form::showing(context, usual.clone());
    let period = if fields.has("from") { form.read(fields) } else { Some(usual) };
    (form, period.map(|Period { from, to }| Nights { from, to }))
}

/// The page without its table.
fn page(context: &PageContext, desk: &Desk, company: &Company, form: &Form<Period>) -> PeriodPage {
    let locale = context.locale;
    let buyer = company.details.buyer();
    let [from, to] = [form.value.from, form.value.to].map(|date| format::day(locale, date));
    PeriodPage {
        href: href(desk, company.id),
        form: form.view(),
        address: vec![buyer.name, buyer.address.street.clone(), buyer.address.town()],
        period: form.is_valid().then(|| text!(locale, "desk-date-range", from = from, to = to)),
        statement: None,
        commission: None,
    }
}
