//! Collects the records of one person from all services.

use contracts::payments::{FindGuestPayments, GuestPayment, ListGuestPayments};
use contracts::reservations::{FindGuestReservations, GuestReservation};
use contracts::search::{GetReviewOfStay, Review};
use contracts::users::{DataSubject, FindDataSubject};
use domain::{HotelId, UserId};
use group::{Call, Unavailable, Why};
use tokio::sync::Mutex;

use crate::{PersonalData, Result};

/// Anybody can register and ask for their own data, and each search reads all bookings: such searches take one core at most.
static OWN_SEARCH: Mutex<()> = Mutex::const_new(());

/// The records of one person that the caller may see.
#[derive(Debug)]
pub struct Records {
    pub(crate) subject: DataSubject,
    /// The oldest first.
    pub(crate) reservations: Vec<GuestReservation>,
    /// The payments of those reservations, except where the address is a former one.
    pub(crate) payments: Vec<GuestPayment>,
    /// The other payments that were made under the address.
    pub(crate) stray_payments: Vec<GuestPayment>,
    pub(crate) reviews: Vec<Review>,
}

impl Records {
    /// The reservations that are the person's now.
    pub fn reservations(&self) -> impl Iterator<Item = &GuestReservation> {
        self.reservations.iter().filter(|found| !found.is_former)
    }

    /// Whether they include an account.
    pub fn has_account(&self) -> bool {
        self.subject.account.is_some()
    }

    /// Whether nothing is stored about the person.
    pub fn is_empty(&self) -> bool {
        let has_bookings = !self.reservations.is_empty() || !self.stray_payments.is_empty();
        let is_named = !self.subject.invitations.is_empty() || self.subject.is_pending_address;
        !has_bookings && !self.has_account() && !is_named
    }

    pub(crate) fn user(&self) -> Option<UserId> {
        self.subject.account.as_ref().map(|account| account.id)
    }

    fn covers(&self, hotel: HotelId) -> bool {
        self.subject.hotels.as_ref().is_none_or(|hotels| hotels.contains(&hotel))
    }
}

impl PersonalData {
    /// The records of an address, or without one those of the caller. Reads all reservations and payments.
    ///
    /// # Errors
    /// If the caller may not ask, the address is invalid, or a service is unavailable.
    pub async fn find(&self, caller: &Call, email: Option<String>) -> Result<Records> {
        let is_own = email.is_none();
        let subject = *self.client.call(caller, FindDataSubject { email }).await?;
        let _permit = match is_own {
            true => {
                let waited = tokio::time::timeout_at(caller.deadline, OWN_SEARCH.lock()).await;
                Some(waited.map_err(|_| Unavailable::new(Why::Overloaded))?)
            }
            false => None,
        };
        let mut records = Records {
            subject,
            reservations: Vec::new(),
            payments: Vec::new(),
            stray_payments: Vec::new(),
            reviews: Vec::new(),
        };
        records.reservations = self.find_reservations(&records).await?;
        for found in records.reservations.iter().filter(|found| !found.is_former) {
            let reservation = found.reservation.id;
            records.payments.extend(self.call(ListGuestPayments { reservation }).await?);
            if found.reservation.review.is_some() {
                records.reviews.extend(self.call(GetReviewOfStay { reservation }).await?);
            }
        }
        records.stray_payments = self.find_stray_payments(&records).await?;
        Ok(records)
    }

    async fn find_reservations(&self, records: &Records) -> Result<Vec<GuestReservation>> {
        let (address, account) = (records.subject.address, records.user());
        let mut found = Vec::new();
        for slot in self.shards("reservations")? {
            let mut after = Some(0);
            while after.is_some() {
                let scanned = self.call(FindGuestReservations { slot, address, account, after }).await?;
                found.extend(
                    scanned.items.into_iter().filter(|found| records.covers(found.reservation.hotel)),
                );
                after = scanned.next;
            }
        }
        found.sort_by_key(|found: &GuestReservation| found.reservation.created_at);
        Ok(found)
    }

    async fn find_stray_payments(&self, records: &Records) -> Result<Vec<GuestPayment>> {
        let Some(address) = records.subject.address else { return Ok(Vec::new()) };
        let is_stray = |GuestPayment { payment, .. }: &GuestPayment| {
            payment.hotel.is_some_and(|hotel| records.covers(hotel))
                && records.payments.iter().all(|known| known.payment.id != payment.id)
        };
        let mut found = Vec::new();
        for slot in self.shards("payments")? {
            let mut after = Some(0);
            while after.is_some() {
                let scanned = self.call(FindGuestPayments { slot, address, after }).await?;
                found.extend(scanned.items.into_iter().filter(is_stray));
                after = scanned.next;
            }
        }
        Ok(found)
    }
}
