//! The service at its boundaries: commands and queries in tables, and whole flows over HTTP.

mod attempts;
mod bench;
mod clients;
mod codes;
mod devices;
mod hotel_clients;
mod http;
mod keys;
mod node;
mod own_sessions;
mod refresh;
mod requirements;
mod revocation;
mod secrets;
mod signing;
mod staff;
mod web;
