//! The work of staff with guests: their bookings, their arrival and departure, and their records.

pub(super) mod booking_list;
pub(super) mod check_in_out;
pub(super) mod deadlines;
pub(super) mod guests;
mod history;
pub(super) mod messages;
pub(super) mod notes;
pub(super) mod portal;
pub(super) mod register;
pub(super) mod staff_bookings;
pub(super) mod stay_lists;
