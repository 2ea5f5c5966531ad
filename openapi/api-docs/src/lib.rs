//! The API reference at `/docs`: a page for each group of operations, guides, and a page for each problem type.
//!
//! - [`mount`] adds the pages to a server, after all its APIs. They are generated from the OpenAPI documents that the same server
//!   serves, so that they cannot be out of date;
//! - the texts are in `openapi/guides` and `openapi/problems.toml`;
//! - each page is also available as Markdown: `/docs/api/reservations.md`. `/llms.txt` lists them.
//!
//! Invariants:
//! - pages work without JavaScript, and have no inline scripts and no inline styles;
//! - nothing is loaded from another host;
//! - each operation has its `operationId` as an anchor, and each schema its name.
//!
//! Deliberately absent: forms that send requests. An access token does not belong in a page.

mod assets;
mod code;
mod guides;
mod markdown;
mod model;
mod plain;
mod problems;
mod routes;
mod search;
mod site;

pub use routes::mount;

#[cfg(test)]
mod tests;
