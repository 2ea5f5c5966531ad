//! The trees of the store: key, value and meaning. Those of the books are in [`crate::books::state`].
//!
//! A hold writes a reservation, the one or two calendar rows of its nights, and index rows of its owner and its address (and one of
//! its reference, if it has one).

use contracts::payments::Reconciled;
use contracts::reservations::{
    CalendarEdit, GuestRecord, Invoice, ManagedHotel, RecordedChange, Reservation, Room, Settings, StayStatus,
};
use domain::{
    Currency, Date, DocumentNumber, FeedId, GuestId, Hotel, HotelId, HotelTimes, InvoiceId, PaymentId,
    RatePlanId, ReservationId, RoomId, RoomTypeId,
};
use group::Tree;
use protocol::{Timestamp, codec};
use serde::{Deserialize, Serialize};

use crate::feed_state::FeedState;
use crate::inventory::chunk::Chunk;

/// Hotel details, as entered by staff. Hotels are never removed, only taken off sale.
pub(crate) const HOTELS: Tree<HotelId, HotelRow> = Tree::new(32, "hotels");

/// The room type data that a hold needs. Written together with its hotel; small, because each hold reads it.
pub(crate) const ROOM_TYPES: Tree<RoomTypeId, RoomTypeFacts> = Tree::new(33, "room types");

/// 32 nights of a room type, by the day number divided by 32. An absent row has no restrictions, and no rooms are taken.
pub(crate) const CALENDAR: Tree<(RoomTypeId, i32), Chunk> = Tree::new(34, "calendar");

pub(crate) const RESERVATIONS: Tree<ReservationId, Reservation> = Tree::new(35, "reservations");

/// The reservations of an owner, newest first: hash of the owner, [`rank`], id.
pub(crate) const BY_OWNER: Tree<(u64, u64, ReservationId), ()> = Tree::new(36, "reservations by owner");

/// The reservations of an owner that have a reference, newest first: hash of the owner, hash of the reference, [`rank`], id.
pub(crate) const BY_REFERENCE: Tree<(u64, u64, u64, ReservationId), ()> =
    Tree::new(37, "reservations by reference");

/// A hotel's reservations that have been confirmed, by check-in date.
pub(crate) const BY_HOTEL: Tree<(HotelId, Date, ReservationId), ()> = Tree::new(38, "reservations by hotel");

/// The shard's settings under key 0. An absent row means the defaults.
pub(crate) const SETTINGS: Tree<u8, Settings> = Tree::new(39, "settings");

/// The counts that a reservation's hold and pending changes add to [`HOLD_COUNTERS`].
pub(crate) const COUNTED_HOLDS: Tree<ReservationId, Vec<HoldCount>> = Tree::new(40, "counted holds");

/// The counters that limit unpaid holds, by the hash of a hotel and an owner or address. The key has the hotel's slot. An absent
/// row means that nothing is counted.
pub(crate) const HOLD_COUNTERS: Tree<u128, HoldCounter> = Tree::new(41, "hold counters");

/// Paid reservations by the time of their last change, for reconciliation with `payments`. Under a test clock
/// that time can be in the future. The reservation is then compared once the server's clock reaches it.
pub(crate) const PAID: Tree<(Timestamp, ReservationId), ()> = Tree::new(42, "paid reservations by change");

/// Under key 0: how far this shard has been reconciled with `payments`.
pub(crate) const RECONCILED: Tree<u8, Reconciled> = Tree::new(43, "reconciled");

/// The reservations whose collection waits until the reconciliation has caught up with the bank.
pub(crate) const POSTPONED: Tree<ReservationId, ()> = Tree::new(70, "postponed collections");

/// For each payment that only saves a card, the [generation](group::Turn::generation) in which it was opened.
pub(crate) const CARD_GENERATIONS: Tree<PaymentId, u32> = Tree::new(71, "card generations");

/// Hotels' test clocks. They exist only with the sandbox bank.
pub(crate) const TEST_CLOCKS: Tree<HotelId, TestClockRow> = Tree::new(44, "test clocks");

/// The timers of hotels with a test clock, by hotel time. [`Timer::TestClock`] fires them.
pub(crate) const HOTEL_TIMERS: Tree<(HotelId, Timestamp, ReservationId), Timer> =
    Tree::new(45, "timers of hotels with a test clock");

