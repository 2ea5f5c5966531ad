//! Files of a booking: confirmation, receipt, calendar file and QR code.

use contracts::payments::{GetReceipt, GetRefundReceipt, ListReservationPayments, Payment, Receipt};
use contracts::pdf;
use contracts::reservations::GetReservationByLink;
use guest_texts::GuestFile;
use poem::{Response, handler};

use super::lookup::{self, OpenedBooking};
use crate::kit::dependencies::File;
use crate::kit::qr::svg;
use crate::kit::{Fields, PageContext, PageError, download};

#[handler]
pub(super) async fn confirmation(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let opened = lookup::booking(&mut context, &fields).await?;
    let file = context.site.dependencies.documents.confirmation(&opened.call, opened.reservation.id).await?;
    Ok(inline_pdf(file.ok_or(PageError::NotFound)?))
}

#[handler]
pub(super) async fn calendar(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let opened = lookup::booking(&mut context, &fields).await?;
    let file = context.site.dependencies.documents.calendar(&opened.call, opened.reservation.id).await?;
    let File { name, bytes } = file.ok_or(PageError::NotFound)?;
    Ok(download::named("text/calendar; charset=utf-8", "attachment", &name, bytes))
}

/// A receipt: `payments` supplies its data, `pdf` renders it. Without a `number`, that of the first payment.
#[handler]
pub(super) async fn receipt(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let opened = lookup::booking(&mut context, &fields).await?;
    let payment = match fields.one::<input::Text<1, 100>, String>("number") {
        None => opened.reservation.first_payment(),
        Some(number) => {
            let request = ListReservationPayments { reservation: opened.reservation.id };
            let payments = context.client().call(&opened.call, request).await?;
            payments.iter().find(|one| one.receipt_number.as_ref() == Some(&number)).map(|one| one.id)
        }
    };
    let payment = payment.ok_or(PageError::NotFound)?;
    let receipt = context.find(&opened.call, GetReceipt { payment }).await?;
    let bytes = rendered(&context, &opened, pdf::RECEIPT, &receipt).await?;
    Ok(inline_pdf(File { name: GuestFile::Receipt.name(context.locale, &receipt.number), bytes }))
}

/// A refund receipt of one of the booking's payments.
#[handler]
pub(super) async fn refund_receipt(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let number: String = context.file_param("document", ".pdf")?;
    let opened = lookup::booking(&mut context, &fields).await?;
    let client = context.client();
    let reservation = opened.reservation.id;
    let payments = client.call(&opened.call, ListReservationPayments { reservation }).await?;
    let has_note = |payment: &&Payment| payment.refund_receipts.iter().any(|note| note.number == number);
    let payment = payments.iter().find(has_note).ok_or(PageError::NotFound)?.id;
    let request = GetRefundReceipt { payment, number: number.clone() };
    let note = client.call(&opened.call, request).await?;
    let bytes = rendered(&context, &opened, pdf::REFUND_RECEIPT, &note).await?;
    Ok(inline_pdf(File { name: GuestFile::RefundReceipt.name(context.locale, &number), bytes }))
}

/// An invoice of the booking, or the credit note that cancels one.
#[handler]
pub(super) async fn invoice(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let wanted = context.file_param("document", ".pdf")?;
    let opened = lookup::booking(&mut context, &fields).await?;
    let file = context.site.dependencies.documents.invoice(&opened.call, wanted).await?;
    Ok(inline_pdf(file.ok_or(PageError::NotFound)?))
}

/// Draws a receipt with the hotel's logo and colour.
async fn rendered(
    context: &PageContext,
    opened: &OpenedBooking,
    template: &str,
    document: &Receipt,
) -> Result<Vec<u8>, PageError> {
    let client = context.client();
    let brand = guest_texts::brand(client, &context.anonymous(), opened.reservation.hotel).await;
    let data_json = guest_texts::with_brand(&document.data_json, brand);
    let request =
        pdf::RenderDocument { template: template.to_owned(), data_json, issued: document.text.clone() };
    Ok(client.call(&context.as_ui().await?, request).await?)
}

/// The QR code of the booking's secret link. The key in the URL authorizes it, so that the image needs no session.
#[handler]
pub(super) async fn qr(context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let reservation = context.param("reservation")?;
    let request = GetReservationByLink { reservation, tag: lookup::key(&fields) };
    let booking = context.find(&context.anonymous(), request).await?;
    let drawn = svg(&context.site.secret_link(booking.link()))
        .ok_or_else(|| PageError::Internal("the link is too long for a QR code".into()))?;
    Ok(download::content("image/svg+xml", download::PRIVATE, drawn))
}

fn inline_pdf(file: File) -> Response {
    download::named("application/pdf", "inline", &file.name, file.bytes)
}
