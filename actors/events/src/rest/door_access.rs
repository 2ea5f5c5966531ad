//! The stays that have doors, in the form of their events.

use api_types::{id, scope};
use contracts::reservations::{ListDoorAccess, Refusal};
use domain::HotelId;
use edge::{ApiError, Json, OptionalLimit, Page, Paging, SignedIn, problem_types};
use poem_openapi::OpenApi;
use poem_openapi::param::Query;

use super::{Shared, Tag};
use crate::event::EventStay;

/// The operation.
pub(super) struct Api {
    pub shared: Shared,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Events")]
impl Api {
    /// List the stays that have doors
    ///
    /// All stays that are in house, and the expected ones whose room staff has chosen, as their events have them: with rooms and
    /// times, and without guests and amounts. A [door lock](/docs/guides/door-locks) reads it at its start, and after `feed.gap`.
    #[oai(path = "/hotels/:hotel_id/door-access", method = "get", operation_id = "listDoorAccess")]
    async fn list(
        &self,
        #[oai(scope = "scope::STAYS_READ", scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        limit: Query<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<EventStay>>, ApiError> {
        let request = ListDoorAccess { hotel };
        let refused = |refusal| match refusal {
            Refusal::NoSuchHotel => api_types::refused(&problem_types::NOT_FOUND, &refusal),
            Refusal::MissingScope { scope } => edge::Problem::insufficient_scope(&[scope]),
            _ => api_types::refused(&problem_types::FORBIDDEN, &refusal),
        };
        let stays = self.shared.client.call(&caller.call(), request).await;
        let stays = stays.map_err(|failure| edge::api_error(failure, refused))?;
        let stays = stays.iter().map(EventStay::from).collect();
        Ok(Json(paging.page(&self.shared.cursors, limit.0, stays, |stay: &EventStay| stay.head.id.clone())?))
    }
}
