//! The differences that reconciliation has found. A finding contains no guest's name or address: readers fetch them.

use domain::{HotelId, Money, PaymentId, ReservationId};
use protocol::{Access, Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use super::{Payable, PaymentCursor};

/// A difference between the bank, `payments` and `reservations`. There is at most one of each payment.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    pub payment: PaymentId,
    pub reservation: ReservationId,
    pub hotel: Option<HotelId>,
    pub kind: FindingKind,
    pub found_at: Timestamp,
    /// `None` while it is being mended, or waits for staff: see [`FindingKind::needs_staff`].
    pub outcome: Option<FindingOutcome>,
    pub ended_at: Option<Timestamp>,
    /// The action that staff took.
    pub note: Option<String>,
    /// Whether the guest's paid booking or payment was lost: this finding or an earlier one of the payment has shown it.
    pub guest_affected: bool,
    /// When the mail about that was ordered.
    pub mailed_at: Option<Timestamp>,
}

/// The kind of difference.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum FindingKind {
    /// The bank had charged a payment that this service lacked, or had recorded as failed. It was entered again.
    PaymentLost,
    /// The reservation of a captured payment does not exist, is not paid by it, or has other refunds.
    ReservationDiffers,
    /// A reservation is paid by a payment that neither this service nor the bank has.
    PaymentMissing,
    /// The bank has charged two intents of one payment.
    ChargedTwice,
    /// A captured payment or a saved card belongs to no booking. Staff refunds the payment, or resolves the finding.
    BookingLost,
    /// A cancellation was lost, and its fee is unknown or unpaid. Nothing is collected without staff.
    CancellationLost,
    /// A change of what a saved card owes was lost. Nothing is collected without staff until the change is made again.
    ChangeLost,
}

impl FindingKind {
    /// Whether it cannot be mended without staff.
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

/// How a difference ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum FindingOutcome {
    /// The reservation is confirmed.
    Confirmed,
    /// The reservation was entered as cancelled again.
    Cancelled,
    /// The payment is refunded: by staff, or because its reservation had promised that.
    Refunded,
    /// The reservation has the payment's refunds again.
    Updated,
    /// Both sides agreed meanwhile.
    Agreed,
    /// Staff has resolved it.
    Resolved,
}

/// From `reservations`: a cancellation or a change was lost.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.payment.slot()), access = Access::services(&["reservations"]))]
pub struct ReportFinding {
    pub payment: PaymentId,
    pub reservation: ReservationId,
    pub hotel: HotelId,
    pub kind: FindingKind,
    /// `None` if staff has to act.
    pub outcome: Option<FindingOutcome>,
}

/// Reads the differences that were found, newest first. Every shard returns one page; the caller merges them.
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

/// Reads the findings of a hotel that wait for staff, the oldest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<FindingDetails>, route = Route::Slot(self.hotel.slot()), access = crate::any_of!(PAYMENTS_READ))]
pub struct ListHotelFindings {
    pub hotel: HotelId,
}

/// Staff has resolved a difference that could not be mended.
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

/// A finding with the current state of its payment, as far as this service has it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct FindingDetails {
    pub finding: Finding,
    pub captured: Option<Money>,
    /// The sum of the refunds that have not failed, in minor units.
    pub refunded: i64,
    pub payable: Option<Payable>,
    /// The bank's id.
    pub intent: Option<String>,
    /// The guest's data was erased, so that the bank's copy must not be used.
    pub is_erased: bool,
    /// The account that has the intent; `None`: the server's.
    pub account: Option<super::BankAccountId>,
}

/// Mails a guest that their booking or payment was lost, unless that was done before.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Finding, route = Route::Slot(self.payment.slot()), access = crate::any_of!(BILLING_WRITE, CLUSTER_MANAGE))]
pub struct MailAffectedGuest {
    pub payment: PaymentId,
}
