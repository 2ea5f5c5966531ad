//! The trees of the store: key, value and meaning.

use contracts::payments::{
    BankCard, BankMode, Failure, Finding, Pass, Payable, PaymentStatus, Reconciled, ReconciliationHealth,
    RefundReason, RefundStatus,
};
use contracts::privacy::AddressHash;
use domain::{HotelId, Money, PaymentId, RefundId, ReservationId};
use group::{Counter, Index, Tree};
use protocol::{Personal, Slot, Timestamp, codec};
use serde::{Deserialize, Serialize};

use crate::accounts::Account;
use crate::numbers::{Documents, LastNumber, Number};

/// The prefix of the keys of [`BY_TIME`] and [`ATTENTION`].
pub(crate) const ALL: u8 = 0;

group::trees!(
    /// All payments. A payment's id has its reservation's slot, so it stays with the reservation.
    pub(crate) const PAYMENTS: Tree<PaymentId, Record> =
        Tree::new(32, "payments").by_slot(|payment| payment.slot()).finished_if(|record: &Record| {
            !matches!(record.status(), PaymentStatus::Processing | PaymentStatus::RequiresAction)
        });
    /// The payments of a reservation, in the order of their creation.
    pub(crate) const OF_RESERVATION: Index<(ReservationId, PaymentId)> =
        Index::new(33, "payments of a reservation", &PAYMENTS.keys(|id, record| [(record.reservation, *id)]))
            .finished();
    /// The open payment of a reservation. A second one is refused.
    pub(crate) const OPEN: Index<ReservationId, PaymentId> = Index::new(
        34,
        "open payment",
        &PAYMENTS.entries(|id, record| record.stage.is_open().then_some((record.reservation, *id))),
    );
    /// All payments by creation time, for administrators. All keys begin with [`ALL`].
    pub(crate) const BY_TIME: Index<(u8, Timestamp, PaymentId)> =
        Index::new(35, "payments by time", &PAYMENTS.keys(|id, record| [(ALL, record.created_at, *id)]))
            .finished();
    /// Payments by creation time, under their own owner and under the owner of their reservation.
    pub(crate) const BY_OWNER: Index<(String, Timestamp, PaymentId)> = Index::new(
        36,
        "payments by owner",
        &PAYMENTS.keys(|id, record| {
            let owners = std::iter::once(record.owner.as_str()).chain(record.reservation_owner());
            owners.map(|owner| (owner.to_owned(), record.created_at, *id)).collect::<Vec<_>>()
        }),
    )
    .finished();
    /// The payments to a hotel, by creation time.
    pub(crate) const BY_HOTEL: Index<(HotelId, Timestamp, PaymentId)> = Index::new(
        37,
        "payments by hotel",
        &PAYMENTS.keys(|id, record| record.hotel().map(|hotel| (hotel, record.created_at, *id))),
    )
    .finished();
    /// Payments by the [key](AddressHash::key) of each email address that they were made under, until an erasure.
    pub(crate) const BY_ADDRESS: Index<(u64, PaymentId)> = Index::new(
        170,
        "payments by address",
        &PAYMENTS.keys(|id, record| {
            let payable = record.payable.iter().filter(|payable| !payable.guest_email.is_empty());
            let own = payable.map(|payable| AddressHash::of(&payable.guest_email));
            own.chain(record.address_at_bank).map(|address| (address.key(), *id)).collect::<Vec<_>>()
        }),
    )
    .finished();
    /// The payments by the [`intent_key`] of their intents.
    pub(crate) const BY_INTENT: Index<(u64, PaymentId)> = Index::new(
        100,
        "payments by intent",
        &PAYMENTS.keys(|id, record| record.intent.as_deref().map(|intent| (intent_key(intent), *id))),
    )
    .finished();
    /// The payments that need the attention of staff, by creation time. All keys begin with [`ALL`].
    pub(crate) const ATTENTION: Index<(u8, Timestamp, PaymentId)> = Index::new(
        50,
        "payments for staff",
        &PAYMENTS
            .keys(|id, record| (!record.attention().is_empty()).then_some((ALL, record.created_at, *id))),
    );
    /// The payments by the time of their last change. Those whose money was captured are compared with reservations.
    pub(crate) const BY_CHANGE: Index<(Timestamp, PaymentId)> =
        Index::new(52, "payments by change", &PAYMENTS.keys(|id, record| [(record.changed_at, *id)]))
            .finished();
    /// Payments by receipt number.
    pub(crate) const RECEIPTS: Documents = Index::new(
        38,
        "receipts",
        &PAYMENTS.entries(|id, record| {
            let receipt = record.hotel().zip(record.receipt);
            receipt.map(|(hotel, number)| ((hotel, number.series, number.position), *id))
        }),
    )
    .finished();
    /// Payments by credit note number.
    pub(crate) const CREDIT_NOTES: Documents = Index::new(
        48,
        "credit notes",
        &PAYMENTS.entries(|id, record| {
            let notes = record.credit_notes.iter().filter_map(|note| Some((record.hotel()?, note.number)));
            notes.map(|(hotel, number)| ((hotel, number.series, number.position), *id)).collect::<Vec<_>>()
        }),
    )
    .finished();

    /// The texts of a payment's documents as they were issued: under 0 its receipt, and from 1 its credit notes. They are personal data.
    /// Not an index, because a later release would word them differently.
    pub(crate) const TEXTS: Tree<(PaymentId, u32), String> =
        Tree::new(60, "texts of receipts").by_slot(|(payment, _)| payment.slot()).finished();

    /// The last receipt number of a hotel.
    pub(crate) const LAST_RECEIPT: Tree<HotelId, LastNumber> =
        Tree::new(39, "last receipt of a hotel").by_slot(|hotel| hotel.slot());
    /// The last credit note number of a hotel.
    pub(crate) const LAST_CREDIT_NOTE: Tree<HotelId, LastNumber> =
        Tree::new(49, "last credit note of a hotel").by_slot(|hotel| hotel.slot());
    /// Under key 0: the store's bank mode. It never changes once it is live.
    pub(crate) const BANK: Tree<u8, BankMode> = Tree::new(40, "bank").in_every_shard(|mode, _| mode);

    /// Bank events about unknown intents, for operators: time, the bank's id of the event. Bounded by [`limits::PARKED_MAX`].
    /// They have no payment, so they can be in any shard.
    pub(crate) const PARKED: Tree<(Timestamp, String), Parked> = Tree::new(41, "parked events")
        .in_any_shard(|(_, event)| Slot::of(codec::hash128(&[event.as_bytes()])));
    /// Under key 0: the number of rows in [`PARKED`].
    pub(crate) const PARKED_COUNT: Counter<u8> =
        Index::counter(42, "parked events, counted", &PARKED.entries(|_, _| [(0_u8, 1_u64)]));

    /// Under key 0: the progress of the reconciliation.
    pub(crate) const RECONCILIATION: Tree<u8, Progress> = Tree::new(53, "reconciliation").in_first_shard();
    /// Under key 0: the time up to which this shard has been reconciled.
    pub(crate) const RECONCILED: Tree<u8, Reconciled> =
        Tree::new(54, "reconciled").in_every_shard(|one, other| one.common(other));
    /// Under key 0: when this instance of the store took over.
    pub(crate) const EPOCH: Tree<u8, Timestamp> = Tree::new(47, "epoch").in_first_shard();

    /// Discrepancies between the bank, this service and `reservations`, at most one per payment.
    pub(crate) const FINDINGS: Tree<PaymentId, Finding> =
        Tree::new(55, "findings").by_slot(|payment| payment.slot());
    /// All [`FINDINGS`], by the time at which they were found.
    pub(crate) const FINDINGS_BY_TIME: Index<(Timestamp, PaymentId)> =
        Index::new(56, "findings by time", &FINDINGS.keys(|payment, finding| [(finding.found_at, *payment)]));
    /// Open findings, by the time at which they were found.
    pub(crate) const OPEN_FINDINGS: Index<(Timestamp, PaymentId)> = Index::new(
        57,
        "open findings by time",
        &FINDINGS.keys(|payment, finding| finding.outcome.is_none().then_some((finding.found_at, *payment))),
    );

    /// Hotels' own accounts at the bank, current and earlier, with their sealed keys and reconciliation state.
    pub(crate) const ACCOUNTS: Tree<(HotelId, String), Account> =
        Tree::new(110, "bank accounts").by_slot(|(hotel, _)| hotel.slot());
    /// The [`ACCOUNTS`] whose last pass failed, except accounts replaced or removed long ago.
    pub(crate) const FAILING_ACCOUNTS: Index<(HotelId, String)> = Index::new(
        111,
        "failing bank accounts",
        &ACCOUNTS.keys(|id, account| {
            let is_recent = account.ended_at.is_none_or(|at| account.saved_at < at.plus_secs(NOTICE_SECS));
            (account.problem.is_some() && is_recent).then(|| id.clone())
        }),
    );
);

