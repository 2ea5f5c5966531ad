//! Deliveries to webhook endpoints: which events are due, signatures, and the requests.

mod round;
mod sender;
mod signature;

pub use outbound::AddressRule;
pub(crate) use outbound::check_url;
pub(crate) use round::plan;
pub(crate) use sender::Sender;
pub use signature::Keys;
