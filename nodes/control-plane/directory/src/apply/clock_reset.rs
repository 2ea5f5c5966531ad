//! Records in the audit log that an operator has set the clock of a group back.

use group::Turn;

use crate::contract::{RecordClockReset, Refusal};
use crate::records::AuditAction;
use crate::service::Directory;
use crate::state::audit;

#[group::handler]
fn clock_reset(
    turn: &mut Turn<'_, Directory>,
    RecordClockReset { group, secs }: &RecordClockReset,
) -> Result<(), Refusal> {
    audit(turn, group, AuditAction::ResetClock { secs: *secs });
    Ok(())
}
