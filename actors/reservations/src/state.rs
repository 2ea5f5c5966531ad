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

/// Hotels as their staff describes them. They are never removed, only taken off sale.
pub(crate) const HOTELS: Tree<HotelId, HotelRow> = Tree::new(32, "hotels");

/// The room type data that a hold needs. Written together with its hotel; small, because each hold reads it.
pub(crate) const ROOM_TYPES: Tree<RoomTypeId, RoomTypeFacts> = Tree::new(33, "room types");

/// 32 nights of a room type, by the day number divided by 32. An absent row has no restrictions, and no rooms are taken.
pub(crate) const CALENDAR: Tree<(RoomTypeId, i32), Chunk> = Tree::new(34, "calendar");

/// Only [`crate::stored`] writes it.
pub(crate) const RESERVATIONS: Tree<ReservationId, Reservation> = Tree::new(35, "reservations");

/// The reservations of an owner, newest first: hash of the owner, [`rank`], id.
pub(crate) const BY_OWNER: Tree<(u64, u64, ReservationId), ()> = Tree::new(36, "reservations by owner");

/// The reservations of an owner that have a reference, newest first: hash of the owner, hash of the reference, [`rank`], id.
pub(crate) const BY_REFERENCE: Tree<(u64, u64, u64, ReservationId), ()> =
    Tree::new(37, "reservations by reference");

/// The reservations of a hotel by check-in date, from their confirmation on.
pub(crate) const BY_HOTEL: Tree<(HotelId, Date, ReservationId), ()> = Tree::new(38, "reservations by hotel");

/// The shard's settings under key 0. An absent row means the defaults.
pub(crate) const SETTINGS: Tree<u8, Settings> = Tree::new(39, "settings");

/// The amounts that a reservation's hold and its changes add to [`HOLD_COUNTERS`].
pub(crate) const COUNTED_HOLDS: Tree<ReservationId, Vec<HoldCount>> = Tree::new(40, "counted holds");

/// The counters that limit unpaid holds, by the hash of a hotel and an owner or address. The key has the hotel's slot. An absent
/// row means that nothing is counted.
pub(crate) const HOLD_COUNTERS: Tree<u128, HoldCounter> = Tree::new(41, "hold counters");

/// The reservations that a payment has paid for, by the time of their last change: these are compared with payments. That of a
/// hotel with a test clock can be ahead of the server's; it is compared when the server's time gets there.
pub(crate) const PAID: Tree<(Timestamp, ReservationId), ()> = Tree::new(42, "paid reservations by change");

/// Under key 0: how far this shard was compared with payments.
pub(crate) const RECONCILED: Tree<u8, Reconciled> = Tree::new(43, "reconciled");

/// The reservations whose collection waits until the reconciliation has caught up with the bank.
pub(crate) const POSTPONED: Tree<ReservationId, ()> = Tree::new(70, "postponed collections");

/// The [generation](group::Turn::generation) in which a payment was opened that only saves a card.
pub(crate) const CARD_GENERATIONS: Tree<PaymentId, u32> = Tree::new(71, "card generations");

/// The test clocks of hotels, which only stores with the sandbox bank have.
pub(crate) const TEST_CLOCKS: Tree<HotelId, TestClockRow> = Tree::new(44, "test clocks");

/// The timers of hotels with a test clock, by the hotel's time. The kernel wakes the hotel for them: [`Timer::TestClock`].
pub(crate) const HOTEL_TIMERS: Tree<(HotelId, Timestamp, ReservationId), Timer> =
    Tree::new(45, "timers of hotels with a test clock");

/// Booking numbers, from the confirmation or the option on. Two reservations can have the same one.
pub(crate) const BY_NUMBER: Tree<(u64, ReservationId), ()> = Tree::new(47, "reservations by booking number");

/// The latest changes of a hotel's calendar, by their number.
pub(crate) const CALENDAR_CHANGES: Tree<(HotelId, u32), CalendarChangeRow> =
    Tree::new(49, "changes of calendars");

/// The previous values of the nights of those changes, in numbered parts. They can have megabytes, and only an undo reads them.
pub(crate) const REPLACED_NIGHTS: Tree<(HotelId, u32, u32), Vec<CalendarEdit>> =
    Tree::new(233, "replaced nights");

/// The number of the last change of a hotel's calendar.
pub(crate) const LAST_CALENDAR_CHANGE: Tree<HotelId, u32> = Tree::new(50, "last changes of calendars");

