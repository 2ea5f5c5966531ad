//! Queries about the staff of a hotel.

use contracts::users::{GetStaffNames, ListStaff, NAMES_MAX, Refusal, Staff, StaffMember};
use contracts::{role_at, scope, staff_may};
use domain::{HotelId, UserId};
use group::View;
use protocol::Principal;

use crate::state::{ACCOUNTS, AccountRecord, INVITATIONS};

/// Reads all accounts: hotels look at their staff rarely, and the query runs beside others.
pub(crate) fn list(view: &View<'_>, caller: &Principal, request: &ListStaff) -> Result<Staff, Refusal> {
    let hotel = request.hotel;
    require_manager(caller, hotel)?;
    let accounts = view.all(&ACCOUNTS).filter(|(_, account)| !account.closed);
    let member = |(user, account): (UserId, AccountRecord)| {
        let (role, two_step) = (*account.roles.hotels.get(&hotel)?, account.second_factor.is_some());
        Some(StaffMember { user, name: account.name, email: account.email, two_step, role })
    };
    let mut members: Vec<_> = accounts.filter_map(member).collect();
    members.sort_by(|one, other| (&one.name, one.user).cmp(&(&other.name, other.user)));
    let open = view.all(&INVITATIONS).filter(|((_, of), one)| *of == hotel && one.expires_at > view.now());
    Ok(Staff { members, invitations: open.map(|(_, invitation)| invitation).collect() })
}

pub(crate) fn names(
    view: &View<'_>,
    caller: &Principal,
    request: &GetStaffNames,
) -> Result<Vec<(UserId, String)>, Refusal> {
    if role_at(caller, request.hotel).is_none() {
        return Err(Refusal::NotYourHotel);
    }
    let found = request.users.iter().take(NAMES_MAX).filter_map(|user| {
        let account = view.get(&ACCOUNTS, user)?;
        let roles = &account.roles;
        let is_staff = roles.administrator || roles.all_hotels || roles.hotels.contains_key(&request.hotel);
        is_staff.then_some((*user, account.name))
    });
    Ok(found.collect())
}

fn require_manager(caller: &Principal, hotel: HotelId) -> Result<(), Refusal> {
    if staff_may(caller, hotel, scope::STAFF_READ) { Ok(()) } else { Err(Refusal::NotYourHotel) }
}
