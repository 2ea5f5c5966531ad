//! Gives a running server or cluster a past: a few days of `tests/year`, and the use of the features that those leave out.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Arc;

use serde_json::json;
use test_support::{BackgroundProcess, Caller, Cluster, Plan, Ran, TestServer, eventually, free_port};

use crate::conformance::scene::{PASSWORD, Scene};
use crate::conformance::stage::Stage;
use crate::journeys::sign_in::field;
use crate::released::{Expected, text};

/// Steps of `tests/conformance/arrangements.toml`, or the examples of operations. Each line has a hotel and a guest of its own.
const LASTING_STEPS: [&[&str]; 6] = [
    &["createWebhookEndpoint", "createPhoto", "setCalendar", "closed", "unmapped_booking", "putTemplate"],
    &[
        "publishReview",
        "answerReview",
        "createReservationMessage",
        "createRefund",
        "refunded",
        "createInvoice",
        "cancelInvoice",
    ],
    &["setStripeAccount", "inviteStaff", "confirmPasswordReset"],
    &["verifyEmail", "checkOut", "createInvoice", "erasePersonalData"],
    &[
        "createPromotionCode",
        "new_taxes",
        "mergeGuests",
        "createGuestNote",
        "option",
        "createEnquiry",
        "createBlock",
        "sold",
        "reverseSale",
    ],
    &["createCompanyInvoice", "deleteCalendarFeed"],
];
/// The rows of these expire within minutes, so they come last.
const TRANSIENT_STEPS: [&str; 4] =
    ["listSessions", "revokeToken", "createDeviceAuthorization", "createReservation"];
const FIREFOX: &str = "Mozilla/5.0 (X11; Linux x86_64; rv:128.0) Gecko/20100101 Firefox/128.0";

/// The stand-in for Beds24 that a server needs for its past. Keep it as long as the server runs.
pub struct Past {
    beds24: Arc<beds24_stand_in::Server>,
    /// The sources whose `tests/year` plays it. Their SDK must fit the server.
    pub sources: PathBuf,
}

/// A running server or cluster, as its operator reaches it.
#[derive(Clone)]
pub struct Site {
    /// For commands.
    program: PathBuf,
    /// Of each node, the public one first.
    urls: Vec<String>,
    admin_file: PathBuf,
    outbox: PathBuf,
    /// The sandbox bank, with its secret key.
    bank: Caller,
}

impl Past {
    pub async fn prepare() -> Self {
        let make = test_support::workspace().join("openapi/sdk/python/make");
        let installed = (Ran::of(Command::new(make).arg("tools")).code == Some(0)).then_some(());
        let remedy = "openapi/sdk/run tools python says how to install them";
        prerequisites::require("the tools of the python SDK", remedy, installed);
        Self {
            sources: test_support::workspace().to_owned(),
            beds24: Arc::new(beds24_stand_in::Server::start("127.0.0.1:0").await.unwrap()),
        }
    }

    /// The environment that every node needs.
    pub fn variables(&self) -> Vec<(String, String)> {
        let all = [
            ("AUBERGE_CHANNELS__BEDS24_URL", self.beds24.api_url()),
            // All guests share a few test cards, and the bookings with one card count as those of one guest.
            ("AUBERGE_RESERVATIONS__GUEST_UNPAID_ROOMS_MAX", "1000".to_owned()),
            ("AUBERGE_RESERVATIONS__GUEST_UNPAID_ROOM_NIGHTS_MAX", "10000".to_owned()),
        ];
        all.map(|(name, value)| (name.to_owned(), value)).into()
    }

    /// Starts a single server without hotels, in the new directory `data`.
    pub async fn serve(&self, plan: Plan, program: &Path, data: &Path) -> (TestServer, Site) {
        // A single server does not print the key of its bank. This command does, and leaves the key in the bank's store.
        let log = tempfile::NamedTempFile::new().unwrap();
        let mut bank =
            BackgroundProcess::start(Command::new(program).args(["bank", "--data"]).arg(data), log.path());
        bank.wait_for_log("webhook_secret").await.unwrap();
        bank.terminate();
        let printed = bank.log();
        let key =
            printed.lines().find_map(|line| line.strip_prefix("secret_key = ")).unwrap().trim_matches('"');

        let address = format!("127.0.0.1:{}", free_port());
        let plan = plan.variables(self.variables()).variable("AUBERGE_PAYMENTS__SANDBOX_ADDRESS", &address);
        let server = plan.program(program).data(data.to_owned()).hotels(Vec::new()).open().await;
        let site = Site {
            program: program.to_owned(),
            urls: vec![server.url.clone()],
            admin_file: data.join("admin.json"),
            outbox: data.join("outbox"),
            bank: Caller::new(format!("http://{address}")).with_token(key),
        };
        (server, site)
    }

    /// Plays the past, and returns the part of it that must never change.
    pub async fn play(&self, site: &Site) -> Expected {
        let hotel = self.play_year(site).await;
        site.charge_for_other_business().await;
        self.edit_at_beds24(&site.administrator().await, &hotel).await;
        let mut scene = self.scene(site).await;
        for steps in LASTING_STEPS {
            run(&mut scene, steps).await;
        }
        use_website(&mut scene).await;
        site.settle().await;
        let expected = Expected::read(&site.administrator().await, hotel).await;
        run(&mut scene, &TRANSIENT_STEPS).await;
        site.settle().await;
        expected
    }

