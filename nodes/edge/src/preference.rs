//! Preferences of clients (RFC 7240).

use std::borrow::Cow;
use std::time::Duration;

use poem::http::{HeaderName, HeaderValue};
use poem::{IntoResponse, Response};
use poem_openapi::ApiResponse;
use poem_openapi::registry::{MetaResponses, MetaSchema, MetaSchemaRef, Registry};
use poem_openapi::types::{ParseFromParameter, ParseResult, Type};

use crate::meta::with_headers;

const APPLIED: HeaderName = HeaderName::from_static("preference-applied");

/// `Prefer`. As an argument: `#[oai(name = "Prefer")] prefer: Header<edge::Prefer>`. Unknown and malformed preferences are ignored,
/// as the RFC requires.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Prefer {
    /// `wait`: how long the client wants to wait for a result.
    pub wait: Option<Duration>,
}

impl Type for Prefer {
    const IS_REQUIRED: bool = false;
    crate::own_raw_value!();

    fn name() -> Cow<'static, str> {
        "prefer".into()
    }

    fn schema_ref() -> MetaSchemaRef {
        MetaSchemaRef::Inline(Box::new(MetaSchema {
            description: Some(
                "`wait=SECONDS` (RFC 7240): how long to wait for the result. With `wait=0` the response is sent at once. Other \
                 preferences are ignored.",
            ),
            max_length: Some(1024),
            ..MetaSchema::new("string")
        }))
    }
}

impl ParseFromParameter for Prefer {
    fn parse_from_parameter(value: &str) -> ParseResult<Self> {
        Self::parse_from_parameters([value])
    }

    fn parse_from_parameters<I: IntoIterator<Item = A>, A: AsRef<str>>(values: I) -> ParseResult<Self> {
        // The first of several preferences with the same name counts.
        let wait = values.into_iter().find_map(|value| value.as_ref().split(',').find_map(seconds_to_wait));
        Ok(Self { wait: wait.map(|secs| Duration::from_secs(secs.into())) })
    }
}

fn seconds_to_wait(preference: &str) -> Option<u32> {
    let (name, value) = preference.split(';').next()?.split_once('=')?;
    let value = value.trim().trim_matches('"');
    let digits = value.bytes().all(|byte| byte.is_ascii_digit());
    (name.trim().eq_ignore_ascii_case("wait") && digits).then(|| value.parse().ok()).flatten()
}

/// A response with the preference that the operation has followed, if the client had one.
#[derive(Debug, Clone)]
pub struct PreferenceApplied<T> {
    /// How long the operation was allowed to wait, if the client had a preference.
    pub wait: Option<Duration>,
    /// The response itself.
    pub response: T,
}

impl<T: IntoResponse> IntoResponse for PreferenceApplied<T> {
    fn into_response(self) -> Response {
        let mut response = self.response.into_response();
        if let Some(wait) = self.wait {
            let applied = HeaderValue::try_from(format!("wait={}", wait.as_secs()));
            response.headers_mut().extend(applied.map(|applied| (APPLIED, applied)));
        }
        response
    }
}

impl<T: ApiResponse> ApiResponse for PreferenceApplied<T> {
    fn meta() -> MetaResponses {
        with_headers(T::meta(), &["Preference-Applied"])
    }

    fn register(registry: &mut Registry) {
        T::register(registry);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wait_is_found_among_other_preferences() {
        for (values, wait) in [
            (&["wait=5"][..], Some(5)),
            (&["respond-async, wait=10"], Some(10)),
            (&["return=minimal", "Wait = \"0\"; x=1"], Some(0)),
            (&["wait=1, wait=2"], Some(1)),
            (&["wait"], None),
            (&["wait=-1", "wait=x", "wait=99999999999", "waiting=3"], None),
            (&[], None),
        ] {
            let parsed = Prefer::parse_from_parameters(values).unwrap();
            assert_eq!(parsed.wait, wait.map(Duration::from_secs), "{values:?}");
        }
    }
}
