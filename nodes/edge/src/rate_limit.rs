//! Rate limits for requests.

use std::net::IpAddr;
use std::num::NonZeroU32;

use governor::clock::{Clock, DefaultClock};
use governor::{DefaultKeyedRateLimiter, Quota, RateLimiter};

use crate::error::ApiError;

/// A limit of requests.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Rate {
    /// Requests per second on average, at least 1.
    pub per_second: u32,
    /// Requests at once, at least 1.
    pub burst: u32,
}

impl Rate {
    pub(crate) fn quota(self) -> Quota {
        let at_least_one = |count| NonZeroU32::new(count).unwrap_or(NonZeroU32::MIN);
        Quota::per_second(at_least_one(self.per_second)).allow_burst(at_least_one(self.burst))
    }
}

/// Limits the requests of each client address, by a token bucket.
#[derive(derive_more::Debug)]
#[debug("RequestLimiter")]
pub struct RequestLimiter {
    buckets: DefaultKeyedRateLimiter<IpAddr>,
    clock: DefaultClock,
}

impl RequestLimiter {
    /// Allows `per_second` requests on average and `burst` at once (each at least 1).
    pub fn new(per_second: u32, burst: u32) -> Self {
        Self {
            buckets: RateLimiter::keyed(Rate { per_second, burst }.quota()),
            clock: DefaultClock::default(),
        }
    }

    /// Counts a request from `address`.
    ///
    /// # Errors
    /// 429 with the seconds to wait.
    pub fn take(&self, address: IpAddr) -> Result<(), ApiError> {
        self.buckets.check_key(&network(address)).map_err(|full| {
            let wait = full.wait_time_from(self.clock.now()).as_secs_f64().ceil();
            ApiError::rate_limited((wait as u32).max(1))
        })
    }
}

/// The network that counts as one client: an IPv6 customer has a whole /64.
pub fn network(address: IpAddr) -> IpAddr {
    match address.to_canonical() {
        IpAddr::V4(address) => IpAddr::V4(address),
        IpAddr::V6(address) => IpAddr::V6((u128::from(address) >> 64 << 64).into()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn address(text: &str) -> IpAddr {
        text.parse().unwrap()
    }

    #[test]
    fn requests_beyond_the_burst_are_refused() {
        let requests = RequestLimiter::new(1, 3);
        for _ in 0..3 {
            assert!(requests.take(address("192.0.2.1")).is_ok());
        }
        assert_eq!(requests.take(address("192.0.2.1")).unwrap_err().problem().status().as_u16(), 429);
        assert!(requests.take(address("192.0.2.2")).is_ok());
    }
}
