//! The account's state, and the way of a request: faults, credits, token, operation.

use std::collections::{BTreeMap, VecDeque};

use jiff::civil::Date;
use serde::Deserialize;
use serde_json::{Value, json};

use crate::bookings::Booking;
use crate::calendar::Room;
use crate::guests::Terms;
use crate::http::{Request, Response, admits, remove, utc};
use crate::tokens::{Rotation, Tokens};

const CREDIT_PERIOD_MS: i64 = 300_000;
const RANGES_PER_CREDIT: usize = 500;

/// One account at Beds24. Times are milliseconds since 1970.
#[derive(Default)]
pub struct Account {
    pub(crate) settings: Settings,
    pub(crate) tokens: Tokens,
    pub(crate) properties: BTreeMap<u64, Value>,
    pub(crate) rooms: BTreeMap<u64, Room>,
    pub(crate) bookings: BTreeMap<u64, Booking>,
    /// Those of the bookings that [`Account::act_as_guest`] has made, by the portal's number.
    pub(crate) terms: BTreeMap<String, Terms>,
    pub(crate) faults: VecDeque<Fault>,
    pub(crate) hang: Option<Hang>,
    pub(crate) webhooks: Vec<Request>,
    pub(crate) traffic: Traffic,
    credits_used: usize,
    pub(crate) credits_reset_ms: i64,
}

/// A failure of one request. The README describes each.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Fault {
    Unavailable,
    LostReply,
    Truncated,
    ErrorInside,
    Ignored,
}

impl Fault {
    pub const ALL: [Self; 5] =
        [Self::Unavailable, Self::LostReply, Self::Truncated, Self::ErrorInside, Self::Ignored];
}

/// The request that gets no response.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Hang {
    path: String,
    method: Option<String>,
    /// So many matching requests are answered first.
    #[serde(default)]
    skip: usize,
}

#[derive(serde::Serialize, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct Settings {
    pub credit_limit: usize,
    pub page_size: usize,
    today: Option<Date>,
    down: bool,
    openapi_headers: bool,
    pub record: bool,
    rotation: Rotation,
    /// The beginnings of the names of the calendar's fields that `null` does not clear.
    pub ignored_nulls: Vec<String>,
    pub keeps_prices: bool,
    pub caps_inventory: bool,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            credit_limit: 100,
            page_size: 100,
            today: None,
            down: false,
            openapi_headers: false,
            record: false,
            rotation: Rotation::OnUse,
            ignored_nulls: vec!["minStay".to_owned(), "maxStay".to_owned()],
            keeps_prices: false,
            caps_inventory: true,
        }
    }
}

#[derive(Default, serde::Serialize)]
pub(crate) struct Traffic {
    requests: u64,
    throttled: u64,
    writes: u64,
    credits: usize,
    rotations: u64,
    hanging: u64,
    pub exchanges: Vec<Value>,
}

impl Account {
    /// Answers a request to the API.
    pub fn handle(&mut self, now_ms: i64, request: &Request) -> Response {
        let fault = self.faults.pop_front();
        self.handle_with(now_ms, request, fault)
    }

    /// As [`Account::handle`], with a fault of the caller's choice.
    pub fn handle_with(&mut self, now_ms: i64, request: &Request, fault: Option<Fault>) -> Response {
        let mut response = if self.settings.down || fault == Some(Fault::Unavailable) {
            Response::of_proxy(503)
        } else {
            self.within_credits(now_ms, request, fault)
        };
        match fault {
            Some(Fault::LostReply) => response = Response::of_proxy(504),
            Some(Fault::Truncated) => {
                response.body = response.body.chars().take(response.body.len() / 2).collect();
            }
            _ => {}
        }
        response
            .headers
            .push(("date".to_owned(), utc(now_ms).strftime("%a, %d %b %Y %H:%M:%S GMT").to_string()));
        self.traffic.requests += 1;
        if self.settings.record {
            self.traffic.exchanges.push(json!({ "at": now_ms, "request": request, "response": response }));
        }
        response
    }

    /// Removes the webhooks that are waiting for delivery, and returns them.
    pub fn take_webhooks(&mut self) -> Vec<Request> {
        std::mem::take(&mut self.webhooks)
    }

    /// The rooms that are on sale on a night: none, unless it has a price.
    pub fn available(&self, room: u64, night: Date) -> i64 {
        self.rooms[&room].show(night)["numAvail"].as_i64().unwrap_or(0)
    }

    pub(crate) fn today(&self, now_ms: i64) -> Date {
        self.settings.today.unwrap_or_else(|| utc(now_ms).date())
    }

