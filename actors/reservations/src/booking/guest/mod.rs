//! The personal data in a reservation, and the secret link to it.

pub(crate) mod erase;
pub(crate) mod links;
pub(crate) mod merge;
pub(crate) mod notes;
pub(crate) mod privacy_index;
pub(crate) mod privacy_queries;
pub(crate) mod register;