/// Confirmed reservations and options by booking number. Two reservations can have the same number.
pub(crate) const BY_NUMBER: Tree<(u64, ReservationId), ()> = Tree::new(47, "reservations by booking number");

/// The latest changes of a hotel's calendar, by their number.
pub(crate) const CALENDAR_CHANGES: Tree<(HotelId, u32), CalendarChangeRow> =
    Tree::new(49, "changes of calendars");

/// The values that those changes overwrote, in numbered parts. They can run to megabytes, and only an undo
/// reads them.
pub(crate) const REPLACED_NIGHTS: Tree<(HotelId, u32, u32), Vec<CalendarEdit>> =
    Tree::new(233, "replaced nights");

/// The number of the last change of a hotel's calendar.
pub(crate) const LAST_CALENDAR_CHANGE: Tree<HotelId, u32> = Tree::new(50, "last changes of calendars");

/// Visitors' confirmed but unpaid rooms, by check-out date. The limits on unpaid bookings count them.
pub(crate) const UNPAID: Tree<(HotelId, Date, ReservationId), UnpaidRow> =
    Tree::new(51, "unpaid reservations");

/// A hotel's reservations with an outstanding payment request.
pub(crate) const PAYMENT_REQUESTED: Tree<(HotelId, ReservationId), ()> =
    Tree::new(52, "reservations with a payment request");

/// The open options and the unpaid deposits of a hotel.
pub(crate) const DEADLINES: Tree<DeadlineKey, ()> = Tree::new(120, "deadlines");

/// The hotel, the number of the [`Deadline`](contracts::reservations::Deadline), its date, and the reservation.
pub(crate) type DeadlineKey = (HotelId, u8, Date, ReservationId);

/// The numbered rooms of a hotel.
pub(crate) const ROOMS: Tree<(HotelId, RoomId), Room> = Tree::new(53, "rooms");

/// The nights of confirmed stays, as runs of consecutive nights in one room. Keyed by the day after the last
/// night, so that a scan for a date range starts at the first run that can overlap it.
pub(crate) const SEGMENTS: Tree<SegmentKey, Segment> = Tree::new(54, "segments of stays");

/// A counter of changes to a hotel's tape chart. It exists once the hotel has a numbered room.
pub(crate) const CHART_REVISIONS: Tree<HotelId, u64> = Tree::new(55, "revisions of tape charts");

/// A hotel's reservations that have ended with an amount still due.
pub(crate) const OPEN_BALANCES: Tree<(HotelId, ReservationId), ()> =
    Tree::new(56, "reservations with an open balance");

/// The reservations from other systems, by the hash of their channel and their id there.
pub(crate) const BY_EXTERNAL_ID: Tree<(HotelId, u128), ReservationId> =
    Tree::new(57, "reservations by external id");

/// Portal bookings whose messages are waiting for staff in `channels`. The keys are those of
/// [`BY_EXTERNAL_ID`].
pub(crate) const WAITING_MESSAGES: Tree<(HotelId, u128), Vec<Claim>> = Tree::new(215, "waiting messages");

/// The extra nights of one room that the portal's side of a clash needs. They stay taken until staff decide.
pub(crate) type Claim = Vec<(RoomTypeId, Date)>;

/// Invoices and credit notes.
pub(crate) const INVOICES: Tree<InvoiceId, Invoice> = Tree::new(58, "invoices");

/// The invoices and credit notes of a hotel, in the order of their issue.
pub(crate) const INVOICE_SEQUENCE: Tree<(HotelId, u64), InvoiceId> = Tree::new(59, "invoices by hotel");

/// The invoices and credit notes of a hotel by their date of issue, and their sequence.
pub(crate) const INVOICES_BY_DATE: Tree<(HotelId, Date, u64), InvoiceId> = Tree::new(100, "invoices by date");

/// The invoices and credit notes of a hotel by the time of their last change, and their sequence.
pub(crate) const INVOICES_BY_CHANGE: Tree<(HotelId, Timestamp, u64), InvoiceId> =
    Tree::new(101, "invoices by change");

/// A hotel's invoices with an outstanding amount, by sequence number.
pub(crate) const OPEN_INVOICES: Tree<(HotelId, u64), InvoiceId> = Tree::new(104, "open invoices");

