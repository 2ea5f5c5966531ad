//! Compares the OpenAPI document with that of the last release: programs that were written for it must go on working.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::conformance::documents::documents;

/// Who sends a value. Clients may not have to send more, and servers may not send less.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Sender {
    Client,
    Server,
}

/// Finds what breaks clients of the document `old` that call a server with the document `new`.
struct Comparison<'a> {
    old: &'a Value,
    new: &'a Value,
    /// The schemas that were compared: they may be recursive.
    compared: BTreeSet<(String, Sender)>,
    found: BTreeSet<String>,
}

fn breaking_changes(old: &Value, new: &Value) -> Vec<String> {
    let mut comparison = Comparison { old, new, compared: BTreeSet::new(), found: BTreeSet::new() };
    for (path, methods) in old["paths"].as_object().unwrap() {
        for (method, operation) in methods.as_object().unwrap() {
            comparison.operation(operation, &new["paths"][path][method]);
        }
    }
    comparison.scopes();
    comparison.found.into_iter().collect()
}

/// Finds the problem types that are gone or have another status. Each line of a table begins like `404 not-found:`.
fn lost_problem_types<'a>(old: &'a str, new: &'a str) -> Vec<&'a str> {
    let types = |table: &'a str| table.lines().filter_map(|line| Some(line.split_once(':')?.0));
    types(old).filter(|kind| !types(new).any(|now| now == *kind)).collect()
}

/// The scopes of a token that satisfies a security requirement, each with its scheme.
fn rights(requirement: &Value) -> BTreeSet<String> {
    let mut rights = BTreeSet::new();
    for (scheme, scopes) in requirement.as_object().unwrap() {
        rights.insert(scheme.clone());
        rights.extend(scopes.as_array().unwrap().iter().map(|scope| scope.as_str().unwrap().to_owned()));
    }
    rights
}

