//! Sends every operation of the OpenAPI document what it does not accept: headers that cannot be read, parameters and
//! members that are not documented or are repeated, and nulls in changes. Also finds bodies that are no checked types.

use std::sync::LazyLock;

use regex::{Captures, Regex};
use serde_json::{Value, json};
use test_support::{Answer, Caller, RequestBuilder};

use crate::conformance::operations::{Operation, operations, resolved};
use crate::conformance::scene::{Example, Scene};
use crate::conformance::turns::sources;

struct Walk {
    scene: Scene,
    admin: Caller,
    wrong: Vec<String>,
    asked: usize,
}

impl Walk {
    async fn begin() -> Self {
        let scene = Scene::set().await;
        let admin = scene.server.admin().await;
        Self { scene, admin, wrong: Vec::new(), asked: 0 }
    }

    async fn example(&mut self, operation: &Operation) -> Example {
        self.scene.example(operation).await.unwrap()
    }

    /// Expects 400 with an error at `pointer`.
    async fn refused(
        &mut self,
        what: &str,
        operation: &Operation,
        request: RequestBuilder,
        pointer: &str,
        detail: &str,
    ) {
        let answer: Answer = request.await;
        self.asked += 1;
        let problem: Value = serde_json::from_slice(&answer.bytes).unwrap_or_default();
        let errors = problem["errors"].as_array().map(Vec::as_slice).unwrap_or_default();
        let named = errors.iter().any(|error| {
            error["pointer"] == pointer && error["detail"].as_str().is_some_and(|text| text.contains(detail))
        });
        if answer.status != 400 || !named {
            self.wrong.push(format!("{} {what}: {} {}", operation.name, answer.status, answer.text()));
        }
    }

    async fn end(self, least: usize) {
        assert!(self.wrong.is_empty(), "{} of {}:\n{}", self.wrong.len(), self.asked, self.wrong.join("\n"));
        assert!(self.asked >= least, "only {} requests", self.asked);
        self.scene.server.assert_invariants().await;
    }
}

/// Headers whose values are lists, which may be sent in parts (RFC 9110, 5.3).
const LISTS: [&str; 2] = ["Accept-Language", "Prefer"];

#[tokio::test]
async fn every_documented_header_is_refused_if_it_cannot_be_read_or_is_repeated() {
    let mut walk = Walk::begin().await;
    for operation in &operations() {
        // The example of the bank's event has its header already.
        for parameter in operation.parameters().filter(|one| one["in"] == "header" && one["required"] != true)
        {
            let (name, example) = (parameter["name"].as_str().unwrap(), walk.example(operation).await);
            let with = |walk: &Walk, values: &[&str]| {
                values.iter().fold(example.request(&walk.admin), |request, value| request.header(name, value))
            };
            let pointer = format!("/{name}");
            let unreadable = with(&walk, &["rückzahlung-1"]);
            walk.refused("unreadable header", operation, unreadable, &pointer, "not visible ASCII").await;
            if LISTS.contains(&name) {
                continue;
            }
            let repeated = with(&walk, &["\"1\"", "\"2\""]);
            walk.refused("repeated header", operation, repeated, &pointer, "more than once").await;
        }
    }
    walk.end(30).await;
}

#[tokio::test]
async fn unknown_and_repeated_parameters_and_members_are_refused() {
    let mut walk = Walk::begin().await;
    for operation in &operations() {
        // RFC 6749, 3.1: unknown parameters are ignored.
        if operation.path.starts_with("/oauth/") {
            continue;
        }
        let example = walk.example(operation).await;
        let request = example.head(&walk.admin, "no_such=1");
        walk.refused("unknown parameter", operation, request, "/no_such", "not a known parameter").await;
        for parameter in operation.parameters() {
            if parameter["in"] == "query" {
                let name = parameter["name"].as_str().unwrap();
                let request = example.head(&walk.admin, &format!("{name}=1&{name}=2"));
                let pointer = format!("/{name}");
                walk.refused("repeated parameter", operation, request, &pointer, "more than once").await;
            }
        }
        let Some(body) = example.body.as_ref().map(|(_, body)| body.to_string()) else { continue };
        // The items of an array are refused one by one.
        let Some(open) = body.strip_prefix('{') else { continue };
        let comma = if open == "}" { "" } else { "," };
        let unknown =
            example.head(&walk.admin, "").bytes("application/json", format!("{{\"no_such\":1{comma}{open}"));
        walk.refused("unknown member", operation, unknown, "/no_such", "not a known field").await;
        let twice = format!("{{\"no_such\":1,\"no_such\":2{comma}{open}");
        let repeated = example.head(&walk.admin, "").bytes("application/json", twice);
        walk.refused("repeated member", operation, repeated, "/no_such", "more than once").await;
    }
    walk.end(150).await;
}

