//! Takes a cancellation back.

use domain::ReservationId;
use protocol::{Personal, Request};
use serde::{Deserialize, Serialize};

use super::{Reservation, TimelineEvent};
use crate::Explain;

/// How often one reservation can be reinstated, so that its row does not grow without bound.
pub const REINSTATEMENTS_MAX: u32 = 10;

/// Confirms a cancelled reservation again, on its former terms and prices, if its rooms are free. Restrictions and the limit of its
/// promotion code do not apply. Repeating it changes nothing.
///
/// The cancellation fee is reversed, and the nights, extras and discounts return to their payers. Credit notes stay. Money that has gone
/// back is due again, and is never collected automatically. A guest or partner who has cancelled has withdrawn the
/// [mandate](super::Mandate) of the saved card, so the rest is then requested by a payment link.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request, Personal)]
#[request(reply = Reservation, on = self.reservation, access = crate::any_of!(DESK_WRITE), preview)]
pub struct Reinstate {
    pub reservation: ReservationId,
    /// At most [`REASON_CHARS_MAX`](super::REASON_CHARS_MAX) characters. It is kept as a note.
    pub reason: Option<String>,
    /// The version that the reservation must have.
    pub expect: Option<u32>,
}

/// [`Reinstate`] for one room that was cancelled alone, while the others are confirmed or in house. Repeating it changes nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, on = self.reservation, access = crate::any_of!(DESK_WRITE), preview)]
pub struct ReinstateRoom {
    pub reservation: ReservationId,
    /// The number of the stay.
    pub stay: u16,
    /// The version that the reservation must have.
    pub expect: Option<u32>,
}

/// What the cancellation of one room has taken from its reservation, besides the stay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CancelledRoom {
    pub stay: u16,
    pub part: super::BookedPart,
    pub charges: super::CancelledCharges,
    /// These return, unless a change has replaced `extras_after`.
    pub extras_before: Vec<domain::BookedExtra>,
    pub extras_after: Vec<domain::BookedExtra>,
}

/// Why a cancelled reservation cannot be reinstated.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Explain)]
pub enum NotReinstatable {
    /// It was a hold, or a test booking that was discarded.
    #[refusal("refused-reinstate-unconfirmed")]
    NotConfirmed,
    /// Its portal, or the hotel's former system, has cancelled it.
    #[refusal("refused-reinstate-elsewhere")]
    CancelledElsewhere,
    /// Its check-out time has passed.
    #[refusal("refused-reinstate-stay-over")]
    StayOver,
    /// The hotel has changed its currency since.
    #[refusal("refused-reinstate-currency")]
    OtherCurrency,
    /// See [`REINSTATEMENTS_MAX`].
    #[refusal("refused-reinstate-too-often", max = REINSTATEMENTS_MAX)]
    TooOften,
}

impl Reservation {
    /// How often staff has reinstated it.
    pub fn reinstatements(&self) -> u32 {
        self.events().filter(|event| *event == TimelineEvent::Reinstated).count() as u32
    }
}
