//! Tests at the command boundary.
mod feed_markers;
mod feeds;
mod inbox;
