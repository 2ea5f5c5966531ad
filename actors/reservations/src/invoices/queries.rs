//! Reads invoices.

use contracts::reservations::{
    GetInvoice, InvoiceDocument, InvoiceStatus, ListInvoices, ListReservationInvoices, Refusal,
};
use contracts::scope;
use domain::{Date, InvoiceId};
use group::View;
use protocol::{Principal, Timestamp};

use super::status;
use crate::access;
use crate::state::{
    INVOICE_SEQUENCE, INVOICES, INVOICES_BY_CHANGE, INVOICES_BY_DATE, LETTERHEADS, RESERVATIONS,
};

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
    let documents = reservation.invoices.iter().flat_map(|one| one.documents());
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
    let ListInvoices { hotel, before, only_open, limit, filter, before_updated_at } = *request;
    let read = |id: InvoiceId| {
        let invoice = view
            .get(&INVOICES, &id)
            .filter(|found| filter.has_date(found.content.issued_on))
            .filter(|found| !only_open || found.content.paid < found.content.total)?;
        let reservation = view.get(&RESERVATIONS, &invoice.content.reservation)?;
        Some(status(invoice, &reservation)).filter(|status| !only_open || status.open > 0)
    };
    let page = |ids: &mut dyn Iterator<Item = InvoiceId>| -> Vec<InvoiceStatus> {
        ids.filter_map(read).take(limit.clamp(1, 101) as usize).collect()
    };
    let (prefix, sequence) = ((hotel,), before.unwrap_or(u64::MAX));
    Ok(if let Some(since) = filter.updated_since {
        let start = (hotel, before_updated_at.unwrap_or(Timestamp(i64::MAX)), sequence);
        let rows = view.scan_after(&INVOICES_BY_CHANGE, &prefix, &start, true);
        page(&mut rows.take_while(|((_, at, _), _)| *at >= since).map(|(_, id)| id))
    } else if filter.from.is_some() || filter.to.is_some() {
        let listed = view.get(&INVOICE_SEQUENCE, &(hotel, sequence)).and_then(|id| view.get(&INVOICES, &id));
        let date = listed.map(|listed| listed.content.issued_on).or(filter.to);
        let start = (hotel, date.unwrap_or(Date(i32::MAX)), sequence);
        let rows = view.scan_after(&INVOICES_BY_DATE, &prefix, &start, true);
        page(&mut rows.take_while(|((_, date, _), _)| filter.has_date(*date)).map(|(_, id)| id))
    } else {
        let start = (hotel, sequence);
        page(&mut view.scan_after(&INVOICE_SEQUENCE, &prefix, &start, true).map(|(_, id)| id))
    })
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
