//! The import of reservations from the spreadsheet of another program.

use std::collections::BTreeMap;

use api_types::{Body, Id, id, scope};
use contracts::reservations::BookingNumber;
use domain::{HotelId, ReservationId};
use edge::{ApiError, Json, SignedIn};
use input::{Code, Faults, Input, Secret, Shape, Value};
use language::Locale;
use poem_openapi::param::Query as Parameter;
use poem_openapi::{Object, OpenApi};
use spreadsheets::file::Table;
use spreadsheets::import::{self, Choices, Fate, Layout, Mode, RepeatedRows, Summary};
use spreadsheets::{DateOrder, DecimalMark, LineError, Question, Sheet, Upload};

use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

/// A file of reservations, with the answers to the questions that it leaves open.
#[derive(Input)]
#[input(check = Self::check_file)]
struct ReservationImport {
    /// The file as text: headings and at most 2,000 rows, separated by commas, semicolons, tabs or bars.
    #[input(Option<Secret<1, 1_000_000>>)]
    csv: Option<String>,
    /// In place of `csv`, the file in Base64: XLS, XLSX, or CSV in any common encoding.
    #[input(Option<Secret<1, 1_000_000>>)]
    file: Option<String>,
    /// The heading of each column that is not recognised, such as `{"check_in": "Day"}`. An empty one leaves the column out.
    #[input(Option<Meanings>)]
    columns: Option<BTreeMap<String, String>>,
    /// The meaning of each value that is not recognised, such as `{"status:firm": "confirmed"}`. `skip` leaves out the rows of a status
    /// or a room type, and any other value itself.
    #[input(Option<Meanings>)]
    values: Option<BTreeMap<String, String>>,
    /// The value of a column's empty or missing cells, such as `{"status": "confirmed"}`.
    #[input(Option<Meanings>)]
    defaults: Option<BTreeMap<String, String>>,
    /// The order in a date such as `01/02/2027`.
    date_order: Option<DateOrder>,
    /// The sign before the decimals, which decides the meaning of `1,200`.
    decimal_mark: Option<DecimalMark>,
    /// The meaning of rows with the same number, dates and room type. `rooms`: each is a room. The others make one stay of them:
    /// `instalments` adds their prices and payments, `payments` adds only their payments, and `copies` adds nothing.
    repeated_rows: Option<RepeatedRows>,
}

/// Texts by their keys.
struct Meanings;

impl Input<BTreeMap<String, String>> for Meanings {
    fn shape() -> Shape {
        Shape::Map(Box::new(Secret::<0, 200>::shape()))
    }
    fn read(value: &Value, faults: &mut Faults) -> BTreeMap<String, String> {
        faults.require("", value.is_object(), Code::new("not-an-object"));
        // The keys are values of the file, which a fault must not repeat.
        let entries = value.as_object().into_iter().flatten();
        entries.map(|(key, text)| (key.clone(), Secret::<0, 200>::read(text, faults))).collect()
    }
    fn write(meanings: &BTreeMap<String, String>) -> Value {
        meanings.clone().into_iter().collect()
    }
    fn blank() -> BTreeMap<String, String> {
        BTreeMap::new()
    }
}

/// The result of an import.
#[derive(Debug, Object, edge::WriteJson)]
struct ReservationImportResult {
    /// Whether the rows were recorded: false for a dry run, and if there are `errors`.
    imported: bool,
    /// The number of valid reservations that are new.
    created: u32,
    /// The number of reservations that the hotel has already.
    unchanged: u32,
    /// The rows that cannot be imported.
    errors: Vec<ReservationImportError>,
    /// The columns, values and notations that were recognised, and the rows and values that were left out.
    guesses: Vec<ReservationImportGuess>,
    /// The assumptions to check before an import, such as that no column gives a name, a price or the amount paid.
    warnings: Vec<ReservationImportGuess>,
    /// The headings of the columns that are not imported. `columns` can give them a meaning.
    unread_columns: Vec<String>,
    /// The lines whose stays have overbooked a night.
    overbooked_lines: Vec<u64>,
    /// What becomes of each line that has data.
    line_results: Vec<ReservationImportLine>,
}

/// What becomes of a line of a file.
#[derive(Debug, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct ReservationImportLine {
    /// The line of the file, from 1. Lines count on through the worksheets that are read.
    line: u64,
    /// The line as a person finds it: `3`, or `3 (Q2)` if several worksheets are read.
    place: String,
    /// `new`, `known` (the hotel has it already), `title` (also a total), `skipped` (by `values`) or `error`.
    outcome: String,
    /// Its reservation; the first, if it becomes several. A new one has none until it is imported.
    reservation_id: Option<Id<ReservationId>>,
    /// The number of that reservation.
    booking_number: Option<String>,
}

impl ReservationImportLine {
    fn new(sheet: &Sheet, line: u64, fate: Fate) -> Self {
        Self {
            line,
            place: sheet.place(line),
            outcome: fate.name().to_owned(),
            reservation_id: fate.reservation().map(Id),
            booking_number: fate.reservation().map(|id| BookingNumber::from(id).to_string()),
        }
    }
}

/// An assumption about a file.
#[derive(Debug, Object, edge::WriteJson)]
pub(crate) struct ReservationImportGuess {
    /// The assumption, as a sentence.
    detail: String,
    /// The lines of the file that it is about; empty for all.
    line_numbers: Vec<u64>,
}

impl From<(String, Vec<u64>)> for ReservationImportGuess {
    fn from((detail, line_numbers): (String, Vec<u64>)) -> Self {
        Self { detail, line_numbers }
    }
}

