//! JSON bodies with the media type `application/json` without parameters, which client generators expect.

use std::marker::PhantomData;

use poem::http::{HeaderValue, header};
use poem::{IntoResponse, Request, RequestBody, Response};
use poem_openapi::error::ContentTypeError;
use poem_openapi::registry::{MetaMediaType, MetaRequest, MetaResponses, MetaSchemaRef, Registry};
use poem_openapi::types::{ParseFromJSON, Type};
use poem_openapi::{ApiExtractor, ApiResponse, ExtractParamOptions};

use crate::error::ApiError;
use crate::idempotency::RequestKey;
use crate::json::parse_json;
use crate::meta::response_meta;
use crate::problem::{FieldError, Problem, problem_types};
use crate::validate::{self, Nulls};
use crate::write_json::{WriteJson, json_bytes};

pub(crate) const JSON: &str = "application/json";
/// The number of headers of a response of an API, and some more. Their table is allocated once.
pub(crate) const HEADERS: usize = 20;
/// The media types of a [`MergePatch`]. Other formats of changes are JSON, too, and mean something else.
const MERGE_PATCH: [&str; 2] = ["application/merge-patch+json", JSON];

/// A JSON body of a request or a response.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Json<T>(pub T);

/// A JSON body with changes (JSON Merge Patch, RFC 7396): absent members are unchanged. `null` clears a member that is
/// documented as nullable (`#[oai(nullable)] phone: MaybeUndefined<String>`), and is refused for all others.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MergePatch<T>(pub T);

/// A JSON body of a response that is written already, by whoever has the data. It must agree with the schema of `T`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WrittenJson<T> {
    json: String,
    schema: PhantomData<fn() -> T>,
}

impl<T> WrittenJson<T> {
    /// A body with this text.
    pub fn new(json: String) -> Self {
        Self { json, schema: PhantomData }
    }
}

/// A 200 with this JSON.
pub(crate) fn json_response(json: Vec<u8>) -> Response {
    let mut response = Response::from(json);
    response.headers_mut().reserve(HEADERS);
    response.headers_mut().insert(header::CONTENT_TYPE, HeaderValue::from_static(JSON));
    response
}

/// The documentation of a request with one media type.
pub fn request_meta(content_type: &'static str, schema: MetaSchemaRef) -> MetaRequest {
    MetaRequest { description: None, content: vec![MetaMediaType { content_type, schema }], required: true }
}

/// The media type of a `Content-Type` header, without parameters.
pub(crate) fn media_type(content_type: &str) -> &str {
    content_type.split(';').next().unwrap_or_default().trim()
}

/// Whether a body is JSON, which is UTF-8 (RFC 8259, 8.1).
fn is_json(content_type: &str) -> bool {
    let bare = media_type(content_type).to_ascii_lowercase();
    let json = bare == JSON
        || bare.strip_prefix("application/").is_some_and(|of| of.len() > 5 && of.ends_with("+json"));
    let mut parameters = content_type.split(';').skip(1).filter_map(|parameter| parameter.split_once('='));
    let other_charset = parameters.any(|(name, value)| {
        name.trim().eq_ignore_ascii_case("charset")
            && !value.trim().trim_matches('"').eq_ignore_ascii_case("utf-8")
    });
    json && !other_charset
}

/// Parses a value. The error names each invalid field.
pub(crate) fn parse<T: ParseFromJSON>(request: &Request, bytes: &[u8], nulls: Nulls) -> Result<T, ApiError> {
    let (value, mut wrong) = parse_body(request.data(), bytes)?;
    wrong.extend(validate::against_schema::<T>(&value, nulls));
    if !wrong.is_empty() {
        return Err(invalid(wrong));
    }
    // Rules beyond the schema are checked by parsing.
    T::parse_from_json(Some(value)).map_err(|error| invalid(validate::from_message(error.message())))
}

/// Parses the whole body of a request, for the operation and for the request's idempotency key.
fn parse_body(
    key: Option<&RequestKey>,
    bytes: &[u8],
) -> Result<(serde_json::Value, Vec<FieldError>), ApiError> {
    let (value, repeated) = parse_json(bytes).map_err(malformed)?;
    if let Some(key) = key {
        key.set_parsed(&value);
    }
    Ok((value, repeated))
}

fn malformed(error: serde_json::Error) -> ApiError {
    let line = error.line();
    let column = error.column();
    match error.classify() {
        serde_json::error::Category::Eof => ApiError::bad_request("The body is truncated JSON."),
        _ => ApiError::bad_request(format!("The body is not valid JSON at line {line}, column {column}.")),
    }
}

fn invalid(fields: Vec<FieldError>) -> ApiError {
    Problem::new(&problem_types::INVALID).fields(fields).into()
}

/// A JSON body with the schema of `T`, which the operation checks itself. With `IS_PATCH` it is like a [`MergePatch`].
#[derive(Debug)]
pub struct Unchecked<T, const IS_PATCH: bool = false>(pub serde_json::Value, PhantomData<fn() -> T>);

impl<T> Unchecked<T, true> {
    /// The value that was read for a member, if the body has that member.
    pub fn sent<V>(&self, member: &str, value: V) -> Option<V> {
        self.0.get(member).map(|_| value)
    }
}

impl<'a, T: ParseFromJSON, const IS_PATCH: bool> ApiExtractor<'a> for Unchecked<T, IS_PATCH> {
    crate::request_body!(T);

