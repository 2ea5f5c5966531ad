//! Staff sets, changes or removes the company of a reservation. Guests cannot raise its charges unless it allows that.

use contracts::reservations::{
    CompanyRefusal, FolioLine, PaidBy, Payer, Refusal, Reservation, Routing, SetCompany, StayChange,
};
use domain::Percent;

use super::collect::require_idle;
use super::postings::open_folio;
use crate::blocks::pick_up;
use crate::booking::{author, save};
use crate::folio::Posting;
use crate::frame::access;
use crate::records::{BLOCKS, COMPANIES};
use crate::{Turn, companies};

#[group::handler]
fn set_company(turn: &mut Turn<'_>, request: &SetCompany) -> Result<Reservation, Refusal> {
    let (before, posting) = open_folio(turn, request)?;
    let mut after = before.clone();
    (after.billing.company, after.billing.commission) = (request.company, Percent::default());
    let mut wanted = Routing::default();
    if let Some(id) = request.company {
        let stored = turn.get(&COMPANIES, &(before.hotel, id));
        let is_new = before.billing.company != request.company;
        let company =
            if is_new { companies::bookable(stored)? } else { stored.ok_or(CompanyRefusal::Unknown)? };
        after.billing.commission =
            if is_new { company.details.commission_percent } else { before.billing.commission };
        wanted = request.pays.unwrap_or(company.details.pays).routing(id);
    }
    // The routing between guests is kept, except where a company is the old or the new payer.
    let is_company = |paid_by: PaidBy| matches!(paid_by, PaidBy::Company(_));
    let choose = |old: PaidBy, new: PaidBy| if is_company(old) || is_company(new) { new } else { old };
    let old = before.folio.routing;
    let routing =
        Routing { rooms: choose(old.rooms, wanted.rooms), others: choose(old.others, wanted.others) };
    // A retry, because the first reply was lost. Lines that staff has moved by hand stay where they are.
    if (after.billing.company, routing) == (before.billing.company, old) {
        return Ok(before);
    }
    let is_invoiced = |(number, line): (u32, &FolioLine)| {
        before.billing.company.is_some_and(|id| line.payer == Payer::Company(id))
            && before.invoice_of_line(number).is_some()
    };
    if after.billing.company != before.billing.company && before.folio.standing().any(is_invoiced) {
        return Err(CompanyRefusal::HasInvoice.into());
    }
    require_idle(&before)?;
    // No writes above this line, no refusals below it.
    after.folio.routing = routing;
    let payer_of = |_: u32, line: &FolioLine| match (line.payer, routing.payer_of(line, &before.extras)) {
        (Payer::Company(_), new) | (_, new @ Payer::Company(_)) => new,
        (old, _) => old,
    };
    posting.move_lines(&mut after, &payer_of);
    for line in after.folio.lines[before.folio.lines.len()..].iter_mut().filter(|line| line.is_moved_away()) {
        line.by = author(turn);
    }
    Ok(save(turn, after, posting.now))
}

/// Refuses a guest's change that raises the charges of a company which lets only staff do so. Offers for a change omit these, but a
/// guest can also change to an offer for a new booking.
pub(in crate::booking) fn check_change(
    turn: &Turn<'_>,
    reservation: &Reservation,
    change: &StayChange,
    posting: Posting,
) -> Result<(), Refusal> {
    let company = reservation.billing.company.and_then(|id| turn.get(&COMPANIES, &(reservation.hotel, id)));
    let block = reservation.origin.block.and_then(|id| turn.get(&BLOCKS, &id));
    let is_allowed = company.is_some_and(|one| one.details.active && one.details.code_bills_account)
        || block.is_some_and(|block| pick_up::may_grow(&block, reservation));
    if is_allowed || !reservation.was_confirmed() || access::is_desk(turn.caller(), reservation.hotel) {
        return Ok(());
    }
    let mut changed = reservation.clone();
    posting.change(&mut changed, change);
    if changed.company_total() > reservation.company_total() {
        return Err(Refusal::UnpaidGrowsTooMuch);
    }
    Ok(())
}
