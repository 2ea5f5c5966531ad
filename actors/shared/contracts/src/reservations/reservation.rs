//! A reservation as it is stored and returned: its stays, its guest, its folio and its history.

use domain::{
    BookedExtra, Currency, Date, HotelId, Money, PaymentId, RatePlanId, ReservationId, RoomTypeId, StayDates,
};
use protocol::{Personal, Timestamp};
use serde::{Deserialize, Serialize};

use super::{
    BookedPart, BookingLink, CancelledBy, Changes, Collection, Deposit, EmailCheck, Folio, FolioItem,
    GuestDetails, Hold, Invoiced, Mandate, Night, Note, Owner, Quote, ReceivedPayment, SavedCard, Source,
    State, Status, Stay, StayChange, TimelineEntry, TimelineEvent, UnpaidLimit,
};

/// The guest who stays.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct Guest {
    /// 1 to 120 characters.
    #[personal(erased = crate::privacy::ERASED_NAME.to_owned())]
    pub name: String,
    /// Receives the confirmation.
    pub email: String,
    pub phone: Option<String>,
}

impl std::fmt::Debug for Guest {
    // Personal data is never logged.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Guest")
    }
}

/// A reservation. It is stored in this form, so new fields are appended.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Personal)]
pub struct Reservation {
    /// Contains the hotel's slot.
    pub id: ReservationId,
    /// Grows with each change: the entity tag.
    pub version: u32,
    pub state: State,
    #[impersonal]
    pub owner: Owner,
    pub hotel: HotelId,
    /// The hotel's time zone. All dates and deadlines are in it.
    #[impersonal]
    pub time_zone: String,
    /// The currency of all amounts.
    pub currency: Currency,
    /// One for each room, by number; at least one.
    pub stays: Vec<Stay>,
    /// The terms of the stays; at least one.
    pub parts: Vec<BookedPart>,
    pub guest: Guest,
    /// The guest's [record](super::GuestRecord), from confirmation until an erasure. A hold has one only if
    /// staff selected it. It reveals that the guest is known to the hotel, so only staff may see it.
    pub guest_id: Option<domain::GuestId>,
    /// The guest's earlier email addresses since confirmation, oldest first. An erased one is empty.
    pub former_emails: Vec<String>,
    pub created_at: Timestamp,
    pub updated_at: Timestamp,
    /// Oldest first.
    pub timeline: Vec<TimelineEntry>,
    /// The number of the valid secret link, from 1. See [`BookingLink`].
    pub link: u32,
    /// Special requests of the guest.
    pub requests: Option<String>,
    /// The booker's own reference. It can contain a name.
    pub reference: Option<String>,
    pub details: GuestDetails,
    /// The payment that is in progress.
    pub open_payment: Option<PaymentId>,
    pub folio: Folio,
    /// Every payment that has succeeded, the oldest first.
    pub payments: Vec<ReceivedPayment>,
    pub changes: Changes,
    /// When the guest or the hotel last asked for a new link by mail.
    pub link_sent_at: Option<Timestamp>,
    /// Whether the guest was invited to review the stay.
    pub invited_to_review: bool,
    /// The hash of the guest's review. `search` has its text.
    pub review: Option<u128>,
    /// Only staff are shown them: see [`super::ListNotes`].
    #[personal(erased = Vec::new())]
    pub notes: Vec<Note>,
    /// When the guest's personal data was erased.
    pub erased_at: Option<Timestamp>,
    /// The extras as booked, even after an early departure.
    #[impersonal]
    pub extras: Vec<BookedExtra>,
    /// Individually cancelled rooms, as they were booked.
    pub cancelled_stays: Vec<Stay>,
    #[personal(erased = None)]
    pub card: Option<SavedCard>,
    pub email_check: EmailCheck,
    pub unpaid_limit: Option<UnpaidLimit>,
    pub collection: Option<Collection>,
    /// Whether it was once on credit: it was confirmed for a company to pay, or had pay-later rooms that have
    /// since been cancelled or changed. See [`Self::is_on_credit`].
    pub had_credit: bool,
    /// The deposit's due date and bank account, if the reservation is confirmed before the deposit is paid.
    pub deposit: Option<Box<Deposit>>,
    /// The last day of an option, also after it has ended. See [`Self::open_option`].
    pub option_until: Option<Date>,
    /// Whether staff chose the cancellation policy. If so, changes of stay keep it.
    pub has_own_policy: bool,
    #[impersonal]
    pub source: Source,
    /// In order of issue.
    pub invoices: Vec<Invoiced>,
    /// Whether automatic invoicing is off for it, because it ended on another server or while the hotel's
    /// invoicing was disabled.
    pub is_invoiced_by_staff: bool,
    /// Whether the pre-arrival email has been sent.
    pub invited_to_register: bool,
    /// Whether the guests leave on the day that they arrive. The price is posted as an incidental, and each
    /// stay has one unpriced night that holds its room until check-out.
    pub is_day_use: bool,
    /// The test bank in use when it was booked. `None` for real bookings, and for bookings from imports and
    /// portals.
    pub test_bank: Option<crate::payments::BankMode>,
    /// The number of changes that have a [recovery record](crate::payments::RecoveryRecordKind::Changed) at
    /// the bank.
    pub changes_at_bank: u16,
    /// The number of such a change that was lost in a restore or recovery; [`u16::MAX`] for a lost
    /// cancellation that could not be applied again; otherwise 0. Automatic collection is suspended while
    /// `changes_at_bank` is lower.
    pub lost_change: u16,
    /// The limit on charges to `card`.
    pub mandate: Option<Box<Mandate>>,
    /// The booker's URL that the hosted payment page returns to.
    #[serde(default)]
    pub return_url: Option<String>,
    /// The company that booked it, or whose rate it has. [`Folio::routing`] determines which charges the
    /// company pays.
    pub company: Option<domain::CompanyId>,
    /// The commission of `company`, as it was agreed.
    pub commission: domain::Percent,
    /// The company invoices that include some of its charges, in order of issue. Not shown to guests.
    pub company_invoices: Vec<super::CompanyInvoiced>,
    /// The block that it was picked up from. It never changes.
    pub block: Option<domain::BlockId>,
    /// Whether it is a test booking whose bank has been replaced. It then has no guest records, no register
    /// entries, and no balance in the night audit.
    pub is_discarded: bool,
    /// Set only for a booking from a portal.
    #[serde(default)]
    pub portal: Option<Box<super::PortalRecord>>,
    /// Emails written by staff, oldest first. Shown only to staff.
    #[serde(default)]
    #[personal(erased = Vec::new())]
    pub messages: Vec<super::GuestMessage>,
    /// The payments by card that were started since the last success.
    #[serde(default)]
    pub card_attempts: u8,
}

