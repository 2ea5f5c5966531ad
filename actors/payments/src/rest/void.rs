//! Voiding a payment, and moving its credit.

use api_types::{Body, Scoped, id, scope};
use contracts::payment_input::PaymentVoid;
use contracts::payments::{CheckRefund, GetPayment, VoidPayment};
use contracts::reservations::MoveCredit;
use domain::PaymentId;
use edge::{ApiError, Created, Expected, SignedIn, WithETag};
use poem_openapi::OpenApi;

use super::requests::CreditMove;
use super::{Api, Payment, Tag, not_made};

/// The operations.
pub struct VoidApi(pub(super) Api);

#[OpenApi(prefix_path = "/v1", tag = "Tag::Payments")]
impl VoidApi {
    /// Void a payment
    ///
    /// For staff of the hotel and administrators. Takes back a payment that was entered by mistake and has no refund, with
    /// its rounding. No money moves: the amount is due again, the receipt is marked void, and no refund receipt is made. Moved credit
    /// returns to the booking that it came from. A payment that is voided already is returned as it is; giving it another method is refused.
    #[oai(path = "/payments/:payment_id/void", method = "post", operation_id = "voidPayment")]
    async fn void(
        &self,
        #[oai(scope = "VoidPayment::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected<u64>,
        #[oai(name = "payment_id")] id::Path(payment): id::Path<PaymentId>,
        body: Body<PaymentVoid>,
    ) -> Result<WithETag<Payment>, ApiError> {
        let replace_with = self.0.hotel_method(&caller.call(), payment, body.0.payment_method).await?;
        let request = VoidPayment { payment, reason: body.0.reason, replace_with, expect };
        let call = caller.call();
        use_cases::payments::void(&self.0.client, &call, request).await.map_err(not_made)?;
        self.0.payment(&call, payment).await
    }

    /// Move credit to another reservation
    ///
    /// For staff of the hotel. The amount is paid out of this payment and into a new one, both with the method `moved_credit`, or
    /// neither is done. The bank is not involved, even for a card payment. Only staff refunds the new payment, and voiding it takes the
    /// move back. It is `failed` with `credit_changed` if a payment of the same payer was refunded at the same time.
    #[oai(path = "/payments/:payment_id/move-credit", method = "post", operation_id = "moveCredit")]
    async fn move_credit(
        &self,
        #[oai(scope = "scope::REFUNDS_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected<u64>,
        /// The payment that the credit came from
        #[oai(name = "payment_id")]
        id::Path(payment): id::Path<PaymentId>,
        body: Body<CreditMove>,
    ) -> Result<Created<Payment>, ApiError> {
        let CreditMove { reservation_id: to, amount } = body.0;
        let call = caller.call();
        if let expect @ Some(_) = expect {
            // A command, so that a retry with the same key passes again although the version has changed.
            self.0
                .call(&call.part("check"), CheckRefund { payment, amount: None, method: None, expect })
                .await?;
        }
        let source = self.0.call(&call.preliminary(), GetPayment { payment }).await?;
        let request = MoveCredit { reservation: source.reservation, payment, amount, to };
        let new = use_cases::payments::move_credit(&self.0.client, &call, request).await.map_err(not_made)?;
        let new = self.0.call(&call.preliminary(), GetPayment { payment: new }).await?;
        Ok(Created::new(format!("/v1/payments/{}", new.id), new.version, new.into()))
    }
}
