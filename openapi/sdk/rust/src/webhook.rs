//! Webhook requests: who sent them.

use std::fmt;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use hmac::{Hmac, KeyInit, Mac};
use sha2::Sha256;

use crate::models::Event;

/// The header with the signatures.
pub const SIGNATURE_HEADER: &str = "Auberge-Signature";

/// The clocks of sender and receiver may differ by this much. Older requests may be replayed by somebody who recorded them.
const TOLERANCE: Duration = Duration::from_secs(5 * 60);

/// Why a request is not accepted.
#[derive(Debug)]
#[non_exhaustive]
pub enum Rejected {
    /// It was not signed with this secret.
    Signature,
    /// It was not signed now, or the header has no time.
    Time,
    /// It is signed, but has no event that this version can read.
    Event(serde_json::Error),
}

impl fmt::Display for Rejected {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Signature => "the webhook request is not signed with this secret",
            Self::Time => "the webhook request was not signed within the last five minutes",
            Self::Event(_) => "the webhook request has no event",
        })
    }
}

impl std::error::Error for Rejected {
    fn source(&self) -> Option<&(dyn std::error::Error + 'static)> {
        match self {
            Self::Event(error) => Some(error),
            _ => None,
        }
    }
}

/// Checks the signature of a webhook request and returns its event.
///
/// `body` is the body as it was received, `signature` the value of [`SIGNATURE_HEADER`], and `secret` the secret of the endpoint.
/// While a secret is rotated, the old and the new one are valid. An event may be delivered more than once, always with the same id.
///
/// # Errors
/// The server did not send this request, or not now.
pub fn verify(body: &[u8], signature: &str, secret: &str) -> Result<Event, Rejected> {
    verify_at(body, signature, secret, SystemTime::now())
}

fn verify_at(body: &[u8], signature: &str, secret: &str, now: SystemTime) -> Result<Event, Rejected> {
    let values = |name| signature.split(',').filter_map(move |part| part.trim().strip_prefix(name));
    let time = values("t=").next().ok_or(Rejected::Time)?;
    let signed = UNIX_EPOCH + Duration::from_secs(time.parse::<u32>().map_err(|_| Rejected::Time)?.into());
    let mut mac = Hmac::<Sha256>::new_from_slice(secret.as_bytes()).map_err(|_| Rejected::Signature)?;
    mac.update(format!("{time}.").as_bytes());
    mac.update(body);
    // `verify_slice` compares in constant time.
    let valid = |value: &str| from_hex(value).is_some_and(|value| mac.clone().verify_slice(&value).is_ok());
    if secret.is_empty() || !values("v1=").any(valid) {
        return Err(Rejected::Signature);
    }
    let age = now.duration_since(signed).unwrap_or_else(|future| future.duration());
    if age > TOLERANCE {
        return Err(Rejected::Time);
    }
    serde_json::from_slice(body).map_err(Rejected::Event)
}

fn from_hex(text: &str) -> Option<Vec<u8>> {
    (0..text.len()).step_by(2).map(|at| u8::from_str_radix(text.get(at..at + 2)?, 16).ok()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    // Signed as the server does, with OpenSSL: printf '1700000000.%s' "$BODY" | openssl dgst -sha256 -hmac whsec_new
    const BODY: &str = r#"{"id":"evt_1","type":"user.created","created_at":"2023-11-14T22:13:20Z","test":false,"data":{"object":{"object":"user","id":"usr_1","test":false}}}"#;
    const NEW: &str = "144c7d2f0f94867c966d45b4cd3a78adc61bb501d8228f3e71fbc0d33a176e3a";
    const OLD: &str = "fc6a2e32fae190969f4edd66082d78d10d1f0b41911127df20ef73698e854242";

    #[test]
    fn signatures_are_checked() {
        let both = format!("t=1700000000,v1={NEW},v1={OLD}");
        let changed = format!("{BODY} ");
        let time = format!("t=1700000001,v1={NEW}");
        for (name, body, signature, secret, at, valid) in [
            ("new secret", BODY, &*both, "whsec_new", 1_700_000_000, true),
            ("old secret", BODY, &both, "whsec_old", 1_700_000_000, true),
            ("within the tolerance", BODY, &both, "whsec_new", 1_700_000_300, true),
            ("too old", BODY, &both, "whsec_new", 1_700_000_301, false),
            ("from the future", BODY, &both, "whsec_new", 1_699_999_699, false),
            ("other secret", BODY, &both, "whsec_other", 1_700_000_000, false),
            ("no secret", BODY, &both, "", 1_700_000_000, false),
            ("changed body", &changed, &both, "whsec_new", 1_700_000_000, false),
            ("changed time", BODY, &time, "whsec_new", 1_700_000_000, false),
            ("no signature", BODY, "t=1700000000", "whsec_new", 1_700_000_000, false),
            ("no text", BODY, "t=1700000000,v1=ä", "whsec_new", 1_700_000_000, false),
            ("no header", BODY, "", "whsec_new", 1_700_000_000, false),
        ] {
            let event = verify_at(body.as_bytes(), signature, secret, UNIX_EPOCH + Duration::from_secs(at));
            assert_eq!(event.is_ok(), valid, "{name}: {event:?}");
            if let Ok(event) = event {
                assert!(
                    matches!(event, Event::UserCreated(event) if event.data.object.id == "usr_1"),
                    "{name}"
                );
            }
        }
    }

    #[test]
    fn events_have_their_types_and_unknown_ones_are_kept() {
        let unknown = r#"{"id":"evt_2","type":"spa.booked","created_at":"2023-11-14T22:13:20Z","test":true,"data":{"object":["a"]}}"#;
        let signature = "t=1700000000,v1=3cad8d2ab4338ebd6b67b197ca365ee8f639ceaaa0f07cfea30a7423a1dcca14";
        let at = UNIX_EPOCH + Duration::from_secs(1_700_000_000);
        let event = verify_at(unknown.as_bytes(), signature, "whsec_new", at).expect("an event");
        assert_eq!((event.id(), event.r#type(), event.is_test()), ("evt_2", "spa.booked", true));
        assert!(matches!(&event, Event::Unknown(event) if event.data.object[0] == "a"));

        let page = format!(r#"{{"items":[{BODY},{unknown}],"last_event_id":"evt_2","next_cursor":null}}"#);
        let page: crate::models::EventPage = serde_json::from_str(&page).expect("a page");
        assert!(matches!(&page.items[..], [Event::UserCreated(_), second] if *second == event));
        // A known type without its object is an error, and not an event to ignore.
        assert!(serde_json::from_str::<Event>(&unknown.replace("spa.booked", "user.created")).is_err());
    }
}
