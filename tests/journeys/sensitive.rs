//! Exports, the inbox and the tests of settings: they need a recent sign-in, are logged, and show nothing of the private network.

use serde_json::{Value, json};
use test_support::{Caller, TestServer, WallClock};
use tokio::io::{AsyncReadExt, AsyncWriteExt};

use crate::journeys::sign_in::{Person, field, register, submit, verify};
use crate::journeys::{privacy, text};

/// An administrator, and the cookie of their browser.
pub(super) async fn administrator(server: &TestServer) -> (Person, String) {
    let person = register(server, "owner@inn.example").await;
    verify(server, &person).await;
    server.operate(&["user", "grant", &person.email, "--administrator"]).done();
    let mut cookie = String::new();
    submit(server, &mut cookie, ["/sign-in"; 2], &[("email", &person.email), ("password", &person.password)])
        .await;
    (person, cookie)
}

/// Presses the test button of a table's settings.
async fn try_out(
    server: &TestServer,
    cookie: &str,
    table: &str,
    fields: &[(&str, &str)],
) -> test_support::Answer {
    let path = format!("/operate/settings/{table}");
    let page = server.anyone().get(&path).header("cookie", cookie).await.expect(200);
    let csrf = field(&page.text(), "csrf");
    let form = [fields, &[("csrf", csrf.as_str()), ("action", "test")]].concat();
    server.anyone().form(&path, &form).header("origin", &server.url).header("cookie", cookie).await
}

async fn logged(server: &TestServer, kind: &str) -> usize {
    server.wait_until_outboxes_empty().await;
    let log = server.admin().await.get(&format!("/v1/security-log?limit=100&kind={kind}")).await.expect(200);
    log.json()["items"].as_array().unwrap().len()
}

/// The port of a server that writes `answer` to each connection.
async fn answering(answer: &'static str) -> u16 {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let port = listener.local_addr().unwrap().port();
    tokio::spawn(async move {
        while let Ok((mut connection, _)) = listener.accept().await {
            tokio::spawn(async move {
                let mut request = [0; 4096];
                // A client of HTTP begins, and a client of SMTP waits.
                let begun = connection.read(&mut request);
                let _ = tokio::time::timeout(std::time::Duration::from_millis(300), begun).await;
                let _ = connection.write_all(answer.as_bytes()).await;
            });
        }
    });
    port
}

#[tokio::test]
async fn a_test_of_settings_shows_nothing_of_what_a_port_answered() {
    // The pages cannot change what the settings file or a variable sets.
    let server = TestServer::plan().hotels(vec![]).variable("AUBERGE_BACKUPS__ENABLED", "true").open().await;
    let (_, cookie) = administrator(&server).await;
    let ports = [
        test_support::free_port(),
        answering("SSH-2.0-Quaxley\r\n").await,
        answering("HTTP/1.1 403 Quaxley\r\ncontent-length: 7\r\nconnection: close\r\n\r\nQuaxley").await,
        answering("HTTP/1.1 200 OK\r\ncontent-length: 7\r\nconnection: close\r\n\r\nQuaxley").await,
    ];
    for port in ports {
        let (port, url) = (port.to_string(), format!("http://127.0.0.1:{port}"));
        let mail = [
            ("transport", "smtp"),
            ("from", "booking@inn.example"),
            ("host", "127.0.0.1"),
            ("port", &port),
            ("encryption", "none"),
            ("recipient", "owner@inn.example"),
        ];
        let bank = [
            ("bank", "stripe"),
            ("publishable_key", "pk_test_1"),
            ("secret_key", "sk_test_1"),
            ("webhook_secret", "whsec_1"),
            ("base_url", &url),
        ];
        let bucket = [
            ("target", "s3://backups/inn"),
            ("endpoint", &url),
            ("access_key_id", "id"),
            ("secret_access_key", "secret"),
        ];
        for (table, fields, words) in [
            ("mail", mail.as_slice(), "The mail server cannot be reached. Check"),
            ("payments", bank.as_slice(), "The bank cannot be reached. Check"),
            ("backups", bucket.as_slice(), "The storage service cannot be reached. Check"),
        ] {
            let page = try_out(&server, &cookie, table, fields).await.text();
            assert!(page.contains(words) && !page.contains("Quaxley"), "{table} at {port}: {page}");
        }
    }
    assert_eq!(logged(&server, "settings.tested").await, 3 * ports.len());
}

