//! The caller of a request. The edge forwards the bearer token without verifying it.

use std::sync::Arc;
use std::time::Duration;

use group::work::Meter;
use group::{Call, Replayed, TraceContext, Trail};
use poem::http::header;
use poem::{Request, RequestBody};
use poem_openapi::registry::{MetaOAuthFlow, MetaOAuthFlows, MetaSecurityScheme, Registry};
use poem_openapi::{ApiExtractor, ApiExtractorType, ExtractParamOptions};

use crate::error::ApiError;
use crate::idempotency::RequestKey;
use crate::problem::{Problem, problem_types};

/// The deadline of a call, unless the server has set another one.
const TIMEOUT: Duration = Duration::from_secs(10);
/// Longer bearer tokens are refused, in bytes.
const TOKEN_BYTES_MAX: usize = token::TOKEN_BYTES_MAX;

/// The values that the server finds for all operations, in the request's data.
#[derive(Debug, Clone)]
pub(crate) struct RequestContext {
    pub request_id: Arc<str>,
    pub deadline: tokio::time::Instant,
    pub trace: TraceContext,
    pub trail: Arc<Trail>,
    /// Present if the request has an idempotency key.
    pub replayed: Option<Replayed>,
    /// Present if the caller has a budget of work.
    pub meter: Option<Meter>,
}

/// A caller with or without an access token. A malformed `Authorization` header is answered with 401, like an invalid
/// token.
#[derive(Debug, Clone)]
pub struct Caller {
    token: Option<Arc<str>>,
    request_id: Arc<str>,
    deadline: tokio::time::Instant,
    trace: Option<TraceContext>,
    trail: Option<Arc<Trail>>,
    key: Option<RequestKey>,
    replayed: Option<Replayed>,
    meter: Option<Meter>,
}

impl Caller {
    /// The caller of a request.
    ///
    /// # Errors
    /// 401 when the `Authorization` header is not `Bearer TOKEN`.
    pub fn of(request: &Request) -> Result<Self, ApiError> {
        let token = match request.headers().get(header::AUTHORIZATION) {
            None => None,
            Some(value) => Some(bearer(value.as_bytes()).ok_or_else(malformed)?.into()),
        };
        Ok(Self { token, ..Self::without_token(request) })
    }

    /// As [`Caller::of`], with a token from elsewhere, such as a page's session.
    pub fn with_token(request: &Request, token: Option<Arc<str>>) -> Self {
        Self { token, ..Self::without_token(request) }
    }

    fn without_token(request: &Request) -> Self {
        let context = request.data::<RequestContext>();
        Self {
            token: None,
            request_id: context.map_or_else(|| "-".into(), |context| Arc::clone(&context.request_id)),
            deadline: context
                .map_or_else(|| tokio::time::Instant::now() + TIMEOUT, |context| context.deadline),
            trace: context.map(|context| context.trace.clone()),
            trail: context.map(|context| Arc::clone(&context.trail)),
            key: request.data().cloned(),
            replayed: context.and_then(|context| context.replayed.clone()),
            meter: context.and_then(|context| context.meter.clone()),
        }
    }

    /// Whether there is no token.
    pub fn is_anonymous(&self) -> bool {
        self.token.is_none()
    }

    /// The token, unverified.
    pub fn token(&self) -> Option<&Arc<str>> {
        self.token.as_ref()
    }

    /// The subject that the token names, unverified. Use it only to save work before a call that verifies the same token.
    pub fn unverified_subject(&self) -> Option<String> {
        self.token.as_deref().and_then(token::unverified_subject)
    }

    /// The principal that the token names, unverified. Use it only to choose a call that verifies the same token.
    pub fn unverified_principal(&self) -> Option<Arc<protocol::Principal>> {
        self.token.as_deref().and_then(token::unverified_principal)
    }

    /// The request's id.
    pub fn request_id(&self) -> &Arc<str> {
        &self.request_id
    }

