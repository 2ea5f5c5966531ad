//! The export of a person's data, as a file that the browser saves.

use personal_data::Export;
use poem::Response;
use poem::http::header;

pub(crate) fn export_file(export: &Export) -> Response {
    Response::builder()
        .content_type("application/json")
        .header(header::CONTENT_DISPOSITION, "attachment; filename=\"personal-data.json\"")
        .header(header::CACHE_CONTROL, "private, no-store")
        .body(export.to_json_file())
}
