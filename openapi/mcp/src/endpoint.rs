//! The HTTP endpoints: `/mcp`, and the metadata of the resource.

use std::convert::Infallible;
use std::sync::{Arc, OnceLock};

use edge::{ApiError, Caller, InProcess, OwnErrorFormat, Problem, problem_types};
use http_body_util::{BodyExt, Full};
use poem::http::{self, HeaderValue, header};
use poem::{Body, Endpoint, IntoResponse, Request, Response};
use protocol::{Principal, Timestamp};
use rmcp::transport::streamable_http_server::session::never::NeverSessionManager;
use rmcp::transport::streamable_http_server::{StreamableHttpServerConfig, StreamableHttpService};

use crate::server::BookingServer;
use crate::{Settings, challenge};

/// The parts of the calling HTTP request that a tool receives.
#[derive(Clone)]
pub(crate) struct Visit {
    pub api: InProcess,
    /// See [`Settings::public_url`].
    pub public_url: Arc<str>,
    /// The verified caller; `None` without a token.
    pub caller: Option<Arc<Principal>>,
    /// The problem that another token would solve, if the tool has met one. The response is then a challenge.
    pub denied: Arc<OnceLock<Problem>>,
}

/// Adds `/mcp` and the metadata of the resource to a server whose APIs the tools call.
#[must_use]
pub fn mount(server: edge::Server, settings: Settings) -> edge::Server {
    let settings = Arc::new(settings);
    let metadata = |path: &str| {
        let document = challenge::metadata(&settings, path).to_string();
        edge::get(poem::endpoint::make_sync(move |_| {
            let response = Response::builder().content_type("application/json");
            response.header(header::CACHE_CONTROL, "public, max-age=300").body(document.clone())
        }))
    };
    server
        .route(challenge::METADATA, metadata(""))
        .route(&format!("{}/mcp", challenge::METADATA), metadata("/mcp"))
        .route("/mcp", edge::post(Assistants::new(settings)))
}

struct Assistants {
    settings: Arc<Settings>,
    service: StreamableHttpService<Arc<BookingServer>, NeverSessionManager>,
}

impl Assistants {
    fn new(settings: Arc<Settings>) -> Self {
        let server = Arc::new(BookingServer::new(&settings));
        // The endpoint checks the origin itself. The host may be any name of this server: browsers, which others could mislead
        // about it, send an origin.
        let config = StreamableHttpServerConfig::default()
            .with_legacy_session_mode(false)
            .with_json_response(true)
            .disable_allowed_hosts()
            .disable_allowed_origins();
        let make = move || Ok(Arc::clone(&server));
        let service = StreamableHttpService::new(make, Arc::new(NeverSessionManager::default()), config);
        Self { settings, service }
    }

    /// Refuses pages of other sites, and tokens that are not valid.
    fn admit(&self, request: &Request) -> Result<Option<Arc<Principal>>, Box<Response>> {
        let origin = request.headers().get(header::ORIGIN).map(HeaderValue::as_bytes);
        let known = |known: &String| origin == Some(edge::csrf::origin_of(known).as_bytes());
        let is_ours = known(&self.settings.public_url) || self.settings.cors_origins.iter().any(known);
        if origin.is_some() && !is_ours {
            let why = "Pages of this origin may not call the server. Its operator can allow them with `cors_origins`.";
            return Err(Box::new(ApiError::forbidden(why).into_response()));
        }
        let refuse = |problem| Box::new(challenge::response(&self.settings, problem, true));
        let caller = Caller::of(request).map_err(|error| refuse(error.into()))?;
        let Some(token) = caller.token() else { return Ok(None) };
        self.settings.verifier.verify(token, Timestamp::wall_clock()).map(Some).map_err(|_| {
            let problem = Problem::new(&problem_types::UNAUTHENTICATED);
            refuse(problem.detail("The access token is expired, revoked or not from this server."))
        })
    }
}

impl Endpoint for Assistants {
    type Output = Response;

    async fn call(&self, mut request: Request) -> poem::Result<Response> {
        let caller = match self.admit(&request) {
            Ok(caller) => caller,
            Err(refused) => return Ok(*refused),
        };
        let Some(api) = InProcess::of(&request) else {
            return Err(ApiError::new(&problem_types::INTERNAL).into());
        };
        let public_url = self.settings.public_url.as_str().into();
        let visit = Visit { api, public_url, caller, denied: Arc::default() };
        let body = request.take_body().into_bytes().await?;
        let mut forwarded = http::Request::new(Full::new(body));
        *forwarded.method_mut() = request.method().clone();
        *forwarded.uri_mut() = request.uri().clone();
        *forwarded.headers_mut() = request.headers().clone();
        forwarded.extensions_mut().insert(visit.clone());

        let answer = self.service.handle(forwarded).await;
        if let Some(problem) = visit.denied.get() {
            return Ok(challenge::response(&self.settings, problem.clone(), visit.caller.is_some()));
        }
        let (head, body) = answer.into_parts();
        let body = body.map_err(|never: Infallible| -> std::io::Error { match never {} }).boxed();
        let mut response = Response::builder().status(head.status).body(Body::from(body));
        *response.headers_mut() = head.headers;
        response.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
        response.set_data(OwnErrorFormat);
        Ok(response)
    }
}
