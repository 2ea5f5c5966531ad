//! Measures the latency and the memory of search: `cargo run --release -p search --example measure`.
//!
//! With the argument `names`, it measures only the suggestions.

use std::time::{Duration, Instant};

use contracts::search::{
    CityName, FindHotels, ListHotels, Night, Sort, SuggestDestinations, UpdateHotel, UpdateNights,
};
use domain::{Date, Hotel, HotelId, RatePlanId, RoomTypeId, StayDates};
use gazetteer::{Cities, Lookup, Rank};
use group::testing::Bench;
use poem_openapi::types::{ParseFromJSON, ToJSON};
use protocol::{Principal, Timestamp};
use search::Search;
use search::rest::HotelList;

fn main() {
    if std::env::args().nth(1).as_deref() == Some("names") {
        return measure_names();
    }
    println!("idle: {} kB resident", resident());
    measure_cities();
    println!("with cities: {} kB resident", resident());
    let start = Instant::now();
    let demo: Vec<Hotel> = demo::hotels().collect();
    println!("{} hotels generated in {:?}", demo.len(), start.elapsed());
    let model =
        demo.iter().find(|hotel| hotel.city == "Berlin" && hotel.room_types.len() >= 3).expect("Berlin");
    for count in [10, 100, 1_000] {
        measure_city(model, count);
    }
    let bench = Bench::new(Search::new());
    demo.into_iter().for_each(|hotel| apply(&bench, hotel));
    println!("demo loaded: {} kB resident", resident());
    let start = Instant::now();
    let again = Bench::on(Search::new(), bench.memory());
    println!("index rebuilt in {:?}, violations {:?}", start.elapsed(), again.violations());
    measure_names();
}

fn measure_cities() {
    let cities = Cities::new();
    for typed in [
        "s",
        "sa",
        "с",
        "mun",
        "Munich",
        "California",
        "san fr",
        "Munihc",
        "Barcleona",
        "San Fransisko",
        "Мюнхен",
        "xqzzwvkj",
    ] {
        let hotels = |rank: Rank| u32::from(rank.0 < 300);
        let lookup = Lookup { text: typed, languages: &["de".to_owned()], hotels: &hotels };
        let (took, found) = each(500, || cities.find(&lookup, 10).len());
        println!("cities {typed:?}: {took:?} ({found} found)");
    }
}

/// Measures the suggestions for every keystroke of some names, among 200,000 hotels. The target is 5 ms at p99.
fn measure_names() {
    const HOTELS: usize = 200_000;
    let (demo, bench) = (demo::hotels().collect::<Vec<_>>(), Bench::new(Search::new()));
    let places: Vec<_> = Cities::new().all().collect();
    let mut typed = Vec::new();
    for number in 0..HOTELS {
        // The words of demo names are frequent ones, and the names of places are rare ones.
        let (model, place) = (&demo[number % demo.len()], &places[number * 7_919 % places.len()]);
        let hotel = Hotel {
            id: HotelId::of_reference(&number.to_string()),
            name: format!("{} {}", model.name, places[number * 31 % places.len()].name),
            // Every fourth hotel is in a town that the gazetteer lacks.
            city: if number % 4 == 0 { format!("{} Village", place.name) } else { place.name.to_owned() },
            country: place.country.to_owned(),
            latitude: place.latitude,
            longitude: place.longitude,
            description: String::new(),
            room_types: Vec::new(),
            ..model.clone()
        };
        if number % 1_001 == 0 {
            let reversed = hotel.name.rsplit(' ').collect::<Vec<_>>().join(" ");
            typed.extend([format!("{}, {}", hotel.name, hotel.city), reversed]);
        }
        apply(&bench, hotel);
    }
    let keystrokes =
        typed.iter().flat_map(|text| (2..=text.chars().count()).map(|end| text.chars().take(end).collect()));
    let suggest = |text: String| {
        let request = SuggestDestinations { text, limit: 7, languages: vec!["de".to_owned()] };
        let start = Instant::now();
        bench.call(&Principal::anonymous(), request).expect("a list");
        start.elapsed()
    };
    let mut times: Vec<Duration> = keystrokes.map(suggest).collect();
    times.sort_unstable();
    let [p50, p99, max] = [50, 99, 100].map(|percent| times[(times.len() - 1) * percent / 100]);
    println!("{} suggestions among {HOTELS} hotels: p50 {p50:?}, p99 {p99:?}, max {max:?}", times.len());
}

