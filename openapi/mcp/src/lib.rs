//! A Model Context Protocol server (streamable HTTP) at `/mcp` on every edge, through which assistants book hotels.
//!
//! A tool calls operations of the REST API in-process, with the caller's access token: [`edge::InProcess`]. So an assistant
//! has the token's permissions, and gets the same validation, limits and problems.
//!
//! Invariants:
//! - no state is kept between requests, so any edge can answer any request. The protocol has no sessions since 2026-07-28,
//!   and older clients get none;
//! - operations that need no token over REST need none here. Called without a token, a tool that needs one returns 401
//!   and the scopes to ask for, from which clients find `/oauth/authorize` by themselves (RFC 9728);
//! - a page of another site cannot call this server: a foreign `Origin` is refused;
//! - money is text, such as `129.00 EUR`: assistants mistake minor units, such as 12900, for whole euros;
//! - a tool that costs money or ends a booking requires the amount that was shown to the guest.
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

/// The server's configuration.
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
