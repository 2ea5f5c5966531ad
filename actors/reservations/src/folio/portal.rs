//! A portal's fee, and the transfer of the amount that it collects. Nothing here orders a payment or a refund.

use std::collections::BTreeMap;

use contracts::channels::ChannelPayment;
use contracts::reservations::{
    FeeKind, FolioItem, FolioLine, Payer, PortalRecord, Reservation, Source, Status, Stay, StayStatus,
};

use super::Posting;

/// The most that can be transferred to the portal from each payer, in minor units.
pub(crate) fn transfers_max(reservation: &Reservation) -> BTreeMap<Payer, i64> {
    let mut covered = BTreeMap::from([(Payer::Booker, 0)]);
    for (payer, _, amount) in reservation.covered_charges() {
        *covered.entry(payer).or_default() += amount;
    }
    for (payer, amount) in &mut covered {
        let unpaid = reservation.folio.sum_of(*payer, |item| {
            (item.is_charge() && *item != FolioItem::Discount)
                || matches!(item, FolioItem::PaidElsewhere | FolioItem::PaidAtChannel)
        });
        *amount = unpaid.min(*amount).max(0);
    }
    covered
}

/// The payers and the amounts of the [`FolioItem::Collected`] lines that the folio lacks. There are none once it is saved.
pub(crate) fn missing_transfers(reservation: &Reservation) -> Vec<(Payer, i64)> {
    let Some(record) = &reservation.origin.portal else { return Vec::new() };
    let mut left = (record.money.collected - record.money.settled(&reservation.folio)).max(0);
    let mut missing = BTreeMap::<Payer, i64>::new();
    if left > 0 {
        for (payer, max) in transfers_max(reservation) {
            let amount = left.min(max);
            left -= amount;
            missing.insert(payer, -amount);
        }
    }
    for line in reservation.folio.lines.iter().filter(|line| line.item == FolioItem::Collected) {
        *missing.entry(line.payer).or_default() -= line.amount;
    }
    missing.into_iter().filter(|(_, amount)| *amount != 0).collect()
}

impl Posting {
    /// Raises or lowers the transfer to the portal, after a change of the charges or of the amount that it collects.
    pub fn fit_transfer_to_portal(self, reservation: &mut Reservation) {
        for (payer, amount) in missing_transfers(reservation) {
            self.append_money(&mut reservation.folio, FolioItem::Collected, amount, payer);
        }
    }
}

/// Takes the amount that a message states as collected. `price` is that of its rooms, and `collected` any amount that it names. If neither
/// that nor the fee is new, a correction by staff stays.
pub(crate) fn state_collected(
    reservation: &Reservation,
    record: &mut PortalRecord,
    (price, collected): (i64, Option<i64>),
    has_new_fee: bool,
) {
    let collects_all = record.payment == ChannelPayment::AtChannel;
    let with_fee = |fee: i64| collected.unwrap_or(if collects_all { price + fee } else { 0 });
    let stated = with_fee(record.cancellation_fee.unwrap_or(0));
    // Staff may have entered the fee of cancelled rooms. That of a no-show or an early departure is within the price.
    let is_of_cancellation = |line: &&FolioLine| {
        matches!(line.item, FolioItem::Fee { kind: FeeKind::Cancellation | FeeKind::RoomCancellation })
            && reservation.is_portal_fee(line)
    };
    let owed =
        with_fee(reservation.folio.lines.iter().filter(is_of_cancellation).map(|line| line.amount).sum());
    if has_new_fee || stated != record.money.stated {
        (record.money.stated, record.money.collected) = (stated, owed);
    }
}

/// Takes the amount that a message states as paid at the channel manager. Unless it is new, a correction by staff stays.
///
/// An import may have brought the same money along. With 50 paid in a former system, of which the portal has collected 30, a stated 80
/// adds 60.
pub(crate) fn state_paid(
    posting: Posting,
    reservation: &mut Reservation,
    record: &mut PortalRecord,
    paid: Option<i64>,
) {
    let Some(paid) = paid.filter(|paid| *paid != record.money.stated_paid) else { return };
    record.money.stated_paid = paid;
    let folio = &mut reservation.folio;
    let imported = folio.paid_before() - record.money.settled(folio).min(record.money.collected);
    let difference = (paid - imported).max(0) - folio.paid_at_channel();
    posting.paid_at_channel(folio, difference);
}

/// Takes back the fee of the portal's cancellation, whose rooms have come back. That of a room which was dropped earlier stays, unless the
/// two cannot be told apart because the reservation has gone on with rooms that the desk has added.
pub(crate) fn take_back_cancellation(posting: Posting, reservation: &mut Reservation) {
    let is_cancelled = reservation.status() == Status::Cancelled;
    let lines = fees(reservation, |line| {
        !is_cancelled || line.item == FolioItem::Fee { kind: FeeKind::Cancellation }
    });
    take_back(posting, reservation, lines);
}

