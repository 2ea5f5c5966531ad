//! The open options and the unpaid deposits of a hotel, the earliest deadline first.

use contracts::reservations::{Deadline, ListDeadlines, Position, Reservation};
use contracts::scope;
use domain::{Date, Money, StayDates};
use input::{Input, Text};
use poem::{Response, handler};
use serde::Serialize;

use super::frame::links::Link;
use super::frame::{Desk, Section};
use super::words;
use crate::kit::{Fields, Form, PageContext, PageError, template, text};

/// The rows of a page.
const ROWS_MAX: u32 = 50;

#[derive(Clone, Input)]
struct Start {
    /// `RANK.ID` of the last row of the page before.
    #[input(Text<0, 60>, default)]
    after: String,
}

#[derive(Serialize)]
struct DeadlinesPage {
    lists_options: bool,
    rows: Vec<DeadlineRow>,
    next: Option<String>,
}

template!(DeadlinesPage, "desk/deadlines.html");

#[derive(Serialize)]
struct DeadlineRow {
    booking: Link,
    name: String,
    stay: StayDates,
    rooms: String,
    amount: Money,
    deadline: Date,
    is_overdue: bool,
}

#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let lists_options = context.path().ends_with("/options");
    let deadline = if lists_options { Deadline::OfOption } else { Deadline::OfDeposit };
    let desk = Desk::of(&mut context, scope::DESK_WRITE).await?;
    let after = read_start(&context, &fields)?;
    let request =
        ListDeadlines { hotel: desk.hotel.id, deadline, only_overdue: false, after, limit: ROWS_MAX };
    let listed = context.find(&desk.call.masked(), request).await?;
    let locale = context.locale;
    let row = |(_, one): &(Position, Reservation)| {
        let date = one.deadline(deadline)?;
        let amount = if lists_options { one.booked_total() } else { one.deposit_due() };
        Some(DeadlineRow {
            booking: Link::to_booking(&desk, one.id),
            name: one.booker.guest.name.clone(),
            stay: one.dates(),
            rooms: words::rooms(one),
            amount: Money::new(amount, one.currency),
            deadline: date,
            is_overdue: date < desk.today,
        })
    };
    let page = DeadlinesPage {
        lists_options,
        rows: listed.items.iter().filter_map(row).collect(),
        next: listed.scanned_to.map(start_after),
    };
    let title = text!(locale, if lists_options { "desk-open-options" } else { "desk-unpaid-deposits" });
    let section = if lists_options { Section::Options } else { Section::Deposits };
    desk.show(&mut context, section, &title, &page)
}

/// The last row of the page before.
pub(super) fn read_start(context: &PageContext, fields: &Fields) -> Result<Option<Position>, PageError> {
    let start = Form::<Start>::new(context).read(fields).ok_or(PageError::BadRequest)?;
    let position =
        |(rank, id): (&str, &str)| Some(Position { rank: rank.parse().ok()?, reservation: id.parse().ok()? });
    Ok(start.after.split_once('.').and_then(position))
}

/// The parameter `after` of the next page.
pub(super) fn start_after(last: Position) -> String {
    format!("{}.{}", last.rank, last.reservation)
}
