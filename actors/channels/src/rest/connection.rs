//! A hotel's connection to a channel manager, and the webhook that the channel manager calls.

mod mapping;
mod status;

use api_types::{Body, Scoped, Update, id};
use contracts::channels::{
    CloseConnection, CompareConnection, Connection, Disconnect, GetConnection, GetWebhookSerial,
    PokeConnection, Refusal, ReplaceWebhookKey, UpdateConnection,
};
use contracts::reservations::{self, GetManagedHotel};
use domain::{Hotel, HotelId};
use edge::{ApiError, Caller, Expected, Json, NoContent, SignedIn, Unchecked, WithETag, problem_types};
use group::{Call, Failure};
use poem_openapi::OpenApi;
use poem_openapi::param::Query;
use use_cases::connection::{self, ChannelConnectionCreate, suggestions};

use self::mapping::{ChannelPreview, ConnectionSettings, check_ids};
use self::status::ChannelConnection;
use super::{Dependencies, Tag, problem};

/// The operations.
pub struct Api {
    pub(super) shared: Dependencies,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Channels")]
impl Api {
    /// Connect a channel manager
    ///
    /// Exchanges an invite code of Beds24 for tokens, and reads the account's listings. If that takes more than a few seconds, the
    /// `status` is still `connecting`. A refused code is the connection's `failure`. An existing connection keeps its mapping.
    /// The connection has not been tried against the live service of Beds24.
    #[oai(
        path = "/hotels/:hotel_id/channel-connection",
        method = "put",
        operation_id = "setChannelConnection"
    )]
    async fn set(
        &self,
        #[oai(scope = "GetConnection::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        access: Body<ChannelConnectionCreate>,
    ) -> Result<WithETag<ChannelConnection>, ApiError> {
        let call = caller.call();
        let client = &self.shared.client;
        // A token for all hotels also admits an id that none has.
        let hotel = self.hotel(&call, hotel).await?.id;
        if let Some(expected) = expect {
            match client.call(&call, GetConnection { hotel, waits: false }).await {
                Ok(stored) if stored.version == expected => {}
                Ok(_) | Err(Failure::Refused(Refusal::NoConnection)) => {
                    return Err(problem(Refusal::Changed).into());
                }
                Err(failure) => return Err(api_types::failed(failure)),
            }
        }
        let connected = connection::connect(client, &call, &self.shared.secrets, hotel, &access.0).await;
        Ok(self.shown(*connected.map_err(api_types::failed)?))
    }

    /// Get the connection to a channel manager
    ///
    /// With the channel manager's listings, the mapping, the backlog, the differences and any failure. Tokens are never returned.
    #[oai(
        path = "/hotels/:hotel_id/channel-connection",
        method = "get",
        operation_id = "getChannelConnection"
    )]
    async fn get(
        &self,
        #[oai(scope = "GetConnection::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
    ) -> Result<WithETag<ChannelConnection>, ApiError> {
        let request = GetConnection { hotel, waits: false };
        Ok(self.shown(*self.shared.call(&caller.call(), request).await?))
    }

    /// Map rooms and rates, or switch the connection
    ///
    /// While it is on, the availability, prices and restrictions of the mapped rooms are overwritten at the channel manager, and its
    /// bookings become reservations. A room that leaves the mapping is closed there.
    #[oai(
        path = "/hotels/:hotel_id/channel-connection",
        method = "patch",
        operation_id = "updateChannelConnection"
    )]
    async fn update(
        &self,
        #[oai(scope = "UpdateConnection::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        change: Unchecked<Update<ConnectionSettings>, true>,
    ) -> Result<WithETag<ChannelConnection>, ApiError> {
        let call = caller.call();
        let mut expect = expect;
        let mut new = <ConnectionSettings as input::Input>::blank();
        // The changes are merged with the mapping as read here, so no other change may happen in between.
        if change.0["mapping"].is_object() {
            match self.shared.client.call(&call, GetConnection { hotel, waits: false }).await {
                Ok(stored) => {
                    expect = expect.or(Some(stored.version));
                    new.mapping = stored.mapping.unwrap_or(new.mapping);
                }
                // The update reports that, after the faults of the body.
                Err(Failure::Refused(Refusal::NoConnection)) => {}
                Err(failure) => return Err(api_types::failed(failure)),
            }
        }
        let new = api_types::patched(new, &change)?;
        let mapping = change.sent("mapping", new.mapping);
        if let Some(mapping) = &mapping {
            check_ids(mapping, &self.hotel(&call, hotel).await?).map_err(api_types::invalid)?;
        }
        let request = UpdateConnection { hotel, mapping, is_on: change.sent("active", new.active), expect };
        Ok(self.shown(*self.shared.call(&call, request).await?))
    }

    /// Close the rooms and switch off
    ///
    /// Closes all nights of the mapped rooms at the channel manager, and removes their prices. The connection is on and `closing` until
    /// that was read back, which takes a few minutes, and then switches itself off. Setting `active` ends this at once.
    #[oai(
        path = "/hotels/:hotel_id/channel-connection/close",
        method = "post",
        operation_id = "closeChannelConnection"
    )]
    async fn close(
        &self,
        #[oai(scope = "CloseConnection::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
    ) -> Result<WithETag<ChannelConnection>, ApiError> {
        let request = CloseConnection { hotel, expect };
        Ok(self.shown(*self.shared.call(&caller.call(), request).await?))
    }

    /// Replace the key of the channel manager's webhook
    ///
    /// The old `webhook_url` stops working at once. Until the new one is entered at the channel manager, bookings arrive by polling.
    #[oai(
        path = "/hotels/:hotel_id/channel-connection/replace-webhook-key",
        method = "post",
        operation_id = "replaceChannelWebhookKey"
    )]
    async fn replace_webhook_key(
        &self,
        #[oai(scope = "ReplaceWebhookKey::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
    ) -> Result<WithETag<ChannelConnection>, ApiError> {
        let request = ReplaceWebhookKey { hotel, expect };
        Ok(self.shown(*self.shared.call(&caller.call(), request).await?))
    }

    /// Disconnect the channel manager
    ///
    /// Deletes the mapping and revokes the tokens. Reservations stay. The channel manager keeps selling with its last values.
    #[oai(
        path = "/hotels/:hotel_id/channel-connection",
        method = "delete",
        operation_id = "deleteChannelConnection"
    )]
    async fn remove(
        &self,
        #[oai(scope = "Disconnect::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
    ) -> Result<NoContent, ApiError> {
        self.shared.call(&caller.call(), Disconnect { hotel, expect }).await?;
        Ok(NoContent)
    }

    /// Preview what the channel manager gets
    ///
    /// 14 nights of each mapped room, and notes on all 500 nights that are sent. Without a stored mapping, one is suggested by names.
    /// 404 until a listing of the channel manager has been read.
    #[oai(
        path = "/hotels/:hotel_id/channel-connection/preview",
        method = "get",
        operation_id = "previewChannelConnection"
    )]
    async fn preview(
        &self,
        #[oai(scope = "GetConnection::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The first night; today by default. The preview stays within the nights that are sent.
        from: Query<Option<edge::Date>>,
    ) -> Result<Json<ChannelPreview>, ApiError> {
        let call = caller.call();
        let stored = self.shared.call(&call, GetConnection { hotel, waits: false }).await?;
        let hotel = self.hotel(&call, hotel).await?;
        let (property, mapping) = match connection::mapped(&stored) {
            Some((property, mapping)) => (property, mapping.clone()),
            None => suggestions::property(&hotel, &stored.properties)
                .map(|property| (property, suggestions::mapping(&hotel, property)))
                .ok_or_else(|| ApiError::not_found("No listing of the channel manager has been read."))?,
        };
        let from = from.0.map(api_types::contract_date);
        let rooms = connection::preview(&self.shared.client, &call, &hotel, (property, &mapping), from).await;
        let bookings = connection::preview_bookings(&self.shared.client, &call, &stored).await;
        Ok(Json(ChannelPreview::new(&hotel, &mapping, rooms.map_err(unknown_hotel)?, bookings)))
    }

    /// Compare with the channel manager now
    ///
    /// Has its listings read again. If the connection is on, all nights and bookings are compared too, as they are daily.
    /// The result is in the connection once `comparing` is false.
    #[oai(
        path = "/hotels/:hotel_id/channel-connection/compare",
        method = "post",
        operation_id = "compareChannelConnection"
    )]
    async fn compare(
        &self,
        #[oai(scope = "CompareConnection::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
    ) -> Result<NoContent, ApiError> {
        self.shared.call(&caller.call(), CompareConnection { hotel }).await?;
        Ok(NoContent)
    }

    /// Receive an event of a channel manager
    ///
    /// For the channel manager only, at the connection's `webhook_url`. The body is ignored: the call only has new bookings read
    /// sooner, so it cannot forge one.
    #[oai(path = "/webhooks/channels/:hotel_id", method = "post", operation_id = "receiveChannelEvent")]
    async fn webhook(
        &self,
        caller: Caller,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The secret in the address of the webhook
        #[oai(default, validator(max_length = 64))]
        key: Query<String>,
        _body: Vec<u8>,
    ) -> Result<NoContent, ApiError> {
        let unknown = || ApiError::not_found("There is no webhook at this address.");
        let serial = connection::webhook_serial(&self.shared.webhooks, hotel, &key.0).ok_or_else(unknown)?;
        let token = self.shared.credentials.service_token("channels", None).await;
        let token = token.map_err(|unavailable| ApiError::unavailable(unavailable.retry_after_secs))?;
        let call = Call { token: Some(token), ..caller.call() };
        if self.shared.call(&call, GetWebhookSerial { hotel }).await? != serial {
            return Err(unknown());
        }
        self.shared.call(&call, PokeConnection { hotel }).await?;
        Ok(NoContent)
    }
}

impl Api {
    async fn hotel(&self, call: &Call, hotel: HotelId) -> Result<Hotel, ApiError> {
        Ok(self.shared.client.call(call, GetManagedHotel { hotel }).await.map_err(unknown_hotel)?.hotel)
    }

    fn shown(&self, stored: Connection) -> WithETag<ChannelConnection> {
        let webhook_url = connection::webhook_url(&self.shared.public_url, &self.shared.webhooks, &stored);
        WithETag::new(stored.version.into(), ChannelConnection::new(stored, webhook_url))
    }
}

fn unknown_hotel(failure: Failure<reservations::Refusal>) -> ApiError {
    edge::api_error(failure, |refusal| api_types::refused(&problem_types::NOT_FOUND, &refusal))
}
