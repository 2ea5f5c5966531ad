//! Integration tests of `search`.

mod cities;
mod common;
mod finding;
mod naive;
mod page;
mod photos;
mod places;
mod prices;
mod rest;
mod reviews;
mod terms;
mod tourist_tax;
mod wide;
