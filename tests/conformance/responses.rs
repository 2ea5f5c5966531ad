//! Calls every operation of the OpenAPI document, and compares the responses with it: status, media type, and each member of the
//! body with its schema.

use serde_json::Value;
use test_support::{Answer, Caller};

use crate::conformance::authorization::{Operation, Scene, operations};
use crate::conformance::documents::documents;

/// The target of a reference.
pub fn resolved<'a>(document: &'a Value, value: &'a Value) -> &'a Value {
    match value["$ref"].as_str() {
        Some(at) => document.pointer(at.trim_start_matches('#')).unwrap_or_else(|| panic!("{at} is missing")),
        None => value,
    }
}

/// A value's schema violations, one line each.
fn faults(document: &Value, schema: &Value, value: &Value, at: &str, found: &mut Vec<String>) {
    let schema = resolved(document, schema);
    let mut fault = |what: String| found.push(format!("{at}: {what}"));
    let allowed = |keyword: &str, fits: &dyn Fn(f64) -> bool| schema[keyword].as_f64().is_none_or(fits);
    if value.is_null() {
        if schema["nullable"] != true {
            fault("null".to_owned());
        }
        return;
    }
    if schema["enum"].as_array().is_some_and(|items| !items.contains(value)) {
        fault(format!("{value} is no value of the enumeration"));
    }
    match (schema["type"].as_str(), value) {
        (None, _) | (Some("boolean"), Value::Bool(_)) => {}
        (Some("object"), Value::Object(members)) => {
            for name in schema["required"].as_array().into_iter().flatten().filter_map(Value::as_str) {
                if !members.contains_key(name) {
                    fault(format!("`{name}` is missing"));
                }
            }
            let Some(properties) = schema["properties"].as_object() else { return };
            for (name, member) in members {
                match properties.get(name) {
                    Some(property) => faults(document, property, member, &format!("{at}/{name}"), found),
                    None if schema["additionalProperties"].is_null() => {
                        found.push(format!("{at}: `{name}` is not documented"));
                    }
                    None => {}
                }
            }
        }
        (Some("array"), Value::Array(items)) => {
            let count = items.len() as f64;
            if !allowed("minItems", &|least| count >= least) || !allowed("maxItems", &|most| count <= most) {
                fault(format!("{count} items"));
            }
            for (index, item) in items.iter().enumerate() {
                faults(document, &schema["items"], item, &format!("{at}/{index}"), found);
            }
        }
        (Some("string"), Value::String(text)) => {
            let length = text.chars().count() as f64;
            if !allowed("minLength", &|least| length >= least)
                || !allowed("maxLength", &|most| length <= most)
            {
                fault(format!("{length} characters"));
            }
            let pattern = schema["pattern"].as_str().map(|pattern| regex::Regex::new(pattern).unwrap());
            if pattern.is_some_and(|pattern| !pattern.is_match(text)) {
                fault(format!("`{text}` does not match {}", schema["pattern"]));
            }
        }
        (Some(ty @ ("integer" | "number")), Value::Number(number)) => {
            let value = number.as_f64().unwrap();
            if ty == "integer" && number.is_f64() {
                fault(format!("{number} is no integer"));
            }
            if !allowed("minimum", &|least| value >= least) || !allowed("maximum", &|most| value <= most) {
                fault(format!("{number} is out of bounds"));
            }
            if schema["format"] == "int32" && i32::try_from(value as i64).is_err() {
                fault(format!("{number} is no int32"));
            }
        }
        (Some(ty), _) => fault(format!("not of the type {ty}")),
    }
}

/// Compares a response with its documentation.
fn check(document: &Value, operation: &Operation, answer: &Answer, wrong: &mut Vec<String>) {
    let response = &operation.documented["responses"][answer.status.to_string()];
    if response.is_null() {
        wrong.push(format!("{}: {} is not documented: {}", operation.name, answer.status, answer.text()));
        return;
    }
    let response = resolved(document, response);
    let media_type = answer.header("content-type").split(';').next().unwrap_or_default();
    let Some(contents) = response["content"].as_object() else {
        if !answer.bytes.is_empty() {
            wrong.push(format!("{}: {} has a body", operation.name, answer.status));
        }
        return;
    };
    let Some(content) = contents.get(media_type) else {
        wrong.push(format!("{}: {} as `{media_type}` is not documented", operation.name, answer.status));
        return;
    };
    if media_type.ends_with("json") && media_type != "application/x-ndjson" {
        let mut found = Vec::new();
        faults(document, &content["schema"], &answer.json(), "", &mut found);
        wrong.extend(found.iter().map(|fault| format!("{} {}{fault}", operation.name, answer.status)));
    }
}

#[tokio::test]
async fn every_response_is_as_documented() {
    let (_, text) = documents().into_iter().find(|(name, _)| name == "auberge.json").unwrap();
    let document: Value = serde_json::from_str(&text).unwrap();
    let scene = Scene::set().await;
    let (mut wrong, mut succeeded) = (Vec::new(), 0);
    let mut operations = operations();
    // A stream of events does not end. What deletes comes last.
    operations.retain(|operation| operation.name != "watchCluster");
    operations.sort_by_key(|operation| (operation.method == "DELETE", operation.name == "cancelReservation"));
    let callers: [Caller; 3] =
        [scene.server.anyone(), scene.server.booker().await, scene.server.admin().await];
    for operation in &operations {
        for caller in &callers {
            let answer = scene.ask(caller, operation).await;
            succeeded += usize::from(answer.status < 300);
            check(&document, operation, &answer, &mut wrong);
        }
    }
    assert!(wrong.is_empty(), "{}:\n{}", wrong.len(), wrong.join("\n"));
    assert!(succeeded > 40, "only {succeeded} requests succeeded");
}
