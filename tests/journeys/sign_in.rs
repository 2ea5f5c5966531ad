//! OAuth 2.0: authorization code with PKCE, refresh token rotation and reuse, revocation, introspection, server metadata.

use serde_json::{Value, json};
use test_support::{Answer, Caller, TestServer};

use crate::journeys::{escaped, privacy, text};

/// A user who signs in through a public OAuth client.
pub struct Person {
    pub email: String,
    pub password: String,
}

/// How long a refresh token that was exchanged may be sent again.
const REFRESH_GRACE_SECS: u64 = 10;
const BACK: &str = "https://app.example/back";
/// Example values of RFC 7636, appendix B.
const VERIFIER: &str = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk";
const CHALLENGE: &str = "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM";

impl Person {
    pub fn new(email: &str, password: &str) -> Self {
        Self { email: email.to_owned(), password: password.to_owned() }
    }

    /// Signs in with a scope, and returns a client with the access token.
    pub async fn signed_in(&self, server: &TestServer, scope: &str) -> Caller {
        let issued = self.try_sign_in(server, scope).await.expect("the password was refused");
        server.anyone().with_token(text(&issued["access_token"]))
    }

    /// Signs in with a scope, and returns the id of the app and the token response.
    pub async fn signed_in_to_app(&self, server: &TestServer, scope: &str) -> (String, Value) {
        let client = public_client(&server.admin().await, scope).await;
        let code = self.code(&server.anyone(), &client, scope).await.expect("the password was refused");
        let issued = exchange(&server.anyone(), &client, &code).await.expect(200).json();
        (client, issued)
    }

    /// The token response, or `None` when the password is refused.
    pub async fn try_sign_in(&self, server: &TestServer, scope: &str) -> Option<Value> {
        self.sign_in_to_app_of(&server.admin().await, scope).await
    }

    /// The same with an app that this administrator registers.
    pub async fn sign_in_to_app_of(&self, admin: &Caller, scope: &str) -> Option<Value> {
        let (client, anyone) = (public_client(admin, scope).await, admin.signed_out());
        let code = self.code(&anyone, &client, scope).await?;
        Some(exchange(&anyone, &client, &code).await.expect(200).json())
    }

    /// The authorization code in the redirect of the user's browser, or `None` when the password is refused.
    async fn code(&self, anyone: &Caller, client: &str, scope: &str) -> Option<String> {
        let page = anyone.get(&authorize(client, scope)).await.expect(200);
        let cookie = page.header("set-cookie").split(';').next().unwrap_or_default().to_owned();
        let html = page.text();
        let (csrf, request) = (field(&html, "csrf"), field(&html, "request"));
        let form = [
            ("csrf", csrf.as_str()),
            ("request", &request),
            ("decision", "allow"),
            ("email", &self.email),
            ("password", &self.password),
        ];
        let without_cookie = anyone.form("/oauth/authorize", &form).await;
        assert_eq!(without_cookie.status, 400, "a form without the CSRF cookie is refused");
        let decided = anyone.form("/oauth/authorize", &form).header("cookie", &cookie).await;
        if decided.status == 200 {
            assert!(!decided.text().contains(&self.password), "the response must not contain the password");
            return None;
        }
        let location = decided.header("location").to_owned();
        assert!(
            location.starts_with(BACK) && location.contains("state=s-1"),
            "{location} {}",
            decided.text()
        );
        Some(parameter(&location, "code"))
    }
}

/// A user's session in an app, which outlives its access tokens.
pub struct Session {
    client: String,
    refresh_token: String,
}

impl Session {
    pub async fn begin(server: &TestServer, person: &Person, scope: &str) -> Self {
        let client = public_client(&server.admin().await, scope).await;
        let code = person.code(&server.anyone(), &client, scope).await.expect("the password was refused");
        let issued = exchange(&server.anyone(), &client, &code).await.expect(200).json();
        Self { client, refresh_token: text(&issued["refresh_token"]).to_owned() }
    }

