//! The time and the random numbers of a run.

use std::fmt::Arguments;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::time::Duration;

use parking_lot::Mutex;
use protocol::{Timestamp, codec};
use tokio::time::Instant;

/// 2026-11-24T00:00:00Z. In about half of the runs, the hotel's date changes.
const MIDNIGHT: Timestamp = Timestamp(1_795_478_400_000);

pub struct Seed {
    number: u64,
    drawn: AtomicU64,
    began: Instant,
    is_traced: bool,
    /// Faults begin only before this time, and outages and delays end with it.
    pub heals_at: Mutex<Instant>,
}

impl Seed {
    pub fn new(number: u64, is_traced: bool) -> Self {
        Self {
            number,
            drawn: AtomicU64::new(0),
            began: Instant::now(),
            is_traced,
            heals_at: Instant::now().into(),
        }
    }

    pub fn now(&self) -> Timestamp {
        let start = MIDNIGHT.plus_secs(-((self.number * 97 % 600) as i64));
        Timestamp(start.0 + self.began.elapsed().as_millis() as i64)
    }

    pub fn wide(&self) -> u128 {
        codec::hash128(&[&self.number.to_be_bytes(), &self.drawn.fetch_add(1, Relaxed).to_be_bytes()])
    }

    pub fn below(&self, count: usize) -> usize {
        (self.wide() % count as u128) as usize
    }

    pub fn is_healed(&self) -> bool {
        Instant::now() >= *self.heals_at.lock()
    }

    /// True in `percent` of the cases, until everything heals.
    pub fn fails(&self, percent: usize) -> bool {
        !self.is_healed() && self.below(100) < percent
    }

    /// The end of a fault that begins now.
    pub fn fault_end(&self, secs_max: usize) -> Instant {
        (Instant::now() + Duration::from_millis(self.below(secs_max * 1000) as u64))
            .min(*self.heals_at.lock())
    }

    pub async fn pause(&self, millis_max: usize) {
        tokio::time::sleep(Duration::from_millis(1 + self.below(millis_max) as u64)).await;
    }

    /// The way of a message, which is sometimes slow.
    pub async fn travel(&self, millis_max: usize) {
        self.pause(millis_max).await;
        if self.fails(4) {
            tokio::time::sleep_until(self.fault_end(8)).await;
        }
    }

    pub fn note(&self, line: Arguments<'_>) {
        if self.is_traced {
            println!("{:7.3} {line}", self.began.elapsed().as_secs_f64());
        }
    }
}