    /// Whether this is the request that the action `hang` has chosen.
    pub(crate) fn hangs(&mut self, request: &Request) -> bool {
        let matches = |hang: &&mut Hang| {
            hang.path == request.path() && hang.method.as_ref().is_none_or(|method| *method == request.method)
        };
        let Some(hang) = self.hang.as_mut().filter(matches) else { return false };
        if hang.skip > 0 {
            hang.skip -= 1;
            return false;
        }
        self.hang = None;
        self.traffic.hanging += 1;
        true
    }

    pub(crate) fn credits_left(&self, now_ms: i64) -> usize {
        let used = if now_ms < self.credits_reset_ms { self.credits_used } else { 0 };
        self.settings.credit_limit.saturating_sub(used)
    }

    pub(crate) fn spend(&mut self, now_ms: i64, credits: usize) {
        if now_ms >= self.credits_reset_ms {
            (self.credits_used, self.credits_reset_ms) = (0, now_ms + CREDIT_PERIOD_MS);
        }
        self.credits_used += credits;
    }

    fn within_credits(&mut self, now_ms: i64, request: &Request, fault: Option<Fault>) -> Response {
        let limit = self.settings.credit_limit;
        let (cost, mut response) = if self.credits_left(now_ms) == 0 {
            self.traffic.throttled += 1;
            (0, Response::error(429, "Credit limit exceeded"))
        } else {
            let cost = 1 + request.body.matches("\"from\"").count() / RANGES_PER_CREDIT;
            (cost, self.route(now_ms, request, fault).unwrap_or_else(|refusal| refusal))
        };
        self.spend(now_ms, cost);
        self.traffic.credits += cost;
        let names: &[&str] = if self.settings.openapi_headers {
            &[
                "x-fivemincreditlimit-remaining",
                "x-fivemincreditlimit-resetsin",
                "x-requestcost",
                "x-fivemincreditlimit",
            ]
        } else {
            &["x-five-min-limit-remaining", "x-five-min-limit-resets-in", "x-request-cost"]
        };
        let resets_in = ((self.credits_reset_ms - now_ms) as usize).div_ceil(1000);
        let values = [self.credits_left(now_ms), resets_in, cost, limit];
        response
            .headers
            .extend(names.iter().zip(values).map(|(name, value)| (name.to_string(), value.to_string())));
        response
    }

    fn route(&mut self, now_ms: i64, request: &Request, fault: Option<Fault>) -> Result<Response, Response> {
        let (token, refresh) = (request.header("token"), request.header("refreshToken"));
        self.tokens.note_use(token);
        self.tokens.note_use(refresh);
        let ok = |body: Value| Response::json(200, &body);
        match (request.method.as_str(), request.path()) {
            ("GET", _) if fault == Some(Fault::ErrorInside) => {
                Err(Response { status: 200, ..Response::error(500, "Could not process the request") })
            }
            ("GET", "/authentication/setup") => self.tokens.set_up(now_ms, request.header("code")).map(ok),
            ("GET", "/authentication/token") => {
                let reply = self.tokens.renew(now_ms, refresh, self.settings.rotation)?;
                self.traffic.rotations += u64::from(self.settings.rotation != Rotation::Never);
                Ok(ok(reply))
            }
            ("DELETE", "/authentication/token") => self.tokens.delete(refresh),
            ("GET", "/authentication/details") => Ok(ok(self.tokens.details(now_ms, token))),
            ("GET", "/properties") => {
                self.tokens.check(now_ms, token, "read", "properties")?;
                self.list_properties(request)
            }
            ("GET", "/bookings") => {
                self.list_bookings(now_ms, request, self.tokens.check(now_ms, token, "read", "bookings")?)
            }
            ("GET", "/inventory/rooms/calendar") => {
                self.tokens.check(now_ms, token, "read", "inventory")?;
                self.read_calendar(request)
            }
            ("POST", "/inventory/rooms/calendar") => {
                self.tokens.check(now_ms, token, "write", "inventory")?;
                self.traffic.writes += 1;
                self.write_calendar(now_ms, request, fault)
            }
            _ => Err(Response::error(404, "The stand-in does not have this operation")),
        }
    }

    fn list_properties(&self, request: &Request) -> Result<Response, Response> {
        let query = request.query("id includeAllRooms includePriceRules")?;
        let (has_rooms, has_rules) = (query.flag("includeAllRooms")?, query.flag("includePriceRules")?);
        let ids = query.all::<u64>("id")?;
        let found: Vec<_> = self.properties.iter().filter(|(id, _)| admits(&ids, id)).collect();
        query.page("property", self.settings.page_size, &found, |&(_, property)| {
            let mut property = property.clone();
            if !has_rooms {
                remove(&mut property, "roomTypes");
            } else if !has_rules {
                for room in property["roomTypes"].as_array_mut().into_iter().flatten() {
                    remove(room, "priceRules");
                }
            }
            property
        })
    }
}
