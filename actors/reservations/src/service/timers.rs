//! The maximum delay of each timer. The kernel uses it to find timers that were set while its clock was
//! ahead.

use crate::booking::sale::hold_limits::{forget_secs_max, hold_secs_max};
use crate::records::timer::Timer;
use crate::{Turn, frame};

/// The longest day, when daylight saving time ends, in seconds.
const DAY_SECS_MAX: i64 = 25 * 3600;

/// The maximum delay of a timer, in seconds. `None` if it has no limit.
pub(crate) fn secs_max(turn: &Turn<'_>, timer: &Timer) -> Option<i64> {
    Some(match timer {
        Timer::ExpireHold(_) => hold_secs_max(&frame::settings(turn)),
        Timer::ForgetHold(id, until) => forget_secs_max(turn, *id, *until),
        // These fire immediately.
        Timer::CancelTestBookings(_)
        | Timer::CloseDemoHotels(_)
        | Timer::CreditInvoices(_)
        | Timer::EndLostPeriod
        | Timer::CloseQuietGaps(_)
        | Timer::Reindex(_)
        | Timer::Retax(..)
        | Timer::AskPortals(..)
        | Timer::FollowBank(_) => 1,
        Timer::WatchEnquiries(_) => crate::booking::sale::enquiries::WAKE_SECS,
        Timer::MailConfirmation(_) => crate::booking::lost_booking::PAYMENTS_WAIT_SECS,
        Timer::Midnight(_) => crate::inventory::ari_watch::TIMER_SECS_MAX,
        Timer::TestClock(_) => DAY_SECS_MAX.max(hold_secs_max(&frame::settings(turn))),
        Timer::SendRefund(_) | Timer::ExpireRegister(_) | Timer::MailEmergencyList(..) => DAY_SECS_MAX,
        // These depend on the dates of a stay, not on when the timer was set.
        Timer::CutOffBlock(_)
        | Timer::CloseDay(_)
        | Timer::AnnounceMoves(..)
        | Timer::ExpireOption(_)
        | Timer::InviteToRegister(_)
        | Timer::InviteToReview(_)
        | Timer::Collect(_) => return None,
    })
}
