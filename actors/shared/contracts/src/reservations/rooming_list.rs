//! Rooming lists: the guests of a block, each of whom gets a reservation.

use domain::{BlockId, Date, HotelId, ReservationId, RoomTypeId};
use protocol::{Personal, Request};
use serde::{Deserialize, Serialize};

use super::{BookForGuest, Guest, Refusal};

/// The most lines of a rooming list. One turn books them all.
pub const ROOMING_LINES_MAX: usize = 200;

/// One room of a rooming list. Missing values come from the block.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, derive_more::Debug)]
// Personal data is never logged.
#[debug("RoomingLine")]
pub struct RoomingLine {
    pub guest: Guest,
    pub check_in: Option<Date>,
    pub check_out: Option<Date>,
    pub room_type: Option<RoomTypeId>,
    pub adults: Option<u32>,
    /// The age of each child.
    pub children: Vec<u8>,
    pub requests: Option<String>,
}

/// Prices the lines of a rooming list in order, each against the rooms left by the previous lines.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = PricedRoomingList, at = self.hotel, access = crate::any_of!(DESK_WRITE), heavy)]
pub struct PriceRoomingList {
    pub hotel: HotelId,
    pub block: BlockId,
    pub lines: Vec<RoomingLine>,
    /// See [`GuestDetails::language`](super::GuestDetails::language).
    pub language: String,
}

/// The reply to [`PriceRoomingList`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PricedRoomingList {
    /// For each line its booking, or why it has none.
    pub lines: Vec<Result<BookForGuest, Refusal>>,
}

/// Makes all these bookings, or none. [`Refusal::InLine`] names the first that is refused.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request, Personal)]
#[request(reply = BookedRoomingList, at = self.hotel, access = crate::any_of!(DESK_WRITE))]
pub struct BookRoomingList {
    pub hotel: HotelId,
    pub block: BlockId,
    /// 1 to [`ROOMING_LINES_MAX`], with quotes of the block.
    pub bookings: Vec<BookForGuest>,
}

/// The reply to [`BookRoomingList`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BookedRoomingList {
    /// In the order of the lines.
    pub reservations: Vec<ReservationId>,
}