    pub(super) async fn scene(&self, site: &Site) -> Scene<Site> {
        Scene::beside(site.clone(), Arc::clone(&self.beds24)).await
    }

    /// Returns the id of the hotel.
    async fn play_year(&self, site: &Site) -> String {
        let mut year = Command::new(self.sources.join("tests/year/run"));
        year.args(["past", "--beds24", self.beds24.url(), "--bank", &site.bank.url]);
        year.arg("--bank-key").args(&site.bank.token).arg("--binary").arg(&site.program);
        year.arg("--admin").arg(&site.admin_file).arg("--outbox").arg(&site.outbox);
        year.args(site.urls.iter().flat_map(|url| ["--url", url]));
        // The stand-in needs this runtime meanwhile.
        let ran = tokio::task::spawn_blocking(move || Ran::of(&mut year)).await.unwrap();
        eprint!("{}", ran.err);
        ran.done().trim().to_owned()
    }

    /// Somebody changes a price by hand, and the comparison finds the difference.
    async fn edit_at_beds24(&self, admin: &Caller, hotel: &str) {
        let path = format!("/v1/hotels/{hotel}/channel-connection");
        let connection = admin.get(&path).await.expect(200).json();
        let room: u64 = text(&connection["mapping"]["room_mappings"][0]["external_id"]).parse().unwrap();
        let night = test_support::day(100);
        let edit = json!({"roomId": room, "calendar": [{"from": night, "to": night, "price1": 5}]});
        self.beds24.control("edit", edit).unwrap();
        let compared = admin.post(&format!("{path}/compare"), &json!({})).await;
        assert!(compared.status < 300, "{}", compared.text());
        eventually("a difference at Beds24", || async {
            admin.get(&path).await.expect(200).json()["differences"].get(0).map(drop)
        })
        .await;
    }
}

/// Runs steps for a new hotel and a new guest.
async fn run(scene: &mut Scene<Site>, steps: &[&str]) {
    scene.begin();
    for step in steps {
        scene.run(step).await.unwrap();
    }
}

/// A guest opens the link in the confirmation of a booking, and signs in.
async fn use_website(scene: &mut Scene<Site>) {
    run(scene, &["createPayment"]).await;
    let (email, browser) = (scene.user().await, scene.server.visitor());
    let mail = scene.server.mail_text(&email, "is confirmed").await;
    let link = mail.split_whitespace().find(|word| word.contains("/bookings/")).expect("a link");
    browser.get(link).await.expect(200);

    let page = browser.get("/sign-in").await.expect(200);
    let (cookie, csrf) = (page.header("set-cookie").split(';').next().unwrap(), field(&page.text(), "csrf"));
    let form = browser.form("/sign-in", &[("csrf", &csrf), ("email", &email), ("password", PASSWORD)]);
    form.header("origin", &browser.url)
        .header("cookie", cookie)
        .header("user-agent", FIREFOX)
        .await
        .expect(303);
}

impl Site {
    /// Each of its nodes needs [`Past::variables`].
    pub fn of_cluster(cluster: &Cluster) -> Self {
        Self {
            program: test_support::binary(),
            urls: cluster.names().iter().map(|name| cluster.url(name)).collect(),
            admin_file: cluster.admin_file().to_owned(),
            outbox: cluster.path().join("outbox"),
            bank: cluster.bank(),
        }
    }

    /// The bank sends the server an event about a payment that it has not made.
    async fn charge_for_other_business(&self) {
        let intent = [
            ("amount", "1000"),
            ("currency", "eur"),
            ("payment_method", "pm_card_visa"),
            ("confirm", "true"),
        ];
        let charged = self.bank.form("/v1/payment_intents", &intent).await;
        assert_eq!(charged.status, 200, "{}", charged.text());
    }
}

impl Stage for Site {
    async fn administrator(&self) -> Caller {
        let file: serde_json::Value =
            serde_json::from_slice(&std::fs::read(&self.admin_file).unwrap()).unwrap();
        let form = [
            ("grant_type", "client_credentials"),
            ("client_id", text(&file["client_id"])),
            ("client_secret", text(&file["client_secret"])),
        ];
        let issued = self.visitor().form("/oauth/token", &form).await.expect(200).json();
        self.visitor().with_token(text(&issued["access_token"]))
    }

    fn visitor(&self) -> Caller {
        Caller::new(&self.urls[0])
    }

    async fn settle(&self) {
        let admin = self.administrator().await;
        eventually("the outboxes to be empty", || async {
            let groups = admin.get("/v1/cluster/groups").await.expect(200).json();
            groups["items"].as_array()?.iter().all(|group| group["outbox"] == 0).then_some(())
        })
        .await;
    }

    async fn mail_text(&self, to: &str, subject: &str) -> String {
        eventually(&format!("a mail to {to} about {subject}"), || async {
            let mut mails = test_support::read_mails(&self.outbox).into_iter();
            mails.find(|mail| mail.to.contains(to) && mail.subject.contains(subject)).map(|mail| mail.text)
        })
        .await
    }
}
