//! A booking as sent by a portal, and the result of applying it. Both `channels` and `reservations` use these
//! types.

use domain::text::{is_space, lower_case};
use domain::{Currency, Date, Money, RatePlanId, ReservationId, RoomTypeId, StayDates};
use protocol::{Personal, codec};
use serde::{Deserialize, Serialize};

use super::{Guest, InvalidField};

/// The maximum number of rooms in a portal's booking.
pub const CHANNEL_STAYS_MAX: usize = 50;
/// The maximum number of nights from a booking's first arrival to its last departure.
pub const CHANNEL_NIGHTS_MAX: i32 = 6 * StayDates::NIGHTS_MAX;
/// The maximum number of a booking's doubts, and of the charges within its price.
pub const CHANNEL_ITEMS_MAX: usize = 20;
/// The name of a tourist tax that neither the hotel nor the sender has named.
pub const TOURIST_TAX_NAME: &str = "Tourist tax";

/// One complete revision of a booking. Any values are accepted: see [`Self::cleaned`].
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct ChannelBooking {
    /// The name of the portal in reports: `booking.com`.
    #[impersonal]
    pub channel: String,
    /// Its id at the portal.
    #[impersonal]
    pub id: String,
    /// Grows with each change.
    pub revision: u64,
    #[impersonal]
    pub status: ChannelStatus,
    pub guest: Guest,
    pub country: Option<String>,
    pub requests: Option<String>,
    /// One per room, except rooms that were cancelled individually. May be empty for a cancellation.
    pub stays: Vec<ChannelStay>,
    /// Also that of a no-show. If `None`, there is no fee until staff enters one.
    pub cancellation_fee: Option<Money>,
    pub commission: Option<Money>,
    /// The amount that the portal collects. If `None`, it is the total with the fee for [`ChannelPayment::AtChannel`], and otherwise 0.
    pub collected: Option<Money>,
    #[impersonal]
    pub payment: ChannelPayment,
    #[impersonal]
    pub tourist_tax: ChannelTouristTax,
    /// The amount that was paid to the hotel at the channel manager, less refunds. `None` is 0, except without stays: then it is as before.
    pub paid: Option<Money>,
    /// The parts of the stays' totals that are not for the rooms.
    pub included: Vec<IncludedCharge>,
    /// Only for [`ChannelPayment::VirtualCard`].
    #[impersonal]
    pub card: VirtualCard,
    /// While there are any, rooms are taken but not released, and no amount changes.
    pub doubts: Vec<Doubt>,
    /// It had ended before the connection was first switched on, so it is no sale.
    pub is_history: bool,
}

impl ChannelBooking {
    pub fn is_cancelled(&self) -> bool {
        self.status == ChannelStatus::Cancelled
    }

    /// Whether the stay does not take place.
    pub fn has_ended(&self) -> bool {
        matches!(self.status, ChannelStatus::Cancelled | ChannelStatus::NoShow)
    }

    /// Whether it is known to be a request. A booking with an unknown status may be a sale.
    pub fn is_request(&self) -> bool {
        self.status == ChannelStatus::Requested && self.doubts.iter().all(|one| one.kind != DoubtKind::Status)
    }
}

/// The status of a reservation at its portal.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, input::Input)]
pub enum ChannelStatus {
    /// A request, or a place on a waiting list. It holds its rooms, and is no sale.
    Requested,
    #[default]
    Confirmed,
    Cancelled,
    /// The guest has not come. Before the day of arrival, or without a reservation, it counts as a cancellation.
    NoShow,
}

/// A charge within the price of a [`ChannelBooking`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct IncludedCharge {
    /// A tourist tax replaces the hotel's own. Any other charge stays part of the nightly prices.
    pub is_tourist_tax: bool,
    /// The sender's text: `Cleaning fee`.
    #[impersonal]
    pub name: String,
    pub amount: Money,
}

/// The known details of a portal's virtual card. It is not money.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct VirtualCard {
    /// If `None`, it covers the price and the fee.
    pub amount: Option<Money>,
    /// The first day on which it can be charged. If `None`, that is the day of arrival.
    pub chargeable_from: Option<Date>,
}

/// Something in a booking that was not understood.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct Doubt {
    #[impersonal]
    pub kind: DoubtKind,
    /// The sender's name of the field: `invoiceItems`.
    #[impersonal]
    pub field: String,
    /// The sender's own value, for staff to read.
    pub value: String,
}

/// The kind of a [`Doubt`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum DoubtKind {
    /// The booking's status is then [`ChannelStatus::Requested`].
    Status,
    /// A charge, a payment or a note.
    Item,
    /// An amount that cannot be read, or that contradicts another.
    Figure,
    /// The parts do not add up to the price.
    Sum,
}

