//! The conventions of the API, for every operation: first as the document states them, then on a server, with its examples.

use contracts::scope;
use serde_json::Value;
use test_support::{Answer, Caller};

use crate::conformance::operations::{Operation, operations};
use crate::conformance::responses;
use crate::conformance::scene::{Example, Findings, Scene, Sender};

#[test]
fn the_document_states_the_conventions() {
    let mut found = Findings::default();
    for operation in &operations() {
        let takes = |name| operation.parameter(name).is_some();
        let mut require = |holds: bool, rule: &str| {
            if !holds {
                found.add(operation, rule);
            }
        };
        let (reply, is_secret) =
            (&operation.reply()["properties"], operation.documented["x-secret-reply"] == true);
        let status = operation.success().map_or("", |(status, _)| status);
        if operation.method == "POST" {
            require(
                takes("Idempotency-Key") != is_secret,
                "takes Idempotency-Key, or declares a secret reply",
            );
            require(
                is_secret || reply["client_secret"].is_null(),
                "a reply with a secret is an `edge::Secret`",
            );
        }
        if !operation.method.is_safe() && matches!(status, "200" | "2XX") && operation.has_etag() {
            require(takes("If-Match"), "a write whose reply has a version takes If-Match");
        }
        let is_table = ["from", "to"]
            .iter()
            .all(|name| operation.parameter(name).is_some_and(|one| one["required"] == true));
        if operation.method == "GET" && reply["items"].is_object() && !is_table {
            require(
                takes("limit") && takes("cursor") && reply["next_cursor"].is_object(),
                "a list has limit, cursor and next_cursor",
            );
        }
        // The reply to a registration is the same for known and unknown addresses.
        if status == "201" && operation.name != "registerUser" {
            let has_id = [
                "id",
                "number",
                "line_number",
                "entry_number",
                "sale_number",
                "code",
                "email",
                "client_id",
                "hotel_id",
            ]
            .iter()
            .any(|name| reply[name].is_object());
            require(has_id, "what is created is returned with its id");
        }
        let creates = ["create", "add", "invite"].iter().any(|verb| operation.name.starts_with(verb));
        require(!creates || status != "204", "what is created is returned");
    }
    found.assert_none();
}

#[test]
fn the_lists_that_a_copy_needs_take_updated_since() {
    let all = operations();
    for name in [
        "listBlocks",
        "listCompanies",
        "listGuests",
        "listHotelReservations",
        "listHotels",
        "listInvoices",
        "listPayments",
        "listReservations",
        "listRooms",
        "listSales",
    ] {
        let list = all.iter().find(|one| one.name == name).unwrap_or_else(|| panic!("no operation {name}"));
        assert!(list.parameter("updated_since").is_some(), "{name}");
    }
}

/// Each example is sent with each of the narrowest scopes of its operation.
async fn examples_succeed_and_follow_the_conventions(is_chosen: fn(&Operation) -> bool) {
    let (mut scene, mut found) = (Scene::set().await, Findings::default());
    let staff = scene.server.new_client(&scope::of_administrators().join(" "), &["*"]).await;
    // `OPERATIONS="checkIn checkOut"` runs only these.
    let named = std::env::var("OPERATIONS").ok();
    let is_chosen = |one: &Operation| {
        is_chosen(one) && named.as_ref().is_none_or(|all| all.split(' ').any(|name| name == one.name))
    };
    // A stream of events does not end.
    for operation in operations().iter().filter(|one| is_chosen(one) && one.name != "watchCluster") {
        let scopes = operation.narrowest_scopes();
        for nth in 0..scopes.len().max(1) {
            let example = match scene.arrange(operation).await {
                Ok(example) => example,
                Err(why) => {
                    found.add(operation, why);
                    break;
                }
            };
            // Staff has not made the objects, so that only its scope lets it reach them.
            let is_own = |scope: &&str| {
                example.step.by != Sender::Staff || (scope.ends_with(":write") && !scope::is_of_staff(scope))
            };
            let caller = match scopes.get(nth).copied() {
                Some(scope) if !is_own(&scope) => {
                    let all: Vec<_> = [scope].into_iter().chain(operation.second_scope()).collect();
                    scene.server.with_scope(&staff, &all.join(" ")).await
                }
                Some(scope) if example.step.by != Sender::Person => {
                    scene.server.admin_with_scope(scope).await
                }
                None if example.step.by == Sender::Staff => scene.server.anyone(),
                _ => scene.sender(&example.step).await,
            };
            let reader = scene.sender(&example.step).await;
            let Some(answer) = send(&example, &caller, &reader, &mut found).await else { break };
            if operation.name == "registerUser" {
                // Only its owner can read the new account.
                let owner = scene.sender(&scene.step("getMe")).await;
                read_location(operation, &answer, &owner, &mut found).await;
            } else {
                read_location(operation, &answer, &reader, &mut found).await;
            }
            if example.step.by != Sender::Staff {
                break;
            }
        }
    }
    found.assert_none();
    scene.server.assert_invariants().await;
}

#[tokio::test]
async fn examples_of_reservations_succeed_and_follow_the_conventions() {
    examples_succeed_and_follow_the_conventions(|one| one.path.starts_with("/v1/reservations")).await;
}

