//! The lost booking that a new one replaces.

use contracts::payments::{FindingDetails, ListHotelFindings};
use contracts::reservations::BookingNumber;
use domain::ReservationId;
use language::Language;
use serde::Serialize;

use crate::desk::frame::Desk;
use crate::kit::form::FormState;
use crate::kit::{PageContext, PageError, format};

pub(super) struct LostBooking {
    id: ReservationId,
    /// One for each payment or saved card. None once it is replaced.
    findings: Vec<FindingDetails>,
}

#[derive(Serialize)]
pub(super) struct LostView {
    id: String,
    number: String,
    paid: Option<String>,
}

impl LostBooking {
    pub async fn read(context: &PageContext, desk: &Desk, id: ReservationId) -> Result<Self, PageError> {
        let open = context.attempt(&desk.call, ListHotelFindings { hotel: desk.hotel.id }).await?;
        let findings = open.into_iter().flatten().filter(|one| one.finding.reservation == id).collect();
        Ok(Self { id, findings })
    }

    /// The sum of its charges, in minor units. A booking that costs less would not accept them.
    pub fn paid(&self) -> i64 {
        self.findings.iter().filter_map(|one| one.captured).map(|sum| sum.amount).sum()
    }

    /// Fills an empty form with its guest. Staff can type what is not found.
    pub async fn fill(&self, context: &PageContext, form: &mut FormState) {
        let Some(first) = self.findings.first() else { return };
        let Some((guest, language)) = context.site.dependencies.lost_guests.guest(first).await else {
            return;
        };
        form.fill("/name", guest.name);
        form.fill("/email", guest.email.unwrap_or_default());
        if let Some(language) = Language::of_tag(&language) {
            form.fill("/language", language.code());
        }
    }

    pub fn view(&self, context: &PageContext, desk: &Desk) -> LostView {
        LostView {
            id: self.id.to_string(),
            number: BookingNumber::from(self.id).to_string(),
            paid: (self.paid() > 0).then(|| format::amount(context.locale, self.paid(), desk.hotel.currency)),
        }
    }
}
