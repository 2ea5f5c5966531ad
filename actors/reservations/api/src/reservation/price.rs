//! Staff agrees a price after the booking.

use api_types::{Body, id, scope};
use contracts::reservations::{
    AgreedPriceUnit, CHANGE_OFFER_CHARS_MAX, ChangeStay, GetReservation, PreviewPrice, Refusal,
};
use domain::input::Amount;
use domain::{ReservationId, StayId};
use edge::scope::AllScopes;
use edge::{ApiError, Expected, SignedIn, WithETag};
use group::Failure;
use input::{Faults, Input, Text};
use poem_openapi::OpenApi;
use poem_openapi::param::Query as Parameter;

use super::response::ReservationResponse;
use crate::{Shared, Tag, problem};

pub(crate) struct Api(pub Shared);

/// A price that staff has agreed with the guest.
#[derive(Input)]
#[input(check = Self::check_rooms)]
struct PriceAgreement {
    /// In minor units, with the taxes that are part of the total. Extras are added to it.
    #[input(Amount)]
    amount: i64,
    /// The unit of `amount`.
    per: AgreedPriceUnit,
    /// Of a reservation with several rooms: the only one whose price changes.
    stay_id: Option<StayId>,
    /// A sealed offer as for `changeReservation`, if the price is for other dates or rooms than those that are booked.
    #[input(Option<Text<10, CHANGE_OFFER_CHARS_MAX>>)]
    offer: Option<String>,
}

impl PriceAgreement {
    fn check_rooms(&self, faults: &mut Faults) {
        faults.forbid_with(("stay_id", self.stay_id.is_some()), ("offer", self.offer.is_some()));
    }
}

const DESK_AND_REFUNDS: AllScopes = AllScopes(&[scope::DESK_WRITE, scope::REFUNDS_WRITE]);

#[OpenApi(prefix_path = "/v1", tag = "Tag::FrontDesk")]
impl Api {
    /// Agree a price
    ///
    /// Gives a reservation, or one of its rooms, another price. Nights that are over keep theirs. `change` in the response shows the
    /// difference. With `dry_run` nothing else happens. A lower price is refunded if it was paid, and a higher one is due at the hotel. 422
    /// if it is the present price.
    #[oai(path = "/reservations/:reservation_id/agree-price", method = "post", operation_id = "agreePrice")]
    async fn agree(
        &self,
        #[oai(scope = "DESK_AND_REFUNDS")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        /// If true, nothing changes: the response shows the difference
        #[oai(default)]
        dry_run: Parameter<bool>,
        agreed: Body<PriceAgreement>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        let PriceAgreement { amount, per, stay_id, offer } = agreed.0;
        let quote = offer.map(|offer| self.0.open_change_offer(reservation, &offer)).transpose()?;
        let named = stay_id.map(|id| api_types::stay_in_body(reservation, id, "/stay_id")).transpose()?;
        let stay = quote.as_ref().map_or(named, |quote| quote.changed_room);
        let price = per.price(amount);
        let call = caller.call();
        let stored = self.0.call(&call, GetReservation { reservation }).await?;
        let is_retry = !dry_run.0 && api_types::claim_key(&self.0.client, &call, reservation.slot()).await?;
        let preview = match self.0.client.call(&call, PreviewPrice { reservation, stay, quote, price }).await
        {
            // The first attempt has set this price.
            Err(Failure::Refused(Refusal::NothingChanges)) if is_retry => {
                return Ok(self.0.with_etag(&call, stored).await);
            }
            preview => preview.map_err(api_types::failed)?,
        };
        if dry_run.0 {
            if expect.is_some_and(|version| version != stored.version) {
                return Err(problem(Refusal::Changed).into());
            }
            return Ok(self.0.with_change(&call, stored, preview).await);
        }
        let command = ChangeStay { expect, ..ChangeStay::new(reservation, preview.quote) };
        let changed = self.0.call(&call, command).await?;
        Ok(self.0.with_change(&call, changed.reservation, changed.change).await)
    }
}
