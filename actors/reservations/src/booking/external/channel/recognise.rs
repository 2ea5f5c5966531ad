//! Recognises bookings that a new connection to a channel manager delivers: stays that are long over, and bookings that were imported
//! under another number.

use contracts::channels::{
    CHANNEL_NIGHTS_MAX, ChannelBooking, Decisions, Origin, Problem, StaySummary, booking_key,
};
use contracts::reservations::{BookingPreview, DoubtfulPair, PreviewChannelBookings, Reservation, Source};
use domain::{Date, Money};
use group::View;

use super::Revision;
use crate::Turn;
use crate::booking::external::matching::{Likeness, Profile};
use crate::booking::indexes::BY_EXTERNAL_ID;

/// The most imports that staff is asked about at once, for one booking.
const QUESTIONS_MAX: usize = 5;

enum Recognised {
    /// The imports that are this booking: one, one for each room, or none.
    Certain(Vec<Reservation>),
    Doubtful(Vec<Reservation>),
}

impl Revision<'_> {
    /// Puts the imports that are this booking into `known`, its reservations by their ids. Returns whether the message can be applied.
    pub(super) fn recognise(&mut self, turn: &Turn<'_>, known: &mut [(Option<Reservation>, String)]) -> bool {
        let request = self.request;
        let booking = &request.booking;
        let mut existing = known.iter().filter_map(|(stored, _)| stored.as_ref());
        if booking.is_history {
            // The money of an imported stay that is over was settled in the former system.
            let is_ours = existing.any(|stored| {
                !matches!(stored.origin.source, Source::Import { .. })
                    || stored.dates().check_out() >= self.recorder.posting.today
            });
            if !is_ours {
                (self.outcome.owner, self.outcome.is_old) = (Some(request.origin.clone()), true);
            }
            return is_ours;
        }
        // A client of the API must not get at a reservation by guessing a name.
        if request.origin != Origin::Connection || existing.next().is_some() {
            return true;
        }
        let candidates = Profile::of_message(booking).in_turn(turn, request.hotel);
        match decide(booking, candidates, &request.decisions) {
            Recognised::Certain(imports) => {
                for ((place, _), import) in known.iter_mut().zip(imports) {
                    *place = Some(import);
                }
                true
            }
            Recognised::Doubtful(imports) => {
                self.outcome.owner = Some(Origin::Connection);
                for import in &imports {
                    self.report(Problem::Resembles { reservation: import.id, stay: summary(import) });
                }
                self.claim_as_new();
                false
            }
        }
    }

    /// It may be another booking, so its rooms are taken until staff has decided.
    fn claim_as_new(&mut self) {
        let booking = &self.request.booking;
        let room_types = &self.recorder.hotel.room_types;
        for stay in booking.stays.iter().filter(|_| !booking.has_ended()) {
            let Some(room_type) = room_types.iter().find(|own| Some(own.id) == stay.room_type) else {
                continue;
            };
            let nights = (stay.check_in.0..stay.check_out.0).take(CHANNEL_NIGHTS_MAX as usize);
            self.claims.push(nights.map(|night| (room_type.id, Date(night))).collect());
        }
    }
}

/// Changes nothing.
#[group::handler]
fn preview(view: &View<'_>, request: &PreviewChannelBookings) -> BookingPreview {
    let mut preview = BookingPreview::default();
    for booking in &request.bookings {
        if view.get(&BY_EXTERNAL_ID, &(request.hotel, booking_key(&booking.channel, &booking.id))).is_some() {
            preview.known += 1;
            continue;
        }
        let candidates = Profile::of_message(booking).in_view(view, request.hotel);
        match decide(booking, candidates, &Decisions::default()) {
            Recognised::Certain(imports) if imports.is_empty() => {
                preview.new += u32::from(!booking.has_ended());
            }
            Recognised::Certain(_) => preview.known += 1,
            Recognised::Doubtful(imports) => {
                preview.doubtful += 1;
                preview.pairs.extend(imports.iter().map(|import| DoubtfulPair {
                    channel: booking.channel.clone(),
                    id: booking.id.clone(),
                    reservation: import.id,
                    check_in: import.dates().check_in(),
                }));
            }
        }
    }
    preview
}

fn decide(
    booking: &ChannelBooking,
    candidates: Vec<(Likeness, Reservation)>,
    decisions: &Decisions,
) -> Recognised {
    let decided = &decisions.pairs;
    // A request is no booking yet, so staff is asked once it is confirmed.
    let is_sale = !(booking.is_request() || (booking.has_ended() && decisions.was_only_requested));
    let mut certain = Vec::new();
    let mut doubtful = Vec::new();
    for (likeness, import) in candidates {
        let answer = decided.iter().find(|(id, _)| *id == import.id).map(|(_, is_same)| *is_same);
        match (answer, likeness) {
            (Some(false), _) => {}
            (Some(true), _) | (None, Likeness::Number) => certain.push(import),
            (None, Likeness::Details) if certain.is_empty() && decided.is_empty() => certain.push(import),
            (None, Likeness::Details | Likeness::Doubtful) => doubtful.push(import),
        }
    }
    let rooms: usize = certain.iter().map(|import| import.stays.len()).sum();
    doubtful.truncate(QUESTIONS_MAX);
    if doubtful.is_empty() || !is_sale || rooms >= booking.stays.len() {
        Recognised::Certain(certain)
    } else {
        Recognised::Doubtful(doubtful)
    }
}

fn summary(import: &Reservation) -> StaySummary {
    StaySummary {
        room_type: import.stays[0].last_night().room_type,
        dates: import.dates(),
        guests: import.stays.iter().map(|stay| stay.adults + stay.children.len() as u32).sum(),
        total: Money::new(import.booked_total(), import.currency),
    }
}
