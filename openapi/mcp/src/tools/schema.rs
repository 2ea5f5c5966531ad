//! Schemas as clients need them. Those of `schemars` are exact; not all clients understand `null` types and the formats of Rust's
//! numbers, and each word is read by the assistant again and again.

use std::sync::Arc;

use rmcp::model::JsonObject;
use serde_json::Value;

/// A schema without redundant parts: optional members are absent and not `null`, and numbers have bounds instead of formats.
pub(super) fn tidy(schema: &JsonObject) -> Arc<JsonObject> {
    let mut schema = schema.clone();
    schema.remove("$schema");
    tidy_object(&mut schema);
    Arc::new(schema)
}

fn tidy_object(schema: &mut JsonObject) {
    if let Some(Value::Array(types)) = schema.get("type")
        && let [only, null] = &types[..]
        && null == "null"
    {
        let only = only.clone();
        schema.insert("type".to_owned(), only);
        if let Some(Value::Array(values)) = schema.get_mut("enum") {
            values.retain(|value| !value.is_null());
        }
    }
    if let Some(Value::Array(choices)) = schema.get("anyOf")
        && let [Value::Object(only), null] = &choices[..]
        && null["type"] == "null"
    {
        let only = only.clone();
        schema.remove("anyOf");
        schema.extend(only);
    }
    let of_number = |format: &str| format.starts_with("uint") || format == "double";
    if schema.get("format").and_then(Value::as_str).is_some_and(of_number) {
        schema.remove("format");
    }
    if let Some(Value::String(text)) = schema.get_mut("description") {
        *text = text.replace('\n', " ");
    }
    for value in schema.values_mut() {
        tidy_value(value);
    }
}

fn tidy_value(value: &mut Value) {
    match value {
        Value::Object(schema) => tidy_object(schema),
        Value::Array(items) => items.iter_mut().for_each(tidy_value),
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn optional_members_are_absent_and_not_null() {
        let schema = json!({
            "$schema": "https://json-schema.org/draft/2020-12/schema",
            "properties": {
                "rooms": { "type": ["integer", "null"], "format": "uint16", "minimum": 1, "description": "How\nmany." },
                "sort": { "anyOf": [{ "$ref": "#/$defs/Sort" }, { "type": "null" }] },
                "unit": { "type": ["string", "null"], "enum": ["km", null] },
                "day": { "type": "string", "format": "date" },
            },
        });
        let expected = json!({
            "properties": {
                "rooms": { "type": "integer", "minimum": 1, "description": "How many." },
                "sort": { "$ref": "#/$defs/Sort" },
                "unit": { "type": "string", "enum": ["km"] },
                "day": { "type": "string", "format": "date" },
            },
        });
        assert_eq!(json!(*tidy(schema.as_object().unwrap())), expected);
    }
}
