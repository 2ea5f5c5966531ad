//! The REST types of a mapping and its preview.

use contracts::channels::{Mapping, RateMapping, RoomMapping};
use contracts::reservations::{BookingPreview, DoubtfulPair};
use domain::Hotel;
use edge::{ApiError, Date};
use poem_openapi::Object;
use use_cases::channel_rates::{ChannelNight, Note};
use use_cases::connection::RoomPreview;

/// Changes. Absent members are unchanged.
#[derive(Object)]
#[oai(deny_unknown_fields)]
pub(super) struct ChannelConnectionUpdate {
    /// Replaces the whole mapping. Its listing changes only while the connection is off.
    pub mapping: Option<ChannelMapping>,
    /// Whether the connection is on. While it is off, the channel manager keeps selling with its last values.
    pub active: Option<bool>,
}

/// The room types and rate plans that a listing at the channel manager sells.
#[derive(Object)]
#[oai(deny_unknown_fields)]
pub(super) struct ChannelMapping {
    /// One of the connection's `listings`.
    #[oai(validator(min_length = 1, max_length = 64))]
    external_id: String,
    /// Each room at most once. Rooms with the same room type share its free rooms, and the first ones are offered first.
    #[oai(validator(max_items = 100))]
    rooms: Vec<ChannelRoomMapping>,
}

/// The room type of a room at the channel manager.
#[derive(Object)]
#[oai(deny_unknown_fields)]
struct ChannelRoomMapping {
    /// The room at the channel manager.
    #[oai(validator(min_length = 1, max_length = 64))]
    external_id: String,
    /// The room type.
    #[oai(validator(max_length = 30))]
    room_type_id: String,
    /// Each rate at most once. The room's other rates are closed.
    #[oai(validator(max_items = 100))]
    rates: Vec<ChannelRateMapping>,
}

/// The rate plan of a rate at the channel manager. It is priced for that rate's number of guests.
#[derive(Object)]
#[oai(deny_unknown_fields)]
struct ChannelRateMapping {
    /// The rate at the channel manager.
    #[oai(validator(min_length = 1, max_length = 64))]
    external_id: String,
    /// A rate plan of the room type.
    #[oai(validator(max_length = 30))]
    rate_plan_id: String,
}

impl ChannelMapping {
    pub fn new(mapping: &Mapping) -> Self {
        let rate = |rate: &RateMapping| ChannelRateMapping {
            external_id: rate.price.clone(),
            rate_plan_id: rate.rate_plan.to_string(),
        };
        let room = |room: &RoomMapping| ChannelRoomMapping {
            external_id: room.room.clone(),
            room_type_id: room.room_type.to_string(),
            rates: room.rates.iter().map(rate).collect(),
        };
        Self { external_id: mapping.property.clone(), rooms: mapping.rooms.iter().map(room).collect() }
    }

    /// Reads the ids. One that the hotel lacks would close the room or the rate without notice.
    pub fn checked(self, hotel: &Hotel) -> Result<Mapping, ApiError> {
        let mut rooms = Vec::new();
        for (at, room) in self.rooms.into_iter().enumerate() {
            let unknown =
                |member: &str, why: &str| ApiError::invalid(format!("/mapping/rooms/{at}/{member}"), why);
            let room_type =
                hotel.room_types.iter().find(|own| room.room_type_id.parse().ok() == Some(own.id));
            let room_type =
                room_type.ok_or_else(|| unknown("room_type_id", "not a room type of this hotel"))?;
            let mut rates = Vec::new();
            for (at, rate) in room.rates.into_iter().enumerate() {
                let Some(plan) = rate.rate_plan_id.parse().ok().and_then(|id| room_type.rate_plan(id)) else {
                    return Err(unknown(
                        &format!("rates/{at}/rate_plan_id"),
                        "not a rate plan of this room type",
                    ));
                };
                rates.push(RateMapping { price: rate.external_id, rate_plan: plan.id });
            }
            rooms.push(RoomMapping { room: room.external_id, room_type: room_type.id, rates });
        }
        Ok(Mapping { property: self.external_id, rooms })
    }
}

/// The values that a mapping sends.
#[derive(Object)]
pub(super) struct ChannelPreview {
    /// The stored mapping, or else a suggestion.
    mapping: ChannelMapping,
    /// The currency of the amounts.
    currency: String,
    /// The mapped rooms.
    rooms: Vec<ChannelPreviewRoom>,
    /// Only with a stored mapping, until the connection is first switched on. `compareChannelConnection` has them read again.
    #[oai(skip_serializing_if_is_none)]
    bookings: Option<ChannelPreviewBookings>,
}

/// What the channel manager's current and future bookings will become.
#[derive(Object)]
struct ChannelPreviewBookings {
    /// Those that the hotel does not have yet.
    new_count: u32,
    /// Those that it has, for example from an import. They are updated.
    known_count: u32,
    /// Those that resemble an import with another number. They will wait in the inbox.
    doubtful_count: u32,
    /// The first 200 pairs of those.
    pairs: Vec<ChannelPreviewPair>,
    /// Whether the channel manager has further bookings, which were not read.
    partial: bool,
}

