//! Passkeys (Web Authentication Level 3 §7): browser responses and their verification.
//!
//! Attestation is not requested: it identifies the device that created a key, and guests may use any. The browser returns the
//! public key in the form that verification takes, so nothing here reads CBOR.

use aws_lc_rs::digest::{SHA256, digest};
use aws_lc_rs::signature::{
    ECDSA_P256_SHA256_ASN1, ParsedPublicKey, RSA_PKCS1_2048_8192_SHA256, VerificationAlgorithm,
};
use data_encoding::BASE64URL_NOPAD;
use serde::Deserialize;

/// Bits of the flags in authenticator data (§6.1).
const USER_PRESENT: u8 = 1;
const USER_VERIFIED: u8 = 1 << 2;
const HAS_CREDENTIAL: u8 = 1 << 6;

/// The length of authenticator data without a credential: a hash, the flags and a counter.
const HEAD: usize = 37;

/// The site for which passkeys are valid.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RelyingParty {
    id: String,
    origin: String,
}

/// A browser's response in both ceremonies.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PasskeyResponse {
    /// `clientDataJSON`.
    pub client_data: Vec<u8>,
    pub authenticator_data: Vec<u8>,
}

/// The public key of a passkey.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PasskeyPublicKey {
    /// ES256 (-7) or RS256 (-257), by their COSE numbers: every authenticator has one of them.
    pub algorithm: i32,
    /// `SubjectPublicKeyInfo` in DER.
    pub der: Vec<u8>,
}

#[derive(Deserialize)]
struct ClientData {
    r#type: String,
    challenge: String,
    origin: String,
    #[serde(default, rename = "crossOrigin")]
    cross_origin: bool,
}

impl PasskeyPublicKey {
    fn parse(&self) -> Option<ParsedPublicKey> {
        let algorithm: &'static dyn VerificationAlgorithm = match self.algorithm {
            -7 => &ECDSA_P256_SHA256_ASN1,
            -257 => &RSA_PKCS1_2048_8192_SHA256,
            _ => return None,
        };
        ParsedPublicKey::new(algorithm, &self.der).ok()
    }
}

impl RelyingParty {
    /// The site at a URL. `None` where browsers have no passkeys: on plain HTTP off this machine, and for an IP address.
    pub fn of_url(url: &str) -> Option<Self> {
        let (scheme, rest) = url.split_once("://")?;
        let authority = rest.split('/').next()?;
        let id = authority.split(':').next()?;
        let is_name = id.bytes().any(|byte| byte.is_ascii_alphabetic()) && !authority.starts_with('[');
        let is_secure = scheme == "https" || id == "localhost" || id.ends_with(".localhost");
        let origin = format!("{scheme}://{authority}");
        (is_name && is_secure).then(|| Self { id: id.to_owned(), origin })
    }

    /// The id with which browsers create and find passkeys: the host.
    pub fn id(&self) -> &str {
        &self.id
    }

    /// Verifies a new passkey (§7.1) and returns its id.
    pub fn registered(
        &self,
        challenge: &str,
        response: &PasskeyResponse,
        key: &PasskeyPublicKey,
    ) -> Option<Vec<u8>> {
        self.check("webauthn.create", challenge, response)?;
        key.parse()?;
        let data = &response.authenticator_data;
        if data[HEAD - 5] & HAS_CREDENTIAL == 0 {
            return None;
        }
        // The id follows the model of the authenticator (16 bytes) and its own length.
        let length = u16::from_be_bytes([*data.get(HEAD + 16)?, *data.get(HEAD + 17)?]);
        let id = data.get(HEAD + 18..)?.get(..usize::from(length))?;
        (!id.is_empty()).then(|| id.to_vec())
    }

    /// Whether a response proves that the user has the passkey, and that the device has verified the user (§7.2).
    pub fn authenticated(
        &self,
        challenge: &str,
        response: &PasskeyResponse,
        signature: &[u8],
        key: &PasskeyPublicKey,
    ) -> bool {
        let signed = [&response.authenticator_data, digest(&SHA256, &response.client_data).as_ref()].concat();
        self.check("webauthn.get", challenge, response).is_some()
            && key.parse().is_some_and(|key| key.verify_sig(&signed, signature).is_ok())
    }

    /// The part common to both ceremonies.
    fn check(&self, ceremony: &str, challenge: &str, response: &PasskeyResponse) -> Option<()> {
        let client: ClientData = serde_json::from_slice(&response.client_data).ok()?;
        let data = &response.authenticator_data;
        let flags = *data.get(HEAD - 5)?;
        let verified = USER_PRESENT | USER_VERIFIED;
        let right = data.len() >= HEAD
            && client.r#type == ceremony
            && client.challenge == BASE64URL_NOPAD.encode(challenge.as_bytes())
            && client.origin == self.origin
            && !client.cross_origin
            && data[..32] == *digest(&SHA256, self.id.as_bytes()).as_ref()
            && flags & verified == verified;
        right.then_some(())
    }
}

