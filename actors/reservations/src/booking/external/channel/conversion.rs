//! A portal's booking in the hotel's room types and currency, divided into reservations.

use contracts::channels::{
    CHANNEL_NIGHTS_MAX, CHANNEL_STAYS_MAX, ChannelStatus, ChannelStay, ChannelTouristTax, ExchangeRate,
    IncludedCharge, Problem, TOURIST_TAX_NAME,
};
use contracts::reservations::{ExternalStay, InvalidField, PARTS_MAX, PortalStay, Quote};
use domain::pricing::{allocate, round};
use domain::tourist_tax::{Occupancy, due};
use domain::{Date, Hotel, Money, RatePlanId, RoomType, RoomTypeId, StayDates, TaxAmount, TaxDue, TaxKind};

use super::{Revision, base};
use crate::booking::external::quote;
use crate::booking::quotes;
use crate::hotel::limits::AMOUNT_MAX;

/// The maximum number of periods of [`StayDates::NIGHTS_MAX`] nights in one booking.
const PERIODS_MAX: usize = (CHANNEL_NIGHTS_MAX / StayDates::NIGHTS_MAX) as usize;
/// The maximum number of reservations into which a booking is split.
pub(super) const RESERVATIONS_MAX: usize = PERIODS_MAX * CHANNEL_STAYS_MAX.div_ceil(PARTS_MAX);

/// One reservation's share of a portal's booking. Amounts are in minor units, and `None` if unknown.
#[derive(Clone, Default)]
pub(super) struct Part {
    pub stays: Vec<IncomingStay>,
    pub commission: Option<i64>,
    pub fee: Option<i64>,
    pub collected: Option<i64>,
    pub paid: Option<i64>,
    /// The amount on the virtual card.
    pub card: Option<i64>,
    /// [`PortalRecord::included`](contracts::reservations::PortalRecord::included).
    pub included: Vec<IncludedCharge>,
}

impl Part {
    /// The price of its rooms that can be booked.
    pub fn price(&self) -> i64 {
        self.stays.iter().filter(|one| one.is_mapped).flat_map(|one| &one.stay.gross).sum()
    }
}

/// A room as stated in the message.
#[derive(Clone)]
pub(super) struct IncomingStay {
    /// Without `number` and `prices`.
    pub stay: PortalStay,
    pub guest_name: Option<String>,
    pub is_mapped: bool,
    pub has_plan: bool,
    pub price: Price,
}

/// How much of a room's price is known.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Price {
    /// Staff have yet to set an exchange rate, or to answer a doubt.
    Unknown,
    Total,
    ByNight,
}

pub(in crate::booking) fn with_tourist_tax(mut hotel: Hotel, collected: ChannelTouristTax) -> Hotel {
    match collected {
        ChannelTouristTax::AsConfigured => {}
        ChannelTouristTax::InTotal => hotel.tourist_taxes.iter_mut().for_each(|tax| tax.due = TaxDue::Online),
        ChannelTouristTax::AtHotel => {
            hotel.tourist_taxes.iter_mut().for_each(|tax| tax.due = TaxDue::AtHotel);
        }
        ChannelTouristTax::RemittedByChannel => {
            hotel.tourist_taxes.clear();
            hotel.taxes.retain(|tax| tax.kind != TaxKind::Tourist);
        }
    }
    hotel
}

/// The hotel's tourist tax that a portal's amount stands for, so that both have one account.
fn tourist_tax(hotel: &Hotel, people: Occupancy<'_>) -> TaxAmount {
    quotes::tourist_taxes(hotel, people).into_iter().flatten().next().unwrap_or_else(|| {
        let rule = hotel.taxes.iter().find(|tax| tax.kind == TaxKind::Tourist);
        TaxAmount {
            id: rule.map(|tax| tax.id.clone()).unwrap_or_default(),
            name: rule.map_or(TOURIST_TAX_NAME, |tax| tax.name.as_str()).to_owned(),
            base: i64::from(people.guests) * i64::from(people.nights),
            kind: TaxKind::Tourist,
            ..TaxAmount::default()
        }
    })
}

