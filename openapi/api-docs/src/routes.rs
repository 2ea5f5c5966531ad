//! The routes of the pages.

use std::collections::BTreeMap;
use std::fmt::Display;
use std::sync::{Arc, LazyLock, Mutex, PoisonError};

use edge::{ApiError, ETag, OpenApiDocuments, ProblemType};
use poem::http::{HeaderName, StatusCode, header};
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
    let (site, complaints) = Site::of(&documents.combined(), kinds);
    for complaint in complaints {
        tracing::warn!(complaint, "the reference of the API is incomplete");
    }
    site
}

struct Reference {
    renderer: Renderer,
    site: LazyLock<Site, Box<dyn FnOnce() -> Site + Send>>,
    /// The pages that were rendered, by path.
    made: Mutex<BTreeMap<String, Arc<Made>>>,
}

/// A rendered page.
struct Made {
    media_type: &'static str,
    /// A header that only this page has.
    header: Option<(HeaderName, &'static str)>,
    /// Shared by all responses: a client that does not read keeps its response in memory.
    body: edge::Bytes,
    etag: ETag,
}

impl Made {
    fn new(media_type: &'static str, body: impl Into<edge::Bytes>) -> Self {
        let body: edge::Bytes = body.into();
        Self { media_type, header: None, etag: ETag::of_bytes(&body), body }
    }

    fn with_header(self, name: HeaderName, value: &'static str) -> Self {
        Self { header: Some((name, value)), ..self }
    }

    fn response(&self) -> Response {
        let mut response = Response::builder()
            .content_type(self.media_type)
            .header(header::CACHE_CONTROL, "public, no-cache")
            .header(header::ETAG, self.etag.as_str());
        if let Some((name, value)) = &self.header {
            response = response.header(name.clone(), *value);
        }
        response.body(self.body.clone())
    }
}

async fn respond(reference: Arc<Reference>, request: Request) -> poem::Result<Response> {
    // The first page reads all documents, and the viewer's script is compressed on first use.
    let answer = tokio::task::spawn_blocking(move || reference.respond(&request)).await;
    answer.map_err(|_| poem::Error::from_status(StatusCode::INTERNAL_SERVER_ERROR))?
}

impl Reference {
    fn respond(&self, request: &Request) -> poem::Result<Response> {
        let path = request.uri().path().trim_end_matches('/');
        if let Some(slug) = path.strip_prefix("/problems/") {
            return self.explanation(slug);
        }
        Ok(self.made(path)?.response())
    }

    /// Leads from the URI of a problem type to its page.
    fn explanation(&self, slug: &str) -> poem::Result<Response> {
        let problem = self.site.problems.iter().find(|problem| problem.slug == slug).ok_or_else(missing)?;
        let response = Response::builder().status(StatusCode::FOUND);
        Ok(response.header(header::LOCATION, Page::Problem(problem).path()).finish())
    }

    /// The page at a path, rendered once.
    fn made(&self, path: &str) -> poem::Result<Arc<Made>> {
        let made = || self.made.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(made) = made().get(path) {
            return Ok(Arc::clone(made));
        }
        let page = Arc::new(self.render(path)?);
        made().insert(path.to_owned(), Arc::clone(&page));
        Ok(page)
    }

    fn render(&self, path: &str) -> poem::Result<Made> {
        if path == viewer::PAGE {
            let html = self.renderer.render("viewer.html", &serde_json::json!({})).map_err(failed)?;
            return Ok(Made::new(HTML, html).with_header(header::CONTENT_SECURITY_POLICY, viewer::POLICY));
        }
        if path == viewer::SCRIPT {
            let script = viewer::gzipped_script().map_err(failed)?;
            let made = Made::new("text/javascript; charset=utf-8", script);
            return Ok(made.with_header(header::CONTENT_ENCODING, "gzip"));
        }
        if path == "/llms.txt" {
            return Ok(Made::new("text/plain; charset=utf-8", llms_txt(&self.site)));
        }
        if let Some(page) = path.strip_suffix(".md").and_then(|path| self.site.page(path)) {
            return Ok(Made::new("text/markdown; charset=utf-8", self.site.markdown(page)));
        }
        let page = self.site.page(path).ok_or_else(missing)?;
        Ok(Made::new(HTML, self.site.html(&self.renderer, page).map_err(failed)?))
    }
}

fn missing() -> poem::Error {
    ApiError::not_found("There is no such page in the reference.").into()
}

fn failed(error: impl Display) -> poem::Error {
    tracing::error!(%error, "a page of the reference cannot be rendered");
    poem::Error::from_status(StatusCode::INTERNAL_SERVER_ERROR)
}
