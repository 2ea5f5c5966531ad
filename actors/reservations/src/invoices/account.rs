//! Company invoices. Each covers the charges of many reservations, and each reservation records which of its
//! lines are on it, as for its own invoices.

use contracts::reservations::{
    AccountEntry, AccountItem, COMPANY_INVOICE_LINES_MAX, CompanyInvoiced, CompanyRefusal, FolioLine,
    INVOICED_BOOKINGS_MAX, Invoice, InvoiceCompany, InvoiceContent, InvoiceForm, InvoiceLine, InvoiceStatus,
    InvoiceSubject, InvoicedBooking, InvoicedGuests, Payer, Recipient, RecordCompanyPayment, Refusal,
    Reservation,
};
use contracts::scope;
use domain::text::is_blank;
use domain::{CompanyId, DocumentNumber, InvoiceId, ReservationId};
use protocol::codec;

use super::issue::seller;
use super::{addressee, chain, lines, paid_part};
use crate::booking::{find, save};
use crate::companies::ledger::{Ledger, entry_of};
use crate::companies::payments;
use crate::frame::access::{require, require_staff, require_version};
use crate::invoices::trees::LETTERHEADS;
use crate::records::INVOICES;
use crate::records::indexes::UNINVOICED;
use crate::{Turn, companies};

/// The maximum number of index rows read. Rows of test bookings from before going live are skipped.
const ROWS_MAX: usize = 10 * INVOICED_BOOKINGS_MAX;
/// The maximum total of folio lines in the reservations on one invoice. Both the invoice and its credit note
/// rewrite them all, and each must fit into a turn.
const FOLIO_LINES_MAX: usize = 50_000;
/// The maximum size of names, references and descriptions on all lines, in bytes. The PDF's limits allow this
/// much.
const TEXT_BYTES_MAX: usize = 600_000;
/// More guests than this are named only on the first line of their reservation.
pub(super) const REPEATED_NAMES_MAX: usize = 3;

/// The charges of a new invoice.
#[derive(Default)]
struct Charges {
    bookings: Vec<InvoicedBooking>,
    /// For each reservation, the numbers of the charges on its folio.
    folio_lines: Vec<Vec<u32>>,
    guests: Vec<InvoicedGuests>,
    draft: lines::Draft,
    total: i64,
    has_more: bool,
}

/// Records a payment. Where invoices are off, one that exceeds the open items is for the charges that are due, which are billed with it.
#[group::handler]
pub(crate) fn record_payment(
    turn: &mut Turn<'_>,
    request: RecordCompanyPayment,
) -> Result<AccountEntry, Refusal> {
    let (hotel, ledger) = payments::open(turn, request.hotel, request.company)?;
    let (company, refuses_excess) = (request.company, request.refuses_excess);
    let bill = InvoiceCompany {
        hotel: hotel.id,
        company,
        until: ledger.today,
        reservation: None,
        is_test: ledger.test_bank().is_some(),
        letterhead: super::automatic::letterhead(turn, &hotel),
    };
    let unbilled = charges(turn, ledger, &bill).total;
    if request.amount < 0 && unbilled > 0 {
        let credit: i64 = ledger.open_items(turn, -1).iter().map(|credit| -credit.open()).sum();
        if (credit.saturating_sub(unbilled) + 1..=credit).contains(&request.amount.saturating_abs()) {
            return Err(CompanyRefusal::CreditCoversCharges.into());
        }
    }
    if !hotel.invoicing.disabled || request.amount < 0 || unbilled <= 0 {
        return payments::record(turn, request, None);
    }
    // A refusal drops these writes.
    let mut payment =
        payments::record(turn, RecordCompanyPayment { refuses_excess: false, ..request }, None)?;
    if payment.open() < 0 && chain::require_numbers(turn, &hotel).is_ok() {
        invoice_company(turn, &bill)?;
        payment = ledger.entry(turn, payment.number)?;
    }
    if refuses_excess && payment.open() < 0 { Err(CompanyRefusal::Excess.into()) } else { Ok(payment) }
}

