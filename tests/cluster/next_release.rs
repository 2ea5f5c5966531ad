//! Upgrades between two real builds. The second has `next_release.patch`: it rounds the VAT of invoices down, words them differently,
//! removes a field from a row, adds an index, and repairs the numbers of rooms.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::Duration;

use serde_json::{Value, json};
use test_support::{Answer, Caller, Cluster, NodePlan, Ran, Stay, TestServer, day, eventually, pdf_text};
use tokio::task::JoinHandle;

use crate::cluster::text;
use crate::cluster::upgrade::{begin_upgrade, wait_for_upgrade};
use crate::faults::shipping::{shipped, to_folder};
use crate::released::recording::serve;
use crate::released::{Expected, Past, Recording, Site, items};

const PATCH: &str = "tests/cluster/next_release.patch";
/// With this variable, the next release rounds as this build does. Its rules keep their number.
const OLD_ROUNDING: &str = "OLD_ROUNDING";
const MEANWHILE: usize = 10;

/// What tells the two builds apart.
struct Release {
    /// The VAT of 7% in 300.00, which is 19.626.
    vat: i64,
    label: &'static str,
    has_repaired_rooms: bool,
}

const THIS: Release = Release { vat: 1963, label: "Net total", has_repaired_rooms: false };
const NEXT: Release = Release { vat: 1962, label: "Total before VAT", has_repaired_rooms: true };

fn next_release() -> PathBuf {
    let next = test_support::workspace().join("target/tools/bin/auberge-next");
    prerequisites::require("the next release", "run tests/run next-release", next.is_file().then_some(next))
}

pub(super) fn restart(cluster: &mut Cluster, name: &str, program: &Path) {
    cluster.stop(name);
    cluster.set_program(name, Some(program.to_owned()));
    cluster.launch(name);
}

#[track_caller]
fn assert_fails(ran: Ran, words: &str) {
    let output = format!("{}{}", ran.out, ran.err);
    assert!(ran.code != Some(0) && output.contains(words), "`{words}` in: {output}");
}

/// Otherwise an unchanged past would prove nothing.
fn assert_next_release_would_differ(expected: &Expected) {
    let is_rounded_up = |vat: &Value| {
        let [amount, net, percent] =
            ["amount", "net_amount", "percent"].map(|name| vat[name].as_f64().unwrap_or_default());
        amount * 100.0 > net * percent
    };
    let invoices = || expected.responses.iter().filter(|(path, _)| path.starts_with("/v1/invoices/"));
    let mut sums = invoices().filter_map(|(_, invoice)| invoice["vat"].as_array()).flatten();
    assert!(sums.any(is_rounded_up), "no invoice of the past has rounded its VAT up");
    let mut texts = invoices().filter_map(|(_, document)| document.as_str());
    assert!(texts.any(|words| words.contains(THIS.label)), "no invoice of the past has the label");
}

async fn assert_machine_serves(program: &Path, data: &Path, expected: &Expected, release: &Release) {
    eprintln!("serving {} with {}", data.display(), program.display());
    let mut server = serve(program, data).await;
    let admin = server.admin().await;
    assert_serves(&admin, expected, &new_hotel(&admin).await, release).await;
    server.operate(&["check", "--url", &server.url]).done();
    server.stop();
}

/// The past is unchanged, and the rooms and a new invoice of `hotel` are those of the release.
async fn assert_serves(admin: &Caller, expected: &Expected, hotel: &str, release: &Release) {
    expected.assert_served_by(admin).await;
    expected.assert_booking_works(admin).await;

    let rooms = admin.get(&format!("/v1/hotels/{}/rooms", expected.hotel)).await.expect(200).json();
    let is_repaired = |room: &Value| !text(&room["number"]).contains(char::is_uppercase);
    let repaired: BTreeSet<bool> = rooms["items"].as_array().unwrap().iter().map(is_repaired).collect();
    assert_eq!(repaired, BTreeSet::from([release.has_repaired_rooms]), "{rooms}");

    let invoice = invoice(admin, hotel).await;
    assert_eq!(invoice["vat"][0]["amount"], release.vat, "{invoice}");
    let file = admin.get(&format!("/v1/invoices/{}/invoice.pdf", text(&invoice["id"]))).await.expect(200);
    let words = pdf_text(&file.bytes);
    assert!(words.split_whitespace().collect::<Vec<_>>().join(" ").contains(release.label), "{words}");
}

/// Adds a hotel in the first shard, whose prices include 7% of VAT. Returns its id.
async fn new_hotel(admin: &Caller) -> String {
    let mut hotel = test_support::hotel(test_support::IN_FIRST_SHARD, "The Inn", 200);
    hotel["vat_id"] = "DE123456789".into();
    hotel["taxes"] = json!([{"name": "VAT", "percent": 7, "included": true, "kind": "vat"}]);
    let imported = admin.post("/v1/hotels/import", &json!([hotel])).await.expect(200).json();
    text(&imported["items"][0]["hotel_id"]).to_owned()
}

