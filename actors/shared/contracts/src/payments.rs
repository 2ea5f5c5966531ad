//! The messages of `payments`: payments, refunds and receipts, and reports from the bank.

mod at_hotel;
mod bank;
mod bank_account;
mod begin;
mod dispute;
mod finding;
mod imported;
mod invalid;
mod lost_booking;
mod numbering;
mod payable;
mod payment;
mod privacy;
pub mod problems;
mod receipt;
mod reconciliation;
mod recovery_record;
mod refund;
mod refusal;

pub use at_hotel::{EnteredPayment, RestoreVoid, VoidPayment};
pub use bank::{
    BankCard, BankEvent, BankEventReply, BankMode, BankReport, BankReported, GetBankMode, IntentSnapshot,
    IntentState, SetBankMode,
};
pub use bank_account::{
    AccountEvent, AccountKeys, AccountPassAdvanced, AccountSecrets, BankAccount, BankAccountId,
    GetAccountSecrets, GetHotelBank, HotelBank, ListBankAccounts, RemoveBankAccount, SetBankAccount,
};
pub use begin::{BeginPayment, CheckOpenPayment, Tender};
pub use dispute::{
    DISPUTES_MAX, DecideDispute, Dispute, DisputeState, DisputeStatus, DisputeSums, FindIntentPayments,
    IntentPayment,
};
pub use domain::HotelMethod;
pub use finding::{
    Finding, FindingDetails, FindingKind, FindingOutcome, GetFinding, ListFindings, ListHotelFindings,
    MailAffectedGuest, ReportFinding, ResolveFinding,
};
pub use imported::ImportPayment;
pub use invalid::InvalidField;
pub use lost_booking::{
    BookedAgain, BookedRooms, HoldLostRooms, ListLostBookings, LostBookings, SALES_WAIT_SECS,
};
pub use numbering::{GetLastReceipt, Pulse, ResumeReceipts};
pub use payable::{NotPayable, Payable, rooms_text};
pub use payment::{
    Attention, AwaitPayment, CancelPayment, Failure, GetPayment, GuestReturned, ListChangedPayments,
    ListPayments, ListReservationPayments, Milestone, Payment, PaymentCursor, PaymentPage, PaymentStatus,
};
pub use privacy::{
    ErasePayer, FindGuestPayments, GuestPayment, HastenVacuum, HoldDeleted, ListGuestPayments,
};
pub use receipt::{GetReceipt, GetRefundReceipt, Receipt, RefundReceipt};
pub use reconciliation::{
    AreRecorded, BeginPass, CapturedPayment, EnterIntent, EnterSavedCard, FoundRefund, GetEpoch,
    GetReconciledUntil, GetReconciliationHealth, ListCaptured, MarkReconciled, PAGE_MAX, Pass, PassAdvanced,
    PassEnd, PassStep, PaymentDiffers, PaymentMissing, PaymentReconciled, PaymentUnmatched, Reconciled,
    ReconciledUntil, ReconciliationHealth, RecordEpoch, Recorded, ResumeCharges, StartReconciliation,
    reconcile_from,
};
pub use recovery_record::{EnterRecoveryRecord, RecoveryRecord, RecoveryRecordKind, WriteRecoveryRecord};
pub use refund::{
    CheckRefund, PaidOut, Refund, RefundPayment, RefundReason, RefundStatus, RefundSums, Refundable,
    RequestRefund, RetryRefund, SettleRefund, WithdrawRefunds,
};
pub use refusal::Refusal;

use domain::RefundId;
use protocol::{Timestamp, VariantOf};
use serde::{Deserialize, Serialize};

protocol::contract! {
    /// The contract of `payments`.
    pub struct Payments = "payments";
    refusal Refusal;

