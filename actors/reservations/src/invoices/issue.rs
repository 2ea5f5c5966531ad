//! Issues invoices and credit notes.

use contracts::reservations::{
    Buyer, FolioLine, INVOICE_LINES_MAX, INVOICE_NAME_CHARS_MAX, INVOICES_MAX, InvalidField, Invoice,
    InvoiceContent, InvoiceForm, InvoiceGap, InvoiceStatus, InvoiceSubject, Invoiced, IssueCreditNote,
    IssueInvoice, Payer, PostalAddress, Recipient, Refusal, Reservation, Seller, TextField, VAT_ID_CHARS_MAX,
};
use domain::text::is_language_tag;
use domain::{Date, DocumentNumber, Hotel, InvoiceId};

use super::{chain, lines, paid_part, status};
use crate::booking::dues::collect;
use crate::booking::{require_guest, save};
use crate::frame::access::require_version;
use crate::frame::{clock, zone};
use crate::invoices::trees::LETTERHEADS;
use crate::records::{HOTELS, INVOICES};
use crate::{Turn, frame};

#[group::handler]
fn issue_invoice(turn: &mut Turn<'_>, request: IssueInvoice) -> Result<InvoiceStatus, Refusal> {
    let (mut reservation, _) = frame::open(turn, &request)?;
    let hotel = turn.get(&HOTELS, &reservation.hotel).ok_or(Refusal::NoSuchHotel)?.hotel;
    let form = if request.buyer == Buyer::default() { InvoiceForm::Simplified } else { InvoiceForm::Written };
    // A simplified invoice names nobody, so it can follow an erasure.
    if form == InvoiceForm::Written {
        require_guest(&reservation)?;
    }
    check(&request, &reservation, form).map_err(Refusal::Invalid)?;
    let payer = payer(&request, &reservation)?;
    // If the invoice is refused, these credit notes are rolled back too.
    if form == InvoiceForm::Written {
        cancel_simplified(turn, &hotel, &mut reservation, payer, request.lines.as_deref(), form)?;
    }
    // Without a tax number, a further bill has the new charges, unless staff names the old ones.
    if hotel.vat_id.is_some() || request.lines.is_some() {
        let bills = reservation
            .valid_invoices()
            .filter(|one| one.is_bill && reservation.payer_of_invoice(one) == payer);
        for bill in with_lines(bills, request.lines.as_deref()) {
            write_credit_note(turn, &hotel, &mut reservation, bill, InvoiceForm::Written)?;
        }
    }
    let invoice = write_invoice(turn, &hotel, &mut reservation, payer, request, form)?;
    let now = invoice.content.issued_at;
    Ok(status(invoice, &save(turn, reservation, now)))
}

