//! The trees of the store: key, value and meaning. Those of the books are in [`crate::books::state`], the indexes of
//! reservations in [`crate::indexes`], and those of rooms in [`crate::room_state`].
//!
//! A hold writes a reservation, the one or two calendar rows of its nights, and index rows of its owner and its address (and one of
//! its reference, if it has one).

use contracts::payments::Reconciled;
use contracts::privacy::AddressHash;
use contracts::reservations::{
    CalendarEdit, GuestRecord, Invoice, IssuedInvoice, ManagedHotel, RecordedChange, Reservation, Room,
    Settings, Status, StayStatus,
};
use domain::{
    Currency, Date, DocumentNumber, FeedId, GuestId, Hotel, HotelId, HotelTimes, InvoiceId, PaymentId,
    RatePlanId, ReservationId, RoomId, RoomTypeId,
};
use group::{Counter, Index, Tree};
use protocol::{Slot, Timestamp, codec};
use serde::{Deserialize, Serialize};

use crate::feed_state::FeedState;
use crate::guests::search_terms;
use crate::inventory::chunk::Chunk;

group::trees!(
    /// Hotel details, as entered by staff. Hotels are never removed, only taken off sale.
    pub(crate) const HOTELS: Tree<HotelId, HotelRow> = Tree::new(32, "hotels").by_slot(|hotel| hotel.slot());

    /// The room type data that a hold needs. Written together with its hotel; small, because each hold reads it.
    /// Not an index, because past reservations still need the row of a room type that was removed from its hotel.
    pub(crate) const ROOM_TYPES: Tree<RoomTypeId, RoomTypeFacts> =
        Tree::new(33, "room types").by_slot(|room_type| room_type.slot());

    /// 32 nights of a room type, by the day number divided by 32. An absent row has no restrictions, and no rooms are taken.
    /// The rooms taken are not a counter, because they add up several trees, and a hold reads them in one row with the prices.
    pub(crate) const CALENDAR: Tree<(RoomTypeId, i32), Chunk> =
        Tree::new(34, "calendar").by_slot(|(room_type, _)| room_type.slot());

    pub(crate) const RESERVATIONS: Tree<ReservationId, Reservation> =
        Tree::new(35, "reservations").by_slot(|reservation| reservation.slot()).finished_if(|found| {
            matches!(
                found.status(),
                Status::CheckedOut | Status::Expired | Status::Cancelled | Status::NoShow
            )
        });

    /// The shard's settings under key 0. An absent row means the defaults.
    pub(crate) const SETTINGS: Tree<u8, Settings> =
        Tree::new(39, "settings").in_every_shard(|settings, _| settings);

    /// The counts that a reservation's hold and pending changes add to [`HOLD_COUNTERS`].
    pub(crate) const COUNTED_HOLDS: Tree<ReservationId, Vec<HoldCount>> =
        Tree::new(40, "counted holds").by_slot(|id| id.slot());

    /// The counters that limit unpaid holds, by the hash of a hotel and an owner, address or network. The key has the hotel's slot. An absent
    /// row means that nothing is counted.
    /// Not an index, because a row has the time of the latest hold beside the sum.
    pub(crate) const HOLD_COUNTERS: Tree<u128, HoldCounter> =
        Tree::new(41, "hold counters").by_slot(|key| Slot::of(*key));

    /// The hotels with a [surge](crate::booking::sale::surge), and the time at the hotel from which bookings belong to it.
    /// Not an index, because a surge lasts until staff have reviewed all its bookings.
    pub(crate) const SURGES: Tree<HotelId, Timestamp> =
        Tree::new(165, "surges").by_slot(|hotel| hotel.slot());

    /// Under key 0: how far this shard has been reconciled with `payments`.
    pub(crate) const RECONCILED: Tree<u8, Reconciled> =
        Tree::new(43, "reconciled").in_every_shard(|one, other| one.common(other));

    /// The reservations whose collection waits until the reconciliation has caught up with the bank. Not an index,
    /// because that depends on the reconciliation, not on the reservation.
    pub(crate) const POSTPONED: Tree<ReservationId, ()> =
        Tree::new(70, "postponed collections").by_slot(|reservation| reservation.slot());

    /// Lost bookings that the bank or `payments` knows, until staff decides about them.
    pub(crate) const LOST_BOOKINGS: Tree<(HotelId, ReservationId), LostBooking> =
        Tree::new(217, "lost bookings").by_slot(|(hotel, _)| hotel.slot());

    /// For each payment that only saves a card, the [generation](group::Turn::generation) in which it was opened.
    pub(crate) const CARD_GENERATIONS: Tree<(ReservationId, PaymentId), u32> =
        Tree::new(71, "card generations").by_slot(|(reservation, _)| reservation.slot());

    /// Hotels' test clocks. They exist only with the sandbox bank.
    pub(crate) const TEST_CLOCKS: Tree<HotelId, TestClockRow> =
        Tree::new(44, "test clocks").by_slot(|hotel| hotel.slot());

    /// The timers of hotels with a test clock, by hotel time. [`Timer::TestClock`] fires them.
    pub(crate) const HOTEL_TIMERS: Tree<(HotelId, Timestamp, ReservationId), Timer> =
        Tree::new(45, "timers of hotels with a test clock").by_slot(|(hotel, _, _)| hotel.slot());

    /// The latest changes of a hotel's calendar, by their number.
    pub(crate) const CALENDAR_CHANGES: Tree<(HotelId, u32), CalendarChangeRow> =
        Tree::new(49, "changes of calendars").by_slot(|(hotel, _)| hotel.slot()).finished();

    /// The values that those changes overwrote, in numbered parts. They can run to megabytes, and only an undo
    /// reads them.
    pub(crate) const REPLACED_NIGHTS: Tree<(HotelId, u32, u32), Vec<CalendarEdit>> =
        Tree::new(233, "replaced nights").by_slot(|(hotel, ..)| hotel.slot()).finished();

    /// The number of the last change of a hotel's calendar, and the number of changes that were undone.
    /// Not an index, because it also counts the changes that were removed.
    pub(crate) const LAST_CALENDAR_CHANGE: Tree<HotelId, (u32, u32)> =
        Tree::new(50, "last changes of calendars").by_slot(|hotel| hotel.slot());

    /// The numbered rooms of a hotel.
    pub(crate) const ROOMS: Tree<(HotelId, RoomId), Room> =
        Tree::new(53, "rooms").by_slot(|(hotel, _)| hotel.slot());

    /// The number of changes to a hotel's tape chart. Not an index, because it counts writes, not rows.
    pub(crate) const CHART_REVISIONS: Tree<HotelId, ChartRevision> =
        Tree::new(55, "revisions of tape charts").by_slot(|hotel| hotel.slot());

    /// The latest [changes](crate::chart_changes) to a hotel's tape chart, by the lowest byte of their number. Each
    /// overwrites the one that is 256 changes older. Not an index, because it records writes, not rows.
    pub(crate) const CHART_CHANGES: Tree<(HotelId, u8), ChartChange> =
        Tree::new(66, "changes of tape charts").by_slot(|(hotel, _)| hotel.slot());

    /// Portal bookings whose messages are waiting for staff in `channels`. The keys are those of
    /// [`BY_EXTERNAL_ID`](crate::indexes::BY_EXTERNAL_ID).
    pub(crate) const WAITING_MESSAGES: Tree<(HotelId, u128), Vec<Claim>> =
        Tree::new(215, "waiting messages").by_slot(|(hotel, _)| hotel.slot());

    /// How far each hotel with portals has caught up with them since the last loss of turns.
    pub(crate) const PORTAL_PAUSES: Tree<HotelId, PortalPause> =
        Tree::new(216, "portal pauses").by_slot(|hotel| hotel.slot());

    /// Invoices and credit notes.
    pub(crate) const INVOICES: Tree<InvoiceId, Invoice> =
        Tree::new(58, "invoices").by_slot(|invoice| invoice.slot()).finished();

    /// The text, the XML and the link of each of the [`INVOICES`]. They are apart, so that lists do not read them.
    /// Not an index, because a later release would write them differently.
    pub(crate) const ISSUED_INVOICES: Tree<InvoiceId, IssuedInvoice> =
        Tree::new(62, "issued invoices").by_slot(|invoice| invoice.slot()).finished();

    /// The invoices and credit notes of a hotel, in the order of their issue.
    pub(crate) const INVOICE_SEQUENCE: Index<(HotelId, u64), InvoiceId> = Index::new(
        59,
        "invoices by hotel",
        &INVOICES.entries(|id, Invoice { content, .. }| [((content.hotel, content.sequence), *id)]),
    )
    .finished();

    /// The invoices and credit notes of a hotel by their date of issue, and their sequence.
    pub(crate) const INVOICES_BY_DATE: Index<(HotelId, Date, u64), InvoiceId> = Index::new(
        100,
        "invoices by date",
        &INVOICES.entries(|id, Invoice { content, .. }| {
            [((content.hotel, content.issued_on, content.sequence), *id)]
        }),
    )
    .finished();

    /// The invoices and credit notes of a hotel by the time of their last change, and their sequence.
    /// Not an index, because the time is in the reservation or the account entry, and the rest of the key is in the invoice.
    pub(crate) const INVOICES_BY_CHANGE: Tree<(HotelId, Timestamp, u64), InvoiceId> =
        Tree::new(101, "invoices by change").by_slot(|(hotel, ..)| hotel.slot()).finished();

    /// A hotel's invoices with an outstanding amount, by sequence number.
    /// Not an index, because the amount is in the reservation or the account entry, and the key is in the invoice.
    pub(crate) const OPEN_INVOICES: Tree<(HotelId, u64), InvoiceId> =
        Tree::new(104, "open invoices").by_slot(|(hotel, _)| hotel.slot());

    /// The end of a hotel's chain of invoices.
    /// Not an index, because it depends on the order of the invoices, and on the series that they were issued in.
    pub(crate) const LAST_INVOICE: Tree<HotelId, LastInvoice> =
        Tree::new(60, "last invoices").by_slot(|hotel| hotel.slot());

    /// Reservations that are due an automatic invoice or credit note, by the business day at whose end it is
    /// issued. A row can be out of date. Not an index, because a charge for a closed day is queued for the day that is open.
    pub(crate) const INVOICES_DUE: Tree<(HotelId, Date, ReservationId), ()> =
        Tree::new(195, "invoices due").by_slot(|(hotel, ..)| hotel.slot());

    /// The logos and colours on invoices, as JSON, by their hash.
    pub(crate) const LETTERHEADS: Tree<(HotelId, u128), String> =
        Tree::new(61, "letterheads").by_slot(|(hotel, _)| hotel.slot()).finished();

    /// A hotel's guest records.
    pub(crate) const GUESTS: Tree<(HotelId, GuestId), GuestRecord> =
        Tree::new(125, "guests").by_slot(|(hotel, _)| hotel.slot()).finished();

    /// The guests by their [terms](search_terms): the kind of a term, and its text.
    pub(crate) const GUEST_TERMS: Index<(HotelId, u8, String, GuestId)> = Index::new(
        126,
        "guests by term",
        &GUESTS.keys(|&(hotel, id), record| {
            let terms = search_terms::of_record(record).into_iter();
            terms.map(|(kind, text)| (hotel, kind, text, id)).collect::<Vec<_>>()
        }),
    )
    .finished();

    /// A hotel's guests by the time of their last change.
    pub(crate) const GUESTS_BY_CHANGE: Index<(HotelId, Timestamp, GuestId)> = Index::new(
        130,
        "guests by change",
        &GUESTS.keys(|&(hotel, id), record| [(hotel, record.updated_at, id)]),
    )
    .finished();

    /// The ids of the guest records that were removed, by the time of that, so that integrators remove their copies. The value is the
    /// record that one was merged into.
    pub(crate) const REMOVED_GUESTS: Tree<(HotelId, Timestamp, GuestId), Option<GuestId>> =
        Tree::new(131, "removed guests").by_slot(|(hotel, ..)| hotel.slot()).finished();

    /// Maps the id of a merged record to the record that it was merged into.
    pub(crate) const MERGED_GUESTS: Index<(HotelId, GuestId), GuestId> = Index::new(
        127,
        "merged guests",
        &GUESTS.entries(|&(hotel, id), record| {
            record.merged.iter().map(|merged| ((hotel, *merged), id)).collect::<Vec<_>>()
        }),
    )
    .finished();

    /// Guest records by the key of each email address, and by the [`guest_key`] of their own id and any merged
    /// ids.
    pub(crate) const GUESTS_BY_PERSON: Index<(u64, HotelId, GuestId)> = Index::new(
        171,
        "guests by person",
        &GUESTS.keys(|&(hotel, id), record| {
            let addresses = record.contacts().filter_map(|guest| guest.address()).map(AddressHash::key);
            let ids = record.merged.iter().copied().chain([id]).map(guest_key);
            addresses.chain(ids).map(|key| (key, hotel, id)).collect::<Vec<_>>()
        }),
    )
    .finished();

    /// The guest records that have a retention period ([`period::GUEST`]), by the day on which it starts.
    pub(crate) const GUEST_RETENTION: Index<contracts::reservations::RetentionPosition, HotelId> =
        Index::new(
            173,
            "guests by retention",
            &GUESTS.entries(|&(hotel, id), record| {
                record.is_edited.then_some(((period::GUEST, period::day(record.updated_at), id.0), hotel))
            }),
        )
        .finished();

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

    /// The number of the last entry of an account. Entries are numbered from 1 without gaps, so it is their count.
    pub(crate) const LAST_ACCOUNT_ENTRY: Counter<domain::CompanyId> = Index::counter(
        145,
        "last entries of accounts",
        &ACCOUNT_ENTRIES.entries(|&(company, _), _| [(company, 1_u64)]),
    );

    /// Entries with an open amount: unpaid invoices, and payments with unallocated credit. The value is their
    /// test bank, if any.
    /// Not an index, because an entry does not name its hotel.
    pub(crate) const OPEN_ITEMS: Tree<
        (HotelId, domain::CompanyId, u32),
        Option<contracts::payments::BankMode>,
    > = Tree::new(146, "open items").by_slot(|(hotel, ..)| hotel.slot());

    /// The entries of an account by their date.
    pub(crate) const ENTRIES_BY_DATE: Index<(domain::CompanyId, Date, u32)> = Index::new(
        237,
        "entries of accounts by date",
        &ACCOUNT_ENTRIES.keys(|&(company, number), entry| [(company, entry.date, number)]),
    )
    .finished();

    /// The entries of companies' invoices and credit notes.
    pub(crate) const ENTRIES_BY_INVOICE: Index<InvoiceId, (domain::CompanyId, u32)> = Index::new(
        147,
        "entries of invoices",
        &ACCOUNT_ENTRIES.entries(|key, entry| entry.document().map(|document| (document.id, *key))),
    )
    .finished();

    /// The write-offs of companies' bad debts that have not been reversed.
    pub(crate) const BAD_DEBTS: Index<(domain::CompanyId, u32)> = Index::new(
        149,
        "bad debts of companies",
        &ACCOUNT_ENTRIES.keys(|key, entry| crate::companies::write_offs::is_bad_debt(entry).then_some(*key)),
    );

    /// The payments and write-offs of companies and their reversals, by the business date of their posting.
    /// Not an index, because an entry has neither its hotel nor its business date.
    pub(crate) const COMPANY_PAYMENTS: Tree<(HotelId, Date, domain::CompanyId, u32), ()> =
        Tree::new(148, "payments of companies by date").by_slot(|(hotel, ..)| hotel.slot()).finished();

    /// Blocks. They are never removed, because reservations refer to them.
    pub(crate) const BLOCKS: Tree<domain::BlockId, contracts::reservations::Block> =
        Tree::new(155, "blocks").by_slot(|block| block.slot()).finished_if(|block| !block.is_open());

    /// The blocks of a hotel by the time of their last change.
    pub(crate) const BLOCKS_BY_CHANGE: Index<(HotelId, Timestamp, domain::BlockId)> =
        Index::new(159, "blocks by change", &BLOCKS.keys(|id, block| [(block.hotel, block.updated_at, *id)]))
            .finished();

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

    /// The blocks of a hotel by their codes.
    pub(crate) const BLOCK_CODES: Index<(HotelId, String), domain::BlockId> = Index::new(
        157,
        "codes of blocks",
        &BLOCKS.entries(|id, block| [((block.hotel, block.code.clone()), *id)]),
    )
    .finished();

    /// The guest register. Cancelled stays and no-shows have no entry.
    pub(crate) const REGISTER: Tree<RegisterKey, RegisterRow> =
        Tree::new(135, "guest register").by_slot(|(hotel, ..)| hotel.slot()).finished();

    /// The people in the register by each word of their names, with the reservation and the stay of each entry.
    pub(crate) const REGISTERED_NAMES: Index<(HotelId, String, GuestId, ReservationId, u16)> = Index::new(
        137,
        "registered people by name",
        &REGISTER.keys(|&(hotel, _, id, stay), row| {
            let mut keys = Vec::new();
            for person in &row.registration.people {
                let (own, words) = (person.id(hotel, id), domain::search_words::indexed(&person.name()));
                keys.extend(words.into_iter().map(|word| (hotel, word, own, id, stay)));
            }
            keys
        }),
    )
    .finished();

    /// The entries of each person in the register, by date of arrival.
    pub(crate) const REGISTERED_STAYS: Index<(GuestId, Date, ReservationId, u16), HotelId> = Index::new(
        138,
        "stays of registered people",
        &REGISTER.entries(|&(hotel, check_in, id, stay), row| {
            let people = row.registration.people.iter();
            people.map(|person| ((person.id(hotel, id), check_in, id, stay), hotel)).collect::<Vec<_>>()
        }),
    )
    .finished();

    /// Hotels with a scheduled [`Timer::ExpireRegister`]. During a pass, the value is the last entry read.
    pub(crate) const REGISTER_PASSES: Tree<HotelId, Option<RegisterKey>> =
        Tree::new(136, "passes over guest registers").by_slot(|hotel| hotel.slot());

    /// The hotels whose ARI `channels` watches.
    pub(crate) const ARI_WATCHES: Tree<HotelId, AriWatch> =
        Tree::new(227, "watches of ARI").by_slot(|hotel| hotel.slot());

    /// The latest change of a hotel's taxes.
    pub(crate) const TAX_CHANGES: Tree<HotelId, TaxChange> =
        Tree::new(221, "changes of taxes").by_slot(|hotel| hotel.slot());

    /// The enquiries of a hotel. Those that have expired stay until the next [`Timer::WatchEnquiries`], and queries leave them out.
    pub(crate) const ENQUIRIES: Tree<(HotelId, domain::EnquiryId), EnquiryRow> =
        Tree::new(240, "enquiries").by_slot(|(hotel, _)| hotel.slot());

    /// Enquiries by the key of their email address.
    pub(crate) const ENQUIRIES_BY_PERSON: Index<(u64, HotelId, domain::EnquiryId)> = Index::new(
        241,
        "enquiries by person",
        &ENQUIRIES.keys(|&(hotel, id), row| [(AddressHash::of(&row.enquiry.details.email).key(), hotel, id)]),
    );

    /// Hotels with a scheduled [`Timer::WatchEnquiries`].
    pub(crate) const ENQUIRY_WATCHES: Tree<HotelId, EnquiryWatch> =
        Tree::new(242, "watches of enquiries").by_slot(|hotel| hotel.slot());

    /// The recent recipients of staff's mail, by the hotel and the [wording](crate::mail_limits::Wording).
    pub(crate) const MAILED: Tree<(HotelId, u8), MailedRow> =
        Tree::new(160, "recipients of staff").by_slot(|(hotel, _)| hotel.slot());

    /// Under key 0: the kind of bank, once it is set.
    pub(crate) const BANK: Tree<u8, contracts::payments::BankMode> =
        Tree::new(64, "bank").in_every_shard(|mode, _| mode);
);

