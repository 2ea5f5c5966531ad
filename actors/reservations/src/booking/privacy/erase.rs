//! Anonymises reservations. [`Personal`] determines which texts are erased. Dates, rooms and amounts are
//! kept.

use contracts::payments::ErasePayer;
use contracts::privacy::{AddressHash, Retention};
use contracts::reservations::{
    Collection, EraseGuest, ErasureCause, ErasureObstacle, FolioLine, InvoiceForm, Invoiced, Owner, Payer,
    RefundStatus, Reply, RequestVacuum, Reservation, Status, Stay, StayStatus,
};
use contracts::search::EraseReview;
use domain::{Date, GuestId};
use protocol::{Personal, Timestamp, Urgency};

use super::holds;
use crate::booking::links::replace_link;
use crate::booking::{find, register, save};
use crate::guests::trees::GUESTS;
use crate::records::{BLOCKS, COMPANIES, INVOICES, period};
use crate::{Turn, frame, guests};

/// How much of a reservation is erased.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Extent {
    FormerAddress(AddressHash),
    /// A guest who occupies some of the rooms but is not the booker.
    Rooms(GuestId),
    /// One person in the guest register.
    Registered(GuestId),
    /// All personal data except that on invoices and receipts.
    Guest,
    Everything,
}

/// The extent of a guest's erasure request. `None` if the reservation has none of their data.
pub(super) fn requested(reservation: &Reservation, cause: ErasureCause) -> Option<Extent> {
    let has =
        |address: Option<AddressHash>| address.is_some() && address == reservation.booker.guest.address();
    if cause.hotel() != Some(reservation.hotel) {
        return None;
    }
    match cause {
        ErasureCause::Request { address, account, .. } => {
            if has(address) || account.is_some_and(|user| reservation.booker.owner.is(&user.to_string())) {
                return Some(Extent::Guest);
            }
            address
                .filter(|address| {
                    reservation.booker.former_emails.iter().flatten().any(|email| address.matches(email))
                })
                .map(Extent::FormerAddress)
        }
        ErasureCause::Record { guest, address, .. } => {
            // Two guest records can share an address, so the address is compared only if there is no record.
            if reservation.booker.guest_id.map_or_else(|| has(address), |own| own == guest) {
                return Some(Extent::Guest);
            }
            (!rooms_of(reservation, guest).is_empty()).then_some(Extent::Rooms(guest))
        }
        ErasureCause::Registered { person, .. } => Some(Extent::Registered(person)),
        ErasureCause::Retention(_) => None,
    }
}

/// The numbers of a guest's stays, including cancelled ones.
pub(super) fn rooms_of(reservation: &Reservation, guest: GuestId) -> Vec<u16> {
    let stays = reservation.all_stays().filter(|(stay, _)| stay.guest_id == Some(guest));
    stays.map(|(stay, _)| stay.number).collect()
}

/// The obstacle while one of these stays is to come or in progress.
pub(super) fn open_stay(reservation: &Reservation, rooms: &[u16], today: Date) -> Option<ErasureObstacle> {
    let open = reservation.all_stays().filter(|(stay, status)| {
        rooms.contains(&stay.number) && matches!(status, StayStatus::Expected | StayStatus::InHouse)
    });
    let last = open.map(|(stay, _)| stay.check_out()).max();
    last.filter(|last| today <= *last).map(|check_out| ErasureObstacle::Stay { check_out })
}

pub(super) fn obstacle_of_rooms(
    reservation: &Reservation,
    rooms: &[u16],
    today: Date,
) -> Option<ErasureObstacle> {
    let is_owed = |payer: Payer| {
        let mut own = reservation.billing.payments.iter().filter(|payment| payment.payer == payer);
        reservation.folio.sum_of(payer, |_| true) < 0 || own.any(|payment| payment.refunds.failed > 0)
    };
    let refund = rooms.iter().copied().map(Payer::Guest).any(is_owed).then_some(ErasureObstacle::RefundOwed);
    open_stay(reservation, rooms, today).or(refund)
}

