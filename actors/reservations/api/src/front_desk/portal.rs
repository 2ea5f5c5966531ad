//! Staff enters the portal of a booking, and its number there.

use api_types::{Money, scope};
use contracts::reservations::{PortalEntry, SetPortal};
use edge::{ApiError, IfMatch, Json, NoContent, SignedIn, WithETag};
use poem_openapi::param::{Header, Path};
use poem_openapi::{Object, OpenApi};

use crate::reservation::operations::line;
use crate::reservation::response::ReservationResponse;
use crate::{Shared, Tag, expected_version};

pub(crate) struct Api(pub Shared);

/// The portal that has sold a stay. A later message or file with the same `channel` and `external_id` finds the reservation.
#[derive(Debug, Object)]
#[oai(deny_unknown_fields)]
pub(super) struct ReservationPortalCreate {
    /// The name of the portal, which becomes the reservation's `source`. `Booking.com` and `booking` are the same.
    #[oai(validator(min_length = 1, max_length = 100))]
    channel: String,
    /// The booking's number at the portal. It is also the reservation's `reference`, unless that has its own.
    #[oai(validator(min_length = 1, max_length = 100))]
    external_id: String,
    /// The portal's commission. By default it is unchanged, or 0. Another amount needs `refunds:write`.
    commission: Option<Money>,
    /// The part of the rooms' price that the guest pays to the portal. By default it is unchanged, or 0. Another amount needs
    /// `refunds:write`.
    collected: Option<Money>,
}

impl ReservationPortalCreate {
    /// `at` is the JSON pointer of the object.
    pub fn into_contract(self, at: &str) -> Result<PortalEntry, ApiError> {
        let text =
            |text, name: &str| line(Some(text), &format!("{at}/{name}")).map(Option::unwrap_or_default);
        let amount = |money: Option<Money>, name: &str| {
            money.map(|money| money.into_contract(&format!("{at}/{name}"))).transpose()
        };
        Ok(PortalEntry {
            channel: text(self.channel, "channel")?,
            id: text(self.external_id, "external_id")?,
            commission: amount(self.commission, "commission")?,
            collected: amount(self.collected, "collected")?,
        })
    }
}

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
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The reservation
        reservation_id: Path<String>,
        new: Json<ReservationPortalCreate>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        let request = SetPortal {
            reservation: api_types::id_in_path(&reservation_id)?,
            portal: Some(new.0.into_contract("")?),
            expect: expected_version(if_match.0.as_ref())?,
        };
        let call = caller.call();
        let changed = self.0.call(&call, request).await?;
        Ok(WithETag::new(changed.version.into(), self.0.response(&call, changed).await))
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
        #[oai(scope = "scope::DESK_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The reservation
        reservation_id: Path<String>,
    ) -> Result<NoContent, ApiError> {
        let reservation = api_types::id_in_path(&reservation_id)?;
        let expect = expected_version(if_match.0.as_ref())?;
        self.0.call(&caller.call(), SetPortal { reservation, portal: None, expect }).await?;
        Ok(NoContent)
    }
}
