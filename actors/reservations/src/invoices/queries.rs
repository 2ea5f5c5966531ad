//! Reads invoices.

use contracts::reservations::{
    GetInvoice, Invoice, InvoiceDocument, InvoiceOriginal, InvoiceStatus, InvoiceSubject,
    ListInvoiceOriginals, ListInvoices, ListReservationInvoices, Payer, Refusal, Reservation,
};
use contracts::scope;
use domain::{Date, InvoiceId};
use group::View;
use protocol::{Principal, Timestamp};

use super::status;
use crate::companies::queries::require_reader;
use crate::companies::trees::ENTRIES_BY_INVOICE;
use crate::frame::access;
use crate::invoices::trees::{INVOICE_SEQUENCE, INVOICES_BY_DATE, LETTERHEADS};
use crate::records::{
    ACCOUNT_ENTRIES, INVOICES, INVOICES_BY_CHANGE, ISSUED_INVOICES, OPEN_INVOICES, RESERVATIONS,
};

/// A page of originals ends once its texts have this many bytes.
const PAGE_BYTES: usize = 1 << 20;

#[group::handler]
fn get_invoice(
    view: &View<'_>,
    caller: &Principal,
    request: &GetInvoice,
) -> Result<InvoiceDocument, Refusal> {
    let invoice = view.get(&INVOICES, &request.invoice).ok_or(Refusal::NoSuchInvoice)?;
    let reservation = match invoice.content.subject {
        InvoiceSubject::Reservation(id) => invoiced(view, caller, id).map(Some),
        // A company's invoice names several guests, so no guest may read it.
        InvoiceSubject::Company(_) => require_reader(caller, invoice.content.hotel).map(|()| None),
    };
    let document = reservation.ok().map(|reservation| document(view, invoice, reservation.as_ref()));
    document.filter(|document| is_shown_to(caller, &document.status)).ok_or(Refusal::NoSuchInvoice)
}

/// `reservation` is the invoice's reservation, or `None` for a company's invoice.
pub(crate) fn document(
    view: &View<'_>,
    invoice: Invoice,
    reservation: Option<&Reservation>,
) -> InvoiceDocument {
    let letterhead = view.get(&LETTERHEADS, &(invoice.content.hotel, invoice.content.letterhead));
    let issued = view.get(&ISSUED_INVOICES, &invoice.content.id).unwrap_or_default();
    let status = match reservation {
        Some(reservation) => status(invoice, reservation),
        None => of_company(view, invoice),
    };
    InvoiceDocument { status, issued, letterhead: letterhead.unwrap_or_default() }
}

#[group::handler]
fn list_originals(
    view: &View<'_>,
    caller: &Principal,
    request: &ListInvoiceOriginals,
) -> Result<Vec<InvoiceOriginal>, Refusal> {
    let ListInvoiceOriginals { hotel, first, last } = *request;
    // The service draws the PDFs of an archive, which can take longer than the user's token lasts.
    if !access::mails_guests(caller) {
        access::require(caller, hotel, scope::INVOICES_READ)?;
    }
    let mut page = Vec::<InvoiceOriginal>::new();
    let mut bytes = 0;
    for sequence in first..=last {
        let invoice = view.get(&INVOICE_SEQUENCE, &(hotel, sequence)).and_then(|id| view.get(&INVOICES, &id));
        let Some(invoice) = invoice else { break };
        let issued = view.get(&ISSUED_INVOICES, &invoice.content.id).unwrap_or_default();
        let key = invoice.content.letterhead;
        let is_new = page.iter().all(|earlier| earlier.invoice.content.letterhead != key);
        let letterhead = is_new.then(|| view.get(&LETTERHEADS, &(hotel, key))).flatten();
        let files = issued.files.iter().flat_map(|files| files.xml.iter().chain([&files.text]));
        bytes += files.chain(&letterhead).chain([&issued.link]).map(String::len).sum::<usize>();
        page.push(InvoiceOriginal { invoice, issued, letterhead });
        if bytes >= PAGE_BYTES {
            break;
        }
    }
    if page.is_empty() { Err(Refusal::NoSuchInvoice) } else { Ok(page) }
}