/// How long a replaced or removed account's failures still appear in the status and on the desk's home page,
/// in seconds.
const NOTICE_SECS: i64 = 180 * 24 * 3600;

/// See [`RECONCILIATION`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Progress {
    /// Where the pass continues; `None` between two passes.
    pub pass: Option<Pass>,
    /// When it continues; `None` while the effect is in the outbox.
    pub due: Option<Timestamp>,
    pub health: ReconciliationHealth,
}

/// The limits of the service.
pub mod limits {
    /// The time limit of an open payment, in seconds.
    pub const PAY_WITHIN_SECS: i64 = 20 * 60;
    /// The pause before the first retrieval of an open payment, in seconds. It doubles each time.
    pub const RECHECK_SECS: i64 = 15;
    /// The longest pause between two retrievals, in seconds.
    pub const RECHECK_SECS_MAX: i64 = 3600;
    /// The maximum number of refunds per payment, including failed ones. It is the bank's page size.
    pub const REFUNDS_MAX: usize = 100;
    /// The number of refunds after which staff cannot start another. The rest are reserved for cancellations.
    pub const STAFF_REFUNDS_MAX: usize = 90;
    /// The days after its success on which a refund is checked again. It can still fail, and the webhook that
    /// reports this may be lost.
    pub const REFUND_RECHECK_DAYS: [i64; 3] = [1, 7, 30];
    /// The maximum number of entries in a timeline; later ones are dropped.
    pub const TIMELINE_MAX: usize = 300;
    /// The maximum number of parked events per shard; a new one evicts the oldest.
    pub const PARKED_MAX: u32 = 1000;
    /// The maximum length of a refund's reason or note, in characters.
    pub const REASON_CHARS_MAX: usize = 200;
    /// The maximum number of rows scanned for one page of a list.
    pub const ROWS_SCANNED_MAX: usize = 50_000;
    /// The same limit for a list of changes, which scans the changes of all hotels in the shard.
    pub const CHANGES_SCANNED_MAX: usize = 2_000;
    /// The longest pause between two passes of the reconciliation, in seconds.
    pub const RECONCILE_SECS_MAX: i64 = 24 * 3600;
    /// The delay before a discrepancy is resent to `reservations` in case the reply was lost, in seconds.
    pub const FINDING_RETRY_SECS: i64 = 600;
    /// How long a closed finding is kept, in days.
    pub const FINDING_DAYS: i64 = 30;
    /// The maximum number of findings listed in the cluster status.
    pub const FINDINGS_NAMED_MAX: usize = 20;
    /// The maximum number of bank accounts per hotel, including earlier ones.
    pub const ACCOUNTS_MAX: usize = 20;
}

