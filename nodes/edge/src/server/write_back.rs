//! Round trips: a `PATCH` or `PUT` accepts the body of the `GET` of its path.
//!
//! A member is read-only if the schema of the `GET` has it, and that of the request does not. A body with such members is compared with
//! the resource as it is now. If their values are the same, they are removed; otherwise the request is refused. The operation gets the
//! rest, which for a `PATCH` is only the members that differ. Other bodies are passed on as they are, without a read.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::{Arc, OnceLock};

use poem::http::{Method, StatusCode, header};
use poem::{Endpoint, Request, Response, Route};
use poem_openapi::__private::UrlQuery;
use poem_openapi::OpenApi;
use poem_openapi::registry::{MetaOperation, MetaParamIn, MetaSchema, MetaSchemaRef, Registry};
use serde_json::{Map, Value};

use crate::error::ApiError;
use crate::etag::{ETag, IfMatch};
use crate::json::parse_json;
use crate::payload::{JSON, check_content_type, check_patch_type};
use crate::problem::{FieldError, Problem, problem_types};

/// Read-only members that other changes rewrite. They are not compared, so that one body can be sent several times.
const RECORDS_OF_CHANGES: [&str; 3] = ["updated_at", "timeline", "warnings"];
/// The depth to which schemas are followed: they may be recursive.
const DEPTH_MAX: usize = 8;
/// The maximum number of errors that are reported.
const ERRORS_MAX: usize = 20;

/// The body of a request as it was sent, in its data, if read-only members were removed. It has the ids of the items of lists.
#[derive(Debug, Clone)]
pub struct WrittenBack(pub Arc<Value>);

/// The schemas of a write, and of the `GET` of its path.
pub(crate) struct WriteBack {
    read: MetaSchemaRef,
    written: MetaSchemaRef,
    /// Whether the write responds like the `GET`.
    responds_alike: bool,
    register: fn(&mut Registry),
    /// Made on first use: registering all schemas of an API would delay the start.
    members: OnceLock<Members>,
}

/// The writes of an API whose path can be read, by path (as in its document) and method.
pub(crate) fn of_api<F: OpenApi>() -> HashMap<(String, Method), WriteBack> {
    let mut found = HashMap::new();
    for path in F::meta().into_iter().flat_map(|api| api.paths) {
        // A table for a range of dates is not the resource of its path.
        let is_whole = |get: &&MetaOperation| {
            get.method == Method::GET
                && !get.params.iter().any(|one| one.required && matches!(one.in_type, MetaParamIn::Query))
        };
        let Some(read) = path.operations.iter().find(is_whole).and_then(response_schema) else { continue };
        for write in path.operations.iter().filter(|one| [Method::PATCH, Method::PUT].contains(&one.method)) {
            let mut bodies = write.request.iter().flat_map(|request| &request.content);
            let Some(body) = bodies.find(|body| body.content_type == JSON) else { continue };
            let write_back = WriteBack {
                read: read.clone(),
                written: body.schema.clone(),
                responds_alike: response_schema(write) == Some(read),
                register: F::register,
                members: OnceLock::new(),
            };
            found.insert((path.path.clone(), write.method.clone()), write_back);
        }
    }
    found
}

fn response_schema(operation: &MetaOperation) -> Option<&MetaSchemaRef> {
    let success = operation.responses.responses.iter().find(|response| response.status == Some(200))?;
    success.content.iter().find(|content| content.content_type == JSON).map(|content| &content.schema)
}

