//! Revenue without an invoice: [`MISSING_INVOICES`].

use contracts::reservations::{ListMissingInvoices, Position, Refusal, ReservationPage};
use domain::{Date, Hotel, ReservationId};
use group::View;

use super::pages::{check_in_of, position_by_check_in};
use crate::hotel::queries::{business_date, hotel};
use crate::records::indexes::MISSING_INVOICES;
use crate::records::reservation_page;

#[group::handler]
fn list(view: &View<'_>, request: &ListMissingInvoices) -> Result<ReservationPage, Refusal> {
    let limit = request.limit.clamp(1, 100) as usize;
    let positions = overdue(view, &hotel(view, request.hotel)?.hotel, request.after, limit + 1);
    Ok(reservation_page(view, positions, limit))
}

/// The reservations whose invoice was due before the business date. There are none while the hotel's invoices are off.
pub(crate) fn overdue(
    view: &View<'_>,
    hotel: &Hotel,
    after: Option<Position>,
    limit: usize,
) -> Vec<Position> {
    if hotel.invoicing.disabled {
        return Vec::new();
    }
    let (date, id) = after.map_or((Date(i32::MIN), ReservationId(0)), |at| (check_in_of(at), at.reservation));
    let after = (hotel.id, date, id);
    let end = (hotel.id, business_date(view, hotel));
    let rows = view.scan_after(&MISSING_INVOICES, &(hotel.id,), &after, false).until(&end);
    rows.take(limit).map(|((_, date, id), ())| position_by_check_in(date, id)).collect()
}
