//! Behaves like the real server for the client `cli_1` with the secret `s&cret`.

use std::collections::{HashMap, VecDeque};
use std::sync::{Arc, Mutex};
use std::time::Instant;

use auberge_client::models::Reservation;
use auberge_client::{Builder, Client};
use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};

/// What the server does with a request that has a valid token.
pub enum Step {
    Answer(u16, &'static str),
    /// 429 or 503 with `Retry-After`.
    Wait(u16, &'static str),
    /// Closes the connection without a response.
    Drop,
    /// Sends half of the response and then nothing.
    Stall,
}

#[derive(Debug, Clone)]
pub struct Seen {
    pub target: String,
    pub headers: HashMap<String, String>,
    pub body: String,
    pub at: Instant,
}

pub struct State {
    pub steps: VecDeque<Step>,
    pub seen: Vec<Seen>,
    pub tokens: u32,
    pub lifetime: u32,
    pub revoked: u32,
}

#[derive(Clone)]
pub struct Server {
    pub url: String,
    state: Arc<Mutex<State>>,
}

impl Server {
    /// Each request takes one step. After the last one, the answer is a reservation.
    pub async fn start(steps: impl IntoIterator<Item = Step>) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
        let state = State {
            steps: steps.into_iter().collect(),
            seen: Vec::new(),
            tokens: 0,
            lifetime: 600,
            revoked: 0,
        };
        let server = Self {
            url: format!("http://{}/", listener.local_addr().expect("an address")),
            state: Arc::new(Mutex::new(state)),
        };
        let accepting = server.clone();
        tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                let server = accepting.clone();
                tokio::spawn(async move { server.serve(stream).await });
            }
        });
        server
    }

    pub fn client(&self) -> Client {
        self.builder().client_credentials("cli_1", "s&cret").build().expect("valid settings")
    }

    pub fn builder(&self) -> Builder {
        Client::builder(&self.url)
    }

    pub fn state(&self) -> std::sync::MutexGuard<'_, State> {
        self.state.lock().expect("no test panicked with the lock")
    }

    async fn serve(&self, stream: TcpStream) {
        let mut stream = BufReader::new(stream);
        let mut first = String::new();
        if stream.read_line(&mut first).await.unwrap_or(0) == 0 {
            return;
        }
        let mut headers = HashMap::new();
        loop {
            let mut line = String::new();
            stream.read_line(&mut line).await.expect("a header");
            let Some((name, value)) = line.trim_end().split_once(": ") else { break };
            headers.insert(name.to_ascii_lowercase(), value.to_owned());
        }
        let length = headers.get("content-length").map_or(0, |length| length.parse().expect("a length"));
        let mut body = vec![0; length];
        stream.read_exact(&mut body).await.expect("a body");
        let target = first.split(' ').nth(1).expect("a target").to_owned();
        let body = String::from_utf8(body).expect("text");
        let response = self.respond(Seen { target, headers, body, at: Instant::now() });
        let Some((status, extra, body)) = response else { return };
        let length = if extra == STALL { body.len() + 1 } else { body.len() };
        let head = format!(
            "HTTP/1.1 {status} X\r\nX-Request-Id: request-1\r\nETag: \"7\"\r\nConnection: close\r\nContent-Length: {length}\r\n{extra}\r\n"
        );
        stream.write_all((head + &body).as_bytes()).await.expect("the client reads");
        if extra == STALL {
            std::future::pending::<()>().await;
        }
    }

    /// Returns status, additional headers and body.
    fn respond(&self, request: Seen) -> Option<(u16, String, String)> {
        let mut state = self.state();
        if request.target == "/oauth/token" {
            let expected = "grant_type=client_credentials&client_id=cli_1&client_secret=s%26cret";
            if request.body != expected {
                let error = r#"{"error":"invalid_client","error_description":"unknown client"}"#;
                return Some((401, String::new(), error.to_owned()));
            }
            state.tokens += 1;
            let (number, lifetime) = (state.tokens, state.lifetime);
            let token = format!(
                r#"{{"access_token":"token-{number}","token_type":"Bearer","expires_in":{lifetime}}}"#
            );
            return Some((200, String::new(), token));
        }
        let authorized =
            request.headers.get("authorization") == Some(&format!("Bearer token-{}", state.tokens));
        state.seen.push(request);
        if !authorized || state.tokens == state.revoked {
            let problem =
                r#"{"type":"/problems/unauthenticated","title":"No valid access token","status":401}"#;
            return Some((401, String::new(), problem.to_owned()));
        }
        match state.steps.pop_front() {
            None => Some((200, String::new(), reservation("held"))),
            Some(Step::Answer(status, body)) => Some((status, String::new(), body.to_owned())),
            Some(Step::Wait(status, seconds)) => {
                let problem =
                    format!(r#"{{"type":"/problems/unavailable","title":"Not now","status":{status}}}"#);
                Some((status, format!("Retry-After: {seconds}\r\n"), problem))
            }
            Some(Step::Drop) => None,
            Some(Step::Stall) => Some((200, STALL.to_owned(), "{".to_owned())),
        }
    }
}

const STALL: &str = "X-Stall: 1\r\n";

/// A reservation with all required members, and one of a newer server.
pub fn reservation(status: &str) -> String {
    let reservation = Reservation { id: "rsv_1".into(), status: status.into(), ..Default::default() };
    let mut json = serde_json::to_value(reservation).expect("JSON");
    json["new_member"] = 1.into();
    json.to_string()
}
