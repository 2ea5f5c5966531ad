//! Portals' bookings that staff enters by hand. Like an import, such a reservation has a merge base and no owner, so the portal's first
//! message revises it, and a file leaves it alone.

use contracts::channels::{ChannelPayment, booking_key};
use contracts::reservations::{
    EXTERNAL_ID_CHARS_MAX, InvalidField, PaymentSchedule, PortalEntry, PortalMoney, Refusal, Reservation,
    SetPortal, Source, TimelineEvent,
};
use contracts::scope;
use domain::text::is_blank;
use domain::{Hotel, Money};

use super::channel::base;
use super::{Recorder, find_by_key};
use crate::booking::indexes::BY_EXTERNAL_ID;
use crate::booking::{record, require_guest, require_status, save};
use crate::folio::Posting;
use crate::folio::portal::transfers_max;
use crate::frame::{access, money_log};
use crate::hotel::limits::AMOUNT_MAX;
use crate::{Turn, companies, frame};

#[group::handler]
fn set_portal(turn: &mut Turn<'_>, request: &SetPortal) -> Result<Reservation, Refusal> {
    let (before, now) = frame::open(turn, request)?;
    require_guest(&before)?;
    require_status(&before, Reservation::was_confirmed)?;
    if !before.may_set_portal() {
        return Err(Refusal::Invalid(InvalidField::SourceFixed));
    }
    let hotel = frame::hotel(turn, before.hotel)?;
    let mut reservation = before.clone();
    mark_stays(&mut reservation);
    match &request.portal {
        Some(entry) => {
            // A stay from a feed may have no price yet.
            let price = Some(before.booked_total()).filter(|price| *price > 0).unwrap_or(AMOUNT_MAX);
            check(turn, &hotel, entry, Some(&before), transfers_max(&reservation).values().sum(), price)?;
        }
        None if before.origin.source == Source::FrontDesk => return Ok(before),
        None if !before.may_remove_portal() => return Err(Refusal::Invalid(InvalidField::PortalRequired)),
        None if before.portal_money() == PortalMoney::default() => {}
        None => access::require(turn.caller(), hotel.id, scope::REFUNDS_WRITE)?,
    }
    // No writes above this line, no refusals below it.
    let posting = Posting::at(turn, &before, now);
    match &request.portal {
        Some(entry) => enter(turn, &hotel, &mut reservation, entry, posting),
        None => remove(&mut reservation, posting),
    }
    if reservation == before {
        return Ok(before);
    }
    if reservation.folio != before.folio {
        posting.withhold_overpayment(&mut reservation, &before.totals_by_payer());
    }
    money_log::portal_amounts(turn, Some(&before), &reservation);
    record(&mut reservation, now, TimelineEvent::Changed);
    Ok(save(turn, reservation, now))
}

/// Checks an entry for its `own` reservation, or for a new one. `covered` is the most that the portal can collect, and `price` is
/// the highest commission.
pub(in crate::booking) fn check(
    turn: &Turn<'_>,
    hotel: &Hotel,
    entry: &PortalEntry,
    own: Option<&Reservation>,
    covered: i64,
    price: i64,
) -> Result<(), Refusal> {
    let invalid = |why| Err(Refusal::Invalid(why));
    let is_name = |text: &str| !is_blank(text) && text.chars().count() <= EXTERNAL_ID_CHARS_MAX;
    if !is_name(&entry.channel) || !is_name(&entry.id) {
        return invalid(InvalidField::ExternalId { chars_max: EXTERNAL_ID_CHARS_MAX as u32 });
    }
    let holder = turn.get(&BY_EXTERNAL_ID, &(hotel.id, booking_key(&entry.channel, &entry.id)));
    // A file without sources has the number too, unless that reservation has been given a portal since.
    let holder = holder.or_else(|| {
        let import = find_by_key(turn, (hotel.id, booking_key("", &entry.id)))?;
        matches!(import.origin.source, Source::Import { .. }).then_some(import.id)
    });
    if let Some(other) = holder.filter(|id| own.is_none_or(|own| own.id != *id)) {
        return invalid(InvalidField::PortalNumberTaken { booking: other.into() });
    }
    let currency = own.map_or(hotel.currency, |own| own.currency);
    if [entry.commission, entry.collected].into_iter().flatten().any(|money| money.currency != currency) {
        return invalid(InvalidField::AmountCurrency { currency });
    }
    let commission = changed(entry.commission, own.map_or(0, |own| own.portal_money().commission));
    let collected = changed(entry.collected, own.map_or(0, |own| own.folio.collected()));
    if commission.or(collected).is_some() {
        access::require(turn.caller(), hotel.id, scope::REFUNDS_WRITE)?;
    }
    let increment = currency.rounding_increment();
    let is_wrong = |amount: i64| !(0..=AMOUNT_MAX).contains(&amount) || amount % increment != 0;
    if commission.is_some_and(is_wrong) || collected.is_some_and(is_wrong) {
        return invalid(InvalidField::Amount { min: 0, max: AMOUNT_MAX, increment });
    }
    if commission.is_some_and(|amount| amount > price) {
        return invalid(InvalidField::Commission);
    }
    if collected.is_some_and(|amount| amount > covered) {
        return invalid(InvalidField::CollectedAboveCharges { max: covered });
    }
    Ok(())
}

