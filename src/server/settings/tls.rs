//! The settings of automatic certificates.

use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr, TcpListener};
use std::path::PathBuf;

use serde::{Deserialize, Serialize};

use super::Http;

/// `[acme]`: the authority that issues the certificate for `domain` of `[http]`.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Acme {
    /// The address of its directory; Let's Encrypt's by default.
    pub directory: String,
    /// The contact of the account.
    pub email: Option<String>,
    /// A PEM file with the root of the directory's own certificate, in place of the system's.
    pub root_ca: Option<PathBuf>,
}

impl Default for Acme {
    fn default() -> Self {
        Self { directory: instant_acme::LetsEncrypt::Production.url().to_owned(), email: None, root_ca: None }
    }
}

impl Http {
    /// How the edge itself is reached.
    pub fn scheme(&self) -> &'static str {
        if self.certificate.is_some() || self.domain.is_some() { "https" } else { "http" }
    }

    /// With a domain and no address of its own, the edge listens on port 443 of every address.
    pub fn listen_for_domain(&mut self) {
        if self.domain.is_some() && self.address == Self::default().address {
            let has_ipv6 = TcpListener::bind((Ipv6Addr::LOCALHOST, 0)).is_ok();
            self.address = if has_ipv6 {
                (Ipv6Addr::UNSPECIFIED, 443).into()
            } else {
                (Ipv4Addr::UNSPECIFIED, 443).into()
            };
        }
    }

    /// See [`Http::redirect_address`].
    pub fn redirect(&self) -> SocketAddr {
        self.redirect_address.unwrap_or(SocketAddr::new(self.address.ip(), 80))
    }
}

/// Checks the name of a certificate.
///
/// # Errors
/// The reason, to follow the name of the setting.
pub fn check_domain(name: &str) -> Result<String, &'static str> {
    let is_label = |label: &str| {
        (1..=63).contains(&label.len())
            && label.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'))
    };
    if name.len() > 253 || !name.split('.').all(is_label) || name.parse::<Ipv4Addr>().is_ok() {
        return Err(
            "must be a host name in lower case, such as booking.example.com, without https:// or a port; write other letters as xn--…",
        );
    }
    Ok(name.to_owned())
}
