//! DKIM signatures (RFC 6376), and the DNS records with which receivers verify them.

use data_encoding::BASE64;
use lettre::message::dkim::{
    DkimCanonicalization, DkimCanonicalizationType, DkimConfig, DkimSigningAlgorithm, DkimSigningKey,
};
use lettre::message::header::HeaderName;
use rsa::PrivateKey;
use rsa::pkcs1::{DecodeRsaPrivateKey, EncodeRsaPrivateKey, LineEnding};
use rsa::pkcs8::{DecodePrivateKey, EncodePublicKey};

use crate::error::SettingsError;

/// RSA, because large receivers do not verify Ed25519. Longer keys exceed the records of many DNS providers.
const KEY_BITS: usize = 2048;
const SIGNED_HEADERS: [&str; 7] = ["From", "To", "Cc", "Reply-To", "Subject", "Date", "Message-ID"];

/// Signs the mails of a domain.
pub struct Dkim {
    config: DkimConfig,
    /// The name and the value of the TXT record with the public key.
    pub record: (String, String),
}

impl Dkim {
    /// A new private key, as PEM. Blocks for about a second.
    ///
    /// # Errors
    /// If the system has no random numbers.
    pub fn generate_key() -> Result<String, SettingsError> {
        let key = PrivateKey::new(&mut rand::rngs::SysRng, KEY_BITS).map_err(invalid)?;
        Ok(key.to_pkcs1_pem(LineEnding::LF).map_err(invalid)?.to_string())
    }

    /// `key` is a private RSA key as PEM, in PKCS #1 or #8.
    ///
    /// # Errors
    /// If it is none.
    pub fn new(domain: &str, selector: &str, key: &str) -> Result<Self, SettingsError> {
        let key =
            PrivateKey::from_pkcs1_pem(key).or_else(|_| PrivateKey::from_pkcs8_pem(key)).map_err(invalid)?;
        let domain = idna::domain_to_ascii(domain).map_err(invalid)?;
        let public = BASE64.encode(key.to_public_key().to_public_key_der().map_err(invalid)?.as_bytes());
        let record = (format!("{selector}._domainkey.{domain}"), format!("v=DKIM1; k=rsa; p={public}"));
        let key = DkimSigningKey::new(
            &key.to_pkcs1_pem(LineEnding::LF).map_err(invalid)?,
            DkimSigningAlgorithm::Rsa,
        )
        .map_err(invalid)?;
        // Relays fold headers anew.
        let relaxed = DkimCanonicalization {
            header: DkimCanonicalizationType::Relaxed,
            body: DkimCanonicalizationType::Relaxed,
        };
        let headers = SIGNED_HEADERS.map(HeaderName::new_from_ascii_str).into();
        Ok(Self { config: DkimConfig::new(selector.to_owned(), domain, key, headers, relaxed), record })
    }

    pub(crate) fn sign(&self, message: &mut lettre::Message) {
        message.sign(&self.config);
    }
}

fn invalid(why: impl ToString) -> SettingsError {
    SettingsError::Dkim(why.to_string())
}