impl Comparison<'_> {
    fn report(&mut self, breaks: bool, at: &str, what: &str) {
        if breaks {
            self.found.insert(format!("{at}: {what}"));
        }
    }

    /// Clients ask for their scopes by name.
    fn scopes(&mut self) {
        const FLOWS: &str = "/components/securitySchemes/oauth2/flows";
        let (old, new) = (self.old.pointer(FLOWS).unwrap(), self.new.pointer(FLOWS).unwrap());
        for (name, flow) in old.as_object().unwrap() {
            for scope in flow["scopes"].as_object().unwrap().keys() {
                self.report(new[name]["scopes"][scope].is_null(), scope, "the scope was removed");
            }
        }
    }

    /// Each caller that was admitted still is. An operation without requirements admits everybody.
    fn security(&mut self, name: &str, old: &Value, new: &Value) {
        let alternatives = |security: &Value| match security.as_array().filter(|all| !all.is_empty()) {
            Some(all) => all.iter().map(rights).collect(),
            None => vec![BTreeSet::new()],
        };
        let needed = alternatives(new);
        for held in alternatives(old) {
            let is_admitted = needed.iter().any(|needed| needed.is_subset(&held));
            self.report(!is_admitted, name, &format!("refuses callers with {held:?}"));
        }
    }

    fn operation(&mut self, old: &Value, new: &Value) {
        let name = old["operationId"].as_str().unwrap();
        if new["operationId"] != name {
            return self.report(true, name, "was removed or renamed");
        }
        self.security(name, &old["security"], &new["security"]);
        self.parameters(name, &old["parameters"], &new["parameters"]);
        let (old_body, new_body) = (&old["requestBody"], &new["requestBody"]);
        self.report(new_body["required"] == true && old_body["required"] != true, name, "requires a body");
        self.contents(name, &old_body["content"], &new_body["content"], Sender::Client);
        // Clients handle any error.
        for (status, response) in old["responses"].as_object().unwrap() {
            if status.starts_with('2') {
                let now = &new["responses"][status];
                self.report(now.is_null(), name, &format!("does not return {status} any more"));
                self.contents(name, &response["content"], &now["content"], Sender::Server);
            }
        }
    }

    fn parameters(&mut self, name: &str, old: &Value, new: &Value) {
        let of = |parameters: &Value| parameters.as_array().cloned().unwrap_or_default();
        let find = |parameters: &Value, like: &Value| {
            let same = |other: &Value| other["name"] == like["name"] && other["in"] == like["in"];
            of(parameters).into_iter().find(same).unwrap_or_default()
        };
        for parameter in of(new).iter().filter(|parameter| parameter["required"] == true) {
            let breaks = find(old, parameter)["required"] != true;
            self.report(breaks, name, &format!("requires the parameter {}", parameter["name"]));
        }
        for parameter in of(old) {
            let now = find(new, &parameter);
            let at = format!("{name} {}", parameter["name"]);
            // Unknown parameters are refused.
            self.report(now.is_null(), &at, "was removed");
            self.schema(&at, &parameter["schema"], &now["schema"], Sender::Client);
        }
    }

    fn contents(&mut self, name: &str, old: &Value, new: &Value, sender: Sender) {
        for (media_type, content) in old.as_object().into_iter().flatten() {
            let now = &new[media_type];
            self.report(now.is_null(), name, &format!("{media_type} was removed"));
            self.schema(name, &content["schema"], &now["schema"], sender);
        }
    }

    fn schema(&mut self, at: &str, old: &Value, new: &Value, sender: Sender) {
        if new.is_null() {
            // Reported by the caller.
            return;
        }
        let name = old["$ref"].as_str().and_then(|name| name.rsplit('/').next());
        if name.is_some_and(|name| !self.compared.insert((name.to_owned(), sender))) {
            return;
        }
        let at = name.unwrap_or(at);
        let (old, new) = (resolved(self.old, old), resolved(self.new, new));
        let by_client = sender == Sender::Client;
        for keyword in ["type", "format"] {
            let what = format!("{keyword} was {}, and is {}", old[keyword], new[keyword]);
            self.report(old[keyword] != new[keyword], at, &what);
        }
        // What was sent until now must be accepted; what is sent from now on must be known.
        let (sent, known) = if by_client { (old, new) } else { (new, old) };
        let what = if by_client { "refuses null" } else { "may be null" };
        self.report(sent["nullable"] == true && known["nullable"] != true, at, what);
        // An open enum may get new values in responses. In requests, the server accepts only those that it lists.
        let values = |schema: &Value| {
            let open = schema["x-extensible-enum"].as_array().filter(|_| by_client);
            schema["enum"].as_array().or(open).cloned().unwrap_or_default()
        };
        let (sent, known) = (values(sent), values(known));
        let unknown = sent.is_empty() || sent.iter().any(|value| !known.contains(value));
        let what = if by_client { "refuses values that it accepted" } else { "has new values" };
        self.report(!known.is_empty() && unknown, at, what);
        if by_client && sent.is_empty() {
            self.bounds(at, old, new);
        }
        self.members(at, old, new, sender);
        self.variants(at, old, new, sender);
        self.schema(&format!("{at}[]"), &old["items"], &new["items"], sender);
    }

    /// The variants of a union, such as the event types. There may be new ones.
    fn variants(&mut self, at: &str, old: &Value, new: &Value, sender: Sender) {
        for (name, target) in old["discriminator"]["mapping"].as_object().into_iter().flatten() {
            match &new["discriminator"]["mapping"][name] {
                Value::Null => self.report(true, at, &format!("the type {name} was removed")),
                now => self.schema(at, &json!({ "$ref": target }), &json!({ "$ref": now }), sender),
            }
        }
    }

    /// Bounds of what clients send can only become wider.
    fn bounds(&mut self, at: &str, old: &Value, new: &Value) {
        let pattern = &new["pattern"];
        self.report(
            !pattern.is_null() && *pattern != old["pattern"],
            at,
            &format!("the pattern is {pattern}"),
        );
        for (keyword, sign) in [
            ("maximum", 1.0),
            ("maxLength", 1.0),
            ("maxItems", 1.0),
            ("minimum", -1.0),
            ("minLength", -1.0),
            ("minItems", -1.0),
        ] {
            let bound = |schema: &Value| schema[keyword].as_f64().map_or(f64::INFINITY, |bound| bound * sign);
            self.report(bound(new) < bound(old), at, &format!("{keyword} is {}", new[keyword]));
        }
    }

    fn members(&mut self, at: &str, old: &Value, new: &Value, sender: Sender) {
        let required = |schema: &Value| schema["required"].as_array().cloned().unwrap_or_default();
        let (more, less, what) = match sender {
            Sender::Client => (required(new), required(old), "is required"),
            Sender::Server => (required(old), required(new), "may be absent"),
        };
        for name in more.iter().filter(|name| !less.contains(name)) {
            self.report(true, at, &format!("{name} {what}"));
        }
        for (name, member) in old["properties"].as_object().into_iter().flatten() {
            let now = &new["properties"][name];
            let at = format!("{at}.{name}");
            self.report(now.is_null(), &at, "was removed");
            self.schema(&at, member, now, sender);
        }
    }
}

