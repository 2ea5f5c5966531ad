//! The API client for Auberge, a hotel-booking platform.
//!
//! A [`Client`] has a group for each part of the API: `client.hotels()`, `client.reservations()`, `client.payments()` and
//! others. Each operation returns a [`Request`], which is sent when it is awaited:
//!
//! ```no_run
//! # async fn example(id: &str, secret: &str) -> Result<(), auberge_client::Error> {
//! use auberge_client::{Client, models::SearchHotelsParams};
//!
//! let client = Client::builder("https://hotels.example").client_credentials(id, secret).build()?;
//! let search = SearchHotelsParams { city: Some("Munich".into()), ..Default::default() };
//! for hotel in client.search().list_hotels(&search).await?.items {
//!     println!("{}", hotel.name);
//! }
//! # Ok(())
//! # }
//! ```
//!
//! Amounts are in minor units of their currency, dates are ISO 8601 dates of the hotel (`2027-06-01`), and instants are RFC 3339.
//! Types get new members with new versions of this crate: end struct literals with `..Default::default()`.

mod client;
mod error;
pub mod models;
mod operations;
mod pages;
mod request;
mod token;
mod values;
pub mod webhook;

pub use client::{Builder, Client};
pub use error::{Error, Problem};
pub use operations::*;
pub use pages::Pages;
pub use request::Request;
