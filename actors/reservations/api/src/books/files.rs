//! The responses with files that are sent while they are written, and the files of invoices in them.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use contracts::reservations::{Invoice, InvoiceOriginal, ListInvoiceOriginals};
use domain::HotelId;
use edge::{ApiError, Csv, Json, Pdf};
use futures::future::BoxFuture;
use group::{Call, Client, Credentials};
use poem::http::header;
use poem::{Body, IntoResponse, Response};
use poem_openapi::ApiResponse;
use poem_openapi::registry::{MetaMediaType, MetaResponses, MetaSchema, MetaSchemaRef, Registry};
use poem_openapi::types::ToJSON;
use spreadsheets::journal::Unfit;
use use_cases::books::{Download, InvoiceFiles, Rejected};

const RENDER_TIMEOUT: Duration = Duration::from_secs(20);

/// Writes the files of the invoices in an archive, for the API and for the desk.
pub struct InvoiceWriter {
    pub client: Client,
    /// They issue the tokens with which documents are rendered.
    pub credentials: Arc<dyn Credentials>,
}

impl InvoiceFiles for InvoiceWriter {
    fn name(&self, invoice: &Invoice) -> String {
        ::reservations::invoice_file_name(invoice)
    }

    fn xml(&self, original: &InvoiceOriginal) -> Option<String> {
        ::reservations::invoice_xml(&original.invoice, &original.issued)
    }

    fn pdf(&self, hotel: HotelId, sequence: u64) -> BoxFuture<'_, io::Result<Vec<u8>>> {
        Box::pin(async move {
            let token = self.credentials.service_token("reservations", None).await;
            let call =
                Call::bearer(token.map_err(|away| io::Error::other(away.to_string()))?, RENDER_TIMEOUT);
            let found = self
                .client
                .call(&call, ListInvoiceOriginals { hotel, first: sequence, last: sequence })
                .await;
            let found = found.map_err(|failure| io::Error::other(failure.to_string()))?.pop();
            let InvoiceOriginal { invoice, issued, letterhead } = found.ok_or(io::ErrorKind::NotFound)?;
            let letterhead = letterhead.unwrap_or_default();
            let rendered =
                ::reservations::invoice_pdf(&self.client, &call, &invoice, &issued, &letterhead).await;
            rendered.map_err(|failure| io::Error::other(failure.to_string()))
        })
    }
}

/// A ZIP archive.
pub(super) struct Archive(pub Download);

/// 200 in the form that the parameter `format` asks for.
pub(super) enum JsonOrFile<T> {
    Json(T),
    File(Download),
}

impl IntoResponse for Archive {
    fn into_response(self) -> Response {
        attachment(self.0)
    }
}

impl ApiResponse for Archive {
    fn meta() -> MetaResponses {
        let mut meta = Pdf::meta();
        let schema = MetaSchema::new_with_format("string", "binary");
        meta.responses[0].content = vec![media_type("application/zip", "The archive.", schema)];
        meta
    }

    fn register(_registry: &mut Registry) {}
}

impl<T: ToJSON> IntoResponse for JsonOrFile<T> {
    fn into_response(self) -> Response {
        match self {
            Self::Json(value) => Json(value).into_response(),
            Self::File(file) => attachment(file),
        }
    }
}

impl<T: ToJSON> ApiResponse for JsonOrFile<T> {
    fn meta() -> MetaResponses {
        let mut meta = Json::<T>::meta();
        let content = &mut meta.responses[0].content;
        content.append(&mut Csv::meta().responses[0].content);
        content.push(media_type("text/plain", "The file for beancount.", MetaSchema::new("string")));
        meta
    }

    fn register(registry: &mut Registry) {
        T::register(registry);
    }
}

fn media_type(content_type: &'static str, description: &'static str, schema: MetaSchema) -> MetaMediaType {
    let schema = MetaSchema { description: Some(description), ..schema };
    MetaMediaType { content_type, schema: MetaSchemaRef::Inline(Box::new(schema)) }
}

fn attachment(Download { name, media_type, body }: Download) -> Response {
    Response::builder()
        .content_type(media_type)
        .header(header::CONTENT_DISPOSITION, format!("attachment; filename=\"{name}\""))
        .header(header::CACHE_CONTROL, "private, no-store")
        .body(Body::from_bytes_stream(body))
}

pub(super) fn api_error(rejected: Rejected) -> ApiError {
    match rejected {
        Rejected::Failed(failure) => edge::api_error(failure, crate::problem),
        Rejected::Unfit(unfit) => {
            let pointer =
                if matches!(unfit, Unfit::Currency(_) | Unfit::Number(..)) { "/format" } else { "/to" };
            ApiError::unprocessable(pointer, unfit.words(language::Locale::DEFAULT))
        }
    }
}
