//! The trees and indexes of `hotel`: key, value and meaning.

use domain::HotelId;
use group::Tree;
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

group::trees!(
    /// The recent recipients of staff's mail, by the hotel and the [wording](crate::hotel::mail_limits::Wording).
    pub(crate) const MAILED: Tree<(HotelId, u8), MailedRow> =
        Tree::new(160, "recipients of staff").by_slot(|(hotel, _)| hotel.slot());
);

/// See [`MAILED`].
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct MailedRow {
    /// The oldest first. The next mail removes those that no longer count.
    pub mails: Vec<Mailed>,
    /// When the managers were last told of a limit.
    pub alerted_at: Option<Timestamp>,
}

/// The latest mail of a sender to a recipient. Both are hashes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Mailed {
    pub sender: u64,
    pub recipient: u64,
    pub at: Timestamp,
}
