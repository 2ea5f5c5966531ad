//! Numbered rooms, the stays in them, and their calendar feeds.

pub(super) mod feeds;
pub(super) mod housekeeping;
pub(super) mod operations;
pub(super) mod swap;
pub(super) mod tape_chart;