impl Reservation {
    /// A new hold. `entry` is the first of its timeline.
    pub fn held(
        id: ReservationId,
        owner: Owner,
        hold: Hold,
        entry: TimelineEntry,
        expires_at: Timestamp,
    ) -> Self {
        let Hold {
            quote,
            guest,
            requests,
            reference,
            address: _,
            details,
            guest_names,
            has_verified_account,
            return_url,
        } = hold;
        let mut stays = quote.stays(&[], 0);
        stays.iter_mut().zip(guest_names).for_each(|(stay, name)| stay.guest_name = name);
        Self {
            id,
            version: 1,
            state: State::Held { expires_at, extended: false },
            source: Source::of(&owner),
            owner,
            stays,
            parts: quote.parts().iter().map(BookedPart::from).collect(),
            hotel: quote.hotel,
            time_zone: quote.time_zone,
            currency: quote.currency,
            guest,
            guest_id: None,
            former_emails: Vec::new(),
            created_at: entry.at,
            updated_at: entry.at,
            timeline: vec![entry],
            link: 1,
            requests,
            reference,
            details,
            open_payment: None,
            folio: Folio::default(),
            payments: Vec::new(),
            changes: Changes::default(),
            link_sent_at: None,
            invited_to_review: false,
            review: None,
            notes: Vec::new(),
            messages: Vec::new(),
            erased_at: None,
            extras: quote.extras,
            cancelled_stays: Vec::new(),
            card: None,
            email_check: EmailCheck { is_confirmed: has_verified_account, ..EmailCheck::default() },
            unpaid_limit: None,
            collection: None,
            had_credit: false,
            deposit: None,
            option_until: None,
            has_own_policy: false,
            invoices: Vec::new(),
            is_invoiced_by_staff: false,
            invited_to_register: false,
            is_day_use: false,
            test_bank: None,
            changes_at_bank: 0,
            lost_change: 0,
            mandate: None,
            company: None,
            commission: domain::Percent::default(),
            company_invoices: Vec::new(),
            block: quote.block,
            is_discarded: false,
            portal: None,
            card_attempts: 0,
            return_url,
        }
    }

