//! Authorization codes that carry the values that the ID token copies from the authorization request. `auth` stores the hash of
//! the whole code, so nobody can change this part of it.

use data_encoding::BASE64URL_NOPAD;
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

/// The sign-in claims of an ID token.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct SignInFacts {
    pub nonce: Option<String>,
    pub signed_in_at: Timestamp,
}

/// A new code.
pub(super) fn new(facts: Option<&SignInFacts>) -> String {
    let code = ::token::random_secret("ac_");
    match facts {
        None => code,
        Some(facts) => {
            let json = serde_json::to_vec(facts).expect("a text and a number are JSON");
            format!("{code}.{}", BASE64URL_NOPAD.encode(&json))
        }
    }
}

/// The facts in a code. Valid only once the code was exchanged.
pub(super) fn facts(code: &str) -> Option<SignInFacts> {
    let (_, encoded) = code.split_once('.')?;
    serde_json::from_slice(&BASE64URL_NOPAD.decode(encoded.as_bytes()).ok()?).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_carries_the_facts_of_the_sign_in() {
        let known = SignInFacts { nonce: Some("n-\"é".into()), signed_in_at: Timestamp(1_000) };
        assert_eq!(facts(&new(Some(&known))), Some(known));
        for code in [new(None), String::new(), "ac_x.".into(), "ac_x.e30".into(), "ac_x.???".into()] {
            assert_eq!(facts(&code), None, "{code}");
        }
    }
}
