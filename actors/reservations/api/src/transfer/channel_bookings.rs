//! The reservations of portals. They go through the inbox of `channels`, and the response waits for the result.

use api_types::channel_message::ChannelMessage;
use api_types::{Money, scope};
use contracts::channels::{
    self, AwaitBooking, CHANNEL_NIGHTS_MAX, ChannelBooking, ChannelPayment, DeliverBooking, Delivery,
    IncludedCharge, MessageStatus, TOURIST_TAX_NAME, VirtualCard,
};
use contracts::reservations::{GetChannelReservation, Guest, Refusal, Reservation};
use domain::Date;
use edge::{ApiError, IfMatch, Json, SignedIn, WithETag};
use group::{Call, Failure};
use poem::http::StatusCode;
use poem::{IntoResponse, Response};
use poem_openapi::param::{Header, Path};
use poem_openapi::registry::{MetaResponses, Registry};
use poem_openapi::{ApiResponse, Enum, Object, OpenApi};

use crate::reservation::operations::line;
use crate::reservation::response::{ReservationResponse, Warning};
use crate::{Shared, Tag, expected_version, problem};

pub(crate) struct Api(pub Shared);

/// The status of a reservation at its portal.
#[derive(Debug, Clone, Copy, Enum)]
#[oai(rename_all = "snake_case", remote = "channels::ChannelStatus")]
enum ChannelStatus {
    Confirmed,
    Cancelled,
    Requested,
    NoShow,
}

/// Who collects the tourist tax of a portal's reservation.
#[derive(Debug, Clone, Copy, Enum)]
#[oai(rename_all = "snake_case", remote = "channels::ChannelTouristTax")]
enum ChannelTouristTax {
    AsConfigured,
    InTotal,
    AtHotel,
    RemittedByChannel,
}

/// A reservation as a portal has it.
#[derive(Object)]
struct ChannelReservation {
    /// Grows with each change at the portal. A revision that is not higher than the last one changes nothing.
    #[oai(validator(minimum(value = "0"), maximum(value = "9007199254740991")))]
    revision: u64,
    /// Its status there. A `requested` one holds its rooms, and makes no reservation until it is confirmed.
    status: ChannelStatus,
    /// The guest. No mail is sent.
    guest: ChannelGuest,
    /// The guest's requests. Card numbers are masked, and the first 1,000 characters are kept.
    #[oai(validator(min_length = 0, max_length = 20000))]
    requests: Option<String>,
    /// One for each room. A cancellation may have none.
    #[oai(validator(max_items = 50))]
    stays: Vec<ChannelStay>,
    /// Whether the portal has collected the total, or the fee of a cancellation. Otherwise the hotel collects it.
    #[oai(default)]
    paid_at_channel: bool,
    /// The amount that the portal collects, if it is not the total. It overrides `paid_at_channel`, and the guest pays the rest.
    collected: Option<Money>,
    /// Whether the hotel charges a virtual card of the portal, and not the guest. It overrides `paid_at_channel`. Never send its number.
    #[oai(default)]
    virtual_card: bool,
    /// The amount on that card, if it is not the total.
    virtual_card_total: Option<Money>,
    /// The first day on which that card can be charged. By default, the day of arrival.
    virtual_card_from: Option<edge::Date>,
    /// The amount that the guest has paid to the hotel at the channel manager, less refunds. By default 0, or as before if there are no `stays`.
    paid: Option<Money>,
    /// The tourist tax within the totals. It replaces the hotel's own.
    included_tourist_tax: Option<Money>,
    /// `in_total`: the totals contain it. `at_hotel`: the guest pays it there. `remitted_by_channel`: the portal pays it to the authority,
    /// and the totals do not contain it. By default it is as in the hotel's own prices.
    tourist_tax: Option<ChannelTouristTax>,
    /// The portal's commission. It is credited to the portal's account.
    commission: Option<Money>,
    /// The fee for all rooms that are cancelled or dropped so far, or for a no-show. Without it there is none, and staff gets a task if the
    /// rate plan's policy has one.
    cancellation_fee: Option<Money>,
}

