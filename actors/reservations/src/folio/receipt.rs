//! The amount that a payment is for, with the details that payments needs for its receipt.

use std::collections::BTreeMap;

use contracts::payments::{NotPayable, Payable, rooms_text};
use contracts::reservations::{
    FolioItem, FolioLine, Payer, Quote, ReceivedPayment, Reservation, State, Status, StayChange,
};
use domain::{Adjustment, Date, Hotel, Money, PaymentId};

use super::Posting;
use super::nights::price;

/// The number of payments after which only the whole balance can be paid, so that a row does not grow without bound.
const PARTS_MAX: usize = 200;

/// The change that a payment is for: one that waits, unless staff takes the money, or another guest pays.
pub(crate) fn change_to_pay(
    reservation: &Reservation,
    at_hotel: bool,
    payer: Option<Payer>,
) -> Option<&StayChange> {
    reservation.pending_change().filter(|_| !at_hotel && payer.unwrap_or_default() == Payer::Booker)
}

/// The subject of a new payment: see [`GetPayable`](contracts::reservations::GetPayable).
pub(crate) fn payable(
    reservation: &Reservation,
    hotel: &Hotel,
    amount: Option<Money>,
    at_hotel: bool,
    payer: Option<Payer>,
) -> Result<Payable, NotPayable> {
    let payable = subject(reservation, hotel, amount, at_hotel, payer)?;
    let Money { amount, currency } = payable.amount;
    let is_possible =
        at_hotel || (amount == 0 && payable.saves_card) || currency.charge_limits().contains(&amount);
    if is_possible { Ok(payable) } else { Err(NotPayable::BeyondBankLimits { amount: payable.amount }) }
}

fn subject(
    reservation: &Reservation,
    hotel: &Hotel,
    amount: Option<Money>,
    at_hotel: bool,
    payer: Option<Payer>,
) -> Result<Payable, NotPayable> {
    let totals = payer.map_or_else(|| reservation.totals(), |payer| reservation.totals_of(payer));
    // Only the booker is asked to pay before the bill is due at the hotel.
    let (currency, is_early) =
        (reservation.currency, !at_hotel && payer.unwrap_or_default() == Payer::Booker);
    if let Some(change) = change_to_pay(reservation, at_hotel, payer) {
        let due = Money::new(change.payable, currency);
        let is_whole = amount.is_none_or(|amount| amount == due);
        return is_whole
            .then(|| of_change(reservation, change, hotel))
            .ok_or(NotPayable::WrongAmount { due, in_full: true });
    }
    // The guest pays the rest once the booking is confirmed.
    if reservation.status() == Status::Held && reservation.company_total() > 0 {
        return Err(NotPayable::NothingDue);
    }
    if reservation.status() == Status::Held && totals.due > 0 {
        // The desk cannot save a card.
        let due =
            Some(reservation.due_in_advance()).filter(|due| *due > 0 || !at_hotel).unwrap_or(totals.due);
        let (due, total) = (Money::new(due, currency), reservation.total());
        let amount = amount.unwrap_or(due);
        if amount != due && amount != total {
            return Err(NotPayable::WrongAmount { due, in_full: true });
        }
        let saves_card = !at_hotel && amount != total && (amount.amount == 0 || reservation.needs_card());
        return Ok(Payable { saves_card, ..of_hold(reservation, amount.amount, hotel) });
    }
    let requested = reservation
        .payment_request()
        .filter(|_| is_early)
        .map(|request| Money::new(request.amount, currency));
    let amount = amount.or(requested);
    let all = if is_early && amount.is_none() { totals.due_for_stay } else { totals.due };
    if all == 0 {
        return Err(match reservation.status() {
            _ if reservation.booked_total() == 0 => NotPayable::NothingDue,
            status if status.takes_rooms() => NotPayable::Paid,
            _ => NotPayable::NotHeld,
        });
    }
    let (due, in_full) = (Money::new(all, currency), reservation.payments.len() >= PARTS_MAX);
    let amount = amount.unwrap_or(due);
    let is_part = amount.currency == currency
        && (1..all).contains(&amount.amount)
        && amount.amount % currency.rounding_increment() == 0;
    if amount != due && (in_full || !is_part) {
        return Err(NotPayable::WrongAmount { due, in_full });
    }
    Ok(of_folio(reservation, amount.amount, payer, hotel))
}

