//! REST types that several APIs share, and their conversions from and to the types of contracts.
//!
//! It is a separate crate because no other crate can hold it: `contracts` must not depend on Poem, since state machines
//! use it, and `edge` must not depend on contracts, since it contains nothing about hotels.
//!
//! Invariants:
//! - every string and list of a request has a bound, and errors name the field;
//! - a malformed id in a path is answered with 404, like an unknown id.
//!
//! Deliberately absent: types of a single API; business rules.

mod body;
pub mod channel_message;
mod extra;
mod guest;
pub mod id;
mod meal_plan;
mod money;
pub mod party;
mod payer;
mod payment_method;
mod price;
mod refusal;
mod restrictions;
mod retry;
mod review;
mod schema;
pub mod scope;
mod stay;
mod terms;
mod timeline;

pub use body::{Body, OptionalBody, read_body};
pub use extra::{BookedExtra, extra_choices};
pub use guest::{Guest, ReservationGuest};
pub use id::{Id, hotel_in_path, id_in_body, id_in_path, stay_in_body, stay_in_path};
pub use meal_plan::MealPlan;
pub use money::{Balance, Money, amount_in};
pub use party::TaxAtHotel;
pub use payer::{Payer, PayerKind, RoutingPayer};
pub use payment_method::PaymentMethodCode;
pub use price::{Nightly, Tax};
pub use refusal::{failed, problem, refused, refused_field};
pub use restrictions::RatePlanRestriction;
pub use retry::{claim_key, first_value};
pub use review::{Review, ReviewAnswer, ReviewStatus};
pub use schema::{Changed, Creation, Members, Schema, Update, changes, invalid, patched, patched_part};
pub use scope::Scoped;
pub use stay::{check_period, contract_date, date, stay};
pub use terms::PaymentDue;
pub use timeline::TimelineEntry;
