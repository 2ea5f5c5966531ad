//! Random steps of a hotel's staff: walk-ins, bookings by phone, options, payments at the hotel, arrivals, departures and no-shows of
//! one room or all, and undoing them; and the invariants of these steps.

use std::collections::BTreeMap;

use contracts::payments::{BankMode, HotelMethod, PaymentStatus, RefundStatus, SettleRefund};
use contracts::reservations::{
    BookForGuest, CheckIn, CheckOut, DeskAction, DeskPayment, DeskTerms, GetOffers, Guest, NoShow, Payer,
    PaymentOpening, Quote, RecordPayment, Reply, Reservation, Stay, StayState, StayStatus, TimelineEvent,
    Undo,
};
use domain::{CompanyId, Money, ReservationId, StayDates};
use payments::Payments;
use reservations::Reservations;

use crate::Violation;
use crate::invariants::refunds_fit_the_folio;
use crate::outside::effects::succeeded;
use crate::workload::corrections::money_left;
use crate::workload::fixtures::{hotel_id, receptionist};
use crate::world::World;

/// The latest action of the front desk on each reservation.
pub type BeforeActions = BTreeMap<ReservationId, Acted>;

/// An action, with its reservation before and after it.
#[derive(Debug, Clone)]
pub struct Acted {
    action: DeskAction,
    stay: Option<u16>,
    before: Reservation,
    after: Reservation,
}

impl World {
    /// Staff does something at the front desk.
    pub fn front_desk(&mut self) -> Result<(), Violation> {
        match self.rng.below(10) {
            0 | 1 => match self.some_place() {
                Some(place) => self.book_for_guest(place, None),
                None => Ok(()),
            },
            2 | 3 => self.take_payment(),
            4 => self.pay_refund_out(),
            5 | 6 => self.undo(),
            _ => self.receive_guest(),
        }
    }

    /// Books for a guest who walks in or phones. Some pay at once, some by card or transfer, some later, and some get an option.
    /// Walk-ins get their rooms.
    pub fn book_for_guest(&mut self, place: usize, company: Option<CompanyId>) -> Result<(), Violation> {
        let (hotel, walks_in) = (hotel_id(place), self.rng.chance(55));
        let (staff, today) = (receptionist(hotel), self.hotel_date(place)?);
        let days_ahead = if walks_in { 0 } else { self.rng.between(0, 5) };
        // Some walk-ins are entered on a later day.
        let days_ago = if walks_in && self.rng.chance(20) { self.rng.between(1, 3) as i32 } else { 0 };
        let check_in = today.plus_days(days_ahead as i32 - days_ago);
        let Ok(stay) = StayDates::new(check_in, check_in.plus_days(self.rng.between(1, 4) as i32)) else {
            return Ok(());
        };
        let rooms = if self.rng.chance(50) { self.rng.between(2, 3) as u32 } else { 1 };
        let guests = rooms + self.rng.below(3) as u32;
        let request = GetOffers { company, ..GetOffers::new(hotel, stay, guests, rooms) };
        let Ok(found) = self.call::<Reservations, _>(&staff, request)? else { return Ok(()) };
        let Some(offer) = self.rng.pick(&found.offers) else { return Ok(()) };
        let payment = match self.rng.below(10) {
            0 => DeskPayment::Card,
            1 => DeskPayment::Link,
            2..5 => DeskPayment::Deposit,
            _ => DeskPayment::AtHotel,
        };
        let last_day = today.plus_days(self.rng.between(0, days_ahead) as i32);
        let terms = DeskTerms {
            option_until: (!walks_in && self.rng.chance(40)).then_some(last_day),
            deposit_due_on: self.rng.chance(30).then_some(last_day),
            ..DeskTerms::default()
        };
        let email = format!("walk-in{}@example.org", self.rng.below(3));
        let request = BookForGuest {
            quote: offer.quote.clone(),
            guest: Guest { name: "A walk-in".into(), email: Some(email), phone: None },
            requests: None,
            reference: None,
            payment,
            details: Default::default(),
            terms,
            guest_names: vec![self.rng.chance(30).then(|| "Ada".to_owned())],
            agreed_price: None,
            override_reason: None,
            is_day_use: false,
            guest_id: None,
            room: None,
            company,
        };
        let Ok(booked) = self.call::<Reservations, _>(&staff, request)? else { return Ok(()) };
        self.known.reservations.push((booked.id, staff));
        if self.rng.chance(40) {
            self.record_payment(booked.id)?;
        }
        let first = self.rng.chance(50).then_some(1);
        if walks_in { self.act(booked.id, DeskAction::CheckIn, first) } else { Ok(()) }
    }

    /// A guest pays what is due in cash or with the hotel's card terminal, a part of it, or too much.
    fn take_payment(&mut self) -> Result<(), Violation> {
        let Some((reservation, _)) = self.some_reservation() else { return Ok(()) };
        self.record_payment(reservation)
    }

