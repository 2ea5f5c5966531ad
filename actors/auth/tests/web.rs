//! The API behind an edge, with a fake `users` service.

use std::sync::Arc;

use auth::{Auth, AuthEffects};
use contracts::auth::{InstallKey, StartBrowserSession, StartSession, refresh_hash};
use contracts::users::{self, Users};
use domain::UserId;
use group::testing::TestServices;
use group::{Answer, Call, NoEffects, Query, Refusal, Reply, Service, Turn, View};
use poem::endpoint::BoxEndpoint;
use poem::http::{StatusCode, header};
use poem::{Endpoint, EndpointExt, Request, RequestBuilder, Response};
use protocol::{Principal, Timestamp};
use serde_json::Value;
use token::{ClusterKey, TotpSecret};
use visitor::attempts::AttemptLimits;
use visitor::sign_in::SignIns;

use crate::bench::{ISSUER, grants, web_client};

/// The purpose of the seal of the Booking UI's cookies.
const SESSIONS: &str = "ui-session";

/// One account, whose password is `correct`.
#[derive(Default)]
struct FakeUsers {
    second_factor: Option<users::SecondFactor>,
}

impl Service for FakeUsers {
    type Contract = Users;
    type Effect = ();
    type Timer = ();
    type Note = ();

    fn apply(
        &self,
        _: &mut Turn<'_, Self>,
        command: group::Command<Self>,
    ) -> Result<Reply<Self>, Refusal<Self>> {
        match command {
            // The tests of `users` prove that a code works once.
            users::Command::UseSecondFactor(_) => Ok(().into()),
            _ => Err(users::Refusal::NoSuchUser),
        }
    }

    fn fire(&self, _: &mut Turn<'_, Self>, (): ()) {}

    fn query(
        &self,
        _: &View<'_>,
        caller: &Principal,
        query: Query<Self>,
    ) -> Result<Answer<Self>, Refusal<Self>> {
        match query {
            users::Query::VerifyPassword(users::VerifyPassword { email, password }) => {
                let is_correct = email == "ann@example.org" && password == "correct";
                Ok(is_correct.then(|| grants(1, 0)).into())
            }
            users::Query::GetOwnAccount(_) if caller.effective_subject() == UserId(1).to_string() => {
                Ok(account().into())
            }
            users::Query::GetSecondFactor(_) => Ok(self.second_factor.clone().into()),
            users::Query::GetGrants(users::GetGrants { user: UserId(1) }) => Ok(grants(1, 0).into()),
            _ => Err(users::Refusal::NoSuchUser),
        }
    }
}

/// A test double that accepts the entries of the security log.
struct FakeEvents;

impl Service for FakeEvents {
    type Contract = contracts::events::Events;
    type Effect = ();
    type Timer = ();
    type Note = ();

    fn apply(&self, _: &mut Turn<'_, Self>, _: group::Command<Self>) -> Result<Reply<Self>, Refusal<Self>> {
        Ok(().into())
    }

    fn fire(&self, _: &mut Turn<'_, Self>, (): ()) {}

    fn query(&self, _: &View<'_>, _: &Principal, query: Query<Self>) -> Result<Answer<Self>, Refusal<Self>> {
        panic!("unexpected: {query:?}")
    }
}

fn account() -> users::Account {
    users::Account {
        language: String::new(),
        updated_at: protocol::Timestamp::default(),
        id: UserId(1),
        email: "ann@example.org".into(),
        name: "Ann".into(),
        verified: true,
        roles: users::Roles::default(),
        created_at: Timestamp(0),
        version: 1,
        pending_email: None,
    }
}

pub struct Web {
    pub services: TestServices,
    cluster: ClusterKey,
    edge: BoxEndpoint<'static>,
}

pub struct Got {
    pub status: StatusCode,
    pub headers: poem::http::HeaderMap,
    pub body: String,
}

impl Got {
    async fn of(response: Response) -> Self {
        let (status, headers) = (response.status(), response.headers().clone());
        Self { status, headers, body: response.into_body().into_string().await.unwrap() }
    }

    pub fn json(&self) -> Value {
        serde_json::from_str(&self.body).unwrap_or_else(|error| panic!("{error}: {}", self.body))
    }

    pub fn header(&self, name: header::HeaderName) -> &str {
        self.headers.get(name).and_then(|value| value.to_str().ok()).unwrap_or_default()
    }

    pub fn text(&self, field: &str) -> String {
        self.json()[field].as_str().unwrap_or_else(|| panic!("no {field} in {}", self.body)).to_owned()
    }

    /// The query parameters of the redirect target, which must begin with `target`.
    pub fn sent_to(&self, target: &str) -> std::collections::BTreeMap<String, String> {
        let location = self.header(header::LOCATION);
        let (at, query) =
            location.split_once('?').unwrap_or_else(|| panic!("{} {location} {}", self.status, self.body));
        assert_eq!(at, target);
        form_urlencoded::parse(query.as_bytes()).into_owned().collect()
    }

    /// The value of a hidden field of the page's form.
    pub fn hidden(&self, name: &str) -> String {
        let start = self
            .body
            .find(&format!("name=\"{name}\" value=\""))
            .unwrap_or_else(|| panic!("no {name}: {}", self.body));
        let rest = &self.body[start..];
        let value = rest.split('"').nth(3).unwrap();
        value.replace("&#x2f;", "/").replace("&#x3D;", "=")
    }

