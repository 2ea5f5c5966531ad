//! Operations on the staff of a hotel.

use api_types::{Body, Creation, Id, Schema, Scoped, id, scope};
use contracts::HotelRole;
use contracts::users::{
    AcceptInvitations, InviteStaff, ListStaff, NewInvitation, PersonName, RemoveStaff, RevokeInvitation,
    SetStaffName, SetStaffRole, check_email,
};
use domain::{HotelId, UserId};
use edge::{ApiError, Expected, Json, NoContent, SignedIn, Unchecked};
use group::Client;
use input::Input;
use poem_openapi::param::Path;
use poem_openapi::{Object, OpenApi};

use super::{Tag, failed};

/// The operations.
pub struct StaffApi {
    pub(super) client: Client,
}

/// The new role of a member of staff.
#[derive(Input)]
struct StaffMemberUpdate {
    /// The role
    role: HotelRole,
}

/// A member of staff.
#[derive(Debug, Clone, Object, edge::WriteJson)]
struct StaffMember {
    /// The user
    user_id: Id<UserId>,
    /// The name that the hotel keeps
    name: String,
    /// The email address
    email: String,
    /// Whether two-step verification is on
    two_step: bool,
    /// The role
    role: Schema<HotelRole>,
}

/// The name that a hotel keeps for a colleague.
#[derive(Debug, Clone, Object, edge::WriteJson)]
struct StaffName {
    /// The user, as in the member `by` of postings
    user_id: Id<UserId>,
    /// The name
    name: String,
}

/// The new name of a colleague.
#[derive(Input)]
struct StaffNameCreate {
    /// The name
    #[input(PersonName)]
    name: String,
}

/// An invitation to the staff of a hotel.
#[derive(Debug, Clone, Object, edge::WriteJson)]
struct Invitation {
    /// The email address
    email: String,
    /// When the invitation expires
    expires_at: edge::Instant,
    /// The role that it gives
    role: Schema<HotelRole>,
}

/// The staff of a hotel.
#[derive(Debug, Clone, Object, edge::WriteJson)]
struct Staff {
    /// By name, without administrators and the staff of all hotels
    members: Vec<StaffMember>,
    /// Invitations that are not accepted yet
    invitations: Vec<Invitation>,
    /// The names of the authors of postings, also of those who have left
    names: Vec<StaffName>,
}

impl From<contracts::users::Invitation> for Invitation {
    fn from(sent: contracts::users::Invitation) -> Self {
        Self { email: sent.email, expires_at: sent.expires_at.into(), role: sent.role.into() }
    }
}

impl StaffApi {
    /// The open invitation of an address.
    async fn invitation(
        &self,
        caller: &SignedIn,
        hotel: HotelId,
        email: &str,
    ) -> Result<Option<contracts::users::Invitation>, ApiError> {
        let staff = self.client.call(&caller.call(), ListStaff { hotel }).await.map_err(failed)?;
        let key = domain::email::key(email);
        Ok(staff.invitations.into_iter().find(|sent| domain::email::key(&sent.email) == key))
    }
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Users")]
impl StaffApi {
    /// Get the staff of a hotel
    ///
    /// For managers of the hotel and administrators.
    #[oai(path = "/hotels/:hotel_id/staff", method = "get", operation_id = "getStaff")]
    async fn list(
        &self,
        #[oai(scope = "ListStaff::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
    ) -> Result<Json<Staff>, ApiError> {
        let staff = self.client.call(&caller.call(), ListStaff { hotel }).await.map_err(failed)?;
        let member = |member: contracts::users::StaffMember| StaffMember {
            user_id: Id(member.user),
            name: member.name,
            email: member.email,
            two_step: member.two_step,
            role: member.role.into(),
        };
        let name = |(user, name)| StaffName { user_id: Id(user), name };
        Ok(Json(Staff {
            members: staff.members.into_iter().map(member).collect(),
            invitations: staff.invitations.into_iter().map(Invitation::from).collect(),
            names: staff.names.into_iter().map(name).collect(),
        }))
    }

    /// Invite somebody to the staff of a hotel
    ///
    /// By mail. The invitation is valid for 14 days; whoever accepts it gets the role. Its address identifies it.
    #[oai(path = "/hotels/:hotel_id/invitations", method = "post", operation_id = "inviteStaff")]
    async fn invite(
        &self,
        #[oai(scope = "InviteStaff::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        new: Body<NewInvitation>,
    ) -> Result<edge::CreatedUnversioned<Invitation>, ApiError> {
        let hotel = api_types::hotel_in_path(&self.client, &caller.call(), hotel).await?;
        let NewInvitation { email, role } = new.0;
        let request = InviteStaff { hotel, email: email.clone(), role };
        self.client.call(&caller.call(), request).await.map_err(failed)?;
        let sent = self.invitation(&caller, hotel, &email).await?;
        // A retry can come after the invitation was accepted or revoked. It has then expired.
        let expires_at = sent.map_or_else(protocol::Timestamp::wall_clock, |sent| sent.expires_at).into();
        let location = format!("/v1/hotels/{hotel}/invitations/{}", edge::path_segment(&email));
        let value = Invitation { email, expires_at, role: role.into() };
        Ok(edge::CreatedUnversioned { location, value })
    }

