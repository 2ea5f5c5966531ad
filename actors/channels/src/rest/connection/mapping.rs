//! The REST types of a mapping and its preview.

use api_types::{Id, Schema};
use contracts::channels::Mapping;
use contracts::reservations::{BookingPreview, DoubtfulPair};
use domain::{Hotel, ReservationId};
use edge::Date;
use input::{Code, Faults, Input};
use poem_openapi::Object;
use use_cases::channel_rates::{ChannelNight, Note};
use use_cases::connection::RoomPreview;

/// A connection to a channel manager, as far as it can be changed.
#[derive(Input)]
#[input(name = "ChannelConnection")]
pub(super) struct ConnectionSettings {
    /// The listing and its rooms. The listing changes only while the connection is off.
    pub mapping: Mapping,
    /// Whether the connection is on. While it is off, the channel manager keeps selling with its last values.
    pub active: bool,
}

/// Refuses ids that the hotel lacks, which would close the room or the rate without notice.
pub(super) fn check_ids(mapping: &Mapping, hotel: &Hotel) -> Result<(), Faults> {
    let mut faults = Faults::default();
    for (index, room) in mapping.rooms.iter().enumerate() {
        let path = format!("mapping/room_mappings/{index}");
        let Some(room_type) = hotel.room_types.iter().find(|own| own.id == room.room_type) else {
            faults.require(&format!("{path}/room_type_id"), false, Code::new("refused-no-such-room-type"));
            continue;
        };
        for (index, rate) in room.rates.iter().enumerate() {
            let is_known = room_type.rate_plan(rate.rate_plan).is_some();
            let unknown = Code::new("refused-no-such-rate-plan");
            faults.require(&format!("{path}/rates/{index}/rate_plan_id"), is_known, unknown);
        }
    }
    faults.or(())
}

/// The values that a mapping sends.
#[derive(Object, edge::WriteJson)]
pub(super) struct ChannelPreview {
    /// The stored mapping, or else a suggestion.
    mapping: Schema<Mapping>,
    /// The currency of the amounts.
    currency: String,
    /// The mapped rooms.
    room_previews: Vec<ChannelPreviewRoom>,
    /// Only with a stored mapping, until the connection is first switched on. `compareChannelConnection` has them read again.
    #[oai(skip_serializing_if_is_none)]
    bookings: Option<ChannelPreviewBookings>,
}

/// The outcome of importing the channel manager's current and future bookings.
#[derive(Object, edge::WriteJson)]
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
#[derive(Object, edge::WriteJson)]
struct ChannelPreviewPair {
    /// The portal.
    channel: String,
    /// The id of the booking there.
    external_id: String,
    /// The imported reservation.
    reservation_id: Id<ReservationId>,
}

impl From<BookingPreview> for ChannelPreviewBookings {
    fn from(preview: BookingPreview) -> Self {
        let pair = |pair: DoubtfulPair| ChannelPreviewPair {
            channel: pair.channel,
            external_id: pair.id,
            reservation_id: Id(pair.reservation),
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
#[derive(Object, edge::WriteJson)]
struct ChannelPreviewRoom {
    /// The room at the channel manager.
    external_id: String,
    /// One for each night.
    calendar: Vec<ChannelPreviewNight>,
    /// The ways in which its offers differ from the hotel's own.
    notes: Vec<ChannelPreviewNote>,
}

/// A night of a room at the channel manager.
#[derive(Object, edge::WriteJson)]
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
#[derive(Object, edge::WriteJson)]
struct ChannelPreviewRate {
    /// The rate at the channel manager.
    external_id: String,
    /// In minor units.
    amount: i64,
}

/// A way in which the channel manager's offers differ from the hotel's own.
#[derive(Object, edge::WriteJson)]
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
        Self {
            mapping: mapping.clone().into(),
            currency: hotel.currency.to_string(),
            room_previews: rooms.into_iter().map(room).collect(),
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