/// A payment of the total of a hold, or of a deposit: the first part of the folio that it opens.
fn of_hold(reservation: &Reservation, amount: i64, hotel: &Hotel) -> Payable {
    if amount >= reservation.booked_total() {
        return of_quote(reservation, &reservation.as_quote(), hotel);
    }
    let mut confirmed = Reservation { state: State::Confirmed, ..reservation.clone() };
    Posting { now: reservation.updated_at, today: reservation.dates().check_in() }.open(&mut confirmed);
    of_folio(&confirmed, amount, None, hotel)
}

/// The subject of a payment of `amount` that payments has lost.
pub(crate) fn of_lost_payment(
    mut reservation: Reservation,
    payment: PaymentId,
    amount: i64,
    hotel: &Hotel,
) -> Payable {
    if let Some(change) = reservation.pending_change().filter(|change| change.payable == amount) {
        return of_change(&reservation, change, hotel);
    }
    let earlier = reservation.payments.iter().take_while(|earlier| earlier.id != payment).count();
    if !reservation.was_confirmed() || (earlier == 0 && amount == reservation.booked_total()) {
        return of_hold(&reservation, amount, hotel);
    }
    let later = reservation.payments.split_off(earlier);
    for line in &mut reservation.folio.lines {
        if later.iter().any(|payment| line.item == FolioItem::Payment(payment.id)) {
            line.amount = 0;
        }
    }
    let payer = later.first().map(|payment| payment.payer).filter(|payer| *payer != Payer::Booker);
    of_folio(&reservation, amount, payer, hotel)
}

/// The subject of a payment of another server. It gets no receipt, and so has no lines.
pub(crate) fn of_imported(reservation: &Reservation, payment: &ReceivedPayment, hotel: &Hotel) -> Payable {
    let guest_name = reservation.name_of_payer(payment.payer).to_owned();
    Payable { guest_name, ..itemize(reservation, &[], payment.captured, hotel) }
}

/// A payment for charges on the folio. The receipt of a guest has the name and the room of that guest.
fn of_folio(reservation: &Reservation, amount: i64, payer: Option<Payer>, hotel: &Hotel) -> Payable {
    let shares = reservation.shares_of_payment(amount, payer).into_iter();
    let lines: Vec<_> = shares.flat_map(|(payer, share)| paid_lines(reservation, payer, share)).collect();
    let payer = payer.unwrap_or_default();
    let remaining = (reservation.totals_of(payer).due_for_stay - amount).max(0);
    let payable = Payable { remaining, ..itemize(reservation, &lines, amount, hotel) };
    let Some(stay) = reservation.stay_of_payer(payer) else { return payable };
    Payable {
        guest_name: reservation.name_of_payer(payer).to_owned(),
        rooms: 1,
        room_name: stay.room_name.clone(),
        plan_name: stay.plan_name.clone(),
        check_in: stay.check_in(),
        check_out: stay.check_out(),
        other_rooms: Vec::new(),
        ..payable
    }
}

/// The parts of a payer's oldest unpaid charges that `amount` pays: first those of the stay, then those that are due at the hotel.
fn paid_lines(reservation: &Reservation, payer: Payer, amount: i64) -> Vec<FolioLine> {
    let (folio, totals) = (&reservation.folio, reservation.totals_of(payer));
    // Discounts count as paid.
    let lines = folio.standing().map(|(_, line)| line);
    let charges: Vec<_> = lines
        .filter(|line| {
            line.item.is_charge() && !line.item.is_discount() && line.amount > 0 && line.payer == payer
        })
        .collect();
    let (mut shares, mut left) = (Vec::new(), amount);
    for (at_hotel, due) in [(false, totals.due_for_stay), (true, totals.due - totals.due_for_stay)] {
        let lines = charges.iter().copied().filter(|line| line.item.is_due_at_hotel() == at_hotel);
        let mut settled = lines.clone().map(|line| line.amount).sum::<i64>() - due;
        for line in lines {
            let before = settled.max(0);
            let part = (line.amount - before).min(left);
            settled -= line.amount;
            if part <= 0 {
                continue;
            }
            left -= part;
            // The parts of a line add up to its taxes.
            let mut taxes = Vec::new();
            for tax in &line.taxes {
                tax.share(before + part, line.amount).add_to(&mut taxes, 1);
                tax.share(before, line.amount).add_to(&mut taxes, -1);
            }
            shares.push(FolioLine { amount: part, taxes, ..line.clone() });
        }
    }
    shares
}

