//! The trees that several subjects share: key, value and meaning. Each subject declares its own in `trees.rs`.
//!
//! A hold writes a reservation, the one or two calendar rows of its nights, and index rows of its owner and its address (and one of
//! its reference, if it has one).

pub(crate) mod feed;
pub(crate) mod indexes;
pub(crate) mod timer;

use contracts::reservations::{
    Invoice, IssuedInvoice, ManagedHotel, NUMBERED_ROOMS_MAX, Position, Reservation, ReservationPage, Room,
    Settings, Status,
};
use domain::{
    Currency, Date, FeedId, GuestId, Hotel, HotelId, HotelTimes, InvoiceId, RatePlanId, ReservationId,
    RoomId, RoomTypeId,
};
use group::{Index, Tree, View};
use protocol::{Timestamp, codec};
use serde::{Deserialize, Serialize};

use crate::Turn;
use crate::records::feed::FeedState;
use crate::records::timer::Timer;

group::trees!(
    /// Hotel details, as entered by staff. Hotels are never removed, only taken off sale.
    pub(crate) const HOTELS: Tree<HotelId, HotelRow> = Tree::new(32, "hotels").by_slot(|hotel| hotel.slot());

    /// The room type data that a hold needs. Written together with its hotel; small, because each hold reads it.
    /// Not an index, because past reservations still need the row of a room type that was removed from its hotel.
    pub(crate) const ROOM_TYPES: Tree<RoomTypeId, RoomTypeFacts> =
        Tree::new(33, "room types").by_slot(|room_type| room_type.slot());

    pub(crate) const RESERVATIONS: Tree<ReservationId, Reservation> =
        Tree::new(35, "reservations").by_slot(|reservation| reservation.slot()).finished_if(|reservation| {
            matches!(
                reservation.status(),
                Status::CheckedOut | Status::Expired | Status::Cancelled | Status::NoShow
            )
        });

    /// The shard's settings under key 0. An absent row means the defaults.
    pub(crate) const SETTINGS: Tree<u8, Settings> =
        Tree::new(39, "settings").in_every_shard(|settings, _| settings);

    /// Hotels' test clocks. They exist only with the sandbox bank.
    pub(crate) const TEST_CLOCKS: Tree<HotelId, TestClockRow> =
        Tree::new(44, "test clocks").by_slot(|hotel| hotel.slot());

    /// The timers of hotels with a test clock, by hotel time. [`Timer::TestClock`] fires them.
    pub(crate) const HOTEL_TIMERS: Tree<(HotelId, Timestamp, ReservationId), Timer> =
        Tree::new(45, "timers of hotels with a test clock").by_slot(|(hotel, _, _)| hotel.slot());

    /// The numbered rooms of a hotel.
    pub(crate) const ROOMS: Tree<(HotelId, RoomId), Room> =
        Tree::new(53, "rooms").by_slot(|(hotel, _)| hotel.slot());

    /// Invoices and credit notes.
    pub(crate) const INVOICES: Tree<InvoiceId, Invoice> =
        Tree::new(58, "invoices").by_slot(|invoice| invoice.slot()).finished();

    /// The text, the XML and the link of each of the [`INVOICES`]. They are apart, so that lists do not read them.
    /// Not an index, because a later release would write them differently.
    pub(crate) const ISSUED_INVOICES: Tree<InvoiceId, IssuedInvoice> =
        Tree::new(62, "issued invoices").by_slot(|invoice| invoice.slot()).finished();

    /// The invoices and credit notes of a hotel by the time of their last change, and their sequence.
    /// Not an index, because the time is in the reservation or the account entry, and the rest of the key is in the invoice.
    pub(crate) const INVOICES_BY_CHANGE: Tree<(HotelId, Timestamp, u64), InvoiceId> =
        Tree::new(101, "invoices by change").by_slot(|(hotel, ..)| hotel.slot()).finished();

    /// A hotel's invoices with an outstanding amount, by sequence number.
    /// Not an index, because the amount is in the reservation or the account entry, and the key is in the invoice.
    pub(crate) const OPEN_INVOICES: Tree<(HotelId, u64), InvoiceId> =
        Tree::new(104, "open invoices").by_slot(|(hotel, _)| hotel.slot());

    /// Reservations that are due an automatic invoice or credit note, by the business day at whose end it is
    /// issued. A row can be out of date. Not an index, because a charge for a closed day is queued for the day that is open.
    pub(crate) const INVOICES_DUE: Tree<(HotelId, Date, ReservationId), ()> =
        Tree::new(195, "invoices due").by_slot(|(hotel, ..)| hotel.slot());

    /// The closures of the calendar feeds that `channels` reads from portals.
    pub(crate) const FEEDS: Tree<(HotelId, FeedId), FeedState> =
        Tree::new(63, "feeds").by_slot(|(hotel, _)| hotel.slot());

    /// The companies of a hotel.
    pub(crate) const COMPANIES: Tree<(HotelId, domain::CompanyId), contracts::reservations::Company> =
        Tree::new(140, "companies").by_slot(|(hotel, _)| hotel.slot());

    /// Companies by their booking code.
    pub(crate) const COMPANY_CODES: Index<(HotelId, String), domain::CompanyId> = Index::new(
        141,
        "codes of companies",
        &COMPANIES
            .entries(|&(hotel, id), company| company.details.code.clone().map(|code| ((hotel, code), id))),
    );

    /// The account of a company, by the numbers of its entries.
    pub(crate) const ACCOUNT_ENTRIES: Tree<(domain::CompanyId, u32), contracts::reservations::AccountEntry> =
        Tree::new(144, "entries of accounts").by_slot(|(company, _)| company.slot()).finished();

    /// Entries with an open amount: unpaid invoices, and payments with unallocated credit. The value is their
    /// test bank, if any.
    /// Not an index, because an entry does not name its hotel.
    pub(crate) const OPEN_ITEMS: Tree<
        (HotelId, domain::CompanyId, u32),
        Option<contracts::payments::BankMode>,
    > = Tree::new(146, "open items").by_slot(|(hotel, ..)| hotel.slot());

    /// The payments and write-offs of companies and their reversals, by the business date of their posting.
    /// Not an index, because an entry has neither its hotel nor its business date.
    pub(crate) const COMPANY_PAYMENTS: Tree<(HotelId, Date, domain::CompanyId, u32), ()> =
        Tree::new(148, "payments of companies by date").by_slot(|(hotel, ..)| hotel.slot()).finished();

    /// Blocks. They are never removed, because reservations refer to them.
    pub(crate) const BLOCKS: Tree<domain::BlockId, contracts::reservations::Block> =
        Tree::new(155, "blocks").by_slot(|block| block.slot()).finished_if(|block| !block.is_open());

    /// The blocks of a hotel by their last check-out. The value is the first check-in.
    pub(crate) const BLOCKS_BY_END: Index<(HotelId, Date, domain::BlockId), Date> = Index::new(
        156,
        "blocks by end",
        &BLOCKS.entries(|id, block| {
            let dates = block.dates();
            [((block.hotel, dates.check_out(), *id), dates.check_in())]
        }),
    )
    .finished();

    /// The latest change of a hotel's taxes.
    pub(crate) const TAX_CHANGES: Tree<HotelId, TaxChange> =
        Tree::new(221, "changes of taxes").by_slot(|hotel| hotel.slot());

    /// The enquiries of a hotel. Those that have expired stay until the next [`Timer::WatchEnquiries`], and queries leave them out.
    pub(crate) const ENQUIRIES: Tree<(HotelId, domain::EnquiryId), EnquiryRow> =
        Tree::new(240, "enquiries").by_slot(|(hotel, _)| hotel.slot());

    /// Under key 0: the kind of bank, once it is set.
    pub(crate) const BANK: Tree<u8, contracts::payments::BankMode> =
        Tree::new(64, "bank").in_every_shard(|mode, _| mode);

    /// The rooms with an outage or a closure, by the last such night.
    pub(crate) const CLOSED_ROOMS: Index<(HotelId, Date, RoomId)> = Index::new(
        202,
        "closed rooms",
        &ROOMS.keys(|&(hotel, id), room| {
            let periods = room.outages.iter().map(|outage| &outage.nights).chain(room.closed.periods());
            Some((hotel, periods.map(|nights| nights.to).max()?, id))
        }),
    );
);