/// Issues an invoice and records it on the reservation. The caller saves the reservation.
pub(super) fn write_invoice(
    turn: &mut Turn<'_>,
    hotel: &Hotel,
    reservation: &mut Reservation,
    payer: Payer,
    request: IssueInvoice,
    form: InvoiceForm,
) -> Result<Invoice, Refusal> {
    let (numbers, charges) = charges(reservation, payer, request.lines.as_deref())?;
    let total = charges.iter().map(|charge| charge.amount).sum();
    let currency = reservation.currency;
    let mut draft = lines::of_charges(reservation, &charges);
    if total < 0 || draft.lines.is_empty() {
        return Err(Refusal::NothingToInvoice);
    }
    if draft.lines.len() > INVOICE_LINES_MAX {
        return Err(Refusal::Invalid(InvalidField::TooManyInvoiceLines { max: INVOICE_LINES_MAX as u32 }));
    }
    let paid = request.paid.unwrap_or_else(|| reservation.paid_of_lines(payer, &charges));
    let (min, max) = reservation.paid_range(payer, total);
    if !(min..=max).contains(&paid) || (request.paid.is_some() && paid % currency.rounding_increment() != 0) {
        return Err(Refusal::Invalid(InvalidField::InvoicePaid { min, max }));
    }
    if hotel.invoicing.disabled {
        return Err(Refusal::InvoicesDisabled);
    }
    let gap = InvoiceGap::without_buyer(hotel, total, currency).filter(|_| form == InvoiceForm::Simplified);
    // An erased guest can be given no address.
    let is_bill = request.as_bill
        || hotel.vat_id.is_none()
        || (gap.is_some() && reservation.booker.erased_at.is_some());
    if let Some(InvoiceGap::Address { limit }) = gap.filter(|_| !is_bill) {
        return Err(Refusal::NeedsBuyer { limit });
    }
    chain::require_numbers(turn, hotel)?;
    let written_off = reservation.uninvoiced_write_offs(payer).min(total - paid);
    let (indexes, payments): (Vec<_>, Vec<_>) =
        paid_part::of_payer(reservation, payer, &charges, paid).into_iter().unzip();
    let paid_by = indexes.into_iter().zip(payments.iter().map(|payment| payment.amount)).collect();
    draft.fit(currency);
    // No writes above this line, no refusals below it.
    let now = clock::now(turn, hotel.id);
    let issued_on = zone::today(&zone::in_turn(turn, &hotel.time_zone), now);
    // Payment terms suppress scheduled charges and the warning at check-out, so a private guest never gets
    // them by default.
    let usual_days = hotel.invoicing.payment_days.filter(|_| request.buyer.vat_id.is_some());
    let days = request.payment_days.or(usual_days).unwrap_or(0);
    let letterhead = chain::letterhead_hash(&request.letterhead);
    if !turn.has(&LETTERHEADS, &(hotel.id, letterhead)) {
        turn.put(&LETTERHEADS, &(hotel.id, letterhead), &request.letterhead);
    }
    let content = InvoiceContent {
        id: InvoiceId(turn.fresh_id(hotel.id.slot())),
        hotel: hotel.id,
        subject: InvoiceSubject::Reservation(reservation.id),
        sequence: 0,
        position: DocumentNumber::default(),
        number: String::new(),
        cancels: None,
        issued_at: now,
        issued_on,
        due_on: issued_on.plus_days(if paid + written_off < total { days.into() } else { 0 }),
        by: author(turn, form),
        seller: seller(hotel),
        language: request.language.unwrap_or_else(|| language_of(reservation, hotel).to_owned()),
        stay: stay_of(reservation, payer),
        currency,
        lines: draft.lines,
        vat: draft.vat,
        total,
        paid,
        written_off,
        payments,
        is_test: request.is_test || hotel.demo || reservation.origin.test_bank.is_some(),
        letterhead,
        previous_hash: [0; 32],
        bookings: Vec::new(),
        has_more: false,
        form,
        is_bill,
    };
    let guest_name = if form == InvoiceForm::Simplified { "" } else { reservation.name_of_payer(payer) };
    let recipient = Recipient {
        buyer: request.buyer,
        guest_name: guest_name.to_owned(),
        guests: Vec::new(),
        descriptions: Vec::new(),
    };
    let invoice = chain::append(turn, hotel, content, recipient);
    let mailed_at = super::addressee::mail(turn, reservation, payer, &invoice);
    reservation.billing.withheld_invoices.retain(|one| one.payer != payer);
    reservation.billing.invoices.push(Invoiced {
        lines: numbers,
        due: total - paid,
        paid_by,
        is_on_account: days > 0,
        payments_before: reservation.billing.payments.len() as u32,
        mailed_at,
        ..super::invoiced(&invoice.content)
    });
    Ok(invoice)
}

#[group::handler]
fn issue_credit_note(turn: &mut Turn<'_>, request: &IssueCreditNote) -> Result<InvoiceStatus, Refusal> {
    let invoice = turn.get(&INVOICES, &request.invoice).ok_or(Refusal::NoSuchInvoice)?;
    let id = match invoice.content.subject {
        InvoiceSubject::Reservation(id) => id,
        InvoiceSubject::Company(company) => {
            return super::account::issue_credit_note(turn, invoice, company, request.expect);
        }
    };
    let mut reservation = match frame::find_permitted(turn, id, protocol::Request::access(request)) {
        Err(Refusal::NoSuchReservation) => return Err(Refusal::NoSuchInvoice),
        permitted => permitted?,
    };
    require_version(status(invoice.clone(), &reservation).version(), request.expect)?;
    let invoiced =
        reservation.billing.invoices.iter().find(|invoiced| invoiced.invoice.id == request.invoice);
    let credit_note = invoiced.ok_or(Refusal::IsCreditNote)?.credit_note.as_ref();
    // A retry, because the first reply was lost.
    if let Some(note) = credit_note.and_then(|note| turn.get(&INVOICES, &note.id)) {
        return Ok(status(note, &reservation));
    }
    let hotel = turn.get(&HOTELS, &reservation.hotel).ok_or(Refusal::NoSuchHotel)?.hotel;
    let note = write_credit_note(turn, &hotel, &mut reservation, request.invoice, InvoiceForm::Written)?;
    let now = note.content.issued_at;
    Ok(status(note, &save(turn, reservation, now)))
}

