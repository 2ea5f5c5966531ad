//! Tests at the command boundary.
mod feeds;
mod inbox;
