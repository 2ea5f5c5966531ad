//! The bank and the mail server, and the effects by which leaders reach them.

pub mod bank;
pub mod effects;
