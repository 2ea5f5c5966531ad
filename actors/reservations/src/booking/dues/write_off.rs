//! Staff writes off a part of a guest's balance.

use contracts::reservations::{
    InvalidField, Payer, PostedLine, Refusal, Reservation, WriteOff, WriteOffKind,
};

use super::collect::require_idle;
use super::payers::require_known;
use super::postings::{checked_reason, open_for_corrections, sign};
use crate::{Turn, frame};

#[group::handler]
fn write_off(turn: &mut Turn<'_>, request: &WriteOff) -> Result<PostedLine, Refusal> {
    let (mut reservation, now) = frame::open(turn, request)?;
    let posting = open_for_corrections(turn, &reservation, now)?;
    let reason = checked_reason(request.reason.as_deref())?;
    let payer = request.payer.unwrap_or_else(|| default_payer(&reservation));
    if payer.company().is_some() {
        return Err(Refusal::Invalid(InvalidField::WriteOffOfCompany));
    }
    require_known(turn, &reservation, payer)?;
    let currency = reservation.currency;
    if request.amount.currency != currency {
        return Err(Refusal::Invalid(InvalidField::AmountCurrency { currency }));
    }
    let totals = reservation.totals_of(payer);
    let is_credit = totals.credit > 0 && request.kind == WriteOffKind::Rounding;
    let max = if is_credit { totals.credit } else { totals.due };
    let amount = request.amount.amount;
    if !(1..=max).contains(&amount) {
        return Err(Refusal::Invalid(InvalidField::Amount { min: 1, max, increment: 1 }));
    }
    require_idle(&reservation)?;
    // No writes above this line, no refusals below it.
    let since = reservation.folio.lines.len();
    posting.write_off(&mut reservation, request.kind, if is_credit { amount } else { -amount }, payer);
    Ok(sign(turn, reservation, since, reason, posting))
}

/// The only payer who has a balance, or else the booker.
fn default_payer(reservation: &Reservation) -> Payer {
    let mut unsettled = reservation.totals_by_payer().into_iter().filter(|(_, totals)| totals.balance != 0);
    match (unsettled.next(), unsettled.next()) {
        (Some((only, _)), None) => only,
        _ => Payer::Booker,
    }
}