/// Records a stay for 300.00, and returns its invoice.
async fn invoice(admin: &Caller, hotel: &str) -> Value {
    static STAYS: AtomicUsize = AtomicUsize::new(0);
    let (path, nth) = (format!("/v1/hotels/{hotel}"), STAYS.fetch_add(1, Ordering::Relaxed));
    let property = admin.get(&path).await.expect(200).json();
    let stay = json!({
        "room_type_id": property["room_types"][0]["id"], "check_in": day(2), "check_out": day(5), "adults": 2,
        "total": {"amount": 30_000, "currency": property["currency"]},
    });
    let booking = json!({"revision": 1, "status": "confirmed", "guest": {"name": "Zoë"}, "stays": [stay], "paid_at_channel": false});
    let booked = admin.put(&format!("{path}/channel-reservations/portal/{nth}"), &booking).await;
    let invoices = format!("/v1/reservations/{}/invoices", text(&booked.expect(200).json()["id"]));
    let buyer = json!({"name": "Acme", "address": "Kai 1", "postcode": "20457", "city": "Köln", "country": "DE",
        "vat_id": "DE987654321"});
    admin.post(&invoices, &json!({"buyer": buyer, "language": "en"})).await.expect(201).json()
}

/// A client that holds a room and cancels it, again and again, through all nodes.
struct Load {
    partner: Caller,
    rounds: Arc<AtomicUsize>,
    is_over: Arc<AtomicBool>,
    /// Returns the ids of the reservations.
    client: JoinHandle<BTreeSet<String>>,
}

impl Load {
    async fn begin(cluster: &Cluster, hotel: &str) -> Self {
        let partner = cluster.booker("n1").await;
        let offer = partner.offer(hotel, &Stay::from_day(30, 1), "Flexible").await;
        let hold = json!({"offer": offer, "guest": {"name": "Ann", "email": "ann@guest.example"}});
        let nodes: Vec<Caller> = cluster.names().iter().map(|name| partner.at(cluster.url(name))).collect();
        let (rounds, is_over) = (Arc::new(AtomicUsize::new(0)), Arc::new(AtomicBool::new(false)));
        let (counter, stop) = (Arc::clone(&rounds), Arc::clone(&is_over));
        let client = tokio::spawn(async move {
            let mut ids = BTreeSet::new();
            while !stop.load(Ordering::Relaxed) {
                let round = ids.len();
                let held = post(&nodes, round, "/v1/reservations", &hold, &format!("hold-{round}")).await;
                let id = text(&held.expect(201).json()["id"]).to_owned();
                post(&nodes, round, &format!("/v1/reservations/{id}/cancel"), &json!({}), &id)
                    .await
                    .expect(200);
                assert!(ids.insert(id), "a new key makes a new reservation");
                counter.fetch_add(1, Ordering::Relaxed);
                tokio::time::sleep(Duration::from_millis(100)).await;
            }
            ids
        });
        Self { partner, rounds, is_over, client }
    }

    async fn wait_for_more(&self) {
        let wanted = self.rounds.load(Ordering::Relaxed) + MEANWHILE;
        eventually("more bookings", || async {
            assert!(!self.client.is_finished(), "the client has failed");
            (self.rounds.load(Ordering::Relaxed) >= wanted).then_some(())
        })
        .await;
    }

    /// Every acknowledged reservation and cancellation is there, and nothing else.
    async fn end(self) {
        self.is_over.store(true, Ordering::Relaxed);
        let acknowledged = self.client.await.expect("the client has failed");
        let listed = items(&self.partner, "/v1/reservations?limit=100").await;
        assert!(listed.iter().all(|found| found["status"] == "cancelled"), "{listed:?}");
        let mut ids: Vec<String> = listed.iter().map(|found| text(&found["id"]).to_owned()).collect();
        ids.sort();
        assert_eq!(ids, Vec::from_iter(acknowledged));
    }
}

/// Sends a request to one node after the other, until a response is not 503.
async fn post(nodes: &[Caller], mut nth: usize, path: &str, body: &Value, key: &str) -> Answer {
    loop {
        let request = nodes[nth % nodes.len()].post(path, body).key(key).within(Duration::from_secs(4));
        match request.attempt().await {
            Ok(answer) if answer.status != 503 => return answer,
            Ok(_) | Err(_) => nth += 1,
        }
        tokio::time::sleep(Duration::from_millis(200)).await;
    }
}

mod with_tools {
    use super::*;

