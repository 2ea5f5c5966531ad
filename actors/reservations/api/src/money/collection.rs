//! Staff collects money after the booking: payment links, charges of the saved card, and waived fees.

use api_types::{OptionalBody, Scoped, id};
use contracts::reservations::{PaymentLinkCreate, RequestPayment, RetryCharge, SavedCardCharge, WaiveFees};
use domain::ReservationId;
use edge::{ApiError, Expected, SignedIn, WithETag};
use poem_openapi::OpenApi;

use crate::reservation::response::ReservationResponse;
use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

#[OpenApi(prefix_path = "/v1", tag = "Tag::FrontDesk")]
impl Api {
    /// Mail the guest a payment link
    ///
    /// At most once a minute. Until it is paid, the reservation has a `payment.request`. 409 `not-payable` if nothing is due or a
    /// payment is open.
    #[oai(
        path = "/reservations/:reservation_id/payment-link",
        method = "post",
        operation_id = "sendPaymentLink"
    )]
    async fn send_link(
        &self,
        #[oai(scope = "RequestPayment::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        link: OptionalBody<PaymentLinkCreate>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        let call = caller.call();
        let amount = match link.0.amount {
            Some(amount) => Some(self.0.money(&call, reservation, amount).await?),
            None => None,
        };
        self.0.change(&call, RequestPayment { reservation, amount, expect }).await
    }

    /// Charge the saved card
    ///
    /// After a charge has failed, or with an `amount` to settle the bill. The bank answers later: read the
    /// reservation or its payments. 409 `not-payable` without a card, if nothing is due, or while a payment is open.
    ///
    /// The card is charged at most the stay and the fees that the guest has agreed to, and from check-in on, incidentals up to the
    /// hotel's `card_incidentals_max_amount`. More is refused with 409 `not-payable`, which names the `chargeable` amount. Each charge is
    /// in the security log.
    #[oai(path = "/reservations/:reservation_id/charge", method = "post", operation_id = "chargeSavedCard")]
    async fn charge(
        &self,
        #[oai(scope = "RetryCharge::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        charge: OptionalBody<SavedCardCharge>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        let call = caller.call();
        let amount = match charge.0.amount {
            Some(amount) => Some(self.0.money(&call, reservation, amount).await?),
            None => None,
        };
        self.0.change(&call, RetryCharge { reservation, amount, expect }).await
    }

    /// Waive unpaid fees
    ///
    /// The folio gets a negative fee for the part of cancellation and no-show fees that is not paid. Repeating it changes nothing.
    #[oai(path = "/reservations/:reservation_id/waive-fees", method = "post", operation_id = "waiveFees")]
    async fn waive_fees(
        &self,
        #[oai(scope = "WaiveFees::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
    ) -> Result<WithETag<ReservationResponse>, ApiError> {
        self.0.change(&caller.call(), WaiveFees { reservation, expect }).await
    }
}
