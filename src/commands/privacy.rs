//! `auberge privacy export|erase`.

use std::time::{Duration, Instant};

use admin_client::{RetryingClient, Target};
use clap::{Args, Subcommand};
use cluster_model::VacuumProgress;
use serde_json::{Value, json};

use super::CommonArguments;
use crate::commands::output;
use crate::commands::process::Incomplete;

const POLL: Duration = Duration::from_millis(500);
const VACUUM_MAX: Duration = Duration::from_secs(3600);

/// Commands for personal data.
#[derive(Debug, Subcommand)]
pub enum Arguments {
    /// Print, as JSON, the account, guest records, reservations, payments and reviews of a person.
    Export {
        #[command(flatten)]
        person: Person,
        /// Print JSON, which is also the default.
        #[arg(long)]
        json: bool,
        #[command(flatten)]
        target: Target,
    },
    /// Close a person's account, remove their guest records, and anonymise their reservations and receipts. This cannot be undone.
    ///
    /// Refused while a stay is still to come. Amounts, dates and documents with a buyer's address stay.
    Erase {
        #[command(flatten)]
        person: Person,
        /// Remove the old bytes from all disks now instead of within 24 hours, and wait for it. Exits with 3 if a node cannot do it now.
        #[arg(long)]
        now: bool,
        #[command(flatten)]
        common: CommonArguments,
    },
}

/// Whose data is meant.
#[derive(Debug, Args)]
pub struct Person {
    /// The guest's email address, or the id of a guest record or of a person in the guest register (gue_…).
    person: String,
    /// If several people use the address: only the one with this name.
    #[arg(long, conflicts_with = "all")]
    name: Option<String>,
    /// If several people use the address: all of them.
    #[arg(long)]
    all: bool,
}

/// Runs the command.
pub async fn run(arguments: Arguments) -> anyhow::Result<()> {
    match arguments {
        Arguments::Export { person, target, .. } => {
            let server = target.sign_in().await?;
            output::print_json(&server.post::<Value>("/v1/privacy/exports", &request(&person)).await?)
        }
        Arguments::Erase { person, now, common } => erase(&person, now, common.json, &common.target).await,
    }
}

fn request(Person { person, name, all }: &Person) -> Value {
    let is_record = person.starts_with(domain::GuestId::PREFIX) && !person.contains('@');
    let mut request =
        if is_record { json!({"guest_id": person}) } else { json!({"email": person, "all": all}) };
    if let Some(name) = name {
        request["name"] = json!(name);
    }
    request
}

async fn erase(person: &Person, now: bool, json: bool, target: &Target) -> anyhow::Result<()> {
    let mut server = RetryingClient::sign_in(target).await?;
    let erased: Value = server.post_idempotent("/v1/privacy/erasures", &request(person)).await?;
    if json {
        output::print_json(&erased)?;
    } else {
        print!("{}", summary(&erased));
    }
    let VacuumProgress { postponed, set_aside, .. } =
        if now { vacuum(&mut server).await? } else { VacuumProgress::default() };
    if !set_aside.is_empty() {
        let folders = set_aside.join("; ");
        return Err(Incomplete(format!(
            "the data is erased, but damaged files may still have it. Delete these folders: {folders}"
        ))
        .into());
    }
    if !postponed.is_empty() {
        let nodes = postponed.join("; ");
        return Err(Incomplete(format!(
            "the data is erased, but these remove its old bytes later, by themselves: {nodes}"
        ))
        .into());
    }
    match (json, now) {
        (true, _) => {}
        (false, true) => println!("The old bytes have left all disks."),
        (false, false) => {
            println!("The old bytes leave the disks within 24 hours; --now removes them at once.");
        }
    }
    Ok(())
}

/// Waits until the nodes have rewritten their files. Returns those that cannot, with the reason.
async fn vacuum(server: &mut RetryingClient<'_>) -> anyhow::Result<VacuumProgress> {
    let spinner = admin_client::progress::spinner("rewriting the stores");
    let begun = Instant::now();
    loop {
        let VacuumProgress { pending, mut postponed, set_aside } =
            server.post_idempotent("/v1/cluster/vacuum", &json!({})).await?;
        if pending.is_empty() || begun.elapsed() > VACUUM_MAX {
            spinner.finish_and_clear();
            postponed.extend(pending.iter().map(|node| format!("{node}: still at work")));
            return Ok(VacuumProgress { pending, postponed, set_aside });
        }
        spinner.set_message(format!("rewriting the stores of {}", pending.join(", ")));
        tokio::time::sleep(POLL).await;
    }
}

fn summary(erased: &Value) -> String {
    let count = |name: &str| match erased[format!("{name}_count")].as_u64().unwrap_or_default() {
        0 => None,
        1 => Some(format!("1 {name}")),
        many => Some(format!("{many} {name}s")),
    };
    let account = (erased["account_closed"] == true).then(|| "the account".to_owned());
    let parts: Vec<_> = account
        .into_iter()
        .chain(["reservation", "payment", "review"].into_iter().filter_map(count))
        .collect();
    let records = match erased["guest_record_count"].as_u64().unwrap_or_default() {
        0 => String::new(),
        1 => "Removed: 1 guest record.\n".to_owned(),
        many => format!("Removed: {many} guest records.\n"),
    };
    let entries = erased["register_entry_count"].as_u64().unwrap_or_default();
    let has_register = erased["kept"].as_array().into_iter().flatten().any(|kept| kept["kind"] == "register");
    let mut text = match parts.is_empty() {
        true if entries > 0 => "Removed: the person from the guest register.\n".to_owned(),
        true if has_register => String::new(),
        true if !records.is_empty() => String::new(),
        true if erased["kept"] != json!([]) => {
            "Erased: the address, from guest records, invitations and pending changes of accounts.\n"
                .to_owned()
        }
        true => "No account, guest record, reservation or payment was found.\n".to_owned(),
        false => format!("Erased: {}.\n", parts.join(", ")),
    };
    text += &records;
    for kept in erased["kept"].as_array().into_iter().flatten() {
        let until = kept["until"].as_str().map(|date| format!(" until {date}")).unwrap_or_default();
        text += &format!("Kept{until}: {}.\n", kept["description"].as_str().unwrap_or_default());
    }
    text
}