    #[test]
    fn the_patch_applies() {
        let mut git = Command::new(prerequisites::program("git"));
        let ran = Ran::of(git.args(["apply", "--check", PATCH]).current_dir(test_support::workspace()));
        assert_eq!(ran.code, Some(0), "update {PATCH}: {}", ran.err);
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs a second build: part of `tests/run long`"]
    async fn a_machine_is_upgraded_by_a_restore_and_by_a_restart_and_is_taken_back() {
        let next = next_release();
        let (this, scratch) = (test_support::binary(), tempfile::tempdir().unwrap());
        let recording = Recording::make(&this, &scratch.path().join("own")).await;
        let (expected, files) = (&recording.expected, recording.unpack());
        assert_next_release_would_differ(expected);

        assert_fails(files.restore(&next, &files.target(), "shipped", &[]).0, "--full-only");
        let (restore, restored) = files.restore(&next, &files.full_backup(), "full", &[]);
        restore.done();
        assert_machine_serves(&next, &restored, expected, &NEXT).await;

        let data = files.data();
        assert_machine_serves(&next, &data, expected, &NEXT).await;
        Ran::of(Command::new(&next).args(["upgrade", "--undo", "--yes", "--data"]).arg(&data)).done();
        assert_machine_serves(&this, &data, expected, &THIS).await;
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs a second build: part of `tests/run long`"]
    async fn a_restore_refuses_the_changed_rule_without_a_new_number() {
        let next = next_release();
        let folder = tempfile::tempdir().unwrap();
        let plan = TestServer::plan().program(&next).variables(to_folder(folder.path()));
        let mut server = plan.variable(OLD_ROUNDING, "1").hotels(Vec::new()).open().await;
        let admin = server.admin().await;
        shipped(&admin).await;
        assert_eq!(invoice(&admin, &new_hotel(&admin).await).await["vat"][0]["amount"], THIS.vat);
        shipped(&admin).await;
        server.stop();

        let (target, key) = (folder.path().to_str().unwrap(), server.data.join("cluster.key"));
        let drill = ["backup", "verify", target, "--key", key.to_str().unwrap(), "--drill"];
        server.auberge(&drill).done();
        server.set_variables(&[]);
        for command in [&drill[..], &["restore", target, "--key", key.to_str().unwrap(), "--data", "copy"]] {
            assert_fails(server.auberge(command), "reservations/0: this program computes other writes");
        }
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs a second build: part of `tests/run long`"]
    async fn a_cluster_is_upgraded_under_load_and_then_finds_the_changed_rule_without_a_new_number() {
        let next = next_release();
        let past = Past::prepare().await;
        let node = NodePlan { variables: past.variables(), ..NodePlan::default() };
        let plan =
            ["n1", "n2", "n3"].iter().fold(Cluster::plan(3), |plan, name| plan.node(name, node.clone()));
        let mut cluster = plan.hotels(Vec::new()).open().await;
        let expected = past.play(&Site::of_cluster(&cluster)).await;
        assert_next_release_would_differ(&expected);
        let hotel = new_hotel(&cluster.admin("n1").await).await;
        let load = Load::begin(&cluster, &hotel).await;
        load.wait_for_more().await;

        let begun = begin_upgrade(&cluster, Some(&next), &[]).await;
        assert!(begun.contains("Now restart n1, n2, n3"), "{begun}");
        restart(&mut cluster, "n3", &next);
        let has_restarted = |state: &Value| {
            state["nodes_to_restart"] == json!(["n1", "n2"]) && state["nodes"][2]["up"] == true
        };
        wait_for_upgrade(&cluster, "n3 to run the new rules", has_restarted).await;
        cluster.kill("n3");
        restart(&mut cluster, "n1", &next);
        restart(&mut cluster, "n2", &next);
        wait_for_upgrade(&cluster, "the completion", |state| state["last"].is_object()).await;
        load.wait_for_more().await;
        cluster.launch("n3");
        cluster.wait_until_healthy().await;
        load.end().await;

        // The node that was killed has migrated later than the others.
        for group in ["reservations/0", "reservations/1"] {
            cluster.lead(group, "n3").await;
        }
        let admin = cluster.admin("n1").await;
        assert_serves(&admin, &expected, &hotel, &NEXT).await;
        cluster.wait_until_outboxes_empty("n1").await;
        Ran::of(&mut cluster.operator_command("n1", Some(&next), &["check"])).done();

        cluster.set_variables(
            "n3",
            [past.variables(), vec![(OLD_ROUNDING.to_owned(), "1".to_owned())]].concat(),
        );
        restart(&mut cluster, "n3", &next);
        cluster.wait_until_healthy().await;
        cluster.lead("reservations/0", "n1").await;
        eventually("the status to name the replica", || async {
            // Each time, because a replica that has not agreed with the others before is replaced.
            invoice(&admin, &hotel).await;
            let attention = cluster.status(&admin).await?["attention"].to_string();
            (attention.contains("a replica of reservations/0")
                && attention.contains("has computed other writes"))
            .then_some(())
        })
        .await;
        cluster.wait_for_log("n3", "differs from the others").await;
        assert_eq!(invoice(&admin, &hotel).await["vat"][0]["amount"], NEXT.vat, "the rule of the majority");
    }
}
