//! The connection to a channel manager: an invite code, the mapping, a preview, and then its status.

pub(super) mod code;
pub(super) mod mapping;
pub(super) mod preview;
pub(super) mod status;
mod words;