impl WriteBack {
    /// Removes the read-only members of a request's body. `get` has the `GET` of its path. Returns the response if the operation is
    /// not to be called: nothing changes, or the resource cannot be read now.
    ///
    /// # Errors
    /// 412 for a version that is not the present one; 400 that names the read-only members with other values.
    pub(crate) async fn prepare(
        &self,
        request: &mut Request,
        get: &Route,
    ) -> Result<Option<Response>, ApiError> {
        let is_patch = request.method() == Method::PATCH;
        let check_type = if is_patch { check_patch_type } else { check_content_type };
        let bytes = request.take_body().into_bytes().await;
        let bytes = bytes.map_err(|_| ApiError::bad_request("The body is incomplete."))?;
        request.set_body(bytes.clone());
        // The operation reports all other faults.
        let Ok((sent, repeated)) = parse_json(&bytes) else { return Ok(None) };
        let members = self.members();
        if check_type(request).is_err() || !repeated.is_empty() || !members.has_read_only(&sent) {
            return Ok(None);
        }
        let Ok(mut response) = get.call(reading(request)).await else { return Ok(None) };
        if response.status() != StatusCode::OK {
            // For a caller who cannot read the resource, these members stay unknown ones.
            return Ok(response.status().is_server_error().then_some(response));
        }
        check_version(request, &response)?;
        let stored = response.take_body().into_bytes().await.unwrap_or_default();
        let Ok(present) = serde_json::from_slice::<Value>(&stored) else { return Ok(None) };

        let mut rest = sent.clone();
        let mut errors = Vec::new();
        members.remove_read_only(&mut rest, Some(&present), "", &mut errors);
        if !errors.is_empty() {
            errors.truncate(ERRORS_MAX);
            return Err(Problem::new(&problem_types::INVALID).fields(errors).into());
        }
        let is_unchanged = if is_patch {
            let Some(changes) = rest.as_object_mut() else { return Ok(None) };
            let is_as_read =
                |name: &str| members.written.contains(name) && is_same(&sent[name], &present[name]);
            changes.retain(|name, _| !is_as_read(name));
            changes.is_empty()
        } else {
            let mut writable = present.clone();
            members.remove_read_only(&mut writable, None, "", &mut errors);
            is_same(&rest, &writable)
        };
        if is_unchanged && self.responds_alike {
            response.set_body(stored);
            return Ok(Some(response));
        }
        request.set_body(rest.to_string());
        request.set_data(WrittenBack(Arc::new(sent)));
        Ok(None)
    }

    fn members(&self) -> &Members {
        self.members.get_or_init(|| {
            let mut registry = Registry::new();
            (self.register)(&mut registry);
            let both = record(&registry, &self.read).zip(record(&registry, &self.written));
            both.map(|(read, written)| Members::of(&registry, read, written, 0)).unwrap_or_default()
        })
    }
}

/// A `GET` with the path, the caller and the deadline of a request.
fn reading(request: &Request) -> Request {
    let mut get = Request::builder().uri(request.uri().clone()).finish();
    get.headers_mut().clone_from(request.headers());
    get.extensions_mut().clone_from(request.extensions());
    get.extensions_mut().insert(UrlQuery(Vec::new()));
    get
}

fn check_version(request: &Request, present: &Response) -> Result<(), ApiError> {
    let expected = request.header(header::IF_MATCH).and_then(|tags| tags.parse::<IfMatch>().ok());
    match expected.zip(present.header(header::ETAG)) {
        Some((expected, tag)) if !expected.matches(&ETag::from_header(tag)) => {
            Err(ApiError::precondition_failed())
        }
        _ => Ok(()),
    }
}

/// The members of an object, or of the items of a list.
#[derive(Debug, Default)]
struct Members {
    written: BTreeSet<&'static str>,
    read_only: BTreeSet<&'static str>,
    /// Read as a plain value, and changed with an object: a new email address needs the password.
    guarded: BTreeSet<&'static str>,
    nested: BTreeMap<&'static str, Members>,
}

impl Members {
    fn of(registry: &Registry, read: &MetaSchema, written: &MetaSchema, depth: usize) -> Self {
        let mut members =
            Self { written: written.properties.iter().map(|(name, _)| *name).collect(), ..Self::default() };
        for (name, shown) in &read.properties {
            let Some((_, accepted)) = written.properties.iter().find(|(other, _)| other == name) else {
                members.read_only.insert(*name);
                continue;
            };
            match (record(registry, shown), record(registry, accepted)) {
                (Some(read), Some(written)) if depth < DEPTH_MAX => {
                    members.nested.insert(*name, Self::of(registry, read, written, depth + 1));
                }
                (None, Some(_)) => {
                    members.guarded.insert(*name);
                }
                _ => {}
            }
        }
        members
    }

    fn is_read_only(&self, name: &str, value: &Value) -> bool {
        self.read_only.contains(name) || (self.guarded.contains(name) && value.is_string())
    }

    fn has_read_only(&self, sent: &Value) -> bool {
        match sent {
            Value::Array(items) => items.iter().any(|item| self.has_read_only(item)),
            Value::Object(object) => object.iter().any(|(name, value)| {
                self.is_read_only(name, value)
                    || self.nested.get(name.as_str()).is_some_and(|nested| nested.has_read_only(value))
            }),
            _ => false,
        }
    }

