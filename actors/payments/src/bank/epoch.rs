//! The epoch at the bank: the time at which the latest instance of this store took over.
//!
//! Each takeover creates a Stripe customer whose email address is derived from the store's name. Customers
//! can be listed by email address, and lists show a new object immediately, unlike the search API. Nothing is
//! ever updated, so concurrent writers cannot overwrite each other.

use contracts::payments::BankMode;
use protocol::Timestamp;

use super::client::{Bank, Form};
use super::error::BankError;
use super::objects::{Customer, List};

impl Bank {
    /// The newest epoch; `None` if no instance has ever taken over.
    ///
    /// # Errors
    /// Why it could not be read.
    pub async fn epoch(&self) -> Result<Option<Timestamp>, String> {
        Ok(self.read_epoch().await?)
    }

    async fn read_epoch(&self) -> Result<Option<Timestamp>, BankError> {
        if self.mode() == BankMode::None {
            return Ok(None);
        }
        let customers = self.customers(self.epoch_address()).await?;
        let epoch = |customer: Customer| customer.metadata?.get("epoch")?.parse().ok();
        Ok(customers.into_iter().filter_map(epoch).max().map(Timestamp))
    }

    /// Fails unless this is the newest instance of the store. Called before any money moves, including in a
    /// hotel's own account.
    pub(crate) async fn check_epoch(&self) -> Result<(), BankError> {
        let server = self.own_account.as_ref().map_or(self, |own| &own.server);
        // Any failure to read it is retried.
        let unavailable = |error: BankError| {
            if error.is_of_key() { error } else { BankError::unavailable(error.to_string()) }
        };
        if server.signals.is_replaced_by(server.read_epoch().await.map_err(unavailable)?) {
            return Err(BankError::unavailable("another instance of this store has taken over".to_owned()));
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
        Ok(self.add_customer(form).await?)
    }

    /// The newest customers with this address.
    pub(super) async fn customers(&self, email: String) -> Result<Vec<Customer>, BankError> {
        let query = vec![("email", email), ("limit", "100".to_owned())];
        Ok(self.get::<List<Customer>>("/v1/customers", query).await?.data)
    }

    pub(super) async fn add_customer(&self, form: Form) -> Result<(), BankError> {
        self.post::<Customer>("/v1/customers", form, None).await.map(drop)
    }

    /// The domain is reserved, so nothing is delivered there.
    fn epoch_address(&self) -> String {
        format!("auberge-{}@example.com", self.installation)
    }
}
