//! A message of the inbox for portals' bookings.

use contracts::channels::{self, Clash, DoubtKind, GuestField, MessageStatus, Problem, StaySummary};
use domain::{ChannelMessageId, ReservationId, RoomTypeId};
use poem_openapi::{Enum, Object};

use crate::{Id, Money, Schema, date};

/// The latest message about a portal's booking.
#[derive(Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub struct ChannelMessage {
    /// `msg_…`. A later revision has another.
    id: Id<ChannelMessageId>,
    /// A `pending` one is stored, and will be applied.
    status: ChannelMessageStatus,
    /// The portal.
    channel: String,
    /// The id of the booking there.
    external_id: String,
    /// Its revision.
    revision: u64,
    /// Whether the portal has cancelled it.
    cancelled: bool,
    /// Absent once the message is applied or dismissed.
    guest_name: Option<String>,
    /// The first arrival.
    check_in: Option<edge::Date>,
    /// The last departure.
    check_out: Option<edge::Date>,
    /// The reservation with the part that could be applied.
    reservation_id: Option<Id<ReservationId>>,
    /// The reasons for which it needs staff.
    problems: Vec<ChannelProblem>,
    /// The values that were not understood, while the message is open.
    doubts: Vec<ChannelDoubt>,
    /// Its amounts as they were read.
    booking_amounts: Schema<channels::ChannelAmounts>,
    /// When it was received.
    created_at: edge::Instant,
}

/// A value of a portal's booking that was not understood.
#[derive(Object, edge::WriteJson)]
struct ChannelDoubt {
    /// An unknown `status` or `item`, a `figure` that cannot be right, or a `sum` of parts that is not the price.
    kind: ChannelDoubtKind,
    /// The sender's name of the field.
    channel_field: String,
    /// The sender's value.
    channel_text: String,
}

/// The kind of a value that was not understood.
#[derive(Clone, Copy, Enum)]
#[oai(rename_all = "snake_case", remote = "DoubtKind")]
enum ChannelDoubtKind {
    Status,
    Item,
    Figure,
    Sum,
}

/// The progress of a message from a portal.
#[derive(Clone, Copy, Enum)]
#[oai(rename_all = "snake_case", remote = "MessageStatus")]
pub enum ChannelMessageStatus {
    NeedsStaff,
    Pending,
    Applied,
    Dismissed,
}

/// A reason for which a message needs staff.
#[derive(Default, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct ChannelProblem {
    /// In a `clash`, the desk and the portal have changed the same thing. An `invalid` message can only be dismissed. A
    /// `requested` booking holds its rooms and is no sale yet. For `not_understood`, see `doubts`.
    kind: ChannelProblemKind,
    /// For `unmapped_room`: the sender's name or id of the room type.
    room_code: Option<String>,
    /// For `currency`: the one that needs a rate of exchange.
    currency: Option<String>,
    /// For a `clash` about a text: which one. The reservation has the desk's.
    guest_field: Option<ChannelGuestField>,
    /// The portal's text.
    channel_text: Option<String>,
    /// For a `clash` about a room: the desk's side, unless the desk has cancelled it.
    desk_stay: Option<ClashingStay>,
    /// The portal's side, unless the portal has cancelled it.
    channel_stay: Option<ClashingStay>,
    /// For `resembles_import`: the imported reservation that may be this booking. `desk_stay` has its dates and price.
    reservation_id: Option<Id<ReservationId>>,
}

/// The kind of a problem of a message.
#[derive(Clone, Copy, Default, Enum)]
#[oai(rename_all = "snake_case")]
enum ChannelProblemKind {
    UnmappedRoom,
    Currency,
    Clash,
    ResemblesImport,
    Requested,
    NotUnderstood,
    #[default]
    Invalid,
}

/// A text that both the desk and a portal can change.
#[derive(Clone, Copy, Enum)]
#[oai(rename_all = "snake_case", remote = "GuestField")]
enum ChannelGuestField {
    Name,
    Email,
    Phone,
    Country,
    Requests,
}

/// A room as one side of a clash has it.
#[derive(Object, edge::WriteJson)]
struct ClashingStay {
    /// The room type.
    room_type_id: Id<RoomTypeId>,
    /// The date of the first night.
    check_in: edge::Date,
    /// The day after the last night.
    check_out: edge::Date,
    /// The number of people, with the children.
    guests: u32,
    /// The price of all nights.
    total: Money,
}

impl From<channels::ChannelMessage> for ChannelMessage {
    fn from(message: channels::ChannelMessage) -> Self {
        let channels::ChannelMessage { id, received_at, status, booking, outcome, .. } = message;
        let doubt = |doubt: &channels::Doubt| ChannelDoubt {
            kind: doubt.kind.into(),
            channel_field: doubt.field.clone(),
            channel_text: doubt.value.clone(),
        };
        Self {
            cancelled: booking.is_cancelled(),
            doubts: booking.doubts.iter().filter(|_| status.is_open()).map(doubt).collect(),
            booking_amounts: shown(booking.amounts()).into(),
            id: Id(id),
            status: status.into(),
            channel: booking.channel,
            external_id: booking.id,
            revision: booking.revision,
            guest_name: Some(booking.guest.name).filter(|name| status.is_open() && !name.is_empty()),
            check_in: booking.stays.iter().map(|stay| stay.check_in).min().map(date),
            check_out: booking.stays.iter().map(|stay| stay.check_out).max().map(date),
            reservation_id: outcome.reservation.map(Id),
            problems: outcome.problems.into_iter().map(Into::into).collect(),
            created_at: received_at.into(),
        }
    }
}

/// A negative amount counts as 0.
fn shown(mut all: channels::ChannelAmounts) -> channels::ChannelAmounts {
    let channels::ChannelAmounts { total, tourist_tax, collected, paid, cancellation_fee, commission } =
        &mut all;
    for money in [total, tourist_tax, collected, paid, cancellation_fee, commission].into_iter().flatten() {
        money.amount = money.amount.max(0);
    }
    all
}

impl From<Problem> for ChannelProblem {
    fn from(problem: Problem) -> Self {
        let of = |kind| Self { kind, ..Self::default() };
        let stay = |StaySummary { room_type, dates, guests, total }| ClashingStay {
            room_type_id: Id(room_type),
            check_in: date(dates.check_in()),
            check_out: date(dates.check_out()),
            guests,
            total: total.into(),
        };
        match problem {
            Problem::UnmappedRoom { room } => {
                Self { room_code: Some(room), ..of(ChannelProblemKind::UnmappedRoom) }
            }
            Problem::Currency { from, .. } => {
                Self { currency: Some(from.to_string()), ..of(ChannelProblemKind::Currency) }
            }
            Problem::Clash(Clash::Text { field, portal, .. }) => Self {
                guest_field: Some(field.into()),
                channel_text: Some(portal),
                ..of(ChannelProblemKind::Clash)
            },
            Problem::Clash(Clash::Stay { desk, portal }) => Self {
                desk_stay: desk.map(stay),
                channel_stay: portal.map(stay),
                ..of(ChannelProblemKind::Clash)
            },
            Problem::Requested => of(ChannelProblemKind::Requested),
            Problem::NotUnderstood => of(ChannelProblemKind::NotUnderstood),
            Problem::Resembles { reservation, stay: imported } => Self {
                reservation_id: Some(Id(reservation)),
                desk_stay: Some(stay(imported)),
                ..of(ChannelProblemKind::ResemblesImport)
            },
            Problem::Stays | Problem::Invalid(_) => of(ChannelProblemKind::Invalid),
        }
    }
}
