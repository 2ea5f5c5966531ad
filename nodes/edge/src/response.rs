//! Responses with a custom status or headers, and files.

use poem::http::{HeaderValue, StatusCode, header};
use poem::{IntoResponse, Response};
use poem_openapi::ApiResponse;
use poem_openapi::registry::{MetaResponse, MetaResponses, MetaSchema, MetaSchemaRef, Registry};

use crate::etag::ETag;
use crate::meta::{response_meta, with_headers};
use crate::payload::{JSON, json_response};
use crate::write_json::{WriteJson, json_bytes};

const LOCATION: &str = "Location";
const ETAG: &str = "ETag";
const DISPOSITION: &str = "Content-Disposition";

fn json<const N: usize>(
    status: StatusCode,
    body: Vec<u8>,
    headers: [(header::HeaderName, String); N],
) -> Response {
    let mut response = json_response(body);
    response.set_status(status);
    for (name, value) in headers {
        // Values consist of ids and versions. One that is not valid in a header is omitted.
        if let Ok(value) = HeaderValue::try_from(value) {
            response.headers_mut().insert(name, value);
        }
    }
    response
}

/// Documents a response whose body is the JSON of its `T`.
macro_rules! documented {
    ($Response:ident, $description:expr, $status:expr, $headers:expr) => {
        impl<T: WriteJson> ApiResponse for $Response<T> {
            fn meta() -> MetaResponses {
                with_headers(response_meta($description, $status, JSON, T::schema_ref()), &$headers)
            }

            fn register(registry: &mut Registry) {
                T::register(registry);
            }
        }
    };
}

/// 201: the resource was created. With its path and version.
#[derive(Debug, Clone)]
pub struct Created<T> {
    /// The path of the resource: `/v1/notes/7`.
    pub location: String,
    pub etag: ETag,
    /// The resource.
    pub value: T,
}

impl<T> Created<T> {
    /// A resource that was created.
    pub fn new(location: impl Into<String>, version: u64, value: T) -> Self {
        Self { location: location.into(), etag: ETag::version(version), value }
    }
}

impl<T: WriteJson> IntoResponse for Created<T> {
    fn into_response(self) -> Response {
        let headers = [(header::LOCATION, self.location), (header::ETAG, self.etag.to_string())];
        json(StatusCode::CREATED, json_bytes(&self.value), headers)
    }
}

documented!(Created, "Created", 201, [LOCATION, ETAG]);

/// Like [`Created`], for a resource without a version. Writes to it take no `If-Match`.
#[derive(Debug, Clone)]
pub struct CreatedUnversioned<T> {
    /// The path of the resource.
    pub location: String,
    /// The resource.
    pub value: T,
}

impl<T: WriteJson> IntoResponse for CreatedUnversioned<T> {
    fn into_response(self) -> Response {
        json(StatusCode::CREATED, json_bytes(&self.value), [(header::LOCATION, self.location)])
    }
}

documented!(CreatedUnversioned, "Created", 201, [LOCATION]);

/// 202: the operation has begun. With the path of its state.
#[derive(Debug, Clone)]
pub struct Accepted<T> {
    /// The path of the operation's state.
    pub location: String,
    /// The operation's state.
    pub value: T,
}

impl<T: WriteJson> IntoResponse for Accepted<T> {
    fn into_response(self) -> Response {
        let headers = [(header::LOCATION, self.location), (header::RETRY_AFTER, "1".to_owned())];
        json(StatusCode::ACCEPTED, json_bytes(&self.value), headers)
    }
}

documented!(Accepted, "Accepted", 202, [LOCATION]);

/// 200 with the version of the resource.
#[derive(Debug, Clone)]
pub struct WithETag<T> {
    pub etag: ETag,
    /// The resource.
    pub value: T,
}

impl<T> WithETag<T> {
    /// A resource in a version.
    pub fn new(version: u64, value: T) -> Self {
        Self { etag: ETag::version(version), value }
    }
}

impl<T: WriteJson> IntoResponse for WithETag<T> {
    fn into_response(self) -> Response {
        // The response is for this caller: shared caches must not store it, and the client must revalidate it.
        let headers =
            [(header::ETAG, self.etag.to_string()), (header::CACHE_CONTROL, "private, no-cache".to_owned())];
        json(StatusCode::OK, json_bytes(&self.value), headers)
    }
}

