//! `auberge import reservations FILE.csv --hotel ID`.

use std::io::IsTerminal;
use std::path::PathBuf;

use admin_client::{RetryingClient, Target};
use anyhow::{Context, bail};
use clap::Args;
use serde::{Deserialize, Serialize};
use serde_json::json;
use spreadsheets::{LineError, Mapping, Sheet};

/// The rows of one request.
const ROWS: usize = 400;
/// The most errors that are printed without `--json`.
const ERRORS_SHOWN: usize = 50;

/// The arguments of the command.
#[derive(Debug, Args)]
pub struct Arguments {
    /// The file. Its values are separated by commas, semicolons or tabs.
    file: PathBuf,
    /// The id of the hotel.
    #[arg(long, value_name = "ID")]
    hotel: String,
    /// The heading of a column that the file names differently, such as check_in=Arrival. Can be repeated.
    #[arg(long = "column", value_name = "COLUMN=HEADING", value_parser = pair)]
    columns: Vec<(String, String)>,
    /// Check the file, and change nothing.
    #[arg(long)]
    dry_run: bool,
    /// Print the result as JSON.
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    target: Target,
}

fn pair(text: &str) -> Result<(String, String), &'static str> {
    text.split_once('=')
        .map(|(column, heading)| (column.to_owned(), heading.to_owned()))
        .ok_or("expected COLUMN=HEADING")
}

/// The result of a request, or of all.
#[derive(Debug, Default, Serialize, Deserialize)]
struct Outcome {
    imported: bool,
    created: u64,
    unchanged: u64,
    errors: Vec<RowError>,
    overbooked_lines: Vec<u64>,
}

#[derive(Debug, Serialize, Deserialize)]
struct RowError {
    line: u64,
    #[serde(default)]
    column: String,
    detail: String,
}

impl From<Vec<LineError>> for Outcome {
    fn from(errors: Vec<LineError>) -> Self {
        let error = |LineError { line, column, detail }| RowError { line, column: column.to_owned(), detail };
        Self { errors: errors.into_iter().map(error).collect(), ..Self::default() }
    }
}

/// Runs the command. The server checks the whole file before it records the first row.
pub async fn run(arguments: Arguments) -> anyhow::Result<()> {
    let Arguments { file, hotel, columns, dry_run, json, target } = arguments;
    let text = edge::text_file::read(&file).with_context(|| format!("reading {}", file.display()))?;
    let (mapping, path) =
        (Mapping::from_iter(columns), format!("/v1/properties/{hotel}/reservations/import"));
    let outcome = match Sheet::read(&text).map(|sheet| (sheet.check(&mapping), sheet)) {
        Err(error) => vec![error].into(),
        Ok((errors, _)) if errors.iter().any(LineError::is_of_file) => errors.into(),
        Ok((repeats, sheet)) => {
            let mut server = RetryingClient::sign_in(&target).await?;
            let mut checked = send(&mut server, &path, &sheet, &mapping, true).await?;
            // The server finds a reference twice only within one part of the file.
            checked.errors.extend(Outcome::from(repeats).errors);
            checked.errors.sort_by_key(|error| (error.line, error.column.clone()));
            checked.errors.dedup_by_key(|error| (error.line, error.column.clone()));
            if dry_run || !checked.errors.is_empty() || checked.created == 0 {
                Outcome { imported: !dry_run && checked.errors.is_empty(), ..checked }
            } else {
                send(&mut server, &path, &sheet, &mapping, false)
                    .await
                    .context("the import is incomplete; run it again")?
            }
        }
    };
    if json {
        println!("{}", serde_json::to_string(&outcome)?);
    } else {
        print(&outcome, dry_run);
    }
    match outcome.errors.len() {
        0 => Ok(()),
        count => bail!(
            "{}, so nothing was imported; correct the file and run the import again",
            render::plural(count as i64, "error", None)
        ),
    }
}

async fn send(
    server: &mut RetryingClient<'_>,
    path: &str,
    sheet: &Sheet,
    mapping: &Mapping,
    dry_run: bool,
) -> anyhow::Result<Outcome> {
    let step = if dry_run { "rows checked" } else { "rows imported" };
    let progress = admin_client::progress::bar(sheet.rows.len() as u64, step);
    let mut all = Outcome { imported: !dry_run, ..Outcome::default() };
    for (index, rows) in sheet.rows.chunks(ROWS).enumerate() {
        let body = json!({ "csv": sheet.part(rows), "columns": mapping });
        let part: Outcome = server.post_idempotent(&format!("{path}?dry_run={dry_run}"), &body).await?;
        let in_file = |line: u64| {
            line.checked_sub(2).and_then(|row| rows.get(row as usize)).map_or(1, |(line, _)| *line)
        };
        (all.created, all.unchanged) = (all.created + part.created, all.unchanged + part.unchanged);
        all.errors
            .extend(part.errors.into_iter().map(|error| RowError { line: in_file(error.line), ..error }));
        all.overbooked_lines.extend(part.overbooked_lines.into_iter().map(in_file));
        progress.inc(rows.len() as u64);
        if !std::io::stderr().is_terminal() && (index + 1) % 25 == 0 {
            eprintln!("{} {step}", (index + 1) * ROWS);
        }
    }
    progress.finish_and_clear();
    Ok(all)
}

fn print(outcome: &Outcome, dry_run: bool) {
    for RowError { line, column, detail } in outcome.errors.iter().take(ERRORS_SHOWN) {
        eprintln!("line {line}{}{column}: {detail}", if column.is_empty() { "" } else { ", " });
    }
    for line in &outcome.overbooked_lines {
        eprintln!("line {line}: warning: this stay overbooks a night; see the night audit");
    }
    if outcome.errors.is_empty() {
        println!(
            "{} {}, {} unchanged",
            outcome.created,
            if dry_run { "to create" } else { "created" },
            outcome.unchanged
        );
    }
}
