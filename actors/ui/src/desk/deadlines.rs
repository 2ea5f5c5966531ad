//! The open options and the unpaid deposits of a hotel, the earliest deadline first.

use contracts::reservations::{Deadline, ListDeadlines, Position, Reservation};
use contracts::scope;
use domain::{Date, Money};
use poem::{Response, handler};
use serde::Serialize;

use super::frame::{Desk, Section};
use super::guests::rows::{self, BookingRow};
use crate::kit::{PageContext, PageError, template, text};

/// The rows of a page.
const ROWS_MAX: u32 = 50;

#[derive(Serialize)]
struct DeadlinesPage {
    lists_options: bool,
    rows: Vec<DeadlineRow>,
    next: Option<String>,
}

template!(DeadlinesPage, "desk/deadlines.html");

#[derive(Serialize)]
struct DeadlineRow {
    booking: BookingRow,
    amount: Money,
    deadline: Date,
    is_overdue: bool,
}

#[handler]
pub(super) async fn show(mut context: PageContext) -> Result<Response, PageError> {
    let lists_options = context.path().ends_with("/options");
    let deadline = if lists_options { Deadline::OfOption } else { Deadline::OfDeposit };
    let desk = Desk::of(&mut context, scope::DESK_WRITE).await?;
    let after = rows::start(&context);
    let request =
        ListDeadlines { hotel: desk.hotel.id, deadline, only_overdue: false, after, limit: ROWS_MAX };
    let listed = context.find(&desk.call.masked(), request).await?;
    let locale = context.locale;
    let row = |(_, one): &(Position, Reservation)| {
        let date = one.deadline(deadline)?;
        let amount = if lists_options { one.booked_total() } else { one.deposit_due() };
        Some(DeadlineRow {
            booking: BookingRow::new(&context, &desk, one),
            amount: Money::new(amount, one.currency),
            deadline: date,
            is_overdue: date < desk.today,
        })
    };
    let page = DeadlinesPage {
        lists_options,
        rows: listed.items.iter().filter_map(row).collect(),
        next: listed.scanned_to.map(rows::after),
    };
    let title = text!(locale, if lists_options { "desk-open-options" } else { "desk-unpaid-deposits" });
    let section = if lists_options { Section::Options } else { Section::Deposits };
    desk.show(&mut context, section, &title, &page)
}
