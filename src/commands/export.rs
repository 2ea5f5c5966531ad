//! `auberge export --hotel ID DIR`.

use std::fs::{DirBuilder, File};
use std::io::{BufWriter, IsTerminal, Write};
use std::os::unix::fs::DirBuilderExt;
use std::path::{Path, PathBuf};

use admin_client::{RetryingClient, Target, is_problem};
use anyhow::{Context, ensure};
use clap::Args;
use contracts::reservations::CALENDAR_NIGHTS_MAX;
use protocol::problem_types::{FORBIDDEN, INSUFFICIENT_SCOPE, STALE_SIGN_IN};
use serde_json::{Value, json};
use spreadsheets::export::Rows;

/// The arguments of the command.
#[derive(Debug, Args)]
pub struct Arguments {
    /// The folder. It must be new or empty.
    #[arg(value_name = "DIR")]
    folder: PathBuf,
    /// The id of the hotel. A client needs the scopes `exports:read` and `feeds:read` there, and `staff:read` for the list of staff.
    #[arg(long, value_name = "ID")]
    hotel: String,
    /// Print the numbers of records as JSON.
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    target: Target,
}

/// Runs the command. `hotel.jsonl` is written last, so that an export that was interrupted cannot be imported.
pub async fn run(arguments: Arguments) -> anyhow::Result<()> {
    let Arguments { folder, hotel, json, target } = arguments;
    let mut server = RetryingClient::sign_in(&target).await?;
    let base = format!("/v1/hotels/{hotel}");
    let settings: Value = server.get(&base).await?;
    let audit: Value = server.get(&format!("{base}/night-audit")).await?;
    let today: domain::Date = text(&audit["date"]).parse().context("the hotel's date")?;
    let staff: Value = match server.get(&format!("{base}/staff")).await {
        // `hotel:manage` does not include the scope, and the hotel can move without the list.
        Err(error) if is_problem(&error, &INSUFFICIENT_SCOPE) || is_problem(&error, &FORBIDDEN) => {
            eprintln!("The staff is left out: that needs the scope `staff:read`.");
            json!({ "members": [] })
        }
        staff => staff.context("exporting the staff")?,
    };
    let is_used = folder.read_dir().is_ok_and(|mut entries| entries.next().is_some());
    ensure!(!is_used, "{} is not empty; choose a new folder", folder.display());
    for part in ["invoices", "photos"] {
        // It has the data of guests.
        let created = DirBuilder::new().recursive(true).mode(0o700).create(folder.join(part));
        created.with_context(|| format!("creating {}", folder.display()))?;
    }
    let progress = admin_client::progress::spinner("exporting");
    let mut export = Export { server, target: &target, folder: &folder };
    // These need a recent sign-in, so they do not wait for the long lists.
    let originals = format!("{base}/export/invoices?limit=100");
    let newest = export.server.get(&originals).await.context("exporting the invoices")?;
    let records = format!("{base}/export/records?limit=100");
    let first_records = export.server.get(&records).await.context("exporting the records")?;
    let hotel_line = export.server.download(&format!("{base}/export/hotel.jsonl")).await;
    let hotel_line = hotel_line.context("exporting hotel.jsonl")?;
    export.write("settings.json", format!("{settings:#}\n").as_bytes())?;
    export.write("staff.json", format!("{staff:#}\n").as_bytes())?;
    let mut rows =
        Rows::new(File::create(folder.join("reservations.csv"))?, text(&settings["currency"]).parse()?)?;
    let path = format!("{base}/export/reservations?limit=100");
    let reservations = export.list("reservations.jsonl", &path, |record| Ok(rows.add(&record)?)).await?;
    rows.finish()?;
    let mut files = Vec::new();
    let mut photos = Vec::new();
    let add_invoice = |invoice: Value| {
        let name = text(&invoice["number"]).replace('/', "-");
        let id = text(&invoice["id"]);
        for kind in ["pdf", "xml"].into_iter().filter(|kind| *kind == "pdf" || invoice["has_xml"] == true) {
            files.push((format!("invoices/{name}.{kind}"), format!("/v1/invoices/{id}/invoice.{kind}")));
        }
        Ok(())
    };
    let invoices = export.list("invoices.jsonl", &format!("{base}/invoices?limit=100"), add_invoice).await?;
    let add_photo = |photo: Value| {
        photos.push((format!("photos/{}.jpg", text(&photo["id"])), text(&photo["path"]).to_owned()));
        Ok(())
    };
    let photo_count = export.list("photos.jsonl", &format!("{base}/photos"), add_photo).await?;
    let rooms = export.list("rooms.jsonl", &format!("{base}/rooms"), |_| Ok(())).await?;
    let calendar = |first: i32| {
        format!(
            "{base}/calendar?from={}&to={}",
            today.plus_days(first),
            today.plus_days(first + CALENDAR_NIGHTS_MAX - 1)
        )
    };
    for (name, path) in [
        ("calendar.jsonl", calendar(0)),
        ("calendar-past.jsonl", calendar(-CALENDAR_NIGHTS_MAX)),
        ("guests.jsonl", format!("{base}/guests?limit=100")),
        ("companies.jsonl", format!("{base}/companies?limit=100")),
        ("blocks.jsonl", format!("{base}/blocks?limit=100")),
        ("room-faults.jsonl", format!("{base}/room-faults")),
        ("feeds.jsonl", format!("{base}/feeds")),
        ("reviews.jsonl", format!("/v1/hotels/{hotel}/reviews?limit=100")),
    ] {
        export.list(name, &path, |_| Ok(())).await?;
    }
    export.list_from("record-originals.jsonl", &records, first_records, |_| Ok(())).await?;
    export.list_from("invoice-originals.jsonl", &originals, newest, |_| Ok(())).await?;
    for (name, path) in files.into_iter().chain(photos) {
        let bytes = loop {
            match export.server.download(&path).await {
                Ok(bytes) => break bytes,
                Err(error) => export.sign_in_again(&name, error).await?,
            }
        };
        export.write(&name, &bytes)?;
    }
    export.write("hotel.jsonl", &hotel_line)?;
    progress.finish_and_clear();
    if json {
        println!(
            "{}",
            json!({ "reservations": reservations, "invoices": invoices, "rooms": rooms, "photos": photo_count })
        );
    } else {
        println!(
            "{}: reservations {reservations}, invoices {invoices}, rooms {rooms}, photos {photo_count}",
            folder.display()
        );
    }
    Ok(())
}

