//! The documentation of the API at `/docs`: guides, a page for each problem type, and the reference of operations and schemas.
//!
//! - [`mount`] adds the pages to a server, after all its APIs;
//! - the texts are in `openapi/guides` and `openapi/problems.toml`. Their pages are also available as Markdown:
//!   `/docs/guides/errors.md`. `/llms.txt` lists them;
//! - the reference at `/docs/api` is Scalar, a third-party viewer. It shows the OpenAPI document that the same server serves, so
//!   that it cannot be out of date.
//!
//! Invariants:
//! - nothing is loaded from another host, and no page has inline scripts;
//! - all pages but the reference work without JavaScript, and have no inline styles.
//!
//! Deliberately absent: forms that send requests. An access token does not belong in a page.

mod assets;
mod code;
mod guides;
mod markdown;
mod operations;
mod plain;
mod problems;
mod routes;
mod site;
mod viewer;

pub use routes::mount;

#[cfg(test)]
mod tests;
