//! The figures that a reservation has on each date. They follow from its stored lines, and never from the hotel's settings or from a text
//! that an erasure removes.

use std::collections::BTreeMap;

use contracts::payments::{DisputeSums, HotelMethod};
use contracts::reservations::{
    Breakdown, Figures, FolioItem, FolioLine, LedgerAccount, Measure, Payer, PaymentKind, ReceivedPayment,
    Reduction, Reservation, RevenueKind, Source, Status, Stay, Subject, WriteOffKind,
};
use domain::pricing::{allocate, round};
use domain::{Date, PaymentId, Percent, TaxKind};

use super::{AT_ONCE, Books, Dated};
use crate::state::period;

/// Adds the figures of a reservation, times `sign`, if it belongs into the books.
pub(super) fn add(dated: &mut Dated, books: &Books, reservation: &Reservation, sign: i64) {
    let is_entered = books.entering.is_none_or(|last| reservation.id <= last);
    if !is_entered
        || reservation.origin.is_discarded
        || !books.includes(reservation.currency, reservation.origin.test_bank)
    {
        return;
    }
    let mut derivation = Derivation {
        dated,
        reservation,
        sign,
        is_prepaid: reservation.status() == Status::Confirmed,
        gross: Default::default(),
        prepaid: 0,
        paid_for: BTreeMap::new(),
        room_revenue: 0,
        charged: reservation.folio.lines.iter().any(|line| line.item.is_write_off()).then(BTreeMap::new),
        written_off: BTreeMap::new(),
    };
    for (number, line) in (1..).zip(&reservation.folio.lines) {
        if line.item.is_charge() {
            for (part, reduction) in reservation.folio.parts_of(line) {
                derivation.charge(&part, reduction);
            }
        } else if let FolioItem::WriteOff { kind } = line.item {
            derivation.write_off(number, line, kind);
        } else {
            derivation.money(number, line);
        }
    }
    reservation.billing.payments.iter().for_each(|payment| derivation.payment(payment));
    derivation.commission();
}

/// Amounts by their rate of VAT.
type ByRate = BTreeMap<Option<Percent>, i64>;

struct Derivation<'a> {
    dated: &'a mut Dated,
    reservation: &'a Reservation,
    sign: i64,
    /// Whether payments are deposits.
    is_prepaid: bool,
    /// The charges of guests so far: those of the stay, and those that are due at the hotel.
    gross: [ByRate; 2],
    /// The deposits so far.
    prepaid: i64,
    /// The rates of the first line of each payment. Its refunds have the same.
    paid_for: BTreeMap<PaymentId, ByRate>,
    room_revenue: i64,
    /// The charges of each payer so far; `None` if the folio has no write-off.
    charged: Option<BTreeMap<Payer, ByRate>>,
    /// The rates of each write-off, by the number of its line. Its reversal and its replacement have the same.
    written_off: BTreeMap<u32, ByRate>,
}

