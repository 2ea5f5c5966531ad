//! A partner is a client that has booked, and may not read the hotel's reservations. It reads only the details that it has sent, and
//! the booking's state and price. Every answer and reply of the service passes through here. Events have no details of guests.
//!
//! A reservation lists the details that others have entered or changed, and keeps no copy of the partner's values, which an erasure
//! would have to find. So if a partner sends a phone number and the guest replaces it, the partner reads none.

use contracts::privacy::ERASED_ITEM;
use contracts::reservations::{
    Answer, FolioItem, Guest, GuestDetail, InvoiceStatus, InvoiceSubject, Owner, Refusal, Reply, Reservation,
    Stay, StayState,
};
use contracts::{role_at, scope, staff_may};
use domain::ReservationId;
use group::View;
use protocol::Principal;

use crate::records::RESERVATIONS;

/// A reservation always has a name.
const WITHHELD_NAME: &str = "Guest";

/// Notes who has changed the details of a reservation that is being written.
pub(super) fn note_who_changed(caller: &Principal, before: Option<&Reservation>, after: &mut Reservation) {
    let Some(before) = before.filter(|before| matches!(before.booker.owner, Owner::Client(_))) else {
        return;
    };
    let (old, new) = (&before.booker, &after.booker);
    let mut changes = vec![
        (GuestDetail::Name, old.guest.name != new.guest.name),
        (GuestDetail::Email, old.guest.email != new.guest.email),
        (GuestDetail::Phone, old.guest.phone != new.guest.phone),
        (GuestDetail::Requests, old.requests != new.requests),
        (GuestDetail::Arrival, old.details.arrival != new.details.arrival),
        (GuestDetail::InvoiceAddress, old.details.invoice != new.details.invoice),
        (GuestDetail::Country, old.details.country != new.details.country),
    ];
    let has_new_name = |stay: &Stay| {
        let old = before.all_stays().find(|(old, _)| old.number == stay.number);
        old.and_then(|(old, _)| old.guest_name.as_ref()) != stay.guest_name.as_ref()
    };
    changes.extend(after.stays.iter().map(|stay| (GuestDetail::RoomGuest(stay.number), has_new_name(stay))));
    for (detail, _) in changes.into_iter().filter(|(_, is_changed)| *is_changed) {
        note(caller, after, detail);
    }
}

/// Notes that the caller has written a detail.
pub(super) fn note(caller: &Principal, reservation: &mut Reservation, detail: GuestDetail) {
    let booker = &mut reservation.booker;
    booker.withheld.retain(|known| *known != detail);
    if matches!(&booker.owner, Owner::Client(partner) if partner != caller.effective_subject()) {
        booker.withheld.push(detail);
    }
}

/// A partner that changes one of the guest's details sends the others back as it has read them. That must not remove them.
pub(super) fn keep_withheld(caller: &Principal, reservation: &Reservation, sent: &mut Guest) {
    let stored = &reservation.booker.guest;
    let is_withheld =
        |detail| reservation.booker.withheld.contains(&detail) && is_partner(caller, reservation);
    if is_withheld(GuestDetail::Name) && sent.name == WITHHELD_NAME {
        sent.name.clone_from(&stored.name);
    }
    if is_withheld(GuestDetail::Phone) && sent.phone.is_none() {
        sent.phone.clone_from(&stored.phone);
    }
}

pub(crate) fn limit_reply(caller: &Principal, reply: &mut Reply) {
    match reply {
        Reply::Reservation(reservation) => limit(caller, reservation),
        Reply::Changed(changed) => limit(caller, &mut changed.reservation),
        // The other replies with a guest's details are for staff.
        _ => {}
    }
}

pub(crate) fn limit_answer(view: &View<'_>, caller: &Principal, answer: &mut Answer) -> Result<(), Refusal> {
    match answer {
        Answer::Reservation(reservation) => limit(caller, reservation),
        Answer::Reservations(page) => page.items.iter_mut().for_each(|(_, listed)| limit(caller, listed)),
        Answer::NamedReservations(all) => all.iter_mut().for_each(|named| limit(caller, named)),
        Answer::Invoices(all) => all.retain(|invoice| may_read(view, caller, invoice)),
        Answer::Invoice(document) if !may_read(view, caller, &document.status) => {
            return Err(Refusal::NoSuchInvoice);
        }
        // It has the guest's secret link, which opens all that is withheld.
        Answer::GuestContact(contact) if booked_by(view, caller, contact.link.reservation).is_some() => {
            return Err(Refusal::NotTheGuest);
        }
        // The other answers with a guest's details are for staff and services.
        _ => {}
    }
    Ok(())
}