pub(super) fn obstacle(reservation: &Reservation, today: Date) -> Option<ErasureObstacle> {
    let check_out = reservation.departure();
    let has_stay = match reservation.status() {
        Status::Held => true,
        // Not every hotel records the check-out.
        Status::Confirmed | Status::CheckedIn => today <= check_out,
        Status::CheckedOut | Status::Expired | Status::Cancelled | Status::NoShow => false,
    };
    let is_owed = |status| matches!(status, RefundStatus::Failed | RefundStatus::DueAtHotel);
    // The fee of a no-show is charged when the hotel's day ends.
    let will_be_charged = reservation.dues.card.is_some()
        && reservation.payment_request().is_none()
        && reservation.status() == Status::NoShow
        && reservation.currency.charge_limits().contains(&reservation.unpaid_fees());
    let is_charging = matches!(reservation.dues.collection, Some(Collection::Charging { .. }));
    if has_stay {
        Some(ErasureObstacle::Stay { check_out })
    } else if reservation.dues.open_payment.is_some() || will_be_charged || is_charging {
        Some(ErasureObstacle::PaymentInProgress)
    } else {
        reservation.refunds().any(|refund| is_owed(refund.status)).then_some(ErasureObstacle::RefundOwed)
    }
}

/// The extent of the data whose retention period has ended.
pub(super) fn past_retention(
    reservation: &Reservation,
    retention: Retention,
    now: Timestamp,
) -> Option<Extent> {
    let today = period::day(now);
    let is_over = if reservation.was_confirmed() {
        retention.stay_days > 0
            && today > reservation.dates().check_out().plus_days(retention.stay_days.into())
    } else {
        Retention::is_over(retention.hold_days, reservation.updated_at, now)
    };
    if reservation.booker.erased_at.is_none() || holds::is_abandoned(reservation) {
        return (is_over && obstacle(reservation, today).is_none()).then_some(Extent::Guest);
    }
    let kept_until = retention.invoice_kept_until(reservation.last_document_date());
    (reservation.has_invoice() && kept_until.is_some_and(|until| today > until)).then_some(Extent::Everything)
}

#[group::handler]
fn erase_guest(turn: &mut Turn<'_>, request: &EraseGuest) {
    let Some((mut reservation, now)) = frame::load(turn, request.reservation) else { return };
    let id = reservation.id;
    let (hotel, booker) = (reservation.hotel, reservation.booker.guest_id);
    let urgency = request.cause.urgency();
    let is_retention = matches!(request.cause, ErasureCause::Retention(_));
    let extent = match request.cause {
        ErasureCause::Retention(retention) => past_retention(&reservation, retention, now),
        cause => requested(&reservation, cause),
    };
    match extent {
        None => return,
        Some(_) if is_retention && holds::may_delete(turn, &reservation) => {
            return holds::delete(turn, &reservation);
        }
        Some(Extent::FormerAddress(address)) => {
            // Clear the entry but keep its place: queued mails refer to it by index.
            for email in &mut reservation.booker.former_emails {
                email.take_if(|email| address.matches(email));
            }
            let messages = reservation.correspondence.messages.iter_mut();
            messages
                .filter(|message| message.to.as_ref().is_some_and(|to| address.matches(to)))
                .for_each(Personal::erase);
        }
        Some(Extent::Rooms(guest)) => erase_rooms(turn, &mut reservation, guest),
        Some(Extent::Registered(person)) => {
            let has_changed = register::entries::erase_person(turn, &mut reservation, person);
            if !has_changed {
                return;
            }
        }
        Some(extent) => {
            let keeps_documents = extent == Extent::Guest && reservation.has_buyer_on_receipts();
            if extent == Extent::Everything {
                anonymise_invoices(turn, &mut reservation);
            }
            anonymise_simplified(turn, &mut reservation, |_| true);
            // The guest register has its own retention period, so only an erasure request removes its
            // entries.
            if !is_retention {
                register::entries::erase(turn, &reservation, None);
            }
            disown(&mut reservation);
            anonymise(&mut reservation, keeps_documents, now);
            turn.emit(
                id.0,
                ErasePayer { reservation: id, hotel, address: None, stay: None, keeps_documents, urgency },
            );
            if reservation.correspondence.review.is_some() {
                turn.emit(id.0, EraseReview { reservation: id, urgency });
            }
        }
    }
    save(turn, reservation, now);
    let record = if let ErasureCause::Record { guest, .. } = request.cause {
        Some(guest)
    } else {
        booker.filter(|_| is_retention)
    };
    if let Some(guest) = record {
        guests::erase::remove_unused(turn, hotel, guest, now);
    }
    turn.request_vacuum(urgency);
}

