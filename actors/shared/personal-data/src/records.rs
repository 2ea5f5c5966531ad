//! Collects the records of one person from all services.

use contracts::channels::{ChannelMessage, FindGuestMessages};
use contracts::payments::{FindGuestPayments, GuestPayment, ListGuestPayments};
use contracts::reservations::{
    FindGuestRecords, FindGuestReservations, FoundGuest, GuestReservation, RecordPart,
};
use contracts::search::{GetReviewOfStay, Review};
use contracts::users::{DataSubject, FindDataSubject, Person};
use domain::{GuestId, HotelId, UserId};
use group::{Call, Unavailable, Why};
use tokio::sync::Mutex;

use crate::{PersonalData, Result};

/// Anybody can register and ask for their own data, which may be thousands of bookings: such searches take one core at most.
static OWN_SEARCH: Mutex<()> = Mutex::const_new(());

/// The records of one person that the caller may see.
#[derive(Debug, Default)]
pub struct Records {
    pub(crate) subject: DataSubject,
    /// Whether the caller is that person.
    pub(crate) is_own: bool,
    /// Whether they are limited to one of the people at the address, which then stays in use.
    pub leaves_others: bool,
    pub(crate) guests: Vec<FoundGuest>,
    /// The oldest first.
    pub(crate) reservations: Vec<GuestReservation>,
    /// The bookings that the account has made for other people. Its export shows them as its pages do, and its erasure leaves them.
    pub(crate) made_for_others: Vec<GuestReservation>,
    /// The payments of those reservations. In those of other people, only the person's own.
    pub(crate) payments: Vec<GuestPayment>,
    /// The other payments that were made under the address.
    pub(crate) stray_payments: Vec<GuestPayment>,
    pub(crate) reviews: Vec<Review>,
    pub(crate) messages: Vec<ChannelMessage>,
    pub(crate) enquiries: Vec<contracts::reservations::Enquiry>,
}

impl Records {
    /// The reservations that are the person's now.
    pub fn reservations(&self) -> impl Iterator<Item = &GuestReservation> {
        self.reservations.iter().filter(|booking| booking.is_own())
    }

    /// The reservations of other people in which the person has a room, or an entry in the register.
    pub fn rooms(&self) -> impl Iterator<Item = &GuestReservation> {
        self.reservations.iter().filter(|booking| !booking.is_own() && !booking.is_former)
    }

    /// The person's guest records.
    pub fn guests(&self) -> impl Iterator<Item = &FoundGuest> {
        self.guests.iter().filter(|guest| guest.part != RecordPart::Alias)
    }

    /// The person's enquiries that hotels have not answered.
    pub fn enquiries(&self) -> &[contracts::reservations::Enquiry] {
        &self.enquiries
    }

    /// Whether they include an account.
    pub fn has_account(&self) -> bool {
        self.subject.account.is_some()
    }

    /// Whether nothing is stored about the person.
    pub fn is_empty(&self) -> bool {
        let has_bookings =
            !self.reservations.is_empty() || !self.stray_payments.is_empty() || !self.messages.is_empty();
        let is_named = !self.subject.invitations.is_empty() || self.subject.is_pending_address;
        !has_bookings
            && self.enquiries.is_empty()
            && self.guests.is_empty()
            && !self.has_account()
            && !is_named
    }

    pub(crate) fn user(&self) -> Option<UserId> {
        self.subject.account.as_ref().map(|account| account.id)
    }

    fn covers(&self, hotel: HotelId) -> bool {
        self.subject.hotels.as_ref().is_none_or(|hotels| hotels.contains(&hotel))
    }
}

impl PersonalData {
    /// The records of a person, as far as the caller may see them.
    ///
    /// # Errors
    /// If the caller may not ask, the address is invalid, or a service is unavailable.
    pub async fn find(&self, caller: &Call, person: Person) -> Result<Records> {
        self.find_named(caller, person, None).await
    }

