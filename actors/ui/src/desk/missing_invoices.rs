//! The stays whose revenue is on no invoice, the oldest first.

use contracts::reservations::{ListMissingInvoices, Nights, Position, Reservation};
use contracts::scope;
use domain::Money;
use poem::{Response, handler};
use serde::Serialize;

use super::frame::{Desk, Section};
use super::guests::rows::{self, BookingRow};
use crate::kit::{PageContext, PageError, template, text};

/// The rows of a page.
const ROWS_MAX: u32 = 50;

#[derive(Serialize)]
struct MissingInvoicesPage {
    rows: Vec<Row>,
    next: Option<String>,
    is_disabled: bool,
}

template!(MissingInvoicesPage, "desk/missing-invoices.html");

#[derive(Serialize)]
struct Row {
    booking: BookingRow,
    days: Nights,
    amount: Money,
    gap: Option<String>,
}

#[handler]
pub(super) async fn list(mut context: PageContext) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::DESK_WRITE).await?;
    let after = rows::start(&context);
    let request = ListMissingInvoices { hotel: desk.hotel.id, after, limit: ROWS_MAX };
    let listed = context.find(&desk.call.masked(), request).await?;
    let locale = context.locale;
    let row = |(_, one): &(Position, Reservation)| {
        let overdue = one.missing_invoices().into_iter().filter(|missing| missing.date < desk.today);
        let total: i64 = overdue.map(|missing| missing.total).sum();
        Row {
            booking: BookingRow::new(&context, &desk, one),
            days: Nights { from: one.dates().check_in(), to: one.last_day() },
            amount: Money::new(total, one.currency),
            gap: one.invoice_gap(&desk.hotel).map(|gap| super::words::invoice_gap(locale, gap)),
        }
    };
    let page = MissingInvoicesPage {
        rows: listed.items.iter().map(row).collect(),
        next: listed.scanned_to.map(rows::after),
        is_disabled: desk.hotel.invoicing.disabled,
    };
    let title = text!(locale, "desk-missing-invoices");
    desk.show(&mut context, Section::Invoices, &title, &page)
}
