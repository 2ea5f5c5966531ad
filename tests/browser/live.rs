//! Going live with one command and a browser.

use serde_json::{Value, json};
use test_support::{AcmeServer, S3Server, SmtpServer, Stay, StripeServer, TestServer, eventually};

use super::{journey, play_in, run};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_empty_machine_becomes_a_hotel_s_site_and_comes_back_after_its_loss() {
    let (authority, bank, post, bucket) = tokio::join!(
        AcmeServer::open(86_400),
        StripeServer::open(),
        SmtpServer::open(true),
        S3Server::open()
    );
    let plan =
        TestServer::plan().hotels(vec![]).argument("--domain=localhost").variables(authority.variables());
    let plan =
        plan.variable("AUBERGE_BACKUPS__ENABLED", "true").variable("AUBERGE_BACKUPS__SHIP_EVERY", "5s");
    let mut server =
        plan.variable("AUBERGE_MAIL__ROOT_CA", post.certificate().to_string_lossy()).open().await;
    let url = server.url.replace("http://127.0.0.1", "https://localhost");
    let mut journey = journey("setUp", &url, server.path());
    journey.envs([
        ("SET_UP_LINK", server.set_up_link()),
        ("BANK_URL", bank.url()),
        ("SMTP_PORT", post.port.to_string()),
        ("S3_ENDPOINT", bucket.endpoint()),
    ]);
    journey.envs([
        ("BANK_KEY", StripeServer::SECRET_KEY),
        ("S3_TARGET", S3Server::TARGET),
        ("S3_KEY_ID", S3Server::KEY_ID),
        ("S3_SECRET", S3Server::SECRET),
    ]);
    run(journey);

    let confirmation = post.mail("first@guest.example", "is confirmed").await;
    let records = std::fs::read_to_string(server.path().join("downloads/records.txt")).unwrap();
    let records: Vec<&str> = records.lines().collect();
    post.assert_signed((records[0], records[1]));
    let (data, booked_at) = (server.data.display().to_string(), jiff::Timestamp::now());
    let diagnosis: Value =
        serde_json::from_str(&server.auberge(&["doctor", "--json", "--data", &data]).out).unwrap();
    let verdict = |name: &str| {
        diagnosis["checks"].as_array().unwrap().iter().find(|check| check["name"] == name).unwrap()["verdict"]
            .clone()
    };
    assert_eq!(
        ["settings", "clock", "certificate", "mail", "bank"].map(verdict),
        ["ok", "ok", "ok", "ok", "warning"],
        "{diagnosis}"
    );
    eventually("a backup of the booking", || async {
        let status: Value =
            serde_json::from_str(&server.operate(&["cluster", "status", "--json"]).status()).unwrap();
        (status["backup"]["good_until"].as_str()?.parse::<jiff::Timestamp>().unwrap() > booked_at)
            .then_some(())
    })
    .await;

    server.kill();
    std::fs::remove_dir_all(&server.data).unwrap();
    server
        .start_with(&[
            "restore",
            S3Server::TARGET,
            "--recovery",
            "downloads/recovery.json",
            "--data",
            &data,
            "--take-over",
            "--serve",
        ])
        .await;
    let link = confirmation
        .text
        .split_whitespace()
        .find(|word| word.starts_with(&format!("{url}/b")))
        .unwrap()
        .replace(&url, "");
    let visitor = authority.visitor(&url);
    assert!(
        visitor.get(&link).await.status < 400 && visitor.get("/terms").await.text().contains("Our terms")
    );
    assert_eq!((authority.issued(), bank.intents().await.len()), (1, 1));
    server.operate(&["check"]).done();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_demo_goes_from_the_sandbox_to_test_keys_and_to_live_keys() {
    let bank = StripeServer::open().await;
    play_in(TestServer::plan().demo(), "goLive", &bank.url()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_node_applies_the_settings_that_were_saved_on_one() {
    let server = TestServer::plan().argument("--nodes=3").open().await;
    let mut journey = journey("clusterSettings", &server.url, server.path());
    journey.env("SET_UP_LINK", server.set_up_link());
    run(journey);
    for node in ["n1", "n2", "n3"].map(|name| server.data.join(name).join("node.json")) {
        eventually("the new bank", || async {
            (serde_json::from_slice::<Value>(&std::fs::read(&node).ok()?).ok()?["bank"] == json!("None"))
                .then_some(())
        })
        .await;
    }
    let offers = eventually("offers", || async {
        let (anyone, stay) = (server.anyone(), Stay::from_day(30, 1).query());
        let found =
            anyone.get(&format!("/v1/search/hotels?city=Krak%C3%B3w&{stay}")).attempt().await.ok()?.json();
        let offers = anyone
            .get(&format!("/v1/hotels/{}/offers?{stay}", found["items"][0]["id"].as_str()?))
            .attempt()
            .await
            .ok()?;
        (offers.status == 200).then(|| offers.json())
    })
    .await;
    assert_eq!(offers["items"][0]["payment"]["due"], "at_hotel", "{offers}");
}
