//! The names in the OpenAPI document: each has one shape, and none has a retired word.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::conformance::operations::DOCUMENT;
use crate::conformance::vocabulary::{entries, resolved};

/// Members whose shape depends on their schema: a name, or `Schema.name`.
const ANY_SHAPE: [&str; 6] = [
    // The contents of pages, events and templates.
    "items",
    "data",
    "object",
    // RFC 9457 makes it the status of the response.
    "Problem.status",
    "ImportProblem.status",
    // RFC 7517.
    "JsonWebKeySet.keys",
];

/// Words that no name has, each with its replacement.
const RETIRED: [(&str, &str); 7] = [
    ("property", "hotel"),
    ("properties", "hotels"),
    ("penalty", "fee"),
    ("penalties", "fees"),
    ("paid by", "payment method"),
    ("secs", "seconds"),
    ("unlock", "release"),
];

/// The form of a value, as a client reads it. Objects differ from each other, but not in this.
fn shape(document: &Value, schema: &Value) -> String {
    let schema = resolved(document, schema);
    if let Some(first) = ["allOf", "oneOf", "anyOf"].iter().find_map(|keyword| schema[keyword].get(0)) {
        return shape(document, first);
    }
    let name = match (schema["type"].as_str(), schema["properties"].as_object()) {
        (Some("array"), _) => return format!("list of {}", shape(document, &schema["items"])),
        (Some("string"), _) if schema["format"] == "date" => "date",
        (Some("string"), _) if schema["format"] == "date-time" => "instant",
        (_, Some(members)) if members.keys().eq(["amount", "currency"]) => "money",
        (_, Some(_)) => "object",
        (Some("object"), None) => "map",
        (other, None) => other.unwrap_or("anything"),
    };
    name.to_owned()
}

/// The id and the description of each operation, with its path.
fn operations(document: &Value) -> impl Iterator<Item = (&str, &str, &Value)> {
    entries(&document["paths"]).flat_map(|(path, methods)| {
        entries(methods).map(move |(_, one)| (path.as_str(), one["operationId"].as_str().unwrap(), one))
    })
}

fn parameters<'a>(document: &'a Value, operation: &'a Value) -> impl Iterator<Item = (&'a str, &'a Value)> {
    let all = operation["parameters"].as_array().into_iter().flatten().map(|one| resolved(document, one));
    all.map(|parameter| (parameter["name"].as_str().unwrap(), &parameter["schema"]))
}

/// One line for each name with several shapes. Parameters are only compared with each other, since a list in a query is a text.
fn names_with_several_shapes(document: &Value) -> Vec<String> {
    let mut uses = Vec::new();
    for (owner, schema) in entries(&document["components"]["schemas"]) {
        for (name, member) in entries(&schema["properties"]) {
            if !ANY_SHAPE.contains(&name.as_str()) && !ANY_SHAPE.contains(&format!("{owner}.{name}").as_str())
            {
                uses.push((format!("the member {name}"), member, owner.as_str()));
            }
        }
    }
    for (_, id, operation) in operations(document) {
        let named = |(name, schema)| (format!("the parameter {name}"), schema, id);
        uses.extend(parameters(document, operation).map(named));
    }
    let mut names: BTreeMap<String, BTreeMap<String, Vec<&str>>> = BTreeMap::new();
    for (name, schema, owner) in uses {
        names.entry(name).or_default().entry(shape(document, schema)).or_default().push(owner);
    }
    names.retain(|_, shapes| shapes.len() > 1);
    names.iter().map(|(name, shapes)| format!("{name} has several shapes: {shapes:?}")).collect()
}

/// The words of a name in any case, in lower case and with a space on both sides of each.
fn words(name: &str) -> String {
    let mut spaced = String::new();
    for letter in name.chars() {
        spaced.extend((!letter.is_ascii_lowercase()).then_some(' '));
        spaced.extend(letter.is_ascii_alphabetic().then_some(letter.to_ascii_lowercase()));
    }
    format!(" {} ", spaced.split_whitespace().collect::<Vec<_>>().join(" "))
}

