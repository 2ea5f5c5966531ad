//! How commands reach a running server: its address, the credentials they use, the sign-in that `auberge login`
//! stores, and server-sent events.

// Unlike the standard macro, it does not panic when its reader has gone.
#[macro_use(eprintln)]
extern crate anstream;

mod api_client;
mod edges;
pub mod events;
pub mod progress;
mod retrying;
pub mod sign_in;
mod target;
mod waiting;

pub use api_client::{ApiClient, Page, body_of, is_problem, problem, send};
pub use edges::{local_url, running_node};
pub use local_files::quoted;
pub use retrying::{OperatorAccess, RetryingClient};
pub use target::{Target, is_plain_http_off_loopback, trimmed, url_of};
pub use waiting::reported;
