//! Staff splits charges, moves them to other payers, and sets the payers of new ones.

use std::collections::BTreeSet;

use contracts::reservations::{
    FolioItem, FolioLine, InvalidField, MoveLines, NAMED_LINES_MAX, PaidBy, Payer, Refusal, Reservation,
    SetRouting, SplitLine,
};

use super::collect::require_idle;
use super::discounts::check_amount;
use super::postings::open_folio;
use crate::Turn;
use crate::booking::{author, save};
use crate::folio::Posting;
use crate::records::COMPANIES;

#[group::handler]
fn move_lines(turn: &mut Turn<'_>, request: &MoveLines) -> Result<Reservation, Refusal> {
    let (before, posting) = open_folio(turn, request)?;
    require_known(turn, &before, request.payer)?;
    let charges = before.folio.standing().filter(|(_, line)| line.item.is_charge());
    let (charges, mut chosen): (BTreeSet<_>, BTreeSet<u32>) =
        (charges.map(|(number, _)| number).collect(), BTreeSet::new());
    for (index, &number) in request.lines.iter().enumerate() {
        let latest = before.folio.latest_copy(number);
        if !charges.contains(&latest) || index >= NAMED_LINES_MAX {
            return Err(Refusal::Invalid(InvalidField::LineNotMovable { number }));
        }
        if before.invoice_of_line(latest).is_some() {
            return Err(Refusal::Invalid(InvalidField::LineInvoiced { number }));
        }
        chosen.insert(latest);
    }
    // A discount moves only with its charges.
    let stays_behind = |number: &&u32| {
        before.folio.line(**number).is_some_and(|line| {
            line.payer != request.payer
                && !line.reduces.is_empty()
                && !line.reduces.iter().any(|reduction| chosen.contains(&reduction.line))
        })
    };
    if let Some(&number) = chosen.iter().find(stays_behind) {
        return Err(Refusal::Invalid(InvalidField::LineNotMovable { number }));
    }
    let mut after = before.clone();
    posting.move_lines(&mut after, &|number, line| {
        if chosen.contains(&number) { request.payer } else { line.payer }
    });
    finish(turn, &before, after, posting)
}

#[group::handler]
fn split_line(turn: &mut Turn<'_>, request: &SplitLine) -> Result<Reservation, Refusal> {
    let (before, posting) = open_folio(turn, request)?;
    let number = before.folio.latest_copy(request.line);
    let line = before.folio.line(number).ok_or(Refusal::NoSuchLine)?;
    let payer = request.payer.unwrap_or(line.payer);
    let stays_whole = line.item.is_of_stay();
    let is_possible = line.is_splittable() && (!stays_whole || payer != line.payer);
    let Some(rest) = before.folio.remainders().remove(&number).filter(|_| is_possible) else {
        return Err(Refusal::NotSplittable { is_invoiced: false });
    };
    if before.invoice_of_line(number).is_some() {
        return Err(Refusal::NotSplittable { is_invoiced: true });
    }
    if let Some(payer) = request.payer {
        require_known(turn, &before, payer)?;
    }
    let increment = before.currency.rounding_increment();
    // A discount of another system can be without its charges.
    let left = rest.min(before.folio.sum_of(line.payer, FolioItem::is_charge)).max(0);
    let max = (line.amount - 1).min(if stays_whole { left } else { line.amount }) / increment * increment;
    check_amount(request.amount, max, before.currency).map_err(Refusal::Invalid)?;
    let mut after = before.clone();
    if stays_whole {
        posting.share_line(&mut after, number, request.amount, payer);
    } else {
        posting.split_line(&mut after, number, request.amount, payer);
    }
    finish(turn, &before, after, posting)
}

#[group::handler]
fn set_routing(turn: &mut Turn<'_>, request: &SetRouting) -> Result<Reservation, Refusal> {
    let (before, posting) = open_folio(turn, request)?;
    for paid_by in [request.routing.rooms, request.routing.others] {
        if let PaidBy::Company(company) = paid_by {
            require_known(turn, &before, Payer::Company(company))?;
        }
    }
    let mut after = before.clone();
    after.folio.routing = request.routing;
    if request.moves_lines {
        posting.reroute(&mut after, request.routing);
    }
    finish(turn, &before, after, posting)
}

/// Refuses the guest of a stay that the reservation has never had, and a company of another hotel.
pub(super) fn require_known(turn: &Turn<'_>, reservation: &Reservation, payer: Payer) -> Result<(), Refusal> {
    let is_known = match payer {
        Payer::Booker => true,
        Payer::Guest(_) => reservation.stay_of_payer(payer).is_some(),
        Payer::Company(company) => turn.has(&COMPANIES, &(reservation.hotel, company)),
    };
    is_known.ok_or(Refusal::Invalid(InvalidField::UnknownPayer))
}

/// Saves a folio that has changed, with the caller as the author of its moves and splits.
fn finish(
    turn: &mut Turn<'_>,
    before: &Reservation,
    mut after: Reservation,
    posting: Posting,
) -> Result<Reservation, Refusal> {
    // A retry, because the first reply was lost.
    if after.folio == before.folio {
        return Ok(after);
    }
    // The amount and the receipt of a payment in progress are for the lines as they were.
    require_idle(before)?;
    // No writes above this line, no refusals below it.
    let new = after.folio.lines[before.folio.lines.len()..].iter_mut();
    let is_own = |line: &FolioLine| {
        line.is_moved_away() || line.is_split_away() || (line.item.is_share() && line.replaces.is_none())
    };
    new.filter(|line| is_own(line)).for_each(|line| line.by = author(turn));
    Ok(save(turn, after, posting.now))
}