/// Credits a payer's simplified invoices, or only those with one of the `lines`, so that an invoice of this
/// form can replace them.
pub(super) fn cancel_simplified(
    turn: &mut Turn<'_>,
    hotel: &Hotel,
    reservation: &mut Reservation,
    payer: Payer,
    lines: Option<&[u32]>,
    form: InvoiceForm,
) -> Result<(), Refusal> {
    let replaced = with_lines(reservation.simplified_invoices(payer), lines);
    replaced.into_iter().try_for_each(|id| write_credit_note(turn, hotel, reservation, id, form).map(drop))
}

/// The documents with one of the `lines`, or else all.
fn with_lines<'a>(documents: impl Iterator<Item = &'a Invoiced>, lines: Option<&[u32]>) -> Vec<InvoiceId> {
    let has_line = |one: &&Invoiced| {
        lines.is_none_or(|lines| lines.iter().any(|number| one.lines.binary_search(number).is_ok()))
    };
    documents.filter(has_line).map(|one| one.invoice.id).collect()
}

/// Credits a valid invoice. The caller saves the reservation. `form` only determines whether a member of
/// staff is recorded as the author.
pub(super) fn write_credit_note(
    turn: &mut Turn<'_>,
    hotel: &Hotel,
    reservation: &mut Reservation,
    id: InvoiceId,
    form: InvoiceForm,
) -> Result<Invoice, Refusal> {
    let index = reservation.billing.invoices.iter().position(|invoiced| invoiced.invoice.id == id);
    // An imported invoice's document may not have been imported yet.
    let (index, invoice) = index.zip(turn.get(&INVOICES, &id)).ok_or(Refusal::NoSuchInvoice)?;
    // A simplified invoice names nobody, so it can be cancelled after an erasure too.
    let nobody = (invoice.content.form == InvoiceForm::Simplified).then(Recipient::default);
    let recipient = invoice.recipient.or(nobody).ok_or(Refusal::GuestErased)?;
    chain::require_numbers(turn, hotel)?;
    // No writes above this line, no refusals below it.
    let now = clock::now(turn, hotel.id);
    let issued_on = zone::today(&zone::in_turn(turn, &hotel.time_zone), now);
    let content = InvoiceContent {
        id: InvoiceId(turn.fresh_id(hotel.id.slot())),
        cancels: Some(invoice.content.reference()),
        issued_at: now,
        issued_on,
        due_on: issued_on,
        by: author(turn, form),
        paid: 0,
        written_off: 0,
        payments: Vec::new(),
        ..invoice.content
    };
    let note = chain::append(turn, hotel, content, recipient);
    let payer = reservation.payer_of_invoice(&reservation.billing.invoices[index]);
    let mailed_at = super::addressee::mail(turn, reservation, payer, &note);
    let invoiced = &mut reservation.billing.invoices[index];
    (invoiced.credit_note, invoiced.credit_note_mailed_at) = (Some(note.content.reference()), mailed_at);
    if invoiced.is_on_account {
        // The guest owes this amount again, but collection is delayed because a corrected invoice usually
        // follows at once.
        collect::wait(turn, reservation.id);
    }
    Ok(note)
}

/// The author of a document. Automatic documents have none, even if a caller triggered them by advancing a
/// test clock.
fn author(turn: &Turn<'_>, form: InvoiceForm) -> String {
    if form == InvoiceForm::Written { turn.caller().effective_subject().to_owned() } else { String::new() }
}

