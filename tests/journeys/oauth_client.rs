//! The crate `oauth2` completes every flow. `third_party::oauth` has the libraries of other languages.

use oauth2::basic::BasicClient;
use oauth2::{
    AuthType, AuthUrl, AuthorizationCode, ClientId, ClientSecret, CsrfToken, DeviceAuthorizationUrl,
    HttpRequest, HttpResponse, IntrospectionUrl, PkceCodeChallenge, RedirectUrl, RevocationUrl, Scope,
    StandardDeviceAuthorizationResponse, StandardRevocableToken, TokenIntrospectionResponse, TokenResponse,
    TokenUrl,
};
use serde_json::{Value, json};
use test_support::TestServer;

use super::text;

pub const REDIRECT_URI: &str = "https://app.example/callback";
pub const EMAIL: &str = "oauth@guest.example";
pub const PASSWORD: &str = "a password of some length";
const DEVICE_CODE: &str = "urn:ietf:params:oauth:grant-type:device_code";

/// A server with a user and a client that may use every grant.
pub struct Scene {
    pub server: TestServer,
    pub client_id: String,
    pub client_secret: String,
}

impl Scene {
    pub async fn set() -> Self {
        let server = TestServer::open().await;
        let user = json!({"email": EMAIL, "password": PASSWORD, "name": "Ann"});
        server.anyone().post("/v1/users", &user).await.expect(201);
        let client = json!({"name": "Trip Planner", "scope": "openid email reservations:read",
            "redirect_uris": [REDIRECT_URI], "grant_types": ["authorization_code", "refresh_token",
            "client_credentials", DEVICE_CODE]});
        let made = server.admin().await.post("/v1/clients", &client).await.expect(200).json();
        let part = |name: &str| text(&made[name]).to_owned();
        Self { client_id: part("client_id"), client_secret: part("client_secret"), server }
    }

    /// What a user does in a browser: opens a page and allows the client. Returns where the browser is sent, or the page.
    async fn allow(&self, path: &str, action: &str, user_code: &str) -> (String, String) {
        let anyone = self.server.anyone();
        let page = anyone.get(path).await.expect(200);
        let cookie = page.header("set-cookie").split(';').next().unwrap_or_default().to_owned();
        let html = page.text();
        let (csrf, request) = (hidden(&html, "csrf"), hidden(&html, "request"));
        let form = [
            ("csrf", csrf.as_str()),
            ("request", &request),
            ("user_code", user_code),
            ("email", EMAIL),
            ("password", PASSWORD),
            ("decision", "allow"),
        ];
        let decided = anyone.form(action, &form).header("cookie", &cookie).await;
        (decided.header("location").to_owned(), decided.text())
    }
}

fn hidden(html: &str, name: &str) -> String {
    let value =
        html.split(&format!("name=\"{name}\" value=\"")).nth(1).and_then(|rest| rest.split('"').next());
    value.unwrap_or_default().replace("&#x2f;", "/")
}

async fn send(request: HttpRequest) -> Result<HttpResponse, reqwest::Error> {
    let mut request = reqwest::Request::try_from(request)?;
    // The crate revokes tokens over TLS only, which ends at a proxy in front of a server like this one.
    request.url_mut().set_scheme("http").expect("the scheme was http or https");
    let answer = reqwest::Client::new().execute(request).await?;
    let (status, headers) = (answer.status(), answer.headers().clone());
    let mut response = HttpResponse::new(answer.bytes().await?.to_vec());
    *response.status_mut() = status;
    *response.headers_mut() = headers;
    Ok(response)
}

#[tokio::test]
async fn the_crate_oauth2_completes_every_flow() {
    let scene = Scene::set().await;
    let metadata: Value =
        scene.server.anyone().get("/.well-known/oauth-authorization-server").await.expect(200).json();
    let at = |name: &str| text(&metadata[name]).to_owned();
    let client = BasicClient::new(ClientId::new(scene.client_id.clone()))
        .set_client_secret(ClientSecret::new(scene.client_secret.clone()))
        .set_auth_type(AuthType::BasicAuth)
        .set_auth_uri(AuthUrl::new(at("authorization_endpoint")).unwrap())
        .set_token_uri(TokenUrl::new(at("token_endpoint")).unwrap())
        .set_device_authorization_url(
            DeviceAuthorizationUrl::new(at("device_authorization_endpoint")).unwrap(),
        )
        .set_introspection_url(IntrospectionUrl::new(at("introspection_endpoint")).unwrap())
        .set_revocation_url(RevocationUrl::new(at("revocation_endpoint").replace("http:", "https:")).unwrap())
        .set_redirect_uri(RedirectUrl::new(REDIRECT_URI.to_owned()).unwrap());
    let (challenge, verifier) = PkceCodeChallenge::new_random_sha256();
    let scope = || Scope::new("reservations:read".to_owned());
    let (url, state) =
        client.authorize_url(CsrfToken::new_random).add_scope(scope()).set_pkce_challenge(challenge).url();
    let path = url.as_str().strip_prefix(&scene.server.url).unwrap().to_owned();
    let (location, _) = scene.allow(&path, "/oauth/authorize", "").await;
    assert!(location.contains(state.secret()), "{location}");
    let code = location.split("code=").nth(1).and_then(|rest| rest.split('&').next()).unwrap();
    let code = AuthorizationCode::new(code.to_owned());
    let tokens = client.exchange_code(code).set_pkce_verifier(verifier).request_async(&send).await.unwrap();
    let refresh = tokens.refresh_token().unwrap();
    let tokens = client.exchange_refresh_token(refresh).request_async(&send).await.unwrap();
    let is_active = async || {
        let introspected = client.introspect(tokens.access_token()).request_async(&send).await;
        introspected.unwrap().active()
    };
    assert!(is_active().await);
    let token = StandardRevocableToken::from(tokens.refresh_token().unwrap());
    client.revoke_token(token).unwrap().request_async(&send).await.unwrap();
    assert!(!is_active().await);

    let machine = client.exchange_client_credentials().add_scope(scope()).request_async(&send).await.unwrap();
    assert!(machine.refresh_token().is_none());
    let device = client.exchange_device_code().add_scope(scope()).request_async(&send).await;
    let device: StandardDeviceAuthorizationResponse = device.unwrap();
    let (_, page) = scene.allow("/oauth/device", "/oauth/device", device.user_code().secret()).await;
    assert!(page.contains("is signed in"), "{page}");
    let polled = client.exchange_device_access_token(&device);
    assert!(polled.request_async(&send, tokio::time::sleep, None).await.unwrap().refresh_token().is_some());
    scene.server.assert_invariants().await;
}
