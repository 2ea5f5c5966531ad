//! The inbox, for staff. Messages are delivered through the API of `reservations`, whose response is a reservation.

use api_types::channel_message::{ChannelAmounts, ChannelMessage, ChannelMessageStatus};
use api_types::{Money, scope};
use contracts::channels::{ExchangeRate, GetMessage, ListMessages, Resolution, ResolveMessage, Side};
use edge::{ApiError, Cursor, Json, Limit, Page, SignedIn};
use poem_openapi::param::{Path, Query as Parameter};
use poem_openapi::{Enum, Object, OpenApi};

use super::Tag;

pub(super) struct Api {
    pub(super) shared: super::Dependencies,
}

/// The answer to a problem of a message.
#[derive(Object)]
struct ChannelMessageResolve {
    /// `keep_desk` and `take_channel` decide all its clashes. `dismiss` leaves the rest of the message to be entered by hand.
    /// `accept` answers its `doubts`; an unknown status then counts as confirmed.
    action: ChannelMessageAction,
    /// For `map_room`: that of the problem.
    #[oai(validator(max_length = 100))]
    room_code: Option<String>,
    /// For `map_room`: the hotel's room type.
    #[oai(validator(max_length = 40))]
    room_type_id: Option<String>,
    /// For `set_rate`: any amount in the portal's currency, such as 100.00.
    channel_price: Option<Money>,
    /// For `set_rate`: its value in the hotel's currency.
    hotel_price: Option<Money>,
    /// For `accept`: the right amounts, which need `refunds:write`. One that is absent stays as it was read.
    amounts: Option<ChannelAmounts>,
    /// For `same_booking` and `other_booking`: that of the problem.
    #[oai(validator(max_length = 30))]
    reservation_id: Option<String>,
}

/// A way to resolve a message.
#[derive(Clone, Copy, Enum)]
#[oai(rename_all = "snake_case")]
enum ChannelMessageAction {
    Dismiss,
    MapRoom,
    SetRate,
    KeepDesk,
    TakeChannel,
    Accept,
    SameBooking,
    OtherBooking,
}

impl ChannelMessageResolve {
    fn into_contract(self) -> Result<Resolution, ApiError> {
        let missing = |at: &str| ApiError::unprocessable(at, "is required for this action");
        let price = |money: Option<Money>, at: &str| money.ok_or_else(|| missing(at))?.into_contract(at);
        Ok(match self.action {
            ChannelMessageAction::Dismiss => Resolution::Dismiss,
            ChannelMessageAction::MapRoom => Resolution::MapRoom {
                room: self.room_code.ok_or_else(|| missing("/room_code"))?,
                room_type: api_types::id_in_body(
                    &self.room_type_id.ok_or_else(|| missing("/room_type_id"))?,
                    "/room_type_id",
                )?,
            },
            ChannelMessageAction::SetRate => Resolution::SetRate(ExchangeRate {
                from: price(self.channel_price, "/channel_price")?,
                to: price(self.hotel_price, "/hotel_price")?,
            }),
            ChannelMessageAction::KeepDesk => Resolution::Pick(Side::Desk),
            ChannelMessageAction::TakeChannel => Resolution::Pick(Side::Portal),
            ChannelMessageAction::SameBooking | ChannelMessageAction::OtherBooking => Resolution::Pair {
                reservation: api_types::id_in_body(
                    &self.reservation_id.ok_or_else(|| missing("/reservation_id"))?,
                    "/reservation_id",
                )?,
                is_same: matches!(self.action, ChannelMessageAction::SameBooking),
            },
            ChannelMessageAction::Accept => Resolution::Accept(Box::new(
                self.amounts.map(ChannelAmounts::into_contract).transpose()?.unwrap_or_default(),
            )),
        })
    }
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
        #[oai(scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        /// The hotel
        hotel_id: Path<String>,
        /// Only those with this status
        status: Parameter<Option<ChannelMessageStatus>>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<ChannelMessage>>, ApiError> {
        let hotel = api_types::id_in_path(&hotel_id)?;
        let status = status.0.map(Into::into);
        let cursors = self.shared.cursors.of(&caller);
        let list = ("listChannelMessages", hotel, status);
        let request = ListMessages {
            hotel,
            status,
            after: cursors.decode(&list, cursor.0)?,
            limit: limit.0.get() as u32,
        };
        let page = self.shared.call(&caller.call(), request).await?;
        Ok(Json(
            Page::new(page.items, page.next.map(|next| cursors.encode(&list, &next)))
                .map(ChannelMessage::from),
        ))
    }

    /// Resolve a message from a portal
    ///
    /// Answers one of its `problems`, and returns the message after it was applied again. A room and a rate also hold for the later
    /// revisions of this booking. 404 if a later revision has replaced the message, and 409 if it has no such problem.
    #[oai(
        path = "/hotels/:hotel_id/channel-messages/:message_id/resolve",
        method = "post",
        operation_id = "resolveChannelMessage"
    )]
    async fn resolve(
        &self,
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        /// The hotel
        hotel_id: Path<String>,
        /// The message
        message_id: Path<String>,
        body: Json<ChannelMessageResolve>,
    ) -> Result<Json<ChannelMessage>, ApiError> {
        let hotel = api_types::id_in_path(&hotel_id)?;
        let message = api_types::id_in_path(&message_id)?;
        let call = caller.call();
        self.shared
            .call(&call, ResolveMessage { hotel, message, resolution: body.0.into_contract()? })
            .await?;
        Ok(Json(self.shared.call(&call, GetMessage { hotel, message, waits: true }).await?.into()))
    }
}
