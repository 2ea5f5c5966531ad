//! Erases the records of one person, and reports what stays.

use contracts::payments::{ErasePayer, GuestPayment};
use contracts::reservations::{
    BookingNumber, EraseEnquiry, EraseGuest, EraseGuestRecord, ErasureObstacle, FoundGuest, GuestReservation,
    RecordPart, RefundStatus, RequestVacuum,
};
use contracts::search::EraseReview;
use contracts::users::{Erase, Roles};
use domain::ReservationId;
use group::Call;
use poem_openapi::Object;
use protocol::Urgency;

use crate::{Kept, PersonalData, Records, Result};

/// Why a person's data cannot be erased yet.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Obstacle {
    Booking(ReservationId, ErasureObstacle),
    /// The account is of staff or of an administrator.
    Roles,
}

impl std::fmt::Display for Obstacle {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self::Booking(id, obstacle) = *self else {
            return f.write_str("The account has a staff or administrator role. Revoke it first.");
        };
        let number = BookingNumber::from(id);
        match obstacle {
            ErasureObstacle::Stay { check_out } => {
                write!(
                    f,
                    "Booking {number} has a stay until {check_out}. Cancel it, or wait until it is over."
                )
            }
            ErasureObstacle::PaymentInProgress => {
                write!(f, "Booking {number} has a payment in progress. Try again in half an hour.")
            }
            ErasureObstacle::RefundOwed => {
                write!(f, "Booking {number} has a refund or a charge that staff must settle first.")
            }
        }
    }
}

/// The result of an erasure.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(rename = "PrivacyErasure")]
pub struct Erased {
    /// Whether an account was closed
    #[oai(rename = "account_closed")]
    pub account: bool,
    /// The number of reservations that were anonymised
    #[oai(rename = "reservation_count")]
    pub reservations: u32,
    /// The number of payments that were anonymised
    #[oai(rename = "payment_count")]
    pub payments: u32,
    /// The number of reviews that were removed
    #[oai(rename = "review_count")]
    pub reviews: u32,
    /// The number of guest records that were removed
    #[oai(rename = "guest_record_count")]
    pub guests: u32,
    /// The number of stays from whose entries in the guest register one person was removed
    #[oai(rename = "register_entry_count")]
    pub register_entries: u32,
    /// The data that stays
    pub kept: Vec<Kept>,
}

impl Records {
    /// The reasons for which an erasure is refused.
    pub fn obstacles(&self) -> Vec<Obstacle> {
        let has_roles =
            self.subject.account.as_ref().is_some_and(|account| account.roles != Roles::default());
        let bookings = self
            .reservations
            .iter()
            .filter_map(|booking| Some(Obstacle::Booking(booking.reservation.id, booking.obstacle?)));
        let mut obstacles: Vec<_> = bookings.collect();
        for record in
            self.payments.iter().chain(&self.stray_payments).filter(|record| self.needs_guest(record))
        {
            let obstacle = Obstacle::Booking(record.payment.reservation, ErasureObstacle::RefundOwed);
            if !obstacles.contains(&obstacle) {
                obstacles.push(obstacle);
            }
        }
        obstacles.extend(has_roles.then_some(Obstacle::Roles));
        obstacles
    }

    /// Whether staff has to reach the guest about a payment. For a moment, a refund that the hotel has to pay is only pending.
    fn needs_guest(&self, record: &GuestPayment) -> bool {
        let booking =
            self.reservations().find(|booking| booking.reservation.id == record.payment.reservation);
        let is_pending = booking.is_some_and(|booking| {
            booking.reservation.refunds().any(|refund| refund.status == RefundStatus::Pending)
        });
        record.awaits_staff || (record.is_at_hotel && is_pending)
    }

    /// The commands for payments that [`EraseGuest`] does not reach.
    fn stray_erasures(&self) -> Vec<ErasePayer> {
        let erasure = |GuestPayment { payment, .. }: &GuestPayment| {
            let booking =
                self.reservations.iter().find(|booking| booking.reservation.id == payment.reservation);
            let keeps_documents = booking.is_some_and(|booking| booking.reservation.has_invoice());
            let address = self.subject.address;
            Some(ErasePayer {
                reservation: payment.reservation,
                hotel: payment.hotel?,
                address,
                stay: None,
                keeps_documents,
                urgency: Urgency::Request,
            })
        };
        self.stray_payments.iter().filter_map(erasure).collect()
    }

