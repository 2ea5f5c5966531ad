//! Corrections of schemas. Generators understand plain references and the formats `int32` and `int64`; poem-openapi writes
//! described references and the names of Rust types.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Map, Value, json};

use super::SCHEMAS;
use super::dictionary::DataDictionary;

/// The greatest integer that every JSON parser reads exactly (RFC 8259, 6).
const EXACT_MAX: i64 = (1 << 53) - 1;
/// The length of a value of an open enum. It does not depend on today's values, so that later ones fit.
const ENUM_CHARS_MAX: usize = 64;

/// Who sends the values of a schema.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Use {
    /// Clients, as JSON: validated against the type's own bounds. Unknown members are refused, except by OAuth.
    request: bool,
    oauth: bool,
    /// Clients, as a form of OAuth: unknown members are ignored.
    form: bool,
    response: bool,
}

/// Corrects the schemas of a document.
pub(super) fn correct(document: &mut Value, dictionary: &DataDictionary) {
    let uses = uses(document);
    let Some(schemas) = document["components"]["schemas"].as_object_mut() else { return };
    let mut nullable = BTreeSet::new();
    for (name, schema) in schemas.iter_mut() {
        let used = uses.get(name).copied().unwrap_or_default();
        let Some(schema) = schema.as_object_mut() else { continue };
        // The name says the same.
        schema.remove("title");
        if used.response && !dictionary.is_closed(name) {
            open_enum(schema);
        }
        nullable.extend(members(name, schema, used, dictionary));
        if used == (Use { request: true, ..Use::default() }) && schema.contains_key("properties") {
            schema.entry("additionalProperties").or_insert(json!(false));
        }
    }
    // A reference cannot be nullable, so that the schema it names must be.
    for name in &nullable {
        let mut schema = schemas[name].clone();
        schema["nullable"] = json!(true);
        schemas.insert(format!("{name}OrNull"), schema);
    }
    // An object that only occurs in that form would stay behind unused.
    let uses = self::uses(document);
    if let Some(schemas) = document["components"]["schemas"].as_object_mut() {
        schemas.retain(|name, schema| {
            !nullable.contains(name) || uses.contains_key(name) || schema.get("properties").is_none()
        });
    }
}

/// Makes an enum a plain string that lists its values: generated clients refuse a whole response if an `enum` lacks one value.
/// Requests are still validated against the Rust type, which refuses other values.
fn open_enum(schema: &mut Map<String, Value>) {
    let Some(Value::Array(values)) = schema.remove("enum") else { return };
    let known: Vec<_> = values.iter().filter_map(Value::as_str).map(|value| format!("`{value}`")).collect();
    let description = schema.get("description").and_then(Value::as_str).unwrap_or_default();
    let description = format!("{description}\n\nKnown values: {}. More may be added.", known.join(", "));
    schema.insert("description".to_owned(), json!(description.trim_start()));
    schema.insert("maxLength".to_owned(), json!(ENUM_CHARS_MAX));
    schema.insert("x-extensible-enum".to_owned(), values.into());
}

/// Corrects the members of an object. Returns the schemas whose nullable form they refer to.
fn members(
    name: &str,
    schema: &mut Map<String, Value>,
    used: Use,
    dictionary: &DataDictionary,
) -> Vec<String> {
    let mut nullable = Vec::new();
    let mut always = Vec::new();
    let mut notes = String::new();
    for (member, property) in
        schema.get_mut("properties").and_then(Value::as_object_mut).into_iter().flatten()
    {
        if let Some(described) = plain_reference(property) {
            if described.nullable {
                nullable.push(described.name.clone());
                *property = json!({ "$ref": format!("{SCHEMAS}{}OrNull", described.name) });
            }
            if let Some(description) = described.description.filter(|text| says_more(text, member)) {
                notes.push_str(&format!("\n- `{member}`: {description}"));
            }
        }
        dictionary.complete(name, member, property, used.request);
        value(property);
        if used == (Use { response: true, ..Use::default() }) {
            bound_signed(property);
            if property["nullable"] == true {
                always.push(json!(member));
            }
        }
    }
    // Responses omit absent members. Nullable members are always present.
    if let Some(required) = (!always.is_empty()).then(|| schema.entry("required").or_insert(json!([])))
        && let Some(required) = required.as_array_mut()
    {
        always.retain(|member| !required.contains(member));
        required.append(&mut always);
    }
    if !notes.is_empty() {
        let description = schema.get("description").and_then(Value::as_str).unwrap_or_default();
        schema.insert("description".to_owned(), json!(format!("{description}\n{notes}")));
    }
    nullable
}

