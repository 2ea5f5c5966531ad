//! Applies messages from the inbox in `channels`. The valid part of a message is applied at once, so that its
//! rooms are taken while staff resolve the rest.

pub(crate) mod base;
pub(in crate::booking) mod conversion;
pub(super) mod imported;
mod merge;
pub(crate) mod recognise;
mod revise;
mod status;
pub(crate) mod tasks;

use contracts::channels::{BookingApplied, BookingOutcome, ChannelStatus, Origin, Problem, booking_key};
use contracts::privacy::ERASED_NAME;
use contracts::reservations::{
    ApplyChannelBooking, ExternalDetails, ExternalReservation, ExternalStatus, FeeKind,
    GetChannelReservation, InvalidField, PortalMoney, PortalRecord, PortalStay, Quote, Refusal, Reservation,
    Source,
};
use contracts::{scope, staff_may};
use domain::Hotel;
use domain::text::is_blank;
use group::View;
use protocol::Principal;

use self::conversion::{Part, RESERVATIONS_MAX};
use super::provisional::Arrived;
use super::quote::Priced;
use super::{Recorder, find_by_key};
use crate::Turn;
use crate::booking::indexes::BY_EXTERNAL_ID;
use crate::booking::trees::Claim;
use crate::folio::portal as money;
use crate::frame::access;
use crate::records::{HOTELS, RESERVATIONS};

/// Several channel managers can work for one hotel, and each reads only its own bookings.
#[group::handler]
fn get(view: &View<'_>, caller: &Principal, request: &GetChannelReservation) -> Result<Reservation, Refusal> {
    let reads_all = staff_may(caller, request.hotel, scope::RESERVATIONS_READ);
    if !reads_all {
        access::require(caller, request.hotel, scope::CHANNEL_WRITE)?;
    }
    view.get(&BY_EXTERNAL_ID, &(request.hotel, booking_key(&request.channel, &request.id)))
        .and_then(|id| view.get(&RESERVATIONS, &id))
        .filter(|stored| reads_all || owner(stored).is_some_and(|owner| owner.is(caller.effective_subject())))
        .ok_or(Refusal::NoSuchReservation)
}

fn owner(reservation: &Reservation) -> Option<&Origin> {
    reservation.origin.portal.as_ref()?.owner.as_ref()
}

#[group::handler]
fn apply(turn: &mut Turn<'_>, request: &ApplyChannelBooking) {
    let ApplyChannelBooking { hotel, message, ref booking, .. } = *request;
    let key = (hotel, booking_key(&booking.channel, &booking.id));
    let outcome = match turn.get(&HOTELS, &hotel) {
        Some(managed) => {
            let hotel = conversion::with_tourist_tax(managed.hotel, booking.tourist_tax);
            let decided = status::decided(turn, request, key);
            let mut revision = Revision::new(turn, &decided, &hotel);
            let has_waited = tasks::end(turn, key);
            revision.apply(turn, has_waited);
            if !revision.outcome.problems.is_empty() {
                revision.outcome.is_overbooked |=
                    tasks::begin(turn, key, revision.claims, &revision.recorder);
            }
            revision.outcome
        }
        // An outcome without an owner dismisses the message.
        None => BookingOutcome::default(),
    };
    turn.emit(hotel.0, BookingApplied { hotel, message, outcome });
}

/// A message that is being applied.
struct Revision<'a> {
    request: &'a ApplyChannelBooking,
    /// The tourist taxes of its hotel are adjusted to the way the portal collects them.
    recorder: Recorder<'a>,
    outcome: BookingOutcome,
    claims: Vec<Claim>,
}

impl<'a> Revision<'a> {
    fn new(turn: &Turn<'_>, request: &'a ApplyChannelBooking, hotel: &'a Hotel) -> Self {
        let recorder = Recorder::new(turn, hotel);
        Self { request, recorder, outcome: BookingOutcome::default(), claims: Vec::new() }
    }

    fn apply(&mut self, turn: &mut Turn<'_>, has_waited: bool) {
        let ApplyChannelBooking { hotel, origin, booking, .. } = self.request;
        // A plain numeric suffix is ambiguous: `4001/2` can be another booking.
        let id_of = |nth| if nth == 1 { booking.id.clone() } else { format!("{}/part-{nth}", booking.id) };
        let find = |id: &str| find_by_key(turn, (*hotel, booking_key(&booking.channel, id)));
        let mut known: Vec<_> = (1..=RESERVATIONS_MAX).map(id_of).map(|id| (find(&id), id)).collect();
        if !self.recognise(turn, &mut known) {
            return;
        }
        let existing = || known.iter().filter_map(|(stored, _)| stored.as_ref());
        if let Some(other) = existing().filter_map(owner).find(|owner| !origin.may_revise(owner)) {
            self.outcome.owner = Some(other.clone());
            return;
        }
        let first = existing().next();
        let present = first.and_then(owner).filter(|owner| !origin.takes_over(owner));
        self.outcome.owner = Some(present.unwrap_or(origin).clone());
        if let Some(first) = first {
            (self.outcome.reservation, self.outcome.version) = (Some(first.id), first.version);
            // A connection's revision is a timestamp, and two changes can have the same one.
            // One that the inbox has anonymised is only a repeat.
            let may_repeat =
                has_waited || (*origin == Origin::Connection && booking.guest.name != ERASED_NAME);
            if let (Some(_), Source::Channel { revision, .. }) = (present, &first.origin.source)
                && (booking.revision < *revision || (booking.revision == *revision && !may_repeat))
            {
                self.outcome.is_old = true;
                return;
            }
        }
        if booking.has_ended() && first.is_none() && self.request.decisions.was_only_requested {
            return;
        }
        // The amounts of a request do not matter yet.
        if !booking.doubts.is_empty() && !booking.is_request() {
            self.report(Problem::NotUnderstood);
            if booking.has_ended() {
                return;
            }
        }
        let bases =
            known.iter().map(|(stored, _)| stored.as_ref().map(base::record).unwrap_or_default().stays);
        let Some(mut parts) = self.parts(first.is_some(), bases.collect()) else { return };
        if first.is_some_and(|first| self.declines(first)) {
            for part in &mut parts {
                (part.fee, part.collected) = (None, None);
            }
        }
        if booking.status == ChannelStatus::Requested {
            return self.hold(parts, &existing().collect::<Vec<_>>());
        }
        for ((stored, id), part) in known.into_iter().zip(parts) {
            let result = match stored.or_else(|| self.unnumbered(turn, &part)) {
                Some(stored) => {
                    let reservation = self.take_back_no_show(turn, stored);
                    self.revise(turn, reservation, id, part)
                }
                None => self.create(turn, id, part),
            };
            if let Err(why) = result {
                self.report(Problem::Invalid(why));
            }
        }
    }

