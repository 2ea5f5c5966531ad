//! The API model that the pages show, read from the combined OpenAPI document that the server serves.

mod example;
mod operation;
mod schema;

use serde::Serialize;
use serde_json::Value;

pub(crate) use self::operation::Operation;
use self::schema::Schemas;
pub(crate) use self::schema::{Member, SchemaPage, Type};
use crate::markdown::{Text, slug};

/// The tags by reader, in the order in which the reader needs them. Others follow in a group of their own.
const GROUPS: [(&str, &[&str]); 4] = [
    ("Booking", &["Search", "Reservations", "Payments", "Events"]),
    (
        "Running hotels",
        &[
            "Properties",
            "Front desk",
            "Guests",
            "Companies",
            "Blocks",
            "Channels",
            "Cash book",
            "Books",
            "Exports",
            "Documents",
            "Test clocks",
        ],
    ),
    ("Accounts and access", &["OAuth", "Users", "Sessions"]),
    ("Operating", &["Clients", "Keys", "Cluster"]),
];
const OTHERS: &str = "More";

/// The API.
#[derive(Debug, Serialize)]
pub(crate) struct Api {
    /// The server's URL, without a slash at its end.
    pub url: String,
    pub version: String,
    pub description: Text,
    pub resources: Vec<Resource>,
    pub schemas: Vec<SchemaPage>,
}

/// The operations of one tag, which have a page.
#[derive(Debug, Serialize)]
pub(crate) struct Resource {
    pub name: String,
    pub slug: String,
    pub group: &'static str,
    pub summary: String,
    pub operations: Vec<Operation>,
}

impl Api {
    /// Reads a document. Missing parts are empty: nothing here fails.
    pub fn of(document: &Value) -> Self {
        let url = text(&document["servers"][0]["url"]).trim_end_matches('/').to_owned();
        let schemas = Schemas::of(document);
        let mut resources = resources(document);
        for (path, methods) in document["paths"].as_object().into_iter().flatten() {
            for (method, operation) in methods.as_object().into_iter().flatten() {
                let tag = text(&operation["tags"][0]);
                if let Some(resource) = resources.iter_mut().find(|resource| resource.name == tag) {
                    let operation = Operation::of(document, &schemas, &url, (method, path), operation);
                    resource.operations.push(operation);
                }
            }
        }
        for resource in &mut resources {
            resource.operations.sort_by_key(|operation| (operation.path.clone(), operation.order()));
        }
        resources.retain(|resource| !resource.operations.is_empty());
        Self {
            url,
            version: text(&document["info"]["version"]).to_owned(),
            description: Text::new(text(&document["info"]["description"])),
            resources,
            schemas: schemas.pages(),
        }
    }

    /// All operations, each with its resource.
    pub fn operations(&self) -> impl Iterator<Item = (&Resource, &Operation)> {
        self.resources
            .iter()
            .flat_map(|resource| resource.operations.iter().map(move |operation| (resource, operation)))
    }
}

impl Resource {
    /// The path of its page.
    pub fn path(&self) -> String {
        format!("/docs/api/{}", self.slug)
    }
}

/// The tags, by group.
fn resources(document: &Value) -> Vec<Resource> {
    let tags = document["tags"].as_array().into_iter().flatten();
    let place = |name: &str| {
        let group = GROUPS.iter().position(|(_, names)| names.contains(&name)).unwrap_or(GROUPS.len());
        let within = GROUPS.get(group).and_then(|(_, names)| names.iter().position(|other| *other == name));
        (group, within)
    };
    let mut found: Vec<_> = tags
        .map(|tag| {
            let name = text(&tag["name"]);
            let group = GROUPS.get(place(name).0).map_or(OTHERS, |(group, _)| group);
            let summary = text(&tag["description"]).to_owned();
            Resource { name: name.to_owned(), slug: slug(name), group, summary, operations: Vec::new() }
        })
        .collect();
    found.sort_by_key(|resource| place(&resource.name));
    found
}

/// The text of a member, empty if there is none.
fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
