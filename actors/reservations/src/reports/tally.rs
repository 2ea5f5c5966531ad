//! Adds up the reservations of a period.

use std::collections::BTreeMap;

use contracts::reservations::{
    CountryFigures, FolioItem, FolioLine, Nights, PICK_UP_DAYS, PaymentFigures, PaymentKind, Performance,
    Report, Reservation, Source, SourceFigures, TimelineEvent,
};
use domain::{Currency, Date, Hotel, PaymentId, TaxAmount};
use group::View;
use protocol::Timestamp;

use crate::booking::dues::collect::has_open_balance;
use crate::inventory::calendar::Calendar;
use crate::state::ROOMS;

pub(super) struct Tally {
    nights: Nights,
    currency: Currency,
    pick_up_since: Timestamp,
    report: Report,
    sources: BTreeMap<String, SourceFigures>,
    payments: BTreeMap<PaymentKind, PaymentFigures>,
    countries: BTreeMap<Option<String>, CountryFigures>,
}

impl Tally {
    /// Begins with the available rooms, and with the payments of companies, which belong to no reservation.
    pub fn new(view: &View<'_>, hotel: &Hotel, nights: Nights, now: Timestamp) -> Self {
        let mut days: Vec<_> = nights.each().map(|night| (night, Performance::default())).collect();
        for room_type in &hotel.room_types {
            let calendar = Calendar::of_view(view, room_type.id, nights.from, nights.to);
            for (night, day) in &mut days {
                let (chunk, index) = calendar.at(*night);
                // The rooms of a type that is off sale count as far as they are taken.
                let rooms = if room_type.active {
                    chunk.rooms(index).unwrap_or(room_type.rooms)
                } else {
                    chunk.taken(index)
                };
                day.rooms_available += i64::from(rooms);
            }
        }
        for (_, room) in view.scan(&ROOMS, &(hotel.id,)) {
            let closed = days.iter_mut().filter(|(night, _)| room.outage_on(*night).is_some());
            closed.for_each(|(_, day)| day.rooms_available = (day.rooms_available - 1).max(0));
        }
        let mut tally = Self {
            nights,
            currency: hotel.currency,
            pick_up_since: now.plus_secs(-PICK_UP_DAYS * 86_400),
            report: Report { days, ..Report::default() },
            sources: BTreeMap::new(),
            payments: BTreeMap::new(),
            countries: BTreeMap::new(),
        };
        // A reversal corrects a mistake, so it is no refund.
        for (method, received, refunded) in crate::companies::statement::payments(view, hotel, nights) {
            let figures = tally.method(PaymentKind::AtHotel(method));
            add(&mut figures.received, received);
            add(&mut figures.refunded, refunded);
        }
        tally
    }

    pub fn add(&mut self, reservation: &Reservation) {
        self.add_nights(reservation);
        // Amounts in an earlier currency cannot be added.
        if reservation.currency != self.currency {
            return;
        }
        let departure = reservation.departure();
        for line in &reservation.folio.lines {
            // A night that is not stayed is reversed on its own date.
            let date = if line.item.is_of_stay() {
                line.date
            } else {
                line.date.min(reservation.dates().check_out())
            };
            if self.nights.contains(date) {
                self.add_line(reservation, line, date);
            }
        }
        if let Source::Channel { commission, .. } = reservation.source
            && reservation.status().takes_rooms()
            && self.nights.contains(reservation.dates().check_in())
        {
            add(&mut self.source(reservation).commission, commission);
        }
        if self.nights.contains(departure) && has_open_balance(reservation) {
            add(&mut self.report.open_balance, reservation.totals().due);
        }
    }

