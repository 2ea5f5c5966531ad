//! The limits of timers, by which the kernel finds those that were set while its clock was ahead.

use group::Turn;

use crate::Reservations;
use crate::booking::sale::hold_limits::hold_secs_max;
use crate::state::{SETTINGS, Timer};

/// The longest day, when daylight saving time ends, in seconds.
const DAY_SECS_MAX: i64 = 25 * 3600;

/// The longest time for which a timer is set, in seconds.
pub(crate) fn secs_max(turn: &Turn<'_, Reservations>, timer: &Timer) -> Option<i64> {
    Some(match timer {
        Timer::ExpireHold(_) | Timer::ForgetHold(..) => {
            hold_secs_max(&turn.get(&SETTINGS, &0).unwrap_or_default())
        }
        // The end of the day, in the hotel's time zone.
        Timer::CancelTestBookings(_)
        | Timer::CloseDemoHotels(_)
        | Timer::CreditInvoices(_)
        | Timer::Reindex(_)
        | Timer::FollowBank(_) => 1,
        Timer::SendRefund(_) => DAY_SECS_MAX,
        Timer::TestClock(_) => DAY_SECS_MAX.max(hold_secs_max(&turn.get(&SETTINGS, &0).unwrap_or_default())),
        Timer::ExpireRegister(_) | Timer::Midnight(_) => DAY_SECS_MAX,
        // The dates of the stay decide, not the time at which the timer was set.
        Timer::CutOffBlock(_)
        | Timer::CloseDay(_)
        | Timer::ExpireOption(_)
        | Timer::InviteToRegister(_)
        | Timer::InviteToReview(_)
        | Timer::Collect(_) => return None,
    })
}
