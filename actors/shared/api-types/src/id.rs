//! Ids in paths, bodies and responses.

use std::borrow::Cow;
use std::fmt::Display;
use std::str::FromStr;

use contracts::reservations::GetHotel;
use domain::{HotelId, ReservationId, StayId};
use edge::{ApiError, Problem, problem_types};
use group::{Call, Client};
use input::Value;
use poem::{Request, RequestBody};
use poem_openapi::registry::{MetaSchema, MetaSchemaRef};
use poem_openapi::types::{ParseError, ParseFromJSON, ParseResult, ToJSON, Type};
use poem_openapi::{ApiExtractor, ExtractParamOptions};

/// An id in a response. Its type gives the schema.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Id<T>(pub T);

/// An id in a path: `#[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>`. A malformed id is answered like an unknown one.
///
/// poem-openapi finds the parameters of a path by this name of their type.
#[derive(Debug)]
pub struct Path<T>(pub T);

/// The documentation of a type of ids.
pub trait Documented: FromStr + Display + Send + Sync {
    /// The description of a parameter that has none of its own.
    const NOUN: &str;
    const EXAMPLE: &str;
}

macro_rules! documented {
    ($($Type:ident: $noun:literal, $example:literal;)+) => {$(
        impl Documented for domain::$Type {
            const NOUN: &str = $noun;
            const EXAMPLE: &str = $example;
        }
    )+};
}

documented! {
    HotelId: "The hotel", "htl_4xwcbyb6wk952swa0432cf1xmw";
    RoomTypeId: "The room type", "rmt_5cejz05xht5gmej146s6jr410d";
    RatePlanId: "The rate plan", "rpl_23yrst4chn5kn0t78f603xzbcw";
    RoomId: "The room", "rom_4xwc7std0hk1dbs629dwg0njr2";
    InvoiceId: "The invoice or credit note", "inv_4xwc7std0hk1dbs629dwg0njr2";
    BlockId: "The block", "blk_4xwc7std0hk1dbs629dwg0njr2";
    EnquiryId: "The enquiry", "enq_4xwc7std0hk1dbs629dwg0njr2";
    FeedId: "The feed", "fed_4xwc7std0hk1dbs629dwg0njr2";
    ReservationId: "The reservation", "rsv_5c8tr7std0hk1dbs629dwg0njr";
    PaymentId: "The payment", "pay_145df0qqx8y8rb9kefcacry5t3";
    RefundId: "The refund", "ref_162gfsgtzjb48ey4hdd14htwf3";
    StayId: "The stay", "sty_5c8tr7std0hk1dbs629dwg0njr_1";
    ExtraId: "The extra", "ext_4xwc8tr7std0hk1dbs629dwg0n";
    UserId: "The user", "usr_1bjq85q8wn821ypk214y4km844";
    PhotoId: "The photo", "pho_4xwcbyb6wk952swa0432cf1xmw";
    GuestId: "The guest", "gue_4xwc7std0hk1dbs629dwg0njr2";
    CompanyId: "The company", "com_4xwc7std0hk1dbs629dwg0njr2";
    ReviewId: "The review", "rev_3k8tr7std0hk1dbs629dwg0njr";
    ChannelMessageId: "The message", "msg_4xwc7std0hk1dbs629dwg0njr2";
}

fn schema<T: Documented>() -> MetaSchema {
    // A prefix and 26 digits of base 32. Only a stay's id goes on, with its number.
    let (prefix, rest) = T::EXAMPLE.split_at(4);
    let (number, min, max) = if rest.contains('_') { ("_[0-9]{1,5}", 32, 36) } else { ("", 30, 30) };
    MetaSchema {
        pattern: Some(format!("^{prefix}[0-7][0-9a-hjkmnp-tv-z]{{25}}{number}$")),
        min_length: Some(min),
        max_length: Some(max),
        example: Some(T::EXAMPLE.into()),
        ..MetaSchema::new("string")
    }
}

impl<T: Documented> Type for Id<T> {
    const IS_REQUIRED: bool = true;
    edge::own_raw_value!();

    fn name() -> Cow<'static, str> {
        "string".into()
    }

    fn schema_ref() -> MetaSchemaRef {
        MetaSchemaRef::Inline(Box::new(schema::<T>()))
    }
}

impl<T: Documented> ToJSON for Id<T> {
    fn to_json(&self) -> Option<Value> {
        Some(self.0.to_string().into())
    }
}

impl<T: Documented> edge::WriteJson for Id<T> {
    fn write_json(&self, json: &mut Vec<u8>) {
        edge::write_json::write_text(&self.0, json);
    }
}

impl<T: Documented> ParseFromJSON for Id<T> {
    fn parse_from_json(value: Option<Value>) -> ParseResult<Self> {
        let id = value.as_ref().and_then(|value| value.as_str()?.parse().ok());
        id.map(Self).ok_or_else(|| ParseError::custom("not an id"))
    }
}

impl<'a, T: Documented> ApiExtractor<'a> for Path<T> {
    edge::parameter!(
        Path,
        String,
        MetaSchemaRef::Inline(Box::new(MetaSchema { description: Some(T::NOUN), ..schema::<T>() }))
    );

    async fn from_request(
        request: &'a Request,
        _: &mut RequestBody,
        options: ExtractParamOptions<String>,
    ) -> poem::Result<Self> {
        Ok(Self(id_in_path(request.raw_path_param(options.name).unwrap_or_default())?))
    }
}

/// Parses an id in a path. A malformed id is answered like an unknown one.
///
/// # Errors
/// 404.
pub fn id_in_path<I: FromStr>(text: &str) -> Result<I, ApiError> {
    text.parse().map_err(|_| ApiError::not_found("There is no resource with this id."))
}

/// The hotel in a path, for services that store something for a hotel but have no list of hotels.
///
/// # Errors
/// 404 if it does not exist.
pub async fn hotel_in_path(client: &Client, call: &Call, hotel: HotelId) -> Result<HotelId, ApiError> {
    let missing = |_| Problem::new(&problem_types::NOT_FOUND).detail("The hotel does not exist.");
    let found = client.call(call, GetHotel { hotel }).await;
    found.map(|_| hotel).map_err(|failure| edge::api_error(failure, missing))
}

/// Parses an id in a body or query; `pointer` names the field.
///
/// # Errors
/// 400 that names the field.
pub fn id_in_body<I: FromStr<Err = domain::IdError>>(text: &str, pointer: &str) -> Result<I, ApiError> {
    text.parse().map_err(|error: domain::IdError| ApiError::invalid(pointer, "not-an-id", error.to_string()))
}

/// The number of the stay in a path.
///
/// # Errors
/// 404, also for a stay of another reservation.
pub fn stay_in_path(reservation: ReservationId, stay: StayId) -> Result<u16, ApiError> {
    if stay.reservation != reservation {
        return Err(ApiError::not_found("The reservation has no stay with this id."));
    }
    Ok(stay.number)
}

/// The number of a stay in a body or query; `pointer` names the field.
///
/// # Errors
/// 422 for a stay of another reservation.
pub fn stay_in_body(reservation: ReservationId, stay: StayId, pointer: &str) -> Result<u16, ApiError> {
    if stay.reservation != reservation {
        return Err(ApiError::unprocessable(pointer, "unknown-stay", "not a stay of this reservation"));
    }
    Ok(stay.number)
}
