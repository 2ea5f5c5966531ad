//! The HTTP server: APIs and pages behind one middleware.

mod access_log;
mod bind;
mod body;
mod builtin;
mod compression;
mod connections;
mod cors;
mod error_response;
mod handler_work;
mod head;
mod headers;
mod in_process;
mod inputs;
mod middleware;
mod negotiation;
mod oauth_error;
mod overload;
mod redirect;
mod request_limits;
mod routes;
mod serve;
mod shutdown;
mod socket;
mod tls;
mod unsent;
mod weights;
mod work_budgets;
mod write_back;

pub use bind::{BindError, BoundServer};
pub use connections::ConnectionLimits;
pub use cors::ForeignOrigin;
pub use error_response::OwnErrorFormat;
pub use in_process::{InProcess, path_segment};
pub use redirect::Redirect;
pub use shutdown::ShutdownSignal;
pub use tls::{CertificateError, Tls};
pub use write_back::WrittenBack;

use std::collections::{BTreeMap, HashMap};
use std::future::Future;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use futures::future::BoxFuture;
use poem::endpoint::BoxEndpoint;
use poem::http::{HeaderMap, Method};
use poem::middleware::AddData;
use poem::{Endpoint, EndpointExt, IntoEndpoint, Response, Route};
use poem_openapi::OpenApi;
use token::Verifier;

use crate::caller::Caller;
use crate::metrics::{Metrics, Snapshot};
use crate::openapi::{DataDictionary, OpenApiDocuments};
use crate::problem::{Problem, ProblemType, problem_types};
use crate::rate_limit::Rate;
use request_limits::{RequestLimits, SessionUser};

/// The settings of a server.
#[derive(Debug, Clone)]
pub struct Settings {
    /// The public URL: `https://inn.example`. Links and documents contain it; the `Host` header is not used.
    pub public_url: String,
    /// Whether a proxy that terminates TLS is in front. Then `X-Forwarded-For` is trusted and plain HTTP is allowed.
    pub behind_proxy: bool,
    /// The certificate, if the server terminates TLS.
    pub tls: Option<Tls>,
    /// The OAuth scopes that operations may require.
    pub scopes: protocol::scope::Table,
    /// The documentation of members, in addition to their types.
    pub dictionary: DataDictionary,
    /// Origins whose scripts may call the API: `https://app.example`.
    pub cors_origins: Vec<String>,
    /// The ids of the operations that scripts of any origin may call. A guest's token is refused by all others that need a scope.
    pub guest_operations: &'static [&'static str],
    /// An address of its own for `/metrics`, in plain HTTP and without a token.
    pub metrics_listen: Option<SocketAddr>,
    /// Limits of connections.
    pub connections: ConnectionLimits,
    /// The maximum number of headers of a request.
    pub headers_max: usize,
    /// The maximum size of all headers of a request, in bytes.
    pub header_bytes_max: usize,
    /// The maximum size of a request body, in bytes.
    pub body_bytes_max: usize,
    /// The time that an operation may take.
    pub deadline: Duration,
    /// The requests of a client address, and of a user with an access token.
    pub requests: Rate,
    /// The requests of an OAuth client with a token of its own, from all addresses.
    pub client_requests: Rate,
    /// The work for a client address, in milliseconds per second. A user or an OAuth client gets four times as much.
    pub work_ms_per_second: u32,
    /// The maximum time that a shutdown waits for requests in progress. Requests that take longer than three quarters of it get a
    /// 503 with `Retry-After`.
    pub shutdown: Duration,
}

impl Settings {
    /// An operation is cancelled this much after its deadline, so that its own response takes precedence.
    const GRACE: Duration = Duration::from_secs(2);

