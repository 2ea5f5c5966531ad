//! Blocks: rooms that are set aside for a group, by room type and night, until a cut-off date.

use std::collections::BTreeMap;

use domain::input::Amount;
use domain::{BlockId, CompanyId, Currency, Date, HotelId, RatePlanId, RoomTypeId, StayDates};
use input::{Code, Faults, Input, Int, List, Text};
use protocol::{Access, Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use super::{CompanyDetails, CompanyPays, Nights, ReservationPage};

/// The longest name of a block, in characters.
pub const BLOCK_NAME_CHARS_MAX: usize = 120;
/// The most entries in [`BlockDetails::rooms`].
pub const BLOCK_LINES_MAX: usize = 50;
/// The maximum number of rooms in one entry.
pub const BLOCK_ROOMS_MAX: u32 = 10_000;
/// The most items of [`ListBlocks`] and [`ListBlockReservations`].
pub const BLOCK_PAGE_MAX: u32 = 500;
/// The prefix of every [`Block::code`]. Codes chosen by staff cannot contain a full stop, so the two never
/// collide.
pub const BLOCK_CODE_PREFIX: &str = "G.";

/// A number of rooms for each room type and night.
pub type RoomNights = BTreeMap<(RoomTypeId, Date), u32>;

/// Only a `definite` block takes rooms off sale. A `cancelled` one takes no bookings.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Input)]
pub enum BlockStatus {
    Tentative,
    Definite,
    Cancelled,
}

/// Rooms that are set aside for a group.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, Input, derive_more::Debug)]
#[input(name = "Block")]
// The name may be that of a person.
#[debug("BlockDetails({rooms:?})")]
pub struct BlockDetails {
    /// The name of the group or the event. Guests who open the booking link see it.
    #[input(Text<1, BLOCK_NAME_CHARS_MAX>)]
    pub name: String,
    /// The status.
    pub status: BlockStatus,
    /// When this business day ends, the rooms that are not picked up go back on sale. A new date sets them aside again.
    pub cut_off: Date,
    /// The organiser.
    #[input(name = "company_id")]
    pub company: Option<CompanyId>,
    /// The charges that go to the organiser; by default as for its other bookings. A change applies to later pick-ups.
    pub company_pays: Option<CompanyPays>,
    /// The rooms, within 60 nights. Entries for the same room type and night add up.
    #[input(List<BlockRooms, 1, BLOCK_LINES_MAX>, name = "allotments")]
    pub rooms: Vec<BlockRooms>,
    /// The most rooms a night that one guest can take by the link, in all bookings and holds with their mailbox, account or browser. It does not bind staff.
    #[input(Int<1, { BLOCK_ROOMS_MAX as i64 }>, default = 3)]
    pub guest_rooms_max: u32,
    /// Whether the link and the code take no bookings for now. The rooms stay set aside, and staff can book them.
    #[input(name = "link_closed", default)]
    pub is_link_closed: bool,
}

/// Rooms of one type for some nights, at one rate.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Input)]
#[input(check = check_dates)]
pub struct BlockRooms {
    /// The rate plan, which can be a private one. Pick-ups have its meals and its terms.
    #[input(name = "rate_plan_id")]
    pub rate_plan: RatePlanId,
    /// The room type of the rate plan.
    #[input(name = "room_type_id", read_only)]
    pub room_type: RoomTypeId,
    /// The first night.
    pub check_in: Date,
    /// The day after the last night.
    pub check_out: Date,
    /// The number of rooms.
    #[input(Int<1, { BLOCK_ROOMS_MAX as i64 }>)]
    pub count: u32,
    /// The agreed price of a room for each of these nights, for any number of guests, in minor units. Absent: the rate plan's prices.
    #[input(Option<Amount>)]
    pub amount: Option<i64>,
}

fn check_dates(rooms: &mut BlockRooms, faults: &mut Faults) {
    faults.require("check_out", rooms.check_in < rooms.check_out, Code::new("invalid-stay-backwards"));
}

impl BlockRooms {
    /// Whether it shares a night with `stay`.
    pub fn overlaps(&self, stay: StayDates) -> bool {
        self.check_in < stay.check_out() && stay.check_in() < self.check_out
    }
}

impl BlockDetails {
    /// From the first check-in to the last check-out; `None` if there are no rooms, or this exceeds the
    /// longest stay.
    pub fn span(&self) -> Option<StayDates> {
        let check_in = self.rooms.iter().map(|rooms| rooms.check_in).min()?;
        StayDates::new(check_in, self.rooms.iter().map(|rooms| rooms.check_out).max()?).ok()
    }
}

/// A block. It is stored in this form.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Block {
    pub id: BlockId,
    pub hotel: HotelId,
    /// Increases when its details or its code change or it is released, but not with a pick-up.
    pub version: u32,
    pub details: BlockDetails,
    /// The currency of the agreed prices.
    pub currency: Currency,
    /// Guests enter it in place of a promotion code.
    pub code: String,
    /// The end of the cut-off date.
    pub cut_off_at: Timestamp,
    /// When its remaining rooms went back on sale.
    pub released_at: Option<Timestamp>,
    /// The rooms that its reservations occupy, including any beyond the block, by
    /// [`super::Night::picked_up_type`]. No entry is 0.
    pub picked_up: RoomNights,
    pub created_at: Timestamp,
    pub updated_at: Timestamp,
}