/// Erases the guest of some rooms, with their charge descriptions, messages, register entries and receipts.
fn erase_rooms(turn: &mut Turn<'_>, reservation: &mut Reservation, guest: GuestId) {
    let id = reservation.id;
    let hotel = reservation.hotel;
    let rooms = rooms_of(reservation, guest);
    let is_theirs = |payer: Payer| payer.stay().is_some_and(|stay| rooms.contains(&stay));
    register::entries::erase(turn, reservation, Some(rooms.as_slice()));
    let stays = reservation.stays.iter_mut().chain(&mut reservation.cancelled_stays);
    for stay in stays.filter(|stay| rooms.contains(&stay.number)) {
        stay.erase();
        stay.guest_id = None;
    }
    // Mails to an address that the guest shares with the booker are the booker's.
    let record = turn.get(&GUESTS, &(hotel, guest));
    let own = record.filter(|record| !record.details.guest().has_email_of(&reservation.booker.guest));
    let email = own.and_then(|record| record.details.email);
    for message in &mut reservation.correspondence.messages {
        let is_to_guest =
            email.as_ref().zip(message.to.as_ref()).is_some_and(|(email, to)| email.eq_ignore_ascii_case(to));
        if is_to_guest || is_theirs(message.payer) {
            message.erase();
        }
    }
    // A charge that was moved to this guest also has lines under its earlier payers.
    let is_paid = |line: &&FolioLine| is_theirs(line.payer);
    let paid: Vec<_> =
        reservation.folio.lines.iter().filter(is_paid).map(|line| (line.item.clone(), line.stay)).collect();
    for line in &mut reservation.folio.lines {
        if line.is_for(&rooms) || paid.iter().any(|(item, stay)| *item == line.item && *stay == line.stay) {
            line.erase();
        }
    }
    anonymise_simplified(turn, reservation, |line| line.is_for(&rooms) || is_theirs(line.payer));
    let keeps_documents = reservation.has_buyer_on_receipts();
    let urgency = Urgency::Request;
    for stay in rooms {
        turn.emit(
            id.0,
            ErasePayer { reservation: id, hotel, address: None, stay: Some(stay), keeps_documents, urgency },
        );
    }
}

fn anonymise(reservation: &mut Reservation, keeps_documents: bool, now: Timestamp) {
    reservation.erase_keeping(keeps_documents);
    reservation.billing.keeps_receipts = keeps_documents;
    // Saving then removes the guest records that have no other reservation.
    reservation.detach_guests();
    (reservation.dues.collection, reservation.booker.email_check.code) = (None, None);
    // Erase the hash of the review's text, but remember that there was a review.
    reservation.correspondence.review = reservation.correspondence.review.and(Some(0));
    if reservation.booker.erased_at.is_none() {
        reservation.booker.erased_at = Some(now);
        replace_link(reservation, now);
    }
}

/// Removes the recipients of a reservation's documents, and the descriptions of their incidentals.
fn anonymise_invoices(turn: &mut Turn<'_>, reservation: &mut Reservation) {
    // A company invoice is anonymised with the first of its reservations, whose retention period counts from
    // the invoice date.
    for invoiced in &mut reservation.billing.company_invoices {
        invoiced.is_anonymised = true;
        for document in std::iter::once(&invoiced.invoice).chain(&invoiced.credit_note) {
            crate::companies::ledger::anonymise(turn, document.id);
        }
    }
    reservation.billing.invoices.iter_mut().for_each(|invoiced| anonymise_documents(turn, invoiced));
}

