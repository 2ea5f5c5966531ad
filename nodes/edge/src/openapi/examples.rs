//! Examples of requests and responses, composed of the examples of their members.

use serde_json::{Map, Value, json};

use super::SCHEMAS;
use super::dictionary::DataDictionary;

/// The depth to which schemas are followed: they may be recursive.
const DEPTH_MAX: usize = 12;

/// Adds an example to each request and each successful response of an operation, unless it has one.
pub(super) fn add(operation: &mut Value, schemas: &Value, dictionary: &DataDictionary) {
    let examples = Examples { schemas, dictionary };
    let name = operation["operationId"].as_str().unwrap_or_default().to_owned();
    if let Some(content) = operation.get_mut("requestBody").map(|body| &mut body["content"]) {
        examples.contents(content, &format!("{name}.request"));
    }
    for (status, response) in operation["responses"].as_object_mut().into_iter().flatten() {
        if status.starts_with('2') && response.get("content").is_some() {
            examples.contents(&mut response["content"], &name);
        }
    }
}

struct Examples<'a> {
    schemas: &'a Value,
    dictionary: &'a DataDictionary,
}

impl Examples<'_> {
    fn contents(&self, contents: &mut Value, name: &str) {
        for (media_type, content) in contents.as_object_mut().into_iter().flatten() {
            if content.get("example").is_some() || content["schema"]["format"] == "binary" {
                continue;
            }
            let mut example = self.value(&content["schema"], 0);
            if let Some(more) = self.dictionary.example(name) {
                self.extend(&content["schema"], &mut example, more, 0);
            }
            // Other texts have no members, from which an example could be composed.
            if media_type.contains("json") || media_type.contains("form") || example != json!("text") {
                content["example"] = example;
            }
        }
    }

    fn resolve<'b>(&'b self, schema: &'b Value) -> (&'b str, &'b Value) {
        match schema["$ref"].as_str().and_then(|at| at.strip_prefix(SCHEMAS)) {
            Some(name) => (name, &self.schemas[name]),
            None => ("", schema),
        }
    }

    fn value(&self, schema: &Value, depth: usize) -> Value {
        let (name, schema) = self.resolve(schema);
        if let Some(example) = schema.get("example") {
            return example.clone();
        }
        if let Some(first) = schema["oneOf"].get(0) {
            return self.value(first, depth + 1);
        }
        if let Some(first) = schema["enum"].get(0).or_else(|| schema["x-extensible-enum"].get(0)) {
            return first.clone();
        }
        match schema["type"].as_str() {
            _ if depth > DEPTH_MAX => Value::Null,
            Some("object") => {
                let required = schema["required"].as_array().into_iter().flatten().filter_map(Value::as_str);
                let members = required
                    .map(|member| (member.to_owned(), self.value(&schema["properties"][member], depth + 1)));
                let mut example = members.collect::<Map<_, _>>().into();
                if let Some(more) = self.dictionary.example(name) {
                    self.extend(schema, &mut example, more, depth);
                }
                example
            }
            Some("array") => {
                let count = schema["minItems"].as_u64().unwrap_or(1).max(1);
                (0..count).map(|_| self.value(&schema["items"], depth + 1)).collect()
            }
            Some("integer" | "number") => {
                schema.get("default").or(schema.get("minimum")).cloned().unwrap_or(json!(1))
            }
            Some("boolean") => schema.get("default").cloned().unwrap_or(json!(false)),
            _ => match schema["format"].as_str() {
                Some("date") => json!("2027-06-01"),
                Some("date-time") => json!("2027-05-20T09:30:00Z"),
                _ => json!("text"),
            },
        }
    }

    /// Adds members to an example: `true` stands for the example of that member.
    fn extend(&self, schema: &Value, example: &mut Value, more: &Map<String, Value>, depth: usize) {
        let (_, schema) = self.resolve(schema);
        for (member, value) in more {
            let property = &schema["properties"][member];
            let (_, resolved) = self.resolve(property);
            let value = match value {
                Value::Bool(true) if resolved["type"] != "boolean" => self.value(property, depth + 1),
                Value::Object(inner) if resolved["properties"].is_object() => {
                    let mut nested =
                        example.get(member).cloned().unwrap_or_else(|| self.value(property, depth + 1));
                    self.extend(property, &mut nested, inner, depth + 1);
                    nested
                }
                value => value.clone(),
            };
            example[member] = value;
        }
    }
}
