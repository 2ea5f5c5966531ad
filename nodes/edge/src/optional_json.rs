//! An optional JSON body, for operations that most clients call without one.

use poem::{Request, RequestBody};
use poem_openapi::registry::MetaRequest;
use poem_openapi::types::ParseFromJSON;
use poem_openapi::{ApiExtractor, ExtractParamOptions};

use crate::payload::{JSON, check_content_type, parse, request_meta};
use crate::validate::Nulls;

/// The JSON body of a request, or `None` if the body is empty, whatever its content type, or `null`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OptionalJson<T>(pub Option<T>);

impl<'a, T: ParseFromJSON> ApiExtractor<'a> for OptionalJson<T> {
    crate::request_body!(T);

    fn request_meta() -> Option<MetaRequest> {
        Some(MetaRequest { required: false, ..request_meta(JSON, T::schema_ref()) })
    }

    async fn from_request(
        request: &'a Request,
        body: &mut RequestBody,
        _options: ExtractParamOptions<()>,
    ) -> poem::Result<Self> {
        let bytes = body.take()?.into_bytes().await?;
        if bytes.is_empty() {
            return Ok(Self(None));
        }
        check_content_type(request)?;
        if bytes.trim_ascii() == b"null" {
            return Ok(Self(None));
        }
        Ok(Self(Some(parse(request, &bytes, Nulls::Absent)?)))
    }
}
