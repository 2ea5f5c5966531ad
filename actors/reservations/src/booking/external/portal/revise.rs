//! Carries out a later revision of a reservation.

use contracts::reservations::{
    CancelledBy, FeeKind, InvalidField, PortalRecord, Quote, Reservation, Source, State, Status, Stay,
    StayChange, StayState, TimelineEvent,
};
use domain::BookedExtra;
use group::Turn;

use super::merge::Plan;
use super::wanted::Part;
use super::{Revision, base, money};
use crate::Reservations;
use crate::booking::change::{kept_nights, pending, terms};
use crate::booking::dues::collect;
use crate::booking::{self, external, list_for_staff};
use crate::folio::{self, split};
use crate::inventory::taken;
use crate::state::{BY_EXTERNAL_ID, BY_HOTEL};

impl Revision<'_> {
    pub(super) fn revise(
        &mut self,
        turn: &mut Turn<'_, Reservations>,
        mut reservation: Reservation,
        id: String,
        part: Part,
    ) -> Result<(), InvalidField> {
        let (message, posting) = (&self.request.booking, self.recorder.posting);
        if reservation.erased_at.is_some() || reservation.currency != self.recorder.hotel.currency {
            self.outcome.is_too_late = true;
            return Ok(());
        }
        if folio::is_full(&reservation) && !message.is_cancelled {
            return Err(InvalidField::FolioFull);
        }
        let before = reservation.clone();
        let mut record = base::of(&before);
        let mut plan = self.plan(&reservation, &record, part.stays)?;
        let changes_rooms = !(plan.quotes.is_empty() && plan.cancelled.is_empty());
        let quote = if changes_rooms { self.quote(&mut reservation, &mut plan)? } else { None };
        // No writes above this line, no errors below it.
        let (name, commission) = match &before.source {
            Source::Channel { name, commission, .. } => (name.clone(), *commission),
            _ => {
                record.imported_lines = Some(before.folio.lines.len() as u32);
                (message.channel.clone(), record.imported_commission)
            }
        };
        let commission = part.commission.unwrap_or(commission);
        reservation.source = Source::Channel { name, id, revision: message.revision, commission };
        if !turn.has(&BY_EXTERNAL_ID, &external::key(reservation.hotel, &reservation.source)) {
            external::unnumbered::number(turn, &mut reservation);
        }
        record.owner.clone_from(&self.outcome.owner);
        record.stays = std::mem::take(&mut plan.base);
        if !message.is_cancelled {
            self.merge_texts(&mut reservation, &mut record);
            record.tourist_tax = message.tourist_tax;
        }
        // A cancellation that waits or comes too late leaves the money as it is.
        let is_cancelled = message.is_cancelled && record.stays.is_empty();
        if is_cancelled || !message.is_cancelled {
            record.payment = message.payment;
        }
        if is_cancelled && changes_rooms {
            record.cancellation_fee = part.fee;
        } else if is_cancelled && part.fee.is_some() && part.fee != record.cancellation_fee {
            if reservation.status() == Status::Cancelled {
                record.cancellation_fee = part.fee;
                money::replace_fee(posting, &mut reservation, &mut record);
            } else {
                plan.is_too_late |= part.fee != Some(0) || !record.fee_lines.is_empty();
            }
        } else if !message.is_cancelled {
            record.cancellation_fee = None;
            money::replace_fee(posting, &mut reservation, &mut record);
        }
        if changes_rooms {
            self.change_rooms(turn, &mut reservation, &mut record, quote, &plan.cancelled);
        }
        money::post_collected(posting, &mut reservation, &record);
        if reservation.folio != before.folio {
            posting.withhold_overpayment(&mut reservation, &before.totals_by_payer());
        }
        for (index, name) in plan.names {
            let stay = reservation.stays.iter_mut().find(|stay| stay.number == record.stays[index].number);
            stay.into_iter().for_each(|stay| stay.guest_name = Some(name.clone()));
        }
        reservation.portal = Some(Box::new(record));
        self.outcome.is_too_late |= plan.is_too_late;
        let is_noted =
            before.source == reservation.source && before.has_event(TimelineEvent::RevisionNotApplied);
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

    /// The rooms after the plan, whose base gets the numbers of new stays. `None` if no room is left.
    fn quote(&self, reservation: &mut Reservation, plan: &mut Plan) -> Result<Option<Quote>, InvalidField> {
        let is_cancelled = reservation.status() == Status::Cancelled;
        let mut touched = plan.cancelled.clone();
        for (index, _) in &plan.quotes {
            // A booking that comes back continues its stays.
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
            split::off(reservation, &[*number]);
        }
        let found = &*reservation;
        let is_kept = |stay: &Stay| !is_cancelled && !touched.contains(&stay.number);
        let takes_place = |stay: &Stay| is_kept(stay) && !matches!(stay.state, StayState::NoShow { .. });
        if plan.quotes.is_empty() && !found.stays.iter().any(takes_place) {
            return Ok(None);
        }
        let kept = found.parts.iter().filter(|part| found.stays_of(part).any(is_kept));
        let mut parts: Vec<_> = kept.map(|part| kept_nights::kept(found, part)).collect();
        let (mut next_part, mut last_stay) = (found.next_part_number(), found.last_stay_number());
        for (index, mut quote) in plan.quotes.drain(..) {
            if let Some(stay) = found.stay(plan.base[index].number) {
                quote.part_number = stay.part_number;
            } else {
                (quote.part_number, next_part) = (next_part, next_part.wrapping_add(1));
                last_stay = last_stay.saturating_add(1);
                plan.base[index].number = last_stay;
            }
            parts.push(quote);
        }
        parts.sort_by_key(|part| part.part_number);
        let (mut quote, hotel) = (Quote::of_parts(parts)?, self.recorder.hotel);
        if !self.request.booking.is_cancelled {
            let extras = remaining_extras(found, &quote);
            return Ok(Some(quote.with_extras(extras)));
        }
        // Only the desk's rooms are left. The extras follow as they do when the desk cancels a room.
        quote.nights_over = kept_nights::count_over(found, quote.stay, self.recorder.posting.today);
        let mut quote = quote.with_charges_of(found, hotel);
        quote.change_extras(&found.as_quote(), &hotel.extras, None)?;
        Ok(Some(quote))
    }

    /// Gives a reservation the rooms of a quote, or without one, cancels it.
    fn change_rooms(
        &self,
        turn: &mut Turn<'_, Reservations>,
        reservation: &mut Reservation,
        record: &mut PortalRecord,
        quote: Option<Quote>,
        cancelled: &[u16],
    ) {
        let (posting, now) = (self.recorder.posting, self.recorder.posting.now);
        pending::end(turn, reservation, now);
        let (before, since) = (taken::of_reservation(reservation), reservation.folio.lines.len());
        let cancelled: Vec<Stay> =
            cancelled.iter().filter_map(|number| reservation.stay(*number)).cloned().collect();
        let mut fee = 0;
        // A room that another one replaces is a change.
        let has_fewer_rooms = quote.as_ref().is_none_or(|left| {
            left.stays(&reservation.stays, reservation.last_stay_number()).len() < reservation.stays.len()
        });
        if self.request.booking.is_cancelled || has_fewer_rooms {
            // The money that the portal gives back is not there for a fee.
            money::post_collected(posting, reservation, record);
            let parts = cancelled.iter().filter_map(|stay| reservation.part(stay.part_number));
            let by_policy: i64 = parts.map(|part| reservation.quote_of(part).penalty_at(now)).sum();
            let paid = reservation.totals().fee_max - quote.as_ref().map_or(0, |left| left.total);
            fee = record.cancellation_fee.unwrap_or_else(|| by_policy.min(paid).max(0));
        }
        if let Some(quote) = quote {
            turn.remove(&BY_HOTEL, &(reservation.hotel, reservation.dates().check_in(), reservation.id));
            if reservation.status() == Status::Cancelled {
                reservation.state = State::Confirmed;
                booking::record(reservation, now, TimelineEvent::Confirmed);
            }
            if quote.changed_parts().next().is_some() {
                booking::record(reservation, now, TimelineEvent::StayChanged);
            }
            let (last, cancelled_room) =
                (reservation.last_stay_number(), cancelled.first().map(|stay| stay.number));
            let change = StayChange {
                penalty: fee,
                cancelled_room,
                ..terms::preview(reservation.booked_total(), quote)
            };
            posting.change(reservation, &change);
            reservation.stays.iter_mut().for_each(|stay| stay.is_external |= stay.number > last);
            list_for_staff(turn, reservation);
            for stay in cancelled {
                booking::record_for(reservation, Some(stay.number), now, TimelineEvent::RoomCancelled);
                reservation.cancelled_stays.push(stay);
            }
        } else {
            reservation.state = State::Cancelled { by: Some(CancelledBy::Partner), refund: 0 };
            posting.void_stay(reservation, FeeKind::Cancellation, fee);
            collect::restart(turn, reservation);
            booking::record(reservation, now, TimelineEvent::Cancelled);
        }
        // The fee for a dropped room stays: no later message states it again.
        if self.request.booking.is_cancelled {
            record.fee_lines = money::fees_after(reservation, since);
        }
        taken::exchange(turn, reservation, &before, &taken::of_reservation(reservation), now);
    }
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