/// A payment as it is stored.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Personal)]
pub(crate) struct Record {
    pub id: PaymentId,
    pub reservation: ReservationId,
    /// The user, OAuth client or guest session that started it.
    #[impersonal]
    pub owner: String,
    /// `pm_…`, the bank's id of a card.
    #[impersonal]
    pub payment_method: String,
    pub return_url: String,
    /// From reservations. `None` if the booking was lost.
    pub payable: Option<Payable>,
    pub stage: Stage,
    /// The bank's id of the intent, recorded before the intent is confirmed.
    #[impersonal]
    pub intent: Option<String>,
    pub mode: Option<BankMode>,
    #[impersonal]
    pub redirect_url: Option<String>,
    #[impersonal]
    pub failure: Option<Failure>,
    #[personal(kept)]
    pub method: Option<String>,
    /// The captured amount in minor units; 0 until the bank has captured it.
    pub captured: i64,
    pub receipt: Option<Number>,
    pub refunds: Vec<RefundRow>,
    /// Whether the payment succeeded after it had failed, while another one was open. It is refunded in full.
    pub surplus: bool,
    /// Whether a [`crate::Effect::Check`] is in progress.
    pub checking: bool,
    /// Whether another retrieval follows the one in progress, because of an event.
    pub check_again: bool,
    /// The number of scheduled retrievals, for the backoff.
    pub rechecks: u32,
    pub created_at: Timestamp,
    pub succeeded_at: Option<Timestamp>,
    #[impersonal]
    pub timeline: Vec<(Timestamp, TimelineEvent)>,
    pub version: u64,
    /// Ordered by number.
    pub credit_notes: Vec<CreditNoteRow>,
    /// Set while the intent is being cancelled, because the guest abandoned the payment or its hold ended. It
    /// is the failure code that the payment then gets.
    #[impersonal]
    pub cancelling: Option<String>,
    /// The captured amount, if it differs from the request, or if the reservation no longer exists.
    pub mismatch: Option<Money>,
    /// When it last changed.
    pub changed_at: Timestamp,
    /// Whether it was captured but matches no booking after a data loss. Only staff can refund it.
    pub unmatched: bool,
    /// The hotel in the intent's metadata, for a restored payment.
    pub hotel_at_bank: Option<HotelId>,
    /// The hash of the guest's email address in the intent's metadata, so that an erasure finds a restored
    /// payment.
    #[personal(erased = None)]
    pub address_at_bank: Option<AddressHash>,
    /// Whether its guest and its documents were anonymised.
    pub is_erased: bool,
    /// The card that it has saved, or the saved card that it charges.
    #[personal(erased = None)]
    pub card: Option<BankCard>,
    /// Whether it is charged without the cardholder present, so that authentication is impossible.
    pub is_off_session: bool,
    /// The user or client that recorded it at the hotel.
    #[impersonal]
    pub recorded_by: Option<String>,
    /// The invoice that staff allocated it to.
    pub invoice: Option<domain::InvoiceId>,
    /// See [`contracts::payments::Tender::SavedCard`].
    pub charge_key: Option<u32>,
    /// The [generation](group::Turn::generation) in which it was started. In a later one, the bank may have charged it already.
    pub generation: u32,
    /// The payer, if one was specified.
    pub payer: Option<contracts::reservations::Payer>,
    /// Whether it was imported from another server. If so, it has no intent and no receipt.
    pub is_imported: bool,
    /// In the order in which they were recorded.
    #[impersonal]
    pub disputes: Vec<contracts::payments::Dispute>,
    /// The sums of disputes from the other server that are not itemised in `disputes`.
    #[impersonal]
    pub imported_disputes: contracts::payments::DisputeSums,
    /// The hotel's own account, if the intent and card are in it. Set before the intent is created.
    #[impersonal]
    pub account: Option<contracts::payments::BankAccountId>,
    /// The day on which the money arrived, if staff has entered one.
    #[impersonal]
    pub value_date: Option<domain::Date>,
    /// Present once it is voided. It keeps its stage and its receipt.
    #[personal(erased = void_reason.as_ref().map(|_| String::new()))]
    pub void_reason: Option<String>,
}

