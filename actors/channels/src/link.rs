//! The stored record of a connection to a channel manager.

use std::collections::{BTreeMap, BTreeSet};

use contracts::channels::{
    BookingScan, ConnectionFailure, Credits, Mapping, Provider, RoomMapping, SENT_NIGHTS,
};
use contracts::reservations::{BookingPreview, Nights};
use domain::{Currency, Date};
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

pub(crate) const ALL_NIGHTS: Nights = Nights { from: Date(i32::MIN), to: Date(i32::MAX) };

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Link {
    pub provider: Provider,
    pub version: u32,
    /// The group's generation in which the values at the channel manager were known.
    pub generation: u32,
    pub mapping: Option<Mapping>,
    /// Rooms that have left the mapping, until they are closed.
    pub retired: BTreeSet<String>,
    pub is_on: bool,
    /// Whether all rooms are sent as closed, in order to switch off.
    pub is_closing: bool,
    pub webhook_serial: u32,
    /// The last known date and currency of the hotel.
    pub today: Option<Date>,
    pub currency: Option<Currency>,
    pub running: Option<Running>,
    pub routine_at: Timestamp,
    /// The one timer that is not obsolete.
    pub timer_at: Option<Timestamp>,
    pub share: Share,
    pub access: Access,
    pub sending: Sending,
    pub reading: Reading,
    pub comparison: Comparison,
    pub health: Health,
}

/// The means to call the channel manager.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Access {
    /// An invite code that is not exchanged yet, sealed.
    pub code: Option<String>,
    /// The adapter's tokens, sealed.
    pub credential: Option<String>,
    /// Whether the properties were read with these tokens, which shows that they have all scopes.
    pub is_verified: bool,
}

/// The nights that may differ at the channel manager.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Sending {
    /// The changes since the last exchange began.
    pub changed: Spans,
    /// Earlier changes that are not sent yet.
    pub backlog: Spans,
    /// The rooms whose backlog may close a night.
    pub urgent: BTreeSet<String>,
    /// The nights to read back.
    pub unverified: Spans,
    /// Whether that is done before the next routine exchange.
    pub verifies_now: bool,
    /// The nights of writes that may still arrive, late or a second time, by the time until which they are read back.
    pub doubted: BTreeMap<Timestamp, Spans>,
    /// Whether prices are only removed in the usual way, because a request was rejected.
    pub removes_once: bool,
    /// The backlog waits until then, because sales were paused in `reservations`.
    pub resumes_at: Timestamp,
}

/// How far the bookings have been read.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Reading {
    /// All changes of bookings before this time of the channel manager were read.
    pub cursor: Option<Timestamp>,
    /// The hotel's date when bookings were first read. A stay that ended before it is no sale.
    pub first_day: Option<Date>,
    /// The expected outcome of that reading.
    pub preview: Option<BookingPreview>,
    /// A list of bookings with unread pages.
    pub scan: Option<BookingScan>,
    /// A poll before the next routine exchange.
    pub poll_at: Option<Timestamp>,
    /// The polls for webhooks since a poll last found a change.
    pub idle_pokes: u32,
    /// Whether turns were lost, and no list of bookings has been read to its end since.
    pub is_behind: bool,
}

/// The comparison of all nights and bookings.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Comparison {
    /// Its parts that remain.
    pub reads_properties: bool,
    pub lists_bookings: bool,
    pub uncompared: BTreeSet<String>,
    pub next_at: Timestamp,
    pub ended_at: Option<Timestamp>,
    pub differences_omitted: u32,
}

/// How the last exchanges went.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Health {
    pub failure: Option<ConnectionFailure>,
    /// Failed exchanges since the last routine one that succeeded.
    pub failures: u32,
    pub exchanged_at: Option<Timestamp>,
    /// Whether a difference in the calendar keeps returning, as of the last exchange. Commands that clear `failure` clear it too.
    pub has_persistent_difference: bool,
}

