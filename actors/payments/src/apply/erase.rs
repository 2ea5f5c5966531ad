//! Anonymises the payments of a reservation. Documents are drawn from these records, so they are anonymised as well.

use contracts::payments::{ErasePayer, RefundReason};
use contracts::privacy::ERASED_NAME;

use super::{T, save};
use crate::state::{BY_OWNER, OF_RESERVATION, PAYMENTS, Record};

pub(super) fn erase_payer(turn: &mut T<'_>, request: &ErasePayer) {
    for ((_, id), ()) in turn.scan(&OF_RESERVATION, &request.reservation, usize::MAX) {
        let Some(before) = turn.get(&PAYMENTS, &id) else { continue };
        let is_meant = before.hotel().is_none_or(|hotel| hotel == request.hotel)
            && request.address.is_none_or(|address| before.has_address(address));
        if !is_meant {
            continue;
        }
        let mut record = before.clone();
        anonymise(&mut record, request.keeps_documents);
        // With an address, the reservation keeps its owner.
        if request.address.is_none() {
            disown(turn, &mut record, &request.hotel.to_string());
        }
        if record != before {
            record.version += 1;
            save(turn, &record);
            turn.request_vacuum();
        }
    }
}

pub(super) fn anonymise(record: &mut Record, keeps_documents: bool) {
    if !record.stage.is_open() {
        record.return_url.clear();
    }
    record.address_at_bank = None;
    record.card = None;
    record.payable.iter_mut().for_each(|payable| payable.guest_email.clear());
    for refund in &mut record.refunds {
        refund.settled_otherwise.iter_mut().for_each(String::clear);
    }
    if keeps_documents {
        return;
    }
    record.is_erased = true;
    record.method = None;
    if let Some(payable) = &mut record.payable {
        ERASED_NAME.clone_into(&mut payable.guest_name);
        payable.guest_language.clear();
    }
    for refund in &mut record.refunds {
        if let RefundReason::Requested(words) = &mut refund.reason {
            words.clear();
        }
    }
}

/// Gives the payment of an account or a browser to its hotel. Staff who have recorded a payment stay.
fn disown(turn: &mut T<'_>, record: &mut Record, hotel: &str) {
    let guest = record.reservation_owner().filter(|owner| owner.starts_with("usr_")).map(str::to_owned);
    let owners =
        std::iter::once(&mut record.owner).chain(record.payable.as_mut().map(|payable| &mut payable.owner));
    for owner in owners.filter(|owner| owner.starts_with("gst_") || guest.as_ref() == Some(owner)) {
        turn.remove(&BY_OWNER, &(std::mem::replace(owner, hotel.to_owned()), record.created_at, record.id));
        turn.put(&BY_OWNER, &(hotel.to_owned(), record.created_at, record.id), &());
    }
}
