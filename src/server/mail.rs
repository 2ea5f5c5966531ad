//! The mailer that the settings describe.

use std::path::Path;

use anyhow::Context;
use mail::{Address, Dkim, Mailer, Message};

use crate::settings::{MailTransport, Settings};

/// The mailer: an SMTP server, or a folder of files.
///
/// # Errors
/// When a required setting is missing, or a certificate cannot be read.
pub fn mailer(settings: &Settings, data: &Path) -> anyhow::Result<Mailer> {
    let mail = &settings.mail;
    let to = match mail.transport.unwrap_or(MailTransport::Files) {
        MailTransport::Files => mail::Settings::Directory { path: folder(settings, data) },
        MailTransport::Smtp => {
            let host = mail.host.clone().context("mail.host is needed with transport = \"smtp\"")?;
            let read = |path: &std::path::PathBuf| {
                edge::text_file::read(path).with_context(|| format!("reading {}", path.display()))
            };
            mail::Settings::Smtp(mail::Smtp {
                port: mail.port,
                encryption: mail.encryption,
                user: mail.user.clone(),
                password: mail.password.clone(),
                root_ca: mail.root_ca.as_ref().map(read).transpose()?,
                hello_name: site_name(settings),
                ..mail::Smtp::new(host)
            })
        }
    };
    let mailer = Mailer::new(&to)?;
    Ok(dkim(settings)?.into_iter().fold(mailer, Mailer::signing))
}

/// The signer for the sender's domain, if there is a key.
///
/// # Errors
/// When the key or the sender is not valid.
pub fn dkim(settings: &Settings) -> anyhow::Result<Option<Dkim>> {
    let Some(key) = &settings.mail.dkim_key else { return Ok(None) };
    Ok(Some(Dkim::new(&sender_domain(settings)?, &settings.mail.dkim_selector, key)?))
}

/// The host of the site's address, unless that is an IP address. Unlike the machine's name, it is in the DNS.
fn site_name(settings: &Settings) -> Option<String> {
    reqwest::Url::parse(&settings.public_url()).ok()?.domain().map(str::to_owned)
}

fn sender_domain(settings: &Settings) -> anyhow::Result<String> {
    Ok(address(&settings.mail.from)?.email.rsplit('@').next().unwrap_or_default().to_owned())
}

/// A new key for `dkim_key`. Blocks.
///
/// # Errors
/// When the system has no random numbers.
pub fn new_dkim_key() -> anyhow::Result<String> {
    Ok(Dkim::generate_key()?)
}

/// The names and values of the TXT records that the sender's domain needs: DKIM and DMARC. None without a key.
pub fn dns_records(settings: &Settings) -> Vec<(String, String)> {
    let Ok(Some(Dkim { record, .. })) = dkim(settings) else { return Vec::new() };
    let domain = record.0.split_once("._domainkey.").unwrap_or_default().1;
    let dmarc = (format!("_dmarc.{domain}"), "v=DMARC1; p=none".to_owned());
    vec![record, dmarc]
}

/// Sends a test mail with these settings.
///
/// # Errors
/// A [`mail::TrialError`], unless the settings themselves are wrong.
pub async fn send_test(
    settings: &Settings,
    data: &Path,
    to: Address,
    subject: &str,
    text: &str,
) -> anyhow::Result<()> {
    let from = address(&settings.mail.from)?;
    let message = plain_message("test", from, to, subject.to_owned(), format!("{text}\n"));
    mailer(settings, data)?.try_out(Some(&message)).await.map_err(anyhow::Error::new)
}

/// A mail of plain text, whose random id begins with `kind`.
pub(crate) fn plain_message(
    kind: &str,
    from: Address,
    to: Address,
    subject: String,
    text: String,
) -> Message {
    Message {
        message_id: mail::message_id(&format!("{kind}-{:x}", rand::random::<u64>()), &from),
        to,
        cc: Vec::new(),
        from,
        reply_to: None,
        subject,
        text,
        html: String::new(),
        attachments: Vec::new(),
    }
}

/// The folder for mails that are written to files.
pub fn folder(settings: &Settings, data: &Path) -> std::path::PathBuf {
    settings.mail.folder.clone().unwrap_or_else(|| data.join("outbox"))
}

/// Parses `Name <address>`, or an address alone.
///
/// # Errors
/// When it is neither.
pub fn address(text: &str) -> anyhow::Result<Address> {
    let (name, email) = match text.trim().rsplit_once('<') {
        Some((name, email)) => (name, email.strip_suffix('>').context("mail.from has no `>`")?),
        None => ("", text),
    };
    Address::new(name.trim(), email.trim()).with_context(|| format!("mail.from, `{text}`"))
}