    /// [`Self::find`], for the one of the [people](Records::people) at an address who has this name, or else for all.
    ///
    /// # Errors
    /// As [`Self::find`].
    pub async fn find_named(&self, caller: &Call, person: Person, name: Option<&str>) -> Result<Records> {
        let is_own = person == Person::Caller;
        let guest = if let Person::Guest(guest) = person { Some(guest) } else { None };
        let subject = *self.client.call(caller, FindDataSubject { person }).await?;
        let _permit = match is_own {
            true => {
                let waited = tokio::time::timeout_at(caller.deadline, OWN_SEARCH.lock()).await;
                Some(waited.map_err(|_| Unavailable::new(Why::Overloaded))?)
            }
            false => None,
        };
        let mut records = Records { subject, is_own, ..Records::default() };
        self.find_at_hotels(&mut records, guest).await?;
        for booking in records.reservations.iter().filter(|booking| !booking.is_former) {
            let reservation = booking.reservation.id;
            let mut payments = self.call(ListGuestPayments { reservation }).await?;
            if !booking.is_own() {
                let stay_of = |one: &GuestPayment| one.payment.payer?.stay();
                payments.retain(|one| stay_of(one).is_some_and(|stay| booking.rooms.contains(&stay)));
                // It is the booker's.
                payments.iter_mut().for_each(|one| one.email = None);
            }
            records.payments.extend(payments);
        }
        records.stray_payments = self.find_stray_payments(&records).await?;
        let reservations = records.reservations().map(|booking| booking.reservation.id).collect();
        let address = records.subject.address;
        let request = FindGuestMessages { address, reservations, retention: None, after: None };
        let enquiries = self.find_enquiries(&records).await?;
        records.enquiries = enquiries.into_iter().filter(|enquiry| records.covers(enquiry.hotel)).collect();
        let messages = self.find_messages(request).await?;
        records.messages = messages.into_iter().filter(|message| records.covers(message.hotel)).collect();
        match name {
            Some(name) => records.pick(name),
            None if is_own => records.pick_owner(),
            None => {}
        }
        let own = records.reservations().map(|booking| &booking.reservation);
        let reviewed: Vec<_> =
            own.filter(|own| own.correspondence.review.is_some()).map(|own| own.id).collect();
        for reservation in reviewed {
            records.reviews.extend(self.call(GetReviewOfStay { reservation }).await?);
        }
        Ok(records)
    }

    /// Adds the guest records and the reservations.
    async fn find_at_hotels(&self, records: &mut Records, guest: Option<GuestId>) -> Result<()> {
        let address = records.subject.address;
        let account = records.user();
        let slots = match guest {
            Some(guest) => vec![guest.slot()],
            None => self.shards("reservations")?,
        };
        let mut guests = Vec::new();
        let mut reservations = Vec::new();
        for slot in slots {
            guests.extend(self.call(FindGuestRecords { slot, address, account, guest }).await?);
            let request = |after| FindGuestReservations { slot, address, account, guest, after };
            reservations.extend(self.scan(request).await?);
        }
        guests.retain(|guest: &FoundGuest| records.covers(guest.record.hotel));
        reservations.retain(|booking: &GuestReservation| records.covers(booking.reservation.hotel));
        // Only staff can check that the person who asks is the one in the register.
        if records.is_own {
            for entry in reservations.iter_mut().flat_map(|booking| &mut booking.register) {
                entry.registration.mask();
            }
        }
        reservations.sort_by_key(|booking| booking.reservation.created_at());
        (records.guests, records.reservations) = (guests, reservations);
        Ok(())
    }

    async fn find_stray_payments(&self, records: &Records) -> Result<Vec<GuestPayment>> {
        let Some(address) = records.subject.address else { return Ok(Vec::new()) };
        let is_stray = |GuestPayment { payment, .. }: &GuestPayment| {
            payment.hotel.is_some_and(|hotel| records.covers(hotel))
                && records.payments.iter().all(|known| known.payment.id != payment.id)
        };
        let mut strays = Vec::new();
        for slot in self.shards("payments")? {
            let payments = self.scan(|after| FindGuestPayments { slot, address, after }).await?;
            strays.extend(payments.into_iter().filter(is_stray));
        }
        Ok(strays)
    }
}