async fn a_form_outlasts_the_sign_in(server: &TestServer, person: &Person, cookie: &str) {
    let post = async |path: &str, cookie: &str, form: &[(&str, &str)]| {
        let request = server.anyone().form(path, form).header("origin", &server.url);
        request.header("accept", "text/html").header("cookie", cookie).await
    };
    let path = "/operate/settings/mail";
    let csrf = field(&server.anyone().get(path).header("cookie", cookie).await.text(), "csrf");
    let typed = [
        ("csrf", &*csrf),
        ("transport", "smtp"),
        ("from", "booking@inn.example"),
        ("host", "127.0.0.1"),
        ("port", "1"),
        ("encryption", "none"),
        ("recipient", "owner@inn.example"),
        ("action", "test"),
    ];
    assert!(!post(path, cookie, &typed[1..]).await.text().contains("entries are kept"), "a forged form");
    let asked = post(path, cookie, &typed).await.expect(200).text();
    assert!(asked.contains("entries are kept") && asked.contains(&person.email), "{asked}");

    let next = field(&asked, "next");
    let sign_in = async |who: &Person| {
        let form = [("csrf", &*csrf), ("next", &next), ("email", &who.email), ("password", &who.password)];
        post("/sign-in", cookie, &form).await
    };
    let other = register(server, "other@inn.example").await;
    assert_eq!(sign_in(&other).await.header("location"), "/bookings");
    let resumed = sign_in(person).await.expect(200);
    assert_eq!(logged(server, "settings.tested").await, 0);
    let kept = typed.map(|(name, _)| (name, field(&resumed.text(), name)));
    let kept = kept.each_ref().map(|(name, value)| (*name, value.as_str()));
    assert_eq!(kept[1..], typed[1..]);
    post(path, resumed.header("set-cookie").split(';').next().unwrap(), &kept).await.expect(200);
    assert_eq!(logged(server, "settings.tested").await, 1);
}

async fn refreshed(server: &TestServer, client: &str, issued: &Value) -> Caller {
    let form = [
        ("grant_type", "refresh_token"),
        ("client_id", client),
        ("refresh_token", text(&issued["refresh_token"])),
    ];
    let refreshed = server.anyone().form("/oauth/token", &form).await.expect(200).json();
    server.anyone().with_token(text(&refreshed["access_token"]))
}

mod with_tools {
    use super::*;

    #[tokio::test]
    async fn exports_the_inbox_and_tests_of_settings_need_a_recent_sign_in_and_are_logged() {
        let clock = WallClock::right();
        let plan = clock
            .variables()
            .into_iter()
            .fold(TestServer::plan(), |plan, (name, value)| plan.variable(&name, value));
        let mut server = plan.open().await;
        let (person, cookie) = administrator(&server).await;
        let (partner, river) = (server.booker().await, server.hotel_id("river").await);
        for day in [30, 40] {
            privacy::book(&partner, &river, day, json!({})).await;
        }
        let export = |part: &str| format!("/v1/hotels/{river}/export/{part}");
        let books = format!("/v1/hotels/{river}/books.zip?from={0}&to={0}", test_support::day(0));
        let paths = [export("reservations?limit=1"), export("invoices"), export("hotel.jsonl"), books];
        let (client, issued) = person.signed_in_to_app(&server, "books:read exports:read").await;
        let recent = server.anyone().with_token(text(&issued["access_token"]));
        let first = recent.get(&paths[0]).await.expect(200).json();
        for path in &paths[1..] {
            recent.get(path).await.expect(200);
        }
        server.anyone().get("/operate/inbox").header("cookie", &cookie).await.expect(200);

        server.stop();
        clock.shift("+11m");
        server.start().await;
        let stale = refreshed(&server, &client, &issued).await;
        for path in &paths {
            stale.get(path).await.problem(403, "stale-sign-in");
        }
        // An export that has begun goes on, as long as it has few people.
        stale.get(&format!("{}&cursor={}", paths[0], text(&first["next_cursor"]))).await.expect(200);
        for page in [
            server.anyone().get("/operate/inbox").header("cookie", &cookie).await,
            try_out(&server, &cookie, "mail", &[("transport", "files")]).await,
        ] {
            assert!(page.header("location").starts_with("/sign-in?again=1"), "{}", page.text());
        }
        for (kind, count) in [("hotel.exported", 4), ("inbox.read", 1)] {
            assert_eq!(logged(&server, kind).await, count, "{kind}");
        }
        a_form_outlasts_the_sign_in(&server, &person, &cookie).await;
    }
}