/// One room of a [`ChannelBooking`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct ChannelStay {
    /// The sender's id for it, which is the same in each revision.
    #[impersonal]
    pub key: Option<String>,
    /// The sender's name or code for the room type. It is shown to staff if no `room_type` is mapped.
    #[impersonal]
    pub room: String,
    pub room_type: Option<RoomTypeId>,
    /// If absent or unknown, the room type's first rate plan is used.
    pub rate_plan: Option<RatePlanId>,
    pub check_in: Date,
    pub check_out: Date,
    pub adults: u32,
    /// The age of each child.
    pub children: Vec<u8>,
    /// The price of all nights with their taxes. See [`ChannelTouristTax`].
    pub total: Money,
    /// Nightly prices, used as weights to split the total. Unless every night has one, the total is split
    /// equally.
    pub nights: Vec<i64>,
    /// The guest in this room, if different from the booker.
    pub guest_name: Option<String>,
}

/// Who collects the price, or the fee of a cancellation.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum ChannelPayment {
    #[default]
    AtHotel,
    /// The portal, which then owes it to the hotel.
    AtChannel,
    /// The hotel charges the portal's virtual card instead of the guest. The card number stays with the
    /// portal.
    VirtualCard,
}

/// Who collects the tourist tax of a portal's reservation.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, input::Input)]
pub enum ChannelTouristTax {
    /// The totals include the same taxes as the hotel's own prices.
    #[default]
    AsConfigured,
    /// The tax is included in the totals and collected with them.
    InTotal,
    /// The guest pays per-person taxes at the hotel, on top of the totals.
    AtHotel,
    /// The portal collects it and pays it to the authority. It is neither in the totals nor in the hotel's books.
    RemittedByChannel,
}

/// The sender of a message.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Origin {
    /// The hotel's connection to a channel manager.
    Connection,
    /// A caller of the API. `is_desk`: it has `desk:write`.
    Client { subject: String, is_desk: bool },
}

impl Origin {
    /// Whether it is the client with this subject.
    pub fn is(&self, other: &str) -> bool {
        matches!(self, Self::Client { subject, .. } if subject == other)
    }

    /// Whether it may revise a booking of `owner`.
    pub fn may_revise(&self, owner: &Self) -> bool {
        match self {
            Self::Connection => true,
            Self::Client { subject, is_desk } => *is_desk || owner.is(subject),
        }
    }

    /// Whether it replaces `owner` as the booking's owner. The two number their revisions differently.
    pub fn takes_over(&self, owner: &Self) -> bool {
        *self == Self::Connection && self != owner
    }
}

/// The identity of a booking within its hotel. `Booking.com`, `BookingCom` and `booking` are one channel, and the id
/// counts as its [`plain_number`].
pub fn booking_key(channel: &str, id: &str) -> u128 {
    let mut name = lower_case(channel);
    name.retain(|letter| !letter.is_ascii() || letter.is_ascii_alphanumeric());
    let name = name.strip_prefix("www").unwrap_or(&name);
    let name = name.strip_suffix("com").unwrap_or(name);
    let name = if name.is_empty() { channel } else { name };
    codec::hash128(&[&codec::hash128(&[name.as_bytes()]).to_be_bytes(), plain_number(id).as_bytes()])
}

/// A portal's number in capitals, without spaces and dots: `1234.567.890` is `1234567890`. A suffix after a slash stays as it is, and
/// so does an id with other signs, such as a feed's UID.
pub fn plain_number(id: &str) -> String {
    /// In a shorter number, a dot has a meaning: `12.1` is not `121`.
    const GROUPED_CHARS_MIN: usize = 7;
    let (number, suffix) = id.split_at(id.find('/').unwrap_or(id.len()));
    let mut plain: String = number.chars().filter(|letter| !is_space(*letter)).collect();
    if !plain.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'-')) {
        return id.to_owned();
    }
    if plain.bytes().filter(u8::is_ascii_alphanumeric).count() >= GROUPED_CHARS_MIN {
        plain.retain(|letter| letter != '.');
    }
    plain.make_ascii_uppercase();
    plain + suffix
}

/// The decisions that staff have made to resolve a booking's problems.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Decisions {
    /// By [`ChannelStay::room`].
    pub rooms: Vec<(String, RoomTypeId)>,
    pub rates: Vec<ExchangeRate>,
    pub side: Option<Side>,
    pub acceptance: Option<Box<Acceptance>>,
    /// The booking has never been more than a request, so its end leaves nothing. The inbox sets this, not staff.
    pub was_only_requested: bool,
    /// The answers to [`Problem::Resembles`]: whether that import is this booking.
    pub pairs: Vec<(ReservationId, bool)>,
}

