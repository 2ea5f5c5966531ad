//! Queries about the staff of a hotel.

use contracts::users::{
    GetStaffNames, GetStaffRoles, ListStaff, NAMES_MAX, Refusal, Staff, StaffMember, StaffRoles,
};
use contracts::{HotelTask, manages_hotel, staff_may};
use domain::{HotelId, UserId};
use group::View;
use protocol::Principal;

use crate::state::{ACCOUNTS, INVITATIONS, INVITED_ROLES, SECOND_FACTORS, STAFF_ROLES};

/// Reads all accounts: hotels look at their staff rarely, and the query runs beside others.
pub(crate) fn list(view: &View<'_>, caller: &Principal, request: &ListStaff) -> Result<Staff, Refusal> {
    let hotel = request.hotel;
    require_manager(caller, hotel)?;
    let accounts = view.all(&ACCOUNTS).filter(|(_, account)| !account.closed);
    let members = accounts.filter(|(_, account)| account.roles.hotels.contains(&hotel));
    let member = |(user, account): (UserId, crate::state::AccountRecord)| StaffMember {
        user,
        two_step: view.has(&SECOND_FACTORS, &user),
        name: account.name,
        email: account.email,
    };
    let mut members: Vec<_> = members.map(member).collect();
    members.sort_by(|one, other| (&one.name, one.user).cmp(&(&other.name, other.user)));
    let open = view.all(&INVITATIONS).filter(|((_, of), one)| *of == hotel && one.expires_at > view.now());
    Ok(Staff { members, invitations: open.map(|(_, invitation)| invitation).collect() })
}

pub(crate) fn names(
    view: &View<'_>,
    caller: &Principal,
    request: &GetStaffNames,
) -> Result<Vec<(UserId, String)>, Refusal> {
    if !staff_may(caller, request.hotel, HotelTask::Read) {
        return Err(Refusal::NotYourHotel);
    }
    let found = request.users.iter().take(NAMES_MAX).filter_map(|user| {
        let account = view.get(&ACCOUNTS, user)?;
        let roles = &account.roles;
        let is_staff = roles.administrator || roles.all_hotels || roles.hotels.contains(&request.hotel);
        is_staff.then_some((*user, account.name))
    });
    Ok(found.collect())
}

/// The roles that differ from that of a manager.
pub(crate) fn roles(
    view: &View<'_>,
    caller: &Principal,
    request: &GetStaffRoles,
) -> Result<StaffRoles, Refusal> {
    let hotel = request.hotel;
    require_manager(caller, hotel)?;
    let members = view.all(&STAFF_ROLES).filter(|((_, of), _)| *of == hotel);
    let invited = view.all(&INVITED_ROLES).filter(|((_, of), _)| *of == hotel);
    let invited = invited.filter_map(|(key, role)| Some((view.get(&INVITATIONS, &key)?.email, role)));
    Ok(StaffRoles {
        members: members.map(|((user, _), role)| (user, role)).collect(),
        invitations: invited.collect(),
    })
}

fn require_manager(caller: &Principal, hotel: HotelId) -> Result<(), Refusal> {
    if manages_hotel(caller, hotel) { Ok(()) } else { Err(Refusal::NotYourHotel) }
}
