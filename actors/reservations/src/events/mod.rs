//! Publishes changes to the event feed. [`versions`] derives the events of a reservation, and [`stays`] those
//! of its stays, with their [`doors`].

pub(crate) mod doors;
pub(crate) mod stays;
pub(crate) mod versions;

use contracts::events::{
    Change, EventObject, EventType, FolioChange, InvoiceChange, PostedLine, Publish, ReservationChange,
};
use contracts::payments::BankMode;
use contracts::reservations::{InvoiceContent, Invoiced, Payer, Reservation, Room, Status};
use domain::{HotelId, Money};
use protocol::Timestamp;

use crate::Turn;
use crate::records::{BANK, HotelRow};

/// Publishes a hotel's events, in order. `at` is the time at the hotel.
pub(crate) fn publish(turn: &mut Turn<'_>, hotel: HotelId, at: Timestamp, changes: Vec<Change>) {
    let is_test = turn.get(&BANK, &0).is_some_and(BankMode::is_test);
    turn.emit(hotel.0, Publish { changes, at, is_test });
}

/// The events for a reservation that is being written. `before` is its stored status.
pub(crate) fn of_reservation(before: Option<Status>, reservation: &Reservation) -> Vec<Change> {
    let status = reservation.status();
    let entered = match status {
        Status::Held => None,
        Status::Confirmed => Some(EventType::ReservationConfirmed),
        Status::CheckedIn => Some(EventType::ReservationCheckedIn),
        Status::CheckedOut => Some(EventType::ReservationCheckedOut),
        Status::Expired => Some(EventType::ReservationExpired),
        Status::Cancelled => Some(EventType::ReservationCancelled),
        Status::NoShow => Some(EventType::ReservationNoShow),
    };
    let kinds = match before {
        None => {
            // An imported stay was confirmed before it began.
            let has_begun = matches!(status, Status::CheckedIn | Status::CheckedOut | Status::NoShow);
            [
                Some(EventType::ReservationCreated),
                has_begun.then_some(EventType::ReservationConfirmed),
                entered,
            ]
        }
        Some(before) => {
            [Some(entered.filter(|_| before != status).unwrap_or(EventType::ReservationUpdated)), None, None]
        }
    };
    let change = |kind| Change {
        kind,
        object: EventObject::Reservation(Box::new(ReservationChange::from(reservation))),
    };
    kinds.into_iter().flatten().map(change).collect()
}

/// The events for the folio lines after the first `known`. Lines paid by a room's guest go into a separate
/// event, which only staff receive.
pub(crate) fn of_folio(reservation: &Reservation, known: usize) -> Vec<Change> {
    let lines = (1..).zip(&reservation.folio.lines).skip(known);
    let (of_guests, others): (Vec<_>, Vec<_>) = lines
        .map(|(number, line)| PostedLine::new(number, line))
        .partition(|line| line.payer.stay().is_some());
    let change = |lines: Vec<PostedLine>| {
        let folio = FolioChange {
            reservation: reservation.id,
            hotel: reservation.hotel,
            owner: owner_for(reservation, lines.first()?.payer),
            balance: Money::new(reservation.folio.balance(), reservation.currency),
            lines,
            is_test: reservation.origin.is_test(),
        };
        Some(Change { kind: EventType::FolioLinesPosted, object: EventObject::Folio(Box::new(folio)) })
    };
    [others, of_guests].into_iter().filter_map(change).collect()
}

/// The owner who receives the events for a payer's lines and invoices. Empty if the payer is a room's guest.
fn owner_for(reservation: &Reservation, payer: Payer) -> String {
    if payer.stay().is_some() { String::new() } else { reservation.booker.owner.subject().into_owned() }
}

/// The event of one of the documents of `invoiced`.
pub(crate) fn of_invoice(
    is_new: bool,
    content: InvoiceContent,
    invoiced: &Invoiced,
    open: i64,
    reservation: &Reservation,
) -> Change {
    let invoice = InvoiceChange {
        id: content.id,
        hotel: content.hotel,
        subject: content.subject,
        owner: owner_for(reservation, reservation.payer_of_invoice(invoiced)),
        number: content.number,
        issued_on: content.issued_on,
        due_on: content.due_on,
        currency: content.currency,
        total: content.total,
        paid: content.paid,
        open,
        folio_lines: invoiced.lines.clone(),
        cancels: content.cancels.map(|cancelled| cancelled.id),
        credit_note: invoiced.credit_note.as_ref().map(|note| note.id).filter(|note| *note != content.id),
        is_test: content.is_test,
        updated_at: invoiced.updated_at,
    };
    let kind = if is_new { EventType::InvoiceCreated } else { EventType::InvoiceUpdated };
    Change { kind, object: EventObject::Invoice(Box::new(invoice)) }
}

/// The event of a numbered room.
pub(crate) fn of_room(kind: EventType, room: &Room) -> Change {
    Change { kind, object: EventObject::Room(Box::new(room.into())) }
}

/// The event of a hotel that is written.
pub(crate) fn hotel_change(row: &HotelRow) -> Change {
    let kind = if row.version == 1 { EventType::HotelCreated } else { EventType::HotelUpdated };
    let HotelRow { version, hotel, .. } = row;
    let reference = hotel.reference.clone();
    let active = hotel.active;
    Change { kind, object: EventObject::Hotel { hotel: hotel.id, version: *version, reference, active } }
}
