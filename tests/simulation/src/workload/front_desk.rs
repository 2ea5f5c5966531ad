//! Random steps of a hotel's staff: walk-ins, bookings by phone, payments at the hotel, arrivals, departures and no-shows, and
//! undoing them; and the invariants of these steps.

use std::collections::BTreeMap;

use contracts::payments::{BankMode, HotelMethod, RecordPayment, Refund, RefundStatus, SettleRefund};
use contracts::reservations::{
    BookForGuest, CheckIn, CheckOut, DeskAction, DeskPayment, GetOffers, Guest, NoShow, Reservation, Status,
    TimelineEvent, Undo,
};
use domain::{Money, ReservationId, StayDates};
use payments::Payments;
use protocol::Principal;
use reservations::Reservations;

use crate::Violation;
use crate::invariants::refunds_fit_the_folio;
use crate::outside::effects::succeeded;
use crate::workload::fixtures::{hotel_id, receptionist};
use crate::world::World;

/// The state of each reservation before the latest action of the front desk.
pub type BeforeActions = BTreeMap<ReservationId, (DeskAction, Reservation)>;

impl World {
    /// Whether a finding is about a payment at a hotel that a recovery has lost: no bank knows of it.
    pub fn is_for_staff(&self, finding: &str) -> bool {
        self.recovered && self.known.at_hotel.iter().any(|id| finding.contains(&id.to_string()))
    }

    /// Staff does something at the front desk.
    pub fn front_desk(&mut self) -> Result<(), Violation> {
        match self.rng.below(10) {
            0 | 1 => self.book_for_guest(),
            2 | 3 => self.take_payment(),
            4 => self.pay_refund_out(),
            5 | 6 => self.undo(),
            _ => self.receive_guest(),
        }
    }

    /// Books for a guest who walks in or phones. Some pay at once, some by card, some later. Walk-ins get their room.
    fn book_for_guest(&mut self) -> Result<(), Violation> {
        let Some(place) = self.some_place() else { return Ok(()) };
        let (hotel, walks_in) = (hotel_id(place), self.rng.chance(60));
        let today = self.hotel_date(place)?;
        let check_in = if walks_in { today } else { today.plus_days(self.rng.between(0, 5) as i32) };
        let Ok(stay) = StayDates::new(check_in, check_in.plus_days(self.rng.between(1, 4) as i32)) else {
            return Ok(());
        };
        let request = GetOffers {
            hotel,
            stay,
            guests: self.rng.between(1, 3) as u32,
            rooms: 1,
            children: None,
            change_of: None,
            promo_code: None,
            extras: None,
            chosen_rooms: Vec::new(),
            changed_room: None,
            block: None,
            overrides_restrictions: false,
            company: None,
        };
        let Ok(found) = self.call::<Reservations, _>(&Principal::anonymous(), request)? else {
            return Ok(());
        };
        let Some(offer) = self.rng.pick(&found.offers) else { return Ok(()) };
        let staff = receptionist(hotel);
        let payment = if self.rng.chance(80) { DeskPayment::AtHotel } else { DeskPayment::Card };
        let guest = Guest { name: "A walk-in".into(), email: "walk-in@example.org".into(), phone: None };
        let request = BookForGuest {
            quote: offer.quote.clone(),
            guest,
            requests: None,
            reference: None,
            payment,
            details: Default::default(),
            terms: Default::default(),
            guest_names: Vec::new(),
            agreed_price: None,
            override_reason: None,
            is_day_use: false,
            guest_id: None,
            room: None,
            company: None,
        };
        let Ok(booked) = self.call::<Reservations, _>(&staff, request)? else { return Ok(()) };
        self.known.reservations.push((booked.id, staff));
        if self.rng.chance(40) {
            self.record_payment(booked.id)?;
        }
        if walks_in { self.act(booked.id, DeskAction::CheckIn) } else { Ok(()) }
    }

    /// A guest pays what is due in cash or with the hotel's card terminal, or a part of it.
    fn take_payment(&mut self) -> Result<(), Violation> {
        let Some((reservation, _)) = self.some_reservation() else { return Ok(()) };
        self.record_payment(reservation)
    }

    fn record_payment(&mut self, id: ReservationId) -> Result<(), Violation> {
        if self.known.only_bank {
            return Ok(());
        }
        let reservation = self.reservation(id)?;
        let (hotel, staff) = (reservation.hotel, receptionist(reservation.hotel));
        let method = self.rng.pick(&HotelMethod::ALL).copied().unwrap_or(HotelMethod::Cash);
        let amount = self.some_amount(Money::new(reservation.totals().due, reservation.currency), 80);
        let request = RecordPayment {
            hotel,
            reservation: id,
            method,
            amount,
            mode: BankMode::Sandbox,
            invoice: None,
            payer: None,
        };
        if let Ok(payment) = self.call::<Payments, _>(&staff, request)? {
            self.known.payments.push((payment, id, staff));
            self.known.at_hotel.insert(payment);
        }
        Ok(())
    }