    /// Staff takes money from the booker, from one guest, or for all.
    pub fn record_payment(&mut self, id: ReservationId) -> Result<(), Violation> {
        if self.known.only_bank {
            return Ok(());
        }
        let reservation = self.reservation(id)?;
        let staff = receptionist(reservation.hotel);
        let method = self.rng.pick(&HotelMethod::BUILT_IN).copied().unwrap_or(HotelMethod::Cash);
        let payer = self.some_paying_guest(&reservation);
        let due = payer.map_or_else(|| reservation.totals(), |payer| reservation.totals_of(payer)).due;
        let excess = if self.rng.chance(15) { 600 } else { 0 };
        let amount = self.some_amount(Money::new(due + excess, reservation.currency), 80);
        let request = RecordPayment {
            reservation: id,
            method,
            amount,
            value_date: None,
            mode: BankMode::Sandbox,
            invoice: None,
            payer,
        };
        if let Ok(PaymentOpening::Opened(payment)) = self.call::<Reservations, _>(&staff, request)? {
            self.known.payments.push((payment, id, staff));
        }
        Ok(())
    }

    /// Staff pays out a refund that the bank could not make.
    fn pay_refund_out(&mut self) -> Result<(), Violation> {
        let Some((payment, ..)) = self.rng.pick(&self.known.payments).cloned() else { return Ok(()) };
        let Some(found) = self.begun_payment(payment)? else { return Ok(()) };
        let Some(hotel) = found.hotel else { return Ok(()) };
        let open = found.refunds.iter().find(|refund| refund.is_unresolved());
        let Some(refund) = open.map(|refund| refund.id) else { return Ok(()) };
        let request = SettleRefund {
            payment,
            refund,
            note: "in cash".to_owned(),
            method: None,
            expect: None,
            checked: None,
        };
        self.call::<Payments, _>(&receptionist(hotel), request).map(|_| ())
    }

    /// The guests of one room or of all arrive, depart or do not come. Now and then staff records an action that does not fit.
    fn receive_guest(&mut self) -> Result<(), Violation> {
        let Some(found) = self.some_confirmed()? else { return Ok(()) };
        let stay = &found.stays[self.rng.below(found.stays.len())];
        let action = match found.status_of(stay) {
            StayStatus::Expected if self.rng.chance(55) => DeskAction::CheckIn,
            StayStatus::Expected if self.rng.chance(90) => DeskAction::NoShow,
            StayStatus::InHouse if self.rng.chance(90) => DeskAction::CheckOut,
            _ => self.some_action(),
        };
        let named = self.rng.chance(60).then_some(stay.number);
        self.act(found.id, action, named)
    }

    fn some_action(&mut self) -> DeskAction {
        let actions = [DeskAction::CheckIn, DeskAction::CheckOut, DeskAction::NoShow];
        self.rng.pick(&actions).copied().unwrap_or(DeskAction::CheckIn)
    }

    fn act(
        &mut self,
        reservation: ReservationId,
        action: DeskAction,
        stay: Option<u16>,
    ) -> Result<(), Violation> {
        let before = self.reservation(reservation)?;
        let command = match action {
            DeskAction::CheckIn => CheckIn { stay, ..CheckIn::all(reservation) }.into(),
            DeskAction::CheckOut => {
                CheckOut { stay, keep_price: self.rng.chance(20), ..CheckOut::all(reservation) }.into()
            }
            DeskAction::NoShow => NoShow { stay, ..NoShow::all(reservation) }.into(),
        };
        let reply = self.send::<Reservations>(&receptionist(before.hotel), command)?;
        let Ok(Reply::Reservation(after)) = reply else { return Ok(()) };
        self.known.before_actions.remove(&reservation);
        // Timers and payments change reservations at any time.
        if after.version != before.version + 1 {
            return Ok(());
        }
        let acted = Acted { action, stay, before, after };
        acted.leaves_other_rooms()?;
        if acted.is_undone_exactly() {
            self.known.before_actions.insert(reservation, acted);
        }
        Ok(())
    }

    /// Staff undoes an action, mostly the latest one. The reservation is then as it was before, or the action stays.
    fn undo(&mut self) -> Result<(), Violation> {
        let acted: Vec<_> = self.known.before_actions.keys().copied().collect();
        let recent = self.some_reservation().map(|(reservation, _)| reservation);
        let picked = if self.rng.chance(80) { self.rng.pick(&acted).copied().or(recent) } else { recent };
        let Some(reservation) = picked else { return Ok(()) };
        let known = self.known.before_actions.get(&reservation).cloned();
        let (action, stay) = match &known {
            Some(known) if self.rng.chance(85) => (known.action, known.stay),
            _ => (self.some_action(), self.rng.chance(50).then_some(1)),
        };
        let done = self.reservation(reservation)?;
        let staff = receptionist(done.hotel);
        let request = Undo { reservation, stay, expect: Some(done.version), action };
        // A repeated undo changes nothing.
        let undone =
            self.call::<Reservations, _>(&staff, request)?.ok().filter(|now| now.version != done.version);
        let Some(now) = undone else { return Ok(()) };
        self.known.before_actions.remove(&reservation);
        // Of an earlier action, which can be undone after the latest one, or of one before a recovery, nothing is known.
        let known = known.filter(|known| (known.action, known.stay) == (action, stay));
        known.map_or(Ok(()), |known| known.is_as_before(&done, &now))
    }
}