pub(super) fn external(stay: &PortalStay, guest_name: Option<String>) -> ExternalStay {
    ExternalStay {
        room_type: stay.room_type,
        rate_plan: Some(stay.rate_plan),
        dates: stay.dates,
        adults: stay.adults,
        children: stay.children.clone(),
        total: stay.gross.iter().sum(),
        room: None,
        nightly: stay.gross.clone(),
        guest_name,
    }
}

/// Keeps each room in the reservation that already has it, according to `bases`. This matters after an
/// import, which splits a booking by the status of its rooms.
fn keep_places(parts: &mut [Part], mut bases: Vec<Vec<PortalStay>>) {
    let used = parts.iter().take_while(|part| !part.stays.is_empty()).count();
    for own in 0..used {
        for wanted in std::mem::take(&mut parts[own].stays) {
            let is_it = |base: &PortalStay| {
                (base.room_type, base.dates) == (wanted.stay.room_type, wanted.stay.dates)
            };
            let mut places = std::iter::once(own).chain(used..bases.len());
            let known = places.find_map(|place| Some((place, bases.get(place)?.iter().position(is_it)?)));
            if let Some((place, nth)) = known {
                bases[place].remove(nth);
            }
            parts[known.map_or(own, |(place, _)| place)].stays.push(wanted);
        }
    }
}

/// Divides an amount among the parts, up to their prices. The first reservation has the fee, and so takes the rest.
fn divide_amount(parts: &mut [Part], amount: Option<i64>, field: fn(&mut Part) -> &mut Option<i64>) {
    let Some(mut left) = amount else { return };
    for part in parts.iter_mut().skip(1) {
        let share = left.min(part.price() - part.collected.unwrap_or(0));
        (*field(part), left) = (Some(share), left - share);
    }
    *field(&mut parts[0]) = Some(left);
}

