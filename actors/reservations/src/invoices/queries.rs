//! Reads invoices.

use contracts::reservations::{
    GetInvoice, InvoiceDocument, InvoiceStatus, ListInvoices, ListReservationInvoices, Refusal,
};
use contracts::scope;
use domain::InvoiceId;
use group::View;
use protocol::Principal;

use super::status;
use crate::access;
use crate::state::{INVOICE_SEQUENCE, INVOICES, LETTERHEADS, RESERVATIONS};

pub(crate) fn get_invoice(
    view: &View<'_>,
    caller: &Principal,
    request: &GetInvoice,
) -> Result<InvoiceDocument, Refusal> {
    let invoice = view.get(&INVOICES, &request.invoice).ok_or(Refusal::NoSuchInvoice)?;
    let reservation =
        invoiced(view, caller, invoice.content.reservation).map_err(|_| Refusal::NoSuchInvoice)?;
    let letterhead =
        view.get(&LETTERHEADS, &(reservation.hotel, invoice.content.letterhead)).unwrap_or_default();
    Ok(InvoiceDocument { status: status(invoice, &reservation), letterhead })
}

pub(crate) fn list_of_reservation(
    view: &View<'_>,
    caller: &Principal,
    request: &ListReservationInvoices,
) -> Result<Vec<InvoiceStatus>, Refusal> {
    let reservation = invoiced(view, caller, request.reservation)?;
    let documents =
        reservation.invoices.iter().flat_map(|one| std::iter::once(&one.invoice).chain(&one.credit_note));
    let mut found: Vec<_> = documents.filter_map(|document| view.get(&INVOICES, &document.id)).collect();
    found.sort_by_key(|invoice| invoice.content.sequence);
    Ok(found.into_iter().map(|invoice| status(invoice, &reservation)).collect())
}

pub(crate) fn list_of_hotel(
    view: &View<'_>,
    caller: &Principal,
    request: &ListInvoices,
) -> Result<Vec<InvoiceStatus>, Refusal> {
    access::require(caller, request.hotel, scope::INVOICES_READ)?;
    let read = |id: InvoiceId| {
        let invoice = view
            .get(&INVOICES, &id)
            .filter(|found| !request.only_open || found.content.paid < found.content.total)?;
        let reservation = view.get(&RESERVATIONS, &invoice.content.reservation)?;
        Some(status(invoice, &reservation)).filter(|status| !request.only_open || status.open > 0)
    };
    let (prefix, before) = ((request.hotel,), (request.hotel, request.before.unwrap_or(u64::MAX)));
    let rows = view.scan_after(&INVOICE_SEQUENCE, &prefix, &before, true);
    Ok(rows.filter_map(|(_, id)| read(id)).take(request.limit.clamp(1, 101) as usize).collect())
}

/// The reservation, if the caller may see its invoices.
fn invoiced(
    view: &View<'_>,
    caller: &Principal,
    id: domain::ReservationId,
) -> Result<contracts::reservations::Reservation, Refusal> {
    let may_see = |found: &_| {
        [scope::RESERVATIONS_READ, scope::INVOICES_READ]
            .iter()
            .any(|scope| access::may_reach(caller, found, scope))
    };
    view.get(&crate::state::RESERVATIONS, &id).filter(may_see).ok_or(Refusal::NoSuchReservation)
}