    /// A call to a service on behalf of this caller, under the request's idempotency key if it has one.
    pub fn call(&self) -> Call {
        let (key, keyed) = self.key.as_ref().and_then(RequestKey::get).unzip();
        Call {
            token: self.token.clone(),
            deadline: self.deadline,
            key,
            keyed,
            request_id: Arc::clone(&self.request_id),
            trace: self.trace.clone(),
            trail: self.trail.clone(),
            replayed: self.replayed.clone(),
            meter: self.meter.clone(),
            is_masked: false,
        }
    }
}

/// A caller with an access token. Requests without one are answered with 401.
#[derive(Debug, Clone, derive_more::Deref)]
pub struct SignedIn(pub Caller);

/// The bearer token of a request, unverified, if it has one.
pub(crate) fn bearer_of(request: &Request) -> Option<&str> {
    request.headers().get(header::AUTHORIZATION).and_then(|value| bearer(value.as_bytes()))
}

fn bearer(value: &[u8]) -> Option<&str> {
    let value = std::str::from_utf8(value).ok()?;
    let (scheme, token) = value.split_once(' ')?;
    let token = token.trim();
    let plain = token.bytes().all(|byte| byte.is_ascii_graphic());
    (scheme.eq_ignore_ascii_case("bearer") && !token.is_empty() && token.len() <= TOKEN_BYTES_MAX && plain)
        .then_some(token)
}

fn malformed() -> ApiError {
    Problem::new(&problem_types::UNAUTHENTICATED)
        .detail("The Authorization header must have the form `Bearer TOKEN`.")
        .into()
}

impl<'a> ApiExtractor<'a> for Caller {
    const TYPES: &'static [ApiExtractorType] = &[ApiExtractorType::SecurityScheme];
    type ParamType = ();
    type ParamRawType = ();

    fn register(registry: &mut Registry) {
        register_schemes(registry);
    }

    fn security_schemes() -> Vec<&'static str> {
        vec!["oauth2", "bearer"]
    }

    fn has_security_fallback() -> bool {
        true
    }

    async fn from_request(
        request: &'a Request,
        _body: &mut RequestBody,
        _options: ExtractParamOptions<()>,
    ) -> poem::Result<Self> {
        Ok(Self::of(request)?)
    }
}

impl<'a> ApiExtractor<'a> for SignedIn {
    const TYPES: &'static [ApiExtractorType] = &[ApiExtractorType::SecurityScheme];
    type ParamType = ();
    type ParamRawType = ();

    fn register(registry: &mut Registry) {
        register_schemes(registry);
    }

    fn security_schemes() -> Vec<&'static str> {
        vec!["oauth2", "bearer"]
    }

    async fn from_request(
        request: &'a Request,
        _body: &mut RequestBody,
        _options: ExtractParamOptions<()>,
    ) -> poem::Result<Self> {
        let caller = Caller::of(request)?;
        if caller.is_anonymous() {
            return Err(ApiError::unauthenticated().into());
        }
        Ok(Self(caller))
    }
}

fn register_schemes(registry: &mut Registry) {
    let flow = |authorization_url| MetaOAuthFlow {
        authorization_url,
        token_url: Some("/oauth/token"),
        refresh_url: Some("/oauth/token"),
        // `OpenApiDocuments` fills them in.
        scopes: Vec::new(),
    };
    let none = || MetaSecurityScheme {
        ty: "http",
        description: None,
        name: None,
        key_in: None,
        scheme: None,
        bearer_format: None,
        flows: None,
        openid_connect_url: None,
    };
    registry.create_security_scheme(
        "oauth2",
        MetaSecurityScheme {
            ty: "oauth2",
            description: Some(
                "OAuth 2: authorization code with PKCE for users, client credentials for programs. Access tokens are opaque to \
                 clients: PASETO v4.public, which has none of the choices that RFC8725 warns of in JWTs.",
            ),
            flows: Some(MetaOAuthFlows {
                implicit: None,
                password: None,
                client_credentials: Some(flow(None)),
                authorization_code: Some(flow(Some("/oauth/authorize"))),
            }),
            ..none()
        },
    );
    registry.create_security_scheme(
        "bearer",
        MetaSecurityScheme {
            description: Some("An access token that was issued earlier."),
            scheme: Some("bearer"),
            bearer_format: Some("PASETO"),
            ..none()
        },
    );
}
