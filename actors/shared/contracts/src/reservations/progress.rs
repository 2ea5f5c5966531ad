//! A reservation's progress, derived from its stays: its status, its departure, and the remaining nights and
//! extras.

use domain::party::persons;
use domain::pricing::allocate;
use domain::{BookedExtra, Date};
use protocol::Timestamp;

use super::{Night, Reservation, State, Status, Stay, StayState, StayStatus, TimelineEvent};

impl Reservation {
    pub fn status(&self) -> Status {
        let has = |status| self.stays.iter().any(|stay| stay.state.status() == status);
        match self.state {
            State::Held { .. } => Status::Held,
            State::Expired => Status::Expired,
            State::Cancelled { .. } => Status::Cancelled,
            State::Confirmed if has(StayStatus::InHouse) => Status::CheckedIn,
            State::Confirmed => match (has(StayStatus::Expected), has(StayStatus::Departed)) {
                (true, false) => Status::Confirmed,
                (true, true) => Status::CheckedIn,
                (false, true) => Status::CheckedOut,
                (false, false) => Status::NoShow,
            },
        }
    }

    /// The status of one of [`Self::stays`]. Those of a hold are expected.
    pub const fn status_of(&self, stay: &Stay) -> StayStatus {
        match (self.state, stay.state) {
            (State::Expired | State::Cancelled { .. }, StayState::Expected) => StayStatus::Cancelled,
            (_, state) => state.status(),
        }
    }

    /// The stays with their statuses, followed by individually cancelled stays.
    pub fn all_stays(&self) -> impl Iterator<Item = (&Stay, StayStatus)> {
        let cancelled = self.cancelled_stays.iter().map(|stay| (stay, StayStatus::Cancelled));
        self.stays.iter().map(|stay| (stay, self.status_of(stay))).chain(cancelled)
    }

    /// When an event last happened to a stay, either individually or to the whole booking.
    pub fn time_for(&self, stay: u16, event: TimelineEvent) -> Option<Timestamp> {
        let entry = self
            .timeline
            .iter()
            .rfind(|entry| entry.event == event && entry.stay.is_none_or(|own| own == stay));
        entry.map(|entry| entry.at)
    }

    /// The local date of the last check-out; `None` before it.
    pub fn departed_on(&self) -> Option<Date> {
        let date =
            |stay: &Stay| if let StayState::Departed { on, .. } = stay.state { Some(on) } else { None };
        self.stays.iter().filter_map(date).max().filter(|_| self.status() == Status::CheckedOut)
    }

    /// When the next refund of a no-show, an early departure or a cancellation is sent.
    pub fn refund_due_at(&self) -> Option<Timestamp> {
        self.refunds_due_at().min()
    }

    /// The times of all such refunds.
    pub fn refunds_due_at(&self) -> impl Iterator<Item = Timestamp> {
        self.stays
            .iter()
            .filter_map(|stay| stay.state.settlement()?.refund_due_at)
            .chain(self.billing.refund_due_at)
    }

    /// The amount to be refunded at [that time](Self::refund_due_at), in minor units. A change of stay
    /// refunds it sooner.
    pub fn deferred_refund(&self) -> i64 {
        self.refund_due_at().map_or(0, |_| self.totals().refundable)
    }

    /// The date of the last departure: earlier than booked after an early check-out. If nobody came, it is the booked one.
    pub fn departure(&self) -> Date {
        let stays = self.stays.iter().filter(|stay| stay.state.status() != StayStatus::NoShow);
        stays.map(Stay::departure).max().unwrap_or_else(|| self.lead_stay().check_out())
    }

    /// The day on which the last guests leave. Unlike [`Self::departure`], it is the day of arrival for a day use that is not over.
    pub fn last_day(&self) -> Date {
        if self.terms.is_day_use { self.dates().check_in() } else { self.departure() }
    }

    /// [`Self::last_day`] of one stay.
    pub fn last_day_of(&self, stay: &Stay) -> Date {
        if self.terms.is_day_use { stay.check_in() } else { stay.departure() }
    }

    /// The number of nights that an in-house stay has run past [`Self::last_day_of`], as of the business date
    /// `today`. They are not on the folio.
    pub fn nights_overstayed_by(&self, stay: &Stay, today: Date) -> u32 {
        let nights = (today.0 - self.last_day_of(stay).0).max(0).unsigned_abs();
        if stay.state == StayState::InHouse { nights } else { 0 }
    }

