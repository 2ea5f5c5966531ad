//! Decides who receives a reservation's invoice or credit note by email when it is issued.

use contracts::channels::ChannelPayment;
use contracts::reservations::{GuestRecord, InvoiceContent, InvoiceForm, Payer, Reservation, Source};
use domain::GuestId;
use group::Turn;
use protocol::Timestamp;

use crate::Reservations;
use crate::state::GUESTS;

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
    let is_unproven = form == InvoiceForm::Automatic && !reservation.may_mail_typed_texts();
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

/// The time at which a new document is emailed, or `None` if it has no recipient.
pub(super) fn mailed_at(
    turn: &Turn<'_, Reservations>,
    reservation: &Reservation,
    payer: Payer,
    content: &InvoiceContent,
) -> Option<Timestamp> {
    let guest = |guest| turn.get(&GUESTS, &(reservation.hotel, guest));
    email_of(reservation, payer, content.form, guest).map(|_| content.issued_at)
}
