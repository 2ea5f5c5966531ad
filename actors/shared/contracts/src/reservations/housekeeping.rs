//! The minibar and the faults of a room. No request or reply names a guest or a reservation.

use domain::{Date, ExtraId, HotelId, RoomId};
use input::{Input, Text};
use protocol::Request;
use serde::{Deserialize, Serialize};

use super::{REASON_CHARS_MAX, Signature};

/// The most open faults of a room.
pub const ROOM_FAULTS_MAX: usize = 10;
/// The largest quantity of an article in one [`PostMinibar`].
pub const MINIBAR_QUANTITY_MAX: u32 = 9;

/// Something in a room that needs repair. The room stays on sale.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoomFault {
    /// Unique in the room.
    pub description: String,
    pub signature: Signature,
}

/// Something in a room that needs repair.
#[derive(Debug, Clone, Input)]
#[input(name = "RoomFaultReport")]
pub struct FaultInput {
    /// The description. It identifies the fault in its room.
    #[input(Text<1, REASON_CHARS_MAX>)]
    pub description: String,
}

/// Reports a fault to the front desk. Repeating it changes nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), at = self.hotel, access = crate::any_of!(ROOMS_WRITE))]
pub struct ReportFault {
    pub hotel: HotelId,
    pub room: RoomId,
    pub description: String,
}

/// Deletes a fault: the front desk any, and others their own. Repeating it changes nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), at = self.hotel, access = crate::any_of!(ROOMS_WRITE))]
pub struct CloseFault {
    pub hotel: HotelId,
    pub room: RoomId,
    pub description: String,
}

/// Reads the stays to which a room's minibar can be posted: of guests who are in it, or have left it today. The earliest is first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<MinibarStay>, at = self.hotel, access = crate::any_of!(ROOMS_WRITE))]
pub struct GetMinibar {
    pub hotel: HotelId,
    pub room: RoomId,
}

/// A stay as housekeeping sees it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MinibarStay {
    /// Its first night in the room. Commands name it, so that the next guests are never charged in its place.
    pub first_night: Date,
    pub has_left: bool,
    /// The articles that anybody has posted to it today.
    pub lines: Vec<MinibarLine>,
}

/// An article on a folio.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MinibarLine {
    pub number: u32,
    pub name: String,
    pub quantity: u32,
    /// See [`UndoMinibar`].
    pub can_undo: bool,
}

/// Posts [articles](domain::Hotel::minibar_articles) at their listed prices, all or none.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), at = self.hotel, access = crate::any_of!(ROOMS_WRITE))]
pub struct PostMinibar {
    pub hotel: HotelId,
    pub room: RoomId,
    /// [`MinibarStay::first_night`].
    pub first_night: Date,
    /// Each with its quantity.
    pub articles: Vec<(ExtraId, u32)>,
}

/// Reverses an article that the caller has posted today, unless it is paid or invoiced.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), at = self.hotel, access = crate::any_of!(ROOMS_WRITE))]
pub struct UndoMinibar {
    pub hotel: HotelId,
    pub room: RoomId,
    /// [`MinibarStay::first_night`].
    pub first_night: Date,
    pub line: u32,
}
