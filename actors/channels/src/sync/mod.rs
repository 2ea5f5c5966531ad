//! Keeps a channel manager's calendar equal to a hotel's ARI, and brings its bookings into the inbox.
//!
//! A connection has one exchange at a time. A turn chooses its steps (`schedule`), an effect performs them (`exchange`), and a turn
//! stores the results (`record`). The state holds the nights that may differ, never messages, so any step can be lost or repeated.
//!
//! Deliberately absent: the types of any channel manager, which are behind [`Adapter`](adapter::Adapter).

pub(crate) mod adapter;
mod bookings;
mod budget;
mod calendar;
mod configure;
mod exchange;
mod merge;
mod misses;
mod preview;
mod record;
mod schedule;
mod status;
pub(crate) mod vault;

pub(crate) use configure::{disconnect, update};
pub(crate) use exchange::{perform, revoke};
pub(crate) use record::exchanged;
pub(crate) use schedule::{COMPARE_SECS, fire, read_again, resume};
pub(crate) use status::{attention, is_final, violations};