/// A hotel's reservations that have been confirmed, by the time of their last change.
pub(crate) const BY_CHANGE: Tree<(HotelId, Timestamp, ReservationId), ()> =
    Tree::new(102, "reservations by change");

/// A hotel's reservations by each date on which their folio has a line.
pub(crate) const FOLIO_DATES: Tree<(HotelId, Date, ReservationId), ()> = Tree::new(103, "folios by date");

/// The end of a hotel's chain of invoices.
pub(crate) const LAST_INVOICE: Tree<HotelId, LastInvoice> = Tree::new(60, "last invoices");

/// Reservations that are due an automatic invoice or credit note, by the business day at whose end it is
/// issued. A row can be out of date.
pub(crate) const INVOICES_DUE: Tree<(HotelId, Date, ReservationId), ()> = Tree::new(195, "invoices due");

/// The reservations of a hotel with an invoice whose charges have changed.
pub(crate) const OUTDATED_INVOICES: Tree<(HotelId, ReservationId), ()> =
    Tree::new(196, "reservations with an outdated invoice");

/// The logos and colours on invoices, as JSON, by their hash.
pub(crate) const LETTERHEADS: Tree<(HotelId, u128), String> = Tree::new(61, "letterheads");

/// A hotel's guest records.
pub(crate) const GUESTS: Tree<(HotelId, GuestId), GuestRecord> = Tree::new(125, "guests");

/// The guests by their [terms](crate::guests::search_terms): the kind of a term, and its text.
pub(crate) const GUEST_TERMS: Tree<(HotelId, u8, String, GuestId), ()> = Tree::new(126, "guests by term");

/// Maps the id of a merged record to the record that it was merged into.
pub(crate) const MERGED_GUESTS: Tree<(HotelId, GuestId), GuestId> = Tree::new(127, "merged guests");

/// The reservations that a guest has booked or has a room in, by booked check-out date. Rows exist from
/// confirmation until erasure.
pub(crate) const GUEST_RESERVATIONS: Tree<(GuestId, Date, ReservationId), ()> =
    Tree::new(128, "reservations of guests");

/// A hotel's reservations that have been confirmed, in two orders: 0 by check-in date, and 1 by creation time
/// in milliseconds. The value has every field that the list of bookings can be filtered by.
pub(crate) const BOOKING_LIST: Tree<(HotelId, u8, i64, ReservationId), BookingListRow> =
    Tree::new(129, "list of bookings");

/// See [`BOOKING_LIST`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct BookingListRow {
    pub departure: Date,
    pub status: contracts::reservations::Status,
    /// Hashes of the source's kind and of its lower-case name.
    pub sources: [u64; 2],
    pub company: Option<domain::CompanyId>,
    pub block: Option<domain::BlockId>,
}

/// The closures of the calendar feeds that `channels` reads from portals.
pub(crate) const FEEDS: Tree<(HotelId, FeedId), FeedState> = Tree::new(63, "feeds");

/// A hotel's no-shows, by the time at which staff recorded them.
pub(crate) const NO_SHOWS: Tree<(HotelId, Timestamp, ReservationId, u16), ()> = Tree::new(84, "no-shows");

/// The number of reservations that use a promotion code, by the code. An absent row means none.
pub(crate) const PROMOTION_USES: Tree<(HotelId, String), u32> = Tree::new(85, "uses of promotion codes");

/// The companies of a hotel.
pub(crate) const COMPANIES: Tree<(HotelId, domain::CompanyId), contracts::reservations::Company> =
    Tree::new(140, "companies");

/// Companies by their booking code.
pub(crate) const COMPANY_CODES: Tree<(HotelId, String), domain::CompanyId> =
    Tree::new(141, "codes of companies");

/// A company's reservations that have been confirmed, by booked check-out date. The value is the check-in
/// date.
pub(crate) const BY_COMPANY: Tree<(domain::CompanyId, Date, ReservationId), Date> =
    Tree::new(142, "reservations by company");

/// Reservations with uninvoiced company charges, by the date of the first charge.
pub(crate) const UNINVOICED: Tree<(domain::CompanyId, Date, ReservationId), UninvoicedRow> =
    Tree::new(143, "uninvoiced charges of companies");

