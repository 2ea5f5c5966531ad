//! Converts Markdown to a PDF file: parses blocks, lays out pages, draws and finishes them.
//!
//! Pure: the same Markdown gives the same bytes on every machine. The only user of pdf-canvas, the Markdown parser,
//! fonts and QR codes.
//!
//! All fonts are embedded. Latin text is drawn with small fonts for Windows-1252 (`standard`). All other text is divided by script and
//! direction (`script`), and drawn with parts of the bundled fonts (`faces`, `embed`) or of the operator's (`folder`).
//!
//! The dialect: CommonMark with tables, and
//! - a head of `key: value` lines between two lines of `---` (see [`head`]);
//! - a table whose header cells are all empty is a table of labels and values, without a header;
//! - a row that is bold throughout is a total: a rule is drawn above it;
//! - a fenced block ```` ```qr ```` is a QR code of its first line, on the right, with the other lines as caption;
//! - a fenced block ```` ```page ```` begins a new page.
//!
//! Raw HTML is rendered as text, images as their alternative text; nothing is fetched.

mod blocks;
mod brand;
mod embed;
mod faces;
mod factur_x;
mod file;
mod finish;
mod flow;
mod folder;
mod head;
mod layout;
mod operators;
mod paint;
mod parse;
mod qr;
mod script;
mod sheet;
mod standard;
mod style;
mod table;

pub use brand::Brand;
pub use folder::{FontError, use_fonts};

use contracts::pdf::Excess;

/// Why a document cannot be drawn.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum DrawError {
    /// A limit is exceeded.
    #[error(transparent)]
    TooLarge(#[from] Excess),
    /// The text does not fit into a QR code.
    #[error("a QR code's text is empty or too long")]
    Qr,
    /// A line of the head is invalid.
    #[error("line {line} of the document's head: {reason}")]
    Head {
        /// Counted from the first `---`.
        line: u32,
        /// In words.
        reason: String,
    },
}

/// Draws `markdown`, with `banner` in place of the banner of its head, if there is one. `factur_x` is the XML of an invoice, to embed.
///
/// # Errors
/// If a limit is exceeded.
pub fn document(
    markdown: &str,
    banner: Option<&str>,
    brand: &Brand,
    factur_x: Option<&str>,
    pages_max: usize,
) -> Result<Vec<u8>, DrawError> {
    // PDF/A forbids the box that stands for a missing character.
    let markdown = &if factur_x.is_some() { script::without_boxes(markdown) } else { markdown.into() };
    let (mut head, body) = head::split(markdown)?;
    if let Some(banner) = banner {
        banner.clone_into(&mut head.banner);
    }
    let blocks = parse::blocks(body)?;
    let mut pages = layout::pages(&head, brand, &blocks, pages_max)?;
    brand.recolour(&mut pages);
    finish::file(&pages, &head, brand, factur_x).map_err(|_| Excess::Drawing.into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn documents_of_200_pages() {
        let text: String = (1..=200).map(|page| format!("Łódź {page}\n\n```page\n```\n")).collect();
        let text = text.trim_end_matches("```page\n```\n");
        let pages = |document: &[u8]| document.windows(12).filter(|part| part == b"/Type /Page ").count();
        let document = document(text, None, &Brand::default(), None, 200).expect("drawn");
        assert_eq!(pages(&document), 200);
        assert!(document.len() < 200_000, "{} bytes", document.len());
        assert_eq!(
            super::document(text, None, &Brand::default(), None, 199),
            Err(Excess::Pages { max: 199 }.into())
        );
    }
}