/// The confirmed rooms of visitors who have paid nothing, by check-out date. The limits of unpaid bookings count them.
pub(crate) const UNPAID: Tree<(HotelId, Date, ReservationId), UnpaidRow> =
    Tree::new(51, "unpaid reservations");

/// The reservations of a hotel whose guests were asked to pay, and have not.
pub(crate) const PAYMENT_REQUESTED: Tree<(HotelId, ReservationId), ()> =
    Tree::new(52, "reservations with a payment request");

/// The open options and the unpaid deposits of a hotel.
pub(crate) const DEADLINES: Tree<DeadlineKey, ()> = Tree::new(120, "deadlines");

/// The hotel, the number of the [`Deadline`](contracts::reservations::Deadline), its date, and the reservation.
pub(crate) type DeadlineKey = (HotelId, u8, Date, ReservationId);

/// The numbered rooms of a hotel.
pub(crate) const ROOMS: Tree<(HotelId, RoomId), Room> = Tree::new(53, "rooms");

/// The nights that confirmed stays take, in runs of one room. By the day after the last night, so that a scan for some nights begins with
/// the first run that can include them.
pub(crate) const SEGMENTS: Tree<SegmentKey, Segment> = Tree::new(54, "segments of stays");

/// Counts the changes to a hotel's tape chart, from its first numbered room on.
pub(crate) const CHART_REVISIONS: Tree<HotelId, u64> = Tree::new(55, "revisions of tape charts");

/// The reservations of a hotel that have ended, and of which an amount is due.
pub(crate) const OPEN_BALANCES: Tree<(HotelId, ReservationId), ()> =
    Tree::new(56, "reservations with an open balance");

/// The reservations from other systems, by the hash of their channel and their id there.
pub(crate) const BY_EXTERNAL_ID: Tree<(HotelId, u128), ReservationId> =
    Tree::new(57, "reservations by external id");

/// The bookings whose messages need staff in `channels`, with the keys of [`BY_EXTERNAL_ID`].
pub(crate) const WAITING_MESSAGES: Tree<(HotelId, u128), Vec<Claim>> = Tree::new(215, "waiting messages");

/// The nights of one room that only the portal's side of a clash has. They are taken until staff decides.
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

/// The invoices of a hotel of which an amount is still to be paid, by their sequence.
pub(crate) const OPEN_INVOICES: Tree<(HotelId, u64), InvoiceId> = Tree::new(104, "open invoices");

/// The reservations of a hotel by the time of their last change, from their confirmation on.
pub(crate) const BY_CHANGE: Tree<(HotelId, Timestamp, ReservationId), ()> =
    Tree::new(102, "reservations by change");

/// The reservations of a hotel whose folios have a line with a date.
pub(crate) const FOLIO_DATES: Tree<(HotelId, Date, ReservationId), ()> = Tree::new(103, "folios by date");

/// The end of a hotel's chain of invoices.
pub(crate) const LAST_INVOICE: Tree<HotelId, LastInvoice> = Tree::new(60, "last invoices");

/// The reservations that lack an automatic document, by the business day at whose end it is issued. A row can be out of date.
pub(crate) const INVOICES_DUE: Tree<(HotelId, Date, ReservationId), ()> = Tree::new(195, "invoices due");

/// The reservations of a hotel with an invoice whose charges have changed.
pub(crate) const OUTDATED_INVOICES: Tree<(HotelId, ReservationId), ()> =
    Tree::new(196, "reservations with an outdated invoice");

/// The logos and colours on invoices, as JSON, by their hash.
pub(crate) const LETTERHEADS: Tree<(HotelId, u128), String> = Tree::new(61, "letterheads");

/// The records of a hotel's guests.
pub(crate) const GUESTS: Tree<(HotelId, GuestId), GuestRecord> = Tree::new(125, "guests");

/// The guests by their [terms](crate::guests::search_terms): the kind of a term, and its text.
pub(crate) const GUEST_TERMS: Tree<(HotelId, u8, String, GuestId), ()> = Tree::new(126, "guests by term");

/// For the id of a record that was merged, the record that has its data now.
pub(crate) const MERGED_GUESTS: Tree<(HotelId, GuestId), GuestId> = Tree::new(127, "merged guests");

/// The reservations that a guest has made or has a room in, by their booked check-out, from the confirmation until an erasure.
pub(crate) const GUEST_RESERVATIONS: Tree<(GuestId, Date, ReservationId), ()> =
    Tree::new(128, "reservations of guests");

/// The reservations of a hotel from their confirmation on, in two orders: 0 by the day of check-in, and 1 by the millisecond of their
/// creation. The value has all that the list of bookings is filtered by.
pub(crate) const BOOKING_LIST: Tree<(HotelId, u8, i64, ReservationId), BookingListRow> =
    Tree::new(129, "list of bookings");