impl Block {
    /// See [`BlockDetails::span`].
    pub fn dates(&self) -> StayDates {
        self.details.span().expect("the dates of a block are checked before it is stored")
    }

    /// Whether it is neither cancelled nor released.
    pub fn is_open(&self) -> bool {
        self.details.status != BlockStatus::Cancelled && self.released_at.is_none()
    }

    /// Whether guests can book with its code.
    pub fn takes_guests(&self) -> bool {
        self.is_open() && !self.details.is_link_closed
    }

    /// The organiser, and the charges that go to it.
    pub fn organiser(&self) -> Option<(CompanyId, CompanyPays)> {
        self.details.company.zip(self.details.company_pays)
    }

    /// Whether the organiser pays for the rooms.
    pub fn is_paid_by_organiser(&self) -> bool {
        self.organiser().is_some_and(|(_, pays)| pays != CompanyPays::Nothing)
    }

    /// The contracted rooms, by room type and night.
    pub fn rooms(&self) -> RoomNights {
        let mut all = RoomNights::new();
        for rooms in &self.details.rooms {
            for night in rooms.check_in.0..rooms.check_out.0 {
                *all.entry((rooms.room_type, Date(night))).or_default() += rooms.count;
            }
        }
        all
    }

    /// The rooms that can still be picked up; none after the block is released.
    pub fn remaining(&self) -> RoomNights {
        let mut remaining = if self.is_open() { self.rooms() } else { RoomNights::new() };
        remaining.retain(|place, rooms| {
            *rooms = rooms.saturating_sub(self.picked_up.get(place).copied().unwrap_or(0));
            *rooms > 0
        });
        remaining
    }

    /// The rooms that it keeps off sale: the [remaining](Self::remaining) ones, if it is definite.
    pub fn blocked(&self) -> RoomNights {
        if self.details.status == BlockStatus::Definite { self.remaining() } else { RoomNights::new() }
    }

    /// Updates the pick-up for a reservation whose rooms change from `before` to `after`.
    pub fn count_pick_up(&mut self, before: &RoomNights, after: &RoomNights) {
        for (place, rooms) in after {
            *self.picked_up.entry(*place).or_default() += rooms;
        }
        self.picked_up.retain(|place, rooms| {
            *rooms = rooms.saturating_sub(before.get(place).copied().unwrap_or(0));
            *rooms > 0
        });
    }

    /// Whether it has rooms of a type on some night of a stay.
    pub fn has_rooms(&self, room_type: RoomTypeId, stay: StayDates) -> bool {
        self.details.rooms.iter().any(|rooms| rooms.room_type == room_type && rooms.overlaps(stay))
    }

    /// Whether it has rooms at a rate plan on some night of a stay.
    pub fn has_rate(&self, plan: RatePlanId, stay: StayDates) -> bool {
        self.details.rooms.iter().any(|rooms| rooms.rate_plan == plan && rooms.overlaps(stay))
    }

    /// The price that was agreed for a room, in minor units.
    pub fn price(&self, plan: RatePlanId, night: Date) -> Option<i64> {
        let lines = self.details.rooms.iter().filter(|rooms| rooms.rate_plan == plan);
        lines
            .filter(|rooms| (rooms.check_in..rooms.check_out).contains(&night))
            .find_map(|rooms| rooms.amount)
    }

    /// The path of the page on which guests book from it.
    pub fn booking_path(&self) -> String {
        format!("/hotels/{}?promo_code={}#rooms", self.hotel, self.code)
    }
}

/// Normalises a code that a guest typed; `None` if it is not a block code.
pub fn block_code(typed: &str) -> Option<String> {
    Some(typed.trim_ascii().to_ascii_uppercase()).filter(|code| code.starts_with(BLOCK_CODE_PREFIX))
}

/// Creates or changes a block. Refused if too few rooms are available on any night, or if the block would
/// have fewer rooms than are already picked up.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Block, at = self.hotel, access = crate::any_of!(DESK_WRITE))]
pub struct PutBlock {
    pub hotel: HotelId,
    /// `None` creates one.
    pub block: Option<BlockId>,
    /// The version that the block must have.
    pub expect: Option<u32>,
    /// Each [`BlockRooms::room_type`] is replaced by that of its rate plan.
    pub details: BlockDetails,
    /// A company to create along with the block, as its organiser.
    pub new_company: Option<CompanyDetails>,
}

