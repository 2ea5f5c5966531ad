//! Operations of housekeeping and the kitchen: head counts, minibars and faults. They need no right to read reservations.

use api_types::{Body, Id, MealPlan, Scoped, id, scope};
use contracts::reservations::{
    self, CloseFault, FaultInput, GetMinibar, GetRooms, ListHeadCounts, MINIBAR_QUANTITY_MAX, PostMinibar,
    ReportFault, UndoMinibar,
};
use domain::{Date, ExtraId, Hotel, HotelId, RoomId, StayId};
use edge::{ApiError, Json, NoContent, OptionalLimit, Page, Paging, SignedIn};
use input::{Input, Int, List};
use poem_openapi::param::{Path, Query as Parameter};
use poem_openapi::{Object, OpenApi};

use crate::reservation::stays::StayStatus;
use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

/// The people in a hotel on one night.
#[derive(Object, edge::WriteJson)]
struct HeadCounts {
    /// One for each stay, whether or not its guests have arrived.
    stays: Vec<HeadCount>,
}

/// The guests of one stay on one night.
#[derive(Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct HeadCount {
    /// Absent if the stay has no room.
    room_id: Option<Id<RoomId>>,
    /// The name under which the room was booked.
    room_type_name: String,
    /// That of the stay.
    status: StayStatus,
    /// Whether it is their last night.
    departs: bool,
    /// The number of adults.
    adults: u32,
    /// With infants.
    child_count: u32,
    /// One for each infant, up to the number that the room type has.
    cots: u32,
    /// The meals in their rate.
    meal_plan: Option<MealPlan>,
    /// Those that were chosen by the night, such as breakfast.
    extras: Vec<HeadCountExtra>,
    /// Only with `reservations:read`.
    stay_id: Option<Id<StayId>>,
    /// Only with `reservations:read`.
    guest_name: Option<String>,
    /// The special requests of the booking. Only with `reservations:read`.
    requests: Option<String>,
}

/// An extra on one night.
#[derive(Object, edge::WriteJson)]
struct HeadCountExtra {
    /// Its name.
    name: String,
    /// How many of it.
    quantity: u32,
}

/// The minibar of a room.
#[derive(Object, edge::WriteJson)]
struct Minibar {
    /// The articles that can be posted.
    articles: Vec<MinibarArticle>,
    /// Those that can be charged: of guests who are in the room, or have left it today. The earliest is first.
    stays: Vec<MinibarStay>,
}

/// An article with a price.
#[derive(Object, edge::WriteJson)]
struct MinibarArticle {
    /// The article.
    extra_id: Id<ExtraId>,
    /// Its name.
    name: String,
    /// Its price in minor units.
    amount: i64,
    /// The currency of `amount` (ISO 4217).
    currency: String,
}

/// A stay as housekeeping sees it.
#[derive(Object, edge::WriteJson)]
struct MinibarStay {
    /// Its first night in the room.
    first_night: edge::Date,
    /// Whether its guests have left the room.
    departed: bool,
    /// The articles that anybody has posted to it today.
    lines: Vec<MinibarLine>,
}

/// An article on a folio.
#[derive(Object, edge::WriteJson)]
struct MinibarLine {
    /// Its line on the folio.
    line_number: u32,
    /// The name of the article.
    name: String,
    /// How many of it.
    quantity: u32,
    /// Whether you have posted it, and it is neither paid nor invoiced.
    reversible: bool,
}

/// The articles that guests have taken from a minibar.
#[derive(Input)]
struct MinibarPosting {
    /// That of one of the minibar's `stays`, so that the next guests are never charged in its place.
    first_night: Date,
    /// Of the minibar's `articles`.
    #[input(List<ConsumedArticle, 1, { Hotel::ARTICLES_MAX }>)]
    articles: Vec<ConsumedArticle>,
}

/// An article that guests have taken.
#[derive(Input)]
struct ConsumedArticle {
    /// The article.
    extra_id: ExtraId,
    /// How many of it.
    #[input(Int<1, { MINIBAR_QUANTITY_MAX as i64 }>, default = 1)]
    quantity: u32,
}

