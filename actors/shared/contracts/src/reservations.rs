//! The messages of `reservations`: hotels with their rates and inventory, offers, and reservations.

mod admission;
mod applied;
mod bill;
mod book_for_guest;
mod books;
mod calendar;
mod calendar_history;
mod change;
mod collection;
mod combined;
mod confirm;
mod desk;
mod details;
mod external;
mod extras;
mod feed;
mod find;
mod folio;
mod going_live;
mod hold;
mod hotel;
mod invalid;
mod invoice;
mod invoiced;
mod kept_reply;
mod link;
mod list;
mod mandate;
mod number;
mod offer;
mod owner;
mod part;
mod payer;
mod payment;
mod payment_page;
mod policy;
mod privacy;
mod progress;
mod reconciliation;
mod refusal;
mod registration;
mod report;
mod reservation;
mod review;
mod room;
mod schedule;
mod settings;
mod state;
mod stay;
mod tape_chart;
mod test_clock;
mod text_field;
mod timeline;
mod translated;

pub use admission::{
    Admission, AdmissionEnd, AdmissionId, AdmitHold, AdmitRooms, EndAdmission, EndRoomsAdmission,
    VisitorAddress,
};
pub use applied::AwaitPaymentApplied;
pub use bill::{DESCRIPTION_CHARS_MAX, LINE_REFERENCE_CHARS_MAX, NewLine, PostLine, PostedLine, ReverseLine};
pub use book_for_guest::{BookForGuest, DeskPayment};
pub use books::{BooksFilter, FolioLinePage, LinePosition, ListFolioLines, ListedLine};
pub use calendar::{
    CALENDAR_EDITS_MAX, CALENDAR_NIGHTS_MAX, CALENDAR_ROOMS_MAX, CalendarChange, CalendarEdit, CalendarNight,
    GetCalendar, Nights, SetCalendar,
};
pub use calendar_history::{CALENDAR_CHANGES_KEPT, ListCalendarChanges, RecordedChange, UndoCalendarChange};
pub use change::{
    ChangeOffer, ChangeStatus, ChangeStay, ChangedReservation, Changes, PendingChange, PreviewChange,
    StayChange, WithdrawChange,
};
pub use collection::{
    CardSaved, Collection, PaymentRequest, RequestPayment, RequestReason, RetryCharge, SavedCard, WaiveFees,
};
pub use combined::{PARTS_MAX, RoomChoice};
pub use confirm::{Awaited, Confirm, EmailCheck, EmailCode, NotAnEmailCode, UnpaidLimit};
pub use desk::{CheckIn, CheckOut, DeskAction, NoShow, PreviewCheckOut, Undo};
pub use details::{
    DetailsChange, GuestDetails, INVOICE_ADDRESS_CHARS_MAX, INVOICE_NAME_CHARS_MAX, InvoiceAddress,
    VAT_ID_CHARS_MAX,
};
pub use domain::FeeKind;
pub use external::{
    EXTERNAL_ID_CHARS_MAX, ExternalCharge, ExternalDetails, ExternalInvoice, ExternalReservation,
    ExternalReview, ExternalStatus, ExternalStay, GetChannelReservation, PreviewRecording, RECORDED_MAX,
    RecordOutcome, RecordReservations, Recorded, Source,
};
pub use extras::ExtraChoice;
pub use feed::{
    AddFeed, BusyPeriod, FEED_EVENTS_MAX, FEED_INTERVAL_SECS, FEED_STALE_SECS, FEED_URL_BYTES_MAX, FEEDS_MAX,
    Feed, FeedError, FeedEvent, FeedFetched, FeedKey, GetFeedKey, ListBusyPeriods, ListFeeds, RefreshFeed,
    RemoveFeed, ReplaceFeedKey,
};
pub use find::{AddNote, FindReservations, ListNotes, NOTE_CHARS_MAX, NOTES_MAX, Note, RemoveNote};
pub use folio::{Folio, FolioItem, FolioLine, LineReference, ReceivedPayment, Refund, RefundStatus, Totals};
pub use going_live::{GetRehearsal, Rehearsal, SetBankMode, TEST_BOOKINGS_SHOWN, TestBooking};
pub use hold::{Cancel, CancelRoom, GetReservation, GetReservationByLink, Hold, Modify, PreviewCancelRoom};
pub use hotel::{
    AddRoomType, GetHotel, GetManagedHotel, IMPORT_MAX, ImportHotels, Imported, ListManagedHotels,
    ManagedHotel, Precondition, PutHotel,
};
pub use invalid::InvalidField;
pub use invoice::{
    Buyer, GetInvoice, INVOICE_LINES_MAX, INVOICES_MAX, ImportInvoices, Invoice, InvoiceContent,
    InvoiceDocument, InvoiceLine, InvoiceOriginal, InvoiceReference, InvoiceStatus, IssueCreditNote,
    IssueInvoice, ListInvoices, ListReservationInvoices, Recipient, Seller, VatAmount,
};
pub use invoiced::Invoiced;
pub use kept_reply::KeepReply;
pub use link::{BookingLink, GetGuestContact, GuestContact, RevokeLinks, SendLink, booking_path};
pub use list::{DayList, GetDayList, ListBy, ListReservations, Position, ReservationPage, merge_pages};
pub use mandate::Mandate;
pub use number::{BookingNumber, FindBooking, MailLink, NotABookingNumber};
pub use offer::{
    GetOffers, LocalTime, OFFER_SECS, Offer, Offers, Quote, Restriction, RoomPrices, kept_children,
};
pub use owner::Owner;
pub use part::BookedPart;
pub use payer::{PaidBy, Payer, Routing};
pub use payment::{GetPayable, OpenPayment, PaymentAccepted, PaymentFailed, PaymentSucceeded, RefundChanged};
pub use payment_page::{PAYMENT_PAGE, is_web_url};
pub use policy::{BookedDiscounts, FeeStep, Policy, Share};
pub use privacy::{
    BeginExport, EraseGuest, ErasureCause, ErasureObstacle, FindGuestReservations, GuestReservation,
    ListPastRetention, RequestVacuum,
};
pub use reconciliation::{
    BeginPass, BookingState, ChargePostponed, CompareCaptured, Compared, GetBookingStates, GetReceiptDetails,
    GetReconciledUntil, ListPaid, MarkReconciled, PaidReservation, ReconcileMark, ReconcilePayment,
    ResumeCharges,
};
pub use refusal::{CurrencyUse, Refusal};
pub use registration::{
    GetGuestProfile, GuestProfile, PROFILE_STAYS_MAX, PostalAddress, Register, RegisteredGuest, Registration,
};
pub use report::{
    AuditTask, Comparison, CountryFigures, GetNightAudit, GetReport, NightAudit, Overbooking, PICK_UP_DAYS,
    PaymentFigures, PaymentKind, Performance, Report, ReportDay, SourceFigures,
};
pub use reservation::{Guest, Reservation};
pub use review::ReviewStay;
pub use room::{
    AddOutage, AddRooms, Condition, EndOutage, ListRooms, NUMBERED_ROOMS_MAX, Outage, REASON_CHARS_MAX,
    ROOM_NUMBER_CHARS_MAX, RemoveRoom, Room, RoomStatus, SetCondition, Signature, UpdateRoom,
};
pub use schedule::{PaymentSchedule, ScheduledCharge};
pub use settings::{Configure, Reindex, Settings};
pub use state::{CancelledBy, Settlement, State, Status, StayState, StayStatus};
pub use stay::{Night, Stay, continued_stays};
pub use tape_chart::{
    AssignRoom, Bar, CHART_NIGHTS_MAX, GetChartRevision, GetTapeChart, RoomWarning, TapeChart,
};
pub use test_clock::{
    AdvanceTestClock, CreateTestClock, DeleteTestClock, GetHotelTime, GetTestClock, ListTestClocks,
    TEST_CLOCK_DAYS_MAX, TestClock,
};
pub use text_field::TextField;
pub use timeline::{TimelineEntry, TimelineEvent};

