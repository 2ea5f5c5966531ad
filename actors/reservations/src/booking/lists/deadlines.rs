//! Open options and unpaid deposits by their deadlines: [`DEADLINES`].

use contracts::reservations::{Deadline, ListDeadlines, Refusal, ReservationPage};
use domain::{Date, HotelId, ReservationId};
use group::View;

use super::pages::{check_in_of, position_by_check_in};
use crate::hotel::queries::{business_date, hotel};
use crate::records::indexes::DEADLINES;
use crate::records::reservation_page;

#[group::handler]
fn list(view: &View<'_>, request: &ListDeadlines) -> Result<ReservationPage, Refusal> {
    let today = business_date(view, &hotel(view, request.hotel)?.hotel);
    let prefix = (request.hotel, request.deadline as u8);
    let limit = request.limit.clamp(1, 100) as usize;
    let (date, id) =
        request.after.map_or((Date(i32::MIN), ReservationId(0)), |at| (check_in_of(at), at.reservation));
    let after = (prefix.0, prefix.1, date, id);
    let rows = view.scan_after(&DEADLINES, &prefix, &after, false);
    let rows = if request.only_overdue { rows.until(&(prefix.0, prefix.1, today)) } else { rows };
    Ok(reservation_page(view, rows.map(|((.., date, id), ())| position_by_check_in(date, id)), limit))
}

/// The reservations whose deposit was due before the business date `today`.
pub(crate) fn overdue_deposits(view: &View<'_>, hotel: HotelId, today: Date) -> Vec<ReservationId> {
    let prefix = (hotel, Deadline::OfDeposit as u8);
    let rows = view.scan(&DEADLINES, &prefix).until(&(hotel, prefix.1, today));
    rows.map(|((.., id), ())| id).collect()
}