fn apply(bench: &Bench<Search>, hotel: Hotel) {
    let update = UpdateHotel { hotel, at: Timestamp(1) };
    bench.call(&Principal::service("reservations"), update).expect("updates are not refused");
}

/// Measures a city with `count` variants of a hotel at different prices, a tenth of whose nights are set.
fn measure_city(model: &Hotel, count: usize) {
    let bench = Bench::new(Search::new());
    for number in 0..count {
        let mut hotel = model.clone();
        hotel.id = HotelId::of_reference(&number.to_string());
        hotel.latitude += (number % 97) as f64 / 5_000.0;
        hotel.rating_tenths = 60 + (number % 38) as u8;
        for room in &mut hotel.room_types {
            room.id = RoomTypeId::of_name(hotel.id, &room.name);
            for plan in &mut room.rate_plans {
                plan.id = RatePlanId::of_name(room.id, &plan.name);
                plan.amount += (number * 7_919 % 10_007) as i64;
            }
        }
        let room_types: Vec<RoomTypeId> = hotel.room_types.iter().map(|room| room.id).collect();
        let id = hotel.id;
        apply(&bench, hotel);
        for room_type in room_types {
            let touched =
                (0..50).map(|night| (Date(20_790 + night * 10 + number as i32 % 10), 1 + number as u32 % 3));
            let nights = touched.map(|(date, taken)| (date, Night { taken, ..Night::default() })).collect();
            let update = UpdateNights { hotel: id, room_type, nights, at: Timestamp(2) };
            bench.call(&Principal::service("reservations"), update).expect("updates are not refused");
        }
    }
    for sort in [Sort::Recommended, Sort::Rating, Sort::Distance, Sort::Price] {
        let mut day = 0;
        let (took, found) = each(20_000, || {
            day = (day + 1) % 400;
            bench.call(&Principal::anonymous(), search_berlin(day, sort)).expect("a city").hotels.len()
        });
        println!("{count} hotels, {sort:?}: {took:?} a page ({found} found)");
    }
    measure_json(&bench);
}

/// Compares a whole search, with its pre-rendered JSON, to only writing the same page with `ToJSON`.
fn measure_json(bench: &Bench<Search>) {
    let list = || {
        bench
            .call(
                &Principal::anonymous(),
                ListHotels { search: search_berlin(0, Sort::Recommended), count: false },
            )
            .expect("a city")
            .json
    };
    let page = HotelList::parse_from_json_string(&list()).expect("the page fits its schema");
    let (search, bytes) = each(5_000, || list().len());
    let (to_json, _) = each(5_000, || page.to_json_string().len());
    println!("  {bytes} bytes: {search:?} to search and write them, {to_json:?} for `ToJSON` alone");
}

fn search_berlin(day: i32, sort: Sort) -> FindHotels {
    let stay = StayDates::new(Date(20_800 + day), Date(20_803 + day)).expect("a stay");
    FindHotels {
        city: CityName::Name("Berlin".into()),
        stay: Some(stay),
        guests: 2,
        rooms: 1,
        price_min: None,
        price_max: None,
        stars: Vec::new(),
        amenities: Vec::new(),
        sort,
        limit: 20,
        after: None,
        languages: Vec::new(),
        free_cancellation: false,
        children: Vec::new(),
    }
}

/// The mean duration of `runs` runs, and the result of the last one.
fn each(runs: u32, mut run: impl FnMut() -> usize) -> (Duration, usize) {
    let mut last = 0;
    let start = Instant::now();
    for _ in 0..runs {
        last = run();
    }
    (start.elapsed() / runs, last)
}

fn resident() -> u64 {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let line = status.lines().find(|line| line.starts_with("VmRSS"));
    line.and_then(|line| line.split_whitespace().nth(1)?.parse().ok()).unwrap_or_default()
}
