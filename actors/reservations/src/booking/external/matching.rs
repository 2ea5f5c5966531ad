//! Finds the imported reservation and the portal's booking that are one booking under two identities. Either can come first.
//!
//! A file from the channel manager lists Booking.com's 4001234567 under the id of its row there, 70000001. The connection states both
//! numbers, so that pair is certain. A file from other software lists it as R-17. Only the name, the dates, the rooms and the price can
//! then show the pair, and staff decides unless all of them agree: a wrong guess would merge two bookings and lose one.
//!
//! A booking that staff has entered by hand may have a wrong number, so the connection asks about it too.

use std::collections::BTreeSet;
use std::iter::once;

use contracts::channels::{ChannelBooking, booking_key, plain_number};
use contracts::reservations::{
    ExternalReservation, ExternalStatus, NameMatch, NameWords, Reservation, Source, Status,
};
use domain::{Date, HotelId, ReservationId, RoomTypeId};
use group::View;
use protocol::codec;

use crate::Turn;
use crate::booking::indexes::BY_LIKENESS;
use crate::records::RESERVATIONS;

/// The most reservations that are compared for one number, name or day of arrival. A pair that is missed would be booked twice, so it is
/// far above the arrivals of any day.
pub(super) const CANDIDATES_MAX: usize = 5_000;
/// Shorter numbers can be equal by chance.
pub(super) const NUMBER_BYTES_MIN: usize = 4;
/// Names are listed by periods of this length. Most stays lie within one.
const PERIOD_DAYS: i32 = 16;

/// The evidence that two records are one booking, the strongest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Likeness {
    /// They share a number, and a night or a name.
    Number,
    /// The name, the rooms, the dates and the price are equal, and the sources do not contradict each other.
    Details,
    Doubtful,
}

/// The values by which two bookings are compared.
pub(crate) struct Profile {
    is_import: bool,
    is_entered_by_hand: bool,
    /// Empty if it is unknown.
    source: String,
    /// Its own, and then those of its rooms at a channel manager.
    numbers: Vec<String>,
    /// The booker's, and then those of its rooms.
    names: Vec<NameWords>,
    /// The arrival, the departure and the type of each room, in order.
    stays: Vec<(Date, Date, Option<RoomTypeId>)>,
    /// The first arrival and the last departure.
    pub(super) span: (Date, Date),
    pub(super) total: i64,
    pub(super) is_cancelled: bool,
}

