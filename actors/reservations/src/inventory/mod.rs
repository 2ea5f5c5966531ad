//! The nights of room types: their rooms, prices and restrictions, and the rooms that reservations take.

pub(crate) mod ari_watch;
pub(crate) mod booking_window;
pub(crate) mod calendar;
pub(crate) mod calendar_history;
pub(crate) mod calendar_queries;
pub(crate) mod chunk;
pub(crate) mod configure;
pub(crate) mod room_nights;
pub(crate) mod set_calendar;
pub(crate) mod trees;
