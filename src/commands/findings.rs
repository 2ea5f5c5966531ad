//! `auberge findings list|mail|refund|resolve`.

use anyhow::bail;
use clap::Subcommand;
use serde_json::{Value, json};

use super::CommonArguments;
use crate::commands::cluster::moves::segment;
use crate::commands::output;
use admin_client::{ApiClient, Target};

/// Small enough for the server to fetch the guests of a page from the bank in time.
const PAGE: u32 = 25;

/// Commands for the differences between the bank, payments and reservations.
#[derive(Debug, Subcommand)]
pub enum Arguments {
    /// List findings with their hotel, dates and guest, newest first.
    List {
        /// Only those of guests whose paid booking or payment was lost.
        #[arg(long)]
        affected: bool,
        /// Only those that have not ended.
        #[arg(long)]
        open: bool,
        #[command(flatten)]
        common: CommonArguments,
    },
    /// Email guests that their booking or payment was lost, in their language. Each payment is mailed about only once.
    Mail {
        /// The payment of one finding.
        #[arg(required_unless_present = "all")]
        payment: Option<String>,
        /// All affected guests, except those whose finding staff has resolved.
        #[arg(long, conflicts_with = "payment")]
        all: bool,
        /// Print the findings that were mailed about as JSON.
        #[arg(long)]
        json: bool,
        #[command(flatten)]
        target: Target,
    },
    /// Refund a payment whose booking was lost. This ends its finding.
    Refund {
        /// The payment of the finding.
        payment: String,
        /// Print the refund as JSON.
        #[arg(long)]
        json: bool,
        #[command(flatten)]
        target: Target,
    },
    /// Mark a finding as settled without a refund, for example to keep the money as a fee.
    Resolve {
        /// The payment of the finding.
        payment: String,
        /// The action that you took.
        #[arg(long, value_name = "TEXT")]
        note: String,
        #[command(flatten)]
        common: CommonArguments,
    },
}

/// Runs the command.
///
/// # Errors
/// When the server cannot be reached, or refuses.
pub async fn run(arguments: Arguments) -> anyhow::Result<()> {
    match arguments {
        Arguments::List { affected, open, common: CommonArguments { json, target } } => {
            let findings = list(&target.sign_in().await?, affected, open).await?;
            if json {
                return output::print_json(&findings);
            }
            let columns = ["payment", "kind", "state", "amount", "hotel", "stay", "guest", "email", "mailed"];
            output::print_table(&columns, findings.iter().map(row).collect())?;
        }
        Arguments::Mail { payment: Some(payment), json, target, .. } => {
            let finding = mail(&target.sign_in().await?, &payment, json).await?;
            if json {
                return output::print_json(&[finding]);
            }
        }
        Arguments::Mail { payment: None, json, target, .. } => {
            mail_all(&target.sign_in().await?, json).await?;
        }
        Arguments::Refund { payment, json, target } => {
            let server = target.sign_in().await?;
            let id = segment(&payment)?;
            let finding: Value = server.get(&format!("/v1/findings/{id}")).await?;
            if finding["kind"] != "booking_lost" {
                bail!("the booking of {payment} is not lost, or was booked again: nothing was refunded");
            }
            if finding["amount"].is_null() {
                bail!("{payment} only saved a card: `auberge findings resolve` puts its rooms on sale");
            }
            let refund: Value = server.post(&format!("/v1/payments/{id}/refunds"), &json!({})).await?;
            if refund["status"] == "failed" {
                // A refund also fails when the bank has an earlier one, which was lost here.
                let now: Value = server.get(&format!("/v1/payments/{id}")).await?;
                let mut refunds = now["refunds"].as_array().into_iter().flatten();
                if let Some(earlier) = refunds.find(|other| other["status"] != "failed") {
                    let said =
                        format!("{payment} had been refunded at the bank already; nothing is refunded twice");
                    return output::print_either(json, earlier, &said);
                }
                bail!(
                    "the bank refused the refund of {payment}: retry it at /operate, or pay the guest in another way"
                );
            }
            output::print_either(
                json,
                &refund,
                &format!("{} of {payment} is being refunded", money(&refund)),
            )?;
        }
        Arguments::Resolve { payment, note, common: CommonArguments { json, target } } => {
            let path = format!("/v1/findings/{}/resolve", segment(&payment)?);
            let finding: Value = target.sign_in().await?.post(&path, &json!({ "note": note })).await?;
            output::print_either(
                json,
                &finding,
                &format!("the finding of {payment} is {}", text(&finding["outcome"])),
            )?;
        }
    }
    Ok(())
}

async fn list(server: &ApiClient, affected: bool, open: bool) -> anyhow::Result<Vec<Value>> {
    server.list(&format!("/v1/findings?guest_affected={affected}&open={open}&limit={PAGE}")).await
}

async fn mail(server: &ApiClient, payment: &str, json: bool) -> anyhow::Result<Value> {
    let path = format!("/v1/findings/{}/mail", segment(payment)?);
    let finding: Value = admin_client::send(server.request(reqwest::Method::POST, &path)).await?;
    if !json {
        println!("{payment}: the email was queued at {}", text(&finding["mailed_at"]));
    }
    Ok(finding)
}

async fn mail_all(server: &ApiClient, json: bool) -> anyhow::Result<()> {
    let mut due = list(server, true, false).await?;
    due.retain(|finding| finding["mailed_at"].is_null() && finding["outcome"] != "resolved");
    let mut mailed = Vec::new();
    for payment in due.iter().map(|finding| text(&finding["payment_id"])) {
        match mail(server, payment, json).await {
            Ok(finding) => mailed.push(finding),
            Err(error) => eprintln!("{payment}: {error:#}"),
        }
    }
    let failed = due.len() - mailed.len();
    if failed > 0 {
        bail!("{failed} of {} guests were not mailed; it is safe to repeat this command", due.len());
    }
    output::print_either(json, &mailed, &format!("emails queued: {}", due.len()))
}

fn row(finding: &Value) -> Vec<String> {
    // Guests choose their names, which must not control the terminal.
    let field = |name: &str| text(&finding[name]).replace(char::is_control, " ");
    let waiting = if finding["needs_staff"] == true { "needs staff" } else { "being repaired" };
    let hotel = if finding["hotel_name"].is_string() { "hotel_name" } else { "hotel_id" };
    vec![
        field("payment_id"),
        field("kind").replace('_', " "),
        finding["outcome"].as_str().unwrap_or(waiting).to_owned(),
        money(finding),
        field(hotel),
        finding["check_in"]
            .as_str()
            .map(|from| format!("{from} to {}", field("check_out")))
            .unwrap_or_default(),
        field("guest_name"),
        field("guest_email"),
        if finding["mailed_at"].is_string() { "yes" } else { "no" }.to_owned(),
    ]
}

/// The `amount` and `currency` of a record as `129.00 EUR`; empty without an amount.
fn money(money: &Value) -> String {
    let (Some(amount), currency) = (money["amount"].as_u64(), text(&money["currency"])) else {
        return String::new();
    };
    match render::minor_digits(currency).unwrap_or(0) {
        0 => format!("{amount} {currency}"),
        digits => {
            let unit = 10u64.pow(digits);
            let width = digits as usize;
            format!("{}.{:0width$} {currency}", amount / unit, amount % unit)
        }
    }
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
