//! The segments of stays, and the log of changes from which an open tape chart is updated.
pub(crate) mod chart_changes;
pub(crate) mod segments;
pub(crate) mod trees;
