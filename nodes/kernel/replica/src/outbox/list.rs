//! Lists the rows of outboxes for operators: permanently failed rows and pending rows.

use group::engine::Halt;
use group::{EffectDescription, EffectKind, Outgoing, StateReader, Unavailable};
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

use super::OutboxContext;

/// Rows that are read from the store at once.
const PAGE: usize = 100;
/// The most rows that are read for one list of a group. Of a longer outbox, the first ones are listed.
const READ_MAX: usize = 10_000;

/// The purpose of an outbox row. Sent between nodes: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum RowKind {
    Mail,
    /// A call to the bank.
    Bank,
    /// A message for another group.
    Message,
    /// Something else inside the system.
    Other,
}

/// Where a row is in the list of all rows: permanently failed rows come first.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct RowPlace {
    /// Whether it will be tried, or tried again, without an operator.
    pub waits: bool,
    /// `reservations/0`.
    pub group: String,
    /// The row's number.
    pub row: u64,
}

/// A row of an outbox. It contains no personal data.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OutboxRow {
    pub place: RowPlace,
    pub kind: RowKind,
    /// Its action, such as `receipt`; for a message, the receiving service.
    pub name: String,
    /// The shortened address to which a mail goes.
    pub recipient: Option<String>,
    /// The id of the reservation, payment or refund.
    pub about: Option<String>,
    /// Failed attempts since this leader began.
    pub attempts: u32,
    /// Why the last attempt failed.
    pub why: Option<String>,
    /// When the next attempt is due, after a failed one.
    pub retry_at: Option<Timestamp>,
}

/// Which rows are listed.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct OutboxList {
    /// Rows of this kind only.
    pub kind: Option<RowKind>,
    /// Rows after this one.
    pub after: Option<RowPlace>,
    pub count_max: usize,
}

/// Appends the rows of one group behind a place.
pub(crate) fn rows_of(
    outbox: &OutboxContext,
    list: &OutboxList,
    mut after: RowPlace,
    found: &mut Vec<OutboxRow>,
) -> Result<(), Unavailable> {
    let mut read = 0;
    while found.len() < list.count_max && read < READ_MAX {
        let page = page_after(outbox, &after).map_err(|halt| outbox.core.read_failure(&halt))?;
        let Some((last, ..)) = page.last() else { break };
        (after.row, read) = (*last, read + page.len());
        outbox.core.read(&mut |view| {
            let rows = page.iter().map(|(row, outgoing, why)| {
                let place = RowPlace { row: *row, ..after.clone() };
                describe(outbox, view, place, outgoing, why.clone())
            });
            let wanted = rows.filter(|row| list.kind.is_none_or(|kind| row.kind == kind));
            found.extend(wanted.take(list.count_max - found.len()));
        })?;
    }
    Ok(())
}

/// The next rows, with the reason for each permanent failure.
fn page_after(
    outbox: &OutboxContext,
    after: &RowPlace,
) -> Result<Vec<(u64, Outgoing, Option<String>)>, Halt> {
    let engine = &outbox.core.engine;
    if after.waits {
        let rows = engine.outbox(after.row, PAGE)?;
        return Ok(rows.into_iter().map(|(row, outgoing)| (row, outgoing, None)).collect());
    }
    let rows = engine.parked(after.row, PAGE)?;
    Ok(rows.into_iter().map(|(row, parked)| (row, parked.outgoing, Some(parked.why))).collect())
}

fn describe(
    outbox: &OutboxContext,
    view: &group::View<'_>,
    place: RowPlace,
    outgoing: &Outgoing,
    why: Option<String>,
) -> OutboxRow {
    let (kind, described) = match outgoing {
        Outgoing::Event { service, .. } => {
            (RowKind::Message, EffectDescription { name: service.clone(), ..EffectDescription::default() })
        }
        Outgoing::Effect { effect, .. } => {
            let described = outbox.effects.describe(view, effect);
            let kind = match described.kind {
                EffectKind::Mail => RowKind::Mail,
                EffectKind::Bank => RowKind::Bank,
                EffectKind::Other => RowKind::Other,
            };
            (kind, described)
        }
    };
    let failed = outbox.failures.get(place.row).filter(|_| place.waits);
    OutboxRow {
        place,
        kind,
        name: described.name,
        recipient: described.recipient,
        about: described.about,
        attempts: failed.as_ref().map_or(0, |failed| failed.attempts),
        retry_at: failed.as_ref().map(|failed| failed.retry_at),
        why: why.or(failed.map(|failed| failed.why)),
    }
}
