//! The work of staff with guests: their bookings, their arrival and departure, and their profiles.

pub(super) mod check_in_out;
pub(super) mod guests;
pub(super) mod staff_bookings;
