//! The parts of a reservation. A part is a set of rooms that were booked as identical; they share their
//! terms, and their taxes are rounded together.

use std::borrow::Cow;

use domain::{StayDates, TaxAmount};
use protocol::{Personal, Timestamp};
use serde::{Deserialize, Serialize};

use super::{Folio, PaymentSchedule, Policy, Quote, Reservation, Status, Stay, StayStatus};

/// The terms of the [stays](Stay::part_number) of one [part](Quote::parts) of a booking.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct BookedPart {
    /// From 0, and unique within the reservation.
    pub number: u16,
    /// The taxes of all its nights, each rounded once.
    #[impersonal]
    pub taxes: Vec<TaxAmount>,
    /// The taxes that are paid at the hotel. They are not part of the total.
    #[impersonal]
    pub taxes_at_hotel: Vec<TaxAmount>,
    #[impersonal]
    pub policy: Policy,
    pub payment: PaymentSchedule,
    /// The promotion code applied to the prices.
    #[impersonal]
    pub promo_code: Option<String>,
}

impl From<&Quote> for BookedPart {
    fn from(part: &Quote) -> Self {
        Self {
            number: part.part_number,
            taxes: part.taxes.clone(),
            taxes_at_hotel: part.taxes_at_hotel.clone(),
            policy: part.policy.clone(),
            payment: part.payment,
            promo_code: part.promo_code.clone(),
        }
    }
}

impl Reservation {
    /// The stays as booked, in the form of an expired quote, so that pages and documents can display both in
    /// the same way.
    pub fn as_quote(&self) -> Quote {
        let parts = self.parts.iter().map(|part| self.quote_of(part)).collect();
        Quote::of_parts(parts).expect("the parts were parts of one quote").with_extras(self.extras.clone())
    }

    /// [`Self::as_quote`] without the parts whose rooms are all no-shows, unless that applies to every part.
    pub fn standing_quote(&self) -> Quote {
        let has_come =
            |part: &&BookedPart| self.stays_of(part).any(|stay| stay.state.status() != StayStatus::NoShow);
        let parts: Vec<_> = self.parts.iter().filter(has_come).map(|part| self.quote_of(part)).collect();
        if parts.is_empty() || parts.len() == self.parts.len() {
            return self.as_quote();
        }
        Quote::of_parts(parts).expect("the parts were those of one quote").with_extras(self.owed_extras())
    }

    /// The highest stay number ever used. The folio is checked too, because a stay dropped by a change
    /// survives only there, and its guest may still have a balance.
    pub fn last_stay_number(&self) -> u16 {
        let charges = self.folio.lines.iter().filter(|line| line.item.is_charge());
        let stays = self.all_stays().map(|(stay, _)| stay.number);
        stays.chain(charges.filter_map(|line| line.stay)).max().unwrap_or(0)
    }

    /// A number that no part has had.
    pub fn next_part_number(&self) -> u16 {
        self.all_stays().map(|(stay, _)| stay.part_number).max().unwrap_or(0).wrapping_add(1)
    }

    pub fn stays_of(&self, part: &BookedPart) -> impl DoubleEndedIterator<Item = &Stay> {
        let number = part.number;
        self.stays.iter().filter(move |stay| stay.part_number == number)
    }

    /// Whether all of a part's stays have ended. If so, changes no longer affect it.
    pub fn has_ended(&self, part: &BookedPart) -> bool {
        self.stays_of(part).all(|stay| stay.state.has_ended())
    }

    /// The unreversed folio lines for a part's nights.
    pub fn folio_of(&self, part: &BookedPart) -> Folio {
        self.folio.nights_of(&self.stays_of(part).map(|stay| stay.number).collect::<Vec<_>>())
    }

    /// The corresponding [part](Quote::parts) of [`Self::as_quote`], without extras.
    pub fn quote_of(&self, part: &BookedPart) -> Quote {
        let stays = || self.stays_of(part);
        let lead = stays().rev().max_by_key(|stay| stay.check_out()).expect("a part has a stay");
        let check_in = stays().map(Stay::check_in).fold(lead.check_in(), Ord::min);
        let dates =
            StayDates::new(check_in, lead.check_out()).expect("stays lie within the dates of a quote");
        let current = || stays().filter(|stay| stay.check_out() == dates.check_out());
        let mut children: Vec<u8> = current().flat_map(|stay| stay.children.iter().copied()).collect();
        children.sort_unstable();
        let price = |date| stays().filter_map(|stay| stay.night(date)).map(|night| night.price).sum();
        let nightly: Vec<i64> = dates.nights().map(price).collect();
        let added = part.taxes.iter().filter(|tax| !tax.included).map(|tax| tax.amount);
        Quote {
            hotel: self.hotel,
            room_type: lead.last_night().room_type,
            rate_plan: lead.last_night().rate_plan,
            room_name: lead.room_name.clone(),
            plan_name: lead.plan_name.clone(),
            time_zone: self.time_zone.clone(),
            stay: dates,
            rooms: current().count() as u32,
            guests: current().map(Stay::guests).sum(),
            currency: self.currency,
            total: nightly.iter().copied().chain(added).sum(),
            nightly,
            taxes: part.taxes.clone(),
            policy: part.policy.clone(),
            expires_at: Timestamp::default(),
            meal_plan: lead.meal_plan,
            meal_amount: lead.meal_amount,
            taxes_at_hotel: part.taxes_at_hotel.clone(),
            children,
            nights_over: 0,
            untouched_nights: Vec::new(),
            room_prices: Vec::new(),
            extras: Vec::new(),
            promo_code: part.promo_code.clone(),
            savings: 0,
            payment: part.payment,
            combined: Vec::new(),
            part_number: part.number,
            is_kept: false,
            list_total: None,
            changed_room: None,
            company: self.billing.company,
            routing: self.folio.routing,
            block: self.origin.block,
        }
    }

    /// The part with this number.
    pub fn part(&self, number: u16) -> Option<&BookedPart> {
        self.parts.iter().find(|part| part.number == number)
    }

    /// The reservation reduced to one part, so that the rules for identical rooms can be applied to it. Its
    /// totals are not those of the whole booking.
    pub fn only(&self, part: &BookedPart) -> Cow<'_, Self> {
        if self.parts.len() == 1 {
            return Cow::Borrowed(self);
        }
        let mut only = Self {
            parts: vec![part.clone()],
            folio: self.folio_of(part),
            extras: Vec::new(),
            ..self.clone()
        };
        only.stays.retain(|stay| stay.part_number == part.number);
        only.changes.pending = None;
        Cow::Owned(only)
    }

    /// The policy whose fee starts earliest. [`Quote::fee_steps`] gives the fees for all rooms.
    pub fn policy(&self) -> Policy {
        match self.parts.as_slice() {
            [only] => only.policy.clone(),
            _ => self.standing_quote().policy,
        }
    }

    /// The promotion code applied to the prices.
    pub fn promo_code(&self) -> Option<&str> {
        self.parts.iter().find_map(|part| part.promo_code.as_deref())
    }

    /// The stays, except those given up before their part's check-out. No-shows are also excluded, unless the
    /// whole booking is a no-show.
    pub fn current_stays(&self) -> impl Iterator<Item = &Stay> {
        let has_guests = self.status() != Status::NoShow;
        let lasts = move |stay: &&Stay| {
            let outlasts =
                |other: &Stay| other.part_number == stay.part_number && other.check_out() > stay.check_out();
            !(self.stays.iter().any(outlasts) || (has_guests && stay.state.status() == StayStatus::NoShow))
        };
        self.stays.iter().filter(lasts)
    }
}