documented!(WithETag, "Success", 200, [ETAG]);

/// 200 with `Cache-Control: no-store`, because the response contains a secret or information about one.
#[derive(Debug, Clone)]
pub struct NoStore<T>(pub T);

impl<T: WriteJson> IntoResponse for NoStore<T> {
    fn into_response(self) -> Response {
        let headers =
            [(header::CACHE_CONTROL, "no-store".to_owned()), (header::PRAGMA, "no-cache".to_owned())];
        json(StatusCode::OK, json_bytes(&self.0), headers)
    }
}

documented!(NoStore, "OK (must not be cached)", 200, []);

/// The description of a [`Secret`], by which its operation is recognised.
pub(crate) const SECRET: &str = "A secret (must not be cached)";

/// Like [`NoStore`], for a secret that the server does not keep. The operation refuses `Idempotency-Key`.
#[derive(Debug, Clone)]
pub struct Secret<T>(pub T);

impl<T: WriteJson> IntoResponse for Secret<T> {
    fn into_response(self) -> Response {
        NoStore(self.0).into_response()
    }
}

documented!(Secret, SECRET, 200, []);

/// 204: success without a body.
#[derive(Debug, Clone, Copy)]
pub struct NoContent;

impl IntoResponse for NoContent {
    fn into_response(self) -> Response {
        StatusCode::NO_CONTENT.into_response()
    }
}

impl ApiResponse for NoContent {
    fn meta() -> MetaResponses {
        let status = Some(204);
        let status_range = None;
        let content = Vec::new();
        let headers = Vec::new();
        MetaResponses {
            responses: vec![MetaResponse { description: "Success", status, status_range, content, headers }],
        }
    }

    fn register(_registry: &mut Registry) {}
}

macro_rules! file {
    ($(#[$doc:meta])* $name:ident, $media_type:literal, $served:literal, $disposition:literal, $schema:expr) => {
        $(#[$doc])*
        #[derive(Debug, Clone)]
        pub struct $name {
            /// The name under which clients save the file. Made of ids, not of user input.
            pub name: String,
            pub bytes: Vec<u8>,
        }

        impl IntoResponse for $name {
            fn into_response(self) -> Response {
                let safe = |letter: &char| letter.is_ascii_alphanumeric() || "-_.".contains(*letter);
                let name: String = self.name.chars().filter(safe).collect();
                Response::builder()
                    .content_type($served)
                    .header(header::CONTENT_DISPOSITION, format!("{}; filename=\"{name}\"", $disposition))
                    .header(header::CACHE_CONTROL, "private, no-store")
                    .body(self.bytes)
            }
        }

        impl ApiResponse for $name {
            fn meta() -> MetaResponses {
                with_headers(response_meta("The file", 200, $media_type, MetaSchemaRef::Inline(Box::new($schema))), &[DISPOSITION])
            }

            fn register(_registry: &mut Registry) {}
        }
    };
}

file!(
    /// A PDF that browsers display.
    Pdf,
    "application/pdf",
    "application/pdf",
    "inline",
    MetaSchema { description: Some("The PDF."), ..MetaSchema::new_with_format("string", "binary") }
);
file!(
    /// A calendar file (iCalendar) that browsers save.
    Calendar,
    "text/calendar",
    "text/calendar; charset=utf-8",
    "attachment",
    MetaSchema { description: Some("The calendar file (iCalendar, RFC 5545)."), ..MetaSchema::new("string") }
);
file!(
    /// An XML file that browsers save.
    Xml,
    "application/xml",
    "application/xml; charset=utf-8",
    "attachment",
    MetaSchema { description: Some("The XML file."), ..MetaSchema::new("string") }
);
file!(
    /// A file with a JSON object on each line.
    JsonLines,
    "application/x-ndjson",
    "application/x-ndjson",
    "attachment",
    MetaSchema {
        description: Some("The file, with a JSON object on each line."),
        ..MetaSchema::new("string")
    }
);
file!(
    /// A table (RFC 4180) that browsers save.
    Csv,
    "text/csv",
    "text/csv; charset=utf-8",
    "attachment",
    MetaSchema { description: Some("The table (CSV, RFC 4180)."), ..MetaSchema::new("string") }
);
