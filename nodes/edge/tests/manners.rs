//! What HTTP clients rely on, whatever the operation: negotiation, conditions, limits, traces, versions.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use crate::support::{ask, server};

const TOKEN: (&str, &str) = ("authorization", "Bearer good");
const JSON: (&str, &str) = ("content-type", "application/json");
const FORWARDED: (&str, &str) = ("x-forwarded-for", "192.0.2.1");

fn note(title: &str) -> String {
    let author = serde_json::json!({ "name": "Ann", "ages": [] });
    serde_json::json!({ "title": title, "card": "pm_visa", "day": "2026-11-23", "author": author })
        .to_string()
}

#[tokio::test]
async fn a_stored_reply_is_marked() {
    let server = server().endpoint();
    let key = ("idempotency-key", "k");
    for (headers, title, marked) in [
        (&[TOKEN, JSON, key][..], "again", "true"),
        (&[TOKEN, JSON, key], "first", ""),
        (&[TOKEN, JSON], "again", ""),
    ] {
        let answer = ask(&server, "POST /v1/notes", headers, &note(title)).await;
        assert_eq!((answer.status, answer.header("idempotency-replayed")), (201, marked), "{title}");
    }
}

#[tokio::test]
async fn every_response_of_an_api_states_what_is_left_of_the_limit() {
    let server = server().endpoint();
    let settings = edge::Settings { behind_proxy: true, ..edge::Settings::default() };
    let proxied = edge::Server::new(settings).endpoint();
    let first = ask(&proxied, "GET /v1/nothing", &[FORWARDED], "").await;
    assert_eq!(first.header("ratelimit-policy"), "\"address\";q=200;w=4");
    assert_eq!(first.header("ratelimit"), "\"address\";a=199;w=1");
    let local = ask(&server, "GET /v1/nothing", &[], "").await;
    assert_eq!(local.header("ratelimit-policy"), "\"local\";q=1000000;w=1");
    assert!(!ask(&server, "GET /", &[], "").await.headers.contains_key("ratelimit"), "pages have none");
}

#[tokio::test]
async fn lists_have_a_weak_entity_tag() {
    let server = server().endpoint();
    for path in ["/v1/notes?limit=3", "/v1/notes?limit=100"] {
        let list = ask(&server, &format!("GET {path}"), &[], "").await;
        let tag = list.header("etag").to_owned();
        assert!(tag.starts_with("W/\"") && tag.ends_with('"'), "{tag}");
        // The cursor of the next page is sealed anew for each response, and means the same.
        for (condition, status) in [(tag.as_str(), 304), (&tag[2..], 304), ("W/\"0\"", 200), ("*", 304)] {
            let again = ask(&server, &format!("GET {path}"), &[("if-none-match", condition)], "").await;
            assert_eq!((again.status, again.text.is_empty()), (status, status == 304), "{path} {condition}");
            assert_eq!(again.header("etag"), tag);
        }
        let other = ask(&server, "GET /v1/notes?limit=4", &[("if-none-match", &tag)], "").await;
        assert_eq!(other.status, 200, "another page");
    }
}

#[tokio::test]
async fn every_path_answers_options_and_names_its_methods() {
    let server = server().route(
        "/form",
        edge::get(poem::endpoint::make_sync(|_| "form")).post(poem::endpoint::make_sync(|_| "sent")),
    );
    let server = server.endpoint();
    for (path, allow) in [
        ("/v1/notes", "GET, POST, HEAD, OPTIONS"),
        ("/v1/wall", "PATCH, OPTIONS"),
        ("/form", "GET, POST, HEAD, OPTIONS"),
        ("/healthz", "GET, HEAD, OPTIONS"),
        ("/readyz", "GET, HEAD, OPTIONS"),
        ("/metrics", "GET, HEAD, OPTIONS"),
        ("/openapi.json", "GET, HEAD, OPTIONS"),
    ] {
        let options = ask(&server, &format!("OPTIONS {path}"), &[], "").await;
        assert_eq!((options.status, options.header("allow")), (204, allow), "{path}");
        let other = ask(&server, &format!("DELETE {path}"), &[], "").await;
        assert_eq!((other.slug().as_str(), other.header("allow")), ("method-not-allowed", allow), "{path}");
    }
    let patch = ask(&server, "OPTIONS /v1/wall", &[], "").await;
    assert_eq!(patch.header("accept-patch"), "application/merge-patch+json, application/json");
}

#[tokio::test]
async fn head_has_the_length_of_get() {
    let server = server().endpoint();
    for path in ["/v1/notes/1", "/v1/notes?limit=100", "/healthz", "/openapi.json"] {
        let get = ask(&server, &format!("GET {path}"), &[], "").await;
        let head = ask(&server, &format!("HEAD {path}"), &[], "").await;
        assert_eq!((head.status, head.text.as_str()), (200, ""), "{path}");
        assert_eq!(head.header("content-length"), get.text.len().to_string(), "{path}");
        assert_eq!(head.header("etag"), get.header("etag"), "{path}");
    }
}

