//! The budget of work of each address, user and client.

use test_support::{Answer, RequestBuilder, TestServer, day};

use super::sensitive::administrator;

/// Repeats a request until it is refused. The budget is a few thousandths of a processor, which that exceeds on any machine.
async fn refusal(request: impl Fn() -> RequestBuilder) -> Answer {
    for _ in 0..20_000 {
        let answer = request().await;
        if answer.status != 200 {
            let answer = answer.expect(429);
            assert!(answer.header("retry-after").parse().is_ok_and(|secs: u32| (1..=20).contains(&secs)));
            return answer;
        }
    }
    panic!("no request was refused");
}

#[tokio::test]
async fn a_caller_that_causes_too_much_work_is_refused_and_no_other() {
    let server = TestServer::plan()
        .localhost()
        .variable("AUBERGE_HTTP__BEHIND_PROXY", "true")
        .variable("AUBERGE_LIMITS__REQUESTS_PER_SECOND", "1000000")
        .variable("AUBERGE_LIMITS__CLIENT_REQUESTS_PER_SECOND", "1000000")
        .variable("AUBERGE_LIMITS__WORK_MS_PER_SECOND", "1")
        .open()
        .await;
    let (anyone, partner, (_, cookie)) =
        (server.anyone(), server.booker().await, administrator(&server).await);
    let from =
        |request: RequestBuilder, host: u8| request.header("x-forwarded-for", &format!("192.0.2.{host}"));
    let search =
        format!("/v1/search/hotels?city=Lisbon&check_in={}&check_out={}&guests=10&rooms=4", day(10), day(70));

    refusal(|| from(anyone.get(&search), 1)).await.problem(429, "rate-limited");
    from(anyone.get(&search), 2).await.expect(200);
    anyone.get(&search).await.expect(200);

    let page = || from(anyone.get("/"), 3).header("accept", "text/html");
    let html = refusal(page).await.text().replace("&#x2f;", "/");
    assert!(html.contains("Please wait"), "{html}");
    let asset = html.split('"').find(|link| link.starts_with("/assets/")).expect(&html);
    from(anyone.get(asset), 3).await.expect(200);

    // Users and clients at that address have their own budgets.
    page().header("cookie", &cookie).await.expect(200);
    from(partner.get("/v1/reservations"), 3).await.expect(200);
    refusal(|| page().header("cookie", &cookie)).await;
    refusal(|| from(partner.get("/v1/reservations"), 3)).await;

    let metrics = server.admin().await.get("/metrics").await.expect(200).text();
    for caller in ["address", "account"] {
        assert!(
            metrics.contains(&format!("auberge_work_refused_total{{caller=\"{caller}\"}} 2\n")),
            "{metrics}"
        );
    }
}