/// The extra nights of one room that the portal's side of a clash needs. They stay taken until staff decide.
pub(crate) type Claim = Vec<(RoomTypeId, Date)>;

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

/// See [`ENQUIRY_WATCHES`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct EnquiryWatch {
    /// The server's time of the last mail to the hotel.
    pub mailed_at: Timestamp,
    /// Whether an enquiry has come since.
    pub has_news: bool,
}

/// See [`MAILED`].
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct MailedRow {
    /// The oldest first. The next mail removes those that no longer count.
    pub mails: Vec<Mailed>,
    /// When the managers were last told of a limit.
    pub alerted_at: Option<Timestamp>,
}

/// The latest mail of a sender to a recipient. Both are hashes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Mailed {
    pub sender: u64,
    pub recipient: u64,
    pub at: Timestamp,
}

/// See [`LOST_BOOKINGS`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LostBooking {
    pub booked: Vec<contracts::payments::BookedRooms>,
    /// The part of them that it takes in the calendar.
    pub taken: contracts::reservations::RoomNights,
}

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
    /// The same for plain bills.
    pub real_bill: Option<LastNumber>,
    pub test_bill: Option<LastNumber>,
}

/// See [`LastInvoice`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LastNumber {
    pub position: DocumentNumber,
    /// The [series](group::Turn::series) of the group that issued it.
    pub series: u32,
}

