//! Staff answers a problem of a message.

use contracts::channels::{
    CHANNEL_STAYS_MAX, ChannelAmounts, MessageStatus, Problem, Refusal, Resolution, ResolveMessage,
};
use contracts::scope;

use super::{dismiss, find, send};
use crate::{Turn, access};

#[group::handler]
fn resolve(turn: &mut Turn<'_>, request: ResolveMessage) -> Result<(), Refusal> {
    let ResolveMessage { hotel, message, resolution } = request;
    access::require(turn.caller(), hotel, scope::DESK_WRITE)?;
    if matches!(&resolution, Resolution::Accept(entered) if **entered != ChannelAmounts::default()) {
        access::require(turn.caller(), hotel, scope::REFUNDS_WRITE)?;
    }
    let mut stored = find(turn, hotel, message).ok_or(Refusal::NoSuchMessage)?;
    let message = &mut stored.message;
    let is_answer = message.outcome.problems.iter().any(|problem| answers(&resolution, problem));
    if message.status != MessageStatus::NeedsStaff || !is_answer {
        return Err(Refusal::WrongResolution);
    }
    // No writes above this line, no refusals below it.
    let decisions = &mut message.decisions;
    match resolution {
        Resolution::MapRoom { room, room_type } => {
            decisions.rooms.retain(|(known, _)| *known != room);
            decisions.rooms.insert(0, (room, room_type));
            decisions.rooms.truncate(CHANNEL_STAYS_MAX);
        }
        Resolution::SetRate(rate) => decisions.rates.push(rate),
        Resolution::Pick(side) => decisions.side = Some(side),
        Resolution::Accept(entered) => {
            decisions.acceptance = Some(Box::new(message.booking.acceptance(&entered)));
        }
        Resolution::Pair { reservation, is_same } => decisions.pairs.push((reservation, is_same)),
        Resolution::Dismiss => {
            dismiss(turn, stored);
            return Ok(());
        }
    }
    let by = turn.caller().effective_subject().to_owned();
    send(turn, stored, Some(by));
    Ok(())
}

fn answers(resolution: &Resolution, problem: &Problem) -> bool {
    match (resolution, problem) {
        (Resolution::MapRoom { room, .. }, Problem::UnmappedRoom { room: unmapped }) => room == unmapped,
        (Resolution::SetRate(rate), Problem::Currency { from, to }) => {
            (rate.from.currency, rate.to.currency) == (*from, *to)
                && rate.from.amount > 0
                && rate.to.amount > 0
        }
        (Resolution::Pair { reservation, .. }, Problem::Resembles { reservation: asked, .. }) => {
            reservation == asked
        }
        (Resolution::Pick(_), Problem::Clash(_))
        | (Resolution::Accept(_), Problem::NotUnderstood)
        | (Resolution::Dismiss, _) => true,
        _ => false,
    }
}
