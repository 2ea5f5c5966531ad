//! A portal's fee, and the money that it has collected. Nothing here orders a payment or a refund.

use std::collections::BTreeMap;

use contracts::channels::ChannelPayment;
use contracts::reservations::{
    ExternalCharge, FeeKind, FolioItem, FolioLine, PortalRecord, PortalStay, Reservation, Status, Stay,
};

use super::Posting;

/// The amount that a portal owes if it collects the price: that of the rooms which neither side has cancelled, and its part of the fee.
fn owed(reservation: &Reservation, record: &PortalRecord) -> i64 {
    let stands = |stay: &&PortalStay| {
        reservation.status() != Status::Cancelled
            && reservation.cancelled_stays.iter().all(|gone| gone.number != stay.number)
    };
    record.stays.iter().filter(stands).flat_map(|stay| &stay.gross).sum::<i64>() + record.fee_collected
}

/// The portal's money for the rooms that have just been cancelled. It goes back to the guest, unless it pays their fee.
pub(crate) fn released(reservation: &Reservation, record: &PortalRecord) -> i64 {
    if record.payment != ChannelPayment::AtChannel {
        return 0;
    }
    (reservation.folio.paid_elsewhere() - owed(reservation, record)).max(0)
}

/// Posts the amount that the portal has collected. An import's payment stays in the opening balance, and counts towards it.
pub(crate) fn post_collected(posting: Posting, reservation: &mut Reservation, record: &PortalRecord) {
    let item = FolioItem::PaidElsewhere;
    let imported_lines = record.imported_lines.unwrap_or(0);
    let of_import = reservation.folio.lines.iter().take(imported_lines as usize);
    let imported = -of_import.filter(|line| line.item == item).map(|line| line.amount).sum::<i64>();
    let collected = match record.payment {
        ChannelPayment::AtChannel => owed(reservation, record),
        ChannelPayment::AtHotel | ChannelPayment::VirtualCard => imported,
    };
    if reservation.folio.paid_elsewhere() != collected {
        posting.reverse(&mut reservation.folio, |number, line| number > imported_lines && line.item == item);
        let date = posting.today.min(reservation.dates().check_out());
        let line = ExternalCharge { date, item, amount: imported - collected, taxes: Vec::new() };
        posting.charge(&mut reservation.folio, line, None);
    }
}

/// Follows a cancellation that was made here, whose postings come after the first `since` lines. The hotel never had the portal's money,
/// so it does not owe it to the guest.
pub(crate) fn cancelled_here(posting: Posting, reservation: &mut Reservation, fee: i64, since: usize) {
    let Some(mut record) =
        reservation.origin.portal.take_if(|record| record.payment == ChannelPayment::AtChannel)
    else {
        return;
    };
    record.fee_collected += fee.min(released(reservation, &record));
    if reservation.status() == Status::Cancelled && !record.stays.is_empty() {
        record.fee_lines = fees_after(reservation, since);
    }
    post_collected(posting, reservation, &record);
    reservation.origin.portal = Some(record);
}

/// Follows the reinstatement of a cancellation that was made here. The portal owes the price again, and not the fee.
pub(crate) fn reinstated_here(posting: Posting, reservation: &mut Reservation) {
    let Some(mut record) = reservation.origin.portal.take() else { return };
    record.fee_collected = record.fee_collected.min(reservation.portal_fee().max(0));
    if record.payment == ChannelPayment::AtChannel {
        post_collected(posting, reservation, &record);
    }
    reservation.origin.portal = Some(record);
}

/// Takes back the fee of the portal's cancellation. A reservation that is cancelled gets that of the record instead, as far as it has
/// no other fees for these rooms.
pub(crate) fn replace_fee(posting: Posting, reservation: &mut Reservation, record: &mut PortalRecord) {
    let of_cancellation =
        |(number, line): &(u32, &FolioLine)| record.fee_lines.contains(&line.original(*number));
    let lines = reservation.folio.standing().filter(of_cancellation).map(|(number, _)| number).collect();
    take_back(posting, reservation, record, lines);
    let since = reservation.folio.lines.len();
    if let Some(fee) = record.cancellation_fee.filter(|_| reservation.status() == Status::Cancelled) {
        let rest = fee - reservation.portal_fee();
        keep_fee(posting, reservation, FeeKind::Cancellation, rest);
        record.fee_collected = record.fee_collected.max(fee);
    }
    record.fee_lines = fees_after(reservation, since);
}

