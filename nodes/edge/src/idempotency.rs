//! Idempotency keys. Every POST honours `Idempotency-Key` without doing anything for it: the key is read here, and is part of
//! each [`Caller::call`](crate::Caller::call). Only operations whose reply is a secret refuse it, because replies are stored.

use std::sync::{Arc, OnceLock};

use group::KeyedRequest;
use hyper::body::Bytes;
use poem::Request;
use poem::http::{HeaderName, Method};
use poem_openapi::registry::MetaOperation;
use protocol::codec;
use serde::Serializer as _;
use serde_json::Value;

use crate::client_address::ClientAddress;
use crate::error::ApiError;
use crate::problem::{FieldError, Problem, problem_types};
use crate::rate_limit::network;
use crate::response::SECRET;

pub(crate) const HEADER: HeaderName = HeaderName::from_static("idempotency-key");
pub(crate) const NAME: &str = "Idempotency-Key";
/// The maximum length of a key, in characters.
pub(crate) const CHARS_MAX: usize = 255;

/// How an operation treats the header.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) enum Idempotency {
    /// The method is idempotent by itself.
    #[default]
    Needless,
    Honoured,
    /// The reply is a secret.
    Refused,
}

/// A request's key and content, in its data. Clones share the content.
#[derive(Debug, Clone)]
pub(crate) struct RequestKey(Arc<Keyed>);

#[derive(Debug)]
struct Keyed {
    /// The client's key, hashed with the path.
    key: u128,
    query: String,
    /// Set once the body is read.
    body: OnceLock<Bytes>,
    request: OnceLock<KeyedRequest>,
}

/// In the data of a request whose body is left to the operation: see [`Unread`](crate::Unread).
#[derive(Debug, Clone, Copy)]
pub(crate) struct BodyUnread;

impl RequestKey {
    pub(crate) fn set_body(&self, body: Bytes) {
        self.0.body.get_or_init(|| body);
    }

    /// Takes the content from the body as the operation has parsed it, which saves a second parse.
    pub(crate) fn set_parsed(&self, body: &Value) {
        self.0.request.get_or_init(|| KeyedRequest::new(digest_of_json(&self.0.query, body)));
    }

    /// The key and the content, once the body is read.
    pub(crate) fn get(&self) -> Option<(u128, KeyedRequest)> {
        let Keyed { key, query, body, request } = &*self.0;
        let body = body.get()?;
        Some((*key, request.get_or_init(|| KeyedRequest::new(digest(query, body))).clone()))
    }
}

impl Idempotency {
    pub(crate) fn of(path: &str, operation: &MetaOperation) -> Self {
        let descriptions = operation.responses.responses.iter().map(|response| response.description);
        Self::new(path, operation.method == Method::POST, descriptions)
    }

    /// `responses` are the descriptions of the operation's responses.
    pub(crate) fn new<'a>(path: &str, is_post: bool, mut responses: impl Iterator<Item = &'a str>) -> Self {
        if !is_post {
            Self::Needless
        // The endpoints of OAuth reply with tokens and codes, or with facts about them.
        } else if path.starts_with("/oauth/") || responses.any(|description| description == SECRET) {
            Self::Refused
        } else {
            Self::Honoured
        }
    }

    /// Puts the [`RequestKey`] into the data of a request that has one. `is_public`: the operation needs no token.
    ///
    /// # Errors
    /// 400 for a key that is malformed, repeated or refused, and for a body that is incomplete.
    pub(crate) async fn read(self, request: &mut Request, is_public: bool) -> Result<(), ApiError> {
        let mut values = request.headers().get_all(HEADER).iter();
        let Some(key) = values.next().filter(|_| self != Self::Needless) else { return Ok(()) };
        let invalid = |code, detail| {
            Err(Problem::new(&problem_types::INVALID)
                .fields([FieldError::named("", NAME, code, detail)])
                .into())
        };
        if self == Self::Refused {
            return invalid("unknown-member", "not possible: the reply is a secret, which is never stored");
        }
        if values.next().is_some() {
            return invalid("repeated", "given more than once");
        }
        if key.to_str().is_err() {
            return invalid("wrong-format", "contains characters that are not visible ASCII");
        }
        if !(1..=CHARS_MAX).contains(&key.len()) || !key.as_bytes().iter().all(u8::is_ascii_graphic) {
            return invalid("wrong-format", "must be 1–255 visible ASCII characters");
        }
        // Groups keep the keys of callers apart, but all anonymous callers are one there.
        let address = ClientAddress::of(request).ip.filter(|_| is_public);
        let client = address.map(|ip| network(ip).to_string()).unwrap_or_default();
        let key = RequestKey(Arc::new(Keyed {
            key: codec::hash128(&[request.uri().path().as_bytes(), key.as_bytes(), client.as_bytes()]),
            query: request.uri().query().unwrap_or_default().to_owned(),
            body: OnceLock::new(),
            request: OnceLock::new(),
        }));
        if request.data::<BodyUnread>().is_none() {
            let body = request.take_body().into_bytes().await;
            let body = body.map_err(|_| ApiError::bad_request("The body is incomplete."))?;
            key.set_body(body.clone());
            request.set_body(body);
        }
        request.set_data(key);
        Ok(())
    }
}

/// Identifies the content of a request. The layout of JSON and the order of its members do not count.
fn digest(query: &str, body: &[u8]) -> u64 {
    match crate::json::parse_json(body) {
        Ok((value, _)) => digest_of_json(query, &value),
        Err(_) => digest_of_bytes(query, body),
    }
}

fn digest_of_json(query: &str, body: &Value) -> u64 {
    let Value::Object(members) = body else { return digest_of_bytes(query, body.to_string().as_bytes()) };
    // The digest is stored, and a password could be guessed from it.
    let members = members.iter().filter(|(name, _)| !name.ends_with("password"));
    // The members of a `Value` are sorted.
    let mut canonical = Vec::with_capacity(1024);
    serde_json::Serializer::new(&mut canonical).collect_map(members).expect("values serialise");
    // Optional bodies may be sent empty.
    digest_of_bytes(query, if canonical == b"{}" { &[] } else { &canonical })
}

fn digest_of_bytes(query: &str, body: &[u8]) -> u64 {
    // 0 is the digest of commands without a key.
    (codec::hash128(&[query.as_bytes(), body]) as u64).max(1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_request_is_identified_by_its_values_without_passwords() {
        let first = digest("", br#"{"a":1,"b":{"c":2,"d":3},"password":"one"}"#);
        assert_eq!(first, digest("", br#"{ "b": {"d": 3, "c": 2}, "a": 1, "password": "two" }"#));
        assert_ne!(first, digest("", br#"{"a":1,"b":{"c":2,"d":4}}"#));
        assert_ne!(digest("dry_run=true", b""), digest("", b""));
        assert_eq!(digest("", b"{}"), digest("", b""));
    }

    /// Digests are stored with the replies, so a retry after an upgrade needs the same one.
    #[test]
    fn the_digest_is_the_hash_of_the_query_and_the_sorted_compact_json() {
        let stored = codec::hash128(&[b"q=1".as_slice(), br#"{"a":[1.5,"x"],"b":{"c":null,"d":3}}"#]) as u64;
        assert_eq!(digest("q=1", br#"{ "b": {"d": 3, "c": null}, "a": [1.50, "x"] }"#), stored);
    }
}