/// The stage of a payment; more detailed than its status.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Stage {
    /// The intent is being created.
    Creating,
    /// The intent is being confirmed.
    Confirming,
    /// The guest has to authenticate (3-D Secure).
    Action,
    /// The bank is processing.
    Waiting,
    Succeeded,
    Failed,
    /// The captured amount, currency or mode does not match the request. It is refunded in full, and another
    /// payment is allowed. Also the stage of a [`Record::unmatched`] payment for which no receipt can be
    /// issued.
    Mismatched,
    /// A payment of 0 has saved its card.
    CardSaved,
}

impl Stage {
    /// Whether it may still succeed.
    pub fn is_open(self) -> bool {
        match self {
            Self::Creating | Self::Confirming | Self::Action | Self::Waiting => true,
            Self::Succeeded | Self::Failed | Self::Mismatched | Self::CardSaved => false,
        }
    }
}

/// A refund as it is stored.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Personal)]
pub(crate) struct RefundRow {
    pub id: RefundId,
    /// Minor units of the payment's currency.
    pub amount: i64,
    #[personal(kept)]
    pub reason: RefundReason,
    pub status: RefundStatus,
    pub created_at: Timestamp,
    pub settled_at: Option<Timestamp>,
    /// The number of scheduled retrievals, for the backoff.
    pub rechecks: u32,
    /// The refund that replaces this one after it failed.
    pub retried_as: Option<RefundId>,
    /// How staff paid the guest, if the bank could not. Once it is set, the bank's reports are ignored.
    #[personal(erased = settled_otherwise.as_ref().map(|_| String::new()))]
    pub settled_otherwise: Option<String>,
    /// See [`contracts::payments::SettleRefund::method`].
    #[impersonal]
    pub settled_with: Option<contracts::payments::HotelMethod>,
    /// Whether it failed and is not owed any more.
    pub is_withdrawn: bool,
}

