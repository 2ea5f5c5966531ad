//! A company's statement and its commission for a period, to read and to print.

use contracts::reservations::{BookingCommission, Company, GetCommission, GetStatement, Nights};
use contracts::scope;
use domain::{Currency, Date, Money};
use poem::{Response, handler};
use serde::Serialize;

use super::account::{EntryRow, percent};
use super::{href, open};
use crate::desk::frame::links::Link;
use crate::desk::frame::period::{self, Period};
use crate::desk::frame::{Desk, Section};
use crate::kit::{Fields, Form, FormView, PageContext, PageError, format, template, text};

#[derive(Serialize)]
struct PeriodPage {
    href: String,
    form: FormView,
    /// The lines of the company's address.
    address: Vec<String>,
    /// `None` if the period is refused.
    period: Option<Nights>,
    statement: Option<StatementView>,
    commission: Option<CommissionView>,
}

template!(PeriodPage, "desk/companies/statement.html");

#[derive(Serialize)]
struct StatementView {
    opening: Money,
    entries: Vec<EntryRow>,
    closing: Money,
}

#[derive(Serialize)]
struct CommissionView {
    currency: Currency,
    /// Each booking with its link and its percentage.
    rows: Vec<(BookingCommission, Link, String)>,
    nights: u32,
    revenue: i64,
    amount: i64,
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
        view = form.outcome(context.client().call(&desk.call, request).await)?.map(|shown| StatementView {
            opening: Money::new(shown.opening_balance, shown.currency),
            closing: Money::new(shown.closing_balance(), shown.currency),
            entries: shown
                .entries
                .into_iter()
                .map(|entry| EntryRow::new(locale, entry, today, false))
                .collect(),
        });
    }
    let page = PeriodPage { statement: view, ..page(&desk, &company, &form) };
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
        view = form.outcome(context.client().call(&desk.call, request).await)?.map(|shown| {
            let row = |one: &BookingCommission| {
                (*one, Link::to_booking(&desk, one.reservation), percent(locale, one.percent))
            };
            CommissionView {
                currency: shown.currency,
                rows: shown.bookings.iter().map(row).collect(),
                nights: shown.bookings.iter().map(|one| one.room_nights).sum(),
                revenue: shown.sum(|one| one.room_revenue),
                amount: shown.sum(|one| one.amount),
            }
        });
    }
    let page = PeriodPage { commission: view, ..page(&desk, &company, &form) };
    desk.show(&mut context, Section::Companies, &text!(locale, "desk-company-commission"), &page)
}

/// The period in the address; by default from the start of last month until today.
fn read(context: &PageContext, fields: &Fields, today: Date) -> (Form<Period>, Option<Nights>) {
    let (form, period) =
        period::read(context, fields, Period { from: period::month_before(today).from, to: today });
    (form, period.map(|Period { from, to }| Nights { from, to }))
}

/// The page without its table.
fn page(desk: &Desk, company: &Company, form: &Form<Period>) -> PeriodPage {
    let buyer = company.details.buyer();
    PeriodPage {
        href: href(desk, company.id),
        form: form.view(),
        address: vec![buyer.name, buyer.address.street.clone(), buyer.address.town()],
        period: form.is_valid().then_some(Nights { from: form.value.from, to: form.value.to }),
        statement: None,
        commission: None,
    }
}