/// Whether the caller may see an invoice. The booker may not see another guest's, because it has their
/// address and charges.
fn is_shown_to(caller: &Principal, status: &InvoiceStatus) -> bool {
    let is_staff = access::require_staff(caller, status.invoice.content.hotel).is_ok();
    !matches!(status.payer, Payer::Guest(_)) || is_staff || access::mails_guests(caller)
}

fn of_company(view: &View<'_>, invoice: Invoice) -> InvoiceStatus {
    let key = view.get(&ENTRIES_BY_INVOICE, &invoice.content.id);
    super::account::status(invoice, key.and_then(|key| view.get(&ACCOUNT_ENTRIES, &key)).as_ref())
}

#[group::handler]
fn list_of_reservation(
    view: &View<'_>,
    caller: &Principal,
    request: &ListReservationInvoices,
) -> Result<Vec<InvoiceStatus>, Refusal> {
    let reservation = invoiced(view, caller, request.reservation)?;
    let documents = reservation.billing.invoices.iter().flat_map(|one| one.documents());
    let mut invoices: Vec<_> = documents.filter_map(|document| view.get(&INVOICES, &document.id)).collect();
    invoices.sort_by_key(|invoice| invoice.content.sequence);
    let statuses = invoices.into_iter().map(|invoice| status(invoice, &reservation));
    Ok(statuses.filter(|status| is_shown_to(caller, status)).collect())
}

#[group::handler]
fn list_of_hotel(view: &View<'_>, request: &ListInvoices) -> Result<Vec<InvoiceStatus>, Refusal> {
    let ListInvoices { hotel, before, only_open, limit, filter, before_updated_at } = *request;
    let read = |id: InvoiceId| {
        let is_open = |invoice: &Invoice| view.has(&OPEN_INVOICES, &(hotel, invoice.content.sequence));
        let invoice = view.get(&INVOICES, &id).filter(|invoice| filter.has_date(invoice.content.issued_on));
        let invoice = invoice.filter(|invoice| !only_open || is_open(invoice))?;
        Some(match invoice.content.subject {
            InvoiceSubject::Reservation(id) => status(invoice, &view.get(&RESERVATIONS, &id)?),
            InvoiceSubject::Company(_) => of_company(view, invoice),
        })
    };
    let limit = limit.clamp(1, 101) as usize;
    let page = |ids: &mut dyn Iterator<Item = InvoiceId>| -> Vec<InvoiceStatus> {
        ids.filter_map(read).take(limit).collect()
    };
    let prefix = (hotel,);
    let sequence = before.unwrap_or(u64::MAX);
    Ok(if let Some(since) = filter.updated_since {
        let start = (hotel, before_updated_at.unwrap_or(Timestamp(i64::MAX)), sequence);
        let rows = view.scan_after(&INVOICES_BY_CHANGE, &prefix, &start, true);
        page(&mut rows.through(&(hotel, since)).map(|(_, id)| id))
    } else if filter.from.is_some() || filter.to.is_some() {
        let listed = view.get(&INVOICE_SEQUENCE, &(hotel, sequence)).and_then(|id| view.get(&INVOICES, &id));
        let date = listed.map(|listed| listed.content.issued_on).or(filter.to);
        let start = (hotel, date.unwrap_or(Date(i32::MAX)), sequence);
        let rows = view.scan_after(&INVOICES_BY_DATE, &prefix, &start, true);
        page(&mut rows.through(&(hotel, filter.from.unwrap_or(Date(i32::MIN)))).map(|(_, id)| id))
    } else {
        let index = if only_open { *OPEN_INVOICES } else { *INVOICE_SEQUENCE };
        page(&mut view.scan_after(&index, &prefix, &(hotel, sequence), true).take(limit).map(|(_, id)| id))
    })
}

/// The reservation, if the caller may see its invoices.
fn invoiced(view: &View<'_>, caller: &Principal, id: domain::ReservationId) -> Result<Reservation, Refusal> {
    let may_see = |reservation: &_| {
        [scope::RESERVATIONS_READ, scope::INVOICES_READ]
            .iter()
            .any(|scope| access::may_reach(caller, reservation, scope))
    };
    view.get(&RESERVATIONS, &id).filter(may_see).ok_or(Refusal::NoSuchReservation)
}
