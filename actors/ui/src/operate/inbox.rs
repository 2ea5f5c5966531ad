//! The mails that were written to files. They contain the links to accounts and bookings, so only operators read them, after a
//! recent sign-in.

use poem::http::header;
use poem::web::Path;
use poem::{Response, handler};
use protocol::Timestamp;
use serde::Serialize;

use crate::installation::InboxMail;
use crate::kit::{Fields, PageContext, PageError, escape, template, text};
use crate::parts::operator::{Operator, unavailable};

/// A mail has inline styles, and runs in no origin. Its links open in tabs of their own.
const MAIL_POLICY: &str = "sandbox allow-popups allow-popups-to-escape-sandbox; default-src 'none'; style-src 'unsafe-inline'; img-src * data:; \
                           frame-ancestors 'self'";

#[derive(Serialize)]
struct InboxPage<'a> {
    here: &'static str,
    /// `None` if mails go to a server.
    mails: Option<Vec<Mail<'a>>>,
}
template!(InboxPage<'_>, "operate/inbox.html");

#[derive(Serialize)]
struct MailPage<'a> {
    here: &'static str,
    mail: Mail<'a>,
}
template!(MailPage<'_>, "operate/message.html");

#[derive(Serialize)]
struct Mail<'a> {
    href: String,
    to: &'a str,
    subject: &'a str,
    at: Timestamp,
    attachments: Vec<&'a str>,
}

async fn read(context: &mut PageContext, name: Option<String>) -> Result<Option<Vec<InboxMail>>, PageError> {
    let operator = Operator::signed_in(context).await?;
    if !operator.installation.has_inbox() {
        return Ok(None);
    }
    operator.require_recent_sign_in()?;
    operator.installation.inbox(&operator.principal, name).await.map(Some).map_err(unavailable)
}

fn view(mail: &InboxMail) -> Mail<'_> {
    Mail {
        href: format!("/operate/inbox/{}", escape(&mail.name)),
        to: &mail.to,
        subject: &mail.subject,
        at: mail.at,
        attachments: mail.attachments.iter().map(|file| file.name.as_str()).collect(),
    }
}

#[handler]
pub(super) async fn list(mut context: PageContext) -> Result<Response, PageError> {
    let mails = read(&mut context, None).await?;
    let mails = mails.as_ref().map(|mails| mails.iter().map(view).collect());
    context.show(&text!(context.locale, "setup-inbox-title"), &InboxPage { here: "inbox", mails })
}

/// The page of a mail; with `part`, its `body` or the attachment with that number.
#[handler]
pub(super) async fn show(
    mut context: PageContext,
    Path(name): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    let mail =
        read(&mut context, Some(name)).await?.and_then(|mut mails| mails.pop()).ok_or(PageError::NotFound)?;
    let response = Response::builder().header(header::CACHE_CONTROL, "private, no-store");
    match fields.one::<input::Text<1, 8>, String>("part").as_deref() {
        None => context.show(&mail.subject, &MailPage { here: "inbox", mail: view(&mail) }),
        Some("body") => Ok(response
            .content_type("text/html; charset=utf-8")
            .header(header::CONTENT_SECURITY_POLICY, MAIL_POLICY)
            .header(header::X_FRAME_OPTIONS, "SAMEORIGIN")
            .body(mail.html.replace("<a ", "<a target=\"_blank\" "))),
        Some(number) => {
            let file = number.parse().ok().and_then(|number| mail.attachments.into_iter().nth(number));
            let file = file.ok_or(PageError::NotFound)?;
            let disposition = format!("attachment; filename*=UTF-8''{}", escape(&file.name));
            Ok(response
                .content_type("application/octet-stream")
                .header(header::CONTENT_DISPOSITION, disposition)
                .body(file.bytes))
        }
    }
}
