//! Imports the reservations of a file: checks all rows, and then records them.

use contracts::reservations::{
    ListCompanies, PreviewRecording, RECORDED_MAX, RecordOutcome, RecordReservations, Refusal,
};
use domain::Hotel;
use group::{Call, Client, Failure};

use crate::{COLUMNS, LineError, Mapping, Sheet, row};

/// The most rows that one request imports. The command line sends a larger file in parts.
pub const ROWS_MAX: usize = 2_000;

/// Whether an import changes anything.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mode {
    DryRun,
    Import,
}

/// The result of an import, or the result that it would have.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Summary {
    pub created: u32,
    /// Rows whose reference was imported before.
    pub unchanged: u32,
    /// By line. If there is one, nothing was imported.
    pub errors: Vec<LineError>,
    /// The lines that have overbooked a night. A dry run does not find them.
    pub overbooked: Vec<u64>,
}

/// Imports a file. If it is interrupted, a second run completes it.
///
/// # Errors
/// If the caller does not manage the hotel, or `reservations` is unavailable.
pub async fn run(
    client: &Client,
    call: &Call,
    hotel: &Hotel,
    sheet: &Sheet,
    mapping: &Mapping,
    mode: Mode,
) -> Result<Summary, Failure<Refusal>> {
    let mut summary = Summary { errors: sheet.check(mapping), ..Summary::default() };
    if let Some((line, _)) = sheet.rows.get(ROWS_MAX) {
        let why = format!(
            "at most {ROWS_MAX} rows at a time: split the file, or use `auberge import reservations`"
        );
        summary.errors = vec![LineError::new(*line, "", why)];
    }
    if summary.errors.iter().any(LineError::is_of_file) {
        return Ok(summary);
    }
    let positions = COLUMNS.map(|column| (column.name, sheet.position(column.name, mapping)));
    let (mut rows, mut companies) = (Vec::new(), Vec::new());
    // Only a file that names a company needs the right to read them.
    if let Some(column) = sheet.position("company", mapping)
        && sheet.rows.iter().any(|(_, values)| !values[column].is_empty())
    {
        companies = client.call(call, ListCompanies { hotel: hotel.id }).await?;
    }
    for (line, values) in &sheet.rows {
        let values: Vec<_> = values.iter().map(|value| crate::formula::restored(value)).collect();
        let position = |column: &str| positions.iter().find(|(name, _)| *name == column)?.1;
        match row::read(*line, |column| position(column).map_or("", |at| &values[at]), hotel, &companies) {
            Ok(reservation) => rows.push((*line, reservation)),
            Err(error) => summary.errors.push(error),
        }
    }
    let request = |rows: &[(u64, _)]| RecordReservations {
        hotel: hotel.id,
        reservations: rows.iter().cloned().map(|(_, row)| row).collect(),
        expect: None,
    };
    let mut new = Vec::new();
    for rows in rows.chunks(RECORDED_MAX) {
        for (row, outcome) in
            rows.iter().zip(client.call(call, PreviewRecording { record: request(rows) }).await?)
        {
            match outcome {
                Ok(RecordOutcome::Created) => new.push(row.clone()),
                Ok(RecordOutcome::Updated | RecordOutcome::Unchanged) => summary.unchanged += 1,
                Err(why) => summary.errors.push(LineError::new(
                    row.0,
                    row::column_of(why),
                    wording::for_developers(&why),
                )),
            }
        }
    }
    summary.created = new.len() as u32;
    summary.errors.sort_by_key(|error| error.line);
    if mode == Mode::Import && summary.errors.is_empty() {
        // Rooms that the file names are taken before others are assigned.
        new.sort_by_key(|(_, row)| row.stays.iter().all(|stay| stay.room.is_none()));
        for rows in new.chunks(RECORDED_MAX) {
            let recorded = rows.iter().zip(client.call(call, request(rows)).await?);
            summary.overbooked.extend(
                recorded.filter(|(_, recorded)| !recorded.overbooked.is_empty()).map(|((line, _), _)| line),
            );
        }
    }
    Ok(summary)
}
