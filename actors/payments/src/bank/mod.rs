//! The client of the bank: the parts of Stripe's API that payments need.
//!
//! Sources: <https://docs.stripe.com/api/payment_intents>, `/api/setup_intents`, `/api/refunds`, `/api/customers`, `/api/errors`, `/webhooks/signature`.

mod booking;
mod client;
mod epoch;
mod error;
mod intents;
mod minor;
mod objects;
mod webhook;

pub(crate) use booking::Booking;
pub use client::{API_VERSION, Bank, BankSettings};
pub(crate) use error::BankError;
pub(crate) use intents::{CardUse, Confirmation, NewIntent};
pub(crate) use objects::{BankRefund, Intent};
pub(crate) use webhook::Event;
pub use webhook::{Signature, WEBHOOK_EVENTS, WebhookSecret};
