//! Settings of mail delivery.

use std::path::PathBuf;

use serde::{Deserialize, Serialize};

/// Destination of mails: a server or a directory.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Settings {
    /// An SMTP server.
    Smtp(Smtp),
    /// A directory, with one `.eml` file per mail: for development and tests.
    Directory {
        /// Path of the directory. Created with mode 0700 if missing.
        path: PathBuf,
    },
}

/// Connection settings of an SMTP server.
#[derive(Clone, PartialEq, Eq)]
pub struct Smtp {
    /// Host name, as in the server's certificate.
    pub host: String,
    /// Port. Defaults to that of the encryption: 465 for `tls`, 587 for `starttls`, 25 for `none`.
    pub port: Option<u16>,
    /// Encryption of the connection.
    pub encryption: Encryption,
    /// User name. Requires `password`.
    pub user: Option<String>,
    /// Password of `user`.
    pub password: Option<String>,
    /// PEM certificates that are trusted in addition to the system's.
    pub root_ca: Option<String>,
    /// Timeout for connecting and for sending each mail, in seconds.
    pub timeout_secs: u64,
    /// Maximum number of connections.
    pub connections_max: u32,
    /// Host name sent in EHLO. Defaults to the machine's name. An address is sent instead of a name without a domain.
    pub hello_name: Option<String>,
}

/// Encryption of a connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Encryption {
    /// STARTTLS, required.
    #[default]
    Starttls,
    /// Implicit TLS.
    Tls,
    /// None. Only for a relay on this machine.
    None,
}

impl Smtp {
    /// Settings for a server at `host`, with defaults for everything else.
    pub fn new(host: impl Into<String>) -> Self {
        Self {
            host: host.into(),
            port: None,
            encryption: Encryption::default(),
            user: None,
            password: None,
            root_ca: None,
            timeout_secs: 20,
            connections_max: 16,
            hello_name: None,
        }
    }

    pub(crate) fn port(&self) -> u16 {
        self.port.unwrap_or(match self.encryption {
            Encryption::None => 25,
            Encryption::Starttls => 587,
            Encryption::Tls => 465,
        })
    }
}

/// Does not print the password.
impl std::fmt::Debug for Smtp {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Smtp")
            .field("host", &self.host)
            .field("port", &self.port())
            .field("encryption", &self.encryption)
            .field("user", &self.user.is_some())
            .finish_non_exhaustive()
    }
}
