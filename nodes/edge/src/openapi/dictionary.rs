//! The data dictionary: formats, bounds and examples of members by name.

use std::sync::Arc;

use serde_json::{Map, Value};

/// The documentation of a member wherever it occurs, in addition to its Rust type: one entry for `hotel_id` gives its
/// pattern and an example to all schemas and parameters of that name.
///
/// The value has five objects. `info` describes the API. `enums.closed` names the enums that can never get another value; all
/// others are open in responses. `members` has schemas by name, or by `Schema.name` where a name has another meaning;
/// `like` names another entry that applies, too. `related` lists, for a schema, the others to which its entries apply after their own.
/// `examples` has what the examples of a schema or of an operation contain beside the required members; a member `true` is
/// included with its own example.
///
/// The bounds of request fields come from the types, which enforce them.
#[derive(Debug, Clone, Default)]
pub struct DataDictionary(Arc<Value>);

impl DataDictionary {
    /// A dictionary of this content.
    pub fn new(content: Value) -> Self {
        Self(Arc::new(content))
    }

    /// Copies the dictionary's `info` into `info`. `url` is the server's URL.
    pub(super) fn describe(&self, info: &mut Value, url: Option<&str>) {
        for (name, value) in self.0["info"].as_object().into_iter().flatten() {
            info[name] = value.clone();
        }
        if let (Some(contact), Some(url)) = (info.get_mut("contact"), url) {
            contact["url"] = url.into();
        }
    }

    /// Completes the schema of a member. `sent` is whether clients send it.
    pub(super) fn complete(&self, owner: &str, name: &str, schema: &mut Value, sent: bool) {
        // A constant needs no further description.
        if schema["enum"].as_array().is_some_and(|values| values.len() == 1) {
            return;
        }
        let members = &self.0["members"];
        let mut related = self.0["related"].as_object().into_iter().flatten();
        let relative =
            related.find(|(_, others)| lists(others, owner)).map(|(schema, _)| format!("{schema}.{name}"));
        for key in [Some(format!("{owner}.{name}")), relative, Some(name.to_owned())].into_iter().flatten() {
            let entry = &members[key];
            let like = entry["like"].as_str().map(|other| &members[other]);
            for entry in [Some(entry), like].into_iter().flatten().filter_map(Value::as_object) {
                if let Some(schema) = schema.as_object_mut() {
                    add(schema, entry, sent);
                }
            }
        }
    }

    /// Whether an enum can never get another value.
    pub(super) fn is_closed(&self, name: &str) -> bool {
        lists(&self.0["enums"]["closed"], name)
    }

    /// The optional members in the example of a schema or an operation.
    pub(super) fn example(&self, name: &str) -> Option<&Map<String, Value>> {
        self.0["examples"][name].as_object()
    }
}

fn lists(names: &Value, name: &str) -> bool {
    names.as_array().is_some_and(|names| names.iter().any(|listed| listed == name))
}

/// Adds the keywords of `entry` that fit the type of `schema`.
fn add(schema: &mut Map<String, Value>, entry: &Map<String, Value>, sent: bool) {
    let Some(ty) = schema.get("type").and_then(Value::as_str).map(str::to_owned) else { return };
    for (keyword, value) in entry {
        let (fits, is_bound) = match keyword.as_str() {
            "pattern" | "format" => (ty == "string", false),
            "minLength" | "maxLength" => (ty == "string", true),
            "minimum" | "maximum" => (ty == "integer" || ty == "number", true),
            "minItems" | "maxItems" => (ty == "array", true),
            "example" => (is_of_type(value, &ty), false),
            "like" => continue,
            "items" => {
                if let (Some(items), Some(entry)) =
                    (schema.get_mut("items").and_then(Value::as_object_mut), value.as_object())
                {
                    add(items, entry, sent);
                }
                continue;
            }
            _ => (true, false),
        };
        // A response can have an empty text where the same type refuses one in requests.
        let overrides = keyword == "minLength" && *value == 0;
        if fits && !(is_bound && sent) && (overrides || !schema.contains_key(keyword)) {
            schema.insert(keyword.clone(), value.clone());
        }
    }
}

fn is_of_type(value: &Value, ty: &str) -> bool {
    match value {
        Value::String(_) => ty == "string",
        Value::Number(number) => ty == "number" || (ty == "integer" && !number.is_f64()),
        Value::Bool(_) => ty == "boolean",
        Value::Array(_) => ty == "array",
        Value::Object(_) => ty == "object",
        Value::Null => false,
    }
}
