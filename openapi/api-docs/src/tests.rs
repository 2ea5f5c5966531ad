//! The pages of the committed OpenAPI document.

use std::collections::BTreeSet;
use std::sync::OnceLock;

use edge::ProblemType;
use render::Renderer;
use serde_json::Value;

use crate::assets::assets;
use crate::site::{Site, renderer};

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
        let (site, complaints) = Site::new(&document, &kinds.collect::<Vec<_>>());
        Fixture { site, complaints, renderer: renderer(&assets().1).unwrap(), document }
    })
}

#[test]
fn every_problem_type_is_explained() {
    assert_eq!(fixture().complaints, Vec::<String>::new());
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
fn the_page_of_a_problem_type_names_its_operations() {
    let Fixture { site, renderer, .. } = fixture();
    let page = site.page("/docs/problems/sold-out").unwrap();
    let html = site.html(renderer, page).unwrap().replace("&#x2f;", "/");
    let link = "<a href=\"/docs/api#tag/reservations/createReservation\">Create a reservation</a>";
    assert!(html.contains(link), "{html}");
    let markdown = site.markdown(page);
    assert!(markdown.contains("`POST /v1/reservations` (`createReservation`)"), "{markdown}");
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
