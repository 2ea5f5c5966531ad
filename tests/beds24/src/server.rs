//! An account over HTTP, on the wall clock.

use std::sync::{Arc, Mutex, MutexGuard};

use poem::http::StatusCode;
use poem::listener::TcpAcceptor;
use serde_json::{Value, json};
use tokio::task::JoinHandle;

use crate::account::Account;
use crate::http::{Request, Response};

/// A running stand-in. Dropping it stops it.
pub struct Server {
    shared: Arc<Shared>,
    task: JoinHandle<std::io::Result<()>>,
}

struct Shared {
    url: String,
    account: Mutex<Account>,
    http: reqwest::Client,
    runtime: tokio::runtime::Handle,
}

impl Server {
    /// Serves an empty account on the current runtime.
    ///
    /// # Errors
    /// When the address cannot be bound.
    pub async fn start(address: &str) -> std::io::Result<Self> {
        let listener = tokio::net::TcpListener::bind(address).await?;
        let shared = Arc::new(Shared {
            url: format!("http://{}", listener.local_addr()?),
            account: Mutex::default(),
            http: reqwest::Client::builder().no_proxy().build().map_err(std::io::Error::other)?,
            runtime: tokio::runtime::Handle::current(),
        });
        let served = Arc::clone(&shared);
        let endpoint = poem::endpoint::make(move |request| Arc::clone(&served).serve(request));
        let server = poem::Server::new_with_acceptor(TcpAcceptor::from_tokio(listener)?);
        Ok(Self { shared, task: tokio::spawn(server.run(endpoint)) })
    }

    /// The URL under which `/v2` and `/control` are.
    pub fn url(&self) -> &str {
        &self.shared.url
    }

    /// The value for the setting `channels.beds24_url`.
    pub fn api_url(&self) -> String {
        format!("{}/v2", self.url())
    }

    /// Performs one of the actions that the README lists, and sends its webhooks.
    ///
    /// # Errors
    /// The reason, if the action is invalid or refused.
    pub fn control(&self, name: &str, body: Value) -> Result<Value, String> {
        self.shared.control(name, &body)
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        self.task.abort();
    }
}

impl Shared {
    fn account(&self) -> MutexGuard<'_, Account> {
        self.account.lock().expect("no panic while locked")
    }

    fn control(&self, name: &str, body: &Value) -> Result<Value, String> {
        let mut account = self.account();
        let reply = account.control(now_ms(), name, body);
        for webhook in account.take_webhooks() {
            let post = self.http.post(webhook.url).body(webhook.body);
            let post = webhook.headers.into_iter().fold(post, |post, (name, value)| post.header(name, value));
            self.runtime.spawn(async move { post.send().await });
        }
        reply
    }

    async fn serve(self: Arc<Self>, mut request: poem::Request) -> poem::Result<poem::Response> {
        let body = request.take_body().into_string().await?;
        let response = if let Some(name) = request.uri().path().strip_prefix("/control/") {
            let body = serde_json::from_str(if body.is_empty() { "{}" } else { &body });
            match body.map_err(|error| error.to_string()).and_then(|body| self.control(name, &body)) {
                Ok(reply) => Response::json(200, &reply),
                Err(error) => Response::json(409, &json!({ "error": error })),
            }
        } else {
            let headers = request.headers().iter();
            let request = Request {
                method: request.method().to_string(),
                url: format!("{}{}", self.url, request.uri()),
                headers: headers
                    .map(|(name, value)| (name.to_string(), value.to_str().unwrap_or("").to_owned()))
                    .collect(),
                body,
            };
            let response = self.account().handle(now_ms(), &request);
            let hangs = self.account().hangs(&request);
            if hangs {
                std::future::pending::<()>().await;
            }
            response
        };
        let head =
            poem::Response::builder().status(StatusCode::from_u16(response.status).expect("a valid status"));
        let head = response.headers.into_iter().fold(head, |head, (name, value)| head.header(name, value));
        Ok(head.body(response.body))
    }
}

fn now_ms() -> i64 {
    jiff::Timestamp::now().as_millisecond()
}
