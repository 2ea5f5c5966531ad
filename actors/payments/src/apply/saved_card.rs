//! Reports saved cards to `reservations`, and charges them later.

use contracts::reservations::{CardSaved, ChargePostponed, SavedCard};
use domain::PaymentId;

use super::{fail, pass, save, unmatched};
use crate::Turn;
use crate::state::{OPEN, PAYMENTS, Record, Stage, TimelineEvent};

/// Reports a successful payment's card to `reservations`, if saving it was requested and the bank has done
/// so.
pub(super) fn report(turn: &mut Turn<'_>, record: &mut Record, ends_payment: bool) {
    let Some(card) = record.card.as_ref().filter(|_| record.saves_card()) else { return };
    let label = record.method.clone().unwrap_or_else(|| "Card".to_owned());
    let card = SavedCard { payment: record.id, label, fingerprint: card.fingerprint };
    turn.emit(record.reservation.0, CardSaved { reservation: record.reservation, card, ends_payment });
    record.record(turn.now(), TimelineEvent::CardSaved);
}

/// Completes a zero-amount payment whose SetupIntent has succeeded. If the payment has already failed, the
/// card is not used.
pub(super) fn set_up(turn: &mut Turn<'_>, mut record: Record) {
    if !record.stage.is_open() || record.card.is_none() {
        return fail::fail(turn, record, "bank_refused");
    }
    record.stage = Stage::CardSaved;
    record.redirect_url = None;
    record.succeeded_at = Some(turn.now());
    report(turn, &mut record, true);
    save(turn, &record);
}

/// Abandons a charge that might duplicate a lost one. `reservations` requests it again if it is still due.
pub(super) fn postpone(turn: &mut Turn<'_>, record: Record) {
    let reservation = record.reservation;
    let payment = record.id;
    // Sent first, so that the failure event finds no charge in progress.
    turn.emit(reservation.0, ChargePostponed { reservation, payment });
    fail::fail(turn, record, "charge_postponed");
}

/// Gives a guest's payment the card and the account of the payment `card`. Returns whether that card can be charged now.
pub(super) fn choose(turn: &Turn<'_>, record: &mut Record, card: PaymentId) -> bool {
    let saved = turn.get(&PAYMENTS, &card).filter(|saved| saved.reservation == record.reservation);
    let saved = saved.filter(|saved| !pass::is_set_back(turn) && !super::account::is_unread(turn, saved));
    let Some(Record { card: Some(card), account, .. }) = saved else { return false };
    record.payment_method.clone_from(&card.payment_method);
    record.card = Some(card);
    record.account = account;
    true
}

/// Turns `new` into an off-session charge of the card saved by the payment `card`, in the same account.
///
/// If the charge cannot be made now, this notifies `reservations` and returns `None`. A late request is
/// postponed, because `reservations` has to check again that the amount is still due.
pub(super) fn charge(
    turn: &mut Turn<'_>,
    new: Record,
    card: PaymentId,
    key: u32,
    is_late: bool,
) -> Option<Record> {
    let reservation = new.reservation;
    let payment = new.id;
    let saved = turn.get(&PAYMENTS, &card).filter(|saved| saved.reservation == reservation);
    if is_late
        || pass::is_set_back(turn)
        || saved.as_ref().is_some_and(|saved| super::account::is_unread(turn, saved))
    {
        turn.emit(reservation.0, ChargePostponed { reservation, payment });
        return None;
    }
    let Some(Record { card: Some(card), owner, method, account, .. }) =
        saved.filter(|_| !turn.has(&OPEN, &reservation) && !unmatched::has_money(turn, reservation))
    else {
        fail::report(turn, reservation, payment);
        return None;
    };
    Some(Record {
        payment_method: card.payment_method.clone(),
        owner,
        method,
        card: Some(card),
        account,
        is_off_session: true,
        charge_key: Some(key),
        ..new
    })
}