/// The amount that is owed for a change. The receipt has the difference that it makes to the folio.
fn of_change(reservation: &Reservation, change: &StayChange, hotel: &Hotel) -> Payable {
    let mut changed = reservation.clone();
    let posting = Posting { now: reservation.updated_at, today: reservation.dates().check_in() };
    posting.change(&mut changed, change);
    if change.payable != change.difference() {
        return of_folio(&changed, change.payable, None, hotel);
    }
    let mut lines = changed.folio.lines[reservation.folio.lines.len()..].to_vec();
    lines.retain(|line| !line.item.is_due_at_hotel());
    Payable { remaining: change.due_at_hotel, ..itemize(&changed, &lines, change.payable, hotel) }
}

/// A payment of `amount` for these lines.
fn itemize(reservation: &Reservation, lines: &[FolioLine], amount: i64, hotel: &Hotel) -> Payable {
    let (mut nights, mut taxes, mut adjustments) = (BTreeMap::<Date, i64>::new(), Vec::new(), Vec::new());
    for line in lines {
        match line.item {
            FolioItem::Extra { .. } | FolioItem::Incidental { .. } => {}
            FolioItem::Fee(kind) => match adjustments.last_mut() {
                // The fee of several rooms has a line for each.
                Some((Adjustment::Fee(last), sum)) if *last == kind => *sum += price(line),
                _ => adjustments.push((Adjustment::Fee(kind), price(line))),
            },
            FolioItem::Discount => adjustments.push((Adjustment::Discount, price(line))),
            _ => *nights.entry(line.date).or_default() += price(line),
        }
        line.taxes.iter().for_each(|tax| tax.clone().add_to(&mut taxes, 1));
    }
    // Only a payment that was lost can be for charges that are gone.
    *nights.entry(reservation.dates().check_in()).or_default() +=
        amount - lines.iter().map(|line| line.amount).sum::<i64>();
    taxes.retain(|tax| (tax.amount, tax.base) != (0, 0));
    Payable {
        amount: Money::new(amount, reservation.currency),
        nights: nights.into_iter().filter(|(_, price)| *price != 0).collect(),
        taxes,
        adjustments,
        extras: extras(lines),
        ..of_quote(reservation, &reservation.as_quote(), hotel)
    }
}

fn of_quote(reservation: &Reservation, quote: &Quote, hotel: &Hotel) -> Payable {
    Payable {
        amount: Money::new(quote.total, quote.currency),
        hotel: hotel.id,
        hotel_name: hotel.name.clone(),
        hotel_address: hotel.address.clone(),
        hotel_city: hotel.with_postcode(&hotel.city),
        hotel_country: hotel.country.clone(),
        time_zone: hotel.time_zone.clone(),
        guest_name: reservation.guest.name.clone(),
        guest_email: reservation.guest.email.clone(),
        guest_language: reservation.details.language.clone(),
        rooms: if quote.combined.is_empty() { quote.rooms } else { 1 },
        room_name: if quote.combined.is_empty() { quote.room_name.clone() } else { quote.rooms_text() },
        plan_name: quote.plan_name.clone(),
        check_in: quote.stay.check_in(),
        check_out: quote.stay.check_out(),
        nights: quote.priced_nights().collect(),
        taxes: quote.all_taxes(),
        owner: reservation.owner.subject().into_owned(),
        hotel_vat_id: hotel.vat_id.clone(),
        adjustments: Vec::new(),
        saves_card: false,
        remaining: 0,
        extras: extras(
            &Posting { now: reservation.updated_at, today: quote.stay.check_in() }.extra_lines(reservation),
        ),
        other_rooms: (quote.stay.nights())
            .filter_map(|night| {
                reservation.other_rooms_on(night).map(|(rooms, name)| (night, rooms_text(rooms, name)))
            })
            .collect(),
    }
}

/// [`Payable::extras`] of these lines.
fn extras(lines: &[FolioLine]) -> Vec<(Date, String, i64)> {
    // The lines of several rooms are added up.
    let mut sums = BTreeMap::<_, (i64, i64)>::new();
    for line in lines {
        if let FolioItem::Extra { name, quantity } | FolioItem::Incidental { name, quantity } = &line.item {
            let sum = sums.entry((line.date, name, line.reverses.is_some())).or_default();
            *sum = (sum.0 + i64::from(*quantity), sum.1 + price(line));
        }
    }
    let mut texts = BTreeMap::<_, i64>::new();
    for ((date, name, _), (quantity, price)) in sums {
        *texts.entry((date, rooms_text(quantity as u32, name))).or_default() += price;
    }
    texts
        .into_iter()
        .filter(|(_, price)| *price != 0)
        .map(|((date, text), price)| (date, text, price))
        .collect()
}
