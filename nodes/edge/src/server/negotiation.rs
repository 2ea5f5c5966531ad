//! Conditional requests, HEAD and content codings.

use std::sync::Arc;

use http_body_util::combinators::BoxBody;
use hyper::body::Bytes;
use poem::http::{HeaderMap, HeaderValue, Method, StatusCode, header};
use poem::{Body, IntoResponse, Response};

use super::compression::{Compression, Effort};
use super::weights::weighted;
use crate::assets::Asset;
use crate::etag::ETag;
use crate::payload::JSON;

/// Smaller bodies are not compressed, in bytes. They are at most three packets, which leave at once, so compression would cost more
/// time than it saves. An [`Asset`] is compressed only once, and has no minimum.
const COMPRESSED_MIN: u64 = 4096;

/// Answers with 304 if the client has the current version.
pub(crate) fn apply_if_none_match(response: &mut Response, request: &Negotiation) {
    let current = response.headers().get(header::ETAG).and_then(|tag| tag.to_str().ok());
    let (Some(list), Some(current)) = (&request.if_none_match, current) else { return };
    let matches = list.to_str().is_ok_and(|list| ETag::from_header(current).is_in(list));
    if matches && request.is_read() && response.status() == StatusCode::OK {
        response.set_status(StatusCode::NOT_MODIFIED);
        response.set_body(Body::empty());
        response.headers_mut().remove(header::CONTENT_TYPE);
        response.headers_mut().remove(header::CONTENT_LENGTH);
    }
}

/// The properties of a request that determine how its response is sent.
pub(crate) struct Negotiation {
    pub method: Method,
    pub if_none_match: Option<HeaderValue>,
    pub coding: Coding,
}

/// How a body may be sent (RFC 9110, 12.5.3).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Coding {
    /// The preferred compression, unless the client prefers none.
    pub compression: Option<Compression>,
    /// Whether gzip is as welcome as the preferred compression.
    pub gzip: bool,
    /// Whether a body without compression is acceptable.
    pub identity: bool,
}

impl Negotiation {
    pub(crate) fn of(method: Method, headers: &HeaderMap) -> Self {
        let if_none_match = headers.get(header::IF_NONE_MATCH).cloned();
        let accepted = headers.get(header::ACCEPT_ENCODING).and_then(|accepted| accepted.to_str().ok());
        Self { method, if_none_match, coding: accepted.map_or(Coding::PLAIN, Coding::of) }
    }

    fn is_read(&self) -> bool {
        matches!(self.method, Method::GET | Method::HEAD)
    }
}

impl Coding {
    const PLAIN: Self = Self { compression: None, gzip: false, identity: true };

    fn of(accepted: &str) -> Self {
        let named = |name: &str| {
            weighted(accepted).find(|(coding, _)| coding.eq_ignore_ascii_case(name)).map(|(_, weight)| weight)
        };
        let others = named("*");
        let identity = named("identity").or(others.filter(|weight| *weight == 0));
        let mut best = (identity.unwrap_or(0), None);
        for algorithm in Compression::ALL {
            let weight = named(algorithm.name()).or(others).unwrap_or(0);
            // `identity` wins against a coding of the same weight only if it is named.
            if weight > best.0 {
                best = (weight, Some(algorithm));
            }
        }
        let gzip = best.1.is_some() && named("gzip").or(others) == Some(best.0);
        Self { compression: best.1, gzip, identity: identity != Some(0) }
    }

    /// Whether there is an acceptable way to send a body.
    pub(crate) fn is_possible(self) -> bool {
        self.identity || self.compression.is_some()
    }
}

fn is_text(media_type: &str) -> bool {
    let bare = media_type.split(';').next().unwrap_or_default().trim();
    let texts = [
        "application/json",
        "application/problem+json",
        "application/manifest+json",
        "application/yaml",
        "image/svg+xml",
    ];
    (bare.starts_with("text/") && bare != "text/event-stream") || texts.contains(&bare)
}

