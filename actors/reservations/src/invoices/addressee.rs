//! Decides who receives an invoice or credit note by email when it is issued, and queues that mail.

use contracts::channels::ChannelPayment;
use contracts::reservations::{GuestRecord, Invoice, InvoiceForm, Payer, Reservation, Source};
use domain::{CompanyId, GuestId};
use protocol::Timestamp;

use crate::guests::trees::GUESTS;
use crate::hotel::mail_limits;
use crate::records::{COMPANIES, RESERVATIONS};
use crate::{Effect, Turn};

pub(crate) fn email_of(
    reservation: &Reservation,
    payer: Payer,
    form: InvoiceForm,
    guest: impl FnOnce(GuestId) -> Option<GuestRecord>,
) -> Option<String> {
    // The guest may have paid the portal a different price, and has its receipt.
    let Reservation { origin, folio, .. } = reservation;
    let is_paid_to_portal = folio.collected() > 0
        || origin.portal.as_ref().is_some_and(|one| one.payment == ChannelPayment::VirtualCard)
        || (matches!(origin.source, Source::Channel { .. }) && folio.paid_before() > 0);
    let is_unproven = form == InvoiceForm::Automatic && !mail_limits::may_mail_typed_texts(reservation);
    if is_unproven || (is_paid_to_portal && form != InvoiceForm::Written) {
        return None;
    }
    let of_booker = reservation.booker.guest.email.as_deref();
    match reservation.stay_of_payer(payer) {
        Some(stay) => {
            let record = guest(stay.guest_id?)?;
            record.details.email.filter(|email| !of_booker.is_some_and(|own| own.eq_ignore_ascii_case(email)))
        }
        None => of_booker.map(str::to_owned),
    }
}

/// Mails a reservation's new document. Returns the time, or `None` if it has no recipient or is held back. The caller saves the
/// reservation.
pub(super) fn mail(
    turn: &mut Turn<'_>,
    reservation: &mut Reservation,
    payer: Payer,
    invoice: &Invoice,
) -> Option<Timestamp> {
    let (hotel, content) = (reservation.hotel, &invoice.content);
    let email = email_of(reservation, payer, content.form, |guest| turn.get(&GUESTS, &(hotel, guest)));
    if !mail_limits::admits(turn, hotel, mail_limits::Wording::of_invoice(invoice), email.as_deref()) {
        reservation.correspondence.has_unsent_mail = true;
        return None;
    }
    // Use the reservation's ordering key, so that this mail follows its earlier ones.
    turn.effect(reservation.id.0, &Effect::MailInvoice { invoice: content.id });
    email.map(|_| content.issued_at)
}

/// Mails a company's new document. If it is held back, its first reservation shows that, and staff can send it from there.
pub(super) fn mail_company(turn: &mut Turn<'_>, company: CompanyId, invoice: &Invoice) {
    let content = &invoice.content;
    let email = turn.get(&COMPANIES, &(content.hotel, company)).and_then(|row| row.details.email);
    if mail_limits::admits(turn, content.hotel, mail_limits::Wording::of_invoice(invoice), email.as_deref()) {
        turn.effect(company.0, &Effect::MailInvoice { invoice: content.id });
    } else if let Some(booking) = content.bookings.first()
        && let Some(mut reservation) = turn.get(&RESERVATIONS, &booking.reservation)
    {
        reservation.correspondence.has_unsent_mail = true;
        turn.put(&RESERVATIONS, &reservation.id, &reservation);
    }
}
