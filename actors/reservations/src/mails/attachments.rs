//! The attachments of guests' mails.

use contracts::reservations::{Reservation, Status};
use domain::Hotel;
use group::EffectContext;
use mail::Attachment;
use serde_json::Value;

use super::{MailError, Mails, TIMEOUT};
use crate::documents::ics;
use crate::{Occasion, documents};

impl Mails {
    /// The attachments of a guest's mail: a calendar file and, once confirmed, the confirmation.
    pub(super) async fn attachments(
        &self,
        context: &EffectContext,
        reservation: &Reservation,
        hotel: &Hotel,
        occasion: Occasion,
        data: &Value,
    ) -> Result<Vec<Attachment>, MailError> {
        let mut attachments = Vec::new();
        if matches!(
            occasion,
            Occasion::ReviewInvited
                | Occasion::RegistrationInvited
                | Occasion::EmailReplaced { .. }
                | Occasion::EmailCode { .. }
                | Occasion::Keys { .. }
                | Occasion::Offered { .. }
                | Occasion::RefundFailed { .. }
                | Occasion::PaymentRequested { .. }
        ) {
            return Ok(attachments);
        }
        // A replaced link needs a new PDF, because the old one contains the old link. It is not sent to a
        // changed address, which must not receive the guest's texts.
        let renews = matches!(occasion, Occasion::LinkReplaced { .. })
            && reservation.booker.former_emails.is_empty()
            && matches!(reservation.status(), Status::Confirmed | Status::CheckedIn);
        if matches!(
            occasion,
            Occasion::Confirmed | Occasion::StayChanged { .. } | Occasion::Reinstated { .. }
        ) || renews
        {
            let call = context.call(TIMEOUT).await?;
            let rendered = documents::render_confirmation(&context.client, &call, data).await;
            let bytes = rendered.map_err(|failure| MailError::from_pdf("confirmation", failure))?;
            let name = documents::confirmation_name(reservation);
            attachments.push(Attachment { name, content_type: "application/pdf".into(), bytes });
        }
        let mut shown = reservation.clone();
        if super::occasions::is_anonymous(occasion) && !renews {
            shown.stays.iter_mut().for_each(|stay| stay.guest_name = None);
        }
        let bytes = ics::calendar_file(&self.links, &shown, hotel).into_bytes();
        let content_type = "text/calendar; charset=utf-8; method=PUBLISH".into();
        attachments.push(Attachment { name: documents::calendar_name(reservation), content_type, bytes });
        Ok(attachments)
    }
}
