//! Reports. They add up the figures of the books, and read no reservation.

pub(crate) mod door_access;
pub(crate) mod emergency_list;
pub(crate) mod head_counts;
pub(crate) mod night_audit;
mod online_sales;
mod sums;
pub(crate) mod trees;

use contracts::reservations::{Comparison, GetReport, Nights, Refusal};
use domain::Date;
use group::View;

use crate::books::{Books, days};
use crate::hotel;
use crate::inventory::calendar::check_bounds;

#[group::handler]
fn get_report(view: &View<'_>, request: &GetReport) -> Result<Comparison, Refusal> {
    check_bounds(request.nights)?;
    let hotel = hotel::queries::hotel(view, request.hotel)?.hotel;
    let last_year = Nights { from: a_year_before(request.nights.from), to: a_year_before(request.nights.to) };
    let [period, last_year] =
        [request.nights, last_year].map(|nights| sums::report(&hotel, days::of_period(view, &hotel, nights)));
    Ok(Comparison { period, last_year, books: Books::in_view(view, &hotel).status() })
}

fn a_year_before(date: Date) -> Date {
    date.civil().saturating_sub(jiff::Span::new().years(1)).into()
}
