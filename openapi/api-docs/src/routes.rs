//! The routes of the pages.

use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock, Mutex, PoisonError};

use edge::{ApiError, ETag, OpenApiDocuments, ProblemType};
use poem::http::{HeaderValue, StatusCode, header};
use poem::{Request, Response, Route};
use render::{RenderError, Renderer};

use crate::assets::{PREFIX, assets};
use crate::plain::llms_txt;
use crate::site::{Page, Site, renderer};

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
    /// Shared by all responses: a client that does not read keeps its response in memory.
    text: edge::Bytes,
    etag: ETag,
}

async fn respond(reference: Arc<Reference>, request: Request) -> poem::Result<Response> {
    // Rendering the largest page takes tens of milliseconds, and the first one reads all documents.
    let answer = tokio::task::spawn_blocking(move || reference.respond(&request)).await;
    answer.map_err(|_| poem::Error::from_status(StatusCode::INTERNAL_SERVER_ERROR))?
}

impl Reference {
    fn respond(&self, request: &Request) -> poem::Result<Response> {
        let path = request.uri().path().trim_end_matches('/');
        if let Some(slug) = path.strip_prefix("/problems/") {
            return self.explanation(slug);
        }
        if path == "/docs/search" {
            return self.search(request.uri().query().unwrap_or_default());
        }
        let made = self.made(path)?;
        let mut response = answer(made.media_type, made.text.clone());
        let etag = HeaderValue::from_str(made.etag.as_str());
        response.headers_mut().extend(etag.map(|etag| (header::ETAG, etag)));
        Ok(response)
    }

    /// Leads from the URI of a problem type to its page.
    fn explanation(&self, slug: &str) -> poem::Result<Response> {
        let problem = self.site.problems.iter().find(|problem| problem.slug == slug).ok_or_else(missing)?;
        let response = Response::builder().status(StatusCode::FOUND);
        Ok(response.header(header::LOCATION, Page::Problem(problem).path()).finish())
    }

    fn search(&self, parameters: &str) -> poem::Result<Response> {
        let mut parameters = form_urlencoded::parse(parameters.as_bytes());
        let query = parameters.find(|(name, _)| name == "q").map(|(_, query)| query).unwrap_or_default();
        let page = self.site.search(&self.renderer, &query).map_err(failed)?;
        Ok(answer("text/html; charset=utf-8", page))
    }

    /// The page at a path, rendered once.
    fn made(&self, path: &str) -> poem::Result<Arc<Made>> {
        let made = || self.made.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(made) = made().get(path) {
            return Ok(Arc::clone(made));
        }
        let (media_type, text) = self.render(path)?;
        let page = Arc::new(Made { media_type, etag: ETag::of_bytes(text.as_bytes()), text: text.into() });
        made().insert(path.to_owned(), Arc::clone(&page));
        Ok(page)
    }

    fn render(&self, path: &str) -> poem::Result<(&'static str, String)> {
        if path == "/llms.txt" {
            return Ok(("text/plain; charset=utf-8", llms_txt(&self.site)));
        }
        if let Some(page) = path.strip_suffix(".md").and_then(|path| self.site.page(path)) {
            return Ok(("text/markdown; charset=utf-8", self.site.markdown(page)));
        }
        let page = self.site.page(path).ok_or_else(missing)?;
        Ok(("text/html; charset=utf-8", self.site.html(&self.renderer, page).map_err(failed)?))
    }
}

fn answer(media_type: &'static str, text: impl Into<poem::Body>) -> Response {
    let response = Response::builder().content_type(media_type);
    response.header(header::CACHE_CONTROL, "public, no-cache").body(text)
}

fn missing() -> poem::Error {
    ApiError::not_found("There is no such page in the reference.").into()
}

fn failed(error: RenderError) -> poem::Error {
    tracing::error!(%error, "a page of the reference cannot be rendered");
    poem::Error::from_status(StatusCode::INTERNAL_SERVER_ERROR)
}