    /// The provisional stay that staff created from this booking's closure.
    fn unnumbered(&self, turn: &Turn<'_>, part: &Part) -> Option<Reservation> {
        let (booking, [wanted]) = (&self.request.booking, &part.stays[..]) else { return None };
        if booking.is_cancelled() || !wanted.is_mapped {
            return None;
        }
        let PortalStay { room_type, dates, .. } = wanted.stay;
        Arrived { channel: &booking.channel, name: &booking.guest.name, room_type, dates }
            .find(self.recorder.hotel, |key| find_by_key(turn, key))
    }

    /// Whether a fee can be that of a room which no message has listed. The connection states fees only for rooms that were given up.
    fn may_have_unseen_rooms(&self) -> bool {
        self.request.origin == Origin::Connection
    }

    fn report(&mut self, problem: Problem) {
        if !self.outcome.problems.contains(&problem) {
            self.outcome.problems.push(problem);
        }
    }

    fn create(&mut self, turn: &mut Turn<'_>, id: String, mut part: Part) -> Result<(), InvalidField> {
        let booking = &self.request.booking;
        part.stays.retain(|wanted| wanted.is_mapped);
        if part.stays.is_empty() {
            return Ok(());
        }
        let quotes = part.stays.iter_mut().map(|wanted| self.price(&mut wanted.stay));
        let quote = Quote::combine(quotes.collect::<Result<_, _>>()?)?;
        let mut guest = booking.guest.clone();
        if is_blank(&guest.name) {
            guest.name.clone_from(&booking.id);
        }
        let name = booking.channel.clone();
        let is_cancelled = booking.is_cancelled();
        let commission = part.commission.unwrap_or(0);
        let stated = (if is_cancelled { 0 } else { part.price() }, part.collected);
        let stays = part.stays.iter().map(|one| conversion::external(&one.stay, one.guest_name.clone()));
        let external = ExternalReservation {
            source: Source::Channel { name, id, revision: booking.revision, commission },
            status: if is_cancelled { ExternalStatus::Cancelled } else { ExternalStatus::Confirmed },
            guest,
            country: booking.country.clone(),
            stays: stays.collect(),
            paid: 0,
            details: ExternalDetails {
                requests: booking.requests.clone(),
                nights_before: part.stays.iter().map(|one| self.nights_before(&one.stay)).min().unwrap_or(0),
                ..ExternalDetails::default()
            },
        };
        let mut reservation = self.recorder.create(turn, &external, &Priced { quote, charges: Vec::new() });
        let card_from = booking.card.chargeable_from;
        let stays = reservation.stays.iter().zip(part.stays).filter(|_| !is_cancelled);
        let mut record = PortalRecord {
            owner: self.outcome.owner.clone(),
            texts: base::texts(&reservation).into(),
            stays: stays.map(|(own, wanted)| PortalStay { number: own.number, ..wanted.stay }).collect(),
            payment: booking.payment,
            money: PortalMoney { commission, card: part.card, card_from, ..PortalMoney::default() },
            tourist_tax: booking.tourist_tax,
            included: part.included,
            cancellation_fee: part.fee.filter(|fee| is_cancelled || *fee > 0),
            ..PortalRecord::default()
        };
        let fee = record.cancellation_fee.unwrap_or(0);
        if is_cancelled {
            money::keep_fee(self.recorder.posting, &mut reservation, FeeKind::Cancellation, fee);
        } else if self.may_have_unseen_rooms() {
            money::set_fee(self.recorder.posting, &mut reservation, fee);
        }
        money::state_collected(&reservation, &mut record, stated, true);
        money::state_paid(self.recorder.posting, &mut reservation, &mut record, part.paid);
        reservation.origin.portal = Some(Box::new(record));
        self.save(turn, reservation, 0);
        Ok(())
    }

    /// Saves the reservation, and sets the author of the timeline entries after the first `known`.
    fn save(&mut self, turn: &mut Turn<'_>, mut reservation: Reservation, known: usize) {
        let sender = match &self.request.origin {
            Origin::Client { subject, .. } => Some(subject),
            Origin::Connection => None,
        };
        for entry in &mut reservation.timeline[known..] {
            entry.by = self.request.resolved_by.as_ref().or(sender).cloned();
        }
        let (saved, overbooked) = self.recorder.save(turn, reservation);
        self.outcome.is_overbooked |= !overbooked.is_empty();
        if *self.outcome.reservation.get_or_insert(saved.id) == saved.id {
            self.outcome.version = saved.version;
        }
    }
}
