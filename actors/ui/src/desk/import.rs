//! Imports reservations from a CSV file: upload, mapping of its columns, a preview, and then the import.

use std::time::Duration;

use contracts::scope;
use group::Call;
use poem::web::Multipart;
use poem::{Response, handler};
use serde_json::{Value, json};
use spreadsheets::import::{self, Mode, ROWS_MAX, Summary};
use spreadsheets::{COLUMNS, Column, Mapping, Sheet};

use super::frame::{Desk, Section};
use crate::kit::{PageContext, PageError, download, text};

/// How long the import of a file may take.
const TIMEOUT: Duration = Duration::from_secs(25);
/// The rows and the errors that the preview shows.
const ROWS_SHOWN: usize = 5;
const ERRORS_SHOWN: usize = 50;

#[handler]
pub(super) async fn show(mut context: PageContext) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::IMPORTS_WRITE).await?;
    page(&mut context, &desk, &[], Value::Null)
}

fn page(
    context: &mut PageContext,
    desk: &Desk,
    errors: &[String],
    preview: Value,
) -> Result<Response, PageError> {
    let columns = COLUMNS.map(|Column { name, is_required, .. }| json!({ "name": name, "is_required": is_required, "about": text!(context.locale, &format!("desk-column-{name}")) }));
    let view = json!({
        "columns": columns, "rows_max": ROWS_MAX, "errors": &errors[..errors.len().min(ERRORS_SHOWN)], "error_count": errors.len(), "preview": preview,
    });
    desk.page(context, "desk/import.html", Section::Hotel, "desk-import-reservations", view)
}

/// The file comes as an upload first. The preview then has its text in a field, so that nothing is stored before the import.
#[handler]
pub(super) async fn upload(mut context: PageContext, parts: Multipart) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::IMPORTS_WRITE).await?;
    let (fields, mut files) = download::uploads(parts).await?;
    let (_, file) = files.pop().unwrap_or_default();
    context.check_form(&fields)?;
    let text = edge::text_file::decode(&file).map_err(|why| why.to_string());
    let (sheet, text) =
        match text.and_then(|text| Ok((Sheet::read(&text).map_err(|why| why.to_string())?, text))) {
            Ok(read) => read,
            Err(why) => return page(&mut context, &desk, &[why], Value::Null),
        };
    let chosen = COLUMNS.iter().filter(|_| !fields.get("action").is_empty());
    let mapping: Mapping =
        chosen.map(|column| (column.name.to_owned(), fields.get(column.name).to_owned())).collect();
    let mode = if fields.get("action") == "import" { Mode::Import } else { Mode::DryRun };
    let call = Call { deadline: tokio::time::Instant::now() + TIMEOUT, ..desk.call.clone() };
    let Summary { created, unchanged, errors, overbooked } =
        import::run(context.client(), &call, &desk.hotel, &sheet, &mapping, mode).await?;
    if mode == Mode::Import && errors.is_empty() {
        let reservations = text!(context.locale, "desk-count-reservations", reservations = created);
        let (tone, warning) = match overbooked.is_empty() {
            true => ("", String::new()),
            false => ("heed", format!(" {}", text!(context.locale, "desk-import-overbooked"))),
        };
        context.flash(
            tone,
            text!(context.locale, "desk-import-done", reservations = reservations, warning = warning),
        );
        return Ok(context.redirect(&desk.href("/chart")));
    }
    let positions = COLUMNS.map(|column| sheet.position(column.name, &mapping));
    let used =
        || COLUMNS.iter().zip(positions).filter_map(|(column, position)| Some((column.name, position?)));
    let row = |(line, values): &(u64, Vec<String>)| {
        (*line, used().map(|(_, position)| values[position].clone()).collect::<Vec<_>>())
    };
    let preview = json!({
        "text": text, "headings": sheet.headings, "positions": positions, "new": text!(context.locale, "desk-count-reservations", reservations = created), "created": created, "unchanged": unchanged,
        "names": used().map(|(name, _)| name).collect::<Vec<_>>(), "rows": sheet.rows.iter().take(ROWS_SHOWN).map(row).collect::<Vec<_>>(),
    });
    page(&mut context, &desk, &errors.iter().map(ToString::to_string).collect::<Vec<_>>(), preview)
}