/// Makes `fee` the [whole fee](Reservation::portal_fee) of the portal's rooms that were given up.
pub(crate) fn set_fee(posting: Posting, reservation: &mut Reservation, fee: i64) {
    if fee != reservation.portal_fee() {
        let mut stays: Vec<_> = reservation.given_up_portal_stays().map(|stay| stay.number).collect();
        if !fees(reservation, |line| line.is_for(&stays)).is_empty() {
            stays.retain(|stay| has_fee(reservation, *stay));
        }
        let lines = fees(reservation, |_| true);
        take_back(posting, reservation, lines);
        if stays.is_empty() && matches!(reservation.origin.source, Source::Channel { .. }) {
            charge_for_unseen_room(posting, reservation, fee);
        } else {
            charge_later(posting, reservation, &stays, fee);
        }
    }
}

/// Charges the fee of a room that was cancelled before the first message, with the taxes and payers of the portal's other rooms.
fn charge_for_unseen_room(posting: Posting, reservation: &mut Reservation, fee: i64) {
    let stays: Vec<_> =
        reservation.stays.iter().filter(|stay| stay.is_external).map(|stay| stay.number).collect();
    let mut draft = reservation.clone();
    posting.reverse(&mut draft.folio, |_, line| line.is_for(&stays) && line.item.is_room_night());
    let count = draft.folio.lines.len();
    posting.fee(&mut draft, FeeKind::RoomCancellation, fee, reservation.folio.lines.len());
    reservation.folio.lines.extend(draft.folio.lines.drain(count..));
}

/// Takes back the fee of a cancelled room that has the type and the dates of a `new` one. Returns whether there was one.
pub(crate) fn reinstate(posting: Posting, reservation: &mut Reservation, new: &Stay) -> bool {
    let room = |stay: &Stay| (stay.last_night().room_type, stay.check_in(), stay.check_out());
    let price = |stay: &Stay| stay.nights.iter().map(|night| night.price).sum::<i64>();
    let is_it = |old: &&Stay| room(old) == room(new) && has_fee(reservation, old.number);
    let old = reservation.cancelled_stays.iter().filter(is_it).min_by_key(|old| price(old) != price(new));
    let Some(old) = old else { return false };
    // A room that became cheaper by the same message has a share of the fee.
    let stays: Vec<_> = reservation.stays.iter().chain([old]).map(|stay| stay.number).collect();
    let lines = fees(reservation, |line| line.is_for(&stays));
    take_back(posting, reservation, lines);
    true
}

/// Charges the fee of a stay that did not take place. It has its share of the taxes of the nights, like one that is charged here.
pub(crate) fn keep_fee(posting: Posting, reservation: &mut Reservation, kind: FeeKind, fee: i64) {
    if fee > 0 {
        posting.open(reservation);
        posting.void_stay(reservation, kind, fee);
    }
}

/// Charges a fee for stays that were given up earlier, with the taxes and payers that their nights had last.
fn charge_later(posting: Posting, reservation: &mut Reservation, stays: &[u16], fee: i64) {
    // A night is also reversed when an earlier revision drops it, or when it is posted again with other taxes.
    let all = || reservation.stays.iter().chain(&reservation.cancelled_stays);
    let is_given_up = |line: &&FolioLine| {
        let has_released = |stay: &Stay| {
            stay.night(line.date).is_some() && (!stay.is_shortened() || line.date >= stay.departure())
        };
        line.reverses.is_some()
            && line.is_for(stays)
            && line.item.is_room_night()
            && all().any(|stay| line.stay == Some(stay.number) && has_released(stay))
    };
    let given_up = reservation.folio.lines.iter().filter(is_given_up);
    let nights: BTreeMap<_, _> = given_up.map(|line| ((line.stay, line.date), line.clone())).collect();
    let is_cancelled = reservation.status() == Status::Cancelled;
    let kind = match stays.first().and_then(|number| reservation.stay(*number)) {
        _ if is_cancelled => FeeKind::Cancellation,
        None => FeeKind::RoomCancellation,
        Some(stay) if stay.state.status() == StayStatus::NoShow => FeeKind::NoShow,
        Some(_) => FeeKind::EarlyDeparture,
    };
    // It was cancelled before its first message, and so never had nights.
    if is_cancelled && nights.is_empty() {
        return keep_fee(posting, reservation, kind, fee);
    }
    // The reversals by which the shares of these nights have lapsed.
    let has_lapsed = |line: &&FolioLine| {
        line.item.is_share()
            && line.reverses.and(line.replaces).is_some()
            && line
                .reduces
                .iter()
                .any(|share| nights.values().any(|night| night.reverses == Some(share.line)))
    };
    let lapsed = reservation.folio.lines.iter().filter(has_lapsed);
    let shares: BTreeMap<_, _> = lapsed.map(|line| ((line.replaces, line.payer), line.clone())).collect();
    let mut draft = reservation.clone();
    let since = draft.folio.lines.len();
    draft.folio.lines.extend(nights.into_values().chain(shares.into_values()));
    let count = draft.folio.lines.len();
    posting.fee(&mut draft, kind, fee, since);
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

fn take_back(posting: Posting, reservation: &mut Reservation, lines: Vec<u32>) {
    for number in lines {
        posting.reverse_posted(reservation, number);
    }
}