impl Revision<'_> {
    /// Splits the booking into [`RESERVATIONS_MAX`] parts, padded with empty ones. `None` if nothing can be
    /// applied.
    pub(super) fn parts(&mut self, is_known: bool, bases: Vec<Vec<PortalStay>>) -> Option<Vec<Part>> {
        let booking = &self.request.booking;
        let start = booking.stays.iter().map(|stay| stay.check_in).min().unwrap_or(Date(0));
        let has_nights = |stay: &ChannelStay| {
            stay.check_in < stay.check_out && stay.check_out <= start.plus_days(CHANNEL_NIGHTS_MAX)
        };
        let mut periods = vec![Vec::new(); PERIODS_MAX];
        if (1..=CHANNEL_STAYS_MAX).contains(&booking.stays.len()) && booking.stays.iter().all(has_nights) {
            for stay in booking.stays.iter().filter(|_| !(booking.has_ended() && is_known)) {
                self.divide(stay, start, &mut periods);
            }
            self.divide_tourist_tax(&mut periods);
        } else {
            self.report(Problem::Stays);
            if !booking.has_ended() {
                return None;
            }
        }
        let commission = booking.commission.and_then(|money| self.convert(money));
        let fee = booking
            .cancellation_fee
            .filter(|_| booking.is_cancelled() || is_known || self.may_have_unseen_rooms());
        // The rooms of a cancellation matter only if a new reservation must be created to carry its fee or its payment.
        let has_money = fee.into_iter().chain(booking.paid).any(|money| money.amount > 0);
        if booking.has_ended() && (is_known || !has_money) {
            self.outcome.problems.clear();
        }
        let fee = fee.and_then(|money| self.convert(money));
        let further_fee = fee.and(booking.has_ended().then_some(0));
        let further = Part { fee: further_fee, commission: commission.and(Some(0)), ..Part::default() };
        let mut parts = vec![further; RESERVATIONS_MAX];
        (parts[0].fee, parts[0].commission) = (fee, commission);
        for (part, stays) in parts.iter_mut().zip(periods.iter().flat_map(|stays| stays.chunks(PARTS_MAX))) {
            part.stays = stays.to_vec();
        }
        keep_places(&mut parts, bases);
        let collected = booking.collected.map(|money| self.convert(money).unwrap_or(0));
        divide_amount(&mut parts, collected, |part| &mut part.collected);
        // A bare cancellation does not say that anything was refunded.
        let nothing = (!booking.stays.is_empty()).then_some(Money::new(0, self.recorder.hotel.currency));
        let paid = booking.paid.or(nothing).and_then(|money| self.convert(money));
        divide_amount(&mut parts, paid, |part| &mut part.paid);
        let card = booking.card.amount.and_then(|money| self.convert(money));
        divide_amount(&mut parts, card, |part| &mut part.card);
        parts[0].included = booking.included.iter().filter(|one| !one.is_tourist_tax).cloned().collect();
        Some(parts)
    }

    /// Divides the tourist tax within the price among the rooms, in proportion to their prices.
    fn divide_tourist_tax(&mut self, periods: &mut [Vec<IncomingStay>]) {
        let booking = &self.request.booking;
        let taxes = booking.included.iter().filter(|one| one.is_tourist_tax);
        let tax: i64 = taxes.filter_map(|one| self.convert(one.amount)).sum();
        let prices: Vec<i64> = periods.iter().flatten().map(|one| one.stay.gross.iter().sum()).collect();
        let shares = allocate(tax, &prices, self.recorder.hotel.currency.rounding_increment());
        for (one, share) in periods.iter_mut().flatten().zip(shares) {
            one.stay.tourist_tax = share;
        }
    }

    /// Adds a room to each period in which it has nights. The first period begins on `start`.
    fn divide(&mut self, stay: &ChannelStay, start: Date, periods: &mut [Vec<IncomingStay>]) {
        let hotel = self.recorder.hotel;
        let decided = self.request.decisions.rooms.iter().filter(|(room, _)| *room == stay.room);
        let room_type: Option<&RoomType> = (stay.room_type.into_iter().chain(decided.map(|(_, id)| *id)))
            .find_map(|id| hotel.room_types.iter().find(|known| known.id == id));
        let named = room_type.zip(stay.rate_plan).and_then(|(room_type, plan)| room_type.rate_plan(plan));
        let plan = named.or_else(|| room_type?.rate_plans.first());
        if plan.is_none() {
            self.report(Problem::UnmappedRoom { room: stay.room.clone() });
        }
        let night = |date: Date| date.0.abs_diff(stay.check_in.0) as usize;
        let total = self.convert(stay.total);
        let equal = vec![1; night(stay.check_out)];
        let is_by_night = stay.nights.len() == equal.len()
            && stay.nights.iter().all(|price| (0..=AMOUNT_MAX).contains(price));
        let (weights, price) =
            if is_by_night { (&stay.nights, Price::ByNight) } else { (&equal, Price::Total) };
        let gross = allocate(total.unwrap_or(0), weights, hotel.currency.rounding_increment());
        let mut children = stay.children.clone();
        children.sort_unstable();
        let begin = |period: i32| start.plus_days(period * StayDates::NIGHTS_MAX);
        for (period, stays) in (0..).zip(periods) {
            let from = stay.check_in.max(begin(period));
            let to = stay.check_out.min(begin(period + 1));
            let Ok(dates) = StayDates::new(from, to) else { continue };
            stays.push(IncomingStay {
                stay: PortalStay {
                    number: 0,
                    key: stay.key.clone(),
                    room_type: room_type.map_or(RoomTypeId(0), |room_type| room_type.id),
                    rate_plan: plan.map_or(RatePlanId(0), |plan| plan.id),
                    dates,
                    adults: stay.adults,
                    children: children.clone(),
                    gross: gross[night(from)..night(to)].to_vec(),
                    tourist_tax: 0,
                    prices: Vec::new(),
                    name_check: base::name_check(stay.guest_name.as_deref()),
                },
                guest_name: stay.guest_name.clone(),
                is_mapped: plan.is_some(),
                has_plan: named.is_some(),
                price: if total.is_some() { price } else { Price::Unknown },
            });
        }
    }

    /// Converts an amount to the hotel's currency. `None` until staff have set an exchange rate, and for each amount of a request or
    /// of a message with doubts.
    fn convert(&mut self, money: Money) -> Option<i64> {
        let booking = &self.request.booking;
        if booking.status == ChannelStatus::Requested || !booking.doubts.is_empty() {
            return None;
        }
        let from = money.currency;
        let to = self.recorder.hotel.currency;
        let fits = |rate: &&ExchangeRate| (rate.from.currency, rate.to.currency) == (from, to);
        let (times, per) = match self.request.decisions.rates.iter().find(fits) {
            _ if from == to || money.amount <= 0 => (1, 1),
            Some(rate) => (i128::from(rate.to.amount), i128::from(rate.from.amount.max(1))),
            None => {
                self.report(Problem::Currency { from, to });
                return None;
            }
        };
        Some(round((i128::from(money.amount) * times).clamp(0, i128::from(AMOUNT_MAX) * per), per, to))
    }

    /// The nights that a room has had in earlier reservations of the same booking.
    pub(super) fn nights_before(&self, stay: &PortalStay) -> u16 {
        let whole = self.request.booking.stays.iter().filter(|whole| {
            whole.key == stay.key && (whole.check_in..whole.check_out).contains(&stay.dates.check_in())
        });
        whole.map(|whole| (stay.dates.check_in().0 - whole.check_in.0) as u16).min().unwrap_or(0)
    }

    /// Quotes a room, and sets its `prices`.
    pub(super) fn price(&self, stay: &mut PortalStay) -> Result<Quote, InvalidField> {
        let hotel = &*self.recorder.hotel.after_nights(self.nights_before(stay));
        let mut room = external(stay, None);
        let guests = stay.adults.saturating_add(stay.children.len() as u32);
        let people = quotes::occupancy(stay.dates, guests, &stay.children);
        let taxes = due(&hotel.tourist_taxes, TaxDue::Online, people, hotel.currency);
        let per_person = taxes.iter().map(|tax| tax.amount).fold(0, i64::saturating_add);
        let stated = stay.tourist_tax.min(room.total);
        let quote = if stated > 0 {
            let each = stated / i64::from(stay.dates.length());
            room.nightly.iter_mut().for_each(|price| *price = (*price - each).max(0));
            room.total -= stated;
            let untaxed = with_tourist_tax(hotel.clone(), ChannelTouristTax::RemittedByChannel);
            let mut quote = quote::price_stay(&room, &untaxed, &self.recorder.zone)?;
            quote.taxes.push(TaxAmount { amount: stated, ..tourist_tax(hotel, people) });
            quote.total += stated;
            quote
        } else if (1..per_person).contains(&room.total) {
            // The total is too small to include the tourist taxes, so they are payable at the hotel.
            let taxed_at_hotel = with_tourist_tax(hotel.clone(), ChannelTouristTax::AtHotel);
            quote::price_stay(&room, &taxed_at_hotel, &self.recorder.zone)?
        } else {
            // Tourist taxes do not depend on the price, so they are deducted before the total is split.
            let each = per_person / i64::from(stay.dates.length());
            room.nightly.iter_mut().for_each(|price| *price = (*price - each).max(0));
            quote::price_stay(&room, hotel, &self.recorder.zone)?
        };
        stay.prices.clone_from(&quote.nightly);
        Ok(quote)
    }
}
