//! The bodies of requests, read by their [input types](input).

use edge::{ApiError, Unchecked, Unread};
use input::Input;
use poem::{Request, RequestBody};
use poem_openapi::registry::MetaRequest;
use poem_openapi::{ApiExtractor, ExtractParamOptions};
use serde_json::Value;

use crate::schema::{Creation, invalid};

/// A JSON body that has passed the checks of its type. Otherwise the response is 400, with all its faults.
#[derive(Debug)]
pub struct Body<T>(pub T);

/// A [`Body`] that can be left out, because all its members are optional. An empty body and `null` are read as `{}`.
#[derive(Debug)]
pub struct OptionalBody<T>(pub T);

/// Reads and checks a large body, after its sender was authorised.
///
/// # Errors
/// 400 with all its faults.
pub async fn read_body<T: Input>(body: Unread<Creation<T>>) -> Result<T, ApiError> {
    input::read(&body.read().await?).map_err(invalid)
}

impl<'a, T: Input + Send + Sync> ApiExtractor<'a> for Body<T> {
    edge::request_body!(Creation<T>);

    fn request_meta() -> Option<MetaRequest> {
        Unchecked::<Creation<T>>::request_meta()
    }

    async fn from_request(
        request: &'a Request,
        body: &mut RequestBody,
        _options: ExtractParamOptions<()>,
    ) -> poem::Result<Self> {
        let bytes = body.take()?.into_bytes().await?;
        Ok(Self(input::read(&edge::json_body(request, &bytes)?).map_err(invalid)?))
    }
}

impl<'a, T: Input + Send + Sync> ApiExtractor<'a> for OptionalBody<T> {
    edge::request_body!(Creation<T>);

    fn request_meta() -> Option<MetaRequest> {
        Body::<T>::request_meta().map(|meta| MetaRequest { required: false, ..meta })
    }

    async fn from_request(
        request: &'a Request,
        body: &mut RequestBody,
        _options: ExtractParamOptions<()>,
    ) -> poem::Result<Self> {
        let bytes = body.take()?.into_bytes().await?;
        let sent = if bytes.is_empty() { Value::Null } else { edge::json_body(request, &bytes)? };
        let value = if sent.is_null() { Value::Object(input::Map::new()) } else { sent };
        Ok(Self(input::read(&value).map_err(invalid)?))
    }
}
