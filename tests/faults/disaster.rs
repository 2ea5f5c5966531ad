//! Every data directory is deleted under load, and the site comes back from a bucket.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde_json::Value;
use test_support::{Cluster, NodePlan, S3Server, Stay, TestServer, eventually};

use crate::faults::ledger::{Ledger, Marks, Shared};
use crate::faults::load::guests;
use crate::faults::shared_bank::SharedBank;
use crate::faults::shipping::{shipped, to_folder};
use crate::faults::text;

async fn lose_everything(nodes: u16) {
    let mut bucket = S3Server::open().await;
    let bank = SharedBank::open().await;
    let mut server =
        bank.server().variables(bucket.variables()).argument(&format!("--nodes={nodes}")).open().await;
    let (id, secret) =
        server.new_client("reservations:read reservations:write payments:read payments:write", &[]).await;
    let (partner, admin, hotel) =
        (server.sign_in(&id, &secret).await, server.admin().await, server.hotel_id("river").await);
    let key = server.path().join("kept.key");
    std::fs::copy(server.data.join(if nodes > 1 { "n1/cluster.key" } else { "cluster.key" }), &key).unwrap();
    shipped(&admin).await;

    let ledger: Shared = Arc::default();
    // A lane ends at a refusal, and a busy machine has some.
    let lanes = (0..2).map(|lane| {
        let (partner, admin, hotel, ledger) =
            (partner.clone(), admin.clone(), hotel.clone(), Arc::clone(&ledger));
        tokio::spawn(async move {
            loop {
                guests(partner.clone(), admin.clone(), hotel.clone(), lane, Arc::clone(&ledger)).await;
            }
        })
    });
    let lanes: Vec<_> = lanes.collect();
    let paid = || ledger.lock().unwrap().payments.clone();
    eventually("some payments", || async { (paid().len() >= 10).then_some(()) }).await;
    let kept = Ledger {
        payments: paid(),
        reservations: ledger.lock().unwrap().reservations.clone(),
        ..Ledger::default()
    };
    shipped(&admin).await;
    bucket.kill();
    let before = ledger.lock().unwrap().reservations.len() + lanes.len();
    let lost = eventually("a payment that is in no backup", || async {
        let ledger = ledger.lock().unwrap();
        ledger
            .payments
            .iter()
            .find(|(_, booking)| ledger.reservations.iter().skip(before).any(|late| late == *booking))
            .map(|(payment, _)| payment.clone())
    })
    .await;
    let directories: Vec<_> = (1..=nodes).map(|node| server.data.join(format!("n{node}"))).collect();
    let pids = directories.iter().filter_map(|node| std::fs::read_to_string(node.join("pid")).ok());
    pids.for_each(|pid| {
        drop(std::process::Command::new("sh").args(["-c", &format!("kill -KILL {pid}")]).status());
    });
    server.kill();
    lanes.iter().for_each(tokio::task::JoinHandle::abort);
    eventually("the data to be deleted", || async { std::fs::remove_dir_all(&server.data).ok() }).await;

    bucket.start().await;
    let restore = [
        "restore",
        S3Server::TARGET,
        "--key",
        key.to_str().unwrap(),
        "--data",
        server.data.to_str().unwrap(),
        "--take-over",
        "--nodes",
    ];
    let said = server.auberge(&restore[..restore.len() - usize::from(nodes == 1)]).done();
    assert!(said.contains("The lost period is from"), "{said}");
    // As `--serve` starts it.
    server.demo = true;
    server.start().await;
    let (partner, admin) = (server.sign_in(&id, &secret).await, server.admin().await);
    assert_eq!(admin.get("/v1/hotels").await.expect(200).json()["items"].as_array().unwrap().len(), 2);
    kept.is_kept(&partner, &admin, &Marks::default()).await;
    eventually("the lost payment to be listed", || async {
        admin.get("/v1/findings?limit=100").await.text().contains(&lost).then_some(())
    })
    .await;
    assert!(shipped(&admin).await["lost_from"].is_string());
    let held = partner
        .hold(&partner.offer(&hotel, &Stay::from_day(5, 1), "Flexible").await, "after@guest.example")
        .await;
    partner.pay(&held, "pm_card_visa").await;
    partner.once(&held, "confirmed").await;
    server.wait_until_outboxes_empty().await;
    let (intents, mut charged) = (bank.all("payment_intents").await, BTreeSet::new());
    for intent in intents.iter().filter(|intent| intent["status"] == "succeeded") {
        assert!(charged.insert(text(&intent["metadata"]["reservation"])), "charged twice: {intent}");
    }
    let (refunds, mut refunded): (Vec<Value>, _) = (bank.all("refunds").await, BTreeSet::new());
    assert!(
        refunds.iter().all(|refund| refunded.insert(text(&refund["payment_intent"]))),
        "refunded twice: {refunds:?}"
    );
    assert_eq!(admin.check().await.expect(200).json()["violations"], serde_json::json!([]));
}