/// Anonymises the simplified invoices that have a `wanted` line. They name no buyer, so their texts need not
/// be kept.
fn anonymise_simplified(
    turn: &mut Turn<'_>,
    reservation: &mut Reservation,
    wanted: impl Fn(&FolioLine) -> bool,
) {
    let Reservation { billing, folio, .. } = reservation;
    for invoiced in billing.invoices.iter_mut().filter(|one| one.form == InvoiceForm::Simplified) {
        if invoiced.lines.iter().filter_map(|number| folio.line(*number)).any(&wanted) {
            anonymise_documents(turn, invoiced);
        }
    }
}

fn anonymise_documents(turn: &mut Turn<'_>, invoiced: &mut Invoiced) {
    invoiced.is_anonymised = true;
    for document in invoiced.documents() {
        crate::guests::invoice_erasure::anonymise(turn, document.id);
    }
}

/// Transfers a reservation from an account or browser session to its hotel, because the owner's id would
/// identify the guest.
fn disown(reservation: &mut Reservation) {
    if !reservation.booker.owner.is_guest() {
        return;
    }
    let guest = std::mem::replace(&mut reservation.booker.owner, Owner::Hotel(reservation.hotel));
    for entry in &mut reservation.timeline {
        entry.by.take_if(|by| guest.is(by));
    }
}

/// Replaces the record in a stored reply with its current version if any of its data has been erased.
pub(crate) fn redact(turn: &Turn<'_>, reply: &mut Reply) {
    let stored = match reply {
        Reply::Reservation(reservation) => reservation,
        Reply::Posted(posted) => &mut posted.reservation,
        Reply::Changed(changed) => &mut changed.reservation,
        Reply::Invoice(status) => {
            if let Some(present) = turn.get(&INVOICES, &status.invoice.content.id) {
                status.invoice = present;
            }
            return;
        }
        // Staff erase a person's name from a company or a block by renaming it.
        Reply::Company(stored) => {
            let present = turn.get(&COMPANIES, &(stored.hotel, stored.id));
            if let Some(present) = present.filter(|present| present.details.name != stored.details.name) {
                *stored = present;
            }
            return;
        }
        Reply::Block(stored) => {
            let present = turn.get(&BLOCKS, &stored.id);
            if let Some(present) = present.filter(|present| present.details.name != stored.details.name) {
                *stored = present;
            }
            return;
        }
        Reply::Guest(record) => {
            guests::erase::redact(turn, record);
            return;
        }
        Reply::Done(())
        | Reply::CalendarOutcome(_)
        | Reply::NoteIndex(_)
        | Reply::RoomingList(_)
        | Reply::AccountEntry(_)
        | Reply::CashEntry(_)
        | Reply::Sale(_)
        | Reply::SentEnquiry(_)
        | Reply::Kept(_)
        | Reply::PaymentOpening(_)
        | Reply::OpenedPayments(_)
        | Reply::Imported(_)
        | Reply::ManagedHotel(_)
        | Reply::TestClock(_)
        | Reply::Room(_)
        | Reply::Rooms(_)
        | Reply::Recorded(_)
        | Reply::Amount(_)
        | Reply::PreparedRefund(_)
        | Reply::Deleted(_) => return,
    };
    let Some(mut present) = find(turn, stored.id) else {
        // Retention has deleted the hold.
        disown(stored);
        return anonymise(stored, false, turn.now());
    };
    let was_erased = |present: &Reservation| {
        let was_named = |stay: &Stay| {
            stored.all_stays().any(|(old, _)| old.number == stay.number && old.guest_name.is_some())
        };
        present.booker.erased_at.is_some()
            || present.booker.former_emails.contains(&None)
            || present.all_stays().any(|(stay, _)| stay.guest_name.is_none() && was_named(stay))
    };
    if was_erased(&present) {
        // The reply may have been the partner's.
        if matches!(present.booker.owner, Owner::Client(_)) {
            crate::booking::partner::withhold(&mut present);
        }
        *stored = present;
    }
}

#[group::handler]
fn request_vacuum(turn: &mut Turn<'_>, _: RequestVacuum) {
    turn.request_vacuum(protocol::Urgency::Request);
}
