//! The recovery file.

use poem::{Response, handler};

use crate::kit::download::named;
use crate::kit::{Fields, PageContext, PageError};
use crate::parts::operator::{Operator, unavailable};

#[handler]
pub(super) async fn download(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let operator = Operator::of(&mut context).await?;
    operator.require_recent_sign_in()?;
    let file = operator.installation.recovery_file(&operator.principal).await.map_err(unavailable)?;
    Ok(context.with_session(named("application/json", "attachment", "auberge-recovery.json", file)))
}
