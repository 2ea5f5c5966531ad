//! Entity tags and conditional requests (RFC 9110). `If-Match` prevents lost updates.

use std::hash::{BuildHasher, Hasher};
use std::str::FromStr;

use poem::{Request, RequestBody};
use poem_openapi::ExtractParamOptions;
use poem_openapi::param::Header;
use poem_openapi::registry::MetaSchema;

use crate::error::ApiError;

/// Before the cursor of the next page, in a list.
const CURSOR: &[u8] = b"\"next_cursor\":\"";
/// The cursor begins in the last bytes of a list: only short members follow it.
const CURSOR_WITHIN_BYTES: usize = 4096;

/// An entity tag. The tag of a resource with a version number is that number: `"7"`.
#[derive(Debug, Clone, PartialEq, Eq, derive_more::Display)]
pub struct ETag(String);

impl ETag {
    /// The tag of a version of a resource.
    pub fn version(version: u64) -> Self {
        Self(format!("\"{version}\""))
    }

    /// The tag of a version of a resource that also has `content` which changes on its own: `"7.hash"`. `If-Match` compares only the
    /// version, and `If-None-Match` both.
    pub fn version_with(version: u64, content: &[u8]) -> Self {
        Self(format!("\"{version}.{}", &Self::of_bytes(content).0[1..]))
    }

    /// The tag of content without a version: its hash.
    pub fn of_bytes(bytes: &[u8]) -> Self {
        Self(format!("\"{}\"", data_encoding::BASE64URL_NOPAD.encode(&blake3::hash(bytes).as_bytes()[..12])))
    }

    /// The weak tag of a list as JSON: a fast hash, which is the same on all nodes. The cursor of the next page does not count:
    /// it is encrypted anew for each response.
    pub(crate) fn of_list(json: &[u8]) -> Self {
        let tail = json.len().saturating_sub(CURSOR_WITHIN_BYTES);
        let cursor = memchr::memmem::find(&json[tail..], CURSOR);
        let (before, rest) = json.split_at(cursor.map_or(json.len(), |at| tail + at + CURSOR.len()));
        let after = memchr::memchr(b'"', rest).map_or(rest, |end| &rest[end..]);
        let mut hasher = foldhash::quality::FixedState::with_seed(0).build_hasher();
        hasher.write(before);
        hasher.write(after);
        Self(format!("W/\"{:016x}\"", hasher.finish()))
    }

    /// The tag in a response's header.
    pub(crate) fn from_header(value: &str) -> Self {
        Self(value.to_owned())
    }

    /// The header's value, with quotes.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Whether the list of an `If-None-Match` header contains this tag, by weak comparison (RFC 9110, 13.1.2).
    pub fn is_in(&self, list: &str) -> bool {
        let own = self.0.trim_start_matches("W/");
        list.trim() == "*" || list.split(',').any(|tag| tag.trim().trim_start_matches("W/") == own)
    }
}

/// The version in `If-Match`: `#[oai(name = "If-Match")] Expected(expect): Expected`. Put it into the command: the state machine
/// compares versions. `None` without the header, or with `*`.
#[derive(Debug, Clone, Copy)]
pub struct Expected<V = u32>(pub Option<V>);

impl<'a, V: TryFrom<u64>> poem_openapi::ApiExtractor<'a> for Expected<V> {
    crate::parameter!(Header, Option<IfMatch>, <IfMatch as poem_openapi::types::Type>::schema_ref());

    async fn from_request(
        request: &'a Request,
        body: &mut RequestBody,
        options: ExtractParamOptions<Option<IfMatch>>,
    ) -> poem::Result<Self> {
        let header =
            <Header<Option<IfMatch>> as poem_openapi::ApiExtractor>::from_request(request, body, options)
                .await?;
        let version = expected_version(header.0.as_ref())?.map(V::try_from).transpose();
        Ok(Self(version.map_err(|_| ApiError::precondition_failed())?))
    }
}

/// The value of `If-Match`.
#[derive(Debug, Clone, PartialEq, Eq, derive_more::Display)]
pub struct IfMatch(String);

impl IfMatch {
    const CHARS_MAX: usize = 255;
    /// `*`, or entity tags.
    const PATTERN: &str = r#"^(\*|(W/)?"[^"]*"( *, *(W/)?"[^"]*")*)$"#;

    /// Whether it matches this tag, by strong comparison.
    pub fn matches(&self, tag: &ETag) -> bool {
        self.0.trim() == "*" || self.0.split(',').any(|named| named.trim() == tag.0)
    }
}

/// The version that the client expects; none without the header or with `*`.
///
/// # Errors
/// 412 when the tag is not that of a version, so that no version can match.
pub fn expected_version(if_match: Option<&IfMatch>) -> Result<Option<u64>, ApiError> {
    let Some(IfMatch(named)) = if_match else { return Ok(None) };
    if named.trim() == "*" {
        return Ok(None);
    }
    let version = named
        .trim()
        .strip_prefix('"')
        .and_then(|tag| tag.strip_suffix('"'))
        .and_then(|tag| tag.split('.').next()?.parse().ok());
    version.map(Some).ok_or_else(ApiError::precondition_failed)
}

impl FromStr for IfMatch {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        if text.is_empty() || text.len() > Self::CHARS_MAX {
            Err("not an entity tag")
        } else {
            Ok(Self(text.to_owned()))
        }
    }
}

crate::__string_type!(
    IfMatch,
    "if_match",
    MetaSchema {
        description: Some(
            "The `ETag` of the version that the change is based on. 412 if the resource has changed since."
        ),
        min_length: Some(1),
        max_length: Some(Self::CHARS_MAX),
        pattern: Some(Self::PATTERN.to_owned()),
        ..MetaSchema::new("string")
    }
);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn versions_are_read_and_other_tags_are_refused() {
        let read = |text: &str| {
            expected_version(Some(&text.parse().unwrap())).map_err(|error| error.problem().status().as_u16())
        };
        assert_eq!(expected_version(None).unwrap(), None);
        for (text, expected) in [
            ("\"7\"", Ok(Some(7))),
            ("*", Ok(None)),
            ("7", Err(412)),
            ("W/\"7\"", Err(412)),
            ("\"x\"", Err(412)),
        ] {
            assert_eq!(read(text), expected, "{text}");
        }
    }

    #[test]
    fn if_match_compares_strongly_and_if_none_match_weakly() {
        let tag = ETag::version(3);
        for (list, strong, weak) in [
            ("\"3\"", true, true),
            ("\"1\", \"3\"", true, true),
            ("W/\"3\"", false, true),
            ("*", true, true),
            ("\"33\"", false, false),
        ] {
            assert_eq!(
                (list.parse::<IfMatch>().unwrap().matches(&tag), tag.is_in(list)),
                (strong, weak),
                "{list}"
            );
        }
    }
}
