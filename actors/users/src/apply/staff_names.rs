//! The names that hotels keep for their staff. A posting stores only its author's id, and shows this name.
//!
//! It is copied from the account when the first role begins, and then only a manager changes it. Otherwise a receptionist could pay out
//! cash and take a colleague's name, or erase the account and have none. It is removed with the last invoices of the year in which the
//! role ended. No two colleagues in a hotel get the same name.

use std::collections::BTreeSet;

use contracts::events::{RecordSecurityEntry, SecurityKind};
use contracts::privacy::Retention;
use contracts::users::{KEPT_NAMES_MAX, NAME_CHARS_MAX, Refusal, SetStaffName, check_name};
use domain::{Date, HotelId, UserId};
use protocol::Urgency;

use super::security_log::audit;
use super::staff::require_manager;
use crate::Turn;
use crate::state::{AccountRecord, EVERY_HOTEL, FORMER_STAFF, NAMES_BY_HOTEL, STAFF_NAMES, StaffName};

/// The most names that one turn removes.
const EXPIRED_MAX: usize = 1000;

#[group::handler]
fn set(turn: &mut Turn<'_>, request: SetStaffName) -> Result<(), Refusal> {
    let SetStaffName { hotel, user, name } = request;
    require_manager(turn, hotel)?;
    check_name(&name).map_err(Refusal::Invalid)?;
    let kept = turn.get(&STAFF_NAMES, &(user, hotel));
    if kept.is_none() && turn.scan(&NAMES_BY_HOTEL, &(hotel,), KEPT_NAMES_MAX).len() == KEPT_NAMES_MAX {
        return Err(Refusal::NoSuchUser);
    }
    // No writes above this line, no refusals below it.
    let left_on = kept.map_or(Some(today(turn)), |kept| kept.left_on);
    let name = unique(turn, user, hotel, &name);
    turn.put(&STAFF_NAMES, &(user, hotel), &StaffName { name, left_on });
    let entry = RecordSecurityEntry::new(SecurityKind::StaffNameChanged, turn.caller(), turn.now());
    audit(turn, RecordSecurityEntry { hotel: Some(hotel), ..entry.about(Some(user)) });
    Ok(())
}

/// Copies the account's name for each new role, and notes the roles that have ended or begun again.
pub(super) fn update_for_roles(turn: &mut Turn<'_>, user: UserId, account: &AccountRecord) {
    let roles = &account.roles;
    let everywhere = (roles.administrator || roles.all_hotels).then_some(EVERY_HOTEL);
    let mut new: Vec<HotelId> = roles.hotels.keys().copied().chain(everywhere).collect();
    for ((_, hotel), kept) in turn.scan(&STAFF_NAMES, &(user,), usize::MAX) {
        let left_on = (!new.contains(&hotel)).then(|| kept.left_on.unwrap_or(today(turn)));
        new.retain(|other| *other != hotel);
        if left_on != kept.left_on {
            turn.put(&STAFF_NAMES, &(user, hotel), &StaffName { left_on, ..kept });
        }
    }
    for hotel in new {
        let name = unique(turn, user, hotel, &account.name);
        turn.put(&STAFF_NAMES, &(user, hotel), &StaffName { name, left_on: None });
    }
}

/// Adds a number to a name that another author in the hotel has, whatever its ASCII case and spaces. It is not refused, because an import
/// brings the names of people who have a new account here.
fn unique(turn: &Turn<'_>, user: UserId, hotel: HotelId, wanted: &str) -> String {
    let rows = if hotel == EVERY_HOTEL {
        turn.first(&NAMES_BY_HOTEL, usize::MAX)
    } else {
        [EVERY_HOTEL, hotel].map(|of| turn.scan(&NAMES_BY_HOTEL, &(of,), usize::MAX)).concat()
    };
    let key = |name: &str| name.replace(' ', "").to_ascii_lowercase();
    let others = rows.iter().filter(|((_, other), _)| *other != user);
    let taken: BTreeSet<String> = others.map(|(_, name)| key(name)).collect();
    let mut name = wanted.to_owned();
    let mut number = 1_u32;
    while taken.contains(&key(&name)) {
        number += 1;
        let suffix = format!("({number})");
        name = wanted.chars().take(NAME_CHARS_MAX - suffix.len()).chain(suffix.chars()).collect();
    }
    name
}

pub(super) fn apply_retention(turn: &mut Turn<'_>, retention: Retention) {
    for ((left_on, user, hotel), ()) in turn.first(&FORMER_STAFF, EXPIRED_MAX) {
        if retention.invoice_kept_until(left_on).is_some_and(|last| last < today(turn)) {
            turn.remove(&STAFF_NAMES, &(user, hotel));
            turn.request_vacuum(Urgency::Routine);
        }
    }
}

fn today(turn: &Turn<'_>) -> Date {
    Date(turn.now().seconds().div_euclid(86_400) as i32)
}
