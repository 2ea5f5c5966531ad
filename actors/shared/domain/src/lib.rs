//! The hotel domain: ids, dates, money, hotel profiles, and the price calculation.
//!
//! Invariants:
//! - these types are stored and logged: enum variants and fields are only appended;
//! - there is one price calculation ([`Rates`] and [`pricing`]), so search shows exactly the price that reservations quotes.
//!
//! Deliberately absent: requests between services (see `contracts`), I/O, and HTTP (see `api-types`).

mod accounting;
mod colour;
pub mod combination;
pub mod country;
mod date;
pub mod email;
mod extra;
mod fee_kind;
mod hotel;
mod id;
pub mod identity;
pub mod input;
mod inventory;
mod invoicing;
mod mail_texts;
mod meal_plan;
mod money;
pub mod party;
mod payer;
mod payment_method;
pub mod phone;
mod price_rules;
pub mod pricing;
mod rates;
mod register;
mod restrictions;
mod room_details;
pub mod search_words;
mod tax;
mod tax_kind;
mod tax_list;
mod terms;
pub mod text;
mod time_of_day;
pub mod tourist_tax;
mod translation;
pub mod written;

pub use accounting::*;
pub use colour::*;
pub use date::*;
pub use extra::*;
pub use fee_kind::*;
pub use hotel::*;
pub use id::*;
pub use inventory::*;
pub use invoicing::*;
pub use mail_texts::*;
pub use meal_plan::*;
pub use money::*;
pub use payer::*;
pub use payment_method::*;
pub use price_rules::*;
pub use rates::*;
pub use register::*;
pub use restrictions::*;
pub use room_details::*;
pub use tax::{Percent, PricePart, TaxAmount, TaxBase, TaxRule, TaxedNights};
pub use tax_kind::*;
pub use terms::*;
pub use time_of_day::*;
pub use tourist_tax::{TaxDue, TouristTax};
pub use translation::*;

protocol::without_text!(Currency, Date, DocumentNumber, FeeKind, MealPlan, Money, Payer, Percent, TimeOfDay,);
