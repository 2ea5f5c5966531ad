//! The reservations of portals. They go through the inbox of `channels`, and the response waits for the result.

use api_types::channel_message::ChannelMessage;
use api_types::{Body, Scoped, id, scope};
use contracts::channels::{
    self, AwaitBooking, CHANNEL_NIGHTS_MAX, ChannelBooking, ChannelPayment, ChannelStatus, ChannelTouristTax,
    DeliverBooking, Delivery, IncludedCharge, MessageStatus, TOURIST_TAX_NAME, VirtualCard,
};
use contracts::reservations::{GetChannelReservation, Guest, Refusal, Reservation};
use domain::{Date, HotelId, Money};
use edge::{ApiError, Expected, Json, SignedIn, WithETag};
use group::{Call, Failure};
use input::{Code, Faults, Input, Int, List, Text};
use poem::http::StatusCode;
use poem::{IntoResponse, Response};
use poem_openapi::param::Path;
use poem_openapi::registry::{MetaResponses, Registry};
use poem_openapi::{ApiResponse, Object, OpenApi};

use crate::reservation::response::{ReservationResponse, Warning};
use crate::{Shared, Tag, problem};

pub(crate) struct Api(pub Shared);

/// The greatest integer that every JSON parser reads exactly.
const EXACT_MAX: i64 = 9_007_199_254_740_991;

/// A text as the portal has it. It is cleaned and not refused, because the guest has booked already.
type Raw<const MAX: usize> = input::Secret<0, MAX>;

/// A reservation as a portal has it.
#[derive(Input)]
#[input(check = Self::check_dates)]
struct ChannelReservation {
    /// Grows with each change at the portal. A revision that is not higher than the last one changes nothing.
    #[input(Int<0, EXACT_MAX>)]
    revision: i64,
    /// Its status there. A `requested` one holds its rooms, and makes no reservation until it is confirmed.
    status: ChannelStatus,
    /// The guest. No mail is sent.
    guest: ChannelGuest,
    /// The guest's requests. Card numbers are masked, and the first 1,000 characters are kept.
    #[input(Option<Raw<20_000>>)]
    requests: Option<String>,
    /// One for each room. A cancellation may have none.
    #[input(List<ChannelStay, 0, 50>)]
    stays: Vec<ChannelStay>,
    /// Whether the portal has collected the total, or the fee of a cancellation. Otherwise the hotel collects it.
    #[input(default)]
    paid_at_channel: bool,
    /// The amount that the portal collects, if it is not the total. It overrides `paid_at_channel`, and the guest pays the rest.
    collected: Option<Money>,
    /// Whether the hotel charges a virtual card of the portal, and not the guest. It overrides `paid_at_channel`. Never send its number.
    #[input(default)]
    virtual_card: bool,
    /// The amount on that card, if it is not the total.
    virtual_card_total: Option<Money>,
    /// The first day on which that card can be charged. By default, the day of arrival.
    virtual_card_from: Option<Date>,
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
#[derive(Input)]
struct ChannelGuest {
    /// The full name.
    #[input(Option<Raw<1000>>)]
    name: Option<String>,
    /// The email address.
    #[input(Option<Raw<1000>>)]
    email: Option<String>,
    /// The phone number.
    #[input(Option<Raw<1000>>)]
    phone: Option<String>,
    /// Ignored, because the portal writes to the guest.
    #[input(Option<Raw<1000>>)]
    language: Option<String>,
    /// The country of residence (ISO 3166-1 alpha-2, in any case), for statistics.
    #[input(Option<Raw<1000>>)]
    country: Option<String>,
}

/// One room of a portal's reservation.
#[derive(Input)]
struct ChannelStay {
    /// The room type. If the hotel has none with this id, staff maps it.
    #[input(Raw<100>)]
    room_type_id: String,
    /// The rate plan, for the meals and the cancellation policy. If it is absent or unknown, the first of the room type.
    #[input(Option<Raw<100>>)]
    rate_plan_id: Option<String>,
    /// The date of the first night.
    check_in: Date,
    /// The day after the last night, at most 360 nights after the first arrival.
    check_out: Date,
    /// The number of adults.
    #[input(Int<0, 1000>)]
    adults: u32,
    /// The age of each child.
    #[input(List<Int<0, 255>, 0, 100>, sparse)]
    children: Vec<u8>,
    /// The price of all nights, with all taxes other than those that are paid at the hotel.
    total: Money,
    /// The price of each night, in the unit of `total.amount`. They share the total in this proportion, and by default equally.
    #[input(List<input::Money<0, EXACT_MAX>, 0, 360>, sparse)]
    night_amounts: Vec<i64>,
    /// Who sleeps there, if that is not the guest who has booked.
    #[input(Option<Raw<1000>>)]
    guest_name: Option<String>,
}

impl ChannelReservation {
    fn check_dates(&self, faults: &mut Faults) {
        let Some(start) = self.stays.iter().map(|stay| stay.check_in).min() else { return };
        for (nth, stay) in self.stays.iter().enumerate() {
            let path = format!("stays/{nth}/check_out");
            faults.require(&path, stay.check_in < stay.check_out, Code::new("invalid-stay-backwards"));
            let too_long = Code::new("invalid-too-many-nights").with("max", CHANNEL_NIGHTS_MAX);
            faults.require(&path, stay.check_out <= start.plus_days(CHANNEL_NIGHTS_MAX), too_long);
        }
    }

