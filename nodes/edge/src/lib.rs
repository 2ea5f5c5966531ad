//! The edge of a node: the HTTP server (Poem), and the types with which services write their REST APIs.
//!
//! An API is a struct with a [`group::Client`] and one method for each operation:
//! ```ignore
//! #[poem_openapi::OpenApi(prefix_path = "/v1", tag = "Tag::Reservations")]
//! impl Api {
//!     /// One reservation
//!     #[oai(path = "/reservations/:reservation_id", method = "get", operation_id = "getReservation")]
//!     async fn get(&self, caller: edge::Caller,
//!         #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
//!     ) -> Result<edge::WithETag<Reservation>, edge::ApiError> {
//!         let found = self.client.call(&caller.call(), GetReservation { reservation }).await;
//!         let found = found.map_err(|failure| edge::api_error(failure, problem))?;
//!         Ok(edge::WithETag::new(found.version, found.into()))
//!     }
//! }
//! ```
//! The caller is the first argument, so that 401 precedes 400. `tests/tutorial.rs` shows every kind of operation.
//!
//! Invariants:
//! - every error response is `application/problem+json` and contains no input of the client except names of
//!   parameters, members and headers;
//! - every response has an `X-Request-Id`, which is also the `instance` of a problem;
//! - access tokens are forwarded: the group that receives the call verifies them. Here they are read only to tell clients apart,
//!   for limits of requests and for cursors, and to refuse those without a scope that the operation documents;
//! - every POST honours `Idempotency-Key`, unless its reply is a [`Secret`];
//! - a `PATCH` or `PUT` accepts the body of the `GET` of its path, and refuses other values of its read-only members;
//! - a write that does not declare `If-Match` refuses it.
//!
//! Deliberately absent: everything about hotels; sessions of pages; the rights on single resources.

pub mod assets;
mod caller;
mod changed;
mod client_address;
pub mod csrf;
mod cursor;
mod error;
mod etag;
mod form;
mod idempotency;
mod instant;
mod json;
mod json_array;
mod languages;
mod meta;
mod methods;
mod metrics;
mod openapi;
mod optional_json;
mod paging;
mod payload;
mod preference;
mod problem;
pub mod rate_limit;
mod response;
pub mod scope;
mod server;
mod string_type;
pub mod text_file;
mod trait_items;
mod validate;
pub mod write_json;

pub use caller::{Caller, SignedIn};
pub use changed::read_matching;
pub use client_address::{ClientAddress, HashedAddress};
pub use cursor::{Cursor, Cursors, Limit, ListCursors, Page};
pub use edge_derive::WriteJson;
pub use error::{ApiError, api_error};
pub use etag::{ETag, Expected, IfMatch, expected_version};
pub use form::{Form, FormError, Parameters};
pub use instant::{Date, Instant};
pub use json::parse_json;
pub use json_array::array_items;
pub use languages::accepted_languages;
pub use meta::response_meta;
pub use methods::{Methods, get, get_and_post, post};
pub use metrics::{count, install as install_metrics, recorded as recorded_metrics};
pub use openapi::{DataDictionary, OpenApiDocuments, lint_document};
pub use optional_json::OptionalJson;
pub use paging::{OptionalLimit, Paging};
pub use payload::*;
pub use preference::{Prefer, PreferenceApplied};
pub use problem::{FieldError, Problem, ProblemJson, ProblemType, problem_table, problem_types};
pub use protocol::problems;
pub use response::*;
pub use scope::{AnyScope, Scope};
pub use server::{
    BindError, BoundServer, CertificateError, ConnectionLimits, ForeignOrigin, InProcess, OwnErrorFormat,
    Redirect, Server, Settings, ShutdownSignal, Tls, WrittenBack, path_segment,
};
pub use write_json::{WriteJson, json_bytes};
