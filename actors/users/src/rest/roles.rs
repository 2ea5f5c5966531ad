//! Operators read accounts, set their roles, and turn their two-step verification off.

use std::collections::BTreeMap;

use api_types::{Body, id, scope};
use contracts::users::{AccountEmail, GetAccount, ResetSecondFactor, Roles, SetRoles, check_hotel_ids};
use contracts::{ALL_HOTELS, HotelRole};
use domain::{HotelId, UserId};
use edge::{ApiError, Expected, NoContent, SignedIn, WithETag};
use input::{Code, Faults, Input, List, Text};
use poem_openapi::OpenApi;

use super::{Tag, User, failed, with_version};

/// The operations.
pub struct RolesApi {
    pub(super) client: group::Client,
}

/// The account whose two-step verification is turned off.
#[derive(Input)]
struct SecondFactorReset {
    /// The account's email address
    #[input(AccountEmail)]
    email: String,
}

/// The roles of an account.
#[derive(Input)]
#[input(check = Self::check_hotels)]
struct UserRolesUpdate {
    /// The account's email address
    #[input(AccountEmail)]
    email: String,
    /// Whether the user is an administrator
    administrator: bool,
    /// All hotels (`htl_…`) of which the user is staff, or only `*` for a manager of all hotels
    #[input(List<Text<1, 30>, 0, 200>)]
    hotel_ids: Vec<String>,
    /// The role at these hotels. Without it, the user keeps the present role at each, and a new hotel is refused.
    role: Option<HotelRole>,
}

impl UserRolesUpdate {
    fn check_hotels(&self, faults: &mut Faults) {
        check_hotel_ids(&self.hotel_ids, faults);
        let fits = self.hotel_ids != [ALL_HOTELS] || self.role.is_none_or(|role| role == HotelRole::Manager);
        faults.require("role", fits, Code::new("not-a-choice").with("values", "`manager`"));
    }
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Users")]
impl RolesApi {
    /// Get an account
    ///
    /// For operators, who find its id in the security log. A closed account is not found.
    #[oai(path = "/users/:user_id", method = "get", operation_id = "getUser")]
    async fn get(
        &self,
        #[oai(scope = "scope::CLUSTER_READ")] caller: SignedIn,
        /// The account's id
        #[oai(name = "user_id")]
        id::Path(user): id::Path<UserId>,
    ) -> Result<WithETag<User>, ApiError> {
        self.client.call(&caller.call(), GetAccount { user }).await.map(with_version).map_err(failed)
    }

    /// Set roles
    ///
    /// Replaces all roles of an account and notifies its owner by mail. The account's address must be verified, unless all
    /// roles are taken away.
    #[oai(path = "/users/roles", method = "put", operation_id = "setUserRoles")]
    async fn set_roles(
        &self,
        #[oai(scope = "scope::CLUSTER_MANAGE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected<u64>,
        grant: Body<UserRolesUpdate>,
    ) -> Result<WithETag<User>, ApiError> {
        let UserRolesUpdate { email, administrator, hotel_ids, role } = grant.0;
        let all_hotels = hotel_ids == [ALL_HOTELS];
        let hotels: Vec<HotelId> = hotel_ids.iter().filter_map(|id| id.parse().ok()).collect();
        let (hotels, kept_hotels) = match role {
            Some(role) => (hotels.into_iter().map(|hotel| (hotel, role)).collect(), Vec::new()),
            None => (BTreeMap::new(), hotels),
        };
        let request =
            SetRoles { email, roles: Roles { administrator, hotels, all_hotels }, kept_hotels, expect };
        self.client.call(&caller.call(), request).await.map(with_version).map_err(failed)
    }

    /// Turn off two-step verification
    ///
    /// For a user who has lost the authenticator app and the recovery codes. Make sure that it is the user who asks. The owner
    /// of the account is notified by email.
    #[oai(path = "/users/second-factor-reset", method = "post", operation_id = "resetSecondFactor")]
    async fn reset_second_factor(
        &self,
        #[oai(scope = "scope::CLUSTER_MANAGE")] caller: SignedIn,
        reset: Body<SecondFactorReset>,
    ) -> Result<NoContent, ApiError> {
        let request = ResetSecondFactor { email: reset.0.email };
        self.client.call(&caller.call(), request).await.map_err(failed)?;
        Ok(NoContent)
    }
}
