//! An HTTP client of one server's REST API, with a token.

use std::time::Duration;

use anyhow::{Context, anyhow};
use protocol::ProblemType;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::waiting::reported;

pub(super) const TIMEOUT: Duration = Duration::from_secs(120);

/// A page of a list.
#[derive(Debug, Serialize, Deserialize)]
pub struct Page<T> {
    pub items: Vec<T>,
    pub next_cursor: Option<String>,
}

/// A server's address, and a token for it.
#[derive(Debug, Clone)]
pub struct ApiClient {
    pub(super) http: reqwest::Client,
    pub(super) url: String,
    pub(super) token: String,
}

impl ApiClient {
    /// A client with a token, for the server that has the administrator's `file` in its data directory, whether or not the file exists.
    ///
    /// # Errors
    /// When the HTTP client cannot be created.
    pub async fn of_own_server(url: &str, token: String, file: &std::path::Path) -> anyhow::Result<Self> {
        let edge = super::edges::find_own(url, &[], file).await?;
        Ok(Self { http: edge.http, url: edge.url, token })
    }

    pub fn url(&self) -> &str {
        &self.url
    }

    /// Whether the edge at `address`, a node of the same cluster, is ready. With TLS it is assumed to be: certificates do not
    /// contain this address.
    pub async fn is_ready(&self, address: std::net::SocketAddr) -> bool {
        if self.url.starts_with("https://") {
            return true;
        }
        let response = self.http.get(format!("http://{address}/readyz")).send().await;
        response.is_ok_and(|response| response.status().is_success())
    }

    /// A request to a path, with the token.
    pub fn request(&self, method: reqwest::Method, path: &str) -> reqwest::RequestBuilder {
        self.http.request(method, format!("{}{path}", self.url)).bearer_auth(&self.token)
    }

    /// Gets JSON.
    ///
    /// # Errors
    /// When the server cannot be reached, or refuses; its problem document as one line.
    pub async fn get<T: DeserializeOwned>(&self, path: &str) -> anyhow::Result<T> {
        self.answer(path, self.request(reqwest::Method::GET, path)).await
    }

    /// Gets all items of a list. `path` has a query.
    ///
    /// # Errors
    /// As [`Self::get`], and when a page lacks the items of a shard that is down.
    pub async fn list(&self, path: &str) -> anyhow::Result<Vec<Value>> {
        let mut items = Vec::new();
        let mut page: Value = self.get(path).await?;
        loop {
            if let Some(shards) = page.get("unreachable") {
                return Err(anyhow!("the list is incomplete, because these shards are down: {shards}"));
            }
            items.extend(page["items"].as_array().into_iter().flatten().cloned());
            let Some(cursor) = page["next_cursor"].as_str() else { return Ok(items) };
            page = self.get(&format!("{path}&cursor={cursor}")).await?;
        }
    }

    /// Posts JSON and gets JSON.
    ///
    /// # Errors
    /// When the server cannot be reached, or refuses; its problem document as one line.
    pub async fn post<T: DeserializeOwned>(&self, path: &str, body: &impl Serialize) -> anyhow::Result<T> {
        self.answer(path, self.request(reqwest::Method::POST, path).json(body)).await
    }

    /// Sends a request, and prints a progress message if it is slow.
    async fn answer<T: DeserializeOwned>(
        &self,
        path: &str,
        request: reqwest::RequestBuilder,
    ) -> anyhow::Result<T> {
        let path = path.split('?').next().unwrap_or_default();
        reported(&format!("{} to answer {path}", self.url), TIMEOUT, send(request)).await
    }
}

/// Sends a request, and parses the JSON of its response (null if it is empty).
///
/// # Errors
/// When the server cannot be reached, or refuses; its problem document as one line.
pub async fn send<T: DeserializeOwned>(request: reqwest::RequestBuilder) -> anyhow::Result<T> {
    let response = request.send().await.context("no response: is the server running?")?;
    let bytes = body_of(response).await?;
    let bytes = if bytes.is_empty() { b"null" } else { &bytes[..] };
    serde_json::from_slice(bytes).context("unexpected response")
}

/// The body of a successful response.
///
/// # Errors
/// When it is cut off, or the server refuses; its problem document as one line.
pub async fn body_of(response: reqwest::Response) -> anyhow::Result<Vec<u8>> {
    let status = response.status();
    let bytes = response.bytes().await.context("the response was cut off")?;
    if status.is_success() { Ok(bytes.into()) } else { Err(problem(status, &bytes)) }
}

/// A problem document as one line.
pub fn problem(status: reqwest::StatusCode, bytes: &[u8]) -> anyhow::Error {
    let Ok(problem) = serde_json::from_slice::<Value>(bytes) else {
        return anyhow!("the server responded with {status}");
    };
    let member = |name: &str| problem[name].as_str().unwrap_or_default().to_owned();
    let fields = problem["errors"].as_array().into_iter().flatten();
    let fields: Vec<_> = fields
        .map(|error| {
            format!(
                "{} {}",
                error["pointer"].as_str().unwrap_or_default(),
                error["detail"].as_str().unwrap_or_default()
            )
        })
        .collect();
    let (title, detail, fields) = (member("title"), member("detail"), fields.join("; "));
    // The detail of a 404 names the resource, and the title would only repeat it.
    let is_title_repeated = detail.contains(&title) || (status.as_u16() == 404 && !detail.is_empty());
    let parts =
        [(&title, is_title_repeated), (&detail, fields.contains(&detail)), (&fields, fields.is_empty())];
    let shown: Vec<_> =
        parts.iter().filter(|(_, is_left_out)| !is_left_out).map(|(part, _)| part.as_str()).collect();
    let text = format!("{} ({})", shown.join(": "), status.as_u16());
    let slug = member("type").rsplit('/').next().unwrap_or_default().to_owned();
    Refused { slug, text }.into()
}

/// A problem document of the server.
#[derive(Debug, thiserror::Error)]
#[error("{text}")]
struct Refused {
    slug: String,
    text: String,
}

/// Whether `error` is the server's problem of this type.
pub fn is_problem(error: &anyhow::Error, problem: &ProblemType) -> bool {
    error.downcast_ref::<Refused>().is_some_and(|refused| refused.slug == problem.slug)
}

#[cfg(test)]
mod tests {
    use reqwest::StatusCode;
    use serde_json::json;

    #[test]
    fn a_problem_says_each_thing_once() {
        let errors = json!([{"pointer": "/amount", "detail": "Nothing is left."}]);
        for (problem, line) in [
            (json!({"title": "Too much"}), "Too much"),
            (json!({"title": "Too much", "detail": "Too much."}), "Too much."),
            (json!({"title": "Too much", "detail": "Nothing is left."}), "Too much: Nothing is left."),
            (
                json!({"title": "Too much", "detail": "Nothing is left.", "errors": errors}),
                "Too much: /amount Nothing is left.",
            ),
            (
                json!({"title": "Too much", "detail": "1 fault", "errors": errors}),
                "Too much: 1 fault: /amount Nothing is left.",
            ),
        ] {
            let error = super::problem(StatusCode::CONFLICT, problem.to_string().as_bytes());
            assert_eq!(error.to_string(), format!("{line} (409)"));
        }
    }
}