fn current() -> Value {
    let (_, text) = documents().into_iter().find(|(name, _)| name == "auberge.json").unwrap();
    serde_json::from_str(&text).unwrap()
}

fn read(path: &str) -> String {
    std::fs::read_to_string(test_support::workspace().join(path)).unwrap()
}

#[test]
fn the_version_of_the_documents_is_that_of_the_paths() {
    let document = current();
    let prefix = format!("/v{}/", document["info"]["version"].as_str().unwrap());
    for path in document["paths"].as_object().unwrap().keys() {
        // OAuth's specifications have no versions in paths.
        let starts = [&prefix, "/oauth/", "/.well-known/"];
        assert!(starts.iter().any(|start| path.starts_with(start)), "{path}");
    }
}

#[test]
fn the_api_only_grows() {
    let released = serde_json::from_str(&read("openapi/released/auberge.json")).unwrap();
    let mut found = breaking_changes(&released, &current());
    let (old, new) = (read("openapi/released/problems.txt"), read("tests/goldens/problems.txt"));
    found.extend(
        lost_problem_types(&old, &new).iter().map(|kind| format!("{kind}: the problem type is gone")),
    );
    assert!(
        found.is_empty(),
        "these changes break clients of the last release (docs/internals/extending.md, \"Change the REST API\"):\n{}",
        found.join("\n")
    );
}

#[test]
fn a_problem_type_keeps_its_name_and_status() {
    let old = "404 not-found: Not found\n409 sold-out: Sold out\n409 taken: Taken";
    let new = "400 new: New\n404 not-found: Another title\n422 sold-out: Sold out";
    assert_eq!(lost_problem_types(old, new), ["409 sold-out", "409 taken"]);
}

#[test]
fn a_scope_stays() {
    let old = current();
    let mut new = old.clone();
    let flow = &mut new["components"]["securitySchemes"]["oauth2"]["flows"]["clientCredentials"];
    flow["scopes"].as_object_mut().unwrap().remove("folio:write");
    assert_eq!(breaking_changes(&old, &new), ["folio:write: the scope was removed"]);

    let mut new = old.clone();
    let security = &mut new["paths"]["/v1/reservations/{reservation_id}/folio/lines"]["post"]["security"];
    security.as_array_mut().unwrap().retain(|one| one["oauth2"] != json!(["folio:write"]));
    let expected = r#"createFolioLine: refuses callers with {"folio:write", "oauth2"}"#;
    assert_eq!(breaking_changes(&old, &new), [expected]);
}