/// Makes `fee` the [whole fee](Reservation::portal_fee) of the portal's cancelled rooms.
pub(crate) fn set_fee(posting: Posting, reservation: &mut Reservation, record: &mut PortalRecord, fee: i64) {
    if fee != reservation.portal_fee() {
        let mut stays: Vec<_> = reservation.cancelled_portal_stays().map(|stay| stay.number).collect();
        if !fees(reservation, |line| line.is_for(&stays)).is_empty() {
            stays.retain(|stay| has_fee(reservation, *stay));
        }
        let lines = fees(reservation, |_| true);
        take_back(posting, reservation, record, lines);
        let since = reservation.folio.lines.len();
        charge_later(posting, reservation, &stays, fee);
        if reservation.status() == Status::Cancelled || record.stays.is_empty() {
            record.fee_lines = fees_after(reservation, since);
        }
    }
    record.fee_collected = fee;
}

/// Takes back the fee of a cancelled room that has the type and the dates of a `new` one. Returns whether there was one.
pub(crate) fn reinstate(
    posting: Posting,
    reservation: &mut Reservation,
    record: &mut PortalRecord,
    new: &Stay,
) -> bool {
    let room = |stay: &Stay| (stay.last_night().room_type, stay.check_in(), stay.check_out());
    let price = |stay: &Stay| stay.nights.iter().map(|night| night.price).sum::<i64>();
    let is_it = |old: &&Stay| room(old) == room(new) && has_fee(reservation, old.number);
    let old = reservation.cancelled_stays.iter().filter(is_it).min_by_key(|old| price(old) != price(new));
    let Some(old) = old else { return false };
    // A room that became cheaper by the same message has a share of the fee.
    let stays: Vec<_> = reservation.stays.iter().chain([old]).map(|stay| stay.number).collect();
    let lines = fees(reservation, |line| line.is_for(&stays));
    take_back(posting, reservation, record, lines);
    true
}

/// Charges the fee of a stay that did not take place. It has its share of the taxes of the nights, like one that is charged here.
pub(crate) fn keep_fee(posting: Posting, reservation: &mut Reservation, kind: FeeKind, fee: i64) {
    if fee > 0 {
        posting.open(reservation);
        posting.void_stay(reservation, kind, fee);
    }
}

/// The numbers of the fees after the first `since` lines.
pub(crate) fn fees_after(reservation: &Reservation, since: usize) -> Vec<u32> {
    let new = reservation.folio.standing().filter(|(number, _)| *number as usize > since);
    new.filter(|(_, line)| line.item.is_fee() && line.amount > 0).map(|(number, _)| number).collect()
}

/// Charges a fee for stays that were cancelled earlier, with the taxes and payers that their nights had last.
fn charge_later(posting: Posting, reservation: &mut Reservation, stays: &[u16], fee: i64) {
    let is_given_up = |line: &&FolioLine| {
        line.reverses.is_some() && line.is_for(stays) && matches!(line.item, FolioItem::RoomNight { .. })
    };
    let given_up = reservation.folio.lines.iter().filter(is_given_up);
    let nights: BTreeMap<_, _> = given_up.map(|line| ((line.stay, line.date), line.clone())).collect();
    let count = nights.len();
    let is_cancelled = reservation.status() == Status::Cancelled;
    let kind = if is_cancelled { FeeKind::Cancellation } else { FeeKind::RoomCancellation };
    // It was cancelled before its first message, and so never had nights.
    if is_cancelled && count == 0 {
        return keep_fee(posting, reservation, kind, fee);
    }
    let mut draft = reservation.clone();
    draft.folio.lines = nights.into_values().collect();
    posting.fee(&mut draft, kind, fee, 0);
    reservation.folio.lines.extend(draft.folio.lines.drain(count..));
}

/// The numbers of the portal's standing fees that are `wanted`.
fn fees(reservation: &Reservation, wanted: impl Fn(&FolioLine) -> bool) -> Vec<u32> {
    let all = reservation.folio.standing().filter(|(_, line)| reservation.is_portal_fee(line));
    all.filter(|(_, line)| line.amount > 0 && wanted(line)).map(|(number, _)| number).collect()
}

fn has_fee(reservation: &Reservation, stay: u16) -> bool {
    !fees(reservation, |line| line.stay == Some(stay)).is_empty()
}

fn take_back(posting: Posting, reservation: &mut Reservation, record: &mut PortalRecord, lines: Vec<u32>) {
    for number in lines {
        posting.reverse_posted(reservation, number);
        record.fee_collected = record.fee_collected.min(reservation.portal_fee().max(0));
    }
}
