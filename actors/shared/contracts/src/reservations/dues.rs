//! The saved card of a reservation, and the collection of its dues.

use domain::PaymentId;
use protocol::Personal;
use serde::{Deserialize, Serialize};

use super::{Collection, Mandate, SavedCard};

/// The state of the payments that are still to come.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, Personal)]
pub struct Dues {
    #[personal(erased = None)]
    pub card: Option<SavedCard>,
    /// The limit on charges to `card`.
    pub mandate: Option<Box<Mandate>>,
    pub collection: Option<Collection>,
    /// The payment that is in progress.
    pub open_payment: Option<PaymentId>,
    /// The payments by card that were started since the last success.
    pub card_attempts: u8,
    /// The number of changes of stay that have a [recovery record](crate::payments::RecoveryRecordKind::Changed) at
    /// the bank.
    pub changes_at_bank: u16,
    #[impersonal]
    pub lost: Option<LostChange>,
}

/// A step that was lost in a restore or recovery, according to the records at the bank. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum LostChange {
    /// It counts as made again once [`Dues::changes_at_bank`] has reached its number.
    Change { number: u16 },
    /// A cancellation that could not be applied again.
    Cancellation,
}

impl Dues {
    /// Whether a lost step was not made again. The amount that is due is then unknown, and nothing is collected automatically.
    pub const fn lacks_change(&self) -> bool {
        match self.lost {
            Some(LostChange::Change { number }) => self.changes_at_bank < number,
            Some(LostChange::Cancellation) => true,
            None => false,
        }
    }
}
