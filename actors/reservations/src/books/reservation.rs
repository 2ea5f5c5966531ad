//! The figures that a reservation has on each date. They follow from its stored lines, and never from the hotel's settings or from a text
//! that an erasure removes. After a release, a change of these rules needs a higher [`DERIVATION`](super::DERIVATION).

use std::collections::BTreeMap;

use contracts::payments::{DisputeSums, PaidOut};
use contracts::reservations::{
    Breakdown, FolioItem, FolioLine, LedgerAccount, Measure, Payer, PaymentKind, ReceivedPayment, Reduction,
    Reservation, RevenueKind, Stay, Subject, WriteOffKind,
};
use domain::pricing::allocate;
use domain::{Date, Percent, TaxKind};

use super::deposits::Deposits;
use super::{AT_ONCE, Books, Dated};
use crate::records::period;

/// The figures of a reservation; none if it does not belong into the books.
pub(super) fn derive(books: &Books, reservation: &Reservation) -> Dated {
    let is_entered = books.entering.is_none_or(|last| reservation.id <= last);
    if !is_entered
        || reservation.origin.is_discarded
        || !books.includes(reservation.currency, reservation.origin.test_bank)
    {
        return Dated::new();
    }
    let mut derivation = Derivation {
        dated: Dated::new(),
        reservation,
        deposits: Deposits::default(),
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
        } else if line.item != FolioItem::Collected {
            derivation.money(line);
        }
    }
    reservation.billing.payments.iter().for_each(|payment| derivation.payment(payment));
    derivation.collected();
    derivation.commission();
    derivation.deposits.post(&mut derivation.dated);
    derivation.dated
}

/// Amounts by their rate of VAT.
pub(super) type ByRate = BTreeMap<Option<Percent>, i64>;

struct Derivation<'a> {
    dated: Dated,
    reservation: &'a Reservation,
    deposits: Deposits,
    /// The charges of each payer so far, by whether they are due at the hotel; `None` if the folio has no write-off.
    charged: Option<BTreeMap<(Payer, bool), ByRate>>,
    /// The rates of each write-off, by the number of its line. Its reversal and its replacement have the same.
    written_off: BTreeMap<u32, ByRate>,
}

