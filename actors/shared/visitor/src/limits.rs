//! Rate limits across hotels: the cards that a visitor tries, and the rooms that an address or its network holds.
//!
//! Each process counts in its memory, as for requests, so that a booking depends on no shard but its hotel's. That shard has the
//! replicated limits: of unpaid holds at the hotel, and of cards for one reservation.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use contracts::reservations::{PaymentOpening, Refusal, VisitorAddress, is_visitor};
use contracts::{payments, scope, staff_may};
use domain::HotelId;
use edge::{ClientAddress, HashedAddress};
use group::{Call, Failure, Unavailable, Why};
use protocol::{Principal, codec};
use quick_cache::unsync::Cache;
use token::MacKey;

/// How long a counter lasts from its first use.
const WINDOW: Duration = Duration::from_secs(3600);

/// The most counters. Beyond that, the least used ones are dropped.
const COUNTERS_MAX: usize = 100_000;

/// The limits for one hour. Those of an address do not apply to loopback, and its network has [a multiple](VisitorAddress::NETWORK_FACTOR).
#[derive(Debug, Clone)]
pub struct HourlyLimits {
    /// The cards that an account or a guest session tries.
    pub guest_cards: u32,
    /// The cards that all visitors of an address try.
    pub address_cards: u32,
    /// The rooms that all visitors of an address hold or change to, paid or not.
    pub address_rooms: u32,
    /// The OAuth clients whose users have no limit of rooms, because their requests come from the client's servers.
    pub exempt_clients: BTreeSet<String>,
}

impl Default for HourlyLimits {
    fn default() -> Self {
        Self { guest_cards: 20, address_cards: 60, address_rooms: 60, exempt_clients: BTreeSet::new() }
    }
}

/// The counters of a process. Clones share them.
#[derive(Clone, derive_more::Debug)]
#[debug("VisitorLimits")]
pub struct VisitorLimits(Arc<Shared>);

struct Shared {
    addresses: MacKey,
    hourly: HourlyLimits,
    /// The amount of each counter, and the end of its window.
    counters: Mutex<Cache<u128, (u32, Instant)>>,
}

/// The key of a counter, and its limit.
type Limit = (u128, u32);

impl VisitorLimits {
    /// `addresses` is the key of the hashes of addresses, the same on all nodes.
    pub fn new(addresses: MacKey, hourly: HourlyLimits) -> Self {
        Self(Arc::new(Shared { addresses, hourly, counters: Mutex::new(Cache::new(COUNTERS_MAX)) }))
    }

    /// The address as commands contain it.
    pub fn hashed(&self, address: ClientAddress) -> VisitorAddress {
        let HashedAddress { address, network } = address.hashed(&self.0.addresses);
        VisitorAddress { address, network }
    }

    /// Runs a command that starts a payment by card, and counts the attempt unless the command opens none. Over a limit, the reply is
    /// [`payments::Refusal::TooManyCards`].
    ///
    /// # Errors
    /// Those of the command.
    pub async fn try_card(
        &self,
        call: &Call,
        address: ClientAddress,
        command: impl Future<Output = Result<PaymentOpening, Failure<Refusal>>>,
    ) -> Result<PaymentOpening, Failure<Refusal>> {
        let subject = call.token.as_deref().and_then(token::unverified_subject);
        let request = request_key(call, subject.as_deref().unwrap_or_default(), 0);
        let limits = self.card_limits(subject.as_deref(), address);
        if limits.is_empty() || self.is_counted(request) {
            return command.await;
        }
        // The guest is counted once the command has verified the token. Otherwise a forged one could use up their cards.
        let (of_guest, of_address) = limits.split_at(1);
        let now = Instant::now();
        if let Err(retry_after_secs) =
            self.take(of_guest, 0, now).and_then(|()| self.take(of_address, 1, now))
        {
            return Ok(PaymentOpening::Refused(payments::Refusal::TooManyCards { retry_after_secs }));
        }
        let opening = command.await;
        match &opening {
            Ok(PaymentOpening::Opened(_)) => {
                self.take(of_guest, 1, now).ok();
                self.set_counted(request);
            }
            Err(failure) if may_be_applied(failure) => self.set_counted(request),
            Ok(_) | Err(_) => self.give_back(of_address, 1),
        }
        opening
    }