/// The store does not start with another bank than its own, so each start shows that it has the settings.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_restore_serves_with_the_settings_of_the_recovery_file_or_of_a_named_one() {
    const SETTINGS: &str = "[payments]\nbank = \"none\"\n";
    let folder = tempfile::tempdir().unwrap();
    let plan =
        TestServer::plan().variable("AUBERGE_PAYMENTS__BANK", "none").variables(to_folder(folder.path()));
    let mut server = plan.hotels(Vec::new()).open().await;
    shipped(&server.admin().await).await;
    let key = std::fs::read_to_string(server.data.join("cluster.key")).unwrap();
    std::fs::write(server.path().join("inn.toml"), SETTINGS).unwrap();
    server.set_variables(&[]);
    for (data, settings, more) in [("recovered", SETTINGS, &[][..]), ("named", "", &["--config", "inn.toml"])]
    {
        server.kill();
        let (backups, http) =
            (serde_json::json!({"target": folder.path()}), server.url.replace("http://", ""));
        let recovery = serde_json::json!({"note": "", "cluster_key": key, "backups": backups, "http": http, "nodes": 0, "settings": settings});
        std::fs::write(server.path().join("recovery.json"), recovery.to_string()).unwrap();
        let restore = ["restore", "--recovery", "recovery.json", "--take-over", "--serve", "--data", data];
        server.start_with(&[&restore, more].concat()).await;
    }

    // A new machine that was started by mistake has a store, but not the settings.
    server.kill();
    let recovery = serde_json::json!({"note": "", "cluster_key": key, "backups": {"target": folder.path()}, "http": "127.0.0.1:1", "nodes": 0, "settings": SETTINGS});
    std::fs::write(server.path().join("recovery.json"), recovery.to_string()).unwrap();
    let said =
        server.auberge(&["restore", "--recovery", "recovery.json", "--in-place", "--data", "named"]).done();
    assert!(said.contains("named/recovered.toml"), "{said}");
    assert_eq!(std::fs::read_to_string(server.path().join("named/recovered.toml")).unwrap(), SETTINGS);

    // As with `| head`, nobody reads the output.
    let (_, unread) = std::io::pipe().unwrap();
    let mut restore = server.operator_command(&["restore", "--recovery", "recovery.json", "--data", "piped"]);
    assert!(restore.stdout(unread.try_clone().unwrap()).stderr(unread).status().unwrap().success());
    assert_eq!(std::fs::read_to_string(server.path().join("piped/recovered.toml")).unwrap(), SETTINGS);
}

mod with_tools {
    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn one_machine_comes_back_from_the_bucket() {
        lose_everything(1).await;
    }

    mod long {
        use super::*;

        #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
        async fn three_nodes_come_back_from_the_bucket() {
            lose_everything(3).await;
        }
    }

    /// Nodes that a supervisor has started again on empty disks, and nodes that are started after the restore.
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn a_cluster_ships_from_another_node_and_is_restored_with_one_command() {
        let bucket = S3Server::open().await;
        let (names, node) =
            (["n1", "n2", "n3"], NodePlan { variables: bucket.variables(), ..NodePlan::default() });
        let mut cluster =
            names.into_iter().fold(Cluster::plan(3), |plan, name| plan.node(name, node.clone())).open().await;
        let shipper = text(&shipped(&cluster.admin("n1").await).await["node"]).to_owned();
        let survivor = cluster.others(&shipper).remove(0);
        cluster.kill(&shipper);
        let admin = cluster.admin(&survivor).await;
        assert_ne!(shipped(&admin).await["node"], shipper);

        let cluster_name = text(&admin.get("/v1/cluster").await.expect(200).json()["name"]).to_owned();
        let recovery = cluster.path().join("recovery.json");
        let backups = serde_json::json!({"target": S3Server::TARGET, "endpoint": bucket.endpoint(), "access_key_id": S3Server::KEY_ID, "secret_access_key": S3Server::SECRET});
        let key = std::fs::read_to_string(cluster.data("n1").join("cluster.key")).unwrap();
        std::fs::write(&recovery, serde_json::json!({"note": "", "cluster_key": key, "backups": backups, "http": "127.0.0.1:8080", "nodes": 3}).to_string()).unwrap();
        for (epoch, are_running) in [(2, true), (3, false)] {
            for name in names {
                cluster.kill(name);
                std::fs::remove_dir_all(cluster.data(name)).unwrap();
            }
            if !are_running {
                // The authority is lost too.
                let (home, file) = (cluster.authority().display().to_string(), recovery.to_str().unwrap());
                std::fs::remove_dir_all(&home).unwrap();
                cluster
                    .auberge(&[
                        "cert",
                        "init",
                        "--dir",
                        &home,
                        "--cluster",
                        &cluster_name,
                        "--recovery",
                        file,
                    ])
                    .done();
                for name in names {
                    cluster.auberge(&["cert", "node", name, "--dir", &home, "--address", "127.0.0.1"]).done();
                }
            }
            for name in names.into_iter().filter(|_| are_running) {
                cluster.launch(name);
                cluster.wait_for_log(name, "waiting for `auberge cluster init`").await;
            }
            cluster
                .auberge(&[
                    "restore",
                    "--recovery",
                    recovery.to_str().unwrap(),
                    "--take-over",
                    "--data",
                    cluster.data("n1").to_str().unwrap(),
                ])
                .done();
            names.into_iter().filter(|_| !are_running).for_each(|name| cluster.launch(name));
            cluster.wait_for_log("n1", "the cluster was initialised").await;
            cluster.wait_until_healthy().await;
            let admin = cluster.admin("n2").await;
            assert_eq!(admin.get("/v1/cluster").await.expect(200).json()["epoch"], epoch);
            let hotels = admin.get("/v1/hotels").await.expect(200).json();
            assert_eq!(hotels["items"][0]["reference"], test_support::IN_FIRST_SHARD);
            shipped(&admin).await;
        }
    }
}
