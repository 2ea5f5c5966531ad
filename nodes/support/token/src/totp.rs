//! Secrets of authenticator apps, and the codes derived from them (TOTP, RFC 6238).

use data_encoding::BASE32_NOPAD;
use protocol::Timestamp;
use totp_rs::{Builder, Totp};
use zeroize::Zeroizing;

use crate::random_bytes;

/// Bytes of a secret (RFC 4226 §4).
const BYTES: usize = 20;

/// A secret that a server and an authenticator app share. The codes have six digits and change every 30 seconds, which all
/// apps support.
#[derive(Clone, PartialEq, Eq, derive_more::Debug)]
#[debug("TotpSecret")]
pub struct TotpSecret(Zeroizing<[u8; BYTES]>);

impl TotpSecret {
    /// Generates a secret.
    pub fn generate() -> Self {
        let mut bytes = Zeroizing::new([0; BYTES]);
        bytes.copy_from_slice(&random_bytes()[..BYTES]);
        Self(bytes)
    }

    /// `None` unless there are 20 bytes.
    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        bytes.try_into().ok().map(|bytes| Self(Zeroizing::new(bytes)))
    }

    pub(crate) fn as_bytes(&self) -> &[u8] {
        self.0.as_slice()
    }

    /// The secret as people type it into an app.
    pub fn base32(&self) -> String {
        BASE32_NOPAD.encode(self.as_bytes())
    }

    /// The URL that apps read from a QR code (`otpauth://totp/…`). `None` if a name contains a colon.
    pub fn url(&self, issuer: &str, account: &str) -> Option<String> {
        let named = self.builder().with_account_name(account).with_issuer(Some(issuer));
        named.build().ok()?.to_url().ok()
    }

    /// The number of the 30-second step for which a code is valid: the current one, the one before or the one after. A code
    /// must be accepted once only, so the caller refuses steps that are not later than the last one.
    pub fn check(&self, code: &str, now: Timestamp) -> Option<u64> {
        self.totp().check(code, u64::try_from(now.seconds()).ok()?)
    }

    /// The code that an authenticator app shows at a time.
    pub fn code(&self, at: Timestamp) -> String {
        self.totp().generate(at.seconds().unsigned_abs()).to_string()
    }

    fn builder(&self) -> Builder {
        Builder::new().with_secret(*self.0)
    }

    fn totp(&self) -> Totp {
        self.builder().build().expect("20 bytes and the defaults are valid")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ClusterKey;

    #[test]
    fn codes_are_those_of_rfc_6238() {
        // Appendix B has eight digits; apps show the last six.
        let secret = TotpSecret::from_bytes(b"12345678901234567890").unwrap();
        for (secs, code) in [(59, "287082"), (1_111_111_109, "081804"), (2_000_000_000, "279037")] {
            let step = secs as u64 / 30;
            assert_eq!(secret.code(Timestamp(secs * 1000)), code);
            for (later, expected) in
                [(0, Some(step)), (30, Some(step)), (-30, Some(step)), (60, None), (-60, None)]
            {
                let now = Timestamp((secs + later) * 1000);
                assert_eq!(secret.check(code, now), expected.filter(|_| now.0 >= 0), "{secs} {later}");
            }
        }
        for wrong in ["", "28708", "2870822", "28708x", "-87082"] {
            assert_eq!(secret.check(wrong, Timestamp(59_000)), None, "{wrong}");
        }
        assert_eq!(secret.base32(), "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ");
    }

    #[test]
    fn the_url_names_the_account() {
        let url = TotpSecret::generate().url("inn.example", "ada@example.org").unwrap();
        assert!(url.starts_with("otpauth://totp/inn.example:ada%40example.org?secret="), "{url}");
        assert!(url.contains("issuer=inn.example"), "{url}");
    }

    #[test]
    fn a_secret_is_stored_encrypted() {
        let cluster = ClusterKey::random();
        let secret = TotpSecret::generate();
        let wrapped = cluster.wrap_totp_secret(&secret);
        assert!(!wrapped.contains(&secret.base32()));
        assert_eq!(cluster.unwrap_totp_secret(&wrapped), Some(secret));
        assert_eq!(ClusterKey::random().unwrap_totp_secret(&wrapped), None);
    }
}
