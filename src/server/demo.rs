//! Loads the demo hotels into an empty store.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::Context;
use contracts::reservations::{
    AddRooms, GetNightAudit, ImportHotels, ListRooms, RecordReservations, Reservations,
};
use group::{Call, Client, Credentials, Failure};
use protocol::{Contract, Variant};

use super::trust::until_ready;

/// Hotels or reservations in one command. Few, because the allocator keeps the memory that a large command needs.
const BATCH: usize = 50;

/// Loads the demo hotels, and returns when search finds them. Idempotent: hotels are upserted by their references.
///
/// # Errors
/// When reservations refuses a hotel, or a service cannot be reached.
pub async fn load(client: &Client, credentials: &dyn Credentials) -> anyhow::Result<()> {
    open_inn(client, credentials).await?;
    // A command goes to one shard.
    let shards = client.shards_of(Reservations::SERVICE).unwrap_or(1);
    let mut batches = vec![Vec::new(); shards.into()];
    let mut last = BTreeMap::new();
    for hotel in demo::hotels() {
        let shard = usize::from(hotel.id.slot().shard(shards));
        last.insert(shard, hotel.id);
        batches[shard].push(hotel);
        if batches[shard].len() == BATCH {
            send(client, credentials, ImportHotels { hotels: std::mem::take(&mut batches[shard]) }).await?;
        }
    }
    for hotels in batches.into_iter().filter(|hotels| !hotels.is_empty()) {
        send(client, credentials, ImportHotels { hotels }).await?;
    }
    for hotel in last.into_values() {
        wait_until_found(client, hotel).await?;
    }
    Ok(())
}

/// The hotel that is in full operation. A second run on the same day adds nothing.
async fn open_inn(client: &Client, credentials: &dyn Credentials) -> anyhow::Result<()> {
    let inn = demo::inn::hotel();
    send(client, credentials, ImportHotels { hotels: vec![inn.clone()] }).await?;
    if send(client, credentials, ListRooms { hotel: inn.id }).await?.is_empty() {
        send(client, credentials, AddRooms { hotel: inn.id, rooms: demo::inn::rooms(&inn) }).await?;
    }
    let today = send(client, credentials, GetNightAudit { hotel: inn.id }).await?.today;
    for reservations in demo::inn::reservations(&inn, today).chunks(BATCH) {
        send(client, credentials, RecordReservations { hotel: inn.id, reservations: reservations.to_vec() })
            .await?;
    }
    Ok(())
}

async fn send<M>(client: &Client, credentials: &dyn Credentials, request: M) -> anyhow::Result<M::Reply>
where
    M: Variant<Contract = Reservations> + Clone,
{
    until_ready(|| async {
        let token = credentials.service_token("setup", None).await.map_err(Failure::Unavailable)?;
        client.call(&Call::bearer(token, Duration::from_secs(30)), request.clone()).await
    })
    .await
}

/// Waits until search finds the last hotel of a shard: its events arrive in order, so the others have arrived before it.
async fn wait_until_found(client: &Client, last: domain::HotelId) -> anyhow::Result<()> {
    let call = Call::anonymous(Duration::from_secs(60));
    loop {
        let found = client.call(&call, contracts::search::GetHotel { hotel: last }).await;
        match found {
            Ok(_) => return Ok(()),
            Err(Failure::Refused(_)) => tokio::time::sleep(Duration::from_millis(10)).await,
            Err(failure) => return Err(anyhow::anyhow!("{failure}")).context("waiting for search"),
        }
    }
}
