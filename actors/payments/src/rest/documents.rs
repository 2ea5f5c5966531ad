//! Receipts and refund receipts.

use api_types::id;
use contracts::payments::{self, GetPayment, GetReceipt, GetRefundReceipt};
use contracts::pdf::{self, RenderDocument};
use domain::PaymentId;
use edge::{ApiError, Json, OptionalLimit, Page, Paging, Problem, SignedIn};
use group::Call;
use poem_openapi::OpenApi;
use poem_openapi::param::{Path, Query};

use super::{Api, PAYMENT_READERS, RefundReceipt, Tag};

/// The operations.
pub struct DocumentsApi(pub(super) Api);

#[OpenApi(prefix_path = "/v1", tag = "Tag::Payments")]
impl DocumentsApi {
    /// Get the receipt as PDF
    ///
    /// A payment has a receipt once it has succeeded. Refunds do not change it: they get refund receipts. Receipts state no tax: invoices do.
    /// The receipt of a voided payment is marked void.
    #[oai(path = "/payments/:payment_id/receipt.pdf", method = "get", operation_id = "getReceipt")]
    async fn receipt(
        &self,
        #[oai(scope = "PAYMENT_READERS")] caller: SignedIn,
        #[oai(name = "payment_id")] id::Path(id): id::Path<PaymentId>,
    ) -> Result<edge::Pdf, ApiError> {
        let call = caller.call();
        let receipt = self.0.call(&call, GetReceipt { payment: id }).await?;
        let bytes = self.rendered(call, pdf::RECEIPT, &receipt).await?;
        Ok(edge::Pdf { name: format!("receipt-{}.pdf", receipt.number), bytes })
    }

    /// List the refund receipts of a payment
    ///
    /// A refund that succeeds gets a refund receipt with a number of its own. It is no tax document. If the bank returns the
    /// money of a refund later, another refund receipt reverses the first one.
    #[oai(
        path = "/payments/:payment_id/refund-receipts",
        method = "get",
        operation_id = "listRefundReceipts"
    )]
    async fn refund_receipts(
        &self,
        #[oai(scope = "PAYMENT_READERS")] caller: SignedIn,
        #[oai(name = "payment_id")] id::Path(payment): id::Path<PaymentId>,
        limit: Query<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<RefundReceipt>>, ApiError> {
        let payment = self.0.call(&caller.call(), GetPayment { payment }).await?;
        let notes = payment.refund_receipts.into_iter().map(RefundReceipt::from).collect();
        paging
            .page(&self.0.settings.cursors, limit.0, notes, |note: &RefundReceipt| note.number.clone())
            .map(Json)
    }

    /// Get a refund receipt as PDF
    ///
    /// The document that the guest got with the mail about the refund.
    #[oai(
        path = "/payments/:payment_id/refund-receipts/:number/refund-receipt.pdf",
        method = "get",
        operation_id = "getRefundReceipt"
    )]
    async fn refund_receipt(
        &self,
        #[oai(scope = "PAYMENT_READERS")] caller: SignedIn,
        #[oai(name = "payment_id")] id::Path(payment): id::Path<PaymentId>,
        /// The number of the refund receipt: `RF-000123`
        #[oai(validator(max_length = 32))]
        number: Path<String>,
    ) -> Result<edge::Pdf, ApiError> {
        let call = caller.call();
        let note = self.0.call(&call, GetRefundReceipt { payment, number: number.0 }).await?;
        let bytes = self.rendered(call, pdf::REFUND_RECEIPT, &note).await?;
        Ok(edge::Pdf { name: format!("refund-receipt-{}.pdf", note.number), bytes })
    }
}

impl DocumentsApi {
    /// Renders a document with this service's token. The caller has already checked access to its data.
    async fn rendered(
        &self,
        call: Call,
        template: &str,
        document: &payments::Receipt,
    ) -> Result<Vec<u8>, ApiError> {
        let own = Call { token: Some(self.0.own_token().await?), ..call };
        let brand = guest_texts::brand(&self.0.client, &own, document.hotel).await;
        let data_json = guest_texts::with_brand(&document.data_json, brand);
        let request =
            RenderDocument { template: template.to_owned(), data_json, issued: document.text.clone() };
        self.0.client.call(&own, request).await.map_err(|failure| {
            edge::api_error(failure, |refusal| {
                tracing::error!(%refusal, template, "the template does not fit its data");
                Problem::new(&edge::problem_types::INTERNAL)
            })
        })
    }
}