/// The replacement of a retired word in the name of a part of `owner`.
fn replacement(owner: &str, name: &str) -> Option<&'static str> {
    let (own, all) = (words(name), words(&format!("{owner} {name}")));
    let is_of_payments = [" payment ", " payments ", " refund "].iter().any(|word| all.contains(word));
    if own.contains(" credit note") && is_of_payments {
        return Some("refund receipt: a credit note is the tax document");
    }
    if own.starts_with(" method ") && !name.starts_with("Method") {
        return Some("payment method");
    }
    RETIRED.iter().find(|(word, _)| own.contains(&format!(" {word} "))).map(|(_, term)| *term)
}

/// The values of an enumeration, or of a list of one.
fn values(schema: &Value) -> impl Iterator<Item = &str> {
    let lists =
        [schema, &schema["items"]].into_iter().flat_map(|one| [&one["enum"], &one["x-extensible-enum"]]);
    lists.filter_map(Value::as_array).flatten().filter_map(Value::as_str)
}

/// One line for each path, operation, parameter, schema, member and value of an enumeration that has a retired word.
fn retired_words(document: &Value) -> Vec<String> {
    let mut names = Vec::new();
    for (path, id, operation) in operations(document) {
        names.extend([(id, path), (path, id)]);
        for (name, schema) in parameters(document, operation) {
            names.extend(values(schema).chain([name]).map(|name| (id, name)));
        }
    }
    for (owner, schema) in entries(&document["components"]["schemas"]) {
        let owner = owner.as_str();
        names.extend(values(schema).chain([owner]).map(|name| (owner, name)));
        for (name, member) in entries(&schema["properties"]) {
            names.extend(values(member).chain([name.as_str()]).map(|name| (owner, name)));
        }
    }
    let line = |(owner, name)| Some(format!("{name} of {owner}: use {}", replacement(owner, name)?));
    names.into_iter().filter_map(line).collect()
}

#[test]
fn each_name_has_one_shape_and_no_retired_word() {
    let found = [names_with_several_shapes(&DOCUMENT), retired_words(&DOCUMENT)].concat();
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn a_second_shape_is_found() {
    let [integer, number, text, map] =
        ["integer", "number", "string", "object"].map(|kind| json!({"type": kind}));
    let list = |item: &Value| json!({"type": "array", "items": item});
    let shapes = [
        list(&integer),
        list(&text),
        json!({"type": "string", "format": "date"}),
        json!({"type": "string", "format": "date-time"}),
        json!({"$ref": "#/components/schemas/Money"}),
        json!({"type": "object", "properties": {"name": {}}}),
        integer,
        number,
        text,
        map,
    ];
    let taking = |schema| json!({"operationId": "list", "parameters": [{"name": "tip", "schema": schema}]});
    for (one, other) in shapes.iter().flat_map(|one| shapes.iter().map(move |other| (one, other))) {
        let document = json!({
            "paths": {"/v1/tips": {"get": taking(one), "put": taking(other)}},
            "components": {"schemas": {
                "Money": {"properties": {"amount": {}, "currency": {}}},
                "New": {"properties": {"tip": one, "items": one}},
                "Other": {"properties": {"tip": other, "items": other}},
            }},
        });
        let expected = if one == other { 0 } else { 2 };
        assert_eq!(names_with_several_shapes(&document).len(), expected, "{one} and {other}");
    }
}

#[test]
fn a_retired_word_is_found() {
    let with_schemas = |schemas: Value| json!({"components": {"schemas": schemas}});
    let at = |path: &str, operation: Value| json!({"paths": {path: {"get": operation}}});
    for (document, count) in [
        (at("/v1/properties", json!({"operationId": "listHotels"})), 1),
        (at("/v1/rooms", json!({"operationId": "unlockRoom"})), 1),
        (at("/v1/sales", json!({"operationId": "listSales", "parameters": [{"name": "paid_by"}]})), 1),
        (at("/v1/payments/credit-notes", json!({"operationId": "listCreditNotes"})), 2),
        (at("/v1/invoices/credit-note", json!({"operationId": "cancelInvoice"})), 0),
        (with_schemas(json!({"PropertyPhoto": {}})), 1),
        (with_schemas(json!({"Room": {"properties": {"property_id": {}}}})), 1),
        (with_schemas(json!({"LineKind": {"x-extensible-enum": ["room", "penalty"]}})), 1),
        (
            with_schemas(
                json!({"Sale": {"properties": {"method": {}, "method_name": {}, "payment_method": {}}}}),
            ),
            2,
        ),
    ] {
        assert_eq!(retired_words(&document).len(), count, "{document}");
    }
}
