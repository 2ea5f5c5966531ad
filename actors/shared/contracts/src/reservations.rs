//! The messages of `reservations`: hotels with their rates and inventory, offers, and reservations.

mod admission;
mod book_for_guest;
mod calendar;
mod calendar_history;
mod change;
mod desk;
mod details;
mod due;
mod find;
mod hold;
mod hotel;
mod hotel_info;
mod invalid;
mod link;
mod list;
mod meal_plan;
mod number;
mod offer;
mod party;
mod payment;
mod reconciliation;
mod refusal;
mod reservation;
mod review;
mod settings;
mod stay_details;
mod test_clock;
mod tourist_tax;

pub use admission::{Admission, AdmissionEnd, AdmissionId, AdmitHold, EndAdmission, VisitorAddress};
pub use book_for_guest::{BookForGuest, DeskPayment};
pub use calendar::{CALENDAR_NIGHTS_MAX, CalendarChange, CalendarNight, GetCalendar, Nights, SetCalendar};
pub use calendar_history::{CALENDAR_CHANGES_KEPT, ListCalendarChanges, RecordedChange, UndoCalendarChange};
pub use change::{
    ChangeOffer, ChangeStatus, ChangeStay, ChangedReservation, GetChange, GetChangeOffers, PreviewChange,
    StayChange, WithdrawChange,
};
pub use desk::{CheckIn, CheckOut, DeskAction, NoShow, Undo};
pub use details::{
    BookForGuestWithDetails, DetailsChange, GetGuestDetails, GuestDetails, HoldWithDetails,
    INVOICE_ADDRESS_CHARS_MAX, INVOICE_NAME_CHARS_MAX, InvoiceAddress, ModifyWithDetails, VAT_ID_CHARS_MAX,
};
pub use due::{ChangeDue, GetChangeDue};
pub use find::{AddNote, FindReservations, GetHistory, History, NOTE_CHARS_MAX, NOTES_MAX, Note};
pub use hold::{Cancel, GetReservation, GetReservationByLink, Hold, Modify};
pub use hotel::{
    AddRoomType, GetHotel, GetManagedHotel, IMPORT_MAX, ImportHotels, Imported, ListManagedHotels,
    ManagedHotel, Precondition, PutHotel,
};
pub use hotel_info::{GetHotelInfo, HOTEL_INFO_MAX, HotelInfo, ListHotelInfo, SetHotelInfo};
pub use invalid::InvalidField;
pub use link::{BookingLink, GetGuestContact, GuestContact, RevokeLinks, SendLink, booking_path};
pub use list::{DayList, GetDayList, ListBy, ListReservations, Position, ReservationPage, merge_pages};
pub use meal_plan::{
    GetMealPlan, GetMealPlans, ListMealPlans, MEAL_PLAN_HOTELS_MAX, MealPlans, SetMealPlans,
};
pub use number::{BookingNumber, FindBooking, MailLink, NotABookingNumber};
pub use offer::{GetOffers, LocalHour, LocalTime, OFFER_SECS, Offer, Offers, Quote, Restriction};
pub use party::{
    BookForParty, ChangeStayOfParty, GetParty, GetPartyOffers, HoldForParty, Party, PartyOffers, PartyQuote,
};
pub use payment::{GetPayable, OpenPayment, PaymentAccepted, PaymentFailed, PaymentSucceeded, RefundChanged};
pub use reconciliation::{
    BeginPass, CompareCaptured, Compared, GetReceiptDetails, GetReconciledUntil, ListPaid, MarkReconciled,
    PaidReservation, ReconcilePayment,
};
pub use refusal::{CurrencyUse, Refusal};
pub use reservation::{
    CancelledBy, Guest, PaymentState, Policy, Refund, RefundStatus, Reservation, Status, TimelineEvent,
};
pub use review::ReviewStay;
pub use settings::{Configure, Settings};
pub use stay_details::{GetStayDetails, HeldStay, HoldStay, StayDetails};
pub use test_clock::{
    AdvanceTestClock, CreateTestClock, DeleteTestClock, GetHotelTime, GetTestClock, ListTestClocks,
    TEST_CLOCK_DAYS_MAX, TestClock,
};

pub use tourist_tax::{GetTouristTaxes, ListTouristTaxes, SetTouristTaxes, TOURIST_TAX_HOTELS_MAX};

pub use domain::party::{CHILD_AGE_MAX, PartyError, ROOMS_MAX, check_children, check_party, default_guests};
use domain::{HotelId, HotelProfile, MealPlan, ReservationId, TouristTax};
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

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
        SetHotelInfo,
        HoldWithDetails,
        BookForGuestWithDetails,
        ModifyWithDetails,
        SetMealPlans,
        SetTouristTaxes,
        HoldForParty,
        BookForParty,
        ChangeStayOfParty,
        HoldStay,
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
        HeldStay(HeldStay),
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
        GetChange,
        GetChangeOffers,
        FindBooking,
        FindReservations,
        GetHistory,
        ListCalendarChanges,
        GetChangeDue,
        GetHotelInfo,
        ListHotelInfo,
        GetGuestDetails,
        GetMealPlans,
        ListMealPlans,
        GetMealPlan,
        GetTouristTaxes,
        ListTouristTaxes,
        GetPartyOffers,
        GetParty,
        GetStayDetails,
    }

    /// The replies to queries.
    // Answers are made once and read once: boxing would only move the bytes.
    #[allow(clippy::large_enum_variant)]
    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub enum Answer {
        Hotel(HotelProfile),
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
        LatestChange(Option<StayChange>),
        FoundBooking(Option<ReservationId>),
        History(History),
        CalendarChanges(Vec<RecordedChange>),
        ChangeDue(Option<ChangeDue>),
        HotelInfo(HotelInfo),
        HotelInfos(Vec<(HotelId, HotelInfo)>),
        GuestDetails(GuestDetails),
        MealPlans(MealPlans),
        MealPlan(Option<MealPlan>),
        TouristTaxes(Vec<TouristTax>),
        TouristTaxesOfHotels(Vec<(HotelId, Vec<TouristTax>)>),
        PartyOffers(PartyOffers),
        Party(Party),
        StayDetails(StayDetails),
    }
}