struct Export<'a> {
    server: RetryingClient<'a>,
    target: &'a Target,
    folder: &'a Path,
}

impl Export<'_> {
    fn write(&self, name: &str, bytes: &[u8]) -> anyhow::Result<()> {
        std::fs::write(self.folder.join(name), bytes).with_context(|| format!("writing {name}"))
    }

    async fn page(&mut self, name: &str, path: &str) -> anyhow::Result<Value> {
        loop {
            match self.server.get(path).await {
                Ok(page) => return Ok(page),
                Err(error) => self.sign_in_again(name, error).await?,
            }
        }
    }

    /// Guests' details need a recent sign-in, and a large hotel takes longer than one lasts. So a person at a terminal can renew it,
    /// and the export goes on where it was. Any other `error` is returned.
    async fn sign_in_again(&mut self, name: &str, error: anyhow::Error) -> anyhow::Result<()> {
        let input = std::io::stdin();
        if input.is_terminal() && is_problem(&error, &STALE_SIGN_IN) {
            eprintln!(
                "\nYour sign-in is no longer recent. Run `auberge login` in another terminal, then press Enter here."
            );
            if input.read_line(&mut String::new())? > 0 {
                self.server = RetryingClient::sign_in(self.target).await?;
                return Ok(());
            }
        }
        Err(error.context(format!("exporting {name}")))
    }

    /// Writes each item of a list on a line, and returns their number. A list with several pages has a query in its `path`.
    async fn list(
        &mut self,
        name: &str,
        path: &str,
        each: impl FnMut(Value) -> anyhow::Result<()>,
    ) -> anyhow::Result<u64> {
        let first = self.page(name, path).await?;
        self.list_from(name, path, first, each).await
    }

    /// The same for a list whose first `page` is read already.
    async fn list_from(
        &mut self,
        name: &str,
        path: &str,
        mut page: Value,
        mut each: impl FnMut(Value) -> anyhow::Result<()>,
    ) -> anyhow::Result<u64> {
        let mut file =
            BufWriter::new(File::create(self.folder.join(name)).with_context(|| format!("writing {name}"))?);
        let mut count = 0;
        loop {
            for item in page["items"].as_array_mut().map(std::mem::take).unwrap_or_default() {
                writeln!(file, "{item}")?;
                each(item)?;
                count += 1;
            }
            let Some(cursor) = page["next_cursor"].as_str() else { break };
            let next = format!("{path}&cursor={cursor}");
            page = self.page(name, &next).await?;
        }
        file.flush().with_context(|| format!("writing {name}"))?;
        Ok(count)
    }
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
