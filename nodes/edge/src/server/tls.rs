//! The certificate of the edge. Changed files are used without a restart, but only if they are valid together: a certificate that is
//! copied before its key must not replace the one in use.

use std::path::PathBuf;
use std::time::Duration;

use futures::{Stream, stream};
use poem::http::uri::Scheme;
use poem::listener::{Acceptor, RustlsCertificate, RustlsConfig, TcpAcceptor};
use poem::web::{LocalAddr, RemoteAddr};
use protocol::Timestamp;
use tokio_rustls::rustls::crypto::aws_lc_rs;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer};
use tokio_rustls::rustls::sign::CertifiedKey;

/// A certificate and its key, as PEM files. They are reloaded when they change.
#[derive(Debug, Clone)]
pub struct Tls {
    /// The certificate chain.
    pub certificate: PathBuf,
    /// The private key.
    pub key: PathBuf,
}

/// Why a certificate cannot be used. The text continues "the certificate …".
#[derive(Debug, thiserror::Error)]
pub enum CertificateError {
    #[error("or its key cannot be read: {0}")]
    Unreadable(String),
    #[error("does not match its key")]
    OtherKey,
    #[error("expired on {0}")]
    Expired(jiff::civil::Date),
    #[error("is not valid before {0}")]
    NotYetValid(jiff::Timestamp),
}

/// A certificate and the key that it matches.
pub(super) struct Pair {
    certificate: Vec<u8>,
    key: Vec<u8>,
    not_before: jiff::Timestamp,
    not_after: jiff::Timestamp,
}

impl Tls {
    /// The interval at which the files are checked for changes while the certificate in use is not valid.
    pub const POLL: Duration = Duration::from_secs(1);
    /// The same while it is.
    const RENEWAL_POLL: Duration = Duration::from_secs(5);

    /// Checks that the files can be used now. Returns when the certificate expires.
    ///
    /// # Errors
    /// See [`CertificateError`].
    pub fn check(&self) -> Result<jiff::Timestamp, CertificateError> {
        let pair = self.read()?;
        pair.check_dates().map(|()| pair.not_after)
    }

    /// The first and the last instant at which the certificate is valid.
    ///
    /// # Errors
    /// When the files cannot be read, or do not match.
    pub fn validity(&self) -> Result<(jiff::Timestamp, jiff::Timestamp), CertificateError> {
        self.read().map(|pair| (pair.not_before, pair.not_after))
    }

    fn contents(&self) -> Result<(Vec<u8>, Vec<u8>), CertificateError> {
        let read = |path| std::fs::read(path).map_err(unreadable);
        Ok((read(&self.certificate)?, read(&self.key)?))
    }

    pub(super) fn read(&self) -> Result<Pair, CertificateError> {
        let (certificate, key) = self.contents()?;
        let chain: Vec<_> =
            CertificateDer::pem_slice_iter(&certificate).collect::<Result<_, _>>().map_err(unreadable)?;
        let leaf = chain.first().ok_or_else(|| unreadable("the file has no certificate"))?;
        let validity = x509_parser::parse_x509_certificate(leaf).map_err(unreadable)?.1.validity().clone();
        let signer = PrivateKeyDer::from_pem_slice(&key).map_err(unreadable)?;
        let signer = aws_lc_rs::sign::any_supported_type(&signer).map_err(unreadable)?;
        CertifiedKey::new(chain, signer).keys_match().map_err(|_| CertificateError::OtherKey)?;
        let instant = |at: x509_parser::time::ASN1Time| {
            jiff::Timestamp::from_second(at.timestamp()).unwrap_or(jiff::Timestamp::MAX)
        };
        Ok(Pair {
            certificate,
            key,
            not_before: instant(validity.not_before),
            not_after: instant(validity.not_after),
        })
    }

    /// `first`, and then each valid pair that replaces it.
    pub(super) fn renewals(self, first: Pair) -> impl Stream<Item = RustlsConfig> + Send {
        let initial = stream::iter([first.config()]);
        let later = stream::unfold((self, first), |(files, in_use)| async move {
            loop {
                let pause = if in_use.check_dates().is_ok() { Self::RENEWAL_POLL } else { Self::POLL };
                tokio::time::sleep(pause).await;
                let is_new = |(certificate, key): (Vec<u8>, Vec<u8>)| {
                    certificate != in_use.certificate || key != in_use.key
                };
                // The health check reports files that cannot be used.
                if files.contents().is_ok_and(is_new)
                    && let Some(new) = files.read().ok().filter(|new| new.check_dates().is_ok())
                {
                    tracing::info!("reloaded the TLS certificate");
                    return Some((new.config(), (files, new)));
                }
            }
        });
        futures::StreamExt::chain(initial, later)
    }
}

impl Pair {
    fn check_dates(&self) -> Result<(), CertificateError> {
        let now = Timestamp::wall_clock().seconds();
        if self.not_after.as_second() < now {
            Err(CertificateError::Expired(jiff::tz::Offset::UTC.to_datetime(self.not_after).date()))
        } else if self.not_before.as_second() > now.max(protocol::clock::wall_clock() / 1000) {
            // By the wall clock too: an uncertain time may be days behind, and a manager needs the site to confirm it.
            Err(CertificateError::NotYetValid(self.not_before))
        } else {
            Ok(())
        }
    }

    fn config(&self) -> RustlsConfig {
        RustlsConfig::new()
            .fallback(RustlsCertificate::new().cert(self.certificate.clone()).key(self.key.clone()))
    }
}

/// Lets the first certificate win the race with connections that already wait, as they do after a restart. Poem would drop them.
pub(super) struct AfterCertificate {
    socket: TcpAcceptor,
    is_first: bool,
}

impl AfterCertificate {
    pub(super) fn new(socket: TcpAcceptor) -> Self {
        Self { socket, is_first: true }
    }
}

impl Acceptor for AfterCertificate {
    type Io = <TcpAcceptor as Acceptor>::Io;

    fn local_addr(&self) -> Vec<LocalAddr> {
        self.socket.local_addr()
    }

    async fn accept(&mut self) -> std::io::Result<(Self::Io, LocalAddr, RemoteAddr, Scheme)> {
        if std::mem::take(&mut self.is_first) {
            tokio::task::yield_now().await;
        }
        self.socket.accept().await
    }
}

fn unreadable(why: impl ToString) -> CertificateError {
    CertificateError::Unreadable(why.to_string())
}
