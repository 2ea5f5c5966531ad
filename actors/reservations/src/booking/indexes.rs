//! The indexes by which reservations are found.
//!
//! Every write of a reservation runs all its index functions twice, on the stored row and on the new one. Keep them cheap for holds.

use std::collections::BTreeSet;

use contracts::privacy::AddressHash;
use contracts::reservations::{
    BookingNumber, Owner, Reservation, RetentionPosition, Status, Stay, StayStatus, TimelineEvent,
};
use domain::{Date, HotelId, ReservationId};
use group::{Counter, Index};
use protocol::Timestamp;

use crate::booking::external;
use crate::booking::external::doubles;
use crate::booking::external::matching::Profile;
use crate::booking::lists::booking_index;
use crate::booking::privacy::holds;
use crate::booking::sale::{promotions, unpaid};
use crate::booking::trees::UnpaidRow;
use crate::records::{RESERVATIONS, guest_key, period, rank, short_hash};

group::trees!(
    /// The reservations of an owner, newest first: hash of the owner, status, [`rank`] of the creation, id. The value is the check-in
    /// date. One that has changed since is also under [`CHANGED`] in place of a status, with the rank of its last change.
    pub(crate) const BY_OWNER: Index<(u64, u8, u64, ReservationId), Date> = Index::new(
        36,
        "reservations by owner",
        &RESERVATIONS.entries(|id, reservation| {
            let owner = short_hash(&reservation.booker.owner.subject());
            let check_in = reservation.dates().check_in();
            let created_at = reservation.created_at();
            // Only the API lists by change, and neither for a guest session nor for a hotel as the owner.
            let has_token = matches!(reservation.booker.owner, Owner::Account(_) | Owner::Client(_));
            let has_changed = has_token && reservation.updated_at != created_at;
            let changed =
                has_changed.then(|| ((owner, CHANGED, rank(reservation.updated_at), *id), check_in));
            let by_status = ((owner, reservation.status() as u8, rank(created_at), *id), check_in);
            [by_status].into_iter().chain(changed)
        }),
    )
    .finished();

    /// The reservations of an owner that have a reference, newest first: hash of the owner, hash of the reference, [`rank`], id.
    pub(crate) const BY_REFERENCE: Index<(u64, u64, u64, ReservationId)> = Index::new(
        37,
        "reservations by reference",
        &RESERVATIONS.keys(|id, reservation| {
            let booker = &reservation.booker;
            let reference = booker.reference.as_ref().filter(|_| booker.erased_at.is_none())?;
            let owner = short_hash(&booker.owner.subject());
            Some((owner, short_hash(reference), rank(reservation.created_at()), *id))
        }),
    )
    .finished();

    /// Confirmed reservations and options by booking number. Two reservations can have the same number.
    pub(crate) const BY_NUMBER: Index<(u64, ReservationId)> = Index::new(
        47,
        "reservations by booking number",
        &RESERVATIONS.keys(|id, reservation| {
            (reservation.was_confirmed() || reservation.terms.option_until.is_some())
                .then(|| (BookingNumber::from(*id).0, *id))
        }),
    )
    .finished();

    /// The reservations from other systems, by the hash of their channel and their id there, present or former.
    pub(crate) const BY_EXTERNAL_ID: Index<(HotelId, u128), ReservationId> = Index::new(
        57,
        "reservations by external id",
        &RESERVATIONS.entries(|id, reservation| {
            let former = reservation.origin.portal.iter().flat_map(|record| &record.former_sources);
            let sources =
                former.chain([&reservation.origin.source]).filter(|source| source.external_id().is_some());
            sources.map(|source| (external::key(reservation.hotel, source), *id)).collect::<Vec<_>>()
        }),
    )
    .finished();

    /// Imports and portals' bookings, by the hashes of their numbers and their days of arrival. Each kind looks here for the other.
    pub(crate) const BY_LIKENESS: Index<(HotelId, u64, ReservationId)> = Index::new(
        213,
        "reservations by likeness",
        &RESERVATIONS.keys(|id, reservation| {
            let keys = Profile::is_listed(reservation).then(|| Profile::of(reservation).keys());
            keys.into_iter().flatten().map(|key| (reservation.hotel, key, *id)).collect::<Vec<_>>()
        }),
    )
    .finished();

    /// Confirmed reservations by the hash of a word of a guest's name and a period of the stay, until erasure. An import looks here
    /// for the doubles of its rows.
    pub(crate) const BY_NAME: Index<(HotelId, u64, ReservationId), doubles::Span> = Index::new(
        214,
        "reservations by name",
        &RESERVATIONS.entries(|_, reservation| doubles::by_name(reservation)),
    )
    .finished();

    /// A hotel's reservations that have been confirmed, in several [lists](booking_index): all of them, and those that
    /// match each filter. The value has the fields for a combination of filters.
    pub(crate) const BOOKING_LIST: Index<booking_index::Key, booking_index::BookingListRow> = Index::new(
        129,
        "list of bookings",
        &RESERVATIONS.entries(|_, reservation| booking_index::entries(reservation)),
    )
    .finished();

    /// A hotel's no-shows, by the time at which staff recorded them. An imported no-show has no such time.
    pub(crate) const NO_SHOWS: Index<(HotelId, Timestamp, ReservationId, u16)> = Index::new(
        84,
        "no-shows",
        &RESERVATIONS.keys(|id, reservation| {
            let absent = reservation.stays.iter().filter(|stay| stay.state.status() == StayStatus::NoShow);
            let key = |stay: &Stay| {
                let at = reservation.time_for(stay.number, TimelineEvent::NoShow)?;
                Some((reservation.hotel, at, *id, stay.number))
            };
            absent.filter_map(key).collect::<Vec<_>>()
        }),
    )
    .finished();

    /// Visitors' confirmed but unpaid rooms, by check-out date. The limits on unpaid bookings count them.
    pub(crate) const UNPAID: Index<(HotelId, Date, ReservationId), UnpaidRow> = Index::new(
        51,
        "unpaid reservations",
        &RESERVATIONS.entries(|_, reservation| {
            (reservation.status() == Status::Confirmed).then(|| unpaid::row(reservation, 0))?
        }),
    );

    /// The number of reservations that use a promotion code, by the code.
    pub(crate) const PROMOTION_USES: Counter<(HotelId, String)> = Index::counter(
        85,
        "uses of promotion codes",
        &RESERVATIONS.entries(|_, reservation| {
            let codes = promotions::used_by(reservation).into_iter();
            codes.map(|code| ((reservation.hotel, code.to_owned()), 1)).collect::<Vec<_>>()
        }),
    );

    /// Paid reservations by the time of their last change, for reconciliation with `payments`. Under a test clock that time can be
    /// in the future. The reservation is then compared once the server's clock reaches it.
    pub(crate) const PAID: Index<(Timestamp, ReservationId)> = Index::new(
        42,
        "paid reservations by change",
        &RESERVATIONS.keys(|id, reservation| reservation.was_paid().then_some((reservation.updated_at, *id))),
    )
    .finished();

    /// A hotel's reservations by each date on which their folio has a line.
    pub(crate) const FOLIO_DATES: Index<(HotelId, Date, ReservationId)> = Index::new(
        103,
        "folios by date",
        &RESERVATIONS.keys(|id, reservation| {
            let dates = reservation.folio.lines.iter().map(|line| line.date);
            dates.map(|date| (reservation.hotel, date, *id)).collect::<BTreeSet<_>>()
        }),
    )
    .finished();

    /// A hotel's reservations with an outstanding payment request.
    pub(crate) const PAYMENT_REQUESTED: Index<(HotelId, ReservationId)> = Index::new(
        52,
        "reservations with a payment request",
        &RESERVATIONS.keys(|id, reservation| {
            (!reservation.origin.is_discarded && reservation.payment_request().is_some())
                .then_some((reservation.hotel, *id))
        }),
    );

    /// Reservations by the [key](AddressHash::key) of each current or former email address, until it is erased. An unconfirmed
    /// reservation is also listed under the [`guest_key`] of the record that staff chose for it.
    pub(crate) const BY_PERSON: Index<(u64, ReservationId)> = Index::new(
        170,
        "reservations by person",
        &RESERVATIONS.keys(|id, reservation| {
            let emails = reservation.booker.former_emails.iter().chain([&reservation.booker.guest.email]);
            let addresses = emails.flatten().map(|email| AddressHash::of(email).key());
            let picked = reservation.booker.guest_id.filter(|_| !reservation.was_confirmed()).map(guest_key);
            addresses.chain(picked).map(|key| (key, *id)).collect::<Vec<_>>()
        }),
    )
    .finished();

    /// Reservations by the [key](AddressHash::key) of their [`mailed_address`], newest first: key, [`rank`] of the creation, id.
    pub(crate) const BY_ADDRESS: Index<(u64, u64, ReservationId)> = Index::new(
        174,
        "reservations by address",
        &RESERVATIONS.keys(|id, reservation| {
            Some((mailed_address(reservation)?.key(), rank(reservation.created_at()), *id))
        }),
    )
    .finished();

    /// Reservations whose personal data has a retention [`period`], by the day on which it starts.
    pub(crate) const RETENTION: Index<RetentionPosition, HotelId> = Index::new(
        172,
        "personal data by retention",
        &RESERVATIONS.entries(|id, reservation| {
            retention(reservation).map(|(period, since)| ((period, since, id.0), reservation.hotel))
        }),
    )
    .finished();
);

/// See [`BY_OWNER`].
pub(crate) const CHANGED: u8 = u8::MAX;

/// The guest's present address, once the reservation is confirmed or offered. Anybody can make a hold with any address.
pub(crate) fn mailed_address(reservation: &Reservation) -> Option<AddressHash> {
    let is_mailed = reservation.was_confirmed() || reservation.terms.option_until.is_some();
    is_mailed.then(|| reservation.booker.guest.address())?
}

/// The kind of a reservation's retention period, and its first day.
fn retention(reservation: &Reservation) -> Option<(u8, Date)> {
    if reservation.booker.erased_at.is_some() && !holds::is_abandoned(reservation) {
        reservation.has_invoice().then(|| (period::DOCUMENTS, reservation.last_document_date()))
    } else if reservation.was_confirmed() {
        Some((period::STAY, reservation.dates().check_out()))
    } else {
        (reservation.status() != Status::Held).then(|| (period::HOLD, period::day(reservation.updated_at)))
    }
}
