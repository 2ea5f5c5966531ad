//! The token with which a page of a hotel's own site books for a guest.

use std::sync::Arc;

use api_types::Body;
use contracts::auth::IssueGuestToken;
use contracts::reservations::GetHotel;
use domain::HotelId;
use edge::{ApiError, ForeignOrigin, Problem, Secret, problem_types};
use input::Input;
use poem_openapi::{Object, OpenApi};

use super::clients::failed;
use super::{Context, Tag};
use crate::credentials::fresh_token_id;
use crate::limits::GUEST_TOKEN_SECS;

pub(super) struct GuestTokens {
    pub context: Arc<Context>,
}

/// A guest's token to create.
#[derive(Input)]
struct GuestTokenCreate {
    /// The hotel at which it books.
    hotel_id: HotelId,
}

/// The access token of a guest without an account.
#[derive(Object, edge::WriteJson)]
struct GuestToken {
    /// The value for `Authorization: Bearer`. Keep it for as long as the page shows the booking: another token cannot read that.
    access_token: String,
    /// Its lifetime in seconds.
    expires_in: i64,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::OAuth")]
impl GuestTokens {
    /// Create a guest's token
    ///
    /// It needs no credentials, and stores nothing. For an hour, the token books at this hotel with the limits of a visitor of the
    /// website, and pays, reads, changes and cancels the bookings that it has made. 403 for a page whose origin is not in the hotel's
    /// `website_origins`.
    #[oai(path = "/guest-tokens", method = "post", operation_id = "createGuestToken")]
    async fn create(
        &self,
        request: &poem::Request,
        new: Body<GuestTokenCreate>,
    ) -> Result<Secret<GuestToken>, ApiError> {
        let (client, hotel) = (&self.context.client, new.0.hotel_id);
        let call = self.context.call(request).await;
        let call = call.map_err(|unavailable| ApiError::unavailable(unavailable.retry_after_secs))?;
        let profile = client.call(&call, GetHotel { hotel }).await.map_err(api_types::failed)?;
        // A script sends any origin or none, and meets the visitors' limits. Its token does not work in the pages of other origins.
        if request.data::<ForeignOrigin>().is_some_and(|origin| !profile.is_own_site(&origin.0)) {
            let detail = "The origin of this page is not in the hotel's `website_origins`. Its manager can add it under Website.";
            return Err(Problem::new(&problem_types::FORBIDDEN).detail(detail).into());
        }
        let issue = IssueGuestToken { hotel, origins: profile.website_origins, token_id: fresh_token_id() };
        let issued = client.call(&call, issue).await.map_err(failed)?;
        Ok(Secret(GuestToken { access_token: issued.token.0, expires_in: GUEST_TOKEN_SECS }))
    }
}
