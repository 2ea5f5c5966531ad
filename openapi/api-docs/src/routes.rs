//! The routes of the pages.

use std::collections::BTreeMap;
use std::fmt::Display;
use std::sync::{Arc, LazyLock, Mutex, PoisonError};

use edge::assets::Asset;
use edge::{ApiError, OpenApiDocuments, ProblemType};
use poem::http::{HeaderValue, StatusCode, header};
use poem::{Request, Response, Route};
use render::{RenderError, Renderer};

use crate::assets::{PREFIX, assets};
use crate::plain::llms_txt;
use crate::site::{Page, Site, renderer};
use crate::viewer;

const HTML: &str = "text/html; charset=utf-8";

/// Adds `/docs`, `/llms.txt`, and the URIs of problem types. Mount the APIs first: the pages describe the mounted APIs.
///
/// # Errors
/// When a template does not compile.
pub fn mount(server: edge::Server) -> Result<edge::Server, RenderError> {
    let (files, urls) = assets();
    let renderer = renderer(&urls)?;
    let documents = server.documents().clone();
    let kinds = server.problem_types().to_vec();
    let reference = Arc::new(Reference {
        renderer,
        // Most processes are never asked for the pages.
        site: LazyLock::new(Box::new(move || site(&documents, &kinds))),
        made: Mutex::default(),
    });
    let pages = || {
        let reference = Arc::clone(&reference);
        edge::get(poem::endpoint::make(move |request| respond(Arc::clone(&reference), request)))
    };
    Ok(server
        .route("/docs", pages())
        .route("/docs.md", pages())
        .route("/docs/*page", pages())
        .route("/llms.txt", pages())
        .route("/problems/:slug", pages())
        .route(&format!("{PREFIX}/*file"), edge::get(Route::new().nest(PREFIX, files.endpoint()))))
}

fn site(documents: &OpenApiDocuments, kinds: &[&'static ProblemType]) -> Site {
    let (site, complaints) = Site::new(&documents.combined(), kinds);
    for complaint in complaints {
        tracing::warn!(complaint, "the reference of the API is incomplete");
    }
    site
}

struct Reference {
    renderer: Renderer,
    site: LazyLock<Site, Box<dyn FnOnce() -> Site + Send>>,
    /// The pages that were rendered, by path.
    made: Mutex<BTreeMap<String, Arc<Asset>>>,
}

async fn respond(reference: Arc<Reference>, request: Request) -> poem::Result<Response> {
    // The first page reads all documents, and the viewer's script has 5 MB.
    let answer = tokio::task::spawn_blocking(move || reference.respond(&request)).await;
    answer.map_err(|_| poem::Error::from_status(StatusCode::INTERNAL_SERVER_ERROR))?
}

impl Reference {
    fn respond(&self, request: &Request) -> poem::Result<Response> {
        let path = request.uri().path().trim_end_matches('/');
        if let Some(slug) = path.strip_prefix("/problems/") {
            return self.explanation(slug);
        }
        let mut response = self.made(path)?.response();
        if path == viewer::PAGE {
            let policy = HeaderValue::from_static(viewer::POLICY);
            response.headers_mut().insert(header::CONTENT_SECURITY_POLICY, policy);
        }
        Ok(response)
    }

    /// Leads from the URI of a problem type to its page.
    fn explanation(&self, slug: &str) -> poem::Result<Response> {
        let problem = self.site.problems.iter().find(|problem| problem.slug == slug).ok_or_else(missing)?;
        let response = Response::builder().status(StatusCode::FOUND);
        Ok(response.header(header::LOCATION, Page::Problem(problem).path()).finish())
    }

    /// The page at a path, rendered once.
    fn made(&self, path: &str) -> poem::Result<Arc<Asset>> {
        let made = || self.made.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(made) = made().get(path) {
            return Ok(Arc::clone(made));
        }
        let page = self.render(path)?;
        Ok(Arc::clone(made().entry(path.to_owned()).or_insert(page)))
    }

    fn render(&self, path: &str) -> poem::Result<Arc<Asset>> {
        if path == viewer::PAGE {
            let html = self.renderer.render("viewer.html", &serde_json::json!({})).map_err(failed)?;
            return Ok(Asset::new(HTML, html));
        }
        if path == viewer::SCRIPT {
            let script = scalar_api_reference::get_asset("scalar.js").ok_or_else(missing)?;
            return Ok(Asset::new("text/javascript; charset=utf-8", script));
        }
        if path == "/llms.txt" {
            return Ok(Asset::new("text/plain; charset=utf-8", llms_txt(&self.site)));
        }
        if let Some(page) = path.strip_suffix(".md").and_then(|path| self.site.page(path)) {
            return Ok(Asset::new("text/markdown; charset=utf-8", self.site.markdown(page)));
        }
        let page = self.site.page(path).ok_or_else(missing)?;
        Ok(Asset::new(HTML, self.site.html(&self.renderer, page).map_err(failed)?))
    }
}

fn missing() -> poem::Error {
    ApiError::not_found("There is no such page in the reference.").into()
}

fn failed(error: impl Display) -> poem::Error {
    tracing::error!(%error, "a page of the reference cannot be rendered");
    poem::Error::from_status(StatusCode::INTERNAL_SERVER_ERROR)
}