    fn into_contract(self, channel: String, id: String) -> ChannelBooking {
        let ChannelGuest { name, email, phone, country, .. } = self.guest;
        let collects_all = self.paid_at_channel && self.collected.is_none();
        let tax = |amount| IncludedCharge { is_tourist_tax: true, name: TOURIST_TAX_NAME.to_owned(), amount };
        let booking = ChannelBooking {
            channel,
            id,
            revision: self.revision.unsigned_abs(),
            status: self.status,
            guest: Guest { name: name.unwrap_or_default(), email, phone },
            country,
            requests: self.requests,
            stays: self.stays.into_iter().map(ChannelStay::into_contract).collect(),
            cancellation_fee: self.cancellation_fee,
            commission: self.commission,
            collected: self.collected,
            paid: self.paid,
            included: self.included_tourist_tax.map(tax).into_iter().collect(),
            card: VirtualCard { amount: self.virtual_card_total, chargeable_from: self.virtual_card_from },
            doubts: Vec::new(),
            is_history: false,
            payment: match (self.virtual_card, collects_all) {
                (true, _) => ChannelPayment::VirtualCard,
                (false, true) => ChannelPayment::AtChannel,
                (false, false) => ChannelPayment::AtHotel,
            },
            tourist_tax: self.tourist_tax.unwrap_or_default(),
        };
        booking.cleaned()
    }
}

impl ChannelStay {
    fn into_contract(self) -> channels::ChannelStay {
        channels::ChannelStay {
            key: None,
            room_type: self.room_type_id.parse().ok(),
            room: self.room_type_id,
            rate_plan: self.rate_plan_id.and_then(|id| id.parse().ok()),
            check_in: self.check_in,
            check_out: self.check_out,
            adults: self.adults,
            children: self.children,
            total: self.total,
            nights: self.night_amounts,
            guest_name: self.guest_name,
        }
    }
}

/// A portal's booking: either the members of its `Reservation`, or only `channel_message`.
#[derive(Object, edge::WriteJson)]
#[oai(rename = "ChannelDelivery")]
struct Waiting {
    /// Its message in the inbox, if that waits or has made no reservation.
    channel_message: ChannelMessage,
}

/// 200 with a reservation, or 202 with a message.
struct Delivered(Response);

impl Delivered {
    fn waiting(message: channels::ChannelMessage) -> Self {
        let body = Json(Waiting { channel_message: message.into() });
        Self(body.with_status(StatusCode::ACCEPTED).into_response())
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
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The name of the portal, in reports: `booking.com`
        #[oai(validator(min_length = 1, max_length = 100))]
        channel: Path<String>,
        /// The id of the reservation at the portal
        #[oai(validator(min_length = 1, max_length = 100))]
        external_id: Path<String>,
        delivered: Body<ChannelReservation>,
    ) -> Result<Delivered, ApiError> {
        let named = named(hotel, channel.0, external_id.0)?;
        let call = caller.call();
        let client = &self.0.client;
        let GetChannelReservation { hotel, channel, id } = named.clone();
        let booking = delivered.0.into_contract(channel.clone(), id.clone());
        if expect.is_some()
            && self.find(&call, named.clone()).await?.map(|reservation| reservation.version) != expect
        {
            return Err(problem(Refusal::Changed).into());
        }
        let delivery =
            client.call(&call, DeliverBooking { hotel, booking, expect }).await.map_err(inbox_error)?;
        let request = AwaitBooking { hotel, channel, id, waits: true };
        let message = client.call(&call, request).await.map_err(inbox_error)?;
        let outcome = &message.outcome;
        let is_new = delivery == Delivery::Stored;
        if outcome.owner.as_ref().is_some_and(|owner| !message.origin.may_revise(owner)) {
            let scope = contracts::scope::DESK_WRITE.to_owned();
            return Err(problem(Refusal::MissingScope { scope }).into());
        }
        if message.status == MessageStatus::Dismissed && outcome.owner.is_none() {
            return Err(problem(Refusal::NoSuchHotel).into());
        }
        let reservation = if message.status.is_open() { None } else { self.find(&call, named).await? };
        let Some(reservation) = reservation else { return Ok(Delivered::waiting(message)) };
        let warnings = [
            (outcome.is_overbooked && is_new, Warning::Overbooked),
            (outcome.is_too_late, Warning::NotApplied),
            (outcome.is_old || !is_new, Warning::OldRevision),
        ];
        let warnings = warnings.into_iter().filter_map(|(applies, warning)| applies.then_some(warning));
        Ok(self.applied(&call, reservation, warnings.collect()).await)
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
        #[oai(scope = "GetChannelReservation::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The name of the portal, in reports: `booking.com`
        #[oai(validator(min_length = 1, max_length = 100))]
        channel: Path<String>,
        /// The id of the reservation at the portal
        #[oai(validator(min_length = 1, max_length = 100))]
        external_id: Path<String>,
    ) -> Result<Delivered, ApiError> {
        let named = named(hotel, channel.0, external_id.0)?;
        let call = caller.call();
        if let Some(reservation) = self.find(&call, named.clone()).await? {
            return Ok(self.applied(&call, reservation, Vec::new()).await);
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
            other => other.map(Some).map_err(api_types::failed),
        }
    }

    async fn applied(&self, call: &Call, reservation: Reservation, warnings: Vec<Warning>) -> Delivered {
        Delivered(self.0.with_warnings(call, reservation, warnings).await.into_response())
    }
}

fn named(hotel: HotelId, channel: String, id: String) -> Result<GetChannelReservation, ApiError> {
    let mut faults = Faults::default();
    let mut read = |name, text: String| faults.at(name, |faults| Text::<1, 100>::read(&text.into(), faults));
    let named =
        GetChannelReservation { hotel, channel: read("channel", channel), id: read("external_id", id) };
    faults.or(named).map_err(api_types::invalid)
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