    fn add_nights(&mut self, reservation: &Reservation) {
        let is_recent = |event| reservation.time_of(event).is_some_and(|at| at >= self.pick_up_since);
        let is_sold = reservation.status().takes_rooms();
        let pick_up = match (is_sold, is_recent(TimelineEvent::Confirmed)) {
            // The import is not when it was booked, unless it has brought that time along.
            (true, true) => {
                let is_dated = reservation
                    .folio
                    .lines
                    .first()
                    .is_some_and(|line| reservation.created_at < line.posted_at);
                i64::from(is_dated || !matches!(reservation.source, Source::Import { .. }))
            }
            (false, false) => -i64::from(is_recent(TimelineEvent::Cancelled)),
            _ => 0,
        };
        let period = self.nights;
        for stay in &reservation.stays {
            let departure = if is_sold { reservation.last_day_of(stay) } else { reservation.last_day() };
            for night in
                stay.nights.iter().filter(|night| night.date < departure && period.contains(night.date))
            {
                self.day(night.date).pick_up += pick_up;
                if !is_sold {
                    continue;
                }
                self.day(night.date).rooms_sold += 1;
                self.source(reservation).rooms_sold += 1;
                let country = self.countries.entry(reservation.details.country.clone()).or_default();
                country.guest_nights += i64::from(stay.guests());
                country.arrivals += if night.date == stay.check_in() { i64::from(stay.guests()) } else { 0 };
            }
        }
    }

    fn add_line(&mut self, reservation: &Reservation, line: &FolioLine, date: Date) {
        let kind_of = |id: PaymentId| {
            let method = reservation
                .payments
                .iter()
                .find(|payment| payment.id == id)
                .and_then(|payment| payment.method);
            method.map_or(PaymentKind::Online, PaymentKind::AtHotel)
        };
        let net = line.taxes.iter().fold(line.amount, |net, tax| net.saturating_sub(tax.amount));
        match line.item {
            FolioItem::Payment(id) => return add(&mut self.method(kind_of(id)).received, -line.amount),
            FolioItem::Refund(id) => return add(&mut self.method(kind_of(id)).refunded, line.amount),
            FolioItem::PaidElsewhere => {
                return add(&mut self.method(PaymentKind::Elsewhere).received, -line.amount);
            }
            FolioItem::RoomNight { .. } | FolioItem::Tax { .. } => {
                add(&mut self.day(date).room_revenue, net);
                add(&mut self.source(reservation).room_revenue, net);
            }
            FolioItem::Extra { .. }
            | FolioItem::Incidental { .. }
            | FolioItem::Fee(_)
            | FolioItem::Discount => {
                add(&mut self.day(date).other_revenue, net);
            }
        }
        if line.taxes.iter().all(|tax| tax.is_tourist_tax) {
            add(&mut self.report.untaxed_revenue, net);
        }
        for tax in &line.taxes {
            let sums =
                if tax.is_tourist_tax { &mut self.report.tourist_taxes } else { &mut self.report.taxes };
            // A tax office does not distinguish between taxes that were included and taxes that were added.
            match sums.iter_mut().find(|sum| (&sum.name, sum.rate) == (&tax.name, tax.rate)) {
                Some(sum) => {
                    add(&mut sum.amount, tax.amount);
                    add(&mut sum.base, tax.base);
                }
                None => sums.push(tax.clone()),
            }
        }
    }

    fn day(&mut self, date: Date) -> &mut Performance {
        &mut self.report.days[date.0.abs_diff(self.nights.from.0) as usize].1
    }

    fn source(&mut self, reservation: &Reservation) -> &mut SourceFigures {
        self.sources.entry(reservation.source.name().to_owned()).or_default()
    }

    fn method(&mut self, method: PaymentKind) -> &mut PaymentFigures {
        self.payments.entry(method).or_insert(PaymentFigures { method, received: 0, refunded: 0 })
    }

    pub fn finish(self) -> Report {
        let mut report = self.report;
        let sources = self.sources.into_iter().filter(|(_, figures)| *figures != SourceFigures::default());
        report.sources = sources.map(|(name, figures)| SourceFigures { name, ..figures }).collect();
        report.sources.sort_by_key(|source| std::cmp::Reverse(source.room_revenue));
        report.countries = self
            .countries
            .into_iter()
            .map(|(country, figures)| CountryFigures { country, ..figures })
            .collect();
        report.countries.sort_by_key(|country| std::cmp::Reverse(country.guest_nights));
        report.payments =
            self.payments.into_values().filter(|sums| (sums.received, sums.refunded) != (0, 0)).collect();
        for taxes in [&mut report.taxes, &mut report.tourist_taxes] {
            taxes.retain(|tax| (tax.amount, tax.base) != (0, 0));
            taxes
                .sort_by_key(|tax: &TaxAmount| (tax.name.clone(), tax.rate.map(domain::Percent::millionths)));
        }
        report
    }
}

const fn add(sum: &mut i64, amount: i64) {
    *sum = sum.saturating_add(amount);
}
