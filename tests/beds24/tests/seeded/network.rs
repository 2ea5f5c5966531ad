//! The way to the stand-in. Requests and webhooks are lost, repeated and delayed, so that they overtake each other.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use beds24_stand_in::{Account, Fault, Request, Response};
use channels::{HttpRequest, HttpResponse, Transport};
use contracts::channels::PokeConnection;
use contracts::reservations::GetChannelReservation;
use domain::HotelId;
use futures::future::BoxFuture;
use parking_lot::Mutex;
use protocol::Principal;
use serde_json::Value;
use tokio::time::{Instant, sleep, sleep_until};

use super::groups::Groups;
use super::seed::Seed;
use super::{Sabotage, hotel};

/// That of `channels::Http`.
const TIMEOUT: Duration = Duration::from_secs(20);
/// No exchange takes longer from its poll to its write.
const UNREAD_MAX: Duration = Duration::from_secs(60);

/// Selects the request at which the leader of `channels` dies.
pub type Crash = Box<dyn Fn(&Request) -> bool + Send>;

#[derive(Clone)]
pub struct Network {
    pub seed: Arc<Seed>,
    pub groups: Groups,
    pub account: Arc<Mutex<Account>>,
    pub down_until: Arc<Mutex<Instant>>,
    /// How far Beds24's clock is ahead of ours.
    pub skew_ms: i64,
    pub fault_percent: usize,
    pub sabotage: Option<Sabotage>,
    /// When each booking was made, by its number, until it is found among the reservations.
    pub unread: Arc<Mutex<BTreeMap<String, Option<Instant>>>>,
    pub violation: Arc<Mutex<Option<String>>>,
    pub crash: Arc<Mutex<Option<Crash>>>,
}

impl Network {
    pub fn now_ms(&self) -> i64 {
        self.seed.now().0 + self.skew_ms
    }

    pub fn control(&self, name: &str, body: Value) -> Value {
        self.account.lock().control(self.now_ms(), name, &body).unwrap()
    }

    /// Delivers the webhooks that are waiting, at once. The address of each ends with its hotel's reference.
    pub fn send_webhooks(&self) {
        let webhooks = self.account.lock().take_webhooks();
        for webhook in webhooks {
            let hotel = HotelId::of_reference(webhook.url.rsplit('/').next().unwrap());
            self.groups.channels.call(&Principal::service("channels"), PokeConnection { hotel }).unwrap();
        }
    }

    /// The leader of `channels` dies when Beds24 has applied the next request that matches, and never sees the response.
    pub fn crash_at(&self, matches: impl Fn(&Request) -> bool + Send + 'static) {
        *self.crash.lock() = Some(Box::new(matches));
    }

    /// Whether the request of [`Network::crash_at`] has come.
    pub fn has_crashed(&self) -> bool {
        self.crash.lock().is_none()
    }

    /// A portal's guest acts, and each webhook is delivered up to twice.
    pub fn act(&self, first: jiff::civil::Date) {
        let action =
            self.account.lock().act_as_guest(self.now_ms(), first, &mut |count| self.seed.below(count));
        self.seed.note(format_args!("portal: {action}"));
        let (live, mut unread) = (self.account.lock().stays(), self.unread.lock());
        *unread = live
            .into_keys()
            .map(|id| unread.remove_entry(&id).unwrap_or((id, Some(Instant::now()))))
            .collect();
        let copies = self.account.lock().take_webhooks().iter().map(|_| self.seed.below(3)).sum();
        for Self { seed, groups, .. } in std::iter::repeat_n(self.clone(), copies) {
            tokio::spawn(async move {
                seed.pause([300, 60_000][seed.below(2)]).await;
                if groups.channels.has_leader() {
                    groups
                        .channels
                        .call(&Principal::service("channels"), PokeConnection { hotel: hotel::id() })
                        .unwrap();
                }
            });
        }
    }

