//! Discrepancies found by reconciliation. A finding stores no guest name or address; readers fetch them
//! separately.

use domain::{HotelId, Money, PaymentId, ReservationId};
use protocol::{Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use super::{FROM_RESERVATIONS, Payable, PaymentCursor};

/// A discrepancy between the bank, `payments` and `reservations`. Each payment has at most one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    pub payment: PaymentId,
    pub reservation: ReservationId,
    pub hotel: Option<HotelId>,
    pub kind: FindingKind,
    pub found_at: Timestamp,
    /// `None` while it is being repaired or is waiting for staff: see [`FindingKind::needs_staff`].
    pub outcome: Option<FindingOutcome>,
    pub ended_at: Option<Timestamp>,
    /// The action that staff took.
    pub note: Option<String>,
    /// Whether this or an earlier finding for the payment shows that the guest's paid booking or payment was
    /// lost.
    pub guest_affected: bool,
    /// When the email to the affected guest was queued.
    pub mailed_at: Option<Timestamp>,
}

/// The kind of difference.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum FindingKind {
    /// The bank charged a payment that was missing here or recorded as failed. The payment has been restored.
    PaymentLost,
    /// A captured payment's reservation is missing, does not include the payment, or shows different refunds.
    ReservationDiffers,
    /// A reservation refers to a payment that neither this service nor the bank has.
    PaymentMissing,
    /// The bank charged two intents for the same payment.
    ChargedTwice,
    /// A captured payment or a saved card has no booking. Its rooms are held until staff books it again, refunds the
    /// payment or resolves the finding.
    BookingLost,
    /// A cancellation was lost, and its fee is unknown or unpaid. Automatic collection is suspended.
    CancellationLost,
    /// A change to the amount due from a saved card was lost. Automatic collection is suspended until the
    /// change is made again.
    ChangeLost,
}

impl FindingKind {
    /// Whether only staff can resolve it.
    pub const fn needs_staff(self) -> bool {
        match self {
            Self::PaymentLost | Self::ReservationDiffers => false,
            Self::PaymentMissing
            | Self::ChargedTwice
            | Self::BookingLost
            | Self::CancellationLost
            | Self::ChangeLost => true,
        }
    }

    /// Whether it shows that a guest's paid booking or payment was lost.
    pub const fn affects_guest(self) -> bool {
        match self {
            Self::PaymentLost | Self::PaymentMissing | Self::BookingLost => true,
            Self::ReservationDiffers | Self::ChargedTwice | Self::CancellationLost | Self::ChangeLost => {
                false
            }
        }
    }
}

/// How a finding was closed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum FindingOutcome {
    /// The reservation is confirmed.
    Confirmed,
    /// The lost cancellation was applied again.
    Cancelled,
    /// The payment was refunded, either by staff or because the reservation owed the refund.
    Refunded,
    /// The reservation's refunds match the payment's again.
    Updated,
    /// The discrepancy had gone by the time it was checked again.
    Agreed,
    /// Staff resolved it.
    Resolved,
}

/// From `reservations`: a cancellation or a change was lost.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.payment.slot()), access = FROM_RESERVATIONS)]
pub struct ReportFinding {
    pub payment: PaymentId,
    pub reservation: ReservationId,
    pub hotel: HotelId,
    pub kind: FindingKind,
    /// `None` if staff have to act.
    pub outcome: Option<FindingOutcome>,
}

/// Lists findings, newest first. Every shard returns one page; the caller merges them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<Finding>, route = Route::AllShards, access = crate::any_of!(PAYMENTS_READ, CLUSTER_MANAGE))]
pub struct ListFindings {
    /// Unresolved ones only.
    pub open: bool,
    /// Only findings before this one, by `found_at`.
    pub after: Option<PaymentCursor>,
    /// At most 101.
    pub limit: u32,
}

/// Lists a hotel's findings that are waiting for staff, oldest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<FindingDetails>, route = Route::Slot(self.hotel.slot()), access = crate::any_of!(PAYMENTS_READ))]
pub struct ListHotelFindings {
    pub hotel: HotelId,
}

/// Records that staff have resolved a finding that could not be repaired automatically.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Finding, route = Route::Slot(self.payment.slot()), access = crate::any_of!(BILLING_WRITE, CLUSTER_MANAGE))]
pub struct ResolveFinding {
    pub payment: PaymentId,
    /// The action taken.
    pub note: String,
}

/// Reads the finding of a payment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = FindingDetails, route = Route::Slot(self.payment.slot()), access = crate::any_of!(PAYMENTS_READ, CLUSTER_MANAGE).or_services(&["payments"]))]
pub struct GetFinding {
    pub payment: PaymentId,
}

/// A finding with the current state of its payment, if this service has the payment.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct FindingDetails {
    pub finding: Finding,
    pub captured: Option<Money>,
    /// The sum of the refunds that have not failed, in minor units.
    pub refunded: i64,
    pub payable: Option<Payable>,
    /// The bank's id.
    pub intent: Option<String>,
    /// The guest's data was erased, so the bank's copy must not be used.
    pub is_erased: bool,
    /// The account that has the intent; `None`: the server's.
    pub account: Option<super::BankAccountId>,
    /// The rooms that are held for a lost booking.
    pub held_rooms: Vec<super::BookedRooms>,
}

/// Emails a guest that their booking or payment was lost. The email is sent only once.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Finding, route = Route::Slot(self.payment.slot()), access = crate::any_of!(BILLING_WRITE, CLUSTER_MANAGE))]
pub struct MailAffectedGuest {
    pub payment: PaymentId,
}