/// If the corrections exceed the new charges, as after a discount on the last stay, the invoices that they correct are replaced. The
/// reply is the last credit note if no charge is left.
#[group::handler]
fn invoice_company(turn: &mut Turn<'_>, request: &InvoiceCompany) -> Result<InvoiceStatus, Refusal> {
    let (hotel, ledger) = payments::open(turn, request.hotel, request.company)?;
    let (mut request, mut note) = (request.clone(), None);
    let Charges { bookings, folio_lines, guests, mut draft, total, has_more } = loop {
        let open = charges(turn, ledger, &request);
        if open.total >= 0 {
            break open;
        }
        let mut reservations = open.bookings.iter().filter_map(|booking| find(turn, booking.reservation));
        let outdated = reservations.find_map(|reservation| {
            reservation.outdated_company_invoice(Some(request.company)).map(|one| one.invoice.id)
        });
        let outdated =
            outdated.and_then(|id| turn.get(&INVOICES, &id)).ok_or(CompanyRefusal::OnlyReversals)?;
        request.until = request.until.max(outdated.content.stay.1);
        request.reservation.take_if(|_| outdated.content.bookings.len() > 1);
        note = Some(issue_credit_note(turn, outdated, request.company, None)?);
    };
    let details = companies::find(turn, hotel.id, request.company)?.details;
    draft.fit(hotel.currency);
    let lines::Draft { lines, vat } = draft;
    let first = lines.iter().map(|line| line.dates.0).min();
    let last = lines.iter().map(|line| line.dates.1).max();
    let Some(stay) = first.zip(last) else { return note.ok_or(Refusal::NothingToInvoice) };
    if !hotel.invoicing.disabled && (is_blank(&details.address) || is_blank(&details.city)) {
        return Err(CompanyRefusal::NoAddress.into());
    }
    chain::require_numbers(turn, &hotel)?;
    // No writes above this line, no refusals below it.
    // Commission is no payment, and staff decides whether it is offset or paid.
    let mut credits = ledger.open_items(turn, -1);
    credits.retain(|credit| matches!(credit.item, AccountItem::Payment { .. }));
    let paid = credits.iter().map(|credit| -credit.open()).sum::<i64>().min(total);
    let letterhead = chain::letterhead_hash(&request.letterhead);
    if !turn.has(&LETTERHEADS, &(hotel.id, letterhead)) {
        turn.put(&LETTERHEADS, &(hotel.id, letterhead), &request.letterhead);
    }
    let content = InvoiceContent {
        id: InvoiceId(turn.fresh_id(hotel.id.slot())),
        hotel: hotel.id,
        subject: InvoiceSubject::Company(request.company),
        sequence: 0,
        position: DocumentNumber::default(),
        number: String::new(),
        cancels: None,
        issued_at: ledger.now,
        issued_on: ledger.today,
        due_on: ledger.today.plus_days(details.payment_days.into()),
        by: turn.caller().effective_subject().to_owned(),
        seller: seller(&hotel),
        language: details.language.clone().or_else(|| hotel.language.clone()).unwrap_or_default(),
        stay,
        currency: hotel.currency,
        lines,
        vat,
        total,
        paid,
        written_off: 0,
        payments: paid_part::of_credits(&credits, paid),
        is_test: request.is_test || hotel.demo || ledger.test_bank().is_some(),
        letterhead,
        previous_hash: [0; 32],
        bookings,
        has_more,
        form: InvoiceForm::Written,
        is_bill: hotel.invoicing.disabled || hotel.vat_id.is_none(),
    };
    let recipient =
        Recipient { buyer: details.buyer(), guest_name: String::new(), guests, descriptions: Vec::new() };
    let invoice = chain::append(turn, &hotel, content, recipient);
    addressee::mail_company(turn, request.company, &invoice);
    for (booking, numbers) in invoice.content.bookings.iter().zip(folio_lines) {
        // Read it again: saving the previous reservation may have changed its room.
        let Some(mut reservation) = find(turn, booking.reservation) else { continue };
        reservation.billing.company_invoices.push(CompanyInvoiced {
            company: request.company,
            invoice: invoice.content.reference(),
            lines: numbers,
            credit_note: None,
            is_anonymised: false,
            updated_at: ledger.now,
        });
        save(turn, reservation, ledger.now);
    }
    let mut entry = ledger.next(turn, item(&invoice.content), total);
    ledger.settle(turn, &mut entry, credits);
    Ok(status(invoice, Some(&entry)))
}

/// Cancels a company's invoice. Its payments become unallocated credit, which is applied to the next invoice.
pub(super) fn issue_credit_note(
    turn: &mut Turn<'_>,
    invoice: Invoice,
    company: CompanyId,
    expect: Option<u64>,
) -> Result<InvoiceStatus, Refusal> {
    require_staff(turn.caller(), invoice.content.hotel).map_err(|_| Refusal::NoSuchInvoice)?;
    require(turn.caller(), invoice.content.hotel, scope::BILLING_WRITE)?;
    let (hotel, ledger) = payments::open(turn, invoice.content.hotel, company)?;
    let entry = entry_of(turn, invoice.content.id);
    let present = status(invoice, entry.as_ref());
    require_version(present.version(), expect)?;
    let InvoiceStatus { invoice, credit_note, .. } = present;
    if invoice.content.cancels.is_some() {
        return Err(Refusal::IsCreditNote);
    }
    // A retry, because the first reply was lost.
    if let Some(note) = credit_note.and_then(|note| turn.get(&INVOICES, &note.id)) {
        let entry = entry_of(turn, note.content.id);
        return Ok(status(note, entry.as_ref()));
    }
    let entry = entry.filter(|entry| ledger.includes(entry.currency, entry.test_bank));
    let entry = entry.ok_or(CompanyRefusal::EntryClosed)?;
    let recipient = invoice.recipient.ok_or(Refusal::GuestErased)?;
    chain::require_numbers(turn, &hotel)?;
    // No writes above this line, no refusals below it.
    let cancelled = invoice.content.reference();
    let content = InvoiceContent {
        id: InvoiceId(turn.fresh_id(hotel.id.slot())),
        cancels: Some(cancelled.clone()),
        issued_at: ledger.now,
        issued_on: ledger.today,
        due_on: ledger.today,
        by: turn.caller().effective_subject().to_owned(),
        paid: 0,
        payments: Vec::new(),
        has_more: false,
        ..invoice.content
    };
    let note = chain::append(turn, &hotel, content, recipient);
    addressee::mail_company(turn, company, &note);
    mark_cancelled(turn, ledger, &note.content, cancelled.id);
    let entry = ledger.cancel(turn, entry, item(&note.content), None);
    Ok(status(note, Some(&entry)))
}