    /// Runs a command that holds rooms of a hotel, and counts them unless the command is rejected.
    ///
    /// # Errors
    /// [`Refusal::AddressLimitReached`], and those of the command.
    pub async fn hold_rooms<T>(
        &self,
        call: &Call,
        address: ClientAddress,
        (hotel, rooms): (HotelId, u32),
        command: impl Future<Output = Result<T, Failure<Refusal>>>,
    ) -> Result<T, Failure<Refusal>> {
        // A forged token gains nothing: the command verifies it.
        let caller = call.token.as_deref().filter(|_| !address.local).and_then(token::unverified_principal);
        let request =
            caller.as_ref().and_then(|caller| request_key(call, caller.effective_subject(), hotel.0));
        let limits = caller.map_or_else(Vec::new, |caller| self.room_limits(&caller, address, hotel));
        if limits.is_empty() || self.is_counted(request) {
            return command.await;
        }
        self.take(&limits, rooms, Instant::now()).map_err(|retry_after_secs| {
            Failure::Refused(Refusal::AddressLimitReached { retry_after_secs })
        })?;
        let held = command.await;
        match &held {
            Err(failure) if !may_be_applied(failure) => self.give_back(&limits, rooms),
            Ok(_) | Err(_) => self.set_counted(request),
        }
        held
    }

    /// A retry is not counted again, and gets its first reply even at the limit.
    fn is_counted(&self, request: Option<u128>) -> bool {
        request.is_some_and(|key| self.counters().get(&key).is_some_and(|(_, until)| Instant::now() < *until))
    }

    fn set_counted(&self, request: Option<u128>) {
        if let Some(key) = request {
            self.counters().insert(key, (1, Instant::now() + WINDOW));
        }
    }

    /// The guest's limit, and then those of the address and its network. The cards of an OAuth client's guests come from the client's servers, and are not counted.
    fn card_limits(&self, subject: Option<&str>, address: ClientAddress) -> Vec<Limit> {
        if subject.is_some_and(|subject| !is_visitor(subject)) {
            return Vec::new();
        }
        let key = |name: &[u8]| codec::hash128(&[b"cards", name]);
        let mut limits = vec![(key(subject.unwrap_or_default().as_bytes()), self.0.hourly.guest_cards)];
        if !address.local {
            let VisitorAddress { address, network } = self.hashed(address);
            let max = self.0.hourly.address_cards;
            limits.push((key(&address.to_be_bytes()), max));
            let network_max = max.saturating_mul(VisitorAddress::NETWORK_FACTOR);
            limits.extend(network.map(|network| (key(&network.to_be_bytes()), network_max)));
        }
        limits
    }

    fn room_limits(&self, caller: &Principal, address: ClientAddress, hotel: HotelId) -> Vec<Limit> {
        let subject = caller.effective_subject();
        let hourly = &self.0.hourly;
        let is_exempt = !is_visitor(subject)
            || hourly.exempt_clients.contains(&caller.client_id)
            || staff_may(caller, hotel, scope::DESK_WRITE);
        if is_exempt {
            return Vec::new();
        }
        self.hashed(address).limits(subject, hourly.address_rooms, VisitorAddress::NETWORK_FACTOR)
    }

    /// Adds to all counters, unless one has reached its limit. The error is the number of seconds to wait.
    fn take(&self, limits: &[Limit], amount: u32, now: Instant) -> Result<(), u32> {
        let mut counters = self.counters();
        let mut raised = Vec::new();
        for (key, max) in limits {
            let current = counters.get(key).copied().filter(|(_, until)| now < *until);
            let (used, until) = current.unwrap_or((0, now + WINDOW));
            if used >= *max {
                return Err((until - now).as_secs_f64().ceil() as u32);
            }
            raised.push((*key, (used.saturating_add(amount), until)));
        }
        for (key, counter) in raised.into_iter().filter(|_| amount > 0) {
            counters.insert(key, counter);
        }
        Ok(())
    }

    fn give_back(&self, limits: &[Limit], amount: u32) {
        let mut counters = self.counters();
        for (key, _) in limits {
            // Empty counters are removed, so that forged tokens cannot displace the others.
            match counters.get(key).copied() {
                Some((used, until)) if used > amount => counters.insert(*key, (used - amount, until)),
                _ => _ = counters.remove(key),
            }
        }
    }

