//! Scheduled backups: full archives, and between them the committed entries of all groups, from one consistent cut to the next.
//!
//! ```text
//! TARGET/INSTALLATION/full/TIME-BYTES.backup           an archive, as `auberge backup create` writes it
//! TARGET/INSTALLATION/changes/FROM-TO-BYTES.changes    the entries between two cuts
//! ```
//!
//! Invariants:
//! - objects are encrypted, written once and never changed, so a failure cannot damage an earlier backup;
//! - an object counts as good only after it was read back, and while it has the size in its name;
//! - no request waits for the target: objects are written to the local disk first;
//! - `INSTALLATION` is derived from the cluster key, so that stores that share a target never delete each other's backups.
//!
//! Deliberately absent: an index object. The names are the catalogue.

pub mod catalogue;
mod drill;
pub mod fetch;
pub mod recovery_file;
pub(crate) mod schedule;
mod shipper;
pub mod target;
