//! OpenAPI documents: one for each service and a combined one. poem-openapi generates them from the Rust types; the modules
//! here add details that it cannot express, and rewrite constructs that client generators do not support.
//!
//! OpenAPI 3.0.3 and not 3.1, because some generators read 3.0 only.

mod dictionary;
mod examples;
mod headers;
mod lint;
mod operations;
mod responses;
mod schemas;
mod write_back;
mod yaml;

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::marker::PhantomData;

use poem::endpoint::BoxEndpoint;
use poem::http::Method;
use poem_openapi::registry::{MetaApi, Registry};
use poem_openapi::{OpenApi, OpenApiService};
use protocol::scope::Table;
use serde_json::{Map, Value, json};

pub use self::dictionary::DataDictionary;
pub use self::lint::lint_document;
pub(crate) use self::yaml::to_yaml;
use crate::problem::{ProblemType, problem_types};

/// The major version, as in the paths. Within it the API only grows, so it has no minor version.
const VERSION: &str = "1";
const SCHEMAS: &str = "#/components/schemas/";

/// The OpenAPI documents of a server's services. They are made anew each time: most processes are never asked for them.
#[derive(Debug, Clone, Default)]
pub struct OpenApiDocuments {
    public_url: Option<String>,
    scopes: Table,
    dictionary: DataDictionary,
    /// The names of the problem types that any service may return.
    problems: BTreeSet<&'static str>,
    services: Vec<ServiceDocument>,
}

#[derive(Debug, Clone)]
struct ServiceDocument {
    name: String,
    title: String,
    /// Makes the document with this title, as poem-openapi writes it.
    generate: fn(&str) -> Value,
}

impl OpenApiDocuments {
    /// No documents yet. `public_url` becomes the server of each document; without one, URLs are relative. `scopes` are
    /// listed as those that the authorization server issues.
    pub fn new(public_url: Option<&str>, scopes: Table) -> Self {
        let public_url = public_url.map(|url| url.trim_end_matches('/').to_owned());
        let problems = problem_types::ALL.iter().map(|kind| kind.slug).collect();
        Self { public_url, scopes, dictionary: DataDictionary::default(), problems, services: Vec::new() }
    }

    /// Sets the data dictionary.
    #[must_use]
    pub fn dictionary(self, dictionary: DataDictionary) -> Self {
        Self { dictionary, ..self }
    }

    /// Adds the API of a service.
    #[must_use]
    pub fn with<F: OpenApi>(mut self, service: &str, title: &str) -> Self {
        self.add::<F>(service, title);
        self
    }

    /// Adds the API of a service.
    pub fn add<F: OpenApi>(&mut self, service: &str, title: &str) {
        let name = service.to_owned();
        let title = title.to_owned();
        self.services.push(ServiceDocument { name, title, generate: service_document::<F> });
    }

