//! Events in the life of a whole store: going live, and the periods that it has lost.
pub(crate) mod going_live;
pub(crate) mod lost_period;
