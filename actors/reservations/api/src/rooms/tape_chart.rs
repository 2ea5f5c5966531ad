//! Operations on the stays in numbered rooms.

use api_types::{Body, Id, Scoped, id};
use contracts::reservations::{AssignRoom, Bar, GetTapeChart};
use domain::{Date, HotelId, ReservationId, RoomId, RoomTypeId, StayId};
use edge::{ApiError, Expected, Json, SignedIn, WithETag};
use input::Input;
use poem_openapi::param::Query as Parameter;
use poem_openapi::{Object, OpenApi};

use super::operations::Room;
use crate::reservation::response::ReservationResponse;
use crate::reservation::stays::StayStatus;
use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

/// The room for a stay.
#[derive(Input)]
struct RoomAssignment {
    /// The room. One of another type is an upgrade at the same price.
    room_id: RoomId,
    /// The first night in this room, for a move during the stay. By default the first night that is not over.
    from: Option<Date>,
}

/// The rooms of a hotel, and their stays.
#[derive(Debug, Object, edge::WriteJson)]
struct TapeChart {
    /// By number.
    numbered_rooms: Vec<Room>,
    /// By their first night.
    bars: Vec<TapeChartBar>,
    /// The nights without a stay that portals have closed, each under one feed.
    closures: Vec<super::feeds::Closure>,
}

/// Consecutive nights of a stay in one room.
#[derive(Object, edge::WriteJson, derive_more::Debug)]
#[oai(skip_serializing_if_is_none)]
// Personal data is never logged.
#[debug("TapeChartBar")]
struct TapeChartBar {
    /// The reservation.
    reservation_id: Id<ReservationId>,
    /// The stay.
    stay_id: Id<StayId>,
    /// That of the reservation.
    status: StayStatus,
    /// Who sleeps there.
    guest_name: String,
    /// The type of the room.
    room_type_id: Id<RoomTypeId>,
    /// Absent if no room is free for all these nights.
    room_id: Option<Id<RoomId>>,
    /// The first night.
    from: edge::Date,
    /// The last night, included.
    to: edge::Date,
    /// Whether staff has chosen the room. Otherwise it can change until the guest arrives.
    locked: bool,
    /// The last day of an open option. It has no room until it is confirmed.
    option_until: Option<edge::Date>,
}

impl From<Bar> for TapeChartBar {
    fn from(bar: Bar) -> Self {
        Self {
            reservation_id: Id(bar.reservation),
            stay_id: Id(StayId { reservation: bar.reservation, number: bar.stay }),
            status: bar.status.into(),
            guest_name: bar.guest_name,
            room_type_id: Id(bar.room_type),
            room_id: bar.room.map(Id),
            from: api_types::date(bar.nights.from),
            to: api_types::date(bar.nights.to),
            locked: bar.is_locked,
            option_until: bar.option_until.map(api_types::date),
        }
    }
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Rooms")]
impl Api {
    /// Get the tape chart
    ///
    /// The confirmed stays of at most 62 nights, in their rooms, and those of open options.
    #[oai(path = "/hotels/:hotel_id/tape-chart", method = "get", operation_id = "getTapeChart")]
    async fn get(
        &self,
        #[oai(scope = "GetTapeChart::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The first night
        from: Parameter<edge::Date>,
        /// The last night, included
        to: Parameter<edge::Date>,
    ) -> Result<Json<TapeChart>, ApiError> {
        let nights = crate::nights(from.0, to.0);
        let chart = self.0.call(&caller.call(), GetTapeChart { hotel, nights }).await?;
        Ok(Json(TapeChart {
            numbered_rooms: chart.rooms.into_iter().map(Room::from).collect(),
            bars: chart.bars.into_iter().map(TapeChartBar::from).collect(),
            closures: chart.closures.into_iter().map(Into::into).collect(),
        }))
    }

    /// Put a stay into a room
    ///
    /// The stay is then locked there. 409 `room-taken` with the `night` if another stay has the room or it is out of order; 409
    /// `sold-out` if the room type of an upgrade has no room left.
    #[oai(
        path = "/reservations/:reservation_id/stays/:stay_id/room",
        method = "put",
        operation_id = "assignRoom"
    )]
    async fn assign(
        &self,
        #[oai(scope = "AssignRoom::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        #[oai(name = "stay_id")] id::Path(stay): id::Path<StayId>,
        new: Body<RoomAssignment>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        let stay = api_types::stay_in_path(reservation, stay)?;
        let request = AssignRoom { reservation, expect, stay, room: Some(new.0.room_id), from: new.0.from };
        self.0.change(&caller.call(), request).await
    }

    /// Release the room of a stay
    ///
    /// Before check-in. The stay gets its room automatically again, and an upgrade ends.
    #[oai(
        path = "/reservations/:reservation_id/stays/:stay_id/room",
        method = "delete",
        operation_id = "releaseRoom"
    )]
    async fn release(
        &self,
        #[oai(scope = "AssignRoom::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        #[oai(name = "stay_id")] id::Path(stay): id::Path<StayId>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        let stay = api_types::stay_in_path(reservation, stay)?;
        self.0.change(&caller.call(), AssignRoom { reservation, expect, stay, room: None, from: None }).await
    }
}
