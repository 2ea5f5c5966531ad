//! The list of all bookings of a hotel, with its filters.

use domain::{BlockId, CompanyId, Date, HotelId};
use input::{Code, Faults, Input, Text};
use protocol::{Request, Timestamp};
use serde::{Deserialize, Serialize};

use super::{EXTERNAL_ID_CHARS_MAX, Position, ReservationPage, Status};

/// The most reservations in a reply to [`ListHotelReservations`].
pub const LISTED_MAX: u32 = 500;

/// Reads one page of a hotel's reservations that were ever confirmed, by check-in date or, with
/// [`DateType::Booking`], by creation time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = ReservationPage, at = self.hotel, access = crate::any_of!(RESERVATIONS_READ), heavy)]
pub struct ListHotelReservations {
    pub hotel: HotelId,
    pub filter: BookingFilter,
    /// The `scanned_to` of the previous page.
    pub after: Option<Position>,
    /// 1 to [`LISTED_MAX`].
    pub limit: u32,
}

/// Selects reservations. The default selects all.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, Input)]
#[input(check = Self::check_dates)]
pub struct BookingFilter {
    #[input(default)]
    pub date_type: DateType,
    /// The first date.
    pub from: Option<Date>,
    /// The last date, included.
    pub to: Option<Date>,
    pub status: Option<Status>,
    /// `website`, `front_desk`, `partner`, `channel`, `import`, or the [name](super::Source::name) of a source in any case.
    #[input(Option<Text<1, EXTERNAL_ID_CHARS_MAX>>)]
    pub source: Option<String>,
    pub company: Option<CompanyId>,
    pub block: Option<BlockId>,
    /// With it, the list is in the order of the last changes.
    #[input(skip)]
    pub updated_since: Option<Timestamp>,
}

/// The dates of a reservation that a filter applies to.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, Input)]
pub enum DateType {
    #[default]
    Arrival,
    /// Any of its nights.
    Stay,
    /// The hotel's local date when it was made.
    Booking,
}

impl BookingFilter {
    /// Whether its last date is not before its first.
    pub fn is_period(&self) -> bool {
        self.to.is_none() || self.from <= self.to
    }

    fn check_dates(&self, faults: &mut Faults) {
        faults.require("to", self.is_period(), Code::new("ends-before-start"));
    }
}