/// Puts the remaining rooms of a block back on sale before its cut-off. Its code stops working.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Block, at = self.hotel, access = crate::any_of!(DESK_WRITE))]
pub struct ReleaseBlock {
    pub hotel: HotelId,
    pub block: BlockId,
    /// The version that the block must have.
    pub expect: Option<u32>,
}

/// Gives a block a new code, and so a new link. The old one stops working, also in offers. Reservations and holds stay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Block, at = self.hotel, access = crate::any_of!(DESK_WRITE))]
pub struct ReplaceBlockLink {
    pub hotel: HotelId,
    pub block: BlockId,
    /// The version that the block must have.
    pub expect: Option<u32>,
}

/// Reads how much a block can cost its organiser.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = BlockExposure, at = self.hotel, access = crate::any_of!(RESERVATIONS_READ))]
pub struct GetBlockExposure {
    pub hotel: HotelId,
    pub block: BlockId,
}

/// The reply to [`GetBlockExposure`]. Both amounts are 0 without an organiser.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct BlockExposure {
    /// The charges of its reservations and holds that go to the organiser, whether they are invoiced or not.
    pub booked: domain::Money,
    /// `booked`, and the rooms that can still be picked up at the organiser's cost. Those have the agreed or the standard price with
    /// its taxes, but no tourist tax and no extras.
    pub if_all_picked_up: domain::Money,
}

/// Reads a block.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Block, at = self.hotel, access = crate::any_of!(RESERVATIONS_READ))]
pub struct GetBlock {
    pub hotel: HotelId,
    pub block: BlockId,
}

/// Lists blocks, ordered by their last check-out.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<Block>, at = self.hotel, access = crate::any_of!(RESERVATIONS_READ), heavy)]
pub struct ListBlocks {
    pub hotel: HotelId,
    /// Only blocks whose last night is on or after this date.
    pub from: Option<Date>,
    /// Only blocks whose first night is on or before this date.
    pub to: Option<Date>,
    /// The last check-out and the id of the previous page's last block.
    pub after: Option<(Date, BlockId)>,
    /// Whether to list backwards, latest first.
    pub is_reversed: bool,
    /// At most [`BLOCK_PAGE_MAX`].
    pub limit: u32,
}

/// Lists blocks in the order of their last changes. A pick-up is a change too.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<Block>, at = self.hotel, access = crate::any_of!(RESERVATIONS_READ), heavy)]
pub struct ListChangedBlocks {
    pub hotel: HotelId,
    /// As in [`ListBlocks`].
    pub from: Option<Date>,
    /// As in [`ListBlocks`].
    pub to: Option<Date>,
    /// The time and the id of the previous page's last block. The first page has the id 0.
    pub after: (Timestamp, BlockId),
    /// At most [`BLOCK_PAGE_MAX`].
    pub limit: u32,
}

impl ListBlocks {
    /// Lists the blocks that include any of these nights.
    pub const fn on(hotel: HotelId, Nights { from, to }: Nights) -> Self {
        Self { hotel, from: Some(from), to: Some(to), after: None, is_reversed: false, limit: BLOCK_PAGE_MAX }
    }
}

/// Lists a block's pick-ups, oldest first, except holds that have ended.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = ReservationPage,
    at = self.hotel,
    access = crate::any_of!(RESERVATIONS_READ), heavy)]
pub struct ListBlockReservations {
    pub hotel: HotelId,
    pub block: BlockId,
    pub after: Option<domain::ReservationId>,
    /// At most [`BLOCK_PAGE_MAX`].
    pub limit: u32,
}

/// Reads the rooms that all blocks [keep off sale](Block::blocked). The calendar counts them as taken.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = RoomNights, at = self.hotel, access = crate::any_of!(RATES_READ))]
pub struct GetBlockedRooms {
    pub hotel: HotelId,
    pub nights: Nights,
}

/// Reads the details of an open block that its guests may see.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = BlockInvitation, route = Route::Slot(self.hotel.slot()), access = Access::ANYONE)]
pub struct GetBlockInvitation {
    pub hotel: HotelId,
    pub code: String,
}

/// The reply to [`GetBlockInvitation`].
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, derive_more::Debug)]
// The name may be that of a person.
#[debug("BlockInvitation")]
pub struct BlockInvitation {
    pub name: String,
    pub dates: StayDates,
    pub cut_off: Date,
    /// The default dates and number of guests for the search, taken from the first rooms still available.
    pub stay: StayDates,
    pub guests: u32,
}