/// Records a credit note on its invoice's reservations, whose charges can then be invoiced again.
pub(super) fn mark_cancelled(
    turn: &mut Turn<'_>,
    ledger: Ledger,
    note: &InvoiceContent,
    cancelled: InvoiceId,
) {
    for booking in &note.bookings {
        let Some(mut reservation) = find(turn, booking.reservation) else { continue };
        for invoiced in
            reservation.billing.company_invoices.iter_mut().filter(|one| one.invoice.id == cancelled)
        {
            (invoiced.credit_note, invoiced.updated_at) = (Some(note.reference()), ledger.now);
        }
        save(turn, reservation, ledger.now);
    }
}

/// A company's invoice or credit note, with the state of its account entry.
pub(super) fn status(invoice: Invoice, entry: Option<&AccountEntry>) -> InvoiceStatus {
    InvoiceStatus {
        payer: invoice.content.subject.company().map(Payer::Company).unwrap_or_default(),
        updated_at: entry.map_or(invoice.content.issued_at, |entry| entry.updated_at),
        invoice,
        folio_lines: Vec::new(),
        open: entry.map_or(0, AccountEntry::open),
        credit_note: entry.and_then(AccountEntry::credit_note).cloned(),
    }
}

pub(super) fn item(content: &InvoiceContent) -> AccountItem {
    let InvoiceContent { sequence, due_on, paid, .. } = *content;
    AccountItem::Document {
        document: content.reference(),
        sequence,
        due_on,
        paid,
        counterpart: content.cancels.clone(),
    }
}

/// The charges up to the requested date, from as many of the earliest reservations as fit. A reservation is
/// included whole or not at all.
fn charges(turn: &Turn<'_>, ledger: Ledger, request: &InvoiceCompany) -> Charges {
    let ids: Vec<ReservationId> = match request.reservation {
        Some(id) => vec![id],
        None => {
            let rows = turn.scan(&UNINVOICED, &(request.company,), ROWS_MAX).into_iter();
            rows.filter(|((_, first, _), row)| {
                *first <= request.until && ledger.includes(row.currency, row.test_bank)
            })
            .map(|((.., id), _)| id)
            .collect()
        }
    };
    let mut all = Charges::default();
    let mut written = 0;
    let mut printed = 0;
    for reservation in ids.into_iter().filter_map(|id| find(turn, id)) {
        let own = reservation.lines_on_account().into_iter();
        let (numbers, charges): (Vec<u32>, Vec<&FolioLine>) = own
            .filter(|(company, _, line)| *company == request.company && line.date <= request.until)
            .map(|(_, number, line)| (number, line))
            .unzip();
        if numbers.is_empty() || !ledger.includes(reservation.currency, reservation.origin.test_bank) {
            continue;
        }
        let draft = lines::of_charges(&reservation, &charges);
        let named = guests(&reservation, &charges);
        written += reservation.folio.lines.len();
        printed += text_bytes(&named, &draft.lines);
        let is_full = all.bookings.len() == INVOICED_BOOKINGS_MAX
            || all.draft.lines.len() + draft.lines.len() > COMPANY_INVOICE_LINES_MAX
            || written > FOLIO_LINES_MAX
            || printed > TEXT_BYTES_MAX;
        if is_full && !all.bookings.is_empty() {
            all.has_more = true;
            break;
        }
        all.total += charges.iter().map(|charge| charge.amount).sum::<i64>();
        all.guests.push(named);
        all.bookings.push(InvoicedBooking { reservation: reservation.id, lines: draft.lines.len() as u32 });
        all.draft.append(draft);
        all.folio_lines.push(numbers);
    }
    all
}

/// The approximate size of the text on a reservation's lines. Each line repeats the reference, and a few guests.
fn text_bytes(guests: &InvoicedGuests, lines: &[InvoiceLine]) -> usize {
    let names = guests.names.iter().map(String::len);
    let repeated = names.clone().take(REPEATED_NAMES_MAX).sum::<usize>()
        + guests.reference.as_ref().map_or(0, String::len);
    names.sum::<usize>() + lines.iter().map(|line| repeated + codec::encode(&line.item).len()).sum::<usize>()
}

/// The guests of the rooms that these charges are for.
fn guests(reservation: &Reservation, charges: &[&FolioLine]) -> InvoicedGuests {
    let mut names: Vec<String> = Vec::new();
    for charge in charges {
        let name = reservation.name_of_payer(charge.stay.map_or(Payer::Booker, Payer::Guest));
        if names.iter().all(|known| known != name) {
            names.push(name.to_owned());
        }
    }
    InvoicedGuests { names, reference: reservation.booker.reference.clone() }
}
