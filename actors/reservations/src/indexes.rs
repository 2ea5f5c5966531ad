//! The indexes of [`RESERVATIONS`]: each is a function of one reservation. Those of other trees follow their tree in
//! [`crate::state`].
//!
//! Every write of a reservation runs all these functions twice, on the stored row and on the new one. Keep them cheap for holds.

use std::collections::{BTreeMap, BTreeSet};

use contracts::payments::BankMode;
use contracts::privacy::AddressHash;
use contracts::reservations::{
    BookingItem, BookingNumber, Deadline, Owner, Reservation, RetentionPosition, Status, Stay, StayStatus,
    TimelineEvent,
};
use domain::{BlockId, CompanyId, Currency, Date, GuestId, HotelId, ReservationId, RoomId};
use group::{Counter, Index};
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

use crate::booking::external;
use crate::booking::external::matching::Profile;
use crate::booking::lists::booking_index;
use crate::booking::privacy::holds;
use crate::booking::sale::{promotions, unpaid};
use crate::books::adjustments;
use crate::guests::matching;
use crate::rooms::segments;
use crate::state::{RESERVATIONS, Segment, SegmentKey, UnpaidRow, guest_key, period, rank, short_hash};

group::trees!(
    /// The reservations of an owner, newest first: hash of the owner, status, [`rank`] of the creation, id. The value is the check-in
    /// date. One that has changed since is also under [`CHANGED`] in place of a status, with the rank of its last change.
    pub(crate) const BY_OWNER: Index<(u64, u8, u64, ReservationId), Date> = Index::new(
        36,
        "reservations by owner",
        &RESERVATIONS.entries(|id, found| {
            let owner = short_hash(&found.booker.owner.subject());
            let check_in = found.dates().check_in();
            let created_at = found.created_at();
            // Only the API lists by change, and neither a browser's session nor a hotel has a token for it.
            let has_token = matches!(found.booker.owner, Owner::Account(_) | Owner::Client(_));
            let has_changed = has_token && found.updated_at != created_at;
            let changed = has_changed.then(|| ((owner, CHANGED, rank(found.updated_at), *id), check_in));
            [((owner, found.status() as u8, rank(created_at), *id), check_in)].into_iter().chain(changed)
        }),
    )
    .finished();

    /// The reservations of an owner that have a reference, newest first: hash of the owner, hash of the reference, [`rank`], id.
    pub(crate) const BY_REFERENCE: Index<(u64, u64, u64, ReservationId)> = Index::new(
        37,
        "reservations by reference",
        &RESERVATIONS.keys(|id, found| {
            let reference = found.booker.reference.as_ref().filter(|_| found.booker.erased_at.is_none())?;
            Some((
                short_hash(&found.booker.owner.subject()),
                short_hash(reference),
                rank(found.created_at()),
                *id,
            ))
        }),
    )
    .finished();

    /// Confirmed reservations and options by booking number. Two reservations can have the same number.
    pub(crate) const BY_NUMBER: Index<(u64, ReservationId)> = Index::new(
        47,
        "reservations by booking number",
        &RESERVATIONS.keys(|id, found| {
            (found.was_confirmed() || found.terms.option_until.is_some())
                .then(|| (BookingNumber::from(*id).0, *id))
        }),
    )
    .finished();

    /// The reservations from other systems, by the hash of their channel and their id there, present or former.
    pub(crate) const BY_EXTERNAL_ID: Index<(HotelId, u128), ReservationId> = Index::new(
        57,
        "reservations by external id",
        &RESERVATIONS.entries(|id, found| {
            let former = found.origin.portal.iter().flat_map(|record| &record.former_sources);
            let sources =
                former.chain([&found.origin.source]).filter(|source| source.external_id().is_some());
            sources.map(|source| (external::key(found.hotel, source), *id)).collect::<Vec<_>>()
        }),
    )
    .finished();

    /// Imports and portals' bookings, by the hashes of their numbers and their days of arrival. Each kind looks here for the other.
    pub(crate) const BY_LIKENESS: Index<(HotelId, u64, ReservationId)> = Index::new(
        213,
        "reservations by likeness",
        &RESERVATIONS.keys(|id, found| {
            let keys = Profile::of_reservation(found).map(|profile| profile.keys()).unwrap_or_default();
            keys.into_iter().map(|key| (found.hotel, key, *id)).collect::<Vec<_>>()
        }),
    )
    .finished();

    /// A hotel's reservations that have been confirmed, by their status and the time of their last change.
    pub(crate) const BY_CHANGE: Index<(HotelId, u8, Timestamp, ReservationId)> = Index::new(
        102,
        "reservations by change",
        &RESERVATIONS.keys(|id, found| {
            found.was_confirmed().then(|| (found.hotel, found.status() as u8, found.updated_at, *id))
        }),
    )
    .finished();

    /// A hotel's reservations that have been confirmed, in several [lists](booking_index): all of them, and those that
    /// match each filter. The value has the fields for a combination of filters.
    pub(crate) const BOOKING_LIST: Index<booking_index::Key, booking_index::BookingListRow> =
        Index::new(129, "list of bookings", &RESERVATIONS.entries(|_, found| booking_index::entries(found)))
            .finished();

    /// A block's pick-ups, including holds until they end.
    pub(crate) const BY_BLOCK: Index<(BlockId, ReservationId)> = Index::new(
        158,
        "reservations by block",
        &RESERVATIONS.keys(|id, found| {
            let block = found.origin.block?;
            (found.was_confirmed() || found.status().takes_rooms()).then_some((block, *id))
        }),
    )
    .finished();

    /// A block's pick-ups that take rooms, by each of their [guest's hashes](crate::blocks::guest_limit::hashes).
    pub(crate) const BY_BLOCK_GUEST: Index<(BlockId, u64, ReservationId)> = Index::new(
        225,
        "pick-ups by guest",
        &RESERVATIONS.keys(|_, found| crate::blocks::guest_limit::keys(found)),
    )
    .finished();

    /// The charges of a block's pick-ups that go to a company, in minor units.
    pub(crate) const BILLED_BY_BLOCK: Counter<(BlockId, CompanyId)> = Index::counter(
        226,
        "charges of organisers",
        &RESERVATIONS.entries(|_, found| crate::blocks::prices::billed(found)),
    );

    /// A company's reservations that have been confirmed, by booked check-out date. The value is the check-in date.
    pub(crate) const BY_COMPANY: Index<(CompanyId, Date, ReservationId), Date> = Index::new(
        142,
        "reservations by company",
        &RESERVATIONS.entries(|id, found| {
            let company = found.billing.company.filter(|_| found.was_confirmed())?;
            let dates = found.dates();
            Some(((company, dates.check_out(), *id), dates.check_in()))
        }),
    )
    .finished();

    /// The reservations that a guest has booked or has a room in, by booked check-out date, from confirmation until erasure.
    pub(crate) const GUEST_RESERVATIONS: Index<(GuestId, Date, ReservationId)> = Index::new(
        128,
        "reservations of guests",
        &RESERVATIONS.keys(|id, found| {
            let key = |guest| (guest, found.dates().check_out(), *id);
            matching::linked_guests(found).into_iter().map(key).collect::<Vec<_>>()
        }),
    )
    .finished();

    /// A hotel's stays that have been confirmed, by status. In-house and departed stays are then sorted by their last day, and all
    /// others by check-in date.
    pub(crate) const STAYS: Index<StayKey, StayRow> =
        Index::new(110, "stays by status", &RESERVATIONS.entries(|_, found| stays(found)))
            .finished_if(|row| !matches!(row.status, StayStatus::Expected | StayStatus::InHouse));

    /// A hotel's no-shows, by the time at which staff recorded them. An imported no-show has no such time.
    pub(crate) const NO_SHOWS: Index<(HotelId, Timestamp, ReservationId, u16)> = Index::new(
        84,
        "no-shows",
        &RESERVATIONS.keys(|id, found| {
            let absent = found.stays.iter().filter(|stay| stay.state.status() == StayStatus::NoShow);
            let key = |stay: &Stay| {
                Some((found.hotel, found.time_for(stay.number, TimelineEvent::NoShow)?, *id, stay.number))
            };
            absent.filter_map(key).collect::<Vec<_>>()
        }),
    )
    .finished();

    /// The nights of confirmed stays, as runs of consecutive nights in one room. Keyed by the day after the last night, so that a
    /// scan for a date range starts at the first run that can overlap it.
    pub(crate) const SEGMENTS: Index<SegmentKey, Segment> = Index::new(
        54,
        "segments of stays",
        &RESERVATIONS.entries(|_, found| segments::of_reservation(found)),
    )
    .finished();

    /// The [`SEGMENTS`] of the stays in house: the room, the reservation, the number of the stay, and the day after the last night
    /// in this room.
    pub(crate) const OCCUPIED_ROOMS: Index<(RoomId, ReservationId, u16, Date)> = Index::new(
        111,
        "stays in house by room",
        &RESERVATIONS.keys(|_, found| {
            segments::of_reservation(found).into_iter().filter_map(|((_, until, id, stay), segment)| {
                Some((segment.room.filter(|_| segment.status == StayStatus::InHouse)?, id, stay, until))
            })
        }),
    );

    /// A hotel's open options and unpaid deposits: the hotel, the number of the [`Deadline`], its date, and the reservation.
    pub(crate) const DEADLINES: Index<(HotelId, u8, Date, ReservationId)> = Index::new(
        120,
        "deadlines",
        &RESERVATIONS.keys(|id, found| {
            let key =
                |deadline: Deadline| Some((found.hotel, deadline as u8, found.deadline(deadline)?, *id));
            key(Deadline::OfOption).or_else(|| key(Deadline::OfDeposit))
        }),
    );

    /// Visitors' confirmed but unpaid rooms, by check-out date. The limits on unpaid bookings count them.
    pub(crate) const UNPAID: Index<(HotelId, Date, ReservationId), UnpaidRow> = Index::new(
        51,
        "unpaid reservations",
        &RESERVATIONS
            .entries(|_, found| (found.status() == Status::Confirmed).then(|| unpaid::row(found, 0))?),
    );

    /// The number of reservations that use a promotion code, by the code.
    pub(crate) const PROMOTION_USES: Counter<(HotelId, String)> = Index::counter(
        85,
        "uses of promotion codes",
        &RESERVATIONS.entries(|_, found| {
            let codes = promotions::used_by(found).into_iter();
            codes.map(|code| ((found.hotel, code.to_owned()), 1)).collect::<Vec<_>>()
        }),
    );

    /// Paid reservations by the time of their last change, for reconciliation with `payments`. Under a test clock that time can be
    /// in the future. The reservation is then compared once the server's clock reaches it.
    pub(crate) const PAID: Index<(Timestamp, ReservationId)> = Index::new(
        42,
        "paid reservations by change",
        &RESERVATIONS.keys(|id, found| found.was_paid().then_some((found.updated_at, *id))),
    )
    .finished();

    /// A hotel's reservations by each date on which their folio has a line.
    pub(crate) const FOLIO_DATES: Index<(HotelId, Date, ReservationId)> = Index::new(
        103,
        "folios by date",
        &RESERVATIONS.keys(|id, found| {
            found.folio.lines.iter().map(|line| (found.hotel, line.date, *id)).collect::<BTreeSet<_>>()
        }),
    )
    .finished();

    /// The adjustments of a hotel's reservations, by the time of their posting.
    pub(crate) const ADJUSTMENTS: Index<adjustments::AdjustmentKey, adjustments::AdjustmentRow> = Index::new(
        238,
        "adjustments of reservations",
        &RESERVATIONS.entries(|_, found| adjustments::of_reservation(found)),
    )
    .finished();

    /// A hotel's reservations with an outstanding payment request.
    pub(crate) const PAYMENT_REQUESTED: Index<(HotelId, ReservationId)> = Index::new(
        52,
        "reservations with a payment request",
        &RESERVATIONS.keys(|id, found| {
            (!found.origin.is_discarded && found.payment_request().is_some()).then_some((found.hotel, *id))
        }),
    );

    /// A hotel's reservations that have ended with an amount still due.
    pub(crate) const OPEN_BALANCES: Index<(HotelId, ReservationId)> = Index::new(
        56,
        "reservations with an open balance",
        &RESERVATIONS.keys(|id, found| {
            let has_ended = !matches!(found.status(), Status::Held | Status::Confirmed | Status::CheckedIn);
            (has_ended && !found.origin.is_discarded && found.totals().due > 0).then_some((found.hotel, *id))
        }),
    );

    /// A hotel's reservations with an amount owed to the guest.
    pub(crate) const OWED_TO_GUESTS: Index<(HotelId, ReservationId)> = Index::new(
        75,
        "reservations with an amount owed to the guest",
        &RESERVATIONS.keys(|id, found| {
            let scheduled = found.billing.refund_due_at.map_or(0, |_| found.deferred_refund());
            (!found.origin.is_discarded && found.owed_to_guest() > scheduled).then_some((found.hotel, *id))
        }),
    );

    /// A hotel's reservations with a refund from the bank's dashboard that staff has to explain.
    pub(crate) const UNEXPLAINED_REFUNDS: Index<(HotelId, ReservationId)> = Index::new(
        206,
        "reservations with an unexplained refund",
        &RESERVATIONS.keys(|id, found| {
            (!found.origin.is_discarded && found.unexplained_refunds() > 0).then_some((found.hotel, *id))
        }),
    );

    /// The reservations of a hotel whose guests still need a mail that was held back.
    pub(crate) const UNSENT_MAILS: Index<(HotelId, ReservationId)> = Index::new(
        161,
        "reservations with unsent mails",
        &RESERVATIONS.keys(|id, found| {
            let is_open = found.correspondence.has_unsent_mail && found.booker.erased_at.is_none();
            (is_open && !found.origin.is_discarded && found.status().takes_rooms())
                .then_some((found.hotel, *id))
        }),
    );

    /// The reservations whose guests have the text on keys, and have cancelled or postponed that stay: by its last day, with the time of the mail.
    pub(crate) const EXPOSED_KEYS: Index<(HotelId, Date, ReservationId), Timestamp> = Index::new(
        162,
        "exposed keys",
        &RESERVATIONS.entries(|id, found| {
            let (at, until) = found.correspondence.keys_known?;
            let is_off = found.status() == Status::Cancelled || found.dates().check_in() >= until;
            (is_off && !found.origin.is_discarded).then_some(((found.hotel, until, *id), at))
        }),
    );

    /// The reservations of a hotel that have a payment with an open dispute.
    pub(crate) const DISPUTED: Index<(HotelId, ReservationId)> = Index::new(
        205,
        "disputed reservations",
        &RESERVATIONS.keys(|id, found| {
            (!found.origin.is_discarded && found.open_dispute().is_some()).then_some((found.hotel, *id))
        }),
    );

    /// Holds that ended unconfirmed but have a payment. They are in the books but not in [`BOOKING_LIST`], so an export finds them here.
    pub(crate) const PAID_TOO_LATE: Index<(HotelId, ReservationId)> = Index::new(
        249,
        "holds paid too late",
        &RESERVATIONS.keys(|id, found| {
            let has_lapsed = !found.status().takes_rooms() && !found.was_confirmed();
            (has_lapsed && !found.billing.payments.is_empty()).then_some((found.hotel, *id))
        }),
    );

    /// The reservations of a hotel with an invoice whose charges have changed.
    pub(crate) const OUTDATED_INVOICES: Index<(HotelId, ReservationId)> = Index::new(
        196,
        "reservations with an outdated invoice",
        &RESERVATIONS.keys(|id, found| found.has_outdated_invoice().then_some((found.hotel, *id))),
    );

    /// A hotel's reservations that lack an invoice which only staff can issue, by the day at whose end the first is due.
    pub(crate) const MISSING_INVOICES: Index<(HotelId, Date, ReservationId)> = Index::new(
        197,
        "reservations without an invoice",
        &RESERVATIONS.keys(|id, found| {
            let date = found.missing_invoices().into_iter().map(|missing| missing.date).min()?;
            Some((found.hotel, date, *id))
        }),
    );

    /// A hotel's stays that were neither checked in nor paid in full, by check-in date.
    pub(crate) const STAYS_IN_DOUBT: Index<(HotelId, Date, ReservationId, u16)> = Index::new(
        198,
        "stays in doubt",
        &RESERVATIONS.keys(|id, found| {
            let key = |stay: &Stay| (found.hotel, stay.check_in(), *id, stay.number);
            found.stays_in_doubt().into_iter().map(key).collect::<Vec<_>>()
        }),
    );

    /// Reservations with uninvoiced company charges, by the date of the first charge.
    pub(crate) const UNINVOICED: Index<(CompanyId, Date, ReservationId), UninvoicedRow> = Index::new(
        143,
        "uninvoiced charges of companies",
        &RESERVATIONS.entries(|_, found| uninvoiced(found)),
    );

    /// The open items of bookings with portals and agents, by the booking's last day. The value also has the currency and the test bank.
    pub(crate) const UNSETTLED: Index<(CompanyId, Date, ReservationId), UnsettledRow> = Index::new(
        151,
        "unsettled bookings of companies",
        &RESERVATIONS.entries(|id, found| {
            let entry = |item: BookingItem| {
                ((item.company, found.last_day(), *id), (item, found.currency, found.origin.test_bank))
            };
            found.open_booking_items().into_iter().map(entry).collect::<Vec<_>>()
        }),
    );

    /// A hotel's reservations for which staff has to find out what the portal will pay.
    pub(crate) const PORTAL_QUESTIONS: Index<(HotelId, ReservationId)> = Index::new(
        152,
        "reservations with a question to their portal",
        &RESERVATIONS.keys(|id, found| {
            (!found.origin.is_discarded && found.has_portal_question()).then_some((found.hotel, *id))
        }),
    );

    /// A hotel's reservations with an amount to charge to a virtual card, by the first day for that.
    pub(crate) const VIRTUAL_CARDS: Index<(HotelId, Date, ReservationId)> = Index::new(
        153,
        "reservations with a virtual card to charge",
        &RESERVATIONS.keys(|id, found| {
            (!found.origin.is_discarded && found.due_from_virtual_card() > 0)
                .then(|| (found.hotel, found.virtual_card_from(), *id))
        }),
    );

    /// Reservations by the [key](AddressHash::key) of each current or former email address, until it is erased. An unconfirmed
    /// reservation is also listed under the [`guest_key`] of the record that staff chose for it.
    pub(crate) const BY_PERSON: Index<(u64, ReservationId)> = Index::new(
        170,
        "reservations by person",
        &RESERVATIONS.keys(|id, found| {
            let emails = found.booker.former_emails.iter().chain([&found.booker.guest.email]);
            let addresses = emails.flatten().map(|email| AddressHash::of(email).key());
            let picked = found.booker.guest_id.filter(|_| !found.was_confirmed()).map(guest_key);
            addresses.chain(picked).map(|key| (key, *id)).collect::<Vec<_>>()
        }),
    )
    .finished();

    /// Reservations whose personal data has a retention [`period`], by the day on which it starts.
    pub(crate) const RETENTION: Index<RetentionPosition, HotelId> = Index::new(
        172,
        "personal data by retention",
        &RESERVATIONS.entries(|id, found| {
            retention(found).map(|(period, since)| ((period, since, id.0), found.hotel))
        }),
    )
    .finished();
);