    fn counters(&self) -> MutexGuard<'_, Cache<u128, (u32, Instant)>> {
        self.0.counters.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Identifies a request under an idempotency key. The same key is another request at another hotel, or with other content.
fn request_key(call: &Call, subject: &str, hotel: u128) -> Option<u128> {
    let digest = call.keyed.as_ref().map(|keyed| keyed.digest);
    Some(codec::hash128(&[b"request", &codec::encode(&(call.key?, digest, subject, hotel))]))
}

/// A command without a reply may have been applied, unless it has found no leader.
fn may_be_applied(failure: &Failure<Refusal>) -> bool {
    failure.is_outage() && !matches!(failure, Failure::Unavailable(Unavailable { why: Why::NoLeader, .. }))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn limits() -> VisitorLimits {
        let exempt_clients = ["cli_listed".to_owned()].into();
        let hourly = HourlyLimits { guest_cards: 3, address_cards: 5, address_rooms: 4, exempt_clients };
        VisitorLimits::new(token::ClusterKey::random().mac("client-address"), hourly)
    }

    fn at(ip: &str) -> ClientAddress {
        ClientAddress { ip: ip.parse().ok(), local: ip == "::1" }
    }

    #[test]
    fn attempts_are_limited_by_guest_and_by_address() {
        let limits = limits();
        let start = Instant::now();
        for (secs, subject, ip, times, expected) in [
            (0, "gst_1", "192.0.2.7", 3, Ok(())),
            (60, "gst_1", "192.0.2.7", 1, Err(3540)),
            (60, "gst_1", "192.0.2.8", 1, Err(3540)),
            (60, "usr_2", "192.0.2.7", 2, Ok(())),
            (60, "gst_3", "192.0.2.7", 1, Err(3540)),
            (60, "gst_3", "::1", 3, Ok(())),
            (60, "gst_4", "::1", 3, Ok(())),
            (60, "gst_4", "::1", 1, Err(3600)),
            (60, "cli_partner", "192.0.2.7", 10, Ok(())),
            (3600, "gst_1", "192.0.2.7", 3, Ok(())),
        ] {
            let of_cards = limits.card_limits(Some(subject), at(ip));
            let now = start + Duration::from_secs(secs);
            for _ in 0..times {
                assert_eq!(limits.take(&of_cards, 1, now), expected, "{subject} at {ip} after {secs} s");
            }
        }
    }

    #[test]
    fn a_network_tries_few_cards_whatever_its_addresses_are() {
        let limits = limits();
        for (before, after) in [("2001:db8:0:", "::1"), ("192.0.2.", "")] {
            let is_tried = |host: &u32| {
                let from = at(&format!("{before}{host}{after}"));
                let of_cards = limits.card_limits(Some(&format!("gst_{host}")), from);
                limits.take(&of_cards, 1, Instant::now()).is_ok()
            };
            assert_eq!((1..=80).filter(is_tried).count(), 20, "{before}");
        }
    }

    #[test]
    fn retries_outages_and_abandoned_requests_use_up_no_cards_of_a_guest() {
        use std::task::{Context, Poll, Waker};

        let limits = limits();
        let attempt = |key: u32, ip: &str, result: Poll<Result<PaymentOpening, Failure<Refusal>>>| {
            let call = Call::anonymous(WINDOW).with_key("pay", "", &key.to_string());
            let tried =
                std::pin::pin!(limits.try_card(&call, at(ip), std::future::poll_fn(|_| result.clone())));
            tried.poll(&mut Context::from_waker(Waker::noop())) == result
        };
        let opened = || Poll::Ready(Ok(PaymentOpening::Opened(domain::PaymentId(1))));
        for key in 10..15 {
            assert!(attempt(key, "192.0.2.9", Poll::Pending));
            assert!(attempt(key, "192.0.2.7", Poll::Ready(Err(Unavailable::new(Why::NoLeader).into()))));
        }
        let passes = [1, 1, 2, 3, 4, 3].map(|key| attempt(key, "192.0.2.7", opened()));
        assert_eq!(passes, [true, true, true, true, false, true]);
    }

    #[test]
    fn rooms_are_limited_for_visitors_only_and_refused_ones_do_not_count() {
        let limits = limits();
        let now = Instant::now();
        let of = |subject: &str, client: &str, scopes: &[&str]| {
            let caller = Principal {
                subject: subject.into(),
                client_id: client.into(),
                scopes: scopes.iter().map(|scope| (*scope).to_owned()).collect(),
                resources: vec![HotelId(1).to_string()],
                ..Principal::default()
            };
            limits.room_limits(&caller, at("192.0.2.7"), HotelId(1))
        };
        let ann = of("usr_ann", "cli_app", &[]);
        let bob = of("usr_bob", "cli_app", &[]);
        assert_eq!(limits.take(&ann, 4, now), Ok(()));
        limits.give_back(&ann, 4);
        assert_eq!(limits.take(&ann, 4, now), Ok(()));
        assert_eq!(limits.take(&bob, 1, now), Err(3600));
        assert!(of("usr_bob", "cli_listed", &[]).is_empty() && of("cli_app", "cli_app", &[]).is_empty());
        assert!(of("usr_bob", "cli_app", &[scope::DESK_WRITE]).is_empty());
    }
}
