//! Two stays exchange their rooms.

use api_types::{Body, Scoped, id};
use contracts::reservations::{SwapRooms, SwappedStay};
use domain::{Date, ReservationId, RoomId, StayId};
use edge::{ApiError, Expected, SignedIn, WithETag};
use input::Input;
use poem_openapi::OpenApi;

use crate::reservation::response::ReservationResponse;
use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

/// The new rooms of two stays. Both are named, so that a repeat does not swap them back.
#[derive(Input)]
struct RoomSwap {
    /// The new room of this stay.
    room_id: RoomId,
    /// Its first night there. By default the first that is not over.
    from: Option<Date>,
    /// The stay that gives up that room.
    other_stay_id: StayId,
    /// The new room of the other stay.
    other_room_id: RoomId,
    /// Its first night there. By default the first that is not over.
    other_from: Option<Date>,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Rooms")]
impl Api {
    /// Swap the rooms of two stays
    ///
    /// Both move or neither, each as with `assignRoom`, so no spare room is needed. The response, `If-Match` and `ETag` are those of the
    /// reservation in the path.
    #[oai(
        path = "/reservations/:reservation_id/stays/:stay_id/swap-rooms",
        method = "post",
        operation_id = "swapRooms"
    )]
    async fn swap(
        &self,
        #[oai(scope = "SwapRooms::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        #[oai(name = "stay_id")] id::Path(stay): id::Path<StayId>,
        swap: Body<RoomSwap>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        let stay = api_types::stay_in_path(reservation, stay)?;
        let RoomSwap { room_id, from, other_stay_id, other_room_id, other_from } = swap.0;
        let one = SwappedStay { reservation, expect, stay, room: room_id, from };
        let other = SwappedStay {
            reservation: other_stay_id.reservation,
            expect: None,
            stay: other_stay_id.number,
            room: other_room_id,
            from: other_from,
        };
        self.0.change(&caller.call(), SwapRooms { one, other }).await
    }
}