#[tokio::test]
async fn a_null_in_a_change_is_refused_unless_the_member_is_nullable() {
    let mut walk = Walk::begin().await;
    let mut nullable = Vec::new();
    let all = operations();
    let changes =
        all.iter().filter(|operation| operation.method == "PATCH" || operation.name == "setCalendar");
    for operation in changes {
        let example = walk.scene.arrange(operation).await.unwrap();
        let schema = &operation.documented["requestBody"]["content"]["application/json"]["schema"];
        let members = resolved(schema)["properties"].as_object().unwrap();
        for (name, member) in members {
            if resolved(member)["nullable"] == true {
                nullable.push(name.as_str());
                continue;
            }
            let body = json!({ name: null }).to_string();
            let request = example.head(&walk.admin, "").bytes("application/json", body);
            let detail =
                if resolved(schema)["required"].as_array().is_some_and(|all| all.contains(&json!(name))) {
                    "missing"
                } else {
                    "must not be null"
                };
            walk.refused("null", operation, request, &format!("/{name}"), detail).await;
        }
    }
    for expected in ["requests", "email", "season", "rooms"] {
        assert!(nullable.contains(&expected), "`{expected}` can be cleared, and {nullable:?} are nullable");
    }
    walk.end(15).await;
}

#[tokio::test]
async fn a_null_clears_what_is_nullable() {
    let server = test_support::TestServer::open().await;
    let (admin, property) = (server.admin().await, format!("/v1/hotels/{}", server.hotel_id("river").await));
    let before = admin.get(&property).await.expect(200).json();
    let room_type = format!("{property}/room-types/{}", before["room_types"][0]["id"].as_str().unwrap());
    assert!(before["email"].is_string(), "{before}");
    let changed = admin.patch(&property, &json!({ "email": null })).await.expect(200).json();
    assert!(changed.get("email").is_none(), "{changed}");
    assert_eq!(changed["name"], before["name"]);
    let season = json!({ "month_factors": vec![1100; 12], "weekday_factors": vec![1000; 7] });
    let dear = admin.patch(&room_type, &json!({ "season": season })).await.expect(200).json();
    assert_eq!(dear["season"]["month_factors"][0], 1100);
    let flat = admin.patch(&room_type, &json!({ "season": null })).await.expect(200).json();
    assert_eq!(flat["season"]["month_factors"][0], 1000);
    let line = test_support::hotel("twice", "Twice", 1).to_string().replacen('{', "{\"name\":\"Once\",", 1);
    let imported =
        admin.request(reqwest::Method::POST, "/v1/hotels/import").bytes("application/x-ndjson", line).await;
    let result = &imported.expect(200).json()["items"][0];
    assert_eq!(result["problem"]["errors"][0]["pointer"], "/name", "{result}");
}

