//! The operations of the combined OpenAPI document. A new operation is in every test that loops over them.

use std::sync::LazyLock;

use reqwest::Method;
use serde_json::{Value, json};

use crate::conformance::documents::documents;

/// The combined document, as the binary writes it.
pub static DOCUMENT: LazyLock<Value> = LazyLock::new(|| {
    let (_, text) = documents().into_iter().find(|(name, _)| name == "auberge.json").unwrap();
    serde_json::from_str(&text).unwrap()
});

#[derive(Clone)]
pub struct Operation {
    pub name: &'static str,
    pub method: Method,
    /// With the parameters in braces.
    pub path: &'static str,
    /// As in the document.
    pub documented: &'static Value,
}

pub fn operations() -> Vec<Operation> {
    let paths = DOCUMENT["paths"].as_object().unwrap();
    let of_path = |(path, methods): (&'static String, &'static Value)| {
        methods.as_object().unwrap().iter().map(move |(method, documented)| Operation {
            name: documented["operationId"].as_str().unwrap(),
            method: method.to_uppercase().parse().unwrap(),
            path,
            documented,
        })
    };
    paths.iter().flat_map(of_path).collect()
}

/// The target of a reference.
pub fn resolved(value: &Value) -> &Value {
    match value["$ref"].as_str() {
        Some(at) => DOCUMENT.pointer(at.trim_start_matches('#')).unwrap_or_else(|| panic!("{at} is missing")),
        None => value,
    }
}

impl Operation {
    pub fn named(name: &str) -> Self {
        static ALL: LazyLock<Vec<Operation>> = LazyLock::new(operations);
        ALL.iter().find(|one| one.name == name).unwrap_or_else(|| panic!("no operation {name}")).clone()
    }

    pub fn parameters(&self) -> impl Iterator<Item = &'static Value> + use<> {
        self.documented["parameters"].as_array().into_iter().flatten()
    }

    pub fn parameter(&self, name: &str) -> Option<&'static Value> {
        self.parameters().find(|parameter| parameter["name"] == name)
    }

    /// A scope that is required together with the narrowest of [`Self::scopes`].
    pub fn second_scope(&self) -> Option<&'static str> {
        self.documented["security"][0]["oauth2"][1].as_str()
    }

    /// Each of them authorizes the operation, the first with [`Self::second_scope`].
    pub fn scopes(&self) -> Vec<&'static str> {
        let ways = self.documented["security"].as_array().into_iter().flatten();
        ways.filter_map(|way| way["oauth2"][0].as_str()).collect()
    }

    /// Those of [`Self::scopes`] that include no other.
    pub fn narrowest_scopes(&self) -> Vec<&'static str> {
        let scopes = self.scopes();
        let is_wider = |scope: &str| {
            scopes.iter().any(|other| *other != scope && contracts::scope::grants(&[scope], other))
        };
        scopes.iter().copied().filter(|scope| !is_wider(scope)).collect()
    }

    /// Whether it can be used without a token.
    pub fn is_open(&self) -> bool {
        self.documented["security"].as_array().is_none_or(|ways| ways.is_empty() || ways.contains(&json!({})))
    }

    /// The status and the description of its successful response.
    pub fn success(&self) -> Option<(&'static str, &'static Value)> {
        let mut responses = self.documented["responses"].as_object().unwrap().iter();
        responses
            .find(|(status, _)| status.starts_with('2'))
            .map(|(status, response)| (status.as_str(), response))
    }

    /// The schema of the JSON in its successful response.
    pub fn reply(&self) -> &'static Value {
        self.success().map_or(&Value::Null, |(_, response)| {
            resolved(&response["content"]["application/json"]["schema"])
        })
    }

    /// Whether its successful response has a version.
    pub fn has_etag(&self) -> bool {
        self.success().is_some_and(|(_, response)| response["headers"]["ETag"].is_object())
    }
}
