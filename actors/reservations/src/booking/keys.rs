//! The mail with the hotel's text on keys and door codes. Anybody can book a room for tonight without paying, so the text waits until
//! the stay is [secured](is_secured), or until staff sends it. No other mail, page or response for guests has it.
//!
//! Each write of a reservation checks whether the mail is due, so that no way of paying can miss it. For example, a guest books
//! Friday at a rate that is paid at the hotel. On Wednesday at 9:00 the timer finds the stay unpaid. On Friday it is a task for staff,
//! until the guest pays by link: the turn that records the payment sends the mail.

use contracts::channels::ChannelPayment;
use contracts::reservations::{
    InvalidField, KeysObstacle, MessageRefusal, Refusal, Reservation, SendKeys, Status,
};
use domain::{Hotel, ReservationId, StayMail};
use protocol::Timestamp;

use crate::booking::{has_mail_text, is_active, queue_mail, register, require_status};
use crate::frame::zone;
use crate::hotel::mail_limits;
use crate::hotel::mail_limits::Wording;
use crate::records::RESERVATIONS;
use crate::{Occasion, Recipient, Turn, frame};

/// Whether the stay is paid, or guaranteed by a card, a portal or a company. It does not matter who has entered the booking:
/// anybody can phone, send an enquiry, or book at a portal without paying.
fn is_secured(reservation: &Reservation) -> bool {
    // Rooms below the smallest charge are free: nothing is due for them, and no card or company would pay.
    let price: i64 = reservation.nights().map(|night| night.price).sum();
    let has_price = price >= *reservation.currency.charge_limits().start();
    let has_money = reservation.was_paid() || reservation.folio.paid_elsewhere() > 0;
    let is_paid = has_money && reservation.totals().due_for_stay == 0;
    let portal = reservation.origin.portal.as_ref();
    let is_paid_to_portal = portal.is_some_and(|one| one.payment != ChannelPayment::AtHotel);
    // A payment is requested when the card has failed, or does not cover it.
    let has_card = reservation.dues.card.is_some() && reservation.payment_request().is_none();
    has_price
        && reservation.open_dispute().is_none()
        && (is_paid || is_paid_to_portal || has_card || reservation.is_billed_to_company())
}

fn is_unsent(reservation: &Reservation) -> bool {
    reservation.status() == Status::Confirmed && reservation.correspondence.keys_sent_at.is_none()
}

fn is_awaited(reservation: &Reservation) -> bool {
    is_unsent(reservation) && reservation.booker.guest.email.is_some()
}

/// Whether the hotel has a text that this guest has not been sent, and nobody has checked in yet.
pub(crate) fn is_withheld(reservation: &Reservation, hotel: &Hotel) -> bool {
    is_unsent(reservation) && hotel.mail_text(StayMail::Keys, &reservation.booker.details.language).is_some()
}

/// Why the text [is withheld](is_withheld) on the day of arrival.
pub(crate) fn obstacle(reservation: &Reservation) -> KeysObstacle {
    if reservation.booker.guest.email.is_none() {
        KeysObstacle::NoEmail
    } else if is_secured(reservation) {
        KeysObstacle::Missed
    } else {
        KeysObstacle::Unsecured
    }
}

/// Whether the text [is withheld](is_withheld) from a guest who can be mailed.
pub(super) fn is_pending(turn: &Turn<'_>, reservation: &Reservation) -> bool {
    is_awaited(reservation) && has_mail_text(turn, reservation, StayMail::Keys)
}

/// Sends the mail if a write has made it due. `before` is the stored version, and the caller stores `after`.
pub(super) fn mail_if_due(
    turn: &mut Turn<'_>,
    before: Option<&Reservation>,
    after: &mut Reservation,
    now: Timestamp,
) {
    if after.status() != Status::Confirmed {
        return;
    }
    // The mail is due again if the address or the check-in date changes.
    let is_reset = before.is_none_or(|before| {
        before.dates().check_in() != after.dates().check_in()
            || before.booker.guest.email != after.booker.guest.email
    });
    if is_reset {
        after.correspondence.keys_sent_at = None;
    }
    // The mail shares the timer of the invitation, which portals' bookings and invited guests lack.
    let is_new = is_reset || before.is_some_and(|before| before.status() != Status::Confirmed);
    if is_new && !register::is_invited(after) && is_pending(turn, after) {
        register::schedule(turn, after);
    }
    // An import mails nobody. So its bookings wait for the timer or for staff, until their portal sends them or staff enters it.
    if after.origin.source.external_id().is_none() || after.has_sender() || after.is_entered_by_hand() {
        send_if_due(turn, after, now);
    }
}

/// The time of the mail before arrival has come.
pub(super) fn wake(turn: &mut Turn<'_>, id: ReservationId) {
    let Some((mut reservation, now)) = frame::load(turn, id) else { return };
    if send_if_due(turn, &mut reservation, now) {
        turn.put(&RESERVATIONS, &id, &reservation);
    }
}

/// Staff releases the text, or sends it again.
#[group::handler]
fn send(turn: &mut Turn<'_>, request: SendKeys) -> Result<(), Refusal> {
    let (mut reservation, now) = frame::open(turn, &request)?;
    require_status(&reservation, is_active)?;
    if !has_mail_text(turn, &reservation, StayMail::Keys) {
        return Err(Refusal::Message(MessageRefusal::NoKeysText));
    }
    let email = reservation.booker.guest.email.as_deref().ok_or(Refusal::Invalid(InvalidField::NoEmail))?;
    mail_limits::count(turn, reservation.hotel, Wording::of_booking(&reservation), email)?;
    // No refusals below this line.
    mail(turn, &mut reservation, now);
    // Not a new version: the time appears in no response.
    turn.put(&RESERVATIONS, &reservation.id, &reservation);
    Ok(())
}

/// Returns whether the mail was sent. One that exceeds staff's daily limit stays withheld.
fn send_if_due(turn: &mut Turn<'_>, reservation: &mut Reservation, now: Timestamp) -> bool {
    let is_due = is_awaited(reservation)
        && now >= register::due_at(turn, reservation)
        // A guest who books the running night after midnight leaves on the same date.
        && zone::date_at(turn, &reservation.time_zone, now) <= reservation.dates().check_out()
        && is_secured(reservation)
        && has_mail_text(turn, reservation, StayMail::Keys)
        && mail_limits::admits(turn, reservation.hotel, Wording::of_booking(reservation), reservation.booker.guest.email.as_deref());
    if is_due {
        mail(turn, reservation, now);
    }
    is_due
}

fn mail(turn: &mut Turn<'_>, reservation: &mut Reservation, now: Timestamp) {
    reservation.correspondence.keys_sent_at = Some(now);
    reservation.correspondence.keys_known = Some((now, reservation.dates().check_out()));
    queue_mail(turn, reservation.id, Occasion::Keys { at: now }, Recipient::Guest);
}
