//! An operation: its inputs, its access rules and its responses.

use serde::Serialize;
use serde_json::{Value, json};

use super::schema::{Member, Schemas, Type};
use super::{example, text};
use crate::code::Code;
use crate::markdown::Text;

/// Headers that all responses have. The guides describe them.
const COMMON_HEADERS: [&str; 4] =
    ["Access-Control-Allow-Origin", "RateLimit", "RateLimit-Policy", "X-Request-Id"];

/// An operation.
#[derive(Debug, Serialize)]
pub(crate) struct Operation {
    pub id: String,
    /// `GET`.
    pub method: String,
    /// `/v1/hotels/{hotel_id}`.
    pub path: String,
    pub summary: String,
    pub description: Text,
    pub deprecated: bool,
    pub access: Access,
    /// Parameters by place: `Path`, `Query`, `Headers`.
    pub parameters: Vec<Parameters>,
    pub body: Option<Body>,
    /// Responses without an error.
    pub responses: Vec<Response>,
    /// The statuses of errors.
    pub errors: Vec<u16>,
    /// The request as a command.
    pub request: Code,
    /// An example of the response.
    pub example: Option<Code>,
}

/// Who may call an operation.
#[derive(Debug, Default, Serialize)]
pub(crate) struct Access {
    /// Whether it needs a token or a secret.
    pub required: bool,
    /// Whether it takes an access token.
    pub token: bool,
    /// Whether it takes the id and secret of a client.
    pub client: bool,
    pub scopes: Vec<String>,
    /// The same as a sentence.
    pub words: Text,
}

#[derive(Debug, Serialize)]
pub(crate) struct Parameters {
    pub place: &'static str,
    pub members: Vec<Member>,
}

#[derive(Debug, Serialize)]
pub(crate) struct Body {
    pub media_type: String,
    pub required: bool,
    pub ty: Type,
    pub members: Vec<Member>,
}

#[derive(Debug, Serialize)]
pub(crate) struct Response {
    pub status: String,
    pub description: String,
    pub media_type: Option<String>,
    pub ty: Option<Type>,
    pub members: Vec<Member>,
    pub headers: Vec<String>,
}

impl Operation {
    pub(super) fn of(
        document: &Value,
        schemas: &Schemas<'_>,
        url: &str,
        (method, path): (&str, &str),
        operation: &Value,
    ) -> Self {
        let access = Access::of(&operation["security"]);
        let answers = operation["responses"].as_object().into_iter().flatten();
        let (fine, failed): (Vec<_>, Vec<_>) = answers.partition(|(status, _)| status.as_str() < "400");
        Self {
            id: text(&operation["operationId"]).to_owned(),
            method: method.to_uppercase(),
            path: path.to_owned(),
            summary: text(&operation["summary"]).to_owned(),
            description: Text::new(text(&operation["description"])),
            deprecated: operation["deprecated"] == true,
            parameters: parameters(schemas, operation),
            body: body(schemas, operation),
            request: Code::new(example::request(url, (method, path), operation, &access), "sh"),
            example: example::response(operation),
            responses: fine
                .into_iter()
                .map(|(status, response)| Response::of(schemas, status, resolve(document, response)))
                .collect(),
            errors: failed.into_iter().filter_map(|(status, _)| status.parse().ok()).collect(),
            access,
        }
    }

    /// Its place among the operations of its path.
    pub fn order(&self) -> usize {
        let order = ["GET", "POST", "PUT", "PATCH", "DELETE"];
        order.iter().position(|method| *method == self.method).unwrap_or(order.len())
    }

    /// Whether it has a parameter of this name.
    pub fn takes(&self, name: &str) -> bool {
        self.parameters.iter().flat_map(|group| &group.members).any(|parameter| parameter.name == name)
    }
}

impl Access {
    fn of(security: &Value) -> Self {
        let ways: Vec<_> = security.as_array().into_iter().flatten().filter_map(Value::as_object).collect();
        let scopes = ways.iter().flat_map(|way| way.get("oauth2").and_then(Value::as_array)).flatten();
        let access = Self {
            required: !ways.is_empty() && ways.iter().all(|way| !way.is_empty()),
            token: ways.iter().any(|way| way.contains_key("oauth2")),
            client: ways.iter().any(|way| way.contains_key("client")),
            scopes: scopes.map(text).map(str::to_owned).collect(),
            words: Text::default(),
        };
        Self { words: Text::new(&access.words()), ..access }
    }

    fn words(&self) -> String {
        let scopes: Vec<String> = self.scopes.iter().map(|scope| format!("`{scope}`")).collect();
        let scopes = scopes.join(" and ");
        match (self.required, self.client, self.scopes.is_empty()) {
            (true, true, _) => "Needs the id and secret of a client.".to_owned(),
            (false, true, _) => {
                "Takes the id and secret of a client. Public clients have no secret.".to_owned()
            }
            (true, false, true) => "Needs an access token.".to_owned(),
            (true, false, false) => format!("Needs an access token with the scope {scopes}."),
            (false, false, true) => "Needs no access token.".to_owned(),
            (false, false, false) => format!(
                "Needs an access token with the scope {scopes}, or the alternative that the description names."
            ),
        }
    }
}

impl Response {
    fn of(schemas: &Schemas<'_>, status: &str, response: &Value) -> Self {
        let content = response["content"].as_object().and_then(|content| content.iter().next());
        let schema = content.map(|(_, content)| &content["schema"]);
        let headers = response["headers"].as_object().into_iter().flatten().map(|(name, _)| name);
        Self {
            status: status.to_owned(),
            description: text(&response["description"]).to_owned(),
            media_type: content.map(|(media_type, _)| media_type.clone()),
            ty: schema.map(|schema| schemas.ty(schema)),
            members: schema.map(|schema| schemas.members(schema, 0)).unwrap_or_default(),
            headers: headers.filter(|name| !COMMON_HEADERS.contains(&name.as_str())).cloned().collect(),
        }
    }
}

fn parameters(schemas: &Schemas<'_>, operation: &Value) -> Vec<Parameters> {
    let all = || operation["parameters"].as_array().into_iter().flatten();
    let places = [("path", "Path"), ("query", "Query"), ("header", "Headers")];
    let groups = places.into_iter().map(|(place, title)| {
        let members = all().filter(|parameter| parameter["in"] == place).map(|parameter| Member {
            name: text(&parameter["name"]).to_owned(),
            ty: schemas.ty(&parameter["schema"]),
            required: parameter["required"] == true,
            deprecated: parameter["deprecated"] == true,
            description: Text::new(text(&parameter["description"])),
            members: Vec::new(),
        });
        Parameters { place: title, members: members.collect() }
    });
    groups.filter(|group| !group.members.is_empty()).collect()
}

fn body(schemas: &Schemas<'_>, operation: &Value) -> Option<Body> {
    let (media_type, content) = operation["requestBody"]["content"].as_object()?.iter().next()?;
    Some(Body {
        media_type: media_type.clone(),
        required: operation["requestBody"]["required"] == json!(true),
        ty: schemas.ty(&content["schema"]),
        members: schemas.members(&content["schema"], 0),
    })
}

/// A response that operations share is a reference.
fn resolve<'a>(document: &'a Value, response: &'a Value) -> &'a Value {
    let pointer = response["$ref"].as_str().and_then(|reference| reference.strip_prefix('#'));
    pointer.and_then(|pointer| document.pointer(pointer)).unwrap_or(response)
}
