//! Options, and lists of reservations with a deadline for the guest.
//!
//! An option is a hold that staff have [made](super::DeskTerms::option_until) until a date. The guest is
//! emailed an offer, and accepts it with a payment or with [`super::Confirm`]. [`super::Cancel`] declines or
//! releases it.

use domain::{Date, HotelId, ReservationId};
use protocol::Request;
use serde::{Deserialize, Serialize};

use super::{Position, Reservation, ReservationPage, State};

/// Changes the last day of an open option and resends its offer, or changes the due date of an unpaid
/// deposit.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, on = self.reservation, access = crate::any_of!(DESK_WRITE))]
pub struct ExtendDeadline {
    pub reservation: ReservationId,
    pub deadline: Deadline,
    /// From today to the day of arrival.
    pub until: Date,
    /// Refused if the reservation has another version.
    pub expect: Option<u32>,
}

/// The kind of deadline.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Deadline {
    /// The last day of an open option.
    OfOption,
    /// The due date of the unpaid deposit of a confirmed reservation.
    OfDeposit,
}

/// Reads one page of a hotel's reservations with a deadline, the earliest first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = ReservationPage, at = self.hotel, access = crate::any_of!(RESERVATIONS_READ))]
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
        if matches!(self.state, State::Held { .. }) { self.terms.option_until } else { None }
    }

    /// The date of this deadline, if the reservation has it.
    pub fn deadline(&self, deadline: Deadline) -> Option<Date> {
        match deadline {
            Deadline::OfOption => self.open_option(),
            Deadline::OfDeposit if self.state == State::Confirmed => self.deposit_due_on(),
            Deadline::OfDeposit => None,
        }
    }
}
