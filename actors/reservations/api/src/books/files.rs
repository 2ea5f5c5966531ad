//! The responses with files that are sent while they are written, and the files of invoices in them.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use contracts::reservations::{Invoice, InvoiceOriginal, ListInvoiceOriginals};
use domain::HotelId;
use edge::{ApiError, Pdf, Problem, problem_types};
use futures::future::BoxFuture;
use group::{Call, Client, Credentials};
use poem::http::header;
use poem::{Body, IntoResponse, Response};
use poem_openapi::ApiResponse;
use poem_openapi::registry::{MetaMediaType, MetaResponses, MetaSchema, MetaSchemaRef, Registry};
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
            let token = self.credentials.service_token("reservations", None).await.map_err(io_error)?;
            let call = Call::bearer(token, RENDER_TIMEOUT);
            let request = ListInvoiceOriginals { hotel, first: sequence, last: sequence };
            let original = self.client.call(&call, request).await.map_err(io_error)?.pop();
            let InvoiceOriginal { invoice, issued, letterhead } = original.ok_or(io::ErrorKind::NotFound)?;
            let letterhead = letterhead.unwrap_or_default();
            let rendered = ::reservations::invoice_pdf(&self.client, &call, &invoice, &issued, &letterhead);
            rendered.await.map_err(io_error)
        })
    }
}

fn io_error(failure: impl ToString) -> io::Error {
    io::Error::other(failure.to_string())
}

macro_rules! download {
    ($name:ident, $media_type:literal, $description:literal, $format:expr) => {
        #[doc = $description]
        pub(super) struct $name(pub Download);

        impl IntoResponse for $name {
            fn into_response(self) -> Response {
                attachment(self.0)
            }
        }

        impl ApiResponse for $name {
            fn meta() -> MetaResponses {
                let schema = MetaSchema {
                    description: Some($description),
                    format: $format,
                    ..MetaSchema::new("string")
                };
                let schema = MetaSchemaRef::Inline(Box::new(schema));
                let mut meta = Pdf::meta();
                meta.responses[0].content = vec![MetaMediaType { content_type: $media_type, schema }];
                meta
            }

            fn register(_registry: &mut Registry) {}
        }
    };
}

download!(Archive, "application/zip", "The archive.", Some("binary"));
download!(Table, "text/csv", "The table (CSV).", None);
download!(TextFile, "text/plain", "The file.", None);

fn attachment(Download { name, media_type, body }: Download) -> Response {
    Response::builder()
        .content_type(media_type)
        .header(header::CONTENT_DISPOSITION, format!("attachment; filename=\"{name}\""))
        .header(header::CACHE_CONTROL, "private, no-store")
        .body(Body::from_bytes_stream(body))
}

pub(super) fn api_error(rejected: Rejected) -> ApiError {
    match rejected {
        Rejected::Failed(failure) => api_types::failed(failure),
        // No parameter is at fault: the hotel's settings do not fit the format.
        Rejected::Unfit(unfit @ (Unfit::Currency(_) | Unfit::Number(..))) => {
            Problem::new(&problem_types::UNPROCESSABLE).detail(unfit.words(language::Locale::DEFAULT)).into()
        }
        Rejected::Unfit(unfit) => {
            ApiError::unprocessable("/to", "out-of-range", unfit.words(language::Locale::DEFAULT))
        }
    }
}