#[cfg(test)]
mod tests {
    use aws_lc_rs::encoding::{AsDer, PublicKeyX509Der};
    use aws_lc_rs::rand::SystemRandom;
    use aws_lc_rs::signature::{ECDSA_P256_SHA256_ASN1_SIGNING, EcdsaKeyPair, KeyPair};
    use serde_json::json;

    use super::*;

    const CHALLENGE: &str = "v4.local.challenge";

    fn site() -> RelyingParty {
        RelyingParty::of_url("https://inn.example").unwrap()
    }

    /// An authenticator's response for the site `id`.
    fn response(ceremony: &str, id: &str, origin: &str, flags: u8, rest: &[u8]) -> PasskeyResponse {
        let challenge = BASE64URL_NOPAD.encode(CHALLENGE.as_bytes());
        let client =
            json!({"type": ceremony, "challenge": challenge, "origin": origin, "crossOrigin": false});
        let authenticator_data =
            [digest(&SHA256, id.as_bytes()).as_ref(), &[flags], &[0, 0, 0, 1], rest].concat();
        PasskeyResponse { client_data: client.to_string().into_bytes(), authenticator_data }
    }

    #[test]
    fn passkeys_are_for_names_on_secure_origins() {
        for (url, expected) in [
            ("https://inn.example", Some("inn.example")),
            ("https://inn.example:8443", Some("inn.example")),
            ("http://localhost:8080", Some("localhost")),
            ("http://inn.example", None),
            ("http://127.0.0.1:8080", None),
            ("https://[::1]:8080", None),
        ] {
            assert_eq!(RelyingParty::of_url(url).as_ref().map(RelyingParty::id), expected, "{url}");
        }
    }

    #[test]
    fn only_the_owner_of_the_key_signs_in_at_this_site() {
        let pair = EcdsaKeyPair::generate(&ECDSA_P256_SHA256_ASN1_SIGNING).unwrap();
        let der: PublicKeyX509Der<'_> = pair.public_key().as_der().unwrap();
        let key = PasskeyPublicKey { algorithm: -7, der: der.as_ref().to_vec() };
        let credential = [&[0; 16][..], &[0, 3], b"abc", &[0xa5]].concat();
        let site = site();
        let origin = "https://inn.example";
        let all = USER_PRESENT | USER_VERIFIED;
        let created = response("webauthn.create", "inn.example", origin, all | HAS_CREDENTIAL, &credential);
        assert_eq!(site.registered(CHALLENGE, &created, &key), Some(b"abc".to_vec()));
        assert_eq!(site.registered("another", &created, &key), None);
        let broken = PasskeyPublicKey { der: vec![1, 2, 3], ..key.clone() };
        assert_eq!(site.registered(CHALLENGE, &created, &broken), None);
        let short =
            response("webauthn.create", "inn.example", origin, all | HAS_CREDENTIAL, &credential[..19]);
        assert_eq!(site.registered(CHALLENGE, &short, &key), None);

        let sign = |response: &PasskeyResponse| {
            let hash = digest(&SHA256, &response.client_data);
            let signed = [&response.authenticator_data, hash.as_ref()].concat();
            pair.sign(&SystemRandom::new(), &signed).unwrap().as_ref().to_vec()
        };
        let good = response("webauthn.get", "inn.example", origin, all, &[]);
        assert!(site.authenticated(CHALLENGE, &good, &sign(&good), &key));
        assert!(!site.authenticated("another", &good, &sign(&good), &key));
        for (what, wrong) in [
            ("another ceremony", response("webauthn.create", "inn.example", origin, all, &[])),
            ("another site", response("webauthn.get", "evil.example", origin, all, &[])),
            ("another origin", response("webauthn.get", "inn.example", "https://evil.example", all, &[])),
            ("without verification", response("webauthn.get", "inn.example", origin, USER_PRESENT, &[])),
            ("cut short", PasskeyResponse { authenticator_data: vec![0; 20], ..good.clone() }),
        ] {
            assert!(!site.authenticated(CHALLENGE, &wrong, &sign(&wrong), &key), "{what}");
        }
        let changed = PasskeyResponse {
            authenticator_data: [&good.authenticator_data[..], &[0]].concat(),
            ..good.clone()
        };
        assert!(!site.authenticated(CHALLENGE, &changed, &sign(&good), &key));
    }
}