    /// The ids of the account, and of all reservations, invoices, credit notes, payments and refunds. Mails are named after them.
    fn objects(&self) -> Vec<String> {
        // No mail has the register.
        let named = self.reservations.iter().filter(|booking| !booking.is_only_registered());
        let mut objects = Vec::new();
        for GuestReservation { reservation, .. } in named {
            objects.extend([reservation.id.to_string(), format!("emergency-list.{}", reservation.hotel)]);
            let own = reservation.billing.invoices.iter().map(|one| (&one.invoice, &one.credit_note));
            // A company's invoice names the guests too.
            let of_companies = reservation.billing.company_invoices.iter();
            for (invoice, credit_note) in own.chain(of_companies.map(|one| (&one.invoice, &one.credit_note)))
            {
                objects.extend(std::iter::once(invoice).chain(credit_note).map(|one| one.id.to_string()));
            }
        }
        for GuestPayment { payment, .. } in self.payments.iter().chain(&self.stray_payments) {
            // A recovery may have lost the reservation, but not the mails about it.
            objects.extend([payment.id.to_string(), payment.reservation.to_string()]);
            objects.extend(payment.refunds.iter().map(|refund| refund.id.to_string()));
        }
        objects.extend(self.user().map(|user| user.to_string()));
        objects.sort_unstable();
        objects.dedup();
        objects
    }
}

impl PersonalData {
    /// Erases the records, unless there are [obstacles](Records::obstacles). `caller` is staff, or `ui` for a user whose password it has
    /// verified.
    ///
    /// # Errors
    /// If the caller may not do it, or a service is unavailable. The erasure may complete by itself then. Safe to retry.
    pub async fn erase(
        &self,
        caller: &Call,
        records: &Records,
    ) -> Result<std::result::Result<Erased, Vec<Obstacle>>> {
        let obstacles = records.obstacles();
        if !obstacles.is_empty() {
            return Ok(Err(obstacles));
        }
        let of_reservation = |booking: &GuestReservation| EraseGuest {
            reservation: booking.reservation.id,
            cause: booking.cause,
        };
        let of_record = |guest: &FoundGuest| EraseGuestRecord {
            hotel: guest.record.hotel,
            guest: guest.record.id,
            cause: guest.cause,
        };
        let erase = Erase {
            address: records.subject.address.filter(|_| !records.leaves_others),
            account: records.user(),
            reservations: records.reservations.iter().map(of_reservation).collect(),
            guests: records.guests.iter().map(of_record).collect(),
            payments: records.stray_erasures(),
            objects: records.objects(),
            shards: self.shards("reservations")?,
            payment_shards: self.shards("payments")?,
            messages: self.erasure_of(&records.messages, Urgency::Request),
            enquiries: records
                .enquiries
                .iter()
                .map(|one| EraseEnquiry { hotel: one.hotel, enquiry: one.id })
                .collect(),
        };
        // Collecting the records may have used up the caller's time.
        let caller = Call { deadline: Call::anonymous(crate::TIMEOUT).deadline, ..caller.clone() };
        self.client.call(&caller, erase.clone()).await?;
        // A retry may have found newer records, which the first command did not cover. The outbox completes that one.
        if !caller.replayed.as_ref().is_some_and(group::Replayed::get) {
            self.complete(records, erase).await?;
        }
        Ok(Ok(self.result(records)))
    }

    /// Sends the commands that the outboxes deliver anyway, so that the data is gone when the response arrives.
    async fn complete(&self, records: &Records, erase: Erase) -> Result<()> {
        let Erase { reservations, guests, payments, shards, messages, enquiries, .. } = erase;
        for erasure in reservations {
            self.call(erasure).await?;
        }
        for erasure in guests {
            self.call(erasure).await?;
        }
        let urgency = Urgency::Request;
        for booking in &records.reservations {
            let reservation = booking.reservation.id;
            let hotel = booking.reservation.hotel;
            let keeps_documents = booking.reservation.has_buyer_on_receipts();
            let mut payers: Vec<_> = booking.rooms.iter().copied().map(Some).collect();
            payers.extend(booking.is_own().then_some(None));
            for stay in payers {
                self.call(ErasePayer { reservation, hotel, address: None, stay, keeps_documents, urgency })
                    .await?;
            }
            if booking.is_own() && booking.reservation.correspondence.review.is_some() {
                self.call(EraseReview { reservation, urgency }).await?;
            }
        }
        for payment in payments {
            self.call(payment).await?;
        }
        if let Some(messages) = messages {
            self.call(messages).await?;
        }
        for erasure in enquiries {
            self.call(erasure).await?;
        }
        for slot in shards {
            self.call(RequestVacuum { slot }).await?;
        }
        Ok(())
    }

    fn result(&self, records: &Records) -> Erased {
        let (registered, named): (Vec<&GuestReservation>, Vec<_>) =
            records.reservations.iter().partition(|booking| booking.is_only_registered());
        let removed = registered.iter().filter(|booking| booking.register_kept_until.is_none());
        Erased {
            account: records.has_account(),
            reservations: named.len() as u32,
            register_entries: removed.map(|booking| booking.register.len() as u32).sum(),
            payments: (records.payments.len() + records.stray_payments.len()) as u32,
            reviews: records.reviews.len() as u32,
            guests: records.guests.iter().filter(|guest| guest.part == RecordPart::Whole).count() as u32,
            kept: crate::kept::all(records, self.retention),
        }
    }
}