#[tokio::test]
async fn a_change_is_a_merge_patch_only() {
    let server = server().endpoint();
    for (media_type, status) in [
        ("application/merge-patch+json", 200),
        ("application/json", 200),
        ("application/json-patch+json", 415),
    ] {
        let answer =
            ask(&server, "PATCH /v1/wall", &[("content-type", media_type)], "{\"owner\":null}").await;
        assert_eq!(answer.status, status, "{media_type}: {}", answer.text);
        let accepted = if status == 415 { "application/merge-patch+json, application/json" } else { "" };
        assert_eq!(answer.header("accept-patch"), accepted, "{media_type}");
    }
}

#[tokio::test]
async fn what_the_client_does_not_accept_is_not_made() {
    let server = server().endpoint();
    for (headers, status) in [
        (&[("accept", "application/json")][..], 200),
        (&[("accept", "text/html, */*;q=0.1")], 200),
        (&[("accept", "")], 200),
        (&[("accept", "text/csv")], 406),
        (&[("accept", "application/json;q=0, text/csv")], 406),
        (&[("accept-encoding", "identity;q=0")], 406),
        (&[("accept-encoding", "*;q=0")], 406),
        (&[("accept-encoding", "gzip, identity;q=0")], 200),
    ] {
        let answer = ask(&server, "GET /v1/notes/1", headers, "").await;
        assert_eq!(answer.status, status, "{headers:?}: {}", answer.text);
        if status == 406 {
            assert_eq!(answer.slug(), "not-acceptable");
        }
    }
    let refused = ask(&server, "POST /v1/notes", &[TOKEN, JSON, ("accept", "text/csv")], &note("A")).await;
    assert_eq!(refused.status, 406, "nothing is created");
    let packed = [("accept-encoding", "gzip, identity;q=0")];
    assert_eq!(ask(&server, "GET /v1/notes/1", &packed, "").await.header("content-encoding"), "gzip");
}

#[tokio::test]
async fn the_preferred_content_coding_is_used() {
    let server = server().endpoint();
    for (accepted, coding) in [
        ("gzip, deflate, br, zstd", "zstd"),
        ("gzip, deflate, br", "gzip"),
        ("gzip;q=1, zstd;q=0.5", "gzip"),
        ("gzip;q=0, zstd", "zstd"),
        ("gzip;q=0", ""),
        ("identity, gzip;q=0.5", ""),
    ] {
        let answer = ask(&server, "GET /v1/notes?limit=45", &[("accept-encoding", accepted)], "").await;
        assert_eq!((answer.status, answer.header("content-encoding")), (200, coding), "{accepted}");
        let varies = answer.headers.get_all("vary").iter().any(|vary| vary == "Accept-Encoding");
        assert!(varies, "{accepted}: {:?}", answer.headers);
    }
}

#[tokio::test]
async fn traces_are_continued_and_answered() {
    let server = server().endpoint();
    let trace = "4bf92f3577b34da6a3ce929d0e0e4736";
    let parent = format!("00-{trace}-00f067aa0ba902b7-01");
    let sent = [("traceparent", parent.as_str()), ("tracestate", "a=1"), ("tracestate", "b=2")];
    let answer = ask(&server, "GET /v1/notes/trace", &sent, "").await;
    let response = answer.header("traceresponse").to_owned();
    assert!(response.starts_with(&format!("00-{trace}-")) && response != parent, "{response}");
    assert_eq!(answer.json()["id"], format!("{response} a=1,b=2"), "calls to services belong to it");
    let own = ask(&server, "GET /v1/notes/trace", &[("traceparent", "00-0-0-0")], "").await;
    assert_eq!(own.json()["id"], format!("{} ", own.header("traceresponse")));
}

#[tokio::test]
async fn an_overloaded_server_refuses_new_work_only() {
    let overloaded = Arc::new(AtomicBool::new(true));
    let state = Arc::clone(&overloaded);
    let server = server().refuse_when(move || state.load(Ordering::Relaxed), &["/v1/notes"]).endpoint();
    let headers = [TOKEN, JSON];
    let begun = std::time::Instant::now();
    let refused = ask(&server, "POST /v1/notes", &headers, &note("first")).await;
    assert!(begun.elapsed().as_millis() >= 500, "the client could send its next request at once");
    assert_eq!(
        (refused.status, refused.slug().as_str(), refused.header("retry-after")),
        (503, "unavailable", "1")
    );
    assert!(refused.text.contains("was not processed"), "{}", refused.text);
    assert_eq!(ask(&server, "GET /v1/notes", &headers, "").await.status, 200);
    assert_eq!(ask(&server, "PATCH /v1/wall", &headers, "{\"owner\":null}").await.status, 200);
    overloaded.store(false, Ordering::Relaxed);
    assert_eq!(ask(&server, "POST /v1/notes", &headers, &note("first")).await.status, 201);
}