    /// Commands that change payments.
    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub enum Command {
        BeginPayment,
        RefundPayment,
        CheckOpenPayment,
        RequestRefund,
        BankEvent,
        BankReported,
        GuestReturned,
        CancelPayment,
        ErasePayer,
        RetryRefund,
        SettleRefund,
        StartReconciliation,
        PassAdvanced,
        MarkReconciled,
        EnterIntent,
        PaymentDiffers,
        PaymentMissing,
        PaymentReconciled,
        ResolveFinding,
        PaymentUnmatched,
        MailAffectedGuest,
        RecordEpoch,
        BeginPass,
        SetBankMode,
        ResumeCharges,
        EnterSavedCard,
        WriteRecoveryRecord,
        EnterRecoveryRecord,
        ReportFinding,
        ImportPayment,
        SetBankAccount,
        RemoveBankAccount,
        AccountEvent,
        AccountPassAdvanced,
        DecideDispute,
        CheckRefund,
        WithdrawRefunds,
        VoidPayment,
        RestoreVoid,
        BookedAgain,
        HoldDeleted,
        HastenVacuum,
        Pulse,
        ResumeReceipts,
    }

    /// The replies to commands.
    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub enum Reply {
        Done(()),
        /// A refund is in progress.
        RefundStarted(RefundId),
        Parked(Parked),
        Finding(Finding),
        Epoch(Option<Timestamp>),
        Refundable(Refundable),
    }

    /// Queries.
    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub enum Query {
        GetPayment,
        ListReservationPayments,
        ListPayments,
        GetReceipt,
        FindGuestPayments,
        ListGuestPayments,
        GetBankMode,
        AwaitPayment,
        GetRefundReceipt,
        GetReconciledUntil,
        AreRecorded,
        ListCaptured,
        ListFindings,
        GetFinding,
        GetEpoch,
        ListChangedPayments,
        GetReconciliationHealth,
        ListBankAccounts,
        GetHotelBank,
        GetAccountSecrets,
        FindIntentPayments,
        ListHotelFindings,
        ListLostBookings,
        GetLastReceipt,
    }

    /// The replies to queries.
    // Answers are built once and read once, so boxing would only add a copy.
    #[allow(clippy::large_enum_variant)]
    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub enum Answer {
        Payment(Payment),
        Payments(Vec<Payment>),
        Receipt(Receipt),
        FoundGuestPayments(crate::privacy::Scanned<GuestPayment>),
        GuestPayments(Vec<GuestPayment>),
        BankMode(Option<BankMode>),
        Instant(Option<Timestamp>),
        Recorded(Vec<bool>),
        Captured(Vec<CapturedPayment>),
        Findings(Vec<Finding>),
        Finding(FindingDetails),
        Page(PaymentPage),
        ReconciledUntil(ReconciledUntil),
        ReconciliationHealth(Option<ReconciliationHealth>),
        BankAccounts(Vec<BankAccount>),
        HotelBank(HotelBank),
        AccountSecrets(Option<AccountSecrets>),
        IntentPayments(Vec<IntentPayment>),
        HotelFindings(Vec<FindingDetails>),
        Awaited(Option<Payment>),
        LostBookings(LostBookings),
        LastReceipt(Option<String>),
    }
}

/// A bank event about an unknown intent was stored for operators.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Parked;

// Two commands reply with either of two variants.

impl From<BankEventReply> for Reply {
    fn from(reply: BankEventReply) -> Self {
        match reply {
            BankEventReply::Accepted => Self::Done(()),
            BankEventReply::Parked => Self::Parked(Parked),
        }
    }
}

impl VariantOf<Reply> for BankEventReply {
    fn from_message(message: Reply) -> Option<Self> {
        match message {
            Reply::Done(()) => Some(Self::Accepted),
            Reply::Parked(Parked) => Some(Self::Parked),
            Reply::RefundStarted(_) | Reply::Finding(_) | Reply::Epoch(_) | Reply::Refundable(_) => None,
        }
    }
}

impl From<Option<RefundId>> for Reply {
    fn from(refund: Option<RefundId>) -> Self {
        refund.map_or(Self::Done(()), Self::RefundStarted)
    }
}

impl VariantOf<Reply> for Option<RefundId> {
    fn from_message(message: Reply) -> Option<Self> {
        match message {
            Reply::Done(()) => Some(None),
            Reply::RefundStarted(refund) => Some(Some(refund)),
            Reply::Parked(_) | Reply::Finding(_) | Reply::Epoch(_) | Reply::Refundable(_) => None,
        }
    }
}
