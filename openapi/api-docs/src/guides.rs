//! Guides: the Markdown files in `openapi/guides`.

use rust_embed::RustEmbed;
use serde::Serialize;

use crate::markdown::{Text, to_html};

#[derive(RustEmbed)]
#[folder = "$CARGO_MANIFEST_DIR/../guides"]
struct Files;

/// The order in which guides are read. Others follow by name.
const ORDER: &[&str] = &[
    "introduction",
    "authentication",
    "scopes",
    "errors",
    "idempotency",
    "lists",
    "destinations",
    "rooms-and-payments",
    "own-site",
    "tills",
    "door-locks",
    "books",
    "events",
    "testing",
    "test-clocks",
    "sdks",
    "operators",
    "agents",
    "changelog",
];
/// The address in the commands of the guides. It is replaced by that of the server.
const SAMPLE_URL: &str = "http://127.0.0.1:8080";

/// A guide.
#[derive(Debug, Serialize)]
pub(crate) struct Guide {
    pub name: String,
    /// Its first heading.
    pub title: String,
    /// Its first paragraph.
    pub summary: Text,
    pub markdown: String,
    pub html: String,
}

/// All guides, for a server with this URL.
pub(crate) fn guides(url: &str) -> Vec<Guide> {
    let mut guides: Vec<_> = Files::iter()
        .filter_map(|file| {
            let name = file.strip_suffix(".md")?.to_owned();
            let source = Files::get(&file)?;
            let markdown = String::from_utf8_lossy(&source.data).replace(SAMPLE_URL, url);
            Some(Guide::new(name, markdown))
        })
        .collect();
    let place = |name: &str| ORDER.iter().position(|other| *other == name).unwrap_or(ORDER.len());
    guides.sort_by(|one, other| (place(&one.name), &one.name).cmp(&(place(&other.name), &other.name)));
    guides
}

impl Guide {
    /// The path of its page.
    pub fn path(&self) -> String {
        format!("/docs/guides/{}", self.name)
    }

    fn new(name: String, markdown: String) -> Self {
        let mut paragraphs = markdown.split("\n\n").map(str::trim).filter(|text| !text.is_empty());
        let title = paragraphs.clone().find_map(|text| text.strip_prefix("# "));
        let title = title.and_then(|text| text.lines().next()).unwrap_or(&name).to_owned();
        let summary = paragraphs.find(|text| !text.starts_with(['#', '`', '|', '-'])).unwrap_or_default();
        let summary = Text::new(&summary.replace('\n', " "));
        let html = to_html(&markdown);
        Self { name, title, summary, markdown, html }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_guide_has_a_title_and_a_summary() {
        let guide = Guide::new("x".into(), "# Paging\n\nLists have\npages.\n\n## Next\n\nMore.".into());
        assert_eq!((guide.title.as_str(), guide.summary.markdown.as_str()), ("Paging", "Lists have pages."));
        assert!(guide.html.contains("<h2 id=\"next\">"), "{}", guide.html);
    }

    #[test]
    fn commands_have_the_address_of_the_server() {
        for guide in guides("https://inn.example") {
            assert!(!guide.markdown.contains(SAMPLE_URL), "{}", guide.name);
        }
    }
}