    /// A client with a new access token.
    pub async fn refreshed(&mut self, server: &TestServer) -> Caller {
        let form = [
            ("grant_type", "refresh_token"),
            ("client_id", &self.client),
            ("refresh_token", &self.refresh_token),
        ];
        let issued = server.anyone().form("/oauth/token", &form).await.expect(200).json();
        text(&issued["refresh_token"]).clone_into(&mut self.refresh_token);
        server.anyone().with_token(text(&issued["access_token"]))
    }
}

fn authorize(client: &str, scope: &str) -> String {
    format!(
        "/oauth/authorize?response_type=code&client_id={client}&redirect_uri={}&scope={}&state=s-1\
         &code_challenge={CHALLENGE}&code_challenge_method=S256",
        escaped(BACK),
        escaped(scope)
    )
}

async fn public_client(admin: &Caller, scope: &str) -> String {
    let body = json!({"name": "An app", "scope": scope, "kind": "public", "redirect_uris": [BACK], "hotel_ids": ["*"],
        "grant_types": ["authorization_code", "refresh_token", "urn:ietf:params:oauth:grant-type:device_code"]});
    let made = admin.post("/v1/clients", &body).await.expect(200).json();
    text(&made["client_id"]).to_owned()
}

async fn exchange(anyone: &Caller, client: &str, code: &str) -> Answer {
    let form = [
        ("grant_type", "authorization_code"),
        ("client_id", client),
        ("code", code),
        ("redirect_uri", BACK),
        ("code_verifier", VERIFIER),
    ];
    anyone.form("/oauth/token", &form).await
}

/// Opens a page and submits its form to `action`, as a browser with this cookie. Returns the target of the redirect.
pub async fn submit(
    server: &TestServer,
    cookie: &mut String,
    [page, action]: [&str; 2],
    fields: &[(&str, &str)],
) -> String {
    let keep = |cookie: &mut String, answer: &test_support::Answer| {
        if let Some((set, _)) = answer.header("set-cookie").split_once(';') {
            set.clone_into(cookie);
        }
    };
    let page = server.anyone().get(page).header("cookie", cookie).await.expect(200);
    keep(cookie, &page);
    let csrf = field(&page.text(), "csrf");
    let version = page.text().contains("name=\"version\"").then(|| field(&page.text(), "version"));
    let mut form = [fields, &[("csrf", csrf.as_str())]].concat();
    form.extend(version.as_deref().map(|version| ("version", version)));
    let sent = server.anyone().form(action, &form).header("origin", &server.url).header("cookie", cookie);
    let sent = sent.await.expect(303);
    keep(cookie, &sent);
    sent.header("location").to_owned()
}

pub fn field(html: &str, name: &str) -> String {
    let at = html.find(&format!("name=\"{name}\" value=\"")).unwrap_or_else(|| panic!("no {name} in {html}"));
    let value = &html[at + name.len() + 15..];
    value.split('"').next().unwrap_or_default().replace("&#x2f;", "/").replace("&amp;", "&")
}

fn parameter(address: &str, name: &str) -> String {
    let query = address.split_once('?').map_or("", |(_, query)| query);
    let found = query.split('&').find_map(|part| part.strip_prefix(&format!("{name}=")));
    found.unwrap_or_else(|| panic!("no {name} in {address}")).to_owned()
}

pub async fn register(server: &TestServer, email: &str) -> Person {
    let person = Person::new(email, "a password of some length");
    let body = json!({"email": person.email, "password": person.password, "name": "Somebody"});
    server.anyone().post("/v1/users", &body).await.expect(201);
    person
}

/// Opens the link in the mail of a new account.
pub async fn verify(server: &TestServer, person: &Person) {
    let mail = server.mail(&person.email, "confirm your address").await;
    let link = mail.link(&format!("{}/verify-email", server.url)).unwrap();
    let token = json!({"token": link.split_once("token=").unwrap().1});
    server.anyone().post("/v1/users/verify-email", &token).await.expect(204);
}