/// A connection's part in the budget of its account.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Share {
    /// The account's id at the channel manager, once the properties are read.
    pub account: Option<String>,
    /// As of this connection's last response.
    pub credits: Option<Credits>,
    /// When `credits` was stored.
    pub credits_at: Timestamp,
    /// Its requests, besides routine polls, in the period that ends at `spent_until`.
    pub spent: u32,
    pub spent_until: Timestamp,
    /// The time between two of its turns, when the next was set.
    pub round_secs: i64,
    /// Whether a webhook came with the last change of a booking, or after it.
    pub has_webhook: bool,
    /// Whether it left out its last turn.
    pub has_skipped: bool,
}

/// The facts about a connection that the other hotels of its account need.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct Member {
    pub is_on: bool,
    /// With the time at which they were stored.
    pub credits: Option<(Timestamp, Credits)>,
    /// The expected cost of its running exchange.
    pub reserved: u32,
}

/// The exchange in the outbox.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct Running {
    pub id: u128,
    pub steps: Steps,
    /// The writes that were announced, in all its attempts, and their nights.
    pub writes: u32,
    pub written: Spans,
}

/// The work of an exchange besides closing nights.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Steps {
    /// It is the periodic one, or a retry.
    pub is_routine: bool,
    pub verifies: bool,
    pub polls: bool,
    pub sends: bool,
}

/// One range of nights for each room, by its id at the channel manager.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Spans(pub BTreeMap<String, Nights>);

impl Spans {
    pub fn add(&mut self, room: &str, nights: Nights) {
        self.0.entry(room.to_owned()).and_modify(|span| *span = span.span(nights)).or_insert(nights);
    }

    pub fn add_all(&mut self, other: &Self) {
        other.0.iter().for_each(|(room, nights)| self.add(room, *nights));
    }

    pub fn get(&self, room: &str) -> Option<Nights> {
        self.0.get(room).copied()
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

impl Link {
    pub fn mapped(&self) -> &[RoomMapping] {
        self.mapping.as_ref().map_or(&[], |mapping| &mapping.rooms)
    }

    /// The rooms whose calendars are written.
    pub fn rooms(&self) -> BTreeSet<String> {
        self.mapped().iter().map(|one| &one.room).chain(&self.retired).cloned().collect()
    }

    pub fn member(&self) -> Member {
        Member {
            is_on: self.is_on,
            credits: self.share.credits.map(|credits| (self.share.credits_at, credits)),
            // A read, a poll and a write, or only one of them.
            reserved: self.running.as_ref().map_or(0, |running| if running.steps.sends { 3 } else { 1 }),
        }
    }

    /// Whether two rooms are one, or share a room type.
    pub fn share_availability(&self, one: &str, other: &str) -> bool {
        let room_type =
            |room: &str| self.mapped().iter().find(|own| own.room == room).map(|own| own.room_type);
        one == other || room_type(one).is_some_and(|id| Some(id) == room_type(other))
    }

    /// Whether it is off, and has never read bookings.
    pub fn is_new(&self) -> bool {
        !self.is_on && self.reading.first_day.is_none() && self.reading.cursor.is_none()
    }

    pub fn is_comparing(&self) -> bool {
        self.is_on && (self.comparison.lists_bookings || !self.comparison.uncompared.is_empty())
    }

    /// The date at the hotel, or else in UTC.
    pub fn today(&self, now: Timestamp) -> Date {
        self.today.unwrap_or_else(|| utc_date(now))
    }
}

pub(crate) fn utc_date(at: Timestamp) -> Date {
    Date(i32::try_from(at.seconds() / 86_400).unwrap_or_default())
}

/// The part of `nights` that is sent on the hotel's date `today`.
pub(crate) fn within_horizon(nights: Nights, today: Date) -> Option<Nights> {
    let from = nights.from.max(today);
    let to = nights.to.min(today.plus_days(SENT_NIGHTS - 1));
    (from <= to).then_some(Nights { from, to })
}

pub(crate) fn overlaps(one: Nights, other: Nights) -> bool {
    one.from <= other.to && other.from <= one.to
}
