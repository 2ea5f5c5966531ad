//! The example of an operation: its request as a `curl` command, and its response.

use form_urlencoded::byte_serialize;
use serde_json::Value;

use super::operation::Access;
use super::text;
use crate::code::Code;

/// Lines longer than this are broken before the next option.
const CHARS_MAX: usize = 72;

/// The request as a command for a POSIX shell, with the examples of its parameters and its body.
pub(super) fn request(url: &str, (method, path): (&str, &str), operation: &Value, access: &Access) -> String {
    let parameters = || operation["parameters"].as_array().into_iter().flatten();
    let example = |parameter: &Value| match parameter.get("example").or(parameter["schema"].get("example")) {
        Some(Value::String(text)) => text.clone(),
        Some(other) => other.to_string(),
        None => text(&parameter["schema"]["enum"][0]).to_owned(),
    };
    let mut address = format!("{url}{path}");
    let mut separator = '?';
    for parameter in parameters() {
        let name = text(&parameter["name"]);
        let value = example(parameter);
        match text(&parameter["in"]) {
            "path" => address = address.replace(&format!("{{{name}}}"), &encode(&value)),
            "query" if parameter["required"] == true => {
                address.push_str(&format!("{separator}{name}={}", encode(&value)));
                separator = '&';
            }
            _ => {}
        }
    }
    let body = operation["requestBody"]["content"].as_object().and_then(|content| content.iter().next());
    let responses = operation["responses"].as_object().into_iter().flatten();
    let mut contents = responses
        .filter(|(status, _)| status.as_str() < "400")
        .filter_map(|(_, response)| response["content"].as_object()?.keys().next());
    let answer = contents.next().map_or("", String::as_str);

    let mut options = Vec::new();
    let default = if body.is_some() { "post" } else { "get" };
    if method != default {
        options.push(format!("-X {}", method.to_uppercase()));
    }
    options.push(if address.contains(['&', '?', '$']) { quote(&address) } else { address });
    if access.client && access.required | body.is_some() {
        options.push("-u \"$CLIENT_ID:$CLIENT_SECRET\"".to_owned());
    } else if access.token && access.required {
        options.push("-H \"Authorization: Bearer $TOKEN\"".to_owned());
    }
    if parameters().any(|parameter| parameter["name"] == "Idempotency-Key") {
        options.push("-H \"Idempotency-Key: $(uuidgen)\"".to_owned());
    }
    match answer {
        "text/event-stream" => options.push("-N -H 'Accept: text/event-stream'".to_owned()),
        "application/pdf" => options.push(format!("-o {}", file_name(path, "pdf"))),
        "application/zip" => options.push(format!("-o {}", file_name(path, "zip"))),
        "text/calendar" => options.push(format!("-o {}", file_name(path, "ics"))),
        _ => {}
    }
    if let Some((media_type, content)) = body {
        options.extend(data(media_type, &content["example"]));
    }
    join(options)
}

/// The example of the first response with a body.
pub(super) fn response(operation: &Value) -> Option<Code> {
    let responses = operation["responses"].as_object()?;
    let mut contents = responses
        .iter()
        .filter(|(status, _)| status.as_str() < "400")
        .filter_map(|(_, response)| response["content"].as_object()?.iter().next());
    let (media_type, content) = contents.next()?;
    match content.get("example")? {
        Value::String(text) if media_type.starts_with("text/") && media_type != "text/html" => {
            Some(Code::new(text.clone(), "text"))
        }
        Value::String(_) => None,
        example => Some(Code::new(pretty(example), "json")),
    }
}

/// The options that send an example as the body.
fn data(media_type: &str, example: &Value) -> Vec<String> {
    if media_type == "application/x-www-form-urlencoded" {
        let fields = example.as_object().into_iter().flatten();
        let value = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
        return fields
            .filter(|(name, _)| !["client_id", "client_secret"].contains(&name.as_str()))
            .map(|(name, field)| match value(field) {
                plain if plain.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-.".contains(&byte)) => {
                    format!("-d {name}={plain}")
                }
                other => format!("--data-urlencode {}", quote(&format!("{name}={other}"))),
            })
            .collect();
    }
    vec![format!("-H 'Content-Type: {media_type}'"), format!("-d {}", quote(&pretty(example)))]
}

/// Puts options on lines of their own when one line would be too long.
fn join(options: Vec<String>) -> String {
    let whole = format!("curl {}", options.join(" "));
    if whole.chars().count() <= CHARS_MAX && !whole.contains('\n') {
        return whole;
    }
    format!("curl {}", options.join(" \\\n  "))
}

fn pretty(value: &Value) -> String {
    serde_json::to_string_pretty(value).unwrap_or_default()
}

/// A word for the shell.
fn quote(text: &str) -> String {
    format!("'{}'", text.replace('\'', "'\\''"))
}

fn encode(text: &str) -> String {
    byte_serialize(text.as_bytes()).collect::<String>().replace('+', "%20")
}

/// `receipt.pdf` for `/v1/payments/{payment_id}/receipt.pdf`.
fn file_name(path: &str, extension: &str) -> String {
    let last = path.rsplit('/').next().unwrap_or_default();
    let stem = last.strip_suffix(&format!(".{extension}")).unwrap_or("document");
    format!("{stem}.{extension}")
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_request_is_a_command() {
        let operation = json!({
            "parameters": [
                { "name": "id", "in": "path", "required": true, "schema": { "example": "a b" } },
                { "name": "q", "in": "query", "required": true, "schema": { "example": "é" } },
                { "name": "limit", "in": "query", "schema": { "example": 3 } },
            ],
            "responses": { "200": { "content": { "application/json": { "example": { "a": 1 } } } } },
        });
        let open = Access::default();
        let command = request("https://inn.example", ("get", "/v1/notes/{id}"), &operation, &open);
        assert_eq!(command, "curl 'https://inn.example/v1/notes/a%20b?q=%C3%A9'");
        assert_eq!(response(&operation).unwrap().text, "{\n  \"a\": 1\n}");
    }

    #[test]
    fn a_body_is_quoted_for_the_shell() {
        let operation = json!({
            "requestBody": { "content": { "application/json": { "example": { "address": "quai de l'Île" } } } },
            "responses": { "204": { "description": "Done" } },
        });
        let access = Access { required: true, token: true, ..Access::default() };
        let command = request("https://inn.example", ("patch", "/v1/notes"), &operation, &access);
        let lines: Vec<&str> = command.lines().collect();
        assert_eq!(lines[..2], ["curl -X PATCH \\", "  https://inn.example/v1/notes \\"]);
        assert!(command.contains("l'\\''Île") && command.contains("Bearer $TOKEN"), "{command}");
    }
}
