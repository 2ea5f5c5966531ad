//! The client against a server that behaves like the real one.

mod server;

use std::time::{Duration, Instant};

use auberge_client::models::{
    DrainNodeParams, Guest, GuestUpdate, HotelRatePlanUpdate, ListTemplatesParams, Offer, ProblemCode,
    ReservationCreate, ReservationStatus, ReservationUpdate, SearchHotelsParams,
};
use auberge_client::{Client, Error};
use server::{Server, Step, reservation};

fn order() -> ReservationCreate {
    ReservationCreate { offer: Some("v4.local.x".into()), guest: Guest::default(), ..Default::default() }
}

#[tokio::test]
async fn concurrent_calls_share_one_token_request() {
    let server = Server::start([]).await;
    let client = server.client();
    let calls: Vec<_> =
        (0..20).map(|_| tokio::spawn(client.reservations().get("rsv_1").into_future())).collect();
    for call in calls {
        call.await.expect("no panic").expect("a reservation");
    }
    let state = server.state();
    assert_eq!((state.tokens, state.seen.len()), (1, 20));
}

#[tokio::test]
async fn tokens_are_renewed_before_they_expire() {
    let server = Server::start([]).await;
    // Less than the 30 seconds that a token must have left.
    server.state().lifetime = 29;
    let client = server.client();
    client.reservations().get("rsv_1").await.expect("a reservation");
    client.reservations().get("rsv_1").await.expect("a reservation");
    assert_eq!(server.state().tokens, 2);
}

#[tokio::test]
async fn a_refused_token_is_renewed_once() {
    let server = Server::start([]).await;
    server.state().revoked = 1;
    let client = server.client();
    client.reservations().create(&order()).await.expect("a reservation");
    let seen = server.state().seen.clone();
    assert_eq!(seen.len(), 2);
    assert_eq!(seen[0].headers["idempotency-key"], seen[1].headers["idempotency-key"]);

    let problem = r#"{"type":"/problems/unauthenticated","title":"No","status":401}"#;
    server.state().steps.extend([Step::Answer(401, problem), Step::Answer(401, problem)]);
    let error = client.reservations().get("rsv_1").await.expect_err("refused twice");
    assert_eq!(error.code(), Some(&ProblemCode::Unauthenticated));
    assert_eq!(server.state().seen.len(), 4);
}

#[tokio::test]
async fn wrong_credentials_are_reported() {
    let server = Server::start([]).await;
    let client = server.builder().client_credentials("cli_2", "wrong").build().expect("valid settings");
    let error = client.reservations().get("rsv_1").await.expect_err("no token");
    assert_eq!(error.to_string(), "Unauthorized (401 invalid_client): unknown client [request request-1]");
}