fn changed(entered: Option<Money>, present: i64) -> Option<i64> {
    entered.map(|money| money.amount).filter(|amount| *amount != present)
}

/// The portal has stated nothing yet, so the source has no revision and no commission.
pub(in crate::booking) fn source(entry: &PortalEntry) -> Source {
    Source::Channel { name: entry.channel.clone(), id: entry.id.clone(), revision: 0, commission: 0 }
}

/// Saves a new booking that was confirmed as the portal's. Like a message, it can overbook the hotel.
pub(in crate::booking) fn save_new(
    turn: &mut Turn<'_>,
    hotel: &Hotel,
    mut reservation: Reservation,
    entry: &PortalEntry,
) -> Reservation {
    let recorder = Recorder::new(turn, hotel);
    mark_stays(&mut reservation);
    enter(turn, hotel, &mut reservation, entry, recorder.posting);
    money_log::portal_amounts(turn, None, &reservation);
    recorder.save(turn, reservation).0
}

/// The rooms of a booking from the desk become the portal's. In any other, those that the desk has added stay the hotel's own.
fn mark_stays(reservation: &mut Reservation) {
    if reservation.origin.portal.is_none() && !reservation.was_imported() {
        reservation.stays.iter_mut().for_each(|stay| stay.is_external = true);
    }
}

/// Makes a reservation that was confirmed the portal's. The caller saves it.
fn enter(
    turn: &mut Turn<'_>,
    hotel: &Hotel,
    reservation: &mut Reservation,
    entry: &PortalEntry,
    posting: Posting,
) {
    let was_imported = reservation.was_imported();
    if reservation.terms.deposit.take().is_some() {
        reservation.parts.iter_mut().for_each(|part| part.payment = PaymentSchedule::AT_HOTEL);
    }
    let mut portal = base::record(reservation);
    portal.was_imported = was_imported;
    let former = std::mem::replace(&mut reservation.origin.source, source(entry));
    let former_id = former.external_id().map(|(_, id)| id);
    if reservation.booker.reference.is_none() || reservation.booker.reference.as_deref() == former_id {
        reservation.booker.reference = Some(entry.id.clone());
    }
    // The ids of imports and feeds still lead to it. A mistyped number does not, because it may be that of another booking.
    if former.is_provisional() || matches!(former, Source::Import { .. }) {
        portal.former_sources.push(former);
    }
    let key = super::key(hotel.id, &reservation.origin.source);
    portal.former_sources.retain(|source| super::key(hotel.id, source) != key);
    if let Some(commission) = entry.commission {
        portal.money.commission = commission.amount;
    }
    if let Some(amount) = changed(entry.collected, reservation.folio.collected()) {
        let is_all = amount > 0 && amount == transfers_max(reservation).values().sum::<i64>();
        portal.payment = if is_all { ChannelPayment::AtChannel } else { ChannelPayment::AtHotel };
        portal.money.collected =
            if amount > 0 { amount + portal.money.settled(&reservation.folio) } else { 0 };
    }
    reservation.origin.portal = Some(Box::new(portal));
    posting.fit_transfer_to_portal(reservation);
    companies::edit::add_portal(turn, hotel, reservation);
}

fn remove(reservation: &mut Reservation, posting: Posting) {
    reservation.origin.portal.iter_mut().for_each(|portal| portal.money = PortalMoney::default());
    posting.fit_transfer_to_portal(reservation);
    reservation.origin.portal = None;
    let former = std::mem::replace(&mut reservation.origin.source, Source::FrontDesk);
    if reservation.booker.reference.as_deref() == former.external_id().map(|(_, id)| id) {
        reservation.booker.reference = None;
    }
    let stays = reservation.stays.iter_mut().chain(&mut reservation.cancelled_stays);
    stays.for_each(|stay| stay.is_external = false);
}
