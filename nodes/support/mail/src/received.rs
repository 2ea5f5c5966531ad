//! Reads the mails that were written to files.

use mail_parser::MessageParser;

use crate::message::Attachment;

/// A mail as its recipient sees it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Received {
    /// The address of the first recipient.
    pub to: String,
    pub subject: String,
    /// Made from the text if the mail has none.
    pub html: String,
    pub attachments: Vec<Attachment>,
}

impl Received {
    pub(crate) fn parse(bytes: &[u8]) -> Option<Self> {
        let mail = MessageParser::default().parse(bytes)?;
        let attachments = mail.attachments().map(|part| Attachment {
            name: part.attachment_name().unwrap_or("attachment").to_owned(),
            content_type: part
                .content_type()
                .map(|kind| format!("{}/{}", kind.ctype(), kind.subtype().unwrap_or_default()))
                .unwrap_or_default(),
            bytes: part.decoded().into_owned(),
        });
        Some(Self {
            to: mail.to().and_then(|to| to.first()?.address()).unwrap_or_default().to_owned(),
            subject: mail.subject().unwrap_or_default().to_owned(),
            html: mail.body_html(0).unwrap_or_default().into_owned(),
            attachments: attachments.collect(),
        })
    }
}
