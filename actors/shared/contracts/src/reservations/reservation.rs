//! A reservation as it is stored and returned: its stays, its guest, its folio and its history.

use domain::{BookedExtra, Currency, Date, HotelId, Money, RatePlanId, ReservationId, RoomTypeId, StayDates};
use protocol::{Personal, Timestamp};
use serde::{Deserialize, Serialize};

use super::{
    Billing, BookedPart, Booker, BookingLink, BookingOrigin, BookingTerms, CancelledBy, Changes,
    Correspondence, Dues, EmailCheck, Folio, FolioItem, Hold, Night, Owner, Quote, Source, State, Status,
    Stay, StayChange, TimelineEntry, TimelineEvent,
};

/// A reservation, as it is stored. A new fact goes into the part that it belongs to.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Personal)]
pub struct Reservation {
    /// Contains the hotel's slot.
    pub id: ReservationId,
    /// Grows with each change: the entity tag.
    pub version: u32,
    pub state: State,
    #[serde(serialize_with = "protocol::disclosure::owner")]
    pub hotel: HotelId,
    /// The hotel's time zone. All dates and deadlines are in it.
    #[impersonal]
    pub time_zone: String,
    /// The currency of all amounts.
    pub currency: Currency,
    pub booker: Booker,
    /// One for each room, by number; at least one.
    pub stays: Vec<Stay>,
    /// Individually cancelled rooms, as they were booked.
    pub cancelled_stays: Vec<Stay>,
    /// The terms of the stays; at least one.
    pub parts: Vec<BookedPart>,
    /// The extras as booked, even after an early departure.
    #[impersonal]
    pub extras: Vec<BookedExtra>,
    pub terms: BookingTerms,
    pub changes: Changes,
    pub folio: Folio,
    pub billing: Billing,
    pub dues: Dues,
    pub origin: BookingOrigin,
    pub correspondence: Correspondence,
    /// Oldest first; at least one entry.
    pub timeline: Vec<TimelineEntry>,
    pub updated_at: Timestamp,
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
        let origin = BookingOrigin {
            source: Source::of(&owner),
            portal: None,
            block: quote.block,
            test_bank: None,
            is_demo: false,
            is_discarded: false,
            nights_before: 0,
        };
        let booker = Booker {
            owner,
            guest,
            guest_id: None,
            former_emails: Vec::new(),
            email_check: EmailCheck { is_confirmed: has_verified_account, ..EmailCheck::default() },
            details,
            requests,
            reference,
            return_url,
            erased_at: None,
            withheld: Vec::new(),
            network: None,
        };
        Self {
            id,
            version: 1,
            state: State::Held { expires_at, extended: false },
            parts: quote.parts().iter().map(BookedPart::from).collect(),
            hotel: quote.hotel,
            time_zone: quote.time_zone,
            currency: quote.currency,
            booker,
            stays,
            cancelled_stays: Vec::new(),
            extras: quote.extras,
            terms: BookingTerms::default(),
            changes: Changes::default(),
            folio: Folio::default(),
            billing: Billing::default(),
            dues: Dues::default(),
            origin,
            correspondence: Correspondence { link: 1, ..Correspondence::default() },
            updated_at: entry.at,
            timeline: vec![entry],
        }
    }

    /// The time of the first entry of its timeline.
    pub fn created_at(&self) -> Timestamp {
        self.timeline.first().map_or(self.updated_at, |entry| entry.at)
    }

    /// Adopts a quote's rooms, prices and terms. The caller updates the inventory and posts the difference.
    pub fn accept(&mut self, quote: &Quote) {
        self.terms.was_on_credit = self.was_confirmed() && self.is_on_credit();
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
        BookingLink { reservation: self.id, number: self.correspondence.link }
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

    /// Whether it is cancelled or a no-show.
    pub fn is_called_off(&self) -> bool {
        matches!(self.status(), Status::Cancelled | Status::NoShow)
    }

    /// When it was cancelled, unless it has been reinstated since.
    pub fn cancelled_at(&self) -> Option<Timestamp> {
        self.time_of(TimelineEvent::Cancelled).filter(|_| self.status() == Status::Cancelled)
    }

    /// The fee if the guest cancels at `now`, in minor units: that of [`Self::fee_quote`], capped at
    /// [`Self::policy_fee_max`]. It is 0 for a hold.
    pub fn penalty_at(&self, now: Timestamp) -> i64 {
        if self.was_confirmed() { self.fee_quote().penalty_at(now).min(self.policy_fee_max()) } else { 0 }
    }

    /// The refund for a cancellation with this fee, in minor units. Incidentals and the fees for earlier
    /// changes are not refunded. For example, with 300 paid, an earlier change fee of 20 and a `fee` of 100,
    /// the refund is 180.
    pub fn refund_with(&self, fee: i64) -> i64 {
        let folio = &self.folio;
        let totals = self.totals();
        let kept = folio.net_of_guests(FolioItem::is_incidental) - self.day_price_of_guests();
        let incidentals = self.paid_for_due_at_hotel().min(kept);
        let fees = folio.net_of_guests(FolioItem::is_fee) + self.fee_of_guests(fee);
        let withheld = totals.overpaid - totals.refundable;
        // A small credit that was written off stays with the hotel.
        let written_off = folio.sum_of_guests(FolioItem::is_write_off).max(0);
        (totals.paid - withheld - written_off - incidentals - fees.max(folio.paid_elsewhere())).max(0)
    }

    /// A company that pays all nights pays their fee too, and one that shares nights pays its part.
    fn fee_of_guests(&self, fee: i64) -> i64 {
        let folio = &self.folio;
        if folio.standing().any(|(_, line)| folio.splits_night(line)) {
            let all: i64 =
                folio.lines.iter().map(|line| folio.amount_for(line, FolioItem::is_room_night)).sum();
            let own = folio.net_of_guests(FolioItem::is_room_night);
            return domain::pricing::allocate(fee, &[own, all - own], self.currency.rounding_increment())[0];
        }
        let is_of_company = folio.sum_of_guests(FolioItem::is_in_room_price) == 0
            && folio.sum(FolioItem::is_in_room_price) > 0;
        if is_of_company { 0 } else { fee }
    }

    /// The price of a day use after discounts, unless a company pays it. This incidental lapses with a cancellation.
    fn day_price_of_guests(&self) -> i64 {
        if !self.terms.is_day_use {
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