#[tokio::test]
async fn a_change_keeps_the_absent_members_of_nested_objects() {
    let server = test_support::TestServer::open().await;
    let (admin, hotel) = (server.admin().await, format!("/v1/hotels/{}", server.hotel_id("river").await));
    let change = async |path: &str, member: &str, changes: &[Value]| {
        let mut last = Value::Null;
        for one in changes {
            last = admin.patch(path, &json!({ member: one })).await.expect(200).json();
        }
        last[member].take()
    };
    let iban = "DE89370400440532013000";
    let changes = [json!({"iban": iban, "prefix": "R-"}), json!({"footer": "HRB 1", "prefix": null})];
    assert_eq!(change(&hotel, "invoicing", &changes).await, json!({"iban": iban, "footer": "HRB 1"}));
    let accounting =
        change(&hotel, "accounting", &[json!({"client_number": 7}), json!({"chart": "skr04"})]).await;
    assert_eq!((&accounting["client_number"], &accounting["chart"]), (&json!(7), &json!("skr04")));

    let wrong =
        json!({"accounting": {"client_number": null, "no_such": null}, "invoicing": {"iban": "DE00"}});
    let refused = admin.patch(&hotel, &wrong).await.expect(400).json();
    let mut pointers: Vec<_> =
        refused["errors"].as_array().unwrap().iter().map(|one| one["pointer"].as_str()).collect();
    pointers.sort_unstable();
    assert_eq!(pointers, ["/accounting/client_number", "/accounting/no_such", "/invoicing/iban"].map(Some));

    let room_type = &admin.get(&hotel).await.expect(200).json()["room_types"][0];
    let ids = [&room_type["id"], &room_type["rate_plans"][0]["id"]].map(|id| id.as_str().unwrap());
    let plan = format!("{hotel}/room-types/{}/rate-plans/{}", ids[0], ids[1]);
    let cancellation = change(&plan, "cancellation", &[json!({"free_until_hours": 72})]).await;
    assert_eq!((&cancellation["free_until_hours"], &cancellation["fee_percent"]), (&json!(72), &json!(50)));
    let amounts = [json!({"1": 8000}), json!({"2": 9000})];
    assert_eq!(change(&plan, "adult_amounts", &amounts).await, json!({"1": 8000, "2": 9000}));
    assert_eq!(change(&plan, "adult_amounts", &[json!({"2": null})]).await, json!({"1": 8000}));

    let extra = json!({"name": "Parking", "amount": 900, "per": "night", "tax": {"name": "Parking tax", "percent": 5}});
    let extra = admin.post(&format!("{hotel}/extras"), &extra).await.expect(201).json();
    let extra = format!("{hotel}/extras/{}", extra["id"].as_str().unwrap());
    let city_tax = admin.get(&hotel).await.expect(200).json()["taxes"][0]["id"].take();
    assert_eq!(change(&extra, "tax", &[json!({"id": city_tax})]).await["name"], "City tax");
}

/// The parameters in a source file that take a JSON body without the checks of an `input::Input`.
fn unchecked_bodies(source: &str) -> Vec<&str> {
    static BODY: LazyLock<Regex> = LazyLock::new(|| {
        Regex::new(r"\S+: (?:\w+::)*(Json|MergePatch|OptionalJson|Unread|Unchecked)<(?:\w+::)*(\w+)").unwrap()
    });
    let is_checked =
        |body: &Captures<'_>| body[1].starts_with("Un") && ["Creation", "Update"].contains(&&body[2]);
    BODY.captures_iter(source)
        .filter(|body| !is_checked(body))
        .map(|body| body.get(0).unwrap().as_str())
        .collect()
}

#[test]
fn every_body_of_a_service_is_a_checked_type() {
    let (files, mut found) = (sources(&test_support::workspace().join("actors")), Vec::new());
    assert!(!files.is_empty());
    for file in files {
        let source = std::fs::read_to_string(&file).unwrap();
        found.extend(unchecked_bodies(&source).iter().map(|body| format!("{}: {body}", file.display())));
    }
    assert!(found.is_empty(), "use `api_types::Body`:\n{}", found.join("\n"));
}

#[test]
fn an_unchecked_body_is_found() {
    for (source, count) in [
        ("note: Json<NoteCreate>,", 1),
        ("change: edge::MergePatch<NoteUpdate>,", 1),
        ("file: Unread<FileCreate>,", 1),
        ("file: Unread<Creation<FileCreate>>,", 0),
        ("note: Body<NoteCreate>) -> Result<edge::Json<Note>, ApiError> {", 0),
    ] {
        assert_eq!(unchecked_bodies(source).len(), count, "{source}");
    }
}
