//! Links in Markdown files resolve, in the source and in the packages, and the entry documents stay short.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use pulldown_cmark::{Event, LinkType, Options, Parser, Tag, TagEnd};
use test_support::workspace;

/// Folders without documentation: build output, installed packages, data, and templates of PDFs.
const SKIPPED_FOLDERS: [&str; 4] = ["target", "node_modules", "auberge-data", "templates"];

#[test]
fn all_links_resolve() {
    let root = workspace();
    let mut files = Vec::new();
    find_documents(&root, &mut files);
    assert!(files.contains(&root.join("docs/README.md")), "{files:?}");

    let mut broken = Vec::new();
    for file in &files {
        // The server publishes these guides. `api_docs` checks their links to its routes.
        let is_served = file.starts_with(root.join("openapi/guides"));
        for link in links(&read(file)) {
            if is_served && link.starts_with('/') {
                continue;
            }
            if let Err(reason) = check(file, &link) {
                broken.push(format!("{}: {link}: {reason}", file.strip_prefix(&root).unwrap().display()));
            }
        }
    }
    assert!(broken.is_empty(), "broken links:\n{}", broken.join("\n"));
}

#[test]
fn broken_links_are_detected() {
    let readme = workspace().join("README.md");
    for link in ["LICENSE", "docs", "#licence", "docs/README.md#documentation", "https://example.com/a#b"] {
        assert_eq!(check(&readme, link), Ok(()), "{link}");
    }
    for link in ["", "missing.md", "#missing", "docs/README.md#missing", "LICENSE#a", "/docs", "https://"] {
        assert!(check(&readme, link).is_err(), "{link}");
    }
}

#[test]
fn anchors_follow_the_rules_of_github() {
    let found =
        anchors("# `actors/`: the Hotel business\n\n## Set-up\n\n## Set-up\n\n```sh\n# comment\n```\n");
    assert_eq!(found, BTreeSet::from(["actors-the-hotel-business", "set-up", "set-up-1"].map(String::from)));
}

#[test]
fn the_overviews_stay_short() {
    let pages = [("README.md", 8_000), ("ARCHITECTURE.md", 15_000), ("docs/performance.md", 10_000)];
    for (name, bytes_max) in pages {
        let bytes = read(&workspace().join(name)).len();
        assert!(
            bytes <= bytes_max,
            "{name} has {bytes} bytes, more than {bytes_max}: move details elsewhere"
        );
    }
}

mod with_tools {
    use super::*;

    #[test]
    fn all_links_of_the_packaged_docs_resolve() {
        let python = prerequisites::program("python3");
        let package = tempfile::tempdir().unwrap();
        let script = workspace().join("nodes/deploy/copy-docs");
        let output = std::process::Command::new(python).arg(script).arg(package.path()).output().unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));

        let mut files = Vec::new();
        find_documents(package.path(), &mut files);
        assert!(files.contains(&package.path().join("docs/README.md")), "{files:?}");

        let mut broken = Vec::new();
        for file in &files {
            let name = file.strip_prefix(package.path()).unwrap().display();
            for link in links(&read(file)) {
                if let Err(reason) = check(file, &link) {
                    broken.push(format!("{name}: {link}: {reason}"));
                }
            }
        }
        assert!(broken.is_empty(), "broken links:\n{}", broken.join("\n"));

        // A target that is not packaged is still named, in a link to the repository or as a path.
        let architecture = read(&package.path().join("ARCHITECTURE.md"));
        assert!(architecture.contains("tests/goldens/dependencies.txt"));
    }
}

/// Checks one link of a file. External links are only checked for their form.
fn check(file: &Path, link: &str) -> Result<(), &'static str> {
    if link.starts_with("http://") || link.starts_with("https://") {
        return if reqwest::Url::parse(link).is_ok() { Ok(()) } else { Err("invalid URL") };
    }
    if link.is_empty() || link.starts_with('/') {
        return Err("not a relative path");
    }
    let (path, anchor) = link.split_once('#').unwrap_or((link, ""));
    let target = if path.is_empty() { file.to_owned() } else { file.parent().unwrap().join(path) };
    if !target.exists() {
        return Err("no such file");
    }
    if anchor.is_empty() || (is_markdown(&target) && anchors(&read(&target)).contains(anchor)) {
        Ok(())
    } else {
        Err("no such heading")
    }
}

/// The destinations of all links and images.
fn links(markdown: &str) -> Vec<String> {
    let mut found = Vec::new();
    for event in Parser::new_ext(markdown, Options::ENABLE_TABLES) {
        match event {
            Event::Start(Tag::Link { link_type: LinkType::Email, .. }) => {}
            Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
                found.push(dest_url.into_string());
            }
            _ => {}
        }
    }
    found
}

/// The anchors of all headings, as GitHub derives them. A repeated heading gets a number.
fn anchors(markdown: &str) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    let mut text = String::new();
    for event in Parser::new_ext(markdown, Options::ENABLE_TABLES) {
        match event {
            Event::Start(Tag::Heading { .. }) => text.clear(),
            Event::Text(part) | Event::Code(part) => text.push_str(&part),
            Event::End(TagEnd::Heading(_)) => {
                let mut plain = text.to_lowercase().replace(' ', "-");
                plain.retain(|letter| letter.is_alphanumeric() || letter == '-' || letter == '_');
                let mut anchor = plain.clone();
                let mut repeats = 0;
                while !found.insert(anchor) {
                    repeats += 1;
                    anchor = format!("{plain}-{repeats}");
                }
            }
            _ => {}
        }
    }
    found
}

/// Collects the Markdown files below a folder. It does not use git, so it also works in a source archive.
fn find_documents(folder: &Path, found: &mut Vec<PathBuf>) {
    for entry in std::fs::read_dir(folder).unwrap() {
        let entry = entry.unwrap();
        let name = entry.file_name().to_string_lossy().into_owned();
        let is_hidden = name.starts_with('.') && name != ".github";
        if is_hidden || SKIPPED_FOLDERS.contains(&name.as_str()) {
            continue;
        }
        if entry.file_type().unwrap().is_dir() {
            find_documents(&entry.path(), found);
        } else if is_markdown(&entry.path()) {
            found.push(entry.path());
        }
    }
}

fn is_markdown(path: &Path) -> bool {
    path.extension().is_some_and(|extension| extension == "md")
}

fn read(file: &Path) -> String {
    std::fs::read_to_string(file).unwrap_or_else(|error| panic!("{}: {error}", file.display()))
}
