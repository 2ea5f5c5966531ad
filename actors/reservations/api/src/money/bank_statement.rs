//! The import of a bank statement.

use api_types::{Creation, Id, id, read_body, scope};
use contracts::reservations::{
    BANK_LINES_MAX, BookingNumber, Debtor, RecordedTransfer, SuggestedShare, TransferRecord,
};
use domain::{CompanyId, HotelId, InvoiceId, PaymentId, ReservationId};
use edge::{ApiError, Json, SignedIn, Unread};
use input::{Input, Int, List, Secret, Text};
use language::Locale;
use poem_openapi::param::Query as Parameter;
use poem_openapi::{Object, OpenApi};
use spreadsheets::{Upload, bank_statement};
use use_cases::bank_statement::{Decisions, LineRefusal, MatchedLine, reconcile};
use use_cases::payments::PaymentError;

use crate::{Shared, Tag};

/// The largest file in Base64.
const FILE_CHARS_MAX: usize = bank_statement::BYTES_MAX / 3 * 4 + 4;
/// The operation's path, and the maximum size of its body in bytes.
pub const STATEMENT_BODY: (&str, usize) = ("/v1/hotels/:hotel_id/bank-statements", 24 << 20);

pub(crate) struct Api(pub Shared);

/// A bank statement, with the decisions about its lines.
#[derive(Input)]
struct BankStatementImport {
    /// The file in Base64, with at most 16 MiB and 10,000 lines: CAMT.053, a ZIP archive of such files, or a bank's CSV, XLS or XLSX.
    #[input(Secret<1, FILE_CHARS_MAX>)]
    statement_file: String,
    /// The `match_key` of each line whose `suggestions` are to be recorded.
    #[input(List<Text<1, 32>, 0, BANK_LINES_MAX>, default)]
    accept: Vec<String>,
    /// The `match_key` of each line that is `recorded` or `returned`, and whose `transfers` are to be voided. It needs `refunds:write`
    /// and a recent sign-in.
    #[input(List<Text<1, 32>, 0, BANK_LINES_MAX>, default)]
    undo: Vec<String>,
    /// The right references of lines that have a wrong one, or none.
    #[input(List<BankLineCorrection, 0, BANK_LINES_MAX>, default)]
    corrections: Vec<BankLineCorrection>,
}

/// The reference that a payer should have given.
#[derive(Input)]
struct BankLineCorrection {
    /// The `line` of the result.
    #[input(Int<1, 1_000_000>)]
    line: u32,
    /// One or more numbers of bookings or invoices.
    #[input(Text<1, 100>)]
    payment_reference: String,
}

/// The result of a bank statement.
#[derive(Debug, Object, edge::WriteJson)]
pub(crate) struct BankStatementResult {
    /// That of all amounts.
    currency: String,
    /// The number of lines that this request has recorded.
    recorded_count: u32,
    /// The number of lines that it has taken back.
    undone_count: u32,
    /// All booked lines, as they are afterwards.
    statement_lines: Vec<BankStatementLine>,
}

/// A line of a bank statement, and its match.
#[derive(Debug, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub(crate) struct BankStatementLine {
    /// Its line in a table, or its place in CAMT, from 1.
    line: u64,
    /// The day on which the bank has booked it.
    date: edge::Date,
    /// In minor units. Negative if the money has left the account.
    net_amount: i64,
    /// The name of the payer or the payee.
    counterparty: String,
    /// The payment reference.
    remittance: String,
    /// `recorded`; `certain`, in a dry run; `likely`; `possible_duplicate` of the `transfers`; `returned` by the bank; `undone`, if it
    /// was taken back; or `unmatched`.
    match_status: String,
    /// The evidence for the `suggestions`: `booking_number`, `invoice_number`, `similar_number`, `name` or `amount`.
    match_reason: Option<String>,
    /// For `accept` and `undo`. It changes with the match.
    match_key: String,
    /// The payments to record.
    suggestions: Vec<BankStatementShare>,
    /// The payments that the line is, may be, or returns.
    transfers: Vec<BankStatementShare>,
    /// Why it was not recorded, or not taken back.
    detail: Option<String>,
}

/// The payment of one booking or company.
#[derive(Debug, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub(crate) struct BankStatementShare {
    /// Absent for a company.
    reservation_id: Option<Id<ReservationId>>,
    /// The number of that reservation.
    booking_number: Option<String>,
    /// Absent for a booking.
    company_id: Option<Id<CompanyId>>,
    /// The name of the booker or the company.
    debtor_name: String,
    /// In minor units.
    amount: i64,
    /// For a suggestion: the open amount that is the nearest to it.
    expected_amount: Option<i64>,
    /// For a suggestion: the invoices that it settles.
    invoice_ids: Vec<Id<InvoiceId>>,
    /// For a booking's transfer.
    payment_id: Option<Id<PaymentId>>,
    /// For a company's transfer: the number of its entry.
    entry_number: Option<u32>,
}

impl BankStatementShare {
    fn new(debtor: Debtor, debtor_name: String, amount: i64) -> Self {
        let (reservation, company) = match debtor {
            Debtor::Booking(id) => (Some(id), None),
            Debtor::Company(id) => (None, Some(id)),
        };
        Self {
            reservation_id: reservation.map(Id),
            booking_number: reservation.map(|id| BookingNumber::from(id).to_string()),
            company_id: company.map(Id),
            debtor_name,
            amount,
            expected_amount: None,
            invoice_ids: Vec::new(),
            payment_id: None,
            entry_number: None,
        }
    }
}