impl Derivation<'_> {
    fn add(&mut self, date: Date, measure: Measure, amount: i64) {
        if amount != 0 {
            self.dated.entry(date).or_default().add(measure, amount);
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
            self.dated.entry(date).or_default().transfer(subject, debit, credit, amount);
        }
    }

    fn stay(&self, line: &FolioLine) -> Option<&Stay> {
        let mut stays = self.reservation.stays.iter().chain(&self.reservation.cancelled_stays);
        stays.find(|stay| Some(stay.number) == line.stay)
    }

    /// The room type and the source of a line. A night that was dropped has the type of the stay's last one, and so has its reversal.
    fn groups(&self, line: &FolioLine) -> [Breakdown; 2] {
        let stay = self.stay(line).unwrap_or_else(|| self.reservation.lead_stay());
        let night = stay.night(line.date).unwrap_or_else(|| stay.last_night());
        [
            Breakdown::RoomType { room_type: night.room_type },
            Breakdown::Source { source: self.reservation.origin.source.name().to_owned() },
        ]
    }

    /// A charge, or the part of a discount for one.
    fn charge(&mut self, line: &FolioLine, reduction: Option<&Reduction>) {
        let posting = |account, rate| Measure::Posting { subject: Subject::Charges, account, rate };
        let date = line.date;
        let payer = line.payer.company();
        let debtor = payer.map_or(LedgerAccount::Guests, |company| LedgerAccount::Company { company });
        self.add(date, posting(debtor, None), line.amount);
        // A discount belongs to the night that it reduces, even if it is posted later.
        let reservation = self.reservation;
        let original = reduction.and_then(|part| reservation.folio.line(part.line)).unwrap_or(line);
        let mut gross = Vec::new();
        for revenue in line.revenue() {
            if revenue.kind == RevenueKind::Rooms {
                for group in self.groups(original) {
                    self.add(date, Measure::RoomRevenue { group }, revenue.net);
                }
            }
            gross.push((revenue.vat, revenue.net));
            let account = LedgerAccount::of_charge(revenue.kind, line.liability);
            self.add(date, posting(account, revenue.vat), -revenue.net);
        }
        let guests = self.stay(line).map_or(0, |stay| i64::from(stay.guests()));
        let has_night =
            line.item.is_of_night() && self.stay(line).is_some_and(|stay| stay.night(date).is_some());
        for tax in line.taxes.iter().filter(|tax| tax.kind != TaxKind::ServiceCharge) {
            gross.push((if tax.kind == TaxKind::Vat { tax.rate } else { line.vat_on(tax) }, tax.amount));
            self.add(date, posting(LedgerAccount::Tax { tax: tax.key() }, tax.rate), -tax.amount);
            self.add(date, Measure::TaxBase { tax: tax.key(), rate: tax.rate }, tax.base);
            if tax.is_tourist_tax() {
                let persons = match (reduction, tax.rate) {
                    (Some(reduction), _) => reduction.persons,
                    (None, None) => tax.base,
                    (None, Some(_)) => i64::from(has_night) * tax.amount.signum() * guests,
                };
                self.add(date, Measure::TaxableNights { tax: tax.key() }, persons);
                if reduction.is_some() {
                    self.add(date, Measure::WaivedNights { tax: tax.key() }, -persons);
                }
            }
        }
        if let Some(charged) = &mut self.charged {
            for &(rate, amount) in &gross {
                let rates = charged.entry((line.payer, line.item.is_due_at_hotel())).or_default();
                let sum = rates.entry(rate).or_default();
                *sum = sum.saturating_add(amount);
            }
        }
        if payer.is_none() {
            self.deposits.charge(original, &gross);
        }
        if reduction.is_none() && line.item.is_room_night() && !self.reservation.terms.is_day_use {
            self.night(line, guests);
        }
    }

    fn night(&mut self, line: &FolioLine, guests: i64) {
        let date = line.date;
        let rooms = if line.reverses.is_some() { -1 } else { 1 };
        let country = Breakdown::Country { country: self.reservation.booker.details.country.clone() };
        let unpriced = i64::from(line.amount == 0) * rooms;
        for group in self.groups(line) {
            self.add(date, Measure::RoomsWithoutPrice { group: group.clone() }, unpriced);
            self.add(date, Measure::Guests { group: group.clone() }, guests * rooms);
            self.add(date, Measure::RoomsSold { group }, rooms);
        }
        if self.stay(line).is_some_and(|stay| stay.check_in() == date) {
            self.add(date, Measure::Arrivals { group: country.clone() }, guests * rooms);
        }
        self.add(date, Measure::Guests { group: country }, guests * rooms);
        self.add(date, Measure::PersonNights, guests * rooms);
        // The import is not when it was booked, unless it has brought that time along.
        let folio = &self.reservation.folio;
        let created_at = self.reservation.created_at();
        let is_imported = self.reservation.was_imported() && line.posted_at == folio.lines[0].posted_at;
        if !is_imported || created_at < line.posted_at {
            let booked_at = if is_imported { created_at } else { line.posted_at };
            self.add(date, Measure::PickUp { day: period::day(booked_at) }, rooms);
        }
    }

    /// The rates of a payer's charges that were unpaid before a line. Payments cover the stay first. If all were paid, it is the rates of all.
    fn unpaid_rates(&self, payer: Payer, number: u32) -> ByRate {
        let earlier = self.reservation.folio.lines[..number as usize - 1].iter();
        let money =
            earlier.filter(|line| line.payer == payer && !line.item.is_charge() && !line.item.is_write_off());
        let mut paid = money.fold(0_i64, |sum, line| sum.saturating_sub(line.amount)).max(0);
        let (mut unpaid, mut all) = (ByRate::new(), ByRate::new());
        for charged in
            [false, true].into_iter().filter_map(|at_hotel| self.charged.as_ref()?.get(&(payer, at_hotel)))
        {
            let total = charged.values().fold(0_i64, |sum, amount| sum.saturating_add(*amount)).max(0);
            for (rates, amount) in [(&mut unpaid, (total - paid).max(0)), (&mut all, total)] {
                divide(amount, charged)
                    .into_iter()
                    .for_each(|(rate, share)| *rates.entry(rate).or_default() += share);
            }
            paid = (paid - total).max(0);
        }
        if unpaid.values().any(|amount| *amount > 0) { unpaid } else { all }
    }

    /// The expense is divided like the payer's unpaid charges, so that the accountant can reclaim its VAT. For example, half of 107 at 7 %
    /// and 11.90 at 19 % is 53.50 and 5.95. No tax is posted.
    fn write_off(&mut self, number: u32, line: &FolioLine, kind: WriteOffKind) {
        let earlier = line.reverses.or(line.replaces).and_then(|earlier| self.written_off.get(&earlier));
        let rates = earlier.cloned().unwrap_or_else(|| self.unpaid_rates(line.payer, number));
        let posting = |account, rate| Measure::Posting { subject: Subject::WriteOff, account, rate };
        self.add(line.date, posting(LedgerAccount::Guests, None), line.amount);
        for (rate, share) in divide(line.amount.abs(), &rates) {
            let expense = posting(LedgerAccount::WriteOff { kind }, rate);
            self.add(line.date, expense, -share * line.amount.signum());
        }
        self.written_off.insert(number, rates);
    }

    /// A payment, its void, a refund or a chargeback.
    fn money(&mut self, line: &FolioLine) {
        let date = line.date;
        let amount = line.amount;
        let method = |id| self.reservation.billing.payments.iter().find(|payment| payment.id == id)?.method;
        let kind = |id| method(id).map_or(PaymentKind::Online, PaymentKind::AtHotel);
        let account = |id| LedgerAccount::of_method(method(id));
        let (subject, account, kind) = match line.item {
            FolioItem::Payment { payment } => (Subject::Payment { payment }, account(payment), kind(payment)),
            FolioItem::Refund { payment, .. } => {
                (Subject::Refund { payment }, account(payment), kind(payment))
            }
            FolioItem::Chargeback { payment } => {
                (Subject::Dispute { payment }, LedgerAccount::Disputes, kind(payment))
            }
            FolioItem::PaidBack { method } => {
                (Subject::PaidElsewhere, LedgerAccount::of_method(Some(method)), PaymentKind::AtHotel(method))
            }
            FolioItem::PaidAtChannel => {
                (Subject::PaidElsewhere, LedgerAccount::ChannelClearing, PaymentKind::Elsewhere)
            }
            _ => (Subject::PaidElsewhere, LedgerAccount::Opening, PaymentKind::Elsewhere),
        };
        match line.item {
            FolioItem::Refund { .. } | FolioItem::Chargeback { .. } | FolioItem::PaidBack { .. } => {
                self.add(date, Measure::Refunded { kind }, amount);
            }
            _ => self.add(date, Measure::Received { kind }, -amount),
        }
        self.add(date, Measure::Posting { subject, account, rate: None }, -amount);
        self.add(date, Measure::Posting { subject, account: LedgerAccount::Guests, rate: None }, amount);
        self.deposits.receive(date, subject, -amount);
    }

    /// The portal owes its amount on the dates of the charges that it covers, the earliest first. The hotel has no money yet, so it is no
    /// deposit.
    fn collected(&mut self) {
        let total = self.reservation.folio.collected();
        let Some(company) = self.reservation.portal().filter(|_| total != 0) else { return };
        let mut charges = self.reservation.covered_charges();
        charges.sort_by_key(|(_, date, _)| *date);
        let (mut covered, mut owed) = (0_i64, 0);
        for (_, date, amount) in charges {
            covered = covered.saturating_add(amount);
            let part = covered.min(total).max(0) - owed;
            let portal = LedgerAccount::Company { company };
            self.transfer(date, Subject::Collected, portal, LedgerAccount::Guests, part);
            owed += part;
        }
        self.deposits.transferred = total;
    }

    /// The movements of a payment that have no line on the folio.
    fn payment(&mut self, payment: &ReceivedPayment) {
        let id = payment.id;
        let (refund, dispute) = (Subject::Refund { payment: id }, Subject::Dispute { payment: id });
        let money = LedgerAccount::of_method(payment.method);
        let kind = payment.method.map_or(PaymentKind::Online, PaymentKind::AtHotel);
        // Each refund is first credited to the account of its payment.
        for PaidOut { method, amount } in self.reservation.billing.paid_out_of(id) {
            let paid_from = LedgerAccount::of_method(Some(method));
            self.transfer(AT_ONCE, refund, money.clone(), paid_from, amount);
            self.add(AT_ONCE, Measure::Refunded { kind }, -amount);
            self.add(AT_ONCE, Measure::Refunded { kind: PaymentKind::AtHotel(method) }, amount);
        }
        let DisputeSums { withheld, lost, .. } = payment.refunds.disputes;
        self.transfer(AT_ONCE, dispute, LedgerAccount::Disputes, money.clone(), withheld + lost);
        if payment.is_rejected() {
            self.transfer(AT_ONCE, dispute, LedgerAccount::Guests, LedgerAccount::Disputes, lost);
            self.add(AT_ONCE, Measure::Refunded { kind }, lost);
            let received = Subject::Payment { payment: id };
            self.transfer(AT_ONCE, received, money.clone(), LedgerAccount::Guests, payment.captured);
            self.transfer(AT_ONCE, refund, LedgerAccount::Guests, money, payment.refunds.sent());
            self.add(AT_ONCE, Measure::Received { kind }, payment.captured);
            self.add(AT_ONCE, Measure::Refunded { kind }, payment.refunds.sent());
        }
    }

    /// That of a portal is due on the day of arrival, or with an earlier fee. That of an agent is due after the departure.
    fn commission(&mut self) {
        let reservation = self.reservation;
        let mut due = Vec::new();
        if let Some(portal) = reservation.portal() {
            let fees = reservation.folio.standing().filter(|(_, line)| reservation.is_portal_fee(line));
            let earlier = fees.map(|(_, line)| line.date).filter(|_| !reservation.status().takes_rooms());
            let date = earlier.fold(reservation.dates().check_in(), Date::min);
            due.push((date, portal, reservation.portal_commission()));
        }
        if let Some(agent) = reservation.billing.company {
            due.push((reservation.last_day(), agent, reservation.agent_commission()));
        }
        for (date, company, amount) in due {
            let creditor = LedgerAccount::Company { company };
            self.transfer(date, Subject::Commission, LedgerAccount::Commission, creditor, amount);
            let source = reservation.origin.source.name().to_owned();
            self.add(date, Measure::Commission { source }, amount);
        }
    }
}

/// Divides an amount in proportion to the positive `weights`. Without any, it has no rate.
pub(super) fn divide(amount: i64, weights: &ByRate) -> ByRate {
    let (rates, weights): (Vec<Option<Percent>>, Vec<i64>) =
        weights.iter().filter(|(_, weight)| **weight > 0).unzip();
    if rates.is_empty() {
        return ByRate::from([(None, amount)]);
    }
    rates.into_iter().zip(allocate(amount, &weights, 1)).collect()
}