/// A portal's booking, and an import that may be the same.
#[derive(Object)]
struct ChannelPreviewPair {
    /// The portal.
    channel: String,
    /// The id of the booking there.
    external_id: String,
    /// The imported reservation.
    reservation_id: String,
}

impl From<BookingPreview> for ChannelPreviewBookings {
    fn from(preview: BookingPreview) -> Self {
        let pair = |pair: DoubtfulPair| ChannelPreviewPair {
            channel: pair.channel,
            external_id: pair.id,
            reservation_id: pair.reservation.to_string(),
        };
        Self {
            new_count: preview.new,
            known_count: preview.known,
            doubtful_count: preview.doubtful,
            pairs: preview.pairs.into_iter().map(pair).collect(),
            partial: preview.is_partial,
        }
    }
}

/// The calendar of a room at the channel manager.
#[derive(Object)]
struct ChannelPreviewRoom {
    /// The room at the channel manager.
    external_id: String,
    /// One for each night.
    calendar: Vec<ChannelPreviewNight>,
    /// The ways in which its offers differ from the hotel's own.
    notes: Vec<ChannelPreviewNote>,
}

/// A night of a room at the channel manager.
#[derive(Object)]
struct ChannelPreviewNight {
    /// The date on which the night begins.
    date: Date,
    /// The rooms for sale.
    available: i32,
    /// The fewest nights of a stay.
    min_stay: u16,
    /// The most nights of a stay.
    max_stay: u16,
    /// Whether no stay can begin on this date.
    closed_to_arrival: bool,
    /// Whether no stay can end on this date.
    closed_to_departure: bool,
    /// The open rates.
    rates: Vec<ChannelPreviewRate>,
}

/// The price of a rate for one night.
#[derive(Object)]
struct ChannelPreviewRate {
    /// The rate at the channel manager.
    external_id: String,
    /// In minor units.
    amount: i64,
}

/// A way in which the channel manager's offers differ from the hotel's own.
#[derive(Object)]
#[oai(skip_serializing_if_is_none)]
struct ChannelPreviewNote {
    /// Of the room: `other_currency` (no price is sent), `fewer_units`, `shared` (other rooms have its room type, and the preview
    /// ignores their bookings), `stay_limits` (it has a stricter minimum or maximum stay of its own), `sleeps_more`,
    /// `stay_through` (the length of stay is checked on
    /// each night), or a rule that ARI cannot express. Of a rate: `not_on_sale`, `restricted` (closed where it is stricter than the
    /// room's other rates), `highest_occupancy` (some parties pay more), or `linked` (the channel manager derives it).
    kind: String,
    /// The rate at the channel manager.
    external_id: Option<String>,
}

impl ChannelPreview {
    pub fn new(
        hotel: &Hotel,
        mapping: &Mapping,
        rooms: Vec<RoomPreview<'_>>,
        bookings: Option<BookingPreview>,
    ) -> Self {
        let room = |preview: RoomPreview<'_>| ChannelPreviewRoom {
            external_id: preview.room.id.clone(),
            calendar: preview.projection.nights.into_iter().map(night).collect(),
            notes: preview.projection.notes.into_iter().map(note).collect(),
        };
        let rooms = rooms.into_iter().map(room).collect();
        Self {
            mapping: ChannelMapping::new(mapping),
            currency: hotel.currency.to_string(),
            rooms,
            bookings: bookings.map(Into::into),
        }
    }
}

fn night(ChannelNight { date, available, rates }: ChannelNight) -> ChannelPreviewNight {
    ChannelPreviewNight {
        date: api_types::date(date),
        available,
        min_stay: rates.min_stay,
        max_stay: rates.max_stay,
        closed_to_arrival: rates.closed_to_arrival,
        closed_to_departure: rates.closed_to_departure,
        rates: rates
            .prices
            .into_iter()
            .map(|(external_id, amount)| ChannelPreviewRate { external_id, amount })
            .collect(),
    }
}

fn note(note: Note) -> ChannelPreviewNote {
    let (kind, external_id) = match note {
        Note::OtherCurrency => ("other_currency", None),
        Note::FewerUnits { .. } => ("fewer_units", None),
        Note::Shared { .. } => ("shared", None),
        Note::StayLimits => ("stay_limits", None),
        Note::SleepsMore { .. } => ("sleeps_more", None),
        Note::StayThrough => ("stay_through", None),
        Note::NotOnSale { price } => ("not_on_sale", Some(price)),
        Note::Restricted { price, .. } => ("restricted", Some(price)),
        Note::HighestOccupancy { price } => ("highest_occupancy", Some(price)),
        Note::Linked { price } => ("linked", Some(price)),
        Note::Rule(rule) => (rule.as_str(), None),
    };
    ChannelPreviewNote { kind: kind.to_owned(), external_id }
}
