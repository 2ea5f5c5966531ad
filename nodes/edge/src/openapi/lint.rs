//! Checks of documents for tests of single APIs; `openapi/lint` checks the committed documents.

use std::collections::BTreeSet;

use serde_json::Value;

use super::{SCHEMAS, all_operations};
use crate::problem::ProblemJson;

/// Problems of a document for client generators, one line each. For tests of APIs.
pub fn lint_document(document: &Value) -> Vec<String> {
    let mut found = Vec::new();
    let mut ids = BTreeSet::new();
    for (path, method, operation) in all_operations(document) {
        let at = format!("{} {path}", method.to_uppercase());
        match operation["operationId"].as_str() {
            None => found.push(format!("{at}: no operationId")),
            Some(id) if !ids.insert(id) => found.push(format!("{at}: operationId `{id}` is not unique")),
            Some(_) => {}
        }
        for (what, present) in
            [("summary", operation["summary"].is_string()), ("tag", operation["tags"][0].is_string())]
        {
            if !present {
                found.push(format!("{at}: no {what}"));
            }
        }
        for parameter in operation["parameters"].as_array().into_iter().flatten() {
            if parameter["description"].as_str().is_none_or(str::is_empty) {
                found.push(format!(
                    "{at}: parameter `{}` is not described",
                    parameter["name"].as_str().unwrap_or("?")
                ));
            }
        }
        found.extend(check_responses(document, operation).map(|line| format!("{at}: {line}")));
    }
    for (name, schema) in document["components"]["schemas"].as_object().into_iter().flatten() {
        if name == "Error" {
            found.push("a schema is named Error, like a class of many languages".to_owned());
        }
        for (field, property) in schema["properties"].as_object().into_iter().flatten() {
            if property["type"] == "object" && property.get("properties").is_some() {
                found.push(format!("schema {name}: `{field}` is an object without a named schema"));
            }
        }
    }
    found
}

fn check_responses(document: &Value, operation: &Value) -> impl Iterator<Item = String> {
    let mut found = Vec::new();
    let mut successes = 0;
    let mut schemas = BTreeSet::new();
    for (status, response) in operation["responses"].as_object().into_iter().flatten() {
        let shared = response["$ref"].as_str().and_then(|at| document.pointer(at.trim_start_matches('#')));
        let response = shared.unwrap_or(response);
        if response["description"].as_str().is_none_or(str::is_empty) {
            found.push(format!("{status} is not described"));
        }
        if status.starts_with('2') {
            successes += 1;
        } else if !status.starts_with('3') {
            for (media_type, content) in response["content"].as_object().into_iter().flatten() {
                // Pages and problems count as one, since the server answers with problems before it calls an operation.
                let is_problem = media_type == ProblemJson::MEDIA_TYPE
                    && content["schema"]["$ref"] == format!("{SCHEMAS}Problem");
                let is_own = !is_problem && !media_type.starts_with("text/html");
                schemas.insert(is_own.then(|| format!("{media_type} {}", content["schema"])));
            }
        }
    }
    if successes > 1 {
        found.push(format!("{successes} success responses instead of one"));
    }
    if schemas.len() > 1 {
        found.push(format!("{} error schemas instead of one", schemas.len()));
    }
    found.into_iter()
}