fn limit(caller: &Principal, reservation: &mut Reservation) {
    if is_partner(caller, reservation) {
        withhold(reservation);
        // It must not learn where the guest sleeps. Other rooms are provisional, and no response has them.
        let has_room = |stay: &&mut Stay| {
            stay.is_room_locked || matches!(stay.state, StayState::InHouse | StayState::Departed { .. })
        };
        for stay in reservation.stays.iter_mut().chain(&mut reservation.cancelled_stays).filter(has_room) {
            stay.nights.iter_mut().for_each(|night| night.room = None);
        }
    }
}

/// Whether the caller may read a stay's entry in the register.
pub(super) fn may_read_entry(caller: &Principal, reservation: &Reservation, stay: u16) -> bool {
    !is_partner(caller, reservation)
        || !reservation.booker.withheld.contains(&GuestDetail::Registration(stay))
}

/// Removes the texts that the partner has not sent.
pub(super) fn withhold(reservation: &mut Reservation) {
    let booker = &mut reservation.booker;
    for detail in &booker.withheld {
        match *detail {
            GuestDetail::Name if booker.erased_at.is_none() => {
                WITHHELD_NAME.clone_into(&mut booker.guest.name);
            }
            GuestDetail::Email => booker.guest.email = None,
            GuestDetail::Phone => booker.guest.phone = None,
            GuestDetail::Requests => booker.requests = None,
            GuestDetail::Arrival => booker.details.arrival = None,
            GuestDetail::InvoiceAddress => booker.details.invoice = None,
            GuestDetail::Country => booker.details.country = None,
            GuestDetail::RoomGuest(number) => {
                let stays = reservation.stays.iter_mut().chain(&mut reservation.cancelled_stays);
                stays.filter(|stay| stay.number == number).for_each(|stay| stay.guest_name = None);
            }
            GuestDetail::Name | GuestDetail::Registration(_) => {}
        }
    }
    reservation.correspondence.notes.clear();
    reservation.correspondence.messages.clear();
    for line in &mut reservation.folio.lines {
        if let FolioItem::Incidental { name, .. } = &mut line.item {
            ERASED_ITEM.clone_into(name);
        }
        (line.reference, line.reason) = (None, None);
    }
}

/// A partner reads an invoice only if it has sent its buyer's name and street. Any other has the guest's own address, or what the guest has consumed.
fn may_read(view: &View<'_>, caller: &Principal, status: &InvoiceStatus) -> bool {
    let content = &status.invoice.content;
    let own = match content.subject {
        InvoiceSubject::Reservation(id) if role_at(caller, content.hotel).is_none() => {
            booked_by(view, caller, id)
        }
        InvoiceSubject::Reservation(_) | InvoiceSubject::Company(_) => None,
    };
    let Some(mut own) = own else { return true };
    withhold(&mut own);
    own.booker.details.invoice.zip(status.invoice.buyer()).is_some_and(|(sent, buyer)| {
        // The address can be from the register or from staff, and a partner could send the guest's name afterwards.
        sent.name == buyer.name && sent.to_buyer("").address.street == buyer.address.street
    })
}

/// The reservation, if the caller is its partner. It is read only for clients.
fn booked_by(view: &View<'_>, caller: &Principal, id: ReservationId) -> Option<Reservation> {
    let Some(Owner::Client(_)) = Owner::of_subject(caller.effective_subject()) else { return None };
    view.get(&RESERVATIONS, &id).filter(|reservation| is_partner(caller, reservation))
}

fn is_partner(caller: &Principal, reservation: &Reservation) -> bool {
    matches!(&reservation.booker.owner, Owner::Client(partner) if partner == caller.effective_subject())
        && !staff_may(caller, reservation.hotel, scope::RESERVATIONS_READ)
}
