//! `docs/security.md` claims only what a test shows.

use pulldown_cmark::{Event, Options, Parser, Tag};
use test_support::workspace;

#[test]
fn every_claim_names_a_test_that_exists() {
    let docs = workspace().join("docs");
    let page = std::fs::read_to_string(docs.join("security.md")).unwrap();
    let events: Vec<_> = Parser::new_ext(&page, Options::ENABLE_TABLES).collect();
    for pair in events.windows(2) {
        if let [Event::Start(Tag::Link { dest_url, .. }), Event::Code(name)] = pair
            && dest_url.ends_with(".rs")
        {
            let source = std::fs::read_to_string(docs.join(&**dest_url)).unwrap_or_default();
            assert!(has_test(&source, name), "{dest_url} has no test `{name}`");
        }
    }
    // Claims are the rows of the tables with this heading.
    let tables = page.split("| Claim | Test |\n|---|---|\n").skip(1);
    let claims: Vec<_> =
        tables.flat_map(|rest| rest.lines().take_while(|line| line.starts_with('|'))).collect();
    assert!(claims.len() > 50, "{claims:?}");
    for claim in claims {
        assert!(claim.contains("| [`") && claim.ends_with(".rs) |"), "no test for {claim}");
    }
}

#[test]
fn only_a_function_with_the_attribute_counts_as_a_test() {
    let source =
        "#[tokio::test]\nasync fn sells() {}\n\nfn helps() {}\n\n#[test]\n#[ignore]\nfn rests() {}\n";
    assert_eq!(
        ["sells", "sell", "helps", "rests"].map(|name| has_test(source, name)),
        [true, false, false, false]
    );
}

fn has_test(source: &str, name: &str) -> bool {
    let Some((before, _)) = source.split_once(&format!("fn {name}(")) else { return false };
    let lines = before.trim_end().trim_end_matches("async").trim_end().lines().rev().map(str::trim);
    let attributes: String = lines.take_while(|line| line.starts_with("#[")).collect();
    (attributes.contains("#[test]") || attributes.contains("#[tokio::test"))
        && !attributes.contains("#[ignore")
}
