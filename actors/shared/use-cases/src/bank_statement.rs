//! Records the matches of a bank statement. Each step can be repeated, so a statement that was interrupted is simply sent again.

use std::collections::{BTreeMap, BTreeSet};

use contracts::payments::{self, VoidPayment};
use contracts::reservations::{
    AwaitPaymentApplied, BankLine, BankMatch, Debtor, MatchBankLines, MatchStatus,
    PAYMENT_REFERENCE_CHARS_MAX, RecordTransfer, Refusal, ReverseCompanyPayment, TransferRecord,
};
use domain::HotelId;
use futures::{StreamExt, stream};
use group::{Call, Client, Failure};
use protocol::codec;

use crate::payments::{PaymentError, void};

/// A line can become certain through an earlier one, as the rest does through the deposit. So the lines are matched again, this often at most.
const ROUNDS_MAX: usize = 5;
const LINES_AT_ONCE: usize = 32;

/// The choices of staff. Those of a match that has changed since do nothing.
#[derive(Debug, Clone, Default)]
pub struct Decisions {
    pub is_dry_run: bool,
    /// The [ids](MatchedLine::id) of the matches whose suggestions are recorded.
    pub accept: BTreeSet<String>,
    /// Those whose transfers are taken back.
    pub undo: BTreeSet<String>,
    /// The reason that these get.
    pub undo_reason: String,
}

#[derive(Debug)]
pub struct MatchedLine {
    pub line: BankLine,
    pub found: BankMatch,
    /// Why it was not recorded, or not taken back.
    pub refusal: Option<LineRefusal>,
}

/// By the service whose refusal it is.
#[derive(Debug)]
pub enum LineRefusal {
    Reservations(Refusal),
    Payments(payments::Refusal),
}

/// The lines as they are afterwards, and the numbers of those that have changed.
#[derive(Debug, Default)]
pub struct Reconciliation {
    pub lines: Vec<MatchedLine>,
    pub recorded: u32,
    pub undone: u32,
}

impl MatchedLine {
    /// Identifies the line together with its match.
    pub fn id(&self) -> String {
        let Self { line, found, .. } = self;
        format!("{:016x}", codec::hash128(&[&codec::encode(line), &codec::encode(found)]) as u64)
    }

    /// Whether it has payments that staff can take back.
    pub const fn can_be_undone(&self) -> bool {
        matches!(self.found.status, MatchStatus::Recorded | MatchStatus::Returned)
    }
}

/// Matches the lines, carries out the decisions, and records the certain matches.
///
/// # Errors
/// If the caller may not do so, or a service is unavailable. Some lines may be recorded then.
pub async fn reconcile(
    client: &Client,
    call: &Call,
    hotel: HotelId,
    lines: Vec<BankLine>,
    mut decisions: Decisions,
) -> Result<Reconciliation, PaymentError> {
    // A repetition has fewer commands. The matches keep it from recording a line twice.
    let call = &Call { key: None, keyed: None, ..call.clone() };
    let (mut result, mut refusals) = (Reconciliation::default(), BTreeMap::new());
    for round in 0..=ROUNDS_MAX {
        let matches = client.call(call, MatchBankLines { hotel, lines: lines.clone() }).await?;
        let matched = lines.iter().cloned().zip(matches);
        result.lines = matched.map(|(line, found)| MatchedLine { line, found, refusal: None }).collect();
        let mut due = Vec::new();
        for (at, one) in result.lines.iter().enumerate().filter(|(at, _)| !refusals.contains_key(at)) {
            let is_accepted = !one.found.suggestions.is_empty() && decisions.accept.remove(&one.id());
            let is_undone = one.can_be_undone() && decisions.undo.remove(&one.id());
            let is_automatic = one.found.status == MatchStatus::Certain || one.found.has_new_return;
            due.extend((is_accepted || is_undone || is_automatic).then_some(at));
        }
        if due.is_empty() || decisions.is_dry_run || round == ROUNDS_MAX {
            break;
        }
        let (matched, reason) = (&result.lines, decisions.undo_reason.as_str());
        let outcomes = stream::iter(due).map(|at| async move {
            let one = &matched[at];
            let outcome = if one.can_be_undone() {
                undo(client, call, hotel, &one.found, reason).await
            } else {
                record(client, call, hotel, one).await
            };
            (at, outcome)
        });
        for (at, outcome) in outcomes.buffered(LINES_AT_ONCE).collect::<Vec<_>>().await {
            match outcome {
                Ok(()) if matched[at].can_be_undone() => result.undone += 1,
                Ok(()) => result.recorded += u32::from(!matched[at].found.has_new_return),
                // The next round shows who was quicker.
                Err(PaymentError::Reservations(Failure::Refused(Refusal::Changed))) => {}
                Err(PaymentError::Reservations(Failure::Refused(why))) => {
                    refusals.insert(at, LineRefusal::Reservations(why));
                }
                Err(PaymentError::Payments(Failure::Refused(why))) => {
                    refusals.insert(at, LineRefusal::Payments(why));
                }
                Err(failure) => return Err(failure),
            }
        }
    }
    for (at, refusal) in refusals {
        result.lines[at].refusal = Some(refusal);
    }
    Ok(result)
}

/// Waits until the folios have the payments, so that the next match finds them.
async fn record(client: &Client, call: &Call, hotel: HotelId, one: &MatchedLine) -> Result<(), PaymentError> {
    let shares: Vec<_> = one.found.suggestions.iter().map(|suggested| suggested.share.clone()).collect();
    let has_company = shares.iter().any(|share| matches!(share.debtor, Debtor::Company(_)));
    let reference: String = one.line.text.chars().take(PAYMENT_REFERENCE_CHARS_MAX).collect();
    let reference = Some(reference).filter(|text| has_company && domain::text::is_line(text, usize::MAX));
    let transfer = RecordTransfer { hotel, note: one.found.note.clone(), reference, shares };
    for (reservation, payment) in client.call(call, transfer).await? {
        // The command has succeeded, so a failure to wait is no error.
        let _ = client.call(call, AwaitPaymentApplied { reservation, payment, left: None }).await;
    }
    Ok(())
}

async fn undo(
    client: &Client,
    call: &Call,
    hotel: HotelId,
    found: &BankMatch,
    reason: &str,
) -> Result<(), PaymentError> {
    for transfer in &found.transfers {
        match transfer.record {
            TransferRecord::Payment { payment, .. } => {
                let request =
                    VoidPayment { payment, reason: reason.to_owned(), replace_with: None, expect: None };
                void(client, call, request).await?;
            }
            TransferRecord::Entry { company, number, settlement } => {
                for entry in [number].into_iter().chain(settlement) {
                    let reason = reason.to_owned();
                    client.call(call, ReverseCompanyPayment { hotel, company, entry, reason }).await?;
                }
            }
        }
    }
    Ok(())
}