#[tokio::test]
async fn codes_and_refresh_tokens_are_single_use() {
    let server = TestServer::open().await;
    let person = register(&server, "oauth@guest.example").await;
    let scope = "profile reservations:read";
    let client = public_client(&server.admin().await, scope).await;
    let code = person.code(&server.anyone(), &client, scope).await.unwrap();

    // An unknown code is refused; a valid code works once.
    let wrong = [
        ("grant_type", "authorization_code"),
        ("client_id", client.as_str()),
        ("code", "ac_made_up"),
        ("redirect_uri", BACK),
        ("code_verifier", VERIFIER),
    ];
    let refused = server.anyone().form("/oauth/token", &wrong).await;
    assert_eq!((refused.status, text(&refused.json()["error"])), (400, "invalid_grant"));
    let issued = exchange(&server.anyone(), &client, &code).await.expect(200);
    assert!(issued.header("cache-control").contains("no-store"));
    let first = issued.json();
    assert_eq!(
        (text(&first["token_type"]).to_lowercase(), first["expires_in"].as_u64()),
        ("bearer".to_owned(), Some(600))
    );
    let me = server.anyone().with_token(text(&first["access_token"]));
    assert_eq!(me.get("/v1/users/me").await.expect(200).json()["email"], "oauth@guest.example");
    me.get("/v1/payments").await.problem(403, "insufficient-scope");
    let refresh = |token: &str| {
        let form =
            [("grant_type", "refresh_token"), ("client_id", client.as_str()), ("refresh_token", token)];
        server.anyone().form("/oauth/token", &form)
    };
    let second = refresh(text(&first["refresh_token"])).await.expect(200).json();
    assert_ne!(first["refresh_token"], second["refresh_token"]);
    server.anyone().with_token(text(&second["access_token"])).get("/v1/users/me").await.expect(200);
    // The first refresh token again, after the grace period for concurrent requests of one client: that means the token was
    // copied, so the whole token family is revoked.
    tokio::time::sleep(std::time::Duration::from_secs(REFRESH_GRACE_SECS + 2)).await;
    let reused = refresh(text(&first["refresh_token"])).await;
    assert_eq!((reused.status, text(&reused.json()["error"])), (400, "invalid_grant"));
    let third = refresh(text(&second["refresh_token"])).await;
    assert_eq!((third.status, text(&third.json()["error"])), (400, "invalid_grant"));
    let late = exchange(&server.anyone(), &client, &code).await;
    assert_eq!((late.status, text(&late.json()["error"])), (400, "invalid_grant"));
    server.assert_invariants().await;
}

#[tokio::test]
async fn invalid_authorization_requests_are_not_redirected_to_unregistered_uris() {
    let server = TestServer::open().await;
    let client = public_client(&server.admin().await, "profile").await;
    let anyone = server.anyone();
    let good = authorize(&client, "profile");
    for wrong in [good.replace("app.example", "evil.example"), good.replace(&client, "cli_unknown")] {
        let stayed = anyone.get(&wrong).await;
        assert_eq!((stayed.status, stayed.header("location")), (400, ""), "{wrong}");
    }
    for (wrong, error) in [
        (good.replace("S256", "plain"), "invalid_request"),
        (good.replace("response_type=code", "response_type=token"), "unsupported_response_type"),
        (good.replace("scope=profile", "scope=cluster%3Amanage"), "invalid_scope"),
    ] {
        let redirected = anyone.get(&wrong).await;
        assert!(
            redirected.header("location").starts_with(BACK),
            "{wrong}: {} {}",
            redirected.status,
            redirected.text()
        );
        assert_eq!(parameter(redirected.header("location"), "error"), error);
        assert_eq!(parameter(redirected.header("location"), "state"), "s-1");
    }
    // A wrong password gets no code.
    let person = register(&server, "guessed@guest.example").await;
    let guess = Person::new(&person.email, "not the password");
    assert!(guess.code(&server.anyone(), &client, "profile").await.is_none());
    // Authorization server metadata (RFC 8414).
    let about = anyone.get("/.well-known/oauth-authorization-server").await.expect(200).json();
    assert_eq!(text(&about["issuer"]), server.url);
    assert_eq!(about["code_challenge_methods_supported"], json!(["S256"]));
    for endpoint in
        ["token_endpoint", "revocation_endpoint", "introspection_endpoint", "device_authorization_endpoint"]
    {
        assert!(text(&about[endpoint]).starts_with(&server.url), "{endpoint}");
    }
}

