//! How commands reach a running server: its address, the credentials they use, the sign-in that `auberge login`
//! stores, and server-sent events.

mod api_client;
mod edges;
pub mod events;
pub mod progress;
mod retrying;
pub mod sign_in;
mod target;
mod waiting;

pub use api_client::{ApiClient, Page, problem, send};
pub use retrying::{OperatorAccess, RetryingClient};
pub use target::{Target, default_url, is_plain_http_off_loopback, quoted, trimmed, url_of};
pub use waiting::reported;
