//! The bank, the channel manager and the mail server, and the effects by which leaders reach them.

pub mod bank;
pub mod channel_manager;
pub mod effects;
