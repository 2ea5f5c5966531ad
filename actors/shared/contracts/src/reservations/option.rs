//! Options, and the lists of reservations that wait for their guests until a date.
//!
//! An option is a hold that staff has [made](super::DeskTerms::option_until) until a date. The guest is mailed an offer, and accepts it
//! with a payment or with [`super::Confirm`]. [`super::Cancel`] declines or releases it.

use domain::{Date, HotelId, ReservationId};
use protocol::{Request, Route};
use serde::{Deserialize, Serialize};

use super::{Position, Reservation, ReservationPage, State};

/// Gives an open option another last day and mails the offer again, or gives an unpaid deposit another due date.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, route = Route::Slot(self.reservation.slot()), access = crate::any_of!(DESK_WRITE))]
pub struct ExtendDeadline {
    pub reservation: ReservationId,
    pub deadline: Deadline,
    /// From today to the day of arrival.
    pub until: Date,
    /// Refused if the reservation has another version.
    pub expect: Option<u32>,
}

/// The subject of a deadline.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Deadline {
    /// The last day of an open option.
    OfOption,
    /// The due date of the unpaid deposit of a confirmed reservation.
    OfDeposit,
}

/// Reads one page of a hotel's reservations with a deadline, the earliest first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = ReservationPage, route = Route::Slot(self.hotel.slot()), access = crate::any_of!(RESERVATIONS_READ))]
pub struct ListDeadlines {
    pub hotel: HotelId,
    pub deadline: Deadline,
    /// Only those with a deadline before the business date.
    pub only_overdue: bool,
    pub after: Option<Position>,
    /// 1 to 100.
    pub limit: u32,
}

impl Reservation {
    /// The last day of an option that still holds its rooms.
    pub const fn open_option(&self) -> Option<Date> {
        if matches!(self.state, State::Held { .. }) { self.option_until } else { None }
    }

    /// The date by which it is in the list of a deadline.
    pub fn deadline(&self, deadline: Deadline) -> Option<Date> {
        match deadline {
            Deadline::OfOption => self.open_option(),
            Deadline::OfDeposit if self.state == State::Confirmed => self.deposit_due_on(),
            Deadline::OfDeposit => None,
        }
    }
}
