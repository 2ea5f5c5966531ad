//! Switching to another bank, which ends the test bookings.

use domain::{HotelId, ReservationId, StayDates};
use protocol::{Access, Request, Route, Slot};
use serde::{Deserialize, Serialize};

use crate::payments::BankMode;
use crate::scope;

/// The maximum number of bookings listed in a [`Rehearsal`].
pub const TEST_BOOKINGS_SHOWN: usize = 50;

/// Sets a shard's bank mode. If it changes, test bookings that still hold rooms are cancelled free of charge.
/// Demo hotels also go off sale, unless the new bank is another test bank. Both happen in the background.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.slot), access = Access::services(&["payments"]))]
pub struct SetBankMode {
    /// Any slot of the shard.
    pub slot: Slot,
    pub mode: BankMode,
}

/// Previews the test bookings and demo hotels that [`SetBankMode`] would end. Sent to every shard.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Rehearsal, route = Route::AllShards, access = Access::scopes(&[scope::CLUSTER_MANAGE]).or_services(&["payments"]), heavy)]
pub struct GetRehearsal;

/// The test bookings and demo hotels of a shard.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Rehearsal {
    /// The number of test bookings that hold rooms.
    pub open: u64,
    /// The first of them.
    pub shown: Vec<TestBooking>,
    /// The number of test bookings that have ended. They stay, marked as tests.
    pub ended: u64,
    /// The number of demo hotels that are on sale.
    pub demo_hotels: u64,
}

/// A test booking that holds rooms.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TestBooking {
    pub id: ReservationId,
    pub hotel: HotelId,
    pub guest_name: String,
    pub stay: StayDates,
}
