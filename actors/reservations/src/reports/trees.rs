//! The trees and indexes of `reports`: key, value and meaning.

use contracts::reservations::{Reservation, Status, StayStatus};
use domain::{Date, HotelId, ReservationId};
use group::Index;
use protocol::Timestamp;

use crate::booking::is_cancelled_at_portal;
use crate::records::RESERVATIONS;

group::trees!(
    /// A hotel's reservations that have ended with an amount still due.
    pub(crate) const OPEN_BALANCES: Index<(HotelId, ReservationId)> = Index::new(
        56,
        "reservations with an open balance",
        &RESERVATIONS.keys(|_, reservation| {
            let has_ended =
                !matches!(reservation.status(), Status::Held | Status::Confirmed | Status::CheckedIn);
            task_if(reservation, has_ended && reservation.totals().due > 0)
        }),
    );

    /// A hotel's reservations with an amount owed to the guest.
    pub(crate) const OWED_TO_GUESTS: Index<(HotelId, ReservationId)> = Index::new(
        75,
        "reservations with an amount owed to the guest",
        &RESERVATIONS.keys(|_, reservation| task_if(reservation, reservation.owed_by_staff() > 0)),
    )
    .version(2);

    /// A hotel's reservations with a refund from the bank's dashboard that staff has to explain.
    pub(crate) const UNEXPLAINED_REFUNDS: Index<(HotelId, ReservationId)> = Index::new(
        206,
        "reservations with an unexplained refund",
        &RESERVATIONS.keys(|_, reservation| task_if(reservation, reservation.unexplained_refunds() > 0)),
    );

    /// The reservations of a hotel whose guests still need a mail that was held back.
    pub(crate) const UNSENT_MAILS: Index<(HotelId, ReservationId)> = Index::new(
        161,
        "reservations with unsent mails",
        &RESERVATIONS.keys(|_, reservation| {
            let is_open =
                reservation.correspondence.has_unsent_mail && reservation.booker.erased_at.is_none();
            task_if(reservation, is_open && reservation.status().takes_rooms())
        }),
    );

    /// The reservations of a hotel with a mail whose address was refused, by the last day of that task.
    pub(crate) const UNDELIVERABLE_MAILS: Index<(HotelId, Date, ReservationId)> = Index::new(
        163,
        "reservations with undeliverable mails",
        &RESERVATIONS.keys(|_, reservation| {
            let is_open =
                reservation.correspondence.has_undeliverable_mail && reservation.booker.erased_at.is_none();
            let (hotel, id) = task_if(reservation, is_open && reservation.status().takes_rooms())?;
            Some((hotel, reservation.dates().check_out().plus_days(7), id))
        }),
    );

    /// The reservations whose guests have the text on keys, and have cancelled or postponed that stay: by its last day, with the time of the mail.
    pub(crate) const EXPOSED_KEYS: Index<(HotelId, Date, ReservationId), Timestamp> = Index::new(
        162,
        "exposed keys",
        &RESERVATIONS.entries(|id, reservation| {
            let (at, until) = reservation.correspondence.keys_known?;
            let is_off = reservation.status() == Status::Cancelled || reservation.dates().check_in() >= until;
            (is_off && !reservation.origin.is_discarded).then_some(((reservation.hotel, until, *id), at))
        }),
    );

    /// The reservations of a hotel that have a payment with an open dispute.
    pub(crate) const DISPUTED: Index<(HotelId, ReservationId)> = Index::new(
        205,
        "disputed reservations",
        &RESERVATIONS.keys(|_, reservation| task_if(reservation, reservation.open_dispute().is_some())),
    );

    /// A hotel's reservations for which staff has to find out what the portal will pay.
    pub(crate) const PORTAL_QUESTIONS: Index<(HotelId, ReservationId)> = Index::new(
        152,
        "reservations with a question to their portal",
        &RESERVATIONS.keys(|_, reservation| task_if(reservation, reservation.has_portal_question())),
    );

    /// A hotel's reservations whose guests are in house, although their portal has cancelled.
    pub(crate) const CANCELLED_AT_PORTAL: Index<(HotelId, ReservationId)> = Index::new(
        154,
        "reservations in house that their portal has cancelled",
        &RESERVATIONS.keys(|_, reservation| {
            let is_in_house = reservation.all_stays().any(|(_, status)| status == StayStatus::InHouse);
            task_if(reservation, is_in_house && is_cancelled_at_portal(reservation))
        }),
    );

    /// A hotel's reservations with an amount to charge to a virtual card, by the first day for that.
    pub(crate) const VIRTUAL_CARDS: Index<(HotelId, Date, ReservationId)> = Index::new(
        153,
        "reservations with a virtual card to charge",
        &RESERVATIONS.keys(|id, reservation| {
            (!reservation.origin.is_discarded && reservation.due_from_virtual_card() > 0)
                .then(|| (reservation.hotel, reservation.virtual_card_from(), *id))
        }),
    );
);

/// The key of a reservation in a list of tasks, if it has that task. A discarded test booking has none.
fn task_if(reservation: &Reservation, has_task: bool) -> Option<(HotelId, ReservationId)> {
    (has_task && !reservation.origin.is_discarded).then_some((reservation.hotel, reservation.id))
}
