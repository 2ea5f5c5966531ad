//! The messages of `reservations`: hotels with their rates and inventory, offers, and reservations.

mod address;
mod adjustment;
mod applied;
mod ari;
mod bank_statement;
mod billing;
mod block;
mod book_for_guest;
mod booker;
mod booking_filter;
mod booking_items;
mod booking_origin;
mod booking_terms;
mod books;
mod calendar;
mod calendar_history;
mod card_refund;
mod cash_book;
mod change;
pub(crate) mod channel_booking;
mod channel_doubts;
mod channel_values;
mod collection;
mod combined;
mod company;
mod company_account;
mod compulsory;
mod confirm;
mod correspondence;
mod day;
mod deposit;
mod desk;
mod details;
mod discount;
mod dues;
mod emergency_list;
mod enquiry;
mod external;
mod extras;
mod fee_prices;
mod feed;
mod figures;
mod folio;
mod going_live;
mod goodwill;
mod guest_record;
mod head_count;
mod hold;
mod hotel;
mod housekeeping;
mod invalid;
mod invoice;
mod invoice_gap;
mod invoice_issue;
mod invoiced;
mod journal;
mod kept_reply;
mod link;
mod list;
mod lost_period;
mod mandate;
mod message;
mod money_input;
mod name_words;
mod night_set;
mod note;
mod number;
mod offer;
mod online_sales;
mod open_payment;
mod option;
mod owner;
mod part;
mod payer;
mod payment;
mod payment_page;
mod policy;
mod portal;
mod portal_entry;
mod portal_money;
mod post_line;
mod posting_input;
mod privacy;
pub mod problems;
mod progress;
mod received;
mod reconciliation;
mod refusal;
mod register;
mod registered;
mod reinstate;
mod report;
mod reservation;
mod revenue;
mod review;
mod room;
mod rooming_list;
mod sale;
mod schedule;
mod settings;
mod state;
mod stay;
mod stay_progress;
mod surge;
mod tape_chart;
mod tax_change;
mod test_clock;
mod text_field;
mod timeline;
mod totals;
mod transfer;
mod translated;
mod unavailable;
mod write_off;

pub use address::*;
pub use adjustment::*;
pub use applied::*;
pub use ari::*;
pub use bank_statement::*;
pub use billing::*;
pub use block::*;
pub use book_for_guest::*;
pub use booker::*;
pub use booking_filter::*;
pub use booking_items::*;
pub use booking_origin::*;
pub use booking_terms::*;
pub use books::*;
pub use calendar::*;
pub use calendar_history::*;
pub use card_refund::*;
pub use cash_book::*;
pub use change::*;
pub use channel_values::*;
pub use collection::*;
pub use combined::*;
pub use company::*;
pub use company_account::*;
pub use confirm::*;
pub use correspondence::*;
pub use day::*;
pub use deposit::*;
pub use desk::*;
pub use details::*;
pub use discount::*;
pub use domain::{FeeKind, Payer};
pub use dues::*;
pub use emergency_list::*;
pub use enquiry::*;
pub use external::*;
pub use extras::*;
pub use feed::*;
pub use figures::*;
pub use folio::*;
pub use going_live::*;
pub use goodwill::*;
pub use guest_record::*;
pub use head_count::*;
pub use hold::*;
pub use hotel::*;
pub use housekeeping::*;
pub use invalid::*;
pub use invoice::*;
pub use invoice_gap::*;
pub use invoice_issue::*;
pub use invoiced::*;
pub use journal::*;
pub use kept_reply::*;
pub use link::*;
pub use list::*;
pub use lost_period::*;
pub use mandate::*;
pub use message::*;
pub use money_input::*;
pub use name_words::*;
pub use night_set::*;
pub use note::*;
pub use number::*;
pub use offer::*;
pub use online_sales::*;
pub use open_payment::*;
pub use option::*;
pub use owner::*;
pub use part::*;
pub use payer::*;
pub use payment::*;
pub use payment_page::*;
pub use policy::*;
pub use portal::*;
pub use portal_entry::*;
pub use portal_money::*;
pub use post_line::*;
pub use posting_input::*;
pub use privacy::*;
pub use received::*;
pub use reconciliation::*;
pub use refusal::*;
pub use register::*;
pub use registered::*;
pub use reinstate::*;
pub use report::*;
pub use reservation::*;
pub use revenue::*;
pub use review::*;
pub use room::*;
pub use rooming_list::*;
pub use sale::*;
pub use schedule::*;
pub use settings::*;
pub use state::*;
pub use stay::*;
pub use stay_progress::*;
pub use surge::*;
pub use tape_chart::*;
pub use tax_change::*;
pub use test_clock::*;
pub use text_field::*;
pub use timeline::*;
pub use totals::*;
pub use transfer::*;
pub use unavailable::*;
pub use write_off::*;

