//! Anonymises the payments of a reservation. Unless their documents are kept, these lose their texts, and are then rendered from
//! the anonymised records. The failed payments of a deleted hold are deleted too.

use contracts::payments::{ErasePayer, HastenVacuum, HoldDeleted};
use contracts::reservations::Payer;
use domain::PaymentId;
use protocol::{Personal, Urgency};

use super::save;
use crate::Turn;
use crate::state::{FINDINGS, OF_RESERVATION, PAYMENTS, Record, Stage, TEXTS};

#[group::handler]
fn erase_payer(turn: &mut Turn<'_>, request: &ErasePayer) {
    erase_notes(turn, request);
    for ((_, id), ()) in turn.scan(&OF_RESERVATION, &request.reservation, usize::MAX) {
        let Some(before) = turn.get(&PAYMENTS, &id) else { continue };
        let is_meant = before.hotel().is_none_or(|hotel| hotel == request.hotel)
            && request.address.is_none_or(|address| before.has_address(address))
            && request.stay.is_none_or(|stay| before.payer == Some(Payer::Guest(stay)));
        if !is_meant {
            continue;
        }
        let mut record = before.clone();
        anonymise(&mut record, request.keeps_documents);
        // An erasure limited to one address or stay does not change the owner.
        if request.address.is_none() && request.stay.is_none() {
            disown(&mut record, &request.hotel.to_string());
        }
        if record != before {
            if record.is_erased {
                for nth in 0..=record.refund_receipts.len() as u32 {
                    turn.remove(&TEXTS, &(id, nth));
                }
            }
            record.version += 1;
            save(turn, &record);
            turn.request_vacuum(request.urgency);
        }
    }
}

/// Reconciliation skips the intents that have failed, so it does not bring these payments back. It compares all others with the bank,
/// so a charge or a saved card keeps its record.
#[group::handler]
fn hold_deleted(turn: &mut Turn<'_>, request: &HoldDeleted) {
    let HoldDeleted { reservation, hotel } = *request;
    let urgency = Urgency::Routine;
    for ((_, id), ()) in turn.scan(&OF_RESERVATION, &reservation, usize::MAX) {
        // A retrieval in progress may still report a charge.
        let is_over = |record: Record| record.stage == Stage::Failed && !record.checking;
        if turn.get(&PAYMENTS, &id).is_some_and(is_over) && !turn.has(&FINDINGS, &id) {
            turn.remove(&PAYMENTS, &id);
            turn.request_vacuum(urgency);
        }
    }
    let others =
        ErasePayer { reservation, hotel, address: None, stay: None, keeps_documents: false, urgency };
    erase_payer(turn, &others);
}

/// Removes staff notes from the reservation's findings. A finding may have no payment record, so this scans
/// all findings in the slot; there are few.
fn erase_notes(turn: &mut Turn<'_>, request: &ErasePayer) {
    let slot = request.reservation.slot();
    let mut after = PaymentId(slot.prefix(0));
    while let Some((id, mut finding)) = turn.scan_after(&FINDINGS, &(), &after, 1).pop()
        && id.slot() == slot
    {
        if finding.reservation == request.reservation && finding.note.take().is_some() {
            turn.put(&FINDINGS, &id, &finding);
            turn.request_vacuum(request.urgency);
        }
        after = id;
    }
}

pub(super) fn anonymise(record: &mut Record, keeps_documents: bool) {
    // An open payment keeps its return URL, because the bank still has to redirect the guest.
    let return_url = record.stage.is_open().then(|| record.return_url.clone());
    record.erase_keeping(keeps_documents);
    record.return_url = return_url.unwrap_or_default();
    record.is_erased |= !keeps_documents;
}

/// Transfers ownership of a payment from a guest's account or browser session to the hotel. Staff remain the
/// owners of payments that they recorded.
fn disown(record: &mut Record, hotel: &str) {
    let guest = record.reservation_owner().filter(|owner| owner.starts_with("usr_")).map(str::to_owned);
    let owners =
        std::iter::once(&mut record.owner).chain(record.payable.as_mut().map(|payable| &mut payable.owner));
    for owner in owners.filter(|owner| owner.starts_with("gst_") || guest.as_ref() == Some(owner)) {
        hotel.clone_into(owner);
    }
}

#[group::handler]
fn hasten_vacuum(turn: &mut Turn<'_>, _: HastenVacuum) {
    turn.hasten_vacuum();
}
