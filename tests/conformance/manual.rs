//! The manual for hotels names only labels that the pages have. Bold type is reserved for them.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};
use test_support::workspace;

#[test]
fn bold_text_is_a_label_of_a_page() {
    let root = workspace();
    let messages = files(&root.join("actors/ui/locales/en"));
    let labels: BTreeSet<String> = messages.iter().flat_map(|file| labels(&read(file))).collect();
    // The generated table of countries stresses its warnings.
    let mut pages = [files(&root.join("docs/hotel")), files(&root.join("docs/reference"))].concat();
    pages.retain(|page| !page.ends_with("countries.md"));

    let mut found = 0;
    let mut unknown = Vec::new();
    for page in &pages {
        for text in bold_texts(&read(page)) {
            found += 1;
            for label in text.split(" → ").filter(|label| !labels.contains(*label)) {
                unknown.push(format!("{}: {label}", page.strip_prefix(&root).unwrap().display()));
            }
        }
    }
    assert!(found > 100, "only {found} labels were found");
    assert!(unknown.is_empty(), "no English message has these labels:\n{}", unknown.join("\n"));
}

/// The texts of Fluent messages and of their variants, up to the first variable: `Pay out { $amount }` is "Pay out".
fn labels(fluent: &str) -> Vec<String> {
    let values = fluent.lines().filter_map(|line| line.split_once(" = ").or_else(|| line.split_once("] ")));
    let fixed = values.filter_map(|(_, value)| value.split('{').next());
    fixed.map(|text| text.trim_end_matches([' ', ':']).to_owned()).collect()
}

fn bold_texts(markdown: &str) -> Vec<String> {
    let mut found = Vec::new();
    let mut text = String::new();
    for event in Parser::new_ext(markdown, Options::ENABLE_TABLES) {
        match event {
            Event::Start(Tag::Strong) => text.clear(),
            Event::Text(part) => text.push_str(&part),
            Event::SoftBreak => text.push(' '),
            Event::End(TagEnd::Strong) => found.push(text.clone()),
            _ => {}
        }
    }
    found
}

fn files(folder: &Path) -> Vec<PathBuf> {
    let paths = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    paths.flat_map(|path| if path.is_dir() { files(&path) } else { vec![path] }).collect()
}

fn read(file: &Path) -> String {
    std::fs::read_to_string(file).unwrap_or_else(|error| panic!("{}: {error}", file.display()))
}
