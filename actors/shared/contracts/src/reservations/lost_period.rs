//! The time whose changes a hotel may have lost in a restore, a recovery or a [gap](crate::gap).

use domain::{HotelId, Money, ReservationId};
use protocol::{Access, LostPeriod, Request, Route, Slot, Timestamp};
use serde::{Deserialize, Serialize};

/// A lost period that no manager of the hotel has closed yet.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HotelLoss {
    /// By the server's clock.
    pub period: LostPeriod,
    /// No business day closes before this time at the hotel. `None` once it has passed.
    pub days_open_until: Option<Timestamp>,
    /// Whether the payments have yet to be compared with the bank.
    pub is_reading_bank: bool,
    /// `None` if the hotel has no portals.
    pub portals: Option<super::PortalProgress>,
    /// Whether the server may only have been off: no data is known to be missing.
    pub is_gap: bool,
    /// Whether documents wait, because later numbers may have been issued.
    pub numbers_wait: bool,
    /// The number of the last invoice or credit note.
    pub last_invoice: Option<String>,
    pub held_charges: Vec<HeldCharge>,
}

/// A scheduled charge of a saved card that waits for the end of a lost period.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HeldCharge {
    pub reservation: ReservationId,
    pub guest_name: String,
    pub amount: Money,
}

/// Records that staff have entered the lost changes again. The business days that are over then close. Without a lost period it
/// changes nothing. Known losses need `hotel:write`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.hotel.slot()), access = crate::any_of!(HOTEL_WRITE, BILLING_WRITE))]
pub struct CloseLostPeriod {
    pub hotel: HotelId,
}

/// `payments` has lost data. The shard's hotels get a lost period, unless they have one from the same restore.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.slot), access = Access::services(&["payments"]))]
pub struct ReportLoss {
    /// Any slot of the shard.
    pub slot: Slot,
    pub period: LostPeriod,
}

/// Staff has found that a gap was not only an outage. A new series of numbers begins, and the period stays open as a known loss.
/// Without a gap it changes nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.hotel.slot()), access = crate::any_of!(HOTEL_WRITE, BILLING_WRITE))]
pub struct ReportMissingData {
    pub hotel: HotelId,
}

/// See [`crate::payments::Pulse`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.slot), access = Access::services(&["payments"]))]
pub struct Pulse {
    pub slot: Slot,
    pub is_latest: bool,
}

/// Receipts wait because of a gap that has ended at `until`. [`crate::payments::ResumeReceipts`] follows once the hotel's invoices
/// do not wait.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.hotel.slot()), access = Access::services(&["payments"]))]
pub struct AwaitNumbers {
    pub hotel: HotelId,
    pub until: Timestamp,
}
