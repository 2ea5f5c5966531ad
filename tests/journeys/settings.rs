//! Settings that cannot work are refused before anything starts, all at once and by line.

use serde_json::Value;
use test_support::TestServer;

use crate::journeys::text;

/// Errors in nine lines.
const WRONG: &str = "\
[http]
addres = \"127.0.0.1:80\"
[mail]
from = \"Auberge\"
[payments]
bank = \"stripe\"
base_url = \"https://api.stripe.com\"
secret_key = \"sk_live_1\"
publishable_key = \"pk_test_1\"
[reservations]
hold = \"soon\"
[limits]
calls_max = 0
request_timeout = \"0s\"
[services.reservation]
shards = 1
";

#[tokio::test]
async fn config_check_reports_all_errors_at_once() {
    let server = TestServer::plan().hotels(vec![]).open().await;
    let file = server.path().join("wrong.toml");
    std::fs::write(&file, WRONG).unwrap();
    let file = file.to_string_lossy();
    let found = server.auberge(&["config", "check", &file]);
    assert_eq!(found.code, Some(1), "{found:?}");
    for (line, message) in [
        (2, "unknown field `addres`"),
        (4, "`from` is not a valid sender"),
        (6, "set `webhook_secret`"),
        (9, "of the same mode"),
        (11, "write 90s, 5m or 2h"),
        (13, "`calls_max` must be 1 to"),
        (14, "`request_timeout` must be 1s to 1h"),
        (15, "is not a service"),
    ] {
        let has = |text: &str| text.contains(&format!("line {line}: ")) && text.contains(message);
        assert!(found.out.lines().any(has), "line {line}, {message}: {}", found.out);
    }
    assert_eq!(found.out.lines().count(), 8, "{}", found.out);
    let json = server.auberge(&["config", "check", &file, "--json"]);
    let errors = serde_json::from_str::<Value>(&json.out).unwrap()["errors"].take();
    assert_eq!(errors.as_array().map(Vec::len), Some(8), "{errors}");
    assert_eq!((errors[0]["line"].as_u64(), text(&errors[1]["text"]).is_empty()), (Some(2), false));

    // A start reports them all too, and so it does for variables.
    let port = test_support::free_port().to_string();
    let data = server.path().join("never").to_string_lossy().into_owned();
    let address = format!("127.0.0.1:{port}");
    let refused = server.auberge(&["serve", "--config", &file, "--data", &data, "--http", &address]);
    assert!(refused.code == Some(1) && refused.err.contains("8 errors"), "{refused:?}");
    assert!(!std::path::Path::new(&data).exists(), "a refused start creates nothing");
}

#[tokio::test]
async fn variables_are_checked_like_the_file() {
    let mut server = TestServer::plan().hotels(vec![]).open().await;
    server.stop();
    server.set_variables(&[
        ("AUBERGE_LIMITS__CALLS_MAX", "0"),
        ("AUBERGE_LIMITS__CACHE_MIB", "much"),
        ("AUBERGE_MAIL__PASSWORD_FILE", "/nowhere"),
    ]);
    let why = server.try_start().await.unwrap_err();
    for message in [
        "[limits] `calls_max` must be",
        "AUBERGE_LIMITS__CACHE_MIB: ",
        "AUBERGE_MAIL__PASSWORD_FILE: cannot read",
    ] {
        assert!(why.contains(message), "{message}: {why}");
    }
    server.set_variables(&[]);
    server.start().await;
}

#[tokio::test]
async fn a_store_is_not_opened_without_its_cluster_key() {
    let mut server = TestServer::plan().hotels(vec![]).open().await;
    server.stop();
    let data = server.data.clone();
    let (key, kept) = (data.join("cluster.key"), server.path().join("kept.key"));
    let intact = std::fs::read(&key).unwrap();
    let mut damaged = intact.clone();
    damaged[12] = if damaged[12] == b'A' { b'B' } else { b'A' };
    std::fs::write(&key, damaged).unwrap();
    let checked = server.auberge(&["check", "--data", data.to_str().unwrap()]);
    assert!(checked.code == Some(1) && checked.out.contains("replaces it by its copy"), "{checked:?}");
    server.start().await;
    server.stop();
    assert_eq!(std::fs::read(&key).unwrap(), intact);

    std::fs::remove_file(data.join("cluster-copy.key")).unwrap();
    std::fs::rename(&key, &kept).unwrap();
    let why = server.try_start().await.unwrap_err();
    assert!(why.contains("cluster.key is missing"), "{why}");
    assert!(!key.exists(), "no new key may be created beside existing data");

    std::fs::copy(&kept, &key).unwrap();
    std::fs::write(&key, format!("current {}\n", "A".repeat(43))).unwrap();
    let why = server.try_start().await.unwrap_err();
    assert!(why.contains("not the cluster key that the data was written with"), "{why}");
    let empty = server.path().join("empty.toml");
    std::fs::write(&empty, "").unwrap();
    let (empty, data) = (empty.to_string_lossy().into_owned(), data.to_string_lossy().into_owned());
    let found = server.auberge(&["config", "check", &empty, "--data", &data]);
    assert!(found.code == Some(1) && found.out.contains("not the cluster key"), "{found:?}");

    std::fs::copy(&kept, &key).unwrap();
    server.start().await;
    server.assert_invariants().await;
}

#[tokio::test]
async fn a_public_url_with_plain_http_off_loopback_is_warned_about() {
    let server = TestServer::plan().hotels(vec![]).open().await;
    assert!(!server.log().contains("`public_url`"), "{}", server.log());
    let file = server.path().join("proxy.toml");
    for (url, is_unsafe) in [
        ("http://localhost.inn.example", true),
        ("https://inn.example", false),
        ("http://localhost:8080", false),
    ] {
        std::fs::write(&file, format!("[http]\nbehind_proxy = true\npublic_url = \"{url}\"\n")).unwrap();
        let found = server.auberge(&["config", "check", &file.to_string_lossy()]).done();
        assert_eq!(found.contains("warning: line 3: `public_url`"), is_unsafe, "{url}: {found}");
    }
    let plan = TestServer::plan().hotels(vec![]).variable("AUBERGE_HTTP__PUBLIC_URL", "http://inn.example");
    let server = plan.open().await;
    assert!(server.log().contains("`public_url` is http://inn.example, so passwords"), "{}", server.log());
}