    /// The longest [overstay](Self::nights_overstayed_by) of any room, in nights.
    pub fn nights_overstayed(&self, today: Date) -> u32 {
        self.stays.iter().map(|stay| self.nights_overstayed_by(stay, today)).max().unwrap_or(0)
    }

    /// Whether it goes ahead with fewer nights than were booked, because of an early departure or a no-show.
    pub fn is_shortened(&self) -> bool {
        self.stays.iter().any(Stay::is_shortened) && self.status().takes_rooms()
    }

    /// The nights that no early departure or no-show has released.
    pub fn kept_nights(&self) -> impl Iterator<Item = &Night> {
        self.stays.iter().flat_map(Stay::kept_nights)
    }

    /// The nights for which it occupies inventory.
    pub fn taken_nights(&self) -> impl Iterator<Item = &Night> {
        let takes_rooms = self.status().takes_rooms();
        self.kept_nights().filter(move |_| takes_rooms)
    }

    /// Divides an extra's quantity on a date among the stays.
    ///
    /// An extra that is tied to stays keeps its own split. Otherwise a per-person extra is divided among that
    /// night's stays, and any other belongs to the booking as a whole (`None`). For example, with three rooms
    /// of two guests, four breakfasts go to the first two rooms, two each.
    pub fn shares_of(&self, booked: &BookedExtra, date: Date) -> Vec<(Option<u16>, u32)> {
        if booked.is_of_stays() {
            return booked.stays.iter().map(|(stay, quantity)| (Some(*stay), *quantity)).collect();
        }
        let has_share = |stay: &&Stay| booked.extra.per.is_per_person() && stay.night(date).is_some();
        // Use only as many stays as are needed, in order, so that an added room takes no share from the
        // others.
        let is_same = |one: &&BookedExtra| {
            !one.is_of_stays() && one.extra.id == booked.extra.id && (one.from..one.end()).contains(&date)
        };
        let mut left =
            self.extras.iter().filter(is_same).map(|one| one.quantity).fold(0, u32::saturating_add);
        let is_needed = |stay: &&Stay| {
            let wanted = left;
            left = left.saturating_sub(persons(stay.guests(), &stay.children));
            wanted > 0
        };
        let stays: Vec<_> = self.stays.iter().filter(has_share).take_while(is_needed).collect();
        if stays.is_empty() {
            return vec![(None, booked.quantity)];
        }
        let weights: Vec<i64> =
            stays.iter().map(|stay| persons(stay.guests(), &stay.children).into()).collect();
        let shares = stays.iter().zip(allocate(booked.quantity.into(), &weights, 1));
        shares
            .filter(|(_, share)| *share > 0)
            .map(|(stay, share)| (Some(stay.number), share as u32))
            .collect()
    }

    /// Whether a [share](Self::shares_of) of an extra on a date is owed: it lapses with its night.
    pub fn owes_extra(&self, stay: Option<u16>, date: Date) -> bool {
        let departure =
            stay.and_then(|stay| self.stay(stay)).map_or_else(|| self.departure(), Stay::departure);
        self.status().takes_rooms() && date < departure
    }

    /// The extras without the shares that have lapsed.
    pub fn owed_extras(&self) -> Vec<BookedExtra> {
        let mut owed = Vec::new();
        for booked in &self.extras.iter().flat_map(BookedExtra::each_stay).collect::<Vec<_>>() {
            let quantity = |date| {
                let shares = self.shares_of(booked, date).into_iter();
                shares.filter(|(stay, _)| self.owes_extra(*stay, date)).map(|(_, share)| share).sum::<u32>()
            };
            let charges: Vec<_> =
                (booked.from.0..booked.end().0).map(|day| (Date(day), quantity(Date(day)))).collect();
            for run in charges.chunk_by(|one, next| one.1 == next.1).filter(|run| run[0].1 > 0) {
                let (from, quantity) = run[0];
                owed.push(BookedExtra { quantity, from, charges: run.len() as u8, ..booked.clone() });
            }
        }
        super::compulsory::in_order(owed)
    }
}
