//! Queries about the staff of a hotel.

use std::collections::BTreeMap;

use contracts::users::{
    GetInvitation, GetStaffNames, Invitation, InvitationLink, ListStaff, NAMES_MAX, OpenInvitation, Refusal,
    Staff, StaffMember,
};
use contracts::{may_at_all_hotels, role_at, scope, staff_may};
use domain::{HotelId, UserId};
use group::View;
use protocol::{Principal, Timestamp};

use crate::state::{
    ACCOUNTS, ADDRESSES, EVERY_HOTEL, INVITATIONS, NAMES_BY_HOTEL, STAFF, STAFF_NAMES, address_key,
};

#[group::handler]
fn list(view: &View<'_>, caller: &Principal, request: &ListStaff) -> Result<Staff, Refusal> {
    let hotel = request.hotel;
    staff_may(caller, hotel, scope::STAFF_READ).ok_or(Refusal::NotYourHotel)?;
    let mut names = BTreeMap::new();
    for of in may_at_all_hotels(caller, scope::STAFF_READ).then_some(EVERY_HOTEL).into_iter().chain([hotel]) {
        names.extend(view.scan(&NAMES_BY_HOTEL, &(of,)).map(|((_, user), name)| (user, name)));
    }
    let member = |user: UserId| {
        let account = view.get(&ACCOUNTS, &user).filter(|account| !account.closed)?;
        let role = *account.roles.hotels.get(&hotel)?;
        let two_step = account.second_factor.is_some();
        Some(StaffMember { user, name: names.get(&user)?.clone(), email: account.email, two_step, role })
    };
    let mut members: Vec<_> =
        view.scan(&STAFF, &(hotel,)).filter_map(|((_, user), ())| member(user)).collect();
    members.sort_by(|one, other| (&one.name, one.user).cmp(&(&other.name, other.user)));
    let open = view.all(&INVITATIONS).filter(|((_, of), one)| *of == hotel && one.expires_at > view.now());
    let invitations = open.map(|(_, invitation)| invitation).collect();
    Ok(Staff { members, invitations, names: names.into_iter().collect() })
}

#[group::handler]
fn names(
    view: &View<'_>,
    caller: &Principal,
    request: &GetStaffNames,
) -> Result<Vec<(UserId, String)>, Refusal> {
    role_at(caller, request.hotel).ok_or(Refusal::NotYourHotel)?;
    let names = request.users.iter().take(NAMES_MAX).filter_map(|user| {
        let kept = |hotel: HotelId| view.get(&STAFF_NAMES, &(*user, hotel));
        Some((*user, kept(request.hotel).or_else(|| kept(EVERY_HOTEL))?.name))
    });
    Ok(names.collect())
}

#[group::handler]
fn invitation(view: &View<'_>, GetInvitation { link, .. }: GetInvitation) -> Result<OpenInvitation, Refusal> {
    let Invitation { email, role, .. } = linked(view.all(&INVITATIONS), link, view.now())?;
    let account = view.get(&ADDRESSES, &address_key(&email)).and_then(|user| view.get(&ACCOUNTS, &user));
    Ok(OpenInvitation { email, role, has_account: account.is_some_and(|account| account.verified) })
}

/// The valid invitation of a link. A link has only the hash of the address, so the open invitations are searched.
pub(crate) fn linked(
    invitations: impl IntoIterator<Item = ((String, HotelId), Invitation)>,
    link: InvitationLink,
    now: Timestamp,
) -> Result<Invitation, Refusal> {
    let linked = invitations.into_iter().find(|((_, hotel), one)| {
        *hotel == link.hotel && one.expires_at == link.expires_at && link.address.matches(&one.email)
    });
    linked.map(|(_, one)| one).filter(|one| one.expires_at > now).ok_or(Refusal::NotInvited)
}
