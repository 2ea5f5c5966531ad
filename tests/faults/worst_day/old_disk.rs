//! An earlier image of the disk is put back in place, as a hosting provider's restore button does.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use rustix::fs::{CWD, RenameFlags, renameat_with};
use serde_json::{Value, json};
use test_support::{Stay, TestServer, eventually};

use crate::faults::health::failing;
use crate::faults::shared_bank::SharedBank;
use crate::faults::shipping::{book, restored, shipped, status_of, to_folder};
use crate::faults::text;
use crate::journeys::sign_in::{register, submit, verify};

/// Stops the server, copies its disk, and starts it again.
async fn take_image(server: &mut TestServer) -> PathBuf {
    let image = server.path().join("image");
    server.stop();
    assert!(Command::new("cp").arg("-a").args([&server.data, &image]).status().unwrap().success());
    server.start().await;
    image
}

fn put_back(server: &mut TestServer, image: &Path) {
    server.kill();
    replace_content(&server.data, image);
}

/// The directory itself stays, with its time of creation.
fn replace_content(data: &Path, image: &Path) {
    for entry in fs::read_dir(data).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() { fs::remove_dir_all(path).unwrap() } else { fs::remove_file(path).unwrap() }
    }
    assert!(Command::new("cp").arg("-a").arg(image.join(".")).arg(data).status().unwrap().success());
}

async fn mark(bank: &SharedBank) -> Value {
    eventually("a mark", || async {
        bank.all("customers").await.into_iter().find(|customer| customer["metadata"]["number"].is_string())
    })
    .await
}

