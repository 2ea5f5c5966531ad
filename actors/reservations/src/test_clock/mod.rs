//! Test clocks: creates, advances and deletes them, and fires the timers of their hotels.

mod adopt;
pub(crate) mod queries;

use contracts::reservations::{
    AdvanceTestClock, CreateTestClock, DeleteTestClock, InvalidField, Refusal, TEST_CLOCK_DAYS_MAX, TestClock,
};
use domain::HotelId;
use protocol::Timestamp;

use crate::booking::dues::collect;
use crate::booking::expire::expire;
use crate::booking::register;
use crate::booking::stay::arrival::send_refund;
use crate::booking::stay::invite_to_review;
use crate::frame::clock;
use crate::frame::clock::plus_millis;
use crate::inventory::ari_watch;
use crate::records::timer::Timer;
use crate::records::{HOTEL_TIMERS, HOTELS, TEST_CLOCKS, TestClockRow};
use crate::{Turn, books};

/// The most timers that one turn fires.
const FIRED_MAX: usize = 256;
/// This many rows of the books count as one timer towards [`FIRED_MAX`].
const ROWS_OF_TIMER: usize = 20;

#[group::handler]
fn create(turn: &mut Turn<'_>, request: CreateTestClock) -> Result<TestClock, Refusal> {
    let CreateTestClock { hotel, to } = request;
    if !turn.has(&HOTELS, &hotel) {
        return Err(Refusal::NoSuchHotel);
    }
    if turn.has(&TEST_CLOCKS, &hotel) {
        return Err(Refusal::TestClockExists);
    }
    let to = to.unwrap_or(turn.now());
    check_time(turn, hotel, to)?;
    // No writes above this line, no refusals below it.
    let adoption = Some(adopt::start(turn, hotel));
    turn.put(&TEST_CLOCKS, &hotel, &TestClockRow { created_at: turn.now(), ahead_millis: 0, adoption });
    adopt::books_and_blocks(turn, hotel);
    run(turn, hotel, Some(to));
    arm(turn, hotel);
    Ok(read(turn, hotel))
}

#[group::handler]
fn advance(turn: &mut Turn<'_>, request: AdvanceTestClock) -> Result<TestClock, Refusal> {
    let AdvanceTestClock { hotel, to } = request;
    turn.has(&TEST_CLOCKS, &hotel).ok_or(Refusal::NoSuchTestClock)?;
    check_time(turn, hotel, to)?;
    // No writes above this line, no refusals below it.
    run(turn, hotel, Some(to));
    arm(turn, hotel);
    Ok(read(turn, hotel))
}

/// Deletes a test clock, and returns whether it is gone. If not, more timers must fire first.
#[group::handler]
fn delete(turn: &mut Turn<'_>, request: &DeleteTestClock) -> Result<bool, Refusal> {
    let hotel = request.hotel;
    turn.has(&TEST_CLOCKS, &hotel).ok_or(Refusal::NoSuchTestClock)?;
    // No writes above this line, no refusals below it.
    run(turn, hotel, None);
    let is_done = turn.scan(&HOTEL_TIMERS, &(hotel,), 1).is_empty();
    if is_done {
        turn.remove(&TEST_CLOCKS, &hotel);
        ari_watch::time_changed(turn, hotel);
        // Days closed under the test clock stay closed, and are sealed now rather than when the server's
        // clock reaches them.
        let mut books = books::Books::current(turn, hotel);
        if books.has_work() {
            books.wake_at(turn, turn.now());
            books.store(turn);
        }
    } else {
        arm(turn, hotel);
    }
    Ok(is_done)
}

/// Ends all test clocks when the bank mode changes, so that the new books do not begin in the future.
pub(crate) fn end_all(turn: &mut Turn<'_>) {
    for (hotel, _) in turn.scan(&TEST_CLOCKS, &(), usize::MAX) {
        turn.remove(&TEST_CLOCKS, &hotel);
        ari_watch::time_changed(turn, hotel);
        turn.schedule(turn.now(), Timer::TestClock(hotel));
    }
}

/// Hands the next batch of an [ended](end_all) clock's timers to the kernel.
fn hand_over(turn: &mut Turn<'_>, hotel: HotelId) {
    let timers = turn.scan(&HOTEL_TIMERS, &(hotel,), FIRED_MAX);
    if timers.len() == FIRED_MAX {
        turn.schedule(turn.now(), Timer::TestClock(hotel));
    }
    for (key, timer) in timers {
        turn.remove(&HOTEL_TIMERS, &key);
        turn.schedule(key.1, timer);
    }
}

/// Fires a hotel's timers that have fallen due as real time passed.
pub(crate) fn wake(turn: &mut Turn<'_>, hotel: HotelId) {
    if !turn.has(&TEST_CLOCKS, &hotel) {
        return hand_over(turn, hotel);
    }
    // An advance leaves stale kernel timers behind. They find nothing due, and must not schedule further
    // ones.
    if run(turn, hotel, Some(clock::now(turn, hotel))) > 0 {
        arm(turn, hotel);
    }
}

