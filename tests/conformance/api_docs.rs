//! The documentation at `/docs`: links, size, the policy of the viewer, and the page of every problem type.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use regex::Regex;
use test_support::{Caller, TestServer};

/// The most that a browser loads for the first page, in bytes.
const FIRST_LOAD_MAX: usize = 200_000;
/// The reference of operations and schemas, which a script draws. `tests/browser/reference.mjs` uses it.
const VIEWER: &str = "/docs/api";
/// The most that a browser loads for the viewer, without the OpenAPI document, in bytes.
const VIEWER_LOAD_MAX: usize = 1_700_000;

struct Page {
    html: String,
    ids: BTreeSet<String>,
}

/// All pages below `/docs` that links lead to, by path, except the viewer.
async fn crawl(anyone: &Caller) -> BTreeMap<String, Page> {
    let id = Regex::new(r#" id="([^"]+)""#).unwrap();
    let (mut pages, mut next) = (BTreeMap::new(), VecDeque::from(["/docs".to_owned()]));
    while let Some(path) = next.pop_front() {
        if pages.contains_key(&path) {
            continue;
        }
        let html = anyone.get(&path).await.expect(200).text();
        next.extend(links(&html).into_iter().map(|link| without_anchor(&link)).filter(|link| is_page(link)));
        let ids = id.captures_iter(&html).map(|found| found[1].to_owned()).collect();
        pages.insert(path, Page { html, ids });
    }
    pages
}

fn links(html: &str) -> Vec<String> {
    let link = Regex::new(r#"<[a-z][^<>]* (?:href|src|action)="([^"]*)""#).unwrap();
    link.captures_iter(html).map(|found| found[1].replace("&amp;", "&").replace("&#x2f;", "/")).collect()
}

fn without_anchor(link: &str) -> String {
    link.split('#').next().unwrap_or_default().to_owned()
}

fn is_page(path: &str) -> bool {
    let below = path == "/docs" || path.starts_with("/docs/");
    below && !path.ends_with(".md") && !path.starts_with("/docs/assets/") && path != VIEWER
}

/// The anchors of all operations in the viewer, such as `tag/front-desk/checkInStay`.
async fn operation_anchors(anyone: &Caller) -> BTreeSet<String> {
    let document = anyone.get("/openapi.json").await.expect(200).json();
    let mut anchors = BTreeSet::new();
    for methods in document["paths"].as_object().unwrap().values() {
        for operation in methods.as_object().unwrap().values() {
            let tag = operation["tags"][0].as_str().unwrap();
            // Scalar has rules of its own for other characters.
            assert!(tag.chars().all(|letter| letter.is_ascii_alphabetic() || letter == ' '), "{tag}");
            let tag = tag.to_lowercase().replace(' ', "-");
            anchors.insert(format!("tag/{tag}/{}", operation["operationId"].as_str().unwrap()));
        }
    }
    anchors
}

/// The size of a file as a browser gets it.
async fn size(anyone: &Caller, path: &str) -> usize {
    anyone.get(path).header("accept-encoding", "gzip").await.expect(200).bytes.len()
}

#[tokio::test]
async fn the_server_has_the_whole_documentation_of_its_api() {
    let server = TestServer::plan().hotels(vec![]).open().await;
    pages_have_live_links_no_foreign_content_and_a_small_size(&server).await;
    the_viewer_comes_from_the_server_and_may_only_add_inline_styles(&server).await;
    the_uri_of_every_problem_type_leads_to_its_explanation(&server).await;
    llms_txt_lists_pages_that_exist(&server).await;
}

async fn pages_have_live_links_no_foreign_content_and_a_small_size(server: &TestServer) {
    let anyone = server.anyone();
    let pages = crawl(&anyone).await;
    assert!(pages.len() > 90, "{} pages", pages.len());
    let operations = operation_anchors(&anyone).await;
    let mut operation_links = 0;
    let mut sizes = BTreeMap::new();
    for (path, page) in &pages {
        let mut first_load = size(&anyone, path).await;
        for link in links(&page.html) {
            let (target, anchor) = link.split_once('#').unwrap_or((link.as_str(), ""));
            let target = if target.is_empty() { path.as_str() } else { target };
            if let Some(there) = pages.get(target) {
                assert!(anchor.is_empty() || there.ids.contains(anchor), "{path}: {link} leads nowhere");
                continue;
            }
            if target == VIEWER && !anchor.is_empty() {
                assert!(operations.contains(anchor), "{path}: {link} leads to no operation");
                operation_links += 1;
            }
            assert!(target.starts_with('/'), "{path} refers to another host: {target}");
            if !sizes.contains_key(target) {
                sizes.insert(target.to_owned(), size(&anyone, target).await);
            }
            if target.starts_with("/docs/assets/") {
                first_load += sizes[target];
            }
        }
        assert!(first_load < FIRST_LOAD_MAX, "{path}: the first load has {first_load} bytes");
        let markdown = anyone.get(&format!("{path}.md")).await.expect(200);
        assert_eq!(markdown.header("content-type"), "text/markdown; charset=utf-8");
        assert!(markdown.text().starts_with("# "), "{path}.md has no title");
    }
    assert!(operation_links > 100, "{operation_links} links to operations");
}

async fn the_viewer_comes_from_the_server_and_may_only_add_inline_styles(server: &TestServer) {
    let anyone = server.anyone();
    let home = anyone.get("/docs").await.expect(200);
    let viewer = anyone.get(VIEWER).await.expect(200);
    let policy = viewer.header("content-security-policy").replace(" style-src 'self' 'unsafe-inline';", "");
    assert_eq!(policy, home.header("content-security-policy"));

    let mut load = 0;
    for link in links(&viewer.text()) {
        assert!(link.starts_with('/'), "the viewer refers to another host: {link}");
        let bytes = size(&anyone, &link).await;
        if link.ends_with(".js") || link.ends_with(".css") {
            load += bytes;
        }
    }
    assert!((FIRST_LOAD_MAX..VIEWER_LOAD_MAX).contains(&load), "the viewer has {load} bytes");
}

async fn the_uri_of_every_problem_type_leads_to_its_explanation(server: &TestServer) {
    let anyone = server.anyone();
    let document = anyone.get("/openapi.json").await.expect(200).json();
    let types = &document["components"]["schemas"]["Problem"]["properties"]["type"]["x-extensible-enum"];
    let types: Vec<&str> = types.as_array().unwrap().iter().filter_map(|uri| uri.as_str()).collect();
    let table = std::fs::read_to_string(crate::conformance::goldens().join("problems.txt")).unwrap();
    let known = table.lines().map(|line| format!("/problems/{}", line.split([' ', ':']).nth(1).unwrap()));
    for uri in known.chain(types.iter().map(|uri| (*uri).to_owned())) {
        let there = anyone.get(&uri).await;
        assert_eq!(there.status, 302, "`openapi/problems.toml` does not explain {uri}");
        let page = anyone.get(there.header("location")).await.expect(200).text();
        assert!(page.contains(&uri) && page.contains("What to do"), "{uri}");
    }
    anyone.get("/problems/none-such").await.problem(404, "not-found");
    anyone.get("/docs/problems/none-such").await.problem(404, "not-found");
}

async fn llms_txt_lists_pages_that_exist(server: &TestServer) {
    let anyone = server.anyone();
    let text = anyone.get("/llms.txt").await.expect(200).text();
    // The form of llmstxt.org: a title, a summary as a quote, and sections with lists of links.
    assert!(text.starts_with("# Auberge API\n\n> "), "{text}");
    let link = Regex::new(r"(?m)^- \[[^\]]+\]\((http://[^/]+)(/[^)]+)\): .+$").unwrap();
    let links: Vec<_> = link.captures_iter(&text).collect();
    assert_eq!(links.len(), text.lines().filter(|line| line.starts_with("- ")).count(), "{text}");
    assert!(links.len() >= 20, "{text}");
    for found in links {
        anyone.get(&found[2]).await.expect(200);
    }
}

#[test]
fn the_guide_lists_all_event_types() {
    let guide = include_str!("../../openapi/guides/events.md");
    let table: String = guide.lines().filter(|line| line.starts_with("| `")).collect();
    for kind in contracts::events::EventType::ALL {
        assert!(table.contains(&format!("`{}`", kind.as_str())), "{}", kind.as_str());
    }
}