/// A reference that was written as `allOf` to describe it.
pub(super) struct DescribedReference {
    name: String,
    pub description: Option<String>,
    nullable: bool,
}

/// Replaces a described reference by a plain one, because generators make another type of each `allOf`.
pub(super) fn plain_reference(schema: &mut Value) -> Option<DescribedReference> {
    let reference = schema["allOf"].as_array()?.iter().find_map(|part| part["$ref"].as_str())?.to_owned();
    let described = DescribedReference {
        name: reference.strip_prefix(SCHEMAS)?.to_owned(),
        description: schema["description"].as_str().map(str::to_owned),
        nullable: schema["nullable"] == true,
    };
    *schema = json!({ "$ref": reference });
    Some(described)
}

/// Whether a description says more than the member's name does.
fn says_more(description: &str, member: &str) -> bool {
    let name = member.replace('_', " ");
    let words = description.to_lowercase();
    let mut words = words.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    words.any(|word| !["the", "a", "an", "its", "of", "this"].contains(&word) && !name.contains(word))
}

/// Corrects the formats and bounds of numbers, also in lists. Formats of OpenAPI are `int32` and `int64` only.
pub(super) fn value(schema: &mut Value) {
    if schema["items"].is_object() {
        value(&mut schema["items"]);
    }
    let Some(schema) = schema.as_object_mut() else { return };
    for bound in ["minimum", "maximum"] {
        // poem-openapi writes `100.0`.
        if let Some(number) = schema.get(bound).and_then(Value::as_f64).filter(|number| number.fract() == 0.0)
        {
            schema.insert(bound.to_owned(), json!(number as i64));
        }
    }
    if schema.get("type").is_none_or(|ty| ty != "integer") {
        return;
    }
    let (least, most) = match schema.get("format").and_then(Value::as_str) {
        Some("uint8") => (0, u8::MAX.into()),
        Some("uint16") => (0, u16::MAX.into()),
        Some("uint32") => (0, u32::MAX.into()),
        Some("uint64") => (0, EXACT_MAX),
        _ => return,
    };
    let mut bound =
        |name: &str, default: i64| schema.entry(name).or_insert(json!(default)).as_i64().unwrap_or(default);
    let least = bound("minimum", least);
    let most = bound("maximum", most);
    let is_short = i32::try_from(least).is_ok() && i32::try_from(most).is_ok();
    schema.insert("format".to_owned(), json!(if is_short { "int32" } else { "int64" }));
}

/// Bounds a signed integer of a response, such as a sum of amounts, by its type. In a request, a validator must set the bounds.
fn bound_signed(schema: &mut Value) {
    if schema["items"].is_object() {
        bound_signed(&mut schema["items"]);
    }
    let (least, most) = match schema["format"].as_str() {
        Some("int32") => (i32::MIN.into(), i32::MAX.into()),
        Some("int64") => (-EXACT_MAX, EXACT_MAX),
        _ => return,
    };
    let Some(schema) = schema.as_object_mut() else { return };
    schema.entry("minimum").or_insert(json!(least));
    schema.entry("maximum").or_insert(json!(most));
}

/// How each schema is used.
fn uses(document: &Value) -> BTreeMap<String, Use> {
    let mut uses = BTreeMap::new();
    for (path, _, operation) in super::all_operations(document) {
        for (media_type, content) in operation["requestBody"]["content"].as_object().into_iter().flatten() {
            let is_form = media_type == "application/x-www-form-urlencoded";
            let oauth = path.starts_with("/oauth/");
            let used = Use { request: !is_form, oauth, form: is_form, response: false };
            spread(document, content, used, &mut uses);
        }
        spread(document, &operation["responses"], Use { response: true, ..Use::default() }, &mut uses);
    }
    uses
}

fn spread(document: &Value, value: &Value, used: Use, uses: &mut BTreeMap<String, Use>) {
    match value {
        Value::Object(members) => {
            if let Some(name) =
                members.get("$ref").and_then(Value::as_str).and_then(|at| at.strip_prefix(SCHEMAS))
            {
                let known = uses.entry(name.to_owned()).or_default();
                let both = Use {
                    request: known.request | used.request,
                    oauth: known.oauth | used.oauth,
                    form: known.form | used.form,
                    response: known.response | used.response,
                };
                if *known != both {
                    *known = both;
                    spread(document, &document["components"]["schemas"][name], used, uses);
                }
            }
            members.values().for_each(|member| spread(document, member, used, uses));
        }
        Value::Array(items) => items.iter().for_each(|item| spread(document, item, used, uses)),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}