/// The account of a company, by the numbers of its entries.
pub(crate) const ACCOUNT_ENTRIES: Tree<(domain::CompanyId, u32), contracts::reservations::AccountEntry> =
    Tree::new(144, "entries of accounts");

/// The number of the last entry of an account, and its date.
pub(crate) const LAST_ACCOUNT_ENTRY: Tree<domain::CompanyId, (u32, Date)> =
    Tree::new(145, "last entries of accounts");

/// Entries with an open amount: unpaid invoices, and payments with unallocated credit. The value is their
/// test bank, if any.
pub(crate) const OPEN_ITEMS: Tree<(HotelId, domain::CompanyId, u32), Option<contracts::payments::BankMode>> =
    Tree::new(146, "open items");

/// The entries of companies' invoices and credit notes.
pub(crate) const ENTRIES_BY_INVOICE: Tree<InvoiceId, (domain::CompanyId, u32)> =
    Tree::new(147, "entries of invoices");

/// The payments of companies and their reversals, by the business date of their posting.
pub(crate) const COMPANY_PAYMENTS: Tree<(HotelId, Date, domain::CompanyId, u32), ()> =
    Tree::new(148, "payments of companies by date");

/// See [`UNINVOICED`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct UninvoicedRow {
    /// The date of the last charge.
    pub last: Date,
    pub amount: i64,
    pub currency: Currency,
    /// [`Reservation::test_bank`].
    pub test_bank: Option<contracts::payments::BankMode>,
}

/// Blocks. They are never removed, because reservations refer to them.
pub(crate) const BLOCKS: Tree<domain::BlockId, contracts::reservations::Block> = Tree::new(155, "blocks");

/// The blocks of a hotel by their last check-out. The value is the first check-in.
pub(crate) const BLOCKS_BY_END: Tree<(HotelId, Date, domain::BlockId), Date> =
    Tree::new(156, "blocks by end");

/// The blocks of a hotel by their codes.
pub(crate) const BLOCK_CODES: Tree<(HotelId, String), domain::BlockId> = Tree::new(157, "codes of blocks");

/// A block's pick-ups, including holds.
pub(crate) const BY_BLOCK: Tree<(domain::BlockId, ReservationId), ()> =
    Tree::new(158, "reservations by block");

/// The guest register. Cancelled stays and no-shows have no entry.
pub(crate) const REGISTER: Tree<RegisterKey, RegisterRow> = Tree::new(135, "guest register");

/// Hotels with a scheduled [`Timer::ExpireRegister`]. During a pass, the value is the last entry read.
pub(crate) const REGISTER_PASSES: Tree<HotelId, Option<RegisterKey>> =
    Tree::new(136, "passes over guest registers");

/// The hotel, the date of arrival, the reservation, and the number of the stay.
pub(crate) type RegisterKey = (HotelId, Date, ReservationId, u16);

/// See [`REGISTER`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct RegisterRow {
    /// The retention period counts from this day.
    pub check_out: Date,
    pub registration: contracts::reservations::Registration,
}

/// See [`LAST_INVOICE`]. Real and test documents share one chain, but are numbered separately.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LastInvoice {
    pub sequence: u64,
    pub hash: [u8; 32],
    pub real: Option<LastNumber>,
    pub test: Option<LastNumber>,
}

/// See [`LastInvoice`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LastNumber {
    pub position: DocumentNumber,
    /// The [generation](group::Turn::generation) that issued it.
    pub generation: u32,
}

/// The room type that is occupied, the day after the last night, the reservation, and the number of the stay.
pub(crate) type SegmentKey = (RoomTypeId, Date, ReservationId, u16);

/// See [`SEGMENTS`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Segment {
    /// The first night.
    pub from: Date,
    pub room: Option<RoomId>,
    pub status: StayStatus,
    pub is_locked: bool,
    /// Whether this is the stay's last segment.
    pub is_last: bool,
}

impl Segment {
    /// Whether automatic assignment may give it another room.
    pub fn is_movable(&self) -> bool {
        self.status == StayStatus::Expected && !self.is_locked
    }
}

/// See [`UNPAID`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct UnpaidRow {
    pub check_in: Date,
    pub rooms: u32,
    /// How many of `rooms` have no card guarantee.
    pub unguaranteed_rooms: u32,
    /// Hashes of the mailbox, the owner and the card. Bookings that share any of them count as one guest's.
    pub guest: Vec<u64>,
    pub room_nights: u32,
}

