//! The bill of a payer's tab, to print and hand over.

use contracts::reservations::GetCompany;
use poem::{Response, handler};

use super::Opened;
use crate::kit::{PageError, download};

#[handler]
pub(super) async fn show(opened: Opened) -> Result<Response, PageError> {
    let Opened { context, desk, reservation, .. } = &opened;
    if !reservation.was_confirmed() {
        return Err(PageError::NotFound);
    }
    let payer = opened.tab()?.payer;
    let mut company = None;
    if let Some(id) = payer.company() {
        let request = GetCompany { hotel: reservation.hotel, company: id };
        company = Some(context.find(&desk.call, request).await?.details.name);
    }
    let made = context.site.dependencies.documents.bill(reservation, &desk.hotel, payer, company).await?;
    let file = made.ok_or(PageError::NotFound)?;
    Ok(context.with_session(download::named("application/pdf", "inline", &file.name, file.bytes)))
}
