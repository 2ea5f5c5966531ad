//! Markdown to HTML: guides, and the texts of problem types.

use pulldown_cmark::{CodeBlockKind, CowStr, Event, Options, Parser, Tag, TagEnd, html};
use serde::Serialize;

use crate::code;

/// A text in both forms.
#[derive(Debug, Serialize)]
pub(crate) struct Text {
    pub markdown: String,
    pub html: String,
}

impl Text {
    pub fn new(markdown: &str) -> Self {
        let markdown = markdown.trim().to_owned();
        let html = to_html(&markdown);
        Self { markdown, html }
    }
}

/// Converts Markdown. Headings get anchors, code blocks are coloured, and HTML is shown as text.
pub(crate) fn to_html(markdown: &str) -> String {
    let mut events = Vec::new();
    let mut parser = Parser::new_ext(markdown, Options::ENABLE_TABLES);
    while let Some(event) = parser.next() {
        match event {
            Event::Html(text) | Event::InlineHtml(text) => events.push(Event::Text(text)),
            Event::Start(Tag::CodeBlock(kind)) => {
                let language = match kind {
                    CodeBlockKind::Fenced(language) => language,
                    CodeBlockKind::Indented => CowStr::Borrowed(""),
                };
                let lines =
                    parser.by_ref().take_while(|event| !matches!(event, Event::End(TagEnd::CodeBlock)));
                let source: String = lines.filter_map(text_of).collect();
                events.push(Event::Html(code::block(&source, &language).into()));
            }
            Event::Start(Tag::Heading { level, .. }) => {
                let inner: Vec<_> = parser
                    .by_ref()
                    .take_while(|event| !matches!(event, Event::End(TagEnd::Heading(_))))
                    .collect();
                let title: String = inner.iter().cloned().filter_map(text_of).collect();
                let anchor = slug(&title);
                events.push(Event::Html(format!("<{level} id=\"{anchor}\">").into()));
                events.extend(inner);
                events.push(Event::Html(format!("</{level}>\n").into()));
            }
            // A wide table is scrolled by itself, also with the keyboard.
            Event::Start(Tag::Table(_)) => {
                events.push(Event::Html(
                    "<div class=\"scroll\" tabindex=\"0\" role=\"group\" aria-label=\"Table\">".into(),
                ));
                events.push(event);
            }
            Event::End(TagEnd::Table) => {
                events.push(event);
                events.push(Event::Html("</div>\n".into()));
            }
            event => events.push(event),
        }
    }
    let mut out = String::with_capacity(markdown.len() * 2);
    html::push_html(&mut out, events.into_iter());
    out
}

fn text_of(event: Event<'_>) -> Option<String> {
    match event {
        Event::Text(text) | Event::Code(text) => Some(text.into_string()),
        Event::SoftBreak => Some(" ".to_owned()),
        _ => None,
    }
}

/// The name of a heading or tag in URLs: `Test cards` becomes `test-cards`.
pub(crate) fn slug(title: &str) -> String {
    let words = title.split(|letter: char| !letter.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    words.map(str::to_ascii_lowercase).collect::<Vec<_>>().join("-")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn html_in_markdown_is_text() {
        let html = to_html("a <b onclick=x>b</b>\n\n<script>alert(1)</script>");
        assert!(!html.contains("<b") && !html.contains("<script"), "{html}");
    }

    #[test]
    fn headings_have_anchors() {
        let html = to_html("# Top\n\n## Test `cards`\n\ntext");
        assert!(html.contains("<h2 id=\"test-cards\">Test <code>cards</code></h2>"), "{html}");
    }
}
