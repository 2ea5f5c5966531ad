//! Books a room, pays, changes the booking and cancels it.
//!
//! It needs a server with the sandbox bank, and an OAuth client with the scopes `reservations:read`, `reservations:write`,
//! `payments:read` and `payments:write`: `AUBERGE_URL=… AUBERGE_CLIENT_ID=… AUBERGE_CLIENT_SECRET=… cargo run --example journey`.

use std::env::var;
use std::error::Error;
use std::time::{Duration, Instant};

use auberge_client::Client;
use auberge_client::models::{
    Guest, GuestUpdate, HotelSort, ListCitiesParams, ListOffersParams, Money, PaymentCreate,
    ReservationCreate, ReservationStatus, ReservationUpdate, SearchHotelsParams,
};
use jiff::tz::TimeZone;
use jiff::{Timestamp, ToSpan};

#[tokio::main]
async fn main() -> Result<(), Box<dyn Error>> {
    let client = Client::builder(var("AUBERGE_URL")?)
        .client_credentials(var("AUBERGE_CLIENT_ID")?, var("AUBERGE_CLIENT_SECRET")?)
        .build()?;

    let search = ListCitiesParams { q: Some("Monaco di Bav".into()), ..Default::default() };
    let cities = client.cities().list(&search).await?;
    let city = cities.items.first().ok_or("no such city")?;
    println!("city: {}, with {} hotels", city.full_name, city.hotel_count);

    let today = Timestamp::now().to_zoned_datetime(TimeZone::UTC).date();
    let (check_in, check_out) = ((today + 30.days()).to_string(), (today + 32.days()).to_string());
    let search = SearchHotelsParams {
        city: Some(city.id.clone()),
        check_in: Some(check_in.clone()),
        check_out: Some(check_out.clone()),
        guests: Some(2),
        sort: Some(HotelSort::Price),
        ..Default::default()
    };
    let hotels = client.search().list_hotels(&search).await?;
    let hotel = hotels.items.first().ok_or("no hotel has a free room")?;
    println!("hotel: {}", hotel.name);

    let stay = ListOffersParams { check_in, check_out, guests: Some(2), ..Default::default() };
    let offers = client.offers().list(&hotel.id, &stay).await?;
    let offer = offers.items.first().ok_or("the hotel has no offer")?;
    println!("offer: {} for {}", offer.name, price(&offer.total));

    let guest =
        Guest { name: "Łukasz Żółć".into(), email: "lukasz@example.org".into(), ..Default::default() };
    let order = ReservationCreate { offer: Some(offer.offer.clone()), guest, ..Default::default() };
    let mut reservation = client.reservations().create(&order).await?;
    println!("reservation: {} is {}", reservation.id, reservation.status);

    let card = PaymentCreate {
        reservation_id: reservation.id.clone(),
        payment_method: "pm_card_visa".into(),
        ..Default::default()
    };
    let payment = client.payments().create(&card).await?;
    println!("payment: {} is {}", payment.id, payment.status);

    let begin = Instant::now();
    while reservation.status != ReservationStatus::Confirmed {
        if begin.elapsed() > Duration::from_secs(30) {
            return Err(format!("the reservation is still {}", reservation.status).into());
        }
        tokio::time::sleep(Duration::from_millis(200)).await;
        reservation = client.reservations().get(&reservation.id).await?;
    }
    println!("reservation: {}", reservation.status);

    let confirmation = client.reservations().get_confirmation(&reservation.id).await?;
    let receipt = client.payments().get_receipt(&payment.id).await?;
    if !confirmation.starts_with(b"%PDF") || !receipt.starts_with(b"%PDF") {
        return Err("the confirmation or the receipt is not a PDF".into());
    }
    println!("documents: confirmation of {} bytes, receipt of {} bytes", confirmation.len(), receipt.len());

    let changes = ReservationUpdate {
        guest: Some(GuestUpdate { phone: Some(Some("+48 12 345 67 89".into())), ..Default::default() }),
        requests: Some(Some("A quiet room, please.".into())),
        ..Default::default()
    };
    reservation = client.reservations().update(&reservation.id, &changes).await?;
    println!("changed: {}", reservation.requests.unwrap_or_default());

    reservation = client.reservations().cancel(&reservation.id, None).await?;
    let refund = reservation.refund.ok_or("there is no refund")?;
    println!("{}: a refund of {} is {}", reservation.status, price(&refund.total), refund.status);
    Ok(())
}

fn price(money: &Money) -> String {
    format!("{} minor units of {}", money.amount, money.currency)
}
