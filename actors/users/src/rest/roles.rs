//! Operators set the roles of accounts, and turn their two-step verification off.

use std::collections::BTreeMap;

use api_types::{Schema, scope};
use contracts::users::{ResetSecondFactor, Roles, SetRoles};
use contracts::{ALL_HOTELS, HotelRole};
use edge::{ApiError, IfMatch, Json, NoContent, SignedIn, WithETag};
use poem_openapi::param::Header;
use poem_openapi::{Object, OpenApi};

use super::{Tag, User, failed};

/// The operations.
pub struct RolesApi {
    pub(super) client: group::Client,
}

/// The account whose two-step verification is turned off.
#[derive(Object)]
#[oai(rename = "SecondFactorReset")]
struct FactorReset {
    /// The account's email address
    #[oai(validator(min_length = 3, max_length = 254))]
    email: String,
}

/// The roles of an account.
#[derive(Object)]
struct UserRolesUpdate {
    /// The account's email address
    #[oai(validator(min_length = 3, max_length = 254))]
    email: String,
    /// Whether the user is an administrator
    #[oai(default)]
    administrator: bool,
    /// All hotels (`htl_…`) of which the user is staff, or only `*` for a manager of all hotels
    #[oai(default, validator(max_items = 200, max_length = 30))]
    hotels: Vec<String>,
    /// The role at these hotels. Without it, the user keeps the present role at each, and a new hotel is refused.
    role: Option<Schema<HotelRole>>,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Users")]
impl RolesApi {
    /// Set roles
    ///
    /// Replaces all roles of an account and notifies its owner by mail. The account's address must be verified, unless all
    /// roles are taken away.
    #[oai(path = "/users/roles", method = "put", operation_id = "setUserRoles")]
    async fn set_roles(
        &self,
        #[oai(scope = "scope::CLUSTER_MANAGE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        grant: Json<UserRolesUpdate>,
    ) -> Result<WithETag<User>, ApiError> {
        let expect = edge::expected_version(if_match.0.as_ref())?;
        let UserRolesUpdate { email, administrator, hotels, role } = grant.0;
        let all_hotels = hotels == [ALL_HOTELS];
        let parse = |(at, text): (usize, &String)| api_types::id_in_body(text, &format!("/hotels/{at}"));
        let hotels = match all_hotels {
            true => Vec::new(),
            false => hotels.iter().enumerate().map(parse).collect::<Result<Vec<_>, _>>()?,
        };
        let role = role.map(|role| role.0);
        if all_hotels && role.is_some_and(|role| role != HotelRole::Manager) {
            return Err(ApiError::invalid("/role", "must be `manager` for all hotels"));
        }
        let (hotels, kept_hotels) = match role {
            Some(role) => (hotels.into_iter().map(|hotel| (hotel, role)).collect(), Vec::new()),
            None => (BTreeMap::new(), hotels),
        };
        let request =
            SetRoles { email, roles: Roles { administrator, hotels, all_hotels }, kept_hotels, expect };
        let account = self.client.call(&caller.call(), request).await.map_err(failed)?;
        Ok(WithETag::new(account.version, account.into()))
    }

    /// Turn off two-step verification
    ///
    /// For a user who has lost the authenticator app and the recovery codes. Make sure that it is the user who asks. The owner
    /// of the account is notified by email.
    #[oai(path = "/users/second-factor-reset", method = "post", operation_id = "resetSecondFactor")]
    async fn reset_second_factor(
        &self,
        #[oai(scope = "scope::CLUSTER_MANAGE")] caller: SignedIn,
        reset: Json<FactorReset>,
    ) -> Result<NoContent, ApiError> {
        let request = ResetSecondFactor { email: reset.0.email };
        self.client.call(&caller.call(), request).await.map_err(failed)?;
        Ok(NoContent)
    }
}
