//! The parts of the service that see all subjects: its effects, the shards and limits of its timers, migrations and invariants.
pub(crate) mod effects;
pub mod invariants;
pub(crate) mod migrations;
pub(crate) mod shards;
pub(crate) mod timers;