    fn head_limits(&self) -> head::HeadLimits {
        head::HeadLimits { headers_max: self.headers_max, header_bytes_max: self.header_bytes_max }
    }
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            public_url: "http://127.0.0.1:8080".to_owned(),
            behind_proxy: false,
            tls: None,
            scopes: protocol::scope::Table::default(),
            dictionary: DataDictionary::default(),
            cors_origins: Vec::new(),
            guest_operations: &[],
            metrics_listen: None,
            connections: ConnectionLimits::default(),
            headers_max: 100,
            header_bytes_max: 32 << 10,
            body_bytes_max: 1 << 20,
            deadline: Duration::from_secs(10),
            requests: Rate { per_second: 50, burst: 200 },
            client_requests: Rate { per_second: 500, burst: 2000 },
            work_ms_per_second: 250,
            shutdown: Duration::from_secs(20),
        }
    }
}

/// Renders the HTML page for a problem, the id of the request and its headers.
type ErrorPage = Arc<dyn Fn(&Problem, &str, &HeaderMap) -> String + Send + Sync>;
type Ready = Arc<dyn Fn() -> BoxFuture<'static, Result<(), String>> + Send + Sync>;
type Notice = Arc<dyn Fn() -> Option<String> + Send + Sync>;
type AuthorizeMetrics = Arc<dyn Fn(Caller) -> BoxFuture<'static, bool> + Send + Sync>;
type Operations = HashMap<String, HashMap<Method, BoxEndpoint<'static>>>;

/// Builds a server.
///
/// ```ignore
/// let server = edge::Server::new(settings)
///     .service("search", "Search", search::rest::Api::new(client.clone()))
///     .service("payments", "Payments", payments::rest::Api::new(client))
///     .route("/v1/cluster/events", events)
///     .pages(ui::pages(…))
///     .ready(move || Box::pin(ready(…)))
///     .bind("127.0.0.1:8080").await?;
/// server.run(shutdown).await?;
/// ```
pub struct Server {
    settings: Settings,
    apis: Operations,
    path_templates: BTreeMap<String, routes::PathTemplate>,
    inputs: HashMap<(String, Method), inputs::Inputs>,
    write_backs: HashMap<(String, Method), write_back::WriteBack>,
    undocumented: Vec<(String, BoxEndpoint<'static>)>,
    documents: OpenApiDocuments,
    verifier: Option<Arc<Verifier>>,
    body_limits: BTreeMap<String, usize>,
    overload: Vec<overload::Overload>,
    problems: Vec<&'static ProblemType>,
    pages: Option<BoxEndpoint<'static>>,
    error_page: Option<ErrorPage>,
    session_user: SessionUser,
    ready: Ready,
    notice: Notice,
    authorize_metrics: AuthorizeMetrics,
    snapshots: Vec<Snapshot>,
    redirect: Option<Redirect>,
}

impl std::fmt::Debug for Server {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Server")
            .field("services", &self.documents.services().collect::<Vec<_>>())
            .finish_non_exhaustive()
    }
}

impl Server {
    /// A server with the built-in endpoints only.
    pub fn new(settings: Settings) -> Self {
        Self {
            documents: OpenApiDocuments::new(Some(&settings.public_url), settings.scopes)
                .dictionary(settings.dictionary.clone()),
            settings,
            apis: Operations::new(),
            path_templates: BTreeMap::new(),
            inputs: HashMap::new(),
            write_backs: HashMap::new(),
            undocumented: Vec::new(),
            verifier: None,
            body_limits: BTreeMap::new(),
            overload: Vec::new(),
            problems: problem_types::ALL.to_vec(),
            pages: None,
            error_page: None,
            session_user: Arc::new(|_| None),
            ready: Arc::new(|| Box::pin(async { Ok(()) })),
            notice: Arc::new(|| None),
            authorize_metrics: Arc::new(|_| Box::pin(async { false })),
            snapshots: Vec::new(),
            redirect: None,
        }
    }

    /// Sets the function that finds the signed-in user of a page. Users have their own budgets of work, so that staff do not share
    /// one with the guests on the hotel's network.
    #[must_use]
    pub fn session_user(
        mut self,
        find: impl Fn(&poem::Request) -> Option<String> + Send + Sync + 'static,
    ) -> Self {
        self.session_user = Arc::new(find);
        self
    }

