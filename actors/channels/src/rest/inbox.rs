//! The inbox, for staff. Messages are delivered through the API of `reservations`, whose response is a reservation.

use api_types::channel_message::{ChannelMessage, ChannelMessageStatus};
use api_types::{Body, OptionalBody, Scoped, id, scope};
use contracts::channels::{
    ChannelAmounts, ExchangeRate, GetMessage, ListMessages, Resolution, ResolveMessage, Side,
};
use domain::{ChannelMessageId, HotelId, Money, ReservationId, RoomTypeId};
use edge::{ApiError, Cursor, Json, Limit, Page, SignedIn};
use input::{Code, Faults, Input, Secret};
use poem_openapi::OpenApi;
use poem_openapi::param::Query as Parameter;

use super::Tag;

pub(super) struct Api {
    pub(super) shared: super::Dependencies,
}

/// A choice among the answers that a message offers.
#[derive(Input)]
#[input(check = Self::check_pair)]
struct ChannelMessageResolve {
    /// `keep_desk` and `take_channel` decide all its clashes. `dismiss` leaves the rest of the message to be entered by hand.
    action: ChannelMessageAction,
    /// The import that `same_booking` or `other_booking` is about: a message can resemble several.
    reservation_id: Option<ReservationId>,
}

impl ChannelMessageResolve {
    fn check_pair(&self, faults: &mut Faults) {
        let is_pair =
            matches!(self.action, ChannelMessageAction::SameBooking | ChannelMessageAction::OtherBooking);
        faults.require("reservation_id", !is_pair || self.reservation_id.is_some(), Code::new("missing"));
        faults.forbid_with(("reservation_id", self.reservation_id.is_some()), ("action", !is_pair));
    }
}

/// A way to resolve a message.
#[derive(Clone, Copy, Input)]
enum ChannelMessageAction {
    Dismiss,
    KeepDesk,
    TakeChannel,
    SameBooking,
    OtherBooking,
}

/// The room type of a portal's room.
#[derive(Input)]
struct ChannelMessageRoom {
    /// That of the problem.
    #[input(Secret<0, 100>)]
    room_code: String,
    /// The hotel's room type.
    room_type_id: RoomTypeId,
}

/// A rate of exchange.
#[derive(Input)]
struct ChannelMessageRate {
    /// Any amount in the portal's currency, such as 100.00.
    channel_price: Money,
    /// Its value in the hotel's currency.
    hotel_price: Money,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Channels")]
impl Api {
    /// List the messages from portals
    ///
    /// The latest message about each booking, the newest first. One that is applied or dismissed has no guest, and is removed a month or
    /// two after the departure.
    #[oai(path = "/hotels/:hotel_id/channel-messages", method = "get", operation_id = "listChannelMessages")]
    async fn list(
        &self,
        #[oai(scope = "ListMessages::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// Only those with this status
        status: Parameter<Option<ChannelMessageStatus>>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<ChannelMessage>>, ApiError> {
        let status = status.0.map(Into::into);
        let cursors = self.shared.cursors.of(&caller);
        let list = ("listChannelMessages", hotel, status);
        let after = cursors.decode(&list, cursor.0)?;
        let request = ListMessages { hotel, status, after, limit: limit.0.get() as u32 };
        let page = self.shared.call(&caller.call(), request).await?;
        let next_cursor = page.next.map(|next| cursors.encode(&list, &next));
        Ok(Json(Page::new(page.items, next_cursor).map(ChannelMessage::from)))
    }

    /// Resolve a message from a portal
    ///
    /// Decides its clashes, pairs it with an import, or dismisses it. Returns the message after it was applied again. 404 if a later
    /// revision has replaced the message, and 409 if it has no such problem.
    #[oai(
        path = "/hotels/:hotel_id/channel-messages/:message_id/resolve",
        method = "post",
        operation_id = "resolveChannelMessage"
    )]
    async fn resolve(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "message_id")] id::Path(message): id::Path<ChannelMessageId>,
        body: Body<ChannelMessageResolve>,
    ) -> Result<Json<ChannelMessage>, ApiError> {
        let reservation = body.0.reservation_id.unwrap_or_else(ReservationId::blank);
        let resolution = match body.0.action {
            ChannelMessageAction::Dismiss => Resolution::Dismiss,
            ChannelMessageAction::KeepDesk => Resolution::Pick(Side::Desk),
            ChannelMessageAction::TakeChannel => Resolution::Pick(Side::Portal),
            ChannelMessageAction::SameBooking => Resolution::Pair { reservation, is_same: true },
            ChannelMessageAction::OtherBooking => Resolution::Pair { reservation, is_same: false },
        };
        self.answer(&caller, hotel, message, resolution).await
    }

    /// Map the room of a message
    ///
    /// Answers the problem `unmapped_room`, also for the later revisions of this booking. The response is that of `resolveChannelMessage`.
    #[oai(
        path = "/hotels/:hotel_id/channel-messages/:message_id/map-room",
        method = "post",
        operation_id = "mapChannelMessageRoom"
    )]
    async fn map_room(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "message_id")] id::Path(message): id::Path<ChannelMessageId>,
        body: Body<ChannelMessageRoom>,
    ) -> Result<Json<ChannelMessage>, ApiError> {
        let resolution = Resolution::MapRoom { room: body.0.room_code, room_type: body.0.room_type_id };
        self.answer(&caller, hotel, message, resolution).await
    }

    /// Set the rate of exchange of a message
    ///
    /// Answers the problem `currency`, also for the later revisions of this booking. The response is that of `resolveChannelMessage`.
    #[oai(
        path = "/hotels/:hotel_id/channel-messages/:message_id/set-rate",
        method = "post",
        operation_id = "setChannelMessageRate"
    )]
    async fn set_rate(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "message_id")] id::Path(message): id::Path<ChannelMessageId>,
        body: Body<ChannelMessageRate>,
    ) -> Result<Json<ChannelMessage>, ApiError> {
        let resolution =
            Resolution::SetRate(ExchangeRate { from: body.0.channel_price, to: body.0.hotel_price });
        self.answer(&caller, hotel, message, resolution).await
    }

    /// Accept a message with doubts
    ///
    /// Answers its `doubts`; an unknown status then counts as confirmed. The body has the right amounts, which need `refunds:write`. One
    /// that is absent stays as it was read. The response is that of `resolveChannelMessage`.
    #[oai(
        path = "/hotels/:hotel_id/channel-messages/:message_id/accept",
        method = "post",
        operation_id = "acceptChannelMessage"
    )]
    async fn accept(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "message_id")] id::Path(message): id::Path<ChannelMessageId>,
        body: OptionalBody<ChannelAmounts>,
    ) -> Result<Json<ChannelMessage>, ApiError> {
        let resolution = Resolution::Accept(Box::new(body.0));
        self.answer(&caller, hotel, message, resolution).await
    }
}

impl Api {
    async fn answer(
        &self,
        caller: &SignedIn,
        hotel: HotelId,
        message: ChannelMessageId,
        resolution: Resolution,
    ) -> Result<Json<ChannelMessage>, ApiError> {
        let call = caller.call();
        self.shared.call(&call, ResolveMessage { hotel, message, resolution }).await?;
        Ok(Json(self.shared.call(&call, GetMessage { hotel, message, waits: true }).await?.into()))
    }
}
