//! Reports. They are counted from the reservations each time, so they always agree with the folios.

pub(crate) mod night_audit;
mod tally;

use contracts::reservations::{Comparison, GetReport, Nights, Refusal};
use contracts::scope;
use domain::{Date, ReservationId, StayDates};
use group::View;
use protocol::Principal;

use self::tally::Tally;
use crate::inventory::calendar::check_bounds;
use crate::state::{BY_HOTEL, RESERVATIONS};
use crate::{access, clock, hotel};

pub(crate) fn get_report(
    view: &View<'_>,
    caller: &Principal,
    request: &GetReport,
) -> Result<Comparison, Refusal> {
    access::require(caller, request.hotel, scope::REPORTS_READ)?;
    check_bounds(request.nights)?;
    let (hotel, now) =
        (hotel::queries::hotel(view, request.hotel)?.hotel, clock::now_in(view, request.hotel));
    let last_year = Nights { from: a_year_before(request.nights.from), to: a_year_before(request.nights.to) };
    let mut tallies = [request.nights, last_year].map(|nights| Tally::new(view, &hotel, nights, now));
    // A deposit or a fee can be posted long before the stay, so the scan has no end.
    let (prefix, after) = (
        (hotel.id,),
        (hotel.id, last_year.from.plus_days(-StayDates::NIGHTS_MAX - 1), ReservationId(u128::MAX)),
    );
    let mut ids: Vec<_> =
        view.scan_after(&BY_HOTEL, &prefix, &after, false).map(|((.., id), ())| id).collect();
    // In the order of the store, each of its blocks is read once.
    ids.sort_unstable();
    // Test bookings count until their bank is replaced.
    let bank = view.get(&crate::state::BANK, &0);
    for id in ids {
        let found = view.get(&RESERVATIONS, &id);
        let Some(reservation) = found.filter(|found| found.test_bank.is_none() || found.test_bank == bank)
        else {
            continue;
        };
        tallies.iter_mut().for_each(|tally| tally.add(&reservation));
    }
    let [period, last_year] = tallies.map(Tally::finish);
    Ok(Comparison { period, last_year })
}

fn a_year_before(date: Date) -> Date {
    date.civil().saturating_sub(jiff::Span::new().years(1)).into()
}