async fn invoice(server: &TestServer, booking: &Value) -> Value {
    let buyer = json!({"name": "Ann Guest", "address": "Kai 1", "postcode": "20457", "city": "Hamburg", "country": "DE"});
    let path = format!("/v1/reservations/{}/invoices", text(&booking["id"]));
    let admin = server.admin().await;
    admin.post(&path, &json!({"buyer": buyer})).await.expect(201).json()["number"].take()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_old_disk_issues_no_number_twice_and_does_not_hide_the_newer_backups() {
    let folder = tempfile::tempdir().unwrap();
    let mut hotel = test_support::hotel("river", "Hotel Rzeka", 5);
    hotel["vat_id"] = "DE123456789".into();
    let mut server = TestServer::plan().hotels(vec![hotel]).variables(to_folder(folder.path())).open().await;
    let early = book(&server, "early@guest.example").await;
    let image = take_image(&mut server).await;
    let late = book(&server, "late@guest.example").await;
    let lost_number = invoice(&server, &late).await;
    // A restart is no loss: a paused store would not ship.
    shipped(&server.admin().await).await;

    put_back(&mut server, &image);
    server.start().await;
    assert_ne!(invoice(&server, &early).await, lost_number, "an invoice number was issued twice");
    let partner = server.booker().await;
    let offer = partner.offer(&server.hotel_id("river").await, &Stay::from_day(30, 1), "Flexible").await;
    let body = json!({"offer": offer, "guest": {"name": "B", "email": "b@guest.example"}});
    // After the bank has been read, nothing else keeps it from selling.
    let audit = format!("/v1/hotels/{}/night-audit", server.hotel_id("river").await);
    eventually("the end of the pause", || async {
        let lost = server.admin().await.get(&audit).await.json()["lost_period"].take();
        (lost["sales_paused"] == false).then_some(())
    })
    .await;
    let refused = partner.post("/v1/reservations", &body).await.problem(503, "unavailable");
    assert!(refused.to_string().contains("latest data"), "{refused}");
    let status = failing(&server, "history").await;
    assert!(status.contains("gone back in time") && status.contains("restore --in-place"), "{status}");
    let (target, key) = (folder.path().to_str().unwrap(), server.data.join("cluster.key"));
    let list = || -> Value {
        let arguments = ["backup", "list", target, "--key", key.to_str().unwrap(), "--json"];
        serde_json::from_str(&server.auberge(&arguments).done()).unwrap()
    };
    let newer = list()["latest_point"].take();

    server.operate(&["restore", "--take-over", "--running"]).done();
    let admin = server.admin().await;
    shipped(&admin).await;
    assert_eq!(list()["superseded"], json!([newer]));
    eventually("the end of the problem", || async {
        (!admin.get("/v1/cluster").await.text().contains("gone back in time")).then_some(())
    })
    .await;
    let (_, copy) = restored(&server, target, "newer", &["--at", text(&newer)]).await;
    assert_eq!((status_of(&server, &late).await, status_of(&copy, &late).await), (404, 200));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_unmounted_target_is_no_answer_and_its_history_is_noticed_when_it_returns() {
    let place = tempfile::tempdir().unwrap();
    let [target, spare] = ["target", "spare"].map(|name| place.path().join(name));
    fs::create_dir(&spare).unwrap();
    let swap = || renameat_with(CWD, &target, CWD, &spare, RenameFlags::EXCHANGE).unwrap();
    let plan = TestServer::plan().variables(to_folder(&target));
    let mut server = plan.variable("AUBERGE_BACKUPS__WITNESS_WAIT", "3s").open().await;
    shipped(&server.admin().await).await;
    let image = take_image(&mut server).await;
    book(&server, "lost@guest.example").await;
    shipped(&server.admin().await).await;

    put_back(&mut server, &image);
    swap();
    server.start().await;
    assert!(failing(&server, "backup").await.contains("the folder has lost its backups"));
    swap();
    assert!(failing(&server, "history").await.contains("The newer backup reaches"));

    server.stop();
    server.auberge(&["restore", "--take-over", "--data", server.data.to_str().unwrap()]).done();
    server.start().await;
    assert!(server.log().contains("A take-over goes on without them"), "{}", server.log());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_bank_that_answers_late_reveals_a_day_without_payments() {
    let bank = SharedBank::open().await;
    let mut server = bank.server().variable("AUBERGE_BACKUPS__WITNESS_WAIT", "5s").open().await;
    let image = take_image(&mut server).await;
    let hold = async |server: &TestServer, email: &str| {
        let partner = server.booker().await;
        let offer = partner.offer(&server.hotel_id("river").await, &Stay::from_day(30, 1), "Flexible").await;
        partner.hold(&offer, email).await
    };
    let before = mark(&bank).await;
    hold(&server, "lost@guest.example").await;
    eventually("a later mark", || async { (mark(&bank).await != before).then_some(()) }).await;
    assert_eq!(mark(&bank).await["id"], before["id"], "each mark is another customer");

    put_back(&mut server, &image);
    bank.hang(true);
    server.start().await;
    let admin = server.admin().await;
    eventually("the end of the wait", || async {
        admin.get("/v1/cluster").await.text().contains("Work goes on").then_some(())
    })
    .await;
    hold(&server, "meanwhile@guest.example").await;
    bank.hang(false);
    assert!(failing(&server, "history").await.contains("The bank has later records"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_unknown_charge_stops_three_nodes_until_an_administrator_goes_on() {
    const OWNER: &str = "owner@inn.example";
    let bank = SharedBank::open().await;
    let mut server = bank.server().argument("--nodes=3").open().await;
    let owner = register(&server, OWNER).await;
    verify(&server, &owner).await;
    server.operate(&["user", "grant", OWNER, "--administrator"]).done();
    let image = take_image(&mut server).await;
    // The restart neither waits nor raises an alarm: either would keep the card from being charged.
    book(&server, "lost@guest.example").await;
    let path = format!("/v1/customers/{}", text(&mark(&bank).await["id"]));
    server.stop();
    assert_eq!(bank.caller().form(&path, &[("metadata[number]", "0")]).await.status, 200);
    for node in ["n1", "n2", "n3"] {
        replace_content(&server.data.join(node), &image.join(node));
    }

    server.start().await;
    let today = format!("/desk/{}", server.hotel_id("river").await);
    let mut cookie = String::new();
    submit(&server, &mut cookie, ["/sign-in"; 2], &[("email", OWNER), ("password", &owner.password)]).await;
    eventually("the problem on Today", || async {
        let page = server.anyone().get(&today).header("cookie", &cookie).await.text();
        page.contains("The bank has later records").then_some(())
    })
    .await;
    submit(&server, &mut cookie, [&today, "/operate/take-over"], &[]).await;
    let log = server.admin().await.get("/v1/security-log?kind=store.taken_over").await.expect(200).json();
    assert_eq!(log["items"].as_array().unwrap().len(), 1, "{log}");
    book(&server, "later@guest.example").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_cancellation_at_the_bank_shows_that_a_recent_disk_was_put_back() {
    let bank = SharedBank::open().await;
    let mut server = bank.server().open().await;
    let booking = book(&server, "ann@guest.example").await;
    let image = take_image(&mut server).await;
    let path = format!("/v1/reservations/{}/cancel", text(&booking["id"]));
    server.admin().await.post(&path, &json!({})).await.expect(200);
    server.wait_until_outboxes_empty().await;
    let path = format!("/v1/customers/{}", text(&mark(&bank).await["id"]));
    put_back(&mut server, &image);
    assert_eq!(bank.caller().form(&path, &[("metadata[number]", "0")]).await.status, 200);
    server.start().await;
    assert!(failing(&server, "history").await.contains("The bank has later records"));
}

mod with_tools {
    use test_support::WallClock;

    use super::*;

    /// Records a transfer, and returns the path of the payment.
    async fn take_transfer(server: &TestServer, booking: &Value) -> String {
        let cash = json!({"reservation_id": booking["id"], "payment_method": "bank_transfer", "amount": 100});
        let payment = server.admin().await.post("/v1/payments", &cash).await.expect(201).json();
        format!("/v1/payments/{}", text(&payment["id"]))
    }

    async fn receipt(server: &TestServer, payment: &str) -> String {
        eventually("a receipt", || async {
            server.admin().await.get(payment).await.json()["receipt_number"].as_str().map(str::to_owned)
        })
        .await
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn without_a_witness_numbers_wait_for_staff_and_none_is_issued_twice() {
        let clock = WallClock::right();
        let mut hotel = test_support::hotel("river", "Hotel Rzeka", 5);
        hotel["vat_id"] = "DE123456789".into();
        let mut server = TestServer::plan().hotels(vec![hotel]).variables(clock.variables()).open().await;
        let (first, second) =
            (book(&server, "a@guest.example").await, book(&server, "b@guest.example").await);
        let image = take_image(&mut server).await;
        let period = format!("/v1/hotels/{}/lost-period", server.hotel_id("river").await);

        // It was only off, so the numbers go on.
        server.stop();
        clock.shift("+2h");
        server.start().await;
        let payment = take_transfer(&server, &first).await;
        assert!(server.admin().await.get(&payment).await.json()["receipt_number"].is_null());
        server.admin().await.post(&format!("{period}/close"), &json!({})).await.expect(204);
        let issued = (receipt(&server, &payment).await, invoice(&server, &first).await);
        assert_eq!(issued, ("TEST-R-000003".to_owned(), json!("TEST-INV-000001")));

        put_back(&mut server, &image);
        server.start().await;
        let path = format!("/v1/reservations/{}/invoices", text(&second["id"]));
        server.admin().await.post(&path, &json!({})).await.problem(409, "lost-period-open");
        let payment = take_transfer(&server, &second).await;
        server.admin().await.post(&format!("{period}/report"), &json!({})).await.expect(204);
        assert_ne!(receipt(&server, &payment).await, issued.0);
        assert_ne!(invoice(&server, &second).await, issued.1);
        server.assert_invariants().await;
    }
}