/// The guest of a portal's reservation. A value that is empty or invalid is left out.
#[derive(Object)]
struct ChannelGuest {
    /// The full name.
    #[oai(validator(max_length = 1000))]
    name: Option<String>,
    /// The email address.
    #[oai(validator(max_length = 1000))]
    email: Option<String>,
    /// The phone number.
    #[oai(validator(max_length = 1000))]
    phone: Option<String>,
    /// Ignored, because the portal writes to the guest.
    #[oai(validator(max_length = 1000))]
    language: Option<String>,
    /// The country of residence (ISO 3166-1 alpha-2, in any case), for statistics.
    #[oai(validator(max_length = 1000))]
    country: Option<String>,
}

/// One room of a portal's reservation.
#[derive(Object)]
struct ChannelStay {
    /// The room type. If the hotel has none with this id, staff maps it.
    #[oai(validator(max_length = 100))]
    room_type_id: String,
    /// The rate plan, for the meals and the cancellation policy. If it is absent or unknown, the first of the room type.
    #[oai(validator(max_length = 100))]
    rate_plan_id: Option<String>,
    /// The date of the first night.
    check_in: edge::Date,
    /// The day after the last night, at most 360 nights after the first arrival.
    check_out: edge::Date,
    /// The number of adults.
    #[oai(validator(minimum(value = "0"), maximum(value = "1000")))]
    adults: u32,
    /// The age of each child.
    #[oai(validator(max_items = 100))]
    children: Option<Vec<u8>>,
    /// The price of all nights, with all taxes other than those that are paid at the hotel.
    total: Money,
    /// The price of each night, in the unit of `total.amount`. They share the total in this proportion, and by default equally.
    #[oai(validator(max_items = 360, minimum(value = "0"), maximum(value = "9007199254740991")))]
    nights: Option<Vec<i64>>,
    /// Who sleeps there, if that is not the guest who has booked.
    #[oai(validator(max_length = 1000))]
    guest_name: Option<String>,
}

impl ChannelReservation {
    fn into_contract(self, channel: String, id: String) -> Result<ChannelBooking, ApiError> {
        let start =
            self.stays.iter().map(|stay| api_types::contract_date(stay.check_in)).min().unwrap_or(Date(0));
        let stays = self.stays.into_iter().enumerate().map(|(nth, stay)| stay.into_contract(nth, start));
        let ChannelGuest { name, email, phone, country, .. } = self.guest;
        let collects_all = self.paid_at_channel && self.collected.is_none();
        let read = |money: Option<Money>, at: &str| money.map(|money| money.into_contract(at)).transpose();
        let tax = |amount| IncludedCharge { is_tourist_tax: true, name: TOURIST_TAX_NAME.to_owned(), amount };
        let booking = ChannelBooking {
            channel,
            id,
            revision: self.revision,
            status: self.status.into(),
            guest: Guest { name: name.unwrap_or_default(), email, phone },
            country,
            requests: self.requests,
            stays: stays.collect::<Result<_, _>>()?,
            cancellation_fee: read(self.cancellation_fee, "/cancellation_fee")?,
            commission: read(self.commission, "/commission")?,
            collected: read(self.collected, "/collected")?,
            paid: read(self.paid, "/paid")?,
            included: read(self.included_tourist_tax, "/included_tourist_tax")?
                .map(tax)
                .into_iter()
                .collect(),
            card: VirtualCard {
                amount: read(self.virtual_card_total, "/virtual_card_total")?,
                chargeable_from: self.virtual_card_from.map(api_types::contract_date),
            },
            doubts: Vec::new(),
            is_history: false,
            payment: match (self.virtual_card, collects_all) {
                (true, _) => ChannelPayment::VirtualCard,
                (false, true) => ChannelPayment::AtChannel,
                (false, false) => ChannelPayment::AtHotel,
            },
            tourist_tax: self.tourist_tax.map(Into::into).unwrap_or_default(),
        };
        Ok(booking.cleaned())
    }
}

impl ChannelStay {
    /// `start` is the first arrival.
    fn into_contract(self, nth: usize, start: Date) -> Result<channels::ChannelStay, ApiError> {
        let [check_in, check_out] = [self.check_in, self.check_out].map(api_types::contract_date);
        if check_out <= check_in || check_out > start.plus_days(CHANNEL_NIGHTS_MAX) {
            let why = "must be after check_in, and at most 360 nights after the first arrival";
            return Err(ApiError::invalid(format!("/stays/{nth}/check_out"), why));
        }
        Ok(channels::ChannelStay {
            key: None,
            room_type: self.room_type_id.parse().ok(),
            room: self.room_type_id,
            rate_plan: self.rate_plan_id.and_then(|id| id.parse().ok()),
            check_in,
            check_out,
            adults: self.adults,
            children: self.children.unwrap_or_default(),
            total: self.total.into_contract(&format!("/stays/{nth}/total"))?,
            nights: self.nights.unwrap_or_default(),
            guest_name: self.guest_name,
        })
    }
}