pub use domain::party::{CHILD_AGE_MAX, PartyError, ROOMS_MAX, check_children, check_party, default_guests};
use domain::{Hotel, ReservationId};
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

use crate::privacy::Scanned;

use crate::payments::Payable;

protocol::contract! {
    /// The contract of `reservations`.
    pub struct Reservations = "reservations";
    refusal Refusal;

    /// Commands that change reservations, rates or inventory.
    // `Hold` is the largest and the most frequent: it needs no allocation of its own.
    #[allow(clippy::large_enum_variant)]
    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub enum Command {
        ImportHotels,
        OpenPayment,
        PaymentSucceeded,
        PaymentFailed,
        RefundChanged,
        Hold,
        Modify,
        Cancel,
        PutHotel,
        SetCalendar,
        CheckIn,
        CheckOut,
        NoShow,
        Configure,
        Undo,
        PaymentAccepted,
        AdmitHold,
        AdmitRooms,
        EndAdmission,
        EndRoomsAdmission,
        AddRoomType,
        SendLink,
        RevokeLinks,
        ReconcilePayment,
        MarkReconciled,
        BeginPass,
        CreateTestClock,
        AdvanceTestClock,
        DeleteTestClock,
        ChangeStay,
        WithdrawChange,
        MailLink,
        BookForGuest,
        AddNote,
        UndoCalendarChange,
        ReviewStay,
        EraseGuest,
        RequestVacuum,
        Confirm,
        CancelRoom,
        CardSaved,
        RequestPayment,
        RetryCharge,
        WaiveFees,
        AddRooms,
        UpdateRoom,
        RemoveRoom,
        SetCondition,
        AddOutage,
        EndOutage,
        AssignRoom,
        PostLine,
        ReverseLine,
        RecordReservations,
        IssueInvoice,
        IssueCreditNote,
        Register,
        RemoveNote,
        AddFeed,
        RemoveFeed,
        RefreshFeed,
        FeedFetched,
        ReplaceFeedKey,
        ImportInvoices,
        SetBankMode,
        ResumeCharges,
        ChargePostponed,
        ReconcileMark,
        Reindex,
        KeepReply,
        BeginExport,
    }