/// See [`BOOKING_LIST`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct BookingListRow {
    pub departure: Date,
    pub status: contracts::reservations::Status,
    /// Hashes of the kind of its source, and of its name in lower case.
    pub sources: [u64; 2],
    pub company: Option<domain::CompanyId>,
    pub block: Option<domain::BlockId>,
}

/// The closures of the calendar feeds that `channels` reads from portals.
pub(crate) const FEEDS: Tree<(HotelId, FeedId), FeedState> = Tree::new(63, "feeds");

/// The stays of a hotel that are no-shows, by the time at which staff has recorded that.
pub(crate) const NO_SHOWS: Tree<(HotelId, Timestamp, ReservationId, u16), ()> = Tree::new(84, "no-shows");

/// The number of reservations that use a promotion code, by the code. An absent row means none.
pub(crate) const PROMOTION_USES: Tree<(HotelId, String), u32> = Tree::new(85, "uses of promotion codes");

/// The companies of a hotel.
pub(crate) const COMPANIES: Tree<(HotelId, domain::CompanyId), contracts::reservations::Company> =
    Tree::new(140, "companies");

/// The companies that have a code, by that.
pub(crate) const COMPANY_CODES: Tree<(HotelId, String), domain::CompanyId> =
    Tree::new(141, "codes of companies");

/// The reservations of a company that were confirmed, by their booked check-out. The value is the check-in.
pub(crate) const BY_COMPANY: Tree<(domain::CompanyId, Date, ReservationId), Date> =
    Tree::new(142, "reservations by company");

/// The reservations with charges of a company that are on no invoice, by the date of the first.
pub(crate) const UNINVOICED: Tree<(domain::CompanyId, Date, ReservationId), UninvoicedRow> =
    Tree::new(143, "uninvoiced charges of companies");

/// The account of a company, by the numbers of its entries.
pub(crate) const ACCOUNT_ENTRIES: Tree<(domain::CompanyId, u32), contracts::reservations::AccountEntry> =
    Tree::new(144, "entries of accounts");

/// The number of the last entry of an account, and its date.
pub(crate) const LAST_ACCOUNT_ENTRY: Tree<domain::CompanyId, (u32, Date)> =
    Tree::new(145, "last entries of accounts");

/// The entries with an open amount: invoices that are not paid, and payments with credit. The value is their bank for tests.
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

/// The pick-ups of a block, from their hold on.
pub(crate) const BY_BLOCK: Tree<(domain::BlockId, ReservationId), ()> =
    Tree::new(158, "reservations by block");

/// The guest register. A stay that is cancelled or does not come has no entry.
pub(crate) const REGISTER: Tree<RegisterKey, RegisterRow> = Tree::new(135, "guest register");

/// The hotels whose [`Timer::ExpireRegister`] is set, each with the last entry that it has read if it is in the middle of a pass.
pub(crate) const REGISTER_PASSES: Tree<HotelId, Option<RegisterKey>> =
    Tree::new(136, "passes over guest registers");

/// The hotel, the date of arrival, the reservation, and the number of the stay.
pub(crate) type RegisterKey = (HotelId, Date, ReservationId, u16);

/// See [`REGISTER`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct RegisterRow {
    /// The retention counts from this day.
    pub check_out: Date,
    pub registration: contracts::reservations::Registration,
}

/// See [`LAST_INVOICE`]. Real documents and tests are in one chain, but are numbered separately.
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
    /// Whether the stay ends with it.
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
    /// The part of `rooms` for which no card can be charged.
    pub unguaranteed_rooms: u32,
    /// Hashes of the mailbox, the owner and the card. Bookings that share one are those of one guest.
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
    /// One hold for an owner, its rooms for an address.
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
    /// Holds of an owner, or rooms of an address.
    pub amount: u32,
    /// [`HoldCount::until`] of the latest hold.
    pub until: Timestamp,
}