#[tokio::test]
async fn tokens_are_introspected_and_revoked() {
    let server = TestServer::open().await;
    let (id, secret) = server.new_client("reservations:read", &[]).await;
    let partner = server.sign_in(&id, &secret).await;
    let token = partner.token.clone().unwrap();
    let anyone = server.anyone();
    let with = |path: &str, token: &str| {
        anyone.form(path, &[("token", token), ("client_id", id.as_str()), ("client_secret", secret.as_str())])
    };
    let seen = with("/oauth/introspect", &token).await.expect(200).json();
    assert_eq!((seen["active"].as_bool(), text(&seen["scope"])), (Some(true), "reservations:read"));
    assert_eq!(with("/oauth/introspect", "nonsense").await.expect(200).json(), json!({"active": false}));
    let unauthenticated = anyone.form("/oauth/introspect", &[("token", token.as_str())]).await;
    assert_eq!(unauthenticated.status, 401, "{}", unauthenticated.text());
    with("/oauth/revoke", &token).await.expect(200);
    test_support::eventually("the token to be revoked", || async {
        (partner.get("/v1/reservations").await.status == 401).then_some(())
    })
    .await;
    assert_eq!(with("/oauth/introspect", &token).await.expect(200).json(), json!({"active": false}));
}

mod with_tools {
    use super::*;

    #[tokio::test]
    async fn changes_of_roles_backups_and_refunds_need_a_recent_sign_in() {
        let clock = test_support::WallClock::right();
        let plan = clock
            .variables()
            .into_iter()
            .fold(TestServer::plan(), |plan, (name, value)| plan.variable(&name, value));
        let mut server = plan.open().await;
        let person = Person::new("owner@inn.example", "a long sentence");
        let account = json!({"email": person.email, "password": person.password, "name": "Owner"});
        server.anyone().post("/v1/users", &account).await.expect(201);
        let link = server
            .mail(&person.email, "confirm your address")
            .await
            .link(&format!("{}/verify-email", server.url));
        let token = json!({"token": link.unwrap().split_once("token=").unwrap().1});
        server.anyone().post("/v1/users/verify-email", &token).await.expect(204);
        server.operate(&["user", "grant", &person.email, "--administrator"]).done();
        let scope = "cluster:manage hotel:manage reservations:write";
        let mut session = Session::begin(&server, &person, scope).await;
        let (partner, river) = (server.booker().await, server.hotel_id("river").await);
        let (paid, _) = privacy::book(&partner, &river, 30, json!({})).await;
        let (unpaid, cancel) =
            (privacy::hold(&partner, &river, 40, json!({})).await, privacy::path(&paid, "/cancel"));
        let (mut cookie, credentials) =
            (String::new(), [("email", &*person.email), ("password", &person.password)]);
        submit(&server, &mut cookie, ["/sign-in"; 2], &credentials).await;

        server.stop();
        clock.shift("+11m");
        server.start().await;
        let stale = session.refreshed(&server).await;
        stale.get("/v1/clients").await.expect(200);
        let grant = json!({"email": person.email, "administrator": true, "hotel_ids": []});
        for refused in [
            stale.put("/v1/users/roles", &grant).await,
            stale.post("/v1/cluster/backups", &json!({})).await,
            stale.post(&cancel, &json!({})).await,
        ] {
            assert_eq!((refused.status, &refused.json()["type"]), (403, &json!("/problems/stale-sign-in")));
        }
        let at_desk = format!("/desk/{river}/bookings/{}", text(&paid["id"]));
        let next = submit(&server, &mut cookie, [&at_desk, &format!("{at_desk}/cancel")], &[]).await;
        assert!(next.starts_with("/sign-in?again=1"), "{next}");
        stale.post(&privacy::path(&unpaid, "/cancel"), &json!({})).await.expect(200);
        let recent = person.signed_in(&server, scope).await;
        recent.post(&cancel, &json!({})).await.expect(200);
        recent.put("/v1/users/roles", &grant).await.expect(200);
        server.admin().await.put("/v1/users/roles", &grant).await.expect(200);
    }
}