    /// The replies to commands.
    #[allow(clippy::large_enum_variant)]
    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub enum Reply {
        Done(()),
        Imported(Imported),
        Reservation(Reservation),
        ManagedHotel(ManagedHotel),
        Admission(Admission),
        TestClock(TestClock),
        Deleted(bool),
        Changed(ChangedReservation),
        Room(Room),
        Rooms(Vec<Room>),
        Recorded(Vec<Recorded>),
        Invoice(InvoiceStatus),
        Feed(Feed),
        Kept(String),
        Posted(PostedLine),
    }

    /// Queries.
    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub enum Query {
        GetHotel,
        GetManagedHotel,
        ListManagedHotels,
        GetOffers,
        GetReservation,
        GetReservationByLink,
        ListReservations,
        GetPayable,
        GetCalendar,
        GetDayList,
        GetGuestContact,
        GetReconciledUntil,
        CompareCaptured,
        ListPaid,
        GetReceiptDetails,
        GetTestClock,
        ListTestClocks,
        GetHotelTime,
        PreviewChange,
        FindBooking,
        FindReservations,
        ListNotes,
        ListCalendarChanges,
        PreviewCheckOut,
        AwaitPaymentApplied,
        FindGuestReservations,
        ListPastRetention,
        PreviewCancelRoom,
        ListRooms,
        GetTapeChart,
        GetChartRevision,
        GetReport,
        GetNightAudit,
        PreviewRecording,
        GetInvoice,
        ListInvoices,
        ListReservationInvoices,
        GetGuestProfile,
        ListFeeds,
        GetFeedKey,
        ListBusyPeriods,
        GetRehearsal,
        GetBookingStates,
        ListFolioLines,
        GetChannelReservation,
    }

    /// The replies to queries.
    // Answers are made once and read once: boxing would only move the bytes.
    #[allow(clippy::large_enum_variant)]
    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub enum Answer {
        Hotel(Hotel),
        ManagedHotel(ManagedHotel),
        ManagedHotels(Vec<ManagedHotel>),
        Offers(Offers),
        Reservation(Reservation),
        Reservations(ReservationPage),
        Payable(Payable),
        Calendar(Vec<CalendarNight>),
        GuestContact(GuestContact),
        ReconciledUntil(crate::payments::ReconciledUntil),
        Compared(Compared),
        Paid(Vec<PaidReservation>),
        TestClock(TestClock),
        TestClocks(Vec<TestClock>),
        HotelTime(Timestamp),
        StayChange(StayChange),
        FoundBooking(Option<ReservationId>),
        Notes(Vec<Note>),
        CalendarChanges(Vec<RecordedChange>),
        PaymentApplied(bool),
        GuestReservations(Scanned<GuestReservation>),
        PastRetention(Scanned<ReservationId>),
        Rooms(Vec<RoomStatus>),
        TapeChart(TapeChart),
        ChartRevision(u64),
        Report(Comparison),
        NightAudit(NightAudit),
        RecordOutcomes(Vec<Result<RecordOutcome, InvalidField>>),
        Invoice(InvoiceDocument),
        Invoices(Vec<InvoiceStatus>),
        GuestProfile(GuestProfile),
        Feeds(Vec<Feed>),
        FeedKey(FeedKey),
        BusyPeriods(Vec<BusyPeriod>),
        Rehearsal(Rehearsal),
        BookingStates(Vec<Option<BookingState>>),
        FolioLines(FolioLinePage),
    }
}
