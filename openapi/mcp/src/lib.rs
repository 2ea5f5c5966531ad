//! Assistants book hotels: a server of the Model Context Protocol (streamable HTTP) at `/mcp` of every edge.
//!
//! A tool calls operations of the REST API in the process, with the caller's access token: [`edge::InProcess`]. So an assistant
//! may do what the token may do, and gets the same validation, limits and problems.
//!
//! Invariants:
//! - nothing is kept between two requests, so that any edge answers each of them. The protocol has no sessions since 2026-07-28,
//!   and older clients get none;
//! - whoever may do something over REST without a token may do it here. A tool that needs a token answers without one with 401
//!   and the scopes to ask for, from which clients find `/oauth/authorize` by themselves (RFC 9728);
//! - a page of another site cannot call this server: a foreign `Origin` is refused;
//! - money is text, such as `129.00 EUR`: assistants forget that 12900 are cents;
//! - what costs money or ends a booking needs the amount that the guest was told.
//!
//! Deliberately absent: card data; tools for staff and operators; resources, prompts and subscriptions.

mod challenge;
mod endpoint;
mod money;
mod problem;
mod server;
mod tools;

use std::sync::Arc;

pub use endpoint::mount;

/// What the server has to know.
#[derive(Clone)]
pub struct Settings {
    /// The address of the server for clients, without a slash at its end.
    pub public_url: String,
    /// Origins of other sites whose pages may call the API.
    pub cors_origins: Vec<String>,
    /// The name of the hotel group.
    pub brand_name: String,
    /// The bank is the sandbox: test cards can be charged here. Otherwise guests pay on a page.
    pub is_sandbox: bool,
    pub verifier: Arc<token::Verifier>,
}