/// A hotel and its version.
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
    /// The rate plans that are on sale. All others are with the hotel only, so that their number does not slow down holds.
    pub plans: Vec<RatePlanId>,
    /// The currency of all prices. Offers in an earlier one are not honoured.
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
    /// The expiry time of a hold, or of a change that waits for its payment. By then it may have been paid, cancelled or
    /// extended.
    ExpireHold(ReservationId),
    /// The end of the day of a no-show or an early departure. By then it may have been undone, and recorded again.
    SendRefund(ReservationId),
    /// A hold that has ended unpaid stops counting, at its [`HoldCount::until`].
    ForgetHold(ReservationId, Timestamp),
    /// A timer of a hotel with a test clock is due, unless it has fired already.
    TestClock(HotelId),
    /// A stay has been over for a day. By then it may have been changed, cancelled or reviewed.
    InviteToReview(ReservationId),
    /// An amount may be due from the saved card, or its charge should have ended.
    Collect(ReservationId),
    /// A stay begins soon. By then it may have been changed, cancelled or registered.
    InviteToRegister(ReservationId),
    /// The bank has changed: the reservations after this one are searched for test bookings.
    CancelTestBookings(ReservationId),
    /// The bank has changed: the hotels after this one are searched for demo hotels.
    CloseDemoHotels(HotelId),
    /// `search` has lost updates: the hotel after this one is sent to it again.
    Reindex(HotelId),
    /// Daily, while a hotel's guest register has entries: those past their retention are removed.
    ExpireRegister(HotelId),
    /// The cut-off of a block. By then it may have been moved, or the block released.
    CutOffBlock(domain::BlockId),
    /// The last day of an option has ended. By then it may have been accepted, released or extended.
    ExpireOption(ReservationId),
    /// A hotel's business day has ended, or its books have further work.
    CloseDay(HotelId),
    /// The bank has changed: the books after those of this hotel follow it.
    FollowBank(HotelId),
    /// The charges of an invoice have changed, and it can be cancelled without a decision of staff.
    CreditInvoices(ReservationId),
    /// A hotel whose ARI is watched may have a new date.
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

/// The stays of a hotel from their confirmation on, by status. Those that are in house or have departed are then by their last day, and
/// all others by their check-in date.
pub(crate) const STAYS: Tree<StayKey, StayRow> = Tree::new(110, "stays by status");

/// The hotel, the status, the date, the reservation, and the number of the stay.
pub(crate) type StayKey = (HotelId, u8, Date, ReservationId, u16);

/// See [`STAYS`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct StayRow {
    pub status: StayStatus,
    pub check_in: Date,
    /// The day of arrival for a day use.
    pub last_day: Date,
}

/// The [`SEGMENTS`] of the stays in house, by their room.
pub(crate) const OCCUPIED_ROOMS: Tree<OccupiedKey, ()> = Tree::new(111, "stays in house by room");

/// The room, the reservation, the number of the stay, and the day after the last night in this room.
pub(crate) type OccupiedKey = (RoomId, ReservationId, u16, Date);

/// The reservations of a hotel that have a payment with an open dispute.
pub(crate) const DISPUTED: Tree<(HotelId, ReservationId), ()> = Tree::new(205, "disputed reservations");

/// The holds that have ended and have a payment. They are in the books, but not in [`BY_HOTEL`], so an export finds them here.
pub(crate) const PAID_TOO_LATE: Tree<(HotelId, ReservationId), ()> = Tree::new(249, "holds paid too late");

/// The reservations of a hotel of which an amount is owed to the guest.
pub(crate) const OWED_TO_GUESTS: Tree<(HotelId, ReservationId), ()> =
    Tree::new(75, "reservations with an amount owed to the guest");

/// Reservations by the [key](contracts::privacy::AddressHash::key) of each address that they have or had, until it is erased. One that was
/// never confirmed is also under the [`guest_key`] of the record that staff has picked.
pub(crate) const BY_PERSON: Tree<(u64, ReservationId), ()> = Tree::new(170, "reservations by person");

/// The records of guests by the key of each of their addresses, and by the [`guest_key`] of their own and their merged ids.
pub(crate) const GUESTS_BY_PERSON: Tree<(u64, HotelId, GuestId), ()> = Tree::new(171, "guests by person");

/// The reservations and guest records with personal data that a [`period`] ends, by the day from which that counts.
pub(crate) const RETENTION: Tree<contracts::reservations::RetentionPosition, HotelId> =
    Tree::new(172, "personal data by retention");

/// The kinds of periods in [`RETENTION`].
pub(crate) mod period {
    /// A reservation that was confirmed, from its booked check-out.
    pub const STAY: u8 = 0;
    /// A hold that has ended, from its last change.
    pub const HOLD: u8 = 1;
    /// The documents of an erased reservation, from the last of them.
    pub const DOCUMENTS: u8 = 2;
    /// A guest record that staff has made or changed, from its last change. Other records end with their last reservation.
    pub const GUEST: u8 = 3;

    /// The day of an instant. Periods are whole days or more, so they count in UTC.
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

/// Reservations that have ended, issued documents, and the indexes that only grow.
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