/// The table of a request, which has a text or a file in Base64.
pub(crate) async fn table(
    csv: Option<String>,
    file: Option<String>,
    upload: &mut Upload,
) -> Result<Table, LineError> {
    let Some(file) = file else { return Ok(Table { text: csv.unwrap_or_default(), guess: None }) };
    let wrong =
        |_| LineError { line: 1, column: "", detail: "`file` is not in Base64".to_owned(), question: None };
    let bytes = data_encoding::BASE64_MIME.decode(file.as_bytes()).map_err(wrong)?;
    spreadsheets::file::read_upload(bytes, upload).await
}

/// A reason why a file cannot be imported.
#[derive(Debug, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub(crate) struct ReservationImportError {
    /// The line of the file, from 1.
    line: u64,
    /// The column; absent if the error is about the whole line.
    column: Option<String>,
    /// The reason.
    detail: String,
    /// The member of the request that can settle it, such as `values` or `date_order`; absent if the file has to change.
    settled_by: Option<String>,
    /// The value that needs a meaning in `values`.
    value: Option<String>,
}

impl From<LineError> for ReservationImportError {
    fn from(LineError { line, column, detail, question }: LineError) -> Self {
        let settled_by = question.as_ref().map(|question| question.name().to_owned());
        let value = if let Some(Question::Value(value)) = question { Some(value) } else { None };
        Self { line, column: (!column.is_empty()).then(|| column.to_owned()), detail, settled_by, value }
    }
}

impl ReservationImport {
    fn check_file(&self, faults: &mut Faults) {
        faults.require_one_of(&[("csv", self.csv.is_some()), ("file", self.file.is_some())]);
    }

    /// The size of the file, without Base64.
    fn bytes(&self) -> usize {
        self.csv.as_ref().map_or(0, String::len) + self.file.as_ref().map_or(0, |file| file.len() / 4 * 3)
    }

    /// Also returns [`Table::guess`].
    async fn read(self, upload: &mut Upload) -> Result<(Layout, Option<String>), LineError> {
        let table = table(self.csv, self.file, upload).await?;
        let choices = Choices {
            columns: self.columns.unwrap_or_default(),
            values: self.values.unwrap_or_default(),
            defaults: self.defaults.unwrap_or_default(),
            date_order: self.date_order,
            decimal_mark: self.decimal_mark,
            repeated_rows: self.repeated_rows,
        };
        Ok((import::layout(table.text, choices, upload).await?, table.guess))
    }
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Hotels")]
impl Api {
    /// Import reservations
    ///
    /// For managers. Takes the export of a portal or of another program, or a file with the columns `reference`, `check_in`,
    /// `check_out`, `room_type`, `adults`, `total` and `status`, and optionally `children`, `name`, `email`, `phone`, `country`, `paid`,
    /// `source`, `room` and `company`. Rows with one reference are the rooms of one reservation. Headings and values are recognised where
    /// they have one meaning, and listed in `guesses`; the others are `errors` with `settled_by`. Read `warnings` and `unread_columns`
    /// of a dry run first.
    ///
    /// No mail is sent and nothing is charged. A file with an error changes nothing, and neither does a second run. Naming a company also
    /// needs `reservations:read`.
    #[oai(
        path = "/hotels/:hotel_id/reservations/import",
        method = "post",
        operation_id = "importReservations"
    )]
    async fn import(
        &self,
        #[oai(scope = "scope::IMPORTS_WRITE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// If true, nothing changes: the response is the result that the import would have
        #[oai(default)]
        dry_run: Parameter<bool>,
        file: Body<ReservationImport>,
    ) -> Result<Json<ReservationImportResult>, ApiError> {
        let call = caller.call();
        let locale = Locale::DEFAULT;
        let hotel = self.0.hotel(&call, hotel).await?;
        crate::require_staff(&caller, hotel.id, contracts::scope::IMPORTS_WRITE)?;
        let mode = if dry_run.0 { Mode::DryRun } else { Mode::Import };
        if !dry_run.0 {
            api_types::claim_key(&self.0.client, &call, hotel.id.slot()).await?;
        }
        // The retry of an interrupted import has fewer rows, so its commands are not those of the first attempt. The references
        // of the rows keep them from being recorded twice.
        let unkeyed = group::Call { key: None, keyed: None, ..call.clone() };
        let mut upload = Upload::new(file.0.bytes(), locale, hotel.id, call.meter.as_ref());
        let read = file.0.read(&mut upload).await;
        let (mut unread_columns, mut line_results) = (Vec::new(), Vec::new());
        let (guesses, summary): (Vec<String>, _) = match read {
            Ok((layout, guess)) => {
                unread_columns = layout.unread_columns();
                let summary = import::run(&self.0.client, &unkeyed, &hotel, &layout, &mut upload, mode)
                    .await
                    .map_err(api_types::failed)?;
                let result =
                    |(line, fate): (&u64, &Fate)| ReservationImportLine::new(&layout.sheet, *line, *fate);
                line_results = summary.fates.iter().map(result).collect();
                (guess.into_iter().chain(layout.guesses()).chain(summary.guesses(locale)).collect(), summary)
            }
            Err(error) => (Vec::new(), Summary { errors: vec![error], ..Summary::default() }),
        };
        let guesses = guesses.into_iter().map(|detail| (detail, Vec::new())).chain(summary.notes);
        let result = ReservationImportResult {
            imported: !dry_run.0 && summary.errors.is_empty(),
            created: summary.created,
            unchanged: summary.unchanged,
            errors: summary.errors.into_iter().map(Into::into).collect(),
            guesses: guesses.map(Into::into).collect(),
            warnings: summary.warnings.into_iter().map(Into::into).collect(),
            unread_columns,
            overbooked_lines: summary.overbooked,
            line_results,
        };
        if !result.imported {
            return Ok(Json(result));
        }
        api_types::first_value(&self.0.client, &call, hotel.id.slot(), result).await.map(Json)
    }
}