    /// Adds problem types, which all documents list.
    pub(crate) fn problems(&mut self, kinds: &[&'static ProblemType]) {
        self.problems.extend(kinds.iter().map(|kind| kind.slug));
    }

    /// The services that have a document.
    pub fn services(&self) -> impl Iterator<Item = &str> {
        self.services.iter().map(|service| service.name.as_str())
    }

    /// The document of one service.
    pub fn of(&self, service: &str) -> Option<Value> {
        let found = self.services.iter().find(|known| known.name == service)?;
        Some(self.corrected((found.generate)(&found.title)))
    }

    /// The combined document. If two services have different schemas of the same name, the later one's schema is prefixed
    /// with the service's name.
    pub fn combined(&self) -> Value {
        let mut all = json!({ "info": { "title": "Auberge", "version": VERSION } });
        let mut tags = BTreeMap::new();
        let mut paths = Map::new();
        let mut schemas = Map::new();
        let mut schemes = Map::new();
        for service in &self.services {
            let document =
                rename_conflicting_schemas((service.generate)(&service.title), &schemas, &service.name);
            for tag in document["tags"].as_array().into_iter().flatten() {
                tags.insert(tag["name"].as_str().unwrap_or_default().to_owned(), tag.clone());
            }
            for (path, operations) in document["paths"].as_object().into_iter().flatten() {
                let entry = paths.entry(path.clone()).or_insert_with(|| json!({}));
                for (method, operation) in operations.as_object().into_iter().flatten() {
                    entry[method] = operation.clone();
                }
            }
            let parts = &document["components"];
            for (whole, part) in
                [(&mut schemas, &parts["schemas"]), (&mut schemes, &parts["securitySchemes"])]
            {
                for (name, value) in part.as_object().into_iter().flatten() {
                    whole.insert(name.clone(), value.clone());
                }
            }
        }
        all["tags"] = tags.into_values().collect();
        all["paths"] = Value::Object(paths);
        all["components"] = json!({ "schemas": schemas, "securitySchemes": schemes });
        self.corrected(all)
    }

    /// The document with all that poem-openapi cannot say, in the forms that client generators understand.
    fn corrected(&self, mut document: Value) -> Value {
        document["openapi"] = json!("3.0.3");
        let url = self.public_url.as_deref();
        // For everybody who can reach the server.
        document["servers"] = json!([{ "url": url.unwrap_or("/"), "x-internal": false }]);
        self.dictionary.describe(&mut document["info"], url);
        schemas::correct(&mut document, &self.dictionary);
        write_back::describe(&mut document);
        let mut components = document["components"].take();
        let has_problems = components["schemas"]["Problem"].is_object();
        if has_problems {
            // An open list: later versions may add problem types.
            let types: Vec<_> = self.problems.iter().map(|slug| format!("/problems/{slug}")).collect();
            components["schemas"]["Problem"]["properties"]["type"]["x-extensible-enum"] = json!(types);
        }
        let mut shared = Map::new();
        for (path, methods) in document["paths"].as_object_mut().into_iter().flatten() {
            for (method, operation) in methods.as_object_mut().into_iter().flatten() {
                operations::list_wider_scopes(operation, self.scopes);
                operations::add_idempotency(operation, path, method);
                operations::correct(operation, &self.dictionary);
                responses::add_errors(operation, has_problems);
                examples::add(operation, &components["schemas"], &self.dictionary);
                responses::share(operation, &mut shared);
            }
        }
        components["responses"] = shared.into();
        document["components"] = components;
        self.list_scopes(&mut document);
        document["components"]["headers"] = headers::components(&document.to_string());
        document
    }

    /// Describes the scopes that operations of the document require.
    fn list_scopes(&self, document: &mut Value) {
        let ways = all_operations(document).flat_map(|(_, _, operation)| operation["security"].as_array());
        let required: BTreeSet<_> = ways
            .flatten()
            .flat_map(|way| way["oauth2"].as_array().into_iter().flatten())
            .filter_map(|scope| scope.as_str().map(str::to_owned))
            .collect();
        let flows = document.pointer_mut("/components/securitySchemes/oauth2/flows");
        for (_, flow) in flows.and_then(Value::as_object_mut).into_iter().flatten() {
            for name in ["authorizationUrl", "tokenUrl", "refreshUrl"] {
                if let (Some(path), Some(base)) = (flow[name].as_str(), &self.public_url) {
                    flow[name] = json!(format!("{base}{path}"));
                }
            }
            let scopes = self.scopes.0.iter().filter(|scope| required.contains(scope.name));
            flow["scopes"] = scopes.map(|scope| (scope.name.to_owned(), json!(scope.description))).collect();
        }
    }
}

/// Renames the schemas for which `taken` has a different schema of the same name.
fn rename_conflicting_schemas(document: Value, taken: &Map<String, Value>, service: &str) -> Value {
    let own = document["components"]["schemas"].as_object().cloned().unwrap_or_default();
    let clashing = own.iter().filter(|(name, schema)| taken.get(*name).is_some_and(|other| other != *schema));
    let mut prefix = service.to_owned();
    prefix[..1].make_ascii_uppercase();
    let renamed: BTreeMap<String, String> =
        clashing.map(|(name, _)| (name.clone(), format!("{prefix}{name}"))).collect();
    if renamed.is_empty() {
        return document;
    }
    let mut document = document;
    rename_references(&mut document, &renamed);
    let schemas = document["components"]["schemas"].as_object_mut().expect("a document with schemas");
    for (old, new) in &renamed {
        if let Some(mut schema) = schemas.remove(old) {
            schema["title"] = json!(new);
            schemas.insert(new.clone(), schema);
        }
    }
    document
}

fn rename_references(value: &mut Value, renamed: &BTreeMap<String, String>) {
    match value {
        Value::Object(members) => {
            for (name, member) in members {
                match member {
                    Value::String(text) if name == "$ref" => {
                        if let Some(new) = text.strip_prefix(SCHEMAS).and_then(|old| renamed.get(old)) {
                            *text = format!("{SCHEMAS}{new}");
                        }
                    }
                    other => rename_references(other, renamed),
                }
            }
        }
        Value::Array(items) => items.iter_mut().for_each(|item| rename_references(item, renamed)),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

/// The types of an API without its handlers.
struct TypesOf<F>(PhantomData<fn() -> F>);

impl<F: OpenApi> OpenApi for TypesOf<F> {
    fn meta() -> Vec<MetaApi> {
        F::meta()
    }

    fn register(registry: &mut Registry) {
        F::register(registry);
    }

    fn add_routes(self, _routes: &mut HashMap<String, HashMap<Method, BoxEndpoint<'static>>>) {}
}

fn service_document<F: OpenApi>(title: &str) -> Value {
    let spec = OpenApiService::new(TypesOf::<F>(PhantomData), title, VERSION).spec();
    let document: Value = serde_json::from_str(&spec).expect("a document is JSON");
    // A path that is declared in two impls occurs twice in the text, and parsing keeps only the last.
    let declared: usize = F::meta().iter().flat_map(|api| &api.paths).map(|path| path.operations.len()).sum();
    assert_eq!(
        all_operations(&document).count(),
        declared,
        "{title}: all methods of a path must be declared in one impl"
    );
    document
}

/// All operations: path, method, operation.
fn all_operations(document: &Value) -> impl Iterator<Item = (&str, &str, &Value)> {
    let paths = document["paths"].as_object().into_iter().flatten();
    paths.flat_map(|(path, methods)| {
        let methods = methods.as_object().into_iter().flatten();
        methods.map(move |(method, operation)| (path.as_str(), method.as_str(), operation))
    })
}