/// See [`ENQUIRIES`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct EnquiryRow {
    pub enquiry: contracts::reservations::Enquiry,
    /// The hash of a visitor's IP address.
    pub address: Option<u128>,
    /// The hash of a visitor's network, or of a partner.
    pub network: u128,
    pub test_bank: Option<contracts::payments::BankMode>,
}

/// See [`TEST_CLOCKS`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct TestClockRow {
    /// The server's time.
    pub created_at: Timestamp,
    /// How far the hotel is ahead of the server. It never decreases.
    pub ahead_millis: i64,
    /// Set until the clock has the timers of all earlier reservations.
    pub adoption: Option<Adoption>,
}

/// The list whose timers a new test clock takes over next, and the last key that it has read there.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Adoption {
    Holds(ReservationId),
    Options(Date, ReservationId),
    Bookings(i64, ReservationId),
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct HotelRow {
    pub version: u32,
    pub updated_at: Timestamp,
    pub hotel: Hotel,
    /// When a text on keys was last replaced or removed.
    pub keys_changed_at: Timestamp,
}

impl From<HotelRow> for ManagedHotel {
    fn from(row: HotelRow) -> Self {
        Self { hotel: row.hotel, version: row.version, updated_at: row.updated_at }
    }
}

/// See [`ROOM_TYPES`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct RoomTypeFacts {
    pub hotel: HotelId,
    /// Whether both the hotel and the room type are on sale.
    pub active: bool,
    /// The number of rooms on nights where the calendar has no other number.
    pub rooms: u32,
    pub time_zone: String,
    /// The rate plans on sale. The others are stored only with the hotel, so that they do not slow down
    /// holds.
    pub plans: Vec<RatePlanId>,
    /// The currency of all prices. Offers in a previous currency are not honoured.
    pub currency: Currency,
    pub times: HotelTimes,
    /// [`domain::RoomType::overbooking_max`].
    pub overbooking_max: u32,
    /// [`domain::Hotel::vat_on_fees`].
    pub vat_on_fees: bool,
    /// [`domain::Hotel::demo`].
    pub is_demo: bool,
}

