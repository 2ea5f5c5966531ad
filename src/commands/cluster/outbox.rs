//! `auberge cluster outbox`: pending and failed emails, bank calls and messages.

use clap::{Args, ValueEnum};
use cluster_model::{OutboxRowKind, OutboxRowResponse, OutboxRowState};

use super::OperatorArguments;
use super::format::date_and_time;
use crate::commands::output;
use admin_client::RetryingClient;

/// Show pending and failed emails, refunds, other bank calls and messages. `auberge cluster release` retries or drops permanent
/// failures.
#[derive(Debug, Args)]
pub struct Outbox {
    /// Only rows of this kind.
    #[arg(long)]
    kind: Option<Kind>,
    /// Maximum number of rows.
    #[arg(long, default_value_t = 50, value_parser = clap::value_parser!(u32).range(1..=10_000))]
    limit: u32,
    #[command(flatten)]
    operator: OperatorArguments,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum Kind {
    Mail,
    Bank,
    Message,
    Other,
}

impl Kind {
    const fn of_row(self) -> OutboxRowKind {
        match self {
            Self::Mail => OutboxRowKind::Mail,
            Self::Bank => OutboxRowKind::Bank,
            Self::Message => OutboxRowKind::Message,
            Self::Other => OutboxRowKind::Other,
        }
    }
}

/// Runs the command.
///
/// # Errors
/// When the server cannot be reached, or refuses.
pub async fn run(arguments: Outbox) -> anyhow::Result<()> {
    let mut client = RetryingClient::with_access(&arguments.operator.access).await?;
    let kind = arguments.kind.map(|kind| format!("&kind={}", kind.of_row().into_str())).unwrap_or_default();
    let rows = client.first_items("/v1/cluster/outbox", &kind, arguments.limit).await?;
    super::show(&rows, arguments.operator.json, |rows| match rows.as_slice() {
        [] => println!("no pending or failed rows"),
        rows => println!("{}", table(rows)),
    })
}

/// One line for each row.
fn table(rows: &[OutboxRowResponse]) -> String {
    let line = |row: &OutboxRowResponse| {
        let state = match row.state {
            OutboxRowState::Parked => "failed permanently".to_owned(),
            OutboxRowState::Retrying if row.failed_attempts == 1 => "failed once".to_owned(),
            OutboxRowState::Retrying => format!("failed {} times", row.failed_attempts),
            OutboxRowState::Waiting => "waits".to_owned(),
        };
        vec![
            row.group.clone(),
            row.row.to_string(),
            format!("{} {}", row.kind.into_str(), row.name),
            row.recipient.clone().unwrap_or_default(),
            row.subject.clone().unwrap_or_default(),
            state,
            row.next_attempt_at.map(date_and_time).unwrap_or_default(),
            row.why.clone().unwrap_or_default(),
        ]
    };
    output::table(
        &["group", "row", "kind", "to", "about", "state", "next attempt (UTC)", "error"],
        rows.iter().map(line).collect(),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failed_mail_is_one_line_with_its_error() {
        let row = OutboxRowResponse {
            group: "reservations/0".to_owned(),
            row: 12,
            kind: OutboxRowKind::Mail,
            name: "confirmed".to_owned(),
            recipient: Some("g…@exmaple.org".to_owned()),
            subject: Some("rsv_1".to_owned()),
            state: OutboxRowState::Parked,
            failed_attempts: 0,
            why: Some("550 no such domain".to_owned()),
            next_attempt_at: None,
        };
        let text = table(&[row]);
        let line = text.lines().find(|line| line.contains("rsv_1")).unwrap();
        for part in [
            "reservations/0",
            "12",
            "mail confirmed",
            "g…@exmaple.org",
            "failed permanently",
            "550 no such domain",
        ] {
            assert!(line.contains(part), "{part} is missing in {line}");
        }
    }
}
