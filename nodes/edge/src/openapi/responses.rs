//! Responses that operations have in common, each described once in `components/responses`.

use poem::http::StatusCode;
use serde_json::{Map, Value, json};

use super::{SCHEMAS, headers};
use crate::error::DOCUMENTED;
use crate::problem::{ProblemJson, problem_types};

/// Responses that the server may send before an operation is called, or if it fails: always a problem.
const ALWAYS: [u16; 5] = [400, 414, 429, 500, 503];

/// Adds the errors that every operation may return. `has_problems` is whether the document has the schema of problems.
pub(super) fn add_errors(operation: &mut Value, has_problems: bool) {
    let Some(responses) = operation["responses"].as_object_mut().filter(|_| has_problems) else { return };
    // Generated clients read all errors of an operation as one type. OAuth's endpoints have their own, and no parameters in the URI.
    let has_own_type = responses.get("400").is_some_and(|own| own["content"]["application/json"].is_object());
    for (status, description) in DOCUMENTED.iter().filter(|(status, _)| ALWAYS.contains(status)) {
        if *status == 414 && has_own_type {
            continue;
        }
        let content =
            json!({ ProblemJson::MEDIA_TYPE: { "schema": { "$ref": format!("{SCHEMAS}Problem") } } });
        let response = responses.entry(status.to_string());
        let response = response.or_insert_with(|| json!({ "description": description, "content": content }));
        if [429, 503].contains(status) {
            response["headers"]["Retry-After"] = json!({});
        }
    }
}

/// Moves the error responses of an operation to `components/responses`, where they are shared.
pub(super) fn share(operation: &mut Value, shared: &mut Map<String, Value>) {
    for (status, response) in operation["responses"].as_object_mut().into_iter().flatten() {
        headers::refer(response);
        let Some(status) = status.parse::<u16>().ok().filter(|status| *status >= 400) else { continue };
        // Pages are not shared: they have no schema.
        let Some(name) = component_name(status, response) else { continue };
        for (_, content) in response["content"].as_object_mut().into_iter().flatten() {
            if content["schema"]["$ref"] == format!("{SCHEMAS}Problem") {
                content["example"] = problem_example(status);
            }
        }
        let known = shared.entry(name.clone()).or_insert_with(|| response.clone());
        if known == response {
            *response = json!({ "$ref": format!("#/components/responses/{name}") });
        }
    }
}

/// `NotFound` for a problem, `OAuthUnauthorized` for an `OAuthProblem`.
fn component_name(status: u16, response: &Value) -> Option<String> {
    let content = response["content"].as_object()?.values().next()?;
    let schema = content["schema"]["$ref"].as_str()?.strip_prefix(SCHEMAS)?;
    let reason = StatusCode::from_u16(status).ok()?.canonical_reason()?;
    Some(format!("{}{}", schema.strip_suffix("Problem")?, reason.replace(' ', "")))
}

fn problem_example(status: u16) -> Value {
    let kind = match status {
        400 => Some(&&problem_types::INVALID),
        _ => problem_types::ALL.iter().find(|kind| kind.status == status),
    };
    let Some(kind) = kind else { return Value::Null };
    let mut problem = json!({
        "type": format!("/problems/{}", kind.slug),
        "title": kind.title,
        "status": status,
        "instance": "k4d2m6q7w3x5z4a2b6c7d3e5",
    });
    if status == 400 {
        problem["errors"] = json!([{ "pointer": "/guest/email", "code": "missing", "detail": "missing" }]);
    }
    problem
}