/// A credit note as it is stored. It is never changed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct CreditNoteRow {
    pub number: Number,
    pub refund: RefundId,
    /// Minor units of the payment's currency.
    pub amount: i64,
    pub issued_at: Timestamp,
    /// The number of the credit note that this one reverses.
    pub reverses: Option<Number>,
}

protocol::without_text!(CreditNoteRow, Stage);

/// An entry of a payment's timeline.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) enum TimelineEvent {
    Started,
    IntentRecorded,
    ActionRequired,
    BankProcessing,
    Succeeded {
        receipt: Number,
    },
    Failed {
        code: String,
    },
    RefundStarted {
        amount: Money,
    },
    RefundSucceeded {
        amount: Money,
    },
    RefundFailed {
        amount: Money,
    },
    /// The payment succeeded after another one had taken its place.
    Surplus,
    /// The intent is to be cancelled at the bank.
    CancelRequested,
    /// The bank's capture did not match the request.
    Mismatched {
        amount: Money,
    },
    /// Staff paid the guest in another way.
    RefundSettledOtherwise {
        amount: Money,
    },
    /// The payment was restored from its intent at the bank.
    EnteredAgain,
    /// The payment was captured but matches no booking.
    BookingLost {
        amount: Money,
    },
    CardSaved,
    DisputeChanged {
        status: contracts::payments::DisputeStatus,
    },
    Voided,
    /// Its failed refunds are not owed any more.
    RefundsWithdrawn,
}

/// A bank event about an unknown intent.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct Parked {
    pub kind: String,
    pub intent: Option<String>,
}

impl std::fmt::Display for TimelineEvent {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::Started => "started",
            Self::IntentRecorded => "known_to_bank",
            Self::ActionRequired => "requires_action",
            Self::BankProcessing => "bank_processing",
            Self::Succeeded { .. } => "succeeded",
            Self::Failed { .. } => "failed",
            Self::RefundStarted { .. } => "refund_started",
            Self::RefundSucceeded { .. } => "refund_succeeded",
            Self::RefundFailed { .. } => "refund_failed",
            Self::Surplus => "paid_twice",
            Self::CancelRequested => "cancel_requested",
            Self::Mismatched { .. } => "bank_mismatch",
            Self::RefundSettledOtherwise { .. } => "refund_settled_otherwise",
            Self::EnteredAgain => "entered_again",
            Self::BookingLost { .. } => "booking_lost",
            Self::CardSaved => "card_saved",
            Self::Voided => "voided",
            Self::RefundsWithdrawn => "refunds_withdrawn",
            Self::DisputeChanged { status } => return write!(f, "dispute_{}", status.as_str()),
        })
    }
}

/// A hash of the bank's id of an intent.
pub(crate) fn intent_key(intent: &str) -> u64 {
    codec::hash128(&[intent.as_bytes()]) as u64
}

/// The receipt number in its printed form.
pub(crate) fn receipt_number(number: Number) -> String {
    format!("R-{number}")
}

/// The number of a credit note in its printed form.
pub(crate) fn credit_note_number(number: Number) -> String {
    format!("CN-{number}")
}

#[cfg(test)]
mod tests {
    use domain::{Currency, Date};

    use super::*;

