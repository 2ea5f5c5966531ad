//! Voiding a payment.

use api_types::{PaymentMethodCode, scope};
use contracts::payments::{GetPayment, VoidPayment};
use edge::{ApiError, IfMatch, Json, SignedIn, WithETag};
use poem_openapi::param::{Header, Path};
use poem_openapi::{Object, OpenApi};

use super::types::hotel_method;
use super::{Api, Payment, Tag, not_made};

/// The operation.
pub struct VoidApi(pub(super) Api);

/// Why a payment is voided.
#[derive(Debug, Clone, Object)]
struct PaymentVoid {
    /// The reason, for staff.
    #[oai(validator(min_length = 1, max_length = 200))]
    reason: String,
    /// The right method, if only that was wrong: not `card`. A new payment with the same amount, payer, invoice and value date then
    /// takes this one's place, and gets a receipt of its own.
    payment_method: Option<PaymentMethodCode>,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Payments")]
impl VoidApi {
    /// Void a payment
    ///
    /// For staff of the hotel and administrators. Takes back a payment that was entered by mistake with the method `cash`,
    /// `card_terminal` or `bank_transfer`, and that has no refund. No money moves: the amount is due again, the receipt is marked void,
    /// and no refund receipt is made. A payment that is voided already is returned as it is.
    #[oai(path = "/payments/:payment_id/void", method = "post", operation_id = "voidPayment")]
    async fn void(
        &self,
        #[oai(scope = "scope::REFUNDS_WRITE", scope = "scope::CLUSTER_MANAGE")] caller: SignedIn,
        #[oai(name = "If-Match")] if_match: Header<Option<IfMatch>>,
        /// The payment
        payment_id: Path<String>,
        body: Json<PaymentVoid>,
    ) -> Result<WithETag<Payment>, ApiError> {
        let expect = edge::expected_version(if_match.0.as_ref())?;
        let payment = api_types::id_in_path(&payment_id)?;
        let replace_with = hotel_method(body.0.payment_method, "/payment_method")?;
        let request = VoidPayment { payment, reason: body.0.reason, replace_with, expect };
        let call = caller.call();
        use_cases::payments::void(&self.0.client, &call, request).await.map_err(not_made)?;
        let payment = self.0.call(&call, GetPayment { payment }).await?;
        Ok(WithETag::new(payment.version, payment.into()))
    }
}
