//! Applies a portal's revision to an existing reservation.

use contracts::channels::{ChannelPayment, ChannelStatus};
use contracts::reservations::{
    CancelledBy, FeeKind, InvalidField, PortalRecord, Quote, Reservation, Source, State, Status, Stay,
    StayChange, StayState, TimelineEvent,
};
use domain::BookedExtra;

use super::conversion::{Part, Price};
use super::merge::Plan;
use super::{Revision, base};
use crate::booking::change::{kept_nights, pending, terms};
use crate::booking::compulsory_charges;
use crate::booking::dues::collect;
use crate::booking::indexes::BY_EXTERNAL_ID;
use crate::booking::{external, retax};
use crate::folio::{portal as money, split};
use crate::inventory::room_nights;
use crate::{Turn, booking, folio};

impl Revision<'_> {
    pub(super) fn revise(
        &mut self,
        turn: &mut Turn<'_>,
        mut reservation: Reservation,
        id: String,
        part: Part,
    ) -> Result<(), InvalidField> {
        let message = &self.request.booking;
        let posting = self.recorder.posting;
        if reservation.booker.erased_at.is_some() || reservation.currency != self.recorder.hotel.currency {
            self.outcome.is_too_late = true;
            return Ok(());
        }
        if folio::is_full(&reservation) && !message.is_cancelled() {
            return Err(InvalidField::FolioFull);
        }
        if reservation.is_entered_by_hand() {
            let wanted: Vec<_> = part.stays.iter().map(|one| &one.stay).collect();
            base::adopt(&mut reservation, &message.channel, &wanted);
        }
        let before = reservation.clone();
        let mut record = base::record(&before);
        let was_cancelled = before.status() == Status::Cancelled || record.stays.is_empty();
        let stated = (part.price(), part.collected);
        let is_confirmed = message.status == ChannelStatus::Confirmed;
        let is_no_show = message.status == ChannelStatus::NoShow;
        let is_understood = message.doubts.is_empty();
        let is_silent = message.payment == ChannelPayment::AtHotel && part.collected.is_none();
        let keeps_payment = is_silent && keep_own_payment(&mut record, before.was_imported());
        let payment = if keeps_payment { record.payment } else { message.payment };
        let has_price = is_understood && part.stays.iter().all(|wanted| wanted.price != Price::Unknown);
        let mut plan = if is_no_show {
            Plan { base: record.stays.clone(), ..Plan::default() }
        } else {
            self.plan(&reservation, &record, part.stays)?
        };
        let changes_rooms = !(plan.quotes.is_empty() && plan.cancelled.is_empty());
        let quote = if changes_rooms { self.quote(&mut reservation, &mut plan)? } else { None };
        // No writes above this line, no errors below it.
        // The portal record is detached meanwhile, so that the transfer to the portal is adjusted only once, at the end.
        reservation.origin.portal = None;
        let (name, known) = if let Source::Channel { name, commission, .. } = &before.origin.source {
            (name.clone(), *commission)
        } else {
            record.was_imported = true;
            (message.channel.clone(), record.money.commission)
        };
        let commission = part.commission.unwrap_or(known);
        if commission != known {
            record.money.commission = commission;
        }
        reservation.origin.source = Source::Channel { name, id, revision: message.revision, commission };
        let key = external::key(reservation.hotel, &reservation.origin.source);
        let was_typed = before.is_entered_by_hand() && !before.origin.source.is_provisional();
        let typed = before.origin.source.external_id().filter(|_| was_typed).map(|(_, number)| number);
        let has_typed_reference = was_typed && before.booker.reference.as_deref() == typed;
        if has_typed_reference || !turn.has(&BY_EXTERNAL_ID, &key) {
            reservation.booker.reference =
                reservation.origin.source.external_id().map(|(_, number)| number.to_owned());
        }
        // A provisional id must stay in the index, because the search for such ids stops at the first gap.
        // A mistyped number must not, because it may be that of another booking.
        if !was_typed && key != external::key(before.hotel, &before.origin.source) {
            record.former_sources.push(before.origin.source.clone());
        }
        record.owner.clone_from(&self.outcome.owner);
        record.stays = std::mem::take(&mut plan.base);
        if is_confirmed {
            self.merge_texts(&mut reservation, &mut record);
            record.tourist_tax = message.tourist_tax;
        }
        // A cancellation that is waiting for staff or comes too late changes no amounts.
        let is_cancelled = message.is_cancelled() && record.stays.is_empty();
        // A cancellation without a fee gives no information about the money that the portal has collected.
        let keeps_money = part.fee.is_none() && record.payment == ChannelPayment::AtChannel;
        if (is_cancelled && !keeps_money) || (is_confirmed && is_understood) {
            (record.payment, record.included) = (payment, part.included);
            (record.money.card, record.money.card_from) = (part.card, message.card.chargeable_from);
        }
        let stated_before = record.cancellation_fee;
        if was_cancelled && is_confirmed && quote.is_some() {
            money::take_back_cancellation(posting, &mut reservation);
            (record.cancellation_fee, record.money.lacks_fee) = (None, false);
        }
        if changes_rooms {
            self.change_rooms(turn, &mut reservation, &mut record, quote, &plan.cancelled, part.fee);
        }
        // A repeat does not record a no-show again that the desk has undone.
        let is_repeat = before.origin.source == reservation.origin.source;
        if is_no_show && !(is_repeat && before.has_event(TimelineEvent::NoShowUndone)) {
            plan.is_too_late = !self.no_show(turn, &mut reservation, &mut record);
        }
        let has_missed = reservation.stays.iter().any(is_missed);
        if has_missed && is_confirmed && record.is_no_show {
            // The portal has taken its no-show back after the departure. This makes it a task.
            (plan.is_too_late, record.money.lacks_fee) = (true, true);
        }
        record.is_no_show = is_no_show;
        let is_no_show = is_no_show && has_missed;
        if is_cancelled || is_no_show || (is_confirmed && has_dropped_rooms(&reservation, &record)) {
            // A repeated fee does not overwrite a correction by the front desk.
            if let Some(fee) = part.fee.filter(|_| part.fee != record.cancellation_fee) {
                if reservation.given_up_portal_stays().next().is_some() {
                    money::set_fee(posting, &mut reservation, fee);
                    (record.cancellation_fee, record.money.lacks_fee) = (part.fee, false);
                } else {
                    plan.is_too_late |= fee != 0;
                }
            }
        } else if is_confirmed && booking::is_active(&reservation) {
            self.take_unseen_fee(&mut reservation, &mut record, part.fee, plan.is_too_late);
        }
        // The portal collects what it states, even if the change of its rooms comes too late or waits for staff.
        let has_new_fee = record.cancellation_fee != stated_before;
        let collected_fee = part.fee.filter(|_| record.payment == ChannelPayment::AtChannel);
        let is_free = is_cancelled && part.fee == Some(0);
        let keeps_collected = keeps_payment && payment == ChannelPayment::AtChannel && !is_free;
        if (is_cancelled || (is_confirmed && has_price)) && !keeps_collected {
            money::state_collected(&reservation, &mut record, stated, has_new_fee);
        } else if let Some(collected) = part.collected.or(collected_fee).filter(|_| is_no_show) {
            money::state_collected(&reservation, &mut record, (0, Some(collected)), has_new_fee);
        }
        money::state_paid(posting, &mut reservation, &mut record, part.paid);
        let stays = record.stays.iter().map(|stay| stay.number).collect::<Vec<_>>();
        reservation.origin.portal = Some(Box::new(record));
        posting.fit_transfer_to_portal(&mut reservation);
        if reservation.folio != before.folio {
            posting.withhold_overpayment(&mut reservation, &before.totals_by_payer());
        }
        for (index, name) in plan.names {
            let stay = reservation.stays.iter_mut().find(|stay| stay.number == stays[index]);
            stay.into_iter().for_each(|stay| stay.guest_name = Some(name.clone()));
        }
        self.outcome.is_too_late |= plan.is_too_late;
        let is_noted = is_repeat && before.has_event(TimelineEvent::RevisionNotApplied);
        if plan.is_too_late && (changes_rooms || !is_noted) {
            booking::record(&mut reservation, posting.now, TimelineEvent::RevisionNotApplied);
        } else if !(plan.is_too_late || changes_rooms || before.status() == Status::Cancelled)
            && reservation != before
        {
            booking::record(&mut reservation, posting.now, TimelineEvent::Changed);
        }
        if reservation != before {
            self.save(turn, reservation, before.timeline.len());
        }
        Ok(())
    }

    /// Takes the fee of a message that has dropped none of the reservation's rooms.
    fn take_unseen_fee(
        &self,
        reservation: &mut Reservation,
        record: &mut PortalRecord,
        fee: Option<i64>,
        is_too_late: bool,
    ) {
        let fee = fee.filter(|fee| *fee > 0);
        record.money.lacks_fee = false;
        if !self.may_have_unseen_rooms() || reservation.given_up_portal_stays().next().is_some() {
            record.cancellation_fee = record.cancellation_fee.filter(|known| Some(*known) == fee);
            return;
        }
        // A room whose cancellation waits for staff or comes too late is still charged.
        let rooms = reservation.stays.iter().filter(|stay| stay.is_external).count();
        let is_applied = !is_too_late && self.outcome.problems.is_empty() && rooms == record.stays.len();
        if is_applied && fee != record.cancellation_fee {
            money::set_fee(self.recorder.posting, reservation, fee.unwrap_or(0));
            record.cancellation_fee = fee;
        }
    }

    /// The quote for the rooms that remain after the plan, or `None` if none remain. Also writes the numbers
    /// of new stays into the plan's base.
    fn quote(&self, reservation: &mut Reservation, plan: &mut Plan) -> Result<Option<Quote>, InvalidField> {
        let is_cancelled = reservation.status() == Status::Cancelled;
        let mut touched = plan.cancelled.clone();
        for (index, _) in &plan.quotes {
            // A reinstated booking reuses its stays.
            let is_spare = |stay: &&Stay| {
                is_cancelled && stay.is_external && plan.base.iter().all(|base| base.number != stay.number)
            };
            let own = reservation
                .stay(plan.base[*index].number)
                .or_else(|| reservation.stays.iter().find(is_spare));
            plan.base[*index].number = own.map_or(0, |stay| stay.number);
            touched.push(plan.base[*index].number);
        }
        for number in &touched {
            split::separate_stays(reservation, &[*number]);
        }
        let reservation = &*reservation;
        let is_kept = |stay: &Stay| !is_cancelled && !touched.contains(&stay.number);
        let takes_place = |stay: &Stay| is_kept(stay) && !matches!(stay.state, StayState::NoShow { .. });
        if plan.quotes.is_empty() && !reservation.stays.iter().any(takes_place) {
            return Ok(None);
        }
        let kept = reservation.parts.iter().filter(|part| reservation.stays_of(part).any(is_kept));
        let mut parts: Vec<_> = kept.map(|part| kept_nights::kept(reservation, part)).collect();
        let (hotel, today) = (self.recorder.hotel, self.recorder.posting.today);
        let mut next_part = reservation.next_part_number();
        let mut last_stay = reservation.last_stay_number();
        for (index, mut quote) in plan.quotes.drain(..) {
            if let Some(stay) = reservation.stay(plan.base[index].number) {
                quote.part_number = stay.part_number;
                if !is_cancelled {
                    let quoted = quote.clone();
                    let has_tax = plan.base[index].tourist_tax > 0;
                    retax::keep_closed_nights(&mut quote, reservation, stay, hotel, today, has_tax);
                    retax::record_portal_prices(&mut plan.base[index], &quoted, &quote);
                }
            } else {
                (quote.part_number, next_part) = (next_part, next_part.wrapping_add(1));
                last_stay = last_stay.saturating_add(1);
                plan.base[index].number = last_stay;
            }
            parts.push(quote);
        }
        parts.sort_by_key(|part| part.part_number);
        let mut quote = Quote::of_parts(parts)?;
        if !self.request.booking.is_cancelled() {
            let mut extras = remaining_extras(reservation, &quote);
            // The portal's price includes the compulsory charges of a booking that the desk had made as its own.
            extras.retain(|one| !(one.is_compulsory() && reservation.is_entered_by_hand()));
            return Ok(Some(quote.with_extras(extras)));
        }
        // Only rooms added by the front desk remain. Extras are adjusted as when the front desk cancels a
        // room.
        quote.nights_over = kept_nights::count_over(reservation, quote.stay, today);
        let mut quote = compulsory_charges::add_to_change(quote, reservation, hotel);
        quote.change_extras(&reservation.as_quote(), &hotel.extras, None)?;
        Ok(Some(quote))
    }

    /// Changes a reservation to the rooms of `quote`, or cancels it if there is no quote.
    fn change_rooms(
        &self,
        turn: &mut Turn<'_>,
        reservation: &mut Reservation,
        record: &mut PortalRecord,
        quote: Option<Quote>,
        cancelled: &[u16],
        stated_fee: Option<i64>,
    ) {
        let posting = self.recorder.posting;
        let now = posting.now;
        pending::end(turn, reservation, now);
        let before = room_nights::of_reservation(reservation);
        let cancelled: Vec<Stay> =
            cancelled.iter().filter_map(|number| reservation.stay(*number)).cloned().collect();
        let mut fee = 0;
        // Replacing one room with another is a change, not a cancellation.
        let has_fewer_rooms = quote.as_ref().is_none_or(|left| {
            left.stays(&reservation.stays, reservation.last_stay_number()).len() < reservation.stays.len()
        });
        if !cancelled.is_empty() && (self.request.booking.is_cancelled() || has_fewer_rooms) {
            let parts = cancelled.iter().filter_map(|stay| reservation.part(stay.part_number));
            let by_policy: i64 = parts.map(|part| reservation.fee_quote_of(part).penalty_at(now)).sum();
            record.money.lacks_fee = stated_fee.is_none() && (record.money.lacks_fee || by_policy > 0);
            fee = stated_fee.map_or(0, |stated| (stated - reservation.portal_fee()).max(0));
        }
        if let Some(quote) = quote {
            if reservation.status() == Status::Cancelled {
                reservation.state = State::Confirmed;
                booking::record(reservation, now, TimelineEvent::Confirmed);
            }
            if quote.changed_parts().next().is_some() {
                booking::record(reservation, now, TimelineEvent::StayChanged);
            }
            let last = reservation.last_stay_number();
            let cancelled_room = cancelled.first().map(|stay| stay.number);
            let change = terms::preview(reservation.booked_total(), quote);
            posting.change(reservation, &StayChange { penalty: fee, cancelled_room, ..change });
            reservation.stays.iter_mut().for_each(|stay| stay.is_external |= stay.number > last);
            let new: Vec<_> = reservation.stays.iter().filter(|stay| stay.number > last).cloned().collect();
            let mut gained = new.len().saturating_sub(cancelled.len());
            for stay in &new {
                if gained > 0 && money::reinstate(posting, reservation, stay) {
                    gained -= 1;
                }
            }
            for stay in cancelled {
                booking::record_for(reservation, Some(stay.number), now, TimelineEvent::RoomCancelled);
                reservation.cancelled_stays.push(stay);
            }
        } else {
            reservation.state = State::Cancelled { by: Some(CancelledBy::Partner), refund: 0, charges: None };
            posting.void_stay(reservation, FeeKind::Cancellation, fee);
            collect::restart(turn, reservation);
            booking::record(reservation, now, TimelineEvent::Cancelled);
        }
        room_nights::update(turn, reservation, &before, now);
    }
}