    fn request_meta() -> Option<MetaRequest> {
        if IS_PATCH { MergePatch::<T>::request_meta() } else { Json::<T>::request_meta() }
    }

    async fn from_request(
        request: &'a Request,
        body: &mut RequestBody,
        _options: ExtractParamOptions<()>,
    ) -> poem::Result<Self> {
        if IS_PATCH {
            check_patch_type(request)?;
        }
        let bytes = body.take()?.into_bytes().await?;
        Ok(Self(json_body(request, &bytes)?, PhantomData))
    }
}

/// Parses the whole body of a request.
///
/// # Errors
/// 415 for another media type; 400 for malformed JSON and repeated members.
pub fn json_body(request: &Request, bytes: &[u8]) -> poem::Result<serde_json::Value> {
    check_content_type(request)?;
    Ok(json_value(request.data(), bytes)?)
}

pub(crate) fn check_patch_type(request: &Request) -> Result<(), ContentTypeError> {
    check_content_type(request)?;
    let named = request.content_type().map(media_type).unwrap_or_default();
    let is_known = MERGE_PATCH.iter().any(|known| named.eq_ignore_ascii_case(known));
    is_known.ok_or(ContentTypeError::NotSupported { content_type: String::new() })
}

impl<'a, T: ParseFromJSON> ApiExtractor<'a> for Json<T> {
    crate::request_body!(T);

    fn request_meta() -> Option<MetaRequest> {
        Some(request_meta(JSON, T::schema_ref()))
    }

    async fn from_request(
        request: &'a Request,
        body: &mut RequestBody,
        _options: ExtractParamOptions<()>,
    ) -> poem::Result<Self> {
        check_content_type(request)?;
        let bytes = body.take()?.into_bytes().await?;
        Ok(Self(parse(request, &bytes, Nulls::Absent)?))
    }
}

/// A JSON body that is read only when the operation asks for it, after it has authorised the sender. For paths with a
/// [`Server::body_limit`](crate::Server::body_limit). Only calls that are made after [`Unread::read`] have the idempotency key.
#[derive(Debug)]
pub struct Unread<T>(poem::Body, Option<RequestKey>, PhantomData<fn() -> T>);

impl<T> Unread<T> {
    /// Reads the body, which the operation checks itself.
    ///
    /// # Errors
    /// 400 when it is incomplete or malformed, or repeats a member.
    pub async fn read(self) -> Result<serde_json::Value, ApiError> {
        let bytes =
            self.0.into_bytes().await.map_err(|_| ApiError::bad_request("The body is incomplete."))?;
        if let Some(key) = &self.1 {
            key.set_body(bytes.clone());
        }
        json_value(self.1.as_ref(), &bytes)
    }
}

fn json_value(key: Option<&RequestKey>, bytes: &[u8]) -> Result<serde_json::Value, ApiError> {
    let (value, repeated) = parse_body(key, bytes)?;
    if repeated.is_empty() { Ok(value) } else { Err(invalid(repeated)) }
}

impl<'a, T: ParseFromJSON> ApiExtractor<'a> for Unread<T> {
    crate::request_body!(T);

    fn request_meta() -> Option<MetaRequest> {
        Some(request_meta(JSON, T::schema_ref()))
    }

    async fn from_request(
        request: &'a Request,
        body: &mut RequestBody,
        _options: ExtractParamOptions<()>,
    ) -> poem::Result<Self> {
        check_content_type(request)?;
        Ok(Self(body.take()?, request.data().cloned(), PhantomData))
    }
}

pub(crate) fn check_content_type(request: &Request) -> Result<(), ContentTypeError> {
    match request.content_type() {
        Some(content_type) if is_json(content_type) => Ok(()),
        Some(_) => Err(ContentTypeError::NotSupported { content_type: String::new() }),
        None => Err(ContentTypeError::ExpectContentType),
    }
}

impl<'a, T: ParseFromJSON> ApiExtractor<'a> for MergePatch<T> {
    crate::request_body!(T);

    fn request_meta() -> Option<MetaRequest> {
        let description =
            "Changes (RFC 7396): absent members are unchanged, and `null` clears those that are nullable.";
        Some(MetaRequest { description: Some(description), ..request_meta(JSON, T::schema_ref()) })
    }

    async fn from_request(
        request: &'a Request,
        body: &mut RequestBody,
        _options: ExtractParamOptions<()>,
    ) -> poem::Result<Self> {
        check_patch_type(request)?;
        let bytes = body.take()?.into_bytes().await?;
        Ok(Self(parse(request, &bytes, Nulls::Refused)?))
    }
}

impl<T: WriteJson> IntoResponse for Json<T> {
    fn into_response(self) -> Response {
        json_response(json_bytes(&self.0))
    }
}

impl<T: WriteJson> ApiResponse for Json<T> {
    fn meta() -> MetaResponses {
        response_meta("Success", 200, JSON, T::schema_ref())
    }

    fn register(registry: &mut Registry) {
        T::register(registry);
    }
}

impl<T: Send> IntoResponse for WrittenJson<T> {
    fn into_response(self) -> Response {
        json_response(self.json.into_bytes())
    }
}

impl<T: Type> ApiResponse for WrittenJson<T> {
    fn meta() -> MetaResponses {
        response_meta("Success", 200, JSON, T::schema_ref())
    }

    fn register(registry: &mut Registry) {
        T::register(registry);
    }
}
