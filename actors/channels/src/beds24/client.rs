//! Requests to Beds24: tokens, credits, pages and errors.

use contracts::channels::{Credits, FailureKind};
use protocol::Timestamp;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::values::{Query, integer, text};
use crate::sync::adapter::Fault;
use crate::sync::vault::Vault;
use crate::transport::{HttpRequest, HttpResponse, Transport};

const TOKEN: &str = "/authentication/token";
/// The credits of an account, unless it has bought more, and their period.
const CREDITS: u32 = 100;
const PERIOD_SECS: u32 = 300;
/// The pause after a 429 that names none.
const THROTTLED_SECS: u32 = 30;
/// The most pages of a list that is read at once.
const PAGES_MAX: u32 = 100;

pub(crate) struct Beds24<'a> {
    transport: &'a dyn Transport,
    pub(super) now: Timestamp,
    pub(super) tokens: Tokens,
    has_new_tokens: bool,
    pub(super) has_unstored_tokens: bool,
    /// Whether Beds24 has replaced the refresh token, and the new one is not in the vault.
    is_rotated: bool,
    pub(super) vault: Option<Vault>,
    pub(super) credits: Option<Credits>,
    /// The `Date` of the last response.
    pub(super) remote_time: Option<Timestamp>,
}

#[derive(Default, Serialize, Deserialize)]
pub(super) struct Tokens {
    refresh: String,
    access: String,
    refresh_at: Timestamp,
}

impl<'a> Beds24<'a> {
    pub fn new(transport: &'a dyn Transport) -> Self {
        Self {
            transport,
            now: Timestamp(0),
            tokens: Tokens::default(),
            has_new_tokens: false,
            has_unstored_tokens: false,
            is_rotated: false,
            vault: None,
            credits: None,
            remote_time: None,
        }
    }

    pub(super) async fn list(&mut self, path: &'static str, query: Query) -> Result<Vec<Value>, Fault> {
        let mut all = Vec::new();
        for page in 1..=PAGES_MAX {
            let (rows, has_more) = self.page(path, query.clone(), page).await?;
            all.extend(rows);
            if !has_more {
                return Ok(all);
            }
        }
        Err((FailureKind::Rejected, format!("{path} has more than {PAGES_MAX} pages")))
    }

    /// The rows of a page, and whether another follows.
    pub(super) async fn page(
        &mut self,
        path: &'static str,
        mut query: Query,
        page: u32,
    ) -> Result<(Vec<Value>, bool), Fault> {
        query.extend((page > 1).then(|| ("page", page.to_string())));
        let mut reply = self.call("GET", path, query, Vec::new()).await?;
        let Some(Value::Array(rows)) = reply.get_mut("data").map(Value::take) else {
            return Err(unreadable());
        };
        Ok((rows, reply["pages"]["nextPageExists"] == true))
    }

    pub(super) async fn call(
        &mut self,
        method: &'static str,
        path: &'static str,
        query: Query,
        body: Vec<u8>,
    ) -> Result<Value, Fault> {
        let mut refreshes = self.tokens.refresh_at <= self.now && !self.has_new_tokens;
        loop {
            if refreshes {
                let headers = vec![("refreshToken", self.tokens.refresh.clone())];
                self.obtain_tokens(TOKEN, headers, FailureKind::Unauthorized).await?;
            }
            self.store_rotated().await?;
            let headers = vec![("token", self.tokens.access.clone())];
            match self
                .send(HttpRequest { method, path, query: query.clone(), headers, body: body.clone() })
                .await
            {
                Err((FailureKind::Unauthorized, _)) if !self.has_new_tokens => refreshes = true,
                result => return result,
            }
        }
    }

    async fn store_rotated(&mut self) -> Result<(), Fault> {
        let Some(vault) = self.vault.as_ref().filter(|_| self.is_rotated) else { return Ok(()) };
        let credential = serde_json::to_string(&self.tokens).map_err(|_| unreadable())?;
        let is_stored = vault.store(credential).await?;
        // If another exchange has stored its tokens first, these must neither be used nor replace them.
        self.has_unstored_tokens = false;
        self.is_rotated = !is_stored;
        if is_stored { Ok(()) } else { Err((FailureKind::Internal, "the tokens have changed".to_owned())) }
    }