#[tokio::test]
async fn retries_keep_the_idempotency_key() {
    let server = Server::start([Step::Drop, Step::Answer(502, "<html>"), Step::Wait(429, "1")]).await;
    let reservation = server.client().reservations().create(&order()).await.expect("a reservation");
    assert_eq!(reservation.status, ReservationStatus::Held);
    let seen = server.state().seen.clone();
    assert_eq!(seen.len(), 4);
    for request in &seen {
        assert_eq!(request.headers["idempotency-key"], seen[0].headers["idempotency-key"]);
        assert_eq!(request.body, r#"{"guest":{"email":"","name":""},"offer":"v4.local.x"}"#);
    }
    assert!(seen[3].at - seen[2].at >= Duration::from_secs(1), "Retry-After was ignored");
}

#[tokio::test]
async fn a_request_for_a_secret_has_no_key_and_is_not_repeated() {
    let server = Server::start([Step::Drop]).await;
    let error = server.client().clients().rotate_secret("cli_1", None).await.expect_err("dropped");
    assert!(matches!(error, Error::Connection(_)), "{error}");
    let seen = server.state().seen.clone();
    assert_eq!((seen.len(), seen[0].headers.get("idempotency-key")), (1, None));
}

#[tokio::test]
async fn operations_of_the_cluster_have_numbers_in_paths_and_keys() {
    let server = Server::start([]).await;
    let client = server.client();
    let _ = client.groups().get("reservations", 0).await;
    let _ = client.nodes().drain("n1", None, &DrainNodeParams { dry_run: Some(true) }).await;
    let seen = server.state().seen.clone();
    assert_eq!(seen[0].target, "/v1/cluster/groups/reservations/0");
    assert_eq!(seen[1].target, "/v1/cluster/nodes/n1/drain?dry_run=true");
    assert!(seen[1].headers.contains_key("idempotency-key"));
}

#[tokio::test]
async fn values_of_newer_servers_are_read() {
    let server = Server::start([Step::Answer(200, reservation("upgraded").leak())]).await;
    let read = server.client().reservations().get("rsv_1").await.expect("a reservation");
    assert_eq!(read.status, ReservationStatus::Unknown("upgraded".into()));
}

#[tokio::test]
async fn final_refusals_and_long_waits_are_not_repeated() {
    let sold_out = r#"{"type":"/problems/sold-out","title":"Sold out","status":409}"#;
    let server = Server::start([Step::Answer(409, sold_out), Step::Wait(429, "3600")]).await;
    let client = server.client();
    let error = client.reservations().create(&order()).await.expect_err("sold out");
    assert_eq!(error.code(), Some(&ProblemCode::SoldOut));
    let error = client.reservations().create(&order()).await.expect_err("too many");
    assert_eq!(error.problem().and_then(|problem| problem.retry_after), Some(Duration::from_secs(3600)));
    assert_eq!(server.state().seen.len(), 2);
}

#[tokio::test]
async fn retries_end() {
    let server = Server::start((0..5).map(|_| Step::Answer(502, "<html>"))).await;
    let error = server.client().reservations().get("rsv_1").await.expect_err("refused");
    assert_eq!(error.to_string(), "Bad Gateway (502) [request request-1]");
    assert_eq!(server.state().seen.len(), 4);
}

#[tokio::test]
async fn a_try_ends_with_its_timeout() {
    let server = Server::start([Step::Stall]).await;
    let builder = server.builder().client_credentials("cli_1", "s&cret");
    let client = builder.timeout(Duration::from_millis(500)).tries(1).build().expect("valid settings");
    let begin = Instant::now();
    let error = client.reservations().get("rsv_1").await.expect_err("stalled");
    assert!(matches!(&error, Error::Connection(error) if error.is_timeout()), "{error:?}");
    assert!(begin.elapsed() < Duration::from_secs(10));
}

#[tokio::test]
async fn problems_have_their_members() {
    let body = r#"{"type":"/problems/offer-expired","title":"The offer has expired","status":410,"detail":"Use the new one.",
        "errors":[{"pointer":"/offer","code":"invalid","detail":"expired"}],"limit":3}"#;
    let server = Server::start([Step::Answer(410, body)]).await;
    let error = server.client().reservations().create(&order()).await.expect_err("expired");
    assert_eq!(
        error.to_string(),
        "The offer has expired (410 offer-expired): Use the new one.; /offer: expired [request request-1]"
    );
    let problem = error.problem().expect("a problem");
    assert_eq!(problem.member::<u32>("limit"), Some(3));
    assert_eq!(problem.member::<Offer>("offer"), None);
}