/// The room type that is occupied, the day after the last night, the reservation, and the number of the stay.
pub(crate) type SegmentKey = (RoomTypeId, Date, ReservationId, u16);

/// See [`CHART_REVISIONS`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub(crate) struct ChartRevision {
    /// The number of the last change.
    pub number: u64,
    /// Whether the hotel has ever had a numbered room.
    pub has_rooms: bool,
}

/// See [`CHART_CHANGES`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ChartChange {
    /// The server's time. It distinguishes changes that have the same number after a restore.
    pub at: Timestamp,
    pub parts: Vec<(ChartPart, contracts::reservations::Nights)>,
}

/// The rows of a tape chart that a change affects.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum ChartPart {
    /// A room, and its type at that time.
    Room(RoomTypeId, RoomId),
    /// The rows of a room type for stays without a room, options and blocks.
    Lanes(RoomTypeId),
    All,
}

/// See [`SEGMENTS`](crate::indexes::SEGMENTS).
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

/// See [`UNPAID`](crate::indexes::UNPAID).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct UnpaidRow {
    pub check_in: Date,
    pub rooms: u32,
    /// How many of `rooms` have no card guarantee.
    pub unguaranteed_rooms: u32,
    /// Hashes of the mailbox, the owner and the card. Bookings that share any of them count as one guest's.
    pub guest: Vec<u64>,
    pub room_nights: u32,
    /// [`Booker::network`](contracts::reservations::Booker::network).
    pub network: Option<u64>,
    pub created_at: Timestamp,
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