/// An asset in the preferred coding, or with gzip if that is as welcome and smaller.
async fn smallest(asset: &Arc<Asset>, preferred: Compression, gzip: bool) -> Option<(Compression, Bytes)> {
    let with_zstd = async {
        if preferred == Compression::Zstd { Some((Compression::Zstd, asset.zstd().await?)) } else { None }
    };
    let with_gzip = async { if gzip { Some((Compression::Gzip, asset.gzip().await?)) } else { None } };
    let (with_zstd, with_gzip) = futures::future::join(with_zstd, with_gzip).await;
    with_zstd.into_iter().chain(with_gzip).min_by_key(|(_, bytes)| bytes.len())
}

/// Compresses text, and removes the body of a response to HEAD.
pub(crate) async fn encode(mut response: Response, request: &Negotiation) -> Response {
    if request.method == Method::HEAD {
        let body: BoxBody<_, std::io::Error> = response.take_body().into();
        let has_length = !response.status().is_informational()
            && !matches!(response.status(), StatusCode::NO_CONTENT | StatusCode::NOT_MODIFIED);
        // The content length is that of GET. A stream has none.
        if let Some(length) = hyper::body::Body::size_hint(&body).exact().filter(|_| has_length) {
            response.headers_mut().insert(header::CONTENT_LENGTH, length.into());
        }
        return response;
    }
    let text = response.content_type().is_some_and(is_text);
    if text {
        response.headers_mut().append(header::VARY, HeaderValue::from_static("Accept-Encoding"));
    }
    let Coding { compression, gzip, identity } = request.coding;
    let encoded = response.headers().contains_key(header::CONTENT_ENCODING);
    let Some(algorithm) = compression.filter(|_| (text || !identity) && !encoded) else { return response };
    let body: BoxBody<_, std::io::Error> = response.take_body().into();
    let length = hyper::body::Body::size_hint(&body).exact();
    response.set_body(Body::from(body));
    let asset = response.data::<Arc<Asset>>().cloned();
    let compress = match length {
        // Nothing to compress, as in a 304.
        Some(0) => false,
        Some(length) => length >= COMPRESSED_MIN || asset.is_some() || !identity,
        // A stream is sent as it is made, unless it is text of unknown length.
        None => text,
    };
    if !compress {
        return response;
    }
    response.headers_mut().remove(header::CONTENT_LENGTH);
    // Boxed, so that the future of every other request stays small.
    if let Some(asset) = asset
        && let Some((coding, compressed)) = Box::pin(smallest(&asset, algorithm, gzip)).await
    {
        response.headers_mut().insert(header::CONTENT_ENCODING, HeaderValue::from_static(coding.name()));
        response.set_body(compressed);
        return response;
    }
    response.headers_mut().insert(header::CONTENT_ENCODING, HeaderValue::from_static(algorithm.name()));
    let plain = response.take_body();
    if length.is_none() {
        response.set_body(algorithm.compress_stream(plain));
        return response;
    }
    let effort = if response.content_type() == Some(JSON) { Effort::Fast } else { Effort::Small };
    let plain = plain.into_bytes().await.ok();
    let Some(compressed) = plain.and_then(|plain| algorithm.compress(&plain, effort).ok()) else {
        return StatusCode::INTERNAL_SERVER_ERROR.into_response();
    };
    response.set_body(compressed);
    response
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_coding_with_the_highest_weight_is_chosen() {
        let zstd = Some(Compression::Zstd);
        let gzip = Some(Compression::Gzip);
        for (accepted, compression, identity) in [
            ("gzip, deflate, br, zstd", zstd, true),
            ("gzip, br", gzip, true),
            ("br", None, true),
            ("gzip, zstd;q=0.9", gzip, true),
            ("GZIP;q=0.001", gzip, true),
            ("gzip;q=0", None, true),
            ("gzip;q=0.000, br;q=0.0", None, true),
            ("identity", None, true),
            ("identity;q=1, gzip;q=0.5", None, true),
            ("identity;q=0.5, gzip;q=1", gzip, true),
            ("gzip, identity;q=0", gzip, false),
            ("gzip, *;q=0", gzip, false),
            ("*;q=0", None, false),
            ("*;q=0, identity", None, true),
            ("identity;q=0", None, false),
            ("deflate", None, true),
            ("*", zstd, true),
            ("", None, true),
        ] {
            let coding = Coding::of(accepted);
            assert_eq!((coding.compression, coding.identity), (compression, identity), "{accepted}");
        }
    }
}
