//! The pages of the committed OpenAPI document.

use std::collections::BTreeSet;
use std::sync::OnceLock;

use edge::ProblemType;
use render::Renderer;
use serde_json::Value;

use crate::assets::assets;
use crate::site::{Page, Site, renderer};

struct Fixture {
    document: Value,
    site: Site,
    complaints: Vec<String>,
    renderer: Renderer,
}

/// The site. Problem types have the title and status of their own only in a server.
fn fixture() -> &'static Fixture {
    static FIXTURE: OnceLock<Fixture> = OnceLock::new();
    FIXTURE.get_or_init(|| {
        let document: Value = serde_json::from_str(include_str!("../../auberge.json")).unwrap();
        let types = &document["components"]["schemas"]["Problem"]["properties"]["type"]["x-extensible-enum"];
        let kinds = types.as_array().unwrap().iter().map(|uri| {
            let slug: &'static str = uri.as_str().unwrap().trim_start_matches("/problems/").to_owned().leak();
            let kind = edge::problem_types::ALL.iter().find(|kind| kind.slug == slug).copied();
            kind.unwrap_or_else(|| Box::leak(Box::new(ProblemType { slug, title: slug, status: 409 })))
        });
        let (site, complaints) = Site::of(&document, &kinds.collect::<Vec<_>>());
        Fixture { site, complaints, renderer: renderer(&assets().1).unwrap(), document }
    })
}

#[test]
fn every_problem_type_is_explained() {
    assert_eq!(fixture().complaints, Vec::<String>::new());
}

#[test]
fn every_operation_and_schema_has_an_anchor() {
    let Fixture { document, site, renderer, .. } = fixture();
    let pages: String = site.pages().map(|page| site.html(renderer, page).unwrap()).collect();
    let operations =
        document["paths"].as_object().unwrap().values().flat_map(|path| path.as_object().unwrap().values());
    let ids = operations.map(|operation| operation["operationId"].as_str().unwrap());
    let schemas = document["components"]["schemas"].as_object().unwrap().keys().map(String::as_str);
    let missing: Vec<&str> =
        ids.chain(schemas).filter(|id| !pages.contains(&format!("id=\"{id}\""))).collect();
    assert_eq!(missing, Vec::<&str>::new());
}

#[test]
fn ids_on_a_page_are_unique() {
    let Fixture { site, renderer, .. } = fixture();
    for page in site.pages() {
        let html = site.html(renderer, page).unwrap();
        let mut ids = BTreeSet::new();
        for id in html.split(" id=\"").skip(1).filter_map(|rest| rest.split('"').next()) {
            assert!(ids.insert(id), "{}: `{id}` is there twice", page.path());
        }
    }
}

#[test]
fn the_markdown_of_an_operation_says_what_its_page_says() {
    let site = &fixture().site;
    let Some(Page::Resource(resource)) = site.page("/docs/api/reservations") else { panic!("no such page") };
    let markdown = site.markdown(Page::Resource(resource));
    for part in [
        "`POST /v1/reservations` (`createReservation`)",
        "scope `reservations:write`",
        "- `offer` (string, required",
        "  - `email` (string, required",
        "curl http://127.0.0.1:8080/v1/reservations",
        "\"status\": \"held\"",
        "[sold-out](/docs/problems/sold-out.md)",
    ] {
        assert!(markdown.contains(part), "{part} is missing in {markdown}");
    }
}

#[test]
fn the_best_result_comes_first() {
    let site = &fixture().site;
    let first = |query: &str| site.found(query).first().map(|entry| entry.url.clone()).unwrap_or_default();
    assert_eq!(first("sold-out"), "/docs/problems/sold-out");
    assert_eq!(first("Create a reservation"), "/docs/api/reservations#createReservation");
    assert_eq!(first("createReservation"), "/docs/api/reservations#createReservation");
    assert_eq!(first("reservationcreate"), "/docs/schemas#ReservationCreate");
    assert_eq!(first("nothing has these words"), "");
    assert_eq!(site.found("   "), Vec::<&crate::search::Entry>::new());
}

#[test]
fn the_guide_lists_all_scopes() {
    let Fixture { document, site, .. } = fixture();
    let guide = site.guides.iter().find(|guide| guide.name == "scopes").unwrap();
    let flows = &document["components"]["securitySchemes"]["oauth2"]["flows"];
    for scope in flows["authorizationCode"]["scopes"].as_object().unwrap().keys() {
        assert!(guide.markdown.contains(&format!("`{scope}`")), "{scope} is missing");
    }
}
