//! What a guest owes after the booking, and how it is collected.

pub(crate) mod collect;
pub(crate) mod credit;
pub(super) mod mandate;
pub(crate) mod postings;
