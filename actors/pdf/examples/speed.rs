//! Prints how many documents of each built-in template one core makes in a second:
//! `cargo run --release -p pdf --example speed`.
//!
//! Guests, numbers and amounts differ between documents, while hotels repeat, as in a hotel group. On Linux, only CPU time is
//! counted. The fastest of ten rounds is reported, since other programs may run at the same time.

use std::sync::LazyLock;
use std::time::{Duration, Instant};

use pdf::Purpose;
use serde_json::Value;

const ROUNDS: usize = 10;
const DOCUMENTS: usize = 200;
const GUESTS: [&str; 6] = [
    "Ann O’Neil-Müller",
    "Łukasz Żółć",
    "Σωκράτης Παπαδόπουλος",
    "Joana Gonçalves",
    "Tom Baker",
    "Nguyễn Thị Ánh",
];
const HOTELS: [&str; 3] = ["Hotel Sonnenhof", "Ξενοδοχείο Σωκράτης", "The Old Mill"];

fn main() {
    for (template, source) in pdf::builtin::TEMPLATES {
        let path = format!("{}/tests/data/{template}.json", env!("CARGO_MANIFEST_DIR"));
        let example = std::fs::read_to_string(path).expect("the example's data");
        let example: Value = serde_json::from_str(&example).expect("JSON");
        let mut fastest = Duration::MAX;
        let mut bytes = 0;
        for round in 0..ROUNDS {
            let data: Vec<String> =
                (0..DOCUMENTS).map(|number| vary(&example, round * DOCUMENTS + number).to_string()).collect();
            let start = busy();
            let made = data
                .iter()
                .map(|data| pdf::document(source, data, Purpose::Document).expect("a document").len());
            bytes = made.sum::<usize>() / DOCUMENTS;
            fastest = fastest.min(busy() - start);
        }
        let each = fastest.as_secs_f64() / DOCUMENTS as f64;
        println!(
            "{template}: {:.0} documents/s and core, {:.2} ms each, {bytes} bytes on average",
            1.0 / each,
            each * 1000.0
        );
    }
}

/// The time that this thread has had on the processor, or that has passed where the system does not tell.
fn busy() -> Duration {
    static START: LazyLock<Instant> = LazyLock::new(Instant::now);
    let told = std::fs::read_to_string("/proc/thread-self/schedstat").ok();
    let nanoseconds = told.and_then(|told| told.split(' ').next()?.parse().ok());
    nanoseconds.map_or_else(|| START.elapsed(), Duration::from_nanos)
}

/// The data of another document.
fn vary(example: &Value, number: usize) -> Value {
    let mut data = example.clone();
    let mut set = |pointer: &str, value: Value| {
        if let Some(field) = data.pointer_mut(pointer) {
            *field = value;
        }
    };
    let (first, last) = (GUESTS[number % GUESTS.len()], GUESTS[number / 7 % GUESTS.len()]);
    let guest = format!(
        "{} {}",
        first.split(' ').next().unwrap_or(first),
        last.split(' ').next_back().unwrap_or(last)
    );
    set("/guest_name", guest.clone().into());
    set("/booking/guest_name", guest.into());
    set("/hotel/name", HOTELS[number % HOTELS.len()].into());
    set("/number", format!("2026-{number:06}").into());
    set("/booking/number", format!("R-{:04X}-{number:04}", number * 7919 % 65_536).into());
    set("/booking/url", format!("https://auberge.example/bookings/rsv_{:013}", number * 7_919).into());
    for (place, pointer) in
        ["/total/amount", "/paid/amount", "/credit/amount", "/lines/0/amount", "/lines/1/amount"]
            .iter()
            .enumerate()
    {
        set(pointer, (10_000 + number * (37 + place)).into());
    }
    data
}