fn check_time(turn: &Turn<'_>, hotel: HotelId, to: Timestamp) -> Result<(), Refusal> {
    let now = clock::now(turn, hotel);
    if to < now {
        return Err(Refusal::TestClockIsLater { now });
    }
    if to > turn.now().plus_secs(i64::from(TEST_CLOCK_DAYS_MAX) * 86_400) {
        let days_max = TEST_CLOCK_DAYS_MAX;
        return Err(Refusal::Invalid(InvalidField::TestClockTooFar { days_max }));
    }
    Ok(())
}

fn read(turn: &Turn<'_>, hotel: HotelId) -> TestClock {
    let created_at = turn.get(&TEST_CLOCKS, &hotel).map_or(turn.now(), |row| row.created_at);
    TestClock { hotel, now: clock::now(turn, hotel), created_at }
}

/// Fires the hotel's timers that are due by `to`, or all of them, each at its own time, and then sets the
/// clock to `to`. Returns how many fired. If that reaches [`FIRED_MAX`], more may be due, and the clock stays
/// at the time of the last one.
fn run(turn: &mut Turn<'_>, hotel: HotelId, to: Option<Timestamp>) -> usize {
    // Timers fire in order, so the clock waits until it has all of them.
    if to.is_some() && !adopt::next_batch(turn, hotel) {
        return 0;
    }
    let mut fired = 0;
    // One at a time, because the end of a day sets the timer of the next.
    while fired < FIRED_MAX
        && let Some((key, timer)) = turn.scan(&HOTEL_TIMERS, &(hotel,), 1).pop()
        && to.is_none_or(|to| key.1 <= to)
    {
        fired += 1;
        turn.remove(&HOTEL_TIMERS, &key);
        // The clock is being deleted. These timers concern future dates, so the kernel takes them over.
        if to.is_none()
            && matches!(
                timer,
                Timer::ExpireOption(_)
                    | Timer::InviteToRegister(_)
                    | Timer::InviteToReview(_)
                    | Timer::Collect(_)
                    | Timer::CutOffBlock(_)
                    | Timer::CloseDay(_)
                    | Timer::AnnounceMoves(..)
            )
        {
            turn.schedule(key.1, timer);
            continue;
        }
        set_forward(turn, hotel, key.1);
        match timer {
            Timer::ExpireHold(reservation) | Timer::ExpireOption(reservation) => expire(turn, reservation),
            Timer::SendRefund(reservation) => send_refund(turn, reservation),
            Timer::InviteToReview(reservation) => invite_to_review::invite_to_review(turn, reservation),
            Timer::InviteToRegister(reservation) => register::invite(turn, reservation),
            Timer::Collect(reservation) => collect::wake(turn, reservation),
            Timer::AnnounceMoves(id, date) => crate::events::stays::announce_moves(turn, id, date),
            Timer::CutOffBlock(block) => crate::blocks::edit::cut_off(turn, block),
            Timer::CloseDay(_) => {
                fired += books::close::wake(turn, hotel) / ROWS_OF_TIMER;
                fired += crate::invoices::automatic::issue_due(turn, hotel);
            }
            // These never run on a hotel's clock: see `HotelClock::schedule`.
            Timer::ForgetHold(..)
            | Timer::TestClock(_)
            | Timer::CancelTestBookings(_)
            | Timer::CloseDemoHotels(_)
            | Timer::CreditInvoices(_)
            | Timer::MailConfirmation(_)
            | Timer::EndLostPeriod
            | Timer::CloseQuietGaps(_)
            | Timer::Reindex(_)
            | Timer::Retax(..)
            | Timer::Midnight(_)
            | Timer::WatchEnquiries(_)
            | Timer::MailEmergencyList(..)
            | Timer::FollowBank(_)
            | Timer::AskPortals(..)
            | Timer::ExpireRegister(_) => {}
        }
    }
    if let Some(to) = to.filter(|_| fired < FIRED_MAX) {
        set_forward(turn, hotel, to);
    }
    ari_watch::time_changed(turn, hotel);
    fired
}

/// Sets the clock to `to`, unless it is later already.
fn set_forward(turn: &mut Turn<'_>, hotel: HotelId, to: Timestamp) {
    let Some(row) = turn.get(&TEST_CLOCKS, &hotel) else { return };
    let ahead_millis = to.millis() - turn.now().millis();
    if ahead_millis > row.ahead_millis {
        turn.put(&TEST_CLOCKS, &hotel, &TestClockRow { ahead_millis, ..row });
    }
}

/// Schedules a kernel timer for when the hotel's next timer is due.
fn arm(turn: &mut Turn<'_>, hotel: HotelId) {
    let ahead_millis = turn.get(&TEST_CLOCKS, &hotel).map_or(0, |row| row.ahead_millis);
    if let Some(((_, at, _), _)) = turn.scan(&HOTEL_TIMERS, &(hotel,), 1).pop() {
        turn.schedule(plus_millis(at, -ahead_millis), Timer::TestClock(hotel));
    }
}