/// See [`COUNTED_HOLDS`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct HoldCount {
    /// The key in [`HOLD_COUNTERS`].
    pub counter: u128,
    pub amount: u32,
    pub unit: Counted,
    /// When it stops counting if the hold ends unpaid, by the server's clock.
    pub until: Timestamp,
    /// The hold has ended, and [`Timer::ForgetHold`] removes the count.
    pub has_ended: bool,
}

/// The unit of a [`HoldCount`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Counted {
    /// Of an owner.
    Holds,
    /// Of an address or a network.
    Rooms,
    /// Of an address or a network.
    RoomNights,
    /// Of a network.
    DeclinedCards,
    /// Of a network, only while the hold lasts.
    HeldRooms,
}

/// See [`HOLD_COUNTERS`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub(crate) struct HoldCounter {
    /// The sum of its [`HoldCount`]s.
    pub amount: u32,
    /// [`HoldCount::until`] of the latest hold.
    pub until: Timestamp,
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
    /// Gives the next reservations the taxes of this version of their hotel, unless they have changed again.
    Retax(HotelId, u32),
    /// Turns were lost since this time: has `channels` catch up for the next hotels after this id.
    AskPortals(HotelId, Timestamp),
    /// The first turn after a loss has run, and the server's clock is certain.
    EndLostPeriod,
    /// The emergency list is due, unless the hotel has a later version than this.
    MailEmergencyList(HotelId, u32),
    /// Enquiries may have expired, or the mail about them may be due. Fires hourly while the hotel has some.
    WatchEnquiries(HotelId),
    /// The business day has begun on which guests of the reservation were to move to another room.
    AnnounceMoves(ReservationId, Date),
    /// A booking that replaces a lost one has had time to get its payments, so its confirmation can show them.
    MailConfirmation(ReservationId),
    /// The disk is known to be the latest: closes the gaps of the next hotels after this id that have had no guests.
    CloseQuietGaps(HotelId),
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

/// See [`ARI_WATCHES`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct AriWatch {
    /// The hotel's date when all nights were last reported.
    pub today: Option<Date>,
    /// The server's time of the next [`Timer::Midnight`].
    pub wakes_at: Timestamp,
}

/// The kinds of periods in [`RETENTION`](crate::indexes::RETENTION) and [`GUEST_RETENTION`].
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

/// A row of [`PORTAL_PAUSES`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct PortalPause {
    pub progress: contracts::reservations::PortalProgress,
    /// The end of the pause, unless another report comes. By the server's clock.
    pub until: Timestamp,
    /// The request to `channels`, until a report repeats it.
    pub unanswered: Option<contracts::channels::CatchUpPortals>,
}
