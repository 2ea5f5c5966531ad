//! Requests, responses and the conventions that all operations share.

use std::str::FromStr;

use jiff::civil::{Date, DateTime};
use serde::Serialize;
use serde_json::{Value, json};

/// A request to the API, or a webhook from it.
#[derive(Debug, Clone, Serialize)]
pub struct Request {
    pub method: String,
    /// With the query. The API ignores everything up to `/v2`.
    pub url: String,
    pub headers: Vec<(String, String)>,
    pub body: String,
}

/// A response of the API.
#[derive(Debug, Clone, Serialize)]
pub struct Response {
    pub status: u16,
    pub headers: Vec<(String, String)>,
    pub body: String,
}

impl Request {
    /// A request to `path`, which is below `/v2`.
    pub fn new(
        method: &str,
        path: &str,
        query: &[(&str, String)],
        headers: &[(&str, String)],
        body: &[u8],
    ) -> Self {
        let query = form_urlencoded::Serializer::new(String::new()).extend_pairs(query).finish();
        Self {
            method: method.to_owned(),
            url: format!("/v2{path}?{query}"),
            headers: headers.iter().map(|(name, value)| (name.to_string(), value.clone())).collect(),
            body: String::from_utf8_lossy(body).into_owned(),
        }
    }

    pub(crate) fn header(&self, name: &str) -> &str {
        self.headers.iter().find(|(key, _)| key.eq_ignore_ascii_case(name)).map_or("", |(_, value)| value)
    }

    pub(crate) fn path(&self) -> &str {
        let path = self.url.split_once('?').map_or(&*self.url, |(path, _)| path);
        path.split_once("/v2").map_or("", |(_, path)| path)
    }

    /// The query, if it has only `page` and the parameters in `known`, which spaces separate.
    pub(crate) fn query(&self, known: &str) -> Result<Query, Response> {
        let (base, query) = self.url.split_once('?').unwrap_or((&self.url, ""));
        let pairs: Vec<_> = form_urlencoded::parse(query.as_bytes()).into_owned().collect();
        match pairs.iter().find(|(name, _)| name != "page" && !known.split(' ').any(|known| known == name)) {
            Some((name, _)) => Err(Response::invalid(name)),
            None => Ok(Query { base: base.to_owned(), pairs }),
        }
    }
}

impl Response {
    pub(crate) fn json(status: u16, body: &Value) -> Self {
        let headers = vec![("content-type".to_owned(), "application/json".to_owned())];
        Self { status, headers, body: body.to_string() }
    }

    pub(crate) fn error(status: u16, error: &str) -> Self {
        Self::json(status, &json!({ "success": false, "type": "error", "code": status, "error": error }))
    }

    pub(crate) fn invalid(name: &str) -> Self {
        Self::error(400, &format!("Invalid {name}"))
    }

    /// The error page of a proxy in front of the API.
    pub(crate) fn of_proxy(status: u16) -> Self {
        let headers = vec![("content-type".to_owned(), "text/html".to_owned())];
        Self { status, headers, body: format!("<html><h1>Error {status}</h1></html>") }
    }
}

pub(crate) struct Query {
    base: String,
    pairs: Vec<(String, String)>,
}

impl Query {
    pub fn all<T: FromStr>(&self, name: &str) -> Result<Vec<T>, Response> {
        let values = self.pairs.iter().filter(|(key, _)| key == name);
        values.map(|(_, value)| value.parse().map_err(|_| Response::invalid(name))).collect()
    }

    pub fn one<T: FromStr>(&self, name: &str) -> Result<Option<T>, Response> {
        Ok(self.all(name)?.pop())
    }

    pub fn flag(&self, name: &str) -> Result<bool, Response> {
        Ok(self.one(name)?.unwrap_or(false))
    }

    /// A time in UTC. The documents describe it both with and without the zone.
    pub fn time(&self, name: &str) -> Result<Option<DateTime>, Response> {
        let time = self.one::<String>(name)?.map(|text| text.trim_end_matches('Z').parse());
        time.transpose().map_err(|_| Response::invalid(name))
    }

    /// The requested page of `items`.
    pub fn page<T>(
        &self,
        kind: &str,
        size: usize,
        items: &[T],
        show: impl Fn(&T) -> Value,
    ) -> Result<Response, Response> {
        let page = self.one::<std::num::NonZeroUsize>("page")?.map_or(1, usize::from);
        let data: Vec<_> = items.iter().skip((page - 1) * size).take(size).map(show).collect();
        let has_next = items.len() > page * size;
        let mut body = json!({ "success": true, "type": kind, "count": data.len(), "pages": { "nextPageExists": has_next } });
        body["data"] = Value::Array(data);
        if has_next {
            let mut next = form_urlencoded::Serializer::new(String::new());
            next.extend_pairs(self.pairs.iter().filter(|(name, _)| name != "page"));
            next.append_pair("page", &(page + 1).to_string());
            body["pages"]["nextPageLink"] = format!("{}?{}", self.base, next.finish()).into();
        }
        Ok(Response::json(200, &body))
    }
}

/// An empty filter admits everything.
pub(crate) fn admits<T: PartialEq>(filter: &[T], value: &T) -> bool {
    filter.is_empty() || filter.contains(value)
}

/// The time in UTC, in whole seconds.
pub(crate) fn utc(now_ms: i64) -> DateTime {
    jiff::tz::Offset::UTC.to_datetime(jiff::Timestamp::from_second(now_ms / 1000).unwrap_or_default())
}

/// The dates from `from` on.
pub(crate) fn dates(from: Date) -> impl Iterator<Item = Date> {
    std::iter::successors(Some(from), |date| date.tomorrow().ok())
}

/// Sets the fields of the object `changes` in `object`.
pub(crate) fn merged(mut object: Value, changes: &Value) -> Value {
    for (name, value) in changes.as_object().into_iter().flatten() {
        object[name] = value.clone();
    }
    object
}

/// Removes the fields in `names`, which spaces separate.
pub(crate) fn remove(object: &mut Value, names: &str) {
    if let Some(object) = object.as_object_mut() {
        for name in names.split(' ') {
            object.remove(name);
        }
    }
}

/// A field of a JSON object. A missing one is read as null.
pub(crate) fn field<'a, T: serde::Deserialize<'a>>(object: &'a Value, name: &str) -> Result<T, String> {
    T::deserialize(&object[name]).map_err(|error| format!("{name}: {error}"))
}