impl RoomTypeFacts {
    pub const fn inventory(&self) -> domain::Inventory {
        domain::Inventory { rooms: self.rooms, overbooking_max: self.overbooking_max }
    }

    pub fn sells(&self, plan: RatePlanId) -> bool {
        self.active && self.plans.contains(&plan)
    }
}

/// See [`TAX_CHANGES`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct TaxChange {
    /// The version of the hotel that has brought it; 0 if it stands for the changes on another server.
    pub version: u32,
    /// The time at the hotel. Reservations from before it can have other taxes.
    pub saved_at: Timestamp,
    /// The day number of the check-in and the id of the last reservation that was checked. `None` once all were.
    pub after: Option<(i64, ReservationId)>,
    /// The number of reservations that have got other taxes.
    pub changed: u32,
}

impl TaxChange {
    /// The position before all reservations that can have a night on or after `today`.
    pub fn start(today: Date) -> (i64, ReservationId) {
        (today.plus_days(-domain::StayDates::NIGHTS_MAX).0.into(), ReservationId(0))
    }
}

/// The kinds of periods in [`RETENTION`](crate::booking::indexes::RETENTION) and [`GUEST_RETENTION`].
pub(crate) mod period {
    /// A confirmed reservation, counted from its booked check-out date.
    pub const STAY: u8 = 0;
    /// A hold that has ended, counted from its last change.
    pub const HOLD: u8 = 1;
    /// An erased reservation's invoices and receipts, counted from the latest one.
    pub const DOCUMENTS: u8 = 2;
    /// A guest record that staff have created or edited, counted from its last change. Other records are
    /// deleted with their last reservation.
    pub const GUEST: u8 = 3;

    /// The UTC date of an instant. Periods are at least whole days, so the time zone does not matter.
    pub const fn day(at: protocol::Timestamp) -> domain::Date {
        domain::Date(at.millis().div_euclid(86_400_000) as i32)
    }
}

/// The random part of a guest's id.
pub(crate) const fn guest_key(guest: GuestId) -> u64 {
    guest.0 as u64
}

/// A short, stable hash for index keys. Readers compare the reservation itself, so a collision discloses nothing.
pub(crate) fn short_hash(text: &str) -> u64 {
    (codec::hash128(&[text.as_bytes()]) >> 64) as u64
}

/// The rank of an instant in a list that is sorted newest first.
pub(crate) fn rank(at: Timestamp) -> u64 {
    u64::MAX - at.millis().unsigned_abs()
}

/// The reservations at the first `limit` positions of an index.
pub(crate) fn reservation_page(
    view: &View<'_>,
    positions: impl IntoIterator<Item = Position>,
    limit: usize,
) -> ReservationPage {
    let mut positions = positions.into_iter();
    let read = |position: Position| Some((position, view.get(&RESERVATIONS, &position.reservation)?));
    let items: Vec<_> = positions.by_ref().filter_map(read).take(limit).collect();
    let scanned_to = positions.next().and(items.last()).map(|(position, _)| *position);
    ReservationPage { items, scanned_to }
}

/// No room has this id.
pub(crate) const NO_ROOM: RoomId = RoomId(0);

/// The rooms that have an outage or a closure on this night or a later one.
pub(crate) fn closed_from(turn: &Turn<'_>, hotel: HotelId, night: Date) -> Vec<Room> {
    let rows = turn.scan_after(&CLOSED_ROOMS, &(hotel,), &(hotel, night, NO_ROOM), NUMBERED_ROOMS_MAX);
    rows.into_iter().filter_map(|((.., room), ())| turn.get(&ROOMS, &(hotel, room))).collect()
}

/// [`closed_from`], in a query.
pub(crate) fn closed_from_in_view(view: &View<'_>, hotel: HotelId, night: Date) -> Vec<Room> {
    let rows = view.scan_after(&CLOSED_ROOMS, &(hotel,), &(hotel, night, NO_ROOM), false);
    rows.filter_map(|((.., room), ())| view.get(&ROOMS, &(hotel, room))).collect()
}