impl From<SuggestedShare> for BankStatementShare {
    fn from(SuggestedShare { share, name, open, .. }: SuggestedShare) -> Self {
        let invoice_ids = share.invoices.into_iter().map(Id).collect();
        Self { expected_amount: Some(open), invoice_ids, ..Self::new(share.debtor, name, share.amount) }
    }
}

impl From<RecordedTransfer> for BankStatementShare {
    fn from(RecordedTransfer { record, name, amount, .. }: RecordedTransfer) -> Self {
        let share = Self::new(record.debtor(), name, amount);
        match record {
            TransferRecord::Payment { payment, .. } => Self { payment_id: Some(Id(payment)), ..share },
            TransferRecord::Entry { number, .. } => Self { entry_number: Some(number), ..share },
        }
    }
}

impl From<MatchedLine> for BankStatementLine {
    fn from(matched: MatchedLine) -> Self {
        let match_key = matched.id();
        let MatchedLine { line, found, refusal } = matched;
        Self {
            line: line.number.into(),
            date: api_types::date(line.date),
            net_amount: line.amount,
            counterparty: line.name,
            remittance: line.text,
            match_status: found.status.as_str().to_owned(),
            match_reason: found.reason.map(|reason| reason.as_str().to_owned()),
            match_key,
            suggestions: found.suggestions.into_iter().map(Into::into).collect(),
            transfers: found.transfers.into_iter().map(Into::into).collect(),
            detail: refusal.map(|refusal| match refusal {
                LineRefusal::Reservations(why) => wording::for_staff(Locale::DEFAULT, &why),
                LineRefusal::Payments(why) => wording::for_staff(Locale::DEFAULT, &why),
            }),
        }
    }
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::FrontDesk")]
impl Api {
    /// Import a bank statement
    ///
    /// Matches its lines with deposits, invoices, and the open items of companies and portals, and records the certain matches as bank
    /// transfers. Send the same file again with `accept`, `undo` or `corrections` to decide about the others.
    ///
    /// A line is recorded once, also if statements overlap, and no name or text of it is stored. A statement of another account or currency, or with
    /// a line that cannot be read, is refused and records nothing.
    #[oai(path = "/hotels/:hotel_id/bank-statements", method = "post", operation_id = "importBankStatement")]
    async fn import(
        &self,
        #[oai(scope = "scope::BILLING_WRITE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// If true, nothing changes: the response has the matches
        #[oai(default)]
        dry_run: Parameter<bool>,
        body: Unread<Creation<BankStatementImport>>,
    ) -> Result<Json<BankStatementResult>, ApiError> {
        // Only bytes from the hotel's staff are read.
        let hotel = self.0.hotel(&caller.call(), hotel).await?;
        crate::require_staff(&caller, hotel.id, contracts::scope::BILLING_WRITE)?;
        let BankStatementImport { statement_file, accept, undo, corrections } = read_body(body).await?;
        let (client, call) = (&self.0.client, caller.call());
        let unreadable =
            |detail: String| ApiError::invalid("/statement_file", "unreadable-statement", detail);
        let bytes = data_encoding::BASE64_MIME.decode(statement_file.as_bytes());
        let bytes = bytes.map_err(|_| unreadable("is not in Base64".to_owned()))?;
        let mut upload = Upload::new(bytes.len(), Locale::DEFAULT, hotel.id, call.meter.as_ref());
        let lines = bank_statement::read(bytes, &hotel, &mut upload).await;
        let mut lines = lines.map_err(|error| unreadable(error.to_string()))?;
        for (nth, correction) in corrections.into_iter().enumerate() {
            let at = lines.binary_search_by_key(&correction.line, |line| line.number).map_err(|_| {
                ApiError::invalid(
                    format!("/corrections/{nth}/line"),
                    "no-such-line",
                    "is no line of the statement",
                )
            })?;
            lines[at].correction = Some(correction.payment_reference);
        }
        let decisions = Decisions {
            is_dry_run: dry_run.0,
            accept: accept.into_iter().collect(),
            undo: undo.into_iter().collect(),
            undo_reason: "Bank statement".to_owned(),
        };
        if !dry_run.0 {
            api_types::claim_key(client, &call, hotel.id.slot()).await?;
        }
        let result =
            reconcile(client, &call, hotel.id, lines, decisions).await.map_err(|error| match error {
                PaymentError::Reservations(failure) => api_types::failed(failure),
                PaymentError::Payments(failure) => api_types::failed(failure),
            })?;
        // Only the counts are kept for a retry, because the lines have the names of strangers.
        let mut counts = vec![result.recorded, result.undone];
        if !dry_run.0 {
            counts = api_types::first_value(client, &call, hotel.id.slot(), counts).await?;
        }
        let count = |nth: usize| counts.get(nth).copied().unwrap_or(0);
        let statement_lines = result.lines.into_iter().map(Into::into).collect();
        let currency = hotel.currency.to_string();
        Ok(Json(BankStatementResult {
            currency,
            recorded_count: count(0),
            undone_count: count(1),
            statement_lines,
        }))
    }
}
