//! The guest adds an address for the invoice, also after the stay. A simplified invoice is then replaced with a full one.

use contracts::reservations::{DetailsChange, InvoiceAddress, Payer, Reservation, UpdateReservation};
use poem::{Response, handler};
use serde::Serialize;

use super::lookup;
use crate::kit::{Fields, Form, FormView, PageContext, PageError, template, text};

#[derive(Serialize)]
struct AddressPage {
    href: String,
    form: FormView,
}
template!(AddressPage, "site/invoice-address.html");

/// Whether the booker has a simplified invoice, which an address would replace, or an invoice that waits for one.
pub(super) fn is_open(booking: &Reservation) -> bool {
    booking.booker.details.invoice.is_none()
        && booking.has_automatic_invoices()
        && (booking.simplified_invoices(Payer::Booker).next().is_some()
            || booking.withheld_invoice(Payer::Booker).is_some_and(|one| one.lacks_address))
}

#[handler]
pub(super) async fn page(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let opened = lookup::booking(&mut context, &fields).await?;
    let href = opened.href();
    let locale = context.locale;
    let mut form = Form::<InvoiceAddress>::new(&context);
    let address = form.submitted(&context, &fields)?;
    let saved = text!(locale, "booking-invoice-address-saved");
    // The first post closes the page, and a second one gets the same answer.
    if address.is_some() && address == opened.reservation.booker.details.invoice {
        return Ok(context.redirect_with(&href, "", saved));
    }
    if !is_open(&opened.reservation) {
        return Ok(context.redirect(&href));
    }
    lookup::hotel(&mut context, opened.reservation.hotel).await?;
    if address.is_some() {
        let details = DetailsChange { invoice: Some(address), ..DetailsChange::default() };
        let update = UpdateReservation { details, ..UpdateReservation::new(opened.reservation.id) };
        if form.send(&context, &opened.call, update).await?.is_some() {
            return Ok(context.redirect_with(&href, "", saved));
        }
    }
    context.show_form(&text!(locale, "booking-invoice-address"), &AddressPage { href, form: form.view() })
}
