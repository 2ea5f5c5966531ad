//! The messages of portals that wait in the inbox, or are of the last week. A cluster need not have `channels`.

use contracts::channels::{ChannelMessage, EraseMessages, FindGuestMessages};
use protocol::Urgency;

use crate::{PersonalData, Result};

impl PersonalData {
    pub(crate) async fn find_messages(&self, request: FindGuestMessages) -> Result<Vec<ChannelMessage>> {
        if self.client.shards_of("channels").is_none() {
            return Ok(Vec::new());
        }
        self.scan(|after| FindGuestMessages { after, ..request.clone() }).await
    }

    pub(crate) fn erasure_of(&self, messages: &[ChannelMessage], urgency: Urgency) -> Option<EraseMessages> {
        self.client.shards_of("channels")?;
        let messages = messages.iter().map(|message| (message.hotel, message.id)).collect();
        Some(EraseMessages { messages, urgency })
    }
}
