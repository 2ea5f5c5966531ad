//! Erases personal data: on request, and when its retention period is over.

use std::collections::BTreeMap;

use contracts::events::{RecordSecurityEntry, SecurityKind};
use contracts::privacy::{AddressHash, Retention};
use contracts::reservations::RequestVacuum;
use contracts::users::{ApplyRetention, Erase, Erasure, RecordExport, Refusal};
use contracts::{scope, staff_may};
use domain::{HotelId, ReservationId, UserId};
use protocol::{Slot, Urgency};

use super::account::empty;
use super::{VERIFICATION_SECS, open_account, save_update};
use crate::Turn;
use crate::state::{ERASURES, INVITATIONS, MailKind, PENDING_ADDRESSES};

/// The most expired requests for a new address that one turn removes.
const EXPIRED_MAX: usize = 1000;

#[group::handler]
fn record_export(turn: &mut Turn<'_>, request: &RecordExport) {
    let entry = RecordSecurityEntry::new(SecurityKind::PersonalDataExported, turn.caller(), turn.now());
    let is_staff = |hotel: HotelId| staff_may(turn.caller(), hotel, scope::EXPORTS_READ);
    let hotels = request.hotels.iter().copied().filter(|(hotel, _)| is_staff(*hotel)).collect();
    audit_at(turn, entry.about(request.account), hotels);
}

/// Writes the entry once for each hotel, so that its managers see it, or else once without a hotel. A reservation tells
/// them whose data it was: the log may have no name.
fn audit_at(
    turn: &mut Turn<'_>,
    entry: RecordSecurityEntry,
    hotels: BTreeMap<HotelId, Option<ReservationId>>,
) {
    if hotels.is_empty() {
        return turn.audit(entry.key(), entry);
    }
    for (hotel, booking) in hotels {
        turn.audit(entry.key(), RecordSecurityEntry { hotel: Some(hotel), booking, ..entry.clone() });
    }
}

#[group::handler]
fn erase(turn: &mut Turn<'_>, request: Erase) -> Result<(), Refusal> {
    let Erase {
        address,
        account,
        reservations,
        guests,
        payments,
        objects,
        shards,
        payment_shards,
        messages,
        enquiries,
    } = request;
    let caller = turn.caller();
    let is_own = caller.as_service().is_some();
    let is_everywhere = is_own || caller.has_scope(scope::CLUSTER_MANAGE);
    let causes = reservations.iter().map(|one| one.cause).chain(guests.iter().map(|one| one.cause));
    let of_messages = messages.iter().flat_map(|erasure| &erasure.messages).map(|(hotel, _)| *hotel);
    let others =
        payments.iter().map(|one| one.hotel).chain(of_messages).chain(enquiries.iter().map(|one| one.hotel));
    let mut hotels = causes.map(|cause| cause.hotel()).chain(others.map(Some));
    let latest = |hotel| reservations.iter().rfind(|one| one.cause.hotel() == Some(hotel));
    let mut logged_at = BTreeMap::new();
    for hotel in hotels.clone().flatten().filter(|_| !is_own) {
        logged_at.entry(hotel).or_insert_with(|| latest(hotel).map(|one| one.reservation));
    }
    let may_erase = |hotel| staff_may(caller, hotel, scope::PRIVACY_WRITE);
    if !is_everywhere && (account.is_some() || !hotels.all(|hotel| hotel.is_some_and(may_erase))) {
        return Err(Refusal::NotYourHotel);
    }
    let entry = match account.filter(|_| is_own) {
        Some(user) => RecordSecurityEntry::by_user(SecurityKind::PersonalDataErased, user, turn.now()),
        None => RecordSecurityEntry::new(SecurityKind::PersonalDataErased, caller, turn.now()).about(account),
    };
    // No writes above this line, no refusals below it.
    audit_at(turn, entry, logged_at);
    for erasure in reservations {
        turn.emit(erasure.reservation.0, erasure);
    }
    for erasure in guests {
        turn.emit(erasure.guest.0, erasure);
    }
    for erasure in enquiries {
        turn.emit(erasure.enquiry.0, erasure);
    }
    for payment in payments {
        turn.emit(payment.reservation.0, payment);
    }
    if let Some(messages) = messages {
        turn.emit(0, messages);
    }
    for slot in shards {
        turn.emit(0, RequestVacuum { slot });
    }
    for slot in payment_shards {
        turn.emit(0, contracts::payments::HastenVacuum { slot });
    }
    turn.emit(0, contracts::search::HastenVacuum);
    if let Some(user) = account
        && let Ok(record) = open_account(turn, user)
    {
        empty(turn, user, record);
    }
    // Never the address of the account as such: until it is verified, it may be another person's.
    let address = address.filter(|_| is_everywhere);
    if let Some(address) = address {
        for ((_, user), ()) in turn.scan(&PENDING_ADDRESSES, &(address.0,), usize::MAX) {
            remove_pending_address(turn, user);
        }
        for (key, _) in turn.first(&INVITATIONS, usize::MAX) {
            if address.matches(&key.0) {
                turn.remove(&INVITATIONS, &key);
            }
        }
    }
    remember(turn, address, objects, Urgency::Request);
    Ok(())
}

#[group::handler]
fn apply_retention(turn: &mut Turn<'_>, request: &ApplyRetention) {
    let now = turn.now();
    let mut closed = Vec::new();
    for &user in &request.accounts {
        if let Ok(account) = open_account(turn, user)
            && account.is_abandoned(request.retention, now)
        {
            empty(turn, user, account);
            closed.push(user.to_string());
        }
    }
    let has_expired = |user: &UserId| {
        let requested =
            open_account(turn, *user).map(|account| account.mails[MailKind::EmailChange as usize]);
        requested.is_ok_and(|requested| requested.at.plus_secs(VERIFICATION_SECS) < now)
    };
    let pending = turn.first(&PENDING_ADDRESSES, usize::MAX).into_iter().map(|((_, user), ())| user);
    for user in pending.filter(has_expired).take(EXPIRED_MAX).collect::<Vec<_>>() {
        remove_pending_address(turn, user);
    }
    for (key, invitation) in turn.first(&INVITATIONS, usize::MAX) {
        if invitation.expires_at < now {
            turn.remove(&INVITATIONS, &key);
            turn.request_vacuum(Urgency::Routine);
        }
    }
    for (id, erasure) in turn.first(&ERASURES, usize::MAX) {
        if Retention::is_over(Erasure::KEPT_DAYS, erasure.at, now) {
            turn.remove(&ERASURES, &id);
            turn.request_vacuum(Urgency::Routine);
        }
    }
    super::staff_names::apply_retention(turn, request.retention);
    if !closed.is_empty() {
        remember(turn, None, closed, Urgency::Routine);
    }
}

/// Withdraws an account's request for a new address.
fn remove_pending_address(turn: &mut Turn<'_>, user: UserId) {
    let Ok(mut account) = open_account(turn, user) else { return };
    account.pending_email = None;
    save_update(turn, user, &mut account);
    turn.request_vacuum(Urgency::Routine);
}

/// Records an erasure, by which each node deletes its mail files, and requests the vacuum.
pub(super) fn remember(
    turn: &mut Turn<'_>,
    address: Option<AddressHash>,
    objects: Vec<String>,
    urgency: Urgency,
) {
    let id = turn.fresh_id(Slot::default());
    turn.put(&ERASURES, &id, &Erasure { at: turn.now(), address, objects });
    turn.request_vacuum(urgency);
}