    /// Get an invitation
    ///
    /// It is not found once it is accepted, revoked or expired.
    #[oai(path = "/hotels/:hotel_id/invitations/:email", method = "get", operation_id = "getInvitation")]
    async fn get_invitation(
        &self,
        #[oai(scope = "scope::STAFF_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The email address that was invited
        #[oai(validator(max_length = 254))]
        email: Path<String>,
    ) -> Result<Json<Invitation>, ApiError> {
        let sent = self.invitation(&caller, hotel, &email).await?;
        sent.map(|sent| Json(sent.into())).ok_or_else(|| ApiError::not_found("This address is not invited."))
    }

    /// Accept invitations
    ///
    /// For a user with a verified address: accepts all invitations to it. Ends the user's sessions, so that new access tokens have
    /// the new role. A manager cannot accept another role at that hotel: 409 `own-role`.
    #[oai(path = "/users/me/invitations/accept", method = "post", operation_id = "acceptInvitations")]
    async fn accept(
        &self,
        #[oai(scope = "scope::PROFILE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected<u64>,
    ) -> Result<NoContent, ApiError> {
        self.client.call(&caller.call(), AcceptInvitations { expect }).await.map_err(failed)?;
        Ok(NoContent)
    }

    /// Remove a member of staff
    ///
    /// The user is signed out, and the clients that they have made are revoked, unless somebody has taken them over. If the hotel's `email` is
    /// theirs, it is removed. Nobody can remove themselves: 409 `own-role`.
    #[oai(path = "/hotels/:hotel_id/staff/:user_id", method = "delete", operation_id = "removeStaffMember")]
    async fn remove(
        &self,
        #[oai(scope = "RemoveStaff::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "user_id")] id::Path(user): id::Path<UserId>,
    ) -> Result<NoContent, ApiError> {
        self.client.call(&caller.call(), RemoveStaff { hotel, user }).await.map_err(failed)?;
        Ok(NoContent)
    }

    /// Change the role of a member of staff
    ///
    /// The user is signed out, so that new access tokens have the new role. Nobody can change their own: 409 `own-role`.
    #[oai(path = "/hotels/:hotel_id/staff/:user_id", method = "patch", operation_id = "updateStaffMember")]
    async fn update(
        &self,
        #[oai(scope = "SetStaffRole::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "user_id")] id::Path(user): id::Path<UserId>,
        change: Unchecked<Creation<StaffMemberUpdate>, true>,
    ) -> Result<NoContent, ApiError> {
        let StaffMemberUpdate { role } = input::read(&change.0).map_err(api_types::invalid)?;
        let request = SetStaffRole { hotel, user, role };
        self.client.call(&caller.call(), request).await.map_err(failed)?;
        Ok(NoContent)
    }

    /// Set the name of a colleague
    ///
    /// All postings of this user at the hotel show it. It begins as the name of the account, does not follow changes of the account,
    /// and is kept for as long as invoices are. The user can be one of another server, whose postings were imported.
    /// A name that a colleague has gets a number, as in `Ada King(2)`.
    #[oai(path = "/hotels/:hotel_id/staff/:user_id/name", method = "put", operation_id = "setStaffName")]
    async fn set_name(
        &self,
        #[oai(scope = "SetStaffName::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "user_id")] id::Path(user): id::Path<UserId>,
        new: Body<StaffNameCreate>,
    ) -> Result<NoContent, ApiError> {
        let request = SetStaffName { hotel, user, name: new.0.name };
        self.client.call(&caller.call(), request).await.map_err(failed)?;
        Ok(NoContent)
    }

    /// Take back an invitation
    ///
    /// Without effect if there is none.
    #[oai(
        path = "/hotels/:hotel_id/invitations/:email",
        method = "delete",
        operation_id = "revokeInvitation"
    )]
    async fn revoke(
        &self,
        #[oai(scope = "RevokeInvitation::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The email address that was invited
        #[oai(validator(max_length = 254))]
        email: Path<String>,
    ) -> Result<NoContent, ApiError> {
        if check_email(&email).is_err() {
            return Err(ApiError::not_found("This is not an email address."));
        }
        self.client.call(&caller.call(), RevokeInvitation { hotel, email: email.0 }).await.map_err(failed)?;
        Ok(NoContent)
    }
}