    pub(super) async fn obtain_tokens(
        &mut self,
        path: &'static str,
        headers: Query,
        refused: FailureKind,
    ) -> Result<(), Fault> {
        // A value that no header can hold would fail like an outage, and be tried forever.
        if headers
            .iter()
            .any(|(_, value)| value.is_empty() || !value.bytes().all(|byte| byte.is_ascii_graphic()))
        {
            return Err((refused, String::new()));
        }
        let reply = match self
            .send(HttpRequest { method: "GET", path, query: Vec::new(), headers, body: Vec::new() })
            .await
        {
            Err((FailureKind::Unauthorized | FailureKind::Rejected, detail)) => {
                return Err((refused, detail));
            }
            result => result?,
        };
        let kept = (path == TOKEN).then(|| self.tokens.refresh.clone());
        let secs = i64::from(integer::<u32>(&reply["expiresIn"]).unwrap_or(3600));
        self.tokens = Tokens {
            refresh: text(&reply["refreshToken"]).or_else(|| kept.clone()).ok_or_else(unreadable)?,
            access: text(&reply["token"]).ok_or_else(unreadable)?,
            refresh_at: self.now.plus_secs(secs - secs / 10),
        };
        self.has_new_tokens = true;
        self.has_unstored_tokens = true;
        self.is_rotated = kept.is_some_and(|old| old != self.tokens.refresh);
        Ok(())
    }

    pub(super) async fn delete_tokens(&mut self) -> Result<(), Fault> {
        let headers = vec![("refreshToken", self.tokens.refresh.clone())];
        self.send(HttpRequest { method: "DELETE", path: TOKEN, query: Vec::new(), headers, body: Vec::new() })
            .await
            .map(drop)
    }

    async fn send(&mut self, request: HttpRequest) -> Result<Value, Fault> {
        if self.credits.is_some_and(|credits| credits.remaining == 0) {
            return Err((FailureKind::OutOfCredits, String::new()));
        }
        let has_no_reply = request.method == "DELETE";
        let response = self.transport.send(request).await.map_err(|why| (FailureKind::Unreachable, why))?;
        let reply: Value = serde_json::from_slice(&response.body).unwrap_or_default();
        let status = match response.status {
            200..300 if reply["success"] == false => {
                integer(&reply["code"]).filter(|code| (400..600).contains(code)).unwrap_or(400)
            }
            status => status,
        };
        self.read_headers(&response, status == 429);
        let kind = match status {
            200..300 if reply.is_null() && !has_no_reply => return Err(unreadable()),
            200..300 => return Ok(reply),
            401 => FailureKind::Unauthorized,
            429 => FailureKind::OutOfCredits,
            400..500 if !reply.is_null() => FailureKind::Rejected,
            _ => FailureKind::Unreachable,
        };
        Err((kind, text(&reply["error"]).unwrap_or_else(|| format!("HTTP {status}"))))
    }

    fn read_headers(&mut self, response: &HttpResponse, is_throttled: bool) {
        let header = |name: &str| {
            response.headers.iter().find(|(one, _)| one == name).map(|(_, value)| value.as_str())
        };
        let date = header("date").and_then(|date| jiff::fmt::rfc2822::parse(date).ok());
        self.remote_time = date.map(|date| Timestamp(date.timestamp().as_millisecond()));
        // The wiki and the OpenAPI document name these headers differently.
        let number = |end: &str| {
            let value = header(&format!("x-five-min-limit{end}"));
            let value =
                value.or_else(|| header(&format!("x-fivemincreditlimit{}", end.replace("-in", "in"))));
            value?.parse::<f64>().ok().map(|number| number as u32)
        };
        let Some(remaining) = is_throttled.then_some(0).or_else(|| number("-remaining")) else { return };
        let secs = number("-resets-in").unwrap_or(THROTTLED_SECS).min(PERIOD_SECS);
        self.credits = Some(Credits {
            remaining,
            limit: number("").unwrap_or_else(|| remaining.max(CREDITS)),
            period_secs: PERIOD_SECS,
            // The seconds may be rounded down.
            resets_at: self.now.plus_secs(i64::from(secs) + 1),
        });
    }
}

pub(super) fn unreadable() -> Fault {
    (FailureKind::Unreachable, "the response cannot be read".to_owned())
}
