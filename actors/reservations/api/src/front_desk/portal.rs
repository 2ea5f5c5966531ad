//! Staff enters the portal of a booking, and its number there.

use api_types::{Body, Scoped, id};
use contracts::reservations::{PortalEntry, SetPortal};
use domain::ReservationId;
use edge::{ApiError, Expected, NoContent, SignedIn, WithETag};
use poem_openapi::OpenApi;

use crate::reservation::response::ReservationResponse;
use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

#[OpenApi(prefix_path = "/v1", tag = "Tag::FrontDesk")]
impl Api {
    /// Set the portal of a reservation
    ///
    /// Gives a confirmed reservation of the front desk, an import or a calendar feed its portal and number, or corrects them. Its rooms
    /// and prices stay, and a deposit is no longer asked for. The amounts stand until the portal states its own. 422 if another
    /// reservation has the number, or once the portal has sent the booking. Repeating it changes nothing.
    #[oai(
        path = "/reservations/:reservation_id/portal",
        method = "put",
        operation_id = "setReservationPortal"
    )]
    async fn set(
        &self,
        #[oai(scope = "SetPortal::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        new: Body<PortalEntry>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        self.0.change(&caller.call(), SetPortal { reservation, portal: Some(new.0), expect }).await
    }

    /// Remove the portal of a reservation
    ///
    /// Makes a reservation whose portal was entered by mistake one of the front desk again. The guest then owes the amount that the portal
    /// was to collect. If it has such an amount or a commission, this needs `refunds:write`. Repeating it changes nothing.
    #[oai(
        path = "/reservations/:reservation_id/portal",
        method = "delete",
        operation_id = "removeReservationPortal"
    )]
    async fn remove(
        &self,
        #[oai(scope = "SetPortal::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
    ) -> Result<NoContent, ApiError> {
        self.0.call(&caller.call(), SetPortal { reservation, portal: None, expect }).await?;
        Ok(NoContent)
    }
}