/// See [`CALENDAR_CHANGES`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct CalendarChangeRow {
    pub change: RecordedChange,
    /// The number of its rows in [`REPLACED_NIGHTS`].
    pub parts: u32,
}

/// See [`TEST_CLOCKS`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct TestClockRow {
    /// The server's time.
    pub created_at: Timestamp,
    /// How far the hotel is ahead of the server. It never decreases.
    pub ahead_millis: i64,
}

/// See [`COUNTED_HOLDS`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct HoldCount {
    /// The key in [`HOLD_COUNTERS`].
    pub counter: u128,
    /// 1 for an owner, or the number of rooms for an address.
    pub amount: u32,
    pub is_of_owner: bool,
    /// The end of the hold's longest lifetime, by the server's clock.
    pub until: Timestamp,
    /// The hold has ended, and [`Timer::ForgetHold`] removes the count.
    pub has_ended: bool,
}

/// See [`HOLD_COUNTERS`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub(crate) struct HoldCounter {
    /// The number of holds for an owner, or of rooms for an address.
    pub amount: u32,
    /// [`HoldCount::until`] of the latest hold.
    pub until: Timestamp,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct HotelRow {
    pub version: u32,
    pub updated_at: Timestamp,
    pub hotel: Hotel,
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
}

impl RoomTypeFacts {
    pub const fn inventory(&self) -> domain::Inventory {
        domain::Inventory { rooms: self.rooms, overbooking_max: self.overbooking_max }
    }

    pub fn sells(&self, plan: RatePlanId) -> bool {
        self.active && self.plans.contains(&plan)
    }
}

/// The timers of the service.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Timer {
    /// A hold or a pending change expires. By then it may have been paid, cancelled or extended.
    ExpireHold(ReservationId),
    /// The business day of a no-show or an early departure has ended. By then it may have been undone, or
    /// recorded again.
    SendRefund(ReservationId),
    /// A hold that ended unpaid stops counting, at its [`HoldCount::until`].
    ForgetHold(ReservationId, Timestamp),
    /// A timer of a hotel with a test clock is due, unless it has fired already.
    TestClock(HotelId),
    /// A stay has been over for a day. By then it may have been changed, cancelled or reviewed.
    InviteToReview(ReservationId),
    /// An amount may be due from the saved card, or its charge should have ended.
    Collect(ReservationId),
    /// A stay begins soon. By then it may have been changed, cancelled or registered.
    InviteToRegister(ReservationId),
    /// The bank mode has changed: cancels the test bookings in the next batch after this id.
    CancelTestBookings(ReservationId),
    /// The bank mode has changed: takes the demo hotels in the next batch after this id off sale.
    CloseDemoHotels(HotelId),
    /// `search` has lost updates: resends the next hotel after this id.
    Reindex(HotelId),
    /// Removes expired entries from a hotel's guest register. Fires daily while the register has entries.
    ExpireRegister(HotelId),
    /// The cut-off of a block. By then it may have been moved, or the block released.
    CutOffBlock(domain::BlockId),
    /// The last day of an option has ended. By then it may have been accepted, released or extended.
    ExpireOption(ReservationId),
    /// A hotel's business day has ended, or its books have more work to do.
    CloseDay(HotelId),
    /// The bank mode has changed: updates the books of the hotels after this id.
    FollowBank(HotelId),
    /// An invoice's charges have changed, and it can be credited without a decision by staff.
    CreditInvoices(ReservationId),
    /// The date may have changed at a hotel whose ARI is watched.
    Midnight(HotelId),
}

/// The hotels whose ARI `channels` watches.
pub(crate) const ARI_WATCHES: Tree<HotelId, AriWatch> = Tree::new(227, "watches of ARI");

/// See [`ARI_WATCHES`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct AriWatch {
    /// The hotel's date when all nights were last reported.
    pub today: Option<Date>,
    /// The server's time of the next [`Timer::Midnight`].
    pub wakes_at: Timestamp,
}

/// Under key 0: the kind of bank, once it is set.
pub(crate) const BANK: Tree<u8, contracts::payments::BankMode> = Tree::new(64, "bank");

