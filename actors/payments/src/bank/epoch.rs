//! The epoch at the bank: the time at which the latest instance of this store took over.
//!
//! Each takeover creates a Stripe customer whose email address is derived from the store's name. Customers
//! can be listed by email address, and lists show a new object immediately, unlike the search API. Nothing is
//! ever updated, so concurrent writers cannot overwrite each other.

use contracts::payments::BankMode;
use protocol::Timestamp;

use super::client::Bank;
use super::error::BankError;
use super::objects::{Customer, List};

impl Bank {
    /// The newest epoch; `None` if no instance has ever taken over.
    ///
    /// # Errors
    /// Why it could not be read.
    pub async fn epoch(&self) -> Result<Option<Timestamp>, String> {
        if self.mode() == BankMode::None {
            return Ok(None);
        }
        let query = vec![("email", self.epoch_address()), ("limit", "100".to_owned())];
        let list: List<Customer> =
            self.get("/v1/customers", query).await.map_err(|error| error.to_string())?;
        let epoch = |customer: Customer| customer.metadata?.get("epoch")?.parse().ok();
        Ok(list.data.into_iter().filter_map(epoch).max().map(Timestamp))
    }

    /// Fails unless this is the newest instance of the store. Called before any money moves, including in a
    /// hotel's own account.
    pub(crate) async fn check_epoch(&self) -> Result<(), BankError> {
        let server = self.own_account.as_ref().map_or(self, |own| &own.server);
        if server.signals.is_replaced_by(server.epoch().await.map_err(BankError::Unavailable)?) {
            return Err(BankError::Unavailable("another instance of this store has taken over".to_owned()));
        }
        Ok(())
    }

    /// Adds an epoch. Safe to repeat.
    ///
    /// # Errors
    /// Why it could not be written.
    pub async fn write_epoch(&self, epoch: Timestamp) -> Result<(), String> {
        if self.mode() == BankMode::None {
            return Ok(());
        }
        let form = vec![
            ("email", self.epoch_address()),
            ("description", "Auberge: a restored or copied server took over. Do not delete.".to_owned()),
            ("metadata[epoch]", epoch.millis().to_string()),
        ];
        self.post::<Customer>("/v1/customers", form, None).await.map(drop).map_err(|error| error.to_string())
    }

    /// The domain is reserved, so nothing is delivered there.
    fn epoch_address(&self) -> String {
        format!("auberge-{}@example.com", self.installation)
    }
}