    /// A payment with something in every field.
    fn sample() -> Record {
        let money = |amount| Money::new(amount, Currency::EUR);
        let number = |position| Number { series: 9, position };
        Record {
            id: PaymentId(1),
            reservation: ReservationId(2),
            owner: "usr_1".into(),
            payment_method: "pm_card_visa".into(),
            return_url: "https://hotel.example".into(),
            payable: Some(Payable {
                hotel_vat_id: None,
                amount: money(100),
                hotel: HotelId(3),
                hotel_name: "Grand".into(),
                hotel_address: "Main Street 1".into(),
                hotel_city: "Munich".into(),
                hotel_country: "DE".into(),
                time_zone: "Europe/Berlin".into(),
                guest_name: "A".into(),
                guest_email: "a@b.example".into(),
                guest_language: "de".into(),
                rooms: 1,
                room_name: "Double".into(),
                plan_name: "Flexible".into(),
                check_in: Date(1),
                check_out: Date(2),
                owner: "cli_partner".into(),
                saves_card: true,
                remaining: 200,
                invoice_address: None,
            }),
            stage: Stage::Succeeded,
            intent: Some("pi_1".into()),
            mode: Some(BankMode::Sandbox),
            redirect_url: Some("https://bank.example".into()),
            failure: Some(Failure { code: "card_declined".into() }),
            method: Some("Visa •••• 4242".into()),
            captured: 100,
            receipt: Some(number(1)),
            refunds: vec![RefundRow {
                id: RefundId(4),
                amount: 5,
                reason: RefundReason::Requested("Noise".into()),
                status: RefundStatus::Succeeded,
                created_at: Timestamp(1),
                settled_at: Some(Timestamp(2)),
                rechecks: 1,
                retried_as: Some(RefundId(5)),
                settled_otherwise: Some("Bank transfer".into()),
                settled_with: None,
                is_withdrawn: true,
            }],
            surplus: true,
            checking: true,
            check_again: true,
            rechecks: 2,
            created_at: Timestamp(3),
            succeeded_at: Some(Timestamp(4)),
            timeline: vec![
                (Timestamp(5), TimelineEvent::Succeeded { receipt: number(1) }),
                (Timestamp(6), TimelineEvent::Surplus),
            ],
            version: 7,
            credit_notes: vec![CreditNoteRow {
                number: number(1),
                refund: RefundId(4),
                amount: 5,
                issued_at: Timestamp(2),
                reverses: Some(number(8)),
            }],
            cancelling: Some("cancelled".into()),
            mismatch: Some(money(99)),
            changed_at: Timestamp(8),
            unmatched: true,
            hotel_at_bank: Some(HotelId(3)),
            address_at_bank: Some(AddressHash(9)),
            is_erased: true,
            card: Some(BankCard {
                customer: "cus_1".into(),
                payment_method: "pm_1".into(),
                fingerprint: Some(10),
            }),
            is_off_session: true,
            recorded_by: None,
            invoice: None,
            charge_key: None,
            generation: 0,
            payer: None,
            is_imported: false,
            disputes: Vec::new(),
            imported_disputes: Default::default(),
            account: None,
            value_date: Some(Date(1)),
            void_reason: None,
        }
    }

    /// The golden bytes were written by the first version. Having to regenerate them with `REWRITE_GOLDENS`
    /// means that existing stores can no longer be read.
    #[test]
    fn stored_payments_are_still_read() {
        let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/golden/record.hex");
        if std::env::var_os("REWRITE_GOLDENS").is_some() {
            let hex = data_encoding::HEXLOWER.encode(&codec::encode(&sample()));
            std::fs::write(path, hex + "\n").expect("a file");
        }
        let golden = std::fs::read_to_string(path).expect("the golden file");
        let bytes = data_encoding::HEXLOWER.decode(golden.trim().as_bytes()).expect("hex");
        assert_eq!(codec::decode::<Record>(&bytes), Ok(sample()));
    }

    #[test]
    fn the_status_follows_from_the_refunds() {
        for (status, amount, expect) in [
            (RefundStatus::Pending, 100, PaymentStatus::Succeeded),
            (RefundStatus::Failed, 100, PaymentStatus::Succeeded),
            (RefundStatus::Succeeded, 99, PaymentStatus::PartiallyRefunded),
            (RefundStatus::Succeeded, 100, PaymentStatus::Refunded),
        ] {
            let mut record = sample();
            (record.refunds[0].status, record.refunds[0].amount) = (status, amount);
            assert_eq!(record.status(), expect, "{status:?} {amount}");
            assert_eq!(record.left(), if status == RefundStatus::Failed { 100 } else { 100 - amount });
        }
    }
}
