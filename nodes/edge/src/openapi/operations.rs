//! Corrections of operations: their access rules, inputs and errors.

use protocol::scope::Table;
use serde_json::{Value, json};

use super::dictionary::DataDictionary;
use super::schemas;
use crate::idempotency::{self, Idempotency};
use crate::scope::AND;

/// Lists each scope that authorizes the operation as a way of its own, the narrowest first. Several scopes in one way are all
/// required.
pub(super) fn list_wider_scopes(operation: &mut Value, table: Table) {
    let Some(ways) = operation.get_mut("security").and_then(Value::as_array_mut) else { return };
    let Some(at) = ways.iter().position(|way| way["oauth2"][0].is_string()) else { return };
    let named = ways[at]["oauth2"].as_array().into_iter().flatten().filter_map(Value::as_str);
    let mut scopes: Vec<Value> = named.flat_map(|names| names.split(' ')).map(Value::from).collect();
    for row in table.0 {
        let covers = |way: &str| way.split(AND).all(|scope| table.covers(row.name, scope));
        let is_wider = scopes.iter().filter_map(Value::as_str).any(covers);
        if is_wider && !scopes.contains(&json!(row.name)) {
            scopes.push(json!(row.name));
        }
    }
    let way = |scopes: &str| json!({ "oauth2": Vec::from_iter(scopes.split(AND)) });
    ways.splice(at..=at, scopes.iter().filter_map(Value::as_str).map(way));
}

/// Documents how the server treats `Idempotency-Key`.
pub(super) fn add_idempotency(operation: &mut Value, path: &str, method: &str) {
    let responses = operation["responses"].as_object().into_iter().flatten();
    let responses = responses.filter_map(|(_, response)| response["description"].as_str());
    match Idempotency::new(path, method == "post", responses) {
        Idempotency::Needless => {}
        Idempotency::Refused => {
            let description = operation["description"].as_str().unwrap_or_default();
            let description =
                format!("{description}\n\nThe reply is a secret, so `Idempotency-Key` is refused.");
            operation["description"] = json!(description.trim_start());
            operation["x-secret-reply"] = json!(true);
        }
        Idempotency::Honoured => {
            let mut parameters = vec![json!({
                "name": idempotency::NAME,
                "in": "header",
                "required": false,
                "description": "A unique key for this request. For 24 hours, a request with the same key and body gets the same response.",
                "schema": { "type": "string", "minLength": 1, "maxLength": idempotency::CHARS_MAX, "pattern": "^[!-~]+$" },
            })];
            parameters.extend(operation["parameters"].as_array().into_iter().flatten().cloned());
            operation["parameters"] = parameters.into();
        }
    }
}

/// Corrects an operation.
pub(super) fn correct(operation: &mut Value, dictionary: &DataDictionary) {
    // Scopes apply to OAuth only.
    for requirement in operation["security"].as_array_mut().into_iter().flatten() {
        if requirement.get("bearer").is_some() {
            requirement["bearer"] = json!([]);
        }
    }
    if operation["security"].is_null() {
        // Needs no authentication, on purpose.
        operation["security"] = json!([]);
    }
    let conditional = parameters(operation, dictionary);
    remove_impossible_errors(operation, conditional);
    let bodies = operation.get_mut("requestBody").and_then(|body| body["content"].as_object_mut());
    for body in bodies.into_iter().flatten().map(|(_, body)| body) {
        schemas::value(&mut body["schema"]);
    }
    if let Some(operation) = operation.as_object_mut() {
        operation.retain(|_, member| !member.is_null());
    }
}

/// Corrects the parameters, required ones first. Returns whether there is an `If-Match`.
fn parameters(operation: &mut Value, dictionary: &DataDictionary) -> bool {
    let name_of_operation = operation["operationId"].as_str().unwrap_or_default().to_owned();
    let Some(parameters) = operation["parameters"].as_array_mut() else { return false };
    for parameter in parameters.iter_mut() {
        let name = parameter["name"].as_str().unwrap_or_default().to_owned();
        let schema = &mut parameter["schema"];
        let mut description = schemas::plain_reference(schema).and_then(|reference| reference.description);
        // Ids in paths have no bound in the code: a malformed one is answered like an unknown one.
        let bounded = parameter["in"] != "path";
        let schema = &mut parameter["schema"];
        dictionary.complete(&name_of_operation, &name, schema, bounded);
        schemas::value(schema);
        if let Some(schema) = schema.as_object_mut()
            && let Some(Value::String(text)) = schema.remove("description")
        {
            description = Some(text);
        }
        if parameter["description"].is_null()
            && let Some(description) = description
        {
            parameter["description"] = json!(description);
        }
        if let Some(parameter) = parameter.as_object_mut() {
            // These are the defaults.
            parameter.remove("explode");
            parameter.retain(|name, value| name != "deprecated" || *value == true);
        }
    }
    parameters.sort_by_key(|parameter| parameter["required"] != true);
    parameters.iter().any(|parameter| parameter["name"] == "If-Match")
}

/// Removes the errors that this operation cannot return.
fn remove_impossible_errors(operation: &mut Value, conditional: bool) {
    let bodiless = operation["requestBody"].is_null();
    // A request with a body may be authenticated by a secret in it.
    let public = bodiless && operation["security"].as_array().is_none_or(Vec::is_empty);
    let Some(responses) = operation["responses"].as_object_mut() else { return };
    let never = [(bodiless, ["413", "415"]), (public, ["401", "403"]), (!conditional, ["412", "412"])];
    for status in never.iter().filter(|(never, _)| *never).flat_map(|(_, statuses)| statuses) {
        responses.remove(*status);
    }
}