impl Derivation<'_> {
    fn add(&mut self, date: Date, measure: Measure, amount: i64) {
        if amount != 0 {
            self.dated.entry(date).or_default().add(measure, amount.wrapping_mul(self.sign));
        }
    }

    fn transfer(
        &mut self,
        date: Date,
        subject: Subject,
        debit: LedgerAccount,
        credit: LedgerAccount,
        amount: i64,
    ) {
        if amount != 0 {
            let figures: &mut Figures = self.dated.entry(date).or_default();
            figures.transfer(subject, debit, credit, amount.wrapping_mul(self.sign));
        }
    }

    fn stay(&self, line: &FolioLine) -> Option<&Stay> {
        let mut stays = self.reservation.stays.iter().chain(&self.reservation.cancelled_stays);
        stays.find(|stay| Some(stay.number) == line.stay)
    }

    /// The room type and the source of a line.
    fn groups(&self, line: &FolioLine) -> [Breakdown; 2] {
        let room_type = match &line.item {
            FolioItem::RoomNight { room_name } => room_name,
            _ => &self.stay(line).unwrap_or_else(|| self.reservation.lead_stay()).room_name,
        };
        [
            Breakdown::RoomType(room_type.clone()),
            Breakdown::Source(self.reservation.origin.source.name().to_owned()),
        ]
    }

    /// A charge, or the part of a discount for one.
    fn charge(&mut self, line: &FolioLine, reduction: Option<&Reduction>) {
        let posting = |account, rate| Measure::Posting(Subject::Charges, account, rate);
        let date = line.date;
        let payer = line.payer.company();
        self.add(
            date,
            posting(payer.map_or(LedgerAccount::Guests, LedgerAccount::Company), None),
            line.amount,
        );
        let mut gross = Vec::new();
        for revenue in line.revenue() {
            if revenue.kind == RevenueKind::Rooms {
                self.room_revenue = self.room_revenue.saturating_add(revenue.net);
                for group in self.groups(line) {
                    self.add(date, Measure::RoomRevenue(group), revenue.net);
                }
            }
            gross.push((revenue.vat, revenue.net));
            self.add(date, posting(LedgerAccount::Revenue(revenue.kind), revenue.vat), -revenue.net);
        }
        let guests = self.stay(line).map_or(0, |stay| i64::from(stay.guests()));
        let has_night =
            line.item.is_of_night() && self.stay(line).is_some_and(|stay| stay.night(date).is_some());
        for tax in line.taxes.iter().filter(|tax| tax.kind != TaxKind::ServiceCharge) {
            gross.push((if tax.kind == TaxKind::Vat { tax.rate } else { line.vat_on(tax) }, tax.amount));
            self.add(date, posting(LedgerAccount::Tax(tax.key()), tax.rate), -tax.amount);
            self.add(date, Measure::TaxBase(tax.key(), tax.rate, tax.name.clone()), tax.base);
            if tax.is_tourist_tax() {
                let persons = match (reduction, tax.rate) {
                    (Some(reduction), _) => reduction.persons,
                    (None, None) => tax.base,
                    (None, Some(_)) => i64::from(has_night) * tax.amount.signum() * guests,
                };
                self.add(date, Measure::TaxableNights(tax.key()), persons);
                if reduction.is_some() {
                    self.add(date, Measure::WaivedNights(tax.key(), tax.name.clone()), -persons);
                }
            }
        }
        if let Some(charged) = &mut self.charged {
            for &(rate, amount) in &gross {
                let sum = charged.entry(line.payer).or_default().entry(rate).or_default();
                *sum = sum.saturating_add(amount);
            }
        }
        for (rate, amount) in gross.into_iter().filter(|_| self.is_prepaid && payer.is_none()) {
            let sum = self.gross[usize::from(line.item.is_due_at_hotel())].entry(rate).or_default();
            *sum = sum.saturating_add(amount);
        }
        if reduction.is_none()
            && matches!(line.item, FolioItem::RoomNight { .. })
            && !self.reservation.terms.is_day_use
        {
            self.night(line, guests);
        }
    }

    fn night(&mut self, line: &FolioLine, guests: i64) {
        let date = line.date;
        let rooms = if line.reverses.is_some() { -1 } else { 1 };
        let country = Breakdown::Country(self.reservation.booker.details.country.clone());
        for group in self.groups(line) {
            self.add(date, Measure::RoomsWithoutPrice(group.clone()), i64::from(line.amount == 0) * rooms);
            self.add(date, Measure::Guests(group.clone()), guests * rooms);
            self.add(date, Measure::RoomsSold(group), rooms);
        }
        if self.stay(line).is_some_and(|stay| stay.check_in() == date) {
            self.add(date, Measure::Arrivals(country.clone()), guests * rooms);
        }
        self.add(date, Measure::Guests(country), guests * rooms);
        self.add(date, Measure::PersonNights, guests * rooms);
        // The import is not when it was booked, unless it has brought that time along.
        let folio = &self.reservation.folio;
        let created_at = self.reservation.created_at();
        let is_imported = self.reservation.was_imported() && line.posted_at == folio.lines[0].posted_at;
        if !is_imported || created_at < line.posted_at {
            let booked_at = if is_imported { created_at } else { line.posted_at };
            self.add(date, Measure::PickUp(period::day(booked_at)), rooms);
        }
    }

    /// The expense is divided like the payer's charges, so that the accountant can reclaim its VAT. For example, half of 107 at 7 % and
    /// 11.90 at 19 % is 53.50 and 5.95. No tax is posted.
    fn write_off(&mut self, number: u32, line: &FolioLine, kind: WriteOffKind) {
        let earlier = line.reverses.or(line.replaces).and_then(|earlier| self.written_off.get(&earlier));
        let rates = earlier.or_else(|| self.charged.as_ref()?.get(&line.payer)).cloned().unwrap_or_default();
        let posting = |account, rate| Measure::Posting(Subject::WriteOff, account, rate);
        self.add(line.date, posting(LedgerAccount::Guests, None), line.amount);
        for (rate, share) in divide(line.amount.abs(), &rates) {
            self.add(line.date, posting(LedgerAccount::WriteOff(kind), rate), -share * line.amount.signum());
        }
        self.written_off.insert(number, rates);
    }

    /// A payment, its void, a refund or a chargeback.
    fn money(&mut self, number: u32, line: &FolioLine) {
        let date = line.date;
        let amount = line.amount;
        let method = |id| self.reservation.billing.payments.iter().find(|payment| payment.id == id)?.method;
        let kind = |id| method(id).map_or(PaymentKind::Online, PaymentKind::AtHotel);
        let (subject, account, measure, id) = match line.item {
            FolioItem::Payment { payment: id } => {
                (Subject::Payment(id), LedgerAccount::of_method(method(id)), Measure::Received(kind(id)), id)
            }
            FolioItem::Refund { payment: id } => {
                (Subject::Refund(id), LedgerAccount::of_method(method(id)), Measure::Refunded(kind(id)), id)
            }
            FolioItem::Chargeback { payment: id } => {
                (Subject::Dispute(id), LedgerAccount::Disputes, Measure::Refunded(kind(id)), id)
            }
            _ => (
                Subject::PaidElsewhere,
                self.collector(number),
                Measure::Received(PaymentKind::Elsewhere),
                PaymentId(0),
            ),
        };
        let is_refund = matches!(measure, Measure::Refunded(_));
        self.add(date, measure, if is_refund { amount } else { -amount });
        self.add(date, Measure::Posting(subject, account, None), -amount);
        if !self.is_prepaid {
            return self.add(date, Measure::Posting(subject, LedgerAccount::Guests, None), amount);
        }
        if !self.paid_for.contains_key(&id) {
            self.paid_for.insert(id, self.rates_of_deposit(amount.abs()));
        }
        self.prepaid = self.prepaid.saturating_sub(amount);
        for (rate, share) in divide(amount.abs(), &self.paid_for[&id]) {
            self.add(date, Measure::Posting(subject, LedgerAccount::Deposits, rate), share * amount.signum());
        }
    }

    /// A deposit pays for the stay first, and only then for the charges that are due at the hotel.
    fn rates_of_deposit(&self, amount: i64) -> ByRate {
        let [of_stay, at_hotel] =
            self.gross.each_ref().map(|gross| gross.values().copied().fold(0, i64::saturating_add));
        let beyond =
            amount.saturating_sub(of_stay.saturating_sub(self.prepaid).max(0)).clamp(0, at_hotel.max(0));
        let mut rates = divide(amount - beyond, &self.gross[0]);
        for (rate, share) in divide(beyond, &self.gross[1]) {
            *rates.entry(rate).or_default() += share;
        }
        rates
    }

    /// The account of the money that was paid elsewhere, by the number of its line.
    fn collector(&self, number: u32) -> LedgerAccount {
        let imported =
            self.reservation.origin.portal.as_ref().and_then(|portal| portal.imported_lines).unwrap_or(0);
        match &self.reservation.origin.source {
            Source::Channel { name, .. } if number > imported => LedgerAccount::Portal(name.clone()),
            _ => LedgerAccount::Opening,
        }
    }

    /// The movements of a payment that have no line on the folio.
    fn payment(&mut self, payment: &ReceivedPayment) {
        let id = payment.id;
        let money = LedgerAccount::of_method(payment.method);
        let kind = payment.method.map_or(PaymentKind::Online, PaymentKind::AtHotel);
        // Each refund is first credited to the account of its payment.
        for method in HotelMethod::ALL {
            let amount = payment.refunds.settled.of(method);
            let paid_from = LedgerAccount::of_method(Some(method));
            self.transfer(AT_ONCE, Subject::Refund(id), money.clone(), paid_from, amount);
            self.add(AT_ONCE, Measure::Refunded(kind), -amount);
            self.add(AT_ONCE, Measure::Refunded(PaymentKind::AtHotel(method)), amount);
        }
        let DisputeSums { withheld, lost, .. } = payment.refunds.disputes;
        self.transfer(AT_ONCE, Subject::Dispute(id), LedgerAccount::Disputes, money.clone(), withheld + lost);
        if payment.is_rejected() {
            self.transfer(
                AT_ONCE,
                Subject::Dispute(id),
                LedgerAccount::Guests,
                LedgerAccount::Disputes,
                lost,
            );
            self.add(AT_ONCE, Measure::Refunded(kind), lost);
            self.transfer(
                AT_ONCE,
                Subject::Payment(id),
                money.clone(),
                LedgerAccount::Guests,
                payment.captured,
            );
            self.transfer(AT_ONCE, Subject::Refund(id), LedgerAccount::Guests, money, payment.refunds.sent());
            self.add(AT_ONCE, Measure::Received(kind), payment.captured);
            self.add(AT_ONCE, Measure::Refunded(kind), payment.refunds.sent());
        }
    }

    /// That of a portal is due on the day of arrival, and that of an agent after the departure.
    fn commission(&mut self) {
        let reservation = self.reservation;
        let status = self.reservation.status();
        let mut due = Vec::new();
        let commission = match reservation.origin.source {
            Source::Channel { commission, .. } => commission,
            _ => reservation.origin.portal.as_ref().map_or(0, |portal| portal.imported_commission),
        };
        if commission > 0 && status.takes_rooms() {
            let portal = LedgerAccount::Portal(reservation.origin.source.name().to_owned());
            due.push((reservation.dates().check_in(), portal, commission));
        }
        if let Some(agent) = reservation.billing.company.filter(|_| status == Status::CheckedOut) {
            let exact = i128::from(self.room_revenue.max(0)) * reservation.billing.commission.millionths();
            let amount = round(exact, Percent::WHOLE, reservation.currency);
            due.push((reservation.last_day(), LedgerAccount::Agent(agent), amount));
        }
        for (date, creditor, amount) in due {
            self.transfer(date, Subject::Commission, LedgerAccount::Commission, creditor, amount);
            self.add(date, Measure::Commission(reservation.origin.source.name().to_owned()), amount);
        }
    }
}

/// Divides an amount in proportion to the positive `weights`. Without any, it has no rate.
fn divide(amount: i64, weights: &ByRate) -> ByRate {
    let (rates, weights): (Vec<Option<Percent>>, Vec<i64>) =
        weights.iter().filter(|(_, weight)| **weight > 0).unzip();
    if rates.is_empty() {
        return ByRate::from([(None, amount)]);
    }
    rates.into_iter().zip(allocate(amount, &weights, 1)).collect()
}