    /// A number of free rooms that ignores a booking would put its room on sale again.
    fn check_bookings_are_read(&self) {
        for (id, since) in self.unread.lock().iter_mut() {
            let is_found = |channel: &str| {
                let request =
                    GetChannelReservation { hotel: hotel::id(), channel: channel.into(), id: id.clone() };
                self.groups.reservations.call(&hotel::staff(), request).is_ok()
            };
            let is_due = since.take_if(|since| since.elapsed() > UNREAD_MAX).is_some();
            if is_due && !["booking.com", "airbnb", "expedia"].into_iter().any(is_found) {
                *self.violation.lock() = Some(format!("rooms are offered while booking {id} is unread"));
            }
        }
    }

    async fn exchange(&self, request: Request) -> Result<Response, String> {
        if request.body.split(r#""numAvail":"#).skip(1).any(|rooms| !rooms.starts_with('0')) {
            self.check_bookings_are_read();
        }
        let seed = &self.seed;
        let trouble = seed.fails(self.fault_percent).then(|| seed.below(9));
        let (fault, is_lost, comes_late) = match trouble {
            None => (None, false, false),
            Some(at @ 0..5) => (Some(Fault::ALL[at]), false, false),
            Some(5) => (None, true, false),
            Some(6) => (None, false, true),
            Some(_) => (None, true, true),
        };
        if comes_late {
            let (network, request) = (self.clone(), request.clone());
            tokio::spawn(async move {
                sleep_until(network.seed.fault_end(45)).await;
                network.seed.note(format_args!("an old request arrives"));
                network.arrive(&request, None);
            });
        }
        // Few changes of leader would meet a request by chance.
        if seed.fails(self.fault_percent / 4) {
            self.groups.channels.lose_leader(2);
        }
        if is_lost || Instant::now() < *self.down_until.lock() {
            seed.note(format_args!("lost: {} {}", request.method, request.url));
            sleep(if seed.fails(25) { TIMEOUT } else { Duration::from_millis(50) }).await;
            return Err("no response".to_owned());
        }
        // A request that has left arrives even if its sender dies.
        let network = self.clone();
        let sent = tokio::spawn(async move {
            network.seed.travel(300).await;
            network.arrive(&request, fault)
        });
        let response = sent.await.unwrap();
        seed.travel(300).await;
        Ok(response)
    }

    fn arrive(&self, request: &Request, fault: Option<Fault>) -> Response {
        let is_ignored = self.sabotage == Some(Sabotage::WritesAreIgnored);
        let fault = if is_ignored { Some(Fault::Ignored) } else { fault };
        let mut response = self.account.lock().handle_with(self.now_ms(), request, fault);
        let Request { method, url, body, .. } = request;
        self.seed
            .note(format_args!("{method} {url} {body} {fault:?} → {} {}", response.status, response.body));
        let crashes = self.crash.lock().take_if(|matches| matches(request)).is_some();
        if crashes {
            self.groups.channels.crash();
        } else if url.contains("/authentication/token") && self.seed.fails(50) {
            // The next request is the first with the new tokens, and so ends the old ones.
            self.crash_at(|_| true);
        }
        match self.sabotage {
            Some(Sabotage::BookingsAreHidden) if url.contains("/bookings") => {
                response.body = r#"{"success":true,"pages":{"nextPageExists":false},"data":[]}"#.to_owned();
            }
            Some(Sabotage::NumbersChange) if self.seed.fails(50) => {
                response.body = response.body.replace(r#""apiReference":"P"#, r#""apiReference":"Q"#);
            }
            Some(Sabotage::PaymentsAreHidden) => {
                response.body = response.body.replace(r#""invoiceItems""#, r#""hidden""#);
            }
            _ => {}
        }
        response
    }
}

impl Transport for Network {
    fn send(&self, request: HttpRequest) -> BoxFuture<'_, Result<HttpResponse, String>> {
        let request =
            Request::new(request.method, request.path, &request.query, &request.headers, &request.body);
        Box::pin(async {
            let Response { status, headers, body } = self.exchange(request).await?;
            Ok(HttpResponse { status, headers, body: body.into_bytes() })
        })
    }
}
