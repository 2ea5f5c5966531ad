//! Faults that housekeeping reports to the front desk. The API does not show them, so they create no version of the room.

use contracts::reservations::{CloseFault, InvalidField, ROOM_FAULTS_MAX, Refusal, ReportFault, RoomFault};
use contracts::scope;

use super::outages::check_reason;
use super::{find, signature};
use crate::Turn;
use crate::chart::chart_changes;
use crate::frame::access;

#[group::handler]
fn report(turn: &mut Turn<'_>, request: ReportFault) -> Result<(), Refusal> {
    let ReportFault { hotel, room, description } = request;
    let mut room = find(turn, hotel, room)?;
    check_reason(&description)?;
    if room.faults.iter().any(|fault| fault.description == description) {
        return Ok(());
    }
    if room.faults.len() >= ROOM_FAULTS_MAX {
        return Err(Refusal::Invalid(InvalidField::TooManyFaults { max: ROOM_FAULTS_MAX as u32 }));
    }
    room.faults.push(RoomFault { description, signature: signature(turn, hotel)? });
    chart_changes::put_room(turn, &room);
    Ok(())
}

#[group::handler]
fn close(turn: &mut Turn<'_>, request: &CloseFault) -> Result<(), Refusal> {
    let mut room = find(turn, request.hotel, request.room)?;
    let Some(index) = room.faults.iter().position(|fault| fault.description == request.description) else {
        return Ok(());
    };
    if room.faults[index].signature.by != turn.caller().effective_subject() {
        access::require(turn.caller(), room.hotel, scope::DESK_WRITE)?;
    }
    room.faults.remove(index);
    chart_changes::put_room(turn, &room);
    Ok(())
}
