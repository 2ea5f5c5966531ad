//! The types of the API. Generated from the OpenAPI document by `make generate`: do not edit.

use serde::{Deserialize, Serialize};

use crate::models;

/// The number of an account of the journal.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct AccountNumber {
    /// Its name in the journal, such as `revenue:rooms`.
    #[serde(rename = "account")]
    pub account: String,
    /// Whether DATEV would add VAT to its postings (Automatikkonto). The usual ones of the chart are known without
    /// this.
    #[serde(rename = "automatic", skip_serializing_if = "Option::is_none")]
    pub automatic: Option<bool>,
    /// DATEV takes only digits.
    #[serde(rename = "number")]
    pub number: String,
    /// Only for the postings with this rate. Absent: for those whose rate has no number of its own.
    #[serde(rename = "tax_percent", skip_serializing_if = "Option::is_none")]
    pub tax_percent: Option<f64>,
}

/// The settings of the files for the accountant. They change no entry.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Accounting {
    /// The length of the numbers of general ledger accounts at DATEV (Sachkontenlänge).
    #[serde(rename = "account_digits", skip_serializing_if = "Option::is_none")]
    pub account_digits: Option<i32>,
    /// The hotel's own numbers.
    #[serde(rename = "account_numbers", skip_serializing_if = "Option::is_none")]
    pub account_numbers: Option<Vec<models::AccountNumber>>,
    /// The chart whose usual numbers the accounts without one of their own have. Absent: they have none, except in
    /// DATEV batches and in the CSV files of German hotels, which then use SKR 03. With a chart, a hotel outside
    /// Germany is offered DATEV too.
    #[serde(rename = "chart", skip_serializing_if = "Option::is_none")]
    pub chart: Option<models::ChartOfAccounts>,
    /// The number of the hotel at the tax adviser (Mandantennummer).
    #[serde(rename = "client_number", skip_serializing_if = "Option::is_none")]
    pub client_number: Option<i32>,
    /// The number of the tax adviser at DATEV (Beraternummer).
    #[serde(rename = "consultant_number", skip_serializing_if = "Option::is_none")]
    pub consultant_number: Option<i32>,
    /// The month with which the fiscal year begins; 1 is January.
    #[serde(rename = "fiscal_year_month", skip_serializing_if = "Option::is_none")]
    pub fiscal_year_month: Option<i32>,
}

/// Changes. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct AccountingUpdate {
    /// The length of the numbers of general ledger accounts at DATEV (Sachkontenlänge).
    #[serde(rename = "account_digits", skip_serializing_if = "Option::is_none")]
    pub account_digits: Option<i32>,
    /// The hotel's own numbers.
    #[serde(rename = "account_numbers", skip_serializing_if = "Option::is_none")]
    pub account_numbers: Option<Vec<models::AccountNumber>>,
    /// The chart whose usual numbers the accounts without one of their own have. Absent: they have none, except in
    /// DATEV batches and in the CSV files of German hotels, which then use SKR 03. With a chart, a hotel outside
    /// Germany is offered DATEV too.
    #[serde(rename = "chart", skip_serializing_if = "Option::is_none")]
    pub chart: Option<Option<models::ChartOfAccounts>>,
    /// The number of the hotel at the tax adviser (Mandantennummer).
    #[serde(rename = "client_number", skip_serializing_if = "Option::is_none")]
    pub client_number: Option<i32>,
    /// The number of the tax adviser at DATEV (Beraternummer).
    #[serde(rename = "consultant_number", skip_serializing_if = "Option::is_none")]
    pub consultant_number: Option<i32>,
    /// The month with which the fiscal year begins; 1 is January.
    #[serde(rename = "fiscal_year_month", skip_serializing_if = "Option::is_none")]
    pub fiscal_year_month: Option<i32>,
}

/// The rules that the groups of a service run.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ActiveRules {
    /// The number that the upgrade leads to; absent if it does not change these rules
    #[serde(rename = "next_rules", skip_serializing_if = "Option::is_none")]
    pub next_rules: Option<String>,
    /// Their number; the lowest one while its groups differ
    #[serde(rename = "rules")]
    pub rules: String,
    /// `reservations`
    #[serde(rename = "service")]
    pub service: String,
}

/// A posting by which staff has lowered a price, taken something back or paid money out.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Adjustment {
    /// In minor units. For an agreed price it is the reduction of `list_total`, and only then can it be negative.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The user or client that has posted it.
    #[serde(rename = "by")]
    pub by: String,
    /// The name that the hotel keeps for that user.
    #[serde(rename = "by_name", skip_serializing_if = "Option::is_none")]
    pub by_name: Option<String>,
    /// The company whose account has it.
    #[serde(rename = "company_id", skip_serializing_if = "Option::is_none")]
    pub company_id: Option<String>,
    /// The currency of `amount` (ISO 4217).
    #[serde(rename = "currency")]
    pub currency: String,
    /// The business date of the posting.
    #[serde(rename = "date")]
    pub date: String,
    /// A `refund` goes to a guest or a company, a `payout` is an expense in the cash book, and a `tip_payout` goes to
    /// staff. A waiver is a `discount`. `moved_credit` goes to another booking, and taking it back is a `reversal`.
    #[serde(rename = "kind")]
    pub kind: String,
    /// For an agreed price: the total that the reservation would have had without it.
    #[serde(rename = "list_total", skip_serializing_if = "Option::is_none")]
    pub list_total: Option<models::Balance>,
    /// The reason that staff has given.
    #[serde(rename = "reason", skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// Its reservation.
    #[serde(rename = "reservation_id", skip_serializing_if = "Option::is_none")]
    pub reservation_id: Option<String>,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct AdjustmentPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::Adjustment>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct AgreePriceParams {
    /// If true, nothing changes: the response shows the difference
    #[serde(rename = "dry_run", skip_serializing_if = "Option::is_none")]
    pub dry_run: Option<bool>,
}

crate::values::open_enum! {
    /// The unit of an agreed price: each room and each night that is not over, or all rooms and nights together.
    AgreedPriceUnit {
        Night = "night",
        Stay = "stay",
    }
}

/// The availability, rates and restrictions of a hotel.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Ari {
    /// The currency of all amounts.
    #[serde(rename = "currency")]
    pub currency: String,
    /// The rules by which the total of an offer differs from the sum of its amounts. Set them up at the channel too.
    #[serde(rename = "inexpressible_rules")]
    pub inexpressible_rules: Vec<models::InexpressibleRule>,
    /// By room type, then by rate plan, then by date.
    #[serde(rename = "items")]
    pub items: Vec<models::AriNight>,
}

/// A night of a rate plan.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct AriNight {
    /// The price of a room by the number of adults, in minor units, with included taxes only. It is not sold to other
    /// numbers.
    #[serde(rename = "amounts")]
    pub amounts: std::collections::HashMap<String, i64>,
    /// The number of rooms that can be sold. All rate plans of the room type share them.
    #[serde(rename = "available")]
    pub available: i32,
    /// Whether no stay at this rate plan can contain the night.
    #[serde(rename = "closed")]
    pub closed: bool,
    /// Whether the day is closed to arrival.
    #[serde(rename = "closed_to_arrival")]
    pub closed_to_arrival: bool,
    /// Whether the day is closed to departure.
    #[serde(rename = "closed_to_departure")]
    pub closed_to_departure: bool,
    /// The date on which the night begins.
    #[serde(rename = "date")]
    pub date: String,
    /// The maximum stay of guests who arrive on this day, in nights. Absent: 60.
    #[serde(rename = "max_stay", skip_serializing_if = "Option::is_none")]
    pub max_stay: Option<i32>,
    /// The minimum stay of guests who arrive on this day, in nights.
    #[serde(rename = "min_stay")]
    pub min_stay: i32,
    /// The rate plan.
    #[serde(rename = "rate_plan_id")]
    pub rate_plan_id: String,
    /// The room type.
    #[serde(rename = "room_type_id")]
    pub room_type_id: String,
}

/// An item that staff posts to bills, such as a drink from the minibar. Guests cannot book it.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Article {
    /// The price of one, in minor units.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// Its id, by which it is posted to a folio like an extra. Send it again with a new name. Absent: that of the
    /// stored item with the same name, or else a new one.
    #[serde(rename = "id")]
    pub id: String,
    /// Set if the hotel owes its price to somebody else. It is then no revenue, has no tax, cannot be discounted, and
    /// can be posted with any amount.
    #[serde(rename = "liability", skip_serializing_if = "Option::is_none")]
    pub liability: Option<models::Liability>,
    /// The name on bills; unique among the hotel's articles and extras.
    #[serde(rename = "name")]
    pub name: String,
    /// Its only tax: one of the hotel's `taxes`, whose changes it follows.
    #[serde(rename = "tax", skip_serializing_if = "Option::is_none")]
    pub tax: Option<models::ExtraTax>,
}

/// An item that staff posts to bills, such as a drink from the minibar. Guests cannot book it.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ArticleCreate {
    /// The price of one, in minor units.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// Its id, by which it is posted to a folio like an extra. Send it again with a new name. Absent: that of the
    /// stored item with the same name, or else a new one.
    #[serde(rename = "id", skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    /// Set if the hotel owes its price to somebody else. It is then no revenue, has no tax, cannot be discounted, and
    /// can be posted with any amount.
    #[serde(rename = "liability", skip_serializing_if = "Option::is_none")]
    pub liability: Option<models::Liability>,
    /// The name on bills; unique among the hotel's articles and extras.
    #[serde(rename = "name")]
    pub name: String,
    /// Its only tax: one of the hotel's `taxes`, whose changes it follows.
    #[serde(rename = "tax", skip_serializing_if = "Option::is_none")]
    pub tax: Option<models::ExtraTax>,
}

/// An entry of the audit log.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct AuditRecord {
    /// Time
    #[serde(rename = "at")]
    pub at: String,
    /// The caller: an account, a client, or a service of the cluster
    #[serde(rename = "by")]
    pub by: String,
    /// Details
    #[serde(rename = "detail")]
    pub detail: String,
    /// Sequence number
    #[serde(rename = "record_number")]
    pub record_number: i64,
    /// The node, group or move that it concerns
    #[serde(rename = "subject")]
    pub subject: String,
    /// The action: `move`, `drain`, `lost`, …
    #[serde(rename = "verb")]
    pub verb: String,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct AuditRecordPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::AuditRecord>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// An app to which the user has granted access.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct AuthorizedApp {
    /// The client's id.
    #[serde(rename = "client_id")]
    pub client_id: String,
    /// When the user first granted access that is still valid.
    #[serde(rename = "granted_at")]
    pub granted_at: String,
    /// The client's name.
    #[serde(rename = "name")]
    pub name: String,
    /// When the app last renewed a session.
    #[serde(rename = "refreshed_at")]
    pub refreshed_at: String,
    /// All scopes that the user granted, separated by spaces.
    #[serde(rename = "scope")]
    pub scope: String,
    /// The number of its sessions.
    #[serde(rename = "sessions")]
    pub sessions: i64,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct AuthorizedAppPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::AuthorizedApp>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// The object after the event.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct AvailabilityEventData {
    /// The rooms of a type that can be sold.
    #[serde(rename = "object")]
    pub object: models::EventAvailability,
}

/// The number of rooms for sale changed on some nights.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct AvailabilityUpdatedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::AvailabilityEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// An encrypted archive of all groups at one point in time, on the disk of a node.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Backup {
    /// Its size in bytes, or how much is written
    #[serde(rename = "bytes")]
    pub bytes: i64,
    /// When it was begun
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// Why it could not be created, is damaged, or lacks a group
    #[serde(rename = "error", skip_serializing_if = "Option::is_none")]
    pub error: Option<String>,
    /// Its id, and the name of its file (`….backup`) in the directory `backups` of the node
    #[serde(rename = "id")]
    pub id: String,
    /// The node that has it
    #[serde(rename = "node")]
    pub node: String,
    /// The state of a backup.
    #[serde(rename = "state")]
    pub state: models::BackupState,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct BackupPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::Backup>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

crate::values::open_enum! {
    /// The state of a backup.
    BackupState {
        Creating = "creating",
        Created = "created",
        Verifying = "verifying",
        Verified = "verified",
        Damaged = "damaged",
        Failed = "failed",
    }
}

/// The state of scheduled backups.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct BackupStatus {
    /// Seconds since then
    #[serde(rename = "age_seconds", skip_serializing_if = "Option::is_none")]
    pub age_seconds: Option<i64>,
    /// When a backup was last restored and checked in a drill
    #[serde(rename = "drilled_at", skip_serializing_if = "Option::is_none")]
    pub drilled_at: Option<String>,
    /// The time of the newest full backup
    #[serde(rename = "full_at", skip_serializing_if = "Option::is_none")]
    pub full_at: Option<String>,
    /// The last good backup: a restore would have everything that was acknowledged until then; absent if there is
    /// none
    #[serde(rename = "good_until", skip_serializing_if = "Option::is_none")]
    pub good_until: Option<String>,
    /// For 30 days after a restore: the point that was restored. Later changes were lost
    #[serde(rename = "lost_from", skip_serializing_if = "Option::is_none")]
    pub lost_from: Option<String>,
    /// The time of that restore
    #[serde(rename = "lost_until", skip_serializing_if = "Option::is_none")]
    pub lost_until: Option<String>,
    /// The node that makes them
    #[serde(rename = "node")]
    pub node: String,
    /// Whether they outlast the loss of that node's machine
    #[serde(rename = "off_site")]
    pub off_site: bool,
    /// A folder of that node, or `s3://BUCKET/PREFIX`
    #[serde(rename = "target")]
    pub target: String,
}

/// An amount of money that can be negative.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Balance {
    /// In minor units of the currency. Positive if the guest owes it, and negative if it is owed to the guest.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The currency code (ISO 4217), such as `EUR`.
    #[serde(rename = "currency")]
    pub currency: String,
}

crate::values::open_enum! {
    /// The state of automatic balancing.
    BalancingState {
        On = "on",
        Paused = "paused",
        Off = "off",
    }
}

/// The reference that a payer should have given.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct BankLineCorrection {
    /// The `line` of the result.
    #[serde(rename = "line")]
    pub line: i32,
    /// One or more numbers of bookings or invoices.
    #[serde(rename = "payment_reference")]
    pub payment_reference: String,
}

/// A bank statement, with the decisions about its lines.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct BankStatementImport {
    /// The `match_key` of each line whose `suggestions` are to be recorded.
    #[serde(rename = "accept", skip_serializing_if = "Option::is_none")]
    pub accept: Option<Vec<String>>,
    /// The right references of lines that have a wrong one, or none.
    #[serde(rename = "corrections", skip_serializing_if = "Option::is_none")]
    pub corrections: Option<Vec<models::BankLineCorrection>>,
    /// The file in Base64, with at most 16 MiB and 10,000 lines: CAMT.053, a ZIP archive of such files, or a bank's
    /// CSV, XLS or XLSX.
    #[serde(rename = "statement_file")]
    pub statement_file: String,
    /// The `match_key` of each line that is `recorded` or `returned`, and whose `transfers` are to be voided. It
    /// needs `refunds:write` and a recent sign-in.
    #[serde(rename = "undo", skip_serializing_if = "Option::is_none")]
    pub undo: Option<Vec<String>>,
}

/// A line of a bank statement, and its match.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct BankStatementLine {
    /// The name of the payer or the payee.
    #[serde(rename = "counterparty")]
    pub counterparty: String,
    /// The day on which the bank has booked it.
    #[serde(rename = "date")]
    pub date: String,
    /// Why it was not recorded, or not taken back.
    #[serde(rename = "detail", skip_serializing_if = "Option::is_none")]
    pub detail: Option<String>,
    /// Its line in a table, or its place in CAMT, from 1.
    #[serde(rename = "line")]
    pub line: i64,
    /// For `accept` and `undo`. It changes with the match.
    #[serde(rename = "match_key")]
    pub match_key: String,
    /// The evidence for the `suggestions`: `booking_number`, `invoice_number`, `similar_number`, `name` or `amount`.
    #[serde(rename = "match_reason", skip_serializing_if = "Option::is_none")]
    pub match_reason: Option<String>,
    /// `recorded`; `certain`, in a dry run; `likely`; `possible_duplicate` of the `transfers`; `returned` by the
    /// bank; `undone`, if it was taken back; or `unmatched`.
    #[serde(rename = "match_status")]
    pub match_status: String,
    /// In minor units. Negative if the money has left the account.
    #[serde(rename = "net_amount")]
    pub net_amount: i64,
    /// The payment reference.
    #[serde(rename = "remittance")]
    pub remittance: String,
    /// The payments to record.
    #[serde(rename = "suggestions")]
    pub suggestions: Vec<models::BankStatementShare>,
    /// The payments that the line is, may be, or returns.
    #[serde(rename = "transfers")]
    pub transfers: Vec<models::BankStatementShare>,
}

/// The result of a bank statement.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct BankStatementResult {
    /// That of all amounts.
    #[serde(rename = "currency")]
    pub currency: String,
    /// The number of lines that this request has recorded.
    #[serde(rename = "recorded_count")]
    pub recorded_count: i32,
    /// All booked lines, as they are afterwards.
    #[serde(rename = "statement_lines")]
    pub statement_lines: Vec<models::BankStatementLine>,
    /// The number of lines that it has taken back.
    #[serde(rename = "undone_count")]
    pub undone_count: i32,
}

/// The payment of one booking or company.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct BankStatementShare {
    /// In minor units.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The number of that reservation.
    #[serde(rename = "booking_number", skip_serializing_if = "Option::is_none")]
    pub booking_number: Option<String>,
    /// Absent for a booking.
    #[serde(rename = "company_id", skip_serializing_if = "Option::is_none")]
    pub company_id: Option<String>,
    /// The name of the booker or the company.
    #[serde(rename = "debtor_name")]
    pub debtor_name: String,
    /// For a company's transfer: the number of its entry.
    #[serde(rename = "entry_number", skip_serializing_if = "Option::is_none")]
    pub entry_number: Option<i64>,
    /// For a suggestion: the open amount that is the nearest to it.
    #[serde(rename = "expected_amount", skip_serializing_if = "Option::is_none")]
    pub expected_amount: Option<i64>,
    /// For a suggestion: the invoices that it settles.
    #[serde(rename = "invoice_ids")]
    pub invoice_ids: Vec<String>,
    /// For a booking's transfer.
    #[serde(rename = "payment_id", skip_serializing_if = "Option::is_none")]
    pub payment_id: Option<String>,
    /// Absent for a company.
    #[serde(rename = "reservation_id", skip_serializing_if = "Option::is_none")]
    pub reservation_id: Option<String>,
}

crate::values::open_enum! {
    /// A kind of bed.
    Bed {
        King = "king",
        Queen = "queen",
        Double = "double",
        Single = "single",
        Bunk = "bunk",
        Sofa = "sofa",
    }
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct BeginUpgradeParams {
    /// Only check, and return the plan
    #[serde(rename = "dry_run", skip_serializing_if = "Option::is_none")]
    pub dry_run: Option<bool>,
}

crate::values::open_enum! {
    /// The meaning of the part of a refund that exceeds the payer's credit.
    BeyondCredit {
        Discount = "discount",
        DueAgain = "due_again",
    }
}

/// Rooms that are set aside for a group.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Block {
    /// The rooms, within 60 nights. Entries for the same room type and night add up.
    #[serde(rename = "allotments")]
    pub allotments: Vec<models::BlockRooms>,
    /// The hotel's page with the block's dates and rooms, for its guests.
    #[serde(rename = "booking_url")]
    pub booking_url: String,
    /// The organiser.
    #[serde(rename = "company_id", skip_serializing_if = "Option::is_none")]
    pub company_id: Option<String>,
    /// The charges that go to the organiser; by default as for its other bookings. A change applies to later
    /// pick-ups.
    #[serde(rename = "company_pays", skip_serializing_if = "Option::is_none")]
    pub company_pays: Option<models::CompanyPays>,
    /// When it was created.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The currency of the agreed prices.
    #[serde(rename = "currency")]
    pub currency: String,
    /// When this business day ends, the rooms that are not picked up go back on sale. A new date sets them aside
    /// again.
    #[serde(rename = "cut_off")]
    pub cut_off: String,
    /// The most rooms a night that one guest can take by the link, in all bookings and holds with their mailbox,
    /// account or browser. It does not bind staff.
    #[serde(rename = "guest_rooms_max")]
    pub guest_rooms_max: i32,
    /// The hotel.
    #[serde(rename = "hotel_id")]
    pub hotel_id: String,
    /// Its id.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether the link and the code take no bookings for now. The rooms stay set aside, and staff can book them.
    #[serde(rename = "link_closed")]
    pub link_closed: bool,
    /// The name of the group or the event. Guests who open the booking link see it.
    #[serde(rename = "name")]
    pub name: String,
    /// The pick-up, by room type and night.
    #[serde(rename = "nights")]
    pub nights: Vec<models::BlockNight>,
    /// The code with which guests and partners book from it. It works unless `link_closed` is set, until it is
    /// replaced or the block is released or cancelled.
    #[serde(rename = "promo_code")]
    pub promo_code: String,
    /// When its remaining rooms went back on sale.
    #[serde(rename = "released_at", skip_serializing_if = "Option::is_none")]
    pub released_at: Option<String>,
    /// Only a `definite` block takes rooms off sale. A `cancelled` one takes no bookings.
    #[serde(rename = "status")]
    pub status: models::BlockStatus,
    /// When it was last changed or released. A pick-up does not count.
    #[serde(rename = "updated_at")]
    pub updated_at: String,
}

/// Rooms that are set aside for a group.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct BlockCreate {
    /// The rooms, within 60 nights. Entries for the same room type and night add up.
    #[serde(rename = "allotments")]
    pub allotments: Vec<models::BlockRoomsCreate>,
    /// The organiser.
    #[serde(rename = "company_id", skip_serializing_if = "Option::is_none")]
    pub company_id: Option<String>,
    /// The charges that go to the organiser; by default as for its other bookings. A change applies to later
    /// pick-ups.
    #[serde(rename = "company_pays", skip_serializing_if = "Option::is_none")]
    pub company_pays: Option<models::CompanyPays>,
    /// When this business day ends, the rooms that are not picked up go back on sale. A new date sets them aside
    /// again.
    #[serde(rename = "cut_off")]
    pub cut_off: String,
    /// The most rooms a night that one guest can take by the link, in all bookings and holds with their mailbox,
    /// account or browser. It does not bind staff.
    #[serde(rename = "guest_rooms_max", skip_serializing_if = "Option::is_none")]
    pub guest_rooms_max: Option<i32>,
    /// Whether the link and the code take no bookings for now. The rooms stay set aside, and staff can book them.
    #[serde(rename = "link_closed", skip_serializing_if = "Option::is_none")]
    pub link_closed: Option<bool>,
    /// The name of the group or the event. Guests who open the booking link see it.
    #[serde(rename = "name")]
    pub name: String,
    /// Only a `definite` block takes rooms off sale. A `cancelled` one takes no bookings.
    #[serde(rename = "status")]
    pub status: models::BlockStatus,
}

/// A block was added.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct BlockCreatedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::BlockEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// The object after the event.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct BlockEventData {
    /// A block, without its name, its code and its rooms.
    #[serde(rename = "object")]
    pub object: models::EventBlock,
}

/// How much a block can cost its organiser.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct BlockExposure {
    /// The charges of its reservations and holds that go to the organiser, invoiced or not.
    #[serde(rename = "booked_total")]
    pub booked_total: models::Money,
    /// The same if all rooms that are left are picked up, at the agreed or standard prices with their taxes. Their
    /// tourist tax and extras come on top.
    #[serde(rename = "total_if_picked_up")]
    pub total_if_picked_up: models::Money,
}

/// The pick-up of a room type on one night.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct BlockNight {
    /// The date on which the night begins.
    #[serde(rename = "date")]
    pub date: String,
    /// The number of rooms that its reservations hold or have booked. Those beyond `rooms` came from general
    /// inventory.
    #[serde(rename = "picked_up")]
    pub picked_up: i32,
    /// The room type.
    #[serde(rename = "room_type_id")]
    pub room_type_id: String,
    /// The number of rooms in the block.
    #[serde(rename = "rooms")]
    pub rooms: i32,
    /// The number of rooms that can still be picked up; 0 after the release.
    #[serde(rename = "rooms_left")]
    pub rooms_left: i32,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct BlockPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::Block>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// The remaining rooms of a block went back on sale, at its cut-off or earlier.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct BlockReleasedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::BlockEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// Rooms of one type for some nights, at one rate.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct BlockRooms {
    /// The agreed price of a room for each of these nights, for any number of guests, in minor units. Absent: the
    /// rate plan's prices.
    #[serde(rename = "amount", skip_serializing_if = "Option::is_none")]
    pub amount: Option<i64>,
    /// The first night.
    #[serde(rename = "check_in")]
    pub check_in: String,
    /// The day after the last night.
    #[serde(rename = "check_out")]
    pub check_out: String,
    /// The number of rooms.
    #[serde(rename = "count")]
    pub count: i32,
    /// The rate plan, which can be a private one. Pick-ups have its meals and its terms.
    #[serde(rename = "rate_plan_id")]
    pub rate_plan_id: String,
    /// The room type of the rate plan.
    #[serde(rename = "room_type_id")]
    pub room_type_id: String,
}

/// Rooms of one type for some nights, at one rate.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct BlockRoomsCreate {
    /// The agreed price of a room for each of these nights, for any number of guests, in minor units. Absent: the
    /// rate plan's prices.
    #[serde(rename = "amount", skip_serializing_if = "Option::is_none")]
    pub amount: Option<i64>,
    /// The first night.
    #[serde(rename = "check_in")]
    pub check_in: String,
    /// The day after the last night.
    #[serde(rename = "check_out")]
    pub check_out: String,
    /// The number of rooms.
    #[serde(rename = "count")]
    pub count: i32,
    /// The rate plan, which can be a private one. Pick-ups have its meals and its terms.
    #[serde(rename = "rate_plan_id")]
    pub rate_plan_id: String,
}

crate::values::open_enum! {
    /// Only a `definite` block takes rooms off sale. A `cancelled` one takes no bookings.
    BlockStatus {
        Tentative = "tentative",
        Definite = "definite",
        Cancelled = "cancelled",
    }
}

/// Changes. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct BlockUpdate {
    /// The rooms, within 60 nights. Entries for the same room type and night add up.
    #[serde(rename = "allotments", skip_serializing_if = "Option::is_none")]
    pub allotments: Option<Vec<models::BlockRoomsCreate>>,
    /// The organiser.
    #[serde(rename = "company_id", skip_serializing_if = "Option::is_none")]
    pub company_id: Option<Option<String>>,
    /// The charges that go to the organiser; by default as for its other bookings. A change applies to later
    /// pick-ups.
    #[serde(rename = "company_pays", skip_serializing_if = "Option::is_none")]
    pub company_pays: Option<Option<models::CompanyPays>>,
    /// When this business day ends, the rooms that are not picked up go back on sale. A new date sets them aside
    /// again.
    #[serde(rename = "cut_off", skip_serializing_if = "Option::is_none")]
    pub cut_off: Option<String>,
    /// The most rooms a night that one guest can take by the link, in all bookings and holds with their mailbox,
    /// account or browser. It does not bind staff.
    #[serde(rename = "guest_rooms_max", skip_serializing_if = "Option::is_none")]
    pub guest_rooms_max: Option<i32>,
    /// Whether the link and the code take no bookings for now. The rooms stay set aside, and staff can book them.
    #[serde(rename = "link_closed", skip_serializing_if = "Option::is_none")]
    pub link_closed: Option<bool>,
    /// The name of the group or the event. Guests who open the booking link see it.
    #[serde(rename = "name", skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Only a `definite` block takes rooms off sale. A `cancelled` one takes no bookings.
    #[serde(rename = "status", skip_serializing_if = "Option::is_none")]
    pub status: Option<models::BlockStatus>,
}

/// A block's details changed, such as its status or its cut-off. A pick-up has the events of its reservation.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct BlockUpdatedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::BlockEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// An extra of an offer or a reservation. One whose quantity has changed during the stay is listed once for each
/// period.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct BookedExtra {
    /// Its price for all of these, in minor units, without a tax that is added.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// True for a compulsory charge, which cannot be removed. Absent for an extra that was chosen.
    #[serde(rename = "compulsory", skip_serializing_if = "Option::is_none")]
    pub compulsory: Option<bool>,
    /// The date of its first charge.
    #[serde(rename = "date")]
    pub date: String,
    /// The extra.
    #[serde(rename = "extra_id")]
    pub extra_id: String,
    /// Its name at the time of booking.
    #[serde(rename = "name")]
    pub name: String,
    /// The number of nights. Absent if it is charged once.
    #[serde(rename = "night_count", skip_serializing_if = "Option::is_none")]
    pub night_count: Option<i32>,
    /// The number of items or persons.
    #[serde(rename = "quantity")]
    pub quantity: i32,
}

crate::values::open_enum! {
    /// The dates of a reservation that a filter applies to.
    BookingDateType {
        Arrival = "arrival",
        Stay = "stay",
        Booking = "booking",
    }
}

/// The state of a hotel's books.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Books {
    /// Those of the requested period, by date.
    #[serde(rename = "closed_days")]
    pub closed_days: Vec<models::ClosedDay>,
    /// The currency of all their amounts (ISO 4217).
    #[serde(rename = "currency")]
    pub currency: String,
    /// The day on which they begin.
    #[serde(rename = "first_day")]
    pub first_day: String,
    /// The first day that is not closed.
    #[serde(rename = "open_day")]
    pub open_day: String,
    /// Whether the server's bank is one for tests. Going live then starts new books.
    #[serde(rename = "test")]
    pub test: bool,
}

/// The night audit has sealed a day of the books.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct BusinessDayClosedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::BusinessDayEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// The object after the event.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct BusinessDayEventData {
    /// A closed day of the books.
    #[serde(rename = "object")]
    pub object: models::EventBusinessDay,
}

/// The company or person that an invoice is addressed to.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Buyer {
    /// Street and number.
    #[serde(rename = "address")]
    pub address: String,
    /// The city, town or village.
    #[serde(rename = "city")]
    pub city: String,
    /// ISO 3166-1 alpha-2.
    #[serde(rename = "country")]
    pub country: String,
    /// The company or person.
    #[serde(rename = "name")]
    pub name: String,
    /// The postcode, in places that have one.
    #[serde(rename = "postcode", skip_serializing_if = "Option::is_none")]
    pub postcode: Option<String>,
    /// The buyer's order number or cost centre.
    #[serde(rename = "reference", skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// The VAT id with its country prefix, or another tax number.
    #[serde(rename = "vat_id", skip_serializing_if = "Option::is_none")]
    pub vat_id: Option<String>,
}

/// A change of a calendar that was made.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CalendarChange {
    /// When it was made.
    #[serde(rename = "at")]
    pub at: String,
    /// The user or client that made it.
    #[serde(rename = "by")]
    pub by: String,
    /// Counts the changes of the hotel.
    #[serde(rename = "change_number")]
    pub change_number: i64,
    /// The first night.
    #[serde(rename = "from")]
    pub from: String,
    /// The room types.
    #[serde(rename = "room_type_ids")]
    pub room_type_ids: Vec<String>,
    /// The last night, included.
    #[serde(rename = "to")]
    pub to: String,
    /// Whether it was undone.
    #[serde(rename = "undone")]
    pub undone: bool,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CalendarChangePage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::CalendarChange>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// A portal's feed with the closed nights of one room.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CalendarFeed {
    /// The user or client that added it.
    #[serde(rename = "by")]
    pub by: String,
    /// Secret: the address of the room's own feed for this portal, without the portal's closures.
    #[serde(rename = "calendar_url")]
    pub calendar_url: String,
    /// The name of the portal.
    #[serde(rename = "channel")]
    pub channel: String,
    /// The number of its nights that were not over when it was last read.
    #[serde(rename = "closed_nights")]
    pub closed_nights: i32,
    /// Why the last attempt failed.
    #[serde(rename = "error", skip_serializing_if = "Option::is_none")]
    pub error: Option<String>,
    /// When it was last read.
    #[serde(rename = "fetched_at", skip_serializing_if = "Option::is_none")]
    pub fetched_at: Option<String>,
    /// `fed_…`
    #[serde(rename = "id")]
    pub id: String,
    /// Whether only Airbnb's reservations close the room.
    #[serde(rename = "only_reservations")]
    pub only_reservations: bool,
    /// The room.
    #[serde(rename = "room_id")]
    pub room_id: String,
    /// Whether it could not be read for two hours, or not at all.
    #[serde(rename = "stale")]
    pub stale: bool,
    /// The number of its events that could not be read. The others count.
    #[serde(rename = "unreadable_events")]
    pub unreadable_events: i32,
    /// The address of the feed.
    #[serde(rename = "url")]
    pub url: String,
}

/// A portal's feed to read.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CalendarFeedCreate {
    /// The name of the portal: `Airbnb`.
    #[serde(rename = "channel")]
    pub channel: String,
    /// The room that the portal sells.
    #[serde(rename = "room_id")]
    pub room_id: String,
    /// The address that the portal shows for the export of its calendar: `https://` or `webcal://`.
    #[serde(rename = "url")]
    pub url: String,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CalendarFeedPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::CalendarFeed>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// A matter to check at a portal. A feed has at most one of each kind.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CalendarFeedTask {
    /// The feed.
    #[serde(rename = "feed_id")]
    pub feed_id: String,
    /// The first affected night. Absent if the task is about the whole feed.
    #[serde(rename = "from", skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// The reason.
    #[serde(rename = "kind")]
    pub kind: models::CalendarFeedTaskKind,
    /// Its room.
    #[serde(rename = "room_id")]
    pub room_id: String,
    /// The last affected night.
    #[serde(rename = "to", skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
}

crate::values::open_enum! {
    /// Why a calendar feed needs attention.
    CalendarFeedTaskKind {
        Stale = "stale",
        UnreadableEvents = "unreadable_events",
        PossibleDoubleBooking = "possible_double_booking",
        Reopening = "reopening",
        Reopened = "reopened",
        StayDropped = "stay_dropped",
        Arriving = "arriving",
        PossibleDuplicate = "possible_duplicate",
        MovingBlock = "moving_block",
    }
}

/// Changes. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CalendarFeedUpdate {
    /// Whether only Airbnb's reservations close the room, and not its blocks. Other portals' feeds do not tell them
    /// apart.
    #[serde(rename = "only_reservations", skip_serializing_if = "Option::is_none")]
    pub only_reservations: Option<bool>,
}

/// A night of a room type.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CalendarNight {
    /// The part of `taken` that definite blocks keep for their guests.
    #[serde(rename = "blocked")]
    pub blocked: i32,
    /// Whether the day is closed to arrival.
    #[serde(rename = "closed_to_arrival")]
    pub closed_to_arrival: bool,
    /// Whether the day is closed to departure.
    #[serde(rename = "closed_to_departure")]
    pub closed_to_departure: bool,
    /// The date on which the night begins.
    #[serde(rename = "date")]
    pub date: String,
    /// The minimum stay of guests who arrive on this day, in nights.
    #[serde(rename = "min_stay")]
    pub min_stay: i32,
    /// The prices that are set for this night. The others follow from the rate plan and the season.
    #[serde(rename = "own_prices")]
    pub own_prices: Vec<models::NightPrice>,
    /// The prices of the rate plans.
    #[serde(rename = "prices")]
    pub prices: Vec<models::NightPrice>,
    /// The further restrictions that are set for single rate plans. For all that apply, see `getAri`.
    #[serde(rename = "rate_plan_restrictions")]
    pub rate_plan_restrictions: Vec<models::RatePlanRestriction>,
    /// The number of rooms, if it differs from the room type's own; null: the same.
    #[serde(rename = "rooms")]
    pub rooms: Option<i32>,
    /// The number of rooms that can be sold, with the room type's `max_overbooking`; 0 while the night is closed.
    #[serde(rename = "rooms_left")]
    pub rooms_left: i32,
    /// Whether the night is closed for sale.
    #[serde(rename = "stop_sell")]
    pub stop_sell: bool,
    /// The number of rooms held, sold or blocked.
    #[serde(rename = "taken")]
    pub taken: i32,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CalendarNightPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::CalendarNight>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// Changes to each night of a range. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CalendarUpdate {
    /// Whether a price of 0 is meant. Otherwise it is refused.
    #[serde(rename = "allow_zero_price", skip_serializing_if = "Option::is_none")]
    pub allow_zero_price: Option<bool>,
    /// Whether these days are closed to arrival.
    #[serde(rename = "closed_to_arrival", skip_serializing_if = "Option::is_none")]
    pub closed_to_arrival: Option<bool>,
    /// Whether these days are closed to departure.
    #[serde(rename = "closed_to_departure", skip_serializing_if = "Option::is_none")]
    pub closed_to_departure: Option<bool>,
    /// The first night.
    #[serde(rename = "from")]
    pub from: String,
    /// The minimum stay of guests who arrive on these days, in nights.
    #[serde(rename = "min_stay", skip_serializing_if = "Option::is_none")]
    pub min_stay: Option<i32>,
    /// Prices of rate plans.
    #[serde(rename = "prices", skip_serializing_if = "Option::is_none")]
    pub prices: Option<Vec<models::NightPriceUpdate>>,
    /// Restrictions of single rate plans. They apply in addition to those of the room type.
    #[serde(rename = "rate_plan_restrictions", skip_serializing_if = "Option::is_none")]
    pub rate_plan_restrictions: Option<Vec<models::RatePlanRestrictionUpdate>>,
    /// The number of rooms; null: the room type's own number again.
    #[serde(rename = "rooms", skip_serializing_if = "Option::is_none")]
    pub rooms: Option<Option<i32>>,
    /// Whether the nights are closed for sale.
    #[serde(rename = "stop_sell", skip_serializing_if = "Option::is_none")]
    pub stop_sell: Option<bool>,
    /// The last night, included.
    #[serde(rename = "to")]
    pub to: String,
    /// Only these days of the week; all by default.
    #[serde(rename = "weekdays", skip_serializing_if = "Option::is_none")]
    pub weekdays: Option<Vec<models::Weekday>>,
}

/// How much an update of calendars changes. Nights that have its values already do not count.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CalendarUpdateResult {
    /// The number of dates on which any value changes.
    #[serde(rename = "night_count")]
    pub night_count: i32,
    /// The number of room types of which any value changes.
    #[serde(rename = "room_type_count")]
    pub room_type_count: i32,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CancelStayParams {
    /// If true, nothing changes: the response shows the cost
    #[serde(rename = "dry_run", skip_serializing_if = "Option::is_none")]
    pub dry_run: Option<bool>,
}

/// The cancellation terms of a rate plan. A fee is in percent or in nights, and excludes tourist taxes and
/// extras.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CancellationRule {
    /// The fee as the price of so many first nights.
    #[serde(rename = "fee_nights", skip_serializing_if = "Option::is_none")]
    pub fee_nights: Option<i32>,
    /// The fee in percent of the price. Required without `fee_nights`, and 0 or absent with it.
    #[serde(rename = "fee_percent", skip_serializing_if = "Option::is_none")]
    pub fee_percent: Option<i32>,
    /// Cancellation is free until this many hours before check-in begins on the day of arrival; absent: never free.
    #[serde(rename = "free_until_hours", skip_serializing_if = "Option::is_none")]
    pub free_until_hours: Option<i32>,
    /// Higher fees that begin later, the earliest first. The highest fee that has begun applies.
    #[serde(rename = "steps", skip_serializing_if = "Option::is_none")]
    pub steps: Option<Vec<models::CancellationRuleStep>>,
}

/// A later cancellation fee of a rate plan.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CancellationRuleStep {
    /// The fee as the price of so many first nights.
    #[serde(rename = "fee_nights", skip_serializing_if = "Option::is_none")]
    pub fee_nights: Option<i32>,
    /// The fee in percent of the price. Required without `fee_nights`, and 0 or absent with it.
    #[serde(rename = "fee_percent", skip_serializing_if = "Option::is_none")]
    pub fee_percent: Option<i32>,
    /// The fee begins this many hours before check-in.
    #[serde(rename = "hours_before")]
    pub hours_before: i32,
}

/// Changes. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CancellationRuleUpdate {
    /// The fee as the price of so many first nights.
    #[serde(rename = "fee_nights", skip_serializing_if = "Option::is_none")]
    pub fee_nights: Option<Option<i32>>,
    /// The fee in percent of the price. Required without `fee_nights`, and 0 or absent with it.
    #[serde(rename = "fee_percent", skip_serializing_if = "Option::is_none")]
    pub fee_percent: Option<Option<i32>>,
    /// Cancellation is free until this many hours before check-in begins on the day of arrival; absent: never free.
    #[serde(rename = "free_until_hours", skip_serializing_if = "Option::is_none")]
    pub free_until_hours: Option<Option<i32>>,
    /// Higher fees that begin later, the earliest first. The highest fee that has begun applies.
    #[serde(rename = "steps", skip_serializing_if = "Option::is_none")]
    pub steps: Option<Vec<models::CancellationRuleStep>>,
}

/// A later cancellation fee.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CancellationStep {
    /// The fee applies after this instant.
    #[serde(rename = "begins_at")]
    pub begins_at: String,
    /// The fee for all rooms.
    #[serde(rename = "fee")]
    pub fee: models::Money,
}

/// The cancellation terms.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CancellationTerms {
    /// Guests and partners can cancel until this instant, the end of the check-in day at the hotel.
    #[serde(rename = "cancellable_until")]
    pub cancellable_until: String,
    /// The cancellation fee after that.
    #[serde(rename = "fee")]
    pub fee: models::Money,
    /// Cancellation is free until this instant; null: never free.
    #[serde(rename = "free_until")]
    pub free_until: Option<String>,
    /// Higher fees that begin later, the earliest first. Omitted if there are none.
    #[serde(rename = "steps", skip_serializing_if = "Option::is_none")]
    pub steps: Option<Vec<models::CancellationStep>>,
}

crate::values::open_enum! {
    /// Who cancelled a reservation.
    CancelledBy {
        Guest = "guest",
        Hotel = "hotel",
        Partner = "partner",
    }
}

/// The sums of a business day.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CashDay {
    /// The cash that each person has handled. A reversal counts for the person whose entry it reverses.
    #[serde(rename = "cashiers")]
    pub cashiers: Vec<models::CashDayPerson>,
    /// The cash in the drawer after the day's last entry so far.
    #[serde(rename = "closing_balance")]
    pub closing_balance: models::Balance,
    /// The business date.
    #[serde(rename = "date")]
    pub date: String,
    /// The cash in the drawer before the day's first entry.
    #[serde(rename = "opening_balance")]
    pub opening_balance: models::Balance,
    /// The payments and refunds by each method that has any.
    #[serde(rename = "takings")]
    pub takings: Vec<models::CashDayMethod>,
}

/// The takings of a day by one method.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CashDayMethod {
    /// The method, as in reports.
    #[serde(rename = "payment_method")]
    pub payment_method: String,
    /// The payments, in minor units.
    #[serde(rename = "received_amount")]
    pub received_amount: i64,
    /// The refunds, in minor units.
    #[serde(rename = "refunded_amount")]
    pub refunded_amount: i64,
}

/// The cash that one person has handled on a day.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CashDayPerson {
    /// The user or client, if that is known.
    #[serde(rename = "by", skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
    /// The name that the hotel keeps for that user.
    #[serde(rename = "by_name", skip_serializing_if = "Option::is_none")]
    pub by_name: Option<String>,
    /// The differences of counts, in minor units; negative if cash was short.
    #[serde(rename = "difference_amount")]
    pub difference_amount: i64,
    /// The payouts, in minor units.
    #[serde(rename = "payout_amount")]
    pub payout_amount: i64,
    /// The payments, in minor units.
    #[serde(rename = "received_amount")]
    pub received_amount: i64,
    /// The refunds, in minor units.
    #[serde(rename = "refunded_amount")]
    pub refunded_amount: i64,
}

/// An entry of the cash book.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CashEntry {
    /// In minor units; negative if cash has left the drawer. For a `count` it is the difference.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// When it was made.
    #[serde(rename = "at")]
    pub at: String,
    /// The cash in the drawer after it. For a `count` it is the cash that was counted.
    #[serde(rename = "balance")]
    pub balance: models::Balance,
    /// The user or client that has handled the cash, if that is known.
    #[serde(rename = "by", skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
    /// The name that the hotel keeps for that user.
    #[serde(rename = "by_name", skip_serializing_if = "Option::is_none")]
    pub by_name: Option<String>,
    /// The company of a payment or a refund.
    #[serde(rename = "company_id", skip_serializing_if = "Option::is_none")]
    pub company_id: Option<String>,
    /// The business date.
    #[serde(rename = "date")]
    pub date: String,
    /// From 1, without gaps.
    #[serde(rename = "entry_number")]
    pub entry_number: i64,
    /// For a `count`: the cash that the drawer should have had, in minor units.
    #[serde(rename = "expected_amount", skip_serializing_if = "Option::is_none")]
    pub expected_amount: Option<i64>,
    /// The kind of an entry: `cash_in` is the opening float or other cash from the safe, `cash_out` goes to the safe
    /// or the bank, a `payout` is an expense, and a `tip_payout` gives tips to staff. A `payment` or a `refund`
    /// follows that of a reservation, a company or a sale.
    #[serde(rename = "kind")]
    pub kind: models::CashEntryKind,
    /// The text that staff has given.
    #[serde(rename = "reason", skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// The reservation of a payment or a refund.
    #[serde(rename = "reservation_id", skip_serializing_if = "Option::is_none")]
    pub reservation_id: Option<String>,
    /// Its reversal.
    #[serde(rename = "reversed_by_entry_number", skip_serializing_if = "Option::is_none")]
    pub reversed_by_entry_number: Option<i64>,
    /// The entry that it reverses.
    #[serde(rename = "reverses_entry_number", skip_serializing_if = "Option::is_none")]
    pub reverses_entry_number: Option<i64>,
    /// The sale of a payment.
    #[serde(rename = "sale_number", skip_serializing_if = "Option::is_none")]
    pub sale_number: Option<i32>,
}

/// An entry that staff makes.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CashEntryCreate {
    /// Confirms a `tip_payout` of more than the tips that are owed.
    #[serde(rename = "allow_overdraft", skip_serializing_if = "Option::is_none")]
    pub allow_overdraft: Option<bool>,
    /// In minor units of the hotel's currency. For a `count`, all cash in the drawer; for others, more than 0.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The kind of an entry that staff makes: `cash_in` is the opening float or other cash from the safe, `cash_out`
    /// goes to the safe or the bank, a `payout` is an expense, and a `tip_payout` gives tips to staff. A `count`
    /// states the cash in the drawer.
    #[serde(rename = "kind")]
    pub kind: models::ManualCashKind,
    /// Required for a `payout`. An erasure keeps it, so it must not name a guest.
    #[serde(rename = "reason", skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
}

crate::values::open_enum! {
    /// The kind of an entry: `cash_in` is the opening float or other cash from the safe, `cash_out` goes to the safe
    /// or the bank, a `payout` is an expense, and a `tip_payout` gives tips to staff. A `payment` or a `refund`
    /// follows that of a reservation, a company or a sale.
    CashEntryKind {
        CashIn = "cash_in",
        CashOut = "cash_out",
        Payout = "payout",
        Count = "count",
        Reversal = "reversal",
        Payment = "payment",
        Refund = "refund",
        TipPayout = "tip_payout",
    }
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CashEntryPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::CashEntry>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

crate::values::open_enum! {
    /// Whether a hotel records payments in cash: `on` or `off`.
    CashPayments {
        On = "on",
        Off = "off",
    }
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChangeReservationParams {
    /// If true, nothing changes: the response shows the cost of the change
    #[serde(rename = "dry_run", skip_serializing_if = "Option::is_none")]
    pub dry_run: Option<bool>,
}

/// The amounts of a portal's booking.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelAmounts {
    /// The fee of a cancellation or a no-show.
    #[serde(rename = "cancellation_fee", skip_serializing_if = "Option::is_none")]
    pub cancellation_fee: Option<models::Money>,
    /// The amount that the portal collects.
    #[serde(rename = "collected", skip_serializing_if = "Option::is_none")]
    pub collected: Option<models::Money>,
    /// The portal's commission.
    #[serde(rename = "commission", skip_serializing_if = "Option::is_none")]
    pub commission: Option<models::Money>,
    /// The tourist tax within that price.
    #[serde(rename = "included_tourist_tax", skip_serializing_if = "Option::is_none")]
    pub included_tourist_tax: Option<models::Money>,
    /// The amount that was paid to the hotel at the channel manager.
    #[serde(rename = "paid", skip_serializing_if = "Option::is_none")]
    pub paid: Option<models::Money>,
    /// The price of all its rooms.
    #[serde(rename = "total", skip_serializing_if = "Option::is_none")]
    pub total: Option<models::Money>,
}

/// A hotel's connection to a channel manager.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelConnection {
    /// Whether it is on.
    #[serde(rename = "active")]
    pub active: bool,
    /// The nights, counted for each room, that may have changed and are not sent yet.
    #[serde(rename = "backlog_nights")]
    pub backlog_nights: i32,
    /// Whether its rooms are being closed, after which it switches off.
    #[serde(rename = "closing")]
    pub closing: bool,
    /// The end of the last comparison of all nights and bookings.
    #[serde(rename = "compared_at", skip_serializing_if = "Option::is_none")]
    pub compared_at: Option<String>,
    /// Whether the listings are being read again, or all nights compared.
    #[serde(rename = "comparing")]
    pub comparing: bool,
    /// The credits of the channel manager's rate limit that the last exchange left.
    #[serde(rename = "credits_left", skip_serializing_if = "Option::is_none")]
    pub credits_left: Option<i64>,
    /// Values at the channel manager that were not as expected: the open ones first, then the newest.
    #[serde(rename = "differences")]
    pub differences: Vec<models::ChannelDifference>,
    /// The last exchange without a failure.
    #[serde(rename = "exchanged_at", skip_serializing_if = "Option::is_none")]
    pub exchanged_at: Option<String>,
    /// Absent while exchanges succeed.
    #[serde(rename = "failure", skip_serializing_if = "Option::is_none")]
    pub failure: Option<models::ChannelFailure>,
    /// The listings of the account at the channel manager, as they were last read.
    #[serde(rename = "listings")]
    pub listings: Vec<models::ChannelListing>,
    /// Absent until rooms are mapped.
    #[serde(rename = "mapping", skip_serializing_if = "Option::is_none")]
    pub mapping: Option<models::ChannelMapping>,
    /// The differences beyond those listed. They are corrected like the others.
    #[serde(rename = "omitted_count")]
    pub omitted_count: i64,
    /// Its stage.
    #[serde(rename = "status")]
    pub status: models::ChannelConnectionStatus,
    /// The address to enter as the channel manager's booking webhook. Without it, bookings arrive by polling.
    #[serde(rename = "webhook_url")]
    pub webhook_url: String,
}

/// The access to an account at Beds24.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelConnectionCreate {
    /// An invite code that can read `bookings`, `bookings-personal`, `bookings-financial` and `properties`, and read
    /// and write `inventory`. It works once, within 24 hours.
    #[serde(rename = "invite_code")]
    pub invite_code: String,
}

crate::values::open_enum! {
    /// The stage of a connection.
    ChannelConnectionStatus {
        Connecting = "connecting",
        NeedsCode = "needs_code",
        Off = "off",
        On = "on",
    }
}

/// Changes. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelConnectionUpdate {
    /// Whether the connection is on. While it is off, the channel manager keeps selling with its last values.
    #[serde(rename = "active", skip_serializing_if = "Option::is_none")]
    pub active: Option<bool>,
    /// The listing and its rooms. The listing changes only while the connection is off.
    #[serde(rename = "mapping", skip_serializing_if = "Option::is_none")]
    pub mapping: Option<models::ChannelMappingUpdate>,
}

/// A portal's booking: either the members of its `Reservation`, or only `channel_message`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelDelivery {
    /// When the guest plans to arrive, in the hotel's time. A time before noon is that of the next day.
    #[serde(rename = "arrival_time", skip_serializing_if = "Option::is_none")]
    pub arrival_time: Option<String>,
    /// The sum of the folio, with the taxes that are paid at the hotel; for a hold, its total. A refund counts from
    /// when it is on its way.
    #[serde(rename = "balance", skip_serializing_if = "Option::is_none")]
    pub balance: Option<models::Balance>,
    /// The block that it is a pick-up of.
    #[serde(rename = "block_id", skip_serializing_if = "Option::is_none")]
    pub block_id: Option<String>,
    /// The booking number that the guest has, short enough to be said over the phone.
    #[serde(rename = "booking_number", skip_serializing_if = "Option::is_none")]
    pub booking_number: Option<String>,
    /// The cancellation terms as quoted.
    #[serde(rename = "cancellation", skip_serializing_if = "Option::is_none")]
    pub cancellation: Option<models::CancellationTerms>,
    /// Who cancelled it: `guest`, `hotel` or `partner` (the OAuth client that made it).
    #[serde(rename = "cancelled_by", skip_serializing_if = "Option::is_none")]
    pub cancelled_by: Option<models::CancelledBy>,
    /// The change of the stay that waits for its payment, else the latest one.
    #[serde(rename = "change", skip_serializing_if = "Option::is_none")]
    pub change: Option<models::StayChange>,
    /// Its message in the inbox, if that waits or has made no reservation.
    #[serde(rename = "channel_message", skip_serializing_if = "Option::is_none")]
    pub channel_message: Option<models::ChannelMessage>,
    /// The check-in date.
    #[serde(rename = "check_in", skip_serializing_if = "Option::is_none")]
    pub check_in: Option<String>,
    /// The check-out date.
    #[serde(rename = "check_out", skip_serializing_if = "Option::is_none")]
    pub check_out: Option<String>,
    /// The age of each child. Omitted if there are none.
    #[serde(rename = "children", skip_serializing_if = "Option::is_none")]
    pub children: Option<Vec<i32>>,
    /// The company that has booked, or whose rate it has.
    #[serde(rename = "company_id", skip_serializing_if = "Option::is_none")]
    pub company_id: Option<String>,
    /// The part of the total that goes to the accounts of companies, and is no part of `balance`. Omitted if there is
    /// none.
    #[serde(rename = "company_total", skip_serializing_if = "Option::is_none")]
    pub company_total: Option<models::Money>,
    /// When it was created.
    #[serde(rename = "created_at", skip_serializing_if = "Option::is_none")]
    pub created_at: Option<String>,
    /// Present and true if the guests leave on the day of their arrival. The price is then on the folio, and
    /// `check_out` is the next day.
    #[serde(rename = "day_use", skip_serializing_if = "Option::is_none")]
    pub day_use: Option<bool>,
    /// The hotel's local date of check-out; only after check-out. Before the booked date it is an early departure,
    /// which releases the nights that are left: `nightly`, the taxes and `total` are then those of the nights stayed.
    #[serde(rename = "departed_on", skip_serializing_if = "Option::is_none")]
    pub departed_on: Option<String>,
    /// The extras in the total. Omitted if there are none.
    #[serde(rename = "extras", skip_serializing_if = "Option::is_none")]
    pub extras: Option<Vec<models::BookedExtra>>,
    /// The fee of a cancellation, a no-show or an early departure.
    #[serde(rename = "fee", skip_serializing_if = "Option::is_none")]
    pub fee: Option<models::Money>,
    /// The fee if the guest or partner cancelled it now. It can exceed `paid`: then the saved card is charged the
    /// rest.
    #[serde(rename = "fee_if_cancelled_now", skip_serializing_if = "Option::is_none")]
    pub fee_if_cancelled_now: Option<models::Money>,
    /// The guest of a reservation.
    #[serde(rename = "guest", skip_serializing_if = "Option::is_none")]
    pub guest: Option<models::ReservationGuest>,
    /// The guest's record at the hotel, once the reservation is confirmed. Only for its staff with
    /// `reservations:read`.
    #[serde(rename = "guest_id", skip_serializing_if = "Option::is_none")]
    pub guest_id: Option<String>,
    /// The number of guests, with the children.
    #[serde(rename = "guests", skip_serializing_if = "Option::is_none")]
    pub guests: Option<i32>,
    /// When the hold ends; only while held.
    #[serde(rename = "hold_expires_at", skip_serializing_if = "Option::is_none")]
    pub hold_expires_at: Option<String>,
    /// The hotel.
    #[serde(rename = "hotel_id", skip_serializing_if = "Option::is_none")]
    pub hotel_id: Option<String>,
    /// Its id.
    #[serde(rename = "id", skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    /// Who receives the invoice.
    #[serde(rename = "invoice_address", skip_serializing_if = "Option::is_none")]
    pub invoice_address: Option<models::InvoiceAddress>,
    /// The meals in the price, as they were offered. Absent if the hotel did not state them.
    #[serde(rename = "meal_plan", skip_serializing_if = "Option::is_none")]
    pub meal_plan: Option<models::MealPlan>,
    /// The price of each night for all rooms, in minor units.
    #[serde(rename = "nightly", skip_serializing_if = "Option::is_none")]
    pub nightly: Option<Vec<models::Nightly>>,
    /// The last day of an option, in the hotel's time zone. It stays when the option is accepted or has ended.
    #[serde(rename = "option_until", skip_serializing_if = "Option::is_none")]
    pub option_until: Option<String>,
    /// All payments, less the refunds that were made or ordered.
    #[serde(rename = "paid", skip_serializing_if = "Option::is_none")]
    pub paid: Option<models::Money>,
    /// When it is paid, and what a hold waits for.
    #[serde(rename = "payment", skip_serializing_if = "Option::is_none")]
    pub payment: Option<models::ReservationPayment>,
    /// The open payment, or the first that succeeded.
    #[serde(rename = "payment_id", skip_serializing_if = "Option::is_none")]
    pub payment_id: Option<String>,
    /// The credit that staff has to pay out, because it came from payments that the bank cannot refund. Only for
    /// staff, and omitted if there is none.
    #[serde(rename = "payout_due", skip_serializing_if = "Option::is_none")]
    pub payout_due: Option<models::Money>,
    /// The promotion code whose discount the prices have.
    #[serde(rename = "promo_code", skip_serializing_if = "Option::is_none")]
    pub promo_code: Option<String>,
    /// The rate plan; for different rooms, of the first.
    #[serde(rename = "rate_plan_id", skip_serializing_if = "Option::is_none")]
    pub rate_plan_id: Option<String>,
    /// The name of the rate plan at the time of booking.
    #[serde(rename = "rate_plan_name", skip_serializing_if = "Option::is_none")]
    pub rate_plan_name: Option<String>,
    /// The booker's own reference.
    #[serde(rename = "reference", skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// The state of the refunds; absent if there are none. The refund of a no-show or an early departure is sent at
    /// the end of the hotel's day, because until then these can be undone.
    #[serde(rename = "refund", skip_serializing_if = "Option::is_none")]
    pub refund: Option<models::ReservationRefund>,
    /// The refund if the guest or partner cancelled it now.
    #[serde(rename = "refund_if_cancelled_now", skip_serializing_if = "Option::is_none")]
    pub refund_if_cancelled_now: Option<models::Money>,
    /// Special requests.
    #[serde(rename = "requests", skip_serializing_if = "Option::is_none")]
    pub requests: Option<String>,
    /// The room type; for different rooms, of the first. See `stays`.
    #[serde(rename = "room_type_id", skip_serializing_if = "Option::is_none")]
    pub room_type_id: Option<String>,
    /// The name of the room type at the time of booking.
    #[serde(rename = "room_type_name", skip_serializing_if = "Option::is_none")]
    pub room_type_name: Option<String>,
    /// The number of rooms.
    #[serde(rename = "rooms", skip_serializing_if = "Option::is_none")]
    pub rooms: Option<i32>,
    /// Where it was made: `website`, `front_desk`, `partner`, `import`, or the name of a channel.
    #[serde(rename = "source", skip_serializing_if = "Option::is_none")]
    pub source: Option<String>,
    /// The status of a reservation in requests and responses.
    #[serde(rename = "status", skip_serializing_if = "Option::is_none")]
    pub status: Option<models::ReservationStatus>,
    /// One for each room, and for each that was cancelled alone.
    #[serde(rename = "stays", skip_serializing_if = "Option::is_none")]
    pub stays: Option<Vec<models::ReservationStay>>,
    /// Mandatory taxes and fees, of the nights and the extras.
    #[serde(rename = "taxes", skip_serializing_if = "Option::is_none")]
    pub taxes: Option<Vec<models::Tax>>,
    /// The taxes that guests pay at the hotel. They are not part of the total. Omitted if there are none.
    #[serde(rename = "taxes_at_hotel", skip_serializing_if = "Option::is_none")]
    pub taxes_at_hotel: Option<Vec<models::TaxAtHotel>>,
    /// Whether it was made with a test bank, or at a demo hotel.
    #[serde(rename = "test", skip_serializing_if = "Option::is_none")]
    pub test: Option<bool>,
    /// The hotel's time zone.
    #[serde(rename = "time_zone", skip_serializing_if = "Option::is_none")]
    pub time_zone: Option<String>,
    /// The history.
    #[serde(rename = "timeline", skip_serializing_if = "Option::is_none")]
    pub timeline: Option<Vec<models::TimelineEntry>>,
    /// The total price.
    #[serde(rename = "total", skip_serializing_if = "Option::is_none")]
    pub total: Option<models::Money>,
    /// The refunds in the bank's dashboard that exceeded the payer's credit, until staff calls `explainRefund`. Only
    /// for staff, and omitted if there are none.
    #[serde(rename = "unexplained_refunds", skip_serializing_if = "Option::is_none")]
    pub unexplained_refunds: Option<Vec<models::UnexplainedRefund>>,
    /// When it was last changed.
    #[serde(rename = "updated_at", skip_serializing_if = "Option::is_none")]
    pub updated_at: Option<String>,
    /// Only in the response to a check-in, a check-out or a portal's delivery that staff should look into.
    #[serde(rename = "warnings", skip_serializing_if = "Option::is_none")]
    pub warnings: Option<Vec<models::ReservationWarning>>,
}

/// A value at the channel manager that was not as expected.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelDifference {
    /// The portal of the booking.
    #[serde(rename = "channel", skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// Whether both sides agree again.
    #[serde(rename = "corrected")]
    pub corrected: bool,
    /// The rate at the channel manager, or the portal's number of the booking.
    #[serde(rename = "external_id", skip_serializing_if = "Option::is_none")]
    pub external_id: Option<String>,
    /// The room at the channel manager.
    #[serde(rename = "external_room_id")]
    pub external_room_id: String,
    /// The same at the channel manager.
    #[serde(rename = "external_value", skip_serializing_if = "Option::is_none")]
    pub external_value: Option<i64>,
    /// When it was last found.
    #[serde(rename = "found_at")]
    pub found_at: String,
    /// The first night.
    #[serde(rename = "from")]
    pub from: String,
    /// Its subject. Staff has to handle `booking_gone`, `booking_unreadable` and `refused`; the others are corrected.
    #[serde(rename = "kind")]
    pub kind: String,
    /// The hotel's number of free rooms, or its `amount` for the rate. Absent for a closed rate.
    #[serde(rename = "own_value", skip_serializing_if = "Option::is_none")]
    pub own_value: Option<i64>,
    /// With `refused`: the way in which the channel manager keeps differing.
    #[serde(rename = "refusal", skip_serializing_if = "Option::is_none")]
    pub refusal: Option<models::ChannelRefusal>,
    /// The last night.
    #[serde(rename = "to")]
    pub to: String,
}

/// A value of a portal's booking that was not understood.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelDoubt {
    /// The sender's name of the field.
    #[serde(rename = "channel_field")]
    pub channel_field: String,
    /// The sender's value.
    #[serde(rename = "channel_text")]
    pub channel_text: String,
    /// An unknown `status` or `item`, a `figure` that cannot be right, or a `sum` of parts that is not the price.
    #[serde(rename = "kind")]
    pub kind: models::ChannelDoubtKind,
}

crate::values::open_enum! {
    /// The kind of a value that was not understood.
    ChannelDoubtKind {
        Status = "status",
        Item = "item",
        Figure = "figure",
        Sum = "sum",
    }
}

/// The reason why exchanges fail. They are retried.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelFailure {
    /// The error of the channel manager or the network, or the missing scopes. It can be empty.
    #[serde(rename = "detail")]
    pub detail: String,
    /// The cause.
    #[serde(rename = "kind")]
    pub kind: models::ChannelFailureKind,
    /// The first of these failures.
    #[serde(rename = "since")]
    pub since: String,
}

crate::values::open_enum! {
    /// The cause of a failure. `code_refused`, `unauthorized` and `missing_scopes` need a new invite code.
    ChannelFailureKind {
        CodeRefused = "code_refused",
        Unauthorized = "unauthorized",
        MissingScopes = "missing_scopes",
        Unreachable = "unreachable",
        OutOfCredits = "out_of_credits",
        Rejected = "rejected",
        MappingOutdated = "mapping_outdated",
        Internal = "internal",
    }
}

/// The guest of a portal's reservation. A value that is empty or invalid is left out.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelGuest {
    /// The country of residence (ISO 3166-1 alpha-2, in any case), for statistics.
    #[serde(rename = "country", skip_serializing_if = "Option::is_none")]
    pub country: Option<String>,
    /// The email address.
    #[serde(rename = "email", skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// Ignored, because the portal writes to the guest.
    #[serde(rename = "language", skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// The full name.
    #[serde(rename = "name", skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The phone number.
    #[serde(rename = "phone", skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
}

crate::values::open_enum! {
    /// A text that both the desk and a portal can change.
    ChannelGuestField {
        Name = "name",
        Email = "email",
        Phone = "phone",
        Country = "country",
        Requests = "requests",
    }
}

/// A hotel at the channel manager.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelListing {
    /// Unless it is the hotel's currency, no price is sent.
    #[serde(rename = "currency", skip_serializing_if = "Option::is_none")]
    pub currency: Option<String>,
    /// Its id there.
    #[serde(rename = "external_id")]
    pub external_id: String,
    /// Its room types.
    #[serde(rename = "external_rooms")]
    pub external_rooms: Vec<models::ChannelListingRoom>,
    /// Its name there.
    #[serde(rename = "name")]
    pub name: String,
}

/// A rate of a room at the channel manager.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelListingRate {
    /// Its id within the room.
    #[serde(rename = "external_id")]
    pub external_id: String,
    /// Its price is for up to so many guests. Absent: for as many as the room sleeps.
    #[serde(rename = "guest_count", skip_serializing_if = "Option::is_none")]
    pub guest_count: Option<i32>,
    /// Its name there.
    #[serde(rename = "name")]
    pub name: String,
}

/// A room type at the channel manager.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelListingRoom {
    /// Its id there.
    #[serde(rename = "external_id")]
    pub external_id: String,
    /// Its name there.
    #[serde(rename = "name")]
    pub name: String,
    /// The rates that can be mapped: at Beds24, the daily price rules that are not linked to another.
    #[serde(rename = "rates")]
    pub rates: Vec<models::ChannelListingRate>,
}

/// The room types and rate plans that a listing at the channel manager sells.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelMapping {
    /// One of the connection's `listings`.
    #[serde(rename = "external_id")]
    pub external_id: String,
    /// Each room at most once. Rooms with the same room type share its free rooms, and the first ones are offered
    /// first.
    #[serde(rename = "room_mappings")]
    pub room_mappings: Vec<models::ChannelRoomMapping>,
}

/// Changes. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelMappingUpdate {
    /// One of the connection's `listings`.
    #[serde(rename = "external_id", skip_serializing_if = "Option::is_none")]
    pub external_id: Option<String>,
    /// Each room at most once. Rooms with the same room type share its free rooms, and the first ones are offered
    /// first.
    #[serde(rename = "room_mappings", skip_serializing_if = "Option::is_none")]
    pub room_mappings: Option<Vec<models::ChannelRoomMapping>>,
}

/// The latest message about a portal's booking.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelMessage {
    /// Its amounts as they were read.
    #[serde(rename = "booking_amounts")]
    pub booking_amounts: models::ChannelAmounts,
    /// Whether the portal has cancelled it.
    #[serde(rename = "cancelled")]
    pub cancelled: bool,
    /// The portal.
    #[serde(rename = "channel")]
    pub channel: String,
    /// The first arrival.
    #[serde(rename = "check_in", skip_serializing_if = "Option::is_none")]
    pub check_in: Option<String>,
    /// The last departure.
    #[serde(rename = "check_out", skip_serializing_if = "Option::is_none")]
    pub check_out: Option<String>,
    /// When it was received.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The values that were not understood, while the message is open.
    #[serde(rename = "doubts")]
    pub doubts: Vec<models::ChannelDoubt>,
    /// The id of the booking there.
    #[serde(rename = "external_id")]
    pub external_id: String,
    /// Absent once the message is applied or dismissed.
    #[serde(rename = "guest_name", skip_serializing_if = "Option::is_none")]
    pub guest_name: Option<String>,
    /// `msg_…`. A later revision has another.
    #[serde(rename = "id")]
    pub id: String,
    /// The reasons for which it needs staff.
    #[serde(rename = "problems")]
    pub problems: Vec<models::ChannelProblem>,
    /// The reservation with the part that could be applied.
    #[serde(rename = "reservation_id", skip_serializing_if = "Option::is_none")]
    pub reservation_id: Option<String>,
    /// Its revision.
    #[serde(rename = "revision")]
    pub revision: i64,
    /// A `pending` one is stored, and will be applied.
    #[serde(rename = "status")]
    pub status: models::ChannelMessageStatus,
}

crate::values::open_enum! {
    /// A way to resolve a message.
    ChannelMessageAction {
        Dismiss = "dismiss",
        KeepDesk = "keep_desk",
        TakeChannel = "take_channel",
        SameBooking = "same_booking",
        OtherBooking = "other_booking",
    }
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelMessagePage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::ChannelMessage>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// A rate of exchange.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelMessageRate {
    /// Any amount in the portal's currency, such as 100.00.
    #[serde(rename = "channel_price")]
    pub channel_price: models::Money,
    /// Its value in the hotel's currency.
    #[serde(rename = "hotel_price")]
    pub hotel_price: models::Money,
}

/// A choice among the answers that a message offers.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelMessageResolve {
    /// `keep_desk` and `take_channel` decide all its clashes. `dismiss` leaves the rest of the message to be entered
    /// by hand.
    #[serde(rename = "action")]
    pub action: models::ChannelMessageAction,
    /// The import that `same_booking` or `other_booking` is about: a message can resemble several.
    #[serde(rename = "reservation_id", skip_serializing_if = "Option::is_none")]
    pub reservation_id: Option<String>,
}

/// The room type of a portal's room.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelMessageRoom {
    /// That of the problem.
    #[serde(rename = "room_code")]
    pub room_code: String,
    /// The hotel's room type.
    #[serde(rename = "room_type_id")]
    pub room_type_id: String,
}

crate::values::open_enum! {
    /// The progress of a message from a portal.
    ChannelMessageStatus {
        NeedsStaff = "needs_staff",
        Pending = "pending",
        Applied = "applied",
        Dismissed = "dismissed",
    }
}

/// The values that a mapping sends.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelPreview {
    /// Only with a stored mapping, until the connection is first switched on. `compareChannelConnection` has them
    /// read again.
    #[serde(rename = "bookings", skip_serializing_if = "Option::is_none")]
    pub bookings: Option<models::ChannelPreviewBookings>,
    /// The currency of the amounts.
    #[serde(rename = "currency")]
    pub currency: String,
    /// The stored mapping, or else a suggestion.
    #[serde(rename = "mapping")]
    pub mapping: models::ChannelMapping,
    /// The mapped rooms.
    #[serde(rename = "room_previews")]
    pub room_previews: Vec<models::ChannelPreviewRoom>,
}

/// The outcome of importing the channel manager's current and future bookings.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelPreviewBookings {
    /// Those that resemble an import with another number. They will wait in the inbox.
    #[serde(rename = "doubtful_count")]
    pub doubtful_count: i32,
    /// Those that it has, for example from an import. They are updated.
    #[serde(rename = "known_count")]
    pub known_count: i32,
    /// Those that the hotel does not have yet.
    #[serde(rename = "new_count")]
    pub new_count: i32,
    /// The first 200 pairs of those.
    #[serde(rename = "pairs")]
    pub pairs: Vec<models::ChannelPreviewPair>,
    /// Whether the channel manager has further bookings, which were not read.
    #[serde(rename = "partial")]
    pub partial: bool,
}

/// A night of a room at the channel manager.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelPreviewNight {
    /// The rooms for sale.
    #[serde(rename = "available")]
    pub available: i32,
    /// Whether no stay can begin on this date.
    #[serde(rename = "closed_to_arrival")]
    pub closed_to_arrival: bool,
    /// Whether no stay can end on this date.
    #[serde(rename = "closed_to_departure")]
    pub closed_to_departure: bool,
    /// The date on which the night begins.
    #[serde(rename = "date")]
    pub date: String,
    /// The most nights of a stay.
    #[serde(rename = "max_stay")]
    pub max_stay: i32,
    /// The fewest nights of a stay.
    #[serde(rename = "min_stay")]
    pub min_stay: i32,
    /// The open rates.
    #[serde(rename = "rates")]
    pub rates: Vec<models::ChannelPreviewRate>,
}

/// A way in which the channel manager's offers differ from the hotel's own.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelPreviewNote {
    /// The rate at the channel manager.
    #[serde(rename = "external_id", skip_serializing_if = "Option::is_none")]
    pub external_id: Option<String>,
    /// Of the room: `other_currency` (no price is sent), `fewer_units`, `shared` (other rooms have its room type, and
    /// the preview ignores their bookings), `stay_limits` (it has a stricter minimum or maximum stay of its own),
    /// `sleeps_more`, `stay_through` (the length of stay is checked on each night), or a rule that ARI cannot
    /// express. Of a rate: `not_on_sale`, `restricted` (closed where it is stricter than the room's other rates),
    /// `highest_occupancy` (some parties pay more), or `linked` (the channel manager derives it).
    #[serde(rename = "kind")]
    pub kind: String,
}

/// A portal's booking, and an import that may be the same.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelPreviewPair {
    /// The portal.
    #[serde(rename = "channel")]
    pub channel: String,
    /// The id of the booking there.
    #[serde(rename = "external_id")]
    pub external_id: String,
    /// The imported reservation.
    #[serde(rename = "reservation_id")]
    pub reservation_id: String,
}

/// The price of a rate for one night.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelPreviewRate {
    /// In minor units.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The rate at the channel manager.
    #[serde(rename = "external_id")]
    pub external_id: String,
}

/// The calendar of a room at the channel manager.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelPreviewRoom {
    /// One for each night.
    #[serde(rename = "calendar")]
    pub calendar: Vec<models::ChannelPreviewNight>,
    /// The room at the channel manager.
    #[serde(rename = "external_id")]
    pub external_id: String,
    /// The ways in which its offers differ from the hotel's own.
    #[serde(rename = "notes")]
    pub notes: Vec<models::ChannelPreviewNote>,
}

/// A reason for which a message needs staff.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelProblem {
    /// The portal's side, unless the portal has cancelled it.
    #[serde(rename = "channel_stay", skip_serializing_if = "Option::is_none")]
    pub channel_stay: Option<models::ClashingStay>,
    /// The portal's text.
    #[serde(rename = "channel_text", skip_serializing_if = "Option::is_none")]
    pub channel_text: Option<String>,
    /// For `currency`: the one that needs a rate of exchange.
    #[serde(rename = "currency", skip_serializing_if = "Option::is_none")]
    pub currency: Option<String>,
    /// For a `clash` about a room: the desk's side, unless the desk has cancelled it.
    #[serde(rename = "desk_stay", skip_serializing_if = "Option::is_none")]
    pub desk_stay: Option<models::ClashingStay>,
    /// For a `clash` about a text: which one. The reservation has the desk's.
    #[serde(rename = "guest_field", skip_serializing_if = "Option::is_none")]
    pub guest_field: Option<models::ChannelGuestField>,
    /// In a `clash`, the desk and the portal have changed the same thing. An `invalid` message can only be dismissed.
    /// A `requested` booking holds its rooms and is no sale yet. For `not_understood`, see `doubts`.
    #[serde(rename = "kind")]
    pub kind: models::ChannelProblemKind,
    /// For `resembles_import`: the imported reservation that may be this booking. `desk_stay` has its dates and
    /// price.
    #[serde(rename = "reservation_id", skip_serializing_if = "Option::is_none")]
    pub reservation_id: Option<String>,
    /// For `unmapped_room`: the sender's name or id of the room type.
    #[serde(rename = "room_code", skip_serializing_if = "Option::is_none")]
    pub room_code: Option<String>,
}

crate::values::open_enum! {
    /// The kind of a problem of a message.
    ChannelProblemKind {
        UnmappedRoom = "unmapped_room",
        Currency = "currency",
        Clash = "clash",
        ResemblesImport = "resembles_import",
        Requested = "requested",
        NotUnderstood = "not_understood",
        Invalid = "invalid",
    }
}

/// The rate plan of a rate at the channel manager. It is priced for that rate's number of guests, so a rate plan
/// with prices by occupancy is mapped to several.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelRateMapping {
    /// The rate at the channel manager.
    #[serde(rename = "external_id")]
    pub external_id: String,
    /// A rate plan of the room type.
    #[serde(rename = "rate_plan_id")]
    pub rate_plan_id: String,
}

crate::values::open_enum! {
    /// A value that the channel manager does not accept. It is written again after growing pauses, and in each
    /// comparison.
    ChannelRefusal {
        FewerRooms = "fewer_rooms",
        MoreRooms = "more_rooms",
        Restrictions = "restrictions",
        OtherPrice = "other_price",
        PriceKept = "price_kept",
    }
}

/// A reservation as a portal has it.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelReservation {
    /// The fee for all rooms that are cancelled or dropped so far, or for a no-show. Without it there is none, and
    /// staff gets a task if the rate plan's policy has one.
    #[serde(rename = "cancellation_fee", skip_serializing_if = "Option::is_none")]
    pub cancellation_fee: Option<models::Money>,
    /// The amount that the portal collects, if it is not the total. It overrides `paid_at_channel`, and the guest
    /// pays the rest.
    #[serde(rename = "collected", skip_serializing_if = "Option::is_none")]
    pub collected: Option<models::Money>,
    /// The portal's commission. It is credited to the portal's account.
    #[serde(rename = "commission", skip_serializing_if = "Option::is_none")]
    pub commission: Option<models::Money>,
    /// The guest. No mail is sent.
    #[serde(rename = "guest")]
    pub guest: models::ChannelGuest,
    /// The tourist tax within the totals. It replaces the hotel's own.
    #[serde(rename = "included_tourist_tax", skip_serializing_if = "Option::is_none")]
    pub included_tourist_tax: Option<models::Money>,
    /// The amount that the guest has paid to the hotel at the channel manager, less refunds. By default 0, or as
    /// before if there are no `stays`.
    #[serde(rename = "paid", skip_serializing_if = "Option::is_none")]
    pub paid: Option<models::Money>,
    /// Whether the portal has collected the total, or the fee of a cancellation. Otherwise the hotel collects it.
    #[serde(rename = "paid_at_channel", skip_serializing_if = "Option::is_none")]
    pub paid_at_channel: Option<bool>,
    /// The guest's requests. Card numbers are masked, and the first 1,000 characters are kept.
    #[serde(rename = "requests", skip_serializing_if = "Option::is_none")]
    pub requests: Option<String>,
    /// Grows with each change at the portal. A revision that is not higher than the last one changes nothing.
    #[serde(rename = "revision")]
    pub revision: i64,
    /// Its status there. A `requested` one holds its rooms, and makes no reservation until it is confirmed.
    #[serde(rename = "status")]
    pub status: models::ChannelStatus,
    /// One for each room. A cancellation may have none.
    #[serde(rename = "stays")]
    pub stays: Vec<models::ChannelStay>,
    /// `in_total`: the totals contain it. `at_hotel`: the guest pays it there. `remitted_by_channel`: the portal pays
    /// it to the authority, and the totals do not contain it. By default it is as in the hotel's own prices.
    #[serde(rename = "tourist_tax", skip_serializing_if = "Option::is_none")]
    pub tourist_tax: Option<models::ChannelTouristTax>,
    /// Whether the hotel charges a virtual card of the portal, and not the guest. It overrides `paid_at_channel`.
    /// Never send its number.
    #[serde(rename = "virtual_card", skip_serializing_if = "Option::is_none")]
    pub virtual_card: Option<bool>,
    /// The first day on which that card can be charged. By default, the day of arrival.
    #[serde(rename = "virtual_card_from", skip_serializing_if = "Option::is_none")]
    pub virtual_card_from: Option<String>,
    /// The amount on that card, if it is not the total.
    #[serde(rename = "virtual_card_total", skip_serializing_if = "Option::is_none")]
    pub virtual_card_total: Option<models::Money>,
}

/// The room type of a room at the channel manager.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelRoomMapping {
    /// The room at the channel manager.
    #[serde(rename = "external_id")]
    pub external_id: String,
    /// Each rate at most once. The room's other rates are closed.
    #[serde(rename = "rates")]
    pub rates: Vec<models::ChannelRateMapping>,
    /// The room type.
    #[serde(rename = "room_type_id")]
    pub room_type_id: String,
}

crate::values::open_enum! {
    /// The status of a reservation at its portal.
    ChannelStatus {
        Requested = "requested",
        Confirmed = "confirmed",
        Cancelled = "cancelled",
        NoShow = "no_show",
    }
}

/// One room of a portal's reservation.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChannelStay {
    /// The number of adults.
    #[serde(rename = "adults")]
    pub adults: i32,
    /// The date of the first night.
    #[serde(rename = "check_in")]
    pub check_in: String,
    /// The day after the last night, at most 360 nights after the first arrival.
    #[serde(rename = "check_out")]
    pub check_out: String,
    /// The age of each child.
    #[serde(rename = "children", skip_serializing_if = "Option::is_none")]
    pub children: Option<Vec<i32>>,
    /// Who sleeps there, if that is not the guest who has booked.
    #[serde(rename = "guest_name", skip_serializing_if = "Option::is_none")]
    pub guest_name: Option<String>,
    /// The price of each night, in the unit of `total.amount`. They share the total in this proportion, and by
    /// default equally.
    #[serde(rename = "night_amounts", skip_serializing_if = "Option::is_none")]
    pub night_amounts: Option<Vec<i64>>,
    /// The rate plan, for the meals and the cancellation policy. If it is absent or unknown, the first of the room
    /// type.
    #[serde(rename = "rate_plan_id", skip_serializing_if = "Option::is_none")]
    pub rate_plan_id: Option<String>,
    /// The room type. If the hotel has none with this id, staff maps it.
    #[serde(rename = "room_type_id")]
    pub room_type_id: String,
    /// The price of all nights, with all taxes other than those that are paid at the hotel.
    #[serde(rename = "total")]
    pub total: models::Money,
}

crate::values::open_enum! {
    /// Who collects the tourist tax of a portal's reservation.
    ChannelTouristTax {
        AsConfigured = "as_configured",
        InTotal = "in_total",
        AtHotel = "at_hotel",
        RemittedByChannel = "remitted_by_channel",
    }
}

crate::values::open_enum! {
    /// A standard chart of accounts of DATEV.
    ChartOfAccounts {
        Skr03 = "skr03",
        Skr04 = "skr04",
    }
}

/// The cheapest offer of a hotel.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CheapestOffer {
    /// The end of free cancellation. Omitted if cancellation is not free.
    #[serde(rename = "free_cancellation_until", skip_serializing_if = "Option::is_none")]
    pub free_cancellation_until: Option<String>,
    /// The meals in the price. Omitted if the hotel does not state them.
    #[serde(rename = "meal_plan", skip_serializing_if = "Option::is_none")]
    pub meal_plan: Option<models::MealPlan>,
    /// The number of nights.
    #[serde(rename = "night_count")]
    pub night_count: i32,
    /// The price of all nights and rooms, without the taxes that are not included in the prices of nights.
    #[serde(rename = "nightly_total")]
    pub nightly_total: models::Money,
    /// If a combination of different rooms is cheapest: the rooms after the first, which the room type, the rate plan
    /// and the meals above describe. Combinations are searched for up to 4 rooms and 10 guests. Omitted for equal
    /// rooms.
    #[serde(rename = "other_rooms", skip_serializing_if = "Option::is_none")]
    pub other_rooms: Option<Vec<models::OtherRoom>>,
    /// The id of the rate plan.
    #[serde(rename = "rate_plan_id")]
    pub rate_plan_id: String,
    /// The name of the rate plan.
    #[serde(rename = "rate_plan_name")]
    pub rate_plan_name: String,
    /// The id of the room type.
    #[serde(rename = "room_type_id")]
    pub room_type_id: String,
    /// The name of the room type.
    #[serde(rename = "room_type_name")]
    pub room_type_name: String,
    /// The number of rooms of this type that are available on every night.
    #[serde(rename = "rooms_left")]
    pub rooms_left: i32,
    /// The taxes that guests pay at the hotel. They are not part of the total. Omitted if there are none.
    #[serde(rename = "taxes_at_hotel", skip_serializing_if = "Option::is_none")]
    pub taxes_at_hotel: Option<Vec<models::TaxAtHotel>>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CheckClusterParams {
    /// Continues the check whose response had this `next_id`
    #[serde(rename = "id", skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CheckOutParams {
    /// If true, nothing changes: the response shows the reservation as it would be
    #[serde(rename = "dry_run", skip_serializing_if = "Option::is_none")]
    pub dry_run: Option<bool>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CheckOutStayParams {
    /// If true, nothing changes: the response shows the reservation as it would be
    #[serde(rename = "dry_run", skip_serializing_if = "Option::is_none")]
    pub dry_run: Option<bool>,
}

/// The price of a child for a night, in addition to the room.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ChildAmount {
    /// In minor units.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// It is for children below this age who are too old for the previous one.
    #[serde(rename = "below_age")]
    pub below_age: i32,
}

/// A city of 15,000 inhabitants or more, or a smaller town that a hotel names. City data: GeoNames (CC BY 4.0).
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct City {
    /// The country code (ISO 3166-1 alpha-2).
    #[serde(rename = "country")]
    pub country: String,
    /// The English name of the country.
    #[serde(rename = "country_name")]
    pub country_name: String,
    /// A name that selects this city and no other, such as `Paris, Texas, United States`.
    #[serde(rename = "full_name")]
    pub full_name: String,
    /// The number of hotels that can be booked in this city.
    #[serde(rename = "hotel_count")]
    pub hotel_count: i32,
    /// The id: `cty_` and a number. For a city it is the GeoNames id.
    #[serde(rename = "id")]
    pub id: String,
    /// The latitude of the centre, in degrees north. The centre of a town that only hotels name is the middle of its
    /// hotels.
    #[serde(rename = "latitude")]
    pub latitude: f64,
    /// The longitude of the centre, in degrees east.
    #[serde(rename = "longitude")]
    pub longitude: f64,
    /// The name.
    #[serde(rename = "name")]
    pub name: String,
    /// The number of inhabitants; 0 for a town that only hotels name.
    #[serde(rename = "population")]
    pub population: i32,
    /// The English name of the region, such as `Texas`. Omitted if it is not known.
    #[serde(rename = "region", skip_serializing_if = "Option::is_none")]
    pub region: Option<String>,
    /// The time zone (IANA name).
    #[serde(rename = "time_zone")]
    pub time_zone: String,
}

/// A city that matches a text.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CityMatch {
    /// The country code (ISO 3166-1 alpha-2).
    #[serde(rename = "country")]
    pub country: String,
    /// The English name of the country.
    #[serde(rename = "country_name")]
    pub country_name: String,
    /// A name that selects this city and no other, such as `Paris, Texas, United States`.
    #[serde(rename = "full_name")]
    pub full_name: String,
    /// The number of hotels that can be booked in this city.
    #[serde(rename = "hotel_count")]
    pub hotel_count: i32,
    /// The id: `cty_` and a number. For a city it is the GeoNames id.
    #[serde(rename = "id")]
    pub id: String,
    /// The latitude of the centre, in degrees north. The centre of a town that only hotels name is the middle of its
    /// hotels.
    #[serde(rename = "latitude")]
    pub latitude: f64,
    /// The longitude of the centre, in degrees east.
    #[serde(rename = "longitude")]
    pub longitude: f64,
    /// How the city matches.
    #[serde(rename = "matched_by")]
    pub matched_by: models::CityMatchKind,
    /// The name that matched, as it is written in its language, such as `Monaco di Baviera`.
    #[serde(rename = "matched_name")]
    pub matched_name: String,
    /// The name.
    #[serde(rename = "name")]
    pub name: String,
    /// The number of inhabitants; 0 for a town that only hotels name.
    #[serde(rename = "population")]
    pub population: i32,
    /// The English name of the region, such as `Texas`. Omitted if it is not known.
    #[serde(rename = "region", skip_serializing_if = "Option::is_none")]
    pub region: Option<String>,
    /// The time zone (IANA name).
    #[serde(rename = "time_zone")]
    pub time_zone: String,
}

crate::values::open_enum! {
    /// How a city matches a text.
    CityMatchKind {
        Name = "name",
        Prefix = "prefix",
        Word = "word",
        Code = "code",
        Area = "area",
        Spelling = "spelling",
    }
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CityMatchPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::CityMatch>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// A room as one side of a clash has it.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ClashingStay {
    /// The date of the first night.
    #[serde(rename = "check_in")]
    pub check_in: String,
    /// The day after the last night.
    #[serde(rename = "check_out")]
    pub check_out: String,
    /// The number of people, with the children.
    #[serde(rename = "guests")]
    pub guests: i32,
    /// The room type.
    #[serde(rename = "room_type_id")]
    pub room_type_id: String,
    /// The price of all nights.
    #[serde(rename = "total")]
    pub total: models::Money,
}

/// A day whose entries never change.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ClosedDay {
    /// The business day.
    #[serde(rename = "date")]
    pub date: String,
    /// The number of its entries.
    #[serde(rename = "entry_count")]
    pub entry_count: i64,
    /// SHA-256 of its entries, its statistics and the hash of the day before, in hexadecimal.
    #[serde(rename = "hash")]
    pub hash: String,
}

/// Consecutive nights on which a portal's calendar feed has closed a room.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Closure {
    /// The name of the portal.
    #[serde(rename = "channel")]
    pub channel: String,
    /// The feed.
    #[serde(rename = "feed_id")]
    pub feed_id: String,
    /// The first night.
    #[serde(rename = "from")]
    pub from: String,
    /// The room.
    #[serde(rename = "room_id")]
    pub room_id: String,
    /// The last night, included.
    #[serde(rename = "to")]
    pub to: String,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ClosurePage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::Closure>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// The nights of a closure that are one booking.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ClosureReservationCreate {
    /// The number of adults.
    #[serde(rename = "adults", skip_serializing_if = "Option::is_none")]
    pub adults: Option<i32>,
    /// The price of all nights, in minor units.
    #[serde(rename = "amount", skip_serializing_if = "Option::is_none")]
    pub amount: Option<i64>,
    /// The first night.
    #[serde(rename = "from")]
    pub from: String,
    /// The last night, included.
    #[serde(rename = "to")]
    pub to: String,
}

/// The state of the whole cluster.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Cluster {
    /// The node that answers
    #[serde(rename = "answered_by")]
    pub answered_by: String,
    /// The details of these problems, and further notes for an operator, one sentence each
    #[serde(rename = "attention")]
    pub attention: Vec<String>,
    /// The state of scheduled backups; absent if they are turned off, and until a node has reported it
    #[serde(rename = "backup", skip_serializing_if = "Option::is_none")]
    pub backup: Option<models::BackupStatus>,
    /// The status of automatic balancing; absent on a single node, and while the directory does not answer
    #[serde(rename = "balancing", skip_serializing_if = "Option::is_none")]
    pub balancing: Option<models::ClusterBalancing>,
    /// Whether `auberge serve --nodes` runs the nodes, so that their processes can be killed and started to try out
    /// failures
    #[serde(rename = "can_kill_nodes")]
    pub can_kill_nodes: bool,
    /// 1, incremented by each restore
    #[serde(rename = "epoch")]
    pub epoch: i64,
    /// Groups, sorted by name
    #[serde(rename = "groups")]
    pub groups: Vec<models::ClusterGroup>,
    /// Active moves, oldest first
    #[serde(rename = "moves")]
    pub moves: Vec<models::ReplicaMove>,
    /// Its name
    #[serde(rename = "name")]
    pub name: String,
    /// Nodes, sorted by name
    #[serde(rename = "nodes")]
    pub nodes: Vec<models::ClusterNode>,
    /// The impact of the outage, the parts that still work, and the nodes to start, while groups have no majority;
    /// absent otherwise
    #[serde(rename = "outage", skip_serializing_if = "Option::is_none")]
    pub outage: Option<models::ClusterOutage>,
    /// The services that are placed on chosen nodes, by name; empty while the directory does not answer
    #[serde(rename = "placements")]
    pub placements: Vec<models::ServicePlacement>,
    /// Faults that the administrators are told about; empty when there are none
    #[serde(rename = "problems")]
    pub problems: Vec<models::ClusterProblem>,
    /// Version of the program on the node that answers
    #[serde(rename = "program_version")]
    pub program_version: String,
    /// Overall state
    #[serde(rename = "state")]
    pub state: models::ClusterState,
}

/// The status of automatic balancing.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ClusterBalancing {
    /// The reason for a pause
    #[serde(rename = "detail", skip_serializing_if = "Option::is_none")]
    pub detail: Option<String>,
    /// Groups that an operator has moved. Those moves are kept until `unpinGroup`
    #[serde(rename = "pinned")]
    pub pinned: Vec<String>,
    /// Whether it makes moves
    #[serde(rename = "state")]
    pub state: models::BalancingState,
}

/// A request to turn automatic balancing on or off.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ClusterBalancingUpdate {
    /// Whether the cluster balances itself
    #[serde(rename = "enabled")]
    pub enabled: bool,
}

/// The result of a check
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ClusterCheck {
    /// Number of groups that were checked
    #[serde(rename = "checked_group_count")]
    pub checked_group_count: i32,
    /// The group that is being checked
    #[serde(rename = "checking", skip_serializing_if = "Option::is_none")]
    pub checking: Option<String>,
    /// Number of all groups
    #[serde(rename = "group_count")]
    pub group_count: i32,
    /// Present while the check is in progress: repeat the request with this `id`
    #[serde(rename = "next_id", skip_serializing_if = "Option::is_none")]
    pub next_id: Option<String>,
    /// Skipped checks, with the reason, one line each
    #[serde(rename = "not_checked")]
    pub not_checked: Vec<String>,
    /// Number of replicas that were compared
    #[serde(rename = "replica_count")]
    pub replica_count: i32,
    /// Number of rows that were read on a replica of each group
    #[serde(rename = "rows")]
    pub rows: i64,
    /// Duration of the check in seconds
    #[serde(rename = "seconds")]
    pub seconds: f64,
    /// Violated invariants, damaged replicas, and differences between replicas, one line each
    #[serde(rename = "violations")]
    pub violations: Vec<String>,
}

/// A group.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ClusterGroup {
    /// Calls in progress
    #[serde(rename = "busy")]
    pub busy: i64,
    /// Size of its state on the leader, in bytes
    #[serde(rename = "bytes")]
    pub bytes: i64,
    /// Calls answered per second
    #[serde(rename = "calls_per_second")]
    pub calls_per_second: f64,
    /// Whether its emails and payments are held back since a restore, until they are released
    #[serde(rename = "effects_held")]
    pub effects_held: bool,
    /// `reservations/0`
    #[serde(rename = "group")]
    pub group: String,
    /// The result of its last check; absent before the first one
    #[serde(rename = "last_check", skip_serializing_if = "Option::is_none")]
    pub last_check: Option<models::GroupCheck>,
    /// The leader's node; absent without a leader
    #[serde(rename = "leader", skip_serializing_if = "Option::is_none")]
    pub leader: Option<String>,
    /// Pending events and effects
    #[serde(rename = "outbox")]
    pub outbox: i64,
    /// Events and effects that failed permanently and need an operator
    #[serde(rename = "parked")]
    pub parked: Vec<models::ParkedRow>,
    /// Why a replica was quarantined, if one was
    #[serde(rename = "quarantined", skip_serializing_if = "Option::is_none")]
    pub quarantined: Option<String>,
    /// Its replicas
    #[serde(rename = "replicas")]
    pub replicas: Vec<models::Replica>,
    /// Number of replicas that it should have
    #[serde(rename = "replicas_wanted")]
    pub replicas_wanted: i32,
    /// `reservations`
    #[serde(rename = "service")]
    pub service: String,
    /// Shard number
    #[serde(rename = "shard")]
    pub shard: i32,
    /// The state of a group.
    #[serde(rename = "state")]
    pub state: models::GroupState,
    /// The latest Raft term
    #[serde(rename = "term")]
    pub term: i64,
    /// Number of voters
    #[serde(rename = "voters")]
    pub voters: i32,
    /// Number of voters that can be reached
    #[serde(rename = "voters_up")]
    pub voters_up: i32,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ClusterGroupPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::ClusterGroup>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// The last hours of all nodes.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ClusterHistory {
    /// Nodes, sorted by name
    #[serde(rename = "nodes")]
    pub nodes: Vec<models::NodeHistory>,
    /// Seconds that one sample is for
    #[serde(rename = "step_seconds")]
    pub step_seconds: i32,
}

/// A node.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ClusterNode {
    /// Address of its HTTP server
    #[serde(rename = "address")]
    pub address: String,
    /// Size of its replicas in bytes
    #[serde(rename = "bytes")]
    pub bytes: i64,
    /// Calls answered per second by its groups
    #[serde(rename = "calls_per_second")]
    pub calls_per_second: f64,
    /// Free disk space in bytes
    #[serde(rename = "disk_free_bytes", skip_serializing_if = "Option::is_none")]
    pub disk_free_bytes: Option<i64>,
    /// Labels for placement rules
    #[serde(rename = "labels")]
    pub labels: Vec<String>,
    /// Number of groups that it leads
    #[serde(rename = "leader_count")]
    pub leader_count: i32,
    /// Address for other nodes
    #[serde(rename = "link_address", skip_serializing_if = "Option::is_none")]
    pub link_address: Option<String>,
    /// Its name
    #[serde(rename = "name")]
    pub name: String,
    /// Version of the program
    #[serde(rename = "program_version")]
    pub program_version: String,
    /// The smallest quorum margin of its groups without it: `quorum 2/3`, or that it has no voter
    #[serde(rename = "quorum")]
    pub quorum: String,
    /// Number of replicas
    #[serde(rename = "replica_count")]
    pub replica_count: i32,
    /// Restarts of its replicas after failures
    #[serde(rename = "restarts")]
    pub restarts: i64,
    /// Whether it can be stopped without any group losing its quorum
    #[serde(rename = "safe_to_stop")]
    pub safe_to_stop: bool,
    /// When its state last changed
    #[serde(rename = "since", skip_serializing_if = "Option::is_none")]
    pub since: Option<String>,
    /// The state of a node, as operators see it.
    #[serde(rename = "state")]
    pub state: models::NodeState,
    /// Nodes that are up, and that it reaches only through another node
    #[serde(rename = "unconnected")]
    pub unconnected: Vec<String>,
    /// Why it cannot be stopped safely, if so
    #[serde(rename = "unsafe_because", skip_serializing_if = "Option::is_none")]
    pub unsafe_because: Option<String>,
    /// Its zone
    #[serde(rename = "zone")]
    pub zone: String,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ClusterNodePage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::ClusterNode>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// Groups have lost their majority.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ClusterOutage {
    /// Nodes of which a single one is enough: once it is started, every group has a majority. Empty if more than one
    /// is needed
    #[serde(rename = "any_of")]
    pub any_of: Vec<String>,
    /// The groups without a majority, in the order in which they would be recovered
    #[serde(rename = "groups")]
    pub groups: Vec<models::LostGroup>,
    /// Nodes that cannot be reached and have voters of these groups. Nothing is lost if they are started again. Empty
    /// if the groups have quarantined replicas instead
    #[serde(rename = "missing_nodes")]
    pub missing_nodes: Vec<String>,
    /// Services that do not work, or work for some keys only
    #[serde(rename = "not_working")]
    pub not_working: Vec<String>,
    /// Services that work
    #[serde(rename = "working")]
    pub working: Vec<String>,
}

/// A fault that somebody has to look into.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ClusterProblem {
    /// The cause and the remedy, for an operator
    #[serde(rename = "detail")]
    pub detail: String,
    /// The subject
    #[serde(rename = "kind")]
    pub kind: models::ClusterProblemKind,
}

crate::values::open_enum! {
    /// The subject of a problem.
    ClusterProblemKind {
        Damage = "damage",
        Outage = "outage",
        GoneBack = "gone_back",
        Unverified = "unverified",
        Held = "held",
        Instance = "instance",
        Clock = "clock",
        Disk = "disk",
        Backup = "backup",
        Bank = "bank",
        Mail = "mail",
        Certificate = "certificate",
        Address = "address",
        Portal = "portal",
        Records = "records",
        Parked = "parked",
        Node = "node",
        Upgrade = "upgrade",
        Placement = "placement",
    }
}

/// The result of a rebalance, or of a dry run.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ClusterRebalanceResult {
    /// Whether this is a dry run: nothing was started
    #[serde(rename = "dry_run")]
    pub dry_run: bool,
    /// The moves that were created
    #[serde(rename = "moves")]
    pub moves: Vec<models::ReplicaMove>,
    /// The load of each node that is up and not drained, sorted by name
    #[serde(rename = "nodes")]
    pub nodes: Vec<models::PlannedNodeLoad>,
    /// Planned moves, in the order in which they start; empty if the cluster is balanced
    #[serde(rename = "plan")]
    pub plan: Vec<models::PlannedMove>,
}

/// The settings of the cluster.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ClusterSettings {
    /// The replicas of a node that is down for this long are replaced on other nodes, in seconds
    #[serde(rename = "replace_after_seconds")]
    pub replace_after_seconds: i32,
    /// The services, by name
    #[serde(rename = "services")]
    pub services: Vec<models::ServiceSettings>,
}

/// The result of changing the settings, or of a dry run.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ClusterSettingsChange {
    /// Groups that are left without a spare replica. If there are any, the operation needs `force`
    #[serde(rename = "at_risk")]
    pub at_risk: Vec<models::GroupAtRisk>,
    /// The settings that change; empty if all have the requested values already
    #[serde(rename = "changes")]
    pub changes: Vec<models::SettingChange>,
    /// Whether this is a dry run: nothing was changed
    #[serde(rename = "dry_run")]
    pub dry_run: bool,
    /// The moves that follow and can start at once; the rest follows when these are done
    #[serde(rename = "plan")]
    pub plan: Vec<models::PlannedMove>,
    /// Replicas that violate a placement rule and remain where they are, because no other node may take them
    #[serde(rename = "violates_placement")]
    pub violates_placement: Vec<models::PlacementViolation>,
}

/// A request to change the settings. Omitted fields are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ClusterSettingsUpdate {
    /// Whether groups may lose their last spare replica, if they get fewer replicas
    #[serde(rename = "force", skip_serializing_if = "Option::is_none")]
    pub force: Option<bool>,
    /// The replicas of a node that is down for this long are replaced on other nodes, in seconds
    #[serde(rename = "replace_after_seconds", skip_serializing_if = "Option::is_none")]
    pub replace_after_seconds: Option<i32>,
    /// Services, by name
    #[serde(rename = "services", skip_serializing_if = "Option::is_none")]
    pub services: Option<Vec<models::ServiceSettingsUpdate>>,
}

crate::values::open_enum! {
    /// The state of a cluster.
    ClusterState {
        Healthy = "healthy",
        Degraded = "degraded",
        Unavailable = "unavailable",
    }
}

/// A token for reading the cluster and for recovering groups.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ClusterToken {
    /// The value for `Authorization: Bearer …`
    #[serde(rename = "access_token")]
    pub access_token: String,
    /// Seconds until the token expires
    #[serde(rename = "expires_in")]
    pub expires_in: i32,
    /// Scopes of the token, separated by spaces
    #[serde(rename = "scope")]
    pub scope: String,
    /// `Bearer`
    #[serde(rename = "token_type")]
    pub token_type: String,
}

/// The credentials of a client that may read or manage the cluster.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ClusterTokenCreate {
    /// The client's id
    #[serde(rename = "client_id")]
    pub client_id: String,
    /// The client's secret
    #[serde(rename = "client_secret")]
    pub client_secret: String,
}

/// The rules that the cluster runs, and the upgrade in progress.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ClusterUpgrade {
    /// The last completed upgrade, as the node that answers has recorded it
    #[serde(rename = "last", skip_serializing_if = "Option::is_none")]
    pub last: Option<models::LastUpgrade>,
    /// The program of each node, sorted by name
    #[serde(rename = "nodes")]
    pub nodes: Vec<models::NodeProgram>,
    /// The nodes that still have to restart with the new program
    #[serde(rename = "nodes_to_restart")]
    pub nodes_to_restart: Vec<String>,
    /// Why the new rules are not activated yet: one line for each group
    #[serde(rename = "obstacles")]
    pub obstacles: Vec<String>,
    /// The release that the upgrade in progress leads to
    #[serde(rename = "release", skip_serializing_if = "Option::is_none")]
    pub release: Option<String>,
    /// The active rules of each service, sorted by name
    #[serde(rename = "services")]
    pub services: Vec<models::ActiveRules>,
    /// Whether this is a single machine, which is upgraded by restarting it with the new program
    #[serde(rename = "single_node")]
    pub single_node: bool,
    /// The state of an upgrade.
    #[serde(rename = "state")]
    pub state: models::ClusterUpgradeState,
}

/// The program to upgrade to. `auberge upgrade` sends its own release and rules.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ClusterUpgradeBegin {
    /// The backup that was made for this upgrade, to be shown as the way back
    #[serde(rename = "backup_id", skip_serializing_if = "Option::is_none")]
    pub backup_id: Option<String>,
    /// Its release
    #[serde(rename = "release")]
    pub release: String,
    /// Its rules. Services that are not listed keep theirs
    #[serde(rename = "services")]
    pub services: Vec<models::ServiceRules>,
}

/// The result of beginning an upgrade, or of a dry run.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ClusterUpgradePlan {
    /// The backup that was made for this upgrade
    #[serde(rename = "backup_id", skip_serializing_if = "Option::is_none")]
    pub backup_id: Option<String>,
    /// Whether this is a dry run: nothing was changed
    #[serde(rename = "dry_run")]
    pub dry_run: bool,
    /// The nodes that have to restart with the new program during the pause
    #[serde(rename = "nodes_to_restart")]
    pub nodes_to_restart: Vec<String>,
    /// Whether groups were behind the barriers of this upgrade already
    #[serde(rename = "repeated")]
    pub repeated: bool,
    /// The services whose rules change, and which pause. If there are none, restart the nodes one at a time
    #[serde(rename = "services")]
    pub services: Vec<models::ActiveRules>,
}

crate::values::open_enum! {
    /// The state of an upgrade.
    ClusterUpgradeState {
        None = "none",
        SettingBarriers = "setting_barriers",
        WaitingForRestarts = "waiting_for_restarts",
        Migrating = "migrating",
        Failed = "failed",
    }
}

/// The progress of removing erased data from the disks
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ClusterVacuum {
    /// Nodes that are at work. Repeat the request until there are none
    #[serde(rename = "pending")]
    pub pending: Vec<String>,
    /// Nodes and replicas that cannot do it now, with the reason, one line each. They catch up by themselves
    #[serde(rename = "postponed")]
    pub postponed: Vec<String>,
    /// Folders with damaged files that may still have the data, each with its node. Delete them yourself
    #[serde(rename = "set_aside")]
    pub set_aside: Vec<String>,
}

/// A firm, travel agent or tour operator that a hotel has rates for, bills, or pays commission.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Company {
    /// Whether it can get new reservations.
    #[serde(rename = "active")]
    pub active: bool,
    /// Street and number.
    #[serde(rename = "address")]
    pub address: String,
    /// Its order number or cost centre, which its invoices state.
    #[serde(rename = "buyer_reference", skip_serializing_if = "Option::is_none")]
    pub buyer_reference: Option<String>,
    /// The city, town or village.
    #[serde(rename = "city")]
    pub city: String,
    /// Its commission on room nights that were stayed, without taxes. A reservation keeps the rate that it was booked
    /// with.
    #[serde(rename = "commission_percent")]
    pub commission_percent: f64,
    /// ISO 3166-1 alpha-2.
    #[serde(rename = "country")]
    pub country: String,
    /// Its account in DATEV batches. Absent: it keeps its number, and a new company gets the first free one from
    /// 10001.
    #[serde(rename = "debtor_number", skip_serializing_if = "Option::is_none")]
    pub debtor_number: Option<i32>,
    /// The address of its accounts department. Its invoices and credit notes are mailed to it.
    #[serde(rename = "email", skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The hotel.
    #[serde(rename = "hotel_id")]
    pub hotel_id: String,
    /// `com_…`
    #[serde(rename = "id")]
    pub id: String,
    /// The kind of its business.
    #[serde(rename = "kind")]
    pub kind: models::CompanyKind,
    /// The language of its invoices (such as `de` or `pt-PT`); by default the hotel's.
    #[serde(rename = "language", skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// The name on its invoices.
    #[serde(rename = "name")]
    pub name: String,
    /// The days from an invoice until it is due.
    #[serde(rename = "payment_days")]
    pub payment_days: i32,
    /// The charges of new reservations that go to its account; by default `room`.
    #[serde(rename = "pays")]
    pub pays: models::CompanyPays,
    /// Absent in places that have none.
    #[serde(rename = "postcode", skip_serializing_if = "Option::is_none")]
    pub postcode: Option<String>,
    /// The code with which guests book its rate plans. No promotion and no other company of the hotel has it.
    #[serde(rename = "promo_code", skip_serializing_if = "Option::is_none")]
    pub promo_code: Option<String>,
    /// Whether bookings by its code are billed as `pays` states. Then whoever knows the code can charge its account.
    #[serde(rename = "promo_code_bills_account")]
    pub promo_code_bills_account: bool,
    /// The private rate plans that it can book, besides the public ones.
    #[serde(rename = "rate_plan_ids")]
    pub rate_plan_ids: Vec<String>,
    /// When its details were last changed.
    #[serde(rename = "updated_at")]
    pub updated_at: String,
    /// The VAT id with its country prefix, or another tax number.
    #[serde(rename = "vat_id", skip_serializing_if = "Option::is_none")]
    pub vat_id: Option<String>,
}

/// The present state of a company's account.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CompanyAccount {
    /// Its open items by age.
    #[serde(rename = "ages")]
    pub ages: models::OpenAmounts,
    /// The local date today.
    #[serde(rename = "date")]
    pub date: String,
    /// The invoices that are not paid and the payments with credit, the oldest first; at most 5,000.
    #[serde(rename = "open_items")]
    pub open_items: Vec<models::CompanyEntry>,
    /// The reservations with charges that are on no invoice; the earliest 1,000.
    #[serde(rename = "uninvoiced_reservations")]
    pub uninvoiced_reservations: Vec<models::UninvoicedReservation>,
    /// The sum of all charges that are on no invoice, also of nights to come.
    #[serde(rename = "uninvoiced_total")]
    pub uninvoiced_total: models::Balance,
    /// The reservations with a collected amount or commission that no settlement has; the 1,000 that end first.
    #[serde(rename = "unsettled_reservations")]
    pub unsettled_reservations: Vec<models::CompanyReservationItem>,
    /// The collected amounts less the commission of all such reservations, also of stays to come.
    #[serde(rename = "unsettled_total")]
    pub unsettled_total: models::Balance,
}

/// The part of a payment or a write-off that settles another entry.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CompanyAllocation {
    /// The part, in minor units of the entry's currency.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The other entry.
    #[serde(rename = "entry_number")]
    pub entry_number: i64,
    /// The invoice; absent if neither entry is one.
    #[serde(rename = "invoice_id", skip_serializing_if = "Option::is_none")]
    pub invoice_id: Option<String>,
}

/// The room nights of a period that a company's guests have stayed.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CompanyCommission {
    /// The sum of the commission of all reservations.
    #[serde(rename = "commission")]
    pub commission: models::Balance,
    /// The first night.
    #[serde(rename = "from")]
    pub from: String,
    /// By check-out.
    #[serde(rename = "reservations")]
    pub reservations: Vec<models::ReservationCommission>,
    /// The number of room nights.
    #[serde(rename = "room_night_count")]
    pub room_night_count: i64,
    /// Their price without meals and taxes, and after discounts.
    #[serde(rename = "room_revenue")]
    pub room_revenue: models::Balance,
    /// The last night, included.
    #[serde(rename = "to")]
    pub to: String,
}

/// A firm, travel agent or tour operator that a hotel has rates for, bills, or pays commission.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CompanyCreate {
    /// Whether it can get new reservations.
    #[serde(rename = "active", skip_serializing_if = "Option::is_none")]
    pub active: Option<bool>,
    /// Street and number.
    #[serde(rename = "address")]
    pub address: String,
    /// Its order number or cost centre, which its invoices state.
    #[serde(rename = "buyer_reference", skip_serializing_if = "Option::is_none")]
    pub buyer_reference: Option<String>,
    /// The city, town or village.
    #[serde(rename = "city")]
    pub city: String,
    /// Its commission on room nights that were stayed, without taxes. A reservation keeps the rate that it was booked
    /// with.
    #[serde(rename = "commission_percent", skip_serializing_if = "Option::is_none")]
    pub commission_percent: Option<f64>,
    /// ISO 3166-1 alpha-2.
    #[serde(rename = "country")]
    pub country: String,
    /// Its account in DATEV batches. Absent: it keeps its number, and a new company gets the first free one from
    /// 10001.
    #[serde(rename = "debtor_number", skip_serializing_if = "Option::is_none")]
    pub debtor_number: Option<i32>,
    /// The address of its accounts department. Its invoices and credit notes are mailed to it.
    #[serde(rename = "email", skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The kind of its business.
    #[serde(rename = "kind", skip_serializing_if = "Option::is_none")]
    pub kind: Option<models::CompanyKind>,
    /// The language of its invoices (such as `de` or `pt-PT`); by default the hotel's.
    #[serde(rename = "language", skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// The name on its invoices.
    #[serde(rename = "name")]
    pub name: String,
    /// The days from an invoice until it is due.
    #[serde(rename = "payment_days", skip_serializing_if = "Option::is_none")]
    pub payment_days: Option<i32>,
    /// The charges of new reservations that go to its account; by default `room`.
    #[serde(rename = "pays", skip_serializing_if = "Option::is_none")]
    pub pays: Option<models::CompanyPays>,
    /// Absent in places that have none.
    #[serde(rename = "postcode", skip_serializing_if = "Option::is_none")]
    pub postcode: Option<String>,
    /// The code with which guests book its rate plans. No promotion and no other company of the hotel has it.
    #[serde(rename = "promo_code", skip_serializing_if = "Option::is_none")]
    pub promo_code: Option<String>,
    /// Whether bookings by its code are billed as `pays` states. Then whoever knows the code can charge its account.
    #[serde(rename = "promo_code_bills_account", skip_serializing_if = "Option::is_none")]
    pub promo_code_bills_account: Option<bool>,
    /// The private rate plans that it can book, besides the public ones.
    #[serde(rename = "rate_plan_ids", skip_serializing_if = "Option::is_none")]
    pub rate_plan_ids: Option<Vec<String>>,
    /// The VAT id with its country prefix, or another tax number.
    #[serde(rename = "vat_id", skip_serializing_if = "Option::is_none")]
    pub vat_id: Option<String>,
}

/// A company was added.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CompanyCreatedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::CompanyEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// An entry of a company's account.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CompanyEntry {
    /// The entries that it settles, or that settle it.
    #[serde(rename = "allocations")]
    pub allocations: Vec<models::CompanyAllocation>,
    /// In minor units; positive if it raises the company's debt.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The user or client that posted it.
    #[serde(rename = "by")]
    pub by: String,
    /// The entry that has cancelled this one.
    #[serde(rename = "cancelled_by_entry_number", skip_serializing_if = "Option::is_none")]
    pub cancelled_by_entry_number: Option<i64>,
    /// The entry that this one cancels.
    #[serde(rename = "cancels_entry_number", skip_serializing_if = "Option::is_none")]
    pub cancels_entry_number: Option<i64>,
    /// The currency code (ISO 4217), such as `EUR`.
    #[serde(rename = "currency")]
    pub currency: String,
    /// The local date of its posting.
    #[serde(rename = "date")]
    pub date: String,
    /// The date by which an invoice is to be paid.
    #[serde(rename = "due_on", skip_serializing_if = "Option::is_none")]
    pub due_on: Option<String>,
    /// Counts the entries of the account, from 1.
    #[serde(rename = "entry_number")]
    pub entry_number: i64,
    /// The invoice or the credit note.
    #[serde(rename = "invoice_id", skip_serializing_if = "Option::is_none")]
    pub invoice_id: Option<String>,
    /// The number of that document.
    #[serde(rename = "invoice_number", skip_serializing_if = "Option::is_none")]
    pub invoice_number: Option<String>,
    /// The kind of the entry.
    #[serde(rename = "kind")]
    pub kind: models::CompanyEntryKind,
    /// The part that is not settled: positive for an invoice, and negative for the credit of a payment.
    #[serde(rename = "open")]
    pub open: models::Balance,
    /// How a payment was made.
    #[serde(rename = "payment_method", skip_serializing_if = "Option::is_none")]
    pub payment_method: Option<String>,
    /// Why it was written off or reversed.
    #[serde(rename = "reason", skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// The text of a transfer.
    #[serde(rename = "reference", skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// The reservations of a settlement.
    #[serde(rename = "reservations", skip_serializing_if = "Option::is_none")]
    pub reservations: Option<Vec<models::CompanyReservationItem>>,
    /// The day on which the money moved, if one was entered.
    #[serde(rename = "value_date", skip_serializing_if = "Option::is_none")]
    pub value_date: Option<String>,
    /// The expense of a write-off.
    #[serde(rename = "write_off_kind", skip_serializing_if = "Option::is_none")]
    pub write_off_kind: Option<models::WriteOffKind>,
}

crate::values::open_enum! {
    /// The kind of an entry. A `refund` pays out credit. A `credit_note` cancels an invoice, a `reversal` a payment,
    /// a `refund_reversal` a refund, a `write_off_reversal` a write-off, and a `settlement_reversal` a settlement.
    CompanyEntryKind {
        Invoice = "invoice",
        CreditNote = "credit_note",
        Payment = "payment",
        Reversal = "reversal",
        Refund = "refund",
        RefundReversal = "refund_reversal",
        WriteOff = "write_off",
        WriteOffReversal = "write_off_reversal",
        Settlement = "settlement",
        SettlementReversal = "settlement_reversal",
    }
}

/// Why an entry is reversed.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CompanyEntryReverse {
    /// An erasure keeps it, so it must not name a guest.
    #[serde(rename = "reason")]
    pub reason: String,
}

/// The object after the event.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CompanyEventData {
    /// A company, without its details.
    #[serde(rename = "object")]
    pub object: models::EventCompany,
}

/// The charges to invoice.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CompanyInvoiceCreate {
    /// Only the charges of this reservation.
    #[serde(rename = "reservation_id", skip_serializing_if = "Option::is_none")]
    pub reservation_id: Option<String>,
    /// The last date of the charges. A night has the date on which it begins, and can be invoiced in advance.
    #[serde(rename = "until")]
    pub until: String,
}

crate::values::open_enum! {
    /// The kind of a company. It is a label: all kinds have the same terms. A `portal` is made with its first
    /// booking.
    CompanyKind {
        Company = "company",
        Agent = "agent",
        TourOperator = "tour_operator",
        Portal = "portal",
    }
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CompanyPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::Company>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// The invoices to settle.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CompanyPaymentAllocate {
    /// In this order; by default all that are open, the oldest first.
    #[serde(rename = "invoice_ids", skip_serializing_if = "Option::is_none")]
    pub invoice_ids: Option<Vec<String>>,
}

/// Money that a company has paid.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CompanyPaymentCreate {
    /// In minor units of the hotel's currency.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The open or written-off invoices that it settles, in this order; by default all that are open, the oldest
    /// first.
    #[serde(rename = "invoice_ids", skip_serializing_if = "Option::is_none")]
    pub invoice_ids: Option<Vec<String>>,
    /// `bank_transfer`, `cash`, `card_terminal`, or the id of one of the hotel's `payment_methods`.
    #[serde(rename = "payment_method", skip_serializing_if = "Option::is_none")]
    pub payment_method: Option<String>,
    /// The text of the transfer.
    #[serde(rename = "reference", skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// The day on which the money moved, today at the latest. The entry is posted today all the same.
    #[serde(rename = "value_date", skip_serializing_if = "Option::is_none")]
    pub value_date: Option<String>,
}

/// A company's payment, a refund of its credit, a write-off, or the reversal of one was recorded.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CompanyPaymentCreatedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::CompanyPaymentEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// The object after the event.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CompanyPaymentEventData {
    /// A company's payment, refund or write-off, or the reversal of one.
    #[serde(rename = "object")]
    pub object: models::EventCompanyPayment,
}

/// A company's payment settles other invoices, or was refunded or reversed.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CompanyPaymentUpdatedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::CompanyPaymentEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// A portal's payout, a payment net of commission, or commission that the hotel has paid.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CompanyPayoutCreate {
    /// In minor units of the hotel's currency.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The hotel has paid it to the company. That also needs `refunds:write`, and people need a recent sign-in.
    #[serde(rename = "pay_out", skip_serializing_if = "Option::is_none")]
    pub pay_out: Option<bool>,
    /// `bank_transfer`, `cash`, `card_terminal`, or the id of one of the hotel's `payment_methods`.
    #[serde(rename = "payment_method", skip_serializing_if = "Option::is_none")]
    pub payment_method: Option<String>,
    /// The text of the transfer.
    #[serde(rename = "reference", skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// The day on which the money moved, today at the latest. The entry is posted today all the same.
    #[serde(rename = "value_date", skip_serializing_if = "Option::is_none")]
    pub value_date: Option<String>,
}

crate::values::open_enum! {
    /// The charges that a company pays: `all`; the `room` with its fees, its compulsory charges and the taxes in its
    /// price; or `nothing`.
    CompanyPays {
        All = "all",
        Room = "room",
        Nothing = "nothing",
    }
}

/// The open items of one company.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CompanyReceivables {
    /// Its open items by age.
    #[serde(rename = "ages")]
    pub ages: models::OpenAmounts,
    /// The company.
    #[serde(rename = "company_id")]
    pub company_id: String,
    /// Its name.
    #[serde(rename = "name")]
    pub name: String,
}

/// Credit that the hotel has paid back to a company.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CompanyRefundCreate {
    /// In minor units of the hotel's currency.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// `bank_transfer`, `cash`, `card_terminal`, or the id of one of the hotel's `payment_methods`.
    #[serde(rename = "payment_method", skip_serializing_if = "Option::is_none")]
    pub payment_method: Option<String>,
    /// The text of the transfer.
    #[serde(rename = "reference", skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// The day on which the money moved, today at the latest. The entry is posted today all the same.
    #[serde(rename = "value_date", skip_serializing_if = "Option::is_none")]
    pub value_date: Option<String>,
}

/// The amounts between the hotel and a portal or an agent for one reservation.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CompanyReservationItem {
    /// The amount that the portal collects. It is negative if that has fallen since a settlement.
    #[serde(rename = "collected")]
    pub collected: models::Balance,
    /// The commission that the hotel owes.
    #[serde(rename = "commission")]
    pub commission: models::Balance,
    /// The reservation.
    #[serde(rename = "reservation_id")]
    pub reservation_id: String,
}

/// The reservations to settle with a portal or an agent.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CompanySettlementCreate {
    /// The money that has moved for them, if any.
    #[serde(rename = "payout", skip_serializing_if = "Option::is_none")]
    pub payout: Option<models::CompanyPayoutCreate>,
    /// Some of the account's `unsettled_reservations`.
    #[serde(rename = "reservation_ids")]
    pub reservation_ids: Vec<String>,
}

/// The entries of an account in a period.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CompanyStatement {
    /// In the order of their posting.
    #[serde(rename = "account_entries")]
    pub account_entries: Vec<models::CompanyEntry>,
    /// The company's debt at the end of the period.
    #[serde(rename = "closing_balance")]
    pub closing_balance: models::Balance,
    /// The first date.
    #[serde(rename = "from")]
    pub from: String,
    /// The company's debt before the period.
    #[serde(rename = "opening_balance")]
    pub opening_balance: models::Balance,
    /// The last date, included.
    #[serde(rename = "to")]
    pub to: String,
}

/// Changes. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CompanyUpdate {
    /// Whether it can get new reservations.
    #[serde(rename = "active", skip_serializing_if = "Option::is_none")]
    pub active: Option<bool>,
    /// Street and number.
    #[serde(rename = "address", skip_serializing_if = "Option::is_none")]
    pub address: Option<String>,
    /// Its order number or cost centre, which its invoices state.
    #[serde(rename = "buyer_reference", skip_serializing_if = "Option::is_none")]
    pub buyer_reference: Option<Option<String>>,
    /// The city, town or village.
    #[serde(rename = "city", skip_serializing_if = "Option::is_none")]
    pub city: Option<String>,
    /// Its commission on room nights that were stayed, without taxes. A reservation keeps the rate that it was booked
    /// with.
    #[serde(rename = "commission_percent", skip_serializing_if = "Option::is_none")]
    pub commission_percent: Option<f64>,
    /// ISO 3166-1 alpha-2.
    #[serde(rename = "country", skip_serializing_if = "Option::is_none")]
    pub country: Option<String>,
    /// Its account in DATEV batches. Absent: it keeps its number, and a new company gets the first free one from
    /// 10001.
    #[serde(rename = "debtor_number", skip_serializing_if = "Option::is_none")]
    pub debtor_number: Option<Option<i32>>,
    /// The address of its accounts department. Its invoices and credit notes are mailed to it.
    #[serde(rename = "email", skip_serializing_if = "Option::is_none")]
    pub email: Option<Option<String>>,
    /// The kind of its business.
    #[serde(rename = "kind", skip_serializing_if = "Option::is_none")]
    pub kind: Option<models::CompanyKind>,
    /// The language of its invoices (such as `de` or `pt-PT`); by default the hotel's.
    #[serde(rename = "language", skip_serializing_if = "Option::is_none")]
    pub language: Option<Option<String>>,
    /// The name on its invoices.
    #[serde(rename = "name", skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The days from an invoice until it is due.
    #[serde(rename = "payment_days", skip_serializing_if = "Option::is_none")]
    pub payment_days: Option<i32>,
    /// The charges of new reservations that go to its account; by default `room`.
    #[serde(rename = "pays", skip_serializing_if = "Option::is_none")]
    pub pays: Option<models::CompanyPays>,
    /// Absent in places that have none.
    #[serde(rename = "postcode", skip_serializing_if = "Option::is_none")]
    pub postcode: Option<Option<String>>,
    /// The code with which guests book its rate plans. No promotion and no other company of the hotel has it.
    #[serde(rename = "promo_code", skip_serializing_if = "Option::is_none")]
    pub promo_code: Option<Option<String>>,
    /// Whether bookings by its code are billed as `pays` states. Then whoever knows the code can charge its account.
    #[serde(rename = "promo_code_bills_account", skip_serializing_if = "Option::is_none")]
    pub promo_code_bills_account: Option<bool>,
    /// The private rate plans that it can book, besides the public ones.
    #[serde(rename = "rate_plan_ids", skip_serializing_if = "Option::is_none")]
    pub rate_plan_ids: Option<Vec<String>>,
    /// The VAT id with its country prefix, or another tax number.
    #[serde(rename = "vat_id", skip_serializing_if = "Option::is_none")]
    pub vat_id: Option<Option<String>>,
}

/// A company's details changed.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CompanyUpdatedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::CompanyEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// An amount that the hotel gives up.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CompanyWriteOffCreate {
    /// At most its open amount, in minor units of the hotel's currency.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// One of the account's `open_items`: an invoice, or a payment with credit.
    #[serde(rename = "entry_number")]
    pub entry_number: i64,
    /// The expense. Credit can only be written off as `rounding`.
    #[serde(rename = "kind")]
    pub kind: models::WriteOffKind,
    /// An erasure keeps it, so it must not name a guest.
    #[serde(rename = "reason", skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ConfigureClusterParams {
    /// Return the changes without applying them
    #[serde(rename = "dry_run", skip_serializing_if = "Option::is_none")]
    pub dry_run: Option<bool>,
}

/// An article that guests have taken.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ConsumedArticle {
    /// The article.
    #[serde(rename = "extra_id")]
    pub extra_id: String,
    /// How many of it.
    #[serde(rename = "quantity", skip_serializing_if = "Option::is_none")]
    pub quantity: Option<i32>,
}

/// The name of a guest, and the ways to reach them.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ContactDetails {
    /// Street and number.
    #[serde(rename = "address", skip_serializing_if = "Option::is_none")]
    pub address: Option<String>,
    /// The city, town or village.
    #[serde(rename = "city", skip_serializing_if = "Option::is_none")]
    pub city: Option<String>,
    /// The country of residence (ISO 3166-1 alpha-2).
    #[serde(rename = "country", skip_serializing_if = "Option::is_none")]
    pub country: Option<String>,
    /// The email address. Reservations with it and this name get this guest.
    #[serde(rename = "email", skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The guest's language (such as `de` or `pt-PT`).
    #[serde(rename = "language", skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// The full name.
    #[serde(rename = "name")]
    pub name: String,
    /// The phone number.
    #[serde(rename = "phone", skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
    /// The postcode.
    #[serde(rename = "postcode", skip_serializing_if = "Option::is_none")]
    pub postcode: Option<String>,
}

/// The reason for a correction.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CorrectionReason {
    /// Only staff reads it, and it is erased with the guest.
    #[serde(rename = "reason", skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
}

/// Credit that moves to another reservation.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CreditMove {
    /// In minor units of the payment's currency. By default the payer's credit, as far as the payment reaches.
    #[serde(rename = "amount", skip_serializing_if = "Option::is_none")]
    pub amount: Option<i64>,
    /// The reservation that gets it: another one of the hotel, in the same currency, that has been confirmed.
    #[serde(rename = "reservation_id")]
    pub reservation_id: String,
}

crate::values::open_enum! {
    /// The meaning of `01/02/2027`.
    DateOrder {
        Dmy = "dmy",
        Mdy = "mdy",
    }
}

crate::values::open_enum! {
    /// The sign before the decimals, which decides the meaning of `1,200`.
    DecimalMark {
        Point = "point",
        Comma = "comma",
    }
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct DecommissionNodeParams {
    /// Only return the plan
    #[serde(rename = "dry_run", skip_serializing_if = "Option::is_none")]
    pub dry_run: Option<bool>,
}

/// Another due date of a deposit.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct DepositExtend {
    /// The last day to pay it, from today to the check-in date.
    #[serde(rename = "deposit_due_on")]
    pub deposit_due_on: String,
}

/// The difference of a rate plan's prices from those of another one. It has exactly one of `percent`, `amount`
/// and `amount_per_person`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Derivation {
    /// Signed minor units for each room and night.
    #[serde(rename = "amount", skip_serializing_if = "Option::is_none")]
    pub amount: Option<i64>,
    /// Signed minor units for each night and each guest aged 2 and over.
    #[serde(rename = "amount_per_person", skip_serializing_if = "Option::is_none")]
    pub amount_per_person: Option<i64>,
    /// `-10` for 10 % less.
    #[serde(rename = "percent", skip_serializing_if = "Option::is_none")]
    pub percent: Option<f64>,
    /// The name of a rate plan of the same room type, or its reference. It may be off sale.
    #[serde(rename = "rate_plan_name")]
    pub rate_plan_name: String,
}

/// Changes. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct DerivationUpdate {
    /// Signed minor units for each room and night.
    #[serde(rename = "amount", skip_serializing_if = "Option::is_none")]
    pub amount: Option<Option<i64>>,
    /// Signed minor units for each night and each guest aged 2 and over.
    #[serde(rename = "amount_per_person", skip_serializing_if = "Option::is_none")]
    pub amount_per_person: Option<Option<i64>>,
    /// `-10` for 10 % less.
    #[serde(rename = "percent", skip_serializing_if = "Option::is_none")]
    pub percent: Option<Option<f64>>,
    /// The name of a rate plan of the same room type, or its reference. It may be off sale.
    #[serde(rename = "rate_plan_name", skip_serializing_if = "Option::is_none")]
    pub rate_plan_name: Option<String>,
}

/// A guest for whom staff books.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct DeskGuest {
    /// The country of residence (ISO 3166-1 alpha-2), for statistics.
    #[serde(rename = "country", skip_serializing_if = "Option::is_none")]
    pub country: Option<String>,
    /// The email address, which receives the confirmation. Without one, no mails are sent.
    #[serde(rename = "email", skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The language of mails and documents, a tag of BCP 47 such as `ja`. English without one.
    #[serde(rename = "language", skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// The full name.
    #[serde(rename = "name")]
    pub name: String,
    /// The phone number, with country code.
    #[serde(rename = "phone", skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
}

/// A reservation that staff makes for a guest.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct DeskReservationCreate {
    /// The price of the rooms with all taxes, in place of that of the offer. Extras are added to it. It needs
    /// `refunds:write`.
    #[serde(rename = "agreed_price", skip_serializing_if = "Option::is_none")]
    pub agreed_price: Option<models::Money>,
    /// The name of one of the hotel's `cancellation_policies`, in place of the rate plan's.
    #[serde(rename = "cancellation_policy", skip_serializing_if = "Option::is_none")]
    pub cancellation_policy: Option<String>,
    /// The company that it is for; by default that of the offer. If the company pays the room, the reservation is
    /// confirmed without a payment or a deposit.
    #[serde(rename = "company_id", skip_serializing_if = "Option::is_none")]
    pub company_id: Option<String>,
    /// Whether the guests leave on the day of their arrival. The offer is for that night, and `payment_mode` is
    /// `at_hotel`. The price is an incidental on the folio. The rooms are taken until the guests are checked out, and
    /// reports count no night.
    #[serde(rename = "day_use", skip_serializing_if = "Option::is_none")]
    pub day_use: Option<bool>,
    /// The last day to pay the deposit, from today to the check-in date. By default after the hotel's
    /// `transfer_days`.
    #[serde(rename = "deposit_due_on", skip_serializing_if = "Option::is_none")]
    pub deposit_due_on: Option<String>,
    /// The enquiry that it answers, usually with `option_until`. The enquiry is deleted; 404 if it is gone already.
    #[serde(rename = "enquiry_id", skip_serializing_if = "Option::is_none")]
    pub enquiry_id: Option<String>,
    /// Extras to book, in place of those in the offer. They are added to its total at the hotel's current prices.
    #[serde(rename = "extras", skip_serializing_if = "Option::is_none")]
    pub extras: Option<Vec<models::ExtraChoice>>,
    /// A guest for whom staff books.
    #[serde(rename = "guest")]
    pub guest: models::DeskGuest,
    /// The record of a returning guest. By default the one with the email address, else with the name and the phone
    /// number, else a new one.
    #[serde(rename = "guest_id", skip_serializing_if = "Option::is_none")]
    pub guest_id: Option<String>,
    /// The `reservation_id` of a `booking_lost` finding with `held_rooms`. The new reservation gets these rooms, and
    /// shortly afterwards the payments, which ends the finding. List its offers with `include_sold_out`. If it costs
    /// less than was paid, the payment stays a finding.
    #[serde(rename = "lost_reservation_id", skip_serializing_if = "Option::is_none")]
    pub lost_reservation_id: Option<String>,
    /// A sealed offer, from `GET /v1/hotels/{hotel_id}/offers` without `reservation_id`. Required without `stays`.
    #[serde(rename = "offer", skip_serializing_if = "Option::is_none")]
    pub offer: Option<String>,
    /// Makes it an option: the rooms are held until the end of this day, from today to the check-in date. The guest
    /// is mailed an offer, and accepts it as `payment_mode` says. A reservation for 0 is confirmed all the same.
    #[serde(rename = "option_until", skip_serializing_if = "Option::is_none")]
    pub option_until: Option<String>,
    /// Why restrictions and closed nights do not apply. Such offers are listed with `override_restrictions`.
    #[serde(rename = "override_reason", skip_serializing_if = "Option::is_none")]
    pub override_reason: Option<String>,
    /// How the guest pays. By default `deposit`, and for an option `card`. `deposit`: confirmed at once, and the
    /// amount that the terms ask for in advance is due by a date, by transfer if the hotel has an IBAN. `link`: the
    /// same, with a payment link by mail. `at_hotel`: confirmed at once, with nothing due before the arrival. `card`:
    /// held until it is paid.
    #[serde(rename = "payment_mode", skip_serializing_if = "Option::is_none")]
    pub payment_mode: Option<models::PaymentMode>,
    /// The name of one of the hotel's `payment_terms`, in place of the rate plan's. Not with `at_hotel`.
    #[serde(rename = "payment_terms_name", skip_serializing_if = "Option::is_none")]
    pub payment_terms_name: Option<String>,
    /// The portal that has sold the stay, whose price is the `agreed_price`. The reservation then has no compulsory
    /// charges and no deposit, and the guest gets no confirmation. Not with `card`, `link`, an option, a day use or a
    /// block. It can overbook the hotel: list its offers with `include_sold_out`.
    #[serde(rename = "portal", skip_serializing_if = "Option::is_none")]
    pub portal: Option<models::ReservationPortalCreate>,
    /// The hotel's own reference.
    #[serde(rename = "reference", skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// Special requests of the guest.
    #[serde(rename = "requests", skip_serializing_if = "Option::is_none")]
    pub requests: Option<String>,
    /// The numbered room for the first stay of its type, or else for the first stay. If it is not free, nothing is
    /// booked: 409 `room-taken`. A reservation that is held gets it when it is paid, if it is still free.
    #[serde(rename = "room_id", skip_serializing_if = "Option::is_none")]
    pub room_id: Option<String>,
    /// In place of `offer`: several offers of one hotel, whose dates leave no night out. All are booked, or none.
    #[serde(rename = "stays", skip_serializing_if = "Option::is_none")]
    pub stays: Option<Vec<models::StayCreate>>,
}

/// A city, a region or a hotel.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Destination {
    /// The country code (ISO 3166-1 alpha-2).
    #[serde(rename = "country")]
    pub country: String,
    /// The name with the place that contains it, such as `Zermatt, Switzerland`.
    #[serde(rename = "full_name")]
    pub full_name: String,
    /// The number of hotels that can be booked there. Omitted for a hotel.
    #[serde(rename = "hotel_count", skip_serializing_if = "Option::is_none")]
    pub hotel_count: Option<i32>,
    /// The id. Pass that of a city or a region as `city` to `GET /v1/search/hotels`.
    #[serde(rename = "id")]
    pub id: String,
    /// The kind of a destination.
    #[serde(rename = "kind")]
    pub kind: models::DestinationKind,
    /// The latitude, in degrees north. Omitted for a region, and for a hotel whose position is approximate.
    #[serde(rename = "latitude", skip_serializing_if = "Option::is_none")]
    pub latitude: Option<f64>,
    /// The longitude, in degrees east. Omitted for a region, and for a hotel whose position is approximate.
    #[serde(rename = "longitude", skip_serializing_if = "Option::is_none")]
    pub longitude: Option<f64>,
    /// The name.
    #[serde(rename = "name")]
    pub name: String,
}

crate::values::open_enum! {
    /// The kind of a destination.
    DestinationKind {
        City = "city",
        Region = "region",
        Hotel = "hotel",
    }
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct DestinationPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::Destination>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// A cardholder's claim against a payment. While one that is no inquiry is open, the payment cannot be refunded.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Dispute {
    /// The disputed amount, in minor units.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The id by which the bank's dashboard lists it. An import replaces it by `imported_1`, …
    #[serde(rename = "bank_reference")]
    pub bank_reference: String,
    /// When it was opened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The currency code (ISO 4217), such as `EUR`.
    #[serde(rename = "currency")]
    pub currency: String,
    /// Whether the bank has taken the amount from the hotel's balance.
    #[serde(rename = "funds_withdrawn")]
    pub funds_withdrawn: bool,
    /// Whether the cardholder's bank only asks for information. An inquiry moves no money, and can become a
    /// chargeback.
    #[serde(rename = "inquiry")]
    pub inquiry: bool,
    /// The bank's code for the claim: `fraudulent`, `product_not_received`, `duplicate`, …
    #[serde(rename = "reason")]
    pub reason: String,
    /// The deadline for evidence, while the status is `needs_response`.
    #[serde(rename = "response_due_at", skip_serializing_if = "Option::is_none")]
    pub response_due_at: Option<String>,
    /// The status of a dispute.
    #[serde(rename = "status")]
    pub status: models::DisputeStatus,
}

/// The bank's decision of a dispute of an imported payment.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct DisputeDecision {
    /// As the bank's dashboard shows it.
    #[serde(rename = "outcome")]
    pub outcome: models::DisputeOutcome,
}

crate::values::open_enum! {
    /// How the bank has decided a dispute: if it is `won`, the hotel keeps the money; if it is `lost`, the cardholder
    /// does.
    DisputeOutcome {
        Won = "won",
        Lost = "lost",
    }
}

crate::values::open_enum! {
    /// The status of a dispute.
    DisputeStatus {
        NeedsResponse = "needs_response",
        UnderReview = "under_review",
        Won = "won",
        Lost = "lost",
        Closed = "closed",
    }
}

/// A document to render.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct DocumentCreate {
    /// The data of the template; at most 256 KiB. Amounts are `{"amount": minor units, "currency": "EUR"}`.
    #[serde(rename = "data")]
    pub data: std::collections::HashMap<String, serde_json::Value>,
    /// The template's name.
    #[serde(rename = "template")]
    pub template: String,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct DrainNodeParams {
    /// Only return the plan
    #[serde(rename = "dry_run", skip_serializing_if = "Option::is_none")]
    pub dry_run: Option<bool>,
}

/// A new email address.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EmailChange {
    /// The new email address
    #[serde(rename = "email")]
    pub email: String,
    /// The current password
    #[serde(rename = "password")]
    pub password: String,
}

/// The token of a link from a mail.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EmailVerify {
    /// The `token` of the link
    #[serde(rename = "token")]
    pub token: String,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EndSessionsParams {
    /// Whether the session of the request's access token stays
    #[serde(rename = "keep_current", skip_serializing_if = "Option::is_none")]
    pub keep_current: Option<bool>,
}

/// A guest's request for rooms. It reserves nothing, and its email address is not proven.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Enquiry {
    /// The number of adults in all rooms.
    #[serde(rename = "adults")]
    pub adults: i32,
    /// The date of arrival.
    #[serde(rename = "check_in")]
    pub check_in: String,
    /// The date of departure.
    #[serde(rename = "check_out")]
    pub check_out: String,
    /// The age of each child.
    #[serde(rename = "children")]
    pub children: Vec<i32>,
    /// When it was sent.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The email address for the hotel's offer.
    #[serde(rename = "email")]
    pub email: String,
    /// When it is deleted without an answer: after 14 days, or at the end of its day of arrival.
    #[serde(rename = "expires_at")]
    pub expires_at: String,
    /// The hotel.
    #[serde(rename = "hotel_id")]
    pub hotel_id: String,
    /// `enq_…`
    #[serde(rename = "id")]
    pub id: String,
    /// The guest's language (such as `de` or `pt-PT`).
    #[serde(rename = "language", skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// The guest's words to the hotel.
    #[serde(rename = "message", skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// The guest's full name.
    #[serde(rename = "name")]
    pub name: String,
    /// The phone number.
    #[serde(rename = "phone", skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
    /// The room type that the guest prefers.
    #[serde(rename = "room_type_id", skip_serializing_if = "Option::is_none")]
    pub room_type_id: Option<String>,
    /// The number of rooms.
    #[serde(rename = "rooms")]
    pub rooms: i32,
}

/// The stay that a guest asks for, and the ways to reach the guest.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EnquiryCreate {
    /// The number of adults in all rooms.
    #[serde(rename = "adults")]
    pub adults: i32,
    /// The date of arrival.
    #[serde(rename = "check_in")]
    pub check_in: String,
    /// The date of departure.
    #[serde(rename = "check_out")]
    pub check_out: String,
    /// The age of each child.
    #[serde(rename = "children", skip_serializing_if = "Option::is_none")]
    pub children: Option<Vec<i32>>,
    /// The email address for the hotel's offer.
    #[serde(rename = "email")]
    pub email: String,
    /// The guest's language (such as `de` or `pt-PT`).
    #[serde(rename = "language", skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// The guest's words to the hotel.
    #[serde(rename = "message", skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// The guest's full name.
    #[serde(rename = "name")]
    pub name: String,
    /// The phone number.
    #[serde(rename = "phone", skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
    /// The room type that the guest prefers.
    #[serde(rename = "room_type_id", skip_serializing_if = "Option::is_none")]
    pub room_type_id: Option<String>,
    /// The number of rooms.
    #[serde(rename = "rooms")]
    pub rooms: i32,
}

/// The enquiries to dismiss.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EnquiryDismiss {
    /// Those that are gone already are ignored.
    #[serde(rename = "enquiry_ids")]
    pub enquiry_ids: Vec<String>,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EnquiryPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::Enquiry>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

crate::values::events! {
    AvailabilityUpdated(AvailabilityUpdatedEvent) = "availability.updated",
    BlockCreated(BlockCreatedEvent) = "block.created",
    BlockReleased(BlockReleasedEvent) = "block.released",
    BlockUpdated(BlockUpdatedEvent) = "block.updated",
    BusinessDayClosed(BusinessDayClosedEvent) = "business_day.closed",
    CompanyCreated(CompanyCreatedEvent) = "company.created",
    CompanyUpdated(CompanyUpdatedEvent) = "company.updated",
    CompanyPaymentCreated(CompanyPaymentCreatedEvent) = "company_payment.created",
    CompanyPaymentUpdated(CompanyPaymentUpdatedEvent) = "company_payment.updated",
    FeedGap(FeedGapEvent) = "feed.gap",
    FolioLinesPosted(FolioLinesPostedEvent) = "folio.lines_posted",
    GuestCreated(GuestCreatedEvent) = "guest.created",
    GuestDeleted(GuestDeletedEvent) = "guest.deleted",
    GuestMerged(GuestMergedEvent) = "guest.merged",
    GuestUpdated(GuestUpdatedEvent) = "guest.updated",
    HotelCreated(HotelCreatedEvent) = "hotel.created",
    HotelUpdated(HotelUpdatedEvent) = "hotel.updated",
    InvoiceCreated(InvoiceCreatedEvent) = "invoice.created",
    InvoiceUpdated(InvoiceUpdatedEvent) = "invoice.updated",
    PaymentCreated(PaymentCreatedEvent) = "payment.created",
    PaymentDisputeLost(PaymentDisputeLostEvent) = "payment.dispute_lost",
    PaymentDisputeUpdated(PaymentDisputeUpdatedEvent) = "payment.dispute_updated",
    PaymentDisputeWon(PaymentDisputeWonEvent) = "payment.dispute_won",
    PaymentDisputed(PaymentDisputedEvent) = "payment.disputed",
    PaymentFailed(PaymentFailedEvent) = "payment.failed",
    PaymentRequiresAction(PaymentRequiresActionEvent) = "payment.requires_action",
    PaymentSucceeded(PaymentSucceededEvent) = "payment.succeeded",
    PaymentUpdated(PaymentUpdatedEvent) = "payment.updated",
    RatesUpdated(RatesUpdatedEvent) = "rates.updated",
    RefundCreated(RefundCreatedEvent) = "refund.created",
    RefundFailed(RefundFailedEvent) = "refund.failed",
    RefundSucceeded(RefundSucceededEvent) = "refund.succeeded",
    ReservationCancelled(ReservationCancelledEvent) = "reservation.cancelled",
    ReservationCheckedIn(ReservationCheckedInEvent) = "reservation.checked_in",
    ReservationCheckedOut(ReservationCheckedOutEvent) = "reservation.checked_out",
    ReservationConfirmed(ReservationConfirmedEvent) = "reservation.confirmed",
    ReservationCreated(ReservationCreatedEvent) = "reservation.created",
    ReservationExpired(ReservationExpiredEvent) = "reservation.expired",
    ReservationNoShow(ReservationNoShowEvent) = "reservation.no_show",
    ReservationUpdated(ReservationUpdatedEvent) = "reservation.updated",
    RoomCreated(RoomCreatedEvent) = "room.created",
    RoomDeleted(RoomDeletedEvent) = "room.deleted",
    RoomUpdated(RoomUpdatedEvent) = "room.updated",
    SaleCreated(SaleCreatedEvent) = "sale.created",
    SaleReversed(SaleReversedEvent) = "sale.reversed",
    StayCancelled(StayCancelledEvent) = "stay.cancelled",
    StayCheckedIn(StayCheckedInEvent) = "stay.checked_in",
    StayCheckedOut(StayCheckedOutEvent) = "stay.checked_out",
    StayNoShow(StayNoShowEvent) = "stay.no_show",
    StayUpdated(StayUpdatedEvent) = "stay.updated",
    UserCreated(UserCreatedEvent) = "user.created",
    UserDeleted(UserDeletedEvent) = "user.deleted",
    UserUpdated(UserUpdatedEvent) = "user.updated",
    WebhookEndpointTest(WebhookEndpointTestEvent) = "webhook_endpoint.test",
}

/// The rooms of a type that can be sold.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EventAvailability {
    /// The hotel.
    #[serde(rename = "hotel_id")]
    pub hotel_id: String,
    /// Unique among all objects of this server, and the same in each event of the object.
    #[serde(rename = "id")]
    pub id: String,
    /// Consecutive nights that include those which have changed.
    #[serde(rename = "nights")]
    pub nights: Vec<models::EventAvailabilityNight>,
    /// The kind of object.
    #[serde(rename = "object")]
    pub object: String,
    /// The room type.
    #[serde(rename = "room_type_id")]
    pub room_type_id: String,
    /// Whether it is a test: as the event's `test`.
    #[serde(rename = "test")]
    pub test: bool,
}

/// The rooms that can be sold on a night.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EventAvailabilityNight {
    /// The date on which the night begins.
    #[serde(rename = "date")]
    pub date: String,
    /// The number of rooms; 0 while the night is not sold.
    #[serde(rename = "rooms_left")]
    pub rooms_left: i32,
}

/// A block, without its name, its code and its rooms.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EventBlock {
    /// The first check-in date.
    #[serde(rename = "check_in")]
    pub check_in: String,
    /// The last check-out date.
    #[serde(rename = "check_out")]
    pub check_out: String,
    /// The last day on which it keeps its rooms.
    #[serde(rename = "cut_off")]
    pub cut_off: String,
    /// The hotel.
    #[serde(rename = "hotel_id")]
    pub hotel_id: String,
    /// Unique among all objects of this server, and the same in each event of the object.
    #[serde(rename = "id")]
    pub id: String,
    /// The kind of object.
    #[serde(rename = "object")]
    pub object: String,
    /// The status.
    #[serde(rename = "status")]
    pub status: String,
    /// Whether it is a test: as the event's `test`.
    #[serde(rename = "test")]
    pub test: bool,
    /// When it was last changed.
    #[serde(rename = "updated_at")]
    pub updated_at: String,
    /// The version, as in its `ETag`.
    #[serde(rename = "version")]
    pub version: i64,
}

/// A closed day of the books.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EventBusinessDay {
    /// Its date.
    #[serde(rename = "date")]
    pub date: String,
    /// The number of its entries in the journal.
    #[serde(rename = "entry_count")]
    pub entry_count: i64,
    /// SHA-256 of its entries, its statistics and the hash of the day before, in hexadecimal.
    #[serde(rename = "hash")]
    pub hash: String,
    /// The hotel.
    #[serde(rename = "hotel_id")]
    pub hotel_id: String,
    /// Unique among all objects of this server, and the same in each event of the object.
    #[serde(rename = "id")]
    pub id: String,
    /// The kind of object.
    #[serde(rename = "object")]
    pub object: String,
    /// Whether it is a test: as the event's `test`.
    #[serde(rename = "test")]
    pub test: bool,
}

/// A company, without its details.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EventCompany {
    /// Whether it can get new reservations.
    #[serde(rename = "active")]
    pub active: bool,
    /// The hotel.
    #[serde(rename = "hotel_id")]
    pub hotel_id: String,
    /// Unique among all objects of this server, and the same in each event of the object.
    #[serde(rename = "id")]
    pub id: String,
    /// The kind of object.
    #[serde(rename = "object")]
    pub object: String,
    /// Whether it is a test: as the event's `test`.
    #[serde(rename = "test")]
    pub test: bool,
    /// The version, as in its `ETag`.
    #[serde(rename = "version")]
    pub version: i64,
}

/// A company's payment, refund or write-off, or the reversal of one.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EventCompanyPayment {
    /// In minor units, and positive.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The company.
    #[serde(rename = "company_id")]
    pub company_id: String,
    /// The part that settles no invoice.
    #[serde(rename = "credit")]
    pub credit: models::Money,
    /// The currency of `amount`.
    #[serde(rename = "currency")]
    pub currency: String,
    /// Its number in the company's account.
    #[serde(rename = "entry_number")]
    pub entry_number: i64,
    /// The hotel.
    #[serde(rename = "hotel_id")]
    pub hotel_id: String,
    /// Unique among all objects of this server, and the same in each event of the object.
    #[serde(rename = "id")]
    pub id: String,
    /// The invoices that it settles.
    #[serde(rename = "invoice_ids")]
    pub invoice_ids: Vec<String>,
    /// The kind of entry.
    #[serde(rename = "kind")]
    pub kind: String,
    /// The kind of object.
    #[serde(rename = "object")]
    pub object: String,
    /// How it was paid; absent if no money has moved.
    #[serde(rename = "payment_method", skip_serializing_if = "Option::is_none")]
    pub payment_method: Option<String>,
    /// Whether it is a test: as the event's `test`.
    #[serde(rename = "test")]
    pub test: bool,
    /// When it was last changed.
    #[serde(rename = "updated_at")]
    pub updated_at: String,
}

/// Consecutive nights of a stay in one room.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EventDoor {
    /// From when it should no longer open.
    #[serde(rename = "closes_at")]
    pub closes_at: String,
    /// The first night.
    #[serde(rename = "from")]
    pub from: String,
    /// From when the door should open for the stay.
    #[serde(rename = "opens_at")]
    pub opens_at: String,
    /// The room.
    #[serde(rename = "room_id")]
    pub room_id: String,
    /// The number on the door.
    #[serde(rename = "room_number")]
    pub room_number: String,
    /// The last night, included.
    #[serde(rename = "to")]
    pub to: String,
}

/// A gap in the feed.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EventFeed {
    /// Unique among all objects of this server, and the same in each event of the object.
    #[serde(rename = "id")]
    pub id: String,
    /// Events between this time and this event may be missing. If it is absent, any earlier event may be.
    #[serde(rename = "missing_since", skip_serializing_if = "Option::is_none")]
    pub missing_since: Option<String>,
    /// The kind of object.
    #[serde(rename = "object")]
    pub object: String,
    /// Whether it is a test: as the event's `test`.
    #[serde(rename = "test")]
    pub test: bool,
}

/// The folio of a reservation, with its new lines.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EventFolio {
    /// The sum of all lines that no company pays.
    #[serde(rename = "balance")]
    pub balance: models::Balance,
    /// The hotel.
    #[serde(rename = "hotel_id")]
    pub hotel_id: String,
    /// Unique among all objects of this server, and the same in each event of the object.
    #[serde(rename = "id")]
    pub id: String,
    /// The new lines, in the currency of `balance`.
    #[serde(rename = "lines")]
    pub lines: Vec<models::EventFolioLine>,
    /// The kind of object.
    #[serde(rename = "object")]
    pub object: String,
    /// The reservation.
    #[serde(rename = "reservation_id")]
    pub reservation_id: String,
    /// Whether it is a test: as the event's `test`.
    #[serde(rename = "test")]
    pub test: bool,
}

/// A line of a folio, without its description.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EventFolioLine {
    /// In minor units, with all taxes. Charges and refunds are positive; payments and discounts are negative.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The night that it is for, or else the hotel's business date when it was posted.
    #[serde(rename = "date")]
    pub date: String,
    /// As on the folio, such as `room_night` or `payment`.
    #[serde(rename = "kind")]
    pub kind: String,
    /// Counts the lines of the folio, from 1.
    #[serde(rename = "line_number")]
    pub line_number: i32,
    /// Of the reversal and the copy by which a charge has moved to another payer: the charge's first line.
    #[serde(rename = "moved_from_line_number", skip_serializing_if = "Option::is_none")]
    pub moved_from_line_number: Option<i32>,
    /// `amount` without its taxes.
    #[serde(rename = "net_amount")]
    pub net_amount: i64,
    /// Who pays the charge, or for whom the payment or refund is.
    #[serde(rename = "payer")]
    pub payer: models::Payer,
    /// The payment, of a payment or a refund.
    #[serde(rename = "payment_id", skip_serializing_if = "Option::is_none")]
    pub payment_id: Option<String>,
    /// The line that this one reverses.
    #[serde(rename = "reverses_line_number", skip_serializing_if = "Option::is_none")]
    pub reverses_line_number: Option<i32>,
    /// The stay that it is for; absent if it is for the whole booking.
    #[serde(rename = "stay_id", skip_serializing_if = "Option::is_none")]
    pub stay_id: Option<String>,
}

/// The record of a guest, without its details.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EventGuest {
    /// The hotel.
    #[serde(rename = "hotel_id")]
    pub hotel_id: String,
    /// Unique among all objects of this server, and the same in each event of the object.
    #[serde(rename = "id")]
    pub id: String,
    /// Of a guest who was a duplicate: the guest who stays.
    #[serde(rename = "merged_into_id", skip_serializing_if = "Option::is_none")]
    pub merged_into_id: Option<String>,
    /// The kind of object.
    #[serde(rename = "object")]
    pub object: String,
    /// Whether it is a test: as the event's `test`.
    #[serde(rename = "test")]
    pub test: bool,
    /// The version, as in its `ETag`.
    #[serde(rename = "version")]
    pub version: i64,
}

/// A hotel, without its details.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EventHotel {
    /// Whether it can be booked.
    #[serde(rename = "active")]
    pub active: bool,
    /// Unique among all objects of this server, and the same in each event of the object.
    #[serde(rename = "id")]
    pub id: String,
    /// The kind of object.
    #[serde(rename = "object")]
    pub object: String,
    /// The owner's reference.
    #[serde(rename = "reference")]
    pub reference: String,
    /// Whether it is a test: as the event's `test`.
    #[serde(rename = "test")]
    pub test: bool,
    /// The version, as in its `ETag`.
    #[serde(rename = "version")]
    pub version: i64,
}

/// An invoice or a credit note, without its buyer and its lines.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EventInvoice {
    /// Of a credit note: the invoice that it cancels.
    #[serde(rename = "cancels_id", skip_serializing_if = "Option::is_none")]
    pub cancels_id: Option<String>,
    /// The company whose account it is for.
    #[serde(rename = "company_id", skip_serializing_if = "Option::is_none")]
    pub company_id: Option<String>,
    /// Of an invoice: the credit note that has cancelled it.
    #[serde(rename = "credit_note_id", skip_serializing_if = "Option::is_none")]
    pub credit_note_id: Option<String>,
    /// The date by which it is to be paid.
    #[serde(rename = "due_on")]
    pub due_on: String,
    /// The numbers of its charges on the folio.
    #[serde(rename = "folio_line_numbers")]
    pub folio_line_numbers: Vec<i32>,
    /// The hotel.
    #[serde(rename = "hotel_id")]
    pub hotel_id: String,
    /// Unique among all objects of this server, and the same in each event of the object.
    #[serde(rename = "id")]
    pub id: String,
    /// Its date.
    #[serde(rename = "issued_on")]
    pub issued_on: String,
    /// An invoice, or the credit note that cancels one.
    #[serde(rename = "kind")]
    pub kind: String,
    /// Its number.
    #[serde(rename = "number")]
    pub number: String,
    /// The kind of object.
    #[serde(rename = "object")]
    pub object: String,
    /// The part that is still to be paid.
    #[serde(rename = "open")]
    pub open: models::Money,
    /// The part that was paid when it was issued.
    #[serde(rename = "paid")]
    pub paid: models::Money,
    /// The reservation, unless it is for a company's account.
    #[serde(rename = "reservation_id", skip_serializing_if = "Option::is_none")]
    pub reservation_id: Option<String>,
    /// Whether it is a test: as the event's `test`.
    #[serde(rename = "test")]
    pub test: bool,
    /// An amount of money.
    #[serde(rename = "total")]
    pub total: models::Money,
    /// When it was last changed.
    #[serde(rename = "updated_at")]
    pub updated_at: String,
}

/// A period in which a room is out of order, without its reason.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EventOutage {
    /// The first night.
    #[serde(rename = "from")]
    pub from: String,
    /// The last night, included.
    #[serde(rename = "to")]
    pub to: String,
}

/// A page of the feed.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EventPage {
    /// The events, oldest first.
    #[serde(rename = "items")]
    pub items: Vec<models::Event>,
    /// Everything up to this event was considered. Pass it as `after` to continue later.
    #[serde(rename = "last_event_id")]
    pub last_event_id: String,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
}

/// A payment.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EventPayment {
    /// In minor units; absent until it is known.
    #[serde(rename = "amount", skip_serializing_if = "Option::is_none")]
    pub amount: Option<i64>,
    /// The bank's id of a payment by card.
    #[serde(rename = "bank_reference", skip_serializing_if = "Option::is_none")]
    pub bank_reference: Option<String>,
    /// When it was created.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The currency of `amount`.
    #[serde(rename = "currency", skip_serializing_if = "Option::is_none")]
    pub currency: Option<String>,
    /// Why it failed: the `code` of its `failure`.
    #[serde(rename = "failure_code", skip_serializing_if = "Option::is_none")]
    pub failure_code: Option<String>,
    /// The hotel; absent until the amount is known.
    #[serde(rename = "hotel_id", skip_serializing_if = "Option::is_none")]
    pub hotel_id: Option<String>,
    /// Unique among all objects of this server, and the same in each event of the object.
    #[serde(rename = "id")]
    pub id: String,
    /// The invoice that it was recorded for.
    #[serde(rename = "invoice_id", skip_serializing_if = "Option::is_none")]
    pub invoice_id: Option<String>,
    /// The kind of object.
    #[serde(rename = "object")]
    pub object: String,
    /// How it is made.
    #[serde(rename = "payment_method")]
    pub payment_method: String,
    /// The refunded amount; absent if nothing was refunded.
    #[serde(rename = "refunded", skip_serializing_if = "Option::is_none")]
    pub refunded: Option<models::Money>,
    /// The reservation.
    #[serde(rename = "reservation_id")]
    pub reservation_id: String,
    /// The status.
    #[serde(rename = "status")]
    pub status: String,
    /// Whether it is a test: as the event's `test`.
    #[serde(rename = "test")]
    pub test: bool,
    /// The version, as in its `ETag`.
    #[serde(rename = "version")]
    pub version: i64,
}

/// The price of a room for a night.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EventPrice {
    /// The price in minor units, with included taxes only.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The rate plan.
    #[serde(rename = "rate_plan_id")]
    pub rate_plan_id: String,
}

/// The prices and restrictions of a room type.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EventRates {
    /// The currency of the prices.
    #[serde(rename = "currency")]
    pub currency: String,
    /// The hotel.
    #[serde(rename = "hotel_id")]
    pub hotel_id: String,
    /// Unique among all objects of this server, and the same in each event of the object.
    #[serde(rename = "id")]
    pub id: String,
    /// Consecutive nights that include those which have changed.
    #[serde(rename = "nights")]
    pub nights: Vec<models::EventRatesNight>,
    /// The kind of object.
    #[serde(rename = "object")]
    pub object: String,
    /// The room type.
    #[serde(rename = "room_type_id")]
    pub room_type_id: String,
    /// Whether it is a test: as the event's `test`.
    #[serde(rename = "test")]
    pub test: bool,
}

/// The prices and restrictions of a night.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EventRatesNight {
    /// No arrival on this day.
    #[serde(rename = "closed_to_arrival")]
    pub closed_to_arrival: bool,
    /// No departure on this day.
    #[serde(rename = "closed_to_departure")]
    pub closed_to_departure: bool,
    /// The date on which the night begins.
    #[serde(rename = "date")]
    pub date: String,
    /// The minimum stay of guests who arrive on this day, in nights.
    #[serde(rename = "min_stay")]
    pub min_stay: i32,
    /// The prices of a room by rate plan.
    #[serde(rename = "prices")]
    pub prices: Vec<models::EventPrice>,
    /// The further restrictions of single rate plans; absent if there are none.
    #[serde(rename = "rate_plan_restrictions", skip_serializing_if = "Option::is_none")]
    pub rate_plan_restrictions: Option<Vec<models::RatePlanRestriction>>,
}

/// A refund.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EventRefund {
    /// In minor units.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// When it was created.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The currency of `amount`.
    #[serde(rename = "currency")]
    pub currency: String,
    /// The hotel.
    #[serde(rename = "hotel_id", skip_serializing_if = "Option::is_none")]
    pub hotel_id: Option<String>,
    /// Unique among all objects of this server, and the same in each event of the object.
    #[serde(rename = "id")]
    pub id: String,
    /// The kind of object.
    #[serde(rename = "object")]
    pub object: String,
    /// The payment.
    #[serde(rename = "payment_id")]
    pub payment_id: String,
    /// The reservation.
    #[serde(rename = "reservation_id")]
    pub reservation_id: String,
    /// The status.
    #[serde(rename = "status")]
    pub status: String,
    /// Whether it is a test: as the event's `test`.
    #[serde(rename = "test")]
    pub test: bool,
}

/// A reservation, without its guests.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EventReservation {
    /// The balance of its folio.
    #[serde(rename = "balance")]
    pub balance: models::Balance,
    /// The date of its first night.
    #[serde(rename = "check_in")]
    pub check_in: String,
    /// The day after its last night.
    #[serde(rename = "check_out")]
    pub check_out: String,
    /// When it was created.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The number of guests.
    #[serde(rename = "guests")]
    pub guests: i32,
    /// When its hold ends; only while held.
    #[serde(rename = "hold_expires_at", skip_serializing_if = "Option::is_none")]
    pub hold_expires_at: Option<String>,
    /// The hotel.
    #[serde(rename = "hotel_id")]
    pub hotel_id: String,
    /// Unique among all objects of this server, and the same in each event of the object.
    #[serde(rename = "id")]
    pub id: String,
    /// The kind of object.
    #[serde(rename = "object")]
    pub object: String,
    /// Payments less refunds.
    #[serde(rename = "paid")]
    pub paid: models::Money,
    /// The open payment, or the one that succeeded.
    #[serde(rename = "payment_id", skip_serializing_if = "Option::is_none")]
    pub payment_id: Option<String>,
    /// The amount that the guest was mailed a payment link for, while it is unpaid.
    #[serde(rename = "payment_requested", skip_serializing_if = "Option::is_none")]
    pub payment_requested: Option<models::Money>,
    /// The rate plan.
    #[serde(rename = "rate_plan_id")]
    pub rate_plan_id: String,
    /// The booker's own reference.
    #[serde(rename = "reference", skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// The room type; for different rooms, of the first.
    #[serde(rename = "room_type_id")]
    pub room_type_id: String,
    /// The type of each room; absent if all are of `room_type_id`.
    #[serde(rename = "room_type_ids", skip_serializing_if = "Option::is_none")]
    pub room_type_ids: Option<Vec<String>>,
    /// The number of rooms.
    #[serde(rename = "rooms")]
    pub rooms: i32,
    /// The status.
    #[serde(rename = "status")]
    pub status: String,
    /// One for each room.
    #[serde(rename = "stays")]
    pub stays: Vec<models::EventStayOutline>,
    /// Whether it is a test: as the event's `test`.
    #[serde(rename = "test")]
    pub test: bool,
    /// The total price.
    #[serde(rename = "total")]
    pub total: models::Money,
    /// When it was last changed.
    #[serde(rename = "updated_at")]
    pub updated_at: String,
    /// The version, as in its `ETag`.
    #[serde(rename = "version")]
    pub version: i64,
}

/// A numbered room.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EventRoom {
    /// Its condition, as it was last set.
    #[serde(rename = "condition")]
    pub condition: String,
    /// The hotel.
    #[serde(rename = "hotel_id")]
    pub hotel_id: String,
    /// Unique among all objects of this server, and the same in each event of the object.
    #[serde(rename = "id")]
    pub id: String,
    /// The number on the door.
    #[serde(rename = "number")]
    pub number: String,
    /// The kind of object.
    #[serde(rename = "object")]
    pub object: String,
    /// The periods in which it is out of order.
    #[serde(rename = "outages")]
    pub outages: Vec<models::EventOutage>,
    /// The room type.
    #[serde(rename = "room_type_id")]
    pub room_type_id: String,
    /// Whether it is a test: as the event's `test`.
    #[serde(rename = "test")]
    pub test: bool,
    /// When it was last changed.
    #[serde(rename = "updated_at")]
    pub updated_at: String,
    /// The version, as in its `ETag`.
    #[serde(rename = "version")]
    pub version: i64,
}

/// A sale without a booking.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EventSale {
    /// The amount paid, in minor units.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The currency of `amount`.
    #[serde(rename = "currency")]
    pub currency: String,
    /// The business date of the sale, or of its reversal.
    #[serde(rename = "date")]
    pub date: String,
    /// The hotel.
    #[serde(rename = "hotel_id")]
    pub hotel_id: String,
    /// Unique among all objects of this server, and the same in each event of the object.
    #[serde(rename = "id")]
    pub id: String,
    /// The kind of object.
    #[serde(rename = "object")]
    pub object: String,
    /// How it was paid.
    #[serde(rename = "payment_method")]
    pub payment_method: String,
    /// Its number.
    #[serde(rename = "sale_number")]
    pub sale_number: i32,
    /// Whether it is a test: as the event's `test`.
    #[serde(rename = "test")]
    pub test: bool,
}

/// One room of a reservation, with its doors, and without its guests and amounts.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EventStay {
    /// The date of its first night.
    #[serde(rename = "check_in")]
    pub check_in: String,
    /// The day after its last night; after an early departure, the day of that.
    #[serde(rename = "check_out")]
    pub check_out: String,
    /// Its rooms in the order of time. Empty once it has ended, and before the check-in unless staff has chosen its
    /// room.
    #[serde(rename = "doors")]
    pub doors: Vec<models::EventDoor>,
    /// The hotel.
    #[serde(rename = "hotel_id")]
    pub hotel_id: String,
    /// Unique among all objects of this server, and the same in each event of the object.
    #[serde(rename = "id")]
    pub id: String,
    /// The kind of object.
    #[serde(rename = "object")]
    pub object: String,
    /// The reservation.
    #[serde(rename = "reservation_id")]
    pub reservation_id: String,
    /// The room that its guests are in on the hotel's business date, will arrive in, or have just left.
    #[serde(rename = "room_id", skip_serializing_if = "Option::is_none")]
    pub room_id: Option<String>,
    /// The number of that room.
    #[serde(rename = "room_number", skip_serializing_if = "Option::is_none")]
    pub room_number: Option<String>,
    /// The room type.
    #[serde(rename = "room_type_id")]
    pub room_type_id: String,
    /// Its own status.
    #[serde(rename = "status")]
    pub status: String,
    /// Whether it is a test: as the event's `test`.
    #[serde(rename = "test")]
    pub test: bool,
    /// The version of its reservation. The event on the day of a planned move repeats it.
    #[serde(rename = "version")]
    pub version: i64,
}

/// One room of a reservation.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EventStayOutline {
    /// The date of its first night.
    #[serde(rename = "check_in")]
    pub check_in: String,
    /// The day after its last night; after an early departure, the day of that.
    #[serde(rename = "check_out")]
    pub check_out: String,
    /// The id of the stay.
    #[serde(rename = "id")]
    pub id: String,
    /// Its own status.
    #[serde(rename = "status")]
    pub status: String,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EventStayPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::EventStay>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// An account.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EventUser {
    /// Unique among all objects of this server, and the same in each event of the object.
    #[serde(rename = "id")]
    pub id: String,
    /// The kind of object.
    #[serde(rename = "object")]
    pub object: String,
    /// Whether it is a test: as the event's `test`.
    #[serde(rename = "test")]
    pub test: bool,
}

/// A webhook endpoint.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EventWebhookEndpoint {
    /// Unique among all objects of this server, and the same in each event of the object.
    #[serde(rename = "id")]
    pub id: String,
    /// The kind of object.
    #[serde(rename = "object")]
    pub object: String,
    /// Whether it is a test: as the event's `test`.
    #[serde(rename = "test")]
    pub test: bool,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ExportInvoicesParams {
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ExportRecordsParams {
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ExportReservationsParams {
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// An account in an export.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ExportedAccount {
    /// When it was created
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The email address
    #[serde(rename = "email")]
    pub email: String,
    /// The name that the account had before
    #[serde(rename = "former_name", skip_serializing_if = "Option::is_none")]
    pub former_name: Option<String>,
    /// `usr_…`
    #[serde(rename = "id")]
    pub id: String,
    /// The language of mails; empty if it is not known
    #[serde(rename = "language")]
    pub language: String,
    /// The user's name
    #[serde(rename = "name")]
    pub name: String,
    /// The names of its passkeys
    #[serde(rename = "passkeys")]
    pub passkeys: Vec<String>,
    /// The address that is to replace it
    #[serde(rename = "pending_email", skip_serializing_if = "Option::is_none")]
    pub pending_email: Option<String>,
    /// The names that hotels keep for it as a member of staff. An erasure leaves them for as long as invoices are
    /// kept
    #[serde(rename = "staff_names")]
    pub staff_names: Vec<String>,
    /// Whether two-step verification is on
    #[serde(rename = "two_step")]
    pub two_step: bool,
}

/// An enquiry in an export.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ExportedEnquiry {
    /// The number of adults in all rooms.
    #[serde(rename = "adults")]
    pub adults: i32,
    /// The date of arrival.
    #[serde(rename = "check_in")]
    pub check_in: String,
    /// The date of departure.
    #[serde(rename = "check_out")]
    pub check_out: String,
    /// The age of each child.
    #[serde(rename = "children")]
    pub children: Vec<i32>,
    /// When it was sent
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The email address for the hotel's offer.
    #[serde(rename = "email")]
    pub email: String,
    /// The hotel
    #[serde(rename = "hotel_id")]
    pub hotel_id: String,
    /// `enq_…`
    #[serde(rename = "id")]
    pub id: String,
    /// The guest's language (such as `de` or `pt-PT`).
    #[serde(rename = "language", skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// The guest's words to the hotel.
    #[serde(rename = "message", skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// The guest's full name.
    #[serde(rename = "name")]
    pub name: String,
    /// The phone number.
    #[serde(rename = "phone", skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
    /// The room type that the guest prefers.
    #[serde(rename = "room_type_id", skip_serializing_if = "Option::is_none")]
    pub room_type_id: Option<String>,
    /// The number of rooms.
    #[serde(rename = "rooms")]
    pub rooms: i32,
}

/// A guest record in an export.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ExportedGuest {
    /// The name, and the ways to reach the guest
    #[serde(rename = "contact_details")]
    pub contact_details: models::ContactDetails,
    /// When it was made
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The hotel
    #[serde(rename = "hotel_id")]
    pub hotel_id: String,
    /// `gst_…`
    #[serde(rename = "id")]
    pub id: String,
    /// Notes of the hotel's staff
    #[serde(rename = "note_texts")]
    pub note_texts: Vec<String>,
    /// Other names, addresses and phone numbers with which the guest has booked
    #[serde(rename = "other_texts")]
    pub other_texts: Vec<String>,
}

/// A message from a portal in an export.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ExportedMessage {
    /// The latest message about a portal's booking.
    #[serde(rename = "channel_message")]
    pub channel_message: models::ChannelMessage,
    /// The hotel
    #[serde(rename = "hotel_id")]
    pub hotel_id: String,
    /// Its other personal texts, such as the address and the requests
    #[serde(rename = "other_texts")]
    pub other_texts: Vec<String>,
}

/// A payment in an export.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ExportedPayment {
    /// In minor units
    #[serde(rename = "amount", skip_serializing_if = "Option::is_none")]
    pub amount: Option<i64>,
    /// The bank's id of a payment by card
    #[serde(rename = "bank_reference", skip_serializing_if = "Option::is_none")]
    pub bank_reference: Option<String>,
    /// When it was started
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The currency of the amount and the refunds
    #[serde(rename = "currency", skip_serializing_if = "Option::is_none")]
    pub currency: Option<String>,
    /// The guest's address at the time
    #[serde(rename = "email", skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// `pay_…`
    #[serde(rename = "id")]
    pub id: String,
    /// The invoice that it was recorded for
    #[serde(rename = "invoice_id", skip_serializing_if = "Option::is_none")]
    pub invoice_id: Option<String>,
    /// The guest's name on the receipt
    #[serde(rename = "name")]
    pub name: String,
    /// The words of staff about its refunds
    #[serde(rename = "note_texts")]
    pub note_texts: Vec<String>,
    /// How it was paid
    #[serde(rename = "payment_method")]
    pub payment_method: String,
    /// The masked card, or the method at the hotel
    #[serde(rename = "payment_method_name", skip_serializing_if = "Option::is_none")]
    pub payment_method_name: Option<String>,
    /// Present if the payment has succeeded
    #[serde(rename = "receipt_number", skip_serializing_if = "Option::is_none")]
    pub receipt_number: Option<String>,
    /// The amounts of its refunds, in minor units
    #[serde(rename = "refund_amounts")]
    pub refund_amounts: Vec<i64>,
    /// `rsv_…`
    #[serde(rename = "reservation_id")]
    pub reservation_id: String,
}

/// A reservation in an export.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ExportedReservation {
    /// The planned time of arrival
    #[serde(rename = "arrival_time", skip_serializing_if = "Option::is_none")]
    pub arrival_time: Option<String>,
    /// The booking number
    #[serde(rename = "booking_number")]
    pub booking_number: String,
    /// The rooms that were cancelled alone
    #[serde(rename = "cancelled_stays")]
    pub cancelled_stays: Vec<models::ExportedStay>,
    /// The date of arrival
    #[serde(rename = "check_in")]
    pub check_in: String,
    /// The date of departure
    #[serde(rename = "check_out")]
    pub check_out: String,
    /// The ages of the children
    #[serde(rename = "children")]
    pub children: Vec<i32>,
    /// The country of residence
    #[serde(rename = "country", skip_serializing_if = "Option::is_none")]
    pub country: Option<String>,
    /// When it was made
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The guest's earlier addresses
    #[serde(rename = "former_emails")]
    pub former_emails: Vec<String>,
    /// The guest of a reservation.
    #[serde(rename = "guest")]
    pub guest: models::ReservationGuest,
    /// The number of people, with the children
    #[serde(rename = "guests")]
    pub guests: i32,
    /// The hotel's name
    #[serde(rename = "hotel_name")]
    pub hotel_name: String,
    /// `rsv_…`
    #[serde(rename = "id")]
    pub id: String,
    /// The buyer on receipts
    #[serde(rename = "invoice_address", skip_serializing_if = "Option::is_none")]
    pub invoice_address: Option<models::InvoiceAddress>,
    /// The buyers on its invoices
    #[serde(rename = "invoice_buyers")]
    pub invoice_buyers: Vec<models::Buyer>,
    /// The numbers of its invoices
    #[serde(rename = "invoice_numbers")]
    pub invoice_numbers: Vec<String>,
    /// Notes of the hotel's staff
    #[serde(rename = "note_texts")]
    pub note_texts: Vec<String>,
    /// All its other personal texts, such as the descriptions of charges
    #[serde(rename = "other_texts")]
    pub other_texts: Vec<String>,
    /// The booker's own reference
    #[serde(rename = "reference", skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// The guest's entries in the guest register, without companions. A user's own export has the numbers of
    /// documents masked
    #[serde(rename = "registrations")]
    pub registrations: Vec<models::RegistrationForm>,
    /// Special requests
    #[serde(rename = "requests", skip_serializing_if = "Option::is_none")]
    pub requests: Option<String>,
    /// The names of the room types
    #[serde(rename = "room_type_name")]
    pub room_type_name: String,
    /// The number of rooms
    #[serde(rename = "rooms")]
    pub rooms: i32,
    /// The masked card that the bank has saved for later charges
    #[serde(rename = "saved_card", skip_serializing_if = "Option::is_none")]
    pub saved_card: Option<String>,
    /// As that of a reservation
    #[serde(rename = "status")]
    pub status: String,
    /// Its rooms
    #[serde(rename = "stays")]
    pub stays: Vec<models::ExportedStay>,
    /// The price of the stay
    #[serde(rename = "total")]
    pub total: models::Money,
}

/// A guest's part of another person's reservation in an export.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ExportedRooms {
    /// The hotel's name
    #[serde(rename = "hotel_name")]
    pub hotel_name: String,
    /// The descriptions of their charges, and the texts on the guest's invoices
    #[serde(rename = "other_texts")]
    pub other_texts: Vec<String>,
    /// Their entries in the guest register. A user's own export has the numbers of documents masked
    #[serde(rename = "registrations")]
    pub registrations: Vec<models::RegistrationForm>,
    /// `rsv_…`
    #[serde(rename = "reservation_id")]
    pub reservation_id: String,
    /// The guest's rooms
    #[serde(rename = "stays")]
    pub stays: Vec<models::ExportedStay>,
}

/// A room of a reservation in an export.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ExportedStay {
    /// The number of adults
    #[serde(rename = "adults")]
    pub adults: i32,
    /// The date of arrival
    #[serde(rename = "check_in")]
    pub check_in: String,
    /// The date of departure
    #[serde(rename = "check_out")]
    pub check_out: String,
    /// The ages of the children
    #[serde(rename = "children")]
    pub children: Vec<i32>,
    /// The name of its guest, if that is not the guest who has booked
    #[serde(rename = "guest_name", skip_serializing_if = "Option::is_none")]
    pub guest_name: Option<String>,
    /// The name of the room type
    #[serde(rename = "room_type_name")]
    pub room_type_name: String,
}

/// The right value of an amount from another system.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ExternalAmountCorrect {
    /// Its whole new value in minor units, and not the difference. It can be 0.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The amount to correct.
    #[serde(rename = "kind")]
    pub kind: models::ExternalAmountKind,
}

crate::values::open_enum! {
    /// An amount of a reservation from a portal or a former system: the `fee` for the portal's rooms that were given
    /// up, the amount that it has `collected`, its `commission`, the money that was `paid` at the channel manager or
    /// `paid_before` in a former system, or the part of that which the hotel has paid back.
    ExternalAmountKind {
        Fee = "fee",
        Collected = "collected",
        Commission = "commission",
        PaidBefore = "paid_before",
        PaidBackInCash = "paid_back_in_cash",
        PaidBackByTransfer = "paid_back_by_transfer",
        Paid = "paid",
    }
}

/// A service that guests can add to a stay, such as breakfast or parking, or a compulsory charge, such as final
/// cleaning.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Extra {
    /// The price of one, in minor units.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// Whether each room that is booked has it: once, or for each of its guests aged 2 and over. It is then in every
    /// total, and cannot be chosen or removed.
    #[serde(rename = "compulsory")]
    pub compulsory: bool,
    /// Its id. Send it again with a new name. Absent: that of the stored item with the same name, or else a new one.
    #[serde(rename = "id")]
    pub id: String,
    /// The most items or persons in one reservation. Absent: 9 items, or all guests.
    #[serde(rename = "max_quantity", skip_serializing_if = "Option::is_none")]
    pub max_quantity: Option<i32>,
    /// The name that guests see; unique within the hotel.
    #[serde(rename = "name")]
    pub name: String,
    /// The unit.
    #[serde(rename = "per")]
    pub per: models::ExtraUnit,
    /// The room types that have a compulsory charge, by name. It follows one that is renamed. Absent: all of them.
    #[serde(rename = "room_type_names", skip_serializing_if = "Option::is_none")]
    pub room_type_names: Option<Vec<String>>,
    /// Its only tax: one of the hotel's `taxes`, whose changes it follows.
    #[serde(rename = "tax", skip_serializing_if = "Option::is_none")]
    pub tax: Option<models::ExtraTax>,
}

/// An extra to book.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ExtraChoice {
    /// One of the hotel's `extras`. A compulsory one is ignored.
    #[serde(rename = "extra_id")]
    pub extra_id: String,
    /// The number of items or persons; 0 is none. By default one item, or all guests aged 2 and over.
    #[serde(rename = "quantity", skip_serializing_if = "Option::is_none")]
    pub quantity: Option<i32>,
}

/// A service that guests can add to a stay, such as breakfast or parking, or a compulsory charge, such as final
/// cleaning.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ExtraCreate {
    /// The price of one, in minor units.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// Whether each room that is booked has it: once, or for each of its guests aged 2 and over. It is then in every
    /// total, and cannot be chosen or removed.
    #[serde(rename = "compulsory", skip_serializing_if = "Option::is_none")]
    pub compulsory: Option<bool>,
    /// Its id. Send it again with a new name. Absent: that of the stored item with the same name, or else a new one.
    #[serde(rename = "id", skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    /// The most items or persons in one reservation. Absent: 9 items, or all guests.
    #[serde(rename = "max_quantity", skip_serializing_if = "Option::is_none")]
    pub max_quantity: Option<i32>,
    /// The name that guests see; unique within the hotel.
    #[serde(rename = "name")]
    pub name: String,
    /// The unit.
    #[serde(rename = "per")]
    pub per: models::ExtraUnit,
    /// The room types that have a compulsory charge, by name. It follows one that is renamed. Absent: all of them.
    #[serde(rename = "room_type_names", skip_serializing_if = "Option::is_none")]
    pub room_type_names: Option<Vec<String>>,
    /// Its only tax: one of the hotel's `taxes`, whose changes it follows.
    #[serde(rename = "tax", skip_serializing_if = "Option::is_none")]
    pub tax: Option<models::ExtraTax>,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ExtraPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::Extra>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// The tax on an extra. Choose one of the hotel's `taxes` by its `id` alone, or spell one out: it is then added
/// to them, unless they have it. Responses have all members.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ExtraTax {
    /// The id of one of the hotel's `taxes`. It is ignored if the other members describe another tax.
    #[serde(rename = "id", skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    /// Whether the price includes it.
    #[serde(rename = "included", skip_serializing_if = "Option::is_none")]
    pub included: Option<bool>,
    /// Its kind, which cannot be `tourist`. Absent: `vat`.
    #[serde(rename = "kind", skip_serializing_if = "Option::is_none")]
    pub kind: Option<models::TaxKind>,
    /// The name that guests see. Required, unless there is only an `id`.
    #[serde(rename = "name", skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Percent, with at most four decimals. Required, unless there is only an `id`.
    #[serde(rename = "percent", skip_serializing_if = "Option::is_none")]
    pub percent: Option<f64>,
}

/// Changes. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ExtraTaxUpdate {
    /// The id of one of the hotel's `taxes`. It is ignored if the other members describe another tax.
    #[serde(rename = "id", skip_serializing_if = "Option::is_none")]
    pub id: Option<Option<String>>,
    /// Whether the price includes it.
    #[serde(rename = "included", skip_serializing_if = "Option::is_none")]
    pub included: Option<bool>,
    /// Its kind, which cannot be `tourist`. Absent: `vat`.
    #[serde(rename = "kind", skip_serializing_if = "Option::is_none")]
    pub kind: Option<Option<models::TaxKind>>,
    /// The name that guests see. Required, unless there is only an `id`.
    #[serde(rename = "name", skip_serializing_if = "Option::is_none")]
    pub name: Option<Option<String>>,
    /// Percent, with at most four decimals. Required, unless there is only an `id`.
    #[serde(rename = "percent", skip_serializing_if = "Option::is_none")]
    pub percent: Option<Option<f64>>,
}

crate::values::open_enum! {
    /// The unit that the price of an extra is for.
    ExtraUnit {
        Stay = "stay",
        Night = "night",
        Person = "person",
        PersonNight = "person_night",
    }
}

/// Changes. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ExtraUpdate {
    /// The price of one, in minor units.
    #[serde(rename = "amount", skip_serializing_if = "Option::is_none")]
    pub amount: Option<i64>,
    /// Whether each room that is booked has it: once, or for each of its guests aged 2 and over. It is then in every
    /// total, and cannot be chosen or removed.
    #[serde(rename = "compulsory", skip_serializing_if = "Option::is_none")]
    pub compulsory: Option<bool>,
    /// The most items or persons in one reservation. Absent: 9 items, or all guests.
    #[serde(rename = "max_quantity", skip_serializing_if = "Option::is_none")]
    pub max_quantity: Option<Option<i32>>,
    /// The name that guests see; unique within the hotel.
    #[serde(rename = "name", skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The unit.
    #[serde(rename = "per", skip_serializing_if = "Option::is_none")]
    pub per: Option<models::ExtraUnit>,
    /// The room types that have a compulsory charge, by name. It follows one that is renamed. Absent: all of them.
    #[serde(rename = "room_type_names", skip_serializing_if = "Option::is_none")]
    pub room_type_names: Option<Vec<String>>,
    /// Its only tax: one of the hotel's `taxes`, whose changes it follows.
    #[serde(rename = "tax", skip_serializing_if = "Option::is_none")]
    pub tax: Option<Option<models::ExtraTaxUpdate>>,
}

/// The object after the event.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct FeedEventData {
    /// A gap in the feed.
    #[serde(rename = "object")]
    pub object: models::EventFeed,
}

/// The server has lost data, as in a restore. Read the objects that you follow again.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct FeedGapEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::FeedEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// An invalid field.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct FieldProblem {
    /// The name of the fault, such as `missing` or `too-long`, or else `invalid`. More names may be added.
    #[serde(rename = "code")]
    pub code: String,
    /// Why the field is invalid.
    #[serde(rename = "detail")]
    pub detail: String,
    /// A JSON pointer into the body, or `/NAME` of a parameter.
    #[serde(rename = "pointer")]
    pub pointer: String,
}

/// A difference between the bank, payments and reservations.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Finding {
    /// The captured amount in minor units, if the payment is known.
    #[serde(rename = "amount", skip_serializing_if = "Option::is_none")]
    pub amount: Option<i64>,
    /// The number by which the guest knows the booking.
    #[serde(rename = "booking_number")]
    pub booking_number: String,
    /// The day of arrival.
    #[serde(rename = "check_in", skip_serializing_if = "Option::is_none")]
    pub check_in: Option<String>,
    /// The day of departure.
    #[serde(rename = "check_out", skip_serializing_if = "Option::is_none")]
    pub check_out: Option<String>,
    /// The currency of `amount` (ISO 4217), such as `EUR`.
    #[serde(rename = "currency", skip_serializing_if = "Option::is_none")]
    pub currency: Option<String>,
    /// When it ended. It is listed for another 30 days.
    #[serde(rename = "ended_at", skip_serializing_if = "Option::is_none")]
    pub ended_at: Option<String>,
    /// When it was found.
    #[serde(rename = "found_at")]
    pub found_at: String,
    /// Whether the guest's paid booking or payment was lost.
    #[serde(rename = "guest_affected")]
    pub guest_affected: bool,
    /// The email address of the guest.
    #[serde(rename = "guest_email", skip_serializing_if = "Option::is_none")]
    pub guest_email: Option<String>,
    /// The name of the guest.
    #[serde(rename = "guest_name", skip_serializing_if = "Option::is_none")]
    pub guest_name: Option<String>,
    /// The rooms that are held for a lost booking while the finding is open. Absent if it was cancelled.
    #[serde(rename = "held_rooms", skip_serializing_if = "Option::is_none")]
    pub held_rooms: Option<Vec<models::FindingRooms>>,
    /// The hotel, if it is known.
    #[serde(rename = "hotel_id", skip_serializing_if = "Option::is_none")]
    pub hotel_id: Option<String>,
    /// The name of the hotel. Like the dates and the guest, it is absent while its source, which may be the bank, is
    /// unavailable.
    #[serde(rename = "hotel_name", skip_serializing_if = "Option::is_none")]
    pub hotel_name: Option<String>,
    /// The kind of difference.
    #[serde(rename = "kind")]
    pub kind: models::FindingKind,
    /// When the email about that was queued.
    #[serde(rename = "mailed_at", skip_serializing_if = "Option::is_none")]
    pub mailed_at: Option<String>,
    /// Whether staff has to resolve it. All others are resolved without staff.
    #[serde(rename = "needs_staff")]
    pub needs_staff: bool,
    /// The action that staff took.
    #[serde(rename = "note", skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
    /// How it ended; absent while it is open.
    #[serde(rename = "outcome", skip_serializing_if = "Option::is_none")]
    pub outcome: Option<models::FindingOutcome>,
    /// The payment. There is at most one finding of each.
    #[serde(rename = "payment_id")]
    pub payment_id: String,
    /// The part of it that is refunded, or being refunded.
    #[serde(rename = "refunded", skip_serializing_if = "Option::is_none")]
    pub refunded: Option<models::Money>,
    /// The reservation that it is for.
    #[serde(rename = "reservation_id")]
    pub reservation_id: String,
}

crate::values::open_enum! {
    /// The kind of difference.
    FindingKind {
        PaymentLost = "payment_lost",
        ReservationDiffers = "reservation_differs",
        PaymentMissing = "payment_missing",
        ChargedTwice = "charged_twice",
        BookingLost = "booking_lost",
        CancellationLost = "cancellation_lost",
        ChangeLost = "change_lost",
    }
}

crate::values::open_enum! {
    /// How a difference ended.
    FindingOutcome {
        Confirmed = "confirmed",
        Cancelled = "cancelled",
        Refunded = "refunded",
        Updated = "updated",
        Agreed = "agreed",
        Resolved = "resolved",
    }
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct FindingPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::Finding>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// The action that staff took to resolve a difference.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct FindingResolve {
    /// For example `Second charge refunded at the bank on 24 November`.
    #[serde(rename = "note")]
    pub note: String,
}

/// Rooms of one type that are held for a lost booking.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct FindingRooms {
    /// The day of arrival.
    #[serde(rename = "check_in")]
    pub check_in: String,
    /// The day of departure.
    #[serde(rename = "check_out")]
    pub check_out: String,
    /// The room type.
    #[serde(rename = "room_type_id")]
    pub room_type_id: String,
    /// The number of rooms.
    #[serde(rename = "rooms")]
    pub rooms: i32,
}

crate::values::open_enum! {
    /// A feature for which some countries require a certified system: recording `cash`, or issuing `invoices`.
    FiscalFeature {
        Cash = "cash",
        Invoices = "invoices",
    }
}

/// The account of a reservation.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Folio {
    /// The sum of the lines that no company pays.
    #[serde(rename = "balance")]
    pub balance: models::Balance,
    /// The part of the balance that the buyers of invoices pay later. The guest owes the rest.
    #[serde(rename = "due_on_account")]
    pub due_on_account: models::Balance,
    /// In the order of their posting. Lines are only appended: a correction is a line that reverses another.
    #[serde(rename = "lines")]
    pub lines: Vec<models::FolioLine>,
    /// The booker, and each other payer who has a line.
    #[serde(rename = "payers")]
    pub payers: Vec<models::FolioPayer>,
    /// The payers of new charges.
    #[serde(rename = "routing")]
    pub routing: models::FolioRouting,
}

/// A discount of an `amount` or a `percent`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct FolioDiscountCreate {
    /// In minor units, and at most the rest of its lines.
    #[serde(rename = "amount", skip_serializing_if = "Option::is_none")]
    pub amount: Option<i64>,
    /// Standing charges of one payer. By default one payer's nights with their percentage tourist taxes, or their
    /// fees if they have no nights. Among several payers that is the booker, unless `payer` names another.
    #[serde(rename = "line_numbers", skip_serializing_if = "Option::is_none")]
    pub line_numbers: Option<Vec<i32>>,
    /// By default that of the folio's `routing`; for a discount, that of its lines. Naming one needs `billing:write`.
    #[serde(rename = "payer", skip_serializing_if = "Option::is_none")]
    pub payer: Option<models::Payer>,
    /// In place of `amount`: a percentage of its lines after earlier discounts.
    #[serde(rename = "percent", skip_serializing_if = "Option::is_none")]
    pub percent: Option<f64>,
    /// Only staff reads it, and it is erased with the guest.
    #[serde(rename = "reason", skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// Your own name for the line, such as the number of a check. If you have posted it to this folio before, nothing
    /// is posted, and the response is the first line: also after its reversal, and after the guest has left.
    #[serde(rename = "reference", skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// The stay that it is for. By default the only one, or else the whole booking.
    #[serde(rename = "stay_id", skip_serializing_if = "Option::is_none")]
    pub stay_id: Option<String>,
}

/// The object after the event.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct FolioEventData {
    /// The folio of a reservation, with its new lines.
    #[serde(rename = "object")]
    pub object: models::EventFolio,
}

/// An extra or an article to post.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct FolioExtraCreate {
    /// In place of a `quantity`, for an article that is a `liability`, such as a tip: its amount in minor units.
    #[serde(rename = "amount", skip_serializing_if = "Option::is_none")]
    pub amount: Option<i64>,
    /// One of the hotel's extras or articles, at its present price and with its tax.
    #[serde(rename = "extra_id")]
    pub extra_id: String,
    /// By default that of the folio's `routing`; for a discount, that of its lines. Naming one needs `billing:write`.
    #[serde(rename = "payer", skip_serializing_if = "Option::is_none")]
    pub payer: Option<models::Payer>,
    /// How many of it.
    #[serde(rename = "quantity", skip_serializing_if = "Option::is_none")]
    pub quantity: Option<i32>,
    /// Your own name for the line, such as the number of a check. If you have posted it to this folio before, nothing
    /// is posted, and the response is the first line: also after its reversal, and after the guest has left.
    #[serde(rename = "reference", skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// The stay that it is for. By default the only one, or else the whole booking.
    #[serde(rename = "stay_id", skip_serializing_if = "Option::is_none")]
    pub stay_id: Option<String>,
}

/// A line of a folio.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct FolioLine {
    /// In minor units, with all taxes. Charges and refunds are positive; payments and discounts are negative.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The currency of its amounts. Only in the list of a hotel's lines, and from `getFolioLine`.
    #[serde(rename = "currency", skip_serializing_if = "Option::is_none")]
    pub currency: Option<String>,
    /// The night that it is for, or else the hotel's business date when it was posted.
    #[serde(rename = "date")]
    pub date: String,
    /// The name of the room type, the extra or the tax, or a text in English.
    #[serde(rename = "description")]
    pub description: String,
    /// The valid invoice that it is on.
    #[serde(rename = "invoice_id", skip_serializing_if = "Option::is_none")]
    pub invoice_id: Option<String>,
    /// A `room_night` has its taxes; tourist taxes have lines of the kind `tax`. Staff posts an `incidental`. A
    /// portal or a former system has collected `paid_elsewhere`. A `chargeback` is a dispute that the hotel has lost.
    /// A `write_off` changes the balance, but no revenue or tax. Two lines of the kind `share` pass a part of a night
    /// or an extra to another payer.
    #[serde(rename = "kind")]
    pub kind: models::FolioLineKind,
    /// Of a gift voucher or a tip, which is no revenue.
    #[serde(rename = "liability", skip_serializing_if = "Option::is_none")]
    pub liability: Option<models::Liability>,
    /// Counts the lines, from 1.
    #[serde(rename = "line_number")]
    pub line_number: i32,
    /// Of the reversal and the copy by which a charge has moved to another payer: the number of the charge's first
    /// line.
    #[serde(rename = "moved_from_line_number", skip_serializing_if = "Option::is_none")]
    pub moved_from_line_number: Option<i32>,
    /// `amount` without its taxes.
    #[serde(rename = "net_amount")]
    pub net_amount: i64,
    /// Of a tax: whether it is paid at the hotel, outside the reservation's `total`.
    #[serde(rename = "paid_at_hotel", skip_serializing_if = "Option::is_none")]
    pub paid_at_hotel: Option<bool>,
    /// Who pays the charge, or for whom the payment or refund is.
    #[serde(rename = "payer")]
    pub payer: models::Payer,
    /// The payment, of a payment, a refund or a chargeback.
    #[serde(rename = "payment_id", skip_serializing_if = "Option::is_none")]
    pub payment_id: Option<String>,
    /// When it was posted.
    #[serde(rename = "posted_at")]
    pub posted_at: String,
    /// Why staff has posted a discount, a waiver, a write-off or a reversal. Only for staff, and not in the list of a
    /// hotel's lines.
    #[serde(rename = "reason", skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// Of a discount, a waived fee or a share: its part of each line that it is for. Its `taxes` are those of these
    /// parts.
    #[serde(rename = "reduces", skip_serializing_if = "Option::is_none")]
    pub reduces: Option<Vec<models::FolioReduction>>,
    /// The reference with which it was posted.
    #[serde(rename = "reference", skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// Of the reversal and the new line by which a discount has followed a change of its charges, or a write-off has
    /// shrunk: the number of its first line. A share follows in the same way, and its positive line always has this
    /// number.
    #[serde(rename = "replaces_line_number", skip_serializing_if = "Option::is_none")]
    pub replaces_line_number: Option<i32>,
    /// The reservation. Only in the list of a hotel's lines, and from `getFolioLine`.
    #[serde(rename = "reservation_id", skip_serializing_if = "Option::is_none")]
    pub reservation_id: Option<String>,
    /// The number of the line that this one reverses.
    #[serde(rename = "reverses_line_number", skip_serializing_if = "Option::is_none")]
    pub reverses_line_number: Option<i32>,
    /// Of the reversal and the two parts by which a charge was split: the number of the charge's first line.
    #[serde(rename = "split_from_line_number", skip_serializing_if = "Option::is_none")]
    pub split_from_line_number: Option<i32>,
    /// The stay that it is for; absent if it is for the whole booking.
    #[serde(rename = "stay_id", skip_serializing_if = "Option::is_none")]
    pub stay_id: Option<String>,
    /// The taxes in `amount`.
    #[serde(rename = "taxes")]
    pub taxes: Vec<models::FolioTax>,
    /// The expense of a write-off. Only for staff.
    #[serde(rename = "write_off_kind", skip_serializing_if = "Option::is_none")]
    pub write_off_kind: Option<models::WriteOffKind>,
}

/// A charge that is not on the price list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct FolioLineCreate {
    /// With its tax, in minor units.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The text on the folio and on receipts.
    #[serde(rename = "description")]
    pub description: String,
    /// By default that of the folio's `routing`; for a discount, that of its lines. Naming one needs `billing:write`.
    #[serde(rename = "payer", skip_serializing_if = "Option::is_none")]
    pub payer: Option<models::Payer>,
    /// Your own name for the line, such as the number of a check. If you have posted it to this folio before, nothing
    /// is posted, and the response is the first line: also after its reversal, and after the guest has left.
    #[serde(rename = "reference", skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// The stay that it is for. By default the only one, or else the whole booking.
    #[serde(rename = "stay_id", skip_serializing_if = "Option::is_none")]
    pub stay_id: Option<String>,
    /// The rate of the tax in `amount`; 0 for none. Otherwise it must be that of a VAT or sales tax in the hotel's
    /// `taxes`; one that is due on no night has `"applies_to": "other"`.
    #[serde(rename = "tax_percent")]
    pub tax_percent: f64,
}

crate::values::open_enum! {
    /// The subject of a line.
    FolioLineKind {
        RoomNight = "room_night",
        Extra = "extra",
        Tax = "tax",
        Fee = "fee",
        Discount = "discount",
        Payment = "payment",
        Refund = "refund",
        Incidental = "incidental",
        PaidElsewhere = "paid_elsewhere",
        Chargeback = "chargeback",
        WriteOff = "write_off",
        Share = "share",
    }
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct FolioLinePage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::FolioLine>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// The part to split off a charge.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct FolioLineSplit {
    /// In minor units, with its taxes. It must be less than the line's `amount`.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The payer of this part; by default that of the line, but a night or an extra needs another. The rest keeps its
    /// payer.
    #[serde(rename = "payer", skip_serializing_if = "Option::is_none")]
    pub payer: Option<models::Payer>,
}

/// Charges to move to another payer.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct FolioLinesMove {
    /// A charge that has moved before can be named by any number that it has had.
    #[serde(rename = "line_numbers")]
    pub line_numbers: Vec<i32>,
    /// The new payer.
    #[serde(rename = "payer")]
    pub payer: models::Payer,
}

/// One change of a reservation added lines to its folio.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct FolioLinesPostedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::FolioEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// One payer's part of a folio.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct FolioPayer {
    /// The sum of the payer's lines; negative if the payer is owed money. A company's payments are on its account,
    /// not here.
    #[serde(rename = "balance")]
    pub balance: models::Balance,
    /// Who pays.
    #[serde(rename = "payer")]
    pub payer: models::Payer,
}

/// The share of one charge in a discount.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct FolioReduction {
    /// In minor units, with its taxes and with the sign of the discount.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The number of the charge's line.
    #[serde(rename = "line_number")]
    pub line_number: i32,
}

/// The payers of new charges. A `guest` is the guest of the charge's stay; the booker then pays the charges
/// without a stay.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct FolioRouting {
    /// Extras, incidentals, and taxes that are paid at the hotel.
    #[serde(rename = "other_charges")]
    pub other_charges: models::RoutingPayer,
    /// Nights with the taxes in their price. Fees and discounts go to the payer of the nights that they concern.
    #[serde(rename = "room_charges")]
    pub room_charges: models::RoutingPayer,
}

/// The payers of new charges.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct FolioRoutingCreate {
    /// Whether the charges that are on no valid invoice move to these payers too.
    #[serde(rename = "move_lines", skip_serializing_if = "Option::is_none")]
    pub move_lines: Option<bool>,
    /// Chosen extras, incidentals, and taxes that are paid at the hotel.
    #[serde(rename = "other_charges")]
    pub other_charges: models::RoutingPayer,
    /// Nights with the taxes in their price, and compulsory charges. Fees and discounts go to the payer of the nights
    /// that they concern.
    #[serde(rename = "room_charges")]
    pub room_charges: models::RoutingPayer,
}

/// A tax in a line of a folio.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct FolioTax {
    /// In minor units, with the sign of the line.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The kind of a tax.
    #[serde(rename = "kind")]
    pub kind: models::TaxKind,
    /// The name, as shown to guests.
    #[serde(rename = "name")]
    pub name: String,
    /// The rate. Absent for a tax with an amount for each person.
    #[serde(rename = "percent", skip_serializing_if = "Option::is_none")]
    pub percent: Option<f64>,
    /// The amount on which `percent` is due, in minor units.
    #[serde(rename = "taxable_amount", skip_serializing_if = "Option::is_none")]
    pub taxable_amount: Option<i64>,
}

/// An exemption from tourist tax.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct FolioTaxWaiverCreate {
    /// So many guests of the stay owe no tourist tax, with those of earlier waivers.
    #[serde(rename = "exempt_persons", skip_serializing_if = "Option::is_none")]
    pub exempt_persons: Option<i32>,
    /// By default that of the folio's `routing`; for a discount, that of its lines. Naming one needs `billing:write`.
    #[serde(rename = "payer", skip_serializing_if = "Option::is_none")]
    pub payer: Option<models::Payer>,
    /// Why they are exempt. Only staff reads it, and it is erased with the guest.
    #[serde(rename = "reason")]
    pub reason: String,
    /// Your own name for the line, such as the number of a check. If you have posted it to this folio before, nothing
    /// is posted, and the response is the first line: also after its reversal, and after the guest has left.
    #[serde(rename = "reference", skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// The stay that it is for. By default the only one, or else the whole booking.
    #[serde(rename = "stay_id", skip_serializing_if = "Option::is_none")]
    pub stay_id: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GetAdjustmentsCsvParams {
    /// The first day
    #[serde(rename = "from")]
    pub from: String,
    /// The last day, included
    #[serde(rename = "to")]
    pub to: String,
    /// Only those of this user or client
    #[serde(rename = "by", skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GetAriParams {
    /// The first night
    #[serde(rename = "from")]
    pub from: String,
    /// The last night, included
    #[serde(rename = "to")]
    pub to: String,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GetBillParams {
    /// `booker`, which is the default. For staff also the id of a stay, for its guest, or the id of a company
    #[serde(rename = "payer", skip_serializing_if = "Option::is_none")]
    pub payer: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GetBooksArchiveParams {
    /// The first day
    #[serde(rename = "from")]
    pub from: String,
    /// The last day, included
    #[serde(rename = "to")]
    pub to: String,
    /// Leaves out the PDFs of invoices, which take most of the time
    #[serde(rename = "without_pdfs", skip_serializing_if = "Option::is_none")]
    pub without_pdfs: Option<bool>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GetBooksParams {
    /// The first of the closed days; by default 30 days before `to`
    #[serde(rename = "from", skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// The last of the closed days; by default the last that is closed
    #[serde(rename = "to", skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GetCalendarParams {
    /// The first night
    #[serde(rename = "from")]
    pub from: String,
    /// The last night, included
    #[serde(rename = "to")]
    pub to: String,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GetCashDayParams {
    /// The business date; by default the present one
    #[serde(rename = "date", skip_serializing_if = "Option::is_none")]
    pub date: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GetClusterHistoryParams {
    /// Only samples from this instant on
    #[serde(rename = "since", skip_serializing_if = "Option::is_none")]
    pub since: Option<String>,
    /// Seconds that one sample is for. Of several measurements, it has the average of the rates, and otherwise the
    /// worst
    #[serde(rename = "step_seconds", skip_serializing_if = "Option::is_none")]
    pub step_seconds: Option<i32>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GetCompanyCommissionParams {
    /// The first date
    #[serde(rename = "from")]
    pub from: String,
    /// The last date, included; at most 731 days later
    #[serde(rename = "to")]
    pub to: String,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GetCompanyStatementParams {
    /// The first date
    #[serde(rename = "from")]
    pub from: String,
    /// The last date, included; at most 731 days later
    #[serde(rename = "to")]
    pub to: String,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GetHeadCountsParams {
    /// The date on which the night begins
    #[serde(rename = "date")]
    pub date: String,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GetHotelCalendarParams {
    /// The first night
    #[serde(rename = "from")]
    pub from: String,
    /// The last night, included
    #[serde(rename = "to")]
    pub to: String,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GetHotelReservationsCsvParams {
    /// The dates that `from` and `to` apply to: the arrival (the default), any night of the stay, or the day of the
    /// booking
    #[serde(rename = "date_type", skip_serializing_if = "Option::is_none")]
    pub date_type: Option<models::BookingDateType>,
    /// The first date
    #[serde(rename = "from", skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// The last date, included
    #[serde(rename = "to", skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    /// Only with this status
    #[serde(rename = "status", skip_serializing_if = "Option::is_none")]
    pub status: Option<models::ReservationStatus>,
    /// Only from `website`, `front_desk`, `partner`, `channel` or `import`, or from the channel with this name
    #[serde(rename = "source", skip_serializing_if = "Option::is_none")]
    pub source: Option<String>,
    /// Only of this company
    #[serde(rename = "company_id", skip_serializing_if = "Option::is_none")]
    pub company_id: Option<String>,
    /// Only pick-ups of this block
    #[serde(rename = "block_id", skip_serializing_if = "Option::is_none")]
    pub block_id: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GetJournalBeancountParams {
    /// The first day
    #[serde(rename = "from")]
    pub from: String,
    /// The last day, included
    #[serde(rename = "to")]
    pub to: String,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GetJournalCsvParams {
    /// The first day
    #[serde(rename = "from")]
    pub from: String,
    /// The last day, included
    #[serde(rename = "to")]
    pub to: String,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GetJournalDatevParams {
    /// The first day
    #[serde(rename = "from")]
    pub from: String,
    /// The last day, included
    #[serde(rename = "to")]
    pub to: String,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GetPaymentSettingsParams {
    /// The hotel that is paid, which may have a Stripe account of its own. Without it, the key is the server's.
    #[serde(rename = "hotel_id", skip_serializing_if = "Option::is_none")]
    pub hotel_id: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GetPerformanceReportCsvParams {
    /// The first night
    #[serde(rename = "from")]
    pub from: String,
    /// The last night, included
    #[serde(rename = "to")]
    pub to: String,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GetPerformanceReportParams {
    /// The first night
    #[serde(rename = "from")]
    pub from: String,
    /// The last night, included
    #[serde(rename = "to")]
    pub to: String,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GetRegisterCsvParams {
    /// The first date of arrival
    #[serde(rename = "from")]
    pub from: String,
    /// The last date of arrival, included
    #[serde(rename = "to")]
    pub to: String,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GetReportDocumentParams {
    /// The first night
    #[serde(rename = "from")]
    pub from: String,
    /// The last night, included
    #[serde(rename = "to")]
    pub to: String,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GetRoomCalendarParams {
    /// The feed of the portal that reads it, as in that feed's `calendar_url`
    #[serde(rename = "feed_id", skip_serializing_if = "Option::is_none")]
    pub feed_id: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GetSummaryReportCsvParams {
    /// The first night
    #[serde(rename = "from")]
    pub from: String,
    /// The last night, included
    #[serde(rename = "to")]
    pub to: String,
    /// The table. The default is `overview`
    #[serde(rename = "table", skip_serializing_if = "Option::is_none")]
    pub table: Option<models::ReportTable>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GetSummaryReportParams {
    /// The first night
    #[serde(rename = "from")]
    pub from: String,
    /// The last night, included
    #[serde(rename = "to")]
    pub to: String,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GetTapeChartParams {
    /// The first night
    #[serde(rename = "from")]
    pub from: String,
    /// The last night, included
    #[serde(rename = "to")]
    pub to: String,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GetTrialBalanceParams {
    /// The day at whose end the balances are taken; by default the open day so far
    #[serde(rename = "date", skip_serializing_if = "Option::is_none")]
    pub date: Option<String>,
}

crate::values::open_enum! {
    /// How a client can obtain tokens.
    GrantType {
        AuthorizationCode = "authorization_code",
        RefreshToken = "refresh_token",
        ClientCredentials = "client_credentials",
        UrnIetfParamsOauthGrantTypeDeviceCode = "urn:ietf:params:oauth:grant-type:device_code",
    }
}

/// A group that is left without a majority, or without a spare replica: one more failure would stop it.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GroupAtRisk {
    /// `reservations/0`
    #[serde(rename = "group")]
    pub group: String,
    /// Voters that could be reached then
    #[serde(rename = "live")]
    pub live: i32,
    /// Voters needed for a quorum then
    #[serde(rename = "needed")]
    pub needed: i32,
    /// Voters of the group then
    #[serde(rename = "voters")]
    pub voters: i32,
}

/// The result of the last check of a group. Small groups are checked daily, and large ones at least every 30 days
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GroupCheck {
    /// When it ended
    #[serde(rename = "at")]
    pub at: String,
    /// When the next check is due
    #[serde(rename = "next_at")]
    pub next_at: String,
    /// Skipped checks, with the reason, one line each
    #[serde(rename = "not_checked")]
    pub not_checked: Vec<String>,
    /// Number of rows that were read on a replica. The pause until the next check grows with it
    #[serde(rename = "rows")]
    pub rows: i64,
    /// Violated invariants, damaged replicas, and differences between replicas, one line each
    #[serde(rename = "violations")]
    pub violations: Vec<String>,
}

/// A request to recover a group.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GroupRecover {
    /// Confirms that entries which this replica does not have are lost permanently: must be true
    #[serde(rename = "accept_data_loss")]
    pub accept_data_loss: bool,
    /// Whether to recover from this replica although another one that can be reached has more log entries
    #[serde(rename = "force", skip_serializing_if = "Option::is_none")]
    pub force: Option<bool>,
    /// The node whose replica becomes the only voter
    #[serde(rename = "on")]
    pub on: String,
}

crate::values::open_enum! {
    /// The state of a group.
    GroupState {
        Healthy = "healthy",
        Degraded = "degraded",
        Unavailable = "unavailable",
    }
}

/// The guest of a new reservation.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Guest {
    /// The email address, to which the confirmation and the receipt are sent.
    #[serde(rename = "email")]
    pub email: String,
    /// The language of mails and documents, a tag of BCP 47 such as `ja` or `en-US`. English without one, and for
    /// languages that have no texts. The header `Accept-Language` does not change it.
    #[serde(rename = "language", skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// The full name, as on the passport.
    #[serde(rename = "name")]
    pub name: String,
    /// The phone number for the hotel, with country code. It may have an extension: `+1 555 0100 ext. 12`.
    #[serde(rename = "phone", skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
}

/// The record of a guest was added.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GuestCreatedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::GuestEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// The record of a guest was erased, or its only reservation has another guest now.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GuestDeletedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::GuestEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// The object after the event.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GuestEventData {
    /// The record of a guest, without its details.
    #[serde(rename = "object")]
    pub object: models::EventGuest,
}

/// A guest in a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GuestItem {
    /// Street and number.
    #[serde(rename = "address", skip_serializing_if = "Option::is_none")]
    pub address: Option<String>,
    /// With `in_register`: the date of birth, if the register has it.
    #[serde(rename = "born_on", skip_serializing_if = "Option::is_none")]
    pub born_on: Option<String>,
    /// The city, town or village.
    #[serde(rename = "city", skip_serializing_if = "Option::is_none")]
    pub city: Option<String>,
    /// The country of residence (ISO 3166-1 alpha-2).
    #[serde(rename = "country", skip_serializing_if = "Option::is_none")]
    pub country: Option<String>,
    /// With `updated_since`: true if the record was erased, merged, or removed with its last reservation. Delete your
    /// copy.
    #[serde(rename = "deleted", skip_serializing_if = "Option::is_none")]
    pub deleted: Option<bool>,
    /// The email address.
    #[serde(rename = "email", skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// `gue_…`
    #[serde(rename = "id")]
    pub id: String,
    /// The guest's language (such as `de` or `pt-PT`).
    #[serde(rename = "language", skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// With `deleted`: the record that it was merged into.
    #[serde(rename = "merged_into_id", skip_serializing_if = "Option::is_none")]
    pub merged_into_id: Option<String>,
    /// The full name. Absent only if the record is `deleted`.
    #[serde(rename = "name", skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The phone number.
    #[serde(rename = "phone", skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
    /// The postcode.
    #[serde(rename = "postcode", skip_serializing_if = "Option::is_none")]
    pub postcode: Option<String>,
    /// With `in_register`: the reservation of the person's latest stay.
    #[serde(rename = "reservation_id", skip_serializing_if = "Option::is_none")]
    pub reservation_id: Option<String>,
    /// When the record was last changed, or deleted. Absent with `in_register`.
    #[serde(rename = "updated_at", skip_serializing_if = "Option::is_none")]
    pub updated_at: Option<String>,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GuestItemPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::GuestItem>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// The second record of a guest.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GuestMerge {
    /// The record that ends.
    #[serde(rename = "duplicate_id")]
    pub duplicate_id: String,
}

/// The record of a guest was a duplicate, and is now a part of another one.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GuestMergedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::GuestEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// A note about a guest.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GuestNote {
    /// When it was written.
    #[serde(rename = "at")]
    pub at: String,
    /// The user or client that wrote it.
    #[serde(rename = "by")]
    pub by: String,
    /// Identifies it among the notes about the guest.
    #[serde(rename = "id")]
    pub id: String,
    /// The note.
    #[serde(rename = "text")]
    pub text: String,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GuestNotePage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::GuestNote>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// A guest of a hotel. Reservations refer to it, and keep the contact details with which they were made.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GuestRecord {
    /// Street and number.
    #[serde(rename = "address", skip_serializing_if = "Option::is_none")]
    pub address: Option<String>,
    /// The city, town or village.
    #[serde(rename = "city", skip_serializing_if = "Option::is_none")]
    pub city: Option<String>,
    /// The country of residence (ISO 3166-1 alpha-2).
    #[serde(rename = "country", skip_serializing_if = "Option::is_none")]
    pub country: Option<String>,
    /// The email address. Reservations with it and this name get this guest.
    #[serde(rename = "email", skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// `gue_…`
    #[serde(rename = "id")]
    pub id: String,
    /// The guest's language (such as `de` or `pt-PT`).
    #[serde(rename = "language", skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// The full name.
    #[serde(rename = "name")]
    pub name: String,
    /// The phone number.
    #[serde(rename = "phone", skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
    /// The postcode.
    #[serde(rename = "postcode", skip_serializing_if = "Option::is_none")]
    pub postcode: Option<String>,
    /// When it was last changed.
    #[serde(rename = "updated_at")]
    pub updated_at: String,
}

/// A guest of a hotel. Reservations refer to it, and keep the contact details with which they were made.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GuestRecordCreate {
    /// Street and number.
    #[serde(rename = "address", skip_serializing_if = "Option::is_none")]
    pub address: Option<String>,
    /// The city, town or village.
    #[serde(rename = "city", skip_serializing_if = "Option::is_none")]
    pub city: Option<String>,
    /// The country of residence (ISO 3166-1 alpha-2).
    #[serde(rename = "country", skip_serializing_if = "Option::is_none")]
    pub country: Option<String>,
    /// The email address. Reservations with it and this name get this guest.
    #[serde(rename = "email", skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The guest's language (such as `de` or `pt-PT`).
    #[serde(rename = "language", skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// The full name.
    #[serde(rename = "name")]
    pub name: String,
    /// The phone number.
    #[serde(rename = "phone", skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
    /// The postcode.
    #[serde(rename = "postcode", skip_serializing_if = "Option::is_none")]
    pub postcode: Option<String>,
}

/// Changes. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GuestRecordUpdate {
    /// Street and number.
    #[serde(rename = "address", skip_serializing_if = "Option::is_none")]
    pub address: Option<Option<String>>,
    /// The city, town or village.
    #[serde(rename = "city", skip_serializing_if = "Option::is_none")]
    pub city: Option<Option<String>>,
    /// The country of residence (ISO 3166-1 alpha-2).
    #[serde(rename = "country", skip_serializing_if = "Option::is_none")]
    pub country: Option<Option<String>>,
    /// The email address. Reservations with it and this name get this guest.
    #[serde(rename = "email", skip_serializing_if = "Option::is_none")]
    pub email: Option<Option<String>>,
    /// The guest's language (such as `de` or `pt-PT`).
    #[serde(rename = "language", skip_serializing_if = "Option::is_none")]
    pub language: Option<Option<String>>,
    /// The full name.
    #[serde(rename = "name", skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The phone number.
    #[serde(rename = "phone", skip_serializing_if = "Option::is_none")]
    pub phone: Option<Option<String>>,
    /// The postcode.
    #[serde(rename = "postcode", skip_serializing_if = "Option::is_none")]
    pub postcode: Option<Option<String>>,
}

/// The access token of a guest without an account.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GuestToken {
    /// The value for `Authorization: Bearer`. Keep it for as long as the page shows the booking: another token cannot
    /// read that.
    #[serde(rename = "access_token")]
    pub access_token: String,
    /// Its lifetime in seconds.
    #[serde(rename = "expires_in")]
    pub expires_in: i64,
}

/// A guest's token to create.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GuestTokenCreate {
    /// The hotel at which it books.
    #[serde(rename = "hotel_id")]
    pub hotel_id: String,
}

/// Changes to the guest's details. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GuestUpdate {
    /// The country of residence (ISO 3166-1 alpha-2), for statistics; null removes it.
    #[serde(rename = "country", skip_serializing_if = "Option::is_none")]
    pub country: Option<Option<String>>,
    /// The mail address.
    #[serde(rename = "email", skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The language of mails and documents, a tag of BCP 47 such as `ja`.
    #[serde(rename = "language", skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// First and last name.
    #[serde(rename = "name", skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The phone number, for the hotel; null removes it.
    #[serde(rename = "phone", skip_serializing_if = "Option::is_none")]
    pub phone: Option<Option<String>>,
}

/// A guest's details or notes changed, or a duplicate was merged into the record.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct GuestUpdatedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::GuestEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// The guests of one stay on one night.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HeadCount {
    /// The number of adults.
    #[serde(rename = "adults")]
    pub adults: i32,
    /// With infants.
    #[serde(rename = "child_count")]
    pub child_count: i32,
    /// One for each infant, up to the number that the room type has.
    #[serde(rename = "cots")]
    pub cots: i32,
    /// Whether it is their last night.
    #[serde(rename = "departs")]
    pub departs: bool,
    /// Those that were chosen by the night, such as breakfast.
    #[serde(rename = "extras")]
    pub extras: Vec<models::HeadCountExtra>,
    /// Only with `reservations:read`.
    #[serde(rename = "guest_name", skip_serializing_if = "Option::is_none")]
    pub guest_name: Option<String>,
    /// The meals in their rate.
    #[serde(rename = "meal_plan", skip_serializing_if = "Option::is_none")]
    pub meal_plan: Option<models::MealPlan>,
    /// The special requests of the booking. Only with `reservations:read`.
    #[serde(rename = "requests", skip_serializing_if = "Option::is_none")]
    pub requests: Option<String>,
    /// Absent if the stay has no room.
    #[serde(rename = "room_id", skip_serializing_if = "Option::is_none")]
    pub room_id: Option<String>,
    /// The name under which the room was booked.
    #[serde(rename = "room_type_name")]
    pub room_type_name: String,
    /// That of the stay.
    #[serde(rename = "status")]
    pub status: models::StayStatus,
    /// Only with `reservations:read`.
    #[serde(rename = "stay_id", skip_serializing_if = "Option::is_none")]
    pub stay_id: Option<String>,
}

/// An extra on one night.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HeadCountExtra {
    /// Its name.
    #[serde(rename = "name")]
    pub name: String,
    /// How many of it.
    #[serde(rename = "quantity")]
    pub quantity: i32,
}

/// The people in a hotel on one night.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HeadCounts {
    /// One for each stay, whether or not its guests have arrived.
    #[serde(rename = "stays")]
    pub stays: Vec<models::HeadCount>,
}

/// An entry in the history of a reservation.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HistoryEntry {
    /// When it happened.
    #[serde(rename = "at")]
    pub at: String,
    /// Who did it: a user, a client, a guest's session or the bearer of the secret link. Absent if a service or a
    /// timer did it.
    #[serde(rename = "by", skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
    /// The name that the hotel keeps for that user.
    #[serde(rename = "by_name", skip_serializing_if = "Option::is_none")]
    pub by_name: Option<String>,
    /// The total that the reservation would have had without that agreement.
    #[serde(rename = "list_total", skip_serializing_if = "Option::is_none")]
    pub list_total: Option<models::Balance>,
    /// The email that staff has written.
    #[serde(rename = "sent_message", skip_serializing_if = "Option::is_none")]
    pub sent_message: Option<models::ReservationMessage>,
    /// The room, if it happened to one of several, or if a line was posted to one.
    #[serde(rename = "stay_id", skip_serializing_if = "Option::is_none")]
    pub stay_id: Option<String>,
    /// The text of a note, the reason for an override, or the description of a line.
    #[serde(rename = "text", skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// The total that staff has agreed.
    #[serde(rename = "total", skip_serializing_if = "Option::is_none")]
    pub total: Option<models::Balance>,
    /// The event, as in `timeline` of the reservation; `note` for a note; `message` for an email of staff;
    /// `restrictions_overridden`, `price_agreed`, `line_posted`, `line_moved` and `line_split`.
    #[serde(rename = "what")]
    pub what: String,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HistoryEntryPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::HistoryEntry>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

crate::values::open_enum! {
    /// The next step of a hold.
    HoldStep {
        Payment = "payment",
        Card = "card",
        EmailCode = "email_code",
        Confirmation = "confirmation",
    }
}

/// A hotel.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Hotel {
    /// Whether existing reservations keep their totals when an added tax changes. Their prices then fall or rise
    /// instead.
    #[serde(rename = "absorbs_tax_changes")]
    pub absorbs_tax_changes: bool,
    /// The numbers of the journal's accounts, and the details for DATEV.
    #[serde(rename = "accounting")]
    pub accounting: models::Accounting,
    /// The features that the hotel may use although its country requires a certified system, which Auberge is not. In
    /// such a country, `cash_payments` and `invoicing` are off without an entry, and turning them on is refused. With
    /// one, that is recorded in the security log. A change of the country clears the list. Omitted if it is empty.
    #[serde(rename = "acknowledged_uncertified", skip_serializing_if = "Option::is_none")]
    pub acknowledged_uncertified: Option<Vec<models::FiscalFeature>>,
    /// Whether the hotel can be booked.
    #[serde(rename = "active")]
    pub active: bool,
    /// Street and number, as far as known.
    #[serde(rename = "address")]
    pub address: String,
    /// Identifiers such as `wifi` and `pool`, sorted.
    #[serde(rename = "amenities")]
    pub amenities: Vec<String>,
    /// Whether the coordinates are only those of a town nearby. Guests then see no pin and no distance. An import
    /// with other coordinates does not keep it.
    #[serde(rename = "approximate_position")]
    pub approximate_position: bool,
    /// The items that staff posts to bills, in the order of their buttons at the desk. Omitted if there are none.
    #[serde(rename = "articles", skip_serializing_if = "Option::is_none")]
    pub articles: Option<Vec<models::Article>>,
    /// The cancellation policies that rate plans can choose by name.
    #[serde(rename = "cancellation_policies")]
    pub cancellation_policies: Vec<models::NamedCancellationRule>,
    /// The most incidentals of a stay that its saved card is charged, in minor units. Absent: the price of one of its
    /// nights.
    #[serde(rename = "card_incidentals_max_amount", skip_serializing_if = "Option::is_none")]
    pub card_incidentals_max_amount: Option<i64>,
    /// Whether staff can record payments in cash. It starts off in some countries: see `acknowledged_uncertified`.
    #[serde(rename = "cash_payments")]
    pub cash_payments: models::CashPayments,
    /// The step to which cash is rounded, in minor units: 5 for CHF 0.05. The difference is written off. Absent: cash
    /// is not rounded.
    #[serde(rename = "cash_step_amount", skip_serializing_if = "Option::is_none")]
    pub cash_step_amount: Option<i64>,
    /// When check-in begins, in local time. Cancellation deadlines are counted back from it, and no-shows are
    /// recorded from it on.
    #[serde(rename = "check_in_time")]
    pub check_in_time: String,
    /// When check-out ends, in local time.
    #[serde(rename = "check_out_time")]
    pub check_out_time: String,
    /// The name of the city, town or village. Any place is accepted.
    #[serde(rename = "city")]
    pub city: String,
    /// The colour of its pages, mails and documents.
    #[serde(rename = "colour", skip_serializing_if = "Option::is_none")]
    pub colour: Option<String>,
    /// ISO 3166-1 alpha-2.
    #[serde(rename = "country")]
    pub country: String,
    /// The currency of all its prices (ISO 4217).
    #[serde(rename = "currency")]
    pub currency: String,
    /// When the business day ends, in local time, before noon. Until then staff can sell the running night, and undo
    /// the day's actions.
    #[serde(rename = "day_end_time")]
    pub day_end_time: String,
    /// Plain text.
    #[serde(rename = "description")]
    pub description: String,
    /// The address for mails to the hotel.
    #[serde(rename = "email", skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The local time at which the emergency list is mailed to `email` each day. Absent: it is not mailed. Setting
    /// it, or changing `email` while it is set, needs `reservations:read`. Only its staff is shown it.
    #[serde(rename = "emergency_list_time", skip_serializing_if = "Option::is_none")]
    pub emergency_list_time: Option<String>,
    /// The services that guests can add to a stay, and the compulsory charges.
    #[serde(rename = "extras")]
    pub extras: Vec<models::Extra>,
    /// The settings of the guest register.
    #[serde(rename = "guest_register")]
    pub guest_register: models::RegisterSettings,
    /// Its id, which follows from the reference.
    #[serde(rename = "id")]
    pub id: String,
    /// The settings for invoices. Issued invoices do not change with them.
    #[serde(rename = "invoicing")]
    pub invoicing: models::Invoicing,
    /// The language of its own texts and of emails to it (such as `de` or `pt-PT`). Bookings by staff have it by
    /// default.
    #[serde(rename = "language", skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// Degrees north.
    #[serde(rename = "latitude")]
    pub latitude: f64,
    /// Degrees east.
    #[serde(rename = "longitude")]
    pub longitude: f64,
    /// Its own texts for emails to guests, by language. They can contain door codes, so only its staff is shown them.
    #[serde(rename = "mail_texts", skip_serializing_if = "Option::is_none")]
    pub mail_texts: Option<Vec<models::MailTexts>>,
    /// Whether cards that staff enters at the desk are flagged as mail or telephone orders (MOTO), which need no 3-D
    /// Secure. Stripe's support has to enable that for the account.
    #[serde(rename = "moto", skip_serializing_if = "Option::is_none")]
    pub moto: Option<bool>,
    /// The name that guests see.
    #[serde(rename = "name")]
    pub name: String,
    /// The payment methods that it takes beside `cash`, `card_terminal` and `bank_transfer`. Omitted if there are
    /// none.
    #[serde(rename = "payment_methods", skip_serializing_if = "Option::is_none")]
    pub payment_methods: Option<Vec<models::NamedMethod>>,
    /// The payment terms that rate plans can choose by name.
    #[serde(rename = "payment_terms")]
    pub payment_terms: Vec<models::NamedPaymentRule>,
    /// The phone number for guests, with country code.
    #[serde(rename = "phone", skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
    /// HTTPS URLs of photos. Without photos, pages show a generated picture.
    #[serde(rename = "photos")]
    pub photos: Vec<String>,
    /// The postcode. An import with another city does not keep it.
    #[serde(rename = "postcode", skip_serializing_if = "Option::is_none")]
    pub postcode: Option<String>,
    /// The promotion codes. Omitted if there are none, and without the scope `promotions:read`.
    #[serde(rename = "promotions", skip_serializing_if = "Option::is_none")]
    pub promotions: Option<Vec<models::Promotion>>,
    /// The rating by guests, 0 to 10; 0 without a rating.
    #[serde(rename = "rating")]
    pub rating: f64,
    /// Your own reference of the hotel.
    #[serde(rename = "reference")]
    pub reference: String,
    /// The region or island, by which guests can search. An import with another city does not keep it.
    #[serde(rename = "region", skip_serializing_if = "Option::is_none")]
    pub region: Option<String>,
    /// The room types.
    #[serde(rename = "room_types")]
    pub room_types: Vec<models::HotelRoomType>,
    /// The seasons for which rate plans can have prices. Entries with the same name are periods of one season.
    #[serde(rename = "seasons")]
    pub seasons: Vec<models::Season>,
    /// 0 (none) to 5.
    #[serde(rename = "stars")]
    pub stars: i32,
    /// Only in the response to a change with `dry_run`.
    #[serde(rename = "tax_change", skip_serializing_if = "Option::is_none")]
    pub tax_change: Option<models::TaxChangePreview>,
    /// The taxes and service charges in percent: at most 10 on nights, and those for extras and posted charges. The
    /// tax of an extra is added if the list lacks it.
    #[serde(rename = "taxes")]
    pub taxes: Vec<models::TaxRule>,
    /// IANA name. All local dates and deadlines of the hotel are in this time zone.
    #[serde(rename = "time_zone")]
    pub time_zone: String,
    /// Taxes with an amount for each person and night.
    #[serde(rename = "tourist_taxes")]
    pub tourist_taxes: Vec<models::TouristTax>,
    /// Guests who book at least so many days ahead can pay their deposit within these days, by transfer to the IBAN
    /// in `invoicing`. Absent: only staff can agree to a transfer, within 7 days by default.
    #[serde(rename = "transfer_days", skip_serializing_if = "Option::is_none")]
    pub transfer_days: Option<i32>,
    /// Its texts in other languages, with at most 100,000 characters together.
    #[serde(rename = "translations")]
    pub translations: Vec<models::Translation>,
    /// The percentage of its rooms on a night that visitors can book with neither a payment nor a card. Absent: the
    /// server's setting of this name, 50 by default. Raising it needs a recent sign-in. Only its staff is shown it.
    #[serde(rename = "unguaranteed_rooms_percent", skip_serializing_if = "Option::is_none")]
    pub unguaranteed_rooms_percent: Option<i32>,
    /// When it was last changed.
    #[serde(rename = "updated_at")]
    pub updated_at: String,
    /// The VAT id, or another tax number, for invoices and receipts.
    #[serde(rename = "vat_id", skip_serializing_if = "Option::is_none")]
    pub vat_id: Option<String>,
    /// Whether the fees for cancellations, no-shows, changes and early departures contain the VAT of the nights that
    /// they replace. Their amount is the same without it. It applies to the fees that are posted from then on.
    #[serde(rename = "vat_on_fees")]
    pub vat_on_fees: bool,
    /// Values of the location that do not fit the coordinates. Omitted if there are none.
    #[serde(rename = "warnings", skip_serializing_if = "Option::is_none")]
    pub warnings: Option<Vec<models::HotelWarning>>,
    /// The origins of its own sites, such as `https://www.inn.example`. Their pages can get a guest's token, and book
    /// with it. Omitted if there are none.
    #[serde(rename = "website_origins", skip_serializing_if = "Option::is_none")]
    pub website_origins: Option<Vec<String>>,
    /// Whether nights for which `taxes` has no VAT are meant to have none. Otherwise such nights are a task, and get
    /// no automatic invoice.
    #[serde(rename = "without_vat", skip_serializing_if = "Option::is_none")]
    pub without_vat: Option<bool>,
}

/// Changes to the calendars of a hotel: at most 5,000 updates.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelCalendarUpdate {
    /// The room types that change.
    #[serde(rename = "room_types")]
    pub room_types: Vec<models::RoomTypeCalendarUpdate>,
}

/// A client to create for one hotel.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelClientCreate {
    /// The name that the hotel's logs show for its actions.
    #[serde(rename = "name")]
    pub name: String,
    /// Its scopes, separated by spaces: `hotel:manage`, any that this includes, `staff:read`, `reservations:write` or
    /// `payments:write`.
    #[serde(rename = "scope")]
    pub scope: String,
}

/// A hotel, with the members of an import line.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelCreate {
    /// Whether existing reservations keep their totals when an added tax changes. Their prices then fall or rise
    /// instead. An import that lacks it keeps the stored value.
    #[serde(rename = "absorbs_tax_changes", skip_serializing_if = "Option::is_none")]
    pub absorbs_tax_changes: Option<bool>,
    /// The numbers of the journal's accounts, and the details for DATEV. An import that lacks it keeps the stored
    /// value.
    #[serde(rename = "accounting", skip_serializing_if = "Option::is_none")]
    pub accounting: Option<models::Accounting>,
    /// The features that the hotel may use although its country requires a certified system, which Auberge is not. In
    /// such a country, `cash_payments` and `invoicing` are off without an entry, and turning them on is refused. With
    /// one, that is recorded in the security log. A change of the country clears the list. Omitted if it is empty. An
    /// import that lacks it keeps the stored value.
    #[serde(rename = "acknowledged_uncertified", skip_serializing_if = "Option::is_none")]
    pub acknowledged_uncertified: Option<Vec<models::FiscalFeature>>,
    /// Whether the hotel can be booked.
    #[serde(rename = "active", skip_serializing_if = "Option::is_none")]
    pub active: Option<bool>,
    /// Street and number, as far as known.
    #[serde(rename = "address", skip_serializing_if = "Option::is_none")]
    pub address: Option<String>,
    /// Identifiers such as `wifi` and `pool`, sorted.
    #[serde(rename = "amenities", skip_serializing_if = "Option::is_none")]
    pub amenities: Option<Vec<String>>,
    /// Whether the coordinates are only those of a town nearby. Guests then see no pin and no distance. An import
    /// with other coordinates does not keep it. An import that lacks it keeps the stored value.
    #[serde(rename = "approximate_position", skip_serializing_if = "Option::is_none")]
    pub approximate_position: Option<bool>,
    /// The items that staff posts to bills, in the order of their buttons at the desk. Omitted if there are none. An
    /// import that lacks it keeps the stored value.
    #[serde(rename = "articles", skip_serializing_if = "Option::is_none")]
    pub articles: Option<Vec<models::ArticleCreate>>,
    /// The cancellation policies that rate plans can choose by name. An import that lacks it keeps the stored value.
    #[serde(rename = "cancellation_policies", skip_serializing_if = "Option::is_none")]
    pub cancellation_policies: Option<Vec<models::NamedCancellationRule>>,
    /// The most incidentals of a stay that its saved card is charged, in minor units. Absent: the price of one of its
    /// nights. An import that lacks it keeps the stored value.
    #[serde(rename = "card_incidentals_max_amount", skip_serializing_if = "Option::is_none")]
    pub card_incidentals_max_amount: Option<i64>,
    /// Whether staff can record payments in cash. It starts off in some countries: see `acknowledged_uncertified`. An
    /// import that lacks it keeps the stored value.
    #[serde(rename = "cash_payments", skip_serializing_if = "Option::is_none")]
    pub cash_payments: Option<models::CashPayments>,
    /// The step to which cash is rounded, in minor units: 5 for CHF 0.05. The difference is written off. Absent: cash
    /// is not rounded. An import that lacks it keeps the stored value.
    #[serde(rename = "cash_step_amount", skip_serializing_if = "Option::is_none")]
    pub cash_step_amount: Option<i64>,
    /// When check-in begins, in local time. Cancellation deadlines are counted back from it, and no-shows are
    /// recorded from it on. An import that lacks it keeps the stored value.
    #[serde(rename = "check_in_time", skip_serializing_if = "Option::is_none")]
    pub check_in_time: Option<String>,
    /// When check-out ends, in local time. An import that lacks it keeps the stored value.
    #[serde(rename = "check_out_time", skip_serializing_if = "Option::is_none")]
    pub check_out_time: Option<String>,
    /// The name of the city, town or village. Any place is accepted.
    #[serde(rename = "city")]
    pub city: String,
    /// The colour of its pages, mails and documents. An import that lacks it keeps the stored value.
    #[serde(rename = "colour", skip_serializing_if = "Option::is_none")]
    pub colour: Option<String>,
    /// ISO 3166-1 alpha-2.
    #[serde(rename = "country")]
    pub country: String,
    /// The currency of all its prices (ISO 4217).
    #[serde(rename = "currency")]
    pub currency: String,
    /// When the business day ends, in local time, before noon. Until then staff can sell the running night, and undo
    /// the day's actions. An import that lacks it keeps the stored value.
    #[serde(rename = "day_end_time", skip_serializing_if = "Option::is_none")]
    pub day_end_time: Option<String>,
    /// Plain text.
    #[serde(rename = "description", skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    /// The address for mails to the hotel.
    #[serde(rename = "email", skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The local time at which the emergency list is mailed to `email` each day. Absent: it is not mailed. Setting
    /// it, or changing `email` while it is set, needs `reservations:read`. Only its staff is shown it. An import that
    /// lacks it keeps the stored value.
    #[serde(rename = "emergency_list_time", skip_serializing_if = "Option::is_none")]
    pub emergency_list_time: Option<String>,
    /// The services that guests can add to a stay, and the compulsory charges. An import that lacks it keeps the
    /// stored value.
    #[serde(rename = "extras", skip_serializing_if = "Option::is_none")]
    pub extras: Option<Vec<models::ExtraCreate>>,
    /// The settings of the guest register. An import that lacks it keeps the stored value.
    #[serde(rename = "guest_register", skip_serializing_if = "Option::is_none")]
    pub guest_register: Option<models::RegisterSettings>,
    /// The settings for invoices. Issued invoices do not change with them. An import that lacks it keeps the stored
    /// value.
    #[serde(rename = "invoicing", skip_serializing_if = "Option::is_none")]
    pub invoicing: Option<models::Invoicing>,
    /// The language of its own texts and of emails to it (such as `de` or `pt-PT`). Bookings by staff have it by
    /// default. An import that lacks it keeps the stored value.
    #[serde(rename = "language", skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// Degrees north.
    #[serde(rename = "latitude")]
    pub latitude: f64,
    /// Degrees east.
    #[serde(rename = "longitude")]
    pub longitude: f64,
    /// Its own texts for emails to guests, by language. They can contain door codes, so only its staff is shown them.
    /// An import that lacks it keeps the stored value.
    #[serde(rename = "mail_texts", skip_serializing_if = "Option::is_none")]
    pub mail_texts: Option<Vec<models::MailTexts>>,
    /// Whether cards that staff enters at the desk are flagged as mail or telephone orders (MOTO), which need no 3-D
    /// Secure. Stripe's support has to enable that for the account. An import that lacks it keeps the stored value.
    #[serde(rename = "moto", skip_serializing_if = "Option::is_none")]
    pub moto: Option<bool>,
    /// The name that guests see.
    #[serde(rename = "name")]
    pub name: String,
    /// The payment methods that it takes beside `cash`, `card_terminal` and `bank_transfer`. Omitted if there are
    /// none. An import that lacks it keeps the stored value.
    #[serde(rename = "payment_methods", skip_serializing_if = "Option::is_none")]
    pub payment_methods: Option<Vec<models::NamedMethod>>,
    /// The payment terms that rate plans can choose by name. An import that lacks it keeps the stored value.
    #[serde(rename = "payment_terms", skip_serializing_if = "Option::is_none")]
    pub payment_terms: Option<Vec<models::NamedPaymentRule>>,
    /// The phone number for guests, with country code. An import that lacks it keeps the stored value.
    #[serde(rename = "phone", skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
    /// HTTPS URLs of photos. Without photos, pages show a generated picture.
    #[serde(rename = "photos", skip_serializing_if = "Option::is_none")]
    pub photos: Option<Vec<String>>,
    /// The postcode. An import with another city does not keep it. An import that lacks it keeps the stored value.
    #[serde(rename = "postcode", skip_serializing_if = "Option::is_none")]
    pub postcode: Option<String>,
    /// The promotion codes. Omitted if there are none, and without the scope `promotions:read`. An import that lacks
    /// it keeps the stored value.
    #[serde(rename = "promotions", skip_serializing_if = "Option::is_none")]
    pub promotions: Option<Vec<models::Promotion>>,
    /// The rating by guests, 0 to 10; 0 without a rating.
    #[serde(rename = "rating", skip_serializing_if = "Option::is_none")]
    pub rating: Option<f64>,
    /// Your own reference of the hotel.
    #[serde(rename = "reference")]
    pub reference: String,
    /// The region or island, by which guests can search. An import with another city does not keep it. An import that
    /// lacks it keeps the stored value.
    #[serde(rename = "region", skip_serializing_if = "Option::is_none")]
    pub region: Option<String>,
    /// The room types.
    #[serde(rename = "room_types")]
    pub room_types: Vec<models::HotelRoomTypeCreate>,
    /// The seasons for which rate plans can have prices. Entries with the same name are periods of one season. An
    /// import that lacks it keeps the stored value.
    #[serde(rename = "seasons", skip_serializing_if = "Option::is_none")]
    pub seasons: Option<Vec<models::Season>>,
    /// 0 (none) to 5.
    #[serde(rename = "stars", skip_serializing_if = "Option::is_none")]
    pub stars: Option<i32>,
    /// The taxes and service charges in percent: at most 10 on nights, and those for extras and posted charges. The
    /// tax of an extra is added if the list lacks it.
    #[serde(rename = "taxes", skip_serializing_if = "Option::is_none")]
    pub taxes: Option<Vec<models::TaxRule>>,
    /// IANA name. All local dates and deadlines of the hotel are in this time zone.
    #[serde(rename = "time_zone")]
    pub time_zone: String,
    /// Taxes with an amount for each person and night. An import that lacks it keeps the stored value.
    #[serde(rename = "tourist_taxes", skip_serializing_if = "Option::is_none")]
    pub tourist_taxes: Option<Vec<models::TouristTax>>,
    /// Guests who book at least so many days ahead can pay their deposit within these days, by transfer to the IBAN
    /// in `invoicing`. Absent: only staff can agree to a transfer, within 7 days by default. An import that lacks it
    /// keeps the stored value.
    #[serde(rename = "transfer_days", skip_serializing_if = "Option::is_none")]
    pub transfer_days: Option<i32>,
    /// Its texts in other languages, with at most 100,000 characters together. An import that lacks it keeps the
    /// stored value.
    #[serde(rename = "translations", skip_serializing_if = "Option::is_none")]
    pub translations: Option<Vec<models::Translation>>,
    /// The percentage of its rooms on a night that visitors can book with neither a payment nor a card. Absent: the
    /// server's setting of this name, 50 by default. Raising it needs a recent sign-in. Only its staff is shown it.
    /// An import that lacks it keeps the stored value.
    #[serde(rename = "unguaranteed_rooms_percent", skip_serializing_if = "Option::is_none")]
    pub unguaranteed_rooms_percent: Option<i32>,
    /// The VAT id, or another tax number, for invoices and receipts. An import that lacks it keeps the stored value.
    #[serde(rename = "vat_id", skip_serializing_if = "Option::is_none")]
    pub vat_id: Option<String>,
    /// Whether the fees for cancellations, no-shows, changes and early departures contain the VAT of the nights that
    /// they replace. Their amount is the same without it. It applies to the fees that are posted from then on. An
    /// import that lacks it keeps the stored value.
    #[serde(rename = "vat_on_fees", skip_serializing_if = "Option::is_none")]
    pub vat_on_fees: Option<bool>,
    /// The origins of its own sites, such as `https://www.inn.example`. Their pages can get a guest's token, and book
    /// with it. Omitted if there are none. An import that lacks it keeps the stored value.
    #[serde(rename = "website_origins", skip_serializing_if = "Option::is_none")]
    pub website_origins: Option<Vec<String>>,
    /// Whether nights for which `taxes` has no VAT are meant to have none. Otherwise such nights are a task, and get
    /// no automatic invoice. An import that lacks it keeps the stored value.
    #[serde(rename = "without_vat", skip_serializing_if = "Option::is_none")]
    pub without_vat: Option<bool>,
}

/// A hotel was added.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelCreatedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::HotelEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// The object after the event.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelEventData {
    /// A hotel, without its details.
    #[serde(rename = "object")]
    pub object: models::EventHotel,
}

/// A hotel in a list. If the request has dates, it includes the cheapest offer.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelItem {
    /// The street and number.
    #[serde(rename = "address")]
    pub address: String,
    /// The amenities, such as `wifi`, in alphabetical order.
    #[serde(rename = "amenities")]
    pub amenities: Vec<String>,
    /// Whether the coordinates and the distance are only those of a town nearby. If so, show neither a pin nor a
    /// distance.
    #[serde(rename = "approximate_position")]
    pub approximate_position: bool,
    /// The cheapest offer. Omitted if the request has no dates.
    #[serde(rename = "cheapest_offer", skip_serializing_if = "Option::is_none")]
    pub cheapest_offer: Option<models::CheapestOffer>,
    /// The name of the city.
    #[serde(rename = "city")]
    pub city: String,
    /// The id of the city.
    #[serde(rename = "city_id")]
    pub city_id: String,
    /// The country code (ISO 3166-1 alpha-2).
    #[serde(rename = "country")]
    pub country: String,
    /// Whether this is a fictional hotel for demonstrations.
    #[serde(rename = "demo")]
    pub demo: bool,
    /// The distance from the centre of its city, in kilometres. With `near` and in `nearby`, from the place that was
    /// searched.
    #[serde(rename = "distance_km")]
    pub distance_km: f64,
    /// The lowest price of a night for the requested rooms in the cheapest season, including mandatory taxes.
    #[serde(rename = "from_price")]
    pub from_price: models::Money,
    /// The id.
    #[serde(rename = "id")]
    pub id: String,
    /// The latitude, in degrees north.
    #[serde(rename = "latitude")]
    pub latitude: f64,
    /// The longitude, in degrees east.
    #[serde(rename = "longitude")]
    pub longitude: f64,
    /// The name.
    #[serde(rename = "name")]
    pub name: String,
    /// The photos: paths on this server, and URLs of other servers. In place of its width, a path can have another
    /// one.
    #[serde(rename = "photos")]
    pub photos: Vec<String>,
    /// The guests' rating, from 0.1 to 10. Omitted if there is none.
    #[serde(rename = "rating", skip_serializing_if = "Option::is_none")]
    pub rating: Option<f64>,
    /// The number of stars, from 0 (unrated) to 5.
    #[serde(rename = "stars")]
    pub stars: i32,
    /// The time zone (IANA name).
    #[serde(rename = "time_zone")]
    pub time_zone: String,
    /// The total of the cheapest offer, including mandatory taxes. Omitted if the request has no dates.
    #[serde(rename = "total", skip_serializing_if = "Option::is_none")]
    pub total: Option<models::Money>,
}

/// A page of hotels.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelList {
    /// The time of the newest change of availability, prices or hotels that this list includes.
    #[serde(rename = "as_of")]
    pub as_of: String,
    /// The number of hotels on all pages. Omitted if the request has no `count=true`.
    #[serde(rename = "count", skip_serializing_if = "Option::is_none")]
    pub count: Option<i32>,
    /// `true` if the region or the radius has more hotels than one search considers: search a smaller area. Otherwise
    /// omitted.
    #[serde(rename = "incomplete", skip_serializing_if = "Option::is_none")]
    pub incomplete: Option<bool>,
    /// The hotels of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::HotelItem>,
    /// If the city or the radius has no hotels at all: the nearest ones that match, up to 500 km away. Otherwise
    /// omitted.
    #[serde(rename = "nearby", skip_serializing_if = "Option::is_none")]
    pub nearby: Option<Vec<models::HotelItem>>,
    /// The cursor of the next page. Null on the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// The city that was searched. Omitted for a region and for `near`.
    #[serde(rename = "searched_city", skip_serializing_if = "Option::is_none")]
    pub searched_city: Option<models::City>,
    /// The region that was searched, if `city` named one.
    #[serde(rename = "searched_region", skip_serializing_if = "Option::is_none")]
    pub searched_region: Option<models::Destination>,
}

/// A night at a hotel with its lowest price.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelNight {
    /// The date on which the night begins.
    #[serde(rename = "date")]
    pub date: String,
    /// Whether a stay can end on this day.
    #[serde(rename = "departure")]
    pub departure: bool,
    /// The shortest stay of guests who arrive on this day, in nights. Omitted if no stay can begin on it.
    #[serde(rename = "min_stay", skip_serializing_if = "Option::is_none")]
    pub min_stay: Option<i32>,
    /// The lowest price of this night for the requested rooms, including mandatory taxes. Omitted if not enough rooms
    /// of one type are available.
    #[serde(rename = "price", skip_serializing_if = "Option::is_none")]
    pub price: Option<models::Money>,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelNightPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::HotelNight>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// A photo that staff has uploaded.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelPhoto {
    /// A description of the photo, for guests who cannot see it.
    #[serde(rename = "alt_text")]
    pub alt_text: String,
    /// The height of the largest file, in pixels.
    #[serde(rename = "height")]
    pub height: i32,
    /// Its id.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is the logo of the hotel.
    #[serde(rename = "logo")]
    pub logo: bool,
    /// The path of the largest file on this server. In place of its width, the path can have another one: it leads to
    /// the smallest file that is at least as wide. Up to 400, that is a coarse preview of the middle of the photo.
    #[serde(rename = "path")]
    pub path: String,
    /// The room type that it shows. Omitted for a photo of the hotel as a whole.
    #[serde(rename = "room_type_id", skip_serializing_if = "Option::is_none")]
    pub room_type_id: Option<String>,
    /// The width of the largest file, in pixels.
    #[serde(rename = "width")]
    pub width: i32,
}

/// A photo to add.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelPhotoCreate {
    /// A description of the photo, for guests who cannot see it, such as `Terrace with a view of the lake`.
    #[serde(rename = "alt_text", skip_serializing_if = "Option::is_none")]
    pub alt_text: Option<String>,
    /// A JPEG, PNG or WebP file in base 64 (RFC 4648): at most 25 MB, and at least 480 pixels wide and high. A
    /// baseline JPEG can have 210 megapixels, and other files 50.
    #[serde(rename = "image")]
    pub image: String,
    /// Whether it is the logo for pages, mails and documents. It replaces the earlier logo, and can be as small as 32
    /// pixels.
    #[serde(rename = "logo", skip_serializing_if = "Option::is_none")]
    pub logo: Option<bool>,
    /// The room type that it shows. Without it, it shows the hotel as a whole.
    #[serde(rename = "room_type_id", skip_serializing_if = "Option::is_none")]
    pub room_type_id: Option<String>,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelPhotoPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::HotelPhoto>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// Changes. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelPhotoUpdate {
    /// A description of the photo, for guests who cannot see it.
    #[serde(rename = "alt_text", skip_serializing_if = "Option::is_none")]
    pub alt_text: Option<String>,
    /// The place among the photos of the hotel, from 1. Lists show the first photo.
    #[serde(rename = "position", skip_serializing_if = "Option::is_none")]
    pub position: Option<i32>,
    /// The room type that it shows; null for the hotel as a whole.
    #[serde(rename = "room_type_id", skip_serializing_if = "Option::is_none")]
    pub room_type_id: Option<Option<String>>,
}

/// A hotel with its room types and rate plans.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelProfile {
    /// Whether the hotel can be booked.
    #[serde(rename = "active")]
    pub active: bool,
    /// The street and number.
    #[serde(rename = "address")]
    pub address: String,
    /// The amenities, such as `wifi`, in alphabetical order.
    #[serde(rename = "amenities")]
    pub amenities: Vec<String>,
    /// Whether the coordinates and the distance are only those of a town nearby. If so, show neither a pin nor a
    /// distance.
    #[serde(rename = "approximate_position")]
    pub approximate_position: bool,
    /// When check-in begins, in local time.
    #[serde(rename = "check_in_time")]
    pub check_in_time: String,
    /// When check-out ends, in local time.
    #[serde(rename = "check_out_time")]
    pub check_out_time: String,
    /// The name of the city.
    #[serde(rename = "city")]
    pub city: String,
    /// The id of the city.
    #[serde(rename = "city_id")]
    pub city_id: String,
    /// The colour of its pages, mails and documents.
    #[serde(rename = "colour", skip_serializing_if = "Option::is_none")]
    pub colour: Option<String>,
    /// The country code (ISO 3166-1 alpha-2).
    #[serde(rename = "country")]
    pub country: String,
    /// The currency code (ISO 4217) of all prices of this hotel.
    #[serde(rename = "currency")]
    pub currency: String,
    /// Whether this is a fictional hotel for demonstrations.
    #[serde(rename = "demo")]
    pub demo: bool,
    /// The description, as plain text.
    #[serde(rename = "description")]
    pub description: String,
    /// The distance from the centre of the city, in kilometres.
    #[serde(rename = "distance_km")]
    pub distance_km: f64,
    /// The services that guests can add to a stay, and the compulsory charges.
    #[serde(rename = "extras")]
    pub extras: Vec<models::Extra>,
    /// The id.
    #[serde(rename = "id")]
    pub id: String,
    /// The language of its own texts (such as `de` or `pt-PT`).
    #[serde(rename = "language", skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// The latitude, in degrees north.
    #[serde(rename = "latitude")]
    pub latitude: f64,
    /// The path of its logo on this server.
    #[serde(rename = "logo_path", skip_serializing_if = "Option::is_none")]
    pub logo_path: Option<String>,
    /// The longitude, in degrees east.
    #[serde(rename = "longitude")]
    pub longitude: f64,
    /// The name.
    #[serde(rename = "name")]
    pub name: String,
    /// The phone number for guests.
    #[serde(rename = "phone", skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
    /// The photos: paths on this server, and URLs of other servers. In place of its width, a path can have another
    /// one.
    #[serde(rename = "photos")]
    pub photos: Vec<String>,
    /// The postcode.
    #[serde(rename = "postcode", skip_serializing_if = "Option::is_none")]
    pub postcode: Option<String>,
    /// The guests' rating, from 0.1 to 10. Omitted if there is none.
    #[serde(rename = "rating", skip_serializing_if = "Option::is_none")]
    pub rating: Option<f64>,
    /// The region or island that the hotel names.
    #[serde(rename = "region", skip_serializing_if = "Option::is_none")]
    pub region: Option<String>,
    /// The room types that can be booked.
    #[serde(rename = "room_types")]
    pub room_types: Vec<models::RoomType>,
    /// The number of stars, from 0 (unrated) to 5.
    #[serde(rename = "stars")]
    pub stars: i32,
    /// The mandatory taxes and fees on nights.
    #[serde(rename = "taxes")]
    pub taxes: Vec<models::TaxRule>,
    /// The time zone (IANA name) of all dates and deadlines of this hotel.
    #[serde(rename = "time_zone")]
    pub time_zone: String,
    /// The taxes with an amount for each person and night.
    #[serde(rename = "tourist_taxes")]
    pub tourist_taxes: Vec<models::TouristTax>,
    /// Its texts in other languages.
    #[serde(rename = "translations")]
    pub translations: Vec<models::Translation>,
    /// The VAT id, or another tax number.
    #[serde(rename = "vat_id", skip_serializing_if = "Option::is_none")]
    pub vat_id: Option<String>,
}

/// A rate plan. In a request, it updates the one with its reference, else with its name.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelRatePlan {
    /// Whether it is sold.
    #[serde(rename = "active")]
    pub active: bool,
    /// The price of a room for a night by the number of adults, in minor units: `{"1": 8000, "3": 13000}`. Other
    /// numbers pay `amount`, but never less than fewer adults.
    #[serde(rename = "adult_amounts", skip_serializing_if = "Option::is_none")]
    pub adult_amounts: Option<std::collections::HashMap<String, i64>>,
    /// Whether a price of 0 is meant. Otherwise a rate plan on sale that gets one is refused. It is not stored.
    #[serde(rename = "allow_zero_price", skip_serializing_if = "Option::is_none")]
    pub allow_zero_price: Option<bool>,
    /// The price of a room for a night, in minor units. Required without `derived_from`; with it, it follows from the
    /// base.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The cancellation terms. Required without `cancellation_policy`; with it, they can only repeat its terms.
    #[serde(rename = "cancellation")]
    pub cancellation: models::CancellationRule,
    /// The name of one of the hotel's `cancellation_policies`. The rate plan's `cancellation` follows it.
    #[serde(rename = "cancellation_policy", skip_serializing_if = "Option::is_none")]
    pub cancellation_policy: Option<String>,
    /// The prices of children, the youngest first. Older children pay as adults. Children under 2 are free unless one
    /// applies.
    #[serde(rename = "child_amounts", skip_serializing_if = "Option::is_none")]
    pub child_amounts: Option<Vec<models::ChildAmount>>,
    /// Another rate plan from which this one takes all its prices, in place of `amount` and its adult, child and
    /// seasonal prices.
    #[serde(rename = "derived_from", skip_serializing_if = "Option::is_none")]
    pub derived_from: Option<models::Derivation>,
    /// Whether promotion codes do not lower its prices. Absent: they do.
    #[serde(rename = "excludes_promotions", skip_serializing_if = "Option::is_none")]
    pub excludes_promotions: Option<bool>,
    /// Its id. It is derived at creation from the reference or the name, and does not change with them.
    #[serde(rename = "id")]
    pub id: String,
    /// The most days from booking to arrival.
    #[serde(rename = "max_advance_days", skip_serializing_if = "Option::is_none")]
    pub max_advance_days: Option<i32>,
    /// The part of a night's price that is for the meals of each guest, in minor units. Taxes and room revenue depend
    /// on it.
    #[serde(rename = "meal_amount", skip_serializing_if = "Option::is_none")]
    pub meal_amount: Option<i64>,
    /// The meals in the price, if the hotel states them. If a request lacks it, the stored value is kept.
    #[serde(rename = "meal_plan", skip_serializing_if = "Option::is_none")]
    pub meal_plan: Option<models::MealPlan>,
    /// The fewest days from booking to arrival.
    #[serde(rename = "min_advance_days", skip_serializing_if = "Option::is_none")]
    pub min_advance_days: Option<i32>,
    /// The name that guests see; unique within the room type.
    #[serde(rename = "name")]
    pub name: String,
    /// Whether only the companies and blocks that name it can book it. Absent: it is public.
    #[serde(rename = "negotiated", skip_serializing_if = "Option::is_none")]
    pub negotiated: Option<bool>,
    /// The payment terms. Without them and `payment_terms_name`, the total is paid at once; with those, they can only
    /// repeat them.
    #[serde(rename = "payment")]
    pub payment: models::PaymentRule,
    /// The name of one of the hotel's `payment_terms`. The rate plan's `payment` follows it.
    #[serde(rename = "payment_terms_name", skip_serializing_if = "Option::is_none")]
    pub payment_terms_name: Option<String>,
    /// Your own reference, unique within the room type. Imports find the rate plan by it, else by its name.
    #[serde(rename = "reference", skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// All of them apply, in addition to those of the calendar.
    #[serde(rename = "restrictions", skip_serializing_if = "Option::is_none")]
    pub restrictions: Option<Vec<models::StayRestriction>>,
    /// Prices for seasons and weekdays. Of the named seasons that contain a night, that with the shortest period
    /// applies, and then that with the fewest weekdays. Without one, the last price whose own dates contain the night
    /// applies.
    #[serde(rename = "seasonal_amounts", skip_serializing_if = "Option::is_none")]
    pub seasonal_amounts: Option<Vec<models::SeasonalAmount>>,
    /// Discounts for the length of the stay. That of the longest minimum which a stay reaches applies.
    #[serde(rename = "stay_discounts", skip_serializing_if = "Option::is_none")]
    pub stay_discounts: Option<Vec<models::StayDiscount>>,
}

/// A rate plan. In a request, it updates the one with its reference, else with its name.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelRatePlanCreate {
    /// Whether it is sold.
    #[serde(rename = "active", skip_serializing_if = "Option::is_none")]
    pub active: Option<bool>,
    /// The price of a room for a night by the number of adults, in minor units: `{"1": 8000, "3": 13000}`. Other
    /// numbers pay `amount`, but never less than fewer adults. An import that lacks it keeps the stored value.
    #[serde(rename = "adult_amounts", skip_serializing_if = "Option::is_none")]
    pub adult_amounts: Option<std::collections::HashMap<String, i64>>,
    /// Whether a price of 0 is meant. Otherwise a rate plan on sale that gets one is refused. It is not stored.
    #[serde(rename = "allow_zero_price", skip_serializing_if = "Option::is_none")]
    pub allow_zero_price: Option<bool>,
    /// The price of a room for a night, in minor units. Required without `derived_from`; with it, it follows from the
    /// base.
    #[serde(rename = "amount", skip_serializing_if = "Option::is_none")]
    pub amount: Option<i64>,
    /// The cancellation terms. Required without `cancellation_policy`; with it, they can only repeat its terms.
    #[serde(rename = "cancellation", skip_serializing_if = "Option::is_none")]
    pub cancellation: Option<models::CancellationRule>,
    /// The name of one of the hotel's `cancellation_policies`. The rate plan's `cancellation` follows it.
    #[serde(rename = "cancellation_policy", skip_serializing_if = "Option::is_none")]
    pub cancellation_policy: Option<String>,
    /// The prices of children, the youngest first. Older children pay as adults. Children under 2 are free unless one
    /// applies. An import that lacks it keeps the stored value.
    #[serde(rename = "child_amounts", skip_serializing_if = "Option::is_none")]
    pub child_amounts: Option<Vec<models::ChildAmount>>,
    /// Another rate plan from which this one takes all its prices, in place of `amount` and its adult, child and
    /// seasonal prices.
    #[serde(rename = "derived_from", skip_serializing_if = "Option::is_none")]
    pub derived_from: Option<models::Derivation>,
    /// Whether promotion codes do not lower its prices. Absent: they do. An import that lacks it keeps the stored
    /// value.
    #[serde(rename = "excludes_promotions", skip_serializing_if = "Option::is_none")]
    pub excludes_promotions: Option<bool>,
    /// The most days from booking to arrival. An import that lacks it keeps the stored value.
    #[serde(rename = "max_advance_days", skip_serializing_if = "Option::is_none")]
    pub max_advance_days: Option<i32>,
    /// The part of a night's price that is for the meals of each guest, in minor units. Taxes and room revenue depend
    /// on it.
    #[serde(rename = "meal_amount", skip_serializing_if = "Option::is_none")]
    pub meal_amount: Option<i64>,
    /// The meals in the price, if the hotel states them. If a request lacks it, the stored value is kept.
    #[serde(rename = "meal_plan", skip_serializing_if = "Option::is_none")]
    pub meal_plan: Option<models::MealPlan>,
    /// The fewest days from booking to arrival. An import that lacks it keeps the stored value.
    #[serde(rename = "min_advance_days", skip_serializing_if = "Option::is_none")]
    pub min_advance_days: Option<i32>,
    /// The name that guests see; unique within the room type.
    #[serde(rename = "name")]
    pub name: String,
    /// Whether only the companies and blocks that name it can book it. Absent: it is public. An import that lacks it
    /// keeps the stored value.
    #[serde(rename = "negotiated", skip_serializing_if = "Option::is_none")]
    pub negotiated: Option<bool>,
    /// The payment terms. Without them and `payment_terms_name`, the total is paid at once; with those, they can only
    /// repeat them. An import that lacks it keeps the stored value.
    #[serde(rename = "payment", skip_serializing_if = "Option::is_none")]
    pub payment: Option<models::PaymentRule>,
    /// The name of one of the hotel's `payment_terms`. The rate plan's `payment` follows it. An import that lacks it
    /// keeps the stored value.
    #[serde(rename = "payment_terms_name", skip_serializing_if = "Option::is_none")]
    pub payment_terms_name: Option<String>,
    /// Your own reference, unique within the room type. Imports find the rate plan by it, else by its name.
    #[serde(rename = "reference", skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// All of them apply, in addition to those of the calendar. An import that lacks it keeps the stored value.
    #[serde(rename = "restrictions", skip_serializing_if = "Option::is_none")]
    pub restrictions: Option<Vec<models::StayRestriction>>,
    /// Prices for seasons and weekdays. Of the named seasons that contain a night, that with the shortest period
    /// applies, and then that with the fewest weekdays. Without one, the last price whose own dates contain the night
    /// applies. An import that lacks it keeps the stored value.
    #[serde(rename = "seasonal_amounts", skip_serializing_if = "Option::is_none")]
    pub seasonal_amounts: Option<Vec<models::SeasonalAmount>>,
    /// Discounts for the length of the stay. That of the longest minimum which a stay reaches applies. An import that
    /// lacks it keeps the stored value.
    #[serde(rename = "stay_discounts", skip_serializing_if = "Option::is_none")]
    pub stay_discounts: Option<Vec<models::StayDiscount>>,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelRatePlanPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::HotelRatePlan>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// Changes. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelRatePlanUpdate {
    /// Whether it is sold.
    #[serde(rename = "active", skip_serializing_if = "Option::is_none")]
    pub active: Option<bool>,
    /// The price of a room for a night by the number of adults, in minor units: `{"1": 8000, "3": 13000}`. Other
    /// numbers pay `amount`, but never less than fewer adults.
    #[serde(rename = "adult_amounts", skip_serializing_if = "Option::is_none")]
    pub adult_amounts: Option<std::collections::HashMap<String, Option<i64>>>,
    /// Whether a price of 0 is meant. Otherwise a rate plan on sale that gets one is refused. It is not stored.
    #[serde(rename = "allow_zero_price", skip_serializing_if = "Option::is_none")]
    pub allow_zero_price: Option<bool>,
    /// The price of a room for a night, in minor units. Required without `derived_from`; with it, it follows from the
    /// base.
    #[serde(rename = "amount", skip_serializing_if = "Option::is_none")]
    pub amount: Option<Option<i64>>,
    /// The cancellation terms. Required without `cancellation_policy`; with it, they can only repeat its terms.
    #[serde(rename = "cancellation", skip_serializing_if = "Option::is_none")]
    pub cancellation: Option<Option<models::CancellationRuleUpdate>>,
    /// The name of one of the hotel's `cancellation_policies`. The rate plan's `cancellation` follows it.
    #[serde(rename = "cancellation_policy", skip_serializing_if = "Option::is_none")]
    pub cancellation_policy: Option<Option<String>>,
    /// The prices of children, the youngest first. Older children pay as adults. Children under 2 are free unless one
    /// applies.
    #[serde(rename = "child_amounts", skip_serializing_if = "Option::is_none")]
    pub child_amounts: Option<Vec<models::ChildAmount>>,
    /// Another rate plan from which this one takes all its prices, in place of `amount` and its adult, child and
    /// seasonal prices.
    #[serde(rename = "derived_from", skip_serializing_if = "Option::is_none")]
    pub derived_from: Option<Option<models::DerivationUpdate>>,
    /// Whether promotion codes do not lower its prices. Absent: they do.
    #[serde(rename = "excludes_promotions", skip_serializing_if = "Option::is_none")]
    pub excludes_promotions: Option<bool>,
    /// The most days from booking to arrival.
    #[serde(rename = "max_advance_days", skip_serializing_if = "Option::is_none")]
    pub max_advance_days: Option<Option<i32>>,
    /// The part of a night's price that is for the meals of each guest, in minor units. Taxes and room revenue depend
    /// on it.
    #[serde(rename = "meal_amount", skip_serializing_if = "Option::is_none")]
    pub meal_amount: Option<i64>,
    /// The meals in the price, if the hotel states them. If a request lacks it, the stored value is kept.
    #[serde(rename = "meal_plan", skip_serializing_if = "Option::is_none")]
    pub meal_plan: Option<Option<models::MealPlan>>,
    /// The fewest days from booking to arrival.
    #[serde(rename = "min_advance_days", skip_serializing_if = "Option::is_none")]
    pub min_advance_days: Option<i32>,
    /// The name that guests see; unique within the room type.
    #[serde(rename = "name", skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Whether only the companies and blocks that name it can book it. Absent: it is public.
    #[serde(rename = "negotiated", skip_serializing_if = "Option::is_none")]
    pub negotiated: Option<bool>,
    /// The payment terms. Without them and `payment_terms_name`, the total is paid at once; with those, they can only
    /// repeat them.
    #[serde(rename = "payment", skip_serializing_if = "Option::is_none")]
    pub payment: Option<Option<models::PaymentRuleUpdate>>,
    /// The name of one of the hotel's `payment_terms`. The rate plan's `payment` follows it.
    #[serde(rename = "payment_terms_name", skip_serializing_if = "Option::is_none")]
    pub payment_terms_name: Option<Option<String>>,
    /// Your own reference, unique within the room type. Imports find the rate plan by it, else by its name.
    #[serde(rename = "reference", skip_serializing_if = "Option::is_none")]
    pub reference: Option<Option<String>>,
    /// All of them apply, in addition to those of the calendar.
    #[serde(rename = "restrictions", skip_serializing_if = "Option::is_none")]
    pub restrictions: Option<Vec<models::StayRestriction>>,
    /// Prices for seasons and weekdays. Of the named seasons that contain a night, that with the shortest period
    /// applies, and then that with the fewest weekdays. Without one, the last price whose own dates contain the night
    /// applies.
    #[serde(rename = "seasonal_amounts", skip_serializing_if = "Option::is_none")]
    pub seasonal_amounts: Option<Vec<models::SeasonalAmount>>,
    /// Discounts for the length of the stay. That of the longest minimum which a stay reaches applies.
    #[serde(rename = "stay_discounts", skip_serializing_if = "Option::is_none")]
    pub stay_discounts: Option<Vec<models::StayDiscount>>,
}

/// A room type. In an import, it updates the one with its reference, else with its name.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelRoomType {
    /// Whether it is sold.
    #[serde(rename = "active")]
    pub active: bool,
    /// Identifiers such as `balcony`, sorted.
    #[serde(rename = "amenities", skip_serializing_if = "Option::is_none")]
    pub amenities: Option<Vec<String>>,
    /// One entry for each bed, sorted.
    #[serde(rename = "beds", skip_serializing_if = "Option::is_none")]
    pub beds: Option<Vec<models::Bed>>,
    /// So many children under 2 in a room do not count towards `sleeps`.
    #[serde(rename = "cots")]
    pub cots: i32,
    /// Plain text.
    #[serde(rename = "description", skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    /// Its id. It is derived at creation from the reference or the name, and does not change with them.
    #[serde(rename = "id")]
    pub id: String,
    /// The number of rooms by which a night can be oversold, by guests and staff alike. Lowering it cancels no
    /// booking.
    #[serde(rename = "max_overbooking")]
    pub max_overbooking: i32,
    /// The name that guests see; unique within the hotel.
    #[serde(rename = "name")]
    pub name: String,
    /// HTTPS URLs of photos. Guests also get the paths of uploaded photos, which come first.
    #[serde(rename = "photos", skip_serializing_if = "Option::is_none")]
    pub photos: Option<Vec<String>>,
    /// The rate plans. Stored ones that a request lacks go off sale.
    #[serde(rename = "rate_plans")]
    pub rate_plans: Vec<models::HotelRatePlan>,
    /// Your own reference, unique within the hotel. Imports find the room type by it, else by its name.
    #[serde(rename = "reference", skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// The number of rooms on nights without a calendar entry.
    #[serde(rename = "rooms")]
    pub rooms: i32,
    /// Price factors by month and weekday.
    #[serde(rename = "season")]
    pub season: models::SeasonFactors,
    /// The floor area in square metres. In a request, 0 removes it.
    #[serde(rename = "size_m2", skip_serializing_if = "Option::is_none")]
    pub size_m2: Option<i32>,
    /// The maximum number of guests in one room.
    #[serde(rename = "sleeps")]
    pub sleeps: i32,
}

/// A room type. In an import, it updates the one with its reference, else with its name.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelRoomTypeCreate {
    /// Whether it is sold.
    #[serde(rename = "active", skip_serializing_if = "Option::is_none")]
    pub active: Option<bool>,
    /// Identifiers such as `balcony`, sorted. An import that lacks it keeps the stored value.
    #[serde(rename = "amenities", skip_serializing_if = "Option::is_none")]
    pub amenities: Option<Vec<String>>,
    /// One entry for each bed, sorted. An import that lacks it keeps the stored value.
    #[serde(rename = "beds", skip_serializing_if = "Option::is_none")]
    pub beds: Option<Vec<models::Bed>>,
    /// So many children under 2 in a room do not count towards `sleeps`. An import that lacks it keeps the stored
    /// value.
    #[serde(rename = "cots", skip_serializing_if = "Option::is_none")]
    pub cots: Option<i32>,
    /// Plain text. An import that lacks it keeps the stored value.
    #[serde(rename = "description", skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    /// The number of rooms by which a night can be oversold, by guests and staff alike. Lowering it cancels no
    /// booking. An import that lacks it keeps the stored value.
    #[serde(rename = "max_overbooking", skip_serializing_if = "Option::is_none")]
    pub max_overbooking: Option<i32>,
    /// The name that guests see; unique within the hotel.
    #[serde(rename = "name")]
    pub name: String,
    /// HTTPS URLs of photos. Guests also get the paths of uploaded photos, which come first. An import that lacks it
    /// keeps the stored value.
    #[serde(rename = "photos", skip_serializing_if = "Option::is_none")]
    pub photos: Option<Vec<String>>,
    /// The rate plans. Stored ones that a request lacks go off sale.
    #[serde(rename = "rate_plans")]
    pub rate_plans: Vec<models::HotelRatePlanCreate>,
    /// Your own reference, unique within the hotel. Imports find the room type by it, else by its name.
    #[serde(rename = "reference", skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// The number of rooms on nights without a calendar entry.
    #[serde(rename = "rooms")]
    pub rooms: i32,
    /// Price factors by month and weekday. An import that lacks it keeps the stored value.
    #[serde(rename = "season", skip_serializing_if = "Option::is_none")]
    pub season: Option<models::SeasonFactors>,
    /// The floor area in square metres. In a request, 0 removes it. An import that lacks it keeps the stored value.
    #[serde(rename = "size_m2", skip_serializing_if = "Option::is_none")]
    pub size_m2: Option<i32>,
    /// The maximum number of guests in one room.
    #[serde(rename = "sleeps")]
    pub sleeps: i32,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelRoomTypePage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::HotelRoomType>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// Changes. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelRoomTypeUpdate {
    /// Whether it is sold.
    #[serde(rename = "active", skip_serializing_if = "Option::is_none")]
    pub active: Option<bool>,
    /// Identifiers such as `balcony`, sorted.
    #[serde(rename = "amenities", skip_serializing_if = "Option::is_none")]
    pub amenities: Option<Vec<String>>,
    /// One entry for each bed, sorted.
    #[serde(rename = "beds", skip_serializing_if = "Option::is_none")]
    pub beds: Option<Vec<models::Bed>>,
    /// So many children under 2 in a room do not count towards `sleeps`.
    #[serde(rename = "cots", skip_serializing_if = "Option::is_none")]
    pub cots: Option<i32>,
    /// Plain text.
    #[serde(rename = "description", skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    /// The number of rooms by which a night can be oversold, by guests and staff alike. Lowering it cancels no
    /// booking.
    #[serde(rename = "max_overbooking", skip_serializing_if = "Option::is_none")]
    pub max_overbooking: Option<i32>,
    /// The name that guests see; unique within the hotel.
    #[serde(rename = "name", skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// HTTPS URLs of photos. Guests also get the paths of uploaded photos, which come first.
    #[serde(rename = "photos", skip_serializing_if = "Option::is_none")]
    pub photos: Option<Vec<String>>,
    /// The rate plans. Stored ones that a request lacks go off sale.
    #[serde(rename = "rate_plans", skip_serializing_if = "Option::is_none")]
    pub rate_plans: Option<Vec<models::HotelRatePlanCreate>>,
    /// Your own reference, unique within the hotel. Imports find the room type by it, else by its name.
    #[serde(rename = "reference", skip_serializing_if = "Option::is_none")]
    pub reference: Option<Option<String>>,
    /// The number of rooms on nights without a calendar entry.
    #[serde(rename = "rooms", skip_serializing_if = "Option::is_none")]
    pub rooms: Option<i32>,
    /// Price factors by month and weekday.
    #[serde(rename = "season", skip_serializing_if = "Option::is_none")]
    pub season: Option<Option<models::SeasonFactorsUpdate>>,
    /// The floor area in square metres. In a request, 0 removes it.
    #[serde(rename = "size_m2", skip_serializing_if = "Option::is_none")]
    pub size_m2: Option<Option<i32>>,
    /// The maximum number of guests in one room.
    #[serde(rename = "sleeps", skip_serializing_if = "Option::is_none")]
    pub sleeps: Option<i32>,
}

crate::values::open_enum! {
    /// The order of a list of hotels.
    HotelSort {
        Recommended = "recommended",
        Price = "price",
        Rating = "rating",
        Distance = "distance",
    }
}

/// One room of a reservation, in a list of the hotel. The members after `guest_name` need `reservations:read`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelStay {
    /// The balance of the whole reservation.
    #[serde(rename = "balance", skip_serializing_if = "Option::is_none")]
    pub balance: Option<models::Balance>,
    /// The date of its first night.
    #[serde(rename = "check_in", skip_serializing_if = "Option::is_none")]
    pub check_in: Option<String>,
    /// The day on which its guests leave, or have left.
    #[serde(rename = "check_out", skip_serializing_if = "Option::is_none")]
    pub check_out: Option<String>,
    /// The record of that guest.
    #[serde(rename = "guest_id", skip_serializing_if = "Option::is_none")]
    pub guest_id: Option<String>,
    /// Who sleeps there, or else the guest who has booked.
    #[serde(rename = "guest_name")]
    pub guest_name: String,
    /// The number of guests, with the children.
    #[serde(rename = "guests", skip_serializing_if = "Option::is_none")]
    pub guests: Option<i32>,
    /// `sty_…`
    #[serde(rename = "id")]
    pub id: String,
    /// The reservation.
    #[serde(rename = "reservation_id")]
    pub reservation_id: String,
    /// The numbered room.
    #[serde(rename = "room_id", skip_serializing_if = "Option::is_none")]
    pub room_id: Option<String>,
    /// The number on the door, on the date of the list. Absent if the stay has no room.
    #[serde(rename = "room_number", skip_serializing_if = "Option::is_none")]
    pub room_number: Option<String>,
    /// The type of the room.
    #[serde(rename = "room_type_id", skip_serializing_if = "Option::is_none")]
    pub room_type_id: Option<String>,
    /// Its own status.
    #[serde(rename = "status")]
    pub status: models::StayStatus,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelStayPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::HotelStay>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// A hotel without its settings.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelSummary {
    /// Whether it can be booked.
    #[serde(rename = "active")]
    pub active: bool,
    /// The city, town or village.
    #[serde(rename = "city")]
    pub city: String,
    /// ISO 3166-1 alpha-2.
    #[serde(rename = "country")]
    pub country: String,
    /// The currency of its prices (ISO 4217).
    #[serde(rename = "currency")]
    pub currency: String,
    /// `htl_…`
    #[serde(rename = "id")]
    pub id: String,
    /// Its name.
    #[serde(rename = "name")]
    pub name: String,
    /// Its key in imports.
    #[serde(rename = "reference")]
    pub reference: String,
    /// The IANA time zone of its dates.
    #[serde(rename = "time_zone")]
    pub time_zone: String,
    /// When it or one of its room types, rate plans, extras or promotion codes was last changed.
    #[serde(rename = "updated_at")]
    pub updated_at: String,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelSummaryPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::HotelSummary>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// Changes. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelUpdate {
    /// Whether existing reservations keep their totals when an added tax changes. Their prices then fall or rise
    /// instead.
    #[serde(rename = "absorbs_tax_changes", skip_serializing_if = "Option::is_none")]
    pub absorbs_tax_changes: Option<bool>,
    /// The numbers of the journal's accounts, and the details for DATEV.
    #[serde(rename = "accounting", skip_serializing_if = "Option::is_none")]
    pub accounting: Option<Option<models::AccountingUpdate>>,
    /// The features that the hotel may use although its country requires a certified system, which Auberge is not. In
    /// such a country, `cash_payments` and `invoicing` are off without an entry, and turning them on is refused. With
    /// one, that is recorded in the security log. A change of the country clears the list. Omitted if it is empty.
    #[serde(rename = "acknowledged_uncertified", skip_serializing_if = "Option::is_none")]
    pub acknowledged_uncertified: Option<Vec<models::FiscalFeature>>,
    /// Whether the hotel can be booked.
    #[serde(rename = "active", skip_serializing_if = "Option::is_none")]
    pub active: Option<bool>,
    /// Street and number, as far as known.
    #[serde(rename = "address", skip_serializing_if = "Option::is_none")]
    pub address: Option<String>,
    /// Identifiers such as `wifi` and `pool`, sorted.
    #[serde(rename = "amenities", skip_serializing_if = "Option::is_none")]
    pub amenities: Option<Vec<String>>,
    /// Whether the coordinates are only those of a town nearby. Guests then see no pin and no distance. An import
    /// with other coordinates does not keep it.
    #[serde(rename = "approximate_position", skip_serializing_if = "Option::is_none")]
    pub approximate_position: Option<bool>,
    /// The items that staff posts to bills, in the order of their buttons at the desk. Omitted if there are none.
    #[serde(rename = "articles", skip_serializing_if = "Option::is_none")]
    pub articles: Option<Vec<models::ArticleCreate>>,
    /// The cancellation policies that rate plans can choose by name.
    #[serde(rename = "cancellation_policies", skip_serializing_if = "Option::is_none")]
    pub cancellation_policies: Option<Vec<models::NamedCancellationRule>>,
    /// The most incidentals of a stay that its saved card is charged, in minor units. Absent: the price of one of its
    /// nights.
    #[serde(rename = "card_incidentals_max_amount", skip_serializing_if = "Option::is_none")]
    pub card_incidentals_max_amount: Option<Option<i64>>,
    /// Whether staff can record payments in cash. It starts off in some countries: see `acknowledged_uncertified`.
    #[serde(rename = "cash_payments", skip_serializing_if = "Option::is_none")]
    pub cash_payments: Option<models::CashPayments>,
    /// The step to which cash is rounded, in minor units: 5 for CHF 0.05. The difference is written off. Absent: cash
    /// is not rounded.
    #[serde(rename = "cash_step_amount", skip_serializing_if = "Option::is_none")]
    pub cash_step_amount: Option<Option<i64>>,
    /// When check-in begins, in local time. Cancellation deadlines are counted back from it, and no-shows are
    /// recorded from it on.
    #[serde(rename = "check_in_time", skip_serializing_if = "Option::is_none")]
    pub check_in_time: Option<String>,
    /// When check-out ends, in local time.
    #[serde(rename = "check_out_time", skip_serializing_if = "Option::is_none")]
    pub check_out_time: Option<String>,
    /// The name of the city, town or village. Any place is accepted.
    #[serde(rename = "city", skip_serializing_if = "Option::is_none")]
    pub city: Option<String>,
    /// The colour of its pages, mails and documents.
    #[serde(rename = "colour", skip_serializing_if = "Option::is_none")]
    pub colour: Option<Option<String>>,
    /// ISO 3166-1 alpha-2.
    #[serde(rename = "country", skip_serializing_if = "Option::is_none")]
    pub country: Option<String>,
    /// When the business day ends, in local time, before noon. Until then staff can sell the running night, and undo
    /// the day's actions.
    #[serde(rename = "day_end_time", skip_serializing_if = "Option::is_none")]
    pub day_end_time: Option<String>,
    /// Plain text.
    #[serde(rename = "description", skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    /// The address for mails to the hotel.
    #[serde(rename = "email", skip_serializing_if = "Option::is_none")]
    pub email: Option<Option<String>>,
    /// The local time at which the emergency list is mailed to `email` each day. Absent: it is not mailed. Setting
    /// it, or changing `email` while it is set, needs `reservations:read`. Only its staff is shown it.
    #[serde(rename = "emergency_list_time", skip_serializing_if = "Option::is_none")]
    pub emergency_list_time: Option<Option<String>>,
    /// The services that guests can add to a stay, and the compulsory charges.
    #[serde(rename = "extras", skip_serializing_if = "Option::is_none")]
    pub extras: Option<Vec<models::ExtraCreate>>,
    /// The settings of the guest register.
    #[serde(rename = "guest_register", skip_serializing_if = "Option::is_none")]
    pub guest_register: Option<Option<models::RegisterSettingsUpdate>>,
    /// The settings for invoices. Issued invoices do not change with them.
    #[serde(rename = "invoicing", skip_serializing_if = "Option::is_none")]
    pub invoicing: Option<Option<models::InvoicingUpdate>>,
    /// The language of its own texts and of emails to it (such as `de` or `pt-PT`). Bookings by staff have it by
    /// default.
    #[serde(rename = "language", skip_serializing_if = "Option::is_none")]
    pub language: Option<Option<String>>,
    /// Degrees north.
    #[serde(rename = "latitude", skip_serializing_if = "Option::is_none")]
    pub latitude: Option<f64>,
    /// Degrees east.
    #[serde(rename = "longitude", skip_serializing_if = "Option::is_none")]
    pub longitude: Option<f64>,
    /// Its own texts for emails to guests, by language. They can contain door codes, so only its staff is shown them.
    #[serde(rename = "mail_texts", skip_serializing_if = "Option::is_none")]
    pub mail_texts: Option<Vec<models::MailTexts>>,
    /// Whether cards that staff enters at the desk are flagged as mail or telephone orders (MOTO), which need no 3-D
    /// Secure. Stripe's support has to enable that for the account.
    #[serde(rename = "moto", skip_serializing_if = "Option::is_none")]
    pub moto: Option<bool>,
    /// The name that guests see.
    #[serde(rename = "name", skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The payment methods that it takes beside `cash`, `card_terminal` and `bank_transfer`. Omitted if there are
    /// none.
    #[serde(rename = "payment_methods", skip_serializing_if = "Option::is_none")]
    pub payment_methods: Option<Vec<models::NamedMethod>>,
    /// The payment terms that rate plans can choose by name.
    #[serde(rename = "payment_terms", skip_serializing_if = "Option::is_none")]
    pub payment_terms: Option<Vec<models::NamedPaymentRule>>,
    /// The phone number for guests, with country code.
    #[serde(rename = "phone", skip_serializing_if = "Option::is_none")]
    pub phone: Option<Option<String>>,
    /// HTTPS URLs of photos. Without photos, pages show a generated picture.
    #[serde(rename = "photos", skip_serializing_if = "Option::is_none")]
    pub photos: Option<Vec<String>>,
    /// The postcode. An import with another city does not keep it.
    #[serde(rename = "postcode", skip_serializing_if = "Option::is_none")]
    pub postcode: Option<Option<String>>,
    /// The promotion codes. Omitted if there are none, and without the scope `promotions:read`.
    #[serde(rename = "promotions", skip_serializing_if = "Option::is_none")]
    pub promotions: Option<Vec<models::Promotion>>,
    /// The region or island, by which guests can search. An import with another city does not keep it.
    #[serde(rename = "region", skip_serializing_if = "Option::is_none")]
    pub region: Option<Option<String>>,
    /// The seasons for which rate plans can have prices. Entries with the same name are periods of one season.
    #[serde(rename = "seasons", skip_serializing_if = "Option::is_none")]
    pub seasons: Option<Vec<models::Season>>,
    /// 0 (none) to 5.
    #[serde(rename = "stars", skip_serializing_if = "Option::is_none")]
    pub stars: Option<i32>,
    /// The taxes and service charges in percent: at most 10 on nights, and those for extras and posted charges. The
    /// tax of an extra is added if the list lacks it.
    #[serde(rename = "taxes", skip_serializing_if = "Option::is_none")]
    pub taxes: Option<Vec<models::TaxRule>>,
    /// IANA name. All local dates and deadlines of the hotel are in this time zone.
    #[serde(rename = "time_zone", skip_serializing_if = "Option::is_none")]
    pub time_zone: Option<String>,
    /// Taxes with an amount for each person and night.
    #[serde(rename = "tourist_taxes", skip_serializing_if = "Option::is_none")]
    pub tourist_taxes: Option<Vec<models::TouristTax>>,
    /// Guests who book at least so many days ahead can pay their deposit within these days, by transfer to the IBAN
    /// in `invoicing`. Absent: only staff can agree to a transfer, within 7 days by default.
    #[serde(rename = "transfer_days", skip_serializing_if = "Option::is_none")]
    pub transfer_days: Option<Option<i32>>,
    /// Its texts in other languages, with at most 100,000 characters together.
    #[serde(rename = "translations", skip_serializing_if = "Option::is_none")]
    pub translations: Option<Vec<models::Translation>>,
    /// The percentage of its rooms on a night that visitors can book with neither a payment nor a card. Absent: the
    /// server's setting of this name, 50 by default. Raising it needs a recent sign-in. Only its staff is shown it.
    #[serde(rename = "unguaranteed_rooms_percent", skip_serializing_if = "Option::is_none")]
    pub unguaranteed_rooms_percent: Option<Option<i32>>,
    /// The VAT id, or another tax number, for invoices and receipts.
    #[serde(rename = "vat_id", skip_serializing_if = "Option::is_none")]
    pub vat_id: Option<Option<String>>,
    /// Whether the fees for cancellations, no-shows, changes and early departures contain the VAT of the nights that
    /// they replace. Their amount is the same without it. It applies to the fees that are posted from then on.
    #[serde(rename = "vat_on_fees", skip_serializing_if = "Option::is_none")]
    pub vat_on_fees: Option<bool>,
    /// The origins of its own sites, such as `https://www.inn.example`. Their pages can get a guest's token, and book
    /// with it. Omitted if there are none.
    #[serde(rename = "website_origins", skip_serializing_if = "Option::is_none")]
    pub website_origins: Option<Vec<String>>,
    /// Whether nights for which `taxes` has no VAT are meant to have none. Otherwise such nights are a task, and get
    /// no automatic invoice.
    #[serde(rename = "without_vat", skip_serializing_if = "Option::is_none")]
    pub without_vat: Option<bool>,
}

/// A hotel, its room types or its rate plans changed.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelUpdatedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::HotelEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// A value that was accepted, but is probably wrong.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct HotelWarning {
    /// Why the value is doubtful.
    #[serde(rename = "detail")]
    pub detail: String,
    /// A JSON pointer to the member: `/city`, `/country` or `/time_zone`.
    #[serde(rename = "pointer")]
    pub pointer: String,
}

/// A passport or a similar document.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct IdentityDocument {
    /// The country that has issued it (ISO 3166-1 alpha-2).
    #[serde(rename = "country", skip_serializing_if = "Option::is_none")]
    pub country: Option<String>,
    /// The place where it was issued.
    #[serde(rename = "issue_place", skip_serializing_if = "Option::is_none")]
    pub issue_place: Option<String>,
    /// The kind of an identity document.
    #[serde(rename = "kind")]
    pub kind: models::IdentityDocumentKind,
    /// Its number. Without `desk:write` or `exports:read` at the hotel, or without a recent sign-in, it is read as
    /// `***` and at most its last three characters. Sending that back keeps the stored number.
    #[serde(rename = "number")]
    pub number: String,
    /// The serial number of a Spanish card (número de soporte). It is masked like `number`.
    #[serde(rename = "support_number", skip_serializing_if = "Option::is_none")]
    pub support_number: Option<String>,
}

crate::values::open_enum! {
    /// The kind of an identity document.
    IdentityDocumentKind {
        Passport = "passport",
        IdCard = "id_card",
        ResidencePermit = "residence_permit",
        DrivingLicence = "driving_licence",
        Other = "other",
    }
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ImportBankStatementParams {
    /// If true, nothing changes: the response has the matches
    #[serde(rename = "dry_run", skip_serializing_if = "Option::is_none")]
    pub dry_run: Option<bool>,
}

/// An invalid field.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ImportFault {
    /// The name of the fault, for programs: `missing`, `too-long`.
    #[serde(rename = "code")]
    pub code: String,
    /// Why the value is invalid.
    #[serde(rename = "detail")]
    pub detail: String,
    /// A JSON pointer into the item.
    #[serde(rename = "pointer")]
    pub pointer: String,
}

/// Why an item failed: the problem that a request for it alone would have returned.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ImportProblem {
    /// The details of this occurrence.
    #[serde(rename = "detail", skip_serializing_if = "Option::is_none")]
    pub detail: Option<String>,
    /// The invalid fields.
    #[serde(rename = "errors")]
    pub errors: Vec<models::ImportFault>,
    /// The HTTP status.
    #[serde(rename = "status")]
    pub status: i32,
    /// The type of problem in few words.
    #[serde(rename = "title")]
    pub title: String,
    /// The type of problem, as a relative URI.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ImportReservationsParams {
    /// If true, nothing changes: the response is the result that the import would have
    #[serde(rename = "dry_run", skip_serializing_if = "Option::is_none")]
    pub dry_run: Option<bool>,
}

/// The result of an item.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ImportResult {
    /// The hotel's id, if the item could be read.
    #[serde(rename = "hotel_id", skip_serializing_if = "Option::is_none")]
    pub hotel_id: Option<String>,
    /// The number of the item, from 1: its position in the array, or its line.
    #[serde(rename = "line")]
    pub line: i32,
    /// Why it failed.
    #[serde(rename = "problem", skip_serializing_if = "Option::is_none")]
    pub problem: Option<models::ImportProblem>,
    /// The hotel's reference, if the item could be read.
    #[serde(rename = "reference", skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// The outcome.
    #[serde(rename = "status")]
    pub status: models::ImportStatus,
    /// Values of the location that do not fit the coordinates. They do not make the item fail. Omitted if there are
    /// none.
    #[serde(rename = "warnings", skip_serializing_if = "Option::is_none")]
    pub warnings: Option<Vec<models::HotelWarning>>,
}

/// The results of all items.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ImportResults {
    /// How many hotels were created.
    #[serde(rename = "created")]
    pub created: i32,
    /// How many items failed.
    #[serde(rename = "failed")]
    pub failed: i32,
    /// In the order of the request, without empty lines.
    #[serde(rename = "items")]
    pub items: Vec<models::ImportResult>,
    /// How many hotels were already as described.
    #[serde(rename = "unchanged")]
    pub unchanged: i32,
    /// How many hotels were updated.
    #[serde(rename = "updated")]
    pub updated: i32,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ImportRoomingListParams {
    /// If true, nothing changes: the response is the result that the list would have
    #[serde(rename = "dry_run", skip_serializing_if = "Option::is_none")]
    pub dry_run: Option<bool>,
}

crate::values::open_enum! {
    /// The outcome of an item.
    ImportStatus {
        Created = "created",
        Updated = "updated",
        Unchanged = "unchanged",
        Failed = "failed",
    }
}

/// A rule of a rate plan that amounts by night cannot express.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct InexpressibleRule {
    /// The rule that the amounts are without.
    #[serde(rename = "kind")]
    pub kind: models::InexpressibleRuleKind,
    /// The rate plan.
    #[serde(rename = "rate_plan_id")]
    pub rate_plan_id: String,
    /// The room type.
    #[serde(rename = "room_type_id")]
    pub room_type_id: String,
}

crate::values::open_enum! {
    /// Discounts for the length of the stay, prices of children, taxes that are added in percent or for each person,
    /// or compulsory charges.
    InexpressibleRuleKind {
        StayDiscounts = "stay_discounts",
        ChildAmounts = "child_amounts",
        AddedTaxes = "added_taxes",
        TouristTaxes = "tourist_taxes",
        CompulsoryCharges = "compulsory_charges",
    }
}

/// An invitation to the staff of a hotel.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Invitation {
    /// The email address
    #[serde(rename = "email")]
    pub email: String,
    /// When the invitation expires
    #[serde(rename = "expires_at")]
    pub expires_at: String,
    /// The role that it gives
    #[serde(rename = "role")]
    pub role: models::StaffRole,
}

/// An invitation to send.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct InvitationCreate {
    /// The email address
    #[serde(rename = "email")]
    pub email: String,
    /// The role that it gives
    #[serde(rename = "role")]
    pub role: models::StaffRole,
}

/// An invoice, or the credit note that cancels one. Only `open` and `credit_note_id` ever change.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Invoice {
    /// Absent if it is `simplified`, and once its retention period is over.
    #[serde(rename = "buyer", skip_serializing_if = "Option::is_none")]
    pub buyer: Option<models::Buyer>,
    /// The user or client that issued it; absent if it was issued automatically.
    #[serde(rename = "by", skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
    /// Of a credit note: the invoice that it cancels.
    #[serde(rename = "cancels_id", skip_serializing_if = "Option::is_none")]
    pub cancels_id: Option<String>,
    /// The company whose account it is on.
    #[serde(rename = "company_id", skip_serializing_if = "Option::is_none")]
    pub company_id: Option<String>,
    /// Of an invoice: the credit note that has cancelled it.
    #[serde(rename = "credit_note_id", skip_serializing_if = "Option::is_none")]
    pub credit_note_id: Option<String>,
    /// The date by which it is to be paid.
    #[serde(rename = "due_on")]
    pub due_on: String,
    /// The numbers of its charges on the folio. For a company it is empty: each folio line names its invoice.
    #[serde(rename = "folio_line_numbers")]
    pub folio_line_numbers: Vec<i64>,
    /// Whether it is available as XML: it is not `simplified`, and the hotel had a `vat_id`.
    #[serde(rename = "has_xml")]
    pub has_xml: bool,
    /// SHA-256 of its content with `previous_hash`, in hexadecimal.
    #[serde(rename = "hash")]
    pub hash: String,
    /// `inv_…`
    #[serde(rename = "id")]
    pub id: String,
    /// Of a company's invoice: whether charges of the requested dates were left for another invoice, because this one
    /// was full.
    #[serde(rename = "incomplete", skip_serializing_if = "Option::is_none")]
    pub incomplete: Option<bool>,
    /// The local date of its issue.
    #[serde(rename = "issued_on")]
    pub issued_on: String,
    /// A `credit_note` has the amounts of the invoice that it cancels, with the same sign.
    #[serde(rename = "kind")]
    pub kind: models::InvoiceKind,
    /// Equal charges share a line.
    #[serde(rename = "lines")]
    pub lines: Vec<models::InvoiceLine>,
    /// Consecutive for each hotel, with its prefix. After a restore, a new series begins. Tests have a series of
    /// their own, which begins with `TEST-`.
    #[serde(rename = "number")]
    pub number: String,
    /// The part that is still to be paid.
    #[serde(rename = "open")]
    pub open: models::Money,
    /// The part that was paid when it was issued.
    #[serde(rename = "paid")]
    pub paid: models::Money,
    /// The payer of its charges.
    #[serde(rename = "payer")]
    pub payer: models::Payer,
    /// The payments that make up `paid`, by date.
    #[serde(rename = "payments")]
    pub payments: Vec<models::InvoicePayment>,
    /// The `hash` of the hotel's previous document; zeros for the first.
    #[serde(rename = "previous_hash")]
    pub previous_hash: String,
    /// The reservation; absent on the invoice of a company.
    #[serde(rename = "reservation_id", skip_serializing_if = "Option::is_none")]
    pub reservation_id: Option<String>,
    /// The part of `total` that is too small to be charged, such as 5 fils. Otherwise the net amounts and the VAT add
    /// up to `total`.
    #[serde(rename = "rounding")]
    pub rounding: models::Balance,
    /// Whether it names no buyer. Issue an invoice for its charges to replace it with a full one.
    #[serde(rename = "simplified")]
    pub simplified: bool,
    /// `false` for a plain bill, whose PDF states no VAT, and whose number is of a series of its own.
    #[serde(rename = "tax_document")]
    pub tax_document: bool,
    /// Whether it is marked as a test. Tests have their own series of numbers.
    #[serde(rename = "test")]
    pub test: bool,
    /// The sum of its charges on the folio.
    #[serde(rename = "total")]
    pub total: models::Money,
    /// When it was issued or imported, or last changed.
    #[serde(rename = "updated_at")]
    pub updated_at: String,
    /// One for each rate.
    #[serde(rename = "vat")]
    pub vat: Vec<models::InvoiceVat>,
    /// The part that was written off when it was issued.
    #[serde(rename = "written_off")]
    pub written_off: models::Money,
}

/// Who receives the invoice. Receipts show it too.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct InvoiceAddress {
    /// Street, city and country, on one line or several.
    #[serde(rename = "address")]
    pub address: String,
    /// The company or person.
    #[serde(rename = "name")]
    pub name: String,
    /// The VAT identification number.
    #[serde(rename = "vat_id", skip_serializing_if = "Option::is_none")]
    pub vat_id: Option<String>,
}

/// Changes. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct InvoiceAddressUpdate {
    /// Street, city and country, on one line or several.
    #[serde(rename = "address", skip_serializing_if = "Option::is_none")]
    pub address: Option<String>,
    /// The company or person.
    #[serde(rename = "name", skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The VAT identification number.
    #[serde(rename = "vat_id", skip_serializing_if = "Option::is_none")]
    pub vat_id: Option<Option<String>>,
}

/// An invoice to issue.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct InvoiceCreate {
    /// The company or person that it is addressed to. Without one it is `simplified`, up to the limit of the hotel's
    /// country.
    #[serde(rename = "buyer", skip_serializing_if = "Option::is_none")]
    pub buyer: Option<models::Buyer>,
    /// The language of the document, such as `de` or `pt-PT`; by default the guest's.
    #[serde(rename = "language", skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// The numbers of charges on the folio; by default all of the payer that are on no valid invoice.
    #[serde(rename = "line_numbers", skip_serializing_if = "Option::is_none")]
    pub line_numbers: Option<Vec<i32>>,
    /// The booker or a guest, whose charges it has; by default the payer of the `line_numbers`, or else the booker.
    /// The charges of a company are invoiced on its account.
    #[serde(rename = "payer", skip_serializing_if = "Option::is_none")]
    pub payer: Option<models::Payer>,
    /// The days until the rest is due; by default 0, or the hotel's `payment_days` for a buyer with a `vat_id`. With
    /// 0, it stays the guest's balance: the saved card is charged on schedule, and check-out warns of it.
    #[serde(rename = "payment_days", skip_serializing_if = "Option::is_none")]
    pub payment_days: Option<i32>,
    /// Issues a plain bill, which is no tax document and needs no buyer.
    #[serde(rename = "plain_bill", skip_serializing_if = "Option::is_none")]
    pub plain_bill: Option<bool>,
    /// The part of its total that is paid already, in minor units. By default its nights are paid as far as the stay
    /// is.
    #[serde(rename = "prepaid_amount", skip_serializing_if = "Option::is_none")]
    pub prepaid_amount: Option<i64>,
}

/// An invoice or a credit note was issued or imported.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct InvoiceCreatedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::InvoiceEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

crate::values::open_enum! {
    /// A detail that an invoice needs: the hotel's `vat_id`, the address of its buyer, or the hotel's `taxes` or
    /// `without_vat`.
    InvoiceDetail {
        HotelVatId = "hotel_vat_id",
        BuyerAddress = "buyer_address",
        HotelTaxes = "hotel_taxes",
    }
}

/// The object after the event.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct InvoiceEventData {
    /// An invoice or a credit note, without its buyer and its lines.
    #[serde(rename = "object")]
    pub object: models::EventInvoice,
}

crate::values::open_enum! {
    /// The kind of a document.
    InvoiceKind {
        Invoice = "invoice",
        CreditNote = "credit_note",
    }
}

/// Equal charges at one rate of VAT.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct InvoiceLine {
    /// As on the document.
    #[serde(rename = "description")]
    pub description: String,
    /// The date of the first charge.
    #[serde(rename = "from")]
    pub from: String,
    /// With `levy_name`: `sales`, `service_charge` or `tourist`.
    #[serde(rename = "levy_kind", skip_serializing_if = "Option::is_none")]
    pub levy_kind: Option<String>,
    /// If the line itself is a service charge or a tax other than VAT: its name.
    #[serde(rename = "levy_name", skip_serializing_if = "Option::is_none")]
    pub levy_name: Option<String>,
    /// With `levy_name`: its rate. Absent for a tax with an amount for each person and night.
    #[serde(rename = "levy_percent", skip_serializing_if = "Option::is_none")]
    pub levy_percent: Option<f64>,
    /// In minor units; negative for a discount or a reversal.
    #[serde(rename = "net_amount")]
    pub net_amount: i64,
    /// The number of nights or items.
    #[serde(rename = "quantity")]
    pub quantity: i32,
    /// The reservation, on the invoice of a company.
    #[serde(rename = "reservation_id", skip_serializing_if = "Option::is_none")]
    pub reservation_id: Option<String>,
    /// The date of the last charge; for nights, the morning after the last.
    #[serde(rename = "to")]
    pub to: String,
    /// The rate of VAT; absent if it is not subject to VAT.
    #[serde(rename = "vat_percent", skip_serializing_if = "Option::is_none")]
    pub vat_percent: Option<f64>,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct InvoicePage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::Invoice>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// A payment, or the part of one, that an invoice settles.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct InvoicePayment {
    /// In minor units, less its refunds.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The date of its posting.
    #[serde(rename = "date")]
    pub date: String,
    /// `card`, `cash`, `card_terminal`, `bank_transfer` or `paid_elsewhere`.
    #[serde(rename = "payment_method")]
    pub payment_method: String,
}

/// An invoice or a credit note in an export.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct InvoiceRecord {
    /// Its number.
    #[serde(rename = "number")]
    pub number: String,
    /// Opaque: pass it on unchanged. Its content is no part of the API, and can change with any release.
    #[serde(rename = "original")]
    pub original: String,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct InvoiceRecordPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::InvoiceRecord>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// Invoices and credit notes of an export.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct InvoiceRecords {
    /// The oldest first. They are imported all or none.
    #[serde(rename = "items")]
    pub items: Vec<models::InvoiceRecord>,
}

/// The open amount of an invoice changed, a credit note cancelled it, or its buyer was erased.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct InvoiceUpdatedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::InvoiceEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// The VAT at one rate.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct InvoiceVat {
    /// The tax, in minor units.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The sum of the lines, in minor units.
    #[serde(rename = "net_amount")]
    pub net_amount: i64,
    /// The rate; absent for amounts that are not subject to VAT.
    #[serde(rename = "percent", skip_serializing_if = "Option::is_none")]
    pub percent: Option<f64>,
    /// The hotel's name for it; absent without a rate.
    #[serde(rename = "tax_name", skip_serializing_if = "Option::is_none")]
    pub tax_name: Option<String>,
}

/// The seller's details and terms on invoices. The address and the VAT id are the hotel's.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Invoicing {
    /// The bank of that account.
    #[serde(rename = "bic", skip_serializing_if = "Option::is_none")]
    pub bic: Option<String>,
    /// Whether no invoices are issued, automatically or by staff. Where the law requires a certified system, it is
    /// true without an entry in the hotel's `acknowledged_uncertified`.
    #[serde(rename = "disabled", skip_serializing_if = "Option::is_none")]
    pub disabled: Option<bool>,
    /// The number of the first invoice, to continue the series of an earlier system; 1 by default.
    #[serde(rename = "first_number", skip_serializing_if = "Option::is_none")]
    pub first_number: Option<i32>,
    /// Legal notices, such as the entry in the trade register.
    #[serde(rename = "footer", skip_serializing_if = "Option::is_none")]
    pub footer: Option<String>,
    /// The account for bank transfers.
    #[serde(rename = "iban", skip_serializing_if = "Option::is_none")]
    pub iban: Option<String>,
    /// The company or person that runs the hotel; by default the hotel's name.
    #[serde(rename = "legal_name", skip_serializing_if = "Option::is_none")]
    pub legal_name: Option<String>,
    /// The days to pay of a buyer with a VAT ID, unless the invoice names others; 0 by default.
    #[serde(rename = "payment_days", skip_serializing_if = "Option::is_none")]
    pub payment_days: Option<i32>,
    /// The start of each number; `INV-` by default. Numbers go on when it changes. Those of tests have `TEST-` before
    /// it.
    #[serde(rename = "prefix", skip_serializing_if = "Option::is_none")]
    pub prefix: Option<String>,
}

/// Changes. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct InvoicingUpdate {
    /// The bank of that account.
    #[serde(rename = "bic", skip_serializing_if = "Option::is_none")]
    pub bic: Option<Option<String>>,
    /// Whether no invoices are issued, automatically or by staff. Where the law requires a certified system, it is
    /// true without an entry in the hotel's `acknowledged_uncertified`.
    #[serde(rename = "disabled", skip_serializing_if = "Option::is_none")]
    pub disabled: Option<bool>,
    /// The number of the first invoice, to continue the series of an earlier system; 1 by default.
    #[serde(rename = "first_number", skip_serializing_if = "Option::is_none")]
    pub first_number: Option<Option<i32>>,
    /// Legal notices, such as the entry in the trade register.
    #[serde(rename = "footer", skip_serializing_if = "Option::is_none")]
    pub footer: Option<Option<String>>,
    /// The account for bank transfers.
    #[serde(rename = "iban", skip_serializing_if = "Option::is_none")]
    pub iban: Option<Option<String>>,
    /// The company or person that runs the hotel; by default the hotel's name.
    #[serde(rename = "legal_name", skip_serializing_if = "Option::is_none")]
    pub legal_name: Option<Option<String>>,
    /// The days to pay of a buyer with a VAT ID, unless the invoice names others; 0 by default.
    #[serde(rename = "payment_days", skip_serializing_if = "Option::is_none")]
    pub payment_days: Option<Option<i32>>,
    /// The start of each number; `INV-` by default. Numbers go on when it changes. Those of tests have `TEST-` before
    /// it.
    #[serde(rename = "prefix", skip_serializing_if = "Option::is_none")]
    pub prefix: Option<Option<String>>,
}

/// An entry of the journal. Its postings add up to zero.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct JournalEntry {
    /// The currency of its amounts (ISO 4217).
    #[serde(rename = "currency")]
    pub currency: String,
    /// The business day.
    #[serde(rename = "date")]
    pub date: String,
    /// It is the same in each response and file.
    #[serde(rename = "id")]
    pub id: String,
    /// The reason for it. The guide Books explains each.
    #[serde(rename = "kind")]
    pub kind: String,
    /// The debits, and then the credits.
    #[serde(rename = "postings")]
    pub postings: Vec<models::JournalPosting>,
    /// Present and true if its day is still open. It can then change or vanish.
    #[serde(rename = "preview", skip_serializing_if = "Option::is_none")]
    pub preview: Option<bool>,
    /// The reservation that it comes from.
    #[serde(rename = "reservation_id", skip_serializing_if = "Option::is_none")]
    pub reservation_id: Option<String>,
    /// The sale without a booking that it comes from.
    #[serde(rename = "sale_number", skip_serializing_if = "Option::is_none")]
    pub sale_number: Option<i32>,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct JournalEntryPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::JournalEntry>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// An amount on an account: one side of an entry, or a balance.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct JournalPosting {
    /// Such as `revenue:rooms`, `tax:vat:7`, `deposits`, `guests` or `cash`. The guide Books lists them.
    #[serde(rename = "account")]
    pub account: String,
    /// By the hotel's present `accounting`.
    #[serde(rename = "account_number", skip_serializing_if = "Option::is_none")]
    pub account_number: Option<String>,
    /// In minor units. Debits are positive, and credits negative.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// With the account `companies`, which includes portals and agents.
    #[serde(rename = "company_id", skip_serializing_if = "Option::is_none")]
    pub company_id: Option<String>,
    /// The rate of a tax. For revenue and deposits, that of their VAT.
    #[serde(rename = "tax_percent", skip_serializing_if = "Option::is_none")]
    pub tax_percent: Option<f64>,
}

crate::values::open_enum! {
    /// Where a key is in its life.
    KeyState {
        Announced = "announced",
        Active = "active",
        Retired = "retired",
    }
}

/// A completed upgrade.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct LastUpgrade {
    /// The full backup that was made before it: its path on a single machine, its id in a cluster
    #[serde(rename = "backup_name", skip_serializing_if = "Option::is_none")]
    pub backup_name: Option<String>,
    /// When it was completed
    #[serde(rename = "completed_at")]
    pub completed_at: String,
    /// The release before it
    #[serde(rename = "from_release")]
    pub from_release: String,
    /// Its steps, one line each
    #[serde(rename = "step_descriptions")]
    pub step_descriptions: Vec<String>,
    /// The release after it
    #[serde(rename = "to_release")]
    pub to_release: String,
}

/// The balance of a reservation, a company or a portal.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct LedgerBalance {
    /// Its parts. A deposit has one for each rate of VAT.
    #[serde(rename = "accounts")]
    pub accounts: Vec<models::JournalPosting>,
    /// Positive if it is owed to the hotel. A deposit is negative.
    #[serde(rename = "balance")]
    pub balance: models::Balance,
    /// In the ledger `companies`, which includes portals and agents.
    #[serde(rename = "company_id", skip_serializing_if = "Option::is_none")]
    pub company_id: Option<String>,
    /// The present name of that company.
    #[serde(rename = "company_name", skip_serializing_if = "Option::is_none")]
    pub company_name: Option<String>,
    /// In the ledgers `deposits` and `guests`.
    #[serde(rename = "reservation_id", skip_serializing_if = "Option::is_none")]
    pub reservation_id: Option<String>,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct LedgerBalancePage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::LedgerBalance>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

crate::values::open_enum! {
    /// Money that the hotel takes, and owes to somebody else.
    Liability {
        Vouchers = "vouchers",
        Tips = "tips",
    }
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListAdjustmentsParams {
    /// The first day
    #[serde(rename = "from")]
    pub from: String,
    /// The last day, included
    #[serde(rename = "to")]
    pub to: String,
    /// Only those of this user or client
    #[serde(rename = "by", skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListArrivalsParams {
    /// The hotel's local date
    #[serde(rename = "date")]
    pub date: String,
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListAuditParams {
    /// Only entries from this instant on
    #[serde(rename = "updated_since", skip_serializing_if = "Option::is_none")]
    pub updated_since: Option<String>,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListAuthorizedAppsParams {
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListBackupsParams {
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListBlockReservationsParams {
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListBlocksParams {
    /// Only those whose last night is this one or a later one
    #[serde(rename = "from", skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// Only those whose first night is this one or an earlier one
    #[serde(rename = "to", skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    /// Only if changed at or after this instant, in the order of the changes. A pick-up is a change too
    #[serde(rename = "updated_since", skip_serializing_if = "Option::is_none")]
    pub updated_since: Option<String>,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListCalendarChangesParams {
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListCalendarFeedsParams {
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListCashEntriesParams {
    /// The business date; by default the present one
    #[serde(rename = "date", skip_serializing_if = "Option::is_none")]
    pub date: Option<String>,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListChannelMessagesParams {
    /// Only those with this status
    #[serde(rename = "status", skip_serializing_if = "Option::is_none")]
    pub status: Option<models::ChannelMessageStatus>,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListCitiesParams {
    /// A name or the beginning of one, optionally followed by a region or a country, such as `Paris, Texas`. If
    /// omitted, the most populous cities are returned.
    #[serde(rename = "q", skip_serializing_if = "Option::is_none")]
    pub q: Option<String>,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListClientsParams {
    /// Only if created or revoked at or after this instant
    #[serde(rename = "updated_since", skip_serializing_if = "Option::is_none")]
    pub updated_since: Option<String>,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListClosuresParams {
    /// The first night
    #[serde(rename = "from")]
    pub from: String,
    /// The last night, included
    #[serde(rename = "to")]
    pub to: String,
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListCompaniesParams {
    /// Only if changed at or after this instant
    #[serde(rename = "updated_since", skip_serializing_if = "Option::is_none")]
    pub updated_since: Option<String>,
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListDeparturesParams {
    /// The hotel's local date
    #[serde(rename = "date")]
    pub date: String,
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListDepositsParams {
    /// Only those that were due before the hotel's business date
    #[serde(rename = "overdue", skip_serializing_if = "Option::is_none")]
    pub overdue: Option<bool>,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListDestinationsParams {
    /// A name or the beginning of one. If omitted, large cities are returned.
    #[serde(rename = "q", skip_serializing_if = "Option::is_none")]
    pub q: Option<String>,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListDoorAccessParams {
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListEnquiriesParams {
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListEventsParams {
    /// Only events of these types, separated by commas, such as `reservation.confirmed,reservation.cancelled`
    #[serde(rename = "types", skip_serializing_if = "Option::is_none")]
    pub types: Option<String>,
    /// Only events of this hotel
    #[serde(rename = "hotel_id", skip_serializing_if = "Option::is_none")]
    pub hotel_id: Option<String>,
    /// Only events after this one (`evt_…`)
    #[serde(rename = "after", skip_serializing_if = "Option::is_none")]
    pub after: Option<String>,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListExtrasParams {
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListFindingsParams {
    /// Only findings that have not ended
    #[serde(rename = "open", skip_serializing_if = "Option::is_none")]
    pub open: Option<bool>,
    /// Only findings of guests whose paid booking or payment was lost
    #[serde(rename = "guest_affected", skip_serializing_if = "Option::is_none")]
    pub guest_affected: Option<bool>,
    /// Only if found, ended or mailed at or after this instant
    #[serde(rename = "updated_since", skip_serializing_if = "Option::is_none")]
    pub updated_since: Option<String>,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListFolioLinesParams {
    /// Only with this `date` or a later one
    #[serde(rename = "from", skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// Only with this `date` or an earlier one
    #[serde(rename = "to", skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    /// Only if posted at or after this instant, or if its invoice has changed since
    #[serde(rename = "updated_since", skip_serializing_if = "Option::is_none")]
    pub updated_since: Option<String>,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListGroupsParams {
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListGuestNotesParams {
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListGuestReservationsParams {
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListGuestsParams {
    /// The beginnings of words of the name or the postal address (`muller` and `mueller` find Müller), the phone
    /// number in national or international form, the email address, a booking number, or the room of a guest in house
    #[serde(rename = "q", skip_serializing_if = "Option::is_none")]
    pub q: Option<String>,
    /// Finds people in the guest register by the name in `q` instead, companions included. Their ids are not those of
    /// records: only `exportPersonalData` and `erasePersonalData` take them
    #[serde(rename = "in_register", skip_serializing_if = "Option::is_none")]
    pub in_register: Option<bool>,
    /// Only if changed or deleted at or after this instant, in the order of the changes. Not with `q` or
    /// `in_register`
    #[serde(rename = "updated_since", skip_serializing_if = "Option::is_none")]
    pub updated_since: Option<String>,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListHotelClientsParams {
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListHotelReservationsParams {
    /// The dates that `from` and `to` apply to: the arrival (the default), any night of the stay, or the day of the
    /// booking
    #[serde(rename = "date_type", skip_serializing_if = "Option::is_none")]
    pub date_type: Option<models::BookingDateType>,
    /// The first date
    #[serde(rename = "from", skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// The last date, included
    #[serde(rename = "to", skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    /// Only with this status
    #[serde(rename = "status", skip_serializing_if = "Option::is_none")]
    pub status: Option<models::ReservationStatus>,
    /// Only from `website`, `front_desk`, `partner`, `channel` or `import`, or from the channel with this name
    #[serde(rename = "source", skip_serializing_if = "Option::is_none")]
    pub source: Option<String>,
    /// Only of this company
    #[serde(rename = "company_id", skip_serializing_if = "Option::is_none")]
    pub company_id: Option<String>,
    /// Only pick-ups of this block
    #[serde(rename = "block_id", skip_serializing_if = "Option::is_none")]
    pub block_id: Option<String>,
    /// Only if changed at or after this instant, in the order of the changes
    #[serde(rename = "updated_since", skip_serializing_if = "Option::is_none")]
    pub updated_since: Option<String>,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListHotelSecurityEntriesParams {
    /// Only entries of this kind
    #[serde(rename = "kind", skip_serializing_if = "Option::is_none")]
    pub kind: Option<String>,
    /// Only actions of this user, OAuth client or service
    #[serde(rename = "actor", skip_serializing_if = "Option::is_none")]
    pub actor: Option<String>,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListHotelsParams {
    /// Only if changed at or after this instant.
    #[serde(rename = "updated_since", skip_serializing_if = "Option::is_none")]
    pub updated_since: Option<String>,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListInHouseParams {
    /// The hotel's local date
    #[serde(rename = "date")]
    pub date: String,
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListInvoicesParams {
    /// Only those with an open amount
    #[serde(rename = "only_open", skip_serializing_if = "Option::is_none")]
    pub only_open: Option<bool>,
    /// Only if issued on or after this date
    #[serde(rename = "from", skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// Only if issued on or before this date
    #[serde(rename = "to", skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    /// Only if issued, imported, paid, cancelled or otherwise changed at or after this instant
    #[serde(rename = "updated_since", skip_serializing_if = "Option::is_none")]
    pub updated_since: Option<String>,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListJournalEntriesParams {
    /// The first day
    #[serde(rename = "from")]
    pub from: String,
    /// The last day, included
    #[serde(rename = "to")]
    pub to: String,
    /// Also the entries that the open day has so far
    #[serde(rename = "preview", skip_serializing_if = "Option::is_none")]
    pub preview: Option<bool>,
    /// The maximum number of items of the page; 1,000 by default
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListLedgerBalancesParams {
    /// The day at whose end the balances are taken; by default the open day so far
    #[serde(rename = "date", skip_serializing_if = "Option::is_none")]
    pub date: Option<String>,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListMovesParams {
    /// Only moves that have not ended
    #[serde(rename = "active", skip_serializing_if = "Option::is_none")]
    pub active: Option<bool>,
    /// Only if their phase changed at or after this instant.
    #[serde(rename = "updated_since", skip_serializing_if = "Option::is_none")]
    pub updated_since: Option<String>,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListNightPricesParams {
    /// The first night
    #[serde(rename = "from")]
    pub from: String,
    /// The last night, included
    #[serde(rename = "to")]
    pub to: String,
    /// The number of guests in all rooms, with the children; at least one for each room. If omitted, two, or one for
    /// each room if there are more rooms.
    #[serde(rename = "guests", skip_serializing_if = "Option::is_none")]
    pub guests: Option<i32>,
    /// In place of `guests`: the number of adults, to which the `children` are added.
    #[serde(rename = "adults", skip_serializing_if = "Option::is_none")]
    pub adults: Option<i32>,
    /// The age of each child among the guests, separated by commas: `4,9`. Tourist taxes can depend on it.
    #[serde(rename = "children", skip_serializing_if = "Option::is_none")]
    pub children: Option<String>,
    /// The number of rooms, all of one room type.
    #[serde(rename = "rooms", skip_serializing_if = "Option::is_none")]
    pub rooms: Option<i32>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListNodesParams {
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListOffersParams {
    /// The check-in date, local to the hotel
    #[serde(rename = "check_in")]
    pub check_in: String,
    /// The check-out date
    #[serde(rename = "check_out")]
    pub check_out: String,
    /// The number of guests in all rooms, with the children; at least one for each room. If omitted, two, or one for
    /// each room if there are more rooms; with `reservation_id`, the booked adults and the children.
    #[serde(rename = "guests", skip_serializing_if = "Option::is_none")]
    pub guests: Option<i32>,
    /// In place of `guests`: the number of adults, to which the `children` are added.
    #[serde(rename = "adults", skip_serializing_if = "Option::is_none")]
    pub adults: Option<i32>,
    /// The age of each child among the guests, separated by commas: `4,9`. Prices and tourist taxes can depend on it.
    /// If omitted with `reservation_id`, the children stay, unless `guests` leaves no adult beside them.
    #[serde(rename = "children", skip_serializing_if = "Option::is_none")]
    pub children: Option<String>,
    /// The number of rooms. If omitted, one; with `reservation_id`, as booked.
    #[serde(rename = "rooms", skip_serializing_if = "Option::is_none")]
    pub rooms: Option<i32>,
    /// A reservation of yours at this hotel whose stay you want to change. It keeps all that the request does not
    /// name. Its own rooms count as available, and nights that it keeps in the same room type and rate plan keep
    /// their price. Needs an access token.
    #[serde(rename = "reservation_id", skip_serializing_if = "Option::is_none")]
    pub reservation_id: Option<String>,
    /// With `reservation_id`: the one room that changes. Dates, guests and children are then those of this room, and
    /// each offer is for the whole reservation. Without it, a reservation of different rooms has one offer: the same
    /// rooms for these dates.
    #[serde(rename = "stay_id", skip_serializing_if = "Option::is_none")]
    pub stay_id: Option<String>,
    /// A promotion code of the hotel; 422 if it is not valid for this stay or is used up, and 429 after ten wrong
    /// codes from one address. With `reservation_id`, the reservation's own code applies if this is omitted.
    #[serde(rename = "promo_code", skip_serializing_if = "Option::is_none")]
    pub promo_code: Option<String>,
    /// Extras to include in each offer: ids from the hotel's `extras` separated by commas, each with an optional
    /// quantity after a colon. With `reservation_id`, they replace the reservation's extras, and `none` removes
    /// these.
    #[serde(rename = "extras", skip_serializing_if = "Option::is_none")]
    pub extras: Option<String>,
    /// For staff: also lists rooms that restrictions or closed nights exclude. They are booked with an
    /// `override_reason`.
    #[serde(rename = "override_restrictions", skip_serializing_if = "Option::is_none")]
    pub override_restrictions: Option<bool>,
    /// For staff: also lists rooms that are sold out or restricted. They can only be booked with a `portal`, which
    /// has sold them already.
    #[serde(rename = "include_sold_out", skip_serializing_if = "Option::is_none")]
    pub include_sold_out: Option<bool>,
    /// For staff: lists the rooms of this block instead, at its rates. Booking one is a pick-up. Others send the
    /// block's `promo_code`.
    #[serde(rename = "block_id", skip_serializing_if = "Option::is_none")]
    pub block_id: Option<String>,
    /// For staff: the company that a new booking is for, which adds its negotiated rate plans. Guests give its code
    /// as `promo_code`.
    #[serde(rename = "company_id", skip_serializing_if = "Option::is_none")]
    pub company_id: Option<String>,
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListOptionsParams {
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListOutboxParams {
    /// Only rows of this kind
    #[serde(rename = "kind", skip_serializing_if = "Option::is_none")]
    pub kind: Option<models::OutboxRowKind>,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListOverdueArrivalsParams {
    /// The hotel's local date
    #[serde(rename = "date")]
    pub date: String,
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListPaymentRequestsParams {
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListPaymentsParams {
    /// Only payments of this reservation
    #[serde(rename = "reservation_id", skip_serializing_if = "Option::is_none")]
    pub reservation_id: Option<String>,
    /// Only payments to this hotel
    #[serde(rename = "hotel_id", skip_serializing_if = "Option::is_none")]
    pub hotel_id: Option<String>,
    /// Only with this status
    #[serde(rename = "status", skip_serializing_if = "Option::is_none")]
    pub status: Option<models::PaymentStatus>,
    /// Only payments on which staff has to act, see `attention`: a refund failed, the bank captured a wrong amount,
    /// or a dispute needs a response
    #[serde(rename = "needs_attention", skip_serializing_if = "Option::is_none")]
    pub needs_attention: Option<bool>,
    /// Only if changed at or after this instant. Without `reservation_id`, the latest change then comes first.
    #[serde(rename = "updated_since", skip_serializing_if = "Option::is_none")]
    pub updated_since: Option<String>,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListPendingReviewsParams {
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListPhotosParams {
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListPromotionCodesParams {
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListRatePlansParams {
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListRefundReceiptsParams {
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListRegisterParams {
    /// The first date of arrival
    #[serde(rename = "from")]
    pub from: String,
    /// The last date of arrival, included
    #[serde(rename = "to")]
    pub to: String,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListReservationHistoryParams {
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListReservationInvoicesParams {
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListReservationNotesParams {
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListReservationsParams {
    /// Only reservations of this hotel, for its staff
    #[serde(rename = "hotel_id", skip_serializing_if = "Option::is_none")]
    pub hotel_id: Option<String>,
    /// Only with this status
    #[serde(rename = "status", skip_serializing_if = "Option::is_none")]
    pub status: Option<models::ReservationStatus>,
    /// Only with a check-in on or after this date
    #[serde(rename = "check_in_from", skip_serializing_if = "Option::is_none")]
    pub check_in_from: Option<String>,
    /// Only with a check-in on or before this date
    #[serde(rename = "check_in_to", skip_serializing_if = "Option::is_none")]
    pub check_in_to: Option<String>,
    /// Only with this reference of yours
    #[serde(rename = "reference", skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// Only if changed at or after this instant. The list is then in the order of the last changes: with `hotel_id`
    /// the latest comes last, and without it first. Your own list with a `reference` keeps its order
    #[serde(rename = "updated_since", skip_serializing_if = "Option::is_none")]
    pub updated_since: Option<String>,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListReviewsParams {
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListRoomFaultsParams {
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListRoomTypesParams {
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListRoomsParams {
    /// Only if changed at or after this instant, or dirty from a night since its condition was set. Arrivals and
    /// departures do not count
    #[serde(rename = "updated_since", skip_serializing_if = "Option::is_none")]
    pub updated_since: Option<String>,
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListSalesParams {
    /// Only if made or reversed at or after this instant, in the order of the changes
    #[serde(rename = "updated_since", skip_serializing_if = "Option::is_none")]
    pub updated_since: Option<String>,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListSecurityEntriesParams {
    /// Only entries of this kind
    #[serde(rename = "kind", skip_serializing_if = "Option::is_none")]
    pub kind: Option<String>,
    /// Only actions of this user, OAuth client or service
    #[serde(rename = "actor", skip_serializing_if = "Option::is_none")]
    pub actor: Option<String>,
    /// Only entries about this account
    #[serde(rename = "user_id", skip_serializing_if = "Option::is_none")]
    pub user_id: Option<String>,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListSessionsParams {
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListSigningKeysParams {
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListStaysParams {
    /// The status; by default `in_house`
    #[serde(rename = "status", skip_serializing_if = "Option::is_none")]
    pub status: Option<models::StayStatus>,
    /// Only in the room with this number on its door. Case is ignored.
    #[serde(rename = "room_number", skip_serializing_if = "Option::is_none")]
    pub room_number: Option<String>,
    /// Only with this date of departure, for the statuses `in_house` and `departed`. By default all that are in house
    /// are listed, or those that have departed on the hotel's business date.
    #[serde(rename = "check_out", skip_serializing_if = "Option::is_none")]
    pub check_out: Option<String>,
    /// Only with this check-in date, for the other statuses. By default the hotel's business date.
    #[serde(rename = "check_in", skip_serializing_if = "Option::is_none")]
    pub check_in: Option<String>,
    /// The maximum number of items of the page. If omitted, the page has all items.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListTemplatesParams {
    /// Only if changed at or after this instant, which excludes built-in templates that were never changed
    #[serde(rename = "updated_since", skip_serializing_if = "Option::is_none")]
    pub updated_since: Option<String>,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListTestClocksParams {
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListUninvoicedReservationsParams {
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListUsersParams {
    /// Only if changed at or after this instant. The list is then in the order of the last changes.
    #[serde(rename = "updated_since", skip_serializing_if = "Option::is_none")]
    pub updated_since: Option<String>,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListWebhookDeliveriesParams {
    /// Only with this status.
    #[serde(rename = "status", skip_serializing_if = "Option::is_none")]
    pub status: Option<models::WebhookDeliveryStatus>,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ListWebhookEndpointsParams {
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// A group without a majority.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct LostGroup {
    /// `reservations/0`
    #[serde(rename = "group")]
    pub group: String,
    /// Number of voters needed for a majority
    #[serde(rename = "needed")]
    pub needed: i32,
    /// The node of the reachable replica with the most log entries: the one to recover the group from, if the others
    /// are lost for good. Absent if no replica can be reached
    #[serde(rename = "recover_on", skip_serializing_if = "Option::is_none")]
    pub recover_on: Option<String>,
    /// Number of voters
    #[serde(rename = "voters")]
    pub voters: i32,
    /// Number of voters that can be reached
    #[serde(rename = "voters_up")]
    pub voters_up: i32,
}

/// The time whose changes may be lost. Card payments and portals' bookings come back by themselves or as
/// findings. Enter these again: cash, bookings at the desk or without a card, check-ins, prices, the removal of
/// staff and clients, passwords and erasures. Invoices of that time are missing.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct LostPeriod {
    /// Whether the payments have been compared with the bank. The differences are findings.
    #[serde(rename = "bank_caught_up")]
    pub bank_caught_up: bool,
    /// `false` if the server may only have been off. Then enter the work that was done on paper.
    #[serde(rename = "data_lost")]
    pub data_lost: bool,
    /// No business day closes before this time, unless the period is closed. Absent once it has passed.
    #[serde(rename = "days_open_until", skip_serializing_if = "Option::is_none")]
    pub days_open_until: Option<String>,
    /// Whether invoices and receipts wait, because later numbers may have been issued.
    #[serde(rename = "documents_paused")]
    pub documents_paused: bool,
    /// When work went on.
    #[serde(rename = "ended_at")]
    pub ended_at: String,
    /// The reservations whose saved cards are charged when the period is closed.
    #[serde(rename = "held_charge_reservation_ids")]
    pub held_charge_reservation_ids: Vec<String>,
    /// The number of the last invoice or credit note. If you have a later one, use `reportMissingData`.
    #[serde(rename = "last_invoice_number", skip_serializing_if = "Option::is_none")]
    pub last_invoice_number: Option<String>,
    /// Whether the portals and calendar feeds have been read again.
    #[serde(rename = "portals_caught_up")]
    pub portals_caught_up: bool,
    /// Whether online sales and the export of availability wait for them.
    #[serde(rename = "sales_paused")]
    pub sales_paused: bool,
    /// The time of the last change that was kept.
    #[serde(rename = "started_at")]
    pub started_at: String,
    /// The names of the portals that have not answered yet.
    #[serde(rename = "unread_portals")]
    pub unread_portals: Vec<String>,
}

/// The hotel's own texts for emails to guests, in one language. Without a text in their language, guests get the
/// English one, else the one in the hotel's language.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct MailTexts {
    /// Plain text for the email on the day after departure.
    #[serde(rename = "after_departure", skip_serializing_if = "Option::is_none")]
    pub after_departure: Option<String>,
    /// Plain text for the email before arrival. Guests who book too late for that email get it with their
    /// confirmation. Everybody who books gets it, so it must have no secrets: see `keys`.
    #[serde(rename = "before_arrival", skip_serializing_if = "Option::is_none")]
    pub before_arrival: Option<String>,
    /// Plain text on keys and door codes. It is an email of its own, from two days before arrival, once the stay is
    /// paid or guaranteed, or when staff sends it.
    #[serde(rename = "keys", skip_serializing_if = "Option::is_none")]
    pub keys: Option<String>,
    /// The language of the texts (ISO 639-1).
    #[serde(rename = "language")]
    pub language: String,
    /// Plain text for the confirmation.
    #[serde(rename = "on_confirmation", skip_serializing_if = "Option::is_none")]
    pub on_confirmation: Option<String>,
}

crate::values::open_enum! {
    /// The kind of an entry that staff makes: `cash_in` is the opening float or other cash from the safe, `cash_out`
    /// goes to the safe or the bank, a `payout` is an expense, and a `tip_payout` gives tips to staff. A `count`
    /// states the cash in the drawer.
    ManualCashKind {
        CashIn = "cash_in",
        CashOut = "cash_out",
        Payout = "payout",
        TipPayout = "tip_payout",
        Count = "count",
    }
}

crate::values::open_enum! {
    /// The meals that a rate plan includes: none, breakfast, breakfast and dinner, all three, or also snacks and
    /// drinks.
    MealPlan {
        RoomOnly = "room_only",
        Breakfast = "breakfast",
        HalfBoard = "half_board",
        FullBoard = "full_board",
        AllInclusive = "all_inclusive",
    }
}

crate::values::open_enum! {
    /// The account of a method's money: a `clearing` account of its own, the `cash` book, or the liability for gift
    /// vouchers (`voucher`).
    MethodKind {
        Clearing = "clearing",
        Cash = "cash",
        Voucher = "voucher",
    }
}

/// The minibar of a room.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Minibar {
    /// The articles that can be posted.
    #[serde(rename = "articles")]
    pub articles: Vec<models::MinibarArticle>,
    /// Those that can be charged: of guests who are in the room, or have left it today. The earliest is first.
    #[serde(rename = "stays")]
    pub stays: Vec<models::MinibarStay>,
}

/// An article with a price.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct MinibarArticle {
    /// Its price in minor units.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The currency of `amount` (ISO 4217).
    #[serde(rename = "currency")]
    pub currency: String,
    /// The article.
    #[serde(rename = "extra_id")]
    pub extra_id: String,
    /// Its name.
    #[serde(rename = "name")]
    pub name: String,
}

/// An article on a folio.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct MinibarLine {
    /// Its line on the folio.
    #[serde(rename = "line_number")]
    pub line_number: i32,
    /// The name of the article.
    #[serde(rename = "name")]
    pub name: String,
    /// How many of it.
    #[serde(rename = "quantity")]
    pub quantity: i32,
    /// Whether you have posted it, and it is neither paid nor invoiced.
    #[serde(rename = "reversible")]
    pub reversible: bool,
}

/// The articles that guests have taken from a minibar.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct MinibarPosting {
    /// Of the minibar's `articles`.
    #[serde(rename = "articles")]
    pub articles: Vec<models::ConsumedArticle>,
    /// That of one of the minibar's `stays`, so that the next guests are never charged in its place.
    #[serde(rename = "first_night")]
    pub first_night: String,
}

/// The stay to which an article was posted by mistake.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct MinibarReversal {
    /// That of one of the minibar's `stays`.
    #[serde(rename = "first_night")]
    pub first_night: String,
}

/// A stay as housekeeping sees it.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct MinibarStay {
    /// Whether its guests have left the room.
    #[serde(rename = "departed")]
    pub departed: bool,
    /// Its first night in the room.
    #[serde(rename = "first_night")]
    pub first_night: String,
    /// The articles that anybody has posted to it today.
    #[serde(rename = "lines")]
    pub lines: Vec<models::MinibarLine>,
}

/// An amount of money.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Money {
    /// The amount in minor units of the currency: `12900` for 129.00 EUR, `129` for 129 JPY.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The currency code (ISO 4217), such as `EUR`.
    #[serde(rename = "currency")]
    pub currency: String,
}

crate::values::open_enum! {
    /// The phase of a move. The last three are final.
    MovePhase {
        Adding = "adding",
        CatchingUp = "catching_up",
        Switching = "switching",
        Removing = "removing",
        Done = "done",
        Failed = "failed",
        Cancelled = "cancelled",
    }
}

/// A cancellation policy that rate plans choose by its name.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct NamedCancellationRule {
    /// The terms.
    #[serde(rename = "cancellation")]
    pub cancellation: models::CancellationRule,
    /// Unique within the hotel. Guests do not see it.
    #[serde(rename = "name")]
    pub name: String,
}

/// A payment method that the hotel takes beside `cash`, `card_terminal` and `bank_transfer`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct NamedMethod {
    /// Whether staff can choose it.
    #[serde(rename = "active", skip_serializing_if = "Option::is_none")]
    pub active: Option<bool>,
    /// Its code in payments, and part of the name of its account in the journal: a small letter, then also digits and
    /// `_`. Send it again with a new name. Absent: one that is made of the name.
    #[serde(rename = "id", skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    /// The account of its money.
    #[serde(rename = "kind", skip_serializing_if = "Option::is_none")]
    pub kind: Option<models::MethodKind>,
    /// The name at the desk, and on receipts and invoices. Scripts other than the Latin one allow fewer characters.
    #[serde(rename = "name")]
    pub name: String,
}

/// Payment terms that rate plans choose by their name.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct NamedPaymentRule {
    /// Unique within the hotel. Guests do not see it.
    #[serde(rename = "name")]
    pub name: String,
    /// The terms.
    #[serde(rename = "payment")]
    pub payment: models::PaymentRule,
}

/// The action that the guest has to take.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct NextAction {
    /// The page of the guest's bank (3-D Secure). It leads back to the payment's `return_url`.
    #[serde(rename = "redirect_url")]
    pub redirect_url: String,
}

/// The decisions that the past business days have left to staff.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct NightAudit {
    /// The number of messages from portals with the status `needs_staff`.
    #[serde(rename = "channel_message_count")]
    pub channel_message_count: i64,
    /// The present business date.
    #[serde(rename = "date")]
    pub date: String,
    /// The number of enquiries that wait for an answer.
    #[serde(rename = "enquiry_count")]
    pub enquiry_count: i64,
    /// The matters that portals' calendar feeds leave to staff.
    #[serde(rename = "feed_tasks")]
    pub feed_tasks: Vec<models::CalendarFeedTask>,
    /// Present after a restore, a recovery or an outage of more than an hour, until it is closed or for 30 days.
    #[serde(rename = "lost_period", skip_serializing_if = "Option::is_none")]
    pub lost_period: Option<models::LostPeriod>,
    /// By night, from today on.
    #[serde(rename = "overbookings")]
    pub overbookings: Vec<models::Overbooking>,
    /// The room types that sell more rooms than they have numbered ones, by their own count or by that of a coming
    /// night. Add the missing rooms, or lower the count.
    #[serde(rename = "partly_numbered_room_type_ids")]
    pub partly_numbered_room_type_ids: Vec<String>,
    /// The reservations of a surge, the oldest first: visitors have made unusually many in one day, with neither a
    /// payment nor a card. Decide about them with `reviewSurge`.
    #[serde(rename = "surge_reservation_ids")]
    pub surge_reservation_ids: Vec<String>,
    /// By kind.
    #[serde(rename = "tasks")]
    pub tasks: Vec<models::NightAuditTask>,
    /// The active room types in which visitors are offered no stay at all: they lack a price or a free room, or are
    /// closed or restricted.
    #[serde(rename = "unbookable_room_type_ids")]
    pub unbookable_room_type_ids: Vec<String>,
    /// The nights that have a free room, but have reached the hotel's `unguaranteed_rooms_percent`.
    #[serde(rename = "unguaranteed_limit_dates")]
    pub unguaranteed_limit_dates: Vec<String>,
    /// The first night for which the hotel has neither a VAT in `taxes` nor `without_vat`. Such nights get no
    /// automatic invoice.
    #[serde(rename = "untaxed_from", skip_serializing_if = "Option::is_none")]
    pub untaxed_from: Option<String>,
}

/// A stay or a reservation that needs a decision.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct NightAuditTask {
    /// The reason.
    #[serde(rename = "kind")]
    pub kind: models::NightAuditTaskKind,
    /// The reservation.
    #[serde(rename = "reservation_id")]
    pub reservation_id: String,
    /// The room, from `stays` of the reservation. Absent if the task is about all of it.
    #[serde(rename = "stay_id", skip_serializing_if = "Option::is_none")]
    pub stay_id: Option<String>,
}

crate::values::open_enum! {
    /// Why a reservation needs a decision.
    NightAuditTaskKind {
        OverdueArrival = "overdue_arrival",
        OverdueDeparture = "overdue_departure",
        NoRoom = "no_room",
        PaymentRequested = "payment_requested",
        OpenBalance = "open_balance",
        CancelledAtPortal = "cancelled_at_portal",
        OwedToGuest = "owed_to_guest",
        OverdueDeposit = "overdue_deposit",
        Dispute = "dispute",
        OutdatedInvoice = "outdated_invoice",
        UnexplainedRefund = "unexplained_refund",
        PortalAmount = "portal_amount",
        VirtualCard = "virtual_card",
        MissingInvoice = "missing_invoice",
        KeysWithheld = "keys_withheld",
        UnsentMail = "unsent_mail",
        KeysExposed = "keys_exposed",
        UndeliverableMail = "undeliverable_mail",
    }
}

/// A price of a rate plan.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct NightPrice {
    /// The price of a room, in minor units.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The rate plan.
    #[serde(rename = "rate_plan_id")]
    pub rate_plan_id: String,
}

/// A price of a rate plan.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct NightPriceUpdate {
    /// The price of a room for a night, in minor units; null: the seasonal price again; absent: unchanged.
    #[serde(rename = "amount", skip_serializing_if = "Option::is_none")]
    pub amount: Option<Option<i64>>,
    /// The rate plan.
    #[serde(rename = "rate_plan_id")]
    pub rate_plan_id: String,
}

/// The price of one night for all rooms.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Nightly {
    /// The amount, in minor units of the currency.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The date on which the night begins.
    #[serde(rename = "date")]
    pub date: String,
    /// The room type of this night, if the guest has moved to another one since.
    #[serde(rename = "room_type_id", skip_serializing_if = "Option::is_none")]
    pub room_type_id: Option<String>,
}

/// Options for draining or decommissioning a node.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct NodeDrain {
    /// Whether to do it although groups would be left without a majority or without a spare replica
    #[serde(rename = "force", skip_serializing_if = "Option::is_none")]
    pub force: Option<bool>,
}

/// The result of draining or decommissioning a node, or of a dry run.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct NodeDrainResult {
    /// Groups that are left without a majority or without a spare replica. If there are any, the operation needs
    /// `force`
    #[serde(rename = "at_risk")]
    pub at_risk: Vec<models::GroupAtRisk>,
    /// The same as text: `safe to stop, quorum 2/3`
    #[serde(rename = "detail")]
    pub detail: String,
    /// Whether this is a dry run: nothing was started
    #[serde(rename = "dry_run")]
    pub dry_run: bool,
    /// The moves that were created
    #[serde(rename = "moves")]
    pub moves: Vec<models::ReplicaMove>,
    /// The node
    #[serde(rename = "node")]
    pub node: String,
    /// Planned moves, in the order in which they start
    #[serde(rename = "plan")]
    pub plan: Vec<models::PlannedMove>,
    /// Whether the node can be stopped with the replicas that remain on it
    #[serde(rename = "safe_to_stop")]
    pub safe_to_stop: bool,
    /// Replicas that remain on the node, because no other node can take them
    #[serde(rename = "stays")]
    pub stays: Vec<models::RemainingReplica>,
}

/// The last hours of a node.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct NodeHistory {
    /// Its name
    #[serde(rename = "node")]
    pub node: String,
    /// Oldest first. While the node was down there are none
    #[serde(rename = "samples")]
    pub samples: Vec<models::NodeSample>,
}

/// The load of a node.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct NodeLoad {
    /// CPU use of its process, in cores
    #[serde(rename = "cpu_cores")]
    pub cpu_cores: f64,
    /// Number of groups that it leads
    #[serde(rename = "leader_count")]
    pub leader_count: i32,
    /// Number of replicas
    #[serde(rename = "replica_count")]
    pub replica_count: i32,
}

/// The program that a node runs, or ran last.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct NodeProgram {
    /// The node's name
    #[serde(rename = "node")]
    pub node: String,
    /// The program's release
    #[serde(rename = "release")]
    pub release: String,
    /// The program's rules; empty on a single machine
    #[serde(rename = "services")]
    pub services: Vec<models::ServiceRules>,
    /// Whether it can be reached
    #[serde(rename = "up")]
    pub up: bool,
}

/// A node's measurements over a few seconds.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct NodeSample {
    /// When these seconds began
    #[serde(rename = "at")]
    pub at: String,
    /// Calls of services in progress
    #[serde(rename = "calls_in_flight")]
    pub calls_in_flight: i64,
    /// Processor time of the process per second: 1 is one busy core
    #[serde(rename = "cpu_cores")]
    pub cpu_cores: f64,
    /// Free disk space in bytes
    #[serde(rename = "disk_free_bytes")]
    pub disk_free_bytes: i64,
    /// HTTP requests per second that failed on the server's side (5xx)
    #[serde(rename = "errors_per_second")]
    pub errors_per_second: f64,
    /// Time in which half of the HTTP requests were answered; absent without requests
    #[serde(rename = "latency_p50_seconds", skip_serializing_if = "Option::is_none")]
    pub latency_p50_seconds: Option<f64>,
    /// Time in which 99 of 100 HTTP requests were answered; absent without requests
    #[serde(rename = "latency_p99_seconds", skip_serializing_if = "Option::is_none")]
    pub latency_p99_seconds: Option<f64>,
    /// Time in which 99 of 100 writes to the log were on the disk; absent without writes
    #[serde(rename = "log_write_p99_seconds", skip_serializing_if = "Option::is_none")]
    pub log_write_p99_seconds: Option<f64>,
    /// Resident memory of the process in bytes
    #[serde(rename = "memory_bytes")]
    pub memory_bytes: i64,
    /// Events and effects that wait in the outboxes of the groups that the node leads
    #[serde(rename = "outbox_rows")]
    pub outbox_rows: i64,
    /// HTTP requests per second
    #[serde(rename = "requests_per_second")]
    pub requests_per_second: f64,
    /// Size of the node's replicas in bytes
    #[serde(rename = "stored_bytes")]
    pub stored_bytes: i64,
}

crate::values::open_enum! {
    /// The state of a node, as operators see it.
    NodeState {
        Up = "up",
        Down = "down",
        Draining = "draining",
        Drained = "drained",
        Decommissioned = "decommissioned",
    }
}

/// A note for colleagues.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct NoteCreate {
    /// The note. The guest does not see it.
    #[serde(rename = "text")]
    pub text: String,
}

/// A client.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct OAuthClient {
    /// The client's id.
    #[serde(rename = "client_id")]
    pub client_id: String,
    /// When the client was created.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The user who has created it or taken it over. A hotel's client is revoked when this user no longer manages the
    /// hotel.
    #[serde(rename = "creator_id", skip_serializing_if = "Option::is_none")]
    pub creator_id: Option<String>,
    /// Grant types that the client can use.
    #[serde(rename = "grant_types")]
    pub grant_types: Vec<models::GrantType>,
    /// Hotels (`htl_…`) at which the client's scopes apply, or only `*` for all hotels.
    #[serde(rename = "hotel_ids")]
    pub hotel_ids: Vec<String>,
    /// The client type.
    #[serde(rename = "kind")]
    pub kind: models::OAuthClientKind,
    /// The name on the consent page.
    #[serde(rename = "name")]
    pub name: String,
    /// Until when the previous secret is valid, after a rotation.
    #[serde(rename = "previous_secret_expires_at", skip_serializing_if = "Option::is_none")]
    pub previous_secret_expires_at: Option<String>,
    /// Redirect URIs, compared exactly.
    #[serde(rename = "redirect_uris")]
    pub redirect_uris: Vec<String>,
    /// When the client was revoked.
    #[serde(rename = "revoked_at", skip_serializing_if = "Option::is_none")]
    pub revoked_at: Option<String>,
    /// All scopes that the client can have, separated by spaces.
    #[serde(rename = "scope")]
    pub scope: String,
}

/// A client to create.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct OAuthClientCreate {
    /// Grant types that the client can use. A new client by default has `client_credentials` without redirect URIs,
    /// and `authorization_code` and `refresh_token` with redirect URIs.
    #[serde(rename = "grant_types", skip_serializing_if = "Option::is_none")]
    pub grant_types: Option<Vec<models::GrantType>>,
    /// Hotels (`htl_…`) at which the client's scopes apply, or only `*` for all hotels. Without any, a hotel's scopes
    /// allow nothing, and `reservations:read` and `payments:read` cover the client's own bookings only. Staff who
    /// sign in to it keep their roles at these hotels only.
    #[serde(rename = "hotel_ids", skip_serializing_if = "Option::is_none")]
    pub hotel_ids: Option<Vec<String>>,
    /// The default is `confidential`.
    #[serde(rename = "kind", skip_serializing_if = "Option::is_none")]
    pub kind: Option<models::OAuthClientKind>,
    /// The name on the consent page.
    #[serde(rename = "name")]
    pub name: String,
    /// Redirect URIs, compared exactly.
    #[serde(rename = "redirect_uris", skip_serializing_if = "Option::is_none")]
    pub redirect_uris: Option<Vec<String>>,
    /// All scopes that the client can have, separated by spaces.
    #[serde(rename = "scope")]
    pub scope: String,
}

/// A created client.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct OAuthClientCredentials {
    /// A client.
    #[serde(rename = "client")]
    pub client: models::OAuthClient,
    /// The client's id.
    #[serde(rename = "client_id")]
    pub client_id: String,
    /// The client's secret, which cannot be read again. Absent for public clients.
    #[serde(rename = "client_secret", skip_serializing_if = "Option::is_none")]
    pub client_secret: Option<String>,
}

crate::values::open_enum! {
    /// The client type (RFC 6749 §2.1).
    OAuthClientKind {
        Public = "public",
        Confidential = "confidential",
    }
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct OAuthClientPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::OAuthClient>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// A rotation of a client's secret.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct OAuthClientRotateSecret {
    /// How long the previous secret stays valid, in seconds. Use 0 if it may be known to others.
    #[serde(rename = "overlap_seconds", skip_serializing_if = "Option::is_none")]
    pub overlap_seconds: Option<i32>,
}

/// Changes. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct OAuthClientUpdate {
    /// Grant types that the client can use. A new client by default has `client_credentials` without redirect URIs,
    /// and `authorization_code` and `refresh_token` with redirect URIs.
    #[serde(rename = "grant_types", skip_serializing_if = "Option::is_none")]
    pub grant_types: Option<Vec<models::GrantType>>,
    /// Hotels (`htl_…`) at which the client's scopes apply, or only `*` for all hotels. Without any, a hotel's scopes
    /// allow nothing, and `reservations:read` and `payments:read` cover the client's own bookings only. Staff who
    /// sign in to it keep their roles at these hotels only.
    #[serde(rename = "hotel_ids", skip_serializing_if = "Option::is_none")]
    pub hotel_ids: Option<Vec<String>>,
    /// The name on the consent page.
    #[serde(rename = "name", skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Redirect URIs, compared exactly.
    #[serde(rename = "redirect_uris", skip_serializing_if = "Option::is_none")]
    pub redirect_uris: Option<Vec<String>>,
    /// All scopes that the client can have, separated by spaces.
    #[serde(rename = "scope", skip_serializing_if = "Option::is_none")]
    pub scope: Option<String>,
}

/// A room type at a rate plan that is available for the whole stay, or a combination of different rooms.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Offer {
    /// The cancellation terms.
    #[serde(rename = "cancellation")]
    pub cancellation: models::CancellationTerms,
    /// The check-in date.
    #[serde(rename = "check_in")]
    pub check_in: String,
    /// The check-out date.
    #[serde(rename = "check_out")]
    pub check_out: String,
    /// The page on which a guest books this offer, without any further request of yours. Omitted for the change of a
    /// reservation.
    #[serde(rename = "checkout_url", skip_serializing_if = "Option::is_none")]
    pub checkout_url: Option<String>,
    /// The age of each child. Omitted if there are none.
    #[serde(rename = "children", skip_serializing_if = "Option::is_none")]
    pub children: Option<Vec<i32>>,
    /// The part of the total that goes to a company's account. Omitted if there is none.
    #[serde(rename = "company_total", skip_serializing_if = "Option::is_none")]
    pub company_total: Option<models::Money>,
    /// The extras in the total. Omitted if there are none.
    #[serde(rename = "extras", skip_serializing_if = "Option::is_none")]
    pub extras: Option<Vec<models::BookedExtra>>,
    /// The number of guests, with the children.
    #[serde(rename = "guests")]
    pub guests: i32,
    /// The meals in the price, if the hotel states them.
    #[serde(rename = "meal_plan", skip_serializing_if = "Option::is_none")]
    pub meal_plan: Option<models::MealPlan>,
    /// The names of the room type and the rate plan.
    #[serde(rename = "name")]
    pub name: String,
    /// The price of each night for all rooms, in minor units.
    #[serde(rename = "nightly")]
    pub nightly: Vec<models::Nightly>,
    /// The sealed quote: pass it to `POST /v1/reservations`.
    #[serde(rename = "offer")]
    pub offer: String,
    /// The quote is valid until this instant.
    #[serde(rename = "offer_expires_at")]
    pub offer_expires_at: String,
    /// The different rooms of a combination. Its own room type and rate plan are those of the first, or of the room
    /// that changes, and its names list all. Omitted for equal rooms.
    #[serde(rename = "parts", skip_serializing_if = "Option::is_none")]
    pub parts: Option<Vec<models::OfferPart>>,
    /// When it is paid.
    #[serde(rename = "payment")]
    pub payment: models::OfferPayment,
    /// The promotion code. Omitted if there is none, or if the rate plan excludes it.
    #[serde(rename = "promo_code", skip_serializing_if = "Option::is_none")]
    pub promo_code: Option<String>,
    /// The rate plan.
    #[serde(rename = "rate_plan_id")]
    pub rate_plan_id: String,
    /// The name of the rate plan.
    #[serde(rename = "rate_plan_name")]
    pub rate_plan_name: String,
    /// The room type.
    #[serde(rename = "room_type_id")]
    pub room_type_id: String,
    /// The name of the room type.
    #[serde(rename = "room_type_name")]
    pub room_type_name: String,
    /// The number of rooms.
    #[serde(rename = "rooms")]
    pub rooms: i32,
    /// The least number of available rooms on any night of the stay.
    #[serde(rename = "rooms_left")]
    pub rooms_left: i32,
    /// The discounts for the length of the stay and the promotion code, which `nightly` is without. Omitted if there
    /// are none.
    #[serde(rename = "savings", skip_serializing_if = "Option::is_none")]
    pub savings: Option<models::Money>,
    /// The most guests in one room.
    #[serde(rename = "sleeps")]
    pub sleeps: i32,
    /// Mandatory taxes and fees, of the nights and the extras.
    #[serde(rename = "taxes")]
    pub taxes: Vec<models::Tax>,
    /// The taxes that guests pay at the hotel. They are not part of the total. Omitted if there are none.
    #[serde(rename = "taxes_at_hotel", skip_serializing_if = "Option::is_none")]
    pub taxes_at_hotel: Option<Vec<models::TaxAtHotel>>,
    /// The hotel's time zone.
    #[serde(rename = "time_zone")]
    pub time_zone: String,
    /// The total price, with all taxes and fees except `taxes_at_hotel`.
    #[serde(rename = "total")]
    pub total: models::Money,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct OfferPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::Offer>,
    /// True if the hotel has sold its share of rooms without a card on these nights. A guest then needs a card also
    /// for an offer that asks for none, and cannot book if the hotel takes no cards. Otherwise absent, as it always
    /// is for staff and partners.
    #[serde(rename = "needs_card", skip_serializing_if = "Option::is_none")]
    pub needs_card: Option<bool>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Why a stay has no offers. Of the reasons of several room types and rate plans, it is the one that is easiest
    /// to overcome.
    #[serde(rename = "unavailable", skip_serializing_if = "Option::is_none")]
    pub unavailable: Option<models::Unavailability>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// Equal rooms in a combination.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct OfferPart {
    /// The age of each child.
    #[serde(rename = "children")]
    pub children: Vec<i32>,
    /// The number of guests, with the children.
    #[serde(rename = "guests")]
    pub guests: i32,
    /// The rate plan.
    #[serde(rename = "rate_plan_id")]
    pub rate_plan_id: String,
    /// The name of the rate plan.
    #[serde(rename = "rate_plan_name")]
    pub rate_plan_name: String,
    /// The room type.
    #[serde(rename = "room_type_id")]
    pub room_type_id: String,
    /// The name of the room type.
    #[serde(rename = "room_type_name")]
    pub room_type_name: String,
    /// The number of rooms.
    #[serde(rename = "rooms")]
    pub rooms: i32,
    /// The price of these rooms with their taxes, without extras.
    #[serde(rename = "total")]
    pub total: models::Money,
}

/// When an offer is paid. Whatever is charged neither now nor later is paid at the hotel.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct OfferPayment {
    /// Present and true if no cards are taken. The hold then has a `payment.deposit`, and only awaits its
    /// confirmation.
    #[serde(rename = "by_transfer", skip_serializing_if = "Option::is_none")]
    pub by_transfer: Option<bool>,
    /// The payment or guarantee that confirms the booking; for different rooms, the most that one of them asks for.
    #[serde(rename = "due")]
    pub due: models::PaymentDue,
    /// The amount that confirms the booking.
    #[serde(rename = "due_now")]
    pub due_now: models::Money,
    /// The later charges of the saved card. Omitted if there are none.
    #[serde(rename = "later", skip_serializing_if = "Option::is_none")]
    pub later: Option<Vec<models::ScheduledCharge>>,
    /// Present if `due_now` can be paid by bank transfer instead, within so many days and before the arrival: confirm
    /// the hold with `by_transfer`.
    #[serde(rename = "transfer_days", skip_serializing_if = "Option::is_none")]
    pub transfer_days: Option<i32>,
}

/// The open amounts of invoices by the days since they were due.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct OpenAmounts {
    /// All open amounts, less the credit.
    #[serde(rename = "balance")]
    pub balance: models::Balance,
    /// The payments that settle no invoice.
    #[serde(rename = "credit")]
    pub credit: models::Money,
    /// Due today or later.
    /// - `overdue_over_90_days`: Overdue by more than 90 days.
    /// - `overdue_up_to_30_days`: Overdue by 1 to 30 days.
    /// - `overdue_up_to_60_days`: Overdue by 31 to 60 days.
    /// - `overdue_up_to_90_days`: Overdue by 61 to 90 days.
    #[serde(rename = "not_due")]
    pub not_due: models::Money,
    /// An amount of money.
    #[serde(rename = "overdue_over_90_days")]
    pub overdue_over_90_days: models::Money,
    /// An amount of money.
    #[serde(rename = "overdue_up_to_30_days")]
    pub overdue_up_to_30_days: models::Money,
    /// An amount of money.
    #[serde(rename = "overdue_up_to_60_days")]
    pub overdue_up_to_60_days: models::Money,
    /// An amount of money.
    #[serde(rename = "overdue_up_to_90_days")]
    pub overdue_up_to_90_days: models::Money,
}

/// Another end of an option.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct OptionExtend {
    /// Its last day, from today to the check-in date.
    #[serde(rename = "option_until")]
    pub option_until: String,
}

/// A record of a hotel, in the form that an import takes over.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct OriginalRecord {
    /// The kind of a record in an export. A `reservation` can be an open option.
    #[serde(rename = "kind")]
    pub kind: models::OriginalRecordKind,
    /// Opaque: pass it on unchanged. Its content is no part of the API, and can change with any release.
    #[serde(rename = "original")]
    pub original: String,
}

crate::values::open_enum! {
    /// The kind of a record in an export. A `reservation` can be an open option.
    OriginalRecordKind {
        Books = "books",
        Company = "company",
        Guest = "guest",
        Block = "block",
        Reservation = "reservation",
        AccountEntry = "account_entry",
        CashEntry = "cash_entry",
        Sale = "sale",
    }
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct OriginalRecordPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::OriginalRecord>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// Records of an export.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct OriginalRecords {
    /// In the order of the export. They are imported all or none.
    #[serde(rename = "items")]
    pub items: Vec<models::OriginalRecord>,
}

/// The result of importing records of an export.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct OriginalRecordsResult {
    /// The number of records that are new.
    #[serde(rename = "created")]
    pub created: i32,
    /// The number of records that were here already.
    #[serde(rename = "unchanged")]
    pub unchanged: i32,
}

/// A room of a combination.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct OtherRoom {
    /// The id of the rate plan.
    #[serde(rename = "rate_plan_id")]
    pub rate_plan_id: String,
    /// The name of the rate plan.
    #[serde(rename = "rate_plan_name")]
    pub rate_plan_name: String,
    /// The id of the room type.
    #[serde(rename = "room_type_id")]
    pub room_type_id: String,
    /// The name of the room type.
    #[serde(rename = "room_type_name")]
    pub room_type_name: String,
}

/// A mail, a call to the bank or a message that waits or has failed.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct OutboxRow {
    /// Number of attempts that have failed since the group has its current leader
    #[serde(rename = "failed_attempts")]
    pub failed_attempts: i64,
    /// Its group: `reservations/0`
    #[serde(rename = "group")]
    pub group: String,
    /// Its purpose
    #[serde(rename = "kind")]
    pub kind: models::OutboxRowKind,
    /// Its action, such as `receipt` or `refund`; for a message, the receiving service
    #[serde(rename = "name")]
    pub name: String,
    /// When it is tried again
    #[serde(rename = "next_attempt_at", skip_serializing_if = "Option::is_none")]
    pub next_attempt_at: Option<String>,
    /// The first letter and the domain of the address to which a mail goes
    #[serde(rename = "recipient", skip_serializing_if = "Option::is_none")]
    pub recipient: Option<String>,
    /// Row number within the group's outbox
    #[serde(rename = "row")]
    pub row: i64,
    /// The state of a row of an outbox.
    #[serde(rename = "state")]
    pub state: models::OutboxRowState,
    /// Id of the reservation, payment or refund
    #[serde(rename = "subject", skip_serializing_if = "Option::is_none")]
    pub subject: Option<String>,
    /// Why the last attempt failed
    #[serde(rename = "why", skip_serializing_if = "Option::is_none")]
    pub why: Option<String>,
}

crate::values::open_enum! {
    /// The purpose of an outbox row.
    OutboxRowKind {
        Mail = "mail",
        Bank = "bank",
        Message = "message",
        Other = "other",
    }
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct OutboxRowPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::OutboxRow>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

crate::values::open_enum! {
    /// The state of a row of an outbox.
    OutboxRowState {
        Parked = "parked",
        Retrying = "retrying",
        Waiting = "waiting",
    }
}

/// A night on which more rooms of a type are taken than exist.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Overbooking {
    /// The date on which the night begins.
    #[serde(rename = "date")]
    pub date: String,
    /// The room type.
    #[serde(rename = "room_type_id")]
    pub room_type_id: String,
    /// The number of rooms that are missing.
    #[serde(rename = "rooms_missing")]
    pub rooms_missing: i64,
}

/// An event or effect that failed permanently.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ParkedRow {
    /// Row number within the group's outbox
    #[serde(rename = "row")]
    pub row: i64,
    /// The error
    #[serde(rename = "why")]
    pub why: String,
}

/// The action to take on a parked row.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ParkedRowRelease {
    /// The action to take on a parked row.
    #[serde(rename = "action")]
    pub action: models::ReleaseAction,
}

/// A new password.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PasswordChange {
    /// The new password, 10 to 128 characters
    #[serde(rename = "new_password")]
    pub new_password: String,
    /// The current password
    #[serde(rename = "password")]
    pub password: String,
}

/// A new password, authorized by a link from a mail.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PasswordResetConfirm {
    /// 10 to 128 characters
    #[serde(rename = "password")]
    pub password: String,
    /// The `token` of the link
    #[serde(rename = "token")]
    pub token: String,
}

/// A request to reset a password.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PasswordResetCreate {
    /// The account's email address
    #[serde(rename = "email")]
    pub email: String,
}

/// Who pays.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Payer {
    /// Of a `company`.
    #[serde(rename = "company_id", skip_serializing_if = "Option::is_none")]
    pub company_id: Option<String>,
    /// The lines of a `company` go to its account, and are no part of the reservation's balance.
    #[serde(rename = "kind")]
    pub kind: models::PayerKind,
    /// Of a `guest`: the stay.
    #[serde(rename = "stay_id", skip_serializing_if = "Option::is_none")]
    pub stay_id: Option<String>,
}

crate::values::open_enum! {
    /// The kind of a payer: the person who has booked, the guest of a room, or a company.
    PayerKind {
        Booker = "booker",
        Guest = "guest",
        Company = "company",
    }
}

/// A payment.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Payment {
    /// In minor units; 0 for a payment that only saves a card. Absent until it is known.
    #[serde(rename = "amount", skip_serializing_if = "Option::is_none")]
    pub amount: Option<i64>,
    /// Why staff has to act; empty if nothing is to be done.
    #[serde(rename = "attention")]
    pub attention: Vec<models::PaymentAttention>,
    /// The id by which the bank's dashboard and payout reports list it, `pi_…`. Absent for payments at the hotel.
    #[serde(rename = "bank_reference", skip_serializing_if = "Option::is_none")]
    pub bank_reference: Option<String>,
    /// When it was created.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The currency of `amount` (ISO 4217), such as `EUR`.
    #[serde(rename = "currency", skip_serializing_if = "Option::is_none")]
    pub currency: Option<String>,
    /// The chargebacks and inquiries of the cardholder, the oldest first.
    #[serde(rename = "disputes")]
    pub disputes: Vec<models::Dispute>,
    /// Why it failed.
    #[serde(rename = "failure", skip_serializing_if = "Option::is_none")]
    pub failure: Option<models::PaymentFailure>,
    /// The hotel; absent until the amount is known.
    #[serde(rename = "hotel_id", skip_serializing_if = "Option::is_none")]
    pub hotel_id: Option<String>,
    /// `pay_…`
    #[serde(rename = "id")]
    pub id: String,
    /// The invoice that it was recorded for.
    #[serde(rename = "invoice_id", skip_serializing_if = "Option::is_none")]
    pub invoice_id: Option<String>,
    /// The action that the guest has to take, while `requires_action`.
    #[serde(rename = "next_action", skip_serializing_if = "Option::is_none")]
    pub next_action: Option<models::NextAction>,
    /// The payer that it was made for, if it names one.
    #[serde(rename = "payer", skip_serializing_if = "Option::is_none")]
    pub payer: Option<models::Payer>,
    /// How it is paid: `card`, `cash`, `card_terminal`, `bank_transfer`, `moved_credit`, or the id of one of the
    /// hotel's `payment_methods`.
    #[serde(rename = "payment_method")]
    pub payment_method: String,
    /// The method for display, in English: `Visa •••• 4242`, `Cash`. Absent until the card is known, and after an
    /// erasure.
    #[serde(rename = "payment_method_name", skip_serializing_if = "Option::is_none")]
    pub payment_method_name: Option<String>,
    /// `R-000123`, consecutive for each hotel; present once succeeded, unless the booking was lost. After a restore
    /// or recovery a new series begins: `R-20270601093000-000001`. Test receipts begin with `TEST-`. After an outage,
    /// the number can come later.
    #[serde(rename = "receipt_number", skip_serializing_if = "Option::is_none")]
    pub receipt_number: Option<String>,
    /// The receipts of the refunds, in the order of their numbers.
    #[serde(rename = "refund_receipts")]
    pub refund_receipts: Vec<models::RefundReceipt>,
    /// The refunded amount; absent if nothing was refunded.
    #[serde(rename = "refunded", skip_serializing_if = "Option::is_none")]
    pub refunded: Option<models::Money>,
    /// In the order of their creation.
    #[serde(rename = "refunds")]
    pub refunds: Vec<models::Refund>,
    /// The reservation.
    #[serde(rename = "reservation_id")]
    pub reservation_id: String,
    /// The status of a payment.
    #[serde(rename = "status")]
    pub status: models::PaymentStatus,
    /// The hotel's own Stripe account that has it, `acct_…`. Absent for the server's account, and for payments at the
    /// hotel.
    #[serde(rename = "stripe_account_id", skip_serializing_if = "Option::is_none")]
    pub stripe_account_id: Option<String>,
    /// When it succeeded.
    #[serde(rename = "succeeded_at", skip_serializing_if = "Option::is_none")]
    pub succeeded_at: Option<String>,
    /// Whether no real money moves; absent until the bank has an intent.
    #[serde(rename = "test", skip_serializing_if = "Option::is_none")]
    pub test: Option<bool>,
    /// The history.
    #[serde(rename = "timeline")]
    pub timeline: Vec<models::TimelineEntry>,
    /// When it or one of its refunds was last changed.
    #[serde(rename = "updated_at")]
    pub updated_at: String,
    /// The day on which the money arrived, if staff has entered one.
    #[serde(rename = "value_date", skip_serializing_if = "Option::is_none")]
    pub value_date: Option<String>,
    /// Why it was voided, for staff. Absent after an erasure.
    #[serde(rename = "void_reason", skip_serializing_if = "Option::is_none")]
    pub void_reason: Option<String>,
}

crate::values::open_enum! {
    /// Why staff has to act on a payment.
    PaymentAttention {
        RefundFailed = "refund_failed",
        BankMismatch = "bank_mismatch",
        Disputed = "disputed",
    }
}

/// A payment to start.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PaymentCreate {
    /// A part of the balance of a confirmed reservation, in minor units of its currency. By default all that is due;
    /// taxes that are paid at the hotel are part of that only for the methods of staff. By card, a hold and a change
    /// that waits for its payment are paid in full. Staff can enter any amount above 0.
    #[serde(rename = "amount", skip_serializing_if = "Option::is_none")]
    pub amount: Option<i64>,
    /// For the methods of staff: the invoice that it settles. `amount` is then by default the amount due on that
    /// document. Without it, a payment settles the invoices without days to pay and then the rest of the guest's
    /// part, unless it is a bank transfer of exactly an invoice's open amount.
    #[serde(rename = "invoice_id", skip_serializing_if = "Option::is_none")]
    pub invoice_id: Option<String>,
    /// The booker or a guest, for whose lines alone it is. `amount` is then by default that payer's balance. Without
    /// it and without `invoice_id`, it is the booker's, and pays for the other guests as far as it exceeds the
    /// booker's balance.
    #[serde(rename = "payer", skip_serializing_if = "Option::is_none")]
    pub payer: Option<models::Payer>,
    /// The bank's id of a card, `pm_…`. Card numbers are sent to the bank only. For staff also `cash`,
    /// `card_terminal` and `bank_transfer`: the guest paid the hotel directly. With `pm_saved`, a guest who is
    /// present pays a pending change with the reservation's saved card.
    #[serde(rename = "payment_method")]
    pub payment_method: String,
    /// The reservation.
    #[serde(rename = "reservation_id")]
    pub reservation_id: String,
    /// Where the guest returns to after 3-D Secure.
    #[serde(rename = "return_url", skip_serializing_if = "Option::is_none")]
    pub return_url: Option<String>,
    /// For the methods of staff: the day on which the money arrived, today at the latest. The journal has it on the
    /// open day all the same.
    #[serde(rename = "value_date", skip_serializing_if = "Option::is_none")]
    pub value_date: Option<String>,
}

/// A payment began.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PaymentCreatedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::PaymentEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// A dispute was decided against the hotel.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PaymentDisputeLostEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::PaymentEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// A dispute changed, without a decision.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PaymentDisputeUpdatedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::PaymentEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// A dispute was decided for the hotel.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PaymentDisputeWonEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::PaymentEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// A chargeback or an inquiry began.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PaymentDisputedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::PaymentEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

crate::values::open_enum! {
    /// The payment that is due when booking: the total, a deposit, a saved card as guarantee, or nothing.
    PaymentDue {
        Now = "now",
        Deposit = "deposit",
        Guarantee = "guarantee",
        AtHotel = "at_hotel",
    }
}

/// The object after the event.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PaymentEventData {
    /// A payment.
    #[serde(rename = "object")]
    pub object: models::EventPayment,
}

/// A payment ended without money.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PaymentFailedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::PaymentEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// Why a payment failed.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PaymentFailure {
    /// A stable code: `card_declined`, `insufficient_funds`, `expired_card`, `authentication_expired`, `cancelled`, …
    /// After `account_refused`, no other card helps: the cause is the Stripe account.
    #[serde(rename = "code")]
    pub code: String,
}

/// A payment link to mail.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PaymentLinkCreate {
    /// In minor units. By default the amount that was requested before, or the unpaid deposit, or else all that is
    /// due without `taxes_at_hotel`.
    #[serde(rename = "amount", skip_serializing_if = "Option::is_none")]
    pub amount: Option<i64>,
}

crate::values::open_enum! {
    /// How a guest for whom staff books pays.
    PaymentMode {
        Card = "card",
        AtHotel = "at_hotel",
        Link = "link",
        Deposit = "deposit",
    }
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PaymentPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::Payment>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// An amount that the guest was asked to pay.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PaymentRequest {
    /// The part that is still unpaid, in minor units.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// When the link was mailed.
    #[serde(rename = "at")]
    pub at: String,
    /// The currency code (ISO 4217).
    #[serde(rename = "currency")]
    pub currency: String,
    /// Why it was mailed.
    #[serde(rename = "reason")]
    pub reason: models::PaymentRequestReason,
}

crate::values::open_enum! {
    /// Why a guest was asked to pay: staff has sent the link, no card is saved, its charge has failed, it needs 3-D
    /// Secure, or the guest has not agreed to a charge of this amount. With `outage` the guest has not been asked:
    /// staff has to check whether it was paid while the server was down.
    PaymentRequestReason {
        Staff = "staff",
        NoCard = "no_card",
        ChargeFailed = "charge_failed",
        AuthenticationRequired = "authentication_required",
        NotAgreed = "not_agreed",
        Outage = "outage",
        AccountRefused = "account_refused",
    }
}

/// The guest has to authenticate a payment (3-D Secure).
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PaymentRequiresActionEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::PaymentEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// The payment terms of a rate plan.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PaymentRule {
    /// The saved card is charged the rest so many days before arrival. Only for `deposit` and `guarantee`. If absent,
    /// the rest of a deposit is charged on the day of arrival, and a guaranteed stay is paid at the hotel.
    #[serde(rename = "charge_days_before", skip_serializing_if = "Option::is_none")]
    pub charge_days_before: Option<i32>,
    /// The payment that is due when booking.
    #[serde(rename = "due")]
    pub due: models::PaymentDue,
    /// The deposit, in whole percent of the total. Only for `deposit`, which requires it. 100 means `now`.
    #[serde(rename = "percent", skip_serializing_if = "Option::is_none")]
    pub percent: Option<f64>,
}

/// Changes. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PaymentRuleUpdate {
    /// The saved card is charged the rest so many days before arrival. Only for `deposit` and `guarantee`. If absent,
    /// the rest of a deposit is charged on the day of arrival, and a guaranteed stay is paid at the hotel.
    #[serde(rename = "charge_days_before", skip_serializing_if = "Option::is_none")]
    pub charge_days_before: Option<Option<i32>>,
    /// The payment that is due when booking.
    #[serde(rename = "due", skip_serializing_if = "Option::is_none")]
    pub due: Option<models::PaymentDue>,
    /// The deposit, in whole percent of the total. Only for `deposit`, which requires it. 100 means `now`.
    #[serde(rename = "percent", skip_serializing_if = "Option::is_none")]
    pub percent: Option<Option<f64>>,
}

/// The settings for a card form of your own.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PaymentSettings {
    /// The bank. Money moves in the mode `live` only.
    #[serde(rename = "mode")]
    pub mode: models::PaymentsPaymentMode,
    /// The key with which Stripe.js turns a card into a `payment_method`. Present in the modes `test` and `live`. It
    /// is no secret.
    #[serde(rename = "publishable_key", skip_serializing_if = "Option::is_none")]
    pub publishable_key: Option<String>,
}

crate::values::open_enum! {
    /// The status of a payment.
    PaymentStatus {
        Processing = "processing",
        RequiresAction = "requires_action",
        Succeeded = "succeeded",
        Failed = "failed",
        PartiallyRefunded = "partially_refunded",
        Refunded = "refunded",
        Voided = "voided",
    }
}

/// A payment was received.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PaymentSucceededEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::PaymentEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// Any other change of a payment's status or of its refunded amount.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PaymentUpdatedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::PaymentEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// Why a payment is voided.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PaymentVoid {
    /// The right method, if only that was wrong: not `card`. A new payment with the same amount, payer, invoice and
    /// value date then takes this one's place, and gets a receipt of its own.
    #[serde(rename = "payment_method", skip_serializing_if = "Option::is_none")]
    pub payment_method: Option<String>,
    /// The reason, for staff.
    #[serde(rename = "reason")]
    pub reason: String,
}

crate::values::open_enum! {
    /// The bank of a server: its `sandbox`, Stripe in `test` or `live` mode, or `none` if guests pay at the hotel.
    PaymentsPaymentMode {
        Sandbox = "sandbox",
        Test = "test",
        Live = "live",
        None = "none",
    }
}

/// The figures of a date. Revenue is without taxes, and after discounts.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PerformanceDay {
    /// The average daily rate: `room_revenue` for each room sold, without `unpriced_rooms`.
    #[serde(rename = "adr")]
    pub adr: models::Balance,
    /// Whether the night audit has closed the day. Only an import of stays on this date can then change its figures.
    #[serde(rename = "closed")]
    pub closed: bool,
    /// The date on which the night begins.
    #[serde(rename = "date")]
    pub date: String,
    /// Fees, such as for cancellations and no-shows.
    #[serde(rename = "fee_revenue")]
    pub fee_revenue: models::Balance,
    /// One for each person and night.
    #[serde(rename = "guest_nights")]
    pub guest_nights: i64,
    /// The meals in the price of nights.
    #[serde(rename = "meal_revenue")]
    pub meal_revenue: models::Balance,
    /// `rooms_sold` in percent of `rooms_available`.
    #[serde(rename = "occupancy_percent")]
    pub occupancy_percent: f64,
    /// Extras and incidentals.
    #[serde(rename = "other_revenue")]
    pub other_revenue: models::Balance,
    /// The rooms that were booked in the last 7 days, less those that were cancelled. For a closed day, these are the
    /// days before its end.
    #[serde(rename = "pick_up")]
    pub pick_up: i64,
    /// `room_revenue` for each available room.
    #[serde(rename = "revpar")]
    pub revpar: models::Balance,
    /// Nights without their meals, and day use.
    #[serde(rename = "room_revenue")]
    pub room_revenue: models::Balance,
    /// The inventory, without rooms that are out of order.
    #[serde(rename = "rooms_available")]
    pub rooms_available: i64,
    /// The rooms that are out of order.
    #[serde(rename = "rooms_closed")]
    pub rooms_closed: i64,
    /// Without holds, cancellations, no-shows and day use.
    #[serde(rename = "rooms_sold")]
    pub rooms_sold: i64,
    /// An amount of money that can be negative.
    #[serde(rename = "service_charges")]
    pub service_charges: models::Balance,
    /// Rooms, meals, other revenue, fees and service charges.
    #[serde(rename = "total_revenue")]
    pub total_revenue: models::Balance,
    /// The rooms sold whose price is unknown or 0.
    #[serde(rename = "unpriced_rooms")]
    pub unpriced_rooms: i64,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PerformanceDayPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::PerformanceDay>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PlaceServiceParams {
    /// Only return the plan
    #[serde(rename = "dry_run", skip_serializing_if = "Option::is_none")]
    pub dry_run: Option<bool>,
}

/// A replica that violates a placement rule.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PlacementViolation {
    /// `reservations/0`
    #[serde(rename = "group")]
    pub group: String,
    /// Its node
    #[serde(rename = "node")]
    pub node: String,
}

/// A planned move.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PlannedMove {
    /// `reservations/0`
    #[serde(rename = "group")]
    pub group: String,
    /// Whether only leadership moves
    #[serde(rename = "leader_only")]
    pub leader_only: bool,
    /// Nodes that a replica or leadership leaves
    #[serde(rename = "leave")]
    pub leave: Vec<String>,
    /// Why it is planned
    #[serde(rename = "reason")]
    pub reason: String,
    /// Nodes that take a replica or leadership
    #[serde(rename = "take")]
    pub take: Vec<String>,
}

/// The effect of a plan on a node.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PlannedNodeLoad {
    /// The estimated load after the planned moves
    #[serde(rename = "after")]
    pub after: models::NodeLoad,
    /// The measured load. Moves in progress count as done
    #[serde(rename = "before")]
    pub before: models::NodeLoad,
    /// The node's name
    #[serde(rename = "node")]
    pub node: String,
}

/// The address of a company or a person.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PostalAddress {
    /// Street and number.
    #[serde(rename = "address")]
    pub address: String,
    /// The city, town or village.
    #[serde(rename = "city")]
    pub city: String,
    /// ISO 3166-1 alpha-2.
    #[serde(rename = "country")]
    pub country: String,
    /// The postcode, in places that have one.
    #[serde(rename = "postcode", skip_serializing_if = "Option::is_none")]
    pub postcode: Option<String>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PreviewChannelConnectionParams {
    /// The first night; today by default. The preview stays within the nights that are sent.
    #[serde(rename = "from", skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
}

/// A price that staff has agreed with the guest.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PriceAgreement {
    /// In minor units, with the taxes that are part of the total. Extras are added to it.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// A sealed offer as for `changeReservation`, if the price is for other dates or rooms than those that are
    /// booked.
    #[serde(rename = "offer", skip_serializing_if = "Option::is_none")]
    pub offer: Option<String>,
    /// The unit of `amount`.
    #[serde(rename = "per")]
    pub per: models::AgreedPriceUnit,
    /// Of a reservation with several rooms: the only one whose price changes.
    #[serde(rename = "stay_id", skip_serializing_if = "Option::is_none")]
    pub stay_id: Option<String>,
}

crate::values::open_enum! {
    /// A part of the price of a night.
    PricePart {
        All = "all",
        Room = "room",
        Meals = "meals",
        Other = "other",
    }
}

/// The result of an erasure.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PrivacyErasure {
    /// Whether an account was closed
    #[serde(rename = "account_closed")]
    pub account_closed: bool,
    /// The number of guest records that were removed
    #[serde(rename = "guest_record_count")]
    pub guest_record_count: i64,
    /// The data that stays
    #[serde(rename = "kept")]
    pub kept: Vec<models::PrivacyKept>,
    /// The number of payments that were anonymised
    #[serde(rename = "payment_count")]
    pub payment_count: i64,
    /// The number of stays from whose entries in the guest register one person was removed
    #[serde(rename = "register_entry_count")]
    pub register_entry_count: i64,
    /// The number of reservations that were anonymised
    #[serde(rename = "reservation_count")]
    pub reservation_count: i64,
    /// The number of reviews that were removed
    #[serde(rename = "review_count")]
    pub review_count: i64,
}

/// The personal data of one person.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PrivacyExport {
    /// The bookings from portals that wait for a hotel's staff
    #[serde(rename = "channel_messages")]
    pub channel_messages: Vec<models::ExportedMessage>,
    /// The enquiries that hotels have not answered
    #[serde(rename = "enquiries")]
    pub enquiries: Vec<models::ExportedEnquiry>,
    /// The reservations in which another address has replaced this one
    #[serde(rename = "former_reservation_ids")]
    pub former_reservation_ids: Vec<String>,
    /// The person's records at hotels
    #[serde(rename = "guest_records")]
    pub guest_records: Vec<models::ExportedGuest>,
    /// The hotels to whose staff the address is invited
    #[serde(rename = "invited_hotel_ids")]
    pub invited_hotel_ids: Vec<String>,
    /// Whether an account has requested the address as its new one
    #[serde(rename = "is_pending_address")]
    pub is_pending_address: bool,
    /// The guest's rooms in the reservations of other people. For a person in the guest register, their entries
    #[serde(rename = "other_reservations")]
    pub other_reservations: Vec<models::ExportedRooms>,
    /// The payments of the reservations, and all others that were made under this address
    #[serde(rename = "payments")]
    pub payments: Vec<models::ExportedPayment>,
    /// The reservations with this address, and those that the account or the guest has made, the oldest first
    #[serde(rename = "reservations")]
    pub reservations: Vec<models::ExportedReservation>,
    /// The reviews of the stays
    #[serde(rename = "reviews")]
    pub reviews: Vec<models::Review>,
    /// The account with this address. Absent for the managers of hotels
    #[serde(rename = "user", skip_serializing_if = "Option::is_none")]
    pub user: Option<models::ExportedAccount>,
}

/// Data that an erasure leaves.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PrivacyKept {
    /// The data, and why it stays
    #[serde(rename = "description")]
    pub description: String,
    /// The guest record that stays
    #[serde(rename = "guest_id", skip_serializing_if = "Option::is_none")]
    pub guest_id: Option<String>,
    /// The kind of data that an erasure leaves.
    #[serde(rename = "kind")]
    pub kind: models::PrivacyKeptKind,
    /// The reservation that it belongs to
    #[serde(rename = "reservation_id", skip_serializing_if = "Option::is_none")]
    pub reservation_id: Option<String>,
    /// The last day on which it is kept. Absent if there is none
    #[serde(rename = "until", skip_serializing_if = "Option::is_none")]
    pub until: Option<String>,
}

crate::values::open_enum! {
    /// The kind of data that an erasure leaves.
    PrivacyKeptKind {
        Documents = "documents",
        Register = "register",
        OtherBooking = "other_booking",
        Company = "company",
        GuestRecord = "guest_record",
        References = "references",
        Amounts = "amounts",
        Backups = "backups",
    }
}

/// The person whose data is meant: either `email` or `guest_id`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PrivacyRequest {
    /// With `email`: all people who use the address
    #[serde(rename = "all", skip_serializing_if = "Option::is_none")]
    pub all: Option<bool>,
    /// The email address, regardless of case
    #[serde(rename = "email", skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The guest's record at one hotel. It reaches the reservations that the guest has made there, and the guest's
    /// rooms in those of others, but no account. Or the id of a person in the guest register, from `listGuests` with
    /// `in_register`
    #[serde(rename = "guest_id", skip_serializing_if = "Option::is_none")]
    pub guest_id: Option<String>,
    /// With `email`: only the person with this name, among several who use the address. It reaches no account
    #[serde(rename = "name", skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
}

crate::values::open_enum! {
    /// What went wrong: the last part of the type of a problem.
    ProblemCode {
        AddressTaken = "address-taken",
        AlreadyMoving = "already-moving",
        AlreadyPaid = "already-paid",
        AlreadyReviewed = "already-reviewed",
        BadCursor = "bad-cursor",
        BadLink = "bad-link",
        BadRequest = "bad-request",
        BadSignature = "bad-signature",
        BadTemplate = "bad-template",
        CancellationClosed = "cancellation-closed",
        ChangeClosed = "change-closed",
        ChangedLater = "changed-later",
        ClientError = "client-error",
        ClientRevoked = "client-revoked",
        Conflict = "conflict",
        CurrencyInUse = "currency-in-use",
        DataMismatch = "data-mismatch",
        DataStillNeeded = "data-still-needed",
        DiskTooFull = "disk-too-full",
        DocumentTooLarge = "document-too-large",
        EmailCodeRequired = "email-code-required",
        EventsRemoved = "events-removed",
        ExpectationFailed = "expectation-failed",
        Fixed = "fixed",
        Forbidden = "forbidden",
        Gone = "gone",
        GroupNotFounded = "group-not-founded",
        GuestErased = "guest-erased",
        HeadersTooLarge = "headers-too-large",
        IdempotencyKeyReused = "idempotency-key-reused",
        Inactive = "inactive",
        InsufficientScope = "insufficient-scope",
        Internal = "internal",
        InvalidRequest = "invalid-request",
        InventoryBelowTaken = "inventory-below-taken",
        LastKey = "last-key",
        LastOperator = "last-operator",
        LineReferenceTaken = "line-reference-taken",
        LinkReplaced = "link-replaced",
        LostPeriodOpen = "lost-period-open",
        MethodNotAllowed = "method-not-allowed",
        NoClientSecret = "no-client-secret",
        NoPlace = "no-place",
        NoProcesses = "no-processes",
        NoReceipt = "no-receipt",
        NoSpareReplica = "no-spare-replica",
        NoSuchCity = "no-such-city",
        NodeCordoned = "node-cordoned",
        NodeDown = "node-down",
        NotAUser = "not-a-user",
        NotAcceptable = "not-acceptable",
        NotAnOauthClient = "not-an-oauth-client",
        NotFound = "not-found",
        NotFounded = "not-founded",
        NotInvoiceable = "not-invoiceable",
        NotLost = "not-lost",
        NotPayable = "not-payable",
        NotRefundable = "not-refundable",
        NotReinstatable = "not-reinstatable",
        NotReversible = "not-reversible",
        NotSplittable = "not-splittable",
        NotVoidable = "not-voidable",
        OfferExpired = "offer-expired",
        OneNode = "one-node",
        OneNodeAtATime = "one-node-at-a-time",
        Overstayed = "overstayed",
        OwnClient = "own-client",
        OwnRole = "own-role",
        PaymentDisputed = "payment-disputed",
        PaymentOpen = "payment-open",
        PaymentRequired = "payment-required",
        PlacementRule = "placement-rule",
        PreconditionFailed = "precondition-failed",
        QuorumAtRisk = "quorum-at-risk",
        RateLimited = "rate-limited",
        ReferenceTaken = "reference-taken",
        RefundNotFailed = "refund-not-failed",
        RefundTooLarge = "refund-too-large",
        ReplicaBehind = "replica-behind",
        RequestTimeout = "request-timeout",
        RoomTaken = "room-taken",
        SandboxOnly = "sandbox-only",
        SeveralPeople = "several-people",
        SoldOut = "sold-out",
        StaleSignIn = "stale-sign-in",
        StaleSignature = "stale-signature",
        StayInThePast = "stay-in-the-past",
        StayRestricted = "stay-restricted",
        StopSell = "stop-sell",
        TestClockExists = "test-clock-exists",
        TooLarge = "too-large",
        TooLateToCancel = "too-late-to-cancel",
        TooManyAttempts = "too-many-attempts",
        TooManyEnquiries = "too-many-enquiries",
        TooManyHolds = "too-many-holds",
        TooManyInvitations = "too-many-invitations",
        TooManyWebhookEndpoints = "too-many-webhook-endpoints",
        Unauthenticated = "unauthenticated",
        Unavailable = "unavailable",
        Unprocessable = "unprocessable",
        UnsupportedMediaType = "unsupported-media-type",
        UnverifiedAddress = "unverified-address",
        UpgradeBlocked = "upgrade-blocked",
        UpgradeNotCancellable = "upgrade-not-cancellable",
        UriTooLong = "uri-too-long",
        WebhookEndpointDisabled = "webhook-endpoint-disabled",
        WrongDay = "wrong-day",
        WrongNode = "wrong-node",
        WrongPassword = "wrong-password",
        WrongPlace = "wrong-place",
        WrongStatus = "wrong-status",
    }
}

/// A discount on rooms for guests who know its code. It has either `percent` or `amount`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Promotion {
    /// The discount for each room and night, in minor units.
    #[serde(rename = "amount", skip_serializing_if = "Option::is_none")]
    pub amount: Option<i64>,
    /// The last day on which the code can be used, local to the hotel.
    #[serde(rename = "book_until", skip_serializing_if = "Option::is_none")]
    pub book_until: Option<String>,
    /// Letters, digits, `-` and `_`. Case does not matter.
    #[serde(rename = "code")]
    pub code: String,
    /// The most reservations that can have the code. Holds count, and those that are cancelled or expire give their
    /// use back.
    #[serde(rename = "max_uses", skip_serializing_if = "Option::is_none")]
    pub max_uses: Option<i32>,
    /// The fewest nights of the stay.
    #[serde(rename = "min_stay", skip_serializing_if = "Option::is_none")]
    pub min_stay: Option<i32>,
    /// The discount in percent.
    #[serde(rename = "percent", skip_serializing_if = "Option::is_none")]
    pub percent: Option<f64>,
    /// The first day or night.
    #[serde(rename = "valid_from", skip_serializing_if = "Option::is_none")]
    pub valid_from: Option<String>,
    /// The last day or night.
    #[serde(rename = "valid_until", skip_serializing_if = "Option::is_none")]
    pub valid_until: Option<String>,
    /// Only these days of the week, or the nights that begin on them. Absent: all.
    #[serde(rename = "weekdays", skip_serializing_if = "Option::is_none")]
    pub weekdays: Option<Vec<models::Weekday>>,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PromotionPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::Promotion>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// Changes. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct PromotionUpdate {
    /// The discount for each room and night, in minor units.
    #[serde(rename = "amount", skip_serializing_if = "Option::is_none")]
    pub amount: Option<Option<i64>>,
    /// The last day on which the code can be used, local to the hotel.
    #[serde(rename = "book_until", skip_serializing_if = "Option::is_none")]
    pub book_until: Option<Option<String>>,
    /// Letters, digits, `-` and `_`. Case does not matter.
    #[serde(rename = "code", skip_serializing_if = "Option::is_none")]
    pub code: Option<String>,
    /// The most reservations that can have the code. Holds count, and those that are cancelled or expire give their
    /// use back.
    #[serde(rename = "max_uses", skip_serializing_if = "Option::is_none")]
    pub max_uses: Option<Option<i32>>,
    /// The fewest nights of the stay.
    #[serde(rename = "min_stay", skip_serializing_if = "Option::is_none")]
    pub min_stay: Option<Option<i32>>,
    /// The discount in percent.
    #[serde(rename = "percent", skip_serializing_if = "Option::is_none")]
    pub percent: Option<Option<f64>>,
    /// The first day or night.
    #[serde(rename = "valid_from", skip_serializing_if = "Option::is_none")]
    pub valid_from: Option<Option<String>>,
    /// The last day or night.
    #[serde(rename = "valid_until", skip_serializing_if = "Option::is_none")]
    pub valid_until: Option<Option<String>>,
    /// Only these days of the week, or the nights that begin on them. Absent: all.
    #[serde(rename = "weekdays", skip_serializing_if = "Option::is_none")]
    pub weekdays: Option<Vec<models::Weekday>>,
}

/// A rate plan: the conditions of a stay.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RatePlan {
    /// The cancellation policy.
    #[serde(rename = "cancellation")]
    pub cancellation: models::CancellationRule,
    /// The id.
    #[serde(rename = "id")]
    pub id: String,
    /// The meals in the price. Omitted if the hotel does not state them.
    #[serde(rename = "meal_plan", skip_serializing_if = "Option::is_none")]
    pub meal_plan: Option<models::MealPlan>,
    /// The name.
    #[serde(rename = "name")]
    pub name: String,
    /// The payment terms.
    #[serde(rename = "payment")]
    pub payment: models::PaymentRule,
}

/// The restrictions that the calendar has for one rate plan on a day, in addition to those of the room type.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RatePlanRestriction {
    /// Whether the night is closed for sale.
    #[serde(rename = "closed")]
    pub closed: bool,
    /// Whether the day is closed to arrival.
    #[serde(rename = "closed_to_arrival")]
    pub closed_to_arrival: bool,
    /// Whether the day is closed to departure.
    #[serde(rename = "closed_to_departure")]
    pub closed_to_departure: bool,
    /// The maximum stay of guests who arrive on this day, in nights.
    #[serde(rename = "max_stay", skip_serializing_if = "Option::is_none")]
    pub max_stay: Option<i32>,
    /// The minimum stay of guests who arrive on this day, in nights.
    #[serde(rename = "min_stay")]
    pub min_stay: i32,
    /// The rate plan.
    #[serde(rename = "rate_plan_id")]
    pub rate_plan_id: String,
}

/// Changes to the restrictions of one rate plan. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RatePlanRestrictionUpdate {
    /// Whether the nights are closed for sale.
    #[serde(rename = "closed", skip_serializing_if = "Option::is_none")]
    pub closed: Option<bool>,
    /// Whether these days are closed to arrival.
    #[serde(rename = "closed_to_arrival", skip_serializing_if = "Option::is_none")]
    pub closed_to_arrival: Option<bool>,
    /// Whether these days are closed to departure.
    #[serde(rename = "closed_to_departure", skip_serializing_if = "Option::is_none")]
    pub closed_to_departure: Option<bool>,
    /// The maximum stay of guests who arrive on these days, in nights; 0 removes it.
    #[serde(rename = "max_stay", skip_serializing_if = "Option::is_none")]
    pub max_stay: Option<i32>,
    /// The minimum stay of guests who arrive on these days, in nights.
    #[serde(rename = "min_stay", skip_serializing_if = "Option::is_none")]
    pub min_stay: Option<i32>,
    /// The rate plan.
    #[serde(rename = "rate_plan_id")]
    pub rate_plan_id: String,
}

/// The object after the event.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RatesEventData {
    /// The prices and restrictions of a room type.
    #[serde(rename = "object")]
    pub object: models::EventRates,
}

/// Prices or restrictions changed on some nights.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RatesUpdatedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::RatesEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RebalanceClusterParams {
    /// Only return the plan
    #[serde(rename = "dry_run", skip_serializing_if = "Option::is_none")]
    pub dry_run: Option<bool>,
}

/// The open items of all companies of a hotel.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReceivablesReport {
    /// The sums of all companies.
    #[serde(rename = "ages")]
    pub ages: models::OpenAmounts,
    /// Those with open items, the highest balance first.
    #[serde(rename = "companies")]
    pub companies: Vec<models::CompanyReceivables>,
    /// The local date today.
    #[serde(rename = "date")]
    pub date: String,
}

/// A charge in an export.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RecordCharge {
    /// With its taxes.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The business date.
    #[serde(rename = "date")]
    pub date: String,
    /// The name of an item or an extra; otherwise a text in English.
    #[serde(rename = "description")]
    pub description: String,
    /// Its subject.
    #[serde(rename = "kind")]
    pub kind: models::RecordChargeKind,
    /// The number of items.
    #[serde(rename = "quantity")]
    pub quantity: i32,
    /// Why staff has posted a discount, a waiver or a write-off.
    #[serde(rename = "reason", skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// The `reference` with which it was posted.
    #[serde(rename = "reference", skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// The taxes in `amount`.
    #[serde(rename = "taxes")]
    pub taxes: Vec<models::RecordTax>,
}

crate::values::open_enum! {
    /// The subject of a charge in an export.
    RecordChargeKind {
        Item = "item",
        Extra = "extra",
        Discount = "discount",
        ChangeFee = "change_fee",
        CancellationFee = "cancellation_fee",
        NoShowFee = "no_show_fee",
        EarlyDepartureFee = "early_departure_fee",
        TaxWaiver = "tax_waiver",
        WriteOff = "write_off",
    }
}

/// A booked extra in an export.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RecordExtra {
    /// The price of one item and charge, as it was booked.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The number of daily charges.
    #[serde(rename = "charge_count")]
    pub charge_count: i32,
    /// The date of the first charge.
    #[serde(rename = "from")]
    pub from: String,
    /// Its name on the price list.
    #[serde(rename = "name")]
    pub name: String,
    /// The number of items or persons.
    #[serde(rename = "quantity")]
    pub quantity: i32,
    /// For an extra of one room: the position of that room in `stays`, from 0.
    #[serde(rename = "stay_index", skip_serializing_if = "Option::is_none")]
    pub stay_index: Option<i32>,
}

/// The guest of a reservation in an export.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RecordGuest {
    /// The country of residence.
    #[serde(rename = "country", skip_serializing_if = "Option::is_none")]
    pub country: Option<String>,
    /// The email address.
    #[serde(rename = "email", skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The language of mails and documents.
    #[serde(rename = "language", skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// The full name.
    #[serde(rename = "name")]
    pub name: String,
    /// The phone number.
    #[serde(rename = "phone", skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
}

/// An invoice of a reservation in an export.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RecordInvoice {
    /// The positions of its other charges in `charges`, from 0.
    #[serde(rename = "charge_indexes")]
    pub charge_indexes: Vec<i64>,
    /// Its date.
    #[serde(rename = "issued_on")]
    pub issued_on: String,
    /// Its number.
    #[serde(rename = "number")]
    pub number: String,
    /// Whether its buyer has time to pay.
    #[serde(rename = "on_account")]
    pub on_account: bool,
    /// The amount that is not paid.
    #[serde(rename = "open")]
    pub open: models::Money,
    /// The nights whose rooms are on it.
    #[serde(rename = "room_nights")]
    pub room_nights: Vec<String>,
    /// The nights whose tourist taxes are on it.
    #[serde(rename = "tax_nights")]
    pub tax_nights: Vec<String>,
}

/// A note in an export.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RecordNote {
    /// When it was written.
    #[serde(rename = "at")]
    pub at: String,
    /// The user or client that wrote it.
    #[serde(rename = "by")]
    pub by: String,
    /// The note.
    #[serde(rename = "text")]
    pub text: String,
}

/// A payment in an export.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RecordPayment {
    /// Negative for a refund.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The business date.
    #[serde(rename = "date")]
    pub date: String,
    /// As in reports.
    #[serde(rename = "payment_method")]
    pub payment_method: String,
}

/// The money of a booking in an export that is not yet settled with its portal.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RecordPortal {
    /// The part of the payments that the portal has collected and still owes.
    #[serde(rename = "collected")]
    pub collected: models::Money,
    /// The commission that the hotel still owes.
    #[serde(rename = "commission")]
    pub commission: models::Money,
    /// Whether the portal's virtual card is still to be charged.
    #[serde(rename = "has_virtual_card")]
    pub has_virtual_card: bool,
}

/// A review in an export.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RecordReview {
    /// The name under which it is published.
    #[serde(rename = "author")]
    pub author: String,
    /// From 1 to 10.
    #[serde(rename = "score")]
    pub score: i32,
    /// Empty if the guest only rated the stay.
    #[serde(rename = "text")]
    pub text: String,
    /// Empty if there is none.
    #[serde(rename = "title")]
    pub title: String,
    /// When it was written.
    #[serde(rename = "written_at")]
    pub written_at: String,
}

/// One room of a reservation in an export.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RecordStay {
    /// The number of adults.
    #[serde(rename = "adults")]
    pub adults: i32,
    /// The date of arrival.
    #[serde(rename = "check_in")]
    pub check_in: String,
    /// The date of departure: as booked, unless the guests have left early. That of the arrival for a day use.
    #[serde(rename = "check_out")]
    pub check_out: String,
    /// The age of each child.
    #[serde(rename = "children")]
    pub children: Vec<i32>,
    /// The name of its guest, if that is not the guest who has booked.
    #[serde(rename = "guest_name", skip_serializing_if = "Option::is_none")]
    pub guest_name: Option<String>,
    /// The price of each night, without the taxes that are added.
    #[serde(rename = "night_amounts")]
    pub night_amounts: Vec<i64>,
    /// The number of its room on each night, if it has changed rooms.
    #[serde(rename = "night_room_numbers", skip_serializing_if = "Option::is_none")]
    pub night_room_numbers: Option<Vec<String>>,
    /// The name of the room type of each night, if any night is in another than the booked one.
    #[serde(rename = "night_room_type_names", skip_serializing_if = "Option::is_none")]
    pub night_room_type_names: Option<Vec<String>>,
    /// The name of the rate plan; by default the first.
    #[serde(rename = "rate_plan_name", skip_serializing_if = "Option::is_none")]
    pub rate_plan_name: Option<String>,
    /// Its entry in the guest register.
    #[serde(rename = "registration", skip_serializing_if = "Option::is_none")]
    pub registration: Option<models::RegistrationForm>,
    /// The number of the room of its last night.
    #[serde(rename = "room_number", skip_serializing_if = "Option::is_none")]
    pub room_number: Option<String>,
    /// The name of the room type that is booked.
    #[serde(rename = "room_type_name")]
    pub room_type_name: String,
    /// Its own status.
    #[serde(rename = "status")]
    pub status: models::StayStatus,
    /// The price of all nights, with all taxes other than those that are paid at the hotel. A room that was cancelled
    /// alone has no added taxes.
    #[serde(rename = "total")]
    pub total: models::Money,
}

/// A tax in a charge of an export.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RecordTax {
    /// The tax.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// Whether prices include it.
    #[serde(rename = "included")]
    pub included: bool,
    /// Its name.
    #[serde(rename = "name")]
    pub name: String,
    /// The rate; absent for an amount for each person.
    #[serde(rename = "percent", skip_serializing_if = "Option::is_none")]
    pub percent: Option<f64>,
    /// The amount on which it is due.
    #[serde(rename = "taxable_amount")]
    pub taxable_amount: i64,
}

/// A refund.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Refund {
    /// In minor units.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// When it was requested.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The currency code (ISO 4217), such as `EUR`.
    #[serde(rename = "currency")]
    pub currency: String,
    /// `ref_…`
    #[serde(rename = "id")]
    pub id: String,
    /// The payment.
    #[serde(rename = "payment_id")]
    pub payment_id: String,
    /// `cancelled`, `too_late`, `bank_mismatch`, `booking_lost`, `at_bank` for one made in the bank's dashboard, or
    /// the text entered by staff.
    #[serde(rename = "reason")]
    pub reason: String,
    /// The refund that replaces this one, which failed.
    #[serde(rename = "retry_id", skip_serializing_if = "Option::is_none")]
    pub retry_id: Option<String>,
    /// When it succeeded or failed.
    #[serde(rename = "settled_at", skip_serializing_if = "Option::is_none")]
    pub settled_at: Option<String>,
    /// How staff paid the guest, because the bank could not.
    #[serde(rename = "settled_otherwise", skip_serializing_if = "Option::is_none")]
    pub settled_otherwise: Option<String>,
    /// The payment method with which it was settled.
    #[serde(rename = "settled_with", skip_serializing_if = "Option::is_none")]
    pub settled_with: Option<String>,
    /// The status of a refund.
    #[serde(rename = "status")]
    pub status: models::RefundStatus,
    /// Whether it failed and is not owed any more, because the payer's credit is used up.
    #[serde(rename = "withdrawn")]
    pub withdrawn: bool,
}

/// A refund to create.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RefundCreate {
    /// Confirms a payout of more cash than the cash book has.
    #[serde(rename = "allow_overdraft", skip_serializing_if = "Option::is_none")]
    pub allow_overdraft: Option<bool>,
    /// In minor units of the payment's currency; by default all that is left.
    #[serde(rename = "amount", skip_serializing_if = "Option::is_none")]
    pub amount: Option<i64>,
    /// The meaning of the part that exceeds the payer's credit. It is required if there is such a part, unless there
    /// are `line_numbers`.
    #[serde(rename = "beyond_credit", skip_serializing_if = "Option::is_none")]
    pub beyond_credit: Option<models::BeyondCredit>,
    /// The folio's charges that the discount lowers. It then takes back exactly their taxes, and `amount` is by
    /// default all that is left of them. Without them, it lowers the payer's nights first.
    #[serde(rename = "line_numbers", skip_serializing_if = "Option::is_none")]
    pub line_numbers: Option<Vec<i32>>,
    /// How staff pays out a payment that the hotel has taken itself or has imported: not `card`. By default the
    /// payment's own method.
    #[serde(rename = "payment_method", skip_serializing_if = "Option::is_none")]
    pub payment_method: Option<String>,
    /// The reason, which the guest reads.
    #[serde(rename = "reason", skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
}

/// A refund began.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RefundCreatedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::RefundEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// The object after the event.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RefundEventData {
    /// A refund.
    #[serde(rename = "object")]
    pub object: models::EventRefund,
}

/// The meaning of a refund that was made in the bank's dashboard.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RefundExplain {
    /// `discount` lowers the charges by the refund. With `due_again`, the payer owes it.
    #[serde(rename = "beyond_credit")]
    pub beyond_credit: models::BeyondCredit,
    /// One of the reservation's `unexplained_refunds`.
    #[serde(rename = "payment_id")]
    pub payment_id: String,
    /// Only staff reads it, and it is erased with the guest.
    #[serde(rename = "reason", skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
}

/// A refund failed, possibly after it had succeeded.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RefundFailedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::RefundEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// A refund receipt. It confirms a refund and states no tax, unlike the credit note that cancels an invoice.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RefundReceipt {
    /// The amount of the refund, in minor units.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The currency code (ISO 4217), such as `EUR`.
    #[serde(rename = "currency")]
    pub currency: String,
    /// When it was issued.
    #[serde(rename = "issued_at")]
    pub issued_at: String,
    /// `RF-000123`, consecutive for each hotel. After a restore or recovery a new series begins:
    /// `RF-20270601093000-000001`.
    #[serde(rename = "number")]
    pub number: String,
    /// The refund that it documents.
    #[serde(rename = "refund_id")]
    pub refund_id: String,
    /// The refund receipt that this one reverses, because the bank returned the money of the refund.
    #[serde(rename = "reverses_receipt_number", skip_serializing_if = "Option::is_none")]
    pub reverses_receipt_number: Option<String>,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RefundReceiptPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::RefundReceipt>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// How a guest was paid in another way.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RefundSettle {
    /// For example `Bank transfer of 24 November`.
    #[serde(rename = "note")]
    pub note: String,
    /// The way in which the money went out, for the books: not `card`. By default that of a payment at the hotel, or
    /// else `bank_transfer`.
    #[serde(rename = "payment_method", skip_serializing_if = "Option::is_none")]
    pub payment_method: Option<String>,
}

crate::values::open_enum! {
    /// The status of a refund.
    RefundStatus {
        Pending = "pending",
        Succeeded = "succeeded",
        Failed = "failed",
    }
}

/// A refund was paid.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RefundSucceededEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::RefundEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// A stay in the guest register.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RegisterEntry {
    /// Its booking number.
    #[serde(rename = "booking_number")]
    pub booking_number: String,
    /// The date of arrival.
    #[serde(rename = "check_in")]
    pub check_in: String,
    /// The day on which its guests leave, or have left.
    #[serde(rename = "check_out")]
    pub check_out: String,
    /// The people in the room.
    #[serde(rename = "people")]
    pub people: Vec<models::RegisteredPerson>,
    /// The reservation.
    #[serde(rename = "reservation_id")]
    pub reservation_id: String,
    /// The number on the door of its first night. Absent if the stay has no room.
    #[serde(rename = "room_number", skip_serializing_if = "Option::is_none")]
    pub room_number: Option<String>,
    /// The stay.
    #[serde(rename = "stay_id")]
    pub stay_id: String,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RegisterEntryPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::RegisterEntry>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// The details that the guest register has of each person besides the names, and how long it keeps them. A detail
/// that is asked for is required, and one that is not asked for is not stored.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RegisterSettings {
    /// Whether it asks for the home address.
    #[serde(rename = "asks_address", skip_serializing_if = "Option::is_none")]
    pub asks_address: Option<bool>,
    /// Whether it asks for the date of birth.
    #[serde(rename = "asks_birth_date", skip_serializing_if = "Option::is_none")]
    pub asks_birth_date: Option<bool>,
    /// Whether it asks for the place of birth.
    #[serde(rename = "asks_birth_place", skip_serializing_if = "Option::is_none")]
    pub asks_birth_place: Option<bool>,
    /// Whether it asks for an identity document: of each adult, or without dates of birth, of the first person in a
    /// room.
    #[serde(rename = "asks_document", skip_serializing_if = "Option::is_none")]
    pub asks_document: Option<bool>,
    /// Whether it asks where a document was issued.
    #[serde(rename = "asks_issue_place", skip_serializing_if = "Option::is_none")]
    pub asks_issue_place: Option<bool>,
    /// Whether it asks for the nationality.
    #[serde(rename = "asks_nationality", skip_serializing_if = "Option::is_none")]
    pub asks_nationality: Option<bool>,
    /// Whether it asks for a second family name, as in Spain. It is never required, because many people have none.
    #[serde(rename = "asks_second_family_name", skip_serializing_if = "Option::is_none")]
    pub asks_second_family_name: Option<bool>,
    /// Whether it asks for the sex.
    #[serde(rename = "asks_sex", skip_serializing_if = "Option::is_none")]
    pub asks_sex: Option<bool>,
    /// Whether it asks for a document's support number. It is required only for Spanish identity cards and residence
    /// permits.
    #[serde(rename = "asks_support_number", skip_serializing_if = "Option::is_none")]
    pub asks_support_number: Option<bool>,
    /// Whether only the first person in a room needs a document, as the head of a party in Italy.
    #[serde(rename = "first_document_only", skip_serializing_if = "Option::is_none")]
    pub first_document_only: Option<bool>,
    /// Whether entries stay for these months even if the guest's data is erased on request.
    #[serde(rename = "outlives_erasure", skip_serializing_if = "Option::is_none")]
    pub outlives_erasure: Option<bool>,
    /// Entries are removed so many months after the departure. A change also applies to existing ones, within a day.
    #[serde(rename = "retention_months", skip_serializing_if = "Option::is_none")]
    pub retention_months: Option<i32>,
}

/// Changes. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RegisterSettingsUpdate {
    /// Whether it asks for the home address.
    #[serde(rename = "asks_address", skip_serializing_if = "Option::is_none")]
    pub asks_address: Option<bool>,
    /// Whether it asks for the date of birth.
    #[serde(rename = "asks_birth_date", skip_serializing_if = "Option::is_none")]
    pub asks_birth_date: Option<bool>,
    /// Whether it asks for the place of birth.
    #[serde(rename = "asks_birth_place", skip_serializing_if = "Option::is_none")]
    pub asks_birth_place: Option<bool>,
    /// Whether it asks for an identity document: of each adult, or without dates of birth, of the first person in a
    /// room.
    #[serde(rename = "asks_document", skip_serializing_if = "Option::is_none")]
    pub asks_document: Option<bool>,
    /// Whether it asks where a document was issued.
    #[serde(rename = "asks_issue_place", skip_serializing_if = "Option::is_none")]
    pub asks_issue_place: Option<bool>,
    /// Whether it asks for the nationality.
    #[serde(rename = "asks_nationality", skip_serializing_if = "Option::is_none")]
    pub asks_nationality: Option<bool>,
    /// Whether it asks for a second family name, as in Spain. It is never required, because many people have none.
    #[serde(rename = "asks_second_family_name", skip_serializing_if = "Option::is_none")]
    pub asks_second_family_name: Option<bool>,
    /// Whether it asks for the sex.
    #[serde(rename = "asks_sex", skip_serializing_if = "Option::is_none")]
    pub asks_sex: Option<bool>,
    /// Whether it asks for a document's support number. It is required only for Spanish identity cards and residence
    /// permits.
    #[serde(rename = "asks_support_number", skip_serializing_if = "Option::is_none")]
    pub asks_support_number: Option<bool>,
    /// Whether only the first person in a room needs a document, as the head of a party in Italy.
    #[serde(rename = "first_document_only", skip_serializing_if = "Option::is_none")]
    pub first_document_only: Option<bool>,
    /// Whether entries stay for these months even if the guest's data is erased on request.
    #[serde(rename = "outlives_erasure", skip_serializing_if = "Option::is_none")]
    pub outlives_erasure: Option<bool>,
    /// Entries are removed so many months after the departure. A change also applies to existing ones, within a day.
    #[serde(rename = "retention_months", skip_serializing_if = "Option::is_none")]
    pub retention_months: Option<i32>,
}

/// A person in the guest register. The hotel's `guest_register` decides which details are required; the others
/// are not stored.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RegisteredPerson {
    /// The town of birth, with its province or its country.
    #[serde(rename = "birth_place", skip_serializing_if = "Option::is_none")]
    pub birth_place: Option<String>,
    /// The date of birth.
    #[serde(rename = "born_on", skip_serializing_if = "Option::is_none")]
    pub born_on: Option<String>,
    /// All family names, or the first if there is a `second_family_name`.
    #[serde(rename = "family_name")]
    pub family_name: String,
    /// All given names. Empty for a person with one name, which is the `family_name`.
    #[serde(rename = "given_name")]
    pub given_name: String,
    /// The home address. Absent: that of the first person.
    #[serde(rename = "home", skip_serializing_if = "Option::is_none")]
    pub home: Option<models::PostalAddress>,
    /// A passport or a similar document.
    #[serde(rename = "identity_document", skip_serializing_if = "Option::is_none")]
    pub identity_document: Option<models::IdentityDocument>,
    /// The country of the nationality, as a code of ISO 3166-1 alpha-2.
    #[serde(rename = "nationality", skip_serializing_if = "Option::is_none")]
    pub nationality: Option<String>,
    /// The second family name, as in Spain.
    #[serde(rename = "second_family_name", skip_serializing_if = "Option::is_none")]
    pub second_family_name: Option<String>,
    /// A person's sex, as in their document. Passports show `unspecified` as X.
    #[serde(rename = "sex", skip_serializing_if = "Option::is_none")]
    pub sex: Option<models::Sex>,
}

/// The result of a registration. It does not reveal whether the address had an account.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Registration {
    /// The email address
    #[serde(rename = "email")]
    pub email: String,
    /// Always `verification_sent`
    #[serde(rename = "status")]
    pub status: String,
}

/// The people in one room.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RegistrationForm {
    /// At most as many as the room is booked for. The first signs the form.
    #[serde(rename = "people")]
    pub people: Vec<models::RegisteredPerson>,
}

crate::values::open_enum! {
    /// The action to take on a parked row.
    ReleaseAction {
        Retry = "retry",
        Skip = "skip",
    }
}

/// A replica that remains on a drained node.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RemainingReplica {
    /// `reservations/0`
    #[serde(rename = "group")]
    pub group: String,
    /// Voters that can be reached once the node has stopped
    #[serde(rename = "live")]
    pub live: i32,
    /// Voters needed for a quorum
    #[serde(rename = "needed")]
    pub needed: i32,
    /// Voters of the group
    #[serde(rename = "voters")]
    pub voters: i32,
    /// Why no other node can take it
    #[serde(rename = "why")]
    pub why: String,
}

crate::values::open_enum! {
    /// The meaning of rows with the same number, dates and room type.
    RepeatedRows {
        Rooms = "rooms",
        Instalments = "instalments",
        Payments = "payments",
        Copies = "copies",
    }
}

/// A replica.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Replica {
    /// Index of the last log entry that it has applied
    #[serde(rename = "applied")]
    pub applied: i64,
    /// Size on disk in bytes
    #[serde(rename = "bytes")]
    pub bytes: i64,
    /// Lag behind the leader, in log entries
    #[serde(rename = "lag")]
    pub lag: i64,
    /// Index of the last log entry that it stores. Without a leader, the replica with the highest index has the most
    /// entries
    #[serde(rename = "last_log")]
    pub last_log: i64,
    /// Its node
    #[serde(rename = "node")]
    pub node: String,
    /// Restarts after failures
    #[serde(rename = "restarts")]
    pub restarts: i64,
    /// Voter or learner
    #[serde(rename = "role")]
    pub role: models::ReplicaRole,
    /// Whether it can be reached
    #[serde(rename = "up")]
    pub up: bool,
}

/// A move.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReplicaMove {
    /// Bytes that were transferred
    #[serde(rename = "bytes_done")]
    pub bytes_done: i64,
    /// Bytes to transfer, approximately
    #[serde(rename = "bytes_total")]
    pub bytes_total: i64,
    /// Whether it can still be cancelled
    #[serde(rename = "cancellable")]
    pub cancellable: bool,
    /// The reason for its failure, cancellation or delay
    #[serde(rename = "detail", skip_serializing_if = "Option::is_none")]
    pub detail: Option<String>,
    /// When it ended
    #[serde(rename = "ended_at", skip_serializing_if = "Option::is_none")]
    pub ended_at: Option<String>,
    /// The node that the replica or leadership leaves; absent if a replica is only added
    #[serde(rename = "from_node", skip_serializing_if = "Option::is_none")]
    pub from_node: Option<String>,
    /// `reservations/0`
    #[serde(rename = "group")]
    pub group: String,
    /// Its id
    #[serde(rename = "id")]
    pub id: String,
    /// Lag of the new replica, in log entries
    #[serde(rename = "lag")]
    pub lag: i64,
    /// Whether only leadership moves
    #[serde(rename = "leader_only")]
    pub leader_only: bool,
    /// All nodes that a replica or leadership leaves
    #[serde(rename = "leave")]
    pub leave: Vec<String>,
    /// The phase of a move. The last three are final.
    #[serde(rename = "phase")]
    pub phase: models::MovePhase,
    /// Why it was created: a request, a drain, a lost node, …
    #[serde(rename = "reason")]
    pub reason: String,
    /// The caller that requested it
    #[serde(rename = "requested_by")]
    pub requested_by: String,
    /// Estimated remaining time in seconds
    #[serde(rename = "seconds_left", skip_serializing_if = "Option::is_none")]
    pub seconds_left: Option<i64>,
    /// When it was created
    #[serde(rename = "started_at")]
    pub started_at: String,
    /// All nodes that take a replica or leadership: a group that grows may get several replicas in one move
    #[serde(rename = "take")]
    pub take: Vec<String>,
    /// The node that the replica or leadership moves to; absent if a replica is only removed
    #[serde(rename = "to_node", skip_serializing_if = "Option::is_none")]
    pub to_node: Option<String>,
}

/// A request to move a replica or leadership.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReplicaMoveCreate {
    /// The node that it leaves; chosen by the directory if absent
    #[serde(rename = "from_node", skip_serializing_if = "Option::is_none")]
    pub from_node: Option<String>,
    /// `reservations/0`
    #[serde(rename = "group")]
    pub group: String,
    /// Whether only leadership moves
    #[serde(rename = "leader_only", skip_serializing_if = "Option::is_none")]
    pub leader_only: Option<bool>,
    /// The node that takes the replica or leadership
    #[serde(rename = "to_node")]
    pub to_node: String,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReplicaMovePage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::ReplicaMove>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

crate::values::open_enum! {
    /// The role of a replica in its group.
    ReplicaRole {
        Voter = "voter",
        Learner = "learner",
    }
}

/// The guests from one country.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReportCountry {
    /// People whose first night is in the period.
    #[serde(rename = "arrivals")]
    pub arrivals: i64,
    /// Absent if it is not known.
    #[serde(rename = "country", skip_serializing_if = "Option::is_none")]
    pub country: Option<String>,
    /// One for each person and night.
    #[serde(rename = "guest_nights")]
    pub guest_nights: i64,
}

/// The money that came in one way.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReportPayments {
    /// `card`, `cash`, `card_terminal`, `bank_transfer` or `paid_elsewhere`.
    #[serde(rename = "payment_method")]
    pub payment_method: String,
    /// The sum of the payments, in minor units.
    #[serde(rename = "received_amount")]
    pub received_amount: i64,
    /// The sum of the refunds, in minor units.
    #[serde(rename = "refunded_amount")]
    pub refunded_amount: i64,
}

/// The sums of a period. Revenue is without taxes, and after discounts.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReportPeriod {
    /// The average daily rate: `room_revenue` for each room sold, without `unpriced_rooms`.
    #[serde(rename = "adr")]
    pub adr: models::Balance,
    /// By country of residence, the most nights first.
    #[serde(rename = "countries")]
    pub countries: Vec<models::ReportCountry>,
    /// Fees, such as for cancellations and no-shows.
    #[serde(rename = "fee_revenue")]
    pub fee_revenue: models::Balance,
    /// One for each person and night.
    #[serde(rename = "guest_nights")]
    pub guest_nights: i64,
    /// The meals in the price of nights.
    #[serde(rename = "meal_revenue")]
    pub meal_revenue: models::Balance,
    /// `rooms_sold` in percent of `rooms_available`.
    #[serde(rename = "occupancy_percent")]
    pub occupancy_percent: f64,
    /// Extras and incidentals.
    #[serde(rename = "other_revenue")]
    pub other_revenue: models::Balance,
    /// By method.
    #[serde(rename = "payments")]
    pub payments: Vec<models::ReportPayments>,
    /// `room_revenue` for each available room.
    #[serde(rename = "revpar")]
    pub revpar: models::Balance,
    /// Nights without their meals, and day use.
    #[serde(rename = "room_revenue")]
    pub room_revenue: models::Balance,
    /// By room type, the highest revenue first.
    #[serde(rename = "room_types")]
    pub room_types: Vec<models::ReportRoomType>,
    /// The inventory, without rooms that are out of order.
    #[serde(rename = "rooms_available")]
    pub rooms_available: i64,
    /// The rooms that are out of order.
    #[serde(rename = "rooms_closed")]
    pub rooms_closed: i64,
    /// Without holds, cancellations, no-shows and day use.
    #[serde(rename = "rooms_sold")]
    pub rooms_sold: i64,
    /// An amount of money that can be negative.
    #[serde(rename = "service_charges")]
    pub service_charges: models::Balance,
    /// By source, the highest revenue first.
    #[serde(rename = "sources")]
    pub sources: Vec<models::ReportSource>,
    /// By kind and rate, without tourist taxes.
    #[serde(rename = "taxes")]
    pub taxes: Vec<models::ReportTax>,
    /// Rooms, meals, other revenue, fees and service charges.
    #[serde(rename = "total_revenue")]
    pub total_revenue: models::Balance,
    /// The tourist taxes of the nights.
    #[serde(rename = "tourist_taxes")]
    pub tourist_taxes: Vec<models::ReportTouristTax>,
    /// The rooms sold whose price is unknown or 0.
    #[serde(rename = "unpriced_rooms")]
    pub unpriced_rooms: i64,
    /// The revenue that is not subject to VAT.
    #[serde(rename = "untaxed_revenue")]
    pub untaxed_revenue: models::Balance,
}

/// The room nights of one room type.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReportRoomType {
    /// The average daily rate.
    #[serde(rename = "adr")]
    pub adr: models::Balance,
    /// One for each person and night.
    #[serde(rename = "guest_nights")]
    pub guest_nights: i64,
    /// Their price, without meals.
    #[serde(rename = "room_revenue")]
    pub room_revenue: models::Balance,
    /// The name under which they were booked.
    #[serde(rename = "room_type_name")]
    pub room_type_name: String,
    /// The inventory, without rooms that are out of order.
    #[serde(rename = "rooms_available")]
    pub rooms_available: i64,
    /// The number of room nights.
    #[serde(rename = "rooms_sold")]
    pub rooms_sold: i64,
}

/// The room nights of one source.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReportSource {
    /// The average daily rate.
    #[serde(rename = "adr")]
    pub adr: models::Balance,
    /// That of a portal counts on the day of arrival, and that of an agent on the day of departure.
    #[serde(rename = "commission")]
    pub commission: models::Balance,
    /// One for each person and night.
    #[serde(rename = "guest_nights")]
    pub guest_nights: i64,
    /// Their price, without meals.
    #[serde(rename = "room_revenue")]
    pub room_revenue: models::Balance,
    /// The number of room nights.
    #[serde(rename = "rooms_sold")]
    pub rooms_sold: i64,
    /// `website`, `front_desk`, `partner`, `import`, or the name of a channel.
    #[serde(rename = "source")]
    pub source: String,
}

/// The sums of a period, and of the same dates a year before.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReportSummary {
    /// The currency of all amounts.
    #[serde(rename = "currency")]
    pub currency: String,
    /// The same dates a year before.
    #[serde(rename = "last_year")]
    pub last_year: models::ReportPeriod,
    /// The period that was asked for.
    #[serde(rename = "period")]
    pub period: models::ReportPeriod,
}

crate::values::open_enum! {
    /// A table of a report.
    ReportTable {
        Overview = "overview",
        RoomTypes = "room_types",
        Sources = "sources",
        Taxes = "taxes",
        TouristTaxes = "tourist_taxes",
        Payments = "payments",
        Countries = "countries",
        Days = "days",
    }
}

/// The sum of a tax at one rate. Refunds can make it negative.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReportTax {
    /// The tax, in minor units.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The kind of tax. Service charges are revenue.
    #[serde(rename = "kind")]
    pub kind: String,
    /// The name that most of its charges have.
    #[serde(rename = "name")]
    pub name: String,
    /// The rate.
    #[serde(rename = "percent", skip_serializing_if = "Option::is_none")]
    pub percent: Option<f64>,
    /// The amount on which it is due, in minor units.
    #[serde(rename = "taxable_amount")]
    pub taxable_amount: i64,
}

/// The sum of a tourist tax. Its nights are those of persons. Corrections of closed days can make any figure
/// negative.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReportTouristTax {
    /// The tax, in minor units.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// All other nights: of children, beyond the most that are taxed, and those that are waived.
    #[serde(rename = "exempt_nights")]
    pub exempt_nights: i64,
    /// The name that most of its charges have.
    #[serde(rename = "name")]
    pub name: String,
    /// The amount on which it is due, in minor units. 0 unless it is a percentage.
    #[serde(rename = "taxable_amount")]
    pub taxable_amount: i64,
    /// The nights for which it is owed.
    #[serde(rename = "taxable_nights")]
    pub taxable_nights: i64,
    /// The exempt nights for which staff has waived it.
    #[serde(rename = "waived_nights")]
    pub waived_nights: i64,
}

/// A reservation.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Reservation {
    /// When the guest plans to arrive, in the hotel's time. A time before noon is that of the next day.
    #[serde(rename = "arrival_time", skip_serializing_if = "Option::is_none")]
    pub arrival_time: Option<String>,
    /// The sum of the folio, with the taxes that are paid at the hotel; for a hold, its total. A refund counts from
    /// when it is on its way.
    #[serde(rename = "balance")]
    pub balance: models::Balance,
    /// The block that it is a pick-up of.
    #[serde(rename = "block_id", skip_serializing_if = "Option::is_none")]
    pub block_id: Option<String>,
    /// The booking number that the guest has, short enough to be said over the phone.
    #[serde(rename = "booking_number")]
    pub booking_number: String,
    /// The cancellation terms as quoted.
    #[serde(rename = "cancellation")]
    pub cancellation: models::CancellationTerms,
    /// Who cancelled it: `guest`, `hotel` or `partner` (the OAuth client that made it).
    #[serde(rename = "cancelled_by", skip_serializing_if = "Option::is_none")]
    pub cancelled_by: Option<models::CancelledBy>,
    /// The change of the stay that waits for its payment, else the latest one.
    #[serde(rename = "change", skip_serializing_if = "Option::is_none")]
    pub change: Option<models::StayChange>,
    /// The check-in date.
    #[serde(rename = "check_in")]
    pub check_in: String,
    /// The check-out date.
    #[serde(rename = "check_out")]
    pub check_out: String,
    /// The age of each child. Omitted if there are none.
    #[serde(rename = "children", skip_serializing_if = "Option::is_none")]
    pub children: Option<Vec<i32>>,
    /// The company that has booked, or whose rate it has.
    #[serde(rename = "company_id", skip_serializing_if = "Option::is_none")]
    pub company_id: Option<String>,
    /// The part of the total that goes to the accounts of companies, and is no part of `balance`. Omitted if there is
    /// none.
    #[serde(rename = "company_total", skip_serializing_if = "Option::is_none")]
    pub company_total: Option<models::Money>,
    /// When it was created.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// Present and true if the guests leave on the day of their arrival. The price is then on the folio, and
    /// `check_out` is the next day.
    #[serde(rename = "day_use", skip_serializing_if = "Option::is_none")]
    pub day_use: Option<bool>,
    /// The hotel's local date of check-out; only after check-out. Before the booked date it is an early departure,
    /// which releases the nights that are left: `nightly`, the taxes and `total` are then those of the nights stayed.
    #[serde(rename = "departed_on", skip_serializing_if = "Option::is_none")]
    pub departed_on: Option<String>,
    /// The extras in the total. Omitted if there are none.
    #[serde(rename = "extras", skip_serializing_if = "Option::is_none")]
    pub extras: Option<Vec<models::BookedExtra>>,
    /// The fee of a cancellation, a no-show or an early departure.
    #[serde(rename = "fee", skip_serializing_if = "Option::is_none")]
    pub fee: Option<models::Money>,
    /// The fee if the guest or partner cancelled it now. It can exceed `paid`: then the saved card is charged the
    /// rest.
    #[serde(rename = "fee_if_cancelled_now")]
    pub fee_if_cancelled_now: models::Money,
    /// The guest of a reservation.
    #[serde(rename = "guest")]
    pub guest: models::ReservationGuest,
    /// The guest's record at the hotel, once the reservation is confirmed. Only for its staff with
    /// `reservations:read`.
    #[serde(rename = "guest_id", skip_serializing_if = "Option::is_none")]
    pub guest_id: Option<String>,
    /// The number of guests, with the children.
    #[serde(rename = "guests")]
    pub guests: i32,
    /// When the hold ends; only while held.
    #[serde(rename = "hold_expires_at", skip_serializing_if = "Option::is_none")]
    pub hold_expires_at: Option<String>,
    /// The hotel.
    #[serde(rename = "hotel_id")]
    pub hotel_id: String,
    /// Its id.
    #[serde(rename = "id")]
    pub id: String,
    /// Who receives the invoice.
    #[serde(rename = "invoice_address", skip_serializing_if = "Option::is_none")]
    pub invoice_address: Option<models::InvoiceAddress>,
    /// The meals in the price, as they were offered. Absent if the hotel did not state them.
    #[serde(rename = "meal_plan", skip_serializing_if = "Option::is_none")]
    pub meal_plan: Option<models::MealPlan>,
    /// The price of each night for all rooms, in minor units.
    #[serde(rename = "nightly")]
    pub nightly: Vec<models::Nightly>,
    /// The last day of an option, in the hotel's time zone. It stays when the option is accepted or has ended.
    #[serde(rename = "option_until", skip_serializing_if = "Option::is_none")]
    pub option_until: Option<String>,
    /// All payments, less the refunds that were made or ordered.
    #[serde(rename = "paid")]
    pub paid: models::Money,
    /// When it is paid, and what a hold waits for.
    #[serde(rename = "payment")]
    pub payment: models::ReservationPayment,
    /// The open payment, or the first that succeeded.
    #[serde(rename = "payment_id", skip_serializing_if = "Option::is_none")]
    pub payment_id: Option<String>,
    /// The credit that staff has to pay out, because it came from payments that the bank cannot refund. Only for
    /// staff, and omitted if there is none.
    #[serde(rename = "payout_due", skip_serializing_if = "Option::is_none")]
    pub payout_due: Option<models::Money>,
    /// The promotion code whose discount the prices have.
    #[serde(rename = "promo_code", skip_serializing_if = "Option::is_none")]
    pub promo_code: Option<String>,
    /// The rate plan; for different rooms, of the first.
    #[serde(rename = "rate_plan_id")]
    pub rate_plan_id: String,
    /// The name of the rate plan at the time of booking.
    #[serde(rename = "rate_plan_name")]
    pub rate_plan_name: String,
    /// The booker's own reference.
    #[serde(rename = "reference", skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// The state of the refunds; absent if there are none. The refund of a no-show or an early departure is sent at
    /// the end of the hotel's day, because until then these can be undone.
    #[serde(rename = "refund", skip_serializing_if = "Option::is_none")]
    pub refund: Option<models::ReservationRefund>,
    /// The refund if the guest or partner cancelled it now.
    #[serde(rename = "refund_if_cancelled_now")]
    pub refund_if_cancelled_now: models::Money,
    /// Special requests.
    #[serde(rename = "requests", skip_serializing_if = "Option::is_none")]
    pub requests: Option<String>,
    /// The room type; for different rooms, of the first. See `stays`.
    #[serde(rename = "room_type_id")]
    pub room_type_id: String,
    /// The name of the room type at the time of booking.
    #[serde(rename = "room_type_name")]
    pub room_type_name: String,
    /// The number of rooms.
    #[serde(rename = "rooms")]
    pub rooms: i32,
    /// Where it was made: `website`, `front_desk`, `partner`, `import`, or the name of a channel.
    #[serde(rename = "source")]
    pub source: String,
    /// The status of a reservation in requests and responses.
    #[serde(rename = "status")]
    pub status: models::ReservationStatus,
    /// One for each room, and for each that was cancelled alone.
    #[serde(rename = "stays")]
    pub stays: Vec<models::ReservationStay>,
    /// Mandatory taxes and fees, of the nights and the extras.
    #[serde(rename = "taxes")]
    pub taxes: Vec<models::Tax>,
    /// The taxes that guests pay at the hotel. They are not part of the total. Omitted if there are none.
    #[serde(rename = "taxes_at_hotel", skip_serializing_if = "Option::is_none")]
    pub taxes_at_hotel: Option<Vec<models::TaxAtHotel>>,
    /// Whether it was made with a test bank, or at a demo hotel.
    #[serde(rename = "test")]
    pub test: bool,
    /// The hotel's time zone.
    #[serde(rename = "time_zone")]
    pub time_zone: String,
    /// The history.
    #[serde(rename = "timeline")]
    pub timeline: Vec<models::TimelineEntry>,
    /// The total price.
    #[serde(rename = "total")]
    pub total: models::Money,
    /// The refunds in the bank's dashboard that exceeded the payer's credit, until staff calls `explainRefund`. Only
    /// for staff, and omitted if there are none.
    #[serde(rename = "unexplained_refunds", skip_serializing_if = "Option::is_none")]
    pub unexplained_refunds: Option<Vec<models::UnexplainedRefund>>,
    /// When it was last changed.
    #[serde(rename = "updated_at")]
    pub updated_at: String,
    /// Only in the response to a check-in, a check-out or a portal's delivery that staff should look into.
    #[serde(rename = "warnings", skip_serializing_if = "Option::is_none")]
    pub warnings: Option<Vec<models::ReservationWarning>>,
}

/// How to cancel a reservation.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationCancel {
    /// The cancellation fee that the hotel keeps, at most the amount paid, or the price if the guest may pay later.
    /// Only for the hotel, which by default keeps nothing; guests and partners pay the fee that the policy sets.
    #[serde(rename = "fee", skip_serializing_if = "Option::is_none")]
    pub fee: Option<models::Money>,
    /// For the hotel: the refund to a card waits for the end of the business day, so that a mistake can be reinstated
    /// without it.
    #[serde(rename = "refund_at_day_end", skip_serializing_if = "Option::is_none")]
    pub refund_at_day_end: Option<bool>,
}

/// The guest, a partner, a portal or the hotel cancelled a reservation.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationCancelledEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::ReservationEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// How to change a stay.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationChange {
    /// The part of the difference that the hotel keeps if the new stay costs less. Only for the hotel, which by
    /// default keeps nothing.
    #[serde(rename = "fee", skip_serializing_if = "Option::is_none")]
    pub fee: Option<models::Money>,
    /// Only for the hotel, in place of `fee`: the guest pays the old price, and a fee or a discount makes up for the
    /// difference. Tourist taxes follow the new stay. It needs `refunds:write`.
    #[serde(rename = "keep_price", skip_serializing_if = "Option::is_none")]
    pub keep_price: Option<bool>,
    /// The sealed offer of the new stay, from `GET /v1/hotels/{hotel_id}/offers` with this `reservation_id`.
    #[serde(rename = "offer")]
    pub offer: String,
}

/// The terms of an early departure.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationCheckOut {
    /// The fee for the nights that are left, up to their price. 0 waives it. By default that of the cancellation
    /// policy.
    #[serde(rename = "fee", skip_serializing_if = "Option::is_none")]
    pub fee: Option<models::Money>,
    /// In place of `fee`: the guest pays for all nights, without the tourist taxes of those that are left. After the
    /// booked departure: the nights since cost nothing.
    #[serde(rename = "keep_price", skip_serializing_if = "Option::is_none")]
    pub keep_price: Option<bool>,
}

/// The guests of a reservation's first room have arrived.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationCheckedInEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::ReservationEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// The last stay of a reservation has ended.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationCheckedOutEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::ReservationEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// The room nights of one reservation in a period.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationCommission {
    /// Rounded so that the periods of a reservation add up to its commission in the journal.
    #[serde(rename = "commission")]
    pub commission: models::Balance,
    /// The rate that the reservation has stored.
    #[serde(rename = "commission_percent")]
    pub commission_percent: f64,
    /// The reservation.
    #[serde(rename = "reservation_id")]
    pub reservation_id: String,
    /// The number of room nights.
    #[serde(rename = "room_night_count")]
    pub room_night_count: i64,
    /// Their price without meals and taxes, and after discounts.
    #[serde(rename = "room_revenue")]
    pub room_revenue: models::Balance,
}

/// The company of a reservation.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationCompanyCreate {
    /// The company.
    #[serde(rename = "company_id")]
    pub company_id: String,
    /// The charges that go to its account; by default as for its other reservations.
    #[serde(rename = "pays", skip_serializing_if = "Option::is_none")]
    pub pays: Option<models::CompanyPays>,
}

/// The proof of a guest's email address, and the choice of a transfer.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationConfirm {
    /// Whether the guest pays the amount that is due now by bank transfer: see `payment.transfer_days` of the offer.
    /// The reservation then has a `payment.deposit`, and counts as unpaid for the limits until that has arrived.
    #[serde(rename = "by_transfer", skip_serializing_if = "Option::is_none")]
    pub by_transfer: Option<bool>,
    /// The six digits that the guest was mailed.
    #[serde(rename = "email_code", skip_serializing_if = "Option::is_none")]
    pub email_code: Option<String>,
}

/// A reservation became confirmed, also because a check-in, a no-show or a cancellation was undone.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationConfirmedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::ReservationEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// A reservation to create.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationCreate {
    /// When the guest plans to arrive, in the hotel's time: `22:30`. A time before noon is that of the next day.
    #[serde(rename = "arrival_time", skip_serializing_if = "Option::is_none")]
    pub arrival_time: Option<String>,
    /// Extras to book, in place of those in the offer. They are added to its total at the hotel's current prices.
    #[serde(rename = "extras", skip_serializing_if = "Option::is_none")]
    pub extras: Option<Vec<models::ExtraChoice>>,
    /// The guest of a new reservation.
    #[serde(rename = "guest")]
    pub guest: models::Guest,
    /// Who receives the invoice.
    #[serde(rename = "invoice_address", skip_serializing_if = "Option::is_none")]
    pub invoice_address: Option<models::InvoiceAddress>,
    /// A sealed offer, from `GET /v1/hotels/{hotel_id}/offers` without `reservation_id`. Required without `stays`.
    #[serde(rename = "offer", skip_serializing_if = "Option::is_none")]
    pub offer: Option<String>,
    /// Your own reference.
    #[serde(rename = "reference", skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// Special requests of the guest.
    #[serde(rename = "requests", skip_serializing_if = "Option::is_none")]
    pub requests: Option<String>,
    /// Your page to which the guest returns from the payment page at `payment.url`.
    #[serde(rename = "return_url", skip_serializing_if = "Option::is_none")]
    pub return_url: Option<String>,
    /// In place of `offer`: several offers of one hotel, whose dates leave no night out. All are booked, or none.
    #[serde(rename = "stays", skip_serializing_if = "Option::is_none")]
    pub stays: Option<Vec<models::StayCreate>>,
}

/// Rooms were held, or a booking came from a portal or an import. If it is not held, the event of its status
/// follows.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationCreatedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::ReservationEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// The object after the event.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationEventData {
    /// A reservation, without its guests.
    #[serde(rename = "object")]
    pub object: models::EventReservation,
}

/// A hold ended without payment.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationExpiredEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::ReservationEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// The details by which a guest identifies a booking.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationFind {
    /// The booking number: 8 letters and digits. Spaces, dashes and small letters are accepted.
    #[serde(rename = "booking_number")]
    pub booking_number: String,
    /// The mail address with which it was booked.
    #[serde(rename = "email")]
    pub email: String,
}

/// The guest of a reservation.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationGuest {
    /// The country of residence, if it is known.
    #[serde(rename = "country", skip_serializing_if = "Option::is_none")]
    pub country: Option<String>,
    /// The email address. Absent if staff booked for a guest without one, and after an erasure.
    #[serde(rename = "email", skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The language of mails and documents, a tag of BCP 47.
    #[serde(rename = "language", skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// The full name.
    #[serde(rename = "name")]
    pub name: String,
    /// The phone number, with country code.
    #[serde(rename = "phone", skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
}

/// A file of reservations, with the answers to the questions that it leaves open.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationImport {
    /// The heading of each column that is not recognised, such as `{"check_in": "Day"}`. An empty one leaves the
    /// column out.
    #[serde(rename = "columns", skip_serializing_if = "Option::is_none")]
    pub columns: Option<std::collections::HashMap<String, String>>,
    /// The file as text: headings and at most 2,000 rows, separated by commas, semicolons, tabs or bars.
    #[serde(rename = "csv", skip_serializing_if = "Option::is_none")]
    pub csv: Option<String>,
    /// The order in a date such as `01/02/2027`.
    #[serde(rename = "date_order", skip_serializing_if = "Option::is_none")]
    pub date_order: Option<models::DateOrder>,
    /// The sign before the decimals, which decides the meaning of `1,200`.
    #[serde(rename = "decimal_mark", skip_serializing_if = "Option::is_none")]
    pub decimal_mark: Option<models::DecimalMark>,
    /// The value of a column's empty or missing cells, such as `{"status": "confirmed"}`.
    #[serde(rename = "defaults", skip_serializing_if = "Option::is_none")]
    pub defaults: Option<std::collections::HashMap<String, String>>,
    /// In place of `csv`, the file in Base64: XLS, XLSX, or CSV in any common encoding.
    #[serde(rename = "file", skip_serializing_if = "Option::is_none")]
    pub file: Option<String>,
    /// The meaning of rows with the same number, dates and room type. `rooms`: each is a room. The others make one
    /// stay of them: `instalments` adds their prices and payments, `payments` adds only their payments, and `copies`
    /// adds nothing.
    #[serde(rename = "repeated_rows", skip_serializing_if = "Option::is_none")]
    pub repeated_rows: Option<models::RepeatedRows>,
    /// The meaning of each value that is not recognised, such as `{"status:firm": "confirmed"}`. `skip` leaves out
    /// the rows of a status or a room type, and any other value itself.
    #[serde(rename = "values", skip_serializing_if = "Option::is_none")]
    pub values: Option<std::collections::HashMap<String, String>>,
}

/// A reason why a file cannot be imported.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationImportError {
    /// The column; absent if the error is about the whole line.
    #[serde(rename = "column", skip_serializing_if = "Option::is_none")]
    pub column: Option<String>,
    /// The reason.
    #[serde(rename = "detail")]
    pub detail: String,
    /// The line of the file, from 1.
    #[serde(rename = "line")]
    pub line: i32,
    /// The member of the request that can settle it, such as `values` or `date_order`; absent if the file has to
    /// change.
    #[serde(rename = "settled_by", skip_serializing_if = "Option::is_none")]
    pub settled_by: Option<String>,
    /// The value that needs a meaning in `values`.
    #[serde(rename = "value", skip_serializing_if = "Option::is_none")]
    pub value: Option<String>,
}

/// An assumption about a file.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationImportGuess {
    /// The assumption, as a sentence.
    #[serde(rename = "detail")]
    pub detail: String,
    /// The lines of the file that it is about; empty for all.
    #[serde(rename = "line_numbers")]
    pub line_numbers: Vec<i64>,
}

/// What becomes of a line of a file.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationImportLine {
    /// The number of that reservation.
    #[serde(rename = "booking_number", skip_serializing_if = "Option::is_none")]
    pub booking_number: Option<String>,
    /// The line of the file, from 1. Lines count on through the worksheets that are read.
    #[serde(rename = "line")]
    pub line: i32,
    /// `new`, `known` (the hotel has it already), `title` (also a total), `skipped` (by `values`) or `error`.
    #[serde(rename = "outcome")]
    pub outcome: String,
    /// The line as a person finds it: `3`, or `3 (Q2)` if several worksheets are read.
    #[serde(rename = "place")]
    pub place: String,
    /// Its reservation; the first, if it becomes several. A new one has none until it is imported.
    #[serde(rename = "reservation_id", skip_serializing_if = "Option::is_none")]
    pub reservation_id: Option<String>,
}

/// The result of an import.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationImportResult {
    /// The number of valid reservations that are new.
    #[serde(rename = "created")]
    pub created: i32,
    /// The rows that cannot be imported.
    #[serde(rename = "errors")]
    pub errors: Vec<models::ReservationImportError>,
    /// The columns, values and notations that were recognised, and the rows and values that were left out.
    #[serde(rename = "guesses")]
    pub guesses: Vec<models::ReservationImportGuess>,
    /// Whether the rows were recorded: false for a dry run, and if there are `errors`.
    #[serde(rename = "imported")]
    pub imported: bool,
    /// What becomes of each line that has data.
    #[serde(rename = "line_results")]
    pub line_results: Vec<models::ReservationImportLine>,
    /// The lines whose stays have overbooked a night.
    #[serde(rename = "overbooked_lines")]
    pub overbooked_lines: Vec<i64>,
    /// The number of reservations that the hotel has already.
    #[serde(rename = "unchanged")]
    pub unchanged: i32,
    /// The headings of the columns that are not imported. `columns` can give them a meaning.
    #[serde(rename = "unread_columns")]
    pub unread_columns: Vec<String>,
    /// The assumptions to check before an import, such as that no column gives a name, a price or the amount paid.
    #[serde(rename = "warnings")]
    pub warnings: Vec<models::ReservationImportGuess>,
}

/// An email that staff has written.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationMessage {
    /// The recipient, unless their data was erased.
    #[serde(rename = "email", skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// Identifies it within the reservation.
    #[serde(rename = "id")]
    pub id: String,
    /// The number of the attached invoice or credit note.
    #[serde(rename = "invoice_number", skip_serializing_if = "Option::is_none")]
    pub invoice_number: Option<String>,
    /// Whether it has been sent.
    #[serde(rename = "status")]
    pub status: models::ReservationMessageStatus,
    /// The subject, if staff has written one.
    #[serde(rename = "subject", skip_serializing_if = "Option::is_none")]
    pub subject: Option<String>,
    /// Plain text.
    #[serde(rename = "text")]
    pub text: String,
}

/// An email with a text, an invoice or both.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationMessageCreate {
    /// The recipient. By default the payer of the invoice, or without an invoice the guest.
    #[serde(rename = "email", skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// An invoice or a credit note of the reservation, which is attached as PDF.
    #[serde(rename = "invoice_id", skip_serializing_if = "Option::is_none")]
    pub invoice_id: Option<String>,
    /// By default it names the booking or the invoice.
    #[serde(rename = "subject", skip_serializing_if = "Option::is_none")]
    pub subject: Option<String>,
    /// Plain text, with its own greeting. It can be empty if an invoice is attached.
    #[serde(rename = "text")]
    pub text: String,
}

crate::values::open_enum! {
    /// Whether the mail server has accepted an email. One that has `failed` is not tried again.
    ReservationMessageStatus {
        Queued = "queued",
        Sent = "sent",
        Failed = "failed",
    }
}

/// All stays of a reservation are no-shows.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationNoShowEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::ReservationEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// A note for colleagues.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationNote {
    /// When it was written.
    #[serde(rename = "at")]
    pub at: String,
    /// The user or client that wrote it.
    #[serde(rename = "by")]
    pub by: String,
    /// Identifies it within the reservation.
    #[serde(rename = "id")]
    pub id: String,
    /// The reservation.
    #[serde(rename = "reservation_id")]
    pub reservation_id: String,
    /// The note.
    #[serde(rename = "text")]
    pub text: String,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationNotePage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::ReservationNote>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::Reservation>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// When a reservation is paid. Whatever is charged neither now nor later is paid at the hotel.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationPayment {
    /// The next step of a hold. `payment` and `card`: create a payment, which is for 0 if it only saves the card.
    /// `confirmation` and `email_code`: confirm the reservation, the latter with the code that the guest was mailed.
    #[serde(rename = "awaits", skip_serializing_if = "Option::is_none")]
    pub awaits: Option<models::HoldStep>,
    /// The saved card, masked: `Visa •••• 4242`.
    #[serde(rename = "card", skip_serializing_if = "Option::is_none")]
    pub card: Option<String>,
    /// Present while a deposit that is due by a date is unpaid, until the arrival. After the confirmation it is a
    /// part of `due_now`.
    #[serde(rename = "deposit", skip_serializing_if = "Option::is_none")]
    pub deposit: Option<models::UnpaidDeposit>,
    /// The terms of its rate plan, or those that staff has chosen; for different rooms, the most that one of them
    /// asks for.
    #[serde(rename = "due")]
    pub due: models::PaymentDue,
    /// The amount that confirms a hold. Afterwards, the amount that is due by now and not paid.
    #[serde(rename = "due_now")]
    pub due_now: models::Money,
    /// The later charges of the saved card. Omitted if there are none.
    #[serde(rename = "later", skip_serializing_if = "Option::is_none")]
    pub later: Option<Vec<models::ScheduledCharge>>,
    /// Present while a payment link that the guest was mailed is unpaid.
    #[serde(rename = "open_request", skip_serializing_if = "Option::is_none")]
    pub open_request: Option<models::PaymentRequest>,
    /// The page on which the guest pays for the hold or gives a card, without an account. Present while the hold
    /// awaits `payment` or `card`, for its owner with `reservations:write` or `payments:write`. Give it to the guest
    /// only.
    #[serde(rename = "url", skip_serializing_if = "Option::is_none")]
    pub url: Option<String>,
}

/// The portal that has sold a stay. A later message or file with the same `channel` and `external_id` finds the
/// reservation.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationPortalCreate {
    /// The name of the portal, which becomes the reservation's `source`. `Booking.com` and `booking` are the same.
    #[serde(rename = "channel")]
    pub channel: String,
    /// The part of the rooms' price that the guest pays to the portal. By default it is unchanged, or 0. Another
    /// amount needs `refunds:write`.
    #[serde(rename = "collected", skip_serializing_if = "Option::is_none")]
    pub collected: Option<models::Money>,
    /// The portal's commission. By default it is unchanged, or 0. Another amount needs `refunds:write`.
    #[serde(rename = "commission", skip_serializing_if = "Option::is_none")]
    pub commission: Option<models::Money>,
    /// The booking's number at the portal. It is also the reservation's `reference`, unless that has its own.
    #[serde(rename = "external_id")]
    pub external_id: String,
}

/// A reservation in an export. All amounts are in the hotel's currency; those of nights and lines are minor
/// units.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationRecord {
    /// The planned time of arrival.
    #[serde(rename = "arrival_time", skip_serializing_if = "Option::is_none")]
    pub arrival_time: Option<String>,
    /// The charges besides the nights, with discounts and write-offs.
    #[serde(rename = "charges")]
    pub charges: Vec<models::RecordCharge>,
    /// The portal's commission.
    #[serde(rename = "commission", skip_serializing_if = "Option::is_none")]
    pub commission: Option<models::Money>,
    /// The name of the company that has booked.
    #[serde(rename = "company_name", skip_serializing_if = "Option::is_none")]
    pub company_name: Option<String>,
    /// When it was made.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The extras that were booked with the stay. Their charges are among `charges`.
    #[serde(rename = "extras", skip_serializing_if = "Option::is_none")]
    pub extras: Option<Vec<models::RecordExtra>>,
    /// The guest of a reservation in an export.
    #[serde(rename = "guest")]
    pub guest: models::RecordGuest,
    /// `rsv_…`.
    #[serde(rename = "id", skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    /// Its valid invoices, without those of companies.
    #[serde(rename = "invoices", skip_serializing_if = "Option::is_none")]
    pub invoices: Option<Vec<models::RecordInvoice>>,
    /// The notes of staff.
    #[serde(rename = "notes")]
    pub notes: Vec<models::RecordNote>,
    /// Payments and refunds.
    #[serde(rename = "payments")]
    pub payments: Vec<models::RecordPayment>,
    /// Present for a portal's booking.
    #[serde(rename = "portal", skip_serializing_if = "Option::is_none")]
    pub portal: Option<models::RecordPortal>,
    /// The booking number, or the id in the system that it came from.
    #[serde(rename = "reference")]
    pub reference: String,
    /// Special requests of the guest.
    #[serde(rename = "requests", skip_serializing_if = "Option::is_none")]
    pub requests: Option<String>,
    /// The guest's review, unless it was rejected.
    #[serde(rename = "review", skip_serializing_if = "Option::is_none")]
    pub review: Option<models::RecordReview>,
    /// Present if `source` is a portal, which can go on to change it.
    #[serde(rename = "revision", skip_serializing_if = "Option::is_none")]
    pub revision: Option<i64>,
    /// Where it was booked.
    #[serde(rename = "source")]
    pub source: String,
    /// Neither `held` nor `expired`.
    #[serde(rename = "status")]
    pub status: models::ReservationStatus,
    /// One for each room. Those that were cancelled alone come last.
    #[serde(rename = "stays")]
    pub stays: Vec<models::RecordStay>,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationRecordPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::ReservationRecord>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// The state of the refunds.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationRefund {
    /// The sum of the refunds with this `status`, in minor units.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The currency code (ISO 4217).
    #[serde(rename = "currency")]
    pub currency: String,
    /// The first of `failed`, `due_at_hotel`, `pending` and `succeeded` that a refund has. `due_at_hotel` is credit
    /// from payments that the hotel has taken itself, until staff refunds it. After a failure, see `attention` of the
    /// payment.
    #[serde(rename = "status")]
    pub status: String,
    /// The sum of all refunds, whatever their status is.
    #[serde(rename = "total")]
    pub total: models::Money,
}

crate::values::open_enum! {
    /// The status of a reservation in requests and responses.
    ReservationStatus {
        Held = "held",
        Confirmed = "confirmed",
        CheckedIn = "checked_in",
        CheckedOut = "checked_out",
        Expired = "expired",
        Cancelled = "cancelled",
        NoShow = "no_show",
    }
}

/// One room of a reservation.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationStay {
    /// The number of adults. The guests of an offer are spread evenly over its rooms.
    #[serde(rename = "adults")]
    pub adults: i32,
    /// The date of its first night.
    #[serde(rename = "check_in")]
    pub check_in: String,
    /// The day after its last night.
    #[serde(rename = "check_out")]
    pub check_out: String,
    /// The age of each child.
    #[serde(rename = "children")]
    pub children: Vec<i32>,
    /// The record of `guest_name` at the hotel, like `guest_id` of the reservation.
    #[serde(rename = "guest_id", skip_serializing_if = "Option::is_none")]
    pub guest_id: Option<String>,
    /// Who sleeps there, if that is not the guest who has booked.
    #[serde(rename = "guest_name", skip_serializing_if = "Option::is_none")]
    pub guest_name: Option<String>,
    /// `sty_…`. A change keeps the ids of the rooms that it keeps.
    #[serde(rename = "id")]
    pub id: String,
    /// Its nights; after an early departure, the nights stayed. A room that was cancelled alone has none.
    #[serde(rename = "nights")]
    pub nights: Vec<models::StayNight>,
    /// The name of the rate plan at the time of booking.
    #[serde(rename = "rate_plan_name")]
    pub rate_plan_name: String,
    /// The name of the room type at the time of booking.
    #[serde(rename = "room_type_name")]
    pub room_type_name: String,
    /// Its own status. That of the reservation follows from those of its stays.
    #[serde(rename = "status")]
    pub status: models::StayStatus,
}

/// The rooms to book.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationStaysCreate {
    /// A sealed offer, from `GET /v1/hotels/{hotel_id}/offers` without `reservation_id`. Required without `stays`.
    #[serde(rename = "offer", skip_serializing_if = "Option::is_none")]
    pub offer: Option<String>,
    /// In place of `offer`: several offers of one hotel, whose dates leave no night out. All are booked, or none.
    #[serde(rename = "stays", skip_serializing_if = "Option::is_none")]
    pub stays: Option<Vec<models::StayCreate>>,
}

/// Changes. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationUpdate {
    /// When the guest plans to arrive, in the hotel's time; null removes it.
    #[serde(rename = "arrival_time", skip_serializing_if = "Option::is_none")]
    pub arrival_time: Option<Option<String>>,
    /// Changes to the guest's details.
    #[serde(rename = "guest", skip_serializing_if = "Option::is_none")]
    pub guest: Option<models::GuestUpdate>,
    /// Who receives the invoice; null removes it. Once a payment has started it can only be added: alone, that is
    /// possible after the stay too, and a simplified invoice is then replaced when the day closes.
    #[serde(rename = "invoice_address", skip_serializing_if = "Option::is_none")]
    pub invoice_address: Option<Option<models::InvoiceAddressUpdate>>,
    /// Special requests; null removes them.
    #[serde(rename = "requests", skip_serializing_if = "Option::is_none")]
    pub requests: Option<Option<String>>,
    /// The names of the guests in these rooms. Other rooms are unchanged.
    #[serde(rename = "stays", skip_serializing_if = "Option::is_none")]
    pub stays: Option<Vec<models::StayUpdate>>,
}

/// Any other change of a reservation, such as guest details, an extended hold or a refund.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationUpdatedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::ReservationEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// A circumstance that did not prevent a request.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReservationWarning {
    /// Its kind.
    #[serde(rename = "code")]
    pub code: models::ReservationWarningCode,
}

crate::values::open_enum! {
    /// The kind of a warning.
    ReservationWarningCode {
        NoRoom = "no_room",
        RoomOccupied = "room_occupied",
        RoomDirty = "room_dirty",
        OpenBalance = "open_balance",
        Overbooked = "overbooked",
        OldRevision = "old_revision",
        NotApplied = "not_applied",
    }
}

/// The review of a stay.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Review {
    /// The hotel's answer. Omitted if there is no answer.
    #[serde(rename = "answer", skip_serializing_if = "Option::is_none")]
    pub answer: Option<models::ReviewAnswer>,
    /// The name under which the guest writes.
    #[serde(rename = "author")]
    pub author: String,
    /// The hotel.
    #[serde(rename = "hotel_id")]
    pub hotel_id: String,
    /// The name of the hotel.
    #[serde(rename = "hotel_name")]
    pub hotel_name: String,
    /// The id.
    #[serde(rename = "id")]
    pub id: String,
    /// Why it is not published. Only for rejected reviews.
    #[serde(rename = "rejected_because", skip_serializing_if = "Option::is_none")]
    pub rejected_because: Option<String>,
    /// How the guest rates the stay, from 1 to 10.
    #[serde(rename = "score")]
    pub score: i32,
    /// Whether it is published.
    #[serde(rename = "status")]
    pub status: models::ReviewStatus,
    /// The check-out date.
    #[serde(rename = "stayed_until")]
    pub stayed_until: String,
    /// The text. Omitted if the guest only rated the stay.
    #[serde(rename = "text", skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// The title. Omitted if there is none.
    #[serde(rename = "title", skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// When it was written.
    #[serde(rename = "written_at")]
    pub written_at: String,
}

/// A hotel's answer to a review.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReviewAnswer {
    /// When it was written.
    #[serde(rename = "at")]
    pub at: String,
    /// The text.
    #[serde(rename = "text")]
    pub text: String,
}

/// A hotel's answer to a review.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReviewAnswerUpdate {
    /// The text.
    #[serde(rename = "text")]
    pub text: String,
}

/// A review as the guest writes it.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReviewCreate {
    /// The name under which it is published.
    #[serde(rename = "author")]
    pub author: String,
    /// How the guest rates the stay, from 1 to 10.
    #[serde(rename = "score")]
    pub score: i32,
    /// Plain text, unless the guest only rates the stay.
    #[serde(rename = "text", skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// The title, if there is one.
    #[serde(rename = "title", skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReviewPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::Review>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// Why a review is not published.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReviewReject {
    /// The reason, which the guest can read.
    #[serde(rename = "reason")]
    pub reason: String,
}

crate::values::open_enum! {
    /// Whether a review is published.
    ReviewStatus {
        Pending = "pending",
        Published = "published",
        Rejected = "rejected",
    }
}

/// A numbered room on the hotel's business date.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Room {
    /// Whether new guests have it tonight.
    #[serde(rename = "arrival")]
    pub arrival: bool,
    /// A check-out and each night in the room make it `dirty`.
    #[serde(rename = "condition")]
    pub condition: models::RoomCondition,
    /// When the condition was last set.
    #[serde(rename = "condition_set_at")]
    pub condition_set_at: String,
    /// The user or client that last set it.
    #[serde(rename = "condition_set_by")]
    pub condition_set_by: String,
    /// Whether last night's guests leave it today, or have left it.
    #[serde(rename = "departure")]
    pub departure: bool,
    /// `rom_…`
    #[serde(rename = "id")]
    pub id: String,
    /// As on the door.
    #[serde(rename = "number")]
    pub number: String,
    /// Whether guests are checked in to it.
    #[serde(rename = "occupied")]
    pub occupied: bool,
    /// Its periods out of order, past ones included.
    #[serde(rename = "outages")]
    pub outages: Vec<models::RoomOutage>,
    /// The room type.
    #[serde(rename = "room_type_id")]
    pub room_type_id: String,
    /// Whether last night's guests stay tonight too.
    #[serde(rename = "stayover")]
    pub stayover: bool,
    /// When it was last changed, or its condition set.
    #[serde(rename = "updated_at")]
    pub updated_at: String,
}

/// The room for a stay.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RoomAssignment {
    /// The first night in this room, for a move during the stay. By default the first night that is not over.
    #[serde(rename = "from", skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// The room. One of another type is an upgrade at the same price.
    #[serde(rename = "room_id")]
    pub room_id: String,
}

/// The address of a room's own feed.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RoomCalendarLink {
    /// Secret: it needs no access token. A portal whose feed is read here must get that feed's `calendar_url`
    /// instead.
    #[serde(rename = "url")]
    pub url: String,
}

crate::values::open_enum! {
    /// The housekeeping state of a room.
    RoomCondition {
        Dirty = "dirty",
        Clean = "clean",
        Inspected = "inspected",
    }
}

/// A room's new condition.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RoomConditionUpdate {
    /// The housekeeping state of a room.
    #[serde(rename = "condition")]
    pub condition: models::RoomCondition,
}

/// A room to add.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RoomCreate {
    /// As on the door. Unique in the hotel.
    #[serde(rename = "number")]
    pub number: String,
    /// The room type. When it changes, the room's stays get other rooms, and its periods out of order end.
    #[serde(rename = "room_type_id")]
    pub room_type_id: String,
}

/// A numbered room was added.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RoomCreatedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::RoomEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// A numbered room was removed.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RoomDeletedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::RoomEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// The object after the event.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RoomEventData {
    /// A numbered room.
    #[serde(rename = "object")]
    pub object: models::EventRoom,
}

/// Something in a room that needs repair.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RoomFault {
    /// The user or client that reported it.
    #[serde(rename = "by")]
    pub by: String,
    /// When it was reported.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The description. It identifies the fault in its room.
    #[serde(rename = "description")]
    pub description: String,
    /// The room.
    #[serde(rename = "room_id")]
    pub room_id: String,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RoomFaultPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::RoomFault>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// Something in a room that needs repair.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RoomFaultReport {
    /// The description. It identifies the fault in its room.
    #[serde(rename = "description")]
    pub description: String,
}

/// A period in which a room is out of order.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RoomOutage {
    /// The user or client that entered it.
    #[serde(rename = "by")]
    pub by: String,
    /// The first night.
    #[serde(rename = "from")]
    pub from: String,
    /// Why, for colleagues.
    #[serde(rename = "reason")]
    pub reason: String,
    /// The last night, included.
    #[serde(rename = "to")]
    pub to: String,
}

/// A period in which a room is out of order.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RoomOutageCreate {
    /// The first night.
    #[serde(rename = "from")]
    pub from: String,
    /// Why, for colleagues.
    #[serde(rename = "reason")]
    pub reason: String,
    /// The last night, included.
    #[serde(rename = "to")]
    pub to: String,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RoomPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::Room>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// The new rooms of two stays. Both are named, so that a repeat does not swap them back.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RoomSwap {
    /// Its first night there. By default the first that is not over.
    #[serde(rename = "from", skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// Its first night there. By default the first that is not over.
    #[serde(rename = "other_from", skip_serializing_if = "Option::is_none")]
    pub other_from: Option<String>,
    /// The new room of the other stay.
    #[serde(rename = "other_room_id")]
    pub other_room_id: String,
    /// The stay that gives up that room.
    #[serde(rename = "other_stay_id")]
    pub other_stay_id: String,
    /// The new room of this stay.
    #[serde(rename = "room_id")]
    pub room_id: String,
}

/// A room type: rooms that are sold as equal.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RoomType {
    /// Identifiers such as `balcony`, sorted.
    #[serde(rename = "amenities", skip_serializing_if = "Option::is_none")]
    pub amenities: Option<Vec<String>>,
    /// One entry for each bed, sorted.
    #[serde(rename = "beds", skip_serializing_if = "Option::is_none")]
    pub beds: Option<Vec<models::Bed>>,
    /// So many children under 2 in a room do not count towards `sleeps`.
    #[serde(rename = "cots")]
    pub cots: i32,
    /// Plain text.
    #[serde(rename = "description", skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    /// The id.
    #[serde(rename = "id")]
    pub id: String,
    /// The name.
    #[serde(rename = "name")]
    pub name: String,
    /// HTTPS URLs of photos. Guests also get the paths of uploaded photos, which come first.
    #[serde(rename = "photos", skip_serializing_if = "Option::is_none")]
    pub photos: Option<Vec<String>>,
    /// The rate plans that can be booked.
    #[serde(rename = "rate_plans")]
    pub rate_plans: Vec<models::RatePlan>,
    /// The floor area in square metres. In a request, 0 removes it.
    #[serde(rename = "size_m2", skip_serializing_if = "Option::is_none")]
    pub size_m2: Option<i32>,
    /// The greatest number of guests in one room.
    #[serde(rename = "sleeps")]
    pub sleeps: i32,
}

/// The nights of a room type.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RoomTypeCalendar {
    /// One for each night.
    #[serde(rename = "nights")]
    pub nights: Vec<models::CalendarNight>,
    /// The room type.
    #[serde(rename = "room_type_id")]
    pub room_type_id: String,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RoomTypeCalendarPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::RoomTypeCalendar>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// Changes to the calendar of a room type, within 732 nights.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RoomTypeCalendarUpdate {
    /// The room type.
    #[serde(rename = "room_type_id")]
    pub room_type_id: String,
    /// Where they overlap, the later one applies.
    #[serde(rename = "updates")]
    pub updates: Vec<models::CalendarUpdate>,
}

/// Changes. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RoomUpdate {
    /// As on the door. Unique in the hotel.
    #[serde(rename = "number", skip_serializing_if = "Option::is_none")]
    pub number: Option<String>,
    /// The room type. When it changes, the room's stays get other rooms, and its periods out of order end.
    #[serde(rename = "room_type_id", skip_serializing_if = "Option::is_none")]
    pub room_type_id: Option<String>,
}

/// A room's number, type, condition or periods out of order changed.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RoomUpdatedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::RoomEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// The guests of a block.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RoomingList {
    /// A line of headings and at most 200 rows, separated by commas, semicolons or tabs; or only names, one on each
    /// line.
    #[serde(rename = "csv", skip_serializing_if = "Option::is_none")]
    pub csv: Option<String>,
    /// In place of `csv`, the file in Base64: XLS, XLSX, or CSV in any common encoding.
    #[serde(rename = "file", skip_serializing_if = "Option::is_none")]
    pub file: Option<String>,
}

/// The result of a rooming list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RoomingListResult {
    /// The number of valid rows.
    #[serde(rename = "created")]
    pub created: i32,
    /// The rows that cannot be booked.
    #[serde(rename = "errors")]
    pub errors: Vec<models::ReservationImportError>,
    /// The columns and the order of dates that were recognised, and the titles and totals that were left out.
    #[serde(rename = "guesses")]
    pub guesses: Vec<models::ReservationImportGuess>,
    /// Whether the rooms were booked: false for a dry run, and if there are `errors`.
    #[serde(rename = "imported")]
    pub imported: bool,
    /// The new reservations, in the order of the rows.
    #[serde(rename = "reservation_ids")]
    pub reservation_ids: Vec<String>,
    /// The headings of the columns that are not read.
    #[serde(rename = "unread_columns")]
    pub unread_columns: Vec<String>,
    /// The worksheets that are not read.
    #[serde(rename = "warnings")]
    pub warnings: Vec<models::ReservationImportGuess>,
}

/// Who pays new charges. A `guest` is the guest of each charge's stay.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct RoutingPayer {
    /// Of a `company`.
    #[serde(rename = "company_id", skip_serializing_if = "Option::is_none")]
    pub company_id: Option<String>,
    /// The lines of a `company` go to its account, and are no part of the reservation's balance.
    #[serde(rename = "kind")]
    pub kind: models::PayerKind,
}

/// A sale without a booking. It was charged and paid in one step.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Sale {
    /// The user or client that has made it.
    #[serde(rename = "by")]
    pub by: String,
    /// When it was made.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The business date.
    #[serde(rename = "date")]
    pub date: String,
    /// The items that were sold.
    #[serde(rename = "lines")]
    pub lines: Vec<models::SaleLine>,
    /// The money that was taken. It differs from `total` if cash was rounded.
    #[serde(rename = "paid")]
    pub paid: models::Money,
    /// The code of its payment method.
    #[serde(rename = "payment_method")]
    pub payment_method: String,
    /// Present once it is reversed.
    #[serde(rename = "reversal", skip_serializing_if = "Option::is_none")]
    pub reversal: Option<models::SaleReversal>,
    /// From 1, without gaps.
    #[serde(rename = "sale_number")]
    pub sale_number: i32,
    /// The taxes in its lines, by rate.
    #[serde(rename = "taxes")]
    pub taxes: Vec<models::FolioTax>,
    /// Whether the server's bank was one for tests.
    #[serde(rename = "test")]
    pub test: bool,
    /// The sum of its lines.
    #[serde(rename = "total")]
    pub total: models::Money,
    /// When it was made, or reversed.
    #[serde(rename = "updated_at")]
    pub updated_at: String,
}

/// A sale without a booking, with its payment.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct SaleCreate {
    /// The items that are sold.
    #[serde(rename = "lines")]
    pub lines: Vec<models::SaleLineCreate>,
    /// `cash`, `card_terminal`, `bank_transfer`, or the `id` of one of the hotel's `payment_methods`.
    #[serde(rename = "payment_method")]
    pub payment_method: String,
}

/// A sale without a booking was recorded.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct SaleCreatedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::SaleEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// The object after the event.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct SaleEventData {
    /// A sale without a booking.
    #[serde(rename = "object")]
    pub object: models::EventSale,
}

/// A line of a sale.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct SaleLine {
    /// The price of all of them with their tax, in minor units.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The text on the receipt.
    #[serde(rename = "description")]
    pub description: String,
    /// The article or extra, if it is from the price list.
    #[serde(rename = "extra_id", skip_serializing_if = "Option::is_none")]
    pub extra_id: Option<String>,
    /// Of a gift voucher or a tip, which is no revenue.
    #[serde(rename = "liability", skip_serializing_if = "Option::is_none")]
    pub liability: Option<models::Liability>,
    /// How many.
    #[serde(rename = "quantity")]
    pub quantity: i32,
    /// The taxes in `amount`.
    #[serde(rename = "taxes")]
    pub taxes: Vec<models::FolioTax>,
}

/// An article or an extra with `extra_id`, or else a line with `description`, `unit_amount` and `tax_percent`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct SaleLineCreate {
    /// The text on the receipt. An erasure keeps it, so it must not name a guest.
    #[serde(rename = "description", skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    /// One of the hotel's articles or extras, at its present price and with its tax.
    #[serde(rename = "extra_id", skip_serializing_if = "Option::is_none")]
    pub extra_id: Option<String>,
    /// How many; 1 by default.
    #[serde(rename = "quantity", skip_serializing_if = "Option::is_none")]
    pub quantity: Option<i32>,
    /// The rate of the tax in `unit_amount`: 0, or that of a VAT or sales tax in the hotel's `taxes`.
    #[serde(rename = "tax_percent", skip_serializing_if = "Option::is_none")]
    pub tax_percent: Option<f64>,
    /// The price of one with its tax, in minor units. With `extra_id`, only for an article that is a `liability`.
    #[serde(rename = "unit_amount", skip_serializing_if = "Option::is_none")]
    pub unit_amount: Option<i64>,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct SalePage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::Sale>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// The reversal of a sale and its payment.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct SaleReversal {
    /// The user or client that has made it.
    #[serde(rename = "by")]
    pub by: String,
    /// When it was made.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The business date.
    #[serde(rename = "date")]
    pub date: String,
    /// The text that staff has given.
    #[serde(rename = "reason")]
    pub reason: String,
}

/// Why a sale is reversed.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct SaleReverse {
    /// An erasure keeps it, so it must not name a guest.
    #[serde(rename = "reason")]
    pub reason: String,
}

/// A sale without a booking was reversed.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct SaleReversedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::SaleEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// A charge of the saved card.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct SavedCardCharge {
    /// A part of the balance, in minor units. By default as much of `payment.now` as the guest has agreed to.
    #[serde(rename = "amount", skip_serializing_if = "Option::is_none")]
    pub amount: Option<i64>,
}

/// A later charge of the saved card. Without a card, the guest is mailed a payment link then.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ScheduledCharge {
    /// The amount, in minor units.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// When it is due.
    #[serde(rename = "at")]
    pub at: String,
    /// The currency code (ISO 4217).
    #[serde(rename = "currency")]
    pub currency: String,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct SearchHotelsParams {
    /// The id of a city (`cty_…`) or a region (`rgn_…`), or a whole name: the most likely place of that name. Any
    /// other text selects none; the problem has the likely places as `candidates`. Either `city` or `near` is
    /// required.
    #[serde(rename = "city", skip_serializing_if = "Option::is_none")]
    pub city: Option<String>,
    /// A point to search around, as latitude and longitude: `46.02,7.75`. The nearest hotels are recommended.
    #[serde(rename = "near", skip_serializing_if = "Option::is_none")]
    pub near: Option<String>,
    /// The radius around `near`, in kilometres. The default is 25.
    #[serde(rename = "radius_km", skip_serializing_if = "Option::is_none")]
    pub radius_km: Option<f64>,
    /// The check-in date. Requires `check_out`.
    #[serde(rename = "check_in", skip_serializing_if = "Option::is_none")]
    pub check_in: Option<String>,
    /// The check-out date, at most 60 nights after `check_in`.
    #[serde(rename = "check_out", skip_serializing_if = "Option::is_none")]
    pub check_out: Option<String>,
    /// The number of guests in all rooms, with the children; at least one for each room. If omitted, two, or one for
    /// each room if there are more rooms.
    #[serde(rename = "guests", skip_serializing_if = "Option::is_none")]
    pub guests: Option<i32>,
    /// In place of `guests`: the number of adults, to which the `children` are added.
    #[serde(rename = "adults", skip_serializing_if = "Option::is_none")]
    pub adults: Option<i32>,
    /// The age of each child among the guests, separated by commas: `4,9`. Tourist taxes can depend on it.
    #[serde(rename = "children", skip_serializing_if = "Option::is_none")]
    pub children: Option<String>,
    /// The number of rooms, all of one room type.
    #[serde(rename = "rooms", skip_serializing_if = "Option::is_none")]
    pub rooms: Option<i32>,
    /// The lowest total, in minor units of the hotel's currency: `20050` for 200.50 EUR. Without dates, the lowest
    /// price of a night.
    #[serde(rename = "min_price", skip_serializing_if = "Option::is_none")]
    pub min_price: Option<i64>,
    /// The highest total, in minor units of the hotel's currency: `20050` for 200.50 EUR. Without dates, the highest
    /// price of a night.
    #[serde(rename = "max_price", skip_serializing_if = "Option::is_none")]
    pub max_price: Option<i64>,
    /// The accepted numbers of stars, separated by commas, such as `4,5`.
    #[serde(rename = "stars", skip_serializing_if = "Option::is_none")]
    pub stars: Option<String>,
    /// The required amenities, separated by commas, such as `wifi,pool`.
    #[serde(rename = "amenities", skip_serializing_if = "Option::is_none")]
    pub amenities: Option<String>,
    /// Whether only offers are considered whose cancellation is free until a later time than now. Without dates,
    /// hotels with such a rate plan are returned.
    #[serde(rename = "free_cancellation", skip_serializing_if = "Option::is_none")]
    pub free_cancellation: Option<bool>,
    /// Whether the response has `count`, the number of hotels on all pages.
    #[serde(rename = "count", skip_serializing_if = "Option::is_none")]
    pub count: Option<bool>,
    /// The sort order. The default is `recommended`.
    #[serde(rename = "sort", skip_serializing_if = "Option::is_none")]
    pub sort: Option<models::HotelSort>,
    /// The maximum number of items of the page.
    #[serde(rename = "limit", skip_serializing_if = "Option::is_none")]
    pub limit: Option<i32>,
    /// The `next_cursor` of the previous page. Valid for the same filters and order only.
    #[serde(rename = "cursor", skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// A period of a season, for which rate plans can have prices.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Season {
    /// Guests do not see it.
    #[serde(rename = "name")]
    pub name: String,
    /// The first day or night.
    #[serde(rename = "valid_from", skip_serializing_if = "Option::is_none")]
    pub valid_from: Option<String>,
    /// The last day or night.
    #[serde(rename = "valid_until", skip_serializing_if = "Option::is_none")]
    pub valid_until: Option<String>,
    /// Only these days of the week, or the nights that begin on them. Absent: all.
    #[serde(rename = "weekdays", skip_serializing_if = "Option::is_none")]
    pub weekdays: Option<Vec<models::Weekday>>,
}

/// Price factors in thousandths, by month and by weekday. The price of a night is the product of both with the
/// rate plan's amount, rounded half up to a minor unit. Prices in the calendar override it.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct SeasonFactors {
    /// From January.
    #[serde(rename = "month_factors")]
    pub month_factors: Vec<i32>,
    /// From Monday.
    #[serde(rename = "weekday_factors")]
    pub weekday_factors: Vec<i32>,
}

/// Changes. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct SeasonFactorsUpdate {
    /// From January.
    #[serde(rename = "month_factors", skip_serializing_if = "Option::is_none")]
    pub month_factors: Option<Vec<i32>>,
    /// From Monday.
    #[serde(rename = "weekday_factors", skip_serializing_if = "Option::is_none")]
    pub weekday_factors: Option<Vec<i32>>,
}

/// A price that replaces a rate plan's `amount` and the room type's season factors on some nights.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct SeasonalAmount {
    /// The price of a room for a night, in minor units.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The name of one of the hotel's `seasons`, in place of dates and weekdays.
    #[serde(rename = "season_name", skip_serializing_if = "Option::is_none")]
    pub season_name: Option<String>,
    /// The first day or night.
    #[serde(rename = "valid_from", skip_serializing_if = "Option::is_none")]
    pub valid_from: Option<String>,
    /// The last day or night.
    #[serde(rename = "valid_until", skip_serializing_if = "Option::is_none")]
    pub valid_until: Option<String>,
    /// Only these days of the week, or the nights that begin on them. Absent: all.
    #[serde(rename = "weekdays", skip_serializing_if = "Option::is_none")]
    pub weekdays: Option<Vec<models::Weekday>>,
}

/// The account whose two-step verification is turned off.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct SecondFactorReset {
    /// The account's email address
    #[serde(rename = "email")]
    pub email: String,
}

/// An entry of the security log. It has ids and amounts only, and no names or addresses.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct SecurityEntry {
    /// The id of the user or OAuth client who acted, or `svc:…` for a service. Absent for failed sign-ins.
    #[serde(rename = "actor", skip_serializing_if = "Option::is_none")]
    pub actor: Option<String>,
    /// The amount that was charged, given back, paid out or taken off a price, in minor units
    #[serde(rename = "amount", skip_serializing_if = "Option::is_none")]
    pub amount: Option<i64>,
    /// The backup, if a node keeps it
    #[serde(rename = "backup_id", skip_serializing_if = "Option::is_none")]
    pub backup_id: Option<String>,
    /// The OAuth client that it concerns; for a sign-in, the app or the website
    #[serde(rename = "client_id", skip_serializing_if = "Option::is_none")]
    pub client_id: Option<String>,
    /// When it happened
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The currency of `amount` (ISO 4217)
    #[serde(rename = "currency", skip_serializing_if = "Option::is_none")]
    pub currency: Option<String>,
    /// The release before an upgrade
    #[serde(rename = "from_release", skip_serializing_if = "Option::is_none")]
    pub from_release: Option<String>,
    /// The hotel of a role, an invitation, an export, bank details, or money
    #[serde(rename = "hotel_id", skip_serializing_if = "Option::is_none")]
    pub hotel_id: Option<String>,
    /// `log_…`. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// The action, such as `sign_in.failed`. More kinds will be added.
    #[serde(rename = "kind")]
    pub kind: String,
    /// How often it happened: failed sign-ins of one account within ten minutes share an entry, and so do one
    /// person's `mails.sent`.
    #[serde(rename = "occurrences")]
    pub occurrences: i64,
    /// The payment of a refund, or of a charge of a saved card
    #[serde(rename = "payment_id", skip_serializing_if = "Option::is_none")]
    pub payment_id: Option<String>,
    /// The number of people whose contact details or identity documents were read until this entry. Further reads
    /// within ten minutes, or by a client within a day, have no entry.
    #[serde(rename = "person_count", skip_serializing_if = "Option::is_none")]
    pub person_count: Option<i64>,
    /// The refund
    #[serde(rename = "refund_id", skip_serializing_if = "Option::is_none")]
    pub refund_id: Option<String>,
    /// The reservation that it concerns; for an export or an erasure, the person's latest at the hotel
    #[serde(rename = "reservation_id", skip_serializing_if = "Option::is_none")]
    pub reservation_id: Option<String>,
    /// The role that was granted, revoked or offered
    #[serde(rename = "role", skip_serializing_if = "Option::is_none")]
    pub role: Option<String>,
    /// The release after it
    #[serde(rename = "to_release", skip_serializing_if = "Option::is_none")]
    pub to_release: Option<String>,
    /// The account that it concerns
    #[serde(rename = "user_id", skip_serializing_if = "Option::is_none")]
    pub user_id: Option<String>,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct SecurityEntryPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::SecurityEntry>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// A request to move a replica, or the leadership, of each group of a service.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ServiceMove {
    /// The node that they leave; chosen for each group if absent
    #[serde(rename = "from_node", skip_serializing_if = "Option::is_none")]
    pub from_node: Option<String>,
    /// Whether only leadership moves
    #[serde(rename = "leader_only", skip_serializing_if = "Option::is_none")]
    pub leader_only: Option<bool>,
    /// The node that takes the replicas or leaderships
    #[serde(rename = "to_node")]
    pub to_node: String,
}

/// The moves of a service's groups.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ServiceMoveResult {
    /// The moves that were created; empty if no group has to move
    #[serde(rename = "moves")]
    pub moves: Vec<models::ReplicaMove>,
}

/// A request to place a service.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ServicePlace {
    /// Whether all other services leave these nodes
    #[serde(rename = "alone", skip_serializing_if = "Option::is_none")]
    pub alone: Option<bool>,
    /// Whether groups may lose their last spare replica
    #[serde(rename = "force", skip_serializing_if = "Option::is_none")]
    pub force: Option<bool>,
    /// The only nodes that may have its replicas; empty to allow any node again
    #[serde(rename = "node_names")]
    pub node_names: Vec<String>,
}

/// The nodes that an operator has chosen for a service.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ServicePlacement {
    /// Whether no other service may be on these nodes
    #[serde(rename = "alone")]
    pub alone: bool,
    /// Whether the replicas are where it requires; `false` while some have yet to move
    #[serde(rename = "met")]
    pub met: bool,
    /// The only nodes that may have its replicas, sorted; any node if empty
    #[serde(rename = "node_names")]
    pub node_names: Vec<String>,
    /// `pdf`
    #[serde(rename = "service")]
    pub service: String,
}

/// The result of placing a service, or of a dry run.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ServicePlacementChange {
    /// Groups that are left without a spare replica. If there are any, the operation needs `force`
    #[serde(rename = "at_risk")]
    pub at_risk: Vec<models::GroupAtRisk>,
    /// Whether this is a dry run: nothing was changed
    #[serde(rename = "dry_run")]
    pub dry_run: bool,
    /// The moves that start at once, also those of other services
    #[serde(rename = "plan")]
    pub plan: Vec<models::PlannedMove>,
    /// The earlier placement. To undo the change, send its `node_names` and `alone`
    #[serde(rename = "previous_placement")]
    pub previous_placement: models::ServicePlacement,
    /// Replicas that violate a placement rule and cannot move yet, because their group is moving or lacks a majority
    #[serde(rename = "violates_placement")]
    pub violates_placement: Vec<models::PlacementViolation>,
}

/// A program's rules of a service.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ServiceRules {
    /// The numbers of the engine's rules and of the service's: `1.2`
    #[serde(rename = "rules")]
    pub rules: String,
    /// `reservations`
    #[serde(rename = "service")]
    pub service: String,
}

/// The settings of a service.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ServiceSettings {
    /// Never on the same node as one of these services
    #[serde(rename = "never_with")]
    pub never_with: Vec<String>,
    /// Only on nodes with one of these labels; on any node if empty
    #[serde(rename = "only_on")]
    pub only_on: Vec<String>,
    /// Replicas of each of its groups, if there are enough nodes
    #[serde(rename = "replica_count")]
    pub replica_count: i32,
    /// `reservations`
    #[serde(rename = "service")]
    pub service: String,
    /// Number of shards; fixed when the cluster was created
    #[serde(rename = "shards")]
    pub shards: i32,
}

/// New settings of a service. Omitted fields are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ServiceSettingsUpdate {
    /// Never on the same node as one of these services
    #[serde(rename = "never_with", skip_serializing_if = "Option::is_none")]
    pub never_with: Option<Vec<String>>,
    /// Only on nodes with one of these labels; on any node if empty
    #[serde(rename = "only_on", skip_serializing_if = "Option::is_none")]
    pub only_on: Option<Vec<String>>,
    /// Replicas of each of its groups: 1, 3, 5 or 7
    #[serde(rename = "replica_count", skip_serializing_if = "Option::is_none")]
    pub replica_count: Option<i32>,
    /// `reservations`
    #[serde(rename = "service")]
    pub service: String,
    /// Number of shards: cannot change; a different value is refused
    #[serde(rename = "shards", skip_serializing_if = "Option::is_none")]
    pub shards: Option<i32>,
}

/// A session: a browser that is signed in, or an app that has access.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Session {
    /// The browser, as it describes itself: `Firefox on Linux`.
    #[serde(rename = "browser", skip_serializing_if = "Option::is_none")]
    pub browser: Option<String>,
    /// The client to which the session belongs; `ui` for the website.
    #[serde(rename = "client_id")]
    pub client_id: String,
    /// The name of the client. Absent for the website.
    #[serde(rename = "client_name", skip_serializing_if = "Option::is_none")]
    pub client_name: Option<String>,
    /// Whether the access token of the request belongs to this session.
    #[serde(rename = "current")]
    pub current: bool,
    /// When the session ends unless it is renewed.
    #[serde(rename = "expires_at")]
    pub expires_at: String,
    /// `ses_…`
    #[serde(rename = "id")]
    pub id: String,
    /// When the session was last renewed. Clients that are in use renew it at least once a day.
    #[serde(rename = "refreshed_at")]
    pub refreshed_at: String,
    /// The scopes of its access tokens, separated by spaces.
    #[serde(rename = "scope")]
    pub scope: String,
    /// When the user signed in.
    #[serde(rename = "started_at")]
    pub started_at: String,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct SessionPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::Session>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct SetCalendarParams {
    /// If true, nothing changes: the response is the result that the update would have
    #[serde(rename = "dry_run", skip_serializing_if = "Option::is_none")]
    pub dry_run: Option<bool>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct SetHotelCalendarParams {
    /// If true, nothing changes: the response is the result that the update would have
    #[serde(rename = "dry_run", skip_serializing_if = "Option::is_none")]
    pub dry_run: Option<bool>,
}

/// A setting that changes.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct SettingChange {
    /// The new value
    #[serde(rename = "new_value")]
    pub new_value: String,
    /// The old value
    #[serde(rename = "old_value")]
    pub old_value: String,
    /// `services.pdf.replicas`
    #[serde(rename = "setting")]
    pub setting: String,
}

crate::values::open_enum! {
    /// A person's sex, as in their document. Passports show `unspecified` as X.
    Sex {
        Female = "female",
        Male = "male",
        Unspecified = "unspecified",
    }
}

/// A key that signs tokens.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct SigningKey {
    /// When the key starts to sign.
    #[serde(rename = "active_from")]
    pub active_from: String,
    /// The key's id, which is in tokens: `k4.pid.…` for access tokens, a thumbprint for ID tokens.
    #[serde(rename = "id")]
    pub id: String,
    /// The kind of token that the key signs.
    #[serde(rename = "purpose")]
    pub purpose: models::SigningKeyPurpose,
    /// When the key stops to sign.
    #[serde(rename = "retired_at", skip_serializing_if = "Option::is_none")]
    pub retired_at: Option<String>,
    /// Where the key is in its life.
    #[serde(rename = "state")]
    pub state: models::KeyState,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct SigningKeyPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::SigningKey>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

crate::values::open_enum! {
    /// The kind of token that a key signs.
    SigningKeyPurpose {
        AccessToken = "access_token",
        IdToken = "id_token",
    }
}

/// The staff of a hotel.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Staff {
    /// Invitations that are not accepted yet
    #[serde(rename = "invitations")]
    pub invitations: Vec<models::Invitation>,
    /// By name, without administrators and the staff of all hotels
    #[serde(rename = "members")]
    pub members: Vec<models::StaffMember>,
    /// The names of the authors of postings, also of those who have left
    #[serde(rename = "names")]
    pub names: Vec<models::StaffName>,
}

/// A member of staff.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct StaffMember {
    /// The email address
    #[serde(rename = "email")]
    pub email: String,
    /// The name that the hotel keeps
    #[serde(rename = "name")]
    pub name: String,
    /// The role of a member of staff at a hotel.
    #[serde(rename = "role")]
    pub role: models::StaffRole,
    /// Whether two-step verification is on
    #[serde(rename = "two_step")]
    pub two_step: bool,
    /// The user
    #[serde(rename = "user_id")]
    pub user_id: String,
}

/// The new role of a member of staff.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct StaffMemberUpdate {
    /// The role of a member of staff at a hotel.
    #[serde(rename = "role")]
    pub role: models::StaffRole,
}

/// The name that a hotel keeps for a colleague.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct StaffName {
    /// The name
    #[serde(rename = "name")]
    pub name: String,
    /// The user, as in the member `by` of postings
    #[serde(rename = "user_id")]
    pub user_id: String,
}

/// The new name of a colleague.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct StaffNameCreate {
    /// The name
    #[serde(rename = "name")]
    pub name: String,
}

crate::values::open_enum! {
    /// The role of a member of staff at a hotel.
    StaffRole {
        Manager = "manager",
        Receptionist = "receptionist",
        RevenueManager = "revenue_manager",
        Housekeeper = "housekeeper",
    }
}

/// How to cancel one room.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct StayCancel {
    /// The cancellation fee that the hotel keeps. Only for the hotel, which by default keeps nothing; guests and
    /// partners pay the fee that the room's policy sets.
    #[serde(rename = "fee", skip_serializing_if = "Option::is_none")]
    pub fee: Option<models::Money>,
    /// As for `cancelReservation`.
    #[serde(rename = "refund_at_day_end", skip_serializing_if = "Option::is_none")]
    pub refund_at_day_end: Option<bool>,
}

/// A stay was cancelled alone, or with its reservation while it was in house or had a door.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct StayCancelledEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::StayEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// A change of the stay, and its cost.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct StayChange {
    /// The check-in date of the new stay.
    #[serde(rename = "check_in")]
    pub check_in: String,
    /// The check-out date of the new stay.
    #[serde(rename = "check_out")]
    pub check_out: String,
    /// The discounts that lapse with the nights that are given up. They are deducted from the refund.
    #[serde(rename = "discount_used", skip_serializing_if = "Option::is_none")]
    pub discount_used: Option<models::Money>,
    /// The amount that is still due afterwards, without `taxes_at_hotel`. The reservation's `payment` tells when.
    #[serde(rename = "due_at_hotel", skip_serializing_if = "Option::is_none")]
    pub due_at_hotel: Option<models::Money>,
    /// The part of the difference that the hotel keeps: the fee of the rate plan for the released nights.
    #[serde(rename = "fee", skip_serializing_if = "Option::is_none")]
    pub fee: Option<models::Money>,
    /// The number of guests.
    #[serde(rename = "guests")]
    pub guests: i32,
    /// Until when it has to be paid. Then the reservation stays as it was.
    #[serde(rename = "hold_expires_at", skip_serializing_if = "Option::is_none")]
    pub hold_expires_at: Option<String>,
    /// The amount due for the change to take effect: `POST /v1/payments` with the reservation. 0 for a hold, of which
    /// the new total has to be paid.
    #[serde(rename = "payable")]
    pub payable: models::Money,
    /// The name of the rate plan.
    #[serde(rename = "rate_plan_name")]
    pub rate_plan_name: String,
    /// The amount refunded to the guest.
    #[serde(rename = "refundable")]
    pub refundable: models::Money,
    /// The name of the room type.
    #[serde(rename = "room_type_name")]
    pub room_type_name: String,
    /// The number of rooms.
    #[serde(rename = "rooms")]
    pub rooms: i32,
    /// `preview` for a dry run; `awaiting_payment` while the rooms of both stays are held; `done` when the
    /// reservation has the new stay.
    #[serde(rename = "status")]
    pub status: models::StayChangeStatus,
    /// The total of the new stay.
    #[serde(rename = "total")]
    pub total: models::Money,
    /// The total of the stay before the change.
    #[serde(rename = "total_before")]
    pub total_before: models::Money,
}

crate::values::open_enum! {
    /// How far a change is.
    StayChangeStatus {
        Preview = "preview",
        AwaitingPayment = "awaiting_payment",
        Done = "done",
    }
}

/// The guests of a room have arrived, or their check-out was undone.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct StayCheckedInEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::StayEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// The guests of a room have left.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct StayCheckedOutEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::StayEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// An offer to book together with others.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct StayCreate {
    /// Who sleeps in its room, or in the first of its rooms.
    #[serde(rename = "guest_name", skip_serializing_if = "Option::is_none")]
    pub guest_name: Option<String>,
    /// The sealed offer.
    #[serde(rename = "offer")]
    pub offer: String,
}

/// A discount on all nights of a long stay.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct StayDiscount {
    /// The fewest nights.
    #[serde(rename = "min_stay")]
    pub min_stay: i32,
    /// The discount.
    #[serde(rename = "percent")]
    pub percent: f64,
}

/// The object after the event.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct StayEventData {
    /// One room of a reservation, with its doors, and without its guests and amounts.
    #[serde(rename = "object")]
    pub object: models::EventStay,
}

/// A night in one room.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct StayNight {
    /// The price of the room, in minor units, without the taxes that are added.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The date on which it begins.
    #[serde(rename = "date")]
    pub date: String,
    /// The rate plan.
    #[serde(rename = "rate_plan_id")]
    pub rate_plan_id: String,
    /// The numbered room, once staff has chosen it or the guest has arrived. Partners do not get it.
    #[serde(rename = "room_id", skip_serializing_if = "Option::is_none")]
    pub room_id: Option<String>,
    /// The room type.
    #[serde(rename = "room_type_id")]
    pub room_type_id: String,
}

/// The guests of a room have not come.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct StayNoShowEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::StayEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// Limits on the stays of a rate plan that begin on some days, or for `closed_to_departure`, end on them.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct StayRestriction {
    /// Whether no stay can begin on these days.
    #[serde(rename = "closed_to_arrival", skip_serializing_if = "Option::is_none")]
    pub closed_to_arrival: Option<bool>,
    /// Whether no stay can end on these days.
    #[serde(rename = "closed_to_departure", skip_serializing_if = "Option::is_none")]
    pub closed_to_departure: Option<bool>,
    /// The most nights.
    #[serde(rename = "max_stay", skip_serializing_if = "Option::is_none")]
    pub max_stay: Option<i32>,
    /// The fewest nights.
    #[serde(rename = "min_stay", skip_serializing_if = "Option::is_none")]
    pub min_stay: Option<i32>,
    /// The first day or night.
    #[serde(rename = "valid_from", skip_serializing_if = "Option::is_none")]
    pub valid_from: Option<String>,
    /// The last day or night.
    #[serde(rename = "valid_until", skip_serializing_if = "Option::is_none")]
    pub valid_until: Option<String>,
    /// Only these days of the week, or the nights that begin on them. Absent: all.
    #[serde(rename = "weekdays", skip_serializing_if = "Option::is_none")]
    pub weekdays: Option<Vec<models::Weekday>>,
}

crate::values::open_enum! {
    /// The status of a stay. It is `expected` from the hold on, and `cancelled` if it was cancelled alone or with its
    /// reservation, or its hold has expired.
    StayStatus {
        Expected = "expected",
        InHouse = "in_house",
        Departed = "departed",
        Cancelled = "cancelled",
        NoShow = "no_show",
    }
}

/// A change to one room.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct StayUpdate {
    /// Who sleeps there; null removes the name.
    #[serde(rename = "guest_name", skip_serializing_if = "Option::is_none")]
    pub guest_name: Option<Option<String>>,
    /// The id of the stay.
    #[serde(rename = "id")]
    pub id: String,
}

/// The doors of a stay changed, the day of a planned move began, or the stay is expected again.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct StayUpdatedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::StayEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// A Stripe account of a hotel.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct StripeAccount {
    /// When it was replaced or removed.
    #[serde(rename = "ended_at", skip_serializing_if = "Option::is_none")]
    pub ended_at: Option<String>,
    /// Why the last comparison failed, or `account_refused` if the account cannot charge. After a 401, the account
    /// needs new keys.
    #[serde(rename = "error", skip_serializing_if = "Option::is_none")]
    pub error: Option<String>,
    /// Whether the signing secret of that endpoint was entered. Until then, its events are refused.
    #[serde(rename = "has_webhook_secret")]
    pub has_webhook_secret: bool,
    /// Stripe's id of the account.
    #[serde(rename = "id")]
    pub id: String,
    /// The key for card forms.
    #[serde(rename = "publishable_key")]
    pub publishable_key: String,
    /// When its payments were last compared with Stripe.
    #[serde(rename = "reconciled_at", skip_serializing_if = "Option::is_none")]
    pub reconciled_at: Option<String>,
    /// The address of the endpoint to add at Stripe.
    #[serde(rename = "webhook_url")]
    pub webhook_url: String,
}

/// The keys of a Stripe account, its webhook secret, or both.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct StripeAccountUpdate {
    /// Whether the keys are only for the account's earlier payments. New payments then go where they went before.
    #[serde(rename = "only_earlier_payments", skip_serializing_if = "Option::is_none")]
    pub only_earlier_payments: Option<bool>,
    /// The publishable key of the same account.
    #[serde(rename = "publishable_key", skip_serializing_if = "Option::is_none")]
    pub publishable_key: Option<String>,
    /// The secret or a restricted key, in the server's mode. Without both keys, those of the current account stay.
    #[serde(rename = "secret_key", skip_serializing_if = "Option::is_none")]
    pub secret_key: Option<String>,
    /// The signing secret of the endpoint at the account's `webhook_url`. Without it, the stored one stays.
    #[serde(rename = "webhook_secret", skip_serializing_if = "Option::is_none")]
    pub webhook_secret: Option<String>,
}

/// The Stripe accounts of a hotel, without their secrets.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct StripeAccounts {
    /// The account that new payments go to. Absent if they go to the server's.
    #[serde(rename = "current_account", skip_serializing_if = "Option::is_none")]
    pub current_account: Option<models::StripeAccount>,
    /// Those that were replaced or removed, the latest first. They still refund their payments and charge their saved
    /// cards.
    #[serde(rename = "earlier_accounts")]
    pub earlier_accounts: Vec<models::StripeAccount>,
    /// The events that the endpoint of each account should send.
    #[serde(rename = "webhook_events")]
    pub webhook_events: Vec<String>,
}

/// The decisions about the reservations of a surge.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct SurgeReview {
    /// The reservations to cancel without a fee.
    #[serde(rename = "cancelled_reservation_ids", skip_serializing_if = "Option::is_none")]
    pub cancelled_reservation_ids: Option<Vec<String>>,
    /// The reservations to keep, unless they are also in `cancelled_reservation_ids`. They no longer count against
    /// their network.
    #[serde(rename = "kept_reservation_ids", skip_serializing_if = "Option::is_none")]
    pub kept_reservation_ids: Option<Vec<String>>,
}

/// The rooms of a hotel, and their stays.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct TapeChart {
    /// By their first night.
    #[serde(rename = "bars")]
    pub bars: Vec<models::TapeChartBar>,
    /// The nights without a stay that portals have closed, each under one feed.
    #[serde(rename = "closures")]
    pub closures: Vec<models::Closure>,
    /// By number.
    #[serde(rename = "numbered_rooms")]
    pub numbered_rooms: Vec<models::Room>,
}

/// Consecutive nights of a stay in one room.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct TapeChartBar {
    /// The first night.
    #[serde(rename = "from")]
    pub from: String,
    /// Who sleeps there.
    #[serde(rename = "guest_name")]
    pub guest_name: String,
    /// Whether staff has chosen the room. Otherwise it can change until the guest arrives.
    #[serde(rename = "locked")]
    pub locked: bool,
    /// The last day of an open option. It has no room until it is confirmed.
    #[serde(rename = "option_until", skip_serializing_if = "Option::is_none")]
    pub option_until: Option<String>,
    /// The reservation.
    #[serde(rename = "reservation_id")]
    pub reservation_id: String,
    /// Absent if no room is free for all these nights.
    #[serde(rename = "room_id", skip_serializing_if = "Option::is_none")]
    pub room_id: Option<String>,
    /// The type of the room.
    #[serde(rename = "room_type_id")]
    pub room_type_id: String,
    /// That of the reservation.
    #[serde(rename = "status")]
    pub status: models::StayStatus,
    /// The stay.
    #[serde(rename = "stay_id")]
    pub stay_id: String,
    /// The last night, included.
    #[serde(rename = "to")]
    pub to: String,
}

/// A tax or fee.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Tax {
    /// The amount, in minor units of the currency.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// Whether the amounts of the nights include this tax.
    #[serde(rename = "included")]
    pub included: bool,
    /// The kind of a tax.
    #[serde(rename = "kind")]
    pub kind: models::TaxKind,
    /// The name, as shown to guests.
    #[serde(rename = "name")]
    pub name: String,
    /// The rate. Absent for a tax with an amount for each person.
    #[serde(rename = "percent", skip_serializing_if = "Option::is_none")]
    pub percent: Option<f64>,
    /// The amount on which `percent` is due, in minor units: the net price for an included tax.
    #[serde(rename = "taxable_amount", skip_serializing_if = "Option::is_none")]
    pub taxable_amount: Option<i64>,
}

/// A tax that guests pay at the hotel. It is not part of the total.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct TaxAtHotel {
    /// The amount, in minor units of the currency of the total.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The name, as shown to guests.
    #[serde(rename = "name")]
    pub name: String,
}

crate::values::open_enum! {
    /// The amount on which a tax is due.
    TaxBase {
        Price = "price",
        Net = "net",
        Compound = "compound",
    }
}

/// The progress of the latest change of a hotel's taxes.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct TaxChange {
    /// The number of reservations that have got other taxes.
    #[serde(rename = "changed_count")]
    pub changed_count: i32,
    /// The number of reservations that are still to be checked; 0 when the change is complete.
    #[serde(rename = "remaining_count")]
    pub remaining_count: i32,
}

/// The reservations that would get other taxes.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct TaxChangePreview {
    /// Their number.
    #[serde(rename = "count")]
    pub count: i32,
    /// The change in the sum of their charges.
    #[serde(rename = "difference")]
    pub difference: models::Balance,
    /// The first 50 to arrive. Empty without the scope `reservations:read`.
    #[serde(rename = "reservations")]
    pub reservations: Vec<models::TaxChangeReservation>,
    /// The change in the taxes that these charges contain.
    #[serde(rename = "tax_difference")]
    pub tax_difference: models::Balance,
}

/// A reservation that would get other taxes.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct TaxChangeReservation {
    /// The day of arrival.
    #[serde(rename = "check_in")]
    pub check_in: String,
    /// The change in its charges.
    #[serde(rename = "difference")]
    pub difference: models::Balance,
    /// Its id.
    #[serde(rename = "reservation_id")]
    pub reservation_id: String,
}

crate::values::open_enum! {
    /// The kind of a tax.
    TaxKind {
        Vat = "vat",
        Sales = "sales",
        ServiceCharge = "service_charge",
        Tourist = "tourist",
    }
}

/// A tax or service charge that is a percentage of the price.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct TaxRule {
    /// The part of the price on which it is due. Absent: `all`. With `other` it is due on no night: it is for extras
    /// and posted charges.
    #[serde(rename = "applies_to", skip_serializing_if = "Option::is_none")]
    pub applies_to: Option<models::PricePart>,
    /// The amount on which it is due. Absent: `price`.
    #[serde(rename = "base", skip_serializing_if = "Option::is_none")]
    pub base: Option<models::TaxBase>,
    /// Unique among the hotel's taxes, and part of the name of its account in the journal. Send it again with a new
    /// name or rate. Absent: that of the stored tax with the same name or rate, or else one that is made of the name.
    #[serde(rename = "id", skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    /// Whether prices already include it.
    #[serde(rename = "included", skip_serializing_if = "Option::is_none")]
    pub included: Option<bool>,
    /// Its kind. Absent: `vat`. Each part of a night has at most one VAT.
    #[serde(rename = "kind", skip_serializing_if = "Option::is_none")]
    pub kind: Option<models::TaxKind>,
    /// The name that guests see. Taxes of the same name must be for different nights, or for different parts of the
    /// price.
    #[serde(rename = "name")]
    pub name: String,
    /// Percent, with at most four decimals.
    #[serde(rename = "percent")]
    pub percent: f64,
    /// The first night or day for which it is due.
    #[serde(rename = "valid_from", skip_serializing_if = "Option::is_none")]
    pub valid_from: Option<String>,
    /// The last night or day for which it is due. Extras and articles then have the tax of the same name that begins
    /// on the next day.
    #[serde(rename = "valid_until", skip_serializing_if = "Option::is_none")]
    pub valid_until: Option<String>,
}

/// A template.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Template {
    /// Whether a built-in template has this name.
    #[serde(rename = "built_in")]
    pub built_in: bool,
    /// The name of the template.
    #[serde(rename = "name")]
    pub name: String,
    /// Whether it overrides a built-in template.
    #[serde(rename = "overridden")]
    pub overridden: bool,
    /// Markdown with Jinja values.
    #[serde(rename = "source")]
    pub source: String,
    /// When it was last changed; absent for an unchanged built-in template.
    #[serde(rename = "updated_at", skip_serializing_if = "Option::is_none")]
    pub updated_at: Option<String>,
}

/// A template to store.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct TemplateCreate {
    /// Markdown with Jinja values: `{{ hotel.name }}`, `{% for … %}`, `{{ total|money }}`; at most 64 KiB.
    #[serde(rename = "source")]
    pub source: String,
}

/// A template, without its source.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct TemplateSummary {
    /// Whether a built-in template has this name.
    #[serde(rename = "built_in")]
    pub built_in: bool,
    /// The name of the template.
    #[serde(rename = "name")]
    pub name: String,
    /// Whether it overrides a built-in template.
    #[serde(rename = "overridden")]
    pub overridden: bool,
    /// When it was last changed; absent for an unchanged built-in template.
    #[serde(rename = "updated_at", skip_serializing_if = "Option::is_none")]
    pub updated_at: Option<String>,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct TemplateSummaryPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::TemplateSummary>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// The clock of a hotel for tests. It goes on at the normal pace, and can be advanced.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct TestClock {
    /// When it was created, by the server's time.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The hotel.
    #[serde(rename = "hotel_id")]
    pub hotel_id: String,
    /// The time at the hotel.
    #[serde(rename = "now")]
    pub now: String,
}

/// The new time of a test clock.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct TestClockAdvance {
    /// The time, not before that of the clock, and at most 730 days after the server's.
    #[serde(rename = "now")]
    pub now: String,
}

/// A test clock to create.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct TestClockCreate {
    /// The hotel.
    #[serde(rename = "hotel_id")]
    pub hotel_id: String,
    /// Advances the clock to this time at once. If omitted, it shows the server's time.
    #[serde(rename = "now", skip_serializing_if = "Option::is_none")]
    pub now: Option<String>,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct TestClockPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::TestClock>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// An event in the history of a resource.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct TimelineEntry {
    /// The time of the event.
    #[serde(rename = "at")]
    pub at: String,
    /// Of a reservation: the room, if it happened to one of several.
    #[serde(rename = "stay_id", skip_serializing_if = "Option::is_none")]
    pub stay_id: Option<String>,
    /// The kind of event, such as `held`, `confirmed` or `cancelled`.
    #[serde(rename = "what")]
    pub what: String,
}

/// A tax with an amount for each person and night.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct TouristTax {
    /// For one person and night, in minor units of the hotel's currency.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// When it is paid.
    #[serde(rename = "due")]
    pub due: models::TouristTaxDue,
    /// Children below this age are exempt.
    #[serde(rename = "exempt_below_age", skip_serializing_if = "Option::is_none")]
    pub exempt_below_age: Option<i32>,
    /// Unique among the hotel's taxes, and part of the name of its account in the journal. Send it again with a new
    /// name. Absent: that of the stored tax with the same name or amount, or else one that is made of the name.
    #[serde(rename = "id", skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    /// The tax is due for this number of nights of a stay at most.
    #[serde(rename = "max_nights", skip_serializing_if = "Option::is_none")]
    pub max_nights: Option<i32>,
    /// The name, as shown to guests. Taxes of the same name must be for different nights.
    #[serde(rename = "name")]
    pub name: String,
    /// The first night for which it is due.
    #[serde(rename = "valid_from", skip_serializing_if = "Option::is_none")]
    pub valid_from: Option<String>,
    /// The last night for which it is due.
    #[serde(rename = "valid_until", skip_serializing_if = "Option::is_none")]
    pub valid_until: Option<String>,
}

crate::values::open_enum! {
    /// When a tax is paid.
    TouristTaxDue {
        Online = "online",
        AtHotel = "at_hotel",
    }
}

/// One of the hotel's texts in another language. It applies wherever the original occurs as a description, or as
/// the name of a room type, a rate plan or an extra.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Translation {
    /// The language of `text` (ISO 639-1).
    #[serde(rename = "language")]
    pub language: String,
    /// The whole text as the hotel has written it.
    #[serde(rename = "original")]
    pub original: String,
    /// The translated text.
    #[serde(rename = "text")]
    pub text: String,
}

/// The balances of all accounts at the end of a day. They add up to zero.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct TrialBalance {
    /// An account has one for each rate, company and portal. Balances of 0 are left out.
    #[serde(rename = "accounts")]
    pub accounts: Vec<models::JournalPosting>,
    /// The currency of the amounts (ISO 4217).
    #[serde(rename = "currency")]
    pub currency: String,
    /// The requested day, or the open day if that is earlier.
    #[serde(rename = "date")]
    pub date: String,
    /// Whether that day is still open. Its balances can then change.
    #[serde(rename = "preview")]
    pub preview: bool,
}

/// Why a stay has no offers. Of the reasons of several room types and rate plans, it is the one that is easiest
/// to overcome.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Unavailability {
    /// The reason as an English sentence, with its date or its number of nights.
    #[serde(rename = "detail")]
    pub detail: String,
    /// The kind of reason. With `too_few_rooms`, some rooms are free, but fewer than were requested.
    #[serde(rename = "reason")]
    pub reason: String,
}

/// The part of a payment's refunds for which staff has not yet chosen between a discount and a debt.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct UnexplainedRefund {
    /// The part, in minor units.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The currency code (ISO 4217).
    #[serde(rename = "currency")]
    pub currency: String,
    /// The payment.
    #[serde(rename = "payment_id")]
    pub payment_id: String,
}

/// The charges of a reservation that are on no valid invoice.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct UninvoicedCharges {
    /// The booker and the guests who have any. The charges of a company are invoiced on its account.
    #[serde(rename = "payers")]
    pub payers: Vec<models::UninvoicedPayer>,
}

/// The charges of one payer that are on no valid invoice.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct UninvoicedPayer {
    /// The first detail that an invoice without a `buyer` would lack.
    #[serde(rename = "missing_detail", skip_serializing_if = "Option::is_none")]
    pub missing_detail: Option<models::InvoiceDetail>,
    /// Who pays.
    #[serde(rename = "payer")]
    pub payer: models::Payer,
    /// With `buyer_address`: the greatest total of a simplified invoice in the hotel's country.
    #[serde(rename = "simplified_total_max", skip_serializing_if = "Option::is_none")]
    pub simplified_total_max: Option<models::Money>,
    /// Their sum.
    #[serde(rename = "total")]
    pub total: models::Balance,
    /// Whether the automatic invoice was withheld, because it would have been invalid.
    #[serde(rename = "withheld")]
    pub withheld: bool,
}

/// The charges of a reservation that are on no invoice.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct UninvoicedReservation {
    /// The date of the first charge.
    #[serde(rename = "from")]
    pub from: String,
    /// The reservation.
    #[serde(rename = "reservation_id")]
    pub reservation_id: String,
    /// The date of the last charge.
    #[serde(rename = "to")]
    pub to: String,
    /// Their sum.
    #[serde(rename = "total")]
    pub total: models::Balance,
}

/// An event of a type that this version of the SDK does not know.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct UnknownEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The data of an event of an unknown type.
    #[serde(rename = "data")]
    pub data: models::UnknownEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The type of the event.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// The data of an event of an unknown type.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct UnknownEventData {
    /// The object after the event, as it was sent.
    #[serde(rename = "object")]
    pub object: serde_json::Value,
}

/// A deposit that is due by a date.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct UnpaidDeposit {
    /// The holder of the hotel's account. Absent, like `iban`, if the hotel had not entered one.
    #[serde(rename = "account_holder", skip_serializing_if = "Option::is_none")]
    pub account_holder: Option<String>,
    /// The part that is still unpaid, in minor units.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// Its bank.
    #[serde(rename = "bic", skip_serializing_if = "Option::is_none")]
    pub bic: Option<String>,
    /// The currency code (ISO 4217).
    #[serde(rename = "currency")]
    pub currency: String,
    /// The last day to pay.
    #[serde(rename = "due_on")]
    pub due_on: String,
    /// The account.
    #[serde(rename = "iban", skip_serializing_if = "Option::is_none")]
    pub iban: Option<String>,
    /// The reference for the transfer: the booking number.
    #[serde(rename = "reference")]
    pub reference: String,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct UpdateExtraParams {
    /// If true, nothing changes: the response shows the extra as it would be
    #[serde(rename = "dry_run", skip_serializing_if = "Option::is_none")]
    pub dry_run: Option<bool>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct UpdateHotelParams {
    /// If true, nothing changes: the response shows the hotel as it would be, and the reservations that would get
    /// other taxes
    #[serde(rename = "dry_run", skip_serializing_if = "Option::is_none")]
    pub dry_run: Option<bool>,
}

/// Query parameters.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct UpdateRatePlanParams {
    /// If true, nothing changes: the response shows the rate plan as it would be
    #[serde(rename = "dry_run", skip_serializing_if = "Option::is_none")]
    pub dry_run: Option<bool>,
}

/// An account.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct User {
    /// Whether the user is an administrator
    #[serde(rename = "administrator")]
    pub administrator: bool,
    /// When the account was created
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The email address
    #[serde(rename = "email")]
    pub email: String,
    /// Whether the email address is verified
    #[serde(rename = "email_verified")]
    pub email_verified: bool,
    /// Hotels (`htl_…`) of which the user is staff, or only `*` for all hotels
    #[serde(rename = "hotel_ids")]
    pub hotel_ids: Vec<String>,
    /// `usr_…`
    #[serde(rename = "id")]
    pub id: String,
    /// The language of mails to the user. Only in your own account
    #[serde(rename = "language", skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// The user's name
    #[serde(rename = "name")]
    pub name: String,
    /// The address that replaces `email` when the link in the mail to it is opened
    #[serde(rename = "pending_email", skip_serializing_if = "Option::is_none")]
    pub pending_email: Option<String>,
}

/// The confirmation that an account is to be closed.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct UserClose {
    /// The current password
    #[serde(rename = "password")]
    pub password: String,
}

/// An account to create.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct UserCreate {
    /// The email address
    #[serde(rename = "email")]
    pub email: String,
    /// The language of mails to the user, a tag of BCP 47 such as `ja`. English without one
    #[serde(rename = "language", skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// The user's name in mails and on pages
    #[serde(rename = "name")]
    pub name: String,
    /// 10 to 128 characters
    #[serde(rename = "password")]
    pub password: String,
}

/// An account was opened.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct UserCreatedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::UserEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// An account was closed.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct UserDeletedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::UserEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// The object after the event.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct UserEventData {
    /// An account.
    #[serde(rename = "object")]
    pub object: models::EventUser,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct UserPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::User>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

/// The roles of an account.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct UserRolesUpdate {
    /// Whether the user is an administrator
    #[serde(rename = "administrator")]
    pub administrator: bool,
    /// The account's email address
    #[serde(rename = "email")]
    pub email: String,
    /// All hotels (`htl_…`) of which the user is staff, or only `*` for a manager of all hotels
    #[serde(rename = "hotel_ids")]
    pub hotel_ids: Vec<String>,
    /// The role at these hotels. Without it, the user keeps the present role at each, and a new hotel is refused.
    #[serde(rename = "role", skip_serializing_if = "Option::is_none")]
    pub role: Option<models::StaffRole>,
}

/// Changes. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct UserUpdate {
    /// The language of mails to you, a tag of BCP 47 such as `ja`
    #[serde(rename = "language", skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// A new name
    #[serde(rename = "name", skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
}

/// An account changed.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct UserUpdatedEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::UserEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// An attempt at a delivery.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct WebhookAttempt {
    /// When it began.
    #[serde(rename = "at")]
    pub at: String,
    /// How long it took, in milliseconds.
    #[serde(rename = "duration_ms")]
    pub duration_ms: i64,
    /// Why it failed: `status` (another one than 2xx), `timeout`, `unknown_host`, `forbidden_address` (not a public
    /// one) or `connection`. Absent if it succeeded.
    #[serde(rename = "error", skip_serializing_if = "Option::is_none")]
    pub error: Option<String>,
    /// The HTTP status of the response.
    #[serde(rename = "status_code", skip_serializing_if = "Option::is_none")]
    pub status_code: Option<i32>,
}

/// The delivery of an event to a webhook endpoint.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct WebhookDelivery {
    /// The number of attempts so far.
    #[serde(rename = "attempt_count")]
    pub attempt_count: i64,
    /// The latest attempts, at most 20.
    #[serde(rename = "attempts")]
    pub attempts: Vec<models::WebhookAttempt>,
    /// The type of the event.
    #[serde(rename = "event_type")]
    pub event_type: String,
    /// The id of the event, which is also that of the delivery.
    #[serde(rename = "id")]
    pub id: String,
    /// When it is attempted again; absent if it has ended, or waits for an earlier event of the same object.
    #[serde(rename = "next_attempt_at", skip_serializing_if = "Option::is_none")]
    pub next_attempt_at: Option<String>,
    /// The status of a delivery.
    #[serde(rename = "status")]
    pub status: models::WebhookDeliveryStatus,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct WebhookDeliveryPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::WebhookDelivery>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

crate::values::open_enum! {
    /// The status of a delivery.
    WebhookDeliveryStatus {
        Pending = "pending",
        Succeeded = "succeeded",
        Failed = "failed",
    }
}

/// A webhook endpoint.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct WebhookEndpoint {
    /// When it was created.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// Your own description.
    #[serde(rename = "description", skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    /// Why it is disabled: `owner`, or `failures` if no delivery succeeded for three days.
    #[serde(rename = "disabled_by", skip_serializing_if = "Option::is_none")]
    pub disabled_by: Option<String>,
    /// Is notified when the endpoint is disabled because it fails.
    #[serde(rename = "email")]
    pub email: String,
    /// The types of events that are delivered; empty for all.
    #[serde(rename = "event_types")]
    pub event_types: Vec<String>,
    /// Only events of this hotel are delivered; absent for all.
    #[serde(rename = "hotel_id", skip_serializing_if = "Option::is_none")]
    pub hotel_id: Option<String>,
    /// `whe_…`
    #[serde(rename = "id")]
    pub id: String,
    /// Until when deliveries are also signed with the previous secret.
    #[serde(rename = "previous_secret_expires_at", skip_serializing_if = "Option::is_none")]
    pub previous_secret_expires_at: Option<String>,
    /// The secret of the signatures, `whsec_…`. Only when the endpoint is created or its secret is rotated.
    #[serde(rename = "secret", skip_serializing_if = "Option::is_none")]
    pub secret: Option<String>,
    /// Whether it gets events.
    #[serde(rename = "status")]
    pub status: models::WebhookEndpointStatus,
    /// When it was last changed.
    #[serde(rename = "updated_at")]
    pub updated_at: String,
    /// The URL that events are posted to.
    #[serde(rename = "url")]
    pub url: String,
}

/// A webhook endpoint to create.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct WebhookEndpointCreate {
    /// Your own description.
    #[serde(rename = "description", skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    /// Is notified when the endpoint is disabled because it fails.
    #[serde(rename = "email")]
    pub email: String,
    /// The types of events to deliver, such as `reservation.confirmed`. Without any, all that your token can see. A
    /// type or a hotel that it can never see gets 403 with the missing scope.
    #[serde(rename = "event_types", skip_serializing_if = "Option::is_none")]
    pub event_types: Option<Vec<String>>,
    /// Deliver only events of this hotel.
    #[serde(rename = "hotel_id", skip_serializing_if = "Option::is_none")]
    pub hotel_id: Option<String>,
    /// The URL that events are posted to: `https`, at a public address.
    #[serde(rename = "url")]
    pub url: String,
}

/// The object after the event.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct WebhookEndpointEventData {
    /// A webhook endpoint.
    #[serde(rename = "object")]
    pub object: models::EventWebhookEndpoint,
}

/// One page of a list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct WebhookEndpointPage {
    /// The items of this page.
    #[serde(rename = "items")]
    pub items: Vec<models::WebhookEndpoint>,
    /// The cursor of the next page; null after the last page.
    #[serde(rename = "next_cursor")]
    pub next_cursor: Option<String>,
    /// Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, list
    /// again later, from the first page.
    #[serde(rename = "unreachable", skip_serializing_if = "Option::is_none")]
    pub unreachable: Option<Vec<String>>,
}

crate::values::open_enum! {
    /// Whether an endpoint gets events.
    WebhookEndpointStatus {
        Enabled = "enabled",
        Disabled = "disabled",
    }
}

/// The owner of a webhook endpoint requested a test.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct WebhookEndpointTestEvent {
    /// When it happened.
    #[serde(rename = "created_at")]
    pub created_at: String,
    /// The object after the event.
    #[serde(rename = "data")]
    pub data: models::WebhookEndpointEventData,
    /// An event may be delivered more than once, always with the same id. Ids grow with time.
    #[serde(rename = "id")]
    pub id: String,
    /// Whether it is about a test, such as a booking that was made with a test bank.
    #[serde(rename = "test")]
    pub test: bool,
    /// The event type.
    #[serde(rename = "type")]
    pub r#type: String,
}

/// Changes. Absent members are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct WebhookEndpointUpdate {
    /// Your own description.
    #[serde(rename = "description", skip_serializing_if = "Option::is_none")]
    pub description: Option<Option<String>>,
    /// Is notified when the endpoint is disabled because it fails.
    #[serde(rename = "email", skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The types of events to deliver, such as `reservation.confirmed`. Without any, all that your token can see. A
    /// type or a hotel that it can never see gets 403 with the missing scope.
    #[serde(rename = "event_types", skip_serializing_if = "Option::is_none")]
    pub event_types: Option<Vec<String>>,
    /// Deliver only events of this hotel.
    #[serde(rename = "hotel_id", skip_serializing_if = "Option::is_none")]
    pub hotel_id: Option<Option<String>>,
    /// `enabled` delivers all events since the endpoint was disabled, then the new ones.
    #[serde(rename = "status", skip_serializing_if = "Option::is_none")]
    pub status: Option<models::WebhookEndpointStatus>,
    /// The URL that events are posted to: `https`, at a public address.
    #[serde(rename = "url", skip_serializing_if = "Option::is_none")]
    pub url: Option<String>,
}

crate::values::open_enum! {
    /// A day of the week.
    Weekday {
        Monday = "monday",
        Tuesday = "tuesday",
        Wednesday = "wednesday",
        Thursday = "thursday",
        Friday = "friday",
        Saturday = "saturday",
        Sunday = "sunday",
    }
}

/// A part of a guest's balance that the hotel gives up.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct WriteOffCreate {
    /// In minor units, and at most the amount that the payer owes. For `rounding` it can be a part of their credit
    /// instead.
    #[serde(rename = "amount")]
    pub amount: i64,
    /// The expense.
    #[serde(rename = "kind")]
    pub kind: models::WriteOffKind,
    /// The booker or a guest. By default the only one with a balance, or else the booker.
    #[serde(rename = "payer", skip_serializing_if = "Option::is_none")]
    pub payer: Option<models::Payer>,
    /// Only staff reads it, and it is erased with the guest.
    #[serde(rename = "reason", skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
}

crate::values::open_enum! {
    /// The expense of a write-off. Stored: variants are only appended.
    WriteOffKind {
        BadDebt = "bad_debt",
        BankFee = "bank_fee",
        Rounding = "rounding",
    }
}
