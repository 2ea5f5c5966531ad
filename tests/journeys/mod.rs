//! End-to-end tests over HTTP with the real binary, real stores and real mail files. Each test has its own server.

pub(crate) mod abuse;
mod accounts;
mod administrators;
mod apps;
mod assistants;
mod bank_statement;
mod cards;
mod chains;
mod changes;
mod channels;
mod clock;
mod cluster_key;
mod connections;
mod desk_money;
mod documentation;
mod erased_addresses;
mod events;
mod export;
mod feed_replay;
mod going_live;
mod guest;
mod guides;
mod harm;
mod http;
mod input;
mod languages;
mod limits;
mod lists;
mod metrics;
mod mistakes;
pub(crate) mod oauth_client;
mod operators;
mod outbox;
mod own_site;
mod owners;
mod payment_terms;
mod portal;
mod portal_calendars;
mod price_list;
mod prices;
pub mod privacy;
mod refusals;
mod rights;
mod security_log;
mod sensitive;
mod settings;
mod several_rooms;
pub(crate) mod sign_in;
mod staff;
mod strangers;
mod stripe_account;
mod sync;
mod test_clocks;
mod time;
pub mod traces;
mod webhooks;
mod work;

use serde_json::Value;

/// The text of a JSON string.
#[track_caller]
fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_else(|| panic!("not a JSON string: {value}"))
}

/// Percent-encodes a value for a URL.
pub(crate) fn escaped(text: &str) -> String {
    let plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-._~".contains(&byte);
    text.bytes()
        .map(|byte| if plain(byte) { char::from(byte).to_string() } else { format!("%{byte:02X}") })
        .collect()
}