#[tokio::test]
async fn lists_read_all_pages() {
    let server = Server::start([
        Step::Answer(
            200,
            r#"{"items":[{"name":"a","built_in":true,"overridden":false}],"next_cursor":"a/b"}"#,
        ),
        Step::Answer(200, r#"{"items":[],"next_cursor":"c"}"#),
        Step::Answer(400, r#"{"type":"/problems/bad-cursor","title":"Bad cursor","status":400}"#),
        Step::Answer(
            200,
            r#"{"items":[{"name":"b","built_in":true,"overridden":false}],"next_cursor":null}"#,
        ),
    ])
    .await;
    let client = server.client();
    let mut list = client.templates().list_all(&ListTemplatesParams { limit: Some(2), ..Default::default() });
    assert!(server.state().seen.is_empty(), "a page was read before it was needed");
    assert_eq!(list.next().await.expect("a page").map(|template| template.name).as_deref(), Some("a"));
    assert_eq!(list.next().await.expect_err("refused").code(), Some(&ProblemCode::BadCursor));
    assert_eq!(
        list.next().await.expect("the page again").map(|template| template.name).as_deref(),
        Some("b")
    );
    assert!(list.next().await.expect("no page").is_none());
    let targets: Vec<_> = server.state().seen.iter().map(|request| request.target.clone()).collect();
    let pages = ["", "&cursor=a%2Fb", "&cursor=c", "&cursor=c"]
        .map(|cursor| format!("/v1/templates?limit=2{cursor}"));
    assert_eq!(targets, pages);
}

#[tokio::test]
async fn an_incomplete_list_is_an_error_unless_it_is_allowed() {
    let item = reservation("held");
    let page: &str =
        format!(r#"{{"items":[{item}],"next_cursor":null,"unreachable":["reservations/1"]}}"#).leak();
    let server = Server::start([Step::Answer(200, page), Step::Answer(200, page)]).await;
    let mut list = server.client().reservations().list_all(&Default::default());
    let error = list.next().await.expect_err("incomplete");
    assert!(matches!(&error, Error::Unreachable(shards) if shards == &["reservations/1"]), "{error}");
    let first = list.allow_partial().next().await.expect("a page");
    assert_eq!(first.map(|reservation| reservation.id).as_deref(), Some("rsv_1"));
}

#[tokio::test]
async fn options_and_files() {
    let server = Server::start([Step::Answer(200, "%PDF-1.7")]).await;
    let client = server.client();
    let (pdf, headers) =
        client.reservations().get_confirmation("rsv/1").with_headers().await.expect("a file");
    assert_eq!(pdf, b"%PDF-1.7");
    let etag = headers["etag"].to_str().expect("text");
    client
        .reservations()
        .cancel("rsv_1", None)
        .if_match(etag)
        .idempotency_key("order-17")
        .await
        .expect("a reservation");

    let seen = server.state().seen.clone();
    assert_eq!(seen[0].target, "/v1/reservations/rsv%2F1/confirmation.pdf");
    assert_eq!(
        (&*seen[1].headers["if-match"], &*seen[1].headers["idempotency-key"], &*seen[1].body),
        ("\"7\"", "order-17", "")
    );
    for id in ["", ".."] {
        assert!(client.reservations().get(id).await.is_err(), "the id {id:?} was sent");
    }
    assert_eq!(server.state().seen.len(), 2);
}

#[tokio::test]
async fn updates_tell_absent_from_null() {
    let server = Server::start([]).await;
    let guest = GuestUpdate { phone: Some(Some("+49 30 1".into())), ..Default::default() };
    let changes = ReservationUpdate { guest: Some(guest), requests: Some(None), ..Default::default() };
    server.client().reservations().update("rsv_1", &changes).await.expect("a reservation");
    assert_eq!(server.state().seen[0].body, r#"{"guest":{"phone":"+49 30 1"},"requests":null}"#);

    let prices =
        HotelRatePlanUpdate { adult_amounts: Some([("1".into(), None)].into()), ..Default::default() };
    assert_eq!(serde_json::to_string(&prices).expect("JSON"), r#"{"adult_amounts":{"1":null}}"#);
}

#[tokio::test]
async fn query_parameters_are_encoded() {
    let server = Server::start([]).await;
    let params = SearchHotelsParams { city: Some("São Paulo".into()), limit: Some(5), ..Default::default() };
    let _ = server.client().search().list_hotels(&params).await;
    assert_eq!(server.state().seen[0].target, "/v1/search/hotels?city=S%C3%A3o+Paulo&limit=5");
}

#[test]
fn the_url_is_checked() {
    for url in ["", "hotels.example", "ftp://hotels.example"] {
        assert!(Client::builder(url).build().is_err(), "{url}");
    }
}
