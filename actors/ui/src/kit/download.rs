//! Files: in responses, and in forms.

use language::Locale;
use personal_data::Export;
use poem::http::header;
use poem::web::Multipart;
use poem::{Body, Response};

use super::{Fields, PageError, text};

/// For a file whose address never has another content.
pub(crate) const IMMUTABLE: &str = "public, max-age=31536000, immutable";
pub(crate) const PRIVATE: &str = "private, no-store";

/// `caching` is the value of `Cache-Control`.
pub(crate) fn content(media_type: &str, caching: &str, body: impl Into<Body>) -> Response {
    Response::builder().content_type(media_type).header(header::CACHE_CONTROL, caching).body(body)
}

/// A private file with a name. `disposition` is `inline` or `attachment`.
pub(crate) fn named(media_type: &str, disposition: &str, name: &str, body: impl Into<Body>) -> Response {
    let name: String = name.chars().filter(|c| c.is_ascii_alphanumeric() || "-_.".contains(*c)).collect();
    let response = Response::builder().content_type(media_type).header(header::CACHE_CONTROL, PRIVATE);
    response.header(header::CONTENT_DISPOSITION, format!("{disposition}; filename=\"{name}\"")).body(body)
}

pub(crate) fn export_file(locale: Locale, export: &Export) -> Response {
    let name = format!("{}.json", text!(locale, "personal-data-file"));
    named("application/json", "attachment", &name, export.to_json_file())
}

/// The name and the content of a file.
type Upload = (String, Vec<u8>);

/// The fields and the files of a form. The field `file` can have one as a text.
pub(crate) async fn uploads(mut parts: Multipart) -> Result<(Fields, Vec<Upload>), PageError> {
    let mut fields = Fields::default();
    let mut files = Vec::new();
    while let Some(part) = parts.next_field().await.map_err(|_| PageError::BadRequest)? {
        let name = part.name().unwrap_or_default().to_owned();
        let file_name = part.file_name().or((name == "file").then_some("")).map(str::to_owned);
        let bytes = part.bytes().await.map_err(|_| PageError::BadRequest)?;
        match file_name {
            // A form without a chosen file has an empty one.
            Some(file_name) => files.extend((!bytes.is_empty()).then_some((file_name, bytes))),
            None => fields.0.push((name, String::from_utf8_lossy(&bytes).into_owned())),
        }
    }
    Ok((fields, files))
}