impl Profile {
    fn new<'a>(
        source: &str,
        numbers: Vec<String>,
        names: impl Iterator<Item = &'a String>,
        stays: impl Iterator<Item = (Date, Date, Option<RoomTypeId>)>,
    ) -> Self {
        // A booking without a name is listed under its number.
        let words =
            |name: &String| NameWords::of(if numbers.contains(&plain_number(name)) { "" } else { name });
        let names = names.map(words).collect();
        let mut stays: Vec<_> = stays.collect();
        stays.sort_unstable();
        let span = stays.first().map(|stay| stay.0).zip(stays.iter().map(|stay| stay.1).max());
        Self {
            is_import: false,
            is_entered_by_hand: false,
            source: source.to_owned(),
            numbers,
            names,
            stays,
            span: span.unwrap_or((Date(0), Date(0))),
            total: 0,
            is_cancelled: false,
        }
    }

    /// Whether it is in [`BY_LIKENESS`]: it is an import, or has a portal's number.
    pub(crate) fn is_listed(reservation: &Reservation) -> bool {
        let own = &reservation.origin.source;
        own.external_id().is_some() && !own.is_provisional() && reservation.booker.erased_at.is_none()
    }

    pub(crate) fn of(reservation: &Reservation) -> Self {
        let (source, id) = reservation.origin.source.external_id().unwrap_or_default();
        let rooms = reservation.origin.portal.iter().flat_map(|record| &record.stays);
        let guests = reservation.stays.iter().filter_map(|stay| stay.guest_name.as_ref());
        let names = once(&reservation.booker.guest.name).chain(guests);
        let names = names.filter(|_| reservation.booker.erased_at.is_none());
        let stays = reservation.stays.iter();
        let stays = stays.map(|own| (own.check_in(), own.check_out(), Some(own.last_night().room_type)));
        Self {
            is_import: matches!(reservation.origin.source, Source::Import { .. }),
            is_entered_by_hand: reservation.is_entered_by_hand(),
            total: reservation.booked_total(),
            is_cancelled: reservation.status() == Status::Cancelled,
            ..Self::new(source, numbers(id, rooms.filter_map(|room| room.key.as_deref())), names, stays)
        }
    }

    /// `None` unless it is an import.
    pub(super) fn of_row(row: &ExternalReservation) -> Option<Self> {
        let Source::Import { id, name } = &row.source else { return None };
        let names = once(&row.guest.name).chain(row.stays.iter().filter_map(|one| one.guest_name.as_ref()));
        let stays =
            row.stays.iter().map(|one| (one.dates.check_in(), one.dates.check_out(), Some(one.room_type)));
        Some(Self {
            is_import: true,
            total: row.stays.iter().map(|one| one.total).fold(0, i64::saturating_add),
            is_cancelled: row.status == ExternalStatus::Cancelled,
            ..Self::new(name.as_deref().unwrap_or_default(), numbers(id, std::iter::empty()), names, stays)
        })
    }

    pub(super) fn of_message(booking: &ChannelBooking) -> Self {
        let numbers = numbers(&booking.id, booking.stays.iter().filter_map(|one| one.key.as_deref()));
        let stays = booking.stays.iter().map(|one| (one.check_in, one.check_out, one.room_type));
        Self {
            total: booking.stays.iter().map(|one| one.total.amount).fold(0, i64::saturating_add),
            is_cancelled: booking.has_ended(),
            ..Self::new(&booking.channel, numbers, once(&booking.guest.name), stays)
        }
    }

    pub(super) fn shares_night(&self, other: &Self) -> bool {
        self.stays.iter().any(|one| other.stays.iter().any(|other| one.0 < other.1 && other.0 < one.1))
    }

    /// The best match between any of their guests.
    pub(super) fn compare_guests(&self, other: &Self) -> NameMatch {
        let pairs = self.names.iter().flat_map(|one| other.names.iter().map(|other| one.compare(other)));
        pairs.max().unwrap_or(NameMatch::Unknown)
    }

    /// Its keys in [`BY_LIKENESS`].
    pub(crate) fn keys(&self) -> BTreeSet<u64> {
        // Messages look among the imports' keys.
        let for_messages = self.arrival_keys(true).filter(|_| self.is_entered_by_hand);
        self.number_keys(self.is_import)
            .chain(self.arrival_keys(self.is_import))
            .chain(for_messages)
            .collect()
    }

    /// Whether its booker has no name.
    pub(super) fn is_nameless(&self) -> bool {
        self.names.first().is_none_or(|name| name.words().is_empty())
    }

    /// Its keys in [`BY_NAME`](crate::booking::indexes::BY_NAME): one for each word of its guests' names, which tells whether that is
    /// the last one. A portal's booking without a name is under the empty word.
    pub(super) fn name_keys(&self, is_of_portal: bool) -> BTreeSet<u64> {
        let nameless = (is_of_portal && self.is_nameless()).then_some((true, ""));
        let words = self.names.iter().flat_map(|name| {
            name.words().iter().rev().enumerate().map(|(nth, word)| (nth == 0, word.as_str()))
        });
        self.keys_of(words.chain(nameless))
    }

    /// The [`Self::name_keys`] of the bookings whose names may be as close as [`NameMatch::LastWord`].
    ///
    /// Either such a name has the last word of ours, or its last word is one of ours. So Maria Silva is compared with the guests who are
    /// called Silva, and with those whose name ends with Maria, but not with every Maria.
    pub(super) fn namesake_keys(&self) -> BTreeSet<u64> {
        let words = self.names.iter().flat_map(|name| {
            let as_last = name.words().iter().map(|word| (true, word.as_str()));
            as_last.chain(name.words().last().map(|word| (false, word.as_str())))
        });
        self.keys_of(words.chain([(true, "")]))
    }

    /// A key for each word and each period that has a day of its stays.
    fn keys_of<'a>(&self, words: impl Iterator<Item = (bool, &'a str)>) -> BTreeSet<u64> {
        let period = |day: Date| day.0.div_euclid(PERIOD_DAYS);
        let periods: BTreeSet<i32> =
            self.stays.iter().flat_map(|stay| period(stay.0)..=period(stay.1)).collect();
        let mut keys = BTreeSet::new();
        for (is_last, word) in words {
            keys.extend(periods.iter().map(|period| hash(is_last, &period.to_be_bytes(), word.as_bytes())));
        }
        keys
    }

    /// The hotel's reservations of the other kind that may be this booking, the likeliest first.
    pub(super) fn in_view(&self, view: &View<'_>, hotel: HotelId) -> Vec<(Likeness, Reservation)> {
        let entries =
            self.search_keys().flat_map(|key| view.scan(&BY_LIKENESS, &(hotel, key)).take(CANDIDATES_MAX));
        let ids: BTreeSet<ReservationId> = entries.map(|((_, _, id), ())| id).collect();
        self.ranked(ids.iter().filter_map(|id| view.get(&RESERVATIONS, id)))
    }

    /// [`Self::in_view`], in a turn.
    pub(super) fn in_turn(&self, turn: &Turn<'_>, hotel: HotelId) -> Vec<(Likeness, Reservation)> {
        self.read(turn, hotel, self.search_keys())
    }

    /// The first with [`Likeness::Number`]. It reads no others, so that a large import stays fast.
    pub(super) fn by_number(&self, turn: &Turn<'_>, hotel: HotelId) -> Option<Reservation> {
        let (likeness, reservation) =
            self.read(turn, hotel, self.number_keys(!self.is_import)).into_iter().next()?;
        (likeness == Likeness::Number).then_some(reservation)
    }

    fn read(
        &self,
        turn: &Turn<'_>,
        hotel: HotelId,
        keys: impl Iterator<Item = u64>,
    ) -> Vec<(Likeness, Reservation)> {
        let entries = keys.flat_map(|key| turn.scan(&BY_LIKENESS, &(hotel, key), CANDIDATES_MAX));
        let ids: BTreeSet<ReservationId> = entries.map(|((_, _, id), ())| id).collect();
        self.ranked(ids.iter().filter_map(|id| turn.get(&RESERVATIONS, id)))
    }

    fn ranked(&self, candidates: impl Iterator<Item = Reservation>) -> Vec<(Likeness, Reservation)> {
        let judged = |reservation: Reservation| {
            let other = Self::of(&reservation);
            let likeness = if self.is_import {
                likeness(self, &other)
            } else if other.is_entered_by_hand {
                // Its number may be right, and that of the guest's second booking.
                let is_same_portal = booking_key(&other.source, "") == booking_key(&self.source, "");
                // With the same number, staff may have chosen the wrong portal.
                likeness(&other, self)
                    .filter(|evidence| is_same_portal || *evidence == Likeness::Number)
                    .map(|_| Likeness::Doubtful)
            } else {
                likeness(&other, self)
            };
            Some((likeness?, reservation))
        };
        let mut all: Vec<_> = candidates.filter_map(judged).collect();
        all.sort_by_key(|(likeness, reservation)| (*likeness, reservation.booked_total() != self.total));
        all
    }

    /// The keys under which a booking of the other kind would be listed.
    fn search_keys(&self) -> impl Iterator<Item = u64> {
        self.number_keys(!self.is_import).chain(self.arrival_keys(!self.is_import))
    }

    pub(super) fn number_keys(&self, is_import: bool) -> impl Iterator<Item = u64> {
        // A short one shows no pair, and can be the key of a room in every booking.
        let numbers = self.numbers.iter().filter(|number| number.len() >= NUMBER_BYTES_MIN);
        numbers.map(move |number| hash(is_import, b"number", number.as_bytes()))
    }

    pub(super) fn arrival_keys(&self, is_import: bool) -> impl Iterator<Item = u64> {
        let days: BTreeSet<Date> = self.stays.iter().map(|(check_in, ..)| *check_in).collect();
        days.into_iter().map(move |day| hash(is_import, b"arrival", &day.0.to_be_bytes()))
    }
}

