//! Erases personal data: on request, and when its retention period is over.

use contracts::events::{RecordSecurityEntry, SecurityKind};
use contracts::privacy::{AddressHash, Retention};
use contracts::reservations::{EraseGuest, ErasureCause, RequestVacuum};
use contracts::users::{ApplyRetention, Erase, Erasure, RecordExport, Refusal};
use contracts::{manages_hotel, scope};
use domain::UserId;
use group::Turn;
use protocol::Slot;

use super::account::empty;
use super::open_account;
use crate::service::Users;
use crate::state::{ERASURES, INVITATIONS};

pub(crate) fn record_export(turn: &mut Turn<'_, Users>, request: &RecordExport) {
    let entry = RecordSecurityEntry::new(SecurityKind::PersonalDataExported, turn.caller(), turn.now());
    let entry = entry.about(request.account);
    turn.emit(entry.key(), entry);
}

pub(crate) fn erase(turn: &mut Turn<'_, Users>, request: Erase) -> Result<(), Refusal> {
    let Erase { address, account, reservations, payments, objects, shards } = request;
    let caller = turn.caller();
    let is_own = caller.as_service().is_some();
    let is_everywhere = is_own || caller.has_scope(scope::CLUSTER_MANAGE);
    let mut hotels =
        reservations.iter().map(|(hotel, _)| *hotel).chain(payments.iter().map(|payment| payment.hotel));
    if !is_everywhere && (account.is_some() || !hotels.all(|hotel| manages_hotel(caller, hotel))) {
        return Err(Refusal::NotYourHotel);
    }
    let entry = match account.filter(|_| is_own) {
        Some(user) => RecordSecurityEntry::by_user(SecurityKind::PersonalDataErased, user, turn.now()),
        None => RecordSecurityEntry::new(SecurityKind::PersonalDataErased, caller, turn.now()).about(account),
    };
    // No writes above this line, no refusals below it.
    turn.emit(entry.key(), entry);
    for (hotel, reservation) in reservations {
        turn.emit(
            reservation.0,
            EraseGuest { reservation, cause: ErasureCause::Request { hotel, address, account } },
        );
    }
    for payment in payments {
        turn.emit(payment.reservation.0, payment);
    }
    for slot in shards {
        turn.emit(0, RequestVacuum { slot });
    }
    let mut addresses: Vec<_> = account.into_iter().flat_map(|user| close(turn, user)).collect();
    if let Some(address) = address.filter(|_| is_everywhere) {
        addresses.push(address);
        for (key, _) in turn.first(&INVITATIONS, usize::MAX) {
            if address.matches(&key.0) {
                turn.remove(&INVITATIONS, &key);
            }
        }
    }
    remember(turn, addresses, objects);
    Ok(())
}

pub(crate) fn apply_retention(turn: &mut Turn<'_, Users>, request: &ApplyRetention) {
    let now = turn.now();
    let (mut addresses, mut objects) = (Vec::new(), Vec::new());
    for &user in &request.accounts {
        if open_account(turn, user).is_ok_and(|account| account.is_abandoned(request.retention, now)) {
            addresses.extend(close(turn, user));
            objects.push(user.to_string());
        }
    }
    for (key, invitation) in turn.first(&INVITATIONS, usize::MAX) {
        if invitation.expires_at < now {
            turn.remove(&INVITATIONS, &key);
            turn.request_vacuum();
        }
    }
    for (id, erasure) in turn.first(&ERASURES, usize::MAX) {
        if Retention::is_over(Erasure::KEPT_DAYS, erasure.at, now) {
            turn.remove(&ERASURES, &id);
            turn.request_vacuum();
        }
    }
    if !addresses.is_empty() {
        remember(turn, addresses, objects);
    }
}

/// Closes an account, unless it is closed. Returns its address.
fn close(turn: &mut Turn<'_, Users>, user: UserId) -> Option<AddressHash> {
    let account = open_account(turn, user).ok()?;
    let address = AddressHash::of(&account.email);
    empty(turn, user, account);
    Some(address)
}

fn remember(turn: &mut Turn<'_, Users>, addresses: Vec<AddressHash>, objects: Vec<String>) {
    let id = turn.fresh_id(Slot::default());
    turn.put(&ERASURES, &id, &Erasure { at: turn.now(), addresses, objects });
    turn.request_vacuum();
}
