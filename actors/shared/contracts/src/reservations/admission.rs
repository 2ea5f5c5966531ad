//! Admission of unpaid holds: they are counted by owner and by the visitor's address, over all shards.
//!
//! The edge asks for an admission before it sends [`super::Hold`]. Each owner and each address is counted by one shard, so a limit
//! does not grow with the number of shards or edges, and no shard counts all holds.

use domain::HotelId;
use protocol::{Access, Request, Route, Slot, codec};
use serde::{Deserialize, Serialize};

/// Identifies the admission of one hold among those of its owner. It has the slot in which the owner is counted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct AdmissionId(pub u128);

impl AdmissionId {
    /// The admission of a hold. `command` is its idempotency key, or a random number if it has none. Rooms of another hotel, or
    /// another number of rooms, need an admission of their own.
    pub fn new(command: u128, owner: &str, hotel: HotelId, rooms: u32) -> Self {
        let hash = codec::hash128(&[
            b"admission",
            &command.to_be_bytes(),
            &hotel.0.to_be_bytes(),
            &rooms.to_be_bytes(),
        ]);
        Self(Slot::of(codec::hash128(&[owner.as_bytes()])).prefix(hash))
    }

    /// The slot in which the owner is counted.
    pub const fn slot(self) -> Slot {
        Slot::of(self.0)
    }
}

/// A visitor's address as keyed hashes, so that no address is stored or logged.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct VisitorAddress {
    /// The IPv4 address, or the /64 of the IPv6 address.
    pub address: u128,
    /// The /48 of the IPv6 address.
    pub network: Option<u128>,
}

impl VisitorAddress {
    /// The slot in which the address is counted, together with the others of its network.
    pub fn slot(self) -> Slot {
        Slot::of(self.network.unwrap_or(self.address))
    }
}

/// Counts a hold for its owner before it is made. Repeating it counts nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Admission,
    route = Route::Slot(self.admission.slot()),
    access = crate::any_of!(RESERVATIONS_WRITE, DESK_WRITE).or_services(&["ui"]),
)]
pub struct AdmitHold {
    pub admission: AdmissionId,
    pub hotel: HotelId,
    pub rooms: u32,
    pub address: VisitorAddress,
}

/// Counts the rooms of a hold for the visitor's address, after [`Admission::AskAddress`]. Repeating it counts nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Admission,
    route = Route::Slot(self.hold.address.slot()),
    access = crate::any_of!(RESERVATIONS_WRITE, DESK_WRITE).or_services(&["ui"]),
)]
pub struct AdmitRooms {
    pub hold: AdmitHold,
}

/// Whether a hold may be made.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Admission {
    /// It is counted.
    Counted,
    /// Holds of the caller at this hotel are not counted, because the caller manages the hotel.
    Exempt,
    /// It is counted for its owner, who is a visitor: [`AdmitRooms`] decides.
    AskAddress,
    /// Too many rooms are held from the visitor's address. The time grows with each refusal.
    Later { retry_after_secs: u32 },
}

/// The hold is paid, has ended, or was not made.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = (),
    route = Route::Slot(self.admission.slot()),
    access = crate::any_of!(RESERVATIONS_WRITE, DESK_WRITE).or_services(&["ui", "reservations"]),
)]
pub struct EndAdmission {
    /// The owner of the hold; `None`: the caller.
    pub owner: Option<String>,
    pub admission: AdmissionId,
    pub end: AdmissionEnd,
}

/// From the shard of an owner to that of an address: the rooms of an admission do not count any more.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(Slot::of(self.key)), access = Access::services(&["reservations"]))]
pub struct EndRoomsAdmission {
    /// The key of the admission in the shard of the address.
    pub key: u128,
    pub is_paid: bool,
}

/// How an admission ends. Holds that are released or expire count for their address until the longest lifetime of a hold is
/// over, so that holding and releasing rooms in a loop is limited too.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum AdmissionEnd {
    Paid,
    Released,
    /// The hold was refused.
    Refused,
    /// The address has to wait. The same admission can be asked for again.
    Withdrawn,
}