fn check_buyer(Buyer { name, address, vat_id, reference }: &Buyer) -> Result<(), InvalidField> {
    TextField::BuyerName.check(name, INVOICE_NAME_CHARS_MAX)?;
    address.check([
        TextField::BuyerStreet,
        TextField::BuyerPostcode,
        TextField::BuyerCity,
        TextField::BuyerCountry,
    ])?;
    vat_id.as_ref().map_or(Ok(()), |id| TextField::BuyerVatId.check(id, VAT_ID_CHARS_MAX))?;
    reference.as_ref().map_or(Ok(()), |text| TextField::BuyerReference.check(text, 100))
}

fn check(request: &IssueInvoice, reservation: &Reservation, form: InvoiceForm) -> Result<(), InvalidField> {
    if form == InvoiceForm::Written {
        check_buyer(&request.buyer)?;
    }
    if !request.language.as_deref().is_none_or(is_language_tag) {
        return Err(InvalidField::Language);
    }
    if reservation.billing.invoices.len() >= INVOICES_MAX {
        return Err(InvalidField::TooManyInvoices { max: INVOICES_MAX as u32 });
    }
    Ok(())
}

/// The payer named in the request, or else the payer of its lines, or else the booker.
fn payer(request: &IssueInvoice, reservation: &Reservation) -> Result<Payer, Refusal> {
    let mut named = request.lines.iter().flatten().filter_map(|number| reservation.folio.line(*number));
    let of_lines = named.find(|line| line.amount != 0).map(|line| line.payer);
    match request.payer.or(of_lines).unwrap_or_default() {
        Payer::Company(_) => Err(Refusal::Invalid(InvalidField::PayerIsCompany)),
        payer => Ok(payer),
    }
}

/// The `wanted` charges of a payer, with their numbers.
fn charges<'a>(
    reservation: &'a Reservation,
    payer: Payer,
    wanted: Option<&[u32]>,
) -> Result<(Vec<u32>, Vec<&'a FolioLine>), Refusal> {
    if !reservation.was_confirmed() {
        return Err(Refusal::WrongStatus { status: reservation.status() });
    }
    let mut open = reservation.lines_to_invoice();
    open.retain(|(_, line)| line.payer == payer);
    if let Some(wanted) = wanted {
        // A line with an amount of 0 appears on no invoice, but naming it is not an error.
        let is_free = |number: u32| reservation.folio.line(number).is_some_and(|line| line.amount == 0);
        if let Some(number) =
            wanted.iter().find(|number| !is_free(**number) && open.iter().all(|(own, _)| own != *number))
        {
            return Err(Refusal::Invalid(InvalidField::InvoiceLine { number: *number }));
        }
        open.retain(|(number, _)| wanted.contains(number));
    }
    Ok(open.into_iter().unzip())
}

pub(super) fn seller(hotel: &Hotel) -> Seller {
    Seller {
        trading_name: hotel.name.clone(),
        address: address_of(hotel),
        vat_id: hotel.vat_id.clone().unwrap_or_default(),
        email: hotel.email.clone(),
        phone: hotel.phone.clone(),
        invoicing: hotel.invoicing.clone(),
    }
}

pub(super) fn address_of(hotel: &Hotel) -> PostalAddress {
    PostalAddress {
        street: hotel.address.clone(),
        postcode: hotel.postcode.clone().unwrap_or_default(),
        city: hotel.city.clone(),
        country: hotel.country.clone(),
    }
}

/// The guest's language. Portals and imports do not state it, so their guests get the hotel's.
pub(super) fn language_of<'a>(reservation: &'a Reservation, hotel: &'a Hotel) -> &'a str {
    let own = reservation.booker.details.language.as_str();
    let is_unknown = own.is_empty() && reservation.origin.source.external_id().is_some();
    hotel.language.as_deref().filter(|_| is_unknown).unwrap_or(own)
}

/// A payer's days of arrival and departure.
pub(super) fn stay_of(reservation: &Reservation, payer: Payer) -> (Date, Date) {
    match reservation.stay_of_payer(payer) {
        Some(stay) => (stay.check_in(), reservation.last_day_of(stay)),
        None => (reservation.dates().check_in(), reservation.last_day()),
    }
}
