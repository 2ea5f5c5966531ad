//! Keys of ID tokens (OpenID Connect): RSA, because every client library can verify RS256.

use aws_lc_rs::encoding::{AsDer, Pkcs8V1Der};
use aws_lc_rs::rand::SystemRandom;
use aws_lc_rs::rsa::KeySize;
use aws_lc_rs::signature::{KeyPair, RSA_PKCS1_SHA256, RsaKeyPair};
use data_encoding::BASE64URL_NOPAD;
use serde::{Deserialize, Serialize};
use serde_json::json;

/// Private key that signs ID tokens.
#[derive(derive_more::Debug)]
#[debug("IdTokenKey({})", self.public.id())]
pub struct IdTokenKey {
    pair: RsaKeyPair,
    public: IdTokenPublicKey,
}

/// Public key of an [`IdTokenKey`], as the members of a JSON Web Key (RFC 7518 §6.3.1).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct IdTokenPublicKey {
    /// The modulus, in base64url.
    pub n: String,
    /// The exponent, in base64url.
    pub e: String,
}

impl IdTokenPublicKey {
    /// The id of the key: its thumbprint (RFC 7638).
    pub fn id(&self) -> String {
        // The members in alphabetical order and without spaces, as the RFC requires.
        let members = format!(r#"{{"e":"{}","kty":"RSA","n":"{}"}}"#, self.e, self.n);
        let hash = aws_lc_rs::digest::digest(&aws_lc_rs::digest::SHA256, members.as_bytes());
        BASE64URL_NOPAD.encode(hash.as_ref())
    }
}

impl IdTokenKey {
    /// Generates a key of 2048 bits. Takes about 100 ms.
    ///
    /// # Panics
    /// If the operating system has no randomness.
    pub fn generate() -> Self {
        Self::of(RsaKeyPair::generate(KeySize::Rsa2048).expect("the operating system has randomness"))
    }

    pub(crate) fn from_secret_bytes(bytes: &[u8]) -> Option<Self> {
        RsaKeyPair::from_pkcs8(bytes).ok().map(Self::of)
    }

    pub(crate) fn secret_bytes(&self) -> Pkcs8V1Der<'static> {
        self.pair.as_der().expect("a valid key has a PKCS #8 form")
    }

    fn of(pair: RsaKeyPair) -> Self {
        let key = pair.public_key();
        let encoded = |number: &[u8]| BASE64URL_NOPAD.encode(number);
        let public = IdTokenPublicKey {
            n: encoded(key.modulus().big_endian_without_leading_zero()),
            e: encoded(key.exponent().big_endian_without_leading_zero()),
        };
        Self { pair, public }
    }

    /// The public key.
    pub fn public(&self) -> &IdTokenPublicKey {
        &self.public
    }

    /// Signs claims as a JSON Web Token (RFC 7515 §7.1).
    ///
    /// # Panics
    /// If the claims cannot be represented in JSON, which is a programming error.
    pub fn sign(&self, claims: &impl Serialize) -> String {
        let header = json!({"alg": "RS256", "kid": self.public.id(), "typ": "JWT"});
        let part = |json: Vec<u8>| BASE64URL_NOPAD.encode(&json);
        let claims = serde_json::to_vec(claims).expect("claims are JSON");
        let signed = format!("{}.{}", part(header.to_string().into_bytes()), part(claims));
        let mut signature = vec![0; self.pair.public_modulus_len()];
        self.pair
            .sign(&RSA_PKCS1_SHA256, &SystemRandom::new(), signed.as_bytes(), &mut signature)
            .expect("a valid key signs");
        format!("{signed}.{}", part(signature))
    }
}

#[cfg(test)]
mod tests {
    use aws_lc_rs::signature::{RSA_PKCS1_2048_8192_SHA256, RsaPublicKeyComponents};

    use super::*;
    use crate::ClusterKey;

    #[test]
    fn a_token_verifies_with_the_published_key_only() {
        let key = IdTokenKey::generate();
        let other = IdTokenKey::generate();
        let token = key.sign(&json!({"sub": "usr_1"}));
        let parts: Vec<&str> = token.split('.').collect();
        let bytes = |text: &str| BASE64URL_NOPAD.decode(text.as_bytes()).unwrap();
        assert_eq!(bytes(parts[1]), br#"{"sub":"usr_1"}"#);
        let verifies = |public: &IdTokenPublicKey, signed: &str| {
            let n = bytes(&public.n);
            let e = bytes(&public.e);
            let key = RsaPublicKeyComponents { n: &n, e: &e };
            key.verify(&RSA_PKCS1_2048_8192_SHA256, signed.as_bytes(), &bytes(parts[2])).is_ok()
        };
        let signed = format!("{}.{}", parts[0], parts[1]);
        assert!(verifies(key.public(), &signed));
        assert!(!verifies(other.public(), &signed));
        assert!(!verifies(key.public(), &format!("{signed}x")));
    }

    #[test]
    fn the_id_of_a_key_is_its_thumbprint() {
        // RFC 7638 §3.1.
        let n = "0vx7agoebGcQSuuPiLJXZptN9nndrQmbXEps2aiAFbWhM78LhWx4cbbfAAtVT86zwu1RK7aPFFxuhDR1L6tSoc_BJECPebWKRXjBZCiFV4n3oknjhMs\
                 tn64tZ_2W-5JsGY4Hc5n9yBXArwl93lqt7_RN5w6Cf0h4QyQ5v-65YGjQR0_FDW2QvzqY368QQMicAtaSqzs8KJZgnYb9c7d0zgdAZHzu6qMQvRL5hajrn1n\
                 91CbOpbISD08qNLyrdkt-bFTWhAI4vMQFh6WeZu0fM4lFd2NcRwr3XPksINHaQ-G_xBniIqbw0Ls1jF44-csFCur-kEgU8awapJzKnqDKgw";
        let key = IdTokenPublicKey { n: n.to_owned(), e: "AQAB".to_owned() };
        assert_eq!(key.id(), "NzbLsXh8uDCcd-6MNwXF4W_7noWXFZAfHkxZsRGC9Xs");
    }

    #[test]
    fn a_key_is_stored_encrypted() {
        let cluster = ClusterKey::random();
        let key = IdTokenKey::generate();
        let wrapped = cluster.wrap_id_token_key(&key);
        assert_eq!(cluster.unwrap_id_token_key(&wrapped).unwrap().public(), key.public());
        assert!(ClusterKey::random().unwrap_id_token_key(&wrapped).is_none());
        assert!(cluster.unwrap_signing_key(&wrapped).is_none());
    }
}
