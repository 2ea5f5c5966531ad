//! Recovery records at the bank.
//!
//! Like an [epoch](super::epoch), a recovery record is a Stripe customer whose email address is derived from
//! the store's name. Recovery records can therefore be listed by creation time. Metadata added to an old
//! intent could not be found that way.

use contracts::payments::{RecoveryRecord, RecoveryRecordKind};
use protocol::Timestamp;

use super::client::Bank;
use super::error::BankError;
use super::lists::Page;
use super::objects::Customer;

impl Bank {
    /// Safe to repeat.
    pub(crate) async fn write_recovery_record(&self, record: RecoveryRecord) -> Result<(), BankError> {
        let (description, fact) = match record.kind {
            RecoveryRecordKind::Cancelled { fee } => {
                ("cancelled", ("metadata[cancellation_fee]", fee.to_string()))
            }
            RecoveryRecordKind::Changed { number } => ("changed", ("metadata[change]", number.to_string())),
            RecoveryRecordKind::Reinstated { number } => {
                ("reinstated", ("metadata[reinstatement]", number.to_string()))
            }
        };
        let form = vec![
            ("email", self.recovery_address()),
            ("description", format!("Auberge: a booking was {description}. Do not delete.")),
            ("metadata[reservation]", record.reservation.to_string()),
            ("metadata[payment]", record.payment.to_string()),
            fact,
        ];
        self.add_customer(form).await
    }

    /// The recovery records created since `from`.
    pub(crate) async fn list_recovery_records(
        &self,
        from: Timestamp,
        after: Option<&str>,
    ) -> Result<Page<RecoveryRecord>, BankError> {
        let query = vec![("email", self.recovery_address())];
        self.list(("/v1/customers", query), (from, Vec::new()), after, parse).await
    }

    fn recovery_address(&self) -> String {
        format!("auberge-marks-{}@example.com", self.installation)
    }
}

fn parse(customer: &Customer) -> Option<RecoveryRecord> {
    let metadata = customer.metadata.as_ref()?;
    let kind = match (metadata.get("cancellation_fee"), metadata.get("reinstatement")) {
        (Some(fee), _) => RecoveryRecordKind::Cancelled { fee: fee.parse::<u64>().ok()?.try_into().ok()? },
        (None, Some(number)) => RecoveryRecordKind::Reinstated { number: number.parse().ok()? },
        (None, None) => RecoveryRecordKind::Changed { number: metadata.get("change")?.parse().ok()? },
    };
    let reservation = metadata.get("reservation")?.parse().ok()?;
    let payment = metadata.get("payment")?.parse().ok()?;
    Some(RecoveryRecord { reservation, payment, kind })
}