/// A hotel's stays that have been confirmed, by status. In-house and departed stays are then sorted by their
/// last day, and all others by check-in date.
pub(crate) const STAYS: Tree<StayKey, StayRow> = Tree::new(110, "stays by status");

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

/// The [`SEGMENTS`] of the stays in house, by their room.
pub(crate) const OCCUPIED_ROOMS: Tree<OccupiedKey, ()> = Tree::new(111, "stays in house by room");

/// The room, the reservation, the number of the stay, and the day after the last night in this room.
pub(crate) type OccupiedKey = (RoomId, ReservationId, u16, Date);

/// The reservations of a hotel that have a payment with an open dispute.
pub(crate) const DISPUTED: Tree<(HotelId, ReservationId), ()> = Tree::new(205, "disputed reservations");

/// Holds that ended unconfirmed but have a payment. They are in the books but not in [`BY_HOTEL`], so an
/// export finds them here.
pub(crate) const PAID_TOO_LATE: Tree<(HotelId, ReservationId), ()> = Tree::new(249, "holds paid too late");

/// A hotel's reservations with an amount owed to the guest.
pub(crate) const OWED_TO_GUESTS: Tree<(HotelId, ReservationId), ()> =
    Tree::new(75, "reservations with an amount owed to the guest");

/// Reservations by the [key](contracts::privacy::AddressHash::key) of each current or former email address,
/// until it is erased. An unconfirmed reservation is also listed under the [`guest_key`] of the record that
/// staff chose for it.
pub(crate) const BY_PERSON: Tree<(u64, ReservationId), ()> = Tree::new(170, "reservations by person");

/// Guest records by the key of each email address, and by the [`guest_key`] of their own id and any merged
/// ids.
pub(crate) const GUESTS_BY_PERSON: Tree<(u64, HotelId, GuestId), ()> = Tree::new(171, "guests by person");

/// Reservations and guest records whose personal data has a retention [`period`], by the day on which it
/// starts.
pub(crate) const RETENTION: Tree<contracts::reservations::RetentionPosition, HotelId> =
    Tree::new(172, "personal data by retention");

/// The kinds of periods in [`RETENTION`].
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

/// Whether a row is finished, and so leaves the live store: ended reservations, issued documents and indices
/// that only grow.
pub(crate) fn is_finished(key: &[u8], value: &[u8]) -> bool {
    use contracts::reservations::Status::{Cancelled, CheckedOut, Expired, NoShow};
    let has_ended = |found: Reservation| matches!(found.status(), CheckedOut | Expired | Cancelled | NoShow);
    RESERVATIONS.value_of(key, value).is_some_and(has_ended)
        || BY_OWNER.contains(key)
        || BY_REFERENCE.contains(key)
        || BY_PERSON.contains(key)
        || GUESTS_BY_PERSON.contains(key)
        || RETENTION.contains(key)
        || BY_HOTEL.contains(key)
        || BY_NUMBER.contains(key)
        || CALENDAR_CHANGES.contains(key)
        || REPLACED_NIGHTS.contains(key)
        || BY_EXTERNAL_ID.contains(key)
        || GUESTS.contains(key)
        || GUEST_TERMS.contains(key)
        || MERGED_GUESTS.contains(key)
        || GUEST_RESERVATIONS.contains(key)
        || BOOKING_LIST.contains(key)
        || NO_SHOWS.contains(key)
        || STAYS
            .value_of(key, value)
            .is_some_and(|row| !matches!(row.status, StayStatus::Expected | StayStatus::InHouse))
        || PAID.contains(key)
        || SEGMENTS.contains(key)
        || BY_CHANGE.contains(key)
        || FOLIO_DATES.contains(key)
        || REGISTER.contains(key)
        || INVOICES_BY_DATE.contains(key)
        || INVOICES_BY_CHANGE.contains(key)
        || INVOICES.contains(key)
        || LETTERHEADS.contains(key)
        || INVOICE_SEQUENCE.contains(key)
        || BLOCKS.value_of(key, value).is_some_and(|block| !block.is_open())
        || BLOCKS_BY_END.contains(key)
        || BLOCK_CODES.contains(key)
        || BY_BLOCK.contains(key)
        || BY_COMPANY.contains(key)
        || ACCOUNT_ENTRIES.contains(key)
        || ENTRIES_BY_INVOICE.contains(key)
        || COMPANY_PAYMENTS.contains(key)
}
