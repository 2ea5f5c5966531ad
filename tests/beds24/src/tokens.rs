//! Invite codes, refresh tokens, access tokens and their scopes.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::http::Response;

const DAY_MS: i64 = 86_400_000;
/// How long a refresh token lasts without being used.
const REFRESH_MS: i64 = 30 * DAY_MS;
const CATEGORIES: [&str; 5] =
    ["bookings", "bookings-personal", "bookings-financial", "inventory", "properties"];

#[derive(Default)]
pub(crate) struct Tokens {
    issued: u64,
    invites: BTreeMap<String, Grant>,
    pub refresh: BTreeMap<String, Grant>,
    pub access: BTreeMap<String, Grant>,
}

/// Whether a refresh replaces the refresh token, and when the old one ends.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) enum Rotation {
    Never,
    OnUse,
    AtOnce,
}

#[derive(Clone)]
pub(crate) struct Grant {
    scopes: Vec<String>,
    until_ms: i64,
    /// The refresh token that ends when this token is used.
    replaces: Option<String>,
}

impl Grant {
    pub fn allows(&self, method: &str, category: &str) -> bool {
        let mut scopes = self.scopes.iter().filter_map(|scope| scope.split_once(':'));
        scopes.any(|scope| scope == (method, category) || scope == ("all", category))
    }
}

impl Tokens {
    pub fn invite(&mut self, now_ms: i64, scopes: Option<Vec<String>>) -> String {
        let scopes = scopes.unwrap_or_else(|| CATEGORIES.map(|category| format!("all:{category}")).into());
        let code = self.secret("invite");
        self.invites.insert(code.clone(), Grant { scopes, until_ms: now_ms + DAY_MS, replaces: None });
        code
    }

    pub fn set_up(&mut self, now_ms: i64, code: &str) -> Result<Value, Response> {
        let grant = self.invites.remove(code).filter(|grant| now_ms < grant.until_ms);
        let grant = grant.ok_or_else(|| Response::invalid("code"))?;
        let refresh = self.secret("refresh");
        self.refresh.insert(refresh.clone(), grant);
        let mut reply = self.renew(now_ms, &refresh, Rotation::Never)?;
        reply["refreshToken"] = refresh.into();
        Ok(reply)
    }

    pub fn renew(&mut self, now_ms: i64, refresh: &str, rotation: Rotation) -> Result<Value, Response> {
        let token = self.secret("access");
        let grant =
            self.refresh.get_mut(refresh).filter(|grant| now_ms < grant.until_ms).ok_or_else(not_valid)?;
        grant.until_ms = now_ms + REFRESH_MS;
        let grant =
            Grant { replaces: (rotation != Rotation::Never).then(|| refresh.to_owned()), ..grant.clone() };
        let mut reply = json!({ "token": token, "expiresIn": DAY_MS / 1000 });
        if rotation != Rotation::Never {
            let next = self.secret("refresh");
            self.refresh.insert(next.clone(), grant.clone());
            reply["refreshToken"] = next.into();
        }
        if rotation == Rotation::AtOnce {
            self.refresh.remove(refresh);
        }
        self.access.insert(token, Grant { until_ms: now_ms + DAY_MS, ..grant });
        Ok(reply)
    }

    /// Ends the refresh token that `token` has replaced.
    pub fn note_use(&mut self, token: &str) {
        let grant = self.access.get(token).or_else(|| self.refresh.get(token));
        if let Some(replaced) = grant.and_then(|grant| grant.replaces.clone()) {
            self.refresh.remove(&replaced);
        }
    }

    pub fn delete(&mut self, refresh: &str) -> Result<Response, Response> {
        self.refresh.remove(refresh).ok_or_else(not_valid)?;
        Ok(Response { status: 200, headers: Vec::new(), body: String::new() })
    }

    pub fn details(&self, now_ms: i64, token: &str) -> Value {
        let Some(grant) = self.valid(now_ms, token) else { return json!({ "validToken": false }) };
        let expires_in = (grant.until_ms - now_ms) / 1000;
        json!({ "validToken": true, "token": { "ownerId": 1, "expiresIn": expires_in, "scopes": grant.scopes } })
    }

    pub fn check(&self, now_ms: i64, token: &str, method: &str, category: &str) -> Result<&Grant, Response> {
        let grant = self.valid(now_ms, token).ok_or_else(not_valid)?;
        if grant.allows(method, category) {
            Ok(grant)
        } else {
            Err(Response::error(403, "Token is missing a scope"))
        }
    }

    fn valid(&self, now_ms: i64, token: &str) -> Option<&Grant> {
        self.access.get(token).filter(|grant| now_ms < grant.until_ms)
    }

    /// As long as the longest real token, and with the characters of base64 that need escaping.
    fn secret(&mut self, kind: &str) -> String {
        self.issued += 1;
        format!("{:x<171}=", format!("{kind}+{}/", self.issued))
    }
}

fn not_valid() -> Response {
    Response::error(401, "Token not valid")
}
