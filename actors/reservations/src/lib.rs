//! Reservations: hotels with their rooms, rates and nightly inventory; offers; and the reservations of guests from the room
//! hold to check-out.
//!
//! Invariants (each is a function in [`invariants`]):
//! - for each room type and night, the rooms held and sold never exceed the inventory;
//! - the rooms taken in the calendar equal the rooms of live reservations;
//! - a confirmed reservation has a payment that succeeded, unless its total is 0 or it is paid at the hotel; a hold has an expiry time;
//! - unpaid holds are counted once for their owner and their address, over all shards;
//! - the quoted price is charged to the cent; an amount never comes from a client.
//!
//! Deliberately absent: overbooking; removal of calendar rows of past nights (they are small, and are history); the bank;
//! search.

mod access;
mod agreement;
mod apply;
mod booking_links;
mod booking_window;
mod calendar;
mod cancellation_text;
mod change_terms;
mod changes;
mod chunk;
mod clock;
mod description;
pub mod documents;
mod effects;
mod ics;
mod identity;
pub mod import;
pub mod invariants;
mod limits;
mod payable;
mod query;
pub mod rest;
mod shards;
mod state;
mod taken;
pub mod zone;

pub use booking_links::BookingLinks;
pub use documents::{confirmation_pdf, link_for};
pub use effects::ReservationEffects;
pub use ics::calendar_file;
pub use rest::api;
pub use state::Timer;

use contracts::reservations::{Answer, Command, Query, Refusal, Reply};
use group::{Cost, Distribution, IsFinal, RowKey, Service, Turn, View};
use protocol::Principal;
use serde::{Deserialize, Serialize};
use token::MacKey;

/// The state machine.
#[derive(Debug, Clone)]
pub struct Reservations {
    links: MacKey,
}

impl Reservations {
    /// Takes the key of the secret links in guests' mails: `cluster_key.mac("booking-link")`. Only queries use it, so that
    /// turns are the same on each replica.
    pub fn new(links: MacKey) -> Self {
        Self { links }
    }
}

/// An action of the leader outside the state.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Effect {
    /// Sends a mail about a reservation.
    Mail { reservation: domain::ReservationId, occasion: Occasion, to: Recipient },
}

/// The subject matter of a mail.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Occasion {
    Confirmed,
    Cancelled,
    /// The secret link was replaced by the one with this number.
    LinkReplaced {
        number: u32,
    },
    /// The stay was changed, for the time with this number.
    StayChanged {
        number: u8,
    },
    /// Somebody asked for the link with the booking number, at this time.
    LinkRequested {
        at: protocol::Timestamp,
    },
    /// The stay has been over for a day, and has no review.
    ReviewInvited,
}

/// Who receives a mail. Each recipient has an effect of its own, so that a hotel's broken mailbox does not delay guests.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Recipient {
    Guest,
    /// The hotel, if it has a mail address.
    Hotel,
}

impl Service for Reservations {
    type Contract = contracts::reservations::Reservations;
    type Effect = Effect;
    type Timer = Timer;
    type Note = ();

    const TIME_ZONES: bool = true;

    fn distribution() -> Option<Distribution> {
        Some(shards::distribution())
    }

    fn apply(&self, turn: &mut Turn<'_, Self>, command: Command) -> Result<Reply, Refusal> {
        apply::dispatch(turn, command)
    }

    fn fire(&self, turn: &mut Turn<'_, Self>, timer: Timer) {
        match timer {
            Timer::ExpireHold(reservation) => apply::expire(turn, reservation),
            Timer::ForgetAdmission(key) => apply::forget_admission(turn, key),
            Timer::ForgetRefusals(key) => apply::forget_refusals(turn, key),
            Timer::SettleNoShow(reservation) => apply::settle_no_show(turn, reservation),
            Timer::TestClock(hotel) => apply::wake(turn, hotel),
            Timer::InviteToReview(reservation) => apply::invite_to_review(turn, reservation),
        }
    }

    fn timer_secs_max(&self, turn: &Turn<'_, Self>, timer: &Timer) -> Option<i64> {
        apply::timer_secs_max(turn, timer)
    }

    fn query(&self, view: &View<'_>, caller: &Principal, query: Query) -> Result<Answer, Refusal> {
        query::dispatch(self, view, caller, query)
    }

    /// The list of a day is found among all reservations of some months, which may be many thousands.
    fn cost(query: &Query) -> Cost {
        match query {
            Query::GetDayList(_) | Query::FindReservations(_) => Cost::Heavy,
            Query::GetHotel(_)
            | Query::GetManagedHotel(_)
            | Query::ListManagedHotels(_)
            | Query::GetOffers(_)
            | Query::GetReservation(_)
            | Query::GetReservationByLink(_)
            | Query::ListReservations(_)
            | Query::GetPayable(_)
            | Query::GetCalendar(_)
            | Query::GetGuestContact(_)
            | Query::GetReconciledUntil(_)
            | Query::CompareCaptured(_)
            | Query::ListPaid(_)
            | Query::GetReceiptDetails(_)
            | Query::GetTestClock(_)
            | Query::ListTestClocks(_)
            | Query::GetHotelTime(_)
            | Query::PreviewChange(_)
            | Query::GetChange(_)
            | Query::FindBooking(_)
            | Query::ListNotes(_)
            | Query::ListCalendarChanges(_)
            | Query::AwaitPaymentApplied(_)
            | Query::GetChangeDue(_) => Cost::Disk,
        }
    }

    fn long_poll(query: &Query) -> Option<IsFinal<Self>> {
        let is_final: IsFinal<Self> = |_, answer| *answer != Answer::PaymentApplied(false);
        matches!(query, Query::AwaitPaymentApplied(_)).then_some(is_final)
    }

    fn polled_row(query: &Query) -> Option<RowKey> {
        let Query::AwaitPaymentApplied(request) = query else { return None };
        Some(state::RESERVATIONS.key(&request.reservation))
    }

    fn violations(&self, view: &View<'_>) -> Vec<String> {
        invariants::all(view)
    }
}
