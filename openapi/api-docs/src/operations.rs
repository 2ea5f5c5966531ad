//! Links to the operations in the reference.

use serde::Serialize;
use serde_json::Value;

use crate::markdown::slug;
use crate::viewer;

/// An operation of the OpenAPI document.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct Operation {
    pub id: String,
    pub summary: String,
    /// `GET /v1/search/hotels/{hotel_id}`.
    pub request: String,
    /// Its address in the reference.
    pub url: String,
}

/// All operations of a document.
pub(crate) fn operations(document: &Value) -> Vec<Operation> {
    let mut operations = Vec::new();
    for (path, methods) in document["paths"].as_object().into_iter().flatten() {
        for (method, operation) in methods.as_object().into_iter().flatten() {
            let id = text(&operation["operationId"]);
            let tag = slug(text(&operation["tags"][0]));
            operations.push(Operation {
                id: id.to_owned(),
                summary: text(&operation["summary"]).to_owned(),
                request: format!("{} {path}", method.to_uppercase()),
                url: format!("{}#tag/{tag}/{id}", viewer::PAGE),
            });
        }
    }
    operations
}

/// The text of a member, empty if there is none.
pub(crate) fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
