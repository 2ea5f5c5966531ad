//! Calls to a replica: authentication, queries, and the proposal of commands.

pub(crate) mod core;
pub(crate) mod endpoint;
mod key_counts;
mod measure;
pub(crate) mod proposer;
mod query;
mod reads;
pub(crate) mod serve;
