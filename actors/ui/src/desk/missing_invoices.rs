//! The stays whose revenue is on no invoice, the oldest first.

use contracts::reservations::{ListMissingInvoices, Nights, Position, Reservation};
use contracts::scope;
use domain::Money;
use poem::{Response, handler};
use serde::Serialize;

use super::deadlines::{read_start, start_after};
use super::frame::links::Link;
use super::frame::{Desk, Section};
use crate::kit::{Fields, PageContext, PageError, template, text};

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
    booking: Link,
    name: String,
    days: Nights,
    amount: Money,
    gap: Option<String>,
}

#[handler]
pub(super) async fn list(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::DESK_WRITE).await?;
    let after = read_start(&context, &fields)?;
    let request = ListMissingInvoices { hotel: desk.hotel.id, after, limit: ROWS_MAX };
    let listed = context.find(&desk.call.masked(), request).await?;
    let locale = context.locale;
    let row = |(_, one): &(Position, Reservation)| {
        let overdue = one.missing_invoices().into_iter().filter(|missing| missing.date < desk.today);
        let total: i64 = overdue.map(|missing| missing.total).sum();
        Row {
            booking: Link::to_booking(&desk, one.id),
            name: guest_texts::guest_name(locale, &one.booker.guest.name),
            days: Nights { from: one.dates().check_in(), to: one.last_day() },
            amount: Money::new(total, one.currency),
            gap: one.invoice_gap(&desk.hotel).map(|gap| super::words::invoice_gap(locale, gap)),
        }
    };
    let page = MissingInvoicesPage {
        rows: listed.items.iter().map(row).collect(),
        next: listed.scanned_to.map(start_after),
        is_disabled: desk.hotel.invoicing.disabled,
    };
    let title = text!(locale, "desk-missing-invoices");
    desk.show(&mut context, Section::Invoices, &title, &page)
}
