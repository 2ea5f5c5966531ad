//! A connection to an SMTP server, over which mails are sent one after another.
//!
//! lettre's own transport takes five round trips for a mail, and writes its final dot separately, which waits for a delayed
//! acknowledgement of TCP. With pipelining (RFC 2920), a mail takes two round trips here.

use std::time::Duration;

use lettre::address::Envelope;
use lettre::transport::smtp;
use lettre::transport::smtp::authentication::{Credentials, DEFAULT_MECHANISMS};
use lettre::transport::smtp::client::{AsyncSmtpConnection, TlsParameters};
use lettre::transport::smtp::commands::{Data, Ehlo, Mail, Rcpt};
use lettre::transport::smtp::extension::ClientId;

/// The server closes the connection.
const CLOSING: u16 = 421;

/// How to connect.
pub(crate) struct Server {
    pub address: (String, u16),
    pub implicit_tls: Option<TlsParameters>,
    pub starttls: Option<TlsParameters>,
    pub credentials: Option<Credentials>,
    pub hello_name: ClientId,
    /// For connecting and for each response.
    pub timeout: Duration,
}

/// Why a mail was not sent. The connection must be dropped then: the server discards an unfinished mail.
pub(crate) enum Failure {
    Timeout,
    /// The connection had ended before the server accepted anything of the mail.
    Closed(smtp::Error),
    Other(smtp::Error),
}

pub(crate) struct Connection {
    smtp: AsyncSmtpConnection,
    has_pipelining: bool,
    timeout: Duration,
}

impl Connection {
    pub async fn open(server: &Server) -> Result<Self, Failure> {
        let mut connection = Self::greet(server).await?;
        if let Some(credentials) = &server.credentials {
            within(server.timeout, connection.smtp.auth(DEFAULT_MECHANISMS, credentials)).await?;
        }
        Ok(connection)
    }

    /// Connects without signing in.
    pub async fn greet(server: &Server) -> Result<Self, Failure> {
        let (name, timeout) = (&server.hello_name, server.timeout);
        let tls = server.implicit_tls.clone();
        // With a timeout of its own for each address of the host, so that the next one is tried.
        let connecting =
            AsyncSmtpConnection::connect_tokio1(server.address.clone(), Some(timeout / 2), name, tls, None);
        let mut smtp = within(timeout, connecting).await?;
        if let Some(tls) = &server.starttls {
            within(timeout, smtp.starttls(tls.clone(), name)).await?;
        }
        // Asked again: lettre keeps only the extensions that it uses itself.
        let extensions = within(timeout, smtp.command(Ehlo::new(name.clone()))).await?;
        let has_pipelining = extensions.message().any(|line| line.trim().eq_ignore_ascii_case("PIPELINING"));
        Ok(Self { smtp, has_pipelining, timeout })
    }

    pub async fn close(mut self) {
        let _ = within(self.timeout, self.smtp.quit()).await;
    }

    pub async fn send(&mut self, envelope: &Envelope, content: &[u8]) -> Result<(), Failure> {
        let sender = Mail::new(envelope.from().cloned(), Vec::new()).to_string();
        let recipients = envelope.to().iter().map(|to| Rcpt::new(to.clone(), Vec::new()).to_string());
        let commands: Vec<String> =
            [sender].into_iter().chain(recipients).chain([Data.to_string()]).collect();
        if !content.is_ascii() || !commands.iter().all(|command| command.is_ascii()) {
            // Rare. lettre negotiates the extensions for it.
            return within(self.timeout, self.smtp.send(envelope, content)).await.map(drop);
        }
        let together = if self.has_pipelining { commands.len() } else { 1 };
        for (nth, group) in commands.chunks(together).enumerate() {
            match within(self.timeout, self.smtp.command(group.concat())).await {
                Err(Failure::Other(error)) if nth == 0 && is_closed(&error) => {
                    return Err(Failure::Closed(error));
                }
                response => response?,
            };
            for _ in 1..group.len() {
                within(self.timeout, self.smtp.read_response()).await?;
            }
        }
        // RFC 5321, 4.5.2. The first line is a header.
        let data = String::from_utf8_lossy(content).replace("\r\n.", "\r\n..") + "\r\n.\r\n";
        within(self.timeout, self.smtp.command(data)).await.map(drop)
    }
}

fn is_closed(error: &smtp::Error) -> bool {
    error.status().is_none_or(|code| u16::from(code) == CLOSING)
}

async fn within<T>(
    timeout: Duration,
    step: impl Future<Output = Result<T, smtp::Error>>,
) -> Result<T, Failure> {
    tokio::time::timeout(timeout, step).await.map_err(|_| Failure::Timeout)?.map_err(Failure::Other)
}
