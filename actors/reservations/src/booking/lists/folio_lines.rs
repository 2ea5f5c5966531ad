//! Lists the lines of all folios of a hotel.

use contracts::reservations::{
    FolioLine, FolioLinePage, LinePosition, ListFolioLines, ListedLine, Refusal, Reservation,
};
use domain::{Date, ReservationId};
use group::View;
use protocol::Timestamp;

use super::pages::changed_after;
use crate::booking::indexes::FOLIO_DATES;
use crate::records::RESERVATIONS;

#[group::handler]
fn list(view: &View<'_>, request: &ListFolioLines) -> Result<FolioLinePage, Refusal> {
    let ListFolioLines { hotel, filter, after, .. } = *request;
    // The last folio of the previous page may have more lines.
    let start = after.map(|after| (after.rank, ReservationId(after.reservation.0.saturating_sub(1))));
    if let Some(since) = filter.updated_since {
        let rows = changed_after(view, hotel, None, start.unwrap_or((since.millis(), ReservationId(0))));
        return Ok(page(view, rows, request, |_, reservation, number, line| {
            filter.has_date(line.date) && changed_at(reservation, number, line) >= since
        }));
    }
    let first = filter.from.unwrap_or(Date(i32::MIN));
    let start = start.map_or((hotel, first, ReservationId(0)), |(rank, id)| (hotel, Date(rank as i32), id));
    let rows = view.scan_after(&FOLIO_DATES, &(hotel,), &start, false);
    let rows = rows.through(&(hotel, filter.to.unwrap_or(Date(i32::MAX))));
    let rows = rows.map(|((_, date, id), ())| (i64::from(date.0), id));
    Ok(page(view, rows, request, |rank, _, _, line| i64::from(line.date.0) == rank))
}

/// `rows` yields each reservation's rank and id. `is_wanted` receives the rank, the reservation, and a line
/// with its number.
fn page(
    view: &View<'_>,
    rows: impl Iterator<Item = (i64, ReservationId)>,
    request: &ListFolioLines,
    is_wanted: impl Fn(i64, &Reservation, u32, &FolioLine) -> bool,
) -> FolioLinePage {
    let limit = request.limit.clamp(1, 100) as usize;
    let mut items = Vec::new();
    let mut last = None;
    for (rank, id) in rows {
        let Some(reservation) = view.get(&RESERVATIONS, &id) else { continue };
        for (number, line) in (1..).zip(&reservation.folio.lines) {
            let position = Some(LinePosition { rank, reservation: id, number });
            if position > request.after && is_wanted(rank, &reservation, number, line) {
                if items.len() == limit {
                    return FolioLinePage { items, next: last };
                }
                let (line, currency) = (line.clone(), reservation.currency);
                let invoice = reservation.invoice_of_line(number);
                items.push(ListedLine { reservation: id, number, line, currency, invoice });
            }
            last = position;
        }
        last = Some(LinePosition { rank, reservation: id, number: u32::MAX });
    }
    FolioLinePage { items, next: None }
}

/// When a line last changed. It shows its invoice, so it changes with every invoice that it is or was on.
fn changed_at(reservation: &Reservation, number: u32, line: &FolioLine) -> Timestamp {
    let has_line = |lines: &[u32]| lines.binary_search(&number).is_ok();
    let billing = &reservation.billing;
    let to_guests = billing.invoices.iter().filter(|one| has_line(&one.lines)).map(|one| one.updated_at);
    let to_companies = billing.company_invoices.iter().filter(|one| has_line(&one.lines));
    to_guests.chain(to_companies.map(|one| one.updated_at)).fold(line.posted_at, Timestamp::max)
}