/// The stay to which an article was posted by mistake.
#[derive(Input)]
struct MinibarReversal {
    /// That of one of the minibar's `stays`.
    first_night: Date,
}

/// Something in a room that needs repair.
#[derive(Object, edge::WriteJson)]
struct RoomFault {
    /// The room.
    room_id: Id<RoomId>,
    /// The description. It identifies the fault in its room.
    description: String,
    /// The user or client that reported it.
    by: String,
    /// When it was reported.
    created_at: edge::Instant,
}

impl From<reservations::HeadCount> for HeadCount {
    fn from(count: reservations::HeadCount) -> Self {
        let extra = |(name, quantity)| HeadCountExtra { name, quantity };
        Self {
            room_id: count.room.map(Id),
            room_type_name: count.room_name,
            status: count.status.into(),
            departs: count.is_last_night,
            adults: count.adults,
            child_count: count.children,
            cots: count.cots,
            meal_plan: count.meal_plan.map(Into::into),
            extras: count.extras.into_iter().map(extra).collect(),
            stay_id: count.occupant.as_ref().map(|one| Id(StayId::new(one.reservation, one.stay))),
            guest_name: count.occupant.map(|one| one.guest_name),
            requests: count.requests,
        }
    }
}

impl From<reservations::MinibarStay> for MinibarStay {
    fn from(stay: reservations::MinibarStay) -> Self {
        let line = |line: reservations::MinibarLine| MinibarLine {
            line_number: line.number,
            name: line.name,
            quantity: line.quantity,
            reversible: line.can_undo,
        };
        Self {
            first_night: api_types::date(stay.first_night),
            departed: stay.has_left,
            lines: stay.lines.into_iter().map(line).collect(),
        }
    }
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Rooms")]
impl Api {
    /// Get the head counts of a night
    ///
    /// The people in each room, with their cots, meals and extras. The breakfast list of a morning is that of the night before.
    #[oai(path = "/hotels/:hotel_id/head-counts", method = "get", operation_id = "getHeadCounts")]
    async fn head_counts(
        &self,
        #[oai(scope = "ListHeadCounts::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The date on which the night begins
        date: Parameter<edge::Date>,
    ) -> Result<Json<HeadCounts>, ApiError> {
        let request = ListHeadCounts { hotel, night: api_types::contract_date(date.0) };
        let counts = self.0.call(&caller.call(), request).await?;
        Ok(Json(HeadCounts { stays: counts.into_iter().map(Into::into).collect() }))
    }

    /// Get the minibar of a room
    ///
    /// The articles, and the stays that can be charged for them. It names no guest and no reservation.
    #[oai(path = "/hotels/:hotel_id/rooms/:room_id/minibar", method = "get", operation_id = "getMinibar")]
    async fn minibar(
        &self,
        #[oai(scope = "scope::ROOMS_WRITE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "room_id")] id::Path(room): id::Path<RoomId>,
    ) -> Result<Json<Minibar>, ApiError> {
        self.read_minibar(&caller, hotel, room).await
    }