/// See [`BY_OWNER`].
pub(crate) const CHANGED: u8 = u8::MAX;

/// See [`UNSETTLED`].
type UnsettledRow = (BookingItem, Currency, Option<BankMode>);

/// The hotel, the status, the date, the reservation, and the number of the stay.
pub(crate) type StayKey = (HotelId, u8, Date, ReservationId, u16);

/// See [`STAYS`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct StayRow {
    pub status: StayStatus,
    pub check_in: Date,
    /// For a day use, this is the day of arrival.
    pub last_day: Date,
}

fn stays(found: &Reservation) -> Vec<(StayKey, StayRow)> {
    let entry = |(stay, status): (&Stay, StayStatus)| {
        let check_in = stay.check_in();
        let last_day = found.last_day_of(stay);
        let date =
            if matches!(status, StayStatus::InHouse | StayStatus::Departed) { last_day } else { check_in };
        ((found.hotel, status as u8, date, found.id, stay.number), StayRow { status, check_in, last_day })
    };
    if found.was_confirmed() { found.all_stays().map(entry).collect() } else { Vec::new() }
}

/// See [`UNINVOICED`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct UninvoicedRow {
    /// The date of the last charge.
    pub last: Date,
    pub amount: i64,
    pub currency: Currency,
    /// [`BookingOrigin::test_bank`](contracts::reservations::BookingOrigin::test_bank).
    pub test_bank: Option<BankMode>,
}

fn uninvoiced(found: &Reservation) -> Vec<((CompanyId, Date, ReservationId), UninvoicedRow)> {
    let mut sums = BTreeMap::<CompanyId, (Date, Date, i64)>::new();
    for (company, _, line) in found.lines_on_account() {
        let (first, last, amount) = *sums.entry(company).or_insert((line.date, line.date, 0));
        sums.insert(company, (first.min(line.date), last.max(line.date), amount + line.amount));
    }
    let Reservation { id, currency, .. } = *found;
    let test_bank = found.origin.test_bank;
    let entry = |(company, (first, last, amount))| {
        ((company, first, id), UninvoicedRow { last, amount, currency, test_bank })
    };
    sums.into_iter().map(entry).collect()
}

/// The kind of a reservation's retention period, and its first day.
fn retention(found: &Reservation) -> Option<(u8, Date)> {
    if found.booker.erased_at.is_some() && !holds::is_abandoned(found) {
        found.has_invoice().then(|| (period::DOCUMENTS, found.last_document_date()))
    } else if found.was_confirmed() {
        Some((period::STAY, found.dates().check_out()))
    } else {
        (found.status() != Status::Held).then(|| (period::HOLD, period::day(found.updated_at)))
    }
}
