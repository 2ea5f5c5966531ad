//! Marks at the bank.
//!
//! Like an [epoch](super::epoch), a mark is a Stripe customer whose email address is derived from the store's
//! name. Marks can therefore be listed by creation time. Metadata added to an old intent could not be found
//! that way.

use contracts::payments::{Mark, MarkKind};
use protocol::Timestamp;

use super::client::Bank;
use super::error::BankError;
use super::lists::Page;
use super::objects::Customer;

impl Bank {
    /// Safe to repeat.
    pub(crate) async fn leave_mark(&self, mark: Mark) -> Result<(), BankError> {
        let (description, fact) = match mark.kind {
            MarkKind::Cancelled { fee } => ("cancelled", ("metadata[cancellation_fee]", fee.to_string())),
            MarkKind::Changed { number } => ("changed", ("metadata[change]", number.to_string())),
        };
        let form = vec![
            ("email", self.marks_address()),
            ("description", format!("Auberge: a booking was {description}. Do not delete.")),
            ("metadata[reservation]", mark.reservation.to_string()),
            ("metadata[payment]", mark.payment.to_string()),
            fact,
        ];
        self.post::<Customer>("/v1/customers", form, None).await.map(drop)
    }

    /// The marks created since `from`.
    pub(crate) async fn list_marks(
        &self,
        from: Timestamp,
        after: Option<&str>,
    ) -> Result<Page<Mark>, BankError> {
        self.list(("/v1/customers", vec![("email", self.marks_address())]), (from, Vec::new()), after, mark)
            .await
    }

    fn marks_address(&self) -> String {
        format!("auberge-marks-{}@example.com", self.installation)
    }
}

fn mark(customer: &Customer) -> Option<Mark> {
    let metadata = customer.metadata.as_ref()?;
    let kind = match metadata.get("cancellation_fee") {
        Some(fee) => MarkKind::Cancelled { fee: fee.parse::<u64>().ok()?.try_into().ok()? },
        None => MarkKind::Changed { number: metadata.get("change")?.parse().ok()? },
    };
    let (reservation, payment) =
        (metadata.get("reservation")?.parse().ok()?, metadata.get("payment")?.parse().ok()?);
    Some(Mark { reservation, payment, kind })
}