pub use domain::party::{CHILD_AGE_MAX, PartyError, ROOMS_MAX, check_children, check_party, default_guests};
use domain::{Hotel, ReservationId};
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

use crate::privacy::Scanned;

use crate::payments::{HoldLostRooms, Payable};

protocol::contract! {
    /// The contract of `reservations`.
    pub struct Reservations = "reservations";
    refusal Refusal;

    /// Commands that change reservations, rates or inventory.
    // `Hold` is the largest variant and also the most frequent, so boxing it would only add an allocation.
    #[allow(clippy::large_enum_variant)]
    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub enum Command {
        ImportHotels,
        StartPayment,
        RecordPayment,
        MoveCredit,
        PaymentSucceeded,
        PaymentFailed,
        RefundChanged,
        Hold,
        UpdateReservation,
        Cancel,
        PutHotel,
        SetCalendar,
        CheckIn,
        CheckOut,
        NoShow,
        Configure,
        Undo,
        PaymentAccepted,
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
        WriteOff,
        PrepareRefund,
        ExplainRefund,
        PaymentVoided,
        RecordReservations,
        IssueInvoice,
        IssueCreditNote,
        Register,
        CreateGuest,
        UpdateGuest,
        AddGuestNote,
        RemoveGuestNote,
        MergeGuests,
        ReportFeed,
        ForgetFeed,
        RecordPublication,
        BookClosure,
        DismissFeedTasks,
        ReplaceFeedKey,
        ImportInvoices,
        SetBankMode,
        ResumeCharges,
        ChargePostponed,
        ReconcileRecoveryRecord,
        Reindex,
        KeepReply,
        BeginExport,
        MoveLines,
        SplitLine,
        Reinstate,
        SetRouting,
        ExtendDeadline,
        CreateCompany,
        UpdateCompany,
        SetCompany,
        InvoiceCompany,
        RecordCompanyPayment,
        ReverseCompanyPayment,
        AllocateCompanyPayment,
        WriteOffCompanyItem,
        SettleBookings,
        AddStays,
        PutBlock,
        ReleaseBlock,
        BookRoomingList,
        ImportRecords,
        EraseGuestRecord,
        RecordCash,
        ReverseCashEntry,
        RecordSale,
        ReverseSale,
        WatchAri,
        ApplyChannelBooking,
        DismissChannelBooking,
        SwapRooms,
        SendMessage,
        MessageHandled,
        SetPortal,
        ReportPortals,
        CloseLostPeriod,
        ReviewSurge,
        HoldLostRooms,
        ResumeSales,
        ReportLoss,
        SendEnquiry,
        DismissEnquiries,
        EraseEnquiry,
        ReplaceBlockLink,
        SendKeys,
        ReportFault,
        CloseFault,
        PostMinibar,
        UndoMinibar,
        Pulse,
        AwaitNumbers,
        ReportMissingData,
        ReinstateRoom,
        StopHotelMails,
        MailUndeliverable,
        RecordTransfer,
    }

    /// The replies to commands.
    #[allow(clippy::large_enum_variant)]
    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub enum Reply {
        Done(()),
        Imported(Imported),
        Reservation(Reservation),
        ManagedHotel(ManagedHotel),
        TestClock(TestClock),
        Deleted(bool),
        Changed(ChangedReservation),
        Room(Room),
        Rooms(Vec<Room>),
        Recorded(Vec<Recorded>),
        Invoice(InvoiceStatus),
        Kept(String),
        Posted(PostedLine),
        Guest(GuestRecord),
        Company(Company),
        AccountEntry(AccountEntry),
        Block(Block),
        RoomingList(BookedRoomingList),
        CashEntry(CashEntry),
        Sale(Sale),
        PaymentOpening(PaymentOpening),
        Amount(i64),
        SentEnquiry(SentEnquiry),
        NoteIndex(u32),
        CalendarOutcome(CalendarOutcome),
        PreparedRefund(PreparedRefund),
        OpenedPayments(Vec<(ReservationId, domain::PaymentId)>),
    }

