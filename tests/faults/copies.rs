//! Copies of a store, which must not act beside the original.

use std::process::Command;

use test_support::{Stay, TestServer, eventually};

#[tokio::test]
async fn a_copy_of_a_data_directory_has_no_effects_until_it_takes_over() {
    let mut original = TestServer::open().await;
    let (id, secret) =
        original.new_client("reservations:read reservations:write payments:read payments:write", &[]).await;
    let archive = original.path().join("drill.backup").display().to_string();
    original.operate(&["backup", "create", &archive]).done();
    let key = original.data.join("cluster.key").display().to_string();
    let drill = original.auberge(&["backup", "verify", &archive, "--key", &key, "--drill"]).done();
    assert!(drill.contains("no invariant violated"), "{drill}");
    original.stop();
    let data = original.path().join("copy");
    assert!(Command::new("cp").arg("-a").args([&original.data, &data]).status().unwrap().success());
    original.start().await;
    original.operate(&["cluster", "status"]).done();

    let mut copy = TestServer::plan().data(data.clone()).open().await;
    assert!(copy.log().contains("--take-over"), "{}", copy.log());
    let account =
        serde_json::json!({"email": "ann@guest.example", "password": "a long sentence", "name": "Ann"});
    copy.anyone().post("/v1/users", &account).await.expect(201);
    eventually("the status", || async {
        copy.operate(&["cluster", "status", "--url", &copy.url])
            .status()
            .contains("stop the original")
            .then_some(())
    })
    .await;
    // It stays paused in its new place.
    copy.stop();
    copy.start().await;
    assert!(copy.log().contains("--take-over") && copy.mails().is_empty(), "{}", copy.log());

    copy.stop();
    copy.auberge(&["restore", "--take-over", "--data", &data.display().to_string()]).done();
    copy.start().await;
    copy.mail("ann@guest.example", "confirm your address").await;
    let partner = copy.sign_in(&id, &secret).await;
    let offer = partner.offer(&copy.hotel_id("river").await, &Stay::from_day(30, 1), "Flexible").await;
    let paid = partner.pay(&partner.hold(&offer, "ann@guest.example").await, "pm_card_visa").await;
    assert_eq!(paid["status"], "succeeded");
}
