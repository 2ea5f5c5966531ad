//! The messages of `reservations`: hotels with their rates and inventory, offers, and reservations.

mod admission;
mod applied;
mod book_for_guest;
mod calendar;
mod calendar_history;
mod change;
mod collection;
mod combined;
mod confirm;
mod desk;
mod details;
mod extras;
mod find;
mod folio;
mod group;
mod hold;
mod hotel;
mod invalid;
mod link;
mod list;
mod number;
mod offer;
mod owner;
mod payment;
mod policy;
mod privacy;
mod reconciliation;
mod refusal;
mod reservation;
mod review;
mod schedule;
mod settings;
mod sign_in;
mod state;
mod stay;
mod test_clock;
mod timeline;
mod translated;

pub use admission::{Admission, AdmissionEnd, AdmissionId, AdmitHold, EndAdmission, VisitorAddress};
pub use applied::AwaitPaymentApplied;
pub use book_for_guest::{BookForGuest, DeskPayment};
pub use calendar::{CALENDAR_NIGHTS_MAX, CalendarChange, CalendarNight, GetCalendar, Nights, SetCalendar};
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
pub use extras::ExtraChoice;
pub use find::{AddNote, FindReservations, ListNotes, NOTE_CHARS_MAX, NOTES_MAX, Note};
pub use folio::{Folio, FolioItem, FolioLine, ReceivedPayment, Refund, RefundStatus, Totals};
pub use group::RoomGroup;
pub use hold::{Cancel, CancelRoom, GetReservation, GetReservationByLink, Hold, Modify, PreviewCancelRoom};
pub use hotel::{
    AddRoomType, GetHotel, GetManagedHotel, IMPORT_MAX, ImportHotels, Imported, ListManagedHotels,
    ManagedHotel, Precondition, PutHotel,
};
pub use invalid::InvalidField;
pub use link::{BookingLink, GetGuestContact, GuestContact, RevokeLinks, SendLink, booking_path};
pub use list::{DayList, GetDayList, ListBy, ListReservations, Position, ReservationPage, merge_pages};
pub use number::{BookingNumber, FindBooking, MailLink, NotABookingNumber};
pub use offer::{GetOffers, LocalTime, OFFER_SECS, Offer, Offers, Quote, Restriction, RoomPrices};
pub use owner::Owner;
pub use payment::{GetPayable, OpenPayment, PaymentAccepted, PaymentFailed, PaymentSucceeded, RefundChanged};
pub use policy::{FeeStep, Policy};
pub use privacy::{
    EraseGuest, ErasureCause, ErasureObstacle, FindGuestReservations, GuestReservation, ListPastRetention,
    RequestVacuum,
};
pub use reconciliation::{
    BeginPass, CompareCaptured, Compared, GetReceiptDetails, GetReconciledUntil, ListPaid, MarkReconciled,
    PaidReservation, ReconcilePayment,
};
pub use refusal::{CurrencyUse, Refusal};
pub use reservation::{Guest, Reservation};
pub use review::ReviewStay;
pub use schedule::{PaymentSchedule, ScheduledCharge};
pub use settings::{Configure, Settings};
pub use sign_in::{CheckSignIn, RefundingAction, SignInStatus};
pub use state::{CancelledBy, Settlement, State, Status};
pub use stay::{Night, Stay, continued_stays};
pub use test_clock::{
    AdvanceTestClock, CreateTestClock, DeleteTestClock, GetHotelTime, GetTestClock, ListTestClocks,
    TEST_CLOCK_DAYS_MAX, TestClock,
};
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
        EndAdmission,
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
        CheckSignIn,
        PreviewCancelRoom,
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
        ReconciledUntil(Option<Timestamp>),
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
        SignIn(SignInStatus),
    }
}