pub(super) fn likeness(import: &Profile, portal: &Profile) -> Option<Likeness> {
    let bookers = import.names.first()?.compare(portal.names.first()?);
    let is_same_name = bookers == NameMatch::Same;
    let number = &import.numbers[0];
    if number.len() >= NUMBER_BYTES_MIN
        && portal.numbers.contains(number)
        && (is_same_name || import.shares_night(portal))
    {
        return Some(Likeness::Number);
    }
    // A guest who has cancelled often books again.
    if import.is_cancelled && !portal.is_cancelled {
        return None;
    }
    let is_same_source =
        import.source.is_empty() || booking_key(&import.source, "") == booking_key(&portal.source, "");
    // A number of the same length may be that of another booking at this portal.
    let is_foreign_number = number.len() != portal.numbers[0].len();
    let is_same_price = import.is_cancelled || (!portal.is_cancelled && import.total == portal.total);
    if is_same_name && import.stays == portal.stays && is_same_price && is_same_source && is_foreign_number {
        return Some(Likeness::Details);
    }
    let mut pairs = import.stays.iter().flat_map(|one| portal.stays.iter().map(move |other| (one, other)));
    let is_similar = pairs.any(|(one, other)| match bookers {
        NameMatch::Same => one.0 == other.0,
        NameMatch::Within | NameMatch::LastWord => (one.0, one.1) == (other.0, other.1),
        NameMatch::OneWord | NameMatch::Different => false,
        NameMatch::Unknown => one == other,
    });
    is_similar.then_some(Likeness::Doubtful)
}

/// Without the suffixes of further parts and rooms, as in `4001/part-2`. The first is that of `id`.
fn numbers<'a>(id: &'a str, keys: impl Iterator<Item = &'a str>) -> Vec<String> {
    let rooms = keys.map(|key| key.split_once('/').map_or(key, |(row, _)| row));
    once(id.split_once("/part-").map_or(id, |(number, _)| number)).chain(rooms).map(plain_number).collect()
}

fn hash(flag: bool, kind: &[u8], value: &[u8]) -> u64 {
    codec::hash128(&[&[u8::from(flag)], kind, value]) as u64
}
