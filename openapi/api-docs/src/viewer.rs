//! The reference of operations and schemas: Scalar, configured in `assets/viewer.js`.
//!
//! To update it, run `cargo update -p scalar_api_reference` and the browser tests.

use std::io::{self, Write};

use flate2::Compression;
use flate2::write::GzEncoder;

/// The path of the page.
pub(crate) const PAGE: &str = "/docs/api";
/// The path of Scalar's script, as `templates/viewer.html` has it.
pub(crate) const SCRIPT: &str = "/docs/api/scalar.js";

/// The content security policy of the page: that of all pages, plus inline styles, which Scalar needs.
pub(crate) const POLICY: &str = "default-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; \
                                 object-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

/// Scalar's script, compressed with gzip, which every browser accepts.
///
/// It has 5 MB, so it is not one of the assets. They are hashed when a server starts and compressed on the threads that answer
/// requests, which would take seconds for this file.
///
/// # Errors
/// When the crate has no such file.
pub(crate) fn gzipped_script() -> io::Result<Vec<u8>> {
    let script = scalar_api_reference::get_asset("scalar.js").ok_or(io::ErrorKind::NotFound)?;
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(&script)?;
    encoder.finish()
}
