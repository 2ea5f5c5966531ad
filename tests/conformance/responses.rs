//! Compares a response with the OpenAPI document: status, media type, and each member of the body with its schema.

use serde_json::Value;
use test_support::Answer;

use crate::conformance::operations::{Operation, resolved};
use crate::conformance::scene::Findings;

/// A value's schema violations, one line each.
fn faults(schema: &Value, value: &Value, at: &str, found: &mut Vec<String>) {
    let schema = resolved(schema);
    let mut fault = |what: String| found.push(format!("{at}: {what}"));
    let allowed = |keyword: &str, fits: &dyn Fn(f64) -> bool| schema[keyword].as_f64().is_none_or(fits);
    if value.is_null() {
        if schema["nullable"] != true {
            fault("null".to_owned());
        }
        return;
    }
    if let Some(by) = schema["discriminator"]["propertyName"].as_str() {
        match schema["discriminator"]["mapping"].get(value[by].as_str().unwrap_or_default()) {
            Some(named) => faults(&serde_json::json!({ "$ref": named }), value, at, found),
            None => fault(format!("{} is no documented `{by}`", value[by])),
        }
        return;
    }
    if schema["enum"]
        .as_array()
        .or(schema["x-extensible-enum"].as_array())
        .is_some_and(|items| !items.contains(value))
    {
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
                    Some(property) => faults(property, member, &format!("{at}/{name}"), found),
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
                faults(&schema["items"], item, &format!("{at}/{index}"), found);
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
pub fn check(operation: &Operation, answer: &Answer, wrong: &mut Findings) {
    let responses = &operation.documented["responses"];
    let of_range = &responses[format!("{}XX", answer.status / 100)];
    let response = resolved(responses.get(answer.status.to_string()).unwrap_or(of_range));
    let media_type = answer.header("content-type").split(';').next().unwrap_or_default();
    let content = &response["content"][media_type];
    let is_documented = content.is_object()
        || (response.is_object() && response["content"].is_null() && answer.bytes.is_empty());
    if wrong.expect(operation, is_documented, &format!("`{media_type}` is not documented"), answer)
        && media_type.ends_with("json")
        && media_type != "application/x-ndjson"
    {
        let mut found = Vec::new();
        faults(&content["schema"], &answer.json(), "", &mut found);
        found.iter().for_each(|fault| wrong.add(operation, format_args!("{}{fault}", answer.status)));
    }
}
