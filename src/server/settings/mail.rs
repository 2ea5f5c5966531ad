//! The settings of mail.

use std::path::PathBuf;

use mail::Encryption;
use serde::{Deserialize, Serialize};

/// `[mail]`: how mails are sent.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Mail {
    /// `files` (into `DATA/outbox/`), which is the default, or `smtp`.
    pub transport: Option<MailTransport>,
    /// The sender: `Name <address>`.
    pub from: String,
    /// The SMTP server.
    pub host: Option<String>,
    /// The port of the server; the standard port of `encryption` by default.
    pub port: Option<u16>,
    /// `starttls`, `tls`, or `none` for a relay on this machine.
    pub encryption: Encryption,
    /// The account at the server.
    pub user: Option<String>,
    /// The password. Prefer a file, named by `AUBERGE_MAIL__PASSWORD_FILE`.
    pub password: Option<String>,
    /// A PEM file with certificates to trust beside the system's.
    pub root_ca: Option<PathBuf>,
    /// The folder of `files`; `DATA/outbox/` by default.
    pub folder: Option<PathBuf>,
    /// The private RSA key of DKIM signatures, as PEM. Prefer a file, named by `AUBERGE_MAIL__DKIM_KEY_FILE`.
    pub dkim_key: Option<String>,
    /// The first label of the DNS record with its public key.
    pub dkim_selector: String,
}

impl Mail {
    pub fn is_in_files(&self) -> bool {
        self.transport != Some(MailTransport::Smtp)
    }
}

impl Default for Mail {
    fn default() -> Self {
        Self {
            transport: None,
            from: "Auberge <reservations@auberge.example>".to_owned(),
            host: None,
            port: None,
            encryption: Encryption::Starttls,
            user: None,
            password: None,
            root_ca: None,
            folder: None,
            dkim_key: None,
            dkim_selector: "auberge".to_owned(),
        }
    }
}

/// See [`Mail::transport`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum MailTransport {
    /// One `.eml` file for each mail.
    Files,
    /// An SMTP server.
    Smtp,
}
