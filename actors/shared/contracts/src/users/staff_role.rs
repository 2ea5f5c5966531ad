//! The roles of a hotel's staff.

use domain::{HotelId, UserId};
use protocol::{Access, Request, Route};
use serde::{Deserialize, Serialize};

use super::{Account, SetRoles};
use crate::{HotelRole, scope};

/// The first version of the service with these messages.
const SINCE: u32 = 4;

/// Invites somebody as [`super::InviteStaff`] does, with a role. Another invitation to the same address replaces the role.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::scopes(&[scope::HOTEL_MANAGE]), since = SINCE)]
pub struct InviteWithRole {
    pub hotel: HotelId,
    /// Checked by [`super::check_email`].
    pub email: String,
    pub role: HotelRole,
}

/// Gives a member of staff another role, and signs this user out.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::scopes(&[scope::HOTEL_MANAGE]), since = SINCE)]
pub struct SetStaffRole {
    pub hotel: HotelId,
    pub user: UserId,
    pub role: HotelRole,
}

/// Sets all roles of an account as [`SetRoles`] does, and the role at each of its hotels.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(
    reply = Account,
    route = Route::SINGLE,
    access = Access::scopes(&[scope::CLUSTER_MANAGE]),
    since = SINCE,
)]
pub struct SetRolesAtHotels {
    pub roles: SetRoles,
    pub role: HotelRole,
}

/// Reads the roles at a hotel, for its managers.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(
    reply = StaffRoles,
    route = Route::SINGLE,
    access = Access::scopes(&[scope::HOTEL_MANAGE]),
    since = SINCE,
)]
pub struct GetStaffRoles {
    pub hotel: HotelId,
}

/// Reads the caller's own role at a hotel. `None` if it has none.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(
    reply = Option<HotelRole>,
    route = Route::SINGLE,
    access = Access::scopes(&[scope::HOTEL_MANAGE]),
    since = SINCE,
)]
pub struct GetOwnRole {
    pub hotel: HotelId,
}

/// The roles that differ from that of a manager.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct StaffRoles {
    pub members: Vec<(UserId, HotelRole)>,
    /// By address, as typed.
    pub invitations: Vec<(String, HotelRole)>,
}

impl StaffRoles {
    /// The role of a member of staff.
    pub fn of_member(&self, user: UserId) -> HotelRole {
        let found = self.members.iter().find(|(member, _)| *member == user);
        found.map_or(HotelRole::Manager, |(_, role)| *role)
    }

    /// The role that an invitation gives.
    pub fn of_invitation(&self, email: &str) -> HotelRole {
        let found = self.invitations.iter().find(|(invited, _)| invited == email);
        found.map_or(HotelRole::Manager, |(_, role)| *role)
    }
}
