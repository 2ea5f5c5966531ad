//! Revenue without an invoice: [`MISSING_INVOICES`].

use contracts::reservations::{ListMissingInvoices, Position, Refusal, ReservationPage};
use domain::{Date, Hotel, ReservationId};
use group::View;

use super::pages::{check_in_of, position_by_check_in};
use crate::booking::visible::reservation;
use crate::hotel::queries::{business_date, hotel};
use crate::records::indexes::MISSING_INVOICES;

#[group::handler]
fn list(view: &View<'_>, request: &ListMissingInvoices) -> Result<ReservationPage, Refusal> {
    let limit = request.limit.clamp(1, 100) as usize;
    let mut positions = overdue(view, &hotel(view, request.hotel)?.hotel, request.after, limit + 1);
    let scanned_to = (positions.len() > limit).then(|| positions[limit - 1]);
    positions.truncate(limit);
    let items = positions.into_iter().filter_map(|at| Some((at, reservation(view, at.reservation)?)));
    Ok(ReservationPage { items: items.collect(), scanned_to })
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
    let prefix = (hotel.id,);
    let after = (hotel.id, date, id);
    let end = (hotel.id, business_date(view, hotel));
    let rows = view.scan_after(&MISSING_INVOICES, &prefix, &after, false).until(&end);
    rows.take(limit).map(|((_, date, id), ())| position_by_check_in(date, id)).collect()
}