#[tokio::test]
async fn all_other_examples_succeed_and_follow_the_conventions() {
    examples_succeed_and_follow_the_conventions(|one| !one.path.starts_with("/v1/reservations")).await;
}

/// Reads what an operation has created or begun. The `Location` of a redirect is not ours.
async fn read_location(operation: &Operation, answer: &Answer, reader: &Caller, found: &mut Findings) {
    let location = answer.header("location");
    if answer.status < 300 && !location.is_empty() {
        let read = reader.get(location).await;
        found.expect(operation, read.status == 200, &format!("GET of its Location {location}"), &read);
    }
}

/// The response, or `None` if the example does not succeed. `reader` may read the objects on its path.
async fn send(example: &Example, caller: &Caller, reader: &Caller, found: &mut Findings) -> Option<Answer> {
    let operation = &example.operation;
    if let Some(why) = &example.step.impossible {
        let answer = example.request(caller).await;
        responses::check(operation, &answer, found);
        found.expect(
            operation,
            example.step.status.map_or([404, 409].contains(&answer.status), |status| answer.status == status),
            why,
            &answer,
        );
        return None;
    }
    let before = versions(example, reader).await;
    if !operation.method.is_safe() {
        let stale = example.request(caller).if_match("\"999999\"").await;
        // The endpoints of OAuth report all problems in their own way.
        let is_refused =
            stale.status == 412 || (operation.path.starts_with("/oauth/") && stale.status == 400);
        found.expect(operation, is_refused, "with a stale If-Match", &stale).then_some(())?;
    }
    if operation.documented["x-secret-reply"] == true {
        let keyed = example.request(caller).key("k").await;
        found.expect(operation, keyed.status == 400, "a secret with Idempotency-Key", &keyed);
    }
    let (takes_key, takes_version) =
        (operation.parameter("Idempotency-Key").is_some(), operation.parameter("If-Match").is_some());
    let key = format!("{:x}", protocol::codec::hash128(&[&token::random_bytes()]));
    let request = || {
        let request = if takes_key { example.request(caller).key(&key) } else { example.request(caller) };
        match before.last().and_then(Option::as_ref).filter(|_| takes_version) {
            Some(version) => request.if_match(version),
            None => request,
        }
    };
    let first = request().await;
    responses::check(operation, &first, found);
    found.expect(operation, first.status < 400, "the example", &first).then_some(())?;
    if !operation.method.is_safe() && !takes_version {
        let is_unchanged = versions(example, reader).await == before;
        found.expect(operation, is_unchanged, "changes a version, and takes no If-Match", &first);
    }
    if takes_key {
        let second = request().await;
        let is_replayed = example.step.reads || second.header("idempotency-replayed") == "true";
        found.expect(
            operation,
            is_replayed && identity(&second) == identity(&first),
            "with the same key again",
            &second,
        );
    }
    if operation.parameter("cursor").is_some() {
        pages(example, caller, &first, found).await;
    }
    Some(first)
}

/// The versions of the resources on the path of an example, the outermost first; `None` for one that does not exist.
async fn versions(example: &Example, reader: &Caller) -> Vec<Option<String>> {
    let (template, mut found) = (example.operation.path, Vec::new());
    let is_on_path = |one: &Operation| {
        template.strip_prefix(one.path).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    };
    for resource in operations().iter().filter(|one| one.method == "GET" && one.has_etag() && is_on_path(one))
    {
        let segments = example.path.split(['/', '?']).take(resource.path.split('/').count());
        let answer = reader.get(&segments.collect::<Vec<_>>().join("/")).await;
        found.push((answer.status == 200).then(|| answer.header("etag").to_owned()));
    }
    found
}

/// The parts of a reply that a retry must repeat. Others, such as the status of a payment, may have moved on.
fn identity(answer: &Answer) -> (u16, &str, Value, Value) {
    let mut body: Value = serde_json::from_slice(&answer.bytes).unwrap_or_default();
    let mut member = |name| body.get_mut(name).map(Value::take).unwrap_or_default();
    (answer.status, answer.header("location"), member("id"), member("number"))
}

/// Reads the beginning of a list item by item.
async fn pages(example: &Example, caller: &Caller, whole: &Answer, found: &mut Findings) {
    let expected = whole.json()["items"].as_array().unwrap().len().min(3);
    let (mut query, mut items) = ("limit=1".to_owned(), Vec::new());
    while items.len() < expected {
        let answer = example.head(caller, &query).await;
        let page = answer.json();
        let new = page["items"].as_array().cloned().unwrap_or_default();
        let is_page = answer.status == 200 && new.len() <= 1 && !new.iter().any(|item| items.contains(item));
        items.extend(new);
        let next = page["next_cursor"].as_str();
        // Rows of the outbox go away by themselves.
        if next.is_none() && example.operation.name == "listOutbox" {
            return;
        }
        if !found.expect(
            &example.operation,
            is_page && (next.is_some() || items.len() == expected),
            "a page of one item",
            &answer,
        ) {
            return;
        }
        query = format!("limit=1&cursor={}", next.unwrap_or_default());
    }
}