/// The answer of staff to a booking's doubts. It holds for revisions that have no other doubts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Acceptance {
    /// A checksum of each doubt, too short to identify anybody.
    pub doubts: Vec<u32>,
    /// They replace the amounts that were read.
    pub entered: ChannelAmounts,
    /// A checksum of the amounts that were read, with the status and the dates. Entered amounts hold only while it is the same.
    pub basis: u32,
}

/// The amounts of a portal's booking.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, input::Input)]
pub struct ChannelAmounts {
    /// The price of all its rooms.
    pub total: Option<Money>,
    /// The tourist tax within that price.
    #[input(name = "included_tourist_tax")]
    pub tourist_tax: Option<Money>,
    /// The amount that the portal collects.
    pub collected: Option<Money>,
    /// The amount that was paid to the hotel at the channel manager.
    pub paid: Option<Money>,
    /// The fee of a cancellation or a no-show.
    pub cancellation_fee: Option<Money>,
    /// The portal's commission.
    pub commission: Option<Money>,
}

/// Two positive amounts of equal value: in the portal's currency, and in the hotel's.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExchangeRate {
    pub from: Money,
    pub to: Money,
}

impl ExchangeRate {
    /// Parses the price of one unit of `from` in units of `to`: `4.31` or `4,31`. Each currency is given with
    /// its number of decimals.
    pub fn parse(text: &str, from: (Currency, u32), to: (Currency, u32)) -> Option<Self> {
        let (whole, fraction) =
            text.trim_matches(is_space).split_once(['.', ',']).unwrap_or((text.trim_matches(is_space), ""));
        let digits = format!("{whole}{fraction}").parse::<i64>().ok().filter(|digits| *digits > 0)?;
        Some(Self {
            from: Money::new(10_i64.checked_pow(from.1 + fraction.len() as u32)?, from.0),
            to: Money::new(digits.checked_mul(10_i64.checked_pow(to.1)?)?, to.0),
        })
    }
}

/// A side of a [`Clash`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Side {
    Desk,
    Portal,
}

/// The result of applying a booking. Every part without a problem is applied.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct BookingOutcome {
    /// The first reservation, if a long or large booking was split into several. `None` if no room could be
    /// mapped.
    pub reservation: Option<ReservationId>,
    /// Its version afterwards.
    pub version: u32,
    /// The sender that owns the reservation. If this message's sender [may not revise](Origin::may_revise)
    /// it, nothing was changed.
    #[impersonal]
    pub owner: Option<Origin>,
    pub problems: Vec<Problem>,
    pub is_overbooked: bool,
    /// The reservation has this revision already, or a later one.
    pub is_old: bool,
    /// The change was not applied, because the front desk has already recorded a conflicting arrival or
    /// departure.
    pub is_too_late: bool,
}

/// Why a message needs attention from staff.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub enum Problem {
    /// The hotel has no room type for this [`ChannelStay::room`].
    #[impersonal]
    UnmappedRoom {
        room: String,
    },
    /// The amounts are in `from`, but the hotel uses `to`. New nights have no price until this is resolved.
    #[impersonal]
    Currency {
        from: Currency,
        to: Currency,
    },
    Clash(Clash),
    /// It has no rooms or too many, or a room has no nights or too many. It can only be dismissed.
    Stays,
    /// The values are not valid for a reservation. The message can only be dismissed.
    #[impersonal]
    Invalid(InvalidField),
    /// It is a request. Its rooms are held until a later message, its dismissal, or the day after its departure.
    Requested,
    /// See [`ChannelBooking::doubts`].
    NotUnderstood,
    /// An import with another number may be this booking. Until staff decides, nothing is applied, and the rooms of both are taken.
    #[impersonal]
    Resembles {
        reservation: ReservationId,
        stay: StaySummary,
    },
}

/// The front desk and the portal made conflicting changes. Until staff decide, the desk's version applies and
/// the rooms of both versions are taken.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub enum Clash {
    Text {
        #[impersonal]
        field: GuestField,
        desk: String,
        portal: String,
    },
    /// A side is `None` if it has cancelled the room.
    #[impersonal]
    Stay { desk: Option<StaySummary>, portal: Option<StaySummary> },
}

/// A text field that both sides can change.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum GuestField {
    Name,
    Email,
    Phone,
    Country,
    Requests,
}

/// One side of a [`Clash::Stay`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct StaySummary {
    pub room_type: RoomTypeId,
    pub dates: StayDates,
    /// Including children.
    pub guests: u32,
    pub total: Money,
}
