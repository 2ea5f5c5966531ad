//! Erases the data whose retention period is over.

use contracts::reservations::{EraseGuest, ErasureCause, ListPastRetention};
use contracts::users::{ApplyRetention, Erasure, ListErasures, ListUnverified};

use crate::{PersonalData, Result};

impl PersonalData {
    /// Reads all reservations and accounts once. Returns how many it has erased data of.
    ///
    /// # Errors
    /// If a service is unavailable. Safe to retry.
    pub async fn apply_retention(&self) -> Result<usize> {
        let (retention, mut count) = (self.retention, 0);
        let mut after = Some(0);
        while after.is_some() {
            let scanned = self.call(ListUnverified { retention, after }).await?;
            count += scanned.items.len();
            self.call(ApplyRetention { retention, accounts: scanned.items }).await?;
            after = scanned.next;
        }
        for slot in self.shards("reservations")? {
            let mut after = Some(0);
            while after.is_some() {
                let scanned = self.call(ListPastRetention { slot, retention, after }).await?;
                count += scanned.items.len();
                for reservation in scanned.items {
                    self.call(EraseGuest { reservation, cause: ErasureCause::Retention(retention) }).await?;
                }
                after = scanned.next;
            }
        }
        Ok(count)
    }

    /// The recent erasures.
    ///
    /// # Errors
    /// If `users` is unavailable.
    pub async fn erasures(&self) -> Result<Vec<Erasure>> {
        self.call(ListErasures).await
    }
}
