//! Keeps the [`Mandate`] of a saved card, and logs each charge.

use contracts::events::{LoggedCharge, RecordSecurityEntry, SecurityKind};
use contracts::reservations::{FolioItem, Mandate, Payer, Reservation};
use contracts::scope;
use domain::{Money, PaymentId};
use protocol::Principal;

use crate::Turn;

/// The guest agrees to the reservation as it is now.
pub(in crate::booking) fn agree(reservation: &mut Reservation) {
    let total = reservation.booked_total();
    let former = reservation.dues.mandate.take().unwrap_or_default();
    let unpaid = if reservation.was_confirmed() {
        reservation.due_without_incidentals()
    } else {
        let at_hotel = reservation.parts.iter().flat_map(|part| &part.taxes_at_hotel);
        total + at_hotel.map(|tax| tax.amount).sum::<i64>()
    };
    reservation.dues.mandate = Some(Box::new(Mandate {
        unpaid,
        fees: reservation.folio.sum_of(Payer::Booker, FolioItem::is_fee),
        fee_steps: reservation.fee_quote().fee_steps(),
        night_price: total / i64::from(reservation.dates().length()),
        ..*former
    }));
}

/// The stay has changed. The guest has agreed to that, unless staff has made the change. Only a guest's change waits for a payment.
pub(in crate::booking) fn stay_changed(turn: &Turn<'_>, reservation: &mut Reservation) {
    let Some(mandate) = &reservation.dues.mandate else { return };
    if is_by_owner(turn, reservation) || !(is_by_staff(turn, reservation) || mandate.is_link_redirected) {
        agree(reservation);
    }
}

/// The secret link goes to another address.
pub(in crate::booking) fn address_changed(turn: &Turn<'_>, reservation: &mut Reservation) {
    let is_redirected = !is_by_owner(turn, reservation);
    if is_redirected && !reservation.was_confirmed() {
        // The guest may still enter a card. Without one, a mandate allows no charge.
        reservation.dues.mandate.get_or_insert_default();
    }
    if let Some(mandate) = &mut reservation.dues.mandate {
        mandate.is_link_redirected = is_redirected;
    }
}

/// The card is charged an amount of at most [`Reservation::chargeable`].
pub(in crate::booking) fn ordered(
    turn: &mut Turn<'_>,
    reservation: &mut Reservation,
    payment: PaymentId,
    amount: i64,
) {
    let incidentals = (amount - reservation.chargeable_for_stay()).max(0);
    if let Some(mandate) = &mut reservation.dues.mandate {
        mandate.ordered.push((payment, incidentals));
    }
    log_charge(turn, reservation, payment, amount);
}

/// The payment that has saved the card, if the caller may pay the pending change with it.
pub(in crate::booking) fn card_for_change(turn: &Turn<'_>, reservation: &Reservation) -> Option<PaymentId> {
    let card = reservation.card_for_change(is_by_owner(turn, reservation))?;
    let is_guest =
        crate::frame::access::has_guest_rights(turn.caller(), reservation) && !is_by_staff(turn, reservation);
    is_guest.then_some(card.payment)
}

/// Enters a charge of the saved card into the security log.
pub(in crate::booking) fn log_charge(
    turn: &mut Turn<'_>,
    reservation: &Reservation,
    payment: PaymentId,
    amount: i64,
) {
    let service = Principal::service("reservations");
    let actor = if is_by_staff(turn, reservation) { turn.caller() } else { &service };
    let amount = Money::new(amount, reservation.currency);
    let entry = RecordSecurityEntry {
        hotel: Some(reservation.hotel),
        charge: Some(LoggedCharge { reservation: reservation.id, payment, amount }),
        ..RecordSecurityEntry::new(SecurityKind::CardCharged, actor, turn.now())
    };
    turn.emit(entry.key(), entry);
}

/// A payment has ended, and `amount` of it is on the folio. An amount that was paid in any way cannot be charged again.
pub(in crate::booking) fn settle(reservation: &mut Reservation, payment: PaymentId, amount: i64) {
    let due = (amount > 0).then(|| reservation.due_without_incidentals());
    let Some(mandate) = &mut reservation.dues.mandate else { return };
    if let Some((_, incidentals)) = mandate.ordered.iter().rfind(|(id, _)| *id == payment) {
        let incidentals = amount.min(*incidentals);
        mandate.incidentals += incidentals;
        mandate.unpaid = (mandate.unpaid - (amount - incidentals)).max(0);
    }
    mandate.ordered.retain(|(id, _)| *id != payment);
    let covered = due.map_or(0, |due| (mandate.unpaid - due).max(0));
    mandate.unpaid -= covered;
    for received in reservation.billing.payments.iter_mut().filter(|received| received.id == payment) {
        received.of_mandate += covered;
    }
}

fn is_by_owner(turn: &Turn<'_>, reservation: &Reservation) -> bool {
    reservation.booker.owner.is(turn.caller().effective_subject())
}

fn is_by_staff(turn: &Turn<'_>, reservation: &Reservation) -> bool {
    let may = |scope| contracts::staff_may(turn.caller(), reservation.hotel, scope);
    may(scope::BILLING_WRITE) || may(scope::DESK_WRITE)
}
