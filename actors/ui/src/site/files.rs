//! Files of a booking: confirmation, receipt, calendar file and QR code.

use contracts::payments::{GetCreditNote, GetReceipt, ListReservationPayments, Payment};
use contracts::pdf;
use contracts::reservations::GetReservationByLink;
use domain::ReservationId;
use group::Failure;
use poem::http::header;
use poem::web::Path;
use poem::{Response, handler};

use super::lookup::{self, OpenedBooking};
use crate::kit::dependencies::File;
use crate::kit::qr::svg;
use crate::kit::{Fields, PageContext, PageError};

#[handler]
pub(super) async fn confirmation(
    mut context: PageContext,
    Path(id): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = lookup::booking(&mut context, &id, fields.get("key")).await?;
    let made = context.site.dependencies.documents.confirmation(&opened.call, opened.reservation.id).await?;
    Ok(file(made.ok_or(PageError::NotFound)?, "application/pdf", "inline"))
}

#[handler]
pub(super) async fn calendar(
    mut context: PageContext,
    Path(id): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = lookup::booking(&mut context, &id, fields.get("key")).await?;
    let made = context.site.dependencies.documents.calendar(&opened.call, opened.reservation.id).await?;
    Ok(file(made.ok_or(PageError::NotFound)?, "text/calendar; charset=utf-8", "attachment"))
}

/// A receipt: `payments` supplies its data, `pdf` renders it. Without a `number`, that of the first payment.
#[handler]
pub(super) async fn receipt(
    mut context: PageContext,
    Path(id): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = lookup::booking(&mut context, &id, fields.get("key")).await?;
    let client = &context.site.dependencies.client;
    let payment = match fields.get("number") {
        "" => opened.reservation.first_payment(),
        number => {
            let request = ListReservationPayments { reservation: opened.reservation.id };
            let payments = client.call(&opened.call, request).await?;
            let found = payments.iter().find(|payment| payment.receipt_number.as_deref() == Some(number));
            found.map(|payment| payment.id)
        }
    };
    let payment = payment.ok_or(PageError::NotFound)?;
    let receipt = match client.call(&opened.call, GetReceipt { payment }).await {
        Ok(receipt) => receipt,
        Err(Failure::Refused(_)) => return Err(PageError::NotFound),
        Err(failure) => return Err(failure.into()),
    };
    let bytes = rendered(&context, &opened, pdf::RECEIPT, &receipt.data_json).await?;
    Ok(file(File { name: format!("receipt-{}.pdf", receipt.number), bytes }, "application/pdf", "inline"))
}

/// A credit note of one of the booking's payments.
#[handler]
pub(super) async fn credit_note(
    mut context: PageContext,
    Path((id, document)): Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let number = document.strip_suffix(".pdf").ok_or(PageError::NotFound)?;
    let opened = lookup::booking(&mut context, &id, fields.get("key")).await?;
    let client = &context.site.dependencies.client;
    let reservation = opened.reservation.id;
    let payments = client.call(&opened.call, ListReservationPayments { reservation }).await?;
    let has_note = |payment: &&Payment| payment.credit_notes.iter().any(|note| note.number == number);
    let payment = payments.iter().find(has_note).ok_or(PageError::NotFound)?.id;
    let request = GetCreditNote { payment, number: number.to_owned() };
    let note = client.call(&opened.call, request).await?;
    let bytes = rendered(&context, &opened, pdf::CREDIT_NOTE, &note.data_json).await?;
    Ok(file(File { name: format!("credit-note-{number}.pdf"), bytes }, "application/pdf", "inline"))
}

/// An invoice of the booking, or the credit note that cancels one.
#[handler]
pub(super) async fn invoice(
    mut context: PageContext,
    Path((id, document)): Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let wanted = document.strip_suffix(".pdf").and_then(|id| id.parse().ok()).ok_or(PageError::NotFound)?;
    let opened = lookup::booking(&mut context, &id, fields.get("key")).await?;
    let made = context.site.dependencies.documents.invoice(&opened.call, wanted).await?;
    Ok(file(made.ok_or(PageError::NotFound)?, "application/pdf", "inline"))
}

/// Renders a document from its data, in the language of the booking.
async fn rendered(
    context: &PageContext,
    opened: &OpenedBooking,
    template: &str,
    data_json: &str,
) -> Result<Vec<u8>, PageError> {
    let client = &context.site.dependencies.client;
    let data_json = guest_texts::with_details(data_json, &opened.reservation.details);
    let brand = guest_texts::brand(client, &context.anonymous(), opened.reservation.hotel).await;
    let data_json = guest_texts::with_brand(&data_json, brand);
    let request = pdf::RenderDocument { template: template.to_owned(), data_json };
    Ok(client.call(&context.as_ui().await?, request).await?)
}

/// The QR code of the booking's secret link. The key in the URL authorizes it, so that the image needs no session.
#[handler]
pub(super) async fn qr(
    context: PageContext,
    Path(id): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    let reservation: ReservationId = id.parse().map_err(|_| PageError::NotFound)?;
    let request = GetReservationByLink { reservation, tag: fields.get("key").to_owned() };
    let found = match context.client().call(&context.anonymous(), request).await {
        Ok(found) => found,
        Err(Failure::Refused(_)) => return Err(PageError::NotFound),
        Err(failure) => return Err(failure.into()),
    };
    let drawn = svg(&context.site.secret_link(found.link()))
        .ok_or_else(|| PageError::Internal("the link is too long for a QR code".into()))?;
    Ok(Response::builder()
        .content_type("image/svg+xml")
        .header(header::CACHE_CONTROL, "private, no-store")
        .body(drawn))
}

fn file(file: File, media_type: &str, disposition: &str) -> Response {
    let name: String =
        file.name.chars().filter(|c| c.is_ascii_alphanumeric() || "-_.".contains(*c)).collect();
    Response::builder()
        .content_type(media_type)
        .header(header::CONTENT_DISPOSITION, format!("{disposition}; filename=\"{name}\""))
        .header(header::CACHE_CONTROL, "private, no-store")
        .body(file.bytes)
}
