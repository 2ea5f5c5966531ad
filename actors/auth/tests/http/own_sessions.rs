//! `/v1/sessions`, `/v1/authorized-apps` and `PATCH /v1/clients/{id}`.

use domain::UserId;

use super::*;

#[tokio::test]
async fn a_user_lists_and_ends_sessions() {
    let web = Web::new().await;
    let (phone, _) = web.browser("Safari on iPhone").await;
    web.services.advance_secs(1);
    let tokens = exchange(&web, &code(&web).await).await;
    let ann =
        Principal { subject: UserId(1).to_string(), scopes: list(&["profile"]), ..Principal::default() };
    let got = web.as_caller(&ann, Method::GET, "/v1/sessions", "").await;
    let sessions = got.json()["items"].clone();
    assert_eq!(
        (&sessions[0]["client_name"], &sessions[1]["browser"]),
        (&"Web".into(), &"Safari on iPhone".into())
    );
    assert_eq!(sessions[1]["id"], phone.as_str());
    let apps = web.as_caller(&ann, Method::GET, "/v1/authorized-apps", "").await.json();
    assert_eq!((&apps["items"][0]["client_id"], &apps["items"][0]["sessions"]), (&"web".into(), &1.into()));

    let revoke = async || web.as_caller(&ann, Method::DELETE, "/v1/authorized-apps/web", "").await.status;
    assert_eq!(revoke().await, StatusCode::NO_CONTENT);
    assert_eq!(revoke().await, StatusCode::NOT_FOUND);
    assert_eq!(refresh(&web, &tokens.text("refresh_token")).await.text("error"), "invalid_grant");
    let one = format!("/v1/sessions/{phone}");
    assert_eq!(web.as_caller(&ann, Method::DELETE, &one, "").await.status, StatusCode::NO_CONTENT);
    web.browser("Firefox").await;
    assert_eq!(web.as_caller(&ann, Method::DELETE, "/v1/sessions", "").await.status, StatusCode::NO_CONTENT);
    let none = web.as_caller(&ann, Method::GET, "/v1/sessions", "").await.json();
    assert_eq!(none["items"], serde_json::json!([]));
    let partner = Principal { subject: "web".into(), ..ann };
    assert_eq!(web.as_caller(&partner, Method::GET, "/v1/sessions", "").await.status, StatusCode::FORBIDDEN);
}

#[tokio::test]
async fn an_access_token_in_the_query_is_refused() {
    let web = Web::new().await;
    let ann =
        Principal { subject: UserId(1).to_string(), scopes: list(&["profile"]), ..Principal::default() };
    let got = web.get(&format!("/v1/sessions?access_token={}", web.services.token(&ann))).await;
    assert!([StatusCode::BAD_REQUEST, StatusCode::UNAUTHORIZED].contains(&got.status), "{}", got.body);
}

#[tokio::test]
async fn a_client_is_changed_unless_somebody_else_has_changed_it() {
    let web = Web::new().await;
    let read = web.as_caller(&operator(), Method::GET, "/v1/clients/web", "").await;
    let etag = read.header(header::ETAG).to_owned();
    let patch = async |etag: &str, body: &str| {
        let bearer = format!("Bearer {}", web.services.token(&operator()));
        let request = Request::builder()
            .method(Method::PATCH)
            .uri_str("/v1/clients/web")
            .content_type("application/json")
            .header("authorization", bearer)
            .header("if-match", etag);
        web.send(request.body(body.to_owned())).await
    };
    let changed = patch(&etag, r#"{"name": "Trip Planner", "scope": "profile"}"#).await;
    assert_eq!(changed.status, StatusCode::OK, "{}", changed.body);
    assert_eq!((changed.text("name"), changed.text("scope")), ("Trip Planner".into(), "profile".into()));
    assert_eq!(changed.json()["redirect_uris"], read.json()["redirect_uris"]);
    assert_ne!(changed.header(header::ETAG), etag);
    assert_eq!(patch(&etag, r#"{"name": "Late"}"#).await.status, StatusCode::PRECONDITION_FAILED);
    let wrong = patch("*", r#"{"redirect_uris": ["http://app.example/"]}"#).await;
    assert_eq!(wrong.status, StatusCode::BAD_REQUEST, "{}", wrong.body);
    assert_eq!(wrong.json()["errors"][0]["pointer"], "/redirect_uris/0");
}
