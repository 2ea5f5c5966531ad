//! The messages of `reservations`: hotels with their rates and inventory, offers, and reservations.

mod address;
mod adjustment;
mod applied;
mod ari;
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
mod night_set;
mod note;
mod number;
mod offer;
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
mod write_off;

pub use address::PostalAddress;
pub use adjustment::{
    ADJUSTMENT_PAGE_MAX, Adjustment, AdjustmentKind, AdjustmentPage, AdjustmentPosition, AdjustmentTotal,
    ListAdjustments, ListedAdjustment, PriceAgreement,
};
pub use applied::AwaitPaymentApplied;
pub use ari::{Ari, AriNight, AriPlan, AriRate, GetAri, InexpressibleRule, WatchAri};
pub use billing::{Billing, InvoicedBy};
pub use block::{
    BLOCK_CODE_PREFIX, BLOCK_LINES_MAX, BLOCK_NAME_CHARS_MAX, BLOCK_PAGE_MAX, BLOCK_ROOMS_MAX, Block,
    BlockDetails, BlockExposure, BlockInvitation, BlockRooms, BlockStatus, GetBlock, GetBlockExposure,
    GetBlockInvitation, GetBlockedRooms, ListBlockReservations, ListBlocks, ListChangedBlocks, PutBlock,
    ReleaseBlock, ReplaceBlockLink, RoomNights, block_code,
};
pub use book_for_guest::{BookForGuest, DeskPayment, DeskTerms, LATE_ENTRY_DAYS};
pub use booker::{Booker, Guest, GuestDetail, GuestName, Requests};
pub use booking_filter::{BookingFilter, DateType, LISTED_MAX, ListHotelReservations};
pub use booking_items::{BookingItem, Payout, SettleBookings};
pub use booking_origin::BookingOrigin;
pub use booking_terms::BookingTerms;
pub use books::{
    ACCOUNT_ENTRY_PAGE_MAX, AccountEntryPage, BooksFilter, FolioLinePage, LinePosition, ListAccountEntries,
    ListFolioLines, ListedLine,
};
pub use calendar::{
    CALENDAR_EDITS_MAX, CALENDAR_NIGHTS_MAX, CALENDAR_ROOMS_MAX, CalendarChange, CalendarEdit, CalendarNight,
    CalendarOutcome, CalendarRooms, GetCalendar, GetCalendarVersion, Nights, RestrictionsChange, SetCalendar,
};
pub use calendar_history::{CALENDAR_CHANGES_KEPT, ListCalendarChanges, RecordedChange, UndoCalendarChange};
pub use cash_book::{
    CASH_AMOUNT_MAX, CASH_PAGE_MAX, CASH_REASON_CHARS_MAX, CashDay, CashEntry, CashKind, CashOfPerson,
    CashRefusal, GetCashDay, RecordCash, ReverseCashEntry, TransferredCashEntry,
};
pub use change::{
    AddStays, AgreedPrice, AgreedPriceUnit, CHANGE_OFFER_CHARS_MAX, ChangeOffer, ChangeStatus, ChangeStay,
    ChangedReservation, Changes, PendingChange, PreviewPrice, StayChange, WithdrawChange,
};
pub use channel_values::cleaned_requests;
pub use collection::{
    CardSaved, Collection, PaymentRequest, RequestPayment, RequestReason, RetryCharge, SavedCard, WaiveFees,
};
pub use combined::{PARTS_MAX, RoomChoice};
pub use company::{
    COMPANIES_MAX, Company, CompanyDetails, CompanyKind, CompanyPays, CompanyRefusal, CreateCompany,
    GetCompany, ListCompanies, SetCompany, UpdateCompany,
};
pub use company_account::{
    ALLOCATIONS_MAX, Account, AccountEntry, AccountItem, Ages, AllocateCompanyPayment, Allocation,
    BookingCommission, COMPANY_INVOICE_LINES_MAX, Commission, CompanyInvoiced, EntryKind, GetAccount,
    GetAccountEntry, GetCommission, GetReceivables, GetStatement, INVOICED_BOOKINGS_MAX, InvoiceCompany,
    PAYMENT_REFERENCE_CHARS_MAX, Receivables, RecordCompanyPayment, ReverseCompanyPayment,
    STATEMENT_ROWS_MAX, Statement, Uninvoiced,
};
pub use confirm::{Awaited, Confirm, EmailCheck, EmailCode, NotAnEmailCode, UnpaidLimit};
pub use correspondence::Correspondence;
pub use day::{
    BookingSummary, Day, DayList, FoundStays, GetDay, GetDayList, KeysObstacle, ListDoorAccess,
    ListPaymentRequests, ListStays, ListedStay, Occupant, TASKS_LISTED_MAX,
};
pub use deposit::{BankAccount, Deposit, TransferTerms};
pub use desk::{CheckIn, CheckOut, DeskAction, NoShow, Undo};
pub use details::{
    DetailsChange, GuestDetails, INVOICE_ADDRESS_CHARS_MAX, INVOICE_NAME_CHARS_MAX, InvoiceAddress,
    VAT_ID_CHARS_MAX,
};
pub use discount::DiscountSize;
pub use domain::{FeeKind, Payer};
pub use dues::{Dues, LostChange};
pub use emergency_list::{EmergencyList, GetEmergencyList};
pub use enquiry::{
    DismissEnquiries, ENQUIRIES_MAX, Enquiry, EnquiryDetails, EnquiryRefusal, EraseEnquiry, FindEnquiries,
    GetEnquiry, ListEnquiries, SendEnquiry, SentEnquiry,
};
pub use external::{
    EXTERNAL_ID_CHARS_MAX, ExternalCharge, ExternalDetails, ExternalReservation, ExternalStatus,
    ExternalStay, GetChannelReservation, PreviewRecording, RECORDED_MAX, RecordOutcome, RecordReservations,
    Recorded, Source,
};
pub use extras::ExtraChoice;
pub use feed::{
    BookClosure, BusyPeriod, BusyPeriods, Closure, ClosureStay, DismissFeedTasks, FeedKey, FeedReading,
    FeedTask, FeedTaskKind, FeedZone, ForgetFeed, GetFeedKey, GetFeedZone, ListBusyPeriods, ListClosures,
    REOPENING_SECS, RecordPublication, ReplaceFeedKey, ReportFeed,
};
pub use figures::{Breakdown, ClosedDay, Figures, JournalRow, Measure, Statistic};
pub use folio::{Folio, FolioItem, FolioLine, LineReference};
pub use going_live::{GetRehearsal, Rehearsal, SetBankMode, TEST_BOOKINGS_SHOWN, TestBooking};
pub use goodwill::{BeyondCredit, ExplainRefund, PrepareRefund, PreparedRefund};
pub use guest_record::{
    ALIASES_MAX, AddGuestNote, ChangedGuest, ContactDetails, CreateGuest, GetGuest, GuestAlias, GuestNote,
    GuestPage, GuestPosition, GuestRecord, IMPORTED_NAME, ListChangedGuests, ListGuestReservations,
    ListGuests, MERGED_MAX, MergeGuests, RemoveGuestNote, UpdateGuest,
};
pub use head_count::{HeadCount, ListHeadCounts};
pub use hold::{
    Cancel, CancelRoom, GetReservation, GetReservationByLink, GetReservations, Hold, UpdateReservation,
    VisitorAddress, is_visitor,
};
pub use hotel::{
    AddRoomType, DeskHotel, FeaturesInUse, GetDeskHotel, GetHotel, GetManagedHotel, HotelSummary, IMPORT_MAX,
    ImportHotels, Imported, ListHotelSummaries, ListManagedHotels, ManagedHotel, Precondition, PutHotel,
};
pub use housekeeping::{
    CloseFault, FaultInput, GetMinibar, MINIBAR_QUANTITY_MAX, MinibarLine, MinibarStay, PostMinibar,
    ROOM_FAULTS_MAX, ReportFault, RoomFault, UndoMinibar,
};
pub use invalid::InvalidField;
pub use invoice::{
    Buyer, GetInvoice, INVOICE_LINES_MAX, INVOICES_MAX, ImportInvoices, Invoice, InvoiceContent,
    InvoiceDocument, InvoiceForm, InvoiceLine, InvoiceOriginal, InvoicePayment, InvoiceReference,
    InvoiceStatus, InvoiceSubject, InvoicedBooking, InvoicedGuests, IssueCreditNote, IssueInvoice,
    IssuedFiles, IssuedInvoice, LineTax, ListInvoiceOriginals, ListInvoices, ListReservationInvoices,
    Recipient, Seller, VatAmount,
};
pub use invoice_gap::{InvoiceGap, WithheldInvoice};
pub use invoice_issue::{ListMissingInvoices, MissingInvoice};
pub use invoiced::Invoiced;
pub use journal::{
    Balances, BooksStatus, ClosedDays, DayChainPage, DaySeal, GetBalances, GetDayChain, GetJournal,
    JOURNAL_PAGE_MAX, JournalEntry, JournalPage, JournalPosition, JournalPosting, LEDGER_PAGE_MAX,
    LedgerAccount, ListClosedDays, Origin, Subject,
};
pub use kept_reply::KeepReply;
pub use link::{BookingLink, GetGuestContact, GuestContact, RevokeLinks, SendLink, booking_path};
pub use list::{ListBy, ListReservations, Position, ReservationPage, merge_pages};
pub use lost_period::{
    AwaitNumbers, CloseLostPeriod, HeldCharge, HotelLoss, Pulse, ReportLoss, ReportMissingData,
};
pub use mandate::Mandate;
pub use message::{
    GuestMessage, MESSAGE_CHARS_MAX, MESSAGES_MAX, MessageHandled, MessageRefusal, MessageStatus,
    MessageSubject, MessageText, SUBJECT_CHARS_MAX, SendKeys, SendMessage,
};
pub use money_input::{
    CashEntryCreate, CompanyInvoiceCreate, CompanyPaymentCreate, CompanyTransfer, CompanyWriteOffCreate,
    EntryNumber, ManualCashKind, PaymentLinkCreate, PaymentReference, SaleReverse, SavedCardCharge,
};
pub use night_set::NightSet;
pub use note::{AddNote, ListNotes, NOTE_CHARS_MAX, NOTES_MAX, Note, NoteText};
pub use number::{BookingNumber, FindBooking, MailLink, NotABookingNumber, TypedBookingNumber};
pub use offer::{
    GetOffers, LocalTime, OFFER_SECS, Offer, Offers, Quote, Restriction, RoomPrices, kept_children,
};
pub use open_payment::{MoveCredit, PaymentOpening, RecordPayment, StartPayment};
pub use option::{Deadline, ExtendDeadline, ListDeadlines};
pub use owner::Owner;
pub use part::BookedPart;
pub use payer::{MoveLines, NAMED_LINES_MAX, PaidBy, Routing, SetRouting, SplitLine};
pub use payment::{
    GetPayable, PaymentAccepted, PaymentFailed, PaymentSucceeded, PaymentVoided, RefundChanged,
    ReplacingPayment,
};
pub use payment_page::{PAYMENT_PAGE, is_web_url};
pub use policy::{BookedDiscounts, FeeStep, Policy, Share};
pub use portal::{
    ApplyChannelBooking, BookingPreview, DismissChannelBooking, DoubtfulPair, PortalProgress, PortalRecord,
    PortalStay, PreviewChannelBookings, ReportPortals,
};
pub use portal_entry::{PortalEntry, SetPortal};
pub use portal_money::{ExternalAmount, PortalMoney};
pub use post_line::{
    DESCRIPTION_CHARS_MAX, GetFolioLine, LINE_REFERENCE_CHARS_MAX, NewLine, PostLine, PostedLine,
    REASON_CHARS_MAX, ReverseLine,
};
pub use posting_input::{
    ChargeInput, DiscountInput, LineNumber, LineNumbers, ListedItemInput, Reason, ReasonInput, RefundExplain,
    TaxWaiverInput, WriteOffInput,
};
pub use privacy::{
    BeginExport, EraseGuest, EraseGuestRecord, ErasureCause, ErasureObstacle, FindGuestRecords,
    FindGuestReservations, FoundGuest, GuestReservation, ListPastRetention, PastRetention, RecordPart,
    RequestVacuum, RetentionPosition, StopHotelMails,
};
pub use received::{PaymentOutcome, ReceivedPayment, Refund, RefundStatus};
pub use reconciliation::{
    BeginPass, BookingState, ChargePostponed, CompareCaptured, Compared, GetBookingStates, GetReceiptDetails,
    GetReconciledUntil, ListPaid, MarkReconciled, PaidReservation, ReconcilePayment, ReconcileRecoveryRecord,
    ResumeCharges, ResumeSales,
};
pub use refusal::{CurrencyUse, Refusal};
pub use register::{
    GetRegistrationForms, GetRegistrations, IdentityDocument, IdentityDocumentKind, ListRegister,
    PersonDetail, REGISTER_PAGE_MAX, REGISTERED_MAX, Register, RegisterEntry, RegisterPosition,
    RegisteredPerson, Registration, RegistrationForms, Sex,
};
pub use registered::{FindRegistered, FoundPerson, RegisteredPage};
pub use reinstate::{CancelledRoom, NotReinstatable, REINSTATEMENTS_MAX, Reinstate, ReinstateRoom};
pub use report::{
    AuditTask, Comparison, CountryFigures, GetNightAudit, GetReport, GroupFigures, NightAudit, Overbooking,
    PICK_UP_DAYS, PaymentFigures, PaymentKind, Performance, Report, ReportDay, TaxFigures, TouristTaxFigures,
};
pub use reservation::Reservation;
pub use revenue::{Reduction, Revenue, RevenueKind, tourist_taxes_with_vat, vat_due_on};
pub use review::ReviewStay;
pub use room::{
    AddOutage, AddRooms, Condition, EndOutage, GetRooms, ListRooms, NUMBERED_ROOMS_MAX, Outage, OutageInput,
    ROOM_NUMBER_CHARS_MAX, RemoveRoom, Room, RoomInput, RoomSelection, RoomStatus, SetCondition, Signature,
    UpdateRoom,
};
pub use rooming_list::{
    BookRoomingList, BookedRoomingList, PriceRoomingList, PricedRoomingList, ROOMING_LINES_MAX, RoomingLine,
};
pub use sale::{
    GetSale, ListChangedSales, ListSales, NewSaleLine, RecordSale, ReverseSale, SALE_LINES_MAX,
    SALE_PAGE_MAX, SALE_QUANTITY_MAX, Sale, SaleLine, SaleRefusal, SaleReversal,
};
pub use schedule::{PaymentSchedule, ScheduledCharge};
pub use settings::{Configure, Reindex, Settings};
pub use state::{CancelledBy, CancelledCharges, Settlement, State, Status, StayState, StayStatus};
pub use stay::{Night, Stay, continued_stays};
pub use stay_progress::{Door, StayOutline, StayProgress};
pub use surge::{ReviewSurge, SURGE_REVIEW_MAX, SurgeReview};
pub use tape_chart::{
    AssignRoom, Bar, CHART_NIGHTS_MAX, ChartChanges, GetChartChanges, GetChartRows, GetTapeChart,
    RoomWarning, SwapRooms, SwappedStay, TapeChart,
};
pub use tax_change::{
    GetTaxProgress, PreviewTaxes, RETAXED_SHOWN, RetaxedReservation, TaxPreview, TaxProgress,
};
pub use test_clock::{
    AdvanceTestClock, CreateTestClock, DeleteTestClock, GetHotelTime, GetTestClock, ListTestClocks,
    TEST_CLOCK_DAYS_MAX, TestClock,
};
pub use text_field::TextField;
pub use timeline::{TimelineEntry, TimelineEvent};
pub use totals::{Automatic, Totals};
pub use transfer::{
    ARCHIVE_VERSION, BooksHeader, ExportRecords, ImportRecords, MOVED_RECORDS_MAX, RecordOriginal,
    RecordPage, RecordPosition, TransferredBooks, TransferredEntry, TransferredRecord,
    TransferredReservation,
};
pub use write_off::{WriteOff, WriteOffCompanyItem, WriteOffKind};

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
    }
}
