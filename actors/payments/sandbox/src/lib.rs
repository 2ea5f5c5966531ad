//! The sandbox bank: a small HTTP server with Stripe's PaymentIntents API on loopback, so that everything works
//! without a real bank, but with the failure modes of one.
//!
//! PaymentIntents (create, confirm, retrieve, cancel, list), SetupIntents, saved cards and off-session payments,
//! Refunds (create, retrieve, list), Charges (retrieve, list), Disputes (retrieve, list, evidence, close),
//! Customers (create, list by address), PaymentMethods (create, retrieve), idempotency keys, signed webhooks that are retried until they are accepted, a
//! page for 3-D Secure, and the documented test cards and `pm_card_…` tokens
//! (<https://docs.stripe.com/testing>). It also has Checkout Sessions with their page, iDEAL, pre-authorisations, fees and payouts.
//!
//! Besides the account of its own keys, it has any number of further ones: see `accounts.rs`.
//!
//! Invariants:
//! - responses are sent after the change is on disk: a restart loses no intent, refund, key or event;
//! - an intent is charged at most once;
//! - an automatic payout equals its transactions less their fees, and a transaction is in one payout at most;
//! - card numbers are never stored: only brand, last four digits and behaviour are.
//!
//! Deliberately absent: real money, exchange rates, a schedule of payouts, TLS (it listens on loopback only).

mod accounts;
mod attempts;
mod balance;
mod capture;
mod cards;
mod charges;
mod checkout;
mod control;
mod currencies;
mod customers;
mod database;
mod disputes;
mod embedded;
mod faults;
mod form;
mod idempotency;
mod intent_json;
mod intents;
mod lists;
mod methods;
mod page;
mod payouts;
mod refunds;
mod response;
mod saved_cards;
mod server;
mod start;
mod webhooks;

pub use embedded::Embedded;
pub use faults::{Fault, Faults, Operation};
pub use start::{Options, Running, Sandbox, StartError};
