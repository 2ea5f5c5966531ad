//! Damage to one group, while the others serve and are backed up.

use serde_json::Value;
use test_support::{Caller, Cluster, NodePlan, Stay, TestServer, eventually, hotel};

use crate::faults::damage::spoil_group;
use crate::faults::shipping::{book, next_full, restored, shipped, status_of, to_folder};
use crate::faults::text;

fn set_variables(server: &mut TestServer, variables: &[(String, String)]) {
    server.set_variables(&variables.iter().map(|(name, value)| (&**name, &**value)).collect::<Vec<_>>());
}

async fn hold(server: &TestServer, hotel: &str) -> Value {
    let partner = server.booker().await;
    partner.hold(&partner.offer(hotel, &Stay::from_day(30, 1), "Flexible").await, "ann@guest.example").await
}

/// Waits until a node is ready, although one of its groups is not.
async fn serves(cluster: &Cluster, name: &str) {
    let node = Caller::new(cluster.url(name));
    eventually("the node to serve", || async {
        (node.get("/readyz").attempt().await.ok()?.status == 200).then_some(())
    })
    .await;
}

/// Waits until search has rooms in exactly these hotels. The server may start again meanwhile.
async fn found(anyone: &Caller, names: &[&str]) {
    let path = format!("/v1/search/hotels?city=Krak%C3%B3w&{}", Stay::from_day(30, 1).query());
    eventually(&format!("search to find {names:?}"), || async {
        let page = anyone.get(&path).attempt().await.ok()?.json();
        let mut listed: Vec<_> = page["items"].as_array()?.iter().map(|hotel| text(&hotel["name"])).collect();
        listed.sort_unstable();
        (listed == names).then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn beside_a_damaged_shard_the_other_hotels_book_and_are_backed_up() {
    let folder = tempfile::tempdir().unwrap();
    let mut variables = to_folder(folder.path());
    variables.push(("AUBERGE_SERVICES__RESERVATIONS__SHARDS".to_owned(), "2".to_owned()));
    let on_shard = |shard| {
        let mut references = (0..).map(|number| format!("inn-{number}"));
        references
            .find(|reference| domain::HotelId::of_reference(reference).slot().shard(2) == shard)
            .unwrap()
    };
    let hotels = [0, 1].map(|shard| hotel(&on_shard(shard), "Inn", 5));
    let mut server = TestServer::plan().variables(variables.clone()).hotels(hotels.into()).open().await;
    let (whole, damaged) = (server.hotel_id(&on_shard(0)).await, server.hotel_id(&on_shard(1)).await);
    let admin = server.admin().await;
    shipped(&admin).await;
    let early = hold(&server, &damaged).await;
    shipped(&admin).await;
    server.stop();
    spoil_group(&server.data, "reservations/1");
    let data = server.data.display().to_string();
    let stopped = server.auberge(&["doctor", "--data", &data]).out;

    variables.push(("AUBERGE_BACKUPS__FULL_EVERY".to_owned(), "5s".to_owned()));
    set_variables(&mut server, &variables);
    server.start().await;
    let late = hold(&server, &whole).await;
    let health = |more: &[&str]| server.auberge(&[&["health", "--url", &server.url], more].concat()).code;
    assert_eq!((health(&[]), server.auberge(&["doctor", "--data", &data]).code), (Some(3), Some(1)));
    assert!(health(&["--ready"]) == Some(0) && stopped.contains("reservations/1 is damaged"), "{stopped}");
    // The later full backups have the shard as well.
    for _ in 0..2 {
        next_full(&admin, &shipped(&admin).await).await;
    }
    let status = server.operate(&["cluster", "status"]).status();
    assert!(status.contains("a restore would lose the changes of reservations/1 since"), "{status}");
    assert!(
        status.contains(&format!("restores the latest backup in {}", folder.path().display())),
        "{status}"
    );
    let refused = server.auberge(&["restore", "--group", "reservations/1", "--data", &data]).refused();
    assert!(refused.contains("only groups of channels, events, pdf, search and ui"), "{refused}");

    server.stop();
    let (said, copy) = restored(&server, folder.path().to_str().unwrap(), "copy", &[]).await;
    assert!(said.contains("reservations/1 was stopped or damaged") && said.contains("was erased"), "{said}");
    let behind = said.split_once("its changes only until ").unwrap().1.lines().next().unwrap();
    assert!(said.contains(&format!("It has everything until {behind}.")), "{said}");
    assert_eq!((status_of(&copy, &early).await, status_of(&copy, &late).await), (200, 200));
    copy.assert_invariants().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn search_ui_and_events_go_back_to_their_backup_alone() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = TestServer::plan().variables(to_folder(folder.path())).open().await;
    let admin = server.admin().await;
    let early = book(&server, "early@guest.example").await;
    server.wait_until_outboxes_empty().await;
    shipped(&admin).await;
    server.stop();

    // No backup has these changes.
    server.set_variables(&[]);
    server.start().await;
    let late = hold(&server, &server.hotel_id("attic").await).await;
    server.import(&[hotel("new", "New Inn", 1)]).await;
    server.wait_until_outboxes_empty().await;
    server.stop();

    ["events/0", "search/0", "ui/0"].iter().for_each(|group| spoil_group(&server.data, group));
    set_variables(&mut server, &to_folder(folder.path()));
    server.start().await;
    eventually("all groups", || async {
        (admin.get("/v1/cluster").attempt().await.ok()?.json()["state"] == "healthy").then_some(())
    })
    .await;
    found(&server.anyone(), &["Hotel Rzeka", "New Inn"]).await;
    let events = eventually("the gap", || async {
        let page = admin.get("/v1/events?types=reservation.confirmed").await.expect(200).json();
        page["items"].as_array().cloned().filter(|events| events.len() == 2)
    })
    .await;
    assert_eq!((&events[0]["data"]["object"]["id"], text(&events[1]["type"])), (&early["id"], "feed.gap"));
    assert!(text(&events[1]["data"]["object"]["missing_since"]) <= text(&late["created_at"]), "{events:?}");
    server.assert_invariants().await;
    assert!(
        server.auberge(&["doctor", "--data", server.data.to_str().unwrap()]).out.contains("was set back")
    );

    shipped(&admin).await;
    let (said, copy) = restored(&server, folder.path().to_str().unwrap(), "copy", &[]).await;
    assert!(!said.contains("warning") && status_of(&copy, &late).await == 200, "{said}");
    found(&copy.anyone(), &["Hotel Rzeka", "New Inn"]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn without_scheduled_backups_the_other_groups_are_archived_and_search_is_rebuilt() {
    let mut server = TestServer::open().await;
    let early = hold(&server, &server.hotel_id("attic").await).await;
    server.wait_until_outboxes_empty().await;
    server.stop();
    ["events/0", "search/0"].iter().for_each(|group| spoil_group(&server.data, group));
    server.start().await;
    let created = server.operate(&["backup", "create", "rest.backup"]);
    assert!(created.code == Some(3) && created.err.contains("events/0, search/0"), "{}", created.err);
    let admin = server.admin().await;
    let begun = admin.post("/v1/cluster/backups", &serde_json::json!({})).await.expect(202).json();
    let made = eventually("the console's archive", || async {
        let backup = admin.get(&format!("/v1/cluster/backups/{}", text(&begun["id"]))).await.json();
        (backup["state"] != "creating").then_some(backup)
    })
    .await;
    assert!(made["state"] == "created" && text(&made["error"]).contains("events/0, search/0"), "{made}");
    let status = server.operate(&["cluster", "status"]).status();
    assert!(status.contains("restore --group search/0") && !status.contains("--in-place"), "{status}");
    let restore = ["restore", "--group", "search/0", "--data", server.data.to_str().unwrap(), "--empty"];
    assert!(server.auberge(&restore[..5]).refused().contains("--empty"));
    server.auberge(&restore).done();
    found(&server.anyone(), &["Hotel Rzeka"]).await;

    let (said, copy) = restored(&server, "rest.backup", "copy", &[]).await;
    assert!(said.contains("restores it empty") && status_of(&copy, &early).await == 200, "{said}");
    found(&copy.anyone(), &["Hotel Rzeka"]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_cluster_that_has_lost_every_replica_of_search_ships_on_and_restores_it_alone() {
    let folder = tempfile::tempdir().unwrap();
    let (names, node) =
        (["n1", "n2", "n3"], NodePlan { variables: to_folder(folder.path()), ..NodePlan::default() });
    let mut cluster =
        names.into_iter().fold(Cluster::plan(3), |plan, name| plan.node(name, node.clone())).open().await;
    let admin = cluster.admin("n1").await;
    shipped(&admin).await;
    for name in names {
        cluster.stop(name);
    }
    for name in names {
        spoil_group(cluster.data(name), "search/0");
        cluster.launch(name);
    }
    for name in names {
        serves(&cluster, name).await;
    }
    let before = shipped(&admin).await;
    let status = cluster.operate("n1", &["cluster", "status"]).status();
    assert!(status.contains("restore --group search/0"), "{status}");

    let data = cluster.data("n2").display().to_string();
    let (target, key) = (folder.path().to_str().unwrap(), format!("{data}/cluster.key"));
    let said =
        cluster.auberge(&["restore", target, "--key", &key, "--group", "search/0", "--data", &data]).done();
    assert!(said.contains("cluster recover search/0 --on n2"), "{said}");
    cluster.operate("n2", &["cluster", "recover", "search/0", "--on", "n2", "--accept-data-loss"]).done();
    cluster.wait_until_healthy().await;
    found(&admin.signed_out(), &["Hotel Rzeka"]).await;
    next_full(&admin, &before).await;
    assert_eq!(admin.check().await.expect(200).json()["violations"], serde_json::json!([]));
}