    pub fn cookie(&self) -> String {
        self.header(header::SET_COOKIE).split(';').next().unwrap_or_default().to_owned()
    }
}

impl Web {
    pub async fn new() -> Self {
        Self::with_users(ClusterKey::random(), FakeUsers::default()).await
    }

    /// With an account that has two-step verification.
    pub async fn with_second_factor(cluster: ClusterKey, secret: &TotpSecret) -> Self {
        let secret = cluster.wrap_totp_secret(secret);
        let factor = users::SecondFactor { secret, enabled_at: Timestamp(0), recovery_codes: 0 };
        Self::with_users(cluster, FakeUsers { second_factor: Some(factor) }).await
    }

    async fn with_users(cluster: ClusterKey, users: FakeUsers) -> Self {
        let services = TestServices::new();
        services.add(Auth::new(cluster.clone(), ISSUER), AuthEffects::new(cluster.clone()));
        services.add(users, NoEffects);
        services.add(FakeEvents, NoEffects);
        let web = Self::edge_of(services, cluster.clone());
        let call = web.call_as(&Principal::service("node"));
        let key = auth::new_sealed_key(&cluster);
        web.services.client().call(&call, InstallKey(key)).await.unwrap();
        web.services.client().call(&call, web_client()).await.unwrap();
        web
    }

    /// Installs a key of ID tokens. Generating one takes a moment, so only tests that need it do.
    pub async fn with_id_tokens(self) -> Self {
        let key = auth::new_sealed_id_token_key(&self.cluster);
        let call = self.call_as(&Principal::service("node"));
        self.services.client().call(&call, InstallKey(key)).await.unwrap();
        self
    }

    /// Signs Ann in at the Booking UI. Returns her session and the cookie of her browser.
    pub async fn browser(&self, browser: &str) -> (String, String) {
        let refresh_hash = refresh_hash(&format!("rt_{browser}"));
        let session = StartSession { grants: grants(1, 0), scopes: None, refresh_hash };
        let request = StartBrowserSession { session, browser: browser.into() };
        let call = self.call_as(&Principal::service("ui"));
        let session = self.services.client().call(&call, request).await.unwrap().session;
        let cookie = serde_json::json!({"guest": "gst_1", "user": {"session": session}, "flash": null});
        let sealed = self.cluster.seal(SESSIONS).seal(&cookie, None);
        (session, format!("__Host-{}={sealed}", visitor::browser_session::COOKIE))
    }

    /// Sends a request with a cookie.
    pub async fn get_with(&self, path: &str, cookie: &str) -> Got {
        self.send(Request::builder().uri_str(path).header("cookie", cookie).finish()).await
    }

    /// Another edge of the same cluster.
    pub fn another_edge(&self) -> Self {
        Self::edge_of(self.services.clone(), self.cluster.clone())
    }

    fn edge_of(services: TestServices, cluster: ClusterKey) -> Self {
        let (client, credentials) = (services.client(), Arc::new(services.clone()));
        let limits = AttemptLimits::replicated(client.clone(), credentials.clone(), cluster.mac("attempts"));
        let sign_ins = SignIns::new(client.clone(), limits.clone(), &cluster, ISSUER, false);
        let api = auth::api(auth::Dependencies {
            client,
            credentials,
            cluster: cluster.clone(),
            public_url: ISSUER.into(),
            sessions: cluster.seal(SESSIONS),
            attempts: limits,
            sign_ins,
            cursors: edge::Cursors::random(),
        });
        let settings = edge::Settings { public_url: ISSUER.into(), ..edge::Settings::default() };
        let endpoint = edge::Server::new(settings).service("auth", "Sign-in", api).endpoint();
        Self { services, cluster, edge: endpoint.boxed() }
    }

    pub fn call_as(&self, principal: &Principal) -> Call {
        Call::bearer(self.services.token(principal), std::time::Duration::from_secs(60))
    }

    pub async fn get(&self, path: &str) -> Got {
        self.send(Request::builder().uri_str(path).finish()).await
    }

    /// Sends a request as a principal. An empty body is omitted.
    pub async fn as_caller(
        &self,
        principal: &Principal,
        method: poem::http::Method,
        path: &str,
        json: &str,
    ) -> Got {
        let bearer = format!("Bearer {}", self.services.token(principal));
        let request = Request::builder().method(method).uri_str(path).header("authorization", bearer);
        let request = match json.is_empty() {
            true => request.finish(),
            false => request.content_type("application/json").body(json.to_owned()),
        };
        self.send(request).await
    }

    /// Sends a form. An empty cookie is omitted.
    pub async fn post(&self, path: &str, fields: &[(&str, &str)], cookie: &str) -> Got {
        let request = form(path);
        let request = if cookie.is_empty() { request } else { request.header("cookie", cookie) };
        self.send(request.body(encoded(fields))).await
    }

    /// Sends a form with `Authorization: Basic`.
    pub async fn post_basic(&self, path: &str, who: &str, fields: &[(&str, &str)]) -> Got {
        let basic = format!("Basic {}", data_encoding::BASE64.encode(who.as_bytes()));
        self.send(form(path).header("authorization", basic).body(encoded(fields))).await
    }

    pub async fn send(&self, request: Request) -> Got {
        Got::of(self.edge.get_response(request).await).await
    }
}

fn form(path: &str) -> RequestBuilder {
    let request = Request::builder().method(poem::http::Method::POST).uri_str(path);
    request.content_type("application/x-www-form-urlencoded")
}

pub fn encoded(fields: &[(&str, &str)]) -> String {
    form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).finish()
}