/// For a message that does not say who collects. Returns whether the record has that from a file or from staff, so that it stands.
fn keep_own_payment(record: &mut PortalRecord, was_imported: bool) -> bool {
    // No message has stated the amount of an import, so none can take it back.
    if record.owner.is_none() {
        record.money.stated = 0;
    }
    let money = record.money;
    match record.payment {
        ChannelPayment::AtHotel => false,
        ChannelPayment::AtChannel => money.stated == 0 && money.collected > 0 && !record.stays.is_empty(),
        // A file has no details of a card. It may have completed a stay from a feed.
        ChannelPayment::VirtualCard => {
            (was_imported || !record.former_sources.is_empty())
                && money.card.is_none()
                && money.card_from.is_none()
        }
    }
}

pub(super) fn is_missed(stay: &Stay) -> bool {
    stay.is_external && matches!(stay.state, StayState::NoShow { .. })
}

/// Whether the portal has cancelled some rooms of a reservation that is still active.
fn has_dropped_rooms(reservation: &Reservation, record: &PortalRecord) -> bool {
    let is_dropped = |stay: &Stay| record.stays.iter().all(|base| base.number != stay.number);
    booking::is_active(reservation) && reservation.cancelled_portal_stays().any(is_dropped)
}

/// The extras that lie within the dates of their rooms after a change.
fn remaining_extras(reservation: &Reservation, quote: &Quote) -> Vec<BookedExtra> {
    let stays = quote.stays(&reservation.stays, reservation.last_stay_number());
    let remaining = |one: BookedExtra| {
        let (from, until) = match one.stays.first() {
            Some((number, _)) => {
                let stay = stays.iter().find(|stay| stay.number == *number)?;
                (stay.check_in(), stay.check_out())
            }
            None => (quote.stay.check_in(), quote.stay.check_out()),
        };
        one.before(until).filter(|left| left.from >= from)
    };
    reservation.extras.iter().flat_map(BookedExtra::each_stay).filter_map(remaining).collect()
}