    /// Adopts a quote's rooms, prices and terms. The caller updates the inventory and posts the difference.
    pub fn accept(&mut self, quote: &Quote) {
        self.had_credit = self.was_confirmed() && self.is_on_credit();
        self.stays = quote.stays(&self.stays, self.last_stay_number());
        self.parts = quote.parts().iter().map(BookedPart::from).collect();
        self.time_zone.clone_from(&quote.time_zone);
        self.extras.clone_from(&quote.extras);
    }

    /// When the hold ends; `None` unless it is held.
    pub const fn hold_expires_at(&self) -> Option<Timestamp> {
        if let State::Held { expires_at, .. } = self.state { Some(expires_at) } else { None }
    }

    /// Who cancelled it.
    pub const fn cancelled_by(&self) -> Option<CancelledBy> {
        if let State::Cancelled { by, .. } = self.state { by } else { None }
    }

    /// From the first check-in to the last check-out, as booked.
    pub fn dates(&self) -> StayDates {
        let check_in = self.stays.iter().map(Stay::check_in).min().expect("a reservation has a stay");
        StayDates::new(check_in, self.lead_stay().check_out()).expect("stays lie within the dates of a quote")
    }

    /// The stay with this number, unless it was cancelled individually.
    pub fn stay(&self, number: u16) -> Option<&Stay> {
        self.stays.iter().find(|stay| stay.number == number)
    }

    /// The first of the stays with the latest check-out. Summaries of the reservation show its room type and
    /// rate plan.
    pub fn lead_stay(&self) -> &Stay {
        self.stays.iter().rev().max_by_key(|stay| stay.check_out()).expect("a reservation has a stay")
    }

    /// The room type of the last night.
    pub fn room_type(&self) -> RoomTypeId {
        self.lead_stay().last_night().room_type
    }

    /// The rate plan of the last night.
    pub fn rate_plan(&self) -> RatePlanId {
        self.lead_stay().last_night().rate_plan
    }

    /// The number of rooms, without those that were given up.
    pub fn rooms(&self) -> u32 {
        self.current_stays().count() as u32
    }

    /// The number of people in these rooms, with the children.
    pub fn guests(&self) -> u32 {
        self.current_stays().map(Stay::guests).sum()
    }

    /// Every night of every stay, as booked.
    pub fn nights(&self) -> impl Iterator<Item = &Night> {
        self.stays.iter().flat_map(|stay| &stay.nights)
    }

    /// The night of each room that is booked for this date.
    pub fn nights_on(&self, date: Date) -> impl Iterator<Item = &Night> {
        self.stays.iter().filter_map(move |stay| stay.night(date))
    }

    /// The count and name of the rooms occupied on `date`, if they differ from those of the last night.
    pub fn other_rooms_on(&self, date: Date) -> Option<(u32, &str)> {
        let mut lines = self.folio.lines.iter().rev().filter(|_| self.parts.len() == 1);
        let name = lines.find_map(|line| match &line.item {
            FolioItem::RoomNight { room_name }
                if line.date == date && line.stay.is_some_and(|stay| self.stay(stay).is_some()) =>
            {
                Some(room_name.as_str())
            }
            _ => None,
        })?;
        Some((self.nights_on(date).count() as u32, name))
            .filter(|rooms| *rooms != (self.rooms(), &self.lead_stay().room_name))
    }

    /// The change of stay that is awaiting payment.
    pub fn pending_change(&self) -> Option<&StayChange> {
        self.changes.pending.as_ref().map(|pending| &pending.change)
    }

    /// The change that is awaiting payment, or else the latest one.
    pub fn change(&self) -> Option<&StayChange> {
        self.pending_change().or(self.changes.latest.as_deref())
    }

    /// The valid secret link.
    pub const fn link(&self) -> BookingLink {
        BookingLink { reservation: self.id, number: self.link }
    }

    /// The events of the timeline, in the order of time.
    pub fn events(&self) -> impl DoubleEndedIterator<Item = TimelineEvent> {
        self.timeline.iter().map(|entry| entry.event)
    }

    /// When an event last happened.
    pub fn time_of(&self, event: TimelineEvent) -> Option<Timestamp> {
        self.timeline.iter().rfind(|entry| entry.event == event).map(|entry| entry.at)
    }

    /// Whether an event has ever happened.
    pub fn has_event(&self, event: TimelineEvent) -> bool {
        self.time_of(event).is_some()
    }

    /// Whether it was ever confirmed, and so the guest has been emailed a link.
    pub fn was_confirmed(&self) -> bool {
        self.has_event(TimelineEvent::Confirmed)
    }

