//! The timers of all subjects.

use domain::{Date, HotelId, ReservationId};
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

/// The timers of the service.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Timer {
    /// A hold or a pending change expires. By then it may have been paid, cancelled or extended.
    ExpireHold(ReservationId),
    /// The business day of a no-show or an early departure has ended. By then it may have been undone, or
    /// recorded again.
    SendRefund(ReservationId),
    /// A hold that ended unpaid stops counting, at its [`HoldCount::until`].
    ForgetHold(ReservationId, Timestamp),
    /// A timer of a hotel with a test clock is due, unless it has fired already.
    TestClock(HotelId),
    /// A stay has been over for a day. By then it may have been changed, cancelled or reviewed.
    InviteToReview(ReservationId),
    /// An amount may be due from the saved card, or its charge should have ended.
    Collect(ReservationId),
    /// A stay begins soon. By then it may have been changed, cancelled or registered.
    InviteToRegister(ReservationId),
    /// The bank mode has changed: cancels the test bookings in the next batch after this id.
    CancelTestBookings(ReservationId),
    /// The bank mode has changed: takes the demo hotels in the next batch after this id off sale.
    CloseDemoHotels(HotelId),
    /// `search` has lost updates: resends the next hotel after this id.
    Reindex(HotelId),
    /// Removes expired entries from a hotel's guest register. Fires daily while the register has entries.
    ExpireRegister(HotelId),
    /// The cut-off of a block. By then it may have been moved, or the block released.
    CutOffBlock(domain::BlockId),
    /// The last day of an option has ended. By then it may have been accepted, released or extended.
    ExpireOption(ReservationId),
    /// A hotel's business day has ended, or its books have more work to do.
    CloseDay(HotelId),
    /// The bank mode has changed: updates the books of the hotels after this id.
    FollowBank(HotelId),
    /// An invoice's charges have changed, and it can be credited without a decision by staff.
    CreditInvoices(ReservationId),
    /// The date may have changed at a hotel whose ARI is watched.
    Midnight(HotelId),
    /// Gives the next reservations the taxes of this version of their hotel, unless they have changed again.
    Retax(HotelId, u32),
    /// Turns were lost since this time: has `channels` catch up for the next hotels after this id.
    AskPortals(HotelId, Timestamp),
    /// The first turn after a loss has run, and the server's clock is certain.
    EndLostPeriod,
    /// The emergency list is due, unless the hotel has a later version than this.
    MailEmergencyList(HotelId, u32),
    /// Enquiries may have expired, or the mail about them may be due. Fires hourly while the hotel has some.
    WatchEnquiries(HotelId),
    /// The business day has begun on which guests of the reservation were to move to another room.
    AnnounceMoves(ReservationId, Date),
    /// A booking that replaces a lost one has had time to get its payments, so its confirmation can show them.
    MailConfirmation(ReservationId),
    /// The disk is known to be the latest: closes the gaps of the next hotels after this id that have had no guests.
    CloseQuietGaps(HotelId),
}
