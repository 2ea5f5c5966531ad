//! Management of a hotel's staff by its own members.

use domain::{HotelId, UserId};
use input::Input;
use protocol::{Access, Principal, Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use super::{Account, AccountEmail};
use crate::privacy::AddressHash;
use crate::{HotelRole, scope};

/// The most open invitations of a hotel.
pub const INVITATIONS_MAX: usize = 50;
/// How long an invitation is valid, in days.
pub const INVITATION_DAYS: i64 = 14;
/// The most users in one [`GetStaffNames`].
pub const NAMES_MAX: usize = 200;
/// A hotel with so many names gets no further one by [`SetStaffName`].
pub const KEPT_NAMES_MAX: usize = 10_000;

/// An invitation to send.
#[derive(Clone, Input)]
#[input(name = "InvitationCreate")]
pub struct NewInvitation {
    /// The email address
    #[input(AccountEmail)]
    pub email: String,
    /// The role that it gives
    pub role: HotelRole,
}

/// Invites somebody to the staff of a hotel, by mail. The reply does not reveal whether the address has an account. Another
/// invitation to the same address replaces the role.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = crate::any_of!(STAFF_WRITE).sensitive())]
pub struct InviteStaff {
    pub hotel: HotelId,
    /// Checked by [`super::check_email`].
    pub email: String,
    pub role: HotelRole,
}

/// Accepts all invitations to the caller's address, which must be verified. Ends the caller's sessions, so that new tokens contain
/// the new role.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::scopes(&[scope::PROFILE]))]
pub struct AcceptInvitations {
    /// Refused if the account has another version.
    #[serde(default)]
    pub expect: Option<u64>,
}

/// The invitation that the link in a mail names. The link is signed, and `ui` checks the signature.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct InvitationLink {
    pub hotel: HotelId,
    pub address: AddressHash,
    /// Tells it from a later invitation to the same address.
    pub expires_at: Timestamp,
}

/// Reads the invitation of a link.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = OpenInvitation, route = Route::SINGLE, access = Access::services(&["ui"]), heavy)]
pub struct GetInvitation {
    pub link: InvitationLink,
}

/// An invitation as its recipient sees it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpenInvitation {
    pub email: String,
    pub role: HotelRole,
    /// Whether the address has a verified account.
    pub has_account: bool,
}

/// Accepts the invitation of a link, which also verifies the address. Ends the sessions of its account.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = Account, route = Route::SINGLE, access = Access::services(&["ui"]))]
pub struct JoinStaff {
    pub link: InvitationLink,
    /// Required if the address has no verified account, and refused if it has one.
    pub account: Option<NewColleague>,
}

/// The account that is created with an invitation.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct NewColleague {
    /// Checked by [`super::check_name`].
    pub name: String,
    /// argon2id, as a PHC string.
    pub password_hash: String,
    /// See [`Account::language`].
    pub language: String,
}

/// Takes the role away from a member of staff, and signs this user out.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = crate::any_of!(STAFF_WRITE).sensitive())]
pub struct RemoveStaff {
    pub hotel: HotelId,
    pub user: UserId,
}

/// Gives a member of staff another role, and signs this user out.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = crate::any_of!(STAFF_WRITE).sensitive())]
pub struct SetStaffRole {
    pub hotel: HotelId,
    pub user: UserId,
    pub role: HotelRole,
}

/// Sets the name that a hotel keeps for a colleague. The user need not have an account here, because imported postings have authors too.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = crate::any_of!(STAFF_WRITE).sensitive())]
pub struct SetStaffName {
    pub hotel: HotelId,
    pub user: UserId,
    /// Checked by [`super::check_name`].
    pub name: String,
}

/// Takes back an invitation. Without effect if there is none.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = crate::any_of!(STAFF_WRITE))]
pub struct RevokeInvitation {
    pub hotel: HotelId,
    pub email: String,
}

/// From `auth`: an OAuth client has lost rights. Its invitations end at the hotels that it no longer manages.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::services(&["auth"]))]
pub struct WithdrawInvitations {
    /// The client, with the rights that it keeps.
    pub inviter: Principal,
}

/// From `reservations`: mails the managers of a hotel, or the administrators if it has none.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::services(&["reservations"]))]
pub struct NotifyManagers {
    pub hotel: HotelId,
    pub alert: ManagerAlert,
    /// The hotel's own address, as it was before the change. It gets the mail too.
    #[serde(serialize_with = "protocol::disclosure::email")]
    pub email: Option<String>,
    /// The language of that mail, also as it was before, so that the change cannot make it unreadable.
    pub language: Option<String>,
}

/// An event that can be the abuse of a colleague's account. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ManagerAlert {
    GuestTextsChanged,
    MailLimitReached,
}

/// Reads the staff of a hotel and its invitations.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = Staff, route = Route::SINGLE, access = crate::any_of!(STAFF_READ), heavy)]
pub struct ListStaff {
    pub hotel: HotelId,
}

/// Reads the names that a hotel keeps for its present and former staff. Other users are missing in the reply.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(
    reply = Vec<(UserId, String)>,
    route = Route::SINGLE,
    access = crate::any_of!(RESERVATIONS_READ, HOTEL_READ, BOOKS_READ),
)]
pub struct GetStaffNames {
    pub hotel: HotelId,
    /// At most [`NAMES_MAX`].
    pub users: Vec<UserId>,
}

/// The staff of a hotel.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Staff {
    /// By name. Administrators and the staff of all hotels are not listed.
    pub members: Vec<StaffMember>,
    /// By address.
    pub invitations: Vec<Invitation>,
    /// The names that the hotel keeps, also of former members. A caller who works for all hotels also gets those of such staff.
    pub names: Vec<(UserId, String)>,
}

/// A member of staff.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StaffMember {
    pub user: UserId,
    /// The name that the hotel keeps.
    pub name: String,
    pub email: String,
    /// Whether two-step verification is on.
    pub two_step: bool,
    pub role: HotelRole,
}

/// An invitation to the staff of a hotel.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Invitation {
    /// As typed.
    pub email: String,
    pub expires_at: Timestamp,
    pub role: HotelRole,
    /// The user or client. The invitation ends when they no longer manage the hotel.
    pub invited_by: String,
}
