//! Export and erasure of the guest's data in payments.

use domain::{HotelId, ReservationId};
use protocol::{Access, Request, Route, Slot, Urgency};
use serde::{Deserialize, Serialize};

use super::{FROM_RESERVATIONS, Payment};
use crate::privacy::{AddressHash, COLLECTORS, Scanned};

/// Finds a shard's payments that were made under an email address. Their reservations may since have changed
/// address or been lost.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Scanned<GuestPayment>, route = Route::Slot(self.slot), access = COLLECTORS)]
pub struct FindGuestPayments {
    /// Any slot of the shard.
    pub slot: Slot,
    pub address: AddressHash,
    pub after: Option<u128>,
}

/// Reads all payments of a reservation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<GuestPayment>, route = Route::Slot(self.reservation.slot()), access = COLLECTORS)]
pub struct ListGuestPayments {
    pub reservation: ReservationId,
}

/// A payment with the guest's details on its receipt.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct GuestPayment {
    pub payment: Payment,
    pub name: String,
    #[serde(serialize_with = "protocol::disclosure::email")]
    pub email: Option<String>,
    /// The hotel took the payment, and pays out its refunds itself.
    pub is_at_hotel: bool,
    /// It has a finding that is waiting for staff.
    pub awaits_staff: bool,
}

/// Anonymises the payments of a reservation, and their receipts and refund receipts. Numbers, amounts and dates stay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = (),
    route = Route::Slot(self.reservation.slot()),
    access = Access::services(&["reservations", "ui", "users"]),
)]
pub struct ErasePayer {
    pub reservation: ReservationId,
    pub hotel: HotelId,
    /// Only the payments that were made under this address.
    pub address: Option<AddressHash>,
    /// Only the payments made by the guest of this stay.
    pub stay: Option<u16>,
    /// Leaves receipts and refund receipts as they were issued.
    pub keeps_documents: bool,
    pub urgency: Urgency,
}

/// Retention has deleted a hold that was never confirmed. Deletes its failed payments, and anonymises any others.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.reservation.slot()), access = FROM_RESERVATIONS)]
pub struct HoldDeleted {
    pub reservation: ReservationId,
    pub hotel: HotelId,
}

/// Follows a person's erasure: the disks may still have their payments, which retention has erased.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.slot), access = Access::services(&["users"]))]
pub struct HastenVacuum {
    /// Any slot of the shard.
    pub slot: Slot,
}

protocol::without_text!(super::BankMode, super::RefundStatus,);
