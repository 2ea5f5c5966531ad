//! The text of one item of an archive: the [version](ARCHIVE_VERSION), a full stop, and the stored value in Base64.

use contracts::reservations::ARCHIVE_VERSION;
use data_encoding::BASE64;
use edge::ApiError;
use protocol::codec::{self, DecodeError};
use serde::Serialize;
use serde::de::DeserializeOwned;

const DAMAGED: &str = "not an original of an export";
const NEWER: &str = "exported by a newer release; upgrade this server, and import again";
const OLDER: &str = "exported by an older release; upgrade that server, and export again";

pub(super) fn encode(value: &impl Serialize) -> String {
    format!("{ARCHIVE_VERSION}.{}", BASE64.encode(&codec::encode(value)))
}

/// Reads the `original` of each item of a body.
pub(super) fn decode_all<T: DeserializeOwned>(
    originals: impl Iterator<Item = String>,
) -> Result<Vec<T>, ApiError> {
    let read = |(nth, text): (usize, String)| {
        decode(&text)
            .map_err(|why| ApiError::unprocessable(format!("/items/{nth}/original"), "wrong-format", why))
    };
    originals.enumerate().map(read).collect()
}

fn decode<T: DeserializeOwned>(text: &str) -> Result<T, &'static str> {
    let (version, encoded) = text.split_once('.').ok_or(DAMAGED)?;
    let version: u32 = version.parse().map_err(|_| DAMAGED)?;
    if version != ARCHIVE_VERSION {
        return Err(if version > ARCHIVE_VERSION { NEWER } else { OLDER });
    }
    let bytes = BASE64.decode(encoded.as_bytes()).map_err(|_| DAMAGED)?;
    codec::decode(&bytes).map_err(|error| match error {
        DecodeError::NewerVersion(_) | DecodeError::NewerDefinition(_) => NEWER,
        DecodeError::Empty | DecodeError::Malformed(_) => DAMAGED,
    })
}