#[test]
fn breaking_changes_are_found_and_additions_are_not() {
    let old = current();
    let changed = |edit: &dyn Fn(&mut Value, &mut Value)| {
        let mut new = old.clone();
        let mut schemas = new["components"]["schemas"].take();
        edit(&mut schemas, &mut new["paths"]["/v1/reservations"]);
        new["components"]["schemas"] = schemas;
        breaking_changes(&old, &new)
    };
    let additions = changed(&|schemas, path| {
        schemas["Reservation"]["properties"]["new"] = json!({ "type": "string" });
        schemas["ReservationCreate"]["properties"]["new"] = json!({ "type": "string" });
        schemas["ReservationCreate"]["properties"]["reference"]["maxLength"] = json!(200);
        schemas["ReservationStatus"]["x-extensible-enum"].as_array_mut().unwrap().push(json!("new"));
        path["post"]["responses"]["418"] = json!({ "description": "A teapot" });
        path["post"]["requestBody"]["content"]["text/plain"] = json!({ "schema": { "type": "string" } });
        schemas["Event"]["discriminator"]["mapping"]["new.created"] = json!("#/components/schemas/Money");
        path["put"] = json!({ "operationId": "new" });
    });
    assert_eq!(additions, Vec::<String>::new());

    /// Edits the schemas and a path.
    type Edit<'a> = &'a dyn Fn(&mut Value, &mut Value);
    let edits: [(&str, Edit<'_>); 12] = [
        ("Event: the type stay.checked_in was removed", &|schemas, _| {
            schemas["Event"]["discriminator"]["mapping"].as_object_mut().unwrap().remove("stay.checked_in");
        }),
        ("EventStay.reservation_id: was removed", &|schemas, _| {
            schemas["EventStay"]["properties"].as_object_mut().unwrap().remove("reservation_id");
        }),
        ("ReservationStatus: refuses values that it accepted", &|schemas, _| {
            schemas["ReservationStatus"]["x-extensible-enum"].as_array_mut().unwrap().pop();
        }),
        ("Weekday: has new values", &|schemas, _| {
            schemas["Weekday"]["enum"].as_array_mut().unwrap().push(json!("new"));
        }),
        ("createReservation: was removed or renamed", &|_, path| path["post"] = Value::Null),
        ("createReservation: application/json was removed", &|_, path| {
            path["post"]["requestBody"]["content"] = json!({});
        }),
        ("listReservations: requires the parameter \"new\"", &|_, path| {
            let new = json!({ "name": "new", "in": "query", "required": true, "schema": {} });
            path["get"]["parameters"].as_array_mut().unwrap().push(new);
        }),
        ("ReservationCreate: \"reference\" is required", &|schemas, _| {
            schemas["ReservationCreate"]["required"].as_array_mut().unwrap().push(json!("reference"));
        }),
        ("ReservationCreate.reference: maxLength is 7", &|schemas, _| {
            schemas["ReservationCreate"]["properties"]["reference"]["maxLength"] = json!(7);
        }),
        ("Reservation: \"guests\" may be absent", &|schemas, _| {
            schemas["Reservation"]["required"].as_array_mut().unwrap().retain(|name| name != "guests");
        }),
        ("Money.amount: type was \"integer\", and is \"string\"", &|schemas, _| {
            schemas["Money"]["properties"]["amount"]["type"] = json!("string");
        }),
        ("Reservation.check_in: may be null", &|schemas, _| {
            schemas["Reservation"]["properties"]["check_in"]["nullable"] = json!(true);
        }),
    ];
    for (expected, edit) in edits {
        assert_eq!(changed(edit), [expected]);
    }
}

/// The target of a reference.
fn resolved<'a>(document: &'a Value, value: &'a Value) -> &'a Value {
    value["$ref"].as_str().and_then(|at| document.pointer(at.trim_start_matches('#'))).unwrap_or(value)
}
