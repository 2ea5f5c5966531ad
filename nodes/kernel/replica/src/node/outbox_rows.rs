//! Lists the rows of all outboxes that this node processes.

use std::sync::{Arc, PoisonError};

use group::Unavailable;

use super::Node;
use crate::outbox::{OutboxContext, OutboxList, OutboxRow, RowPlace, rows_of};

impl Node {
    /// Rows in the outboxes of the groups that this node leads, in the order of their places. May block.
    ///
    /// # Errors
    /// When the state of a group cannot be read now.
    pub fn outbox_rows(&self, list: &OutboxList) -> Result<Vec<OutboxRow>, Unavailable> {
        let mut found = Vec::new();
        for waits in [false, true] {
            for (group, outbox) in self.led_outboxes() {
                let first = RowPlace { waits, group, row: 0 };
                let after = match &list.after {
                    Some(after) if (after.waits, &after.group) > (waits, &first.group) => continue,
                    Some(after) if (after.waits, &after.group) == (waits, &first.group) => after.clone(),
                    Some(_) | None => first,
                };
                rows_of(&outbox, list, after, &mut found)?;
                if found.len() >= list.count_max {
                    return Ok(found);
                }
            }
        }
        Ok(found)
    }

    /// The outboxes of the groups that this node leads, by the names of these.
    fn led_outboxes(&self) -> Vec<(String, Arc<OutboxContext>)> {
        let groups = self.groups.read().unwrap_or_else(PoisonError::into_inner);
        groups.iter().filter_map(|(name, handle)| Some((name.clone(), handle.led_outbox()?))).collect()
    }
}
