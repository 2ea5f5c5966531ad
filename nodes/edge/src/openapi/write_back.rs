//! Documents that a `PATCH` or `PUT` accepts the body of the `GET` of its path.
//!
//! The request's schema does not list the read-only members, because generators would add them to the types of requests. It only does
//! not forbid them. `readOnly` in the response's schema would make required members optional in some languages.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::SCHEMAS;

/// The depth to which schemas are followed: they may be recursive.
const DEPTH_MAX: usize = 8;
const NOTE: &str =
    "The body of the `GET` can be sent back. Its read-only members must have the values that were read.";

/// Describes the writes that accept read-only members, and allows these in their schemas.
pub(super) fn describe(document: &mut Value) {
    let mut schemas = document["components"]["schemas"].take();
    let mut open = BTreeSet::new();
    for methods in document["paths"].as_object_mut().into_iter().flat_map(|paths| paths.values_mut()) {
        let mut parameters = methods["get"]["parameters"].as_array().into_iter().flatten();
        if parameters.any(|parameter| parameter["in"] == "query" && parameter["required"] == true) {
            continue;
        }
        let read = methods["get"]["responses"]["200"]["content"]["application/json"]["schema"].clone();
        for method in ["patch", "put"] {
            let Some(body) = methods.get_mut(method).and_then(|write| write.get_mut("requestBody")) else {
                continue;
            };
            let written = &body["content"]["application/json"]["schema"];
            if find_open(&schemas, (&read, written), &mut open, 0) {
                let description = format!("{} {NOTE}", body["description"].as_str().unwrap_or_default());
                body["description"] = json!(description.trim_start());
            }
        }
    }
    for name in open {
        if let Some(schema) = schemas[&name].as_object_mut() {
            schema.remove("additionalProperties");
        }
    }
    document["components"]["schemas"] = schemas;
}

/// Collects the names of the request's schemas that lack members of the response's. Returns whether there are any.
fn find_open(
    schemas: &Value,
    (read, written): (&Value, &Value),
    open: &mut BTreeSet<String>,
    depth: usize,
) -> bool {
    let Some((read, written)) = name_of(read).zip(name_of(written)).filter(|_| depth <= DEPTH_MAX) else {
        return false;
    };
    let mut is_open = false;
    for (member, shown) in schemas[read]["properties"].as_object().into_iter().flatten() {
        let accepted = &schemas[written]["properties"][member];
        if accepted.is_null() {
            open.insert(written.to_owned());
        }
        is_open |= accepted.is_null() || find_open(schemas, (shown, accepted), open, depth + 1);
    }
    is_open
}

/// The name of the schema of a value, or of its items.
fn name_of(schema: &Value) -> Option<&str> {
    schema.get("items").unwrap_or(schema)["$ref"].as_str()?.strip_prefix(SCHEMAS)
}