    /// [`Self::as_quote`]. If it [is shortened](Self::is_shortened), no-show rooms are excluded, and prices
    /// and taxes cover only the remaining nights.
    pub fn price(&self) -> Quote {
        let is_shortened = self.is_shortened();
        let mut quote = if is_shortened { self.standing_quote() } else { self.as_quote() };
        if is_shortened {
            let price =
                |date| self.kept_nights().filter(|night| night.date == date).map(|night| night.price).sum();
            quote.nightly =
                quote.stay.nights().take_while(|date| *date < self.departure()).map(price).collect();
            quote.taxes = self.folio.taxes(FolioItem::is_in_room_price);
            quote.extras = self.owed_extras();
            quote.taxes_at_hotel = self.folio.taxes(FolioItem::is_tax_at_hotel);
            quote.total = self.total().amount;
        }
        quote
    }

    /// The price of all nights and extras that were booked, with the taxes that are added, in minor units.
    pub fn booked_total(&self) -> i64 {
        let added =
            self.parts.iter().flat_map(|part| &part.taxes).filter(|tax| !tax.included).map(|tax| tax.amount);
        let extras = self.extras.iter().map(|extra| extra.total(self.currency));
        self.nights().map(|night| night.price).chain(added).chain(extras).sum()
    }

    /// [`Self::booked_total`]; if it [is shortened](Self::is_shortened), that of the remaining nights.
    pub fn total(&self) -> Money {
        let total =
            if self.is_shortened() { self.folio.sum(FolioItem::is_in_total) } else { self.booked_total() };
        Money::new(total, self.currency)
    }

    /// The booker's [`Totals::paid`](super::Totals::paid).
    pub fn paid(&self) -> i64 {
        self.booker_totals().paid
    }

    /// Whether the guest or partner can cancel at `now`. A hold can be released until it ends.
    pub fn guest_can_cancel_at(&self, now: Timestamp) -> bool {
        match self.status() {
            Status::Held => true,
            Status::Confirmed => now <= self.policy().guest_until,
            Status::CheckedIn | Status::CheckedOut | Status::Expired | Status::Cancelled | Status::NoShow => {
                false
            }
        }
    }

    /// When it was cancelled.
    pub fn cancelled_at(&self) -> Option<Timestamp> {
        self.time_of(TimelineEvent::Cancelled)
    }

    /// The fee if the guest cancels at `now`, in minor units: [`Quote::penalty_at`], capped at
    /// [`Self::fee_max`]. It is 0 for a hold.
    pub fn penalty_at(&self, now: Timestamp) -> i64 {
        if self.was_confirmed() { self.standing_quote().penalty_at(now).min(self.fee_max()) } else { 0 }
    }

    /// The refund for a cancellation with this fee, in minor units. Incidentals and the fees for earlier
    /// changes are not refunded. For example, with 300 paid, an earlier change fee of 20 and a `fee` of 100,
    /// the refund is 180.
    pub fn refund_with(&self, fee: i64) -> i64 {
        let folio = &self.folio;
        let totals = self.totals();
        let kept = folio.net_of_guests(FolioItem::is_incidental) - self.day_price_of_guests();
        let incidentals = self.paid_for_due_at_hotel().min(kept);
        // A company that pays all nights pays their fee too.
        let is_of_company = folio.sum_of_guests(FolioItem::is_in_room_price) == 0
            && folio.sum(FolioItem::is_in_room_price) > 0;
        let fees = folio.net_of_guests(|item| matches!(item, FolioItem::Fee(_)))
            + if is_of_company { 0 } else { fee };
        let withheld = totals.overpaid - totals.refundable;
        (totals.paid - withheld - incidentals - fees.max(folio.paid_elsewhere())).max(0)
    }

    /// The price of a day use after discounts, unless a company pays it. This incidental lapses with a cancellation.
    fn day_price_of_guests(&self) -> i64 {
        if !self.is_day_use {
            return 0;
        }
        let remainders = self.folio.remainders();
        let prices =
            self.folio.standing().filter(|(_, line)| line.is_day_price() && line.payer.company().is_none());
        prices.filter_map(|(number, _)| remainders.get(&number)).sum()
    }

    /// The refund if the guest cancels at `now`; 0 if nothing is paid or it is too late to cancel.
    pub fn refund_at(&self, now: Timestamp) -> Money {
        let can_cancel = self.status() == Status::Confirmed && self.guest_can_cancel_at(now);
        Money::new(if can_cancel { self.refund_with(self.penalty_at(now)) } else { 0 }, self.currency)
    }
}
