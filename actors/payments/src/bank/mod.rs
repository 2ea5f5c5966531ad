//! The bank, in the terms of this service: the methods of [`Bank`] take and return our own ids, amounts and states. The parts of
//! Stripe's API behind them, with their types, parameters and status codes, do not leave this module.
//!
//! Requests go through a [`Transport`]: HTTP, or the sandbox bank's logic in the same thread for the simulation.
//!
//! Sources: <https://docs.stripe.com/api/payment_intents>, `/api/setup_intents`, `/api/refunds`, `/api/customers`, `/api/errors`, `/webhooks/signature`.

mod account;
mod booking;
mod client;
mod disputes;
mod epoch;
mod error;
mod intents;
mod keys;
mod lists;
mod minor;
mod objects;
mod recovery_records;
mod refunds;
mod signals;
mod transport;
mod webhook;

pub(crate) use booking::Booking;
pub use client::{Bank, BankSettings};
pub(crate) use error::BankError;
pub(crate) use intents::{CardUse, Confirmation, NewIntent};
pub use keys::KeyRejection;
pub(crate) use lists::OwnIntent;
pub(crate) use refunds::ListedRefund;
pub use signals::BankSignals;
pub use transport::{API_VERSION, BankRequest, BankResponse, Transport};
pub use webhook::{Signature, WEBHOOK_EVENTS, WebhookSecret, read_event};