    /// Queries.
    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub enum Query {
        GetHotel,
        GetManagedHotel,
        GetDeskHotel,
        ListManagedHotels,
        ListHotelSummaries,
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
        PreviewChange(protocol::Removed),
        FindBooking,
        ListHotelReservations,
        ListNotes,
        ListCalendarChanges,
        GetCalendarVersion,
        PreviewCheckOut(protocol::Removed),
        AwaitPaymentApplied,
        FindGuestReservations,
        ListPastRetention,
        PreviewCancelRoom(protocol::Removed),
        ListRooms,
        GetTapeChart,
        GetChartChanges,
        GetChartRows,
        GetReport,
        GetNightAudit,
        PreviewRecording,
        GetInvoice,
        ListInvoices,
        ListReservationInvoices,
        GetGuest,
        ListGuests,
        ListChangedGuests,
        ListGuestReservations,
        GetFeedZone,
        ListClosures,
        GetFeedKey,
        ListBusyPeriods,
        GetRehearsal,
        GetBookingStates,
        ListFolioLines,
        GetChannelReservation,
        GetRegistrations,
        GetRegistrationForms,
        ListRegister,
        ListDeadlines,
        GetCompany,
        ListCompanies,
        GetAccount,
        GetAccountEntry,
        GetReceivables,
        GetStatement,
        GetCommission,
        GetDay,
        ListStays,
        ListPaymentRequests,
        GetReservations,
        GetBlock,
        ListBlocks,
        ListChangedBlocks,
        ListBlockReservations,
        GetBlockedRooms,
        GetBlockInvitation,
        PriceRoomingList,
        ExportRecords,
        FindGuestRecords,
        GetJournal,
        ListClosedDays,
        GetBalances,
        GetCashDay,
        GetSale,
        ListSales,
        ListChangedSales,
        GetAri,
        ListHeadCounts,
        PreviewPrice,
        ListInvoiceOriginals,
        GetDayChain,
        PreviewTaxes,
        GetTaxProgress,
        ListMissingInvoices,
        ListAccountEntries,
        ListAdjustments,
        PreviewChannelBookings,
        GetEmergencyList,
        FindRegistered,
        GetEnquiry,
        ListEnquiries,
        FindEnquiries,
        GetBlockExposure,
        GetRooms,
        GetMinibar,
        GetFolioLine,
        ListDoorAccess,
        ListReservationsByAddress,
        GetReservationByAddress,
        TryOtherDates,
        ListPricedPeriods,
        MatchBankLines,
    }

    /// The replies to queries.
    // Answers are built once and read once, so boxing would only add a copy.
    #[allow(clippy::large_enum_variant)]
    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub enum Answer {
        Hotel(Hotel),
        ManagedHotel(ManagedHotel),
        ManagedHotels(Vec<ManagedHotel>),
        HotelSummaries(Vec<HotelSummary>),
        DeskHotel(DeskHotel),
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
        CalendarVersion(u32),
        PaymentApplied(bool),
        GuestReservations(Scanned<GuestReservation>),
        PastRetention(PastRetention),
        Rooms(Vec<RoomStatus>),
        TapeChart(TapeChart),
        ChartChanges(ChartChanges),
        Report(Comparison),
        NightAudit(NightAudit),
        RecordOutcomes(Vec<Result<RecordOutcome, InvalidField>>),
        Invoice(InvoiceDocument),
        Invoices(Vec<InvoiceStatus>),
        Guest(GuestRecord),
        Guests(GuestPage),
        ChangedGuests(Vec<ChangedGuest>),
        FeedZone(FeedZone),
        Closures(Vec<Closure>),
        FeedKey(FeedKey),
        BusyPeriods(BusyPeriods),
        Rehearsal(Rehearsal),
        BookingStates(Vec<Option<BookingState>>),
        FolioLines(FolioLinePage),
        Register(Vec<RegisterEntry>),
        RegistrationForms(RegistrationForms),
        Company(Company),
        Companies(Vec<Company>),
        Account(Account),
        AccountEntry(AccountEntry),
        Receivables(Receivables),
        Statement(Statement),
        Commission(Commission),
        Block(Block),
        Blocks(Vec<Block>),
        BlockedRooms(RoomNights),
        BlockInvitation(BlockInvitation),
        RoomingList(PricedRoomingList),
        ListedStays(Vec<ListedStay>),
        Day(Day),
        FoundStays(FoundStays),
        Records(RecordPage),
        FoundGuests(Vec<FoundGuest>),
        Journal(JournalPage),
        ClosedDays(ClosedDays),
        Balances(Balances),
        CashDay(CashDay),
        Sale(Sale),
        Sales(Vec<Sale>),
        Ari(Ari),
        HeadCounts(Vec<HeadCount>),
        NamedReservations(Vec<Reservation>),
        InvoiceOriginals(Vec<InvoiceOriginal>),
        DayChain(DayChainPage),
        TaxPreview(TaxPreview),
        TaxProgress(TaxProgress),
        AccountEntries(AccountEntryPage),
        Adjustments(AdjustmentPage),
        BookingPreview(BookingPreview),
        EmergencyList(EmergencyList),
        RegisteredPeople(RegisteredPage),
        Enquiry(Enquiry),
        Enquiries(Vec<Enquiry>),
        BlockExposure(BlockExposure),
        RoomSelection(RoomSelection),
        MinibarStays(Vec<MinibarStay>),
        FolioLine(ListedLine),
        DoorAccess(Vec<StayProgress>),
        TriedStays(Vec<TriedStay>),
        PricedPeriods(Vec<PricedPeriod>),
        BankMatches(Vec<BankMatch>),
    }
}
