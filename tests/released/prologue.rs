//! The start of a recorded server's life: its set-up in the browser, and a restore that loses a hotel. Some rows have no other origin.

use std::path::Path;

use data_encoding::{BASE64URL_NOPAD, HEXLOWER};
use rcgen::PublicKeyData;
use serde_json::json;
use test_support::{TestServer, eventually};

use crate::faults::shipping::shipped;
use crate::journeys::sign_in::{field, submit};
use crate::released::{Past, Site, items, text};

const PASSWORD: &str = "a long time at the front desk";
/// SHA-256 of `localhost`, the site of the passkey.
const SITE_HASH: &[u8] = b"49960de5880e8c687434170f6476605b8fe4aeb9a28632c7995cf3ba831d9763";

/// The first administrator adds a passkey and saves the settings of mail.
pub async fn set_up(server: &TestServer) {
    let mut cookie = String::new();
    let account = [("name", "Owner"), ("email", "owner@hotel.example"), ("password", PASSWORD)];
    let link = server.set_up_link();
    let key = ("key", link.split_once("key=").unwrap().1);
    submit(server, &mut cookie, [&link, "/setup"], &[&account[..], &[key]].concat()).await;
    add_passkey(server, &mut cookie).await;

    let mail = [("transport", "files"), ("from", "booking@hotel.example")];
    submit(server, &mut cookie, ["/operate/settings/mail"; 2], &mail).await;
    eventually("the start with the new settings", || async {
        (server.log().matches("Auberge is ready at ").count() > 1).then_some(())
    })
    .await;
}

/// Answers as a browser with an authenticator does (Web Authentication §6.1).
async fn add_passkey(server: &TestServer, cookie: &mut String) {
    let page = server.anyone().get("/account").header("cookie", cookie).await.expect(200).text();
    let challenge = field(&page, "challenge");
    let signed = BASE64URL_NOPAD.encode(challenge.as_bytes());
    let client_data =
        json!({"type": "webauthn.create", "challenge": signed, "origin": server.url}).to_string();
    // The user is present and verified, and there is a credential. Then a counter, a model, and an id of two bytes.
    let credential = [&[0b0100_0101][..], &[0; 4], &[0; 16], &[0, 2], b"id"].concat();
    let authenticator_data = [HEXLOWER.decode(SITE_HASH).unwrap(), credential].concat();
    let public_key =
        rcgen::KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256).unwrap().subject_public_key_info();
    let [client_data, authenticator_data, public_key] =
        [client_data.into_bytes(), authenticator_data, public_key]
            .map(|bytes| BASE64URL_NOPAD.encode(&bytes));
    let form = [
        ("passkey-password", PASSWORD),
        ("challenge", &challenge),
        ("client_data", &client_data),
        ("authenticator_data", &authenticator_data),
        ("public_key", &public_key),
        ("algorithm", "-7"),
    ];
    submit(server, cookie, ["/account", "/account/passkeys"], &form).await;
}

/// Only such a hotel has to catch up with portals after a restore.
async fn add_hotel_with_a_portal(server: &TestServer) {
    let admin = server.admin().await;
    let hotels = json!([test_support::hotel("early", "Early", 1)]);
    let imported = admin.post("/v1/hotels/import", &hotels).await.expect(200).json();
    let base = format!("/v1/hotels/{}", text(&imported["items"][0]["hotel_id"]));
    let room_type = admin.get(&base).await.expect(200).json()["room_types"][0]["id"].take();
    let [check_in, check_out] = [20, 21].map(test_support::day);
    let total = json!({"amount": 10_000, "currency": "PLN"});
    let stay = json!({"room_type_id": room_type, "check_in": check_in, "check_out": check_out, "adults": 1, "total": total});
    let booking =
        json!({"revision": 1, "status": "confirmed", "guest": {"name": "Lena Portal"}, "stays": [stay]});
    admin.put(&format!("{base}/channel-reservations/portal/A1"), &booking).await.expect(200);
}

/// Restores a backup that lacks a hotel and its paid stay. That payment becomes a finding. The import of the hotel's export then stops
/// after its books, so the figures of the stay are still waiting for their reservation.
pub async fn lose_a_hotel(past: &Past, server: &mut TestServer, site: &Site, target: &Path) {
    add_hotel_with_a_portal(server).await;
    shipped(&server.admin().await).await;
    server.operate(&["backup", "create", "early.backup"]).done();
    let mut scene = past.scene(site).await;
    // In the scene's first hotel. The past begins with the second.
    scene.run("checkOut").await.unwrap();
    let (base, payment) = (format!("/v1/hotels/{}", scene.values["htl"]), &scene.values["pay"]);
    let admin = server.admin().await;
    let hotel = admin.get(&format!("{base}/export/hotel.jsonl")).await.expect(200).json();
    let mut books = items(&admin, &format!("{base}/export/records?limit=100")).await;
    books.retain(|record| record["kind"] == "books");

    server.stop();
    // The scheduled backups so far would only make the recording larger.
    std::fs::remove_dir_all(target).unwrap();
    let lost = server.path().join("lost");
    std::fs::rename(&server.data, &lost).unwrap();
    let data = server.data.to_str().unwrap();
    server
        .auberge(&["restore", "early.backup", "--key", "lost/cluster.key", "--data", data, "--take-over"])
        .done();
    std::fs::rename(lost.join("bank"), server.data.join("bank")).unwrap();
    server.start().await;

    let admin = server.admin().await;
    eventually("the finding of the lost payment", || async {
        (admin.get(&format!("/v1/findings/{payment}")).await.status == 200).then_some(())
    })
    .await;
    let imported = admin.post("/v1/hotels/import", &json!([hotel])).await.expect(200).json();
    let records = format!("/v1/hotels/{}/export/records", text(&imported["items"][0]["hotel_id"]));
    admin.post(&records, &json!({"items": books})).await.expect(200);
}