    /// Adds the API of a service, and its document at `/openapi/NAME.json`.
    ///
    /// # Panics
    /// When the API declares a path in two impls, since its document would lack operations.
    #[must_use]
    pub fn service<F: OpenApi + 'static>(mut self, name: &str, title: &str, api: F) -> Self {
        self.documents.add::<F>(name, title);
        self.path_templates.extend(routes::path_templates::<F>());
        self.inputs.extend(inputs::of_api::<F>(&self.settings));
        self.write_backs.extend(write_back::of_api::<F>());
        let mut routes = Operations::new();
        api.add_routes(&mut routes);
        for (path, methods) in routes {
            self.apis.entry(path).or_default().extend(methods);
        }
        self
    }

    /// Counts the requests with valid access tokens for their clients and users in place of their addresses.
    #[must_use]
    pub fn verifier(self, verifier: Arc<Verifier>) -> Self {
        Self { verifier: Some(verifier), ..self }
    }

    /// Adds an endpoint that is in no document, at a path in Poem's syntax. [`crate::get`] and [`crate::post`] make endpoints
    /// that name their methods. [`InProcess`] calls operations of the APIs from there.
    #[must_use]
    pub fn route<E>(mut self, path: &str, endpoint: E) -> Self
    where
        E: IntoEndpoint,
        E::Endpoint: 'static,
    {
        self.undocumented.push((path.to_owned(), endpoint.map_to_response().boxed()));
        self
    }

    /// Sets the maximum size of request bodies at a path, in bytes, and multiplies the deadline by ten. Segments such as `:id` match
    /// any segment. The body is not read in advance: the operation authorises its sender first (see [`Unread`](crate::Unread)).
    #[must_use]
    pub fn body_limit(mut self, path: &str, bytes_max: usize) -> Self {
        self.body_limits.insert(path.to_owned(), bytes_max);
        self
    }

    /// Refuses POST requests to these paths, with a 503 and before they are read, while `is_overloaded`: those that begin
    /// something new. Requests that continue what was begun are never refused for this reason. Each call adds a rule.
    #[must_use]
    pub fn refuse_when(
        mut self,
        is_overloaded: impl Fn() -> bool + Send + Sync + 'static,
        paths: &'static [&'static str],
    ) -> Self {
        self.overload.push(overload::Overload::new(is_overloaded, paths));
        self
    }

    /// Adds the problem types of a service, which the documents list.
    #[must_use]
    pub fn problems(mut self, kinds: &[&'static ProblemType]) -> Self {
        self.documents.problems(kinds);
        for kind in kinds {
            match self.problems.iter().find(|known| known.slug == kind.slug) {
                None => self.problems.push(kind),
                Some(known) if known == kind => {}
                Some(_) => tracing::warn!(
                    slug = kind.slug,
                    "two problem types have the same name; the first is described"
                ),
            }
        }
        self
    }

    /// Sets the endpoint for all paths without a route, except those of APIs.
    #[must_use]
    pub fn pages<E>(self, pages: E) -> Self
    where
        E: IntoEndpoint,
        E::Endpoint: 'static,
    {
        Self { pages: Some(pages.map_to_response().boxed()), ..self }
    }

    /// Also listens on a plain HTTP port that redirects to the public URL.
    #[must_use]
    pub fn redirect(self, redirect: Redirect) -> Self {
        Self { redirect: Some(redirect), ..self }
    }

    /// Sets the error page for browsers.
    #[must_use]
    pub fn error_page(
        self,
        page: impl Fn(&Problem, &str, &HeaderMap) -> String + Send + Sync + 'static,
    ) -> Self {
        Self { error_page: Some(Arc::new(page)), ..self }
    }

    /// Sets the readiness check of `/readyz`. Only clients on this machine get the reason of a failure.
    #[must_use]
    pub fn ready<R>(self, ready: impl Fn() -> R + Send + Sync + 'static) -> Self
    where
        R: Future<Output = Result<(), String>> + Send + 'static,
    {
        Self { ready: Arc::new(move || Box::pin(ready())), ..self }
    }

    /// Sets the warning that `/readyz` returns while the server is ready and needs an operator. Only local clients get it.
    #[must_use]
    pub fn notice(self, notice: impl Fn() -> Option<String> + Send + Sync + 'static) -> Self {
        Self { notice: Arc::new(notice), ..self }
    }

    /// Sets who may read the metrics from another machine: callers with the scope `cluster:read`.
    #[must_use]
    pub fn authorize_metrics<R>(self, may: impl Fn(Caller) -> R + Send + Sync + 'static) -> Self
    where
        R: Future<Output = bool> + Send + 'static,
    {
        Self { authorize_metrics: Arc::new(move |caller| Box::pin(may(caller))), ..self }
    }

    /// Adds metrics of the state at the time of each response of `/metrics`: `record` describes and records them with the macros
    /// of the crate `metrics`. It may block.
    #[must_use]
    pub fn metrics(mut self, record: impl Fn() + Send + Sync + 'static) -> Self {
        self.snapshots.push(Arc::new(record));
        self
    }

    /// The documents of the services added so far.
    pub fn documents(&self) -> &OpenApiDocuments {
        &self.documents
    }

    /// The problem types of the services added so far, and those of the server. Their `type` URIs are `/problems/SLUG`.
    pub fn problem_types(&self) -> &[&'static ProblemType] {
        &self.problems
    }

    /// The server as an endpoint, without a socket.
    ///
    /// # Panics
    /// When two routes have the same path.
    pub fn endpoint(self) -> impl Endpoint<Output = Response> + 'static {
        let requests = Arc::new(self.request_limits());
        let metrics = Metrics::install().with_snapshots(self.snapshots.clone());
        self.endpoint_with(requests, metrics, ShutdownSignal::new().1)
    }

    fn request_limits(&self) -> RequestLimits {
        RequestLimits::new(&self.settings, self.verifier.clone(), Arc::clone(&self.session_user))
    }

    fn endpoint_with(
        mut self,
        requests: Arc<RequestLimits>,
        metrics: Metrics,
        shutdown: ShutdownSignal,
    ) -> impl Endpoint<Output = Response> + 'static {
        let mut route = Route::new();
        let mut operations_only = Route::new();
        for (path, methods) in self.apis {
            let template = self.path_templates.get(&path).cloned();
            let documented = template.as_deref().unwrap_or(&path).to_owned();
            let operations = methods.into_iter().map(|(method, endpoint)| {
                let inputs =
                    self.inputs.get(&(documented.clone(), method.clone())).cloned().unwrap_or_default();
                let write_back = self.write_backs.remove(&(documented.clone(), method.clone()));
                routes::Operation { method, endpoint: Arc::new(endpoint), inputs, write_back }
            });
            let item = Arc::new(routes::PathItem::new(&path, template, operations.collect()));
            operations_only = operations_only.at(&path, Arc::clone(&item));
            route = route.at(&path, item);
        }
        let builtin =
            builtin::routes(self.documents, (self.ready, self.notice), self.authorize_metrics, metrics);
        let operations = in_process::Operations(Arc::new(operations_only));
        for (path, endpoint) in builtin.into_iter().chain(self.undocumented) {
            let undocumented = routes::UndocumentedRoute::new(&path, endpoint, operations.clone());
            route = route.at(path, undocumented);
        }
        let pages = self.pages.map(|pages| pages.with(AddData::new(operations)).boxed());
        let route = route.nest_no_strip("/", routes::Fallback(pages));
        let for_guests = self.inputs.into_iter().filter(|(_, inputs)| inputs.is_for_guests);
        let special = middleware::Special {
            body_limits: self.body_limits,
            overload: self.overload,
            guest_operations: for_guests.map(|(operation, _)| operation).collect(),
        };
        middleware::Middleware::new(route, special, self.settings, self.error_page, requests, shutdown)
    }
}
