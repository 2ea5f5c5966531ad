//! Serves search alone, with the demo hotels and without replication, to profile the path of a request:
//! `cargo run --release -p search --example serve -- 127.0.0.1:8099`.

use std::time::Duration;

use contracts::search::UpdateHotel;
use group::testing::TestServices;
use group::{Call, NoEffects};
use protocol::{Principal, Timestamp};

/// The same as the server has.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

#[tokio::main]
async fn main() {
    let address = std::env::args().nth(1).expect("usage: serve ADDRESS [--no-fast-path]");
    let services = TestServices::new();
    services.add(search::Search::new(), NoEffects);
    let token = services.token(&Principal::service("reservations"));
    for hotel in demo::hotels() {
        let call = Call::bearer(token.clone(), Duration::from_secs(5));
        let update = UpdateHotel { hotel, at: Timestamp(1) };
        services.client().call(&call, update).await.expect("updates are not refused");
    }
    let cursors = edge::Cursors::random();
    let api = search::rest::api(services.client(), cursors.clone());
    let mut server = edge::Server::new(edge::Settings::default()).service("search", "Search", api);
    if std::env::args().nth(2).as_deref() != Some("--no-fast-path") {
        let fast_path = search::rest::fast_path(services.client(), cursors);
        server = server.fast_path(search::rest::LIST_HOTELS, fast_path);
    }
    let bound = server.bind(&address).await.expect("a free port");
    println!("ready");
    bound.run(std::future::pending()).await;
}