    /// `present` is none for a new item of a list, which has nothing to be compared with.
    fn remove_read_only(
        &self,
        sent: &mut Value,
        present: Option<&Value>,
        at: &str,
        errors: &mut Vec<FieldError>,
    ) {
        match sent {
            Value::Array(items) => {
                let stored = present.and_then(Value::as_array).map_or(&[][..], Vec::as_slice);
                for (index, item) in items.iter_mut().enumerate().filter(|(_, item)| item.is_object()) {
                    let present = stored.iter().find(|one| !one["id"].is_null() && one["id"] == item["id"]);
                    self.remove_read_only(item, present, &format!("{at}/{index}"), errors);
                }
            }
            Value::Object(object) => self.remove_from_object(object, present, at, errors),
            _ => {}
        }
    }

    fn remove_from_object(
        &self,
        sent: &mut Map<String, Value>,
        present: Option<&Value>,
        at: &str,
        errors: &mut Vec<FieldError>,
    ) {
        sent.retain(|name, value| {
            let present = present.map(|object| &object[name]);
            if self.is_read_only(name, value) {
                let is_compared = !RECORDS_OF_CHANGES.contains(&name.as_str());
                if is_compared && present.is_some_and(|present| !is_same(value, present)) {
                    let detail = "cannot be changed in this way, or has changed since it was read";
                    errors.push(FieldError::named(at, name, "read-only", detail));
                }
                return false;
            }
            if let Some(nested) = self.nested.get(name.as_str()) {
                nested.remove_read_only(value, present, &format!("{at}/{name}"), errors);
            }
            // Many libraries write an absent member as null.
            !(value.is_null() && present.is_some_and(Value::is_null) && self.written.contains(name.as_str()))
        });
    }
}

/// The schema of an object with named members, also behind a description or as the item of a list.
fn record<'a>(registry: &'a Registry, schema: &'a MetaSchemaRef) -> Option<&'a MetaSchema> {
    let schema: &MetaSchema = match schema {
        MetaSchemaRef::Inline(schema) => schema,
        MetaSchemaRef::Reference(name) => registry.schemas.get(name)?,
    };
    if schema.properties.is_empty() {
        schema.items.as_deref().into_iter().chain(&schema.all_of).find_map(|inner| record(registry, inner))
    } else {
        Some(schema)
    }
}

/// Equality of JSON that has been through a client: null is an absent member, and `8.0` is `8`.
fn is_same(one: &Value, other: &Value) -> bool {
    match (one, other) {
        (Value::Object(a), Value::Object(b)) => {
            a.keys().chain(b.keys()).all(|name| is_same(&one[name], &other[name]))
        }
        (Value::Array(a), Value::Array(b)) => {
            a.len() == b.len() && a.iter().zip(b).all(|(a, b)| is_same(a, b))
        }
        (Value::Number(a), Value::Number(b)) => a.as_f64() == b.as_f64(),
        _ => one == other,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn read_only_members_are_removed_if_they_are_as_read_and_refused_otherwise() {
        let line =
            Members { written: ["id", "text"].into(), read_only: ["amount"].into(), ..Members::default() };
        let members = Members {
            written: ["title", "lines", "email"].into(),
            read_only: ["status", "rating", "updated_at"].into(),
            guarded: ["email"].into(),
            nested: [("lines", line)].into(),
        };
        let present = json!({
            "status": "open", "rating": 8.0, "updated_at": 2, "email": "a", "lines": [{"id": 1, "amount": 5}],
        });
        for (mut sent, rest, refused) in [
            (json!({"status": "open", "rating": 8, "updated_at": 1, "email": "a"}), json!({}), vec![]),
            (json!({"title": null, "titel": null}), json!({"titel": null}), vec![]),
            (json!({"email": {"new": "b"}}), json!({"email": {"new": "b"}}), vec![]),
            (json!({"email": "b", "status": null}), json!({}), vec!["/email", "/status"]),
            (
                json!({"lines": [{"id": 2, "amount": 9}, {"id": 1, "amount": 9, "text": "A"}]}),
                json!({"lines": [{"id": 2}, {"id": 1, "text": "A"}]}),
                vec!["/lines/1/amount"],
            ),
        ] {
            let mut errors = Vec::new();
            members.remove_read_only(&mut sent, Some(&present), "", &mut errors);
            assert_eq!(sent, rest);
            assert_eq!(errors.iter().map(|error| error.pointer.as_str()).collect::<Vec<_>>(), refused);
        }
    }
}
