//! Reads test clocks, for staff.

use contracts::reservations::{GetTestClock, ListTestClocks, Refusal, TestClock};
use contracts::{scope, staff_may};
use domain::HotelId;
use group::View;
use protocol::Principal;

use crate::frame::clock;
use crate::records::{TEST_CLOCKS, TestClockRow};

#[group::handler]
fn get_test_clock(view: &View<'_>, request: &GetTestClock) -> Result<TestClock, Refusal> {
    let row = view.get(&TEST_CLOCKS, &request.hotel).ok_or(Refusal::NoSuchTestClock)?;
    Ok(test_clock(view, request.hotel, row))
}

#[group::handler]
fn list_test_clocks(view: &View<'_>, caller: &Principal, request: &ListTestClocks) -> Vec<TestClock> {
    // The empty tuple is a prefix of every key.
    let after = request.after.unwrap_or(HotelId(0));
    let rows = view.scan_after(&TEST_CLOCKS, &(), &after, false);
    let own = rows.filter(|(hotel, _)| staff_may(caller, *hotel, scope::HOTEL_READ));
    own.take(request.limit.clamp(1, 101) as usize).map(|(hotel, row)| test_clock(view, hotel, row)).collect()
}

fn test_clock(view: &View<'_>, hotel: HotelId, row: TestClockRow) -> TestClock {
    TestClock { hotel, now: clock::now_in(view, hotel), created_at: row.created_at }
}