impl Acted {
    /// An action for one room changes neither the state nor the nights on the folio of another.
    fn leaves_other_rooms(&self) -> Result<(), Violation> {
        let others = |found: &Reservation| -> Vec<_> {
            let stays = found.stays.iter().filter(|stay| self.stay.is_some_and(|own| own != stay.number));
            stays.map(|stay| (stay.state, found.folio.nights_of(&[stay.number]))).collect()
        };
        if others(&self.before) == others(&self.after) {
            return Ok(());
        }
        Err(format!("{:?} of room {:?} has changed other rooms: {:?}", self.action, self.stay, self.after))
    }

    /// An undo for all rooms also takes back earlier actions, and that of a check-out may check in a room whose arrival was not recorded.
    fn is_undone_exactly(&self) -> bool {
        let result = match self.action {
            DeskAction::CheckIn => StayStatus::InHouse,
            DeskAction::CheckOut => StayStatus::Departed,
            DeskAction::NoShow => StayStatus::NoShow,
        };
        let is_exact = |(old, new): (&Stay, &Stay)| {
            if old.state == new.state {
                self.stay.is_some() || old.state.status() != result
            } else {
                self.action != DeskAction::CheckOut || old.state == StayState::InHouse
            }
        };
        self.before.stays.iter().zip(&self.after.stays).all(is_exact)
    }

    /// `done` was the reservation before the undo, and `now` after it. Terms and payments stay. Unless stays or charges have changed
    /// since the action, the states, the fee and the charges of each payer are those from before it.
    fn is_as_before(&self, done: &Reservation, now: &Reservation) -> Result<(), Violation> {
        let others = |found: &Reservation| {
            let mut quote = found.as_quote();
            // The nights that come back get the hotel's present VAT.
            if now.terms.retaxed_at != done.terms.retaxed_at {
                keep_added_taxes(&mut quote);
            }
            (quote, found.dues.open_payment, money_left(found))
        };
        if others(done) != others(now) {
            return Err(format!("{}: an undo has changed {:?} to {:?}", now.id, others(done), others(now)));
        }
        let count =
            |found: &Reservation| found.folio.lines.iter().filter(|line| line.item.is_charge()).count();
        let is_untouched = of_action(done) == of_action(&self.after) && count(done) == count(&self.after);
        let (before, undone) = (of_action(&self.before), of_action(now));
        if is_untouched && before != undone {
            return Err(format!("{} was {before:?}, and undone it is {undone:?}", now.id));
        }
        Ok(())
    }
}

/// Leaves the taxes that are added to the price, sorted, because taxing nights again may list them in another order.
fn keep_added_taxes(quote: &mut Quote) {
    quote.taxes.retain(|tax| !tax.included);
    quote.taxes.sort_by_key(|tax| (tax.name.clone(), tax.amount));
    quote.combined.iter_mut().for_each(keep_added_taxes);
}

/// The states of the stays, the fee, and the charges of each payer.
fn of_action(found: &Reservation) -> (Vec<StayState>, i64, BTreeMap<Payer, i64>) {
    let mut charges = BTreeMap::<Payer, i64>::new();
    for line in found.folio.lines.iter().filter(|line| line.item.is_charge()) {
        *charges.entry(line.payer).or_default() += line.amount;
    }
    charges.retain(|_, amount| *amount != 0);
    (found.stays.iter().map(|stay| stay.state).collect(), found.penalty(), charges)
}

/// Whether the booking was confirmed without a payment, because the guest pays at the hotel.
pub fn agreed_at_hotel(reservation: &Reservation) -> bool {
    reservation.has_event(TimelineEvent::PayAtHotel)
}

/// A payment at the hotel is on the folio with its refunds, unless it was voided.
///
/// # Errors
/// The first payment for which this does not hold.
pub fn payments_at_hotels_are_folio_and_refunds(world: &mut World) -> Result<(), Violation> {
    for (id, ..) in world.known.payments.clone() {
        let payment = world.payment(id)?;
        let is_at_hotel =
            HotelMethod::BUILT_IN.iter().any(|method| payment.method.as_deref() == Some(method.label()));
        let is_voided = payment.status == PaymentStatus::Voided;
        if !is_at_hotel || !(is_voided || succeeded(payment.status)) {
            continue;
        }
        let entered = payment.amount.ok_or_else(|| format!("{id} succeeded without an amount"))?.amount;
        let captured = if is_voided { 0 } else { entered };
        let made = payment.refunds.iter().filter(|refund| refund.status != RefundStatus::Failed);
        let made = made.map(|refund| refund.amount.amount).sum();
        refunds_fit_the_folio(world, &payment, captured, made)?;
    }
    Ok(())
}