    /// Staff pays out a refund that the bank could not make, or that was never the bank's.
    fn pay_refund_out(&mut self) -> Result<(), Violation> {
        let Some((payment, ..)) = self.rng.pick(&self.known.payments).cloned() else { return Ok(()) };
        let found = self.payment(payment)?;
        let Some(hotel) = found.hotel else { return Ok(()) };
        let open = found.refunds.iter().find(|refund| is_unpaid(refund));
        let Some(refund) = open.map(|refund| refund.id) else { return Ok(()) };
        let request = SettleRefund { payment, refund, note: "in cash".to_owned(), expect: None };
        self.call::<Payments, _>(&receptionist(hotel), request).map(|_| ())
    }

    /// A guest arrives, departs or does not come. Now and then staff records what does not fit.
    fn receive_guest(&mut self) -> Result<(), Violation> {
        let Some((reservation, _)) = self.some_reservation() else { return Ok(()) };
        let action = match self.reservation(reservation)?.status() {
            Status::Confirmed if self.rng.chance(70) => DeskAction::CheckIn,
            Status::Confirmed => DeskAction::NoShow,
            Status::CheckedIn if self.rng.chance(90) => DeskAction::CheckOut,
            _ => self.some_action(),
        };
        self.act(reservation, action)
    }

    fn some_action(&mut self) -> DeskAction {
        let actions = [DeskAction::CheckIn, DeskAction::CheckOut, DeskAction::NoShow];
        self.rng.pick(&actions).copied().unwrap_or(DeskAction::CheckIn)
    }

    fn act(&mut self, reservation: ReservationId, action: DeskAction) -> Result<(), Violation> {
        let before = self.reservation(reservation)?;
        let command = match action {
            DeskAction::CheckIn => CheckIn::all(reservation).into(),
            DeskAction::CheckOut => CheckOut {
                reservation,
                stay: None,
                penalty: None,
                keep_price: self.rng.chance(20),
                expect: None,
            }
            .into(),
            DeskAction::NoShow => NoShow::all(reservation).into(),
        };
        if let Ok(reply) = self.send::<Reservations>(&receptionist(before.hotel), command)? {
            self.known.before_actions.remove(&reservation);
            // Timers and payments change reservations at any time.
            if matches!(reply, contracts::reservations::Reply::Reservation(done) if done.version == before.version + 1)
            {
                self.known.before_actions.insert(reservation, (action, before));
            }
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
        let action = match &known {
            Some((action, _)) if self.rng.chance(90) => *action,
            _ => self.some_action(),
        };
        let done = self.reservation(reservation)?;
        let staff = receptionist(done.hotel);
        let request = Undo { reservation, stay: None, expect: Some(done.version), action };
        // A repeated undo changes nothing.
        let undone =
            self.call::<Reservations, _>(&staff, request)?.ok().filter(|now| now.version != done.version);
        let Some(now) = undone else { return Ok(()) };
        self.known.before_actions.remove(&reservation);
        // Of an earlier action, which can be undone after the latest one, or of one before a recovery, nothing is known.
        let before = known.filter(|(latest, _)| *latest == action);
        before.map_or(Ok(()), |(_, before)| is_as_before(&before, &done, &now))
    }
}

/// `before` was the reservation before the action, `done` after it: status, nights, fee and refund are those of `before`. What else
/// happened since, for example a payment, stays.
fn is_as_before(before: &Reservation, done: &Reservation, now: &Reservation) -> Result<(), Violation> {
    let of_action =
        |found: &Reservation| (found.status(), found.penalty(), found.departed_on(), found.refund_due_at());
    let others = |found: &Reservation| (found.as_quote(), found.open_payment, found.payments.clone());
    if of_action(before) != of_action(now) {
        return Err(format!("{} was {:?}, and undone it is {:?}", now.id, of_action(before), of_action(now)));
    }
    if others(done) != others(now) {
        return Err(format!("{}: an undo has changed {:?} to {:?}", now.id, others(done), others(now)));
    }
    Ok(())
}

/// Whether staff still has to pay out this refund.
fn is_unpaid(refund: &Refund) -> bool {
    refund.status == RefundStatus::Failed && refund.retried_as.is_none()
}

/// Whether the booking was confirmed without a payment, because the guest pays at the hotel.
pub fn agreed_at_hotel(reservation: &Reservation) -> bool {
    reservation.has_event(TimelineEvent::PayAtHotel)
}

/// What a hotel took itself is the folio, what it has refunded, and what staff has to pay out.
///
/// # Errors
/// The first payment for which this does not hold.
pub fn payments_at_hotels_are_folio_and_refunds(world: &mut World) -> Result<(), Violation> {
    for (id, ..) in world.known.payments.clone() {
        let payment = world.payment(id)?;
        let is_at_hotel =
            HotelMethod::ALL.iter().any(|method| payment.method.as_deref() == Some(method.label()));
        if !is_at_hotel || !succeeded(payment.status) {
            continue;
        }
        let captured = payment.amount.ok_or_else(|| format!("{id} succeeded without an amount"))?.amount;
        let made = payment.refunds.iter().filter(|refund| refund.status != RefundStatus::Failed);
        let made = made.map(|refund| refund.amount.amount).sum();
        refunds_fit_the_folio(world, &payment, captured, made)?;
    }
    Ok(())
}