/// A portal's booking: either the members of its `Reservation`, or only `channel_message`.
#[derive(Object)]
#[oai(rename = "ChannelDelivery")]
struct Waiting {
    /// Its message in the inbox, if that waits or has made no reservation.
    channel_message: ChannelMessage,
}

/// 200 with a reservation, or 202 with a message.
struct Delivered(Response);

impl Delivered {
    fn waiting(message: channels::ChannelMessage) -> Self {
        Self(
            Json(Waiting { channel_message: message.into() })
                .with_status(StatusCode::ACCEPTED)
                .into_response(),
        )
    }
}

impl IntoResponse for Delivered {
    fn into_response(self) -> Response {
        self.0
    }
}

impl ApiResponse for Delivered {
    fn meta() -> MetaResponses {
        let mut meta = <WithETag<Waiting> as ApiResponse>::meta();
        let success = &mut meta.responses[0];
        (success.status, success.status_range) = (None, Some("2XX".to_owned()));
        success.description = "200 with the reservation, or 202 with its message in the inbox";
        success.headers.iter_mut().for_each(|header| header.required = false);
        meta
    }

    /// Generated clients read all successes as one type, so its schema has the members of both bodies, and requires none.
    fn register(registry: &mut Registry) {
        <WithETag<ReservationResponse> as ApiResponse>::register(registry);
        <WithETag<Waiting> as ApiResponse>::register(registry);
        let members = registry.schemas["Reservation"].properties.clone();
        if let Some(schema) = registry.schemas.get_mut("ChannelDelivery") {
            schema.required.clear();
            // Each operation registers it.
            schema.properties.truncate(1);
            schema.properties.extend(members);
        }
    }
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Hotels")]
impl Api {
    /// Deliver a portal's reservation
    ///
    /// Creates, changes or cancels it, with the portal's own prices. Safe to repeat, and in any order. A revision applies only its
    /// differences from the last one, so the desk's changes stay, and it never refunds or charges. Restrictions do not apply. If
    /// no room is left, it is still recorded: `warnings` has `overbooked`, and the hotel is mailed. Once the guest has arrived, a
    /// cancellation no longer changes the stay, and after the stay no revision does: `warnings` then has `not_applied`.
    ///
    /// 202 returns the stored `channel_message` instead, which need not be sent again. It waits for staff if it has an unknown room type,
    /// another currency, or a change that clashes with the desk's, and while it is `requested`. Its known rooms are taken meanwhile.
    ///
    /// More than 60 nights or 10 rooms become several reservations, with the references `ID`, `ID/part-2` and so on. The response is the first,
    /// and `If-Match` takes its `ETag`.
    ///
    /// A reservation that another client or the hotel's connection has delivered gets 403, unless the token also has `desk:write`.
    #[oai(
        path = "/hotels/:hotel_id/channel-reservations/:channel/:external_id",
        method = "put",
        operation_id = "putChannelReservation"
    )]
    async fn put(
        &self,
        #[oai(scope = "scope::CHANNEL_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The hotel
        hotel_id: Path<String>,
        /// The name of the portal, in reports: `booking.com`
        #[oai(validator(min_length = 1, max_length = 100))]
        channel: Path<String>,
        /// The id of the reservation at the portal
        #[oai(validator(min_length = 1, max_length = 100))]
        external_id: Path<String>,
        delivered: Json<ChannelReservation>,
    ) -> Result<Delivered, ApiError> {
        let named = named(&hotel_id, channel.0, external_id.0)?;
        let call = caller.call();
        let client = &self.0.client;
        let GetChannelReservation { hotel, channel, id } = named.clone();
        let booking = delivered.0.into_contract(channel.clone(), id.clone())?;
        let expect = expected_version(if_match.0.as_ref())?;
        if expect.is_some() && self.find(&call, named.clone()).await?.map(|found| found.version) != expect {
            return Err(problem(Refusal::Changed).into());
        }
        let delivery =
            client.call(&call, DeliverBooking { hotel, booking, expect }).await.map_err(inbox_error)?;
        let message = client
            .call(&call, AwaitBooking { hotel, channel, id, waits: true })
            .await
            .map_err(inbox_error)?;
        let outcome = &message.outcome;
        let is_new = delivery == Delivery::Stored;
        if outcome.owner.as_ref().is_some_and(|owner| !message.origin.may_revise(owner)) {
            return Err(
                problem(Refusal::MissingScope { scope: contracts::scope::DESK_WRITE.to_owned() }).into()
            );
        }
        if message.status == MessageStatus::Dismissed && outcome.owner.is_none() {
            return Err(problem(Refusal::NoSuchHotel).into());
        }
        let found = if message.status.is_open() { None } else { self.find(&call, named).await? };
        let Some(found) = found else { return Ok(Delivered::waiting(message)) };
        let warnings = [
            (outcome.is_overbooked && is_new, Warning::Overbooked),
            (outcome.is_too_late, Warning::NotApplied),
            (outcome.is_old || !is_new, Warning::OldRevision),
        ];
        let warnings = warnings.into_iter().filter_map(|(applies, warning)| applies.then_some(warning));
        Ok(self.applied(&call, found, warnings.collect()).await)
    }

    /// Get a portal's reservation
    ///
    /// With `channel:write`, one that you have delivered; with `reservations:read`, any of the hotel's. The further parts of a long
    /// or large one have the ids `ID%2Fpart-2` and so on. 202 returns its message, if that has made no reservation.
    #[oai(
        path = "/hotels/:hotel_id/channel-reservations/:channel/:external_id",
        method = "get",
        operation_id = "getChannelReservation"
    )]
    async fn get(
        &self,
        #[oai(scope = "scope::CHANNEL_WRITE", scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        /// The hotel
        hotel_id: Path<String>,
        /// The name of the portal, in reports: `booking.com`
        #[oai(validator(min_length = 1, max_length = 100))]
        channel: Path<String>,
        /// The id of the reservation at the portal
        #[oai(validator(min_length = 1, max_length = 100))]
        external_id: Path<String>,
    ) -> Result<Delivered, ApiError> {
        let named = named(&hotel_id, channel.0, external_id.0)?;
        let call = caller.call();
        if let Some(found) = self.find(&call, named.clone()).await? {
            return Ok(self.applied(&call, found, Vec::new()).await);
        }
        let GetChannelReservation { hotel, channel, id } = named;
        let message = self.0.client.call(&call, AwaitBooking { hotel, channel, id, waits: false }).await;
        message.map(Delivered::waiting).map_err(inbox_error)
    }
}

