//! A company's statement and its commission for a period, to read and to print.

use contracts::reservations::{BookingCommission, Company, GetCommission, GetStatement, Nights};
use contracts::scope;
use domain::{Currency, Money};
use poem::{Response, handler};
use serde::Serialize;

use super::account::{EntryRow, percent};
use super::{href, open};
use crate::desk::frame::Section;
use crate::desk::frame::links::Link;
use crate::desk::frame::period::{self, Period};
use crate::kit::{Fields, FormView, PageContext, PageError, format, template, text};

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
pub(in crate::desk) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let (desk, Company { hotel, id: company, details, .. }) =
        open(&mut context, scope::INVOICES_READ).await?;
    let locale = context.locale;
    let is_statement = context.path().ends_with("/statement");
    // Entries have the local date, which is ahead of the business date after midnight.
    let today =
        if is_statement { format::today_in(context.hotel_now, &desk.hotel.time_zone) } else { desk.today };
    let usual = Period { from: period::month_before(today).from, to: today };
    let (mut form, period) = period::read(&context, &fields, usual);
    let period = period.map(|Period { from, to }| Nights { from, to });
    let mut statement = None;
    let mut commission = None;
    if let Some(period) = period.filter(|_| is_statement) {
        let read = context.client().call(&desk.call, GetStatement { hotel, company, period }).await;
        let row = |entry| EntryRow::new(locale, entry, today, false);
        statement = form.outcome(read)?.map(|shown| StatementView {
            opening: Money::new(shown.opening_balance, shown.currency),
            closing: Money::new(shown.closing_balance(), shown.currency),
            entries: shown.entries.into_iter().map(row).collect(),
        });
    } else if let Some(period) = period {
        let read = context.client().call(&desk.call, GetCommission { hotel, company, period }).await;
        let row = |one: &BookingCommission| {
            (*one, Link::to_booking(&desk, one.reservation), percent(locale, one.percent))
        };
        commission = form.outcome(read)?.map(|shown| CommissionView {
            currency: shown.currency,
            rows: shown.bookings.iter().map(row).collect(),
            nights: shown.bookings.iter().map(|one| one.room_nights).sum(),
            revenue: shown.sum(|one| one.room_revenue),
            amount: shown.sum(|one| one.amount),
        });
    }
    let buyer = details.buyer();
    let page = PeriodPage {
        href: href(&desk, company),
        form: form.view(),
        address: vec![buyer.name, buyer.address.street.clone(), buyer.address.town()],
        period: period.filter(|_| form.is_valid()),
        statement,
        commission,
    };
    let title =
        text!(locale, if is_statement { "desk-company-statement" } else { "desk-company-commission" });
    desk.show(&mut context, Section::Companies, &title, &page)
}
