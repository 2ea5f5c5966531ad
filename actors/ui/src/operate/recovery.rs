//! The recovery file, and the last step of the set-up, which hands it out.

use poem::http::header;
use poem::{Response, handler};
use serde_json::json;

use super::{Frame, Operator, unavailable};
use crate::installation::Table;
use crate::kit::{Fields, PageContext, PageError};

#[handler]
pub(super) async fn download(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let operator = Operator::of(&mut context).await?.recently_signed_in()?;
    let file = operator.installation.recovery_file(&operator.principal).await.map_err(unavailable)?;
    let response = Response::builder()
        .content_type("application/json")
        .header(header::CONTENT_DISPOSITION, "attachment; filename=\"auberge-recovery.json\"")
        .header(header::CACHE_CONTROL, "private, no-store");
    Ok(context.with_session(response.body(file)))
}

#[handler]
pub(super) async fn done(mut context: PageContext) -> Result<Response, PageError> {
    let installation = Operator::of(&mut context).await?.installation;
    let (mail, backups) =
        futures::try_join!(installation.state(Table::Mail), installation.state(Table::Backups))
            .map_err(unavailable)?;
    let view = json!({
        "frame": Frame::SetUp.view("done"), "dns_records": mail.dns_records, "has_target": backups.values.contains_key("target"),
        "sends_mail": mail.values.get("transport").is_some_and(|transport| transport == "smtp"),
    });
    context.form_page("operate/done.html", "Your hotel is online", view)
}