impl Api {
    async fn find(&self, call: &Call, named: GetChannelReservation) -> Result<Option<Reservation>, ApiError> {
        match self.0.client.call(call, named).await {
            Err(Failure::Refused(Refusal::NoSuchReservation)) => Ok(None),
            other => other.map(Some).map_err(|failure| edge::api_error(failure, problem)),
        }
    }

    async fn applied(&self, call: &Call, found: Reservation, warnings: Vec<Warning>) -> Delivered {
        let version = found.version.into();
        Delivered(
            WithETag::new(version, self.0.response(call, found).await.with_warnings(warnings))
                .into_response(),
        )
    }
}

fn named(hotel: &str, channel: String, id: String) -> Result<GetChannelReservation, ApiError> {
    let filled = |text: String, at: &str| line(Some(text), at).map(Option::unwrap_or_default);
    Ok(GetChannelReservation {
        hotel: api_types::id_in_path(hotel)?,
        channel: filled(channel, "/channel")?,
        id: filled(id, "/external_id")?,
    })
}

fn inbox_error(failure: Failure<channels::Refusal>) -> ApiError {
    edge::api_error(failure, |refusal| {
        problem(match refusal {
            channels::Refusal::NotYourHotel => Refusal::NotYourHotel,
            channels::Refusal::MissingScope { scope } => Refusal::MissingScope { scope },
            channels::Refusal::Changed => Refusal::Changed,
            _ => Refusal::NoSuchReservation,
        })
    })
}
