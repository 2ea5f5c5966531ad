//! Renders a document from a template and its data.

use contracts::pdf::{BadData, DATA_BYTES_MAX, Excess, PAGES_MAX, Refusal, SOURCE_BYTES_MAX};
use render::untrusted::check_untrusted;
use render::{Format, Limit, Limits, RenderError, RenderErrorKind, render_untrusted_with};

use crate::draw::{self, DrawError};

const LIMITS: Limits = Limits {
    source_bytes_max: SOURCE_BYTES_MAX,
    output_bytes_max: 1 << 20,
    fuel: 400_000,
    work_bytes_max: 4 << 20,
};

/// The built-in templates whose documents must render however long they are. The invoice of a company has up to 6,000 lines with 600 kB
/// of text, and the emergency list up to seven lines for each room.
const LONG: [&str; 2] = [contracts::pdf::INVOICE, contracts::pdf::EMERGENCY_LIST];

/// The bytes of data, the limits of the template and the pages of [`LONG`] documents.
const LONG_LIMITS: (usize, Limits, usize) = (24 << 20, guest_texts::issued::LIMITS, 3_000);

/// The purpose for which a document is rendered.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    /// To be sent and kept.
    Document,
    /// To look at a template: each page is marked as a preview, whatever the data is.
    Preview,
}

/// The mark across the top of each page of a preview.
const PREVIEW_BANNER: &str = "PREVIEW – not a valid document";

/// Renders a PDF file. The same source and data give the same bytes. If the data has the XML of an invoice as `factur_x`, the file is a
/// PDF/A-3 with that XML inside.
///
/// # Errors
/// The error in the data or the template and its location, or the limit that was reached.
pub fn document(source: &str, data_json: &str, purpose: Purpose) -> Result<Vec<u8>, Refusal> {
    file(source, data_json, None, purpose)
}

/// Draws `issued` if there is such a text, and otherwise renders `source`.
fn file(source: &str, data_json: &str, issued: Option<&str>, purpose: Purpose) -> Result<Vec<u8>, Refusal> {
    let is_long =
        purpose == Purpose::Document && LONG.iter().any(|name| crate::builtin::source(name) == Some(source));
    let (bytes_max, limits, pages_max) =
        if is_long { LONG_LIMITS } else { (DATA_BYTES_MAX, LIMITS, PAGES_MAX) };
    if data_json.len() > bytes_max {
        return Err(Refusal::TooLarge(Excess::Data { bytes_max: bytes_max as u32 }));
    }
    let data: serde_json::Value = serde_json::from_str(data_json).map_err(|error| {
        // The parser's message could repeat the data.
        Refusal::BadData(BadData::NotJson { line: error.line() as u32, column: error.column() as u32 })
    })?;
    if !data.is_object() {
        return Err(Refusal::BadData(BadData::NotAnObject));
    }
    let messages = Some(guest_texts::messages());
    let markdown = match issued {
        Some(text) => text.to_owned(),
        None => render_untrusted_with(Format::Markdown, source, &data, limits, messages).map_err(refusal)?,
    };
    let banner = (purpose == Purpose::Preview).then_some(PREVIEW_BANNER).or(data["void_banner"].as_str());
    let factur_x = data["factur_x"].as_str().filter(|_| purpose == Purpose::Document);
    let brand = draw::Brand::from_json(&data["brand"]);
    draw::document(&markdown, banner, &brand, factur_x, pages_max).map_err(|error| match error {
        DrawError::TooLarge(excess) => Refusal::TooLarge(excess),
        DrawError::Qr | DrawError::Head { .. } => {
            Refusal::BadTemplate { line: None, reason: error.to_string() }
        }
    })
}

/// Like [`document`], but with the built-in template if its override fails: no sample data covers all bookings, and a guest must get
/// the receipt. A preview shows the error. The `issued` text of a valid document stands for the built-in template.
pub(crate) fn with_fallback(
    name: &str,
    source: &str,
    data_json: &str,
    issued: Option<&str>,
    purpose: Purpose,
) -> Result<Vec<u8>, Refusal> {
    let built_in = crate::builtin::source(name).filter(|_| purpose == Purpose::Document);
    let Some(built_in) = built_in else { return document(source, data_json, purpose) };
    if source == built_in {
        return file(built_in, data_json, issued, purpose);
    }
    document(source, data_json, purpose).or_else(|refusal| {
        let file = file(built_in, data_json, issued, purpose)?;
        // Not the reason: it could repeat the data.
        let line = match refusal {
            Refusal::BadTemplate { line, .. } | Refusal::DataMismatch { line, .. } => line,
            _ => None,
        };
        tracing::warn!(template = name, line, "a stored template failed; the built-in one was used");
        Ok(file)
    })
}

/// Whether a template can be used. One that replaces a built-in template has to render its sample data.
///
/// # Errors
/// The error and its location.
pub(crate) fn check(name: &str, source: &str) -> Result<(), Refusal> {
    if name == contracts::pdf::INVOICE {
        return Err(Refusal::BadTemplate {
            line: None,
            reason: "issued invoices never change, so it cannot be overridden".to_owned(),
        });
    }
    check_untrusted(source, LIMITS).map_err(refusal)?;
    let Some(sample) = crate::builtin::sample(name) else { return Ok(()) };
    document(source, sample, Purpose::Preview).map(drop).map_err(|refusal| match refusal {
        Refusal::DataMismatch { line, reason } => Refusal::BadTemplate { line, reason },
        other => other,
    })
}

fn refusal(error: RenderError) -> Refusal {
    let RenderError { kind, line, reason, .. } = error;
    match kind {
        RenderErrorKind::Template | RenderErrorKind::NotFound => Refusal::BadTemplate { line, reason },
        RenderErrorKind::Data => Refusal::DataMismatch { line, reason },
        RenderErrorKind::LimitExceeded(limit) => Refusal::TooLarge(match limit {
            Limit::Source => Excess::Template { bytes_max: SOURCE_BYTES_MAX as u32 },
            Limit::Work => Excess::Work,
            Limit::Output => Excess::Output,
        }),
    }
}
