//! The recovery file.

use poem::http::header;
use poem::{Response, handler};

use crate::kit::{Fields, PageContext, PageError};
use crate::parts::operator::{Operator, unavailable};

#[handler]
pub(super) async fn download(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let operator = Operator::of(&mut context).await?;
    operator.require_recent_sign_in()?;
    let file = operator.installation.recovery_file(&operator.principal).await.map_err(unavailable)?;
    let response = Response::builder()
        .content_type("application/json")
        .header(header::CONTENT_DISPOSITION, "attachment; filename=\"auberge-recovery.json\"")
        .header(header::CACHE_CONTROL, "private, no-store");
    Ok(context.with_session(response.body(file)))
}