    /// Post articles of a minibar
    ///
    /// Charges them to a stay at their listed prices, all or none. Send an `Idempotency-Key`, so that a retry does not charge twice.
    #[oai(
        path = "/hotels/:hotel_id/rooms/:room_id/minibar/post",
        method = "post",
        operation_id = "postMinibar"
    )]
    async fn post_minibar(
        &self,
        #[oai(scope = "PostMinibar::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "room_id")] id::Path(room): id::Path<RoomId>,
        taken: Body<MinibarPosting>,
    ) -> Result<Json<Minibar>, ApiError> {
        let MinibarPosting { first_night, articles } = taken.0;
        let articles = articles.iter().map(|one| (one.extra_id, one.quantity)).collect();
        self.0.call(&caller.call(), PostMinibar { hotel, room, first_night, articles }).await?;
        self.read_minibar(&caller, hotel, room).await
    }

    /// Reverse an article of a minibar
    ///
    /// 409 `not-reversible` unless its line is `reversible`. The front desk corrects others with `reverseFolioLine`.
    #[oai(
        path = "/hotels/:hotel_id/rooms/:room_id/minibar/lines/:line_number/reverse",
        method = "post",
        operation_id = "reverseMinibarLine"
    )]
    async fn reverse_minibar_line(
        &self,
        #[oai(scope = "UndoMinibar::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "room_id")] id::Path(room): id::Path<RoomId>,
        /// One of the `lines` of a stay
        line_number: Path<u32>,
        mistake: Body<MinibarReversal>,
    ) -> Result<Json<Minibar>, ApiError> {
        let (first_night, line) = (mistake.0.first_night, line_number.0);
        self.0.call(&caller.call(), UndoMinibar { hotel, room, first_night, line }).await?;
        self.read_minibar(&caller, hotel, room).await
    }

    /// List the faults of rooms
    ///
    /// Those that are open, by the number of their room.
    #[oai(path = "/hotels/:hotel_id/room-faults", method = "get", operation_id = "listRoomFaults")]
    async fn faults(
        &self,
        #[oai(scope = "scope::ROOMS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<RoomFault>>, ApiError> {
        let mut faults = Vec::new();
        let request = GetRooms { with_faulty: true, ..GetRooms::new(hotel, []) };
        let mut rooms = self.0.call(&caller.call(), request).await?.rooms;
        rooms.sort_by_cached_key(|status| status.room.sort_key());
        for status in rooms {
            faults.extend(status.room.faults.into_iter().map(|fault| RoomFault {
                room_id: Id(status.room.id),
                description: fault.description,
                by: fault.signature.by,
                created_at: fault.signature.at.into(),
            }));
        }
        let key = |fault: &RoomFault| (fault.room_id.0.to_string(), fault.description.clone());
        Ok(Json(paging.page(&self.0.cursors, limit.0, faults, key)?))
    }

    /// Report a fault of a room
    ///
    /// The front desk sees it among its tasks. The room stays on sale, and has at most 10 faults. Repeating it changes nothing.
    #[oai(
        path = "/hotels/:hotel_id/rooms/:room_id/report-fault",
        method = "post",
        operation_id = "reportRoomFault"
    )]
    async fn report_fault(
        &self,
        #[oai(scope = "ReportFault::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "room_id")] id::Path(room): id::Path<RoomId>,
        fault: Body<FaultInput>,
    ) -> Result<NoContent, ApiError> {
        self.0.call(&caller.call(), ReportFault { hotel, room, description: fault.0.description }).await?;
        Ok(NoContent)
    }

    /// Close a fault of a room
    ///
    /// Without `desk:write`, only your own can be closed. Repeating it changes nothing.
    #[oai(
        path = "/hotels/:hotel_id/rooms/:room_id/close-fault",
        method = "post",
        operation_id = "closeRoomFault"
    )]
    async fn close_fault(
        &self,
        #[oai(scope = "CloseFault::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "room_id")] id::Path(room): id::Path<RoomId>,
        fault: Body<FaultInput>,
    ) -> Result<NoContent, ApiError> {
        self.0.call(&caller.call(), CloseFault { hotel, room, description: fault.0.description }).await?;
        Ok(NoContent)
    }
}

impl Api {
    async fn read_minibar(
        &self,
        caller: &SignedIn,
        hotel: HotelId,
        room: RoomId,
    ) -> Result<Json<Minibar>, ApiError> {
        let call = caller.call();
        let stays = self.0.call(&call, GetMinibar { hotel, room }).await?;
        let hotel = self.0.hotel(&call, hotel).await?;
        let articles = hotel.minibar_articles().map(|article| MinibarArticle {
            extra_id: Id(article.id),
            name: article.name.clone(),
            amount: article.amount,
            currency: hotel.currency.to_string(),
        });
        Ok(Json(Minibar { articles: articles.collect(), stays: stays.into_iter().map(Into::into).collect() }))
    }
}
