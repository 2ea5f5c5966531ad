//! `auberge import statement FILE --hotel ID`.

use std::path::PathBuf;

use admin_client::{RetryingClient, Target};
use anyhow::{Context, ensure};
use clap::Args;
use serde::Deserialize;
use serde_json::{Value, json};
use spreadsheets::bank_statement::BYTES_MAX;

use crate::commands::output;

/// The arguments of the command.
#[derive(Debug, Args)]
pub struct Arguments {
    /// The statement: CAMT.053, a ZIP archive of such files, or the bank's CSV, XLS or XLSX.
    file: PathBuf,
    /// The id of the hotel.
    #[arg(long, value_name = "ID")]
    hotel: String,
    /// Show the matches, and change nothing.
    #[arg(long)]
    dry_run: bool,
    /// Print the result as JSON.
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    target: Target,
}

#[derive(Deserialize)]
struct Outcome {
    currency: String,
    recorded_count: usize,
    statement_lines: Vec<Line>,
}

#[derive(Deserialize)]
struct Line {
    #[serde(rename = "line")]
    number: u64,
    date: String,
    net_amount: i64,
    counterparty: String,
    match_status: String,
    suggestions: Vec<Share>,
    transfers: Vec<Share>,
    detail: Option<String>,
}

#[derive(Deserialize)]
struct Share {
    debtor_name: String,
    booking_number: Option<String>,
}

/// Runs the command.
pub async fn run(arguments: Arguments) -> anyhow::Result<()> {
    let Arguments { file, hotel, dry_run, json, target } = arguments;
    let bytes = std::fs::read(&file).with_context(|| format!("reading {}", file.display()))?;
    ensure!(!bytes.is_empty(), "{} is empty", file.display());
    ensure!(
        bytes.len() <= BYTES_MAX,
        "{} has more than {} MiB: download a shorter period",
        file.display(),
        BYTES_MAX >> 20
    );
    let mut server = RetryingClient::sign_in(&target).await?;
    let body = json!({"statement_file": data_encoding::BASE64.encode(&bytes)});
    let result: Value = server
        .post_idempotent(&format!("/v1/hotels/{hotel}/bank-statements?dry_run={dry_run}"), &body)
        .await?;
    if json {
        return output::print_json(&result);
    }
    let Outcome { currency, recorded_count, statement_lines: lines } = serde_json::from_value(result)?;
    let digits = spreadsheets::minor_digits(currency.parse()?);
    let is_open = |line: &&Line| {
        !["recorded", "undone"].contains(&line.match_status.as_str())
            && (line.net_amount > 0 || line.match_status != "unmatched")
    };
    let row = |line: &Line| {
        let shares = if line.transfers.is_empty() { &line.suggestions } else { &line.transfers };
        let name = |share: &Share| {
            format!("{} {}", share.debtor_name, share.booking_number.as_deref().unwrap_or_default())
        };
        let names: Vec<_> = shares.iter().map(name).chain(line.detail.clone()).collect();
        let amount =
            format!("{:.*}", digits as usize, line.net_amount as f64 / 10_f64.powi(digits.cast_signed()));
        let status = line.match_status.replace('_', " ");
        vec![
            line.number.to_string(),
            line.date.clone(),
            amount,
            line.counterparty.clone(),
            status,
            names.join(", "),
        ]
    };
    let rows: Vec<_> = lines.iter().filter(is_open).map(row).collect();
    let count = |status: &str| lines.iter().filter(|line| line.match_status == status).count();
    let (certain, known) = (count("certain"), count("recorded").saturating_sub(recorded_count));
    let (new, done) = if dry_run { (certain, "would be recorded") } else { (recorded_count, "recorded") };
    let left = rows.len() - if dry_run { certain } else { 0 };
    if !rows.is_empty() {
        output::print_table(&["LINE", "DATE", "AMOUNT", "NAME", "MATCH", "WITH"], rows)?;
    }
    let advice =
        if left == 0 { "" } else { " Decide about these at the desk, under Finance → Bank statement." };
    output::print(format!("{new} {done}, {known} recorded before, {left} left.{advice}\n"))
}
